# Additional permissions for the check of drains; apply rbac.yaml first. Listing pods in every namespace shows
# their whole specs, environment variables included, so these permissions are not in rbac.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-skew-drains
rules:
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubectl-skew-drains
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubectl-skew-drains
subjects:
- kind: ServiceAccount
  name: kubectl-skew
  namespace: kubectl-skew
