//! The full-screen view of the real binary in a real terminal.

mod story;
mod terminal;
mod turns;
