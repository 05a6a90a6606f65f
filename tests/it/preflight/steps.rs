//! `--preflight` says GO only if the control plane upgrade is the next step of the plan.

use crate::runbook::followed::stock_clusters::STOCK;
use crate::runbook::support::clusters::Page;
use crate::runbook::support::world::World;

const ASK: &str = "-t 1.35 --preflight";
const FEWEST: &str = "--finish-nodes=false";

/// A cluster at 1.34.3 whose two workers are so many minor versions behind.
fn behind(platform: &str, workers: [u64; 2]) -> World {
    World::of(platform, &workers.map(|minors| (minors, 0)))
}

/// The answer with these waivers, each a key and what limits it.
fn ask_with(world: &World, flags: &str, waivers: &[&str]) -> Page {
    let file = tempfile::NamedTempFile::new().unwrap();
    let waivers = waivers
        .iter()
        .map(|it| format!("{{until: 2999-01-01, key: {it}}}"));
    std::fs::write(&file, format!("[{}]", waivers.collect::<Vec<_>>().join(", "))).unwrap();
    Page(world.ask(&format!("{ASK} {flags} --accept {}", file.path().display())))
}

#[test]
fn each_stock_cluster_may_go_to_its_next_minor_version_unless_its_talos_ends() {
    for (name, ..) in STOCK {
        assert_eq!(
            World::stock(name).passes("-t next --preflight"),
            name != "talos",
            "{name}"
        );
    }
}

#[test]
fn a_step_of_lockstep_stops_it_and_the_answer_names_the_nodes_and_the_way_on() {
    for platform in ["kubeadm", "talos", "kubespray"] {
        let world = behind(platform, [1, 0]);
        Page(world.ask(ASK)).has_in_order(&[
            "STOP for 1.35: upgrade node w-1 first",
            "upgrade w-1 to 1.34",
            "Print the runbook again",
            "--exclude node/w-1",
        ]);
        assert!(!world.passes(ASK) && world.passes(&format!("{ASK} {FEWEST}")));
        assert!(behind(platform, [0, 0]).passes(ASK) && world.passes("-t 1.35"));
        Page(world.ask("-t 1.35")).has("READY for 1.35: follow the plan, which upgrades node w-1");
    }
    assert!(behind("eks", [1, 0]).passes(ASK));
    assert!(!behind("eks", [1, 0]).passes(&format!("{ASK} --lockstep")));
}

#[test]
fn a_step_that_fixes_a_warning_stops_it_unless_that_is_accepted() {
    let policy = tempfile::NamedTempFile::new().unwrap();
    let limits = "name: close\nlimits: [{component: kube-proxy, reference: kubelet, older: 1}]\n";
    std::fs::write(&policy, limits).unwrap();
    let (world, flags) = (
        behind("eks", [2, 0]),
        format!("--policy-file {}", policy.path().display()),
    );
    Page(world.ask(&format!("{ASK} {flags}")))
        .has("STOP for 1.35")
        .lacks(FEWEST);
    ask_with(&world, &flags, &["version-skew/kube-proxy-kubelet"]).has("GO for 1.35");
}

#[test]
fn a_waiver_for_one_node_does_not_excuse_the_others_of_its_step() {
    let waivers = [
        "version-skew/kubelet-post-upgrade, nodes: [w-1]",
        "step-refused, nodes: [w-1]",
    ];
    ask_with(&behind("kubeadm", [3, 0]), "", &waivers).has("GO for 1.35");
    ask_with(&behind("kubeadm", [3, 1]), "", &waivers).has("STOP for 1.35: upgrade node w-2 first");
    ask_with(&behind("kubeadm", [3, 1]), FEWEST, &waivers).has("GO for 1.35");
}

#[test]
fn a_worker_that_is_not_ready_stops_it_only_where_the_platform_refuses_the_upgrade() {
    for (platform, passes) in [("oke", false), ("eks", true)] {
        let mut cluster = crate::runbook::support::clusters::of(platform);
        let mut down = cluster.nodes[0].clone();
        down.name = "down".to_owned();
        down.json["status"]["conditions"] = serde_json::json!([{"type": "Ready", "status": "False"}]);
        cluster.nodes.push(down);
        assert_eq!(cluster.run(ASK.split(' ')).status.success(), passes, "{platform}");
    }
}

#[test]
fn a_control_plane_kubelet_for_which_kubeadm_refuses_the_step_stops_it() {
    let with_host_at = |minor| {
        behind("kubeadm", [0, 0]).changed(
            crate::runbook::followed::changed_stock_clusters::kubelet("cp-1"),
            |it| it.set((minor, 1, 0)),
        )
    };
    let patch = "-t 1.34.9 --preflight --finish-nodes=false";
    Page(with_host_at(30).ask(patch))
        .has("STOP for 1.34.9")
        .has("cp-1");
    assert!(with_host_at(34).passes(patch));
}
