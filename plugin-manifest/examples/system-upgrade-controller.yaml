# Checks the cluster before each server is cordoned. Any exit code except 0 stops the Plan. The target is the Plan's own
# version, also that of a channel. The controller runs `prepare` again after it has restarted k3s, so the check must
# also pass when the target is reached. A Plan installs its version in one move, so --fail-on-skip stops one that would
# skip a minor.
#
# The Plan's service account needs the roles of kustomize/rbac.yaml:
#
#   kubectl create clusterrolebinding system-upgrade-skew --clusterrole=kubectl-skew-reader --serviceaccount=system-upgrade:system-upgrade
#   kubectl -n kube-system create rolebinding system-upgrade-skew --role=kubectl-skew-components --serviceaccount=system-upgrade:system-upgrade
#
# Read against the source of system-upgrade-controller 0.20.1. These commands and the arguments were run on
# kube-apiserver 1.37.2, and the arguments on k3s dumps. The controller was not run.
apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata:
  name: server
  namespace: system-upgrade
spec:
  concurrency: 1
  cordon: true
  nodeSelector:
    matchExpressions:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists}
  serviceAccountName: system-upgrade
  prepare:
    # Without a tag, the controller would use the Plan's version as the tag.
    # This address is a placeholder: use an image that you built (docs/server.md).
    image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
    args: ["--target=$(SYSTEM_UPGRADE_PLAN_LATEST_VERSION)", --allow-reached, --fail-on-skip, --color=never]
  upgrade:
    image: rancher/k3s-upgrade
  version: v1.37.2+k3s1
