//! Tests of `--preflight`: when it says GO or STOP, what it prints, and its place in the runbook.

mod agreement;
mod answers;
mod assumptions;
mod followed;
mod refusal;
mod risks;
mod runbook;
mod steps;
mod stop_text;
mod ways_on;
