//! The runbook's switch of the package repository, run with the real apt and dnf. A host is a folder, which also has the
//! repositories, so nothing is downloaded and no file of the machine is read.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::support::outcome::{Outcome, Program};
use crate::support::process::write_script;

const OLDER: &str = "core:/stable:/v1.34";
const OLD: &str = "core:/stable:/v1.35";
const NEW: &str = "core:/stable:/v1.36";
const CRI_O: &str = "addons:/cri-o:/stable:/v1.35";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Manager {
    Apt,
    Yum,
}

/// Stands for all three control plane nodes of the stock cluster.
struct Host {
    manager: Manager,
    root: tempfile::TempDir,
}

impl Host {
    /// A host with these files of sources, each with these repositories.
    fn new(manager: Manager, files: &[(&str, &[&str])]) -> Self {
        let host = Self {
            manager,
            root: tempfile::tempdir().unwrap(),
        };
        for (path, version) in [
            (OLDER, "1.34.9"),
            (OLD, "1.35.6"),
            (NEW, "1.36.2"),
            (CRI_O, "0.1.0"),
        ] {
            host.publish(path, version);
        }
        for (name, paths) in files {
            host.write(
                &host.file(name),
                &String::from_iter(paths.iter().map(|it| host.source(name, it))),
            );
        }
        let root = host.root.path().display();
        for folder in [
            "var/lib/apt/lists/partial",
            "var/cache/apt/archives/partial",
            "etc/apt/preferences.d",
            "bin",
        ] {
            fs::create_dir_all(host.root.path().join(folder)).unwrap();
        }
        host.write("var/lib/dpkg/status", "");
        host.write(
            "apt.conf",
            &format!("Dir \"{root}/\";\nAPT::Sandbox::User \"root\";\n"),
        );
        host.write("dnf.conf", "[main]\nplugins=0\n");
        let yum = format!("exec dnf --config {root}/dnf.conf --installroot {root} --releasever 9 \"$@\"");
        for (name, script) in [
            ("ssh", "shift; exec sh -c \"$*\""),
            ("sudo", "exec \"$@\""),
            ("kubectl", "exit \"$GUARD\""),
            ("yum", &yum),
        ] {
            write_script(&host.root.path().join("bin").join(name), script);
        }
        host
    }

    fn write(&self, path: &str, text: &str) {
        let path = self.root.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    /// Writes the index of a repository that offers this version of kubeadm.
    fn publish(&self, path: &str, version: &str) {
        let package = format!(
            "Package: kubeadm\nVersion: {version}-1.1\nArchitecture: all\nFilename: ./a.deb\nSize: 1\n"
        );
        self.write(&format!("www/{path}/deb/Packages"), &package);
        let primary = format!(
            "<metadata packages='1'><package type='rpm'><name>kubeadm</name><arch>noarch</arch>\
             <version epoch='0' ver='{version}' rel='150500.1.1'/><location href='a.rpm'/></package></metadata>"
        );
        let file = format!("www/{path}/rpm/repodata/primary.xml");
        self.write(&file, &primary);
        let sum = Command::new("sha256sum")
            .arg(self.root.path().join(file))
            .output()
            .unwrap()
            .stdout;
        let index = format!(
            "<repomd><data type='primary'><checksum type='sha256'>{}</checksum>\
             <location href='repodata/primary.xml'/></data></repomd>",
            str::from_utf8(&sum[..64]).unwrap()
        );
        self.write(&format!("www/{path}/rpm/repodata/repomd.xml"), &index);
    }

    fn file(&self, name: &str) -> String {
        match self.manager {
            Manager::Apt => format!("etc/apt/sources.list.d/{name}.list"),
            Manager::Yum => format!("etc/yum.repos.d/{name}.repo"),
        }
    }

    /// An entry in the form of Kubernetes' guide. That of yum has the address twice.
    fn source(&self, name: &str, path: &str) -> String {
        let address = format!("file://{}/www/{path}", self.root.path().display());
        let id = if path == CRI_O { "cri-o" } else { name };
        match self.manager {
            Manager::Apt => format!("deb [trusted=yes] {address}/deb/ /\n"),
            Manager::Yum => format!(
                "[{id}]\nname={id}\nbaseurl={address}/rpm/\ngpgkey={address}/rpm/repodata/repomd.xml.key\n{}",
                if id == "kubernetes" {
                    "exclude=kubelet kubeadm kubectl\n"
                } else {
                    ""
                }
            ),
        }
    }

    fn sources(&self) -> BTreeMap<PathBuf, String> {
        let file = self.root.path().join(self.file("any"));
        let files = fs::read_dir(file.parent().unwrap())
            .unwrap()
            .map(|it| it.unwrap().path());
        let read = |path: PathBuf| {
            let text = fs::read_to_string(&path)
                .unwrap()
                .replace(self.root.path().to_str().unwrap(), "");
            (PathBuf::from(path.file_name().unwrap()), text)
        };
        files.map(read).collect()
    }

    /// Pastes the first block that switches the repository. `guard` is the exit code of the preflight check.
    fn paste(&self, patch: &str, guard: &str) -> Outcome {
        let stock = include_str!("../stock/kubeadm-3-hosts-135.json");
        let system = regex_lite::Regex::new(r#""osImage":"[^"]*""#).unwrap();
        let image = if self.manager == Manager::Apt {
            "Ubuntu 24.04.1 LTS"
        } else {
            "Rocky Linux 9.5 (Blue Onyx)"
        };
        self.write(
            "dump.json",
            &system.replace_all(stock, format!(r#""osImage":"{image}""#)),
        );
        let root = self.root.path();
        let page = Program::skew_alone()
            .args(["-t", "1.36", "-o", "runbook", "-f"])
            .args([root.join("dump.json")])
            .run();
        let mut blocks = page
            .stdout
            .split("```sh\n")
            .map(|it| it.split("```").next().unwrap());
        let block = blocks.find(|it| it.contains("sed -i")).expect(&page.stdout);
        let block = block.replace("/etc/", &format!("{}/etc/", root.display()));
        Program::new("sh".as_ref())
            .args(["-c", &block])
            .env("PATH", format!("{}/bin:/usr/bin:/bin", root.display()))
            .env("APT_CONFIG", root.join("apt.conf"))
            .env("CONTEXT", "prod")
            .env("PATCH_1_36", patch)
            .env("GUARD", guard)
            .run()
    }
}

#[test]
fn only_the_previous_minor_in_the_file_of_the_guide_is_changed_and_only_once() {
    type Files = &'static [(&'static str, &'static [&'static str])];
    let cases: [(Files, Files); 4] = [
        (&[("kubernetes", &[OLD])], &[("kubernetes", &[NEW])]),
        (
            &[("kubernetes", &[OLD]), ("older", &[OLDER])],
            &[("kubernetes", &[NEW]), ("older", &[OLDER])],
        ),
        (
            &[("kubernetes", &[OLD]), ("newer", &[NEW])],
            &[("kubernetes", &[OLD]), ("newer", &[NEW])],
        ),
        (&[("kubernetes", &[OLD, CRI_O])], &[("kubernetes", &[NEW, CRI_O])]),
    ];
    for manager in [Manager::Apt, Manager::Yum] {
        for (before, after) in cases {
            let host = Host::new(manager, before);
            // The second and the third node find the first one's work, like a second run.
            let outcome = host.paste("2", "0");
            assert_eq!(outcome.code, Some(0), "{manager:?} {before:?}: {outcome:#?}");
            assert_eq!(host.sources(), Host::new(manager, after).sources());
        }
    }
}

#[test]
fn a_source_in_a_comment_is_not_active() {
    let host = Host::new(Manager::Apt, &[("kubernetes", &[OLD])]);
    host.write(&host.file("later"), &format!("# {}", host.source("later", NEW)));
    assert_eq!(host.paste("2", "0").code, Some(0));
}

#[test]
fn the_loop_stops_at_a_host_that_is_not_offered_the_patch() {
    for manager in [Manager::Apt, Manager::Yum] {
        let other_name = Host::new(manager, &[("pkgs_k8s_io", &[OLD])]);
        let (before, guide) = (
            other_name.sources(),
            Host::new(manager, &[("kubernetes", &[OLD])]),
        );
        for (host, patch) in [(&other_name, "2"), (&guide, "21")] {
            let outcome = host.paste(patch, "0");
            assert_eq!(outcome.code, Some(1), "{manager:?}: {outcome:#?}");
            assert!(
                outcome
                    .stderr
                    .ends_with(&format!("cp-1 is not offered kubeadm 1.36.{patch}\n")),
                "{outcome:#?}"
            );
        }
        assert_eq!(other_name.sources(), before);
    }
}

#[test]
fn nothing_is_changed_after_stop() {
    let host = Host::new(Manager::Apt, &[("kubernetes", &[OLD])]);
    let before = host.sources();
    assert_eq!(host.paste("2", "2").code, Some(2));
    assert_eq!(host.sources(), before);
}
