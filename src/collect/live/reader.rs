//! Reads a live cluster once: runs all reads concurrently, and combines their results.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use super::collected::{Collected, into_listing};
use super::daemon_sets::OutsidePods;
use super::kubectl;
use super::list::PageSizes;
use super::other_pods::OtherPods;
use super::request::Requests;
use super::selection::Query;
use crate::collect::connect::request_error::RequestError;
use crate::collect::connect::{ConnectError, Connection, run_until_ctrl_c};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::k0s::is_k0s;
use crate::inventory::labels::{OPENSHIFT, Wanted};
use crate::inventory::observed::{Observed, ObservedLease, ObservedNode, ObservedPod, Origin, VersionAnswer};
use crate::run_flags::RunFlags;

/// The context, server and flags with which a live cluster was read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LiveSource {
    pub context: Option<String>,
    /// The value of `--cluster` or `--server`, if it selects another cluster than the context does.
    pub elsewhere: Option<String>,
    /// The scheme, host and port of the API server.
    pub api_server: String,
    /// The flags with which another command connects to the same cluster.
    pub connection: RunFlags,
    /// Whether the server answered but could not list its nodes, for example without etcd.
    pub nodes_out_of_reach: bool,
}

/// Reads the cluster. What is refused, missing or failing becomes a gap and the rest is read; an error means
/// that nothing at all could be read.
pub fn observe(
    connection: &Connection,
    request: &LiveRequest,
) -> Result<(Observed, LiveSource), ConnectError> {
    let within = connection.limits.run.saturating_sub(connection.time_spent);
    let read = read(connection, request, within)?;
    let source = LiveSource::of(connection, read.nodes_out_of_reach);
    Ok((read.observed, source))
}

pub(super) fn read(
    connection: &Connection,
    request: &LiveRequest,
    time_limit: Duration,
) -> Result<ClusterRead, ConnectError> {
    let read = connection.runtime.block_on(run_until_ctrl_c(async {
        let requests = Requests::new(connection, Instant::now() + time_limit);
        let reader = ClusterReader::new(connection, requests, request);
        tokio::select! {
            read = reader.read() => read,
            () = reader.show_progress() => unreachable!("progress is shown until the reading ends"),
        }
    }));
    connection.console.clear_progress();
    read
}

impl LiveSource {
    pub(super) fn of(connection: &Connection, nodes_out_of_reach: bool) -> Self {
        Self {
            context: connection.context.clone(),
            elsewhere: connection.elsewhere.clone(),
            api_server: connection.api_server(),
            connection: connection.flags.clone(),
            nodes_out_of_reach,
        }
    }
}

/// A page size that is enough for a small cluster, and small enough to hold in memory as JSON.
pub(super) const SMALL_PAGE: u32 = 500;

/// What to read of the cluster.
#[derive(Clone, Debug)]
pub struct LiveRequest {
    /// The namespace of a hosted control plane: the value of `-n`, if that is not kube-system.
    pub hosted: Option<String>,
    /// `--chunk-size`: the size of every page; 0 asks for no pages.
    pub chunk_size: Option<u32>,
    /// Labels and annotations to keep.
    pub wanted: Wanted,
    /// `--kubectl-version`: takes the place of asking the local kubectl.
    pub kubectl_version: Option<String>,
    /// `--server-version`: takes the place of `/version`.
    pub server_version: Option<String>,
    /// `--check-drains`: reads the disruption budgets too.
    pub check_drains: bool,
}

/// The result of reading a cluster once, with what is needed to start watching it.
pub(super) struct ClusterRead {
    pub(super) observed: Observed,
    /// Whether the server answered, but could not list its nodes.
    pub(super) nodes_out_of_reach: bool,
    /// The lists, each with its resource version; `None` if one is incomplete or has no version.
    pub(super) versions: Option<Vec<(List, String)>>,
    /// The query for the pods that must be watched.
    pub(super) watched_pods: Query,
    pub(super) other_pods: OtherPods,
}

/// A list that can be watched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum List {
    Nodes,
    Pods,
    Leases,
}

impl List {
    fn with_resource_version_if_complete<T>(self, collected: &Collected<T>) -> Option<(Self, String)> {
        let is_complete = collected.fault.is_none() && collected.broken.is_empty();
        Some((self, collected.version.clone().filter(|_| is_complete)?))
    }
}

/// Makes all requests for reading a cluster once.
pub(super) struct ClusterReader<'a> {
    pub(super) connection: &'a Connection,
    pub(super) requests: Requests,
    pub(super) request: &'a LiveRequest,
    pub(super) hosted: Option<&'a str>,
    pub(super) nodes_seen: Cell<usize>,
    pub(super) pods_seen: Cell<usize>,
    pub(super) watched_pods: Cell<Query>,
    pub(super) other_pods: RefCell<OtherPods>,
}

impl<'a> ClusterReader<'a> {
    pub(super) fn new(connection: &'a Connection, requests: Requests, request: &'a LiveRequest) -> Self {
        let hosted = request.hosted.as_deref();
        Self {
            connection,
            requests,
            request,
            hosted: hosted.filter(|name| *name != COMPONENT_NAMESPACE),
            nodes_seen: Cell::default(),
            pods_seen: Cell::default(),
            watched_pods: Cell::new(Query::All),
            other_pods: RefCell::default(),
        }
    }

    pub(super) async fn read(&self) -> Result<ClusterRead, ConnectError> {
        let kubectl = self.spawn_kubectl_version();
        let (version, nodes, pods, leases, outside) = tokio::join!(
            self.read_version(),
            self.read_nodes(),
            self.read_component_pods(),
            self.read_leases(),
            self.read_pods_outside_kube_system(),
        );
        self.fail_if_nothing_read(version.as_ref(), nodes.as_ref(), &pods, leases.as_ref())?;
        let nodes_out_of_reach = nodes.as_ref().is_some_and(|nodes| {
            nodes.listed == 0
                && nodes
                    .fault
                    .as_ref()
                    .is_some_and(RequestError::is_server_unavailable)
        });
        let versions = [
            nodes
                .as_ref()
                .map(|nodes| List::Nodes.with_resource_version_if_complete(nodes)),
            Some(List::Pods.with_resource_version_if_complete(&pods)),
            leases
                .as_ref()
                .map(|leases| List::Leases.with_resource_version_if_complete(leases)),
        ];
        let mut observed = Observed {
            origin: Origin::Live,
            hosted: self.hosted.map(str::to_owned),
            told_version: self.request.server_version.clone(),
            ..Observed::default()
        };
        if let Some(nodes) = nodes {
            observed.nodes = into_listing(nodes, None);
        }
        observed.pods = into_listing(pods, Some(self.hosted.unwrap_or(COMPONENT_NAMESPACE)));
        if let Some(leases) = leases {
            observed.leases = into_listing(leases, Some(COMPONENT_NAMESPACE));
        }
        self.read_unwatched_data_into(version, outside, &mut observed)
            .await;
        observed.kubectl = kubectl.join_all().await.pop().flatten();
        let other_pods = self.other_pods.take();
        observed.gaps.extend(other_pods.gap_for_unlisted_nodes(&observed));
        Ok(ClusterRead {
            observed,
            other_pods,
            nodes_out_of_reach,
            versions: versions.into_iter().flatten().collect(),
            watched_pods: self.watched_pods.replace(Query::All),
        })
    }

    /// Adds the data that is not watched: the answers of `/version`, the pods of other namespaces, the objects of
    /// OpenShift, the controllers of k0s, and the disruption budgets.
    pub(super) async fn read_unwatched_data_into(
        &self,
        version: Option<Result<VersionAnswer, RequestError>>,
        outside: OutsidePods,
        observed: &mut Observed,
    ) {
        outside.add_to(observed);
        if let Some(version) = version {
            self.add_server_versions(version, observed).await;
        }
        let openshift = |node: &ObservedNode| node.meta.label(OPENSHIFT).is_some();
        if observed.nodes.items().iter().any(openshift) {
            self.add_openshift_objects(observed).await;
        }
        if self.hosted.is_none() && is_k0s(observed) {
            self.add_k0s_controllers(&mut observed.extras).await;
        }
        if self.hosted.is_none() && self.request.check_drains {
            self.add_disruption_budgets(&mut observed.extras).await;
        }
    }

    /// An error if nothing was read and no request was forbidden: then there is no cluster to judge.
    fn fail_if_nothing_read(
        &self,
        version: Option<&Result<VersionAnswer, RequestError>>,
        nodes: Option<&Collected<ObservedNode>>,
        pods: &Collected<ObservedPod>,
        leases: Option<&Collected<ObservedLease>>,
    ) -> Result<(), ConnectError> {
        let outcomes = [
            version.map(|it| it.as_ref().err()),
            nodes.map(|it| it.fault.as_ref().filter(|_| it.listed == 0)),
            Some(pods.fault.as_ref().filter(|_| pods.listed == 0)),
            leases.map(|it| it.fault.as_ref().filter(|_| it.listed == 0)),
        ];
        let mut faults = Vec::new();
        for outcome in outcomes.into_iter().flatten() {
            match outcome {
                Some(fault) if fault.code() != Some(403) => faults.push(fault),
                _ => return Ok(()),
            }
        }
        let telling = |fault: &&&RequestError| match fault {
            RequestError::Status(status) if status.code == 401 => 0,
            // A web page in answer to one read explains why the others failed.
            RequestError::NotKubernetes { .. } | RequestError::OtherServer { .. } => 1,
            RequestError::NoConnection(_) => 2,
            RequestError::TimedOut(_) | RequestError::RunTimedOut(_) => 3,
            RequestError::Status(_) => 4,
            RequestError::Garbled(_) | RequestError::Cut | RequestError::Expired(_) => 5,
        };
        match faults.iter().min_by_key(telling) {
            Some(fault) => Err(ConnectError::from_failed_read(
                &self.connection.api_server(),
                (*fault).clone(),
            )),
            None => Ok(()),
        }
    }

    /// Starts to ask the local kubectl for its version in the background. If the cluster cannot be read, the answer is
    /// not awaited.
    fn spawn_kubectl_version(&self) -> JoinSet<Option<String>> {
        let told = self.request.kubectl_version.clone();
        let mut asked = JoinSet::new();
        asked.spawn(async move {
            match told {
                Some(version) => Some(version),
                None => kubectl::version().await,
            }
        });
        asked
    }

    /// The page sizes of a list: `--chunk-size` if it is given, else `large` and [`SMALL_PAGE`].
    pub(super) fn page_sizes(&self, large: u32) -> PageSizes {
        let [large, small] = [large, SMALL_PAGE].map(|own| self.request.chunk_size.unwrap_or(own));
        PageSizes { large, small }
    }

    /// Shows the progress after half a second.
    async fn show_progress(&self) {
        sleep(Duration::from_millis(500)).await;
        loop {
            let (nodes, pods) = (self.nodes_seen.get(), self.pods_seen.get());
            let server = self.connection.api_server();
            self.connection
                .console
                .show_progress(format!("reading {server}: {nodes} nodes, {pods} pods"));
            sleep(Duration::from_millis(100)).await;
        }
    }
}
