//! The story of each ballot of the single mode, for the table of ballots. No verdict depends on it.
//!
//! A message belongs to the attempt in whose step it was sent. Its ballot would not tell, since broken rules use a ballot twice.

use crate::checks::AnyPaxos;
use crate::core::message::Kind;
use crate::core::node::{Node, NodeKind};
use crate::core::output::Observation;
use crate::core::proposer::Phase;
use crate::core::value::{Ballot, Value, Vote};
use netsplit_base::{Chunked, EventId, NodeId};
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};

/// One proposer's use of a ballot. Its votes are in the [`Round`](crate::checks::votes::Round) with the same
/// ballot and value.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    pub(crate) ballot: Ballot,
    pub(crate) proposer: NodeId,
    pub(crate) began_us: u64,
    /// The time in microseconds at which the proposer learned a value, gave up or crashed.
    pub(crate) ended_us: Option<u64>,
    /// The promises that acceptors have made, including repeated ones.
    promises: Vec<Promise>,
    /// The promises that the proposer has counted.
    pub(crate) counted: Vec<Promise>,
    pub(crate) proposal: Option<Value>,
    /// The acceptor whose reported vote the proposer adopted.
    pub(crate) forced_by: Option<NodeId>,
    /// The acceptors that voted, each with the highest ballot that it had promised by then. Only broken rules let that be a higher one.
    pub(crate) voted_under: Vec<(NodeId, Ballot)>,
    /// Whether the proposer learned a value while this was its latest attempt.
    pub(crate) has_learned: bool,
    /// The kinds of the lost messages, each with the acceptor that sent it or was to receive it.
    pub(crate) lost: Vec<(NodeId, Kind)>,
    /// The events that sent its messages.
    steps: Vec<EventId>,
}

/// An acceptor's answer to a Prepare.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Promise {
    pub(crate) acceptor: NodeId,
    pub(crate) reported: Option<Vote>,
    /// The event at which it was on disk and left the acceptor.
    sent_by: Option<EventId>,
}

impl Attempt {
    /// An acceptor's promise: the one that the proposer has counted, or else the first one on its disk.
    pub(crate) fn promise(&self, acceptor: NodeId) -> Option<Promise> {
        let saved = self.promises.iter().filter(|promise| promise.sent_by.is_some());
        self.counted.iter().chain(saved).find(|promise| promise.acceptor == acceptor).copied()
    }

    fn has_failed(&self, quorum: usize) -> bool {
        self.ended_us.is_some() && !self.has_learned && self.voted_under.len() < quorum
    }
}

/// All attempts.
#[derive(Clone, Debug)]
pub(crate) struct Ballots {
    /// In the order in which they began.
    pub(crate) attempts: Chunked<Attempt, 16>,
    /// The proposers that are in the middle of an attempt.
    busy: Vec<NodeId>,
    /// The number of votes that a proposer waits for.
    pub(crate) quorum: usize,
    /// The number of attempts that have ended without a quorum of votes or a learned value.
    pub(crate) failed: u64,
}

impl Ballots {
    pub(crate) fn new(quorum: usize) -> Ballots {
        Ballots { attempts: Chunked::new(), busy: Vec::new(), quorum, failed: 0 }
    }

    /// Records a node's step.
    pub(crate) fn step(&mut self, node: NodeId, event: &Event, core: &Node) {
        for observation in &core.observed {
            self.record(node, *observation, event);
        }
        let NodeKind::Proposer(proposer) = &core.kind else { return };
        // The Prepares leave when the ballot is on disk.
        if event.kind == EventKind::Persisted
            && let Some(attempt) = self.cause_of(node, event)
        {
            attempt.steps.push(event.id);
        }
        if matches!(proposer.phase, Phase::Idle | Phase::BackingOff) {
            self.end(node, event.at_us);
        }
    }

    /// Records that an acceptor's promise or vote is on its disk, so that its reply leaves with this event.
    pub(crate) fn save(&mut self, acceptor: NodeId, saved: Observation, highest: Ballot, event: EventId) -> Option<()> {
        let attempt = match saved {
            Observation::Promised { ballot, .. } => {
                let waits = |promise: &Promise| promise.acceptor == acceptor && promise.sent_by.is_none();
                let attempt = self.latest(|attempt| attempt.ballot == ballot && attempt.promises.iter().any(waits))?;
                attempt.promises.iter_mut().rfind(|promise| waits(promise))?.sent_by = Some(event);
                attempt
            }
            Observation::Voted { ballot, proposal } => {
                let is_meant = |attempt: &Attempt| (attempt.ballot, attempt.proposal) == (ballot, Some(proposal.value));
                self.decide(is_meant, |attempt| attempt.voted_under.push((acceptor, highest)))?
            }
            _ => return None,
        };
        attempt.steps.push(event);
        Some(())
    }

    /// Ends the attempt of a proposer that is down. Adds a lost message of either phase to the attempt that caused it, so that
    /// the table of ballots can show why a promise or a vote is missing.
    pub(crate) fn note_fault(&mut self, event: &Event, world: &World<impl AnyPaxos>) {
        if let Some(node) = event.node().filter(|node| !matches!(world.process(*node), Process::Running | Process::Paused)) {
            self.end(node, event.at_us);
        }
        if event.kind != EventKind::Lost {
            return;
        }
        let Some(kind) = Kind::of(event.sub) else { return };
        let link = event.item.place();
        let (proposer, acceptor) = match kind {
            Kind::Prepare | Kind::Accept => (link.node(), link.to()),
            Kind::Promise | Kind::Accepted => (link.to(), link.node()),
        };
        if let Some(attempt) = self.cause_of(proposer, event) {
            attempt.lost.push((acceptor, kind));
        }
    }

    fn record(&mut self, node: NodeId, observation: Observation, event: &Event) -> Option<()> {
        match observation {
            Observation::Began { ballot } => self.begin(node, ballot, event),
            Observation::Promised { vote, .. } => {
                self.cause_of(event.peer, event)?.promises.push(Promise { acceptor: node, reported: vote, sent_by: None });
            }
            Observation::Counted => {
                let promise =
                    *self.cause_of(node, event)?.promises.iter().find(|promise| promise.sent_by == Some(event.cause))?;
                self.latest_of(node)?.counted.push(promise);
            }
            Observation::Proposed { proposal, forced_by, .. } => {
                let attempt = self.latest_of(node)?;
                (attempt.proposal, attempt.forced_by) = (Some(proposal.value), forced_by);
                attempt.steps.push(event.id);
            }
            Observation::Learned(_) => _ = self.decide(|attempt| attempt.proposer == node, |attempt| attempt.has_learned = true),
            Observation::Voted { .. } | Observation::Executed(_) => {}
        }
        Some(())
    }

    fn begin(&mut self, proposer: NodeId, ballot: Ballot, event: &Event) {
        self.end(proposer, event.at_us);
        self.busy.push(proposer);
        self.attempts.push(Attempt {
            ballot,
            proposer,
            began_us: event.at_us,
            ended_us: None,
            promises: Vec::new(),
            counted: Vec::new(),
            proposal: None,
            forced_by: None,
            voted_under: Vec::new(),
            has_learned: false,
            lost: Vec::new(),
            steps: vec![event.id],
        });
    }

    fn end(&mut self, proposer: NodeId, at_us: u64) {
        let Some(at) = self.busy.iter().position(|busy| *busy == proposer) else { return };
        self.busy.swap_remove(at);
        self.decide(|attempt| attempt.proposer == proposer, |attempt| attempt.ended_us = Some(at_us));
    }

    /// Changes the latest attempt that fits in a way that may decide whether it has failed.
    fn decide(&mut self, fits: impl Fn(&Attempt) -> bool, change: impl FnOnce(&mut Attempt)) -> Option<&mut Attempt> {
        let at = (0..self.attempts.len()).rev().find(|at| fits(&self.attempts[*at]))?;
        let attempt = self.attempts.get_mut(at)?;
        self.failed -= u64::from(attempt.has_failed(self.quorum));
        change(attempt);
        self.failed += u64::from(attempt.has_failed(self.quorum));
        Some(attempt)
    }

    /// The proposer's attempt that caused an event, such as the delivery or the loss of a message.
    fn cause_of(&mut self, proposer: NodeId, event: &Event) -> Option<&mut Attempt> {
        self.latest(|attempt| attempt.proposer == proposer && attempt.steps.contains(&event.cause))
    }

    fn latest_of(&mut self, proposer: NodeId) -> Option<&mut Attempt> {
        self.latest(|attempt| attempt.proposer == proposer)
    }

    fn latest(&mut self, fits: impl Fn(&Attempt) -> bool) -> Option<&mut Attempt> {
        let at = (0..self.attempts.len()).rev().find(|at| fits(&self.attempts[*at]))?;
        self.attempts.get_mut(at)
    }
}
