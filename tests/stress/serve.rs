//! Tests of the gate server with many connections and large bodies: its memory is limited, and the probes keep answering.

use std::assert_matches;
use std::io::{ErrorKind, Read as _, Write as _};
use std::thread;
use std::time::Duration;

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::support::gate::{DUMP, Request, Server, connect, wait_until};

fn gzip(piece: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(piece).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn slow_heads_and_idle_connections_are_ended() {
    let server = Server::start(&[]);
    let mut half = connect(server.gate);
    half.write_all(b"GET /v1/gate HTTP/1.1\r\nHost: loc").unwrap();
    let mut trickling = connect(server.gate);
    let trickle = thread::spawn(move || {
        wait_until("the server closes", || trickling.write_all(b"G").is_err());
    });
    let idle: Vec<_> = (0..700).map(|_| connect(server.gate)).collect();
    server.is_well();
    // Every connection is ended after two minutes, so only an earlier end shows that there is a limit for heads.
    half.set_read_timeout(Some(Duration::from_secs(100))).unwrap();
    let end = half.read_to_end(&mut Vec::new()).map_err(|error| error.kind());
    assert_matches!(end, Ok(_) | Err(ErrorKind::ConnectionReset));
    trickle.join().unwrap();
    // The waiting clients are served when the idle ones have been disconnected.
    let answer = server.post("/v1/gate?target=1.37&server-version=1.36&allow-incomplete", DUMP);
    assert_eq!(answer.status, 200);
    server.is_well();
    drop(idle);
}

#[test]
fn a_dump_that_unpacks_without_end_is_refused() {
    let server = Server::start(&["--body-timeout=110s", "--answer-timeout=110s"]);
    let bomb = gzip(&vec![b' '; 16 << 20]).repeat(64);
    let answer = server.post("/v1/gate?target=1.37", bomb.clone());
    assert_eq!(answer.status, 413, "{}", answer.text());
    assert_eq!(server.post("/v1/gate?target=1.37", gzip(&bomb)).status, 413);
    server.is_well();
}

#[test]
fn yaml_and_json_made_to_grow_are_refused() {
    let server = Server::start(&[]);
    let row = |(name, before): (char, char)| {
        format!("{name}: &{name} [{}]\n", vec![format!("*{before}"); 9].join(","))
    };
    let rows: String = ('b'..='z').zip('a'..='y').map(row).collect();
    let aliases = format!("a: &a [x,x,x,x,x,x,x,x,x]\n{rows}");
    let aliases = format!("{aliases}kind: Node\napiVersion: v1\nmetadata: {{name: x}}\nstatus: *z\n");
    let deep = "[".repeat(2 << 20);
    let long = format!(
        "{{\"kind\":\"Node\",\"metadata\":{{\"name\":\"{}\"}}}}",
        "x".repeat(20 << 20)
    );
    let flow = "{a: ".repeat(1 << 20);
    for body in [aliases, deep, long, flow] {
        let start: String = body.chars().take(40).collect();
        let answer = server.post("/v1/gate?target=1.37", body);
        assert_matches!(
            answer.status,
            400 | 413,
            "{start}: {} {}",
            answer.status,
            answer.text()
        );
        server.is_well();
    }
}

#[test]
fn large_dumps_are_judged_in_bounded_memory() {
    let server = Server::start(&[
        "--server-version=1.36",
        "--body-timeout=110s",
        "--answer-timeout=110s",
    ]);
    let pad = "x".repeat(9000);
    let yaml = |index: usize| {
        format!(
            "- apiVersion: v1\n  kind: Node\n  metadata:\n    name: n{index}\n    annotations:\n      pad: {pad}\n  \
             status:\n    nodeInfo:\n      kubeletVersion: v1.36.0\n"
        )
    };
    let json = |index: usize| {
        let pods: Vec<_> = (0..10).map(|pod| pod_json(index * 10 + pod, &pad)).collect();
        format!("{},{}", node_json(index, &pad), pods.join(","))
    };
    let json: Vec<_> = (0..500).map(json).collect();
    let yaml: String = (0..500).map(yaml).collect();
    let bodies = [
        format!(
            r#"{{"apiVersion":"v1","kind":"List","items":[{}]}}"#,
            json.join(",")
        ),
        format!("apiVersion: v1\nkind: List\nitems:\n{yaml}"),
    ];
    let gate = server.gate;
    let post = |body: String| {
        let request = Request::new("POST", "/v1/gate?target=1.37&allow-incomplete&output=csv").body(body);
        thread::spawn(move || request.send(gate))
    };
    for posting in bodies.map(post) {
        let answer = posting.join().unwrap();
        assert_eq!(answer.status, 200, "{}", answer.text());
        assert!(
            answer.text().lines().any(|line| line.starts_with("node,n499,")),
            "{}",
            answer.text()
        );
    }
    server.is_well();
}

fn node_json(index: usize, pad: &str) -> String {
    format!(
        r#"{{"apiVersion":"v1","kind":"Node","metadata":{{"name":"n{index}","annotations":{{"pad":"{pad}"}}}},"status":{{"nodeInfo":{{"kubeletVersion":"v1.36.0"}}}}}}"#
    )
}

/// A pod that does not belong to the control plane.
fn pod_json(index: usize, pad: &str) -> String {
    format!(
        r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"p{index}","namespace":"kube-system","annotations":{{"pad":"{pad}"}}}},"spec":{{"containers":[{{"name":"c","image":"i:1"}}]}},"status":{{"phase":"Running"}}}}"#
    )
}

#[test]
fn a_reader_who_does_not_read_holds_nothing_for_long() {
    let server = Server::start(&["--server-version=1.36"]);
    let nodes: Vec<_> = (0..2000).map(|index| node_json(index, "")).collect();
    let dump = format!(
        r#"{{"kind":"List","apiVersion":"v1","items":[{}]}}"#,
        nodes.join(",")
    );
    let request = Request::new("POST", "/v1/gate?target=1.37&allow-incomplete")
        .body(dump)
        .bytes();
    let readers: Vec<_> = (0..6)
        .map(|_| {
            let mut stream = connect(server.gate);
            stream.write_all(&request).unwrap();
            let mut first = [0; 12];
            stream.read_exact(&mut first).unwrap();
            assert_eq!(&first, b"HTTP/1.1 200");
            stream
        })
        .collect();
    server.is_well();
    // The answers were sent or dropped, so the next request is served at once.
    assert_eq!(
        server
            .post("/v1/gate?target=1.37&allow-incomplete&output=name", "[]")
            .status,
        400
    );
    drop(readers);
    server.is_well();
}
