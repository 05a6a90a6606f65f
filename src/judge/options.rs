//! What to read of a cluster, and what to ask about it.

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::error::Error;
use crate::collect::cap::ObjectCountCap;
use crate::hints::TypedChoices;
use crate::inventory::Inventory;
use crate::inventory::assumption::{self, Assumption};
use crate::inventory::extras::BudgetReading;
use crate::inventory::labels::WantedMetadataKeys;
use crate::inventory::selector::NodeSelector;
use crate::plan::PlanOptions;
use crate::policy::gate::Gate;
use crate::policy::platforms::{self, PolicyChoice};
use crate::policy::question::{FailOn, Question, Target};
use crate::policy::waivers::{Acceptance, Accepted};
use crate::policy::{target, waiver_file};
use crate::report::ExpectedProgress;
use crate::run_flags::{Flag, RunFlags};

/// The options for checking a cluster. Each method sets the command-line flag of the same name. Without any, the cluster
/// is checked as it is now, with no upgrade target.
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
    /// Whether the user asked to check if disruption budgets block node drains, and so must be told if that check was not
    /// made.
    pub(crate) check_drains: bool,
    /// Whether this cluster is one of several that are checked together. The target of such a cluster counts as reached
    /// if the control plane runs it or is past it, even without `--allow-reached`.
    pub(crate) is_one_of_many: bool,
    pub(crate) scope: ReadScope,
    /// The flags, as typed, that generated commands must repeat and that the other fields cannot reproduce: paths of
    /// files, `--rollout` and `--fail-on`.
    pub(crate) typed_flags: RunFlags,
    /// The typed flags that a hint may have to tell its reader to leave out.
    pub(crate) choices: TypedChoices,
}

/// The options that decide what is read. Snapshots of one cluster with the same scope can replace each other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ReadScope {
    /// The namespace of a hosted control plane: the value of `-n`, unless that is kube-system.
    pub(crate) hosted: Option<String>,
    /// The node labels to keep in a snapshot, besides those that every check needs.
    pub(crate) labels: Vec<String>,
    pub(crate) server_version: Option<String>,
    pub(crate) kubectl_version: Option<String>,
    pub(crate) pool_label: Option<String>,
    pub(crate) budgets: BudgetReading,
    pub(crate) cap: ObjectCountCap,
}

impl ReadScope {
    pub(super) fn labels_to_keep(&self) -> WantedMetadataKeys {
        WantedMetadataKeys::new(self.labels.iter().chain(&self.pool_label).cloned())
    }
}

impl Options {
    /// The default options: no upgrade target, and the skew policy of the detected platform.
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
    /// `version-skew/upgrade-path`. Use it if the target will be installed directly, without the minors in between.
    #[must_use]
    pub fn fail_on_skip(mut self, fail: bool) -> Self {
        self.fail_on_skip = fail;
        self
    }

    /// Reads the disruption budgets of a live cluster, to find those that would stop a drain.
    #[must_use]
    pub fn check_drains(mut self, check: bool) -> Self {
        (self.check_drains, self.scope.budgets) = (check, check.into());
        self
    }

    /// The version of kube-apiserver, for a dump that does not show it.
    #[must_use]
    pub fn server_version(mut self, version: impl Into<String>) -> Self {
        self.scope.server_version = Some(version.into());
        self
    }

    /// The node label that names a node's pool, for a cluster that uses none of the well-known pool labels.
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
        self.keep_labels_needed_by(&assumption.selector);
        self.assume.push(assumption);
        Ok(self)
    }

    /// Leaves nodes out: `node/NAME`, `pool/NAME` or a label `KEY=VALUE`. Repeatable.
    pub fn exclude(mut self, selector: &str) -> Result<Self, Error> {
        let selector: NodeSelector = selector.parse().map_err(|error| Error::from_error(&error))?;
        self.keep_labels_needed_by(&selector);
        self.exclude.push(selector);
        Ok(self)
    }

    /// Adds the waivers in this text of a waiver file, as `--accept` does. Their expiry dates are compared with the day
    /// of this call, in UTC.
    pub fn accept(mut self, waivers: &str) -> Result<Self, Error> {
        let list = waiver_file::from_text("waivers", waivers).map_err(|error| Error::from_error(&error))?;
        self.question.waivers.list.extend(list);
        self.question.waivers.today = today();
        Ok(self)
    }

    /// Builds options directly from the question, the choice of policy and the options of the planner. Only tests use
    /// this.
    #[doc(hidden)]
    pub fn of_stages(question: Question, policy: PolicyChoice, plan: PlanOptions) -> Self {
        Self {
            question,
            policy,
            plan,
            ..Self::default()
        }
    }

    /// What to check on this cluster, with the names of `--rollout` resolved. If the target counts as already reached, it
    /// is removed from the question and returned as text beside it.
    pub(super) fn question_and_target_text_if_reached(
        &self,
        inventory: &Inventory,
    ) -> Result<(Question, Option<String>), Error> {
        let mut question = self.question.clone();
        let reached = target::target_text_if_already_reached(
            &question,
            inventory,
            self.allow_reached,
            // The preflight check of each cluster fails as it would alone, so a target that has been passed stops it.
            self.is_one_of_many && !self.preflight,
        );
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
            .map(|names| assumption::resolve_rollout_flag_to_node_names(inventory, names));
        question.rollout = rollout
            .transpose()
            .map_err(|error| Error::for_unmatched_selector("--rollout", &error))?;
        // A rollback to an earlier patch is not a typing error, so it is not rejected here. It becomes a gap later.
        let back = question.target.as_ref().filter(|_| question.rollback);
        if back
            .and_then(|it| target::release_if_rollback_within_minor(it, inventory))
            .is_none()
        {
            question
                .check_target(inventory)
                .map_err(|error| Error::from_error(&error))?;
        }
        Ok((question, reached))
    }

    pub(super) fn expected_progress(&self) -> ExpectedProgress {
        if self.verify && self.question.target.is_some() {
            ExpectedProgress::AtTarget
        } else if self.allow_reached {
            ExpectedProgress::BeforeOrAtTarget
        } else {
            ExpectedProgress::BeforeTarget
        }
    }

    /// Whether the preflight check applies: `--preflight` with the target of an upgrade. The interactive view (`-i`) can
    /// remove the target, or switch to a rollback.
    pub(super) const fn is_upgrade_preflight(&self) -> bool {
        self.preflight && self.question.target.is_some() && !self.question.rollback
    }

    /// The result that each waiver has in a cluster without any matching finding or risk: expired, unmatched, and so on.
    pub(crate) fn waiver_results_without_any_match(&self) -> Vec<Accepted> {
        let waivers = &self.question.waivers;
        crate::risks::apply_waivers(
            &mut [],
            &Acceptance::apply_waivers_to_findings(waivers, &[], &[]),
            waivers.today,
            false,
        )
    }

    /// The flags that repeat this run in a generated command, except the target, `--assume` and the connection flags.
    pub(super) fn flags_to_repeat_this_run(&self, is_live_cluster: bool) -> RunFlags {
        let (question, scope) = (&self.question, &self.scope);
        let policy = match self.policy {
            PolicyChoice::Auto | PolicyChoice::File(_) => None,
            PolicyChoice::Upstream => Some("upstream"),
            PolicyChoice::Named(name) => Some(name),
        };
        let mut flags = RunFlags::default();
        flags.add_boolean_flag_if_given(Flag::Rollback, question.rollback.then_some(true));
        flags.append(&self.plan.as_flags());
        flags.add(Flag::Policy, policy);
        flags.add(
            Flag::ServerVersion,
            scope.server_version.as_ref().filter(|_| is_live_cluster),
        );
        flags.add_boolean_flag_if_given(Flag::AllowIncomplete, question.allow_incomplete.then_some(true));
        flags.append(&self.typed_flags);
        flags.add(Flag::Namespace, &scope.hosted);
        flags.add(Flag::PoolLabel, &scope.pool_label);
        flags.add(Flag::Exclude, &self.exclude);
        flags
    }

    fn keep_labels_needed_by(&mut self, selector: &NodeSelector) {
        self.scope.labels.extend(selector.label_keys().map(str::to_owned));
    }
}

/// Today's date in UTC. A run that watches a cluster calls this for each report, because waivers expire.
pub(crate) fn today() -> Date {
    Timestamp::now().to_zoned_datetime(TimeZone::UTC).date()
}
