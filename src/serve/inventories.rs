//! Shares live clusters between callers. The first request reads a cluster, and watches keep it up to date from then on.
//! Without watches, callers at the same time wait for one read, and later ones get its result until it is too old.
//!
//! A watch of a large kube-system leaves out workloads that ran no component, and can miss one that starts to. So a
//! later read that differs from the watched state replaces it, and the watches start again.

use std::collections::{BTreeMap, VecDeque};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use axum::http::StatusCode;
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout_at;

use super::answer::HttpProblem;
use super::probes::ServerMetrics;
use super::question::{CliCallbacks, ReportFailure, ReportRequest};
use super::unseen::log_lines_for_failed_k0s_lists;
use crate::collect::update::Update;
use crate::inventory::observed::{Meta, Observed, count_live_leases, lease_liveness_by_host};
use crate::inventory::read_gap::ReadGap;
use crate::judge::{ClusterUpdates, Snapshot};

/// The most cache entries, and concurrent reads, for requests that need other labels or another namespace than the
/// server's own flags do. Such entries are never kept up to date by watches.
const MOST_CUSTOM_READS: usize = 3;
/// A cluster that could not be read is not read again for this time.
const PAUSE_AFTER_FAILURE: Duration = Duration::from_secs(5);
/// The watches of a cluster end if nobody has asked for it for this time.
const IDLE_TIMEOUT: Duration = Duration::from_secs(3600);

/// A snapshot of a live cluster in the server's cache, with the time at which it was up to date.
#[derive(Clone)]
pub(super) struct CachedSnapshot {
    /// A serial number that is unique among the snapshots of all clusters. Cached responses are keyed by it.
    pub(super) number: u64,
    pub(super) cluster: Arc<Snapshot>,
    /// The time at which the snapshot is known to have been up to date: it includes every earlier change of the cluster.
    pub(super) as_of: Instant,
}

pub(super) struct ClusterCache {
    program: Arc<CliCallbacks>,
    metrics: Arc<ServerMetrics>,
    /// One cache entry for each combination of kubeconfig context and requested data, the most recently used first.
    slots: Mutex<VecDeque<Arc<ClusterCacheEntry>>>,
    custom_reads: Arc<Semaphore>,
}

/// The cached state of one cluster, shared by all requests that need the same data from it.
struct ClusterCacheEntry {
    program: Arc<CliCallbacks>,
    metrics: Arc<ServerMetrics>,
    question: ReportRequest,
    is_custom: bool,
    state: Mutex<CacheEntryState>,
    changed: Notify,
    /// The log lines about unreadable lists of k0s controllers in the latest snapshot, kept so that each is logged only
    /// once.
    logged: Mutex<Vec<String>>,
}

struct CacheEntryState {
    /// The snapshot of the cluster that watches keep up to date; `None` while no watches run.
    watched: Option<CachedSnapshot>,
    /// Increased when the running watches are abandoned. Their thread sees the changed number and ends.
    watch_number: u64,
    /// The snapshot from the last one-time read of the cluster, which no watch updates.
    read: Option<CachedSnapshot>,
    failed: Option<(Instant, ReportFailure)>,
    is_reading: bool,
    last_requested: Instant,
}

impl ClusterCache {
    pub(super) fn new(program: Arc<CliCallbacks>, metrics: Arc<ServerMetrics>) -> Self {
        Self {
            program,
            metrics,
            slots: Mutex::default(),
            custom_reads: Arc::new(Semaphore::new(MOST_CUSTOM_READS)),
        }
    }

    /// A snapshot of the cluster that a request selects: from the cache if it is not older than `max_age`, else newly read
    /// within `max_wait_for_read`.
    pub(super) async fn get_cached_or_read_cluster(
        &self,
        question: &ReportRequest,
        kube_context: Option<&str>,
        max_age: Duration,
        max_wait_for_read: Duration,
    ) -> Result<CachedSnapshot, HttpProblem> {
        let slot = self.find_or_add_entry(question, kube_context)?;
        let asked = Instant::now();
        loop {
            let changed = slot.changed.notified();
            tokio::pin!(changed);
            changed.as_mut().enable();
            {
                let mut state = slot.lock_state();
                state.last_requested = asked;
                let mut known = state.watched.iter().chain(&state.read);
                if let Some(fresh) = known.find(|it| it.as_of >= asked || it.as_of.elapsed() <= max_age) {
                    return Ok(fresh.clone());
                }
                if let Some((at, refusal)) = &state.failed
                    && (*at >= asked || at.elapsed() < PAUSE_AFTER_FAILURE)
                {
                    return Err(refusal.clone().into());
                }
                if !state.is_reading {
                    self.spawn_cluster_read(&slot, question.clone(), state.watched.is_some())?;
                    state.is_reading = true;
                }
            }
            if timeout_at((asked + max_wait_for_read).into(), changed)
                .await
                .is_err()
            {
                return Err(HttpProblem::new(
                    StatusCode::SERVICE_UNAVAILABLE,
                    "the cluster is still being read and was not judged yet",
                ));
            }
        }
    }

    /// Starts to read the cluster on a new thread. The read continues even if the caller who started it has gone.
    fn spawn_cluster_read(
        &self,
        cache_entry: &Arc<ClusterCacheEntry>,
        question: ReportRequest,
        are_watches_running: bool,
    ) -> Result<(), HttpProblem> {
        let permit = cache_entry
            .is_custom
            .then(|| Arc::clone(&self.custom_reads).try_acquire_owned());
        let permit = permit
            .transpose()
            .map_err(|_| HttpProblem::new(StatusCode::TOO_MANY_REQUESTS, "too many reads are running"))?;
        let slot = Arc::clone(cache_entry);
        std::thread::spawn(move || {
            if slot.is_custom || are_watches_running {
                slot.read_cluster_into_cache(&question, permit);
            } else {
                slot.read_and_watch_cluster(&question);
            }
        });
        Ok(())
    }

    fn find_or_add_entry(
        &self,
        question: &ReportRequest,
        kube_context: Option<&str>,
    ) -> Result<Arc<ClusterCacheEntry>, ReportFailure> {
        let mut slots = self.slots.lock().unwrap_or_else(PoisonError::into_inner);
        let found = slots
            .iter()
            .position(|slot| slot.question.needs_same_cluster_data(question));
        let slot = match found.and_then(|index| slots.remove(index)) {
            Some(slot) => slot,
            None => Arc::new(ClusterCacheEntry {
                program: Arc::clone(&self.program),
                metrics: Arc::clone(&self.metrics),
                question: question.clone(),
                is_custom: !self
                    .program
                    .parse_report_request(&[], kube_context)?
                    .needs_same_cluster_data(question),
                state: Mutex::new(CacheEntryState {
                    watched: None,
                    watch_number: 0,
                    read: None,
                    failed: None,
                    is_reading: false,
                    last_requested: Instant::now(),
                }),
                changed: Notify::new(),
                logged: Mutex::default(),
            }),
        };
        slots.push_front(Arc::clone(&slot));
        let mut custom = 0;
        slots.retain(|slot| {
            custom += usize::from(slot.is_custom);
            !slot.is_custom || custom <= MOST_CUSTOM_READS
        });
        Ok(slot)
    }
}

impl ClusterCacheEntry {
    fn lock_state(&self) -> MutexGuard<'_, CacheEntryState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn log_k0s_failures_and_number_snapshot(&self, cluster: Snapshot, as_of: Instant) -> CachedSnapshot {
        static NUMBER: AtomicU64 = AtomicU64::new(0);
        let failed = log_lines_for_failed_k0s_lists(&cluster);
        let mut logged = self.logged.lock().unwrap_or_else(PoisonError::into_inner);
        for line in failed.iter().filter(|line| !logged.contains(line)) {
            self.program.log(line);
        }
        *logged = failed;
        CachedSnapshot {
            number: NUMBER.fetch_add(1, Ordering::Relaxed),
            cluster: Arc::new(cluster),
            as_of,
        }
    }

    fn read_cluster_into_cache(
        &self,
        question: &ReportRequest,
        concurrent_read_permit: Option<OwnedSemaphorePermit>,
    ) {
        let begun = Instant::now();
        let outcome = question.read_cluster();
        drop(concurrent_read_permit);
        let read = match outcome {
            Ok(cluster) => self.log_k0s_failures_and_number_snapshot(cluster, begun),
            Err(refusal) => return self.record_read_outcome_and_wake_waiters(Err(refusal)),
        };
        let watched = self.lock_state().watched.clone();
        if watched.is_none_or(|watched| has_same_objects(&watched.cluster.observed, &read.cluster.observed)) {
            self.lock_state().read = Some(read);
            return self.record_read_outcome_and_wake_waiters(Ok(()));
        }
        self.metrics.record_cluster_read(true);
        {
            let mut state = self.lock_state();
            state.watch_number += 1;
            (state.watched, state.read) = (None, Some(read));
        }
        self.changed.notify_waiters();
        self.read_and_watch_cluster(question);
    }

    /// Reads the cluster into this cache entry, and keeps it up to date until a watch fails or nobody asks for it any
    /// more. The next request then starts a new read.
    fn read_and_watch_cluster(&self, question: &ReportRequest) {
        let mut updates = ClusterUpdates::for_live_cluster(&question.reading).expect("a server takes no -f");
        let (cluster, as_of) = match updates.first_snapshot_and_start_time() {
            Ok(first) => first,
            Err(unread) => return self.record_read_outcome_and_wake_waiters(Err(unread.into())),
        };
        let watch_number = {
            let mut state = self.lock_state();
            (state.watched, state.read) = (
                Some(self.log_k0s_failures_and_number_snapshot(cluster, as_of)),
                None,
            );
            state.watch_number
        };
        self.record_read_outcome_and_wake_waiters(Ok(()));
        let mut last = None;
        for update in updates {
            let mut state = self.lock_state();
            if state.watch_number != watch_number {
                return;
            }
            match (update, &mut state.watched) {
                (Update::Changed(cluster, as_of), _) => {
                    (state.watched, state.read) = (
                        Some(self.log_k0s_failures_and_number_snapshot(cluster, as_of)),
                        None,
                    );
                }
                (Update::Unchanged(as_of), Some(watched)) => watched.as_of = as_of,
                (Update::Unchanged(_), None) => {}
                (Update::Polling(why), watched) => {
                    self.program
                        .log(&format!("the cluster is read on request, without watches: {why}"));
                    last.clone_from(watched);
                    break;
                }
                (Update::Stale(why), _) => {
                    self.program
                        .log(&format!("the cluster is read again on the next request: {why}"));
                    break;
                }
            }
            self.metrics.set_last_successful_read_to_now();
            if state.last_requested.elapsed() > IDLE_TIMEOUT {
                break;
            }
        }
        let mut state = self.lock_state();
        if state.watch_number == watch_number {
            (state.watched, state.read) = (None, last);
        }
    }

    fn record_read_outcome_and_wake_waiters(&self, outcome: Result<(), ReportFailure>) {
        self.metrics.record_cluster_read(outcome.is_ok());
        if let Err(refusal) = &outcome {
            self.program
                .log(&format!("the cluster was not read: {}", refusal.error));
        }
        let mut state = self.lock_state();
        state.failed = outcome.err().map(|refusal| (Instant::now(), refusal));
        state.is_reading = false;
        self.changed.notify_waiters();
    }
}

/// Whether two reads of a cluster have the same nodes, pods, live kube-apiservers and server versions. The order of
/// objects, node heartbeats and Lease renewals do not count.
fn has_same_objects(one: &Observed, other: &Observed) -> bool {
    fn by_name_without_resource_versions<T: Clone>(
        objects: &[T],
        metadata_of: fn(&mut T) -> &mut Meta,
    ) -> BTreeMap<(Option<String>, String), T> {
        let keyed = objects.iter().cloned().map(|mut object| {
            let meta = metadata_of(&mut object);
            meta.resource_version = None;
            ((meta.namespace.clone(), meta.name.clone()), object)
        });
        keyed.collect()
    }
    let nodes =
        |read: &Observed| by_name_without_resource_versions(read.nodes.items(), |node| &mut node.meta);
    let pods = |read: &Observed| by_name_without_resource_versions(read.pods.items(), |pod| &mut pod.meta);
    let templates = |read: &Observed| {
        Vec::from_iter(
            read.gaps
                .iter()
                .filter_map(ReadGap::daemon_set_with_unread_pods)
                .cloned(),
        )
    };
    one.versions == other.versions
        && templates(one) == templates(other)
        && lease_liveness_by_host(one.leases.items()) == lease_liveness_by_host(other.leases.items())
        && count_live_leases(one.leases.items()) == count_live_leases(other.leases.items())
        && nodes(one) == nodes(other)
        && pods(one) == pods(other)
}
