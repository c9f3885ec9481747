//! Writes the JSON of inputs and answers, or only finds its length. A test needs no more than that, for the servers' limits.

use std::fmt::{self, Write};

/// The place to which a text is written.
pub(crate) trait Out: Write {
    fn write_number(&mut self, number: u64) -> fmt::Result {
        write!(self, "{number}")
    }
}

/// Counts bytes instead of keeping them.
#[derive(Default)]
pub(crate) struct Length(pub(crate) usize);

impl Out for String {}

impl Out for fmt::Formatter<'_> {}

impl Out for Length {
    fn write_number(&mut self, number: u64) -> fmt::Result {
        self.0 += number.checked_ilog10().unwrap_or(0) as usize + 1;
        Ok(())
    }
}

impl Write for Length {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.0 += text.len();
        Ok(())
    }
}
