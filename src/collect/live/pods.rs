//! The pods of a namespace: read whole where it is asked for or fits one page, else those that a
//! [`Selection`](super::selection) asks for.

use std::cell::Cell;

use futures_util::future::{join, try_join, try_join_all};
use futures_util::stream::{StreamExt, TryStreamExt, iter};
use tokio::sync::oneshot;

use super::collected::Collected;
use super::encoding::{PROTOBUF, TABLE};
use super::list::{JsonPage, Pages, Spec, first_page, list};
use super::reader::{ClusterReader, SMALL_PAGE};
use super::request::encoded;
use super::selection::{PodName, Query, Selection, Sighting, TooMany};
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::{SeenPod, json, proto, undecodable};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::observed::ObservedPod;

/// Complete pods in a page.
const PODS: u32 = 10_000;

/// Names in a page.
const NAMES: u32 = 50_000;

/// The number of pods that are requested by name at once.
const AT_ONCE: usize = 8;

/// Why the whole list is read after all.
#[derive(Debug, thiserror::Error)]
enum ReadWhole {
    #[error("{0}")]
    Failed(RequestError),
    #[error("a pod cannot be read")]
    Unreadable,
    /// Teleport drops the rows of a table that have no object, and reports no error.
    #[error("the table of names is incomplete")]
    NamesMissing,
    #[error(transparent)]
    TooMany(#[from] TooMany),
}

impl ClusterReader<'_> {
    /// The pods that may be components': of kube-system, or of the namespace of `-n`.
    pub(super) async fn component_pods(&self) -> Collected<ObservedPod> {
        match self.hosted {
            Some(namespace) => self.whole_namespace(namespace).await,
            None if self.request.chunk_size == Some(0) => self.whole_namespace(COMPONENT_NAMESPACE).await,
            None => self.kube_system().await,
        }
    }

    /// Every pod of a namespace, as far as it may be a component's.
    pub(super) async fn whole_namespace(&self, namespace: &str) -> Collected<ObservedPod> {
        let (wanted, hosted) = (&self.request.wanted, self.hosted);
        let kept = |pod: SeenPod| {
            if namespace == COMPONENT_NAMESPACE {
                self.note(&pod);
            }
            pod.kept()
        };
        let spec = Spec {
            path: pods_of(namespace),
            query: Query::All.parameters(),
            kind: "PodList",
            accept: PROTOBUF,
            pages: self.pages(PODS),
            protobuf: Box::new(|bytes| proto::pod(bytes, wanted, hosted).map(kept)),
            json: JsonPage::List(Box::new(|text| json::pod(text, wanted, hosted).map(kept))),
        };
        list(&self.requests, &spec, &self.pods_seen).await
    }

    /// A small cluster has only one page. If there are more, the names of all pods and the pods with known labels are
    /// requested while the first page is still read.
    async fn kube_system(&self) -> Collected<ObservedPod> {
        let spec = self.sightings(&Query::All, self.pages(SMALL_PAGE));
        let (has_more, told) = oneshot::channel();
        let others = async {
            told.await.ok()?;
            let labelled = Query::of_component_labels();
            let labelled = labelled.iter().map(|query| self.select(query));
            Some(try_join(self.names(), try_join_all(labelled)).await)
        };
        let first = first_page(&self.requests, &spec, &self.pods_seen, has_more);
        let ((first, has_more), others) = join(first, others).await;
        let Some(others) = others.filter(|_| has_more) else {
            return components(first);
        };
        let selected = match others {
            Ok((names, _)) if names.len() < first.items.len().max(1) => Err(ReadWhole::NamesMissing),
            Ok((names, labelled)) => self.selected(first, names, labelled).await,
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
                self.whole_namespace(COMPONENT_NAMESPACE).await
            }
        }
    }

    /// Asks for pods until nothing is left to ask for.
    async fn selected(
        &self,
        first: Collected<Sighting>,
        names: Vec<PodName>,
        labelled: Vec<Vec<Sighting>>,
    ) -> Result<Collected<ObservedPod>, ReadWhole> {
        // The first page is the oldest of the reads, so a watch from its version misses no change.
        let version = first.version.clone();
        let mut selection = Selection::new(names);
        for pods in labelled.into_iter().chain([whole(first)?]) {
            selection.add(pods);
        }
        loop {
            let queries = selection.next()?;
            if queries.is_empty() {
                break;
            }
            let answers = iter(&queries).map(|query| self.select(query));
            selection.add(answers.buffer_unordered(AT_ONCE).try_concat().await?);
        }
        self.watched_pods.set(selection.watched());
        let (items, listed) = selection.finish();
        Ok(Collected {
            items,
            listed,
            version,
            ..Collected::default()
        })
    }

    /// The names of all pods.
    async fn names(&self) -> Result<Vec<PodName>, ReadWhole> {
        let spec = Spec {
            path: pods_of(COMPONENT_NAMESPACE),
            query: "includeObject=None".to_owned(),
            kind: "Table",
            accept: TABLE,
            pages: self.pages(NAMES),
            protobuf: Box::new(|_| Err(undecodable(&"a table has no protobuf"))),
            json: JsonPage::Table(PodName::new),
        };
        whole(list(&self.requests, &spec, &Cell::default()).await)
    }

    async fn select(&self, query: &Query) -> Result<Vec<Sighting>, ReadWhole> {
        let pages = self.pages(PODS);
        whole(list(&self.requests, &self.sightings(query, pages), &self.pods_seen).await)
    }

    fn note(&self, pod: &SeenPod) {
        self.other_pods.borrow_mut().add(pod, self.connection.limits.cap);
    }

    fn sightings(&self, query: &Query, pages: Pages) -> Spec<'_, Sighting> {
        let wanted = &self.request.wanted;
        let sighting = |pod| {
            self.note(&pod);
            match pod {
                SeenPod::Kept(pod) => Some(Sighting::component(pod)),
                SeenPod::PassedOver { meta, .. } => Some(Sighting::other(meta)),
                SeenPod::Elsewhere => None,
            }
        };
        Spec {
            path: pods_of(COMPONENT_NAMESPACE),
            query: query.parameters(),
            kind: "PodList",
            accept: PROTOBUF,
            pages,
            protobuf: Box::new(move |bytes| proto::pod(bytes, wanted, None).map(sighting)),
            json: JsonPage::List(Box::new(move |text| json::pod(text, wanted, None).map(sighting))),
        }
    }
}

/// The path of a namespace's pods.
pub(super) fn pods_of(namespace: &str) -> String {
    format!("/api/v1/namespaces/{}/pods", encoded(namespace))
}

/// The items of a complete list.
fn whole<T>(collected: Collected<T>) -> Result<Vec<T>, ReadWhole> {
    match collected.fault {
        Some(fault) => Err(ReadWhole::Failed(fault)),
        None if collected.broken.is_empty() => Ok(collected.items),
        None => Err(ReadWhole::Unreadable),
    }
}

/// The pods that may belong to components.
fn components(collected: Collected<Sighting>) -> Collected<ObservedPod> {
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
