//! A second implementation of <https://kubernetes.io/releases/version-skew-policy/> and of the product's documented
//! additions. It uses simple calculations without tables, and is not optimised.

use std::collections::{BTreeMap, BTreeSet};

use super::clusters::{Cluster, Kind, Node, Plane, Policy, Proxy, Reading, Runs};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    Info,
    Warning,
    Blocker,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum World {
    Blocked,
    Unknown,
    Ready,
}

/// The distance of the pair, the newest supported minor, and the states today and at each minor.
type Row = (Option<u16>, Option<u16>, Vec<&'static str>);

#[derive(Debug, PartialEq)]
pub(super) struct Judged {
    pub(super) findings: BTreeSet<(String, Weight, BTreeSet<String>)>,
    pub(super) verdict: World,
    pub(super) in_policy: Option<bool>,
    pub(super) exit_code: u8,
    pub(super) lagging: Vec<String>,
    pub(super) columns: Vec<u16>,
    pub(super) nodes: BTreeMap<String, Row>,
}

/// How far a component of that minor may be behind the newest kube-apiserver, by the upstream policy.
fn lag(own: u16) -> u16 {
    if own < 25 { 2 } else { 3 }
}

/// How far a kubelet may be behind a kube-apiserver of minor `server`.
fn kubelet_lag(policy: Policy, own: u16, server: u16) -> u16 {
    let platform = match policy {
        Policy::Upstream => 9,
        Policy::K0s => 1,
        Policy::Gke => 2,
        Policy::OpenShift if server >= 36 => server % 3 + 1,
        Policy::OpenShift => server % 2 + 1,
    };
    lag(own).min(platform)
}

/// A kubelet, or a kube-proxy that counts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Half {
    Kubelet,
    Proxy,
}

struct Sight<'a> {
    cluster: &'a Cluster,
    lo: u16,
    hi: u16,
    /// Each kube-apiserver: its effective minor, that of its binary, and its node.
    apiservers: Vec<(u16, u16, Option<&'a str>)>,
}

impl<'a> Sight<'a> {
    fn of(cluster: &'a Cluster) -> Self {
        let mut apiservers: Vec<(u16, u16, Option<&str>)> = Vec::new();
        for node in &cluster.nodes {
            let runs_one = match cluster.plane {
                Plane::Pods => true,
                Plane::K3s => node.is_ready,
                Plane::Hidden => false,
            };
            if let Some(runs) = node.apiserver.filter(|_| runs_one) {
                apiservers.push((runs.effective(), runs.binary, Some(&node.name)));
            }
        }
        apiservers.push((cluster.answer.effective(), cluster.answer.binary, None));
        let minors = || apiservers.iter().map(|(minor, ..)| *minor);
        Self {
            lo: minors().min().expect("an answer"),
            hi: minors().max().expect("an answer"),
            cluster,
            apiservers,
        }
    }

    /// Whether it is too far behind if the newest kube-apiserver runs `hi`.
    fn is_behind(&self, half: Half, own: u16, hi: u16) -> bool {
        let allowed = match half {
            Half::Kubelet => kubelet_lag(self.cluster.policy, own, hi),
            Half::Proxy => lag(own),
        };
        own + allowed < hi
    }

    /// The same today, where a minCompatibility may require more.
    fn is_behind_today(&self, half: Half, own: u16) -> bool {
        let floor = self
            .cluster
            .min_compatibility
            .map_or(0, |minor| minor.saturating_sub(2));
        self.is_behind(half, own, self.hi) || own < floor
    }

    /// Whether the kubelet and static kube-proxies are upgraded together with the kube-apiserver.
    fn is_bound(&self, node: &Node) -> bool {
        let own = match self.cluster.plane {
            _ if node.is_virtual || !node.is_server => None,
            Plane::K3s if node.is_ready => node.kubelet,
            Plane::K3s => Some(self.cluster.answer.effective()),
            Plane::Pods if node.is_kops => node.apiserver.map(Runs::effective),
            Plane::Pods | Plane::Hidden => None,
        };
        let Some(own) = own else { return false };
        let mut statics = counting(node).filter(|proxy| proxy.is_static);
        node.kubelet == Some(own) && statics.all(|proxy| proxy.runs == Reading::Read(own))
    }

    /// The state of a kubelet or kube-proxy with kube-apiservers from `lo` to `hi`.
    fn half(&self, half: Half, own: u16, lo: u16, hi: u16, is_today: bool) -> &'static str {
        let is_behind = if is_today {
            self.is_behind_today(half, own)
        } else {
            self.is_behind(half, own, hi)
        };
        if is_behind {
            "behind"
        } else if own > lo {
            "newer"
        } else if self.is_behind(half, own, hi + 1) {
            "atLimit"
        } else {
            "ok"
        }
    }

    /// The worse state of the pair with that control plane.
    fn cell(&self, node: &Node, lo: u16, hi: u16, moved_to: Option<u16>) -> &'static str {
        if node.is_virtual {
            return "notJudged";
        }
        let with_hop = |own: u16, moves: bool| match moved_to {
            Some(minor) if moves && self.is_bound(node) => own.max(minor),
            _ => own,
        };
        let is_today = moved_to.is_none();
        let mut states = vec![node.kubelet.map_or("unknown", |own| {
            self.half(Half::Kubelet, with_hop(own, true), lo, hi, is_today)
        })];
        for proxy in counting(node) {
            match proxy.runs {
                Reading::Read(own) => {
                    let own = with_hop(own, proxy.is_static);
                    states.push(self.half(Half::Proxy, own, lo, hi, is_today));
                }
                Reading::Required => states.push("unknown"),
                Reading::Optional => {}
            }
        }
        let worst_first = ["behind", "newer", "unknown", "atLimit", "ok"];
        worst_first
            .into_iter()
            .find(|state| states.contains(state))
            .expect("one of five")
    }
}

/// The kube-proxies of a node that have not ended.
fn counting(node: &Node) -> impl Iterator<Item = Proxy> {
    node.proxies.iter().copied().filter(|proxy| !proxy.has_failed)
}

fn read(proxy: Proxy) -> Option<u16> {
    match proxy.runs {
        Reading::Read(minor) => Some(minor),
        Reading::Required | Reading::Optional => None,
    }
}

/// The minor of the target, if the control plane must be upgraded to reach it.
fn hop(sight: &Sight<'_>) -> Option<u16> {
    let target = sight.cluster.target?;
    (target > sight.lo && target >= sight.hi).then_some(target)
}

pub(super) fn judge(cluster: &Cluster) -> Judged {
    let sight = Sight::of(cluster);
    let target = hop(&sight);
    let mut found = Findings::default();
    nodes(&sight, target, &mut found);
    managers(&sight, target, &mut found);
    let Sight { lo, hi, .. } = sight;
    let apart = |(_, one, _): &(u16, u16, _)| {
        let mut all = sight.apiservers.iter();
        all.any(|(_, other, _)| one.abs_diff(*other) > 1)
    };
    if hi - lo > 1 || sight.apiservers.iter().any(apart) {
        found.add("version-skew/apiserver-ha-spread", Weight::Warning, []);
    }
    if target.is_some_and(|minor| minor > lo + 1) {
        found.add("version-skew/upgrade-path", Weight::Info, []);
    }
    if cluster.kubectl.is_some_and(|own| own + 1 < hi || own > lo + 1) {
        found.add("version-skew/kubectl-client", Weight::Info, []);
    }

    let has_judged = cluster.nodes.iter().any(|node| !node.is_virtual);
    let unread_node =
        cluster.nodes.iter().filter(|node| !node.is_virtual).any(|node| {
            node.kubelet.is_none() || counting(node).any(|proxy| proxy.runs == Reading::Required)
        });
    let unread_manager = cluster
        .managers
        .iter()
        .any(|manager| manager.runs == Reading::Required);
    let versions_missing = !has_judged || unread_node || unread_manager;
    let target_refused = cluster.target.is_some() && target.is_none();
    let has = |least: Weight| found.0.iter().any(|(_, weight, _)| *weight >= least);
    let verdict = if has(Weight::Blocker) {
        World::Blocked
    } else if versions_missing || target_refused {
        World::Unknown
    } else {
        World::Ready
    };
    let threshold = if cluster.target.is_some() {
        Weight::Blocker
    } else {
        Weight::Warning
    };
    let incomplete = verdict == World::Unknown && !cluster.allow_incomplete;
    let about_target = |key: &str| key.ends_with("-post-upgrade");
    let is_out = found
        .0
        .iter()
        .any(|(key, weight, _)| *weight > Weight::Info && !about_target(key));

    let columns: Vec<u16> = match (cluster.target, target) {
        (None, _) => (lo + 1..=lo + 3).collect(),
        (Some(_), Some(minor)) => (lo + 1..=minor).collect(),
        (Some(_), None) => Vec::new(),
    };
    let lagging = cluster.nodes.iter().filter(|node| {
        !node.is_virtual
            && !sight.is_bound(node)
            && matches!((node.kubelet, target), (Some(own), Some(target)) if own < target)
    });
    Judged {
        verdict,
        in_policy: match (is_out, versions_missing) {
            (true, _) => Some(false),
            (false, true) => None,
            (false, false) => Some(true),
        },
        exit_code: if has(threshold) || incomplete || target_refused {
            2
        } else {
            0
        },
        lagging: lagging.map(|node| node.name.clone()).collect(),
        nodes: cluster
            .nodes
            .iter()
            .map(|node| (node.name.clone(), row(&sight, node, &columns)))
            .collect(),
        columns,
        findings: found.0,
    }
}

fn row(sight: &Sight<'_>, node: &Node, columns: &[u16]) -> Row {
    let mut states = vec![sight.cell(node, sight.lo, sight.hi, None)];
    for minor in columns {
        states.push(sight.cell(node, *minor, sight.hi.max(*minor), Some(*minor)));
    }
    let Some(kubelet) = node.kubelet.filter(|_| !node.is_virtual) else {
        return (None, None, states);
    };
    let proxies = || counting(node).filter_map(read);
    let pair = proxies().map(|own| own.abs_diff(kubelet)).max();
    // The newest minor up to which no hop leaves the kubelet too far behind.
    let mut until = kubelet;
    while !sight.is_behind(Half::Kubelet, kubelet, until + 1) {
        until += 1;
    }
    let good_until = proxies().map(|own| own + lag(own)).fold(until, u16::min);
    (pair, Some(good_until), states)
}

#[derive(Default)]
struct Findings(BTreeSet<(String, Weight, BTreeSet<String>)>);

impl Findings {
    fn add<'a>(&mut self, key: &str, weight: Weight, nodes: impl IntoIterator<Item = &'a str>) {
        let nodes = nodes.into_iter().map(str::to_owned).collect();
        self.0.insert((key.to_owned(), weight, nodes));
    }

    /// One finding for all matching nodes, if there are any.
    fn of_nodes<'a>(&mut self, key: &str, weight: Weight, nodes: impl IntoIterator<Item = &'a str>) {
        let nodes: BTreeSet<&str> = nodes.into_iter().collect();
        if !nodes.is_empty() {
            self.add(key, weight, nodes);
        }
    }
}

/// A condition for a kube-proxy: its node if that is listed, the pod, and its minor.
type HoldsOfProxy<'a> = dyn Fn(Option<&Node>, Option<Proxy>, u16) -> bool + 'a;

fn nodes(sight: &Sight<'_>, target: Option<u16>, found: &mut Findings) {
    let cluster = sight.cluster;
    let judged: Vec<&Node> = cluster.nodes.iter().filter(|node| !node.is_virtual).collect();
    let kubelets = |holds: &dyn Fn(&Node, u16) -> bool| -> Vec<&str> {
        let held = judged
            .iter()
            .filter(|node| node.kubelet.is_some_and(|own| holds(node, own)));
        held.map(|node| node.name.as_str()).collect()
    };
    // A kube-proxy on an unlisted node is judged like any other.
    let proxies = |holds: &HoldsOfProxy<'_>| -> Vec<&str> {
        let mut held: Vec<&str> = Vec::new();
        for node in &judged {
            if counting(node).any(|proxy| read(proxy).is_some_and(|own| holds(Some(node), Some(proxy), own)))
            {
                held.push(&node.name);
            }
        }
        held.extend(
            cluster
                .stray
                .filter(|own| holds(None, None, *own))
                .map(|_| "gone"),
        );
        held
    };
    found.of_nodes(
        "version-skew/kubelet-current",
        Weight::Warning,
        kubelets(&|_, own| sight.is_behind_today(Half::Kubelet, own)),
    );
    found.of_nodes(
        "version-skew/kubelet-newer-than-apiserver",
        Weight::Warning,
        kubelets(&|_, own| own > sight.lo),
    );
    found.of_nodes(
        "version-skew/kube-proxy-behind",
        Weight::Warning,
        proxies(&|_, _, own| sight.is_behind_today(Half::Proxy, own)),
    );
    found.of_nodes(
        "version-skew/kube-proxy-newer",
        Weight::Warning,
        proxies(&|_, _, own| own > sight.lo),
    );
    if let Some(target) = target {
        found.of_nodes(
            "version-skew/kubelet-post-upgrade",
            Weight::Blocker,
            kubelets(&|node, own| sight.is_behind(Half::Kubelet, own, target) && !sight.is_bound(node)),
        );
        found.of_nodes(
            "version-skew/kube-proxy-post-upgrade",
            Weight::Blocker,
            proxies(&|node, proxy, own| {
                let moves = node.is_some_and(|node| sight.is_bound(node))
                    && proxy.is_some_and(|proxy| proxy.is_static);
                sight.is_behind(Half::Proxy, own, target) && !moves
            }),
        );
    }
    for node in &judged {
        let Some(kubelet) = node.kubelet else { continue };
        let apart = |own: u16| own.abs_diff(kubelet) > lag(own);
        if counting(node).filter_map(read).any(apart) {
            let key = format!("version-skew/kube-proxy-kubelet/{}", node.name);
            found.add(&key, Weight::Warning, [node.name.as_str()]);
        }
    }
    let unparseable = judged.iter().filter(|node| node.kubelet.is_none());
    found.of_nodes(
        "version-skew/kubelet-unparseable",
        Weight::Info,
        unparseable.map(|node| node.name.as_str()),
    );
    let virtuals = cluster.nodes.iter().filter(|node| node.is_virtual);
    found.of_nodes(
        "version-skew/virtual-nodes",
        Weight::Info,
        virtuals.map(|node| node.name.as_str()),
    );
    let mut lack = BTreeSet::new();
    for pool in [Some("masters"), Some("control-plane"), None] {
        let of = |node: &Node| match (node.is_kops, node.is_server) {
            (true, _) => Some("masters"),
            (false, true) => Some("control-plane"),
            (false, false) => None,
        };
        let members = || judged.iter().filter(|node| of(node) == pool && !node.is_windows);
        let with = members().filter(|node| !node.proxies.is_empty()).count();
        if with * 2 > members().count() {
            lack.extend(
                members()
                    .filter(|node| node.proxies.is_empty())
                    .map(|node| node.name.as_str()),
            );
        }
    }
    found.of_nodes("version-skew/kube-proxy-missing", Weight::Info, lack);
}

fn managers(sight: &Sight<'_>, target: Option<u16>, found: &mut Findings) {
    for kind in [
        Kind::ControllerManager,
        Kind::Scheduler,
        Kind::CloudControllerManager,
    ] {
        let running: Vec<(u16, &str)> = sight
            .cluster
            .managers
            .iter()
            .filter(|manager| manager.kind == kind)
            .filter_map(|manager| match manager.runs {
                Reading::Read(runs) => Some((runs.effective(), manager.node.as_str())),
                Reading::Required | Reading::Optional => None,
            })
            .collect();
        let of = |holds: &dyn Fn(u16) -> bool| -> Vec<(u16, &str)> {
            running.iter().copied().filter(|(own, _)| holds(*own)).collect()
        };
        let key = |suffix: &str| format!("version-skew/{}-{suffix}", kind.name());
        let newer = of(&|own| own > sight.lo);
        let is_beside_its_own = |own: u16, node: &str| {
            let mut there = sight.apiservers.iter().filter(|(_, _, on)| *on == Some(node));
            there.any(|(minor, ..)| *minor >= own)
        };
        let own_nodes = || sight.cluster.nodes.iter().filter(|node| !node.is_virtual);
        let is_kops = own_nodes().filter(|node| node.is_kops).count() * 2 >= own_nodes().count().max(1);
        let is_chosen = is_kops && kind == Kind::CloudControllerManager;
        let weight = if is_chosen || newer.iter().all(|(own, node)| is_beside_its_own(*own, node)) {
            Weight::Warning
        } else {
            Weight::Blocker
        };
        let nodes = |some: Vec<(u16, &'_ str)>| -> Vec<String> {
            some.into_iter().map(|(_, node)| node.to_owned()).collect()
        };
        let mut say = |key: String, weight: Weight, some: Vec<String>| {
            found.of_nodes(&key, weight, some.iter().map(String::as_str));
        };
        say(key("newer"), weight, nodes(newer));
        let floor = sight.cluster.min_compatibility.unwrap_or(0);
        say(
            key("behind"),
            Weight::Warning,
            nodes(of(&|own| own + 1 < sight.hi || own < floor)),
        );
        if !is_chosen && target.is_some_and(|minor| minor > sight.hi) {
            say(
                key("post-upgrade"),
                Weight::Blocker,
                nodes(of(&|own| own < sight.lo)),
            );
        }
    }
}
