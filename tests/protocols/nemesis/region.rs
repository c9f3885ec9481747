//! One more swarm for regions. It recomputes lost writes, RPO and RTO from a run's events, and compares them with the figures that
//! the lab shows. The recount follows the manual, and shares no code with the checks.
//!
//! Events name only a write's user and key, so no user writes a key twice. Links lose no message unless they are cut, so every
//! stall has an outage as its cause, and the RTO must cover it. The faults end, and then every key is read.

mod copies;
mod stalls;

use self::copies::Copies;
use self::stalls::Stalls;
use crate::nemesis::{SEEDS, chosen_systems, first_seed, seed_count, swarm};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, ClockPlan, Cut, Operation, Plan, PlannedAction, PlannedOperation, Setting};
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_toolkit::open;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

const CONTROLLER: NodeId = NodeId(1);
const FIRST_REGION: u16 = 2;
/// The first key that is named by its number.
const FIRST_KEY: u64 = 3;

/// The end of the faults and of the writes, the time of the reads, and the end of a run.
const CALM_US: u64 = 36 * SECOND;
const WRITES_END_US: u64 = 50 * SECOND;
const READS_US: u64 = 60 * SECOND;
const END_US: u64 = 64 * SECOND;
/// The time between two comparisons.
const STEP_US: u64 = 2 * SECOND;

/// The values of the setting `mode`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    MultiActive,
    Strong,
    OneWriter,
    HomeRegion,
}

/// A plan with the settings that the recount needs.
struct Case {
    plan: Plan,
    mode: Mode,
    regions: Vec<NodeId>,
    batch_us: u64,
}

impl Case {
    /// Half of the seeds use the mode with one writer.
    fn draw(seed: u64) -> Case {
        let draws = &mut Sequence::new(seed, Purpose::Search, 3);
        let mode = [Mode::MultiActive, Mode::Strong, Mode::HomeRegion].get(seed as usize % 6).copied().unwrap_or(Mode::OneWriter);
        let count = if mode == Mode::Strong { 3 } else { draws.range(2, 4) as u16 };
        let (mut plan, batch_us) = (Plan::new("region", count + 3, seed), draws.range(0, 2) * 400 * MS);
        plan.cluster.clients = 2;
        plan.settings = [
            ("mode", mode as u64),
            ("regions", count.into()),
            ("conflicts", draws.range(1, 2)),
            ("batch_us", batch_us),
            ("window", draws.range(5, 100)),
            ("auto_failover", draws.range(0, 1)),
            ("promotion_us", draws.range(0, 4 * SECOND)),
            ("timeout_us", draws.range(700 * MS, 4 * SECOND)),
            ("ttl_us", draws.range(SECOND, 8 * SECOND)),
            ("check_interval_us", 2 * SECOND),
            ("check_threshold", 1),
        ]
        .map(|(name, value)| Setting { name: name.to_owned(), value: value as i64 })
        .into();
        // Only then does an event report every record that survives a crash.
        plan.disk.lose_unsynced_ppm = 1_000_000;
        plan.clocks = vec![ClockPlan { node: NodeId(FIRST_REGION), wall_offset_us: draws.range(0, SECOND) as i64, rate_ppm: 0 }];
        let mut case = Case { plan, mode, regions: (FIRST_REGION..FIRST_REGION + count).map(NodeId).collect(), batch_us };
        case.add_requests(draws);
        case.add_faults(draws);
        case
    }

    /// Each user writes its number. If all regions write, both users write each key at about the same time.
    fn add_requests(&mut self, draws: &mut Sequence) {
        let (mut at_us, mut key, gap_us) =
            (4 * SECOND, FIRST_KEY, *draws.pick(&[400 * MS, 1500 * MS, 8 * SECOND]).expect("three"));
        let mut ask = |at_us, user, verb: &str, key, args| {
            let operation = Operation { verb: verb.to_owned(), key: format!("k{key}"), args, target: None };
            self.plan.workload.operations.push(PlannedOperation { at_us, client: self.plan.cluster.client(user), operation });
        };
        while at_us < WRITES_END_US {
            let only = (self.mode != Mode::MultiActive).then(|| draws.range(0, 1) as u16);
            for user in (0..2).filter(|user| only.is_none_or(|only| only == *user)) {
                ask(at_us + draws.range(0, SECOND), user, "put", key, vec![u64::from(user) + 1]);
            }
            ask(READS_US, 0, "get", key, Vec::new());
            (at_us, key) = (at_us + draws.range(MS, gap_us), key + 1);
        }
    }

    /// Outages that may overlap, and changes of the writer. A home region may lose its disk in the end.
    fn add_faults(&mut self, draws: &mut Sequence) {
        let (mut faults, mut healed_us) = (Vec::new(), 0);
        let mut starts: Vec<u64> = (0..draws.range(1, 4)).map(|_| draws.range(5 * SECOND, CALM_US - 12 * SECOND)).collect();
        starts.sort_unstable();
        let any_region = |draws: &mut Sequence| *draws.pick(&self.regions).expect("regions");
        for at_us in starts {
            let node = if draws.chance(400_000) { self.regions[0] } else { any_region(draws) };
            let longest_us = *draws.pick(&[SECOND, 10 * SECOND]).expect("two");
            let back_us = at_us + draws.range(10 * MS, longest_us);
            match draws.range(0, 4) {
                0 => faults.extend([(at_us, Action::Pause(node)), (back_us, Action::Resume(node))]),
                1 | 2 if at_us > healed_us => {
                    let has_user = node.0 - FIRST_REGION < 2 && draws.chance(700_000);
                    let side = [node].into_iter().chain(has_user.then(|| self.plan.cluster.client(node.0 - FIRST_REGION)));
                    faults
                        .extend([(at_us, Action::Cut(Cut::Islands(vec![side.collect()]))), (back_us, Action::Heal(Vec::new()))]);
                    healed_us = back_us;
                }
                _ => faults.extend([(at_us, Action::Crash(node)), (back_us, Action::Restart { node, empty: false })]),
            }
            if self.mode == Mode::OneWriter && draws.chance(600_000) {
                let (verb, node) = ("failover".to_owned(), any_region(draws));
                let failover = Action::System { verb, node, args: Vec::new(), text: String::new() };
                faults.push((at_us + draws.range(MS, 2 * longest_us.min(5 * SECOND)), failover));
            }
        }
        if self.mode == Mode::HomeRegion && draws.chance(500_000) {
            let node = self.regions[self.regions.len() - 1];
            faults.extend([(CALM_US - SECOND, Action::Crash(node)), (CALM_US, Action::Restart { node, empty: true })]);
        }
        self.plan.faults = faults.into_iter().map(|(at_us, action)| PlannedAction { at_us, action }).collect();
    }
}

/// The notes of the latest event.
struct Notes(Vec<Note>);

impl Sink for Notes {
    fn event(&mut self, _: &Event) {
        self.0.clear();
    }

    fn note(&mut self, note: &Note) {
        self.0.push(*note);
    }
}

/// The figure that the lab shows; an RTO before the first outage counts as 0.
fn shown(run: &dyn Run, name: &str) -> u64 {
    let fields = run.node(CONTROLLER).expect("the controller").fields;
    match fields.into_iter().find(|field| field.key.strip_prefix("region.field.") == Some(name)).map(|field| field.value) {
        Some(FieldValue::Int(n)) => n.cast_unsigned(),
        Some(FieldValue::DurationUs(us)) => us,
        _ => 0,
    }
}

/// The result of comparing one run.
#[derive(Default)]
struct Compared {
    /// The first difference in each figure.
    differences: BTreeMap<&'static str, String>,
    /// The figures that were above 0 at some time.
    positive: BTreeSet<&'static str>,
}

/// Plays a case. The recount sees each event as `report` passes it on.
fn compare(case: &Case, report: impl Fn(Event) -> Event) -> Compared {
    let mut run = open(&case.plan).unwrap_or_else(|wrong| panic!("{wrong}"));
    let (mut copies, mut stalls, mut notes) = (Copies::new(case), Stalls::new(case), Notes(Vec::new()));
    let mut compared = Compared::default();
    for now_us in (STEP_US..=END_US).step_by(STEP_US as usize) {
        while run.next_due_us().is_some_and(|due_us| due_us <= now_us) {
            let event = report(run.step(&mut notes).expect("an event was due"));
            stalls.follow(&event, &notes.0, &*run);
            copies.follow(&event, &notes.0, &stalls);
        }
        run.advance_to(now_us);
        let operations = run.operations(usize::MAX);
        let mut figures = vec![("rpo", copies.rpo_us(&stalls, now_us)), ("rto", stalls.rto_us(&operations, now_us))];
        // A conflict is decided only when the writes have met.
        figures.extend((case.mode != Mode::MultiActive).then(|| ("lost", copies.stranded().count() as u64)));
        if now_us == END_US {
            assert!(operations.iter().all(|it| it.invoked_us < READS_US || it.outcome == "ok"), "seed {}", case.plan.seed);
            figures.push(("lost", copies.unreadable(&operations)));
        }
        for (name, recounted) in figures {
            let (seed, mode, shown) = (case.plan.seed, case.mode, shown(&*run, name));
            compared.positive.extend((shown > 0).then_some(name));
            if shown != recounted {
                let text = format!("seed {seed}, {mode:?}, at {now_us} us: {name} is {shown}, but the events give {recounted}");
                compared.differences.entry(name).or_insert(text);
            }
        }
    }
    assert_eq!(run.violation_count(), 0, "seed {}", case.plan.seed);
    compared
}

fn is_chosen() -> bool {
    chosen_systems().any(|info| info.id == "region")
}

#[test]
fn lost_writes_rpo_and_rto_follow_from_the_events() {
    let first = first_seed();
    let seeds = if is_chosen() { seed_count() } else { 0 };
    let results = Mutex::new(Vec::new());
    swarm(first..first + seeds, |seed| {
        let compared = compare(&Case::draw(seed), |event| event);
        results.lock().expect("nobody panics with it").push(compared);
    });
    let results = results.into_inner().expect("nobody panics with it");
    let differences: Vec<&str> = results.iter().flat_map(|it| it.differences.values()).map(String::as_str).collect();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    for name in ["lost", "rpo", "rto"] {
        let runs = results.iter().filter(|it| it.positive.contains(name)).count() as u64;
        assert!(seeds < SEEDS || runs * 4 >= seeds, "{name} is above 0 in only {runs} runs");
    }
}

/// The comparison can fail: it notices an error of one microsecond or one write.
#[test]
fn falsified_events_give_other_figures() {
    let early_crash: fn(Event) -> Event =
        |event| Event { at_us: event.at_us - u64::from(event.kind == EventKind::Crashed), ..event };
    let short_batch: fn(Event) -> Event = |event| {
        let is_batch = event.kind == EventKind::Persisted && event.sub == copies::APPLIED;
        Event { detail: event.detail - u32::from(is_batch), ..event }
    };
    for (name, falsify) in [("rto", early_crash), ("rpo", early_crash), ("lost", short_batch)].into_iter().filter(|_| is_chosen())
    {
        assert!((0..SEEDS).any(|seed| compare(&Case::draw(seed), falsify).differences.contains_key(name)), "{name}");
    }
}
