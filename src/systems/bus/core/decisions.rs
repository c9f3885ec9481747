//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A node starts with the records on its disk.
    LOADS = "bus.loads", ["records": Int];
    /// The bus compares the number of the next retry with the target's limit.
    COUNTS_RETRY = "bus.counts-retry", ["order": Int, "queue": Node, "n": Int, "retries": Int, "goes_on": Int];
    /// The bus finds an event too old for another attempt.
    FINDS_TOO_OLD = "bus.finds-too-old", ["order": Int, "age": DurationUs, "max_age": DurationUs];
    /// A FIFO queue has not seen an id recently.
    FINDS_NEW_ID = "bus.finds-new-id", ["id": Int];
    /// A queue with a dead-letter queue checks a message that it has handed out before.
    COUNTS_RECEIVES = "bus.counts-receives", ["order": Int, "receives": Int, "most": Int, "is_dead": Int];
    /// A consumer finds an event's id in its inbox.
    FINDS_ID = "bus.finds-id", ["source": Node, "id": Int, "skips": Int];
    /// A consumer adds an id to its inbox.
    ADDS_ID = "bus.adds-id", ["source": Node, "id": Int];
    /// A consumer finds an event newer than the stored status.
    FINDS_NEWER = "bus.finds-newer", ["order": Int, "version": Int, "stored": Int];
    /// A consumer that must stop at a failure comes to a later message of that batch.
    FOLLOWS_FAILURE = "bus.follows-failure", ["order": Int, "leaves": Int];
    /// A consumer that reports single failures has none in a batch.
    DELETES_HANDLED = "bus.deletes-handled", ["order": Int];
    /// Such a consumer has not handled a message.
    SETTLES_UNHANDLED = "bus.settles-unhandled", ["order": Int, "deletes": Int];
    /// A consumer that cannot report single failures has finished a batch.
    SETTLES_BATCH = "bus.settles-batch", ["handled": Int, "count": Int, "deletes": Int];
    /// A participant compensates a step that is done.
    UNDOES_DONE = "bus.undoes-done", ["order": Int];
    /// A participant is asked to compensate a step that is not done.
    FINDS_NOT_DONE = "bus.finds-not-done", ["order": Int, "undoes": Int];
    /// A consumer gets the repair of its bug.
    GETS_REPAIR = "bus.gets-repair", [];
}
