//! The flags of a run that the commands in its report repeat. They stay values until a command is printed, and each kind
//! of command takes its own part of them.

use std::fmt;
use std::path::Path;

use crate::typed_words::shell_word;

/// The greatest length of a flag's quoted value that a runbook prints. A longer one does not fit into a line.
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

/// A kind of printed command. Each takes the flags of the kinds above it, and more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Use {
    /// `kubectl config`, which only selects a file and a context.
    KubectlConfig,
    /// A command of `kubectl` other than `kubectl config`. It gets no `--request-timeout`, which would cut off a long
    /// drain.
    Kubectl,
    /// A `kubectl skew wait` that must also see the excluded nodes.
    WaitForAnyNode,
    /// `kubectl skew wait`.
    Wait,
    /// The preflight check. `--fail-on` could let it pass anything, and `--server-version` goes stale.
    Preflight,
    /// The last check of a runbook, and the command that prints the runbook again. Both repeat all flags of the run.
    SameQuestion,
}

impl Flag {
    /// The flag's name, and the first kind of command that takes it.
    const fn name_and_first_command_kind(self) -> (&'static str, Use) {
        match self {
            Self::Kubeconfig => ("kubeconfig", Use::KubectlConfig),
            Self::Context => ("context", Use::KubectlConfig),
            Self::Cluster => ("cluster", Use::Kubectl),
            Self::User => ("user", Use::Kubectl),
            Self::Server => ("server", Use::Kubectl),
            Self::Token => ("token", Use::Kubectl),
            Self::As => ("as", Use::Kubectl),
            Self::AsUid => ("as-uid", Use::Kubectl),
            Self::AsGroup => ("as-group", Use::Kubectl),
            Self::AsUserExtra => ("as-user-extra", Use::Kubectl),
            Self::CertificateAuthority => ("certificate-authority", Use::Kubectl),
            Self::ClientCertificate => ("client-certificate", Use::Kubectl),
            Self::ClientKey => ("client-key", Use::Kubectl),
            Self::TlsServerName => ("tls-server-name", Use::Kubectl),
            Self::InsecureSkipTlsVerify => ("insecure-skip-tls-verify", Use::Kubectl),
            Self::DisableCompression => ("disable-compression", Use::Kubectl),
            Self::RequestTimeout => ("request-timeout", Use::WaitForAnyNode),
            Self::Namespace => ("namespace", Use::WaitForAnyNode),
            Self::PoolLabel => ("pool-label", Use::Wait),
            Self::Exclude => ("exclude", Use::Wait),
            Self::Policy => ("policy", Use::Preflight),
            Self::PolicyFile => ("policy-file", Use::Preflight),
            Self::Accept => ("accept", Use::Preflight),
            Self::AllowIncomplete => ("allow-incomplete", Use::Preflight),
            Self::ServerVersion => ("server-version", Use::SameQuestion),
            Self::FailOn => ("fail-on", Use::SameQuestion),
            Self::Rollback => ("rollback", Use::SameQuestion),
            Self::FinishNodes => ("finish-nodes", Use::SameQuestion),
            Self::Lockstep => ("lockstep", Use::SameQuestion),
            Self::WholePools => ("whole-pools", Use::SameQuestion),
            Self::KeepRollback => ("keep-rollback", Use::SameQuestion),
            Self::NodeStep => ("node-step", Use::SameQuestion),
            Self::Rollout => ("rollout", Use::SameQuestion),
            Self::RolloutFile => ("rollout-file", Use::SameQuestion),
        }
    }

    const fn name(self) -> &'static str {
        self.name_and_first_command_kind().0
    }

    /// The shell variable that takes the place of a value which a runbook cannot print.
    fn variable_name(self) -> String {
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
enum Value {
    Switch(bool),
    Text(String),
    /// A value that a runbook cannot print, so that its reader sets a shell variable instead.
    Asked {
        variable: AskedVariable,
        /// The value that a hint outside a runbook shows instead of the variable. `None` leaves the flag out of the hint.
        in_hints: Option<String>,
    },
}

/// A shell variable that the reader of a runbook sets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AskedVariable {
    pub(crate) name: String,
    /// A description of the value that the variable needs, in Markdown.
    pub(crate) meaning: String,
}

/// Flags with their values, in the order in which they are printed. They hold no secret.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunFlags(Vec<(Flag, Value)>);

impl RunFlags {
    /// Adds the flag once for each of these values. An empty value is left out, because kubectl ignores it.
    pub fn add<T: ToString>(&mut self, flag: Flag, values: impl IntoIterator<Item = T>) {
        for text in values.into_iter().map(|value| value.to_string()) {
            if text.contains(char::is_control) || shell_word(&text).len() > LONGEST_VALUE {
                let meaning = format!(
                    "the value of `--{}`, which does not fit into a command",
                    flag.name()
                );
                self.add_as_variable(flag, meaning, Some(text));
            } else if !text.is_empty() {
                self.0.push((flag, Value::Text(text)));
            }
        }
    }

    /// Adds a flag that is on or off, unless `value` is `None`.
    pub(crate) fn add_switch(&mut self, flag: Flag, value: Option<bool>) {
        self.0.extend(value.map(|is_on| (flag, Value::Switch(is_on))));
    }

    /// Adds a flag that names a file. What came from a pipe cannot be read again, so a variable takes its place.
    pub(crate) fn add_file(&mut self, flag: Flag, path: &Path, is_pipe: bool) {
        let text = path.to_string_lossy().into_owned();
        if is_pipe {
            let meaning = format!("a file with what `--{}` has read from a pipe", flag.name());
            self.add_as_variable(flag, meaning, Some(text));
        } else {
            self.add(flag, [text]);
        }
    }

    /// Adds a flag whose value is, or contains, a secret. `public_part` is the value without that secret.
    pub(crate) fn add_secret(&mut self, flag: Flag, public_part: Option<String>) {
        let meaning = format!("the value of `--{}`, which is secret", flag.name());
        self.add_as_variable(flag, meaning, public_part);
    }

    /// Adds `--context` for a cluster whose context is not known.
    pub(crate) fn add_context_as_variable(&mut self) {
        self.add_as_variable(
            Flag::Context,
            "this cluster's kubeconfig context".to_owned(),
            None,
        );
    }

    fn add_as_variable(&mut self, flag: Flag, meaning: String, in_hints: Option<String>) {
        let is_asked = |(own, value): &&(Flag, Value)| *own == flag && matches!(value, Value::Asked { .. });
        let name = match self.0.iter().filter(is_asked).count() {
            0 => flag.variable_name(),
            earlier => format!("{}_{}", flag.variable_name(), earlier + 1),
        };
        let variable = AskedVariable { name, meaning };
        self.0.push((flag, Value::Asked { variable, in_hints }));
    }

    pub(crate) fn append(&mut self, others: &Self) {
        self.0.extend_from_slice(&others.0);
    }

    pub(crate) fn has(&self, flag: Flag) -> bool {
        self.0.iter().any(|(own, _)| *own == flag)
    }

    /// The flags that this kind of command does not take.
    pub(crate) fn not_taken_by(&self, command: Use) -> Self {
        let others = self
            .0
            .iter()
            .filter(|(flag, _)| flag.name_and_first_command_kind().1 > command);
        Self(others.cloned().collect())
    }

    fn taken_by(&self, command: Use) -> impl Iterator<Item = &(Flag, Value)> {
        (self.0.iter()).filter(move |(flag, _)| flag.name_and_first_command_kind().1 <= command)
    }

    /// The variables that this kind of command needs in a runbook.
    pub(crate) fn variables(&self, command: Use) -> impl Iterator<Item = &AskedVariable> {
        self.taken_by(command).filter_map(|(_, value)| match value {
            Value::Asked { variable, .. } => Some(variable),
            Value::Switch(_) | Value::Text(_) => None,
        })
    }

    /// The flags of this kind of command in a runbook, quoted for a shell, each after a blank.
    pub(crate) fn shell_text_for_runbook(&self, command: Use) -> impl fmt::Display {
        fmt::from_fn(move |out| {
            self.taken_by(command).try_for_each(|(flag, value)| match value {
                Value::Switch(is_on) => write_switch(out, *flag, *is_on),
                Value::Text(text) => write_text(out, *flag, text),
                Value::Asked { variable, .. } => write!(out, " --{} \"${}\"", flag.name(), variable.name),
            })
        })
    }

    /// The flags of this kind of command in a hint, where no variable is set: quoted for a shell, each after a blank.
    pub(crate) fn shell_text_for_hint(&self, command: Use) -> impl fmt::Display {
        fmt::from_fn(move |out| {
            self.taken_by(command).try_for_each(|(flag, value)| match value {
                Value::Switch(is_on) => write_switch(out, *flag, *is_on),
                Value::Text(text) => write_text(out, *flag, text),
                Value::Asked { in_hints, .. } => {
                    in_hints.iter().try_for_each(|it| write_text(out, *flag, it))
                }
            })
        })
    }
}

fn write_switch(out: &mut fmt::Formatter<'_>, flag: Flag, is_on: bool) -> fmt::Result {
    write!(out, " --{}{}", flag.name(), if is_on { "" } else { "=false" })
}

fn write_text(out: &mut fmt::Formatter<'_>, flag: Flag, text: &str) -> fmt::Result {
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
        flags.add_switch(Flag::InsecureSkipTlsVerify, Some(false));
        flags.add(Flag::Context, ["admin@prod", ""]);
        let mut expected = String::new();
        for (command, more) in [
            (Use::KubectlConfig, " --context admin@prod"),
            (Use::Kubectl, " --insecure-skip-tls-verify=false"),
            (Use::WaitForAnyNode, " --request-timeout 2m"),
            (Use::Wait, " --exclude pool/db"),
            (Use::Preflight, " --accept 'my waivers.yaml'"),
            (Use::SameQuestion, " --fail-on never"),
        ] {
            expected.insert_str(0, more);
            assert_eq!(flags.shell_text_for_runbook(command).to_string(), expected);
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
            flags.shell_text_for_runbook(Use::Preflight).to_string(),
            r#" --token "$KUBE_TOKEN" --as "$KUBE_AS" --accept "$WAIVER_FILE" --accept "$WAIVER_FILE_2""#
        );
        assert_eq!(flags.variables(Use::Kubectl).count(), 2);
        assert_eq!(
            flags.shell_text_for_hint(Use::Kubectl).to_string(),
            " --as 'a\nb'"
        );
    }
}
