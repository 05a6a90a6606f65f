//! The renderer for a report alone, and sentences that no format has any more.

use std::io::{self, Write};

use crate::plan::steps::GoingBack;
use crate::render::sentences::{self, cluster_parts, count};
use crate::render::{Format, Style};
use crate::report::{Judgement, Report};

/// Writes a report that was assembled without [`judge`](crate::judge()).
pub fn render(report: &Report, format: Format, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    Judgement::of_report(report.clone(), &style.reading_flags).write_styled(format, style, out)
}

/// Lines for standard error that the format has no place for: the verdict, what is hypothetical, and the gaps. Empty
/// for formats that include them.
pub fn aside(report: &Report, format: Format) -> Vec<String> {
    if format == Format::Name {
        sentences::summary(report)
    } else {
        Vec::new()
    }
}

/// The second line of a report: "prod-eu · EKS · control plane 1.35.3 · 14 nodes".
pub fn cluster_line(report: &Report) -> String {
    cluster_parts(report).join(" · ")
}

/// The same as [`going_back`].
pub fn going_back_brief(going_back: &GoingBack) -> String {
    self::going_back(going_back)
}

/// The cost of a rollback.
pub fn going_back(going_back: &GoingBack) -> String {
    match *going_back {
        GoingBack::Possible {
            node_rolls: 0,
            kube_proxy_updates: 0,
        } => "can be rolled back without touching nodes".to_owned(),
        GoingBack::Possible {
            node_rolls,
            kube_proxy_updates,
        } => {
            let work = [
                (node_rolls, "node downgrade"),
                (kube_proxy_updates, "kube-proxy update"),
            ];
            let work = work.into_iter().filter(|(number, _)| *number > 0);
            let work: Vec<String> = work.map(|(number, noun)| count(number, noun)).collect();
            format!("can be rolled back after {}", work.join(" and "))
        }
        GoingBack::NotPossible { min_compatibility } => {
            format!("cannot be rolled back: minCompatibility {min_compatibility}")
        }
    }
}

/// The exit code, and the flags that decided it.
pub fn exit_code(report: &Report) -> String {
    sentences::exit_code_of(report, false)
}

pub fn gate(report: &Report) -> String {
    sentences::gate_of(report, false)
}
