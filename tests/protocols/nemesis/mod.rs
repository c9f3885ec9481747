//! Every system under the nemesis: random faults on every kind of node and message, random workloads and settings. No promised
//! property is violated, and no run panics, hangs or stops a core without cause.
//!
//! A system joins by being registered: its settings with their ranges, its verbs and its promises are in the catalog. A third of
//! the runs keep the default settings, and everything is healed in the end: after a silence without requests, none may still wait,
//! and clients must be served again. [`silence`] also takes away their deadlines. In another third disks lose data;
//! [`expected`] asks the system which properties cannot survive that.
//!
//! `NETSPLIT_ALL_CASES=250 cargo test nemesis` runs 100,000 seeds of each system, and `NETSPLIT_NEMESIS_SEEDS=40` enlarges the sample.
//! `NETSPLIT_NEMESIS_FIRST=7000` begins elsewhere, `NETSPLIT_NEMESIS_SYSTEM=lock` runs one system only. Raft also has a swarm of its
//! own, in [`raft`].

mod bus;
mod expected;
mod found;
mod paxos;
mod plans;
mod play;
mod raft;
mod region;
mod seeds;
mod settings;
mod silence;
mod traitors;

use crate::support::cases::case_count;
use crate::support::lab::{seek, session_of};
use netsplit_contract::inspect::SystemInfo;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_share::link_text;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::plan::{Intervention, Moment, Plan};
use netsplit_timeline::Session;
use netsplit_timeline::shrink::Shrinker;
use netsplit_toolkit::{runs_programs, systems};
use netsplit_words::Lang;
use plans::{Drawn, draw};
use play::{Complaint, Coverage, play};
use settings::Edge;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

/// The number of seeds of each system in a sample.
const SAMPLED_SEEDS: u64 = 9;
/// The same with all cases. From this number onward the coverage must be complete.
const SEEDS: u64 = 400;
/// The greatest number of further runs of a system whose coverage is not complete.
const EXTRA_RUNS_MAX: usize = 2_000;
/// Some settings make thousands of events a second: such runs end earlier. Those with default settings do not.
const EVENTS_MAX: u64 = 16_000;
/// The same limit for the runs at the edges of the settings, and for those that complete the coverage.
const SHORT_EVENTS_MAX: u64 = 6_000;
/// The number of events to spend on shortening the way to a violation.
const SHORTEN_EVENTS_MAX: u64 = 500_000;

#[test]
fn no_system_violates_a_property_under_random_faults() {
    let (first, seeds) = (first_seed(), seed_count());
    let tally_of = |info| {
        let tally = Mutex::new(Tally::new(info));
        swarm(first..first + seeds, |seed| Tally::play(&tally, usual(info, seed, EVENTS_MAX), EVENTS_MAX));
        // Nodes are in some roles only for a moment. More runs that lose data follow until each role was hit.
        let has_gaps = |_: &u64| seeds >= SEEDS && !tally.lock().expect("nobody panics with it").gaps(seeds).is_empty();
        for start in ((first + seeds) / 3 + 1..).step_by(20).take(EXTRA_RUNS_MAX / 20).take_while(has_gaps) {
            swarm(start..start + 20, |n| Tally::play(&tally, usual(info, 3 * n + 2, SHORT_EVENTS_MAX), SHORT_EVENTS_MAX));
        }
        tally.into_inner().expect("nobody panics with it")
    };
    let tallies: Vec<Tally> = chosen_systems().map(tally_of).collect();
    report(seeds, &tallies);
    let mut wrong: Vec<String> = tallies.iter().flat_map(Tally::findings).collect();
    if seeds >= SEEDS {
        wrong.extend(tallies.iter().flat_map(|tally| tally.gaps(seeds)));
    }
    if seeds >= SEEDS && tallies.len() == native_systems().count() {
        let fired = |kind: &FaultKind| tallies.iter().any(|tally| tally.coverage.fired.of(*kind) > 0);
        let never = FaultKind::ALL.iter().filter(|kind| !BY_HAND.contains(kind) && !fired(kind));
        wrong.extend(never.map(|kind| format!("this fault never fired: {}", kind.name())));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// One run for each edge, or more in proportion to the number of seeds.
#[test]
fn no_system_violates_a_property_with_extreme_settings() {
    let (first, rounds) = (first_seed(), seed_count().div_ceil(SEEDS));
    let mut wrong = Vec::new();
    for info in chosen_systems() {
        let edges = settings::edges(info);
        let (tally, refused) = (Mutex::new(Tally::new(info)), Mutex::new(BTreeSet::new()));
        swarm(0..rounds * edges.len() as u64, |n| {
            let at = n as usize % edges.len();
            // Multiples of 3 are the seeds of default settings.
            match draw(info, 3 * (first + n) + 1 + n % 2, &edges[at], SHORT_EVENTS_MAX) {
                Some(drawn) => Tally::play(&tally, drawn, SHORT_EVENTS_MAX),
                None => drop(refused.lock().expect("nobody panics with it").insert(at)),
            }
        });
        wrong.extend(tally.into_inner().expect("nobody panics with it").findings());
        let refused: Vec<&Edge> = refused.into_inner().expect("nobody panics with it").iter().map(|at| &edges[*at]).collect();
        let texts: Vec<String> = refused.iter().map(|edge| settings::text(edge)).collect();
        println!("{}: {} edges, of which it refuses {texts:?}", info.id, edges.len());
        let has_run = |name| edges.iter().any(|edge| matches!(&edge[..], [own] if own.name == name) && !refused.contains(&edge));
        let missed: Vec<&str> = info.settings.iter().map(|own| own.name).filter(|name| !has_run(*name)).collect();
        assert!(missed.is_empty(), "{}: no edge of {missed:?} was run", info.id);
        assert!(refused.len() * 5 <= edges.len(), "{}: more than a fifth of the edges did not open", info.id);
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// With four runs for each broken rule, at least a quarter of each system's broken rules violate a property. Most of HotStuff's
/// need a certain lie at a certain moment, so `traitors.rs` searches for each of them instead.
#[test]
fn the_nemesis_finds_broken_rules_of_every_system() {
    for info in chosen_systems().filter(|info| info.id != "hotstuff") {
        let found = Mutex::new(BTreeSet::new());
        swarm(0..info.mutants.len() as u64 * 4, |seed| {
            let mutant = info.mutants[seed as usize % info.mutants.len()];
            let mut drawn = usual(info, seed, EVENTS_MAX);
            drawn.plan.mutants = vec![mutant.id.to_owned()];
            // A broken rule can make the state explode after its violation, as siblings do. So a short run comes first.
            let violates = |events_max| play(info, &drawn, events_max).complaints.iter().any(|complaint| complaint.is_violation);
            if violates(EVENTS_MAX / 8) || violates(EVENTS_MAX) {
                found.lock().expect("nobody panics with it").insert(mutant.id);
            }
        });
        let found = found.into_inner().expect("nobody panics with it");
        println!("{}: {} of {} broken rules found: {found:?}", info.id, found.len(), info.mutants.len());
        assert!(found.len() * 4 >= info.mutants.len(), "{}: only {found:?}", info.id);
    }
}

fn seed_count() -> u64 {
    let sampled = std::env::var("NETSPLIT_NEMESIS_SEEDS").map_or(SAMPLED_SEEDS, |value| value.parse().expect("a number"));
    case_count(sampled, SEEDS)
}

fn first_seed() -> u64 {
    std::env::var("NETSPLIT_NEMESIS_FIRST").map_or(0, |value| value.parse().expect("a number"))
}

/// The systems with a protocol of their own. The user's code promises nothing.
fn native_systems() -> impl Iterator<Item = &'static SystemInfo> {
    systems().into_iter().filter(|info| !runs_programs(info.id))
}

fn chosen_systems() -> impl Iterator<Item = &'static SystemInfo> {
    let only = std::env::var("NETSPLIT_NEMESIS_SYSTEM").ok();
    native_systems().filter(move |info| only.as_ref().is_none_or(|only| only == info.id))
}

/// The plan of a seed, with no setting forced.
fn usual(info: &SystemInfo, seed: u64, events_max: u64) -> Drawn {
    draw(info, seed, &Edge::new(), events_max).expect("the default settings open")
}

/// What the runs of a system came to.
struct Tally {
    info: &'static SystemInfo,
    runs: u64,
    events: u64,
    acknowledged: u64,
    expected: u64,
    /// The number of runs in which a node had a setting of its own.
    with_node_settings: u64,
    coverage: Coverage,
    /// The complaints by kind and seed.
    complaints: BTreeMap<&'static str, BTreeMap<u64, (Plan, Complaint)>>,
}

impl Tally {
    fn new(info: &'static SystemInfo) -> Tally {
        let (coverage, complaints) = Default::default();
        Tally { info, runs: 0, events: 0, acknowledged: 0, expected: 0, with_node_settings: 0, coverage, complaints }
    }

    /// Plays a plan and adds its result.
    fn play(tally: &Mutex<Tally>, drawn: Drawn, events_max: u64) {
        let lock = || tally.lock().expect("nobody panics with it");
        let info = lock().info;
        let played = play(info, &drawn, events_max);
        let mut tally = lock();
        tally.runs += 1;
        tally.events += played.events;
        tally.acknowledged += played.acknowledged;
        tally.expected += played.expected;
        tally.with_node_settings += u64::from(!drawn.plan.nodes.is_empty());
        tally.coverage.add(&played.coverage);
        for complaint in played.complaints {
            tally.complaints.entry(complaint.kind).or_default().insert(drawn.plan.seed, (drawn.plan.clone(), complaint));
        }
    }

    /// The first complaints of each kind, and the command that replays the very first.
    fn findings(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for (kind, runs) in &self.complaints {
            lines.push(format!("{}: {kind} in {} runs", self.info.id, runs.len()));
            for (seed, (plan, complaint)) in runs.iter().take(4) {
                let (servers, settings) = (plan.cluster.servers, settings::text(&plan.settings));
                lines.push(format!("  seed {seed}, {servers} servers, [{settings}]: {}", complaint.text));
            }
            // No run gets to the end of a hang or past a panic.
            let first = runs.values().next().filter(|_| !["hang", "panic"].contains(kind));
            lines.extend(first.map(|(plan, complaint)| format!("    {}", replay(plan, complaint))));
        }
        lines
    }

    /// What the runs should have met and did not.
    fn gaps(&self, seeds: u64) -> Vec<String> {
        let Coverage { crashed, wiped, with_records, damaged, duplicated, .. } = &self.coverage;
        let roles: BTreeSet<&str> = self.info.roles.iter().map(|role| role.key).collect();
        let mut gaps = Vec::new();
        for (what, all, met) in [("crashed", &roles, crashed), ("wiped", &roles, wiped), ("damaged", with_records, damaged)] {
            gaps.extend(all.difference(met).map(|role| format!("{role} was never {what}")));
        }
        let single = self.info.messages.iter().zip(0..).filter(|(_, kind)| !duplicated.contains(kind));
        gaps.extend(single.map(|(message, kind)| format!("{} (kind {kind}) was never duplicated", message.name)));
        if !self.info.scopes.is_empty() && self.with_node_settings == 0 {
            gaps.push("no node had a setting of its own".to_owned());
        }
        if self.acknowledged <= seeds {
            gaps.push(format!("only {} operations were acknowledged", self.acknowledged));
        }
        gaps.into_iter().map(|gap| format!("{}: {gap}", self.info.id)).collect()
    }
}

/// The command that replays a run up to its fault; with as few of its faults as lead there, if they do so as a viewer's actions.
fn replay(plan: &Plan, complaint: &Complaint) -> String {
    let violated = complaint.is_violation.then_some((complaint.kind, complaint.at_us));
    let by_hand = plan.faults.iter().zip(0..).map(|(fault, n)| {
        let at = Moment { at_us: fault.at_us, executed: 0 };
        Intervention::new(at, n, fault.action.clone())
    });
    let by_hand = Plan { faults: Vec::new(), interventions: by_hand.collect(), ..plan.clone() };
    let shorter = violated.and_then(|(property, at_us)| {
        let mut session = session(&by_hand);
        session.seek_time(at_us + at_us / 8);
        let mut shortest = Shrinker::new(&mut session, property)?;
        while !shortest.slice(100_000) && shortest.events() < SHORTEN_EVENTS_MAX {}
        let best = shortest.best();
        Some((Plan { interventions: best.script.clone(), ..by_hand.clone() }, best.at_us))
    });
    let (plan, at_us) = shorter.unwrap_or_else(|| (plan.clone(), complaint.at_us));
    link(&plan, at_us)
}

fn session(plan: &Plan) -> Session {
    session_of(plan.clone())
}

/// The command that replays a run up to a time.
fn link(plan: &Plan, at_us: u64) -> String {
    let mut playback = Playback::new(session(plan), Lang::En, Goals::default(), 1.0);
    seek(&mut playback, at_us);
    match link_text::write(&playback.run_mut().link(None)) {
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

/// Says what the seeds met: on the test's output, and in a file that `make test-slow` shows.
fn report(seeds: u64, tallies: &[Tally]) {
    let line = |what: &str, of: &dyn Fn(&Tally) -> String| {
        let columns: String = tallies.iter().map(|tally| format!("{:>12}", of(tally))).collect();
        format!("  {what:<40}{columns}")
    };
    let mut lines = vec![format!("nemesis: {seeds} seeds of each system"), line("", &|tally| tally.info.id.to_owned())];
    lines.push(line("runs", &|tally| tally.runs.to_string()));
    lines.push(line("events", &|tally| tally.events.to_string()));
    lines.push(line("operations acknowledged", &|tally| tally.acknowledged.to_string()));
    lines.push(line("expected violations", &|tally| tally.expected.to_string()));
    let faults = FaultKind::ALL.into_iter().filter(|kind| !BY_HAND.contains(kind));
    lines.extend(faults.map(|kind| line(kind.name(), &|tally| tally.coverage.fired.of(kind).to_string())));
    let text = lines.join("\n");
    println!("{text}");
    let _ = std::fs::write(concat!(env!("CARGO_TARGET_TMPDIR"), "/nemesis.txt"), text + "\n");
}

/// Faults that need a hand: `tests/protocols/simulator/faults.rs` fires them one by one, and sees what they do.
const BY_HAND: [FaultKind; 5] = [
    FaultKind::MessageDelivered,
    FaultKind::MessageDropped,
    FaultKind::MessageDuplicated,
    FaultKind::MessageDelayed,
    FaultKind::MessageSwapped,
];
