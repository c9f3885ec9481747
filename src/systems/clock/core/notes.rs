//! The notes that nodes emit. Their sentences are in `words.rs`, under these keys.

use super::rules::Rules;
use netsplit_base::{Milestone, OrderBreak, Side, Variant, note_kinds};

const NEW_PROCESS: Option<OrderBreak> = Some(OrderBreak::NewProcess);
const IGNORED: Option<OrderBreak> = Some(OrderBreak::IgnoredMessage);

note_kinds! {
    side: Side::Server;

    // Processes
    /// Starts counting under a process id, after the given number of earlier starts.
    BEGINS = "clock.begins", Everything, Some(actor), [] { order: NEW_PROCESS };
    /// Starts again without its memory: counts under a new name.
    BEGINS_AGAIN = "clock.begins-again", Story, Some(actor), ["starts": Int] { order: NEW_PROCESS };
    /// The same with an empty disk.
    BEGINS_EMPTY = "clock.begins-empty", Story, Some(actor), [] { order: NEW_PROCESS };
    /// Restarts with a damaged record, and takes its name from its clock.
    BEGINS_DAMAGED = "clock.begins-damaged", Story, Some(actor), [] { order: NEW_PROCESS };
    /// Does something of its own.
    ACTS = "clock.acts", Story, None, ["n": Int];
    /// Sends a message.
    SENDS = "clock.sends", Story, Some(vector_of_send), ["n": Int, "to": Node];
    /// Receives one: the sender's event number `theirs`.
    RECEIVES = "clock.receives", Story, Some(vector_of_receive), ["n": Int, "from": Node, "theirs": Int];
    /// Puts off an action until its new process id is saved.
    DEFERS = "clock.defers", Story, None, [];
    /// Is told to join, but is a member.
    HAS_SHARE = "clock.has-share", Protocol, None, [];
    /// Ignores a message because its new process id is not saved yet.
    NOT_READY = "clock.not-ready", Everything, None, ["from": Node] { order: IGNORED };
    /// Cannot have events: it owns no part of the interval.
    OWNS_NOTHING = "clock.owns-nothing", Story, None, [] { order: IGNORED };
    /// Does not know whom to send to.
    NO_SUCH_PROCESS = "clock.no-such-process", Story, None, [];
    /// Ignores a message that is not for it, or not of this kind.
    IGNORES_FOREIGN = "clock.ignores-foreign", Everything, None, ["from": Node] { side: Side::Both, order: IGNORED };

    /// Shuts down because a disk write failed.
    CANNOT_WRITE = "clock.cannot-write", Story, None, [];
    /// Refuses to start: a record is corrupt.
    DISK_CORRUPT = "clock.disk-corrupt", Story, None, [];

    // Interval trees
    /// Asks for a part of the interval.
    ASKS_TO_JOIN = "clock.asks-to-join", Story, Some(fork), ["of": Node];
    /// Gives half of its part away.
    GIVES_SHARE = "clock.gives-share", Story, Some(fork), ["n": Int, "to": Node];
    /// Owns a part from now on.
    JOINS = "clock.joins", Story, Some(fork), ["n": Int, "from": Node];
    /// Leaves, and hands its part over.
    LEAVES = "clock.leaves", Story, None, ["to": Node];
    /// Takes over the part of one that leaves.
    TAKES_OVER = "clock.takes-over", Story, None, ["n": Int, "from": Node];
    /// Ignores a share that is a duplicate or addressed to an earlier incarnation.
    IGNORES_SHARE = "clock.ignores-share", Protocol, None, ["from": Node] { order: IGNORED };

    // Hybrid
    /// Its clock jumps ahead of its own physical time, to that of a message.
    PULLED_AHEAD = "clock.pulled-ahead", Story, Some(hybrid_time), ["n": Int, "from": Node, "ahead": DurationUs];
    /// Refuses a message: its time is too far ahead.
    REFUSES_TIME = "clock.refuses-time", Story, Some(hybrid_accepts),
        ["from": Node, "ahead": DurationUs, "most": DurationUs] { order: IGNORED };

    // Broadcast
    /// Broadcasts its message number n.
    BROADCASTS = "clock.broadcasts", Story, None, ["n": Int, "value": Int];
    /// Delivers a message of a process.
    DELIVERS = "clock.delivers", Story, Some(may_deliver), ["origin": Node, "n": Int, "value": Int];
    /// Does not broadcast: after disk damage, it cannot tell whether it already sent message n.
    KEEPS_SILENT = "clock.keeps-silent", Story, None, ["n": Int];
    /// Holds a message back: an earlier one is missing.
    HOLDS_BACK = "clock.holds-back", Story, Some(may_deliver), ["origin": Node, "n": Int];
    /// Resends messages that a peer lacks.
    SENDS_AGAIN = "clock.sends-again", Protocol, None, ["count": Int, "to": Node];
    /// Drops copies of messages that every process has.
    COLLECTS = "clock.collects", Protocol, Some(collectable), ["count": Int, "kept": Int];

    // Versions
    /// Stores a client's write.
    STORES = "clock.stores", Story, Some(context_of_write), ["value": Int, "key": Key, "client": Node, "siblings": Int];
    /// Merges another replica's versions.
    MERGES = "clock.merges", Protocol, Some(verdict), ["key": Key, "from": Node, "siblings": Int];
    /// A conflict: versions of which neither replaces the other.
    CONFLICT = "clock.conflict", Story, Some(verdict), ["key": Key, "siblings": Int];
    /// Answers a read.
    READS = "clock.reads", Protocol, Some(dot_after_read), ["key": Key, "client": Node, "siblings": Int];
    /// A replica stops, because a key would have more siblings than the lab holds.
    TOO_MANY_SIBLINGS = "clock.too-many-siblings", Story, None, ["key": Key, "most": Int] { is_major: true };

    // TrueTime
    /// Takes a timestamp, and waits until it has certainly passed.
    WAITS = "clock.waits", Story, Some(commit_wait_us), ["client": Node, "seq": Int, "wait": DurationUs];
    /// Tells the client that its transaction is committed.
    COMMITS = "clock.commits", Story, Some(commit_wait_us), ["client": Node, "seq": Int] { mark: Some(Milestone::Commit) };

    // Sync
    /// Asks for the time.
    ASKS_TIME = "clock.asks-time", Protocol, None, [];
    /// Adopts a better estimate of the time.
    SETS_OFFSET = "clock.sets-offset", Story, Some(offset_error_us), ["trip": DurationUs, "error": DurationUs, "correction": OffsetUs];
    /// Keeps to an earlier exchange: this one took longer.
    KEEPS_OFFSET = "clock.keeps-offset", Protocol, None, ["trip": DurationUs, "best": DurationUs, "correction": OffsetUs]
        { variants: &[Variant::if_not_zero("corrects", "correction")] };

    // Clients
    /// A client sends a request.
    CLIENT_ASKS = "clock.client-asks", Protocol, None, ["server": Node] { side: Side::Client };
    /// A client queues a request while the previous one is pending.
    CLIENT_QUEUES = "clock.client-queues", Everything, None, ["waiting": Int] { side: Side::Client };
    /// A client drops a request.
    CLIENT_QUEUE_FULL = "clock.client-queue-full", Story, None, ["waiting": Int] { side: Side::Client };
    /// A client has its answer.
    CLIENT_DONE = "clock.client-done", Protocol, None, ["server": Node] { side: Side::Client };
    /// A client gives up.
    CLIENT_GIVES_UP = "clock.client-gives-up", Story, None, ["server": Node] { side: Side::Client };
}
