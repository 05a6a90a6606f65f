//! Carries out plans on dumps, and runs the waits of their runbooks with the program itself.

use serde_json::Value;

use crate::runbook::support::clusters::{
    COMPUTE_TYPE, Cluster, EKS, KARPENTER, MANAGED, NODE_GROUP, Page, SELF_MANAGED, cluster, node, of, pool,
};

/// The blocks of a page without the connection, with each command on one line.
fn blocks(page: &Page) -> impl Iterator<Item = String> {
    let plain = |block: String| block.replace("\\\n", " ").replace(r#" --context "$CONTEXT""#, "");
    page.blocks().into_iter().map(plain)
}

fn is_gate(line: &str) -> bool {
    line.contains(" --preflight")
}

fn arguments(line: &str) -> Vec<String> {
    shlex::split(line.split(" &&").next().unwrap()).unwrap()
}

/// Whether this is the wait that stops a block which is pasted too early.
fn is_guard(line: &str) -> bool {
    line.contains(" --timeout 0")
}

fn commands(page: &Page, is_such: fn(&str) -> bool) -> Vec<Vec<String>> {
    let blocks: String = blocks(page).collect();
    let lines = blocks
        .lines()
        .filter_map(|line| line.strip_prefix("kubectl skew "));
    lines.filter(|line| is_such(line)).map(arguments).collect()
}

/// The arguments of the gates of a page. On kubeadm two blocks of a step begin with the same one, which counts once.
pub(crate) fn gates(page: &Page) -> Vec<Vec<String>> {
    let mut gates = commands(page, is_gate);
    gates.dedup();
    gates
}

pub(crate) fn guards(page: &Page) -> Vec<Vec<String>> {
    commands(page, is_guard)
}

/// The arguments of the waits of a step, with the loops unrolled: the checks of other hosts, and the waits for changes.
pub(crate) fn waits(step: &Page) -> [Vec<Vec<String>>; 2] {
    let mut waits = [Vec::new(), Vec::new()];
    for block in blocks(step) {
        let lines = block.split_inclusive('\n');
        let block: String = lines.filter(|line| !is_gate(line) && !is_guard(line)).collect();
        let hosts = block
            .split_once("for node in ")
            .map(|(_, rest)| rest.split_once(';').unwrap().0);
        for line in block
            .lines()
            .filter_map(|line| line.trim().strip_prefix("kubectl skew "))
        {
            for host in hosts.unwrap_or("-").split_whitespace() {
                let line = line.replace("$node", host);
                // Of the other blocks that begin with a wait for a host, one uncordons it and one takes it back.
                let is_check = line.split(' ').nth(1).unwrap().contains("node/cp-")
                    && !line.contains("--rollback")
                    && !block.contains(&format!("{line}\nkubectl uncordon"))
                    && block.contains(&format!("?}}\" &&\nkubectl skew {line}"));
                waits[usize::from(!is_check)].push(arguments(&line));
            }
        }
    }
    waits
}

pub(crate) fn holds(cluster: &Cluster, wait: &[String]) -> bool {
    let ran = cluster.run(wait.iter().map(String::as_str));
    std::assert_matches!(ran.status.code(), Some(0 | 2), "{wait:?}: {ran:?}");
    ran.status.success()
}

/// The cluster after a step of its plan. With `renames` a node that moves is replaced, and its MachineSet too.
fn after(mut cluster: Cluster, step: &Value, renames: bool) -> Cluster {
    let to = step["to"].as_str().unwrap();
    let moved = |version: &str| {
        let suffix = version.find(['-', '+']).map_or("", |at| &version[at..]);
        format!("v{to}.9{suffix}")
    };
    if step["kind"] == "hop" {
        cluster.server = moved(&cluster.server);
    }
    if let Some((_, image)) = cluster
        .kube_proxy
        .as_mut()
        .filter(|_| step["workload"].is_string())
    {
        *image = format!("registry.k8s.io/kube-proxy:v{to}.9");
    }
    let names = step["nodes"].as_array().unwrap();
    for node in cluster.nodes.iter_mut().filter(|_| step["kind"] != "kubeProxy") {
        if names
            .iter()
            .any(|name| name == node.name.split('.').next().unwrap())
        {
            node.version = moved(&node.version);
            if renames {
                node.name = format!("{}.{to}", node.name);
                let annotations = &mut node.json["metadata"]["annotations"];
                if annotations["cluster.x-k8s.io/owner-kind"] == "MachineSet" {
                    let owner = &mut annotations["cluster.x-k8s.io/owner-name"];
                    let (deployment, _) = owner.as_str().unwrap().rsplit_once('-').unwrap();
                    *owner = format!("{deployment}-s{}", &to[2..]).into();
                }
            }
        }
    }
    cluster
}

#[track_caller]
fn follow(start: &Cluster, words: &str, renames: bool) {
    let (plan, page) = (start.plan(words), start.runbook(words));
    let (mut cluster, mut done) = (start.clone(), Vec::new());
    assert!(!page.steps().is_empty(), "{}", page.0);
    for (step, printed) in plan["steps"].as_array().unwrap().iter().zip(page.steps()) {
        let [_, mut waits] = waits(&printed);
        assert!(!waits.is_empty(), "{}", printed.0);
        assert!(
            gates(&printed)
                .iter()
                .all(|gate| holds(&cluster, gate) != page.0.contains("Fix the missing data")),
            "{}",
            page.0
        );
        // The other guards are for a host that this step upgrades first.
        let (for_earlier_steps, for_this_step): (Vec<_>, Vec<_>) = guards(&printed)
            .into_iter()
            .partition(|guard| guard.iter().any(|it| it.starts_with("kube-apiserver=")));
        assert!(
            for_earlier_steps.iter().all(|guard| holds(&cluster, guard)),
            "{}",
            page.0
        );
        waits.extend(for_this_step);
        for wait in &waits {
            assert!(
                !holds(&cluster, wait),
                "{wait:?} holds before its step:\n{}",
                page.0
            );
        }
        cluster = after(cluster, step, renames);
        for wait in &waits {
            assert!(
                holds(&cluster, wait),
                "{wait:?} fails after its step:\n{}",
                page.0
            );
        }
        done.extend(waits);
    }
    for wait in &done {
        assert!(holds(&cluster, wait), "{wait:?} fails at the end:\n{}", page.0);
    }
}

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn waits_for_hosts_fail_before_their_step_and_hold_from_then_on() {
    for platform in ["kubeadm", "rke2", "unknown"] {
        follow(&of(platform), FINISH, false);
    }
    follow(&of("unknown"), "--rollback", false);
}

#[test]
fn waits_for_pools_hold_although_the_nodes_are_replaced() {
    for platform in ["eks", "gke", "fargate", "kops", "oke"] {
        follow(&of(platform), FINISH, true);
    }
    follow(&of("eks"), "--rollback", true);
}

#[test]
fn waits_hold_although_a_machine_set_is_replaced_twice() {
    let gpu = node("g-1", "v1.34.3").owned("MachineSet", "prod-md-0-gpu-abcde");
    follow(&of("cluster-api").with([gpu]), "--target 1.38", true);
}

#[test]
fn a_wait_for_a_part_of_a_pool_does_not_wait_for_the_rest() {
    let spot = |name, version| node(name, version).label(KARPENTER, "spot");
    let partly = cluster(EKS, [spot("a", "v1.31.1"), spot("b", "v1.33.1")]);
    let step = partly.runbook("--target 1.35").step(1);
    step.has("wait pool/spot=1.33").has("The wait asks only for 1.33");
    of("eks").runbook(FINISH).lacks("The wait asks only for");
    follow(&partly, "--target 1.35", true);
    let without_pool = cluster(EKS, [node("a", "v1.32.1")]).with(pool(NODE_GROUP, "old", 1, "v1.31.1"));
    follow(&without_pool, "--target 1.36", true);
    follow(&partly.with([spot("unread", "")]), "--target 1.35", true);
}

#[test]
fn a_wait_for_a_pool_leaves_out_fargate_nodes_of_mixed_age() {
    let fargate = |name, version| node(name, version).label(COMPUTE_TYPE, "fargate");
    let mixed = cluster("v1.33.1-eks-113cf36", pool(NODE_GROUP, "old", 2, "v1.30.1")).with([
        fargate("fargate-ip-1", "v1.30.1"),
        fargate("fargate-ip-2", "v1.33.1"),
    ]);
    let page = mixed.runbook("--target 1.34");
    let checkbox = page.0.split("\n- [ ] ").find(|it| it.starts_with("**Pool old"));
    let [_, waits] = waits(&Page(checkbox.unwrap().to_owned()));
    let mut done = mixed.clone();
    for node in &mut done.nodes[..2] {
        node.version = "v1.33.1".to_owned();
    }
    assert!(!holds(&mixed, &waits[0]) && holds(&done, &waits[0]), "{}", page.0);
}

#[test]
fn a_wait_that_can_hold_before_its_step_says_so() {
    let warning = "may end too early";
    let spot = cluster(EKS, pool(KARPENTER, "spot", 30, "v1.33.1"));
    let rollout = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&rollout, &spot.nodes[0].name).unwrap();
    let words = format!("--target 1.35 --rollout-file {}", rollout.path().display());
    spot.runbook(&words).has(warning);
    spot.runbook(FINISH).lacks(warning);
}

#[test]
fn no_wait_asks_for_a_patch_of_kube_proxy_that_no_step_installs() {
    let image = |release: &str| format!("registry.k8s.io/kube-proxy:v{release}");
    let carriers = [
        "kubespray",
        "kubeadm",
        "cluster-api",
        "eks-anywhere",
        "talos",
        "aks",
        "aks-auto",
        "doks",
        "lke",
    ];
    let mut checked = 0;
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        for (name, minor) in [
            ("kube-proxy", "1.34"),
            ("kube-proxy", "1.35"),
            ("kube-proxy-windows", "1.35"),
        ] {
            let mut cluster = of(platform);
            cluster.kube_proxy = Some((name.to_owned(), image("1.34.1")));
            let words = format!("--target {minor}.9 --finish-nodes");
            let page = cluster.runbook(&words);
            let patched = |version: &str| version.replace("1.34.3", &format!("{minor}.9"));
            cluster.server = patched(&cluster.server);
            cluster
                .nodes
                .iter_mut()
                .for_each(|node| node.version = patched(&node.version));
            // An add-on stays at the vendor's patch. What the platform updates with the control plane gets the typed one.
            cluster.kube_proxy = Some((name.to_owned(), image(&format!("{minor}.1"))));
            if name == "kube-proxy" && carriers.contains(&platform) || platform == "k0s" {
                cluster.kube_proxy = Some((name.to_owned(), image(&format!("{minor}.9"))));
            }
            let is_of_proxies =
                |word: &String| word.starts_with("kube-proxy") || word.starts_with("daemonset/");
            let conditions = waits(&page)
                .into_iter()
                .flatten()
                .filter(|words| words[0] == "wait")
                .flatten();
            for condition in conditions.filter(is_of_proxies) {
                assert!(
                    holds(&cluster, &["wait".to_owned(), condition.clone()]),
                    "{platform} {words}: {condition}"
                );
                checked += 1;
            }
        }
    }
    assert!(checked > 60, "{checked}");
}

#[test]
fn a_wait_names_no_node_that_its_provider_may_replace() {
    let spot = cluster(EKS, pool(KARPENTER, "spot", 3, "v1.33.1"));
    let rollout = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&rollout, "spot-1").unwrap();
    let page = spot.runbook(&format!(
        "--target 1.35 --rollout-file {}",
        rollout.path().display()
    ));
    page.has("wait pool/spot=").lacks("node/");
}

#[test]
fn a_wait_leaves_out_a_not_ready_node_that_stays() {
    let mut down = node("db-1", EKS).label(NODE_GROUP, "db");
    down.json["status"]["conditions"] = serde_json::json!([{"type": "Ready", "status": "False"}]);
    let page = cluster(EKS, [node("old-1", "v1.31.1-eks-1"), down]).runbook("--target 1.35");
    page.step(1).has("wait nodes=1.34 --exclude pool/db");
}
