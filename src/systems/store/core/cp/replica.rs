//! A replica: keeps each key's value with the highest tag, and replies only with what is on its disk.

use super::{Body, Message, Node, Tag, Tagged, notes};
use crate::core::decisions;
use crate::core::rules::Rules;
use netsplit_base::encode::list;
use netsplit_base::{NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::collections::{BTreeMap, VecDeque};

/// A record on a replica's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Record {
    /// Written when the cluster is installed. A disk without it was replaced.
    Member,
    /// A key's new value.
    Tagged(u32, Tagged),
}

encode_fields!(enum Record { 0 => Tagged(key, tagged), 1 => Member });

impl Record {
    /// The kinds, by number.
    pub const KINDS: &[&str] = &["member", "tagged"];
}

/// A replica of the CP store.
#[derive(Clone, Debug)]
pub struct Replica {
    rules: Rules,
    serving: bool,
    registers: BTreeMap<u32, Register>,
    /// Writes on their way to the disk, oldest first.
    unsaved: VecDeque<(u32, Tagged)>,
}

// The disk, which the world encodes, tells which registers are saved.
encode_fields!(Replica {
    serving,
    registers => list(registers.iter().map(|(key, register)| Record::Tagged(*key, register.newest)));
    skip rules, unsaved
});

#[derive(Clone, Copy, Debug, Default)]
struct Register {
    newest: Tagged,
    saved: Tagged,
    /// The write of `newest`, which replies wait for.
    write: Option<WriteId>,
}

impl Replica {
    pub(super) fn new(rules: Rules) -> Replica {
        Replica { rules, serving: true, registers: BTreeMap::new(), unsaved: VecDeque::new() }
    }

    /// False if it has lost records, and therefore answers no one.
    pub fn is_serving(&self) -> bool {
        self.serving
    }

    /// Each key's newest value, on disk or not.
    pub fn entries(&self) -> impl Iterator<Item = (u32, Tagged)> + '_ {
        self.registers.iter().map(|(key, register)| (*key, register.newest))
    }

    /// A key's value on disk.
    pub fn saved(&self, key: u32) -> Tagged {
        self.register(key).saved
    }

    /// A key's value, on disk or not.
    pub(crate) fn newest(&self, key: u32) -> Tagged {
        self.register(key).newest
    }

    /// The key of the newest write that is not on disk yet.
    pub(crate) fn last_unsaved_key(&self) -> Option<u32> {
        self.unsaved.back().map(|(key, _)| *key)
    }

    fn register(&self, key: u32) -> Register {
        self.registers.get(&key).copied().unwrap_or_default()
    }

    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => self.recover(disk, out),
            Input::Message { from, .. } if !self.serving => out.note(Note::new(&notes::IGNORES, [from.0.into()])),
            Input::Message { from, message } => self.on_message(from, message, out),
            Input::Persisted(_) => {
                if let Some((key, tagged)) = self.unsaved.pop_front() {
                    self.registers.entry(key).or_default().saved = tagged;
                }
            }
            Input::WriteFailed(_) => out.exit(Note::new(&notes::DISK_FULL, [])),
            Input::Timer(_) | Input::Request { .. } => {}
        }
    }

    fn recover(&mut self, disk: Vec<Slot<Record>>, out: &mut Effects<Node>) {
        let complete = disk.first() == Some(&Slot::Intact(Record::Member)) && !disk.contains(&Slot::Corrupt);
        self.serving = self.rules.may_rejoin(complete);
        if !complete {
            out.decision(&decisions::FINDS_RECORDS_LOST, [(!self.serving).into()]);
        }
        if !self.serving {
            return out.note(Note::new(&notes::STAYS_OUT, []));
        }
        for slot in disk {
            if let Slot::Intact(Record::Tagged(key, saved)) = slot {
                self.registers.insert(key, Register { newest: saved, saved, write: None });
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Effects<Node>) {
        let (key, mut register) = (message.key, self.register(message.key));
        let note = |kind, tag: Tag| Note::new(kind, [from.0.into(), key.into(), tag.counter]);
        let own_tag = register.newest.tag;
        let body = match message.body {
            Body::Query => {
                out.note(note(&notes::REPORTS, register.newest.tag));
                Body::QueryOk(register.newest)
            }
            Body::Update(offered) if self.rules.adopts(offered.tag, register.newest.tag) => {
                report_comparison(offered.tag, own_tag, true, out);
                register.newest = offered;
                register.write = Some(out.persist(Record::Tagged(key, offered)));
                self.registers.insert(key, register);
                self.unsaved.push_back((key, offered));
                out.note(note(&notes::ADOPTS, offered.tag));
                Body::UpdateOk
            }
            Body::Update(offered) => {
                report_comparison(offered.tag, own_tag, false, out);
                out.note(note(&notes::KEEPS, register.newest.tag));
                Body::UpdateOk
            }
            Body::QueryOk(_) | Body::UpdateOk => return,
        };
        let after = self.rules.reply_after(register.write);
        if out.wants_decisions() && body == Body::UpdateOk {
            let is_saved = register.saved == register.newest;
            out.decision(&decisions::ACKNOWLEDGES, [register.newest.tag.counter, is_saved.into(), after.is_some().into()]);
        }
        out.send_after(from, Message { body, ..message }, after);
    }
}

/// Reports the part of two tags that decides between them, unless that is the request id.
fn report_comparison(offered: Tag, own: Tag, adopts: bool, out: &mut Effects<Node>) {
    if !out.wants_decisions() {
        return;
    }
    if offered.counter != own.counter || offered == own {
        out.decision(&decisions::COMPARES_TAGS, [offered.counter, own.counter, adopts.into()]);
    } else if offered.writer != own.writer {
        out.decision(&decisions::COMPARES_WRITERS, [own.counter, offered.writer.0.into(), own.writer.0.into(), adopts.into()]);
    }
}
