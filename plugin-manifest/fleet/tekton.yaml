# A Tekton task that checks the clusters of a kubeconfig. It fails if one of them fails its gate or cannot be read.
# Set `fsGroup: 65532` in the run's `podTemplate.securityContext`: the task cannot write to a workspace that belongs to root.
#
# The arguments were run on kube-apiserver 1.37.2. Not checked with any version of Tekton.
apiVersion: tekton.dev/v1
kind: Task
metadata:
  name: version-skew-fleet
spec:
  description: Checks many clusters against the Kubernetes version skew policy.
  params:
  - name: contexts
    type: string
    description: Which contexts of the kubeconfig, as a name, a glob or /REGEX/.
    default: "*"
  - name: target
    type: string
    description: The version that the control planes are to move to, quoted.
    default: next
  workspaces:
  - name: kubeconfig
    description: Holds the file config with one context for each cluster.
  - name: reports
    description: Takes the JUnit and the HTML report.
  steps:
  - name: judge
    # This address is a placeholder: use an image that you built (docs/server.md).
    image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
    args:
    - --kubeconfig=$(workspaces.kubeconfig.path)/config
    - --contexts=$(params.contexts)
    - --target=$(params.target)
    - --color=never
    - --output-file=junit=$(workspaces.reports.path)/skew.xml
    - --output-file=html=$(workspaces.reports.path)/skew.html
    securityContext:
      runAsNonRoot: true
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
