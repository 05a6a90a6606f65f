# Printed by "kubectl-skew agent crd".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterskews.kubectl-skew.github.io
spec:
  group: kubectl-skew.github.io
  names:
    kind: ClusterSkew
    plural: clusterskews
    shortNames:
    - csk
    singular: clusterskew
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.targets
      name: Target
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Verdict
      type: string
    - jsonPath: .status.evaluatedAt
      name: Evaluated
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.validUntil
      name: Valid-Until
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          Whether the Kubernetes version skew policy allows an upgrade of this cluster's
          control plane.
        properties:
          spec:
            description: The versions that the agent checks, and the policy that it applies.
            properties:
              allowIncomplete:
                default: false
                description: Whether a target can be ready although something required was not assessed.
                type: boolean
              policy:
                default: auto
                description: >-
                  The name of the policy, as for --policy. auto uses the policy of the detected
                  platform.
                maxLength: 63
                pattern: ^[a-z0-9-]+$
                type: string
              targets:
                description: >-
                  The minor versions to check, quoted ("1.40"), or next for the one after the
                  running version.
                items:
                  maxLength: 6
                  pattern: ^(next|1\.(1[6-9]|[2-9][0-9]|[1-9][0-9][0-9]))$
                  type: string
                maxItems: 8
                minItems: 1
                type: array
                x-kubernetes-list-type: set
            required:
            - targets
            type: object
          status:
            description: The result of the last check. Every field is always written.
            nullable: true
            properties:
              conditions:
                description: One condition, Ready. It is True if every target is ready or reached.
                items:
                  description: A standard Kubernetes condition.
                  properties:
                    lastTransitionTime:
                      description: When the status last changed.
                      format: date-time
                      type: string
                    message:
                      description: The message of that target.
                      type: string
                    observedGeneration:
                      description: The generation of the spec that was checked.
                      format: int64
                      type: integer
                    reason:
                      description: The reason of the target that decides the status, or Reached if all are reached.
                      type: string
                    status:
                      description: True, False or Unknown.
                      type: string
                    type:
                      description: Always Ready.
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - observedGeneration
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              evaluatedAt:
                description: When the cluster was last read.
                format: date-time
                type: string
              laggingKubelets:
                description: The kubelets that are older than the highest target, at most 100.
                items:
                  description: A kubelet that is older than the target.
                  properties:
                    node:
                      description: The name of the node.
                      type: string
                    version:
                      description: The version, as the kubelet reports it.
                      type: string
                  required:
                  - node
                  - version
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              laggingKubeletsTotal:
                description: The number of kubelets that are older than the highest target.
                format: int64
                type: integer
              observedGeneration:
                description: The generation of the spec that was checked.
                format: int64
                type: integer
              serverVersion:
                description: The version that /version reports. Empty if it was not read.
                type: string
              targets:
                description: The result for each target of the spec.
                items:
                  description: The result for one target.
                  properties:
                    message:
                      description: The verdict in one line.
                      type: string
                    moveFirst:
                      description: The nodes whose kubelet or kube-proxy must be upgraded first.
                      properties:
                        nodes:
                          description: The number of nodes.
                          format: int64
                          type: integer
                        pools:
                          description: The names of their node pools.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - nodes
                      - pools
                      type: object
                    nodeRolls:
                      description: The number of node upgrades in the plan.
                      format: int64
                      type: integer
                    ready:
                      description: |-
                        Whether the control plane may be upgraded to the target. False if the verdict is blocked, also with a waiver,
                        and if the target is reached.
                      type: boolean
                    reason:
                      description: "`Ready`, `Blocked`, `Reached`, `NotAssessed`, `GateFailed`, `Invalid` or `ReadFailed`."
                      type: string
                    target:
                      description: The target, as written in the spec.
                      type: string
                    verdict:
                      description: ready, blocked or unknown.
                      type: string
                    windows:
                      description: The number of maintenance windows for node upgrades in the plan.
                      format: int64
                      type: integer
                  required:
                  - message
                  - moveFirst
                  - nodeRolls
                  - ready
                  - reason
                  - target
                  - verdict
                  - windows
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - target
                x-kubernetes-list-type: map
              validUntil:
                description: |-
                  The time after which this status is out of date (two intervals). Check it: an agent that has stopped cannot
                  change the status.
                format: date-time
                type: string
            required:
            - conditions
            - evaluatedAt
            - laggingKubelets
            - laggingKubeletsTotal
            - observedGeneration
            - serverVersion
            - targets
            - validUntil
            type: object
        required:
        - spec
        title: ClusterSkew
        type: object
    served: true
    storage: true
    subresources:
      status: {}
