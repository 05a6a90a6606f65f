//! The two promises to users of earlier releases: their programs keep working, and what they stored opens whole.
//!
//! A failure here means that the product broke a promise, so the stored files are never edited; a release adds files of
//! its own. These tests use only the binary, the documented library and the helpers below, and assert no wording.

#[cfg(feature = "server")]
mod cluster_skew;
mod form_v5;
mod outputs;
mod release_00a9beb;
mod release_275039e;
mod release_5116c160;
mod release_6050dc79;
mod release_617c43fb;
mod release_663f3206;
mod saved_dumps;
mod small_files;

use std::process::{Command, Output, Stdio};

use serde_json::Value;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/compat");

/// Runs the binary in this folder, without a kubeconfig.
fn run(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .args(arguments)
        .current_dir(FOLDER)
        .env("KUBECONFIG", "no-such-file")
        .stdin(Stdio::null())
        .output()
        .expect("the binary starts")
}

/// The JSON report, whose `gate.exitCode` is the exit code.
fn report(arguments: &[&str]) -> Value {
    let output = run(&[arguments, &["-o", "json"]].concat());
    let report: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{arguments:?}: {}", String::from_utf8_lossy(&output.stderr)));
    assert_eq!(report["gate"]["exitCode"], Value::from(output.status.code()));
    report
}

fn text(file: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/{file}")).expect(file)
}

fn items(list: &Value) -> &[Value] {
    list.as_array().expect("a list")
}

/// A value for each item of a list, in an order that does not depend on the list's.
fn sorted(list: &Value, each: impl Fn(&Value) -> Value) -> Value {
    let mut values: Vec<Value> = items(list).iter().map(each).collect();
    values.sort_by_cached_key(Value::to_string);
    values.into()
}
