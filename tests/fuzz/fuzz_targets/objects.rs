//! The live decoder: objects, lists, tables and watches of Nodes, Pods and Leases, in protobuf and JSON.

#![no_main]

use kubectl_skew::collect::wire::event::{Change, EventReader, Object};
use kubectl_skew::collect::wire::proto::list::{ListReader, Part};
use kubectl_skew::collect::wire::table::TableReader;
use kubectl_skew::collect::wire::{DecodedPod, json, proto};
use kubectl_skew::inventory::labels::WantedMetadataKeys;
use kubectl_skew::inventory::observed::{Listing, Observed};

libfuzzer_sys::fuzz_target!(|body: &[u8]| {
    assert_eq!(table(body, 61), table(body, usize::MAX));
    let wanted = &WantedMetadataKeys::default();
    let (mut nodes, mut pods, mut leases) = (Vec::new(), Vec::new(), Vec::new());
    for object in objects(body) {
        let (node, pod, lease) = match object {
            Object::Protobuf(it) => (
                proto::node(it.clone(), wanted),
                proto::pod(it.clone(), wanted, None),
                proto::lease(it),
            ),
            Object::Json(it) => (
                json::node(&it, wanted),
                json::pod(&it, wanted, None),
                json::lease(&it),
            ),
        };
        nodes.extend(node);
        pods.extend(pod.ok().and_then(DecodedPod::kept));
        leases.extend(lease.ok().flatten());
    }
    let _ = (proto::refusal(body), json::refusal(body));
    if nodes.len() + pods.len() + leases.len() > 0 {
        kubectl_skew_fuzz::judge(Observed {
            told_version: Some("v1.36.0".to_owned()),
            nodes: Listing::whole(nodes),
            pods: Listing::whole(pods),
            leases: Listing::whole(leases),
            ..Observed::default()
        });
    }
});

/// The names in the body as a Table, which arrives in pieces of this size.
fn table(body: &[u8], size: usize) -> Option<Vec<String>> {
    let (mut reader, mut names) = (TableReader::default(), Vec::new());
    for chunk in body.chunks(size) {
        reader.push(chunk, |name, _| names.push(name.to_owned())).ok()?;
    }
    reader.finish().ok().map(|()| names)
}

/// The body as one object, as a list, and as a watch.
fn objects(body: &[u8]) -> Vec<Object> {
    let mut objects = vec![Object::Protobuf(body.to_vec().into())];
    let _ = json::list(body, |text| objects.push(Object::Json(text.to_owned())));
    let mut list = ListReader::default();
    let mut watches = [true, false].map(EventReader::new);
    for chunk in body.chunks(61) {
        list.push(chunk);
        while let Ok(Some(part)) = list.part() {
            match part {
                Part::Item(item) => objects.push(Object::Protobuf(item)),
                Part::Meta(meta) => drop(proto::list_meta(meta)),
                Part::Kind(_) => {}
            }
        }
        for watch in &mut watches {
            watch.push(chunk);
            while let Ok(Some(event)) = watch.event() {
                if let Change::Written(_, object) = event.change {
                    objects.push(object);
                }
            }
        }
    }
    objects
}
