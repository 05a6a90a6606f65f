//! The real binary in a real terminal: the full-screen view, and the width of STOP.

mod clipboard;
mod stop;
mod story;
mod terminal;
mod turns;
