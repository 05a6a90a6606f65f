# Whatever depends on this Kustomization is applied only if every target is ready or reached. Flux waits while the
# resource has no status, or the status of an older spec. It cannot check the age of a verdict: use the alerts in
# prometheus-rules.yaml for that.
#
# Read against the source of kustomize-controller 1.9. The expressions were run by the CEL of kube-apiserver 1.37.2.
# Flux was not run.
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
