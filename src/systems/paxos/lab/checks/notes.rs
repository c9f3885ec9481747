//! The sentences of verdicts. Those of the single mode name values, and those of the multi mode name slots.

use netsplit_base::note_kinds;

note_kinds! {
    /// At most one value is chosen in each slot, and nodes have learned only chosen values.
    AGREEMENT_HOLDS = "paxos.agreement.holds", [];
    /// A second value is chosen.
    TWO_CHOSEN = "paxos.agreement.violated", ["at": TimeUs, "value": Key, "ballot": Int, "other": Key, "other_ballot": Int];
    /// A second value is chosen in a slot.
    TWO_CHOSEN_IN_SLOT = "paxos.agreement.violated-slot", ["at": TimeUs, "slot": Int, "ballot": Int, "other_ballot": Int];
    /// A node learns a value, although no quorum has voted for it in one ballot.
    NOT_CHOSEN = "paxos.agreement.violated-learned", ["at": TimeUs, "node": Node, "value": Key];
    /// A server learns a value for a slot, although no quorum has voted for it in one ballot.
    NOT_CHOSEN_IN_SLOT = "paxos.agreement.violated-learned-slot", ["at": TimeUs, "node": Node, "slot": Int];
    /// Every chosen value was requested, or is a no-op.
    VALIDITY_HOLDS = "paxos.validity.holds", [];
    /// A ballot chooses a value that was never requested.
    NOT_REQUESTED = "paxos.validity.violated", ["at": TimeUs, "ballot": Int];
    /// No ballot had two values for a slot.
    ONE_VALUE_HOLDS = "paxos.one-value-per-ballot.holds", [];
    /// A second value is proposed in a ballot.
    TWO_PROPOSED = "paxos.one-value-per-ballot.violated", ["at": TimeUs, "node": Node, "ballot": Int, "value": Key, "other": Key];
    /// A second value is proposed for a slot in a ballot.
    TWO_PROPOSED_IN_SLOT = "paxos.one-value-per-ballot.violated-slot", ["at": TimeUs, "node": Node, "ballot": Int, "slot": Int];
    /// At each vote, no lower ballot had chosen another value or could still choose one.
    SAFE_VOTES_HOLDS = "paxos.safe-votes.holds", [];
    /// A ballot has a vote for one value, although a lower ballot has chosen another or still can.
    UNSAFE_VOTE = "paxos.safe-votes.violated", ["at": TimeUs, "ballot": Int, "value": Key, "lower": Int, "other": Key];
    /// A ballot has a vote in a slot, although a lower ballot has chosen another value there or still can.
    UNSAFE_VOTE_IN_SLOT = "paxos.safe-votes.violated-slot", ["at": TimeUs, "ballot": Int, "slot": Int, "lower": Int];
    /// No acceptor has forgotten or broken a promise.
    PROMISES_KEPT_HOLDS = "paxos.promises-kept.holds", [];
    /// An acceptor promises or votes in a ballot below one that it has promised or voted in.
    PROMISE_BROKEN = "paxos.promises-kept.violated", ["at": TimeUs, "node": Node, "ballot": Int, "promised": Int];
    /// An acceptor restarts without its promise, and takes part.
    PROMISE_FORGOTTEN = "paxos.promises-kept.violated-restart", ["at": TimeUs, "node": Node, "promised": Int];
    /// An acceptor restarts without a vote, and takes part.
    VOTE_FORGOTTEN = "paxos.promises-kept.violated-vote", ["at": TimeUs, "node": Node, "ballot": Int];
    /// All servers have executed the same values in the same order.
    EQUAL_PREFIXES_HOLDS = "paxos.equal-prefixes.holds", [];
    /// A server executes another value in a slot than the first server that executed it.
    PREFIXES_DIFFER = "paxos.equal-prefixes.violated", ["at": TimeUs, "node": Node, "slot": Int, "other": Node];
    /// A server executes a slot out of order.
    SKIPS_SLOT = "paxos.equal-prefixes.violated-order", ["at": TimeUs, "node": Node, "slot": Int, "expected": Int];
    /// No request has waited too long without a fault.
    PROGRESS_HOLDS = "paxos.paxos-progress.holds", [];
    /// This many ballots in a row have ended without a result, although nothing is faulty.
    LIVELOCK = "paxos.paxos-progress.violated", ["at": TimeUs, "ballots": Int];
    /// No request has succeeded for this long, although nothing is faulty.
    STALLED = "paxos.paxos-progress.violated-stalled", ["at": TimeUs, "for": DurationUs];
    /// Requests wait, and too few acceptors can vote.
    NO_QUORUM = "paxos.paxos-progress.no-quorum", ["voters": Int, "needed": Int];
    /// Requests wait, and the network is partitioned or faulty.
    NETWORK_FAULT = "paxos.paxos-progress.network", [];
    /// Requests wait, and messages were lost meanwhile.
    LOST_MESSAGES = "paxos.paxos-progress.lost", [];
    /// Requests wait, and a node is paused or slow, or its clock drifts.
    NODE_FAULT = "paxos.paxos-progress.node", ["node": Node];
    /// Requests wait, and a timeout or the backoff is too short for two round trips.
    TOO_HASTY = "paxos.paxos-progress.timeouts", ["round_trips": DurationUs];
    /// Requests wait, and proposers do not retry.
    NO_RETRIES = "paxos.paxos-progress.no-retries", [];
    /// A request has ended without a success, so its wait proves nothing.
    GIVEN_UP = "paxos.paxos-progress.given-up", [];
}
