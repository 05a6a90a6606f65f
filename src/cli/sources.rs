//! Reads the cluster for a command: prints the warnings on standard error, and ends the program after Ctrl-C.

use super::message::{self, Failure};
use crate::judge::{Snapshot, SnapshotFailure, SnapshotRequest};
use crate::render::sentences;
use crate::risks;

/// The exit code that shells report after Ctrl-C.
pub(super) const INTERRUPTED: u8 = 130;

/// Reads the cluster, live or from files.
pub(super) fn read_cluster(request: &SnapshotRequest) -> Result<Snapshot, SnapshotFailure> {
    #[cfg(feature = "live")]
    exit_on_interrupt();
    request.read().inspect(print_snapshot_warnings)
}

pub(super) fn print_snapshot_warnings(snapshot: &Snapshot) {
    for warning in snapshot.warnings() {
        message::warn(warning);
    }
}

/// Warns if `--check-drains` was given, and the check for PodDisruptionBudgets that block drains was incomplete.
/// `cluster_name_prefix` begins the warning; it is empty unless many clusters are checked.
pub(super) fn warn_of_unchecked_drains(
    snapshot: &Snapshot,
    has_check_drains_flag: bool,
    cluster_name_prefix: &str,
) {
    for unchecked in
        risks::reasons_drain_check_is_incomplete(&snapshot.observed.extras).filter(|_| has_check_drains_flag)
    {
        let reason = sentences::risk::what_was_not_checked_and_why(&unchecked);
        message::warn(&snapshot.masker.mask(&format!("{cluster_name_prefix}{reason}")));
    }
}

/// The result of a command whose cluster was not read: the failure, or the exit code for Ctrl-C.
pub(super) fn interrupt_exit_code_or_read_failure(read_error: SnapshotFailure) -> Result<u8, Failure> {
    match read_error {
        SnapshotFailure::Unreachable(failure) | SnapshotFailure::Failed(failure) => Err(failure),
        SnapshotFailure::Interrupted => Ok(INTERRUPTED),
    }
}

/// Ends the program at once after Ctrl-C. An exec plugin or a proxy may block the main thread, so another thread waits
/// for the signal.
#[cfg(feature = "live")]
pub(super) fn exit_on_interrupt() {
    std::thread::spawn(|| {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build();
        if let Ok(runtime) = runtime
            && runtime.block_on(tokio::signal::ctrl_c()).is_ok()
        {
            // The reads handle Ctrl-C too and restore the terminal; this ends a run that is doing something else.
            std::thread::sleep(std::time::Duration::from_millis(100));
            crate::collect::connect::kill_running_credential_plugins();
            let _no_more_files = super::output::remove_temporary_files_and_block_new();
            #[expect(clippy::exit, reason = "the main thread may be in any stage")]
            std::process::exit(i32::from(INTERRUPTED));
        }
    });
}
