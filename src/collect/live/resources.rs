//! The requests for everything but pods: `/version`, Nodes, the Leases of the kube-apiservers, and the objects that
//! only OpenShift and k0s have.

use std::cell::Cell;

use tokio::task::JoinSet;

use super::collected::{CollectedList, into_listing};
use super::encoding::{JSON, PROTOBUF};
use super::list::{JsonPage, ListSpec, read_list};
use super::reader::{ClusterReader, SMALL_PAGE};
use super::request::RequestSender;
use crate::collect::connect::ClientFactory;
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::{json, proto, undecodable_object_error};
use crate::inventory::component::{Component, OPENSHIFT_PROXY_NAMESPACE};
use crate::inventory::component_pod::components_run_by;
use crate::inventory::extras::{ExtraList, Extras};
use crate::inventory::k0s::{self, LEASE_NAMESPACE};
use crate::inventory::observed::{
    Connections, Listing, Observed, ObservedLease, ObservedNode, ObservedOperator, VersionAnswer,
    count_live_leases,
};
use crate::inventory::read_gap::{ReadFault, ReadGap, Resource};
use crate::text::short_escaped_excerpt;

/// The most extra connections that are opened to ask `/version` of several kube-apiservers behind a load balancer.
const MOST_NEW_CONNECTIONS: usize = 8;

impl ClusterReader<'_> {
    pub(super) async fn read_server_version(&self) -> Option<Result<VersionAnswer, RequestError>> {
        // `/version` would be answered by the hosting cluster, and not by the hosted control plane.
        if self.hosted.is_some() || self.request.server_version.is_some() {
            return None;
        }
        Some(request_server_version(&self.requests).await)
    }

    /// Adds the response of `/version` to `observed`. If several kube-apiservers run and none of their pods is visible, also
    /// requests `/version` over new connections, because each may reach another kube-apiserver.
    pub(super) async fn add_versions_of_apiservers(
        &self,
        first_version_response: Result<VersionAnswer, RequestError>,
        observed: &mut Observed,
    ) {
        let sees_apiserver = observed.pods.items().iter().any(|pod| {
            components_run_by(pod, self.hosted)
                .iter()
                .any(|claim| claim.component == Component::KubeApiserver)
        });
        let living = count_live_leases(observed.leases.items()).unwrap_or(0);
        match first_version_response {
            Ok(answer) => observed.versions.push(answer),
            Err(fault) => observed.gaps.push(ReadGap::Failed {
                resource: Resource::Version,
                namespace: None,
                read: 0,
                fault: ReadFault::from(&fault),
            }),
        }
        if !sees_apiserver && living > 1 {
            let fresh =
                request_version_on_new_connections(&self.requests, &self.connection.clients, living).await;
            observed.connections = Some(Connections {
                tried: fresh.tried,
                answered: fresh.answers.len().max(observed.versions.len()),
            });
            // The first answer is kept only if no new connection gave the same answer.
            observed.versions.retain(|first| !fresh.answers.contains(first));
            observed.versions.extend(fresh.answers);
            // The report must not depend on which apiserver answered first.
            observed.versions.sort();
        }
    }
}

/// What `/version` answered over separate connections, each of which may reach another kube-apiserver, and how many were
/// tried.
struct NewConnectionAnswers {
    answers: Vec<VersionAnswer>,
    tried: usize,
}

async fn request_server_version(requests: &RequestSender) -> Result<VersionAnswer, RequestError> {
    let bytes = requests.get_small_json("/version").await?;
    let garbled = |why: String| RequestError::Garbled(why);
    let text = std::str::from_utf8(&bytes).map_err(|_| garbled("it is not UTF-8".to_owned()))?;
    json::version(text)
        .map_err(|error| garbled(short_escaped_excerpt(&error.to_string())))?
        .ok_or_else(|| garbled("it has no version".to_owned()))
}

/// Requests `/version` over as many new connections as kube-apiservers run, to reach each of them. The existing connection
/// does not count: a round-robin load balancer has served the lists since, and may choose the same kube-apiserver again.
async fn request_version_on_new_connections(
    requests: &RequestSender,
    clients: &ClientFactory,
    running_apiservers: usize,
) -> NewConnectionAnswers {
    let tried = running_apiservers.min(MOST_NEW_CONNECTIONS);
    let mut asked = JoinSet::new();
    for _ in 0..tried {
        if let Ok(client) = clients.new_client() {
            let requests = requests.with_client(client);
            asked.spawn(async move { request_server_version(&requests).await });
        }
    }
    let answers = asked.join_all().await.into_iter().flatten().collect();
    NewConnectionAnswers { answers, tried }
}

pub(super) const NODES_PATH: &str = "/api/v1/nodes";
pub(super) const LEASES_PATH: &str = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
pub(super) const LEASES_QUERY: &str = "labelSelector=apiserver.kubernetes.io%2Fidentity%3Dkube-apiserver";

/// The page size for Nodes. A Node has about six kilobytes and is decoded while it arrives.
const NODE_PAGE_SIZE: u32 = 10_000;

/// The page size for the Leases of kube-apiservers. Each kube-apiserver has one.
const LEASE_PAGE_SIZE: u32 = 500;

impl ClusterReader<'_> {
    pub(super) async fn read_nodes(&self) -> Option<CollectedList<ObservedNode>> {
        if self.hosted.is_some() {
            return None;
        }
        let wanted = &self.request.wanted;
        let spec = ListSpec {
            path: NODES_PATH.to_owned(),
            query: String::new(),
            kind: "NodeList",
            accept: PROTOBUF,
            pages: self.large_and_fallback_page_sizes(NODE_PAGE_SIZE),
            protobuf: Box::new(|bytes| proto::node(bytes, wanted).map(Some)),
            json: JsonPage::List(Box::new(|text| json::node(text, wanted).map(Some))),
        };
        Some(read_list(&self.requests, &spec, &self.nodes_seen).await)
    }

    pub(super) async fn read_apiserver_leases(&self) -> Option<CollectedList<ObservedLease>> {
        if self.hosted.is_some() {
            return None;
        }
        let spec = ListSpec {
            path: LEASES_PATH.to_owned(),
            query: LEASES_QUERY.to_owned(),
            kind: "LeaseList",
            accept: PROTOBUF,
            pages: self.large_and_fallback_page_sizes(LEASE_PAGE_SIZE),
            protobuf: Box::new(proto::lease),
            json: JsonPage::List(Box::new(json::lease)),
        };
        Some(read_list(&self.requests, &spec, &Cell::default()).await)
    }
}

/// The page size for OpenShift's ClusterOperators. A cluster has about thirty.
const OPERATOR_PAGE_SIZE: u32 = 500;

impl ClusterReader<'_> {
    /// Reads OpenShift's ClusterOperators and the pods in its kube-proxy namespace, and adds them to `observed`.
    pub(super) async fn read_openshift_objects_into(&self, observed: &mut Observed) {
        const PROXIES: &str = OPENSHIFT_PROXY_NAMESPACE;
        let (operators, proxies) = tokio::join!(
            self.read_cluster_operators(),
            self.scan_namespace_for_component_pods(PROXIES)
        );
        // MicroShift has no ClusterOperators: its control plane is hidden, and nothing is missing.
        let absent = operators.listed == 0
            && matches!(&operators.fault, Some(RequestError::Status(status)) if status.code == 404);
        if !absent {
            observed.operators = into_listing(operators, None);
        }
        let proxies = into_listing(proxies, Some(PROXIES));
        observed
            .gaps
            .extend(proxies.unread(Resource::Pods, Some(PROXIES)));
        if let (
            Listing::Read { items, .. },
            Listing::Read {
                items: pods, listed, ..
            },
        ) = (proxies, &mut observed.pods)
        {
            *listed += items.len();
            pods.extend(items);
        }
    }

    async fn read_cluster_operators(&self) -> CollectedList<ObservedOperator> {
        let spec = ListSpec {
            path: "/apis/config.openshift.io/v1/clusteroperators".to_owned(),
            query: String::new(),
            kind: "ClusterOperatorList",
            accept: JSON,
            pages: self.large_and_fallback_page_sizes(OPERATOR_PAGE_SIZE),
            protobuf: Box::new(|_| Err(undecodable_object_error(&"custom resources have no protobuf"))),
            json: JsonPage::List(Box::new(|text| json::operator(text).map(Some))),
        };
        read_list(&self.requests, &spec, &Cell::default()).await
    }
}

/// The page size for the Leases of k0s controllers. Their namespace also has a Lease for each node.
const CONTROLLER_LEASE_PAGE_SIZE: u32 = 10_000;

impl ClusterReader<'_> {
    pub(super) async fn read_k0s_controllers_into(&self, extras: &mut Extras) {
        let control_nodes = ListSpec {
            path: "/apis/autopilot.k0sproject.io/v1beta2/controlnodes".to_owned(),
            query: String::new(),
            kind: "ControlNodeList",
            accept: JSON,
            pages: self.large_and_fallback_page_sizes(SMALL_PAGE),
            protobuf: Box::new(|_| Err(undecodable_object_error(&"custom resources have no protobuf"))),
            json: JsonPage::List(Box::new(|text| {
                Ok(json::split_object(text)?.decode_k0s_control_node())
            })),
        };
        let leases = ListSpec {
            path: format!("/apis/coordination.k8s.io/v1/namespaces/{LEASE_NAMESPACE}/leases"),
            query: String::new(),
            kind: "LeaseList",
            accept: PROTOBUF,
            pages: self.large_and_fallback_page_sizes(CONTROLLER_LEASE_PAGE_SIZE),
            protobuf: Box::new(|bytes| Ok(proto::split_object(bytes)?.decode_k0s_controller_lease())),
            json: JsonPage::List(Box::new(|text| {
                Ok(json::split_object(text)?.decode_k0s_controller_lease())
            })),
        };
        let seen = Cell::default();
        let (control_nodes, leases) = tokio::join!(
            read_list(&self.requests, &control_nodes, &seen),
            read_list(&self.requests, &leases, &seen)
        );
        let mut objects = Vec::new();
        for (list, collected) in [
            (ExtraList::ControlNodes, control_nodes),
            (ExtraList::ControllerLeases, leases),
        ] {
            // Without autopilot the resource does not exist.
            let fault = collected
                .fault
                .filter(|fault| fault.http_status_code() != Some(404));
            extras.failed.extend(fault.map(|fault| (list, (&fault).into())));
            objects.extend(collected.items);
        }
        k0s::set_k0s_controllers_from_objects(extras, objects);
    }
}
