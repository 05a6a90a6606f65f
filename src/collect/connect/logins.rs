//! The credential plugins that run at the moment. The program can end while another thread waits for one, which must
//! neither outlive it nor leave the terminal without echo.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::process::{Child, Command};

use crate::collect::program::ProcessGroup;

/// What ends each of them, by its process.
static RUNNING: Mutex<BTreeMap<u32, Cleanup>> = Mutex::new(BTreeMap::new());

fn running() -> MutexGuard<'static, BTreeMap<u32, Cleanup>> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Ends all of them, and returns whether there was one.
pub(crate) fn end_logins() -> bool {
    let mut running = running();
    let is_any = !running.is_empty();
    running.clear();
    is_any
}

/// A plugin that is ended when this is dropped. Drop it before the child, whose number may then go to another process.
pub(super) struct RunningLogin(u32);

impl RunningLogin {
    pub(super) fn start(command: &mut Command, interactive: bool) -> std::io::Result<(Child, Self)> {
        // A plugin that uses the terminal must stay in the foreground, where Ctrl-C reaches it.
        #[cfg(unix)]
        if !interactive {
            command.process_group(0);
        }
        let mut running = running();
        #[cfg(unix)]
        let modes = interactive.then(terminal::modes).flatten();
        let child = command.spawn()?;
        let id = child.id().expect("nothing has waited for the child");
        let cleanup = Cleanup {
            process: Some(id),
            interactive,
            #[cfg(unix)]
            modes,
        };
        running.insert(id, cleanup);
        Ok((child, Self(id)))
    }

    /// The plugin has ended by itself, so what it has started may go on.
    pub(super) fn exited(&self) {
        running().entry(self.0).and_modify(|it| it.process = None);
    }

    /// After a good login the terminal is left alone: a pager may have changed its modes meanwhile.
    pub(super) fn succeeded(self) {
        std::mem::forget(running().remove(&self.0));
    }
}

impl Drop for RunningLogin {
    fn drop(&mut self) {
        // The lock is held until the terminal is restored, so that no other thread ends the program before.
        let mut running = running();
        running.remove(&self.0);
    }
}

struct Cleanup {
    process: Option<u32>,
    interactive: bool,
    #[cfg(unix)]
    modes: Option<rustix::termios::Termios>,
}

impl Drop for Cleanup {
    fn drop(&mut self) {
        drop(ProcessGroup::new(self.process.filter(|_| !self.interactive)));
        #[cfg(unix)]
        if self.interactive {
            terminal::take_back(self.process, self.modes.as_ref());
        }
    }
}

#[cfg(unix)]
mod terminal {
    use std::io::stdin;

    use rustix::process::{Pid, Signal, getpgrp, kill_process};
    use rustix::termios::{LocalModes, OptionalActions, Termios, tcgetattr, tcgetpgrp, tcsetattr};

    /// In the background the modes are those of another program, and setting them would stop this one.
    fn is_foreground() -> bool {
        tcgetpgrp(stdin()) == Ok(getpgrp())
    }

    /// Modes without echo or line input are those of a program such as `watch`, which restores the terminal by itself.
    pub(super) fn modes() -> Option<Termios> {
        let is_plain = |it: &Termios| it.local_modes.contains(LocalModes::ECHO | LocalModes::ICANON);
        tcgetattr(stdin())
            .ok()
            .filter(|it| is_plain(it) && is_foreground())
    }

    /// Errors are ignored: the plugin may have ended, or the terminal may be closed.
    pub(super) fn take_back(plugin: Option<u32>, modes: Option<&Termios>) {
        let mut when = OptionalActions::Now;
        if let Some(plugin) = plugin.and_then(|id| Pid::from_raw(id.cast_signed())) {
            let _ = kill_process(plugin, Signal::KILL);
            // The shell would show a password that was half typed.
            when = OptionalActions::Flush;
        }
        if let Some(modes) = modes.filter(|_| is_foreground()) {
            let _ = tcsetattr(stdin(), when, modes);
        }
    }
}
