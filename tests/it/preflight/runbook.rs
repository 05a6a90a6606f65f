//! The preflight check before a control plane upgrade: its place, its flags, and the steps that have none. `followed` runs it.

use crate::runbook::commands::waits::gates;
use crate::runbook::support::clusters::{MANAGED, Page, SELF_MANAGED, all_runbooks, of, run};
use crate::runbook::support::world::World;
use crate::support::objects::{Object, apiserver_lease, control_plane_node, list};

const GATE: &str = "kubectl skew --target 1.35 --preflight";
const IF_IT_FAILS: &str = "The preflight check says STOP.";
const NO_DATA: &str = "Fix the missing data";

#[test]
fn it_is_the_first_command_of_its_block_in_the_runbook_and_in_json() {
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        let cluster = of(platform);
        let blocks = cluster.runbook("-t 1.35").step(1).blocks();
        let own: Vec<_> = blocks.iter().filter(|it| it.contains(GATE)).collect();
        // On kubeadm, the switch of the package repository has it too.
        let count = if platform == "kubeadm" { 2 } else { 1 };
        assert_eq!(own.len(), count, "{own:?}");
        for block in own {
            let lines: Vec<&str> = block.lines().collect();
            assert!(
                lines[0].starts_with(": \"${") && lines[1].starts_with(GATE),
                "{block}"
            );
        }
        let commands = cluster.plan("-t 1.35")["steps"][0]["commands"].to_string();
        assert_eq!(commands.matches(GATE).count(), count, "{platform}");
    }
}

#[test]
fn it_comes_after_the_preparations_and_above_an_instruction() {
    let kubeadm = of("kubeadm").runbook("-t 1.35");
    kubeadm.has_in_order(&["package repository", "**Node cp-1**", GATE, "upgrade apply"]);
    for platform in ["rke2", "k3s", "rancher"] {
        let step = of(platform).runbook("-t 1.35").step(1);
        let first = step.0.split("\n- [ ] ").nth(1).unwrap();
        Page(first.to_owned()).has_in_order(&["**Check that the control plane may move to 1.35", GATE]);
    }
}

#[test]
fn a_runbook_says_once_what_to_do_if_it_fails_and_patches_and_rollbacks_have_none() {
    for (name, page) in all_runbooks() {
        let has_gate = !name.contains("1.34.9") && !name.contains("--rollback");
        assert_eq!(gates(page).is_empty(), !has_gate, "{name}");
        assert_eq!(
            page.0.matches(IF_IT_FAILS).count(),
            usize::from(has_gate),
            "{name}"
        );
    }
}

#[test]
fn it_has_only_the_flags_that_select_the_plan_and_say_what_is_judged() {
    let kept =
        "--finish-nodes --lockstep --policy upstream --allow-incomplete --pool-label zone --exclude node/a-2";
    let others = "--fail-on never --check-drains --assume pool/a=1.34";
    let page = of("eks").runbook(&format!("-t 1.35 {kept} {others}"));
    assert_eq!(
        format!("kubectl skew {}", gates(&page)[0].join(" ")),
        format!("{GATE} {kept}")
    );
}

#[test]
fn it_is_left_out_where_only_the_step_itself_could_make_it_pass() {
    for component in ["kube-apiserver", "kube-scheduler"] {
        let mut cluster = of("kubeadm");
        cluster.differing.push([component, "cp-2", "v1.35.1"]);
        let steps = cluster.runbook("-t 1.36 --finish-nodes=false").steps();
        let counts: Vec<usize> = steps.iter().map(|it| gates(it).len()).collect();
        assert_eq!(counts, [0, 1], "{component}");
        steps[0].has(&format!(
            "This step has no preflight check, because a {component} already runs 1.35"
        ));
        steps[1].lacks("no preflight check");
    }
}

#[test]
fn missing_data_keeps_the_gate_and_is_named_before_the_first_step() {
    let mut world = World::of("talos", &[(0, 0); 2]);
    world.page("-t 1.35").lacks(NO_DATA);
    let worker = world.0.iter_mut().rfind(|it| it.component == "kubelet").unwrap();
    *worker.text() = "".into();
    for flags in ["", "--assume node/w-2=1.34"] {
        let page = world.page(&format!("-t 1.35 {flags}"));
        page.has_in_order(&[NO_DATA, "`--allow-incomplete`", "## Step 1", GATE]);
        assert!(
            !world
                .run(gates(&page)[0].iter().map(String::as_str))
                .status
                .success()
        );
    }
    let page = world.page("-t 1.35 --allow-incomplete");
    page.lacks(NO_DATA);
    assert!(
        world
            .run(gates(&page)[0].iter().map(String::as_str))
            .status
            .success()
    );
}

#[test]
fn a_lease_without_a_node_stops_it_and_the_remedy_names_a_flag_that_works() {
    let ask = |leases: usize, words: &str| {
        let hosts = ["cp-1", "cp-2"]
            .into_iter()
            .flat_map(|it| control_plane_node(it, "v1.34.3"));
        let objects: Vec<Object> = hosts
            .chain(["a", "b", "c"][..leases].iter().copied().map(apiserver_lease))
            .collect();
        let ran = run(&list(&objects), "v1.34.3", words.split(' '));
        (ran.status.success(), Page(String::from_utf8(ran.stdout).unwrap()))
    };
    for (words, flag, value) in [
        ("-t 1.35", "--assume", " kube-apiserver=1.34"),
        ("-t 1.34 --verify", "--allow-incomplete", ""),
    ] {
        let (passes, report) = ask(3, words);
        report.has_in_order(&["UNKNOWN", "register or stop", "retry in a minute", flag]);
        assert!(!passes && ask(3, &format!("{words} {flag}{value}")).0 && ask(2, words).0);
    }
}
