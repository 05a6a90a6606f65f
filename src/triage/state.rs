//! The state of the view: the pane, the opened rows, the cursor, the filter, the selection and the assumptions.

use std::collections::{BTreeMap, BTreeSet};

use super::progress::Progress;
use super::rows::Column;
use super::tables::PairVersions;
use super::what_if::WhatIf;
use crate::policy::question::Target;
use crate::render::Format;

/// The panes, in the order of their numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tab {
    Pools,
    Nodes,
    Plan,
    ControlPlane,
    NotAssessed,
}

impl Tab {
    pub(super) const ALL: [Self; 5] = [
        Self::Pools,
        Self::Nodes,
        Self::Plan,
        Self::ControlPlane,
        Self::NotAssessed,
    ];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Pools => "Pools",
            Self::Nodes => "Nodes",
            Self::Plan => "Plan",
            Self::ControlPlane => "Control plane",
            Self::NotAssessed => "Not assessed",
        }
    }

    pub(super) const fn index(self) -> usize {
        self as usize
    }
}

/// The content of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Screen {
    Pools,
    /// The versions in a pool.
    Versions(Option<String>),
    /// The nodes of a pool with one pair of versions, or all nodes.
    Nodes(Option<(Option<String>, PairVersions)>),
    Plan,
    ControlPlane,
    NotAssessed,
    /// The details of the row that the cursor was on.
    Detail,
}

/// A screen, and the position in it.
#[derive(Clone, Debug)]
pub(super) struct StackedScreen {
    pub(super) screen: Screen,
    /// The index of the row under the cursor.
    pub(super) cursor: usize,
    /// Identifies the row under the cursor, so that the cursor stays on it when the rows change.
    pub(super) key: Option<String>,
    /// How far the details are scrolled: the number of lines above the visible part.
    pub(super) scroll: usize,
    /// Whether this screen had only one row, which was opened at once. Going back skips it too.
    pub(super) is_skipped: bool,
}

impl StackedScreen {
    pub(super) fn new(screen: Screen) -> Self {
        Self {
            screen,
            cursor: 0,
            key: None,
            scroll: 0,
            is_skipped: false,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sort {
    pub(super) column: Column,
    pub(super) descending: bool,
}

/// An open dialog, which receives the keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Overlay {
    Help {
        scroll: usize,
    },
    Marks {
        cursor: usize,
    },
    Formats {
        cursor: usize,
        /// Whether the cluster with the what-ifs and the walked steps was chosen instead of today's.
        is_hypothetical: bool,
    },
    /// The dialog that asks for the minor of an assumption.
    Minor {
        of: WhatIf,
    },
    Path {
        what: Export,
        text: String,
    },
    /// The dialog that asks whether to replace an existing file.
    Replace {
        what: Export,
        text: String,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Export {
    Report { format: Format, is_hypothetical: bool },
    Selected,
}

/// Whether the data is up to date.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Freshness {
    /// The cluster was read once: a dump or the example.
    #[default]
    Once,
    /// A live cluster is followed, and no change is missing.
    Followed,
    Stale {
        seconds: u64,
        why: String,
    },
}

/// The initial state from the command line.
#[derive(Clone, Debug, Default)]
pub struct Start {
    pub target: Option<Target>,
    pub assume: Vec<crate::inventory::assumption::Assumption>,
    pub only_problems: bool,
    /// The size of the terminal.
    pub size: (u16, u16),
    /// When the cluster was read; by default now.
    pub as_of: Option<std::time::Instant>,
    /// Whether Esc on the first screen returns to a list of clusters.
    pub is_in_fleet: bool,
}

/// The whole state of the view, except the reports.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub(super) struct State {
    pub(super) target: Option<Target>,
    /// The assumptions. They can be undone, the last one first.
    pub(super) marks: Vec<WhatIf>,
    /// How many plan steps count as done.
    pub(super) walk: usize,
    pub(super) tab: Tab,
    /// The opened screens of each pane; never empty.
    pub(super) levels: [Vec<StackedScreen>; 5],
    pub(super) filter: String,
    /// Whether the user is typing the filter, so that keys are added to it.
    pub(super) is_filtering: bool,
    pub(super) only_problems: bool,
    /// The sort order of the lists of pools, versions and nodes; by default the worst first.
    pub(super) sorts: [Option<Sort>; 3],
    /// The place of each pool of the real cluster. A what-if or a walk through the plan does not move the rows.
    pub(super) pool_order: BTreeMap<Option<String>, usize>,
    /// The commands that the row had at the last key, if that key was `y`.
    pub(super) commands: Option<Vec<String>>,
    /// How often `y` has copied one of the row's commands. Each time it copies the next.
    pub(super) copies: usize,
    /// The names of the selected nodes.
    pub(super) selected: BTreeSet<String>,
    pub(super) overlay: Option<Overlay>,
    /// The message about the last key, or about the connection.
    pub(super) message: Option<Message>,
    pub(super) freshness: Freshness,
    /// Whether the cluster is listed repeatedly, because it cannot be watched.
    pub(super) is_polled: bool,
    /// How the nodes have changed since the view was opened; `None` until the cluster changes.
    pub(super) progress: Option<Progress>,
    pub(super) is_in_fleet: bool,
    /// The names of the clusters in the fleet. A shortened name of this cluster must differ from the others.
    pub(super) fleet: Vec<String>,
    pub(super) size: (u16, u16),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Message {
    pub(super) text: String,
    pub(super) is_error: bool,
    /// When the key hints replace the message; `None` if it stays until the next key.
    pub(super) until: Option<std::time::Instant>,
}

impl State {
    pub(super) fn new(start: Start) -> Self {
        let level = |screen| vec![StackedScreen::new(screen)];
        Self {
            target: start.target,
            marks: start.assume.into_iter().map(WhatIf::from_assumption).collect(),
            walk: 0,
            tab: Tab::Pools,
            levels: [
                level(Screen::Pools),
                level(Screen::Nodes(None)),
                level(Screen::Plan),
                level(Screen::ControlPlane),
                level(Screen::NotAssessed),
            ],
            filter: String::new(),
            is_filtering: false,
            only_problems: start.only_problems,
            sorts: [None; 3],
            pool_order: BTreeMap::new(),
            commands: None,
            copies: 0,
            selected: BTreeSet::new(),
            overlay: None,
            message: None,
            freshness: Freshness::Once,
            is_polled: false,
            progress: None,
            is_in_fleet: start.is_in_fleet,
            fleet: Vec::new(),
            size: start.size,
        }
    }

    /// Whether the cluster that is shown is not the real one.
    pub(super) fn shows_hypothetical_cluster(&self) -> bool {
        self.walk > 0 || !self.marks.is_empty()
    }

    pub(super) fn levels(&self) -> &[StackedScreen] {
        &self.levels[self.tab.index()]
    }

    /// The visible level.
    pub(super) fn level(&self) -> &StackedScreen {
        self.levels().last().expect("a tab has a level")
    }

    pub(super) fn level_mut(&mut self) -> &mut StackedScreen {
        self.levels[self.tab.index()]
            .last_mut()
            .expect("a tab has a level")
    }

    /// The level with the visible list. For details, it is the one that they were opened from.
    pub(super) fn visible_list_level(&self) -> &StackedScreen {
        let levels = self.levels();
        match levels {
            [
                ..,
                list,
                StackedScreen {
                    screen: Screen::Detail,
                    ..
                },
            ] => list,
            _ => self.level(),
        }
    }
}
