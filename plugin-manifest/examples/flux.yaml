# Whatever depends on this Kustomization is applied only if every target is ready or reached. Flux waits while the
# resource has no status, or the status of an older spec. It cannot check the age of a verdict: use the alerts in
# prometheus-rules.yaml for that.
#
# Give each dependent the same sourceRef, and no readyExpr: otherwise the Ready of the previous commit lets it through.
#
# Name the minor in the ClusterSkew's spec.targets, and change it in the commit that changes the version. With `next`,
# Flux takes the verdict from before that commit, and a blocked next minor stops even a dependent that upgrades nodes.
#
# The expressions were run by Flux's evaluator (pkg/runtime 0.111.0), on statuses that the agent wrote. Flux's
# controllers were not run: the rest was read against the source of kustomize-controller 1.9.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kubectl-skew
  namespace: flux-system
spec:
  interval: 10m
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
