# An invented Talos cluster, with only the fields that are read.
serverVersion: {gitVersion: v1.35.0}
---
apiVersion: v1
kind: Node
metadata: {name: cp-1, labels: {kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}}
status: {conditions: [{type: Ready, status: "True"}], nodeInfo: {kubeletVersion: v1.35.0, osImage: Talos (v1.12.1)}}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-proxy-cp-1
  namespace: kube-system
  labels: {k8s-app: kube-proxy}
  ownerReferences: [{kind: DaemonSet, name: kube-proxy, controller: true}]
spec: {nodeName: cp-1, containers: [{name: kube-proxy, image: "registry.example/kube-proxy:v1.35.0"}]}
status: {phase: Running}
---
apiVersion: v1
kind: Node
metadata: {name: web-1, labels: {kubernetes.io/os: linux}}
status: {conditions: [{type: Ready, status: "True"}], nodeInfo: {kubeletVersion: v1.35.0, osImage: Talos (v1.12.1)}}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-proxy-web-1
  namespace: kube-system
  labels: {k8s-app: kube-proxy}
  ownerReferences: [{kind: DaemonSet, name: kube-proxy, controller: true}]
spec: {nodeName: web-1, containers: [{name: kube-proxy, image: "registry.example/kube-proxy:v1.35.0"}]}
status: {phase: Running}
