//! Tests of `wait` on dumps: what a selector matches, when a condition holds, and the messages for mistakes.

use serde_json::json;

use super::command::{on_dump, skew};
use crate::support::objects::{
    Object, cluster_operator, control_plane, control_plane_node, control_plane_pod, gke_kube_proxy,
    k0s_controller, kube_proxy, kube_proxy_image, node, pod,
};

/// Asserts the exit code and the whole standard output, and returns standard error.
#[track_caller]
fn wait(objects: &[Object], words: &str, code: i32, lines: &str) -> String {
    let ran = on_dump(objects, &format!("wait {words}"));
    assert_eq!(
        (ran.code, ran.stdout.trim_end()),
        (Some(code), lines),
        "{}",
        ran.stderr
    );
    ran.stderr
}

/// A pod that shows that kube-system was read.
fn dns() -> Object {
    pod(
        "coredns",
        "web-1",
        "coredns",
        "registry.k8s.io/coredns/coredns:v1.12.0",
    )
}

fn not_ready(node: Object) -> Object {
    node.with("/status/conditions/0/status", json!("Unknown"))
}

fn pools() -> Vec<Object> {
    vec![
        node("gpu-1", "v1.35.2").eks_pool("gpu").label("team", "ml"),
        node("gpu-2", "v1.34.9").eks_pool("gpu"),
        node("web-1", "v1.36.1").eks_pool("web"),
        kube_proxy("gpu-1", "v1.33.0").of_daemon_set("kube-proxy-gpu"),
        kube_proxy("gpu-2", "v1.34.0").of_daemon_set("kube-proxy-gpu"),
        kube_proxy("web-1", "v1.36.0"),
    ]
}

#[test]
fn a_condition_holds_when_all_matches_run_the_version() {
    for (words, code, lines) in [
        (
            "pool/gpu=1.35",
            2,
            "pool gpu: 1 of 2 nodes run 1.35; waiting for gpu-2",
        ),
        ("pool/gpu=1.34", 0, "pool gpu: 2 of 2 nodes run 1.34 or newer"),
        ("pool/gpu=v1.33", 0, "pool gpu: 2 of 2 nodes run 1.33 or newer"),
        ("pool/gpu=1.8", 0, "pool gpu: 2 of 2 nodes run 1.8 or newer"),
        (
            "node/gpu-1=v1.35.2+rke2r1",
            0,
            "node gpu-1: 1 of 1 node runs 1.35.2+rke2r1",
        ),
        ("node/gpu-1=1.35", 0, "node gpu-1: 1 of 1 node runs 1.35"),
        ("node/gpu-1=1.35.2", 0, "node gpu-1: 1 of 1 node runs 1.35.2"),
        ("node/gpu-1=1.35.3", 2, "node gpu-1: 0 of 1 node runs 1.35.3"),
        (
            "node/gpu-1=1.34.10",
            0,
            "node gpu-1: 1 of 1 node runs 1.34.10 or newer",
        ),
        (
            "node/gpu*=1.35",
            2,
            "node gpu*: 1 of 2 nodes run 1.35; waiting for gpu-2",
        ),
        ("pool/w*=1.36", 0, "pool w*: 1 of 1 node runs 1.36"),
        ("team=ml=1.35", 0, "team=ml: 1 of 1 node runs 1.35"),
        (
            "pool/gpu,team=ml=1.35",
            0,
            "pool gpu, team=ml: 1 of 1 node runs 1.35",
        ),
        (
            "pool/ml=1.35 --pool-label team",
            0,
            "pool ml: 1 of 1 node runs 1.35",
        ),
        (
            "nodes=1.35",
            2,
            "all nodes: 2 of 3 nodes run 1.35 or newer; waiting for gpu-2",
        ),
        (
            "nodes=1.35 --exclude node/gpu-2",
            0,
            "all nodes: 2 of 2 nodes run 1.35 or newer",
        ),
        (
            "nodes=1.36 --exclude pool/g* --exclude pool/gone",
            0,
            "all nodes: 1 of 1 node runs 1.36",
        ),
        (
            "kubelet=1.36",
            2,
            "kubelet: 1 of 3 kubelets run 1.36; waiting for gpu-1, gpu-2",
        ),
        (
            "kube-proxy=1.34",
            2,
            "kube-proxy: 2 of 3 kube-proxies run 1.34 or newer; waiting for kube-proxy-gpu-1",
        ),
        (
            "kube-proxy=1.34 --exclude team=ml",
            0,
            "kube-proxy: 2 of 2 kube-proxies run 1.34 or newer",
        ),
        (
            "kube-proxy,pool/gpu=1.33",
            0,
            "kube-proxy on pool gpu: 2 of 2 kube-proxies run 1.33 or newer",
        ),
        (
            "daemonset/kube-proxy=1.36",
            0,
            "DaemonSet kube-proxy: 1 of 1 kube-proxy runs 1.36",
        ),
        (
            "ds/kube-proxy-gpu=1.34",
            2,
            "DaemonSet kube-proxy-gpu: 1 of 2 kube-proxies run 1.34; waiting for kube-proxy-gpu-1",
        ),
        (
            "pool/gpu=1.35 --rollback",
            0,
            "pool gpu: 2 of 2 nodes run 1.35 or older",
        ),
        (
            "pool/gpu=1.34 --rollback",
            2,
            "pool gpu: 1 of 2 nodes run 1.34; waiting for gpu-1",
        ),
        (
            "pool/gpu=1.35.1 --rollback",
            2,
            "pool gpu: 1 of 2 nodes run 1.35.1 or older; waiting for gpu-1",
        ),
        (
            "pool/web=1.36 pool/gpu=1.36",
            2,
            "pool web: 1 of 1 node runs 1.36\npool gpu: 0 of 2 nodes run 1.36; waiting for gpu-1, gpu-2",
        ),
    ] {
        wait(&pools(), words, code, lines);
    }
}

#[test]
fn the_end_names_what_is_missing() {
    let lines =
        "pool web: 1 of 1 node runs 1.35 or newer\npool gpu: 1 of 2 nodes run 1.35; waiting for gpu-2";
    assert_eq!(
        wait(&pools(), "pool/web=1.35 pool/gpu=1.35", 2, lines),
        "pool/gpu=1.35 is not reached: gpu-2 runs kubelet v1.34.9\n"
    );
}

#[test]
fn a_mistyped_pool_gets_the_list_of_assume() {
    let kubeadm = vec![
        node("cp-1", "v1.35.2").control_plane(),
        node("web-1", "v1.35.2"),
        dns(),
    ];
    let many = (10..40).map(|it| node(&format!("n-{it}"), "v1.35.2").eks_pool(&format!("p{it}")));
    for (objects, end) in [
        (kubeadm[1..].to_vec(), "the pools are workers"),
        (kubeadm.clone(), "the pools are control-plane, workers"),
        (many.chain(kubeadm).collect(), "p38, p39, workers"),
    ] {
        let error = wait(&objects, "pool/worker=1.35", 2, "pool worker: no node matches");
        let list = error.trim_end().rsplit("; ").next().unwrap();
        assert!(list.ends_with(end), "{error}");
        let assumed = on_dump(&objects, "--assume pool/worker=1.35").stderr;
        assert!(assumed.contains(list), "{assumed}");
        for (pool, code) in [("workers", 0), ("work*", 0), ("workers-*", 2)] {
            assert_eq!(
                on_dump(&objects, &format!("wait pool/{pool}=1.35")).code,
                Some(code)
            );
        }
    }
}

#[test]
fn no_match_never_holds() {
    assert_eq!(
        wait(&pools(), "pool/gone=1.30", 2, "pool gone: no node matches"),
        "pool/gone=1.30 is not reached: nothing matches; the pools are gpu, web\n"
    );
    wait(
        &pools(),
        "pool/web=1.30 --exclude pool/web",
        2,
        "pool web: no node matches",
    );
    wait(
        &pools(),
        "kube-scheduler=1.30",
        2,
        "kube-scheduler: no kube-scheduler matches",
    );
    let virtual_node = node("vk", "v1.36.0").label("type", "virtual-kubelet");
    wait(
        &[virtual_node, node("web-1", "v1.36.0"), dns()],
        "node/vk=1.30",
        2,
        "node vk: no node matches",
    );
}

#[test]
fn a_node_includes_its_static_kube_proxy_and_must_be_ready() {
    let objects = [
        node("a", "v1.36.0"),
        gke_kube_proxy("a", "v1.35.0"),
        not_ready(node("b", "v1.36.0")),
    ];
    let why = wait(&objects, "node/a=1.36", 2, "node a: 0 of 1 node runs 1.36");
    assert!(why.ends_with("a runs kube-proxy v1.35.0\n"), "{why}");
    wait(
        &objects,
        "kubelet,node/a=1.36",
        0,
        "kubelet on node a: 1 of 1 kubelet runs 1.36",
    );
    wait(
        &objects,
        "node/b=1.36",
        2,
        "node b: 1 of 1 node runs 1.36; 1 not Ready",
    );
    wait(
        &objects,
        "kubelet=1.36",
        2,
        "kubelet: 2 of 2 kubelets run 1.36; 1 not Ready; waiting for b",
    );
    // It may stay NotReady, but it must run the version.
    wait(
        &objects[2..],
        "kubelet=1.37",
        2,
        "kubelet: 0 of 1 kubelet runs 1.37; waiting for b",
    );
}

#[test]
fn the_control_plane_is_its_components_and_not_its_kubelets() {
    let mut objects = vec![
        node("cp-1", "v1.35.0").control_plane(),
        node("cp-2", "v1.35.0").control_plane(),
        control_plane_pod("kube-apiserver", "cp-2", "v1.36.0"),
        control_plane_pod("kube-controller-manager", "cp-2", "v1.36.0"),
        control_plane_pod("kube-scheduler", "cp-2", "v1.35.0"),
    ];
    objects.extend(control_plane("cp-1", "v1.36.0"));
    for (words, code, lines) in [
        (
            "control-plane=1.36",
            2,
            "control plane: 5 of 6 components run 1.36; waiting for kube-scheduler-cp-2",
        ),
        (
            "control-plane=1.35",
            0,
            "control plane: 6 of 6 components run 1.35 or newer",
        ),
        (
            "kube-apiserver=1.36",
            0,
            "kube-apiserver: 2 of 2 kube-apiservers run 1.36",
        ),
        (
            "control-plane,node/cp-1=1.36",
            0,
            "control plane on node cp-1: 3 of 3 components run 1.36",
        ),
        (
            "kube-scheduler,node/cp-2=1.36",
            2,
            "kube-scheduler on node cp-2: 0 of 1 kube-scheduler runs 1.36; waiting for kube-scheduler-cp-2",
        ),
        (
            "control-plane=1.36 --exclude node/cp-2",
            2,
            "control plane: 5 of 6 components run 1.36; waiting for kube-scheduler-cp-2",
        ),
        (
            "pool/control-plane=1.36",
            2,
            "pool control-plane: 0 of 2 nodes run 1.36; waiting for cp-1, cp-2",
        ),
    ] {
        wait(&objects, words, code, lines);
    }
    let hosted: Vec<_> = objects[2..]
        .iter()
        .map(|pod| pod.clone().namespaced("tenant"))
        .collect();
    wait(
        &hosted,
        "control-plane=1.35 -n tenant",
        0,
        "control plane: 6 of 6 components run 1.35 or newer",
    );
    for (version, code, lines) in [
        (
            "1.35.4",
            2,
            "control plane: 0 of 1 component runs 1.36; waiting for kube-apiserver",
        ),
        ("1.36.0", 0, "control plane: 1 of 1 component runs 1.36"),
    ] {
        wait(
            &pools(),
            &format!("control-plane=1.36 --server-version {version}"),
            code,
            lines,
        );
    }
}

#[test]
fn a_cloud_controller_manager_has_its_own_wait_if_it_has_the_version_numbers_of_kubernetes() {
    let follows = "registry.k8s.io/provider-aws/cloud-controller-manager";
    let left = "waiting for aws-cloud-controller-manager-x on cp-1";
    let own = "cloud-controller-manager";
    for (image, code, line) in [
        (format!("{follows}:v1.36.0"), 0, format!("1 of 1 {own} runs 1.36")),
        (
            format!("{follows}:v1.35.2"),
            2,
            format!("0 of 1 {own} runs 1.36; {left}"),
        ),
        (
            format!("{follows}:latest"),
            2,
            format!("0 of 1 {own} runs 1.36; 1 with an unknown version; {left}"),
        ),
        (
            "hetznercloud/hcloud-cloud-controller-manager:v1.20.0".to_owned(),
            2,
            format!("no {own} matches"),
        ),
    ] {
        let mut objects = control_plane_node("cp-1", "v1.36.0");
        let name = "aws-cloud-controller-manager";
        objects.push(pod(&format!("{name}-x"), "cp-1", name, &image).label("k8s-app", name));
        wait(&objects, &format!("{own}=1.36"), code, &format!("{own}: {line}"));
        let all = "control plane: 3 of 3 components run 1.36";
        wait(&objects, "control-plane=1.36", 0, all);
    }
}

#[test]
fn an_unread_pod_holds_only_the_wait_for_its_own_host() {
    let mut objects = control_plane_node("cp-1", "v1.36.0");
    objects.push(node("cp-2", "v1.35.0").control_plane());
    objects.push(control_plane_pod("kube-scheduler", "cp-2", "latest"));
    on_dump(&objects, "wait control-plane,node/cp-1=1.36").ends(0);
    on_dump(&objects, "wait control-plane,node/cp-2=1.36").ends(2);
}

#[test]
fn an_emulating_apiserver_has_neither_arrived_nor_gone_back() {
    let emulating = [control_plane_pod("kube-apiserver", "cp", "v1.37.0")
        .command(&["kube-apiserver", "--emulated-version=1.36"])];
    let line = |reached, minor| format!("kube-apiserver: {reached} of 1 kube-apiserver runs {minor}");
    let left = |minor| line(0, minor) + "; waiting for kube-apiserver-cp";
    wait(&emulating, "kube-apiserver=1.37", 2, &left("1.37"));
    wait(&emulating, "kube-apiserver=1.36", 0, &line(1, "1.36 or newer"));
    wait(&emulating, "kube-apiserver=1.36 --rollback", 2, &left("1.36"));
}

#[test]
fn what_is_unread_and_could_match_never_counts_as_done() {
    let with = |more: &[Object]| [&[node("a", "v1.36.0"), kube_proxy("a", "v1.36.0")], more].concat();
    let b = || node("b", "v1.36.0");
    let server = |name| node(name, "v1.36.0+k3s1").control_plane();
    let operators = [
        cluster_operator("kube-apiserver", "1.36.0", true),
        cluster_operator("kube-controller-manager", "1.36.0", false),
        cluster_operator("kube-scheduler", "1.36.0", false),
    ];
    let unknown = "1 with an unknown version";
    for (objects, blocked, says, unaffected) in [
        (with(&[node("b", "banana")]), "nodes", unknown, "node/a"),
        (
            with(&[b(), kube_proxy("b", "latest")]),
            "kube-proxy",
            unknown,
            "nodes",
        ),
        (
            with(&[b(), kube_proxy("b", "v1.36.0").never_pulled()]),
            "ds/kube-proxy",
            "1 not running",
            "nodes",
        ),
        (
            with(&[b(), kube_proxy("b", "v1.36.0").evicted()]),
            "kube-proxy",
            "1 not running",
            "kube-proxy,node/a",
        ),
        (
            with(&[b(), kube_proxy_image("b", "example.com/proxy:7").static_pod()]),
            "nodes",
            unknown,
            "kubelet",
        ),
        (vec![b()], "node/b", "pods", "kubelet"),
        (vec![b()], "kube-proxy", "pods", "kubelet"),
        (
            with(&[server("s-1"), not_ready(server("s-2"))]),
            "control-plane",
            unknown,
            "node/s-1",
        ),
        (
            with(&[control_plane_pod("kube-apiserver", "a", "v1.36.0")]),
            "control-plane",
            "kube-controller-manager",
            "kube-apiserver",
        ),
        (
            with(&operators),
            "control-plane",
            "kube-apiserver",
            "kube-scheduler",
        ),
    ] {
        let ran = on_dump(&objects, &format!("wait {blocked}=1.36"));
        ran.ends(2);
        assert!(ran.stdout.contains(says), "{blocked}: {}", ran.stdout);
        on_dump(&objects, &format!("wait {unaffected}=1.36")).ends(0);
    }
}

#[test]
fn unread_nodes_can_hide_an_apiserver_only_if_it_has_no_pod() {
    let words = "wait kube-apiserver=1.36 --server-version v1.36.0";
    let mut objects = vec![node("cp-1", "v1.36.0"), dns()];
    on_dump(&objects, words).ends(0);
    objects.push(node("b", "v1.36.0").with("/status/nodeInfo", json!(7)));
    on_dump(&objects, words).ends(2);
    objects.extend(control_plane("cp-1", "v1.36.0"));
    on_dump(&objects, words).ends(0);
}

#[test]
fn names_from_the_cluster_stay_text() {
    let objects = [node("a\u{1b}[2J\n::error::x", "v1.35.0"), dns()];
    let why = wait(
        &objects,
        "nodes=1.36",
        2,
        "all nodes: 0 of 1 node runs 1.36; waiting for a\\u{1b}[2J\\n::error::x",
    );
    assert!(!why.contains('\u{1b}') && why.lines().count() == 1, "{why:?}");
}

#[test]
fn a_mistake_is_an_error_that_says_what_to_type() {
    for (words, says) in [
        ("wait", "no condition"),
        ("wait pool/gpu", "error: \"pool/gpu\" does not end with a version"),
        ("wait team=ml", "write SELECTOR=MINOR"),
        ("wait pool/gpu=", "write SELECTOR=MINOR"),
        ("wait pool/gpu=next", "write SELECTOR=MINOR"),
        ("wait pool/gpu=1.35.x", "write SELECTOR=MINOR"),
        ("wait pool/gpu=1.4", "quote it: \"1.40\""),
        ("wait gpu=1.35", "pool/NAME"),
        ("wait =1.35", "pool/NAME"),
        ("wait kubectl=1.35", "is not a selector"),
        ("wait controlplane=1.35", "did you mean control-plane?"),
        ("wait node/=1.35", "use node/NAME"),
        ("wait pool/*gpu=1.35", "not at the end"),
        ("wait node/a,node/b=1.35", "one condition for each"),
        ("wait kubelet,kube-proxy=1.35", "one condition for each"),
        ("wait nodes=1.35 --timeout soon", "use 30s"),
        ("wait nodes=1.35 --timeout -1s", "use 30s"),
        ("wait nodes=1.35 --exclude kubelet", "only nodes can be excluded"),
        ("wait nodes=1.35 --target 1.36", "wait does not take --target"),
        (
            "wait nodes=1.35 --assume nodes/a=1.35",
            "wait does not take --assume",
        ),
        ("wait nodes=1.35 -o json", "wait does not take --output"),
        ("wait nodes=1.35 --context prod", "cannot be used with -f"),
    ] {
        on_dump(&pools(), words).fails(says);
    }
    skew([
        "wait",
        "control-plane=1.36",
        "--server-version=1.36",
        "--kubeconfig=/nonexistent",
    ])
    .fails("only with -f");
}

#[test]
fn help_and_completion_offer_only_what_it_takes() {
    let help = skew(["wait", "--help"]).stdout;
    for flag in [
        "--timeout",
        "--rollback",
        "--exclude",
        "--pool-label",
        "--context",
        "daemonset/NAME",
    ] {
        assert!(help.contains(flag), "{flag}: {help}");
    }
    assert!(!help.contains("--target") && !help.contains("--assume"), "{help}");
    let offered = |word| skew(["__complete", "wait", word]).stdout;
    assert_eq!(offered("con"), "control-plane=\n:6\n");
    assert_eq!(offered("dae"), "daemonset/\n:6\n");
    assert!(offered("--tim").starts_with("--timeout\t"));
}

/// One control-plane host and a worker at 1.37, with one object changed.
fn upgraded(name: &str, change: fn(Object) -> Object) -> Vec<Object> {
    let mut objects = vec![node("cp-1", "v1.37.0").control_plane(), node("w-1", "v1.37.0")];
    objects.extend(control_plane("cp-1", "v1.37.0"));
    objects.extend(["cp-1", "w-1"].map(|node| kube_proxy(node, "v1.37.0")));
    objects
        .into_iter()
        .map(|it| if it.name() == name { change(it) } else { it })
        .collect()
}

#[test]
fn a_component_that_does_not_run_has_not_arrived_and_is_named_with_its_command() {
    let one_down = "control plane: 2 of 3 components run 1.37; 1 not running";
    for (objects, words, line, said) in [
        (
            upgraded("kube-scheduler-cp-1", Object::crash_looping),
            "control-plane=1.37",
            &*format!("{one_down}; waiting for kube-scheduler-cp-1"),
            "kube-scheduler-cp-1 does not run (CrashLoopBackOff, 4 restarts); see: kubectl logs \
             pod/kube-scheduler-cp-1 -n kube-system -c kube-scheduler",
        ),
        (
            upgraded("kube-apiserver-cp-1", Object::unready),
            "control-plane=1.37",
            &format!("{one_down}; waiting for kube-apiserver-cp-1"),
            "is not reached: kube-apiserver-cp-1 is not ready",
        ),
        (
            upgraded("cp-1", Object::switched_off),
            "control-plane=1.37",
            "control plane: 0 of 3 components run 1.37; 3 not running; waiting for kube-apiserver-cp-1, kube-controller-manager-cp-1, kube-scheduler-cp-1",
            "node cp-1 is NotReady; see: kubectl describe node/cp-1",
        ),
        (
            upgraded("kube-proxy-w-1", Object::crash_looping),
            "ds/kube-proxy=1.37",
            "DaemonSet kube-proxy: 1 of 2 kube-proxies run 1.37; 1 not running; waiting for kube-proxy-w-1",
            "kube-proxy-w-1 does not run (CrashLoopBackOff",
        ),
        (
            upgraded("kube-proxy-w-1", Object::never_pulled),
            "ds/kube-proxy=1.37",
            "DaemonSet kube-proxy: 1 of 2 kube-proxies run 1.37; 1 not running; waiting for kube-proxy-w-1",
            "kube-proxy-w-1 does not run (ImagePullBackOff); see: kubectl describe pod/kube-proxy-w-1",
        ),
    ] {
        let stderr = wait(&objects, words, 2, line);
        assert!(stderr.contains(said), "{stderr}");
    }
    let stderr = wait(
        &upgraded("", |it| it),
        "control-plane=1.37",
        0,
        "control plane: 3 of 3 components run 1.37",
    );
    assert_eq!(stderr, "");
}

#[test]
fn a_node_has_not_arrived_while_its_static_kube_proxy_crashes() {
    let objects = [
        node("a", "v1.37.0"),
        gke_kube_proxy("a", "v1.37.0").crash_looping(),
    ];
    wait(
        &objects,
        "node/a=1.37",
        2,
        "node a: 0 of 1 node runs 1.37; 1 not running",
    );
}

#[test]
fn a_dead_node_that_stalls_a_daemon_set_is_named_although_it_is_excluded() {
    let objects = [
        node("dead", "v1.36.0").switched_off(),
        node("sound", "v1.36.0"),
        kube_proxy("dead", "v1.36.0").terminating(),
        kube_proxy("sound", "v1.36.0"),
    ];
    let line = "DaemonSet kube-proxy: 0 of 1 kube-proxy runs 1.37; waiting for kube-proxy-sound";
    let stderr = wait(&objects, "ds/kube-proxy=1.37 --exclude node/dead", 2, line);
    assert!(
        stderr.contains("node dead is NotReady and can stall the update"),
        "{stderr}"
    );
}

#[test]
fn a_dead_worker_of_a_pool_is_named_with_the_way_out() {
    let objects = [
        node("dead", "v1.36.0").eks_pool("web").switched_off(),
        node("sound", "v1.36.0").eks_pool("web"),
        dns(),
    ];
    let stderr = wait(
        &objects,
        "pool/web=1.36",
        2,
        "pool web: 2 of 2 nodes run 1.36; 1 not Ready; waiting for dead",
    );
    assert!(
        stderr.contains("to go on without it: --exclude node/dead"),
        "{stderr}"
    );
    wait(
        &objects,
        "pool/web=1.36 --exclude node/dead",
        0,
        "pool web: 1 of 1 node runs 1.36",
    );
}

#[test]
fn a_controller_of_k0s_whose_version_is_unread_keeps_the_wait_going() {
    let [c1, lease_1] = k0s_controller("c1", "v1.37.2+k0s.0", "12:00:00");
    let [c2, lease_2] = k0s_controller("c2", "v1.37.2+k0s.0", "12:00:00");
    for (others, code) in [
        (vec![c2.clone(), lease_1.clone(), lease_2.clone()], 0),
        (vec![lease_1, lease_2], 2),
        (vec![c2], 2),
    ] {
        let objects = [vec![node("web-1", "v1.37.2+k0s"), dns(), c1.clone()], others].concat();
        let ran = on_dump(&objects, "wait control-plane=1.37 --server-version v1.37.2+k0s");
        ran.ends(code);
        assert_eq!(
            ran.stdout.contains("k0s controllers"),
            code == 2,
            "{}",
            ran.stdout
        );
        on_dump(&objects, "wait nodes=1.37").ends(0);
    }
}

#[test]
fn a_single_look_says_that_it_cannot_settle() {
    let stderr = wait(
        &pools(),
        "pool/web=1.36 --settle 1m",
        0,
        "pool web: 1 of 1 node runs 1.36",
    );
    assert!(stderr.contains("--settle is ignored"), "{stderr}");
}

#[test]
fn the_names_that_the_table_prints_are_selectors() {
    let objects = [
        node("a.example.com", "v1.35.0"),
        node("web-1", "v1.34.0").eks_pool("web"),
        dns(),
    ];
    wait(
        &objects,
        "pool/workers=1.35",
        0,
        "pool workers: 1 of 1 node runs 1.35",
    );
    wait(
        &objects,
        "node/a=1.35",
        0,
        "node a.example.com: 1 of 1 node runs 1.35",
    );
}

#[test]
fn each_condition_has_its_own_ten_warnings_and_none_is_given_twice() {
    let mut objects = upgraded("kube-scheduler-cp-1", Object::crash_looping);
    objects.extend((0..12).map(|it| not_ready(node(&format!("off-{it}"), "v1.37.0"))));
    let said = on_dump(&objects, "wait nodes=1.37 kubelet=1.37 control-plane=1.37").stderr;
    assert_eq!(said.matches("kubectl describe node/off-").count(), 10, "{said}");
    assert!(said.contains("kubectl logs pod/kube-scheduler-cp-1"), "{said}");
}

#[test]
fn a_kube_proxy_that_is_starting_is_counted_as_not_running() {
    for host in [node("a", "v1.37.0"), not_ready(node("a", "v1.37.0"))] {
        let objects = [host, kube_proxy("a", "v1.37.0").starting()];
        let line = "kube-proxy: 0 of 1 kube-proxy runs 1.37; 1 not running; waiting for kube-proxy-a";
        wait(&objects, "kube-proxy=1.37", 2, line);
    }
}

#[test]
fn only_a_counted_version_beyond_the_goal_widens_the_line() {
    let host = control_plane_node("cp-1", "v1.34.2");
    for (goal, said) in [
        ("1.33", "1.33 or newer"),
        ("1.34.1", "1.34.1 or newer"),
        ("1.34", "1.34"),
        ("1.34.2", "1.34.2"),
        ("1.34 --rollback", "1.34"),
        ("1.35 --rollback", "1.35 or older"),
    ] {
        let line = format!("control plane: 3 of 3 components run {said}");
        wait(&host, &format!("control-plane={goal}"), 0, &line);
    }
    let objects = [
        node("a", "v1.34.2"),
        node("b", "v1.34.2"),
        kube_proxy("a", "v1.34.2"),
        kube_proxy("b", "v1.35.0").crash_looping(),
    ];
    wait(
        &objects,
        "kube-proxy=1.34",
        2,
        "kube-proxy: 1 of 2 kube-proxies run 1.34; 1 not running; waiting for kube-proxy-b",
    );
}
