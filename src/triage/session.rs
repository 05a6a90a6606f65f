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
use super::terminal::{Screen, copy_through_terminal};
use crate::collect::update::Update;

/// How many events may wait. An update contains a whole cluster, so a blocked terminal must not collect many.
const MAX_QUEUED_EVENTS: usize = 4;

/// A view that fills the screen; `F` is the content of an update.
pub trait FullScreen<F> {
    fn press(&mut self, key: KeyEvent) -> Effect;
    fn receive(&mut self, update: Update<F>);
    fn show(&mut self, theme: &Theme, buffer: &mut Buffer);

    /// Gives the view the current time, before each time that it is drawn.
    fn tick(&mut self, _now: Instant) {}

    /// Is called after an [`Effect::Copy`] if a clipboard program has taken the text.
    fn confirm_copy(&mut self) {}
}

/// An action that the view itself cannot do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Only draw the screen.
    None,
    /// Send a text to the terminal and to a clipboard program.
    Copy(String),
    /// Open the cluster with this index.
    Open(usize),
    /// Return to the list of clusters.
    Back,
    Quit,
    /// End after Ctrl-C.
    Interrupt,
    /// Stop until the shell continues the program.
    Suspend,
}

/// Why a view was closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Quit,
    /// The user opens the cluster with this index.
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

/// Sends updates to one view.
#[derive(Debug)]
pub(crate) struct Feed<F> {
    sender: SyncSender<Event<F>>,
    view: Weak<()>,
}

impl<F> Feed<F> {
    /// Sends an update to the view. Returns false if the view has been closed.
    pub(crate) fn send(&self, update: Update<F>) -> bool {
        self.view.strong_count() > 0 && self.sender.send(Event::Update(self.view.clone(), update)).is_ok()
    }
}

/// The terminal in full-screen mode. It is restored when this is dropped.
pub struct Session<F> {
    screen: Screen,
    theme: Theme,
    sender: SyncSender<Event<F>>,
    events: Receiver<Event<F>>,
    /// Identifies the view that is shown next, so that no update reaches the view of another cluster.
    view: Arc<()>,
}

impl<F: Send + 'static> Session<F> {
    pub fn start(theme: Theme) -> io::Result<Self> {
        let (sender, events) = sync_channel(MAX_QUEUED_EVENTS);
        let screen = Screen::enter()?;
        #[cfg(unix)]
        listen_to_signals(sender.clone())?;
        listen_to_terminal(sender.clone());
        Ok(Self {
            screen,
            theme,
            sender,
            events,
            view: Arc::default(),
        })
    }

    /// The feed of the view that is shown next.
    pub(crate) fn feed_for_next_view(&self) -> Feed<F> {
        Feed {
            sender: self.sender.clone(),
            view: Arc::downgrade(&self.view),
        }
    }

    /// Shows a view until it is closed.
    pub fn show(&mut self, view: &mut dyn FullScreen<F>) -> io::Result<End> {
        let _open = std::mem::take(&mut self.view);
        loop {
            view.tick(Instant::now());
            self.screen.terminal.draw(|frame| {
                if !frame.area().is_empty() {
                    view.show(&self.theme, frame.buffer_mut());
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
    screen: &mut Screen,
) -> io::Result<Option<End>> {
    match event {
        Event::Key(key) => match view.press(key) {
            Effect::None => {}
            Effect::Copy(text) => {
                copy_through_terminal(&text)?;
                if clipboard::copy_to_clipboard(&text) {
                    view.confirm_copy();
                }
            }
            Effect::Open(index) => return Ok(Some(End::Open(index))),
            Effect::Back => return Ok(Some(End::Back)),
            Effect::Quit => return Ok(Some(End::Quit)),
            Effect::Interrupt => return Ok(Some(End::Interrupted)),
            Effect::Suspend => suspend(screen)?,
        },
        #[cfg(unix)]
        Event::Signal(signal_hook::consts::SIGTSTP) => suspend(screen)?,
        #[cfg(unix)]
        Event::Signal(signal_hook::consts::SIGCONT) => screen.reenter()?,
        #[cfg(unix)]
        Event::Signal(signal) => return Ok(Some(End::Signal(signal))),
        Event::Update(of, update) if of.strong_count() > 0 => view.receive(update),
        Event::Update(..) | Event::Resize => {}
        Event::Lost(error) => return Err(error),
    }
    Ok(None)
}

/// Stops the program after Ctrl-Z, and restores the screen when the shell continues it.
#[cfg(unix)]
fn suspend(screen: &mut Screen) -> io::Result<()> {
    super::terminal::restore_terminal();
    signal_hook::low_level::emulate_default_handler(signal_hook::consts::SIGTSTP)?;
    screen.reenter()
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "it can fail on Unix")]
fn suspend(_screen: &mut Screen) -> io::Result<()> {
    Ok(())
}

#[cfg(unix)]
fn listen_to_signals<F: Send + 'static>(sender: SyncSender<Event<F>>) -> io::Result<()> {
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

fn listen_to_terminal<F: Send + 'static>(sender: SyncSender<Event<F>>) {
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
