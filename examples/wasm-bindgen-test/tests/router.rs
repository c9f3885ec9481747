//! DNS routing to four regions. Checkers probe each region every 30 s, and users cache an answer for 60 s.

#[cfg(target_arch = "wasm32")]
mod picture;

use netsplit_testing::{Cluster, Options, Request, simulate};
use std::time::Duration;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

fn options() -> Options {
    Options::new().seeds(2)
}

#[wasm_bindgen_test(unsupported = test)]
fn a_failover_waits_for_the_health_checks_and_then_for_the_caches() {
    simulate("router/play", options(), fail_over_from_virginia);
}

#[wasm_bindgen_test(unsupported = test)]
#[should_panic(expected = "The check `cached-for-ttl` failed")]
fn that_test_fails_if_resolvers_ignore_the_ttl() {
    simulate("router/play", options().broken("ignores_ttl"), fail_over_from_virginia);
}

fn fail_over_from_virginia(cluster: &Cluster) {
    cluster.crash("Virginia");
    cluster.within("10 s", "service = partial");
    assert_eq!(cluster.service().reason, "Virginia is not running, but DNS still finds it healthy.");

    cluster.within("105 s", "DNS.healthy != Virginia");
    assert_eq!(cluster.service().state, "partial");
    assert_eq!(cluster.service().reason, "DNS has dropped Virginia, but some users still have it cached.");

    cluster.within("65 s", "service = up");
    assert_eq!(cluster.service().reason, "DNS has dropped Virginia, and sends users elsewhere.");
}

#[wasm_bindgen_test(unsupported = test)]
fn users_leave_a_dead_region_about_one_ttl_after_dns_drops_it() {
    for ttl_s in [10, 40] {
        simulate("router/play", quick().setting("ttl_us", format!("{ttl_s} s")), |cluster| {
            cluster.crash("Virginia");
            cluster.within("45 s", "DNS.healthy != Virginia");
            let stale_for = cluster.within("1 min", "service = up");
            assert!(stale_for.abs_diff(Duration::from_secs(ttl_s)) < Duration::from_secs(5), "{stale_for:?}");
        });
    }
}

/// With these settings, a failover takes less than a minute.
fn quick() -> Options {
    options().setting("check_interval_us", "10 s").setting("ttl_us", "5 s")
}

#[wasm_bindgen_test(unsupported = test)]
fn users_return_to_a_restarted_region() {
    simulate("router/play", quick(), |cluster| {
        cluster.crash("Ireland");
        cluster.within("1 min", "DNS.healthy != Ireland and service = up");

        cluster.restart("Ireland");
        cluster.throughout("15 s", "DNS.healthy != Ireland");
        cluster.within("30 s", "DNS.healthy = Ireland and Ireland.load > 100");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_short_pause_causes_errors_but_no_failover() {
    simulate("router/play", options(), |cluster| {
        cluster.pause("Tokyo");
        cluster.within("10 s", "users-in-Seoul.errors > 0");

        cluster.resume("Tokyo");
        cluster.throughout("100 s", "DNS.healthy = Tokyo");
        assert_eq!(cluster.service().state, "up");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_region_that_is_cut_off_leaves_dns_until_the_partition_heals() {
    simulate("router/play", quick(), |cluster| {
        cluster.partition(&["Oregon"]);
        cluster.within("1 min", "DNS.healthy = 3 and service = up");
        assert_eq!(cluster.field::<Vec<String>>("DNS", "healthy"), ["Virginia", "Ireland", "Tokyo"]);

        cluster.heal();
        cluster.within("45 s", "DNS.healthy = 4");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn one_checker_that_cannot_reach_a_region_is_outvoted() {
    simulate("router/play", quick(), |cluster| {
        cluster.act("{ cut = { links = ['checker Sydney <-> Ireland'] } }");
        cluster.throughout("1 min", "DNS.healthy = 4");
        assert_eq!(cluster.field::<Vec<String>>("checker Sydney", "healthy"), ["Virginia", "Tokyo", "Oregon"]);
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_drained_region_loses_its_users_without_an_error() {
    simulate("router/play", quick(), |cluster| {
        assert!(cluster.field::<u64>("Ireland", "load") > 100);
        cluster.ask("drain Ireland");
        cluster.throughout("15 s", "all clients: errors = 0");
        assert_eq!(cluster.field::<u64>("Ireland", "load"), 0);
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_payment_whose_reply_is_lost_is_charged_once() {
    simulate("router/play", options(), |cluster| {
        cluster.act("{ cut = { links = ['Ireland -> users in Paris'] } }");
        assert_eq!(cluster.ask(Request::new("pay x 5").client("users in Paris")).outcome, "ok");
        assert_eq!(cluster.field::<u64>("payments", "recognized"), 1);
        assert_eq!(cluster.field::<u64>("payments", "value"), 5);
    });
}

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen_test]
fn the_canvas_shows_a_crash_and_a_partition() {
    simulate("router/play", Options::new(), |cluster| {
        cluster.crash("Tokyo");
        assert!(picture::has_badge(cluster, "Tokyo"));
        assert!(!picture::has_badge(cluster, "Ireland"));
        cluster.restart("Tokyo");
        assert!(!picture::has_badge(cluster, "Tokyo"));

        cluster.partition(&["Tokyo"]);
        assert!(picture::shows(cluster, "cannot reach it"));
        cluster.heal();
        assert!(!picture::shows(cluster, "cannot reach it"));
    });
}
