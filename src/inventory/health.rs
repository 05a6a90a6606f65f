//! The evidence that a container or a ClusterOperator is unhealthy.

use super::gap::{UnreadPod, WhyUnread};
use super::observed::{ContainerStatus, ObservedContainer, ObservedPod};
use super::read_gap::trimmed_excerpt_if_not_empty;
use super::reading::RunState;

/// The `reason` values in the status of a container that is only starting.
const STARTING: [&str; 2] = ["ContainerCreating", "PodInitializing"];

/// The texts that take the place of a reason if a pod has not started the container (`PENDING`), or has ended (`ENDED`).
const PENDING: &str = "Pending";
const ENDED: &str = "its pod has ended";

/// What stands before the reason of an init container that keeps a container from starting, as in kubectl's table.
const INIT: &str = "Init:";

/// The reasons that kubelets and runtimes give for a container that has failed or exited.
const FAILING: [&str; 15] = [
    "Completed",
    "ContainerCannotRun",
    "ContainerStatusUnknown",
    "CrashLoopBackOff",
    "CreateContainerConfigError",
    "CreateContainerError",
    "ErrImageNeverPull",
    "ErrImagePull",
    "Error",
    "ImageInspectError",
    "ImagePullBackOff",
    "InvalidImageName",
    "OOMKilled",
    "RunContainerError",
    "StartError",
];

/// The `reason` of a status, if it is one word as the API's conventions ask. Any other text is a message, and is not kept
/// as a reason.
fn status_reason_if_one_word(text: &str) -> Option<String> {
    let is_word = text
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"_:".contains(&byte));
    (is_word && (1..=128).contains(&text.len())).then(|| text.to_owned())
}

/// Whether a container with this status crashes again and again, or cannot be started. A single exit, as at a reboot, is
/// neither. Between two runs of a crash loop, the reason may be that of the last exit.
fn is_lasting_failure(reason: &str, restarts: u32) -> bool {
    match reason {
        "Completed" | "ContainerStatusUnknown" => false,
        "Error" | "OOMKilled" => restarts > 0,
        _ => FAILING.contains(&reason),
    }
}

/// A container that is not running, or not ready.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotRunningStatus {
    pub(crate) reason: Option<String>,
}

impl NotRunningStatus {
    pub(crate) fn new(reason_text: &str) -> Self {
        Self {
            reason: status_reason_if_one_word(reason_text),
        }
    }

    /// Takes the reason of an init container that crashes again and again or cannot start, if this container waits for it.
    pub(crate) fn blame_init_container(&mut self, init: &ContainerStatus) {
        let reason = init.not_running.as_ref().and_then(|it| it.reason.as_deref());
        if let Some(reason) = reason.filter(|it| is_lasting_failure(it, init.restarts))
            && self.reason.as_deref().is_some_and(|own| STARTING.contains(&own))
        {
            self.reason = Some(format!("{INIT}{reason}"));
        }
    }

    /// Replaces a reason that Kubernetes is not known to give by `Unknown`, so that the value is safe to share.
    pub(crate) fn with_unknown_reason_redacted(mut self) -> Self {
        let is_known = |reason: &str| {
            STARTING.contains(&reason) || FAILING.contains(&reason.strip_prefix(INIT).unwrap_or(reason))
        };
        if let Some(reason) = self.reason.as_mut().filter(|reason| !is_known(reason)) {
            "Unknown".clone_into(reason);
        }
        self
    }
}

/// A component's container that is not running, or not ready.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct UnhealthyContainer {
    pub(crate) pod: String,
    /// Whether a [template](ObservedPod::is_template) stands in for the pod.
    pub(crate) is_template: bool,
    pub(crate) namespace: Option<String>,
    pub(crate) container: String,
    /// Why the container does not run; `None` if it is running but not ready.
    pub(crate) reason: Option<String>,
    pub(crate) restarts: u32,
    /// Whether the container was ever started, and so has a log.
    pub(crate) has_log: bool,
}

impl UnhealthyContainer {
    /// Describes this container of the pod, if its status shows that it does not run.
    pub(super) fn from_status_if_unhealthy(pod: &ObservedPod, container: &ObservedContainer) -> Option<Self> {
        let status = pod
            .statuses
            .iter()
            .flatten()
            .find(|it| it.name == container.name)?;
        let reason = status.not_running.as_ref()?.reason.clone();
        Some(Self {
            pod: pod.meta.name.clone(),
            is_template: pod.is_template,
            namespace: pod.meta.namespace.clone(),
            container: container.name.clone(),
            reason,
            restarts: status.restarts,
            has_log: status.running || status.terminated || status.has_last_state || status.restarts > 0,
        })
    }

    /// Describes this container of the pod if it does not run, also if a Pending pod has no status for it yet.
    pub(super) fn if_unhealthy_or_never_run(
        pod: &ObservedPod,
        container: &ObservedContainer,
    ) -> Option<Self> {
        let never_ran = RunState::of_container(pod, Some(container)) == RunState::NeverRun;
        Self::from_status_if_unhealthy(pod, container)
            .or_else(|| never_ran.then(|| Self::of_pending_pod(pod, container)))
    }

    pub(super) fn of_pending_pod(pod: &ObservedPod, container: &ObservedContainer) -> Self {
        Self {
            pod: pod.meta.name.clone(),
            is_template: false,
            namespace: pod.meta.namespace.clone(),
            container: container.name.clone(),
            reason: Some(PENDING.to_owned()),
            restarts: 0,
            has_log: false,
        }
    }

    /// Describes the container of a pod that shows no version because the container never ran, or the pod has ended.
    pub(super) fn of_pending_or_ended_pod(pod: &UnreadPod) -> Self {
        let reason = if pod.why == WhyUnread::Ended {
            ENDED
        } else {
            PENDING
        };
        Self {
            pod: pod.pod.clone(),
            is_template: pod.is_template,
            namespace: pod.namespace.clone(),
            container: pod.container.clone().unwrap_or_default(),
            reason: Some(reason.to_owned()),
            restarts: 0,
            has_log: false,
        }
    }

    /// Whether the container, or an init container before it, crashes again and again or cannot be started.
    pub(crate) fn is_crash_looping_or_cannot_start(&self) -> bool {
        (self.reason.as_deref())
            .is_some_and(|it| it.starts_with(INIT) || is_lasting_failure(it, self.restarts))
    }

    pub(super) fn cannot_pull_image(&self) -> bool {
        (self.reason.as_deref()).is_some_and(|reason| FAILING.contains(&reason) && reason.contains("Image"))
    }

    /// Whether the container has failed, and is not only starting or about to be replaced.
    pub(crate) fn has_failed(&self) -> bool {
        self.reason
            .as_deref()
            .is_some_and(|reason| !STARTING.contains(&reason) && ![PENDING, ENDED].contains(&reason))
    }
}

/// A state of a ClusterOperator that stops an upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OperatorState {
    Unavailable,
    Degraded,
    NotUpgradeable,
}

impl OperatorState {
    pub(crate) const ALL: [Self; 3] = [Self::Unavailable, Self::Degraded, Self::NotUpgradeable];

    /// The type and the status of the ClusterOperator's condition that shows this state.
    pub(crate) const fn condition_type_and_status(self) -> (&'static str, &'static str) {
        match self {
            Self::Unavailable => ("Available", "False"),
            Self::Degraded => ("Degraded", "True"),
            Self::NotUpgradeable => ("Upgradeable", "False"),
        }
    }

    /// Whether an operator is in this state if the state's condition (Available, Degraded or Upgradeable) has this
    /// `status`. `Available=Unknown` counts as unavailable.
    pub(crate) fn matches_condition_status(self, status: &[u8]) -> bool {
        status == self.condition_type_and_status().1.as_bytes()
            || self == Self::Unavailable && status == b"Unknown"
    }
}

/// The reason and the message that a ClusterOperator gives for an [`OperatorState`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OperatorConditionText {
    pub(crate) reason: Option<String>,
    pub(crate) message: Option<String>,
}

impl OperatorConditionText {
    pub(crate) fn new(reason_text: &str, message: &str) -> Self {
        Self {
            reason: status_reason_if_one_word(reason_text),
            message: trimmed_excerpt_if_not_empty(&message.split_whitespace().collect::<Vec<_>>().join(" ")),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct UnhealthyOperator {
    pub(crate) name: String,
    pub(crate) state: OperatorState,
    pub(crate) trouble: OperatorConditionText,
    /// Whether the operator is not Available while it is Progressing, as some operators are while they deploy.
    pub(crate) may_be_deploying: bool,
}
