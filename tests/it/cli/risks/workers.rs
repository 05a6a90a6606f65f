//! Workers that are not well: NotReady, cordoned, or with a kube-proxy that does not run.

use serde_json::json;

use super::health::{VERSION, cluster, with, with_budgets};
use super::{Dump, texts};
use crate::support::objects::{Object, kube_proxy, node};

const AFTERWARDS: &str = "--target 1.34 --allow-reached --finish-nodes --fail-on-risk";

fn waiting(pod: Object, reason: &str) -> Object {
    pod.never_pulled()
        .with("/status/containerStatuses/0/state/waiting/reason", json!(reason))
}

fn exited(pod: Object, restarts: u32) -> Object {
    pod.unready()
        .with(
            "/status/containerStatuses/0/state",
            json!({"terminated": {"reason": "Error"}}),
        )
        .with("/status/containerStatuses/0/restartCount", json!(restarts))
}

#[test]
fn kube_proxies_that_do_not_run_are_one_risk_that_fails_the_check_afterwards() {
    let all = cluster(|it| match it.name() {
        "kube-proxy-w-2" => it.never_pulled(),
        name if name.starts_with("kube-proxy-") => it.crash_looping(),
        _ => it,
    });
    for (dump, title) in [
        (
            all,
            "kube-proxy does not run on 4 of 4 nodes (CrashLoopBackOff, ImagePullBackOff)",
        ),
        (
            with("kube-proxy-w-1", Object::crash_looping),
            "kube-proxy on w-1 does not run (CrashLoopBackOff, 4 restarts)",
        ),
        (
            with("kube-proxy-w-1", |pod| exited(pod, 3)),
            "kube-proxy on w-1 does not run (Error, 3 restarts)",
        ),
    ] {
        assert_eq!(dump.risks(""), [title]);
        assert_eq!(dump.saved("").risks(""), [title]);
        assert_eq!(
            texts(&dump.saved("--redact").report("")["risks"], "key"),
            ["node/kube-proxy"]
        );
        assert!(
            dump.run("--details")
                .stdout
                .contains("kubectl logs pod/kube-proxy-")
        );
        dump.run(AFTERWARDS).ends(2);
    }
}

#[test]
fn the_first_step_may_be_the_repair_of_kube_proxy_but_not_of_the_control_plane() {
    let changes: [fn(Object) -> Object; 2] = [Object::crash_looping, Object::never_pulled];
    for (change, place) in changes.into_iter().zip(["its log", "the events"]) {
        for (pod, repair) in [
            (
                "kube-proxy-w-1",
                ". Repair it first, unless the first step of the plan is the repair. Do not wait for a later step: new nodes \
                 can get the same pod.",
            ),
            ("kube-scheduler-cp-1", ", and repair it before this step."),
        ] {
            let report = with(pod, change).report("--target 1.35");
            assert_eq!(
                texts(&report["risks"], "remediation"),
                [format!("Find the cause in {place}{repair}")]
            );
        }
    }
    let explained = cluster(|it| it).run("explain node/kube-proxy").stdout;
    assert!(
        explained.contains("unless the first step of the plan is the repair"),
        "{explained}"
    );
}

#[test]
fn a_kube_proxy_that_starts_or_stops_is_no_risk() {
    let changes: [fn(Object) -> Object; 4] = [
        |pod| waiting(pod, "ContainerCreating"),
        Object::unready,
        |pod| exited(pod, 0),
        |pod| exited(pod, 3).terminating(),
    ];
    for change in changes {
        assert_eq!(with("kube-proxy-w-1", change).risks(AFTERWARDS), [""; 0]);
    }
    let excluded = with("kube-proxy-w-1", Object::crash_looping);
    assert_eq!(excluded.risks("--exclude node/w-1"), [""; 0]);
}

#[test]
fn cordons_are_a_risk_only_if_they_leave_no_worker() {
    const DRAINS: &str = "--target 1.35 --finish-nodes";
    let both = cluster(|it| {
        if it.name().starts_with("w-") {
            it.cordoned()
        } else {
            it
        }
    });
    for flags in ["", DRAINS, AFTERWARDS] {
        assert_eq!(both.risks(flags), ["every worker is cordoned: w-1, w-2"]);
    }
    let one = with("w-1", Object::cordoned);
    assert_eq!(
        one.risks(DRAINS),
        ["node w-1 is cordoned, so a drain leaves no worker for the pods"]
    );
    assert_eq!(one.risks("--target 1.35"), [""; 0], "nothing is drained");
    assert_eq!(with("cp-1", Object::cordoned).risks(DRAINS), [""; 0]);

    let workers = |version: &'static str, open: &[&str], pool: Option<&str>| {
        let open = open.iter().map(|name| node(name, version));
        let all = open.chain([node("w-1", version).cordoned()]);
        Dump::of(
            version,
            all.map(|it| pool.into_iter().fold(it, Object::eks_pool).json),
        )
    };
    assert_eq!(workers(VERSION, &["w-2", "w-3"], None).risks(DRAINS), [""; 0]);
    let managed = workers("v1.34.2-eks-1", &["w-2"], Some("web"));
    assert_eq!(managed.risks(DRAINS), [""; 0], "EKS adds a node first");
}

#[test]
fn the_advice_for_a_budget_names_a_cordon_and_only_this_platform() {
    let remedy = |dump: Dump| {
        let dump = with_budgets(
            &dump,
            &json!([{"namespace": "shop", "name": "web", "nodes": ["w-2"]}]),
        );
        let risks = &dump.report("--target 1.35 --finish-nodes")["risks"];
        texts(risks, "remediation").pop().unwrap()
    };
    let own = remedy(with("w-1", Object::cordoned));
    assert!(own.contains("cordoned node: w-1"), "{own}");
    assert!(["GKE", "EKS", "AKS"].iter().all(|it| !own.contains(it)), "{own}");
    let eks = remedy(on_eks([node("w-2", "v1.34.2-eks-1").eks_pool("web")]));
    assert!(
        eks.contains("EKS") && !eks.contains("GKE") && !eks.contains("cordon"),
        "{eks}"
    );
}

#[test]
fn budgets_that_select_the_same_pod_need_other_selectors() {
    let budgets = json!([{"namespace": "shop", "name": "all", "nodes": ["w-2"], "overlaps": ["web"]}]);
    let dump = with_budgets(&cluster(|it| it), &budgets);
    let risks = &dump.report("--target 1.35 --finish-nodes")["risks"];
    assert_eq!(
        texts(risks, "title"),
        ["PodDisruptionBudgets all, web in shop select the same pod, so it cannot be evicted: node w-2"]
    );
    assert!(texts(risks, "remediation")[0].starts_with("Change the selectors"));
}

#[test]
fn explain_says_that_budgets_were_not_read_only_for_their_own_key() {
    let unread = cluster(|it| it);
    let read = with_budgets(&unread, &json!([]));
    for (dump, words, is_said) in [
        (&unread, "drain/disruption-budget", true),
        (&read, "drain/disruption-budget", false),
        (&unread, "node/kube-proxy", false),
    ] {
        let text = dump.run(&format!("explain {words} --target 1.35")).stdout;
        assert_eq!(text.contains("need a live cluster"), is_said, "{text}");
        assert_eq!(text.contains("no risk of this kind"), !is_said, "{text}");
    }
}

fn on_eks(objects: impl IntoIterator<Item = Object>) -> Dump {
    Dump::of("v1.34.2-eks-1", objects.into_iter().map(|it| it.json))
}

#[test]
fn a_dead_node_of_a_provider_is_named_in_the_step_whose_wait_it_would_hold() {
    let dump = |version: &str, pool: &str| {
        on_eks([
            node("old", "v1.31.4-eks-1").eks_pool("web"),
            node("new", "v1.34.2-eks-1").eks_pool("web"),
            node("dead", version).eks_pool(pool).switched_off(),
        ])
    };
    let held = dump("v1.34.2-eks-1", "web");
    let runbook = held.run("--target 1.35 -o runbook").stdout;
    let (_, step) = runbook.split_once("## Step 1").unwrap();
    let (step, _) = step.split_once("## Step 2").unwrap();
    for text in [
        "node dead is NotReady",
        "--exclude node/NAME",
        "wait pool/web=1.34",
    ] {
        assert!(step.contains(text), "{step}");
    }
    for (quiet, flags, why) in [
        (held, "--exclude node/dead", "the waits exclude it"),
        (dump("v1.34.2-eks-1", "db"), "", "no step waits for its pool"),
        (dump("v1.31.4-eks-1", "web"), "", "the step replaces it"),
        (
            dump("v1.33.4-eks-1", "web"),
            "",
            "the command replaces the whole group",
        ),
    ] {
        assert_eq!(quiet.risks(&format!("--target 1.35 {flags}")), [""; 0], "{why}");
    }
}

#[test]
fn a_dead_node_of_a_provider_stalls_a_daemon_set_too() {
    let dump = on_eks([
        node("dead", "v1.34.2-eks-1").eks_pool("web").switched_off(),
        node("sound", "v1.34.2-eks-1").eks_pool("web"),
        kube_proxy("dead", "v1.31.0"),
        kube_proxy("sound", "v1.31.0"),
    ]);
    let risks = &dump.report("--target 1.35")["risks"];
    assert_eq!(
        texts(risks, "title"),
        ["node dead is NotReady, which stalls the update of DaemonSet kube-proxy"]
    );
    assert_eq!(risks[0]["steps"], json!([1]));
}

#[test]
fn a_dead_node_stalls_nothing_if_a_rollback_replaces_its_group() {
    let risks = |pool: &str| {
        let dump = on_eks([
            node("dead", "v1.34.2-eks-1").eks_pool(pool).switched_off(),
            node("sound", "v1.34.2-eks-1").eks_pool("web"),
            kube_proxy("dead", "v1.33.0").terminating(),
            kube_proxy("sound", "v1.33.0"),
            node("late", "v1.34.2-eks-1").eks_pool("web"),
            kube_proxy("late", "v1.32.0"),
        ]);
        dump.risks("--rollback --target 1.33 --exclude node/dead")
    };
    assert_eq!(risks("web"), [""; 0]);
    assert_eq!(
        risks("db"),
        ["node dead is NotReady, which stalls the update of DaemonSet kube-proxy"]
    );
}

#[test]
fn after_the_upgrade_the_nodes_that_it_included_must_be_ready() {
    let of = |name| node(name, "v1.34.2-eks-1").eks_pool("web");
    let one = on_eks([of("a"), of("b").switched_off()]);
    assert_eq!(one.risks(AFTERWARDS), ["node b is NotReady"]);
    one.run(AFTERWARDS).ends(2);
    one.run(&format!("{AFTERWARDS} --exclude node/b")).ends(0);
    one.run("--target 1.34 --allow-reached --fail-on-risk").ends(0);

    let all = on_eks([of("a").switched_off(), of("b").switched_off()]);
    for flags in ["", "--target 1.34 --allow-reached", AFTERWARDS] {
        assert_eq!(all.risks(flags), ["no node is Ready"]);
    }
}

#[test]
fn a_worker_that_is_joining_is_no_risk() {
    let of = |name| node(name, "v1.34.2-eks-1").eks_pool("web");
    let dump = on_eks([
        of("a"),
        kube_proxy("a", VERSION),
        of("new").with("/status/conditions/0/status", json!("False")),
        waiting(kube_proxy("new", VERSION), "ContainerCreating"),
    ]);
    for flags in ["", "--target 1.35", "--target 1.34 --allow-reached"] {
        assert_eq!(dump.risks(flags), [""; 0], "{flags}");
    }
}

#[test]
fn only_the_remedy_for_a_stalled_daemon_set_names_kube_proxy_as_a_cause() {
    for (proxy, is_named) in [("v1.30.0", true), ("v1.34.0", false)] {
        let dump = on_eks([
            node("new", "v1.34.2-eks-1").eks_pool("web").switched_off(),
            node("sound", "v1.34.2-eks-1").eks_pool("web"),
            kube_proxy("new", proxy),
            kube_proxy("sound", proxy),
        ]);
        let report = dump.report(AFTERWARDS);
        let remedy = report["risks"][0]["remediation"].as_str().unwrap();
        assert_eq!(remedy.contains("try its update first"), is_named, "{remedy}");
    }
}

#[test]
fn explain_names_kube_proxy_as_a_cause_too() {
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_kubectl-skew"));
    let ran = command.args(["explain", "node/not-ready"]).output().unwrap();
    let text = String::from_utf8(ran.stdout).unwrap();
    assert!(text.contains("try its update first"), "{text}");
}
