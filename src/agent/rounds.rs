//! The agent's loop. A round reads the cluster and writes the status. There is a round at every interval, and sooner
//! after a failure, a required gap, a change of the spec or of the server's version, and during an upgrade of the control
//! plane. A signal ends it.

use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::Timestamp;

use super::gaps::OpenGaps;
use super::metrics::Metrics;
use super::resource::{ClusterSkew, ClusterSkewSpec, ResourceClient, ResourceError};
use super::status::{self, JudgedTarget, Round};
use crate::collect::connect::ConnectOptions;
use crate::collect::error_chain::{chain, join_messages};
use crate::collect::live::Doubts;
use crate::inventory::gap::Gap;
use crate::inventory::observed::VersionAnswer;
use crate::judge::Snapshot;
use crate::serve::question::{Program, Question, Refusal};
use crate::serve::unseen::controller_list_failures;
use crate::serve::{Probed, Probes, wait_for_stop_signal};

/// The pause after a failed round. It doubles with each further failure, up to [`LONGEST_RETRY`].
const FIRST_RETRY: Duration = Duration::from_secs(1);
const LONGEST_RETRY: Duration = Duration::from_secs(30);
/// How often the resource and `/version` are read between two rounds. The admission policy rejects the Plans of
/// system-upgrade-controller until a new spec is checked, and after an upgrade `next` is another minor.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// The longest pause while kube-apiservers of two minors run. `/version` answers for one of them, so it need not change
/// when the last one is upgraded.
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

/// Runs until a signal ends it.
pub(crate) fn run(program: Program, options: AgentOptions) -> Result<(), AgentError> {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .map_err(AgentError::Runtime)?;
    let agent = Arc::new(Agent {
        program,
        metrics: Metrics::new(options.interval),
        options,
    });
    let outcome = runtime.block_on(async {
        let address = agent.options.probes;
        let probes = Probes::bind(address, Arc::clone(&agent) as Arc<dyn Probed>)
            .await
            .map_err(|source| AgentError::Listen(address, source))?;
        agent
            .program
            .log(&format!("probes on http://{}", probes.address()));
        tokio::spawn(probes.run());
        let rounds = tokio::task::spawn_blocking({
            let agent = Arc::clone(&agent);
            move || agent.run_rounds()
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
    program: Program,
    options: AgentOptions,
    metrics: Metrics,
}

impl Probed for Agent {
    fn is_ready(&self) -> bool {
        self.metrics.is_up_to_date()
    }

    fn metrics(&self) -> String {
        self.metrics.encode()
    }
}

/// Why a round failed.
#[derive(Debug, thiserror::Error)]
enum RoundError {
    #[error(transparent)]
    Resource(#[from] ResourceError),
    #[error("{0}")]
    Read(String),
}

/// The result of a round that has written its status.
struct FinishedRound {
    client: ResourceClient,
    /// What `/version` answered before the cluster was read.
    version: Option<VersionAnswer>,
    is_upgrading: bool,
    /// The required gaps of the targets that are not reached.
    gaps: Vec<Gap>,
    /// A line for the log.
    line: String,
}

impl Agent {
    fn run_rounds(&self) -> std::convert::Infallible {
        let interval = self.options.interval;
        let (mut last_line, mut retry) = (String::new(), FIRST_RETRY);
        let mut log = |line: String| {
            if line != last_line {
                self.program.log(&line);
                last_line = line;
            }
        };
        let (mut judged_version, mut doubts) = (None, Doubts::default());
        let mut gaps = OpenGaps::default();
        loop {
            let begun = Instant::now();
            match self.run_round(begun, judged_version.as_ref(), &mut doubts) {
                Ok(done) => {
                    log(done.line);
                    (retry, judged_version) = (FIRST_RETRY, done.version);
                    let longest = if done.is_upgrading {
                        interval.min(LONGEST_PAUSE_DURING_UPGRADE)
                    } else {
                        interval
                    };
                    let pause = gaps.record_gaps_and_choose_pause(&done.gaps, begun, longest);
                    wait_for_next_round(&done.client, judged_version.as_ref(), begun, jittered(pause));
                }
                Err(error) => {
                    log(join_messages(chain(&error)));
                    std::thread::sleep(jittered(retry.min(interval)));
                    retry = (retry * 2).min(LONGEST_RETRY);
                }
            }
        }
    }

    /// Checks the cluster and writes the status. The last status was for `judged_version`.
    fn run_round(
        &self,
        begun: Instant,
        judged_version: Option<&VersionAnswer>,
        doubts: &mut Doubts,
    ) -> Result<FinishedRound, RoundError> {
        let now = Timestamp::now();
        let client = ResourceClient::open(&self.options.connect, &self.options.name)?;
        let ClusterSkew {
            metadata,
            spec,
            status,
        } = client.get()?;
        self.metrics.set_targets(&spec.targets);
        let before = status.unwrap_or_default();
        let round = Round {
            generation: metadata.generation.unwrap_or_default(),
            now,
            lifetime: self.metrics.result_lifetime(),
        };
        let version = client.server_version();
        let (judged, failed) = match self.judge_targets(&spec, doubts) {
            Ok(judged) => judged,
            Err(refusal) => {
                let has_changed = judged_version
                    .zip(version.as_ref())
                    .is_some_and(|(then, now)| then != now);
                let since = if self.metrics.is_overdue() {
                    Some("for two intervals")
                } else {
                    has_changed.then_some("since its version changed")
                };
                if let Some(since) = since {
                    let why = format!("the cluster could not be read {since}: {}", refusal.error);
                    client.write_status(&status::status_after_failed_read(round, &spec, &why, &before))?;
                }
                return Err(RoundError::Read(refusal.error));
            }
        };
        self.metrics.set_results(&judged);
        let status = status::status_after_judgement(round, &judged, &before);
        client.write_status(&status)?;
        self.metrics.record_success(begun);
        let verdicts: Vec<_> = status
            .targets
            .iter()
            .map(|target| format!("{} {}", target.target, target.reason))
            .chain(failed)
            .collect();
        let mut reports = judged.iter().filter_map(|judged| judged.outcome.as_ref().ok());
        Ok(FinishedRound {
            client,
            version,
            is_upgrading: reports.any(|report| report.control_plane.oldest != report.control_plane.newest),
            gaps: judged
                .iter()
                .flat_map(JudgedTarget::required_gaps)
                .cloned()
                .collect(),
            line: format!("clusterskew/{}: {}", self.options.name, verdicts.join(", ")),
        })
    }

    /// Judges every target from one reading. Also returns the [`controller_list_failures`] of that reading.
    fn judge_targets(
        &self,
        spec: &ClusterSkewSpec,
        doubts: &mut Doubts,
    ) -> Result<(Vec<JudgedTarget>, Vec<String>), Refusal> {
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
            self.program.parse_question(&query, None)
        };
        let mut read = None;
        let mut judged = Vec::new();
        for target in &spec.targets {
            let outcome = match question(target) {
                Err(refusal) => Err(refusal.error),
                Ok(question) => {
                    let cluster = match read.take() {
                        Some(cluster) => cluster,
                        None => read_cluster(&question, doubts)?,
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
        Ok((judged, read.iter().flat_map(controller_list_failures).collect()))
    }
}

/// Reads the cluster, and reads it again after a new 403, which a kube-apiserver also gives while it starts. The new
/// version of a restarted kube-apiserver starts a round at just that moment, and the verdict would be unknown for a whole
/// interval.
fn read_cluster(question: &Question, doubts: &mut Doubts) -> Result<Snapshot, Refusal> {
    loop {
        let cluster = question.read_cluster()?;
        match doubts.pause_before_retry(&cluster.observed) {
            Some(pause) => std::thread::sleep(pause),
            None => return Ok(cluster),
        }
    }
}

/// Sleeps until `pause` has passed since `round_start`, until the resource has a spec that was not checked yet, or until the
/// server has another version than `judged_version`.
fn wait_for_next_round(
    client: &ResourceClient,
    judged_version: Option<&VersionAnswer>,
    round_start: Instant,
    pause: Duration,
) {
    loop {
        let left = pause.saturating_sub(round_start.elapsed());
        std::thread::sleep(left.min(POLL_INTERVAL));
        // An error is left to the next round, which reports it.
        let is_new = |resource: ClusterSkew| {
            resource.status.map(|status| status.observed_generation) != resource.metadata.generation
        };
        let is_upgraded = || {
            client
                .server_version()
                .is_some_and(|now| Some(&now) != judged_version)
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
