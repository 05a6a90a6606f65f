//! Steps after which etcd may not run: the image volume of kOps, and members that lack a patch.

use serde_json::{Value, json};

use super::{Dump, node, texts, with_info};
use crate::support::objects::{control_plane_node, pod};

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

/// Hosts of kubeadm, each with its minor and the tag of its member.
fn kubeadm(hosts: &[(u16, &str)]) -> Dump {
    let objects = hosts.iter().zip(1..).flat_map(|((minor, tag), number)| {
        let name = format!("cp-{number}");
        let member = pod(
            &format!("etcd-{name}"),
            &name,
            "etcd",
            &format!("registry.k8s.io/etcd:{tag}"),
        );
        let host = control_plane_node(&name, &format!("v1.{minor}.3"));
        host.into_iter()
            .chain([member.label("component", "etcd").static_pod()])
    });
    let sign = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
    Dump::of(
        &format!("v1.{}.3", hosts[0].0),
        objects.map(|it| it.annotation(sign, "192.0.2.1:6443").json),
    )
}

#[test]
fn on_kubeadm_the_first_upgrade_with_the_next_etcd_needs_the_patch() {
    for (minor, tags, flags, expected) in [
        (33, &["3.5.21-0"; 3][..], "-t 1.34", Some((1, "3.5.26"))),
        (32, &["3.5.16-0"; 3], "-t 1.35", Some((3, "3.5.26"))),
        (34, &["3.5.21-0"; 3], "-t 1.34.9", Some((1, "3.5.26"))),
        (36, &["3.6.8-0"; 3], "-t 1.37", Some((1, "3.6.11"))),
        (
            33,
            &["3.5.26-0", "3.5.21-0", "latest"],
            "-t 1.34",
            Some((1, "3.5.26")),
        ),
        (35, &["3.5.21-0"; 3], "-t 1.37", Some((1, "3.5.26"))),
        (35, &["3.5.21-0", "3.6.5-0"], "-t 1.37", Some((1, "3.5.26"))),
        (33, &["3.5.26-0"; 3], "-t 1.34", None),
        (32, &["3.5.16-0"; 3], "-t 1.33", None),
        (34, &["3.6.5-0"; 3], "-t 1.36", None),
        (33, &["3.5.21-0"], "-t 1.34", None),
        (33, &["3.5.21-0", "latest", "latest"], "-t 1.34", None),
        (34, &["3.5.21-0"; 3], "-t 1.34 --verify", None),
        (35, &["3.5.21-0"; 3], "--rollback", None),
    ] {
        let dump = kubeadm(&tags.iter().map(|tag| (minor, *tag)).collect::<Vec<_>>());
        for dump in [&dump.saved("--redact"), &dump] {
            let report = dump.report(flags);
            let risks = report["risks"].as_array().unwrap();
            assert_eq!(
                risks.len(),
                usize::from(expected.is_some()),
                "{tags:?} {flags}: {risks:?}"
            );
            for (risk, (step, patch)) in risks.iter().zip(expected) {
                assert_eq!(
                    (&risk["key"], &risk["steps"]),
                    (&json!("control-plane/etcd-patch"), &json!([step]))
                );
                assert!(risk["title"].as_str().unwrap().contains(patch), "{risk}");
            }
        }
    }
}

#[test]
fn an_upgrade_to_the_running_minor_is_advised_only_if_all_hosts_run_it_and_it_can_start_that_etcd() {
    const OLD: &str = "3.5.21-0";
    let ways = [
        "for the running patch",
        "this step then installs",
        "as etcd describes it",
    ];
    for (hosts, target, way) in [
        ([(33, OLD); 3], "1.34", "for the running patch of 1.33"),
        ([(35, OLD); 3], "1.36", "for the running patch of 1.35"),
        ([(34, "3.6.4-0"), (33, OLD), (33, OLD)], "1.34", ways[1]),
        ([(36, OLD), (35, OLD), (35, OLD)], "1.36", ways[2]),
        ([(36, OLD); 3], "1.36.9", ways[2]),
    ] {
        let remedy = &texts(
            &kubeadm(&hosts).report(&format!("-t {target}"))["risks"],
            "remediation",
        )[0];
        assert!(remedy.contains(way), "{hosts:?}: {remedy}");
        assert_eq!(
            ways.iter().filter(|it| remedy.contains(**it)).count(),
            1,
            "{remedy}"
        );
    }
}
