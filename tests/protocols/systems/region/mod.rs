//! Data in many regions: what each mode promises and costs, what a failover loses, and which plans are refused.

mod controls;
mod map;

use crate::support::cases::{case_count, one_in};
use crate::support::runs::{at, field, others, restart, run, trouble};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{Action, ClockPlan, Cut, Generator, NodePlan, Operation, Plan, PlannedOperation, Setting};
use netsplit_toolkit::{info, open};
use netsplit_words::{self as words, Lang};

pub(crate) const CONTROLLER: NodeId = NodeId(1);
pub(crate) const VIRGINIA: NodeId = NodeId(2);
pub(crate) const IRELAND: NodeId = NodeId(3);
pub(crate) const TOKYO: NodeId = NodeId(4);
pub(crate) const MODES: [&str; 4] = ["multi_active", "strong", "one_writer", "home_region"];

fn setting(name: &str, value: &str) -> Setting {
    let choices = info("region").expect("the system").choices.iter().find(|(of, _)| *of == name);
    let chosen = choices.and_then(|(_, names)| names.iter().position(|known| *known == value)).map(|at| at as i64);
    Setting { name: name.to_owned(), value: chosen.unwrap_or_else(|| value.parse().expect("a number")) }
}

/// A user at each region, and one health checker.
pub(crate) fn plan(regions: u16, settings: &[(&str, &str)]) -> Plan {
    let mut plan = Plan::new("region", regions + 3, 1);
    plan.cluster.clients = regions;
    plan.settings = settings.iter().map(|(name, value)| setting(name, value)).collect();
    plan.settings.push(setting("regions", &regions.to_string()));
    plan
}

/// Has a user send a request such as `put x 1`, to the region that DNS names or to the target.
pub(crate) fn ask(plan: &mut Plan, at_ms: u64, user: u16, request: &str, target: Option<NodeId>) {
    let words: Vec<&str> = request.split(' ').collect();
    let args = words[2..].iter().map(|number| number.parse().expect("a number")).collect();
    let operation = Operation { verb: words[0].to_owned(), key: words[1].to_owned(), args, target };
    plan.workload.operations.push(PlannedOperation { at_us: at_ms * MS, client: plan.cluster.client(user), operation });
}

/// Ten requests per second from each user.
pub(crate) fn keep_busy(plan: &mut Plan, until_s: u64, mix: &[&str]) {
    let mix = mix.iter().map(|verb| ((*verb).to_owned(), 1)).collect();
    plan.workload.generator = Some(Generator {
        start_us: 2 * SECOND,
        end_us: until_s * SECOND,
        every_us_min: 100 * MS,
        every_us_max: 100 * MS,
        keys: 3,
        mix,
    });
}

pub(crate) fn order(verb: &str, node: NodeId) -> Action {
    Action::System { verb: verb.to_owned(), node, args: Vec::new(), text: String::new() }
}

pub(crate) fn cut_off(plan: &Plan, region: NodeId) -> Action {
    Action::Cut(Cut::Islands(vec![vec![region, plan.cluster.client(region.0 - VIRGINIA.0)]]))
}

/// A count, or a duration in microseconds.
pub(crate) fn figure(run: &dyn Run, node: NodeId, name: &str) -> u64 {
    match field(run, node, name) {
        Some(FieldValue::Int(number)) => number.cast_unsigned(),
        Some(FieldValue::DurationUs(us)) => us,
        other => panic!("{name}: {other:?}"),
    }
}

fn results(run: &dyn Run) -> Vec<String> {
    run.operations(100).into_iter().map(|operation| operation.response.unwrap_or(operation.outcome.to_owned())).collect()
}

fn assert_settled(run: &dyn Run, regions: u16, what: &str) {
    assert_eq!(others(run, Status::Holds), Vec::<String>::new(), "{what}");
    let stored = |at: u16| run.stored(NodeId(VIRGINIA.0 + at));
    assert!((1..regions).all(|at| stored(at) == stored(0)) && !stored(0).items.is_empty(), "{what}: {:?}", stored(0));
}

#[test]
fn a_seat_is_sold_twice_only_where_two_regions_decide_alone() {
    for (mode, second, lost) in [
        ("multi_active", "swapped", 1),
        ("strong", "not swapped", 0),
        ("one_writer", "not swapped", 0),
        ("home_region", "not swapped", 0),
    ] {
        let mut plan = plan(3, &[("mode", mode)]);
        ask(&mut plan, 4_000, 0, "book 14A 1", None);
        ask(&mut plan, 4_250, 1, "book 14A 2", None);
        let run = run(&plan, 8 * SECOND);
        assert_eq!(results(&*run), ["swapped", second], "{mode}");
        assert_eq!((figure(&*run, CONTROLLER, "lost"), figure(&*run, TOKYO, "value")), (lost, 1 + lost), "{mode}");
        assert_settled(&*run, 3, mode);
    }
}

#[test]
fn siblings_and_a_crdt_keep_what_the_last_writer_drops() {
    for (conflicts, request, value, siblings, lost) in [
        ("wall_clock", "add x", 2, 0, 1),
        ("crdt", "add x", 3, 0, 0),
        ("hybrid_clock", "put x", 2, 1, 1),
        ("siblings", "put x", 2, 2, 0),
    ] {
        let mut plan = plan(3, &[("conflicts", conflicts)]);
        ask(&mut plan, 1_000, 0, &format!("{request} 1"), None);
        ask(&mut plan, 1_100, 1, &format!("{request} 2"), None);
        let run = run(&plan, 4 * SECOND);
        let found = [(TOKYO, "value"), (TOKYO, "siblings"), (CONTROLLER, "lost")].map(|(node, name)| figure(&*run, node, name));
        assert_eq!(found, [value, siblings, lost], "{conflicts}");
    }
}

#[test]
fn a_strong_write_costs_a_round_trip_to_the_nearest_region() {
    let latency_ms = |mode| {
        let mut plan = plan(3, &[("mode", mode)]);
        plan.cluster.clients = 1;
        keep_busy(&mut plan, 10, &["put"]);
        figure(&*run(&plan, 10 * SECOND), CONTROLLER, "write-latency") / MS
    };
    // The round trip is 5 ms within Virginia, and 68 ms to Ireland.
    assert!((5..=6).contains(&latency_ms("multi_active")), "{}", latency_ms("multi_active"));
    assert!((71..=77).contains(&latency_ms("strong")), "{}", latency_ms("strong"));
}

#[test]
fn two_replicas_and_a_witness_lose_nothing_with_either_replica() {
    for (down, other) in [(VIRGINIA, IRELAND), (IRELAND, VIRGINIA)] {
        let mut plan = plan(3, &[("mode", "strong"), ("witness", "1"), ("timeout_us", "9000000")]);
        ask(&mut plan, 3_000, 0, "put x 7", Some(down));
        ask(&mut plan, 5_100, 2, "get x", Some(other));
        plan.faults =
            vec![at(3_000 - 100, Action::Cut(Cut::Links(vec![(down, other), (other, down)]))), at(5_000, Action::Crash(down))];
        if down == IRELAND {
            plan.faults.remove(0);
        }
        let run = run(&plan, 20 * SECOND);
        assert_eq!((results(&*run), run.violation_count()), (vec!["done".to_owned(), "7".to_owned()], 0));
        assert_ne!(
            field(&*run, plan.cluster.client(2), "region"),
            Some(FieldValue::Node(Some(TOKYO))),
            "DNS never names the witness"
        );
    }
}

/// The shares, in percent of all writes, that were never readable and that lost against an older write. Ireland and Tokyo, 101 ms
/// apart, each write one key at random moments, once per second on average.
fn losses_under_skew(skew_ms: i64, conflicts: &str, mutants: &[&str]) -> [f64; 2] {
    const SECONDS: u64 = 2_000;
    let mut plan = plan(2, &[("conflicts", conflicts), ("batch_us", "0")]);
    let place = |node, name| NodePlan { node, name: None, settings: vec![setting("place", name)] };
    plan.nodes = vec![place(NodeId(2), "Ireland"), place(NodeId(3), "Tokyo")];
    plan.clocks = vec![ClockPlan { node: NodeId(3), wall_offset_us: skew_ms * 1_000, rate_ppm: 0 }];
    plan.mutants = mutants.iter().map(|id| (*id).to_owned()).collect();
    let mut draws = Sequence::new(1, Purpose::Workload, 0);
    for n in 0..2 * SECONDS {
        ask(&mut plan, draws.range(100, SECONDS * 1_000), (n % 2) as u16, &format!("put x {}", n + 1), None);
    }
    let run = run(&plan, (SECONDS + 1) * SECOND);
    assert_eq!(figure(&*run, CONTROLLER, "acknowledged"), 2 * SECONDS);
    ["never-readable", "lost-to-older"].map(|name| 100.0 * figure(&*run, CONTROLLER, name) as f64 / (2 * SECONDS) as f64)
}

/// The expected shares follow from Poisson arrivals: with skew s and delay d, the slow region's write is never readable if the fast
/// region wrote between s and d earlier, and loses against an older write if it wrote within the last min(s, d).
#[test]
fn a_fast_clock_wins_as_often_as_theory_says() {
    let table = [
        (0, 0.0, 0.0, 0.0),
        (10, 0.0, 0.5, 0.5),
        (100, 0.0, 4.7, 4.7),
        (500, 16.3, 3.2, 4.7),
        (1_000, 29.4, 1.9, 4.7),
        (5_000, 49.6, 0.0, 4.7),
    ];
    for (skew_ms, never_readable, by_wall_clock, by_others) in one_in(3, table) {
        for (conflicts, mutants, expected) in [
            ("wall_clock", &[][..], [never_readable, by_wall_clock]),
            ("wall_clock", &["local_write_wins"], [0.0, by_others]),
            ("hybrid_clock", &[], [0.0, by_others]),
        ] {
            let found = losses_under_skew(skew_ms, conflicts, mutants);
            // Three standard errors of 4,000 samples, and the table's last digit.
            let is_near = |(found, expected): (&f64, &f64)| {
                (found - expected).abs() <= 3.0 * (expected * (100.0 - expected) / 4e3).sqrt() + 0.1
            };
            assert!(
                found.iter().zip(&expected).all(is_near),
                "{skew_ms} ms, {conflicts}, {mutants:?}: {found:?}, not {expected:?}"
            );
        }
    }
}

#[test]
fn the_log_waits_out_an_outage_and_a_restart_of_its_own_region() {
    let mut plan = plan(3, &[]);
    plan.cluster.clients = 1;
    keep_busy(&mut plan, 70, &["put"]);
    plan.faults = vec![
        at(10_000, Action::Crash(TOKYO)),
        at(71_000, Action::Crash(VIRGINIA)),
        at(72_000, restart(VIRGINIA)),
        at(75_000, restart(TOKYO)),
    ];
    let during = run(&plan, 70 * SECOND);
    assert!((600..=606).contains(&figure(&*during, VIRGINIA, "backlog")) && figure(&*during, TOKYO, "lag") / SECOND == 60);
    assert_eq!(others(&*during, Status::Holds).len(), 2, "draining and convergence are unknown");
    let after = run(&plan, 80 * SECOND);
    assert_settled(&*after, 3, "drained");
    assert_eq!([figure(&*after, VIRGINIA, "backlog"), figure(&*after, CONTROLLER, "lost")], [0, 0]);
}

#[test]
fn a_failover_loses_exactly_the_acknowledged_writes_that_no_read_finds_afterward() {
    for (verb, is_cut_off) in [("failover", false), ("failover", true), ("switchover", false)] {
        let mut plan = plan(3, &[("mode", "one_writer"), ("promotion_us", "1000000")]);
        for n in 0..40 {
            ask(&mut plan, 1_050 + 100 * n, 0, &format!("put k{} 1", n + 3), None);
            ask(&mut plan, 20_000 + n, 0, &format!("get k{}", n + 3), None);
        }
        plan.faults = vec![at(3_000, order(verb, IRELAND))];
        if is_cut_off {
            plan.faults.extend([at(2_000, cut_off(&plan, VIRGINIA)), at(10_000, Action::Heal(Vec::new()))]);
        }
        let run = run(&plan, 21 * SECOND);
        let results = results(&*run);
        let gone = (0..40).filter(|n| results[*n] == "done" && results[40 + n] == "nothing").count() as u64;
        let expected = if is_cut_off {
            30..=35
        } else if verb == "failover" {
            1..=6
        } else {
            0..=0
        };
        assert!(expected.contains(&gone), "{verb}, {is_cut_off}: {gone}");
        assert_eq!(figure(&*run, CONTROLLER, "lost"), gone, "{verb}, {is_cut_off}");
        // One write per 100 ms. The span ends with the failover, or when the old writer learns of it after the heal.
        let spans_ms = match gone {
            0 => 0..1,
            _ if is_cut_off => 10_000 - (5_050 - 100 * gone)..11_100 - (5_050 - 100 * gone),
            _ => 100 * (gone - 1) + 1..100 * gone,
        };
        let rpo_ms = figure(&*run, CONTROLLER, "rpo") / MS;
        assert!(spans_ms.contains(&rpo_ms), "{verb}, {is_cut_off}: {rpo_ms} ms for {gone} writes");
        assert_eq!(field(&*run, VIRGINIA, "writer"), Some(FieldValue::Node(Some(IRELAND))));
        assert_settled(&*run, 3, verb);
    }
}

#[test]
fn the_rpo_of_one_lost_write_lasts_until_the_crash() {
    let mut plan = plan(3, &[("mode", "one_writer")]);
    ask(&mut plan, 1_000, 0, "put x 1", None);
    plan.faults = vec![at(1_300, Action::Crash(VIRGINIA)), at(3_000, order("failover", IRELAND))];
    let [at_risk, lost] = [2, 4].map(|seconds| figure(&*run(&plan, seconds * SECOND), CONTROLLER, "rpo"));
    assert!((290 * MS..300 * MS).contains(&lost) && at_risk == lost, "{at_risk}, {lost}");
}

#[test]
fn the_rpo_of_one_lost_write_lasts_until_its_writer_is_replaced_or_steps_down() {
    for (write_s, expected_s) in [(10, 10), (22, 3)] {
        let mut plan = plan(3, &[("mode", "one_writer"), ("promotion_us", "1000000")]);
        ask(&mut plan, write_s * 1_000, 0, "put x 1", None);
        plan.faults = vec![
            at(3_000, cut_off(&plan, VIRGINIA)),
            at(20_000, order("failover", IRELAND)),
            at(25_000, Action::Heal(Vec::new())),
        ];
        let run = run(&plan, 30 * SECOND);
        assert_eq!(figure(&*run, CONTROLLER, "lost"), 1);
        assert_eq!((figure(&*run, CONTROLLER, "rpo") + 100 * MS) / SECOND, expected_s);
    }
}

#[test]
fn the_rto_counts_stalls_that_show_only_after_a_short_outage() {
    let failover = |at_ms| Some(at(at_ms, order("failover", IRELAND)));
    for (mode, more, expected_ms) in [
        ("one_writer", failover(5_200), 30_200..30_500),
        ("one_writer", failover(8_000), 30_000..30_300),
        ("strong", None, 1_000..4_000),
        ("multi_active", None, 500..620),
    ] {
        let mut plan = plan(3, &[("mode", mode)]);
        plan.cluster.clients = 1;
        keep_busy(&mut plan, 45, &["put"]);
        plan.faults = [at(5_000, Action::Crash(VIRGINIA)), at(5_500, restart(VIRGINIA))].into_iter().chain(more).collect();
        let rto_ms = figure(&*run(&plan, 45 * SECOND), CONTROLLER, "rto") / MS;
        assert!(expected_ms.contains(&rto_ms), "{mode}: {rto_ms} ms, not {expected_ms:?}");
    }
}

#[test]
fn a_stall_long_after_an_outage_does_not_count_against_it() {
    let mut plan = plan(3, &[]);
    ask(&mut plan, 60_000, 0, "put x 1", None);
    let user = Action::Cut(Cut::Islands(vec![vec![plan.cluster.client(0)]]));
    plan.faults = vec![at(5_000, Action::Crash(VIRGINIA)), at(6_000, restart(VIRGINIA)), at(59_000, user)];
    assert_eq!(figure(&*run(&plan, 70 * SECOND), CONTROLLER, "rto"), 0);
}

#[test]
fn a_user_who_gives_up_has_not_recovered() {
    let outage = [at(5_000, Action::Crash(VIRGINIA)), at(5_500, restart(VIRGINIA))];
    // The only write times out during the promotion.
    let mut promoting = plan(3, &[("mode", "one_writer")]);
    ask(&mut promoting, 7_000, 0, "put x 1", None);
    promoting.faults = outage.iter().cloned().chain([at(5_200, order("failover", IRELAND))]).collect();
    // The region is back, but its user never gets through again.
    let mut apart = plan(3, &[]);
    keep_busy(&mut apart, 10, &["put"]);
    let user = Action::Cut(Cut::Islands(vec![vec![apart.cluster.client(0)]]));
    apart.faults = outage.into_iter().chain([at(5_200, user)]).collect();
    for plan in [promoting, apart] {
        assert_eq!(figure(&*run(&plan, 30 * SECOND), CONTROLLER, "rto"), 25 * SECOND);
    }
}

#[test]
fn a_writer_that_dns_does_not_trust_yet_is_replaced_only_if_it_stays_unhealthy() {
    let reboot = |at_ms| vec![at(at_ms, Action::Crash(CONTROLLER)), at(at_ms + 500, restart(CONTROLLER))];
    let crash = |at_ms| vec![at(at_ms, Action::Crash(VIRGINIA))];
    for (faults, until_s, writer) in [
        (reboot(120_000), 400, VIRGINIA),
        (reboot(114_000), 400, VIRGINIA),
        (crash(120_000), 265, IRELAND),
        ([crash(120_000), reboot(130_000)].concat(), 280, IRELAND),
        // Once DNS has trusted the writer, a restart gives it no more time.
        ([crash(300_000), reboot(360_000)].concat(), 410, IRELAND),
    ] {
        let mut plan = plan(3, &[("mode", "one_writer"), ("auto_failover", "1"), ("promotion_us", "1000000")]);
        plan.faults =
            vec![at(1_000, Action::Crash(VIRGINIA)), at(110_000, restart(VIRGINIA)), at(115_000, order("switchover", VIRGINIA))];
        plan.faults.extend(faults);
        let writer_at = |at_s| field(&*run(&plan, at_s * SECOND), CONTROLLER, "writer");
        assert_eq!(
            [113, 119, until_s].map(writer_at),
            [IRELAND, VIRGINIA, writer].map(|node| Some(FieldValue::Node(Some(node))))
        );
    }
}

#[test]
fn the_session_verdict_names_a_conflict_as_an_exception() {
    let mut plan = plan(3, &[("sessions", "1")]);
    plan.clocks = vec![ClockPlan { node: IRELAND, wall_offset_us: 5_000_000, rate_ppm: 0 }];
    ask(&mut plan, 1_000, 1, "put x 1", None);
    ask(&mut plan, 3_000, 0, "put x 2", None);
    ask(&mut plan, 4_000, 0, "get x", None);
    let run = run(&plan, 8 * SECOND);
    assert_eq!((results(&*run), run.violation_count()), (["done", "done", "1"].map(str::to_owned).into(), 0));
    for key in ["region.session-reads.holds", "session-reads.about"] {
        assert!(words::format(Lang::En, key, &[]).contains("conflict"), "{key}");
    }
}

#[test]
fn the_rto_ends_when_the_last_user_can_write_again() {
    let settings = [("mode", "one_writer"), ("auto_failover", "1"), ("check_interval_us", "10000000"), ("ttl_us", "5000000")];
    let mut plan = plan(3, &settings);
    keep_busy(&mut plan, 120, &["put"]);
    plan.faults = vec![at(20_000, Action::Crash(VIRGINIA))];
    let run = run(&plan, 120 * SECOND);
    let first_reply = |user| {
        let operations =
            run.operations(4_000).into_iter().filter(|it| it.client == plan.cluster.client(user) && it.outcome == "ok");
        operations.filter_map(|it| it.returned_us).filter(|at_us| *at_us > 21 * SECOND).min().expect("a reply")
    };
    let rto_us = figure(&*run, CONTROLLER, "rto");
    assert_eq!(Some(rto_us + 20 * SECOND), (0..3).map(first_reply).max());
    // Three checks with 4 s each and 10 s between them, up to 10 s before the first, and a promotion of 30 s.
    assert!((62 * SECOND..=73 * SECOND).contains(&rto_us), "{rto_us}");
    assert_eq!(field(&*run, CONTROLLER, "writer"), Some(FieldValue::Node(Some(IRELAND))));
}

#[test]
fn a_restart_repeats_a_promotion_only_if_it_was_not_complete() {
    for (crash_ms, result) in [(5_000, "unknown"), (12_000, "done")] {
        let mut plan = plan(3, &[("mode", "one_writer"), ("promotion_us", "10000000"), ("timeout_us", "1000000")]);
        ask(&mut plan, 13_000, 1, "put x 1", None);
        plan.faults = vec![
            at(1_000, order("failover", IRELAND)),
            at(crash_ms, Action::Crash(IRELAND)),
            at(crash_ms + 100, restart(IRELAND)),
        ];
        assert_eq!(results(&*run(&plan, 15 * SECOND)), [result]);
    }
}

#[test]
fn a_switchover_to_a_region_that_is_down_is_canceled() {
    for crash_ms in [1_000, 3_000] {
        let mut plan = plan(3, &[("mode", "one_writer")]);
        ask(&mut plan, 1_500, 0, "put x 1", None);
        ask(&mut plan, 5_000, 0, "put x 2", None);
        ask(&mut plan, 17_000, 0, "put x 3", None);
        plan.faults = vec![at(crash_ms, Action::Crash(IRELAND)), at(4_000, order("switchover", IRELAND))];
        let run = run(&plan, 20 * SECOND);
        assert_eq!(results(&*run), ["done", "unknown", "done"], "{crash_ms}");
        assert_eq!(field(&*run, CONTROLLER, "writer"), Some(FieldValue::Node(Some(VIRGINIA))));
    }
}

#[test]
fn a_refused_booking_stays_refused_when_it_is_repeated() {
    for interruption in [vec![Action::Crash(VIRGINIA), restart(VIRGINIA)], vec![order("switchover", IRELAND)]] {
        let mut plan = plan(3, &[("mode", "one_writer"), ("batch_us", "0")]);
        let replies = vec![(VIRGINIA, plan.cluster.client(0))];
        ask(&mut plan, 500, 1, "put x 1", None);
        ask(&mut plan, 2_000, 0, "book x 2", None);
        ask(&mut plan, 2_600, 1, "delete x", None);
        ask(&mut plan, 5_000, 1, "get x", None);
        plan.faults = vec![at(1_900, Action::Cut(Cut::Links(replies))), at(2_900, Action::Heal(Vec::new()))];
        plan.faults.extend(interruption.into_iter().zip(2_100..).map(|(action, at_ms)| at(at_ms, action)));
        assert_eq!(results(&*run(&plan, 6 * SECOND)), ["done", "not swapped", "done", "nothing"]);
    }
}

#[test]
fn an_automatic_failover_prefers_the_current_database_and_respects_an_operator() {
    let settings = [("mode", "one_writer"), ("auto_failover", "1"), ("check_interval_us", "5000000"), ("promotion_us", "0")];
    let writer_after = |faults| {
        let plan = Plan { faults, ..plan(3, &settings) };
        field(&*run(&plan, 120 * SECOND), CONTROLLER, "writer")
    };
    // Virginia returns only after Ireland has failed, so only Tokyo has Ireland's database.
    let twice = vec![at(1_000, Action::Crash(VIRGINIA)), at(60_000, Action::Crash(IRELAND)), at(60_001, restart(VIRGINIA))];
    let early = vec![at(1_000, Action::Crash(TOKYO)), at(60_000, restart(TOKYO)), at(60_001, order("switchover", TOKYO))];
    assert_eq!([twice, early].map(writer_after), [TOKYO; 2].map(|node| Some(FieldValue::Node(Some(node)))));
}

#[test]
fn the_rto_covers_every_kind_of_stall() {
    let outage = [at(10_000, Action::Crash(VIRGINIA)), at(30_000, restart(VIRGINIA))];
    for (settings, more) in [
        (&[("mode", "one_writer"), ("timeout_us", "500000")][..], None),
        (&[("mode", "one_writer")], Some(at(25_000, Action::Pause(TOKYO)))),
        (&[("mode", "home_region")], None),
    ] {
        let mut plan = plan(3, settings);
        plan.cluster.clients = 2;
        keep_busy(&mut plan, 40, &["put"]);
        plan.faults = outage.iter().cloned().chain(more).collect();
        assert_eq!(figure(&*run(&plan, 40 * SECOND), CONTROLLER, "rto") / SECOND, 20, "{settings:?}");
    }
    let mut idle = Plan { faults: outage.into(), ..plan(3, &[]) };
    ask(&mut idle, 11_000, 0, "put x 1", None);
    assert_eq!(figure(&*run(&idle, 100 * SECOND), CONTROLLER, "rto"), 20 * SECOND, "no write is waiting after the outage");
}

#[test]
fn the_count_of_lost_writes_follows_second_failovers_crashes_and_lost_disks() {
    let wipe = |node| Action::Restart { node, empty: true };
    let cut = Action::Cut(Cut::Links(vec![(VIRGINIA, IRELAND), (VIRGINIA, TOKYO), (IRELAND, VIRGINIA)]));
    let revived = vec![at(100, cut), at(6_000, order("failover", IRELAND)), at(8_000, order("failover", VIRGINIA))];
    let loser_down = vec![at(4_550, Action::Crash(VIRGINIA))];
    let disks = [VIRGINIA, IRELAND].into_iter().flat_map(|node| [at(6_000, Action::Crash(node)), at(6_001, wipe(node))]);
    let two_disks = disks.chain([at(100, Action::Crash(TOKYO))]).collect();
    for (mode, faults, expected) in
        [("one_writer", revived, [1, 0]), ("multi_active", loser_down, [1, 1]), ("strong", two_disks, [2, 2])]
    {
        let mut plan = Plan { faults, ..plan(3, &[("mode", mode)]) };
        ask(&mut plan, 4_000, 0, "put x 1", None);
        if mode != "one_writer" {
            ask(&mut plan, 4_250, 1, "put x 2", None);
        }
        assert_eq!([7, 9].map(|at_s| figure(&*run(&plan, at_s * SECOND), CONTROLLER, "lost")), expected, "{mode}");
    }
}

#[test]
fn a_write_in_flight_survives_the_loss_of_its_only_disk() {
    let mut plan = plan(3, &[("batch_us", "0")]);
    ask(&mut plan, 1_000, 0, "put x 1", None);
    plan.faults = vec![at(1_010, Action::Crash(VIRGINIA)), at(1_011, Action::Restart { node: VIRGINIA, empty: true })];
    assert_eq!([1_020, 2_000].map(|at_ms| figure(&*run(&plan, at_ms * MS), CONTROLLER, "lost")), [1, 0]);
}

#[test]
fn the_rpo_stops_at_a_crash_and_shows_a_new_risk_after_a_failover() {
    let mut plan = plan(3, &[("mode", "one_writer"), ("promotion_us", "0")]);
    ask(&mut plan, 2_000, 0, "put x 1", None);
    ask(&mut plan, 31_000, 1, "put x 2", None);
    let isolate = |node| cut_off(&plan, node);
    plan.faults = vec![
        at(1_000, isolate(VIRGINIA)),
        at(3_000, Action::Crash(VIRGINIA)),
        at(20_000, order("failover", IRELAND)),
        at(30_000, isolate(IRELAND)),
    ];
    let rpo_s = |at_s| (figure(&*run(&plan, at_s * SECOND), CONTROLLER, "rpo") + 100 * MS) / SECOND;
    assert_eq!([19, 60].map(rpo_s), [1, 29]);
}

#[test]
fn session_reads_are_checked_after_a_switchover() {
    let mut plan = plan(3, &[("mode", "one_writer"), ("sessions", "1")]);
    ask(&mut plan, 1_000, 0, "put x 7", None);
    ask(&mut plan, 4_000, 0, "get x", Some(TOKYO));
    plan.faults = vec![
        at(100, Action::Cut(Cut::Links(vec![(VIRGINIA, TOKYO), (IRELAND, TOKYO)]))),
        at(2_000, order("switchover", IRELAND)),
    ];
    assert_eq!(run(&plan, 5 * SECOND).violation_count(), 0);
    plan.mutants = vec!["ignores_token".to_owned()];
    assert_eq!(run(&plan, 5 * SECOND).violation_count(), 1);
}

#[test]
fn a_session_token_makes_another_region_wait_for_the_own_write() {
    for (mode, (sessions, read, missed)) in ["multi_active", "one_writer", "home_region"]
        .into_iter()
        .flat_map(|mode| [(mode, ("0", "nothing", 1)), (mode, ("1", "7", 0))])
    {
        let mut plan = plan(3, &[("mode", mode), ("sessions", sessions)]);
        ask(&mut plan, 1_000, 0, "put x 7", None);
        ask(&mut plan, 1_100, 0, "get x", Some(TOKYO));
        let run = run(&plan, 5 * SECOND);
        assert_eq!(results(&*run), ["done", read], "{mode}");
        assert_eq!((figure(&*run, CONTROLLER, "missed-own-writes"), run.violation_count()), (missed, 0), "{mode}");
    }
}

#[test]
fn every_mode_settles_after_random_faults() {
    // The first 16 seeds pair each mode with each rule for conflicts.
    for seed in 0..case_count(16, 24) as usize {
        let (mode, conflicts) = (MODES[seed % 4], ["siblings", "wall_clock", "hybrid_clock", "crdt"][seed / 4 % 4]);
        let mut plan = Plan {
            seed: seed as u64,
            ..plan(3, &[("mode", mode), ("conflicts", conflicts), ("sessions", "1"), ("promotion_us", "500000")])
        };
        keep_busy(&mut plan, 28, &["put", "get", "add", "cas"]);
        plan.faults = trouble(&plan, 20 * SECOND);
        if mode == "one_writer" {
            plan.faults.extend([
                at(5_000, order("failover", TOKYO)),
                at(9_000, order("switchover", IRELAND)),
                at(14_000, order("failover", VIRGINIA)),
            ]);
        }
        assert_settled(&*run(&plan, 45 * SECOND), 3, &format!("seed {seed}, {mode}"));
    }
}

#[test]
fn twenty_one_regions_converge() {
    for mode in ["multi_active", "one_writer", "home_region"] {
        let mut plan = plan(21, &[("mode", mode)]);
        keep_busy(&mut plan, 5, &["put"]);
        assert_settled(&*run(&plan, 8 * SECOND), 21, mode);
    }
}

#[test]
fn impossible_plans_are_refused_with_the_reason() {
    let refusal = |plan: &Plan| open(plan).err().map(|error| error.to_string()).unwrap_or_default();
    let with = |settings: &[(&str, &str)], request: &str, target| {
        let mut plan = plan(3, settings);
        ask(&mut plan, 0, 0, request, target);
        plan
    };
    let failing_over = |mode, node| Plan { faults: vec![at(1, order("failover", node))], ..plan(3, &[("mode", mode)]) };
    for (plan, reason) in [
        (plan(2, &[("mode", "strong")]), "without a witness"),
        (plan(5, &[("mode", "strong")]), "exactly three regions"),
        (with(&[("mode", "strong"), ("witness", "1")], "get x", Some(TOKYO)), "Tokyo is the witness"),
        (with(&[], "get x", Some(CONTROLLER)), "the regions are Virginia, Ireland, Tokyo"),
        (with(&[], "put x 0", None), "values start at 1"),
        (with(&[], "put 140A 1", None), "a seat such as 14A"),
        (failing_over("one_writer", CONTROLLER), "not a region"),
        (failing_over("strong", IRELAND), "only the mode one_writer"),
    ] {
        assert!(refusal(&plan).contains(reason), "{reason}: {}", refusal(&plan));
    }
    let mut two_and_a_witness = plan(2, &[("mode", "strong"), ("witness", "1")]);
    two_and_a_witness.cluster.servers += 1;
    assert_eq!(refusal(&two_and_a_witness), "");
}
