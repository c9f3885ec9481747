//! A test's command to a program file. The program sees a request of the client `c0`, but neither it nor its reply is on the network.

use netsplit_base::{Encode, Encoder};
use serde::de::IgnoredAny;
use std::sync::Arc;

/// The address of the test. Clients count from 1.
pub const TEST: &str = "c0";

/// The body of a command's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command(Arc<str>);

impl Command {
    /// `None` if the text is not JSON.
    pub fn new(number: u64, json: &str) -> Option<Command> {
        is_json(json).then(|| Command(format!(r#"{{"type":"command","msg_id":{number},"command":{json}}}"#).into()))
    }

    pub fn body(&self) -> &str {
        &self.0
    }
}

impl Encode for Command {
    fn encode(&self, to: &mut Encoder) {
        to.text(&self.0);
    }
}

pub fn is_json(text: &str) -> bool {
    serde_json::from_str::<IgnoredAny>(text).is_ok()
}
