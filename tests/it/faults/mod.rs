//! Tests of live reads with a server that fails: every fault for every read, on the first page and in the middle of a
//! list, becomes a gap or an error within a limited time. An incomplete list never counts as complete, and nothing is
//! counted twice.

mod best_effort;
mod budgets;
mod cases;
mod daemon_sets;
mod following;
mod lasting;
mod openshift;
mod passing;
mod redaction;
mod rights;
mod selection;
mod slow;

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

use kubectl_skew::collect::connect::Console;
use kubectl_skew::collect::connect::{ConnectError, ConnectErrorKind, ConnectOptions, Connection};
use kubectl_skew::collect::live::{ClusterReadRequest, LastBudgetRead, observe};
use kubectl_skew::inventory::gap::{Gap, GapReason};
use kubectl_skew::inventory::labels::WantedMetadataKeys;
use kubectl_skew::inventory::observed::{Listing, Observed};
use kubectl_skew::inventory::read_gap::{ReadGap, Resource};

use crate::support::fake_apiserver::{Encoding, Place, Reply, Server, cluster, json_status};
use crate::support::process::isolated;
use crate::support::waiting::with_growing_limit;

/// The time limit for a request, in seconds, where no test waits for it.
const PATIENT: u64 = 120;

/// Runs the test of a fault, with a short time limit only if the fault is an answer that never ends.
fn with_limit_for(reply: &Reply, test: impl Fn(u64)) {
    if matches!(reply, Reply::Silence | Reply::Stall | Reply::Drip) {
        with_growing_limit(1, test);
    } else {
        test(PATIENT);
    }
}

fn read(server: &Server) -> Result<Observed, ConnectError> {
    read_in_pages(server, 2)
}

fn read_within(server: &Server, seconds: u64) -> Result<Observed, ConnectError> {
    read_with(&server.address(), Some(2), quiet(), seconds)
}

fn quiet() -> Console {
    Console::to(0, Box::new(std::io::sink()))
}

fn read_in_pages(server: &Server, chunk_size: u32) -> Result<Observed, ConnectError> {
    read_with_console(server, chunk_size, quiet())
}

fn read_with_console(server: &Server, chunk_size: u32, console: Console) -> Result<Observed, ConnectError> {
    read_with(&server.address(), Some(chunk_size), console, PATIENT)
}

fn read_with(
    address: &str,
    chunk_size: Option<u32>,
    console: Console,
    seconds: u64,
) -> Result<Observed, ConnectError> {
    let folder = tempfile::tempdir().expect("a folder");
    let kubeconfig = folder.path().join("config");
    std::fs::write(&kubeconfig, "").expect("a file");
    let options = ConnectOptions {
        kubeconfig: Some(kubeconfig),
        server: Some(address.to_owned()),
        request_timeout: Some(format!("{seconds}s")),
        ..ConnectOptions::default()
    };
    let connection = Connection::open_with(&options, console)?;
    let request = ClusterReadRequest {
        budgets: false.into(),
        last_budget_read: LastBudgetRead::default(),
        hosted: None,
        chunk_size,
        wanted: WantedMetadataKeys::default(),
        kubectl_version: Some("v1.37.0".to_owned()),
        server_version: None,
    };
    observe(&connection, &request).map(|(observed, _)| observed)
}

fn names<'a, T>(listing: &'a Listing<T>, name: impl Fn(&'a T) -> &'a str) -> Vec<&'a str> {
    listing.items().iter().map(name).collect()
}

/// Asserts the complete result for the server's cluster.
fn assert_whole(observed: &Observed, what: &str) {
    assert_eq!(observed.versions.len(), 1, "{what}");
    assert_eq!(observed.versions[0].git_version, "v1.37.1", "{what}");
    assert_eq!(
        names(&observed.nodes, |node| &node.meta.name),
        ["n1", "n2", "n3"],
        "{what}"
    );
    assert_eq!(
        names(&observed.pods, |pod| &pod.meta.name),
        ["kube-proxy-a", "kube-proxy-b"],
        "{what}"
    );
    assert_eq!(observed.leases.items().len(), 1, "{what}");
    for (listed, expected) in [
        (listed(&observed.nodes), 3),
        (listed(&observed.pods), 4),
        (listed(&observed.leases), 1),
    ] {
        assert_eq!(listed, Some(expected), "{what}");
    }
    assert!(observed.gaps.is_empty(), "{what}: {:?}", observed.gaps);
}

/// The number of objects in a complete list; `None` if it is incomplete.
fn listed<T>(listing: &Listing<T>) -> Option<usize> {
    match listing {
        Listing::Read {
            listed,
            cut: None,
            broken,
            ..
        } if broken.is_empty() => Some(*listed),
        _ => None,
    }
}

/// The gap of a list that was not read completely.
fn gap<T>(listing: &Listing<T>, resource: Resource, namespace: Option<&str>) -> Option<Gap> {
    let mut gaps = listing.unread(resource, namespace).into_iter();
    gaps.find(|gap| matches!(gap, ReadGap::Failed { .. }))
        .map(|gap| Gap::of(GapReason::Read(gap)))
}

fn nodes_gap(observed: &Observed) -> Option<Gap> {
    gap(&observed.nodes, Resource::Nodes, None)
}

/// The number of objects before the failure.
fn read_of(gap: &Gap) -> Option<usize> {
    match &gap.reason {
        GapReason::Read(ReadGap::Failed { read, .. }) => Some(*read),
        _ => None,
    }
}

/// The first gap that belongs to no listing, except that of the DaemonSets.
fn other_gap(observed: &Observed) -> Option<Gap> {
    let mut gaps = observed
        .gaps
        .iter()
        .map(|gap| Gap::of(GapReason::Read(gap.clone())));
    gaps.find(|gap| gap.skipped() != Some(Resource::DaemonSets))
}

/// The gap of the failed read.
fn gap_at(observed: &Observed, place: Place) -> Option<Gap> {
    let namespace = Some("kube-system");
    match place {
        Place::Version => other_gap(observed),
        Place::Nodes(_) => nodes_gap(observed),
        Place::Pods(_) => gap(&observed.pods, Resource::Pods, namespace),
        Place::Leases => gap(&observed.leases, Resource::Leases, namespace),
    }
}

const PLACES: [Place; 6] = [
    Place::Version,
    Place::Nodes(1),
    Place::Nodes(2),
    Place::Pods(1),
    Place::Pods(2),
    Place::Leases,
];

fn status(code: u16) -> Reply {
    Reply::json(code, json_status(code, "Reason", "no"))
}

/// Runs cases a few at a time, because they mostly wait.
fn in_parallel<T: Send>(cases: Vec<T>, run: impl Fn(T) + Sync) {
    let cases = Mutex::new(cases.into_iter());
    thread::scope(|scope| {
        for _ in 0..12 {
            scope.spawn(|| {
                loop {
                    let next = cases
                        .lock()
                        .expect("no case panics while it holds the lock")
                        .next();
                    let Some(case) = next else { break };
                    run(case);
                }
            });
        }
    });
}

#[test]
fn the_server_that_does_not_fail_is_read_whole_in_both_encodings() {
    for encoding in [Encoding::Protobuf, Encoding::Json] {
        for pages in [0, 1, 2, 500] {
            let server = Server::start(move |request| cluster(request, encoding));
            let observed = read_in_pages(&server, pages).unwrap();
            assert_whole(&observed, &format!("{encoding:?} in pages of {pages}"));
        }
    }
    let read_as = |encoding| {
        let server = Server::start(move |request| cluster(request, encoding));
        format!("{:#?}", read(&server).unwrap())
    };
    assert_eq!(read_as(Encoding::Protobuf), read_as(Encoding::Json));
}

#[test]
fn compressed_answers_are_read_whole_or_not_taken_for_whole() {
    for encoding in [Encoding::Protobuf, Encoding::Json] {
        let server = Server::start(move |request| cluster(request, encoding).gzipped(1, None));
        assert_whole(&read(&server).unwrap(), &format!("gzip of {encoding:?}"));
        // The decompressor of the client library stops after the first member, and a body may end too early.
        for (name, members, keep) in [("two members", 2, None), ("half", 1, Some(60))] {
            let server = Server::start(move |request| match Place::of(request) {
                Some(Place::Nodes(2)) => cluster(request, encoding).gzipped(members, keep),
                _ => cluster(request, encoding),
            });
            let observed = read(&server).unwrap();
            let gap = nodes_gap(&observed).unwrap_or_else(|| panic!("{name} of {encoding:?}: no gap"));
            assert_eq!(read_of(&gap), Some(2), "{name}: {gap:?}");
        }
    }
}

#[test]
fn a_user_without_rights_has_gaps_and_no_error() {
    let message = r#"nodes is forbidden: User "ann" cannot list"#;
    let server = Server::start(move |_| Reply::json(403, json_status(403, "Forbidden", message)));
    let observed = read(&server).unwrap();
    for (place, skipped) in [
        (Place::Nodes(1), Resource::Nodes),
        (Place::Pods(1), Resource::Pods),
        (Place::Leases, Resource::Leases),
        (Place::Version, Resource::Version),
    ] {
        let gap = gap_at(&observed, place).unwrap_or_else(|| panic!("no gap for {skipped:?}"));
        assert_eq!(gap.skipped(), Some(skipped));
        let user = gap.grant().and_then(|grant| grant.user);
        let expected = (skipped != Resource::Version).then_some("ann");
        assert_eq!(user.as_deref(), expected);
    }
}

#[test]
fn a_kept_connection_that_the_server_closes_between_pages_is_made_newly_broken() {
    let asked = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&asked);
    let server = Server::start(move |request| {
        counter.fetch_add(1, Ordering::SeqCst);
        cluster(request, Encoding::Protobuf).and_close()
    });
    assert_whole(&read_in_pages(&server, 1).unwrap(), "closing after each answer");
    assert!(asked.load(Ordering::SeqCst) >= 9);
}

#[test]
fn nothing_listens_or_nothing_is_there() {
    // A port that is bound without a listener refuses connections, and no other test can take it.
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let address = format!("http://{}", socket.local_addr().unwrap());
    let error = read_with(&address, None, quiet(), PATIENT).unwrap_err();
    let source = std::error::Error::source(&error).unwrap().to_string();
    assert!(source.contains("the connection was refused"), "{source}");
    assert_eq!(error.kind(), ConnectErrorKind::Unreachable);
    assert!(error.hint().is_some());

    // No name server is asked for a label of more than 63 characters, and no proxy without an environment.
    let ran = isolated()
        .arg(format!("--server=http://{}.invalid", "x".repeat(64)))
        .arg("--kubectl-version=v1.37.0")
        .output()
        .unwrap();
    let told = String::from_utf8_lossy(&ran.stderr);
    assert_eq!(ran.status.code(), Some(1), "{told}");
    assert!(
        told.contains("could not be resolved") && told.contains("VPN"),
        "{told}"
    );
}
