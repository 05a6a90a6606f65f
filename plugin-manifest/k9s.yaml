# Plugins for k9s: add them to its plugins.yaml (`k9s info` shows the path). In the node view Shift-W checks the
# cluster, in the context view the selected context, and Shift-V all contexts.
#
# Names are arguments of the script, so the shell never runs a part of one. k9s splits a context's name at its last
# slash into $NAMESPACE and $NAME, and the script joins them again.
#
# Run with k9s 0.50.18, and read against the source of 0.51.0. The tests run the scripts.
plugins:
  skew:
    shortCut: Shift-W
    description: Version skew
    scopes:
    - nodes
    command: sh
    background: false
    args:
    - -c
    - KUBECONFIG="$1" kubectl skew --context="$2" --target "${SKEW_TARGET:-next}" --color always 2>&1 | less -RS
    - sh
    - $KUBECONFIG
    - $CONTEXT
  skew-context:
    shortCut: Shift-W
    description: Version skew
    scopes:
    - contexts
    command: sh
    background: false
    args:
    - -c
    - KUBECONFIG="$1" kubectl skew --context="${2:+$2/}$3" --target "${SKEW_TARGET:-next}" --color always 2>&1 | less -RS
    - sh
    - $KUBECONFIG
    - $NAMESPACE
    - $NAME
  skew-all-contexts:
    shortCut: Shift-V
    description: Version skew of all contexts
    scopes:
    - contexts
    command: sh
    background: false
    args:
    - -c
    - KUBECONFIG="$1" kubectl skew --all-contexts --target "${SKEW_TARGET:-next}" --color always 2>&1 | less -RS
    - sh
    - $KUBECONFIG
