//! Runs the seeds of one call of `simulate` or `sweep`, and prints what they add up to.

use crate::cluster::Cluster;
use crate::platform::{self, catch, message_of, resume};
use crate::replayed_panics::catch_panics_of_nodes;
use crate::steps;
use netsplit_lab::testing::{Case, Environment, Failure, Options};
use std::panic::Location;
use std::path::Path;

/// A test's function.
pub(crate) type Test<'a> = &'a mut dyn FnMut(&Cluster<'_>);

/// A test on one thread.
pub(crate) struct Runner {
    pub(crate) case: Case,
    /// The name of the test, or else of its source file.
    pub(crate) name: String,
    pub(crate) began_us: u64,
}

impl Runner {
    /// Checks the options. Threads that pass the same `random` get the same fresh seeds.
    #[track_caller]
    pub(crate) fn new(scenario: &str, options: Options, random: u64) -> Runner {
        catch_panics_of_nodes();
        netsplit_lab::testing::watch_inputs(steps::note_input);
        match Case::new(scenario, options, &Environment { variable: &platform::variable, random }) {
            Ok(case) => Runner { case, name: test_name(), began_us: platform::now_us() },
            Err(Failure { message, .. }) => panic!("{message}"),
        }
    }

    pub(crate) fn announce(&self) {
        self.print(self.case.announcement());
    }

    /// Runs all seeds on this thread, until one fails.
    #[track_caller]
    pub(crate) fn run_in_turn(&self, test: Test<'_>) {
        let mut seeds = (0..).map_while(|started| self.case.sweep.seed_after(started, self.elapsed_us()));
        platform::run_watched(self, &mut seeds, test);
    }

    #[track_caller]
    pub(crate) fn run_seed(&self, seed: u64, test: Test<'_>) {
        steps::begin_seed(seed);
        let cluster = Cluster::open(&self.case, seed, &self.name);
        cluster.failure_file.defer(true);
        let result = catch(&mut || test(&cluster));
        cluster.failure_file.defer(false);
        let Err(caught) = result else { return cluster.finish() };
        if cluster.has_reported() {
            cluster.write_failure_file();
            resume(caught);
        }
        cluster.fail(message_of(&caught).as_deref().unwrap_or("The test panicked with the message above."));
    }

    /// Follows the last seed, if all have passed.
    #[track_caller]
    pub(crate) fn conclude(&self) {
        if let Err(Failure { message, .. }) = self.case.conclude() {
            panic!("{message}");
        }
        self.print(self.case.summary(self.elapsed_us()));
    }

    fn elapsed_us(&self) -> u64 {
        platform::now_us().saturating_sub(self.began_us)
    }

    fn print(&self, text: Option<String>) {
        if let Some(text) = text {
            platform::print(&format!("{}: {text}\n", self.name));
        }
    }
}

/// Cargo's test harness names a test's thread after the test.
#[track_caller]
fn test_name() -> String {
    match std::thread::current().name() {
        Some(name) if name != "main" => name.to_owned(),
        _ => Path::new(Location::caller().file()).file_stem().unwrap_or_default().to_string_lossy().into_owned(),
    }
}
