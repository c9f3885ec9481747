//! Redlock with five lock servers, leases of 10 s and fencing tokens. Two clients take turns with the lock x.

#[cfg(target_arch = "wasm32")]
mod picture;

use netsplit_testing::{Cluster, Options, Request, simulate};
use std::time::Duration;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

fn options() -> Options {
    Options::new().seeds(5)
}

/// The clients do only what the test asks, and try only once.
fn by_hand() -> Options {
    options().traffic(false).setting("attempts", 1)
}

#[wasm_bindgen_test(unsupported = test)]
fn a_second_client_gets_the_lock_only_after_its_release() {
    simulate("lock/play", by_hand(), |cluster| {
        let rival = Request::new("acquire x").client("client 2");
        assert_eq!(cluster.ask("acquire x").outcome, "ok");
        let first_token: u64 = cluster.field("holder", "own-fence");
        assert_eq!(cluster.ask(rival).outcome, "fail");

        cluster.ask("release x");
        assert_eq!(cluster.ask(rival).outcome, "ok");
        assert!(cluster.field::<u64>("holder", "own-fence") > first_token);
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_crashed_holders_lock_is_free_when_its_lease_expires() {
    simulate("lock/play", by_hand(), |cluster| {
        let rival = Request::new("acquire x").client("client 2");
        cluster.ask("acquire x");
        cluster.crash("client 1");
        let lease_left: Duration = cluster.field("S1", "left");
        cluster.run(lease_left - Duration::from_millis(500));
        assert_eq!(cluster.ask(rival).outcome, "fail");

        cluster.run("300 ms");
        assert_eq!(cluster.ask(rival).outcome, "ok");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_paused_holder_is_no_outage_but_a_crashed_one_is() {
    simulate("lock/play", options(), |cluster| {
        let holder = cluster.one("holder");
        cluster.pause(holder);
        cluster.throughout("3 s", "service = up");
        assert_eq!(cluster.service().headline.to_lowercase(), format!("{holder} holds the lock"));
        assert!(cluster.service().reason.starts_with("It is paused"));

        cluster.crash(holder);
        assert_eq!(cluster.service().state, "down");
        assert!(cluster.service().reason.contains("has left keys behind"));
        cluster.within("15 s", "service = up and 1 client with role = holder");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn the_lock_needs_three_of_five_servers() {
    simulate("lock/play", by_hand(), |cluster| {
        cluster.crash("S1");
        cluster.crash("S2");
        assert_eq!(cluster.ask("acquire x").outcome, "ok");
        cluster.crash("S3");
        assert_eq!(cluster.ask("acquire y").outcome, "fail");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_restarted_server_waits_until_its_forgotten_leases_are_over() {
    simulate("lock/play", by_hand(), |cluster| {
        cluster.ask("acquire x");
        cluster.crash("S1");
        cluster.restart("S1");
        cluster.throughout("10 s", "S1.role = away");
        cluster.within("2 s", "S1.role = node");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_client_in_the_minority_gets_the_lock_only_after_the_partition_heals() {
    simulate("lock/play", by_hand(), |cluster| {
        cluster.partition(&["client 1", "S1", "S2"]);
        assert_eq!(cluster.ask("acquire x").outcome, "fail");
        cluster.within("1 s", "all S1, S2: keys = 0");

        cluster.heal();
        assert_eq!(cluster.ask("acquire x").outcome, "ok");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn fast_clocks_give_the_lock_to_two_clients() {
    simulate("lock/play", by_hand().allow("exclusion-by-belief").allow("covered-belief"), |cluster| {
        cluster.ask("acquire x");
        for server in ["S1", "S2", "S3"] {
            cluster.act(format!("{{ clock-rate = {{ node = '{server}', ppm = 1_000_000 }} }}"));
        }
        cluster.run("5 s");
        cluster.ask(Request::new("acquire x").client("client 2"));
        assert_eq!(cluster.all("holder"), ["client 1", "client 2"]);
        assert_eq!(cluster.service().state, "down");
        assert_eq!(cluster.service().headline, "2 clients hold the lock");
        cluster.within("0 s", "verdict exclusion-by-belief = violated");
    });
}

/// The holder writes without a second look at its lease, so only its fencing token can stop it.
fn careless_holder() -> Options {
    options().broken("write_without_recheck").allow("exclusion-by-belief")
}

#[wasm_bindgen_test(unsupported = test)]
fn the_storage_rejects_the_late_write_of_a_paused_holder() {
    simulate("lock/play", careless_holder(), pause_the_holder_past_its_lease);
}

#[wasm_bindgen_test(unsupported = test)]
#[should_panic(expected = "The check `exclusion-by-effect` failed")]
fn that_test_fails_if_the_storage_ignores_fencing_tokens() {
    simulate("lock/play", careless_holder().broken("unfenced"), pause_the_holder_past_its_lease);
}

fn pause_the_holder_past_its_lease(cluster: &Cluster) {
    let holder = cluster.one("holder");
    cluster.pause(holder);
    cluster.run("30 s");
    cluster.resume(holder);
    cluster.within("5 s", "Storage.rejected = 1");
}

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen_test]
fn the_canvas_shows_a_crash_and_a_partition() {
    simulate("lock/play", Options::new(), |cluster| {
        cluster.crash("S2");
        assert!(picture::has_badge(cluster, "S2"));
        assert!(!picture::has_badge(cluster, "S3"));
        cluster.restart("S2");
        assert!(!picture::has_badge(cluster, "S2"));

        cluster.partition(&["S2"]);
        assert!(picture::shows(cluster, "Side B"));
        cluster.heal();
        assert!(!picture::shows(cluster, "Side B"));
    });
}
