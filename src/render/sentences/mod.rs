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
pub(crate) use cluster::{instance_source, instance_version, mode_name, platform_evidence_text, span};
pub(super) use finding::left_behind_nodes;
pub(crate) use finding::pairs_title;
pub use finding::{detail, remedy, title};
pub use first_line::headline;
pub(crate) use gap::{GRANTED_VERBS, GapText, gap_brief, grant_commands};
pub use gap::{gap, gap_reason};
pub(crate) use headline::impossible_assumptions;
pub(crate) use last_lines::gate_outcome;
pub(crate) use limit::allowed_skew_text;
pub(crate) use numbers::{count, more, numbers, with_thousands_separators};
pub use numbers::{list, names, of};
pub(crate) use plan::{
    lagging_kubelets, note, obstacle_text, remaining_violation_lines, step_reason_text, why_plan_stops,
};
pub use pools::Pools;
pub(crate) use pools::pool_list_within_width;
pub use rollback::target;
pub(crate) use step_lines::StepLine;
pub(crate) use verdict::{SCOPE, excluded_nodes_text, gap_counts};
pub use verdict::{assumed, summary, today, verdict};
pub use waivers::waiver_notes;
pub(super) use waivers::{expired_waiver_sentences, waivers_in_force};
pub(crate) use waivers::{lines_of_waivers_in_force, waiver_line};

pub(super) use blockers::Blockers;
pub(crate) use cluster::cluster_summary_parts;
pub(super) use cluster::{cluster_parts_without_age, dump_time, read_time};
pub(crate) use first_line::{first_lines, summary_lines, verdict_line};
pub(super) use first_line::{json_summary, whole_headline};
pub(super) use gap::{
    command_for_dump, gap_with_kubectl_flags, is_covered_by_first_or_last_lines,
    reason_asking_for_json_version, report_specific_reason,
};
pub(crate) use gap::{gap_texts_for_report, sentence_above_grant_commands};
#[cfg(feature = "server")]
pub(crate) use gate_causes::verdict_with_causes;
pub(super) use gate_causes::{
    causes_beside_verdict, gate_causes, gate_causes_below_first_line, gate_causes_beside_verdict,
    with_causes_beside_verdict,
};
pub(super) use headline::{headline_gap, is_in_headline, is_next_minor_blocked};
pub(crate) use last_lines::flags_for_repair_plan;
pub(super) use last_lines::{
    drains_outside_plan, dump_advice, is_always_shown, next_command_hints, scope_of_check_sentence,
    warning_if_nodes_read_from_table, what_is_not_checked,
};
pub(super) use limit::stricter_limit;
pub(crate) use numbers::count_of_items_to_list;
pub(super) use plan::{alternative_plan_costs, nodes_left_older_note, nodes_moved_by_platform, why_no_plan};
pub(crate) use plan::{
    lagging_nodes_warning, note_on_optional_node_upgrades, plan_heading, possible_extra_node_upgrades,
};
pub(super) use progress::is_plainly_done;
pub(super) use rest::{nodes_outside_goal, postponed_nodes_note};
pub(super) use step_lines::{
    control_plane_upgrade_warnings, lines_of_steps, step_reasons, steps_sharing_lines,
};
pub(crate) use verdict::{exit_code_explanation, gate_description};
#[cfg(feature = "tui")]
pub(crate) use {
    finding::reasons,
    numbers::age_phrase,
    plan::{no_plan_explanation, notes_after_plan_steps, plan_counts},
    step_lines::step_lines,
};
