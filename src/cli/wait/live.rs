//! Watches a live cluster for `wait`, and applies `--timeout` and `--settle`.

use std::sync::mpsc::{Receiver, sync_channel};
use std::time::{Duration, Instant};

use jiff::Timestamp;

use super::{CheckOutcome, NOT_REACHED, ProgressPrinter};
use crate::cli::message::{self, Failure};
use crate::cli::sources::{self, INTERRUPTED};
use crate::cli::wait_flags::WaitFlags;
use crate::collect::connect::kill_running_credential_plugins;
use crate::collect::update::Update;
use crate::judge::{ClusterUpdates, Snapshot, SnapshotFailure, SnapshotOrigin, SnapshotRequest};

/// The least time that `kubectl skew wait` allows for its first read of the cluster, even if `--timeout` is shorter.
const MIN_FIRST_READ_TIME: Duration = Duration::from_secs(10);

/// Watches the cluster until the conditions hold or the time is over, and returns the exit code. An unreachable cluster
/// is retried even before the first read, because the upgrade may have restarted its kube-apiserver already. Any other
/// failure ends the wait only if nothing was read yet.
pub(super) fn watch_until_conditions_hold(
    request: SnapshotRequest,
    flags: &WaitFlags,
    printer: &mut ProgressPrinter,
) -> Result<u8, Failure> {
    sources::exit_on_interrupt();
    let connection = match &request.origin {
        SnapshotOrigin::Live { connect, .. } => connect.flags_for_kubectl_hint(),
        SnapshotOrigin::Files(_) | SnapshotOrigin::Example(_) => String::new(),
    };
    let hint = format!("check it with \"kubectl version{connection}\"");
    let (begun, updates) = (Instant::now(), stream_updates_with_login_time(request));
    let mut limit = flags.timeout.max(MIN_FIRST_READ_TIME);
    let mut never_read = Some(Failure::new("the cluster did not answer in time").hint(hint));
    // Since when the cluster cannot be read, and the last reason.
    let mut lost: Option<(Timestamp, String)> = None;
    let mut held_since: Option<Instant> = None;
    while let Some(left) = limit.checked_sub(begun.elapsed())
        && let Ok((update, login)) = updates.recv_timeout(left)
    {
        limit = flags.timeout;
        // Nothing is watched during a login, so that time does not count for `--settle`.
        held_since = held_since.map(|since| since + login);
        // A connection without events may be dead, so `--settle` counts only up to `as_of`, the last time at which the
        // data is known to be current.
        let is_settled =
            |since: Instant, as_of: Instant| as_of.saturating_duration_since(since) >= flags.settle;
        let why = match update {
            Ok(Update::Changed(cluster, as_of)) => {
                never_read = None;
                if lost.take().is_some() && cluster.has_listed_nodes_and_pods() {
                    message::print_note_to_stderr("the cluster can be read again", true);
                }
                let holds = match printer.check_and_print_progress(cluster)? {
                    CheckOutcome::Holds => true,
                    CheckOutcome::Pending => false,
                    CheckOutcome::TooNew => return Ok(NOT_REACHED),
                };
                if holds && held_since.is_none() && !flags.settle.is_zero() {
                    message::print_note_to_stderr(
                        &format!(
                            "all conditions hold; waiting {} for them to settle",
                            format_duration(flags.settle)
                        ),
                        true,
                    );
                }
                held_since = holds.then(|| held_since.unwrap_or_else(Instant::now));
                if held_since.is_some_and(|since| is_settled(since, as_of)) {
                    return Ok(0);
                }
                continue;
            }
            Ok(Update::Unchanged(as_of)) if held_since.is_some_and(|since| is_settled(since, as_of)) => {
                return Ok(0);
            }
            Ok(Update::Unchanged(_) | Update::Polling(_)) => {
                printer.print_due_warnings();
                continue;
            }
            Ok(Update::Stale(why)) => why,
            Err(SnapshotFailure::Interrupted) => return Ok(INTERRUPTED),
            Err(SnapshotFailure::Failed(failure)) if never_read.is_some() => return Err(failure),
            Err(SnapshotFailure::Failed(failure) | SnapshotFailure::Unreachable(failure)) => {
                let why = failure.message_in_one_line();
                never_read = never_read.and(Some(failure));
                why
            }
        };
        held_since = None;
        let (_, last) = lost.get_or_insert_with(|| (Timestamp::now(), String::new()));
        if *last != why {
            message::warn(&format!("{why}; trying again"));
            *last = why;
        }
    }
    if kill_running_credential_plugins() {
        message::warn("the credential plugin has not ended in time; log in, and then wait again");
    }
    if let Some(failure) = never_read {
        return Err(failure);
    }
    let code = printer.print_unmet_conditions_and_return_exit_code();
    if let Some((since, why)) = lost {
        let since = since.strftime("%H:%M:%S UTC");
        message::print_note_to_stderr(
            &format!("the cluster could not be read since {since}, and may have changed: {why}"),
            true,
        );
    } else if held_since.is_some() {
        message::print_note_to_stderr(
            &format!(
                "the conditions hold, but not yet for {}",
                format_duration(flags.settle)
            ),
            true,
        );
    }
    Ok(code)
}

/// A duration as text, such as `1m 30s`.
fn format_duration(duration: Duration) -> String {
    format!(
        "{:#}",
        jiff::SignedDuration::try_from(duration).unwrap_or(jiff::SignedDuration::MAX)
    )
}

/// Reads the updates of the cluster in a thread, because a read can block for many seconds and must not delay the
/// timeout. Each update comes with the time that a credential plugin took to log in.
fn stream_updates_with_login_time(
    request: SnapshotRequest,
) -> Receiver<(Result<Update<Snapshot>, SnapshotFailure>, Duration)> {
    let (sender, receiver) = sync_channel(0);
    std::thread::spawn(move || {
        let mut updates = ClusterUpdates::for_live_cluster(&request).expect("the cluster is live");
        while sender
            .send((updates.next_update(), updates.follower.login))
            .is_ok()
        {}
    });
    receiver
}
