//! Many clusters: the contexts of a kubeconfig that `--contexts` names, or each dump by itself. [`members`] finds the
//! clusters, and [`judge`] takes each of them through the stages of one cluster, several at a time. A cluster that
//! cannot be read is a row as well.

pub(super) mod judge;
pub(super) mod members;

pub(super) use judge::judge_and_report_clusters;
