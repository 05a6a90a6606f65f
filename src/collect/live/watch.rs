//! Watches the lists of a cluster, in rounds. A silent watch looks the same as a dead connection, so the server is asked
//! to end each watch after one round; the next round continues from the last resource version.
//!
//! The watch of pods leaves out the workloads that the [selection](super::selection) found to run no component.

use std::time::Duration;

use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout_at};

use super::encoding::{Encoding, PROTOBUF};
use super::pods::pods_api_path;
use super::reader::{ClusterReadRequest, ClusterReader, WatchedList};
use super::request::{RequestSender, RetryCounter, percent_encoded};
use super::resources::{LEASES_PATH, LEASES_QUERY, NODES_PATH};
use super::selection::PodQuery;
use super::store::WatchedObjectStore;
use crate::collect::connect::Connection;
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::event::{Change, EventError, EventReader};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::text::short_escaped_excerpt;

const ROUND_DURATION: Duration = Duration::from_secs(10);
/// If the watch of pods excludes some workloads, the cluster is listed again after this many watch requests of
/// [`ROUND_DURATION`] each.
const SELECTED_ROUNDS: u64 = 30;
/// If a few nodes have pods but no Node object, the cluster is listed again after this many watch requests of
/// [`ROUND_DURATION`] each. The pods of a deleted Node remain for a minute or more, so the mismatch may be temporary.
const UNLISTED_ROUNDS: u64 = 6;
/// After a watch event, further events are collected for this time, so that they are reported as one change.
const DEBOUNCE: Duration = Duration::from_millis(200);

/// Why the objects of a watched cluster are no longer up to date.
#[derive(Clone, Debug, thiserror::Error)]
pub(super) enum WatchError {
    #[error("the watch failed: {0}")]
    Request(#[from] RequestError),
    #[error("the server ended the watch: {}", short_escaped_excerpt(.0))]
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
    /// A watch request has ended: at its timeout with the last resource version, or with an error.
    End(Result<String, WatchError>),
}

pub(super) struct ClusterWatches {
    pub(super) store: WatchedObjectStore,
    /// The time up to which every change in the cluster has been applied to `store`.
    pub(super) as_of: Instant,
    /// How many times the watches of all lists have run to their regular timeout, [`ROUND_DURATION`].
    pub(super) rounds: u64,
    /// The lists whose watch is not running, each with the version to continue from.
    ended: Vec<(WatchedList, String)>,
    round: Option<WatchRound>,
    pods: PodQuery,
}

struct WatchRound {
    begun: Instant,
    messages: Receiver<(WatchedList, WatchMessage)>,
    /// The tasks that run the watches. Dropping them closes the watches.
    _tasks: JoinSet<()>,
}

impl ClusterWatches {
    pub(super) fn new(
        store: WatchedObjectStore,
        resource_versions: Vec<(WatchedList, String)>,
        pods_to_watch: PodQuery,
        listed_at: Instant,
    ) -> Self {
        Self {
            store,
            as_of: listed_at,
            rounds: 0,
            ended: resource_versions,
            round: None,
            pods: pods_to_watch,
        }
    }

    /// Whether it is time to list the whole cluster again, for what watches cannot show: a workload that the watch of pods
    /// excludes may run a Kubernetes component by now, or a proxy may have stopped filtering the lists.
    pub(super) fn must_list_cluster_again(&self) -> bool {
        let rounds = match self.store.does_proxy_filtering_hide_required_data() {
            Some(true) => 1,
            Some(false) => UNLISTED_ROUNDS,
            None if self.pods == PodQuery::All => return false,
            None => SELECTED_ROUNDS,
        };
        self.rounds >= rounds
    }

    /// Waits until an object changes or the current watch requests reach their timeout, and returns whether anything has
    /// changed.
    pub(super) async fn wait_and_tell_if_cluster_changed(
        &mut self,
        connection: &Connection,
        request: &ClusterReadRequest,
        is_credential_expired: impl Fn() -> bool,
    ) -> Result<bool, WatchError> {
        let mut round = self
            .round
            .take()
            .unwrap_or_else(|| self.start_watch_requests(connection));
        let mut due = None;
        while due.is_none_or(|due| Instant::now() < due) {
            // The requests have time limits of their own, so without a change this only repeats the loop.
            let until = due.unwrap_or_else(|| Instant::now() + ROUND_DURATION);
            match timeout_at(until, round.messages.recv()).await {
                Err(_) => {}
                Ok(Some((list, WatchMessage::Change(change)))) => {
                    if self
                        .store
                        .try_apply_and_tell_if_report_may_change(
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
                    let is_changed = self
                        .reread_unwatched_and_tell_if_changed(connection, request)
                        .await?;
                    (self.as_of, self.rounds) = (as_of, self.rounds + 1);
                    return Ok(is_changed || due.is_some());
                }
            }
        }
        self.round = Some(round);
        Ok(true)
    }

    fn start_watch_requests(&mut self, connection: &Connection) -> WatchRound {
        let (sender, messages) = channel(1);
        let mut tasks = JoinSet::new();
        for (list, version) in std::mem::take(&mut self.ended) {
            let (requests, sender) = (
                RequestSender::with_timeout(connection, ROUND_DURATION * 2),
                sender.clone(),
            );
            let path = self.list_path_ending_in_query_separator(list);
            tasks.spawn(async move {
                let end =
                    watch_until_timeout_and_get_last_version(&requests, &path, (list, version), &sender)
                        .await;
                let _ = sender.send((list, WatchMessage::End(end))).await;
            });
        }
        WatchRound {
            begun: Instant::now(),
            messages,
            _tasks: tasks,
        }
    }

    /// Polls the data that has no watch, such as `/version`, and returns whether it has changed. Also lists one object to
    /// check that the watches are up to date, because they are served from the kube-apiserver's cache and continue without
    /// etcd.
    async fn reread_unwatched_and_tell_if_changed(
        &mut self,
        connection: &Connection,
        request: &ClusterReadRequest,
    ) -> Result<bool, WatchError> {
        let reader = ClusterReader::new(
            connection,
            RequestSender::with_timeout(connection, ROUND_DURATION),
            request,
        );
        let list = if reader.hosted.is_some() {
            WatchedList::Pods
        } else {
            WatchedList::Leases
        };
        let path = format!("{}limit=1", self.list_path_ending_in_query_separator(list));
        let (listed, version, outside, budgets) = tokio::join!(
            reader.requests.get_small_json(&path),
            reader.read_server_version(),
            reader.read_component_pods_outside_kube_system(),
            reader.read_disruption_budgets()
        );
        listed?;
        let mut observed = self.store.copy_of_watched_lists_only();
        reader
            .read_unwatched_data_into(version, outside, budgets, &mut observed)
            .await;
        if self.store.is_daemon_set_list_newly_incomplete(&observed) {
            return Err(WatchError::DaemonSets);
        }
        Ok(self.store.replace_all_and_tell_if_changed(observed))
    }

    /// The request path of a list with its selector. It ends in `?` or `&`, so that more parameters can be appended.
    fn list_path_ending_in_query_separator(&self, list: WatchedList) -> String {
        let namespace = self.store.hosted_control_plane_namespace();
        match list {
            WatchedList::Nodes => format!("{NODES_PATH}?"),
            WatchedList::Pods if self.pods != PodQuery::All => {
                format!(
                    "{}?{}&",
                    pods_api_path(COMPONENT_NAMESPACE),
                    self.pods.url_parameters()
                )
            }
            WatchedList::Pods => format!("{}?", pods_api_path(namespace.unwrap_or(COMPONENT_NAMESPACE))),
            WatchedList::Leases => format!("{LEASES_PATH}?{LEASES_QUERY}&"),
        }
    }
}

/// Sends one watch request, forwards its events until the server ends it after [`ROUND_DURATION`], and returns the last
/// resource version.
async fn watch_until_timeout_and_get_last_version(
    requests: &RequestSender,
    path: &str,
    (list, mut resource_version): (WatchedList, String),
    sender: &Sender<(WatchedList, WatchMessage)>,
) -> Result<String, WatchError> {
    let (seconds, from) = (ROUND_DURATION.as_secs(), percent_encoded(&resource_version));
    let path =
        format!("{path}watch=true&allowWatchBookmarks=true&timeoutSeconds={seconds}&resourceVersion={from}");
    let begun = Instant::now();
    let mut answer = requests
        .get_with_retries(&path, PROTOBUF, &mut RetryCounter::default())
        .await?;
    let mut events = EventReader::new(answer.encoding == Encoding::Protobuf);
    let failed = |error| match error {
        EventError::Ended(why) => WatchError::Ended(
            requests
                .console
                .mask_credentials(why.as_deref().unwrap_or("no reason given")),
        ),
        EventError::Invalid => WatchError::Invalid,
    };
    while let Some(chunk) = answer.next_chunk().await? {
        events.push(&chunk);
        while let Some(event) = events.event().map_err(failed)? {
            resource_version = event.version;
            let _ = sender.send((list, WatchMessage::Change(event.change))).await;
        }
    }
    match (events.is_empty(), begun.elapsed() >= ROUND_DURATION * 9 / 10) {
        (true, true) => Ok(resource_version),
        // A proxy that answers every watch with an empty body must not look like a cluster without changes.
        (true, false) => Err(WatchError::Closed),
        (false, _) => Err(WatchError::Invalid),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::collect::live::other_pods::NonComponentPods;
    use crate::inventory::observed::{Listing, Observed};

    #[test]
    fn a_selection_of_pods_is_made_again_after_five_minutes() {
        let must_list_cluster_again = |pods, seconds| {
            let mut watches = ClusterWatches::new(
                WatchedObjectStore::new(
                    Observed {
                        pods: Listing::whole(Vec::new()),
                        ..Observed::default()
                    },
                    NonComponentPods::default(),
                ),
                Vec::new(),
                pods,
                Instant::now(),
            );
            watches.rounds = seconds / ROUND_DURATION.as_secs();
            watches.must_list_cluster_again()
        };
        let some = || PodQuery::Labelled("app!=net".to_owned());
        assert!(!must_list_cluster_again(some(), 299) && must_list_cluster_again(some(), 300));
        assert!(!must_list_cluster_again(PodQuery::All, 300));
    }
}
