//! The JSON document about many clusters.

use schemars::JsonSchema;
use serde::Serialize;

use super::document::Document;
use super::text::{Text, ToText as _, output};
use crate::render::lazy_list::LazyList;
use crate::report::Verdict;
use crate::report::fleet::{Fleet, FleetRow};

output! {
    /// The results of checking several clusters against the version skew policy of Kubernetes.
    #[schemars(rename = "SkewReportList")]
    struct List<'a> {
        /// The version of the document's format: `kubectl-skew/v1`.
        #[schemars(extend("const" = "kubectl-skew/v1"))]
        api_version: &'static str,
        /// The kind of this document: `SkewReportList`.
        #[schemars(extend("const" = "SkewReportList"))]
        kind: &'static str,
        /// The exit code of the run: 0, or 2 if a cluster fails the check or could not be checked.
        exit_code: u8,
        /// The number of clusters with each verdict.
        summary: ListSummary,
        /// The names and the state of each cluster, in the order of `items`.
        clusters: Vec<Member>,
        /// The report of each cluster, the same as if that cluster were checked alone.
        #[schemars(schema_with = "reports_schema")]
        items: LazyList<'a, Document<'a>>,
    }

    /// The number of clusters with each verdict.
    struct ListSummary {
        /// The number of all clusters in the list.
        clusters: usize,
        /// The number of clusters whose verdict for the target is `blocked`; 0 without a target.
        blocked: usize,
        /// The number of clusters whose verdict for the target is `unknown`; 0 without a target.
        unknown: usize,
        /// The number of clusters whose verdict for the target is `ready`; 0 without a target.
        ready: usize,
        /// The number of clusters that already run the target.
        done: usize,
        /// The number of clusters that could not be read.
        not_judged: usize,
    }

    /// The names and the state of one cluster in the list.
    struct Member {
        /// The name of the cluster: the kubeconfig context or the dump that was read.
        name: Text,
        /// All kubeconfig contexts that point to this cluster, or the name of the dump.
        names: Vec<Text>,
        /// Whether the cluster already runs the target, so that only its current state was checked.
        done: bool,
        /// Whether the cluster could be read.
        judged: bool,
    }
}

/// The schema of `items`: an array of reports, each with the schema of a single report.
fn reports_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
    schemars::json_schema!({"type": "array", "items": {"$ref": "schema.json"}})
}

/// The committed JSON Schema of the document that lists the reports of several clusters.
pub const LIST_SCHEMA: &str = include_str!("../list.schema.json");

/// The JSON Schema of a list of reports, generated from the output types. It must be equal to [`LIST_SCHEMA`].
pub fn list_schema() -> schemars::Schema {
    let settings = schemars::generate::SchemaSettings::draft2020_12().for_serialize();
    settings.into_generator().into_root_schema_for::<List>()
}

impl From<&FleetRow> for Member {
    fn from(row: &FleetRow) -> Self {
        let FleetRow {
            names,
            is_done,
            unjudged,
            report: _,
        } = row;
        Self {
            name: names[0].to_text(),
            names: names.to_text(),
            done: *is_done,
            judged: unjudged.is_none(),
        }
    }
}

pub(in crate::render) fn list_document(fleet: &Fleet) -> List<'_> {
    let Fleet { rows, exit_code } = fleet;
    let count = |is: fn(&FleetRow) -> bool| rows.iter().filter(|row| is(row)).count();
    List {
        api_version: "kubectl-skew/v1",
        kind: "SkewReportList",
        exit_code: *exit_code,
        summary: ListSummary {
            clusters: rows.len(),
            blocked: fleet.count_clusters_with_verdict(Verdict::Blocked),
            unknown: fleet.count_clusters_with_verdict(Verdict::Unknown),
            ready: fleet.count_clusters_with_verdict(Verdict::Ready),
            done: count(|row| row.is_done),
            not_judged: count(|row| row.unjudged.is_some()),
        },
        clusters: rows.iter().map(Member::from).collect(),
        items: LazyList::from_slice(rows, |row| Document::from(&row.report)),
    }
}
