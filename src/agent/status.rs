//! Turns a round into the status of the resource. Pure: the time and the last status are arguments, so that two agents at
//! the same time write the same status.

use std::time::Duration;

use jiff::Timestamp;

use super::resource::{
    ClusterSkewSpec, ClusterSkewStatus, Condition, LaggingKubelet, MOST_LAGGING, MoveFirst, TargetStatus,
};
use crate::inventory::gap::{Capability, Gap};
use crate::inventory::version::Minor;
use crate::policy::question::Target;
use crate::render::sentences;
use crate::report::{Judgement, Report, TargetAsked, Verdict};
use crate::serve::unseen::append_why_k0s_controllers_are_missing;

/// A target version of the `ClusterSkew` spec, with the report for it or the reason why there is none.
pub(super) struct JudgedTarget {
    pub(super) target: String,
    pub(super) outcome: Result<Judgement, String>,
}

impl JudgedTarget {
    /// The required data that this target's report is missing. Nothing if the control plane already runs the target
    /// version, because the verdict then does not count.
    pub(super) fn missing_required_data(&self) -> impl Iterator<Item = &Gap> {
        let open = self
            .outcome
            .iter()
            .filter(|report| !do_apiservers_already_run_target(&self.target, report));
        open.flat_map(|report| &report.not_assessed)
            .filter(|gap| gap.required)
    }
}

/// The time of one check by the agent, how long its result is valid, and the generation of the spec that it checks.
#[derive(Clone, Copy, Debug)]
pub(super) struct CheckTimeAndGeneration {
    pub(super) generation: i64,
    pub(super) now: Timestamp,
    /// How long the `ClusterSkew` status that this check writes stays valid, counted from the time of the check.
    pub(super) lifetime: Duration,
}

/// The `ClusterSkew` status after the cluster was read and judged for each target version.
pub(super) fn status_after_judgement(
    this_check: CheckTimeAndGeneration,
    judged: &[JudgedTarget],
    previous_status: &ClusterSkewStatus,
) -> ClusterSkewStatus {
    let targets: Vec<_> = judged.iter().map(target_status).collect();
    let reports = || judged.iter().filter_map(|judged| judged.outcome.as_ref().ok());
    let highest = reports().max_by_key(|report| report.target.as_ref().and_then(TargetAsked::hop));
    let lagging = highest.map_or(&[][..], |report| &report.lagging_kubelets);
    let server_version = reports().find_map(|report| report.server_version.clone());
    let counted: Vec<_> = targets.iter().filter(|target| target.reason != REACHED).collect();
    let (status, reason, message) = if counted.is_empty() {
        let line = "every target is reached";
        let message = highest.map_or_else(
            || line.to_owned(),
            |report| append_why_k0s_controllers_are_missing(line, report),
        );
        ("True", REACHED, message)
    } else if let Some(blocked) = counted
        .iter()
        .find(|target| target.verdict == Verdict::Blocked.name())
    {
        ("False", "Blocked", blocked.message.clone())
    } else if let Some(open) = counted.iter().find(|target| !target.ready) {
        ("Unknown", open.reason.as_str(), open.message.clone())
    } else {
        ("True", "Ready", counted[0].message.clone())
    };
    ClusterSkewStatus {
        observed_generation: this_check.generation,
        server_version: server_version.unwrap_or_default(),
        evaluated_at: format_timestamp(this_check.now),
        valid_until: format_timestamp(
            this_check
                .now
                .checked_add(this_check.lifetime)
                .unwrap_or(Timestamp::MAX),
        ),
        conditions: vec![build_ready_condition(
            this_check,
            status,
            reason,
            message,
            previous_status,
        )],
        lagging_kubelets: (lagging.iter().take(MOST_LAGGING))
            .map(|kubelet| LaggingKubelet {
                node: kubelet.node.clone(),
                version: kubelet.version.clone(),
            })
            .collect(),
        lagging_kubelets_total: saturating_i64(lagging.len()),
        targets,
    }
}

/// The `ClusterSkew` status after the cluster could not be read for too long. No target is ready, and the server version
/// and the times are those of the previous status.
pub(super) fn status_after_failed_read(
    this_check: CheckTimeAndGeneration,
    spec: &ClusterSkewSpec,
    failure_message: &str,
    previous_status: &ClusterSkewStatus,
) -> ClusterSkewStatus {
    let message = failure_message.to_owned();
    let target_of = |target: &String| TargetStatus {
        verdict: Verdict::Unknown.name().to_owned(),
        ready: false,
        reason: READ_FAILED.to_owned(),
        message: message.clone(),
        ..empty_target_status(target)
    };
    let or_never = |time: &String| {
        if time.is_empty() {
            format_timestamp(Timestamp::UNIX_EPOCH)
        } else {
            time.clone()
        }
    };
    ClusterSkewStatus {
        observed_generation: this_check.generation,
        server_version: previous_status.server_version.clone(),
        evaluated_at: or_never(&previous_status.evaluated_at),
        valid_until: or_never(&previous_status.valid_until),
        targets: spec.targets.iter().map(target_of).collect(),
        conditions: vec![build_ready_condition(
            this_check,
            "Unknown",
            READ_FAILED,
            message.clone(),
            previous_status,
        )],
        lagging_kubelets: Vec::new(),
        lagging_kubelets_total: 0,
    }
}

const REACHED: &str = "Reached";
const GATE_FAILED: &str = "GateFailed";
const READ_FAILED: &str = "ReadFailed";

fn target_status(judged: &JudgedTarget) -> TargetStatus {
    let JudgedTarget { target, outcome } = judged;
    let report = match outcome {
        Ok(report) => report,
        Err(error) => {
            return TargetStatus {
                reason: "Invalid".to_owned(),
                message: error.clone(),
                ..empty_target_status(target)
            };
        }
    };
    if do_apiservers_already_run_target(target, report) {
        return TargetStatus {
            reason: REACHED.to_owned(),
            message: append_why_k0s_controllers_are_missing(
                &format!("every kube-apiserver runs {target} or newer"),
                report,
            ),
            ..empty_target_status(target)
        };
    }
    // A waiver or `--fail-on never` passes the gate of a blocked target. Those who read the status do not see that.
    let (ready, reason) = match report.verdict {
        Verdict::Blocked => (false, "Blocked"),
        Verdict::Unknown if !(report.gate.allow_incomplete && report.gate.passed) => (false, "NotAssessed"),
        Verdict::Ready if !report.gate.passed => (false, GATE_FAILED),
        Verdict::Ready | Verdict::Unknown => (true, "Ready"),
    };
    let mut line = match reason {
        GATE_FAILED => sentences::verdict_with_gate_failure_reasons(report),
        _ => sentences::verdict(report),
    };
    // A target that already runs is a gap too. A gap of an unread version is named first, because only that keeps the
    // target from being reached.
    let gaps = judged.missing_required_data();
    if let Some(gap) = gaps.min_by_key(|gap| gap.capability() == Capability::Target) {
        line = format!(
            "{line} · {}",
            report
                .masker
                .mask(&sentences::brief_missing_data_reason(&gap.reason))
        );
    }
    let move_first = report.path.last().map_or(&[][..], |hop| &hop.move_first);
    let rows = report
        .nodes
        .iter()
        .filter(|row| move_first.binary_search(&row.name).is_ok());
    let mut pools: Vec<_> = rows.filter_map(|row| row.pool.clone()).collect();
    pools.sort();
    pools.dedup();
    let plan = report.plan.as_ref();
    TargetStatus {
        target: target.clone(),
        verdict: report.verdict.name().to_owned(),
        ready,
        reason: reason.to_owned(),
        message: append_why_k0s_controllers_are_missing(&line, report),
        move_first: MoveFirst {
            nodes: saturating_i64(move_first.len()),
            pools,
        },
        windows: saturating_i64(plan.map_or(0, |plan| plan.windows)),
        node_rolls: saturating_i64(plan.map_or(0, |plan| plan.node_rolls)),
    }
}

pub(super) fn do_apiservers_already_run_target(target: &str, report: &Report) -> bool {
    let is_unread = report
        .not_assessed
        .iter()
        .any(Gap::is_required_and_hides_versions);
    all_apiservers_run_at_least(
        target,
        report.control_plane.oldest,
        !is_unread || report.gate.allow_incomplete,
    )
}

/// Whether every kube-apiserver runs the `target` minor version or a newer one. Unless `are_all_versions_known`, one
/// kube-apiserver may be a minor version below `oldest_known_apiserver`, but no more.
fn all_apiservers_run_at_least(
    target: &str,
    oldest_known_apiserver: Option<Minor>,
    are_all_versions_known: bool,
) -> bool {
    match (target.parse(), oldest_known_apiserver) {
        (Ok(Target::Minor(minor)), Some(oldest)) => {
            minor < oldest || minor == oldest && are_all_versions_known
        }
        _ => false,
    }
}

fn empty_target_status(target: &str) -> TargetStatus {
    TargetStatus {
        target: target.to_owned(),
        verdict: Verdict::Unknown.name().to_owned(),
        ready: false,
        reason: String::new(),
        message: String::new(),
        move_first: MoveFirst::default(),
        windows: 0,
        node_rolls: 0,
    }
}

fn build_ready_condition(
    this_check: CheckTimeAndGeneration,
    status: &str,
    reason: &str,
    message: String,
    previous_status: &ClusterSkewStatus,
) -> Condition {
    let same = previous_status
        .conditions
        .iter()
        .find(|condition| condition.r#type == "Ready" && condition.status == status);
    Condition {
        r#type: "Ready".to_owned(),
        status: status.to_owned(),
        reason: reason.to_owned(),
        message,
        last_transition_time: same.map_or_else(
            || format_timestamp(this_check.now),
            |same| same.last_transition_time.clone(),
        ),
        observed_generation: this_check.generation,
    }
}

/// A time in whole seconds, as Kubernetes writes it.
fn format_timestamp(time: Timestamp) -> String {
    Timestamp::from_second(time.as_second())
        .unwrap_or(time)
        .to_string()
}

fn saturating_i64(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::judge::{Options, Snapshot, judge};

    fn round(second: i64) -> CheckTimeAndGeneration {
        CheckTimeAndGeneration {
            generation: 3,
            now: Timestamp::from_second(second).unwrap(),
            lifetime: Duration::from_mins(20),
        }
    }

    #[test]
    fn a_verdict_is_withdrawn_with_its_date_kept() {
        let spec = ClusterSkewSpec {
            targets: vec!["1.37".to_owned(), "next".to_owned()],
            policy: "auto".to_owned(),
            allow_incomplete: true,
        };
        let before = ClusterSkewStatus {
            server_version: "v1.36.1".to_owned(),
            evaluated_at: "2026-12-01T00:00:00Z".to_owned(),
            valid_until: "2026-12-01T00:20:00Z".to_owned(),
            ..ClusterSkewStatus::default()
        };
        let first = status_after_failed_read(round(1_800_000_000), &spec, "no answer", &before);
        assert_eq!(first.valid_until, before.valid_until);
        assert!(
            first
                .targets
                .iter()
                .all(|target| !target.ready && target.verdict == "unknown")
        );
        assert_eq!((first.targets.len(), first.observed_generation), (2, 3));
        let ready = &first.conditions[0];
        assert_eq!(
            (ready.status.as_str(), ready.reason.as_str()),
            ("Unknown", "ReadFailed")
        );
        let again = status_after_failed_read(round(1_800_000_600), &spec, "no answer", &first);
        assert_eq!(again, first, "the time of a change is kept while nothing changes");
        let never = status_after_failed_read(
            round(1_800_000_000),
            &spec,
            "no answer",
            &ClusterSkewStatus::default(),
        );
        assert_eq!(never.valid_until, "1970-01-01T00:00:00Z");
    }

    /// The condition of a dump with these lists for a target, and how many gaps make the agent check early.
    fn condition_and_gap_count(target: &str, lists: &[&str]) -> (Condition, usize) {
        let options = Options::new()
            .server_version("v1.36.1")
            .target(target.parse().unwrap());
        let snapshot = Snapshot::from_reader(lists.join("\n").as_bytes(), &options).unwrap();
        let judged = [JudgedTarget {
            target: target.to_owned(),
            outcome: Ok(judge(snapshot, &options).unwrap()),
        }];
        let mut status = status_after_judgement(round(1_800_000_000), &judged, &ClusterSkewStatus::default());
        (
            status.conditions.remove(0),
            judged[0].missing_required_data().count(),
        )
    }

    #[test]
    fn the_condition_names_the_first_required_gap() {
        let nodes = r#"{"kind":"NodeList","apiVersion":"v1","items":[{"metadata":{"name":"a"},"status":{"nodeInfo":{"kubeletVersion":"v1.36.0"}}}]}"#;
        let pods = |image: &str| {
            serde_json::json!({"kind": "PodList", "apiVersion": "v1", "items": [{
                "metadata": {"name": "p", "namespace": "kube-system", "labels": {"k8s-app": "kube-proxy"}},
                "spec": {"nodeName": "a", "containers": [{"name": "kube-proxy", "image": image}]},
                "status": {"phase": "Running", "containerStatuses": [{"name": "kube-proxy", "imageID": "1"}]},
            }]})
            .to_string()
        };
        let unread = pods("r.io/kube-proxy:latest");
        for (target, lists, reason, gaps) in [
            ("1.37", [nodes, &unread], "NotAssessed", 1),
            // The other gap is that the control plane runs this target.
            ("1.36", [nodes, &unread], "NotAssessed", 2),
            ("1.35", [nodes, &unread], REACHED, 0),
            ("1.37", [nodes, &pods("r.io/vendors-proxy:7")], "Ready", 0),
        ] {
            let (ready, counted) = condition_and_gap_count(target, &lists);
            assert_eq!(
                (ready.reason.as_str(), counted),
                (reason, gaps),
                "{target}: {ready:?}"
            );
            let is_named = ready.message.contains(" · 1 kube-proxy version is unknown");
            assert_eq!(is_named, gaps > 0, "{target}: {ready:?}");
        }
    }

    #[test]
    fn only_a_minor_at_or_below_the_oldest_apiserver_is_reached() {
        let oldest = Some(Minor::new(36));
        for (target, reached) in [("1.35", true), ("1.36", true), ("1.37", false), ("next", false)] {
            assert_eq!(
                all_apiservers_run_at_least(target, oldest, true),
                reached,
                "{target}"
            );
        }
        assert!(!all_apiservers_run_at_least("1.35", None, true));
        let oldest = Some(Minor::new(35));
        assert!(
            !all_apiservers_run_at_least("1.35", oldest, false)
                && all_apiservers_run_at_least("1.34", oldest, false)
        );
    }
}
