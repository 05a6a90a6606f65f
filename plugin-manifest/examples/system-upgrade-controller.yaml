# Checks the cluster before each server is cordoned. Any exit code except 0 stops the Plan. The target is the Plan's own
# version, also that of a channel. The controller runs `prepare` again after it has restarted k3s, so the check must
# also pass when the target is reached. A Plan installs its version in one step, so --fail-on-skip stops one that would
# skip a minor. --fail-on-risk stops it at a risk without a waiver, such as a NotReady server or a missing etcd patch.
# To check the agents' risks too, such as cgroup v1, add --finish-nodes. A NotReady agent then also stops the servers.
# If node/k3s-flannel stops the upgrade to 1.32, and the agents' Plan follows at once, add that flag too.
#
# If the servers already have a Plan, under any name, apply only the Secret, and copy `prepare` and `secrets` into that
# Plan. Never add a second one: the first would go on unchecked, and the two can restart two servers at once.
#
# The Plan's service account needs the roles of kustomize/rbac.yaml:
#
#   kubectl create clusterrolebinding system-upgrade-skew --clusterrole=kubectl-skew-reader --serviceaccount=system-upgrade:system-upgrade
#   kubectl -n kube-system create rolebinding system-upgrade-skew --role=kubectl-skew-components --serviceaccount=system-upgrade:system-upgrade
#
# Run under system-upgrade-controller 0.20.1 on kube-apiserver 1.34.3, with one node and with three servers. The nodes,
# their kubelets and k3s-upgrade were simulated, and the check ran outside its image. k3s was not run.
apiVersion: v1
kind: Secret
metadata:
  name: kubectl-skew-waivers
  namespace: system-upgrade
stringData:
  # Keep this waiver, even if the log says that it matches no finding: without it, the Plan's own cordon stops a cluster
  # of one node half-way. Accept other risks here too (docs/pipelines.md, "Waivers").
  waivers.yaml: |
    - key: node/cordoned
      until: 2099-12-31
      reason: the Plan cordons the server that it upgrades
---
apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata:
  # The agents' Plan in the manual of k3s waits for this name.
  name: server-plan
  namespace: system-upgrade
spec:
  concurrency: 1
  cordon: true
  nodeSelector:
    matchExpressions:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists}
  serviceAccountName: system-upgrade
  secrets:
  # Without ignoreUpdates, a changed waiver would run the Plan again on every server.
  - {name: kubectl-skew-waivers, path: /etc/kubectl-skew, ignoreUpdates: true}
  prepare:
    # Without a tag, the controller would use the Plan's version as the tag.
    # This address is a placeholder: use an image that you built (docs/server.md).
    image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
    args:
    - --target=$(SYSTEM_UPGRADE_PLAN_LATEST_VERSION)
    - --allow-reached
    - --fail-on-skip
    - --fail-on-risk
    - --accept=/etc/kubectl-skew/waivers.yaml
    - --color=never
  upgrade:
    image: rancher/k3s-upgrade
  version: v1.37.2+k3s1
