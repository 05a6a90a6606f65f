//! The commands that verify a gap by hand and grant missing access.

use crate::inventory::component::{COMPONENT_NAMESPACE, Component, OPENSHIFT_PROXY_NAMESPACE};
use crate::inventory::daemon_set::kind_and_name_for_kubectl;
use crate::inventory::gap::{GapReason, RbacGrant, UnreadKind, UnreadPod};
use crate::inventory::read_gap::{ReadGap, Resource};
use crate::report::Source;
use crate::typed_words::shell_word;

pub(crate) const GRANTED_VERBS: &[&str] = &["list"];

/// The sentence above the commands that grant access. It names the cluster, because the commands do not: the flags of
/// the user who was refused would fail with an administrator's kubeconfig, or would make the request as that user.
pub(crate) fn sentence_above_grant_commands(source: &Source) -> String {
    let cluster = match (source.cluster(), source.api_server.as_deref()) {
        (_, None) => "this cluster".to_owned(),
        (name, Some(server)) if name == server => format!("the cluster at {server}"),
        (name, Some(server)) => format!("the cluster {name} at {server}"),
    };
    format!("An administrator must run these commands, with their own kubeconfig and context for {cluster}:")
}

/// The namespaces of all components, given that of kube-apiserver. OpenShift has one for each.
pub(super) fn component_namespaces(apiserver_namespace: &str) -> Vec<&str> {
    match apiserver_namespace {
        "openshift-kube-apiserver" => vec![
            apiserver_namespace,
            "openshift-kube-controller-manager",
            "openshift-kube-scheduler",
            OPENSHIFT_PROXY_NAMESPACE,
        ],
        _ => vec![apiserver_namespace],
    }
}

/// The kubectl command with which a user can look at the data that could not be read. `kubectl_flags` make it connect to
/// the same cluster.
pub(super) fn verify_command(reason: &GapReason, kubectl_flags: &str) -> Option<String> {
    let nodes = || "kubectl get nodes -o wide".to_owned();
    let pods = |namespace: &str| format!("kubectl get pods -n {} -o wide", shell_word(namespace));
    let operator = |component: &Component| format!("kubectl get clusteroperator {component} -o yaml");
    let command = match reason {
        GapReason::Read(gap) => verify_command_for_failed_read(gap),
        GapReason::LostZero { .. } => return None,
        GapReason::OlderHosts { .. } => list_command(Resource::Nodes, None),
        GapReason::HostedNodes => {
            // `flags` select the hosting cluster, and this command needs the hosted one.
            return Some("kubectl --kubeconfig HOSTED-CLUSTER-KUBECONFIG get nodes -o wide".to_owned());
        }
        GapReason::NoNodes | GapReason::NoNodeToJudge { .. } => nodes(),
        GapReason::NoPods { namespace, .. }
        | GapReason::NoComponentPods { namespace }
        | GapReason::ManagerNotSeen { namespace, .. }
        | GapReason::NoServerVersion {
            namespace: Some(namespace),
            ..
        } => pods(namespace),
        GapReason::NoServerVersion { namespace: None, .. } | GapReason::TargetRefused { .. } => {
            "kubectl version".to_owned()
        }
        GapReason::CompatibilityUnreported { .. } => "kubectl get --raw /version".to_owned(),
        GapReason::FewerApiservers { .. } => list_command(Resource::Leases, None),
        GapReason::KubeletsUnread { nodes: unread } => match unread.first() {
            Some((name, _)) => format!(
                "kubectl get {} -o jsonpath='{{.status.nodeInfo.kubeletVersion}}'",
                shell_word(&format!("node/{name}"))
            ),
            None => nodes(),
        },
        GapReason::PodsUnread {
            component,
            kind,
            pods,
        } => {
            return Some(verify_command_for_pod(
                *component,
                *kind,
                pods.first()?,
                kubectl_flags,
            ));
        }
        GapReason::NoOperatorsInDump => list_command(Resource::ClusterOperators, None),
        GapReason::InstancesUnread { .. } => pods(COMPONENT_NAMESPACE),
        GapReason::OperatorVersionMissing { component }
        | GapReason::OperatorProgressing { component, .. }
        | GapReason::OperatorMissing { component } => operator(component),
    };
    Some(format!("{command}{kubectl_flags}"))
}

fn list_command(resource: Resource, namespace: Option<&str>) -> String {
    let namespace = shell_word(namespace.unwrap_or(COMPONENT_NAMESPACE));
    match resource {
        Resource::Nodes => "kubectl get nodes".to_owned(),
        Resource::Pods => format!("kubectl get pods -n {namespace}"),
        Resource::Leases => format!(
            "kubectl get leases -n {COMPONENT_NAMESPACE} -l apiserver.kubernetes.io/identity=kube-apiserver"
        ),
        Resource::Version => "kubectl get --raw /version".to_owned(),
        Resource::ClusterOperators => "kubectl get clusteroperators".to_owned(),
        Resource::DaemonSets => "kubectl get daemonsets -A -o wide".to_owned(),
    }
}

fn verify_command_for_failed_read(gap: &ReadGap) -> String {
    match gap {
        ReadGap::Failed {
            resource, namespace, ..
        } => list_command(*resource, namespace.as_deref()),
        ReadGap::DaemonSetPods { daemon_set, .. } => {
            list_command(Resource::Pods, Some(&daemon_set.namespace))
        }
        ReadGap::OnePage { resource, .. } => format!("{} -o json", list_command(*resource, None)),
        ReadGap::TableLines { .. } | ReadGap::SavedNodesLost { .. } | ReadGap::UnlistedNodes { .. } => {
            list_command(Resource::Nodes, None)
        }
        ReadGap::FileMayBeCut { .. } | ReadGap::ListFailed { .. } | ReadGap::FilesSkipped { .. } => {
            "kubectl get nodes,pods -A -o json".to_owned()
        }
        ReadGap::SeveralServerVersions { .. } => "kubectl version -o json".to_owned(),
        ReadGap::Unreadable {
            resource,
            namespace,
            objects,
        } => {
            let named = objects.first().iter().find_map(|object| {
                let name = object.name.as_deref()?;
                let namespace = object.namespace.as_deref().or(namespace.as_deref());
                let namespace = namespace.map_or_default(|it| format!(" -n {}", shell_word(it)));
                let name = shell_word(&format!("{}/{name}", resource.singular()));
                Some(format!("kubectl get {name}{namespace} -o yaml"))
            });
            named.unwrap_or_else(|| format!("{} -o yaml", list_command(*resource, namespace.as_deref())))
        }
    }
}

fn verify_command_for_pod(
    component: Component,
    kind: UnreadKind,
    pod: &UnreadPod,
    kubectl_flags: &str,
) -> String {
    let namespace = shell_word(pod.namespace.as_deref().unwrap_or(COMPONENT_NAMESPACE));
    let name = shell_word(&kind_and_name_for_kubectl(&pod.pod, pod.is_template));
    match (kind, pod.container.as_deref()) {
        (UnreadKind::Image, Some(container)) => {
            let container = shell_word(container);
            format!(
                "kubectl exec {name} -n {namespace} -c {container}{kubectl_flags} -- {component} --version"
            )
        }
        (UnreadKind::Emulation, _) => format!("kubectl get {name} -n {namespace} -o yaml{kubectl_flags}"),
        _ => format!("kubectl get {name} -n {namespace} -o wide{kubectl_flags}"),
    }
}

/// The kubectl commands that create a role with this permission and bind it to the user. The names of the role and its
/// binding contain the user, so that the commands for two users do not conflict.
pub(crate) fn grant_commands(grant: &RbacGrant) -> String {
    let RbacGrant {
        group,
        resource,
        namespace,
        user,
    } = grant;
    let whom = user.as_deref().map_or_default(|user| {
        let user = user.strip_prefix("system:serviceaccount:").unwrap_or(user);
        let plain = |c: char| c.is_ascii_alphanumeric() || "-_.:@".contains(c);
        format!(":{}", user.replace(|c| !plain(c), "-"))
    });
    let name = format!("kubectl-skew-{}{whom}", resource.replace(',', "-"));
    let verbs = GRANTED_VERBS.join(",");
    let dot = if group.is_empty() { "" } else { "." };
    let rule = format!("--verb={verbs} --resource={resource}{dot}{group}");
    let subject = user
        .as_deref()
        .map_or_else(|| "--user=USER".to_owned(), rolebinding_subject_flag);
    match namespace {
        Some(namespace) => {
            let namespace = shell_word(namespace);
            format!(
                "kubectl create role {name} -n {namespace} {rule} && \
                 kubectl create rolebinding {name} -n {namespace} --role={name} {subject}"
            )
        }
        None => format!(
            "kubectl create clusterrole {name} {rule} && \
             kubectl create clusterrolebinding {name} --clusterrole={name} {subject}"
        ),
    }
}

fn rolebinding_subject_flag(user: &str) -> String {
    match user
        .strip_prefix("system:serviceaccount:")
        .and_then(|account| account.split_once(':'))
    {
        Some((namespace, name)) => format!("--serviceaccount={}", shell_word(&format!("{namespace}:{name}"))),
        None => format!("--user={}", shell_word(user)),
    }
}
