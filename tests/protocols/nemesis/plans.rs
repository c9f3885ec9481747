//! Draws a plan from a seed. Seeds take turns: default settings with everything healed in the end; other settings; other
//! settings and disks that lose data.

use crate::nemesis::settings::{self, Edge};
use crate::nemesis::traitors::traitor_acts;
use crate::support::swarm::{Spec, generate, system_actions};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::promises::Recovery;
use netsplit_sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, ClockPlan, Cut, DiskAct, DiskSettings, Generator, Operation, Plan, PlannedAction,
    PlannedOperation, Selector,
};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::open;

/// Everything is healed at this time, unless the plan is rescaled.
pub(crate) const FAULTS_END_US: u64 = 21 * SECOND;
/// The greatest number of clients.
const CLIENTS_MAX: u64 = 4;
/// The factor by which the plan of a slow cluster may be stretched: enough for several health checks and TTLs of a minute.
const STRETCH_MAX: u64 = 20;

/// The number of events that are played to learn how busy a cluster is and which nodes write.
const SAMPLE: u64 = 500;

/// A plan that opens.
pub(crate) struct Drawn {
    pub(crate) plan: Plan,
    /// The time at which everything is healed, microseconds.
    pub(crate) healed_us: u64,
}

/// The plan of a seed, for a run of at most `events_max` events. `None` if the system refuses the settings of `edge`.
pub(crate) fn draw(info: &SystemInfo, seed: u64, edge: &Edge, events_max: u64) -> Option<Drawn> {
    let draws = &mut Sequence::new(seed, Purpose::Search, 0);
    let mut plan = Plan::new(info.id, settings::usual_size(draws), seed);
    plan.cluster.clients = draws.range(1, CLIENTS_MAX) as u16;
    if !settings::force(info, &mut plan, edge, draws) {
        return None;
    }
    let is_varied = !seed.is_multiple_of(3);
    if is_varied {
        settings::vary(info, &mut plan, *draws.pick(&[50_000, 150_000, 300_000]).expect("three"), draws);
        roughen(&mut plan, draws);
        duplicate_some_kinds(info, &mut plan, draws);
    }
    let idle = plan.clone();
    ask(info, &mut plan, draws);
    let damaged_disks_max = if info.promises.survives_damaged_disks { (plan.cluster.servers - 1) / 2 } else { 0 };
    let spec = Spec { start_us: SECOND, end_us: FAULTS_END_US, damaged_disks_max, amnesia: false };
    plan.faults = generate(&plan, &spec);
    let run = open(&idle).expect("it opened before");
    plan.faults.extend(system_actions(&plan, &spec, run.action_verbs(), |action| run.accepts(action).is_ok()));
    plan.faults.extend(traitor_acts(&idle, 0, FAULTS_END_US, draws));
    add_crash_loop(&mut plan, draws);
    add_slow_client(&mut plan, draws);
    if !is_varied {
        return Some(Drawn { plan, healed_us: FAULTS_END_US });
    }
    add_scripted_operations(info, &mut plan, draws);
    add_outages(&mut plan, seed % 3 == 2, draws);
    let longest_us = FAULTS_END_US * draws.pick(&[1, 1, STRETCH_MAX]).expect("three");
    let healed_us = time_for(&idle, events_max / 2).clamp(MS, longest_us);
    rescale(&mut plan, healed_us);
    Some(Drawn { plan, healed_us })
}

/// An estimate of the time in which a plan makes this many events, microseconds.
fn time_for(plan: &Plan, events: u64) -> u64 {
    let mut run = open(plan).expect("it opened before");
    while run.executed() < SAMPLE {
        if run.step(&mut NoTrace).is_none() {
            return u64::MAX;
        }
    }
    run.now_us().saturating_mul(events / SAMPLE)
}

/// Moves faults and operations so that the faults end at `healed_us`. A busy cluster then meets them before its events are used
/// up, and a slow one has time to notice them.
fn rescale(plan: &mut Plan, healed_us: u64) {
    let scale = |us: &mut u64| *us = (*us * healed_us / FAULTS_END_US).max(1);
    plan.faults.iter_mut().for_each(|fault| scale(&mut fault.at_us));
    plan.workload.operations.iter_mut().for_each(|planned| scale(&mut planned.at_us));
    if let Some(Generator { start_us, end_us, every_us_min, every_us_max, .. }) = &mut plan.workload.generator {
        [start_us, end_us, every_us_min, every_us_max].into_iter().for_each(scale);
    }
}

fn any_node(plan: &Plan, draws: &mut Sequence) -> NodeId {
    NodeId(draws.range(0, plan.cluster.nodes() as u64 - 1) as u16)
}

/// Nodes of any kind go down for a moment or for long. If `loses_data`, they may come back with an empty or a damaged disk.
/// Most runs have one victim, so that an expected violation does not hide what another node gets wrong.
fn add_outages(plan: &mut Plan, loses_data: bool, draws: &mut Sequence) {
    let (wipes, damages) = *draws.pick(&[(true, false), (false, true), (true, true)]).expect("three");
    let writers = if loses_data && draws.chance(600_000) { writers(plan) } else { Vec::new() };
    for _ in 0..*draws.pick(&[1, 1, 2, 6]).expect("four") {
        let node = draws.pick(&writers).copied().unwrap_or_else(|| any_node(plan, draws));
        let others = (0..plan.cluster.nodes() as u16).map(NodeId).filter(|other| *other != node);
        let outgoing: Vec<_> = others.map(|other| (node, other)).collect();
        for _ in 0..*draws.pick(&[1, 4, 16]).expect("three") {
            let at_us = draws.range(SECOND, FAULTS_END_US - SECOND);
            let longest_us = *draws.pick(&[MS, 50 * MS, SECOND, FAULTS_END_US / 2]).expect("four");
            let back_us = FAULTS_END_US.min(at_us + draws.range(100, longest_us));
            let mut happens = |at_us, action| plan.faults.push(PlannedAction { at_us, action });
            if draws.chance(500_000) {
                // Its last replies are lost, so requests for what it has just saved come again.
                happens(at_us - draws.range(MS, SECOND), Action::Cut(Cut::Links(outgoing.clone())));
                happens(at_us, Action::Heal(outgoing.clone()));
            }
            happens(at_us, Action::Crash(node));
            if loses_data && damages && draws.chance(500_000) {
                let from_newest = *draws.pick(&[0, 0, 1, 5]).expect("four");
                let act = if draws.chance(800_000) { DiskAct::Corrupt(from_newest) } else { DiskAct::Misdirect(from_newest) };
                happens(at_us, Action::Disk { node, act });
            }
            happens(back_us, Action::Restart { node, empty: loses_data && wipes && draws.chance(500_000) });
        }
    }
}

/// The nodes that save something early in a run without faults.
fn writers(plan: &Plan) -> Vec<NodeId> {
    let mut run = open(&Plan { faults: Vec::new(), ..plan.clone() }).expect("it opened before");
    while run.executed() < SAMPLE && run.step(&mut NoTrace).is_some() {}
    run.brief_nodes().iter().filter(|node| node.disk.0 > 0).map(|node| node.id).collect()
}

/// The network duplicates half of the messages of some kinds, and either copy may arrive much later than the other.
fn duplicate_some_kinds(info: &SystemInfo, plan: &mut Plan, draws: &mut Sequence) {
    let chosen_ppm = *draws.pick(&[0, 200_000, 500_000]).expect("three");
    for kind in 0..info.messages.len() as u8 {
        if draws.chance(chosen_ppm) {
            let set = ChannelPatch {
                duplicate_ppm: Some(500_000),
                reorder_ppm: Some(*draws.pick(&[0, 300_000]).expect("two")),
                reorder_us_max: Some(*draws.pick(&[10 * MS, 300 * MS, 3 * SECOND]).expect("three")),
                ..ChannelPatch::default()
            };
            plan.network.rules.push(ChannelRule { select: Selector { kind: Some(kind), ..Selector::default() }, set });
        }
    }
}

/// Operations that the generator does not make: those with a node as their key, with a target, or with optional numbers.
fn add_scripted_operations(info: &SystemInfo, plan: &mut Plan, draws: &mut Sequence) {
    let run = open(plan).expect("it opened before");
    for n in 0..*draws.pick(&[0, 100]).expect("two") {
        let verb = draws.pick(info.verbs).map_or_else(String::new, |verb| (*verb).to_owned());
        let key = if draws.chance(500_000) { "x".to_owned() } else { run.naming().name(any_node(plan, draws)) };
        let args = (0..draws.range(0, 2)).map(|_| *draws.pick(&[0, 1, 2, 100, 100_000 + n]).expect("five")).collect();
        let target = draws.chance(300_000).then(|| any_node(plan, draws));
        let operation = Operation { verb, key, args, target };
        if run.understands(&operation) {
            let client = plan.cluster.client(draws.range(0, u64::from(plan.cluster.clients) - 1) as u16);
            plan.workload.operations.push(PlannedOperation { at_us: draws.range(0, FAULTS_END_US), client, operation });
        }
    }
}

/// Clients ask for some of what these nodes understand until the faults end. After a silence they ask once more, if that is promised.
fn ask(info: &SystemInfo, plan: &mut Plan, draws: &mut Sequence) {
    // A long queue of the client's own would delay the operation that must be acknowledged in the end.
    let least_ms = if promised_recovery(info, plan).is_some() { 100 } else { 5 };
    let every_us_min = draws.range(least_ms, 400) * MS;
    let generator =
        |mix| Generator { start_us: 100 * MS, end_us: FAULTS_END_US, every_us_min, every_us_max: 3 * every_us_min, keys: 2, mix };
    let mut mix: Vec<(String, u32)> = info.verbs.iter().map(|verb| ((*verb).to_owned(), draws.range(1, 5) as u32)).collect();
    mix.retain(|verb| {
        let mut plan = plan.clone();
        plan.workload.generator = Some(generator(vec![verb.clone()]));
        open(&plan).is_ok()
    });
    draws.shuffle(&mut mix);
    mix.truncate(draws.range(1, mix.len().max(1) as u64) as usize);
    plan.workload.generator = (!mix.is_empty()).then(|| generator(mix));
    if let Some(Recovery { verb, args, after_us }) = promised_recovery(info, plan) {
        // Under a key that nobody else uses.
        let operation = Operation { verb: verb.to_owned(), key: "z".to_owned(), args: args.to_vec(), target: None };
        let client = plan.cluster.client(0);
        plan.workload.operations = vec![PlannedOperation { at_us: FAULTS_END_US + after_us, client, operation }];
    }
}

/// The operation that must succeed in the end, in the runs that test recovery.
pub(crate) fn promised_recovery(info: &SystemInfo, plan: &Plan) -> Option<Recovery> {
    info.promises.recovery.filter(|_| plan.seed.is_multiple_of(3))
}

/// A node that crashes up to some hundred times, and whose disk tears what was being written; messages to it are late. It is up
/// for less time than a write takes, or long enough to do something.
fn add_crash_loop(plan: &mut Plan, draws: &mut Sequence) {
    if !draws.chance(500_000) {
        return;
    }
    let node = any_node(plan, draws);
    let mut at_us = draws.range(SECOND, FAULTS_END_US / 4);
    let mut happens = |at_us, action| plan.faults.push(PlannedAction { at_us, action });
    happens(at_us, Action::Disk { node, act: DiskAct::TornTail(draws.range(0, 1_000_000) as u32) });
    // Replies to what it asked before a crash come after it.
    let select = Selector { to: vec![node], ..Selector::default() };
    let set = ChannelPatch { delay_us: Some((0, draws.range(0, 100 * MS))), ..ChannelPatch::default() };
    happens(at_us, Action::Channel(ChannelRule { select, set }));
    for _ in 0..*draws.pick(&[2, 30, 300]).expect("three") {
        happens(at_us, Action::Crash(node));
        at_us += draws.range(100, 5 * MS);
        happens(at_us, Action::Restart { node, empty: false });
        at_us += if draws.chance(500_000) { draws.range(100, MS) } else { draws.range(MS, 80 * MS) };
    }
}

/// A client that takes its time with each message.
fn add_slow_client(plan: &mut Plan, draws: &mut Sequence) {
    if !draws.chance(200_000) {
        return;
    }
    let node = plan.cluster.client(0);
    let mut slow = |at_us, service_us| {
        plan.faults.push(PlannedAction { at_us, action: Action::Slow { node, service_us, queue: 4 } });
    };
    slow(draws.range(SECOND, FAULTS_END_US / 2), draws.range(MS, 100 * MS));
    slow(FAULTS_END_US, 0);
}

/// A network, clocks and disks that are bad from the start.
pub(crate) fn roughen(plan: &mut Plan, draws: &mut Sequence) {
    if draws.chance(500_000) {
        plan.network.default = Channel {
            delay_us_min: MS,
            delay_us_max: draws.range(1, 50) * MS,
            loss_ppm: draws.range(0, 50_000) as u32,
            duplicate_ppm: draws.range(0, 100_000) as u32,
            reorder_ppm: draws.range(0, 100_000) as u32,
            reorder_us_max: draws.range(0, 100) * MS,
        };
    }
    if draws.chance(300_000) {
        let clock = |node| ClockPlan {
            node: NodeId(node),
            wall_offset_us: draws.range(0, 2 * SECOND) as i64 - SECOND as i64,
            rate_ppm: 0,
        };
        plan.clocks = (0..plan.cluster.nodes() as u16).map(clock).collect();
    }
    if draws.chance(300_000) {
        plan.disk = DiskSettings {
            fsync_us_min: 500,
            fsync_us_max: draws.range(1, 50) * MS,
            lose_unsynced_ppm: draws.range(0, 1_000_000) as u32,
            torn_tail_ppm: draws.range(0, 1_000_000) as u32,
        };
    }
}
