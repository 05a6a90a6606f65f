//! Tests that time and memory stay limited whatever a file contains, measured for the whole program. The result must be
//! an error or a gap, never "ready".

#![cfg(target_os = "linux")]

use std::fmt::Write as _;
use std::fs;
use std::io::{Read as _, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::support::usage;

/// The highest allowed memory use, in KiB.
const MAX_PEAK: u64 = 100 << 10;
/// The CPU time after which a run counts as hung. Work that grows faster than the input would take hours.
const MAX_TIME: Duration = Duration::from_secs(300);

#[derive(Debug, Default)]
struct Run {
    exit: Option<i32>,
    peak: u64,
    time: Duration,
    stderr: String,
}

fn judge(path: &Path, flags: &[&str]) -> Run {
    measure(path, &[&["--server-version", "v1.36.2"], flags].concat())
}

fn measure(path: &Path, flags: &[&str]) -> Run {
    let mut child = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .arg("-f")
        .arg(path)
        .args(flags)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stderr = child.stderr.take().unwrap();
    let reader = std::thread::spawn(move || {
        let mut text = String::new();
        let _ = stderr.read_to_string(&mut text);
        text
    });
    let mut run = Run::default();
    loop {
        // The kernel counts both values; only the last moment is missed.
        run.peak = run.peak.max(usage::peak(child.id()));
        run.time = run.time.max(usage::cpu_time(child.id()));
        if let Some(exit) = child.try_wait().unwrap() {
            run.exit = exit.code();
            run.stderr = reader.join().unwrap();
            return run;
        }
        if run.peak > 10 * MAX_PEAK || run.time > MAX_TIME {
            child.kill().unwrap();
            child.wait().unwrap();
            return run;
        }
        std::thread::sleep(Duration::from_millis(2));
    }
}

fn gzip(text: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(text).unwrap();
    encoder.finish().unwrap()
}

fn list(kind: &str, count: usize, item: impl Fn(usize) -> String) -> String {
    let mut text = format!("{{\"kind\":\"{kind}\",\"apiVersion\":\"v1\",\"items\":[");
    for index in 0..count {
        text.push_str(if index == 0 { "" } else { "," });
        text.push_str(&item(index));
    }
    text + "]}"
}

fn node(index: usize) -> String {
    format!(
        "{{\"kind\":\"Node\",\"metadata\":{{\"name\":\"n{index}\",\"resourceVersion\":\"{index}\"}},\"status\":{{\"nodeInfo\":\
         {{\"kubeletVersion\":\"v1.36.0\"}}}}}}"
    )
}

fn pod(index: usize) -> String {
    format!(
        "{{\"metadata\":{{\"name\":\"p{index}\",\"namespace\":\"kube-system\"}},\"spec\":{{\"nodeName\":\"n\",\"containers\":\
         [{{\"image\":\"x\"}}]}}}}"
    )
}

fn numbered(count: usize, line: impl Fn(usize) -> String) -> String {
    let mut text = String::new();
    for index in 0..count {
        let _ = writeln!(text, "{}", line(index));
    }
    text
}

const MB: usize = 1 << 20;

/// Small files that become very large. Each attacks another part of the reader.
fn json_files() -> Vec<(&'static str, Vec<u8>)> {
    let copies = list("NodeList", 200_000, |index| {
        node(index).replace(&format!("\"n{index}\""), "\"n\"")
    });
    let wide = format!(
        "{{\"kind\":\"Pod\",\"metadata\":{{\"name\":\"kube-proxy-x\",\"namespace\":\"kube-system\",\"uid\":\"x\"}},\"spec\":\
         {{\"containers\":[{}{{}}]}}}}",
        "{},".repeat(1_500_000)
    );
    let empty = list("NodeList", 1_000_000, |_| "{}".to_owned());
    let kinds = list("List", 500_000, |_| "{\"kind\":\"Node\"}".to_owned());
    let unlisted = list("", 300_000, |index| node(index).replace("\"kind\":\"Node\",", ""));
    let keys = numbered(4_000_000, |index| format!("\"k{index}\":1,"));
    let roles = numbered(500_000, |index| {
        format!("\"node-role.kubernetes.io/{index}\":\"\",")
    });
    let roles = node(0).replace("\"name\"", &format!("\"labels\":{{{roles}\"x\":\"\"}},\"name\""));
    vec![
        ("roles.json", roles.into_bytes()),
        ("empty-items.json.gz", gzip(empty.as_bytes())),
        ("kinds-alone.json.gz", gzip(kinds.as_bytes())),
        ("nodes.json", list("NodeList", 300_000, node).into_bytes()),
        ("nodes-of-no-list.json", unlisted.into_bytes()),
        ("pods.json.gz", gzip(list("PodList", 400_000, pod).as_bytes())),
        ("copies.json.gz", gzip(copies.as_bytes())),
        ("documents.json", "{}\n".repeat(1_000_000).into_bytes()),
        (
            "versions.json",
            numbered(100_000, |index| {
                format!("{{\"serverVersion\":{{\"gitVersion\":\"v1.36.{index}\"}}}}")
            })
            .into_bytes(),
        ),
        (
            "one-string.json",
            format!("{{\"kind\":\"Node\",\"x\":\"{}\"}}", "x".repeat(80 * MB)).into_bytes(),
        ),
        (
            "one-key.json",
            format!("{{\"kind\":\"Node\",\"{}\":1}}", "x".repeat(80 * MB)).into_bytes(),
        ),
        (
            "one-number.json",
            format!("{{\"kind\":\"Node\",\"x\":{}}}", "9".repeat(80 * MB)).into_bytes(),
        ),
        (
            "number.json",
            format!(
                "{{\"kind\":\"Node\",\"metadata\":{{\"name\":{}}}}}",
                "9".repeat(MB)
            )
            .into_bytes(),
        ),
        (
            "keys.json",
            format!("{{\"kind\":\"Node\",{keys}\"x\":1}}").into_bytes(),
        ),
        ("deep.json", "[".repeat(5 * MB).into_bytes()),
        ("wide.json", wide.into_bytes()),
        ("one-line.txt", "x".repeat(95 * MB).into_bytes()),
        ("spaces.json.gz", gzip(&vec![b' '; 200 * MB])),
    ]
}

fn yaml_files() -> Vec<(&'static str, Vec<u8>)> {
    let nodes = |items: String| format!("kind: NodeList\nitems:\n{items}");
    let utf16: Vec<u8> = format!("\u{feff}kind: Node\nx: {}\n", "x".repeat(40 * MB))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let laughs = format!(
        "---\na: &a [{}]\nb: &b [{}]\nc: &c [{}]\nd: [{}]\n",
        "x, ".repeat(1000),
        "*a, ".repeat(1000),
        "*b, ".repeat(1000),
        "*c, ".repeat(1000)
    );
    [
        ("items.yaml", nodes("- {}\n".repeat(1_000_000))),
        (
            "aliases.yaml",
            nodes(format!("- &a {{}}\n{}", "- *a\n".repeat(1_000_000))),
        ),
        (
            "large-aliases.yaml",
            nodes(format!(
                "- &a [{}]\n{}",
                "x, ".repeat(60_000),
                "- *a\n".repeat(3_000)
            )),
        ),
        (
            "anchors.yaml",
            nodes(numbered(2_000_000, |index| format!("- &a{index} x"))),
        ),
        ("laughs.yaml", laughs),
        ("documents.yaml", "---\nkind: Node\n".repeat(200_000)),
        ("marks.yaml", "---\n".repeat(1_000_000)),
        (
            "one-string.yaml",
            format!("kind: Node\nx: {}\n", "x".repeat(80 * MB)),
        ),
        (
            "one-quoted.yaml",
            format!("kind: Node\nx: \"{}\"\n", "x ".repeat(40 * MB)),
        ),
        (
            "one-block.yaml",
            format!("kind: Node\nx: |\n{}", "  xxxxxxx\n".repeat(8 * MB)),
        ),
        (
            "one-key.yaml",
            format!("kind: Node\n{}: 1\n", "x".repeat(80 * MB)),
        ),
        (
            "number.yaml",
            format!("kind: Node\nmetadata:\n  name: {}\n", "9".repeat(MB)),
        ),
        (
            "flow.yaml",
            format!("kind: NodeList\nitems: [{}]\n", "x,".repeat(40 * MB)),
        ),
        (
            "flow-of-maps.yaml",
            nodes(format!("- x: [{}]\n", "{a: b}, ".repeat(10 * MB))),
        ),
        (
            "keys.yaml",
            format!(
                "kind: Node\n{}",
                numbered(2_000_000, |index| format!("k{index}: v"))
            ),
        ),
        (
            "comments.yaml",
            format!("kind: Node\n{}", "# comment\n".repeat(8 * MB)),
        ),
        ("deep.yaml", format!("---\n{}", "- ".repeat(MB))),
    ]
    .into_iter()
    .map(|(name, text)| (name, text.into_bytes()))
    .chain([
        ("utf16.yaml", utf16),
        (
            "items.yaml.gz",
            gzip(nodes("- {}\n".repeat(2_000_000)).as_bytes()),
        ),
    ])
    .collect()
}

fn archives() -> Vec<(&'static str, Vec<u8>)> {
    let archive = |count: usize, name: &dyn Fn(usize) -> String| {
        let mut builder = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::fast()));
        for index in 0..count {
            let mut header = tar::Header::new_gnu();
            header.set_size(3);
            header.set_cksum();
            builder
                .append_data(&mut header, name(index), &b"{]\n"[..])
                .unwrap();
        }
        builder.into_inner().unwrap().finish().unwrap()
    };
    let mut long_name = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::fast()));
    let mut header = tar::Header::new_gnu();
    header.set_entry_type(tar::EntryType::GNULongName);
    header.set_size(200 << 20);
    header.set_cksum();
    let name = std::io::Read::take(std::io::repeat(b'n'), 200 << 20);
    long_name.append(&header, name).unwrap();
    let long_name = long_name.into_inner().unwrap().finish().unwrap();
    vec![
        (
            "broken-files.tar.gz",
            archive(40_000, &|index| format!("d/{index}.json")),
        ),
        (
            "a-million.tar.gz",
            archive(1_000_000, &|index| format!("d/{index}")),
        ),
        (
            "roots.tar.gz",
            archive(40_000, &|index| {
                format!("{index}/cluster-scoped-resources/n.yaml")
            }),
        ),
        ("long-name.tar.gz", long_name),
    ]
}

fn check(files: Vec<(&'static str, Vec<u8>)>) {
    let root = tempfile::tempdir().unwrap();
    let mut faults = Vec::new();
    for (name, bytes) in files {
        let path = root.path().join(name);
        fs::write(&path, bytes).unwrap();
        // Only what is kept may grow. For all other files the readers must keep the limit by themselves.
        let limit = if name.starts_with("nodes") {
            "--max-memory=100"
        } else {
            "--max-memory=0"
        };
        let run = judge(&path, &["--target=1.37", "-oname", limit]);
        fs::remove_file(&path).unwrap();
        let first = run.stderr.lines().next().unwrap_or_default();
        let line = format!(
            "{name}: {:?}, {} MiB, {:?}: {first}",
            run.exit,
            run.peak >> 10,
            run.time
        );
        eprintln!("{line}");
        // An error or an unknown verdict, with a short message.
        let is_told = matches!(run.exit, Some(1 | 2)) && run.stderr.len() <= 4096;
        if !is_told || run.peak == 0 || run.peak > MAX_PEAK || run.time > MAX_TIME {
            faults.push(line);
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn no_json_takes_more_than_the_bound() {
    check(json_files());
}

#[test]
fn no_yaml_takes_more_than_the_bound() {
    check(yaml_files());
}

#[test]
fn no_archive_takes_more_than_the_bound() {
    check(archives());
}

/// A file with nodes that each have their own pool and version, and with names that end in `suffix`.
fn cluster(nodes: usize, suffix: &str) -> tempfile::NamedTempFile {
    let node = |index| {
        let labels = serde_json::json!({"karpenter.sh/nodepool": format!("p{index}{suffix}")});
        serde_json::json!({"metadata": {"name": format!("n{index}{suffix}"), "labels": labels},
            "status": {"nodeInfo": {"kubeletVersion": format!("v1.33.{index}")}}})
        .to_string()
    };
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, list("NodeList", nodes, node) + &list("PodList", 1, pod)).unwrap();
    file
}

#[test]
fn every_format_is_written_while_it_is_made() {
    let file = cluster(10_000, "");
    let run = |flag: &str| judge(file.path(), &["--target=1.42", "--max-memory=0", flag]);
    let report = run("-q").peak;
    for format in [
        "table", "json", "yaml", "junit", "sarif", "markdown", "csv", "html", "runbook",
    ] {
        let run = run(&format!("-o{format}"));
        assert_eq!(run.exit, Some(2), "{format}: {run:?}");
        // The page streams its nodes, but holds a row and the commands of each of these 10,000 pools.
        let mebibytes = if format == "html" { 48 } else { 16 };
        assert!(
            run.peak < report + (mebibytes << 10),
            "{format}: {run:?} after {report}"
        );
    }
}

#[test]
fn a_report_that_outgrows_the_memory_is_an_error_that_says_what_to_type() {
    let file = cluster(5_000, &"x".repeat(1_000));
    let stopped = judge(file.path(), &["--target=1.37", "-q", "--max-memory=100"]);
    assert_eq!(stopped.exit, Some(1), "{stopped:?}");
    assert!(stopped.stderr.contains("give --max-memory 400"), "{stopped:?}");
    let allowed = judge(file.path(), &["--target=1.37", "-q", "--max-memory=400"]);
    assert!(allowed.exit == Some(2) && allowed.peak > MAX_PEAK, "{allowed:?}");
}

#[test]
fn a_limit_that_was_typed_holds_for_a_fleet_too() {
    let stopped = measure(
        cluster(5_000, &"x".repeat(1_000)).path(),
        &["--each", "--max-memory=30"],
    );
    assert_eq!(stopped.exit, Some(1), "{stopped:?}");
    assert!(stopped.stderr.contains("more than 30 MiB"), "{stopped:?}");
}

#[test]
fn the_largest_cluster_is_saved_from_a_packed_dump_and_judged_with_default_flags() {
    const NODES: usize = 150_000;
    let proxy = |index| {
        let pod = pod(index).replace("\"n\"", &format!("\"n{index}\""));
        pod.replace("\"p", "\"kube-proxy-")
            .replace("\"x\"", "\"r.io/kube-proxy:v1.36.0\"")
    };
    let root = tempfile::tempdir().unwrap();
    let (packed, saved) = (root.path().join("dump.json.gz"), root.path().join("saved.json"));
    let text = list("NodeList", NODES, node) + &list("PodList", NODES, proxy);
    fs::write(&packed, gzip(text.as_bytes())).unwrap();
    let saving = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .args([
            "save".as_ref(),
            saved.as_os_str(),
            "-f".as_ref(),
            packed.as_os_str(),
        ])
        .output()
        .unwrap();
    let stderr = String::from_utf8_lossy(&saving.stderr);
    assert!(
        stderr.contains("150,000 nodes, 150,000 component pods"),
        "{stderr}"
    );
    let run = judge(&saved, &["--target=1.37", "-q"]);
    assert_eq!(run.exit, Some(0), "{run:?}");
    assert!(
        run.peak < 5 * NODES as u64,
        "more than 5 KiB for each node: {run:?}"
    );
}

#[test]
fn text_without_an_end_is_refused() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .args(["-f", "-"])
        .stdin(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stdin = child.stdin.take().unwrap();
    let written = std::io::copy(&mut std::io::repeat(b'y').take(1 << 30), &mut stdin);
    assert!(written.is_err(), "a gibibyte was read");
    let stderr = child.wait_with_output().unwrap().stderr;
    assert!(String::from_utf8_lossy(&stderr).contains("found none in its first 100 MiB"));
}

#[test]
fn the_clusters_of_a_fleet_share_their_waivers() {
    let (folder, small) = (tempfile::tempdir().unwrap(), cluster(3, ""));
    let path = |name: &str| folder.path().join(name).display().to_string();
    let waiver =
        |it| format!("- {{key: node/not-ready, nodes: [n{it}], until: 2999-12-31, reason: replaced soon}}\n");
    fs::write(path("waivers"), numbered(1_000, waiver)).unwrap();
    let mut flags = vec!["--each".to_owned(), "-q".to_owned()];
    for name in (0..500).map(|it| path(&format!("{it}.json"))) {
        fs::copy(&small, &name).unwrap();
        flags.push(format!("-f{name}"));
    }
    let run = |more: &[&str]| {
        measure(
            small.path(),
            &Vec::from_iter(flags.iter().map(String::as_str).chain(more.iter().copied())),
        )
    };
    let (plain, waived) = (run(&[]), run(&["--accept", &path("waivers")]));
    assert_eq!(waived.exit, Some(2), "{waived:?}");
    assert!(
        waived.peak < plain.peak + (32 << 10),
        "{} after {}",
        waived.peak,
        plain.peak
    );
}
