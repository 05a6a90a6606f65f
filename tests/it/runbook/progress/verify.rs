//! `--verify`, and what a line that says done leaves out.

use std::io::Write as _;
use std::process::Stdio;

use serde_json::json;

use crate::cli::command::{Ran, command};
use crate::runbook::support::clusters::{Cluster, EKS, NODE_GROUP, Page, cluster, node, of, pool, run};
use crate::runbook::support::world::World;

/// Both streams of a run that ends with this code.
#[track_caller]
fn said(cluster: &Cluster, words: &str, code: i32) -> Page {
    let ran = Ran::of(cluster.run(words.split(' ')));
    ran.ends(code);
    Page(ran.stdout + &ran.stderr)
}

fn half_patched() -> Cluster {
    of("kubeadm").with([node("w-3", "v1.34.1")])
}

#[test]
fn it_needs_a_fixed_target_and_an_answer() {
    for words in [
        "--verify",
        "--verify -t next",
        "--verify -t +1",
        "--verify --rollback",
    ] {
        said(&of("eks"), words, 1).has("--target 1.37");
    }
    said(&of("eks"), "--verify -t 1.34 --best-effort", 1).has("passes without an answer");
    said(&of("eks"), "--verify -t 1.34 --assume kubelet=1.34", 1).has("leave --assume out");
}

#[test]
fn a_cluster_of_a_fleet_that_is_beyond_the_target_may_have_nodes_below_it() {
    let lagging = of("kubeadm").with([node("w-3", "v1.32.1")]);
    let hint = "--target 1.34 --finish-nodes";
    assert_eq!(lagging.report(hint)["plan"]["steps"][0]["nodes"], json!(["w-3"]));
    for target in ["1.33", "1.33.2"] {
        let words = format!("-t {target} --verify --each --details");
        said(&lagging, &format!("{words} --finish-nodes=false"), 0)
            .has(&format!("1 of 6 nodes is below {target}. Its plan: {hint}"));
        said(&lagging, &words, 2).has(&format!("NOT DONE for {target}: node w-3 runs 1.32"));
        said(&of("kubeadm"), &words, 0).has("DONE: the control plane and all 5 nodes run 1.34");
    }
}

#[test]
fn without_verify_people_are_told_what_is_below_a_target_that_the_control_plane_has_passed() {
    let old_node = of("kubeadm").with([node("w-3", "v1.32.1")]);
    let old_proxy = of("kubeadm").proxied("kube-proxy:v1.32.1");
    let at_target = of("kubeadm").with([node("w-3", "v1.33.2")]);
    for flags in [
        "-o table",
        "-o markdown",
        "-o html",
        "--allow-reached",
        "--finish-nodes",
    ] {
        for target in ["1.33", "1.33.2"] {
            let words = format!("-t {target} --each {flags}");
            for (lagging, who) in [(&old_node, "1 of 6 nodes"), (&old_proxy, "kube-proxy")] {
                said(lagging, &words, 0)
                    .has("1 done only for the control plane")
                    .has(&format!(
                        "{who} is below {target}. Its plan: --target 1.34 --finish-nodes"
                    ));
            }
            said(&at_target, &words, 0)
                .has("1 done")
                .lacks("done only")
                .lacks("is below");
        }
    }
    let too_old = of("kubeadm").with([node("w-3", "v1.29.1")]);
    said(&too_old, "-t 1.33 --each", 2).has("control plane done, out of policy");
    said(&old_node, "-t 1.33 --each", 0).lacks("out of policy");
    // For programs such a cluster has no goal.
    let list = old_node.report("-t 1.33 --each");
    assert_eq!(list["clusters"][0]["done"], true);
    assert_eq!(list["items"][0].get("progress"), Some(&json!(null)));
    said(&old_node, "-t 1.33 --each -o csv", 0).has(",control plane done,");
}

#[test]
fn no_flag_excuses_what_is_left_and_every_format_says_so() {
    let words = "-t 1.34.3 --finish-nodes --verify --fail-on never --allow-incomplete";
    for format in [
        "table",
        "table -q",
        "markdown",
        "html",
        "runbook",
        "csv",
        "junit",
        "sarif",
        "name",
        "table --each",
    ] {
        said(&half_patched(), &format!("{words} -o {format}"), 2)
            .has("NOT DONE for 1.34.3: node w-3 runs 1.34.1");
        said(&of("kubeadm"), &format!("{words} -o {format}"), 0).lacks("NOT DONE");
    }
    assert_eq!(half_patched().report(words)["gateCauses"], json!(["not-done"]));
    said(
        &half_patched(),
        "-t 1.34.3 --finish-nodes --allow-reached --fail-on-risk",
        0,
    );
    said(&of("kubeadm"), "-t 1.35 --verify", 2).has("NOT DONE for 1.35: kube-apiserver");
    said(
        &of("kubeadm").with([node("w-3", "v1.30.1")]),
        "-t 1.34 --verify",
        2,
    )
    .has("node w-3 runs 1.30");
}

#[test]
fn what_was_not_read_is_unknown_and_fails() {
    let unread = of("kubeadm").with([node("w-3", "banana")]);
    for (flags, code) in [("-q", 2), ("--fail-on never", 2), ("--allow-incomplete", 0)] {
        said(&unread, &format!("-t 1.34 --verify {flags}"), code)
            .has("UNKNOWN for 1.34")
            .lacks("DONE");
    }
    said(
        &of("kubeadm"),
        "-t 1.33 --verify --allow-incomplete --fail-on never",
        2,
    )
    .has("UNKNOWN for 1.33: that is below");
}

#[test]
fn an_unknown_patch_is_neither_done_nor_below() {
    let vague = cluster("1.34", pool("kubernetes.azure.com/agentpool", "a", 1, "v1.34.1"));
    said(&vague, "-t 1.34.2 --finish-nodes -o runbook", 0)
        .has("Give the full server version")
        .lacks("az aks");
    said(&vague, "-t 1.34.1 --verify", 2)
        .has("UNKNOWN for 1.34.1")
        .lacks("1.34.0");
    said(&vague, "-t 1.34 --verify", 0);
    said(
        &half_patched(),
        "-t 1.34.3 --finish-nodes --assume node/w-3=1.34.3",
        0,
    )
    .has("--assume keeps only")
    .lacks("1.34.0");
    said(&half_patched(), "-t 1.35 --assume node/w-3=1.34", 0).lacks("--assume keeps only");
}

#[test]
fn done_names_what_runs_and_counts_the_older_nodes_for_people_and_fleets() {
    for format in [
        "table",
        "markdown",
        "html",
        "runbook",
        "table --each",
        "markdown --each",
        "html --each",
    ] {
        let words = format!("-t 1.34.2 --allow-reached --lockstep=false -o {format}");
        said(&half_patched(), &words, 0)
            .has("which runs 1.34.3; 1 of 6 nodes is older. Its plan: --finish-nodes");
        said(&of("kubeadm"), &words, 0).lacks("--finish-nodes");
    }
    said(&half_patched(), "-t 1.34.2 --lockstep=false --each -o csv", 0).has(",control plane done,");
}

#[test]
fn a_build_that_cannot_be_seen_is_met_by_its_patch_and_said() {
    said(&of("k0s"), "-t v1.34.3+k0s.0 --verify", 0).has("build +k0s.0 was not seen");
    said(&of("doks"), "-t 1.34.3-do.2 --verify", 0).has("build -do.2 was not seen");
    said(&of("k3s"), "-t 1.34.3-k3s1 --verify", 0).lacks("not seen");
    said(&of("eks"), &format!("-t {EKS} --verify"), 0).lacks("not seen");
}

#[test]
fn the_build_of_an_image_counts_for_nothing_and_that_of_the_server_does() {
    let mut rke2 = of("rke2").with_static_pods();
    for node in &mut rke2.nodes {
        node.version = "v1.34.3+rke2r2".to_owned();
    }
    let verify = |server| {
        crate::runbook::support::clusters::run(&rke2.dump(), server, ["-t", "1.34.3+rke2r2", "--verify"])
    };
    Ran::of(verify("v1.34.3+rke2r2")).ends(0);
    Ran::of(verify("v1.34.3+rke2r1")).ends(2);
}

#[test]
fn a_rollback_is_done_only_when_it_has_happened() {
    let kubeadm = of("kubeadm");
    said(&kubeadm, "--rollback -t 1.34.1 --allow-reached", 2)
        .has("rollback of a patch is not planned")
        .lacks("DONE");
    for (target, code) in [("1.34.1", 2), ("1.33", 2), ("1.34.3", 0), ("1.34", 0)] {
        said(&kubeadm, &format!("--rollback -t {target} --verify"), code);
    }
    said(
        &kubeadm.with([node("w-3", "v1.34.5")]),
        "--rollback -t 1.34.3 --verify",
        0,
    )
    .has("1 of 6 nodes is at a later patch");
}

#[test]
fn a_patch_report_shows_what_is_left_and_what_it_leaves_for_later() {
    said(&half_patched(), "-t 1.34.3 --finish-nodes --only problems", 0).has("1 of 6 nodes shown");
    said(&half_patched(), "-t 1.34.3 --finish-nodes -o markdown", 0).has("1.34.1");
    let old = of("kubeadm").with([node("w-3", "v1.30.1")]);
    said(&old, "-t 1.34.9 --finish-nodes=false", 0)
        .has("Not in this plan: 1 node")
        .has("5 nodes stay older");
    said(&half_patched(), "-t 1.34.9 --finish-nodes", 0).lacks("Not in this plan");
}

#[test]
fn an_excluded_node_may_be_gone_when_the_question_is_asked_again() {
    said(&of("eks"), "-t 1.35 --exclude node/gone", 1);
    for flags in ["--verify", "--allow-reached", "--verify --each"] {
        said(&of("eks"), &format!("-t 1.34 --exclude node/gone {flags}"), 0).has("node/gone matches nothing");
        said(&of("eks"), &format!("-t 1.34 --exclude node/a-1 {flags}"), 0).lacks("matches nothing");
    }
}

#[test]
fn the_closing_check_keeps_the_threshold_and_needs_no_standard_input() {
    let dump = tempfile::Builder::new().suffix(".json").tempfile().unwrap();
    std::fs::write(&dump, of("kubeadm").dump().to_string()).unwrap();
    for (flag, input, again) in [
        ("--rollout-file", "w-1\nw-2\n", "--rollout w-1 --rollout w-2"),
        (
            "--accept",
            "- key: node/cordoned\n  until: 2099-01-01\n",
            "--accept \"$WAIVER_FILE\"",
        ),
    ] {
        let mut run = command([
            "-t",
            "1.35",
            "--fail-on",
            "warning",
            "-o",
            "runbook",
            flag,
            "-",
            "-f",
        ]);
        let run = run
            .arg(dump.path())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null());
        let mut child = run.spawn().unwrap();
        child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
        Page(Ran::of(child.wait_with_output().unwrap()).stdout)
            .has(&format!("{again} --fail-on warning --verify"));
    }
}

#[test]
fn a_long_first_line_begins_with_what_does_not_run_and_names_the_rest_below() {
    let mut nodes = pool(
        NODE_GROUP,
        "payments-production-eu-west-1a-memory-optimised",
        3,
        "v1.33.1-eks-1",
    );
    for node in &mut nodes {
        node.json["status"]["conditions"] = json!([{"type": "Ready", "status": "False"}]);
    }
    let (eks, words) = (of("eks").with(nodes), "-t 1.34 --finish-nodes --verify");
    let line = eks.first_line(words);
    assert!(
        line.starts_with("NOT DONE for 1.34: 3 nodes are NotReady; ") && line.len() < 160,
        "{line}"
    );
    said(&eks, words, 2).has("optimised-3 are NotReady");
}

#[test]
fn a_far_target_counts_its_upgrades_and_a_release_of_openshift_is_translated() {
    said(&of("eks"), "-t 1.37", 0).has("it takes 3 control plane upgrades");
    said(&of("eks"), "-t 1.35", 0).lacks("it takes");
    said(&of("openshift"), "-t 4.21.3", 1).has("OpenShift 4.21.3 has Kubernetes 1.34");
    said(&of("openshift"), "-t 2.21", 1).lacks("OpenShift");
}

#[test]
fn a_patch_whose_step_takes_the_older_nodes_along_ends_with_the_check() {
    for (platform, last) in [("openshift", "--verify"), ("kubeadm", "-o runbook")] {
        let world = World::of(platform, &[(1, 0), (0, 0), (0, 0)]);
        let page = Page(world.ask("--target 1.34.9 --finish-nodes -o runbook"));
        assert!(page.blocks().last().unwrap().contains(last), "{}", page.0);
    }
}

#[test]
fn it_fails_where_the_check_without_a_target_fails_as_out_of_policy() {
    let newer = of("kubeadm").with([node("w-3", "v1.35.0")]);
    let waivers = tempfile::NamedTempFile::new().unwrap();
    let key = "version-skew/kubelet-newer-than-apiserver";
    std::fs::write(
        &waivers,
        format!("- {{key: {key}, reason: known, until: 2999-01-01}}\n"),
    )
    .unwrap();
    let accept = format!("--accept={}", waivers.path().display());
    for (flags, code) in [("-q", 2), ("--each", 2), ("--fail-on=blocker", 0), (&accept, 0)] {
        said(&newer, flags, code);
        said(&newer, &format!("-t 1.34 --verify {flags}"), code);
    }
    assert_eq!(
        newer.report("-t 1.34 --finish-nodes --verify")["gateCauses"],
        json!([key])
    );
    said(&newer, "-t 1.34 --allow-reached", 0);
    // A warning that is not about today fails nothing.
    let older = of("kubeadm").with([node("w-3", "v1.33.0")]);
    said(&older, "-t 1.34 --verify --rollout w-1", 0).has("rollout/left-behind");
}

#[test]
fn on_doks_the_label_of_a_node_shows_its_build() {
    let labelled = |values: [&str; 2]| {
        let mut doks = of("doks");
        for (node, value) in doks.nodes.iter_mut().zip(values) {
            *node = node.clone().label("doks.digitalocean.com/version", value);
        }
        doks
    };
    let (old, new, target) = ("1.34.3-do.0", "1.34.3-do.2", "-t 1.34.3-do.2");
    for (values, code) in [
        ([old, old], 2),
        ([old, new], 2),
        ([new, "1.34.3-do.10"], 0),
        ([new, "1.34.1-do.0"], 0),
    ] {
        let doks = labelled(values);
        let redacted = serde_json::from_slice(&doks.run(["save", "-", "--redact"]).stdout).unwrap();
        for words in ["-t 1.34.3-do.2 --verify", "wait nodes=1.34.3-do.2"] {
            said(&doks, words, code);
            assert_eq!(
                run(&redacted, &doks.server, words.split(' ')).status.code(),
                Some(code)
            );
        }
        said(&doks, target, 0);
    }
    labelled([old, old])
        .runbook(target)
        .step(1)
        .has("1.34.3-do.0 → 1.34.3-do.2")
        .has("Upgrade the cluster to 1.34.3-do.2")
        .has("nodes=1.34.3-do.2");
    labelled([old, new])
        .runbook(target)
        .has("Let it finish")
        .lacks("Upgrade the cluster to");
}

#[test]
fn the_older_nodes_are_counted_also_without_pods() {
    for (version, is_older) in [("v1.33.1", true), ("v1.34.1", false)] {
        let items = [node("a", version).json, node("b", "v1.34.1").json];
        let dump = json!({"apiVersion": "v1", "kind": "List", "items": items});
        let line = Ran::of(run(&dump, "1.34", ["-t", "1.34", "--verify", "-q"])).stdout;
        assert_eq!(line.contains("1 of 2 nodes is below 1.34"), is_older, "{line}");
    }
}

#[test]
fn a_cordon_that_leaves_room_follows_the_line_that_done_has_without_it() {
    use crate::runbook::support::clusters::{cluster, node};
    for (version, ending) in [
        ("v1.34.3", "all 3 nodes run 1.34"),
        ("v1.33.3", "Their plan: --finish-nodes"),
    ] {
        let line = |last| {
            let nodes = [node("a", version), node("b", version), last];
            cluster("v1.34.3", nodes).first_line("-t 1.34 --verify")
        };
        let plain = line(node("c", version));
        assert!(plain.starts_with("DONE") && plain.ends_with(ending), "{plain}");
        assert_eq!(
            line(node("c", version).cordoned()),
            format!("{plain}; c is cordoned")
        );
    }
}
