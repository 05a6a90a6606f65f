//! The commands of each manager, and the notes where a platform does something else than the plan says.

use kubectl_skew::inventory::observed::Observed;
use kubectl_skew::report::Source;
use kubectl_skew::run_flags::{Flag, RunFlags};
use kubectl_skew::{Format, Options, Snapshot, judge};

use super::clusters::{EKS, KARPENTER, NODE_GROUP, Page, cluster, node, of, pool};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn each_pool_of_eks_gets_the_procedure_of_its_own_manager() {
    let old = "v1.31.1-eks-1";
    let templated = node("t-1", old)
        .label(NODE_GROUP, "t")
        .label("eks.amazonaws.com/sourceLaunchTemplateId", "lt-0a");
    let pools = [
        pool(NODE_GROUP, "gpu", 2, old),
        pool(KARPENTER, "spot", 1, old),
        pool("alpha.eksctl.io/nodegroup-name", "own", 1, old),
    ];
    let page = cluster(EKS, pools.concat())
        .with([templated])
        .runbook("--target 1.35");
    let step = page.step(1);
    step.has_in_order(&[
        "**Pool gpu**: 2 nodes, 1.31 → 1.34, needed before 1.35",

        r#": "${CLUSTER:?}" "${CONTEXT:?}" && aws eks update-nodegroup-version --cluster-name "$CLUSTER" --nodegroup-name gpu --kubernetes-version 1.34 &&"#,
        r#"kubectl skew wait pool/gpu=1.34 --context "$CONTEXT" && aws eks wait nodegroup-active"#,
        "**Pool own**",
        "no label of a managed node group",
        "**Pool spot**",
        "Karpenter replaces", "**Pool t**"]);
    page.has_in_order(&[
        "## If a step fails",
        "**EKS refuses to skip minor versions.** Plan again with `--node-step one`.",
        "refuses `--kubernetes-version` for `t`",
        "--launch-template id=lt-0a,version=NUMBER",
    ]);
    step.lacks("--nodegroup-name own").lacks("--nodegroup-name spot");
}

#[test]
fn the_managed_services_and_installers_have_their_commands() {
    for (platform, commands) in [
        (
            "eks",
            &[
                "update-cluster-version",
                "wait control-plane=1.35",
                "wait cluster-active",
                r#"--addon-version "$KUBE_PROXY_1_35" --resolve-conflicts PRESERVE"#,
            ][..],
        ),
        (
            "gke",
            &[
                "soak",
                "--master --cluster-version 1.35",
                "--node-pool a --timeout",
            ],
        ),
        (
            "aks",
            &[
                "--kubernetes-version 1.35 --control-plane-only",
                "daemonset/kube-proxy=1.35",
                "nodepool upgrade",
            ],
        ),
        (
            "kops",
            &[
                r#"--set "spec.kubernetesVersion=1.35.$PATCH_1_35""#,
                "--instance-group nodes-a --yes",
                "## Afterwards",
                "--prune --yes",
            ],
        ),
        (
            "kubeadm",
            &[
                "Kubernetes 1.35 package repository",
                "ssh cp-1 sudo kubeadm upgrade apply",
                "control-plane,node/cp-1=1.35",
                "ssh cp-2 sudo kubeadm upgrade node",
            ],
        ),
        (
            "unknown",
            &[
                "wait control-plane=1.35",
                r#"set image daemonset/kube-proxy "kube-proxy=registry.k8s.io/kube-proxy:v1.35.$PATCH_1_35""#,
            ],
        ),
        (
            "oke",
            &["OKE", "node pool `ocid1.nodepool.oc1.iad.example`", "OKE image"],
        ),
        (
            "roks",
            &[
                "ibmcloud oc cluster master update",
                "**Pool a**",
                "ibmcloud oc worker replace",
            ],
        ),
        ("doks", &["1.35.PATCH-do.N"]),
        ("ack", &["1.35.PATCH-aliyun.N", "next_version"]),
        ("eks-anywhere", &["`aws eks` does not manage it"]),
    ] {
        of(platform).runbook(FINISH).has_in_order(commands);
    }
    of("eks-anywhere").runbook(FINISH).lacks("Amazon EKS offers");
}

#[test]
fn a_worker_of_kubeadm_is_upgraded_in_the_documented_order() {
    of("kubeadm").runbook(FINISH).step(2).has_in_order(&[
        "for node in w-1 w-2; do",
        "apt-get install -y --allow-change-held-packages kubeadm='1.35.$PATCH_1_35-*'",
        "kubeadm upgrade node",
        "kubectl drain",
        "apt-get install -y --allow-change-held-packages kubelet='1.35.$PATCH_1_35-*'",
        "systemctl restart kubelet",
        r#"kubectl skew wait "node/$node=1.35""#,
        "kubectl uncordon",
    ]);
}

#[test]
fn hosts_that_differ_get_blocks_of_their_own() {
    let version = "v1.34.3";
    let others = [
        node("x-held", version).cordoned(),
        node("x-rocky", version).system("Rocky Linux 9.4 (Blue Onyx)"),
        node("x-suse", version).system("openSUSE Leap 15.6"),
        node("x-win", version).windows(),
    ];
    let step = of("kubeadm").with(others).runbook(FINISH).step(2);
    let block = |name: &str| {
        Page(
            step.blocks()
                .into_iter()
                .find(|block| block.contains(name))
                .unwrap(),
        )
    };
    block("x-held").has("kubectl drain x-held").lacks("uncordon");
    block("x-rocky").has("yum install").lacks("apt");
    block("x-suse").has("kubeadm upgrade node").lacks("install");
    block("x-win").has("kubectl uncordon x-win").lacks("ssh");
}

#[test]
fn a_server_with_only_etcd_follows_the_other_servers_in_their_step() {
    let etcd = node("a-etcd", "v1.34.3+rke2r1").label("node-role.kubernetes.io/etcd", "true");
    let page = of("rke2").with([etcd]).runbook("--target 1.35");
    page.step(1).has_in_order(&[
        "wait node/cp-1=1.35",
        "wait node/cp-3=1.35",
        "ssh a-etcd sudo systemctl restart rke2-server",
        "node/a-etcd=1.35",
    ]);
}

#[test]
fn a_command_without_a_version_says_where_it_goes() {
    let page = of("kops").runbook("--target 1.36 --finish-nodes --node-step one");
    page.step(3)
        .has("always goes to the version of the control plane, 1.36")
        .has("wait pool/nodes-a=1.36");
    page.step(4).has("Only wait").lacks("kops ");
    of("cluster-api")
        .runbook("--target 1.36 --node-step one")
        .step(3)
        .has("always goes to")
        .has("to a version of 1.36");
}

#[test]
fn a_command_for_a_whole_group_says_which_other_nodes_it_takes() {
    let nodes = pool(NODE_GROUP, "a", 3, "v1.32.1-eks-1");
    let cluster = cluster(EKS, nodes).with([node("a-old", "v1.31.1-eks-1").label(NODE_GROUP, "a")]);
    let page = cluster.runbook("--target 1.35 --whole-pools=false");
    page.step(1)
        .has("1 of 4 nodes")
        .has("This step also replaces 3 nodes: pool a")
        .has("also replaces 3 more nodes")
        .has("wait pool/a=1.34");
}

#[test]
fn another_pool_label_changes_neither_the_node_group_nor_its_wait() {
    let nodes = pool(NODE_GROUP, "a", 2, "v1.31.1-eks-1")
        .into_iter()
        .map(|it| it.label("team", "ml"));
    let page = cluster(EKS, nodes)
        .with(pool(NODE_GROUP, "b", 1, EKS))
        .runbook("--target 1.35 --pool-label team --exclude pool/b");
    page.step(1)
        .has("**Pool ml**")
        .has("--nodegroup-name a ")
        .has("wait eks.amazonaws.com/nodegroup=a=1.34 --pool-label");
    page.has("pool/b");
}

#[test]
fn limits_of_the_tools_are_said_in_the_step() {
    let old = "v1.26.9";
    let kubeadm = cluster(old, [node("cp", old).control_plane(), node("w", old)])
        .kubeadm()
        .runbook("--target 1.28 --finish-nodes=false");
    kubeadm.step(1).lacks("--policy kubeadm");
    kubeadm.step(2).has("--policy kubeadm");
    let talos = of("talos")
        .proxied("registry.k8s.io/kube-proxy:v1.33.1")
        .runbook("--target 1.35");
    talos
        .has("upgrade-k8s --from ")
        .has("kube-proxy is behind")
        .has("daemonset/kube-proxy=1.35");
    let version = "v1.28.15-aliyun.1";
    let ack =
        cluster(version, pool("alibabacloud.com/nodepool-id", "a", 1, version)).runbook("--target 1.30");
    ack.step(1)
        .has("only even minor versions")
        .has("`1.30.PATCH-aliyun.N`");
    ack.lacks("1.29.PATCH");
}

#[test]
fn lke_and_doks_move_kube_proxy_with_the_control_plane() {
    for platform in ["lke", "doks"] {
        assert_eq!(
            of(platform).plan("--target 1.37 --finish-nodes")["kubeProxyUpdates"],
            0
        );
    }
}

#[test]
fn an_image_whose_next_tag_is_unknown_gets_an_instruction() {
    let vendor = of("unknown")
        .proxied("registry.example/kube-proxy:v1.34.3-vendor.7")
        .runbook(FINISH);
    vendor.has("its build for 1.35").lacks("set image");
}

#[test]
fn a_pool_whose_image_ends_gets_the_remedy_in_place_of_the_command() {
    let version = "v1.32.9-eks-1";
    let old = pool(NODE_GROUP, "al2", 1, version)
        .into_iter()
        .map(|it| it.system("Amazon Linux 2"));
    let new = pool(NODE_GROUP, "new", 1, version)
        .into_iter()
        .map(|it| it.system("Amazon Linux 2023.9"));
    let (cluster, words) = (cluster(version, old.chain(new)), "--target 1.33 --finish-nodes");
    let order = [
        "**Risk**",
        "Amazon Linux 2",
        "**Pool al2**",
        "wait nodes=1.33 --exclude pool/new",
        "--nodegroup-name new",
    ];
    cluster
        .runbook(words)
        .step(2)
        .has_in_order(&order)
        .lacks("--nodegroup-name al2");
    assert!(!cluster.plan(words).to_string().contains("--nodegroup-name al2"));
}

/// The runbook of the cluster for a live read with this context.
fn live(context: &str, typed: Option<(Flag, &str)>) -> Page {
    let dump = format!(
        r#"{{"kind": "List", "items": [{{"kind": "Node", "apiVersion": "v1", "status": {{"nodeInfo": {{"kubeletVersion": "{EKS}"}}}},
        "metadata": {{"name": "a-1"}}}}, {{"kind": "Pod", "apiVersion": "v1", "metadata": {{"name": "kube-proxy-a", "namespace": "kube-system"}},
        "status": {{"phase": "Running"}}, "spec": {{"nodeName": "a-1", "containers": [{{"name": "kube-proxy", "image": "kube-proxy:v1.34.1"}}]}}}}]}}"#
    );
    let options = Options::new().target("1.35".parse().unwrap()).server_version(EKS);
    let observed = Observed {
        told_version: Some(EKS.to_owned()),
        ..crate::support::fixtures::observed(dump)
    };
    let mut connection = RunFlags::default();
    if let Some((flag, value)) = typed {
        connection.add(flag, [value]);
    }
    let mut source = Source::connected_with(connection);
    source.context = Some(context.to_owned());
    let report = judge(Snapshot::from_observed(observed, source, &options), &options).unwrap();
    let mut out = Vec::new();
    report.write(Format::Runbook, &mut out).unwrap();
    Page(String::from_utf8(out).unwrap())
}

#[test]
fn what_a_live_context_shows_is_filled_in() {
    let arn = "arn:aws:eks:eu-west-1:111122223333:cluster/prod";
    live(arn, None)
        .has("update-cluster-version --name prod --kubernetes-version 1.35 --region eu-west-1")
        .has(&format!("wait control-plane=1.35 --context {arn} &&"))
        .lacks("$");
    live("my prod", Some((Flag::As, "ann")))
        .has("wait control-plane=1.35 --as ann --context 'my prod'")
        .has("$CLUSTER");
    live("prod", Some((Flag::Context, "prod"))).has("wait control-plane=1.35 --context prod &&");
}
