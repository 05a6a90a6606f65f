//! A worker that is too new is to be cordoned, and stays so until the control plane has its minor version.

use serde_json::json;

use crate::cli::command::on_dump;
use crate::runbook::platforms::gke_emulation::emulating;
use crate::runbook::support::clusters::{Cluster, MANAGED, Node, Page, SELF_MANAGED, node, of, pool};
use crate::support::objects;

const KEEP: &str = "Keep each cordoned, even if a drain needs the capacity, unless all workers are too new or you \
                    know that new pods start there.";
const LEAVE: &str =
    "Leave a worker cordoned while its kubelet has a newer minor version than a kube-apiserver";
const UNCORDON: &str = "for each of them that is healthy";
const PATCH: &str = "--target 1.34.9 --finish-nodes";
const LEAVE_OUT: &str = "Leave out the workers whose kubelet has a newer minor version than";
const NO_ROOM: &str = "No other node takes the pods";
const ONCE: &str = "Once every kube-apiserver runs";
const K0SCTL: &str = "k0sctl drains the other workers as soon as all controllers run";

/// The cluster at 1.34, with a cordoned worker `x` of this version.
fn stopped(platform: &str, version: &str) -> Cluster {
    let mut cluster = of(platform);
    let mut worker = cluster.nodes.last().unwrap().clone().cordoned();
    (worker.name, worker.version) = ("x".to_owned(), worker.version.replace("1.34.3", version));
    cluster.nodes.push(worker);
    cluster
}

/// The cluster at 1.34, whose last worker is `x`: too new, and not cordoned.
fn open(platform: &str) -> Cluster {
    let mut cluster = of(platform);
    let worker = cluster.nodes.last_mut().unwrap();
    (worker.name, worker.version) = ("x".to_owned(), worker.version.replace("1.34.", "1.35."));
    cluster
}

fn cordon(mut cluster: Cluster, names: &[&str]) -> Cluster {
    for own in cluster.nodes.iter_mut().filter(|it| names.contains(&&*it.name)) {
        *own = own.clone().cordoned();
    }
    cluster
}

fn last_checkbox(step: &Page) -> Page {
    Page(step.0.rsplit("\n- [ ] ").next().unwrap().to_owned())
}

#[test]
fn no_block_uncordons_it_while_the_control_plane_stays_older() {
    for platform in ["kubeadm", "k3s", "rke2", "talos", "unknown"] {
        for (version, words) in [
            ("1.35.1", "--target 1.34 --finish-nodes"),
            ("1.35.1", "--target 1.34.9 --finish-nodes"),
            ("1.36.1", "--target 1.35 --finish-nodes"),
        ] {
            let page = stopped(platform, version).runbook(words);
            page.has(&format!("even on a Ready node. - {KEEP}"))
                .lacks("uncordon x ")
                .lacks("as after an interrupted drain");
        }
    }
    stopped("kubeadm", "1.35.1")
        .runbook("--rollback")
        .has_in_order(&[KEEP, "## Step 1"])
        .lacks("uncordon x ");
}

#[test]
fn one_instruction_names_all_of_them_and_other_hosts_keep_their_checkbox() {
    let others = [("y", "v1.36.1"), ("level", "v1.34.9")].map(|(name, own)| node(name, own).cordoned());
    let page = stopped("kubeadm", "1.35.1").with(others).runbook("--target 1.34");
    page.has_in_order(&["too new**: `x`, `y`.", KEEP])
        .has("kubectl uncordon level ")
        .lacks("## Step");
    assert_eq!(page.0.matches("kubectl uncordon").count(), 1, "{}", page.0);
}

#[test]
fn its_checkbox_ends_the_step_that_takes_the_control_plane_to_its_minor() {
    for platform in ["kubeadm", "k3s", "rke2", "talos", "unknown"] {
        for (minor, step) in [("1.35", 1), ("1.36", 2)] {
            let cluster = stopped(platform, &format!("{minor}.1"));
            let words = "--target 1.36 --lockstep=false";
            let page = cluster.runbook(words);
            page.has_in_order(&[KEEP, "## Step 1"]).lacks(ONCE);
            assert_eq!(page.0.matches("uncordon x ").count(), 1, "{}", page.0);
            let own = page.step(step);
            own.has_in_order(&["upgrade the control plane", &format!(" to {minor} ")]);
            last_checkbox(&own).has_in_order(&[
                "**Uncordon x**",
                &format!("wait node/x={minor} "),
                "kubectl uncordon x ",
            ]);
            let commands = &cluster.plan(words)["steps"][step - 1]["commands"];
            let mut commands = commands.as_array().unwrap().iter();
            let last = commands
                .rfind(|it| !it["run"].as_str().unwrap().starts_with('#'))
                .unwrap();
            assert!(last["run"].as_str().unwrap().contains("uncordon x "), "{last}");
        }
    }
}

#[test]
fn without_a_checkbox_an_instruction_ends_that_step_on_every_platform() {
    let text = format!(
        "{ONCE} 1.35, workers with that kubelet are no longer too new: `x`. \
         Then uncordon each that is Ready, unless you cordoned it for another reason."
    );
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        let cluster = open(platform).with(of(platform).nodes.pop());
        let excluded = cordon(cluster.clone(), &["x"]).runbook("--target 1.35 --exclude node/x");
        for page in [cluster.runbook("--target 1.35"), excluded] {
            assert_eq!(page.0.matches(ONCE).count(), 1, "{}", page.0);
            let last = last_checkbox(page.step(1).has("upgrade the control plane"));
            last.has_in_order(&["**Uncordon nodes**", &text]).lacks("```");
        }
    }
}

#[test]
fn that_instruction_names_only_those_that_get_no_checkbox_in_its_step() {
    let others = [("y", "v1.35.1"), ("z", "v1.36.1")].map(|(name, own)| node(name, own));
    let cluster = stopped("rke2", "1.35.1").with(others);
    let page = cluster.runbook("--target 1.36");
    page.step(1)
        .has_in_order(&["kubectl uncordon x ", &format!("{ONCE} 1.35"), "too new: `y`."]);
    page.step(2)
        .has_in_order(&[&format!("{ONCE} 1.36"), "too new: `z`."]);
    // The checkbox of `x` now follows its own upgrade, before which other drains may need it.
    let page = cluster.runbook("--target 1.36 --finish-nodes");
    page.step(1).has("too new: `x`, `y`.").lacks("kubectl uncordon");
}

#[test]
fn that_instruction_waits_for_the_end_of_an_emulation() {
    let mut cluster = open("aks");
    cluster.server = "v1.35.3".to_owned();
    emulating(&cluster, "34", "--target 1.35 -o runbook")
        .step(1)
        .has(&format!("{ONCE} 1.35 and emulates no older version, workers"));
}

#[test]
fn k0sctl_gets_a_note_if_it_drains_other_workers_before_that_step_ends() {
    let page = cordon(open("k0s"), &["x"]).runbook("--target 1.36");
    assert_eq!(page.0.matches(K0SCTL).count(), 1, "{}", page.0);
    page.step(1).has_in_order(&[
        "--dry-run",
        &format!("{K0SCTL} 1.35."),
        "from a second terminal: `x`. Leave out each that is not Ready, or that you cordoned for another reason",
        "k0sctl apply --config",
        ONCE,
    ]);
    // It drains no controller, and `x` needs no room on itself.
    let mut cluster = open("k0s");
    cluster.nodes[0] = cluster.nodes[0].clone().control_plane();
    for words in ["--target 1.35", "--target 1.35.9"] {
        cluster.runbook(words).has(ONCE).lacks(K0SCTL);
    }
    open("talos").runbook("--target 1.35").has(ONCE).lacks(K0SCTL);
}

#[test]
fn no_step_ends_the_cordon_of_a_worker_that_stays_too_new_or_is_leaving() {
    for platform in ["eks", "k0s", "kubeadm"] {
        let mut leaving = cordon(open(platform), &["x"]);
        let x = leaving.nodes.last_mut().unwrap();
        x.json["spec"]["taints"] = json!([{"key": "ToBeDeletedByClusterAutoscaler"}]);
        let mut far = open(platform);
        let x = far.nodes.last_mut().unwrap();
        x.version = x.version.replace("1.35.", "1.36.");
        for (cluster, words, is_kept) in [
            (open(platform), PATCH, true),
            (far, "--target 1.35", true),
            (leaving, "--target 1.35", false),
            (of(platform), "--target 1.35", false),
        ] {
            let page = cluster.runbook(words);
            page.has("## Step 1").lacks(ONCE).lacks(K0SCTL);
            assert_eq!(page.joined().contains(KEEP), is_kept, "{}", page.0);
        }
    }
    open("kubeadm").runbook("--rollback").has(KEEP).lacks(ONCE);
}

#[test]
fn the_oldest_kube_apiserver_counts() {
    let mut cluster = stopped("kubeadm", "1.35.1");
    cluster.differing = vec![["kube-apiserver", "cp-1", "v1.35.1"]];
    let page = cluster.runbook("--target 1.35");
    page.has_in_order(&[KEEP, "## Step 1", "**Node cp-3**", "**Uncordon x**"]);
    assert_eq!(page.0.matches("uncordon x ").count(), 1, "{}", page.0);
}

#[test]
fn the_instruction_names_it_on_every_platform_cordoned_or_not_and_excluded_or_not() {
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        let cluster = open(platform).with(of(platform).nodes.pop());
        for cluster in [cluster.clone(), cordon(cluster, &["x"])] {
            for words in [PATCH.to_owned(), format!("{PATCH} --exclude node/x")] {
                let page = cluster.runbook(&words);
                page.has_in_order(&["too new**: `x`.", KEEP, "Uncordon each when", "## Step 1"])
                    .lacks("kubectl cordon")
                    .lacks("uncordon x ");
                assert_eq!(page.joined().matches(KEEP).count(), 1, "{}", page.0);
            }
        }
    }
}

#[test]
fn no_block_uncordons_one_that_is_excluded_or_not_cordoned_today() {
    let excluded = stopped("rke2", "1.35.1").runbook("--target 1.35 --exclude node/x");
    for page in [excluded, open("kubeadm").runbook("--target 1.35")] {
        page.has_in_order(&[KEEP, "upgrade the control plane"])
            .lacks("uncordon x ");
    }
}

#[test]
fn the_instruction_names_it_also_if_a_later_step_upgrades_it() {
    let page = stopped("rke2", "1.35.1").runbook("--target 1.36 --finish-nodes");
    page.has_in_order(&[
        KEEP,
        "control plane to 1.36",
        "kubectl drain x ",
        "kubectl uncordon x ",
    ]);
    assert_eq!(page.0.matches("uncordon x ").count(), 1, "{}", page.0);
}

#[test]
fn the_remedy_of_the_risk_leaves_it_cordoned_in_every_format() {
    for names in [&["x"][..], &["x", "w-1"]] {
        let cluster = cordon(open("kubeadm"), names);
        for words in [PATCH.to_owned(), format!("{PATCH} --exclude node/x")] {
            let formats = ["runbook", "markdown", "html", "json", "yaml", "junit", "sarif"];
            let pages = formats.map(|format| cluster.printed(&words, format));
            let others = [
                format!("{words} --details"),
                format!("explain node/cordoned {words}"),
            ];
            let others = others.map(|words| String::from_utf8(cluster.run(words.split(' ')).stdout).unwrap());
            for page in pages.into_iter().chain(others) {
                Page(page)
                    .has_in_order(&[LEAVE, "new pods start there", "add a worker that is not too new"])
                    .lacks(UNCORDON)
                    .lacks("Uncordon these nodes");
            }
        }
    }
}

#[test]
fn an_ordinary_cordon_keeps_its_remedy() {
    let cluster = cordon(of("kubeadm"), &["w-2"]);
    cluster.runbook(PATCH).has(UNCORDON).lacks("too new");
    Page(cluster.printed(PATCH, "sarif"))
        .has("Uncordon these nodes")
        .lacks(LEAVE);
    // The worker that is too new is not cordoned, so the risk does not name it.
    let mut cluster = cordon(open("kubeadm").with([node("w-2", "v1.34.3")]), &["w-2"]);
    cluster.nodes[4].json["status"]["conditions"][0]["status"] = "Unknown".into();
    cluster.runbook(PATCH).has(KEEP).has(UNCORDON).lacks(LEAVE);
}

#[test]
fn a_server_that_is_ahead_is_not_too_new() {
    let mut host = of("kubeadm");
    host.nodes[0] = node("cp-1", "v1.35.1").control_plane().cordoned();
    host.runbook("--target 1.35")
        .has_in_order(&["kubectl uncordon cp-1 ", "## Step 1"])
        .lacks(KEEP);
    for platform in ["k3s", "rke2"] {
        let mut cluster = of(platform);
        cluster.nodes[0].version = cluster.server.replace("1.34.", "1.35.");
        cluster.runbook("--target 1.35").has("## Step 1").lacks(KEEP);
        // These servers take pods, so the risk names them.
        cordon(cluster, &["cp-1", "cp-2", "cp-3", "w-1", "w-2"])
            .runbook("--target 1.35")
            .has_in_order(&["every worker is cordoned: cp-1", UNCORDON])
            .lacks(KEEP)
            .lacks(LEAVE);
    }
}

#[test]
fn a_worker_that_is_leaving_is_left_out() {
    for names in [&["w-1"][..], &["w-1", "x"]] {
        let mut cluster = cordon(open("kubeadm"), names);
        cluster.nodes[4].json["spec"]["taints"] = json!([{"key": "ToBeDeletedByClusterAutoscaler"}]);
        let page = cluster.runbook(PATCH);
        page.has("kubectl drain w-1 ").lacks(KEEP).lacks(LEAVE);
        assert_eq!(
            page.joined().contains(UNCORDON),
            names.contains(&"x"),
            "{}",
            page.0
        );
    }
}

#[test]
fn no_worker_is_too_new_for_a_kube_apiserver_that_was_not_read() {
    let objects = [objects::node("x", "v1.35.1").cordoned()];
    let page = Page(on_dump(&objects, "--target 1.35 -o runbook").stdout);
    page.has("the dump has no server version")
        .has("kubectl uncordon x ")
        .lacks(KEEP);
}

#[test]
fn the_checkbox_for_many_hosts_leaves_it_out_while_it_is_too_new() {
    let many = |version| pool("pool", "held", 21, version).into_iter().map(Node::cordoned);
    let cluster = stopped("kubeadm", "1.35.1").with(many("v1.34.3"));
    let page = cluster.runbook("--target 1.35 --finish-nodes=false");
    page.has_in_order(&[KEEP, "Many nodes", &format!("{LEAVE_OUT} 1.34"), "## Step 1"]);
    page.step(1).has("Many nodes").lacks(LEAVE_OUT);
    cluster
        .runbook("--target 1.34.9 --finish-nodes")
        .step(2)
        .has_in_order(&["kubectl drain", "Many nodes", LEAVE_OUT]);
    let all = of("kubeadm").with(many("v1.35.1")).runbook("--target 1.34");
    all.has("and 11 more").has(KEEP).lacks("Many nodes");
    let none = of("kubeadm")
        .with(many("v1.34.3"))
        .runbook("--target 1.35 --finish-nodes=false");
    none.has("Many nodes").lacks(LEAVE_OUT).lacks(KEEP);
}

#[test]
fn it_is_no_room_for_the_pods_of_the_last_other_worker_while_it_is_too_new() {
    let runbook = |worker, words| {
        let mut cluster = of("kubeadm");
        cluster.nodes.pop();
        cluster.with([worker]).runbook(words)
    };
    let (patch, minor) = (PATCH, "--target 1.35 --finish-nodes");
    let ahead = node("x", "v1.35.1");
    runbook(ahead.clone().cordoned(), patch).has_in_order(&[NO_ROOM, "kubectl drain w-1 "]);
    runbook(ahead.clone().cordoned(), minor).lacks(NO_ROOM);
    runbook(ahead, patch).lacks(NO_ROOM);
    runbook(node("x", "v1.34.9").cordoned(), patch).lacks(NO_ROOM);
}
