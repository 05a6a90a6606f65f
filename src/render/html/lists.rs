//! The long lists of the page. Their items are made while the page is written, so it is never in memory as a whole.

use std::io::{self, Write};

use maud::{Markup, PreEscaped};

/// Marks the position of a list. Escaped text cannot contain it.
const MARK: &str = "<!--list-->";

#[derive(Default)]
pub(super) struct Lists<'a>(Vec<Box<dyn Iterator<Item = Markup> + 'a>>);

impl<'a> Lists<'a> {
    /// The mark for these items. Lists must be added in the order of the page.
    pub(super) fn add(&mut self, items: impl Iterator<Item = Markup> + 'a) -> PreEscaped<&'static str> {
        self.0.push(Box::new(items));
        PreEscaped(MARK)
    }

    /// Writes the page, with each item on a line.
    pub(super) fn write(self, page: &Markup, out: &mut dyn Write) -> io::Result<()> {
        let mut lists = self.0.into_iter();
        for text in page.0.split(MARK) {
            writeln!(out, "{text}")?;
            for item in lists.next().into_iter().flatten() {
                writeln!(out, "{}", item.0)?;
            }
        }
        Ok(())
    }
}
