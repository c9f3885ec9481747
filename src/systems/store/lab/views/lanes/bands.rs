//! The values of a replica over time.

use super::Frame;
use super::record::{Request, is_same, writes};
use crate::core::ap::{Content, Object};
use crate::core::request::Response;
use crate::journal::copies::{Held, Value};
use netsplit_base::{NodeId, OpId};
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Band, BandState, CONTEXT};
use netsplit_drawing::scene::Role;
use netsplit_toolkit::lanes::rank_of_sole_writer;
use netsplit_words::{self as words, operations};
use std::sync::Arc;

/// More siblings than this share one band.
const SIBLING_ROWS: usize = 2;
/// A write that reaches the disk within this part of the span is not shown as pending.
const BRIEF_PARTS: u64 = 100;

/// The clients whose writes a value holds, apart from writes that are only context.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Writers {
    None,
    One {
        last_write: OpId,
    },
    /// The value is the result of a merge.
    Several,
}

/// The bands of a lane, oldest first.
pub(super) struct LaneBands {
    pub(super) bands: Vec<Band>,
    /// The value of each band; `None` where the replica has no copy.
    values: Vec<Option<Value>>,
}

impl LaneBands {
    /// The latest band that shows the whole result of a read.
    pub(super) fn showing(&self, response: &Response) -> Option<&Band> {
        let index = self.values.iter().rposition(|value| is_result(value.as_ref(), response))?;
        Some(&self.bands[index])
    }
}

/// Whether a replica's copy is exactly what a read returned, so that the read can take the copy's hue. A missing copy (`None`)
/// matches an empty result. A copy with siblings, a map or an empty set never matches.
fn is_result(value: Option<&Value>, response: &Response) -> bool {
    match (value, response) {
        (None, Response::Values(values) | Response::Members(values)) => values.is_empty(),
        (None, Response::Fields(fields)) => fields.is_empty(),
        (Some(Value::Cp(tagged)), Response::Values(values)) => tagged.value.is_some_and(|stored| values[..] == [stored]),
        (Some(Value::Ap(object)), _) if !object.has_tombstone_sibling() => match (&object.contents()[..], response) {
            ([Content::Value(stored)], Response::Values(values)) => values[..] == [*stored],
            ([Content::Sum(stored)], Response::Sum(sum)) => stored == sum,
            ([Content::Set(stored)], Response::Members(members)) => !members.is_empty() && stored[..] == members[..],
            _ => false,
        },
        _ => false,
    }
}

/// The parts of a copy that get a band each: its siblings, or else the whole copy.
fn parts(value: Option<&Value>) -> Vec<Option<Value>> {
    match value {
        Some(Value::Ap(object)) if object.has_conflict() && object.versions.len() <= SIBLING_ROWS => {
            let alone = |version| Some(Value::Ap(Arc::new(Object { versions: vec![version], ..Object::default() })));
            object.versions.iter().cloned().map(alone).collect()
        }
        _ => vec![value.cloned()],
    }
}

/// Whether a value is a set. The stores present every set as a shopping cart, whose items the texts `store.element.*` name.
pub(super) fn is_set(value: &Value) -> bool {
    matches!(value, Value::Ap(object) if object.is_set())
}

fn is_tombstone(value: &Value) -> bool {
    match value {
        Value::Ap(object) => object.is_deleted(),
        Value::Cp(tagged) => tagged.value.is_none(),
    }
}

impl Frame<'_> {
    pub(super) fn bands(&self, replica: NodeId) -> LaneBands {
        let (first_us, last_us) = self.record.span_us;
        let mut copies = Vec::from_iter(&self.record.copies[replica.index()]);
        copies
            .dedup_by(|(.., new), (.., old)| new.is_pending == old.is_pending && is_same(new.value.as_ref(), old.value.as_ref()));
        let mut bands: Vec<Band> = Vec::new();
        let mut values = Vec::new();
        // The index of each lasting band, with its part of the copy.
        let mut lasting: Vec<(usize, Option<Value>, bool)> = Vec::new();
        for (index, (at_us, event, Held { value, is_pending })) in copies.iter().enumerate().take_while(|(_, it)| it.0 <= last_us)
        {
            let next = copies.get(index + 1);
            if next.is_some_and(|(next_us, ..)| *next_us <= first_us.max(*at_us)) {
                continue;
            }
            let is_brief = next.map_or(self.input.now_us as u64, |(next_us, ..)| *next_us).saturating_sub(*at_us)
                < (last_us - first_us) / BRIEF_PARTS;
            let is_pending = *is_pending && !(is_brief && matches!(value, Some(Value::Cp(_))));
            let mut new = parts(value.as_ref());
            lasting.retain(|(band, old, was_pending)| {
                let same =
                    new.iter().position(|part| is_same(part.as_ref(), old.as_ref())).filter(|_| *was_pending == is_pending);
                if same.map(|same| new.remove(same)).is_none() {
                    self.end(&mut bands[*band], *at_us, old.as_ref(), value.as_ref());
                }
                same.is_some()
            });
            for part in new {
                let row = (0..).find(|row| lasting.iter().all(|(band, ..)| bands[*band].row != *row)).unwrap_or(0);
                bands.push(Band { row, event: *event, ..self.band(*at_us, part.as_ref(), is_pending) });
                values.push(part.clone());
                lasting.push((bands.len() - 1, part, is_pending));
            }
        }
        // A sibling comes from another lane, so the first lane gets it at its lower edge.
        if self.lane_of(replica) == Some(0) && bands.iter().any(|band| band.row > 0) {
            bands.iter_mut().for_each(|band| band.row = SIBLING_ROWS - 1 - band.row);
        }
        LaneBands { bands, values }
    }

    fn end(&self, band: &mut Band, at_us: u64, old: Option<&Value>, new: Option<&Value>) {
        band.to_us = Some(at_us);
        if writes(old).iter().any(|write| self.is_dropped(*write) && !writes(new).contains(write)) {
            band.loss = self.word("lost");
        }
    }

    /// Whether a merge has dropped a write that no other write replaced.
    pub(super) fn is_dropped(&self, write: OpId) -> bool {
        self.live.checks().losses().is_some_and(|losses| losses.was_dropped(write))
    }

    fn band(&self, from_us: u64, value: Option<&Value>, is_pending: bool) -> Band {
        let Some(value) = value else { return Band::missing(from_us, self.word("no-value")) };
        let writers = self.writers(value);
        let bare = self.value_text(value);
        let (text, short) = match value.ap().map(|object| object.contents()).as_deref() {
            Some([Content::Set(items)]) => (bare, self.numbered("items", items.len() as u64)),
            _ if is_tombstone(value) => (bare, String::new()),
            _ => (format!("{} = {bare}", keys::name(self.record.key)), bare),
        };
        let remark = match value {
            Value::Ap(_) if is_pending => self.word("hint"),
            Value::Cp(_) if is_pending => self.word("unsaved"),
            _ if self.is_calm || writers == Writers::None => String::new(),
            Value::Ap(object) if self.resolves_by_clock() => {
                let stamp = object.latest();
                self.say(
                    "timestamp",
                    &[("time", &words::stage::timestamp(self.lang(), (stamp.wall_us, stamp.count), words::time))],
                )
            }
            Value::Ap(_) => String::new(),
            Value::Cp(tagged) => self.numbered("tag", tagged.tag.counter),
        };
        let state = if is_pending { BandState::Pending } else { BandState::Stored };
        Band { state, short, remark, ..Band::new(from_us, self.hue_of_writers(writers), text) }
    }

    /// A value without its key: `2`, `2 | 3`, `tea, rice`.
    pub(super) fn value_text(&self, value: &Value) -> String {
        let text = match value {
            Value::Ap(object) if !object.is_deleted() => Some(object.sibling_texts().join(" | ")),
            Value::Ap(_) => None,
            Value::Cp(tagged) => tagged.value.map(|value| value.to_string()),
        };
        match text {
            Some(text) if is_set(value) => self.cart_text(&text),
            Some(text) => text,
            None => self.word("deleted"),
        }
    }

    /// The names of a set's elements, from `{1, 2}`.
    pub(super) fn cart_text(&self, set: &str) -> String {
        let names = operations::named_sets(self.lang(), "store", set).replace(['{', '}'], "");
        if names.is_empty() { self.word("empty") } else { names }
    }

    /// The hue of a value that holds writes of several clients: the first one that no client or value has.
    fn merged_hue(&self) -> Role {
        let has_value_hues = self.overwrites.get(1).is_some_and(|it| rank_of_sole_writer(&self.overwrites, *it).is_some());
        if self.config().clients < 4 && !has_value_hues { Role::Epoch(self.config().clients as u8) } else { Role::Ink }
    }

    /// Whether a write is only context: in a calm run every one but the last, and otherwise one that all lanes had at the start.
    pub(super) fn is_context(&self, write: OpId) -> bool {
        let had = |replica: &NodeId| self.record.around(*replica, self.start_us)[1];
        match self.last_write().filter(|_| self.is_calm) {
            Some(last) => last.id() != write,
            None => self.replicas.iter().all(|replica| writes(had(replica)).contains(&write)),
        }
    }

    /// The color of a value: that of its last write if one client wrote it, a separate one for a merge, and a neutral one if it
    /// holds only background writes.
    pub(super) fn hue_of_writers(&self, writers: Writers) -> Role {
        match writers {
            Writers::None => CONTEXT,
            Writers::One { last_write } => self.hue(last_write),
            Writers::Several => self.merged_hue(),
        }
    }

    /// Whether a value holds writes of no, one or several clients, which decides its hue. Writes that are only the background of
    /// the picture's story do not count.
    pub(super) fn writers(&self, value: &Value) -> Writers {
        // A broken rule leaves the writer out of the tag, which then names a replica. Such a write is found by its value.
        let anonymous = value.cp().filter(|tagged| tagged.tag.writer.0 < self.config().replicas);
        let has_value = |request: &&Request<'_>| anonymous.is_some_and(|it| it.value == request.value());
        let found_by_value = self.record.requests.iter().filter(|request| request.is_write()).rfind(has_value).map(Request::id);
        let held = if anonymous.is_some() { found_by_value.into_iter().collect() } else { writes(Some(value)) };
        let mut relevant = held.into_iter().filter(|write| !self.is_context(*write));
        match relevant.next_back() {
            Some(last) if relevant.all(|other| other.client == last.client) => Writers::One { last_write: last },
            Some(_) => Writers::Several,
            None => Writers::None,
        }
    }
}
