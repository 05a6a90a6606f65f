//! Lets the update of kube-proxy pass workers that stay down. The pod of each counts as unavailable, and with kubeadm's
//! `maxUnavailable` of 1, the DaemonSet then updates no other. The last `kubeadm upgrade` of the control plane writes that
//! value again, so it is raised directly before the wait.

/// The selector of the waits that need it.
pub(super) const SELECTOR: &str = "daemonset/kube-proxy";

pub(super) const STILL_RAISED: &str = "#? **A wait for `daemonset/kube-proxy` fails or is interrupted.** The commands may have left its `maxUnavailable` raised. If it was 1, set it back once kube-proxy is updated.";

/// The `waits` between commands that raise the value to one more than the number of `workers`, and put it back. Any other
/// value than 1 is the user's own, and stays.
pub(super) fn raised_around(mut waits: Vec<String>, workers: usize, connection_flags: &str) -> Vec<String> {
    let kubectl = |verb: &str, arguments: &str| {
        format!("kubectl -n kube-system {verb} {SELECTOR} {arguments}{connection_flags}")
    };
    let set = |value: usize| {
        let patch = format!(
            r#"-p '{{"spec":{{"updateStrategy":{{"rollingUpdate":{{"maxUnavailable":{value}}}}}}}}}'"#
        );
        format!("if [ \"$limit\" = 1 ]; then {}; fi", kubectl("patch", &patch))
    };
    let read = kubectl(
        "get",
        "-o jsonpath='{.spec.updateStrategy.rollingUpdate.maxUnavailable}'",
    );
    waits.splice(..0, [format!("limit=$({read})"), set(workers + 1)]);
    waits.push(set(1));
    waits
}
