//! Handles the keys.

use crossterm::event::KeyEvent;
use ratatui::buffer::Buffer;

use super::app::App;
use super::draw::{self, Theme};
use super::host::Host;
use super::keys::{self, Action};
use super::prompts;
use super::rows::{Rows, columns, sort_slot_of_screen};
use super::session::{Effect, FullScreen};
use super::state::{Export, Overlay, Screen, Sort, StackedScreen, Tab};
use super::what_if::WhatIf;
use super::{choices, copy};
use crate::collect::update::Update;
use crate::inventory::component::Component;
use crate::inventory::selector::NodeSelector;
use crate::inventory::version::Minor;

impl<H: Host> FullScreen<H::Fresh> for App<H> {
    fn press(&mut self, key: KeyEvent) -> Effect {
        let effect = handle_key(self, key);
        self.prefetch_reports();
        effect
    }

    fn receive(&mut self, update: Update<H::Fresh>) {
        self.update(update);
    }

    fn show(&mut self, theme: &Theme, buffer: &mut Buffer) {
        self.resize(buffer.area.width, buffer.area.height);
        self.draw(theme, buffer);
    }

    fn tick(&mut self, now: std::time::Instant) {
        self.advance_time(now);
    }

    fn confirm_copy(&mut self) {
        if let Some(message) = &mut self.state.message {
            message.text = message.text.replacen(copy::SENT, "copied", 1);
        }
    }
}

fn handle_key<H: Host>(app: &mut App<H>, key: KeyEvent) -> Effect {
    app.state.message = None;
    let action = keys::action_of_key(key);
    if action != Some(Action::Yank) {
        (app.state.commands, app.state.copies) = (None, 0);
    }
    match action {
        Some(Action::Interrupt) => return Effect::Interrupt,
        Some(Action::Suspend) => return Effect::Suspend,
        _ => {}
    }
    if app.state.overlay.is_some() {
        return prompts::handle_dialog_key(app, key, action);
    }
    if app.state.is_filtering
        && keys::try_edit_filter_with_key(&mut app.state.filter, &mut app.state.is_filtering, key)
    {
        app.refilter();
        return Effect::None;
    }
    action.map_or(Effect::None, |action| perform_action(app, action))
}

fn perform_action<H: Host>(app: &mut App<H>, action: Action) -> Effect {
    match action {
        Action::Up => move_cursor_or_scroll(app, -1),
        Action::Down => move_cursor_or_scroll(app, 1),
        Action::PageUp => move_cursor_or_scroll(app, -rows_per_page(app)),
        Action::PageDown => move_cursor_or_scroll(app, rows_per_page(app)),
        Action::HalfUp => move_cursor_or_scroll(app, -(rows_per_page(app) + 1) / 2),
        Action::HalfDown => move_cursor_or_scroll(app, (rows_per_page(app) + 1) / 2),
        Action::First => move_cursor_or_scroll(app, isize::MIN),
        Action::Last => move_cursor_or_scroll(app, isize::MAX),
        Action::Open => open_row(app),
        Action::Detail => open_details(app),
        Action::Back => return go_back(app),
        Action::NextTab => switch_tab(app, (app.state.tab.index() + 1) % Tab::ALL.len()),
        Action::PreviousTab => switch_tab(app, (app.state.tab.index() + Tab::ALL.len() - 1) % Tab::ALL.len()),
        Action::Tab(place) => switch_tab(app, place),
        Action::TargetDown => change_target(app, false),
        Action::TargetUp => change_target(app, true),
        Action::WhatIf => start_what_if(app),
        Action::WhatIfProxies => open_minor_dialog(app, |minor| {
            WhatIf::for_selector(NodeSelector::Component(Component::KubeProxy), minor)
        }),
        Action::Undo => undo_last_what_if(app),
        Action::Marks => app.state.overlay = Some(Overlay::Marks { cursor: 0 }),
        Action::StepOn => walk_to_step(app, app.state.walk + 1),
        Action::StepBack => walk_to_step(app, app.state.walk.saturating_sub(1)),
        Action::Filter => {
            app.state.is_filtering = true;
            if !matches!(app.state.tab, Tab::Pools | Tab::Nodes) {
                switch_tab(app, Tab::Nodes.index());
            }
        }
        Action::Problems => {
            app.state.only_problems = !app.state.only_problems;
            app.refilter();
        }
        Action::Sort => sort_by_next_column(app),
        Action::Reverse => reverse_sort_order(app),
        Action::Select => toggle_row_selection(app),
        Action::Yank => return copy::copy_row(app),
        Action::Rollout if app.state.selected.is_empty() => {
            app.show_error("no node is selected: Space selects the nodes of a row");
        }
        Action::Rollout => {
            app.state.overlay = Some(Overlay::Path {
                what: Export::Selected,
                text: "rollout.txt".to_owned(),
            });
        }
        Action::Export => {
            app.state.overlay = Some(Overlay::Formats {
                cursor: 0,
                is_hypothetical: false,
            });
        }
        Action::Help => app.state.overlay = Some(Overlay::Help { scroll: 0 }),
        Action::Quit => return Effect::Quit,
        Action::Interrupt => return Effect::Interrupt,
        Action::Suspend => return Effect::Suspend,
    }
    Effect::None
}

fn rows_per_page<H: Host>(app: &App<H>) -> isize {
    isize::try_from(
        draw::rows_in_page(&app.view(Theme::new(false, true)))
            .saturating_sub(1)
            .max(1),
    )
    .unwrap_or(1)
}

/// Moves the cursor, or scrolls details.
fn move_cursor_or_scroll<H: Host>(app: &mut App<H>, row_offset: isize) {
    if app.state.level().screen == Screen::Detail {
        let last = draw::max_detail_scroll(&app.view(Theme::new(false, true)));
        let level = app.state.level_mut();
        level.scroll = level.scroll.saturating_add_signed(row_offset).min(last);
        return;
    }
    let last = app.rows.len().saturating_sub(1);
    let level = app.state.level_mut();
    level.cursor = level.cursor.saturating_add_signed(row_offset).min(last);
    let cursor = level.cursor;
    app.clamp_and_remember_cursor();
    if app.state.tab == Tab::Plan {
        walk_to_step(app, cursor);
    }
}

/// Shows the cluster after this many steps of the plan.
fn walk_to_step<H: Host>(app: &mut App<H>, steps_done: usize) {
    let Some(plan) = app.base.report.whole_plan() else {
        app.show_error("there is no plan to walk: choose a target with Right");
        return;
    };
    let steps = plan.steps.len();
    if steps_done > steps {
        app.show_message(format!("that was the last of {steps} steps"));
        return;
    }
    // The steps of a patch change no skew, so they are listed and not applied.
    let planned = app.base.report.plan.as_ref().map_or(0, |plan| plan.steps.len());
    if steps_done > planned && app.state.tab != Tab::Plan {
        app.show_message(format!(
            "step {steps_done} installs a patch, which changes no skew: see pane 3"
        ));
    }
    app.state.walk = steps_done.min(planned);
    app.state.levels[Tab::Plan.index()][0].cursor = steps_done;
    app.load_report_after_walked_steps();
}

fn open_row<H: Host>(app: &mut App<H>) {
    let cursor = app.state.level().cursor;
    if app.rows.len() == 0 {
        return;
    }
    let next = match (&app.state.level().screen, &app.rows) {
        (Screen::Pools, Rows::Pools(rows)) => {
            Screen::Versions(app.shown_report().pools[rows[cursor].0].row.name.clone())
        }
        (Screen::Versions(pool), Rows::Pairs(_, pairs)) => {
            Screen::Nodes(Some((pool.clone(), pairs[cursor].versions.clone())))
        }
        (Screen::Detail, _) => return,
        _ => Screen::Detail,
    };
    let is_list = next != Screen::Detail;
    push_screen(app, next);
    if is_list && app.rows.len() == 1 {
        app.state.level_mut().is_skipped = true;
        open_row(app);
    }
}

fn open_details<H: Host>(app: &mut App<H>) {
    if app.rows.len() > 0 && app.state.level().screen != Screen::Detail {
        push_screen(app, Screen::Detail);
    }
}

fn push_screen<H: Host>(app: &mut App<H>, screen: Screen) {
    app.state.levels[app.state.tab.index()].push(StackedScreen::new(screen));
    app.refresh_rows();
}

/// Goes back to the previous screen. On the first screen, it removes the filter, the problems-only mode or the walked
/// steps instead.
fn go_back<H: Host>(app: &mut App<H>) -> Effect {
    let levels = &mut app.state.levels[app.state.tab.index()];
    if levels.len() > 1 {
        levels.pop();
        while levels.pop_if(|level| level.is_skipped).is_some() {}
    } else if !app.state.filter.is_empty() {
        app.state.filter.clear();
    } else if app.state.only_problems {
        app.state.only_problems = false;
    } else if app.state.walk > 0 {
        walk_to_step(app, 0);
    } else if app.state.tab != Tab::Pools {
        app.state.tab = Tab::Pools;
    } else if app.state.is_in_fleet {
        return Effect::Back;
    } else {
        app.show_message("q quits");
    }
    app.refresh_rows();
    Effect::None
}

fn switch_tab<H: Host>(app: &mut App<H>, tab_index: usize) {
    let leaves_plan = app.state.tab == Tab::Plan && Tab::ALL[tab_index] != Tab::Plan;
    app.state.tab = Tab::ALL[tab_index];
    if leaves_plan && app.state.walk > 0 {
        app.state.levels[Tab::Plan.index()].truncate(1);
        walk_to_step(app, 0);
    }
    app.refresh_rows();
}

fn change_target<H: Host>(app: &mut App<H>, is_higher: bool) {
    let choices::Next::Target(next) = choices::next_target(&app.base.report, is_higher) else {
        app.show_message(if is_higher {
            "no target further up"
        } else {
            "today is already shown, without a target"
        });
        return;
    };
    let (before, walk) = (app.state.target.clone(), app.state.walk);
    app.state.target = next;
    app.state.walk = 0;
    app.state.levels[Tab::Plan.index()].truncate(1);
    app.state.levels[Tab::Plan.index()][0].cursor = 0;
    if !app.try_reload_reports() {
        app.state.target = before;
        app.state.walk = walk;
    }
}

/// The names of the nodes in the row under the cursor, sorted.
pub(super) fn node_names_at_cursor<H: Host>(app: &App<H>) -> Vec<String> {
    let nodes = app
        .rows
        .node_indexes_of_row(app.shown_report(), app.state.visible_list_level().cursor);
    let all = &app.shown_report().report.nodes;
    let mut names: Vec<String> = nodes.iter().map(|index| all[*index].name.clone()).collect();
    names.sort();
    names
}

/// Adds an assumption for the selected nodes, or for the row under the cursor.
fn start_what_if<H: Host>(app: &mut App<H>) {
    let cursor = app.state.visible_list_level().cursor;
    if !app.state.selected.is_empty() {
        let names: Vec<String> = app.state.selected.iter().cloned().collect();
        return open_minor_dialog(app, move |minor| WhatIf::for_nodes(names, minor));
    }
    let selector = match &app.rows {
        Rows::Pools(rows) => rows.get(cursor).map(|(pool, _)| {
            let pool = &app.shown_report().pools[*pool];
            // An upgrade of its nodes would change nothing.
            if pool.why.is_only_daemon_set_proxy() {
                NodeSelector::Component(Component::KubeProxy)
            } else {
                NodeSelector::Pool(pool.name.clone())
            }
        }),
        Rows::Instances(_) => {
            let instances = &app.shown_report().report.control_plane.instances;
            instances
                .get(cursor)
                .map(|one| NodeSelector::Component(one.component))
        }
        _ => None,
    };
    if let Some(selector) = selector {
        return open_minor_dialog(app, move |minor| WhatIf::for_selector(selector, minor));
    }
    let names = node_names_at_cursor(app);
    if names.is_empty() {
        app.show_error(
            "this row has no version to change: go to a pool, a version, a node or the control plane",
        );
        return;
    }
    open_minor_dialog(app, move |minor| WhatIf::for_nodes(names, minor));
}

/// Opens the input of a minor, with that of the newest apiserver as the default.
fn open_minor_dialog<H: Host>(app: &mut App<H>, what_if_for_minor: impl FnOnce(Minor) -> WhatIf) {
    let report = &app.shown_report().report;
    let first = report
        .control_plane
        .newest
        .or_else(|| choices::target_minor(report));
    let kubelets = report.nodes.iter().filter_map(|node| node.kubelet.minor);
    let Some(minor) = first.or_else(|| kubelets.max()) else {
        app.show_error("no version could be read, so there is no minor to assume");
        return;
    };
    app.state.overlay = Some(Overlay::Minor {
        of: what_if_for_minor(minor),
    });
}

fn undo_last_what_if<H: Host>(app: &mut App<H>) {
    let Some(last) = app.state.marks.pop() else {
        app.show_message("there is no what-if to undo");
        return;
    };
    if app.try_reload_reports() {
        app.show_message(format!("undone: {}={}", last.what, last.minor));
    }
}

fn sort_by_next_column<H: Host>(app: &mut App<H>) {
    let screen = app.state.visible_list_level().screen.clone();
    let Some(place) = sort_slot_of_screen(&screen) else {
        return;
    };
    let columns = columns(&screen, app.shown_report());
    let now = app.state.sorts[place].and_then(|sort| columns.iter().position(|it| *it == sort.column));
    let next = columns.get(now.map_or(0, |now| now + 1));
    app.state.sorts[place] = next.map(|&column| Sort {
        column,
        descending: false,
    });
    app.refresh_rows();
}

fn reverse_sort_order<H: Host>(app: &mut App<H>) {
    let Some(place) = sort_slot_of_screen(&app.state.visible_list_level().screen) else {
        return;
    };
    match &mut app.state.sorts[place] {
        Some(sort) => sort.descending = !sort.descending,
        None => app.show_message("the worst come first; s sorts by a column"),
    }
    app.refresh_rows();
}

fn toggle_row_selection<H: Host>(app: &mut App<H>) {
    let names = node_names_at_cursor(app);
    if names.is_empty() {
        return;
    }
    let selected = &mut app.state.selected;
    if names.iter().all(|name| selected.contains(name)) {
        for name in &names {
            selected.remove(name);
        }
    } else {
        selected.extend(names);
    }
    move_cursor_or_scroll(app, 1);
}
