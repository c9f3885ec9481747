//! The notes of the AP store's nodes. Their sentences are in `words.rs`.

use crate::core::rules::Rules;
use netsplit_base::{Side, note_kinds};

note_kinds! {
    side: Side::Server;

    /// Coordinates a write.
    WRITES = "store.ap.writes", Protocol, None, ["key": Key, "client": Node];
    /// Gets a write to another replica's key.
    LOOKS_FOR_HOME = "store.ap.looks-for-home", Protocol, None, ["key": Key];
    /// Hands such a write to a home.
    FORWARDS = "store.ap.forwards", Story, None, ["key": Key, "client": Node, "home": Node];
    /// Passes the home's answer on.
    RELAYS = "store.ap.relays", Protocol, None, ["home": Node, "client": Node];
    /// Answers a read with a version that its own copy lacks.
    ANSWERS_FROM = "store.ap.answers-from", Story, None, ["key": Key, "client": Node, "source": Node];
    /// Merges a copy that has news.
    MERGES = "store.ap.merges", Protocol, Some(merged), ["key": Key, "from": Node];
    /// Gains a sibling.
    CONFLICT = "store.ap.conflict", Story, Some(survives), ["key": Key, "count": Int] { is_major: true };
    /// Drops a write that no other write replaced.
    DISCARDS = "store.ap.discards", Story, Some(last_writer), ["key": Key, "winner": Node, "loser": Node] { is_major: true };
    /// Stands in for a home.
    KEEPS_HINT = "store.ap.keeps-hint", Story, None, ["key": Key, "home": Node];
    /// Deletes a hint.
    HANDS_OFF = "store.ap.hands-off", Story, Some(may_drop_hint), ["key": Key, "home": Node];
    /// Updates a stale copy after a read.
    READ_REPAIR = "store.ap.read-repair", Story, Some(repairs), ["key": Key, "stale": Node];
    /// Finds different hashes.
    DIFFERS = "store.ap.differs", Story, Some(merkle_leaf), ["other": Node];
    /// Drops an old tombstone.
    PURGES = "store.ap.purges", Story, Some(when_old), ["key": Key];
    /// Drops old vector entries.
    PRUNES = "store.ap.prunes", Story, Some(when_old), ["key": Key];
    /// Has a quorum that is behind the session.
    WAITS = "store.ap.waits", Story, Some(read_may_return), ["key": Key, "client": Node];
    /// Exits on a full disk.
    CANNOT_WRITE = "store.ap.cannot-write", Story, None, [];
    /// Changes its coordinator.
    FAILS_OVER = "store.ap.fails-over", Story, None, ["old": Node, "new": Node] { side: Side::Client };
    /// Sends a write to a second coordinator.
    WRITES_AGAIN = "store.ap.writes-again", Story, None, ["old": Node, "new": Node] { side: Side::Client };
    /// A write is done.
    ACKNOWLEDGED = "store.ap.acknowledged", Story, None, ["key": Key, "from": Node] { side: Side::Client };
    /// Reads a value or a sum.
    READS = "store.ap.reads", Story, None, ["key": Key, "from": Node, "value": Signed] { side: Side::Client };
    /// Reads an empty register.
    READS_NOTHING = "store.ap.reads-nothing", Story, None, ["key": Key, "from": Node] { side: Side::Client };
    /// Reads a key as another data type than it has.
    READS_OTHER_TYPE = "store.ap.reads-other-type", Story, None, ["key": Key, "from": Node] { side: Side::Client };
    /// Reads several values.
    READS_SIBLINGS = "store.ap.reads-siblings", Story, None, ["key": Key, "from": Node, "count": Int]
        { side: Side::Client, is_major: true };
    /// Reads a set or a map.
    READS_ENTRIES = "store.ap.reads-entries", Story, None, ["key": Key, "from": Node, "count": Int] { side: Side::Client };
    /// A read times out.
    READ_FAILS = "store.ap.read-fails", Story, None, ["key": Key] { side: Side::Client };
    /// A write times out.
    WRITE_UNKNOWN = "store.ap.write-unknown", Story, Some(unanswered_write), ["key": Key] { side: Side::Client };
    /// Reports a timeout as success.
    ASSUMES_SUCCESS = "store.ap.assumes-success", Story, Some(unanswered_write), ["key": Key] { side: Side::Client };
}
