//! Reads a live cluster once: runs all reads concurrently, and combines their results.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use super::collected::{CollectedList, into_listing};
use super::daemon_sets::PodsOutsideKubeSystem;
use super::drains::LastBudgetRead;
use super::kubectl;
use super::list::PageSizes;
use super::other_pods::NonComponentPods;
use super::request::RequestSender;
use super::selection::PodQuery;
use crate::collect::connect::request_error::RequestError;
use crate::collect::connect::{ConnectError, Connection, run_until_ctrl_c};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::extras::{BudgetReading, Extras};
use crate::inventory::k0s::is_k0s;
use crate::inventory::labels::{OPENSHIFT, WantedMetadataKeys};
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

/// Reads a live cluster once. A request that is forbidden or fails is recorded as missing data, and the other requests go
/// on; an error means that nothing at all could be read.
pub fn observe(
    connection: &Connection,
    request: &ClusterReadRequest,
) -> Result<(Observed, LiveSource), ConnectError> {
    let within = connection.limits.run.saturating_sub(connection.time_spent);
    let read = read_cluster_once(connection, request, within)?;
    let source = LiveSource::from_connection(connection, read.nodes_out_of_reach);
    Ok((read.observed, source))
}

pub(super) fn read_cluster_once(
    connection: &Connection,
    request: &ClusterReadRequest,
    time_limit: Duration,
) -> Result<ClusterRead, ConnectError> {
    let read = connection.runtime.block_on(run_until_ctrl_c(async {
        let requests = RequestSender::new(connection, Instant::now() + time_limit);
        let reader = ClusterReader::new(connection, requests, request);
        tokio::select! {
            read = reader.read_cluster() => read,
            () = reader.show_progress() => unreachable!("progress is shown until the reading ends"),
        }
    }));
    connection.console.clear_progress();
    read
}

impl LiveSource {
    pub(super) fn from_connection(connection: &Connection, is_node_list_unavailable: bool) -> Self {
        Self {
            context: connection.context.clone(),
            elsewhere: connection.elsewhere.clone(),
            api_server: connection.api_server(),
            connection: connection.flags.clone(),
            nodes_out_of_reach: is_node_list_unavailable,
        }
    }
}

/// A page size that is enough for a small cluster, and small enough to hold in memory as JSON.
pub(super) const SMALL_PAGE: u32 = 500;

/// The options for reading a live cluster: which data is wanted, and which versions are given by flags instead.
#[derive(Clone, Debug)]
pub struct ClusterReadRequest {
    /// The namespace of a hosted control plane: the value of `-n`, if that is not kube-system.
    pub hosted: Option<String>,
    /// `--chunk-size`: the size of every page; 0 asks for no pages.
    pub chunk_size: Option<u32>,
    /// The labels and annotations that are kept of each object; all others are dropped while it is decoded.
    pub wanted: WantedMetadataKeys,
    /// `--kubectl-version`: takes the place of asking the local kubectl.
    pub kubectl_version: Option<String>,
    /// `--server-version`: takes the place of `/version`.
    pub server_version: Option<String>,
    pub budgets: BudgetReading,
    /// What an earlier read with this request has found of the budgets.
    pub last_budget_read: LastBudgetRead,
}

/// The result of reading a cluster once, with what is needed to start watching it.
pub(super) struct ClusterRead {
    pub(super) observed: Observed,
    /// Whether the server answered, but could not list its nodes.
    pub(super) nodes_out_of_reach: bool,
    /// The resource version from which each list can be watched; `None` if a list is incomplete or has no version.
    pub(super) versions: Option<Vec<(WatchedList, String)>>,
    /// The selector for the watch of pods. It may exclude large workloads that run no Kubernetes component.
    pub(super) watched_pods: PodQuery,
    pub(super) other_pods: NonComponentPods,
}

/// The kind of objects in a list that is kept up to date by a watch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WatchedList {
    Nodes,
    Pods,
    Leases,
}

impl WatchedList {
    fn with_resource_version_if_complete<T>(self, collected: &CollectedList<T>) -> Option<(Self, String)> {
        let is_complete = collected.fault.is_none() && collected.broken.is_empty();
        Some((self, collected.version.clone().filter(|_| is_complete)?))
    }
}

/// Sends the API requests for one complete read of a live cluster: its version, Nodes, Pods, Leases and related objects.
pub(super) struct ClusterReader<'a> {
    pub(super) connection: &'a Connection,
    pub(super) requests: RequestSender,
    pub(super) request: &'a ClusterReadRequest,
    pub(super) hosted: Option<&'a str>,
    pub(super) nodes_seen: Cell<usize>,
    pub(super) pods_seen: Cell<usize>,
    pub(super) watched_pods: Cell<PodQuery>,
    pub(super) other_pods: RefCell<NonComponentPods>,
}

impl<'a> ClusterReader<'a> {
    pub(super) fn new(
        connection: &'a Connection,
        request_sender: RequestSender,
        request: &'a ClusterReadRequest,
    ) -> Self {
        let hosted = request.hosted.as_deref();
        Self {
            connection,
            requests: request_sender,
            request,
            hosted: hosted.filter(|name| *name != COMPONENT_NAMESPACE),
            nodes_seen: Cell::default(),
            pods_seen: Cell::default(),
            watched_pods: Cell::new(PodQuery::All),
            other_pods: RefCell::default(),
        }
    }

    pub(super) async fn read_cluster(&self) -> Result<ClusterRead, ConnectError> {
        let kubectl = self.spawn_kubectl_version_lookup();
        let (version, nodes, pods, leases, outside, budgets) = tokio::join!(
            self.read_server_version(),
            self.read_nodes(),
            self.read_component_pods(),
            self.read_apiserver_leases(),
            self.read_component_pods_outside_kube_system(),
            self.read_disruption_budgets(),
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
                .map(|nodes| WatchedList::Nodes.with_resource_version_if_complete(nodes)),
            Some(WatchedList::Pods.with_resource_version_if_complete(&pods)),
            leases
                .as_ref()
                .map(|leases| WatchedList::Leases.with_resource_version_if_complete(leases)),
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
        self.read_unwatched_data_into(version, outside, budgets, &mut observed)
            .await;
        observed.kubectl = kubectl.join_all().await.pop().flatten();
        let other_pods = self.other_pods.take();
        observed
            .gaps
            .extend(other_pods.gap_for_nodes_missing_from_node_list(&observed));
        Ok(ClusterRead {
            observed,
            other_pods,
            nodes_out_of_reach,
            versions: versions.into_iter().flatten().collect(),
            watched_pods: self.watched_pods.replace(PodQuery::All),
        })
    }

    /// Adds the data that is not watched: the answers of `/version`, the pods of other namespaces, the objects of
    /// OpenShift, the controllers of k0s, and the disruption budgets.
    pub(super) async fn read_unwatched_data_into(
        &self,
        version_response: Option<Result<VersionAnswer, RequestError>>,
        pods_outside_kube_system: PodsOutsideKubeSystem,
        disruption_budgets: Extras,
        observed: &mut Observed,
    ) {
        pods_outside_kube_system.add_to(observed);
        if let Some(version) = version_response {
            self.add_versions_of_apiservers(version, observed).await;
        }
        let openshift = |node: &ObservedNode| node.meta.label(OPENSHIFT).is_some();
        if observed.nodes.items().iter().any(openshift) {
            self.read_openshift_objects_into(observed).await;
        }
        if self.hosted.is_none() && is_k0s(observed) {
            self.read_k0s_controllers_into(&mut observed.extras).await;
        }
        observed.extras.budgets = disruption_budgets.budgets;
        observed.extras.has_unread_budgets = disruption_budgets.has_unread_budgets;
        observed.extras.failed.extend(disruption_budgets.failed);
    }

    /// Fails if every request has failed without returning anything, and none with a 403: then there is no cluster to
    /// check.
    fn fail_if_nothing_read(
        &self,
        version: Option<&Result<VersionAnswer, RequestError>>,
        nodes: Option<&CollectedList<ObservedNode>>,
        pods: &CollectedList<ObservedPod>,
        leases: Option<&CollectedList<ObservedLease>>,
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
                Some(fault) if fault.http_status_code() != Some(403) => faults.push(fault),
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
            Some(fault) => Err(ConnectError::unauthorized_or_unreachable(
                &self.connection.api_server(),
                (*fault).clone(),
            )),
            None => Ok(()),
        }
    }

    /// Starts to ask the local kubectl for its version in the background. If the cluster cannot be read, the answer is
    /// not awaited.
    fn spawn_kubectl_version_lookup(&self) -> JoinSet<Option<String>> {
        let told = self.request.kubectl_version.clone();
        let mut asked = JoinSet::new();
        asked.spawn(async move {
            match told {
                Some(version) => Some(version),
                None => kubectl::local_kubectl_version().await,
            }
        });
        asked
    }

    /// The large and the small page size of a list: `preferred_size` and [`SMALL_PAGE`], or `--chunk-size` for both if it
    /// is given.
    pub(super) fn large_and_fallback_page_sizes(&self, preferred_size: u32) -> PageSizes {
        let [large, small] = [preferred_size, SMALL_PAGE].map(|own| self.request.chunk_size.unwrap_or(own));
        PageSizes { large, small }
    }

    /// Keeps the number of nodes and pods read so far on the progress line, starting after half a second. It never
    /// returns.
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
