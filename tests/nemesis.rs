//! Every system under the nemesis: random faults, workloads and settings. No property is violated that the system promises.
//!
//! A system joins by being registered: its settings with their ranges, its verbs and its promises are in the catalogue. A third of
//! the runs keep the default settings, and everything is healed in the end: then clients must be served again.
//!
//! `NETSPLIT_NEMESIS_SEEDS=100000 cargo test --features cli --test nemesis` runs more seeds of each system than the default;
//! `NETSPLIT_NEMESIS_FIRST=7000` begins elsewhere, `NETSPLIT_NEMESIS_SYSTEM=lock` runs one system only.

use netsplit::base::draw::{Purpose, Sequence};
use netsplit::base::time::{MS, SECOND};
use netsplit::base::{NodeId, Note};
use netsplit::contract::inspect::{Fill, NodeStatus, SettingInfo, SystemInfo};
use netsplit::contract::promises::Recovery;
use netsplit::contract::run::Run;
use netsplit::contract::verdict::Status;
use netsplit::drawing::words::Lang;
use netsplit::scenario::link_text;
use netsplit::sim::fired::{FaultKind, Fired};
use netsplit::sim::nemesis::{Spec, generate};
use netsplit::sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, ClockPlan, DiskAct, DiskSettings, Generator, Intervention, Moment, Operation,
    Plan, PlannedAction, PlannedOperation, Selector, Setting,
};
use netsplit::sim::trace::{Event, EventKind, Sink};
use netsplit::systems::{open, systems};
use netsplit::timeline::{Config, Session};
use netsplit::view::playback::{Goals, Playback};
use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

/// Everything is healed then.
const FAULTS_END_US: u64 = 21 * SECOND;
/// A client that is served again is so within this time.
const SERVED_WITHIN_US: u64 = 4 * SECOND;
/// Some settings make thousands of events a second: such runs end earlier. Those with default settings do not.
const EVENTS_MAX: u64 = 40_000;
/// So much is tried to make what led to a violation shorter.
const SHORTEN_EVENTS_MAX: u64 = 2_000_000;
/// Largest cluster: servers, and clients.
const SERVERS_MAX: u16 = 7;
const CLIENTS_MAX: u64 = 4;

/// A plan that opens, and how many drawn before it did not, because their settings exclude each other.
struct Drawn {
    plan: Plan,
    refused: u64,
}

fn draw(info: &SystemInfo, seed: u64) -> Drawn {
    let mut draws = Sequence::new(seed, Purpose::Search, 0);
    let varied_ppm = if seed.is_multiple_of(3) { 0 } else { *draws.pick(&[50_000, 150_000, 300_000]).expect("three") };
    for refused in 0..1_000 {
        let mut plan = Plan::new(info.id, 1, seed);
        plan.cluster.clients = draws.range(1, CLIENTS_MAX) as u16;
        plan.settings = info.settings.iter().filter_map(|setting| vary(setting, varied_ppm, &mut draws)).collect();
        let mut sizes: Vec<u16> = (1..=SERVERS_MAX).collect();
        draws.shuffle(&mut sizes);
        let fits = |servers: &u16| {
            let mut plan = plan.clone();
            plan.cluster.servers = *servers;
            open(&plan).is_ok()
        };
        let Some(servers) = sizes.into_iter().find(fits) else { continue };
        plan.cluster.servers = servers;
        ask(info, &mut plan, &mut draws);
        if varied_ppm > 0 {
            roughen(&mut plan, &mut draws);
        }
        let damaged_disks_max = if info.promises.survives_damaged_disks { (servers - 1) / 2 } else { 0 };
        plan.faults = generate(&plan, &Spec { start_us: SECOND, end_us: FAULTS_END_US, damaged_disks_max, amnesia: false });
        add_crash_loop(&mut plan, &mut draws);
        add_slow_client(&mut plan, &mut draws);
        return Drawn { plan, refused };
    }
    panic!("{}: of a thousand settings none opens", info.id);
}

/// Another value of a setting, or none: any of a few, otherwise most often one near the default.
fn vary(setting: &SettingInfo, varied_ppm: u32, draws: &mut Sequence) -> Option<Setting> {
    let SettingInfo { name, default, min, max } = *setting;
    let choices = max.abs_diff(min);
    // What has few values chooses what the nodes do.
    let is_choice = choices < 10;
    let varied_ppm = if is_choice && varied_ppm > 0 { 250_000 } else { varied_ppm };
    if !draws.chance(varied_ppm) {
        return None;
    }
    let value = if is_choice {
        min + draws.range(0, choices) as i64
    } else if default > min && draws.chance(700_000) {
        (draws.range(default as u64 / 4, default as u64 * 4) as i64).clamp(min, max)
    } else {
        let bits = draws.range(0, u64::from(choices.ilog2()));
        min + draws.range(0, 1 << bits) as i64
    };
    (value != default).then(|| Setting { name: name.to_owned(), value })
}

/// Clients ask for some of what these nodes understand; and once more when everything is healed, if that is promised.
fn ask(info: &SystemInfo, plan: &mut Plan, draws: &mut Sequence) {
    // A long queue of the client's own would delay the operation that must be acknowledged in the end.
    let least_ms = if promised_recovery(info, plan).is_some() { 100 } else { 5 };
    let every_us_min = draws.range(least_ms, 400) * MS;
    let generator = |mix| Generator {
        start_us: 100 * MS,
        end_us: FAULTS_END_US + SECOND,
        every_us_min,
        every_us_max: 3 * every_us_min,
        keys: 2,
        mix,
    };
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

fn promised_recovery(info: &SystemInfo, plan: &Plan) -> Option<Recovery> {
    info.promises.recovery.filter(|_| plan.seed.is_multiple_of(3))
}

/// A server that crashes again and again, up to some hundred times, and whose disk tears what was being written; messages to it are late. It is up for less
/// time than a write takes, or long enough to do something.
fn add_crash_loop(plan: &mut Plan, draws: &mut Sequence) {
    if !draws.chance(500_000) {
        return;
    }
    let node = NodeId(draws.range(0, u64::from(plan.cluster.servers) - 1) as u16);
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
fn roughen(plan: &mut Plan, draws: &mut Sequence) {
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

/// A core that met what must not be: the world halts its node.
#[derive(Default)]
struct Halts(Option<(Event, Option<Note>)>, Option<Note>);

impl Sink for Halts {
    fn event(&mut self, event: &Event) {
        if event.kind == EventKind::Crashed && event.detail == 2 {
            self.0 = self.0.take().or(Some((*event, self.1)));
        }
    }
    fn note(&mut self, note: &Note) {
        self.1 = Some(*note);
    }
}

/// What is wrong with a run.
struct Complaint {
    /// The property that is violated, if it is one, and when, microseconds.
    violated: Option<(&'static str, u64)>,
    text: String,
}

fn play(info: &SystemInfo, plan: &Plan) -> (Box<dyn Run>, Option<Complaint>) {
    let recovery = promised_recovery(info, plan);
    let (end_us, events_max) = match recovery {
        Some(recovery) => (FAULTS_END_US + recovery.after_us + SERVED_WITHIN_US, u64::MAX),
        None => (FAULTS_END_US + SERVED_WITHIN_US, EVENTS_MAX),
    };
    let mut run = open(plan).unwrap_or_else(|wrong| panic!("{wrong}"));
    let mut halts = Halts::default();
    while run.executed() < events_max && run.next_due_us().is_some_and(|due_us| due_us <= end_us) {
        run.step(&mut halts);
    }
    let mut violated = run.verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated);
    let complaint = if let Some(verdict) = violated.find(|verdict| info.promises.include(verdict.property, plan)) {
        let at_us = verdict.witness.map_or(0, |witness| witness.at_us);
        Some(Complaint { violated: Some((verdict.property, at_us)), text: format!("{}: {:?}", verdict.property, verdict.note) })
    } else if let Some(halt) = halts.0 {
        Some(Complaint { violated: None, text: format!("a core reports a violation: {halt:?}") })
    } else {
        recovery.and_then(|_| unserved(&*run)).map(|text| Complaint { violated: None, text })
    };
    (run, complaint)
}

/// What does not work although everything is healed.
fn unserved(run: &dyn Run) -> Option<String> {
    let last = run.operations(1);
    if last.first().is_none_or(|asked| asked.outcome != "ok") {
        return Some(format!("what was asked after the end of all faults: {last:?}"));
    }
    // A server that cannot read its vote on a damaged disk stays away.
    let nodes: Vec<_> = run.nodes().into_iter().filter(|node| node.status == NodeStatus::Running).collect();
    let logs: Vec<_> = nodes.iter().filter_map(|node| node.log).collect();
    if logs.iter().any(|log| log.conflict.is_some() || log.applied != logs[0].applied) {
        return Some(format!("logs differ after the end of all faults: {logs:?}"));
    }
    let leaders = nodes.iter().filter(|node| node.log.is_some() && node.role.fill == Fill::Solid).count();
    (!logs.is_empty() && leaders != 1).then(|| format!("{leaders} leaders after the end of all faults"))
}

/// The command that replays a run up to its fault; with as few of its faults as lead there, if they do so as a viewer's actions.
fn replay(plan: &Plan, violated: Option<(&str, u64)>) -> String {
    let by_hand = plan.faults.iter().zip(0..).map(|(fault, n)| {
        let at = Moment { at_us: fault.at_us, executed: 0 };
        Intervention { at, n, action: fault.action.clone() }
    });
    let by_hand = Plan { faults: Vec::new(), interventions: by_hand.collect(), ..plan.clone() };
    let session = |plan: &Plan| Session::open(plan.clone(), Config::default(), open).expect("it opened before");
    let shorter = violated.and_then(|(property, at_us)| {
        let mut session = session(&by_hand);
        session.seek_time(at_us + SECOND);
        let mut shortest = session.shortest(property)?;
        while !shortest.slice(100_000) && shortest.events() < SHORTEN_EVENTS_MAX {}
        let best = shortest.best();
        Some((Plan { interventions: best.script.clone(), ..by_hand.clone() }, best.at_us))
    });
    let (plan, at_us) = shorter.unwrap_or_else(|| (plan.clone(), violated.map_or(FAULTS_END_US, |(_, at_us)| at_us)));
    let mut playback = Playback::new(session(&plan), Lang::En, Goals::default(), 1.0);
    playback.seek_time(at_us);
    playback.work(&mut |_| false);
    match link_text::write(&playback.link(None)) {
        Ok(link) => format!("netsplit run --link '{link}'"),
        Err(wrong) => format!("no link: {wrong}"),
    }
}

/// Does something with each seed, on all cores.
fn swarm(seeds: std::ops::Range<u64>, each: impl Fn(u64) + Sync) {
    let next = AtomicU64::new(seeds.start);
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let work = || {
        while let Some(seed) = Some(next.fetch_add(1, Ordering::Relaxed)).filter(|seed| *seed < seeds.end) {
            each(seed);
        }
    };
    std::thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
}

/// What the runs of a system came to.
#[derive(Default)]
struct Tally {
    system: &'static str,
    refused: u64,
    events: u64,
    acknowledged: u64,
    fired: Fired,
    complaints: Vec<(u64, Complaint)>,
}

#[test]
fn no_system_breaks_a_promise_under_the_nemesis() {
    let number = |name: &str, default| std::env::var(name).map_or(default, |value| value.parse().expect("a number"));
    let (first, seeds) = (number("NETSPLIT_NEMESIS_FIRST", 0), number("NETSPLIT_NEMESIS_SEEDS", 500));
    let only = std::env::var("NETSPLIT_NEMESIS_SYSTEM").ok();
    let mut tallies = Vec::new();
    for info in systems().into_iter().filter(|info| only.as_ref().is_none_or(|only| only == info.id)) {
        let tally = Mutex::new(Tally { system: info.id, ..Tally::default() });
        swarm(first..first + seeds, |seed| {
            let Drawn { plan, refused } = draw(info, seed);
            let (run, complaint) = play(info, &plan);
            let mut tally = tally.lock().expect("nobody panics with it");
            tally.refused += refused;
            tally.events += run.executed();
            tally.acknowledged += run.operations_with("ok") as u64;
            tally.fired.add(&run.fired());
            tally.complaints.extend(complaint.map(|complaint| (seed, complaint)));
        });
        tallies.push(tally.into_inner().expect("nobody panics with it"));
    }
    report(seeds, &tallies);
    let told: Vec<String> = tallies.iter_mut().flat_map(|tally| told(tally, seeds)).collect();
    assert!(told.is_empty(), "{}", told.join("\n"));
    if seeds >= 300 && only.is_none() {
        for tally in &tallies {
            assert!(tally.refused < seeds, "{}: {} plans did not open, {seeds} did", tally.system, tally.refused);
            assert!(tally.acknowledged > seeds, "{}: only {} operations were acknowledged", tally.system, tally.acknowledged);
        }
        let fired = |kind: &FaultKind| tallies.iter().any(|tally| tally.fired.of(*kind) > 0);
        let never: Vec<&str> =
            FaultKind::ALL.iter().filter(|kind| !BY_HAND.contains(kind) && !fired(kind)).map(|kind| kind.name()).collect();
        assert!(never.is_empty(), "these faults never fired: {never:?}");
    }
}

/// The first complaints about a system, each with the command that replays its run.
fn told(tally: &mut Tally, seeds: u64) -> Vec<String> {
    tally.complaints.sort_by_key(|(seed, _)| *seed);
    let count = tally.complaints.len();
    let info = systems().into_iter().find(|info| info.id == tally.system).expect("it ran");
    let mut known = BTreeSet::new();
    let new = tally.complaints.iter().filter(|(_, complaint)| known.insert(complaint.violated.map(|(property, _)| property)));
    let lines = new.map(|(seed, complaint)| {
        let replay = replay(&draw(info, *seed).plan, complaint.violated);
        format!("  seed {seed}: {}\n    {replay}", complaint.text)
    });
    let head = (count > 0).then(|| format!("{}: {count} of {seeds} seeds, the first of each kind:", tally.system));
    head.into_iter().chain(lines).collect()
}

/// Says what the seeds met: on the test's output, and in a file that `make test` shows.
fn report(seeds: u64, tallies: &[Tally]) {
    let line = |what: &str, of: &dyn Fn(&Tally) -> String| {
        let columns: String = tallies.iter().map(|tally| format!("{:>12}", of(tally))).collect();
        format!("  {what:<40}{columns}")
    };
    let mut lines = vec![format!("nemesis: {seeds} seeds of each system"), line("", &|tally| tally.system.to_owned())];
    lines.push(line("plans that did not open", &|tally| tally.refused.to_string()));
    lines.push(line("events", &|tally| tally.events.to_string()));
    lines.push(line("operations acknowledged", &|tally| tally.acknowledged.to_string()));
    let faults = FaultKind::ALL.into_iter().filter(|kind| !BY_HAND.contains(kind));
    lines.extend(faults.map(|kind| line(kind.name(), &|tally| tally.fired.of(kind).to_string())));
    let text = lines.join("\n");
    println!("{text}");
    let _ = std::fs::write(concat!(env!("CARGO_TARGET_TMPDIR"), "/nemesis.txt"), text + "\n");
}

/// With four runs for each broken rule, at least a quarter of each system's broken rules violate a property.
#[test]
fn the_nemesis_finds_broken_rules_of_every_system() {
    for info in systems() {
        let found = Mutex::new(BTreeSet::new());
        swarm(0..info.mutants.len() as u64 * 4, |seed| {
            let mutant = info.mutants[seed as usize % info.mutants.len()];
            let mut plan = draw(info, seed).plan;
            plan.mutants = vec![mutant.id.to_owned()];
            let (_, complaint) = play(info, &plan);
            if complaint.is_some_and(|complaint| complaint.violated.is_some()) {
                found.lock().expect("nobody panics with it").insert(mutant.id);
            }
        });
        let found = found.into_inner().expect("nobody panics with it");
        println!("{}: {} of {} broken rules found: {found:?}", info.id, found.len(), info.mutants.len());
        assert!(found.len() * 4 >= info.mutants.len(), "{}: only {found:?}", info.id);
    }
}

/// Faults that need a hand: `tests/faults.rs` fires them one by one, and sees what they do.
const BY_HAND: [FaultKind; 5] = [
    FaultKind::MessageDelivered,
    FaultKind::MessageDropped,
    FaultKind::MessageDuplicated,
    FaultKind::MessageDelayed,
    FaultKind::MessageSwapped,
];
