//! Feeds the checkers of the lab's own Raft with shown states, and finds the decisive steps of their violations.

use super::commits::{Commits, deletion, rule_of_commit};
use super::failure::{Failure, Phrase};
use super::observed::{Change, Observed, shared_prefix};
use super::{Inspection, PropertyId, rule};
use crate::core::shown_log::ShownLog;
use netsplit_base::{Encode, Encoder, Note};
use netsplit_contract::verdict::ViolationEvidence;
use netsplit_contract::violation::FirstViolation;
use netsplit_raft::checks::election_safety::ElectionSafety;
use netsplit_raft::checks::leader_append_only::LeaderAppendOnly;
use netsplit_raft::checks::leader_completeness::LeaderCompleteness;
use netsplit_raft::checks::log_matching::LogMatching;
use netsplit_raft::checks::notes::LEADER_COMPLETENESS_UNKNOWN_FAR;
use netsplit_raft::checks::server_change::{CheckedLog, ServerChange};
use netsplit_raft::checks::state_machine_safety::StateMachineSafety;

#[derive(Clone, Default)]
pub(super) struct Figure3 {
    election_safety: ElectionSafety,
    leader_append_only: LeaderAppendOnly,
    log_matching: LogMatching,
    leader_completeness: LeaderCompleteness<ChangedLog>,
    state_machine_safety: StateMachineSafety,
}

/// A log after a step, with the length of the prefix that the step has kept.
#[derive(Clone, Default)]
struct ChangedLog {
    log: ShownLog,
    kept: u64,
}

impl Encode for ChangedLog {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.prefix_hash(self.last_index()));
    }
}

impl CheckedLog for ChangedLog {
    fn last_index(&self) -> u64 {
        self.log.last_index()
    }

    fn prefix_hash(&self, index: u64) -> Option<u64> {
        self.log.prefix_hash(index)
    }

    fn terms_from(&self, first: u64) -> impl Iterator<Item = u64> {
        (first..).map_while(|index| Some(self.log.get(index)?.term))
    }

    fn first_changed(&self) -> Option<u64> {
        Some(self.kept + 1)
    }

    /// The kept entries were checked before, so a restart from a snapshot costs no more than the entries after it.
    fn first_index(&self) -> u64 {
        self.kept + 1
    }
}

impl Figure3 {
    pub(super) fn step(&mut self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], commits: &Commits, change: &Change) {
        let &Change { moment, before, after, kept, .. } = change;
        let log = &ChangedLog { log: servers[moment.node.index()].log.clone(), kept };
        let shown = ServerChange { event: inspection.step.event, node: moment.node, before, after, log, store: None };
        self.election_safety.step(&shown);
        self.leader_append_only.step(&shown);
        self.log_matching.step(&shown);
        self.leader_completeness.step(&shown);
        self.state_machine_safety.step(&shown, 0, || false);
        let violations: [(PropertyId, &FirstViolation, Tell); 5] = [
            (PropertyId::ElectionSafety, &self.election_safety.violation, two_leaders),
            (PropertyId::LeaderAppendOnly, &self.leader_append_only.violation, leader_deletes),
            (PropertyId::LogMatching, &self.log_matching.violation, logs_differ),
            (PropertyId::LeaderCompleteness, &self.leader_completeness.violation, leader_lacks),
            (PropertyId::StateMachineSafety, &self.state_machine_safety.violation, commits_differ),
        ];
        for (property, violation, tell) in violations {
            if let Some((note, evidence)) = violation.get().filter(|_| !inspection.has_failed(property)) {
                let index = evidence.indexes.first().copied().unwrap_or(0);
                inspection.fail(
                    property,
                    *note,
                    &evidence.nodes,
                    tell(&Case { servers, commits, change, note, evidence, index }),
                );
            }
        }
    }

    /// The reason why Leader Completeness is unknown.
    pub(super) fn open(&self) -> Option<Note> {
        self.leader_completeness.lost.then(|| Note::new(&LEADER_COMPLETENESS_UNKNOWN_FAR, []))
    }

    pub(super) fn encode_state(&self, to: &mut Encoder) {
        self.election_safety.encode_state(to);
        self.leader_append_only.encode_state(to);
        self.log_matching.encode_state(to);
        self.leader_completeness.encode_state(to);
        self.state_machine_safety.encode_state(to);
    }
}

/// A new violation, with the records that explain it.
struct Case<'a> {
    servers: &'a [Observed],
    commits: &'a Commits,
    change: &'a Change,
    note: &'a Note,
    evidence: &'a ViolationEvidence,
    /// The index of the evidence.
    index: u64,
}

type Tell = fn(&Case<'_>) -> Failure;

fn two_leaders(&Case { servers, change, evidence, .. }: &Case<'_>) -> Failure {
    let (first, elected) = (evidence.nodes[0], Phrase::new("elected").n(change.after.term));
    let earlier = servers[first.index()].elected.filter(|moment| moment.event == evidence.events[0]);
    let title = Phrase::new("two-leaders").other(first).n(change.after.term);
    Failure::of(change.moment.node).titled(title).rule(rule::COUNT_VOTES).step(elected, earlier).step(elected, change.moment)
}

fn leader_deletes(&Case { servers, change, index, .. }: &Case<'_>) -> Failure {
    let Change { moment, after, old_log, .. } = change;
    let failure = Failure::of(moment.node)
        .titled(Phrase::new("leader-deleted"))
        .rule(rule::LEADER_APPENDS)
        .about(index, old_log.get(index));
    failure
        .step(Phrase::new("elected").n(after.term), servers[moment.node.index()].elected)
        .step(deletion(servers, change, index), *moment)
}

fn logs_differ(&Case { servers, change, evidence, index, .. }: &Case<'_>) -> Failure {
    let (first, node) = (evidence.nodes[0], change.moment.node);
    let (theirs, log) = (&servers[first.index()], &servers[node.index()].log);
    let Some(earlier) = theirs.appended(index).filter(|moment| first != node && moment.event == evidence.events[0]) else {
        return Failure::of(node)
            .rule(rule::CONFLICT)
            .about(index, log.get(index))
            .step(Phrase::new("appended.index").n(index), change.moment);
    };
    let differing = shared_prefix(&theirs.log, log) + 1;
    let key = if differing < index { "appended.after" } else { "appended.unlike" };
    let rule = if differing < index { rule::PREVIOUS_ENTRY } else { rule::SAME_ENTRY };
    Failure::of(node)
        .rule(rule.or(rule::CONFLICT))
        .titled(Phrase::new("logs-differ").other(first).n(differing))
        .about(differing, theirs.log.get(differing))
        .step(Phrase::new("appended.index").n(index), earlier)
        .step(Phrase::new(key).n(index), change.moment)
}

fn leader_lacks(&Case { servers, commits, change, note, evidence, index, .. }: &Case<'_>) -> Failure {
    let (leader, term) = (evidence.nodes[1], note.args[2]);
    let Some(commit) = commits.get(index) else { return Failure::of(leader) };
    // The vote that completed the majority comes first.
    let last = servers[leader.index()].elected.and_then(|elected| servers.get(elected.sender()?.index()));
    let mut holders = last.into_iter().chain(servers).filter(|server| server.log.has(index, &commit.entry));
    let vote = holders.find_map(|server| server.votes.cast_for(leader, term));
    // A vote from before the entry arrived is not at fault.
    let vote = vote.filter(|vote| servers[vote.node.index()].appended(index).is_some_and(|it| it.at_us <= vote.at_us));
    let rule = if commit.moment.event == change.moment.event { rule::MATCH.or(rule::LEADER_COMMITS) } else { rule::UP_TO_DATE };
    Failure::of(leader)
        .titled(Phrase::new("leader-lacks"))
        .rule(rule)
        .about(index, Some(&commit.entry))
        .step(Phrase::new("committed").n(commit.term), commit.moment)
        .step(Phrase::new("voted.holding").other(leader), vote)
        .step(Phrase::new("elected").n(term), servers[leader.index()].elected.filter(|_| vote.is_none()))
}

fn commits_differ(&Case { commits, change, index, .. }: &Case<'_>) -> Failure {
    let (failure, last) =
        (Failure::of(change.moment.node).rule(rule_of_commit(change)), Phrase::new("committed.another").n(index));
    let Some(commit) = commits.get(index) else { return failure.step(last, change.moment) };
    let failure = failure.titled(Phrase::new("commits-differ")).about(index, Some(&commit.entry));
    failure.step(Phrase::new("committed").n(commit.term), commit.moment).step(last, change.moment)
}
