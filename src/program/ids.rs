//! The names of servers, operations and writes. The first two are short texts in JSON, so they can be the keys of maps.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// The shown fields often name a server, and are written after every input.
const SERVER_NAMES: [&str; 9] = ["n0", "n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8"];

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
    fn parse(text: &str) -> Option<NodeId> {
        Some(NodeId(text.strip_prefix('n')?.parse().ok()?))
    }
}

impl Op {
    fn parse(text: &str) -> Option<Op> {
        let (client, number) = text.strip_prefix('c')?.split_once('-')?;
        Some(Op { client: client.parse().ok()?, number: number.parse().ok()? })
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match SERVER_NAMES.get(usize::from(self.0)) {
            Some(name) => f.write_str(name),
            None => write!(f, "n{}", self.0),
        }
    }
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}-{}", self.client, self.number)
    }
}

/// Lets a type with `Display` and `parse` be that text in JSON and in `Debug`.
macro_rules! as_text {
    ($type:ident, $example:literal) => {
        impl fmt::Debug for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl Serialize for $type {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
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
