# Argo CD runs this Job before a sync, and stops the sync if the Job fails. Change --target in the commit that
# changes the cluster's version. After the upgrade, --allow-reached lets syncs pass again. The service account is the
# one of kustomize/rbac.yaml.
#
# This checks only version skew, because it also runs when no upgrade is due. It passes beside a control plane node that
# is down. For the sync that makes the upgrade, add --preflight to the arguments: the answer is then GO or STOP.
#
# A selective sync, of only some resources, runs no hook and so is not checked. Self-heal is such a sync: if this Job
# has failed and somebody then syncs one unrelated resource, self-heal applies the blocked version.
#
# Read against the documentation of Argo CD 3.5. The Job is accepted by kube-apiserver 1.37.2, and its arguments were
# run there. Argo CD was not run.
apiVersion: batch/v1
kind: Job
metadata:
  name: kubectl-skew-presync
  namespace: kubectl-skew
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 300
  template:
    spec:
      serviceAccountName: kubectl-skew-gate
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: gate
        # This address is a placeholder: use an image that you built (docs/server.md).
        image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
        args: ["--target=1.37", --allow-reached, --fail-on-skip, --color=never]
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
