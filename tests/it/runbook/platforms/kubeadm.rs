//! kubeadm's procedure, and the checks before the start that hosts of the operator's own need. `tests/lab` follows
//! these runbooks on real clusters.

use crate::runbook::support::clusters::{Cluster, MANAGED, Node, Page, all_runbooks, cluster, node, of, run};

const PATCH: &str = "--target 1.34.9 --finish-nodes";

const OLD: &str = "v1.33.4";

const NEW: &str = "v1.34.3";

const FINISH: &str = "--target 1.35 --finish-nodes";

/// Control-plane hosts and a worker at 1.33, of whose pods some run another version.
fn hosts(servers: usize, differing: &[[&'static str; 3]]) -> Cluster {
    let servers = (1..=servers).map(|it| node(&format!("cp-{it}"), OLD).control_plane());
    let mut cluster = cluster(OLD, servers.chain([node("w-1", OLD)])).kubeadm();
    cluster.differing = differing.to_vec();
    cluster
}

fn upgraded(host: &'static str) -> [[&'static str; 3]; 3] {
    ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map(|it| [it, host, NEW])
}

/// The only kube-apiserver runs 1.34, and these pods do too.
fn interrupted(pods: usize) -> Cluster {
    let mut cluster = hosts(
        1,
        &upgraded("cp-1").map(|[component, host, _]| [component, host, OLD])[pods..],
    );
    NEW.clone_into(&mut cluster.server);
    cluster
}

/// The calls of `kubeadm upgrade` that change a host.
fn upgrades(page: &Page) -> Vec<String> {
    let blocks = page.blocks().concat();
    let lines = blocks
        .lines()
        .filter(|it| it.contains("kubeadm upgrade") && !it.contains("diff"));
    lines
        .map(|it| {
            it.replace("sudo kubeadm upgrade ", "")
                .replace(" &&", "")
                .trim()
                .to_owned()
        })
        .collect()
}

fn dead(mut node: Node) -> Node {
    node.json["status"]["conditions"] = serde_json::json!([{"type": "Ready", "status": "Unknown"}]);
    node
}

#[test]
fn an_interrupted_apply_is_repeated_for_the_same_target_and_for_a_later_one() {
    let again = "ssh cp-1 apply v1.34.3 --yes";
    for pods in [1, 2] {
        let cluster = interrupted(pods);
        for words in ["--target 1.34", "--target 1.34 --allow-reached"] {
            let page = cluster.runbook(&format!("{words} --finish-nodes=false"));
            assert_eq!(upgrades(&page), [again], "{}", page.0);
            page.step(1)
                .has("kube-scheduler=1.34")
                .has("daemonset/kube-proxy=1.34");
        }
        let later = cluster.runbook("--target 1.35 --finish-nodes=false");
        assert_eq!(
            upgrades(&later),
            [again, r#"ssh cp-1 apply "v1.35.$PATCH_1_35" --yes"#]
        );
        later.lacks("kubernetesVersion");
    }
}

#[test]
fn upgrade_node_comes_only_after_an_apply_of_the_same_runbook() {
    let half = |host| vec![upgraded(host)[0]];
    for (differing, first, others) in [
        (half("cp-2"), "cp-2", &["cp-1", "cp-3"][..]),
        (upgraded("cp-1").to_vec(), "cp-2", &["cp-3"]),
        (
            [upgraded("cp-1").to_vec(), half("cp-3")].concat(),
            "cp-3",
            &["cp-2"],
        ),
    ] {
        let page = hosts(3, &differing).runbook("--target 1.34");
        let mut wanted = vec![format!("ssh {first} apply v1.34.3 --yes")];
        wanted.extend(others.iter().map(|host| format!("ssh {host} node")));
        assert_eq!(upgrades(&page.step(1)), wanted, "{}", page.0);
    }
}

#[test]
fn the_only_kube_apiserver_restarts_only_after_the_missing_one_is_back() {
    let mut dump = hosts(2, &[]).dump();
    let items = dump["items"].as_array_mut().unwrap();
    items.retain(|it| it["metadata"]["name"] != "kube-apiserver-cp-1");
    let ran = run(
        &dump,
        OLD,
        ["--target", "1.34.3", "--finish-nodes=false", "-o", "runbook"],
    );
    let page = Page(String::from_utf8(ran.stdout).unwrap());
    assert_eq!(
        upgrades(&page),
        ["ssh cp-1 apply v1.34.3 --yes", "ssh cp-2 node"],
        "{}",
        page.0
    );
    page.step(1)
        .has("kubectl skew wait control-plane,node/cp-1=1.33 ");
}

#[test]
fn no_command_lowers_a_version() {
    let patches = [
        ["kube-apiserver", "cp-1", "v1.34.10"],
        ["kube-apiserver", "cp-2", NEW],
    ];
    hosts(3, &patches)
        .runbook("--target 1.34 --finish-nodes=false")
        .has("kubeadm='1.34.10-*'")
        .has("apply v1.34.10")
        .lacks("'1.34.3");
    let spread = [["kube-apiserver", "cp-1", "v1.35.1"]];
    let step = hosts(2, &spread).runbook("--target 1.35").step(1);
    step.has("to 1.34").has("could downgrade the part").lacks("ssh ");
}

#[test]
fn a_rollback_takes_the_managers_back_by_their_manifests_and_repeats_no_upgrade() {
    let page = of("kubeadm").runbook("--rollback");
    assert_eq!(
        upgrades(&page),
        [r#"ssh cp-1 apply "v1.33.$PATCH_1_33" --dry-run"#]
    );
    page.has("set the image of kube-scheduler to a version of 1.33 in its manifest");
}

#[test]
fn a_rollback_begins_with_the_refusals_and_its_waits_settle() {
    let page = of("kubeadm").runbook("--rollback");
    page.has_in_order(&["CoreDNSMigration", "cri-socket", "--dry-run", "## Step 1"])
        .has("wait node/cp-1=1.33 control-plane,node/cp-1=1.34 --settle 1m --rollback")
        .has("wait kube-scheduler=1.33 --settle 1m --rollback")
        .has("wait control-plane=1.33 --settle 1m --rollback");
    hosts(1, &[])
        .runbook("--rollback")
        .has("--dry-run")
        .lacks("cri-socket");
    of("eks").runbook("--rollback").lacks("--settle").lacks("kubeadm");
    // The wait for the host must hold while its kube-apiserver is still the newest of its pods.
    let mut half = of("kubeadm");
    half.differing = vec![["kube-scheduler", "cp-1", OLD]];
    half.runbook("--rollback").has("control-plane,node/cp-1=1.34 ");
}

#[test]
fn no_format_promises_a_rollback() {
    let promise = "can be rolled back";
    let printed = |platform: &str, format: &str| {
        let ran = of(platform).run(["--target", "1.35"].into_iter().chain(format.split(' ')));
        let text = String::from_utf8(ran.stdout).unwrap();
        Page(text)
    };
    for format in ["--details", "-o runbook", "-o json"] {
        printed("kubeadm", format)
            .lacks(promise)
            .has("kubeadm supports no downgrade");
        printed("eks", format).has(promise).lacks("supports no downgrade");
    }
    for words in ["--target 1.35", "--rollback"] {
        of("kubeadm")
            .runbook(words)
            .has("kubeadm may accept a rollback")
            .lacks("offers a rollback");
    }
    let back = &of("kubeadm").plan("--target 1.35")["steps"][0]["goingBack"];
    assert_eq!((&back["isFinal"], &back["nodeRolls"]), (&false.into(), &5.into()));
}

#[test]
fn the_recovery_for_apply_explains_create_job() {
    let page = of("kubeadm").runbook("--target 1.35");
    page.has_in_order(&[
        "--yes",
        "## If a step fails",
        "[ERROR CreateJob]",
        "Retry in a minute",
        "events of pod `upgrade-health-check",
        "a schedulable node and the `pause` image",
    ]);
    // `kubeadm upgrade node` runs no such pod.
    assert_eq!(page.0.matches("upgrade-health-check").count(), 1, "{}", page.0);
}

#[test]
fn a_lagging_kube_proxy_alone_raises_the_question_whether_apply_has_ended() {
    interrupted(3).runbook("--target 1.35").has_in_order(&[
        "Unless this shows 1.34, first follow the runbook for `--target 1.34`.",
        "configmap kubeadm-config",
        "## Step 1",
    ]);
    hosts(1, &[]).runbook("--target 1.34").lacks("Unless this shows");
}

#[test]
fn no_runbook_says_to_follow_itself_first() {
    let mut cluster = interrupted(3);
    for node in &mut cluster.nodes {
        node.version.push_str("+acme.1");
    }
    let advice = "first follow the runbook for `--target 1.34`";
    cluster.runbook("--target 1.35").has(advice);
    cluster
        .runbook("--target 1.34")
        .has("kubeadm upgrade apply")
        .lacks(advice);
}

#[test]
fn hand_edits_are_shown_before_they_are_lost() {
    let page = of("kubeadm").runbook("--target 1.36 --lockstep");
    page.step(1).has_in_order(&[
        "- [ ] **Save manual edits**",
        "`--patches`",
        "for node in cp-1 cp-2 cp-3;",
        "kubeadm upgrade diff v1.34.3",
        "- [ ] **Node cp-1**",
    ]);
    page.step(2)
        .has("`/var/lib/kubelet/config.yaml`: kubeadm overwrites it");
    page.step(3)
        .has("in v1.35.*) sudo kubeadm upgrade diff v1.35.$PATCH_1_35 ;; *) echo Not compared");
}

#[test]
fn the_step_to_etcd_3_6_asks_for_the_patch_of_etcd() {
    let page = hosts(1, &[]).runbook("--target 1.35");
    page.step(1).has_in_order(&["3.5.26", "IMAGE:", "**Node cp-1**"]);
    page.step(2).lacks("3.5.26");
}

#[test]
fn the_step_to_etcd_3_7_has_the_same_preview_and_way_out() {
    let page = of("kubeadm").runbook("--target 1.37");
    page.step(3).lacks("IMAGE:").lacks("3.6.11");
    page.step(5)
        .has_in_order(&["3.6.11", "--etcd-upgrade=false", "IMAGE:", "**Node cp-1**"]);
}

#[test]
fn the_wait_of_a_control_plane_host_settles() {
    let page = of("kubeadm").runbook(FINISH);
    page.step(1).has("wait control-plane,node/cp-1=1.35 --settle 1m");
    page.step(2)
        .has("wait node/cp-3=1.35 control-plane,node/cp-3=1.35 --settle 1m")
        .has(r#"wait "node/$node=1.35" --context"#);
    of("rke2").runbook(FINISH).step(1).has("--settle 1m");
}

#[test]
fn a_vendors_build_gets_no_package_of_kubernetes() {
    let version = "v1.34.2+vmware.1";
    let nodes = [node("cp", version).control_plane(), node("w", version)];
    let page = cluster("v1.34.2", nodes).kubeadm().runbook(FINISH);
    page.has("that vendor's kubeadm").lacks("apt-get").lacks("ssh ");
}

#[test]
fn a_replaced_worker_is_not_named_again() {
    let page = of("kubeadm")
        .with([node("old-1", "v1.31.4")])
        .runbook("--target 1.36 --lockstep");
    page.step(1).has("join a new node");
    for step in &page.steps()[1..] {
        step.lacks("old-1");
    }
    page.step(3)
        .has("Print the runbook again")
        .has("for node in w-1 w-2;");
    page.has("kubectl drain cp-1 cp-2 cp-3 w-1 w-2 --ignore-daemonsets --dry-run");
}

#[test]
fn an_excluded_node_that_stops_the_upgrade_is_named() {
    let others = [
        node("old", "v1.31.4"),
        dead(node("off", NEW)),
        node("fine", "v1.32.4"),
    ];
    let cluster = of("kubeadm").with(others);
    cluster
        .runbook("--target 1.35 --exclude node/old --exclude node/off --exclude node/fine")
        .has_in_order(&[
            "too old for 1.35",
            ": `old`.",
            "may stay down",
            ": `off`.",
            "## Step 1",
        ]);
    cluster
        .runbook("--target 1.35 --exclude node/fine")
        .lacks("`--exclude` hides");
}

#[test]
fn every_drain_is_tried_before_the_first_step() {
    let mut tried = 0;
    for (name, page) in all_runbooks() {
        let (before, steps) = page.0.split_once("## Step").unwrap_or((&page.0, ""));
        let drains = steps.contains("kubectl drain ");
        assert_eq!(before.contains("--dry-run=client"), drains, "{name}");
        tried += usize::from(drains);
    }
    assert!(tried > 5, "{tried}");
    of("kubeadm")
        .runbook("--target 1.36 --lockstep")
        .has("kubectl drain cp-1 cp-2 cp-3 w-1 w-2 --ignore-daemonsets --dry-run=client");
    let workers = (3..=30).map(|it| node(&format!("w-{it}"), NEW));
    of("kubeadm").with(workers).runbook(FINISH).has_in_order(&[
        "kubectl drain cp-1 cp-2 cp-3 --ignore-daemonsets --dry-run=client",
        "nodes=$(kubectl get nodes",
        r#"kubectl drain $(echo "$nodes") --ignore-daemonsets --dry-run=client"#,
        "## Step 1",
    ]);
}

#[test]
fn removed_feature_gates_are_asked_for_where_the_operator_sets_them() {
    for (name, page) in all_runbooks().iter().filter(|(name, _)| name.contains("1.37")) {
        if MANAGED.contains(&name.split(' ').next().unwrap()) {
            page.lacks("feature gate");
        } else {
            page.has("feature-gates-removed").has("/--feature-gates/p");
        }
    }
}

#[test]
fn the_repair_and_the_way_out_stand_above_the_block_of_a_dead_host() {
    let mut cluster = of("kubeadm");
    cluster.nodes[2] = dead(cluster.nodes[2].clone());
    let page = cluster.runbook(FINISH);
    page.step(1).lacks("before the next step").has_in_order(&[
        "Repair these nodes before this step",
        "If this node is permanently lost",
        "join a new node",
        "ssh cp-3 sudo kubeadm upgrade apply",
    ]);
    assert_eq!(page.0.matches("If this node is permanently lost").count(), 1);
    cluster
        .runbook("--target 1.34 --verify")
        .has("before the next step");
    hosts(1, &[]).runbook(FINISH).lacks("permanently lost");
}

const REFUSES: &str = "kubeadm refuses this `apply`";

const REPAIR: &str = "--target 1.34 --allow-reached";

/// A cluster at 1.34 with a worker `old`, and a kube-proxy that `apply` has not updated.
fn with_old_worker(kubelet: &str, proxy: &str) -> Cluster {
    of("kubeadm")
        .with([node("old", kubelet)])
        .proxied(&format!("registry.k8s.io/kube-proxy:{proxy}"))
}

#[test]
fn an_apply_that_comes_before_the_step_of_too_old_a_kubelet_says_that_it_is_refused() {
    for page in [
        with_old_worker("v1.30.3", NEW).runbook("--target 1.34.5"),
        with_old_worker("v1.29.3", OLD).runbook(REPAIR),
    ] {
        page.step(1).has_in_order(&[
            REFUSES,
            "older than 1.31: `old`.",
            "Replace or remove these nodes first",
            "print the runbook again",
            "sudo kubeadm upgrade apply",
        ]);
        page.lacks("upgrade its kubelet");
        assert_eq!(page.joined().matches(REFUSES).count(), 1, "{}", page.0);
    }
    for page in [
        with_old_worker("v1.31.3", NEW).runbook("--target 1.34.5"),
        with_old_worker("v1.29.3", OLD).runbook("--target 1.35"),
        with_old_worker("v1.30.3", OLD).runbook(REPAIR),
    ] {
        page.has("sudo kubeadm upgrade apply").lacks("kubeadm refuses");
    }
}

#[test]
fn a_control_plane_host_with_a_refused_kubelet_is_not_to_be_removed() {
    let mut cluster = of("kubeadm");
    cluster.nodes[0].version = "v1.30.3".to_owned();
    let host =
        "older than 1.31: `cp-1`. First drain each, upgrade its kubelet and uncordon it, one node at a time";
    let step = |cluster: &Cluster| cluster.runbook("--target 1.34.5").step(1);
    step(&cluster).has(host).lacks("Replace or remove");
    step(&cluster.with([node("old", "v1.30.3")]))
        .has_in_order(&["older than 1.31: `old`. Replace or remove", host]);
}

#[test]
fn a_refused_kubelet_has_one_note_if_it_is_excluded_or_kubeadm_is_strict() {
    for words in ["--target 1.34.5", REPAIR] {
        with_old_worker("v1.30.3", OLD)
            .runbook(&format!("{words} --exclude node/old"))
            .has_in_order(&["too old for 1.34", ": `old`.", "sudo kubeadm upgrade apply"])
            .lacks(REFUSES);
    }
    let strict = |server, worker| {
        cluster(
            server,
            [node("cp-1", server).control_plane(), node("old", worker)],
        )
        .kubeadm()
    };
    strict("v1.27.3", "v1.26.3")
        .runbook("--target 1.28 --finish-nodes=false")
        .has("kubeadm 1.28 refuses kubelets older than 1.27")
        .lacks(REFUSES);
    let patch = |worker| strict("v1.28.3", worker).runbook("--target 1.28.9");
    patch("v1.26.3").has_in_order(&[REFUSES, "older than 1.27: `old`."]);
    patch("v1.27.3").has("sudo kubeadm upgrade apply").lacks(REFUSES);

    // `--policy kubeadm` would not change the order of a repair.
    let unfinished = strict("v1.28.3", "v1.26.3").proxied("registry.k8s.io/kube-proxy:v1.27.3");
    for flags in ["", " --exclude node/old"] {
        unfinished
            .runbook(&format!("--target 1.28 --allow-reached{flags}"))
            .has_in_order(&["in v1.28.*) sudo kubeadm upgrade diff", REFUSES, "`old`"])
            .lacks("--policy kubeadm");
    }
}

#[test]
fn a_control_plane_node_of_kubeadm_never_leaves_the_cluster() {
    let back = of("kubeadm").runbook("--rollback");
    back.has_in_order(&["**Node cp-1**", "Do not reset or replace it"])
        .lacks("join");
    let far = of("kubeadm")
        .runbook("--target 1.37 --finish-nodes --lockstep=false")
        .step(4);
    let (servers, workers) = far.0.split_once("**Pool workers**").unwrap();
    assert!(
        !servers.contains("join") && !servers.contains("kubeadm upgrade"),
        "{servers}"
    );
    assert!(
        workers.contains("join a new node with kubeadm 1.37") && !workers.contains("ssh"),
        "{workers}"
    );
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
fn the_apply_that_only_finishes_kube_proxy_has_backup_warning_and_preview() {
    let late = of("kubeadm").proxied("registry.k8s.io/kube-proxy:v1.33.4");
    late.runbook("--target 1.34").has_in_order(&[
        "Back up etcd",
        "--patches",
        "upgrade diff v1.34.3",
        "upgrade apply v1.34.3",
        "repeat it on that node",
    ]);
    of("k3s").runbook(PATCH).lacks("repeat it on that node");
}

#[test]
fn the_preview_lists_the_directory_of_etcd() {
    for target in ["--target 1.35", "--target 1.34.9"] {
        let column = r#"DATA:.spec.volumes[?(@.name=="etcd-data")].hostPath.path"#;
        of("kubeadm").runbook(target).step(1).has_in_order(&[
            "Check etcd's data directory",
            "`etcd.local.dataDir`",
            column,
            "upgrade apply",
        ]);
    }
}
