//! The card names the cause that the run shows, and counts the waits that a setting causes as outages.

use super::service::{plan, says};
use crate::support::lab::{lab_at, lab_of, seek};
use crate::support::scenarios::from_toml;
use crate::support::scenes::texts;
use netsplit_base::RunSide;
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_sim::plan::Plan;

/// A run of a system, from the lines of its `[plan]`.
fn plan_of(system: &str, lines: &str) -> Plan {
    from_toml(&format!("system = \"{system}\"\n[plan]\nend = \"20 min\"\n{lines}")).plan
}

/// The router after an operator's request at 30 s.
fn routed(settings: &str, ask: &str, at_s: u64) -> Playback {
    let lines = format!(
        r#"cluster = {{ servers = 8, clients = 3 }}
        settings = {{ {settings} }}
        operations = [{{ at = "30 s", client = "client 1", ask = "{ask}" }}]"#
    );
    lab_at(plan_of("router", &lines), at_s * SECOND)
}

/// Locks on three Raft servers. Client 1 takes `x` at 1 s, and client 2 asks for it at 3 s.
fn locked(settings: &str, faults: &str) -> Plan {
    let lines = format!(
        r#"cluster = {{ servers = 4, clients = 3 }}
        settings = {{ raft = 1, ttl_us = "6 s", {settings} }}
        operations = [{{ at = "1 s", client = "client 1", ask = "acquire x" }}, {{ at = "3 s", client = "client 2", ask = "acquire x" }}]
        faults = [{faults}]"#
    );
    plan_of("lock", &lines)
}

/// The starts and the ends of the outages up to a time, in tenths of a second.
fn outage_edges(plan: Plan, end_s: u64) -> Vec<u64> {
    let mut lab = lab_of(plan);
    let mut edges = Vec::new();
    for tenth in 0..end_s * 10 {
        seek(&mut lab, tenth * 100 * MS + 50 * MS);
        if Availability::of(lab.run()).service(RunSide::First).expect("the system is built in").harm == (edges.len() % 2 == 0) {
            edges.push(tenth);
        }
    }
    edges
}

fn picture_text(lab: &Playback, view: &str) -> String {
    texts(&lab.scene(view, &ViewOptions::sized(1066.0, 430.0)).expect(view)).join(" ")
}

#[test]
fn a_dropped_region_with_users_is_told_with_their_cause_whether_or_not_requests_fail() {
    for ask in ["fail Ireland 100", "drain Ireland"] {
        for (settings, cause) in [
            (r#"ttl_us = "10 s", connection_us = "30 min""#, "but open connections still keep users there."),
            (r#"ttl_us = "10 s", late_resolvers = 4, least_ttl_us = "30 min""#, "still cache it, and ignore the TTL."),
            (r#"ttl_us = "30 min""#, "but some users still have it cached."),
            (r#"ttl_us = "30 min", connection_us = "2 s""#, "but some users still have it cached."),
            (r#"ttl_us = "10 s", connection_us = "20 s""#, "and sends users elsewhere."),
        ] {
            let card = says(&routed(settings, ask, 200));
            assert!(card.contains("DNS has dropped Ireland, ") && card.ends_with(cause), "{ask}, {settings}: {card}");
        }
    }
}

#[test]
fn a_region_without_a_fallback_is_not_called_dropped() {
    let card = says(&routed(r#"policy = "geolocation", default_record = 0"#, "fail Virginia 100", 300));
    assert!(card.ends_with("DNS finds Virginia unhealthy, but still sends users there who have no other region."), "{card}");
}

#[test]
fn the_map_does_not_count_open_connections_as_caches() {
    for (settings, part) in [(r#"connection_us = "30 min""#, " s open connections"), ("connection_us = 0", " s DNS caches")] {
        let map = picture_text(&routed(settings, "fail Ireland 100", 300), "map");
        assert!(map.contains(part), "{map}");
    }
}

#[test]
fn a_user_of_a_dropped_region_is_told_why_it_stays() {
    for (faults, cause) in [("", "still has it cached."), (r#"{ at = "1 s", do = { cut = { isolate = "client 1" } } }"#, "DNS")] {
        let lines = format!(
            r#"cluster = {{ servers = 6, clients = 1 }}
            settings = {{ ttl_us = "10 min" }}
            faults = [{{ at = "1 s", do = {{ crash = "Virginia" }} }}, {faults}]"#
        );
        let card = says(&lab_at(plan_of("region", &lines), 200 * SECOND));
        assert!(card.contains("DNS has dropped Virginia, but") && card.contains(cause), "{card}");
        assert_eq!(card.contains("cannot reach DNS"), !faults.is_empty(), "{card}");
    }
}

#[test]
fn an_outage_lasts_through_the_lease_and_the_lock_delay() {
    let crash = r#"{ at = "4 s", do = { crash = "client 1" } }"#;
    let restart = format!(r#"{crash}, {{ at = "4500 ms", do = {{ restart = "client 1" }} }}"#);
    // The last renewal is at 3 s, so the lease ends at 9 s.
    for faults in [crash, &restart] {
        assert_eq!(outage_edges(locked("lock_delay_us = 0", faults), 25), [40, 90], "{faults}");
        assert_eq!(outage_edges(locked(r#"lock_delay_us = "11 s""#, faults), 25), [40, 200], "{faults}");
    }
    let card = says(&lab_at(locked(r#"lock_delay_us = "11 s""#, crash), 12 * SECOND));
    assert_eq!(card, "Nobody can get the lock. The lock delay blocks the lock for another 8 s.");
    assert_eq!(outage_edges(plan("lock/raft-lock-delay"), 14), [20, 100]);
}

#[test]
fn a_paused_holder_is_no_outage_but_its_lock_delay_is() {
    let pause = r#"{ at = "4 s", do = { pause = "client 1" } }"#;
    assert_eq!(outage_edges(locked("lock_delay_us = 0", pause), 25), [0; 0]);
    assert_eq!(outage_edges(locked(r#"lock_delay_us = "11 s""#, pause), 25), [90, 200]);
}

#[test]
fn a_lock_delay_blocks_its_waiter_while_another_lock_is_held() {
    let mut plan = locked(r#"lock_delay_us = "11 s""#, r#"{ at = "4 s", do = { crash = "client 1" } }"#);
    let other = r#"cluster = { servers = 4, clients = 3 }
        operations = [{ at = "3500 ms", client = "client 3", ask = "acquire y" }]"#;
    plan.workload.operations.extend(plan_of("lock", other).workload.operations);
    let card = says(&lab_at(plan, 12 * SECOND));
    assert!(card.starts_with("Client 2 is locked out. The lock delay blocks"), "{card}");
}

#[test]
fn a_lock_on_raft_speaks_of_servers_and_commits() {
    for (fault, reason) in [
        (
            r#"{ cut = { islands = [["S1", "client 2"]] } }"#,
            "Client 2 reaches only S1, which lacks a majority and can commit nothing.",
        ),
        (r#"{ cut = { isolate = "client 2" } }"#, "Client 2 reaches no Raft server."),
        (r#"{ crash = "S1" } }, { at = "4 s", do = { crash = "S2" }"#, "Only 1 of 3 Raft servers is running. A commit needs 2."),
    ] {
        for recipe in ["zookeeper = 0", "zookeeper = 1", "permits = 2, fencing = 0"] {
            let lab = lab_at(locked(recipe, &format!(r#"{{ at = "4 s", do = {fault} }}"#)), 6 * SECOND);
            assert!(says(&lab).contains(reason), "{recipe}: {}", says(&lab));
            assert!(!picture_text(&lab, "cluster").contains("can vote"), "{}", picture_text(&lab, "cluster"));
        }
    }
}

#[test]
fn a_lock_that_waits_for_the_doubt_timeout_is_an_outage() {
    let lines = r#"cluster = { servers = 3, clients = 1 }
        settings = { doubt_timeout_us = "20 s" }
        network = { delay = "100 ms" }
        operations = [{ at = "1 s", client = "client 1", ask = "put x 1" }]
        faults = [{ at = "1280 ms", do = { crash = "S1" } }, { at = "2 s", do = { restart = "S1" } }]"#;
    let card = says(&lab_at(plan_of("commit", lines), 15 * SECOND));
    assert!(card.starts_with("A key stays locked. ") && card.contains("has missed the decision on T1"), "{card}");
    assert!(matches!(outage_edges(plan_of("commit", lines), 30)[..], [13, 213..=215]));
}

#[test]
fn a_long_timer_does_not_excuse_the_wait_that_it_causes() {
    let lines = r#"cluster = { servers = 4, clients = 1 }
        settings = { propose_delay_us = "20 s", view_timeout_us = "60 s", client_deadline_us = "60 s" }
        operations = [{ at = "2 s", client = "client 1", ask = "put x 1" }]"#;
    let card = says(&lab_at(plan_of("pbft", lines), 12 * SECOND));
    assert_eq!(card, "No client is served. Client 1 has waited 10 s for an answer.");
}
