//! The test suites, and their XML: one suite for each component of a cluster, or one for each of many clusters.

use std::collections::HashMap;
use std::io::{self, Write};

use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesText, Event};

use super::cases::{self, GAPS, Outcome, PAIRS, PATH, REST, RISKS, TestCase, VERDICT};
use crate::inventory::component::Component;
use crate::render::escape::visible;
use crate::render::locations::Locations;
use crate::render::sentences;
use crate::report::{Judgement, Report};

static CLASSES: [&str; 10] = [
    VERDICT,
    Component::KubeApiserver.name(),
    Component::KubeControllerManager.name(),
    Component::KubeScheduler.name(),
    Component::CloudControllerManager.name(),
    PAIRS,
    REST,
    PATH,
    GAPS,
    RISKS,
];

pub(in crate::render) fn write(report: &Judgement, out: &mut dyn Write) -> io::Result<()> {
    let suites = CLASSES.each_ref().map(|class| Suite {
        // A test report may contain several clusters.
        name: format!("{}: {class}", report.source.cluster()),
        report,
        classes: std::slice::from_ref(class),
        properties: if *class == VERDICT {
            verdict_properties(report)
        } else {
            Vec::new()
        },
    });
    write_document(&sentences::verdict_line(report), &suites, out)
}

/// One `JUnit` test suite with all test cases of a cluster.
pub(in crate::render) fn suite_of_cluster(name: String, report: &Judgement) -> Suite<'_> {
    Suite {
        name,
        report,
        classes: &CLASSES,
        properties: Vec::new(),
    }
}

fn verdict_properties(report: &Report) -> Vec<(&'static str, &str)> {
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

type Xml<'a> = Writer<&'a mut dyn Write>;

pub(in crate::render) struct Suite<'a> {
    pub(super) name: String,
    pub(super) report: &'a Judgement,
    /// The `JUnit` class names, such as "verdict", whose test cases belong to this suite.
    pub(super) classes: &'static [&'static str],
    pub(super) properties: Vec<(&'static str, &'a str)>,
}

/// The XML attributes of a `JUnit` suite that count its test cases.
const COUNTS: [&str; 4] = ["tests", "failures", "errors", "skipped"];

/// Writes a `JUnit` XML document with those of `suites` that have a test case.
pub(in crate::render) fn write_document(
    title: &str,
    suites: &[Suite<'_>],
    out: &mut dyn Write,
) -> io::Result<()> {
    let counts: Vec<[usize; 4]> = suites
        .iter()
        .map(Suite::count_tests_failures_errors_skips)
        .collect();
    let totals = [0, 1, 2, 3].map(|index| {
        counts
            .iter()
            .map(|counts| counts[index])
            .sum::<usize>()
            .to_string()
    });
    let mut xml = Writer::new_with_indent(out, ' ', 4);
    xml.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))?;
    xml.create_element("testsuites")
        .with_attribute(("name", &*visible(&format!("kubectl skew: {title}"))))
        .with_attributes(COUNTS.into_iter().zip(totals.iter().map(String::as_str)))
        .write_inner_content(|xml| {
            let mut suites = suites.iter().zip(counts).filter(|(_, [tests, ..])| *tests > 0);
            suites.try_for_each(|(suite, counts)| suite.write_testsuite_element(counts, xml))
        })?;
    writeln!(xml.into_inner())
}

impl Suite<'_> {
    fn count_tests_failures_errors_skips(&self) -> [usize; 4] {
        let [mut tests, mut failures, mut errors, mut skipped] = [0; 4];
        for case in self
            .classes
            .iter()
            .flat_map(|class| cases::test_cases_of_report(self.report, class))
        {
            tests += 1;
            match case.outcome {
                Outcome::Passed => {}
                Outcome::Failed { .. } => failures += 1,
                Outcome::NotAssessed { .. } => errors += 1,
                Outcome::Skipped { .. } => skipped += 1,
            }
        }
        [tests, failures, errors, skipped]
    }

    fn write_testsuite_element(
        &self,
        tests_failures_errors_skips: [usize; 4],
        xml: &mut Xml<'_>,
    ) -> io::Result<()> {
        let counts = tests_failures_errors_skips.map(|count| count.to_string());
        xml.create_element("testsuite")
            .with_attribute(("name", &*visible(&self.name)))
            .with_attributes(COUNTS.into_iter().zip(counts.iter().map(String::as_str)))
            .write_inner_content(|xml| {
                if !self.properties.is_empty() {
                    xml.create_element("properties")
                        .write_inner_content(|xml| self.write_properties(xml))?;
                }
                self.write_cases(xml)
            })?;
        Ok(())
    }

    fn write_properties(&self, xml: &mut Xml<'_>) -> io::Result<()> {
        for &(name, value) in &self.properties {
            let property = xml.create_element("property");
            property
                .with_attributes([("name", name), ("value", &visible(value))])
                .write_empty()?;
        }
        Ok(())
    }

    fn write_cases(&self, xml: &mut Xml<'_>) -> io::Result<()> {
        let source = &self.report.source;
        let locations = Locations::new(source);
        for class in self.classes {
            let class_name = format!("{}: {class}", source.cluster());
            let mut names: HashMap<String, usize> = HashMap::new();
            for mut case in cases::test_cases_of_report(self.report, class) {
                let seen = names.entry(case.name.clone()).or_default();
                *seen += 1;
                if *seen > 1 {
                    case.name = format!("{} ({seen})", case.name);
                }
                let at = case
                    .object
                    .as_ref()
                    .and_then(|object| locations.file_location_of(object));
                case.output
                    .extend(at.map(|at| format!("at {}:{}", at.file, at.line)));
                let (file, line) = at.map(|at| (visible(&at.file), at.line.to_string())).unzip();
                xml.create_element("testcase")
                    .with_attributes([
                        ("name", &*visible(&case.name)),
                        ("classname", &visible(&class_name)),
                    ])
                    .with_attributes(file.as_deref().map(|file| ("file", file)))
                    .with_attributes(line.as_deref().map(|line| ("line", line)))
                    .write_inner_content(|xml| write_case_outcome_and_output(&case, xml))?;
            }
        }
        Ok(())
    }
}

fn write_case_outcome_and_output(case: &TestCase, xml: &mut Xml<'_>) -> io::Result<()> {
    let status = match &case.outcome {
        Outcome::Passed => None,
        Outcome::Failed { kind, message } => Some(("failure", Some(visible(kind)), message)),
        Outcome::NotAssessed { message } => Some(("error", Some("not assessed".into()), message)),
        Outcome::Skipped { message } => Some(("skipped", None, message)),
    };
    if let Some((element, kind, message)) = status {
        let message = visible(message);
        xml.create_element(element)
            .with_attribute(("message", &*message))
            .with_attributes(kind.as_deref().map(|kind| ("type", kind)))
            .write_text_content(BytesText::new(&message))?;
    }
    if !case.output.is_empty() {
        let lines: Vec<_> = case.output.iter().map(|line| visible(line)).collect();
        xml.create_element("system-out")
            .write_text_content(BytesText::new(&lines.join("\n")))?;
    }
    Ok(())
}
