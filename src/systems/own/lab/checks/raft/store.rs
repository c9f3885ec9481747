//! Compares the replies to clients with the committed entries. That decides `refusals-hold`, and explains most histories that are
//! not linearizable. An entry whose request cannot be recognized gives neither a verdict nor a story.

use super::super::{Operation, Own, calls};
use super::commits::{Commit, Commits};
use super::copies::Copies;
use super::failure::{Failure, Moment, Phrase};
use super::{notes, rule};
use crate::core::workload::{Op, Response};
use netsplit_base::{Chunked, EventId, NodeId, Note};
use netsplit_node::Outcome;
use netsplit_sim::World;

/// The arrival of a server's reply at a client.
#[derive(Clone, Copy)]
pub(super) struct Reply {
    pub(super) moment: Moment,
    pub(super) server: NodeId,
    /// The server's commit index at that time.
    pub(super) commit: u64,
}

pub(super) type Replies = Chunked<Reply, 16>;

/// The reply that has ended an operation.
pub(super) fn reply_to(operation: &Operation, replies: &Replies) -> Option<Reply> {
    let (_, event, _) = operation.returned.as_ref()?;
    replies.iter().find(|reply| reply.moment.event == *event).copied()
}

pub(super) struct Store<'a> {
    pub(super) world: &'a World<Own>,
    pub(super) commits: &'a Commits,
    pub(super) replies: &'a Replies,
    pub(super) copies: &'a Copies,
}

/// A value that the committed entries give a key.
struct Version<'a> {
    index: u64,
    commit: &'a Commit,
    value: i64,
    update: &'a Operation,
}

impl Store<'_> {
    /// The first update that has taken effect, although all its copies were refused.
    pub(super) fn false_refusal(&self) -> Option<Failure> {
        self.operations().find_map(|operation| self.refused(operation))
    }

    /// The story of the reply that arrived in this event, if it contradicts the log.
    pub(super) fn contradiction(&self, event: EventId) -> Option<Failure> {
        let operation = self.operations().find(|it| it.returned.as_ref().is_some_and(|(_, end, _)| *end == event))?;
        let (Op::Read { key } | Op::Cas { key, .. }) = operation.request.op else { return None };
        let versions = self.versions(key)?;
        let current = versions.iter().rposition(|version| version.commit.moment.at_us < operation.invoked.0)?;
        // The values that the key had while the request was open.
        let end_us = self.reply(operation)?.moment.at_us;
        let possible = &versions[current..versions.partition_point(|version| version.commit.moment.at_us <= end_us)];
        match operation.request.op {
            Op::Cas { from, .. } => self.wrong_cas(operation, key, from, possible),
            _ => self.wrong_read(operation, key, &versions[..current], possible),
        }
    }

    /// The first cas that has taken effect, although its client was told of another value. Only a later request reveals that.
    pub(super) fn false_mismatch(&self) -> Option<Failure> {
        let mut mismatches = self.operations().filter(|it| calls::response(it) == Some(&Response::NotSwapped));
        let cas = mismatches.find(|cas| self.effect_of(cas).is_some())?;
        self.contradiction(self.reply(cas)?.moment.event)
    }

    fn refused(&self, update: &Operation) -> Option<Failure> {
        if !matches!(update.returned, Some((.., Outcome::Fail))) {
            return None;
        }
        let (key, value) = written(update)?;
        let index = self.effect_of(update)?;
        if !self.copies.are_refused(self.world, update.op) {
            return None;
        }
        let reply = self.reply(update)?;
        let kind = match update.request.op {
            Op::Cas { .. } => &notes::REFUSALS_HOLD_CAS,
            _ => &notes::REFUSALS_HOLD_VIOLATED,
        };
        let note = Note::new(kind, [reply.server.0.into(), key.into(), value as u64]);
        Some(story(reply, "refused", index, self.commits.get(index)?).rule(rule::REFUSAL).because(note))
    }

    /// The index at which an update has certainly changed its key. A committed cas that finds another value changes nothing.
    fn effect_of(&self, update: &Operation) -> Option<u64> {
        let index = self.indexes_of(update).next()?;
        if !self.is_unique(update) {
            return None;
        }
        if let Op::Cas { key, .. } = update.request.op
            && self.versions(key)?.iter().all(|version| version.index != index)
        {
            return None;
        }
        Some(index)
    }

    fn wrong_read(&self, read: &Operation, key: u32, earlier: &[Version<'_>], possible: &[Version<'_>]) -> Option<Failure> {
        let reply = self.reply(read)?;
        let current = possible.first()?;
        let [server, key] = [u64::from(reply.server.0), u64::from(key)];
        let rule = if reply.commit < current.index { rule::READ } else { rule::APPLY.or(rule::OWN_ENTRY) };
        let failure = story(reply, "answered", current.index, current.commit).rule(rule);
        let &Response::Number(value) = calls::response(read)? else {
            return Some(failure.because(Note::new(&notes::STORE_NO_VALUE, [server, key, current.value as u64])));
        };
        if possible.iter().any(|version| version.value == value) {
            return None;
        }
        // A cas that has failed at its first entry has no version.
        let version = earlier.iter().find(|version| version.value == value);
        if let Some(update) = version.map(|it| it.update).or_else(|| self.only_update(key as u32, value))
            && let Some(first) = self.indexes_of(update).next().filter(|first| *first < current.index)
            && let Some(again) = self.indexes_of(update).find(|index| (current.index..=reply.commit).contains(index))
        {
            let note = Note::new(&notes::STORE_TWICE, [server, key, value as u64, first, again]);
            return Some(story(reply, "answered", again, self.commits.get(again)?).rule(rule::APPLY_ONCE).because(note));
        }
        Some(failure.because(Note::new(&notes::STORE_OTHER_VALUE, [server, key, value as u64, current.value as u64])))
    }

    /// The first read of a value that is in no committed entry. Often only a later read contradicts it.
    pub(super) fn dirty_read(&self) -> Option<Failure> {
        self.operations().find_map(|operation| self.uncommitted(operation))
    }

    fn uncommitted(&self, read: &Operation) -> Option<Failure> {
        let Op::Read { key } = read.request.op else { return None };
        let &Response::Number(value) = calls::response(read)? else { return None };
        let reply = self.reply(read)?;
        if (1..=self.commits.last_index()).filter_map(|index| self.commits.get(index)).any(|it| it.entry.contains(value)) {
            return None;
        }
        let note = Note::new(&notes::STORE_UNCOMMITTED, [reply.server.0.into(), key.into(), value as u64]);
        let answered = Phrase::new("answered").other(reply.moment.node);
        Some(Failure::of(reply.server).step(answered, reply.moment).rule(rule::APPLY).because(note))
    }

    fn wrong_cas(&self, cas: &Operation, key: u32, from: i64, possible: &[Version<'_>]) -> Option<Failure> {
        let reply = self.reply(cas)?;
        let version = match self.indexes_of(cas).next() {
            Some(index) => possible.iter().rfind(|version| version.index < index)?,
            None => possible.first()?,
        };
        let kind = match calls::response(cas)? {
            Response::NotSwapped if version.value == from => &notes::STORE_CAS_FAILED,
            Response::Done if version.value != from => &notes::STORE_CAS_DONE,
            _ => return None,
        };
        let note = Note::new(kind, [reply.server.0.into(), key.into(), from as u64, version.value as u64]);
        let rule = if self.indexes_of(cas).count() > 1 { rule::RESULT.or(rule::APPLY_ONCE) } else { rule::RESULT };
        Some(story(reply, "answered", version.index, version.commit).rule(rule).because(note))
    }

    /// Applies the first entry of each update of a key. `None` if the order of the updates is not certain.
    fn versions(&self, key: u32) -> Option<Vec<Version<'_>>> {
        let mut by_index: Vec<Option<&Operation>> = vec![None; self.commits.last_index() as usize + 1];
        for update in self.operations().filter(|it| written(it).is_some_and(|(other, _)| other == key)) {
            match self.indexes_of(update).next() {
                Some(index) if by_index[index as usize].is_none() => by_index[index as usize] = Some(update),
                None if calls::response(update) != Some(&Response::Done) => {}
                _ => return None,
            }
        }
        let mut versions: Vec<Version<'_>> = Vec::new();
        for (index, update) in (0..).zip(by_index) {
            let Some(update) = update else { continue };
            let last = versions.last().map(|version| version.value);
            if !matches!(update.request.op, Op::Cas { from, .. } if last != Some(from)) {
                versions.push(Version { index, commit: self.commits.get(index)?, value: written(update)?.1, update });
            }
        }
        Some(versions)
    }

    /// The indexes of an update's committed entries.
    fn indexes_of(&self, update: &Operation) -> impl Iterator<Item = u64> {
        (1..=self.commits.last_index()).filter(move |index| self.commits.get(*index).is_some_and(|it| is_entry_of(it, update)))
    }

    /// The update that would store this value, if there is exactly one.
    fn only_update(&self, key: u32, value: i64) -> Option<&Operation> {
        let update = self.operations().find(|it| written(it) == Some((key, value)))?;
        self.is_unique(update).then_some(update)
    }

    fn is_unique(&self, update: &Operation) -> bool {
        self.operations().filter(|other| written(other) == written(update)).count() == 1
    }

    fn reply(&self, operation: &Operation) -> Option<Reply> {
        reply_to(operation, self.replies)
    }

    fn operations(&self) -> impl Iterator<Item = &Operation> {
        self.world.history().operations().iter()
    }
}

/// The key and the value that an update would store.
fn written(operation: &Operation) -> Option<(u32, i64)> {
    let (Op::Write { key, value } | Op::Cas { key, to: value, .. }) = operation.request.op else { return None };
    Some((key, value))
}

fn is_entry_of(commit: &Commit, update: &Operation) -> bool {
    commit.moment.at_us >= update.invoked.0 && written(update).is_some_and(|written| commit.updates().contains(&written))
}

/// The commit is right, so only the reply has a line.
fn story(reply: Reply, verb: &'static str, index: u64, commit: &Commit) -> Failure {
    Failure::of(reply.server)
        .about(index, Some(&commit.entry))
        .step(Phrase::new("committed").n(commit.term), commit.moment.time_only())
        .step(Phrase::new(verb).other(reply.moment.node), reply.moment)
}
