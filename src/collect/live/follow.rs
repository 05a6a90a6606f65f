//! Follows a live cluster: lists it, watches the lists, and lists again after a watch has failed. A cluster that cannot
//! be watched is listed repeatedly.

use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::Timestamp;

use super::doubts::{Doubts, FIRST_PAUSE, FIRST_READ_RETRY_PAUSE};
use super::reader::{LiveRequest, LiveSource, read};
use super::store::Store;
use super::watch::{WatchError, Watches};
use crate::collect::connect::{
    ConnectError, ConnectErrorKind, ConnectOptions, Connection, Console, Endpoint,
};
use crate::collect::masking::Masker;
use crate::collect::update::Update;
use crate::inventory::observed::Observed;

/// The longest pause after a failure.
const LONGEST_PAUSE: Duration = Duration::from_secs(16);
/// The shortest pause between two reads of a cluster that is polled. The pause is ten times as long as the last read
/// took, up to [`LONGEST_POLL_PAUSE`].
const SHORTEST_POLL_PAUSE: Duration = Duration::from_secs(3);
const LONGEST_POLL_PAUSE: Duration = Duration::from_secs(60);
/// After this many watches in a row have failed in their first round, the cluster is polled.
const WATCH_TRIES: u32 = 3;
/// How long a cluster is polled before a watch is tried again.
const WATCH_RETRY_PAUSE: Duration = Duration::from_secs(300);

type ClusterUpdate = Update<(Observed, LiveSource)>;

pub(crate) struct Follower {
    pub(crate) options: ConnectOptions,
    request: LiveRequest,
    /// How long the last update has waited for credentials. Nothing was watched meanwhile.
    pub(crate) login: Duration,
    console: Arc<Console>,
    state: FollowState,
    connection: Option<Connection>,
    endpoint: Option<Endpoint>,
    /// The source of the first read, which stays the same over later connections.
    source: Option<LiveSource>,
    /// The pause after the last failure; zero after a success.
    backoff: Duration,
    failed_watches: u32,
    next_watch_attempt: Instant,
    is_polling: bool,
    poll_pause: Duration,
    doubts: Doubts,
    /// When the credential has to be renewed.
    expires: Option<Timestamp>,
}

enum FollowState {
    /// The cluster is listed after this pause.
    List(Duration),
    Watch(Box<Watches>),
    /// The last lists cannot be watched, and the switch to polling has not been reported yet.
    Incomplete,
}

impl Follower {
    /// Creates a follower. The cluster is not contacted before the first [`update`](Self::update).
    pub(crate) fn new(options: ConnectOptions, request: LiveRequest, console: Console) -> Self {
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
            doubts: Doubts::default(),
            expires: None,
        }
    }

    /// Blocks until the next update; the first is always [`Update::Changed`]. After an error nothing could be read, and
    /// the next call tries again after a pause.
    pub(crate) fn update(&mut self) -> Result<ClusterUpdate, ConnectError> {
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
                self.list_cluster().inspect_err(|error| {
                    self.back_off();
                    self.doubts.forget_temporary_failures();
                    if matches!(
                        error.kind(),
                        ConnectErrorKind::Unauthorized | ConnectErrorKind::Config
                    ) {
                        self.options.shared.forget_credentials();
                    }
                })
            }
        }
    }

    /// A masker for all credentials that were used so far.
    pub(crate) fn masker(&self) -> Masker {
        self.console.masker()
    }

    /// The name of the cluster in the kubeconfig, while there is a connection.
    pub(crate) fn cluster_entry(&self) -> Option<String> {
        self.connection.as_ref()?.cluster_entry.clone()
    }

    /// Stops using the terminal, for messages and for the prompts of credential plugins.
    pub(crate) fn stop_messages_and_prompts(&mut self) {
        self.console.silence();
        self.options.shared.forbid_prompts();
    }

    /// Reads the whole cluster. A failed list drops the connection, so that the next one reads tokens and certificates
    /// again.
    fn list_cluster(&mut self) -> Result<ClusterUpdate, ConnectError> {
        if is_past(self.expires) {
            self.options.shared.forget_credentials();
            self.connection = None;
        }
        let connection = match self.connection.take() {
            Some(connection) => connection,
            None => self.connect()?,
        };
        let source = self
            .source
            .get_or_insert_with(|| LiveSource::of(&connection, false));
        // `kubectl config use-context` in another terminal must not change which cluster is followed.
        self.options.context.clone_from(&source.context);
        let begun = Instant::now();
        let read = read(&connection, &self.request, connection.limits.run)?;
        if let Some(doubt) = self.doubts.reason_to_withhold_result(&read.observed) {
            if self.doubts.has_no_result_yet() {
                self.connection = Some(connection);
                std::thread::sleep(FIRST_READ_RETRY_PAUSE);
                return self.list_cluster();
            }
            if doubt.is_unauthorized {
                self.options.shared.forget_credentials();
            }
            self.back_off();
            return Ok(Update::Stale(self.console.mask(&doubt.why)));
        }
        source.api_server = connection.api_server();
        source.nodes_out_of_reach = read.nodes_out_of_reach;
        self.connection = Some(connection);
        self.backoff = Duration::ZERO;
        self.poll_pause = (begun.elapsed() * 10).clamp(SHORTEST_POLL_PAUSE, LONGEST_POLL_PAUSE);
        self.state = match read.versions {
            Some(versions) if begun >= self.next_watch_attempt => {
                self.is_polling = false;
                FollowState::Watch(Box::new(Watches::new(
                    Store::new(read.observed.clone(), read.other_pods),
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
        let connection =
            Connection::open_at_same_endpoint(&self.options, Arc::clone(&self.console), &mut self.endpoint)?;
        self.login += begun.elapsed();
        // If the plugin gives a credential that has expired already, running it again would not help.
        self.expires = connection.expires.filter(|_| !is_past(connection.expires));
        Ok(connection)
    }

    fn wait_for_watch_update(&mut self, mut watches: Box<Watches>) -> ClusterUpdate {
        let (connection, source) =
            (self.connection.as_ref().zip(self.source.clone())).expect("a list precedes a watch");
        let outcome = connection
            .runtime
            .block_on(watches.wait_for_change(connection, &self.request, || is_past(self.expires)));
        if watches.rounds > 0 {
            self.failed_watches = 0;
        }
        let as_of = watches.as_of.into_std();
        let update = match outcome {
            Ok(true) => Update::Changed((watches.store.observed(), source), as_of),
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

    fn handle_watch_failure(&mut self, error: &WatchError, is_first_round: bool) -> ClusterUpdate {
        self.failed_watches += 1;
        let is_refused = match error {
            WatchError::Request(error) => matches!(error.code(), Some(400 | 403..=406 | 501)),
            WatchError::Invalid => true,
            WatchError::Ended(_) | WatchError::Closed | WatchError::Unreadable | WatchError::DaemonSets => {
                false
            }
        };
        if is_first_round && is_refused || self.failed_watches > WATCH_TRIES {
            self.next_watch_attempt = Instant::now() + WATCH_RETRY_PAUSE;
            return self.switch_to_polling(error.to_string());
        }
        self.back_off();
        Update::Stale(error.to_string())
    }

    fn switch_to_polling(&mut self, why: String) -> ClusterUpdate {
        self.is_polling = true;
        Update::Polling(why)
    }

    fn back_off(&mut self) {
        self.backoff = (self.backoff * 2).clamp(FIRST_PAUSE, LONGEST_PAUSE);
        self.state = FollowState::List(self.backoff);
    }
}

fn is_past(time: Option<Timestamp>) -> bool {
    time.is_some_and(|time| time <= Timestamp::now())
}
