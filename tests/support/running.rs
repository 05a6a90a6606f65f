//! A program whose output is read while it runs.

use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::Value;
use tempfile::NamedTempFile;

/// The program is killed when this is dropped.
pub(crate) struct Running {
    child: Child,
    outputs: [NamedTempFile; 2],
}

impl Running {
    pub(crate) fn start(mut command: Command) -> Self {
        let outputs = [(); 2].map(|()| NamedTempFile::new().unwrap());
        let [stdout, stderr] = outputs.each_ref().map(|file| file.reopen().unwrap());
        let child = command
            .stdin(Stdio::null())
            .stdout(stdout)
            .stderr(stderr)
            .spawn()
            .unwrap();
        Self { child, outputs }
    }

    pub(crate) fn stdout(&self) -> String {
        String::from_utf8_lossy(&std::fs::read(&self.outputs[0]).unwrap()).into_owned()
    }

    pub(crate) fn stderr(&self) -> String {
        String::from_utf8_lossy(&std::fs::read(&self.outputs[1]).unwrap()).into_owned()
    }

    /// The complete JSON documents on standard output.
    pub(crate) fn documents(&self) -> Vec<Value> {
        serde_json::Deserializer::from_str(&self.stdout())
            .into_iter()
            .map_while(Result::ok)
            .collect()
    }

    #[track_caller]
    pub(crate) fn until(&mut self, mut is_so: impl FnMut(&mut Self) -> bool) {
        let begun = Instant::now();
        while !is_so(self) {
            assert!(
                begun.elapsed() < Duration::from_secs(120),
                "{:.2000}\n{}",
                self.stdout(),
                self.stderr()
            );
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    #[track_caller]
    pub(crate) fn until_stderr(&mut self, text: &str) {
        self.until(|running| running.stderr().contains(text));
    }

    /// The highest memory use so far, in MiB; 0 after the end.
    pub(crate) fn peak(&self) -> u64 {
        super::usage::peak(self.child.id()) >> 10
    }

    pub(crate) fn has_ended(&mut self) -> bool {
        self.child.try_wait().unwrap().is_some()
    }

    /// Waits for the end; returns the exit code and the peak memory in MiB.
    #[track_caller]
    pub(crate) fn end(&mut self) -> (Option<i32>, u64) {
        let mut peak = 0;
        self.until(|running| {
            peak = running.peak().max(peak);
            running.has_ended()
        });
        (self.child.wait().unwrap().code(), peak)
    }

    /// Sends Ctrl-C; returns the exit code.
    pub(crate) fn interrupt(&mut self) -> Option<i32> {
        super::process::signal(self.child.id(), "INT");
        self.end().0
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
