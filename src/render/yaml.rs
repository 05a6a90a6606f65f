//! The YAML report, which has the same fields as the JSON report.

use std::io::{self, Write};

use serde_saphyr::ser_options;

use super::{escape, json::Document};
use crate::report::Judgement;

pub(super) fn write(report: &Judgement, out: &mut dyn Write) -> io::Result<()> {
    write_value(&Document::from(report), out)
}

pub(super) fn write_value(value: &impl serde::Serialize, out: &mut dyn Write) -> io::Result<()> {
    let options = ser_options! { prefer_block_scalars: false };
    let mut out = escape::escaping_writer(escape::escape_unsafe_yaml_chars, out);
    serde_saphyr::to_io_writer_with_options(&mut out, value, options).map_err(io::Error::other)?;
    out.flush()
}
