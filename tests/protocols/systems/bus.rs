//! The event bus: the behavior of bus, queues and sagas, declared designs, and the checks. Messages take 2 ms.

use crate::support::runs::{Planned, assert_unknown_after_a_gap, at, field, others, quiet, run, workload};
use crate::support::scenarios::built_in;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_json::{Value, json};
use netsplit_scenario::verify::ends_us;
use netsplit_sim::plan::{Action, Cluster, Cut, NodePlan, Plan, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::{naming, open, sized};

const HOUR_MS: u64 = 3_600_000;
const S: i64 = SECOND as i64;

/// A plan under construction. Nodes go by their names.
#[derive(Clone)]
struct Shop(Plan);

impl Shop {
    fn new(settings: &[(&str, i64)]) -> Shop {
        Shop(sized(quiet("bus", Cluster { servers: 1, clients: 1 }, settings, &[])))
    }

    fn designed(design: &Value, settings: &[(&str, i64)]) -> Shop {
        Shop(sized(Plan { design: Some(design.to_string()), ..Shop::new(settings).0 }))
    }

    fn node(&self, name: &str) -> NodeId {
        naming(&self.0).0.node(name).unwrap_or_else(|| panic!("no node {name}"))
    }

    fn ask(mut self, at_ms: u64, verb: &str, args: &[u64]) -> Shop {
        let planned: Planned<'_> = (at_ms, self.0.cluster.client(0), verb, args);
        self.0.workload.operations.extend(quiet("bus", self.0.cluster, &[], &[planned]).workload.operations);
        self
    }

    /// Orders of $80, one each millisecond.
    fn orders(self, at_ms: u64, count: u64) -> Shop {
        (0..count).fold(self, |shop, n| shop.ask(at_ms + n, "order", &[80]))
    }

    fn fault(mut self, at_ms: u64, action: Action) -> Shop {
        self.0.faults.push(at(at_ms, action));
        self
    }

    fn down(self, name: &str, from_ms: u64, to_ms: u64) -> Shop {
        let node = self.node(name);
        self.fault(from_ms, Action::Crash(node)).fault(to_ms, Action::Restart { node, empty: false })
    }

    /// Messages from one node to another are lost for a while.
    fn cut(self, from: &str, to: &str, from_ms: u64, to_ms: u64) -> Shop {
        let link = vec![(self.node(from), self.node(to))];
        self.fault(from_ms, Action::Cut(Cut::Links(link.clone()))).fault(to_ms, Action::Heal(link))
    }

    fn act(self, at_ms: u64, verb: &str, name: &str) -> Shop {
        self.act_with(at_ms, verb, name, &[], "")
    }

    fn act_with(self, at_ms: u64, verb: &str, name: &str, args: &[u64], text: &str) -> Shop {
        let action = Action::System { verb: verb.to_owned(), node: self.node(name), args: args.to_vec(), text: text.to_owned() };
        self.fault(at_ms, action)
    }

    fn until(&self, ms: u64) -> Played {
        Played(run(&self.0, ms * MS))
    }
}

struct Played(Box<dyn Run>);

impl Played {
    /// Numeric fields of one node.
    #[track_caller]
    fn of<const N: usize>(&self, node: &str, names: [&str; N]) -> [i64; N] {
        names.map(|name| match field(&*self.0, self.0.naming().node(node).expect("a node"), name) {
            Some(FieldValue::Int(value)) => value,
            other => panic!("{node}.{name}: {other:?}"),
        })
    }

    fn violated(&self) -> Vec<&'static str> {
        self.0.verdicts().iter().filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property).collect()
    }

    #[track_caller]
    fn passing(self) -> Played {
        assert_eq!(others(&*self.0, Status::Holds), [""; 0]);
        self
    }
}

/// One rule for all orders, one queue and one consumer.
fn line(target: &Value, consumer: &Value) -> Value {
    let mut own = json!({ "name": "Worker", "queue": "Work" });
    own.as_object_mut().unwrap().extend(consumer.as_object().unwrap().clone());
    json!({ "rules": [{ "name": "All", "pattern": { "source": ["orders"] }, "targets": [target] }], "queues": ["Work"], "consumers": [own] })
}

fn plain_line() -> Value {
    line(&json!("Work"), &json!({}))
}

#[test]
fn the_shop_routes_each_order_by_its_contents() {
    let shop =
        Shop::new(&[]).ask(10, "order", &[80]).ask(20, "download", &[500]).ask(30, "download", &[501]).ask(40, "order", &[900]);
    let played = shop.until(1_000).passing();
    assert_eq!(
        ["Billing", "Shipping", "Fraud check"].map(|name| played.of(name, ["delivered", "effects"])),
        [[4, 4], [2, 2], [2, 2]]
    );
    assert_eq!(played.of("Bus", ["archived", "pending"]), [4, 0]);
    assert_eq!(played.0.operations_with("ok"), 4);
}

#[test]
fn only_an_order_that_stands_can_be_canceled() {
    let played = Shop::new(&[])
        .ask(10, "order", &[80])
        .ask(20, "cancel", &[1])
        .ask(30, "cancel", &[1])
        .ask(40, "cancel", &[77])
        .until(1_000);
    assert_eq!((played.0.operations_with("ok"), played.0.operations_with("fail")), (2, 2));
    assert_eq!(played.passing().of("Bus", ["archived"]), [2]);
}

#[test]
fn a_failed_entry_is_sent_again_and_its_neighbors_are_not() {
    // The relay starts late, so that all three orders share a request.
    let shop = Shop::new(&[]).down("Relay", 5, 100).orders(10, 3).act(50, "fail", "Bus");
    assert_eq!(shop.until(500).of("Bus", ["archived"]), [2]);
    assert_eq!(shop.until(500).of("Orders", ["unsent"]), [1]);
    assert_eq!(shop.until(3_000).passing().of("Billing", ["delivered", "effects"]), [3, 3]);
}

#[test]
fn a_lost_reply_makes_a_second_event_that_a_fifo_queue_does_not_recognize() {
    for queue_type in [0, 1] {
        let played = Shop::new(&[("queue_type", queue_type)]).orders(10, 1).cut("Bus", "Relay", 5, 500).until(3_000).passing();
        assert_eq!(played.of("Bus", ["archived"]), [2]);
        assert_eq!(played.of("Billing", ["delivered", "skipped", "effects"]), [2, 1, 1]);
    }
}

#[test]
fn a_fifo_queue_drops_a_repeated_delivery_for_five_minutes() {
    // The queue's acknowledgments are lost. Each retry of the bus comes after one to two minutes, then after two to four, and so on.
    let delivered = |queue_type, until_ms| {
        let shop = Shop::designed(&plain_line(), &[("queue_type", queue_type), ("backoff_us", 120 * S)]);
        shop.orders(10, 1).cut("Work", "Bus", 5, HOUR_MS).until(until_ms).passing().of("Worker", ["delivered"])[0]
    };
    assert!(delivered(0, 299_000) > 1);
    assert_eq!(delivered(1, 299_000), 1);
    assert!(delivered(1, 900_000) > 1);
}

#[test]
fn each_target_has_a_policy_of_its_own() {
    let targets = json!([
        { "queue": "Once", "retries": 0 },
        { "queue": "Brief", "max_age_s": 60 },
        { "queue": "Bare", "retries": 2, "dead_letters": false },
        "Patient",
    ]);
    let names = ["Once", "Brief", "Bare", "Patient"];
    let design =
        json!({ "rules": [{ "name": "All", "pattern": r#"{"source": ["orders"]}"#, "targets": targets }], "queues": names });
    let shop = names.iter().fold(Shop::designed(&design, &[]).orders(10, 1), |shop, name| shop.down(name, 5, 100_000));
    let states = |ms| shop.until(ms).of("Bus", ["pending", "dead", "dropped"]);
    assert_eq!(
        [states(400), states(1_100), states(8_000), states(59_900), states(60_100)],
        [[4, 0, 0], [3, 1, 0], [2, 1, 1], [2, 1, 1], [1, 2, 1]]
    );
    let played = shop.act(300_000, "redrive", "Bus").until(301_000);
    assert_eq!(names.map(|name| played.of(name, ["waiting"])), [[1], [1], [0], [1]]);
    assert_eq!(played.violated(), ["nothing-dropped"]);
}

#[test]
fn a_target_that_is_down_for_25_hours_gets_its_100_events_by_a_redrive() {
    let shop = Shop::new(&[]).down("Billing queue", 5, 25 * HOUR_MS).orders(10, 100).act(25 * HOUR_MS + 1_000, "redrive", "Bus");
    assert_eq!(shop.until(20 * HOUR_MS).of("Bus", ["pending", "dead"]), [100, 0]);
    assert_eq!(shop.until(24 * HOUR_MS + 5_000).of("Bus", ["pending", "dead"]), [0, 100]);
    assert_eq!(shop.until(25 * HOUR_MS + 5_000).passing().of("Billing", ["delivered", "effects"]), [100, 100]);
}

#[test]
fn a_poison_message_is_received_as_often_as_permitted_and_returns_by_a_redrive() {
    let shop = Shop::new(&[("max_receives", 3)]).ask(10, "poison", &[]).act(100_000, "repair", "Fraud check");
    let shop = shop.down("Fraud check", 101_000, 102_000).act(103_000, "redrive", "Fraud queue");
    let state = |ms| {
        let played = shop.until(ms).passing();
        (played.of("Fraud queue", ["hidden", "dead"]), played.of("Fraud check", ["failed", "effects"]))
    };
    assert_eq!(
        [state(29_000), state(31_000), state(89_000), state(91_000)],
        [([1, 0], [1, 0]), ([1, 0], [2, 0]), ([1, 0], [3, 0]), ([0, 1], [3, 0])]
    );
    assert_eq!(state(104_000), ([0, 0], [3, 1]));
    assert_eq!(Shop::new(&[("max_receives", 0)]).ask(10, "poison", &[]).until(HOUR_MS).of("Fraud queue", ["dead"]), [0]);
}

/// Order 1, a poison message and order 3 wait in the queue when the consumer starts. Returns its effects and the dead letters.
fn around_poison(settings: &[(&str, i64)], until_ms: u64) -> [i64; 2] {
    let shop = Shop::designed(&plain_line(), &[settings, &[("long_poll_us", S)]].concat()).down("Worker", 5, 3_000);
    let played = shop.ask(2_000, "order", &[1]).ask(2_010, "poison", &[]).ask(2_020, "order", &[3]).until(until_ms).passing();
    [played.of("Worker", ["effects"])[0], played.of("Work", ["dead"])[0]]
}

#[test]
fn a_poison_message_takes_its_batch_along_unless_failures_are_reported() {
    assert_eq!(around_poison(&[], 200_000), [2, 1]);
    assert_eq!(around_poison(&[("report_failures", 0)], 200_000), [1, 3]);
}

#[test]
fn a_poison_message_blocks_only_its_own_fifo_group() {
    let singly = |queue_type, until_ms| around_poison(&[("queue_type", queue_type), ("batch_size", 1)], until_ms);
    assert_eq!(singly(1, 4_000), [2, 0]);
    assert_eq!([singly(2, 4_000), singly(2, 150_000), singly(2, 160_000)], [[1, 0], [1, 0], [2, 1]]);
}

#[test]
fn a_consumer_that_outlasts_the_visibility_timeout_gets_a_second_delivery_even_from_a_fifo_queue() {
    let settings = [("queue_type", 1), ("visibility_timeout_us", S), ("work_us", S * 3 / 2), ("concurrency", 2), ("inbox", 0)];
    let played = Shop::designed(&plain_line(), &settings).orders(10, 1).until(2_900);
    assert_eq!(played.of("Worker", ["effects"]), [2]);
    assert_eq!(played.violated(), ["one-effect"]);
}

#[test]
fn a_replay_reaches_an_edited_rule_and_is_not_archived() {
    let cheap = r#"{"replay-name": [{"prefix": "replay"}], "detail": {"total": [{"numeric": ["<", 100]}]}}"#;
    let shop =
        Shop::new(&[]).orders(10, 2).act_with(1_000, "edit-rule", "Bus", &[3], cheap).down("Bus", 1_100, 1_200).orders(1_500, 1);
    let played = shop.clone().act_with(2_000, "replay-to", "Bus", &[3], "").until(3_000).passing();
    assert_eq!(
        [played.of("Fraud check", ["effects"]), played.of("Billing", ["delivered"]), played.of("Bus", ["archived"])],
        [[3], [3], [3]]
    );
    assert_eq!(shop.act(2_000, "replay", "Bus").until(3_000).passing().of("Billing", ["delivered", "effects"]), [6, 3]);
}

#[test]
fn a_replay_out_of_order_turns_a_status_back_unless_versions_are_compared() {
    let tracked = |versions| {
        let shop = Shop::designed(&line(&json!("Work"), &json!({ "job": "track" })), &[("inbox", 0), ("versions", versions)]);
        let played = shop.orders(10, 1).ask(500, "cancel", &[1]).act(1_000, "replay", "Bus").until(2_000);
        (field(&*played.0, NodeId(4), "tracked"), played.violated())
    };
    assert_eq!(
        tracked(0),
        (Some(FieldValue::Word("bus.status.placed")), vec!["one-effect", "replay-is-harmless", "newest-status"])
    );
    assert_eq!(tracked(1), (Some(FieldValue::Word("bus.status.canceled")), vec![]));
}

#[test]
fn declared_events_have_their_own_source_type_and_fields() {
    let mut design = plain_line();
    design["events"] = json!([
        { "detail-type": "Login", "source": "site", "detail": { "ip": "192.0.2.7", "total": "none" } },
        { "detail-type": "Logout", "source": "site", "detail": { "ip": "198.51.100.7" } },
    ]);
    let detail = json!({ "ip": [{ "cidr": "192.0.2.0/24" }], "total": [{ "anything-but": 80 }] });
    design["rules"][0]["pattern"] = json!({ "source": ["site"], "time": [{ "prefix": "2026-01-01T00:01:0" }], "detail": detail });
    let shop = Shop::designed(&design, &[]).ask(10, "publish", &[1]).ask(61_000, "publish", &[1]).ask(62_000, "publish", &[2]);
    assert_eq!(shop.orders(63_000, 1).until(64_000).passing().of("Worker", ["effects"]), [1]);
}

/// Consumers that each publish an event of their own, and see the orders and, if `loops`, each other's events too.
fn publishers(count: usize, loops: bool) -> Value {
    let pattern = if loops { json!({ "detail": { "order": [{ "exists": true }] } }) } else { json!({ "source": ["orders"] }) };
    let each = |of: &dyn Fn(usize) -> Value| (0..count).map(of).collect::<Vec<Value>>();
    json!({
        "rules": each(&|n| json!({ "name": format!("Rule {n}"), "pattern": pattern, "targets": [format!("Queue {n}")] })),
        "queues": each(&|n| json!(format!("Queue {n}"))),
        "consumers": each(&|n| json!({ "name": format!("Worker {n}"), "queue": format!("Queue {n}"), "publishes": format!("Seen{n}") })),
    })
}

#[test]
fn a_rule_loop_ends_with_a_finding_however_widely_it_fans_out() {
    assert_eq!(Shop::designed(&publishers(3, false), &[]).orders(10, 1).until(5_000).passing().of("Bus", ["archived"]), [4]);
    for count in [1, 2, 16] {
        let shop = Shop::designed(&publishers(count, true), &[]).orders(10, 1);
        let played = shop.until(600_000);
        assert_eq!(played.violated(), ["no-rule-loop"], "{count}");
        assert_eq!([played.of("Queue 0", ["waiting", "hidden"]), played.of("Bus", ["pending", "dead"])], [[0, 0]; 2], "{count}");
        assert!(played.of("Bus", ["archived"])[0] < 10_000, "{count}: {:?}", played.of("Bus", ["archived"]));
    }
}

/// The items taken, the dollars charged, the orders shipped, and the open sagas.
fn books(played: &Played) -> [i64; 4] {
    [("Stock", "reserved"), ("Payment", "charged"), ("Shipping", "shipped"), ("Orders", "sagas")]
        .map(|(node, name)| played.of(node, [name])[0])
}

#[test]
fn a_saga_is_undone_whichever_step_is_refused() {
    for saga in [1, 2] {
        let shop = Shop::new(&[("saga", saga)]).orders(10, 1);
        assert_eq!(books(&shop.until(2_000).passing()), [1, 80, 1, 0]);
        for (refusing, effects) in [("Stock", [1, 0, 0]), ("Payment", [2, 1, 0]), ("Shipping", [2, 2, 1])] {
            let played = shop.clone().act(5, "decline", refusing).until(2_000).passing();
            assert_eq!(books(&played), [0; 4], "{refusing}");
            assert_eq!(["Stock", "Payment", "Shipping"].map(|name| played.of(name, ["effects"])[0]), effects, "{refusing}");
        }
        let limited = Shop::new(&[("saga", saga), ("stock", 2)]).ask(10, "order", &[501]).orders(1_000, 3);
        assert_eq!(books(&limited.until(4_000).passing()), [2, 160, 2, 0]);
    }
}

#[test]
fn a_compensation_that_overtakes_its_step_bars_it() {
    // The command to charge fails once, and returns 30 s later: after the timeout and the refund.
    let shop = Shop::new(&[("saga", 1)]).orders(10, 1).act(5, "fail", "Payment");
    assert_eq!(books(&shop.until(9_000)), [1, 0, 0, 1]);
    assert_eq!(books(&shop.until(20_000)), [0, 0, 0, 1]);
    let played = shop.until(40_000).passing();
    assert_eq!((books(&played), played.of("Payment", ["delivered"])), ([0; 4], [3]));
}

#[test]
fn the_orchestrator_resumes_its_timeouts_after_a_crash() {
    let shop = Shop::new(&[("saga", 1)]).orders(10, 1).down("Payment", 5, HOUR_MS).down("Saga", 2_000, 3_000);
    assert_eq!(shop.until(12_000).of("Payment queue", ["waiting", "hidden"]).iter().sum::<i64>(), 1);
    assert_eq!(shop.until(14_000).of("Payment queue", ["waiting", "hidden"]).iter().sum::<i64>(), 2);
    assert_eq!(books(&shop.until(HOUR_MS + 60_000).passing()), [0; 4]);
}

#[test]
fn a_saga_without_inboxes_charges_twice() {
    let played = Shop::new(&[("saga", 2), ("inbox", 0)]).orders(10, 1).cut("Bus", "Stock", 5, 500).until(5_000);
    assert_eq!(played.violated(), ["one-effect", "step-once", "books-balance"]);
    assert_eq!(books(&played)[1], 160);
}

#[test]
fn a_rule_that_misses_a_compensation_leaves_the_saga_half_done() {
    let shop = Shop::new(&[("saga", 2)]).act_with(5, "edit-rule", "Bus", &[1], r#"{"detail-type": ["OrderPlaced"]}"#);
    assert_eq!(shop.ask(10, "order", &[900]).until(2_000).violated(), ["all-or-nothing", "books-balance"]);
}

#[test]
fn an_empty_disk_shows_as_missing_messages() {
    for (away, wiped) in [("Billing queue", "Bus"), ("Billing", "Billing queue")] {
        let shop = Shop::new(&[]).down(away, 5, HOUR_MS).orders(10, 1);
        let node = shop.node(wiped);
        let shop = shop.fault(500, Action::Crash(node)).fault(600, Action::Restart { node, empty: true });
        assert_eq!(shop.until(700).violated(), ["all-accounted-for"], "{wiped}");
    }
}

#[test]
fn an_empty_disk_shows_in_an_outbox_and_in_ids_that_are_used_again() {
    let wiped = |shop: Shop, name| {
        let node = shop.node(name);
        shop.orders(10, 1).fault(500, Action::Crash(node)).fault(600, Action::Restart { node, empty: true }).orders(1_000, 1)
    };
    let cases = [
        wiped(Shop::new(&[]).down("Relay", 5, 800), "Orders"),
        wiped(Shop::new(&[("queue_type", 1)]), "Bus"),
        wiped(Shop::designed(&publishers(1, false), &[]), "Worker 0"),
    ];
    for (n, shop) in cases.iter().enumerate() {
        assert_eq!(shop.until(3_000).violated(), ["all-accounted-for"], "case {n}");
    }
}

#[test]
fn a_dropped_event_ends_its_saga_half_done() {
    let shop = Shop::new(&[("saga", 2), ("retries", 0), ("dead_letters", 0)]).down("Shipping queue", 5, 5_000).orders(10, 1);
    assert_eq!(shop.until(6_000).violated(), ["nothing-dropped", "all-or-nothing", "books-balance"]);
}

#[test]
fn a_loop_between_services_that_ignore_their_own_events_ends_too() {
    let mut design = publishers(16, true);
    for n in 0..16 {
        design["rules"][n]["pattern"] = json!({ "source": [{ "anything-but": format!("worker {n}") }] });
    }
    let played = Shop::designed(&design, &[]).orders(10, 1).until(600_000);
    assert_eq!(played.violated(), ["no-rule-loop"]);
    assert!(played.of("Bus", ["archived"])[0] < 10_000);
}

#[test]
fn a_consumer_works_on_no_more_batches_than_its_concurrency() {
    let mut shop = Shop::designed(&plain_line(), &[("concurrency", 3), ("batch_size", 1), ("work_us", S / 10)]).orders(500, 60);
    shop.0.network.default.delay_us_max = 40 * MS;
    (shop.0.disk.fsync_us_min, shop.0.disk.fsync_us_max) = (0, 0);
    let (mut played, mut most) = (shop.until(0), 0);
    while played.0.now_us() < 5 * SECOND {
        played.0.step(&mut NoTrace);
        let [delivered, effects] = played.of("Worker", ["delivered", "effects"]);
        most = most.max(delivered - effects);
    }
    assert_eq!(most, 3);
}

#[test]
fn a_batch_that_crosses_a_renewed_long_poll_waits_for_its_turn() {
    // The first batch is on its way when the consumer renews its poll at 1.1 s, and that poll gets the second order.
    let mut shop = Shop::designed(&plain_line(), &[("long_poll_us", S), ("work_us", S), ("batch_size", 1)]).orders(630, 2);
    (shop.0.network.default.delay_us_min, shop.0.network.default.delay_us_max) = (100 * MS, 100 * MS);
    let state = |ms| shop.until(ms).passing().of("Worker", ["delivered", "effects"]);
    assert_eq!([state(1_700), state(2_900), state(3_200)], [[2, 0], [2, 1], [2, 2]]);
}

/// One order for a consumer that needs 900 ms, from a queue that hides it for 700 ms.
fn slow_consumer(settings: &[(&str, i64)]) -> Shop {
    let slow = [("visibility_timeout_us", S * 7 / 10), ("work_us", S * 9 / 10)];
    Shop::designed(&plain_line(), &[&slow, settings].concat()).orders(10, 1)
}

#[test]
fn only_a_standard_queue_accepts_a_delete_after_the_visibility_timeout() {
    let delivered = |queue_type| slow_consumer(&[("queue_type", queue_type)]).until(1_500).passing().of("Worker", ["delivered"]);
    assert_eq!([0, 1, 2].map(delivered), [[1], [2], [2]]);
}

#[test]
fn a_message_becomes_a_dead_letter_only_at_the_receive_that_exceeds_the_limit() {
    let state = |settings: &[(&str, i64)], ms| {
        slow_consumer(&[settings, &[("max_receives", 1)]].concat()).until(ms).passing().of("Work", ["waiting", "dead"])
    };
    assert_eq!([state(&[], 850), state(&[], 2_000)], [[1, 0], [0, 0]], "the late delete removes it");
    assert_eq!([state(&[("queue_type", 1)], 850), state(&[("queue_type", 1)], 2_000)], [[1, 0], [0, 1]]);
    assert_eq!(state(&[("concurrency", 2)], 850), [0, 1], "a second poll is open");
    assert_eq!(state(&[("behaviour", 1)], 850), [0, 1]);
}

#[test]
fn the_backoff_begins_when_an_attempt_has_timed_out() {
    let state = |settings: &[(&str, i64)]| {
        let mut shop =
            Shop::designed(&plain_line(), &[settings, &[("backoff_us", S / 20), ("retries", 1)]].concat()).orders(10, 1);
        (shop.0.network.default.delay_us_min, shop.0.network.default.delay_us_max) = (100 * MS, 100 * MS);
        let played = shop.until(5_000).passing();
        [played.of("Bus", ["dead"])[0], played.of("Worker", ["delivered"])[0]]
    };
    assert_eq!([state(&[]), state(&[("attempt_timeout_us", S / 20)]), state(&[("behaviour", 1)])], [[0, 1], [1, 2], [1, 2]]);

    // Two attempts of 3 s with a backoff of 1 to 2 s between them, and none after the last.
    let shop = Shop::designed(&plain_line(), &[("attempt_timeout_us", 3 * S), ("backoff_us", 2 * S), ("retries", 1)]);
    let shop = shop.down("Work", 5, HOUR_MS).orders(10, 1);
    assert_eq!([7_000, 8_100].map(|ms| shop.until(ms).of("Bus", ["dead"])), [[0], [1]]);
}

#[test]
fn an_order_still_counts_as_waiting_after_its_client_has_given_up() {
    let shop = Shop::new(&[("saga", 2)]).cut("Orders", "client 1", 5, HOUR_MS).down("Relay", 5, HOUR_MS).orders(10, 1);
    let played = shop.until(60_000);
    assert_eq!(played.0.operations_with("unknown"), 1);
    let said: Vec<_> = played.0.verdicts().iter().map(|verdict| verdict.note.kind.key).collect();
    assert!(said.contains(&"bus.saved-is-published.waiting") && said.contains(&"bus.all-or-nothing.open"), "{said:?}");
}

#[test]
fn a_shop_with_a_saga_refuses_cancellations() {
    for saga in [1, 2] {
        let outcomes = |settings: &[(&str, i64)]| {
            let shop = Shop::new(&[settings, &[("saga", saga)]].concat()).down("Stock", 5, 1_000);
            let played = shop.orders(10, 1).ask(500, "cancel", &[1]).until(40_000).passing();
            ["ok", "fail"].map(|outcome| played.0.operations_with(outcome))
        };
        assert_eq!([outcomes(&[]), outcomes(&[("behaviour", 1)])], [[1, 1], [2, 0]]);
    }
}

#[test]
fn a_saga_stays_open_while_any_copy_of_a_dropped_event_is_left() {
    let shop = |settings: &[(&str, i64)]| {
        Shop::new(&[&[("saga", 2), ("retries", 0), ("dead_letters", 0), ("long_poll_us", S)], settings].concat()).orders(2_000, 1)
    };
    let queue_is_cut = |shop: Shop, from_ms, to_ms| shop.cut("Bus", "Payment queue", from_ms, to_ms);
    let in_queue = queue_is_cut(shop(&[]).down("Payment", 5, 8_000), 3_000, 6_000).act(3_100, "replay", "Bus");
    let at_bus = queue_is_cut(shop(&[("retries", 1), ("backoff_us", 1_000)]), 5, 4_200).act(3_500, "replay", "Bus");
    let in_outbox = queue_is_cut(shop(&[("publish_timeout_us", 3 * S)]), 5, 4_000).cut("Bus", "Stock", 5, 4_000);
    let in_message = shop(&[("attempt_timeout_us", 1_000)]);
    let dropped = &["nothing-dropped"][..];
    for (n, (shop, violated)) in
        [(in_queue, &[][..]), (at_bus, dropped), (in_outbox, dropped), (in_message, dropped)].iter().enumerate()
    {
        let played = shop.until(20_000);
        assert!(played.of("Bus", ["dropped"])[0] > 0, "case {n}");
        assert_eq!((books(&played), &played.violated()[..]), ([1, 80, 1, 0], *violated), "case {n}");
    }
}

#[test]
fn samples_of_one_type_differ_in_their_fields_and_totals() {
    let mut design: Value = netsplit_json::parse(include_str!("../../../src/systems/bus/lab/design/choreographed.json")).unwrap();
    let sample =
        |country: &str, total: u32| json!({ "detail-type": "OrderPlaced", "detail": { "country": country, "total": total } });
    design["events"] = json!([sample("DE", 10), sample("CH", 300)]);
    design["rules"][0]["pattern"] = json!({ "detail": { "country": ["CH"] } });
    let played = Shop::designed(&design, &[]).ask(10, "publish", &[1]).ask(20, "publish", &[2]).until(2_000).passing();
    assert_eq!(books(&played), [1, 300, 1, 0]);
}

#[test]
fn a_switch_between_sagas_keeps_each_action_at_the_node_with_its_name() {
    let lesson = netsplit_scenario::library::find("bus/payment-fails").expect("the library holds it");
    let lesson = netsplit_scenario::compile(lesson, netsplit_toolkit::info("bus").unwrap()).unwrap();
    let before = Shop(lesson.plan.clone()).down("Saga", 1, 2).act(3, "decline", "Payment");
    let after = Shop(lesson.lesson.switches[0].switched(1, before.0).expect("the option exists"));
    assert_eq!(after.0.faults, Shop(Plan { faults: Vec::new(), ..after.0.clone() }).act(3, "decline", "Payment").0.faults);
}

#[test]
fn only_the_checks_that_fit_the_design_are_listed() {
    let count = |shop: Shop| shop.until(1).0.verdicts().len();
    assert_eq!([Shop::new(&[]), Shop::new(&[("queue_type", 1)]), Shop::new(&[("saga", 1)])].map(count), [6, 7, 10]);
}

#[test]
fn events_that_no_checker_saw_leave_the_verdicts_open() {
    let mut plan = Shop::new(&[]).0;
    plan.workload.generator = Some(workload(10 * MS, 20 * MS, &[("order", 1)]));
    assert_unknown_after_a_gap(&plan);
}

#[test]
fn a_wrong_design_is_refused_at_its_position() {
    let changed = |pointer: &str, value: Value| {
        let mut design = line(&json!({ "queue": "Work", "retries": 1 }), &json!({ "job": "charge" }));
        *crate::support::json::at(&mut design, pointer).expect("the place exists") = value;
        design
    };
    let cases = [
        (changed("/rules/0/pattern", json!({ "source": "orders" })), "design.rules[0].pattern"),
        (changed("/rules/0/pattern", json!("{")), "design.rules[0].pattern"),
        (changed("/rules/0/targets/0/queue", json!("Other")), "design.rules[0].targets[0].queue"),
        (changed("/rules/0/targets/0/retries", json!(186)), "design.rules[0].targets[0].retries"),
        (changed("/rules/0/targets", json!(vec!["Work"; 6])), "design.rules[0].targets"),
        (changed("/rules/0", json!({ "name": "All" })), "design.rules[0]"),
        (changed("/queues", json!(["Work", "work"])), "design.queues[1]"),
        (changed("/queues/0", json!("<b>")), "design.queues[0]"),
        (changed("/consumers/0/name", json!("WORK")), "design.consumers[0].name"),
        (changed("/consumers/0/job", json!("sing")), "design.consumers[0].job"),
        (changed("/consumers/0/job", json!("saga-payment")), "design.consumers"),
        (json!({ "rule": [] }), "design.rule"),
        (publishers(17, false), "design.queues"),
    ];
    for (design, place) in cases {
        let error = open(&Shop::designed(&design, &[]).0).err().unwrap_or_else(|| panic!("{design} opens"));
        assert_eq!(error.place, place, "{error}");
    }
    Shop::designed(&json!({}), &[]).orders(10, 1).until(1_000).passing();
}

#[test]
fn a_setting_of_a_single_node_applies_there_and_is_refused_elsewhere() {
    let with = |name| {
        let mut shop = Shop::new(&[]).orders(10, 1).act(500, "replay", "Bus");
        let settings = vec![Setting { name: "inbox".to_owned(), value: 0 }];
        shop.0.nodes.push(NodePlan { node: shop.node(name), name: None, settings });
        shop
    };
    let played = with("Shipping").until(1_000);
    assert_eq!([played.of("Billing", ["effects"]), played.of("Shipping", ["effects"])], [[1], [2]]);
    assert_eq!(open(&with("Billing queue").0).err().map(|error| error.place).as_deref(), Some("nodes[0].settings.inbox"));
}

#[test]
fn the_lesson_on_duplicates_ends_on_time_when_edited_rules_skip_its_order() {
    let mut lesson = built_in("bus/delivered-twice");
    let usual_us = ends_us(&lesson).expect("it runs");
    let expensive = r#"{"detail": {"total": [{"numeric": [">", 100]}]}}"#;
    for rule in [1, 2] {
        lesson.plan = Shop(lesson.plan).act_with(2_400, "edit-rule", "Bus", &[rule], expensive).0;
        assert_eq!(ends_us(&lesson).expect("it runs"), usual_us, "rule {rule}");
    }
}

/// Worker and Rival read the same queue.
fn competing(settings: &[(&str, i64)]) -> Shop {
    let mut design = plain_line();
    design["consumers"].as_array_mut().unwrap().push(json!({ "name": "Rival", "queue": "Work" }));
    Shop::designed(&design, settings)
}

fn effects(played: &Played) -> [i64; 2] {
    ["Worker", "Rival"].map(|name| played.of(name, ["effects"])[0])
}

#[test]
fn competing_consumers_share_the_messages_of_every_type_of_queue() {
    for queue_type in 0..3 {
        let shop = competing(&[("queue_type", queue_type), ("batch_size", 1)]);
        let spaced = (1..=8).fold(shop.clone(), |shop, n| shop.orders(200 * n, 1));
        assert_eq!(effects(&spaced.until(3_000).passing()), [4, 4]);
        assert_eq!(effects(&shop.orders(10, 8).until(3_000).passing()), [4, 4]);
    }
}

#[test]
fn a_competing_consumer_takes_over_unless_the_message_was_deleted_first() {
    for (crashed, expected) in [("Worker", [0, 2]), ("Rival", [2, 0])] {
        let settings = [("work_us", S), ("visibility_timeout_us", 3 * S), ("batch_size", 1)];
        let mut shop = competing(&settings).orders(10, 2).down(crashed, 500, HOUR_MS);
        assert_eq!(effects(&shop.until(6_000).passing()), expected);
        shop.0.mutants.push("delete_first".to_owned());
        let played = shop.until(6_000);
        assert_eq!(played.violated(), ["deleted-is-handled"]);
        assert_eq!(played.0.verdicts().into_iter().find_map(|verdict| verdict.evidence).unwrap().nodes, [shop.node(crashed)]);
    }
}
