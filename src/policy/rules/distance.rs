//! Shared by the rules about distances: which instances are judged, and the evidence that they are too far behind or
//! too new.

use std::collections::{BTreeMap, BTreeSet};

use super::rule::{Rule, RuleContext};
use crate::inventory::ProxyUpgradeUnit;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::lists::sort_distinct;
use crate::policy::evidence::{Behind, Evidence, Group, Limit, MustGoFirst, Newer, SetBy, Subject};
use crate::policy::limits::{self, UPSTREAM};
use crate::policy::verdict::Severity;

/// One running instance of a component, with the version that a rule checks.
#[derive(Clone, Copy)]
pub(super) struct RunningComponent<'a> {
    pub(super) component: Component,
    pub(super) node: Option<&'a str>,
    /// The name of the instance or pod; `None` for the kubelet or a kube-proxy of a node.
    pub(super) instance: Option<&'a str>,
    /// The version of the binary; `None` if the image shows no version, and only `--emulated-version` gives the minor.
    pub(super) version: Option<&'a Version>,
    /// The minor that the rule checks: the emulated one if set, and the new one after a simulated control plane upgrade.
    pub(super) minor: Minor,
    pub(super) fargate: bool,
    /// Whether the component is upgraded together with the kube-apiserver on its node, in a control plane upgrade.
    pub(super) is_bound: bool,
}

impl RunningComponent<'_> {
    pub(super) fn as_finding_subject(&self) -> Subject {
        match (self.instance, self.node) {
            (None, Some(node)) => Subject::Node(node.to_owned()),
            (instance, node) => Subject::Instance {
                name: instance.or(node).unwrap_or_default().to_owned(),
                node: node.map(str::to_owned),
            },
        }
    }
}

/// The kubelets with a known version, except those of virtual and excluded nodes.
fn kubelets_to_check<'a>(context: &RuleContext<'a>) -> impl Iterator<Item = RunningComponent<'a>> {
    context.nodes_to_check().filter_map(|node| {
        let version = node.kubelet.version.as_ref()?;
        Some(RunningComponent {
            node: Some(&node.name),
            instance: None,
            version: Some(version),
            component: Component::Kubelet,
            minor: context.minor_after_simulated_control_plane_change(version.minor(), node.is_bound()),
            fargate: node.fargate,
            is_bound: node.is_bound(),
        })
    })
}

/// The kube-proxies with a known version, except those on virtual and excluded nodes. Pods whose Node was not read are
/// included. `includes_starting_pods` adds pods that are still starting.
fn kube_proxies_to_check<'a>(
    context: &RuleContext<'a>,
    includes_starting_pods: bool,
) -> impl Iterator<Item = RunningComponent<'a>> {
    let listed = context.nodes_to_check().flat_map(|node| {
        let of_node = node.proxies.iter();
        of_node.map(|proxy| {
            let is_bound = node.is_bound() && proxy.unit == ProxyUpgradeUnit::Static;
            (Some(node.name.as_str()), proxy, is_bound)
        })
    });
    let stray = context.inventory.stray_proxies.iter();
    listed
        .chain(stray.map(|proxy| (proxy.node.as_deref(), proxy, false)))
        .filter_map(move |(node, proxy, is_bound)| {
            let version = if includes_starting_pods {
                proxy.running_or_starting_version()
            } else {
                proxy.version.as_ref()
            }?;
            Some(RunningComponent {
                node,
                instance: node.is_none().then_some(proxy.pod.as_str()),
                component: Component::KubeProxy,
                version: Some(version),
                minor: context.minor_after_simulated_control_plane_change(version.minor(), is_bound),
                fargate: false,
                is_bound,
            })
        })
}

/// The instances of a control plane component whose Kubernetes minor is known.
pub(super) fn control_plane_instances_to_check<'a>(
    context: &RuleContext<'a>,
    component: Component,
) -> impl Iterator<Item = RunningComponent<'a>> + use<'a> {
    context.instances.iter().filter_map(move |instance| {
        if instance.component != component || !instance.judged {
            return None;
        }
        Some(RunningComponent {
            component,
            node: instance.node.as_deref(),
            instance: Some(&instance.name),
            version: instance.version.as_ref(),
            minor: instance.effective()?,
            fargate: false,
            is_bound: false,
        })
    })
}

/// The instances of any component that the rules check: those with a known minor, except kubelets and kube-proxies of
/// virtual and excluded nodes.
fn instances_to_check<'a>(context: &RuleContext<'a>, component: Component) -> Vec<RunningComponent<'a>> {
    match component {
        Component::Kubelet => kubelets_to_check(context).collect(),
        Component::KubeProxy => kube_proxies_to_check(context, false).collect(),
        _ => control_plane_instances_to_check(context, component).collect(),
    }
}

/// The kube-apiserver minor that a component is compared with.
#[derive(Clone, Copy)]
pub(super) enum ReferenceApiserver {
    /// Today's newest kube-apiserver, with its minCompatibility.
    Newest,
    /// A kube-apiserver of this future minor.
    Future(Minor),
}

/// The evidence that instances of the rule's component are too many minors behind the kube-apiserver `against`; `None` if
/// none is.
pub(super) fn evidence_of_too_far_behind(
    rule: &Rule,
    context: &RuleContext<'_>,
    against: ReferenceApiserver,
) -> Option<Evidence> {
    evidence_of_too_far_behind_among(rule, context, against, |_| true)
}

/// The instances of the rule's component that are too far behind, among those whose minor passes `includes_minor`.
pub(super) fn evidence_of_too_far_behind_among(
    rule: &Rule,
    context: &RuleContext<'_>,
    against: ReferenceApiserver,
    includes_minor: impl Fn(Minor) -> bool,
) -> Option<Evidence> {
    let component = rule.component?;
    let policy = context.policy;
    let (apiserver, min_compatibility, is_ahead) = match against {
        ReferenceApiserver::Newest => (context.apiservers?.hi, context.min_compatibility, false),
        ReferenceApiserver::Future(minor) => (minor, None, true),
    };
    let all = match component {
        Component::KubeProxy => kube_proxies_to_check(context, is_ahead).collect(),
        _ => instances_to_check(context, component),
    };
    // A component that is upgraded with its kube-apiserver is never behind a future one.
    let may_lag = || all.iter().filter(|one| !(is_ahead && one.is_bound));
    let is_out = |minor| policy.is_behind_today(component, minor, apiserver, min_compatibility);
    let newest = context.apiservers.map(|apiservers| apiservers.hi);
    let is_named = |minor| includes_minor(minor) && is_out(minor);
    let groups = group_violations_by_minor(may_lag(), is_named, |minor| {
        let limit = if policy.is_behind(component, minor, apiserver) {
            Limit::from_binding_limit(
                policy,
                policy.older(component, Component::KubeApiserver, minor, apiserver),
            )
        } else {
            let reported = min_compatibility?;
            let oldest = limits::floor(component, reported)?;
            Limit::MinCompatibility { reported, oldest }
        };
        let newer = (minor.number()..apiserver.number()).map(|number| Minor::new(number).next());
        let within = newer
            .into_iter()
            .find(|&minor| !is_out(minor))
            .unwrap_or(apiserver);
        Some(LimitViolation {
            distance: minor.distance(apiserver),
            limit,
            within,
            fails_from: Some(policy.good_until(component, minor).next())
                .filter(|first| newest < Some(*first)),
        })
    });
    if groups.is_empty() {
        return None;
    }
    let fargate = may_lag().filter(|one| one.fargate && is_named(one.minor));
    let fargate: BTreeSet<&str> = fargate.filter_map(|one| one.node).collect();
    Some(Evidence::Behind(Behind {
        component,
        apiserver,
        is_ahead,
        groups,
        judged: all.len(),
        fargate: fargate.into_iter().map(str::to_owned).collect(),
        chosen: context.cloud_manager_if_platform_picks_version(component),
    }))
}

/// The instances of the rule's component that are newer than the oldest apiserver, with the evidence.
pub(super) fn too_new_instances_and_evidence<'a>(
    rule: &Rule,
    context: &RuleContext<'a>,
) -> Option<(Vec<RunningComponent<'a>>, Evidence)> {
    let all = instances_to_check(context, rule.component?);
    let (newer, evidence) = too_new_instances_and_evidence_among(&all, context, context.apiservers?)?;
    Some((newer, Evidence::Newer(evidence)))
}

/// The instances of the rule's component that are newer than the target of a rollback, as a blocker. Those that go back
/// together with their kube-apiserver are left out.
pub(super) fn blockers_for_newer_than_rollback_target(
    rule: &Rule,
    context: &RuleContext<'_>,
) -> Vec<(Severity, Evidence)> {
    let must_roll_back_first = || {
        let target = context.rollback?;
        let all = instances_to_check(context, rule.component?);
        let number = all.len();
        let on_their_own: Vec<_> = all.iter().filter(|one| !one.is_bound).copied().collect();
        let (out, newer) =
            too_new_instances_and_evidence_among(&on_their_own, context, Apiservers::all_at(target))?;
        let fargate = out.iter().filter(|one| one.fargate);
        Some(MustGoFirst {
            fargate: sorted_names(fargate.filter_map(|one| one.node)),
            newer: Newer {
                judged: number,
                ..newer
            },
        })
    };
    let evidence = must_roll_back_first().map(|first| (Severity::Blocker, Evidence::MustGoFirst(first)));
    evidence.into_iter().collect()
}

/// Those of `instances` that are newer than the oldest of these kube-apiservers, with the evidence for a finding; `None`
/// if there are none.
fn too_new_instances_and_evidence_among<'a>(
    instances: &[RunningComponent<'a>],
    context: &RuleContext<'a>,
    apiservers: Apiservers,
) -> Option<(Vec<RunningComponent<'a>>, Newer)> {
    let component = instances.first()?.component;
    let lo = apiservers.lo;
    let is_out = |minor| context.policy.is_too_new_for_apiserver(component, minor, lo);
    let groups = group_violations_by_minor(instances.iter(), is_out, |minor| {
        let row = limits::find_skew_limit(UPSTREAM, component, Component::KubeApiserver, minor)?;
        let limit = Limit::Minors {
            allowed: row.newer,
            upstream: row.newer,
            set_by: SetBy::Upstream,
            source: row.source.clone().into_owned(),
        };
        Some(LimitViolation {
            distance: minor.distance(lo),
            limit,
            within: lo.newer_by(row.newer),
            fails_from: None,
        })
    });
    if groups.is_empty() {
        return None;
    }
    let evidence = Newer {
        component,
        oldest: lo,
        newest: apiservers.hi,
        groups,
        judged: instances.len(),
        back_to: context.rollback,
        chosen: context.cloud_manager_if_platform_picks_version(component),
    };
    let newer = instances.iter().filter(|one| is_out(one.minor));
    Some((newer.copied().collect(), evidence))
}

/// How far the instances of one minor are outside a limit.
struct LimitViolation {
    distance: u16,
    limit: Limit,
    within: Minor,
    fails_from: Option<Minor>,
}

/// The instances that break a limit, grouped by minor, oldest first.
fn group_violations_by_minor<'j, 'a: 'j>(
    instances: impl Iterator<Item = &'j RunningComponent<'a>>,
    breaks_limit: impl Fn(Minor) -> bool,
    describe_violation: impl Fn(Minor) -> Option<LimitViolation>,
) -> Vec<Group> {
    let mut by_minor = BTreeMap::new();
    for one in instances {
        let known = by_minor.entry(one.minor);
        if let Some((subjects, versions)) =
            known.or_insert_with(|| breaks_limit(one.minor).then(|| (Vec::new(), BTreeSet::new())))
        {
            subjects.push(one.as_finding_subject());
            versions.extend(one.version.map(Version::raw));
        }
    }
    let groups = by_minor.into_iter().filter_map(|(minor, members)| {
        let (mut subjects, versions) = members?;
        let LimitViolation {
            distance,
            limit,
            within,
            fails_from,
        } = describe_violation(minor)?;
        let count = subjects.len();
        sort_distinct(&mut subjects);
        Some(Group {
            minor,
            distance,
            limit,
            within,
            fails_from,
            subjects,
            count,
            versions: versions.into_iter().map(str::to_owned).collect(),
        })
    });
    groups.collect()
}

/// The versions as they were reported, sorted and without duplicates.
pub(super) fn distinct_versions<'a>(versions: impl Iterator<Item = &'a Version>) -> Vec<String> {
    // Thousands of nodes have a few versions, and `collect` would sort all of them first.
    let mut distinct = BTreeSet::new();
    distinct.extend(versions.map(Version::raw));
    distinct.into_iter().map(str::to_owned).collect()
}

/// Names, sorted and without duplicates.
pub(super) fn sorted_names<'a>(names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut names: Vec<String> = names.map(str::to_owned).collect();
    sort_distinct(&mut names);
    names
}
