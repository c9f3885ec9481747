//! The reasons that an assessment gives.

netsplit_base::note_kinds! {
    /// No operation succeeded.
    NO_SUCCESS = "judge.no-success", [];
    /// The history is strictly serializable.
    STRICT = "judge.isolation.strict", [];
    /// The history is not strictly serializable.
    NOT_STRICT = "judge.isolation.not-strict", ["client": Node];
    /// The budget ended.
    EXHAUSTED = "judge.isolation.exhausted", [];
    /// The level has no check of its own.
    UNCHECKED = "judge.isolation.unchecked", [];
    /// Values cannot be traced to their writers.
    UNTRACEABLE = "judge.isolation.untraceable", [];
    /// Read uncommitted passes.
    UNCOMMITTED = "judge.isolation.uncommitted", [];
    /// Read committed passes.
    COMMITTED = "judge.isolation.committed", [];
    /// A value has no writer.
    GARBAGE = "judge.isolation.garbage", ["client": Node, "key": Int, "value": Signed];
    /// A list repeats an element.
    DUPLICATE = "judge.isolation.duplicate", ["client": Node, "key": Int, "value": Signed];
    /// Writes form a cycle.
    G0 = "judge.isolation.g0", ["key": Int, "value": Signed, "n": Signed];
    /// A value's writer failed.
    G1A = "judge.isolation.g1a", ["client": Node, "key": Int, "value": Signed];
    /// A value is not its writer's last.
    G1B = "judge.isolation.g1b", ["client": Node, "key": Int, "value": Signed, "other": Signed];
    /// Reads and writes form a cycle.
    G1C = "judge.isolation.g1c", ["client": Node, "key": Int, "value": Signed];
    /// A transaction reads its own later write.
    FUTURE = "judge.isolation.future", ["client": Node, "key": Int, "value": Signed];
    /// A transaction misses its own write.
    INTERNAL = "judge.isolation.internal", ["client": Node, "key": Int, "value": Signed];
    /// Neither of two lists begins with the other.
    INCOMPATIBLE = "judge.isolation.incompatible", ["client": Node, "key": Int, "value": Signed, "other": Signed];
    /// Another model was asked of sends and polls.
    ONLY_KAFKA = "judge.kafka.only", [];
    /// The history has other operations.
    NOT_KAFKA = "judge.kafka.other-type", [];
    /// All polls were empty.
    NOTHING_POLLED = "judge.kafka.nothing-polled", [];
    /// The logs pass.
    LOGS_AGREE = "judge.kafka.agree", [];
    /// The logs pass as far as they were polled.
    UNPOLLED = "judge.kafka.unpolled", ["n": Signed];
    /// The final polls failed, or ended too early.
    UNSEEN = "judge.kafka.unseen", ["n": Signed];
    /// An offset was given out twice.
    TWO_MESSAGES = "judge.kafka.two-messages", ["key": Int, "value": Signed, "other": Signed, "n": Signed];
    /// A message was duplicated.
    TWO_OFFSETS = "judge.kafka.two-offsets", ["key": Int, "value": Signed, "other": Signed, "n": Signed];
    /// A message has no sender.
    UNSENT = "judge.kafka.unsent", ["client": Node, "key": Int, "value": Signed];
    /// A message's send failed.
    REFUSED = "judge.kafka.refused", ["client": Node, "key": Int, "value": Signed];
    /// The offsets of a client's sends fall.
    SEND_BACKWARD = "judge.kafka.send-backward", ["client": Node, "key": Int, "value": Signed, "other": Signed, "n": Signed];
    /// All polls passed over a message.
    LOST = "judge.kafka.lost", ["key": Int, "value": Signed, "other": Signed, "n": Signed];
    /// The final polls lack a message.
    LOST_AT_END = "judge.kafka.lost-at-end", ["key": Int, "value": Signed];
    /// The offsets in a poll do not rise.
    POLL_UNORDERED = "judge.kafka.poll-unordered", ["client": Node, "key": Int, "other": Signed, "n": Signed];
    /// A poll begins before its position.
    POLL_BACKWARD = "judge.kafka.poll-backward", ["client": Node, "key": Int, "other": Signed, "n": Signed];
    /// A poll passes over a message.
    SKIPPED = "judge.kafka.skipped", ["client": Node, "key": Int, "value": Signed, "other": Signed, "n": Signed];
}
