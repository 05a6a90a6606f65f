//! GKE Standard and Autopilot.

use crate::runbook::support::clusters::of;
use crate::runbook::support::world::World;

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn gcloud_outlasts_a_long_upgrade_and_names_no_patch_above_the_control_plane() {
    let page = of("gke").runbook(FINISH);
    page.step(1).has("--cluster-version 1.35 --timeout 86400");
    page.step(2)
        .has("--node-pool a --timeout 86400")
        .lacks("--cluster-version");
    let stepwise = of("gke").runbook("--target 1.36 --finish-nodes --node-step one");
    stepwise.has("--node-pool a --cluster-version 1.35 --timeout 86400");
}

#[test]
fn autopilot_is_awaited_for_days_and_only_in_its_own_step() {
    let page = of("autopilot").runbook(FINISH);
    page.step(1).has("can take days").lacks("nodes=1.35");
    page.step(2)
        .has("Only wait")
        .has("--timeout 168h")
        .lacks("gcloud");
}

#[test]
fn autopilot_has_one_checkbox_for_all_pools_and_rosa_names_its_provider() {
    let step = World::stock("gke-autopilot")
        .page("-t 1.36 --finish-nodes")
        .step(2);
    step.has("**Nodes**: 2 nodes")
        .has("wait nodes=1.36")
        .lacks("nap-");
    assert_eq!(step.blocks().len(), 1);
    World::stock("rosa-hcp")
        .page("-t 1.34 --finish-nodes")
        .step(2)
        .has("On ROSA or ARO");
}
