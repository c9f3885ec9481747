//! Notes that the nodes of both protocols emit. Their sentences are in the catalog, under these keys.

use crate::core::rules::Rules;
use netsplit_base::{Side, note_kinds};

note_kinds! {
    side: Side::Server;

    /// A client sends a request to one replica.
    CLIENT_SENDS = "pbft.client-sends", Protocol, None, ["request": Key, "to": Node] { side: Side::Client };
    /// A client sends a request to all replicas.
    CLIENT_SENDS_TO_ALL = "pbft.client-sends-to-all", Protocol, None, ["request": Key] { side: Side::Client };
    /// A client has too few replies, and sends its request to all replicas.
    CLIENT_RETRIES = "pbft.client-retries", Story, None, ["request": Key] { side: Side::Client };
    /// A client's deadline has passed.
    CLIENT_GIVES_UP = "pbft.client-gives-up", Story, None, ["request": Key] { side: Side::Client };
    /// A client refuses a request because too many wait.
    CLIENT_QUEUE_FULL = "pbft.client-queue-full", Story, None, ["count": Int] { side: Side::Client };
    /// A client drops its earlier requests for an urgent one.
    CLIENT_ABANDONS = "pbft.client-abandons", Story, None, ["n": Int] { side: Side::Client };
    /// A client counts a reply.
    CLIENT_COUNTS = "pbft.client-counts", Protocol, Some(replies_needed), ["from": Node, "request": Key, "count": Int, "needed": Int]
        { side: Side::Client };
    /// A client counts a reply that differs from an earlier one.
    CLIENT_SEES_CONFLICT = "pbft.client-sees-conflict", Story, Some(replies_needed), ["from": Node, "request": Key, "count": Int, "needed": Int]
        { side: Side::Client };
    /// A client has enough equal replies.
    CLIENT_ACCEPTS = "pbft.client-accepts", Story, Some(replies_needed), ["request": Key, "from": Nodes] { side: Side::Client };
    /// A replica answers a repeated request with its saved reply.
    REPEATS_REPLY = "pbft.repeats-reply", Protocol, None, ["request": Key];
    /// A replica refuses a message whose signature does not verify.
    REFUSES_FORGERY = "pbft.refuses-forgery", Story, Some(is_authentic), ["from": Node, "signer": Node] { is_major: true };
    /// A replica refuses a proposal whose request no client has signed.
    REFUSES_INVENTED = "pbft.refuses-invented", Story, Some(is_authentic), ["from": Node, "client": Node] { is_major: true };
    /// A replica refuses a message with a certificate that proves nothing.
    REFUSES_PROOF = "pbft.refuses-proof", Story, Some(quorum), ["from": Node];
    /// A replica finds records missing from its disk.
    RETIRES = "pbft.retires", [];
    /// A replica exits because a write has failed.
    CANNOT_WRITE = "pbft.cannot-write", [];
}
