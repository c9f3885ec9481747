//! The sentences of verdicts.

netsplit_base::note_kinds! {
    /// No event is lost or invented.
    PUBLISHED_HOLDS = "bus.saved-is-published.holds", [];
    /// Saved events are on their way.
    PUBLISHED_WAITING = "bus.saved-is-published.waiting", ["n": Int];
    /// A saved event can no longer reach the bus.
    NEVER_PUBLISHED = "bus.saved-is-published.lost", ["at": TimeUs, "order": Int, "service": Node];
    /// A published change can no longer be saved.
    NEVER_SAVED = "bus.saved-is-published.phantom", ["at": TimeUs, "order": Int, "service": Node];
    /// No delivery is dropped or overdue.
    DELIVERED_HOLDS = "bus.nothing-dropped.holds", [];
    /// A delivery is dropped.
    DROPPED = "bus.nothing-dropped.dropped", ["at": TimeUs, "order": Int, "queue": Node];
    /// A delivery is pending past its age limit.
    OVERDUE = "bus.nothing-dropped.overdue", ["at": TimeUs, "order": Int, "queue": Node, "age": DurationUs];
    /// No rule has matched yet.
    ACCOUNTED_HOLDS = "bus.all-accounted-for.holds", [];
    /// The states of all deliveries.
    ACCOUNTED_COUNTS = "bus.all-accounted-for.counts", ["all": Int, "pending": Int, "delivered": Int, "dead": Int, "dropped": Int];
    /// The states of all deliveries, and all moves to and from dead-letter queues.
    ACCOUNTED_MOVES = "bus.all-accounted-for.moves", ["pending": Int, "delivered": Int, "dropped": Int, "moved": Int, "redriven": Int];
    /// A node has other messages than it has accepted.
    MISCOUNTED = "bus.all-accounted-for.miscounted", ["at": TimeUs, "node": Node, "owed": Int, "held": Int];
    /// Two different events have the same business id.
    SAME_ID = "bus.all-accounted-for.same-id", ["at": TimeUs, "service": Node, "order": Int, "earlier": Int];
    /// A delivery counts as done without having arrived.
    NOT_ARRIVED = "bus.all-accounted-for.not-arrived", ["at": TimeUs, "order": Int, "queue": Node];
    /// No message is lost at a consumer.
    HANDLED_HOLDS = "bus.deleted-is-handled.holds", [];
    /// A deleted message was not handled.
    NEVER_HANDLED = "bus.deleted-is-handled.violated", ["at": TimeUs, "order": Int, "consumer": Node];
    /// No effect is repeated.
    EFFECT_HOLDS = "bus.one-effect.holds", [];
    /// An event has a second effect.
    SECOND_EFFECT = "bus.one-effect.violated", ["at": TimeUs, "order": Int, "consumer": Node];
    /// No replay has repeated an effect.
    REPLAY_HOLDS = "bus.replay-is-harmless.holds", [];
    /// A replay repeats an effect.
    REPLAY_HARMS = "bus.replay-is-harmless.violated", ["at": TimeUs, "order": Int, "consumer": Node];
    /// All groups are in order.
    GROUP_HOLDS = "bus.group-order.holds", [];
    /// A message overtakes another of its group.
    OVERTAKES = "bus.group-order.violated", ["at": TimeUs, "order": Int, "consumer": Node, "older": Int];
    /// No status has gone back.
    STATUS_HOLDS = "bus.newest-status.holds", [];
    /// An older event overwrites a status.
    STATUS_GOES_BACK = "bus.newest-status.violated", ["at": TimeUs, "order": Int, "consumer": Node];
    /// No event has caused its own repetition.
    LOOP_HOLDS = "bus.no-rule-loop.holds", [];
    /// An event causes its own repetition.
    LOOPS = "bus.no-rule-loop.violated", ["at": TimeUs, "order": Int, "consumer": Node];
    /// All sagas have ended well.
    SAGA_HOLDS = "bus.all-or-nothing.holds", [];
    /// Some sagas have not ended.
    SAGA_OPEN = "bus.all-or-nothing.open", ["n": Int];
    /// A saga has ended half done.
    HALF_DONE = "bus.all-or-nothing.violated", ["at": TimeUs, "order": Int, "done": Node, "missing": Node];
    /// No step is repeated.
    STEP_HOLDS = "bus.step-once.holds", [];
    /// A step or a compensation runs twice.
    STEP_REPEATS = "bus.step-once.violated", ["at": TimeUs, "order": Int, "participant": Node];
    /// Every compensation had its step.
    UNDONE_HOLDS = "bus.undone-was-done.holds", [];
    /// A compensation has no step.
    UNDOES_NOTHING = "bus.undone-was-done.violated", ["at": TimeUs, "order": Int, "participant": Node];
    /// The balances were right at each rest.
    BALANCE_HOLDS = "bus.books-balance.holds", [];
    /// The money does not match the shipped orders.
    MONEY_DIFFERS = "bus.books-balance.money", ["at": TimeUs, "participant": Node, "held": Signed, "due": Int];
    /// The stock does not match the shipped orders.
    STOCK_DIFFERS = "bus.books-balance.stock", ["at": TimeUs, "participant": Node, "held": Signed, "due": Int];
}
