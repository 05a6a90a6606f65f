# Alerts on the metrics of the agent; pod-monitor.yaml has it scraped. The gate server exports a last success too, so the rules
# recognise the agent by kubectl_skew_agent_interval_seconds. If one Prometheus holds several clusters, copy the last
# rule for each and select the cluster by its label.
#
# Run with promtool 2.42.0.
groups:
- name: kubectl-skew
  rules:
  - alert: KubernetesUpgradeBlocked
    expr: kubectl_skew_verdict{verdict="blocked"} == 1
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: "The control plane cannot be upgraded to {{ $labels.target }}"
      description: "kubectl describe csk, or kubectl skew --target {{ $labels.target }}, names the nodes that must be upgraded first."
  - alert: KubernetesSkewUnknown
    expr: kubectl_skew_verdict{verdict="unknown"} == 1
    for: 1h
    labels:
      severity: warning
    annotations:
      summary: "The verdict for {{ $labels.target }} is unknown"
      description: "Something required was not assessed, or the last check is out of date. See kubectl describe csk and the agent's log."
  - alert: KubernetesSkewStale
    expr: time() - kubectl_skew_last_success_timestamp_seconds > 3 * kubectl_skew_agent_interval_seconds
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: "The agent has not checked the cluster for three intervals"
      description: "kubectl -n kubectl-skew logs deploy/kubectl-skew-agent says why."
  - alert: KubernetesSkewAgentGone
    expr: absent(kubectl_skew_agent_interval_seconds)
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: "The agent of kubectl-skew does not run, or is not scraped"
