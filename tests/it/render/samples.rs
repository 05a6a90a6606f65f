//! A cluster for each kind of report that a renderer must handle.

use kubectl_skew::inventory::observed::{
    Listing, Meta, Observed, ObservedContainer, ObservedNode, ObservedPod, Owner, VersionAnswer,
};
use kubectl_skew::inventory::read_gap::ReadFault;
use kubectl_skew::report::{Location, Mode, Source};
use kubectl_skew::{Judgement, Options, Snapshot, judge};

use crate::support::reading::hostile;

/// All samples, by name.
pub(crate) fn all() -> Vec<(&'static str, Judgement)> {
    vec![
        ("ready", ready()),
        ("blocked", blocked()),
        ("unknown", unknown()),
        ("mid_upgrade", mid_upgrade()),
        ("every_step", every_step()),
        ("hypothetical", hypothetical()),
        ("today", today()),
        ("patch", patch()),
        ("unreachable", unreachable()),
        ("hostile", hostile()),
    ]
}

/// A cluster, and the question about it.
pub(crate) struct Sample {
    pub(crate) nodes: Vec<ObservedNode>,
    pub(crate) pods: Vec<ObservedPod>,
    /// Everything else that was read. A list that has failed here takes the place of the objects above.
    pub(crate) observed: Observed,
    pub(crate) source: Source,
    options: Options,
}

fn pairs(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
    let pairs = pairs.iter();
    pairs.map(|&(key, value)| (key.into(), value.into())).collect()
}

fn refused<T>(user: &str, message: &str) -> Listing<T> {
    Listing::Failed(ReadFault::Status {
        code: 403,
        reason: Some("Forbidden".to_owned()),
        message: Some(message.to_owned()),
        user: Some(user.to_owned()),
    })
}

impl Sample {
    /// A live cluster without nodes, whose `/version` answers with `server`.
    pub(crate) fn of(server: &str) -> Self {
        let mut source = Source::of(Mode::Live);
        source.context = Some("prod-eu-1".to_owned());
        source.api_server = Some("https://10.0.0.1:6443".to_owned());
        let answer = VersionAnswer {
            git_version: server.to_owned(),
            ..VersionAnswer::default()
        };
        let mut sample = Self {
            nodes: Vec::new(),
            pods: Vec::new(),
            observed: Observed {
                versions: vec![answer],
                ..Observed::default()
            },
            source,
            options: Options::new().pool_label("pool"),
        };
        sample.pod("coredns", "", "coredns:1.12.1");
        sample
    }

    /// Adds a node. `kubelet` is empty if it reports none, and `-` stands for no pool and for no kube-proxy.
    pub(crate) fn node(
        &mut self,
        name: &str,
        pool: &str,
        kubelet: &str,
        kube_proxy: &str,
    ) -> &mut ObservedNode {
        if kube_proxy != "-" {
            let pod = self.pod("kube-proxy", name, &format!("kube-proxy:{kube_proxy}"));
            pod.meta.owner = Some(Owner::new("DaemonSet", "kube-proxy"));
        }
        let mut labels = pairs(&[("pool", pool), ("topology.kubernetes.io/zone", "eu-1a")]);
        labels.retain(|(_, value)| value != "-");
        self.nodes.push(ObservedNode {
            meta: Meta {
                name: name.to_owned(),
                labels,
                ..Meta::default()
            },
            ready: Some("True".to_owned()),
            kubelet_version: Some(kubelet.to_owned()),
            os: Some("linux".to_owned()),
            ..ObservedNode::default()
        });
        self.nodes.last_mut().unwrap()
    }

    pub(crate) fn pod(&mut self, component: &str, node: &str, image: &str) -> &mut ObservedPod {
        self.pods.push(ObservedPod {
            is_template: false,
            meta: Meta {
                name: format!("{component}-{node}"),
                namespace: Some("kube-system".to_owned()),
                labels: pairs(&[("component", component)]),
                ..Meta::default()
            },
            node: Some(node.to_owned()),
            phase: Some("Running".to_owned()),
            has_status: true,
            containers: vec![ObservedContainer {
                name: component.to_owned(),
                image: Some(format!("registry.example/{image}")),
                arguments: Vec::new(),
            }],
            statuses: None,
        });
        self.pods.last_mut().unwrap()
    }

    fn control_plane(&mut self, node: &str, [apiserver, manager, scheduler]: [&str; 3]) {
        for (component, version) in [
            ("kube-apiserver", apiserver),
            ("kube-controller-manager", manager),
            ("kube-scheduler", scheduler),
        ] {
            self.pod(component, node, &format!("{component}:{version}"));
        }
    }

    /// Lets the kube-apiserver on this node emulate a minor.
    fn emulate(&mut self, node: &str, minor: &str) {
        let name = format!("kube-apiserver-{node}");
        let pod = self.pods.iter_mut().find(|pod| pod.meta.name == name).unwrap();
        pod.containers[0].arguments = vec![format!("--emulated-version={minor}")];
    }

    pub(crate) fn with(mut self, change: impl FnOnce(Options) -> Options) -> Self {
        self.options = change(self.options);
        self
    }

    pub(crate) fn to(self, target: &str) -> Judgement {
        self.with(|it| it.target(target.parse().unwrap())).today()
    }

    pub(crate) fn today(self) -> Judgement {
        let mut observed = self.observed;
        if observed.nodes == Listing::NotAsked {
            observed.nodes = Listing::whole(self.nodes);
        }
        if observed.pods == Listing::NotAsked {
            observed.pods = Listing::whole(self.pods);
        }
        judge(
            Snapshot::from_observed(observed, self.source, &self.options),
            &self.options,
        )
        .unwrap()
    }

    /// Two nodes near the kube-apiserver's 1.36, without any problem.
    pub(crate) fn ready() -> Self {
        let mut sample = Self::of("v1.36.2");
        sample.observed.kubectl = Some("v1.36.1".to_owned());
        sample.control_plane("cp-1", ["v1.36.2"; 3]);
        sample.node("web-1", "web", "v1.36.2", "v1.36.2");
        sample.node("web-2", "web", "v1.35.9", "v1.35.9");
        sample
    }

    /// Mixed pools at 1.34: some are too old on the way to 1.37, and two nodes are out of policy today.
    pub(crate) fn blocked() -> Self {
        let mut sample = Self::of("v1.34.3");
        sample.node("gpu-a-7", "gpu", "v1.30.6", "v1.30.2").cordoned = true;
        for number in 1..=12 {
            sample.node(&format!("spot-arm-{number:02}"), "spot", "v1.32.4", "v1.32.1");
        }
        sample.node("web-1", "web", "v1.35.0", "-");
        sample.node("web-2", "web", "v1.34.1", "-");
        sample.pod("kube-proxy", "web-2", "vendor-proxy@sha256:0123");
        sample.node("virtual-aci", "-", "v1.19.10-vk-azure-aci-1.4.16", "-");
        sample
    }

    /// Pods and Leases were refused, and a kubelet reports no version.
    pub(crate) fn unknown() -> Self {
        let mut sample = Self::of("v1.36.2");
        sample.node("web-1", "web", "v1.36.2", "-");
        sample.node("web-2", "web", "", "-");
        sample.observed.pods = refused("system:serviceaccount:ci:reader", "pods is forbidden");
        sample.observed.leases = refused("system:serviceaccount:ci:reader", "leases is forbidden");
        sample
    }

    /// Neither a server version nor nodes.
    pub(crate) fn unreachable() -> Self {
        let mut sample = Self::of("");
        sample.observed.versions.clear();
        sample
    }

    /// Hostile texts in every place that a cluster or a user can control.
    pub(crate) fn hostile() -> Self {
        let page = hostile::PAGE.map(|(raw, _)| raw);
        let mut sample = Self::of("v1.34.3");
        for name in page {
            let node = sample.node(name, name, &format!("v1.30.1+{name}"), "v1.34.3");
            let role = format!("node-role.kubernetes.io/{name}");
            node.meta.labels = pairs(&[(&role, ""), ("pool", name), ("topology.kubernetes.io/zone", name)]);
            sample.pod(
                "kube-scheduler",
                name,
                &format!("kube-scheduler:v1.34.3-{}", name.replace([':', '/', '@'], "")),
            );
        }
        sample.nodes[1].kubelet_version = Some(page[0].to_owned());
        sample.source.context = Some(page[0].to_owned());
        sample.source.files = page.map(str::to_owned).to_vec();
        sample.source.kubectl_flags = format!(" --context '{}'", page[3]);
        sample.observed.leases = refused(page[4], page[2]);
        sample.with(|options| {
            let assumed = options.assume(&format!("node/{}=1.31", page[2])).unwrap();
            assumed.exclude(&format!("node/{}", page[8])).unwrap()
        })
    }

    /// Nodes in pools of a hundred, whose kubelets are all too old for 1.37.
    pub(crate) fn large(nodes: usize) -> Self {
        let mut sample = Self::of("v1.34.3");
        for number in 0..nodes {
            let pool = format!("pool-{:02}", number / 100);
            let kubelet = if number % 1_000 == 7 { "v1.31.6" } else { "v1.33.3" };
            sample.node(&format!("{pool}-{:03}", number % 100), &pool, kubelet, "v1.34.3");
        }
        sample
    }
}

pub(crate) fn ready() -> Judgement {
    Sample::ready().to("1.37")
}

pub(crate) fn blocked() -> Judgement {
    Sample::blocked().to("1.37")
}

pub(crate) fn unknown() -> Judgement {
    Sample::unknown().to("1.37")
}

pub(crate) fn unreachable() -> Judgement {
    Sample::unreachable().to("next")
}

pub(crate) fn hostile() -> Judgement {
    Sample::hostile().to("1.37")
}

/// A patch of the running minor: no hops and no columns.
pub(crate) fn patch() -> Judgement {
    Sample::ready().to("1.36.5")
}

/// Three kube-apiservers, one of them a minor newer and one that emulates.
fn mid_upgrade() -> Judgement {
    let mut sample = Sample::ready();
    sample.control_plane("cp-2", ["v1.37.0", "v1.36.2", "v1.36.2"]);
    sample.emulate("cp-2", "1.36");
    sample.control_plane("cp-3", ["v1.37.0", "v1.37.0", "v1.36.2"]);
    sample.pod("cloud-controller-manager", "cp-1", "vendor-manager:v2.9.1");
    sample.to("1.37")
}

/// A plan with a step of every kind, which ends at an obstacle.
pub(crate) fn every_step() -> Judgement {
    let mut sample = Sample::of("v1.34.3");
    sample.observed.versions[0].emulation = Some(("1".to_owned(), "33".to_owned()));
    sample.control_plane("cp-1", ["v1.34.3", "v1.33.4", "v1.32.4"]);
    sample.emulate("cp-1", "1.33");
    sample
        .node("gpu-a-7", "gpu", "v1.32.6", "v1.31.2")
        .runtime_version = Some("containerd://1.7.27".to_owned());
    sample.node("fargate-ip-10-0-0-1", "-", "v1.31.1", "-").ready = Some("False".to_owned());
    sample.node("web-9", "web", "", "-");
    sample.pod("kube-proxy", "web-9", "kube-proxy:v1.32.1").meta.owner = Some(Owner::new("Node", "web-9"));
    sample.to("1.37")
}

/// A pool at another minor, and an excluded node.
pub(crate) fn hypothetical() -> Judgement {
    let mut sample = Sample::ready();
    sample.node("db-1", "db", "v1.32.0", "-");
    let sample = sample.with(|it| it.assume("pool/web=1.36").unwrap().exclude("node/db-1").unwrap());
    sample.to("1.37")
}

/// Without a target: today's state and a preview, from a dump that is some days old.
pub(crate) fn today() -> Judgement {
    let mut sample = Sample::blocked().with(|it| it.allow_incomplete(true));
    sample.source = Source::of(Mode::Files);
    sample.source.files = vec!["nodes.json".to_owned(), "pods.json".to_owned()];
    sample.source.skipped = 3;
    sample.source.captured_at = Some("2026-01-02T03:04:05Z".to_owned());
    sample.source.age_seconds = Some(3 * 86_400);
    sample.source.locations = vec![Location::new("node/gpu-a-7", "nodes.json", 12)];
    sample.today()
}
