# The base, with a gate server for Cluster API: callers show a client certificate instead of a token, and the gate server reads the
# workload clusters. Apply kustomize/crd.yaml first, then this directory, then ../cluster-api.yaml.
#
# The Secret kubectl-skew-gate needs these keys:
#   tls.crt, tls.key  the gate server's certificate, for the name kubectl-skew-gate.kubectl-skew.svc
#   ca.crt            the certificate authority (CA) of that certificate
#   client-ca.crt     the CA of Cluster API's client certificate
#   kubeconfig        a context NAMESPACE/NAME for each Cluster, with the permissions of rbac.yaml
#
# Run: built by kubectl 1.37.2, and the gate server started with these arguments. ../cluster-api.yaml says what ran
# with Cluster API.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../../kustomize
patches:
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: kubectl-skew-gate
      namespace: kubectl-skew
    spec:
      template:
        spec:
          containers:
          - name: gate
            args:
            - serve
            - --listen=0.0.0.0:8443
            - --probe-listen=0.0.0.0:8081
            - --max-memory=80
            - --tls-cert-file=/secret/tls.crt
            - --tls-key-file=/secret/tls.key
            - --client-ca-file=/secret/client-ca.crt
            - --kubeconfig=/secret/kubeconfig
            # One line for each Cluster.
            - --allow-context=team/prod
