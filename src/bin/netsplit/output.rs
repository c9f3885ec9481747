//! Everything that the commands print passes through here, so that no text from a file can control the terminal.

use serde::Serialize;
use std::fmt::Display;
use std::io::{self, Write};

/// Writes control characters, except line feeds and tabs, as `\u001b`. A JSON string keeps its value that way.
pub(super) struct Escaping<W>(pub(super) W);

impl<W: Write> Write for Escaping<W> {
    /// `bytes` must consist of whole characters.
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut written = 0;
        for (at, byte) in bytes.iter().enumerate() {
            let start = match byte {
                0..=0x08 | 0x0b..=0x1f | 0x7f => at,
                0x80..=0x9f if bytes[..at].ends_with(&[0xc2]) => at - 1,
                _ => continue,
            };
            self.0.write_all(&bytes[written..start])?;
            write!(self.0, "\\u{byte:04x}")?;
            written = at + 1;
        }
        self.0.write_all(&bytes[written..])?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Discards the output once a reader such as `head` has closed the pipe, so that the command still reaches its verdict.
pub(super) struct UntilClosed<W>(pub(super) W);

impl<W: Write> Write for UntilClosed<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        unless_closed(self.0.write(bytes), bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        unless_closed(self.0.flush(), ())
    }
}

fn unless_closed<T>(result: io::Result<T>, discarded: T) -> io::Result<T> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(discarded),
        other => other,
    }
}

/// Prints an error or a notice to standard error. A closed pipe there does not end the command.
pub(super) fn warn(message: impl Display) {
    let _ = Escaping(io::stderr().lock()).write_all(format!("netsplit: {message}\n").as_bytes());
}

/// `1 event` or `2 events`.
pub(super) fn counted(n: impl Display, noun: &str) -> String {
    let n = n.to_string();
    format!("{n} {noun}{}", if n == "1" { "" } else { "s" })
}

/// Replaces control characters, including line breaks, with spaces.
pub(super) fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// Writes a struct as one line of JSON whose first key, `type`, says what it is.
pub(super) fn json_line(out: &mut impl Write, r#type: &str, row: &impl Serialize) -> io::Result<()> {
    #[derive(Serialize)]
    struct Line<'a, T> {
        r#type: &'a str,
        #[serde(flatten)]
        row: &'a T,
    }
    writeln!(out, "{}", serde_json::to_string(&Line { r#type, row })?)
}
