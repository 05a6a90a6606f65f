//! Tests of `wait --fail-on-newer` on dumps.

use super::command::{on_dump, skew};
use crate::support::objects::{Object, control_plane_node, gke_kube_proxy, kube_proxy, node};

const WAY_OUT: &str =
    "upgrade no other node that way; to see what can be done, run kubectl skew on the same dump\n";

/// cp-2, web-2 and the static kube-proxy of web-3 are a minor ahead of the others.
fn cluster() -> Vec<Object> {
    let mut objects = vec![
        node("web-1", "v1.36.4").eks_pool("web"),
        node("web-2", "v1.37.1").eks_pool("web"),
        node("web-3", "v1.36.4").eks_pool("web"),
        kube_proxy("web-1", "v1.37.1"),
        gke_kube_proxy("web-3", "v1.37.1"),
    ];
    objects.extend(control_plane_node("cp-1", "v1.36.4"));
    objects.extend(control_plane_node("cp-2", "v1.37.1"));
    objects
}

#[test]
fn an_awaited_kubelet_of_a_newer_minor_fails_the_wait_only_with_the_flag() {
    for (conditions, named) in [
        ("node/web-2=1.36", "web-2"),
        ("node/web-2=1.36.4", "web-2"),
        ("kubelet,pool/web=1.36", "web-2"),
        ("node/web-1=1.36 node/cp-2=1.36 control-plane=1.36", "cp-2"),
        ("nodes=1.36", "cp-2 runs kubelet v1.37.1, web-2"),
    ] {
        let ran = on_dump(&cluster(), &format!("wait {conditions} --fail-on-newer"));
        ran.ends(2);
        assert_eq!(
            ran.stderr,
            format!("newer than the awaited 1.36: {named} runs kubelet v1.37.1\n{WAY_OUT}")
        );
        on_dump(&cluster(), &format!("wait {conditions}")).ends(0);
    }
}

#[test]
fn the_flag_takes_true_and_false_as_every_switch_does() {
    for (words, code) in [
        ("node/web-2=1.36 --fail-on-newer=true", 2),
        ("--fail-on-newer node/web-2=1.36", 2),
        ("node/web-2=1.36 --fail-on-newer=false", 0),
        ("node/web-2=1.37 --fail-on-newer=false --rollback", 0),
    ] {
        on_dump(&cluster(), &format!("wait {words}")).ends(code);
    }
}

#[test]
fn nothing_but_the_minor_of_an_awaited_kubelet_counts() {
    for (words, code) in [
        ("node/web-1=1.36", 0),
        ("node/web-1=1.36.1", 0),
        ("node/web-3=1.36", 0),
        ("node/web-2=1.37 node/web-1=1.36", 0),
        ("pool/web=1.36 --exclude node/web-2", 0),
        ("node/cp-1=1.36 control-plane=1.36", 0),
        ("control-plane,node/cp-2=1.36", 0),
        ("kube-proxy=1.36", 0),
        ("node/web-1=1.37", 2),
    ] {
        let [with, without] =
            [" --fail-on-newer", ""].map(|flag| on_dump(&cluster(), &format!("wait {words}{flag}")));
        with.ends(code);
        assert_eq!((with.stdout, with.stderr), (without.stdout, without.stderr));
    }
}

/// The control plane of k3s has no pods, so its matches are the nodes themselves.
#[test]
fn a_server_of_k3s_that_was_ahead_does_not_count_as_the_control_plane() {
    let objects = [
        node("s-1", "v1.36.4+k3s1").control_plane(),
        node("s-2", "v1.37.1+k3s1").control_plane(),
    ];
    let wait = |words| on_dump(&objects, &format!("wait {words} --fail-on-newer"));
    let [other, own] = [
        "kubelet,node/s-1=1.36 control-plane=1.36",
        "kubelet,node/s-2=1.36",
    ]
    .map(wait);
    assert!(!other.stderr.contains(WAY_OUT), "{}", other.stderr);
    assert!(own.stderr.ends_with(WAY_OUT), "{}", own.stderr);
}

#[test]
fn the_node_need_not_be_ready_and_its_name_stays_text() {
    let objects = [node("a\u{1b}[2J\n::error::x", "v1.37.1").switched_off()];
    let ran = on_dump(&objects, "wait kubelet=1.36 --fail-on-newer");
    ran.ends(2);
    assert!(ran.stderr.ends_with(WAY_OUT), "{}", ran.stderr);
    assert!(
        !ran.stderr.contains('\u{1b}') && !ran.stderr.contains("\n::"),
        "{:?}",
        ran.stderr
    );
}

#[test]
fn a_rollback_refuses_the_flag() {
    for words in [
        "wait nodes=1.36 --fail-on-newer --rollback",
        "--rollback wait nodes=1.36 --fail-on-newer",
    ] {
        skew(words.split(' ')).fails("--fail-on-newer cannot be used together with --rollback");
    }
}
