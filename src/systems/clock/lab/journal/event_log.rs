//! The latest events of the servers with their logical clocks, for the view `clocks`.
//!
//! The trace has no timestamps, so this log copies them from the nodes. No verdict and no fingerprint depends on it. Its edges
//! come from the simulator and not from any clock, so they give true happens-before.

use super::names::EventNames;
use crate::core::broadcaster::Broadcaster;
use crate::core::causal::Broadcast;
use crate::core::dvv::Dotted;
use crate::core::hlc::Hlc;
use crate::core::message::{Ask, Kind, Object};
use crate::core::node::Node;
use crate::core::process::Process;
use crate::core::replica::Replica;
use crate::core::stamp::{Actor, Carried, Stamp};
use netsplit_base::{Chunked, EventId, NodeId};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::ops::Range;
use std::sync::Arc;

/// The log keeps at least this many entries, and at most twice as many.
const GENERATION: usize = 512;

/// One event of a server. A step that delivers several messages has an entry for each.
#[derive(Clone, Debug)]
pub(crate) struct LogEntry {
    pub(crate) event: EventId,
    pub(crate) at_us: u64,
    /// The reading of its wall clock. Only the events of processes have it.
    pub(crate) wall_us: i64,
    pub(crate) node: NodeId,
    pub(crate) activity: Activity,
    pub(crate) subject: Subject,
    /// The name that a diagram, a request or an action has given to the event of a process.
    pub(crate) name: Option<Arc<str>>,
    /// A bit for each process to which the event of a process has sent a message.
    pub(crate) receivers: u64,
    /// The index of the node's previous entry, unless a restart erased its memory since.
    pub(crate) previous: Option<usize>,
    /// The index of the entry that sent the message which this entry is about.
    pub(crate) source: Option<usize>,
    /// By process, the events in this one's causal past. Only the events of processes have it.
    heard: Arc<[Heard]>,
}

impl LogEntry {
    /// The timestamps of a process's event.
    pub(crate) fn stamp(&self) -> Option<&Stamp> {
        let Subject::Event { stamp, .. } = &self.subject else { return None };
        Some(stamp)
    }

    /// The reading of its wall clock, as a timestamp. One before the start of the run is 0.
    pub(crate) fn wall_stamp_us(&self) -> u64 {
        u64::try_from(self.wall_us).unwrap_or(0)
    }

    /// The time in the timestamp of a hybrid clock or a wall clock.
    pub(crate) fn stamped_us(&self) -> Option<u64> {
        Some(self.stamp()?.hybrid?.l)
    }
}

/// The events of one process that lie in a causal past.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Heard {
    /// Their number, counted across restarts.
    pub(crate) events: u64,
    /// The time of the latest one.
    pub(crate) at_us: u64,
}

/// The kind of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    Local,
    Send,
    Receive,
    Broadcast,
    Deliver,
    HoldBack,
    DropCopy,
    /// A write of this client.
    Write(NodeId),
    /// A read of this client.
    Read(NodeId),
    Merge,
}

/// The thing that carries a timestamp.
#[derive(Clone, Debug)]
pub(crate) enum Subject {
    /// The event itself, which is number `n` of its process. Without a logical clock, the stamp has the wall clock's reading as a
    /// hybrid time whose counter is 0.
    Event { actor: Actor, n: u64, stamp: Stamp },
    /// A broadcast. `counts` are the node's deliveries by sender or, where it drops a copy, the rows of its matrix clock.
    Message { message: Arc<Broadcast<u64>>, counts: Vec<u64> },
    /// The newest version of an object, and all siblings at the node.
    Version { key: u32, version: Dotted<NodeId>, value: u64, object: Arc<Object> },
}

/// A server's state after its previous step.
#[derive(Clone, Debug, Default)]
struct Server {
    /// The events at which a process has started, oldest first.
    starts: Arc<[EventId]>,
    last: Option<usize>,
    /// The wall clock at a process's latest event.
    wall_us: i64,
    /// The name and the receivers of a process's latest event.
    name: Option<Arc<str>>,
    receivers: u64,
    /// The causal past of a process's latest event.
    heard: Arc<[Heard]>,
    /// A process's own events, which a restart does not undo.
    own: Heard,
    /// Its receipts with a timestamp before that of their send, across restarts.
    reversed: u64,
    /// The number of its events, deliveries or changes of objects.
    count: u64,
    waiting: usize,
    copies: usize,
    delivered: Vec<u64>,
    collected: Vec<u64>,
    objects: Vec<(u32, Arc<Object>)>,
}

/// The entries, indexed from the start of the run.
#[derive(Clone, Debug)]
pub(crate) struct EventLog {
    first: usize,
    older: Chunked<LogEntry, 32>,
    newer: Chunked<LogEntry, 32>,
    servers: Vec<Server>,
    names: EventNames,
    /// Whether any event has had a name.
    pub(crate) has_names: bool,
}

/// Reading.
impl EventLog {
    /// The indexes of the entries that are still kept.
    pub(crate) fn indexes(&self) -> Range<usize> {
        self.first..self.first + self.older.len() + self.newer.len()
    }

    pub(crate) fn get(&self, index: usize) -> Option<&LogEntry> {
        let at = index.checked_sub(self.first)?;
        self.older.get(at).or_else(|| self.newer.get(at - self.older.len()))
    }

    /// The entries from an index onward, with their indexes.
    pub(crate) fn since(&self, first: usize) -> impl DoubleEndedIterator<Item = (usize, &LogEntry)> {
        (first.max(self.first)..self.indexes().end).filter_map(|index| Some((index, self.get(index)?)))
    }

    /// The events of `source` that a process knows of.
    pub(crate) fn heard(&self, node: NodeId, source: NodeId) -> Heard {
        let server = &self.servers[node.index()];
        if node == source { server.own } else { server.heard.get(source.index()).copied().unwrap_or_default() }
    }

    /// The entry of a process's event.
    pub(crate) fn entry_of(&self, event: EventId) -> Option<&LogEntry> {
        self.get(self.latest(|entry| entry.event == event)?)
    }

    /// The send of a receipt, if the timestamps say that the receipt came first.
    pub(crate) fn later_send(&self, receipt: &LogEntry) -> Option<&LogEntry> {
        let send = self.get(receipt.source?)?;
        (receipt.stamped_us()? < send.stamped_us()?).then_some(send)
    }

    pub(crate) fn reversed_receipts(&self, node: NodeId) -> u64 {
        self.servers[node.index()].reversed
    }

    /// The index of the latest entry that meets a condition.
    pub(crate) fn latest(&self, fits: impl Fn(&LogEntry) -> bool) -> Option<usize> {
        self.since(0).rfind(|(_, entry)| fits(entry)).map(|(index, _)| index)
    }

    /// The causal past of an entry, itself included, as a test of indexes. The test is false below `oldest`.
    pub(crate) fn causal_past(&self, of: usize, oldest: usize) -> impl Fn(usize) -> bool + use<> {
        let mut is_past = vec![false; (of + 1).saturating_sub(oldest)];
        is_past.last_mut().into_iter().for_each(|own| *own = true);
        for index in (oldest..=of).rev() {
            let Some(entry) = self.get(index).filter(|_| is_past[index - oldest]) else { continue };
            let learned = entry.source.filter(|_| matches!(entry.activity, Activity::Receive | Activity::Deliver));
            for cause in [entry.previous, learned].into_iter().flatten().filter(|cause| *cause >= oldest) {
                is_past[cause - oldest] = true;
            }
        }
        move |index| index.checked_sub(oldest).and_then(|at| is_past.get(at)) == Some(&true)
    }
}

/// Recording.
impl EventLog {
    pub(crate) fn new(servers: u16) -> EventLog {
        EventLog {
            first: 0,
            older: Chunked::new(),
            newer: Chunked::new(),
            servers: vec![Server::default(); servers.into()],
            names: EventNames::default(),
            has_names: false,
        }
    }

    /// Records a step of a running node.
    pub(crate) fn step(&mut self, event: &Event, node: NodeId, world: &World<impl Deployment<Node = Node>>) {
        let name = self.names.step(event, world);
        match world.core(node) {
            Node::Process(process) => self.process(event, node, process, world.local_time(node).wall_us, name),
            Node::Broadcaster(process) => self.broadcaster(event, node, process),
            Node::Replica(replica) => self.replica(event, node, replica, key_read(event, world)),
            Node::TrueTime(_) | Node::Time(_) | Node::Client(_) => {}
        }
    }

    fn push(&mut self, event: &Event, node: NodeId, activity: Activity, subject: Subject, source: Option<usize>) {
        if self.newer.len() == GENERATION {
            self.first += self.older.len();
            self.older = std::mem::take(&mut self.newer);
        }
        let index = self.indexes().end;
        let previous = self.servers[node.index()].last.replace(index);
        let heard = self.servers[node.index()].heard.clone();
        let wall_us = self.servers[node.index()].wall_us;
        self.newer.push(LogEntry {
            event: event.id,
            at_us: event.at_us,
            wall_us,
            node,
            activity,
            subject,
            name: self.servers[node.index()].name.take(),
            receivers: self.servers[node.index()].receivers,
            previous,
            source,
            heard,
        });
    }

    fn is_from_server(&self, event: &Event) -> bool {
        event.kind == EventKind::Delivered && event.peer.index() < self.servers.len()
    }

    fn process(&mut self, event: &Event, node: NodeId, process: &Process, wall_us: i64, name: Option<Arc<str>>) {
        let server = &mut self.servers[node.index()];
        if event.kind == EventKind::Started {
            let starts = server.starts.iter().copied().chain([event.id]).collect();
            *server = Server { starts, own: server.own, reversed: server.reversed, ..Server::default() };
        }
        if std::mem::replace(&mut server.count, process.events()) == process.events() {
            return;
        }
        server.wall_us = wall_us;
        server.name = process.last_name().map(Arc::from).or(name);
        server.receivers = process.last_receivers();
        self.has_names |= server.name.is_some();
        let (activity, source) = match self.is_from_server(event) {
            true => (Activity::Receive, self.send_of(event)),
            false => (if process.is_last_event_local() { Activity::Local } else { Activity::Send }, None),
        };
        let mut stamp = process.last_stamp();
        if process.carried() == Carried::NONE {
            stamp.hybrid = Some(Hlc { l: u64::try_from(wall_us).unwrap_or(0), c: 0 });
        }
        let subject = Subject::Event { actor: process.actor(), n: process.events(), stamp };
        self.learn(event, node, source);
        self.push(event, node, activity, subject, source);
        let is_reversed = self.entry_of(event.id).is_some_and(|entry| self.later_send(entry).is_some());
        self.servers[node.index()].reversed += u64::from(is_reversed);
    }

    /// Adds an event to its process's causal past, with the past of the entry whose message it receives.
    fn learn(&mut self, event: &Event, node: NodeId, source: Option<usize>) {
        let own = &mut self.servers[node.index()].own;
        *own = Heard { events: own.events + 1, at_us: event.at_us };
        let told = source.and_then(|index| self.get(index)).map_or(&[][..], |entry| &entry.heard[..]);
        let newest = |peer: usize| {
            let known = self.heard(node, NodeId(peer as u16));
            told.get(peer).copied().filter(|told| told.events > known.events).unwrap_or(known)
        };
        let heard = (0..self.servers.len()).map(newest).collect();
        self.servers[node.index()].heard = heard;
    }

    /// The sender's last event before a message left, unless it had restarted since. Sending a join request is not an event itself.
    fn send_of(&self, arrival: &Event) -> Option<usize> {
        let started = self.servers[arrival.peer.index()].starts.iter().rfind(|started| **started <= arrival.cause)?;
        let index = self.latest(|entry| entry.node == arrival.peer && entry.event <= arrival.cause)?;
        (self.get(index)?.event > *started).then_some(index)
    }

    fn broadcaster(&mut self, event: &Event, node: NodeId, process: &Broadcaster) {
        if event.kind != EventKind::Started {
            self.broadcasts(event, node, process);
        }
        let server = &mut self.servers[node.index()];
        if process.log().is_empty() && event.kind == EventKind::Started {
            server.last = None;
        }
        (server.count, server.waiting, server.copies) =
            (process.log().len() as u64, process.waiting().len(), process.kept().len());
        process.delivered().clone_into(&mut server.delivered);
        process.collected().clone_into(&mut server.collected);
    }

    fn broadcasts(&mut self, event: &Event, node: NodeId, process: &Broadcaster) {
        let before = &self.servers[node.index()];
        let new = process.log().len().saturating_sub(before.count as usize);
        let held = process.waiting().last().filter(|_| process.waiting().len() > before.waiting);
        let collected = process.collected().iter().zip(&before.collected).position(|(now, before)| now > before);
        let dropped = collected.filter(|_| process.kept().len() < before.copies + new);
        let activity = if self.is_from_server(event) { Activity::Deliver } else { Activity::Broadcast };
        for message in process.newest_kept(new) {
            let counts = &mut self.servers[node.index()].delivered;
            counts.get_mut(message.origin).into_iter().for_each(|count| *count = message.n.max(*count));
            let counts = counts.clone();
            self.push_message(event, node, activity, message, counts);
        }
        if let Some(message) = held {
            self.push_message(event, node, Activity::HoldBack, message, process.delivered().to_vec());
        }
        if let Some((_, message)) = dropped.and_then(|origin| self.broadcast_of(origin, process.collected()[origin])) {
            let rows = (0..self.servers.len()).flat_map(|by| process.matrix().row(by)).copied().collect();
            self.push_message(event, node, Activity::DropCopy, &message, rows);
        }
    }

    fn push_message(&mut self, event: &Event, node: NodeId, activity: Activity, message: &Broadcast<u64>, counts: Vec<u64>) {
        let sent = (activity != Activity::Broadcast).then(|| self.broadcast_of(message.origin, message.n)).flatten();
        let (source, shared) = sent.unzip();
        let message = shared.unwrap_or_else(|| Arc::new(message.clone()));
        self.push(event, node, activity, Subject::Message { message, counts }, source);
    }

    /// The entry that broadcast a message, and that message.
    fn broadcast_of(&self, origin: usize, n: u64) -> Option<(usize, Arc<Broadcast<u64>>)> {
        self.since(0).rev().find_map(|(index, entry)| match (&entry.subject, entry.activity) {
            (Subject::Message { message, .. }, Activity::Broadcast) if (message.origin, message.n) == (origin, n) => {
                Some((index, message.clone()))
            }
            _ => None,
        })
    }

    fn replica(&mut self, event: &Event, node: NodeId, replica: &Replica, read: Option<u32>) {
        let (server, starts) = (&mut self.servers[node.index()], event.kind == EventKind::Started);
        if std::mem::replace(&mut server.count, replica.changes()) == replica.changes() && read.is_none() && !starts {
            return;
        }
        let now: Vec<_> = replica.objects().filter_map(|(key, _)| Some((key, replica.object(key)?.clone()))).collect();
        let before = std::mem::replace(&mut server.objects, now.clone());
        let activity = match read {
            _ if starts => return,
            Some(_) => Activity::Read(event.peer),
            None if self.is_from_server(event) => Activity::Merge,
            None => Activity::Write(event.peer),
        };
        for (key, object) in now {
            let old = before.binary_search_by_key(&key, |(known, _)| *known).ok().map(|found| &before[found].1);
            if read != Some(key) && old.is_some_and(|old| Arc::ptr_eq(old, &object)) {
                continue;
            }
            let new = old.and_then(|old| object.without(old).last());
            if let Some((version, value)) = new.or(object.iter().last()).cloned() {
                self.push(event, node, activity, Subject::Version { key, version, value, object }, None);
            }
        }
    }
}

/// The key of the read that arrives in this event. Only its client knows the key, as long as it waits for the reply.
fn key_read(event: &Event, world: &World<impl Deployment<Node = Node>>) -> Option<u32> {
    if !event.delivers(Kind::Get) {
        return None;
    }
    let Node::Client(client) = world.core(event.peer) else { return None };
    if let Ask::Get(key) = client.open()?.1.ask { Some(key) } else { None }
}
