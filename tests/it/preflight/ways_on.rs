//! Each way on that STOP prints is followed, and its cause is then gone. `risks` and `refusal` follow the printed waivers.

use serde_json::Value;

use super::risks::{answer, kubeadm_at, of};
use crate::cli::risks::Dump;
use crate::runbook::support::clusters::Page;
use crate::support::objects::{Object, control_plane_pod, kube_proxy, kube_proxy_image, node};

const RUNS: &str = "v1.35.6";
const BEHIND: &str = "v1.34.1";
const ASK: &str = "-t 1.36";
const FEWEST: &str = "--finish-nodes=false";
const STALL: &str = "can stall the update of kube-proxy";

/// Three hosts of kubeadm with these workers, each with a kube-proxy.
pub(super) fn kubeadm_with(workers: impl IntoIterator<Item = Object>) -> Dump {
    let proxied = workers
        .into_iter()
        .flat_map(|it| [kube_proxy(it.name(), RUNS), it]);
    of(
        RUNS,
        kubeadm_at(RUNS, "3.6.6", |it| it).into_iter().chain(proxied),
    )
}

pub(super) fn workers(pool: &str, count: usize, version: &str) -> Vec<Object> {
    let worker = |number| node(&format!("{pool}-{number}"), version).label("pool", pool);
    (1..=count).map(worker).collect()
}

/// Takes the version from the image of a pod of the control plane, other than etcd.
pub(super) fn with_only_digest(object: Object) -> Object {
    match object.name().split_once("-cp-") {
        Some((own, _)) if own.starts_with("kube-") => {
            let image = format!("registry.k8s.io/{own}@sha256:{:064x}", own.len());
            object.with("/spec/containers/0/image", image.into())
        }
        _ => object,
    }
}

/// The text of STOP, in one line.
pub(super) fn stop(dump: &Dump, flags: &str) -> Page {
    let ran = dump.run(&format!("{flags} --preflight"));
    ran.ends(2);
    Page(ran.stdout.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// The flags after the last "To go on …:" of a text.
fn way_on(text: &Page) -> Option<String> {
    let (_, flags) = text.0.rsplit_once("To go on with")?.1.split_once(": ")?;
    let mut words = flags.split_whitespace();
    let mut found = Vec::new();
    while let Some(flag) = words.next().filter(|it| it.starts_with("--")) {
        found.push(flag);
        found.extend(
            ["--exclude", "--assume"]
                .contains(&flag)
                .then(|| words.next().unwrap()),
        );
    }
    Some(found.join(" "))
}

#[test]
fn up_to_three_workers_that_may_stay_are_excluded_and_more_get_the_smaller_plan() {
    for (count, expected) in [
        (1, "--exclude node/web-1"),
        (
            3,
            "--exclude node/web-1 --exclude node/web-2 --exclude node/web-3",
        ),
        (4, FEWEST),
    ] {
        let dump = kubeadm_with(workers("web", count, BEHIND));
        let text = stop(&dump, ASK);
        text.has("must be replaced").lacks(STALL);
        assert_eq!(way_on(&text).unwrap(), expected);
        assert_eq!(answer(&dump, &format!("{ASK} {expected}")), "GO");
    }
}

#[test]
fn a_worker_that_is_not_ready_keeps_the_warning_about_kube_proxy() {
    let dump = kubeadm_with([node("web-1", BEHIND).switched_off(), node("web-2", RUNS)]);
    let text = stop(&dump, ASK);
    text.has("It is NotReady, so repair it first").has(STALL);
    assert_eq!(answer(&dump, &format!("{ASK} {}", way_on(&text).unwrap())), "GO");
}

#[test]
fn a_control_plane_node_is_neither_excluded_nor_said_to_be_replaced() {
    let mut hosts = kubeadm_at(RUNS, "3.6.6", |it| it);
    hosts[0] = node("cp-1", BEHIND).control_plane();
    let dump = of(RUNS, hosts);
    let text = stop(&dump, ASK);
    text.has("upgrade node cp-1 first").lacks("replaced");
    assert_eq!(way_on(&text).unwrap(), FEWEST);
    assert_eq!(answer(&dump, &format!("{ASK} {FEWEST}")), "GO");
}

#[test]
fn a_blocker_has_no_way_on() {
    let dump = kubeadm_with([node("old", "v1.32.1"), node("web", BEHIND)]);
    assert_eq!(way_on(&stop(&dump, ASK)), None);
}

#[test]
fn no_way_on_brings_a_new_cause() {
    // Without its only worker, this cluster has no node to check.
    let eks = "v1.35.2-eks-1";
    let dump = of(eks, [node("web-1", "v1.34.1-eks-1").eks_pool("web")]);
    stop(&dump, "-t 1.36 --lockstep")
        .has("--finish-nodes=false, without --lockstep")
        .lacks("--exclude")
        .lacks("out of policy");
    assert_eq!(answer(&dump, &format!("{ASK} {FEWEST}")), "GO");
    // kubeadm 1.28 refuses a kubelet of 1.26, which only the default plan upgrades first.
    let old = "v1.27.3";
    let hosts = kubeadm_at(old, "3.5.9", |it| it).into_iter();
    let dump = of(old, hosts.chain([node("web-1", "v1.26.1")]));
    assert_eq!(way_on(&stop(&dump, "-t 1.28 --policy upstream")), None);
}

#[test]
fn missing_data_keeps_its_command_and_gets_the_narrowest_flag() {
    let digest = kube_proxy_image("a", &format!("registry.k8s.io/kube-proxy@sha256:{:064x}", 7));
    let dump = of(RUNS, [node("a", RUNS), digest]);
    let text = stop(&dump, ASK);
    text.has("kubectl exec pod/kube-proxy-a");
    let assumption = way_on(&text).unwrap().replace("1.NN", "1.35");
    assert_eq!(answer(&dump, &format!("{ASK} {assumption}")), "GO");

    let nodes = serde_json::json!({"apiVersion": "v1", "kind": "List", "items": [node("a", RUNS).json]});
    dump.write("dump.json", &nodes.to_string());
    let flags = format!("{ASK} --server-version 1.35");
    let text = stop(&dump, &flags);
    text.has("kubectl get pods -n kube-system -o json > pods.json");
    assert_eq!(
        answer(&dump, &format!("{flags} {}", way_on(&text).unwrap())),
        "GO"
    );
}

#[test]
fn a_waiver_with_the_key_that_stop_names_ends_the_cause() {
    let mut down = kubeadm_at(RUNS, "3.6.6", Object::crash_looping);
    down.push(node("dead", RUNS).switched_off());
    let mut ahead = kubeadm_at(RUNS, "3.6.6", |it| it);
    ahead.retain(|it| it.name() != "kube-scheduler-cp-1");
    ahead.push(control_plane_pod("kube-scheduler", "cp-1", "v1.36.1"));
    for (objects, flags, causes) in [(down, "-t 1.36 --fail-on-risk", 2), (ahead, ASK, 1)] {
        let dump = of(RUNS, objects);
        let text = stop(&dump, flags);
        let keys = text
            .0
            .split(" accept ")
            .skip(1)
            .map(|it| it.split(' ').next().unwrap());
        let waivers: Vec<String> = keys
            .map(|key| format!("- {{key: {key}, until: 2999-01-01}}\n"))
            .collect();
        assert_eq!(waivers.len(), causes, "{}", text.0);
        let file = dump.write("waivers.yaml", &waivers.concat());
        assert_eq!(answer(&dump, &format!("{flags} --accept {file}")), "GO");
    }
}

#[test]
fn a_refused_patch_names_the_run_that_plans_the_old_kubelets() {
    let (dump, patch) = (kubeadm_with([node("old", "v1.31.1")]), "-t 1.35.9");
    let run = "--target 1.35 --allow-reached";
    stop(&dump, patch).has(&format!("{run} -o runbook"));
    Page(dump.run(&format!("{patch} -o runbook")).stdout)
        .has(run)
        .lacks("Ask again once");
    assert_eq!(
        dump.report(run)["plan"]["steps"][0]["nodes"],
        Value::from(["old"])
    );
    let allowed = kubeadm_with([node("old", BEHIND)]);
    Page(allowed.run(&format!("{patch} -o runbook")).stdout)
        .has("Ask again once")
        .lacks(run);
}

#[test]
fn not_done_offers_to_exclude_the_last_workers_only_if_waivers_accept_them_all() {
    let dump = kubeadm_with([
        node("a", BEHIND).switched_off(),
        node("b", BEHIND).switched_off(),
        node("c", RUNS),
    ]);
    for (accepted, expected) in [("a, b", Some("--exclude node/a --exclude node/b")), ("a", None)] {
        let waiver = format!("- {{key: node/not-ready, nodes: [{accepted}], until: 2999-01-01}}");
        let flags = format!(
            "-t 1.35 --verify -q --accept {}",
            dump.write("waiver.yaml", &waiver)
        );
        let ran = dump.run(&flags);
        ran.ends(2);
        assert_eq!(way_on(&Page(ran.stdout)).as_deref(), expected);
        if let Some(way) = expected {
            dump.run(&format!("{flags} {way}")).ends(0);
        }
    }
}

fn aks_with(old: &str) -> Dump {
    let pooled =
        |(pool, version)| node(&format!("{pool}-1"), version).label("kubernetes.azure.com/agentpool", pool);
    of("v1.33.7", [("old", old), ("web", "v1.33.7")].map(pooled))
}

#[test]
fn a_kubelet_that_an_accepted_skip_leaves_too_old_gets_no_waiver() {
    let dump = aks_with("v1.31.9");
    let skip = dump.write(
        "skip.yaml",
        "- {key: version-skew/upgrade-path, until: 2999-01-01}",
    );
    stop(&dump, &format!("-t 1.35 --accept {skip}"))
        .has("Upgrade it to 1.33 first, or go one minor version only: --target 1.34")
        .lacks("waiver")
        .lacks("runbook");
    stop(&dump, &format!("-t 1.37 --accept {skip}"))
        .has("too old as well. Go one minor version only: --target 1.34")
        .lacks("waiver");
    assert_eq!(
        answer(&aks_with("v1.33.7"), &format!("-t 1.35 --accept {skip}")),
        "GO"
    );
}

#[test]
fn only_aks_names_the_waiver_for_a_skip() {
    stop(&aks_with("v1.33.7"), "-t 1.35")
        .has("if 'az aks get-upgrades' offers it: accept version-skew/upgrade-path with a waiver");
    stop(&kubeadm_with([]), "-t 1.37").lacks("waiver");
}

#[test]
fn the_waiver_for_karpenter_holds_for_nodes_with_new_names() {
    let runs = "v1.32.3-eks-1";
    let with = |name| {
        let own = node(name, runs).label("karpenter.sh/nodepool", "spot");
        of(
            runs,
            [own.with("/status/nodeInfo/osImage", "Amazon Linux 2".into())],
        )
    };
    let (dump, later) = (with("ip-1"), with("ip-2"));
    let text = dump.run("-t 1.33 --preflight").stdout;
    let printed = text
        .lines()
        .find(|it| it.contains("- {key: node-image/last-minor, pool: \"spot\""));
    let file = later.write("waiver.yaml", printed.expect(&text));
    assert_eq!(answer(&later, &format!("-t 1.33 --accept {file}")), "GO");
}

#[test]
fn each_component_with_only_digests_gets_its_flag() {
    let dump = of(
        RUNS,
        kubeadm_at(RUNS, "3.6.6", |it| it)
            .into_iter()
            .map(with_only_digest),
    );
    let flags = way_on(&stop(&dump, ASK)).unwrap();
    assert_eq!(flags.matches("--assume").count(), 4, "{flags}");
    assert_eq!(
        answer(&dump, &format!("{ASK} {}", flags.replace("NN", "35"))),
        "GO"
    );
}

#[test]
fn a_node_that_is_being_deleted_needs_no_repair() {
    let wait = "is being deleted, and needs no repair. Wait until it is gone.";
    let host = || node("cp-4", RUNS).control_plane().switched_off();
    let old = || node("old", "v1.32.1").switched_off();
    for (own, flags) in [(host(), ""), (old(), ""), (old(), "--exclude node/old")] {
        let flags = format!("{ASK} {flags}");
        stop(&kubeadm_with([own.clone()]), &flags).lacks("deleted");
        let text = stop(&kubeadm_with([own.terminating()]), &flags);
        text.has(&format!("It {wait}"))
            .lacks("waiver")
            .lacks("repair it")
            .lacks("runbook");
    }
    Page(
        kubeadm_with([host().terminating()])
            .run(&format!("{ASK} -o runbook"))
            .stdout,
    )
    .has(wait);
    let beside = kubeadm_with([old().terminating(), node("stays", "v1.32.1").switched_off()]);
    stop(&beside, ASK)
        .has("Repair stays, which")
        .has(&format!("But old {wait}"));
}
