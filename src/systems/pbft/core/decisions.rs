//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A replica accepts a signature that does not verify.
    ACCEPTS_FORGERY = "pbft.accepts-forgery", ["from": Node, "signer": Node];
    /// A backup gets a second request for a number.
    FINDS_NUMBER_TAKEN = "pbft.finds-number-taken", ["request": Key, "number": Int, "accepted": Key, "refuses": Int];
    /// A replica compares a vote with the request that it has accepted.
    COMPARES_VOTE = "pbft.compares-vote", ["from": Node, "request": Key, "number": Int, "accepted": Key, "counts": Int];
    /// A replica counts the PREPAREs for a request, and the PRE-PREPARE as one more.
    TALLIES_PREPARES = "pbft.tallies-prepares", ["request": Key, "count": Int, "replicas": Int, "f": Int, "is_quorum": Int];
    /// A prepared replica counts the COMMITs for a request.
    TALLIES_COMMITS = "pbft.tallies-commits", ["request": Key, "count": Int, "replicas": Int, "f": Int, "is_quorum": Int];
    /// The primary of a new view counts the VIEW-CHANGEs for it.
    TALLIES_REPORTS = "pbft.tallies-reports", ["view": Int, "count": Int, "replicas": Int, "f": Int, "is_quorum": Int];
    /// A new primary has certificates for different requests. The newest is for `request`.
    PICKS_CERTIFICATE = "pbft.picks-certificate",
        ["number": Int, "request": Key, "view": Int, "other_view": Int, "proposed": Key];
    /// A backup compares the proposals of a NEW-VIEW with those that its reports demand.
    COMPARES_NEW_VIEW = "pbft.compares-new-view", ["view": Int, "primary": Node, "differences": Int, "refuses": Int];
    /// A replica takes a state that has another digest than the checkpoint.
    ACCEPTS_FALSE_STATE = "pbft.accepts-false-state", ["from": Node, "number": Int];
}
