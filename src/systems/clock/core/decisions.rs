//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A server reads its disk at a start.
    LOADS = "clock.loads", ["records": Int];
    /// A process gets a client's command.
    GETS_COMMAND = "clock.gets-command", ["client": Node];
    /// A process attaches its timestamp to a message.
    ATTACHES = "clock.attaches", ["to": Node];

    /// A Lamport clock counts a local event.
    LAMPORT_LOCAL = "clock.lamport-local", ["before": Int, "after": Int];
    /// The same for a send.
    LAMPORT_SEND = "clock.lamport-send", ["before": Int, "after": Int];
    /// A Lamport clock counts a receipt.
    LAMPORT_RECEIPT = "clock.lamport-receipt", ["from": Node, "before": Int, "message": Int, "after": Int];

    /// A vector clock counts a local event.
    VECTOR_LOCAL = "clock.vector-local", ["node": Node, "before": Vector, "after": Vector];
    /// The same for a send.
    VECTOR_SEND = "clock.vector-send", ["node": Node, "before": Vector, "after": Vector];
    /// A vector clock counts a receipt.
    VECTOR_RECEIPT = "clock.vector-receipt", ["node": Node, "before": Vector, "message": Vector, "after": Vector];
    /// A process keeps the vector of a receipt.
    KEEPS_VECTOR = "clock.keeps-vector", ["whole": Vector, "kept": Vector];
    /// The own entry of a vector that is too large for a note, at a local event.
    ENTRY_LOCAL = "clock.entry-local", ["before": Int, "after": Int];
    /// The same at a send.
    ENTRY_SEND = "clock.entry-send", ["before": Int, "after": Int];
    /// The same at a receipt.
    ENTRY_RECEIPT = "clock.entry-receipt", ["before": Int, "message": Int, "after": Int];
    /// The sender's entry of such a vector at a receipt.
    SENDERS_ENTRY = "clock.senders-entry", ["from": Node, "before": Int, "message": Int, "after": Int];
    /// The number of entries that a process keeps of such a vector.
    KEEPS_ENTRIES = "clock.keeps-entries", ["whole": Int, "kept": Int];

    /// A hybrid clock counts a local event.
    HYBRID_LOCAL = "clock.hybrid-local", ["before": Hybrid, "wall": TimeUs, "after": Hybrid];
    /// The same for a send.
    HYBRID_SEND = "clock.hybrid-send", ["before": Hybrid, "wall": TimeUs, "after": Hybrid];
    /// A hybrid clock counts a receipt.
    HYBRID_RECEIPT = "clock.hybrid-receipt", ["before": Hybrid, "message": Hybrid, "wall": TimeUs, "after": Hybrid];
    /// A process compares a message's time with its wall clock.
    CHECKS_LEAD = "clock.checks-lead", ["from": Node, "lead": OffsetUs, "most": ExactUs, "refuses": Int];

    /// A member splits its share of the interval.
    FORKS = "clock.forks", ["to": Node, "before": Ppm, "given": Ppm, "kept": Ppm];

    /// A process decides on the delivery of a broadcast. The message's vector counts the message itself.
    CHECKS_CAUSES = "clock.checks-causes", ["origin": Node, "message": Vector, "delivered": Vector, "delivers": Int];
    /// A process sends its matrix clock.
    GOSSIPS = "clock.gossips", ["to": Node];
    /// A process has nothing to resend to a peer.
    RESENDS_NOTHING = "clock.resends-nothing", ["to": Node];
    /// A process drops its copy of a message.
    DROPS_COPY = "clock.drops-copy", ["origin": Node, "n": Int, "seen_by_all": Int];

    /// A replica returns a value under a dot.
    RETURNS_DOT = "clock.returns-dot", ["server": Node, "n": Int, "stored_server": Node, "stored_n": Int];
    /// A replica compares a stored value's dot with the context of a write.
    CHECKS_CONTEXT = "clock.checks-context", ["client": Node, "server": Node, "n": Int, "read": Int, "drops": Int];
    /// A replica gives a write its dot.
    TAKES_DOT = "clock.takes-dot", ["value": Int, "key": Key, "n": Int];

    /// A server reads its TrueTime interval for a commit.
    READS_INTERVAL = "clock.reads-interval", ["wall": ExactUs, "epsilon": ExactUs, "earliest": ExactUs, "latest": ExactUs];
    /// A server chooses the timestamp of a commit.
    STAMPS_COMMIT = "clock.stamps-commit", ["latest": ExactUs, "last": ExactUs, "stamp": ExactUs];
    /// A server checks whether the timestamp of a commit has passed.
    CHECKS_WAIT = "clock.checks-wait", ["earliest": ExactUs, "stamp": ExactUs, "commits": Int];

    /// The time server replies.
    TELLS_TIME = "clock.tells-time", ["to": Node, "time": ExactUs];
    /// A node estimates the server's time from one exchange.
    ESTIMATES = "clock.estimates", ["time": ExactUs, "trip": ExactUs, "estimate": ExactUs];
    /// A node compares a new round trip with the shortest one that it keeps.
    COMPARES_TRIPS = "clock.compares-trips", ["trip": ExactUs, "best": ExactUs, "keeps_earlier": Int];
    /// A node works out the error that a round trip allows.
    BOUNDS_ERROR = "clock.bounds-error", ["trip": ExactUs, "error": ExactUs];
}
