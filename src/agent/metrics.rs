//! The agent's metrics and readiness. Both are worked out when they are requested, so they expire on time even while a
//! round hangs. Findings are counted by rule and not by key, because some keys contain a node's name.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicU64;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use jiff::Timestamp;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Unit;

use super::status::{JudgedTarget, do_apiservers_already_run_target};
use crate::inventory::gap::Capability;
use crate::inventory::version::Minor;
use crate::report::{Report, Verdict};
use crate::serve::{encode_as_openmetrics, new_metrics_registry};

type Labels = Vec<(&'static str, String)>;
/// The values of one metric, by their labels.
type Series = BTreeMap<Labels, i64>;

pub(super) struct AgentMetrics {
    interval: Duration,
    started: Instant,
    state: Mutex<MetricsState>,
}

#[derive(Default)]
struct MetricsState {
    /// The target versions in the `ClusterSkew` spec that the agent last read.
    targets: Vec<String>,
    results: MetricValues,
    /// When the agent's last successful check of the cluster began, and when it ended.
    success: Option<(Instant, Timestamp)>,
}

/// The values of the metrics from one check of the cluster by the agent.
#[derive(Clone, Default)]
struct MetricValues {
    verdicts: Series,
    findings: Series,
    nodes: Series,
    not_assessed: Series,
    good_until: Option<Minor>,
}

impl AgentMetrics {
    pub(super) fn new(check_interval: Duration) -> Self {
        Self {
            interval: check_interval,
            started: Instant::now(),
            state: Mutex::default(),
        }
    }

    /// How long the result of one check of the cluster is valid: two intervals of the agent.
    pub(super) fn result_lifetime(&self) -> Duration {
        self.interval.saturating_mul(2)
    }

    /// Whether the status that this agent last wrote is still valid.
    pub(super) fn is_written_status_still_valid(&self) -> bool {
        let success = self.lock_state().success;
        success.is_some_and(|(begun, _)| begun.elapsed() < self.result_lifetime())
    }

    /// Whether the agent has run for two of its intervals without a successful check of the cluster.
    pub(super) fn has_no_success_for_two_intervals(&self) -> bool {
        !self.is_written_status_still_valid() && self.started.elapsed() >= self.result_lifetime()
    }

    pub(super) fn set_target_versions(&self, targets: &[String]) {
        self.lock_state().targets = targets.to_vec();
    }

    pub(super) fn set_metrics_from_judged_targets(&self, judged: &[JudgedTarget]) {
        self.lock_state().results = MetricValues::from_judged_targets(judged);
    }

    /// Records that the check of the cluster begun at `check_start` has written the `ClusterSkew` status.
    pub(super) fn record_successful_check(&self, check_start: Instant) {
        self.lock_state().success = Some((check_start, Timestamp::now()));
    }

    pub(super) fn encode_as_openmetrics(&self) -> String {
        let is_up_to_date = self.is_written_status_still_valid();
        let state = self.lock_state();
        let results = if is_up_to_date {
            state.results.clone()
        } else {
            MetricValues::with_unknown_verdicts(&state.targets)
        };
        let mut registry = new_metrics_registry();
        for (name, help, series) in [
            ("verdict", "1 for the verdict of a target", results.verdicts),
            (
                "findings",
                "Findings by target, rule and severity",
                results.findings,
            ),
            ("nodes", "Nodes by component and minor version", results.nodes),
            (
                "not_assessed",
                "How many things were not assessed",
                results.not_assessed,
            ),
        ] {
            let family = Family::<Labels, Gauge>::default();
            for (labels, value) in series {
                family.get_or_create(&labels).set(value);
            }
            registry.register(name, help, family);
        }
        if let Some(minor) = results.good_until {
            let gauge = Gauge::<i64>::default();
            gauge.set(minor.number().into());
            let help = "The highest minor version of the control plane that all nodes support";
            registry.register("good_until_minor", help, gauge);
        }
        let last_success = state
            .success
            .map_or(0.0, |(_, ended)| ended.as_duration().as_secs_f64());
        for (name, help, seconds) in [
            (
                "last_success_timestamp",
                "When the cluster was last read and its status written",
                last_success,
            ),
            (
                "agent_interval",
                "The time between two checks of the agent",
                self.interval.as_secs_f64(),
            ),
        ] {
            let gauge = Gauge::<f64, AtomicU64>::default();
            gauge.set(seconds);
            registry.register_with_unit(name, help, Unit::Seconds, gauge);
        }
        encode_as_openmetrics(&registry)
    }

    fn lock_state(&self) -> MutexGuard<'_, MetricsState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl MetricValues {
    fn from_judged_targets(judged: &[JudgedTarget]) -> Self {
        let mut results = Self::default();
        for JudgedTarget { target, outcome } in judged {
            let report = outcome.as_ref().ok();
            // A reached target does not count, and must not fire the alert for an unknown verdict.
            if report.is_some_and(|report| do_apiservers_already_run_target(target, report)) {
                continue;
            }
            results.add_verdict(target, report.map_or(Verdict::Unknown, |report| report.verdict));
            for finding in report.iter().flat_map(|report| &report.findings) {
                let (rule, severity) = (finding.rule.name, finding.severity.name());
                let labels = [("target", target.as_str()), ("key", rule), ("severity", severity)];
                add_to_value_with_labels(&mut results.findings, &labels, 1);
            }
        }
        if let Some(report) = judged.iter().find_map(|judged| judged.outcome.as_ref().ok()) {
            results.add_target_independent_metrics(report);
        }
        results
    }

    fn with_unknown_verdicts(targets: &[String]) -> Self {
        let mut results = Self::default();
        for target in targets {
            results.add_verdict(target, Verdict::Unknown);
        }
        results
    }

    fn add_verdict(&mut self, target: &str, verdict: Verdict) {
        for each in [Verdict::Ready, Verdict::Blocked, Verdict::Unknown] {
            let labels = [("target", target), ("verdict", each.name())];
            add_to_value_with_labels(&mut self.verdicts, &labels, i64::from(each == verdict));
        }
    }

    fn add_target_independent_metrics(&mut self, report: &Report) {
        let mut add_node = |component: &str, minor: Option<Minor>| {
            let minor = minor.map_or_else(|| "unknown".to_owned(), |minor| minor.to_string());
            add_to_value_with_labels(&mut self.nodes, &[("component", component), ("minor", &minor)], 1);
        };
        for row in report.nodes.iter().filter(|row| row.is_judged()) {
            add_node("kubelet", row.kubelet.minor);
            row.kube_proxy
                .iter()
                .for_each(|proxy| add_node("kube-proxy", proxy.minor));
        }
        for instance in &report.control_plane.instances {
            add_node(instance.component.name(), instance.minor);
        }
        self.good_until = report.nodes.iter().filter_map(|row| row.good_until).min();
        for (required, label) in [(true, "true"), (false, "false")] {
            // Gaps of the target are left out: the verdict shows that a target is reached or refused.
            let gaps = (report.not_assessed.iter())
                .filter(|gap| gap.capability() == Capability::Versions && gap.required == required);
            add_to_value_with_labels(
                &mut self.not_assessed,
                &[("required", label)],
                gaps.map(|_| 1).sum(),
            );
        }
    }
}

fn add_to_value_with_labels(series: &mut Series, labels: &[(&'static str, &str)], value: i64) {
    let labels = labels.iter().map(|&(name, text)| (name, text.to_owned()));
    *series.entry(labels.collect()).or_default() += value;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_expire_without_a_further_round() {
        let metrics = AgentMetrics::new(Duration::from_secs(3600));
        metrics.set_target_versions(&["1.38".to_owned()]);
        metrics.lock_state().results.add_verdict("1.38", Verdict::Ready);
        metrics.lock_state().results.good_until = Some(Minor::new(38));
        let has = |metrics: &AgentMetrics, verdict: &str| {
            (metrics.encode_as_openmetrics())
                .contains(&format!("verdict{{target=\"1.38\",verdict=\"{verdict}\"}} 1\n"))
        };
        assert!(
            !metrics.is_written_status_still_valid() && has(&metrics, "unknown"),
            "no status was written"
        );
        metrics.record_successful_check(Instant::now());
        assert!(metrics.is_written_status_still_valid() && has(&metrics, "ready"));

        let expired = AgentMetrics {
            interval: Duration::ZERO,
            ..metrics
        };
        assert!(!expired.is_written_status_still_valid() && expired.has_no_success_for_two_intervals());
        assert!(has(&expired, "unknown") && !has(&expired, "ready"));
        assert!(!expired.encode_as_openmetrics().contains("good_until"));
    }
}
