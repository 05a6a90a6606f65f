//! The fields that the released types of [`observed`](crate::inventory::observed) cannot hold. Each is kept as text among
//! the annotations of its object, under a key that no annotation of a cluster is kept under. Decoding, `save` and
//! `--redact` all loop over these tables, and [`Details`](crate::inventory::details::Details) reads the result.

use bytes::Bytes;

use super::objects::{NodeSpec, NodeStatus, OperatorCondition, OperatorStatus, PodStatus};
use super::read::lossy;
use crate::inventory::details::key;
use crate::inventory::health::{NotRunning, OperatorState, Trouble};
use crate::inventory::observed::Meta;
use crate::inventory::os_image::{OsImage, Release};
use crate::platforms::local::{KIND_PROVIDER, known_image};

pub(crate) struct Field<Status> {
    key: &'static str,
    /// What is kept of a status or a spec. `None` for the usual case, which then costs no memory.
    read: fn(&Status) -> Option<String>,
    /// Puts it back, so that `read` gives it again.
    write: fn(&mut Status, &str),
    /// What `--redact` keeps of it.
    shared: fn(&str) -> Option<String>,
}

pub(crate) static NODE: [Field<NodeStatus>; 2] = [
    Field {
        key: key::OS_IMAGE,
        read: |status| known_system(&lossy(&status.node_info.os_image)),
        write: |status, kept| status.node_info.os_image = bytes(kept),
        shared: known_system,
    },
    Field {
        key: key::KERNEL,
        read: |status| release_numbers(&lossy(&status.node_info.kernel_version)),
        write: |status, kept| status.node_info.kernel_version = bytes(kept),
        shared: release_numbers,
    },
];

pub(crate) static NODE_SPEC: [Field<NodeSpec>; 1] = [Field {
    key: key::PROVIDER,
    read: |spec| known_provider(&spec.provider_id),
    write: |spec, kept| spec.provider_id = bytes(kept),
    shared: |kept| known_provider(kept.as_bytes()),
}];

pub(crate) static POD: [Field<PodStatus>; 1] = [Field {
    key: key::NOT_RUNNING,
    read: not_running,
    write: write_not_running,
    shared: |kept| NotRunning::text(NotRunning::parse(kept).map(NotRunning::shared)),
}];

pub(crate) static OPERATOR: [Field<OperatorStatus>; 3] = [
    Field {
        key: key::UNAVAILABLE,
        read: |status| trouble(status, OperatorState::Unavailable),
        write: |status, kept| write_trouble(status, OperatorState::Unavailable, kept),
        shared: without_message,
    },
    Field {
        key: key::DEGRADED,
        read: |status| trouble(status, OperatorState::Degraded),
        write: |status, kept| write_trouble(status, OperatorState::Degraded, kept),
        shared: without_message,
    },
    Field {
        key: key::NOT_UPGRADEABLE,
        read: |status| trouble(status, OperatorState::NotUpgradeable),
        write: |status, kept| write_trouble(status, OperatorState::NotUpgradeable, kept),
        shared: without_message,
    },
];

/// Adds the fields of a status that was decoded to the metadata of its object.
pub(super) fn read<S>(fields: &[Field<S>], status: &S, meta: &mut Meta) {
    add(fields, meta, |field| (field.read)(status));
}

/// The status with these fields, for `save`.
pub(crate) fn written<S>(fields: &[Field<S>], meta: &Meta, mut status: S) -> S {
    for field in fields {
        if let Some(kept) = meta.annotation(field.key) {
            (field.write)(&mut status, kept);
        }
    }
    status
}

/// The redacted metadata, with what is safe to share of these fields.
pub(crate) fn shared<S>(fields: &[Field<S>], original: &Meta, mut redacted: Meta) -> Meta {
    add(fields, &mut redacted, |field| {
        (field.shared)(original.annotation(field.key)?)
    });
    redacted
}

/// Whether an annotation with this key is one of these fields, and not one of the cluster.
pub(crate) fn is_kept(key: &str) -> bool {
    let keys = NODE.iter().map(|field| field.key);
    let keys = keys.chain(NODE_SPEC.iter().map(|field| field.key));
    let keys = keys.chain(POD.iter().map(|field| field.key));
    keys.chain(OPERATOR.iter().map(|field| field.key))
        .any(|own| own == key)
}

fn add<S>(fields: &[Field<S>], meta: &mut Meta, value: impl Fn(&Field<S>) -> Option<String>) {
    let kept = fields
        .iter()
        .filter_map(|field| value(field).map(|value| (field.key.to_owned(), value)));
    meta.annotations.extend(kept);
    meta.annotations.sort();
}

fn bytes(text: &str) -> Bytes {
    Bytes::copy_from_slice(text.as_bytes())
}

fn known_provider(id: &[u8]) -> Option<String> {
    id.starts_with(KIND_PROVIDER.as_bytes())
        .then(|| KIND_PROVIDER.to_owned())
}

fn known_system(text: &str) -> Option<String> {
    let system = OsImage::parse(text).map(|image| image.to_string());
    system.or_else(|| known_image(text).map(str::to_owned))
}

fn release_numbers(text: &str) -> Option<String> {
    Release::parse(text).map(|release| release.to_string())
}

/// A state alone shows nothing: files of the form v2 have `waiting: {}`, and claim nothing about what runs.
fn not_running(status: &PodStatus) -> Option<String> {
    let containers = status.container_statuses.iter().enumerate();
    NotRunning::text(containers.filter_map(|(container, status)| {
        let waiting = status.state.waiting.iter().map(|it| &it.reason);
        let mut reasons = waiting.chain(status.state.terminated.iter().map(|it| &it.reason));
        let reason = reasons.find(|reason| !reason.is_empty());
        (status.ready == Some(false) || reason.is_some())
            .then(|| NotRunning::new(container, &reason.map(lossy).unwrap_or_default()))
    }))
}

fn write_not_running(status: &mut PodStatus, kept: &str) {
    for NotRunning { container, reason } in NotRunning::parse(kept) {
        let Some(status) = status.container_statuses.get_mut(container) else {
            continue;
        };
        status.ready = Some(false);
        let waiting = status.state.waiting.as_mut().map(|it| &mut it.reason);
        if let Some(own) = waiting.or(status.state.terminated.as_mut().map(|it| &mut it.reason)) {
            *own = bytes(reason.as_deref().unwrap_or_default());
        }
    }
}

fn trouble(status: &OperatorStatus, state: OperatorState) -> Option<String> {
    let (kind, value) = state.condition();
    let condition = status.conditions.iter().find(|it| it.r#type == kind)?;
    (condition.status == value)
        .then(|| Trouble::new(&lossy(&condition.reason), &lossy(&condition.message)).text())
}

fn write_trouble(status: &mut OperatorStatus, state: OperatorState, kept: &str) {
    let ((kind, value), Trouble { reason, message }) = (state.condition(), Trouble::parse(kept));
    status.conditions.push(OperatorCondition {
        r#type: bytes(kind),
        status: bytes(value),
        reason: bytes(reason.as_deref().unwrap_or_default()),
        message: bytes(message.as_deref().unwrap_or_default()),
    });
}

#[expect(clippy::unnecessary_wraps, reason = "it is a column of the table")]
fn without_message(kept: &str) -> Option<String> {
    let reason = Trouble::parse(kept).reason;
    Some(
        Trouble {
            reason,
            message: None,
        }
        .text(),
    )
}
