//! The check `raft-rules`: a step that no correct Raft takes fails at once, even if it has done no damage yet.
//!
//! Code may show a change before its save or after it, and its messages have any form. So each check is silent wherever some
//! correct design could show the same states.

use super::commits::Commits;
use super::failure::{Failure, Moment, Phrase};
use super::observed::{Change, Observed};
use super::{Inspection, PropertyId, notes, rule};
use netsplit_base::time::MS;
use netsplit_base::{NodeId, Note};
use netsplit_sim::trace::{Event, EventKind};

/// The least time in which an election timer can run out: 150 ms, less one tick of code that counts ticks.
const TIMEOUT_US_MIN: u64 = 100 * MS;
/// The number of a leader's messages in a row among which one must be a heartbeat. Others may be late, or refuse a pre-vote.
const IGNORED_MAX: u32 = 15;
/// The number of repeated timeouts, without any that differs, that chance cannot explain. Code that counts ticks may have only
/// three different ones.
const REPEATS_MAX: usize = 20;

/// A step in which a server's state has changed.
struct Transition<'a> {
    event: &'a Event,
    servers: &'a [Observed],
    commits: &'a Commits,
    change: &'a Change,
    node: NodeId,
    own: &'a Observed,
    has_fast_clock: bool,
}

/// A broken rule's sentence and story.
type Breach = (Note, Failure);

pub(super) fn check(inspection: &mut Inspection<'_, '_>, servers: &[Observed], commits: &Commits, change: &Change) {
    let node = change.moment.node;
    let has_fast_clock = inspection.step.world.kernel().node(node).is_some_and(|state| state.clock.rate_ppm() > 0);
    let transition =
        Transition { event: inspection.step.event, servers, commits, change, node, own: &servers[node.index()], has_fast_clock };
    if let Some((note, failure)) = transition.breach() {
        inspection.fail(PropertyId::RaftRules, note, &[node], failure);
    }
}

/// Follows every step, because a candidate that ignores its leader changes nothing.
pub(super) fn check_candidacy(inspection: &mut Inspection<'_, '_>, servers: &mut [Observed], moment: Moment) {
    let node = moment.node;
    let sender = moment.sender().and_then(|sender| Some((sender, servers.get(sender.index())?.state?)));
    let own = &mut servers[node.index()];
    if !own.is_candidate || own.receipt.is_saving || own.terms.last().is_some_and(|start| start.moment.event == moment.event) {
        own.ignored = 0;
        return;
    }
    let Some((leader, theirs)) = sender else { return };
    if !theirs.leads || own.state.is_none_or(|state| state.term != theirs.term) {
        return;
    }
    own.ignored += 1;
    if own.ignored == IGNORED_MAX {
        let note = Note::new(&notes::RULES_STAYS_CANDIDATE, [node.0.into(), leader.0.into(), theirs.term]);
        let failure = Failure::of(node).rule(rule::HEARTBEATS).step(Phrase::new("ignored").other(leader), moment);
        inspection.fail(PropertyId::RaftRules, note, &[node], failure);
    }
}

impl Transition<'_> {
    fn breach(&self) -> Option<Breach> {
        if self.change.before.is_none() {
            return self.starts_as_leader().or_else(|| self.loses_acknowledged_entry());
        }
        self.votes_unasked()
            .or_else(|| self.votes_for_rival())
            .or_else(|| self.votes_for_older_log())
            .or_else(|| self.campaigns_after_vote())
            .or_else(|| self.repeats_timeout())
            .or_else(|| self.follows_old_leader())
            .or_else(|| self.deletes_without_conflict())
            .or_else(|| self.deletes_at_election())
            .or_else(|| self.commits_old_term())
    }

    fn starts_as_leader(&self) -> Option<Breach> {
        if !self.change.after.leads || self.servers.len() == 1 {
            return None;
        }
        let note = Note::new(&notes::RULES_STARTS_LEADING, [self.node.0.into(), self.change.after.term]);
        Some((note, Failure::of(self.node).rule(rule::RESTORE).step(Phrase::new("restarted"), self.change.moment)))
    }

    fn loses_acknowledged_entry(&self) -> Option<Breach> {
        let index = self.change.kept + 1;
        let entry = self.change.old_log.get(index)?;
        if !self.own.receipt.is_given {
            return None;
        }
        let failure = Failure::of(self.node)
            .rule(rule::RESTORE.or(rule::FOLLOWER_SAVES))
            .about(index, Some(entry))
            .step(Phrase::new("appended"), self.change.old_appended(index))
            .step(Phrase::new("restarted.entry"), self.change.moment);
        Some((Note::new(&notes::RULES_ENTRY_LOST, [self.node.0.into(), index]), failure))
    }

    /// The other server for which this step has voted.
    fn new_vote(&self) -> Option<NodeId> {
        let before = self.change.before?;
        let after = self.change.after;
        if (before.term, before.voted_for) == (after.term, after.voted_for) || after.voted_for == Some(self.node) {
            return None;
        }
        after.voted_for
    }

    fn voted(&self, candidate: NodeId) -> Phrase {
        Phrase::new("voted").other(candidate).n(self.change.after.term)
    }

    /// The server has granted an old request, or has taken an old vote into a new term.
    fn votes_unasked(&self) -> Option<Breach> {
        let candidate = self.new_vote()?;
        let term = self.change.after.term;
        let theirs = &self.servers[candidate.index()];
        if theirs.campaign(candidate, term).is_some() || theirs.receipt.is_saving {
            return None;
        }
        let note = Note::new(&notes::RULES_VOTE_UNASKED, [self.node.0.into(), candidate.0.into(), term]);
        Some((note, Failure::of(self.node).rule(rule::TERMS.or(rule::VOTE)).step(self.voted(candidate), self.change.moment)))
    }

    fn votes_for_rival(&self) -> Option<Breach> {
        let rival = self.new_vote()?;
        let start = self.own.terms.last()?;
        if !start.is_candidate || !start.is_timeout || !self.own.is_candidate || self.change.moment.sender() != Some(rival) {
            return None;
        }
        let failure = Failure::of(self.node)
            .rule(rule::CAMPAIGN)
            .step(Phrase::new("campaigned").n(start.term), start.moment)
            .step(self.voted(rival), self.change.moment);
        Some((Note::new(&notes::RULES_VOTE_RIVAL, [self.node.0.into(), rival.0.into(), start.term]), failure))
    }

    /// Until a term has a leader, no log changes in it. So the logs are still those that the voter had to compare.
    fn votes_for_older_log(&self) -> Option<Breach> {
        let candidate = self.new_vote()?;
        let term = self.change.after.term;
        let theirs = &self.servers[candidate.index()];
        if theirs.state?.term != term || self.servers.iter().any(|server| server.led_term >= term) {
            return None;
        }
        if theirs.log.end() >= self.own.log.end().min(self.change.old_log.end()) {
            return None;
        }
        let index = self.own.log.last_index();
        let failure = Failure::of(candidate)
            .rule(rule::UP_TO_DATE)
            .about(index, self.own.log.get(index))
            .step(Phrase::new("appended.index").n(index), self.own.appended(index))
            .step(Phrase::new("voted.holding").other(candidate), self.change.moment);
        Some((Note::new(&notes::RULES_VOTE_BEHIND, [self.node.0.into(), candidate.0.into()]), failure))
    }

    /// Code may restart its timer at any time between the request and its reply.
    fn campaigns_after_vote(&self) -> Option<Breach> {
        let before = self.change.before?;
        let after = self.change.after;
        let is_timeout = self.event.kind == EventKind::TimerFired && !self.event.by_hand() && !self.has_fast_clock;
        if !is_timeout || after.term <= before.term || after.voted_for != Some(self.node) {
            return None;
        }
        let candidate = before.voted_for?;
        let vote = self.own.votes.promised(before.term)?;
        let waited_us = self.event.at_us - vote.shown_us;
        if candidate == self.node || vote.moment.sender() != Some(candidate) || waited_us >= TIMEOUT_US_MIN {
            return None;
        }
        let failure = Failure::of(self.node)
            .rule(rule::VOTE)
            .step(Phrase::new("voted").other(candidate).n(before.term), vote.moment)
            .step(Phrase::new("campaigned").n(after.term), self.change.moment.time_only());
        Some((Note::new(&notes::RULES_TIMER, [self.node.0.into(), waited_us]), failure))
    }

    /// No server has ever changed its timeout. Two with similar ones would split their votes again and again.
    fn repeats_timeout(&self) -> Option<Breach> {
        let start = self.own.terms.last()?;
        if start.moment.event != self.event.id || !start.is_timeout {
            return None;
        }
        let mut repeats = 0;
        for server in self.servers {
            for pair in server.retry_intervals_us().windows(2) {
                if pair[0] != pair[1] {
                    return None;
                }
                repeats += 1;
            }
        }
        if repeats < REPEATS_MAX {
            return None;
        }
        let note = Note::new(&notes::RULES_SAME_TIMEOUT, [self.node.0.into(), *self.own.retry_intervals_us().get(1)?]);
        Some((note, Failure::of(self.node).rule(rule::CAMPAIGN).step(Phrase::new("campaigned").n(start.term), start.moment)))
    }

    /// A message from the leader of an earlier term has changed a follower's log, or has deposed a leader.
    fn follows_old_leader(&self) -> Option<Breach> {
        let before = self.change.before?;
        let after = self.change.after;
        let sender = self.change.moment.sender()?;
        let theirs = self.servers.get(sender.index())?.state?;
        let has_followed = !after.leads && (before.leads || before.last_hash != after.last_hash);
        if !has_followed || !theirs.leads || theirs.term >= before.term || after.term != before.term {
            return None;
        }
        let note = Note::new(&notes::RULES_OLD_LEADER, [self.node.0.into(), after.term, sender.0.into(), theirs.term]);
        Some((note, Failure::of(self.node).rule(rule::TERMS).step(Phrase::new("accepted").other(sender), self.change.moment)))
    }

    /// An entry that the leader has cannot conflict with any of its messages.
    fn deletes_without_conflict(&self) -> Option<Breach> {
        let index = self.change.kept + 1;
        let entry = self.change.old_log.get(index)?;
        let sender = self.change.moment.sender()?;
        let leader = self.servers.get(sender.index())?;
        let theirs = leader.state?;
        if !theirs.leads || theirs.term != self.change.after.term || !leader.log.has(index, entry) {
            return None;
        }
        let failure = Failure::of(self.node)
            .rule(rule::CONFLICT)
            .about(index, Some(entry))
            .step(Phrase::new("appended"), self.change.old_appended(index))
            .step(Phrase::new("deleted.message").other(sender), self.change.moment);
        Some((Note::new(&notes::RULES_NO_CONFLICT, [self.node.0.into(), index, sender.0.into()]), failure))
    }

    /// Leader Append-Only covers only the later steps of a leader.
    fn deletes_at_election(&self) -> Option<Breach> {
        let index = self.change.kept + 1;
        let entry = self.change.old_log.get(index)?;
        if !self.change.is_elected() {
            return None;
        }
        let elected = Phrase::new("elected").n(self.change.after.term);
        let failure =
            Failure::of(self.node).rule(rule::LEADER_APPENDS).about(index, Some(entry)).step(elected, self.change.moment);
        Some((Note::new(&notes::RULES_LEADER_DELETES, [self.node.0.into(), index]), failure))
    }

    /// An old entry is safe once a majority has one of the leader's term, or all servers have it (paper 5.4.2).
    fn commits_old_term(&self) -> Option<Breach> {
        let after = self.change.after;
        let index = after.commit_index;
        let commit = self.commits.get(index)?;
        let has_led = self.change.before?.leads && after.leads;
        if !has_led || commit.moment.event != self.event.id || commit.entry.term >= after.term {
            return None;
        }
        let current = self.servers.iter().filter(|server| server.log.end().0 >= after.term).count();
        if 2 * current > self.servers.len() || self.servers.iter().all(|server| server.log.has(index, &commit.entry)) {
            return None;
        }
        // A commit index that is shown after its save may have come from the previous leader.
        self.change.moment.sender()?;
        let failure = Failure::of(self.node)
            .rule(rule::LEADER_COMMITS)
            .about(index, Some(&commit.entry))
            .step(Phrase::new("committed.old").n(after.term), self.change.moment);
        Some((Note::new(&notes::RULES_OLD_TERM, [self.node.0.into(), index, commit.entry.term, after.term]), failure))
    }
}
