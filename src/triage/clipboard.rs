//! Gives a text to the programs that keep a clipboard. Many terminals drop OSC 52 by default, and none says so.

use std::io::Write as _;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use crate::collect::program::{self, ProcessGroupGuard};

/// How long a program that sets the clipboard may run before it counts as failed.
const TIME_LIMIT: Duration = Duration::from_secs(1);

/// Sends a text to the clipboard programs, and returns whether the desktop's clipboard has it. tmux does not report
/// whether the text got beyond its own buffer.
pub(super) fn copy_to_clipboard(text: &str) -> bool {
    let is_set = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    if is_set("TMUX") {
        try_pipe_text_to_command("tmux load-buffer -w -", text);
    }
    let programs = [
        ("pbcopy", !is_set("SSH_CONNECTION")),
        ("wl-copy --type text/plain", is_set("WAYLAND_DISPLAY")),
        ("xclip -selection clipboard", is_set("DISPLAY")),
        ("xsel --input --clipboard", is_set("DISPLAY")),
    ];
    (programs.into_iter()).any(|(words, applies)| applies && try_pipe_text_to_command(words, text).is_some())
}

/// Runs the command in `command_line` with `text` as its input; `None` if the program is missing, fails or hangs.
fn try_pipe_text_to_command(command_line: &str, text: &str) -> Option<()> {
    let mut words = command_line.split(' ');
    let mut command = Command::new(program::find_executable(words.next()?.as_ref()).ok()?);
    command.args(words).stdin(Stdio::piped());
    command.stdout(Stdio::null()).stderr(Stdio::null());
    // On X11 and Wayland a child stays to hold the text. In our group it would end with the window.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    let mut child = command.spawn().ok()?;
    let (group, begun) = (ProcessGroupGuard::new(Some(child.id())), Instant::now());
    let (mut input, text) = (child.stdin.take()?, text.to_owned());
    // A long text fills the pipe of a program that does not read.
    thread::spawn(move || input.write_all(text.as_bytes()));
    while begun.elapsed() < TIME_LIMIT {
        thread::sleep(Duration::from_millis(5));
        if let Some(status) = child.try_wait().ok()? {
            group.release_without_killing();
            return status.success().then_some(());
        }
    }
    drop(group);
    thread::spawn(move || child.wait());
    None
}
