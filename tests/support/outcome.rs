//! Runs a program with a test's cluster, in a separate environment and with a time limit.

use std::ffi::OsStr;
use std::io::Read;
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use super::kubeconfig::Kubeconfig;
use super::report::Report;
use super::running::Running;
use super::servers::binaries;
use super::waiting::HUNG;

pub(crate) struct Program {
    command: Command,
    shown: String,
}

impl Program {
    pub(crate) fn skew(kubeconfig: &Kubeconfig) -> Self {
        Self::new(Path::new(crate::support::process::binary())).env("KUBECONFIG", &kubeconfig.path)
    }

    pub(crate) fn skew_alone() -> Self {
        Self::new(Path::new(crate::support::process::binary()))
    }

    /// The real kubectl 1.37 with a kubeconfig. It finds the product as its plugin.
    pub(crate) fn kubectl(kubeconfig: &Kubeconfig) -> Self {
        Self::new(&binaries("1.37").join("kubectl")).env("KUBECONFIG", &kubeconfig.path)
    }

    /// A shell command, as a user would paste it.
    pub(crate) fn shell(line: &str, kubeconfig: &Kubeconfig) -> Self {
        Self::new(Path::new("sh"))
            .args(["-c", line])
            .env("KUBECONFIG", &kubeconfig.path)
    }

    /// A program with an environment of its own: an empty home directory, and a PATH with kubectl, the product and the
    /// system's programs.
    pub(crate) fn new(path: &Path) -> Self {
        let mut command = Command::new(path);
        let product = Path::new(crate::support::process::binary()).parent().unwrap();
        let paths = [
            &binaries("1.37"),
            product,
            Path::new("/usr/bin"),
            Path::new("/bin"),
        ];
        command
            .env_clear()
            .env("PATH", std::env::join_paths(paths).unwrap())
            .env("HOME", "/nonexistent");
        Self {
            command,
            shown: path.display().to_string(),
        }
    }

    #[must_use]
    pub(crate) fn arg(self, arg: impl AsRef<OsStr>) -> Self {
        self.args([arg])
    }

    #[must_use]
    pub(crate) fn args<S: AsRef<OsStr>>(mut self, args: impl IntoIterator<Item = S>) -> Self {
        for arg in args {
            self.shown = format!("{} {}", self.shown, arg.as_ref().display());
            self.command.arg(arg);
        }
        self
    }

    #[must_use]
    pub(crate) fn env(mut self, name: &str, value: impl AsRef<OsStr>) -> Self {
        self.command.env(name, value);
        self
    }

    /// Starts the program without waiting for its end.
    pub(crate) fn start(self) -> Running {
        Running::start(self.command)
    }

    pub(crate) fn run(mut self) -> Outcome {
        let started = Instant::now();
        let mut child = self
            .command
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap_or_else(|error| panic!("{}: {error}", self.shown));
        let stdout = read_all(child.stdout.take().unwrap());
        let stderr = read_all(child.stderr.take().unwrap());
        let status = loop {
            if let Some(status) = child.try_wait().unwrap() {
                break status;
            }
            if started.elapsed() > HUNG {
                child.kill().unwrap();
                child.wait().unwrap();
                panic!("{} still ran after {HUNG:?}", self.shown);
            }
            thread::sleep(Duration::from_millis(2));
        };
        Outcome {
            shown: self.shown,
            code: status.code(),
            stdout: String::from_utf8(stdout.join().unwrap()).expect("output is UTF-8"),
            stderr: String::from_utf8(stderr.join().unwrap()).expect("output is UTF-8"),
        }
    }

    /// Runs `kubectl-skew` with `-o json`, which must print a report.
    pub(crate) fn report(self) -> Report {
        self.args(["-o", "json"]).run().report()
    }
}

fn read_all(mut stream: impl Read + Send + 'static) -> thread::JoinHandle<Vec<u8>> {
    thread::spawn(move || {
        let mut bytes = Vec::new();
        stream.read_to_end(&mut bytes).unwrap();
        bytes
    })
}

#[derive(Debug)]
pub(crate) struct Outcome {
    #[expect(dead_code, reason = "a failing assertion shows it")]
    shown: String,
    /// The exit code; `None` after a signal.
    pub(crate) code: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Outcome {
    pub(crate) fn report(self) -> Report {
        match serde_json::from_str(&self.stdout) {
            Ok(json) => Report {
                json,
                code: self.code,
            },
            Err(error) => panic!("no JSON report: {error}\n{self:#?}"),
        }
    }

    /// Standard output of a run that must succeed.
    pub(crate) fn success(self) -> String {
        assert_eq!(self.code, Some(0), "{self:#?}");
        self.stdout
    }

    /// Asserts an error: this exit code, nothing on standard output, and one message on standard error that contains
    /// all these texts.
    pub(crate) fn is_error(&self, code: i32, words: &[&str]) {
        assert_eq!(self.code, Some(code), "{self:#?}");
        assert_eq!(self.stdout, "", "{self:#?}");
        assert_eq!(
            self.stderr.matches("error:").count(),
            1,
            "one error and no more: {self:#?}"
        );
        for word in words {
            assert!(self.stderr.contains(word), "no {word:?} in {self:#?}");
        }
    }
}
