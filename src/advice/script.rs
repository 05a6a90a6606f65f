//! Turns a template into the instructions and blocks of a task, and collects the variables that they use.

use std::collections::{BTreeMap, BTreeSet};

use super::access::ClusterAccess;
use super::cluster::SimulatedCluster;
use super::conditions::{self, TemplateConditions};
use super::draft::{TaskDraft, UncordonAfterDrain};
use super::hosts::CommandHosts;
use super::model::{Part, Subject, Task, Variable};
use super::preflight::Preflight;
use super::release::ReleaseChooser;
use super::request::RunbookRequest;
use super::wait::WaitCommands;
use super::words::{self, CommonPlaceholder};
use super::{kube_proxy_limit, shell};
use crate::hints::Choice;
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::plan::refusal::Refusal;
use crate::plan::steps::{Direction, Plan};
use crate::platforms::{OperatorInput, PlatformSpec, TaskPurpose, TaskScope, TaskTemplate, general, kubeadm};
use crate::policy::goal::TargetVersion;
use crate::run_flags::{PrintedCommand, RunFlags};

/// The most names in an instruction.
const MOST_LISTED_NAMES: usize = 10;

/// Shell text that expands to the node names in `$nodes`, one word each. zsh does not split `$nodes`, but it splits the
/// output of a command.
const QUERIED_NODES: &str = "$(echo \"$nodes\")";

const PREFLIGHT: &str = "{preflight}";
const WAIT: &str = "{wait}";
const OTHERS_RUN: &str = "{others-run}";
/// The line that stands for [`TaskDraft::apiservers_first`]. No template has it: the writer finds its place.
const APISERVERS_FIRST: &str = "{apiservers-first}";

/// What the writer of the runbook remembers only until the end of the current step.
#[derive(Default)]
pub(super) struct StepState {
    said: BTreeSet<String>,
    /// The preflight check of the step, or why it has none. The step's first task that changes a version takes it.
    pub(super) preflight: Option<Preflight>,
    /// Whether a task has taken a preflight check.
    pub(super) has_preflight_check: bool,
    /// The checkboxes for the end of the step.
    pub(super) follow_ups: Vec<Task>,
}

/// Writes the text of all tasks of one runbook, and remembers what the earlier ones have said and declared.
pub(super) struct RunbookWriter {
    platform: &'static PlatformSpec,
    pub(super) access: ClusterAccess,
    /// The flags with which the preflight check selects this runbook's plan.
    flags_of_plan: RunFlags,
    pub(super) refusals: Vec<Refusal>,
    /// How many workers stay down, so that the update of kube-proxy must pass them.
    passed_workers: usize,
    /// The values of placeholders that the kubeconfig, the nodes or the flags show, such as `{cluster}` and `{region}`.
    shown: BTreeMap<&'static str, String>,
    releases: ReleaseChooser,
    pub(super) conditions: TemplateConditions,
    is_rollback: bool,
    /// Whether the platform restarts the nodes without a drain, because the control plane has one host.
    is_single_host: bool,
    variables: BTreeMap<String, Variable>,
    unsafe_names: BTreeMap<String, String>,
    /// The instructions and warnings that earlier tasks have printed, so that a warning is not repeated.
    said: BTreeSet<String>,
    pub(super) of_step: StepState,
    /// The template text of each preview (a dry run or diff) that the runbook has so far, with the minor that it is for.
    previewed: BTreeSet<(&'static str, Minor)>,
    /// The templates of the tasks so far, in order.
    pub(super) templates: Vec<&'static TaskTemplate>,
    /// Whether a command of the tasks so far needs a backup of etcd.
    pub(super) needs_backup: bool,
}

impl RunbookWriter {
    pub(super) fn new(
        cluster: &SimulatedCluster<'_>,
        (plan, request): (&Plan, &RunbookRequest<'_>),
        access: &ClusterAccess,
    ) -> Self {
        let (inventory, is_rollback) = (cluster.inventory, cluster.direction == Direction::Down);
        let (goal, choices) = (&request.rest.goal, request.choices);
        let mut shown = access.cloud_cluster_identifiers(inventory);
        let hints = [
            ("lockstep", Choice::Lockstep(true)),
            ("policy-of-kubeadm", Choice::PolicyOfKubeadm),
        ];
        shown.extend(hints.map(|(word, flag)| (word, choices.hint(flag).as_markdown())));
        let mut conditions = TemplateConditions::of(cluster, plan);
        conditions.set(
            conditions::LOCKSTEP,
            request.is_lockstep || choices.has(Choice::Lockstep(true)),
        );
        conditions.set(
            conditions::NODE_STEP_ONE,
            choices.has(Choice::NodeStep { is_one: true }),
        );
        Self {
            platform: cluster.platform,
            access: access.clone(),
            flags_of_plan: request.flags_of_plan.clone(),
            refusals: request.refusals.to_vec(),
            passed_workers: kubeadm::workers_that_stay_down(inventory).len(),
            shown,
            releases: ReleaseChooser::new(inventory, goal),
            conditions,
            is_rollback,
            is_single_host: cluster.restarts_without_drain(),
            variables: BTreeMap::new(),
            unsafe_names: BTreeMap::new(),
            said: BTreeSet::new(),
            of_step: StepState::default(),
            previewed: BTreeSet::new(),
            templates: Vec::new(),
            needs_backup: false,
        }
    }

    pub(super) fn into_variables(self) -> Vec<Variable> {
        self.variables.into_values().collect()
    }

    /// A text from the cluster as one shell word: the text itself if it is safe there, else a shell variable such as
    /// `$NAME_1`.
    pub(super) fn name_as_shell_word(&mut self, name: &str) -> String {
        if shell::is_plain_word(name) {
            return name.to_owned();
        }
        let next = format!("NAME_{}", self.unsafe_names.len() + 1);
        format!("${}", self.unsafe_names.entry(name.to_owned()).or_insert(next))
    }

    /// The names of these nodes as a list for an instruction. A long list ends with the number of the others.
    pub(super) fn node_names_as_markdown(
        &mut self,
        cluster: &SimulatedCluster<'_>,
        nodes: &[usize],
    ) -> String {
        // "and 1 more" would take the place of a name.
        let names = nodes
            .iter()
            .take(MOST_LISTED_NAMES + usize::from(nodes.len() == MOST_LISTED_NAMES + 1));
        let names: Vec<String> = names
            .map(|&node| format!("`{}`", self.name_as_shell_word(&cluster.node(node).name)))
            .collect();
        let more = match nodes.len() - names.len() {
            0 => String::new(),
            rest => format!(" and {rest} more, which `-o json` lists"),
        };
        names.join(", ") + &more
    }

    /// The target version as one shell word. If its suffix is not safe in a command, the word is a shell variable.
    pub(super) fn target_as_shell_word(&mut self, goal: &TargetVersion) -> String {
        let text = goal.to_string();
        if shell::is_plain_word(&text.replace('+', "-")) {
            text
        } else {
            self.name_as_shell_word(&text)
        }
    }

    /// The target version, if `--target` names a patch and this task installs it.
    fn target_patch_installed_by(&self, draft: &TaskDraft) -> Option<&TargetVersion> {
        self.releases
            .target_if_patch_of(draft.to)
            .filter(|_| !draft.is_by_minor && !draft.is_vendors_choice)
    }

    /// The release of this minor that the control plane runs today, or else the one that an earlier step installs.
    pub(super) fn control_plane_release_of_minor(&mut self, minor: Minor) -> String {
        match self.releases.lowest_running_patch(minor) {
            Some(release) => release.to_string(),
            None => self.version_to_install(minor, None),
        }
    }

    /// The version of this minor that a command installs, as shell text. It uses a shell variable if neither `--target` nor
    /// the cluster shows the patch.
    pub(super) fn version_to_install(&mut self, minor: Minor, newest_running: Option<Release>) -> String {
        if let Some(release) = self.releases.release_to_install(minor, newest_running) {
            return match self.releases.target_if_patch_of(minor).cloned() {
                _ if !self.platform.takes_suffix => {
                    release.without_vendor_build().without_pre_release().to_string()
                }
                Some(goal) if goal.release == release && !release.has_vendor_build() => {
                    self.target_as_shell_word(&goal)
                }
                _ => release.to_string(),
            };
        }
        let meaning = format!("the patch to install (2 for {minor}.2)");
        format!(
            "{minor}.{}",
            self.declare_variable(format!("PATCH_1_{}", minor.number()), meaning)
        )
    }

    pub(super) fn declare_variable(&mut self, name: String, meaning: String) -> String {
        let word = format!("${name}");
        self.variables.entry(name).or_insert_with_key(|name| Variable {
            name: name.clone(),
            meaning,
            unsafe_name: None,
        });
        word
    }

    /// Adds a note if the task does not install the patch that `--target` names.
    fn note_if_target_patch_is_not_installed(&mut self, draft: &mut TaskDraft) {
        let is_change = draft.template.purpose == TaskPurpose::Change && draft.subject != Subject::Cluster;
        let has_tag = draft.template.text.contains("{tag}");
        let Some(typed) = self
            .releases
            .target_if_patch_of(draft.to)
            .filter(|_| is_change && (!draft.is_by_minor || has_tag))
            .cloned()
        else {
            return;
        };
        let installed = self.releases.release_to_install(draft.to, draft.newest);
        let note = if draft.is_vendors_choice {
            general::PATCH_NOT_CHOSEN
        } else if typed.is_pre_release() && (has_tag || !self.platform.takes_suffix) {
            general::NO_PRE_RELEASE
        } else if installed != Some(typed.release)
            && !has_tag
            && !draft.template.asks_to_replan
            && self.platform.patches_itself.is_none()
        {
            general::HIGHER_PATCH
        } else {
            return;
        };
        draft.add_note(note, [("typed", self.target_as_shell_word(&typed))]);
    }

    /// Writes the text of a task, with the warnings, previews and preflight check that its command needs. There is no other
    /// way to write a task.
    pub(super) fn write_task_with_precautions(&mut self, mut draft: TaskDraft) -> Task {
        let precautions = draft.precautions;
        self.templates.push(draft.template);
        self.needs_backup |= precautions.needs_backup;
        let mut previews = self.previews_not_yet_written(&draft);
        let mut preparations = std::mem::take(&mut draft.preparations);
        match self
            .of_step
            .preflight
            .take_if(|_| draft.template.purpose == TaskPurpose::Change)
        {
            Some(Preflight::Check(minor)) => {
                self.conditions.set(conditions::PREFLIGHT, true);
                self.of_step.has_preflight_check = true;
                draft.notes.push(general::PREFLIGHT_STOPS);
                // The patch can decide whether the upgrade has a risk.
                let typed = self.releases.target_if_patch_of(minor).cloned();
                let target = typed.map_or_else(|| minor.to_string(), |goal| self.target_as_shell_word(&goal));
                let flags = self.kubectl_skew_flags(PrintedCommand::Preflight);
                let of_plan = self
                    .flags_of_plan
                    .shell_text_with_variables(PrintedCommand::RepeatedRun)
                    .to_string();
                let command = (
                    "preflight",
                    format!("kubectl skew --target {target} --preflight{of_plan}{flags}"),
                );
                for own in &mut preparations {
                    own.placeholders.push(command.clone());
                }
                if draft.template.text.contains(PREFLIGHT) {
                    draft.placeholders.push(command);
                } else {
                    let mut check = draft.draft_with_same_placeholders(&general::PREFLIGHT);
                    check.placeholders.push(command);
                    previews.push(self.write_task("", check));
                }
            }
            Some(Preflight::Omitted(why)) => draft.add_note(general::NO_PREFLIGHT, [("why", why)]),
            None => {}
        }
        previews.extend(preparations.into_iter().map(|own| self.write_task("", own)));
        self.note_if_target_patch_is_not_installed(&mut draft);
        if let Some(template) = precautions.follow_up {
            let task = self.write_task("", draft.draft_with_same_placeholders(template));
            if !self.of_step.follow_ups.contains(&task) {
                self.of_step.follow_ups.push(task);
            }
        }
        Task {
            previews,
            ..self.write_task(precautions.warning, draft)
        }
    }

    /// The checkboxes that preview the draft's command, such as a dry run, without those that an earlier task has.
    pub(super) fn previews_not_yet_written(&mut self, draft: &TaskDraft) -> Vec<Task> {
        let precautions = draft.precautions;
        let preview = |template: &&'static TaskTemplate| {
            let is_new = self.previewed.insert((template.text, draft.to));
            is_new.then(|| self.write_task(precautions.warning, draft.draft_with_same_placeholders(template)))
        };
        precautions.previews.iter().filter_map(preview).collect()
    }

    fn write_task(&mut self, precaution_warning: &'static str, draft: TaskDraft) -> Task {
        debug_assert_eq!(
            draft.template.runs_node_by_node(),
            draft.template.text.contains("{node}")
        );
        let is_draining = draft.template.reach == TaskScope::DrainedHosts;
        debug_assert_eq!(is_draining, draft.template.text.contains("kubectl drain "));
        let own = draft.template.text.lines();
        let mut own = own.filter(|line| *line != OTHERS_RUN || !draft.others_run.is_empty());
        let title = draft.template.has_title().then(|| own.next()).flatten();
        // A preview that no host can show still has its title and its warnings.
        let own = own.filter(|_| !draft.template.runs_node_by_node() || draft.hosts.is_some());
        let leading = own.clone().take_while(|line| line.starts_with('#')).count();
        let notes = draft.notes.iter().flat_map(|note| note.lines());
        let warnings = title
            .into_iter()
            .chain(precaution_warning.lines())
            .chain(draft.warning.lines());
        // The wait for the kube-apiservers precedes whatever can change a version: an instruction, the commands, or, where
        // the ending offers a tool in their place, both.
        let is_guarded = !draft.apiservers_first.is_empty();
        self.conditions.set(conditions::APISERVERS_FIRST, is_guarded);
        let is_by_instruction = draft.template.installs_before_commands && leading > 0;
        let guard = |is_here: bool| (is_guarded && is_here).then_some(APISERVERS_FIRST);
        let lines = warnings.chain(guard(is_by_instruction || !draft.ending.is_empty()));
        let lines = lines
            .chain(own.clone().take(leading))
            .chain(notes)
            .chain(guard(!is_by_instruction));
        let lines = lines.chain(own.skip(leading)).chain(draft.ending.lines());
        let (recovery, lines): (Vec<&str>, Vec<&str>) = lines.partition(|line| line.starts_with("#?"));
        let uses_ssh = lines.iter().any(|line| line.starts_with("ssh "));
        let raises = self.passed_workers > 0 && draft.wait.awaits(kube_proxy_limit::SELECTOR);
        let general = [
            (uses_ssh, general::CTRL_C),
            (raises, kube_proxy_limit::STILL_RAISED),
        ];
        let recovery = general
            .into_iter()
            .filter(|it| it.0)
            .map(|it| it.1)
            .chain(recovery);
        let recovery = recovery
            .filter_map(|line| self.fill_placeholders(line.strip_prefix("#? ")?, &draft, ""))
            .collect();
        let (mut parts, mut said_earlier, mut waiting_blocks) = (Vec::new(), Vec::new(), Vec::new());
        for lines in lines.chunk_by(|a, b| a.starts_with('#') == b.starts_with('#')) {
            if lines[0].starts_with('#') {
                let lines: Vec<String> = lines
                    .iter()
                    .filter_map(|line| self.write_sentence(line, &draft, &mut said_earlier))
                    .collect();
                parts.extend((!lines.is_empty()).then_some(Part::Instruction(lines)));
            } else {
                let block = self.write_shell_block(lines, &draft);
                let is_wait =
                    |line: &&str| line.starts_with(WAIT) || [OTHERS_RUN, APISERVERS_FIRST].contains(line);
                waiting_blocks.extend(lines.iter().all(is_wait).then(|| block.clone()));
                parts.push(Part::Block(block));
            }
        }
        Task {
            subject: draft.subject,
            moves: draft.moves,
            parts,
            said_earlier,
            recovery,
            drains: is_draining && draft.hosts.is_some(),
            waiting_blocks,
            source: draft.template.source,
            tested: draft.template.tested,
            purpose: draft.template.purpose,
            previews: Vec::new(),
        }
    }

    /// Fills in an instruction line of a template, as Markdown. `None` if its `{if:NAME}` does not hold, or if it is a
    /// warning that was printed already, which then goes into `omitted_warnings`.
    fn write_sentence(
        &mut self,
        line: &str,
        draft: &TaskDraft,
        omitted_warnings: &mut Vec<String>,
    ) -> Option<String> {
        let (mark, text) = line.split_once(' ')?;
        let text = self.fill_placeholders(text, draft, "")?;
        let is_new = self.said.insert(text.clone());
        let is_printed = match mark {
            "#!" => is_new,
            "#." => self.of_step.said.insert(text.clone()),
            _ => true,
        };
        if is_printed {
            return Some(text);
        }
        omitted_warnings.push(text);
        None
    }

    fn write_shell_block(&mut self, lines: &[&str], draft: &TaskDraft) -> String {
        let is_per_node = lines.iter().any(|line| line.contains("{node}"));
        let check = (is_per_node && !draft.others_run.is_empty()).then_some(OTHERS_RUN);
        let mut lines: Vec<&str> = check.into_iter().chain(lines.iter().copied()).collect();
        // These two checks run once, before any loop.
        let mut all = match lines.extract_if(.., |line| *line == APISERVERS_FIRST).count() {
            0 => Vec::new(),
            _ => self.commands_for_node(&["{wait} --timeout 0"], draft, ("", &draft.apiservers_first), 0),
        };
        let preflight = Vec::from_iter(lines.extract_if(.., |line| *line == PREFLIGHT));
        all.extend(self.commands_for_node(&preflight, draft, ("", &draft.wait), 0));
        let typed = self
            .target_patch_installed_by(draft)
            .filter(|_| !self.is_rollback);
        let release = typed.map_or(draft.to.into(), |goal| goal.release);
        let on = |node: &str| {
            let mut wait = WaitCommands::default();
            wait.add_condition(&format!("node/{node}"), release);
            wait
        };
        let commands = match draft.hosts.as_ref().filter(|_| is_per_node) {
            None => self.commands_for_node(&lines, draft, ("", &draft.wait), 0),
            Some(CommandHosts::One(node)) => self.commands_for_node(&lines, draft, (node, &draft.wait), 0),
            Some(CommandHosts::Listed(nodes)) => {
                if let [node] = nodes.as_slice() {
                    self.commands_for_node(&lines, draft, (node, &on(node)), 0)
                } else {
                    let commands = self.commands_for_node(&lines, draft, ("$node", &on("$node")), 2);
                    vec![shell::loop_over_nodes(
                        &shell::quote_variables_and_globs(&nodes.join(" ")),
                        &commands,
                    )]
                }
            }
            Some(CommandHosts::Query(query)) => {
                let commands = self.commands_for_node(&lines, draft, ("$node", &on("$node")), 2);
                let mut all = vec![
                    self.query_nodes_command(query),
                    shell::loop_over_nodes(QUERIED_NODES, &commands),
                ];
                // An empty answer would end the loop with success.
                all.extend(self.commands_for_node(&[WAIT], draft, ("", &draft.wait), 0));
                all
            }
        };
        all.extend(commands);
        self.join_as_guarded_shell_block(&all)
    }

    /// A block that tries the drains of these hosts, and changes nothing.
    pub(super) fn drain_dry_run_block(&mut self, drained: &[CommandHosts]) -> String {
        let (mut names, mut queries) = (Vec::new(), Vec::new());
        for hosts in drained {
            match hosts {
                CommandHosts::One(name) => names.push(name.as_str()),
                CommandHosts::Listed(own) => names.extend(own.iter().map(String::as_str)),
                CommandHosts::Query(query) => queries.push(query),
            }
        }
        let flags = format!("--ignore-daemonsets --dry-run=client{}", self.connection_flags());
        let drain = |nodes: &str| shell::wrap_long_command(&format!("kubectl drain {nodes} {flags}"), 0);
        let mut commands = Vec::new();
        if !names.is_empty() {
            commands.push(drain(&shell::quote_variables_and_globs(&names.join(" "))));
        }
        for query in queries {
            commands.extend([self.query_nodes_command(query), drain(QUERIED_NODES)]);
        }
        self.join_as_guarded_shell_block(&commands)
    }

    /// The command that puts the names of nodes into [`QUERIED_NODES`].
    fn query_nodes_command(&mut self, query: &str) -> String {
        let query = format!(
            "kubectl get nodes {}{}",
            shell::quote_variables_and_globs(query),
            self.connection_flags()
        );
        format!("nodes=$({})", shell::wrap_long_command(&query, 0))
    }

    fn join_as_guarded_shell_block(&mut self, commands: &[String]) -> String {
        for command in commands {
            self.declare_unsafe_name_variables(command);
        }
        shell::join_with_unset_variable_guard(commands, |name| self.variables.contains_key(name))
    }

    /// The shell commands of these template lines for one node, filled in and wrapped. `{wait}` becomes the commands of
    /// `wait`.
    fn commands_for_node(
        &mut self,
        lines: &[&str],
        draft: &TaskDraft,
        (node, wait): (&str, &WaitCommands),
        indent: usize,
    ) -> Vec<String> {
        let mut commands = Vec::new();
        for &line in lines {
            match line.strip_prefix(WAIT) {
                Some(own) => commands.extend(self.wait_commands(wait, own)),
                None if line == OTHERS_RUN => commands.extend(self.wait_commands(&draft.others_run, "")),
                None => commands.extend(self.fill_command(line, draft, node)),
            }
        }
        let mut finished = Vec::new();
        for command in commands {
            match draft.uncordons {
                UncordonAfterDrain::Never if command.starts_with("kubectl uncordon ") => {}
                UncordonAfterDrain::IfSchedulable if command.starts_with("kubectl uncordon ") => {
                    finished.push(format!("if [ \"$cordoned\" != true ]; then {command}; fi"));
                }
                UncordonAfterDrain::IfSchedulable if command.starts_with("kubectl drain ") => {
                    let query = format!(
                        "{} -o jsonpath='{{.spec.unschedulable}}'",
                        shell::quote_variables_and_globs(node)
                    );
                    let ask = format!("cordoned=$(kubectl get node {query}{})", self.connection_flags());
                    finished.extend([ask, command]);
                }
                _ => finished.push(command),
            }
        }
        finished
            .iter()
            .map(|it| shell::wrap_long_command(it, indent))
            .collect()
    }

    /// A line of a template as a command. `kubectl` gets the connection flags, before any pipe.
    fn fill_command(&mut self, line: &str, draft: &TaskDraft, node: &str) -> Option<String> {
        let (first, pipe) = line.split_at(line.find(" | ").unwrap_or(line.len()));
        let mut command = self.fill_placeholders(first, draft, node)?;
        if command.starts_with("kubectl ") {
            command += &self.connection_flags();
        }
        command += &self.fill_placeholders(pipe, draft, node)?;
        Some(shell::quote_variables_and_globs(&command))
    }

    /// The `kubectl skew wait` commands for `wait`. `extra_flags` follow `{wait}` in the template, each after a blank.
    fn wait_commands(&mut self, wait: &WaitCommands, extra_flags: &str) -> Vec<String> {
        let back = if self.is_rollback { " --rollback" } else { "" };
        let kind = if wait.names_excluded_host {
            PrintedCommand::WaitForAnyNode
        } else {
            PrintedCommand::Wait
        };
        let command = |words: String| {
            let flags = self.kubectl_skew_flags(kind) + &self.connection_flags();
            format!(
                "kubectl skew wait {}{extra_flags}{back}{flags}",
                shell::quote_variables_and_globs(&words)
            )
        };
        let commands = wait.arguments_per_wait_command().map(command).collect();
        if self.passed_workers > 0 && wait.awaits(kube_proxy_limit::SELECTOR) {
            kube_proxy_limit::raised_around(commands, self.passed_workers, &self.connection_flags())
        } else {
            commands
        }
    }

    /// Declares each shell variable `$NAME_n` that `text` uses. Each stands for a name from the cluster that is not safe in
    /// a command.
    fn declare_unsafe_name_variables(&mut self, text: &str) {
        if !text.contains("$NAME_") {
            return;
        }
        let used = shell::variable_names(text);
        for (unsafe_name, name) in &self.unsafe_names {
            if used.contains(name.as_str()) {
                let variable = Variable {
                    name: name.clone(),
                    meaning: "this name, which is not safe to print in a command".to_owned(),
                    unsafe_name: Some(unsafe_name.clone()),
                };
                self.variables.insert(name.clone(), variable);
            }
        }
    }

    /// The flags that make `kubectl` reach this cluster.
    fn connection_flags(&mut self) -> String {
        self.declare_flag_variables(PrintedCommand::Kubectl);
        self.access.kubectl_connection_flags()
    }

    /// The flags that this command of `kubectl skew` takes besides those of [`Self::connection_flags`].
    pub(super) fn kubectl_skew_flags(&mut self, command: PrintedCommand) -> String {
        self.declare_flag_variables(command);
        let own = self.access.flags.flags_not_passed_to(PrintedCommand::Kubectl);
        own.shell_text_with_variables(command).to_string()
    }

    /// Declares the variables in the flags of this kind of command.
    fn declare_flag_variables(&mut self, command: PrintedCommand) {
        let variables = self.access.variables_in_flags_of(command);
        self.variables.extend(variables.map(|it| (it.name.clone(), it)));
    }

    /// The template line with its `{placeholders}` replaced, or `None` if one of them leaves the line out. Values are not
    /// searched for more placeholders.
    ///
    /// An unknown placeholder is a fault of the template. It stays in its braces, so that no command is lost unseen.
    fn fill_placeholders(&mut self, line: &str, draft: &TaskDraft, node: &str) -> Option<String> {
        let (mut text, mut rest) = (String::new(), line);
        while let Some((before, word, after)) = words::split_at_first_placeholder(rest) {
            text.push_str(before);
            let value = self.value_of_placeholder(word, draft, node);
            debug_assert!(
                value != PlaceholderValue::Unknown,
                "the word {word} is unknown in: {line}"
            );
            match value {
                PlaceholderValue::Text(value) => text.push_str(&value),
                PlaceholderValue::OmitsLine => return None,
                PlaceholderValue::Unknown => text.extend(["{", word, "}"]),
            }
            rest = after;
        }
        text.push_str(rest);
        self.declare_unsafe_name_variables(&text);
        Some(text)
    }

    fn value_of_placeholder(&mut self, placeholder: &str, draft: &TaskDraft, node: &str) -> PlaceholderValue {
        let own = draft.placeholders.iter().find(|(own, _)| *own == placeholder);
        if let Some(value) = own.map(|(_, value)| value).or(self.shown.get(placeholder)) {
            return PlaceholderValue::Text(value.clone());
        }
        let text = if let Some((wanted, rest)) = words::parse_expected_truth_and_condition(placeholder) {
            let (name, text) = rest
                .split_once('|')
                .map_or((rest, None), |(name, text)| (name, Some(text)));
            let is_printed = self.conditions.holds_for_task(name, draft.to) == wanted;
            (is_printed || text.is_some()).then(|| text.filter(|_| is_printed).unwrap_or_default().to_owned())
        } else if let Some(common) = CommonPlaceholder::from_placeholder(placeholder) {
            self.value_of_common_placeholder(common, draft, node)
        } else if let Some(OperatorInput {
            variable, meaning, ..
        }) = self.platform.asks.iter().find(|asked| asked.word == placeholder)
        {
            let variable = variable.replace("{minor}", &format!("1_{}", draft.to.number()));
            self.fill_placeholders(meaning, draft, node)
                .map(|meaning| self.declare_variable(variable, meaning))
        } else {
            return PlaceholderValue::Unknown;
        };
        text.map_or(PlaceholderValue::OmitsLine, PlaceholderValue::Text)
    }

    /// The text of a placeholder that any template may have, or `None` if the placeholder's line is left out of this task.
    fn value_of_common_placeholder(
        &mut self,
        word: CommonPlaceholder,
        draft: &TaskDraft,
        node: &str,
    ) -> Option<String> {
        let to = draft.to;
        Some(match word {
            CommonPlaceholder::Node => node.to_owned(),
            // Only the first change of a step has the check, as a word of its draft.
            CommonPlaceholder::Preflight => return None,
            CommonPlaceholder::To if self.target_patch_installed_by(draft).is_none() => to.to_string(),
            CommonPlaceholder::AnyOf(noun) => {
                let is_exact =
                    |goal: &TargetVersion| self.platform.build.is_none() || goal.release.has_vendor_build();
                let any = (!self.target_patch_installed_by(draft).is_some_and(is_exact))
                    .then(|| format!("a {noun} of "));
                any.unwrap_or_default()
                    + &self.value_of_common_placeholder(CommonPlaceholder::To, draft, node)?
            }
            CommonPlaceholder::To | CommonPlaceholder::Version => self.version_to_install(to, draft.newest),
            CommonPlaceholder::Minor => to.to_string(),
            CommonPlaceholder::Upgrade if self.is_rollback => "downgrade".to_owned(),
            CommonPlaceholder::Upgrade => "upgrade".to_owned(),
            CommonPlaceholder::Tag => match self.releases.release_to_install(to, None) {
                Some(release) => release.without_vendor_build().without_pre_release().to_string(),
                None => self.version_to_install(to, None),
            },
            CommonPlaceholder::Restarts if self.is_single_host => "restarts".to_owned(),
            CommonPlaceholder::Restarts => "drains and restarts".to_owned(),
            CommonPlaceholder::Platform => self.platform.title.to_owned(),
            CommonPlaceholder::OptionalFlag => String::new(),
            // Without a known package manager, a note tells the operator what to install.
            CommonPlaceholder::InstallKubeadm => {
                (draft.packages?).install_command(&["kubeadm"], &self.version_to_install(to, draft.newest))
            }
            CommonPlaceholder::InstallKubelet => {
                (draft.packages?).install_command(&["kubelet", "kubectl"], &self.version_to_install(to, None))
            }
        })
    }
}

/// What a `{placeholder}` of a template stands for in one task.
#[derive(PartialEq, Eq)]
enum PlaceholderValue {
    Text(String),
    /// The placeholder is known, and its whole line is left out of this task, as with an `{if:NAME}` that does not hold.
    OmitsLine,
    /// Nothing gives the placeholder a value.
    Unknown,
}
