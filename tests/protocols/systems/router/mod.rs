//! Global routing as figures: how long users need to leave a region, that a crowd and single users see the same, and what comes of
//! plans in which nothing can work.

mod cluster;
mod controls;
mod faults;
mod map;
mod words;

use crate::support::runs::{at, field, others, run};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_router::core::places::named;
use netsplit_router::traffic::{Rate, seconds_of, traffic_of};
use netsplit_sim::plan::{Action, NodePlan, Operation, Plan, PlannedOperation, Setting};
use netsplit_toolkit::open;

const VIRGINIA: NodeId = NodeId(2);

fn settings(settings: &[(&str, i64)]) -> Vec<Setting> {
    settings.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect()
}

fn plan(regions: u16, checkers: u16, clients: u16, more: &[(&str, i64)]) -> Plan {
    let mut plan = Plan::new("router", 2 + regions + checkers, 1);
    plan.cluster.clients = clients;
    plan.settings = settings(more);
    plan.settings.extend(settings(&[("regions", regions.into())]));
    plan
}

fn duration(run: &dyn Run, node: NodeId, name: &str) -> u64 {
    match field(run, node, name) {
        Some(FieldValue::DurationUs(us)) => us,
        other => panic!("{name}: {other:?}"),
    }
}

/// Three failed checks, and then the caches: 102 s and 60 s with default checks, 42 s and 60 s with fast ones. The vote of the last
/// checker that counts takes half a second more at most.
#[test]
fn the_last_user_has_moved_after_162_seconds_at_worst_and_after_102_with_fast_checks() {
    for (interval, noticed_s, left_s) in [(30, 102, 162), (10, 42, 102)] {
        let mut slowest = (0, 0);
        for seed in 0..20 {
            let mut plan = plan(3, 16, 21, &[("check_interval_us", interval * SECOND as i64)]);
            plan.seed = seed;
            plan.faults = vec![at(100_000 + seed * 731, Action::Crash(VIRGINIA))];
            let run = run(&plan, 300 * SECOND);
            let (noticed, left) = (duration(&*run, VIRGINIA, "noticed-after"), duration(&*run, VIRGINIA, "left-after"));
            let failover = traffic_of(&*run).and_then(|traffic| traffic.failover).expect("Virginia is down");
            assert_eq!((failover.limit.checks_s, failover.limit.total_s()), (noticed_s, left_s));
            assert!(failover.is_over && failover.elapsed.total_s().abs_diff(left / SECOND) <= 1, "{failover:?}");
            slowest = (slowest.0.max(noticed), slowest.1.max(left));
            assert_eq!(others(&*run, Status::Holds), Vec::<String>::new());
        }
        let within = |us: u64, most_s: u64| us <= most_s * SECOND + SECOND / 2 && us >= (most_s - 20) * SECOND;
        assert!(within(slowest.0, noticed_s) && within(slowest.1, left_s), "{slowest:?} with checks every {interval} s");
    }
}

/// Ten minutes of users in Paris whom DNS sends to two regions by weight, one of which fails a fifth of all requests: the share of the
/// first region, and the share of errors, in parts per thousand.
fn shares(clients: u16, requests: i64) -> (u64, u64) {
    let mut plan = plan(2, 3, clients, &[("policy", 3), ("ttl_us", 5_000_000), ("requests", requests), ("resolvers", 20)]);
    let paris = i64::from(named("Paris").expect("a place")) + 1;
    let own = |node: u16, own: &[(&str, i64)]| NodePlan { node: NodeId(node), name: None, settings: settings(own) };
    plan.nodes = (7..7 + clients).map(|node| own(node, &[("place", paris)])).collect();
    plan.nodes.extend([own(2, &[("weight", 3)]), own(3, &[("weight", 1)])]);
    let operation = Operation { verb: "fail".to_owned(), key: "us-east-1".to_owned(), args: vec![20], target: None };
    plan.workload.operations = vec![PlannedOperation { at_us: 0, client: NodeId(7), operation }];
    let run = run(&plan, 601 * SECOND);
    let seconds = seconds_of(&*run, 1);
    let sum = |region: usize| seconds.iter().fold(Rate::default(), |sum, second| sum.and(second.regions[region]));
    let (first, second) = (sum(0), sum(1));
    assert!(seconds.len() >= 599 && first.requests > 20_000, "{first:?} in {} seconds", seconds.len());
    let all = u64::from(first.requests + second.requests);
    (u64::from(first.requests) * 1_000 / all, u64::from(first.errors + second.errors) * 1_000 / all)
}

/// A resolver's answer moves all users behind it: 2,400 answers to 20 resolvers have a standard error of 0.9 %.
#[test]
fn a_crowd_and_single_users_see_the_same_shares_and_errors() {
    let (crowd, single) = (shares(1, 100), shares(100, 1));
    for (share, errors) in [crowd, single] {
        assert!(share.abs_diff(750) <= 30 && errors.abs_diff(150) <= 8, "{crowd:?} of a crowd, {single:?} of single users");
    }
}

#[test]
fn open_connections_and_minimum_ttls_keep_users_in_a_drained_region() {
    let load = |more: &[(&str, i64)], at_s: u64| {
        let mut plan = plan(2, 3, 2, more);
        let operation = Operation { verb: "drain".to_owned(), key: "Virginia".to_owned(), args: Vec::new(), target: None };
        plan.workload.operations = vec![PlannedOperation { at_us: 10 * SECOND, client: NodeId(7), operation }];
        traffic_of(&*run(&plan, at_s * SECOND)).expect("a router").regions[0].rate.requests
    };
    assert_eq!(load(&[], 100), 0);
    for (setting, staying) in [(("connection_us", 300_000_000), 100), (("late_resolvers", 3), 30)] {
        assert_eq!((load(&[setting], 100), load(&[setting], 320)), (staying, 0), "{setting:?}");
    }
}

fn request(at_s: u64, client: NodeId, verb: &str, key: &str, number: u64) -> PlannedOperation {
    let operation = Operation { verb: verb.to_owned(), key: key.to_owned(), args: vec![number], target: None };
    PlannedOperation { at_us: at_s * SECOND, client, operation }
}

/// Users wait 2 s, and these checkers 6 s. Between the two, a region fails everybody and still counts as healthy.
#[test]
fn a_slow_region_first_delays_users_then_fails_them_and_then_leaves_dns() {
    let paris = NodeId(7);
    let runs = [0, 500, 4_000, 7_000].map(|delay_ms| {
        let mut plan = plan(2, 3, 1, &[("check_timeout_us", 6_000_000)]);
        plan.workload.operations = vec![request(1, paris, "slow", "Ireland", delay_ms)];
        run(&plan, 200 * SECOND)
    });
    let added_us = duration(&*runs[1], paris, "latency") - duration(&*runs[0], paris, "latency");
    assert!(added_us.abs_diff(500_000) < 50_000, "{added_us}");
    let seen = runs.map(|run| {
        let ireland = &traffic_of(&*run).expect("a router").regions[1];
        (ireland.is_healthy, ireland.rate.requests, ireland.rate.errors > 0)
    });
    assert_eq!(seen, [(true, 100, false), (true, 100, false), (true, 100, true), (false, 0, false)]);
}

#[test]
fn under_broken_rules_one_payment_is_charged_three_times_and_marks_every_region_down() {
    for (mutants, charges, healthy) in [(&["one_error", "no_key"][..], 3, 0), (&[], 1, 3)] {
        let (mut plan, client) = (plan(3, 1, 1, &[("requests", 0), ("attempts", 3)]), NodeId(6));
        plan.mutants = mutants.iter().map(ToString::to_string).collect();
        plan.workload.operations = ["Virginia", "Ireland", "Tokyo"].map(|region| request(1, client, "fail", region, 100)).into();
        plan.workload.operations.push(request(2, client, "pay", "x", 5));
        let run = run(&plan, 4 * SECOND);
        let traffic = traffic_of(&*run).expect("a router");
        assert_eq!(field(&*run, traffic.payments, "charges"), Some(FieldValue::Int(charges)));
        assert_eq!(traffic.regions.iter().filter(|region| region.is_healthy).count(), healthy);
    }
}

#[test]
fn an_hour_without_a_healthy_region_ends_like_any_other() {
    for ttl in [0, 60_000_000] {
        let mut plan = plan(2, 3, 2, &[("ttl_us", ttl)]);
        plan.faults = vec![at(1, Action::Crash(VIRGINIA)), at(1, Action::Crash(NodeId(3)))];
        let run = run(&plan, 3_600 * SECOND);
        let traffic = traffic_of(&*run).expect("a router");
        assert!(traffic.regions.iter().all(|region| !region.runs && !region.is_healthy));
        assert_eq!(traffic.failover, None, "users have nowhere to go");
        let sent: u32 = traffic.regions.iter().map(|region| region.rate.requests).sum();
        assert_eq!(sent, 200, "users go on trying");
        assert!(run.executed() < 500_000, "{} events with a TTL of {ttl} us", run.executed());
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new());
    }
}

#[test]
fn invalid_plans_are_reported_with_a_position_and_a_hint() {
    let refused = |plan: &Plan| open(plan).err().unwrap_or_else(|| panic!("{plan:?} cannot work"));
    let too_few = plan(3, 0, 1, &[]);
    assert_eq!(refused(&too_few).place, "cluster.servers");
    for (name, value) in [("weight", -1), ("weight", 256), ("capacity", 0), ("ttl_us", -1), ("policy", 6), ("place", 22)] {
        let wrong = refused(&plan(3, 3, 1, &[(name, value)]));
        assert_eq!((wrong.place, wrong.code), (format!("settings.{name}"), "bad-value"));
    }
    assert_eq!(refused(&plan(3, 3, 1, &[("check_timeout_us", 31_000_000)])).place, "settings.check_timeout_us");
    assert_eq!(refused(&plan(2, 3, 1, &[("place", 5)])).place, "settings.place", "two regions at one place");
    for (ask, told) in [
        (("drain", "atlantis", &[][..]), "known: us-east-1"),
        (("drain", "sa-east-1", &[]), "known: us-east-1"),
        (("drain", "eu-west-1", &[1]), "takes no number"),
        (("weigh", "eu-west-1", &[256]), "from 0 to 255"),
        (("weigh", "eu-west-1", &[]), "from 0 to 255"),
        (("fail", "eu-west-1", &[101]), "from 0 to 100"),
        (("slow", "eu-west-1", &[u64::MAX]), "up to one hour"),
        (("pay", "x", &[0]), "charges nothing"),
        (("pay", "cart?", &[1]), "not a valid account"),
        (("put", "x", &[1]), "known: pay"),
    ] {
        let (verb, key, args) = ask;
        let mut plan = plan(3, 3, 1, &[]);
        let operation = Operation { verb: verb.to_owned(), key: key.to_owned(), args: args.to_vec(), target: None };
        plan.workload.operations = vec![PlannedOperation { at_us: 0, client: NodeId(8), operation }];
        let wrong = refused(&plan);
        assert!(wrong.message.contains(told) && !wrong.hint.is_empty(), "{ask:?}: {wrong}");
    }
}
