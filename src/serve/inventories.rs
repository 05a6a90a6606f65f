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

use super::answer::Problem;
use super::probes::Metrics;
use super::question::{Program, Question, Refusal};
use super::unseen::controller_list_failures;
use crate::collect::update::Update;
use crate::inventory::observed::{Meta, Observed, count_live_leases, lease_liveness_by_host};
use crate::inventory::read_gap::ReadGap;
use crate::judge::{Snapshot, Updates};

/// The most custom reads that are cached, and that run at a time. A read is custom if its request asks for other labels
/// or another namespace than the server's flags do. Custom reads are never watched.
const MOST_CUSTOM_READS: usize = 3;
/// A cluster that could not be read is not read again for this time.
const PAUSE_AFTER_FAILURE: Duration = Duration::from_secs(5);
/// The watches of a cluster end if nobody has asked for it for this time.
const IDLE_TIMEOUT: Duration = Duration::from_secs(3600);

/// A live cluster as it was at one time.
#[derive(Clone)]
pub(super) struct Inventory {
    /// A number that identifies this state among all states of all clusters.
    pub(super) number: u64,
    pub(super) cluster: Arc<Snapshot>,
    /// The time up to which all changes of the cluster are included.
    pub(super) as_of: Instant,
}

pub(super) struct Inventories {
    program: Arc<Program>,
    metrics: Arc<Metrics>,
    /// One slot for each distinct read, the most recently used first.
    slots: Mutex<VecDeque<Arc<Slot>>>,
    custom_reads: Arc<Semaphore>,
}

/// The cached state of one cluster, shared by all requests that need the same read.
struct Slot {
    program: Arc<Program>,
    metrics: Arc<Metrics>,
    question: Question,
    is_custom: bool,
    state: Mutex<State>,
    changed: Notify,
    /// The failed lists of the last inventory, so that each is logged only once.
    logged: Mutex<Vec<String>>,
}

struct State {
    /// The state that the watches keep up to date; `None` while no watches run.
    watched: Option<Inventory>,
    /// Counts the times that watches were given up, so that their thread notices it.
    watch_number: u64,
    /// The result of the last read that did not use watches.
    read: Option<Inventory>,
    failed: Option<(Instant, Refusal)>,
    is_reading: bool,
    last_requested: Instant,
}

impl Inventories {
    pub(super) fn new(program: Arc<Program>, metrics: Arc<Metrics>) -> Self {
        Self {
            program,
            metrics,
            slots: Mutex::default(),
            custom_reads: Arc::new(Semaphore::new(MOST_CUSTOM_READS)),
        }
    }

    /// The cluster of a request, not older than `max_age`; it is read if there is no such result.
    pub(super) async fn get_or_read(
        &self,
        question: &Question,
        context: Option<&str>,
        max_age: Duration,
        time_limit: Duration,
    ) -> Result<Inventory, Problem> {
        let slot = self.find_or_add_slot(question, context)?;
        let asked = Instant::now();
        loop {
            let changed = slot.changed.notified();
            tokio::pin!(changed);
            changed.as_mut().enable();
            {
                let mut state = slot.state();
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
                    self.start_read(&slot, question.clone(), state.watched.is_some())?;
                    state.is_reading = true;
                }
            }
            if timeout_at((asked + time_limit).into(), changed).await.is_err() {
                return Err(Problem::new(
                    StatusCode::SERVICE_UNAVAILABLE,
                    "the cluster is still being read and was not judged yet",
                ));
            }
        }
    }

    /// Starts to read the cluster on a new thread. The read continues even if the caller who started it has gone.
    fn start_read(
        &self,
        slot: &Arc<Slot>,
        question: Question,
        is_already_watched: bool,
    ) -> Result<(), Problem> {
        let permit = slot
            .is_custom
            .then(|| Arc::clone(&self.custom_reads).try_acquire_owned());
        let permit = permit
            .transpose()
            .map_err(|_| Problem::new(StatusCode::TOO_MANY_REQUESTS, "too many reads are running"))?;
        let slot = Arc::clone(slot);
        std::thread::spawn(move || {
            if slot.is_custom || is_already_watched {
                slot.read_once(&question, permit);
            } else {
                slot.read_and_watch(&question);
            }
        });
        Ok(())
    }

    fn find_or_add_slot(&self, question: &Question, context: Option<&str>) -> Result<Arc<Slot>, Refusal> {
        let mut slots = self.slots.lock().unwrap_or_else(PoisonError::into_inner);
        let found = slots
            .iter()
            .position(|slot| slot.question.needs_same_cluster_data(question));
        let slot = match found.and_then(|index| slots.remove(index)) {
            Some(slot) => slot,
            None => Arc::new(Slot {
                program: Arc::clone(&self.program),
                metrics: Arc::clone(&self.metrics),
                question: question.clone(),
                is_custom: !self
                    .program
                    .parse_question(&[], context)?
                    .needs_same_cluster_data(question),
                state: Mutex::new(State {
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

impl Slot {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn new_inventory(&self, cluster: Snapshot, as_of: Instant) -> Inventory {
        static NUMBER: AtomicU64 = AtomicU64::new(0);
        let failed = controller_list_failures(&cluster);
        let mut logged = self.logged.lock().unwrap_or_else(PoisonError::into_inner);
        for line in failed.iter().filter(|line| !logged.contains(line)) {
            self.program.log(line);
        }
        *logged = failed;
        Inventory {
            number: NUMBER.fetch_add(1, Ordering::Relaxed),
            cluster: Arc::new(cluster),
            as_of,
        }
    }

    fn read_once(&self, question: &Question, permit: Option<OwnedSemaphorePermit>) {
        let begun = Instant::now();
        let outcome = question.read_cluster();
        drop(permit);
        let read = match outcome {
            Ok(cluster) => self.new_inventory(cluster, begun),
            Err(refusal) => return self.finish_read(Err(refusal)),
        };
        let watched = self.state().watched.clone();
        if watched.is_none_or(|watched| has_same_objects(&watched.cluster.observed, &read.cluster.observed)) {
            self.state().read = Some(read);
            return self.finish_read(Ok(()));
        }
        self.metrics.record_cluster_read(true);
        {
            let mut state = self.state();
            state.watch_number += 1;
            (state.watched, state.read) = (None, Some(read));
        }
        self.changed.notify_waiters();
        self.read_and_watch(question);
    }

    /// Reads the cluster and watches it until a watch fails. The next request starts again.
    fn read_and_watch(&self, question: &Question) {
        let mut updates = Updates::of(&question.reading).expect("a server takes no -f");
        let (cluster, as_of) = match updates.first() {
            Ok(first) => first,
            Err(unread) => return self.finish_read(Err(unread.into())),
        };
        let watch_number = {
            let mut state = self.state();
            (state.watched, state.read) = (Some(self.new_inventory(cluster, as_of)), None);
            state.watch_number
        };
        self.finish_read(Ok(()));
        let mut last = None;
        for update in updates {
            let mut state = self.state();
            if state.watch_number != watch_number {
                return;
            }
            match (update, &mut state.watched) {
                (Update::Changed(cluster, as_of), _) => {
                    (state.watched, state.read) = (Some(self.new_inventory(cluster, as_of)), None);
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
            self.metrics.record_success_time();
            if state.last_requested.elapsed() > IDLE_TIMEOUT {
                break;
            }
        }
        let mut state = self.state();
        if state.watch_number == watch_number {
            (state.watched, state.read) = (None, last);
        }
    }

    fn finish_read(&self, outcome: Result<(), Refusal>) {
        self.metrics.record_cluster_read(outcome.is_ok());
        if let Err(refusal) = &outcome {
            self.program
                .log(&format!("the cluster was not read: {}", refusal.error));
        }
        let mut state = self.state();
        state.failed = outcome.err().map(|refusal| (Instant::now(), refusal));
        state.is_reading = false;
        self.changed.notify_waiters();
    }
}

/// Whether two reads have the same objects and versions. Their order, heartbeats and renewals do not count.
fn has_same_objects(one: &Observed, other: &Observed) -> bool {
    fn by_name_without_versions<T: Clone>(
        objects: &[T],
        meta: fn(&mut T) -> &mut Meta,
    ) -> BTreeMap<(Option<String>, String), T> {
        let keyed = objects.iter().cloned().map(|mut object| {
            let meta = meta(&mut object);
            meta.resource_version = None;
            ((meta.namespace.clone(), meta.name.clone()), object)
        });
        keyed.collect()
    }
    let nodes = |read: &Observed| by_name_without_versions(read.nodes.items(), |node| &mut node.meta);
    let pods = |read: &Observed| by_name_without_versions(read.pods.items(), |pod| &mut pod.meta);
    let templates =
        |read: &Observed| Vec::from_iter(read.gaps.iter().filter_map(ReadGap::daemon_set).cloned());
    one.versions == other.versions
        && templates(one) == templates(other)
        && lease_liveness_by_host(one.leases.items()) == lease_liveness_by_host(other.leases.items())
        && count_live_leases(one.leases.items()) == count_live_leases(other.leases.items())
        && nodes(one) == nodes(other)
        && pods(one) == pods(other)
}
