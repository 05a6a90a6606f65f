//! Turns a row into the instructions and blocks of a task, and collects the variables that they use.

use std::collections::{BTreeMap, BTreeSet};

use super::access::Access;
use super::cluster::Cluster;
use super::conditions::{self, Conditions};
use super::draft::{TaskDraft, Uncordons};
use super::hosts::Hosts;
use super::model::{Part, Subject, Task, Variable};
use super::preflight::Preflight;
use super::release::Releases;
use super::shell;
use super::wait::Wait;
use super::words::{self, CommonPlaceholder};
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Plan};
use crate::platforms::{Asked, Purpose, Row, Spec, general};
use crate::policy::goal::Goal;
use crate::run_flags::Use;

/// The most names in an instruction.
const MOST_LISTED_NAMES: usize = 10;

/// The nodes of a query, as words. zsh does not split `$nodes`, but it splits the output of a command.
const QUERIED_NODES: &str = "$(echo \"$nodes\")";

const PREFLIGHT: &str = "{preflight}";
const OTHERS_RUN: &str = "{others-run}";

/// What the writer remembers until the end of the current step.
#[derive(Default)]
pub(super) struct StepState {
    said: BTreeSet<String>,
    /// The preflight check of the step, or why it has none, until a task has that.
    pub(super) preflight: Option<Preflight>,
    /// The checkboxes for the end of the step.
    pub(super) follow_ups: Vec<Task>,
}

/// Writes the text of all tasks of one runbook, and remembers what the earlier ones have said and declared.
pub(super) struct Script {
    platform: &'static Spec,
    pub(super) access: Access,
    /// The values of words that the cluster shows.
    shown: BTreeMap<&'static str, String>,
    releases: Releases,
    pub(super) conditions: Conditions,
    is_rollback: bool,
    /// Whether the platform restarts the nodes without a drain, because the control plane has one host.
    is_single_host: bool,
    variables: BTreeMap<String, Variable>,
    unsafe_names: BTreeMap<String, String>,
    /// The lines that earlier tasks have.
    said: BTreeSet<String>,
    pub(super) of_step: StepState,
    /// The previews that earlier tasks have, each with the minor that it is for.
    previewed: BTreeSet<(&'static str, Minor)>,
    /// The rows of the tasks so far, in order.
    pub(super) rows: Vec<&'static Row>,
    /// Whether a command of the tasks so far needs a backup of etcd.
    pub(super) needs_backup: bool,
}

impl Script {
    pub(super) fn new(cluster: &Cluster<'_>, (plan, goal): (&Plan, &Goal), access: &Access) -> Self {
        let (inventory, is_rollback) = (cluster.inventory, cluster.direction == Direction::Down);
        Self {
            platform: cluster.platform,
            access: access.clone(),
            shown: access.provider_names_for_cluster(inventory),
            releases: Releases::new(inventory, goal),
            conditions: Conditions::of(cluster, plan),
            is_rollback,
            is_single_host: cluster.restarts_without_drain(),
            variables: BTreeMap::new(),
            unsafe_names: BTreeMap::new(),
            said: BTreeSet::new(),
            of_step: StepState::default(),
            previewed: BTreeSet::new(),
            rows: Vec::new(),
            needs_backup: false,
        }
    }

    pub(super) fn into_variables(self) -> Vec<Variable> {
        self.variables.into_values().collect()
    }

    /// A text from the cluster as a word of a command: itself if it is plain, else a variable of its own.
    pub(super) fn safe_name(&mut self, name: &str) -> String {
        if shell::is_plain_word(name) {
            return name.to_owned();
        }
        let next = format!("NAME_{}", self.unsafe_names.len() + 1);
        format!("${}", self.unsafe_names.entry(name.to_owned()).or_insert(next))
    }

    /// The names of these nodes as a list for an instruction. A long list ends with the number of the others.
    pub(super) fn name_list(&mut self, cluster: &Cluster<'_>, nodes: &[usize]) -> String {
        // "and 1 more" would take the place of a name.
        let names = nodes
            .iter()
            .take(MOST_LISTED_NAMES + usize::from(nodes.len() == MOST_LISTED_NAMES + 1));
        let names: Vec<String> = names
            .map(|&node| format!("`{}`", self.safe_name(&cluster.node(node).name)))
            .collect();
        let more = match nodes.len() - names.len() {
            0 => String::new(),
            rest => format!(" and {rest} more, which `-o json` lists"),
        };
        names.join(", ") + &more
    }

    /// A goal as a word of a command. A suffix that is not safe there makes it a variable.
    pub(super) fn goal_as_word(&mut self, goal: &Goal) -> String {
        let text = goal.to_string();
        if shell::is_plain_word(&text.replace('+', "-")) {
            text
        } else {
            self.safe_name(&text)
        }
    }

    /// The typed patch, if the task installs it.
    fn patch_to_install(&self, draft: &TaskDraft) -> Option<&Goal> {
        self.releases
            .typed_patch_goal(draft.to)
            .filter(|_| !draft.is_by_minor && !draft.is_vendors_choice)
    }

    /// The release of this minor that the control plane runs today, or else the one that an earlier step installs.
    pub(super) fn running_version(&mut self, minor: Minor) -> String {
        match self.releases.lowest_running_patch(minor) {
            Some(release) => release.to_string(),
            None => self.version_to_install(minor, None),
        }
    }

    /// A minor with the patch to install, which is a variable if neither the target nor the cluster shows it.
    pub(super) fn version_to_install(&mut self, minor: Minor, newest: Option<Release>) -> String {
        if let Some(release) = self.releases.to_install(minor, newest) {
            return match self.releases.typed_patch_goal(minor).cloned() {
                _ if !self.platform.takes_suffix => release.without_build().released().to_string(),
                Some(goal) if goal.release == release && !release.has_build() => self.goal_as_word(&goal),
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

    /// Adds a note if a task does not install the patch that was typed.
    fn note_other_patch(&mut self, draft: &mut TaskDraft) {
        let is_change = draft.row.purpose == Purpose::Change && draft.subject != Subject::Cluster;
        let has_tag = draft.row.text.contains("{tag}");
        let Some(typed) = self
            .releases
            .typed_patch_goal(draft.to)
            .filter(|_| is_change && (!draft.is_by_minor || has_tag))
            .cloned()
        else {
            return;
        };
        let installed = self.releases.to_install(draft.to, draft.newest);
        let note = if draft.is_vendors_choice {
            general::PATCH_NOT_CHOSEN
        } else if typed.is_pre_release() && (has_tag || !self.platform.takes_suffix) {
            general::NO_PRE_RELEASE
        } else if installed != Some(typed.release)
            && !has_tag
            && !draft.row.asks_to_replan
            && self.platform.patches_itself.is_none()
        {
            general::HIGHER_PATCH
        } else {
            return;
        };
        draft.add_note(note, [("typed", self.goal_as_word(&typed))]);
    }

    /// Writes the task of a draft, with the precautions of its command. There is no other way to write a task.
    pub(super) fn write_task_with_precautions(&mut self, mut draft: TaskDraft) -> Task {
        let precautions = draft.precautions;
        self.rows.push(draft.row);
        self.needs_backup |= precautions.needs_backup;
        let mut previews = self.new_previews(&draft);
        previews.extend(
            draft
                .preparation
                .map(|row| self.write_task("", draft.companion_with_same_placeholders(row))),
        );
        match self
            .of_step
            .preflight
            .take_if(|_| draft.row.purpose == Purpose::Change)
        {
            Some(Preflight::Check(minor)) => {
                self.conditions.set(conditions::PREFLIGHT, true);
                draft.notes.push(general::PREFLIGHT_STOPS);
                let flags = self.skew_flags(Use::Preflight);
                let command = (
                    "preflight",
                    format!("kubectl skew --target {minor} --preflight{flags}"),
                );
                if draft.row.text.contains(PREFLIGHT) {
                    draft.words.push(command);
                } else {
                    let mut check = draft.companion_with_same_placeholders(&general::PREFLIGHT);
                    check.words.push(command);
                    previews.push(self.write_task("", check));
                }
            }
            Some(Preflight::Omitted(why)) => draft.add_note(general::NO_PREFLIGHT, [("why", why)]),
            None => {}
        }
        self.note_other_patch(&mut draft);
        if let Some(row) = precautions.follow_up {
            let task = self.write_task("", draft.companion_with_same_placeholders(row));
            if !self.of_step.follow_ups.contains(&task) {
                self.of_step.follow_ups.push(task);
            }
        }
        Task {
            previews,
            ..self.write_task(precautions.warning, draft)
        }
    }

    /// The previews of the draft's command, unless an earlier task has them.
    pub(super) fn new_previews(&mut self, draft: &TaskDraft) -> Vec<Task> {
        let precautions = draft.precautions;
        let preview = |row: &&'static Row| {
            let is_new = self.previewed.insert((row.text, draft.to));
            is_new.then(|| self.write_task(precautions.warning, draft.companion_with_same_placeholders(row)))
        };
        precautions.previews.iter().filter_map(preview).collect()
    }

    fn write_task(&mut self, warning: &'static str, draft: TaskDraft) -> Task {
        debug_assert_eq!(draft.row.is_by_host(), draft.row.text.contains("{node}"));
        let own = draft.row.text.lines();
        let mut own = own.filter(|line| *line != OTHERS_RUN || !draft.others_run.is_empty());
        let title = draft.row.has_title().then(|| own.next()).flatten();
        // A preview that no host can show still has its title and its warnings.
        let own = own.filter(|_| !draft.row.is_by_host() || draft.hosts.is_some());
        let leading = own.clone().take_while(|line| line.starts_with('#')).count();
        let notes = draft.notes.iter().flat_map(|note| note.lines());
        let warnings = title
            .into_iter()
            .chain(warning.lines())
            .chain(draft.warning.lines());
        let lines = warnings.chain(own.clone().take(leading)).chain(notes);
        let lines = lines.chain(own.skip(leading)).chain(draft.ending.lines());
        let (recovery, lines): (Vec<&str>, Vec<&str>) = lines.partition(|line| line.starts_with("#?"));
        let uses_ssh = lines.iter().any(|line| line.starts_with("ssh "));
        let recovery = uses_ssh.then_some(general::CTRL_C).into_iter().chain(recovery);
        let recovery = recovery
            .filter_map(|line| self.fill_placeholders(line.strip_prefix("#? ")?, &draft, ""))
            .collect();
        let mut said_earlier = Vec::new();
        let parts = self.write_parts(&lines, &draft, &mut said_earlier);
        Task {
            subject: draft.subject,
            moves: draft.moves,
            parts,
            said_earlier,
            recovery,
            source: draft.row.source,
            tested: draft.row.tested,
            purpose: draft.row.purpose,
            previews: Vec::new(),
        }
    }

    /// The instructions and blocks of these lines of a template.
    fn write_parts(
        &mut self,
        lines: &[&str],
        draft: &TaskDraft,
        said_earlier: &mut Vec<String>,
    ) -> Vec<Part> {
        let sections = lines.chunk_by(|a, b| a.starts_with('#') == b.starts_with('#'));
        let parts = sections.filter_map(|lines| {
            if lines[0].starts_with('#') {
                let lines: Vec<String> = lines
                    .iter()
                    .filter_map(|line| self.write_sentence(line, draft, said_earlier))
                    .collect();
                (!lines.is_empty()).then_some(Part::Instruction(lines))
            } else {
                Some(Part::Block(self.write_block(lines, draft)))
            }
        });
        parts.collect()
    }

    /// A line of a template as Markdown. `None` if its condition does not hold, or if it is a warning that was printed
    /// already, which then goes into `said_earlier`.
    fn write_sentence(
        &mut self,
        line: &str,
        draft: &TaskDraft,
        said_earlier: &mut Vec<String>,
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
        said_earlier.push(text);
        None
    }

    fn write_block(&mut self, lines: &[&str], draft: &TaskDraft) -> String {
        let is_per_node = lines.iter().any(|line| line.contains("{node}"));
        let check = (is_per_node && !draft.others_run.is_empty()).then_some(OTHERS_RUN);
        let mut lines: Vec<&str> = check.into_iter().chain(lines.iter().copied()).collect();
        lines.sort_by_key(|line| *line != PREFLIGHT);
        let typed = self.patch_to_install(draft).filter(|_| !self.is_rollback);
        let release = typed.map_or(draft.to.into(), |goal| goal.release);
        let on = |node: &str| {
            let mut wait = Wait::default();
            wait.add_condition(&format!("node/{node}"), release);
            wait
        };
        let commands = match draft.hosts.as_ref().filter(|_| is_per_node) {
            None => self.commands_for_node(&lines, draft, ("", &draft.wait), 0),
            Some(Hosts::One(node)) => self.commands_for_node(&lines, draft, (node, &draft.wait), 0),
            Some(Hosts::Listed(nodes)) => {
                if let [node] = nodes.as_slice() {
                    self.commands_for_node(&lines, draft, (node, &on(node)), 0)
                } else {
                    let commands = self.commands_for_node(&lines, draft, ("$node", &on("$node")), 2);
                    vec![shell::loop_over_nodes(
                        &shell::quoted(&nodes.join(" ")),
                        &commands,
                    )]
                }
            }
            Some(Hosts::Query(query)) => {
                let commands = self.commands_for_node(&lines, draft, ("$node", &on("$node")), 2);
                let mut all = vec![
                    self.query_nodes_command(query),
                    shell::loop_over_nodes(QUERIED_NODES, &commands),
                ];
                // An empty answer would end the loop with success.
                all.extend(self.commands_for_node(&["{wait}"], draft, ("", &draft.wait), 0));
                all
            }
        };
        self.join_as_block(&commands)
    }

    /// A block that tries the drains of these hosts, and changes nothing.
    pub(super) fn drain_dry_run_block(&mut self, drained: &[Hosts]) -> String {
        let (mut names, mut queries) = (Vec::new(), Vec::new());
        for hosts in drained {
            match hosts {
                Hosts::One(name) => names.push(name.as_str()),
                Hosts::Listed(own) => names.extend(own.iter().map(String::as_str)),
                Hosts::Query(query) => queries.push(query),
            }
        }
        let flags = format!("--ignore-daemonsets --dry-run=client{}", self.connection_flags());
        let drain = |nodes: &str| shell::wrapped(&format!("kubectl drain {nodes} {flags}"), 0);
        let mut commands = Vec::new();
        if !names.is_empty() {
            commands.push(drain(&shell::quoted(&names.join(" "))));
        }
        for query in queries {
            commands.extend([self.query_nodes_command(query), drain(QUERIED_NODES)]);
        }
        self.join_as_block(&commands)
    }

    /// The command that puts the names of nodes into [`QUERIED_NODES`].
    fn query_nodes_command(&mut self, query: &str) -> String {
        let query = format!(
            "kubectl get nodes {}{}",
            shell::quoted(query),
            self.connection_flags()
        );
        format!("nodes=$({})", shell::wrapped(&query, 0))
    }

    fn join_as_block(&mut self, commands: &[String]) -> String {
        for command in commands {
            self.declare_unsafe_name_variables(command);
        }
        shell::guarded_block(commands, |name| self.variables.contains_key(name))
    }

    /// The finished commands for one node, with its wait.
    fn commands_for_node(
        &mut self,
        lines: &[&str],
        draft: &TaskDraft,
        (node, wait): (&str, &Wait),
        indent: usize,
    ) -> Vec<String> {
        let mut commands = Vec::new();
        for &line in lines {
            match line.strip_prefix("{wait}") {
                Some(own) => commands.extend(self.wait_commands(wait, own)),
                None if line == OTHERS_RUN => commands.extend(self.wait_commands(&draft.others_run, "")),
                None => commands.extend(self.fill_command(line, draft, node)),
            }
        }
        let mut finished = Vec::new();
        for command in commands {
            match draft.uncordons {
                Uncordons::Never if command.starts_with("kubectl uncordon ") => {}
                Uncordons::IfSchedulable if command.starts_with("kubectl uncordon ") => {
                    finished.push(format!("if [ \"$cordoned\" != true ]; then {command}; fi"));
                }
                Uncordons::IfSchedulable if command.starts_with("kubectl drain ") => {
                    let query = format!("{} -o jsonpath='{{.spec.unschedulable}}'", shell::quoted(node));
                    let ask = format!("cordoned=$(kubectl get node {query}{})", self.connection_flags());
                    finished.extend([ask, command]);
                }
                _ => finished.push(command),
            }
        }
        finished.iter().map(|it| shell::wrapped(it, indent)).collect()
    }

    /// A line of a template as a command. `kubectl` gets the connection flags, before any pipe.
    fn fill_command(&mut self, line: &str, draft: &TaskDraft, node: &str) -> Option<String> {
        let (first, pipe) = line.split_at(line.find(" | ").unwrap_or(line.len()));
        let mut command = self.fill_placeholders(first, draft, node)?;
        if command.starts_with("kubectl ") {
            command += &self.connection_flags();
        }
        command += &self.fill_placeholders(pipe, draft, node)?;
        Some(shell::quoted(&command))
    }

    /// The `kubectl skew wait` commands for `wait`. `extra_flags` are the flags that the row gives this wait, each after a blank.
    fn wait_commands(&mut self, wait: &Wait, extra_flags: &str) -> Vec<String> {
        let back = if self.is_rollback { " --rollback" } else { "" };
        let kind = if wait.names_excluded_host {
            Use::WaitForAnyNode
        } else {
            Use::Wait
        };
        let command = |words: String| {
            let flags = self.skew_flags(kind) + &self.connection_flags();
            format!(
                "kubectl skew wait {}{extra_flags}{back}{flags}",
                shell::quoted(&words)
            )
        };
        wait.arguments_per_wait_command().map(command).collect()
    }

    /// Declares the variables for unsafe names that a text uses.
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
        self.declare_flag_variables(Use::Kubectl);
        self.access.kubectl_flags()
    }

    /// The flags that this command of `kubectl skew` takes besides those of [`Self::connection_flags`].
    pub(super) fn skew_flags(&mut self, command: Use) -> String {
        self.declare_flag_variables(command);
        let own = self.access.flags.not_taken_by(Use::Kubectl);
        own.shell_text_for_runbook(command).to_string()
    }

    /// Declares the variables in the flags of this kind of command.
    fn declare_flag_variables(&mut self, command: Use) {
        let variables = self.access.variables(command);
        self.variables.extend(variables.map(|it| (it.name.clone(), it)));
    }

    /// The line with its words replaced, or `None` if a word leaves it out. Values are not searched for more words.
    ///
    /// An unknown word is a fault of the template. It stays in its braces, so that no command is lost unseen.
    fn fill_placeholders(&mut self, line: &str, draft: &TaskDraft, node: &str) -> Option<String> {
        let (mut text, mut rest) = (String::new(), line);
        while let Some((before, word, after)) = words::split_at_first_placeholder(rest) {
            text.push_str(before);
            let value = self.value_of_placeholder(word, draft, node);
            debug_assert!(value != Value::Unknown, "the word {word} is unknown in: {line}");
            match value {
                Value::Text(value) => text.push_str(&value),
                Value::OmitsLine => return None,
                Value::Unknown => text.extend(["{", word, "}"]),
            }
            rest = after;
        }
        text.push_str(rest);
        self.declare_unsafe_name_variables(&text);
        Some(text)
    }

    fn value_of_placeholder(&mut self, word: &str, draft: &TaskDraft, node: &str) -> Value {
        let own = draft.words.iter().find(|(own, _)| *own == word);
        if let Some(value) = own.map(|(_, value)| value).or(self.shown.get(word)) {
            return Value::Text(value.clone());
        }
        let text = if let Some((wanted, rest)) = words::parse_if_or_unless(word) {
            let (name, text) = rest
                .split_once('|')
                .map_or((rest, None), |(name, text)| (name, Some(text)));
            let is_printed = self.conditions.holds(name, draft.to) == wanted;
            (is_printed || text.is_some()).then(|| text.filter(|_| is_printed).unwrap_or_default().to_owned())
        } else if let Some(common) = CommonPlaceholder::from_placeholder(word) {
            self.value_of_common_placeholder(common, draft, node)
        } else if let Some(Asked {
            variable, meaning, ..
        }) = self.platform.asks.iter().find(|asked| asked.word == word)
        {
            let variable = variable.replace("{minor}", &format!("1_{}", draft.to.number()));
            self.fill_placeholders(meaning, draft, node)
                .map(|meaning| self.declare_variable(variable, meaning))
        } else {
            return Value::Unknown;
        };
        text.map_or(Value::OmitsLine, Value::Text)
    }

    /// The text of a word that any template may have, or `None` if the task has no use for the word's line.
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
            CommonPlaceholder::To if self.patch_to_install(draft).is_none() => to.to_string(),
            CommonPlaceholder::AnyOf(noun) => {
                let is_exact = |goal: &Goal| self.platform.build.is_none() || goal.release.has_build();
                let any =
                    (!self.patch_to_install(draft).is_some_and(is_exact)).then(|| format!("a {noun} of "));
                any.unwrap_or_default()
                    + &self.value_of_common_placeholder(CommonPlaceholder::To, draft, node)?
            }
            CommonPlaceholder::To | CommonPlaceholder::Version => self.version_to_install(to, draft.newest),
            CommonPlaceholder::Minor => to.to_string(),
            CommonPlaceholder::Upgrade if self.is_rollback => "downgrade".to_owned(),
            CommonPlaceholder::Upgrade => "upgrade".to_owned(),
            CommonPlaceholder::Tag => match self.releases.to_install(to, None) {
                Some(release) => release.without_build().released().to_string(),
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

/// What a word of a template stands for in one task.
#[derive(PartialEq, Eq)]
enum Value {
    Text(String),
    /// The word is known, and its line is not for this task, as with a condition that does not hold.
    OmitsLine,
    /// Nothing gives the word a value.
    Unknown,
}
