//! Sets up the terminal for the view, and restores it in every case: at the end, after a panic, and when a signal ends
//! or stops the program.

use std::io::{self, Stdout, Write as _, stdout};
use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};

use base64::Engine as _;
use crossterm::cursor::{Hide, Show};
use crossterm::execute;
use crossterm::terminal::{EnterAlternateScreen, LeaveAlternateScreen, disable_raw_mode, enable_raw_mode};
use ratatui::Terminal;
use ratatui::backend::CrosstermBackend;

/// Whether the terminal is in raw, full-screen mode, and so must be restored.
static IS_TAKEN: AtomicBool = AtomicBool::new(false);

/// The terminal; it is restored when this is dropped.
pub(super) struct FullScreenTerminal {
    pub(super) terminal: Terminal<CrosstermBackend<Stdout>>,
}

impl FullScreenTerminal {
    pub(super) fn enter() -> io::Result<Self> {
        restore_terminal_on_panic();
        enter_full_screen()?;
        match Terminal::new(CrosstermBackend::new(stdout())) {
            Ok(terminal) => Ok(Self { terminal }),
            Err(error) => {
                restore_terminal();
                Err(error)
            }
        }
    }

    /// Sets the terminal up again after another program has used it.
    #[cfg(unix)]
    pub(super) fn reenter_after_suspend(&mut self) -> io::Result<()> {
        restore_terminal();
        enter_full_screen()?;
        // `clear` would ask the terminal for the cursor's position, and the answer would arrive among the keys.
        let size = self.terminal.size()?;
        self.terminal.resize(size.into())
    }
}

impl Drop for FullScreenTerminal {
    fn drop(&mut self) {
        restore_terminal();
    }
}

fn enter_full_screen() -> io::Result<()> {
    enable_raw_mode()?;
    IS_TAKEN.store(true, Ordering::SeqCst);
    let taken = execute!(stdout(), EnterAlternateScreen, Hide);
    if taken.is_err() {
        restore_terminal();
    }
    taken
}

/// Restores the terminal if the view uses it. Errors are ignored, because then the terminal has been closed.
pub(super) fn restore_terminal() {
    if IS_TAKEN.swap(false, Ordering::SeqCst) {
        let _ = disable_raw_mode();
        let _ = execute!(stdout(), Show, LeaveAlternateScreen);
    }
}

/// Restores the terminal before the panic's message is written. `Drop` cannot do that, because nothing is dropped with
/// `panic = "abort"`.
fn restore_terminal_on_panic() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let before = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            restore_terminal();
            before(panic);
        }));
    });
}

/// Asks the user's own terminal to copy a text, also over SSH.
pub(super) fn copy_to_clipboard_with_osc52(text: &str) -> io::Result<()> {
    let text = base64::engine::general_purpose::STANDARD.encode(text);
    let mut out = stdout().lock();
    write!(out, "\u{1b}]52;c;{text}\u{7}")?;
    out.flush()
}
