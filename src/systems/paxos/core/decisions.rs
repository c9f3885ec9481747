//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A node picks its next ballot. Its own ballots begin with `first` and are `step` apart.
    PICKS_BALLOT = "paxos.picks-ballot", ["ballot": Int, "seen": Int, "first": Int, "step": Int];
    /// An acceptor compares a Prepare with its promise.
    CHECKS_PREPARE = "paxos.checks-prepare", ["ballot": Int, "promised": Int, "rejects": Int];
    /// An acceptor keeps a new promise in memory only.
    SKIPS_SAVING = "paxos.skips-saving", ["ballot": Int, "promised": Int];
    /// A proposer or a candidate counts its promises. `size` is the setting, in which 0 stands for a majority.
    TALLIES_PROMISES = "paxos.tallies-promises",
        ["ballot": Int, "count": Int, "acceptors": Int, "size": Int, "is_enough": Int];
    /// A proposer has a reported vote, the highest of which is for `reported`. `taken_from` is 0 if it proposes its own value.
    WEIGHS_VOTE = "paxos.weighs-vote", ["value": Key, "taken_from": Int, "reported": Key, "voted_in": Int, "from": Node];
    /// An acceptor compares an Accept with its promise.
    CHECKS_ACCEPT = "paxos.checks-accept", ["ballot": Int, "promised": Int, "rejects": Int];
    /// An acceptor votes in a ballot that it has not promised.
    VOTES_AHEAD = "paxos.votes-ahead", ["ballot": Int, "promised": Int, "raises": Int];
    /// A proposer counts the votes of one ballot.
    TALLIES_VOTES = "paxos.tallies-votes", ["ballot": Int, "count": Int, "acceptors": Int, "size": Int, "is_enough": Int];
    /// A leader counts the votes in a slot.
    TALLIES_SLOT = "paxos.tallies-slot", ["slot": Int, "count": Int, "acceptors": Int, "size": Int, "is_enough": Int];
    /// A proposer waits before its next ballot.
    BACKS_OFF = "paxos.backs-off", ["longest": DurationUs, "first": DurationUs, "failures": Int];
    /// A proposer skips the backoff, because its ballot was outdated when it began.
    RETRIES_AT_ONCE = "paxos.retries-at-once", ["ballot": Int];
    /// A leader sends its heartbeats, which say that all slots up to `slot` are chosen.
    SENDS_HEARTBEATS = "paxos.sends-heartbeats", ["ballot": Int, "slot": Int];
    /// A follower compares its vote in a chosen slot with the ballot of a commit notice.
    COMPARES_NOTICE = "paxos.compares-notice", ["slot": Int, "voted_in": Int, "ballot": Int, "executes": Int];
    /// An acceptor starts with a complete disk.
    LOADS_PROMISE = "paxos.loads-promise", ["promised": Int];
    /// A restarted proposer finds a ballot on its disk.
    RECALLS_BALLOT = "paxos.recalls-ballot", ["seen": Int, "saved": Int];
}
