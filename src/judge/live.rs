//! Snapshots of a live cluster: one read, or [`Updates`] as it changes, for `-w`, `-i` and the gate server.

use std::time::Instant;

use super::error::Error;
use super::options::{Options, Scope};
use super::snapshot::{Origin, Reading, Snapshot, Unread};
use crate::collect::connect::{ConnectError, ConnectErrorKind, ConnectOptions, Connection, Console};
use crate::collect::live::{self, Follower, LiveRequest, LiveSource};
use crate::collect::masking::Masker;
use crate::collect::update::Update;
use crate::inventory::observed::Observed;
use crate::report::{ReadAt, Source};

impl Snapshot {
    /// Reads the cluster of a kubeconfig context, or with `None` of the current one, as kubectl would.
    ///
    /// It blocks on a runtime of its own, so call it through `spawn_blocking` in async code. It also takes over Ctrl-C
    /// for the process, which ends the read with an error.
    pub fn from_context(context: Option<&str>, options: &Options) -> Result<Self, Error> {
        let connect = ConnectOptions {
            context: context.map(str::to_owned),
            ..ConnectOptions::default()
        };
        Self::read_cluster(&connect, None, &options.scope, Console::stderr(0)).map_err(Unread::into_error)
    }

    fn read_cluster(
        connect: &ConnectOptions,
        chunk_size: Option<u32>,
        scope: &Scope,
        console: Console,
    ) -> Result<Self, Unread> {
        let unread = |error| Unread::of(&error, connect);
        let connection = Connection::open_with(&with_read_cap(connect, scope), console).map_err(unread)?;
        let request = live_request(chunk_size, scope);
        let read = live::observe(&connection, &request).map_err(unread)?;
        Ok(Self::from_live_read(
            read,
            connection.masker(),
            connection.cluster_entry,
            scope,
        ))
    }

    fn from_live_read(
        (observed, live): (Observed, LiveSource),
        masker: Masker,
        cluster_entry: Option<String>,
        scope: &Scope,
    ) -> Self {
        let source = Source {
            context: live.context,
            elsewhere: live.elsewhere,
            api_server: Some(live.api_server),
            ..Source::connected_with(live.connection)
        };
        Self {
            masker,
            cluster_entry,
            read_at: ReadAt(Some(jiff::Timestamp::now())),
            nodes_out_of_reach: live.nodes_out_of_reach,
            ..Self::new(observed, source, scope)
        }
    }
}

impl Reading {
    /// Reads the cluster once, and writes its warnings to this console.
    pub(crate) fn read_with(&self, console: Console) -> Result<Snapshot, Unread> {
        match &self.origin {
            Origin::Live { connect, chunk_size } => {
                Snapshot::read_cluster(connect, *chunk_size, &self.scope, console)
            }
            Origin::Files(_) | Origin::Example(_) => self.read(),
        }
    }
}

fn with_read_cap(connect: &ConnectOptions, scope: &Scope) -> ConnectOptions {
    let mut connect = connect.clone();
    connect.shared.cap = scope.cap;
    connect
}

fn live_request(chunk_size: Option<u32>, scope: &Scope) -> LiveRequest {
    LiveRequest {
        hosted: scope.hosted.clone(),
        chunk_size,
        wanted: scope.labels_to_keep(),
        kubectl_version: scope.kubectl_version.clone(),
        server_version: scope.server_version.clone(),
        check_drains: scope.check_drains,
    }
}

impl Unread {
    pub(crate) fn of(error: &ConnectError, connect: &ConnectOptions) -> Self {
        let mut failure = Error::from_error(error);
        if let Some(hint) = error.hint_with(connect) {
            failure = failure.hint(hint);
        }
        // A wrong certificate or proxy also prevents a connection, but it is the user's mistake and not an unreachable
        // cluster.
        let is_out_of_reach =
            matches!(error, ConnectError::Unreachable { source, .. } if source.is_server_unavailable());
        match error.kind() {
            ConnectErrorKind::Interrupted => Self::Interrupted,
            ConnectErrorKind::Unreachable if is_out_of_reach => Self::Unreachable(failure),
            ConnectErrorKind::Unreachable | ConnectErrorKind::Config | ConnectErrorKind::Unauthorized => {
                Self::Failed(failure)
            }
        }
    }
}

pub(crate) struct Updates {
    pub(crate) follower: Follower,
    scope: Scope,
}

impl Updates {
    /// The updates of the live cluster that `reading` names; `None` for a dump or the example. Nothing is contacted yet.
    pub(crate) fn of(reading: &Reading) -> Option<Self> {
        let Origin::Live { connect, chunk_size } = &reading.origin else {
            return None;
        };
        let request = live_request(*chunk_size, &reading.scope);
        let follower = Follower::new(
            with_read_cap(connect, &reading.scope),
            request,
            Console::stderr(connect.verbosity),
        );
        Some(Self {
            follower,
            scope: reading.scope.clone(),
        })
    }

    /// Waits for the first snapshot, and returns it with the time at which its read began.
    pub(crate) fn first(&mut self) -> Result<(Snapshot, Instant), Unread> {
        loop {
            if let Update::Changed(snapshot, as_of) = self.read()? {
                return Ok((snapshot, as_of));
            }
        }
    }

    /// The next update, or why the cluster could not be read. The call after a failure tries again.
    pub(crate) fn read(&mut self) -> Result<Update<Snapshot>, Unread> {
        let update = self.follower.update();
        let follower = &self.follower;
        let update = update.map_err(|error| Unread::of(&error, &follower.options))?;
        Ok(update.map(|read| {
            Snapshot::from_live_read(read, follower.masker(), follower.cluster_entry(), &self.scope)
        }))
    }
}

/// The stream of updates ends only after Ctrl-C. A failed read is an update too, and is repeated after a pause.
impl Iterator for Updates {
    type Item = Update<Snapshot>;

    fn next(&mut self) -> Option<Self::Item> {
        match self.read() {
            Ok(update) => Some(update),
            Err(Unread::Unreachable(error) | Unread::Failed(error)) => Some(Update::Stale(error.line())),
            Err(Unread::Interrupted) => None,
        }
    }
}
