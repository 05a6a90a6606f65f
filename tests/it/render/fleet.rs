//! The table of many clusters on a terminal.

use std::collections::BTreeSet;

use kubectl_skew::render::{Format, Style, fleet};
use kubectl_skew::report::fleet::{Fleet, FleetRow};

use super::answers::{cluster, small_terminal, to};

const EKS: [&str; 4] = [
    "arn:aws:eks:eu-west-1:111122223333:cluster/payments-prod",
    "arn:aws:eks:eu-west-1:111122223333:cluster/search-staging",
    "arn:aws:eks:us-east-1:111122223333:cluster/payments-prod",
    "arn:aws:eks:us-east-1:111122223333:cluster/search-staging",
];

/// Clusters on 1.35, of which the first has a pool of this version.
fn clusters(names: &[impl ToString], kubelet: &str) -> Fleet {
    let rows = names.iter().enumerate().map(|(at, name)| {
        let pools = [("batch", 2, if at == 0 { kubelet } else { "1.35.1" })];
        FleetRow {
            names: vec![name.to_string()],
            is_done: false,
            unjudged: None,
            report: cluster("1.35.3", &pools, to("1.36")),
        }
    });
    Fleet::new(rows.collect(), false)
}

fn table(clusters: &Fleet, width: Option<usize>) -> String {
    let mut out = Vec::new();
    fleet::write(
        clusters,
        Format::Table,
        &Style {
            width,
            ..small_terminal()
        },
        &mut out,
    )
    .unwrap();
    String::from_utf8(out).unwrap()
}

#[test]
fn contexts_of_eks_at_80_and_120_columns_and_in_a_pipe() {
    let clusters = clusters(&EKS, "1.32.9");
    let tables = [Some(80), Some(120), None].map(|width| table(&clusters, width));
    insta::assert_snapshot!(tables.join("=====\n"));
}

#[test]
fn a_column_of_zeros_is_left_out_before_one_with_a_count() {
    assert!(!table(&clusters(&EKS, "1.32.9"), Some(80)).contains("OUT TODAY"));
    assert!(table(&clusters(&EKS, "1.31.9"), Some(80)).contains("OUT TODAY"));
}

#[test]
fn no_two_names_look_alike_at_any_width() {
    let long = "x".repeat(40);
    let mut names = EKS.map(str::to_owned).to_vec();
    for own in ["a", "b"] {
        names.extend([
            format!("gke_acme-platform-production_europe-west1-{own}_payments"),
            format!("dumps/2026-03-01/production-{own}/everything-of-the-cluster.json.gz"),
            format!("{long}-{own}-{long}"),
            format!("{long}{own}{long}"),
            own.to_owned(),
        ]);
    }
    let clusters = clusters(&names, "1.32.9");
    for width in 50..200 {
        let table = table(&clusters, Some(width));
        let rows = table
            .lines()
            .skip(3)
            .filter(|line| !line.starts_with(' '))
            .take(names.len());
        let shown: BTreeSet<_> = rows.map(|row| row.split("  ").next()).collect();
        assert_eq!(shown.len(), names.len(), "{table}");
        assert!(table.lines().all(|line| line.chars().count() <= width), "{table}");
        assert!(table.contains("us-east-1"), "{table}");
    }
}

#[test]
fn an_arn_keeps_only_what_tells_it_from_the_others() {
    let names = [
        ("eu-west-1:111122223333:cluster/payments-eu", "…payments-eu "),
        ("us-east-1:444455556666:cluster/payments-us", "…payments-us "),
        ("eu-west-1:111122223333:cluster/search", "…eu-west-1…search "),
        ("us-east-1:444455556666:cluster/search", "…us-east-1…search "),
        ("us-east-1:111122223333:cluster/shop", "…111122223333…shop "),
        ("us-east-1:444455556666:cluster/shop", "…444455556666…shop "),
    ];
    let arns = names.map(|(name, _)| format!("arn:aws:eks:{name}"));
    let table = table(&clusters(&arns, "1.32.9"), Some(80));
    for (_, shown) in names {
        assert!(table.contains(&format!("\n{shown}")), "{table}");
    }
    assert!(table.contains("SERVER") && table.contains("batch"), "{table}");
}
