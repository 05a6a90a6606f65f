//! Everything that was read, rebuilt field by field, and the gaps without any text from a server or a file. A new field
//! of an object must be handled here: none is copied unless it is named.

use super::names::{Redactor, text_if_known_or};
use super::stand_ins::NamePlaceholders;
use super::versions::{
    redact_container_runtime_version, redact_emulated_version, redact_major_or_minor_number,
};
use crate::inventory::component::Component;
use crate::inventory::daemon_set::DaemonSet;
use crate::inventory::extras::{Budget, Controller, Extras};
use crate::inventory::health::{NotRunningStatus, OperatorConditionText};
use crate::inventory::labels::is_taint_with_known_meaning;
use crate::inventory::observed::{
    ContainerStatus, Cut, Listing, Observed, ObservedContainer, ObservedLease, ObservedNode,
    ObservedOperator, ObservedPod, Owner, VersionAnswer,
};
use crate::inventory::read_gap::{Malformed, ReadFault, ReadGap, UnreadableObject};
use crate::inventory::taint::Taint;
use crate::platforms::apiserver_argument_kept_by_redaction;

/// The redacted copy of everything that was read.
pub(in crate::collect::save) fn redact(observed: &Observed) -> Observed {
    let mut names = Redactor::default();
    names.redact_observed(observed);
    names.assign_placeholder_numbers();
    // The stand-in of a pod contains that of its stem, so the stems are numbered first.
    names.pods = NamePlaceholders::default();
    names.redact_observed(observed);
    names.assign_placeholder_numbers();
    names.redact_observed(observed)
}

impl Redactor {
    fn redact_k0s_controllers_pdbs_and_errors(&self, extras: &Extras) -> Extras {
        let controller = |it: &Controller| Controller {
            name: self.redact_node_name(&it.name),
            hostname: self.redact_node_name(&it.hostname.to_ascii_lowercase()),
            version: self.redact_version(it.version.as_deref()),
            is_live: it.is_live,
        };
        let budget = |it: &Budget| Budget {
            namespace: self.redact_namespace(&it.namespace),
            name: match it.operator_that_unblocks_eviction() {
                Some(operator) => {
                    operator.budget_name_with_prefix_and_suffix(&self.redact_unless_well_known(&it.name))
                }
                None => self.redact_unless_well_known(&it.name),
            },
            is_plain: it.is_plain,
            is_uncounted: it.is_uncounted,
            overlaps: it
                .overlaps
                .iter()
                .map(|name| self.redact_unless_well_known(name))
                .collect(),
            nodes: it.nodes.iter().map(|name| self.redact_node_name(name)).collect(),
        };
        Extras {
            has_unread_budgets: extras.has_unread_budgets,
            controllers: extras.controllers.iter().map(controller).collect(),
            budgets: extras
                .budgets
                .as_ref()
                .map(|budgets| budgets.iter().map(budget).collect()),
            unfollowed_budgets: extras.unfollowed_budgets,
            unlisted_namespaces: extras.unlisted_namespaces,
            has_table_rows: extras.has_table_rows,
            failed: extras
                .failed
                .iter()
                .map(|(list, fault)| (*list, fault_without_free_text(fault)))
                .collect(),
        }
    }

    fn redact_observed(&self, observed: &Observed) -> Observed {
        let Observed {
            origin,
            hosted,
            versions,
            connections,
            told_version,
            nodes,
            pods,
            leases,
            operators,
            kubectl,
            gaps,
            outside_earlier,
            extras,
        } = observed;
        Observed {
            origin: *origin,
            hosted: hosted.as_deref().map(|name| self.redact_namespace(name)),
            versions: versions
                .iter()
                .map(|answer| self.redact_version_answer(answer))
                .collect(),
            connections: *connections,
            outside_earlier: outside_earlier.clone(),
            told_version: self.redact_version(told_version.as_deref()),
            nodes: self.redact_listing(nodes, |node| self.redact_node(node)),
            pods: self.redact_listing(pods, |pod| self.redact_pod(pod)),
            leases: self.redact_listing(leases, |lease| self.redact_lease(lease)),
            operators: self.redact_listing(operators, |operator| self.redact_cluster_operator(operator)),
            kubectl: self.redact_version(kubectl.as_deref()),
            gaps: gaps.iter().map(|gap| self.redact_gap(gap)).collect(),
            extras: self.redact_k0s_controllers_pdbs_and_errors(extras),
        }
    }

    fn redact_listing<T>(&self, listing: &Listing<T>, redact_item: impl Fn(&T) -> T) -> Listing<T> {
        match listing {
            Listing::NotAsked => Listing::NotAsked,
            Listing::Failed(fault) => Listing::Failed(fault_without_free_text(fault)),
            Listing::Read {
                items,
                listed,
                cut,
                broken,
            } => {
                let mut broken = broken.clone();
                for object in broken.kept_items_mut() {
                    *object = self.redact_unreadable_object(object);
                }
                Listing::Read {
                    items: items.iter().map(redact_item).collect(),
                    listed: *listed,
                    cut: cut.as_ref().map(|cut| match cut {
                        Cut::Fault(fault) => Cut::Fault(fault_without_free_text(fault)),
                        Cut::OnePage(_) => Cut::OnePage(None),
                    }),
                    broken,
                }
            }
        }
    }

    fn redact_version_answer(&self, answer: &VersionAnswer) -> VersionAnswer {
        let VersionAnswer {
            git_version,
            emulation,
            min_compatibility,
        } = answer;
        let numbers = |pair: &(String, String)| {
            (
                redact_major_or_minor_number(&pair.0),
                redact_major_or_minor_number(&pair.1),
            )
        };
        VersionAnswer {
            git_version: self.versions.redact(git_version),
            emulation: emulation.as_ref().map(numbers),
            min_compatibility: min_compatibility.as_ref().map(numbers),
        }
    }

    fn redact_node(&self, node: &ObservedNode) -> ObservedNode {
        let ObservedNode {
            meta,
            cordoned,
            taints,
            shows_taints,
            ready,
            lacks_etcd_vote,
            kubelet_version,
            runtime_version,
            os,
            os_image,
            system,
            laptop_image,
            kernel,
            is_of_kind,
            hostname,
            images,
        } = node;
        ObservedNode {
            meta: self.redact_meta(meta, self.redact_node_name(&meta.name)),
            system: *system,
            laptop_image: *laptop_image,
            kernel: *kernel,
            is_of_kind: *is_of_kind,
            lacks_etcd_vote: *lacks_etcd_vote,
            cordoned: *cordoned,
            shows_taints: *shows_taints,
            taints: taints.iter().map(|it| self.redact_taint(it)).collect(),
            ready: ready
                .as_deref()
                .map(|ready| text_if_known_or(&["True", "False"], ready, "Unknown")),
            kubelet_version: kubelet_version
                .as_deref()
                .map(|it| self.versions.redact_kubelet_version(it)),
            runtime_version: runtime_version.as_deref().map(redact_container_runtime_version),
            os: os
                .as_deref()
                .map(|os| text_if_known_or(&["linux", "windows"], os, "other")),
            os_image: os_image
                .as_deref()
                .and_then(crate::inventory::platform::os_image_prefix_identifying_platform)
                .map(str::to_owned),
            hostname: hostname.as_deref().map(|name| self.redact_node_name(name)),
            images: images
                .iter()
                .map(|names| names.iter().map(|image| self.redact_image(image)).collect())
                .collect(),
        }
    }

    fn redact_taint(&self, Taint { key, value, effect }: &Taint) -> Taint {
        Taint {
            key: if is_taint_with_known_meaning(key) {
                key.clone()
            } else {
                self.redact_unless_well_known(key)
            },
            value: if value.is_empty() {
                String::new()
            } else {
                self.redact_unless_well_known(value)
            },
            effect: *effect,
        }
    }

    fn redact_pod(&self, pod: &ObservedPod) -> ObservedPod {
        let ObservedPod {
            meta,
            node,
            phase,
            is_template,
            has_status,
            containers,
            statuses,
        } = pod;
        let name = self.redact_pod_name(&meta.name, node.as_deref());
        ObservedPod {
            meta: self.redact_meta(meta, name),
            node: node.as_deref().map(|name| self.redact_node_name(name)),
            phase: phase.as_deref().map(|phase| {
                text_if_known_or(&["Running", "Pending", "Failed", "Succeeded"], phase, "Unknown")
            }),
            is_template: *is_template,
            has_status: *has_status,
            containers: containers.iter().map(|it| self.redact_container(it)).collect(),
            statuses: statuses.as_ref().map(|statuses| {
                statuses
                    .iter()
                    .map(|it| self.redact_container_status(it))
                    .collect()
            }),
        }
    }

    fn redact_daemon_set(&self, daemon_set: &DaemonSet) -> DaemonSet {
        let DaemonSet {
            namespace,
            name,
            containers,
            rollout,
        } = daemon_set;
        DaemonSet {
            namespace: self.redact_namespace(namespace),
            name: self.redact_owner(&Owner::new("DaemonSet", name)).name.into(),
            containers: containers.iter().map(|it| self.redact_container(it)).collect(),
            rollout: *rollout,
        }
    }

    fn redact_container(&self, container: &ObservedContainer) -> ObservedContainer {
        let ObservedContainer {
            name,
            image,
            arguments: _,
        } = container;
        let kept = container.arguments_safe_to_keep();
        ObservedContainer {
            name: self.redact_container_name(name),
            image: image.as_deref().map(|image| self.redact_image(image)),
            arguments: kept
                .iter()
                .map(|argument| redact_container_argument(argument))
                .collect(),
        }
    }

    fn redact_container_status(&self, status: &ContainerStatus) -> ContainerStatus {
        let ContainerStatus {
            name,
            image,
            image_id,
            restarts,
            waiting,
            running,
            terminated,
            has_last_state,
            not_running,
        } = status;
        ContainerStatus {
            name: self.redact_container_name(name),
            image: image.as_deref().map(|image| self.redact_image(image)),
            image_id: image_id.as_deref().map(|image| self.redact_image(image)),
            restarts: *restarts,
            waiting: *waiting,
            running: *running,
            terminated: *terminated,
            has_last_state: *has_last_state,
            not_running: not_running
                .clone()
                .map(NotRunningStatus::with_unknown_reason_redacted),
        }
    }

    fn redact_lease(&self, lease: &ObservedLease) -> ObservedLease {
        let ObservedLease { meta, renewed } = lease;
        ObservedLease {
            meta: self.redact_meta(meta, self.leases.placeholder_for("apiserver", &meta.name)),
            renewed: *renewed,
        }
    }

    /// The redacted `ClusterOperator`. Only the operator of a component keeps its name and version, because other
    /// operators' versions are not checked.
    fn redact_cluster_operator(&self, operator: &ObservedOperator) -> ObservedOperator {
        let ObservedOperator {
            meta,
            versions,
            progressing,
            troubles,
        } = operator;
        let is_known = Component::named(&meta.name).is_some();
        let name = if is_known {
            meta.name.clone()
        } else {
            self.operators.placeholder_for("operator", &meta.name)
        };
        // An operator chooses its reasons freely, so they could reveal the name that is redacted.
        let shared = |trouble: &OperatorConditionText| OperatorConditionText {
            reason: trouble.reason.clone().filter(|_| is_known),
            message: None,
        };
        ObservedOperator {
            meta: self.redact_meta(meta, name),
            troubles: troubles.iter().map(|(state, it)| (*state, shared(it))).collect(),
            versions: versions
                .iter()
                .filter(|(name, _)| is_known && *name == meta.name)
                .map(|(name, version)| (name.clone(), self.versions.redact(version)))
                .collect(),
            progressing: *progressing,
        }
    }
}

/// Redacts a container's command-line argument for a saved file. `--emulated-version` with its version numbers, and the
/// apiserver arguments that identify a platform, are kept.
fn redact_container_argument(argument: &str) -> String {
    const FLAG: &str = "--emulated-version";
    match argument.strip_prefix(FLAG) {
        Some("") => FLAG.to_owned(),
        Some(value) if value.starts_with('=') => format!("{FLAG}={}", redact_emulated_version(&value[1..])),
        Some(_) => "other".to_owned(),
        None if argument == "component" || apiserver_argument_kept_by_redaction(argument).is_some() => {
            argument.to_owned()
        }
        None => redact_emulated_version(argument),
    }
}

/// The standard reasons in errors of the Kubernetes API. They identify nothing, so they are not redacted.
const STATUS_REASONS: [&str; 12] = [
    "Unauthorized",
    "Forbidden",
    "NotFound",
    "Not Found",
    "Expired",
    "Gone",
    "TooManyRequests",
    "Too Many Requests",
    "InternalError",
    "Internal Server Error",
    "ServiceUnavailable",
    "Service Unavailable",
];

impl Redactor {
    pub(super) fn redact_unreadable_object(&self, object: &UnreadableObject) -> UnreadableObject {
        let UnreadableObject {
            namespace,
            name: _,
            malformed,
            at: _,
        } = object;
        let name = |name: &str| match namespace {
            Some(_) => self.redact_pod_name(name, None),
            None => self.redact_node_name(name),
        };
        UnreadableObject {
            namespace: namespace.as_deref().map(|name| self.redact_namespace(name)),
            name: object.name.as_deref().map(name),
            malformed: match malformed {
                Malformed::Field { member, detail: _ } => Malformed::Field {
                    member: text_if_known_or(&["metadata", "spec", "status"], member, "field"),
                    detail: None,
                },
                Malformed::Encoding { detail: _ } => Malformed::Encoding { detail: None },
                other @ (Malformed::Nameless | Malformed::NoContainers | Malformed::NoKind) => other.clone(),
            },
            at: None,
        }
    }

    pub(super) fn redact_gap(&self, gap: &ReadGap) -> ReadGap {
        let namespace = |name: &Option<String>| name.as_deref().map(|name| self.redact_namespace(name));
        match gap {
            ReadGap::Failed {
                resource,
                namespace: within,
                read,
                fault,
            } => ReadGap::Failed {
                resource: *resource,
                namespace: namespace(within),
                read: *read,
                fault: fault_without_free_text(fault),
            },
            ReadGap::DaemonSetPods { daemon_set, fault } => ReadGap::DaemonSetPods {
                daemon_set: self.redact_daemon_set(daemon_set),
                fault: fault_without_free_text(fault),
            },
            ReadGap::OnePage { resource, at: _ } => ReadGap::OnePage {
                resource: *resource,
                at: None,
            },
            ReadGap::FileMayBeCut { at: _, sign } => ReadGap::FileMayBeCut {
                at: None,
                sign: *sign,
            },
            ReadGap::TableLines { lines, not_utf8 } => ReadGap::TableLines {
                lines: lines.with_total_but_no_items(),
                not_utf8: *not_utf8,
            },
            ReadGap::ListFailed { at: _, message: _ } => ReadGap::ListFailed {
                at: None,
                message: None,
            },
            ReadGap::FilesSkipped { why, files } => ReadGap::FilesSkipped {
                why: *why,
                files: files.with_total_but_no_items(),
            },
            ReadGap::SavedNodesLost { listed: _, held: _ } => gap.clone(),
            ReadGap::UnlistedNodes {
                nodes,
                required,
                is_live,
            } => ReadGap::UnlistedNodes {
                nodes: nodes.iter().map(|name| self.redact_node_name(name)).collect(),
                required: *required,
                is_live: *is_live,
            },
            ReadGap::SeveralServerVersions { answers } => {
                let mut answers = answers.clone();
                for answer in answers.kept_items_mut() {
                    *answer = (self.redact_version(answer.0.as_deref()), None);
                }
                ReadGap::SeveralServerVersions { answers }
            }
            ReadGap::Unreadable {
                resource,
                namespace: within,
                objects,
            } => {
                let mut objects = objects.clone();
                for object in objects.kept_items_mut() {
                    *object = self.redact_unreadable_object(object);
                }
                ReadGap::Unreadable {
                    resource: *resource,
                    namespace: namespace(within),
                    objects,
                }
            }
        }
    }
}

/// A copy of a read error without the free text from a server or a file, which could identify the cluster.
fn fault_without_free_text(fault: &ReadFault) -> ReadFault {
    match fault {
        ReadFault::Status { code, reason, .. } => ReadFault::Status {
            code: *code,
            reason: reason
                .as_deref()
                .filter(|reason| STATUS_REASONS.contains(reason))
                .map(str::to_owned),
            message: None,
            user: None,
        },
        ReadFault::NotKubernetes { code, .. } => ReadFault::NotKubernetes {
            code: *code,
            content_type: None,
            title: None,
        },
        ReadFault::OtherServer { code, to: _ } => ReadFault::OtherServer {
            code: *code,
            to: None,
        },
        ReadFault::Garbled { detail: _ } => ReadFault::Garbled { detail: None },
        ReadFault::NoConnection { detail: _ } => ReadFault::NoConnection { detail: None },
        other @ (ReadFault::Cut
        | ReadFault::TimedOut(_)
        | ReadFault::RunTimedOut(_)
        | ReadFault::Expired(_)) => other.clone(),
    }
}
