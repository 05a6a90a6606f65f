//! `--max-memory`, the one limit on the size of a cluster. A single run measures its memory and ends at the limit,
//! whatever a file or a server contains. A process that keeps running, such as a watch or a server, caps the number of
//! objects instead ([`ObjectCountCap`]).

use std::time::Duration;

use super::message::{self, FAILED, Failure};
use crate::collect::cap::ObjectCountCap;
use crate::judge::SnapshotRequest;

/// The run ends this many MiB below the limit, because its memory keeps growing between two measurements.
const MARGIN_MIB: usize = 6;
/// The shortest time in which the process can use one more MiB. Its memory is measured again after this time for each MiB
/// that is left below `--max-memory`.
const MIN_TIME_PER_MIB: Duration = Duration::from_micros(250);

pub(super) fn parse_mebibytes(text: &str) -> Result<usize, &'static str> {
    text.parse()
        .map_err(|_| "give a number of MiB without a unit, such as 2048, or 0 for no limit")
}

/// Enforces `--max-memory` by measuring the memory of the process, instead of by limiting how many objects are read. This
/// suits a run that reads the cluster only once.
pub(super) fn limit_memory_instead_of_object_count(request: &mut SnapshotRequest) {
    exit_at_memory_limit(
        std::mem::replace(&mut request.scope.cap, ObjectCountCap::NONE).memory_in_mebibytes(),
    );
}

/// Starts a thread that ends the program with an error before it uses this many MiB; 0 is no limit.
#[expect(clippy::exit, reason = "the main thread may be in any stage")]
pub(super) fn exit_at_memory_limit(mebibytes: usize) {
    let watch = move || {
        while let Some(used) = memory_stats::memory_stats() {
            let Some(free) = mebibytes.checked_sub((used.physical_mem >> 20) + MARGIN_MIB) else {
                let _no_more_files = super::output::remove_temporary_files_and_block_new();
                message::print_failure(
                    &Failure::new(format!(
                        "this cluster needs more than {mebibytes} MiB of memory, so there is no result"
                    ))
                    .hint(format!(
                        "if it really is that large, give --max-memory {}",
                        mebibytes.saturating_mul(4)
                    )),
                );
                std::process::exit(FAILED.into());
            };
            std::thread::sleep(MIN_TIME_PER_MIB * u32::try_from(free + 1).unwrap_or(u32::MAX));
        }
    };
    if mebibytes > 0 {
        std::thread::spawn(watch);
    }
}
