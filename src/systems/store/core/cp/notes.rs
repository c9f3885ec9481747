//! The notes of the CP store's nodes. Their sentences are in `words.rs`.

use crate::core::rules::Rules;
use netsplit_base::{Side, note_kinds};

note_kinds! {
    side: Side::Server;

    /// A replica answers a query.
    REPORTS = "store.cp.reports", Protocol, Some(reply_after), ["client": Node, "key": Key, "tag": Int];
    /// A replica takes an offered value.
    ADOPTS = "store.cp.adopts", Protocol, Some(adopts), ["client": Node, "key": Key, "tag": Int];
    /// An offered value is not newer.
    KEEPS = "store.cp.keeps", Protocol, Some(adopts), ["client": Node, "key": Key, "tag": Int];
    /// A replica starts with an empty or damaged disk.
    STAYS_OUT = "store.cp.stays-out", Story, Some(may_rejoin), [];
    /// Such a replica gets a message.
    IGNORES = "store.cp.ignores", Protocol, Some(may_rejoin), ["client": Node];
    /// A disk write failed.
    DISK_FULL = "store.cp.disk-full", Story, None, [];
    /// A reply does not complete the quorum yet.
    COUNTS = "store.cp.counts", Protocol, Some(majority_of), ["replica": Node, "count": Int, "needs": Int] { side: Side::Client };
    /// A write begins its second phase.
    UPDATES = "store.cp.updates", Protocol, Some(new_tag), ["key": Key, "tag": Int] { side: Side::Client };
    /// A read begins its second phase.
    WRITES_BACK = "store.cp.writes-back", Story, Some(writes_back), ["key": Key, "tag": Int] { side: Side::Client };
    /// A write goes back to its first phase.
    STARTS_OVER = "store.cp.starts-over", Story, Some(retry_keeps_tag), ["key": Key] { side: Side::Client };
    /// A write is served.
    WRITTEN = "store.cp.written", Story, Some(replies_to_write), ["key": Key, "count": Int, "of": Int] { side: Side::Client };
    /// A read is served.
    READS = "store.cp.reads", Story, Some(replies_to_read), ["key": Key, "value": Int, "count": Int, "of": Int]
        { side: Side::Client };
    /// A read finds no value.
    READS_NOTHING = "store.cp.reads-nothing", Story, Some(replies_to_read), ["key": Key, "count": Int, "of": Int]
        { side: Side::Client };
    /// A timeout is reported as having no effect.
    REFUSED = "store.cp.refused", Story, Some(after_timeout), ["key": Key, "count": Int, "needs": Int] { side: Side::Client };
    /// A write times out in its second phase.
    UNKNOWN = "store.cp.unknown", Story, Some(after_timeout), ["key": Key, "count": Int, "needs": Int] { side: Side::Client };
    /// A request is for a counter, a set or a map.
    ONLY_REGISTERS = "store.cp.only-registers", Story, None, [] { side: Side::Client };
}
