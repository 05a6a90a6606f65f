# Checks all contexts of a kubeconfig every morning and keeps the report in Git. It needs two Secrets:
#   fleet-kubeconfig  config: one context for each cluster, with the permissions of rbac.yaml
#   fleet-git         id: a deploy key that may push; known_hosts
#
# Accepted by kube-apiserver 1.37.2, and the arguments of the first container were run there. The second container was
# only read, against the Dockerfile of alpine/git.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: kubectl-skew-fleet
  namespace: kubectl-skew
spec:
  schedule: "15 6 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      activeDeadlineSeconds: 1800
      template:
        spec:
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            fsGroup: 65532
            seccompProfile:
              type: RuntimeDefault
          initContainers:
          - name: judge
            # This address is a placeholder: use an image that you built (docs/server.md).
            image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
            args:
            - --kubeconfig=/kubeconfig/config
            - --all-contexts
            - --target=next
            - --fail-on=never
            - --output-file=html=/report/index.html
            - --output-file=json=/report/skew.json
            - --quiet
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
            volumeMounts:
            - name: kubeconfig
              mountPath: /kubeconfig
              readOnly: true
            - name: report
              mountPath: /report
          containers:
          - name: push
            image: alpine/git:v2.49.1
            env:
            - name: REPOSITORY
              value: git@git.example:platform/skew-report.git
            - name: GIT_SSH_COMMAND
              value: ssh -i /git/id -o UserKnownHostsFile=/git/known_hosts -o IdentitiesOnly=yes
            command: [sh, -euc]
            args:
            - |
              git clone --depth 1 "$REPOSITORY" /work/clone
              cd /work/clone
              cp /report/index.html /report/skew.json .
              git add index.html skew.json
              git diff --cached --quiet && exit 0
              git -c user.name=kubectl-skew -c user.email=kubectl-skew@git.example commit -m "version skew of the fleet"
              git push
            securityContext:
              # ssh refuses to run as a user that is not in the image's /etc/passwd. This one is nobody.
              runAsUser: 65534
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
            volumeMounts:
            - name: report
              mountPath: /report
              readOnly: true
            - name: git
              mountPath: /git
              readOnly: true
            - name: work
              mountPath: /work
          volumes:
          - name: kubeconfig
            secret:
              secretName: fleet-kubeconfig
          - name: git
            secret:
              secretName: fleet-git
              defaultMode: 0440
          - name: report
            emptyDir: {}
          - name: work
            emptyDir: {}
