//! Finds kube-proxies and cloud-controller-managers outside kube-system: lists the DaemonSets of all other namespaces,
//! and then the pods of those that run such a component. An ordinary cluster has none, and needs one request.

use std::cell::Cell;

use futures_util::stream::{StreamExt, iter};

use super::collected::into_listing;
use super::encoding::PROTOBUF;
use super::list::{JsonPage, ListSpec, read_list};
use super::pods::pods_path;
use super::reader::ClusterReader;
use super::selection::Query;
use crate::collect::wire::daemon_set::SeenDaemonSet;
use crate::collect::wire::{SeenPod, json, proto};
use crate::inventory::daemon_set::Rollout;
use crate::inventory::observed::{Listing, Observed, ObservedPod, Owner};
use crate::inventory::read_gap::{ReadGap, Resource};

/// The page size for DaemonSets and for their pods.
const PAGE_SIZE: u32 = 10_000;

/// The pods of this many DaemonSets are listed at once.
const AT_ONCE: usize = 4;

/// The pods of components that were found outside kube-system, and the gaps of those reads.
#[derive(Default)]
pub(super) struct OutsidePods {
    pods: Vec<ObservedPod>,
    gaps: Vec<ReadGap>,
}

impl OutsidePods {
    /// Adds the pods to those of kube-system. If that list failed, its gap stands for all pods.
    pub(super) fn add_to(self, observed: &mut Observed) {
        observed.gaps.extend(self.gaps);
        if let Listing::Read { items, listed, .. } = &mut observed.pods {
            *listed += self.pods.len();
            items.extend(self.pods);
        }
    }
}

impl ClusterReader<'_> {
    pub(super) async fn read_pods_outside_kube_system(&self) -> OutsidePods {
        let mut all = OutsidePods::default();
        if self.hosted.is_some() {
            return all;
        }
        let spec = ListSpec {
            path: "/apis/apps/v1/daemonsets".to_owned(),
            query: "fieldSelector=metadata.namespace%21%3Dkube-system".to_owned(),
            kind: "DaemonSetList",
            accept: PROTOBUF,
            pages: self.page_sizes(PAGE_SIZE),
            protobuf: Box::new(|bytes| proto::members(bytes)?.daemon_set()),
            json: JsonPage::List(Box::new(|text| json::members(text)?.daemon_set())),
        };
        let daemon_sets = into_listing(read_list(&self.requests, &spec, &Cell::default()).await, None);
        all.gaps = daemon_sets.unread(Resource::DaemonSets, None);
        let mut lists = iter(daemon_sets.items())
            .map(|it| self.pods_of_daemon_set(it))
            .buffered(AT_ONCE);
        while let Some(OutsidePods { pods, gaps }) = lists.next().await {
            all.pods.extend(pods);
            all.gaps.extend(gaps);
        }
        all
    }

    async fn pods_of_daemon_set(
        &self,
        SeenDaemonSet { daemon_set, selector }: &SeenDaemonSet,
    ) -> OutsidePods {
        let (wanted, owner) = (&self.request.wanted, Owner::new("DaemonSet", &daemon_set.name));
        // The selectors of two DaemonSets may overlap.
        let own = |pod: SeenPod| pod.kept().filter(|it| it.meta.owner.as_ref() == Some(&owner));
        let spec = ListSpec {
            path: pods_path(&daemon_set.namespace),
            query: Query::Labelled(selector.clone()).url_parameters(),
            kind: "PodList",
            accept: PROTOBUF,
            pages: self.page_sizes(PAGE_SIZE),
            protobuf: Box::new(|bytes| proto::pod(bytes, wanted, None).map(own)),
            json: JsonPage::List(Box::new(|text| json::pod(text, wanted, None).map(own))),
        };
        let read = read_list(&self.requests, &spec, &self.pods_seen).await;
        let (pods, gap) = if let Some(fault) = &read.fault {
            let gap = (daemon_set.rollout != Rollout::Empty).then(|| ReadGap::DaemonSetPods {
                daemon_set: daemon_set.clone(),
                fault: fault.into(),
            });
            (Vec::new(), gap)
        } else {
            let gap = (!read.broken.is_empty()).then(|| ReadGap::Unreadable {
                resource: Resource::Pods,
                namespace: Some(daemon_set.namespace.clone()),
                objects: read.broken,
            });
            (read.items, gap)
        };
        OutsidePods {
            pods,
            gaps: Vec::from_iter(gap),
        }
    }
}
