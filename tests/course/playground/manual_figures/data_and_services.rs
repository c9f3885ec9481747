//! The checks of the articles on stores, retries, regions and the event bus.

use super::{Check, Figure, Section, at_many_times, wait};
use netsplit_base::RunSide;
use netsplit_base::time::{MS, SECOND};
use netsplit_sim::plan::Plan;
use netsplit_words::{self as words, Lang};

pub(super) const CHECKS: &[(&str, &str, Check)] = &[
    ("docs/systems/store.md", "How it works", two_stores),
    ("docs/systems/store.md", "The CP store", write_back),
    ("docs/systems/store.md", "The AP store", quorums_and_conflicts),
    ("docs/systems/store.md", "What to try", cut_off_replica),
    ("docs/systems/rpc.md", "Making retries safe", request_ids),
    ("docs/systems/rpc.md", "Keeping retries from overloading the server", overload),
    ("docs/systems/rpc.md", "What to try", crashed_server),
    ("docs/systems/region.md", "Writing in every region", every_region),
    ("docs/systems/region.md", "Writing in one region", one_region),
    ("docs/systems/region.md", "Waiting for a second region", second_region),
    ("docs/systems/region.md", "What to try", cut_off_region),
    ("docs/systems/bus.md", "The path of an event", crashed_consumer),
    ("docs/systems/bus.md", "Duplicates, failures and order", duplicates_and_poison),
    ("docs/systems/bus.md", "Sagas", saga),
    ("docs/systems/bus.md", "What to try", cut_off_bus),
];

fn two_stores(section: &Section) -> Vec<String> {
    section.figure(0).shows("event store.cp.refused at client 1 and second (c2.stale = 1 and R1.value = 2)");
    Vec::new()
}

fn write_back(section: &Section) -> Vec<String> {
    let figure = section.figure(0);
    assert_eq!(figure.plan().mutants, ["no_write_back"]);
    figure.shows("R1.value = 2 and c2.read = 2 and c3.read = 1 and all R2, R3: value = 1");
    Vec::new()
}

fn quorums_and_conflicts(section: &Section) -> Vec<String> {
    let stale = section.figure(0);
    stale.shows("c2.read = 2 and second (R1.value = 2 and R2.value = 1)");
    let mut conflict = section.figure(1);
    conflict.famous_failure(section.button("keep the later")).shows("second c1.lost = yes");
    conflict.famous_failure(section.button("keep both")).shows("second all servers: siblings = 2");
    vec![format!("N is {}, W is {}", stale.setting("n"), stale.setting("w")), "changes x from 1 to 2".to_owned()]
}

fn cut_off_replica(section: &Section) -> Vec<String> {
    for mut figure in at_many_times(section, 100 * MS) {
        figure.press(section.button("Cut off R1"));
        figure.reaches(10 * SECOND, "event store.cp.refused at client 1");
        assert!(ap_copies_soon(&mut figure, |[r1, r2, _]| r1 != r2));
        figure.press(section.button("heal the network"));
        assert!(ap_copies_soon(&mut figure, |[r1, r2, r3]| r1 == r2 && r2 == r3));
    }
    Vec::new()
}

/// Plays until the values of the AP store's replicas are as wanted, for at most five seconds.
fn ap_copies_soon(figure: &mut Figure, are_wanted: fn([u64; 3]) -> bool) -> bool {
    for _ in 0..50 {
        wait(&mut figure.lab, 100 * MS);
        let values = || ["R1", "R2", "R3"].map(|replica| figure.number(replica, "value"));
        if are_wanted(figure.lab.run().with_focus(RunSide::Second, values)) {
            return true;
        }
    }
    false
}

fn request_ids(section: &Section) -> Vec<String> {
    let mut figure = section.figure(0);
    figure.famous_failure(section.button("without ids")).shows("S1.charges = 2");
    figure.famous_failure(section.button("with them")).shows("S1.charges = 1 and event rpc.replays");
    Vec::new()
}

fn overload(section: &Section) -> Vec<String> {
    let storm = section.figure(0);
    storm.shows("verdict recovers = violated");
    let mut again = Figure::at(&storm.id, storm.plan(), 0);
    again.reaches(20 * SECOND, "S1.status = paused");
    let paused_us = again.lab.cursor().at_us;
    again.reaches(20 * SECOND, "S1.status = running");
    let pause = (again.lab.cursor().at_us - paused_us) / SECOND;
    let calm = attempts_per_second(&storm.id, &storm.plan(), 0, paused_us);
    let end_us = storm.lab.cursor().at_us;
    let stormy = attempts_per_second(&storm.id, &storm.plan(), end_us - 20 * SECOND, end_us);

    let mut burst = section.figure(1);
    let calls = burst.plan().cluster.clients;
    burst.famous_failure(section.button("without jitter")).shows("exactly 20 operations fail");
    burst.famous_failure(section.button("with it")).shows(&format!("{calls} operations ok"));
    vec![
        format!("handle {} requests per second, and gets {calm}", SECOND / storm.setting("work_us")),
        format!("a pause of {pause} s"),
        format!("With {} attempts per call, the clients then send about {stormy} requests", storm.setting("attempts")),
        format!("a burst of {calls} calls"),
        "where 20 fail".to_owned(),
    ]
}

/// The rate at which attempts reach the server between two times, to the nearest 20.
fn attempts_per_second(id: &str, plan: &Plan, from_us: u64, to_us: u64) -> u64 {
    let [before, after] = [from_us, to_us].map(|at_us| Figure::at(id, plan.clone(), at_us).number("S1", "arrived"));
    let rate = (after - before) * SECOND / (to_us - from_us);
    (rate + 10) / 20 * 20
}

fn crashed_server(section: &Section) -> Vec<String> {
    for mut figure in at_many_times(section, 100 * MS) {
        figure.press(section.button("Crash the server"));
        figure.reaches(10 * SECOND, "c1.given-up = 1 and c1.timeouts >= 2");
        let succeeded = figure.number("client 1", "ok");
        figure.press(section.button("Restart it"));
        figure.reaches(10 * SECOND, &format!("c1.ok > {succeeded}"));
    }
    Vec::new()
}

fn every_region(section: &Section) -> Vec<String> {
    let mut own = section.figure(0);
    own.shows("Virginia.value = 2 and Ireland.value = 1");
    let [.., write, read] = &own.plan().interventions[..] else { panic!("Ann writes and reads") };
    let gap = (read.at.at_us - write.at.at_us) / MS;
    own.famous_failure(section.button("Ireland waits")).shows("event region.lacks-session and controller.missed-own-writes = 0");
    let mut conflict = section.figure(1);
    conflict.famous_failure(section.button("keep the later")).shows("controller.lost = 1 and all Virginia, Ireland: value = 2");
    conflict.famous_failure(section.button("keep both")).shows("controller.lost = 0 and Virginia.siblings = 2");
    vec!["changes x from 1 to 2".to_owned(), format!("{gap} ms later")]
}

fn one_region(section: &Section) -> Vec<String> {
    section.figure(0).shows("Virginia.status = crashed and Ireland.role = writer and controller.lost = 1");
    Vec::new()
}

fn second_region(section: &Section) -> Vec<String> {
    let figure = section.figure(0);
    figure.shows("event region.condition-fails at Bob and event region.write-unknown at Yuki");
    vec![format!("booking takes {}", words::duration(Lang::En, figure.number("controller", "write-latency")))]
}

fn cut_off_region(section: &Section) -> Vec<String> {
    for mut figure in at_many_times(section, 100 * MS) {
        figure.press(section.button("Cut off Ireland"));
        wait(&mut figure.lab, 8 * SECOND);
        assert_ne!(figure.number("Ireland", "value"), figure.number("Virginia", "value"));
        figure.press(section.button("heal the network"));
        figure.reaches(10 * SECOND, "controller.lost >= 1");
    }
    Vec::new()
}

fn crashed_consumer(section: &Section) -> Vec<String> {
    for mut figure in at_many_times(section, 100 * MS) {
        figure.press(section.button("Crash Billing"));
        let shipped = figure.number("Shipping", "effects");
        figure.reaches(20 * SECOND, &format!("Billing-queue.waiting >= 3 and Shipping.effects > {shipped}"));
        figure.press(section.button("restart it"));
        figure.reaches(10 * SECOND, "Billing-queue.waiting = 0");
    }
    Vec::new()
}

fn duplicates_and_poison(section: &Section) -> Vec<String> {
    let mut twice = section.figure(0);
    twice.famous_failure(section.button("without an inbox")).shows("Billing.effects = 2");
    twice.famous_failure(section.button("with one")).shows("Billing.effects = 1 and Billing.skipped >= 1");
    let mut poison = section.figure(1);
    poison.shows("Fraud-check.effects = 1 and event bus.does-not-try");
    poison.famous_failure(section.button("reports each")).shows("Fraud-check.effects = 2");
    Vec::new()
}

fn saga(section: &Section) -> Vec<String> {
    section.figure(0).shows("event bus.declines and event bus.releases and Stock.reserved = 0");
    Vec::new()
}

fn cut_off_bus(section: &Section) -> Vec<String> {
    for mut figure in at_many_times(section, 100 * MS) {
        figure.press(section.button("Cut off the bus"));
        figure.reaches(10 * SECOND, "Orders.unsent >= 3");
        let charged = figure.number("Billing", "effects");
        figure.press(section.button("heal the network"));
        figure.reaches(40 * SECOND, &format!("Orders.unsent = 0 and Billing.effects >= {}", charged + 3));
    }
    Vec::new()
}
