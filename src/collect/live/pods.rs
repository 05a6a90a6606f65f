//! Reads the pods of a namespace. All are read if that is requested or if they fit one page; otherwise only those that a
//! [`ComponentPodSelection`](super::selection) asks for.

use std::cell::Cell;

use futures_util::future::{join, try_join, try_join_all};
use futures_util::stream::{StreamExt, TryStreamExt, iter};
use tokio::sync::oneshot;

use super::collected::CollectedList;
use super::encoding::{PROTOBUF, TABLE};
use super::list::{JsonPage, ListSpec, PageSizes, read_first_page_and_tell_if_more, read_list};
use super::reader::{ClusterReader, SMALL_PAGE};
use super::request::percent_encoded;
use super::selection::{ComponentPodSelection, FetchedPod, PodName, PodQuery, TooManyQueries};
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::{DecodedPod, json, proto, undecodable_object_error};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::observed::ObservedPod;

/// The page size for a list of complete pods.
const POD_PAGE_SIZE: u32 = 10_000;

/// The page size for the table of pod names.
const NAME_PAGE_SIZE: u32 = 50_000;

/// How many requests for single pods or workloads run concurrently.
const AT_ONCE: usize = 8;

/// Why requesting only the component pods is given up, and all pods of kube-system are read instead.
#[derive(Debug, thiserror::Error)]
enum SelectionError {
    #[error("{0}")]
    Failed(RequestError),
    #[error("a pod cannot be read")]
    Unreadable,
    /// The table of pod names has fewer rows than there are pods. The Teleport proxy drops the rows that have no object,
    /// and reports no error.
    #[error("the table of names is incomplete")]
    NamesMissing,
    #[error(transparent)]
    TooManyQueries(#[from] TooManyQueries),
}

impl ClusterReader<'_> {
    /// Reads the pods that may run a Kubernetes component such as kube-proxy, from kube-system or from the namespace of
    /// `-n`.
    pub(super) async fn read_component_pods(&self) -> CollectedList<ObservedPod> {
        match self.hosted {
            Some(namespace) => self.scan_namespace_for_component_pods(namespace).await,
            None if self.request.chunk_size == Some(0) => {
                self.scan_namespace_for_component_pods(COMPONENT_NAMESPACE).await
            }
            None => self.read_kube_system_component_pods().await,
        }
    }

    /// Reads every pod of a namespace, and keeps those that may run a Kubernetes component such as kube-proxy.
    pub(super) async fn scan_namespace_for_component_pods(
        &self,
        namespace: &str,
    ) -> CollectedList<ObservedPod> {
        let (wanted, hosted) = (&self.request.wanted, self.hosted);
        let kept = |pod: DecodedPod| {
            if namespace == COMPONENT_NAMESPACE {
                self.record_pod_unless_kubernetes_component(&pod);
            }
            pod.kept()
        };
        let spec = ListSpec {
            path: pods_api_path(namespace),
            query: PodQuery::All.url_parameters(),
            kind: "PodList",
            accept: PROTOBUF,
            pages: self.large_and_fallback_page_sizes(POD_PAGE_SIZE),
            protobuf: Box::new(|bytes| proto::pod(bytes, wanted, hosted).map(kept)),
            json: JsonPage::List(Box::new(|text| json::pod(text, wanted, hosted).map(kept))),
        };
        read_list(&self.requests, &spec, &self.pods_seen).await
    }

    /// Reads the pods of kube-system that may belong to components. A small cluster has only one page. If there are more,
    /// the names of all pods and the pods with known labels are requested while the first page is still read.
    async fn read_kube_system_component_pods(&self) -> CollectedList<ObservedPod> {
        let spec = self
            .list_spec_for_kube_system_pods(&PodQuery::All, self.large_and_fallback_page_sizes(SMALL_PAGE));
        let (has_more, told) = oneshot::channel();
        let others = async {
            told.await.ok()?;
            let labelled = PodQuery::for_component_labels();
            let labelled = labelled.iter().map(|query| self.read_matching_pods(query));
            Some(try_join(self.read_kube_system_pod_names(), try_join_all(labelled)).await)
        };
        let first = read_first_page_and_tell_if_more(&self.requests, &spec, &self.pods_seen, has_more);
        let ((first, has_more), others) = join(first, others).await;
        let Some(others) = others.filter(|_| has_more) else {
            return only_component_pods(first);
        };
        let selected = match others {
            Ok((names, _)) if names.len() < first.items.len().max(1) => Err(SelectionError::NamesMissing),
            Ok((names, labelled)) => self.read_remaining_component_pods(first, names, labelled).await,
            Err(why) => Err(why),
        };
        match selected {
            Ok(selected) => selected,
            Err(why) => {
                let console = &self.requests.console;
                console.log(
                    6,
                    &format!("\"Reading every pod of kube-system\" because=\"{why}\""),
                );
                self.pods_seen.set(0);
                self.scan_namespace_for_component_pods(COMPONENT_NAMESPACE).await
            }
        }
    }

    /// Requests further pods of kube-system by name or by label, until every pod that may run a Kubernetes component is
    /// read.
    async fn read_remaining_component_pods(
        &self,
        first_page: CollectedList<FetchedPod>,
        all_pod_names: Vec<PodName>,
        pods_found_by_label: Vec<Vec<FetchedPod>>,
    ) -> Result<CollectedList<ObservedPod>, SelectionError> {
        // The first page is the oldest of the reads, so a watch from its version misses no change.
        let version = first_page.version.clone();
        let mut selection = ComponentPodSelection::new(all_pod_names);
        for pods in pods_found_by_label
            .into_iter()
            .chain([items_if_complete(first_page)?])
        {
            selection.add_fetched_pods(pods);
        }
        loop {
            let queries = selection.next_queries_for_unfetched_pods()?;
            if queries.is_empty() {
                break;
            }
            let answers = iter(&queries).map(|query| self.read_matching_pods(query));
            selection.add_fetched_pods(answers.buffer_unordered(AT_ONCE).try_concat().await?);
        }
        self.watched_pods.set(selection.query_for_pods_to_watch());
        let (items, listed) = selection.into_component_pods_and_total_pod_count();
        Ok(CollectedList {
            items,
            listed,
            version,
            ..CollectedList::default()
        })
    }

    /// The names of all pods in kube-system, read as a table without the pods themselves.
    async fn read_kube_system_pod_names(&self) -> Result<Vec<PodName>, SelectionError> {
        let spec = ListSpec {
            path: pods_api_path(COMPONENT_NAMESPACE),
            query: "includeObject=None".to_owned(),
            kind: "Table",
            accept: TABLE,
            pages: self.large_and_fallback_page_sizes(NAME_PAGE_SIZE),
            protobuf: Box::new(|_| Err(undecodable_object_error(&"a table has no protobuf"))),
            json: JsonPage::Table(PodName::split_into_workload_and_suffix),
        };
        items_if_complete(read_list(&self.requests, &spec, &Cell::default()).await)
    }

    async fn read_matching_pods(&self, query: &PodQuery) -> Result<Vec<FetchedPod>, SelectionError> {
        let pages = self.large_and_fallback_page_sizes(POD_PAGE_SIZE);
        items_if_complete(
            read_list(
                &self.requests,
                &self.list_spec_for_kube_system_pods(query, pages),
                &self.pods_seen,
            )
            .await,
        )
    }

    fn record_pod_unless_kubernetes_component(&self, pod: &DecodedPod) {
        self.other_pods
            .borrow_mut()
            .add_if_not_component(pod, self.connection.limits.cap);
    }

    fn list_spec_for_kube_system_pods(&self, query: &PodQuery, pages: PageSizes) -> ListSpec<'_, FetchedPod> {
        let wanted = &self.request.wanted;
        let sighting = |pod| {
            self.record_pod_unless_kubernetes_component(&pod);
            match pod {
                DecodedPod::Kept(pod) => Some(FetchedPod::from_component_pod(pod)),
                DecodedPod::PassedOver { meta, .. } => Some(FetchedPod::from_non_component_pod(meta)),
                DecodedPod::Elsewhere => None,
            }
        };
        ListSpec {
            path: pods_api_path(COMPONENT_NAMESPACE),
            query: query.url_parameters(),
            kind: "PodList",
            accept: PROTOBUF,
            pages,
            protobuf: Box::new(move |bytes| proto::pod(bytes, wanted, None).map(sighting)),
            json: JsonPage::List(Box::new(move |text| json::pod(text, wanted, None).map(sighting))),
        }
    }
}

/// The path of a namespace's pods.
pub(super) fn pods_api_path(namespace: &str) -> String {
    format!("/api/v1/namespaces/{}/pods", percent_encoded(namespace))
}

/// The items of a list, or an error if the list is incomplete or has an unreadable item.
fn items_if_complete<T>(collected: CollectedList<T>) -> Result<Vec<T>, SelectionError> {
    match collected.fault {
        Some(fault) => Err(SelectionError::Failed(fault)),
        None if collected.broken.is_empty() => Ok(collected.items),
        None => Err(SelectionError::Unreadable),
    }
}

/// Removes from a list the pods that cannot belong to a Kubernetes component such as kube-proxy.
fn only_component_pods(collected: CollectedList<FetchedPod>) -> CollectedList<ObservedPod> {
    let CollectedList {
        items,
        listed,
        broken,
        fault,
        version,
    } = collected;
    let components = items.into_iter().filter_map(|sighting| sighting.component);
    CollectedList {
        items: components.collect(),
        listed,
        broken,
        fault,
        version,
    }
}
