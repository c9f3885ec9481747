//! Notes that nodes emit to explain a run. Their sentences are in the catalog, under these keys.

use super::rules::Rules;
use netsplit_base::{Note, NoteKind, Side, note_kinds};

note_kinds! {
    side: Side::Server;

    // Clients
    /// A client places an order.
    PLACES = "bus.places", Protocol, None, ["order": Int, "total": Int] { side: Side::Client };
    /// A client cancels an order.
    CANCELS = "bus.cancels", Protocol, None, ["order": Int] { side: Side::Client };
    /// A client's request is confirmed.
    CONFIRMED = "bus.confirmed", Protocol, None, ["order": Int] { side: Side::Client };
    /// A cancellation is refused.
    REFUSED = "bus.refused", Story, None, ["order": Int] { side: Side::Client };
    /// A cancellation is refused because the design has a saga.
    REFUSED_IN_SAGA = "bus.refused-in-saga", Story, None, ["order": Int] { side: Side::Client };
    /// A client's request times out.
    GIVES_UP = "bus.gives-up", Story, None, ["order": Int] { side: Side::Client };

    // Services and relays
    /// A change and its event are on disk.
    SAVES_BOTH = "bus.saves-both", Story, Some(publishing), ["order": Int];
    /// A cancellation and its event are on disk.
    SAVES_CANCELLATION = "bus.saves-cancellation", Story, Some(publishing), ["order": Int];
    /// A change is on disk, and its event only in memory.
    SAVES_ORDER = "bus.saves-order", Story, Some(publishing), ["order": Int];
    /// The service publishes before it saves.
    PUBLISHES_FIRST = "bus.publishes-first", Story, Some(publishing), ["order": Int];
    /// The relay gets a row of the outbox.
    READS_ROW = "bus.reads-row", Protocol, None, ["order": Int];
    /// The relay marks a row before it publishes it.
    MARKS_FIRST = "bus.marks-first", Story, Some(marks_before_publishing), ["order": Int];
    /// A relay calls PutEvents.
    PUBLISHES = "bus.publishes", Story, None, ["order": Int];
    /// A relay hears that an entry is accepted.
    ENTRY_ACCEPTED = "bus.entry-accepted", Protocol, Some(counts_as_sent), ["order": Int];
    /// A relay hears that an entry has failed.
    ENTRY_FAILED = "bus.entry-failed", Story, Some(counts_as_sent), ["order": Int];
    /// A relay overlooks a failed entry.
    ENTRY_OVERLOOKED = "bus.entry-overlooked", Story, Some(counts_as_sent), ["order": Int];
    /// A service marks a row as sent.
    MARKS = "bus.marks", Protocol, Some(marks_before_publishing), ["order": Int];
    /// A row without a mark is published again.
    STILL_UNSENT = "bus.still-unsent", Story, Some(marks_before_publishing), ["order": Int];

    // The bus
    /// The bus accepts an event that rules match.
    MATCHES = "bus.matches", Story, None, ["order": Int, "id": Int, "rules": Int];
    /// The bus accepts an event that no rule matches.
    MATCHES_NONE = "bus.matches-none", Story, None, ["order": Int, "id": Int];
    /// One entry of a request fails.
    FAILS_ENTRY = "bus.fails-entry", Story, None, ["order": Int];
    /// The lab ends a rule loop.
    ENDS_LOOP = "bus.ends-loop", Story, None, ["order": Int] { is_major: true };
    /// The bus tries a target again.
    RETRIES = "bus.retries", Protocol, Some(backoff_us), ["order": Int, "queue": Node, "n": Int];
    /// A delivery becomes a dead letter.
    GIVES_UP_TARGET = "bus.gives-up-target", Story, Some(after_last_attempt), ["order": Int, "queue": Node, "n": Int]
        { is_major: true };
    /// A delivery is dropped.
    DROPS = "bus.drops", Story, Some(after_last_attempt), ["order": Int, "queue": Node, "n": Int] { is_major: true };
    /// A delivery that is too old becomes a dead letter.
    GIVES_UP_OLD = "bus.gives-up-old", Story, Some(after_last_attempt), ["order": Int, "queue": Node] { is_major: true };
    /// A delivery that is too old is dropped.
    DROPS_OLD = "bus.drops-old", Story, Some(after_last_attempt), ["order": Int, "queue": Node] { is_major: true };
    /// The bus replays its archive.
    REPLAYS = "bus.replays", Story, Some(replay_slice), ["n": Int];
    /// The bus is asked for a replay of an empty archive.
    NOTHING_TO_REPLAY = "bus.nothing-to-replay", Story, None, [];
    /// The bus or a queue takes its dead letters back.
    REDRIVES = "bus.redrives", Story, None, ["n": Int];
    /// The bus or a queue has no dead letter to take back.
    NOTHING_TO_REDRIVE = "bus.nothing-to-redrive", Story, None, [];
    /// A consumer without the bug gets the repair for it.
    NOTHING_TO_REPAIR = "bus.nothing-to-repair", Story, None, [];

    // Queues
    /// A queue accepts a message.
    ENQUEUES = "bus.enqueues", Protocol, None, ["order": Int];
    /// A FIFO queue drops a duplicate.
    DEDUPLICATES = "bus.deduplicates", Story, Some(is_duplicate_send), ["order": Int];
    /// A queue hands a message out.
    HIDES = "bus.hides", Protocol, Some(may_receive), ["order": Int, "consumer": Node, "n": Int, "for": DurationUs];
    /// A queue deletes a message.
    DELETES = "bus.deletes", Protocol, None, ["order": Int];
    /// A delete has an old receipt handle.
    OLD_HANDLE = "bus.old-handle", Story, Some(accepts_delete), ["order": Int];
    /// A delete reaches a FIFO queue after the visibility timeout.
    EXPIRED_HANDLE = "bus.expired-handle", Story, Some(accepts_delete), ["order": Int];
    /// A visibility timeout ends.
    VISIBLE_AGAIN = "bus.visible-again", Story, Some(is_dead_letter), ["order": Int, "n": Int];
    /// A message becomes a dead letter.
    DEAD_LETTERS = "bus.dead-letters", Story, Some(is_dead_letter), ["order": Int, "n": Int] { is_major: true };

    // Consumers
    /// A batch waits at a consumer that is fully busy.
    POSTPONES = "bus.postpones", Protocol, None, ["order": Int];
    /// A consumer starts on a message.
    RECEIVES = "bus.receives", Protocol, None, ["order": Int];
    /// A consumer deletes a message before it handles it.
    DELETES_FIRST = "bus.deletes-first", Story, Some(deletes_before_handling), ["order": Int];
    /// A consumer fails on a message.
    FAILS = "bus.fails", Story, Some(may_delete), ["order": Int, "n": Int];
    /// A consumer leaves the rest of a batch.
    DOES_NOT_TRY = "bus.does-not-try", Protocol, Some(goes_on_after_failure), ["order": Int];
    /// The inbox lists an event.
    SKIPS = "bus.skips", Story, Some(is_known), ["order": Int];
    /// A consumer applies an event.
    HANDLES = "bus.handles", Story, None, ["order": Int];
    /// A consumer charges a card.
    CHARGES = "bus.charges", Story, None, ["order": Int, "total": Int];
    /// A consumer ships an order.
    SHIPS = "bus.ships", Story, None, ["order": Int];
    /// A consumer checks an order.
    CHECKS = "bus.checks", Story, None, ["order": Int];
    /// An event does not fit a consumer's state.
    IGNORES = "bus.ignores", Protocol, None, ["order": Int];
    /// A status becomes placed.
    TRACKS_PLACED = "bus.tracks-placed", Story, None, ["order": Int];
    /// A status becomes canceled.
    TRACKS_CANCELED = "bus.tracks-canceled", Story, None, ["order": Int];
    /// An event is not newer than the status.
    KEEPS_STATUS = "bus.keeps-status", Story, Some(is_newer), ["order": Int, "version": Int, "stored": Int];

    // The saga
    /// The first step succeeds.
    RESERVES = "bus.reserves", Story, None, ["order": Int];
    /// The first step is refused.
    HAS_NO_STOCK = "bus.has-no-stock", Story, None, ["order": Int];
    /// The first step is compensated.
    RELEASES = "bus.releases", Story, Some(undoes), ["order": Int];
    /// The second step is refused.
    DECLINES = "bus.declines", Story, None, ["order": Int, "total": Int];
    /// The second step is compensated.
    REFUNDS = "bus.refunds", Story, Some(undoes), ["order": Int, "total": Int];
    /// The last step is refused.
    CANNOT_SHIP = "bus.cannot-ship", Story, None, ["order": Int];
    /// A compensation finds no step to undo.
    LEAVES_MARK = "bus.leaves-mark", Story, Some(undoes), ["order": Int];
    /// A step comes after its compensation.
    FINDS_MARK = "bus.finds-mark", Story, Some(undoes), ["order": Int];
    /// The orchestrator starts a saga.
    STARTS_SAGA = "bus.starts-saga", Story, None, ["order": Int];
    /// The orchestrator starts the second step.
    ASKS_PAYMENT = "bus.asks-payment", Story, None, ["order": Int];
    /// The orchestrator starts the last step.
    ASKS_SHIPPING = "bus.asks-shipping", Story, None, ["order": Int];
    /// The orchestrator compensates the second step.
    ASKS_REFUND = "bus.asks-refund", Story, None, ["order": Int];
    /// The orchestrator compensates the first step.
    ASKS_RELEASE = "bus.asks-release", Story, None, ["order": Int];
    /// A saga succeeds.
    ENDS_DONE = "bus.ends-done", Story, None, ["order": Int] { is_major: true };
    /// A saga has turned back.
    ENDS_UNDONE = "bus.ends-undone", Story, None, ["order": Int] { is_major: true };
    /// A step times out and is compensated.
    TIMES_OUT = "bus.times-out", Story, Some(compensates_after_timeout), ["order": Int];
    /// A step times out and counts as refused.
    ASSUMES_REFUSAL = "bus.assumes-refusal", Story, Some(compensates_after_timeout), ["order": Int];

    // Disks
    /// A write fails.
    DISK_FULL = "bus.disk-full", Story, None, [];
}

/// A note whose arguments are all small numbers.
pub(super) fn note<const K: usize>(kind: &'static NoteKind, args: [u32; K]) -> Note {
    Note::new(kind, args.map(u64::from))
}

/// The note on a redrive of this many dead letters.
pub(super) fn redrive(count: usize) -> Note {
    if count == 0 { Note::new(&NOTHING_TO_REDRIVE, []) } else { Note::new(&REDRIVES, [count as u64]) }
}
