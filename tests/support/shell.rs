//! A shell in a real terminal (tmux).

use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use tempfile::TempDir;

use super::waiting::HUNG;

/// A shell in its own terminal; it ends when this is dropped.
pub(crate) struct Shell {
    pub(crate) directory: TempDir,
    socket: String,
}

impl Shell {
    pub(crate) fn open((columns, rows): (u16, u16)) -> Self {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let socket = format!(
            "skew-{}-{}",
            std::process::id(),
            COUNT.fetch_add(1, Ordering::Relaxed)
        );
        let shell = Self {
            directory: TempDir::new().unwrap(),
            socket,
        };
        let (columns, rows) = (columns.to_string(), rows.to_string());
        shell.tmux(&[
            "new-session",
            "-d",
            "-x",
            &columns,
            "-y",
            &rows,
            "env PS1='$ ' bash --norc --noprofile",
        ]);
        shell.until("$");
        shell.line(&format!("SKEW={}", crate::support::process::binary()));
        shell.line("export LC_ALL=C.UTF-8; unset NO_COLOR KUBECONFIG");
        shell.line("clear; stty -g > before; echo re''ady");
        shell.until("ready");
        shell
    }

    pub(crate) fn tmux(&self, words: &[&str]) -> String {
        let output = self.try_tmux(words);
        assert!(output.status.success(), "{words:?}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn try_tmux(&self, words: &[&str]) -> Output {
        Command::new("tmux")
            .args(["-u", "-L", &self.socket, "-f", "/dev/null"])
            .args(words)
            .current_dir(self.directory.path())
            .env("LC_ALL", "C.UTF-8")
            // With these, `y` reaches neither the tmux nor the clipboard of the person who runs the tests.
            .env_remove("TMUX")
            .env_remove("DISPLAY")
            .env_remove("WAYLAND_DISPLAY")
            .env("SSH_CONNECTION", "test")
            .stdin(Stdio::null())
            .output()
            .expect("these tests need tmux on PATH")
    }

    /// Presses keys, with the names that tmux uses.
    pub(crate) fn keys(&self, keys: &[&str]) {
        for key in keys {
            match *key {
                // A bare Esc that is read together with the next key would be another key. This form cannot be.
                "Escape" => self.types("\u{1b}[27u"),
                key => drop(self.tmux(&["send-keys", key])),
            }
        }
    }

    pub(crate) fn types(&self, text: &str) {
        self.tmux(&["send-keys", "-l", text]);
    }

    /// Types a line in the shell.
    pub(crate) fn line(&self, text: &str) {
        self.types(text);
        self.keys(&["Enter"]);
    }

    pub(crate) fn resize(&self, (columns, rows): (u16, u16)) {
        self.tmux(&[
            "resize-window",
            "-x",
            &columns.to_string(),
            "-y",
            &rows.to_string(),
        ]);
    }

    fn screen(&self) -> String {
        self.tmux(&["capture-pane", "-p"])
    }

    /// Waits for a text; returns the screen.
    #[track_caller]
    pub(crate) fn until(&self, text: &str) -> String {
        let begun = Instant::now();
        loop {
            let screen = self.screen();
            if screen.contains(text) {
                return screen;
            }
            assert!(begun.elapsed() < HUNG, "{text:?} does not come:\n{screen}");
            sleep(Duration::from_millis(50));
        }
    }

    /// Waits until the program has ended, and asserts its exit code. The program would receive what is typed before
    /// that.
    #[track_caller]
    pub(crate) fn ended(&self, code: u8) {
        let begun = Instant::now();
        while self
            .tmux(&["display-message", "-p", "#{pane_current_command}"])
            .trim()
            != "bash"
        {
            assert!(begun.elapsed() < HUNG, "it does not end:\n{}", self.screen());
            sleep(Duration::from_millis(50));
        }
        self.line("echo code=$?");
        self.until(&format!("code={code}"));
    }

    /// Asserts that the terminal is restored: its modes, its screen, its cursor.
    #[track_caller]
    pub(crate) fn is_as_it_was(&self) {
        self.line("stty -g > after; cmp before after && echo as''-before");
        self.until("as-before");
        let modes = self.tmux(&["display-message", "-p", "#{alternate_on} #{cursor_flag}"]);
        assert_eq!(modes.trim(), "0 1");
    }
}

impl Drop for Shell {
    fn drop(&mut self) {
        self.try_tmux(&["kill-server"]);
    }
}
