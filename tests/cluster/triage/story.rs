//! A typical session with the real binary in a real terminal: find the pool that blocks 1.37, see why a node does,
//! assume that the pool runs 1.36, walk through the plan, write the runbook, quit.

use std::fs;

use crate::support::shell::Shell;

const MIXED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/screens/mixed");

#[test]
fn a_night_with_a_mixed_cluster() {
    let shell = Shell::open((120, 40));
    let runbook = shell.directory.path().join("night.md");
    shell.line(&format!("$SKEW -i -f '{MIXED}' --target 1.37 --fail-on never"));
    let screen = shell.until("BLOCKED for 1.37");

    // The pools come first, and the first of them blocks the upgrade.
    let first = screen.lines().find(|line| line.starts_with('▸')).unwrap();
    assert!(
        first.trim_start_matches('▸').trim_start().starts_with("gpu"),
        "{screen}"
    );

    // The reason: pool, versions, node, details.
    shell.keys(&["Enter"]);
    shell.until("pools › pool gpu");
    shell.until("gpu-1");
    shell.keys(&["Enter"]);
    let card = shell.until("node gpu-1");
    assert!(card.contains("1.31.14") && card.contains("too old"), "{card}");
    shell.until("kubelet 1.31 is 4 behind 1.35");

    // Assume that gpu runs 1.36.
    shell.keys(&["Escape", "Escape"]);
    shell.until("9 pools");
    shell.keys(&["w"]);
    shell.until("What if pool/gpu ran");
    shell.keys(&["Right", "Enter"]);
    shell.until("1 what-if (a lists");
    shell.keys(&["a"]);
    shell.until("--assume pool/gpu=1.36");
    shell.keys(&["Escape", "u"]);
    shell.until("undone: pool/gpu=1.36");

    // The plan, step by step.
    shell.keys(&["3", "Down"]);
    shell.until("AFTER STEP 1 of 6");
    shell.keys(&["Down"]);
    shell.until("The pools after step 2");
    shell.keys(&["End"]);
    shell.until("WOULD BE IN POLICY after step");
    shell.keys(&["Home"]);
    shell.until("BLOCKED for 1.37");

    // The runbook.
    shell.keys(&["e"]);
    shell.until("runbook");
    shell.keys(&["End", "Enter"]);
    shell.until("today's cluster, as runbook");
    shell.keys(&["C-u"]);
    shell.types(&runbook.display().to_string());
    shell.keys(&["Enter"]);
    shell.until("written:");
    let text = fs::read_to_string(&runbook).unwrap();
    assert!(text.contains("- [ ]") && text.contains("1.37"), "{text}");

    shell.keys(&["q"]);
    shell.ended(0);
    // The answer stays on the terminal.
    shell.until("BLOCKED for 1.37");
    shell.is_as_it_was();
}

#[test]
fn what_one_tries_first_does_what_one_expects() {
    let shell = Shell::open((80, 24));
    shell.line(&format!("$SKEW -i -f '{MIXED}' --target 1.37 --fail-on never"));
    shell.until("BLOCKED for 1.37");
    shell.keys(&["Down"]);
    shell.until("▸ batch");
    shell.keys(&["?"]);
    shell.until("filter by name");
    shell.keys(&["Escape", "/"]);
    shell.types("web");
    shell.until("1 of 9 pools");
    shell.keys(&["Enter", "Enter"]);
    shell.until("pools › pool web");
    // The screen follows a smaller terminal at once.
    shell.resize((60, 15));
    shell.until("5 Gaps");
    shell.keys(&["C-c"]);
    shell.ended(130);
    shell.is_as_it_was();
}

#[test]
fn a_risk_shows_in_the_first_line_at_its_pool_and_at_its_step() {
    let shell = Shell::open((160, 40));
    let dump = "{apiVersion: v1, kind: Node, metadata: {name: a, labels: {eks.amazonaws.com/nodegroup: gpu}}, \
                status: {nodeInfo: {kubeletVersion: v1.32.9-eks-113cf36, osImage: Amazon Linux 2}}}\n---\n\
                {apiVersion: v1, kind: Pod, metadata: {name: coredns-1, namespace: kube-system}, \
                spec: {nodeName: a, containers: [{name: coredns, image: 'coredns:v1.12.0'}]}}";
    fs::write(shell.directory.path().join("al2.yaml"), dump).unwrap();
    shell.line("$SKEW -i -f al2.yaml --server-version v1.32.9-eks-113cf36 --target 1.33 --finish-nodes");
    let pool = shell.until("pool gpu · 1 node");
    assert!(pool.lines().next().unwrap().contains("1 risk"), "{pool}");
    assert!(pool.contains("Amazon Linux 2 "), "{pool}");
    shell.keys(&["3", "End"]);
    let step = shell.until("step 2 ·");
    assert!(step.contains("RISK") && step.contains("Bottlerocket"), "{step}");
    shell.keys(&["q"]);
    shell.ended(0);
}

#[test]
fn clusters_then_pools_and_back_in_a_terminal() {
    let shell = Shell::open((100, 24));
    for name in ["a.yaml", "b.yaml"] {
        std::fs::write(
            shell.directory.path().join(name),
            include_str!("../../screens/mixed/cluster.yaml"),
        )
        .unwrap();
    }
    shell.line("$SKEW -i --each -f a.yaml -f b.yaml -f missing.yaml --target 1.37");
    shell.until("3 clusters for 1.37: 2 blocked, 1 not judged");
    for _ in 0..2 {
        shell.keys(&["Home", "Down", "Enter"]);
        assert!(shell.until("9 pools").contains("b.yaml"));
        shell.keys(&["Escape"]);
        shell.until("▸ b.yaml");
    }
    shell.keys(&["q"]);
    shell.ended(0);
    shell.is_as_it_was();
}

#[test]
fn a_target_that_the_control_plane_has_reached_is_done() {
    let shell = Shell::open((80, 24));
    shell.line("$SKEW demo -i --target 1.34");
    shell.until("DONE for the control plane, which runs 1.34");
    shell.keys(&["Right"]);
    shell.until("BLOCKED for 1.35");
    shell.keys(&["q"]);
    shell.ended(0);
}
