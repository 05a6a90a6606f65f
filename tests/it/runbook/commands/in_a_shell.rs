//! Runs the blocks in `sh`, with a function in place of each program that records its call.

use std::process::Command;

use crate::runbook::support::clusters::{NODE_GROUP, Node, PROGRAMS, all_runbooks, cluster, node, of, pool};

/// The calls of a block, each with its arguments in brackets, and whether it succeeded. The call with the number
/// `failing`, from 1, fails.
fn run(block: &str, variables: &[(String, String)], failing: usize) -> (Vec<String>, bool) {
    let folder = tempfile::tempdir().unwrap();
    // Each variable is 7, also that for the folder of Kubespray.
    std::fs::create_dir(folder.path().join("7")).unwrap();
    let record = format!(
        "calls=$PWD/calls; call() {{ printf '[%s]' \"$@\" >>$calls; echo >>$calls; n=0; while read -r _; do n=$((n + 1)); done <$calls; [ $n != {failing} ] && echo output; }}\n"
    );
    let programs = PROGRAMS
        .iter()
        .filter(|name| **name != "grep")
        .chain(&["ssh"])
        // sh takes no dash in the name of a function.
        .map(|name| format!("alias {name}='call {name}'\n"))
        .collect::<Vec<_>>()
        .concat();
    let mut shell = Command::new("/bin/sh");
    shell
        .arg("-c")
        // Like the real one, `grep` fails after a command that printed nothing.
        .arg(record + &programs + "grep() { read -r _; }\n" + block)
        .current_dir(&folder);
    let ran = shell
        .env_clear()
        .env("PATH", folder.path())
        .envs(variables.iter().cloned())
        .output()
        .unwrap();
    let calls = std::fs::read_to_string(folder.path().join("calls")).unwrap_or_default();
    (calls.lines().map(str::to_owned).collect(), ran.status.success())
}

/// A value for each variable of the operator that the block uses.
fn variables(block: &str) -> Vec<(String, String)> {
    let is_name = |c: &char| *c == '_' || c.is_ascii_uppercase() || c.is_ascii_digit();
    let names = block
        .split('$')
        .skip(1)
        .map(|rest| rest.chars().take_while(is_name).collect::<String>());
    let names: std::collections::BTreeSet<String> = names.filter(|name| !name.is_empty()).collect();
    names.into_iter().map(|name| (name, "7".to_owned())).collect()
}

fn blocks_of_steps() -> std::collections::BTreeSet<String> {
    let pages = all_runbooks().iter().filter(|(name, _)| !name.contains("1.37"));
    let stranded = of("k0s").with([node("old", "v1.32.3+k0s")]);
    // A query answers nothing here, so only the loop of the small pool runs.
    let pools = [("a", 2), ("b", 21)]
        .map(|(name, size)| pool(&format!("node-role.kubernetes.io/{name}"), name, size, "v1.34.3"));
    let cordoned = of("kubeadm").with(pools.concat().into_iter().map(Node::cordoned));
    pages
        .flat_map(|(_, page)| page.steps())
        .chain(stranded.runbook("--target 1.35").steps())
        .chain(cordoned.runbook("--target 1.35 --finish-nodes").steps())
        .flat_map(|step| step.blocks())
        .collect()
}

#[test]
fn a_block_does_nothing_while_one_of_its_variables_is_unset() {
    for block in blocks_of_steps() {
        let all = variables(&block);
        for missing in 0..all.len() {
            let mut set = all.clone();
            set.remove(missing);
            assert_eq!(run(&block, &set, 0), (Vec::new(), false), "{block}");
        }
    }
}

#[test]
fn nothing_runs_after_a_command_that_fails() {
    for block in blocks_of_steps() {
        let variables = variables(&block);
        let (all, succeeded) = run(&block, &variables, 0);
        assert!(succeeded && !all.is_empty(), "{block}");
        for failing in 1..=all.len() {
            assert_eq!(
                run(&block, &variables, failing),
                (all[..failing].to_vec(), false),
                "{block}"
            );
        }
    }
}

#[test]
fn a_host_is_uncordoned_after_its_wait_and_before_the_next_is_drained() {
    let block = of("k3s")
        .runbook("--target 1.35 --finish-nodes")
        .step(2)
        .blocks()
        .remove(1);
    let of_node = |node: &str| {
        [
            format!("[kubectl][drain][{node}][--ignore-daemonsets][--context][7]"),
            format!("[ssh][{node}][sudo][systemctl][restart][k3s-agent]"),
            format!("[kubectl][skew][wait][node/{node}=1.35][--fail-on-newer][--context][7]"),
            format!("[kubectl][uncordon][{node}][--context][7]"),
        ]
    };
    assert_eq!(
        run(&block, &variables(&block), 0).0,
        [of_node("w-1"), of_node("w-2")].concat()
    );
}

#[test]
fn a_name_that_is_not_plain_is_left_to_the_operator() {
    for name in [
        "$(touch x)",
        "a;b",
        "-oProxyCommand=x",
        "a\n```\nb",
        "it's",
        "root@host",
        "{to}",
    ] {
        let hosts = of("kubeadm").with([node(name, "v1.34.3")]);
        let groups = cluster(
            "v1.34.1-eks-1",
            [node("a", "v1.34.1-eks-1").label(NODE_GROUP, name)],
        );
        for cluster in [hosts, groups] {
            let page = cluster.runbook("--target 1.35 --finish-nodes");
            page.has("- `NAME_1`: ");
            let block = page.step(2).blocks().pop().unwrap();
            assert!(block.contains("${NAME_1:?}") && !block.contains(name), "{block}");
            let (calls, succeeded) = run(&block, &variables(&block), 0);
            assert!(
                succeeded && calls.iter().any(|call| call.contains("/7=1.35]")),
                "{calls:?}"
            );
        }
    }
}
