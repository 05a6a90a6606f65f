//! Three control-plane hosts of which two are not well, followed block by block. A host's block also mends it.

use proptest::prelude::*;

use crate::runbook::commands::waits::{gates, waits};
use crate::runbook::support::clusters::{Page, run};
use crate::support::objects::{self, control_plane_pod, node, pod};
use crate::support::random;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    Off,
    Crashes(&'static str),
    Lacks(&'static str),
}

#[derive(Clone, Copy)]
struct Host {
    fault: Option<Fault>,
    pods: u64,
    kubelet: u64,
}

impl Host {
    fn is_out_of_quorum(self) -> bool {
        matches!(self.fault, Some(Fault::Off | Fault::Crashes("etcd")))
    }
}

/// Without a `suffix` the cluster is of kubeadm.
fn ask(hosts: [Host; 3], suffix: &str, words: &str) -> std::process::Output {
    let mut items = vec![node("w", &format!("v1.34.3{suffix}"))];
    for (at, host) in hosts.iter().enumerate() {
        let name = format!("cp-{at}");
        let own = node(&name, &format!("v1.{}.3{suffix}", host.kubelet))
            .control_plane()
            .with("/status/nodeInfo/osImage", "Ubuntu 24.04 LTS".into());
        items.push(if host.fault == Some(Fault::Off) {
            own.switched_off()
        } else {
            own
        });
        for component in [
            "etcd",
            "kube-apiserver",
            "kube-controller-manager",
            "kube-scheduler",
        ] {
            if host.fault == Some(Fault::Lacks(component)) {
                continue;
            }
            let mut own = match component {
                "etcd" => {
                    pod(&format!("etcd-{name}"), &name, "etcd", "etcd:3.6.5-0").label("component", "etcd")
                }
                _ => control_plane_pod(component, &name, &format!("v1.{}.3", host.pods)),
            };
            if suffix.is_empty() {
                own = own.annotation(
                    "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint",
                    "192.0.2.1:6443",
                );
            }
            items.push(if host.fault == Some(Fault::Crashes(component)) {
                own.crash_looping()
            } else {
                own
            });
        }
    }
    run(
        &objects::list(&items),
        &format!("v1.{}.3{suffix}", hosts[0].pods),
        words.split_whitespace(),
    )
}

fn follow(faults: &[Option<Fault>], suffix: &str, flags: &str) {
    let mut hosts = [0, 1, 2].map(|at| Host {
        fault: faults[at],
        pods: 34,
        kubelet: 34,
    });
    let page = String::from_utf8(
        ask(
            hosts,
            suffix,
            &format!("-t 1.35 --finish-nodes -o runbook {flags}"),
        )
        .stdout,
    )
    .unwrap();
    let holds = |hosts, wait: &[String]| ask(hosts, suffix, &wait.join(" ")).status.success();
    let [gate] = &gates(&Page(page.clone()))[..] else {
        panic!("{page}");
    };
    // The preflight check stops for an unwell host, and the waiver that the runbook names lets the upgrade repair it.
    let waivers = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&waivers, "- {key: control-plane/not-ready, until: 2999-01-01}").unwrap();
    let waived = [
        gate.clone(),
        vec![format!("--accept={}", waivers.path().display())],
    ]
    .concat();
    assert!(!holds(hosts, gate), "{page}");
    assert!(
        page.contains("The preflight check stops for this risk") || page.contains("Fix the missing data"),
        "{page}"
    );
    assert_eq!(
        holds(hosts, &waived),
        !page.contains("Fix the missing data"),
        "{page}"
    );
    for checkbox in page
        .split("\n- [ ] ")
        .filter_map(|it| it.strip_prefix("**Node cp-"))
    {
        let at: usize = checkbox[..1].parse().unwrap();
        let [checks, waits] = waits(&Page(checkbox.to_owned()));
        let is_kubeadm = checkbox.contains("sudo kubeadm upgrade");
        assert_eq!(checks.is_empty(), hosts[at].is_out_of_quorum(), "{checkbox}");
        assert!(
            hosts[at].fault.is_some() || hosts.iter().all(|it| it.fault.is_none()),
            "{page}"
        );
        for check in &checks {
            assert!(
                !hosts.iter().any(|it| it.is_out_of_quorum()) && holds(hosts, check),
                "{check:?}:\n{page}"
            );
            assert!(check.contains(&"--settle".to_owned()), "{check:?}");
            for other in (0..3).filter(|&other| other != at) {
                let (mut off, mut skipped) = (hosts, hosts);
                off[other].fault = Some(Fault::Off);
                assert!(!holds(off, check), "{check:?} misses cp-{other}");
                skipped[other].pods = 34;
                assert!(
                    hosts[at].pods == 34 || !holds(skipped, check),
                    "{check:?} misses a skipped block"
                );
            }
        }
        hosts[at] = Host {
            fault: None,
            pods: 35,
            kubelet: if is_kubeadm { 34 } else { 35 },
        };
        assert!(holds(hosts, &waits[0]), "{waits:?}");
    }
    assert!(hosts.iter().all(|it| it.pods == 35), "{page}");
}

fn two_faults() -> impl Strategy<Value = Vec<Option<Fault>>> {
    let fault = prop::sample::select(
        &[
            Fault::Off,
            Fault::Crashes("etcd"),
            Fault::Crashes("kube-scheduler"),
            Fault::Crashes("kube-apiserver"),
            Fault::Lacks("kube-apiserver"),
        ][..],
    );
    prop::array::uniform2(fault)
        .prop_map(|[one, other]| vec![Some(one), Some(other), None])
        .prop_shuffle()
}

proptest! {
    #![proptest_config(random::config(16))]

    #[test]
    fn no_block_costs_the_quorum_and_no_two_wait_for_each_other(
        faults in two_faults(),
        suffix in prop::sample::select(&["", "+rke2r1"][..]),
        flags in prop::sample::select(&["", "--exclude node/cp-1"][..]),
    ) {
        // On RKE2 an absent pod is no fault: its servers need not all run the same pods.
        prop_assume!(suffix.is_empty() || !faults.contains(&Some(Fault::Lacks("kube-apiserver"))));
        follow(&faults, suffix, flags);
    }
}
