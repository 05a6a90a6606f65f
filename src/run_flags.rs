//! The flags of a run that the commands in its report repeat. They stay values until a command is printed, and each kind
//! of command takes its own part of them.

use std::fmt;
use std::path::Path;

use crate::typed_words::shell_word;

/// The greatest length of a flag's quoted value that a runbook prints. A longer one does not fit into a line, so a shell
/// variable takes its place.
const LONGEST_VALUE: usize = 160;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flag {
    Kubeconfig,
    Context,
    Cluster,
    User,
    Server,
    Token,
    As,
    AsUid,
    AsGroup,
    AsUserExtra,
    CertificateAuthority,
    ClientCertificate,
    ClientKey,
    TlsServerName,
    InsecureSkipTlsVerify,
    DisableCompression,
    RequestTimeout,
    Namespace,
    PoolLabel,
    Exclude,
    Policy,
    PolicyFile,
    Accept,
    AllowIncomplete,
    ServerVersion,
    FailOn,
    Rollback,
    FinishNodes,
    Lockstep,
    WholePools,
    KeepRollback,
    NodeStep,
    Rollout,
    RolloutFile,
}

/// A kind of command that a report or a runbook prints for the user to run. The kind decides which of the user's own
/// flags the command repeats: each variant repeats all that the variant before it does, and more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PrintedCommand {
    /// `kubectl config`, which only selects a file and a context.
    KubectlConfig,
    /// A command of `kubectl` other than `kubectl config`. It gets no `--request-timeout`, which would cut off a long
    /// drain.
    Kubectl,
    /// A `kubectl skew wait` that must also see the excluded nodes, so it does not get `--exclude`.
    WaitForAnyNode,
    /// `kubectl skew wait`.
    Wait,
    /// The `kubectl skew` check that a runbook runs before it upgrades. It gets neither `--fail-on`, which could let it
    /// pass anything, nor `--server-version`, which goes stale. The flags of its plan are chosen apart, because a rollout
    /// list goes stale too.
    Preflight,
    /// The last check of a runbook, and the command that prints the runbook again. Both repeat all flags of the run.
    RepeatedRun,
}

impl Flag {
    /// The flag's name without dashes, and the first variant of [`PrintedCommand`] whose commands repeat the flag. All later
    /// variants repeat it too.
    const fn name_and_first_command_repeating_it(self) -> (&'static str, PrintedCommand) {
        match self {
            Self::Kubeconfig => ("kubeconfig", PrintedCommand::KubectlConfig),
            Self::Context => ("context", PrintedCommand::KubectlConfig),
            Self::Cluster => ("cluster", PrintedCommand::Kubectl),
            Self::User => ("user", PrintedCommand::Kubectl),
            Self::Server => ("server", PrintedCommand::Kubectl),
            Self::Token => ("token", PrintedCommand::Kubectl),
            Self::As => ("as", PrintedCommand::Kubectl),
            Self::AsUid => ("as-uid", PrintedCommand::Kubectl),
            Self::AsGroup => ("as-group", PrintedCommand::Kubectl),
            Self::AsUserExtra => ("as-user-extra", PrintedCommand::Kubectl),
            Self::CertificateAuthority => ("certificate-authority", PrintedCommand::Kubectl),
            Self::ClientCertificate => ("client-certificate", PrintedCommand::Kubectl),
            Self::ClientKey => ("client-key", PrintedCommand::Kubectl),
            Self::TlsServerName => ("tls-server-name", PrintedCommand::Kubectl),
            Self::InsecureSkipTlsVerify => ("insecure-skip-tls-verify", PrintedCommand::Kubectl),
            Self::DisableCompression => ("disable-compression", PrintedCommand::Kubectl),
            Self::RequestTimeout => ("request-timeout", PrintedCommand::WaitForAnyNode),
            Self::Namespace => ("namespace", PrintedCommand::WaitForAnyNode),
            Self::PoolLabel => ("pool-label", PrintedCommand::Wait),
            Self::Exclude => ("exclude", PrintedCommand::Wait),
            Self::Policy => ("policy", PrintedCommand::Preflight),
            Self::PolicyFile => ("policy-file", PrintedCommand::Preflight),
            Self::Accept => ("accept", PrintedCommand::Preflight),
            Self::AllowIncomplete => ("allow-incomplete", PrintedCommand::Preflight),
            Self::ServerVersion => ("server-version", PrintedCommand::RepeatedRun),
            Self::FailOn => ("fail-on", PrintedCommand::RepeatedRun),
            Self::Rollback => ("rollback", PrintedCommand::RepeatedRun),
            Self::FinishNodes => ("finish-nodes", PrintedCommand::RepeatedRun),
            Self::Lockstep => ("lockstep", PrintedCommand::RepeatedRun),
            Self::WholePools => ("whole-pools", PrintedCommand::RepeatedRun),
            Self::KeepRollback => ("keep-rollback", PrintedCommand::RepeatedRun),
            Self::NodeStep => ("node-step", PrintedCommand::RepeatedRun),
            Self::Rollout => ("rollout", PrintedCommand::RepeatedRun),
            Self::RolloutFile => ("rollout-file", PrintedCommand::RepeatedRun),
        }
    }

    const fn name(self) -> &'static str {
        self.name_and_first_command_repeating_it().0
    }

    /// The name of the shell variable that a runbook uses for this flag if it cannot print the value.
    fn shell_variable_name(self) -> String {
        match self {
            Self::Context => "CONTEXT".to_owned(),
            Self::Accept => "WAIVER_FILE".to_owned(),
            Self::PolicyFile => "POLICY_FILE".to_owned(),
            // The prefix avoids a conflict with a `TOKEN` or `USER` that the shell has for another purpose.
            _ => format!("KUBE_{}", self.name().to_uppercase().replace('-', "_")),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum FlagValue {
    Switch(bool),
    Text(String),
    /// A value that a runbook cannot print, such as a secret. The runbook asks its reader to set a shell variable
    /// instead.
    Variable {
        variable: RunbookVariable,
        /// The value to print in a command outside a runbook, where the variable is not set. `None` leaves the flag out
        /// there.
        in_hints: Option<String>,
    },
}

/// A shell variable that the reader of a runbook sets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RunbookVariable {
    pub(crate) name: String,
    /// A description of the value that the variable needs, in Markdown.
    pub(crate) meaning: String,
}

/// The command-line flags of this run, which the printed commands repeat, in the order in which they are printed. They
/// hold no secret.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunFlags(Vec<(Flag, FlagValue)>);

impl RunFlags {
    /// Adds the flag once for each of these values. An empty value is left out, because kubectl ignores it.
    pub fn add<T: ToString>(&mut self, flag: Flag, values: impl IntoIterator<Item = T>) {
        for text in values.into_iter().map(|value| value.to_string()) {
            if text.contains(char::is_control) || shell_word(&text).len() > LONGEST_VALUE {
                let meaning = format!(
                    "the value of `--{}`, which does not fit into a command",
                    flag.name()
                );
                self.add_as_shell_variable(flag, meaning, Some(text));
            } else if !text.is_empty() {
                self.0.push((flag, FlagValue::Text(text)));
            }
        }
    }

    /// Adds a boolean flag with its value; does nothing for `None`.
    pub(crate) fn add_boolean_flag_if_given(&mut self, flag: Flag, value: Option<bool>) {
        self.0.extend(value.map(|is_on| (flag, FlagValue::Switch(is_on))));
    }

    /// Adds a flag that names a file. A pipe (`is_pipe`) cannot be read again, so a runbook uses a shell variable in
    /// place of its path.
    pub(crate) fn add_file(&mut self, flag: Flag, path: &Path, is_pipe: bool) {
        let text = path.to_string_lossy().into_owned();
        if is_pipe {
            let meaning = format!("a file with what `--{}` has read from a pipe", flag.name());
            self.add_as_shell_variable(flag, meaning, Some(text));
        } else {
            self.add(flag, [text]);
        }
    }

    /// Adds a flag whose value is, or contains, a secret, so that a runbook uses a shell variable for it. Other printed
    /// commands show `value_without_secret`, or leave the flag out if that is `None`.
    pub(crate) fn add_secret(&mut self, flag: Flag, value_without_secret: Option<String>) {
        let meaning = format!("the value of `--{}`, which is secret", flag.name());
        self.add_as_shell_variable(flag, meaning, value_without_secret);
    }

    /// Adds `--context` with a shell variable as its value, for a cluster whose kubeconfig context is not known.
    pub(crate) fn add_context_as_shell_variable(&mut self) {
        self.add_as_shell_variable(
            Flag::Context,
            "this cluster's kubeconfig context".to_owned(),
            None,
        );
    }

    fn add_as_shell_variable(
        &mut self,
        flag: Flag,
        variable_description: String,
        value_outside_runbook: Option<String>,
    ) {
        let is_asked =
            |(own, value): &&(Flag, FlagValue)| *own == flag && matches!(value, FlagValue::Variable { .. });
        let name = match self.0.iter().filter(is_asked).count() {
            0 => flag.shell_variable_name(),
            earlier => format!("{}_{}", flag.shell_variable_name(), earlier + 1),
        };
        let variable = RunbookVariable {
            name,
            meaning: variable_description,
        };
        self.0.push((
            flag,
            FlagValue::Variable {
                variable,
                in_hints: value_outside_runbook,
            },
        ));
    }

    pub(crate) fn append(&mut self, others: &Self) {
        self.0.extend_from_slice(&others.0);
    }

    pub(crate) fn has(&self, flag: Flag) -> bool {
        self.0.iter().any(|(own, _)| *own == flag)
    }

    /// The flags of this run that a printed command of this kind does not repeat.
    pub(crate) fn flags_not_passed_to(&self, command: PrintedCommand) -> Self {
        let others = self
            .0
            .iter()
            .filter(|(flag, _)| flag.name_and_first_command_repeating_it().1 > command);
        Self(others.cloned().collect())
    }

    fn flags_passed_to(&self, command: PrintedCommand) -> impl Iterator<Item = &(Flag, FlagValue)> {
        (self.0.iter()).filter(move |(flag, _)| flag.name_and_first_command_repeating_it().1 <= command)
    }

    /// The shell variables that the reader of a runbook must set for the flags of this kind of command.
    pub(crate) fn shell_variables_needed_by(
        &self,
        command: PrintedCommand,
    ) -> impl Iterator<Item = &RunbookVariable> {
        self.flags_passed_to(command)
            .filter_map(|(_, value)| match value {
                FlagValue::Variable { variable, .. } => Some(variable),
                FlagValue::Switch(_) | FlagValue::Text(_) => None,
            })
    }

    /// The flags to append to this kind of command in a runbook, quoted for a shell, each after a space. A value that
    /// cannot be printed is a shell variable.
    pub(crate) fn shell_text_with_variables(&self, command: PrintedCommand) -> impl fmt::Display {
        fmt::from_fn(move |out| {
            self.flags_passed_to(command)
                .try_for_each(|(flag, value)| match value {
                    FlagValue::Switch(is_on) => write_boolean_flag(out, *flag, *is_on),
                    FlagValue::Text(text) => write_flag_with_quoted_value(out, *flag, text),
                    FlagValue::Variable { variable, .. } => {
                        write!(out, " --{} \"${}\"", flag.name(), variable.name)
                    }
                })
        })
    }

    /// The flags to append to this kind of command outside a runbook, where no shell variable is set. They are quoted for
    /// a shell, each after a space.
    pub(crate) fn shell_text_without_variables(&self, command: PrintedCommand) -> impl fmt::Display {
        fmt::from_fn(move |out| {
            self.flags_passed_to(command)
                .try_for_each(|(flag, value)| match value {
                    FlagValue::Switch(is_on) => write_boolean_flag(out, *flag, *is_on),
                    FlagValue::Text(text) => write_flag_with_quoted_value(out, *flag, text),
                    FlagValue::Variable { in_hints, .. } => in_hints
                        .iter()
                        .try_for_each(|it| write_flag_with_quoted_value(out, *flag, it)),
                })
        })
    }
}

fn write_boolean_flag(out: &mut fmt::Formatter<'_>, flag: Flag, is_on: bool) -> fmt::Result {
    write!(out, " --{}{}", flag.name(), if is_on { "" } else { "=false" })
}

fn write_flag_with_quoted_value(out: &mut fmt::Formatter<'_>, flag: Flag, text: &str) -> fmt::Result {
    // The contexts of kubeadm and Talos have an `@`, which needs no quotes.
    let without_at = text.replace('@', "-");
    if shell_word(&without_at) == without_at {
        write!(out, " --{} {text}", flag.name())
    } else {
        write!(out, " --{} {}", flag.name(), shell_word(text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_of_command_takes_its_part() {
        let mut flags = RunFlags::default();
        flags.add(Flag::FailOn, ["never"]);
        flags.add(Flag::Accept, ["my waivers.yaml"]);
        flags.add(Flag::Exclude, ["pool/db"]);
        flags.add(Flag::RequestTimeout, ["2m"]);
        flags.add_boolean_flag_if_given(Flag::InsecureSkipTlsVerify, Some(false));
        flags.add(Flag::Context, ["admin@prod", ""]);
        let mut expected = String::new();
        for (command, more) in [
            (PrintedCommand::KubectlConfig, " --context admin@prod"),
            (PrintedCommand::Kubectl, " --insecure-skip-tls-verify=false"),
            (PrintedCommand::WaitForAnyNode, " --request-timeout 2m"),
            (PrintedCommand::Wait, " --exclude pool/db"),
            (PrintedCommand::Preflight, " --accept 'my waivers.yaml'"),
            (PrintedCommand::RepeatedRun, " --fail-on never"),
        ] {
            expected.insert_str(0, more);
            assert_eq!(flags.shell_text_with_variables(command).to_string(), expected);
        }
    }

    #[test]
    fn what_a_runbook_cannot_print_gets_a_variable_of_its_own() {
        let mut flags = RunFlags::default();
        flags.add_secret(Flag::Token, None);
        flags.add(Flag::As, ["a\nb"]);
        flags.add_file(Flag::Accept, Path::new("-"), true);
        flags.add_file(Flag::Accept, Path::new("/dev/fd/63"), true);
        assert_eq!(
            flags
                .shell_text_with_variables(PrintedCommand::Preflight)
                .to_string(),
            r#" --token "$KUBE_TOKEN" --as "$KUBE_AS" --accept "$WAIVER_FILE" --accept "$WAIVER_FILE_2""#
        );
        assert_eq!(
            flags.shell_variables_needed_by(PrintedCommand::Kubectl).count(),
            2
        );
        assert_eq!(
            flags
                .shell_text_without_variables(PrintedCommand::Kubectl)
                .to_string(),
            " --as 'a\nb'"
        );
    }
}
