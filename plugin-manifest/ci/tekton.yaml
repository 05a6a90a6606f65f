# A Tekton task that fails when the preflight check says STOP. With a fixed target it passes again after the upgrade; the default,
# `next`, then asks about the following minor. Its service account needs rbac.yaml.
# Set `fsGroup: 65532` in the run's `podTemplate.securityContext`: the task cannot write to a workspace that belongs to root.
#
# The arguments were run on kube-apiserver 1.37.2. Not checked with any version of Tekton.
apiVersion: tekton.dev/v1
kind: Task
metadata:
  name: version-skew
spec:
  description: Checks the cluster that it runs in against the Kubernetes version skew policy.
  params:
  - name: target
    type: string
    description: The version that the control plane is to move to, quoted.
    default: next
  workspaces:
  - name: reports
    description: Takes the JUnit and the HTML report.
  steps:
  - name: judge
    # This address is a placeholder: use an image that you built (docs/server.md).
    image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
    args:
    - --target=$(params.target)
    - --preflight
    - --output=wide
    - --color=never
    - --output-file=junit=$(workspaces.reports.path)/skew.xml
    - --output-file=html=$(workspaces.reports.path)/skew.html
    securityContext:
      runAsNonRoot: true
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
