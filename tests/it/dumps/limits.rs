//! Tests of the limits on size with small inputs, and of what an interrupt leaves behind.

use std::io::Write as _;
use std::process::{Command, Stdio};

use kubectl_skew::collect::cap::ObjectCountCap;
use kubectl_skew::collect::dump::{DumpError, DumpRequest, Input, observe_from};

use super::support::*;

fn nodes(count: usize) -> String {
    let items: Vec<_> = (0..count)
        .map(|index| node(&format!("n{index}"), "v1.36.2"))
        .collect();
    format!(
        r#"{{"kind":"NodeList","apiVersion":"v1","metadata":{{}},"items":[{}]}}"#,
        items.join(",")
    )
}

fn skew() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"));
    command.stdin(Stdio::null());
    command
}

#[test]
fn packed_input_is_refused_only_if_it_yields_little() {
    let read = |text: String| {
        let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
        encoder.write_all(text.as_bytes()).unwrap();
        let packed = encoder.finish().unwrap();
        assert!(text.len() > 100 * packed.len());
        let request = DumpRequest {
            inputs: vec![Input::Stdin],
            ..request(&[])
        };
        observe_from(
            &request,
            Box::new(packed.as_slice()),
            1 << 20,
            ObjectCountCap::default(),
        )
    };
    let padding = " ".repeat(10_000);
    let (observed, _) = read(nodes(400).replace("\"spec\":", &format!("\"spec\":{padding}"))).unwrap();
    assert_eq!(listed(&observed.nodes), Some(400));
    std::assert_matches!(
        read(nodes(1) + &padding.repeat(400)),
        Err(DumpError::Endless { .. })
    );
}

#[test]
fn a_unit_after_the_memory_is_refused_with_the_right_form() {
    let run = skew().args(["-f", "-", "--max-memory=1Gi"]).output().unwrap();
    let stderr = String::from_utf8_lossy(&run.stderr);
    assert_eq!(run.status.code(), Some(1));
    assert!(stderr.contains("a number of MiB without a unit"), "{stderr}");
}

#[cfg(feature = "server")]
#[test]
fn the_gate_refuses_a_cluster_past_its_cap_and_goes_on() {
    use crate::support::fake_apiserver::{self, Encoding, Place, Reply, cluster};
    let live = fake_apiserver::Server::start(|target| match Place::of(target) {
        Some(Place::Nodes(_)) => Reply::json(200, nodes(201)),
        _ => cluster(target, Encoding::Json),
    });
    let flags = [
        "--max-memory=1",
        "--server-version=1.36",
        "--server",
        &live.address(),
    ];
    let gate = crate::support::gate::Server::start(&flags);
    let refused = gate.post("/v1/gate?allow-incomplete", nodes(201));
    assert_eq!(refused.status, 413);
    assert!(
        refused.text().contains("raise --max-memory"),
        "{}",
        refused.text()
    );
    let cut = gate.get("/v1/gate?target=1.37");
    assert_eq!(cut.status, 422);
    assert!(cut.text().contains("raise --max-memory"), "{}", cut.text());
    assert_eq!(gate.post("/v1/gate?allow-incomplete", nodes(200)).status, 200);
}

#[cfg(unix)]
#[test]
fn a_signal_while_files_are_written_leaves_no_temporary_file() {
    use crate::support::process::signal;
    use crate::support::waiting::wait_until;
    for name in ["INT", "TERM"] {
        let folder = tempfile::tempdir().unwrap();
        let files = || std::fs::read_dir(folder.path()).unwrap().count();
        // The first file stays temporary for as long as nobody reads the second.
        let made = Command::new("mkfifo").arg(folder.path().join("pipe")).status();
        assert!(made.unwrap().success());
        let mut run = skew()
            .args(["demo", "--output-file=json=report.json", "--output-file=csv=pipe"])
            .current_dir(folder.path())
            .stdout(Stdio::null())
            .spawn()
            .unwrap();
        wait_until("the temporary file", || files() == 2);
        signal(run.id(), name);
        assert!(!run.wait().unwrap().success(), "{name}");
        assert_eq!(files(), 1, "{name}");
    }
}
