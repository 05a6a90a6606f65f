# The agent and the gate server in a cluster; needs Kubernetes 1.30 or newer. With kubectl, apply crd.yaml first: the base
# holds a ClusterSkew too. The gate server needs a Secret kubectl-skew-gate (tls.crt, tls.key, tokens). docs/server.md has the
# commands, which the tests run on kube-apiserver 1.37.2.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- crd.yaml
- rbac.yaml
- agent.yaml
- gate.yaml
- clusterskew.yaml
