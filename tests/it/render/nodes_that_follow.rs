//! The matrix explains a node whose kubelet moves with the control plane.

use kubectl_skew::{Format, Options, Snapshot, Style, judge};

use crate::runbook::support::clusters::{Cluster, Page, node, of};

const MOVES: &str = "is upgraded with the control plane";

fn shown(cluster: &Cluster, format: Format, width: Option<usize>) -> Page {
    let options = Options::new().target("1.35".parse().unwrap());
    let dump = format!("{}\nServer Version: {}\n", cluster.dump(), cluster.server);
    let report = judge(
        Snapshot::from_reader(dump.as_bytes(), &options).unwrap(),
        &options,
    )
    .unwrap();
    let (style, mut out) = (
        Style {
            width,
            utf8: true,
            sort_by: Some(kubectl_skew::render::SortBy::GoodUntil),
            ..Style::default()
        },
        Vec::new(),
    );
    report.write_styled(format, &style, &mut out).unwrap();
    Page(String::from_utf8(out).unwrap())
}

#[test]
fn people_read_any_and_programs_the_minor() {
    let k3s = of("k3s");
    shown(&k3s, Format::Table, Some(120))
        .has(MOVES)
        .has("✓ 0/- any")
        .has("✓ 1/- 1.37");
    for (format, cell) in [(Format::Markdown, "| any |"), (Format::Html, "<td>any</td>")] {
        // Three servers and their pool.
        assert_eq!(shown(&k3s, format, None).has(MOVES).0.matches(cell).count(), 4);
        shown(&of("kubeadm"), format, None).lacks(MOVES).lacks(cell);
    }
    for (format, width) in [(Format::Table, None), (Format::Wide, Some(120))] {
        shown(&k3s, format, width)
            .has(MOVES)
            .has("✓ 0/- ✓ 0/- 1.37")
            .lacks(" any");
    }
    shown(&k3s, Format::Csv, None).lacks(MOVES).lacks("any");
}

#[test]
fn any_is_sorted_last_where_it_is_shown() {
    let k3s = of("k3s").with([node("new", "v1.35.0+k3s1")]);
    for (format, width) in [
        (Format::Table, Some(120)),
        (Format::Markdown, None),
        (Format::Html, None),
    ] {
        let page = shown(&k3s, format, width).0;
        assert!(page.rfind("1.38").unwrap() < page.rfind("any").unwrap(), "{page}");
    }
    for format in [Format::Table, Format::Csv] {
        shown(&k3s, format, None).has_in_order(&["cp-3", "1.38"]);
    }
}

#[test]
fn only_the_kube_proxy_of_a_daemon_set_limits_it() {
    // k0s allows a kubelet one minor version behind, and a kube-proxy three.
    let controller = node("cp-1", "v1.34.3+k0s")
        .control_plane()
        .label("node.k0sproject.io/role", "control-plane");
    let k0s = of("k0s")
        .with([controller])
        .proxied("registry.example/kube-proxy:v1.34.3");
    shown(&k0s, Format::Table, Some(120))
        .has("on 1 control plane node the kubelet is upgraded")
        .has("✓ 0/1 1.37")
        .has("! 1/1 1.35");
}

#[cfg(feature = "tui")]
#[test]
fn the_full_screen_says_it_of_the_pool_and_of_the_node() {
    use crate::support::view::{demo, open, press, seen};
    let size = (100, 40);
    let mut app = open(demo(), Some("1.39"), size);
    Page(seen(&mut app, size)).lacks(MOVES);
    for keys in [&["End"][..], &["2", "End"]] {
        press(&mut app, keys);
        Page(seen(&mut app, size)).has(MOVES).has("good until any");
    }
}
