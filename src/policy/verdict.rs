//! The severity of a finding, and the verdict.

use std::fmt;

/// The severity of a finding, ordered from info (lowest) to blocker (highest).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Useful to know; never fails the gate.
    Info,
    Warning,
    /// The control plane must not be upgraded.
    Blocker,
}

impl Severity {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::Warning => "warning",
            Self::Blocker => "blocker",
        }
    }
}

/// Whether the control plane may be upgraded, by version skew alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// There is a blocker.
    Blocked,
    /// There is no blocker, but something required was not assessed.
    Unknown,
    /// Everything that the policy covers was assessed, and there is no blocker.
    Ready,
}

impl Verdict {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Blocked => "blocked",
            Self::Unknown => "unknown",
            Self::Ready => "ready",
        }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}
