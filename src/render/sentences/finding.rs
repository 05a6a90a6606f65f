//! Writes the texts of a finding from its evidence: the title, the numbers with the broken limit, and the remedy.

use super::cluster::span;
use super::numbers::{count, join_with_and, names, of, with_thousands_separators};
use super::rollback;
use super::subjects::{NAMES, count_affected, join_with_semicolons, subject_names};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::lists::grouped;
use crate::policy::evidence::{
    Behind, Client, Evidence, Group, LeftBehind, Limit, Newer, NoLegalPlan, Nodes, Pair, Runtime, SetBy,
    Spread,
};
use crate::policy::rules::Rule;
#[cfg(feature = "tui")]
use crate::{
    policy::evidence::Subject,
    report::{FindingRow, Report},
};

/// Names the nodes that a rollout list leaves behind. The text follows the finding's title, so the nodes that block
/// first come first.
pub(in crate::render) fn left_behind_nodes(left: &LeftBehind, at_most: usize) -> String {
    let mut by_minor = left.refused.iter().map(|(_, nodes)| nodes);
    let first = by_minor.next().map_or_default(|nodes| names(nodes, at_most));
    match &by_minor.flatten().collect::<Vec<_>>()[..] {
        [] => first,
        later => format!("{first}; later also {}", names(later, at_most)),
    }
}

/// The title of a finding: one line with the numbers.
pub fn title(evidence: &Evidence) -> String {
    match evidence {
        Evidence::Behind(behind) => {
            let (who, is_one) = count_affected(behind.component, &behind.groups, behind.judged);
            match (behind.is_ahead, is_one) {
                (true, _) => format!("{who} would be too old for {}", behind.apiserver),
                (false, true) => format!("{who} is too old for kube-apiserver {}", behind.apiserver),
                (false, false) => format!("{who} are too old for kube-apiserver {}", behind.apiserver),
            }
        }
        Evidence::Newer(newer) => {
            let (who, is_one) = count_affected(newer.component, &newer.groups, newer.judged);
            let are = if is_one { "is" } else { "are" };
            format!("{who} {are} newer than {}", oldest_apiserver_phrase(newer))
        }
        Evidence::Pair(pair) => {
            let direction = if pair.kube_proxy < pair.kubelet {
                "older"
            } else {
                "newer"
            };
            format!(
                "kube-proxy {} is {} {direction} than kubelet {} on {}",
                pair.kube_proxy,
                minor_versions(pair.distance),
                pair.kubelet,
                pair.node
            )
        }
        Evidence::Spread(spread) => {
            let by = if spread.by_binary {
                " by their binaries"
            } else {
                ""
            };
            let apart = minor_versions(spread.distance);
            format!(
                "kube-apiservers {} to {} are {apart} apart{by}",
                spread.oldest, spread.newest
            )
        }
        Evidence::Client(client) => {
            let Client {
                minor,
                oldest,
                newest,
                ..
            } = client;
            if oldest == newest {
                format!("kubectl {minor} is too far from kube-apiserver {oldest}")
            } else {
                format!("kubectl {minor} is too far from kube-apiservers {oldest} to {newest}")
            }
        }
        Evidence::Path(path) => {
            let from = path.from;
            let target = path.minors.last().copied().unwrap_or(from);
            format!(
                "{target} is {} above kube-apiserver {from}",
                minor_versions(from.distance(target))
            )
        }
        Evidence::Runtime(runtime) => {
            let nodes = count(evidence.nodes().len(), "node");
            let run = if evidence.nodes().len() == 1 {
                "runs"
            } else {
                "run"
            };
            let kind = runtime.kind;
            match runtime
                .ends
                .first()
                .map(|(end, _)| (end.kubelet, end.is_only_announced()))
            {
                Some((minor, true)) => {
                    format!(
                        "{nodes} {run} a {kind} whose support is announced to end with kubelet {minor} or later"
                    )
                }
                Some((minor, false)) => {
                    format!("{nodes} {run} a {kind} that is not supported from kubelet {minor} on")
                }
                None => format!("{nodes} {run} a {kind} whose support ends"),
            }
        }
        Evidence::UnreadableKubelets(Nodes { nodes, of: all, .. }) => {
            let kubelets = of(nodes.len(), *all, "kubelet");
            let has = if nodes.len() == 1 { "reports" } else { "report" };
            format!("{kubelets} {has} no readable version")
        }
        Evidence::VirtualNodes(Nodes { nodes, of: all, .. }) => {
            let are = if nodes.len() == 1 { "is" } else { "are" };
            format!("{} {are} virtual and not checked", of(nodes.len(), *all, "node"))
        }
        Evidence::WithoutKubeProxy(Nodes { nodes, of: all, .. }) => {
            let have = if nodes.len() == 1 { "has" } else { "have" };
            let nodes = of(nodes.len(), *all, "node");
            format!("{nodes} {have} no kube-proxy, which most nodes of the pool have")
        }
        Evidence::LeftBehind(left) => {
            let all: usize = left.refused.iter().map(|(_, nodes)| nodes.len()).sum();
            let are = if all == 1 { "is" } else { "are" };
            let (minor, first) =
                (left.refused.first()).map_or((left.target, all), |(minor, nodes)| (*minor, nodes.len()));
            let who = match (first == all, first) {
                (true, 1) => "it blocks".to_owned(),
                (true, _) => "they block".to_owned(),
                (false, 1) => "1 of them blocks".to_owned(),
                (false, _) => format!("{} of them block", with_thousands_separators(first)),
            };
            format!(
                "{} {are} below {} and not in the rollout; {who} {minor}",
                of(all, left.judged, "node"),
                left.target
            )
        }
        Evidence::UnknownNames(unknown) => {
            let matches = if unknown.len() == 1 { "matches" } else { "match" };
            format!(
                "{} of the rollout {matches} no node",
                count(unknown.len(), "name")
            )
        }
        Evidence::NoLegalPlan(stop) => match stop.before {
            Some(minor) => format!("no legal plan reaches {minor}"),
            None => "no legal plan reaches the target".to_owned(),
        },
        Evidence::MustGoFirst(first) => rollback::must_go_first_title(first),
        Evidence::TooCompatible(found) => rollback::min_compatibility_title(found),
        Evidence::TooFarBack(found) => rollback::too_far_title(found),
        Evidence::PlatformOffer(offer) => rollback::rollback_offer_title(offer),
    }
}

/// The common title of the findings for all nodes whose kubelet and kube-proxy are too far apart.
pub(crate) fn pairs_title(pairs: &[&Pair], judged: usize) -> String {
    let furthest = pairs.iter().map(|pair| pair.distance).max().unwrap_or(0);
    let nodes = of(pairs.len(), judged, "node");
    let upto = if pairs.len() == 1 { "" } else { "up to " };
    format!(
        "kube-proxy is {upto}{} away from kubelet on {nodes}",
        minor_versions(furthest)
    )
}

/// The detail of a finding: the numbers and the broken limit. If the limit is stricter than upstream's, it also says
/// what upstream allows.
pub fn detail(evidence: &Evidence) -> String {
    match evidence {
        Evidence::Behind(behind) => join_with_semicolons(
            behind
                .groups
                .iter()
                .map(|group| describe_group_behind(behind, group)),
        ),
        Evidence::Newer(newer) => {
            let oldest = oldest_apiserver_phrase(newer);
            let component = newer.component;
            join_with_semicolons(newer.groups.iter().map(|group| {
                let (minor, who) = (group.minor, subject_names(&group.subjects));
                let distance = minor_versions(group.distance);
                format!(
                    "{component} {minor} ({who}) is {distance} newer than {oldest} {}",
                    limit_in_brackets(&group.limit)
                )
            }))
        }
        Evidence::Pair(Pair {
            pods, limit: allowed, ..
        }) => {
            format!(
                "{} {}, either way",
                names(pods, NAMES),
                limit_in_brackets(allowed)
            )
        }
        Evidence::Spread(Spread {
            instances,
            limit: allowed,
            ..
        }) => {
            let by_minor = instances.iter();
            let by_minor =
                by_minor.map(|(minor, who)| format!("kube-apiserver {minor} ({})", subject_names(who)));
            format!(
                "{} {}",
                join_with_semicolons(by_minor),
                limit_in_brackets(allowed)
            )
        }
        Evidence::Client(Client { version, fitting, .. }) => {
            let fits = match fitting {
                Some((oldest, newest)) if oldest == newest => format!("kubectl {oldest} is supported"),
                Some((oldest, newest)) => format!("kubectl {oldest} to {newest} is supported"),
                None => "no kubectl is supported by all of them".to_owned(),
            };
            format!("the local kubectl is {version}; {fits}")
        }
        Evidence::Path(path) => {
            let minors: Vec<String> = path.minors.iter().map(ToString::to_string).collect();
            format!("the control plane passes through {}", minors.join(", "))
        }
        Evidence::Runtime(Runtime { ends, .. }) => join_with_semicolons(ends.iter().map(|(end, nodes)| {
            let (minor, what, date) = (end.kubelet, end.what, end.date);
            format!("from kubelet {minor} on {what} ({date}): {}", names(nodes, NAMES))
        })),
        Evidence::UnreadableKubelets(Nodes { nodes, versions, .. }) => {
            let quoted: Vec<String> = versions.iter().map(|version| format!("\"{version}\"")).collect();
            let report = if quoted.is_empty() {
                "no version".to_owned()
            } else {
                names(&quoted, NAMES)
            };
            format!("not checked: {} ({report})", names(nodes, NAMES))
        }
        Evidence::VirtualNodes(Nodes { nodes, .. }) => {
            format!("no kubelet of this cluster: {}", names(nodes, NAMES))
        }
        Evidence::WithoutKubeProxy(Nodes { nodes, .. }) => {
            format!("no kube-proxy pod on {}", names(nodes, NAMES))
        }
        Evidence::LeftBehind(LeftBehind { refused, set_by, .. }) => {
            let refused = refused.iter();
            let refused = refused.map(|(minor, nodes)| format!("{minor} because of {}", names(nodes, NAMES)));
            format!(
                "the {} will refuse {}",
                policy_name(set_by),
                join_with_semicolons(refused)
            )
        }
        Evidence::UnknownNames(unknown) => format!("not among the nodes: {}", names(unknown, NAMES)),
        Evidence::NoLegalPlan(NoLegalPlan { object, rule, .. }) => {
            let object = object.as_ref().map(|object| format!("stopped by {object}"));
            let rule = rule.map(|rule| format!("it would break {rule}"));
            match (object, rule) {
                (Some(object), Some(rule)) => format!("{object}; {rule}"),
                (Some(one), None) | (None, Some(one)) => one,
                (None, None) => "no order of upgrades keeps every state within the policy".to_owned(),
            }
        }
        Evidence::MustGoFirst(first) => rollback::must_go_first_detail(first),
        Evidence::TooCompatible(found) => rollback::min_compatibility_detail(found),
        Evidence::TooFarBack(found) => rollback::too_far_detail(found),
        Evidence::PlatformOffer(offer) => rollback::rollback_offer_detail(offer),
    }
}

/// Why the nodes of a finding are a problem: one short line for each version, with the numbers. What `others` say about
/// today is not repeated for the target. `on` writes " on a, b"; it is `None` in the details of a single node, which
/// also get the first minor that is blocked.
#[cfg(feature = "tui")]
pub(crate) fn reasons(
    report: &Report,
    finding: &FindingRow,
    others: &[&FindingRow],
    on: Option<&impl Fn(&[&str]) -> String>,
) -> Vec<String> {
    let who = |component: Component, group: &Group| {
        let nodes: Vec<&str> = group.subjects.iter().map(Subject::name).collect();
        format!(
            "{component} {}{}",
            group.minor,
            on.map_or_default(|on| on(&nodes))
        )
    };
    match &finding.evidence {
        Evidence::Behind(behind) => {
            let is_said = |group: &Group| {
                others.iter().any(|other| match &other.evidence {
                    Evidence::Behind(today) if !today.is_ahead && today.component == behind.component => {
                        today.groups.iter().any(|it| it.minor == group.minor)
                    }
                    _ => false,
                })
            };
            let is = if behind.is_ahead { "would be" } else { "is" };
            let line = |group: &Group| {
                let (who, far) = (who(behind.component, group), group.distance);
                let first = group
                    .fails_from
                    .filter(|first| on.is_none() && *first < behind.apiserver);
                let blocks = first.map_or_default(|first| format!(" blocks {first}, and"));
                let limit = match &group.limit {
                    Limit::Minors {
                        allowed, upstream, ..
                    } if allowed < upstream => {
                        format!("({} allows {allowed})", super::limit::policy_title(report))
                    }
                    other => limit_in_brackets(other),
                };
                format!("{who}{blocks} {is} {far} behind {} {limit}", behind.apiserver)
            };
            let groups = behind.groups.iter();
            groups
                .filter(|group| !behind.is_ahead || !is_said(group))
                .map(line)
                .collect()
        }
        Evidence::Newer(newer) => {
            let line = |group| {
                format!(
                    "{} is newer than {}",
                    who(newer.component, group),
                    oldest_apiserver_phrase(newer)
                )
            };
            newer.groups.iter().map(line).collect()
        }
        other => vec![title(other)],
    }
}

/// What to do: the rule's own remedy, or a more precise one if the evidence has the minors.
pub fn remedy(rule: &Rule, evidence: &Evidence) -> String {
    if let Some(terms_if_version_chosen_by_platform) = evidence.terms_if_version_chosen_by_platform() {
        return terms_if_version_chosen_by_platform.remedy.to_owned();
    }
    match evidence {
        Evidence::Behind(behind) => {
            let required = behind.is_ahead.then(|| remedy_with_deadline(behind)).flatten();
            let remedy = required.unwrap_or_else(|| rule.remedy.to_owned());
            if behind.fargate.is_empty() {
                return remedy;
            }
            format!(
                "{remedy} On AWS Fargate ({}) recreate the pods instead; such a node is not drained.",
                names(&behind.fargate, NAMES)
            )
        }
        Evidence::Newer(newer) => remedy_for_too_new(newer).unwrap_or_else(|| rule.remedy.to_owned()),
        Evidence::MustGoFirst(first) => rollback::must_go_first_remedy(first),
        Evidence::TooFarBack(found) => rollback::too_far_remedy(found),
        _ => rule.remedy.to_owned(),
    }
}

/// Names the kube-apiserver that a too new component is compared with.
fn oldest_apiserver_phrase(newer: &Newer) -> String {
    let Newer { oldest, newest, .. } = newer;
    if oldest == newest {
        format!("kube-apiserver {oldest}")
    } else {
        format!("the oldest kube-apiserver, {oldest}")
    }
}

fn describe_group_behind(behind: &Behind, group: &Group) -> String {
    let (component, apiserver) = (behind.component, behind.apiserver);
    let (minor, who) = (group.minor, subject_names(&group.subjects));
    if let Limit::MinCompatibility { reported, oldest } = &group.limit {
        return format!(
            "{component} {minor} ({who}) is below {oldest}, the oldest that a kube-apiserver of minCompatibility \
             {reported} supports"
        );
    }
    let is = if behind.is_ahead { "would be" } else { "is" };
    let distance = minor_versions(group.distance);
    format!(
        "{component} {minor} ({who}) {is} {distance} behind {apiserver} {}",
        limit_compared_with_upstream(group)
    )
}

/// The limit of a group, in brackets. For a platform or custom policy it adds whether upstream accepts the group's
/// distance.
fn limit_compared_with_upstream(group: &Group) -> String {
    match &group.limit {
        Limit::Minors {
            upstream,
            set_by: SetBy::Platform(_) | SetBy::Custom(_),
            ..
        } => {
            let accepts = if group.distance > *upstream {
                "refuses it too"
            } else {
                "accepts it"
            };
            let own = limit_in_brackets(&group.limit);
            format!("{} and {accepts})", own.trim_end_matches(')'))
        }
        own => limit_in_brackets(own),
    }
}

/// A limit in words: `(limit 3)`, or `(limit 1 of the k0s platform policy; upstream allows 3)`.
fn limit_in_brackets(limit: &Limit) -> String {
    match limit {
        Limit::Minors {
            allowed,
            set_by: SetBy::Upstream,
            ..
        } => format!("(limit {allowed})"),
        Limit::Minors {
            allowed,
            upstream,
            set_by,
            ..
        } => {
            format!(
                "(limit {allowed} of the {}; upstream allows {upstream})",
                policy_name(set_by)
            )
        }
        Limit::MinCompatibility { oldest, .. } => format!("(oldest supported {oldest})"),
    }
}

fn policy_name(set_by: &SetBy) -> String {
    match set_by {
        SetBy::Upstream => "upstream policy".to_owned(),
        SetBy::Platform(name) => format!("{name} platform policy"),
        SetBy::Custom(name) => format!("custom policy {name}"),
    }
}

/// The remedy that says what to upgrade before which minor of kube-apiserver, or "now" if today's are already too new.
fn remedy_with_deadline(behind: &Behind) -> Option<String> {
    let deadline = |first: Option<Minor>| {
        first.map_or_else(
            || "now".to_owned(),
            |minor| format!("before kube-apiserver reaches {minor}"),
        )
    };
    let when = match grouped(behind.groups.iter().map(|group| (group.fails_from, group.minor))).as_slice() {
        [] => return None,
        [(first, _)] => deadline(*first),
        // Each minor has its own deadline.
        several => {
            let own = several.iter().map(|(first, minors)| {
                let minors = span(minors.first().copied(), minors.last().copied()).unwrap_or_default();
                format!("{} (those at {minors})", deadline(*first))
            });
            join_with_and(&own.collect::<Vec<_>>())
        }
    };
    Some(match behind.component {
        Component::Kubelet => format!(
            "Upgrade the kubelets of these nodes {when}: upgrade or replace each node by the procedure of your platform. \
             Drain the node first, unless the platform does."
        ),
        Component::KubeProxy => format!(
            "Update kube-proxy on these nodes {when}: its DaemonSet, its add-on, or, where it is a static pod, the node \
             itself."
        ),
        component => format!("Upgrade {component} {when}."),
    })
}

/// What to do about components that are newer than the oldest kube-apiserver.
fn remedy_for_too_new(newer: &Newer) -> Option<String> {
    let Newer {
        component,
        oldest,
        newest,
        groups,
        ..
    } = newer;
    let to = groups.last()?.minor;
    if let Some(back_to) = newer.back_to.filter(|&back_to| to > back_to) {
        return Some(rollback::downgrade_remedy(*component, back_to));
    }
    let is_under_way = oldest < newest && to <= *newest;
    let mut upgrade = if is_under_way {
        format!("Go on with the running upgrade: upgrade the older kube-apiservers to {to}")
    } else if oldest == newest {
        format!("Upgrade kube-apiserver to {to}")
    } else {
        format!("Upgrade all kube-apiservers to {to}")
    };
    if to > oldest.next() {
        upgrade.push_str(", one minor version at a time");
    }
    Some(match component {
        Component::Kubelet if oldest == newest => format!(
            "{upgrade}, and until then keep new pods off these nodes. Or, to stay at {oldest} if they are workers, correct \
             what chose their version (the image, package repository or install channel) and replace them, which loses \
             their local data. Do not downgrade a node in place."
        ),
        Component::Kubelet => {
            format!("{upgrade}. Do not downgrade the nodes. Until then keep new pods off these nodes.")
        }
        _ if is_under_way => format!("{upgrade}."),
        component => format!("{upgrade}, or set {component} back to {oldest} until then."),
    })
}

/// A number with its noun: `1 minor version`, `4 minor versions`.
fn minor_versions(number: impl Into<usize>) -> String {
    count(number.into(), "minor version")
}
