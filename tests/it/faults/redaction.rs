//! Tests that a redacted snapshot of a live cluster contains no text of the server, also if the server refuses,
//! redirects or is not Kubernetes.

use kubectl_skew::collect::dump::{DumpRequest, Input, observe};
use kubectl_skew::collect::save::save;
use kubectl_skew::inventory::labels::WantedMetadataKeys;

use super::read;
use crate::support::fake_apiserver::{Encoding, Place, Reply, Server, cluster, json_status, proto_status};

/// The names that must not appear.
const MARKS: [&str; 6] = [
    "zq7user",
    "123456789012",
    "zq7role",
    "zq7webhook",
    "zq7etcd",
    "zq7title",
];

#[test]
fn nothing_that_a_server_said_survives() {
    let message = "nodes is forbidden: User \"arn:aws:sts::123456789012:assumed-role/zq7role/zq7user@corp.example\" \
                   cannot list resource: webhook zq7webhook.corp.example denied; etcdserver zq7etcd.corp:2379";
    let title = "<html><head><title>zq7title of corp</title></head></html>";
    let replies = [
        ("403", Reply::json(403, json_status(403, "Forbidden", message))),
        (
            "403 in protobuf",
            Reply::protobuf(403, proto_status(403, "Forbidden", message)),
        ),
        (
            "a reason of its own",
            Reply::json(403, json_status(403, "zq7role", message)),
        ),
        ("404", Reply::json(404, json_status(404, "NotFound", message))),
        (
            "500",
            Reply::json(500, json_status(500, "InternalError", message)),
        ),
        ("a gateway's page", Reply::of(200, "text/html; zq7role", title)),
        ("a gateway's error", Reply::of(502, "text/html", title)),
        (
            "a redirect",
            Reply::of(302, "", "").with("location", "https://zq7etcd.corp.example/zq7user"),
        ),
        (
            "garbage",
            Reply::json(
                200,
                "{\"kind\":\"zq7role\",\"items\":[{\"metadata\":{\"name\":[\"zq7user\"]}}]}",
            ),
        ),
    ];
    for (name, reply) in replies {
        for refused in [Place::Nodes(1), Place::Pods(1), Place::Leases, Place::Version] {
            let reply = reply.clone();
            let server = Server::start(move |request| match Place::of(request) {
                Some(place) if place.is_same_read(refused) => reply.clone(),
                _ => cluster(request, Encoding::Protobuf),
            });
            // If the server is not Kubernetes, it is an error, and nothing is saved.
            let Ok(observed) = read(&server) else { continue };
            let mut bytes = Vec::new();
            save(&observed, None, true, &mut bytes).unwrap();
            let text = String::from_utf8(bytes).unwrap();
            let of_cluster = ["\"n1\"", "\"n2\"", "127.0.0.1"];
            for mark in MARKS.into_iter().chain(of_cluster) {
                assert!(!text.contains(mark), "{name} of {refused:?}: {mark} in {text}");
            }
            let bytes = Box::leak(text.into_bytes().into_boxed_slice());
            let (again, _) = observe(&DumpRequest {
                inputs: vec![Input::Bytes {
                    name: "redacted".to_owned(),
                    bytes,
                }],
                hosted: None,
                wanted: WantedMetadataKeys::default(),
                server_version: None,
            })
            .unwrap_or_else(|error| panic!("{name} of {refused:?}: {error}"));
            assert_eq!(
                again.unread().len(),
                observed.unread().len(),
                "{name} of {refused:?}"
            );
        }
    }
}
