//! Chooses the text that the key `y` copies from the row under the cursor.

use super::app::App;
use super::host::Host;
use super::prompts;
use super::rows::Rows;
use super::session::Effect;
use super::update::node_names_at_cursor;
use super::work::{self, StepTasks};
use crate::render::sentences;

/// The start of the message about a copy, until a clipboard program has taken the text.
pub(super) const SENT: &str = "sent to the terminal";

/// Copies the text of the row to the clipboard.
pub(super) fn copy_row<H: Host>(app: &mut App<H>) -> Effect {
    let cursor = app.state.visible_list_level().cursor;
    let work = tasks_to_copy_for_row(app, cursor);
    let blocks = work.iter().flatten().flat_map(StepTasks::command_blocks);
    let commands = blocks.map(|(_, text)| text.to_owned()).collect();
    let reason = work.iter().flatten().find_map(StepTasks::reason_not_to_run_now);
    let command = work.map(|work| next_command_block(app, &work?));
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
        return copy_next_command(app, command);
    }
    let text = match &app.rows {
        _ if !app.state.selected.is_empty() => {
            let names: Vec<&str> = app.state.selected.iter().map(String::as_str).collect();
            names.join("\n")
        }
        Rows::Gaps(_) => {
            let report = &app.shown_report().report;
            let gap = report.not_assessed.get(cursor);
            let text = gap.map(|gap| sentences::gap_texts_for_report(gap, report));
            text.and_then(|text| text.verify).unwrap_or_default()
        }
        Rows::Nodes(_) | Rows::Pairs(..) => node_names_at_cursor(app).join("\n"),
        rows => rows.row_identity(app.shown_report(), cursor).unwrap_or_default(),
    };
    if text.is_empty() {
        app.show_error("there is nothing to copy in this row");
        return Effect::None;
    }
    prompts::copy_with_message(app, text)
}

/// A block of commands for the clipboard.
struct CommandToCopy {
    text: String,
    /// Which command of which step this is, for the message after the copy.
    description: String,
}

fn copy_next_command<H: Host>(app: &mut App<H>, command: Result<CommandToCopy, String>) -> Effect {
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

/// The step whose commands `y` copies in this row, or why there is none. `None` if `y` copies something else there.
fn tasks_to_copy_for_row<H: Host>(app: &App<H>, cursor: usize) -> Option<Result<StepTasks<'_>, String>> {
    match &app.rows {
        _ if !app.state.selected.is_empty() => None,
        Rows::Pools(rows) => rows.get(cursor).map(|row| next_tasks_of_pool(app, row.0)),
        Rows::Steps(_) if cursor > 0 => Some(tasks_of_step(app, cursor)),
        _ => None,
    }
}

fn next_tasks_of_pool<H: Host>(app: &App<H>, pool_index: usize) -> Result<StepTasks<'_>, String> {
    let pool = &app.shown_report().pools[pool_index];
    if let Some(work) = work::step_that_realizes_what_if((&app.real, &app.base), pool, &app.state) {
        return work;
    }
    let next = work::steps_for_pool(&app.base.report, pool.row.name.as_deref(), app.state.walk).next();
    let name = &pool.name;
    next.ok_or_else(|| format!("no step of the plan is for pool {name}, so there is no command"))
}

fn tasks_of_step<H: Host>(app: &App<H>, step_number: usize) -> Result<StepTasks<'_>, String> {
    let report = &app.base.report;
    let step = report
        .whole_plan()
        .and_then(|plan| plan.steps.get(step_number - 1));
    Ok(StepTasks::of_whole_step(
        report,
        step.ok_or("there is no such step")?,
    ))
}

/// The block of a step's commands to copy now; each `y` takes the next block. Between two blocks there may be work by
/// hand, and between two steps a control plane upgrade, so they are never pasted together.
fn next_command_block<H: Host>(app: &App<H>, work: &StepTasks<'_>) -> Result<CommandToCopy, String> {
    let (step, blocks) = (work.step.number, work.command_blocks());
    if blocks.is_empty() {
        return Err(format!(
            "step {step} has an instruction and no command: i shows it"
        ));
    }
    let (place, all) = (app.state.copies % blocks.len(), blocks.len());
    let (task, text) = blocks[place];
    let which = match all {
        1 if work::only_waits(text) => "only the wait".to_owned(),
        1 => "the command".to_owned(),
        _ => format!("command {} of {all}", place + 1),
    };
    let plan = if work.report.assumed.is_empty() {
        ""
    } else {
        " of the what-if"
    };
    let subject =
        work::task_subject_name(task, app.base.no_pool_label).map_or_default(|name| format!(" for {name}"));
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
