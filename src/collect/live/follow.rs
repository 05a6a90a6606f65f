//! Follows a live cluster: lists it, watches the lists, and lists again after a watch has failed. A cluster that cannot
//! be watched is listed repeatedly.

use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::Timestamp;

use super::doubts::{FIRST_PAUSE, FIRST_READ_RETRY_PAUSE, ReadFailureHistory};
use super::reader::{ClusterReadRequest, LiveSource, read_cluster_once};
use super::store::WatchedObjectStore;
use super::watch::{ClusterWatches, WatchError};
use crate::collect::connect::{
    ApiServerEndpoint, ConnectError, ConnectErrorKind, ConnectOptions, Connection, Console,
};
use crate::collect::masking::SecretMasker;
use crate::collect::update::Update;
use crate::inventory::observed::Observed;

/// The longest backoff before the cluster is read again after a failure.
const LONGEST_PAUSE: Duration = Duration::from_secs(16);
/// The shortest pause between two reads of a cluster that is polled. The pause is ten times as long as the last read
/// took, up to [`LONGEST_POLL_PAUSE`].
const SHORTEST_POLL_PAUSE: Duration = Duration::from_secs(3);
const LONGEST_POLL_PAUSE: Duration = Duration::from_secs(60);
/// After more than this many watches in a row have failed soon after their start, the cluster is polled instead.
const WATCH_TRIES: u32 = 3;
/// How long a cluster is polled before a watch is tried again.
const WATCH_RETRY_PAUSE: Duration = Duration::from_secs(300);

type ClusterUpdate = Update<(Observed, LiveSource)>;

pub(crate) struct ClusterFollower {
    pub(crate) options: ConnectOptions,
    request: ClusterReadRequest,
    /// How long the last call of [`wait_for_next_update`](Self::wait_for_next_update) spent on connecting, including
    /// any login by a credential plugin. Nothing was watched meanwhile.
    pub(crate) login: Duration,
    console: Arc<Console>,
    state: FollowState,
    connection: Option<Connection>,
    endpoint: Option<ApiServerEndpoint>,
    /// The kubeconfig context, API server and flags of the first connection to the cluster. They are kept when it
    /// reconnects.
    source: Option<LiveSource>,
    /// The current pause before the cluster is read again, which doubles with each failure; zero after a success.
    backoff: Duration,
    failed_watches: u32,
    next_watch_attempt: Instant,
    is_polling: bool,
    poll_pause: Duration,
    doubts: ReadFailureHistory,
    /// When the credential has to be renewed.
    expires: Option<Timestamp>,
}

enum FollowState {
    /// The next step is to read the whole cluster, after this pause.
    List(Duration),
    Watch(Box<ClusterWatches>),
    /// The last read cannot be continued by watches, because a list is incomplete or has no resource version. The next
    /// update reports the switch to polling.
    Incomplete,
}

impl ClusterFollower {
    /// Prepares to watch a cluster for changes. It is not contacted before the first
    /// [`wait_for_next_update`](Self::wait_for_next_update).
    pub(crate) fn new(options: ConnectOptions, request: ClusterReadRequest, console: Console) -> Self {
        Self {
            options,
            request,
            login: Duration::ZERO,
            console: Arc::new(console),
            state: FollowState::List(Duration::ZERO),
            connection: None,
            endpoint: None,
            source: None,
            backoff: Duration::ZERO,
            failed_watches: 0,
            next_watch_attempt: Instant::now(),
            is_polling: false,
            poll_pause: SHORTEST_POLL_PAUSE,
            doubts: ReadFailureHistory::default(),
            expires: None,
        }
    }

    /// Blocks until there is news about the cluster; the first update is always [`Update::Changed`]. An error means that
    /// nothing could be read, and the next call tries again after a pause.
    pub(crate) fn wait_for_next_update(&mut self) -> Result<ClusterUpdate, ConnectError> {
        self.login = Duration::ZERO;
        if is_past(self.expires) && matches!(self.state, FollowState::Watch(_)) {
            self.state = FollowState::List(Duration::ZERO);
        }
        match std::mem::replace(&mut self.state, FollowState::List(self.poll_pause)) {
            FollowState::Watch(watches) => Ok(self.wait_for_watch_update(watches)),
            FollowState::Incomplete => {
                Ok(self.switch_to_polling("a list is incomplete or has no resource version".to_owned()))
            }
            FollowState::List(pause) => {
                std::thread::sleep(pause);
                self.read_whole_cluster().inspect_err(|error| {
                    self.schedule_reread_with_backoff();
                    self.doubts.forget_temporary_failures();
                    if matches!(
                        error.kind(),
                        ConnectErrorKind::Unauthorized | ConnectErrorKind::Config
                    ) {
                        self.options.shared.clear_cached_credentials();
                    }
                })
            }
        }
    }

    /// A masker for all credentials that were used so far.
    pub(crate) fn credential_masker(&self) -> SecretMasker {
        self.console.credential_masker()
    }

    /// The name of the cluster in the kubeconfig, while there is a connection.
    pub(crate) fn cluster_name_in_kubeconfig(&self) -> Option<String> {
        self.connection.as_ref()?.cluster_entry.clone()
    }

    /// Stops using the terminal, for messages and for the prompts of credential plugins.
    pub(crate) fn stop_messages_and_prompts(&mut self) {
        self.console.discard_further_output();
        self.options.shared.forbid_credential_prompts();
    }

    /// Reads the whole cluster. A failure drops the connection, so that the next attempt reads tokens and certificates
    /// again.
    fn read_whole_cluster(&mut self) -> Result<ClusterUpdate, ConnectError> {
        if is_past(self.expires) {
            self.options.shared.clear_cached_credentials();
            self.connection = None;
        }
        let connection = match self.connection.take() {
            Some(connection) => connection,
            None => self.connect()?,
        };
        let source = self
            .source
            .get_or_insert_with(|| LiveSource::from_connection(&connection, false));
        // `kubectl config use-context` in another terminal must not change which cluster is followed.
        self.options.context.clone_from(&source.context);
        let begun = Instant::now();
        let read = read_cluster_once(&connection, &self.request, connection.limits.run)?;
        if let Some(doubt) = self.doubts.reason_to_read_again(&read.observed) {
            if self.doubts.is_before_first_accepted_read() {
                self.connection = Some(connection);
                std::thread::sleep(FIRST_READ_RETRY_PAUSE);
                return self.read_whole_cluster();
            }
            if doubt.is_unauthorized {
                self.options.shared.clear_cached_credentials();
            }
            self.schedule_reread_with_backoff();
            return Ok(Update::Stale(self.console.mask_credentials(&doubt.why)));
        }
        source.api_server = connection.api_server();
        source.nodes_out_of_reach = read.nodes_out_of_reach;
        self.connection = Some(connection);
        self.backoff = Duration::ZERO;
        self.poll_pause = (begun.elapsed() * 10).clamp(SHORTEST_POLL_PAUSE, LONGEST_POLL_PAUSE);
        self.state = match read.versions {
            Some(versions) if begun >= self.next_watch_attempt => {
                self.is_polling = false;
                FollowState::Watch(Box::new(ClusterWatches::new(
                    WatchedObjectStore::new(read.observed.clone(), read.other_pods),
                    versions,
                    read.watched_pods,
                    begun.into(),
                )))
            }
            None if !self.is_polling => FollowState::Incomplete,
            _ => FollowState::List(self.poll_pause),
        };
        Ok(Update::Changed((read.observed, source.clone()), begun))
    }

    fn connect(&mut self) -> Result<Connection, ConnectError> {
        self.expires = None;
        let begun = Instant::now();
        let connection = Connection::open_unless_endpoint_changed(
            &self.options,
            Arc::clone(&self.console),
            &mut self.endpoint,
        )?;
        self.login += begun.elapsed();
        // If the plugin gives a credential that has expired already, running it again would not help.
        self.expires = connection.expires.filter(|_| !is_past(connection.expires));
        Ok(connection)
    }

    fn wait_for_watch_update(&mut self, mut watches: Box<ClusterWatches>) -> ClusterUpdate {
        let (connection, source) =
            (self.connection.as_ref().zip(self.source.clone())).expect("a list precedes a watch");
        let outcome = connection
            .runtime
            .block_on(
                watches.wait_and_tell_if_cluster_changed(connection, &self.request, || is_past(self.expires)),
            );
        if watches.rounds > 0 {
            self.failed_watches = 0;
        }
        let as_of = watches.as_of.into_std();
        let update = match outcome {
            Ok(true) => Update::Changed((watches.store.current_cluster_state(), source), as_of),
            Ok(false) => Update::Unchanged(as_of),
            Err(error) => return self.handle_watch_failure(&error, watches.rounds == 0),
        };
        self.state = if watches.must_list_cluster_again() {
            FollowState::List(Duration::ZERO)
        } else {
            FollowState::Watch(watches)
        };
        update
    }

    fn handle_watch_failure(&mut self, error: &WatchError, is_first_watch_request: bool) -> ClusterUpdate {
        self.failed_watches += 1;
        let is_refused = match error {
            WatchError::Request(error) => matches!(error.http_status_code(), Some(400 | 403..=406 | 501)),
            WatchError::Invalid => true,
            WatchError::Ended(_) | WatchError::Closed | WatchError::Unreadable | WatchError::DaemonSets => {
                false
            }
        };
        if is_first_watch_request && is_refused || self.failed_watches > WATCH_TRIES {
            self.next_watch_attempt = Instant::now() + WATCH_RETRY_PAUSE;
            return self.switch_to_polling(error.to_string());
        }
        self.schedule_reread_with_backoff();
        Update::Stale(error.to_string())
    }

    fn switch_to_polling(&mut self, why: String) -> ClusterUpdate {
        self.is_polling = true;
        Update::Polling(why)
    }

    fn schedule_reread_with_backoff(&mut self) {
        self.backoff = (self.backoff * 2).clamp(FIRST_PAUSE, LONGEST_PAUSE);
        self.state = FollowState::List(self.backoff);
    }
}

fn is_past(time: Option<Timestamp>) -> bool {
    time.is_some_and(|time| time <= Timestamp::now())
}
