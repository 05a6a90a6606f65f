//! The packages in the binary, from `cargo metadata`, with their licence notices.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

#[derive(Debug)]
pub(crate) struct Package {
    pub(crate) name: String,
    pub(crate) version: String,
    /// Its licence, as an SPDX expression.
    pub(crate) licence: String,
    repository: String,
    /// The texts of the licence and notice files in its source.
    files: BTreeSet<String>,
}

impl Package {
    /// The notices that a binary owes it. A package that was published without any is used under Apache-2.0 if it
    /// offers that, and else has those of its repository's other packages. Empty if none is found.
    pub(crate) fn notices<'a>(&'a self, all: &'a [Self]) -> BTreeSet<&'a str> {
        if !self.files.is_empty() {
            return self.files.iter().map(String::as_str).collect();
        }
        let choices = self.licence.replace('/', " OR ");
        if !choices.contains(" AND ") && choices.split(" OR ").any(|it| it == "Apache-2.0") {
            return BTreeSet::from(["Used under Apache-2.0, whose text is in the file LICENSE."]);
        }
        all.iter()
            .filter(|other| !self.repository.is_empty() && other.repository == self.repository)
            .flat_map(|other| other.files.iter().map(String::as_str))
            .collect()
    }
}

/// All packages in the binary except our own, sorted by name and version.
pub(crate) fn packages() -> Vec<Package> {
    let output = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
        .args(["metadata", "--format-version=1", "--locked", "--all-features"])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .expect("cargo is there, it runs this");
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "cargo metadata failed: {said}");
    let metadata: Value = serde_json::from_slice(&output.stdout).expect("cargo metadata prints JSON");

    let nodes: BTreeMap<&str, &Value> = list(&metadata["resolve"]["nodes"])
        .map(|node| (text(&node["id"]), node))
        .collect();
    let root = text(&metadata["resolve"]["root"]);
    let mut linked = BTreeSet::new();
    let mut next = vec![root];
    while let Some(id) = next.pop() {
        if linked.insert(id) {
            next.extend(
                list(&nodes[id]["deps"])
                    .filter(|dep| is_linked(dep))
                    .map(|dep| text(&dep["pkg"])),
            );
        }
    }
    let mut packages: Vec<Package> = list(&metadata["packages"])
        .filter(|package| linked.contains(text(&package["id"])) && text(&package["id"]) != root)
        .map(|package| Package {
            name: text(&package["name"]).to_owned(),
            version: text(&package["version"]).to_owned(),
            licence: text(&package["license"]).to_owned(),
            repository: text(&package["repository"]).to_owned(),
            files: licence_texts(
                Path::new(text(&package["manifest_path"]))
                    .parent()
                    .expect("a manifest lies in a directory"),
            ),
        })
        .collect();
    packages.sort_by(|a, b| (&a.name, &a.version).cmp(&(&b.name, &b.version)));
    packages
}

/// The licence and notice files at any depth: code that a package has taken from others keeps its notice beside it.
fn licence_texts(directory: &Path) -> BTreeSet<String> {
    const NAMES: [&str; 6] = [
        "LICENSE",
        "LICENCE",
        "COPYING",
        "NOTICE",
        "UNLICENSE",
        "COPYRIGHT",
    ];
    let mut texts = BTreeSet::new();
    for entry in fs::read_dir(directory).expect("cargo has unpacked the source") {
        let entry = entry.expect("the source can be listed");
        let name = entry.file_name().to_string_lossy().to_ascii_uppercase();
        if entry.path().is_dir() {
            texts.extend(licence_texts(&entry.path()));
        } else if NAMES.iter().any(|start| name.starts_with(start)) {
            let bytes = fs::read(entry.path()).expect("the source can be read");
            texts.insert(String::from_utf8_lossy(&bytes).trim().replace("\r\n", "\n"));
        }
    }
    texts
}

/// Whether it is a dependency of the program, and not only of its tests or a build script.
fn is_linked(dependency: &Value) -> bool {
    list(&dependency["dep_kinds"]).any(|kind| kind["kind"].is_null())
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
