//! A file of `save --redact` gives the same steps and the same kinds of command as the cluster itself.

use std::process::Command;

use serde_json::Value;

use crate::runbook::support::clusters::{
    Cluster, EKS, MANAGED, NODE_GROUP, SELF_MANAGED, cluster, node, of, pool,
};

/// The risks, and each step with its number of nodes and, for each command, its source and the programs that it calls.
fn shape(report: &Value) -> Vec<String> {
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let mut shape = vec![report["platform"]["name"].to_string()];
    shape.extend(
        list(&report["risks"])
            .iter()
            .map(|it| format!("{} {}", it["key"], it["steps"])),
    );
    for step in list(&report["plan"]["steps"]) {
        shape.push(format!(
            "{} {} {}",
            step["kind"],
            step["to"],
            list(&step["nodes"]).len()
        ));
        for command in list(&step["commands"]) {
            let run = command["run"].as_str().unwrap().replace("\\\n", " ");
            let programs: Vec<&str> = run
                .lines()
                .filter_map(|line| line.split_whitespace().next())
                .collect();
            shape.push(format!("  {} {programs:?}", command["source"]));
        }
    }
    shape
}

#[track_caller]
fn compare(name: &str, cluster: &Cluster) {
    let saved = cluster.run(["save", "-", "--redact"]);
    assert!(saved.status.success(), "{name}: {saved:?}");
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, saved.stdout).unwrap();
    for words in [
        "--target next --finish-nodes -o json",
        "--target +4 -o json",
        "--rollback -o json",
    ] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"));
        let redacted = command
            .args(words.split(' '))
            .arg("-f")
            .arg(file.path())
            .output()
            .unwrap();
        let [own, redacted] = [cluster.run(words.split(' ')), redacted].map(|ran| {
            shape(&serde_json::from_slice(&ran.stdout).unwrap_or_else(|_| panic!("{name}: {ran:?}")))
        });
        assert!(own.len() > 2, "{name} {words}: {own:?}");
        assert_eq!(own, redacted, "{name} {words}");
    }
}

#[test]
fn on_every_platform() {
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        compare(platform, &of(platform));
    }
}

#[test]
fn where_a_name_a_build_or_an_owner_decides() {
    let (plain, vendor) = ("v1.34.3", "v1.34.2+vmware.1");
    let machines = [
        node("cp", plain)
            .control_plane()
            .owned("TalosControlPlane", "acme-cp"),
        node("w-1", plain).owned("AzureManagedMachinePool", "acme-mp"),
        node("w-2", plain).owned("MachineDeployment", "acme-md"),
    ];
    compare("owners", &cluster(plain, machines));
    let hosts = [node("cp", vendor).control_plane(), node("w", vendor)];
    compare("a vendor's build", &cluster(vendor, hosts).kubeadm());
    let fargate = cluster(EKS, pool(NODE_GROUP, "a", 1, EKS)).with([node("fargate-ip-10-0-1-2", EKS)]);
    compare("Fargate by its name", &fargate);
    let tagged = of("unknown").proxied("registry.example/kube-proxy:v1.34.3-vendor.7");
    compare("a vendor's tag", &tagged);
    let pinned = pool("kubernetes.azure.com/agentpool", "a", 1, "v1.36.1").into_iter();
    let pinned = pinned.map(|it| it.label("kubernetes.azure.com/os-sku-requested", "AzureLinux3"));
    compare("an OS SKU", &cluster("v1.36.1", pinned));
    let old = "v1.33.7+rke2r1";
    let server = node("cp", old)
        .control_plane()
        .label("node-role.kubernetes.io/etcd", "true");
    compare("a build number", &cluster(old, [server]));
}
