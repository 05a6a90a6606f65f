# The port of probes and metrics needs no credentials, so this opens it only to the namespace of Prometheus. The
# kubelet's probes come from the pod's own node, which a NetworkPolicy does not block. The gate server's port stays open.
#
# Accepted by kube-apiserver 1.37.2. Not run with a network plugin.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kubectl-skew
  namespace: kubectl-skew
spec:
  podSelector:
    matchExpressions:
    - {key: app.kubernetes.io/name, operator: In, values: [kubectl-skew-agent, kubectl-skew-gate]}
  policyTypes: [Ingress]
  ingress:
  - ports:
    - port: 8443
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 8081
