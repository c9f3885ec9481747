//! The values that a test gives to a node: its configuration and its commands. Only the node knows their types, so they stay JSON
//! until it reads them.

use serde::de::{DeserializeOwned, IgnoredAny};

/// A command from a test, such as one that changes the members. [`Node::command`](crate::Node::command) gets it.
#[derive(Clone, Debug)]
pub struct Command(String);

impl Command {
    /// The value that the test has sent. It panics if that is no `T`.
    #[track_caller]
    pub fn read<T: DeserializeOwned>(&self) -> T {
        read(&self.0, "The command")
    }

    /// The command is the last member of its message's body.
    pub(crate) fn in_body(body: &str) -> Command {
        let (_, rest) = body.split_once(r#","command":"#).expect("a test sends only commands");
        Command(rest.strip_suffix('}').expect("a body is an object").to_owned())
    }
}

/// The configuration in the text of a start that has one. It stands before the records.
pub(crate) fn config_in(start: &str) -> Option<String> {
    let (_, rest) = start.split_once(r#","config":"#)?;
    let mut values = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
    values.next()?.ok()?;
    Some(rest[..values.byte_offset()].to_owned())
}

/// `what` begins the sentence about a value of another type.
#[track_caller]
pub(crate) fn read<T: DeserializeOwned>(json: &str, what: &str) -> T {
    match serde_json::from_str(json) {
        Ok(value) => value,
        Err(why) => panic!("{what} {json} cannot be read as `{}`: {why}", std::any::type_name::<T>()),
    }
}
