//! Chooses the text that the key `y` copies from the row under the cursor.

use super::app::App;
use super::host::ViewBackend;
use super::prompts;
use super::rows::ListRows;
use super::session::Effect;
use super::update::node_names_at_cursor;
use super::work::{self, StepTasks};
use crate::render::sentences;

/// The start of the footer's message after the user copies a text. It changes to "copied" once a clipboard program has
/// taken the text.
pub(super) const SENT: &str = "sent to the terminal";

/// Handles the key `y`: copies the next command of the row under the cursor, or else the names of the selected nodes or
/// of what the row shows.
pub(super) fn copy_command_or_names_at_cursor<H: ViewBackend>(app: &mut App<H>) -> Effect {
    let cursor = app.state.visible_list_screen().cursor;
    let work = step_to_copy_commands_from(app, cursor);
    let blocks = work
        .iter()
        .flatten()
        .flat_map(StepTasks::command_blocks_with_their_task);
    let commands = blocks.map(|(_, text)| text.to_owned()).collect();
    let reason = work
        .iter()
        .flatten()
        .find_map(|it| it.reason_not_to_run_now(!app.state.what_ifs.is_empty()));
    let command = work.map(|work| next_command_block_to_copy(app, &work?));
    // A live update can put another step under the cursor, or take commands out of this one.
    let before = app.state.commands.replace(commands);
    if before != app.state.commands && (before.is_some() || reason.is_some()) {
        app.state.copies = 0;
        match reason {
            Some(reason) => app.show_error(format!("nothing copied: {reason}. y copies anyway")),
            None => app.show_error("nothing copied: the plan has changed. Read the step, then press y"),
        }
        return Effect::None;
    }
    if let Some(command) = command {
        return copy_command_or_show_error(app, command);
    }
    let text = match &app.rows {
        _ if !app.state.selected.is_empty() => {
            let names: Vec<&str> = app.state.selected.iter().map(String::as_str).collect();
            names.join("\n")
        }
        ListRows::Gaps(_) => {
            let report = &app.shown_report().report;
            let gap = report.not_assessed.get(cursor);
            let text = gap.map(|gap| sentences::gap_texts_for_report(gap, report));
            text.and_then(|text| text.verify).unwrap_or_default()
        }
        ListRows::Nodes(_) | ListRows::VersionGroups(..) => node_names_at_cursor(app).join("\n"),
        rows => rows
            .stable_row_key(app.shown_report(), cursor)
            .unwrap_or_default(),
    };
    if text.is_empty() {
        app.show_error("there is nothing to copy in this row");
        return Effect::None;
    }
    prompts::copy_text_and_show_confirmation(app, text)
}

/// A block of commands for the clipboard.
struct CommandToCopy {
    text: String,
    /// Which command of which step this is, for the message after the copy.
    description: String,
}

fn copy_command_or_show_error<H: ViewBackend>(
    app: &mut App<H>,
    command: Result<CommandToCopy, String>,
) -> Effect {
    match command {
        Ok(CommandToCopy { text, description }) => {
            app.state.copies += 1;
            app.show_message(format!("{SENT}: {description}"));
            Effect::Copy(text)
        }
        Err(why) => {
            app.show_error(why);
            Effect::None
        }
    }
}

/// The plan step whose commands the key `y` copies in the row at `cursor`, or why there is none. `None` if `y` copies
/// something else there, such as node names.
fn step_to_copy_commands_from<H: ViewBackend>(
    app: &App<H>,
    cursor_row: usize,
) -> Option<Result<StepTasks<'_>, String>> {
    match &app.rows {
        _ if !app.state.selected.is_empty() => None,
        ListRows::Pools(rows) => rows
            .get(cursor_row)
            .map(|row| tasks_of_next_step_for_pool(app, row.0)),
        ListRows::Steps(_) if cursor_row > 0 => Some(tasks_of_step(app, cursor_row)),
        _ => None,
    }
}

fn tasks_of_next_step_for_pool<H: ViewBackend>(
    app: &App<H>,
    pool_index: usize,
) -> Result<StepTasks<'_>, String> {
    let pool = &app.shown_report().pools[pool_index];
    if let Some(work) = work::plan_step_reaching_assumed_version((&app.real, &app.base), pool, &app.state) {
        return work;
    }
    let next = work::remaining_steps_for_pool(
        &app.base.report,
        pool.row.name.as_deref(),
        app.state.previewed_steps,
    )
    .next();
    let name = &pool.name;
    next.ok_or_else(|| format!("no step of the plan is for pool {name}, so there is no command"))
}

fn tasks_of_step<H: ViewBackend>(app: &App<H>, step_number: usize) -> Result<StepTasks<'_>, String> {
    let report = &app.base.report;
    let step = report
        .plan_including_patch_steps()
        .and_then(|plan| plan.steps.get(step_number - 1));
    Ok(StepTasks::of_whole_step(
        report,
        step.ok_or("there is no such step")?,
    ))
}

/// The block of a step's commands to copy now; each `y` takes the next block. Between two blocks there may be work by
/// hand, and between two steps a control plane upgrade, so they are never pasted together.
fn next_command_block_to_copy<H: ViewBackend>(
    app: &App<H>,
    step_tasks: &StepTasks<'_>,
) -> Result<CommandToCopy, String> {
    let (step, blocks) = (
        step_tasks.step.number,
        step_tasks.command_blocks_with_their_task(),
    );
    if blocks.is_empty() {
        return Err(format!(
            "step {step} has an instruction and no command: i shows it"
        ));
    }
    let (place, all) = (app.state.copies % blocks.len(), blocks.len());
    let (task, text) = blocks[place];
    let which = match all {
        1 if task.only_waits_in(text) => "only the wait".to_owned(),
        1 => "the command".to_owned(),
        _ => format!("command {} of {all}", place + 1),
    };
    let plan = if step_tasks.report.assumed.is_empty() {
        ""
    } else {
        " of the what-if"
    };
    let subject = work::pool_or_node_name_of_task(task, app.base.no_pool_label)
        .map_or_default(|name| format!(" for {name}"));
    let more = if place + 1 < all {
        "; y copies the next"
    } else {
        ""
    };
    Ok(CommandToCopy {
        text: text.to_owned(),
        description: format!("{which} of step {step}{plan}{subject}{more}"),
    })
}
