//! One more swarm for the event bus. In the general one, few timeouts of 30 s end, and no run is followed until it is at rest.

mod recount;

use self::recount::Recount;
use crate::nemesis::seeds::failing;
use crate::nemesis::{SEEDS, chosen_systems, seed_count, swarm};
use crate::support::runs::violated;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::{FieldValue, SystemInfo};
use netsplit_contract::run::Run;
use netsplit_sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, Cut, DiskSettings, Generator, Plan, PlannedAction, Selector, Setting,
};
use netsplit_sim::trace::{NoTrace, Sink};
use netsplit_toolkit::{open, sized};
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering};

/// The time at which orders and faults end, that of the last redrive, and the end of a run.
const CALM_US: u64 = 2 * SECOND;
const REDRIVE_US: u64 = 30 * SECOND;
const END_US: u64 = 60 * SECOND;

fn bus() -> Option<&'static SystemInfo> {
    chosen_systems().find(|info| info.id == "bus")
}

fn system(verb: &str, node: u16) -> Action {
    Action::System { verb: verb.to_owned(), node: NodeId(node), args: Vec::new(), text: String::new() }
}

/// A run with short timeouts, a bad network, crashes and an operator's actions. Then the faults end, the consumers are repaired
/// and all dead letters are redriven.
fn stormy(seed: u64) -> Plan {
    let draws = &mut Sequence::new(seed, Purpose::Search, 2);
    let mut plan = Plan::new("bus", 1, seed);
    plan.cluster.clients = draws.range(1, 2) as u16;
    let ranges = [
        ("saga", seed % 3, seed % 3),
        ("queue_type", 0, 2),
        ("visibility_timeout_us", 100 * MS, 300 * MS),
        ("max_receives", 2, 6),
        ("long_poll_us", SECOND, SECOND),
        ("batch_size", 1, 10),
        ("report_failures", 0, 1),
        ("concurrency", 1, 3),
        ("work_us", MS, 30 * MS),
        ("retries", 0, 4),
        ("attempt_timeout_us", 30 * MS, 100 * MS),
        ("backoff_us", 30 * MS, 100 * MS),
        ("publish_timeout_us", 20 * MS, 150 * MS),
        ("step_timeout_us", 50 * MS, SECOND),
        ("stock", 5, 40),
    ];
    plan.settings =
        ranges.map(|(name, min, max)| Setting { name: name.to_owned(), value: draws.range(min, max) as i64 }).to_vec();
    let mut plan = sized(plan);
    plan.network.default = Channel {
        delay_us_min: MS,
        delay_us_max: draws.range(1, 6) * MS,
        loss_ppm: draws.range(0, 100_000) as u32,
        duplicate_ppm: draws.range(0, 200_000) as u32,
        reorder_ppm: draws.range(0, 200_000) as u32,
        reorder_us_max: draws.range(5, 400) * MS,
    };
    plan.disk = DiskSettings { fsync_us_min: 500, fsync_us_max: 10 * MS, lose_unsynced_ppm: 500_000, torn_tail_ppm: 500_000 };
    let mix =
        [("order", 8), ("download", 2), ("cancel", 3), ("poison", 1)].map(|(verb, weight)| (verb.to_owned(), weight)).to_vec();
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: CALM_US, every_us_min: MS, every_us_max: 120 * MS, keys: 2, mix });
    let (idle, servers) = (open(&plan).expect("it opens"), plan.cluster.servers);
    let mut faults = Vec::new();
    for _ in 0..draws.range(0, 40) {
        let (node, at_us) = (NodeId(draws.range(0, u64::from(servers) - 1) as u16), draws.range(MS, CALM_US - 200 * MS));
        let back_us = at_us + draws.range(1, 200 * MS);
        match draws.range(0, 5) {
            0..=2 => faults.extend([(at_us, Action::Crash(node)), (back_us, Action::Restart { node, empty: false })]),
            3 => faults.extend([(at_us, Action::Cut(Cut::Islands(vec![vec![node]]))), (back_us, Action::Heal(Vec::new()))]),
            _ => faults.extend(
                ["fail", "decline", "replay", "redrive"]
                    .map(|verb| (at_us, system(verb, node.0)))
                    .into_iter()
                    .filter(|_| draws.chance(500_000)),
            ),
        }
    }
    let set = ChannelPatch { loss_ppm: Some(0), duplicate_ppm: Some(0), reorder_ppm: Some(0), ..ChannelPatch::default() };
    faults.push((CALM_US, Action::Channel(ChannelRule { select: Selector::default(), set })));
    for node in 0..servers {
        faults.push((CALM_US, system("repair", node)));
        faults.extend([REDRIVE_US / 2, REDRIVE_US].map(|at_us| (at_us, system("redrive", node))));
    }
    plan.faults = faults
        .into_iter()
        .filter(|(_, action)| idle.accepts(action).is_ok())
        .map(|(at_us, action)| PlannedAction { at_us, action })
        .collect();
    plan
}

fn run(plan: &Plan) -> Box<dyn Run> {
    run_into(plan, &mut NoTrace)
}

fn run_into(plan: &Plan, sink: &mut dyn Sink) -> Box<dyn Run> {
    let mut run = open(plan).unwrap_or_else(|wrong| panic!("{wrong}"));
    while run.next_due_us().is_some_and(|due_us| due_us <= END_US) {
        run.step(sink);
    }
    run
}

/// The sum of these fields over the nodes with this name, or over all.
fn sum(run: &dyn Run, of: Option<&str>, names: &[&str]) -> i64 {
    let nodes = run.nodes().into_iter().filter(|node| of.is_none_or(|name| run.naming().name(node.id) == name));
    let meant = nodes.flat_map(|node| node.fields).filter(|field| names.contains(&field.key.trim_start_matches("bus.field.")));
    meant.map(|field| if let FieldValue::Int(value) = field.value { value } else { 0 }).sum()
}

#[test]
fn every_event_takes_effect_once_and_every_saga_ends_after_the_faults() {
    let (Some(_), seeds) = (bus(), seed_count()) else { return };
    let (skipped, shipped, events) = (AtomicU64::new(0), AtomicU64::new(0), AtomicU64::new(0));
    swarm(0..seeds, |seed| {
        let run = run(&stormy(seed));
        assert_eq!(violated(&*run), [""; 0], "seed {seed}");
        for name in ["unsent", "pending", "dead", "dropped", "waiting", "hidden", "sagas"] {
            assert_eq!(sum(&*run, None, &[name]), 0, "seed {seed}: {name}");
        }
        if seed % 3 == 0 {
            // Billing sees every event, and the clients know nothing of the checks.
            let (ok, unknown) = (run.operations_with("ok") as i64, run.operations_with("unknown") as i64);
            assert!((ok..=ok + unknown).contains(&sum(&*run, Some("Billing"), &["effects"])), "seed {seed}");
        }
        skipped.fetch_add(sum(&*run, None, &["skipped"]) as u64, Ordering::Relaxed);
        shipped.fetch_add(sum(&*run, None, &["shipped"]) as u64, Ordering::Relaxed);
        events.fetch_add(run.executed(), Ordering::Relaxed);
    });
    println!("{events:?} events, {skipped:?} copies skipped, {shipped:?} sagas done");
    assert!(skipped.into_inner() > seeds && shipped.into_inner() > seeds, "the runs have duplicates, and sagas succeed");
}

/// The same runs find the broken rules, so their silence above means something.
#[test]
fn the_same_runs_reveal_every_broken_rule() {
    for mutant in bus().map_or(&[][..], |info| info.mutants) {
        let broken = |seed: u64| Plan { mutants: vec![mutant.id.to_owned()], ..stormy(seed) };
        let seed = failing(&format!("bus {}", mutant.id), SEEDS, |seed| violated(&*run(&broken(seed))).contains(&mutant.falls));
        assert!(seed.is_some(), "{} is not found", mutant.id);
    }
}

/// A stormy run in which every other bus drops what it cannot deliver. A crash loses all unsynced writes, because no event tells
/// which of them would survive it.
fn recountable(seed: u64) -> Plan {
    let mut plan = stormy(seed);
    plan.settings.push(Setting { name: "dead_letters".to_owned(), value: (seed % 2) as i64 });
    plan.disk = DiskSettings { lose_unsynced_ppm: 1_000_000, torn_tail_ppm: 0, ..plan.disk };
    plan
}

/// The names of the figures in which the ledger and a recount differ, during the faults or at the end.
fn miscounted(plan: &Plan, mut recount: Recount) -> BTreeSet<&'static str> {
    let (mut run, mut wrong) = (open(plan).unwrap_or_else(|wrong| panic!("{wrong}")), BTreeSet::new());
    for at_us in (1..=30).map(|n| n * CALM_US / 20).chain([END_US]) {
        while run.next_due_us().is_some_and(|due_us| due_us <= at_us) {
            run.step(&mut recount);
        }
        wrong.extend(recount.differences(&*run));
    }
    wrong.extend((!recount.agrees_on_sagas(&*run)).then_some("all-or-nothing"));
    wrong
}

#[test]
fn the_ledger_equals_a_recount_from_the_events() {
    let (Some(_), seeds) = (bus(), seed_count()) else { return };
    swarm(0..seeds, |seed| assert_eq!(miscounted(&recountable(seed), Recount::default()), BTreeSet::new(), "seed {seed}"));
}

#[test]
fn a_saved_order_takes_effect_although_its_client_has_given_up() {
    let (Some(_), seeds) = (bus(), seed_count()) else { return };
    let (unconfirmed, dropped) = (AtomicU64::new(0), AtomicU64::new(0));
    swarm(0..seeds, |seed| {
        let (plan, mut recount) = (recountable(seed), Recount::default());
        let run = run_into(&plan, &mut recount);
        let unserved = recount.unserved(run.naming().node(if seed % 3 == 0 { "Billing" } else { "Stock" }).expect("a node"));
        if plan.setting("dead_letters") == Some(0) {
            dropped.fetch_add(unserved.len() as u64, Ordering::Relaxed);
        } else {
            assert_eq!(unserved, [0; 0], "seed {seed}");
            unconfirmed.fetch_add(recount.saved() - run.operations_with("ok") as u64, Ordering::Relaxed);
        }
    });
    assert!(unconfirmed.into_inner() > 0, "some clients give up on a saved order");
    assert!(dropped.into_inner() > 0, "without dead-letter queues the same demand fails");
}

/// Each figure is compared, and is not always zero.
#[test]
fn a_recount_that_misreads_one_kind_of_note_differs_from_the_ledger() {
    let cases = [
        ("bus.matches", "bus.matches-none", &["all", "pending"][..]),
        ("bus.drops", "bus.gives-up-target", &["dropped", "dead"]),
        ("bus.gives-up-target", "", &["delivered"]),
        ("bus.charges", "bus.ignores", &["bus.field.effects"]),
        ("bus.skips", "bus.fails", &["bus.field.skipped", "bus.field.failed"]),
        ("world.delivered", "", &["bus.field.delivered"]),
        ("bus.refunds", "bus.handles", &["all-or-nothing"]),
    ];
    for (key, read_as, figures) in cases.into_iter().filter(|_| bus().is_some()) {
        let differs = |seed| {
            let wrong = miscounted(&recountable(seed), Recount::misreading(key, read_as));
            figures.iter().all(|figure| wrong.contains(figure))
        };
        assert!((0..SEEDS).any(differs), "{key}");
    }
}
