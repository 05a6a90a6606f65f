//! The lines below STOP. Each cause gets its key and its nodes, its fix, and its way on.

use std::collections::{BTreeMap, BTreeSet};

use super::names::ShortNodeNames;
use super::{advice_to_waive_unhealthy_control_plane, nodes_and_components, refusal_text};
use crate::hints::Choice;
use crate::inventory::gap::{Gap, GapReason, TargetRefusal};
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::steps::{Reason, Step};
use crate::render::sentences::plan::where_lagging_nodes_are_left;
use crate::render::sentences::{self, PoolsOfNodes, brief_missing_data_reason, n_more_phrase, names, risk};
use crate::report::{self, FindingRow, Judgement, Mode, NodeRow, Stop, StopCause, WayOn};
use crate::risks::{PreflightStop, Risk, Unchecked, WaiverCase};
use crate::typed_words::shell_word;

pub(in crate::render) const DO_NOT_START: &str = "Do not start the upgrade.";

/// How many risks or gaps of one cause get lines of their own.
const DESCRIBED: usize = 3;

pub(in crate::render) enum StopLine {
    /// The first line of a cause.
    Cause(String),
    Text(String),
    /// A command to copy.
    Command(String),
    /// An entry of a waiver file, which stays valid if it is broken at its blanks and indented.
    Waiver(String),
}

/// What to do after STOP, for formats that have no layout of their own for it: each cause as a paragraph, and each command
/// and waiver apart. Empty after GO, and without `--preflight`.
pub(in crate::render) fn advice_for_failed_preflight(report: &Judgement) -> Vec<String> {
    let (mut paragraphs, mut is_open): (Vec<String>, _) = (Vec::new(), false);
    for line in lines_for_stops(report) {
        let was_open = std::mem::replace(
            &mut is_open,
            matches!(line, StopLine::Cause(_) | StopLine::Text(_)),
        );
        match (line, paragraphs.last_mut()) {
            (StopLine::Text(text), Some(last)) if was_open => last.extend([" ", &text]),
            (StopLine::Cause(text), _) => paragraphs.push(text + "."),
            (StopLine::Text(text) | StopLine::Command(text) | StopLine::Waiver(text), _) => {
                paragraphs.push(text);
            }
        }
    }
    paragraphs.splice(..0, (!paragraphs.is_empty()).then(|| DO_NOT_START.to_owned()));
    paragraphs
}

/// The lines for all causes of STOP. Empty after GO, and without `--preflight`.
pub(in crate::render) fn lines_for_stops(report: &Judgement) -> Vec<StopLine> {
    let stops = report.stops();
    if stops.is_empty() {
        return Vec::new();
    }
    let mut writer = StopWriter {
        report,
        pools: PoolsOfNodes::new(&report.nodes),
        short: ShortNodeNames::of(report),
        is_told_above: stops.len() == 1 && sentences::headline_and_overflow_lines(report).1.is_empty(),
        lines: Vec::new(),
    };
    for stop in &stops {
        writer.write_cause_and_fix(stop);
        if !stop.deleted.is_empty() {
            writer.text(risk::advice_to_wait_for_deletion(
                &stop.deleted,
                stop.way_on == Some(WayOn::Wait),
            ));
        }
        writer.write_way_on(stop);
    }
    writer.lines
}

/// The flags that leave these nodes out: "--exclude node/a --exclude node/b".
pub(in crate::render::sentences) fn exclude_flags(nodes: &[String]) -> String {
    let flags = (nodes.iter()).map(|it| format!("--exclude {}", shell_word(&format!("node/{it}"))));
    Vec::from_iter(flags).join(" ")
}

struct StopWriter<'a> {
    report: &'a Judgement,
    pools: PoolsOfNodes<'a>,
    short: ShortNodeNames<'a>,
    /// Whether there is one cause, which the first line describes in full.
    is_told_above: bool,
    lines: Vec<StopLine>,
}

impl StopWriter<'_> {
    fn text(&mut self, text: impl AsRef<str>) {
        self.lines.push(StopLine::Text(self.short.shorten(text.as_ref())));
    }

    fn command(&mut self, purpose: &str, command: String) {
        self.text(purpose);
        self.lines.push(StopLine::Command(command));
    }

    fn cause(&mut self, stop: &Stop<'_>, what: &str) {
        let parts = stop
            .key()
            .into_iter()
            .chain(Some(what).filter(|it| !it.is_empty()));
        let line = self.short.shorten(&Vec::from_iter(parts).join(": "));
        self.lines.push(StopLine::Cause(line));
    }

    fn node_list(&self, nodes: &[&String]) -> String {
        self.pools.list_without_brackets(nodes)
    }

    fn write_cause_and_fix(&mut self, stop: &Stop<'_>) {
        match &stop.cause {
            _ if stop.way_on == Some(WayOn::Wait) => self.cause(stop, &self.node_list(&stop.nodes)),
            StopCause::Risks(risks) => self.write_risks(stop, risks),
            StopCause::Refused(own) => {
                let what = if self.is_told_above {
                    self.node_list(&stop.nodes)
                } else {
                    refusal_text(own)
                };
                self.cause(stop, &what);
                let has_server = stop.nodes.iter().any(|it| self.report.servers.contains(*it));
                let fix = if has_server {
                    "Upgrade"
                } else {
                    "Upgrade or remove"
                };
                self.text(match self.report.preflight.target_for_refused {
                    Some(to) => {
                        format!("Upgrade these nodes before the patch. To plan that: --target {to} --allow-reached -o runbook")
                    }
                    None => format!(
                        "{fix} these Nodes first. kubeadm reads them all, even an excluded or virtual one."
                    ),
                });
            }
            StopCause::EarlierSteps {
                steps,
                findings,
                risks,
            } => self.write_earlier_steps(stop, steps, findings, risks),
            StopCause::SkippedMinor(first) => {
                self.cause(stop, &format!("{first} comes first"));
                self.text(format!(
                    "Upgrade the control plane to {first} next, and check that with --target {first}."
                ));
            }
            StopCause::Findings(findings) => {
                self.cause(stop, &self.title_with_nodes(findings));
                let FindingRow {
                    rule,
                    evidence,
                    steps,
                    ..
                } = findings[0];
                // The general fix says to upgrade now, which the plan cannot do yet.
                if steps.is_empty() || !matches!(evidence, report::Evidence::Behind(_)) {
                    self.text(sentences::remedy(rule, evidence));
                }
            }
            StopCause::MissingData(gaps) => {
                // Each assumption needs the command that shows its version.
                let most = if matches!(stop.way_on, Some(WayOn::Assume(_))) {
                    gaps.len()
                } else {
                    DESCRIBED
                };
                for gap in gaps.iter().take(most) {
                    self.write_missing_data(stop, gap);
                }
                self.count_the_rest(stop, gaps.len().saturating_sub(most), "item");
            }
            StopCause::RefusedTarget(gap) => {
                self.cause(stop, &brief_missing_data_reason(&gap.reason));
                self.text(match gap.reason {
                    GapReason::TargetRefused {
                        why: TargetRefusal::NoServerVersion,
                        ..
                    } => "Supply the server version first.",
                    _ => "Correct the version in --target.",
                });
            }
            StopCause::UncheckedDrains(own) => self.write_unchecked_drains(stop, own),
        }
    }

    fn count_the_rest(&mut self, stop: &Stop<'_>, rest: usize, noun: &str) {
        if rest > 0 {
            self.cause(stop, &format!("{} in the report", n_more_phrase(rest, noun)));
        }
    }

    /// Writes the risks with one key. Those with the same fix share it.
    fn write_risks(&mut self, stop: &Stop<'_>, risks: &[&Risk]) {
        let fix = |own| match risk::short_remediation_before(own, "the upgrade") {
            Some(short) => format!("{short} Read the rest of the fix first: -o runbook"),
            None => risk::remediation_before(own, "the upgrade"),
        };
        let with_fixes = (risks.iter().take(DESCRIBED)).map(|it| (fix(it), it));
        for (fix, sharing) in group_by_key_in_first_seen_order(with_fixes) {
            for own in &sharing {
                let what = if self.is_told_above && risks.len() == 1 {
                    self.node_list(&stop.nodes)
                } else {
                    risk::title(own)
                };
                self.cause(stop, &what);
            }
            self.text(fix);
            let verify = risk::command_to_verify_risk(sharing[0], &self.report.source.kubectl_flags);
            self.lines.extend(verify.map(StopLine::Command));
        }
        self.count_the_rest(stop, risks.len().saturating_sub(DESCRIBED), "risk");
    }

    /// The title of the findings of one rule, with the nodes that no waiver accepts.
    fn title_with_nodes(&self, findings: &[&FindingRow]) -> String {
        let (title, nodes) = (
            sentences::title(&findings[0].evidence),
            Vec::from_iter(self.report.nodes_without_waiver(findings)),
        );
        match findings {
            _ if nodes.is_empty() => title,
            [_] => format!("{title}: {}", self.node_list(&nodes)),
            _ => format!("{title}; in all: {}", self.node_list(&nodes)),
        }
    }

    /// The steps have no numbers here, because the reader may hold an older runbook, in which they differ.
    fn write_earlier_steps(
        &mut self,
        stop: &Stop<'_>,
        steps: &[&Step],
        findings: &[&FindingRow],
        risks: &[Risk],
    ) {
        let all = nodes_and_components(self.node_list(&stop.nodes), stop, steps, &self.pools);
        let to = (steps.iter().all(|it| it.to == steps[0].to)).then(|| format!(" to {}", steps[0].to));
        self.cause(stop, &format!("upgrade {all}{}", to.unwrap_or_default()));
        for (key, own) in group_by_key_in_first_seen_order(findings.iter().map(|it| (it.rule.key(), *it))) {
            let nodes = Vec::from_iter(self.report.nodes_without_waiver(&own));
            let part = (1..stop.nodes.len()).contains(&nodes.len());
            let part =
                part.then(|| format!(", in {}", self.pools.comma_separated_pools_of(&nodes, DESCRIBED)));
            let title = sentences::title(&own[0].evidence);
            self.text(format!("{key}: {title}{}.", part.unwrap_or_default()));
        }
        let wanted: foldhash::HashSet<&String> = stop.nodes.iter().copied().collect();
        let rows: Vec<&NodeRow> = (self.report.nodes.iter())
            .filter(|it| wanted.contains(&it.name))
            .collect();
        let is_needed =
            |it: &&&Step| matches!(it.reason, Reason::BeforeHop { .. } | Reason::MendToday { .. });
        match steps.iter().find(is_needed).filter(|_| stop.way_on.is_none()) {
            _ if !findings.is_empty() => {}
            Some(step) => self.text(format!("Reason: {}.", sentences::step_reason_text(&step.reason))),
            None => self.write_what_workers_would_lose(&rows),
        }
        let down: Vec<&String> = rows
            .iter()
            .filter(|it| it.ready == Some(false) && !stop.deleted.contains(&&it.name))
            .map(|it| &it.name)
            .collect();
        for own in risks.iter().take(DESCRIBED) {
            let place = match own.pools() {
                _ if own.without_pool > 0 => String::new(),
                [] => String::new(),
                [pool] => format!(" in pool {pool}"),
                pools => format!(" in pools {}", names(pools, DESCRIBED)),
            };
            self.text(format!("Risk{place}: {}.", risk::title_without_nodes(own)));
        }
        if risks.len() > DESCRIBED {
            self.text(format!(
                "The runbook has {}.",
                n_more_phrase(risks.len() - DESCRIBED, "risk")
            ));
        }
        match down[..] {
            [] => {}
            [_] if rows.len() == 1 => self.text("It is NotReady, so repair it first."),
            _ if down.len() == rows.len() => self.text("They are NotReady, so repair them first."),
            [node] => self.text(format!("Repair {node}, which is NotReady.")),
            _ => self.text(format!("Repair {}, which are NotReady.", self.node_list(&down))),
        }
        self.text("Print the runbook again for the commands (-o runbook).");
        let stalls = |row: &&NodeRow| {
            row.ready == Some(false)
                && row
                    .kube_proxy
                    .iter()
                    .any(crate::report::ProxyRow::is_of_daemon_set)
        };
        if stop.way_on.is_some() && rows.iter().any(stalls) {
            self.text("A NotReady node that stays can stall the update of kube-proxy.");
        }
    }

    /// Says what the upgrade would cost the workers among these nodes on their platform. A control plane node is upgraded in
    /// place however old it is.
    fn write_what_workers_would_lose(&mut self, rows: &[&NodeRow]) {
        let report = self.report;
        let is_behind = |row: &&&NodeRow| {
            !report.servers.contains(&row.name) && row.kubelet.minor < report.control_plane.newest
        };
        let workers: Vec<&String> = rows.iter().filter(is_behind).map(|it| &it.name).collect();
        if let Some(loses) = report.platform_spec().habits.lagging_workers
            && !workers.is_empty()
        {
            let who = match workers.len() {
                count if count < rows.len() => "the workers among them",
                1 => "it",
                _ => "them",
            };
            self.text(format!(
                "The upgrade would leave {who} {}.",
                where_lagging_nodes_are_left(loses)
            ));
        }
    }

    fn write_missing_data(&mut self, stop: &Stop<'_>, gap: &Gap) {
        let report = self.report;
        let reason = sentences::reason_with_report_specific_advice(&gap.reason, report);
        self.cause(
            stop,
            &reason.unwrap_or_else(|| brief_missing_data_reason(&gap.reason)),
        );
        let texts = sentences::gap_texts_for_report(gap, report);
        match sentences::command_to_complete_dump(&gap.reason, report)
            .filter(|_| report.source.mode == Mode::Files)
        {
            Some(command) => self.command("Run this, and add its file with -f:", command),
            None => self.write_grant_or_verify(texts.grant, texts.verify),
        }
    }

    fn write_unchecked_drains(&mut self, stop: &Stop<'_>, own: &Unchecked) {
        self.cause(stop, &risk::what_was_not_checked_and_why(own));
        let verify = risk::command_to_check_by_hand(own, &self.report.source.kubectl_flags);
        self.write_grant_or_verify(risk::commands_to_grant_missing_access(own), Some(verify));
    }

    fn write_grant_or_verify(&mut self, grant: Option<String>, verify: Option<String>) {
        match (grant, verify) {
            (Some(grant), _) => self.command(
                &sentences::sentence_above_grant_commands(&self.report.source),
                grant,
            ),
            (None, Some(verify)) => self.command("To check it yourself:", verify),
            (None, None) => {}
        }
    }

    fn write_way_on(&mut self, stop: &Stop<'_>) {
        let (Some(way_on), key) = (&stop.way_on, stop.key().unwrap_or_default()) else {
            return;
        };
        let them = if stop.nodes.len() == 1 { "it" } else { "them" };
        let stay = format!("The policy lets {them} stay. To go on without {them}:");
        match (way_on, &stop.cause) {
            (WayOn::PrintedWaiver(case), _) => self.write_waiver(stop, key, *case),
            (WayOn::Waiver, StopCause::Risks(risks)) if risks[0].preflight_stop == PreflightStop::Always => {
                let retry = risks[0].is_control_plane_down().then_some("If it has only just restarted, retry in a minute. ");
                self.text(format!("{}{}", retry.unwrap_or_default(), advice_to_waive_unhealthy_control_plane(key)));
            }
            (WayOn::Waiver, StopCause::Findings(_)) => self.text(format!(
                "Only the upgrade or a later step fixes this. To go on, accept {key} with a waiver, and add --accept FILE."
            )),
            (WayOn::Waiver, _) => self.text(format!("To go on, accept {key} with a waiver, and add --accept FILE.")),
            (WayOn::Exclude(nodes), _) => self.command(&stay, exclude_flags(nodes)),
            (WayOn::FewestNodeUpgrades, _) => {
                self.text(format!("{stay} {}", self.report.choices.hint(Choice::FinishNodes(false))));
            }
            (WayOn::SkipIfOffered(command), _) => {
                let target = self.report.target.as_ref().map_or("the target", |it| &it.text);
                self.text(format!("To go to {target} at once, if '{command}' offers it: accept {key} with a waiver, and add --accept FILE."));
            }
            (WayOn::NoWaiver { upgrade_to, target }, _) => self.text(match (upgrade_to, target) {
                (Some(to), Some(next)) => format!("Upgrade {them} to {to} first, or go one minor version only: --target {next}"),
                (Some(to), None) => format!("Upgrade {them} to {to} first."),
                (None, Some(next)) => format!("The version of today's control plane would be too old as well. Go one minor version only: --target {next}"),
                (None, None) => "The policy allows no version that can be installed before this upgrade.".to_owned(),
            }),
            (WayOn::Wait, _) => {}
            (WayOn::Assume(components), _) => {
                let flags = Vec::from_iter(components.iter().map(|it| format!("--assume {it}=1.NN")));
                let versions = if flags.len() == 1 { "version" } else { "versions" };
                self.text(format!("To go on with the {versions} that you have seen: {}", flags.join(" ")));
            }
            (WayOn::AllowIncomplete, _) => self.text("To go on without this data: --allow-incomplete"),
        }
    }

    fn write_waiver(&mut self, stop: &Stop<'_>, key: &str, case: WaiverCase) {
        let when = match case {
            WaiverCase::Force => "To go on with kubeadm upgrade apply --force",
            WaiverCase::ImageById => "For such a class",
            WaiverCase::OtherDatastore => "That k0s runs etcd is a guess. If its datastore is another",
            WaiverCase::UnseenFix | WaiverCase::UnseenFixInCommands => {
                "If the cluster will not show your fix"
            }
        };
        let then = match case {
            // A new runbook does not keep a flag that was added to the commands of the old one.
            WaiverCase::UnseenFixInCommands => {
                "print the runbook with --accept FILE, and apply the fix in that copy"
            }
            _ => "and add --accept FILE",
        };
        self.text(format!("{when}, save this in a file, {then}:"));
        let quoted = |name: &String| serde_json::Value::from(name.as_str()).to_string();
        // Karpenter's nodes come and go, each with a new name.
        let is_by_pool =
            |row: &&NodeRow| case == WaiverCase::ImageById && stop.nodes.binary_search(&&row.name).is_ok();
        let pooled = self.report.nodes.iter().filter(is_by_pool);
        let pooled = BTreeMap::from_iter(pooled.filter_map(|it| Some((&it.name, it.pool.as_ref()?))));
        let nodes = Vec::from_iter(
            stop.nodes
                .iter()
                .filter(|it| !pooled.contains_key(*it))
                .map(|it| quoted(it)),
        );
        let pools = BTreeSet::from_iter(pooled.into_values()).into_iter();
        let mut scopes = Vec::from_iter(pools.map(|it| format!("pool: {}, ", quoted(it))));
        scopes.extend((!nodes.is_empty()).then(|| format!("nodes: [{}], ", nodes.join(", "))));
        scopes.extend(stop.nodes.is_empty().then(String::new));
        let until = self.report.preflight.waiver_date;
        let entry = |scope| {
            StopLine::Waiver(format!(
                "- {{key: {key}, {scope}until: {until}, reason: FILL IN}}"
            ))
        };
        self.lines.extend(scopes.into_iter().map(entry));
    }
}
