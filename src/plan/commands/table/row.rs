//! The types of the table.

use crate::inventory::platform::Platform;
use crate::plan::steps::StepKind;

/// A command for a kind of step on one platform.
#[derive(Clone, Debug)]
pub struct CommandRow {
    /// The platform that upgrades the control plane; `None` if it is unknown.
    pub platform: Option<Platform>,
    pub kind: StepKind,
    /// The objects that need a command of their own.
    pub scope: Scope,
    /// The command, with words in braces.
    pub run: &'static str,
    /// The documentation of the command.
    pub source: &'static str,
    pub date: &'static str,
}

/// The objects for which a command is repeated within a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// One command for the cluster.
    Cluster,
    /// Only the first control-plane node.
    FirstControlPlaneNode,
    /// Every control-plane node except the first.
    OtherControlPlaneNodes,
    /// Every control-plane node.
    ControlPlaneNodes,
    Pools,
    Nodes,
    Workloads,
    /// The workload `kube-proxy`, which the platform manages. Any other workload needs the general command.
    AddOn,
}

/// Why a platform has no command for a kind of step.
#[derive(Debug)]
pub struct NoCommand {
    pub platform: Platform,
    pub kind: StepKind,
    pub reason: &'static str,
}

/// When the rows were written. Not every source was opened on that day, so check a row before you rely on it.
const READ: &str = "2026-12-01";

pub(super) const fn row(
    platform: Option<Platform>,
    kind: StepKind,
    scope: Scope,
    run: &'static str,
    source: &'static str,
) -> CommandRow {
    CommandRow {
        platform,
        kind,
        scope,
        run,
        source,
        date: READ,
    }
}
