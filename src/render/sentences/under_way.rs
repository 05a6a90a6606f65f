//! An upgrade of several control plane hosts that is half done. It is reported as progress, although an upgraded host
//! is out of policy until the others are upgraded too.

use super::numbers::{count_with_noun, join_with_and};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::rest::TargetProgress;
use crate::policy::rules::RuleTopic;
use crate::report::{Evidence, FindingRow, InstanceRow, Judgement, Report, Severity, Verdict};
use crate::risks::Risk;

/// A sentence names at most this many control plane hosts. If there are more, or their names are longer than `LETTERS`
/// together, it counts them.
const HOSTS: usize = 4;
const LETTERS: usize = 60;

pub(in crate::render) struct UpgradeUnderWay<'a> {
    pub(super) to: Minor,
    /// The hosts whose control plane components all run the new minor. `remaining` has the other hosts.
    done: Vec<&'a str>,
    remaining: Vec<&'a str>,
    /// The hosts whose kube-apiserver runs the new minor.
    begun: Vec<&'a str>,
}

impl<'a> UpgradeUnderWay<'a> {
    /// The minor version upgrade that some control plane hosts have begun and others have not finished. `None` unless the
    /// kube-apiservers run two neighbouring minor versions, and their hosts are known.
    pub(in crate::render) fn detect_minor_upgrade(report: &'a Report) -> Option<Self> {
        let plane = &report.control_plane;
        let to = plane.oldest?.next();
        let is_rollback = report.target.as_ref().is_some_and(|it| it.rollback().is_some());
        if plane.newest != Some(to) || is_rollback {
            return None;
        }
        Self::detect_if_hosts_partly_upgraded(report, to, |it| it.emulated_minor.or(it.minor) == Some(to))
    }

    /// The patch upgrade of the control plane that is under way. `None` unless some hosts run the target's patch release,
    /// and others do not.
    pub(super) fn detect_patch_upgrade(report: &'a Report, progress: &TargetProgress) -> Option<Self> {
        Self::detect_if_hosts_partly_upgraded(report, progress.goal.minor(), |it| {
            let mut left = progress.left.iter();
            it.judged
                && !left.any(|(lag, hosts)| {
                    lag.component == it.component && it.node.as_ref().is_some_and(|own| hosts.contains(own))
                })
        })
    }

    fn detect_if_hosts_partly_upgraded(
        report: &'a Report,
        target_minor: Minor,
        is_upgraded: impl Fn(&InstanceRow) -> bool,
    ) -> Option<Self> {
        let own = report.control_plane.instances.iter();
        let own = own.filter(|it| it.component != Component::CloudControllerManager);
        let mut hosts = group_by_key_in_first_seen_order(own.filter_map(|it| {
            let controller = it.is_k0s_controller().then_some(it.name.as_str());
            Some((
                it.node.as_deref().or(controller)?,
                (it.component, is_upgraded(it)),
            ))
        }));
        hosts.sort_unstable_by_key(|(host, _)| *host);
        let those = |is: fn(&[(Component, bool)]) -> bool| -> Vec<&str> {
            let hosts = hosts.iter().filter(|(_, runs)| is(runs));
            hosts.map(|(host, _)| *host).collect()
        };
        let under_way = Self {
            to: target_minor,
            done: those(|runs| runs.iter().all(|(_, is_new)| *is_new)),
            remaining: those(|runs| runs.iter().any(|(_, is_new)| !is_new)),
            begun: those(|runs| runs.contains(&(Component::KubeApiserver, true))),
        };
        (!under_way.begun.is_empty() && !under_way.remaining.is_empty()).then_some(under_way)
    }

    /// The minor upgrade that is under way, if finishing it fixes everything that is out of policy today.
    pub(in crate::render) fn detect_if_sole_cause_of_violations(report: &'a Report) -> Option<Self> {
        let under_way = Self::detect_minor_upgrade(report).filter(|_| report.in_policy == Some(false))?;
        let mut today = report
            .findings
            .iter()
            .filter(|it| is_current_warning_or_blocker(it));
        today
            .all(|it| under_way.is_cause_of_finding(it))
            .then_some(under_way)
    }

    /// Whether the finding only says that components on the upgraded hosts are newer than the other kube-apiservers, which
    /// ends when this upgrade is finished.
    pub(in crate::render) fn is_cause_of_finding(&self, finding: &FindingRow) -> bool {
        let Evidence::Newer(newer) = &finding.evidence else {
            return false;
        };
        newer.groups.iter().all(|group| {
            let mut hosts = group.subjects.iter().map(|subject| subject.node());
            group.minor == self.to && hosts.all(|host| host.is_some_and(|host| self.begun.contains(&host)))
        })
    }

    /// Which hosts are upgraded: "cp-1 is done, cp-2 and cp-3 remain". A host is done only if its components run.
    pub(super) fn done_and_remaining_hosts_text(&self, report: &Judgement) -> String {
        let unwell = report
            .risks()
            .iter()
            .filter(|risk| risk.key() == "control-plane/not-ready");
        let unwell: Vec<&str> = unwell.flat_map(Risk::nodes).map(String::as_str).collect();
        let (mut remaining, done): (Vec<&str>, Vec<&str>) =
            self.done.iter().partition(|it| unwell.contains(it));
        remaining.extend(&self.remaining);
        remaining.sort_unstable();
        let hosts = [&self.done[..], &self.remaining].concat();
        let is_many = hosts.len() > HOSTS || hosts.concat().len() > LETTERS;
        // Only the first count has to say which nodes are meant.
        let mut noun = "control plane node";
        let mut said = |hosts: &[&str], one: &str, several: &str| {
            let who = if is_many && !hosts.is_empty() {
                count_with_noun(hosts.len(), std::mem::replace(&mut noun, "node"))
            } else {
                join_with_and(hosts)
            };
            (!hosts.is_empty()).then(|| format!("{who} {}", if hosts.len() == 1 { one } else { several }))
        };
        let parts = [
            if report.verdict == Verdict::Unknown {
                said(&done, "is upgraded", "are upgraded")
            } else {
                said(&done, "is done", "are done")
            },
            said(&remaining, "remains", "remain"),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }
}

pub(super) fn is_current_warning_or_blocker(finding: &FindingRow) -> bool {
    finding.rule.about == RuleTopic::Today && finding.severity > Severity::Info
}
