# The minimal permissions that `kubectl skew` needs: it lists Nodes and DaemonSets, and in kube-system the
# component Pods and the apiservers' identity Leases. The report names the same rules if one is missing. Every authenticated
# user can read `/version` (https://kubernetes.io/docs/reference/access-authn-authz/rbac/#discovery-roles). It never reads
# Secrets and never writes. The last two objects are used only on OpenShift.
apiVersion: v1
kind: Namespace
metadata:
  name: kubectl-skew
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubectl-skew
  namespace: kubectl-skew
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-skew
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
# For a kube-proxy or cloud-controller-manager outside kube-system.
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubectl-skew
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubectl-skew
subjects:
- kind: ServiceAccount
  name: kubectl-skew
  namespace: kubectl-skew
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubectl-skew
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
  name: kubectl-skew
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kubectl-skew
subjects:
- kind: ServiceAccount
  name: kubectl-skew
  namespace: kubectl-skew
---
# Used only on OpenShift, and without effect elsewhere. Its control plane has images by digest, so the ClusterOperators
# are read for the versions. If the namespace openshift-kube-proxy exists, apply rbac-openshift.yaml too.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubectl-skew-openshift
rules:
- apiGroups: [config.openshift.io]
  resources: [clusteroperators]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubectl-skew-openshift
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kubectl-skew-openshift
subjects:
- kind: ServiceAccount
  name: kubectl-skew
  namespace: kubectl-skew
