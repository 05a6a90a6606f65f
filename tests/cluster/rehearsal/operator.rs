//! The operator: prints the runbook, follows its instructions and pastes its blocks into `sh`.
//!
//! Nothing depends on timing. A platform's changes are held until the wait that follows has failed and is watching.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;
use tempfile::TempDir;

use super::cluster::{Cluster, is_cordoned, kubelet, minor};
use super::page::{Checkbox, Part, checkboxes};
use super::platform::{PROGRAMS, Platform, pool};
use crate::server::control_planes::SINGLE;
use crate::support::Kubeconfig;
use crate::support::objects::Object;
use crate::support::outcome::Program;
use crate::support::process::try_signal;
use crate::support::running::Running;
use crate::support::servers::{binaries, repository};

pub(super) struct Operator {
    pub(super) cluster: Cluster,
    platform: Platform,
    /// How many minors a kubelet may be behind on this platform.
    lag: u16,
    directory: TempDir,
    /// It has no current context, so a command without `--context` fails.
    kubeconfig: Kubeconfig,
    pub(super) variables: Vec<(String, String)>,
    /// A command with this text does half of its work and then fails. A wait is interrupted.
    pub(super) failing: Option<&'static str>,
    /// The minor that an agent gets, if it is not the one that the instruction names.
    pub(super) mistaken: Option<u16>,
    /// A node that may be out of policy, but only while it is cordoned.
    pub(super) too_new: Option<&'static str>,
    /// What the last block wrote to standard error.
    pub(super) stderr: String,
    /// Every command that the blocks have run.
    pub(super) calls: Vec<Vec<String>>,
}

/// The process of the current call. If the test fails it is killed, because a wait would stay for two hours.
struct Caller(String);

impl Drop for Caller {
    fn drop(&mut self) {
        if std::thread::panicking() {
            try_signal(self.0.trim(), "KILL");
        }
    }
}

/// The value that the operator gives to a variable.
fn value(variable: &str) -> Option<String> {
    Some(match (variable, variable.rsplit_once("_1_")) {
        ("CLUSTER", _) => "prod".to_owned(),
        ("PROJECT" | "RESOURCE_GROUP", _) => "shop".to_owned(),
        ("LOCATION", _) => "europe-west1".to_owned(),
        (_, Some(("PATCH", _))) => "4".to_owned(),
        (_, Some(("KUBE_PROXY", minor))) => format!("v1.{minor}.4-eksbuild.1"),
        _ => return None,
    })
}

/// The minor that an instruction names first after these words.
fn minor_after(text: &str, words: &str) -> Option<u16> {
    let (_, rest) = text.split_once(words)?;
    let (_, number) = rest.split_once("1.")?;
    number.get(..2)?.parse().ok()
}

/// Whether it waits for a change. The wait that stops a block which is pasted too early only looks, like the preflight check.
fn is_wait(call: &[String]) -> bool {
    let only_looks = call
        .array_windows()
        .any(|[flag, value]| flag == "--timeout" && value == "0");
    call.starts_with(&["kubectl", "skew", "wait"].map(String::from)) && !only_looks
}

/// Whether it is the wait for two other control-plane hosts, with which the block of the third begins.
fn checks_other_hosts(call: &[String]) -> bool {
    is_wait(call) && call[3..5].iter().all(|it| it.starts_with("control-plane,node/"))
}

impl Operator {
    pub(super) fn of(version: &str, lag: u16, objects: Vec<Object>) -> Self {
        let cluster = Cluster::start(SINGLE.bare(objects), version);
        let directory = tempfile::tempdir().unwrap();
        for name in PROGRAMS.into_iter().chain(["kubectl"]) {
            let program = repository().join("tests/cluster/rehearsal/program");
            std::os::unix::fs::symlink(program, directory.path().join(name)).unwrap();
        }
        let server = json!({"server": format!("http://{}", cluster.front.address)});
        let kubeconfig = Kubeconfig::write(&directory.path().join("current"), &server, &json!({}));
        Self {
            cluster,
            platform: Platform::default(),
            lag,
            kubeconfig: kubeconfig.changed("kubeconfig", |config| config["current-context"] = json!("")),
            directory,
            variables: Vec::new(),
            failing: None,
            mistaken: None,
            too_new: None,
            stderr: String::new(),
            calls: Vec::new(),
        }
    }

    fn file(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    fn skew(&self) -> Program {
        Program::skew(&self.kubeconfig).env("KUBECONFIG", self.file("current"))
    }

    fn violations(&self) -> Vec<String> {
        let mut violations = self.cluster.violations(self.lag);
        if let Some(name) = self.too_new
            && is_cordoned(&pool(&self.cluster, "kubernetes.io/hostname", name)[0])
        {
            violations.retain(|it| !it.contains(&format!(" on {name},")));
        }
        violations
    }

    /// Prints the runbook, and sets the variables that the list before the start asks for.
    pub(super) fn plan(&mut self, flags: &str) -> Vec<Checkbox> {
        let page = self.skew().args(flags.split(' ')).args(["-o", "runbook"]).run();
        std::assert_matches!(page.code, Some(0 | 2), "{page:#?}");
        // Shown if the test fails.
        println!("{}", page.stdout);
        let checkboxes = checkboxes(&page.stdout);
        let before = checkboxes.iter().take_while(|checkbox| !checkbox.is_of_step);
        let texts = before
            .flat_map(|checkbox| &checkbox.parts)
            .filter_map(|part| match part {
                Part::Text(text) => Some(text.split_once(": ")?.0),
                Part::Block(_) => None,
            });
        self.variables = texts
            .filter_map(|word| Some((word.to_owned(), value(word)?)))
            .collect();
        checkboxes
    }

    /// Goes from top to bottom, and returns whether every block succeeded.
    pub(super) fn follow(&mut self, checkboxes: &[Checkbox]) -> bool {
        assert_eq!(self.violations(), [""; 0], "before the start");
        for checkbox in checkboxes {
            let first = self.calls.len();
            self.platform.prepared = None;
            for part in &checkbox.parts {
                match part {
                    Part::Text(text) if checkbox.is_of_step => self.carry_out(checkbox.title(), text),
                    Part::Block(block) if !self.paste(block) => return false,
                    _ => {}
                }
            }
            let has_waited = self.calls[first..]
                .iter()
                .any(|call| is_wait(call) && !checks_other_hosts(call));
            let restarts_nothing = [
                "Back up ",
                "Check ",
                "Save ",
                "Switch ",
                "Restore ",
                "Remove ",
                "Update ",
                "Uncordon nodes",
            ]
            .iter()
            .any(|it| checkbox.title().starts_with(it));
            let acts = checkbox.is_of_step && !restarts_nothing;
            let waits = acts
                || [" is cordoned", "Verify"]
                    .iter()
                    .any(|it| checkbox.title().contains(it));
            assert!(
                self.platform.queued.is_empty() && has_waited == waits,
                "{checkbox:#?}"
            );
        }
        true
    }

    /// Follows the whole runbook, after which everything runs the target.
    pub(super) fn upgrade(&mut self, target: &str) {
        self.upgrade_with(target, " --finish-nodes");
    }

    /// The same with these flags, each after a blank, in place of `--finish-nodes`.
    pub(super) fn upgrade_with(&mut self, target: &str, flags: &str) {
        let checkboxes = self.plan(&format!("--target {target}{flags}"));
        assert!(
            self.follow(&checkboxes),
            "a block failed after {:?}",
            self.calls.last()
        );
        let mut behind = self.cluster.components();
        behind.retain(|(.., own)| *own != minor(target));
        assert_eq!(
            (behind, minor(&self.cluster.front.version())),
            (Vec::new(), minor(target))
        );
        assert!(!self.cluster.nodes().iter().any(is_cordoned));
        for wait in self.calls.iter().filter(|call| is_wait(call)) {
            // The conditions still hold after a step to a later minor, which this flag would refuse.
            let mut wait = wait.clone();
            wait.retain(|word| word != "--fail-on-newer");
            assert_eq!(self.look(&wait), Some(0), "{wait:?} does not hold at the end");
        }
        let gate = ["--target", target, "--allow-reached", "--fail-on", "warning"];
        self.skew().args(gate).run().success();
    }

    /// A text that is not recognised is a note. If it was an instruction, the commands after it fail.
    fn carry_out(&mut self, title: &str, text: &str) {
        let prepared = minor_after(text, " RKE2 ");
        self.platform.prepared = self.mistaken.or(prepared).or(self.platform.prepared);
        let name = title
            .strip_prefix("Pool ")
            .and_then(|rest| rest.split(':').next());
        let replaced = [
            (
                "point it at one for",
                "karpenter.sh/nodepool",
                name.unwrap_or_default(),
            ),
            ("and kubelet", "node-role.kubernetes.io/worker", ""),
        ];
        for (words, key, value) in replaced {
            if let Some(to) = minor_after(text, words) {
                let mut nodes = pool(&self.cluster, key, value);
                nodes.retain(|node| minor(kubelet(node)) < to);
                self.platform.replace(&self.cluster, &nodes, to);
            }
        }
    }

    /// Runs a block and answers its calls; returns whether it succeeded.
    fn paste(&mut self, block: &str) -> bool {
        let product = Path::new(crate::support::process::binary()).parent().unwrap();
        let real = binaries("1.37");
        let path = [
            self.directory.path(),
            &real,
            product,
            Path::new("/usr/bin"),
            Path::new("/bin"),
        ];
        // Nothing here restarts by itself after it has arrived. tests/lab has hosts that do.
        let block = &block.replace("--settle 1m", "");
        let mut shell = Program::shell(block, &self.kubeconfig)
            .env("PATH", std::env::join_paths(path).unwrap())
            .env("HOME", self.directory.path());
        for (name, value) in &self.variables {
            shell = shell.env(name, value);
        }
        let (mut shell, file) = (shell.start(), self.file("call"));
        let mut has_waited = false;
        loop {
            shell.until(|shell| file.exists() || shell.has_ended());
            let Ok(call) = fs::read_to_string(&file) else {
                break;
            };
            fs::remove_file(&file).unwrap();
            let call: Vec<String> = call.split_terminator('\0').map(str::to_owned).collect();
            let _caller = Caller(fs::read_to_string(self.file("pid")).unwrap());
            if is_wait(&call) && self.failing.is_some_and(|text| call.join(" ").contains(text)) {
                self.answer(130);
            } else if is_wait(&call) && self.mistaken.is_some() {
                self.upgrade_agent(&call);
                self.begin(&mut shell);
                for change in std::mem::take(&mut self.platform.queued) {
                    self.cluster.apply(&change);
                }
            } else if checks_other_hosts(&call) {
                assert!(self.platform.queued.is_empty(), "{call:?} comes too late");
                self.wait(&call, &mut shell);
            } else if is_wait(&call) {
                if block.contains("echo Upgrade") {
                    self.upgrade_agent(&call);
                }
                // A loop over hosts may end with a wait for all of them.
                let only_looks =
                    block.contains("uncordon") && !block.contains("drain") || block.contains("--verify");
                assert!(
                    has_waited || only_looks || !self.platform.queued.is_empty(),
                    "{call:?} follows no upgrade"
                );
                self.wait(&call, &mut shell);
                has_waited = true;
            } else {
                let code = self.run(&call);
                self.answer(code);
            }
            self.calls.push(call);
        }
        let code = shell.end().0;
        self.stderr = shell.stderr();
        println!("$ {block}{:.2000}{}", shell.stdout(), self.stderr);
        code == Some(0)
    }

    /// Installs RKE2 on the host that the block now waits for. The package restarts the agent.
    fn upgrade_agent(&mut self, wait: &[String]) {
        if let Some((host, _)) = wait[3].strip_prefix("node/").and_then(|it| it.split_once('=')) {
            let node = &pool(&self.cluster, "kubernetes.io/hostname", host)[0];
            self.platform.rke2(&self.cluster, node, "rke2-agent");
        }
    }

    fn answer(&self, code: u8) {
        fs::write(self.file("answer.new"), format!("{code}\n")).unwrap();
        fs::rename(self.file("answer.new"), self.file("answer")).unwrap();
    }

    fn run(&mut self, call: &[String]) -> u8 {
        if call[0] == "kubectl" {
            assert!(
                self.platform.queued.is_empty(),
                "{call:?} runs before the upgrade is done"
            );
            return 0;
        }
        let words: Vec<&str> = call.iter().map(String::as_str).collect();
        self.platform.call(&self.cluster, &words);
        if self.failing.is_none_or(|text| !words.join(" ").contains(text)) {
            return 0;
        }
        let changes = std::mem::take(&mut self.platform.queued);
        for change in &changes[..changes.len() / 2] {
            self.cluster.apply(change);
        }
        1
    }

    /// Lets a wait begin, and returns when it has read the cluster.
    fn begin(&self, shell: &mut Running) {
        let printed = shell.stdout().len();
        self.answer(0);
        shell.until(|shell| shell.stdout().len() > printed || shell.has_ended());
    }

    /// Lets the wait begin, then releases the changes. It must not hold before the last one.
    fn wait(&mut self, call: &[String], shell: &mut Running) {
        self.begin(shell);
        for change in std::mem::take(&mut self.platform.queued) {
            assert_eq!(self.look(call), Some(2), "{call:?} holds before {change:?}");
            self.cluster.apply(&change);
            assert_eq!(self.violations(), [""; 0], "after {change:?}");
        }
        assert_eq!(self.look(call), Some(0), "{call:?} does not hold after its step");
    }

    /// The exit code of a wait that looks once.
    fn look(&self, wait: &[String]) -> Option<i32> {
        Program::skew(&self.kubeconfig)
            .args(&wait[2..])
            .arg("--timeout=0")
            .run()
            .code
    }
}
