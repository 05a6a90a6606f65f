//! Runs views on a terminal. Keys, resizes, signals and updates of the cluster arrive through one channel, and after
//! each the screen is drawn again.

use std::io;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Weak};
use std::thread;
use std::time::{Duration, Instant};

use crossterm::event::{KeyEvent, KeyEventKind};
use ratatui::buffer::Buffer;

use super::clipboard;
use super::draw::Theme;
use super::terminal::{FullScreenTerminal, copy_to_clipboard_with_osc52};
use crate::collect::update::Update;

/// How many events may wait. An update contains a whole cluster, so a blocked terminal must not collect many.
const MAX_QUEUED_EVENTS: usize = 4;

/// A view that fills the terminal. `F` is the cluster data that a live update delivers.
pub trait FullScreen<F> {
    fn handle_key_press(&mut self, key: KeyEvent) -> Effect;
    fn receive_cluster_update(&mut self, update: Update<F>);
    fn render(&mut self, theme: &Theme, buffer: &mut Buffer);

    /// Gives the view the current time, before each time that it is drawn.
    fn set_current_time(&mut self, _now: Instant) {}

    /// Is called after an [`Effect::Copy`] if a clipboard program has taken the text.
    fn on_clipboard_copy_succeeded(&mut self) {}
}

/// What a view asks the terminal session to do after a key press, because it cannot do that itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Do nothing but redraw the screen.
    None,
    /// Copy this text to the clipboard, both through the terminal (OSC 52) and through a clipboard program.
    Copy(String),
    /// Open the view of the cluster with this index in the list of clusters.
    Open(usize),
    /// Return to the list of clusters.
    Back,
    Quit,
    /// End the program, because the user has pressed Ctrl-C.
    Interrupt,
    /// Suspend the program (Ctrl-Z) until the shell continues it.
    Suspend,
}

/// Why a view was closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CloseReason {
    Quit,
    /// The user opens the cluster with this index in the list of clusters.
    Open(usize),
    /// The user returns to the list of clusters.
    Back,
    Interrupted,
    /// The program received the signal with this number.
    Signal(i32),
}

enum Event<F> {
    Key(KeyEvent),
    Resize,
    #[cfg(unix)]
    Signal(i32),
    /// An update for a view, which may have been closed since.
    Update(Weak<()>, Update<F>),
    /// The terminal can no longer be read.
    Lost(io::Error),
}

/// Sends the updates of a live cluster from another thread to one full-screen view.
#[derive(Debug)]
pub(crate) struct UpdateSender<F> {
    sender: SyncSender<Event<F>>,
    view: Weak<()>,
}

impl<F> UpdateSender<F> {
    /// Sends an update to the view. Returns false if the view has been closed.
    pub(crate) fn send(&self, update: Update<F>) -> bool {
        self.view.strong_count() > 0 && self.sender.send(Event::Update(self.view.clone(), update)).is_ok()
    }
}

/// The terminal in full-screen mode. It is restored when this is dropped.
pub struct TerminalSession<F> {
    screen: FullScreenTerminal,
    theme: Theme,
    sender: SyncSender<Event<F>>,
    events: Receiver<Event<F>>,
    /// A token for the view that is shown next. Updates carry a weak reference to it, so that none reaches the view of
    /// another cluster.
    view: Arc<()>,
}

impl<F: Send + 'static> TerminalSession<F> {
    pub fn start(theme: Theme) -> io::Result<Self> {
        let (sender, events) = sync_channel(MAX_QUEUED_EVENTS);
        let screen = FullScreenTerminal::enter()?;
        #[cfg(unix)]
        forward_signals_in_background(sender.clone())?;
        forward_terminal_events_in_background(sender.clone());
        Ok(Self {
            screen,
            theme,
            sender,
            events,
            view: Arc::default(),
        })
    }

    /// A sender whose cluster updates reach only the view that is shown next.
    pub(crate) fn update_sender_for_next_view(&self) -> UpdateSender<F> {
        UpdateSender {
            sender: self.sender.clone(),
            view: Arc::downgrade(&self.view),
        }
    }

    /// Shows a view until it is closed.
    pub fn show(&mut self, view: &mut dyn FullScreen<F>) -> io::Result<CloseReason> {
        let _open = std::mem::take(&mut self.view);
        loop {
            view.set_current_time(Instant::now());
            self.screen.terminal.draw(|frame| {
                if !frame.area().is_empty() {
                    view.render(&self.theme, frame.buffer_mut());
                }
            })?;
            // The age of a stale cluster changes every second.
            let first = self.events.recv_timeout(Duration::from_secs(1));
            for event in first
                .into_iter()
                .chain(self.events.try_iter().take(MAX_QUEUED_EVENTS))
            {
                if let Some(end) = handle_event(event, view, &mut self.screen)? {
                    return Ok(end);
                }
            }
        }
    }
}

fn handle_event<F>(
    event: Event<F>,
    view: &mut dyn FullScreen<F>,
    screen: &mut FullScreenTerminal,
) -> io::Result<Option<CloseReason>> {
    match event {
        Event::Key(key) => match view.handle_key_press(key) {
            Effect::None => {}
            Effect::Copy(text) => {
                copy_to_clipboard_with_osc52(&text)?;
                if clipboard::copy_to_clipboard(&text) {
                    view.on_clipboard_copy_succeeded();
                }
            }
            Effect::Open(index) => return Ok(Some(CloseReason::Open(index))),
            Effect::Back => return Ok(Some(CloseReason::Back)),
            Effect::Quit => return Ok(Some(CloseReason::Quit)),
            Effect::Interrupt => return Ok(Some(CloseReason::Interrupted)),
            Effect::Suspend => suspend_process_until_continued(screen)?,
        },
        #[cfg(unix)]
        Event::Signal(signal_hook::consts::SIGTSTP) => suspend_process_until_continued(screen)?,
        #[cfg(unix)]
        Event::Signal(signal_hook::consts::SIGCONT) => screen.reenter_after_suspend()?,
        #[cfg(unix)]
        Event::Signal(signal) => return Ok(Some(CloseReason::Signal(signal))),
        Event::Update(of, update) if of.strong_count() > 0 => view.receive_cluster_update(update),
        Event::Update(..) | Event::Resize => {}
        Event::Lost(error) => return Err(error),
    }
    Ok(None)
}

/// Stops the program after Ctrl-Z, and restores the screen when the shell continues it.
#[cfg(unix)]
fn suspend_process_until_continued(screen: &mut FullScreenTerminal) -> io::Result<()> {
    super::terminal::restore_terminal();
    signal_hook::low_level::emulate_default_handler(signal_hook::consts::SIGTSTP)?;
    screen.reenter_after_suspend()
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "it can fail on Unix")]
fn suspend_process_until_continued(_screen: &mut FullScreenTerminal) -> io::Result<()> {
    Ok(())
}

#[cfg(unix)]
fn forward_signals_in_background<F: Send + 'static>(sender: SyncSender<Event<F>>) -> io::Result<()> {
    use signal_hook::consts::{SIGCONT, SIGHUP, SIGINT, SIGTERM, SIGTSTP};
    let mut signals = signal_hook::iterator::Signals::new([SIGTERM, SIGHUP, SIGINT, SIGTSTP, SIGCONT])?;
    thread::spawn(move || {
        for signal in signals.forever() {
            if sender.send(Event::Signal(signal)).is_err() {
                return;
            }
        }
    });
    Ok(())
}

fn forward_terminal_events_in_background<F: Send + 'static>(sender: SyncSender<Event<F>>) {
    thread::spawn(move || {
        loop {
            let event = match crossterm::event::read() {
                // Windows also reports the release of a key.
                Ok(crossterm::event::Event::Key(key)) if key.kind != KeyEventKind::Release => Event::Key(key),
                Ok(crossterm::event::Event::Resize(..)) => Event::Resize,
                Ok(_) => continue,
                Err(error) => {
                    let _ = sender.send(Event::Lost(error));
                    return;
                }
            };
            if sender.send(event).is_err() {
                return;
            }
        }
    });
}
