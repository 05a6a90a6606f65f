//! Talos, whose one command upgrades the control plane and all kubelets.

use crate::runbook::support::clusters::{cluster, node, of};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn talos_chooses_the_kubelet_image_itself() {
    let page = of("talos").runbook(FINISH);
    page.step(1)
        .has(r#"upgrade-k8s --to "1.35.$PATCH_1_35" --upgrade-kubelet=false"#);
    page.step(2)
        .has(r#"upgrade-k8s --to "1.35.$PATCH_1_35" &&"#)
        .has("Only wait")
        .lacks("/kubelet:");
    // The command would take the kubelets two minors up at once.
    of("talos")
        .runbook("--target 1.36 --finish-nodes --lockstep=false")
        .step(3)
        .lacks("upgrade-k8s")
        .has("KubeletConfig");
}

#[test]
fn talosctl_needs_the_release_of_the_nodes() {
    let client = "`talosctl` has that release";
    of("talos")
        .runbook(FINISH)
        .has_in_order(&["Every node's Talos release", client, "--dry-run"]);
    of("talos").runbook("--rollback").lacks(client);
}

#[test]
fn talos_finishes_with_one_call_also_if_some_kubelets_have_arrived() {
    let (old, new) = ("v1.34.3", "v1.35.1");
    let nodes = [
        node("cp", new).control_plane(),
        node("w-1", new),
        node("w-2", old),
    ];
    let page = cluster(new, nodes.map(|it| it.system("Talos (v1.14.0)"))).runbook(FINISH);
    page.step(1).has("upgrade-k8s").lacks("kubectl drain");
}

#[test]
fn talos_shows_what_it_does_to_manifests_before_the_first_call() {
    let page = of("talos").runbook(FINISH);
    page.step(1)
        .has_in_order(&["manifest", "--dry-run", "- [ ]", "--upgrade-kubelet=false &&"]);
    let later = of("talos").with([node("w-3", "v1.33.1").system("Talos (v1.14.0)")]);
    later
        .runbook("--target 1.34 --finish-nodes")
        .step(1)
        .has_in_order(&["manifests", "--dry-run", "- [ ]", "upgrade-k8s"]);
}

#[test]
fn the_dry_run_of_talos_includes_the_kubelets_if_they_follow() {
    let without = "--upgrade-kubelet=false --dry-run";
    of("talos").runbook("-t 1.35").has("--dry-run").lacks(without);
    of("talos").runbook("-t 1.35 --finish-nodes=false").has(without);
}
