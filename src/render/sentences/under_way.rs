//! An upgrade of several control plane hosts that is half done. It is reported as progress, although an upgraded host
//! is out of policy until the others are upgraded too.

use super::numbers::{count, join_with_and};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::lists::grouped;
use crate::plan::rest::Rest;
use crate::policy::rules::About;
use crate::report::{Evidence, FindingRow, InstanceRow, Judgement, Report, Severity, Verdict};
use crate::risks::Risk;

/// Beyond this many hosts, or `LETTERS` in their names, the hosts are counted and not named.
const HOSTS: usize = 4;
const LETTERS: usize = 60;

pub(in crate::render) struct UnderWay<'a> {
    pub(super) to: Minor,
    /// The hosts whose control plane components all run the new minor. `remaining` has the other hosts.
    done: Vec<&'a str>,
    remaining: Vec<&'a str>,
    /// The hosts whose kube-apiserver runs the new minor.
    begun: Vec<&'a str>,
}

impl<'a> UnderWay<'a> {
    /// The minor upgrade that is under way. `None` unless the kube-apiservers run two neighbouring minors, and their
    /// hosts are known.
    pub(in crate::render) fn of(report: &'a Report) -> Option<Self> {
        let plane = &report.control_plane;
        let to = plane.oldest?.next();
        let is_rollback = report.target.as_ref().is_some_and(|it| it.rollback().is_some());
        if plane.newest != Some(to) || is_rollback {
            return None;
        }
        Self::from_instances(report, to, |it| it.emulated_minor.or(it.minor) == Some(to))
    }

    /// The patch upgrade that is under way. `None` unless some hosts have the patch of the goal, and others lack it.
    pub(super) fn of_patch(report: &'a Report, rest: &Rest) -> Option<Self> {
        Self::from_instances(report, rest.goal.minor(), |it| {
            let mut left = rest.left.iter();
            it.judged
                && !left.any(|(lag, hosts)| {
                    lag.component == it.component && it.node.as_ref().is_some_and(|own| hosts.contains(own))
                })
        })
    }

    fn from_instances(report: &'a Report, to: Minor, is_new: impl Fn(&InstanceRow) -> bool) -> Option<Self> {
        let own = report.control_plane.instances.iter();
        let own = own.filter(|it| it.component != Component::CloudControllerManager);
        let mut hosts = grouped(own.filter_map(|it| {
            let controller = (it.from == "controlNode").then_some(it.name.as_str());
            Some((it.node.as_deref().or(controller)?, (it.component, is_new(it))))
        }));
        hosts.sort_unstable_by_key(|(host, _)| *host);
        let those = |is: fn(&[(Component, bool)]) -> bool| -> Vec<&str> {
            let hosts = hosts.iter().filter(|(_, runs)| is(runs));
            hosts.map(|(host, _)| *host).collect()
        };
        let under_way = Self {
            to,
            done: those(|runs| runs.iter().all(|(_, is_new)| *is_new)),
            remaining: those(|runs| runs.iter().any(|(_, is_new)| !is_new)),
            begun: those(|runs| runs.contains(&(Component::KubeApiserver, true))),
        };
        (!under_way.begun.is_empty() && !under_way.remaining.is_empty()).then_some(under_way)
    }

    /// The minor upgrade that is under way, if finishing it fixes everything that is out of policy today.
    pub(in crate::render) fn if_only_cause_of_violations(report: &'a Report) -> Option<Self> {
        let under_way = Self::of(report).filter(|_| report.in_policy == Some(false))?;
        let mut today = report.findings.iter().filter(|it| is_about_today(it));
        today.all(|it| under_way.explains(it)).then_some(under_way)
    }

    /// Whether the finding is only that the upgraded hosts are newer than the others.
    pub(in crate::render) fn explains(&self, finding: &FindingRow) -> bool {
        let Evidence::Newer(newer) = &finding.evidence else {
            return false;
        };
        newer.groups.iter().all(|group| {
            let mut hosts = group.subjects.iter().map(|subject| subject.node());
            group.minor == self.to && hosts.all(|host| host.is_some_and(|host| self.begun.contains(&host)))
        })
    }

    /// Which hosts are upgraded: "cp-1 is done, cp-2 and cp-3 remain". A host is done only if its components run.
    pub(super) fn progress(&self, report: &Judgement) -> String {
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
                count(hosts.len(), std::mem::replace(&mut noun, "node"))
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

pub(super) fn is_about_today(finding: &FindingRow) -> bool {
    finding.rule.about == About::Today && finding.severity > Severity::Info
}
