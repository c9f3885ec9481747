//! The checks of votes: a leader has those of a majority, and no server takes one back.
//!
//! Code may change its memory first and save just before it replies. So a restart must keep only a vote that was *sent*, and the
//! term of a leader. The messages are the code's own, so a vote counts as sent only with a message that can hardly be another:
//! the reply to the request, or a message to the candidate in the step of the vote or at the end of its save.
//! It also counts as sent once a leader has needed it.

use super::failure::{Failure, Moment, Phrase};
use super::observed::{Change, Observed};
use super::{Inspection, PropertyId, notes, rule};
use crate::core::given::Given;
use crate::core::message::Message;
use crate::core::raw::Members;
use crate::core::server::Server;
use netsplit_base::{Chunked, NodeId, Note, encode_fields};
use netsplit_contract::violation::FirstViolation;
use netsplit_raft::checks::monotonic_term;
use netsplit_raft::checks::server_change::Digest;
use netsplit_raft::core::HardState;
use netsplit_sim::trace::{Event, EventKind};
use std::rc::Rc;

/// The votes of one server.
#[derive(Clone, Default)]
pub(super) struct Votes {
    /// The votes that it has shown, oldest first.
    cast: Chunked<Vote, 16>,
    /// The last vote, until it is sent.
    unsent: Option<Unsent>,
    /// The term and vote that a restart must keep.
    promise: Option<Vote>,
}

encode_fields!(Votes { cast, unsent => unsent.is_some(), promise });

#[derive(Clone, Copy)]
pub(super) struct Vote {
    pub(super) hard: HardState,
    /// The step that sent it, or else the one that showed it.
    pub(super) moment: Moment,
    pub(super) shown_us: u64,
}

encode_fields!(Vote { hard, shown_us; skip moment });

#[derive(Clone)]
struct Unsent {
    /// The `msg_id` of the candidate's request, as JSON.
    request: Option<Rc<str>>,
    /// The number of the write that can hold the vote: the last one of the vote's step, or else the next one.
    write: u32,
}

impl Votes {
    pub(super) fn restart(&mut self, has_lost_disk: bool) {
        self.unsent = None;
        self.promise.take_if(|_| has_lost_disk);
    }

    /// The latest vote for a candidate, in a term up to this one.
    pub(super) fn latest_for(&self, candidate: NodeId, term: u64) -> Option<Vote> {
        let mut votes = (0..self.cast.len()).rev().map(|n| self.cast[n]);
        votes.find(|vote| vote.hard.voted_for == Some(candidate) && vote.hard.term <= term)
    }

    /// The step of the vote for a candidate in exactly this term.
    pub(super) fn cast_for(&self, candidate: NodeId, term: u64) -> Option<Moment> {
        self.latest_for(candidate, term).filter(|vote| vote.hard.term == term).map(|vote| vote.moment)
    }

    pub(super) fn has_voted_in(&self, term: u64) -> bool {
        self.cast.iter().any(|vote| vote.hard.term == term)
    }

    /// The last vote that was sent, if it is of this term.
    pub(super) fn promised(&self, term: u64) -> Option<Vote> {
        self.promise.filter(|vote| vote.hard.term == term)
    }

    /// Makes the last vote a promise if a step sends it.
    pub(super) fn follow_sends(&mut self, event: &Event, server: &Server) {
        let (Some(unsent), Some(step)) = (&self.unsent, server.last_step()) else { return };
        let Some(vote) = self.cast.get_mut(self.cast.len() - 1) else { return };
        let is_first = vote.moment.event == event.id;
        let is_saved = event.kind == EventKind::Persisted && event.item.n() >= unsent.write;
        let tells = |message: &Message| match (Members::of(message.text()).and_then(|it| it.get("in_reply_to")), &unsent.request)
        {
            (Some(id), Some(request)) => *id == **request && (is_first || event.kind != EventKind::Delivered),
            _ => is_first || is_saved,
        };
        if let Some((_, message)) = step.answer.sends.iter().find(|(to, it)| Some(*to) == vote.hard.voted_for && tells(it)) {
            vote.moment = Moment { at_us: event.at_us, event: event.id, line: message.line(), ..vote.moment };
            (self.promise, self.unsent) = (Some(*vote), None);
        }
    }
}

pub(super) fn check(inspection: &mut Inspection<'_, '_>, servers: &mut [Observed], change: &Change, server: &Server) {
    let (moment, after) = (change.moment, hard(change.after));
    let is_after_election = is_from_leader(inspection.step.event, servers, change);
    let votes = &mut servers[moment.node.index()].votes;
    check_monotonic(inspection, votes, change);
    if change.before.map(hard) != Some(after) {
        votes.unsent = None;
        if after.voted_for.is_some() && (change.before.is_some() || votes.cast.last().is_none_or(|last| last.hard != after)) {
            votes.cast.push(Vote { hard: after, moment, shown_us: moment.at_us });
            let saves = server.last_step().is_some_and(|step| !step.answer.saves.is_empty());
            let write = inspection.step.world.hosts()[moment.node.index()].disk.next_write().saturating_sub(saves.into());
            let request = request_id(server).filter(|_| moment.sender() == after.voted_for).map(Rc::from);
            let is_granted = change.before.is_some() && after.voted_for != Some(moment.node) && !is_after_election;
            votes.unsent = is_granted.then_some(Unsent { request, write });
        }
    }
    if change.is_elected() {
        votes.promise = Some(Vote { hard: after, moment, shown_us: moment.at_us });
        check_majority(inspection, servers, change);
    }
}

/// Whether a step handled a message that the term's leader sent after its election. A vote that is noted then promises nothing.
fn is_from_leader(event: &Event, servers: &[Observed], change: &Change) -> bool {
    let Some(sender) = change.moment.sender().and_then(|sender| servers.get(sender.index())) else { return false };
    let Some(elected) = sender.elected else { return false };
    sender.led_term == change.after.term && event.cause.place() == elected.event.place() && event.cause.n() >= elected.event.n()
}

fn hard(state: Digest) -> HardState {
    HardState { term: state.term, voted_for: state.voted_for }
}

/// The `msg_id` of the message that a server has just handled.
pub(super) fn request_id(server: &Server) -> Option<&str> {
    let Given::Message(_, message) = &server.last_step()?.input.given else { return None };
    Members::of(message.text())?.get("msg_id")
}

fn check_monotonic(inspection: &mut Inspection<'_, '_>, votes: &Votes, change: &Change) {
    let (node, after, mut violation) = (change.moment.node, hard(change.after), FirstViolation::default());
    let Some(before) = change.before.map(hard).or(votes.promise.map(|promise| promise.hard)) else { return };
    monotonic_term::check(&mut violation, inspection.step.event, node, before, after, &[]);
    let Some((note, evidence)) = violation.get() else { return };
    let earlier =
        if change.before.is_some() { votes.cast.last().filter(|vote| vote.hard == before) } else { votes.promise.as_ref() };
    let candidate = before.voted_for.unwrap_or(node);
    let (title, first) = match change.before {
        _ if candidate != node => ("vote-lost", "voted"),
        Some(_) => ("vote-lost.itself", "voted.itself"),
        None => ("vote-lost.itself", "elected"),
    };
    let title = if after.term < before.term { "term-lost" } else { title };
    let then = match (change.before, after.term < before.term, after.voted_for) {
        (None, true, _) => Phrase::new("restarted.term").n(after.term),
        (None, false, _) => Phrase::new("restarted.vote"),
        (_, true, _) => Phrase::new("lowered").n(after.term),
        (_, false, None) => Phrase::new("cleared"),
        (_, false, Some(other)) => Phrase::new("voted.again").other(other),
    };
    let phrase = |key| Phrase::new(key).other(candidate).n(before.term);
    let failure = Failure::of(node).titled(phrase(title)).step(phrase(first), earlier.map(|vote| vote.moment));
    let [who, first_choice] = [node, candidate].map(|it| u64::from(it.0));
    let note = match after.voted_for {
        _ if after.term < before.term => *note,
        Some(other) => Note::new(&notes::VOTE_CHANGED, [who, before.term, first_choice, other.0.into()]),
        None if candidate == node => Note::new(&notes::OWN_VOTE_FORGOTTEN, [who, before.term]),
        None => Note::new(&notes::VOTE_FORGOTTEN, [who, before.term, first_choice]),
    };
    let rule = match change.before {
        None => rule::RESTORE.or(rule::SAVE_VOTE),
        Some(_) if after.term < before.term || after.voted_for.is_none() => rule::TERMS,
        Some(_) if after.voted_for == Some(node) => rule::CAMPAIGN,
        Some(_) => rule::VOTE,
    };
    inspection.fail(PropertyId::MonotonicTerm, note, &evidence.nodes, failure.rule(rule).step(then, change.moment));
}

/// A leader has its own vote, unless it shows one for another server.
fn check_majority(inspection: &mut Inspection<'_, '_>, servers: &mut [Observed], change: &Change) {
    let (leader, term) = (change.moment.node, change.after.term);
    let has_voted = |n: &usize| match *n == leader.index() {
        true => change.after.voted_for.is_none_or(|vote| vote == leader),
        false => servers[*n].votes.cast_for(leader, term).is_some(),
    };
    let [votes, all] = [(0..servers.len()).filter(has_voted).count(), servers.len()].map(|count| count as u64);
    if votes == all / 2 + 1 {
        let needed = HardState { term, voted_for: Some(leader) };
        for voter in servers.iter_mut().filter(|voter| voter.state.map(hard) == Some(needed)) {
            if voter.votes.unsent.take().is_some() {
                voter.votes.promise = voter.votes.cast.last().copied();
            }
        }
    }
    if 2 * votes > all {
        return;
    }
    let has_kept_role = change.before.is_some_and(|before| before.leads);
    let mut failure = Failure::of(leader)
        .rule(if has_kept_role { rule::TERMS } else { rule::COUNT_VOTES })
        .titled(Phrase::new("no-majority").n(term));
    let counted = change.moment.sender().and_then(|sender| servers.get(sender.index())?.votes.latest_for(leader, term));
    if let Some(vote) = counted.filter(|vote| vote.hard.term < term) {
        failure = failure.step(Phrase::new("voted.earlier").other(leader).n(vote.hard.term), vote.moment);
    }
    let note = Note::new(&notes::ELECTED_BY_MAJORITY_VIOLATED, [leader.0.into(), term, votes, all]);
    let failure = failure.step(Phrase::new("elected.votes").n(votes), change.moment);
    inspection.fail(PropertyId::ElectedByMajority, note, &[leader], failure);
}
