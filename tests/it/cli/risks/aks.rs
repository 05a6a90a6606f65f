//! The images that end on AKS.

use serde_json::json;

use super::{Dump, eks, node, texts};

const POOL: &str = "kubernetes.azure.com/agentpool";
const SKU: &str = "kubernetes.azure.com/os-sku-requested";

/// AKS with a pool `system`, and a node at this minor with this image and these labels.
fn aks(control_plane: u16, minor: u16, image: &str, labels: &[(&str, &str)]) -> Dump {
    let [server, kubelet] = [control_plane, minor].map(|it| format!("v1.{it}.2"));
    let system = node("system-1", &server, "Ubuntu 24.04.3 LTS", &[(POOL, "system")]);
    Dump::of(&server, [system, node("a", &kubelet, image, labels)])
}

fn windows(control_plane: u16, minor: u16, year: u16) -> Dump {
    let image = format!("Windows Server {year} Datacenter");
    aks(control_plane, minor, &image, &[(POOL, "win")])
}

#[test]
fn windows_is_a_risk_of_the_control_planes_step_to_the_first_minor_without_it() {
    for (dump, flags, steps, minor) in [
        (windows(32, 32, 2019), "-t 1.33", json!([1]), "1.33"),
        (windows(36, 36, 2022), "-t 1.37", json!([1]), "1.37"),
        (windows(35, 35, 2022), "-t 1.38", json!([2]), "1.37"),
        (
            windows(36, 36, 2022),
            "-t 1.37 --finish-nodes",
            json!([1, 2]),
            "1.37",
        ),
        (
            windows(36, 36, 2022),
            "-t 1.37 --finish-nodes --exclude pool/win",
            json!([1]),
            "1.37",
        ),
    ] {
        let report = dump.report(flags);
        assert_eq!(report["verdict"], "ready");
        assert_eq!(texts(&report["risks"], "key"), ["node-image/last-minor"]);
        assert_eq!(report["risks"][0]["steps"], steps, "{flags}");
        let remedy = &texts(&report["risks"], "remediation")[0];
        assert!(
            remedy.contains(&format!("may refuse to upgrade the control plane to {minor}")),
            "{remedy}"
        );
        dump.run(flags).ends(0);
        dump.run(&format!("{flags} --fail-on-risk")).ends(2);
        let runbook = dump.run(&format!("{flags} -o runbook")).stdout;
        let (_, after) = runbook.split_once("may refuse to upgrade").unwrap();
        assert!(
            after.contains(&format!("--kubernetes-version {minor} --control-plane-only")),
            "{runbook}"
        );
    }
}

#[test]
fn no_other_step_of_the_control_plane_is_said_to_be_refused() {
    let pinned = aks(
        36,
        36,
        "Ubuntu 22.04.5 LTS",
        &[(POOL, "web"), (SKU, "Ubuntu2204")],
    );
    for (dump, flags) in [
        (windows(35, 35, 2022), "-t 1.36 --finish-nodes"),
        (windows(36, 36, 2022), "-t 1.36.5 --finish-nodes"),
        (windows(37, 36, 2022), "-t 1.37.5"),
        (windows(37, 36, 2022), "-t 1.38"),
        (windows(37, 36, 2022), "-t 1.37 --verify"),
        (windows(36, 36, 2025), "-t 1.37 --finish-nodes"),
        (pinned, "-t 1.37"),
        (eks(), "-t 1.33"),
    ] {
        dump.run(&format!("{flags} --fail-on-risk")).ends(0);
    }
    let risks = &windows(37, 36, 2022).report("-t 1.37 --finish-nodes")["risks"];
    assert!(
        texts(risks, "remediation")[0].ends_with("delete the old pool."),
        "{risks}"
    );
}

#[test]
fn a_windows_pool_keeps_its_command_for_each_minor_that_has_its_image() {
    let runbook = windows(36, 34, 2022)
        .run("-t 1.37 --finish-nodes --node-step one -o runbook")
        .stdout;
    let (_, after) = runbook.split_once("--control-plane-only").unwrap();
    let has_command = |minor| after.contains(&format!("--name win --kubernetes-version {minor}"));
    assert_eq!(
        ["1.35", "1.36", "1.37"].map(has_command),
        [true, true, false],
        "{runbook}"
    );
}

#[test]
fn only_auto_provisioned_nodes_are_told_to_change_their_class() {
    const AUTO: &str = "karpenter.sh/nodepool";
    for (control_plane, minor, pool, sku) in [
        (36, 36, AUTO, "Ubuntu2204"),
        (37, 36, AUTO, "Ubuntu2204"),
        (38, 38, AUTO, "Ubuntu2404"),
        (36, 36, POOL, "Ubuntu2204"),
    ] {
        let dump = aks(control_plane, minor, "Ubuntu", &[(pool, "web"), (SKU, sku)]);
        let risks = &dump.report(&format!("-t 1.{} --finish-nodes", minor + 1))["risks"];
        let remedy = &texts(risks, "remediation")[0];
        assert_eq!(
            ["imageFamily to Ubuntu in the AKSNodeClass", "OS SKU"].map(|it| remedy.contains(it)),
            [pool == AUTO, pool == POOL],
            "{remedy}"
        );
    }
    for (sku, target) in [("Ubuntu", "1.37"), ("Ubuntu2204", "1.36.5")] {
        let dump = aks(36, 36, "Ubuntu", &[(AUTO, "web"), (SKU, sku)]);
        dump.run(&format!("-t {target} --fail-on-risk")).ends(0);
    }
}

#[test]
fn auto_provisioned_windows_nodes_get_another_image_family_and_no_new_pool() {
    let auto = |year| {
        let image = format!("Windows Server {year} Datacenter");
        aks(36, 36, &image, &[("karpenter.sh/nodepool", "win")])
    };
    let remedies = texts(&auto(2022).report("-t 1.37")["risks"], "remediation");
    std::assert_matches!(&remedies[..], [it] if it.contains("imageFamily: Windows2025") && !it.contains("pool"));
    auto(2025).run("-t 1.37 --fail-on-risk").ends(0);
}
