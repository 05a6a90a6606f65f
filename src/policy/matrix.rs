//! The matrix: a row for each node, with a cell for today and one for each later minor. A cell compares the node's
//! current kubelet and kube-proxies with the apiservers of its column. A kube-proxy that is starting counts only for
//! later minors.

use super::assessment::{AssessedNode, Cell, CellState, Half};
use super::rules;
use super::skew_policy::Policy;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{KubeProxy, Node, ProxyUnit, Unread};
use crate::platforms::Spec;

/// The number of minors that are shown without a target.
const PREVIEW_MINORS: usize = 3;

/// The platform's minors on the way to `target`, or those of the preview.
pub(super) fn column_minors(
    (apiservers, platform): (Option<Apiservers>, &Spec),
    target: Option<Minor>,
    preview: bool,
) -> Vec<Minor> {
    let newer = apiservers
        .into_iter()
        .flat_map(|it| platform.releases_after(it.lo));
    match target {
        Some(target) => newer.take_while(|it| *it <= target).collect(),
        None if preview => newer.take(PREVIEW_MINORS).collect(),
        None => Vec::new(),
    }
}

/// What the cells of a node depend on: its minors, and what is unread.
struct NodeMinors {
    kubelet: Option<Minor>,
    proxies: Vec<ProxyMinor>,
    /// Whether the kubelet is upgraded together with its kube-apiserver in the hop.
    is_bound: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ProxyMinor {
    Minor {
        own: Minor,
        /// Whether the kube-proxy is upgraded together with its kube-apiserver in the hop.
        is_bound: bool,
    },
    Unread(Unread),
}

impl NodeMinors {
    fn of(node: &Node, version: fn(&KubeProxy) -> Option<&Version>) -> Self {
        let proxies = node.proxies.iter().map(|proxy| match version(proxy) {
            Some(version) => ProxyMinor::Minor {
                own: version.minor(),
                is_bound: node.is_bound() && proxy.unit == ProxyUnit::Static,
            },
            None => ProxyMinor::Unread(proxy.unread.unwrap_or(Unread::Required)),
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

    /// The node's minors after the components that move with its kube-apiserver have moved; `moved` returns their new
    /// minor.
    fn after_control_plane_move(&self, moved: impl Fn(Minor) -> Minor) -> Self {
        let kubelet = self
            .kubelet
            .map(|own| if self.is_bound { moved(own) } else { own });
        let proxies = self.proxies.iter().map(|proxy| match *proxy {
            ProxyMinor::Minor { own, is_bound: true } => ProxyMinor::Minor {
                own: moved(own),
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

    fn proxy_minors(&self) -> impl Iterator<Item = Minor> {
        self.proxies.iter().filter_map(|proxy| match proxy {
            ProxyMinor::Minor { own, .. } => Some(*own),
            ProxyMinor::Unread(_) => None,
        })
    }
}

/// Computes the row of each node in the matrix.
pub(super) struct Matrix<'a> {
    policy: &'a Policy,
    apiservers: Option<Apiservers>,
    min_compatibility: Option<Minor>,
    columns: &'a [Minor],
    /// Whether the columns belong to a rollback.
    goes_back: bool,
}

impl<'a> Matrix<'a> {
    pub(super) fn new(
        policy: &'a Policy,
        apiservers: Option<Apiservers>,
        min_compatibility: Option<Minor>,
        columns: &'a [Minor],
        goes_back: bool,
    ) -> Self {
        Self {
            policy,
            apiservers,
            min_compatibility,
            columns,
            goes_back,
        }
    }

    /// The row of `node` for an upgrade to `target`.
    pub(super) fn row(&self, node: &Node, target: Option<Minor>) -> AssessedNode {
        if !node.is_judged() {
            return self.row_of_unjudged_node(node);
        }
        let minors = NodeMinors::of(node, |it| it.version.as_ref());
        let coming = NodeMinors::of(node, KubeProxy::running_or_starting_version);
        let lagging = match (minors.kubelet, target) {
            (Some(kubelet), Some(target)) => kubelet < target && !minors.is_bound,
            _ => false,
        };
        let kubelet = minors.kubelet;
        let pair_distance =
            kubelet.and_then(|kubelet| minors.proxy_minors().map(|minor| minor.distance(kubelet)).max());
        let good_until = |minors: &NodeMinors| {
            let own = self.policy.good_until(Component::Kubelet, kubelet?);
            let proxies = minors
                .proxy_minors()
                .map(|it| self.policy.good_until(Component::KubeProxy, it));
            Some(proxies.fold(own, Minor::min))
        };
        let hops = self.columns.iter().map(|&column| {
            if self.goes_back {
                self.cell_after_rollback(&minors, column)
            } else {
                self.cell_after_hop(&coming, column)
            }
        });
        AssessedNode {
            pair_distance,
            good_until: good_until(&coming),
            lagging,
            left_behind: false,
            is_out_today: matches!((good_until(&minors), self.apiservers), (Some(until), Some(at)) if until < at.hi),
            now: self.cell_today(&minors),
            hops: hops.collect(),
        }
    }

    fn row_of_unjudged_node(&self, node: &Node) -> AssessedNode {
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

    fn cell_today(&self, minors: &NodeMinors) -> Cell {
        let Some(at) = self.apiservers else {
            return Cell {
                state: CellState::Unknown,
                kubelet: None,
                kube_proxy: if minors.proxies.is_empty() {
                    Half::Absent
                } else {
                    Half::Unread
                },
                reasons: keys_for_unread_kubelet(minors),
            };
        };
        let column = ControlPlaneColumn {
            min_compatibility: self.min_compatibility,
            ..ControlPlaneColumn::with_rules_about_today(at)
        };
        self.cell(minors, &column)
    }

    fn cell_after_hop(&self, minors: &NodeMinors, minor: Minor) -> Cell {
        let today = self.apiservers.unwrap_or(Apiservers::all_at(minor));
        let at = Apiservers {
            lo: minor,
            hi: minor.max(today.hi),
        };
        // A minor below today's newest apiserver requires nothing of the nodes that today does not.
        let post = minor >= today.hi;
        let mut column = ControlPlaneColumn::with_rules_about_today(at);
        if post {
            column.kubelet_behind = rules::post_upgrade::KUBELET.name;
            column.kube_proxy_behind = rules::post_upgrade::KUBE_PROXY.name;
        }
        self.cell(&minors.after_control_plane_move(|own| own.max(minor)), &column)
    }

    /// The cell after all kube-apiservers have gone back to `minor`. A kube-apiserver that is already older keeps its
    /// minor.
    fn cell_after_rollback(&self, minors: &NodeMinors, minor: Minor) -> Cell {
        let lo = self.apiservers.map_or(minor, |today| today.lo.min(minor));
        let column = ControlPlaneColumn {
            kubelet_newer: rules::rollback::KUBELET.name,
            kube_proxy_newer: rules::rollback::KUBE_PROXY.name,
            ..ControlPlaneColumn::with_rules_about_today(Apiservers { lo, hi: minor })
        };
        self.cell(&minors.after_control_plane_move(|own| own.min(minor)), &column)
    }

    fn cell(&self, minors: &NodeMinors, column: &ControlPlaneColumn) -> Cell {
        let mut reasons = keys_for_unread_kubelet(minors);
        let kubelet = minors.kubelet.map_or(CellState::Unknown, |minor| {
            self.component_state(Component::Kubelet, minor, column, &mut reasons)
        });
        let mut proxy = (CellState::NotJudged, Half::Absent);
        for running in &minors.proxies {
            let half = match running {
                ProxyMinor::Minor { own, .. } => (
                    self.component_state(Component::KubeProxy, *own, column, &mut reasons),
                    Half::Behind(own.behind(column.at.hi)),
                ),
                ProxyMinor::Unread(Unread::Required) => (CellState::Unknown, Half::Unread),
                ProxyMinor::Unread(Unread::Optional) => (CellState::NotJudged, Half::Unread),
            };
            if is_worse(half, proxy) {
                proxy = half;
            }
        }
        reasons.sort_unstable();
        reasons.dedup();
        Cell {
            state: kubelet.min(proxy.0),
            kubelet: minors.kubelet.map(|minor| minor.behind(column.at.hi)),
            kube_proxy: proxy.1,
            reasons,
        }
    }

    fn component_state(
        &self,
        component: Component,
        component_minor: Minor,
        column: &ControlPlaneColumn,
        reasons: &mut Vec<String>,
    ) -> CellState {
        let Apiservers { lo, hi } = column.at;
        let is_kubelet = component == Component::Kubelet;
        let newer = self.policy.is_newer(component, component_minor, lo);
        if newer {
            let key = if is_kubelet {
                column.kubelet_newer
            } else {
                column.kube_proxy_newer
            };
            reasons.push(key.to_owned());
        }
        if self
            .policy
            .is_behind_today(component, component_minor, hi, column.min_compatibility)
        {
            let key = if is_kubelet {
                column.kubelet_behind
            } else {
                column.kube_proxy_behind
            };
            reasons.push(key.to_owned());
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

/// The apiservers of a column, and the rules that a node breaks if it is behind or newer.
struct ControlPlaneColumn {
    at: Apiservers,
    min_compatibility: Option<Minor>,
    kubelet_behind: &'static str,
    kube_proxy_behind: &'static str,
    kubelet_newer: &'static str,
    kube_proxy_newer: &'static str,
}

impl ControlPlaneColumn {
    /// A column for the rules about today.
    const fn with_rules_about_today(at: Apiservers) -> Self {
        Self {
            at,
            min_compatibility: None,
            kubelet_behind: rules::behind::KUBELET.name,
            kube_proxy_behind: rules::behind::KUBE_PROXY.name,
            kubelet_newer: rules::newer::KUBELET.name,
            kube_proxy_newer: rules::newer::KUBE_PROXY.name,
        }
    }
}

fn keys_for_unread_kubelet(minors: &NodeMinors) -> Vec<String> {
    match minors.kubelet {
        None => vec![rules::nodes::KUBELET_UNPARSEABLE.name.to_owned()],
        Some(_) => Vec::new(),
    }
}

/// Whether `one` is a worse result for a kube-proxy than `other`: by state, then by the larger distance, and any distance
/// is worse than none.
fn is_worse(one: (CellState, Half), other: (CellState, Half)) -> bool {
    let distance = |half: Half| match half {
        Half::Absent => (0, 0),
        Half::Unread => (1, 0),
        Half::Behind(minors) => (2, minors.abs()),
    };
    one.0 < other.0 || (one.0 == other.0 && distance(one.1) > distance(other.1))
}
