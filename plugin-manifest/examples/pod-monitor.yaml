# Lets the Prometheus operator scrape the agent and the gate server. prometheus-rules.yaml and grafana-dashboard.json need the
# agent's metrics. Add the labels that the podMonitorSelector of your Prometheus asks for.
#
# Only read, against the CRD of prometheus-operator 0.93.0.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: kubectl-skew
  namespace: kubectl-skew
spec:
  selector:
    matchExpressions:
    - {key: app.kubernetes.io/name, operator: In, values: [kubectl-skew-agent, kubectl-skew-gate]}
  podMetricsEndpoints:
  - port: probes
    path: /metrics
