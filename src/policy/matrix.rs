//! The matrix: a row for each node, with a cell for today and one for each later minor. A cell compares the node's
//! current kubelet and kube-proxies with the apiservers of its column. A kube-proxy that is starting counts only for
//! later minors.

use super::assessment::{AssessedNode, Cell, CellState, Half};
use super::rules;
use super::skew_policy::Policy;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{KubeProxy, Node, ProxyUpgradeUnit, UnreadVersionEffect};
use crate::platforms::PlatformSpec;

/// How many future control plane minors the table of nodes shows if there is no target.
const PREVIEW_MINORS: usize = 3;

/// The control plane minors to check the nodes against: those that the platform offers on the way to `target`. Without a
/// target, the next few if `lists_next_few_if_no_target`, else none.
pub(super) fn future_control_plane_minors(
    (apiservers, platform): (Option<Apiservers>, &PlatformSpec),
    target: Option<Minor>,
    lists_next_few_if_no_target: bool,
) -> Vec<Minor> {
    let newer = apiservers
        .into_iter()
        .flat_map(|it| platform.offered_minors_after(it.lo));
    match target {
        Some(target) => newer.take_while(|it| *it <= target).collect(),
        None if lists_next_few_if_no_target => newer.take(PREVIEW_MINORS).collect(),
        None => Vec::new(),
    }
}

/// The minors of a node's kubelet and kube-proxies, where known. The node's skew is computed from these alone.
struct NodeMinors {
    kubelet: Option<Minor>,
    proxies: Vec<ProxyMinor>,
    /// Whether the kubelet is upgraded together with the kube-apiserver on its node, in a control plane upgrade.
    is_bound: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ProxyMinor {
    Minor {
        own: Minor,
        /// Whether the kube-proxy is upgraded together with the kube-apiserver on its node, in a control plane upgrade.
        is_bound: bool,
    },
    Unread(UnreadVersionEffect),
}

impl NodeMinors {
    fn of_kubelet_and_kube_proxies(
        node: &Node,
        kube_proxy_version: fn(&KubeProxy) -> Option<&Version>,
    ) -> Self {
        let proxies = node.proxies.iter().map(|proxy| match kube_proxy_version(proxy) {
            Some(version) => ProxyMinor::Minor {
                own: version.minor(),
                is_bound: node.is_bound() && proxy.unit == ProxyUpgradeUnit::Static,
            },
            None => ProxyMinor::Unread(proxy.unread.unwrap_or(UnreadVersionEffect::Required)),
        });
        let mut proxies: Vec<ProxyMinor> = proxies.collect();
        proxies.sort_unstable();
        proxies.dedup();
        Self {
            kubelet: node.kubelet.version.as_ref().map(Version::minor),
            proxies,
            is_bound: node.is_bound(),
        }
    }

    /// The node's minors after an upgrade or rollback of the control plane. Only components that change together with the
    /// node's kube-apiserver differ; `new_minor_for` maps their current minor to the new one.
    fn after_control_plane_version_change(&self, new_minor_for: impl Fn(Minor) -> Minor) -> Self {
        let kubelet = self
            .kubelet
            .map(|own| if self.is_bound { new_minor_for(own) } else { own });
        let proxies = self.proxies.iter().map(|proxy| match *proxy {
            ProxyMinor::Minor { own, is_bound: true } => ProxyMinor::Minor {
                own: new_minor_for(own),
                is_bound: true,
            },
            proxy => proxy,
        });
        Self {
            kubelet,
            proxies: proxies.collect(),
            is_bound: self.is_bound,
        }
    }

    fn known_kube_proxy_minors(&self) -> impl Iterator<Item = Minor> {
        self.proxies.iter().filter_map(|proxy| match proxy {
            ProxyMinor::Minor { own, .. } => Some(*own),
            ProxyMinor::Unread(_) => None,
        })
    }
}

/// Computes the skew of each node against today's control plane, and against each minor that the control plane may go to.
pub(super) struct NodeSkewMatrix<'a> {
    policy: &'a Policy,
    apiservers: Option<Apiservers>,
    min_compatibility: Option<Minor>,
    columns: &'a [Minor],
    /// Whether the control plane is rolled back to the minors in `columns`, and not upgraded to them.
    goes_back: bool,
}

impl<'a> NodeSkewMatrix<'a> {
    pub(super) fn new(
        policy: &'a Policy,
        apiservers: Option<Apiservers>,
        min_compatibility: Option<Minor>,
        future_apiserver_minors: &'a [Minor],
        is_rollback: bool,
    ) -> Self {
        Self {
            policy,
            apiservers,
            min_compatibility,
            columns: future_apiserver_minors,
            goes_back: is_rollback,
        }
    }

    /// The skew of `node` today and at each future control plane minor, and whether its kubelet is below `target`.
    pub(super) fn assess_node(&self, node: &Node, target: Option<Minor>) -> AssessedNode {
        if !node.is_judged() {
            return self.assessment_of_virtual_or_excluded_node(node);
        }
        let minors = NodeMinors::of_kubelet_and_kube_proxies(node, |it| it.version.as_ref());
        let coming = NodeMinors::of_kubelet_and_kube_proxies(node, KubeProxy::running_or_starting_version);
        let lagging = match (minors.kubelet, target) {
            (Some(kubelet), Some(target)) => kubelet < target && !minors.is_bound,
            _ => false,
        };
        let kubelet = minors.kubelet;
        let pair_distance = kubelet.and_then(|kubelet| {
            minors
                .known_kube_proxy_minors()
                .map(|minor| minor.distance(kubelet))
                .max()
        });
        let good_until = |minors: &NodeMinors| {
            let own = self.policy.good_until(Component::Kubelet, kubelet?);
            let proxies = minors
                .known_kube_proxy_minors()
                .map(|it| self.policy.good_until(Component::KubeProxy, it));
            Some(proxies.fold(own, Minor::min))
        };
        let hops = self.columns.iter().map(|&column| {
            if self.goes_back {
                self.node_skew_after_rollback(&minors, column)
            } else {
                self.node_skew_after_upgrade(&coming, column)
            }
        });
        AssessedNode {
            pair_distance,
            good_until: good_until(&coming),
            lagging,
            left_behind: false,
            is_out_today: matches!((good_until(&minors), self.apiservers), (Some(until), Some(at)) if until < at.hi),
            now: self.node_skew_today(&minors),
            hops: hops.collect(),
        }
    }

    fn assessment_of_virtual_or_excluded_node(&self, node: &Node) -> AssessedNode {
        let cell = Cell {
            state: CellState::NotJudged,
            kubelet: None,
            kube_proxy: if node.proxies.is_empty() {
                Half::Absent
            } else {
                Half::Unread
            },
            reasons: Vec::new(),
        };
        AssessedNode {
            pair_distance: None,
            good_until: None,
            lagging: false,
            left_behind: false,
            is_out_today: false,
            hops: vec![cell.clone(); self.columns.len()].into(),
            now: cell,
        }
    }

    fn node_skew_today(&self, minors: &NodeMinors) -> Cell {
        let Some(at) = self.apiservers else {
            return Cell {
                state: CellState::Unknown,
                kubelet: None,
                kube_proxy: if minors.proxies.is_empty() {
                    Half::Absent
                } else {
                    Half::Unread
                },
                reasons: finding_keys_if_kubelet_version_unknown(minors),
            };
        };
        let column = ComparedControlPlane {
            min_compatibility: self.min_compatibility,
            ..ComparedControlPlane::with_rule_keys_for_todays_skew(at)
        };
        self.node_skew_against_control_plane(minors, &column)
    }

    fn node_skew_after_upgrade(&self, minors: &NodeMinors, control_plane_minor: Minor) -> Cell {
        let today = self.apiservers.unwrap_or(Apiservers::all_at(control_plane_minor));
        let at = Apiservers {
            lo: control_plane_minor,
            hi: control_plane_minor.max(today.hi),
        };
        // A minor below today's newest apiserver requires nothing of the nodes that today does not.
        let post = control_plane_minor >= today.hi;
        let mut column = ComparedControlPlane::with_rule_keys_for_todays_skew(at);
        if post {
            column.kubelet_behind = rules::post_upgrade::KUBELET.name;
            column.kube_proxy_behind = rules::post_upgrade::KUBE_PROXY.name;
        }
        self.node_skew_against_control_plane(
            &minors.after_control_plane_version_change(|own| own.max(control_plane_minor)),
            &column,
        )
    }

    /// The node's skew after all kube-apiservers were rolled back to `control_plane_minor`. A kube-apiserver that is
    /// already older keeps its minor.
    fn node_skew_after_rollback(&self, minors: &NodeMinors, control_plane_minor: Minor) -> Cell {
        let lo = self
            .apiservers
            .map_or(control_plane_minor, |today| today.lo.min(control_plane_minor));
        let column = ComparedControlPlane {
            kubelet_newer: rules::rollback::KUBELET.name,
            kube_proxy_newer: rules::rollback::KUBE_PROXY.name,
            ..ComparedControlPlane::with_rule_keys_for_todays_skew(Apiservers {
                lo,
                hi: control_plane_minor,
            })
        };
        self.node_skew_against_control_plane(
            &minors.after_control_plane_version_change(|own| own.min(control_plane_minor)),
            &column,
        )
    }

    fn node_skew_against_control_plane(
        &self,
        minors: &NodeMinors,
        control_plane: &ComparedControlPlane,
    ) -> Cell {
        let mut reasons = finding_keys_if_kubelet_version_unknown(minors);
        let kubelet = minors.kubelet.map_or(CellState::Unknown, |minor| {
            self.skew_state_of_component(Component::Kubelet, minor, control_plane, &mut reasons)
        });
        let mut proxy = (CellState::NotJudged, Half::Absent);
        for running in &minors.proxies {
            let half = match running {
                ProxyMinor::Minor { own, .. } => (
                    self.skew_state_of_component(Component::KubeProxy, *own, control_plane, &mut reasons),
                    Half::Behind(own.behind(control_plane.at.hi)),
                ),
                ProxyMinor::Unread(UnreadVersionEffect::Required) => (CellState::Unknown, Half::Unread),
                ProxyMinor::Unread(UnreadVersionEffect::Optional) => (CellState::NotJudged, Half::Unread),
            };
            if is_worse_kube_proxy_skew(half, proxy) {
                proxy = half;
            }
        }
        reasons.sort_unstable();
        reasons.dedup();
        Cell {
            state: kubelet.min(proxy.0),
            kubelet: minors.kubelet.map(|minor| minor.behind(control_plane.at.hi)),
            kube_proxy: proxy.1,
            reasons,
        }
    }

    fn skew_state_of_component(
        &self,
        component: Component,
        component_minor: Minor,
        control_plane: &ComparedControlPlane,
        broken_rule_keys: &mut Vec<String>,
    ) -> CellState {
        let Apiservers { lo, hi } = control_plane.at;
        let is_kubelet = component == Component::Kubelet;
        let newer = self
            .policy
            .is_too_new_for_apiserver(component, component_minor, lo);
        if newer {
            let key = if is_kubelet {
                control_plane.kubelet_newer
            } else {
                control_plane.kube_proxy_newer
            };
            broken_rule_keys.push(key.to_owned());
        }
        if self
            .policy
            .is_behind_today(component, component_minor, hi, control_plane.min_compatibility)
        {
            let key = if is_kubelet {
                control_plane.kubelet_behind
            } else {
                control_plane.kube_proxy_behind
            };
            broken_rule_keys.push(key.to_owned());
            CellState::Behind
        } else if newer {
            CellState::Newer
        } else if self.policy.is_behind(component, component_minor, hi.next()) {
            CellState::AtLimit
        } else {
            CellState::Ok
        }
    }
}

/// A state of the control plane that nodes are compared with: the kube-apiserver minors, and the keys of the rules that a
/// node breaks if it is too old or too new for them.
struct ComparedControlPlane {
    at: Apiservers,
    min_compatibility: Option<Minor>,
    kubelet_behind: &'static str,
    kube_proxy_behind: &'static str,
    kubelet_newer: &'static str,
    kube_proxy_newer: &'static str,
}

impl ComparedControlPlane {
    /// A control plane with these kube-apiservers to compare nodes with. A node that is too old or too new for it is
    /// reported under the rules about today's skew, and not under those about an upgrade or a rollback.
    const fn with_rule_keys_for_todays_skew(apiservers: Apiservers) -> Self {
        Self {
            at: apiservers,
            min_compatibility: None,
            kubelet_behind: rules::behind::KUBELET.name,
            kube_proxy_behind: rules::behind::KUBE_PROXY.name,
            kubelet_newer: rules::newer::KUBELET.name,
            kube_proxy_newer: rules::newer::KUBE_PROXY.name,
        }
    }
}

fn finding_keys_if_kubelet_version_unknown(minors: &NodeMinors) -> Vec<String> {
    match minors.kubelet {
        None => vec![rules::nodes::KUBELET_UNPARSEABLE.name.to_owned()],
        Some(_) => Vec::new(),
    }
}

/// Whether `one` is a worse result for a kube-proxy than `other`: by state, then by the larger distance, and any distance
/// is worse than none.
fn is_worse_kube_proxy_skew(one: (CellState, Half), other: (CellState, Half)) -> bool {
    let distance = |half: Half| match half {
        Half::Absent => (0, 0),
        Half::Unread => (1, 0),
        Half::Behind(minors) => (2, minors.abs()),
    };
    one.0 < other.0 || (one.0 == other.0 && distance(one.1) > distance(other.1))
}
