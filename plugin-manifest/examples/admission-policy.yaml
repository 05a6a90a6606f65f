# Admits a Plan of the system-upgrade-controller only if the agent's verdict for its minor is ready, or the control
# plane already runs that minor. The API server checks this itself, without a webhook. It rejects a Plan if the verdict
# is blocked, unknown, missing or out of date, and a Plan for an older minor than the server's, which may be a downgrade.
#
# It also rejects a Plan that is more than one minor above the server. It sees only the version of one server: while the
# servers run two minors, it can admit a Plan with which the older ones skip a minor. The check in
# system-upgrade-controller.yaml stops that.
#
# Risks, such as a NotReady server, pass. An agent with --fail-on-risk stops them for a new minor, but not for a patch.
#
# It takes every Plan for one of the servers. So it can admit a Plan that takes workers one minor above the servers, and
# rejects one that upgrades them to a minor below the servers'.
#
# List every minor that a Plan names in spec.targets of clusterskew/cluster, the running one too. `next` matches no Plan.
#
# Not checked: a Plan that follows a channel (use system-upgrade-controller.yaml for it), a Plan whose version is not a
# Kubernetes version, and a Plan with the label kubectl-skew.github.io/check: "false". Add that label to an existing Plan
# in a request of its own: it counts only from the next one.
#
# Needs Kubernetes 1.30 or newer. Run on kube-apiserver 1.37.2, and with system-upgrade-controller 0.20.1 on 1.34.3.
# The nodes and their upgrades were simulated.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubectl-skew-plans
spec:
  failurePolicy: Fail
  paramKind:
    apiVersion: kubectl-skew.github.io/v1alpha1
    kind: ClusterSkew
  matchConstraints:
    resourceRules:
    - apiGroups: [upgrade.cattle.io]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [plans]
  matchConditions:
  - name: upgrades-kubernetes
    expression: >-
      has(object.spec.version) && object.spec.version != ''
      && (object.spec.version.matches('(^|v)1[.](1[6-9]|[2-9][0-9])')
      || has(object.spec.upgrade) && has(object.spec.upgrade.image)
      && object.spec.upgrade.image.matches('(k3s|rke2)-upgrade'))
  # A new label or finalizer starts no upgrade.
  - name: changes-the-spec
    expression: "oldObject == null || oldObject.spec != object.spec"
  variables:
  - name: minor
    expression: "object.spec.version.find('(^|v)1[.](1[6-9]|[2-9][0-9])').replace('v', '')"
  - name: answers
    expression: >-
      has(params.status) && has(params.status.targets)
      ? params.status.targets.filter(answer, answer.target == variables.minor) : []
  - name: running
    expression: "size(variables.answers) > 0 ? params.status.serverVersion.find('1[.][0-9]+') : ''"
  validations:
  - expression: "variables.minor != ''"
    message: "kubectl-skew: spec.version names no Kubernetes minor"
  - expression: "size(variables.answers) > 0"
    messageExpression: "'kubectl-skew: ' + variables.minor + ' was not judged: add it to spec.targets of clusterskew/cluster'"
  - expression: "size(variables.answers) == 0 || params.status.observedGeneration == params.metadata.generation"
    message: "kubectl-skew: clusterskew/cluster has changed since the last verdict: try again when the agent has checked it"
  # A policy has no clock, but the API server writes the time of this request into managedFields before it runs.
  - expression: >-
      size(variables.answers) == 0 || has(object.metadata.managedFields) && object.metadata.managedFields.all(entry,
      !has(entry.time) || timestamp(entry.time) <= timestamp(params.status.validUntil))
    messageExpression: "'kubectl-skew: the verdict ran out at ' + string(params.status.validUntil) + ': see whether the agent runs'"
  - expression: "size(variables.answers) == 0 || variables.answers[0].ready || variables.answers[0].reason == 'Reached'"
    messageExpression: >-
      'kubectl-skew: ' + variables.answers[0].message
      + ' (nodes whose kubelet or kube-proxy must move first: ' + string(variables.answers[0].moveFirst.nodes) + ')'
  - expression: "size(variables.answers) == 0 || variables.running != ''"
    message: "kubectl-skew: clusterskew/cluster has no serverVersion: try again when the agent can read /version"
  # Every minor up to the running one is Reached.
  - expression: "size(variables.answers) == 0 || variables.answers[0].reason != 'Reached' || variables.minor == variables.running"
    messageExpression: >-
      'kubectl-skew: ' + variables.minor + ' is not the minor of the control plane, which runs ' + params.status.serverVersion
      + ': to go back, check it with kubectl skew --rollback and label the Plan kubectl-skew.github.io/check=false'
  # A ready target may take several upgrades, but a Plan installs its version in one step.
  - expression: "size(variables.answers) == 0 || int(variables.minor.substring(2)) <= int(variables.running.substring(2)) + 1"
    messageExpression: >-
      'kubectl-skew: ' + variables.minor + ' skips a minor: the control plane runs ' + params.status.serverVersion
      + ', so 1.' + string(int(variables.running.substring(2)) + 1) + ' must come first'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubectl-skew-plans
spec:
  policyName: kubectl-skew-plans
  validationActions: [Deny]
  matchResources:
    objectSelector:
      matchExpressions:
      - {key: kubectl-skew.github.io/check, operator: NotIn, values: ["false"]}
  # While the resource is missing, every Plan without that label is rejected.
  paramRef:
    name: cluster
    parameterNotFoundAction: Deny
