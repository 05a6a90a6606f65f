//! The path, with what blocks each minor, and the plan, with a line for each pool of a step.

use super::{BEFORE, Context, Depth, Fact, Note, Part, PlanStep, Section};
use crate::advice::{self, StepAdvice, Subject, Task};
use crate::plan::steps::{Direction, Plan, Reason, Step, StepKind};
use crate::platforms::Purpose;
use crate::render::advice::{paragraphs, rollback_cost, rollback_terms};
use crate::render::sentences::{self, Blockers};
use crate::render::terminal_style::Paint;
use crate::report::{PathHop, Verdict, Verified};

const NAMES: usize = 8;

impl<'a> Context<'a, '_> {
    pub(super) fn path_section(&self) -> Option<Section<'a>> {
        let path = &self.report.path;
        let mut summary = vec![Part::from(path.first()?.from.to_string())];
        let mut earlier = Blockers::default();
        for hop in path {
            let blockers = match hop.verdict {
                Verdict::Blocked => {
                    Blockers::of(self.report, Some(hop.to), |node| self.shown.covers_node(node))
                }
                Verdict::Ready | Verdict::Unknown => Blockers::default(),
            };
            summary.push(Part {
                text: format!("→ {}", hop.to),
                verdict: Some(hop.verdict),
                reason: self.hop_reason(hop, &blockers, &earlier),
            });
            earlier = blockers;
        }
        let mut notes = Vec::new();
        if let Some(plan) = self
            .report
            .plan
            .as_ref()
            .filter(|plan| self.plan_only_repeats_path(plan))
        {
            let mut warnings: Vec<String> = plan
                .steps
                .iter()
                .flat_map(|step| sentences::control_plane_upgrade_warnings(self.report, step))
                .collect();
            warnings.dedup();
            summary.extend(
                warnings
                    .into_iter()
                    .map(|warning| Part::from(format!("({warning})"))),
            );
            summary.extend(self.possible_extra_upgrades(plan));
        }
        if self.depth == Depth::Details {
            notes.extend(path.iter().flat_map(new_and_resolved_findings).map(Note::from));
        }
        Some(Section {
            title: "Path",
            summary,
            notes,
            ..Section::default()
        })
    }

    /// The words after a minor version in the path: "blocked by gpu, kafka". What already blocks the minor before it
    /// is not named again.
    fn hop_reason(&self, hop: &PathHop, blockers: &Blockers<'_>, earlier: &Blockers<'_>) -> String {
        let report = self.report;
        let at_most = if self.depth.is_brief() { NAMES } else { usize::MAX };
        let mut names = blockers.names_up_to(at_most, earlier, &self.pools);
        let (managers, before) = (
            report.managers_blocking(hop.to),
            report.managers_blocking(hop.from),
        );
        if before.is_empty() {
            names.splice(..0, managers.iter().map(|it| (*it).to_owned()));
        }
        let is_first = earlier.is_empty() && before.is_empty();
        let names = (!blockers.is_empty() || !managers.is_empty()).then(|| names.join(", "));
        let is_under_way = hop.to > hop.from && Some(hop.to) <= report.control_plane.newest;
        // Most k0s controllers have no row in the matrix.
        let controllers = report.control_plane.instances.iter();
        let older = controllers.filter(|it| it.from == "controlNode" && it.judged && it.minor < Some(hop.to));
        let older: Vec<&str> = older.map(|it| it.name.as_str()).collect();
        let on = if older.is_empty() {
            String::new()
        } else {
            format!(" on {}", sentences::names(&older, NAMES))
        };
        match (names, is_under_way, hop.verdict) {
            (Some(names), true, _) => format!("under way{on}, already too new for {names}"),
            (None, true, _) => format!("under way{on}"),
            (Some(names), false, _) if is_first => format!("blocked by {names}"),
            (Some(names), false, _) if names.is_empty() => "as before".to_owned(),
            (Some(names), false, _) => format!("also by {names}"),
            (None, false, Verdict::Ready) => String::new(),
            (None, false, verdict) => verdict.name().to_owned(),
        }
    }

    /// Whether the plan is only the upgrades of the path, so that the screen does not repeat them.
    fn plan_only_repeats_path(&self, plan: &Plan) -> bool {
        let is_plain = |step: &Step| {
            let replaces_nodes = self
                .report
                .advice()
                .step(step.number)
                .is_some_and(|it| it.replaced().is_some());
            step.kind == StepKind::Hop && step.reason != Reason::FinishHop && !replaces_nodes
        };
        self.depth.is_brief()
            && self.report.verdict == Verdict::Ready
            && plan.steps.iter().all(is_plain)
            && self.report.patched.is_none()
            && plan.unplanned.is_empty()
            && plan.remaining.is_empty()
            && self.report.plan_facts.nodes_harmed_by_lag().is_none()
    }

    pub(super) fn plan_section(&self) -> Option<Section<'a>> {
        let report = self.report;
        let Some(plan) = report.whole_plan() else {
            return self.no_plan_section();
        };
        if self.plan_only_repeats_path(plan) {
            return None;
        }
        if report.advice().is_refused_rollback() {
            let summary = vec![
                "no plan: the platform cannot roll the control plane back"
                    .to_owned()
                    .into(),
            ];
            return Some(Section {
                title: "Plan",
                summary,
                ..Section::default()
            });
        }
        let mut steps = Vec::new();
        let mut left_out = 0;
        let runs: Vec<&[Step]> = match self.depth {
            Depth::Screen | Depth::Comment => sentences::steps_sharing_lines(&plan.steps).collect(),
            Depth::Details | Depth::Page => plan.steps.chunks(1).collect(),
        };
        for run in runs {
            match self.plan_step(run, plan) {
                Some(step) => steps.push(step),
                None => left_out += run.len(),
            }
        }
        let left_out = (left_out > 0).then(|| Note {
            text: format!("{} of other nodes not shown", sentences::count(left_out, "step")),
            paint: Some(Paint::Faint),
        });
        let mut summary = vec![sentences::plan_heading(plan, &report.plan_facts).into()];
        summary.extend(self.possible_extra_upgrades(plan));
        Some(Section {
            title: "Plan",
            summary,
            steps,
            notes: left_out.into_iter().chain(self.notes_below_plan(plan)).collect(),
            ..Section::default()
        })
    }

    fn possible_extra_upgrades(&self, plan: &Plan) -> impl Iterator<Item = Part> {
        sentences::possible_extra_node_upgrades(self.report, plan).map(|more| format!("· {more}").into())
    }

    /// The section "Before you start": the variables that the commands need, and the runbook's checklist.
    pub(super) fn before_section(&self) -> Option<Section<'a>> {
        let advice = self.report.advice();
        let is_verified = self.is_verified();
        let left = || advice.before().iter().chain(self.last_tasks());
        let variables = advice.variables().iter();
        let variables = variables.filter(|it| !is_verified || left().any(|task| task.uses_variable(it)));
        let variables = variables.flat_map(|it| {
            let set = Fact::Instruction("set", format!("`{}`: {}", it.name(), it.meaning()));
            let name = it.unsafe_name().map(|name| Fact::Text("name", name.to_owned()));
            [set].into_iter().chain(name)
        });
        let warning = sentences::warning_if_nodes_read_from_table(self.report)
            .map(|it| Fact::Instruction("do", it.to_owned()));
        let tasks = facts_of_tasks(advice.before(), self.shown.no_pool_label);
        self.checklist_section(BEFORE, warning.into_iter().chain(variables).chain(tasks))
    }

    /// The section "Afterwards": the tasks that follow the last step.
    pub(super) fn afterwards_section(&self) -> Option<Section<'a>> {
        self.checklist_section(
            "Afterwards",
            facts_of_tasks(self.last_tasks(), self.shown.no_pool_label),
        )
    }

    /// The tasks that follow the last step. After a passed `--verify`, only the clean-up is left.
    fn last_tasks(&self) -> &'a [Task] {
        match self.report.advice().afterwards() {
            [clean_up @ .., last] if last.purpose() == Purpose::Verify && self.is_verified() => clean_up,
            all => all,
        }
    }

    fn is_verified(&self) -> bool {
        self.report.verified() == Some(Verified::Done)
    }

    fn checklist_section(
        &self,
        title: &'static str,
        facts: impl Iterator<Item = Fact<'a>>,
    ) -> Option<Section<'a>> {
        let facts: Vec<Fact<'_>> = facts.filter(|_| self.depth.is_complete()).collect();
        (!facts.is_empty()).then(|| Section {
            title,
            facts,
            ..Section::default()
        })
    }

    fn no_plan_section(&self) -> Option<Section<'a>> {
        let why = sentences::why_no_plan(self.report)?;
        // Unless the verdict is blocked, the first line has the reason already.
        if self.depth.is_brief() && self.report.verdict != Verdict::Blocked {
            return None;
        }
        let lagging =
            sentences::lagging_kubelets(self.report, &self.pools, NAMES).filter(|_| !self.depth.is_brief());
        Some(Section {
            title: "Plan",
            summary: vec![why.to_owned().into()],
            notes: lagging.into_iter().map(Note::from).collect(),
            ..Section::default()
        })
    }

    /// The entry of the plan for one step, or for several that share their lines. `None` if they concern no selected
    /// node.
    fn plan_step(&self, run: &'a [Step], plan: &Plan) -> Option<PlanStep<'a>> {
        let (first, last) = (run.first()?, run.last()?);
        let mut nodes = run
            .iter()
            .flat_map(|step| step.nodes.iter().chain(step.kube_proxy_of.iter()))
            .peekable();
        let is_about_nodes = !first.kind.moves_apiservers() && nodes.peek().is_some();
        if is_about_nodes && !nodes.any(|node| self.shown.covers_node(node)) {
            return None;
        }
        let keep = |pool: Option<&str>| self.shown.covers_pool(pool);
        Some(PlanStep {
            numbers: match run {
                [one] => one.number.to_string(),
                _ => format!("{}–{}", first.number, last.number),
            },
            lines: sentences::lines_of_steps(self.report, run, keep),
            facts: match run {
                [one] if !self.depth.is_brief() => self.step_facts(one, plan),
                _ => Vec::new(),
            },
        })
    }

    fn step_facts(&self, step: &'a Step, plan: &Plan) -> Vec<Fact<'a>> {
        let advice = self.report.advice().step(step.number);
        let mut facts = Vec::new();
        if let Some(window) = step.window.filter(|_| plan.windows > 1) {
            facts.push(Fact::Text("window", format!("{window} of {}", plan.windows)));
        }
        if self.depth.is_complete() {
            facts.extend(
                sentences::step_reasons(self.report, step)
                    .into_iter()
                    .map(|why| Fact::Text("why", why)),
            );
        }
        let are_whole_pools = step
            .pools
            .iter()
            .all(|pool| pool.name.is_some() && pool.nodes == pool.of);
        if self.depth.is_complete() && step.kind == StepKind::Kubelets && !are_whole_pools {
            facts.push(Fact::Names("nodes", step.nodes[..].into()));
        }
        facts.extend(
            step.notes
                .iter()
                .map(|note| Fact::Text("note", sentences::note(note, NAMES))),
        );
        if self.depth.is_complete() {
            let risks = self.report.risks_at(step.number);
            facts.extend(risks.map(|risk| Fact::Text("risk", sentences::risk::title(risk))));
            let cost = advice
                .filter(|it| !it.is_final())
                .and_then(|it| rollback_cost(step, it));
            facts.extend(cost.map(|cost| Fact::Text("rollback", cost)));
            facts.extend(facts_of_tasks(
                advice.map_or(&[][..], StepAdvice::tasks),
                self.shown.no_pool_label,
            ));
            let recovery = advice.iter().flat_map(|it| it.recovery());
            facts.extend(recovery.map(|line| Fact::Instruction("if", line.clone())));
        }
        facts
    }

    /// The notes below the steps: why the plan stops, what it leaves as it is, and what other plans would cost.
    fn notes_below_plan(&self, plan: &Plan) -> Vec<Note> {
        let bad = |text| Note {
            text,
            paint: Some(Paint::Bad),
        };
        let mut notes: Vec<Note> = plan
            .obstacle
            .iter()
            .map(sentences::obstacle_text)
            .map(bad)
            .collect();
        let remaining = sentences::remaining_violation_lines(&plan.remaining, NAMES).into_iter();
        notes.extend(remaining.map(|text| bad(format!("Still out of policy afterwards: {text}"))));
        let harmed = self.report.plan_facts.nodes_harmed_by_lag();
        notes.extend(harmed.map(|it| Note::from(sentences::lagging_nodes_warning(it, &self.pools))));
        notes.extend(
            sentences::note_on_optional_node_upgrades(&self.report.plan_facts, &self.pools).map(Note::from),
        );
        notes.extend(sentences::postponed_nodes_note(self.report).map(Note::from));
        let unplanned = self.shown.covered_nodes(&plan.unplanned);
        if !unplanned.is_empty() {
            notes.push(
                format!(
                    "Not planned, because a version is unknown: {}",
                    self.pools.phrase(&unplanned)
                )
                .into(),
            );
        }
        if !plan.optional.is_empty() && (plan.direction == Direction::Up || !self.depth.is_brief()) {
            let target = self.report.target.as_ref().map(|target| target.text.as_str());
            let target = target.or(self.report.reached()).unwrap_or("the target");
            notes.push(sentences::nodes_left_older_note(self.report, plan, target).into());
        }
        if self.depth.is_complete() {
            let terms = plan
                .steps
                .iter()
                .find_map(|step| rollback_terms(self.report.advice(), step));
            notes.extend(terms.map(Note::from));
            notes.extend(
                sentences::alternative_plan_costs(plan)
                    .into_iter()
                    .map(Note::from),
            );
        }
        notes
    }
}

/// The checkboxes of the runbook as facts. Consecutive tasks with the same source name it once.
fn facts_of_tasks<'a>(tasks: &'a [Task], no_pool_label: &'static str) -> impl Iterator<Item = Fact<'a>> {
    tasks
        .chunk_by(|a, b| a.source() == b.source())
        .flat_map(move |run| {
            let source = Some(run[0].source()).filter(|source| !source.is_empty());
            run.iter()
                .flat_map(move |own| facts_of_task(own, no_pool_label))
                .chain(source.map(|source| Fact::Link("source", source)))
        })
}

/// What a checkbox is about, and its instructions and commands.
fn facts_of_task<'a>(task: &'a Task, no_pool_label: &str) -> impl Iterator<Item = Fact<'a>> + use<'a> {
    let subject = match task.subject() {
        Subject::Node(name) => Some(Fact::Subject("node", name.clone())),
        Subject::Pool => Some(Fact::Subject(
            "pool",
            task.pool().unwrap_or(no_pool_label).to_owned(),
        )),
        _ => None,
    };
    let parts = task.parts().iter().flat_map(|part| match part {
        advice::Part::Instruction(lines) => paragraphs(lines)
            .map(|it| Fact::Instruction(if it.starts_with("- ") { "" } else { "do" }, it))
            .collect(),
        advice::Part::Block(block) => vec![Fact::Command("run", block.as_str().into())],
    });
    subject.into_iter().chain(parts)
}

/// The lines that name the findings which are new, and those which are gone, at one minor version of the path.
fn new_and_resolved_findings(hop: &PathHop) -> impl Iterator<Item = String> {
    let lists = [("new at", &hop.added), ("gone at", &hop.resolved)].into_iter();
    let lists = lists.filter(|(_, keys)| !keys.is_empty());
    lists.map(|(label, keys)| format!("{label} {}: {}", hop.to, sentences::names(keys, NAMES)))
}
