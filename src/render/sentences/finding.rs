//! Writes the texts of a finding from its evidence: the title, the numbers with the broken limit, and the remedy.

use super::cluster::minor_range_text;
use super::numbers::{count_with_noun, join_with_and, names, of, with_thousands_separators};
use super::rollback;
use super::subjects::{NAMES, affected_count_text_and_is_one, join_with_semicolons, subject_names};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::lists::group_by_key_in_first_seen_order;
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

/// Names the nodes below the target that `--rollout` does not list. The text follows the finding's title, so the nodes
/// that block the earliest minor version come first.
pub(in crate::render) fn nodes_missing_from_rollout_text(left: &LeftBehind, max_names: usize) -> String {
    let mut by_minor = left.refused.iter().map(|(_, nodes)| nodes);
    let first = by_minor.next().map_or_default(|nodes| names(nodes, max_names));
    match &by_minor.flatten().collect::<Vec<_>>()[..] {
        [] => first,
        later => format!("{first}; later also {}", names(later, max_names)),
    }
}

/// The title of a finding, in one line: "2 of 6 kubelets would be too old for 1.37".
pub fn title(evidence: &Evidence) -> String {
    match evidence {
        Evidence::Behind(behind) => {
            let (who, is_one) =
                affected_count_text_and_is_one(behind.component, &behind.groups, behind.judged);
            match (behind.is_ahead, is_one) {
                (true, _) => format!("{who} would be too old for {}", behind.apiserver),
                (false, true) => format!("{who} is too old for kube-apiserver {}", behind.apiserver),
                (false, false) => format!("{who} are too old for kube-apiserver {}", behind.apiserver),
            }
        }
        Evidence::Newer(newer) => {
            let (who, is_one) = affected_count_text_and_is_one(newer.component, &newer.groups, newer.judged);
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
                minor_version_count_text(pair.distance),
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
            let apart = minor_version_count_text(spread.distance);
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
                minor_version_count_text(from.distance(target))
            )
        }
        Evidence::Runtime(runtime) => {
            let nodes = count_with_noun(evidence.nodes().len(), "node");
            let run = if evidence.nodes().len() == 1 {
                "runs"
            } else {
                "run"
            };
            let kind = runtime.kind;
            match runtime
                .ends
                .first()
                .map(|(end, _)| (end.kubelet, end.is_announced_but_not_enforced()))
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
                count_with_noun(unknown.len(), "name")
            )
        }
        Evidence::NoLegalPlan(stop) => match stop.before {
            Some(minor) => format!("no legal plan reaches {minor}"),
            None => "no legal plan reaches the target".to_owned(),
        },
        Evidence::MustGoFirst(first) => rollback::downgrade_before_rollback_title(first),
        Evidence::TooCompatible(found) => rollback::min_compatibility_finding_title(found),
        Evidence::TooFarBack(found) => rollback::rollback_too_far_finding_title(found),
        Evidence::PlatformOffer(offer) => rollback::platform_rollback_support_title(offer),
    }
}

/// The common title of the findings for all nodes whose kubelet and kube-proxy are too far apart.
pub(crate) fn kubelet_proxy_skew_title(pairs: &[&Pair], checked_node_count: usize) -> String {
    let furthest = pairs.iter().map(|pair| pair.distance).max().unwrap_or(0);
    let nodes = of(pairs.len(), checked_node_count, "node");
    let upto = if pairs.len() == 1 { "" } else { "up to " };
    format!(
        "kube-proxy is {upto}{} away from kubelet on {nodes}",
        minor_version_count_text(furthest)
    )
}

/// The detail of a finding: the versions, how far apart they are, and the skew limit that they break. If the limit is
/// stricter than upstream's, it also says what upstream allows.
pub fn detail(evidence: &Evidence) -> String {
    match evidence {
        Evidence::Behind(behind) => join_with_semicolons(
            behind
                .groups
                .iter()
                .map(|group| describe_too_old_instances(behind, group)),
        ),
        Evidence::Newer(newer) => {
            let oldest = oldest_apiserver_phrase(newer);
            let component = newer.component;
            join_with_semicolons(newer.groups.iter().map(|group| {
                let (minor, who) = (group.minor, subject_names(&group.subjects));
                let distance = minor_version_count_text(group.distance);
                format!(
                    "{component} {minor} ({who}) is {distance} newer than {oldest} {}",
                    skew_limit_in_parentheses(&group.limit)
                )
            }))
        }
        Evidence::Pair(Pair {
            pods, limit: allowed, ..
        }) => {
            format!(
                "{} {}, either way",
                names(pods, NAMES),
                skew_limit_in_parentheses(allowed)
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
                skew_limit_in_parentheses(allowed)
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
        Evidence::MustGoFirst(first) => rollback::downgrade_before_rollback_detail(first),
        Evidence::TooCompatible(found) => rollback::min_compatibility_finding_detail(found),
        Evidence::TooFarBack(found) => rollback::rollback_too_far_finding_detail(found),
        Evidence::PlatformOffer(offer) => rollback::platform_rollback_support_detail(offer),
    }
}

/// Short lines that say why a finding's nodes break the policy, one for each version: "kubelet 1.31 on a, b is 4 behind
/// 1.35 (limit 3)". A version that `other_findings` already report as too old today is not repeated for the target.
/// `format_node_names` writes the " on a, b". It is `None` in the view of a single node, whose lines also name the first
/// blocked minor version.
#[cfg(feature = "tui")]
pub(crate) fn finding_reason_lines(
    report: &Report,
    finding: &FindingRow,
    other_findings: &[&FindingRow],
    format_node_names: Option<&impl Fn(&[&str]) -> String>,
) -> Vec<String> {
    let who = |component: Component, group: &Group| {
        let nodes: Vec<&str> = group.subjects.iter().map(Subject::name).collect();
        format!(
            "{component} {}{}",
            group.minor,
            format_node_names.map_or_default(|on| on(&nodes))
        )
    };
    match &finding.evidence {
        Evidence::Behind(behind) => {
            let is_said = |group: &Group| {
                other_findings.iter().any(|other| match &other.evidence {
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
                    .filter(|first| format_node_names.is_none() && *first < behind.apiserver);
                let blocks = first.map_or_default(|first| format!(" blocks {first}, and"));
                let limit = match &group.limit {
                    Limit::Minors {
                        allowed, upstream, ..
                    } if allowed < upstream => {
                        format!("({} allows {allowed})", super::limit::policy_display_name(report))
                    }
                    other => skew_limit_in_parentheses(other),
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

/// How to fix a finding: the general remedy of its rule, or a more precise one if the evidence names the minor versions.
pub fn remedy(rule: &Rule, evidence: &Evidence) -> String {
    if let Some(terms_if_version_chosen_by_platform) = evidence.cloud_manager_if_platform_picks_version() {
        return terms_if_version_chosen_by_platform.remedy.to_owned();
    }
    match evidence {
        Evidence::Behind(behind) => {
            let required = behind.is_ahead.then(|| remedy_for_too_old(behind)).flatten();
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
        Evidence::MustGoFirst(first) => rollback::downgrade_before_rollback_remedy(first),
        Evidence::TooFarBack(found) => rollback::rollback_too_far_finding_remedy(found),
        _ => rule.remedy.to_owned(),
    }
}

/// Names the kube-apiserver that a too new component is compared with.
fn oldest_apiserver_phrase(too_new: &Newer) -> String {
    let Newer { oldest, newest, .. } = too_new;
    if oldest == newest {
        format!("kube-apiserver {oldest}")
    } else {
        format!("the oldest kube-apiserver, {oldest}")
    }
}

fn describe_too_old_instances(too_old: &Behind, group: &Group) -> String {
    let (component, apiserver) = (too_old.component, too_old.apiserver);
    let (minor, who) = (group.minor, subject_names(&group.subjects));
    if let Limit::MinCompatibility { reported, oldest } = &group.limit {
        return format!(
            "{component} {minor} ({who}) is below {oldest}, the oldest that a kube-apiserver of minCompatibility \
             {reported} supports"
        );
    }
    let is = if too_old.is_ahead { "would be" } else { "is" };
    let distance = minor_version_count_text(group.distance);
    format!(
        "{component} {minor} ({who}) {is} {distance} behind {apiserver} {}",
        skew_limit_text_with_upstream_verdict(group)
    )
}

/// The skew limit that these instances break, in parentheses. If a platform or custom policy sets it, the text adds
/// whether upstream Kubernetes would accept their skew.
fn skew_limit_text_with_upstream_verdict(group: &Group) -> String {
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
            let own = skew_limit_in_parentheses(&group.limit);
            format!("{} and {accepts})", own.trim_end_matches(')'))
        }
        own => skew_limit_in_parentheses(own),
    }
}

/// A skew limit in words: `(limit 3)`, or `(limit 1 of the k0s platform policy; upstream allows 3)`.
fn skew_limit_in_parentheses(limit: &Limit) -> String {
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

/// What to do about components that are too old: upgrade them before kube-apiserver reaches a certain minor version, or
/// "now" if they are already too old today.
fn remedy_for_too_old(too_old: &Behind) -> Option<String> {
    let deadline = |first: Option<Minor>| {
        first.map_or_else(
            || "now".to_owned(),
            |minor| format!("before kube-apiserver reaches {minor}"),
        )
    };
    let when = match group_by_key_in_first_seen_order(
        too_old.groups.iter().map(|group| (group.fails_from, group.minor)),
    )
    .as_slice()
    {
        [] => return None,
        [(first, _)] => deadline(*first),
        // Each minor has its own deadline.
        several => {
            let own = several.iter().map(|(first, minors)| {
                let minors =
                    minor_range_text(minors.first().copied(), minors.last().copied()).unwrap_or_default();
                format!("{} (those at {minors})", deadline(*first))
            });
            join_with_and(&own.collect::<Vec<_>>())
        }
    };
    Some(match too_old.component {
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
fn remedy_for_too_new(too_new: &Newer) -> Option<String> {
    let Newer {
        component,
        oldest,
        newest,
        groups,
        ..
    } = too_new;
    let to = groups.last()?.minor;
    if let Some(back_to) = too_new.back_to.filter(|&back_to| to > back_to) {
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
fn minor_version_count_text(number: impl Into<usize>) -> String {
    count_with_noun(number.into(), "minor version")
}
