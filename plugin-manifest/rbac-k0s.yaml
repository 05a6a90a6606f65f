# Additional permissions for k0s clusters; apply rbac.yaml first. A controller without a Node is seen only by its
# ControlNode, which has its version, and by its Lease, which shows that it runs.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-skew-k0s
rules:
- apiGroups: [autopilot.k0sproject.io]
  resources: [controlnodes]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubectl-skew-k0s
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubectl-skew-k0s
subjects:
- kind: ServiceAccount
  name: kubectl-skew
  namespace: kubectl-skew
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-skew-k0s
  namespace: kube-node-lease
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubectl-skew-k0s
  namespace: kube-node-lease
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kubectl-skew-k0s
subjects:
- kind: ServiceAccount
  name: kubectl-skew
  namespace: kubectl-skew
