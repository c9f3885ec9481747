//! The sentences of verdicts, for both protocols.

use netsplit_base::note_kinds;

note_kinds! {
    /// All honest replicas have executed the same requests in the same order.
    SAME_ORDER_HOLDS = "pbft.same-order.holds", [];
    /// Two honest replicas execute different requests at a position.
    ORDERS_DIFFER = "pbft.same-order.violated", ["at": TimeUs, "request": Key, "node": Node, "other_request": Key, "other": Node];
    /// Two honest replicas execute different blocks with the same label at a position.
    BLOCKS_DIFFER = "pbft.same-order.violated-block", ["at": TimeUs, "node": Node, "number": Int, "other": Node];
    /// Two honest replicas have different states after a position.
    STATES_DIFFER = "pbft.same-order.violated-state", ["at": TimeUs, "node": Node, "number": Int, "other": Node];
    /// A replica executes a position out of order.
    SKIPS_POSITION = "pbft.same-order.violated-gap", ["at": TimeUs, "node": Node, "number": Int, "expected": Int];
    /// Every executed request came from a client, and took effect once.
    REQUESTED_ONCE_HOLDS = "pbft.requested-once.holds", [];
    /// A replica executes a request that no client made.
    NOT_REQUESTED = "pbft.requested-once.violated", ["at": TimeUs, "node": Node];
    /// A request takes effect twice, or after a later one of its client.
    EXECUTED_AGAIN = "pbft.requested-once.violated-again", ["at": TimeUs, "node": Node, "request": Key];
    /// No two proposals for one place have a certificate at honest replicas.
    ONE_CERTIFICATE_HOLDS = "pbft.one-certificate.holds", [];
    /// A second proposal has a certificate.
    TWO_CERTIFICATES = "pbft.one-certificate.violated", ["at": TimeUs, "node": Node, "view": Int, "request": Key, "other_request": Key];
    /// A second block with the same request has a certificate.
    TWO_CERTIFIED_BLOCKS = "pbft.one-certificate.violated-block", ["at": TimeUs, "node": Node, "view": Int];
    /// No honest replica has signed two messages that contradict each other.
    ONE_VOTE_HOLDS = "pbft.one-vote.holds", [];
    /// An honest replica has signed two.
    TWO_VOTES = "pbft.one-vote.violated", ["at": TimeUs, "node": Node, "view": Int, "request": Key, "other_request": Key];
    /// An honest replica has voted for two blocks with the same request.
    TWO_VOTED_BLOCKS = "pbft.one-vote.violated-block", ["at": TimeUs, "node": Node, "view": Int];
    /// Every accepted result was computed by an honest replica.
    TRUE_REPLIES_HOLDS = "pbft.true-replies.holds", [];
    /// A client accepts a result that no honest replica has computed.
    FALSE_REPLY = "pbft.true-replies.violated", ["at": TimeUs, "client": Node, "request": Key];
    /// An honest replica executes a request, and its client has accepted another result for it or for a skipped one.
    REPLY_PROVES_FALSE = "pbft.true-replies.violated-later", ["at": TimeUs, "node": Node, "client": Node, "request": Key];
    /// A client has accepted a result, and no honest replica has executed the request.
    REPLY_UNJUDGED = "pbft.true-replies.unjudged", ["client": Node, "request": Key];
    /// Every valid signature in a message is its sender's, or was received by its sender.
    OWN_SIGNATURES_HOLDS = "pbft.own-signatures.holds", [];
    /// A node passes on a valid signature that it never received.
    STOLEN_SIGNATURE = "pbft.own-signatures.violated", ["at": TimeUs, "node": Node];
    /// No request has waited too long without a reason.
    PROGRESS_HOLDS = "pbft.bft-progress.holds", [];
    /// No request has succeeded for this long, although the faults are within the limit.
    STALLED = "pbft.bft-progress.violated", ["at": TimeUs, "for": DurationUs];
    /// A client has stopped waiting before a stall could be proved or ruled out.
    GIVEN_UP = "pbft.bft-progress.given-up", [];
    /// Requests wait, and more replicas are faulty than the cluster can do without.
    TOO_MANY_FAULTY = "pbft.bft-progress.faulty", ["faulty": Int, "limit": Int];
    /// Requests wait, and a link is cut or a message was lost or late.
    NETWORK_FAULT = "pbft.bft-progress.network", [];
    /// Requests wait, and a node is paused or slow, or its clock drifts.
    NODE_FAULT = "pbft.bft-progress.node", ["node": Node];
    /// Requests wait, and the timeouts do not suit the network.
    TOO_HASTY = "pbft.bft-progress.timeouts", ["round": DurationUs];
}
