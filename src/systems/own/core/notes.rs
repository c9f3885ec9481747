//! The notes of clients and services.

use netsplit_base::{Side, note_kinds};

note_kinds! {
    side: Side::Server;

    /// The first client reads every server.
    FINAL_READS = "own.final-reads", Protocol, None, [] { side: Side::Client };
    /// A request times out.
    GIVES_UP = "own.gives-up", Protocol, None, ["server": Node] { side: Side::Client };
    /// A test's run is judged as a whole.
    TEST_ENDS = "own.test-ends", [] { side: Side::Both };
    /// A service answers a read from an older state.
    STALE_READ = "own.stale-read", Protocol, None, ["reader": Node];
    /// A service cannot save a change.
    SERVICE_STOPS = "own.service-stops", [];
}
