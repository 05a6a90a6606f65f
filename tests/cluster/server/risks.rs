//! Tests of `--check-drains`: disruption budgets, their selectors, and the rights that they need; and of the risks of health.

use serde_json::{Value, json};

use crate::server::control_planes::SINGLE;
use crate::support::control_plane::Scenario;
use crate::support::objects::{Object, bind, control_plane_node, grant, node, pod};
use crate::support::outcome::Program;
use crate::support::report::Report;
use crate::support::servers::repository;

/// The first step upgrades the pool `old`; the plan leaves `new` alone.
const CHECK: [&str; 4] = [
    "--target=1.38",
    "--pool-label=pool",
    "--policy=upstream",
    "--check-drains",
];

pub(super) fn nodes() -> Vec<Object> {
    vec![
        node("old-1", "v1.34.0").label("pool", "old"),
        node("new-1", "v1.37.0").label("pool", "new"),
    ]
}

pub(super) fn app(namespace: &str, name: &str, node: &str) -> Object {
    pod(name, node, "main", "example.com/app:1")
        .namespaced(namespace)
        .label("app", name)
        .with("/status/conditions", json!([{"type": "Ready", "status": "True"}]))
}

pub(super) fn budget(namespace: &str, name: &str, selector: Value, allowed: u8) -> Object {
    Object::new("policy/v1", "PodDisruptionBudget", Some(namespace), name)
        .with("/spec", json!({"minAvailable": 1}))
        .with("/spec/selector", selector)
        .with(
            "/status",
            json!({"observedGeneration": 1, "disruptionsAllowed": allowed, "currentHealthy": 1 + allowed,
                   "desiredHealthy": 1, "expectedPods": 1 + allowed}),
        )
}

pub(super) fn of_app(name: &str) -> Value {
    json!({"matchLabels": {"app": name}})
}

/// A budget that allows no disruption, with its pod.
pub(super) fn strict(name: &str, node: &str) -> [Object; 2] {
    [budget("shop", name, of_app(name), 0), app("shop", name, node)]
}

/// The namespace and the name of each budget that a risk names as allowing no disruption.
pub(super) fn budgets(report: &Report) -> Vec<&str> {
    let titles = report.json["risks"]
        .as_array()
        .unwrap()
        .iter()
        .map(|risk| risk["title"].as_str().unwrap());
    titles
        .filter_map(|title| title.strip_prefix("PodDisruptionBudget ")?.split(' ').next())
        .collect()
}

/// The server's own answer to the eviction of a pod.
fn is_evicted(cluster: &Scenario<'_>, pod: &Object) -> bool {
    let file = cluster.directory().join("eviction.json");
    let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod.name()}});
    std::fs::write(&file, eviction.to_string()).unwrap();
    let path = format!("{}/eviction?dryRun=All", pod.path());
    // kubectl would ask ten times more after the Retry-After of a budget whose status is out of date.
    let ran = cluster
        .kubectl()
        .args(["create", "--request-timeout=8s", "--raw", &path, "-f"])
        .arg(&file)
        .run();
    ran.code == Some(0)
}

#[test]
fn only_a_strict_budget_with_a_pod_on_a_drained_node_is_a_risk() {
    let relaxed = [
        budget("shop", "web", of_app("web"), 1),
        app("shop", "web", "old-1"),
    ];
    let objects = [strict("db", "old-1"), strict("cache", "new-1"), relaxed].concat();
    let cluster = SINGLE.scenario([nodes(), objects].concat());
    let report = cluster.skew().args(CHECK).arg("--chunk-size=1").report();
    assert_eq!(budgets(&report), ["shop/db"]);
    let risk = &report.json["risks"][0];
    assert_eq!(
        [&risk["key"], &risk["nodes"], &risk["pools"], &risk["steps"]],
        [
            &json!("drain/disruption-budget"),
            &json!(["old-1"]),
            &json!(["old"]),
            &json!([1])
        ]
    );
    assert_eq!(report.json["notChecked"], json!([]));

    let code = |flag: &str| {
        cluster
            .skew()
            .args(CHECK)
            .args(["--fail-on=never", flag])
            .run()
            .code
    };
    assert_eq!(
        (code("--fail-on-risk"), code("--fail-on-risk=false")),
        (Some(2), Some(0))
    );

    let file = cluster.directory().join("drains.json");
    cluster
        .skew()
        .args(["save", "--redact", "--check-drains"])
        .arg(&file)
        .run()
        .success();
    assert!(!std::fs::read_to_string(&file).unwrap().contains("shop"));
    let saved = Program::skew_alone()
        .args(["--target=1.38", "-f"])
        .arg(&file)
        .report();
    assert_eq!(saved.json["risks"][0]["key"], "drain/disruption-budget");
}

#[test]
fn selectors_are_read_as_kubernetes_reads_them() {
    let expression = |operator: &str, values: &[&str]| json!({"matchExpressions": [{"key": "app", "operator": operator, "values": values}]});
    let mut both = expression("Exists", &[]);
    both["matchLabels"] = json!({"tier": "none"});
    let selectors = [
        ("absent", Value::Null),
        ("both", both),
        ("does-not-exist", expression("DoesNotExist", &[])),
        ("empty", json!({})),
        ("exists", expression("Exists", &[])),
        ("in", expression("In", &["cache", "db"])),
        ("not-in", expression("NotIn", &["db"])),
        ("not-in-other", expression("NotIn", &["web"])),
    ];
    let objects = selectors.map(|(name, selector)| budget("shop", name, selector, 0));
    let others = [
        app("shop", "db", "old-1"),
        budget("office", "empty", json!({}), 0),
    ];
    let cluster = SINGLE.scenario(nodes().into_iter().chain(objects).chain(others));
    let report = cluster.skew().args(CHECK).report();
    assert_eq!(
        budgets(&report),
        ["shop/empty", "shop/exists", "shop/in", "shop/not-in-other"]
    );
}

#[test]
fn pods_that_a_drain_leaves_or_may_evict_are_no_risk() {
    let on_old = |name| app("shop", name, "old-1");
    let unready = |name| {
        on_old(name).with(
            "/status/conditions",
            json!([{"type": "Ready", "status": "False"}]),
        )
    };
    let pods = [
        on_old("daemon").of_daemon_set("daemon"),
        on_old("evicted").evicted(),
        on_old("leaving").terminating(),
        on_old("static").static_pod(),
        unready("surplus"),
    ];
    let mut objects: Vec<_> = pods
        .iter()
        .map(|pod| budget("shop", pod.name(), of_app(pod.name()), 0))
        .collect();
    let unhealthy = |name| budget("shop", name, of_app(name), 0).with("/status/currentHealthy", json!(0));
    objects.extend([unhealthy("needed"), unready("needed"), unready("allowed")]);
    objects.push(unhealthy("allowed").with("/spec/unhealthyPodEvictionPolicy", json!("AlwaysAllow")));
    let cluster = SINGLE.scenario(nodes().into_iter().chain(pods).chain(objects));
    assert_eq!(budgets(&cluster.skew().args(CHECK).report()), ["shop/needed"]);
}

/// The name of a pod, its budgets, how it differs from a ready one, and whether it can be evicted.
type Row<'a> = (&'a str, Vec<Object>, &'a dyn Fn(Object) -> Object, bool);

#[test]
fn the_risks_agree_with_the_eviction_api() {
    let own = |name: &str, allowed| budget("shop", name, of_app(name), allowed);
    let second = |name: &str, selector| budget("shop", &format!("{name}-too"), selector, 1);
    let lenient = |name| {
        own(name, 0)
            .with("/status/currentHealthy", json!(0))
            .with("/spec/unhealthyPodEvictionPolicy", json!("AlwaysAllow"))
    };
    let unready = |pod: Object| {
        pod.with(
            "/status/conditions",
            json!([{"type": "Ready", "status": "False"}]),
        )
    };
    let same = |pod| pod;
    let rows: [Row<'_>; 13] = [
        ("free", vec![own("free", 1)], &same, true),
        ("strict", vec![own("strict", 0)], &same, false),
        (
            "two",
            vec![own("two", 1), second("two", of_app("two"))],
            &same,
            false,
        ),
        (
            "two-unready",
            vec![
                lenient("two-unready"),
                second("two-unready", of_app("two-unready")),
            ],
            &unready,
            false,
        ),
        (
            "all",
            vec![
                own("all", 1).namespaced("office"),
                second("all", json!({})).namespaced("office"),
            ],
            &|pod| pod.namespaced("office"),
            false,
        ),
        (
            "outdated",
            vec![own("outdated", 1).with("/status/observedGeneration", json!(0))],
            &same,
            false,
        ),
        (
            "unknown",
            vec![own("unknown", 0)],
            &|pod| pod.with("/status/phase", json!("Unknown")),
            false,
        ),
        (
            "pending",
            vec![own("pending", 0)],
            &|pod| pod.with("/status/phase", json!("Pending")),
            true,
        ),
        (
            "no-condition",
            vec![lenient("no-condition")],
            &|pod| pod.with("/status/conditions", json!([])),
            true,
        ),
        ("allowed", vec![lenient("allowed")], &unready, true),
        ("ready", vec![lenient("ready")], &same, false),
        ("surplus", vec![own("surplus", 0)], &unready, true),
        (
            "needed",
            vec![own("needed", 0).with("/status/currentHealthy", json!(0))],
            &unready,
            false,
        ),
    ];
    // Each pod has a node of its name.
    let pods: Vec<Object> = rows
        .iter()
        .map(|(name, _, change, _)| change(app("shop", name, name)))
        .collect();
    let nodes = rows
        .iter()
        .map(|(name, ..)| node(name, "v1.34.0").label("pool", "old"));
    let budgets = rows.iter().flat_map(|(_, budgets, ..)| budgets.clone());
    let cluster = SINGLE.scenario(nodes.chain(budgets).chain(pods.clone()));
    let report = cluster.skew().args(CHECK).report();
    let risks = report.json["risks"].as_array().unwrap();
    for ((name, _, _, expected), pod) in rows.iter().zip(&pods) {
        let has_risk = risks.iter().any(|risk| risk["nodes"] == json!([name]));
        assert_eq!(
            (is_evicted(&cluster, pod), !has_risk),
            (*expected, *expected),
            "{name}"
        );
    }
    let both = "PodDisruptionBudgets two, two-too in shop select the same pod";
    assert!(
        risks
            .iter()
            .any(|risk| risk["title"].as_str().unwrap().starts_with(both)),
        "{risks:#?}"
    );
}

/// No controller runs here, so each budget gets the status that `failSafe` or `updatePdbStatus` of the controller writes.
#[test]
fn a_budget_that_counts_no_pod_is_a_risk_while_it_has_one() {
    let counting = |name: &str, spec: Value, reason: &str, healthy: u8| {
        let condition = json!({"type": "DisruptionAllowed", "status": "False", "reason": reason, "message": "",
                               "observedGeneration": 1, "lastTransitionTime": "2026-01-01T00:00:00Z"});
        budget(name, name, Value::Null, 0)
            .with("/spec", spec)
            .with("/spec/selector", of_app(name))
            .with(
                "/status",
                json!({"observedGeneration": 1, "disruptionsAllowed": 0, "currentHealthy": healthy,
                       "desiredHealthy": 0, "expectedPods": 0, "conditions": [condition]}),
            )
    };
    let rows = [
        ("train", json!({"maxUnavailable": 1}), "SyncFailed", 0, true),
        ("share", json!({"minAvailable": "50%"}), "SyncFailed", 0, true),
        (
            "ownerless",
            json!({"maxUnavailable": 1}),
            "InsufficientPods",
            1,
            true,
        ),
        ("whole", json!({"minAvailable": 1}), "InsufficientPods", 0, false),
    ];
    let objects = rows
        .iter()
        .map(|(name, spec, reason, healthy, _)| counting(name, spec.clone(), reason, *healthy));
    let mut cluster = SINGLE.scenario(nodes().into_iter().chain(objects));
    let check = |cluster: &Scenario<'_>| {
        let flags = ["--fail-on=never", "--fail-on-risk"];
        cluster.skew().args(CHECK).args(flags).report()
    };
    assert_eq!(check(&cluster).code, Some(0));
    for (name, .., is_uncounted) in rows {
        let pod = [app(name, name, "old-1")];
        cluster.add(pod.clone());
        assert!(!is_evicted(&cluster, &pod[0]), "{name}");
        let report = check(&cluster);
        assert_eq!(
            (report.code, budgets(&report)),
            (Some(2), vec![format!("{name}/{name}").as_str()])
        );
        let remedy = report.text("/risks/0/remediation");
        assert_eq!(remedy.contains("as a whole number"), is_uncounted, "{remedy}");

        let finished = json!({"status": {"phase": "Succeeded"}});
        cluster
            .api()
            .patch(&format!("{}/status", pod[0].path()), &finished);
        assert_eq!(check(&cluster).code, Some(0), "{name}");
    }
}

#[test]
fn a_budget_is_an_operators_only_if_its_selector_says_so_too() {
    let label = ("cnpg.io/cluster", "orders");
    let objects = [
        budget(
            "shop",
            "orders-primary",
            json!({"matchLabels": {label.0: label.1}}),
            0,
        ),
        app("shop", "orders-1", "old-1").label(label.0, label.1),
    ];
    let cluster = SINGLE.scenario(
        nodes()
            .into_iter()
            .chain(objects)
            .chain(strict("mysql-primary", "old-1")),
    );
    let report = cluster.skew().args(CHECK).report();
    assert_eq!(budgets(&report), ["shop/mysql-primary"]);
    assert!(
        report.text("/risks/1/title").contains("CloudNativePG primary"),
        "{:#}",
        report.json["risks"]
    );
}

#[test]
fn three_hundred_blocking_budgets_are_all_followed_with_one_list_for_each_namespace() {
    let place = |number: usize| {
        if number < 240 {
            "shop".to_owned()
        } else {
            format!("team-{number}")
        }
    };
    let many = (0..300).flat_map(|number| {
        let (namespace, name) = (place(number), format!("db-{number:03}"));
        [
            budget(&namespace, &name, of_app(&name), 0),
            app(&namespace, &name, "old-1"),
        ]
    });
    let cluster = SINGLE.scenario(nodes().into_iter().chain(many));
    let report = cluster.skew().args(CHECK).report();
    assert_eq!(
        (budgets(&report).len(), &report.json["notChecked"]),
        (300, &json!([]))
    );
    let log = cluster.skew().args(CHECK).arg("-v=6").run().stderr;
    let lists = |path: &str| log.lines().filter(|line| line.contains(path)).count();
    assert_eq!(
        (lists("/namespaces/shop/pods"), lists("labelSelector=app%3Ddb-")),
        (1, 60),
        "{log}"
    );
}

#[test]
fn a_refused_list_names_the_right_and_fails_the_gate_that_asked_for_it() {
    let user = "drain-blind";
    let rights = [
        grant(user, None, "", "nodes"),
        grant(user, None, "apps", "daemonsets"),
        grant(user, Some("kube-system"), "", "pods"),
        grant(user, Some("kube-system"), "coordination.k8s.io", "leases"),
    ];
    let mut cluster = SINGLE.scenario([nodes(), rights.concat(), strict("db", "old-1").to_vec()].concat());
    let kubeconfig = cluster.user(user);
    let check = || {
        Program::skew(&kubeconfig)
            .args(CHECK)
            .args(["--fail-on=never", "--fail-on-risk"])
            .report()
    };
    let skew = || Program::skew(&kubeconfig).args(CHECK);
    let is_refused = |report: &Report| {
        let warning = "Warning: drains not checked: cannot list ";
        assert!(skew().arg("-q").run().stderr.contains(warning));
        skew().args(["-q", "-w"]).start().until_stderr(warning);
        assert!(skew().run().stdout.contains("add-ons, drains"));
        let by_default = Program::skew(&kubeconfig)
            .args(&CHECK[..3])
            .arg("-orunbook")
            .run();
        assert!(!by_default.stderr.contains("drains"), "{}", by_default.stderr);
        assert_eq!(
            (report.code, report.gaps(), budgets(report)),
            (Some(2), vec![], vec![])
        );
        assert!(
            report
                .text("/notChecked/0/reason")
                .starts_with("drains not checked: cannot list ")
        );
        assert!(
            report
                .text("/notChecked/0/verify")
                .starts_with("kubectl get poddisruptionbudgets -A")
        );
        assert!(
            report
                .text("/notChecked/0/grant")
                .contains("--resource=pods,poddisruptionbudgets.policy "),
            "{:#}",
            report.json
        );
    };
    is_refused(&check());
    cluster.add(grant(user, None, "policy", "poddisruptionbudgets"));
    is_refused(&check());

    let shipped = std::fs::read_to_string(repository().join("plugin-manifest/rbac-drains.yaml")).unwrap();
    let role = Object::from_json(serde_saphyr::from_multiple::<Value>(&shipped).unwrap().remove(0));
    cluster.add([bind(user, &role), role]);
    let report = check();
    assert_eq!((report.code, budgets(&report)), (Some(2), vec!["shop/db"]));
    let ran = skew().run();
    assert!(!ran.stderr.contains("drains") && !ran.stdout.contains("add-ons, drains"));
}

#[test]
fn a_watch_notices_that_a_budget_allows_a_disruption_again() {
    let [budget, pod] = strict("db", "old-1");
    let status = format!("{}/status", budget.path());
    let cluster = SINGLE.scenario(nodes().into_iter().chain([budget, pod]));
    let mut watch = cluster.skew().args(CHECK).args(["-w", "-ojson"]).start();
    let risks = |documents: Vec<Value>| Some(documents.last()?["risks"].as_array()?.len());
    watch.until(|watch| risks(watch.documents()) == Some(1));
    cluster
        .api()
        .patch(&status, &json!({"status": {"disruptionsAllowed": 1}}));
    watch.until(|watch| risks(watch.documents()) == Some(0));
}

#[test]
fn what_is_gone_or_does_not_run_is_seen_live_and_its_commands_work() {
    let sign = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
    let mut objects = control_plane_node("cp-1", "v1.37.0");
    objects.retain(|it| it.name() != "kube-scheduler-cp-1");
    let etcd = pod("etcd-cp-1", "cp-1", "etcd", "registry.k8s.io/etcd:3.6.4-0");
    objects.extend([
        etcd.label("component", "etcd").static_pod().crash_looping(),
        node("w-1", "v1.37.0").cordoned(),
    ]);
    let cluster = SINGLE.scenario(
        objects
            .into_iter()
            .map(|it| it.annotation(sign, "192.0.2.1:6443")),
    );
    // With the small page, the pods are found by their labels.
    for flag in ["--chunk-size=0", "--chunk-size=1"] {
        let report = cluster.skew().args([flag]).report();
        let risks = report.json["risks"].as_array().unwrap().iter();
        assert_eq!(
            risks
                .map(|risk| risk["title"].as_str().unwrap())
                .collect::<Vec<_>>(),
            [
                "kube-scheduler is missing on cp-1",
                "etcd on cp-1 does not run (CrashLoopBackOff, 4 restarts)",
                "every worker is cordoned: w-1",
            ]
        );
    }
    let details = cluster.skew().args(["--details"]).run().success();
    for (command, shown) in [
        (
            "get pods -n kube-system --field-selector 'spec.nodeName=cp-1'",
            "etcd-cp-1",
        ),
        ("get nodes --field-selector spec.unschedulable=true", "w-1"),
    ] {
        assert!(details.contains(command), "{details}");
        let words = command.split(' ').map(|word| word.trim_matches('\''));
        assert!(cluster.kubectl().args(words).run().success().contains(shown));
    }
}

#[test]
fn the_manuals_command_for_a_stuck_drain_names_the_budget() {
    let mut lines = include_str!("../../../docs/troubleshooting.md").lines();
    let command = lines.find(|it| it.starts_with("kubectl skew") && it.contains("--check-drains"));
    let stuck = node("old-1", "v1.36.0").eks_pool("old").cordoned();
    let cluster = SINGLE.scenario([stuck].into_iter().chain(strict("db", "old-1")));
    let ran = cluster.skew().args(command.unwrap().split(' ').skip(2)).run();
    assert!(ran.stdout.contains("control plane 1.37"), "{}", ran.stdout);
    assert!(
        ran.stdout.contains("PodDisruptionBudget shop/db"),
        "{}",
        ran.stdout
    );
}
