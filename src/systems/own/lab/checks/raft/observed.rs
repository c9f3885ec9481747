//! The checks' record of a server. It outlasts a crash, so a crashed server counts with the last state that it showed.

use super::failure::Moment;
use super::receipt::Receipt;
use super::votes::Votes;
use crate::core::answer::Role;
use crate::core::long_list::LongList;
use crate::core::server::Server;
use crate::core::shown_log::ShownLog;
use netsplit_base::{Chunked, NodeId, encode_fields};
use netsplit_raft::checks::server_change::{Digest, first_difference};
use netsplit_sim::trace::{Event, EventKind};

#[derive(Clone, Default)]
pub(super) struct Observed {
    /// `None` from a start until the first shown state.
    pub(super) state: Option<Digest>,
    /// The revision of the server's state at the last look.
    revision: u64,
    /// Its [whole log](super::whole_log).
    pub(super) log: ShownLog,
    /// The step that added each entry.
    appended: LongList<Moment>,
    /// The highest commit index since the start.
    pub(super) commit_max: u64,
    /// The step in which it last became leader.
    pub(super) elected: Option<Moment>,
    /// The last term that it has led, or 0.
    pub(super) led_term: u64,
    pub(super) is_candidate: bool,
    /// The messages in a row from its term's leader after which it was still a candidate.
    pub(super) ignored: u32,
    /// The start of each term that it has shown, and of each life.
    pub(super) terms: Chunked<TermStart, 16>,
    pub(super) votes: Votes,
    pub(super) receipt: Receipt,
}

encode_fields!(Observed {
    log => log.prefix_hash(log.last_index()), commit_max, led_term, ignored, terms, votes, receipt; skip state, revision, appended, elected, is_candidate
});

/// The step in which a server first showed a term.
#[derive(Clone, Copy)]
pub(super) struct TermStart {
    pub(super) term: u64,
    pub(super) moment: Moment,
    pub(super) is_candidate: bool,
    /// Whether one of its own timers caused the step.
    pub(super) is_timeout: bool,
}

encode_fields!(TermStart { term, is_candidate, is_timeout; skip moment });

/// A step in which a server's state changed.
pub(super) struct Change {
    pub(super) moment: Moment,
    /// `None` after a start.
    pub(super) before: Option<Digest>,
    pub(super) after: Digest,
    pub(super) old_log: ShownLog,
    /// `None` if the log has only grown, because a clone would make each new entry copy a block.
    old_appended: Option<LongList<Moment>>,
    /// The length of the prefix that the old log and the new one share.
    pub(super) kept: u64,
}

impl Observed {
    pub(super) fn restart(&mut self, has_lost_disk: bool) {
        (self.state, self.commit_max) = (None, 0);
        self.votes.restart(has_lost_disk);
        self.receipt.is_given &= !has_lost_disk;
    }

    /// Whether a server has shown nothing since the last look.
    pub(super) fn is_current(&self, server: &Server) -> bool {
        self.revision == server.raft().revision
    }

    /// Takes a server's state and its whole log. `None` if it is the same as before.
    pub(super) fn follow(&mut self, event: &Event, server: &Server, log: &ShownLog, moment: Moment) -> Option<Change> {
        self.revision = server.raft().revision;
        let before = self.state;
        let commit = server.raft().commit.unwrap_or(0).clamp(server.raft().log.snapshot_index(), log.last_index());
        let kept = shared_prefix(&self.log, log);
        let after = Digest {
            term: server.term()?,
            voted_for: server.vote(),
            leads: server.role() == Role::Leader,
            commit_index: commit,
            last_applied: commit,
            last_index: log.last_index(),
            snapshot_index: 0,
            truncations: before.map_or(0, |before| before.truncations + u32::from(kept < before.last_index)),
            last_hash: log.prefix_hash(log.last_index())?,
        };
        self.is_candidate = server.role() == Role::Candidate;
        if self.state.replace(after) == Some(after) {
            return None;
        }
        let old_log = std::mem::replace(&mut self.log, log.clone());
        let old_appended = (kept < old_log.last_index()).then(|| self.appended.clone());
        let change = Change { moment, before, after, old_log, old_appended, kept };
        self.appended.truncate(kept as usize);
        for _ in kept..after.last_index {
            self.appended.push(moment);
        }
        self.commit_max = self.commit_max.max(commit);
        if change.is_elected() {
            self.elected = Some(moment);
            self.led_term = after.term;
        }
        if before.is_none_or(|before| before.term != after.term) {
            let is_timeout = event.kind == EventKind::TimerFired;
            self.terms.push(TermStart { term: after.term, moment, is_candidate: self.is_candidate, is_timeout });
        }
        Some(change)
    }

    pub(super) fn start_of(&self, term: u64) -> Option<&TermStart> {
        self.terms.iter().find(|start| start.term == term)
    }

    /// The step in which this server, whose id is `node`, ran for leader in a term.
    pub(super) fn campaign(&self, node: NodeId, term: u64) -> Option<Moment> {
        let start = self.terms.iter().find(|start| start.term == term && start.is_candidate);
        self.votes.cast_for(node, term).or(start.map(|start| start.moment))
    }

    /// The times between two successive terms that its own timer has started.
    pub(super) fn retry_intervals_us(&self) -> Vec<u64> {
        let mut intervals_us = Vec::new();
        for (earlier, later) in self.terms.iter().zip(self.terms.iter().skip(1)) {
            if earlier.is_timeout && later.is_timeout {
                intervals_us.push(later.moment.at_us - earlier.moment.at_us);
            }
        }
        intervals_us
    }

    /// The step that added the entry at an index.
    pub(super) fn appended(&self, index: u64) -> Option<Moment> {
        self.appended.get((index as usize).checked_sub(1)?).copied()
    }
}

impl Change {
    pub(super) fn is_elected(&self) -> bool {
        self.after.leads && !self.before.is_some_and(|before| before.leads && before.term == self.after.term)
    }

    /// The step that had added the old log's entry at an index after `kept`.
    pub(super) fn old_appended(&self, index: u64) -> Option<Moment> {
        self.old_appended.as_ref()?.get((index as usize).checked_sub(1)?).copied()
    }
}

/// The length of the prefix that two logs share.
pub(super) fn shared_prefix(one: &ShownLog, other: &ShownLog) -> u64 {
    let (last, agree) = (one.last_index().min(other.last_index()), |index| one.prefix_hash(index) == other.prefix_hash(index));
    if agree(last) { last } else { first_difference(last, agree) - 1 }
}
