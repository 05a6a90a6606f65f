//! What an operator does in one task, as a template.
//!
//! Lines that begin with `#` are Markdown, the others are commands. The advice replaces the words in braces, joins the
//! commands to a block, and adds the context to `kubectl`.
//!
//! | Mark | The line is |
//! | --- | --- |
//! | `#` | an instruction; a first line that begins in bold is the title of the checkbox |
//! | `#!` | a warning, which a runbook has only where it first applies |
//! | `#.` | a warning that each step has once |
//! | `#?` | recovery, which begins with the symptom in bold; all steps share it, so it names no version |
//!
//! | Word | Value |
//! | --- | --- |
//! | `{from}`, `{minor}`, `{control-plane}` | minors: before the step, after it, and of the control plane |
//! | `{to}` | `{minor}`, with the patch and the suffix if they were typed |
//! | `{version}`, `{tag}` | `{minor}` with a patch in any case; `{tag}` has no suffix |
//! | `{a-release}`, `{a-version}` | "a release of `{to}`", or only `{to}` where that is exact |
//! | `{if:NAME}`, `{unless:NAME}` | nothing; the line is printed only if the condition of `advice::conditions` holds, or does not |
//! | `{if:NAME\|text}`, `{unless:NAME\|text}` | the same for only this text |
//! | `{upgrade}` | "upgrade", or "downgrade" in a rollback |
//! | `{node}` | a host; a block with this word is repeated for each |
//! | `{group}` | the name that the upgrader has for the pool |
//! | `{platform}`, `{restarts}` | the platform's title; "drains and restarts", or "restarts" where it drains no node |
//! | `{install-kubeadm}`, `{install-kubelet}` | the package command; without a known package manager the line is left out |
//! | `{region}`, `{talos-from}` | a flag after a blank, or nothing |
//! | `{preflight}` | the preflight check, if this is the first change of a step that has one, and else the line is left out; a template without this word gets a checkbox above it |
//! | `{lockstep}`, `{policy-of-kubeadm}` | that flag, and the typed ones that must be left out for it |
//! | `{others-run}` | the check of the other control-plane hosts, with which every block for one of several begins anyway |
//! | `{wait}` | `kubectl skew wait` for the node, or else for all that the template moves |
//!
//! A task may have words of its own, such as `{from}` and `{group}`, and a platform adds those in its `asks`. The test in
//! `advice::words` lists the former, and fails for a word that is unknown.
//!
//! Where the operator installs a version by hand on `{node}`, its wait is `{wait} --fail-on-newer`. Otherwise the block
//! would uncordon a node that got too new a version, and go on to the next.
//!
//! A template has commands only if they were compared with its source. Nothing in it deletes, resets or edits a file on a
//! host: where the vendor's procedure does, the template is an instruction. The one exception is in `kubeadm_packages`.

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TaskTemplate {
    pub(crate) text: &'static str,
    /// The address of the vendor's procedure.
    pub(crate) source: &'static str,
    pub(crate) tested: Tested,
    pub(crate) reach: TaskScope,
    pub(crate) purpose: TaskPurpose,
    pub(crate) precautions: &'static Precautions,
    pub(crate) procedure: SpecialProcedure,
    /// Whether the operator replaces each node by one with another name.
    pub(crate) renames_nodes: bool,
    /// Whether an instruction installs the new version before the commands run, as when the binary of k3s is replaced.
    pub(crate) installs_before_commands: bool,
    /// Whether the task installs nothing, and tells the operator to plan again.
    pub(crate) asks_to_replan: bool,
    /// An extra instruction for a step that takes nodes from below the note's minor to that minor or beyond.
    pub(crate) if_crossing: Option<MinorNote>,
}

/// Which platform-specific code in `advice` completes a task, where filling in its template is not enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum SpecialProcedure {
    /// No platform-specific code: filling in the template is enough.
    TemplatesOnly,
    /// `advice::cluster_api` names the object that owns the control plane's machines.
    ClusterApi,
    /// `advice::fargate` lists the pods to restart.
    Fargate,
    /// `advice::k0s` names the hosts that k0sctl would miss, or would upgrade by more than one minor.
    K0s,
    /// `advice::kubeadm` orders the control plane nodes, and chooses the template for each node.
    Kubeadm,
    /// Kubespray's playbook run for the control plane, to which `advice::kubespray` adds the notes about etcd.
    ControlPlanePlay,
    /// Kubespray's playbook run for workers, which `advice::kubespray` limits to the workers of the step.
    WorkerPlay,
    /// `advice::talos` tells talosctl from which version to start, and whether it may upgrade all kubelets.
    Talos,
}

/// Lines of a template that concern one minor version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MinorNote {
    /// The Kubernetes minor that the text concerns, such as 35 for 1.35.
    pub(crate) minor: u16,
    pub(crate) text: &'static str,
}

impl MinorNote {
    pub(super) const fn new(minor: u16, text: &'static str) -> Self {
        Self { minor, text }
    }
}

/// The warnings, previews, follow-up and backup that go with a command wherever it is printed. They are added when its task
/// is written, and a runbook does not repeat them.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(crate) struct Precautions {
    /// Template lines with warnings, which are printed above the command and above its previews.
    pub(crate) warning: &'static str,
    /// The checkboxes that show what the command would do, such as a dry run. They share the placeholder values of the
    /// command's task.
    pub(crate) previews: &'static [&'static TaskTemplate],
    /// The template of a checkbox that cleans up after the command, at the end of each step that has it.
    pub(crate) follow_up: Option<&'static TaskTemplate>,
    pub(crate) needs_backup: bool,
}

pub(super) const NO_PRECAUTIONS: Precautions = Precautions {
    warning: "",
    previews: &[],
    follow_up: None,
    needs_backup: false,
};

/// Makes the runbook ask for a backup of etcd first, for a command that can restart or upgrade etcd.
pub(super) const AFTER_BACKUP: Precautions = Precautions {
    needs_backup: true,
    ..NO_PRECAUTIONS
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum TaskPurpose {
    /// The task changes versions. An item of the checklists before and after the steps has this default too.
    Change,
    /// The task shows what a later task would do. It changes no version, and so needs no `kubectl skew wait`, but it may
    /// write: the dry run of talosctl pulls images, and stores the machine configuration again.
    Preview,
    /// The task uncordons what was cordoned before the first step.
    Uncordon,
    /// The task prepares a command or cleans up after one, and has no `kubectl skew wait`.
    Chore,
    /// The task checks at the end that nothing is left.
    Verify,
}

/// The topic under which "Before you start" groups a check, as a bullet of the topic's checkbox. The variants are in the
/// order of that list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ChecklistTopic {
    Tools,
    Owners,
    /// The check is not grouped with others: it is a checkbox by itself, and its text begins with its title.
    Own,
    Compatibility,
    /// The backup of etcd, which is a checkbox by itself.
    Backup,
    Nodes,
    Drains,
}

/// What the operator makes sure of before the first step: its topic and its template.
pub(crate) type ChecklistItem = (ChecklistTopic, &'static str);

/// Which nodes the commands of a task template act on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum TaskScope {
    /// One command acts on all that the task is about: the control plane, a pool or a DaemonSet.
    Subject,
    /// One host after the other, each named by `{node}`.
    Hosts,
    /// One host after the other, each named by `{node}`, drained, and then uncordoned.
    DrainedHosts,
    /// Every node that the same tool upgrades, whichever of them the step names.
    AllNodes,
    /// No node: something else upgrades the nodes, and the task only waits for that.
    Nothing,
}

/// How the tests of this project try a procedure. None was run against a vendor's service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Tested {
    /// The tests run the task's shell commands against a real kube-apiserver, with a substitute for the vendor's client.
    Rehearsal,
    /// The tests run the task's commands in a shell that records the calls.
    Shell,
    /// The task is an instruction, and the tests read its text.
    Text,
}

pub(super) const fn command_template(
    tested: Tested,
    source_url: &'static str,
    text: &'static str,
) -> TaskTemplate {
    TaskTemplate {
        text,
        source: source_url,
        tested,
        reach: TaskScope::Subject,
        purpose: TaskPurpose::Change,
        precautions: &NO_PRECAUTIONS,
        procedure: SpecialProcedure::TemplatesOnly,
        renames_nodes: false,
        installs_before_commands: false,
        asks_to_replan: false,
        if_crossing: None,
    }
}

pub(super) const fn instruction_template(source_url: &'static str, text: &'static str) -> TaskTemplate {
    command_template(Tested::Text, source_url, text).that_installs_before_commands()
}

impl TaskTemplate {
    pub(super) const fn with_scope(self, reach: TaskScope) -> Self {
        Self { reach, ..self }
    }

    pub(super) const fn with_precautions(self, precautions: &'static Precautions) -> Self {
        Self { precautions, ..self }
    }

    pub(super) const fn with_special_procedure(self, procedure: SpecialProcedure) -> Self {
        Self { procedure, ..self }
    }

    pub(super) const fn that_replaces_nodes_under_new_names(self) -> Self {
        Self {
            renames_nodes: true,
            ..self
        }
    }

    pub(super) const fn that_installs_before_commands(self) -> Self {
        Self {
            installs_before_commands: true,
            ..self
        }
    }

    pub(super) const fn that_asks_to_replan(self) -> Self {
        Self {
            asks_to_replan: true,
            ..self
        }
    }

    pub(super) const fn marked_as_dry_run_or_diff(self) -> Self {
        self.with_purpose(TaskPurpose::Preview)
    }

    pub(super) const fn with_purpose(self, purpose: TaskPurpose) -> Self {
        Self { purpose, ..self }
    }

    /// Whether the template's first line is the title of its checkbox.
    pub(crate) fn has_title(&self) -> bool {
        self.text.starts_with("# **")
    }

    pub(crate) const fn runs_node_by_node(&self) -> bool {
        matches!(self.reach, TaskScope::Hosts | TaskScope::DrainedHosts)
    }
}
