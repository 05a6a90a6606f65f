//! Runs a program with a kubeconfig against the servers and proxies of `world`.

pub(crate) mod world;

use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

/// The setup of a row.
#[derive(Default)]
pub(crate) struct Setup {
    /// The kubeconfig, written to `config` in the row's folder; null for none.
    pub(crate) kubeconfig: Value,
    /// Flags for both programs.
    pub(crate) args: Vec<String>,
    /// The environment of both, besides PATH and HOME.
    pub(crate) env: Vec<(&'static str, String)>,
}

/// Runs a program with a separate environment.
pub(crate) fn run(program: &Path, args: &[&str], setup: &Setup, folder: &Path) -> Output {
    let output = command(program, args, setup, folder).output();
    output.unwrap_or_else(|error| panic!("{}: {error}", program.display()))
}

pub(crate) fn command(program: &Path, args: &[&str], setup: &Setup, folder: &Path) -> Command {
    let mut command = Command::new(program);
    command
        .args(args)
        .args(&setup.args)
        .env_clear()
        .env(
            "PATH",
            std::env::join_paths([folder, Path::new("/usr/bin"), Path::new("/bin")]).unwrap(),
        )
        .env("HOME", folder.join("home"))
        .env("KUBECONFIG", folder.join("config"))
        .current_dir(folder)
        .stdin(Stdio::null());
    for (name, value) in &setup.env {
        command.env(name, value);
    }
    command
}

/// A kubeconfig with this cluster and this user.
pub(crate) fn joined(cluster: &Value, user: &Value) -> Value {
    json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "test",
        "clusters": [{"name": "test", "cluster": cluster}],
        "users": [{"name": "test", "user": user}, {"name": "other", "user": {"token": "0ther"}}],
        "contexts": [
            {"name": "test", "context": {"cluster": "test", "user": "test"}},
            {"name": "other", "context": {"cluster": "test", "user": "other"}},
        ],
    })
}
