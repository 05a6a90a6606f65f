//! The runbook as a document, and beside the other formats.

mod head;
mod hints;
mod length_and_conditions;
mod other_formats;
mod redacted;
