//! On random clusters, each flag and waiver that STOP prints is followed as an operator would follow it.

use proptest::prelude::*;
use regex_lite::Regex;

use super::risks::{kubeadm_at, of};
use super::ways_on::with_only_digest;
use crate::cli::risks::Dump;
use crate::support::objects::{Object, control_plane_pod, kube_proxy, kube_proxy_image, node};
use crate::support::random;

/// The minor of today's control plane. It is the last with Amazon Linux 2.
const TODAY: u16 = 32;
/// How many minor versions a kubelet or kube-proxy may be behind.
const LIMIT: u16 = 3;
const SKIP: &str = "- {key: version-skew/upgrade-path, until: 2999-01-01}\n";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Platform {
    Kubeadm,
    Aks,
    Eks,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Oddity {
    None,
    NotReady,
    Deleted,
    Virtual,
    /// Its kube-proxy has only a digest.
    Digest,
    /// Karpenter runs it with Amazon Linux 2.
    Karpenter,
}

#[derive(Clone, Debug)]
struct Cluster {
    platform: Platform,
    /// The minor of each worker's kubelet.
    workers: Vec<(u16, Oddity)>,
    /// The minor of kube-proxy.
    proxy: u16,
    /// On kubeadm: whether the images of the control plane have only digests.
    has_digests: bool,
    /// On kubeadm: whether one kube-apiserver has the next minor.
    is_under_way: bool,
}

fn clusters() -> impl Strategy<Value = Cluster> {
    let platform = prop::sample::select(&[Platform::Kubeadm, Platform::Aks, Platform::Eks][..]);
    let odd = [
        Oddity::NotReady,
        Oddity::Deleted,
        Oddity::Virtual,
        Oddity::Digest,
        Oddity::Karpenter,
    ];
    let oddity = prop_oneof![Just(Oddity::None), prop::sample::select(odd.to_vec())];
    let workers = prop::collection::vec((prop_oneof![Just(TODAY), TODAY - 4..=TODAY], oddity), 1..5);
    let rare = || prop::bool::weighted(0.2);
    (platform, workers, TODAY - 2..=TODAY, rare(), rare()).prop_map(
        |(platform, workers, proxy, has_digests, is_begun)| Cluster {
            platform,
            workers,
            proxy: if platform == Platform::Eks { proxy } else { TODAY },
            has_digests,
            is_under_way: is_begun && !has_digests && platform == Platform::Kubeadm,
        },
    )
}

impl Cluster {
    fn version(&self, minor: u16) -> String {
        let suffix = if self.platform == Platform::Eks {
            "-eks-1"
        } else {
            ""
        };
        format!("v1.{minor}.3{suffix}")
    }

    fn worker(&self, number: usize) -> Vec<Object> {
        let ((minor, oddity), name) = (self.workers[number], format!("w-{number}"));
        let own = node(&name, &self.version(minor));
        let own = match self.platform {
            Platform::Kubeadm => own,
            Platform::Aks => own.label("kubernetes.azure.com/agentpool", &format!("p{number}")),
            Platform::Eks if oddity == Oddity::Karpenter => (own
                .label("karpenter.sh/nodepool", &format!("p{number}")))
            .with("/status/nodeInfo/osImage", "Amazon Linux 2".into()),
            Platform::Eks => own.eks_pool(&format!("p{number}")),
        };
        let proxy = kube_proxy(&name, &format!("v1.{}.3", self.proxy));
        match oddity {
            Oddity::None | Oddity::Karpenter => vec![own, proxy],
            Oddity::NotReady => vec![own.switched_off(), proxy],
            Oddity::Deleted => vec![own.switched_off().terminating(), proxy],
            Oddity::Virtual => vec![own.label("type", "virtual-kubelet")],
            Oddity::Digest => vec![
                own,
                kube_proxy_image(&name, &format!("registry.k8s.io/kube-proxy@sha256:{:064x}", 7)),
            ],
        }
    }

    fn dump(&self) -> Dump {
        let today = self.version(TODAY);
        let mut objects = Vec::new();
        if self.platform == Platform::Kubeadm {
            objects.extend(
                kubeadm_at(&today, "3.6.6", |it| it)
                    .into_iter()
                    .map(|it| match it.name() {
                        _ if self.has_digests => with_only_digest(it),
                        "kube-apiserver-cp-3" if self.is_under_way => {
                            control_plane_pod("kube-apiserver", "cp-3", &self.version(TODAY + 1))
                        }
                        _ => it,
                    }),
            );
        }
        objects.extend((0..self.workers.len()).flat_map(|it| self.worker(it)));
        of(&today, objects)
    }

    /// The minors that are still checked with these flags, and that the control plane upgrade does not change.
    fn minors_that_stay(&self, flags: &str) -> Vec<u16> {
        let checked = self.workers.iter().enumerate().filter(|(number, (_, oddity))| {
            *oddity != Oddity::Virtual && !flags.contains(&format!("node/w-{number}"))
        });
        let minors = checked.flat_map(|(_, &(kubelet, oddity))| {
            let is_known = oddity != Oddity::Digest || flags.contains("--assume kube-proxy");
            [
                Some(kubelet),
                (self.platform == Platform::Eks && is_known).then_some(self.proxy),
            ]
        });
        minors.flatten().collect()
    }
}

/// What an operator has typed and saved so far.
#[derive(Clone, Debug)]
struct Run {
    target: u16,
    flags: String,
    waivers: String,
}

impl Run {
    /// Each cause of STOP with the text below it. Empty for GO.
    fn causes(&self, dump: &Dump) -> Vec<(String, String)> {
        let file = dump.write(
            "waivers.yaml",
            if self.waivers.is_empty() {
                "[]"
            } else {
                &self.waivers
            },
        );
        let ran = dump.run(&format!(
            "-t 1.{} --preflight --accept {file} {}",
            self.target, self.flags
        ));
        if ran.code == Some(0) {
            return Vec::new();
        }
        assert_eq!(ran.code, Some(2), "{self:?}: {}", ran.stderr);
        let cause = Regex::new(r"(?m)^  (\S.*)\n((?:    .*\n)+)").unwrap();
        let found = Vec::from_iter(
            cause
                .captures_iter(&ran.stdout)
                .map(|it| (it[1].to_owned(), it[2].to_owned())),
        );
        assert!(!found.is_empty(), "{self:?}: {}", ran.stdout);
        found
    }

    /// The runs to which the text of one cause leads.
    fn ways_on(&self, text: &str, cluster: &Cluster) -> Vec<Self> {
        let all = |pattern: &str| {
            let pattern = Regex::new(pattern).unwrap();
            Vec::from_iter(pattern.captures_iter(text).map(|it| it.get(1).unwrap().as_str()))
        };
        let flags =
            all(r"(--exclude node/\S+|--assume \S+|--finish-nodes=false|--allow-incomplete)").join(" ");
        let flags = flags.replace("kube-proxy=1.NN", &format!("kube-proxy=1.{}", cluster.proxy));
        let named = all(r"accept (\S+) with a waiver").into_iter();
        let named = named.map(|key| format!("- {{key: {key}, until: 2999-01-01}}\n"));
        let waivers = all(r"(- \{key: .*\n)").concat() + &String::from_iter(named);
        let mut runs = Vec::from_iter(all(r"--target 1\.(\d+)").into_iter().map(|it| Self {
            target: it.parse().unwrap(),
            ..self.clone()
        }));
        runs.extend((!flags.is_empty() || !waivers.is_empty()).then(|| Self {
            target: self.target,
            flags: format!("{} {}", self.flags, flags.replace("1.NN", &format!("1.{TODAY}"))),
            waivers: self.waivers.clone() + &waivers,
        }));
        runs
    }

    /// Follows each way on, and from the last one all further ones.
    fn follow(&self, causes: &[(String, String)], cluster: &Cluster, dump: &Dump) {
        let mut last = None;
        for (cause, text) in causes {
            for next in self.ways_on(text, cluster) {
                let left = next.causes(dump);
                assert!(left.iter().all(|it| it.0 != *cause), "{next:?} leaves: {cause}");
                next.assert_safe_if_go(&left, cluster);
                last = Some((next, left));
            }
        }
        if let Some((next, left)) = last {
            next.follow(&left, cluster, dump);
        }
    }

    fn assert_safe_if_go(&self, causes: &[(String, String)], cluster: &Cluster) {
        let is_too_old = |minor: &u16| minor + LIMIT < self.target;
        let is_unsafe = !cluster.is_under_way && cluster.minors_that_stay(&self.flags).iter().any(is_too_old);
        assert!(!(causes.is_empty() && is_unsafe), "{self:?} gives GO");
    }
}

proptest! {
    #![proptest_config(random::config(150))]

    #[test]
    fn each_way_on_ends_its_cause_and_leaves_no_node_too_old(cluster in clusters(), ahead in 1..=4_u16, skips: bool) {
        let waivers = if skips { SKIP } else { "" }.to_owned();
        let (dump, first) = (cluster.dump(), Run { target: TODAY + ahead, flags: String::new(), waivers });
        let causes = first.causes(&dump);
        first.assert_safe_if_go(&causes, &cluster);
        first.follow(&causes, &cluster, &dump);
    }
}
