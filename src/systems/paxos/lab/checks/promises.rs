//! The check that acceptors keep their promises, also across restarts. A vote counts as a promise of its ballot.

use super::{PropertyId, ViolationSink, notes};
use crate::core::acceptor::Acceptor;
use crate::core::output::Observation;
use crate::core::value::{Ballot, Proposal};
use netsplit_base::encode::{list, per_node};
use netsplit_base::{EventId, NodeId, encode_fields};
use std::collections::VecDeque;

/// The checker's own record of each acceptor. The loss of a disk does not change it.
#[derive(Clone, Debug)]
pub(crate) struct Promises(Vec<Record>);

encode_fields!(Promises(records => per_node(records)));

#[derive(Clone, Debug)]
struct Record {
    highest: Ballot,
    /// Whether the acceptor has ever started with an empty or damaged disk.
    has_lost_records: bool,
    /// The event at which `highest` began to count.
    since: EventId,
    /// Promises and votes that do not count yet, each with the number of writes that must be complete.
    unsaved: VecDeque<(u32, Observation)>,
}

encode_fields!(Record { highest, has_lost_records, unsaved => list(unsaved.iter().map(|(_, unsaved)| parts(unsaved))); skip since });

/// The ballot of a promise or a vote, and the proposal of a vote.
fn parts(observation: &Observation) -> (Ballot, Option<Proposal>) {
    match *observation {
        Observation::Voted { ballot, proposal } => (ballot, Some(proposal)),
        Observation::Promised { ballot, .. } => (ballot, None),
        _ => (0, None),
    }
}

impl Promises {
    pub(super) fn new(acceptors: u16) -> Promises {
        Promises(vec![
            Record { highest: 0, has_lost_records: false, since: EventId::NONE, unsaved: VecDeque::new() };
            acceptors.into()
        ])
    }

    /// The highest ballot that an acceptor has promised or voted in.
    pub(crate) fn highest(&self, acceptor: NodeId) -> Ballot {
        self.0[acceptor.index()].highest
    }

    pub(super) fn has_lost_records(&self, acceptor: NodeId) -> bool {
        self.0[acceptor.index()].has_lost_records
    }

    /// The acceptors that may still vote in a ballot.
    pub(super) fn open_to(&self, ballot: Ballot) -> impl Iterator<Item = NodeId> + '_ {
        (0..).zip(&self.0).filter(move |(_, record)| record.highest <= ballot).map(|(node, _)| NodeId(node))
    }

    /// Checks a new promise or vote, which will count after this many writes.
    pub(super) fn push(&mut self, observation: Observation, writes: u32, sink: &mut ViolationSink<'_>) {
        let record = &mut self.0[sink.node.index()];
        let (ballot, _) = parts(&observation);
        if ballot < record.highest {
            let note = sink.note(&notes::PROMISE_BROKEN, [sink.node.0.into(), ballot, record.highest]);
            sink.report(PropertyId::PromisesKept, note, &[record.since]);
        }
        record.unsaved.push_back((writes, observation));
    }

    /// Takes a node's oldest promise or vote if it counts now that this many writes are complete.
    pub(super) fn pop_saved(&mut self, node: NodeId, writes: u32, event: EventId) -> Option<Observation> {
        let record = self.0.get_mut(node.index())?;
        let (_, observation) = record.unsaved.pop_front_if(|(needed, _)| *needed <= writes)?;
        let (ballot, _) = parts(&observation);
        if ballot > record.highest {
            (record.highest, record.since) = (ballot, event);
        }
        Some(observation)
    }

    /// Checks a restarted acceptor, and drops what its crash has undone. A write can survive a crash without ever completing.
    pub(super) fn restart(&mut self, acceptor: &Acceptor, has_lost_records: bool, sink: &mut ViolationSink<'_>) {
        let record = &mut self.0[sink.node.index()];
        record.has_lost_records |= has_lost_records;
        if acceptor.is_voter && acceptor.promised < record.highest {
            let note = sink.note(&notes::PROMISE_FORGOTTEN, [sink.node.0.into(), record.highest]);
            sink.report(PropertyId::PromisesKept, note, &[record.since]);
        }
        record.unsaved.retain_mut(|(writes, observation)| {
            *writes = 0;
            match parts(observation) {
                (ballot, Some(proposal)) => acceptor.votes.get(proposal.slot).is_some_and(|vote| vote.ballot >= ballot),
                (ballot, None) => acceptor.promised >= ballot,
            }
        });
    }
}
