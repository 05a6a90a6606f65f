//! Tests of the list of many clusters.

use kubectl_skew::report::fleet::{Fleet, FleetRow};
use kubectl_skew::triage::{Ask, Clusters, Effect};

use crate::support::view::{mixed, press, report, seen};

fn clusters() -> Clusters {
    let ask = Ask {
        target: "1.37".parse().ok(),
        ..Ask::default()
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
    Clusters::of(Fleet::new(rows.to_vec(), false), false)
}

#[test]
fn the_list_at_each_size() {
    let screens = [(60, 15), (80, 24), (120, 40), (1, 1), (20, 9)].map(|size| seen(&mut clusters(), size));
    insta::assert_snapshot!(screens.join("\n=====\n"));
}

#[test]
fn enter_opens_the_row_under_the_cursor_if_it_was_judged() {
    assert_eq!(press(&mut clusters(), &["End", "Down", "Enter"]), Effect::Open(2));
    assert_eq!(
        press(&mut clusters(), &["/", "o", "d", "d", "Enter", "Enter"]),
        Effect::Open(2)
    );
    assert_eq!(
        press(&mut clusters(), &["/", "q", "Enter", "Enter"]),
        Effect::None
    );
    let mut list = clusters();
    assert_eq!(press(&mut list, &["Down", "Enter"]), Effect::None);
    assert!(seen(&mut list, (80, 24)).contains("down: NOT JUDGED · connection refused"));
}
