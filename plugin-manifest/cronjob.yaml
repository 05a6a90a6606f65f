# Checks the cluster every morning, from inside. The Job fails with exit code 2 if there are findings or something could
# not be assessed, and with 1 if the cluster could not be read. Apply rbac.yaml first.
#
# Accepted by kube-apiserver 1.37.2, and its arguments were run there.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: kubectl-skew
  namespace: kubectl-skew
spec:
  schedule: "15 6 * * *"
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      # A second attempt would give the same result.
      backoffLimit: 0
      activeDeadlineSeconds: 300
      template:
        spec:
          serviceAccountName: kubectl-skew
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
          containers:
          - name: kubectl-skew
            # This address is a placeholder: use an image that you built (docs/server.md).
            image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
            args:
            - --target=next
            - --output=wide
            - --color=never
            # Enough for about 20,000 nodes. Keep it 16 MiB below the memory limit.
            - --max-memory=112
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
            resources:
              requests:
                cpu: 50m
                memory: 32Mi
              limits:
                memory: 128Mi
