//! The decisions of two-phase commit, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use super::message::Decision;
use netsplit_base::WriteId;
use netsplit_node::mutants::mutants;

mutants! {
    VoteBeforeSave, "vote_before_save", vote_after, "atomic-commit", "a yes vote is sent before it is on disk";
    CommitBeforeSave, "commit_before_save", commit_after, "atomic-commit", "Commit is sent before the decision is on disk";
    AbortOnTimeout, "abort_on_timeout", after_timeout, "atomic-commit", "a participant in doubt aborts when it times out";
    NeverAsks, "never_asks", after_timeout, "doubt-ends", "a participant in doubt only waits";
}

/// The options of a participant whose wait for the decision has timed out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InDoubt {
    Ask,
    Abort,
    Wait,
}

/// Vote.
impl Rules {
    /// A participant votes yes only if it can do its part and no other transaction holds the lock (see Gray 1978).
    pub fn votes_yes(self, can_write: bool, is_locked: bool) -> bool {
        can_write && !is_locked
    }

    /// A yes vote promises that the participant can commit, even after a crash. So the vote leaves only when the prepared write
    /// is on disk (see Gray and Lamport 2006).
    pub fn vote_after(self, prepared: WriteId) -> Option<WriteId> {
        if self.has(Mutant::VoteBeforeSave) {
            return None;
        }
        Some(prepared)
    }
}

/// Decide.
impl Rules {
    /// The coordinator commits only if every participant has voted yes. A majority is not enough, because each participant has
    /// its own part of the transaction (see Gray and Lamport 2006).
    pub fn may_commit(self, yes_votes: usize, participants: usize) -> bool {
        yes_votes == participants
    }

    /// The transaction is committed when the decision is on the coordinator's disk. No node hears of it before that (see Gray and
    /// Lamport 2006).
    pub fn commit_after(self, decision: WriteId) -> Option<WriteId> {
        if self.has(Mutant::CommitBeforeSave) {
            return None;
        }
        Some(decision)
    }

    /// A transaction of which the coordinator has no record was aborted. So it need not save an abort, but it must remember a
    /// commit until all participants have acknowledged it (see Mohan, Lindsay and Obermarck 1986).
    pub fn presumed(self) -> Decision {
        Decision::Abort
    }
}

/// End the doubt.
impl Rules {
    /// A participant that has voted yes may not decide alone, because the coordinator may have decided either way. It keeps its
    /// lock and asks until it gets an answer (see Bernstein, Hadzilacos and Goodman 1987).
    pub fn after_timeout(self) -> InDoubt {
        if self.has(Mutant::AbortOnTimeout) {
            return InDoubt::Abort;
        }
        if self.has(Mutant::NeverAsks) {
            return InDoubt::Wait;
        }
        InDoubt::Ask
    }

    /// A participant that is asked before it has voted aborts, and then says so. The coordinator cannot commit without its vote
    /// (see Bernstein, Hadzilacos and Goodman 1987).
    pub fn without_vote(self) -> Decision {
        Decision::Abort
    }
}
