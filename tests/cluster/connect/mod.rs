//! Tests that `kubectl skew` connects wherever kubectl does. Each row is a feature of kubeconfigs, flags or the
//! environment: the real kubectl and the product run against the same test server, and the requests that reach it are
//! compared. Where the two differ, the row says how and why.

mod handshakes;

mod prompts;
mod rows;

use std::path::{Path, PathBuf};
use std::process::Output;
use std::sync::Mutex;
use std::thread;

use crate::support::connect::world::{Certificates, Heard, World};
use crate::support::connect::{Setup, run};
use crate::support::servers::binary;

/// The expected result of a row.
pub(crate) enum Expect {
    /// Both reach the server with equal requests.
    Alike,
    /// Both reach the server with equal requests, which pass this check.
    Sent(fn(&Heard) -> bool),
    /// Both fail, and our error has this text.
    Refused(&'static str),
    /// kubectl reaches the server, and we fail with this text, for this reason.
    OnlyKubectl(&'static str, &'static str),
    /// We reach the server, and kubectl fails, for this reason.
    OnlyOurs(fn(&Heard) -> bool, &'static str),
    /// Both reach the server, but our request is different, for this reason.
    Otherwise(fn(&Heard) -> bool, &'static str),
}

pub(crate) struct Row {
    pub(crate) name: &'static str,
    pub(crate) setup: fn(&Ground<'_>) -> Setup,
    pub(crate) expect: Expect,
}

/// The environment of a row.
pub(crate) struct Ground<'a> {
    pub(crate) world: &'a World,
    pub(crate) certificates: &'a Certificates,
    pub(crate) folder: &'a Path,
}

/// The kubectl from the tests' control planes.
pub(crate) fn kubectl() -> PathBuf {
    binary("1.37", "kubectl").into()
}

/// Runs one row; returns what is wrong.
fn check(row: &Row, certificates: &Certificates) -> Result<(), String> {
    let world = World::new(certificates);
    let folder = tempfile::tempdir().unwrap();
    let ground = Ground {
        world: &world,
        certificates,
        folder: folder.path(),
    };
    let setup = (row.setup)(&ground);
    if !setup.kubeconfig.is_null() {
        std::fs::write(folder.path().join("config"), setup.kubeconfig.to_string()).unwrap();
    }
    let theirs = run(&kubectl(), &["get", "--raw", "/version"], &setup, folder.path());
    let they = world.take().filter(|_| theirs.status.success());
    let runs = || std::fs::read_to_string(folder.path().join("runs")).map_or(0, |runs| runs.lines().count());
    let their_runs = runs();
    let skew = Path::new(crate::support::process::binary());
    let ours = run(
        skew,
        &["--target", "1.37", "--kubectl-version", "v1.37.0"],
        &setup,
        folder.path(),
    );
    // The server allows only /version, so exit code 2 means a report, and 1 means none.
    let we = world.take().filter(|_| ours.status.code() == Some(2));
    let stderr = |output: &Output| String::from_utf8_lossy(&output.stderr).into_owned();
    let (told, theirs_told) = (stderr(&ours), stderr(&theirs));
    let failed_with = |words: &str| we.is_none() && ours.status.code() == Some(1) && told.contains(words);
    let holds = match &row.expect {
        Expect::Alike => we.is_some() && we == they,
        Expect::Sent(is) => we == they && we.as_ref().is_some_and(is),
        Expect::Refused(words) => they.is_none() && failed_with(words),
        Expect::OnlyKubectl(words, _) => they.is_some() && failed_with(words),
        Expect::OnlyOurs(is, _) => they.is_none() && we.as_ref().is_some_and(is),
        Expect::Otherwise(is, _) => they.is_some() && we != they && we.as_ref().is_some_and(is),
    };
    // A warning of the server is shown once, and a plugin runs once, as with kubectl.
    let warned = we.is_none() || told.matches("Warning: this server is old\n").count() == 1;
    let once = runs() - their_runs == usize::from(their_runs > 0);
    if holds && warned && once {
        return Ok(());
    }
    Err(format!(
        "{}\n  kubectl: {they:?}\n    {}\n  skew ({:?}): {we:?}\n    {}",
        row.name,
        theirs_told.trim(),
        ours.status.code(),
        told.trim()
    ))
}

/// Checks rows, a few at a time, and reports all failures.
fn every_row_holds<T: Sync>(rows: &[T], check: impl Fn(&T) -> Result<(), String> + Sync) {
    let queue = Mutex::new(rows.iter());
    let broken = Mutex::new(Vec::new());
    thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| {
                loop {
                    let next = queue.lock().unwrap().next();
                    let Some(row) = next else { break };
                    if let Err(told) = check(row) {
                        broken.lock().unwrap().push(told);
                    }
                }
            });
        }
    });
    let broken = broken.into_inner().unwrap();
    assert!(
        broken.is_empty(),
        "{} rows do not hold:\n\n{}",
        broken.len(),
        broken.join("\n\n")
    );
}

#[test]
fn every_trait_is_answered_as_kubectl_answers_it_or_differs_for_a_reason() {
    let certificates = Certificates::make();
    let rows = rows::all();
    assert!(rows.len() >= 60, "only {} rows", rows.len());
    every_row_holds(&rows, |row| check(row, &certificates));
}

#[test]
fn every_difference_has_its_reason() {
    for row in rows::all() {
        if let Expect::OnlyKubectl(_, why) | Expect::OnlyOurs(_, why) | Expect::Otherwise(_, why) = row.expect
        {
            assert!(why.len() > 20, "{}", row.name);
        }
    }
}
