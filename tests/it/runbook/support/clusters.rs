//! Small clusters of every platform, as dumps, and their runbooks.

use std::process::{Command, Output};

use serde_json::Value;

use crate::support::objects::{self, Object};

#[derive(Clone)]
pub(crate) struct Cluster {
    pub(crate) server: String,
    pub(crate) nodes: Vec<Node>,
    /// The name and the image of a kube-proxy DaemonSet with a pod on every node.
    pub(crate) kube_proxy: Option<(String, String)>,
    /// Whether the control-plane nodes have the static pods of kubeadm.
    is_kubeadm: bool,
    has_static_pods: bool,
    apiserver_argument: Option<&'static str>,
    /// Those of these pods that run another version than the server: component, node and version.
    pub(crate) differing: Vec<[&'static str; 3]>,
}

#[derive(Clone)]
pub(crate) struct Node {
    pub(crate) name: String,
    pub(crate) version: String,
    pub(crate) json: Value,
}

const CONTROL_PLANE: &str = "node-role.kubernetes.io/control-plane";

pub(crate) fn node(name: &str, version: &str) -> Node {
    Node {
        name: name.to_owned(),
        version: version.to_owned(),
        json: objects::node(name, version)
            .label("kubernetes.io/os", "linux")
            .with("/status/nodeInfo/osImage", "Ubuntu 24.04 LTS".into())
            .json,
    }
}

/// `NAME-1` and so on, with the label `key=NAME`.
pub(crate) fn pool(key: &str, name: &str, size: usize, version: &str) -> Vec<Node> {
    (1..=size)
        .map(|it| node(&format!("{name}-{it}"), version).label(key, name))
        .collect()
}

impl Node {
    pub(crate) fn label(mut self, key: &str, value: &str) -> Self {
        self.json["metadata"]["labels"][key] = value.into();
        self
    }

    pub(crate) fn annotation(mut self, key: &str, value: &str) -> Self {
        self.json["metadata"]["annotations"][key] = value.into();
        self
    }

    pub(crate) fn control_plane(self) -> Self {
        self.label(CONTROL_PLANE, "")
    }

    pub(crate) fn system(mut self, os_image: &str) -> Self {
        self.json["status"]["nodeInfo"]["osImage"] = os_image.into();
        self
    }

    pub(crate) fn provider(mut self, id: &str) -> Self {
        self.json["spec"]["providerID"] = id.into();
        self
    }

    pub(crate) fn windows(mut self) -> Self {
        self.json["status"]["nodeInfo"]["operatingSystem"] = "windows".into();
        self.label("kubernetes.io/os", "windows")
            .system("Windows Server 2025 Datacenter")
    }

    pub(crate) fn cordoned(mut self) -> Self {
        self.json["spec"]["unschedulable"] = true.into();
        self
    }

    /// A machine of Cluster API.
    pub(crate) fn owned(self, kind: &str, name: &str) -> Self {
        self.annotation("cluster.x-k8s.io/cluster-name", "prod")
            .annotation("cluster.x-k8s.io/owner-kind", kind)
            .annotation("cluster.x-k8s.io/owner-name", name)
    }
}

pub(crate) fn cluster(server: &str, nodes: impl IntoIterator<Item = Node>) -> Cluster {
    Cluster {
        server: server.to_owned(),
        nodes: nodes.into_iter().collect(),
        kube_proxy: None,
        is_kubeadm: false,
        has_static_pods: false,
        differing: Vec::new(),
        apiserver_argument: None,
    }
}

impl Cluster {
    pub(crate) fn kubeadm(mut self) -> Self {
        self.is_kubeadm = true;
        let image = format!("registry.k8s.io/kube-proxy:{}", self.server);
        self.proxied(&image)
    }

    /// The static pods of a control plane, without the annotation of kubeadm.
    pub(crate) fn with_static_pods(mut self) -> Self {
        self.has_static_pods = true;
        self
    }

    pub(crate) fn proxied(mut self, image: &str) -> Self {
        self.kube_proxy = Some(("kube-proxy".to_owned(), image.to_owned()));
        self
    }

    pub(crate) fn with(mut self, nodes: impl IntoIterator<Item = Node>) -> Self {
        self.nodes.extend(nodes);
        self
    }

    pub(crate) fn dump(&self) -> Value {
        let dns = "registry.k8s.io/coredns/coredns:v1.12.0";
        let mut items = vec![objects::pod("coredns-1", &self.nodes[0].name, "coredns", dns)];
        for Node { name, version, json } in &self.nodes {
            items.push(
                Object::from_json(json.clone())
                    .with("/metadata/name", name.as_str().into())
                    .label("kubernetes.io/hostname", name)
                    .with("/status/addresses/0/address", name.as_str().into())
                    .with("/status/nodeInfo/kubeletVersion", version.as_str().into()),
            );
            if let Some((owner, image)) = &self.kube_proxy {
                items.push(objects::kube_proxy_image(name, image).of_daemon_set(owner));
            }
            if (self.is_kubeadm || self.has_static_pods)
                && json["metadata"]["labels"][CONTROL_PLANE].is_string()
            {
                let endpoint = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
                let pods = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map(|component| {
                    let own = self.differing.iter().find(|it| it[..2] == [component, name]);
                    objects::control_plane_pod(component, name, own.map_or(&self.server, |it| it[2]))
                });
                let marked = |pod: Object| {
                    let pod = match self.apiserver_argument {
                        Some(it) => pod.with("/spec/containers/0/args", [it].as_slice().into()),
                        None => pod,
                    };
                    if self.is_kubeadm {
                        pod.annotation(endpoint, "192.0.2.1:6443")
                    } else {
                        pod
                    }
                };
                items.extend(pods.map(marked));
            }
        }
        objects::list(&items)
    }

    /// Runs the program with these words on the dump.
    pub(crate) fn run<'a>(&self, words: impl IntoIterator<Item = &'a str>) -> Output {
        run(&self.dump(), &self.server, words)
    }

    pub(crate) fn printed(&self, words: &str, format: &str) -> String {
        let ran = self.run(words.split(' ').chain(["-o", format]));
        std::assert_matches!(ran.status.code(), Some(0 | 2), "{ran:?}");
        String::from_utf8(ran.stdout).unwrap()
    }

    pub(crate) fn runbook(&self, words: &str) -> Page {
        Page(self.printed(words, "runbook"))
    }

    pub(crate) fn report(&self, words: &str) -> Value {
        serde_json::from_str(&self.printed(words, "json")).unwrap()
    }

    pub(crate) fn plan(&self, words: &str) -> Value {
        self.report(words)["plan"].take()
    }

    pub(crate) fn first_line(&self, words: &str) -> String {
        self.printed(words, "table").lines().next().unwrap().to_owned()
    }
}

pub(crate) fn run<'a>(dump: &Value, server: &str, words: impl IntoIterator<Item = &'a str>) -> Output {
    run_text(&dump.to_string(), server, words)
}

pub(crate) fn run_text<'a>(dump: &str, server: &str, words: impl IntoIterator<Item = &'a str>) -> Output {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"));
    command.args(words).args(["-f", "prod.json"]);
    let text = if command.get_args().any(|word| word == "--each") {
        format!(
            "{dump}\n{}\n",
            serde_json::json!({"serverVersion": {"gitVersion": server}})
        )
    } else {
        command.args(["--server-version", server]);
        format!("{dump}\n")
    };
    std::fs::write(folder.path().join("prod.json"), text).unwrap();
    command
        .current_dir(&folder)
        .env("LC_ALL", "C.UTF-8")
        .output()
        .unwrap()
}

/// A runbook, or a part of one.
pub(crate) struct Page(pub(crate) String);

impl Page {
    /// The text as Markdown shows it: paragraphs and continued commands are on one line.
    pub(crate) fn joined(&self) -> String {
        self.0
            .replace("\\\n", " ")
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
    }

    #[track_caller]
    pub(crate) fn has(&self, text: &str) -> &Self {
        assert!(self.joined().contains(text), "no {text:?} in:\n{}", self.0);
        self
    }

    #[track_caller]
    pub(crate) fn lacks(&self, text: &str) -> &Self {
        assert!(!self.joined().contains(text), "{text:?} in:\n{}", self.0);
        self
    }

    /// Asserts that these texts occur in this order.
    #[track_caller]
    pub(crate) fn has_in_order(&self, texts: &[&str]) -> &Self {
        let joined = self.joined();
        texts
            .iter()
            .fold(joined.as_str(), |rest, text| match rest.split_once(text) {
                Some((_, rest)) => rest,
                None => panic!("no {text:?} at its place in:\n{}", self.0),
            });
        self
    }

    pub(crate) fn steps(&self) -> Vec<Self> {
        let sections = self
            .0
            .split("\n## ")
            .filter(|section| section.starts_with("Step "));
        sections.map(|section| Self(section.to_owned())).collect()
    }

    #[track_caller]
    pub(crate) fn step(&self, number: usize) -> Self {
        let step = self
            .steps()
            .into_iter()
            .find(|step| step.0.starts_with(&format!("Step {number}:")));
        step.unwrap_or_else(|| panic!("no step {number} in:\n{}", self.0))
    }

    /// The code blocks, as a parser of Markdown finds them.
    pub(crate) fn blocks(&self) -> Vec<String> {
        use pulldown_cmark::{Event, Parser, Tag, TagEnd};
        let (mut blocks, mut open) = (Vec::new(), None);
        for event in Parser::new(&self.0) {
            match (event, &mut open) {
                (Event::Start(Tag::CodeBlock(_)), _) => open = Some(String::new()),
                (Event::Text(text), Some(block)) => block.push_str(&text),
                (Event::End(TagEnd::CodeBlock), _) => blocks.extend(open.take()),
                _ => {}
            }
        }
        blocks
    }
}

pub(crate) const NODE_GROUP: &str = "eks.amazonaws.com/nodegroup";
pub(crate) const KARPENTER: &str = "karpenter.sh/nodepool";
pub(crate) const COMPUTE_TYPE: &str = "eks.amazonaws.com/compute-type";
pub(crate) const EKS: &str = "v1.34.1-eks-113cf36";

/// A cluster at 1.34 of the platform with this name.
pub(crate) fn of(platform: &str) -> Cluster {
    let plain = "v1.34.3";
    let pooled = |key: &str, version: &str| cluster(version, pool(key, "a", 2, version));
    let hosts = |version: &str| {
        let servers = (1..=3).map(|it| node(&format!("cp-{it}"), version).control_plane());
        cluster(
            version,
            servers.chain([node("w-1", version), node("w-2", version)]),
        )
    };
    let each = |mut cluster: Cluster, change: &dyn Fn(Node) -> Node| {
        cluster.nodes = cluster.nodes.into_iter().map(change).collect();
        cluster
    };
    let is_server = |node: &Node| node.name.starts_with("cp-");
    let red_hat = |node: Node| node.label("node.openshift.io/os_id", "rhcos");
    let ibm = "ibm-cloud.kubernetes.io/worker-pool-name";
    let kube_proxy = "registry.k8s.io/kube-proxy:v1.34.3";
    match platform {
        "eks" => pooled(NODE_GROUP, EKS).proxied("registry.example/eks/kube-proxy:v1.34.0-eksbuild.2"),
        "eks-self-managed" => pooled("alpha.eksctl.io/nodegroup-name", EKS),
        "eks-auto" => each(pooled(KARPENTER, EKS), &|node| node.label(COMPUTE_TYPE, "auto")),
        "eks-anywhere" => hosts("v1.34.3-eks-1234567").kubeadm(),
        "fargate" => cluster(
            EKS,
            ["fargate-ip-1", "fargate-ip-2"].map(|it| node(it, EKS).label(COMPUTE_TYPE, "fargate")),
        ),
        "karpenter" => pooled(KARPENTER, EKS),
        "gke" => pooled("cloud.google.com/gke-nodepool", "v1.34.1-gke.1200"),
        "autopilot" => each(of("gke"), &|node| Node {
            name: format!("gk3-{}", node.name),
            ..node
        }),
        "aks" => pooled("kubernetes.azure.com/agentpool", plain).proxied(kube_proxy),
        "aks-auto" => each(pooled(KARPENTER, plain), &|node| {
            node.label("kubernetes.azure.com/cluster", "MC_x")
        }),
        "oke" => each(cluster(plain, [node("oke-1", plain)]), &|node| {
            node.annotation(
                "oci.oraclecloud.com/node-pool-id",
                "ocid1.nodepool.oc1.iad.example",
            )
        }),
        "doks" => pooled("doks.digitalocean.com/node-pool", plain).proxied(kube_proxy),
        "lke" => pooled("lke.linode.com/pool-id", plain).proxied(kube_proxy),
        "kapsule" => pooled("k8s.scaleway.com/pool-name", plain),
        "iks" => pooled(ibm, "v1.34.3+IKS"),
        "roks" => each(pooled(ibm, plain), &|node| {
            red_hat(node).label("node-role.kubernetes.io/master", "")
        }),
        "ack" => pooled("alibabacloud.com/nodepool-id", "v1.34.1-aliyun.1").proxied(kube_proxy),
        "gardener" => pooled("worker.gardener.cloud/pool", plain).proxied(kube_proxy),
        "hypershift" => each(pooled("hypershift.openshift.io/nodePool", plain), &red_hat),
        "openshift" => each(hosts(plain), &red_hat),
        "kops" => each(hosts(plain), &|node| {
            let group = if is_server(&node) {
                "control-plane-a"
            } else {
                "nodes-a"
            };
            node.label("kops.k8s.io/instancegroup", group)
        }),
        "kops-by-role" => each(hosts(plain), &|node| {
            if is_server(&node) {
                node.label("kops.k8s.io/kops-controller-pki", "")
            } else {
                node.label("node-role.kubernetes.io/node", "")
            }
        }),
        "cluster-api" => each(hosts(plain).kubeadm(), &|node| {
            if is_server(&node) {
                node.owned("KubeadmControlPlane", "prod-cp")
            } else {
                node.owned("MachineSet", "prod-md-0-x7k2p")
            }
        }),
        "k0s" => cluster(
            "v1.34.3+k0s",
            [node("w-1", "v1.34.3+k0s"), node("w-2", "v1.34.3+k0s")],
        ),
        "k3s" => hosts("v1.34.3+k3s1"),
        "rke2" => hosts("v1.34.3+rke2r1"),
        "rancher" => each(of("rke2"), &|node| node.label("rke.cattle.io/machine", "0a1b")),
        "harvester" => each(of("rancher"), &|node| {
            node.label("harvesterhci.io/managed", "true")
        }),
        "talos" => each(hosts(plain).proxied(kube_proxy), &|node| {
            node.system("Talos (v1.14.0)")
        }),
        "kubeadm" => hosts(plain).kubeadm(),
        "kubespray" => Cluster {
            apiserver_argument: Some("--client-ca-file=/etc/kubernetes/ssl/ca.crt"),
            ..of("kubeadm")
        },
        "minikube" => each(of("kubeadm"), &|node| node.label("minikube.k8s.io/name", "demo")),
        "kind" => each(of("kubeadm"), &|node| node.provider("kind://docker/demo/node")),
        "unknown" => hosts(plain).proxied(kube_proxy),
        _ => panic!("no platform {platform}"),
    }
}

pub(crate) const MANAGED: [&str; 18] = [
    "eks",
    "eks-self-managed",
    "eks-auto",
    "fargate",
    "karpenter",
    "gke",
    "autopilot",
    "aks",
    "aks-auto",
    "oke",
    "doks",
    "lke",
    "kapsule",
    "iks",
    "roks",
    "ack",
    "gardener",
    "hypershift",
];

pub(crate) const SELF_MANAGED: [&str; 14] = [
    "eks-anywhere",
    "openshift",
    "kops",
    "kops-by-role",
    "cluster-api",
    "k0s",
    "k3s",
    "rke2",
    "rancher",
    "harvester",
    "talos",
    "kubeadm",
    "kubespray",
    "unknown",
];

/// The programs that their blocks call, besides `ssh`. Tests that run a block put a function in place of each.
#[cfg(unix)] // Only those tests use it, and they need a shell.
pub(crate) const PROGRAMS: &[&str] = &[
    "kubectl",
    "aws",
    "gcloud",
    "az",
    "kops",
    "talosctl",
    "k0sctl",
    "scw",
    "sed",
    "ansible-playbook",
    "grep",
];

/// The runbooks of every platform for one minor, for three, for a patch of either kind, and for a rollback, each with a name.
pub(crate) fn all_runbooks() -> &'static [(String, Page)] {
    static ALL: std::sync::LazyLock<Vec<(String, Page)>> = std::sync::LazyLock::new(|| {
        let questions = [
            "--target 1.35 --finish-nodes",
            "--target 1.37 --finish-nodes",
            "--target 1.34.9 --finish-nodes",
            "--target 1.35.9 --finish-nodes",
            "--rollback",
        ];
        let platforms = MANAGED.into_iter().chain(SELF_MANAGED);
        let asked = platforms.flat_map(|platform| questions.map(|words| (platform, words)));
        asked
            .map(|(platform, words)| (format!("{platform} {words}"), of(platform).runbook(words)))
            .collect()
    });
    &ALL
}
