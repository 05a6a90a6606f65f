apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubectl-skew-gate
  namespace: kubectl-skew
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: kubectl-skew-gate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kubectl-skew-gate
    spec:
      serviceAccountName: kubectl-skew-gate
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        # The files of the Secret belong to root, and only their group may read them.
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: gate
        # This address is a placeholder: use an image that you built (docs/server.md).
        image: ghcr.io/kubectl-skew/kubectl-skew:v0.1.0
        args:
        - serve
        - --listen=0.0.0.0:8443
        - --probe-listen=0.0.0.0:8081
        # Enough for 16,000 nodes. Keep the memory limit at 6 times --max-memory.
        - --max-memory=80
        - --tls-cert-file=/secret/tls.crt
        - --tls-key-file=/secret/tls.key
        - --token-file=/secret/tokens
        ports:
        - name: https
          containerPort: 8443
        - name: probes
          containerPort: 8081
        livenessProbe:
          httpGet: {path: /healthz, port: probes}
          timeoutSeconds: 5
        readinessProbe:
          httpGet: {path: /readyz, port: probes}
          timeoutSeconds: 5
        lifecycle:
          # During this time the Service may still send requests to a terminating pod.
          preStop:
            sleep: {seconds: 5}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {memory: 512Mi}
        volumeMounts:
        # Do not mount a file with subPath: it would never be updated.
        - name: secret
          mountPath: /secret
          readOnly: true
      volumes:
      - name: secret
        secret:
          secretName: kubectl-skew-gate
          defaultMode: 0440
---
apiVersion: v1
kind: Service
metadata:
  name: kubectl-skew-gate
  namespace: kubectl-skew
spec:
  selector:
    app.kubernetes.io/name: kubectl-skew-gate
  ports:
  - name: https
    port: 443
    targetPort: https
