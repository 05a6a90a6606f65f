//! "First" is said only of nodes that can be upgraded now: the others would be newer than kube-apiserver.

use kubectl_skew::Judgement;
use kubectl_skew::render::sentences::headline;
use kubectl_skew::render::{Format, fleet};
use kubectl_skew::report::fleet::{Fleet, FleetRow};

use super::answers::{Pool, cluster, has_line, objects, read, screen, to};

const POOLS: [Pool<'_>; 3] = [
    ("gpu", 2, "1.31.9"),
    ("batch", 8, "1.33.5"),
    ("web", 30, "1.34.3"),
];

fn without_pods(pools: &[Pool<'_>], target: &str) -> Judgement {
    read(
        &objects(pools, None),
        &to(target).server_version("v1.34.3-eks-1a2b3c4"),
    )
}

#[test]
fn nodes_at_the_minor_of_the_control_plane_go_later() {
    for (report, line) in [
        (
            cluster("1.34.3", &POOLS, to("1.38")),
            "BLOCKED for 1.38: before 1.35, upgrade gpu; later also batch, web and kube-proxy",
        ),
        (
            without_pods(&POOLS, "1.38"),
            "BLOCKED for 1.38: before 1.35, upgrade gpu; later also batch and web",
        ),
        (
            without_pods(&POOLS[2..], "1.38"),
            "BLOCKED for 1.38: on the way, upgrade pool web (30 nodes)",
        ),
        (
            without_pods(&POOLS[1..], "1.38"),
            "BLOCKED for 1.38: on the way, upgrade pools batch (8 nodes) and web (30 nodes)",
        ),
    ] {
        assert_eq!(headline(&report), line);
    }
}

#[test]
fn older_nodes_go_first() {
    for report in [
        cluster("1.34.3", &POOLS, to("1.37")),
        without_pods(&POOLS, "1.37"),
    ] {
        assert_eq!(
            headline(&report),
            "BLOCKED for 1.37: upgrade pools gpu (2 nodes) and batch (8 nodes) first"
        );
    }
}

#[test]
fn without_a_server_version_the_newest_kubelet_stands_for_it() {
    for (pools, target, advice) in [
        (&POOLS[2..], "1.38", "on the way, upgrade pool web (30 nodes)"),
        (
            &POOLS[1..],
            "1.38",
            "on the way, upgrade pools batch (8 nodes) and web (30 nodes)",
        ),
        (&POOLS[1..], "1.37", "upgrade pool batch (8 nodes) first"),
    ] {
        let report = read(&objects(pools, None), &to(target));
        assert_eq!(headline(&report), format!("BLOCKED for {target}: {advice}"));
    }
    assert_eq!(
        headline(&read(&objects(&POOLS, None), &to("1.33").rollback(true))),
        "BLOCKED for a rollback to 1.33: downgrade pool web (30 nodes) first"
    );
}

#[test]
fn a_daemon_set_goes_first_only_if_a_pod_is_older_than_the_control_plane() {
    let line = |dump| headline(&read(&dump, &to("1.38").server_version("v1.34.3-eks-1a2b3c4")));
    let mut dump = objects(&POOLS[..1], Some("1.34.3"));
    assert_eq!(
        line(dump.clone()),
        "BLOCKED for 1.38: before 1.35, upgrade gpu; later also kube-proxy"
    );
    dump["items"][1] = objects(&POOLS[..1], Some("1.33.5"))["items"][1].take();
    assert_eq!(
        line(dump),
        "BLOCKED for 1.38: upgrade pool gpu (2 nodes) and the kube-proxy DaemonSet first"
    );
}

#[test]
fn a_line_that_only_counts_the_nodes_does_not_say_first_either() {
    let names = ["gpu", "batch", "web"].map(|it| format!("{it}-payments-production-eu-west-1a-on-demand"));
    let pools = names.iter().zip(POOLS);
    let pools: Vec<Pool<'_>> = pools.map(|(name, it)| (name.as_str(), it.1, it.2)).collect();
    let text = screen(&without_pods(&pools, "1.38"));
    has_line(&text, "BLOCKED for 1.38: upgrade 40 nodes on the way");
    assert!(text.lines().nth(1).unwrap().contains("before 1.35, upgrade gpu-"));
}

#[test]
fn the_row_of_a_fleet_agrees_and_programs_get_all_blocking_nodes() {
    let written = |options, format| {
        let row = FleetRow {
            names: vec!["prod".to_owned()],
            is_done: false,
            unjudged: None,
            report: cluster("1.34.3", &POOLS, options),
        };
        let mut out = Vec::new();
        fleet::write(&Fleet::new(vec![row], false), format, &super::piped(), &mut out).unwrap();
        let text = String::from_utf8(out).unwrap();
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    for (options, format, cells) in [
        (to("1.38"), Format::Table, "blocked 10 0 0"),
        (to("1.37"), Format::Table, "blocked 10 0 0"),
        (to("1.33").rollback(true), Format::Table, "blocked 30 0 1"),
        (
            to("1.38"),
            Format::Html,
            "prod: BLOCKED for 1.38: before 1.35, upgrade gpu; later",
        ),
        (
            to("1.37"),
            Format::Html,
            "upgrade pools gpu (2 nodes) and batch (8 nodes) first",
        ),
        (to("1.38"), Format::Csv, "blocked,40,0,0"),
        (to("1.38"), Format::Csv, "40 of 40 nodes must be upgraded first"),
    ] {
        let text = written(options, format);
        assert!(text.contains(cells), "{cells}: {text}");
    }
}
