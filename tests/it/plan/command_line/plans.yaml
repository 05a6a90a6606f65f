# Plans that follow from the version skew policy: a kubelet or kube-proxy is never newer than the oldest kube-apiserver
# and at most three minors behind the newest (two, if it is older than 1.25), and the control plane moves one minor at
# a time. Of all such plans the right one has the fewest node upgrades, then the fewest windows, each as late as it can.
#
# A node is NAME KUBELET, and then any of pool=NAME, apiserver=MINOR, kubeadm=MINOR (a kube-apiserver that kubeadm made),
# managers=MINOR, static=MINOR (its kube-proxy as a static pod), DAEMONSET=MINOR and LABEL=VALUE.
# "back" is what a rollback of the hop must undo first, once the window after it is over.

- why: Nodes that end three minors behind need nothing.
  server: "1.34"
  nodes: [a 1.34 kube-proxy=1.34, b 1.34 kube-proxy=1.34]
  flags: --target 1.37
  plan: |
    hop 1.34 → 1.35, target 1.37, back 0 nodes 0 updates
    hop 1.35 → 1.36, target 1.37, back 0 nodes 0 updates
    hop 1.36 → 1.37, target 1.37, back 0 nodes 0 updates

- why: A kubelet that would be four behind goes first, as high as it may. One that would be three behind stays.
  server: "1.35"
  nodes: [a 1.32, b 1.33]
  flags: --target 1.36
  plan: |
    window 1: kubelets 1.32 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: A node waits until the hop that would leave it behind.
  server: "1.34"
  nodes: [a 1.33, b 1.34]
  flags: --target 1.37
  plan: |
    hop 1.34 → 1.35, target 1.37, back 0 nodes 0 updates
    hop 1.35 → 1.36, target 1.37, back 1 nodes 0 updates
    window 1: kubelets 1.33 → 1.36 [a], beforeHop 1.37 kubelet-post-upgrade
    hop 1.36 → 1.37, target 1.37, back 0 nodes 0 updates

- why: b could wait for one more hop, but going with a saves a window.
  server: "1.34"
  nodes: [a 1.32, b 1.33]
  flags: --target 1.37
  plan: |
    hop 1.34 → 1.35, target 1.37, back 2 nodes 0 updates
    window 1: kubelets 1.32 → 1.35 [a b], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.37, back 0 nodes 0 updates
    hop 1.36 → 1.37, target 1.37, back 0 nodes 0 updates

- why: To keep a rollback cheap, b waits after all.
  server: "1.34"
  nodes: [a 1.32, b 1.33]
  flags: --target 1.37 --keep-rollback
  plan: |
    hop 1.34 → 1.35, target 1.37, back 1 nodes 0 updates
    window 1: kubelets 1.32 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.37, back 1 nodes 0 updates
    window 2: kubelets 1.33 → 1.36 [b], beforeHop 1.37 kubelet-post-upgrade
    hop 1.36 → 1.37, target 1.37, back 0 nodes 0 updates

- why: What is out of policy today is upgraded before anything else.
  server: "1.35"
  nodes: [a 1.31, b 1.35]
  flags: --target 1.36
  plan: |
    window 1: kubelets 1.31 → 1.35 [a], mendToday kubelet-current
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: One upgrade of a node lasts for three hops, so five hops from the limit need two.
  server: "1.30"
  nodes: [a 1.27]
  flags: --target 1.35
  plan: |
    window 1: kubelets 1.27 → 1.30 [a], beforeHop 1.31 kubelet-post-upgrade
    hop 1.30 → 1.31, target 1.35, back 0 nodes 0 updates
    hop 1.31 → 1.32, target 1.35, back 0 nodes 0 updates
    hop 1.32 → 1.33, target 1.35, back 1 nodes 0 updates
    window 2: kubelets 1.30 → 1.33 [a], beforeHop 1.34 kubelet-post-upgrade
    hop 1.33 → 1.34, target 1.35, back 0 nodes 0 updates
    hop 1.34 → 1.35, target 1.35, back 0 nodes 0 updates

- why: Kubelets older than 1.25 may be only two behind, so 1.23 ends with 1.25 and 1.24 with 1.26.
  server: "1.25"
  nodes: [a 1.23, b 1.24, c 1.25]
  flags: --target 1.27
  plan: |
    window 1: kubelets 1.23 → 1.25 [a b], beforeHop 1.26 kubelet-post-upgrade
    hop 1.25 → 1.26, target 1.27, back 0 nodes 0 updates
    hop 1.26 → 1.27, target 1.27, back 0 nodes 0 updates

- why: An old kube-proxy DaemonSet is updated as a whole, and no node is drained.
  server: "1.35"
  nodes: [a 1.35 kube-proxy=1.32, b 1.35 kube-proxy=1.32]
  flags: --target 1.36
  plan: |
    kubeProxy 1.32 → 1.35 [a b], beforeHop 1.36 kube-proxy-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: Of two DaemonSets only the one that would be four behind is updated.
  server: "1.35"
  nodes: [a 1.34 kube-proxy=1.33, b 1.34 kube-proxy-windows=1.32]
  flags: --target 1.36
  plan: |
    kubeProxy 1.32 → 1.35 [b], beforeHop 1.36 kube-proxy-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: A static kube-proxy moves with its node, in the same step.
  server: "1.35"
  nodes: [a 1.32 static=1.32, b 1.34 static=1.34]
  flags: --target 1.36
  plan: |
    window 1: kubelets 1.32 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: An old static kube-proxy needs an upgrade of its node, although the kubelet is current.
  server: "1.35"
  nodes: [a 1.35 static=1.32]
  flags: --target 1.36
  plan: |
    window 1: kubelets 1.32 → 1.35 [a], beforeHop 1.36 kube-proxy-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: The DaemonSet could wait for one more hop, but there is a window already.
  server: "1.34"
  nodes: [a 1.32 kube-proxy=1.33]
  flags: --target 1.37
  plan: |
    hop 1.34 → 1.35, target 1.37, back 1 nodes 1 updates
    window 1: kubelets 1.32 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    window 1: kubeProxy 1.33 → 1.35 [a], beforeHop 1.37 kube-proxy-post-upgrade
    hop 1.35 → 1.36, target 1.37, back 0 nodes 0 updates
    hop 1.36 → 1.37, target 1.37, back 0 nodes 0 updates

- why: A node that moves one minor at a time goes only as far as it must, and in one window.
  server: "1.35"
  nodes: [a 1.32]
  flags: --target 1.37 --node-step one
  plan: |
    window 1: kubelets 1.32 → 1.33 [a], beforeHop 1.36 kubelet-post-upgrade
    window 1: kubelets 1.33 → 1.34 [a], beforeHop 1.37 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.37, back 0 nodes 0 updates
    hop 1.36 → 1.37, target 1.37, back 0 nodes 0 updates

- why: Nodes reach the target only after the control plane, because no kubelet may be newer.
  server: "1.35"
  nodes: [a 1.34, b 1.35]
  flags: --target 1.36 --finish-nodes
  plan: |
    hop 1.35 → 1.36, target 1.36, back 2 nodes 0 updates
    window 1: kubelets 1.34 → 1.36 [a b], finishNodes 1.36

- why: With the control plane at the target, only the nodes are left.
  server: "1.36"
  nodes: [a 1.34, b 1.36]
  flags: --target 1.36 --finish-nodes
  plan: |
    window 1: kubelets 1.34 → 1.36 [a], finishNodes 1.36

- why: Of a pool only the nodes move that must.
  server: "1.35"
  nodes: [a 1.32 pool=gpu, b 1.34 pool=gpu, c 1.34 pool=web]
  flags: --target 1.36
  plan: |
    window 1: kubelets 1.32 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: With whole pools, a goes only as far as b, because any higher minor would take b along.
  server: "1.35"
  nodes: [a 1.32 pool=gpu, b 1.34 pool=gpu, c 1.34 pool=web]
  flags: --target 1.36 --whole-pools
  plan: |
    window 1: kubelets 1.32 → 1.34 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: GKE allows two minors, so a node moves that upstream would leave alone.
  server: "1.35"
  nodes: [a 1.33, b 1.34]
  flags: --target 1.36 --policy gke
  plan: |
    window 1: kubelets 1.33 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: An excluded node gets no step.
  server: "1.35"
  nodes: [a 1.32, b 1.32]
  flags: --target 1.36 --exclude node/a
  plan: |
    window 1: kubelets 1.32 → 1.35 [b], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: An upgrade under way is finished first. Then the node can go to 1.36.
  server: "1.36"
  nodes: [a 1.33, cp-1 1.35 apiserver=1.36, cp-2 1.35 apiserver=1.35]
  flags: --target 1.37
  plan: |
    hop 1.35 → 1.36, finishHop, back 1 nodes 0 updates
    window 1: kubelets 1.33 → 1.36 [a], beforeHop 1.37 kubelet-post-upgrade
    hop 1.36 → 1.37, target 1.37, back 0 nodes 0 updates

- why: Before the control plane goes back, a kubelet does that would be newer.
  server: "1.32"
  nodes: [a 1.32, b 1.31]
  flags: --rollback
  plan: |
    window 1: kubelets 1.32 → 1.31 [a], beforeRollback 1.31 kubelet-first
    hop 1.32 → 1.31, rollback 1.31

- why: So does a DaemonSet, on all of its nodes.
  server: "1.32"
  nodes: [a 1.31 kube-proxy=1.32, b 1.30 kube-proxy=1.32]
  flags: --rollback
  plan: |
    kubeProxy 1.32 → 1.31 [a b], beforeRollback 1.31 kube-proxy-first
    hop 1.32 → 1.31, rollback 1.31

- why: In lockstep, what lags comes first, and every hop is followed by all nodes and then by kube-proxy.
  server: "1.34"
  nodes: [a 1.32 kube-proxy=1.34, b 1.34 kube-proxy=1.34]
  flags: --target 1.36 --lockstep
  plan: |
    window 1: kubelets 1.32 → 1.34 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.34 → 1.35, target 1.36, back 2 nodes 1 updates
    window 2: kubelets 1.34 → 1.35 [a b], finishNodes 1.36
    window 2: kubeProxy 1.34 → 1.35 [a b], finishNodes 1.36
    hop 1.35 → 1.36, target 1.36, back 2 nodes 1 updates
    window 3: kubelets 1.35 → 1.36 [a b], finishNodes 1.36
    window 3: kubeProxy 1.35 → 1.36 [a b], finishNodes 1.36

- why: In lockstep with --node-step one, a node catches up one minor at a time. The target may be today's minor.
  server: "1.34"
  nodes: [a 1.32, b 1.33]
  flags: --target 1.34 --lockstep --node-step one
  plan: |
    window 1: kubelets 1.32 → 1.33 [a], finishNodes 1.34
    window 1: kubelets 1.33 → 1.34 [a b], finishNodes 1.34

- why: In lockstep, kube-proxy makes way for a kubelet that is far behind, so that the node is drained only once.
  server: "1.34"
  nodes: [a 1.29 kube-proxy=1.29]
  flags: --target 1.34 --lockstep
  plan: |
    window 1: kubeProxy 1.29 → 1.32 [a], mendToday kube-proxy-behind
    window 1: kubelets 1.29 → 1.34 [a], mendToday kubelet-current
    window 1: kubeProxy 1.32 → 1.34 [a], finishNodes 1.34

- why: On kubeadm the default is lockstep. Its kube-proxy lags, and is left to the first hop.
  server: "1.31"
  nodes: [cp 1.31 kubeadm=1.31 kube-proxy=1.30, w 1.31 kube-proxy=1.30]
  flags: --target 1.33
  plan: |
    hop 1.31 → 1.32 with kube-proxy, target 1.33, back 2 nodes 1 updates
    window 1: kubelets 1.31 → 1.32 [cp w], finishNodes 1.33
    hop 1.32 → 1.33 with kube-proxy, target 1.33, back 2 nodes 1 updates
    window 2: kubelets 1.32 → 1.33 [cp w], finishNodes 1.33

- why: kubeadm moves its kube-proxy wherever it stood, and a rollback must undo that.
  server: "1.33"
  nodes: [cp 1.33 kubeadm=1.33 kube-proxy=1.31]
  flags: --target 1.34 --finish-nodes=false
  plan: |
    hop 1.33 → 1.34 with kube-proxy, target 1.34, back 0 nodes 1 updates

- why: A kube-proxy that would be four behind in the middle of the hop is updated before it, although the hop moves it.
  server: "1.33"
  nodes: [cp 1.33 kubeadm=1.33 kube-proxy=1.30]
  flags: --target 1.34 --finish-nodes=false
  plan: |
    kubeProxy 1.30 → 1.33 [cp], beforeHop 1.34 kube-proxy-post-upgrade
    hop 1.33 → 1.34 with kube-proxy, target 1.34, back 0 nodes 1 updates

- why: The hop that finishes an upgrade would take kube-proxy four minors from a kubelet, so that node goes first.
  server: "1.35"
  nodes: [cp-1 1.34 kubeadm=1.34 kube-proxy=1.33, cp-2 1.34 kubeadm=1.35 kube-proxy=1.33, old 1.31 kube-proxy=1.33]
  flags: --target 1.35 --finish-nodes=false
  plan: |
    window 1: kubelets 1.31 → 1.34 [old], mendToday kubelet-current
    hop 1.34 → 1.35 with kube-proxy, finishHop, back 0 nodes 1 updates

- why: An interrupted upgrade of kubeadm is finished for the same target, and takes kube-proxy along.
  server: "1.32"
  nodes: [cp 1.31 kubeadm=1.32 managers=1.31 kube-proxy=1.31]
  flags: --target 1.32 --allow-reached --finish-nodes=false
  plan: |
    controlPlane 1.31 → 1.32 with kube-proxy, finishHop
    controlPlane 1.31 → 1.32, finishHop

- why: With --finish-nodes the nodes follow, and kube-proxy needs no step of its own.
  server: "1.32"
  nodes: [cp 1.31 kubeadm=1.32 managers=1.31 kube-proxy=1.31]
  flags: --target 1.32 --finish-nodes
  plan: |
    controlPlane 1.31 → 1.32 with kube-proxy, finishHop
    controlPlane 1.31 → 1.32, finishHop
    window 1: kubelets 1.31 → 1.32 [cp], finishNodes 1.32

- why: It is finished before the hop to a later target too.
  server: "1.32"
  nodes: [cp 1.31 kubeadm=1.32 managers=1.31 kube-proxy=1.31]
  flags: --target 1.33 --finish-nodes=false
  plan: |
    controlPlane 1.31 → 1.32 with kube-proxy, beforeHop 1.33 kube-controller-manager-behind
    controlPlane 1.31 → 1.32, beforeHop 1.33 kube-scheduler-behind
    hop 1.32 → 1.33 with kube-proxy, target 1.33, back 0 nodes 1 updates

- why: Elsewhere the managers are upgraded by hand, and kube-proxy stays.
  server: "1.32"
  nodes: [cp 1.31 apiserver=1.32 managers=1.31 kube-proxy=1.31]
  flags: --target 1.32
  plan: |
    controlPlane 1.31 → 1.32, finishHop
    controlPlane 1.31 → 1.32, finishHop

- why: Auto Mode replaces its nodes after each hop, so only the node group gets a step.
  server: "1.34"
  nodes: [auto 1.34 eks.amazonaws.com/compute-type=auto, web 1.34 eks.amazonaws.com/nodegroup=web]
  flags: --target 1.38
  plan: |
    hop 1.34 → 1.35 [auto], target 1.38, back 1 nodes 0 updates
    hop 1.35 → 1.36 [auto], target 1.38, back 1 nodes 0 updates
    hop 1.36 → 1.37 [auto], target 1.38, back 2 nodes 0 updates
    window 1: kubelets 1.34 → 1.37 [web], beforeHop 1.38 kubelet-post-upgrade
    hop 1.37 → 1.38 [auto], target 1.38, back 1 nodes 0 updates

- why: A node of Auto Mode that the first hop would leave four behind must catch up before it.
  server: "1.34"
  nodes: [auto 1.31 eks.amazonaws.com/compute-type=auto]
  flags: --target 1.35 --finish-nodes
  plan: |
    window 1: kubelets 1.31 → 1.34 [auto], beforeHop 1.35 kubelet-post-upgrade
    hop 1.34 → 1.35 [auto], target 1.35, back 1 nodes 0 updates

- why: GKE allows two minors. Rolling only a to 1.34 would be the least, but the pool's command would then take c back from 1.35.
  server: "1.35"
  nodes: [a 1.33 cloud.google.com/gke-nodepool=web, b 1.34 cloud.google.com/gke-nodepool=web, c 1.35 cloud.google.com/gke-nodepool=web]
  flags: --target 1.36
  plan: |
    window 1: kubelets 1.33 → 1.35 [a b], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: That holds against every flag, and for a node that is excluded.
  server: "1.35"
  nodes: [a 1.33 cloud.google.com/gke-nodepool=web, c 1.35 cloud.google.com/gke-nodepool=web]
  flags: --target 1.36 --node-step one --whole-pools=false --exclude node/c --pool-label kubernetes.io/hostname
  plan: |
    window 1: kubelets 1.33 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: kube-proxy is four behind its kubelet. With the node first it would be seven behind.
  server: "1.35"
  nodes: [a 1.32 kube-proxy=1.28]
  flags: --target 1.36
  plan: |
    window 1: kubeProxy 1.28 → 1.35 [a], mendToday kube-proxy-behind
    window 1: kubelets 1.32 → 1.35 [a], beforeHop 1.36 kubelet-post-upgrade
    hop 1.35 → 1.36, target 1.36, back 0 nodes 0 updates

- why: So it is in lockstep. A DaemonSet that stays near enough still follows the nodes.
  server: "1.35"
  nodes: [a 1.34 kube-proxy=1.32, b 1.34 second=1.30]
  flags: --target 1.35 --lockstep
  plan: |
    window 1: kubeProxy 1.30 → 1.35 [b], mendToday kube-proxy-behind
    window 1: kubelets 1.34 → 1.35 [a b], finishNodes 1.35
    window 1: kubeProxy 1.32 → 1.35 [a], finishNodes 1.35

- why: kube-proxy 1.35 would be four ahead of kubelet 1.31, so the nodes go first.
  server: "1.35"
  nodes: [a 1.31 kube-proxy=1.27, b 1.34 kube-proxy=1.27]
  flags: --target 1.35 --finish-nodes
  plan: |
    window 1: kubelets 1.31 → 1.35 [a b], mendToday kubelet-current
    window 1: kubeProxy 1.27 → 1.35 [a b], mendToday kube-proxy-behind

- why: One minor at a time, the update comes as soon as the kubelet is near enough to it.
  server: "1.35"
  nodes: [a 1.31 kube-proxy=1.27]
  flags: --target 1.35 --lockstep --node-step one
  plan: |
    window 1: kubelets 1.31 → 1.32 [a], mendToday kubelet-current
    window 1: kubeProxy 1.27 → 1.35 [a], mendToday kube-proxy-behind
    window 1: kubelets 1.32 → 1.33 [a], finishNodes 1.35
    window 1: kubelets 1.33 → 1.34 [a], finishNodes 1.35
    window 1: kubelets 1.34 → 1.35 [a], finishNodes 1.35

- why: On Gardener the update would itself replace the nodes, so it keeps its place.
  server: "1.35"
  nodes: [a 1.34 worker.gardener.cloud/pool=web kube-proxy=1.30]
  flags: --target 1.35 --finish-nodes
  plan: |
    window 1: kubelets 1.34 → 1.35 [a], finishNodes 1.35
    window 1: kubeProxy 1.30 → 1.35 [a], mendToday kube-proxy-behind

- why: Two DaemonSets that are too old both go before the nodes, and keep their order.
  server: "1.35"
  nodes: [a 1.34 kube-proxy=1.30, b 1.34 second=1.30]
  flags: --target 1.35 --finish-nodes
  plan: |
    window 1: kubeProxy 1.30 → 1.35 [a], mendToday kube-proxy-behind
    window 1: kubeProxy 1.30 → 1.35 [b], mendToday kube-proxy-behind
    window 1: kubelets 1.34 → 1.35 [a b], finishNodes 1.35

- why: Only its own kubelets hold an update back. That of c comes once c runs 1.32, although a is still at 1.30.
  server: "1.35"
  nodes: [a 1.28 second=1.27, b 1.26 second=1.22, c 1.29 kube-proxy=1.24]
  flags: --target 1.35 --finish-nodes --node-step one
  plan: |
    window 1: kubelets 1.26 → 1.27 [b], finishNodes 1.35
    window 1: kubelets 1.27 → 1.28 [b], finishNodes 1.35
    window 1: kubelets 1.28 → 1.29 [a b], finishNodes 1.35
    window 1: kubelets 1.29 → 1.30 [a b c], makesWay
    window 1: kubeProxy 1.22 → 1.33 [a b], mendToday kube-proxy-behind
    window 1: kubelets 1.30 → 1.31 [b c], finishNodes 1.35
    window 1: kubelets 1.31 → 1.32 [b c], mendToday kubelet-current
    window 1: kubeProxy 1.24 → 1.35 [c], mendToday kube-proxy-behind
    window 1: kubelets 1.32 → 1.33 [b c], finishNodes 1.35
    window 1: kubelets 1.33 → 1.34 [b c], finishNodes 1.35
    window 1: kubelets 1.34 → 1.35 [b c], finishNodes 1.35
    window 1: kubelets 1.30 → 1.31 [a], finishNodes 1.35
    window 1: kubelets 1.31 → 1.32 [a], mendToday kubelet-current
    window 1: kubelets 1.32 → 1.33 [a], finishNodes 1.35
    window 1: kubelets 1.33 → 1.34 [a], finishNodes 1.35
    window 1: kubelets 1.34 → 1.35 [a], finishNodes 1.35
    window 1: kubeProxy 1.33 → 1.35 [a b], finishNodes 1.35
