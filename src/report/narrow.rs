//! Limits a finding to some of its nodes or to one instance, with their own counts, distances and versions. The test
//! case of a node and the result for a pool are written from this.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use super::assemble::allowed_and_upstream_skew;
use super::{FindingRow, InstanceRow, NodeRow};
use crate::inventory::component::Component;
use crate::policy::evidence::MustGoFirst;
use crate::policy::evidence::{Behind, Evidence, Group, LeftBehind, Newer, Nodes, Runtime, Subject};

impl FindingRow {
    /// Whether the finding names kubelets, kube-proxies or nodes.
    pub fn is_about_nodes(&self) -> bool {
        matches!(
            self.rule.component,
            None | Some(Component::Kubelet | Component::KubeProxy)
        )
    }

    /// A copy of the finding that is limited to these nodes; `None` if it affects none of them.
    #[must_use]
    pub fn of_nodes(&self, rows: &[&NodeRow]) -> Option<Self> {
        let is_named = |row: &&&NodeRow| self.nodes.binary_search(&row.name).is_ok();
        let named: Vec<&NodeRow> = rows.iter().filter(is_named).copied().collect();
        if named.is_empty() {
            return None;
        }
        let part = NodeSubset {
            named: &named,
            all: rows,
            is_ahead: matches!(&self.evidence, Evidence::Behind(it) if it.is_ahead),
        };
        let mut nodes: Vec<String> = named.iter().map(|row| row.name.clone()).collect();
        nodes.sort_unstable();
        let pools: BTreeSet<&String> = named.iter().filter_map(|row| row.pool.as_ref()).collect();
        let pools = pools.into_iter().cloned().collect();
        Some(self.copy_with_narrowed_evidence(part.evidence_limited_to_subset(&self.evidence), nodes, pools))
    }

    /// A copy of the finding that is limited to this instance of a control plane component; `None` if it does not affect
    /// it.
    #[must_use]
    pub fn of_instance(&self, row: &InstanceRow) -> Option<Self> {
        if self.rule.component != Some(row.component) {
            return None;
        }
        let is_it = |subject: &Subject| match subject {
            Subject::Node(_) => false,
            Subject::Instance { name, node } => *name == row.name && *node == row.node,
        };
        let narrowed = |groups: &[Group]| -> Vec<Group> {
            let groups = groups.iter();
            let own = groups.filter_map(|group| {
                let subject = group.subjects.iter().find(|subject| is_it(subject))?;
                Some(Group {
                    subjects: vec![subject.clone()],
                    count: 1,
                    versions: row.version.iter().cloned().collect(),
                    limit: group.limit.clone(),
                    ..*group
                })
            });
            own.collect()
        };
        let evidence = match &self.evidence {
            Evidence::Behind(behind) => Evidence::Behind(Behind {
                groups: non_empty(narrowed(&behind.groups))?,
                judged: 1,
                fargate: Vec::new(),
                ..*behind
            }),
            Evidence::Newer(newer) => Evidence::Newer(Newer {
                groups: non_empty(narrowed(&newer.groups))?,
                judged: 1,
                ..*newer
            }),
            Evidence::MustGoFirst(first) => Evidence::MustGoFirst(first.with(Newer {
                groups: non_empty(narrowed(&first.newer.groups))?,
                judged: 1,
                ..first.newer
            })),
            // The other kinds are about the component as a whole.
            _ => return None,
        };
        let nodes = evidence.nodes();
        Some(self.copy_with_narrowed_evidence(evidence, nodes, self.pools.clone()))
    }

    /// The part of the finding that is about none of the nodes named in `listed` (all nodes of the report): kube-proxies
    /// whose Node was not read, names that match no node, or the cluster as a whole.
    #[must_use]
    pub fn of_unlisted(&self, listed: &BTreeSet<&str>) -> Option<Self> {
        let is_listed = |subject: &Subject| subject.node().is_some_and(|node| listed.contains(node));
        let unlisted = |groups: &[Group]| filter_instances_in_groups(groups, |subject| !is_listed(subject));
        let evidence = match &self.evidence {
            Evidence::Behind(behind) => Evidence::Behind(Behind {
                groups: non_empty(unlisted(&behind.groups))?,
                ..behind.clone()
            }),
            Evidence::Newer(newer) => Evidence::Newer(Newer {
                groups: non_empty(unlisted(&newer.groups))?,
                ..*newer
            }),
            Evidence::MustGoFirst(first) => Evidence::MustGoFirst(first.with(Newer {
                groups: non_empty(unlisted(&first.newer.groups))?,
                ..first.newer
            })),
            _ if self.nodes.iter().any(|node| listed.contains(node.as_str())) => return None,
            whole => whole.clone(),
        };
        let nodes = evidence.nodes();
        Some(self.copy_with_narrowed_evidence(evidence, nodes, Vec::new()))
    }

    fn copy_with_narrowed_evidence(
        &self,
        evidence: Evidence,
        nodes: Vec<String>,
        pools: Vec<String>,
    ) -> Self {
        let (limit, upstream_limit) = allowed_and_upstream_skew(&evidence);
        Self {
            versions: evidence.versions(),
            limit,
            upstream_limit,
            evidence,
            nodes,
            pools,
            key: self.key.clone(),
            steps: self.steps.clone(),
            citations: self.citations.clone(),
            ..*self
        }
    }
}

/// A copy of the groups with only the component instances that pass `keeps_subject`. A group that becomes empty is left
/// out.
fn filter_instances_in_groups(groups: &[Group], keeps_subject: impl Fn(&Subject) -> bool) -> Vec<Group> {
    let groups = groups.iter().cloned().filter_map(|mut group| {
        group.subjects.retain(&keeps_subject);
        group.count = group.subjects.len();
        (group.count > 0).then_some(group)
    });
    groups.collect()
}

/// `list`, or `None` if it is empty.
fn non_empty<T>(list: Vec<T>) -> Option<Vec<T>> {
    (!list.is_empty()).then_some(list)
}

/// The nodes that a finding is narrowed to, such as those of one pool: `all` of them, and those among them that the
/// finding names.
struct NodeSubset<'a> {
    named: &'a [&'a NodeRow],
    all: &'a [&'a NodeRow],
    is_ahead: bool,
}

impl NodeSubset<'_> {
    fn evidence_limited_to_subset(&self, evidence: &Evidence) -> Evidence {
        match evidence {
            Evidence::Behind(behind) => Evidence::Behind(Behind {
                groups: self.groups_limited_to_subset(behind.component, &behind.groups),
                judged: self.count_checked_instances(behind.component, behind.judged),
                fargate: self.names_in_subset(&behind.fargate),
                ..*behind
            }),
            Evidence::Newer(newer) => Evidence::Newer(Newer {
                groups: self.groups_limited_to_subset(newer.component, &newer.groups),
                judged: self.count_checked_instances(newer.component, newer.judged),
                ..*newer
            }),
            Evidence::MustGoFirst(first) => Evidence::MustGoFirst(MustGoFirst {
                newer: Newer {
                    groups: self.groups_limited_to_subset(first.newer.component, &first.newer.groups),
                    judged: self.count_checked_instances(first.newer.component, first.newer.judged),
                    ..first.newer
                },
                fargate: self.names_in_subset(&first.fargate),
            }),
            Evidence::Runtime(runtime) => Evidence::Runtime(Runtime {
                ends: runtime
                    .ends
                    .iter()
                    .map(|(end, nodes)| (*end, self.names_in_subset(nodes)))
                    .filter(|(_, nodes)| !nodes.is_empty())
                    .collect(),
                // It is unknown which node reports which version.
                versions: Vec::new(),
                ..*runtime
            }),
            Evidence::UnreadableKubelets(nodes) => {
                Evidence::UnreadableKubelets(self.nodes_limited_to_subset(nodes))
            }
            Evidence::VirtualNodes(nodes) => Evidence::VirtualNodes(self.nodes_limited_to_subset(nodes)),
            Evidence::WithoutKubeProxy(nodes) => {
                Evidence::WithoutKubeProxy(self.nodes_limited_to_subset(nodes))
            }
            Evidence::LeftBehind(left) => Evidence::LeftBehind(LeftBehind {
                refused: left
                    .refused
                    .iter()
                    .map(|(minor, nodes)| (*minor, self.names_in_subset(nodes)))
                    .filter(|(_, nodes)| !nodes.is_empty())
                    .collect(),
                versions: versions_reported_by(Component::Kubelet, self.named, &left.versions),
                judged: self.count_checked_instances(Component::Kubelet, left.judged),
                set_by: left.set_by.clone(),
                source: left.source.clone(),
                ..*left
            }),
            whole @ (Evidence::Pair(_)
            | Evidence::Spread(_)
            | Evidence::Client(_)
            | Evidence::Path(_)
            | Evidence::UnknownNames(_)
            | Evidence::NoLegalPlan(_)
            | Evidence::TooCompatible(_)
            | Evidence::TooFarBack(_)
            | Evidence::PlatformOffer(_)) => whole.clone(),
        }
    }

    fn groups_limited_to_subset(&self, component: Component, groups: &[Group]) -> Vec<Group> {
        if component.is_manager() {
            return filter_instances_in_groups(groups, |it| {
                self.named.iter().any(|row| it.node() == Some(&row.name))
            });
        }
        let mut by_minor: BTreeMap<_, Vec<&NodeRow>> = BTreeMap::new();
        for row in self.named {
            let proxies = row
                .kube_proxy
                .iter()
                .filter_map(|proxy| Some(proxy.minor_and_version_to_check(self.is_ahead)?.0));
            for minor in proxies.chain(row.kubelet.minor).collect::<BTreeSet<_>>() {
                by_minor.entry(minor).or_default().push(row);
            }
        }
        let own = by_minor.into_iter().filter_map(|(minor, mut members)| {
            let group = &groups[groups.binary_search_by_key(&minor, |group| group.minor).ok()?];
            members.retain(|row| group_contains_node(group, row));
            let proxies = members.iter().flat_map(|row| &row.kube_proxy);
            let proxies = proxies.filter_map(|proxy| proxy.minor_and_version_to_check(self.is_ahead));
            let mut subjects: Vec<Subject> = members
                .iter()
                .map(|row| Subject::Node(row.name.clone()))
                .collect();
            subjects.sort_unstable();
            (!members.is_empty()).then(|| Group {
                count: match component {
                    Component::KubeProxy => proxies.filter(|it| it.0 == group.minor).count(),
                    _ => subjects.len(),
                },
                subjects,
                versions: versions_reported_by(component, &members, &group.versions),
                limit: group.limit.clone(),
                ..*group
            })
        });
        own.collect()
    }

    /// How many instances of the component were checked on these nodes. For a controller manager or scheduler, that is
    /// `cluster_wide_manager_count`.
    fn count_checked_instances(&self, component: Component, cluster_wide_manager_count: usize) -> usize {
        let judged = self.all.iter().filter(|row| row.is_judged());
        match component {
            _ if component.is_manager() => cluster_wide_manager_count,
            Component::KubeProxy => {
                let proxies = judged.flat_map(|row| &row.kube_proxy);
                proxies
                    .filter_map(|proxy| proxy.minor_and_version_to_check(self.is_ahead))
                    .count()
            }
            _ => judged.filter(|row| row.kubelet.minor.is_some()).count(),
        }
    }

    fn nodes_limited_to_subset(&self, nodes: &Nodes) -> Nodes {
        let names = self.names_in_subset(&nodes.nodes);
        Nodes {
            versions: versions_reported_by(Component::Kubelet, self.named, &nodes.versions),
            of: self.all.len().max(names.len()),
            nodes: names,
        }
    }

    /// Those of the sorted `names` that are names of affected nodes in this subset, sorted.
    fn names_in_subset(&self, names: &[String]) -> Vec<String> {
        let here = self.named.iter().map(|row| &row.name);
        let mut here: Vec<String> = here
            .filter(|name| names.binary_search(name).is_ok())
            .cloned()
            .collect();
        here.sort_unstable();
        here
    }
}

/// Those of the sorted `candidate_versions` that the component (kubelet or kube-proxy) runs on these nodes.
fn versions_reported_by(
    component: Component,
    nodes: &[&NodeRow],
    candidate_versions: &[String],
) -> Vec<String> {
    let reported: BTreeSet<&str> = match component {
        Component::KubeProxy => {
            let proxies = nodes.iter().flat_map(|row| &row.kube_proxy);
            proxies
                .filter_map(|proxy| Some(proxy.minor_and_version_to_check(true)?.1))
                .collect()
        }
        _ => nodes
            .iter()
            .filter_map(|row| row.kubelet.version.as_deref())
            .collect(),
    };
    let own = reported.into_iter().filter(|version| {
        candidate_versions
            .binary_search_by(|it| it.as_str().cmp(version))
            .is_ok()
    });
    own.map(str::to_owned).collect()
}

/// Whether a group of instances that break a limit has the kubelet or kube-proxy of this node. Its subjects must be
/// sorted.
fn group_contains_node(group: &Group, row: &NodeRow) -> bool {
    let place = group.subjects.binary_search_by(|subject| match subject {
        Subject::Node(name) => name.cmp(&row.name),
        Subject::Instance { .. } => Ordering::Greater,
    });
    place.is_ok()
}
