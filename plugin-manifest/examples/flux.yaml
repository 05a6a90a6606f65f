# Whatever depends on this Kustomization is applied only if every target is ready or reached. Flux waits while the
# resource has no status, or the status of an older spec. It cannot check the age of a verdict: use the alerts in
# prometheus-rules.yaml for that.
#
# Give each dependent the same sourceRef, and no readyExpr: otherwise the Ready of the previous commit lets it through.
#
# Name the minor in the ClusterSkew's spec.targets, and change it in the commit that changes the version. With `next`,
# Flux takes the verdict from before that commit, and a blocked next minor stops even a dependent that upgrades nodes.
#
# Run under kustomize-controller 1.9 with the agent, on kube-apiserver 1.34.3. The source-controller, the nodes, the
# server's version and the status of the Deployments were simulated, and a ConfigMap stood for the upgrade.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kubectl-skew
  namespace: flux-system
spec:
  interval: 10m
  # Without this, Flux repeats a failed check only after `interval`, which adds to the agent's own ten minutes.
  retryInterval: 1m
  path: ./kubectl-skew
  prune: true
  wait: true
  timeout: 25m
  sourceRef:
    kind: GitRepository
    name: flux-system
  healthCheckExprs:
  - apiVersion: kubectl-skew.github.io/v1alpha1
    kind: ClusterSkew
    current: "status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')"
    failed: "status.conditions.exists(c, c.type == 'Ready' && (c.status == 'False' || c.reason == 'GateFailed'))"
