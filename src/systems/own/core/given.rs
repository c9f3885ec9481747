//! A program's input. `netsplit-program` relies on the order of the members in its JSON.

use super::command::{Command, TEST};
use super::design::Design;
use super::message::Message;
use super::raw::push_number;
use netsplit_base::NodeId;
use std::borrow::Cow;

/// Room for the clocks and the addresses.
const HEAD_BYTES: usize = 120;

/// The input of one step.
pub struct StepInput {
    pub server: NodeId,
    /// The program's monotonic clock.
    pub now_us: u64,
    pub wall_us: i64,
    pub given: Given,
}

/// What an input has beside the clocks.
pub enum Given {
    /// A key with its value.
    Member(Cow<'static, str>),
    /// A message with its sender.
    Message(NodeId, Message),
    Command(Command),
}

impl StepInput {
    pub fn json(&self, design: &Design) -> String {
        let StepInput { server, now_us, wall_us, ref given } = *self;
        let (content, end) = match given {
            Given::Member(member) => (&**member, "}"),
            Given::Message(_, message) => (message.text(), "}}"),
            Given::Command(command) => (command.body(), "}}"),
        };
        let mut json = String::with_capacity(HEAD_BYTES + content.len());
        json.push_str(r#"{"now_us":"#);
        push_number(&mut json, now_us);
        json.push_str(if wall_us < 0 { r#","wall_us":-"# } else { r#","wall_us":"# });
        push_number(&mut json, wall_us.unsigned_abs());
        json.push(',');
        if !matches!(given, Given::Member(_)) {
            json.push_str(r#""message":{"src":""#);
            match given {
                Given::Message(from, _) => design.push_address(*from, &mut json),
                _ => json.push_str(TEST),
            }
            json.push_str(r#"","dest":""#);
            design.push_address(server, &mut json);
            json.push_str(r#"","body":"#);
        }
        json.push_str(content);
        json.push_str(end);
        json
    }
}
