//! What keeps the screen short and true: one name for the nodes without a pool, a running upgrade as progress, and
//! nothing said twice.

use kubectl_skew::render::{Format, Style};
use kubectl_skew::{Judgement, Options};

use super::answers::{cluster, has_line, piped, prod, read, screen, small_terminal, to, written};
use crate::support::objects::{Object, control_plane_node, kube_proxy, list, node};

fn judged(mut objects: Vec<Object>, options: Options) -> Judgement {
    objects.push(node("web-1", "v1.35.0").eks_pool("web"));
    objects.push(kube_proxy("web-1", "v1.35.0"));
    read(&list(&objects), &options.server_version("1.35"))
}

fn first_line(judgement: &Judgement) -> String {
    piped(judgement).lines().next().unwrap().to_owned()
}

fn workers() -> Vec<Object> {
    let versions = [("a", "v1.32.0"), ("b", "v1.32.0"), ("c", "v1.33.0")];
    versions
        .map(|(name, version)| node(&format!("{name}.example.test"), version))
        .to_vec()
}

fn selecting(selector: &str) -> Style {
    Style {
        selector: Some(selector.parse().unwrap()),
        ..small_terminal()
    }
}

#[test]
fn nodes_without_a_pool_have_one_name_which_selectors_take() {
    let fargate = vec![node("fargate-ip-10-0-0-1.eu-west-1.compute.internal", "v1.32.0")];
    let taken = [workers(), vec![node("w", "v1.35.0").eks_pool("workers")]].concat();
    for (nodes, name, size) in [
        (workers(), "workers", "2 of 3 nodes"),
        (fargate, "fargate", "1 node"),
        (taken, "no-pool", "2 of 3 nodes"),
    ] {
        let blocked = judged(nodes.clone(), to("1.36"));
        assert_eq!(
            first_line(&blocked),
            format!("BLOCKED for 1.36: upgrade pool {name} ({size}) first")
        );
        assert!(screen(&blocked).contains(&format!("1. pool {name} ({size})")));
        let pool = format!("pool/{name}");
        let selected = written(&blocked, Format::Name, &selecting(&pool));
        assert!(
            selected.starts_with("node/") && !selected.contains("web"),
            "{selected}"
        );
        for options in [
            to("1.36").assume(&format!("{pool}=1.35")),
            to("1.36").exclude(&pool),
        ] {
            let line = first_line(&judged(nodes.clone(), options.unwrap()));
            assert!(line.starts_with("READY for 1.36 "), "{line}");
        }
    }
}

#[test]
fn programs_still_see_no_pool() {
    let judgement = judged(workers(), to("1.36"));
    has_line(
        &piped(&judgement),
        "a.example.test - Ready 1.32.0 - - ! 3/- ✗ 4/- 1.35",
    );
    for format in [Format::Json, Format::Csv] {
        assert!(
            !written(&judgement, format, &super::piped()).contains("workers"),
            "{format}"
        );
    }
}

#[test]
fn a_worker_is_named_if_it_is_alone_and_its_short_name_selects_it() {
    let line = first_line(&judged(workers()[1..].to_vec(), to("1.36")));
    assert_eq!(line, "BLOCKED for 1.36: upgrade node b.example.test first");
    let assumed = judged(workers()[1..].to_vec(), to("1.36").assume("node/b=1.35").unwrap());
    assert_eq!(assumed.assumed[0].nodes, ["b.example.test"]);
    // A name that two nodes begin with selects neither.
    let twins = list(&[node("b.one.test", "v1.35.0"), node("b.two.test", "v1.35.0")]);
    let options = Options::new().server_version("1.35").exclude("node/b").unwrap();
    let snapshot = kubectl_skew::Snapshot::from_reader(twins.to_string().as_bytes(), &options);
    assert!(kubectl_skew::judge(snapshot.unwrap(), &options).is_err());
}

#[test]
fn a_near_miss_of_a_selector_names_the_pool() {
    let hint = |selector| written(&prod(to("1.36")), Format::Table, &selecting(selector));
    for selector in ["kafka", "pool=kafka", "pool/kaf", "pool/kakfa"] {
        assert!(
            hint(selector).contains("Did you mean -l pool/kafka?"),
            "{selector}"
        );
    }
    assert!(!hint("zone=b").contains("Did you mean"));
}

#[test]
fn a_deadline_is_given_only_to_the_nodes_that_have_it() {
    has_line(
        &piped(&judged(workers(), to("1.37"))),
        "1. pool workers (3 nodes) 1.32–1.33 → 1.35 the 1.32 nodes block 1.36",
    );
}

#[test]
fn a_rollout_blames_only_the_nodes_that_block() {
    let mut demo = std::process::Command::new(env!("CARGO_BIN_EXE_kubectl-skew"));
    let output = demo
        .args(["demo", "--target=1.35", "--rollout=pool/web"])
        .output();
    let text = String::from_utf8(output.unwrap().stdout).unwrap();
    assert!(
        text.contains(
            "7 of 11 nodes are below 1.35 and not in the rollout; 2 of them block 1.35: gpu-1, gpu-2;"
        ),
        "{text}"
    );
}

fn half_upgraded(worker: &str, options: &Options) -> Judgement {
    let hosts = [("cp-1", "v1.35.0"), ("cp-2", "v1.34.0"), ("cp-3", "v1.34.0")];
    let mut objects: Vec<Object> = hosts
        .iter()
        .flat_map(|(name, version)| control_plane_node(name, version))
        .collect();
    objects.push(node("worker-1", worker));
    read(&list(&objects), options)
}

#[test]
fn a_running_upgrade_of_several_hosts_is_progress_and_its_fix_is_to_go_on() {
    let progress = "cp-1 is done, cp-2 and cp-3 remain";
    let today = half_upgraded("v1.34.0", &Options::new());
    assert_eq!(
        first_line(&today),
        format!("OUT OF POLICY today, until the upgrade to 1.35 is finished: {progress}")
    );
    assert!(!screen(&today).contains("FINDINGS"));
    assert_eq!(
        first_line(&half_upgraded("v1.34.0", &to("1.35"))),
        format!("READY for 1.35, but out of policy until the whole control plane runs it: {progress}")
    );
    let comment = written(&today, Format::Markdown, &super::piped());
    assert!(
        comment.contains("Go on with the running upgrade") && !comment.contains("back to"),
        "{comment}"
    );
}

#[test]
fn a_running_upgrade_hides_no_other_node_that_is_out_of_policy() {
    for worker in ["v1.35.0", "v1.31.0"] {
        let judgement = half_upgraded(worker, &Options::new());
        let line = first_line(&judgement);
        assert!(
            line.starts_with("OUT OF POLICY today: ") && line.contains("workers"),
            "{line}"
        );
        assert!(screen(&judgement).contains("FINDINGS"));
    }
}

#[test]
fn a_terminal_leaves_out_findings_that_repeat_the_first_line_and_a_log_keeps_them() {
    let blocked = prod(to("1.37"));
    assert!(!screen(&blocked).contains("FINDINGS"));
    assert!(piped(&blocked).contains("version-skew/kubelet-post-upgrade"));
    let out_today = cluster("1.36.2", &[("gpu", 2, "1.32.9")], to("1.37"));
    assert!(screen(&out_today).contains("FINDINGS"));
}

#[test]
fn a_narrow_matrix_keeps_kube_proxy_and_a_preview_has_no_hole() {
    let today = cluster("1.35.3", &[("general-m6i-2xlarge", 2, "1.33.1")], Options::new());
    for width in 45..100 {
        let style = Style {
            width: Some(width),
            ..small_terminal()
        };
        let text = written(&today, Format::Table, &style);
        let headings = text.lines().find(|line| line.contains("KUBELET")).unwrap();
        assert!(headings.contains("PROXY") && headings.contains("1.36"), "{text}");
        assert!(headings.contains("1.37") || !headings.contains("1.38"), "{text}");
    }
}
