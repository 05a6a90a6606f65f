//! The test suites: one for each component of a cluster, or one for each of many clusters.

use std::io::{self, Write};

use super::case::{GAPS, PAIRS, PATH, REST, VERDICT};
use super::xml::{Suite, document};
use crate::inventory::component::Component;
use crate::render::sentences;
use crate::report::Report;

static CLASSES: [&str; 9] = [
    VERDICT,
    Component::KubeApiserver.name(),
    Component::KubeControllerManager.name(),
    Component::KubeScheduler.name(),
    Component::CloudControllerManager.name(),
    PAIRS,
    REST,
    PATH,
    GAPS,
];

pub(in crate::render) fn write(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let suites = CLASSES.each_ref().map(|class| Suite {
        // A test report may contain several clusters.
        name: format!("{}: {class}", report.source.cluster()),
        report,
        classes: std::slice::from_ref(class),
        properties: if *class == VERDICT {
            properties(report)
        } else {
            Vec::new()
        },
    });
    document(&sentences::verdict(report), &suites, out)
}

/// All cases of a cluster in one suite.
pub(in crate::render) fn suite_of_cluster(name: String, report: &Report) -> Suite<'_> {
    Suite {
        name,
        report,
        classes: &CLASSES,
        properties: Vec::new(),
    }
}

fn properties(report: &Report) -> Vec<(&'static str, &str)> {
    let in_policy = report.in_policy.map(|is| if is { "true" } else { "false" });
    vec![
        ("verdict", report.verdict.name()),
        ("inPolicy", in_policy.unwrap_or("unknown")),
        (
            "target",
            report.target.as_ref().map_or("none", |target| &target.text),
        ),
        ("policy", &report.policy.name),
        (
            "serverVersion",
            report.server_version.as_deref().unwrap_or("unknown"),
        ),
    ]
}
