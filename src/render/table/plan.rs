//! The path in one line, with a line for each group of hops that require the same; then the plan, one line for each
//! step, grouped by window.

use std::io;

use unicode_width::UnicodeWidthStr;

use super::page::Page;
use crate::plan::steps::{Plan, Step, StepKind};
use crate::render::sentences;
use crate::render::terminal_style::Paint;
use crate::report::PathHop;

/// The column of a step's number, after the name of its window.
const WINDOW: usize = 10;
/// The column of a step's text.
const STEP: usize = WINDOW + 5;
const NAMES: usize = 8;

impl Page<'_> {
    pub(super) fn path(&mut self) -> io::Result<()> {
        let report = self.report;
        let Some(first) = report.path.first() else {
            return Ok(());
        };
        let theme = self.theme;
        let hops = report.path.iter().map(|hop| {
            let mark = theme.paint(theme.verdict_mark(hop.verdict), Paint::of_verdict(hop.verdict));
            format!("{} {mark}", theme.plain(&format!(" ─ {}", hop.to)))
        });
        let hops: Vec<String> = hops.collect();
        self.blank()?;
        let line = format!(
            "{}  {}{}",
            theme.paint("PATH", Paint::Strong),
            first.from,
            hops.concat()
        );
        writeln!(self.out, "{}", theme.wrapped(&line, 0, 6))?;
        for run in report.path.chunk_by(|a, b| a.move_first == b.move_first) {
            self.run_of_hops(run)?;
        }
        if self.style.details {
            for hop in &report.path {
                self.hop_details(hop)?;
            }
        }
        Ok(())
    }

    /// Several hops before which the same nodes must be upgraded.
    fn run_of_hops(&mut self, run: &[PathHop]) -> io::Result<()> {
        let (Some(first), Some(last)) = (run.first(), run.last()) else {
            return Ok(());
        };
        let nodes = self.shown.covered(&first.move_first);
        if nodes.is_empty() {
            return Ok(());
        }
        let span = sentences::span(Some(first.to), Some(last.to)).unwrap_or_default();
        let all = first.move_first.len();
        let count = if nodes.len() == all {
            sentences::count(all, "node")
        } else {
            sentences::of(nodes.len(), all, "node")
        };
        let must = if first.to < first.from {
            "must go back first"
        } else {
            "must be upgraded first"
        };
        let said = format!("{span}: {count} {must}: ");
        let pools = self.pools.shares(&nodes, self.room(said.width() + 2));
        self.line(2, 4, &format!("{said}{pools}"))
    }

    fn hop_details(&mut self, hop: &PathHop) -> io::Result<()> {
        let PathHop {
            from: _,
            to,
            verdict: _,
            added,
            resolved,
            carried,
            move_first: _,
        } = hop;
        for (label, keys) in [("new", added), ("gone", resolved)] {
            if !keys.is_empty() {
                self.labelled(4, label, &format!("{to}: {}", keys.join(", ")))?;
            }
        }
        if *carried > 0 {
            self.labelled(
                4,
                "unchanged",
                &format!("{to}: {}", sentences::count(*carried, "finding")),
            )?;
        }
        Ok(())
    }

    pub(super) fn plan(&mut self) -> io::Result<()> {
        let report = self.report;
        if report.path.is_empty() && (report.plan.is_some() || report.no_plan.is_some()) {
            self.blank()?;
        }
        let Some(plan) = &report.plan else {
            if let Some(why) = report.no_plan {
                self.titled("PLAN", sentences::no_plan(why))?;
                if let Some(lagging) = sentences::lagging(report, &self.pools, NAMES) {
                    self.line(2, 4, &lagging)?;
                }
            }
            return Ok(());
        };
        self.titled("PLAN", &sentences::plan_counts(plan))?;
        let mut window = None;
        let mut left_out = 0;
        for steps in plan.steps.chunk_by(are_one_line) {
            let (Some(first), Some(last)) = (steps.first(), steps.last()) else {
                continue;
            };
            let moved: Vec<String> = steps.iter().flat_map(moved).cloned().collect();
            let nodes = self.shown.covered(&moved);
            if nodes.is_empty() && !moved.is_empty() && first.kind != StepKind::Hop {
                left_out += steps.len();
                continue;
            }
            let group = match first.window {
                Some(number) if first.window != window => format!("window {}", sentences::thousands(number)),
                _ => String::new(),
            };
            window = first.window.or(window);
            let number = match (first.number, last.number) {
                (one, other) if one == other => format!("{one}."),
                (one, other) => format!("{one}–{other}."),
            };
            let head = format!("{group:WINDOW$}{number:>4} ");
            let text = self.step(steps, nodes, head.width());
            self.line(0, STEP, &format!("{head}{text}"))?;
            if self.style.details {
                for step in steps {
                    self.step_details(step)?;
                }
            }
        }
        if left_out > 0 {
            let steps = sentences::count(left_out, "step");
            self.line(STEP, 0, &format!("{steps} of other nodes not shown"))?;
        }
        self.plan_end(plan)
    }

    /// The text for steps that share a line: what they do, to which pools, and why.
    fn step(&self, steps: &[Step], mut nodes: Vec<String>, used: usize) -> String {
        let first = &steps[0];
        nodes.sort_unstable();
        nodes.dedup();
        let from = steps.iter().map(|step| step.from);
        let from = sentences::span(from.clone().min(), from.max()).unwrap_or_default();
        let moved = format!("{from} → {}", first.to);
        let mut rest: Vec<String> = Vec::new();
        let what = match first.kind {
            StepKind::Hop if first.to < first.from => format!("kube-apiserver {moved}, one after the other"),
            StepKind::Hop => {
                if !first.kube_proxy_of.is_empty() {
                    rest.push("kube-proxy follows".to_owned());
                }
                format!("control plane {moved}")
            }
            StepKind::Emulation => format!("emulated version {moved}, no binary changes"),
            StepKind::ControlPlane => {
                let who = first
                    .component
                    .map_or("managers and scheduler", |component| component.name());
                format!("{who} {moved}")
            }
            StepKind::Kubelets => {
                if !first.drain {
                    rest.push("no drain".to_owned());
                }
                format!("roll nodes {moved}")
            }
            StepKind::KubeProxy => {
                rest.push(match (steps.len(), first.workload()) {
                    (1, Some(workload)) => workload.to_string(),
                    (1, None) => String::new(),
                    (many, _) => sentences::count(many, "DaemonSet"),
                });
                format!("kube-proxy {moved}")
            }
        };
        rest.extend(sentences::reason_brief(&first.reason));
        if let Some(going_back) = &first.going_back {
            rest.push(format!("rollback: {}", sentences::going_back_brief(going_back)));
        }
        rest.retain(|part| !part.is_empty());
        let behind: String = rest.iter().flat_map(|part| [" · ", part]).collect();
        let on = match (first.kind, nodes.is_empty()) {
            (_, true) => String::new(),
            (StepKind::Hop, false) => " with ".to_owned(),
            (StepKind::Kubelets, false) => ": ".to_owned(),
            _ => " on ".to_owned(),
        };
        let room = self.room(used + what.width() + on.width() + behind.width());
        let pools = if nodes.is_empty() {
            String::new()
        } else {
            self.pools.shares(&nodes, room)
        };
        format!("{what}{on}{pools}{behind}")
    }

    fn step_details(&mut self, step: &Step) -> io::Result<()> {
        self.labelled(STEP, "why", &sentences::reason(&step.reason))?;
        if step.kind == StepKind::Kubelets && !step.kube_proxy_of.is_empty() {
            let proxies = sentences::of(step.kube_proxy_of.len(), step.nodes.len(), "node");
            self.labelled(
                STEP,
                "note",
                &format!("the static kube-proxy of {proxies} moves with it"),
            )?;
        }
        for note in &step.notes {
            self.labelled(STEP, "note", &sentences::note(note, NAMES))?;
        }
        for command in &step.commands {
            for (index, line) in command.run.lines().enumerate() {
                self.verbatim(STEP, if index == 0 { "run" } else { "   " }, line)?;
            }
        }
        Ok(())
    }

    /// Why the plan stops, what stays below the target, what stays out of policy, and the cost of the other ways.
    fn plan_end(&mut self, plan: &Plan) -> io::Result<()> {
        if let Some(obstacle) = &plan.obstacle {
            self.marked("obstacle", Paint::Bad, WINDOW, &sentences::obstacle(obstacle))?;
        }
        let judged = self.report.summary().judged;
        let left = [
            ("then", "still run older, supported versions", &plan.optional),
            (
                "unplanned",
                "with a version that could not be read",
                &plan.unplanned,
            ),
        ];
        for (label, what, nodes) in left {
            let nodes = self.shown.covered(nodes);
            if !nodes.is_empty() {
                let what = if nodes.len() == 1 {
                    what.replace(
                        "run older, supported versions",
                        "runs an older, supported version",
                    )
                } else {
                    what.to_owned()
                };
                let said = format!("{} {what}", sentences::of(nodes.len(), judged, "node"));
                // If it is all nodes, no list is needed.
                let pools = if nodes.len() == judged && self.style.fold != Some(false) {
                    String::new()
                } else {
                    format!(
                        ": {}",
                        self.pools.shares(&nodes, self.room(WINDOW + said.width() + 2))
                    )
                };
                self.marked(label, Paint::Strong, WINDOW, &format!("{said}{pools}"))?;
            }
        }
        for text in sentences::remaining(&plan.remaining, NAMES) {
            self.marked("remains", Paint::Bad, WINDOW, &format!("out of policy: {text}"))?;
        }
        if let Some(text) = sentences::alternatives(&plan.alternatives) {
            self.marked("compare", Paint::Faint, WINDOW, &text)?;
        }
        Ok(())
    }
}

/// Whether two steps share a line: updates of DaemonSets to the same minor, one after the other.
fn are_one_line(a: &Step, b: &Step) -> bool {
    let updates = |step: &Step| step.kind == StepKind::KubeProxy;
    updates(a) && updates(b) && a.to == b.to && a.window == b.window
}

/// The nodes of a step.
fn moved(step: &Step) -> &[String] {
    match step.kind {
        StepKind::KubeProxy => &step.kube_proxy_of,
        _ => &step.nodes,
    }
}
