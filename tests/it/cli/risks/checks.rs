//! What each key finds, and what only looks like it.

use serde_json::json;

use super::{Dump, eks, node, pod, skew, texts, with_info};
use crate::support::objects;

const NONE: [&str; 0] = [];

#[test]
fn amazon_linux_2_stops_the_step_that_goes_beyond_1_32() {
    let report = eks().report("--target 1.33 --finish-nodes");
    assert_eq!(report["verdict"], "ready");
    assert_eq!(texts(&report["plan"]["steps"], "kind"), ["hop", "kubelets"]);
    let risk = &report["risks"][0];
    assert_eq!(texts(&report["risks"], "key"), ["node-image/last-minor"]);
    assert_eq!(risk["nodes"], json!(["acme-batch-1", "acme-gpu-1"]));
    assert_eq!(risk["pools"], json!(["acme-batch", "acme-gpu"]));
    assert_eq!(risk["steps"], json!([2]));
    assert_eq!(
        risk["citations"],
        json!(["https://github.com/awslabs/amazon-eks-ami/blob/main/README.md"])
    );
    assert!(
        risk["remediation"]
            .as_str()
            .unwrap()
            .contains("Amazon Linux 2023 or Bottlerocket")
    );
}

#[test]
fn an_image_that_no_step_moves_is_no_risk() {
    assert_eq!(eks().risks(""), NONE);
    assert_eq!(
        eks().risks("--target 1.35"),
        NONE,
        "1.32 is within the policy of 1.35"
    );
    let excluded = "--target 1.33 --finish-nodes --exclude pool/acme-batch --exclude pool/acme-gpu";
    assert_eq!(eks().risks(excluded), NONE);
}

#[test]
fn an_image_that_ends_is_not_reported_again_for_its_cgroups() {
    let report = eks().report("--target 1.35 --finish-nodes");
    assert_eq!(texts(&report["risks"], "key"), ["node-image/last-minor"]);
}

#[test]
fn a_self_built_amazon_linux_2_that_is_beyond_1_32_is_no_risk() {
    let own = node("a", "v1.33.5-eks-113cf36", "Amazon Linux 2", &[]);
    assert_eq!(
        Dump::of("v1.33.5-eks-113cf36", [own]).risks("--target 1.34 --finish-nodes"),
        NONE
    );
}

#[test]
fn on_aks_only_windows_and_pinned_systems_end() {
    let pool = ("kubernetes.azure.com/agentpool", "one");
    let sku = |value| ("kubernetes.azure.com/os-sku-requested", value);
    for (minor, os_image, sku, expected) in [
        (31, "Windows Server 2019 Datacenter", sku(""), None),
        (
            32,
            "Windows Server 2019 Datacenter",
            sku(""),
            Some("Windows Server 2019 has no image after 1.32"),
        ),
        (35, "Windows Server 2022 Datacenter", sku(""), None),
        (
            36,
            "Windows Server 2022 Datacenter",
            sku(""),
            Some("Windows Server 2022 has no image after 1.36"),
        ),
        (36, "Ubuntu 22.04.5 LTS", sku("Ubuntu"), None),
        (36, "Microsoft Azure Linux 3.0", sku("AzureLinux"), None),
        (
            36,
            "Microsoft Azure Linux 3.0",
            sku("AzureLinux3"),
            Some("Azure Linux 3.0 (OS SKU AzureLinux3) has no image after 1.36"),
        ),
        (37, "Ubuntu 24.04.3 LTS", sku("Ubuntu2404"), None),
        (
            38,
            "Ubuntu 24.04.3 LTS",
            sku("Ubuntu2404"),
            Some("Ubuntu 24.04 (OS SKU Ubuntu2404) has no image after 1.38"),
        ),
        (34, "Ubuntu 20.04.6 LTS", sku("Ubuntu"), None),
        (
            36,
            "Ubuntu 22.04.5 LTS",
            sku("Ubuntu2204"),
            Some("Ubuntu 22.04 (OS SKU Ubuntu2204) has no image after 1.36"),
        ),
    ] {
        let version = format!("v1.{minor}.2");
        let dump = Dump::of(&version, [node("a", &version, os_image, &[pool, sku])]);
        let expected = Vec::from_iter(expected.map(|title| format!("{title}: node a in pool one")));
        assert_eq!(
            dump.risks("--target next --finish-nodes"),
            expected,
            "{os_image} at {minor}"
        );
        let redacted = dump.saved("--redact").risks("--target next --finish-nodes");
        assert_eq!(redacted.len(), expected.len(), "{os_image} at {minor}, redacted");
    }
    let elsewhere = node("a", "v1.32.9-eks-113cf36", "Windows Server 2019 Datacenter", &[]);
    assert_eq!(
        Dump::of("v1.32.9-eks-113cf36", [elsewhere]).risks("--target next --finish-nodes"),
        NONE
    );
}

#[test]
fn any_talos_node_stops_the_control_plane_upgrade() {
    let dump = Dump::of(
        "v1.34.2",
        [
            node(
                "cp",
                "v1.34.2",
                "Talos (v1.12.5)",
                &[("node-role.kubernetes.io/control-plane", "")],
            ),
            node("old", "v1.34.2", "Talos (v1.11.6)", &[]),
        ],
    );
    let report = dump.report("--target 1.35 --finish-nodes=false");
    assert_eq!(
        texts(&report["risks"], "title"),
        ["Talos 1.11 supports Kubernetes only up to 1.34: node old"]
    );
    assert_eq!(
        (&report["verdict"], &report["risks"][0]["steps"]),
        (&json!("ready"), &json!([1]))
    );
    assert!(texts(&report["risks"], "remediation")[0].contains("Kubernetes 1.35 needs Talos 1.12"));
    assert_eq!(dump.risks("--target 1.36").len(), 2);
    assert_eq!(dump.risks("--target 1.34.5"), NONE);
}

#[test]
fn talos_enterprise_has_the_limits_of_talos() {
    let dump = Dump::of(
        "v1.36.2",
        [node("node-1", "v1.36.2", "Talos Enterprise (v1.14.5)", &[])],
    );
    for dump in [dump.saved("--redact"), dump] {
        assert_eq!(
            dump.risks("--target 1.38"),
            ["Talos 1.14 supports Kubernetes only up to 1.37: node node-1"]
        );
        assert_eq!(dump.risks("--target 1.37"), NONE);
    }
}

#[test]
fn the_limit_of_an_unknown_talos_is_a_guess() {
    let dump = Dump::of("v1.39.0", [node("a", "v1.39.0", "Talos (v1.16.0)", &[])]);
    assert_eq!(
        dump.risks("--target next"),
        ["Talos 1.16 probably supports Kubernetes only up to 1.39: node a"]
    );
}

#[test]
fn cgroup_v1_is_guessed_from_the_system_or_the_kernel_and_known_from_the_label() {
    let ack = |value| [("node.alibabacloud.com/cgroup-version", value)];
    let on = |os_image| node("a", "v1.34.2", os_image, &[]);
    for (node, expected) in [
        (
            on("Rocky Linux 8.10 (Green Obsidian)"),
            Some("Rocky Linux 8.10 probably uses"),
        ),
        (
            on("Red Hat Enterprise Linux Server 7.9 (Maipo)"),
            Some("Red Hat Enterprise Linux Server 7.9 probably uses"),
        ),
        (on("CentOS Linux 7 (Core)"), Some("CentOS Linux 7 probably uses")),
        (on("Ubuntu 21.04"), Some("Ubuntu 21.04 probably uses")),
        (
            on("Debian GNU/Linux 10 (buster)"),
            Some("Debian GNU/Linux 10 probably uses"),
        ),
        (on("Amazon Linux 2"), Some("Amazon Linux 2 probably uses")),
        (
            with_info(on("Acme OS"), "kernelVersion", "4.14.355-1"),
            Some("Linux 4.14 probably uses"),
        ),
        (
            node("a", "v1.34.2", "Acme OS", &ack("v1")),
            Some("The node label shows"),
        ),
        (node("a", "v1.34.2", "CentOS Linux 7 (Core)", &ack("v2")), None),
        (with_info(on("Acme OS"), "kernelVersion", "4.15.0"), None),
        (with_info(on("Acme OS"), "kernelVersion", 5.4), None),
        (on("Rocky Linux 9.4 (Blue Onyx)"), None),
        (on("AlmaLinux 10.0 (Purple Lion)"), None),
        (on("Ubuntu 21.10"), None),
        (on("Debian GNU/Linux 11 (bullseye)"), None),
        (on("Amazon Linux 2023.9.20251027"), None),
        (on("Red Hat Enterprise Linux CoreOS 47.83"), None),
        (
            node(
                "a",
                "v1.34.2",
                "Ubuntu 20.04.6 LTS",
                &[("cloud.google.com/gke-nodepool", "p")],
            ),
            None,
        ),
    ] {
        let dump = Dump::of("v1.34.2", [node.clone()]);
        for dump in [dump.saved("--redact"), dump] {
            let risks = dump.risks("--target 1.35 --finish-nodes");
            let starts: Vec<_> = risks
                .iter()
                .map(|title| title.split(" cgroup v1").next().unwrap())
                .collect();
            assert_eq!(starts, Vec::from_iter(expected), "{node}");
        }
    }
}

#[test]
fn cgroup_v1_matters_only_at_the_step_that_crosses_1_35() {
    let rocky = |version| Dump::of(version, [node("a", version, "Rocky Linux 8.10", &[])]);
    let report = rocky("v1.33.2").report("--target 1.36 --finish-nodes --node-step one");
    let step = usize::try_from(report["risks"][0]["steps"][0].as_u64().unwrap()).unwrap();
    let step = &report["plan"]["steps"][step - 1];
    assert_eq!([&step["kind"], &step["to"]], ["kubelets", "1.35"]);
    assert_eq!(report["risks"][0]["steps"].as_array().unwrap().len(), 1);
    assert!(texts(&report["risks"], "remediation")[0].contains("stat -fc %T /sys/fs/cgroup/"));
    assert_eq!(rocky("v1.34.2").risks("--target 1.35"), NONE, "no kubelet moves");
    assert_eq!(
        rocky("v1.35.2").risks("--target 1.36 --finish-nodes"),
        NONE,
        "it already runs 1.35"
    );
}

#[test]
fn nodes_without_a_pool_are_not_counted_into_one() {
    let control_plane = [("node-role.kubernetes.io/control-plane", "")];
    let on = |name, labels| node(name, "v1.34.2", "Talos (v1.11.6)", labels);
    let risks = Dump::of("v1.34.2", [on("a", &control_plane[..]), on("b", &[])]).risks("--target next");
    assert_eq!(
        risks,
        ["Talos 1.11 supports Kubernetes only up to 1.34: nodes a, b"]
    );
}

#[test]
fn the_end_of_containerd_1_is_worded_as_announced() {
    let title = |kubelet, runtime| {
        let node = with_info(node("a", kubelet, "", &[]), "containerRuntimeVersion", runtime);
        texts(
            &Dump::of(kubelet, [node]).report("--target next")["findings"],
            "title",
        )
        .join("; ")
    };
    let announced = title("v1.38.0", "containerd://1.7.27");
    assert!(
        announced.contains("announced") && !announced.contains("not supported"),
        "{announced}"
    );
    assert!(title("v1.25.0", "containerd://1.5.9").contains("not supported from kubelet 1.26"));
}

#[test]
fn cri_o_is_compared_with_the_kubelet_that_runs() {
    let on = |name, runtime| {
        with_info(
            node(name, "v1.31.4", "Fedora CoreOS 41", &[]),
            "containerRuntimeVersion",
            runtime,
        )
    };
    let dump = Dump::of(
        "v1.32.0",
        [
            on("a", "cri-o://1.29.11"),
            on("b", "cri-o://1.31.3"),
            on("c", "containerd://1.7.2"),
        ],
    );
    assert_eq!(dump.risks(""), ["CRI-O 1.29 runs with kubelet 1.31: node a"]);
    assert_eq!(dump.risks("--assume node/b=1.32 --exclude node/a"), NONE);
}

#[test]
fn cri_o_is_no_risk_where_the_platform_chooses_the_image() {
    let on = |system| {
        let own = node("a", "v1.35.3", system, &[]);
        Dump::of(
            "v1.35.3",
            [with_info(own, "containerRuntimeVersion", "cri-o://1.36.1")],
        )
    };
    let (okd, own) = (on("CentOS Stream CoreOS 10"), on("Fedora CoreOS 43"));
    for dump in [&okd, &okd.saved("--redact")] {
        assert_eq!(dump.risks(""), NONE);
        dump.run("-t 1.35 --verify").ends(0);
    }
    assert_eq!(own.risks(""), ["CRI-O 1.36 runs with kubelet 1.35: node a"]);
    own.run("-t 1.35 --verify").ends(2);

    let waiver = okd.write(
        "waivers.yaml",
        "[{key: node-runtime/cri-o-minor, until: 2999-01-01}]",
    );
    okd.run(&format!("-t 1.35 --verify --accept {waiver}")).ends(0);
}

#[test]
fn cluster_autoscaler_may_be_one_minor_behind() {
    for (tag, flags, expected) in [
        ("v1.34.1", "--target 1.35", None),
        ("v1.33.0", "", None),
        ("latest", "", None),
        ("v1.35.0", "", Some("1.35 is newer than kube-apiserver 1.34")),
        (
            "v1.32.3",
            "",
            Some("1.32 is 2 minor versions behind kube-apiserver 1.34"),
        ),
        (
            "v1.33.0",
            "--target 1.35",
            Some("1.33 would be 2 minor versions behind kube-apiserver 1.35"),
        ),
    ] {
        let image = format!("acme.example/autoscaling/cluster-autoscaler:{tag}");
        let pods = [
            pod("scaler-1", &image),
            pod("scaler-2", &image),
            pod("dns", "acme/cluster-proportional-autoscaler:v1.8.9"),
        ];
        let dump = Dump::of("v1.34.2", pods.into_iter().chain([node("a", "v1.34.2", "", &[])]));
        let expected = Vec::from_iter(expected.map(|title| format!("cluster-autoscaler {title}")));
        assert_eq!(dump.risks(flags), expected, "{tag}");
        assert_eq!(dump.saved("--redact").risks(flags), expected, "{tag}, redacted");
    }
}

#[test]
fn karpenter_on_amazon_linux_2_stops_at_the_control_plane_step() {
    let version = "v1.31.9-eks-113cf36";
    let spot = node(
        "a",
        version,
        "Amazon Linux 2",
        &[("karpenter.sh/nodepool", "spot")],
    );
    let dump = Dump::of(version, [spot]);
    assert_eq!(dump.risks("--target 1.32"), NONE);
    let report = dump.report("--target 1.34");
    assert_eq!(
        texts(&report["risks"], "title"),
        ["Karpenter adds no Amazon Linux 2 node once the control plane runs 1.33: node a in pool spot"]
    );
    assert_eq!(report["risks"][0]["steps"], json!([2]));
    assert_eq!(report["plan"]["steps"][1]["to"], "1.33");
    let remedy = &texts(&report["risks"], "remediation")[0];
    assert!(
        remedy.contains("node class to Amazon Linux 2023 or Bottlerocket before this step"),
        "{remedy}"
    );
}

#[test]
fn the_label_of_ack_stops_the_control_plane_step() {
    let version = "v1.34.1-aliyun.1";
    let labels = [("node.alibabacloud.com/cgroup-version", "v1")];
    let report = Dump::of(version, [node("a", version, "Acme OS", &labels)]).report("--target 1.35");
    assert_eq!(report["risks"][0]["steps"], json!([1]));
    assert_eq!(report["plan"]["steps"][0]["kind"], "hop");
}

#[test]
fn embedded_etcd_needs_the_patch_with_3_5_26_before_1_34() {
    let roles = SERVER;
    for (version, steps) in [
        ("v1.33.4+rke2r1", json!([1])),
        ("v1.33.7+rke2r1", json!([1])),
        ("v1.33.7+rke2r3", json!(null)),
        ("v1.33.8+rke2r1", json!(null)),
        ("v1.33.7+k3s1", json!([1])),
        ("v1.33.7+k3s3", json!(null)),
        ("v1.32.4+k3s1", json!([1, 2])),
        ("v1.32.11+k3s3", json!(null)),
        ("v1.31.14+k3s1", json!([2, 3])),
        ("v1.34.1+k3s1", json!(null)),
        ("v1.33.4", json!(null)),
    ] {
        let dump = Dump::of(version, [node("cp", version, "Acme OS", &roles)]);
        assert_eq!(
            dump.report("--target 1.35")["risks"][0]["steps"],
            steps,
            "{version}"
        );
    }
    let version = "v1.33.4+k3s1";
    let server = |roles| Dump::of(version, [node("cp", version, "Acme OS", roles)]);
    assert_eq!(
        server(&roles).risks("--target 1.34"),
        [
            "etcd may lose its quorum unless v1.33.4+k3s1 goes to v1.33.7+k3s3 first: node cp in pool control-plane"
        ]
    );
    assert_eq!(server(&roles).risks("--target 1.33.9"), NONE);
    assert_eq!(
        server(&roles[..1]).risks("--target 1.34"),
        NONE,
        "another datastore"
    );
}

const SERVER: [(&str, &str); 2] = [
    ("node-role.kubernetes.io/control-plane", "true"),
    ("node-role.kubernetes.io/etcd", "true"),
];

#[test]
fn the_next_etcd_is_a_risk_of_every_target_that_brings_it() {
    for (version, target, needed) in [
        ("v1.32.5+rke2r1", "1.33", Some("v1.33.7+rke2r3")),
        ("v1.32.5+rke2r1", "1.33.11", Some("v1.33.7+rke2r3")),
        ("v1.32.5+rke2r1", "1.33.10", None),
        ("v1.32.5+rke2r1", "v1.33.7+rke2r3", None),
        ("v1.32.11+rke2r3", "1.33", None),
        ("v1.33.4+k3s1", "1.33.13", Some("v1.33.7+k3s3")),
        ("v1.33.4+k3s1", "1.33", None),
        ("v1.36.1+rke2r2", "1.37", Some("v1.36.2+rke2r1")),
        ("v1.36.0+k3s1", "1.37", Some("v1.36.2+k3s1")),
        ("v1.36.2+k3s1", "1.37", None),
        ("v1.36.0+k3s1", "1.36.2", None),
        // The step to 1.36 brings the patch.
        ("v1.35.1+k3s1", "1.37", None),
    ] {
        let dump = Dump::of(version, [node("cp", version, "Acme OS", &SERVER)]);
        let remedies = texts(
            &dump.report(&format!("--target {target}"))["risks"],
            "remediation",
        );
        let named = remedies
            .iter()
            .filter_map(|it| it.split_once("--target ")?.1.split(' ').next());
        assert_eq!(
            named.collect::<Vec<_>>(),
            Vec::from_iter(needed),
            "{version} to {target}"
        );
    }
}

#[test]
fn the_etcd_risk_offers_a_target_that_has_steps() {
    for (version, needed) in [
        ("v1.33.6+rke2r1", "v1.33.7+rke2r3"),
        ("v1.33.7+rke2r1", "v1.33.7+rke2r3"),
        ("v1.33.7+k3s1", "v1.33.7+k3s3"),
    ] {
        let dump = Dump::of(version, [node("cp", version, "Acme OS", &SERVER)]);
        let target = format!("--target {needed}");
        let step = &dump.report(&target)["patchPlan"]["steps"][0];
        assert!(step.is_object(), "{version}");
        let remedy = &texts(&dump.report("--target 1.34")["risks"], "remediation")[0];
        assert!(remedy.contains(&target), "{remedy}");
    }
}

#[test]
fn the_remedy_for_etcd_takes_no_newer_server_back() {
    let (agent, only_etcd) = (&SERVER[..0], &SERVER[1..]);
    for (old, other, roles, target, is_by_hand) in [
        ("v1.33.4+k3s1", "v1.34.2+k3s1", &SERVER[..], "1.34", true),
        ("v1.33.4+k3s1", "v1.33.9+k3s1", &SERVER, "1.34", true),
        ("v1.33.4+k3s1", "v1.33.9+k3s1", only_etcd, "1.34", true),
        ("v1.33.4+rke2r1", "v1.34.2+rke2r1", &SERVER[..1], "1.34", true),
        ("v1.36.1+rke2r1", "v1.37.0+rke2r1", &SERVER, "1.37", true),
        ("v1.33.4+k3s1", "v1.33.7+k3s3", &SERVER, "1.34", false),
        ("v1.33.4+k3s1", "v1.33.9+k3s1", agent, "1.34", false),
    ] {
        let nodes = [node("a", old, "", &SERVER), node("b", other, "", roles)];
        let risks = &Dump::of(old, nodes).report(&format!("--target {target}"))["risks"];
        assert_eq!(risks[0]["nodes"], json!(["a"]), "{other}");
        let remedy = &texts(risks, "remediation")[0];
        let has = |words| remedy.contains(words);
        assert_eq!([has("manually"), has("as they are")], [is_by_hand; 2], "{remedy}");
        assert_eq!(
            [has("every server"), has("--target")],
            [!is_by_hand; 2],
            "{remedy}"
        );
        assert!(
            has("kine") && has("latest patch") == (target == "1.34"),
            "{remedy}"
        );
    }
    let explained = skew(["explain", "control-plane/etcd-patch"]).stdout;
    assert!(
        explained.contains("the older servers") && !explained.contains("every server"),
        "{explained}"
    );
}

#[test]
fn on_harvester_nobody_is_told_to_patch_a_server() {
    let labels = [SERVER[0], SERVER[1], ("harvesterhci.io/managed", "true")];
    let harvester = |version| Dump::of(version, [node("cp", version, "Harvester v1.6.1", &labels)]);
    let remedies = texts(
        &harvester("v1.33.5+rke2r1").report("--target 1.34")["risks"],
        "remediation",
    );
    assert!(remedies[0].starts_with("Harvester chooses"), "{remedies:?}");
    let half_way = [("a", "v1.33.5+rke2r1"), ("b", "v1.34.2+rke2r1")];
    let half_way = half_way.map(|(name, version)| node(name, version, "Harvester v1.6.1", &labels));
    let risks = &Dump::of("v1.33.5+rke2r1", half_way).report("--target 1.34")["risks"];
    assert_eq!(texts(risks, "remediation"), remedies);
    assert_eq!(harvester("v1.32.4+rke2r1").risks("--target 1.33"), NONE);
}

#[test]
fn kubeadm_refuses_the_control_plane_step_on_cgroup_v1() {
    let kubeadm = |server: &str, kubelet, system| {
        let sign = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
        let pods = objects::control_plane("cp", server).into_iter();
        let nodes = [
            node("cp", kubelet, system, &SERVER[..1]),
            node("w", kubelet, "Rocky Linux 8.10", &[]),
        ];
        Dump::of(
            server,
            pods.map(|it| it.annotation(sign, "192.0.2.1:6443").json)
                .chain(nodes),
        )
    };
    let refused = kubeadm("v1.34.2", "v1.34.2", "Rocky Linux 8.10");
    let risks = &refused.report("--target 1.35 --finish-nodes=false")["risks"];
    assert_eq!(
        (&risks[0]["nodes"], &risks[0]["steps"]),
        (&json!(["cp"]), &json!([1]))
    );
    assert!(texts(risks, "remediation")[0].contains("SystemVerification"));
    assert_eq!(
        refused.report("--target 1.35 --finish-nodes")["risks"][0]["steps"],
        json!([1, 2])
    );
    for (quiet, target, why) in [
        (
            kubeadm("v1.34.2", "v1.33.2", "Rocky Linux 8.10"),
            "1.35",
            "kubeadm only warns",
        ),
        (
            kubeadm("v1.33.2", "v1.33.2", "Rocky Linux 8.10"),
            "1.34",
            "before 1.35",
        ),
        (
            kubeadm("v1.35.2", "v1.35.2", "Rocky Linux 8.10"),
            "1.36",
            "it has passed before",
        ),
        (
            kubeadm("v1.34.2", "v1.34.2", "Rocky Linux 9.4"),
            "1.35",
            "only a worker, which stays",
        ),
    ] {
        assert_eq!(
            quiet.risks(&format!("--target {target} --finish-nodes=false")),
            NONE,
            "{why}"
        );
    }
    // No system shows its cgroup version for certain, so the runbook asks in any case.
    let runbook = |kubelet| {
        kubeadm("v1.34.2", kubelet, "Acme OS")
            .run("--target 1.35 -o runbook --finish-nodes=false")
            .stdout
    };
    assert!(runbook("v1.34.2").contains("cgroup2fs") && !runbook("v1.33.2").contains("cgroup2fs"));
}

#[test]
fn only_oke_refuses_the_control_plane_step_for_a_dead_worker() {
    let dump = |label: &str, version: &str| {
        let of = |name| objects::node(name, version).label(label, "web");
        Dump::of(version, [of("a").json, of("b").switched_off().json])
    };
    let oke = dump("oke.oraclecloud.com/pool.name", "v1.35.2");
    for flags in ["--target 1.36", "--target 1.36 --exclude node/b"] {
        assert_eq!(
            oke.risks(flags),
            ["node b is NotReady, so OKE refuses the control plane upgrade"]
        );
    }
    assert_eq!(oke.risks(""), NONE);
    assert_eq!(
        dump("eks.amazonaws.com/nodegroup", "v1.35.2-eks-1").risks("--target 1.36"),
        NONE
    );
}

#[test]
fn a_node_that_is_not_talos_keeps_talosctl_from_the_kubelets() {
    const FINISH: &str = "--target 1.34 --finish-nodes";
    let of = |name, system, roles| node(name, "v1.33.4", system, roles);
    let talos = |other| {
        let own = [
            of("cp", "Talos (v1.11.2)", &SERVER[..1]),
            of("w", "Talos (v1.11.2)", &[]),
        ];
        Dump::of("v1.33.4", own.into_iter().chain([other]))
    };
    let upgrades_all = |dump: &Dump| {
        let runbook = dump.run(&format!("{FINISH} -o runbook")).stdout;
        let mut calls = runbook
            .lines()
            .filter(|line| line.trim_start().starts_with("talosctl --nodes"));
        calls.any(|call| !call.contains("--upgrade-kubelet=false"))
    };
    for system in ["Ubuntu 22.04.5 LTS", "Acme OS"] {
        let mixed = talos(of("nas", system, &[]));
        let risks = &mixed.report(FINISH)["risks"];
        assert_eq!(texts(risks, "key"), ["node/unmanaged"]);
        assert_eq!(
            (&risks[0]["nodes"], &risks[0]["steps"]),
            (&json!(["nas"]), &json!([2]))
        );
        assert_eq!(mixed.saved("--redact").risks(FINISH).len(), 1);
        assert!(!upgrades_all(&mixed));
        assert_eq!(
            mixed.risks("--target 1.34 --finish-nodes=false"),
            NONE,
            "that command calls no worker"
        );
    }
    let server = talos(of("nas", "Acme OS", &SERVER[..1]));
    assert_eq!(
        server.report("--target 1.34 --finish-nodes=false")["risks"][0]["steps"],
        json!([1])
    );
    let trimmed = with_info(of("x", "", &[]), "kernelVersion", "");
    for own in [talos(of("x", "Talos (v1.11.3)", &[])), talos(trimmed)] {
        assert_eq!(own.risks(FINISH), NONE);
        assert!(upgrades_all(&own));
    }
}

#[test]
fn a_patch_crosses_no_limit_of_a_minor_version() {
    let on = |version, system| node("cp", version, system, &SERVER);
    let sign = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
    let pods = objects::control_plane("cp", "v1.34.1").into_iter();
    let pods = pods.map(|it| it.annotation(sign, "192.0.2.1:6443").json);
    let cri_o = with_info(
        on("v1.34.1", "Acme OS"),
        "containerRuntimeVersion",
        "cri-o://1.34.0",
    );
    let autoscaler = pod("ca", "registry.k8s.io/autoscaling/cluster-autoscaler:v1.33.0");
    for (dump, target) in [
        (
            Dump::of("v1.33.4+rke2r1", [on("v1.33.4+rke2r1", "Acme OS")]),
            "1.33.9",
        ),
        (
            Dump::of("v1.34.1", pods.chain([on("v1.34.1", "Rocky Linux 8.10")])),
            "1.34.5",
        ),
        (Dump::of("v1.34.1", [on("v1.34.1", "Talos (v1.11.6)")]), "1.34.5"),
        (Dump::of("v1.34.1", [cri_o, autoscaler]), "1.34.5"),
        (eks(), "1.32.12"),
    ] {
        let report = dump.report(&format!("--target {target} --finish-nodes"));
        assert!(report["patchPlan"]["steps"][0].is_object(), "{}", dump.text());
        assert_eq!(texts(&report["risks"], "title"), NONE);
    }
}
