//! All sentences for people: titles, reasons, remedies and notes are written here from the values of a report. General
//! texts about a rule are defined with the rule.
//!
//! The sentences contain text from the cluster unchanged. Each format escapes them.

mod blockers;
mod caveats;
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
pub(crate) use cluster::{
    instance_version_text, minor_range_text, mode_name, platform_evidence_text, version_source_label,
};
pub(crate) use finding::kubelet_proxy_skew_title;
pub(super) use finding::nodes_missing_from_rollout_text;
pub use finding::{detail, remedy, title};
pub use first_line::headline;
pub(crate) use gap::{GRANTED_VERBS, GapText, brief_missing_data_reason, grant_commands};
pub use gap::{gap, gap_reason};
pub(crate) use headline::warnings_for_too_new_assumptions;
pub(crate) use last_lines::{what_decided_gate_text, what_is_not_checked};
pub(crate) use limit::allowed_skew_text;
pub(crate) use numbers::{count_with_noun, n_more_phrase, numbers_as_ranges, with_thousands_separators};
pub use numbers::{list, names, of};
pub(crate) use plan::{
    kubelets_below_target_sentence, obstacle_text, remaining_violation_lines, step_note_text,
    step_reason_text, why_plan_stops,
};
pub use pools::PoolsOfNodes;
pub(crate) use pools::pool_list_within_width;
pub use rollback::target;
pub(crate) use step_lines::StepLine;
pub(super) use verdict::verdict_fields_for_people;
pub(crate) use verdict::{SCOPE, excluded_nodes_text, missing_data_counts_text};
pub use verdict::{assumed, summary, today, verdict};
pub use waivers::waiver_notes;
pub(super) use waivers::{expired_waiver_sentences, waivers_in_force};
pub(crate) use waivers::{lines_of_waivers_in_force, waiver_line};

pub(super) use blockers::UpgradeBlockers;
pub(crate) use cluster::cluster_summary_line_parts;
pub(super) use cluster::{
    cluster_read_at_text, cluster_summary_without_dump_age, dump_age_phrase, dump_taken_at_text,
    short_cluster_name, time_of_dump,
};
pub(crate) use first_line::{headline_and_overflow_lines, summary_lines, verdict_line};
pub(super) use first_line::{named_in_headline, verdict_line_fields};
pub(super) use first_line::{summary_text_for_json, unshortened_headline};
pub(super) use gap::{
    EXCLUDE_UPGRADED_HOSTS, advice_to_add_version_json, command_to_complete_dump,
    gap_texts_with_kubectl_flags, is_explained_in_headline_or_footer, reason_with_report_specific_advice,
};
pub(crate) use gap::{gap_texts_for_report, sentence_above_grant_commands};
#[cfg(feature = "server")]
pub(crate) use gate_causes::verdict_with_gate_failure_reasons;
pub(super) use gate_causes::{
    append_gate_failure_reasons, causes_not_implied_by_verdict, describe_cause,
    failure_lines_not_implied_by_verdict, gate_failure_lines, gate_failure_lines_below_headline,
};
pub(super) use headline::{
    is_finding_stated_in_headline, is_next_minor_blocked, missing_data_named_in_headline,
};
pub(crate) use last_lines::flags_to_plan_fixing_current_skew;
pub(super) use last_lines::{
    advice_parts_for_lists_missing_from_dump, is_shown_without_details_flag, next_command_hints,
    note_on_limits_of_drain_check, scope_of_check_sentence, warning_if_nodes_read_from_table,
};
pub(super) use limit::stricter_than_upstream_note;
pub(super) use line::NamedInHeadline;
pub(crate) use numbers::how_many_items_to_show;
pub(super) use plan::{
    alternative_plan_cost_lines, note_on_nodes_left_below_target, platform_node_upgrades_phrase, why_no_plan,
};
pub(crate) use plan::{
    lagging_nodes_warning, note_on_optional_node_upgrades, plan_heading, possible_extra_node_upgrades,
    what_will_block_next_minor,
};
pub(super) use progress::finished_upgrade_has_no_caveats;
pub(super) use rest::{note_on_nodes_left_for_later_plan, note_on_nodes_not_included_in_upgrade};
pub(super) use rollback::platform_rollback_support_title;
pub(super) use step_lines::{
    control_plane_upgrade_warnings, group_steps_for_display, lines_of_steps, step_reasons,
};
pub(crate) use verdict::{exit_code_explanation, gate_result_and_exit_code_text};
#[cfg(feature = "tui")]
pub(crate) use {
    finding::finding_reason_lines,
    numbers::age_phrase,
    plan::{no_plan_explanation, notes_after_plan_steps, upgrade_counts_text},
    step_lines::step_lines,
};
