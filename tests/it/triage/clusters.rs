//! Tests of the list of many clusters.

use kubectl_skew::report::fleet::{Fleet, FleetRow};
use kubectl_skew::triage::{ClusterList, Effect, ReportRequest};

use crate::support::objects::{control_plane_node, list};
use crate::support::view::{mixed, press, read, report, seen};

fn clusters() -> ClusterList {
    let ask = ReportRequest {
        target: "1.37".parse().ok(),
        ..ReportRequest::default()
    };
    let report = report(mixed(), &ask).unwrap();
    let rows = [
        "arn:aws:eks:eu-central-1:111122223333:cluster/prod",
        "down",
        "odd\u{1b}[2J",
    ]
    .map(|name| FleetRow {
        names: vec![name.to_owned()],
        is_done: false,
        unjudged: (name == "down").then(|| "connection refused".to_owned()),
        report: report.clone(),
    });
    ClusterList::of(Fleet::new(rows.to_vec(), false), false)
}

#[test]
fn the_list_at_each_size() {
    let screens = [(60, 15), (80, 24), (120, 40), (1, 1), (20, 9)].map(|size| seen(&mut clusters(), size));
    insta::assert_snapshot!(screens.join("\n=====\n"));
}

#[test]
fn enter_opens_the_row_under_the_cursor_if_it_was_judged() {
    assert_eq!(press(&mut clusters(), &["Down", "Enter"]), Effect::Open(2));
    assert_eq!(
        press(&mut clusters(), &["/", "o", "d", "d", "Enter", "Enter"]),
        Effect::Open(2)
    );
    assert_eq!(
        press(&mut clusters(), &["/", "q", "Enter", "Enter"]),
        Effect::None
    );
    let mut list = clusters();
    assert_eq!(press(&mut list, &["End", "Down", "Enter"]), Effect::None);
    assert!(seen(&mut list, (80, 24)).contains("down: NOT JUDGED · connection refused"));
}

#[test]
fn a_ready_cluster_with_a_caveat_comes_first_and_counts_as_a_problem() {
    let ask = ReportRequest {
        target: "1.36".parse().ok(),
        ..ReportRequest::default()
    };
    let rows = [("healthy", false), ("unwell", true)].map(|(name, is_down)| {
        let mut objects = control_plane_node("cp-1", "v1.35.6");
        if is_down {
            objects[0] = objects[0].clone().switched_off();
        }
        FleetRow {
            names: vec![name.to_owned()],
            is_done: false,
            unjudged: None,
            report: report(read(list(&objects).to_string().leak().as_bytes()), &ask).unwrap(),
        }
    });
    let mut clusters = ClusterList::of(Fleet::new(rows.to_vec(), false), false);
    assert_eq!(press(&mut clusters, &["Enter"]), Effect::Open(1));
    assert!(seen(&mut clusters, (80, 24)).contains("healthy"));
    press(&mut clusters, &["p"]);
    let screen = seen(&mut clusters, (80, 24));
    assert!(
        screen.contains("unwell") && !screen.contains("healthy"),
        "{screen}"
    );
}
