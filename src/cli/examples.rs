//! The texts around the flags on the help pages: what the program does, and the examples of each command.

pub(super) const ABOUT: &str = "Says whether the control plane can be upgraded, which pools go first, and what to run. \
Shows each node's kubelet and kube-proxy against every minor version on the way, by the Kubernetes version skew policy. \
It only reads.";

pub(super) const EXAMPLES: &str = "\
Examples:
  # May this cluster's control plane be upgraded to 1.37, and what must be upgraded first?
  kubectl skew --target 1.37

  # Is anything out of policy today?
  kubectl skew

  # May the upgrade start now? GO, or STOP with exit code 2; also write a JUnit file
  kubectl skew --target 1.37 --preflight --output-file junit=skew.xml

  # After the upgrade: is it finished, and do all nodes, the control plane and kube-proxy run?
  kubectl skew --target 1.37 --verify --finish-nodes

  # Check a saved dump instead of a live cluster
  kubectl get nodes,pods -A -o json | kubectl skew -f - --server-version 1.36 --target 1.37

  # What changes if the gpu pool already runs 1.35?
  kubectl skew --target 1.37 --assume pool/gpu=1.35

  # The plan as a checklist, with the commands of the platform
  kubectl skew --target 1.37 -o runbook

  # The nodes that must be upgraded first, for xargs
  kubectl skew --target 1.37 -o name

  # Explore the report full-screen
  kubectl skew --target 1.37 -i

  # During a node upgrade: wait until 1.37 is ready
  kubectl skew --target 1.37 --until ready -q

  # An example report, without a cluster
  kubectl skew demo

Every switch also takes =false, as in kubectl.

Exit codes:
  0  the gate passes        1  error, no verdict: a wrong flag, no cluster, an unreadable file
  2  the gate fails: a finding at or above --fail-on, required data is missing,
     a target that is refused, a risk with --fail-on-risk, a skipped minor version with
     --fail-on-skip, a step left or an unhealthy node or component with --verify,
     STOP with --preflight, or one of many clusters not read";

pub(super) const DEMO: &str = "\
Examples:
  # The table
  kubectl skew demo

  # Another target, another format
  kubectl skew demo --target 1.35 -o markdown

  # The same cluster under a stricter platform policy
  kubectl skew demo --policy k0s";

pub(super) const EXPLAIN: &str = "\
Examples:
  # All rules
  kubectl skew explain

  # One rule: what it checks, why, its limit, the fix, the source
  kubectl skew explain version-skew/kubelet-post-upgrade

  # A platform's own limits; the formats of a policy file and a waiver file
  kubectl skew explain eks
  kubectl skew explain policy-file
  kubectl skew explain waivers

  # A rule with the numbers of a cluster, named by --context, --target, -f …
  kubectl skew explain version-skew/kubelet-post-upgrade --target 1.37";

pub(super) const SAVE: &str = "\
Examples:
  # A small file for a ticket, with placeholders for all names
  kubectl skew save skew.json --redact

  # Check it like the cluster
  kubectl skew -f skew.json --target 1.37

  # Make a must-gather smaller
  kubectl skew save skew.json -f must-gather.tar.gz";

pub(super) const COMPLETION: &str = "\
Examples:
  # Completion of `kubectl skew …`: install kubectl_complete-skew, which kubectl runs
  kubectl skew completion kubectl --install

  # Completion of `kubectl-skew …` in a shell
  source <(kubectl skew completion bash)
  kubectl skew completion zsh > \"${fpath[1]}/_kubectl-skew\"
  kubectl skew completion fish > ~/.config/fish/completions/kubectl-skew.fish
  kubectl skew completion powershell | Out-String | Invoke-Expression";

#[cfg(feature = "server")]
pub(super) const SERVE: &str = "\
Examples:
  # On this machine, for the current context
  kubectl-skew serve
  curl --fail-with-body 'http://127.0.0.1:8080/v1/gate?target=1.37'

  # For a pipeline: TLS, and a file with one token on each line
  kubectl-skew serve --listen 0.0.0.0:8443 --token-file tokens \\
    --tls-cert-file tls.crt --tls-key-file tls.key

  # A dump instead of a live cluster
  kubectl get nodes,pods -A -o json | curl --fail-with-body --data-binary @- \\
    'http://127.0.0.1:8080/v1/gate?target=1.37&server-version=1.36'

Answers:
  200  the gate passes          422  it fails; the body is the whole report
  400  the request is wrong     503  the cluster cannot be checked now";

#[cfg(feature = "server")]
pub(super) const AGENT: &str = "\
Examples:
  # The definition of the resource, then the resource
  kubectl-skew agent crd | kubectl apply -f -
  kubectl apply -f plugin-manifest/kustomize/clusterskew.yaml

  # In a pod; on a machine it takes the current context
  kubectl-skew agent --interval 10m
  kubectl get csk

It only ever reads, except for the status of its own resource.";

pub(super) const WAIT: &str = "\
Selectors (join them with commas; a NAME may end with *):
  node/NAME, pool/NAME, KEY=VALUE  kubelet and static kube-proxy, and Ready
  nodes                            the same on all nodes
  control-plane                    apiservers, controller managers, schedulers
  kubelet, kube-proxy, ...         one component
  daemonset/NAME                   the kube-proxies of one DaemonSet

Examples:
  # Until every node of a pool runs 1.35 or newer
  kubectl skew wait pool/gpu=1.35

  # The control plane and the kube-proxies, for at most 45 minutes
  kubectl skew wait control-plane=1.36 kube-proxy=1.36 --timeout 45m

  # One component on one node; check once
  kubectl skew wait kube-scheduler,node/cp-1=1.36 --timeout 0

Exit codes:
  0  all conditions hold    1  error
  2  not reached in time, nothing matches, or a kubelet fails --fail-on-newer";
