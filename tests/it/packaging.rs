//! Tests of the files that ship with the plugin: the manifests match their template, the release and the repository.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use regex_lite::Regex;
use serde_json::Value;

fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(name)
}

#[cfg(unix)] // krew/render is a script of bash.
#[test]
fn the_manifest_is_rendered_from_the_template() {
    let rendered = std::process::Command::new(path("krew/render"))
        .arg("--unreleased")
        .output()
        .unwrap();
    assert!(rendered.status.success(), "{rendered:?}");
    let rendered = String::from_utf8(rendered.stdout).unwrap();
    let committed = std::fs::read_to_string(path("plugin-manifest/skew.yaml")).unwrap();
    let without_sums = |text: &str| -> Vec<String> {
        text.lines()
            .filter(|line| !line.trim_start().starts_with("sha256: "))
            .map(str::to_owned)
            .collect()
    };
    assert_eq!(without_sums(&committed), without_sums(&rendered));
    let version = concat!("\n  version: v", env!("CARGO_PKG_VERSION"), "\n");
    assert!(committed.contains(version), "{version}");
}

const REMARK: &str = "address is a placeholder";

/// Texts by their paths in the repository.
type Files = BTreeMap<PathBuf, String>;

/// The pages, manifests and workflows. The program takes the address from Cargo.toml when it is compiled.
fn shipped(root: &Path) -> Files {
    let list = |folder: &Path| std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
    let mut next: Vec<_> = list(root)
        .filter(|it| it.extension().is_some_and(|it| it == "md"))
        .collect();
    next.extend(
        [
            "Cargo.toml",
            ".github/workflows",
            "docs",
            "krew",
            "plugin-manifest",
        ]
        .map(|it| root.join(it)),
    );
    let mut files = Files::new();
    while let Some(file) = next.pop() {
        if file.is_dir() {
            next.extend(list(&file));
        } else if let Ok(text) = String::from_utf8(std::fs::read(&file).unwrap()) {
            files.insert(file.strip_prefix(root).unwrap().to_owned(), text);
        }
    }
    files
}

/// What the pattern's group matches, with its file, in the lines that have the word.
fn found<'a>(files: &'a Files, word: &str, pattern: &str) -> Vec<(&'a Path, String)> {
    let regex = Regex::new(pattern).unwrap();
    let mut found = Vec::new();
    for (file, text) in files {
        for line in text.lines().filter(|line| line.contains(word)) {
            found.extend(
                regex
                    .captures_iter(line)
                    .map(|it| (file.as_path(), it[1].to_owned())),
            );
        }
    }
    found
}

/// The addresses of this project that are not that of `repository`. They are known by their use or by their name.
fn other_addresses<'a>(files: &'a Files, repository: &str) -> Vec<(&'a Path, String)> {
    let name = r"([\w-]+/[\w.-]*\w)";
    let mut others = Vec::new();
    for (word, pattern) in [
        (
            "github.com",
            format!(r"github\.com/{name}/(?:releases/(?:latest/)?download|security|commits)"),
        ),
        (
            "github.com",
            format!(r#"(?:homepage: |--git |repository = ")https://github\.com/{name}"#),
        ),
        (
            "github.com",
            r"github\.com/([\w-]+/kubectl-skew(?:[\w.-]*\w)?)".to_owned(),
        ),
        ("--repo", format!("--repo {name}")),
    ] {
        others.extend(
            found(files, word, &pattern)
                .into_iter()
                .filter(|it| it.1 != repository),
        );
    }
    let images = found(files, "ghcr.io", &format!(r"ghcr\.io/{name}"));
    others.extend(images.into_iter().filter(|it| it.1 != repository.to_lowercase()));
    others
}

fn repository() -> &'static str {
    env!("CARGO_PKG_REPOSITORY")
        .strip_prefix("https://github.com/")
        .unwrap()
}

fn release_workflow() -> Value {
    serde_saphyr::from_str(&std::fs::read_to_string(path(".github/workflows/release.yml")).unwrap()).unwrap()
}

#[test]
fn the_manifests_pull_the_image_and_the_version_that_a_release_pushes() {
    let files = shipped(&path(""));
    let all = |word, pattern| -> BTreeSet<_> {
        let named = found(&files, word, pattern).into_iter();
        named
            .filter(|it| it.0.starts_with("plugin-manifest"))
            .map(|it| it.1)
            .collect()
    };
    let workflow = release_workflow();
    let name = workflow["jobs"]["release"]["env"]["IMAGE"].as_str().unwrap();
    let tag = format!("v{}", env!("CARGO_PKG_VERSION"));
    assert_eq!(
        all("image: ", "^ *image: (.*(?:skew|ghcr).*)"),
        BTreeSet::from([format!("{name}:{tag}")])
    );
    assert_eq!(all("SKEW_VERSION: ", r": (\S+)"), BTreeSet::from([tag]));
}

#[test]
fn every_address_is_that_of_cargo_toml() {
    let files = shipped(&path(""));
    let others = other_addresses(&files, repository());
    assert!(
        others.is_empty(),
        "{others:#?} differ from Cargo.toml; change addresses with .github/set-repository"
    );
    assert!(other_addresses(&files, "another/one").len() > 30);
}

#[test]
fn whatever_downloads_calls_the_address_a_placeholder_until_it_is_set() {
    let files = shipped(&path(""));
    let is_placeholder = files[Path::new("Cargo.toml")].contains(REMARK);
    let download = format!("{}/releases/", repository());
    let mut checked = 0;
    for (file, text) in files.iter().filter(|it| !it.0.starts_with(".github")) {
        if text.contains("ghcr.io/") || text.contains(&download) || text.contains(REMARK) {
            assert_eq!(text.contains(REMARK), is_placeholder, "{}", file.display());
            checked += 1;
        }
    }
    assert!(checked > 12, "only {checked} files");
}

#[cfg(unix)] // .github/set-repository is a script of bash.
#[test]
fn a_release_starts_only_in_the_repository_that_the_script_has_set_everywhere() {
    let copy = tempfile::tempdir().unwrap();
    let before = shipped(&path(""));
    for (file, text) in &before {
        let file = copy.path().join(file);
        std::fs::create_dir_all(file.parent().unwrap()).unwrap();
        std::fs::write(file, text).unwrap();
    }
    let script = ".github/set-repository";
    std::os::unix::fs::symlink(path(script), copy.path().join(script)).unwrap();
    let run = |line: &str, repository: &str| {
        let ran = std::process::Command::new("sh")
            .args(["-c", line])
            .env("GITHUB_REPOSITORY", repository)
            .current_dir(&copy)
            .output()
            .unwrap();
        ran.status
            .success()
            .then_some(())
            .ok_or(String::from_utf8(ran.stderr).unwrap())
    };
    let workflow = release_workflow();
    for (name, job) in workflow["jobs"].as_object().unwrap() {
        assert_eq!(job["needs"].is_null(), name == "names", "{name}");
    }
    let after_checkout = &workflow["jobs"]["names"]["steps"][1];
    assert!(after_checkout["if"].is_null(), "a trial must run it too");
    let check = after_checkout["run"].as_str().unwrap();
    assert_eq!(
        run(check, repository()).is_err(),
        before[Path::new("Cargo.toml")].contains(REMARK)
    );

    for wrong in [
        "",
        "owner",
        "https://github.com/a/b",
        "a/b.git",
        "a/b c",
        "'a/b&'",
    ] {
        assert!(
            run(&format!("{script} {wrong}"), "")
                .unwrap_err()
                .contains("is not OWNER/NAME")
        );
    }
    assert!(
        shipped(copy.path()).eq(&before),
        "a refused name has changed a file"
    );

    for name in ["First-Owner/Plugin.rs", "Second-Owner/kubectl-skew"] {
        let set = format!("{script} {name}");
        assert!(run(check, name).unwrap_err().contains(&set));
        run(&set, "").unwrap();
        run(check, name).unwrap();
        assert_eq!(other_addresses(&shipped(copy.path()), name), []);
    }
    let after = shipped(copy.path());
    for promised in ["kubectl-skew.github.io", "kubectl-skew/kubectl-skew-gate"] {
        assert_eq!(found(&after, promised, "(.+)"), found(&before, promised, "(.+)"));
    }

    // Set back, only the remarks are gone.
    run(&format!("{script} {}", repository()), "").unwrap();
    for (file, text) in shipped(copy.path()) {
        let kept = before[&file].lines().filter(|line| !line.contains(REMARK));
        assert!(text.lines().eq(kept), "{}", file.display());
    }
}
