//! Tests of large pages. If they take too long or too much memory, smaller ones are requested.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use crate::faults::{PATIENT, assert_whole, listed, names, nodes_gap, quiet, read, read_with};
use crate::support::fake_apiserver::{Encoding, Place, Reply, Server, cluster, envelope, field, parameter};
use crate::support::waiting::with_growing_limit;

fn page(next: &str, name: &str) -> Reply {
    let node = field(1, field(1, name));
    let list = [field(1, field(3, next)), field(2, node)].concat();
    Reply::protobuf(200, envelope("NodeList", list))
}

#[test]
fn a_page_that_is_too_large_to_come_in_time_is_asked_for_in_smaller_ones() {
    with_growing_limit(1, |seconds| {
        let limits = Arc::new(Mutex::new(Vec::new()));
        let heard = Arc::clone(&limits);
        let server = Server::start(move |target| {
            if !matches!(Place::of(target), Some(Place::Nodes(_))) {
                return cluster(target, Encoding::Protobuf);
            }
            let limit: u32 = parameter(target, "limit").unwrap().parse().unwrap();
            heard.lock().unwrap().push(limit);
            match parameter(target, "continue").as_deref() {
                None => page("2", "n1"),
                Some(_) if limit > 500 => Reply::Stall,
                Some("2") => page("3", "n2"),
                Some(_) => page("", "n3"),
            }
        });
        let observed = read_with(&server.address(), None, quiet(), seconds).unwrap();
        assert_eq!(names(&observed.nodes, |node| &node.meta.name), ["n1", "n2", "n3"]);
        assert_eq!(*limits.lock().unwrap(), [10_000, 10_000, 500, 500]);
    });
}

#[test]
fn a_page_that_is_too_large_to_hold_as_json_is_asked_for_in_smaller_ones() {
    let server = Server::start(
        |target| match (Place::of(target), parameter(target, "limit").as_deref()) {
            (Some(Place::Nodes(_)), Some("500")) => page("", "small"),
            (Some(Place::Nodes(_)), _) => Reply::json(
                200,
                format!(r#"{{"kind":"NodeList","items":[{}]}}"#, " ".repeat(5 << 20)),
            ),
            _ => cluster(target, Encoding::Protobuf),
        },
    );
    let observed = read_with(&server.address(), None, quiet(), PATIENT).unwrap();
    assert_eq!(names(&observed.nodes, |node| &node.meta.name), ["small"]);
}

#[test]
fn large_answers_take_turns_and_each_is_read_whole() {
    let server = Server::start(|target| {
        let mut reply = cluster(target, Encoding::Json);
        if let (Some(Place::Nodes(_) | Place::Pods(_)), Reply::Whole { body, .. }) =
            (Place::of(target), &mut reply)
        {
            body.extend(" ".repeat(3 << 20).bytes());
        }
        reply
    });
    assert_whole(&read(&server).unwrap(), "pages of 3 MiB");
}

#[test]
fn a_list_that_waits_behind_a_stalled_one_does_not_time_out_with_it() {
    with_growing_limit(1, |seconds| {
        let server = Server::start(move |target| {
            let mut reply = cluster(target, Encoding::Json);
            match (Place::of(target), &mut reply) {
                (Some(Place::Nodes(_)), _) => reply = Reply::LargeStall,
                (Some(Place::Pods(_)), Reply::Whole { body, .. }) => {
                    std::thread::sleep(Duration::from_millis(300 * seconds));
                    body.extend(" ".repeat(3 << 20).bytes());
                }
                _ => {}
            }
            reply
        });
        let observed = read_with(&server.address(), None, quiet(), seconds).unwrap();
        assert!(nodes_gap(&observed).is_some());
        assert_eq!(listed(&observed.pods), Some(4), "{:?}", observed.pods);
    });
}
