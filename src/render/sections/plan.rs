//! The path, with what blocks each minor, and the plan, with a line for each pool of a step.

use super::{
    BEFORE, DetailLevel, LabelledDetail, Note, PathStatus, PlanStep, Section, SectionBuilder, SummaryPart,
};
use crate::advice::{self, StepAdvice, Subject, Task};
use crate::plan::steps::{Direction, Plan, Reason, Step, StepKind};
use crate::platforms::TaskPurpose;
use crate::render::advice::{instruction_as_paragraphs, platform_rollback_conditions, rollback_cost_phrase};
use crate::render::sentences::{self, UpgradeBlockers};
use crate::render::terminal_style::Paint;
use crate::report::{PathHop, Verdict, VerifyAnswer};

const NAMES: usize = 8;

impl<'a> SectionBuilder<'a, '_> {
    pub(super) fn upgrade_path_section(&self) -> Option<Section<'a>> {
        let path = &self.report.path;
        let mut summary = vec![SummaryPart::from(path.first()?.from.to_string())];
        let mut earlier = UpgradeBlockers::default();
        for hop in path {
            let blockers = match hop.verdict {
                Verdict::Blocked => UpgradeBlockers::on_way_to_target(self.report, Some(hop.to), |node| {
                    self.shown.selection_includes_node(node)
                }),
                Verdict::Ready | Verdict::Unknown => UpgradeBlockers::default(),
            };
            let (status, names) = self.path_entry_status_and_names(hop, &blockers, &earlier);
            summary.push(SummaryPart {
                text: format!("→ {}", hop.to),
                verdict: Some(hop.verdict),
                status,
                blockers: names,
            });
            earlier = blockers;
        }
        let mut notes = Vec::new();
        if let Some(plan) = self
            .report
            .plan
            .as_ref()
            .filter(|plan| self.plan_adds_nothing_to_upgrade_path(plan))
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
                    .map(|warning| SummaryPart::from(format!("({warning})"))),
            );
            summary.extend(self.possible_extra_node_upgrade_notes(plan));
        }
        if self.depth == DetailLevel::Details {
            notes.extend(path.iter().flat_map(new_and_resolved_findings).map(Note::from));
        }
        Some(Section {
            title: "Path",
            summary,
            notes,
            ..Section::default()
        })
    }

    /// The words after a minor version in the upgrade path, such as "blocked by ", and the names that follow them. What
    /// already blocks the previous minor version is not named again.
    fn path_entry_status_and_names(
        &self,
        hop: &PathHop,
        blockers: &UpgradeBlockers<'_>,
        previous_blockers: &UpgradeBlockers<'_>,
    ) -> (PathStatus, Vec<String>) {
        let report = self.report;
        let at_most = if self.depth.is_briefest() {
            NAMES
        } else {
            usize::MAX
        };
        let mut names = blockers.limited_names_of_new_blockers(at_most, previous_blockers, &self.pools);
        let (managers, before) = (
            report.managers_blocking_upgrade_to(hop.to),
            report.managers_blocking_upgrade_to(hop.from),
        );
        if before.is_empty() {
            names.splice(..0, managers.iter().map(|it| (*it).to_owned()));
        }
        let is_first = previous_blockers.is_empty() && before.is_empty();
        let is_blocked = !blockers.is_empty() || !managers.is_empty();
        let is_under_way = hop.to > hop.from && Some(hop.to) <= report.control_plane.newest;
        // Most k0s controllers have no row in the matrix.
        let controllers = report.control_plane.instances.iter();
        let older = controllers.filter(|it| it.is_k0s_controller() && it.judged && it.minor < Some(hop.to));
        let older: Vec<&str> = older.map(|it| it.name.as_str()).collect();
        let on = if older.is_empty() {
            String::new()
        } else {
            format!(" on {}", sentences::names(&older, NAMES))
        };
        let (named_verdict, rest) = match (is_blocked, is_under_way, hop.verdict) {
            (true, true, _) => (None, format!("under way{on}, already too new for ")),
            (false, true, _) => (None, format!("under way{on}")),
            (true, false, _) if is_first => (Some(Verdict::Blocked), " by ".to_owned()),
            (true, false, _) if names.is_empty() => (None, "as before".to_owned()),
            (true, false, _) => (None, "also by ".to_owned()),
            (false, false, Verdict::Ready) => (None, String::new()),
            (false, false, verdict) => (Some(verdict), String::new()),
        };
        (PathStatus { named_verdict, rest }, names)
    }

    /// Whether the brief terminal output omits the plan, because it has only the control plane upgrades that the section
    /// "Path" already shows.
    fn plan_adds_nothing_to_upgrade_path(&self, plan: &Plan) -> bool {
        let is_plain = |step: &Step| {
            let replaces_nodes = self
                .report
                .advice()
                .step(step.number)
                .is_some_and(|it| it.replaced().is_some());
            step.kind == StepKind::Hop && step.reason != Reason::FinishHop && !replaces_nodes
        };
        self.depth.is_briefest()
            && self.report.verdict == Verdict::Ready
            && plan.steps.iter().all(is_plain)
            && self.report.patched.is_none()
            && plan.unplanned.is_empty()
            && plan.remaining.is_empty()
            && self
                .report
                .plan_facts
                .nodes_lagging_beyond_platform_limit()
                .is_none()
    }

    pub(super) fn plan_section(&self) -> Option<Section<'a>> {
        let report = self.report;
        let Some(plan) = report.plan_including_patch_steps() else {
            return self.no_plan_section();
        };
        if self.plan_adds_nothing_to_upgrade_path(plan) {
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
            DetailLevel::Screen | DetailLevel::Comment => {
                sentences::group_steps_for_display(&plan.steps).collect()
            }
            DetailLevel::Details | DetailLevel::Page => plan.steps.chunks(1).collect(),
        };
        for run in runs {
            match self.plan_entry_for_steps(run, plan) {
                Some(step) => steps.push(step),
                None => left_out += run.len(),
            }
        }
        let left_out = (left_out > 0).then(|| Note {
            text: format!(
                "{} of other nodes not shown",
                sentences::count_with_noun(left_out, "step")
            ),
            paint: Some(Paint::Faint),
        });
        let mut summary = vec![sentences::plan_heading(plan, &report.plan_facts).into()];
        summary.extend(self.possible_extra_node_upgrade_notes(plan));
        Some(Section {
            title: "Plan",
            summary,
            steps,
            notes: left_out.into_iter().chain(self.notes_below_plan(plan)).collect(),
            ..Section::default()
        })
    }

    fn possible_extra_node_upgrade_notes(&self, plan: &Plan) -> impl Iterator<Item = SummaryPart> {
        sentences::possible_extra_node_upgrades(self.report, plan).map(|more| format!("· {more}").into())
    }

    /// The section "Before you start": the variables that the commands need, and the runbook's checklist.
    pub(super) fn before_you_start_section(&self) -> Option<Section<'a>> {
        let advice = self.report.advice();
        let is_verified = self.is_upgrade_verified_as_done();
        let left = || advice.before().iter().chain(self.tasks_after_last_step());
        let variables = advice.variables().iter();
        let variables = variables.filter(|it| !is_verified || left().any(|task| task.uses_variable(it)));
        let variables = variables.flat_map(|it| {
            let set = LabelledDetail::Instruction("set", format!("`{}`: {}", it.name(), it.meaning()));
            let name = it
                .unsafe_name()
                .map(|name| LabelledDetail::Text("name", name.to_owned()));
            [set].into_iter().chain(name)
        });
        let warning = sentences::warning_if_nodes_read_from_table(self.report)
            .map(|it| LabelledDetail::Instruction("do", it.to_owned()));
        let tasks = details_of_tasks(advice.before(), self.shown.no_pool_label);
        self.checklist_section(BEFORE, warning.into_iter().chain(variables).chain(tasks))
    }

    /// The section "Afterwards": the tasks that follow the last step.
    pub(super) fn afterwards_section(&self) -> Option<Section<'a>> {
        self.checklist_section(
            "Afterwards",
            details_of_tasks(self.tasks_after_last_step(), self.shown.no_pool_label),
        )
    }

    /// The tasks that follow the last step. After a passed `--verify`, only the clean-up is left.
    fn tasks_after_last_step(&self) -> &'a [Task] {
        match self.report.advice().afterwards() {
            [clean_up @ .., last]
                if last.purpose() == TaskPurpose::Verify && self.is_upgrade_verified_as_done() =>
            {
                clean_up
            }
            all => all,
        }
    }

    fn is_upgrade_verified_as_done(&self) -> bool {
        self.report.verify_answer() == Some(VerifyAnswer::Done)
    }

    fn checklist_section(
        &self,
        title: &'static str,
        facts: impl Iterator<Item = LabelledDetail<'a>>,
    ) -> Option<Section<'a>> {
        let facts: Vec<LabelledDetail<'_>> = facts
            .filter(|_| self.depth.shows_commands_and_full_lists())
            .collect();
        (!facts.is_empty()).then(|| Section {
            title,
            facts,
            ..Section::default()
        })
    }

    fn no_plan_section(&self) -> Option<Section<'a>> {
        let why = sentences::why_no_plan(self.report)?;
        // Unless the verdict is blocked, the first line has the reason already.
        if self.depth.is_briefest() && self.report.verdict != Verdict::Blocked {
            return None;
        }
        let lagging = sentences::kubelets_below_target_sentence(self.report, &self.pools, NAMES)
            .filter(|_| !self.depth.is_briefest());
        Some(Section {
            title: "Plan",
            summary: vec![why.to_owned().into()],
            notes: lagging.into_iter().map(Note::from).collect(),
            ..Section::default()
        })
    }

    /// The entry in the section "Plan" for one step, or for several steps that are shown as one. `None` if they concern no
    /// node that `-l` and `--only` select.
    fn plan_entry_for_steps(&self, merged_steps: &'a [Step], plan: &Plan) -> Option<PlanStep<'a>> {
        let (first, last) = (merged_steps.first()?, merged_steps.last()?);
        let mut nodes = merged_steps
            .iter()
            .flat_map(|step| step.nodes.iter().chain(step.kube_proxy_of.iter()))
            .peekable();
        let is_about_nodes = !first.kind.moves_apiservers() && nodes.peek().is_some();
        if is_about_nodes && !nodes.any(|node| self.shown.selection_includes_node(node)) {
            return None;
        }
        let keep = |pool: Option<&str>| self.shown.selection_includes_pool(pool);
        Some(PlanStep {
            numbers: match merged_steps {
                [one] => one.number.to_string(),
                _ => format!("{}–{}", first.number, last.number),
            },
            lines: sentences::lines_of_steps(self.report, merged_steps, keep),
            facts: match merged_steps {
                [one] if !self.depth.is_briefest() => self.step_details(one, plan),
                _ => Vec::new(),
            },
        })
    }

    fn step_details(&self, step: &'a Step, plan: &Plan) -> Vec<LabelledDetail<'a>> {
        let advice = self.report.advice().step(step.number);
        let mut facts = Vec::new();
        if let Some(window) = step.window.filter(|_| plan.windows > 1) {
            facts.push(LabelledDetail::Text(
                "window",
                format!("{window} of {}", plan.windows),
            ));
        }
        if self.depth.shows_commands_and_full_lists() {
            facts.extend(
                sentences::step_reasons(self.report, step)
                    .into_iter()
                    .map(|why| LabelledDetail::Text("why", why)),
            );
        }
        let are_whole_pools = step
            .pools
            .iter()
            .all(|pool| pool.name.is_some() && pool.nodes == pool.of);
        if self.depth.shows_commands_and_full_lists() && step.kind == StepKind::Kubelets && !are_whole_pools {
            facts.push(LabelledDetail::Names("nodes", step.nodes[..].into()));
        }
        facts.extend(
            step.notes
                .iter()
                .map(|note| LabelledDetail::Text("note", sentences::step_note_text(note, NAMES))),
        );
        if self.depth.shows_commands_and_full_lists() {
            let risks = self.report.risks_at(step.number);
            facts.extend(risks.map(|risk| LabelledDetail::Text("risk", sentences::risk::title(risk))));
            let cost = advice
                .filter(|it| !it.is_final())
                .and_then(|it| rollback_cost_phrase(step, it));
            facts.extend(cost.map(|cost| LabelledDetail::Text("rollback", cost)));
            facts.extend(details_of_tasks(
                advice.map_or(&[][..], StepAdvice::tasks),
                self.shown.no_pool_label,
            ));
            let recovery = advice.iter().flat_map(|it| it.recovery());
            facts.extend(recovery.map(|line| LabelledDetail::Instruction("if", line.clone())));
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
        let harmed = self.report.plan_facts.nodes_lagging_beyond_platform_limit();
        notes.extend(
            harmed.map(|it| Note::from(sentences::lagging_nodes_warning(it, self.report, &self.pools))),
        );
        notes.extend(
            sentences::note_on_optional_node_upgrades(&self.report.plan_facts, &self.pools).map(Note::from),
        );
        notes.extend(sentences::note_on_nodes_left_for_later_plan(self.report).map(Note::from));
        let unplanned = self.shown.filter_to_selection(&plan.unplanned);
        if !unplanned.is_empty() {
            notes.push(
                format!(
                    "Not planned, because a version is unknown: {}",
                    self.pools.phrase_for_nodes(&unplanned)
                )
                .into(),
            );
        }
        if !plan.optional.is_empty() && (plan.direction == Direction::Up || !self.depth.is_briefest()) {
            let target = self.report.target.as_ref().map(|target| target.text.as_str());
            let target = target.or(self.report.reached()).unwrap_or("the target");
            let is_shown = |node: &str| self.shown.selection_includes_node(node);
            notes
                .push(sentences::note_on_nodes_left_below_target(self.report, plan, target, is_shown).into());
        }
        if self.depth.shows_commands_and_full_lists() {
            let terms = plan
                .steps
                .iter()
                .find_map(|step| platform_rollback_conditions(self.report.advice(), step));
            notes.extend(terms.map(Note::from));
            notes.extend(
                sentences::alternative_plan_cost_lines(plan)
                    .into_iter()
                    .map(Note::from),
            );
        }
        notes
    }
}

/// The instructions and commands of these runbook tasks, as labelled details. Consecutive tasks with the same
/// documentation link share one link.
fn details_of_tasks<'a>(
    tasks: &'a [Task],
    no_pool_label: &'static str,
) -> impl Iterator<Item = LabelledDetail<'a>> {
    tasks
        .chunk_by(|a, b| a.source() == b.source())
        .flat_map(move |run| {
            let source = Some(run[0].source()).filter(|source| !source.is_empty());
            run.iter()
                .flat_map(move |own| details_of_task(own, no_pool_label))
                .chain(source.map(|source| LabelledDetail::Link("source", source)))
        })
}

/// One runbook task as labelled details: the node or pool that it is about, then its instructions and commands.
fn details_of_task<'a>(
    task: &'a Task,
    no_pool_label: &str,
) -> impl Iterator<Item = LabelledDetail<'a>> + use<'a> {
    let subject = match task.subject() {
        Subject::Node(name) => Some(LabelledDetail::Subject("node", name.clone())),
        Subject::Pool => Some(LabelledDetail::Subject(
            "pool",
            task.pool().unwrap_or(no_pool_label).to_owned(),
        )),
        _ => None,
    };
    let parts = task.parts().iter().flat_map(|part| match part {
        advice::Part::Instruction(lines) => instruction_as_paragraphs(lines)
            .map(|it| LabelledDetail::Instruction(if it.starts_with("- ") { "" } else { "do" }, it))
            .collect(),
        advice::Part::Block(block) => vec![LabelledDetail::Command("run", block.as_str().into())],
    });
    subject.into_iter().chain(parts)
}

/// The lines that name the findings which are new, and those which are gone, at one minor version of the path.
fn new_and_resolved_findings(hop: &PathHop) -> impl Iterator<Item = String> {
    let lists = [("new at", &hop.added), ("gone at", &hop.resolved)].into_iter();
    let lists = lists.filter(|(_, keys)| !keys.is_empty());
    lists.map(|(label, keys)| format!("{label} {}: {}", hop.to, sentences::names(keys, NAMES)))
}
