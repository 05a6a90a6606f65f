//! The JSON document about many clusters.

use schemars::JsonSchema;
use serde::Serialize;

use super::document::Document;
use super::text::{Text, ToText as _, output};
use crate::render::lazy_list::LazyList;
use crate::report::Verdict;
use crate::report::fleet::{Fleet, FleetRow};

output! {
    /// The reports of many clusters.
    #[schemars(rename = "SkewReportList")]
    struct List<'a> {
        /// `kubectl-skew/v1`.
        #[schemars(extend("const" = "kubectl-skew/v1"))]
        api_version: &'static str,
        /// `SkewReportList`.
        #[schemars(extend("const" = "SkewReportList"))]
        kind: &'static str,
        /// 0, or 2 if a cluster fails its gate or could not be checked.
        exit_code: u8,
        /// How many clusters have which verdict.
        summary: ListSummary,
        /// The names and the state of each cluster, in the order of `items`.
        clusters: Vec<Member>,
        /// The reports, each the same as for that cluster alone.
        #[schemars(schema_with = "reports_schema")]
        items: LazyList<'a, Document<'a>>,
    }

    /// Clusters by verdict.
    struct ListSummary {
        /// The number of clusters.
        clusters: usize,
        /// Blocked for the target.
        blocked: usize,
        /// Unknown.
        unknown: usize,
        /// Ready for the target; 0 without a target.
        ready: usize,
        /// At the target already.
        done: usize,
        /// Clusters that could not be read.
        not_judged: usize,
    }

    /// One cluster.
    struct Member {
        /// The context that was read, or the dump.
        name: Text,
        /// All contexts that point to this cluster, or the dump.
        names: Vec<Text>,
        /// Whether it already runs the target, so that only its current state was checked.
        done: bool,
        /// Whether the cluster could be read.
        judged: bool,
    }
}

/// The schema of `items`: an array of reports, each with the schema of a single report.
fn reports_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
    schemars::json_schema!({"type": "array", "items": {"$ref": "schema.json"}})
}

/// The committed schema of the list.
pub const LIST_SCHEMA: &str = include_str!("../list.schema.json");

/// The schema generated from the output types. It must be equal to the committed one.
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
            blocked: fleet.count(Verdict::Blocked),
            unknown: fleet.count(Verdict::Unknown),
            ready: fleet.count(Verdict::Ready),
            done: count(|row| row.is_done),
            not_judged: count(|row| row.unjudged.is_some()),
        },
        clusters: rows.iter().map(Member::from).collect(),
        items: LazyList::of(rows, |row| Document::from(&row.report)),
    }
}
