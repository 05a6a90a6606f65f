//! What the test binaries and the benchmarks share.
//!
//! A real control plane for tests: etcd and one or two kube-apiservers on free loopback ports, the objects
//! that a cluster would hold, and the product's own binary run against them. What the answers should be is
//! the tests' to say.
//!
//! ```text
//!  ControlPlane::start ──► servers, kept by `keeper` until the test's end, however it ends
//!      .scenario(objects) ──► the cluster emptied and filled; one test has it at a time
//!          .admin() / .user("ada") ──► a kubeconfig ──► Skew::run ──► Outcome ──► Report
//! ```

#![allow(dead_code, unused_imports, reason = "each binary uses a part")]

#[cfg(feature = "live")]
pub(crate) mod api;
#[cfg(feature = "live")]
pub(crate) mod certificates;
#[cfg(all(feature = "live", unix))]
pub(crate) mod connect;
#[cfg(feature = "live")]
pub(crate) mod control_plane;
pub(crate) mod fake_apiserver;
pub(crate) mod fixtures;
#[cfg(feature = "live")]
pub(crate) mod front;
#[cfg(feature = "server")]
pub(crate) mod gate;
pub(crate) mod junit;
#[cfg(feature = "live")]
pub(crate) mod kubeconfig;
pub(crate) mod net;
pub(crate) mod objects;
#[cfg(feature = "live")]
pub(crate) mod outcome;
pub(crate) mod picture;
pub(crate) mod plans;
pub(crate) mod process;
pub(crate) mod random;
pub(crate) mod reading;
#[cfg(feature = "live")]
pub(crate) mod report;
#[cfg(feature = "live")]
pub(crate) mod running;
#[cfg(feature = "live")]
pub(crate) mod servers;
#[cfg(feature = "tui")]
pub(crate) mod shell;
pub(crate) mod usage;
#[cfg(feature = "tui")]
pub(crate) mod view;
pub(crate) mod waiting;
pub(crate) mod zip;

#[cfg(feature = "live")]
pub(crate) use control_plane::ControlPlane;
#[cfg(feature = "live")]
pub(crate) use kubeconfig::Kubeconfig;
#[cfg(feature = "live")]
pub(crate) use servers::Server;
