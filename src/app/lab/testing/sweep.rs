//! Which seeds a test runs, for how long and on how many threads. Environment variables override the options.
//!
//! Nothing here reads a clock or starts a thread. The program that runs the test does, and passes in the elapsed time.

use super::source::Source;
use super::{Failure, Options, Tested, duration_us};
use netsplit_base::time::SECOND;
use std::ops::RangeInclusive;

/// The first seed that asks for a random one.
pub const FRESH: &str = "fresh";
/// A fresh first seed is at most this. So all seeds of a sweep are exact as numbers in JavaScript.
const FRESH_MAX: u64 = 1_000_000_000_000;
const STEP_TIMEOUT_US: u64 = 10 * SECOND;
const THREADS_MAX: u64 = 1_024;

/// What a test gets from the program that runs it.
pub struct Environment<'a> {
    /// Reads an environment variable.
    pub variable: &'a dyn Fn(&str) -> Option<String>,
    /// The source of a fresh first seed.
    pub random: u64,
}

/// The options that change no run, as the test wrote them.
#[derive(Clone, Debug, Default)]
pub struct SweepOptions {
    /// A number, or [`FRESH`].
    pub first_seed: Option<String>,
    pub time_budget: Option<String>,
    pub threads: Option<u64>,
    pub step_timeout: Option<String>,
    pub failure_folder: Option<String>,
    pub required_marks: Vec<String>,
}

/// The seeds of a test, and the limits of running them.
#[derive(Clone, Debug)]
pub struct Sweep {
    /// The time budget may end the test before the last one.
    pub seeds: RangeInclusive<u64>,
    /// The real time after which no further seed starts.
    pub(super) budget_us: Option<u64>,
    pub(super) is_fresh: bool,
    /// Whether `NETSPLIT_SEED` has picked one seed of the test.
    pub(super) is_repeat: bool,
    /// `None` stands for all cores.
    pub threads: Option<u64>,
    /// The running time after which one step of the user's code counts as an endless loop.
    pub step_timeout_us: u64,
    pub failure_folder: Option<String>,
}

impl Sweep {
    pub(super) fn new(source: &Source, options: &Options, environment: &Environment<'_>) -> Tested<Sweep> {
        let written = &options.sweep;
        let threads = environment.number("NETSPLIT_THREADS")?.or(written.threads);
        if threads.is_some_and(|threads| threads == 0 || threads > THREADS_MAX) {
            return Err(Failure::mistake("A sweep needs 1 to 1,024 threads", ""));
        }
        let step_timeout_us = time_us("The step timeout", &written.step_timeout)?;
        let mut sweep = Sweep {
            seeds: source.plan.seed..=source.plan.seed,
            budget_us: None,
            is_fresh: false,
            is_repeat: false,
            threads,
            step_timeout_us: environment.time_us("NETSPLIT_STEP_TIMEOUT")?.or(step_timeout_us).unwrap_or(STEP_TIMEOUT_US),
            failure_folder: environment.text("NETSPLIT_FAILURE_FOLDER").or_else(|| written.failure_folder.clone()),
        };
        if source.link.is_none() {
            sweep.choose_seeds(options, environment)?;
        } else if options.seed.or(options.seeds).is_some() || written.first_seed.is_some() || written.time_budget.is_some() {
            let hint = "Leave out `seed` and `seeds`, the first seed and the time budget";
            return Err(Failure::mistake("A link is one run with its own seed", hint));
        }
        Ok(sweep)
    }

    /// The next seed, once so many have started and so much real time has passed. The first one always runs.
    pub fn seed_after(&self, started: u64, elapsed_us: u64) -> Option<u64> {
        if started > 0 && self.budget_us.is_some_and(|budget_us| elapsed_us >= budget_us) {
            return None;
        }
        self.seeds.start().checked_add(started).filter(|seed| seed <= self.seeds.end())
    }

    fn choose_seeds(&mut self, options: &Options, environment: &Environment<'_>) -> Tested<()> {
        let only = environment.number("NETSPLIT_SEED")?;
        let mut count = environment.number("NETSPLIT_SEEDS")?;
        let mut budget_us = environment.time_us("NETSPLIT_TIME_BUDGET")?;
        let own_budget_us = time_us("The time budget", &options.sweep.time_budget)?;
        let pinned = if count.is_some() { only } else { only.or(options.seed) };
        // A nightly job spends no time on a test that is about one run.
        let has_many = count.or(options.seeds).or(own_budget_us).is_some();
        if !has_many || (count.is_none() && budget_us.is_none()) {
            count = options.seeds;
            budget_us = own_budget_us;
        }
        if count == Some(0) {
            return Err(Failure::mistake("With 0 seeds, the test would not run", "Ask for 1 or more"));
        }
        if let Some(seed) = pinned {
            self.seeds = seed..=seed;
            self.is_repeat = only.is_some();
            return Ok(());
        }

        let written = environment.text("NETSPLIT_FIRST_SEED").filter(|_| has_many).or_else(|| options.sweep.first_seed.clone());
        self.is_fresh = written.as_deref() == Some(FRESH);
        let first = match written {
            Some(_) if self.is_fresh => 1 + environment.random % FRESH_MAX,
            Some(text) => text.parse().map_err(|_| wrong("The first seed", &text, "Set it to a whole number, or to `fresh`"))?,
            None if has_many => 1,
            None => *self.seeds.start(),
        };
        let last = match (count, budget_us) {
            (Some(count), _) => first.checked_add(count - 1),
            (None, Some(_)) => Some(u64::MAX),
            (None, None) => Some(first),
        };
        self.seeds = first..=last.ok_or_else(|| Failure::mistake("The last seed would not fit into 64 bits", "Start lower"))?;
        self.budget_us = budget_us;
        Ok(())
    }
}

impl Environment<'_> {
    /// An empty variable counts as unset.
    fn text(&self, name: &str) -> Option<String> {
        let value = (self.variable)(name)?;
        if value.trim().is_empty() { None } else { Some(value.trim().to_owned()) }
    }

    fn number(&self, name: &str) -> Tested<Option<u64>> {
        let Some(text) = self.text(name) else { return Ok(None) };
        text.parse().map(Some).map_err(|_| wrong(name, &text, "Set it to a whole number"))
    }

    fn time_us(&self, name: &str) -> Tested<Option<u64>> {
        time_us(name, &self.text(name))
    }
}

fn time_us(subject: &str, written: &Option<String>) -> Tested<Option<u64>> {
    let Some(text) = written else { return Ok(None) };
    match duration_us(text) {
        Ok(us @ 1..) => Ok(Some(us)),
        _ => Err(wrong(subject, text, "Set it to a time above 0, such as `30 s`, `10 min` or `8 h`")),
    }
}

fn wrong(subject: &str, text: &str, hint: &str) -> Failure {
    Failure::mistake(&format!("{subject} cannot be `{text}`"), hint)
}
