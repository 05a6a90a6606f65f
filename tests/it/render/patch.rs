//! A patch target marks the nodes below it for people, and has its steps in the plan.

use kubectl_skew::render::Format;
use kubectl_skew::{Judgement, Options};
use serde_json::Value;

use super::answers::{cluster, has_line, piped, read, screen, small_terminal, to, written};
use crate::support::objects::{control_plane_node, gke_kube_proxy, list, node};

/// The nodes of a GKE cluster, of which two in the pool `web` are below 1.35.3.
pub(crate) fn gke() -> Value {
    let nodes = [("api", 1, 3), ("web", 1, 1), ("web", 2, 1), ("web", 3, 4)];
    let objects = nodes.map(|(pool, number, patch)| {
        let (name, version) = (format!("{pool}-{number}"), format!("v1.35.{patch}-gke.100"));
        [
            node(&name, &version).gke_pool(pool),
            gke_kube_proxy(&name, &version),
        ]
    });
    list(objects.as_flattened())
}

fn judged(options: Options) -> Judgement {
    read(&gke(), &options.server_version("v1.35.4-gke.100"))
}

fn row<'a>(text: &'a str, start: &str) -> &'a str {
    text.lines()
        .find(|line| line.starts_with(start))
        .unwrap_or_else(|| panic!("{start}: {text}"))
}

#[test]
fn people_see_which_nodes_are_below_the_patch_and_programs_the_same_columns() {
    let judgement = judged(to("1.35.3"));
    let text = screen(&judgement);
    assert!(row(&text, "NODE").contains(" 1.35.3 "), "{text}");
    for (node, mark) in [("web-1 +1", " below "), ("web-3", " done "), ("api-1", " done ")] {
        assert!(row(&text, node).contains(mark), "{text}");
    }
    let comment = written(&judgement, Format::Markdown, &super::piped());
    assert!(row(&comment, "| `web` ").contains("| **2 below** |"), "{comment}");
    assert!(row(&comment, "| `web-1` ").contains("| **below** |"), "{comment}");
    let page = written(&judgement, Format::Html, &super::piped());
    assert_eq!(page.matches(">below</td>").count(), 2);
    for text in [
        piped(&judgement),
        written(&judgement, Format::Wide, &small_terminal()),
    ] {
        assert!(
            !row(&text, "NODE").contains("1.35.3") && !row(&text, "web-1").contains("below"),
            "{text}"
        );
    }
}

#[test]
fn no_node_is_marked_without_a_patch_of_the_running_minor() {
    for options in [Options::new(), to("1.36"), to("1.36.2")] {
        let text = screen(&judged(options));
        assert!(!row(&text, "web-1").contains("below"), "{text}");
    }
}

#[test]
fn half_way_the_hosts_that_remain_are_marked_and_the_plan_has_their_step() {
    let hosts = [("cp-1", "v1.35.3"), ("cp-2", "v1.35.1")];
    let objects = hosts
        .map(|(name, version)| control_plane_node(name, version))
        .concat();
    let text = screen(&read(&list(&objects), &to("1.35.3")));
    assert!(
        row(&text, "cp-1 ").contains(" done ") && row(&text, "cp-2 ").contains(" below "),
        "{text}"
    );
    assert!(
        row(&text, "  1. control plane").contains("1.35.1 → 1.35.3"),
        "{text}"
    );
}

#[test]
fn a_large_cluster_shows_the_nodes_below_the_patch() {
    let names: Vec<String> = (0..30).map(|number| format!("team-{number:02}")).collect();
    let mut pools: Vec<_> = names.iter().map(|name| (name.as_str(), 2, "1.35.3")).collect();
    pools[7].2 = "1.35.1";
    let text = screen(&cluster("1.35.3", &pools, to("1.35.3").finish_nodes(true)));
    assert!(row(&text, "ip-10-0-7-1 +1").contains(" below "), "{text}");
    assert!(
        text.contains("58 nodes in 29 pools do not need the patch"),
        "{text}"
    );
    has_line(&text, "1. pool team-07 (2 nodes) 1.35.1 → 1.35.3");
}
