//! Finds kube-proxies and cloud-controller-managers outside kube-system: lists the DaemonSets of all other namespaces,
//! and then the pods of those that run such a component. An ordinary cluster has none, and needs one request.

use std::cell::Cell;

use futures_util::stream::{StreamExt, iter};

use super::collected::into_listing;
use super::encoding::PROTOBUF;
use super::list::{JsonPage, ListSpec, read_list};
use super::pods::pods_api_path;
use super::reader::ClusterReader;
use super::selection::PodQuery;
use crate::collect::wire::daemon_set::DaemonSetWithSelector;
use crate::collect::wire::{DecodedPod, json, proto};
use crate::inventory::observed::{Listing, Observed, ObservedPod, Owner};
use crate::inventory::read_gap::{ReadGap, Resource};

/// The page size for DaemonSets and for their pods.
const PAGE_SIZE: u32 = 10_000;

/// The pods of this many DaemonSets are listed at once.
const AT_ONCE: usize = 4;

/// The kube-proxy and cloud-controller-manager pods found outside kube-system, and what could not be read in the search.
#[derive(Default)]
pub(super) struct PodsOutsideKubeSystem {
    pods: Vec<ObservedPod>,
    gaps: Vec<ReadGap>,
}

impl PodsOutsideKubeSystem {
    /// Adds these pods, and the failures in reading them, to `observed`. If the pods of kube-system could not be listed,
    /// no pod is added: that failure stands for all pods.
    pub(super) fn add_to(self, observed: &mut Observed) {
        observed.gaps.extend(self.gaps);
        if let Listing::Read { items, listed, .. } = &mut observed.pods {
            *listed += self.pods.len();
            items.extend(self.pods);
        }
    }
}

impl ClusterReader<'_> {
    pub(super) async fn read_component_pods_outside_kube_system(&self) -> PodsOutsideKubeSystem {
        let mut all = PodsOutsideKubeSystem::default();
        if self.hosted.is_some() {
            return all;
        }
        let spec = ListSpec {
            path: "/apis/apps/v1/daemonsets".to_owned(),
            query: "fieldSelector=metadata.namespace%21%3Dkube-system".to_owned(),
            kind: "DaemonSetList",
            accept: PROTOBUF,
            pages: self.large_and_fallback_page_sizes(PAGE_SIZE),
            protobuf: Box::new(|bytes| proto::split_object(bytes)?.decode_daemon_set_if_component()),
            json: JsonPage::List(Box::new(|text| {
                json::split_object(text)?.decode_daemon_set_if_component()
            })),
        };
        let daemon_sets = into_listing(read_list(&self.requests, &spec, &Cell::default()).await, None);
        all.gaps = daemon_sets.unread(Resource::DaemonSets, None);
        let mut lists = iter(daemon_sets.items())
            .map(|it| self.read_pods_of_daemon_set(it))
            .buffered(AT_ONCE);
        while let Some(PodsOutsideKubeSystem { pods, gaps }) = lists.next().await {
            all.pods.extend(pods);
            all.gaps.extend(gaps);
        }
        all
    }

    async fn read_pods_of_daemon_set(
        &self,
        DaemonSetWithSelector { daemon_set, selector }: &DaemonSetWithSelector,
    ) -> PodsOutsideKubeSystem {
        let (wanted, owner) = (&self.request.wanted, Owner::new("DaemonSet", &daemon_set.name));
        // The selectors of two DaemonSets may overlap.
        let own = |pod: DecodedPod| pod.kept().filter(|it| it.meta.owner.as_ref() == Some(&owner));
        let spec = ListSpec {
            path: pods_api_path(&daemon_set.namespace),
            query: PodQuery::Labelled(selector.clone()).url_parameters(),
            kind: "PodList",
            accept: PROTOBUF,
            pages: self.large_and_fallback_page_sizes(PAGE_SIZE),
            protobuf: Box::new(|bytes| proto::pod(bytes, wanted, None).map(own)),
            json: JsonPage::List(Box::new(|text| json::pod(text, wanted, None).map(own))),
        };
        let read = read_list(&self.requests, &spec, &self.pods_seen).await;
        let (pods, gap) = if let Some(fault) = &read.fault {
            let gap = daemon_set
                .may_have_pod_with_version()
                .then(|| ReadGap::DaemonSetPods {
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
        PodsOutsideKubeSystem {
            pods,
            gaps: Vec::from_iter(gap),
        }
    }
}
