//! The example cluster. It is built into the binary and read like any dump, so that everything but the connection can
//! be tried without a cluster. Its objects are in `demo.yaml`.

use super::flags::CommandLine;
use crate::collect::dump::Input;
use crate::inventory::version::Minor;
use crate::policy::question::{FailOn, Target};

/// The target of `kubectl skew demo` if `--target` is not given.
const TARGET: Minor = Minor::new(37);

pub(super) fn example_cluster_dump() -> Input {
    Input::Bytes {
        name: "example".to_owned(),
        bytes: include_bytes!("demo.yaml"),
    }
}

/// Adds the defaults of `kubectl skew demo`: a target, so that the report shows an upgrade path, and `--fail-on never`
/// unless `--preflight` is given.
pub(super) fn with_demo_defaults(mut flags: CommandLine) -> CommandLine {
    if !flags.target.rollback {
        flags.target.target = flags.target.target.or(Some(Target::Minor(TARGET)));
    }
    if !flags.gate.preflight {
        flags.gate.fail_on.get_or_insert(FailOn::Never);
    }
    flags
}
