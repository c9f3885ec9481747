//! The live checks. They see each ballot from outside, so they know that a value is chosen before any node does.
//!
//! A promise or a vote counts from the moment at which its reply may leave: when the acceptor's writes up to that step are on disk.

#[allow(unreachable_pub)]
pub(crate) mod notes;
mod prefixes;
mod progress;
mod promises;
mod requested;
#[cfg(test)]
mod tests;
pub(crate) mod votes;

use self::prefixes::Prefixes;
use self::progress::{Conditions, Progress, Returned};
use self::promises::Promises;
use self::requested::Requested;
use self::votes::Votes;
use super::core::config::Config;
use super::core::message::Response;
use super::core::node::Node;
use super::core::output::Observation;
use super::core::value::{DECREE, Proposal, Value};
use crate::core;
use crate::journal::ballots::Ballots;
use crate::journal::states::Journal;
use netsplit_base::{Encoder, EventId, NodeId, Note, NoteKind};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{Judged, properties};
use netsplit_node::Outcome;
use netsplit_replicated::quorum::majority;
use netsplit_sim::trace::{Boot, Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::sync::Arc;

// The events that the checks judge.
const PROPOSALS: Judged = Judged::Notes(&[
    &core::notes::PROPOSES_OWN,
    &core::notes::VOTES,
    &core::notes::VOTES_IN_SLOT,
    &core::notes::VOTES_IN_SLOTS,
    &core::notes::PROPOSES_AGAIN,
    &core::notes::PROPOSES_COMMAND,
]);
const PROMISES: Judged =
    Judged::Notes(&[&core::notes::PROMISES, &core::notes::PROMISES_AND_REPORTS, &core::notes::PROMISES_AND_REPORTS_SLOTS]);

properties! {
    "paxos";
    Agreement, "agreement", AGREEMENT_HOLDS, AGREEMENT_UNKNOWN, PROPOSALS;
    Validity, "validity", VALIDITY_HOLDS, VALIDITY_UNKNOWN, PROPOSALS;
    OneValue, "one-value-per-ballot", ONE_VALUE_HOLDS, ONE_VALUE_UNKNOWN, PROPOSALS;
    SafeVotes, "safe-votes", SAFE_VOTES_HOLDS, SAFE_VOTES_UNKNOWN, PROPOSALS;
    PromisesKept, "promises-kept", PROMISES_KEPT_HOLDS, PROMISES_KEPT_UNKNOWN, PROMISES;
    EqualPrefixes, "equal-prefixes", EQUAL_PREFIXES_HOLDS, EQUAL_PREFIXES_UNKNOWN, Judged::Notes(&[&core::notes::EXECUTES]);
    Progress, "paxos-progress", PROGRESS_HOLDS, PROGRESS_UNKNOWN, Judged::Requests;
}

/// A deployment of this system's nodes.
pub(crate) trait AnyPaxos: Deployment<Node = Node> {}

impl<D: Deployment<Node = Node>> AnyPaxos for D {}

/// All checks of a run.
#[derive(Clone, Debug)]
pub struct Checks {
    config: Arc<Config>,
    events_seen: EventsSeen,
    /// The number of completed operations that the checks have already seen.
    returns: usize,
    requested: Requested,
    pub(crate) promises: Promises,
    pub(crate) votes: Votes,
    pub(crate) ballots: Ballots,
    pub(crate) journal: Journal,
    prefixes: Prefixes,
    progress: Progress,
    violations: Violations,
}

/// The event that is being checked, and the place for its violations.
struct ViolationSink<'a> {
    event: &'a Event,
    node: NodeId,
    is_single: bool,
    violations: &'a mut Violations,
}

impl ViolationSink<'_> {
    /// A note whose first argument is the event's time.
    fn note<const K: usize>(&self, kind: &'static NoteKind, rest: [u64; K]) -> Note {
        if netsplit_base::SELF_CHECKS {
            assert_eq!(K + 1, kind.args.len(), "{}", kind.key);
        }
        let mut args = [0; Note::MAX_ARGS];
        args[0] = self.event.at_us;
        args[1..=K].copy_from_slice(&rest);
        Note { kind, args }
    }

    fn report(&mut self, property: PropertyId, note: Note, earlier: &[EventId]) {
        self.violations.at(property, self.event, note, earlier, &[self.node]);
    }
}

/// The size of a quorum as the settings define it, whatever the nodes believe.
fn quorum(setting: u16, config: &Config) -> usize {
    if setting == 0 { majority(config.acceptors) } else { setting.into() }
}

impl Checks {
    pub(crate) fn new(config: Arc<Config>) -> Checks {
        Checks {
            events_seen: EventsSeen::default(),
            returns: 0,
            requested: Requested::default(),
            promises: Promises::new(config.acceptors),
            votes: Votes::new(quorum(config.settings.accept_quorum, &config)),
            ballots: Ballots::new(config.accept_quorum()),
            journal: Journal::default(),
            prefixes: Prefixes::new(config.acceptors),
            progress: Progress::default(),
            violations: Violations::default(),
            config,
        }
    }

    /// Checks a step of a node, and returns whether the node started a ballot.
    fn node_step(&mut self, node: NodeId, event: &Event, world: &World<impl AnyPaxos>) -> bool {
        let Checks { promises, votes, ballots, journal, prefixes, requested, violations, .. } = self;
        let (host, is_single) = (&world.hosts()[node.index()], self.config.is_single());
        let sink = &mut ViolationSink { event, node, is_single, violations };
        if let Some(acceptor) = host.core.acceptor().filter(|_| event.kind == EventKind::Started) {
            let is_wiped = event.boot() == Some(Boot::EmptyDisk);
            let (_, damaged, _) = host.disk.counts();
            promises.restart(acceptor, is_wiped || damaged > 0, sink);
            if acceptor.is_voter {
                votes.check_kept(acceptor, sink);
            }
            prefixes.restart(node);
        }
        if is_single {
            ballots.step(node, event, &host.core);
            journal.step(node, event, &host.core, ballots.attempts.len());
        }
        let is_saved =
            |observation: &&Observation| matches!(observation, Observation::Promised { .. } | Observation::Voted { .. });
        for observation in host.core.observed.iter().filter(is_saved) {
            promises.push(*observation, host.disk.next_write(), sink);
        }
        while let Some(saved) = promises.pop_saved(node, host.disk.first_pending(), event.id) {
            if let Observation::Voted { ballot, proposal } = saved
                && votes.vote(ballot, proposal, promises, sink)
                && !requested.contains(proposal.value)
            {
                sink.report(PropertyId::Validity, sink.note(&notes::NOT_REQUESTED, [ballot]), &[]);
            }
            if is_single {
                ballots.save(node, saved, promises.highest(node), event.id);
            }
        }
        let mut began = false;
        for observation in host.core.observed.iter().filter(|observation| !is_saved(observation)) {
            match *observation {
                Observation::Began { .. } => began = true,
                Observation::Proposed { ballot, proposal, .. } => votes.propose(ballot, proposal, promises, sink),
                Observation::Learned(proposal) => votes.check_learned(proposal, sink),
                Observation::Executed(proposal) => prefixes.execute(proposal, sink),
                _ => {}
            }
        }
        began
    }

    /// Checks the results that this event returned.
    fn read_returns(&mut self, event: &Event, world: &World<impl AnyPaxos>) -> Returned {
        let (operations, returns) = (world.history().operations(), world.history().returns());
        let mut returned = if self.returns < returns.len() { Returned::WithoutSuccess } else { Returned::Nothing };
        for operation in (self.returns..returns.len()).map(|n| &operations[returns[n] as usize]) {
            let Some((.., Outcome::Ok(response))) = &operation.returned else { continue };
            returned = Returned::Success;
            if let Response::Chosen(word) = *response {
                let sink =
                    &mut ViolationSink { event, node: operation.op.client, is_single: true, violations: &mut self.violations };
                self.votes.check_learned(Proposal { slot: DECREE, value: Value::Word(word) }, sink);
            }
        }
        self.returns = returns.len();
        returned
    }
}

impl<D: AnyPaxos> Checker<D> for Checks {
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        if let Some(operation) = world.history().operations().last().filter(|_| event.kind == EventKind::Invoked) {
            self.requested.add(operation.op, operation.request);
        }
        if self.config.is_single() {
            self.ballots.note_fault(event, world);
        }
        // A node whose write fails exits without a step.
        let node = event.node().filter(|_| event.kind.is_step() && event.kind != EventKind::WriteFailed);
        let began = node.is_some_and(|node| self.node_step(node, event, world));
        let returned = self.read_returns(event, world);
        let conditions = Conditions { config: &self.config, promises: &self.promises, world };
        if let Some(note) = self.progress.step(event, began, returned, &conditions) {
            self.violations.at(PropertyId::Progress, event, note, &[], &[]);
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let verdicts = self.violations.verdicts(&TABLE, self.events_seen.unchecked(world));
        let verdicts = verdicts.filter(|verdict| verdict.property != property::EqualPrefixes || !self.config.is_single());
        let is_progress = |verdict: &Verdict| verdict.property == property::Progress;
        let why = self.progress.why_unknown(&Conditions { config: &self.config, promises: &self.promises, world });
        verdicts.map(|verdict| if is_progress(&verdict) { verdict.open_because(why) } else { verdict }).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, _: &World<D>, to: &mut Encoder) {
        self.violations.encode(to);
        to.put(&(&self.requested, &self.promises, &self.votes, &self.prefixes));
    }
}
