//! Unpacks gzip as `gzip -d` does: member after member, and without the zeros with which some programs pad their output.

use std::io::{self, BufRead, Read};

use flate2::bufread::GzDecoder;

/// Decompresses the members of a gzip stream one after another. The decoder is `None` after the last member.
pub(super) struct MultiMemberGzipReader<R>(Option<GzDecoder<R>>);

impl<R: BufRead> MultiMemberGzipReader<R> {
    pub(super) fn new(packed: R) -> Self {
        Self(Some(GzDecoder::new(packed)))
    }
}

impl<R: BufRead> Read for MultiMemberGzipReader<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        while let Some(member) = &mut self.0 {
            let count = member.read(into)?;
            if count > 0 || into.is_empty() {
                return Ok(count);
            }
            let has_next = has_data_after_skipping_zeros(member.get_mut())?;
            let next = self.0.take().filter(|_| has_next);
            self.0 = next.map(|last| GzDecoder::new(last.into_inner()));
        }
        Ok(0)
    }
}

/// Skips zero bytes, and returns whether anything follows them.
fn has_data_after_skipping_zeros(packed: &mut impl BufRead) -> io::Result<bool> {
    loop {
        let rest = packed.fill_buf()?;
        match rest.iter().take_while(|byte| **byte == 0).count() {
            0 => return Ok(!rest.is_empty()),
            zeros => packed.consume(zeros),
        }
    }
}
