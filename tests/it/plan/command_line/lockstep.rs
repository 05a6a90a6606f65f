//! `--lockstep` beyond its steps: its default, the flags that it excludes, and the sentences that name it.

use kubectl_skew::inventory::platform::Platform;
use kubectl_skew::plan::PlanOptions;

use super::cluster::Cluster;
use crate::support::plans::case::{Case, Dice, planned};

fn kubeadm(worker: &str) -> Cluster {
    let worker = format!("w-1 {worker} kube-proxy=1.31");
    Cluster::new("1.31", &["cp 1.31 kubeadm=1.31 kube-proxy=1.31", &worker])
}

#[test]
fn it_is_the_default_on_kubeadm_also_with_finish_nodes() {
    let (kubeadm, other) = (kubeadm("1.31"), Cluster::new("1.31", &["a 1.31"]));
    for (cluster, flags, is_lockstep) in [
        (&kubeadm, "", true),
        (&kubeadm, " --finish-nodes=false", false),
        (&kubeadm, " --lockstep=false", false),
        (&kubeadm, " --finish-nodes", true),
        (&kubeadm, " --finish-nodes --node-step one", true),
        (&kubeadm, " --finish-nodes --lockstep=false", false),
        (&kubeadm, " --finish-nodes --keep-rollback", false),
        (&other, " --finish-nodes", false),
        (&other, " --lockstep", true),
    ] {
        let plan = &cluster.json(&format!("--target 1.34{flags}"))["plan"];
        assert_eq!(plan["lockstep"], is_lockstep, "{flags}");
        assert_eq!(plan["windows"] == 3, is_lockstep, "{flags}");
        assert_eq!(plan["proved"], true, "{flags}");
    }
}

#[test]
fn the_price_of_finish_nodes_is_that_of_the_plan_which_the_flag_gives() {
    let cluster = kubeadm("1.30");
    let finished = &cluster.json("--target 1.34 --finish-nodes")["plan"];
    let priced = &cluster.json("--target 1.34 --finish-nodes=false")["plan"]["alternatives"][2];
    assert_eq!(priced["way"], "finishNodes");
    for key in ["windows", "nodeRolls"] {
        assert_eq!(priced[key], finished[key]);
    }
    assert_eq!(priced["nodeRolls"], 7);
}

#[test]
fn flags_that_contradict_it_are_usage_errors() {
    for other in ["--keep-rollback", "--finish-nodes=false", "--rollback"] {
        let (code, error) = kubeadm("1.31").complaint(&format!("--lockstep {other}"));
        assert_eq!(code, Some(1), "{error}");
        assert!(error.contains("--lockstep") && error.contains(other), "{error}");
    }
}

#[test]
fn it_stops_at_a_hop_that_no_step_makes_legal() {
    let cluster = Cluster::new("1.33", &["a 1.33 kube-proxy=1.30", "b 1.33 kube-proxy=1.36"]);
    let report = cluster.json("--target 1.36 --lockstep");
    assert_eq!(report["plan"]["obstacle"]["hop"], "1.34");
    assert_eq!(report["plan"]["obstacle"]["node"], "a");
    assert_eq!(report["verdict"], "blocked");
}

/// The search is compared with a solver elsewhere, and the checker has replayed both plans.
#[test]
fn on_random_clusters_it_gets_as_far_as_the_search() {
    for seed in 0..25 {
        let mut dice = Dice::new(seed, 0);
        let minors = [33, 33, 32, 31, 30, 29, 28, 34];
        let shared = dice.of(&minors);
        let nodes: Vec<String> = (0..=dice.below(4))
            .map(|index| {
                let (kubelet, other) = (dice.of(&minors), dice.of(&minors));
                let (unit, proxy) =
                    dice.of(&[("kube-proxy", shared), ("second", other), ("static", kubelet)]);
                format!("n{index} 1.{kubelet} {unit}=1.{proxy}")
            })
            .collect();
        let cluster = Cluster::new("1.33", &nodes);
        let flags = format!(
            "--target 1.{} --node-step {}",
            33 + dice.below(4),
            dice.of(&["one", "max"])
        );
        let [lockstep, least] = ["--lockstep", "--finish-nodes"].map(|way| {
            let plan = &cluster.json(&format!("{flags} {way}"))["plan"];
            (plan["hops"].as_u64().unwrap(), plan["obstacle"].is_null())
        });
        assert_eq!(lockstep, least, "{nodes:?} {flags}");
    }
}

/// A plan that stops is a blocker, so this keeps the verdict independent of the default.
#[test]
fn on_random_clusters_of_kubeadm_the_default_stops_only_where_the_fewest_upgrades_do() {
    let mut compared = 0;
    for seed in 0..4_000 {
        let mut case = Case::new(&mut Dice::new(seed, 0), &[0, 1, 2, 3]);
        if case.inventory.platform.as_ref().map(|it| it.platform) != Some(Platform::Kubeadm) {
            continue;
        }
        let [default, fewest] = [None, Some(false)].map(|finish_nodes| {
            case.options = PlanOptions {
                finish_nodes,
                ..PlanOptions::default()
            };
            planned(&case, false).obstacle().map(|it| it.hop)
        });
        assert_eq!(default, fewest, "seed {seed}");
        compared += 1;
    }
    assert!(compared > 400, "{compared}");
}

#[test]
fn a_plan_that_outruns_workers_of_kubeadm_names_the_flag() {
    for (worker, flags, is_named) in [
        ("1.31", "--target 1.32 --finish-nodes=false", false),
        ("1.31", "--target 1.33 --finish-nodes=false", true),
        ("1.30", "--target 1.32 --lockstep=false", true),
        ("1.31", "--target 1.33", false),
        ("1.31", "--target 1.33 --finish-nodes --lockstep=false", true),
        ("1.31", "--target 1.33 --finish-nodes", false),
        // The flag would not save this one.
        ("1.29", "--target 1.32 --finish-nodes=false", false),
    ] {
        for format in ["table", "runbook"] {
            let text = kubeadm(worker).text(&format!("{flags} -o {format}"));
            assert_eq!(
                text.contains("To upgrade in place: "),
                is_named,
                "{flags}: {text}"
            );
            assert!(!is_named || text.contains("--lockstep"), "{text}");
        }
    }
}

#[test]
fn one_plan_has_one_hint() {
    for (target, hint, other) in [
        ("1.32", "To upgrade them: --finish-nodes", "--lockstep"),
        ("1.33", "To upgrade in place: --lockstep", ": --finish-nodes"),
    ] {
        let text = kubeadm("1.31").text(&format!("--target {target} --finish-nodes=false --details"));
        assert!(text.contains(hint) && !text.contains(other), "{text}");
    }
}

#[test]
fn a_plan_that_stops_workers_of_cluster_api_from_scaling_names_the_flag() {
    let cluster = Cluster::new("1.31", &["w-1 1.31 cluster.x-k8s.io/cluster-name=c"]);
    for (flags, is_named) in [
        ("--target 1.32", false),
        ("--target 1.32 --finish-nodes=false", true),
        ("--target 1.33", true),
        ("--target 1.33 --lockstep", false),
    ] {
        for format in ["table", "runbook"] {
            let text = cluster.text(&format!("{flags} -o {format}"));
            assert_eq!(text.contains("To keep that short: "), is_named, "{flags}: {text}");
        }
    }
}

#[test]
fn a_flag_of_the_plan_without_a_target_says_what_to_type() {
    for (flag, target) in [
        ("--finish-nodes", "1.31"),
        ("--lockstep", "1.31"),
        ("--keep-rollback", "next"),
    ] {
        let (code, warning) = kubeadm("1.30").complaint(flag);
        assert_eq!(code, Some(0));
        let expected = format!("{flag} has no effect without a target; add --target {target}");
        assert!(warning.contains(&expected), "{warning}");
        let typed = kubeadm("1.30").complaint(&format!("{flag} --target {target}"));
        assert_eq!(typed, (Some(0), String::new()));
    }
    let runbook = kubeadm("1.31").text("--target 1.32 --finish-nodes=false -o runbook");
    assert!(runbook.contains("`--target 1.32 --finish-nodes`"), "{runbook}");
}
