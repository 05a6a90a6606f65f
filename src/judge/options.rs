//! What to read of a cluster, and what to ask about it.

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::error::Error;
use crate::collect::cap::Cap;
use crate::inventory::Inventory;
use crate::inventory::assumption::{self, Assumption};
use crate::inventory::labels::Wanted;
use crate::inventory::selector::NodeSelector;
use crate::plan::PlanOptions;
use crate::policy::gate::Gate;
use crate::policy::platforms::{self, PolicyChoice};
use crate::policy::question::{FailOn, Question, Target};
use crate::policy::waivers::{Acceptance, Accepted};
use crate::policy::{target, waiver_file};
use crate::report::Expects;
use crate::risks::Risk;
use crate::run_flags::{Flag, RunFlags};

/// What to ask about a cluster. Each method is the flag of the same name; without any, today's state is checked.
///
/// Give the same options when the [`Snapshot`](super::Snapshot) is read, which keeps only the labels that they need.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of its own")]
pub struct Options {
    pub(crate) question: Question,
    pub(crate) policy: PolicyChoice,
    pub(crate) exclude: Vec<NodeSelector>,
    pub(crate) assume: Vec<Assumption>,
    pub(crate) plan: PlanOptions,
    pub(crate) allow_reached: bool,
    pub(crate) fail_on_risk: bool,
    /// `--verify`, which also sets `allow_reached` and `fail_on_risk`.
    pub(crate) verify: bool,
    pub(crate) fail_on_skip: bool,
    /// `--preflight`, which also sets `allow_reached` and `fail_on_skip`.
    pub(crate) preflight: bool,
    /// Whether the user asked for the check of drains, and so must be told if it was not made.
    pub(crate) check_drains: bool,
    /// Whether this cluster is one of many that are checked together. Such a cluster is always done if it runs the target
    /// or is past it.
    pub(crate) is_one_of_many: bool,
    pub(crate) scope: Scope,
    /// The typed flags that the other fields do not show: files, the rollout list and the threshold.
    pub(crate) typed_flags: RunFlags,
}

/// The options that decide what is read. Snapshots of one cluster with the same scope can replace each other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Scope {
    /// The namespace of a hosted control plane: the value of `-n`, unless that is kube-system.
    pub(crate) hosted: Option<String>,
    /// The node labels to keep in a snapshot, besides those that every check needs.
    pub(crate) labels: Vec<String>,
    pub(crate) server_version: Option<String>,
    pub(crate) kubectl_version: Option<String>,
    pub(crate) pool_label: Option<String>,
    pub(crate) check_drains: bool,
    pub(crate) cap: Cap,
}

impl Scope {
    pub(super) fn labels_to_keep(&self) -> Wanted {
        Wanted::new(self.labels.iter().chain(&self.pool_label).cloned())
    }
}

impl Options {
    /// Checks today's state by the policy of the platform that is detected.
    pub fn new() -> Self {
        Self::default()
    }

    /// The version to upgrade to: `"1.37".parse()?`, a patch, `next` or `+2`.
    #[must_use]
    pub fn target(mut self, target: Target) -> Self {
        self.question.target = Some(target);
        self
    }

    /// Checks and plans a rollback of the control plane by one minor version.
    #[must_use]
    pub fn rollback(mut self, rollback: bool) -> Self {
        self.question.rollback = rollback;
        self
    }

    /// Plans until every node and kube-proxy runs the target. On kubeadm, all nodes then follow each control plane upgrade.
    #[must_use]
    pub fn finish_nodes(mut self, finish: bool) -> Self {
        self.question.finish_nodes = finish;
        self.plan.finish_nodes = Some(finish);
        self
    }

    /// The severity at which the gate fails. The default is blocker with a target, and warning without.
    #[must_use]
    pub fn fail_on(mut self, fail_on: FailOn) -> Self {
        self.question.fail_on = Some(fail_on);
        self
    }

    /// Lets the gate pass although something was not assessed. The verdict stays unknown.
    #[must_use]
    pub fn allow_incomplete(mut self, allow: bool) -> Self {
        self.question.allow_incomplete = allow;
        self
    }

    /// Checks today's state if the control plane already runs the target, or is back at it, instead of giving no verdict. See
    /// [`Judgement::reached`](crate::Judgement::reached).
    #[must_use]
    pub fn allow_reached(mut self, allow: bool) -> Self {
        self.allow_reached = allow;
        self
    }

    /// Fails the gate if there is a [`Risk`](crate::Risk) that no waiver covers.
    #[must_use]
    pub fn fail_on_risk(mut self, fail: bool) -> Self {
        self.fail_on_risk = fail;
        self
    }

    /// Fails the gate if the target is more than one minor above the oldest kube-apiserver, unless a waiver covers
    /// `version-skew/upgrade-path`. For a caller that installs the target in one move.
    #[must_use]
    pub fn fail_on_skip(mut self, fail: bool) -> Self {
        self.fail_on_skip = fail;
        self
    }

    /// Reads the disruption budgets of a live cluster, to find those that would stop a drain.
    #[must_use]
    pub fn check_drains(mut self, check: bool) -> Self {
        (self.check_drains, self.scope.check_drains) = (check, check);
        self
    }

    /// The version of kube-apiserver, for a dump that does not show it.
    #[must_use]
    pub fn server_version(mut self, version: impl Into<String>) -> Self {
        self.scope.server_version = Some(version.into());
        self
    }

    /// The label that names the pool of a node, where it is none of the known ones.
    #[must_use]
    pub fn pool_label(mut self, key: impl Into<String>) -> Self {
        self.scope.pool_label = Some(key.into());
        self
    }

    /// The policy by its name: `auto`, `upstream`, or a platform such as `eks`.
    pub fn policy(mut self, name: &str) -> Result<Self, Error> {
        self.policy = PolicyChoice::named(name).ok_or_else(|| {
            let names: Vec<_> = platforms::names().collect();
            Error::new(format!("unknown policy \"{name}\"")).hint(format!("use one of {}", names.join(", ")))
        })?;
        Ok(self)
    }

    /// Checks the cluster as if some nodes or a component already ran a minor: `pool/gpu=1.36`. Repeatable.
    pub fn assume(mut self, assumption: &str) -> Result<Self, Error> {
        let assumption: Assumption = assumption.parse().map_err(|error| Error::from_error(&error))?;
        self.keep_labels_of(&assumption.selector);
        self.assume.push(assumption);
        Ok(self)
    }

    /// Leaves nodes out: `node/NAME`, `pool/NAME` or a label `KEY=VALUE`. Repeatable.
    pub fn exclude(mut self, selector: &str) -> Result<Self, Error> {
        let selector: NodeSelector = selector.parse().map_err(|error| Error::from_error(&error))?;
        self.keep_labels_of(&selector);
        self.exclude.push(selector);
        Ok(self)
    }

    /// Accepts findings by the text of a waiver file. Their dates are compared with the day of this call, in UTC.
    pub fn accept(mut self, waivers: &str) -> Result<Self, Error> {
        let list = waiver_file::from_text("waivers", waivers).map_err(|error| Error::from_error(&error))?;
        self.question.waivers.list.extend(list);
        self.question.waivers.today = today();
        Ok(self)
    }

    /// Builds options from those of each stage. Only tests use this.
    #[doc(hidden)]
    pub fn of_stages(question: Question, policy: PolicyChoice, plan: PlanOptions) -> Self {
        Self {
            question,
            policy,
            plan,
            ..Self::default()
        }
    }

    /// The question for this cluster. A target that counts as reached is removed from the question and returned beside
    /// it.
    pub(super) fn question_for(&self, inventory: &Inventory) -> Result<(Question, Option<String>), Error> {
        let mut question = self.question.clone();
        let reached = target::text_if_reached(&question, inventory, self.allow_reached, self.is_one_of_many);
        if reached.is_some() {
            (question.target, question.rollback) = (None, false);
            if self.allow_reached {
                // A job with a fixed target keeps its threshold after the upgrade.
                question
                    .fail_on
                    .get_or_insert(FailOn::Severity(Gate::default_threshold(true)));
            }
        }
        let rollout = question
            .rollout
            .take()
            .map(|names| assumption::resolve_rollout_names(inventory, names));
        question.rollout = rollout
            .transpose()
            .map_err(|error| Error::unmatched_selector("--rollout", &error))?;
        // A rollback to an earlier patch is not a typing error, so it is not rejected here. It becomes a gap later.
        let back = question.target.as_ref().filter(|_| question.rollback);
        if back
            .and_then(|it| target::patch_to_go_back_to(it, inventory))
            .is_none()
        {
            question
                .check_target(inventory)
                .map_err(|error| Error::from_error(&error))?;
        }
        Ok((question, reached))
    }

    pub(super) fn expected_progress(&self) -> Expects {
        if self.verify && self.question.target.is_some() {
            Expects::End
        } else if self.allow_reached {
            Expects::Either
        } else {
            Expects::Move
        }
    }

    /// Whether the preflight check applies: `--preflight` with the target of an upgrade. The full screen can remove the
    /// target, or switch to a rollback.
    pub(super) const fn asks_preflight(&self) -> bool {
        self.preflight && self.question.target.is_some() && !self.question.rollback
    }

    /// Whether this risk fails the gate, unless a waiver covers it.
    pub(super) fn fails_on(&self, risk: &Risk) -> bool {
        self.fail_on_risk || self.asks_preflight() && risk.stops_preflight()
    }

    /// The result of each waiver in a cluster where it matches nothing.
    pub(crate) fn unmatched_waivers(&self) -> Vec<Accepted> {
        let waivers = &self.question.waivers;
        crate::risks::apply_waivers(
            &mut [],
            &Acceptance::new(waivers, &[], &[]),
            waivers.today,
            |_| false,
        )
    }

    /// The flags that ask this question again, without the target, the assumptions and the connection.
    pub(super) fn flags_to_repeat(&self, is_live: bool, finish_nodes: Option<bool>) -> RunFlags {
        let (plan, question, scope) = (&self.plan, &self.question, &self.scope);
        let policy = match self.policy {
            PolicyChoice::Auto | PolicyChoice::File(_) => None,
            PolicyChoice::Upstream => Some("upstream"),
            PolicyChoice::Named(name) => Some(name),
        };
        let mut flags = RunFlags::default();
        flags.add_switch(Flag::Rollback, question.rollback.then_some(true));
        flags.add_switch(Flag::FinishNodes, finish_nodes);
        flags.add_switch(Flag::Lockstep, plan.lockstep);
        flags.add_switch(Flag::WholePools, plan.whole_pools);
        flags.add_switch(Flag::KeepRollback, plan.keep_rollback.then_some(true));
        flags.add(
            Flag::NodeStep,
            plan.node_step_one.map(|one| if one { "one" } else { "max" }),
        );
        flags.add(Flag::Policy, policy);
        flags.add(
            Flag::ServerVersion,
            scope.server_version.as_ref().filter(|_| is_live),
        );
        flags.add_switch(Flag::AllowIncomplete, question.allow_incomplete.then_some(true));
        flags.append(&self.typed_flags);
        flags.add(Flag::Namespace, &scope.hosted);
        flags.add(Flag::PoolLabel, &scope.pool_label);
        flags.add(Flag::Exclude, &self.exclude);
        flags
    }

    fn keep_labels_of(&mut self, selector: &NodeSelector) {
        self.scope.labels.extend(selector.label_keys().map(str::to_owned));
    }
}

/// Today's date in UTC. A run that follows a cluster calls this for each report, because waivers expire.
pub(crate) fn today() -> Date {
    Timestamp::now().to_zoned_datetime(TimeZone::UTC).date()
}
