# One replica is enough. A second one would write the same.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubectl-skew-agent
  namespace: kubectl-skew
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kubectl-skew-agent
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kubectl-skew-agent
    spec:
      serviceAccountName: kubectl-skew-agent
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: agent
        # This address is a placeholder: use an image that you built (docs/server.md).
        image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
        # Enough for 32,000 nodes. Keep the memory limit at 1.6 times --max-memory.
        args: [agent, --interval=10m, --max-memory=160, "--probe-listen=0.0.0.0:8081"]
        ports:
        - name: probes
          containerPort: 8081
        livenessProbe:
          httpGet: {path: /healthz, port: probes}
          timeoutSeconds: 5
        readinessProbe:
          httpGet: {path: /readyz, port: probes}
          timeoutSeconds: 5
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        resources:
          requests: {cpu: 20m, memory: 32Mi}
          limits: {memory: 256Mi}
