//! The agent's loop. A round reads the cluster and writes the status. There is a round at every interval, and sooner
//! after a failure, a required gap, a change of the spec or of the server's version, and during an upgrade of the control
//! plane. A signal ends it.

use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::Timestamp;

use super::gaps::MissingDataAges;
use super::metrics::AgentMetrics;
use super::resource::{ClusterSkew, ClusterSkewClient, ClusterSkewSpec, ResourceError};
use super::status::{self, CheckTimeAndGeneration, JudgedTarget};
use crate::collect::connect::ConnectOptions;
use crate::collect::error_chain::{error_and_its_causes, join_messages_without_repeats};
use crate::collect::live::ReadFailureHistory;
use crate::inventory::gap::Gap;
use crate::inventory::observed::VersionAnswer;
use crate::judge::Snapshot;
use crate::serve::question::{CliCallbacks, ReportFailure, ReportRequest};
use crate::serve::unseen::log_lines_for_failed_k0s_lists;
use crate::serve::{ProbeServer, ProbeSource, wait_for_stop_signal};

/// The pause after a failed check of the cluster. It doubles with each further failure, up to [`LONGEST_RETRY`].
const FIRST_RETRY: Duration = Duration::from_secs(1);
const LONGEST_RETRY: Duration = Duration::from_secs(30);
/// How often the `ClusterSkew` and `/version` are polled between two checks, so that a change starts a check early. The
/// admission policy rejects the Plans of system-upgrade-controller until a new spec is checked, and after an upgrade the
/// target `next` means another minor version.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// The longest pause between two checks while kube-apiservers of two minor versions run. `/version` answers for only one
/// of them, so it need not change when the last one is upgraded.
const LONGEST_PAUSE_DURING_UPGRADE: Duration = Duration::from_secs(30);

pub(crate) struct AgentOptions {
    pub(crate) name: String,
    pub(crate) interval: Duration,
    /// The address for probes and metrics.
    pub(crate) probes: SocketAddr,
    pub(crate) connect: ConnectOptions,
}

/// Why the agent cannot run.
#[derive(Debug, thiserror::Error)]
pub(crate) enum AgentError {
    #[error("cannot listen on {0}")]
    Listen(SocketAddr, #[source] io::Error),
    #[error("the agent could not be started")]
    Runtime(#[source] io::Error),
}

/// Runs the agent, which checks the cluster periodically and writes the `ClusterSkew` status, until a signal ends it.
pub(crate) fn run_agent_until_stopped(
    program: CliCallbacks,
    options: AgentOptions,
) -> Result<(), AgentError> {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .map_err(AgentError::Runtime)?;
    let agent = Arc::new(Agent {
        program,
        metrics: AgentMetrics::new(options.interval),
        options,
    });
    let outcome = runtime.block_on(async {
        let address = agent.options.probes;
        let probes = ProbeServer::bind(address, Arc::clone(&agent) as Arc<dyn ProbeSource>)
            .await
            .map_err(|source| AgentError::Listen(address, source))?;
        agent
            .program
            .log(&format!("probes on http://{}", probes.address()));
        tokio::spawn(probes.run());
        let rounds = tokio::task::spawn_blocking({
            let agent = Arc::clone(&agent);
            move || agent.check_periodically_forever()
        });
        tokio::select! {
            () = wait_for_stop_signal() => Ok(()),
            ended = rounds => Err(AgentError::Runtime(io::Error::other(format!("{ended:?}")))),
        }
    });
    // The API server applies a status whole or not at all, so a round can be interrupted at any point.
    runtime.shutdown_background();
    outcome
}

struct Agent {
    program: CliCallbacks,
    options: AgentOptions,
    metrics: AgentMetrics,
}

impl ProbeSource for Agent {
    fn is_ready(&self) -> bool {
        self.metrics.is_written_status_still_valid()
    }

    fn metrics(&self) -> String {
        self.metrics.encode_as_openmetrics()
    }
}

/// Why one periodic check of the agent failed.
#[derive(Debug, thiserror::Error)]
enum PeriodicCheckError {
    #[error(transparent)]
    Resource(#[from] ResourceError),
    #[error("{0}")]
    Read(String),
}

/// The result of one periodic check of the agent, after it has written the `ClusterSkew` status.
struct FinishedCheck {
    client: ClusterSkewClient,
    /// What `/version` answered before the cluster was read.
    version: Option<VersionAnswer>,
    is_upgrading: bool,
    /// The required data that is missing, for the target versions that the control plane does not run yet.
    gaps: Vec<Gap>,
    /// The log line with the result for each target version.
    line: String,
}

impl Agent {
    fn check_periodically_forever(&self) -> std::convert::Infallible {
        let interval = self.options.interval;
        let (mut last_line, mut retry) = (String::new(), FIRST_RETRY);
        let mut log = |line: String| {
            if line != last_line {
                self.program.log(&line);
                last_line = line;
            }
        };
        let (mut judged_version, mut doubts) = (None, ReadFailureHistory::default());
        let mut gaps = MissingDataAges::default();
        loop {
            let begun = Instant::now();
            match self.check_cluster_and_write_status(begun, judged_version.as_ref(), &mut doubts) {
                Ok(done) => {
                    log(done.line);
                    (retry, judged_version) = (FIRST_RETRY, done.version);
                    let longest = if done.is_upgrading {
                        interval.min(LONGEST_PAUSE_DURING_UPGRADE)
                    } else {
                        interval
                    };
                    let pause = gaps.record_and_choose_pause_until_recheck(&done.gaps, begun, longest);
                    sleep_until_next_check(&done.client, judged_version.as_ref(), begun, jittered(pause));
                }
                Err(error) => {
                    log(join_messages_without_repeats(error_and_its_causes(&error)));
                    std::thread::sleep(jittered(retry.min(interval)));
                    retry = (retry * 2).min(LONGEST_RETRY);
                }
            }
        }
    }

    /// Checks the cluster once and writes the `ClusterSkew` status. If the cluster cannot be read, the previous status is
    /// kept for two check intervals, or until `/version` no longer answers with `last_checked_server_version`.
    fn check_cluster_and_write_status(
        &self,
        check_start: Instant,
        last_checked_server_version: Option<&VersionAnswer>,
        failure_history: &mut ReadFailureHistory,
    ) -> Result<FinishedCheck, PeriodicCheckError> {
        let now = Timestamp::now();
        let client = ClusterSkewClient::open(&self.options.connect, &self.options.name)?;
        let ClusterSkew {
            metadata,
            spec,
            status,
        } = client.get()?;
        self.metrics.set_target_versions(&spec.targets);
        let before = status.unwrap_or_default();
        let round = CheckTimeAndGeneration {
            generation: metadata.generation.unwrap_or_default(),
            now,
            lifetime: self.metrics.result_lifetime(),
        };
        let version = client.server_version();
        let (judged, failed) = match self.judge_targets_and_list_k0s_read_failures(&spec, failure_history) {
            Ok(judged) => judged,
            Err(refusal) => {
                let has_changed = last_checked_server_version
                    .zip(version.as_ref())
                    .is_some_and(|(then, now)| then != now);
                let since = if self.metrics.has_no_success_for_two_intervals() {
                    Some("for two intervals")
                } else {
                    has_changed.then_some("since its version changed")
                };
                if let Some(since) = since {
                    let why = format!("the cluster could not be read {since}: {}", refusal.error);
                    client.write_status(&status::status_after_failed_read(round, &spec, &why, &before))?;
                }
                return Err(PeriodicCheckError::Read(refusal.error));
            }
        };
        self.metrics.set_metrics_from_judged_targets(&judged);
        let status = status::status_after_judgement(round, &judged, &before);
        client.write_status(&status)?;
        self.metrics.record_successful_check(check_start);
        let verdicts: Vec<_> = status
            .targets
            .iter()
            .map(|target| format!("{} {}", target.target, target.reason))
            .chain(failed)
            .collect();
        let mut reports = judged.iter().filter_map(|judged| judged.outcome.as_ref().ok());
        Ok(FinishedCheck {
            client,
            version,
            is_upgrading: reports.any(|report| report.control_plane.is_upgrade_under_way()),
            gaps: judged
                .iter()
                .flat_map(JudgedTarget::missing_required_data)
                .cloned()
                .collect(),
            line: format!("clusterskew/{}: {}", self.options.name, verdicts.join(", ")),
        })
    }

    /// Reads the cluster once and judges it for every target version of the spec. Also returns a log line for each list of
    /// k0s controllers that could not be read.
    fn judge_targets_and_list_k0s_read_failures(
        &self,
        spec: &ClusterSkewSpec,
        failure_history: &mut ReadFailureHistory,
    ) -> Result<(Vec<JudgedTarget>, Vec<String>), ReportFailure> {
        let question = |target: &str| {
            let query = [
                ("target", target),
                ("policy", &spec.policy),
                (
                    "allow-incomplete",
                    if spec.allow_incomplete { "true" } else { "false" },
                ),
            ];
            let query = query.map(|(name, value)| (name.to_owned(), value.to_owned()));
            self.program.parse_report_request(&query, None)
        };
        let mut read = None;
        let mut judged = Vec::new();
        for target in &spec.targets {
            let outcome = match question(target) {
                Err(refusal) => Err(refusal.error),
                Ok(question) => {
                    let cluster = match read.take() {
                        Some(cluster) => cluster,
                        None => read_cluster_retrying_new_403(&question, failure_history)?,
                    };
                    question
                        .judge(read.insert(cluster).clone())
                        .map_err(|refusal| refusal.error)
                }
            };
            judged.push(JudgedTarget {
                target: target.clone(),
                outcome,
            });
        }
        Ok((
            judged,
            read.iter().flat_map(log_lines_for_failed_k0s_lists).collect(),
        ))
    }
}

/// Reads the cluster, and reads it again after a new 403, which a kube-apiserver also gives while it starts. The agent
/// starts a check at just that moment, because it sees the new server version, and the verdict would be unknown for a
/// whole interval.
fn read_cluster_retrying_new_403(
    question: &ReportRequest,
    failure_history: &mut ReadFailureHistory,
) -> Result<Snapshot, ReportFailure> {
    loop {
        let cluster = question.read_cluster()?;
        match failure_history.retry_pause_if_newly_forbidden(&cluster.observed) {
            Some(pause) => std::thread::sleep(pause),
            None => return Ok(cluster),
        }
    }
}

/// Sleeps until `pause` has passed since `last_check_start`, until the `ClusterSkew` has a spec that was not checked yet,
/// or until the server has another version than `last_checked_server_version`.
fn sleep_until_next_check(
    client: &ClusterSkewClient,
    last_checked_server_version: Option<&VersionAnswer>,
    last_check_start: Instant,
    pause: Duration,
) {
    loop {
        let left = pause.saturating_sub(last_check_start.elapsed());
        std::thread::sleep(left.min(POLL_INTERVAL));
        // An error is left to the next round, which reports it.
        let is_new = |resource: ClusterSkew| {
            resource.status.map(|status| status.observed_generation) != resource.metadata.generation
        };
        let is_upgraded = || {
            client
                .server_version()
                .is_some_and(|now| Some(&now) != last_checked_server_version)
        };
        if left <= POLL_INTERVAL || client.get().is_ok_and(is_new) || is_upgraded() {
            return;
        }
    }
}

/// The interval, up to a tenth longer or shorter, so that agents of many clusters do not all read at the same time.
fn jittered(interval: Duration) -> Duration {
    let mut hasher = RandomState::new().build_hasher();
    hasher.write_u8(0);
    let share = u32::try_from(hasher.finish() % 2001).unwrap_or_default();
    (interval / 10_000).saturating_mul(9000 + share)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounds_are_a_tenth_apart_at_most() {
        let interval = Duration::from_secs(600);
        let some: Vec<_> = (0..100).map(|_| jittered(interval)).collect();
        assert!(
            some.iter().all(|it| (540..=660).contains(&it.as_secs())),
            "{some:?}"
        );
        assert!(some.iter().any(|it| *it != some[0]));
    }
}
