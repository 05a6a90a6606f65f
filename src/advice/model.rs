//! The types of the advice.

use super::shell;
use crate::inventory::version::Minor;
use crate::plan::steps::{Command, Plan, Reason, StepPool};
use crate::platforms::EtcdUpgrade;
use crate::platforms::{KeptByUpgrade, NodeUpgrader, TaskPurpose, Tested, WayBack};

/// How to carry out a plan on one cluster. Without steps it has only the tasks for cordoned hosts and the closing check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub struct Advice {
    pub(super) platform: Option<&'static str>,

    pub(super) variables: Vec<Variable>,
    pub(super) before: Vec<Task>,
    /// The advice for each step: first for the `planned` steps between minors, and then for those of a patch.
    pub(super) steps: Vec<StepAdvice>,
    pub(super) planned: usize,
    pub(super) reprint_task: Option<Task>,
    pub(super) afterwards: Vec<Task>,
    pub(super) left_behind: Vec<String>,
    /// Whether some of the nodes that are left behind may reach the target all the same: by themselves, or with the rest of
    /// their pool.
    pub(crate) older_may_move: bool,
    /// How many of the nodes that are left behind have a kubelet of an older minor, and not only an older patch or
    /// kube-proxy.
    pub(crate) older_kubelets: usize,
    /// Whether a node that is left behind is older only by a kube-proxy.
    pub(crate) older_proxies: bool,
    /// Whether a kube-proxy is still older than the target at the end, and upgrading its node would not update it.
    pub(crate) older_workload: bool,
    pub(crate) next_blockers: Option<NextBlockers>,
    /// How many nodes of older minors get their steps only in the next runbook, after the control plane has the patch that
    /// `--target` names.
    pub(crate) postponed: usize,
    /// Whether the runbook has a checkbox to uncordon a node that is cordoned today.
    pub(crate) has_cordoned_host: bool,
    /// Whether a step begins with the preflight check.
    pub(crate) has_preflight_check: bool,
    pub(super) way_back: Option<&'static WayBack>,
    pub(super) is_refused: bool,
}

impl Advice {
    /// The name of what upgrades the control plane, such as `EKS` or `Rancher`.
    pub fn platform(&self) -> Option<&'static str> {
        self.platform
    }

    /// The shell variables that the operator sets, sorted by name.
    pub fn variables(&self) -> &[Variable] {
        &self.variables
    }

    /// What must be true before the first step, and is not checked by this tool.
    pub fn before(&self) -> &[Task] {
        &self.before
    }

    /// The advice for each step of the plan, in the same order. Steps that change only the patch are left out.
    pub fn steps(&self) -> &[StepAdvice] {
        &self.steps[..self.planned]
    }

    /// One entry for each step of the plan, and then one for each step of a patch.
    pub(crate) fn all_steps(&self) -> &[StepAdvice] {
        &self.steps
    }

    /// Whether any step drains a node.
    pub(crate) fn drains_any_node(&self) -> bool {
        self.steps
            .iter()
            .flat_map(|step| &step.moved)
            .any(|it| it.is_drained)
    }

    /// The command that prints the runbook again.
    pub(crate) fn reprint_task(&self) -> Option<&Task> {
        self.reprint_task.as_ref()
    }

    /// The advice for the step with this number, from 1.
    pub fn step(&self, number: usize) -> Option<&StepAdvice> {
        self.steps.get(number.checked_sub(1)?)
    }

    /// What remains to do after the last step.
    pub fn afterwards(&self) -> &[Task] {
        &self.afterwards
    }

    /// The nodes that still run older, supported versions at the end. Nodes that a step also replaces are not among
    /// them.
    pub fn left_behind(&self) -> &[String] {
        &self.left_behind
    }

    /// Whether and on which conditions the platform can roll its control plane back. `None` if that is not known.
    pub fn offer(&self) -> Option<&'static WayBack> {
        self.way_back
    }

    /// Whether the plan is a rollback that the platform cannot do. No step of it may be carried out.
    pub fn is_refused_rollback(&self) -> bool {
        self.is_refused
    }

    /// Gives each step of `plan` its commands and whether it drains a node. Of the nodes whose upgrade the plan lists as
    /// optional, it keeps only those that no command upgrades anyway.
    pub(crate) fn write_commands_into_plan(&self, plan: &mut Plan) {
        for (step, advice) in plan.steps.iter_mut().zip(&self.steps) {
            step.commands = advice.commands();
            step.drain = advice.moved.iter().any(|it| it.is_drained);
        }
        let older: foldhash::HashSet<&String> = self.left_behind.iter().collect();
        plan.optional.retain(|node| older.contains(node));
    }
}

/// How the members of etcd can get the patch that a step needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EtcdPatchBy {
    /// Set `etcd.local.imageTag`, and run `kubeadm upgrade` for this minor, which all control plane nodes run just before
    /// the step.
    TagBefore(Minor),
    /// Set `etcd.local.imageTag`, so that the step's own `kubeadm upgrade` installs the patch.
    TagInStep,
    /// Patch etcd by hand, as its manual describes, because kubeadm of this minor may not start the older etcd.
    Hand(Minor),
    /// Run Kubespray's playbook for this minor, which the cluster runs just before the step.
    Kubespray(Minor),
}

impl EtcdPatchBy {
    pub(crate) const fn sets_tag(self) -> bool {
        matches!(self, Self::TagBefore(_) | Self::TagInStep)
    }
}

/// The minor upgrades of etcd in a step for which a member may lack the required patch of its current minor, each with the
/// way to install that patch.
pub(crate) type EtcdPatches = Vec<(&'static EtcdUpgrade, EtcdPatchBy)>;

/// How to carry out one step, and what it really does.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub struct StepAdvice {
    pub(super) pools: Vec<PoolMove>,
    pub(super) replaced: Option<Replaced>,
    /// The nodes that the step certainly moves, whether the plan lists them or its commands take them along.
    pub(crate) moved: Vec<MovedNode>,
    pub(super) is_final: bool,
    pub(super) without_downgrade: Option<&'static str>,
    /// Whether the step upgrades the control plane, and a rollback is ruled out or not supported.
    pub(crate) may_be_final: bool,
    /// Whether the step upgrades the control plane of a platform of which it is not known if it offers a rollback.
    pub(crate) lacks_terms: bool,
    /// The nodes that may follow this upgrade of the control plane by themselves, as those of Karpenter do.
    pub(crate) may_follow: Vec<PossibleFollowers>,
    /// How many nodes the platform replaces in this step, without those whose upgrade the runbook's totals already include.
    pub(crate) replaced_by_platform: usize,
    /// How many more nodes the step's commands may replace, because they act on whole pools.
    pub(crate) rest_of_pools: usize,
    /// How many more nodes the step's commands may replace, because they act on all nodes with a role label, as on kOps.
    pub(crate) rest_of_roles: usize,
    pub(crate) etcd_patches: EtcdPatches,
    /// Whether the step begins with the preflight check.
    pub(crate) has_preflight_check: bool,
    pub(super) part_of: Option<usize>,
    /// The version that `--target` names, if it has a patch and this step installs that patch.
    pub(super) release: Option<String>,
    pub(super) patch: Option<PatchRange>,
    pub(super) tasks: Vec<Task>,
    pub(super) recovery: Vec<String>,
}

/// The nodes that one tool may upgrade by itself after a control plane upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PossibleFollowers {
    pub(crate) tool: &'static NodeUpgrader,
    pub(crate) nodes: usize,
    /// Whether the runbook's totals already include the upgrade of each of them to this minor.
    pub(crate) are_counted: bool,
}

/// What is at the limit of the policy after the plan, and so blocks the minor after its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NextBlockers {
    pub(crate) minor: Minor,
    pub(crate) nodes: Vec<String>,
    /// Whether a kube-proxy blocks it that an upgrade of its node would not update.
    pub(crate) has_kube_proxy: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MovedNode {
    /// The node's index in the inventory.
    pub(crate) node: usize,
    pub(crate) is_drained: bool,
}

/// The versions of a step, or of a pool in it, where only the patch changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PatchRange {
    pub(crate) lowest: String,
    pub(crate) highest: String,
    pub(crate) to: String,
}

impl StepAdvice {
    pub(crate) fn installed_target_patch(&self) -> Option<&str> {
        self.release.as_deref()
    }

    /// The versions of a step that changes only the patch, or `None` for a step between minors.
    pub(crate) fn range_if_patch_only(&self) -> Option<&PatchRange> {
        self.patch.as_ref()
    }

    /// The pools of the step, in the order of [`Step::pools`](crate::plan::steps::Step::pools).
    pub fn pools(&self) -> &[PoolMove] {
        &self.pools
    }

    /// The nodes that the platform replaces by itself in this step.
    pub fn replaced(&self) -> Option<&Replaced> {
        self.replaced.as_ref()
    }

    /// Whether the step upgrades the control plane and cannot be rolled back.
    pub fn is_final(&self) -> bool {
        self.is_final
    }

    /// The name of the platform, if it accepts a rollback of this step but does not support one.
    pub(crate) fn platform_name_if_rollback_unsupported(&self) -> Option<&'static str> {
        self.without_downgrade
    }

    /// The number of a later step, if the platform can do this step only as a part of that one.
    pub fn part_of(&self) -> Option<usize> {
        self.part_of
    }

    /// One task for each checkbox, in order.
    pub fn tasks(&self) -> &[Task] {
        &self.tasks
    }

    /// What to do if a task fails. Each entry is a line of Markdown that begins with the symptom.
    pub fn recovery(&self) -> &[String] {
        &self.recovery
    }

    /// The commands of all the step's tasks, and then its [`recovery`](Self::recovery) as an instruction.
    pub fn commands(&self) -> Vec<Command> {
        let change = self.tasks.iter().find(|task| task.purpose == TaskPurpose::Change);
        let recovery = change.filter(|_| !self.recovery.is_empty()).map(|task| Command {
            run: format!("# If this step fails:\n# - {}", self.recovery.join("\n# - ")),
            source: task.source,
        });
        self.tasks
            .iter()
            .flat_map(Task::commands)
            .chain(recovery)
            .collect()
    }
}

/// The version change of one pool's nodes in a step, with the control plane upgrade before which it must be done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PoolMove {
    pub(super) pool: StepPool,
    pub(super) lowest: Minor,
    pub(super) highest: Minor,
    pub(super) to: Minor,
    pub(super) reason: Reason,
    pub(super) needed_before: Option<Minor>,
    pub(super) has_servers: bool,
    /// How many of the nodes the operator replaces by new machines, because they cannot be upgraded in place.
    pub(crate) replaced: usize,
    pub(super) patch: Option<PatchRange>,
}

impl PoolMove {
    /// The order of pools within a step: control-plane nodes, then the earliest deadline, then the oldest.
    pub(crate) fn urgency_sort_key(&self) -> impl Ord + Copy + use<> {
        let is_out_today = matches!(self.reason, Reason::MendToday { .. });
        (
            !self.has_servers,
            !is_out_today,
            self.needed_before.is_none(),
            self.needed_before,
            self.from(),
        )
    }

    /// The versions of a move that changes only the patch, or `None` for a move between minors.
    pub(crate) fn range_if_patch_only(&self) -> Option<&PatchRange> {
        self.patch.as_ref()
    }

    /// The name of the pool, or `None` for the nodes outside of pools.
    pub fn name(&self) -> Option<&str> {
        self.pool.name.as_deref()
    }

    /// How many nodes move.
    pub fn nodes(&self) -> usize {
        self.pool.nodes
    }

    /// The size of the pool, counting only the nodes that are checked.
    pub fn of(&self) -> usize {
        self.pool.of
    }

    /// The lowest minor of these nodes before the step; in a rollback the highest.
    pub fn from(&self) -> Minor {
        match self.reason {
            Reason::Rollback { .. } | Reason::BeforeRollback { .. } => self.highest,
            _ => self.lowest,
        }
    }

    pub fn lowest(&self) -> Minor {
        self.lowest
    }

    pub fn highest(&self) -> Minor {
        self.highest
    }

    pub fn to(&self) -> Minor {
        self.to
    }

    /// Why these nodes move, whatever the other pools of the step need.
    pub fn reason(&self) -> &Reason {
        &self.reason
    }

    /// The first minor of the plan that the control plane may not reach until these nodes have moved.
    pub fn needed_before(&self) -> Option<Minor> {
        self.needed_before
    }
}

/// Nodes that the platform upgrades by itself in a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replaced {
    pub(super) pools: Vec<StepPool>,
    /// What the runbook calls those of the nodes that are in no pool.
    pub(crate) name_for_no_pool: &'static str,
    pub(super) keeps: KeptByUpgrade,
}

impl Replaced {
    pub fn nodes(&self) -> usize {
        self.pools.iter().map(|pool| pool.nodes).sum()
    }

    pub fn pools(&self) -> &[StepPool] {
        &self.pools
    }

    /// Whether the machines stay, and only Kubernetes on them is replaced.
    pub fn is_in_place(&self) -> bool {
        self.keeps == KeptByUpgrade::Node
    }

    /// Whether the machines stay, and start again with a new operating system.
    pub(crate) fn restarts_machines_with_new_os(&self) -> bool {
        self.keeps == KeptByUpgrade::Name
    }
}

/// One checkbox of a runbook.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    pub(super) subject: Subject,
    pub(super) moves: Option<PoolMove>,
    pub(super) parts: Vec<Part>,
    /// The task's warnings that `parts` lacks, because an earlier task has them.
    pub(crate) said_earlier: Vec<String>,
    /// The task's part of [`StepAdvice::recovery`].
    pub(crate) recovery: Vec<String>,
    /// Whether the task's commands run `kubectl drain`.
    pub(crate) drains: bool,
    /// Those of the task's blocks that do nothing but wait.
    pub(super) waiting_blocks: Vec<String>,
    pub(super) source: &'static str,
    pub(super) tested: Tested,
    pub(super) purpose: TaskPurpose,
    /// The checkboxes that must come before the task's command, such as dry runs. They later become tasks of the step,
    /// ahead of this one.
    pub(super) previews: Vec<Task>,
}

impl Task {
    pub fn subject(&self) -> &Subject {
        &self.subject
    }

    /// The version change of the task's nodes or kube-proxies, with the control plane upgrade before which it must be done.
    pub fn moves(&self) -> Option<&PoolMove> {
        self.moves.as_ref()
    }

    /// The pool of the task's nodes, if they are all in one pool.
    pub fn pool(&self) -> Option<&str> {
        let is_of_one = !matches!(self.subject, Subject::Pools(_));
        self.moves.as_ref().filter(|_| is_of_one)?.name()
    }

    /// Whether the task moves nodes of this pool; `None` if it moves no nodes.
    pub(crate) fn moves_nodes_of_pool(&self, pool: Option<&str>) -> Option<bool> {
        match &self.subject {
            Subject::Pools(pools) => Some(pools.iter().any(|it| it.as_deref() == pool)),
            _ => self.moves.as_ref().map(|moves| moves.name() == pool),
        }
    }

    pub fn parts(&self) -> &[Part] {
        &self.parts
    }

    pub(super) fn into_previews_then_task(mut self) -> impl Iterator<Item = Self> {
        std::mem::take(&mut self.previews).into_iter().chain([self])
    }

    pub(super) fn shell_blocks(&self) -> impl Iterator<Item = &str> {
        self.parts.iter().filter_map(|part| match part {
            Part::Block(block) => Some(block.as_str()),
            Part::Instruction(_) => None,
        })
    }

    /// Whether this block of the task does nothing but wait. The actual work is then in an instruction or another block.
    pub(crate) fn only_waits_in(&self, block: &str) -> bool {
        self.waiting_blocks.iter().any(|it| it == block)
    }

    pub(crate) fn uses_variable(&self, variable: &Variable) -> bool {
        let mut commands = self.commands().into_iter();
        commands.any(|it| shell::variable_names(&it.run).contains(variable.name()))
    }

    /// The address of the vendor's procedure.
    pub fn source(&self) -> &'static str {
        self.source
    }

    pub fn tested(&self) -> Tested {
        self.tested
    }

    pub(crate) fn purpose(&self) -> TaskPurpose {
        self.purpose
    }

    /// One command for each part of the task. The command of an instruction has only comment lines.
    pub fn commands(&self) -> Vec<Command> {
        let command = |part: &Part| Command {
            run: match part {
                Part::Instruction(lines) => format!("# {}", lines.join("\n# ")),
                Part::Block(block) => block.clone(),
            },
            source: self.source,
        };
        self.parts.iter().map(command).collect()
    }
}

/// What a task is about. Names are text from the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Subject {
    /// The cluster as a whole, as for the checks before the first step and after the last.
    Cluster,
    ControlPlane,
    /// One control-plane node.
    Node(String),
    /// Nodes of the pool that [`Task::moves`] names.
    Pool,
    /// Nodes of these pools, which are upgraded as one. `None` stands for the nodes outside of pools.
    Pools(Vec<Option<String>>),
    /// A kube-proxy workload.
    Workload(String),
    /// A control-plane component.
    Component(&'static str),
    /// The workloads on AWS Fargate.
    Fargate,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Part {
    /// Lines of Markdown. Names from the cluster are in code spans, and have only letters, digits and `._-:/`.
    Instruction(Vec<String>),
    /// Commands for a POSIX shell, which run whole or not at all.
    Block(String),
}

/// A shell variable that the operator sets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    pub(super) name: String,
    pub(super) meaning: String,
    pub(super) unsafe_name: Option<String>,
}

impl Variable {
    pub fn name(&self) -> &str {
        &self.name
    }

    /// What to set the variable to, in Markdown.
    pub fn meaning(&self) -> &str {
        &self.meaning
    }

    /// The text from the cluster that the variable stands for, because that text is not safe in a command.
    pub fn unsafe_name(&self) -> Option<&str> {
        self.unsafe_name.as_deref()
    }
}
