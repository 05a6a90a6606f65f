//! The full-screen view in a real terminal, on a real cluster that changes and fails.

use serde_json::json;

use crate::server::control_planes::{SINGLE, UNCACHED};
use crate::support::control_plane::free_ports;
use crate::support::objects::{Object, kube_proxy, node};
use crate::support::shell::Shell;
use crate::support::{ControlPlane, Kubeconfig};

fn cluster() -> Vec<Object> {
    let nodes = [("gpu-1", "v1.34.0"), ("gpu-2", "v1.34.0"), ("web-1", "v1.37.0")];
    let nodes = nodes.map(|(name, version)| {
        [
            node(name, version).eks_pool(&name[..3]),
            kube_proxy(name, "v1.37.0"),
        ]
    });
    nodes.concat()
}

fn open(kubeconfig: &Kubeconfig, flags: &str) -> Shell {
    let shell = Shell::open((120, 40));
    shell.line(&format!(
        "KUBECONFIG={} $SKEW -i --target 1.38 {flags}",
        kubeconfig.path.display()
    ));
    shell
}

#[test]
fn from_the_blocking_pool_to_the_runbook() {
    let scenario = SINGLE.scenario(cluster());
    let shell = open(&scenario.admin(), "");
    for (keys, shown) in [
        (&[][..], "▸ gpu"),
        (&["Enter", "Enter", "Enter"], "kubelet-post-upgrade"),
        (
            &["Escape", "Escape", "Escape", "w", "Left", "Enter"],
            "WOULD BE READY for 1.38 if gpu ran 1.36",
        ),
        (&["u"], "undone: pool/gpu=1.36"),
        (&["3", "Down"], "AFTER STEP 1 of"),
        (&["Home", "e", "End", "Enter", "C-u", "r", "Enter"], "written:"),
    ] {
        shell.keys(keys);
        shell.until(shown);
    }
    let runbook = std::fs::read_to_string(shell.directory.path().join("r")).unwrap();
    assert!(runbook.contains("- [ ]") && runbook.contains("gpu"), "{runbook}");
    shell.keys(&["q"]);
    shell.ended(0);
    shell.is_as_it_was();
}

#[test]
fn the_plan_names_a_budget_and_the_last_pane_what_is_not_checked() {
    let scenario = SINGLE.scenario(cluster().into_iter().chain(super::risks::strict("db", "gpu-1")));
    let shell = open(&scenario.admin(), "");
    for (keys, shown) in [
        (&[][..], "▸ gpu"),
        (&["3"], "shop/db"),
        (&["5"], "Not checked: removed APIs, webhooks, add-ons"),
    ] {
        shell.keys(keys);
        shell.until(shown);
    }
}

#[test]
fn changes_a_compaction_and_a_restart_show_and_the_cursor_stays() {
    let plane = ControlPlane::start(&[UNCACHED]);
    let api = plane.api();
    api.create(&cluster());
    let shell = open(&plane.admin(), "");
    shell.until("  live  ");
    shell.resize((200, 40));
    shell.keys(&["2", "Down"]);
    let shows = |text: &str| {
        shell.until(text);
        shell.until("▸ gpu-2");
    };
    shows("all nodes");
    api.create(&[node("gpu-0", "v1.30.0").eks_pool("gpu")]);
    shows("live  1 joined too old");
    api.upgrade("gpu-2", "v1.37.0");
    shows("1 upgraded");
    api.patch("/api/v1/nodes/gpu-1", &json!({"spec": {"unschedulable": true}}));
    shows("ordoned");
    api.delete(&[node("gpu-0", "")]);
    shows("live  1 upgraded");

    plane.compact();
    shows("up to date again after: the server ended the watch");
    plane.kill(0);
    shows("STALE, last read");
    plane.replace(0, UNCACHED);
    api.delete(&[node("gpu-1", ""), kube_proxy("gpu-1", "")]);
    shows("READY for 1.38");
    shows("  live");
    plane.kill(0);
    shows("STALE");
    shell.keys(&["C-c"]);
    shell.ended(130);
    shell.is_as_it_was();
}

#[test]
fn the_open_cluster_of_a_fleet_is_followed_and_its_row_is_updated() {
    let scenario = SINGLE.scenario(cluster());
    let shell = open(&scenario.admin(), "--all-contexts");
    shell.until("1 cluster for 1.38: 1 blocked");
    scenario.api().upgrade("gpu-1", "v1.37.0");
    shell.keys(&["Enter"]);
    shell.until("live  1 upgraded");
    scenario.api().upgrade("gpu-2", "v1.37.0");
    shell.until("READY for 1.38");
    shell.keys(&["Escape"]);
    shell.until("1 cluster for 1.38: 1 ready");
}

#[test]
fn at_80_columns_the_open_cluster_keeps_what_tells_it_from_the_others() {
    let scenario = SINGLE.scenario(cluster());
    let arn = |region| format!("arn:aws:eks:{region}:111122223333:cluster/payments");
    let [closed] = free_ports();
    let kubeconfig = scenario.admin().changed("arns", |config| {
        config["contexts"][0]["name"] = json!(arn("eu-west-1"));
        let cluster = json!({"server": format!("http://127.0.0.1:{closed}")});
        crate::server::large_fleet::add(config, &arn("us-east-1"), &cluster, &json!({}));
    });
    let shell = open(&kubeconfig, "--all-contexts");
    shell.until("2 clusters for 1.38");
    shell.resize((80, 24));
    shell.until("…us-east-1…payments ");
    shell.keys(&["Enter"]);
    shell.until("  live  ");
    shell.keys(&["w", "Left", "Enter"]);
    shell.until("u undoes)  live  …eu-west-1…payments");
}

#[test]
fn plugins_that_prompt_get_the_terminal_one_after_another() {
    let scenario = SINGLE.scenario(cluster());
    let script = r#"mkdir lock || exit 1; printf 'password %s: ' "$(cat typed | wc -l)" >&2; head -n 1 >>typed; rmdir lock; exit 1"#;
    let kubeconfig = scenario.admin().changed("prompts", |config| {
        for name in ["a", "b", "c", "d", "e"] {
            let exec = json!({"apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": "Always",
                              "command": "sh", "args": ["-c", script, name]});
            crate::server::large_fleet::add(
                config,
                name,
                &json!({"server": format!("https://{name}.example")}),
                &json!({"exec": exec}),
            );
        }
    });
    let shell = open(&kubeconfig, "--all-contexts");
    for number in 0..5 {
        shell.until(&format!("password {number}:"));
        shell.line("secret");
    }
    shell.until("6 clusters for 1.38: 1 blocked, 5 not judged");
}
