//! The decisions that the papers name, one small pure function each, and their broken versions.
//!
//! A mutant replaces exactly one rule, here and nowhere else. Each is a bug that real implementations have had.
//!
//! The page shows these functions verbatim, with correct and broken lines side by side (see `tests/tools/sources/rules.rs`). So
//! each has the same shape: a mutant is an `if` of its own that returns, and what follows is the correct rule. A doc comment
//! ends its sentence with the rule's source: `(paper 5.2)`, `(thesis 6.2)`.

use super::entry::{Index, Term};
use super::membership::Membership;
use super::role::Votes;
use netsplit_base::NodeId;
use netsplit_node::mutants::mutants;
use netsplit_replicated::machine::Op;
use netsplit_replicated::quorum::NodeSet;
use serde::{Deserialize, Serialize};
use std::fmt;

const ES: &str = "election-safety";
const LM: &str = "log-matching";
const LC: &str = "leader-completeness";
const SMS: &str = "state-machine-safety";
const MON: &str = "monotonic-commit";
const LIN: &str = "linearizable";
const LIV: &str = "liveness";

mutants! {
    #[derive(Serialize, Deserialize)]
    #[serde(try_from = "Vec<String>", into = "Vec<String>")]
    NoPersistVote, "no_persist_vote", vote_to_write, ES, "the vote is never written, only the term";
    ClearVoteSameTerm, "clear_vote_same_term", vote_after_step_down, ES, "stepping down forgets the vote, even within a term";
    NoSelfVote, "no_self_vote", vote_of_a_candidate, ES, "a candidate counts its own vote but does not record it";
    CountDupVotes, "count_dup_votes", tally, ES, "vote messages are counted instead of voters";
    StaleVoteResp, "stale_vote_resp", vote_is_of_this_election, ES, "a vote from an earlier term counts";
    EvenMajority, "even_majority", majority, ES, "half of the others, rounded down, plus one";
    NoUpToDateCheck, "no_up_to_date_check", is_up_to_date, LC, "voters do not compare logs";
    IndexBeforeTerm, "index_before_term", is_up_to_date, LC, "the longer log wins, whatever its last term";
    LeaderIgnoresHigherTerm, "leader_ignores_higher_term", steps_down_for_response, LIV, "a leader ignores higher terms in responses";
    PreVoteHidesTerm, "pre_vote_hides_term", term_of_a_refused_pre_vote, LIV, "a rejection omits the voter's term";
    FixedTimeout, "fixed_timeout", election_timeout, LIV, "every server uses the shortest timeout";
    Fig8, "fig8", commits_by_counting, LC, "an entry from any term is committed by counting copies";
    AeAlwaysTruncates, "ae_always_truncates", truncates_from, LC, "everything after the previous entry is deleted";
    NoPrevTermCheck, "no_prev_term_check", logs_agree_at, LM, "the previous entry's term is not checked";
    BriefCommitIndex, "brief_commit_index", position_of_majority, LC, "the leader counts its own copy twice";
    CommitToLastIndex, "commit_to_last_index", follower_commit, SMS, "a follower commits unchecked entries";
    HeartbeatCommitUnclipped, "heartbeat_commit_unclipped", follower_commit, SMS, "the leader's commit index is copied unchecked";
    CommitRegress, "commit_regress", follower_commit, MON, "the commit index can decrease";
    AckLastIndex, "ack_last_index", acknowledged_index, LC, "a follower acknowledges unchecked entries";
    StaleAckOtherLeadership, "stale_ack_other_leadership", ack_is_of_this_leadership, LC, "an acknowledgment from an earlier term counts";
    AckBeforeFsync, "ack_before_fsync", ack_waits_for_disk, LC, "entries are acknowledged before they are on disk";
    NoSessionDedup, "no_session_dedup", is_duplicate, LIN, "a retry is treated as a new request";
    LocalLeaderRead, "local_leader_read", needs_log, LIN, "a leader serves reads from its own store";
    DeadLeaderBars, "dead_leader_bars", leader_bars_election, LIV, "a leader blocks elections until the voter's own timer expires";
    SnapshotOffByOne, "snapshot_off_by_one", needs_snapshot, SMS, "a follower that lacks only the snapshot's last entry gets no snapshot";
    SnapshotKeepsConflict, "snapshot_keeps_conflict", installation, LIV, "a follower keeps a log that contradicts the snapshot";
    SnapshotDiscardsLog, "snapshot_discards_log", installation, LC, "every snapshot replaces the whole log, even an old one";
    SnapshotKeepsMembers, "snapshot_keeps_members", membership_after_snapshot, ES, "a follower keeps its own configuration when it installs a snapshot";
    SnapshotWithoutSessions, "snapshot_without_sessions", snapshot_has_sessions, LIN, "a snapshot leaves out the client sessions";
    ChangeBeforeCommit, "change_before_commit", may_change_members, LC, "a new leader changes members before it has committed an entry";
    JointAsUnion, "joint_as_union", electorates, ES, "one majority of all old and new voters decides";
    RemovedLeaderCounts, "removed_leader_counts", counts_own_copy, LC, "a leader that removes itself still counts its own copy";
    RemovedServerDisrupts, "removed_server_disrupts", protects_leader, LIV, "any vote request with a higher term deposes the leader";
    ReadBeforeCommit, "read_before_commit", read_index, LIN, "a new leader reads at its commit index before it has committed an entry";
    LeaseSurvivesTransfer, "lease_survives_transfer", trusts_lease, LIN, "a leader keeps its lease while it hands over";
}

/// No mutant has this name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownMutant(pub String);

impl fmt::Display for UnknownMutant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "no mutant of Raft is called {:?}", self.0)
    }
}

impl std::error::Error for UnknownMutant {}

impl TryFrom<Vec<String>> for Rules {
    type Error = UnknownMutant;
    fn try_from(ids: Vec<String>) -> Result<Rules, UnknownMutant> {
        ids.into_iter().map(|id| Mutant::from_id(&id).ok_or(UnknownMutant(id))).collect()
    }
}

impl From<Rules> for Vec<String> {
    fn from(rules: Rules) -> Vec<String> {
        rules.mutants().map(|mutant| mutant.info().id.to_owned()).collect()
    }
}

/// Why a vote is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The server has already voted for this other candidate in the current term.
    VotedFor(NodeId),
    /// The candidate's log is behind the voter's.
    LogBehind,
}

/// The last entry of a log, which voters compare (paper 5.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEnd {
    /// Term of the last entry.
    pub term: Term,
    /// Index of the last entry.
    pub index: Index,
}

/// A follower's treatment of a snapshot from its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Installation {
    /// The snapshot has nothing new.
    Ignore,
    /// The snapshot replaces the log up to its last entry.
    KeepLog,
    /// The snapshot replaces the whole log.
    DiscardLog,
}

/// Elections.
impl Rules {
    /// "Election timeouts are chosen randomly from a fixed interval" (paper 5.2). Returns that interval in microseconds.
    pub fn election_timeout(self, least_us: u64, greatest_us: u64) -> (u64, u64) {
        if self.has(Mutant::FixedTimeout) {
            return (least_us, least_us);
        }
        (least_us, greatest_us)
    }

    /// The majority size for `voters` servers: any two majorities overlap in at least one server (paper 5.2).
    pub fn majority(self, voters: usize) -> usize {
        if self.has(Mutant::EvenMajority) {
            return (voters - 1) / 2 + 1;
        }
        voters / 2 + 1
    }

    /// A server saves its vote along with its term. Both are "updated on stable storage before responding to RPCs" (paper
    /// figure 2).
    pub fn vote_to_write(self, voted_for: Option<NodeId>) -> Option<NodeId> {
        if self.has(Mutant::NoPersistVote) {
            return None;
        }
        voted_for
    }

    /// A server votes for at most one candidate per term (paper 5.2). When it becomes a follower, it clears its vote only if
    /// `new_term` is higher than `old_term`.
    pub fn vote_after_step_down(self, old_term: Term, new_term: Term, voted_for: Option<NodeId>) -> Option<NodeId> {
        if self.has(Mutant::ClearVoteSameTerm) {
            return None;
        }
        if new_term > old_term { None } else { voted_for }
    }

    /// A candidate "votes for itself" (paper 5.2), which uses up its one vote for the term.
    pub fn vote_of_a_candidate(self, id: NodeId) -> Option<NodeId> {
        if self.has(Mutant::NoSelfVote) {
            return None;
        }
        Some(id)
    }

    /// A candidate counts voters, not messages (paper 5.2), so a vote that is delivered twice counts once.
    pub fn tally(self, votes: &mut Votes, voter: NodeId) {
        votes.granted.insert(voter);
        if self.has(Mutant::CountDupVotes) {
            votes.counted += 1;
            return;
        }
        votes.counted = votes.granted.len() as u32;
    }

    /// A vote counts only in the term in which it was cast. A candidate needs "votes from a majority of the servers in the full
    /// cluster for the same term" (paper 5.2).
    pub fn vote_is_of_this_election(self, vote_term: Term, current_term: Term) -> bool {
        if self.has(Mutant::StaleVoteResp) {
            return true;
        }
        vote_term == current_term
    }

    /// The voter denies its vote "if its own log is more up-to-date than that of the candidate". The log whose last entry has
    /// the higher term wins; if the terms are equal, the longer log wins (paper 5.4.1).
    pub fn is_up_to_date(self, candidate: LogEnd, voter: LogEnd) -> bool {
        if self.has(Mutant::NoUpToDateCheck) {
            return true;
        }
        if self.has(Mutant::IndexBeforeTerm) {
            return (candidate.index, candidate.term) >= (voter.index, voter.term);
        }
        (candidate.term, candidate.index) >= (voter.term, voter.index)
    }

    /// RequestVote, receiver's rule 2 (paper figure 2): a server grants its vote if it has not voted for another candidate and
    /// the candidate's log is at least as up-to-date as its own.
    pub fn grant_vote(
        self,
        voted_for: Option<NodeId>,
        candidate: NodeId,
        candidate_log: LogEnd,
        own_log: LogEnd,
    ) -> Result<(), Refusal> {
        match voted_for {
            Some(other) if other != candidate => Err(Refusal::VotedFor(other)),
            _ if !self.is_up_to_date(candidate_log, own_log) => Err(Refusal::LogBehind),
            _ => Ok(()),
        }
    }

    /// An active leader blocks elections: "if a server receives a RequestVote request within the minimum election timeout of
    /// hearing from a current leader, it does not update its term or grant its vote" (thesis 4.2.3, 9.6). `silent_us` is the
    /// time since the server last heard from its leader, by its own clock. The leader's own vote requests are never blocked.
    ///
    /// Most servers have a timeout longer than the minimum. If they refused to vote until their own timers expired, the first
    /// candidates after a crash could not win.
    pub fn leader_bars_election(
        self,
        leader: Option<NodeId>,
        silent_us: u64,
        least_timeout_us: u64,
        candidate: NodeId,
    ) -> Option<NodeId> {
        if self.has(Mutant::DeadLeaderBars) {
            return leader.filter(|leader| *leader != candidate);
        }
        leader.filter(|leader| *leader != candidate && silent_us < least_timeout_us)
    }

    /// A server that rejects a pre-vote reports its own term, so that a candidate with an old term can catch up. Otherwise two
    /// servers reject each other forever when one has the newer log and the other the higher term (thesis 9.6).
    pub fn term_of_a_refused_pre_vote(self, own_term: Term, asked_term: Term) -> Term {
        if self.has(Mutant::PreVoteHidesTerm) {
            return asked_term.saturating_sub(1);
        }
        own_term
    }

    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (paper figure 2,
    /// rules for all servers). This function handles responses.
    pub fn steps_down_for_response(self, response_term: Term, current_term: Term, leads: bool) -> bool {
        if self.has(Mutant::LeaderIgnoresHigherTerm) {
            return response_term > current_term && !leads;
        }
        response_term > current_term
    }

    /// A leader "steps down if an election timeout elapses without a successful round of heartbeats to a majority of its
    /// cluster" (thesis 6.2).
    pub fn keeps_leading(self, heard: &NodeSet, voters: usize) -> bool {
        heard.len() >= self.majority(voters)
    }
}

/// Replication and commitment.
impl Rules {
    /// AppendEntries, receiver's rule 2 (paper figure 2): the follower must have the entry that precedes the new ones, with the
    /// same term as the leader. `found` is the term of the follower's entry at that index.
    pub fn logs_agree_at(self, prev_term: Term, found: Option<Term>) -> bool {
        if self.has(Mutant::NoPrevTermCheck) {
            return found.is_some();
        }
        found == Some(prev_term)
    }

    /// AppendEntries, receiver's rule 3 (paper figure 2): "if an existing entry conflicts with a new one (same index but
    /// different terms), delete the existing entry and all that follow it". Returns the first index to delete, if any;
    /// `conflict` is the first index at which the terms differ.
    ///
    /// Truncating without a conflict loses acknowledged entries when a request is delayed or duplicated.
    pub fn truncates_from(self, prev_index: Index, last_index: Index, conflict: Option<Index>) -> Option<Index> {
        if self.has(Mutant::AeAlwaysTruncates) {
            return if last_index > prev_index { Some(prev_index + 1) } else { conflict };
        }
        conflict
    }

    /// A follower acknowledges its log only as far as this request has shown it to match the leader's. Any later entries may
    /// come from a different leader (thesis, appendix B).
    pub fn acknowledged_index(self, last_verified: Index, last_index: Index) -> Index {
        if self.has(Mutant::AckLastIndex) {
            return last_index;
        }
        last_verified
    }

    /// A follower acknowledges entries only once they are on disk. The log is "updated on stable storage before responding"
    /// (paper figure 2).
    pub fn ack_waits_for_disk(self) -> bool {
        if self.has(Mutant::AckBeforeFsync) {
            return false;
        }
        true
    }

    /// A leader counts only acknowledgments from its current term. Entries acknowledged in an earlier term may have been
    /// deleted since (thesis, appendix B).
    pub fn ack_is_of_this_leadership(self, ack_term: Term, current_term: Term) -> bool {
        if self.has(Mutant::StaleAckOtherLeadership) {
            return true;
        }
        ack_term == current_term
    }

    /// AppendEntries, receiver's rule 5 (paper figure 2): "if leaderCommit > commitIndex, set commitIndex = min(leaderCommit,
    /// index of last new entry)". A follower commits only entries that it has checked against the leader's log.
    pub fn follower_commit(self, commit: Index, leader_commit: Index, last_verified: Index, last_index: Index) -> Index {
        if self.has(Mutant::CommitRegress) {
            return leader_commit.min(last_verified);
        }
        if self.has(Mutant::CommitToLastIndex) {
            return commit.max(leader_commit.min(last_index));
        }
        if self.has(Mutant::HeartbeatCommitUnclipped) {
            return commit.max(leader_commit);
        }
        commit.max(leader_commit.min(last_verified))
    }

    /// A leader commits an entry once a majority has stored it. It sorts the last stored index of each voter, its own included,
    /// from highest to lowest. The one at this position, counting from 0, is the highest that a majority has (paper 5.3).
    pub fn position_of_majority(self, voters: usize) -> usize {
        if self.has(Mutant::BriefCommitIndex) {
            return (voters / 2).saturating_sub(1);
        }
        voters / 2
    }

    /// "Only log entries from the leader's current term are committed by counting replicas" (paper 5.4.2). Earlier entries are
    /// committed along with them.
    pub fn commits_by_counting(self, entry_term: Term, current_term: Term) -> bool {
        if self.has(Mutant::Fig8) {
            return true;
        }
        entry_term == current_term
    }
}

/// Clients.
impl Rules {
    /// "If it receives a command whose serial number has already been executed, it responds immediately without re-executing
    /// the request" (paper 8). `known` is the highest serial number seen from that client.
    pub fn is_duplicate(self, known: Option<u32>, seq: u32) -> bool {
        if self.has(Mutant::NoSessionDedup) {
            return false;
        }
        known.is_some_and(|known| seq <= known)
    }

    /// Reads go through the log like any other operation. A leader's own store may be stale, because the leader may have been
    /// replaced without knowing it (paper 8).
    pub fn needs_log(self, op: &Op) -> bool {
        if self.has(Mutant::LocalLeaderRead) {
            return !op.is_read();
        }
        true
    }
}

/// Membership changes.
impl Rules {
    /// A leader changes the members only after it has committed an entry of its own term. Until then, an earlier leader's
    /// uncommitted configuration can still win, and the majorities of the two need not overlap. Ongaro added this rule in 2015,
    /// to correct his single-server changes (thesis 4.1).
    pub(crate) fn may_change_members(self, committed_term: Term, current_term: Term) -> bool {
        if self.has(Mutant::ChangeBeforeCommit) {
            return true;
        }
        committed_term == current_term
    }

    /// Elections and commits need a majority in each of these sets, unless it is empty. A joint configuration needs separate
    /// majorities of the new and the old voters (thesis 4.3).
    pub(crate) fn electorates(self, voters: &NodeSet, outgoing: &NodeSet) -> [NodeSet; 2] {
        if self.has(Mutant::JointAsUnion) {
            return [voters.union(outgoing), NodeSet::new()];
        }
        [voters.clone(), outgoing.clone()]
    }

    /// A leader that removes itself leads until that entry is committed. Meanwhile its own copy counts only among voters that
    /// include it (thesis 4.2.2).
    pub(crate) fn counts_own_copy(self, is_voter: bool) -> bool {
        if self.has(Mutant::RemovedLeaderCounts) {
            return true;
        }
        is_voter
    }

    /// A server that hears from its leader ignores a candidate's higher term: with CheckQuorum always, and otherwise if the
    /// candidate is not a voter. A server that missed its own removal would otherwise depose every leader (thesis 4.2.3).
    pub(crate) fn protects_leader(self, check_quorum: bool, candidate_is_voter: bool) -> bool {
        if self.has(Mutant::RemovedServerDisrupts) {
            return false;
        }
        check_quorum || !candidate_is_voter
    }
}

/// Snapshots.
impl Rules {
    /// A leader sends its snapshot if it has discarded the next entry that a follower needs. That includes the snapshot's last
    /// entry, of which only the index and the term remain (thesis 5.1).
    pub(crate) fn needs_snapshot(self, next_index: Index, snapshot_index: Index) -> bool {
        if self.has(Mutant::SnapshotOffByOne) {
            return next_index < snapshot_index;
        }
        next_index <= snapshot_index
    }

    /// A follower ignores a snapshot of entries that it has already committed. It keeps the entries after a newer one only if
    /// it has the snapshot's last entry, with the same term (thesis figure 5.3). `found` is the term of its own entry there.
    pub(crate) fn installation(self, snapshot: LogEnd, commit_index: Index, found: Option<Term>) -> Installation {
        if self.has(Mutant::SnapshotDiscardsLog) {
            return Installation::DiscardLog;
        }
        if snapshot.index <= commit_index {
            return Installation::Ignore;
        }
        if self.has(Mutant::SnapshotKeepsConflict) {
            return if found.is_some() { Installation::KeepLog } else { Installation::DiscardLog };
        }
        if found == Some(snapshot.term) { Installation::KeepLog } else { Installation::DiscardLog }
    }

    /// A snapshot replaces the configuration entries too, so it carries the last of them. A follower that installs the snapshot
    /// adopts that configuration (thesis 5.1).
    pub(crate) fn membership_after_snapshot(self, in_snapshot: Membership, own: Membership) -> Membership {
        if self.has(Mutant::SnapshotKeepsMembers) {
            return own;
        }
        in_snapshot
    }

    /// The client sessions are part of the state machine, so a snapshot includes them. Otherwise a server that starts from the
    /// snapshot takes a retry for a new request (thesis 6.3).
    pub(crate) fn snapshot_has_sessions(self) -> bool {
        if self.has(Mutant::SnapshotWithoutSessions) {
            return false;
        }
        true
    }
}

/// Reads that bypass the log.
impl Rules {
    /// A read waits until this index is applied. A new leader's commit index can be behind its predecessor's, so the read also
    /// waits for the first entry of the leader's own term (thesis 6.4).
    pub(crate) fn read_index(self, commit_index: Index, first_index_of_term: Index) -> Index {
        if self.has(Mutant::ReadBeforeCommit) {
            return commit_index;
        }
        commit_index.max(first_index_of_term)
    }

    /// A transfer releases the voters from their promise, so the leader gives up its lease (thesis 6.4.1). It does so for the
    /// rest of its term, because TimeoutNow can still arrive after an abandoned transfer.
    pub(crate) fn trusts_lease(self, has_transferred: bool) -> bool {
        if self.has(Mutant::LeaseSurvivesTransfer) {
            return true;
        }
        !has_transferred
    }
}
