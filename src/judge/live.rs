//! Snapshots of a live cluster: one read, or [`ClusterUpdates`] as it changes, for `-w`, `-i` and the gate server.

use std::collections::BTreeSet;
use std::time::Instant;

use super::error::Error;
use super::options::{Options, ReadScope};
use super::snapshot::{Snapshot, SnapshotFailure, SnapshotOrigin, SnapshotRequest};
use crate::collect::connect::{ConnectError, ConnectErrorKind, ConnectOptions, Connection, Console};
use crate::collect::live::{self, ClusterFollower, ClusterReadRequest, LastBudgetRead, LiveSource};
use crate::collect::masking::SecretMasker;
use crate::collect::update::Update;
use crate::inventory::component::Component;
use crate::inventory::daemon_set::components_outside_kube_system;
use crate::inventory::observed::Observed;
use crate::inventory::read_gap::Resource;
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
        Self::read_cluster(&connect, None, &options.scope, Console::stderr(0))
            .map_err(SnapshotFailure::into_error)
    }

    fn read_cluster(
        connect: &ConnectOptions,
        chunk_size: Option<u32>,
        scope: &ReadScope,
        console: Console,
    ) -> Result<Self, SnapshotFailure> {
        let unread = |error| SnapshotFailure::from_connect_error(&error, connect);
        let connection = Connection::open_with(&connect_options_with_size_limit(connect, scope), console)
            .map_err(unread)?;
        let request = live_request_for_scope(chunk_size, scope);
        let read = live::observe(&connection, &request).map_err(unread)?;
        Ok(Self::from_live_read(
            read,
            connection.credential_masker(),
            connection.cluster_entry,
            scope,
        ))
    }

    fn from_live_read(
        (observed, live): (Observed, LiveSource),
        masker: SecretMasker,
        kubeconfig_cluster_name: Option<String>,
        scope: &ReadScope,
    ) -> Self {
        let source = Source {
            context: live.context,
            elsewhere: live.elsewhere,
            api_server: Some(live.api_server),
            ..Source::connected_with(live.connection)
        };
        Self {
            masker,
            cluster_entry: kubeconfig_cluster_name,
            read_at: ReadAt(Some(jiff::Timestamp::now())),
            nodes_out_of_reach: live.nodes_out_of_reach,
            ..Self::new(observed, source, scope)
        }
    }
}

impl SnapshotRequest {
    /// Reads the cluster once, and writes its warnings to this console.
    pub(crate) fn read_with_console(&self, console: Console) -> Result<Snapshot, SnapshotFailure> {
        match &self.origin {
            SnapshotOrigin::Live { connect, chunk_size } => {
                Snapshot::read_cluster(connect, *chunk_size, &self.scope, console)
            }
            SnapshotOrigin::Files(_) | SnapshotOrigin::Example(_) => self.read(),
        }
    }
}

fn connect_options_with_size_limit(connect: &ConnectOptions, scope: &ReadScope) -> ConnectOptions {
    let mut connect = connect.clone();
    connect.shared.cap = scope.cap;
    connect
}

fn live_request_for_scope(chunk_size: Option<u32>, scope: &ReadScope) -> ClusterReadRequest {
    ClusterReadRequest {
        hosted: scope.hosted.clone(),
        chunk_size,
        wanted: scope.labels_to_keep(),
        kubectl_version: scope.kubectl_version.clone(),
        server_version: scope.server_version.clone(),
        budgets: scope.budgets,
        last_budget_read: LastBudgetRead::default(),
    }
}

impl SnapshotFailure {
    pub(crate) fn from_connect_error(error: &ConnectError, connect: &ConnectOptions) -> Self {
        let mut failure = Error::from_error(error);
        if let Some(hint) = error.hint_with_connection_flags(connect) {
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

pub(crate) struct ClusterUpdates {
    pub(crate) follower: ClusterFollower,
    scope: ReadScope,
    /// The components that the reads so far have found in DaemonSets outside kube-system.
    outside: BTreeSet<Component>,
}

impl ClusterUpdates {
    /// A stream of snapshots of the live cluster that `reading` names; `None` for a dump or the example. Nothing is
    /// contacted yet.
    pub(crate) fn for_live_cluster(reading: &SnapshotRequest) -> Option<Self> {
        let SnapshotOrigin::Live { connect, chunk_size } = &reading.origin else {
            return None;
        };
        let request = live_request_for_scope(*chunk_size, &reading.scope);
        let follower = ClusterFollower::new(
            connect_options_with_size_limit(connect, &reading.scope),
            request,
            Console::stderr(connect.verbosity),
        );
        Some(Self {
            follower,
            scope: reading.scope.clone(),
            outside: BTreeSet::new(),
        })
    }

    /// Waits for the first snapshot, and returns it with the time at which its read began.
    pub(crate) fn first_snapshot_and_start_time(&mut self) -> Result<(Snapshot, Instant), SnapshotFailure> {
        loop {
            if let Update::Changed(snapshot, as_of) = self.next_update()? {
                return Ok((snapshot, as_of));
            }
        }
    }

    /// The next update, or why the cluster could not be read. The call after a failure tries again.
    pub(crate) fn next_update(&mut self) -> Result<Update<Snapshot>, SnapshotFailure> {
        let update = self.follower.wait_for_next_update();
        let follower = &self.follower;
        let update =
            update.map_err(|error| SnapshotFailure::from_connect_error(&error, &follower.options))?;
        Ok(update.map(|mut read| {
            // While the DaemonSets can be listed, what they show is all there is.
            if read
                .0
                .gaps
                .iter()
                .any(|gap| gap.may_lack_any_object_of(Resource::DaemonSets))
            {
                read.0.outside_earlier.clone_from(&self.outside);
            } else {
                self.outside = components_outside_kube_system(&read.0).collect();
            }
            Snapshot::from_live_read(
                read,
                follower.credential_masker(),
                follower.cluster_name_in_kubeconfig(),
                &self.scope,
            )
        }))
    }
}

/// The stream of updates ends only after Ctrl-C. A failed read is an update too, and is repeated after a pause.
impl Iterator for ClusterUpdates {
    type Item = Update<Snapshot>;

    fn next(&mut self) -> Option<Self::Item> {
        match self.next_update() {
            Ok(update) => Some(update),
            Err(SnapshotFailure::Unreachable(error) | SnapshotFailure::Failed(error)) => {
                Some(Update::Stale(error.message_in_one_line()))
            }
            Err(SnapshotFailure::Interrupted) => None,
        }
    }
}
