//! The matrix as CSV (RFC 4180): one row for each node, with distances as numbers. The verdict, assumptions, exclusions
//! and gaps are rows with the same columns; the first column shows the kind of row.

use std::borrow::Cow;
use std::io::{self, Write};

use ::csv::Writer;

use super::node_rows::{self, ShownNodes};
use super::{Style, escape::visible, sentences};
use crate::report::{Cell, Half, Judgement, NodeRow, Report, WaiverState};

const NODE_COLUMNS: [&str; 12] = [
    "record",
    "name",
    "pool",
    "zone",
    "status",
    "kubelet",
    "kube-proxy",
    "pair distance",
    "good until",
    "now",
    "now kubelet behind",
    "now kube-proxy behind",
];

pub(super) fn write(report: &Judgement, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let shown = ShownNodes::for_machine_readable_output(report, style);
    let mut sheet = CsvSheet {
        writer: Writer::from_writer(out),
        columns: NODE_COLUMNS.len() + 3 * report.columns.len() + 1,
    };
    if !style.no_headers {
        sheet.write_padded_row(column_headings(report))?;
    }
    sheet.write_non_node_row("verdict", report.verdict.name(), &sentences::verdict_line(report))?;
    sheet.write_non_node_row(
        "gate",
        if report.gate.passed { "passed" } else { "failed" },
        &sentences::gate_result_and_exit_code_text(report),
    )?;
    for assumed in &report.assumed {
        sheet.write_non_node_row(
            "assumed",
            &escape_cell(&assumed.selector),
            &sentences::assumed(assumed),
        )?;
    }
    for excluded in &report.excluded {
        sheet.write_non_node_row(
            "excluded",
            &escape_cell(&excluded.selector),
            &sentences::excluded_nodes_text(excluded),
        )?;
    }
    for accepted in &report.accepted {
        if accepted.state == WaiverState::Accepted {
            sheet.write_non_node_row(
                "accepted",
                &escape_cell(&accepted.waiver.key),
                &sentences::waiver_line(accepted),
            )?;
        }
    }
    if let Some(partial) = shown.shown_count_note() {
        sheet.write_non_node_row("shown", &partial, "")?;
    }
    for row in shown.rows() {
        sheet.write_padded_row(node_fields(row))?;
    }
    for gap in &report.not_assessed {
        let text = sentences::gap_texts_for_report(gap, report);
        let weight = if text.required { "required" } else { "optional" };
        let more = match text.more_objects {
            0 => String::new(),
            more => format!(" · {}", sentences::n_more_phrase(more, "object")),
        };
        let objects = if text.objects.is_empty() {
            String::new()
        } else {
            format!(" ({}{more})", text.objects.join(", "))
        };
        sheet.write_non_node_row("not assessed", weight, &format!("{}{objects}", text.reason))?;
    }
    sheet.writer.flush()
}

struct CsvSheet<W: Write> {
    writer: Writer<W>,
    columns: usize,
}

impl<W: Write> CsvSheet<W> {
    /// Writes a row, padded to the width of the sheet, because RFC 4180 requires the same number of fields in all rows.
    fn write_padded_row(&mut self, mut fields: Vec<String>) -> io::Result<()> {
        fields.resize(self.columns, String::new());
        Ok(self.writer.write_record(fields)?)
    }

    /// Writes a row about something other than a node, such as the verdict or a waiver. `row_kind` and `name` fill the
    /// first two columns, and `detail` the last.
    fn write_non_node_row(&mut self, row_kind: &str, name: &str, detail: &str) -> io::Result<()> {
        let mut fields = vec![row_kind.to_owned(), name.to_owned()];
        fields.resize(self.columns - 1, String::new());
        fields.push(escape_cell(detail).into_owned());
        self.write_padded_row(fields)
    }
}

fn column_headings(report: &Report) -> Vec<String> {
    let minors = report.columns.iter();
    let hops = minors.flat_map(|minor| {
        [
            minor.to_string(),
            format!("{minor} kubelet behind"),
            format!("{minor} kube-proxy behind"),
        ]
    });
    let detail = "detail".to_owned();
    NODE_COLUMNS
        .map(str::to_owned)
        .into_iter()
        .chain(hops)
        .chain([detail])
        .collect()
}

fn node_fields(row: &NodeRow) -> Vec<String> {
    let optional = |text: &Option<String>| {
        text.as_deref()
            .map_or_default(|text| escape_cell(text).into_owned())
    };
    let mut fields = vec![
        "node".to_owned(),
        escape_cell(&row.name).into_owned(),
        optional(&row.pool),
        optional(&row.zone),
        node_rows::node_status_text(row).to_owned(),
        escape_cell(node_rows::kubelet_version_text(row)).into_owned(),
        // A dash that means "none" is ours and needs no escape.
        match node_rows::kube_proxy_versions_text(row) {
            none if row.kube_proxy.is_empty() => none.into_owned(),
            versions => escape_cell(&versions).into_owned(),
        },
        row.pair_distance.map_or_default(|distance| distance.to_string()),
        node_rows::newest_supported_minor_for_scripts(row),
    ];
    for cell in std::iter::once(&row.now).chain(row.hops.iter()) {
        fields.extend(state_and_minors_behind_fields(cell));
    }
    fields
}

fn state_and_minors_behind_fields(cell: &Cell) -> [String; 3] {
    let kube_proxy = match cell.kube_proxy {
        Half::Behind(minors) => minors.to_string(),
        Half::Absent | Half::Unread => String::new(),
    };
    let kubelet = cell.kubelet.map_or_default(|minors| minors.to_string());
    [cell.state.name().to_owned(), kubelet, kube_proxy]
}

/// Escapes text from the cluster, so that it neither controls a terminal nor is read as a formula.
pub(super) fn escape_cell(text: &str) -> Cow<'_, str> {
    let shown = visible(text);
    let first = shown.trim_start().chars().next();
    // Some spreadsheets convert full-width characters, which could then start a formula.
    if matches!(
        first,
        Some('=' | '+' | '-' | '@' | '＝' | '＋' | '－' | '＠' | '|' | '%')
    ) {
        Cow::Owned(format!("'{shown}"))
    } else {
        shown
    }
}
