//! No format promises more than the runbook of the same cluster.

use std::collections::BTreeSet;

use regex_lite::Regex;
use scraper::{Html, Selector};
use serde_json::{Value, json};

use crate::cli::command::skew;
use crate::runbook::support::clusters::{
    Cluster, EKS, KARPENTER, MANAGED, NODE_GROUP, Page, SELF_MANAGED, all_runbooks, cluster, node, of, pool,
    run,
};

const SCOPE: &str = "Only version skew is checked. Not checked: removed APIs, webhooks, add-ons";
const CONDITION: &str = "if your platform offers a rollback";

fn select(html: &str, selector: &str) -> Vec<String> {
    let (page, selector) = (Html::parse_document(html), Selector::parse(selector).unwrap());
    page.select(&selector).map(|it| it.text().collect()).collect()
}

/// The table, `--details`, Markdown, and the text of the HTML.
fn views(cluster: &Cluster, words: &str) -> [Page; 4] {
    [
        cluster.printed(words, "table"),
        cluster.printed(&format!("{words} --details"), "table"),
        cluster.printed(words, "markdown"),
        select(&cluster.printed(words, "html"), "main").concat(),
    ]
    .map(Page)
}

fn found(pattern: &str, page: &Page) -> Vec<String> {
    let (pattern, text) = (Regex::new(pattern).unwrap(), page.joined());
    pattern
        .find_iter(&text)
        .map(|it| it.as_str().to_owned())
        .collect()
}

/// One node of the node group must go first, and three nodes may follow the control plane.
fn mixed_eks() -> Cluster {
    let old = node("a-3", "v1.31.1-eks-113cf36").label(NODE_GROUP, "a");
    of("eks").with([old]).with(pool(KARPENTER, "spot", 3, EKS))
}

#[test]
fn the_formats_agree_on_every_platform() {
    let more = r"up to \d+ more node \w+ in the same pools|may replace \d+ nodes?";
    let costs = r"can be rolled back( \(if your platform)?|may be final";
    let platforms = MANAGED
        .into_iter()
        .chain(SELF_MANAGED)
        .chain(["minikube", "kind"]);
    for cluster in platforms.map(of).chain([mixed_eks()]) {
        for words in ["-t 1.35", "-t 1.38", "-t 1.34.9 --finish-nodes", "--rollback"] {
            let (runbook, all) = (cluster.runbook(words), views(&cluster, words));
            let [_, details, markdown, html] = &all;
            for view in &all {
                assert_eq!(found(more, view), found(more, &runbook), "{}", view.0);
                assert_eq!(found("Not checked: removed APIs", view).len(), 1, "{}", view.0);
                if runbook.joined().contains("may replace") {
                    view.lacks("nodes stay older");
                    let older = found(r"\S+ still run older", &runbook);
                    assert!(older.iter().all(|it| it.starts_with("may ")), "{}", runbook.0);
                }
            }
            markdown.has_in_order(&[SCOPE, "prod.json", "### Pools"]);
            html.has_in_order(&[SCOPE, "prod.json", "Pools"]);
            for view in [details, html] {
                view.lacks("**").lacks("](");
                assert_eq!(found(costs, view), found(costs, &runbook), "{}", view.0);
                let terms = runbook
                    .0
                    .split_once("\n## Rollback")
                    .filter(|_| !found(costs, view).is_empty());
                for term in terms.iter().flat_map(|it| it.1.split("\n- ").skip(1)) {
                    assert_eq!(
                        view.joined().matches(term.trim()).count(),
                        1,
                        "{term}: {}",
                        view.0
                    );
                }
            }
        }
    }
}

#[test]
fn each_item_before_the_steps_is_an_instruction() {
    let mut openings = BTreeSet::new();
    for (_, page) in all_runbooks() {
        let lists = page
            .0
            .split("\n## ")
            .filter(|it| it.starts_with("Before you start"));
        openings.extend(lists.flat_map(|list| list.split("- [ ] ").skip(1)));
    }
    assert!(openings.len() > 30);
    let instruction = Regex::new(r"^\*\*(Check|Back up|If|Keep|Open|Pause|Set|Try) ").unwrap();
    // What was observed.
    let statement = Regex::new(r"^(Not assessed|Drains not checked|K0s controllers|\*\*Risk)").unwrap();
    openings.retain(|it| !instruction.is_match(it) && !statement.is_match(it));
    assert!(openings.is_empty(), "{openings:#?}");
}

#[test]
fn only_nodes_that_may_move_too_are_counted_and_may_stay() {
    for view in views(&mixed_eks(), "-t 1.35") {
        view.has("up to 2 more node upgrades in the same pools")
            .has("Karpenter may replace 3 nodes after the control plane upgrade")
            .has("All 6 nodes may stay older");
    }
    views(&of("karpenter"), "-t 1.35")[0]
        .lacks("PLAN")
        .has("Karpenter may replace 2 nodes");
    for view in &views(&of("eks"), "-t 1.35")[1..] {
        view.lacks("more node").has("All 2 nodes stay older");
    }
}

#[test]
fn a_rollback_has_its_terms_or_its_condition() {
    let details = |platform| Page(of(platform).printed("-t 1.36 --details", "table"));
    details("eks").has("within 7 days").lacks(CONDITION);
    details("unknown").has(CONDITION);
    for view in views(&of("eks"), "--rollback") {
        view.has("within 7 days");
    }
    Page(of("aks").printed("--rollback", "table"))
        .has("does not offer")
        .lacks("within 7 days");
    details("aks").lacks("within 7 days").lacks(CONDITION);
}

#[cfg(feature = "tui")]
#[test]
fn the_full_screen_says_the_same() {
    use crate::support::view::{of_dump, open, press, seen};
    let details = |cluster: &Cluster, target, step| {
        let (version, size) = (
            json!({"serverVersion": {"gitVersion": cluster.server}}),
            (80, 200),
        );
        let mut app = open(
            of_dump(format!("{}\n{version}\n", cluster.dump())),
            Some(target),
            size,
        );
        press(&mut app, &[&["3"], &vec!["Down"; step][..], &["Enter"]].concat());
        Page(seen(&mut app, size))
    };
    details(&mixed_eks(), "1.35", 0)
        .has("up to 2 more")
        .has("Karpenter may replace 3 nodes")
        .has("may still run older");
    details(&of("eks"), "1.35", 1)
        .has("can be rolled back")
        .has("within 7 days");
    details(&of("unknown"), "1.35", 1).has(CONDITION);
    details(&of("kind"), "1.35", 1).has("is lost.").lacks("**");
    details(&of("rke2"), "1.35", 1).has("failurePolicy (https://docs.rke2.io/add-ons/helm).");
    details(&of("karpenter"), "1.35", 1)
        .has("https://docs.aws.amazon.com/eks/latest/userguide/update-cluster.html");
    details(&of("gke"), "1.35", 1)
        .has("https://cloud.google.com/kubernetes-engine/docs/how-to/upgrading-a-cluster");
}

#[test]
fn a_document_has_the_time_of_a_dump_and_a_list_of_clusters_has_its_date() {
    let mut dump = of("eks").dump();
    let mut items = dump["items"].as_array_mut().unwrap().iter_mut();
    let node = items.find(|it| it["kind"] == "Node").unwrap();
    node["status"]["conditions"][0]["lastHeartbeatTime"] = json!("2026-11-03T11:30:00+02:00");
    let shown = |words: &str| Page(String::from_utf8(run(&dump, EKS, words.split(' ')).stdout).unwrap());
    for format in ["html", "markdown", "runbook"] {
        shown(&format!("-t next -o {format}"))
            .has("taken 2026-11-03 09:30 UTC")
            .lacks(" ago");
        Page(skew(["demo", "-o", format]).stdout).lacks(" UTC");
    }
    shown("-t next").has(" ago").lacks(" UTC");
    for format in ["html", "markdown"] {
        shown(&format!("--each -t next -o {format}"))
            .has_in_order(&[SCOPE, "prod.json", "2026-11-03"])
            .lacks(" ago");
    }
}

#[test]
fn a_name_with_markup_stays_text() {
    for name in ["**b** `c` [l](https://evil.example)", "a_b_c__d__e"] {
        let cluster = of("eks").with([
            node("old", "v1.31.1").label(NODE_GROUP, name),
            node("spot", EKS).label(KARPENTER, name),
        ]);
        let [_, details, _, html] = views(&cluster, "-t 1.35");
        details.has(&format!("pool {name} run")).lacks("l (https");
        html.has(&format!("pool {name}"));
        let marked = select(&cluster.printed("-t 1.35", "html"), "a, b, code, em, i");
        assert!(marked.iter().all(|it| it.len() > 1), "{marked:?}");
    }
}

#[test]
fn a_narrow_terminal_gets_whole_links_and_bold_text() {
    use kubectl_skew::{Format, Options, Snapshot, Style, judge};
    let options = Options::new().target("1.35".parse().unwrap());
    let dump = of("kubeadm").dump().to_string();
    let report = judge(
        Snapshot::from_reader(dump.as_bytes(), &options).unwrap(),
        &options,
    )
    .unwrap();
    let style = Style {
        details: true,
        color: true,
        width: Some(60),
        ..Style::default()
    };
    let mut text = Vec::new();
    report.write_styled(Format::Table, &style, &mut text).unwrap();
    Page(String::from_utf8(text).unwrap())
        .has("feature gates (https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/)")
        .has("\u{1b}[1mVerify the whole cluster.\u{1b}[0m");
}

#[test]
fn without_clean_up_only_a_failed_verify_has_the_lists_and_a_notification() {
    let cluster = of("eks").with(pool(NODE_GROUP, "old", 1, "v1.33.1-eks-113cf36"));
    for (words, fails) in [
        ("-t 1.34 --verify", false),
        ("-t 1.34 --verify --finish-nodes", true),
    ] {
        let sections = select(&cluster.printed(words, "html"), "h2").concat();
        assert_eq!(
            ["Before you start", "Afterwards"].map(|it| sections.contains(it)),
            [fails; 2]
        );
        let log: Value = serde_json::from_str(&cluster.printed(words, "sarif")).unwrap();
        let notifications = log["runs"][0]["invocations"][0]["toolExecutionNotifications"].to_string();
        assert_eq!(notifications.contains("DONE"), fails, "{notifications}");
    }
}

#[test]
fn a_passed_verify_keeps_the_clean_up_and_the_variables_that_it_uses() {
    let cordoned = of("kubeadm").with([node("w-3", "v1.34.3").cordoned()]);
    for (cluster, flag, task, has_variable) in [
        (of("eks"), " --rollback", "then resume them", false),
        (of("gke"), "", "maintenance exclusion", false),
        (cordoned, "", "kubectl uncordon w-3", true),
    ] {
        let [table, details, _, html] = views(&cluster, &format!("-t 1.34 --verify{flag}"));
        assert!(table.lacks(task).0.starts_with("DONE"), "{}", table.0);
        for page in [details, html] {
            page.has(task).lacks("Verify the whole cluster");
            assert_eq!(page.0.contains("kubeconfig context"), has_variable);
        }
    }
}

#[test]
fn what_no_step_can_mend_is_named_after_the_plan() {
    // The node group goes up as a whole, and one of its nodes is too new for that.
    let group = [("a-1", "v1.31.1-eks-113cf36"), ("a-2", "v1.35.1-eks-113cf36")];
    let nodes = group.map(|(name, version)| node(name, version).label(NODE_GROUP, "a"));
    let eks = cluster(EKS, nodes).proxied("registry.k8s.io/kube-proxy:v1.32.1");
    let words = "-t 1.35 --lockstep";
    let what =
        "kubelet newer than the oldest kube-apiserver (version-skew/kubelet-newer-than-apiserver): a-2";
    for view in views(&eks, words) {
        view.has(&format!("Still out of policy afterwards: {what}"));
    }
    eks.runbook(words)
        .has_in_order(&["## Afterwards", &format!("Still out of policy: {what}.")]);
    of("eks").runbook(words).lacks("Still out of policy");
}

#[test]
fn a_step_names_the_nodes_whose_runtime_it_outgrows() {
    let nodes = [("old", "containerd://1.5.9"), ("new", "containerd://1.6.20")].map(|(name, runtime)| {
        let mut node = node(name, "v1.25.9");
        node.json["status"]["nodeInfo"]["containerRuntimeVersion"] = runtime.into();
        node
    });
    let details = cluster("v1.25.9", nodes).printed("-t 1.26 --finish-nodes --details", "table");
    Page(details)
        .has("note containerd, from kubelet 1.26 on CRI v1 is needed, which containerd has from 1.6: old");
}

#[test]
fn ready_names_the_step_that_keeps_a_kubelet_near_its_kube_proxy() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let policy = "name: a\nlimits: [{component: kube-proxy, reference: kubelet, older: 1}]\n";
    std::fs::write(&file, policy).unwrap();
    // LKE updates kube-proxy with the control plane.
    let lke = cluster("v1.34.3", pool("lke.linode.com/pool-id", "a", 2, "v1.33.4"))
        .proxied("registry.k8s.io/kube-proxy:v1.34.3");
    let ran = lke.run(["-t", "1.35", "--policy-file", file.path().to_str().unwrap()]);
    Page(String::from_utf8(ran.stdout).unwrap())
        .has("READY for 1.35: follow the plan, which upgrades pool a (2 nodes) in step 1");
    Page(lke.first_line("-t 1.35")).has("READY for 1.35: no node needs an upgrade first");
}
