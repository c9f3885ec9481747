//! The messages, log lines and errors of a run, which its trace cannot hold. No verdict or fingerprint depends on them.

mod fields;
mod sent_list;

use self::fields::FieldHistory;
use self::sent_list::SentList;
use super::Own;
use super::checks::Checks;
use super::core::message::{Message, Timer};
use super::core::node::Node;
use super::core::raft_state::RaftState;
use super::excerpt;
use super::listing::FinalReads;
use litemap::LiteMap;
use netsplit_base::chunked::Chunked;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, Place};
use netsplit_contract::checker::Checker;
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_toolkit::programs::{Halt, Lost, Printed, SentMessage};
use std::rc::Rc;

/// The most unknown keys of answers that the log names, each once.
const UNKNOWN_KEYS_MAX: usize = 10;

/// The records of a run up to its present, across restarts.
#[derive(Clone, Default)]
pub(crate) struct Journal {
    /// The messages of each link, indexed by the number in their ids. The links are in order.
    links: Vec<(Place, SentList)>,
    losses: Chunked<Lost>,
    pub(super) log: Chunked<Printed>,
    has_named_missing_commit: bool,
    pub(super) fields: FieldHistory,
    /// The unknown keys that the log has named.
    unknown_keys: Vec<Rc<str>>,
    pub(crate) halts: Vec<Rc<Halt>>,
    absence: Option<Rc<Absence>>,
    /// The event of the first violation, with its message, timer or write.
    pub(super) decisive: Option<(EventId, EventId)>,
    /// The time of the first final reads.
    pub(super) final_reads_us: Option<u64>,
    pub(super) final_reads: FinalReads,
}

/// A message with the time of its sending.
#[derive(Clone)]
pub(crate) struct Sent {
    pub(crate) at_us: u64,
    pub(crate) message: Message,
    pub(super) cause: EventId,
    /// The event of its delivery, in a recording.
    pub(super) delivery: Option<EventId>,
}

/// An acknowledged value that final reads did not return.
pub(crate) struct Absence {
    pub(crate) value: i64,
    pub(crate) nodes: Vec<NodeId>,
    /// For each of these nodes and each service, the last lost message with the value, if there is one.
    pub(crate) losses: Vec<Lost>,
}

impl SentMessage for Sent {
    fn at_us(&self) -> u64 {
        self.at_us
    }

    fn body(&self) -> &str {
        self.message.text()
    }

    fn line(&self) -> Option<u32> {
        self.message.line()
    }

    fn name(&self) -> String {
        excerpt::type_name(&self.message)
    }

    fn quotation(&self) -> String {
        excerpt::quotation(&self.message)
    }

    fn summary(&self) -> String {
        excerpt::summary(&self.message)
    }
}

impl Journal {
    /// Records an event that the checks have already seen.
    pub(super) fn step(&mut self, event: &Event, world: &World<Own>, checks: &Checks) {
        let at_us = event.at_us;
        if event.kind == EventKind::Lost {
            self.losses.push(Lost { id: event.item, at_us, is_final: false });
        } else {
            self.record_sends(world);
        }
        if let Some(node) = event.node().filter(|_| event.kind.is_step())
            && let Some(server) = world.core(node).server()
        {
            self.log.extend(server.log().iter().map(|output| Printed {
                at_us,
                node,
                text: output.text.clone(),
                line: output.line,
            }));
            if let Some(shown) = server.shown() {
                self.fields.record(event, node, shown);
            }
            if let Some(key) = server.last_step().and_then(|step| step.answer.unknown_key.as_ref()) {
                self.name_unknown_key(at_us, node, key);
            }
            self.name_missing_commit(at_us, node, server.raft());
            if let Some(failure) = server.failure() {
                let (kind, key) = (failure.kind(), failure.reason.key);
                let input = server.last_step().map(|step| step.input.json(&world.deployment().design)).unwrap_or_default();
                self.halts.push(Rc::new(Halt {
                    at_us,
                    node,
                    kind,
                    key,
                    message: failure.message.clone(),
                    line: failure.line,
                    input,
                }));
            }
        }
        if event.kind == EventKind::Delivered
            && world.deployment().is_recorded()
            && let Some(sent) = self.link(event.item).ok().and_then(|link| self.links[link].1.get_mut(event.item.n() as usize))
        {
            sent.delivery = Some(event.id);
        }
        self.record_final_reads(event, world, checks);
        if checks.violation_count() > 0 {
            self.decisive.get_or_insert((event.id, event.item));
        }
        if self.absence.is_none()
            && let Some(missing) = checks.missing()
        {
            let design = &world.deployment().design;
            let receivers = missing.nodes.iter().copied().chain((design.servers..design.first_client()).map(NodeId));
            let losses = receivers.filter_map(|node| self.last_loss(missing.value, node, design.first_client())).collect();
            self.absence = Some(Rc::new(Absence { value: missing.value, nodes: missing.nodes.to_vec(), losses }));
        }
    }

    fn name_unknown_key(&mut self, at_us: u64, node: NodeId, key: &Rc<str>) {
        if self.unknown_keys.len() == UNKNOWN_KEYS_MAX || self.unknown_keys.contains(key) {
            return;
        }
        self.unknown_keys.push(key.clone());
        let text = format!("The lab ignores the unknown key {key} in this server's answer.").into();
        self.log.push(Printed { at_us, node, text, line: None });
    }

    /// Says once that a shown log is not checked.
    fn name_missing_commit(&mut self, at_us: u64, node: NodeId, state: &RaftState) {
        if self.has_named_missing_commit || state.is_comparable || state.last_change.is_none() || state.log.last_index() == 0 {
            return;
        }
        self.has_named_missing_commit = true;
        let text =
            "This server shows a log, but no number in the field `commit`. The lab compares only committed entries.".into();
        self.log.push(Printed { at_us, node, text, line: None });
    }

    fn record_final_reads(&mut self, event: &Event, world: &World<Own>, checks: &Checks) {
        let Some(Node::Client(client)) = event.node().map(|node| world.core(node)) else { return };
        if event.fires(Timer::FinalReads) {
            self.final_reads_us.get_or_insert(event.at_us);
            if !checks.has_diverged() {
                self.final_reads = FinalReads::begin(event, &world.deployment().design);
            }
        }
        let reply = (event.kind == EventKind::Delivered).then(|| Some(self.sent(event.item)?.message.clone())).flatten();
        self.final_reads.follow(event, client, reply.as_ref());
    }

    fn record_sends(&mut self, world: &World<Own>) {
        for &slot in world.launched() {
            let Some(flight) = world.kernel().flight(slot) else { continue };
            let link = self.link(flight.id).unwrap_or_else(|at| {
                self.links.insert(at, (link_of(flight.id), SentList::default()));
                at
            });
            let sent = &mut self.links[link].1;
            if let Some(message) = world.payload(slot).filter(|_| sent.count() == flight.id.n() as usize) {
                sent.push(Sent { at_us: flight.sent_us, message: message.clone(), cause: flight.cause, delivery: None });
            }
            if world.deployment().design.policy.has_file {
                sent.pack();
            }
        }
    }

    /// The position of a message's link.
    fn link(&self, id: EventId) -> Result<usize, usize> {
        self.links.binary_search_by_key(&link_of(id), |(place, _)| *place)
    }

    /// The last lost message from a server or service to a node that held a value.
    fn last_loss(&self, value: i64, to: NodeId, first_client: u16) -> Option<Lost> {
        let leads_there = |link: Place| link.to() == to && link.node().0 < first_client;
        let holds = |sent: &&Sent| excerpt::holds(&sent.message, value);
        let mut losses = self.losses_since(0).filter(|lost| leads_there(lost.id.place()));
        let (lost, sent) = losses.find_map(|lost| Some((lost, self.sent(lost.id).filter(holds)?)))?;
        let all = self.links.iter().filter(|(link, _)| leads_there(*link)).flat_map(|(_, list)| since(list, sent.at_us));
        Some(Lost { is_final: all.filter(holds).count() == 1, ..lost })
    }

    /// The message with this id, whatever has happened to it.
    pub(crate) fn sent(&self, id: EventId) -> Option<&Sent> {
        self.links[self.link(id.some()?).ok()?].1.get(id.n() as usize)
    }

    /// The receivers of an event's messages, each with the first one that it got.
    pub(crate) fn sent_by(&self, event: EventId) -> impl Iterator<Item = (NodeId, &Sent)> {
        let links = self.links.iter().filter(move |(link, _)| link.node() == event.place().node());
        links.filter_map(move |(link, sent)| Some((link.to(), first_sent_by(sent, event)?)))
    }

    /// The messages of a link that were sent before a time, newest first.
    pub(super) fn sent_before(&self, from: NodeId, to: NodeId, at_us: u64) -> impl Iterator<Item = &Sent> {
        let link = self.link(EventId::new(Place::of_link(PlaceKind::Link, from, to), 0)).map(|link| &self.links[link].1);
        link.into_iter().flat_map(move |sent| sent.newest_first(sent.count_while(|sent| sent.at_us < at_us)))
    }

    /// The line of the code that has sent the most messages.
    pub(super) fn busiest_line(&self) -> Option<u32> {
        let mut counts = LiteMap::<u32, u64>::default();
        let lines = self.links.iter().flat_map(|(_, list)| since(list, 0)).filter_map(|sent| sent.message.line());
        lines.for_each(|line| *counts.entry(line).or_default() += 1);
        counts.iter().max_by_key(|(_, count)| **count).map(|(line, _)| *line)
    }

    /// The losses from a time onward, newest first.
    pub(crate) fn losses_since(&self, from_us: u64) -> impl Iterator<Item = Lost> {
        (0..self.losses.len()).rev().map(|n| self.losses[n]).take_while(move |lost| lost.at_us >= from_us)
    }

    pub(crate) fn absence(&self) -> Option<&Absence> {
        self.absence.as_deref()
    }

    /// An estimate of the bytes that a clone does not share.
    pub(super) fn memory_bytes(&self) -> usize {
        self.links.iter().map(|(_, sent)| sent.memory_bytes()).sum()
    }
}

/// The messages of a link are in the order of their sender's events.
fn first_sent_by(sent: &SentList, event: EventId) -> Option<&Sent> {
    sent.get(sent.count_while(|sent| sent.cause < event)).filter(|sent| sent.cause == event)
}

/// The messages of a link from a time onward, newest first.
fn since(list: &SentList, from_us: u64) -> impl Iterator<Item = &Sent> {
    list.newest_first(list.count()).take_while(move |sent| sent.at_us >= from_us)
}

/// The link under which a message is recorded. A duplicate that the network made has the link and the number of its original.
fn link_of(message: EventId) -> Place {
    let place = message.place();
    if place.kind() == PlaceKind::Copy { Place::of_link(PlaceKind::Link, place.node(), place.to()) } else { place }
}
