//! The names of servers, operations and writes. The first two are short texts in JSON, so they can be the keys of maps.

use crate::short_text::ShortText;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// A server, by its number from 0. Pictures, tests and JSON write it as `n0`.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u16);

/// A client's operation. Pictures and JSON write the fifth operation of client 2 as `c2-5`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Op {
    /// The client, from 1. A command of the test has 0.
    pub client: u16,
    /// It rises with each request of that client.
    pub number: u64,
}

/// A write to the disk. Later writes have greater ids, and the ids begin anew after a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WriteId(pub(crate) u64);

impl NodeId {
    pub(crate) fn parse(text: &str) -> Option<NodeId> {
        Some(NodeId(text.strip_prefix('n')?.parse().ok()?))
    }

    fn name(self) -> ShortText {
        let mut name = ShortText::of(self.0.into());
        name.prepend(b'n');
        name
    }
}

impl Op {
    fn parse(text: &str) -> Option<Op> {
        let (client, number) = text.strip_prefix('c')?.split_once('-')?;
        Some(Op { client: client.parse().ok()?, number: number.parse().ok()? })
    }

    fn name(self) -> ShortText {
        let mut name = ShortText::of(self.number);
        name.prepend(b'-');
        name.prepend_number(self.client.into());
        name.prepend(b'c');
        name
    }
}

/// Lets a type with `name` and `parse` be that text in JSON, `Display` and `Debug`.
macro_rules! as_text {
    ($type:ident, $example:literal) => {
        impl fmt::Display for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.name().as_str())
            }
        }

        impl fmt::Debug for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl Serialize for $type {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.name().as_str())
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<$type, D::Error> {
                let text = String::deserialize(deserializer)?;
                $type::parse(&text).ok_or_else(|| D::Error::custom(format!("expected a name like {}, found {text}", $example)))
            }
        }
    };
}

as_text!(NodeId, "n0");
as_text!(Op, "c2-5");

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_have_all_their_digits() {
        for (client, number) in [(0, 0), (9, 10), (100, 99), (u16::MAX, u64::MAX)] {
            assert_eq!(NodeId(client).to_string(), format!("n{client}"));
            assert_eq!(Op { client, number }.to_string(), format!("c{client}-{number}"));
        }
    }
}
