//! Maelstrom's messages, the record on a server's disk, and the timers.

use super::raw::Members;
use netsplit_base::{Encode, Encoder, NodeId, digest};
use netsplit_json::Value;
use netsplit_node::{self as node, Class, messages, timers};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// The beginning of a body whose type comes first.
const TYPE: &str = r#"{"type":""#;

/// The body of a message. The network knows its sender and receiver.
#[derive(Clone, Debug)]
pub struct Message(Rc<Content>);

#[derive(Debug)]
struct Content {
    text: String,
    type_name: TypeName,
    label: Option<String>,
    class: Class,
    line: Option<u32>,
    src: Option<NodeId>,
    /// The sender's clone of the message, in a lean run.
    value: RefCell<Option<Box<dyn Any>>>,
}

/// The `type` of a body.
#[derive(Debug)]
enum TypeName {
    /// It follows [`TYPE`] in the text, and has this length.
    Leading(usize),
    Copied(String),
}

impl Message {
    /// A message of a client or a service.
    pub fn new(body: &Value) -> Message {
        Message::from_json(&body.to_string(), None)
    }

    /// A message with exactly this text, which is valid JSON.
    pub fn from_json(text: &str, line: Option<u32>) -> Message {
        Message::labeled(text, line, None)
    }

    /// The same with the program's own description.
    pub fn labeled(text: &str, line: Option<u32>, label: Option<String>) -> Message {
        Message::read(text, line, label, None)
    }

    /// A message of an external program, which names a sender itself.
    pub fn written(text: &str, src: NodeId) -> Message {
        Message::read(text, None, None, Some(src))
    }

    /// A message whose class the caller knows. If its type comes first, the text is neither split nor copied.
    pub fn of_class(text: String, class: Class) -> Message {
        let Some(length) = leading_type_length(&text) else { return Message::from_json(&text, None) };
        Message(Rc::new(Content {
            text,
            type_name: TypeName::Leading(length),
            label: None,
            class,
            line: None,
            src: None,
            value: RefCell::default(),
        }))
    }

    fn read(text: &str, line: Option<u32>, label: Option<String>, src: Option<NodeId>) -> Message {
        let body = Members::of(text);
        let class = match &body {
            Some(body) if body.get("in_reply_to").is_some() => Class::Reply,
            Some(body) if body.get("msg_id").is_some() => Class::Request,
            _ => Class::OneWay,
        };
        let type_name = TypeName::Copied(body.and_then(|body| body.text("type")).unwrap_or_default());
        Message(Rc::new(Content { text: text.into(), type_name, label, class, line, src, value: RefCell::default() }))
    }

    /// Sends the node's own value along.
    pub fn attach(&self, value: Option<Box<dyn Any>>) {
        self.0.value.replace(value);
    }

    /// Only the first copy that arrives has the value, so a duplicate is read from its JSON.
    pub fn take_value(&self) -> Option<Box<dyn Any>> {
        self.0.value.take()
    }

    /// The body as JSON.
    pub fn text(&self) -> &str {
        &self.0.text
    }

    /// Parses the body. It is `Null` if it is nested too deeply or has half a surrogate pair.
    pub fn body(&self) -> Value {
        netsplit_json::parse(self.text()).unwrap_or_default()
    }

    /// The body's `type`; empty if it has none.
    pub fn type_name(&self) -> &str {
        match &self.0.type_name {
            TypeName::Leading(length) => &self.text()[TYPE.len()..TYPE.len() + length],
            TypeName::Copied(name) => name,
        }
    }

    /// The line with which the program describes it.
    pub fn label(&self) -> Option<&str> {
        self.0.label.as_deref()
    }

    /// The sender that an external program named.
    pub fn src(&self) -> Option<NodeId> {
        self.0.src
    }

    /// The line of the user's code that sent the message.
    pub fn line(&self) -> Option<u32> {
        self.0.line
    }
}

/// `None` unless the type comes first and has no escapes.
fn leading_type_length(text: &str) -> Option<usize> {
    let rest = text.strip_prefix(TYPE)?.as_bytes();
    rest.iter().position(|byte| matches!(byte, b'"' | b'\\')).filter(|end| rest[*end] == b'"')
}

/// The line and the label are left out, so that a new comment or label changes no fingerprint.
impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.text(self.text());
    }
}

impl node::Message for Message {
    messages! {
        Message(content) if content.class == Class::Request => Request, Request, Data;
        Message(content) if content.class == Class::Reply => Reply, Reply, Control;
        Message(_) => OneWay, OneWay, Data;
    }

    fn size_bytes(&self) -> u32 {
        self.text().len() as u32
    }

    fn figure(&self) -> u32 {
        digest(self.type_name().as_bytes())
    }
}

/// A saved value or an appended record, as JSON.
#[derive(Clone, Debug)]
pub struct Record {
    pub json: Rc<str>,
    /// Whether it replaces all earlier ones, as a saved value does.
    pub supersedes: bool,
}

impl Record {
    /// A value that replaces the one on disk.
    pub fn saved(json: &str) -> Record {
        Record { json: json.into(), supersedes: true }
    }
}

impl Encode for Record {
    fn encode(&self, to: &mut Encoder) {
        to.text(&self.json);
        if !self.supersedes {
            to.u8(0);
        }
    }
}

timers! {
    /// The timers of all nodes.
    pub enum Timer {
        /// The earliest timer of a server's code is due.
        Wake = "wake",
        /// A server receives a message that it sent to itself.
        Loopback = "loopback",
        /// A client gives up on its request.
        Timeout = "timeout",
        /// The first client reads every server.
        FinalReads = "final reads",
        /// An external program writes messages.
        Output = "output",
    }
}
