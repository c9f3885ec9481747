//! One input of a run. A test passes its parts, and a wasm file gets it as JSON.
//!
//! The lab writes the members in a fixed order and without spaces, so reading only cuts the text.

use crate::text::{Length, Out};
use std::fmt::{self, Display};

/// One input of a run. It is displayed as its JSON.
#[derive(Clone, Copy, Default)]
pub struct Given<'a> {
    pub now_us: u64,
    pub wall_us: i64,
    /// The sender and the receiver, if the input is a message.
    pub ends: Option<(Address, Address)>,
    /// The body of a message, or else the member after the clocks, with its key.
    pub text: &'a str,
}

/// A node by the number in its address. The client 0 is the test.
#[derive(Clone, Copy, PartialEq)]
pub enum Address {
    Server(u16),
    Client(u16),
}

impl<'a> Given<'a> {
    /// The length of its JSON, which counts toward a server's limits.
    pub fn length(&self) -> usize {
        let mut length = Length::default();
        _ = self.write(&mut length);
        length.0
    }

    pub(crate) fn read(json: &'a str) -> Option<Given<'a>> {
        let (now_us, rest) = until(b',', json.strip_prefix(r#"{"now_us":"#)?)?;
        let (wall_us, rest) = until(b',', rest.strip_prefix(r#""wall_us":"#)?)?;
        let given =
            Given { now_us: now_us.parse().ok()?, wall_us: wall_us.parse().ok()?, ends: None, text: rest.strip_suffix('}')? };
        let Some(rest) = given.text.strip_prefix(r#""message":{"src":""#) else { return Some(given) };
        let (src, rest) = until(b'"', rest)?;
        let (dest, rest) = until(b'"', rest.strip_prefix(r#","dest":""#)?)?;
        let body = rest.strip_prefix(r#","body":"#)?.strip_suffix('}')?;
        Some(Given { ends: Some((Address::read(src)?, Address::read(dest)?)), text: body, ..given })
    }

    fn write(&self, out: &mut impl Out) -> fmt::Result {
        out.write_str(r#"{"now_us":"#)?;
        out.write_number(self.now_us)?;
        out.write_str(if self.wall_us < 0 { r#","wall_us":-"# } else { r#","wall_us":"# })?;
        out.write_number(self.wall_us.unsigned_abs())?;
        out.write_str(",")?;
        if let Some((src, dest)) = self.ends {
            out.write_str(r#""message":{"src":""#)?;
            src.write(out)?;
            out.write_str(r#"","dest":""#)?;
            dest.write(out)?;
            out.write_str(r#"","body":"#)?;
        }
        out.write_str(self.text)?;
        out.write_str(if self.ends.is_some() { "}}" } else { "}" })
    }
}

impl Display for Given<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(f)
    }
}

impl Address {
    fn read(text: &str) -> Option<Address> {
        match text.split_at_checked(1)? {
            ("n", digits) => Some(Address::Server(digits.parse().ok()?)),
            ("c", digits) => Some(Address::Client(digits.parse().ok()?)),
            _ => None,
        }
    }

    pub(crate) fn write(self, out: &mut impl Out) -> fmt::Result {
        let (letter, number) = match self {
            Address::Server(number) => ("n", number),
            Address::Client(number) => ("c", number),
        };
        out.write_str(letter)?;
        out.write_number(number.into())
    }
}

/// Like `split_once`, and faster for a separator that comes after a few bytes.
pub(crate) fn until(separator: u8, text: &str) -> Option<(&str, &str)> {
    let at = text.bytes().position(|byte| byte == separator)?;
    Some((&text[..at], &text[at + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_input_has_the_text_and_the_length_of_its_json() {
        for json in [
            r#"{"now_us":0,"wall_us":-10,"wake":true}"#,
            r#"{"now_us":999,"wall_us":1000,"message":{"src":"c12","dest":"n0","body":{"type":"read"}}}"#,
        ] {
            let given = Given::read(json).unwrap();
            assert_eq!((given.to_string().as_str(), given.length()), (json, json.len()));
        }
    }
}
