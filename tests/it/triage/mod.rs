//! Tests of the full-screen view: its screens as text, the keys, and hostile names.

mod clusters;
mod copying;
mod hostile;
mod keys;
mod large;
#[cfg(unix)] // It runs the blocks in bash.
mod pasting;
mod patch;
mod pools;
mod recording;
mod screens;
mod turns;
mod updates;
mod waivers;
mod walk;
