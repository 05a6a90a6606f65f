# Printed by "kubectl-skew serve openapi". The schema of the report is src/render/schema.json.
components:
  parameters:
    allow-incomplete:
      description: Let the gate pass although required data is missing; the verdict stays unknown
      in: query
      name: allow-incomplete
      schema:
        type: boolean
    allow-reached:
      description: >-
        If the control plane already runs the target, do not fail for that, and check
        today's state
      in: query
      name: allow-reached
      schema:
        type: boolean
    assume:
      description: >-
        Check as if node/NAME, pool/NAME, a label KEY=VALUE or a component already ran
        that version
      in: query
      name: assume
      schema:
        items:
          type: string
        type: array
    check-drains:
      description: "Look for PodDisruptionBudgets that would block a planned drain [default: for a runbook, and for the plugin with a target or -i, unless --fail-on-risk, --verify, -w or --until is given]"
      in: query
      name: check-drains
      schema:
        type: boolean
    context:
      description: The kubeconfig context to check. The server must allow it with --allow-context
      in: query
      name: context
      schema:
        type: string
    details:
      description: Explain findings, steps and missing data in full, with fixes and sources
      in: query
      name: details
      schema:
        type: boolean
    exclude:
      description: "Leave these nodes out: node/NAME, pool/NAME or a label KEY=VALUE"
      in: query
      name: exclude
      schema:
        items:
          type: string
        type: array
    fail-on:
      description: "Exit 2 at this severity or above [default: blocker; warning without a target]"
      in: query
      name: fail-on
      schema:
        enum:
        - blocker
        - warning
        - never
        type: string
    fail-on-risk:
      description: "Exit 2 if there is a risk: something that can stop a step or do harm"
      in: query
      name: fail-on-risk
      schema:
        type: boolean
    fail-on-skip:
      description: >-
        Exit 2 if the oldest kube-apiserver needs more than one upgrade to reach the
        target
      in: query
      name: fail-on-skip
      schema:
        type: boolean
    finish-nodes:
      description: "Plan until every node and kube-proxy runs the target [default: on kubeadm, Kubespray, Talos, k0s, ACK and Cluster API]"
      in: query
      name: finish-nodes
      schema:
        type: boolean
    fold:
      description: "Fold identical nodes of a pool into one row [default: on a terminal]"
      in: query
      name: fold
      schema:
        type: boolean
    group-by:
      description: Group the nodes under headings
      in: query
      name: group-by
      schema:
        enum:
        - pool
        - version
        - zone
        type: string
    keep-rollback:
      description: Upgrade each node as late as possible, so that a rollback touches fewer nodes
      in: query
      name: keep-rollback
      schema:
        type: boolean
    kubectl-version:
      description: The version of kubectl, instead of detecting it
      in: query
      name: kubectl-version
      schema:
        type: string
    lockstep:
      description: "Upgrade all nodes after each control plane upgrade; implies --finish-nodes [default: on kubeadm, Kubespray, Talos and Cluster API with Canonical Kubernetes]"
      in: query
      name: lockstep
      schema:
        type: boolean
    maxAge:
      description: >-
        The highest accepted age of the cluster's data, such as 30s. 0s reads the
        cluster again
      in: query
      name: maxAge
      schema:
        type: string
    namespace:
      description: Check the hosted control plane in this namespace instead of kube-system
      in: query
      name: namespace
      schema:
        type: string
    no-fold:
      description: One row for each node, and every node's name in path and plan
      in: query
      name: no-fold
      schema:
        type: boolean
    no-headers:
      description: Omit the column headers (table, wide, csv)
      in: query
      name: no-headers
      schema:
        type: boolean
    node-step:
      description: "How far a node upgrade may go: one minor version, or the policy's limit [default: one on k0s and Talos, else max]"
      in: query
      name: node-step
      schema:
        enum:
        - one
        - max
        type: string
    only:
      description: >-
        Like -l, for nodes that are out of policy today or on the way, or that an
        unfinished upgrade still needs
      in: query
      name: only
      schema:
        enum:
        - problems
        type: string
    output:
      description: The format
      in: query
      name: output
      schema:
        enum:
        - table
        - wide
        - json
        - yaml
        - junit
        - sarif
        - markdown
        - csv
        - html
        - name
        - runbook
        type: string
    policy:
      description: Whose limits apply; auto detects the platform
      in: query
      name: policy
      schema:
        enum:
        - auto
        - upstream
        - k0s
        - k3s
        - rke2
        - roks
        - hypershift
        - openshift
        - gke
        - eks
        - aks
        - oke
        - iks
        - ack
        - gardener
        - kubeone
        - kubeadm
        type: string
    pool-label:
      description: The node label that names the pool, if none is detected
      in: query
      name: pool-label
      schema:
        type: string
    preflight:
      description: "Just before an upgrade: GO if it is the plan's next step and no risk stops it, else STOP and exit 2; implies --allow-reached and --fail-on-skip"
      in: query
      name: preflight
      schema:
        type: boolean
    quiet:
      description: Print only the verdict line (table, wide)
      in: query
      name: quiet
      schema:
        type: boolean
    rollback:
      description: Check and plan a rollback of the control plane by one minor version
      in: query
      name: rollback
      schema:
        type: boolean
    rollout:
      description: The nodes to upgrade, by name or pool/NAME; others are reported as left behind
      in: query
      name: rollout
      schema:
        items:
          type: string
        type: array
    selector:
      description: >-
        Show only nodes with these labels or in pool/NAME, and their pools' findings
        and steps; all nodes are checked
      in: query
      name: selector
      schema:
        type: string
    server-version:
      description: >-
        The version of kube-apiserver, instead of reading it; this hides an emulation,
        which kubectl version -o json shows
      in: query
      name: server-version
      schema:
        type: string
    sort-by:
      description: "The order of the nodes [default: worst first, then by pool and name]"
      in: query
      name: sort-by
      schema:
        enum:
        - name
        - pool
        - version
        - good-until
        type: string
    target:
      description: "The version to upgrade to: 1.37, 1.36.5 (a patch), next, or +2. Without it, today's state is checked"
      in: query
      name: target
      schema:
        type: string
    view:
      description: "What a row shows [default: nodes; only those with a problem if the terminal is too small]"
      in: query
      name: view
      schema:
        enum:
        - nodes
        - pools
        type: string
    whole-pools:
      description: "Upgrade a whole pool if one of its nodes needs it [default: for node groups of EKS, GKE, AKS, ACK and LKE]"
      in: query
      name: whole-pools
      schema:
        type: boolean
  responses:
    "400":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: The request is invalid
    "401":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: The token is missing or unknown
    "403":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: Without tokens, only programs on the same machine may call
    "404":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: The context is not allowed
    "408":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: The body arrived too slowly
    "413":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: The body is too large
    "415":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: The type of the body is not supported
    "429":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: Too many checks are running; see Retry-After
    "503":
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Problem"
      description: The cluster cannot be read now; see Retry-After
    Check:
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/CheckAnswer"
      description: "200: the gate passes. 422: it fails"
      headers:
        age:
          description: The age of a live cluster's data, in seconds
          schema:
            type: integer
        x-kubectl-skew-exit-code:
          schema:
            enum:
            - 0
            - 2
            type: integer
        x-kubectl-skew-verdict:
          schema:
            enum:
            - ready
            - blocked
            - unknown
            type: string
    Report:
      content:
        application/json: {}
        application/sarif+json: {}
        application/xml: {}
        application/yaml: {}
        text/csv; charset=utf-8: {}
        text/html; charset=utf-8: {}
        text/markdown; charset=utf-8: {}
        text/plain; charset=utf-8: {}
      description: "200: the gate passes. 422: it fails"
      headers:
        age:
          description: The age of a live cluster's data, in seconds
          schema:
            type: integer
        x-kubectl-skew-exit-code:
          schema:
            enum:
            - 0
            - 2
            type: integer
        x-kubectl-skew-verdict:
          schema:
            enum:
            - ready
            - blocked
            - unknown
            type: string
  schemas:
    CheckAnswer:
      properties:
        allowed:
          description: Whether the gate passes, and no kube-apiserver would skip a minor version.
          type: boolean
        laggingKubelets:
          description: The kubelets that are older than the target.
          items:
            properties:
              node:
                type: string
              version:
                type: string
            required:
            - node
            - version
            type: object
          type: array
        leftBehind:
          description: The nodes that are older than the target and not part of the rollout.
          items:
            type: string
          type: array
        moveFirst:
          description: The nodes whose kubelet or kube-proxy must be upgraded first.
          items:
            type: string
          type: array
        reason:
          description: The verdict in one line, and the causes of a refusal.
          type: string
        verdict:
          description: ready, blocked or unknown.
          type: string
      required:
      - allowed
      - verdict
      - reason
      - laggingKubelets
      - leftBehind
      - moveFirst
      type: object
    CheckRequest:
      additionalProperties: false
      properties:
        nodes:
          default: null
          description: The names of the nodes that the rollout upgrades. The default is all nodes.
          items:
            type: string
          type:
          - array
          - "null"
        version:
          description: The target version, such as v1.37.0.
          type: string
      required:
      - version
      type: object
    Problem:
      properties:
        error:
          description: What went wrong, in one line.
          type: string
        hint:
          description: What to do next.
          type:
          - string
          - "null"
      required:
      - error
      type: object
  securitySchemes:
    token:
      scheme: bearer
      type: http
info:
  description: >-
    Judges a Kubernetes cluster by the version skew policy before its control plane
    moves
  title: kubectl-skew gate
  version: v1
openapi: "3.1.0"
paths:
  /hooks.runtime.cluster.x-k8s.io/v1alpha1/beforeclusterupgrade/cluster-skew:
    post:
      operationId: BeforeClusterUpgrade
      requestBody:
        content:
          application/json: {}
      responses:
        "200":
          content:
            application/json: {}
          description: BeforeClusterUpgradeResponse
      summary: The BeforeClusterUpgrade hook of Cluster API
  /hooks.runtime.cluster.x-k8s.io/v1alpha1/beforecontrolplaneupgrade/control-plane-skew:
    post:
      operationId: BeforeControlPlaneUpgrade
      requestBody:
        content:
          application/json: {}
      responses:
        "200":
          content:
            application/json: {}
          description: BeforeControlPlaneUpgradeResponse
      summary: The BeforeControlPlaneUpgrade hook of Cluster API
  /hooks.runtime.cluster.x-k8s.io/v1alpha1/discovery:
    post:
      operationId: Discovery
      requestBody:
        content:
          application/json: {}
      responses:
        "200":
          content:
            application/json: {}
          description: DiscoveryResponse
      summary: The Discovery hook of Cluster API
  /v1/gate:
    get:
      operationId: judgeCluster
      parameters:
      - $ref: "#/components/parameters/allow-incomplete"
      - $ref: "#/components/parameters/allow-reached"
      - $ref: "#/components/parameters/assume"
      - $ref: "#/components/parameters/check-drains"
      - $ref: "#/components/parameters/context"
      - $ref: "#/components/parameters/details"
      - $ref: "#/components/parameters/exclude"
      - $ref: "#/components/parameters/fail-on"
      - $ref: "#/components/parameters/fail-on-risk"
      - $ref: "#/components/parameters/fail-on-skip"
      - $ref: "#/components/parameters/finish-nodes"
      - $ref: "#/components/parameters/fold"
      - $ref: "#/components/parameters/group-by"
      - $ref: "#/components/parameters/keep-rollback"
      - $ref: "#/components/parameters/kubectl-version"
      - $ref: "#/components/parameters/lockstep"
      - $ref: "#/components/parameters/maxAge"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/no-fold"
      - $ref: "#/components/parameters/no-headers"
      - $ref: "#/components/parameters/node-step"
      - $ref: "#/components/parameters/only"
      - $ref: "#/components/parameters/output"
      - $ref: "#/components/parameters/policy"
      - $ref: "#/components/parameters/pool-label"
      - $ref: "#/components/parameters/preflight"
      - $ref: "#/components/parameters/quiet"
      - $ref: "#/components/parameters/rollback"
      - $ref: "#/components/parameters/rollout"
      - $ref: "#/components/parameters/selector"
      - $ref: "#/components/parameters/server-version"
      - $ref: "#/components/parameters/sort-by"
      - $ref: "#/components/parameters/target"
      - $ref: "#/components/parameters/view"
      - $ref: "#/components/parameters/whole-pools"
      responses:
        "200":
          $ref: "#/components/responses/Report"
        "400":
          $ref: "#/components/responses/400"
        "401":
          $ref: "#/components/responses/401"
        "403":
          $ref: "#/components/responses/403"
        "404":
          $ref: "#/components/responses/404"
        "408":
          $ref: "#/components/responses/408"
        "413":
          $ref: "#/components/responses/413"
        "415":
          $ref: "#/components/responses/415"
        "422":
          $ref: "#/components/responses/Report"
        "429":
          $ref: "#/components/responses/429"
        "503":
          $ref: "#/components/responses/503"
      summary: Check a live cluster
    post:
      operationId: judgeDump
      parameters:
      - $ref: "#/components/parameters/allow-incomplete"
      - $ref: "#/components/parameters/allow-reached"
      - $ref: "#/components/parameters/assume"
      - $ref: "#/components/parameters/check-drains"
      - $ref: "#/components/parameters/details"
      - $ref: "#/components/parameters/exclude"
      - $ref: "#/components/parameters/fail-on"
      - $ref: "#/components/parameters/fail-on-risk"
      - $ref: "#/components/parameters/fail-on-skip"
      - $ref: "#/components/parameters/finish-nodes"
      - $ref: "#/components/parameters/fold"
      - $ref: "#/components/parameters/group-by"
      - $ref: "#/components/parameters/keep-rollback"
      - $ref: "#/components/parameters/kubectl-version"
      - $ref: "#/components/parameters/lockstep"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/no-fold"
      - $ref: "#/components/parameters/no-headers"
      - $ref: "#/components/parameters/node-step"
      - $ref: "#/components/parameters/only"
      - $ref: "#/components/parameters/output"
      - $ref: "#/components/parameters/policy"
      - $ref: "#/components/parameters/pool-label"
      - $ref: "#/components/parameters/preflight"
      - $ref: "#/components/parameters/quiet"
      - $ref: "#/components/parameters/rollback"
      - $ref: "#/components/parameters/rollout"
      - $ref: "#/components/parameters/selector"
      - $ref: "#/components/parameters/server-version"
      - $ref: "#/components/parameters/sort-by"
      - $ref: "#/components/parameters/target"
      - $ref: "#/components/parameters/view"
      - $ref: "#/components/parameters/whole-pools"
      requestBody:
        content:
          application/gzip: {}
          application/json: {}
          application/octet-stream: {}
          application/x-gzip: {}
          application/x-tar: {}
          application/x-www-form-urlencoded: {}
          application/x-yaml: {}
          application/x-zip-compressed: {}
          application/yaml: {}
          application/zip: {}
          text/plain: {}
          text/yaml: {}
        required: true
      responses:
        "200":
          $ref: "#/components/responses/Report"
        "400":
          $ref: "#/components/responses/400"
        "401":
          $ref: "#/components/responses/401"
        "403":
          $ref: "#/components/responses/403"
        "404":
          $ref: "#/components/responses/404"
        "408":
          $ref: "#/components/responses/408"
        "413":
          $ref: "#/components/responses/413"
        "415":
          $ref: "#/components/responses/415"
        "422":
          $ref: "#/components/responses/Report"
        "429":
          $ref: "#/components/responses/429"
        "503":
          $ref: "#/components/responses/503"
      summary: Check a dump
  /v1/kubernetes/check:
    post:
      operationId: check
      parameters:
      - $ref: "#/components/parameters/allow-incomplete"
      - $ref: "#/components/parameters/allow-reached"
      - $ref: "#/components/parameters/assume"
      - $ref: "#/components/parameters/check-drains"
      - $ref: "#/components/parameters/context"
      - $ref: "#/components/parameters/details"
      - $ref: "#/components/parameters/exclude"
      - $ref: "#/components/parameters/fail-on"
      - $ref: "#/components/parameters/fail-on-risk"
      - $ref: "#/components/parameters/fail-on-skip"
      - $ref: "#/components/parameters/finish-nodes"
      - $ref: "#/components/parameters/fold"
      - $ref: "#/components/parameters/group-by"
      - $ref: "#/components/parameters/keep-rollback"
      - $ref: "#/components/parameters/kubectl-version"
      - $ref: "#/components/parameters/lockstep"
      - $ref: "#/components/parameters/maxAge"
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/no-fold"
      - $ref: "#/components/parameters/no-headers"
      - $ref: "#/components/parameters/node-step"
      - $ref: "#/components/parameters/only"
      - $ref: "#/components/parameters/policy"
      - $ref: "#/components/parameters/pool-label"
      - $ref: "#/components/parameters/preflight"
      - $ref: "#/components/parameters/quiet"
      - $ref: "#/components/parameters/rollback"
      - $ref: "#/components/parameters/selector"
      - $ref: "#/components/parameters/server-version"
      - $ref: "#/components/parameters/sort-by"
      - $ref: "#/components/parameters/view"
      - $ref: "#/components/parameters/whole-pools"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CheckRequest"
        required: true
      responses:
        "200":
          $ref: "#/components/responses/Check"
        "400":
          $ref: "#/components/responses/400"
        "401":
          $ref: "#/components/responses/401"
        "403":
          $ref: "#/components/responses/403"
        "404":
          $ref: "#/components/responses/404"
        "408":
          $ref: "#/components/responses/408"
        "413":
          $ref: "#/components/responses/413"
        "415":
          $ref: "#/components/responses/415"
        "422":
          $ref: "#/components/responses/Check"
        "429":
          $ref: "#/components/responses/429"
        "503":
          $ref: "#/components/responses/503"
      summary: Check a rollout of a version to a list of nodes
security:
- token: []
- {}
