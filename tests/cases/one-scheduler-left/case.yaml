why: >
  One static scheduler stayed a minor behind: within the policy today, two behind once the next hop begins. Only the pods
  show it, each with both of the labels that component pods carry.
asks:
  - target: next
    expect:
      verdict: blocked
      inPolicy: true
      exit: 2
      controlPlane: {oldest: "1.34", newest: "1.34"}
      instances: {kube-apiserver: 3, kube-controller-manager: 3, kube-scheduler: 3}
      findings:
        - {key: version-skew/kube-scheduler-post-upgrade, severity: blocker, nodes: [cp-2]}
