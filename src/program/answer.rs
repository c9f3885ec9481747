//! The answer to one input. A wasm file writes it as JSON, and a test reads its fields instead.

use crate::context::json;
use crate::given::Address;
use crate::text::{Length, Out};
use std::any::Any;
use std::fmt;

/// The effects of one input. The node's own values are JSON, because the node only lends them, and may not be able to clone them.
#[derive(Default, PartialEq)]
pub struct Answer {
    pub sends: Vec<Sent>,
    pub writes: Vec<Written>,
    /// The shown fields, if they have changed.
    pub shown: Option<String>,
    pub wake_us: Option<u64>,
    pub notes: Vec<String>,
    pub reached: Vec<String>,
    /// The index of the first changed entry of the shown log, and the entries from there on.
    pub entries: Option<(u64, Vec<String>)>,
    /// The last index of a shown snapshot, and its state.
    pub snapshot: Option<(u64, String)>,
    /// The length of [`json`](Self::json), which counts toward a server's limits.
    pub length: usize,
}

/// A message or a reply.
pub struct Sent {
    pub to: Address,
    pub body: String,
    pub label: Option<String>,
    /// A clone of the node's message, in a lean run. It is no part of the answer's JSON.
    pub value: Option<Box<dyn Any>>,
}

/// A record for the disk.
#[derive(PartialEq)]
pub struct Written {
    pub record: String,
    pub supersedes: bool,
}

impl Answer {
    /// The whole answer. A restart shows a whole log, so this makes room once.
    pub fn json(&self) -> String {
        let mut json = String::with_capacity(self.length + 1);
        _ = self.write(&mut json);
        json
    }

    /// Removes all effects, and keeps the room of the lists.
    pub(crate) fn clear(&mut self) {
        let Answer { sends, writes, shown, wake_us, notes, reached, entries, snapshot, length } = self;
        sends.clear();
        writes.clear();
        notes.clear();
        reached.clear();
        (*shown, *wake_us, *entries, *snapshot, *length) = (None, None, None, None, 0);
    }

    /// Sets the length of a complete answer.
    pub(crate) fn measure(&mut self) {
        let mut length = Length::default();
        _ = self.write(&mut length);
        self.length = length.0;
    }

    fn write(&self, out: &mut impl Out) -> fmt::Result {
        let object = &mut Object { out, is_empty: true };
        if !self.sends.is_empty() {
            write_list(object.member("send")?, &self.sends, Sent::write)?;
        }
        if !self.writes.is_empty() {
            write_list(object.member("persist")?, &self.writes, Written::write)?;
        }
        if !self.notes.is_empty() {
            write_list(object.member("log")?, &self.notes, |text, out| write!(out, r#"{{"text":{}}}"#, json(text, "A note")))?;
        }
        if !self.reached.is_empty() {
            write_list(object.member("reached")?, &self.reached, |name, out| out.write_str(&json(name, "A name")))?;
        }
        if let Some((from, list)) = &self.entries {
            object.member("entries")?.write_str(r#"{"from":"#)?;
            object.out.write_number(*from)?;
            object.out.write_str(r#","list":"#)?;
            write_list(object.out, list, |entry, out| out.write_str(entry))?;
            object.out.write_str("}")?;
        }
        if let Some((index, state)) = &self.snapshot {
            write!(object.member("snapshot")?, r#"{{"index":{index},"state":{state}}}"#)?;
        }
        if let Some(shown) = &self.shown {
            object.member("show")?.write_str(shown)?;
        }
        if let Some(wake_us) = self.wake_us {
            object.member("wake_us")?.write_number(wake_us)?;
        }
        object.out.write_str(if object.is_empty { "{}" } else { "}" })
    }
}

impl Sent {
    fn write(&self, out: &mut impl Out) -> fmt::Result {
        out.write_str(r#"{"dest":""#)?;
        self.to.write(out)?;
        out.write_str(r#"","body":"#)?;
        out.write_str(&self.body)?;
        if let Some(label) = &self.label {
            write!(out, r#","label":{}"#, json(label, "A label"))?;
        }
        out.write_str("}")
    }
}

impl PartialEq for Sent {
    fn eq(&self, other: &Sent) -> bool {
        (self.to, &self.body, &self.label) == (other.to, &other.body, &other.label)
    }
}

impl Written {
    fn write(&self, out: &mut impl Out) -> fmt::Result {
        out.write_str(r#"{"record":"#)?;
        out.write_str(&self.record)?;
        out.write_str(if self.supersedes { r#","supersedes":true}"# } else { "}" })
    }
}

/// A JSON object that is being written. Its first member opens it.
struct Object<'a, W> {
    out: &'a mut W,
    is_empty: bool,
}

impl<W: Out> Object<'_, W> {
    /// Writes a key, after which the caller writes its value.
    fn member(&mut self, key: &str) -> Result<&mut W, fmt::Error> {
        self.out.write_str(if self.is_empty { "{\"" } else { ",\"" })?;
        self.is_empty = false;
        self.out.write_str(key)?;
        self.out.write_str("\":")?;
        Ok(self.out)
    }
}

fn write_list<T, W: Out>(out: &mut W, items: &[T], write_item: impl Fn(&T, &mut W) -> fmt::Result) -> fmt::Result {
    out.write_str("[")?;
    for (n, item) in items.iter().enumerate() {
        if n > 0 {
            out.write_str(",")?;
        }
        write_item(item, out)?;
    }
    out.write_str("]")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_measured_length_is_that_of_the_json() {
        for number in [0, 9, 10, u16::MAX] {
            let sent = Sent { to: Address::Client(number), body: "{}".to_owned(), label: Some("\"".to_owned()), value: None };
            let entries = Some((number.into(), vec!["1".to_owned()]));
            let mut answer = Answer { sends: vec![sent], entries, wake_us: Some(number.into()), ..Answer::default() };
            answer.measure();
            assert_eq!(answer.length, answer.json().len());
        }
    }
}
