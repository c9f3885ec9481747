//! Notes that replicas emit to explain a run. Their sentences are in the catalog, under these keys.

use super::rules::Rules;
use netsplit_base::{Fill, Milestone, Side, note_kinds};

note_kinds! {
    side: Side::Server;

    // The three phases
    /// A backup passes a request on to the primary.
    RELAYS = "pbft.relays", Protocol, None, ["request": Key, "primary": Node];
    /// The primary gives a request a number.
    PROPOSES = "pbft.proposes", Story, None, ["request": Key, "number": Int, "view": Int];
    /// A backup accepts a PRE-PREPARE.
    ACCEPTS = "pbft.accepts", Protocol, Some(may_accept), ["request": Key, "number": Int, "primary": Node];
    /// A backup refuses a second request for a number.
    REFUSES_SECOND = "pbft.refuses-second", Story, Some(may_accept), ["request": Key, "number": Int, "accepted": Key];
    /// A replica ignores a message for a view in which it does not work.
    IGNORES_VIEW = "pbft.ignores-view", Everything, None, ["from": Node, "view": Int];
    /// A replica ignores a number outside its watermarks.
    OUTSIDE_WINDOW = "pbft.outside-window", Everything, Some(high_watermark), ["from": Node, "number": Int, "low": Int, "high": Int];
    /// A replica counts a PREPARE.
    COUNTS_PREPARE = "pbft.counts-prepare", Everything, Some(is_prepared), ["from": Node, "request": Key, "number": Int];
    /// A replica counts a COMMIT.
    COUNTS_COMMIT = "pbft.counts-commit", Everything, Some(may_execute), ["from": Node, "request": Key, "number": Int];
    /// A vote is for another request than the one that the replica accepted.
    VOTE_DIFFERS = "pbft.vote-differs", Protocol, Some(vote_matches), ["from": Node, "request": Key, "number": Int, "accepted": Key];
    /// A replica is prepared.
    IS_PREPARED = "pbft.is-prepared", Story, Some(is_prepared), ["request": Key, "number": Int, "voters": Nodes];
    /// A replica executes a request.
    EXECUTES = "pbft.executes", Story, Some(may_execute), ["request": Key, "number": Int]
        { mark: Some(Milestone::Commit), is_major: true };
    /// A replica passes a number with the null request, or with a request that it has executed before.
    PASSES = "pbft.passes", Protocol, None, ["number": Int];

    // Checkpoints and catching up
    /// A replica signs a checkpoint.
    SIGNS_CHECKPOINT = "pbft.signs-checkpoint", Protocol, None, ["number": Int];
    /// A checkpoint becomes stable.
    IS_STABLE = "pbft.is-stable", Protocol, Some(high_watermark), ["number": Int, "high": Int];
    /// A replica asks its peers for what it lacks.
    ASKS_PEERS = "pbft.asks-peers", Protocol, None, ["executed": Int];
    /// A replica learns a decision from a quorum of COMMITs that a peer passes on.
    LEARNS = "pbft.learns", Story, Some(may_execute), ["from": Node, "request": Key, "number": Int, "voters": Nodes];
    /// A replica takes a peer's state.
    INSTALLS_STATE = "pbft.installs-state", Story, Some(accepts_state), ["from": Node, "number": Int];
    /// A replica refuses a state that has another digest than the checkpoint.
    REFUSES_STATE = "pbft.refuses-state", Story, Some(accepts_state), ["from": Node, "number": Int] { is_major: true };

    // View changes
    /// A replica's view timer expires.
    TIMES_OUT = "pbft.times-out", Story, Some(view_timeout_us), ["after": DurationUs, "view": Int]
        { elects: true, role: Some((b'C', Fill::Half)) };
    /// A replica joins a view change of others.
    JOINS = "pbft.joins", Story, Some(joins_view_change), ["others": Nodes, "view": Int]
        { elects: true, role: Some((b'C', Fill::Half)) };
    /// A primary starts its view, and proposes this many numbers again.
    STARTS_VIEW = "pbft.starts-view", Story, Some(outranks), ["view": Int, "reporters": Nodes, "count": Int]
        { elects: true, is_major: true, mark: Some(Milestone::Epoch), role: Some((b'P', Fill::Solid)) };
    /// A replica starts or restarts as the primary of its view.
    IS_PRIMARY = "pbft.is-primary", Protocol, None, ["view": Int] { role: Some((b'P', Fill::Solid)) };
    /// A backup has verified a NEW-VIEW.
    ENTERS_VIEW = "pbft.enters-view", Story, Some(accepts_new_view), ["view": Int, "primary": Node]
        { elects: true, role: Some((b'B', Fill::Outline)) };
    /// A backup refuses a NEW-VIEW whose proposals do not follow from its reports.
    REFUSES_NEW_VIEW = "pbft.refuses-new-view", Story, Some(accepts_new_view), ["view": Int, "primary": Node] { is_major: true };
}
