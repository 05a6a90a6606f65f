//! Texts about components and nodes that do not run. Risks and `wait` share them.

use super::numbers::{count_with_noun, join_with_and};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::daemon_set::kind_and_name_for_kubectl;
use crate::inventory::health::UnhealthyContainer;
use crate::inventory::static_pods::MissingStaticPods;
use crate::typed_words::shell_word;

/// What to do about a k0s controller that does not run.
pub(in crate::render) const START_CONTROLLER: &str = "Start k0s on that machine; after a crash its Lease takes a minute. \
    If the machine was removed, delete its ControlNode, or leave it out with --exclude node/NAME.";

/// The words for a node that is being removed while its kubelet does not run the target version. A stuck drain or a
/// deallocated machine keeps a node in that state.
pub(in crate::render) const LEFT_AND_LEAVING: &str =
    "leaving (if a node stays, check its drain, start it if stopped, or --exclude it)";

/// What is wrong with a container: "does not run (CrashLoopBackOff, 4 restarts)".
pub(in crate::render) fn container_problem_text(container: &UnhealthyContainer) -> String {
    let restarts = (container.restarts > 0).then(|| count_with_noun(container.restarts as usize, "restart"));
    let facts: Vec<String> = container.reason.iter().cloned().chain(restarts).collect();
    let state = if container.reason.is_some() {
        "does not run"
    } else {
        "is not ready"
    };
    if facts.is_empty() {
        state.to_owned()
    } else {
        format!("{state} ({})", facts.join(", "))
    }
}

/// Names the components that a control plane node lacks: "kube-scheduler is missing".
pub(in crate::render) fn missing_components_phrase(missing: &MissingStaticPods) -> String {
    let names = missing.components.iter().map(|it| it.name());
    let names: Vec<&str> = names.chain(missing.etcd.then_some("etcd")).collect();
    let is = if names.len() == 1 { "is" } else { "are" };
    format!("{} {is} missing", join_with_and(&names))
}

/// The kubectl command for a container's log, which in a crash loop is that of the last run. If the container never
/// started, the command shows the pod's events.
pub(in crate::render) fn log_command(container: &UnhealthyContainer, kubectl_flags: &str) -> String {
    let pod = shell_word(&kind_and_name_for_kubectl(&container.pod, container.is_template));
    let namespace = shell_word(container.namespace.as_deref().unwrap_or(COMPONENT_NAMESPACE));
    if container.has_log {
        format!(
            "kubectl logs {pod} -n {namespace} -c {}{kubectl_flags}",
            shell_word(&container.container)
        )
    } else {
        format!("kubectl describe {pod} -n {namespace}{kubectl_flags}")
    }
}

pub(in crate::render) fn describe_node_command(node: &str, kubectl_flags: &str) -> String {
    format!(
        "kubectl describe {}{kubectl_flags}",
        shell_word(&format!("node/{node}"))
    )
}
