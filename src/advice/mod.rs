//! How to carry out a plan: who manages each pool, what each step really does, by when each pool must move, and the
//! commands or instructions. This stage comes after the plan and changes none of its steps. It takes values and gives
//! values, and the program never runs a command that it writes.
//!
//! `cluster` follows the versions through the steps. `control_plane`, `nodes` and `kube_proxy` choose among the templates of
//! `platforms` for a step. `cluster_api`, `etcd`, `fargate`, `k0s`, `kops`, `kubeadm`, `kubespray` and `talos` have the code
//! that a platform needs besides its templates, and `procedure` calls the code that a template names. `deadline` gives each
//! pool its own deadline, `batch` has the nodes that one command replaces, `selection` names the nodes for a `wait`, and `loops` the
//! `hosts` of a loop. The result is a `draft`, whose text `access`, `conditions`, `words`, `script` and `shell` write.
//!
//! `checklist` has the lists before and after the steps, and `checks` their sentences. `backup`, `cordoned` and `cloud_manager`
//! have the checkboxes for backups, for cordoned hosts and for that add-on, and `room` the warning for a drain without room.
//! `preflight` has the check before a control plane upgrade, `closing` the last check, `quorum` the check of the other
//! control-plane hosts, and `apiservers_first` the one that stops a block which is pasted too early. `release` chooses the patch
//! that commands name. `stage` puts everything together for a `request`.

mod access;
mod apiservers_first;
mod backup;
mod batch;
mod checklist;
mod checks;
mod closing;
mod cloud_manager;
mod cluster;
mod cluster_api;
mod conditions;
mod control_plane;
mod cordoned;
mod deadline;
mod draft;
mod etcd;
mod fargate;
mod hosts;
mod k0s;
mod kops;
mod kube_proxy;
mod kube_proxy_limit;
mod kubeadm;
mod kubespray;
mod loops;
mod model;
mod nodes;
mod preflight;
mod procedure;
mod quorum;
mod release;
mod repository;
mod request;
mod room;
mod script;
mod selection;
mod shell;
mod stage;
mod talos;
mod wait;
mod words;

pub use crate::platforms::Tested;
pub(crate) use access::ClusterAccess;
pub use model::{Advice, Part, PoolMove, Replaced, StepAdvice, Subject, Task, Variable};
pub(crate) use model::{EtcdPatchBy, PatchRange};
pub(crate) use request::RunbookRequest;
pub(crate) use stage::build_runbook_advice;
