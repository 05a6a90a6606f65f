//! `--max-memory`, the one limit on the size of a cluster. A single run measures its memory and ends at the limit,
//! whatever a file or a server contains. A process that keeps running, such as a watch or a server, caps the number of
//! objects instead ([`Cap`]).

use std::time::Duration;

use super::message::{self, FAILED, Failure};
use crate::collect::cap::Cap;
use crate::judge::Reading;

/// The run ends this many MiB below the limit, because its memory keeps growing between two measurements.
const MARGIN_MIB: usize = 6;
/// The shortest time in which a run can fill one MiB. The pause between two measurements is this time for each free MiB.
const MIN_TIME_PER_MIB: Duration = Duration::from_micros(250);

pub(super) fn parse_mebibytes(text: &str) -> Result<usize, &'static str> {
    text.parse()
        .map_err(|_| "give a number of MiB without a unit, such as 2048, or 0 for no limit")
}

/// Limits a single run by its memory, in place of the cap on objects.
pub(super) fn replace_object_cap_with_memory_limit(reading: &mut Reading) {
    exit_at_memory_limit(std::mem::replace(&mut reading.scope.cap, Cap::NONE).mebibytes());
}

/// Starts a thread that ends the program with an error before it uses this many MiB; 0 is no limit.
#[expect(clippy::exit, reason = "the main thread may be in any stage")]
pub(super) fn exit_at_memory_limit(mebibytes: usize) {
    let watch = move || {
        while let Some(used) = memory_stats::memory_stats() {
            let Some(free) = mebibytes.checked_sub((used.physical_mem >> 20) + MARGIN_MIB) else {
                let _no_more_files = super::output::remove_temporary_files();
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
