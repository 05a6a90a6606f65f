//! Checks a Kubernetes cluster against the [version skew policy], and plans its upgrade.
//!
//! Read a [`Snapshot`] from files, a stream or a kubeconfig context, and give it to [`judge()`] with the [`Options`]. The
//! [`Judgement`] has the verdict, the findings and the plan, and writes itself in any [`Format`]. The command line, the
//! gate server and the agent do the same.
//!
//! ```
//! use kubectl_skew::{Format, Options, Snapshot, Verdict, judge};
//!
//! let dump = r#"{"kind": "Node", "apiVersion": "v1", "metadata": {"name": "gpu-1"},
//!                "status": {"nodeInfo": {"kubeletVersion": "v1.33.5"}}}"#;
//! let options = Options::new().target("1.37".parse()?).server_version("1.36.2");
//! let snapshot = Snapshot::from_reader(dump.as_bytes(), &options)?;
//! let judgement = judge(snapshot, &options)?;
//!
//! // A kubelet may be three minor versions behind kube-apiserver, and this one would be four.
//! assert_eq!(judgement.verdict, Verdict::Blocked);
//! assert_eq!(judgement.gate.exit_code, 2);
//!
//! let mut names = Vec::new();
//! judgement.write(Format::Name, &mut names)?;
//! assert_eq!(names, b"node/gpu-1\n");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! [`Snapshot::from_paths`] reads saved clusters as `-f` does, and [`Format::Runbook`] writes the checklist. Read a
//! snapshot with the options that you will judge it with, because it keeps only the labels that they need.
//!
//! A refused read is no [`Error`]: it is in [`Report::not_assessed`], and if it was required the verdict is not ready.
//! A program that uses only what these pages show compiles with every later release. Types that may gain a field or a
//! variant are `#[non_exhaustive]`; build a [`Style`] with `..Style::default()`.
//!
//! The feature `live` (default) reads live clusters, `tui` (default) is the full screen, and `server` the gate server
//! and the agent. Without `live` no dependency can open a connection.
//!
//! [version skew policy]: https://kubernetes.io/releases/version-skew-policy/

// The build with the default features finds dead code; a smaller one compiles some that only those features use.
#![cfg_attr(
    not(all(feature = "live", feature = "tui")),
    allow(dead_code, unreachable_pub, reason = "the default features use it")
)]

// The hidden modules are the stages, which CONTRIBUTING.md describes. They are public only for the tests, and may
// change in any release.
pub mod advice;
#[cfg(feature = "server")]
mod agent;
mod ci_commands;
#[doc(hidden)]
pub mod cli;
#[doc(hidden)]
pub mod collect;
#[doc(hidden)]
pub mod hints;
#[doc(hidden)]
pub mod inventory;
mod judge;
mod lists;
#[doc(hidden)]
pub mod plan;
mod platforms;
#[doc(hidden)]
pub mod policy;
mod progress_line;
#[doc(hidden)]
pub mod render;
pub mod report;
pub mod risks;
#[doc(hidden)]
pub mod run_flags;
#[cfg(feature = "server")]
mod serve;
mod text;
#[cfg(feature = "tui")]
#[doc(hidden)]
pub mod triage;
mod typed_words;
mod wait;
mod yaml;

#[doc(inline)]
pub use inventory::version::Minor;
#[doc(hidden)]
pub use judge::judge_inventory;
pub use judge::{Error, Options, Snapshot, judge};
#[doc(inline)]
pub use plan::steps::{Plan, Step, StepKind};
#[doc(inline)]
pub use policy::question::{FailOn, Target};
#[doc(inline)]
pub use render::{Format, Style};
#[doc(inline)]
pub use report::{Judgement, Report, Severity, Verdict};
#[doc(inline)]
pub use risks::Risk;
