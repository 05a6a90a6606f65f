//! `prepare` of the shipped Plan for the system-upgrade-controller, with its Secret.

use std::fs;

use serde_json::{Value, json};

use crate::serve::installed::{apply, installed, shipped_text, strings};
use crate::support::gate::wait_until;
use crate::support::objects::{Object, list, node, pod};
use crate::support::outcome::{Outcome, Program};

const PLAN: &str = "examples/system-upgrade-controller.yaml";
const OLD: &str = "v1.36.5+k3s1";
const NEW: &str = "v1.37.3+k3s1";

fn secret_and_plan() -> [Value; 2] {
    let documents = serde_saphyr::from_multiple::<Value>(&shipped_text(PLAN));
    documents.unwrap().try_into().unwrap()
}

/// Runs the arguments as the controller fills them in. A folder takes the place of the Secret's volume.
pub(super) fn prepare(program: Program, version: &str) -> Outcome {
    let [secret, plan] = secret_and_plan();
    let mount = &plan["spec"]["secrets"][0];
    assert_eq!(secret["metadata"]["name"], mount["name"]);
    assert_eq!(secret["metadata"]["namespace"], plan["metadata"]["namespace"]);
    let volume = tempfile::tempdir().unwrap();
    for (name, text) in secret["stringData"].as_object().unwrap() {
        fs::write(volume.path().join(name), text.as_str().unwrap()).unwrap();
    }
    let args = strings(&plan["spec"]["prepare"]["args"]).into_iter().map(|arg| {
        arg.replace(
            "$(SYSTEM_UPGRADE_PLAN_LATEST_VERSION)",
            &version.replace('+', "-"),
        )
        .replace(mount["path"].as_str().unwrap(), volume.path().to_str().unwrap())
    });
    program.args(args).run()
}

/// The same on a dump of these nodes. `running` is the answer to /version.
fn prepare_on(nodes: &[Object], running: &str, version: &str, format: &str) -> Outcome {
    prepare_with(&["-o", format], nodes, running, version)
}

fn prepare_with(flags: &[&str], nodes: &[Object], running: &str, version: &str) -> Outcome {
    let image = "rancher/mirrored-coredns-coredns:1.12.1";
    let dns = pod("coredns", nodes[0].name(), "coredns", image);
    let dump = tempfile::NamedTempFile::new().unwrap();
    fs::write(&dump, list(&[nodes, &[dns]].concat()).to_string()).unwrap();
    let program = Program::skew_alone().args(["--server-version", running, "-f"]);
    prepare(program.arg(dump.path()).args(flags), version)
}

fn server(index: usize, version: &str) -> Object {
    let server = node(&format!("server-{index}"), version).control_plane();
    server.label("node-role.kubernetes.io/etcd", "true")
}

#[test]
fn the_commands_above_the_plan_give_its_account_the_rights() {
    let scenario = installed(&json!(["1.38"]));
    scenario.api().upgrade("old-1", "v1.37.0");
    for words in [
        "create namespace system-upgrade",
        "-n system-upgrade create serviceaccount system-upgrade",
    ] {
        scenario.kubectl().args(words.split(' ')).run().success();
    }
    apply(&scenario, &secret_and_plan()[0].to_string()).success();
    let user = json!({"token": scenario.token("system-upgrade", "system-upgrade")});
    let account = (scenario.admin()).changed("system-upgrade", |config| config["users"][0]["user"] = user);
    let prepare = || prepare(Program::skew(&account), "v1.38.2+k3s1").code;
    assert_eq!(prepare(), Some(2));
    for command in shipped_text(PLAN)
        .lines()
        .filter_map(|line| line.strip_prefix("#   "))
    {
        Program::shell(command, &scenario.admin()).run().success();
    }
    wait_until("the roles apply", || prepare() == Some(0));
}

/// The controller runs `prepare` for each server, and again after that server has restarted and is still cordoned.
#[test]
fn the_plan_passes_at_every_point_of_an_upgrade_of_three_servers() {
    for old in ["v1.37.2+k3s1", OLD] {
        for done in 0..=3 {
            let version = |index| if index < done { NEW } else { old };
            let servers = (0..3).map(|index| server(index, version(index)));
            let mut nodes: Vec<_> = servers.chain([node("agent", old)]).collect();
            // Any of the servers may answer /version.
            let prepare = |nodes: &[Object], target| prepare_on(nodes, version(1), target, "table");
            prepare(&nodes, NEW).success();
            // The next Plan is stopped until the last server has left 1.36.
            let code = if version(2) == OLD { 2 } else { 0 };
            assert_eq!(prepare(&nodes, "v1.38.1+k3s1").code, Some(code), "{old}, {done}");
            if let Some(last) = done.checked_sub(1) {
                nodes[last] = server(last, NEW).cordoned();
                prepare(&nodes, NEW).success();
            }
        }
    }
}

#[test]
fn the_cordon_of_the_plan_does_not_stop_a_cluster_of_one_node() {
    prepare_on(&[server(0, OLD)], OLD, NEW, "table").success();
    for running in [OLD, NEW] {
        prepare_on(&[server(0, running).cordoned()], running, NEW, "table").success();
    }
}

#[test]
fn the_plan_stops_only_while_etcd_may_lose_its_quorum() {
    let (unpatched, patched, next) = ("v1.33.5+k3s1", "v1.33.7+k3s3", "v1.34.3+k3s1");
    for (running, third, target, causes) in [
        (
            unpatched,
            server(2, unpatched),
            next,
            &["control-plane/etcd-patch"][..],
        ),
        (unpatched, server(2, unpatched), patched, &[]),
        (patched, server(2, patched), next, &[]),
        (
            OLD,
            server(2, OLD).switched_off(),
            NEW,
            &["control-plane/not-ready"],
        ),
        (
            OLD,
            server(2, OLD).switched_off(),
            "v1.36.6+k3s1",
            &["control-plane/not-ready"],
        ),
        (OLD, node("agent", OLD).switched_off(), NEW, &[]),
    ] {
        let nodes = [server(0, running), server(1, running), third];
        let outcome = prepare_on(&nodes, running, target, "json");
        let report: Value = serde_json::from_str(&outcome.stdout).unwrap();
        assert_eq!(report["gateCauses"], json!(causes), "{running} to {target}");
        assert_eq!(outcome.code, Some(if causes.is_empty() { 0 } else { 2 }));
    }
}

#[test]
fn the_risks_of_an_agent_stop_the_plan_only_with_finish_nodes() {
    let (running, target) = ("v1.34.3+k3s1", "v1.35.1+k3s1");
    let agent = || node("agent", running);
    let old_system = json!("Rocky Linux 8.10 (Green Obsidian)");
    for (agent, causes) in [
        (agent(), &[][..]),
        (
            agent().with("/status/nodeInfo/osImage", old_system),
            &["node-image/cgroup-v1"],
        ),
        (agent().switched_off(), &["node/not-ready"]),
    ] {
        let nodes = [server(0, running), agent];
        prepare_on(&nodes, running, target, "table").success();
        let outcome = prepare_with(&["--finish-nodes", "-o", "json"], &nodes, running, target);
        let report: Value = serde_json::from_str(&outcome.stdout).unwrap();
        assert_eq!(report["gateCauses"], json!(causes));
    }
}

#[test]
fn the_runbook_knows_the_label_that_the_plan_gives_a_server() {
    let name = &secret_and_plan()[1]["metadata"]["name"];
    let label = format!("plan.upgrade.cattle.io/{}", name.as_str().unwrap());
    let runbook = prepare_on(&[server(0, OLD).label(&label, "hash")], OLD, NEW, "runbook").success();
    assert!(
        runbook.contains("the system-upgrade-controller manages"),
        "{runbook}"
    );
}
