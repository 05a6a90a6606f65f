//! All sentences for people: titles, reasons, remedies and notes are written here from the values of a report. General
//! texts about a rule are defined with the rule.
//!
//! The sentences contain text from the cluster unchanged. Each format escapes them.

mod blockers;
mod cluster;
mod finding;
mod first_line;
mod gap;
mod gate_causes;
mod headline;
pub(super) mod health;
mod last_lines;
mod limit;
mod line;
mod numbers;
mod objections;
mod plan;
mod pools;
pub(super) mod preflight;
mod progress;
mod rest;
pub(crate) mod risk;
mod rollback;
mod step_lines;
mod subjects;
mod under_way;
mod verdict;
mod waivers;

pub use cluster::{cluster, server, version};
pub(crate) use cluster::{detected_from, instance_source, instance_version, mode_name, span};
pub(super) use finding::left_behind_nodes;
pub(crate) use finding::pairs_title;
pub use finding::{detail, remedy, title};
pub use first_line::headline;
pub(crate) use gap::{GRANTED_VERBS, GapText, gap_brief, grant_commands};
pub use gap::{gap, gap_reason};
pub(crate) use headline::impossible_assumptions;
pub(crate) use last_lines::gate_outcome;
pub(crate) use limit::allowed;
pub(crate) use numbers::{count, more, numbers, thousands};
pub use numbers::{list, names, of};
pub(crate) use plan::{cause, lagging_kubelets, note, obstacle, reason, remaining};
pub use pools::Pools;
pub(crate) use pools::pools_within;
pub use rollback::target;
pub(crate) use step_lines::StepLine;
pub(crate) use verdict::{SCOPE, excluded, gap_counts};
pub use verdict::{assumed, summary, today, verdict};
pub use waivers::waiver_notes;
pub(crate) use waivers::{acceptance, acceptances};
pub(super) use waivers::{in_force, run_out};

pub(super) use blockers::Blockers;
pub(crate) use cluster::cluster_parts;
pub(super) use cluster::{cluster_parts_without_age, dump_time, read_time};
pub(crate) use first_line::{first_lines, summary_lines, verdict_line};
pub(super) use first_line::{json_summary, whole_headline};
pub(super) use gap::{
    command_for_dump, gap_with_kubectl_flags, is_covered_by_first_or_last_lines,
    reason_asking_for_json_version, report_specific_reason,
};
pub(crate) use gap::{gap_in, who_grants};
#[cfg(feature = "server")]
pub(crate) use gate_causes::verdict_with_causes;
pub(super) use gate_causes::{
    causes_beside_verdict, gate_causes, gate_causes_below, gate_causes_beside_verdict,
    with_causes_beside_verdict,
};
pub(super) use headline::{headline_gap, is_in_headline, is_next_blocked};
pub(crate) use last_lines::repair_flags;
pub(super) use last_lines::{
    drains_outside_plan, dump_advice, is_always_shown, next, not_checked, scope, table_warning,
};
pub(super) use limit::stricter_limit;
pub(crate) use numbers::named;
pub(super) use plan::{alternative_plan_costs, nodes_left_older_note, nodes_moved_by_platform, why_no_plan};
pub(crate) use plan::{may_stay, outrun, plan_heading, possible_moves};
pub(super) use progress::is_plainly_done;
pub(super) use rest::{nodes_outside_goal, postponed_nodes_note};
pub(super) use step_lines::{hop_warnings, lines_of_steps, step_reasons, steps_sharing_lines};
pub(crate) use verdict::{exit_code, gate};
#[cfg(feature = "tui")]
pub(crate) use {
    finding::reasons,
    numbers::age,
    plan::{no_plan, plan_counts, plan_rest},
    step_lines::step_lines,
};
