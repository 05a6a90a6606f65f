//! The full-screen view of the real binary in a real terminal.

mod clipboard;
mod story;
mod terminal;
mod turns;
