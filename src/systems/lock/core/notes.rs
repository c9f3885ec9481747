//! The events that nodes report. Their sentences are in `words.rs`, under these keys.

use super::rules::Rules;
use netsplit_base::{Fill, Level, NoteKind, Side, Variant, note_kinds};

const HOLDER: Option<(u8, Fill)> = Some((b'H', Fill::Solid));
const CLIENT: Option<(u8, Fill)> = Some((b'C', Fill::Outline));

note_kinds! {
    side: Side::Server;

    // Lock nodes
    /// Stores a key.
    STORES = "lock.stores", Protocol, Some(may_set), ["client": Node, "key": Key, "ttl": DurationUs];
    /// Refuses a key that holds another token.
    REFUSES = "lock.refuses", Protocol, Some(may_set), ["client": Node, "key": Key, "holder": Node, "left": DurationUs];
    /// Removes a key.
    REMOVES = "lock.removes", Protocol, Some(may_delete), ["holder": Node, "key": Key, "client": Node];
    /// Renews a key.
    LETS_LIVE = "lock.lets-live", Protocol, None, ["client": Node, "key": Key, "ttl": DurationUs];
    /// Cannot renew a key that is gone or has another holder.
    CANNOT_EXTEND = "lock.cannot-extend", Protocol, None, ["client": Node, "key": Key];
    /// Remembers a higher fencing token.
    RAISES = "lock.raises", Everything, None, ["fence": Int, "client": Node, "key": Key];
    /// Starts without its keys, and waits until they would all have expired.
    STAYS_AWAY = "lock.stays-away", Story, Some(stay_away_us), ["for": DurationUs];
    /// Starts without its fencing tokens, and stops voting.
    HAS_LOST_FENCES = "lock.has-lost-fences", Story, Some(stay_away_us), [];
    /// The disk is full: the process ends.
    CANNOT_WRITE = "lock.cannot-write", Story, None, [];
    /// The resource ignores a write that it has handled before.
    IGNORES_COPY = "lock.ignores-copy", Protocol, None, ["value": Int, "client": Node, "key": Key];
    /// Refuses to start: a record is corrupt.
    DISK_CORRUPT = "lock.disk-corrupt", Story, None, [];
    /// Starts without its keys, and answers at once.
    HAS_FORGOTTEN = "lock.has-forgotten", Story, Some(stay_away_us), [];
    /// Says nothing while it waits.
    STAYS_SILENT = "lock.stays-silent", Protocol, Some(stay_away_us), ["client": Node];
    /// Votes again after its wait.
    COMES_BACK = "lock.comes-back", Story, Some(stay_away_us), [];
    /// Ignores a message that is not for it.
    IGNORES_FOREIGN = "lock.ignores-foreign", Everything, None, ["from": Node] { side: Side::Both };

    // The resource
    /// Accepts a write.
    ACCEPTS = "lock.accepts", Story, Some(accepts), ["value": Int, "client": Node, "key": Key, "fence": Int]
        { variants: &[Variant::if_zero("unfenced", "fence")] };
    /// Accepts a write whose sequencer it considers valid.
    ACCEPTS_SHOWN = "lock.accepts-shown", Story, Some(asks_about), ["value": Int, "client": Node, "key": Key, "generation": Int];
    /// Asks the lock service about a sequencer.
    ASKS_ABOUT = "lock.asks-about", Story, Some(asks_about), ["client": Node, "key": Key, "generation": Int];
    /// Rejects a write with a stale sequencer.
    REFUSES_SHOWN = "lock.refuses-shown", Story, Some(asks_about), ["value": Int, "client": Node, "key": Key, "generation": Int];
    /// Refuses a write because its sequencer could not be verified.
    REFUSES_UNPROVED = "lock.refuses-unproved", Story, Some(asks_about), ["value": Int, "client": Node, "key": Key];
    /// Rejects a write: it has seen a higher fencing token.
    REJECTS = "lock.rejects", Story, Some(accepts), ["value": Int, "client": Node, "key": Key, "fence": Int, "greatest": Int];

    // Clients
    /// Asks the nodes for a key.
    ASKS = "lock.asks", Story, Some(asked_at_once), ["key": Key, "left": Int] { side: Side::Client };
    /// Has a majority, and raises the fencing token.
    HAS_MAJORITY = "lock.has-majority", Protocol, Some(quorum), ["key": Key, "fence": Int] { side: Side::Client };
    /// Holds a lock.
    HOLDS = "lock.holds", Story, Some(validity_us), ["key": Key, "for": DurationUs, "fence": Epoch]
        { side: Side::Client, role: HOLDER, variants: &[Variant::if_zero("unfenced", "fence")] };
    /// Has a majority too late.
    TOO_LATE = "lock.too-late", Story, Some(validity_us), ["key": Key, "elapsed": DurationUs, "ttl": DurationUs]
        { side: Side::Client };
    /// An attempt fails.
    FAILS = "lock.fails", Story, Some(token_to_release), ["key": Key, "yes": Int, "nodes": Int, "refusals": Int, "silent": Int]
        { side: Side::Client, variants: &[Variant::if_not_zero("timeout", "silent"), Variant::if_zero("late", "refusals")] };
    /// The last attempt has failed.
    GIVES_UP = "lock.gives-up", Story, None, ["key": Key] { side: Side::Client };
    /// Asks for a renewal.
    ASKS_TO_EXTEND = "lock.asks-to-extend", Story, Some(may_extend), ["key": Key] { side: Side::Client };
    /// May not renew: the limit is reached or the lock has expired.
    MAY_NOT_EXTEND = "lock.may-not-extend", Story, Some(may_extend), ["key": Key, "done": Int, "expired": Int, "busy": Int]
        { side: Side::Client, variants: &[Variant::if_not_zero("expired", "expired"), Variant::if_not_zero("busy", "busy")] };
    /// Has renewed its lock.
    EXTENDED = "lock.extended", Story, Some(extension_counts), ["key": Key, "for": DurationUs, "nth": Int] { side: Side::Client };
    /// Fails to renew: too few nodes agreed.
    NOT_EXTENDED = "lock.not-extended", Story, Some(extension_counts), ["key": Key, "yes": Int, "nodes": Int, "left": DurationUs, "silent": Int]
        { side: Side::Client, variants: &[Variant::if_zero("expired", "left"), Variant::if_not_zero("timeout", "silent")] };
    /// A lock's timer runs out.
    IS_OVER = "lock.is-over", Story, Some(alarms_left), ["key": Key] { side: Side::Client, role: CLIENT };
    /// Writes as holder.
    WRITES = "lock.writes", Story, Some(may_write), ["value": Int, "key": Key, "fence": Int]
        { side: Side::Client, variants: &[Variant::if_zero("unfenced", "fence")] };
    /// Writes as holder, and shows its sequencer.
    WRITES_SHOWING = "lock.writes-showing", Story, Some(may_write), ["value": Int, "key": Key, "generation": Int]
        { side: Side::Client };
    /// Does not write: its lock has expired.
    WRITES_NOT = "lock.writes-not", Story, Some(may_write), ["key": Key] { side: Side::Client };
    /// The resource has not answered in time.
    WRITE_UNKNOWN = "lock.write-unknown", Story, None, [] { side: Side::Client };
    /// Releases a lock.
    RELEASES = "lock.releases", Story, Some(may_release), ["key": Key] { side: Side::Client, role: CLIENT };
    /// Too few nodes acknowledged the release.
    RELEASE_UNKNOWN = "lock.release-unknown", Story, None, ["key": Key] { side: Side::Client };
    /// Asks for a lease and a place in the queue.
    QUEUES = "lock.queues", Story, Some(entry_number), ["key": Key] { side: Side::Client };
    /// Waits for the entry before its own to go.
    WAITS = "lock.waits", Story, None, ["key": Key, "created": Int, "before": Int] { side: Side::Client };
    /// Waits for the delay of a lock to end.
    WAITS_FOR_DELAY = "lock.waits-for-delay", Story, None, ["key": Key, "delay": DurationUs] { side: Side::Client };
    /// Rechecks its position after a notification.
    LOOKS_AGAIN = "lock.looks-again", Story, Some(holds_after_wait), ["key": Key] { side: Side::Client };
    /// A keep-alive is acknowledged.
    LIVES_ON = "lock.lives-on", Protocol, Some(validity_us), ["key": Key, "for": DurationUs] { side: Side::Client };
    /// Learns that its lease has expired.
    LEASE_LOST = "lock.lease-lost", Story, Some(holds_after_wait), ["key": Key] { side: Side::Client, role: CLIENT };
    /// By its own clock its lease may have expired: it holds the lock no longer.
    LEASE_OVER = "lock.lease-over", Story, Some(validity_us), ["key": Key] { side: Side::Client, role: CLIENT };
    /// The end of its lease was not acknowledged.
    END_UNKNOWN = "lock.end-unknown", Story, None, ["key": Key] { side: Side::Client };

    // Leaders
    /// Restarts every lease at its full length.
    RESTARTS_LEASES = "lock.restarts-leases", Story, None, ["leases": Int, "ttl": DurationUs];
    /// A new leader applies grants and keep-alives of earlier terms, as after a restart, and measures their leases from now.
    RESTARTS_LOGGED_LEASES = "lock.restarts-logged-leases", Story, None, ["leases": Int, "ttl": DurationUs];
    /// Proposes that a lease has expired.
    EXPIRES = "lock.expires", Story, Some(decides_expiry), ["client": Node, "ttl": DurationUs];
    /// Applies the expiry of a lease. A proposal alone ends none, since it may never be committed.
    REVOKES = "lock.revokes", Everything, Some(decides_expiry), ["client": Node];
    /// Proposes that a delay is over.
    UNDELAYS = "lock.undelays", Story, None, ["key": Key, "for": DurationUs];
    /// Tells a client that what it waits for is gone.
    WAKES = "lock.wakes", Story, Some(wakes), ["client": Node, "key": Key];

    /// Rejects a request from an owner that holds no lock.
    HOLDS_NOTHING = "lock.holds-nothing", Story, Some(may_release), ["key": Key, "expired": Int]
        { side: Side::Client, role: CLIENT, variants: &[Variant::if_not_zero("expired", "expired")] };
    /// Rejects a write under a shared lock.
    ONLY_SHARES = "lock.only-shares", Story, None, ["key": Key] { side: Side::Client };
    /// Rejects a request for one lock too many.
    HAS_TOO_MANY = "lock.has-too-many", Story, None, ["key": Key, "most": Int] { side: Side::Client };
    /// Stops a job whose lock has expired.
    CANCELS_JOB = "lock.cancels-job", Story, Some(may_write), ["key": Key] { side: Side::Client };
    /// Continues a job whose lock has expired.
    WORKS_ON = "lock.works-on", Story, Some(may_write), ["key": Key] { side: Side::Client };
}

/// A new leader without any lease is no news for the story.
pub(super) static RESTARTS_NO_LEASE: NoteKind = NoteKind { level: Level::Everything, ..RESTARTS_LEASES };
