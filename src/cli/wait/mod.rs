//! `wait`: reads the cluster until the conditions hold or the time is over. `crate::wait` decides whether they hold.

#[cfg(feature = "live")]
mod live;

use std::time::{Duration, Instant};

use clap::ArgMatches;

use super::flags::CommandLine;
use super::message::{self, Failure};
use super::usage::usage_error;
use super::wait_flags::WaitFlags;
use super::{memory, output, request, sources};
use crate::ci_commands::{CiCommandEscapes, escape_ci_runner_commands};
use crate::inventory::assumption::AssumeError;
use crate::inventory::selector::NodeSelector;
use crate::inventory::{self, ReadOptions};
use crate::judge::{Snapshot, SnapshotOrigin, SnapshotRequest};
use crate::platforms::PlatformSpec;
use crate::render::{self, escape::visible};
use crate::risks;
use crate::wait::{Alarm, Alarms, Condition, ConditionProgress, ObservedCluster, WaitTracker};

const NOT_REACHED: u8 = 2;

pub(super) fn wait_for_conditions(
    flags: &CommandLine,
    matches: &ArgMatches,
    wait_flags: &WaitFlags,
) -> Result<u8, Failure> {
    if wait_flags.fail_on_newer && flags.target.rollback {
        return Err(usage_error(
            "--fail-on-newer cannot be used together with --rollback, which begins at a newer version"
                .to_owned(),
        ));
    }
    let conditions = parse_conditions(&wait_flags.conditions)?;
    let mut reading = snapshot_request_for_conditions(flags, matches, &conditions)?;
    let exclude = flags.what_if.exclude.clone();
    let mut printer = ProgressPrinter {
        wait: WaitTracker::new(conditions, exclude, flags.target.rollback),
        options: ReadOptions {
            pool_label: reading.scope.pool_label.clone(),
        },
        lines: Vec::new(),
        not_reached: Vec::new(),
        alarms: Alarms::default(),
        begun: Instant::now(),
        is_watching: false,
        fails_on_newer: wait_flags.fail_on_newer,
    };
    #[cfg(feature = "live")]
    if !wait_flags.timeout.is_zero() && matches!(reading.origin, SnapshotOrigin::Live { .. }) {
        if wait_flags.settle >= wait_flags.timeout {
            return Err(usage_error(
                "--settle must be shorter than --timeout, or the wait could never end in time".to_owned(),
            ));
        }
        printer.is_watching = true;
        return live::watch_until_conditions_hold(reading, wait_flags, &mut printer);
    }
    if !wait_flags.settle.is_zero() {
        message::warn("--settle is ignored, because -f and --timeout 0 look only once");
    }
    memory::limit_memory_instead_of_object_count(&mut reading);
    match sources::read_cluster(&reading) {
        Ok(cluster) => Ok(match printer.check_and_print_progress(cluster)? {
            CheckOutcome::Holds => 0,
            CheckOutcome::Pending => printer.print_unmet_conditions_and_return_exit_code(),
            CheckOutcome::TooNew => NOT_REACHED,
        }),
        Err(unread) => sources::interrupt_exit_code_or_read_failure(unread),
    }
}

fn parse_conditions(condition_texts: &[String]) -> Result<Vec<Condition>, Failure> {
    let parsed = if condition_texts.is_empty() {
        Err(Failure::new(
            "no condition: name what to wait for, such as pool/gpu=1.35",
        ))
    } else {
        let parsed: Result<_, _> = condition_texts
            .iter()
            .map(|text| text.parse::<Condition>())
            .collect();
        parsed.map_err(|error| Failure::from_error(&error))
    };
    parsed.map_err(|failure| failure.hint("see 'kubectl skew wait --help'"))
}

fn snapshot_request_for_conditions(
    flags: &CommandLine,
    matches: &ArgMatches,
    conditions: &[Condition],
) -> Result<SnapshotRequest, Failure> {
    for selector in &flags.what_if.exclude {
        if let NodeSelector::Component(component) = selector {
            return Err(
                usage_error("--exclude".to_owned()).with_cause(AssumeError::NotNodes(*component).to_string())
            );
        }
    }
    let mut reading = request::snapshot_request_from_flags(flags, matches, false)?;
    if reading.scope.server_version.is_some() && !matches!(reading.origin, SnapshotOrigin::Files(_)) {
        return Err(usage_error(
            "--server-version would hide the version that is awaited; use it only with -f".to_owned(),
        ));
    }
    let labels = conditions.iter().flat_map(Condition::selector_label_keys);
    reading.scope.labels.extend(labels.map(str::to_owned));
    // No condition is about kubectl, so it is not run.
    reading.scope.kubectl_version = Some(String::new());
    Ok(reading)
}

struct ProgressPrinter {
    wait: WaitTracker,
    options: ReadOptions,
    /// The progress line that was last printed for each condition.
    lines: Vec<String>,
    /// Why the conditions did not hold at the last check.
    not_reached: Vec<String>,
    alarms: Alarms,
    begun: Instant,
    is_watching: bool,
    fails_on_newer: bool,
}

/// The result of checking all conditions against one state of the cluster.
enum CheckOutcome {
    Holds,
    Pending,
    /// A kubelet is newer than the awaited version, and `--fail-on-newer` ends the wait.
    TooNew,
}

impl ProgressPrinter {
    /// Checks the conditions, and prints the progress lines that have changed, and any kubelet that is too new.
    fn check_and_print_progress(&mut self, cluster: Snapshot) -> Result<CheckOutcome, Failure> {
        let masker = cluster.masker;
        let inventory = inventory::read(cluster.observed, &self.options);
        let unchecked = risks::skipped_checks(&inventory, false);
        let all = self.wait.check_conditions(ObservedCluster {
            inventory: &inventory,
            unread_controllers: unchecked
                .iter()
                .find(|it| it.leaves_k0s_controller_versions_unknown()),
        });
        let platform = PlatformSpec::that_upgrades_control_plane(&inventory);
        self.lines.resize(all.len(), String::new());
        for (progress, last) in all.iter().zip(&mut self.lines) {
            let mut parts = vec![render::wait::wait_progress_line(
                progress,
                cluster.source.mode,
                platform,
            )];
            parts.extend(render::wait::waiting_for_text(progress, &inventory));
            let line = format!("{}\n", visible(&masker.mask(&parts.join("; "))));
            if line != *last {
                // A closed pipe does not end the wait: the exit code is what the next command depends on.
                output::write_stdout(escape_ci_runner_commands(&line, CiCommandEscapes::SHOWN).as_bytes())?;
                *last = line;
            }
        }
        // If the cluster is read only once, a condition that matches nothing needs no warning: the final message reports
        // that.
        let stuck = (all.iter().filter(|it| self.is_watching || !it.matches.is_empty()))
            .map(|it| {
                render::wait::alarms_for_lasting_problems(
                    it,
                    &self.wait,
                    &inventory,
                    &cluster.source.kubectl_flags,
                )
            })
            .map(|own| {
                own.into_iter().map(|alarm| Alarm {
                    line: masker.mask(&alarm.line),
                    ..alarm
                })
            });
        self.alarms.set_current_alarms(stuck, self.begun.elapsed());
        self.print_due_warnings();
        if self.fails_on_newer
            && let lines @ [_, ..] =
                &render::wait::too_new_kubelet_messages(&all, &inventory, &cluster.source)[..]
        {
            for line in lines {
                message::print_note_to_stderr(&masker.mask(line), true);
            }
            return Ok(CheckOutcome::TooNew);
        }
        let why = |progress: &ConditionProgress| {
            masker.mask(&render::wait::why_condition_is_unmet(progress, &inventory))
        };
        self.not_reached = all.iter().filter(|it| !it.is_condition_met()).map(why).collect();
        Ok(if self.not_reached.is_empty() {
            CheckOutcome::Holds
        } else {
            CheckOutcome::Pending
        })
    }

    fn print_due_warnings(&mut self) {
        self.alarms
            .take_new_due_warnings(self.begun.elapsed())
            .for_each(message::warn);
    }

    fn print_unmet_conditions_and_return_exit_code(&mut self) -> u8 {
        self.alarms
            .take_new_due_warnings(Duration::MAX)
            .for_each(message::warn);
        for line in &self.not_reached {
            message::print_note_to_stderr(line, true);
        }
        NOT_REACHED
    }
}
