//! Shared by the rules about distances: which instances are judged, and the evidence that they are too far behind or
//! too new.

use std::collections::{BTreeMap, BTreeSet};

use super::rule::{Context, Rule};
use crate::inventory::ProxyUnit;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::lists::sort_distinct;
use crate::policy::evidence::{Behind, Evidence, Group, Limit, MustGoFirst, Newer, SetBy, Subject};
use crate::policy::limits::{self, UPSTREAM};
use crate::policy::verdict::Severity;

/// A running component that a rule judges.
#[derive(Clone, Copy)]
pub(super) struct RunningComponent<'a> {
    pub(super) component: Component,
    pub(super) node: Option<&'a str>,
    /// The name of the instance or pod; `None` for the kubelet or a kube-proxy of a node.
    pub(super) instance: Option<&'a str>,
    /// The version of the binary; `None` for an instance whose image is unread and whose emulation flag gives the minor.
    pub(super) version: Option<&'a Version>,
    /// The effective minor.
    pub(super) minor: Minor,
    pub(super) fargate: bool,
    /// Whether the component is upgraded together with its kube-apiserver in the hop.
    pub(super) is_bound: bool,
}

impl RunningComponent<'_> {
    pub(super) fn subject(&self) -> Subject {
        match (self.instance, self.node) {
            (None, Some(node)) => Subject::Node(node.to_owned()),
            (instance, node) => Subject::Instance {
                name: instance.or(node).unwrap_or_default().to_owned(),
                node: node.map(str::to_owned),
            },
        }
    }
}

/// The judged kubelets with a known version.
fn judged_kubelets<'a>(context: &Context<'a>) -> impl Iterator<Item = RunningComponent<'a>> {
    context.judged_nodes().filter_map(|node| {
        let version = node.kubelet.version.as_ref()?;
        Some(RunningComponent {
            node: Some(&node.name),
            instance: None,
            version: Some(version),
            component: Component::Kubelet,
            minor: context.minor_to_judge(version.minor(), node.is_bound()),
            fargate: node.fargate,
            is_bound: node.is_bound(),
        })
    })
}

/// The judged kube-proxies with a known version, including those on unlisted nodes. `includes_starting` adds those that are starting.
fn judged_kube_proxies<'a>(
    context: &Context<'a>,
    includes_starting: bool,
) -> impl Iterator<Item = RunningComponent<'a>> {
    let listed = context.judged_nodes().flat_map(|node| {
        let of_node = node.proxies.iter();
        of_node.map(|proxy| {
            let is_bound = node.is_bound() && proxy.unit == ProxyUnit::Static;
            (Some(node.name.as_str()), proxy, is_bound)
        })
    });
    let stray = context.inventory.stray_proxies.iter();
    listed
        .chain(stray.map(|proxy| (proxy.node.as_deref(), proxy, false)))
        .filter_map(move |(node, proxy, is_bound)| {
            let version = if includes_starting {
                proxy.running_or_starting_version()
            } else {
                proxy.version.as_ref()
            }?;
            Some(RunningComponent {
                node,
                instance: node.is_none().then_some(proxy.pod.as_str()),
                component: Component::KubeProxy,
                version: Some(version),
                minor: context.minor_to_judge(version.minor(), is_bound),
                fargate: false,
                is_bound,
            })
        })
}

/// The judged instances of a control-plane component.
pub(super) fn judged_instances<'a>(
    context: &Context<'a>,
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

/// The judged instances of a component.
fn judged_components<'a>(context: &Context<'a>, component: Component) -> Vec<RunningComponent<'a>> {
    match component {
        Component::Kubelet => judged_kubelets(context).collect(),
        Component::KubeProxy => judged_kube_proxies(context, false).collect(),
        _ => judged_instances(context, component).collect(),
    }
}

/// The kube-apiserver minor that a component is compared with.
#[derive(Clone, Copy)]
pub(super) enum Against {
    /// Today's newest kube-apiserver, with its minCompatibility.
    Newest,
    /// A kube-apiserver of this future minor.
    Coming(Minor),
}

/// The instances of the rule's component that are too far behind.
pub(super) fn evidence_of_too_far_behind(
    rule: &Rule,
    context: &Context<'_>,
    against: Against,
) -> Option<Evidence> {
    evidence_of_too_far_behind_among(rule, context, against, |_| true)
}

/// The instances of the rule's component that are too far behind, among those whose minor passes `includes_minor`.
pub(super) fn evidence_of_too_far_behind_among(
    rule: &Rule,
    context: &Context<'_>,
    against: Against,
    includes_minor: impl Fn(Minor) -> bool,
) -> Option<Evidence> {
    let component = rule.component?;
    let policy = context.policy;
    let (apiserver, min_compatibility, is_ahead) = match against {
        Against::Newest => (context.apiservers?.hi, context.min_compatibility, false),
        Against::Coming(minor) => (minor, None, true),
    };
    let all = match component {
        Component::KubeProxy => judged_kube_proxies(context, is_ahead).collect(),
        _ => judged_components(context, component),
    };
    // A component that is upgraded with its kube-apiserver is never behind a future one.
    let may_lag = || all.iter().filter(|one| !(is_ahead && one.is_bound));
    let is_out = |minor| policy.is_behind_today(component, minor, apiserver, min_compatibility);
    let newest = context.apiservers.map(|apiservers| apiservers.hi);
    let is_named = |minor| includes_minor(minor) && is_out(minor);
    let groups = group_violations_by_minor(may_lag(), is_named, |minor| {
        let limit = if policy.is_behind(component, minor, apiserver) {
            Limit::of(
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
        Some(Measured {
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
        chosen: context.platform_choice_of(component),
    }))
}

/// The instances of the rule's component that are newer than the oldest apiserver, with the evidence.
pub(super) fn newer_than_oldest_apiserver<'a>(
    rule: &Rule,
    context: &Context<'a>,
) -> Option<(Vec<RunningComponent<'a>>, Evidence)> {
    let all = judged_components(context, rule.component?);
    let (newer, evidence) = newer_than_oldest_apiserver_among(&all, context, context.apiservers?)?;
    Some((newer, Evidence::Newer(evidence)))
}

/// The instances of the rule's component that are newer than the target of a rollback, as a blocker. Those that go back
/// together with their kube-apiserver are left out.
pub(super) fn must_roll_back_first(rule: &Rule, context: &Context<'_>) -> Vec<(Severity, Evidence)> {
    let must_roll_back_first = || {
        let target = context.rollback?;
        let all = judged_components(context, rule.component?);
        let number = all.len();
        let on_their_own: Vec<_> = all.iter().filter(|one| !one.is_bound).copied().collect();
        let (out, newer) =
            newer_than_oldest_apiserver_among(&on_their_own, context, Apiservers::all_at(target))?;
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

/// The instances that are newer than the oldest of these apiservers.
fn newer_than_oldest_apiserver_among<'a>(
    all: &[RunningComponent<'a>],
    context: &Context<'a>,
    apiservers: Apiservers,
) -> Option<(Vec<RunningComponent<'a>>, Newer)> {
    let component = all.first()?.component;
    let lo = apiservers.lo;
    let is_out = |minor| context.policy.is_newer(component, minor, lo);
    let groups = group_violations_by_minor(all.iter(), is_out, |minor| {
        let row = limits::limit(UPSTREAM, component, Component::KubeApiserver, minor)?;
        let limit = Limit::Minors {
            allowed: row.newer,
            upstream: row.newer,
            set_by: SetBy::Upstream,
            source: row.source.clone().into_owned(),
        };
        Some(Measured {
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
        judged: all.len(),
        back_to: context.rollback,
        chosen: context.platform_choice_of(component),
    };
    let newer = all.iter().filter(|one| is_out(one.minor));
    Some((newer.copied().collect(), evidence))
}

/// How far the instances of one minor are outside a limit.
struct Measured {
    distance: u16,
    limit: Limit,
    within: Minor,
    fails_from: Option<Minor>,
}

/// The instances that break a limit, grouped by minor, oldest first.
fn group_violations_by_minor<'j, 'a: 'j>(
    all: impl Iterator<Item = &'j RunningComponent<'a>>,
    is_out: impl Fn(Minor) -> bool,
    measure: impl Fn(Minor) -> Option<Measured>,
) -> Vec<Group> {
    let mut by_minor = BTreeMap::new();
    for one in all {
        let known = by_minor.entry(one.minor);
        if let Some((subjects, versions)) =
            known.or_insert_with(|| is_out(one.minor).then(|| (Vec::new(), BTreeSet::new())))
        {
            subjects.push(one.subject());
            versions.extend(one.version.map(Version::raw));
        }
    }
    let groups = by_minor.into_iter().filter_map(|(minor, members)| {
        let (mut subjects, versions) = members?;
        let Measured {
            distance,
            limit,
            within,
            fails_from,
        } = measure(minor)?;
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
