//! Three processes with vector clocks. `order` gives the true order of events, and the fields give what the clocks say.

#[cfg(target_arch = "wasm32")]
mod picture;

use netsplit_testing::{Cluster, Options, simulate};
use std::time::Duration;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

fn options() -> Options {
    Options::new().seeds(5)
}

/// The processes do only what the test asks, so one seed is enough.
fn by_hand() -> Options {
    Options::new().traffic(false)
}

#[wasm_bindgen_test(unsupported = test)]
fn events_without_a_message_between_them_are_concurrent() {
    simulate("clock/play", by_hand(), |cluster| {
        let early = cluster.event("S1");
        cluster.run("1 min");
        let late = cluster.event("S2");
        assert_eq!(cluster.order(early, late), "concurrent");
        assert_eq!(cluster.field::<Vec<String>>("S2", "concurrent"), ["S1"]);
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_chain_of_messages_orders_two_events() {
    simulate("clock/play", by_hand(), pass_a_message_on);
}

#[wasm_bindgen_test(unsupported = test)]
#[should_panic(expected = "The check `exact-order` failed")]
fn that_test_fails_if_a_receiver_ignores_the_vector() {
    simulate("clock/play", by_hand().broken("receive_without_merge"), pass_a_message_on);
}

fn pass_a_message_on(cluster: &Cluster) {
    let first = cluster.send("S1", "S2");
    cluster.run("1 s");
    cluster.send("S2", "S3");
    cluster.run("1 s");
    assert_eq!(cluster.order(first, cluster.event("S3")), "before");
    assert_eq!(cluster.field::<Vec<String>>("S3", "after"), ["S1", "S2"]);
}

#[wasm_bindgen_test(unsupported = test)]
fn a_lamport_clock_jumps_past_the_timestamp_that_it_receives() {
    simulate("clock/play", by_hand().setting("lamport", true), |cluster| {
        cluster.event("S1");
        cluster.event("S1");
        cluster.send("S1", "S2");
        cluster.run("1 s");
        assert_eq!(cluster.field::<u64>("S2", "lamport"), 4);
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_hybrid_clock_follows_a_sender_whose_clock_is_ahead() {
    simulate("clock/play", by_hand().setting("hybrid", true), |cluster| {
        cluster.act("{ clock-jump = { node = 'S1', by = '200 ms' } }");
        cluster.send("S1", "S2");
        let delay = cluster.within("1 s", "S2.events = 1");
        assert_eq!(cluster.field::<Duration>("S2", "ahead"), Duration::from_millis(200) - delay);
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_paused_process_receives_its_message_when_it_resumes() {
    simulate("clock/play", by_hand(), |cluster| {
        cluster.pause("S2");
        cluster.send("S1", "S2");
        cluster.throughout("5 s", "S2.events = 0");

        cluster.resume("S2");
        cluster.within("10 ms", "S2.after = S1");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_restarted_process_counts_in_a_new_entry() {
    simulate("clock/play", options(), |cluster| {
        cluster.within("10 s", "all servers: entries = 3");
        cluster.crash("S1");
        cluster.throughout("2 s", "S2.entries = 3");

        cluster.restart("S1");
        cluster.within("10 s", "S2.entries = 4");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_message_orders_events_only_after_the_partition_heals() {
    simulate("clock/play", by_hand(), |cluster| {
        cluster.partition(&["S3"]);
        let lost = cluster.send("S1", "S3");
        cluster.run("1 s");
        assert_eq!(cluster.order(lost, cluster.event("S3")), "concurrent");
        assert_eq!(cluster.field::<Vec<String>>("S3", "concurrent"), ["S1"]);

        cluster.heal();
        cluster.send("S1", "S3");
        cluster.within("1 s", "S3.after = S1");
        assert_eq!(cluster.order(lost, cluster.event("S3")), "before");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn with_every_kind_of_clock_the_status_counts_the_events_that_a_side_has_missed() {
    for kind in ["lamport", "vector", "hybrid", "itc"] {
        simulate("clock/play", by_hand().setting("vector", false).setting(kind, true), |cluster| {
            // S3 hears of S1's first event and S2's first two. No other process hears of S3's only event.
            for (from, to) in [("S1", "S2"), ("S2", "S3"), ("S1", "S2")] {
                cluster.send(from, to);
                cluster.run("1 s");
            }
            cluster.partition(&["S3"]);
            assert_eq!(cluster.service().headline, "The two sides diverge");
            assert_eq!(cluster.service().reason, "S3 has missed 2 events from S1 and S2. S1 and S2 have missed 1 from S3.");
        });
    }
}

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen_test]
fn the_canvas_shows_a_crash_and_a_partition() {
    simulate("clock/play", Options::new(), |cluster| {
        cluster.crash("S2");
        assert!(picture::has_badge(cluster, "S2"));
        assert!(!picture::has_badge(cluster, "S3"));
        cluster.restart("S2");
        assert!(!picture::has_badge(cluster, "S2"));

        // The clocks need no majority, so their sides have no labels. The rift is a wide black line.
        let with_rift = picture::ink(cluster) + 2_000;
        cluster.partition(&["S2"]);
        assert!(picture::ink(cluster) > with_rift);
        assert!(picture::shows(cluster, "S2"));
        cluster.heal();
        assert!(picture::ink(cluster) < with_rift);
    });
}
