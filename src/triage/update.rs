//! Handles the keys.

use crossterm::event::KeyEvent;
use ratatui::buffer::Buffer;

use super::app::App;
use super::draw::{self, Theme};
use super::host::ViewBackend;
use super::keys::{self, Action};
use super::prompts;
use super::rows::{ListRows, sort_order_index_of_screen, table_columns_of_screen};
use super::session::{Effect, FullScreen};
use super::state::{Dialog, ExportContent, Screen, SortOrder, StackedScreen, Tab};
use super::what_if::WhatIf;
use super::{choices, copy};
use crate::collect::update::Update;
use crate::inventory::component::Component;
use crate::inventory::selector::NodeSelector;
use crate::inventory::version::Minor;

impl<H: ViewBackend> FullScreen<H::ClusterData> for App<H> {
    fn handle_key_press(&mut self, key: KeyEvent) -> Effect {
        let effect = handle_key(self, key);
        self.prefetch_reports_for_next_key();
        effect
    }

    fn receive_cluster_update(&mut self, update: Update<H::ClusterData>) {
        self.update(update);
    }

    fn render(&mut self, theme: &Theme, buffer: &mut Buffer) {
        self.resize(buffer.area.width, buffer.area.height);
        self.draw(theme, buffer);
    }

    fn set_current_time(&mut self, now: std::time::Instant) {
        self.update_staleness_and_expire_message(now);
    }

    fn on_clipboard_copy_succeeded(&mut self) {
        if let Some(message) = &mut self.state.message {
            message.text = message.text.replacen(copy::SENT, "copied", 1);
        }
    }
}

fn handle_key<H: ViewBackend>(app: &mut App<H>, key: KeyEvent) -> Effect {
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
        app.refresh_rows_after_filter_change();
        return Effect::None;
    }
    action.map_or(Effect::None, |action| perform_action(app, action))
}

fn perform_action<H: ViewBackend>(app: &mut App<H>, action: Action) -> Effect {
    match action {
        Action::Up => move_cursor_or_scroll(app, -1),
        Action::Down => move_cursor_or_scroll(app, 1),
        Action::PageUp => move_cursor_or_scroll(app, -rows_per_page(app)),
        Action::PageDown => move_cursor_or_scroll(app, rows_per_page(app)),
        Action::HalfUp => move_cursor_or_scroll(app, -(rows_per_page(app) + 1) / 2),
        Action::HalfDown => move_cursor_or_scroll(app, (rows_per_page(app) + 1) / 2),
        Action::First => move_cursor_or_scroll(app, isize::MIN),
        Action::Last => move_cursor_or_scroll(app, isize::MAX),
        Action::Open => drill_down_into_row_at_cursor(app),
        Action::Detail => open_details_of_row_at_cursor(app),
        Action::Back => return go_back(app),
        Action::NextTab => switch_tab(app, (app.state.tab.position_in_tab_bar() + 1) % Tab::ALL.len()),
        Action::PreviousTab => switch_tab(
            app,
            (app.state.tab.position_in_tab_bar() + Tab::ALL.len() - 1) % Tab::ALL.len(),
        ),
        Action::Tab(place) => switch_tab(app, place),
        Action::TargetDown => switch_to_adjacent_target(app, false),
        Action::TargetUp => switch_to_adjacent_target(app, true),
        Action::WhatIf => open_what_if_dialog_for_selection(app),
        Action::WhatIfProxies => open_what_if_version_dialog(app, |minor| {
            WhatIf::for_selector(NodeSelector::Component(Component::KubeProxy), minor)
        }),
        Action::Undo => undo_last_what_if(app),
        Action::ListWhatIfs => app.state.overlay = Some(Dialog::WhatIfList { cursor: 0 }),
        Action::StepOn => preview_cluster_after_steps(app, app.state.previewed_steps + 1),
        Action::StepBack => preview_cluster_after_steps(app, app.state.previewed_steps.saturating_sub(1)),
        Action::Filter => {
            app.state.is_filtering = true;
            if !matches!(app.state.tab, Tab::Pools | Tab::Nodes) {
                switch_tab(app, Tab::Nodes.position_in_tab_bar());
            }
        }
        Action::Problems => {
            app.state.only_problems = !app.state.only_problems;
            app.refresh_rows_after_filter_change();
        }
        Action::Sort => sort_by_next_column(app),
        Action::Reverse => reverse_sort_order(app),
        Action::Select => toggle_row_selection(app),
        Action::Yank => return copy::copy_command_or_names_at_cursor(app),
        Action::Rollout if app.state.selected.is_empty() => {
            app.show_error("no node is selected: Space selects the nodes of a row");
        }
        Action::Rollout => {
            app.state.overlay = Some(Dialog::ExportPath {
                what: ExportContent::SelectedNodeNames,
                text: "rollout.txt".to_owned(),
            });
        }
        Action::Export => {
            app.state.overlay = Some(Dialog::ExportFormat {
                cursor: 0,
                is_hypothetical: false,
            });
        }
        Action::Help => app.state.overlay = Some(Dialog::Help { scroll: 0 }),
        Action::Quit => return Effect::Quit,
        Action::Interrupt => return Effect::Interrupt,
        Action::Suspend => return Effect::Suspend,
    }
    Effect::None
}

fn rows_per_page<H: ViewBackend>(app: &App<H>) -> isize {
    isize::try_from(
        draw::rows_in_page(&app.draw_context(Theme::new(false, true)))
            .saturating_sub(1)
            .max(1),
    )
    .unwrap_or(1)
}

/// Moves the cursor, or scrolls details.
fn move_cursor_or_scroll<H: ViewBackend>(app: &mut App<H>, row_offset: isize) {
    if app.state.top_screen().screen == Screen::Detail {
        let last = draw::max_detail_scroll(&app.draw_context(Theme::new(false, true)));
        let level = app.state.top_screen_mut();
        level.scroll = level.scroll.saturating_add_signed(row_offset).min(last);
        return;
    }
    let last = app.rows.len().saturating_sub(1);
    let level = app.state.top_screen_mut();
    level.cursor = level.cursor.saturating_add_signed(row_offset).min(last);
    let cursor = level.cursor;
    app.clamp_cursor_and_remember_row();
    if app.state.tab == Tab::Plan {
        preview_cluster_after_steps(app, cursor);
    }
}

/// Shows the cluster as it would be after this many steps of the plan.
fn preview_cluster_after_steps<H: ViewBackend>(app: &mut App<H>, steps_done: usize) {
    let Some(plan) = app.base.report.plan_including_patch_steps() else {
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
    app.state.previewed_steps = steps_done.min(planned);
    app.state.screen_stacks[Tab::Plan.position_in_tab_bar()][0].cursor = steps_done;
    app.load_report_after_previewed_steps();
}

fn drill_down_into_row_at_cursor<H: ViewBackend>(app: &mut App<H>) {
    let cursor = app.state.top_screen().cursor;
    if app.rows.len() == 0 {
        return;
    }
    let next = match (&app.state.top_screen().screen, &app.rows) {
        (Screen::Pools, ListRows::Pools(rows)) => {
            Screen::Versions(app.shown_report().pools[rows[cursor].0].row.name.clone())
        }
        (Screen::Versions(pool), ListRows::VersionGroups(_, pairs)) => {
            Screen::Nodes(Some((pool.clone(), pairs[cursor].versions.clone())))
        }
        (Screen::Detail, _) => return,
        _ => Screen::Detail,
    };
    let is_list = next != Screen::Detail;
    push_screen(app, next);
    if is_list && app.rows.len() == 1 {
        app.state.top_screen_mut().is_skipped = true;
        drill_down_into_row_at_cursor(app);
    }
}

fn open_details_of_row_at_cursor<H: ViewBackend>(app: &mut App<H>) {
    if app.rows.len() > 0 && app.state.top_screen().screen != Screen::Detail {
        push_screen(app, Screen::Detail);
    }
}

fn push_screen<H: ViewBackend>(app: &mut App<H>, screen: Screen) {
    app.state.screen_stacks[app.state.tab.position_in_tab_bar()].push(StackedScreen::new(screen));
    app.refresh_rows();
}

/// Goes back to the previous screen. On a tab's first screen, it instead clears the filter, the "only problems" switch or
/// the preview of plan steps.
fn go_back<H: ViewBackend>(app: &mut App<H>) -> Effect {
    let levels = &mut app.state.screen_stacks[app.state.tab.position_in_tab_bar()];
    if levels.len() > 1 {
        levels.pop();
        while levels.pop_if(|level| level.is_skipped).is_some() {}
    } else if !app.state.filter.is_empty() {
        app.state.filter.clear();
    } else if app.state.only_problems {
        app.state.only_problems = false;
    } else if app.state.previewed_steps > 0 {
        preview_cluster_after_steps(app, 0);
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

fn switch_tab<H: ViewBackend>(app: &mut App<H>, tab_index: usize) {
    let leaves_plan = app.state.tab == Tab::Plan && Tab::ALL[tab_index] != Tab::Plan;
    app.state.tab = Tab::ALL[tab_index];
    if leaves_plan && app.state.previewed_steps > 0 {
        app.state.screen_stacks[Tab::Plan.position_in_tab_bar()].truncate(1);
        preview_cluster_after_steps(app, 0);
    }
    app.refresh_rows();
}

fn switch_to_adjacent_target<H: ViewBackend>(app: &mut App<H>, wants_newer: bool) {
    let choices::AdjacentTarget::Target(next) = choices::adjacent_target(&app.base.report, wants_newer)
    else {
        app.show_message(if wants_newer {
            "no target further up"
        } else {
            "today is already shown, without a target"
        });
        return;
    };
    let (before, walk) = (app.state.target.clone(), app.state.previewed_steps);
    app.state.target = next;
    app.state.previewed_steps = 0;
    app.state.screen_stacks[Tab::Plan.position_in_tab_bar()].truncate(1);
    app.state.screen_stacks[Tab::Plan.position_in_tab_bar()][0].cursor = 0;
    if !app.try_reload_reports_or_show_error() {
        app.state.target = before;
        app.state.previewed_steps = walk;
    }
}

/// The names of the nodes in the row under the cursor, sorted.
pub(super) fn node_names_at_cursor<H: ViewBackend>(app: &App<H>) -> Vec<String> {
    let nodes = app
        .rows
        .node_indexes_of_row(app.shown_report(), app.state.visible_list_screen().cursor);
    let all = &app.shown_report().report.nodes;
    let mut names: Vec<String> = nodes.iter().map(|index| all[*index].name.clone()).collect();
    names.sort();
    names
}

/// Opens the dialog for a new what-if (an assumed minor version) about the selected nodes, or else about the row under
/// the cursor.
fn open_what_if_dialog_for_selection<H: ViewBackend>(app: &mut App<H>) {
    let cursor = app.state.visible_list_screen().cursor;
    if !app.state.selected.is_empty() {
        let names: Vec<String> = app.state.selected.iter().cloned().collect();
        return open_what_if_version_dialog(app, move |minor| WhatIf::for_nodes(names, minor));
    }
    let selector = match &app.rows {
        ListRows::Pools(rows) => rows.get(cursor).map(|(pool, _)| {
            let pool = &app.shown_report().pools[*pool];
            // An upgrade of its nodes would change nothing.
            if pool.why.blocks_only_by_kube_proxy_daemon_set() {
                NodeSelector::Component(Component::KubeProxy)
            } else {
                NodeSelector::Pool(pool.name.clone())
            }
        }),
        ListRows::Instances(_) => {
            let instances = &app.shown_report().report.control_plane.instances;
            instances
                .get(cursor)
                .map(|one| NodeSelector::Component(one.component))
        }
        _ => None,
    };
    if let Some(selector) = selector {
        return open_what_if_version_dialog(app, move |minor| WhatIf::for_selector(selector, minor));
    }
    let names = node_names_at_cursor(app);
    if names.is_empty() {
        app.show_error(
            "this row has no version to change: go to a pool, a version, a node or the control plane",
        );
        return;
    }
    open_what_if_version_dialog(app, move |minor| WhatIf::for_nodes(names, minor));
}

/// Opens the dialog that asks which minor version a what-if assumes. The default is that of the newest kube-apiserver.
fn open_what_if_version_dialog<H: ViewBackend>(
    app: &mut App<H>,
    what_if_for_minor: impl FnOnce(Minor) -> WhatIf,
) {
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
    app.state.overlay = Some(Dialog::WhatIfMinor {
        of: what_if_for_minor(minor),
    });
}

fn undo_last_what_if<H: ViewBackend>(app: &mut App<H>) {
    let Some(last) = app.state.what_ifs.pop() else {
        app.show_message("there is no what-if to undo");
        return;
    };
    if app.try_reload_reports_or_show_error() {
        app.show_message(format!("undone: {}={}", last.what, last.minor));
    }
}

fn sort_by_next_column<H: ViewBackend>(app: &mut App<H>) {
    let screen = app.state.visible_list_screen().screen.clone();
    let Some(place) = sort_order_index_of_screen(&screen) else {
        return;
    };
    let columns = table_columns_of_screen(&screen, app.shown_report());
    let now = app.state.sorts[place].and_then(|sort| columns.iter().position(|it| *it == sort.column));
    let next = columns.get(now.map_or(0, |now| now + 1));
    app.state.sorts[place] = next.map(|&column| SortOrder {
        column,
        descending: false,
    });
    app.refresh_rows();
}

fn reverse_sort_order<H: ViewBackend>(app: &mut App<H>) {
    let Some(place) = sort_order_index_of_screen(&app.state.visible_list_screen().screen) else {
        return;
    };
    match &mut app.state.sorts[place] {
        Some(sort) => sort.descending = !sort.descending,
        None => app.show_message("the worst come first; s sorts by a column"),
    }
    app.refresh_rows();
}

fn toggle_row_selection<H: ViewBackend>(app: &mut App<H>) {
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
