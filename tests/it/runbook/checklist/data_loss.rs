//! The warnings on what an upgrade erases, resets or uninstalls. Each stands once, before the change that it concerns.

use crate::runbook::support::clusters::{MANAGED, Page, SELF_MANAGED, all_runbooks, cluster, node, of};

const DISKS: &str = "`hostPath`";
const ADD_ONS: [&str; 5] = [
    "The CoreDNS Deployment",
    "the Corefile, if close to the default",
    "the `kube-dns` Service",
    "The kube-proxy DaemonSet",
    "`server` in the `kube-proxy` ConfigMap",
];
const RESTORE: &str = "estore lost edits";
const CHARTS: &str = "[`failurePolicy`](https://docs.rke2.io/add-ons/helm)";

#[track_caller]
fn warns(page: &Page, warning: &str, change: &str) {
    assert_eq!(page.0.matches(warning).count(), 1, "{}", page.0);
    assert!(page.0.find(warning) < page.0.find(change), "{}", page.0);
}

#[test]
fn disks_are_named_directly_after_the_owner_in_every_runbook_with_a_step() {
    for (name, page) in all_runbooks() {
        let is_said = !page.steps().is_empty();
        assert_eq!(
            page.0.matches(DISKS).count(),
            usize::from(is_said),
            "{name}:\n{}",
            page.0
        );
        let mut items = page
            .0
            .split("\n  - ")
            .skip_while(|it| !it.contains("If a tool owns"));
        assert_eq!(
            items.nth(1).is_some_and(|it| it.contains(DISKS)),
            is_said,
            "{name}"
        );
    }
}

#[test]
fn disks_are_named_even_if_the_plan_moves_no_node() {
    warns(&of("karpenter").runbook("-t 1.35"), DISKS, "pinned alias");
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        for words in ["-t 1.35", "-t 1.34.9"] {
            let page = of(platform).runbook(words);
            warns(&page, DISKS, "## Step 1");
            page.has("Unless your nodes keep their disks");
        }
    }
}

#[test]
fn a_runbook_without_a_step_does_not_name_disks() {
    for (platform, words, text) in [
        ("kubeadm", "-t 1.34", "Verify the whole cluster"),
        ("aks", "-t 1.34", "Verify the whole cluster"),
        ("aks", "--rollback", "does not offer a rollback"),
    ] {
        of(platform)
            .runbook(words)
            .has(text)
            .lacks("## Step")
            .lacks(DISKS);
    }
}

#[test]
fn a_tool_may_replace_nodes_even_if_the_plan_moves_none() {
    let nodes = "may also upgrade or replace nodes, even without a drain";
    for (name, page) in all_runbooks() {
        let times = page.joined().matches(nodes).count();
        assert_eq!(times, usize::from(!page.steps().is_empty()), "{name}");
    }
    of("eks-self-managed")
        .runbook("-t 1.35")
        .has_in_order(&["If a tool owns", "Preview its changes", nodes, "## Step 1"])
        .lacks("node upgrades");
}

#[test]
fn only_the_drain_of_kubectl_is_said_to_stop_at_local_data() {
    let others = "Platforms and tools may override PDBs, delete `emptyDir` data and pods without a controller, or skip the drain.";
    let own = "They stop at pods with `emptyDir` data";
    for platform in ["kops", "cluster-api", "openshift", "eks"] {
        of(platform)
            .runbook("-t 1.35 --finish-nodes")
            .has_in_order(&[others, "## Step 1"])
            .lacks(own);
    }
    of("kubeadm")
        .runbook("-t 1.35 --finish-nodes")
        .has_in_order(&[others, own, "## Step 1"]);
    of("eks").runbook("-t 1.35").has("## Step 1").lacks("`emptyDir`");
}

#[test]
fn no_fix_replaces_a_control_plane_host_to_take_its_kubelet_back() {
    let version = "v1.34.3";
    let spares_the_host = |text: String| {
        Page(text)
            .has_in_order(&[
                "replace each worker",
                "Do not reset or replace a control plane node",
                "etcd",
            ])
            .lacks("back: replace each node");
    };
    let only = cluster(version, [node("cp", version).control_plane()]).kubeadm();
    for format in ["table", "markdown", "sarif", "junit", "json", "html"] {
        spares_the_host(only.printed("--rollback --details", format));
    }
    spares_the_host(String::from_utf8(only.run(["explain", "rollback/kubelet-first"]).stdout).unwrap());

    let mut half_way = of("kubeadm");
    half_way.differing = vec![["kube-apiserver", "cp-1", "v1.33.4"]];
    let report = half_way.report("--rollback -t 1.33");
    let mut findings = report["findings"].as_array().unwrap().iter();
    let newer = findings.find(|it| it["key"] == "version-skew/kubelet-newer-than-apiserver");
    spares_the_host(newer.unwrap()["remediation"].to_string());

    Page(
        of("kubeadm")
            .with([node("old", "v1.30.4")])
            .printed("--details", "table"),
    )
    .has("upgrade or replace each node")
    .lacks("Do not reset");
}

#[test]
fn kubeadm_resets_its_add_ons_only_with_the_control_plane() {
    let late = of("kubeadm").proxied("registry.k8s.io/kube-proxy:v1.33.4");
    for page in [
        of("kubeadm").runbook("-t 1.37"),
        of("kubeadm").runbook("-t 1.34.9"),
        late.runbook("-t 1.34"),
    ] {
        for text in ADD_ONS.into_iter().chain(["`corednsdeployment`"]) {
            warns(&page, text, "sudo kubeadm upgrade apply");
        }
        page.has_in_order(&["sudo kubeadm upgrade apply", RESTORE]);
    }
    of("kubeadm")
        .with([node("old", "v1.33.4")])
        .runbook("-t 1.34 --finish-nodes")
        .has("ssh old sudo kubeadm upgrade node")
        .lacks(ADD_ONS[0])
        .lacks("Corefile");
}

#[test]
fn a_rollback_with_kubeadm_has_the_warning_of_an_upgrade_but_no_preview() {
    let page = of("kubeadm").runbook("--rollback");
    let others = ["Save manual edits", "`--encryption-provider-config`"];
    for text in ADD_ONS.into_iter().chain(others) {
        warns(&page, text, "`--etcd-upgrade=false`");
    }
    page.lacks("sudo kubeadm upgrade diff")
        .has_in_order(&["`--etcd-upgrade=false`", RESTORE]);
    of("unknown")
        .runbook("--rollback")
        .has("## Step 1")
        .lacks("Corefile");
}

#[test]
fn a_vendors_kubeadm_also_resets_its_add_ons_only_with_the_control_plane() {
    let version = "v1.34.2+vmware.1";
    let hosts = [node("cp", version).control_plane(), node("w", "v1.33.4+vmware.1")];
    let vendors = cluster(version, hosts).kubeadm();
    let page = vendors.runbook("-t 1.36");
    assert_eq!(page.0.matches(RESTORE).count(), 2, "{}", page.0);
    for text in ADD_ONS {
        warns(page.has("vendor's build"), text, "wait control-plane=1.35");
    }
    vendors
        .runbook("-t 1.34 --finish-nodes")
        .has("## Step 1")
        .lacks("Corefile");
}

#[test]
fn only_cluster_api_warns_of_a_product_that_overwrites_its_objects() {
    let product = "a product such as EKS Anywhere";
    for (name, page) in all_runbooks() {
        if name.starts_with("cluster-api --target") {
            warns(page, product, "## Step 1");
            warns(page, "`kubernetesVersion`", "## Step 1");
        } else {
            page.lacks(product);
        }
    }
}

#[test]
fn rke2_warns_of_its_charts_before_the_first_server_whatever_upgrades_it() {
    let version = "v1.34.3+rke2r1";
    let server = node("cp", version).control_plane();
    for (cluster, change) in [
        (of("rke2"), "install RKE2"),
        (of("rancher"), "In Rancher, check"),
        (cluster(version, [server.clone()]), "install RKE2"),
        (
            cluster(version, [server.owned("RKE2ControlPlane", "cp")]),
            "In the management cluster",
        ),
        (
            cluster(version, [node("w", version)]),
            "Upgrade the control plane",
        ),
    ] {
        for words in ["-t 1.36", "-t 1.34.9"] {
            warns(&cluster.runbook(words), CHARTS, change);
        }
    }
    let etcd = node("etcd", "v1.33.4+rke2r1").label("node-role.kubernetes.io/etcd", "true");
    warns(
        &of("rke2").with([etcd]).runbook("-t 1.34 --finish-nodes"),
        CHARTS,
        "install RKE2",
    );
}

#[test]
fn the_charts_are_not_named_for_agents_or_other_platforms() {
    for platform in ["rke2", "rancher"] {
        of(platform)
            .with([node("old", "v1.33.4+rke2r1")])
            .runbook("-t 1.34 --finish-nodes")
            .has("## Step 1")
            .lacks(CHARTS);
    }
    for platform in ["harvester", "k3s", "cluster-api"] {
        of(platform).runbook("-t 1.35").has("## Step 1").lacks(CHARTS);
    }
}

#[test]
fn k3s_warns_of_traefik_only_on_the_way_to_1_32() {
    for label in [
        "plain",
        "rke.cattle.io/machine",
        "plan.upgrade.cattle.io/k3s-server",
    ] {
        let at = |version| cluster(version, [node("cp", version).control_plane().label(label, "a")]);
        for words in ["-t 1.32", "-t 1.33"] {
            let page = at("v1.30.5+k3s1").runbook(words);
            warns(&page, "Prepare for Traefik v3", "## Step 1");
            page.has("(https://docs.k3s.io/upgrades)").lacks(CHARTS);
        }
        for (version, words) in [
            ("v1.30.5+k3s1", "-t 1.31"),
            ("v1.32.5+k3s1", "-t 1.32.9"),
            ("v1.32.5+k3s1", "-t 1.33"),
            ("v1.31.5+rke2r1", "-t 1.32"),
        ] {
            at(version).runbook(words).has("## Step 1").lacks("Traefik");
        }
    }
}
