//! Which flags cannot be used together. The command line refuses such a pair, and a hint that suggests one flag names the
//! typed ones that must be left out for it.

use std::fmt;

/// A flag that conflicts with another, or that a hint suggests. It has its value where only that value conflicts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Choice {
    Preflight,
    Verify,
    Rollback,
    FailOnNever,
    BestEffort,
    Assume,
    Interactive,
    /// `--node-step one`, or else `--node-step max`.
    NodeStep {
        is_one: bool,
    },
    FinishNodes(bool),
    Lockstep(bool),
    WholePools(bool),
    KeepRollback,
    Rollout,
    RolloutFile,
    PolicyOfKubeadm,
    PolicyFile,
}

impl Choice {
    const fn name(self) -> &'static str {
        match self {
            Self::Preflight => "--preflight",
            Self::Verify => "--verify",
            Self::Rollback => "--rollback",
            Self::FailOnNever => "--fail-on",
            Self::BestEffort => "--best-effort",
            Self::Assume => "--assume",
            Self::Interactive => "-i",
            Self::NodeStep { .. } => "--node-step",
            Self::FinishNodes(_) => "--finish-nodes",
            Self::Lockstep(_) => "--lockstep",
            Self::WholePools(_) => "--whole-pools",
            Self::KeepRollback => "--keep-rollback",
            Self::Rollout => "--rollout",
            Self::RolloutFile => "--rollout-file",
            Self::PolicyOfKubeadm => "--policy",
            Self::PolicyFile => "--policy-file",
        }
    }

    /// The message with which a run with both flags is refused. Each pair stands in only one order.
    fn refusal_beside(self, other: Self) -> Option<String> {
        let name = other.name();
        let with_preflight = |rest: &str| format!("--preflight cannot be used with {other}{rest}");
        let with_lockstep = |which: &str| {
            format!(
                "--lockstep upgrades all nodes after each control plane upgrade and cannot be used with {other}, which {which}"
            )
        };
        Some(match (self, other) {
            (Self::Preflight, Self::Verify) => {
                with_preflight(", which is for the end of an upgrade; leave one of them out")
            }
            (Self::Preflight, Self::Rollback) => with_preflight("; check a rollback without --preflight"),
            (Self::Preflight, Self::FailOnNever) => {
                with_preflight(", which passes a blocked target; accept a finding with --accept FILE instead")
            }
            (Self::Preflight, Self::BestEffort) => {
                with_preflight(", which passes without an answer; leave one of them out")
            }
            (Self::Preflight, Self::Interactive) => {
                with_preflight(", whose exit code is not the answer; leave one of them out")
            }
            (Self::Verify, Self::BestEffort) => {
                "--verify cannot be used with --best-effort, which passes without an answer".to_owned()
            }
            (Self::Verify, Self::Assume) => "--verify checks what really runs; leave --assume out".to_owned(),
            (Self::Interactive, Self::BestEffort | Self::Rollback) => {
                format!("{name} cannot be used together with -i")
            }
            (
                Self::Rollback,
                Self::NodeStep { .. }
                | Self::FinishNodes(_)
                | Self::Lockstep(_)
                | Self::WholePools(_)
                | Self::KeepRollback
                | Self::Rollout
                | Self::RolloutFile,
            ) => format!(
                "{name} is about an upgrade and cannot be used together with --rollback, which only downgrades what is newer \
                 than its target"
            ),
            (Self::Lockstep(true), Self::KeepRollback) => with_lockstep("upgrades nodes as late as possible"),
            (Self::Lockstep(true), Self::FinishNodes(false)) => with_lockstep("leaves nodes behind"),
            (Self::PolicyOfKubeadm, Self::PolicyFile) => format!("{self} cannot be used with {other}"),
            _ => return None,
        })
    }

    fn conflicts_with(self, other: Self) -> bool {
        self.refusal_beside(other)
            .or_else(|| other.refusal_beside(self))
            .is_some()
    }
}

impl fmt::Display for Choice {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let value = match self {
            Self::FailOnNever => " never",
            Self::NodeStep { is_one: true } => " one",
            Self::NodeStep { is_one: false } => " max",
            Self::FinishNodes(false) | Self::Lockstep(false) | Self::WholePools(false) => "=false",
            Self::PolicyOfKubeadm => " kubeadm",
            _ => "",
        };
        write!(out, "{}{value}", self.name())
    }
}

/// The flags of one run that can conflict with another.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TypedChoices(pub(crate) Vec<Choice>);

impl TypedChoices {
    pub(crate) fn has(&self, choice: Choice) -> bool {
        self.0.contains(&choice)
    }

    pub(crate) fn allows(&self, wanted: Choice) -> bool {
        self.hint(wanted).leave_out.is_empty()
    }

    /// Why these flags cannot be used together; `None` if they can.
    pub(crate) fn refusal(&self) -> Option<String> {
        (self.0.iter()).find_map(|one| self.0.iter().find_map(|other| one.refusal_beside(*other)))
    }

    /// The change of these flags that adds `wanted`. The last value of a flag counts, so its other value may stay.
    pub(crate) fn hint(&self, wanted: Choice) -> Hint {
        let conflicting = self.0.iter().copied().filter(|it| it.conflicts_with(wanted));
        Hint {
            add: wanted,
            leave_out: conflicting.collect(),
        }
    }
}

/// A change of a run's flags, which is written as "--lockstep, without --keep-rollback".
pub(crate) struct Hint {
    add: Choice,
    leave_out: Vec<Choice>,
}

impl Hint {
    /// The hint inside a sentence of a runbook: "`--lockstep` (without `--keep-rollback`)".
    pub(crate) fn as_markdown(&self) -> String {
        let without = self.flags_to_leave_out("`");
        format!(
            "`{}`{}",
            self.add,
            without.map_or_default(|it| format!(" (without {it})"))
        )
    }

    fn flags_to_leave_out(&self, quote: &str) -> Option<String> {
        let flags = self.leave_out.iter().map(|it| format!("{quote}{it}{quote}"));
        flags.reduce(|earlier, flag| format!("{earlier} and {flag}"))
    }
}

impl fmt::Display for Hint {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let without = self.flags_to_leave_out("");
        write!(
            out,
            "{}{}",
            self.add,
            without.map_or_default(|it| format!(", without {it}"))
        )
    }
}
