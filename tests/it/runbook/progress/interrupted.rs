//! On every platform: a step of a random plan stops half-way or is skipped, and the same question is asked again.

use serde_json::Value;

use crate::runbook::support::clusters::{MANAGED, SELF_MANAGED};
use crate::runbook::support::world::{Case, Unit, World, finished, names, on_each, release, steps};

/// Whether `--verify` passes. Its first words must agree.
fn is_verified(world: &World, words: &str) -> bool {
    let ran = world.run(format!("{words} --verify").split_whitespace());
    let start = if ran.status.success() { "DONE" } else { "NOT DONE" };
    assert!(ran.stdout.starts_with(start.as_bytes()), "{ran:?}");
    ran.status.success()
}

/// Returns whether work was left after the interruption.
fn interrupt(case: &Case) -> bool {
    let (platform, words, start) = (case.platform, case.words.as_str(), &case.world);
    let first = start.report(words);
    let all = steps(&first);
    assert!(!all.is_empty() && first["plan"]["obstacle"].is_null(), "{first}");
    let end = finished(start.clone(), &first, words);
    let world = case.interrupted(&first);

    // Without `--finish-nodes`, a new plan may take a node to another minor that is as legal.
    let is_guided = ["kubeadm", "talos"]
        .map(Value::from)
        .contains(&first["platform"]["name"])
        && !["kind", "minikube"].contains(&platform);
    let is_typed = words.contains("finish-nodes") || words.contains("lockstep");
    let finishes = is_typed || is_guided || first["plan"]["finishNodes"] == true;
    // As the runbook's last check has it.
    let flag = if is_guided && !is_typed {
        " --finish-nodes"
    } else {
        ""
    };
    let is_verified = |world: &World| is_verified(world, &format!("{words}{flag}"));
    // A pool of Gardener shows that it follows only when its first node has.
    let followers = names(&first["plan"]["platformNodes"]);
    let is_hop_workload = all
        .iter()
        .any(|it| it["kind"] == "hop" && !names(&it["kubeProxyOf"]).is_empty());
    let is_included = |unit: &Unit| match unit.component.as_str() {
        "kubelet" | "kube-proxy" if finishes => true,
        "kubelet" | "kube-proxy" if platform == "gardener" => false,
        "kubelet" => followers.contains(&unit.node.as_str()),
        "kube-proxy" => is_hop_workload,
        _ => true,
    };
    let goal = release(words.split(' ').nth(1).unwrap());
    // Written from the versions alone: something of the goal is below it, or a node is too old for any policy.
    let shows_rest = |world: &World| {
        world.0.iter().filter(|it| it.component != "coredns").any(|unit| {
            let is_below = if unit.component == "kube-proxy" {
                unit.release.0 < goal.0
            } else {
                unit.release < goal
            };
            is_included(unit) && is_below || unit.release.0 + 3 < goal.0
        })
    };
    let (mut before, mut skipping) = (start.clone(), start.clone());
    for (place, step) in all.iter().enumerate() {
        assert!(!shows_rest(&before) || !is_verified(&before), "before {step}");
        before.take(step, &first, 1.0);
        if place != case.step.index(all.len()) {
            skipping.take(step, &first, 1.0);
        }
    }
    assert!(shows_rest(start) && !shows_rest(&end), "{first}");
    assert!(
        !shows_rest(&skipping) || !is_verified(&skipping),
        "a step was skipped: {first}"
    );
    let second = world.report(words);
    let is_left = world.versions(is_included) != end.versions(is_included);
    if is_left {
        assert!(
            !steps(&second).is_empty() && second["progress"]["done"] == false,
            "{second}"
        );
        let screen = world.ask(&format!("{words} --allow-reached"));
        assert!(!screen.contains("DONE") && !is_verified(&world), "{screen}");
    }
    let world = finished(world, &second, words);
    assert_eq!(world.versions(is_included), end.versions(is_included), "{second}");
    let screen = world.ask(&format!("{words} --allow-reached"));
    let has_older = world
        .0
        .iter()
        .any(|it| it.component == "kubelet" && it.release < goal);
    let line = screen.lines().next().unwrap();
    assert!(line.starts_with("DONE") && is_verified(&world), "{screen}");
    assert_eq!(
        line.contains("--finish-nodes") && !line.contains("kube-proxy"),
        has_older,
        "{screen}"
    );
    assert!(!is_verified(&world.with_one_down(case.step)), "{screen}");
    is_left
}

#[test]
fn the_same_question_leads_on_from_any_point_on_a_managed_platform() {
    on_each(&MANAGED, 4, interrupt);
}

#[test]
fn the_same_question_leads_on_from_any_point_on_a_self_managed_platform() {
    on_each(&SELF_MANAGED, 4, interrupt);
}

/// Neither the kubelet nor kube-proxy can go to 1.34 before the other, and the repeated command takes kube-proxy there.
#[test]
fn the_rest_of_a_control_plane_step_comes_after_a_node_that_is_four_minors_behind() {
    for platform in ["kubeadm", "talos"] {
        for (scheduler, target, last) in [
            (33, "1.34", "controlPlane"),
            (33, "1.35", "controlPlane"),
            (34, "1.34", "kubeProxy"),
        ] {
            let mut world = World::of(platform, &[(4, 0), (0, 0)]);
            for unit in &mut world.0 {
                match unit.component.as_str() {
                    "kube-proxy" => unit.set((30, 1, 0)),
                    "kube-scheduler" => unit.set((scheduler, 1, 0)),
                    _ => {}
                }
            }
            let words = format!("--target {target} --node-step max --finish-nodes=false");
            let report = world.report(&words);
            let all = steps(&report);
            let kinds: Vec<&Value> = all.iter().take(3).map(|step| &step["kind"]).collect();
            assert_eq!(kinds, ["kubeProxy", "kubelets", last], "{report}");
            assert_eq!(all[2]["to"], "1.34");
            assert!(!names(&all[2]["kubeProxyOf"]).is_empty(), "{report}");
            let screen = finished(world, &report, &words).ask(&format!("{words} --allow-reached"));
            assert!(screen.starts_with("DONE"), "{screen}");
        }
    }
}
