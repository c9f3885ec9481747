//! A process that timestamps its local events, sends and receives.
//!
//! An event is one step of the process and is timestamped in that step. Only the start count is on disk, so a restarted process
//! counts under a new id, as a new process. With interval tree clocks it loses its share and must join again.

use super::config::Config;
use super::decisions;
use super::hlc::Hlc;
use super::itc;
use super::lamport::Lamport;
use super::message::{Act, Ask, Message, Record, Request, Timer};
use super::node::Node;
use super::notes;
use super::report::{self, Before, Tick};
use super::script::{Script, ScriptedEvent};
use super::stamp::{Actor, Carried, Stamp};
use super::vector::Vector;
use netsplit_base::encode::items;
use netsplit_base::{LocalTime, NodeId, Note, NoteKind, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::sync::Arc;

/// A process.
#[derive(Clone, Debug)]
pub struct Process {
    id: NodeId,
    carried: Carried,
    config: Arc<Config>,
    actor: Actor,
    /// The write that it waits for before its first event.
    starting: Option<WriteId>,
    ready: bool,
    /// The actions that came before it was ready, oldest first. Each gets a step of its own.
    deferred: Vec<Act>,
    /// Number of its events since it started.
    events: u64,
    /// The number of its latest local event, for display.
    last_local: u64,
    /// Stamp of its last event.
    stamp: Stamp,
    /// Selects its next spontaneous action.
    turn: u32,
    /// Names under which the others count, as far as it has heard: by node.
    names: Vec<Actor>,
    /// The causal past it had when it left, without its share. Empty if it never left.
    left: Arc<itc::Stamp>,
    /// Parts that it was given: by whom, and in which event of theirs. A second copy of a message gives nothing.
    taken: Vec<(Actor, u64)>,
    script: Option<Arc<Script>>,
    /// A bit for each scripted event that it has performed, or has missed before its start.
    done: u64,
    /// The index of its last event in the script, for display.
    last_scripted: Option<usize>,
    /// A bit for each process to which its last event sent a message, for display.
    last_receivers: u64,
    /// Its wall clock at its last event, for display.
    last_wall_us: u64,
}

encode_fields!(Process {
    actor, ready, deferred, events, stamp, turn, names, left, taken,
    done => items((*done != 0).then_some(*done));
    skip id, carried, config, starting, last_local, script, last_scripted, last_receivers, last_wall_us
});

/// Accessors.
impl Process {
    /// A process before its first start.
    pub fn new(id: NodeId, carried: Carried, config: Arc<Config>) -> Process {
        let names = (0..config.servers).map(|node| Actor { node: NodeId(node), incarnation: 0 }).collect();
        let actor = Actor { node: id, incarnation: 0 };
        Process {
            id,
            carried,
            config,
            actor,
            starting: None,
            ready: false,
            deferred: Vec::new(),
            events: 0,
            last_local: 0,
            stamp: Stamp::default(),
            turn: 0,
            names,
            left: Arc::new(itc::Stamp::seed().peek()),
            taken: Vec::new(),
            script: None,
            done: 0,
            last_scripted: None,
            last_receivers: 0,
            last_wall_us: 0,
        }
    }

    /// The same process, which also performs its events of a script.
    pub(crate) fn following(self, script: Option<Arc<Script>>) -> Process {
        Process { script, ..self }
    }

    /// The name that the script gives to its last event.
    pub(crate) fn last_name(&self) -> Option<&str> {
        Some(&self.script.as_ref()?.events[self.last_scripted?].name)
    }

    pub(crate) fn last_receivers(&self) -> u64 {
        self.last_receivers
    }

    pub(crate) fn last_wall_us(&self) -> u64 {
        self.last_wall_us
    }

    /// Number of events since it started, counted independently of its clocks.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Whether its last event was neither a send nor a receive.
    pub(crate) fn is_last_event_local(&self) -> bool {
        self.last_local == self.events
    }

    /// The stamp of its last event. After it has left, the interval tree is the one that it left with.
    pub(crate) fn last_stamp(&self) -> Stamp {
        let left = || self.carried.itc.then(|| self.left.clone());
        Stamp { itc: self.stamp.itc.clone().or_else(left), ..self.stamp.clone() }
    }

    /// The stamp of its last event.
    pub fn stamp(&self) -> &Stamp {
        &self.stamp
    }

    /// The name under which it counts.
    pub fn actor(&self) -> Actor {
        self.actor
    }

    /// Whether it has started to count.
    pub fn is_ready(&self) -> bool {
        self.ready
    }

    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Which clocks it carries.
    pub fn carried(&self) -> Carried {
        self.carried
    }
}

/// How many starts a disk remembers. A torn record is of one that never began, and is gone at the next start.
fn starts_on(disk: &[Slot<Record>]) -> u32 {
    disk.iter().fold(0, |starts, slot| match slot {
        Slot::Torn => starts,
        Slot::Intact(Record::StartAs(before)) => before + 1,
        Slot::Intact(_) | Slot::Corrupt => starts + 1,
    })
}

/// Whether a damaged record may hide a name that was taken from the clock. Such a name is the first record of its disk, or it
/// follows a damaged first record.
fn has_lost_its_name(disk: &[Slot<Record>]) -> bool {
    let is_damaged = |slot: &Slot<Record>| matches!(slot, Slot::Corrupt);
    let mut since_name = disk.iter().rev().take_while(|slot| !matches!(slot, Slot::Intact(Record::StartAs(_))));
    disk.first().is_some_and(is_damaged) && since_name.any(is_damaged)
}

/// Input handling.
impl Process {
    /// Handles one input.
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => self.start(&disk, now, out),
            Input::Persisted(write) if self.starting == Some(write) => self.begin(now, out),
            Input::Message { from, .. } if !self.ready => out.note(Note::new(&notes::NOT_READY, [u64::from(from.0)])),
            Input::Message { from, message: Message::Command(act) } => {
                out.decision(&decisions::GETS_COMMAND, [from.0.into()]);
                self.act(act, now, out);
            }
            Input::Message { from, message } => self.receive(from, message, now, out),
            Input::Request { request: Request { ask: Ask::Act(act), .. }, .. } => self.act_or_defer(act, now, out),
            Input::Timer(Timer::Act) if !self.deferred.is_empty() => self.act_deferred(now, out),
            Input::Timer(Timer::Act) if self.next_scripted().is_some() => self.act_scripted(now, out),
            Input::Timer(Timer::Act) => self.by_itself(now, out),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            Input::Timer(_) | Input::Request { .. } | Input::Persisted(_) => {}
        }
    }

    fn start(&mut self, disk: &[Slot<Record>], now: LocalTime, out: &mut Effects<Node>) {
        out.decision(&decisions::LOADS, [disk.len() as u64]);
        let on_disk = starts_on(disk);
        // A disk that remembers no start after some time was emptied. Its old names are taken: only the clock knows a new one.
        let emptied = on_disk == 0 && now.monotonic_us > 0 && !self.config.names_from_disk;
        // The same goes for a damaged name.
        let damaged = has_lost_its_name(disk) && !self.config.names_from_disk && !self.config.old.counts_on_after_damage;
        let starts = if emptied || damaged { on_disk.max((now.monotonic_us / 1_000) as u32 + 1) } else { on_disk };
        *self = Process::new(self.id, self.carried, self.config.clone()).following(self.script.clone());
        self.actor = self.config.rules.actor(self.id, starts);
        let (lamport, vector, hybrid) = (Lamport::default(), Arc::new(Vector::new()), Hlc::default());
        self.stamp = Stamp {
            lamport: self.carried.lamport.then_some(lamport),
            vector: self.carried.vector.then_some(vector),
            hybrid: self.carried.hybrid.then_some(hybrid),
            itc: (self.carried.itc && starts == 0).then(|| self.first_part()).flatten(),
        };
        self.starting = Some(out.persist(if emptied || damaged { Record::StartAs(starts) } else { Record::Start }));
        match starts {
            _ if emptied => out.note(Note::new(&notes::BEGINS_EMPTY, [])),
            _ if damaged => out.note(Note::new(&notes::BEGINS_DAMAGED, [])),
            0 => out.note(Note::new(&notes::BEGINS, [])),
            _ => out.note(Note::new(&notes::BEGINS_AGAIN, [u64::from(starts)])),
        }
    }

    /// The initial share. Every member computes the same split, by repeated halving.
    fn first_part(&self) -> Option<Arc<itc::Stamp>> {
        let mut parts = vec![itc::Stamp::seed()];
        while parts.len() < self.config.members as usize {
            // The first one with the largest part splits it.
            let at = (0..parts.len()).min_by_key(|at| parts[*at].id.depth())?;
            let (kept, given) = parts[at].fork();
            parts[at] = kept;
            parts.insert(at + 1, given);
        }
        parts.into_iter().nth(self.id.index()).map(Arc::new)
    }

    fn begin(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        self.ready = true;
        while let Some((missed, _)) = self.next_scripted().filter(|(_, at_us)| *at_us < now.monotonic_us) {
            self.done |= 1 << missed;
        }
        self.arm(now, out);
    }

    fn arm(&self, now: LocalTime, out: &mut Effects<Node>) {
        if !self.deferred.is_empty() {
            out.set_timer(Timer::Act, 0, 0);
        } else if let Some((_, at_us)) = self.next_scripted() {
            let wait_us = at_us.saturating_sub(now.monotonic_us);
            out.set_timer(Timer::Act, wait_us, wait_us);
        } else if self.config.every_us_max > 0 {
            // Steady traffic begins after the script.
            let wait_us = self.script.as_ref().map_or(0, |script| script.end_us().saturating_sub(now.monotonic_us));
            out.set_timer(Timer::Act, wait_us + self.config.every_us_min, wait_us + self.config.every_us_max);
        }
    }

    fn act_or_defer(&mut self, act: Act, now: LocalTime, out: &mut Effects<Node>) {
        if self.ready && self.deferred.is_empty() {
            return self.act(act, now, out);
        }
        self.deferred.push(act);
        out.note(Note::new(&notes::DEFERS, []));
    }

    fn act_deferred(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        let act = self.deferred.remove(0);
        self.arm(now, out);
        self.act(act, now, out);
    }

    /// A local event, then a message to each of the others in turn.
    fn by_itself(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        self.arm(now, out);
        let others = u32::from(self.config.servers).saturating_sub(1);
        let turn = self.turn % (others + 1);
        self.turn = self.turn.wrapping_add(1);
        let act = match turn {
            0 => Act::Local,
            _ => Act::Send(NodeId(((u32::from(self.id.0) + turn) % u32::from(self.config.servers)) as u16)),
        };
        self.act(act, now, out);
    }

    fn act(&mut self, act: Act, now: LocalTime, out: &mut Effects<Node>) {
        let process = |node: NodeId| node != self.id && node.0 < self.config.servers;
        match act {
            Act::Local => self.local(now, out),
            Act::Send(to) if process(to) => self.send(to, now, out),
            Act::Join(of) if process(of) && self.carried.itc => self.ask_to_join(of, out),
            Act::Leave(to) if process(to) && self.carried.itc => self.leave(to, now, out),
            _ => out.note(Note::new(&notes::NO_SUCH_PROCESS, [])),
        }
    }

    /// Whether it can have events. With interval tree clocks, that requires a share.
    fn can(&self, out: &mut Effects<Node>) -> bool {
        let can = !self.carried.itc || self.stamp.itc.is_some();
        if !can {
            out.note(Note::new(&notes::OWNS_NOTHING, []));
        }
        can
    }

    fn local(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        if self.can(out) {
            let vector = self.stamp.vector.as_ref().map(|vector| Arc::new(vector.ticked(self.actor)));
            self.tick(&report::LOCAL, vector, now, out);
            self.last_local = self.events;
            out.note(Note::new(&notes::ACTS, [self.events]));
        }
    }

    fn send(&mut self, to: NodeId, now: LocalTime, out: &mut Effects<Node>) {
        if self.can(out) {
            self.stamp_send(now, out);
            self.post(to, None, out);
            out.note(Note::new(&notes::SENDS, [self.events, u64::from(to.0)]));
        }
    }

    /// Sends the stamp of its last event. `receipt` is the scripted event that is to receive it.
    fn post(&mut self, to: NodeId, receipt: Option<usize>, out: &mut Effects<Node>) {
        self.last_receivers |= 1u64.checked_shl(to.0.into()).unwrap_or(0);
        out.decision(&decisions::ATTACHES, [to.0.into()]);
        out.send(to, Message::Event { n: self.events, receipt, stamp: self.stamp.peek() });
    }

    fn stamp_send(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        let rules = self.config.rules;
        let vector = self.stamp.vector.as_ref().map(|vector| Arc::new(rules.vector_of_send(vector, self.actor)));
        self.tick(&report::SEND, vector, now, out);
    }

    /// Its clocks before an event, if anybody reads the decisions.
    fn before(&self, wall_us: u64, out: &Effects<Node>) -> Option<Before> {
        out.wants_decisions().then(|| Before {
            actor: self.actor,
            servers: self.config.servers,
            stamp: self.stamp.clone(),
            wall_us,
        })
    }

    fn count_event(&mut self, wall_us: u64) {
        self.last_wall_us = wall_us;
        self.events += 1;
        self.last_scripted = None;
        self.last_receivers = 0;
    }

    /// Records an event that involves no other process, given its vector.
    fn tick(&mut self, kind: &Tick, vector: Option<Arc<Vector<Actor>>>, now: LocalTime, out: &mut Effects<Node>) {
        let physical = physical_us(now);
        let before = self.before(physical, out);
        self.count_event(physical);
        self.stamp.vector = vector;
        self.stamp.lamport = self.stamp.lamport.map(Lamport::ticked);
        self.stamp.hybrid = self.stamp.hybrid.map(|clock| clock.ticked(self.config.rules.hybrid_time(clock.l, physical)));
        self.stamp.itc = self.stamp.itc.take().map(|stamp| stamp.event().map_or(stamp, Arc::new));
        if let Some(before) = before {
            before.report_tick(kind, &self.stamp, out);
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, now: LocalTime, out: &mut Effects<Node>) {
        match message {
            Message::Event { n, receipt, stamp } => {
                if self.can(out) && self.believes(from, &stamp, now, out) {
                    self.merge(from, &stamp, now, out, &notes::RECEIVES, n);
                    if let Some(index) = receipt.filter(|index| self.awaits(*index)) {
                        self.complete_scripted(index, out);
                    }
                }
            }
            Message::Join { actor, stamp } => self.share(from, actor, &stamp, now, out),
            Message::Share { to, from: giver, n, stamp } => self.join(from, to, (giver, n), &stamp, now, out),
            Message::Leave { to, from: leaver, n, stamp } => self.take_over(from, to, (leaver, n), &stamp, now, out),
            _ => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
        }
    }

    /// Whether a message's physical time is one that a clock may show.
    fn believes(&self, from: NodeId, stamp: &Stamp, now: LocalTime, out: &mut Effects<Node>) -> bool {
        let Some(theirs) = stamp.hybrid else { return true };
        let (physical, most) = (physical_us(now), self.config.max_offset_us);
        let believes = self.config.rules.hybrid_accepts(theirs, physical, most);
        let lead = theirs.l.wrapping_sub(physical);
        out.decision(&decisions::CHECKS_LEAD, [from.0.into(), lead, most, (!believes).into()]);
        if !believes {
            let args = [u64::from(from.0), theirs.l.saturating_sub(physical), most];
            out.note(Note::new(&notes::REFUSES_TIME, args));
        }
        believes
    }

    /// The event of a receive. `n`: the sender's event, for the sentence.
    fn merge(&mut self, from: NodeId, theirs: &Stamp, now: LocalTime, out: &mut Effects<Node>, note: &'static NoteKind, n: u64) {
        let (rules, physical) = (self.config.rules, physical_us(now));
        let ahead_before = self.stamp.hybrid.map_or(0, |clock| clock.l.saturating_sub(physical));
        let before = self.before(physical, out);
        self.count_event(physical);
        let own = &mut self.stamp;
        own.lamport = own.lamport.zip(theirs.lamport).map(|(own, message)| rules.lamport_of_receive(own, message));
        if let (Some(vector), Some(message)) = (&own.vector, &theirs.vector) {
            let merged = rules.vector_of_receive(vector, message, self.actor);
            let whole = before.is_some().then(|| merged.clone());
            let kept = rules.kept_entries(merged, self.actor, self.config.prune_to);
            if let (Some(before), Some(whole)) = (&before, whole) {
                before.report_merge(from, message, &whole, out);
                before.report_kept(&whole, &kept, out);
            }
            own.vector = Some(Arc::new(kept));
        }
        own.hybrid = own.hybrid.zip(theirs.hybrid).map(|(own, message)| {
            let l = rules.hybrid_time(own.l.max(message.l), physical);
            own.received(message, l)
        });
        if let (Some(stamp), Some(message)) = (&own.itc, &theirs.itc) {
            let joined = stamp.join(message).and_then(|joined| joined.event());
            own.itc = joined.map(Arc::new).or_else(|| Some(stamp.clone()));
        }
        if let Some(before) = before {
            before.report_receipt(from, theirs, &self.stamp, out);
        }
        let args = [self.events, u64::from(from.0), n];
        if note.args.len() == 3 {
            out.note(Note::new(note, args));
        } else {
            out.note(Note::new(note, [args[0], args[1]]));
        }
        let ahead = self.stamp.hybrid.map_or(0, |clock| clock.l.saturating_sub(physical));
        if ahead > ahead_before {
            out.note(Note::new(&notes::PULLED_AHEAD, [self.events, u64::from(from.0), ahead]));
        }
    }
}

/// The events of a script.
impl Process {
    fn scripted(&self) -> &[ScriptedEvent] {
        self.script.as_ref().map_or(&[], |script| &script.events)
    }

    fn awaits(&self, index: usize) -> bool {
        self.scripted().get(index).is_some_and(|event| event.node == self.id) && self.done & (1 << index) == 0
    }

    /// The index and the time of its next local event or send.
    fn next_scripted(&self) -> Option<(usize, u64)> {
        let mut events = self.scripted().iter().enumerate();
        let (index, event) = events.find(|(index, event)| event.source.is_none() && self.awaits(*index))?;
        Some((index, event.at_us))
    }

    fn act_scripted(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        let Some((index, _)) = self.next_scripted() else { return };
        self.done |= 1 << index;
        self.arm(now, out);
        if !self.can(out) {
            return;
        }
        match self.scripted().iter().find(|event| event.source == Some(index)).map(|event| event.node) {
            None => self.local(now, out),
            Some(first) => {
                self.stamp_send(now, out);
                out.note(Note::new(&notes::SENDS, [self.events, u64::from(first.0)]));
            }
        }
        self.complete_scripted(index, out);
    }

    /// Makes its last event the scripted one, and sends that one's messages.
    fn complete_scripted(&mut self, index: usize, out: &mut Effects<Node>) {
        let Some(script) = self.script.clone() else { return };
        self.done |= 1 << index;
        self.last_scripted = Some(index);
        for (receipt, event) in script.receipts_of(index) {
            self.post(event.node, Some(receipt), out);
        }
    }
}

/// Interval trees: processes that come and go.
impl Process {
    fn ask_to_join(&mut self, of: NodeId, out: &mut Effects<Node>) {
        if self.stamp.itc.is_none() {
            let stamp = Stamp { itc: Some(self.left.clone()), ..self.stamp.clone() };
            out.send(of, Message::Join { actor: self.actor, stamp });
            out.note(Note::new(&notes::ASKS_TO_JOIN, [u64::from(of.0)]));
        } else {
            out.note(Note::new(&notes::HAS_SHARE, []));
        }
    }

    /// Gives away half of its share. This is a send event, whose past includes the requester's.
    fn share(&mut self, asker: NodeId, actor: Actor, asked: &Stamp, now: LocalTime, out: &mut Effects<Node>) {
        if !self.carried.itc || !self.can(out) || actor.node != asker || !self.believes(asker, asked, now, out) {
            return;
        }
        self.name(asker, actor);
        self.merge(asker, asked, now, out, &notes::GIVES_SHARE, 0);
        let Some(stamp) = self.stamp.itc.clone() else { return };
        let (kept, given) = self.config.rules.fork(&stamp);
        if out.wants_decisions() {
            report::fork(asker, &stamp, &given, &kept, out);
        }
        let given = Stamp { itc: Some(Arc::new(given)), ..self.stamp.peek() };
        self.stamp.itc = Some(Arc::new(kept));
        out.send(asker, Message::Share { to: actor, from: self.actor, n: self.events, stamp: given });
    }

    /// Accepts a share, unless it is a second one or addressed to an earlier incarnation.
    fn join(&mut self, from: NodeId, to: Actor, giver: (Actor, u64), stamp: &Stamp, now: LocalTime, out: &mut Effects<Node>) {
        let owns = self.stamp.itc.is_some() || stamp.itc.is_none();
        if to != self.actor || owns || giver.0.node != from || self.taken.contains(&giver) {
            return out.note(Note::new(&notes::IGNORES_SHARE, [u64::from(from.0)]));
        }
        if !self.believes(from, stamp, now, out) {
            return;
        }
        self.name(from, giver.0);
        self.taken.push(giver);
        self.stamp.itc = stamp.itc.clone();
        self.merge(from, &stamp.peek(), now, out, &notes::JOINS, 0);
    }

    /// Leaves with a final event that sends its share away.
    fn leave(&mut self, to: NodeId, now: LocalTime, out: &mut Effects<Node>) {
        let Some(receiver) = self.names.get(to.index()).copied() else { return };
        if self.can(out) {
            self.stamp_send(now, out);
            let stamp = self.stamp.clone();
            if let Some(own) = self.stamp.itc.take() {
                self.left = Arc::new(own.peek());
            }
            out.send(to, Message::Leave { to: receiver, from: self.actor, n: self.events, stamp });
            out.note(Note::new(&notes::LEAVES, [u64::from(to.0)]));
        }
    }

    /// Takes over the part of one that leaves, once.
    fn take_over(
        &mut self,
        from: NodeId,
        to: Actor,
        leaver: (Actor, u64),
        stamp: &Stamp,
        now: LocalTime,
        out: &mut Effects<Node>,
    ) {
        let disjoint =
            self.stamp.itc.as_ref().zip(stamp.itc.as_ref()).is_some_and(|(own, theirs)| own.id.sum(&theirs.id).is_some());
        if to != self.actor || leaver.0.node != from || self.taken.contains(&leaver) || !disjoint {
            return out.note(Note::new(&notes::IGNORES_SHARE, [u64::from(from.0)]));
        }
        if !self.believes(from, stamp, now, out) {
            return;
        }
        self.taken.push(leaver);
        self.merge(from, stamp, now, out, &notes::TAKES_OVER, 0);
    }

    fn name(&mut self, node: NodeId, actor: Actor) {
        if let Some(name) = self.names.get_mut(node.index()) {
            *name = actor;
        }
    }
}

/// Wall time as clocks here count it: never below zero.
fn physical_us(now: LocalTime) -> u64 {
    u64::try_from(now.wall_us).unwrap_or(0)
}
