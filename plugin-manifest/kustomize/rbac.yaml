# The minimal permissions. The gate server reads what the plugin reads; the agent also reads one ClusterSkew and writes its status,
# which is the only thing that is ever written. Neither reads Secrets.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubectl-skew-gate
  namespace: kubectl-skew
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubectl-skew-agent
  namespace: kubectl-skew
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-skew-reader
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
# For a kube-proxy or cloud-controller-manager outside kube-system.
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [list]
# Used only on OpenShift, and without effect elsewhere.
- apiGroups: [config.openshift.io]
  resources: [clusteroperators]
  verbs: [list]
# Used only on k0s, for the versions of its controllers.
- apiGroups: [autopilot.k0sproject.io]
  resources: [controlnodes]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubectl-skew-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubectl-skew-reader
subjects:
- kind: ServiceAccount
  name: kubectl-skew-gate
  namespace: kubectl-skew
- kind: ServiceAccount
  name: kubectl-skew-agent
  namespace: kubectl-skew
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-skew-components
  namespace: kube-system
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubectl-skew-components
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kubectl-skew-components
subjects:
- kind: ServiceAccount
  name: kubectl-skew-gate
  namespace: kubectl-skew
- kind: ServiceAccount
  name: kubectl-skew-agent
  namespace: kubectl-skew
---
# Used only on k0s, where a Lease shows that a controller runs.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-skew-controllers
  namespace: kube-node-lease
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubectl-skew-controllers
  namespace: kube-node-lease
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kubectl-skew-controllers
subjects:
- kind: ServiceAccount
  name: kubectl-skew-gate
  namespace: kubectl-skew
- kind: ServiceAccount
  name: kubectl-skew-agent
  namespace: kubectl-skew
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-skew-agent
rules:
- apiGroups: [kubectl-skew.github.io]
  resources: [clusterskews]
  resourceNames: [cluster]
  verbs: [get]
- apiGroups: [kubectl-skew.github.io]
  resources: [clusterskews/status]
  resourceNames: [cluster]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubectl-skew-agent
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubectl-skew-agent
subjects:
- kind: ServiceAccount
  name: kubectl-skew-agent
  namespace: kubectl-skew
---
# Only the gate server watches. Without these two roles it lists again whenever its inventory is older than --max-age.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-skew-watcher
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubectl-skew-watcher
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubectl-skew-watcher
subjects:
- kind: ServiceAccount
  name: kubectl-skew-gate
  namespace: kubectl-skew
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-skew-watcher
  namespace: kube-system
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [watch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubectl-skew-watcher
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kubectl-skew-watcher
subjects:
- kind: ServiceAccount
  name: kubectl-skew-gate
  namespace: kubectl-skew
