# Registers the gate server as a runtime extension in a management cluster. Each control plane upgrade then waits until the
# gate passes. Start the gate server from the overlay in cluster-api/: the gate server of the base asks for a token, and Cluster API
# sends none.
#
# Needs Cluster API 1.12 or newer, its feature gate RuntimeSDK, and Clusters with a ClusterClass. Give its core
# controller a client certificate with --runtime-extension-client-cert-file and --runtime-extension-client-key-file.
# The gate server's certificate must have the name kubectl-skew-gate.kubectl-skew.svc.
#
# Nothing is guarded until Cluster API has discovered the gate server, so end the setup with:
#
#   kubectl wait extensionconfig/kubectl-skew --for=condition=Discovered
#
# Cluster API's manager does not start while a registered gate is down, which stops the Clusters of all namespaces.
# Delete this ExtensionConfig before you remove the gate server, or to get the manager started; upgrades are then unguarded.
#
# Tested with the core manager of Cluster API 1.14 on kube-apiserver 1.34.3, with a URL in place of the Service. The
# providers, and all workload clusters but one, were simulated.
apiVersion: runtime.cluster.x-k8s.io/v1beta2
kind: ExtensionConfig
metadata:
  name: kubectl-skew
  annotations:
    # The Secret needs a key ca.crt: the certificate authority of the gate server's certificate.
    runtime.cluster.x-k8s.io/inject-ca-from-secret: kubectl-skew/kubectl-skew-gate
spec:
  clientConfig:
    service: {name: kubectl-skew-gate, namespace: kubectl-skew, port: 443}
  # Every Cluster in these namespaces needs a context NAMESPACE/NAME in the gate server.
  namespaceSelector:
    matchLabels: {kubectl-skew: enabled}
  # The same names as the query parameters of the gate server.
  settings:
    fail-on: blocker
    # Without it, the hook waits without end for a version that already runs, as after a provider's own upgrade.
    allow-reached: "true"
