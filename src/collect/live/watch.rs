//! Watches the lists of a cluster, in rounds. A silent watch looks the same as a dead connection, so the server is asked
//! to end each watch after one round; the next round continues from the last resource version.
//!
//! The watch of pods leaves out the workloads that the [selection](super::selection) found to run no component.

use std::time::Duration;

use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout_at};

use super::encoding::{Encoding, PROTOBUF};
use super::pods::pods_path;
use super::reader::{ClusterReader, List, LiveRequest};
use super::request::{Requests, Tries, percent_encoded};
use super::resources::{LEASES_PATH, LEASES_QUERY, NODES_PATH};
use super::selection::Query;
use super::store::Store;
use crate::collect::connect::Connection;
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::event::{Change, EventError, EventReader};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::text::excerpt;

const ROUND_DURATION: Duration = Duration::from_secs(10);
/// After this many rounds of watching only a selection of pods, the cluster is listed again.
const SELECTED_ROUNDS: u64 = 30;
/// The number of watch rounds after which a cluster is listed again if a few nodes have pods but are not listed. Pods
/// outlive a deleted Node by a minute or more.
const UNLISTED_ROUNDS: u64 = 6;
/// Changes within this time are reported together.
const DEBOUNCE: Duration = Duration::from_millis(200);

/// Why the objects of a watched cluster are no longer up to date.
#[derive(Clone, Debug, thiserror::Error)]
pub(super) enum WatchError {
    #[error("the watch failed: {0}")]
    Request(#[from] RequestError),
    #[error("the server ended the watch: {}", excerpt(.0))]
    Ended(String),
    #[error("the watch was closed early")]
    Closed,
    #[error("the server's answer is not a watch")]
    Invalid,
    #[error("a changed object cannot be read")]
    Unreadable,
    /// The DaemonSets could be listed before, and now cannot. A new read of the cluster decides whether that is
    /// temporary.
    #[error("the DaemonSets can no longer be read")]
    DaemonSets,
}

enum WatchMessage {
    Change(Change),
    /// The end of a round, with the last resource version.
    End(Result<String, WatchError>),
}

pub(super) struct Watches {
    pub(super) store: Store,
    /// The store contains every change up to this time.
    pub(super) as_of: Instant,
    /// How many rounds were completed.
    pub(super) rounds: u64,
    /// The lists whose watch is not running, each with the version to continue from.
    ended: Vec<(List, String)>,
    round: Option<WatchRound>,
    pods: Query,
}

struct WatchRound {
    begun: Instant,
    messages: Receiver<(List, WatchMessage)>,
    /// The tasks that run the watches. Dropping them closes the watches.
    _tasks: JoinSet<()>,
}

impl Watches {
    pub(super) fn new(store: Store, versions: Vec<(List, String)>, pods: Query, as_of: Instant) -> Self {
        Self {
            store,
            as_of,
            rounds: 0,
            ended: versions,
            round: None,
            pods,
        }
    }

    /// Whether the cluster must be listed again: a workload that is left out may run a component by now, and no event
    /// shows that a proxy has stopped filtering.
    pub(super) fn must_list_cluster_again(&self) -> bool {
        let rounds = match self.store.is_gap_for_filtered_lists_required() {
            Some(true) => 1,
            Some(false) => UNLISTED_ROUNDS,
            None if self.pods == Query::All => return false,
            None => SELECTED_ROUNDS,
        };
        self.rounds >= rounds
    }

    /// Waits for a change or the end of a round, and returns whether anything has changed.
    pub(super) async fn wait_for_change(
        &mut self,
        connection: &Connection,
        request: &LiveRequest,
        is_credential_expired: impl Fn() -> bool,
    ) -> Result<bool, WatchError> {
        let mut round = self.round.take().unwrap_or_else(|| self.start_round(connection));
        let mut due = None;
        while due.is_none_or(|due| Instant::now() < due) {
            // The requests have time limits of their own, so without a change this only repeats the loop.
            let until = due.unwrap_or_else(|| Instant::now() + ROUND_DURATION);
            match timeout_at(until, round.messages.recv()).await {
                Err(_) => {}
                Ok(Some((list, WatchMessage::Change(change)))) => {
                    if self
                        .store
                        .apply_change_and_tell_if_relevant(
                            list,
                            change,
                            &request.wanted,
                            connection.limits.cap,
                        )
                        .ok_or(WatchError::Unreadable)?
                    {
                        due.get_or_insert_with(|| Instant::now() + DEBOUNCE);
                    }
                }
                Ok(Some((list, WatchMessage::End(version)))) => self.ended.push((list, version?)),
                // The next request would be refused, so the caller renews the credential and lists again.
                Ok(None) if is_credential_expired() => return Ok(due.is_some()),
                Ok(None) => {
                    let as_of = Instant::now().min(round.begun + ROUND_DURATION);
                    let is_changed = self.reread_unwatched_data(connection, request).await?;
                    (self.as_of, self.rounds) = (as_of, self.rounds + 1);
                    return Ok(is_changed || due.is_some());
                }
            }
        }
        self.round = Some(round);
        Ok(true)
    }

    fn start_round(&mut self, connection: &Connection) -> WatchRound {
        let (sender, messages) = channel(1);
        let mut tasks = JoinSet::new();
        for (list, version) in std::mem::take(&mut self.ended) {
            let (requests, sender) = (
                Requests::with_timeout(connection, ROUND_DURATION * 2),
                sender.clone(),
            );
            let path = self.list_path(list);
            tasks.spawn(async move {
                let end = watch_for_one_round(&requests, &path, (list, version), &sender).await;
                let _ = sender.send((list, WatchMessage::End(end))).await;
            });
        }
        WatchRound {
            begun: Instant::now(),
            messages,
            _tasks: tasks,
        }
    }

    /// Reads again the data that is not watched, and returns whether it has changed. A watch is served from the
    /// apiserver's cache and continues without etcd, so a list of one object checks that the cache is up to date.
    async fn reread_unwatched_data(
        &mut self,
        connection: &Connection,
        request: &LiveRequest,
    ) -> Result<bool, WatchError> {
        let reader = ClusterReader::new(
            connection,
            Requests::with_timeout(connection, ROUND_DURATION),
            request,
        );
        let list = if reader.hosted.is_some() {
            List::Pods
        } else {
            List::Leases
        };
        let path = format!("{}limit=1", self.list_path(list));
        let (listed, version, outside) = tokio::join!(
            reader.requests.get_small_json(&path),
            reader.read_version(),
            reader.read_pods_outside_kube_system()
        );
        listed?;
        let mut observed = self.store.watched_objects();
        reader
            .read_unwatched_data_into(version, outside, &mut observed)
            .await;
        if self.store.is_daemon_set_list_newly_incomplete(&observed) {
            return Err(WatchError::DaemonSets);
        }
        Ok(self.store.replace_all_and_tell_if_changed(observed))
    }

    /// The path of a list, ready for more parameters.
    fn list_path(&self, list: List) -> String {
        let namespace = self.store.hosted_namespace();
        match list {
            List::Nodes => format!("{NODES_PATH}?"),
            List::Pods if self.pods != Query::All => {
                format!(
                    "{}?{}&",
                    pods_path(COMPONENT_NAMESPACE),
                    self.pods.url_parameters()
                )
            }
            List::Pods => format!("{}?", pods_path(namespace.unwrap_or(COMPONENT_NAMESPACE))),
            List::Leases => format!("{LEASES_PATH}?{LEASES_QUERY}&"),
        }
    }
}

/// Watches a list for one round, and returns the last resource version.
async fn watch_for_one_round(
    requests: &Requests,
    path: &str,
    (list, mut version): (List, String),
    sender: &Sender<(List, WatchMessage)>,
) -> Result<String, WatchError> {
    let (seconds, from) = (ROUND_DURATION.as_secs(), percent_encoded(&version));
    let path =
        format!("{path}watch=true&allowWatchBookmarks=true&timeoutSeconds={seconds}&resourceVersion={from}");
    let begun = Instant::now();
    let mut answer = requests
        .get_with_retries(&path, PROTOBUF, &mut Tries::default())
        .await?;
    let mut events = EventReader::new(answer.encoding == Encoding::Protobuf);
    let failed = |error| match error {
        EventError::Ended(why) => {
            WatchError::Ended(requests.console.mask(why.as_deref().unwrap_or("no reason given")))
        }
        EventError::Invalid => WatchError::Invalid,
    };
    while let Some(chunk) = answer.next_chunk().await? {
        events.push(&chunk);
        while let Some(event) = events.event().map_err(failed)? {
            version = event.version;
            let _ = sender.send((list, WatchMessage::Change(event.change))).await;
        }
    }
    match (events.is_empty(), begun.elapsed() >= ROUND_DURATION * 9 / 10) {
        (true, true) => Ok(version),
        // A proxy that answers every watch with an empty body must not look like a cluster without changes.
        (true, false) => Err(WatchError::Closed),
        (false, _) => Err(WatchError::Invalid),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::collect::live::other_pods::OtherPods;
    use crate::inventory::observed::{Listing, Observed};

    #[test]
    fn a_selection_of_pods_is_made_again_after_five_minutes() {
        let must_list_cluster_again = |pods, seconds| {
            let mut watches = Watches::new(
                Store::new(
                    Observed {
                        pods: Listing::whole(Vec::new()),
                        ..Observed::default()
                    },
                    OtherPods::default(),
                ),
                Vec::new(),
                pods,
                Instant::now(),
            );
            watches.rounds = seconds / ROUND_DURATION.as_secs();
            watches.must_list_cluster_again()
        };
        let some = || Query::Labelled("app!=net".to_owned());
        assert!(!must_list_cluster_again(some(), 299) && must_list_cluster_again(some(), 300));
        assert!(!must_list_cluster_again(Query::All, 300));
    }
}
