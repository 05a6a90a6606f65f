//! Tests of the commands that grant a refused read.

use super::gap;
use super::tests::{failed_read, status_fault};
use crate::inventory::gap::Gap;
use crate::inventory::read_gap::Resource;

fn grant_of(resource: Resource, namespace: Option<&str>, user: Option<&str>) -> Option<String> {
    gap(
        &Gap::of(failed_read(
            resource,
            namespace,
            0,
            status_fault(403, "Forbidden", None, user),
        )),
        "",
    )
    .grant
}

#[test]
fn a_grant_is_two_commands_to_paste() {
    assert_eq!(
        grant_of(Resource::Nodes, None, Some("jane")).as_deref(),
        Some(
            "kubectl create clusterrole kubectl-skew-nodes:jane --verb=list --resource=nodes && \
             kubectl create clusterrolebinding kubectl-skew-nodes:jane \
             --clusterrole=kubectl-skew-nodes:jane --user=jane"
        )
    );
    assert_eq!(
        grant_of(
            Resource::Leases,
            Some("kube-system"),
            Some("system:serviceaccount:ci:reader")
        )
        .as_deref(),
        Some(
            "kubectl create role kubectl-skew-leases:ci:reader -n kube-system --verb=list \
             --resource=leases.coordination.k8s.io && kubectl create rolebinding \
             kubectl-skew-leases:ci:reader -n kube-system --role=kubectl-skew-leases:ci:reader \
             --serviceaccount=ci:reader"
        )
    );
    assert!(
        grant_of(Resource::Pods, Some("x"), None)
            .unwrap()
            .ends_with("--user=USER")
    );
    assert_eq!(grant_of(Resource::Version, None, Some("jane")), None);
    let other = failed_read(
        Resource::Nodes,
        None,
        0,
        status_fault(500, "Error", None, Some("jane")),
    );
    assert_eq!(
        gap(&Gap::of(other), "").grant,
        None,
        "only a refusal can be granted"
    );
}

#[test]
fn a_hostile_user_stays_one_word_of_the_shell() {
    let user = "a'; rm -rf / #";
    let command = grant_of(Resource::Nodes, None, Some(user)).unwrap();
    let words = shlex::split(&command).unwrap();
    assert_eq!(words.last(), Some(&format!("--user={user}")), "{command}");
}
