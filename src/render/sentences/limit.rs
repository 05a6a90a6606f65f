//! What a rule allows, in a sentence with the numbers of the table of limits.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use super::numbers::count_with_noun;
use crate::inventory::component::Component;
use crate::policy::evidence::{Evidence, Limit};
use crate::policy::limits::{NODE_UNDER_MIN_COMPATIBILITY, SkewLimit, UPSTREAM};
use crate::policy::platforms::PolicyChoice;
use crate::policy::rules::{AllowedSkew, Rule, SkewDirection};
use crate::policy::skew_policy::Policy;
use crate::report::Report;

pub(crate) fn allowed_skew_text(rule: &Rule) -> String {
    match (rule.allows, rule.component) {
        (AllowedSkew::ByTable(reference, side), Some(component)) => {
            upstream_skew_limit_sentence(component, reference, side)
        }
        (AllowedSkew::InWords(text), _) => text.to_owned(),
        // A rule with a row in the table always has a component.
        (AllowedSkew::ByTable(..), None) => String::new(),
    }
}

/// A note that the nodes are under a stricter limit than upstream's, if they are: "GKE allows 2 behind (upstream 3)".
pub(in crate::render) fn stricter_than_upstream_note(report: &Report) -> Option<String> {
    let findings = report.findings.iter().filter(|finding| finding.is_about_nodes());
    let groups = findings.flat_map(|finding| match &finding.evidence {
        Evidence::Behind(behind) => behind.groups.as_slice(),
        _ => &[],
    });
    let broken = groups.filter_map(|group| match group.limit {
        Limit::Minors {
            allowed, upstream, ..
        } => Some((allowed, upstream)),
        Limit::MinCompatibility { .. } => None,
    });
    // A preview has no findings. Where a node runs one minor, the last control plane that fits gives its limit.
    let policy = Policy::upstream();
    let previewed = report.nodes.iter().filter_map(|row| {
        let is_starting = row.kube_proxy.iter().any(|it| it.starting.is_some());
        let own = row
            .kubelet
            .minor
            .filter(|_| row.pair_distance.unwrap_or(0) == 0 && !is_starting)?;
        let upstream = policy.good_until(Component::Kubelet, own);
        // If the platform lacks the next minor, the limit may allow that one too.
        let until = row
            .good_until
            .filter(|it| report.platform_spec().offers_minor(it.next()))?;
        Some((own.distance(until), own.distance(upstream)))
    });
    let stricter = broken.chain(previewed).filter(|(own, upstream)| own < upstream);
    let (own, upstream): (BTreeSet<u16>, BTreeSet<u16>) = stricter.unzip();
    let or = |numbers: &BTreeSet<u16>| {
        numbers
            .iter()
            .map(u16::to_string)
            .collect::<Vec<_>>()
            .join(" or ")
    };
    (!own.is_empty()).then(|| {
        format!(
            "{} allows {} behind (upstream {})",
            policy_display_name(report),
            or(&own),
            or(&upstream)
        )
    })
}

/// The name of the platform or policy that sets stricter skew limits than upstream: "GKE", "policy acme".
pub(super) fn policy_display_name(report: &Report) -> String {
    let name = &report.policy.name;
    let is_of_platform = report
        .platform
        .as_ref()
        .is_some_and(|found| found.platform.name() == name);
    match (PolicyChoice::named(name), report.platform_spec().known_title()) {
        (Some(_), Some(title)) if is_of_platform => title.to_owned(),
        _ => format!("policy {name}"),
    }
}

fn upstream_skew_limit_sentence(
    component: Component,
    compared_with: Component,
    side: SkewDirection,
) -> String {
    if component == compared_with {
        let apart = allowed_minors_phrase(component, compared_with, |row| row.older);
        return format!("Instances of {component} may be {apart} apart.");
    }
    let older = || allowed_minors_phrase(component, compared_with, |row| row.older);
    let newer = || allowed_minors_phrase(component, compared_with, |row| row.newer);
    let may_be_less = "A platform policy or a custom policy may allow less.";
    match (side, compared_with) {
        (SkewDirection::Older, _) => format!(
            "A {component} may be {} older than {compared_with}. {may_be_less}",
            older()
        ),
        (SkewDirection::OlderToday, _) => format!(
            "A {component} may be {} older than the newest {compared_with}, and not {} the highest minCompatibility that a \
             {compared_with} reports. {may_be_less}",
            older(),
            if component.is_manager() {
                "below".to_owned()
            } else {
                let below = usize::from(NODE_UNDER_MIN_COMPATIBILITY);
                format!("more than {} below", count_with_noun(below, "minor version"))
            }
        ),
        (SkewDirection::Newer, _) => match newer().as_str() {
            "0 minor versions" => {
                format!("A {component} may never be newer than the oldest {compared_with}.")
            }
            newer => format!("A {component} may be {newer} newer than the oldest {compared_with}."),
        },
        (SkewDirection::EitherWay, Component::Kubelet) => format!(
            "A {component} may be {} older or newer than the kubelet of its node. {may_be_less}",
            older()
        ),
        (SkewDirection::EitherWay, _) => format!(
            "A {component} may be {} older than the newest {compared_with}, and {} newer than the oldest.",
            older(),
            newer()
        ),
    }
}

/// How many minor versions upstream allows between two components, in words, with the limit for the newest versions first:
/// `3 minor versions, or 2 where the kubelet itself is below 1.25,`.
fn allowed_minors_phrase(
    component: Component,
    compared_with: Component,
    allowed_minors_of: impl Fn(&SkewLimit) -> u16,
) -> String {
    let rows = UPSTREAM
        .iter()
        .filter(|row| row.component == component && row.reference == compared_with);
    let mut rows: Vec<&SkewLimit> = rows.collect();
    rows.sort_by_key(|row| std::cmp::Reverse(row.from));
    let Some((newest, older)) = rows.split_first() else {
        return String::new();
    };
    let mut text = count_with_noun(usize::from(allowed_minors_of(newest)), "minor version");
    let differing = older
        .iter()
        .filter(|row| allowed_minors_of(row) != allowed_minors_of(newest));
    let mut has_more = false;
    for row in differing {
        let below = row.to.map_or(row.from, crate::inventory::version::Minor::next);
        let _ = write!(
            text,
            ", or {} where the {component} itself is below {below}",
            allowed_minors_of(row)
        );
        has_more = true;
    }
    if has_more {
        text.push(',');
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::rules::named;

    #[test]
    fn the_numbers_are_those_of_the_table() {
        for (key, text) in [
            (
                "kubelet-post-upgrade",
                "A kubelet may be 3 minor versions, or 2 where the kubelet itself is below 1.25, older than \
                 kube-apiserver. A platform policy or a custom policy may allow less.",
            ),
            (
                "kube-scheduler-behind",
                "A kube-scheduler may be 1 minor version older than the newest kube-apiserver, and not below the highest \
                 minCompatibility that a kube-apiserver reports. A platform policy or a custom policy may allow less.",
            ),
            (
                "kube-proxy-newer",
                "A kube-proxy may never be newer than the oldest kube-apiserver.",
            ),
            (
                "kube-proxy-kubelet",
                "A kube-proxy may be 3 minor versions, or 2 where the kube-proxy itself is below 1.25, older or newer than \
                 the kubelet of its node. A platform policy or a custom policy may allow less.",
            ),
            (
                "kubectl-client",
                "A kubectl may be 1 minor version older than the newest kube-apiserver, and 1 minor version newer than the \
                 oldest.",
            ),
            (
                "apiserver-ha-spread",
                "Instances of kube-apiserver may be 1 minor version apart.",
            ),
        ] {
            assert_eq!(allowed_skew_text(named(key).unwrap()), text, "{key}");
        }
    }
}
