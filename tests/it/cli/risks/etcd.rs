//! Steps after which etcd may not run: the image volume of kOps, and members that follow their kube-apiservers.

use serde_json::{Value, json};

use super::{Dump, node, with_info};

const CONTROL_PLANE: (&str, &str) = ("node-role.kubernetes.io/control-plane", "true");
const KOPS: (&str, &str) = ("kops.k8s.io/instancegroup", "a");
const FLATCAR: &str = "Flatcar Container Linux by Kinvolk 4230.2.4 (Oklo)";
const COS: &str = "Container-Optimized OS from Google";

/// The steps of the risk with this key.
fn steps(dump: &Dump, key: &str, flags: &str) -> Option<Value> {
    let report = dump.report(flags);
    let mut risks = report["risks"].as_array().unwrap().iter();
    risks.find(|it| it["key"] == key).map(|it| it["steps"].clone())
}

#[test]
fn kops_needs_containerd_2_1_where_the_image_brings_its_own() {
    let key = "control-plane/etcd-image-volume";
    let server = &[CONTROL_PLANE, KOPS][..];
    for (version, system, containerd, labels, flags, expected) in [
        ("v1.33.5", FLATCAR, "1.7.23", server, "-t 1.34", Some(1)),
        ("v1.33.5", COS, "2.0.6", server, "-t 1.34", Some(1)),
        ("v1.33.5", FLATCAR, "1.7.23", server, "-t 1.33.9", Some(1)),
        ("v1.31.5", FLATCAR, "1.7.23", server, "-t 1.33", Some(1)),
        ("v1.30.5", FLATCAR, "1.7.23", server, "-t 1.32", Some(2)),
        ("v1.30.5", FLATCAR, "1.7.23", server, "-t 1.31", None),
        ("v1.33.5", FLATCAR, "2.1.5", server, "-t 1.34", None),
        ("v1.33.5", "Ubuntu 24.04 LTS", "1.7.23", server, "-t 1.34", None),
        ("v1.33.5", FLATCAR, "1.7.23", &[KOPS], "-t 1.34", None),
        ("v1.33.5", FLATCAR, "1.7.23", &[CONTROL_PLANE], "-t 1.34", None),
        ("v1.34.1", FLATCAR, "1.7.23", server, "", None),
        ("v1.34.1", FLATCAR, "1.7.23", server, "-t 1.34 --verify", None),
        ("v1.34.1", FLATCAR, "1.7.23", server, "--rollback", None),
    ] {
        let host = with_info(
            node("a", version, system, labels),
            "containerRuntimeVersion",
            format!("containerd://{containerd}"),
        );
        let dump = Dump::of(version, [host]);
        for dump in [&dump.saved("--redact"), &dump] {
            assert_eq!(
                steps(dump, key, flags),
                expected.map(|it| json!([it])),
                "{system} {containerd} {labels:?} {flags}"
            );
        }
    }
}

#[test]
fn only_kops_1_37_is_said_to_use_an_image_volume_for_1_32() {
    let host = node("a", "v1.31.5", FLATCAR, &[CONTROL_PLANE, KOPS]);
    let dump = Dump::of(
        "v1.31.5",
        [with_info(host, "containerRuntimeVersion", "containerd://1.7.23")],
    );
    for (target, start) in [("-t 1.32", "With kOps 1.37 "), ("-t 1.33", "With kOps 1.34 ")] {
        let titles = dump.risks(target);
        assert!(titles[0].starts_with(start), "{titles:?}");
    }
}

#[test]
fn a_server_with_only_etcd_keeps_the_risk_until_its_own_step() {
    let only_etcd = [("node-role.kubernetes.io/etcd", "true")];
    for (server, member, target, is_risk) in [
        ("34.4+k3s1", "33.4+k3s1", "1.34", true),
        ("34.4+k3s1", "33.4+k3s1", "1.35", true),
        ("33.12+k3s1", "32.4+k3s1", "1.33", true),
        ("33.12+k3s1", "33.4+k3s1", "1.33.12", true),
        ("37.1+k3s1", "36.1+k3s1", "1.37", true),
        ("34.4+k3s1", "33.7+k3s3", "1.34", false),
        ("34.4+k3s1", "34.1+k3s1", "1.35", false),
        ("33.8+k3s1", "32.4+k3s1", "1.33", false),
    ] {
        let (server, member) = (format!("v1.{server}"), format!("v1.{member}"));
        let dump = Dump::of(
            &server,
            [
                node("cp", &server, "Ubuntu 24.04", &[CONTROL_PLANE]),
                node("etcd", &member, "Ubuntu 24.04", &only_etcd),
            ],
        );
        let steps = steps(
            &dump,
            "control-plane/etcd-patch",
            &format!("-t {target} --allow-reached"),
        );
        assert_eq!(
            steps.map(|it| it[0] == 1),
            is_risk.then_some(true),
            "{server} {member} {target}"
        );
    }
}
