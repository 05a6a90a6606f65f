# Registers the gate as a runtime extension in a management cluster. Each control plane upgrade then waits until the
# gate passes. Start the gate from the overlay in cluster-api/: the gate of the base asks for a token, and Cluster API
# sends none.
#
# Needs Cluster API 1.12 or newer, its feature gate RuntimeSDK, and Clusters with a ClusterClass. Give its core
# controller a client certificate with --runtime-extension-client-cert-file and --runtime-extension-client-key-file.
# The gate's certificate must have the name kubectl-skew-gate.kubectl-skew.svc.
#
# Only read, against the source of Cluster API 1.14. The tests send requests of its shape to the gate.
apiVersion: runtime.cluster.x-k8s.io/v1beta2
kind: ExtensionConfig
metadata:
  name: kubectl-skew
  annotations:
    # The Secret needs a key ca.crt: the authority of the gate's certificate.
    runtime.cluster.x-k8s.io/inject-ca-from-secret: kubectl-skew/kubectl-skew-gate
spec:
  clientConfig:
    service: {name: kubectl-skew-gate, namespace: kubectl-skew, port: 443}
  # Every Cluster in these namespaces needs a context NAMESPACE/NAME in the gate.
  namespaceSelector:
    matchLabels: {kubectl-skew: enabled}
  # The same names as the query parameters of the gate.
  settings:
    fail-on: blocker
    # Without it, the hook waits without end for a version that already runs, as after a provider's own upgrade.
    allow-reached: "true"
