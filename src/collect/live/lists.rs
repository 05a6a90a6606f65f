//! The lists that are read whole: Nodes, and the apiservers' Leases.

use std::cell::Cell;

use super::collected::Collected;
use super::encoding::PROTOBUF;
use super::list::{JsonPage, Spec, list};
use super::reader::Reader;
use crate::collect::wire::{json, proto};
use crate::inventory::observed::{ObservedLease, ObservedNode};

pub(super) const NODES_PATH: &str = "/api/v1/nodes";
pub(super) const LEASES_PATH: &str = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
pub(super) const LEASES_QUERY: &str = "labelSelector=apiserver.kubernetes.io%2Fidentity%3Dkube-apiserver";

/// Nodes in a page. Each has about six kilobytes and is decoded while it arrives.
const NODES: u32 = 10_000;

/// Each apiserver has one Lease.
const LEASES: u32 = 500;

impl Reader<'_> {
    pub(super) async fn nodes(&self) -> Option<Collected<ObservedNode>> {
        if self.hosted.is_some() {
            return None;
        }
        let wanted = &self.request.wanted;
        let spec = Spec {
            path: NODES_PATH.to_owned(),
            query: String::new(),
            kind: "NodeList",
            accept: PROTOBUF,
            pages: self.pages(NODES),
            protobuf: Box::new(|bytes| proto::node(bytes, wanted).map(Some)),
            json: JsonPage::List(Box::new(|text| json::node(text, wanted).map(Some))),
        };
        Some(list(&self.requests, &spec, &self.nodes_seen).await)
    }

    pub(super) async fn leases(&self) -> Option<Collected<ObservedLease>> {
        if self.hosted.is_some() {
            return None;
        }
        let spec = Spec {
            path: LEASES_PATH.to_owned(),
            query: LEASES_QUERY.to_owned(),
            kind: "LeaseList",
            accept: PROTOBUF,
            pages: self.pages(LEASES),
            protobuf: Box::new(proto::lease),
            json: JsonPage::List(Box::new(json::lease)),
        };
        Some(list(&self.requests, &spec, &Cell::default()).await)
    }
}
