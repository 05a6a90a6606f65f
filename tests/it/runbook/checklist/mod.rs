//! What a runbook says before its first step.

mod backups;
mod before_you_start;
mod data_loss;
mod release_notes;
