//! The notes of clients and services.

netsplit_base::note_kinds! {
    /// The first client reads every server.
    FINAL_READS = "own.final-reads", Protocol, None, [];
    /// A request times out.
    GIVES_UP = "own.gives-up", Protocol, None, ["server": Node];
    /// A test's run is judged as a whole.
    TEST_ENDS = "own.test-ends", [];
    /// A service answers a read from an older state.
    STALE_READ = "own.stale-read", Protocol, None, ["reader": Node];
    /// A service cannot save a change.
    SERVICE_STOPS = "own.service-stops", [];
}
