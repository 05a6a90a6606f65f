//! The default plan of kubeadm and Talos, which is that of their own guides, and the answer half-way through it.

use serde_json::Value;

use crate::runbook::commands::waits::waits;
use crate::runbook::followed::changed_stock_clusters::kubelet;
use crate::runbook::support::clusters::{Page, of};
use crate::runbook::support::world::{World, finished, steps};

const GUIDED: [&str; 2] = ["kubeadm", "talos"];
const MAY_STAY: &str = "stay behind. For the fewest node upgrades: --finish-nodes=false";

/// A cluster at 1.34.3 whose two workers are so many minor versions behind.
fn behind(platform: &str, workers: [u64; 2]) -> World {
    World::of(platform, &workers.map(|minors| (minors, 0)))
}

/// "hop 1.35, kubelets 1.35"
fn outline(report: &Value) -> String {
    let line = |step: &Value| format!("{} {}", step["kind"], step["to"]).replace('"', "");
    let lines: Vec<String> = steps(report).into_iter().map(line).collect();
    lines.join(", ")
}

/// The cluster after the control plane upgrade to 1.35, with all kubelets as before.
fn half_way(platform: &str) -> World {
    let (world, words) = (behind(platform, [0, 0]), "-t 1.35 --finish-nodes=false");
    finished(world.clone(), &world.report(words), words)
}

/// The arguments with which a runbook prints itself again, without `-o runbook`, and those of its last check.
fn own_commands(page: &Page) -> [String; 2] {
    let blocks = page.blocks();
    let last_of = |block: &String| {
        let [_, mut commands] = waits(&Page(format!("```\n{block}```")));
        commands.pop().unwrap().join(" ")
    };
    let again = last_of(&blocks[0]);
    [
        again.strip_suffix(" -o runbook").unwrap().to_owned(),
        last_of(blocks.last().unwrap()),
    ]
}

#[test]
fn all_nodes_follow_each_control_plane_upgrade_unless_a_flag_asks_for_another_plan() {
    let (lockstep, fewest) = (
        "hop 1.35, kubelets 1.35, hop 1.36, kubelets 1.36",
        "hop 1.35, hop 1.36",
    );
    for platform in GUIDED {
        for (words, expected) in [
            ("-t 1.36", lockstep),
            ("-t 1.36 --finish-nodes", lockstep),
            ("-t 1.36 --finish-nodes --verify", lockstep),
            ("-t 1.36 --finish-nodes=false", fewest),
            ("-t 1.36 --lockstep=false", fewest),
            ("-t 1.36 --keep-rollback", fewest),
            ("-t 1.36 --verify", lockstep),
            ("-t 1.35 --rollout w-1", "hop 1.35, kubelets 1.35"),
            ("-t 1.34.9", "controlPlane 1.34.9, kubelets 1.34.9"),
            ("-t 1.34.9 --finish-nodes=false", "controlPlane 1.34.9"),
            ("-t 1.34.9 --lockstep=false", "controlPlane 1.34.9"),
        ] {
            let report = behind(platform, [0, 0]).report(words);
            assert_eq!(outline(&report), expected, "{platform} {words}");
        }
        let listed = behind(platform, [0, 0]).report("-t 1.35 --rollout w-1");
        assert_eq!(listed["plan"]["nodeRolls"], 1, "{platform}");
    }
}

#[test]
fn only_a_plan_without_lockstep_says_what_that_costs() {
    for platform in GUIDED {
        for format in ["table", "runbook"] {
            let text = |flags| Page(behind(platform, [0, 0]).ask(&format!("-t 1.36 -o {format} {flags}")));
            text("").lacks("This plan leaves").lacks("--lockstep");
            for flags in ["--finish-nodes=false", "--lockstep=false"] {
                text(flags).has_in_order(&["two or more minor versions behind", "--lockstep"]);
            }
        }
    }
}

#[test]
fn a_local_cluster_keeps_its_one_step() {
    for name in ["kind", "minikube"] {
        let report = World::stock(name).report("-t next");
        assert_eq!(steps(&report).len(), 1, "{name}");
        assert_eq!(report["plan"]["lockstep"], false, "{name}");
    }
}

#[test]
fn a_runbooks_own_commands_give_the_plan_that_it_has() {
    for platform in GUIDED {
        let world = behind(platform, [1, 0]);
        for words in [
            "-t 1.36",
            "-t 1.34.9",
            "-t 1.36 --verify",
            "-t 1.36 --lockstep",
            "-t 1.36 --lockstep=false",
            "-t 1.36 --finish-nodes=false",
            "-t 1.36 --keep-rollback",
            "-t 1.36 --rollout w-1",
        ] {
            let planned = world.report(words);
            for command in own_commands(&world.page(words)) {
                let again = world.report(&command);
                assert_eq!(
                    outline(&again),
                    outline(&planned),
                    "{platform} {words}: {command}"
                );
                assert_eq!(
                    again["plan"]["nodeRolls"], planned["plan"]["nodeRolls"],
                    "{command}"
                );
            }
        }
    }
    of("kubeadm").runbook("--rollback").lacks("--finish-nodes");
}

#[test]
fn the_last_check_needs_the_kubelets_as_a_bare_verify_does() {
    for platform in GUIDED {
        let [again, check] = own_commands(&behind(platform, [0, 0]).page("-t 1.35"));
        let world = half_way(platform);
        assert!(world.ask(&check).starts_with("NOT DONE for 1.35"), "{check}");
        assert!(!world.passes(&check) && !world.passes("-t 1.35 --verify"));
        Page(world.ask("-t 1.35 --verify --finish-nodes=false")).has("DONE for the control plane");
        assert!(finished(world.clone(), &world.report(&again), &again).passes(&check));
    }
}

#[test]
fn the_risks_of_nodes_count_by_default() {
    let world = behind("kubeadm", [0, 0]).changed(kubelet("w-1"), |it| {
        it.json["status"]["nodeInfo"]["osImage"] = "Rocky Linux 8.10".into();
    });
    assert!(world.passes("-t 1.35") && !world.passes("-t 1.35 --fail-on-risk"));
    assert!(world.passes("-t 1.35 --fail-on-risk --finish-nodes=false"));
}

#[test]
fn an_upgrade_that_is_under_way_goes_before_all_nodes_that_it_leaves_within_policy() {
    let under_way = |workers| {
        behind("kubeadm", workers).changed(
            |it| it.node == "cp-1" && it.component.starts_with("kube-") && it.component != "kube-proxy",
            |it| it.set((35, 1, 0)),
        )
    };
    for words in ["-t 1.35", "-t 1.35 --finish-nodes", "-t 1.35 --lockstep"] {
        let report = under_way([1, 0]).report(words);
        assert_eq!(outline(&report), "hop 1.35, kubelets 1.35", "{words}");
    }
    // The end of the upgrade takes kube-proxy to 1.35, which is too new for a kubelet of 1.31.
    let report = under_way([3, 1]).report("-t 1.35");
    assert_eq!(outline(&report), "kubelets 1.34, hop 1.35, kubelets 1.35");
    assert_eq!(steps(&report)[0]["nodes"], serde_json::json!(["w-1"]));
}

#[test]
fn a_plan_that_begins_with_nodes_that_may_stay_says_so() {
    for platform in ["kubeadm", "talos", "kubespray"] {
        for format in ["table", "runbook", "markdown", "html"] {
            let text = Page(behind(platform, [1, 0]).ask(&format!("-t 1.35 -o {format}")));
            text.has("The policy lets node w-1 stay behind.")
                .has("--finish-nodes=false");
        }
        let table = |workers, words| Page(behind(platform, workers).ask(words));
        table([3, 1], "-t 1.35").has(&format!("lets node w-2 {MAY_STAY}"));
        for (workers, words) in [
            ([0, 0], "-t 1.36"),
            ([3, 0], "-t 1.35"),
            ([2, 0], "-t 1.36"),
            ([1, 0], "-t 1.35 --finish-nodes"),
            ([1, 0], "-t 1.35 --finish-nodes=false"),
            ([1, 0], "-t 1.34 --allow-reached"),
        ] {
            table(workers, words).lacks(MAY_STAY);
        }
    }
}

#[test]
fn half_way_the_same_command_says_that_the_control_plane_has_the_target_and_how_to_go_on() {
    for platform in ["kubeadm", "talos", "kubespray"] {
        let world = half_way(platform);
        Page(world.ask("-t 1.35")).has_in_order(&[
            "UNKNOWN for 1.35: the control plane already runs 1.35, but ",
            " 1.34. To go on: --allow-reached",
            "Commands: --allow-reached -o runbook",
        ]);
        assert_eq!(world.run(["-t", "1.35"]).status.code(), Some(2));
        assert!(world.passes("-t 1.35 --allow-reached"));
        Page(world.ask("-t 1.35 --allow-reached"))
            .has("READY for 1.35, which is not finished")
            .lacks("--allow-reached");
        world.page("-t 1.35 --allow-reached").has("## Step 1");
    }
}

#[test]
fn a_worker_that_is_far_behind_is_replaced_once_and_as_late_as_the_policy_allows() {
    let report = behind("kubeadm", [2, 0]).report("-t 1.37");
    let is_for_it = |step: &&&Value| step["nodes"].as_array().unwrap().contains(&"w-1".into());
    let own: Vec<_> = steps(&report)
        .iter()
        .filter(is_for_it)
        .map(|it| it["to"].clone())
        .collect();
    assert_eq!(own, ["1.35", "1.36", "1.37"]);
    Page(behind("kubeadm", [2, 0]).ask("-t 1.37")).has("replaces 1 machine");
    Page(behind("kubeadm", [1, 0]).ask("-t 1.37")).lacks("replaces");
}

#[test]
fn the_hint_for_a_repair_leads_to_the_nodes_that_are_out_of_policy() {
    for platform in ["kubeadm", "talos", "kubespray", "eks"] {
        let world = behind(platform, [4, 1]);
        let text = Page(world.ask("")).joined();
        let (_, hint) = text.split_once("Plan the repair: ").unwrap();
        let report = world.report(&format!(
            "{} --whole-pools=false",
            hint.split(" · ").next().unwrap()
        ));
        let nodes: std::collections::BTreeSet<String> =
            steps(&report).iter().map(|it| it["nodes"].to_string()).collect();
        assert_eq!(nodes.len(), 1, "{platform}: {nodes:?}");
        assert!(nodes.iter().all(|it| !it.contains(',')), "{platform}: {nodes:?}");
    }
}

#[test]
fn an_alternative_costs_what_the_run_with_its_flag_does() {
    let mut seen = 0;
    for platform in ["kubeadm", "talos", "eks"] {
        for workers in [[0, 0], [2, 1], [3, 0]] {
            let world = behind(platform, workers);
            for other in world.report("-t 1.37")["plan"]["alternatives"]
                .as_array()
                .unwrap()
            {
                let flag = match other["way"].as_str().unwrap() {
                    "nodeStepOne" => "--node-step one",
                    "finishNodes" => "--finish-nodes",
                    _ => continue,
                };
                let plan = &world.report(&format!("-t 1.37 {flag}"))["plan"];
                assert_eq!(
                    plan["nodeRolls"], other["nodeRolls"],
                    "{platform} {workers:?} {other}"
                );
                seen += 1;
            }
        }
    }
    assert!(seen > 0);
}
