# Additional permissions for OpenShift clusters with kube-proxy, whose pods are in a separate namespace. Clusters with
# OVN-Kubernetes have no kube-proxy.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-skew
  namespace: openshift-kube-proxy
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubectl-skew
  namespace: openshift-kube-proxy
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kubectl-skew
subjects:
- kind: ServiceAccount
  name: kubectl-skew
  namespace: kubectl-skew
