//! The resource that the lock protects. It saves the highest fencing token of each key to disk and rejects writes with a lower
//! one (Kleppmann 2016, *How to do distributed locking*).
//!
//! With sequencers, it also asks the lock service whether the writer still holds the lock (Burrows 2006, section 2.4). This
//! catches a case that fencing tokens miss: a late write that arrives before the next holder's first.
//!
//! It decides on each write once and ignores duplicates. Otherwise it could accept one copy and reject the other, and the client
//! would report a failure for a write that took effect. Rejections are not saved, so a crash erases them.

use super::config::Config;
use super::consensus::finder::LeaderFinder;
use super::decisions;
use super::message::{Accepted, Message, Record, Timer};
use super::notes;
use super::role::Role;
use super::timers;
use netsplit_base::encode::{list, when};
use netsplit_base::{LocalTime, NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use netsplit_raft::core as raft;
use netsplit_replicated::locks::command::{Command, CommandResult, Sequencer};
use netsplit_replicated::machine;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The number of recent writes whose duplicates are recognized.
const RECENT_MAX: usize = 1_024;

/// The outcome of a write, for the checkers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteEvent {
    /// The write's position in arrival order since the resource started.
    pub nth: u64,
    /// The write's key, tokens and value.
    pub write: Accepted,
    /// The sequencer sent with the write as proof of holding the lock.
    pub shown: Option<Sequencer>,
    /// The resource's decision on the write.
    pub ruling: WriteDecision,
}

/// The resource's decision on the write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteDecision {
    /// The write is accepted.
    Accepted,
    /// Rejected: the resource has seen this higher fencing token.
    Overtaken(u64),
    /// Rejected: the sequencer is stale or was not verified in time.
    Unproved,
}

/// A write whose sequencer is being verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Check {
    /// The write's position in arrival order since the resource started.
    pub nth: u64,
    /// The write's key, tokens and value.
    pub write: Accepted,
    /// The sequencer sent with the write as proof of holding the lock.
    pub shown: Sequencer,
    from: NodeId,
    seq: u32,
    /// The deadline for verification, in microseconds.
    until_us: u64,
    /// When the next server is asked, microseconds.
    again_us: u64,
}

encode_fields!(Check { write, shown, from, seq, until_us, again_us; skip nth });

/// A resource.
#[derive(Clone, Debug)]
pub struct Resource {
    config: Arc<Config>,
    fences: BTreeMap<u32, u64>,
    /// The last accepted write of each key.
    last: BTreeMap<u32, Accepted>,
    /// The newest writes that have come, each with its request number. The disk does not keep that number.
    recent: VecDeque<(Accepted, Option<u32>)>,
    accepted: u64,
    rejected: u64,
    /// How many writes have come.
    arrivals: u64,
    /// When it started, on its own clock, microseconds: an answer that was asked for before a crash belongs to nothing since.
    started_us: u64,
    checks: Vec<Check>,
    /// The sequencer of each key that was found valid last.
    valid: BTreeMap<u32, Sequencer>,
    finder: LeaderFinder,
    /// What the timer is set to.
    armed: Option<u64>,
    observations: Vec<WriteEvent>,
    /// Accepted writes on their way to the disk, and those that reached it in the last step.
    writing: VecDeque<(WriteId, Accepted)>,
    kept: Vec<Accepted>,
}

encode_fields!(Resource {
    fences,
    last => list(last.values()),
    recent,
    arrivals => when(config.consensus.sequencers, number(*started_us, *arrivals)),
    checks => when(config.consensus.sequencers, checks),
    valid => when(config.consensus.sequencers, list(valid.values())),
    finder => when(config.consensus.sequencers, finder);
    skip config, accepted, rejected, started_us, armed, observations, writing, kept
});

/// Accessors.
impl Resource {
    /// A resource before its first start.
    pub fn new(config: Arc<Config>) -> Resource {
        Resource {
            fences: BTreeMap::new(),
            last: BTreeMap::new(),
            recent: VecDeque::new(),
            accepted: 0,
            rejected: 0,
            arrivals: 0,
            started_us: 0,
            checks: Vec::new(),
            valid: BTreeMap::new(),
            finder: LeaderFinder::new(config.resource(), config.nodes()),
            armed: None,
            observations: Vec::new(),
            writing: VecDeque::new(),
            kept: Vec::new(),
            config,
        }
    }

    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The highest fencing token of a key.
    pub fn fence(&self, key: u32) -> u64 {
        self.fences.get(&key).copied().unwrap_or(0)
    }

    /// The last accepted write of each key.
    pub fn last(&self) -> impl Iterator<Item = &Accepted> {
        self.last.values()
    }

    /// How many writes it accepted since it started.
    pub fn accepted(&self) -> u64 {
        self.accepted
    }

    /// How many writes it rejected since it started.
    pub fn rejected(&self) -> u64 {
        self.rejected
    }

    /// How many writes have come since it started.
    pub fn came(&self) -> u64 {
        self.arrivals
    }

    /// Writes awaiting verification, in arrival order.
    pub fn checks(&self) -> &[Check] {
        &self.checks
    }

    /// Observations from its last step.
    pub fn observations(&self) -> &[WriteEvent] {
        &self.observations
    }

    /// The writes that reached the disk in the last step. No crash undoes them.
    pub fn kept(&self) -> &[Accepted] {
        &self.kept
    }
}

/// Input handling.
impl Resource {
    /// Handles one input.
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        use raft::Message::{ClientAnswer, ClientRedirect};
        self.observations.clear();
        self.kept.clear();
        match input {
            Input::Started { disk } => self.start(&disk, now, out),
            Input::Message { from, message: Message::Write { seq, key, token, fence, value, shown } } => {
                self.arrive((from, seq), Accepted { key, token, fence, value }, shown, now, out);
            }
            Input::Message { from, message: Message::Raft(ClientAnswer { seq, answer: machine::ApplyResult::Lock(answer) }) } => {
                self.finder.answered(from);
                self.answered(seq, answer, out);
            }
            Input::Message { from, message: Message::Raft(ClientRedirect { leader, .. }) } => {
                if self.finder.redirected(from, leader) {
                    (0..self.checks.len()).for_each(|at| self.ask(at, now, out));
                }
            }
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
            Input::Timer(Timer::Reply) => self.ask_again(now, out),
            Input::Persisted(write) => {
                while let Some((_, accepted)) = self.writing.pop_front_if(|(on_its_way, _)| *on_its_way <= write) {
                    self.kept.push(accepted);
                }
            }
            // Memory and disk now disagree, so exit and recover from disk.
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            Input::Timer(_) | Input::Request { .. } => {}
        }
        self.arm(now, out);
    }

    fn start(&mut self, disk: &[Slot<Record>], now: LocalTime, out: &mut Effects<Role>) {
        *self = Resource { started_us: now.monotonic_us, ..Resource::new(self.config.clone()) };
        // Without the record, the resource could accept an old holder's write.
        if disk.iter().any(|slot| matches!(slot, Slot::Corrupt)) && !self.config.old.skips_corrupt_records {
            return out.exit(Note::new(&notes::DISK_CORRUPT, []));
        }
        for slot in disk {
            if let Slot::Intact(Record::Accepted(write)) = slot {
                self.last.insert(write.key, *write);
                self.remember(*write, None);
                let kept = self.fence(write.key).max(write.fence);
                self.fences.insert(write.key, self.config.rules.fence_after_restart(kept));
            }
        }
        if out.wants_decisions() && self.config.fencing {
            self.report_tokens(disk, out);
        }
    }

    /// Reports the highest saved fencing token of each key, beside the one with which the resource starts.
    fn report_tokens(&self, disk: &[Slot<Record>], out: &mut Effects<Role>) {
        for (&key, &fence) in &self.fences {
            let saved = disk.iter().filter_map(|slot| match slot {
                Slot::Intact(Record::Accepted(write)) if write.key == key => Some(write.fence),
                _ => None,
            });
            out.decision(&decisions::LOADS_TOKEN, [key.into(), saved.max().unwrap_or(0), fence]);
        }
    }

    fn remember(&mut self, write: Accepted, seq: Option<u32>) {
        if self.recent.len() == RECENT_MAX {
            self.recent.pop_front();
        }
        self.recent.push_back((write, seq));
    }

    fn arrive(
        &mut self,
        (from, seq): (NodeId, u32),
        write: Accepted,
        shown: Option<Sequencer>,
        now: LocalTime,
        out: &mut Effects<Role>,
    ) {
        let is_copy = self.recent.iter().any(|(known, number)| *known == write && number.is_none_or(|number| number == seq));
        if is_copy && !self.config.old.decides_each_copy {
            return out.note(Note::new(&notes::IGNORES_COPY, [write.value, from.0.into(), write.key.into()]));
        }
        if !is_copy {
            out.decision(&decisions::FINDS_WRITE_NEW, [from.0.into()]);
        }
        self.remember(write, Some(seq));
        self.arrivals += 1;
        let (nth, consensus) = (self.arrivals, &self.config.consensus);
        if !consensus.sequencers {
            return self.judge((nth, from, seq), write, None, out);
        }
        let Some(shown) = shown else { return self.refuse((nth, from, seq), write, None, out) };
        if !self.config.rules.asks_about(self.valid.get(&write.key) == Some(&shown)) {
            out.decision(&decisions::TRUSTS_SEQUENCER, [from.0.into(), shown.generation]);
            return self.judge((nth, from, seq), write, Some(shown), out);
        }
        let until_us = now.monotonic_us.saturating_add(self.config.deadline_us);
        self.checks.push(Check { nth, write, shown, from, seq, until_us, again_us: until_us });
        out.note(Note::new(&notes::ASKS_ABOUT, [from.0.into(), write.key.into(), shown.generation]));
        self.ask(self.checks.len() - 1, now, out);
    }

    /// Checks the fencing token of a write that has passed all other checks.
    fn judge(
        &mut self,
        (nth, from, seq): (u64, NodeId, u32),
        write: Accepted,
        shown: Option<Sequencer>,
        out: &mut Effects<Role>,
    ) {
        let greatest = self.fence(write.key);
        let (client, key) = (u64::from(from.0), u64::from(write.key));
        if !self.config.rules.accepts(write.fence, greatest) {
            self.rejected += 1;
            self.observations.push(WriteEvent { nth, write, shown, ruling: WriteDecision::Overtaken(greatest) });
            out.note(Note::new(&notes::REJECTS, [write.value, client, key, write.fence, greatest]));
            return out.send(from, Message::WriteReply { seq, ok: false });
        }
        if self.config.fencing {
            out.decision(&decisions::ADMITS_TOKEN, [write.value, client, key, write.fence, greatest]);
        }
        self.accepted += 1;
        self.fences.insert(write.key, greatest.max(write.fence));
        self.last.insert(write.key, write);
        self.observations.push(WriteEvent { nth, write, shown, ruling: WriteDecision::Accepted });
        let after = out.persist(Record::Accepted(write));
        self.writing.push_back((after, write));
        out.note(match shown {
            Some(shown) => Note::new(&notes::ACCEPTS_SHOWN, [write.value, client, key, shown.generation]),
            None => Note::new(&notes::ACCEPTS, [write.value, client, key, write.fence]),
        });
        out.send_after(from, Message::WriteReply { seq, ok: true }, Some(after));
    }

    fn refuse(
        &mut self,
        (nth, from, seq): (u64, NodeId, u32),
        write: Accepted,
        shown: Option<Sequencer>,
        out: &mut Effects<Role>,
    ) {
        self.rejected += 1;
        self.observations.push(WriteEvent { nth, write, shown, ruling: WriteDecision::Unproved });
        out.send(from, Message::WriteReply { seq, ok: false });
    }
}

/// The lock service.
impl Resource {
    fn ask(&mut self, at: usize, now: LocalTime, out: &mut Effects<Role>) {
        let check = &mut self.checks[at];
        check.again_us = now.monotonic_us.saturating_add(self.config.consensus.raft.client_retry_us);
        let (seq, op) = (number(self.started_us, check.nth), Command::Check(check.shown).into());
        out.send(self.finder.leader(), Message::Raft(raft::Message::ClientRequest { seq, op }));
    }

    fn answered(&mut self, seq: u32, answer: CommandResult, out: &mut Effects<Role>) {
        let CommandResult::Checked { shown, valid } = answer else { return };
        let asked = |check: &Check| (number(self.started_us, check.nth), check.shown) == (seq, shown);
        let Some(at) = self.checks.iter().position(asked) else { return };
        let Check { nth, write, from, seq, .. } = self.checks.remove(at);
        // A reply about a newer holder may have overtaken this one. A semaphore has no newest holder.
        let newest = self.valid.get(&write.key).filter(|_| self.config.consensus.permits == 1);
        if valid && newest.is_none_or(|newest| newest.generation <= shown.generation) {
            self.valid.insert(write.key, shown);
            return self.judge((nth, from, seq), write, Some(shown), out);
        }
        out.note(Note::new(&notes::REFUSES_SHOWN, [write.value, from.0.into(), write.key.into(), shown.generation]));
        self.refuse((nth, from, seq), write, Some(shown), out);
    }

    /// A server that has not answered is asked no more, and a write that waits for too long is refused.
    fn ask_again(&mut self, now: LocalTime, out: &mut Effects<Role>) {
        self.armed = None;
        while let Some(at) = self.checks.iter().position(|check| check.until_us <= now.monotonic_us) {
            let Check { nth, write, shown, from, seq, .. } = self.checks.remove(at);
            out.note(Note::new(&notes::REFUSES_UNPROVED, [write.value, from.0.into(), write.key.into()]));
            self.refuse((nth, from, seq), write, Some(shown), out);
        }
        let due = |check: &Check| check.again_us <= now.monotonic_us;
        if self.checks.iter().any(due) {
            self.finder.turn_to_next();
        }
        for at in 0..self.checks.len() {
            if due(&self.checks[at]) {
                self.ask(at, now, out);
            }
        }
    }

    fn arm(&mut self, now: LocalTime, out: &mut Effects<Role>) {
        let next = self.checks.iter().map(|check| check.until_us.min(check.again_us)).min();
        timers::arm(Timer::Reply, &mut self.armed, next, now, out);
    }
}

/// A request id that is unique within an hour, even across a crash.
fn number(started_us: u64, nth: u64) -> u32 {
    started_us.wrapping_add(nth) as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::config::{Consensus, Variant};
    use crate::core::message::Token;
    use netsplit_node::Effect;
    use netsplit_replicated::locks::command::Mode;

    const CLIENT: NodeId = NodeId(6);

    fn handle(resource: &mut Resource, at_us: u64, input: Input<Role>) -> Vec<Message> {
        let mut out = Effects::default();
        resource.handle(LocalTime { monotonic_us: at_us, wall_us: 0 }, input, &mut out);
        let sent = out.drain().filter_map(|effect| match effect {
            Effect::Send { message, .. } => Some(message),
            _ => None,
        });
        sent.collect()
    }

    /// The number under which the lock service is asked.
    fn asked(sent: &[Message]) -> u32 {
        match sent {
            [Message::Raft(raft::Message::ClientRequest { seq, .. })] => *seq,
            other => panic!("nothing is asked: {other:?}"),
        }
    }

    #[test]
    fn a_reply_to_a_request_from_before_a_crash_is_ignored() {
        let shown = Sequencer { name: 0, mode: Mode::Exclusive, generation: 7 };
        let token = Token { client: CLIENT, op: 0, attempt: 1 };
        let write = |seq| Input::Message {
            from: CLIENT,
            message: Message::Write { seq, key: 0, token, fence: 7, value: 1, shown: Some(shown) },
        };
        let valid = |seq| {
            let answer = machine::ApplyResult::Lock(CommandResult::Checked { shown, valid: true });
            Input::Message { from: NodeId(0), message: Message::Raft(raft::Message::ClientAnswer { seq, answer }) }
        };
        let consensus = Consensus { sequencers: true, ..Consensus::default() };
        let config = Config { servers: 6, variant: Variant::Raft, consensus, ..Config::default() };
        let mut resource = Resource::new(Arc::new(config));
        handle(&mut resource, 0, Input::Started { disk: Vec::new() });
        let before = asked(&handle(&mut resource, 1_000, write(1)));
        handle(&mut resource, 2_000_000, Input::Started { disk: Vec::new() });
        let since = asked(&handle(&mut resource, 2_001_000, write(2)));
        handle(&mut resource, 2_002_000, valid(before));
        assert_eq!((resource.accepted(), resource.checks().len()), (0, 1));
        handle(&mut resource, 2_003_000, valid(since));
        assert_eq!((resource.accepted(), resource.checks().len()), (1, 0));
    }
}
