//! Texts for a rollback: its findings, its gap, and its target.

use std::fmt;

use super::numbers::{count_with_noun, names};
use super::subjects::{NAMES, affected_count_text_and_is_one, join_with_semicolons, subject_names};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::platforms::{Offered, WayBack};
use crate::policy::evidence::{MustGoFirst, TooCompatible, TooFarBack};
use crate::report::{Report, TargetKind};

/// The target as the verdict line and page headings write it: `1.36`, or `a rollback to 1.36`.
pub fn target(report: &Report) -> Option<String> {
    let target = report.target.as_ref()?;
    let text = &target.text;
    Some(match target.kind {
        TargetKind::Rollback(_) => format!("a rollback to {text}"),
        TargetKind::Nodes(_) => format!("{text} (nodes alone)"),
        TargetKind::Patch => format!("{text} (a patch move)"),
        TargetKind::Hop(_) | TargetKind::Refused => text.clone(),
    })
}

pub(super) fn downgrade_before_rollback_title(first: &MustGoFirst) -> String {
    let newer = &first.newer;
    let (who, is_one) = affected_count_text_and_is_one(newer.component, &newer.groups, newer.judged);
    let are = if is_one { "is" } else { "are" };
    format!("{who} {are} newer than {} and must go back first", newer.oldest)
}

pub(super) fn downgrade_before_rollback_detail(first: &MustGoFirst) -> String {
    let component = first.newer.component;
    join_with_semicolons(first.newer.groups.iter().map(|group| {
        let who = subject_names(&group.subjects);
        format!("{component} {} ({who})", group.minor)
    }))
}

pub(super) fn downgrade_before_rollback_remedy(first: &MustGoFirst) -> String {
    let remedy = downgrade_remedy(first.newer.component, first.newer.oldest);
    if first.fargate.is_empty() {
        return remedy;
    }
    format!(
        "{remedy} On AWS Fargate ({}) delete the pods before the rollback: such a node cannot go back first.",
        names(&first.fargate, NAMES)
    )
}

/// What to do about components that are newer than the target of a rollback.
pub(super) fn downgrade_remedy(component: Component, target: Minor) -> String {
    match component {
        Component::Kubelet => format!(
            "Downgrade these nodes to {target} before the first kube-apiserver goes back: replace each worker by the \
             procedure of your platform. Drain the node first, unless the platform does. Do not reset or replace a \
             control plane node: it may hold etcd's data."
        ),
        Component::KubeProxy => format!(
            "Set kube-proxy back to {target} before the first kube-apiserver goes back: its DaemonSet as a whole, its \
             add-on, or, where it is a static pod, with its node."
        ),
        component => format!(
            "Set {component} back to {target} on every control plane node before the first kube-apiserver goes back."
        ),
    }
}

pub(super) fn min_compatibility_finding_title(found: &TooCompatible) -> String {
    let TooCompatible { target, reported, .. } = found;
    format!("no rollback to {target}: kube-apiserver reports minCompatibility {reported}")
}

pub(super) fn min_compatibility_finding_detail(found: &TooCompatible) -> String {
    let reported = found.reported;
    format!(
        "kube-apiserver ({}) may store data that no kube-apiserver below {reported} can read",
        subject_names(&found.apiservers)
    )
}

pub(super) fn rollback_too_far_finding_title(found: &TooFarBack) -> String {
    let TooFarBack { target, newest, .. } = found;
    let minors = count_with_noun(usize::from(target.distance(*newest)), "minor version");
    format!("{target} is {minors} below kube-apiserver {newest}")
}

pub(super) fn rollback_too_far_finding_detail(found: &TooFarBack) -> String {
    let TooFarBack { newest, nearest, .. } = found;
    format!("kube-apiserver {newest} may go back to {nearest} (limit 1)")
}

pub(super) fn rollback_too_far_finding_remedy(found: &TooFarBack) -> String {
    format!(
        "Go back by one minor version: --rollback --target {}.",
        found.nearest
    )
}

pub(in crate::render) fn platform_rollback_support_title(offer: &WayBack) -> String {
    let name = offer.name;
    match offer.offered {
        Offered::Yes if !crate::platforms::supports_downgrade(name) => {
            format!("{name} may accept a rollback of the control plane")
        }
        Offered::Yes => format!("{name} offers a rollback of the control plane"),
        Offered::WhileEmulated => {
            format!("{name} offers a rollback of the control plane only before the upgrade is completed")
        }
        Offered::Unknown => {
            format!("whether {name} offers a rollback of the control plane is unknown")
        }
        Offered::No => format!("{name} does not offer a rollback of the control plane"),
    }
}

pub(super) fn platform_rollback_support_detail(offer: &WayBack) -> String {
    format!("{} ({})", offer.terms, offer.date)
}

/// Whether the platform offers a rollback, in one line.
impl fmt::Display for WayBack {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}: {}",
            platform_rollback_support_title(self),
            platform_rollback_support_detail(self)
        )
    }
}

pub(super) fn unreported_min_compatibility_reason(apiservers: &[String]) -> String {
    format!(
        "whether kube-apiserver may go back is unknown: no minCompatibility is reported by {}",
        names(apiservers, NAMES)
    )
}
