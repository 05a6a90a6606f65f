//! Tests of the runbook: its rules on every platform, the advice that once was dangerous, each pool's deadline, and its
//! blocks and waits as they run.

mod behind;
#[cfg(unix)] // It runs the blocks in sh.
mod blocks;
mod causes;
mod churn;
mod cloud_manager;
pub(crate) mod clusters;
mod cordoned;
mod cri_o;
mod dangers;
mod deadlines;
mod distributions;
mod drained;
mod ends;
mod etcd;
mod even_minors;
mod followed;
mod formats;
mod installers;
mod interrupted;
mod k0s;
mod kept_cordoned;
mod kubeadm;
mod local;
mod losses;
mod moving;
mod other_namespaces;
mod patches;
mod plain;
mod precautions;
mod progress;
mod redacted;
mod releases;
mod repairs;
mod rules;
mod safe_blocks;
mod soak;
mod steps;
mod stock;
mod too_new;
mod unseen_hosts;
mod vendors;
mod verify;
mod waits;
mod windows;
mod world;
