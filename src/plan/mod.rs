//! The planner finds the least work that takes a cluster to a target. It contains no skew limit: it asks the policy
//! about every state.
//!
//! | Part | Job |
//! | --- | --- |
//! | `problem` | turns an inventory into node groups, DaemonSets and slots |
//! | `search` | finds the best schedule for them |
//! | `lockstep` | takes the place of the search where all nodes follow every hop |
//! | `write` | turns a schedule into [`steps`], with reasons and notes |
//! | [`check`] | replays the steps node by node; it shares no code with the search |
//! | `node_groups` | gives the lowest version that a managed node group may be set to |
//! | `rest` | says what a goal includes, and what is left of it |
//! | `needed` | decides whether a goal gets a plan |
//! | `finish` | places the rest of an interrupted control plane step |
//! | `patch` | adds the steps that install a patch, which need no search |
//! | `refusal` | finds the Nodes for which kubeadm refuses a step |
//! | [`path`] | shows what each hop would mean if no node moved |
//! | [`rollback`] | orders the way down by one minor, which needs no search |
//! | [`walk`] | gives the cluster after some steps |
//!
//! `upgrade` runs the first five in this order.
//!
//! # Words
//!
//! A *hop* upgrades the control plane by one minor. A *slot* is the time before, between or after hops. A *roll*
//! upgrades nodes, an *update* a kube-proxy DaemonSet, and a *window* is a slot with a roll. A *node group* is rolled
//! in one piece: all nodes that run the same versions, or a whole pool. A *schedule* says what moves in each slot.
//!
//! Of two plans the better one has, in this order: fewer violations left, fewer node rolls, fewer windows, fewer
//! updates, and later windows. `Cost` in `search::model` has the details.
//!
//! # An example
//!
//! The control plane goes from 1.30 to 1.33. Two nodes run kubelet 1.27, three run 1.29, and one DaemonSet runs
//! kube-proxy 1.30 on all five. Nothing may be more than three minors behind kube-apiserver, or newer than it.
//!
//! ```text
//!                      slot 0    hop    slot 1    hop    slot 2    hop    slot 3
//! kube-apiserver       1.30             1.31             1.32             1.33
//! group A, 2 nodes     1.27             too old
//! group B, 3 nodes     1.29             1.29             1.29             too old
//! DaemonSet            1.30             1.30             1.30             1.30
//! ```
//!
//! 1. **Split.** Only a shared DaemonSet connects node groups, so the cluster falls into independent *subproblems*.
//!    Here there is one. The number of nodes in a group is only a factor of its cost.
//! 2. **Find the least cost of each subproblem.** A table gives a *lower bound* for each group: what it would cost if
//!    no other group used its DaemonSet. A needs one roll, which must end at 1.30, and B needs one: 5 node rolls. A
//!    best-first search, led by these bounds, finds a schedule that costs no more.
//! 3. **Choose the windows.** With no window at all there is no such schedule, and the reason becomes a *constraint*:
//!    A needs a window in slot 0. Had A not been there, B would have needed one in slot 0, 1 or 2. The fewest and
//!    latest windows that meet all constraints are tried until every subproblem keeps its least cost. Slot 0 serves
//!    both groups.
//! 4. **Write and check.** Step 1 rolls all five nodes to 1.30, and steps 2 to 4 are the hops.
//!
//! # Limits
//!
//! With one DaemonSet on each node, the search grows with the number of slots and minors, not with that of nodes.
//! Several DaemonSets on the same nodes multiply the states. If the `Budget` runs out, the planner takes the first
//! legal schedule that it finds, and the plan says that it is not proved least, with a lower bound.

pub mod check;
pub(crate) mod facts;
mod finish;
mod lockstep;
pub mod names;
mod needed;
mod node_groups;
mod options;
pub(crate) mod patch;
pub mod path;
mod problem;
pub(crate) mod refusal;
pub(crate) mod rest;
pub mod rollback;
mod search;
pub mod steps;
mod upgrade;
pub mod walk;
mod write;

pub(crate) use needed::plan_if_needed;
pub use options::PlanOptions;
pub use upgrade::upgrade;
