//! Tests with answers that try to fill the memory: the real binary ends with a gap or an error, within limited time and
//! memory.

use std::process::{Command, Stdio};
use std::thread;
use std::time::Duration;

use crate::support::fake_apiserver::{
    Encoding, Place, Read, Reply, Server, cluster, envelope, field, page_of,
};
use crate::support::usage;

const MOST_MEMORY: u64 = 100 << 20;
/// The CPU time after which a run counts as hung. Work that grows faster than the input would take hours.
const MOST_TIME: Duration = Duration::from_secs(300);

/// What an answer makes the program keep.
#[derive(Clone, Copy)]
enum Kept {
    /// Nothing, so it must stay small without `--max-memory`.
    Nothing,
    /// Its objects, so `--max-memory` must end the run.
    Objects,
}

/// The exit code, the CPU time, the highest memory use and the standard error of a run.
fn run(server: &Server, kept: Kept) -> (Option<i32>, Duration, u64, String) {
    let stderr = tempfile::NamedTempFile::new().unwrap();
    let mut child = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .args([
            "--target",
            "1.38",
            "-o",
            "json",
            "--kubectl-version",
            "v1.37.0",
            "--request-timeout=10m",
            match kept {
                Kept::Nothing => "--max-memory=0",
                Kept::Objects => "--max-memory=100",
            },
            "--server",
        ])
        .arg(server.address())
        .env_clear()
        .env("HOME", "/nonexistent")
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(stderr.reopen().unwrap())
        .spawn()
        .unwrap();
    let (mut peak, mut computed) = (0, Duration::ZERO);
    loop {
        peak = peak.max(usage::peak(child.id()) << 10);
        computed = computed.max(usage::cpu_time(child.id()));
        if let Some(status) = child.try_wait().unwrap() {
            return (
                status.code(),
                computed,
                peak,
                std::fs::read_to_string(&stderr).unwrap(),
            );
        }
        if computed > MOST_TIME {
            child.kill().unwrap();
        }
        thread::sleep(Duration::from_millis(2));
    }
}

fn json_list(kind: &str, item: &str, count: usize) -> Reply {
    let items = vec![item; count].join(",");
    Reply::json(
        200,
        format!(r#"{{"kind":"{kind}","apiVersion":"v1","metadata":{{}},"items":[{items}]}}"#),
    )
}

fn protobuf_list(kind: &str, item: &[u8], count: usize) -> Reply {
    Reply::protobuf(200, envelope(kind, field(2, item).repeat(count)))
}

/// The kind that a request expects.
fn kind(target: &str) -> &'static str {
    match (Place::of(target), Read::of(target)) {
        (_, Some(Read::Names)) => "Table",
        (_, Some(_)) => "PodList",
        (Some(Place::Nodes(_)), _) => "NodeList",
        _ => "LeaseList",
    }
}

fn attack(name: &str, answer: impl Fn(&'static str) -> Reply) {
    attack_that_keeps(Kept::Nothing, name, answer);
}

/// Every list is answered in this way, compressed; the pods only from the second page on.
fn attack_that_keeps(kept: Kept, name: &str, answer: impl Fn(&'static str) -> Reply) {
    let kinds = ["NodeList", "PodList", "LeaseList", "Table"];
    let replies = kinds.map(|kind| (kind, answer(kind).gzipped(1, None)));
    let server = Server::start(move |target| {
        let kind = kind(target);
        match Place::of(target) {
            Some(Place::Version) | None => cluster(target, Encoding::Protobuf),
            // A second page starts the selection with all its reads at once.
            Some(Place::Pods(1)) if Read::of(target) == Some(Read::FirstPage) => {
                let more = field(1, field(3, "more"));
                Reply::protobuf(200, envelope("PodList", more))
            }
            Some(_) => {
                let found = replies.iter().find(|(of, _)| *of == kind);
                found.map(|(_, reply)| reply.clone()).unwrap()
            }
        }
    });
    let (code, time, peak, stderr) = run(&server, kept);
    let is_ended = code == Some(1) && stderr.contains("needs more than 100 MiB of memory");
    assert_eq!(
        is_ended,
        matches!(kept, Kept::Objects),
        "{name}: {code:?} {stderr}"
    );
    // The result may be blocked, unknown or an error, but never ready or a crash.
    std::assert_matches!(code, Some(1 | 2), "{name}: {code:?}");
    assert!(peak > 0 && peak < MOST_MEMORY, "{name} took {} MiB", peak >> 20);
    eprintln!("{name}: {} MiB, {time:?}", peak >> 20);
}

#[test]
fn lists_of_a_million_empty_items_are_bounded() {
    attack("JSON", |kind| json_list(kind, "{}", 1_000_000));
    attack("JSON with a kind", |kind| {
        json_list(kind, r#"{"kind":"Node"}"#, 1_000_000)
    });
    attack("null", |kind| json_list(kind, "null", 1_000_000));
    attack("protobuf", |kind| protobuf_list(kind, b"", 3_000_000));
    attack("protobuf with empty members", |kind| {
        protobuf_list(
            kind,
            &[field(1, ""), field(2, ""), field(3, "")].concat(),
            1_000_000,
        )
    });
    attack("table", |_| json_list("Table", r#"{"cells":[1]}"#, 1_000_000));
}

#[test]
fn bodies_that_unpack_to_much_more_are_bounded() {
    attack("blanks", |_| Reply::json(200, " ".repeat(200 << 20)));
    attack("an open text", |_| {
        Reply::json(
            200,
            format!(r#"{{"kind":"NodeList","items":["{}"#, "x".repeat(200 << 20)),
        )
    });
    attack("open brackets", |_| Reply::json(200, "[".repeat(23 << 20)));
    attack("an unknown field", |kind| {
        Reply::protobuf(200, envelope(kind, field(9, vec![0; 300 << 20])))
    });
    attack("one large item", |kind| protobuf_list(kind, &vec![0; 7 << 20], 3));
    attack("a refusal", |_| Reply::json(403, " ".repeat(200 << 20)));
}

#[test]
fn lists_without_an_end_are_bounded() {
    attack_that_keeps(Kept::Objects, "nodes in JSON", |kind| {
        json_list(kind, r#"{"metadata":{"name":"n"}}"#, 900_000)
    });
    let node = [field(1, field(1, "n")), field(3, field(7, field(7, "v1.37.0")))].concat();
    attack_that_keeps(Kept::Objects, "nodes in protobuf", |kind| {
        protobuf_list(kind, &node, 1_000_000)
    });
}

#[test]
fn objects_of_a_million_parts_are_bounded() {
    let images = format!(
        r#"{{"metadata":{{"name":"n"}},"status":{{"images":[{}]}}}}"#,
        vec!["{}"; 600_000].join(",")
    );
    attack("images in JSON", |kind| json_list(kind, &images, 10));
    let containers = format!(
        r#"{{"metadata":{{"name":"p"}},"spec":{{"containers":[{}]}}}}"#,
        vec!["{}"; 600_000].join(",")
    );
    attack("containers in JSON", |kind| json_list(kind, &containers, 10));
    let image = [field(1, field(1, "n")), field(3, field(8, "").repeat(2_000_000))].concat();
    attack("images in protobuf", |kind| protobuf_list(kind, &image, 5));
}

#[test]
fn few_objects_with_long_texts_are_bounded() {
    let long = "x".repeat(900_000);
    let name = field(1, field(1, &long));
    let version = [field(1, field(1, "n")), field(3, field(7, field(7, &long)))].concat();
    for (what, node) in [("names", name), ("versions", version)] {
        attack(what, |kind| {
            protobuf_list(kind, &node, if kind == "NodeList" { 150 } else { 0 })
        });
    }
}

#[test]
fn the_largest_cluster_is_read_with_default_flags() {
    let server = Server::start(|target| {
        let Some(Place::Nodes(_)) = Place::of(target) else {
            return cluster(target, Encoding::Protobuf);
        };
        let (range, next) = page_of(target, 150_000);
        let node = |index| {
            let status = field(3, field(7, field(7, "v1.36.1")));
            field(2, [field(1, field(1, format!("n{index}"))), status].concat())
        };
        let page = field(1, field(3, next)).into_iter().chain(range.flat_map(node));
        Reply::protobuf(200, envelope("NodeList", page.collect()))
    });
    let run = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .args([
            "--target=1.40",
            "-oname",
            "--request-timeout=10m",
            "--server",
            &server.address(),
        ])
        .env_clear()
        .output()
        .unwrap();
    assert_eq!(String::from_utf8_lossy(&run.stdout).lines().count(), 150_000);
}
