//! Compares the engine with a second, very simple implementation of the policy, over random clusters. The two share no
//! numbers and no rules: [`judged`] is written from the published policy and the product's documentation. [`clusters`]
//! creates clusters and converts them for the engine.

mod clusters;
mod judged;

use std::collections::BTreeSet;

use kubectl_skew::inventory::version::Minor;
use kubectl_skew::inventory::{ReadOptions, read};
use kubectl_skew::policy::evaluate;
use kubectl_skew::policy::evidence::Evidence;
use kubectl_skew::policy::finding::Finding;
use kubectl_skew::policy::platforms::{self, PolicyChoice};
use kubectl_skew::policy::verdict::{Severity, Verdict};

use self::clusters::{Cluster, Draw};
use self::judged::{Judged, Weight, World};

use crate::support::random;

/// The result of the engine in the same form.
fn engine(cluster: &Cluster) -> Judged {
    let inventory = read(cluster.observed(), &ReadOptions::default());
    let policy = platforms::choose(
        &PolicyChoice::named(cluster.policy.name()).expect("a policy"),
        &inventory,
    );
    let assessment = evaluate(&inventory, &policy, &cluster.question());
    Judged {
        findings: assessment.findings.iter().map(found).collect(),
        verdict: match assessment.verdict {
            Verdict::Blocked => World::Blocked,
            Verdict::Unknown => World::Unknown,
            Verdict::Ready => World::Ready,
        },
        in_policy: assessment.in_policy,
        exit_code: assessment.gate.exit_code,
        lagging: assessment
            .lagging_kubelets
            .iter()
            .map(|it| it.node.clone())
            .collect(),
        columns: assessment.columns.iter().map(|minor| minor.number()).collect(),
        nodes: inventory
            .nodes
            .iter()
            .zip(&assessment.rows)
            .map(|(node, row)| {
                let cells = std::iter::once(&row.now).chain(row.hops.iter());
                let cells = cells.map(|cell| cell.state.name()).collect();
                let good_until = row.good_until.map(Minor::number);
                (node.name.clone(), (row.pair_distance, good_until, cells))
            })
            .collect(),
    }
}

/// The key of a finding, its severity, and its nodes.
fn found(finding: &Finding) -> (String, Weight, BTreeSet<String>) {
    let weight = match finding.severity {
        Severity::Blocker => Weight::Blocker,
        Severity::Warning => Weight::Warning,
        Severity::Info => Weight::Info,
    };
    // Instances of the control plane are compared by key, nodes by name.
    let nodes = match &finding.evidence {
        Evidence::Path(_) | Evidence::Spread(_) | Evidence::Client(_) => BTreeSet::new(),
        evidence => evidence.nodes().into_iter().collect(),
    };
    (finding.key().into_owned(), weight, nodes)
}

#[test]
fn the_engine_agrees_with_the_policy_as_written_down_again() {
    let clusters = u64::from(random::runs(1_250));
    let mut verdicts = [0_u64; 3];
    for seed in 0..clusters {
        let cluster = Cluster::draw(&mut Draw::new(seed));
        let want = judged::judge(&cluster);
        verdicts[want.verdict as usize] += 1;
        assert_eq!(engine(&cluster), want, "cluster {seed}: {cluster:#?}");
    }
    // The comparison is only useful if every verdict occurs often enough.
    assert!(
        verdicts.iter().all(|count| *count > clusters / 50),
        "{verdicts:?}"
    );
}
