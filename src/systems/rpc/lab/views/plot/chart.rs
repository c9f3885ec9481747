//! The data of the plot, gathered from a run.

use crate::Calls;
use crate::checks::goodput;
use crate::core::config::Config;
use crate::core::queue::Order;
use crate::journal::load::{BreakerChange, Fault, FaultKind, Sample};
use crate::requests::{LoadSecond, load_of};
use netsplit_base::time::SECOND;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_words as words;
use std::ops::Range;

/// The most idle seconds that are drawn after the latest event.
const IDLE_MAX: u64 = 600;
/// The least length of a queue that is worth a panel in a lightly loaded run.
const NOTABLE_QUEUE: u32 = 5;

/// One complete second.
#[derive(Clone, Copy, Debug)]
pub(super) struct Second {
    pub(super) calls: LoadSecond,
    pub(super) load: Sample,
}

impl Second {
    /// Its start and end, microseconds.
    pub(super) fn span(&self) -> (f64, f64) {
        (self.calls.n as f64 * 1e6, (self.calls.n + 1) as f64 * 1e6)
    }

    pub(super) fn is_good(&self) -> bool {
        goodput::is_good(self.calls.demand, self.calls.goodput)
    }
}

/// A panel below the rates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Breakers,
    Queue,
    Latency,
}

/// Everything that the plot shows.
#[derive(Debug, Default)]
pub(super) struct Chart {
    /// The complete seconds up to the cursor, oldest first.
    pub(super) seconds: Vec<Second>,
    pub(super) now_us: f64,
    /// The panels below the rates, the most important one first.
    pub(super) subjects: Vec<Subject>,
    /// The name of the last tier.
    pub(super) server: String,
    pub(super) config: Config,
    /// Requests per second that the healthy server can finish; `None` if each request brings its own work time.
    pub(super) capacity: Option<f64>,
    /// The faults of the last tier that have begun.
    pub(super) faults: Vec<Fault>,
    /// The periods of all other faults up to the cursor, microseconds.
    pub(super) other_faults: Vec<(f64, f64)>,
    /// The attempts per second of a retry storm; `None` unless it takes retries to exceed the capacity. The scales leave room
    /// for the storm, so that a run that avoids it can be compared with one that does not.
    pub(super) storm: Option<f64>,
    /// The successful calls up to the cursor, if the whole run is known.
    pub(super) successes: Option<u32>,
    pub(super) failures: u32,
    /// The requests waiting at the cursor.
    pub(super) waiting: u32,
    pub(super) clients: u16,
    pub(super) breaker_changes: Vec<BreakerChange>,
    /// True if the recovery check has failed and calls still do.
    pub(super) is_stuck: bool,
}

impl Chart {
    /// A chart of counts alone, in which all attempts beyond the new calls count as retries. The last second is not over.
    pub(super) fn of_counts(seconds: &[LoadSecond], now_us: f64) -> Chart {
        let second = |calls: &LoadSecond| {
            let retries = calls.offered.saturating_sub(calls.demand);
            Second { calls: *calls, load: Sample { attempts: calls.offered, retries, ..Sample::default() } }
        };
        let seconds: Vec<Second> = seconds[..seconds.len().saturating_sub(1)].iter().map(second).collect();
        let troubled = seconds.split(|second| !second.calls.trouble);
        let other_faults = troubled.filter_map(|stretch| Some((stretch.first()?.span().0, stretch.last()?.span().1))).collect();
        Chart { seconds, now_us, other_faults, subjects: vec![Subject::Latency], ..Chart::default() }
    }

    pub(super) fn of_run(input: &ViewInput<'_>) -> Chart {
        let Some(live) = CheckedWorld::<Calls>::of(input.run) else { return Chart::default() };
        let (world, load, config) = (live.world(), live.checks().load(), live.checks().config());
        let waiting = load.waiting(world, config.worker());
        let mut recorded = load_of(input.run);
        if let Some(latest) = recorded.last_mut() {
            latest.latency_us = live.checks().goodput().latest_latency_us();
        }
        let second = |calls: LoadSecond| {
            let sample = load.sample(calls.n, waiting);
            // A middle tier passes a retry on as a first attempt of its own.
            let retries = if config.tiers > 1 { sample.attempts.saturating_sub(calls.demand) } else { sample.retries };
            Second { calls, load: Sample { retries, ..sample } }
        };
        let seconds: Vec<Second> = complete(recorded, input.now_us as u64 / SECOND).map(second).collect();
        let is_generated = world.plan().workload.generator.is_some() && config.work_us > 0;
        let capacity = is_generated.then(|| clock_rate(world, config) * 1e6 / config.work_us as f64);
        let other_faults = load.other_faults().iter().map(|(from_us, to_us)| (*from_us as f64, input.now_us.min(*to_us as f64)));
        Chart {
            subjects: subjects(world, config, &seconds),
            seconds,
            now_us: input.now_us,
            server: words::node_name(input.options.lang, config.worker(), input.names.nodes),
            config: config.clone(),
            capacity,
            other_faults: other_faults.filter(|(from_us, to_us)| from_us < to_us).collect(),
            storm: planned_load(world, config)
                .filter(|load| capacity.is_some_and(|capacity| load.contains(&capacity)))
                .map(|load| load.end),
            successes: Some(live.checks().goodput().successes()),
            failures: (world.history().count("fail") + world.history().count("unknown")) as u32,
            faults: slowdown(world, config, input.now_us).into_iter().chain(load.faults().iter().copied()).collect(),
            waiting,
            clients: world.plan().cluster.clients,
            breaker_changes: load.breaker_changes().iter().copied().collect(),
            is_stuck: live.checks().is_stuck(),
        }
    }

    /// The server's capacity at a moment, with its faults.
    pub(super) fn capacity_at(&self, at_us: f64) -> Option<f64> {
        let healthy = self.capacity?;
        let with = |fault: &Fault| match fault.kind {
            FaultKind::Down | FaultKind::Paused => 0.0,
            FaultKind::SlowMessages(us) => 1e6 / us as f64,
            FaultKind::SlowWork(factor) => healthy / factor as f64,
        };
        let active = self.faults.iter().filter(|fault| (fault.from_us as f64..fault.to_us as f64).contains(&at_us));
        Some(active.map(with).fold(healthy, f64::min))
    }

    /// A fault's start, and its end or else the cursor, microseconds.
    pub(super) fn span_of(&self, fault: &Fault) -> (f64, f64) {
        (fault.from_us as f64, self.now_us.min(fault.to_us as f64))
    }
}

/// The seconds before the one with the number `now`. Those after the latest event are idle.
fn complete(recorded: Vec<LoadSecond>, now: u64) -> impl Iterator<Item = LoadSecond> {
    let first_idle = recorded.last().map_or(0, |last| last.n + 1);
    let idle = (first_idle..now.min(first_idle + IDLE_MAX)).map(|n| LoadSecond { n, ..LoadSecond::default() });
    recorded.into_iter().filter(move |second| second.n < now).chain(idle)
}

/// The generator's mean attempts per second, from one per call to all that a call may make.
fn planned_load(world: &World<Calls>, config: &Config) -> Option<Range<f64>> {
    let generator = world.plan().workload.generator.as_ref()?;
    let gap_us = (generator.every_us_min as f64 + generator.every_us_max as f64) / 2.0;
    let calls = f64::from(world.plan().cluster.clients) * 1e6 / gap_us;
    Some(calls..calls * f64::from(config.attempts))
}

/// The queue matters if the clients can load the server heavily. Latency matters if they cannot, or if the queue is reordered.
fn subjects(world: &World<Calls>, config: &Config, seconds: &[Second]) -> Vec<Subject> {
    let is_heavy = planned_load(world, config).is_some_and(|load| load.end * config.work_us as f64 > 0.5e6);
    let has_breakers = config.breaker.percent > 0;
    let wanted = [
        (Subject::Breakers, has_breakers),
        (Subject::Queue, is_heavy || seconds.iter().any(|second| second.load.waiting >= NOTABLE_QUEUE)),
        (Subject::Latency, !(is_heavy || has_breakers) || config.order != Order::Fifo),
    ];
    wanted.into_iter().filter_map(|(subject, is_wanted)| is_wanted.then_some(subject)).collect()
}

/// The speed of the server's clock, as a multiple of true time.
fn clock_rate(world: &World<Calls>, config: &Config) -> f64 {
    world.kernel().node(config.worker()).map_or(1.0, |node| 1.0 + node.clock.rate_ppm() as f64 / 1e6)
}

/// The slowdown of the settings, once it has begun. They give it by the server's clock.
fn slowdown(world: &World<Calls>, config: &Config, now_us: f64) -> Option<Fault> {
    let trigger = config.trigger;
    let (true_us, local_us) = (world.kernel().now_us() as f64, world.local_time(config.worker()).monotonic_us as f64);
    let at = |us: u64| (true_us + (us as f64 - local_us) / clock_rate(world, config)) as u64;
    let (from_us, to_us) = (at(trigger.at_us), at(trigger.at_us + trigger.for_us));
    (from_us < to_us && from_us as f64 <= now_us).then_some(Fault { kind: FaultKind::SlowWork(trigger.factor), from_us, to_us })
}
