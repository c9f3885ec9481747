//! Notes that nodes emit to explain a run. Their sentences are in the catalog, under these keys.

use super::rules::Rules;
use netsplit_base::{Level, Milestone, Note, NoteKind, Side, Variant, note_kinds};

note_kinds! {
    side: Side::Server;

    // Users
    /// A user begins a request, whether or not earlier ones are still open.
    REQUESTS = "region.requests", Protocol, None, ["key": Key] { side: Side::Client };
    /// A write is acknowledged.
    ACKNOWLEDGED = "region.acknowledged", Story, Some(acknowledge_after), ["key": Key, "region": Node, "after": DurationUs]
        { side: Side::Client };
    /// A conditional write is refused, because the key has another value.
    CONDITION_FAILS = "region.condition-fails", Story, None, ["key": Key, "region": Node, "after": DurationUs]
        { side: Side::Client };
    /// A read returns one value.
    READS = "region.reads", Story, None, ["key": Key, "region": Node, "value": Int, "executor": Node]
        { side: Side::Client, variants: &[Variant::if_different("forwarded", "executor", "region")] };
    /// A read finds no value.
    READS_NOTHING = "region.reads-nothing", Story, None, ["key": Key, "region": Node, "executor": Node]
        { side: Side::Client, variants: &[Variant::if_different("forwarded", "executor", "region")] };
    /// A read returns siblings.
    READS_SIBLINGS = "region.reads-siblings", Story, None, ["key": Key, "region": Node, "count": Int, "executor": Node]
        { side: Side::Client, variants: &[Variant::if_different("forwarded", "executor", "region")] };
    /// A write times out, and may still take effect.
    WRITE_UNKNOWN = "region.write-unknown", Story, None, ["key": Key] { side: Side::Client };
    /// A read times out, or a write that was never sent.
    REQUEST_FAILS = "region.request-fails", Story, None, ["key": Key] { side: Side::Client };
    /// DNS names another region than before.
    MOVES = "region.moves", Story, None, ["from": Node, "region": Node] { side: Side::Client, is_major: true };

    // Requests in a region
    /// A write enters the database and the log.
    WRITES = "region.writes", Protocol, Some(writes_own_database), ["client": Node, "key": Key];
    /// A write loses at once against a stored timestamp that is `by` later. It is acknowledged all the same.
    DISCARDS_LOCAL = "region.discards-local", Story, Some(timestamp), ["client": Node, "key": Key, "by": DurationUs]
        { is_major: true };
    /// A request is answered from the cache.
    USES_CACHE = "region.uses-cache", Protocol, Some(cache_may_answer), ["client": Node, "key": Key];
    /// A request goes on to the region that may execute it.
    FORWARDS = "region.forwards", Protocol, None, ["client": Node, "to": Node];
    /// A request is dropped, because no region is known to accept it now. The user will repeat it.
    CANNOT_SERVE = "region.cannot-serve", Protocol, None, ["client": Node];
    /// A read is dropped, because the copy lacks a write of the user's session. The user will repeat it.
    LACKS_SESSION = "region.lacks-session", Story, Some(may_read), ["client": Node, "key": Key];

    // Replication
    /// Entries of a peer's log are applied.
    APPLIES = "region.applies", Protocol, Some(after_remote_write), ["from": Node, "count": Int];
    /// An incoming write replaces a concurrent one, because its timestamp is `by` later.
    REPLACES = "region.replaces", Story, Some(after_remote_write), ["key": Key, "winner": Node, "loser": Node, "by": DurationUs]
        { is_major: true };
    /// An incoming write replaces a concurrent one by a tie-break, or because a rule is broken.
    REPLACES_NOT_LATER = "region.replaces-not-later", Story, Some(after_remote_write), ["key": Key, "winner": Node, "loser": Node]
        { is_major: true };
    /// An incoming write loses against a concurrent one.
    DISCARDS = "region.discards", Story, Some(after_remote_write), ["key": Key, "winner": Node, "loser": Node];
    /// Concurrent writes are kept side by side.
    KEEPS_SIBLINGS = "region.keeps-siblings", Story, Some(after_remote_write), ["key": Key, "count": Int] { is_major: true };
    /// A peer has not acknowledged, so its oldest entries are sent again; `count` entries wait for it.
    RESENDS = "region.resends", Protocol, Some(keeps_backlog), ["peer": Node, "count": Int];
    /// A silent peer's entries are dropped.
    DROPS_BACKLOG = "region.drops-backlog", Story, Some(keeps_backlog), ["peer": Node, "count": Int];
    /// A peer that was silent has acknowledged every entry that was due.
    CAUGHT_UP = "region.caught-up", Story, Some(keeps_backlog), ["peer": Node] { is_major: true };

    // The writer region
    /// A failover has chosen this region, which needs some time to start.
    PREPARES = "region.prepares", Story, None, ["for": DurationUs] { is_major: true };
    /// This region accepts writes from now on.
    BECOMES_WRITER = "region.becomes-writer", Story, None, ["epoch": Int] { is_major: true, mark: Some(Milestone::Epoch) };
    /// The writer stops accepting writes for a switchover.
    STOPS_WRITES = "region.stops-writes", Story, Some(may_hand_over), ["successor": Node] { is_major: true };
    /// The old writer learns of the new one.
    STEPS_DOWN = "region.steps-down", Story, None, ["writer": Node] { is_major: true };
    /// The database is replaced by that of the new writer.
    REBUILDS = "region.rebuilds", Story, None, ["writer": Node] { is_major: true };

    // The controller
    /// A failover starts, by an operator's order or because DNS finds the writer unhealthy.
    FAILS_OVER = "region.fails-over", Story, None, ["from": Node, "to": Node] { is_major: true };
    /// A switchover starts.
    STARTS_SWITCHOVER = "region.starts-switchover", Story, Some(may_hand_over), ["from": Node, "to": Node] { is_major: true };
    /// The successor has caught up, and is named the writer.
    ENDS_SWITCHOVER = "region.ends-switchover", Story, Some(may_hand_over), ["to": Node] { is_major: true };
    /// A switchover is given up, because the writer has not confirmed in time that its successor has caught up.
    CANCELS_SWITCHOVER = "region.cancels-switchover", Story, Some(may_hand_over), ["to": Node, "after": DurationUs]
        { is_major: true };
    /// An order names the region that is the writer already.
    IS_WRITER = "region.is-writer", Story, None, ["region": Node];

    // Regions and the controller
    /// The disk is empty or damaged, so the node does nothing anymore.
    HAS_LOST_DISK = "region.has-lost-disk", Story, None, [] { is_major: true };
}

/// The kinds that can occur many times a second, a second time at the protocol level.
static ROUTINE: &[NoteKind] = &[
    at_protocol_level(&ACKNOWLEDGED),
    at_protocol_level(&CONDITION_FAILS),
    at_protocol_level(&READS),
    at_protocol_level(&READS_NOTHING),
    at_protocol_level(&READS_SIBLINGS),
    at_protocol_level(&WRITE_UNKNOWN),
    at_protocol_level(&REQUEST_FAILS),
    at_protocol_level(&REPLACES),
    at_protocol_level(&REPLACES_NOT_LATER),
    at_protocol_level(&DISCARDS),
    at_protocol_level(&KEEPS_SIBLINGS),
];

const fn at_protocol_level(kind: &NoteKind) -> NoteKind {
    NoteKind { level: Level::Protocol, is_major: false, ..*kind }
}

/// Keeps a note out of the story if it only repeats what the story has told.
pub(super) fn routine_if(is_routine: bool, note: Note) -> Note {
    let kind = ROUTINE.iter().find(|kind| is_routine && kind.key == note.kind.key);
    Note { kind: kind.unwrap_or(note.kind), ..note }
}
