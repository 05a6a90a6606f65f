//! `wait`: reads the cluster until the conditions hold or the time is over. `crate::wait` decides whether they hold.

#[cfg(feature = "live")]
mod live;

use std::time::{Duration, Instant};

use clap::ArgMatches;

use super::flags::CommandLine;
use super::message::{self, Failure};
use super::usage::usage;
use super::wait_flags::WaitFlags;
use super::{memory, output, request, sources};
use crate::ci_commands::{Escapes, without_commands};
use crate::inventory::assumption::AssumeError;
use crate::inventory::selector::NodeSelector;
use crate::inventory::{self, ReadOptions};
use crate::judge::{Origin, Reading, Snapshot};
use crate::platforms::Spec;
use crate::render::{self, escape::visible};
use crate::risks;
use crate::wait::{Alarm, Alarms, Cluster, Condition, Progress, Wait};

const NOT_REACHED: u8 = 2;

pub(super) fn wait(flags: &CommandLine, matches: &ArgMatches, typed: &WaitFlags) -> Result<u8, Failure> {
    if typed.fail_on_newer && flags.target.rollback {
        return Err(usage(
            "--fail-on-newer cannot be used together with --rollback, which begins at a newer version"
                .to_owned(),
        ));
    }
    let conditions = conditions(&typed.conditions)?;
    let mut reading = reading(flags, matches, &conditions)?;
    let exclude = flags.what_if.exclude.clone();
    let mut printer = Printer {
        wait: Wait::new(conditions, exclude, flags.target.rollback),
        options: ReadOptions {
            pool_label: reading.scope.pool_label.clone(),
        },
        lines: Vec::new(),
        not_reached: Vec::new(),
        alarms: Alarms::default(),
        begun: Instant::now(),
        is_watching: false,
        fails_on_newer: typed.fail_on_newer,
    };
    #[cfg(feature = "live")]
    if !typed.timeout.is_zero() && matches!(reading.origin, Origin::Live { .. }) {
        if typed.settle >= typed.timeout {
            return Err(usage(
                "--settle must be shorter than --timeout, or the wait could never end in time".to_owned(),
            ));
        }
        printer.is_watching = true;
        return live::watch(reading, typed, &mut printer);
    }
    if !typed.settle.is_zero() {
        message::warn("--settle is ignored, because -f and --timeout 0 look only once");
    }
    memory::limit_run(&mut reading);
    match sources::collect(&reading) {
        Ok(cluster) => Ok(match printer.check(cluster)? {
            Found::Holds => 0,
            Found::Pending => printer.give_up(),
            Found::TooNew => NOT_REACHED,
        }),
        Err(unread) => sources::end(unread),
    }
}

fn conditions(typed: &[String]) -> Result<Vec<Condition>, Failure> {
    let parsed = if typed.is_empty() {
        Err(Failure::new(
            "no condition: name what to wait for, such as pool/gpu=1.35",
        ))
    } else {
        let parsed: Result<_, _> = typed.iter().map(|text| text.parse::<Condition>()).collect();
        parsed.map_err(|error| Failure::from_error(&error))
    };
    parsed.map_err(|failure| failure.hint("see 'kubectl skew wait --help'"))
}

fn reading(flags: &CommandLine, matches: &ArgMatches, conditions: &[Condition]) -> Result<Reading, Failure> {
    for selector in &flags.what_if.exclude {
        if let NodeSelector::Component(component) = selector {
            return Err(usage("--exclude".to_owned()).because(AssumeError::NotNodes(*component).to_string()));
        }
    }
    let mut reading = request::reading(flags, matches, false)?;
    if reading.scope.server_version.is_some() && !matches!(reading.origin, Origin::Files(_)) {
        return Err(usage(
            "--server-version would hide the version that is awaited; use it only with -f".to_owned(),
        ));
    }
    let labels = conditions.iter().flat_map(Condition::label_keys);
    reading.scope.labels.extend(labels.map(str::to_owned));
    // No condition is about kubectl, so it is not run.
    reading.scope.kubectl_version = Some(String::new());
    Ok(reading)
}

struct Printer {
    wait: Wait,
    options: ReadOptions,
    /// The last line of each condition.
    lines: Vec<String>,
    /// Why the conditions did not hold at the last check.
    not_reached: Vec<String>,
    alarms: Alarms,
    begun: Instant,
    is_watching: bool,
    fails_on_newer: bool,
}

/// What one state of the cluster shows of all conditions.
enum Found {
    Holds,
    Pending,
    /// `--fail-on-newer` ends the wait.
    TooNew,
}

impl Printer {
    /// Prints the lines that have changed, and any kubelet that is too new.
    fn check(&mut self, cluster: Snapshot) -> Result<Found, Failure> {
        let masker = cluster.masker;
        let inventory = inventory::read(cluster.observed, &self.options);
        let unchecked = risks::unchecked(&inventory, false);
        let all = self.wait.check(Cluster {
            inventory: &inventory,
            unread_controllers: unchecked.iter().find(|it| it.hides_controllers()),
        });
        let platform = Spec::of(&inventory);
        self.lines.resize(all.len(), String::new());
        for (progress, last) in all.iter().zip(&mut self.lines) {
            let mut parts = vec![render::wait::progress(progress, cluster.source.mode, platform)];
            parts.extend(render::wait::awaited(progress, &inventory));
            let line = format!("{}\n", visible(&masker.mask(&parts.join("; "))));
            if line != *last {
                // A closed pipe does not end the wait: the exit code is what the next command depends on.
                output::stdout(without_commands(&line, Escapes::SHOWN).as_bytes())?;
                *last = line;
            }
        }
        // After a single look, the last line says that nothing matches.
        let stuck = (all.iter().filter(|it| self.is_watching || !it.matches.is_empty()))
            .map(|it| render::wait::stuck(it, &self.wait, &inventory, &cluster.source.kubectl_flags))
            .map(|own| {
                own.into_iter().map(|alarm| Alarm {
                    line: masker.mask(&alarm.line),
                    ..alarm
                })
            });
        self.alarms.set(stuck, self.begun.elapsed());
        self.warn();
        if self.fails_on_newer
            && let lines @ [_, ..] = &render::wait::too_new(&all, &inventory, &cluster.source)[..]
        {
            for line in lines {
                message::note(&masker.mask(line), true);
            }
            return Ok(Found::TooNew);
        }
        let why = |progress: &Progress| masker.mask(&render::wait::not_reached(progress, &inventory));
        self.not_reached = all.iter().filter(|it| !it.holds()).map(why).collect();
        Ok(if self.not_reached.is_empty() {
            Found::Holds
        } else {
            Found::Pending
        })
    }

    fn warn(&mut self) {
        self.alarms.due(self.begun.elapsed()).for_each(message::warn);
    }

    fn give_up(&mut self) -> u8 {
        self.alarms.due(Duration::MAX).for_each(message::warn);
        for line in &self.not_reached {
            message::note(line, true);
        }
        NOT_REACHED
    }
}
