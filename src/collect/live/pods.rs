//! Reads the pods of a namespace. All are read if that is requested or if they fit one page; otherwise only those that a
//! [`Selection`](super::selection) asks for.

use std::cell::Cell;

use futures_util::future::{join, try_join, try_join_all};
use futures_util::stream::{StreamExt, TryStreamExt, iter};
use tokio::sync::oneshot;

use super::collected::Collected;
use super::encoding::{PROTOBUF, TABLE};
use super::list::{JsonPage, ListSpec, PageSizes, read_first_page, read_list};
use super::reader::{ClusterReader, SMALL_PAGE};
use super::request::percent_encoded;
use super::selection::{PodName, Query, ReadPod, Selection, TooManyQueries};
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::{SeenPod, json, proto, undecodable_object_error};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::observed::ObservedPod;

/// The page size for a list of complete pods.
const POD_PAGE_SIZE: u32 = 10_000;

/// The page size for the table of pod names.
const NAME_PAGE_SIZE: u32 = 50_000;

/// The number of pods that are requested by name at once.
const AT_ONCE: usize = 8;

/// Why a selection of pods is given up, and all pods of kube-system are read instead.
#[derive(Debug, thiserror::Error)]
enum SelectionError {
    #[error("{0}")]
    Failed(RequestError),
    #[error("a pod cannot be read")]
    Unreadable,
    /// Teleport drops the rows of a table that have no object, and reports no error.
    #[error("the table of names is incomplete")]
    NamesMissing,
    #[error(transparent)]
    TooManyQueries(#[from] TooManyQueries),
}

impl ClusterReader<'_> {
    /// Reads the pods that may belong to components, from kube-system or from the namespace of `-n`.
    pub(super) async fn read_component_pods(&self) -> Collected<ObservedPod> {
        match self.hosted {
            Some(namespace) => self.read_whole_namespace(namespace).await,
            None if self.request.chunk_size == Some(0) => {
                self.read_whole_namespace(COMPONENT_NAMESPACE).await
            }
            None => self.read_kube_system().await,
        }
    }

    /// Reads every pod of a namespace, and keeps those that may belong to a component.
    pub(super) async fn read_whole_namespace(&self, namespace: &str) -> Collected<ObservedPod> {
        let (wanted, hosted) = (&self.request.wanted, self.hosted);
        let kept = |pod: SeenPod| {
            if namespace == COMPONENT_NAMESPACE {
                self.record_other_pod(&pod);
            }
            pod.kept()
        };
        let spec = ListSpec {
            path: pods_path(namespace),
            query: Query::All.url_parameters(),
            kind: "PodList",
            accept: PROTOBUF,
            pages: self.page_sizes(POD_PAGE_SIZE),
            protobuf: Box::new(|bytes| proto::pod(bytes, wanted, hosted).map(kept)),
            json: JsonPage::List(Box::new(|text| json::pod(text, wanted, hosted).map(kept))),
        };
        read_list(&self.requests, &spec, &self.pods_seen).await
    }

    /// Reads the pods of kube-system that may belong to components. A small cluster has only one page. If there are more,
    /// the names of all pods and the pods with known labels are requested while the first page is still read.
    async fn read_kube_system(&self) -> Collected<ObservedPod> {
        let spec = self.pod_list_spec(&Query::All, self.page_sizes(SMALL_PAGE));
        let (has_more, told) = oneshot::channel();
        let others = async {
            told.await.ok()?;
            let labelled = Query::for_component_labels();
            let labelled = labelled.iter().map(|query| self.read_matching_pods(query));
            Some(try_join(self.read_pod_names(), try_join_all(labelled)).await)
        };
        let first = read_first_page(&self.requests, &spec, &self.pods_seen, has_more);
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
                self.read_whole_namespace(COMPONENT_NAMESPACE).await
            }
        }
    }

    /// Requests the pods that the [`Selection`] asks for, until it is complete.
    async fn read_remaining_component_pods(
        &self,
        first_page: Collected<ReadPod>,
        names: Vec<PodName>,
        pods_found_by_label: Vec<Vec<ReadPod>>,
    ) -> Result<Collected<ObservedPod>, SelectionError> {
        // The first page is the oldest of the reads, so a watch from its version misses no change.
        let version = first_page.version.clone();
        let mut selection = Selection::new(names);
        for pods in pods_found_by_label
            .into_iter()
            .chain([items_if_complete(first_page)?])
        {
            selection.add_read_pods(pods);
        }
        loop {
            let queries = selection.next_queries()?;
            if queries.is_empty() {
                break;
            }
            let answers = iter(&queries).map(|query| self.read_matching_pods(query));
            selection.add_read_pods(answers.buffer_unordered(AT_ONCE).try_concat().await?);
        }
        self.watched_pods.set(selection.watch_query());
        let (items, listed) = selection.into_components_and_count();
        Ok(Collected {
            items,
            listed,
            version,
            ..Collected::default()
        })
    }

    /// The names of all pods.
    async fn read_pod_names(&self) -> Result<Vec<PodName>, SelectionError> {
        let spec = ListSpec {
            path: pods_path(COMPONENT_NAMESPACE),
            query: "includeObject=None".to_owned(),
            kind: "Table",
            accept: TABLE,
            pages: self.page_sizes(NAME_PAGE_SIZE),
            protobuf: Box::new(|_| Err(undecodable_object_error(&"a table has no protobuf"))),
            json: JsonPage::Table(PodName::new),
        };
        items_if_complete(read_list(&self.requests, &spec, &Cell::default()).await)
    }

    async fn read_matching_pods(&self, query: &Query) -> Result<Vec<ReadPod>, SelectionError> {
        let pages = self.page_sizes(POD_PAGE_SIZE);
        items_if_complete(read_list(&self.requests, &self.pod_list_spec(query, pages), &self.pods_seen).await)
    }

    fn record_other_pod(&self, pod: &SeenPod) {
        self.other_pods.borrow_mut().add(pod, self.connection.limits.cap);
    }

    fn pod_list_spec(&self, query: &Query, pages: PageSizes) -> ListSpec<'_, ReadPod> {
        let wanted = &self.request.wanted;
        let sighting = |pod| {
            self.record_other_pod(&pod);
            match pod {
                SeenPod::Kept(pod) => Some(ReadPod::with_component(pod)),
                SeenPod::PassedOver { meta, .. } => Some(ReadPod::without_component(meta)),
                SeenPod::Elsewhere => None,
            }
        };
        ListSpec {
            path: pods_path(COMPONENT_NAMESPACE),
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
pub(super) fn pods_path(namespace: &str) -> String {
    format!("/api/v1/namespaces/{}/pods", percent_encoded(namespace))
}

/// The items of a list, or an error if the list is incomplete or has an unreadable item.
fn items_if_complete<T>(collected: Collected<T>) -> Result<Vec<T>, SelectionError> {
    match collected.fault {
        Some(fault) => Err(SelectionError::Failed(fault)),
        None if collected.broken.is_empty() => Ok(collected.items),
        None => Err(SelectionError::Unreadable),
    }
}

/// The pods that may belong to components.
fn only_component_pods(collected: Collected<ReadPod>) -> Collected<ObservedPod> {
    let Collected {
        items,
        listed,
        broken,
        fault,
        version,
    } = collected;
    let components = items.into_iter().filter_map(|sighting| sighting.component);
    Collected {
        items: components.collect(),
        listed,
        broken,
        fault,
        version,
    }
}
