//! Each step keeps its warnings: above the commands that need them, in a later step too, and where a part of the evidence is
//! missing.

use std::collections::BTreeSet;

use crate::runbook::support::clusters::{EKS, NODE_GROUP, Page, all_runbooks, cluster, of, pool};
use crate::runbook::support::world::{Unit, World};

const FINISH: &str = "--target 1.35 --finish-nodes";

const SECRETS: &str = "encrypted Secrets become unreadable";

const TWO_MEMBERS: &str = "the API stops for about a minute whenever one restarts";

#[test]
fn the_checks_for_kubeadm_stand_above_the_first_checkbox_that_names_its_upgrade() {
    let mut repaired = of("kubeadm");
    repaired.differing.push(["kube-scheduler", "cp-2", "v1.33.1"]);
    let mut vendors = of("kubeadm");
    for node in &mut vendors.nodes {
        node.version = "v1.34.3+vmware.1".to_owned();
    }
    let with_remedy = World::stock("kubeadm-3-hosts-132").page("-t 1.34").step(3);
    with_remedy.has_in_order(&["**Risk**", "choose one of these", "for the running patch"]);
    for step in [
        with_remedy,
        repaired.runbook("-t 1.35").step(1),
        vendors.runbook("-t 1.35").step(1),
    ] {
        let above = Page(
            step.joined()
                .split("kubeadm upgrade apply")
                .next()
                .unwrap()
                .to_owned(),
        );
        above.has_in_order(&[
            "**Save manual edits**",
            SECRETS,
            "**Check etcd's data directory**",
            "**stop**",
        ]);
    }
}

#[test]
fn a_checkbox_that_a_later_step_repeats_says_what_to_do_about_a_bad_result() {
    for step in World::stock("kubeadm-1-host")
        .page("-t 1.37 --finish-nodes=false")
        .steps()
    {
        step.has_in_order(&[
            SECRETS,
            "or it is lost",
            "**stop** until `dataDir`",
            "upgrade apply",
        ]);
    }
}

/// The sentences of the instructions and the recovery. Titles, commands and the head of the page depend on what was read.
fn sentences(page: &Page) -> BTreeSet<String> {
    let body = page.0.split_once("## Before you start").unwrap().1;
    let lines = body.split("```").step_by(2).flat_map(str::lines);
    let lines = lines.map(|line| {
        if line.starts_with("- [ ] ") || line.starts_with('#') {
            "."
        } else {
            line
        }
    });
    let prose = Page(Vec::from_iter(lines).join("\n")).joined();
    prose
        .replace("**", "")
        .split(". ")
        .map(|it| it.trim_matches(['.', ' ', '-']).to_owned())
        .collect()
}

fn without_version(unit: &mut Unit) {
    for container in unit.json["spec"]["containers"]
        .as_array_mut()
        .into_iter()
        .flatten()
    {
        let name = container["image"]
            .as_str()
            .unwrap()
            .split([':', '@'])
            .next()
            .unwrap();
        container["image"] = format!("{name}@sha256:{}", "ab".repeat(32)).into();
    }
    unit.json["status"]["containerStatuses"] = serde_json::json!([]);
}

#[test]
fn no_warning_is_lost_or_becomes_a_fact_if_one_control_plane_node_shows_no_pods_or_no_versions() {
    let is_warning = |text: &&String| {
        ["etcd", "quorum", "Secrets", "overwrite", "lost", "stop"]
            .iter()
            .any(|it| text.contains(it))
    };
    let mut tried = 0;
    for (name, ..) in crate::runbook::followed::stock_clusters::STOCK {
        let whole = World::stock(name);
        let hosts: Vec<&Unit> = whole.0.iter().filter(|it| it.is_server()).collect();
        let [_, .., host] = hosts[..] else {
            continue;
        };
        let is_its_pod = |it: &Unit| it.json["spec"]["nodeName"] == host.node.as_str();
        let mut podless = whole.clone();
        podless.0.retain(|it| !is_its_pod(it));
        let words = "-t +2 --allow-incomplete";
        let all = sentences(&whole.page(words));
        for part in [podless, whole.clone().changed(is_its_pod, without_version)] {
            let page = part.page(words);
            if page.steps().is_empty() {
                page.has("There is no plan");
                continue;
            }
            tried += 1;
            let own = sentences(&page);
            // A remedy that needs every node's version is no warning, and an open condition adds words to one.
            let is_kept = |text: &&String| {
                text.contains("Patch etcd before")
                    || text.contains("running patch")
                    || text.contains("hold for both")
                    || own.iter().any(|it| it.contains(*text))
            };
            let lost: Vec<&String> = all.iter().filter(is_warning).filter(|it| !is_kept(it)).collect();
            assert!(lost.is_empty(), "{name}: {lost:#?}");
            page.lacks("etcd has only two members");
        }
    }
    assert!(tried >= 10, "{tried}");
}

#[test]
fn an_unseen_member_may_lack_the_patch_of_etcd() {
    let is_etcd = |it: &Unit| it.json["metadata"]["labels"]["component"] == "etcd";
    let patched =
        |it: &mut Unit| it.json["spec"]["containers"][0]["image"] = "registry.k8s.io/etcd:3.5.26-0".into();
    let mut world = World::stock("kubeadm-3-hosts-132").changed(is_etcd, patched);
    world.page("-t 1.34").lacks("Check etcd's version");
    world.0.retain(|it| it.json["spec"]["nodeName"] != "cp-3");
    world.page("-t 1.34").has("Unless every member has run 3.5.26");
}

#[test]
fn two_members_keep_their_warning_without_their_versions_or_one_of_their_pods() {
    let mut two = World::stock("kubeadm-3-hosts-135");
    two.0.retain(|it| !it.json.to_string().contains("cp-3"));
    let unversioned = two.clone().changed(
        |it| it.json["metadata"]["labels"]["component"] == "etcd",
        without_version,
    );
    (unversioned.page("-t 1.36")).has_in_order(&[
        "etcd has only two members",
        TWO_MEMBERS,
        "sudo kubeadm upgrade apply",
    ]);
    two.0.retain(|it| it.json["spec"]["nodeName"] != "cp-2");
    (two.page("-t 1.36")).has_in_order(&[
        "With two members of etcd",
        TWO_MEMBERS,
        "sudo kubeadm upgrade apply",
    ]);
}

#[test]
fn the_diff_lacks_etcd_as_long_as_the_kubeadm_that_runs_it_does() {
    let steps = of("kubeadm").runbook("-t 1.39").steps();
    let whole: Vec<bool> = steps
        .iter()
        .map(|it| it.joined().contains("covers only the manifests."))
        .collect();
    let last = whole.iter().rposition(|it| *it).unwrap();
    steps[last].has("control plane and kube-proxy to 1.39");
    assert_eq!(whole.iter().filter(|it| **it).count(), 1);
}

#[test]
fn a_runbook_for_only_the_kubelets_of_the_control_plane_says_what_to_do_after_an_interruption() {
    let world = World::stock("kubeadm-3-hosts-135").changed(Unit::is_server, |it| it.set((34, 3, 0)));
    world
        .page("-t 1.35 --finish-nodes")
        .has("`kubeadm upgrade` was interrupted");
}

#[test]
fn a_rollback_is_tried_on_a_copy_before_any_node_goes_back() {
    for platform in ["kubeadm", "unknown"] {
        let page = of(platform).runbook("--rollback");
        page.has_in_order(&["Try this on a copy of the cluster first", "## Step 1"]);
    }
    of("eks").runbook("--rollback").lacks("on a copy");
}

#[test]
fn each_symptom_has_one_entry_and_that_names_no_version() {
    let version = regex_lite::Regex::new(r"\b1\.\d\d").unwrap();
    let template = |it: crate::runbook::support::clusters::Node| {
        it.label("eks.amazonaws.com/sourceLaunchTemplateId", "lt-1")
    };
    let behind = of("eks").with(pool(NODE_GROUP, "old", 1, "v1.31.1").into_iter().map(template));
    let eks = ["--lockstep", "--node-step one"].map(|it| behind.runbook(&format!("-t 1.37 {it}")));
    for page in all_runbooks().iter().map(|it| &it.1).chain(&eks) {
        let section = page.0.split("\n## If a step fails").nth(1).unwrap_or_default();
        let section = section.split("\n## ").next().unwrap();
        let symptoms: Vec<&str> = section
            .split("\n- **")
            .skip(1)
            .map(|it| it.split("**").next().unwrap())
            .collect();
        assert_eq!(symptoms.len(), BTreeSet::from_iter(&symptoms).len(), "{section}");
        assert!(!version.is_match(section), "{section}");
    }
    eks[0].has("If a command stops or hangs, read \"If a step fails\"");
}

#[test]
fn only_a_runbook_with_ssh_warns_that_a_command_may_outlast_ctrl_c() {
    let warning = "An `ssh` command may still run on the node";
    for platform in ["kubeadm", "k3s", "rke2"] {
        of(platform)
            .runbook(FINISH)
            .has_in_order(&["## If a step fails", "Ctrl-C", warning]);
    }
    for platform in ["eks", "rancher"] {
        of(platform).runbook(FINISH).lacks(warning);
    }
}

#[test]
fn a_caveat_is_said_once_where_it_first_applies() {
    let pools = ["a", "b"].map(|name| pool(NODE_GROUP, name, 2, "v1.32.1-eks-1"));
    let page = cluster(EKS, pools.concat()).runbook("--target 1.36");
    for caveat in ["refuses to skip", "older than the control plane"] {
        assert_eq!(page.0.matches(caveat).count(), 1, "{caveat}:\n{}", page.0);
    }
    page.has_in_order(&[
        "**Pool a**",
        "**Pool b**",
        "## If a step fails",
        "refuses to skip",
    ]);
    assert_eq!(page.0.matches("**Update the VPC CNI").count(), 2);
}

#[test]
fn a_preview_does_not_read_as_optional() {
    for (platform, title) in [
        ("kubeadm", "**Save manual edits**"),
        ("k0s", "**Check what k0sctl will change**"),
        ("talos", "**Check what talosctl will overwrite**"),
    ] {
        of(platform)
            .runbook("--target 1.35")
            .has_in_order(&[title, "upgrades nothing"])
            .lacks("change nothing")
            .lacks("changes nothing");
    }
    of("kubeadm")
        .runbook("--rollback")
        .has("`kubeadm upgrade apply` with `--dry-run`")
        .lacks("changes nothing");
    of("eks").runbook("--target 1.35").lacks("upgrades nothing");
}
