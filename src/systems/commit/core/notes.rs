//! Notes that nodes emit to explain a run. Their sentences are in the catalog, under these keys. `n` numbers a transaction.

use super::rules::Rules;
use netsplit_base::{Milestone, Note, NoteKind, Side, note_kinds};

note_kinds! {
    side: Side::Server;

    // Clients
    /// A client sends a request.
    REQUESTS = "commit.requests", Protocol, None, ["key": Key] { side: Side::Client };
    /// A client hears that its transaction is committed.
    TOLD_COMMITTED = "commit.told-committed", Story, None, ["n": Int] { side: Side::Client };
    /// A client hears that its transaction is aborted.
    TOLD_ABORTED = "commit.told-aborted", Story, None, ["n": Int] { side: Side::Client };
    /// A client's request times out.
    GIVES_UP = "commit.gives-up", Story, None, ["key": Key] { side: Side::Client };

    // The coordinator
    /// The coordinator numbers a request.
    STARTS = "commit.starts", Story, None, ["n": Int, "key": Key, "client": Node];
    /// A request is a duplicate, or a later one of its client has overtaken it.
    IGNORES_REQUEST = "commit.ignores-request", Protocol, None, ["client": Node];
    /// A yes vote is not the last one.
    COUNTS_VOTE = "commit.counts-vote", Protocol, Some(may_commit), ["n": Int, "votes": Int, "all": Int];
    /// The last yes vote arrives.
    DECIDES_COMMIT = "commit.decides-commit", Story, Some(may_commit), ["n": Int];
    /// The decision to commit is on disk.
    SAVES_COMMIT = "commit.saves-commit", Story, Some(commit_after), ["n": Int] { mark: Some(Milestone::Commit), is_major: true };
    /// A no vote arrives.
    ABORTS_ON_NO = "commit.aborts-on-no", Story, Some(may_commit), ["n": Int, "participant": Node];
    /// A vote does not arrive in time.
    ABORTS_ON_TIMEOUT = "commit.misses-votes", Story, Some(may_commit), ["n": Int, "missing": Int];
    /// Acknowledgments do not arrive in time.
    RESENDS = "commit.resends", Protocol, Some(presumed), ["n": Int, "missing": Int];
    /// The last acknowledgment arrives.
    FORGETS = "commit.forgets", Protocol, Some(presumed), ["n": Int];
    /// An inquiry concerns a transaction without a record.
    PRESUMES_ABORT = "commit.presumes-abort", Story, Some(presumed), ["n": Int, "participant": Node] { is_major: true };
    /// A restarted coordinator finds a commit that not all have acknowledged.
    RECOVERS_COMMIT = "commit.recovers-commit", Story, Some(commit_after), ["n": Int] { is_major: true };

    // Participants
    /// A participant locks the key and prepares.
    VOTES_YES = "commit.votes-yes", Story, Some(vote_after), ["n": Int, "key": Key];
    /// A participant cannot do its part.
    VOTES_NO = "commit.votes-no", Story, Some(votes_yes), ["n": Int];
    /// Another transaction holds the lock.
    FINDS_LOCK = "commit.finds-lock", Story, Some(votes_yes), ["n": Int, "key": Key, "holder": Int] { is_major: true };
    /// A participant in doubt learns of the commit.
    COMMITS = "commit.commits", Story, None, ["n": Int, "key": Key, "from": Node];
    /// A participant in doubt learns of the abort.
    ABORTS = "commit.aborts", Story, None, ["n": Int, "key": Key, "from": Node];
    /// A participant in doubt asks the coordinator.
    ASKS = "commit.asks", Story, Some(after_timeout), ["n": Int];
    /// A participant in doubt asks the coordinator and the other participants.
    ASKS_PEERS = "commit.asks-peers", Story, Some(after_timeout), ["n": Int];
    /// A participant in doubt aborts by itself, under a broken rule.
    ABORTS_ALONE = "commit.aborts-alone", Story, Some(after_timeout), ["n": Int] { is_major: true };
    /// A participant in doubt does not ask, under a broken rule.
    ONLY_WAITS = "commit.only-waits", Story, Some(after_timeout), ["n": Int];
    /// An inquiry reaches a participant that has not voted.
    ABORTS_UNVOTED = "commit.aborts-unvoted", Story, Some(without_vote), ["n": Int, "peer": Node] { is_major: true };
    /// The answer of a peer does not help.
    STAYS_IN_DOUBT = "commit.stays-in-doubt", Story, Some(after_timeout), ["n": Int, "peer": Node];
    /// A restarted participant finds a yes vote without a decision.
    LOCKS_AGAIN = "commit.locks-again", Story, Some(after_timeout), ["n": Int, "key": Key] { is_major: true };
    /// Commit reaches a participant whose prepared write was lost, under a broken rule.
    CANNOT_COMMIT = "commit.cannot-commit", Story, Some(vote_after), ["n": Int] { is_major: true };

    // Disks
    /// A server finds its log missing or damaged.
    LOG_LOST = "commit.log-lost", Story, None, [] { is_major: true };
    /// A write fails.
    DISK_FULL = "commit.disk-full", Story, None, [];
}

/// A note whose arguments are all small numbers.
pub(super) fn note<const K: usize>(kind: &'static NoteKind, args: [u32; K]) -> Note {
    Note::new(kind, args.map(u64::from))
}
