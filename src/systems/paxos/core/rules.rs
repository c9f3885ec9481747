//! The decisions of Paxos, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use super::value::{Ballot, Value, Vote};
use netsplit_node::mutants::mutants;

mutants! {
    SharedBallots, "shared_ballots", next_ballot, "one-value-per-ballot", "two proposers can use the same ballot";
    ReusesBallot, "reuses_ballot", last_used_ballot, "one-value-per-ballot", "a restarted proposer uses its ballots again";
    OwnValue, "own_value", value_to_propose::<u64>, "agreement", "a proposer ignores the reported votes";
    FirstReported, "first_reported", replaces_reported_vote, "safe-votes", "a proposer adopts the first vote that is reported";
    MixedBallots, "mixed_ballots", counts_toward, "agreement", "votes of different ballots are added up";
    NoBackoff, "no_backoff", longest_backoff_us, "paxos-progress", "a failed proposer starts its next ballot at once";
    BreaksPromise, "breaks_promise", may_vote, "agreement", "an acceptor votes below its promise";
    VoteKeepsPromise, "vote_keeps_promise", promise_after_vote, "agreement", "a vote does not raise the promise";
    PromiseNotSaved, "promise_not_saved", saves_promise, "agreement", "a promise is kept in memory only";
    RejoinsEmpty, "rejoins_empty", is_voter, "agreement", "an acceptor that lost its disk votes again";
    RejoinsAfterOneSlot, "rejoins_after_one_slot", may_rejoin, "agreement", "a server that lost its disk sits out only one slot";
    EvenMajority, "even_majority", majority, "agreement", "half of the acceptors count as a majority";
    DisjointQuorums, "disjoint_quorums", prepare_quorum, "agreement", "the quorums of the two phases need not overlap";
    LeavesHoles, "leaves_holes", value_for_hole, "paxos-progress", "a new leader leaves a slot without votes empty";
    NoticeWithoutBallot, "notice_without_ballot", notice_covers, "equal-prefixes", "a commit notice does not name its ballot";
}

/// The greatest number of times that the backoff doubles.
const DOUBLINGS_MAX: u32 = 6;

/// Proposers.
impl Rules {
    /// The next ballot of the proposer with this index. No two proposers share a ballot: of three, the first has 1, 4, 7 and so
    /// on (see Lamport 2001, section 2.5).
    pub fn next_ballot(self, highest_seen: Ballot, index: u64, proposers: u64) -> Ballot {
        if self.has(Mutant::SharedBallots) {
            return highest_seen + 1;
        }
        let skipped = (index + proposers - highest_seen % proposers) % proposers;
        highest_seen + 1 + skipped
    }

    /// A proposer saves each ballot before it uses it, and continues above that ballot after a restart. Otherwise late copies of
    /// old promises would count for a new attempt (see Lamport 2001, section 2.5).
    pub fn last_used_ballot(self, on_disk: Ballot) -> Ballot {
        if self.has(Mutant::ReusesBallot) {
            return 0;
        }
        on_disk
    }

    /// If any promise reports a vote, the proposer must give up its own value, because the reported one may be chosen already
    /// (see Lamport 2001, section 2.2).
    pub fn value_to_propose<V>(self, own: V, highest_reported: Option<V>) -> V {
        if self.has(Mutant::OwnValue) {
            return own;
        }
        highest_reported.unwrap_or(own)
    }

    /// Of all reported votes, the one with the highest ballot decides the proposal. Only its value can be chosen in a lower
    /// ballot than the proposer's (see Lamport 2001, section 2.2).
    pub fn replaces_reported_vote(self, earlier: Vote, reported: Vote) -> bool {
        if self.has(Mutant::FirstReported) {
            return false;
        }
        reported.ballot > earlier.ballot
    }

    /// A value is chosen when a quorum votes for it in one and the same ballot (see Lamport 2001, section 2.2).
    pub fn counts_toward(self, ballot: Ballot, of_vote: Ballot) -> bool {
        if self.has(Mutant::MixedBallots) {
            return true;
        }
        of_vote == ballot
    }

    /// After a failed ballot a proposer waits for a random time, whose limit doubles with each failure. Otherwise two proposers
    /// can interrupt each other forever (see Lamport 2001, section 2.4).
    pub fn longest_backoff_us(self, first_us: u64, earlier_failures: u32) -> u64 {
        if self.has(Mutant::NoBackoff) {
            return 0;
        }
        first_us << earlier_failures.min(DOUBLINGS_MAX)
    }
}

/// Acceptors.
impl Rules {
    /// An acceptor promises a ballot unless it has promised a higher one. Unlike the paper's acceptor, it also answers a repeated
    /// Prepare (see Lamport 2001, section 2.2).
    pub fn may_promise(self, ballot: Ballot, promised: Ballot) -> bool {
        ballot >= promised
    }

    /// An acceptor votes in a ballot unless it has promised a higher one (see Lamport 2001, section 2.2).
    pub fn may_vote(self, ballot: Ballot, promised: Ballot) -> bool {
        if self.has(Mutant::BreaksPromise) {
            return true;
        }
        ballot >= promised
    }

    /// A vote is also a promise, even if the acceptor never got that ballot's Prepare. Otherwise a late Accept of a lower ballot
    /// could overwrite the vote (see Lamport, Paxos.tla).
    pub fn promise_after_vote(self, promised: Ballot, ballot: Ballot) -> Ballot {
        if self.has(Mutant::VoteKeepsPromise) {
            return promised;
        }
        promised.max(ballot)
    }

    /// A promise is on disk before it is sent, so that it survives a restart (see Lamport 2001, section 2.5).
    pub fn saves_promise(self) -> bool {
        if self.has(Mutant::PromiseNotSaved) {
            return false;
        }
        true
    }

    /// An acceptor that lost its disk must not promise or vote, because it may have forgotten a promise or a vote (see Chandra et
    /// al. 2007, section 5.1).
    pub fn is_voter(self, has_disk: bool) -> bool {
        if self.has(Mutant::RejoinsEmpty) {
            return true;
        }
        has_disk
    }

    /// A server that lost its disk never votes again. Sitting out one slot, much as in Paxos Made Live, is not enough, because a
    /// forgotten promise covers all later slots (see Michael et al. 2017).
    pub fn may_rejoin(self, has_sat_out_a_slot: bool) -> bool {
        if self.has(Mutant::RejoinsAfterOneSlot) {
            return has_sat_out_a_slot;
        }
        false
    }
}

/// Quorums.
impl Rules {
    /// The majority size: any two majorities share an acceptor (see Lamport 2001, section 2.2).
    pub fn majority(self, acceptors: usize) -> usize {
        if self.has(Mutant::EvenMajority) {
            return acceptors.div_ceil(2);
        }
        acceptors / 2 + 1
    }

    /// The number of promises that a proposer waits for. Together, the two quorum sizes must exceed the number of acceptors, so
    /// that some promise reports a chosen value (see Howard et al. 2016).
    pub fn prepare_quorum(self, wanted: usize, accept_quorum: usize, acceptors: usize) -> usize {
        if self.has(Mutant::DisjointQuorums) {
            return if accept_quorum < acceptors { wanted.min(acceptors - accept_quorum) } else { wanted };
        }
        wanted
    }
}

/// The log.
impl Rules {
    /// A new leader proposes a no-op for each slot without a reported vote that lies below a slot with one. Servers execute in
    /// order, so a hole would block all later commands (see Lamport 2001, section 3).
    pub fn value_for_hole(self) -> Option<Value> {
        if self.has(Mutant::LeavesHoles) {
            return None;
        }
        Some(Value::NO_OP)
    }

    /// A commit notice says only that slots are chosen. A follower may execute its own vote if that is from the notice's ballot,
    /// and must fetch any other slot, since a vote in another ballot may be for another value. The notice is this lab's addition
    /// to the paper, in which only a quorum's votes in one ballot choose a value (see Lamport 2001, section 2.2).
    pub fn notice_covers(self, of_notice: Ballot, of_vote: Ballot) -> bool {
        if self.has(Mutant::NoticeWithoutBallot) {
            return true;
        }
        of_vote == of_notice
    }

    /// A retried command can be chosen in two slots. Each client numbers its commands, and a server executes each number only
    /// once (see Van Renesse and Altinbuken 2015).
    pub fn is_repeated(self, last_number: Option<u32>, number: u32) -> bool {
        last_number.is_some_and(|last| number <= last)
    }
}
