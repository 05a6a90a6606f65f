//! The credential plugins that run at the moment. The program can end while another thread waits for a plugin. The plugin
//! must neither outlive the program nor leave the terminal without echo.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::process::{Child, Command};

use crate::collect::program::ProcessGroupGuard;

/// The cleanup of each running credential plugin, by its process ID.
static RUNNING: Mutex<BTreeMap<u32, PluginCleanup>> = Mutex::new(BTreeMap::new());

fn lock_running_plugins() -> MutexGuard<'static, BTreeMap<u32, PluginCleanup>> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Kills all running credential plugins, and returns whether there was one.
pub(crate) fn kill_running_credential_plugins() -> bool {
    let mut running = lock_running_plugins();
    let is_any = !running.is_empty();
    running.clear();
    is_any
}

/// A guard that kills a credential plugin when it is dropped. Drop it before the child handle, because the process ID may
/// then be reused.
pub(super) struct RunningPluginGuard(u32);

impl RunningPluginGuard {
    pub(super) fn spawn(command: &mut Command, interactive: bool) -> std::io::Result<(Child, Self)> {
        // A plugin that uses the terminal must stay in the foreground, where Ctrl-C reaches it.
        #[cfg(unix)]
        if !interactive {
            command.process_group(0);
        }
        let mut running = lock_running_plugins();
        #[cfg(unix)]
        let modes = interactive.then(terminal::terminal_modes_to_restore).flatten();
        let child = command.spawn()?;
        let id = child.id().expect("nothing has waited for the child");
        let cleanup = PluginCleanup {
            process: Some(id),
            interactive,
            #[cfg(unix)]
            modes,
        };
        running.insert(id, cleanup);
        Ok((child, Self(id)))
    }

    /// Records that the plugin has exited by itself, so that the processes that it has started are not killed.
    pub(super) fn record_that_plugin_exited(&self) {
        lock_running_plugins()
            .entry(self.0)
            .and_modify(|it| it.process = None);
    }

    /// Drops the guard after a successful login without restoring the terminal, because a pager may have changed its
    /// modes meanwhile.
    pub(super) fn release_without_cleanup(self) {
        std::mem::forget(lock_running_plugins().remove(&self.0));
    }
}

impl Drop for RunningPluginGuard {
    fn drop(&mut self) {
        // The lock is held until the terminal is restored, so that no other thread ends the program before.
        let mut running = lock_running_plugins();
        running.remove(&self.0);
    }
}

struct PluginCleanup {
    process: Option<u32>,
    interactive: bool,
    #[cfg(unix)]
    modes: Option<rustix::termios::Termios>,
}

impl Drop for PluginCleanup {
    fn drop(&mut self) {
        drop(ProcessGroupGuard::new(self.process.filter(|_| !self.interactive)));
        #[cfg(unix)]
        if self.interactive {
            terminal::kill_plugin_and_restore_terminal(self.process, self.modes.as_ref());
        }
    }
}

#[cfg(unix)]
mod terminal {
    use std::io::stdin;

    use rustix::process::{Pid, Signal, getpgrp, kill_process};
    use rustix::termios::{LocalModes, OptionalActions, Termios, tcgetattr, tcgetpgrp, tcsetattr};

    /// Whether this process is in the foreground of the terminal. In the background the terminal's modes belong to
    /// another program, and setting them would stop this one.
    fn is_in_terminal_foreground() -> bool {
        tcgetpgrp(stdin()) == Ok(getpgrp())
    }

    /// The terminal's modes, to be restored after a plugin. `None` in the background, and without echo or line input:
    /// such modes belong to a program such as `watch`, which restores the terminal by itself.
    pub(super) fn terminal_modes_to_restore() -> Option<Termios> {
        let is_plain = |it: &Termios| it.local_modes.contains(LocalModes::ECHO | LocalModes::ICANON);
        tcgetattr(stdin())
            .ok()
            .filter(|it| is_plain(it) && is_in_terminal_foreground())
    }

    /// Kills the plugin and restores the terminal's modes. Errors are ignored: the plugin may have ended, or the terminal
    /// may be closed.
    pub(super) fn kill_plugin_and_restore_terminal(plugin_pid: Option<u32>, modes: Option<&Termios>) {
        let mut when = OptionalActions::Now;
        if let Some(plugin) = plugin_pid.and_then(|id| Pid::from_raw(id.cast_signed())) {
            let _ = kill_process(plugin, Signal::KILL);
            // The shell would show a password that was half typed.
            when = OptionalActions::Flush;
        }
        if let Some(modes) = modes.filter(|_| is_in_terminal_foreground()) {
            let _ = tcsetattr(stdin(), when, modes);
        }
    }
}
