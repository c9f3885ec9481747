//! Two more swarms for Paxos. In the general one, a single value is usually chosen before the first fault, and the recovery of
//! Multi-Paxos is not tested, because that mode is not the default.

use crate::nemesis::seeds::failing;
use crate::nemesis::{EVENTS_MAX, Tally, chosen_systems, seed_count, swarm, usual};
use crate::support::runs::violated;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::MS;
use netsplit_contract::inspect::{Mutant, SystemInfo};
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Channel, Cut, DiskSettings, Generator, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::{info, open};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

/// The length of a contested run.
const END_US: u64 = 700 * MS;

fn paxos() -> Option<&'static SystemInfo> {
    chosen_systems().find(|info| info.id == "paxos")
}

fn setting(name: &str, value: u64) -> Setting {
    Setting { name: name.to_owned(), value: value as i64 }
}

/// A short run in which ballots compete from the start: timeouts are as short as the delays, and nodes crash or are cut off.
fn contested(seed: u64, is_multi: bool) -> Plan {
    let draws = &mut Sequence::new(seed, Purpose::Search, 1);
    let servers = draws.range(3, 5);
    let mut plan = Plan::new("paxos", servers as u16, seed);
    plan.cluster.clients = draws.range(2, 3) as u16;
    let timers: &[(&str, u64)] = match is_multi {
        true => &[("election_timeout_us_min", 15), ("election_timeout_us_max", 60), ("heartbeat_us", 8), ("client_retry_us", 20)],
        false => &[("ballot_timeout_us", 40), ("backoff_us", 2)],
    };
    plan.settings = timers.iter().map(|(name, ms)| setting(name, ms * MS)).collect();
    plan.settings.extend([setting("mode", is_multi.into()), setting("client_backoff_us", 5 * MS)]);
    if draws.chance(300_000) {
        let votes = draws.range(1, servers);
        plan.settings.extend([setting("accept_quorum", votes), setting("prepare_quorum", servers + 1 - votes)]);
    }
    plan.network.default = Channel {
        delay_us_min: MS,
        delay_us_max: draws.range(1, 6) * MS,
        loss_ppm: draws.range(0, 350_000) as u32,
        duplicate_ppm: draws.range(0, 300_000) as u32,
        reorder_ppm: draws.range(0, 400_000) as u32,
        reorder_us_max: draws.range(5, 100) * MS,
    };
    plan.disk = DiskSettings { lose_unsynced_ppm: 500_000, torn_tail_ppm: 500_000, ..DiskSettings::default() };
    let mix = if is_multi { vec![("put".to_owned(), 3), ("get".to_owned(), 1)] } else { vec![("propose".to_owned(), 1)] };
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: END_US, every_us_min: MS, every_us_max: 25 * MS, keys: 1, mix });
    let (faults, wipe_ppm) = (draws.range(0, 24), *draws.pick(&[0, 0, 200_000]).expect("three"));
    for _ in 0..faults {
        let node = NodeId(draws.range(0, plan.cluster.nodes() as u64 - 1) as u16);
        let at_us = draws.range(MS, if is_multi { END_US } else { END_US / 6 });
        let (begin, end, lasts_us) = match draws.chance(700_000) {
            true => (Action::Crash(node), Action::Restart { node, empty: draws.chance(wipe_ppm) }, draws.range(1, 3 * MS)),
            false => (Action::Cut(Cut::Islands(vec![vec![node]])), Action::Heal(Vec::new()), draws.range(MS, 100 * MS)),
        };
        plan.faults.extend([PlannedAction { at_us, action: begin }, PlannedAction { at_us: at_us + lasts_us, action: end }]);
    }
    plan
}

fn run(plan: &Plan) -> Box<dyn Run> {
    let mut run = open(plan).unwrap_or_else(|wrong| panic!("{wrong}"));
    while run.next_due_us().is_some_and(|due_us| due_us <= END_US) {
        run.step(&mut NoTrace);
    }
    run
}

#[test]
fn competing_ballots_violate_nothing_in_either_mode() {
    let (Some(_), seeds) = (paxos(), seed_count()) else { return };
    for is_multi in [false, true] {
        let decided = AtomicU64::new(0);
        swarm(0..seeds, |seed| {
            let run = run(&contested(seed, is_multi));
            assert_eq!(violated(&*run), [""; 0], "seed {seed}, multi: {is_multi}");
            decided.fetch_add((run.operations_with("ok") > 0).into(), Ordering::Relaxed);
        });
        assert!(2 * decided.into_inner() > seeds, "most runs decide something");
    }
}

/// The same runs find the broken rules of safety, so their silence above means something.
#[test]
fn competing_ballots_reveal_every_broken_rule_of_safety() {
    let Some(info) = paxos() else { return };
    let of_safety = info.mutants.iter().filter(|mutant| mutant.falls != "paxos-progress");
    let is_found = |mutant: &&Mutant| {
        let is_multi = ["rejoins_after_one_slot", "notice_without_ballot"].contains(&mutant.id);
        let broken = |seed: u64| Plan { mutants: vec![mutant.id.to_owned()], ..contested(seed, is_multi) };
        failing(&format!("paxos {}", mutant.id), 20_000, |seed| violated(&*run(&broken(seed))).contains(&mutant.falls)).is_some()
    };
    let missed: Vec<&str> = of_safety.filter(|mutant| !is_found(mutant)).map(|mutant| mutant.id).collect();
    assert_eq!(missed, [""; 0]);
}

/// Raft's plans with default settings end with a request that must succeed, equal logs and one leader.
#[test]
fn multi_paxos_recovers_from_the_faults_that_raft_recovers_from() {
    let (Some(paxos), Some(raft)) = (paxos(), info("raft")) else { return };
    let with_recovery: &'static SystemInfo = Box::leak(Box::new(SystemInfo { promises: raft.promises, ..*paxos }));
    let tally = Mutex::new(Tally::new(with_recovery));
    swarm(0..seed_count(), |n| {
        let mut drawn = usual(raft, 3 * n, EVENTS_MAX);
        (drawn.plan.system, drawn.plan.settings) = (paxos.id.to_owned(), vec![setting("mode", 1)]);
        // Only Raft has an operator's actions.
        drawn.plan.faults.retain(|fault| !matches!(fault.action, Action::System { .. }));
        Tally::play(&tally, drawn, EVENTS_MAX);
    });
    let findings = tally.into_inner().expect("nobody panics with it").findings();
    assert!(findings.is_empty(), "{}", findings.join("\n"));
}
