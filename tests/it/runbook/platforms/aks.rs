//! AKS, also with auto-provisioning.

use crate::runbook::support::clusters::{KARPENTER, of, pool};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn each_step_that_awaits_auto_provisioned_nodes_names_their_pin() {
    let pin = "unless `spec.versions.kubernetesVersion` in their AKSNodeClass pins them";
    let behind = pool(KARPENTER, "old", 1, "v1.31.3").into_iter();
    let behind = behind.map(|it| it.label("kubernetes.azure.com/cluster", "MC_x"));
    let page = of("aks-auto").with(behind).runbook("--target 1.35");
    for number in [1, 2] {
        page.step(number).has_in_order(&[pin, "kubectl skew wait"]);
    }
    assert_eq!(page.0.matches("Auto-provisioned nodes stay").count(), 1);
    of("aks").runbook(FINISH).lacks("AKSNodeClass");
}

#[test]
fn aks_asks_first_for_what_an_upgrade_of_only_the_control_plane_needs() {
    of("aks").runbook("--target 1.35").has_in_order(&[
        "upgrade channel to `none`** a day ahead",
        "must still be supported",
        "## Step 1",
        "--control-plane-only",
        "## Afterwards",
        "Restore the upgrade channel",
    ]);
}
