//! Each step keeps its warnings: above the commands that need them, in a later step too, and where a part of the evidence is
//! missing.

use std::collections::BTreeSet;

use super::clusters::{COMPUTE_TYPE, EKS, NODE_GROUP, Page, all_runbooks, cluster, node, of, pool};
use super::world::{Unit, World};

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
    for (name, ..) in super::stock::STOCK {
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
    let template = |it: super::clusters::Node| it.label("eks.amazonaws.com/sourceLaunchTemplateId", "lt-1");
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
fn the_pods_on_old_fargate_nodes_are_listed_before_they_are_restarted() {
    let fargate = |name: &str, version| node(name, version).label(COMPUTE_TYPE, "fargate");
    let few = cluster(
        EKS,
        [
            fargate("fargate-ip-1", "v1.31.1"),
            fargate("fargate-ip-2", "v1.34.1"),
        ],
    );
    (few.runbook("-t 1.35").step(1))
        .has_in_order(&[
            "kubectl get pods --all-namespaces",
            "OWNER:",
            "-e NAMESPACE -e fargate-ip-1 ```",
            "rollout restart",
        ])
        .lacks("fargate-ip-2");
    let (by_prefix, others) = ("-e NAMESPACE -e fargate-ip ```", "the other Fargate nodes");
    let old = || (30..70).map(|it| fargate(&format!("fargate-ip-{it}"), "v1.31.1"));
    let all = cluster(EKS, old()).runbook("-t 1.35");
    all.step(1).has(by_prefix).lacks(others);
    let mixed = few.with(old());
    let step = mixed.runbook("-t 1.35").step(1);
    step.has("-e fargate-ip-69").lacks("fargate-ip-2").lacks(others);
    // The second restart meets nodes with new names.
    let newer = fargate("fargate-ip-3", EKS).label("eks.amazonaws.com/fargate-profile", "jobs");
    (mixed.with([newer]).runbook("-t 1.38")).has_in_order(&["-e fargate-ip-69", others, by_prefix]);
}
