//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A replica finds all signatures of a proposal valid.
    VERIFIES = "hotstuff.verifies", ["view": Int, "parent": Int];
    /// A replica gets a block for the view in which it works.
    FINDS_CURRENT = "hotstuff.finds-current", ["view": Int, "own": Int];
    /// A replica compares a block's view with that of its last vote.
    CHECKS_LAST_VOTE = "hotstuff.checks-last-vote", ["view": Int, "last_voted": Int, "may_vote": Int];
    /// A replica compares a block with its lock.
    CHECKS_LOCK = "hotstuff.checks-lock", ["view": Int, "parent": Int, "lock": Int, "extends": Int, "is_safe": Int];
    /// The next leader counts the votes for a block.
    TALLIES_VOTES = "hotstuff.tallies-votes", ["view": Int, "count": Int, "replicas": Int, "f": Int, "is_quorum": Int];
    /// A replica works out the leader of its view. `turn` is the setting for the views of one leader.
    NAMES_LEADER = "hotstuff.names-leader", ["view": Int, "leader": Node, "turn": Int, "replicas": Int];
    /// A replica compares the parent of a certified block with its lock.
    COMPARES_LOCKS = "hotstuff.compares-locks", ["block": Int, "parent": Int, "lock": Int, "moves": Int];
    /// A replica looks at a certified block and the two before it. `committed` is 0 if it commits none.
    CHECKS_CHAIN = "hotstuff.checks-chain", ["first": Int, "second": Int, "third": Int, "committed": Int];
    /// A replica counts the timeouts that ask for a leader's first view.
    TALLIES_TIMEOUTS = "hotstuff.tallies-timeouts",
        ["leader": Node, "count": Int, "replicas": Int, "f": Int, "is_quorum": Int];
}
