//! The state of the view: the pane, the opened rows, the cursor, the filter, the selection and the assumptions.

use std::collections::{BTreeMap, BTreeSet};

use super::progress::NodeChangeTracker;
use super::rows::Column;
use super::tables::KubeletAndProxyVersions;
use super::what_if::WhatIf;
use crate::policy::question::Target;
use crate::render::Format;

/// The tabs of the full-screen view, in the order of their keys, 1 to 5.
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

    pub(super) const fn position_in_tab_bar(self) -> usize {
        self as usize
    }
}

/// What a tab of the full-screen view shows: one of the lists, or the details of a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Screen {
    Pools,
    /// The combinations of kubelet and kube-proxy versions in the pool with this name; `None` is the nodes without a
    /// pool.
    Versions(Option<String>),
    /// A list of nodes: those of the named pool that run these kubelet and kube-proxy versions, or all nodes for `None`.
    Nodes(Option<(Option<String>, KubeletAndProxyVersions)>),
    Plan,
    ControlPlane,
    NotAssessed,
    /// The details of the row that the cursor was on.
    Detail,
}

/// A screen that the user has opened, with its cursor and scroll position. Each tab has a stack of them, which Esc pops.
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
pub(super) struct SortOrder {
    pub(super) column: Column,
    pub(super) descending: bool,
}

/// An open dialog, which receives the keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Dialog {
    Help {
        scroll: usize,
    },
    WhatIfList {
        cursor: usize,
    },
    ExportFormat {
        cursor: usize,
        /// Whether to export the cluster with the what-ifs and the previewed plan steps, instead of the real one.
        is_hypothetical: bool,
    },
    /// The dialog that asks which minor version a new what-if assumes.
    WhatIfMinor {
        of: WhatIf,
    },
    ExportPath {
        what: ExportContent,
        text: String,
    },
    /// The dialog that asks whether to replace an existing file.
    ConfirmOverwrite {
        what: ExportContent,
        text: String,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExportContent {
    Report { format: Format, is_hypothetical: bool },
    SelectedNodeNames,
}

/// Whether the cluster data on the screen is kept up to date, was read only once, or has gone stale.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Freshness {
    /// The cluster was read once: a dump or the example.
    #[default]
    Once,
    /// A live cluster is watched or polled, and the data is up to date.
    Followed,
    Stale {
        seconds: u64,
        why: String,
    },
}

/// The initial state of the full-screen view, from the command line.
#[derive(Clone, Debug, Default)]
pub struct InitialState {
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
pub(super) struct ViewState {
    pub(super) target: Option<Target>,
    /// The versions that the user assumes for nodes or components. They can be undone, the last one first.
    pub(super) what_ifs: Vec<WhatIf>,
    /// How many steps of the plan the user previews: the cluster is shown as if they were done.
    pub(super) previewed_steps: usize,
    pub(super) tab: Tab,
    /// For each tab, the stack of screens that the user has opened, with the visible one last; never empty.
    pub(super) screen_stacks: [Vec<StackedScreen>; 5],
    pub(super) filter: String,
    /// Whether the user is typing the filter, so that keys are added to it.
    pub(super) is_filtering: bool,
    pub(super) only_problems: bool,
    /// The sort order of the lists of pools, versions and nodes; by default the worst first.
    pub(super) sorts: [Option<SortOrder>; 3],
    /// The position of each pool, by name, in the list without what-ifs. It keeps the rows in place when the user adds a
    /// what-if or previews plan steps.
    pub(super) pool_order: BTreeMap<Option<String>, usize>,
    /// The commands of the row under the cursor when the copy key `y` was last pressed; `None` after any other key. The
    /// next `y` compares them to notice that a live update has changed the plan.
    pub(super) commands: Option<Vec<String>>,
    /// How many commands of the row under the cursor the key `y` has copied in succession. Each press copies the next
    /// one.
    pub(super) copies: usize,
    /// The names of the selected nodes.
    pub(super) selected: BTreeSet<String>,
    pub(super) overlay: Option<Dialog>,
    /// The message in the footer: the result of the last key press, or a notice about the connection.
    pub(super) message: Option<Message>,
    pub(super) freshness: Freshness,
    /// Whether the cluster is listed repeatedly, because it cannot be watched.
    pub(super) is_polled: bool,
    /// How the nodes have changed since the view was opened; `None` until the cluster changes.
    pub(super) progress: Option<NodeChangeTracker>,
    pub(super) is_in_fleet: bool,
    /// The names of all clusters in the list that this one was opened from. Its shortened name must differ from theirs.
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

impl ViewState {
    pub(super) fn new(start: InitialState) -> Self {
        let level = |screen| vec![StackedScreen::new(screen)];
        Self {
            target: start.target,
            what_ifs: start.assume.into_iter().map(WhatIf::from_assumption).collect(),
            previewed_steps: 0,
            tab: Tab::Pools,
            screen_stacks: [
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

    /// Whether the cluster is shown with what-ifs or after previewed plan steps, and so not as it really is.
    pub(super) fn shows_hypothetical_cluster(&self) -> bool {
        self.previewed_steps > 0 || !self.what_ifs.is_empty()
    }

    pub(super) fn screen_stack_of_current_tab(&self) -> &[StackedScreen] {
        &self.screen_stacks[self.tab.position_in_tab_bar()]
    }

    /// The screen that the user sees: the last one opened in the current tab.
    pub(super) fn top_screen(&self) -> &StackedScreen {
        self.screen_stack_of_current_tab()
            .last()
            .expect("a tab has a level")
    }

    pub(super) fn top_screen_mut(&mut self) -> &mut StackedScreen {
        self.screen_stacks[self.tab.position_in_tab_bar()]
            .last_mut()
            .expect("a tab has a level")
    }

    /// The screen with the current list. If details are open, it is the list that they were opened from.
    pub(super) fn visible_list_screen(&self) -> &StackedScreen {
        let levels = self.screen_stack_of_current_tab();
        match levels {
            [
                ..,
                list,
                StackedScreen {
                    screen: Screen::Detail,
                    ..
                },
            ] => list,
            _ => self.top_screen(),
        }
    }
}
