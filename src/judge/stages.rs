//! The program in short: the objects are read into an inventory and judged, path and plan are made, the report is put
//! together, and the risks of the plan and the advice for its steps are added. The stages meet only here; each of them
//! takes values and returns values.

use std::sync::Arc;

use super::error::Error;
use super::options::Options;
use super::snapshot::Snapshot;
use super::{advice, risks};
use crate::collect::masking::Masker;
use crate::inventory::details::Details;
use crate::inventory::extras::Extras;
use crate::inventory::{self, Inventory, ReadOptions, assumption};
use crate::plan::facts::PlanFacts;
use crate::plan::rest::Rest;
use crate::plan::steps::{Planned, Step};
use crate::plan::{self, PlanFlags, walk};
use crate::platforms::{Owner, Spec};
use crate::policy::assessment::Assessment;
use crate::policy::goal::Goal;
use crate::policy::rules::rollout::RolloutScope;
use crate::policy::skew_policy::Policy;
use crate::policy::{self, platforms};
use crate::report::{self, AsRead, Excluded, Judgement, ReportParts, Source, TargetKind};

/// Checks a cluster against the version skew policy, and plans the way to the target.
///
/// It reads nothing: the same snapshot and options always give the same result. It fails only if an option does not
/// fit the cluster, such as a selector that matches no node.
pub fn judge(snapshot: Snapshot, options: &Options) -> Result<Judgement, Error> {
    Seen::of(snapshot, options)?.judge(options, &[])
}

/// For tests that build the inventory themselves: the stages after it, as if the steps `done` had been carried out.
#[doc(hidden)]
pub fn judge_inventory(
    inventory: Inventory,
    source: Source,
    options: &Options,
    done: &[Step],
) -> Result<Judgement, Error> {
    Seen::without_excluded(inventory, source, options)?.judge(options, done)
}

/// A cluster as it was read, without the nodes that `--exclude` names. The full screen asks it many questions.
#[derive(Clone)]
pub(crate) struct Seen {
    inventory: Inventory,
    details: Arc<Details>,
    extras: Arc<Extras>,
    pub(crate) source: Source,
    excluded: Vec<Excluded>,
    masker: Masker,
}

impl Seen {
    pub(crate) fn of(snapshot: Snapshot, options: &Options) -> Result<Self, Error> {
        check_scope(&snapshot, options)?;
        let pool_label = options.scope.pool_label.clone();
        let details = Arc::new(Details::of(&snapshot.observed));
        let controllers = &snapshot.extras.controllers;
        let inventory = inventory::read_with(snapshot.observed, controllers, &ReadOptions { pool_label });
        Ok(Self {
            details,
            extras: Arc::new(snapshot.extras),
            masker: snapshot.masker,
            ..Self::without_excluded(inventory, snapshot.source, options)?
        })
    }

    fn without_excluded(inventory: Inventory, source: Source, options: &Options) -> Result<Self, Error> {
        let (inventory, excluded) = assumption::exclude(inventory, &options.exclude)
            .map_err(|error| unmatched("--exclude", &error))?;
        Ok(Self {
            inventory,
            details: Arc::default(),
            extras: Arc::default(),
            source,
            excluded,
            masker: Masker::default(),
        })
    }

    /// Runs the stages on the cluster as it would be with the assumptions of `options`, and after the steps `done`.
    pub(crate) fn judge(self, options: &Options, done: &[Step]) -> Result<Judgement, Error> {
        let as_read = (!options.assume.is_empty()).then(|| as_read(&self.inventory, options));
        let (inventory, mut assumed) = assumption::assume(self.inventory, &options.assume)
            .map_err(|error| unmatched("--assume", &error))?;
        assumed.extend(walk::assumed(done));
        let inventory = &walk::after(inventory, done);

        let policy = platforms::choose(&options.policy, inventory);
        let (mut question, reached) = options.question_for(inventory);
        if let Some(names) = question.rollout.take() {
            let names =
                assumption::rollout(inventory, names).map_err(|error| unmatched("--rollout", &error))?;
            question.rollout = Some(names);
        }
        let checked = question.check_target(inventory);
        checked.map_err(|error| Error::from_error(&error))?;
        let scope = RolloutScope::of(&options.question, inventory, &self.extras.controllers);
        let assessment = policy::evaluate_by(policy::rules::ALL, inventory, &policy, &question, scope);

        let plan_flags = PlanFlags {
            rollout: question.rollout.clone(),
            details: Arc::clone(&self.details),
            ..options.plan.clone()
        };
        let goal = Goal::of(&options.question, inventory);
        let rest = goal.map(|goal| Rest::of(goal, options.question.rollback, inventory, &plan_flags));
        let planned =
            (rest.as_ref()).and_then(|rest| plan(rest, inventory, &policy, &assessment, plan_flags));
        let (plan, plan_facts) = planned.unzip();
        let obstacle = plan.as_ref().and_then(Planned::obstacle);
        let path = plan::path::path_in(inventory, &policy, &question, &assessment, obstacle, scope);

        let report = report::assemble(ReportParts {
            inventory,
            question: &question,
            assessment,
            policy: &policy,
            path,
            plan,
            source: self.source,
            assumed,
            excluded: self.excluded,
        });
        let patched = rest
            .as_ref()
            .and_then(|rest| plan::patch::with_patch(report.plan.as_ref(), rest, inventory));
        let mut judgement = Judgement {
            patched,
            masker: self.masker,
            plan_facts: plan_facts.unwrap_or_default(),
            reached,
            cordoned_hosts: cordoned_hosts(inventory, &self.details),
            as_read: as_read.flatten(),
            ..Judgement::new(report)
        };
        judgement.settle_progress(rest, inventory, options.allow_reached);
        risks::add(&mut judgement, (inventory, &self.details, &self.extras), options);
        advice::add(&mut judgement, (inventory, &self.details), &policy, options);
        judgement.settle_gate();
        Ok(judgement)
    }
}

/// The plan for a target that is a move, and for any other goal while a step can do something that is left.
fn plan(
    rest: &Rest,
    inventory: &Inventory,
    policy: &Policy,
    assessment: &Assessment,
    flags: PlanFlags,
) -> Option<(Planned, PlanFacts)> {
    let is_asked = match assessment.target.as_ref().map(|asked| asked.kind) {
        Some(TargetKind::Hop(_) | TargetKind::Nodes(_) | TargetKind::Rollback(_)) => true,
        // Until all kube-apiservers run a patch, no node may get it.
        Some(TargetKind::Patch) if !rest.has_arrived => return None,
        _ => false,
    };
    let goal = rest.goal.minor;
    // A patch below that of the newest kube-apiserver is refused, but the upgrade that is under way must go on.
    let is_under_way = assessment
        .apiservers
        .is_some_and(|it| it.hi == goal && it.lo.next() == goal);
    let is_needed = is_asked || rest.needs_plan() && (rest.has_arrived || is_under_way);
    let may_mend = rest.has_arrived && !rest.is_rollback && assessment.in_policy == Some(false);
    if !is_needed && !may_mend {
        return None;
    }
    let planned = if rest.is_rollback {
        (
            plan::rollback::steps(inventory, policy, goal),
            PlanFacts::default(),
        )
    } else {
        plan::upgrade(inventory, policy, goal, &flags.finishing(rest))
    };
    let has_steps = matches!(&planned.0, Planned::Plan(plan) if !plan.steps.is_empty());
    (is_needed || has_steps).then_some(planned)
}

/// The judged nodes that are cordoned, and that no provider is about to replace.
fn cordoned_hosts(inventory: &Inventory, details: &Details) -> Vec<String> {
    let (platform, unknown) = (Spec::of(inventory), Owner::default());
    let cordoned = inventory
        .nodes
        .iter()
        .filter(|node| node.cordoned && node.is_judged());
    let hosts = cordoned.filter(|node| {
        let owner = details.node(&node.name).map_or(&unknown, |it| &it.owner);
        !platform.manager(node, owner).replaces_nodes()
    });
    hosts.map(|node| node.name.clone()).collect()
}

/// The findings without the assumptions, so that a what-if can show its difference.
fn as_read(inventory: &Inventory, options: &Options) -> Option<AsRead> {
    let (question, _) = options.question_for(inventory);
    question.check_target(inventory).ok()?;
    let policy = platforms::choose(&options.policy, inventory);
    Some(AsRead::of(policy::evaluate(inventory, &policy, &question)))
}

/// Rejects options that need something that the snapshot has not kept, because the result would be wrong in silence.
fn check_scope(snapshot: &Snapshot, options: &Options) -> Result<(), Error> {
    let (read, asked) = (&snapshot.scope, &options.scope);
    let kept = read.wanted();
    let mut needed = asked.labels.iter().chain(&asked.pool_label);
    let missing = match needed.find(|key| !kept.label(key)) {
        Some(key) => format!("the label {key}"),
        None if asked.server_version.is_some() && asked.server_version != read.server_version => {
            "this server version".to_owned()
        }
        None => return Ok(()),
    };
    Err(Error::new(format!("the snapshot was read without {missing}")).hint("read it with the same options"))
}

fn unmatched(flag: &str, error: &assumption::AssumeError) -> Error {
    Error::new(flag)
        .because(error.to_string())
        .hint("a selector is node/NAME, pool/NAME, a label KEY=VALUE, or with --assume a component")
}
