//! Headless tests of a simulated cluster, under `#[test]` or `#[wasm_bindgen_test]`.
//!
//! [`simulate`] opens a scenario and hands your test a [`Cluster`], once for each seed. [`sweep`] does that on all cores.
//!
//! ```
//! use netsplit_testing::{Options, simulate};
//!
//! simulate("lock/play", Options::new().seeds(3), |cluster| {
//!     cluster.crash(cluster.one("holder"));
//!     cluster.within("15 s", "1 client with role = holder");
//! });
//! ```
//!
//! Each system has a feature, such as `raft` or `lock`, so that a test compiles only what it opens. `netsplit::testing` is this
//! crate with all of them. In Netsplit's source, `docs/testing.md` has the conditions, the same API for JavaScript,
//! and the names of roles, fields and settings.

mod cluster;
mod failure_file;
#[cfg_attr(target_arch = "wasm32", path = "wasm.rs")]
#[cfg_attr(not(target_arch = "wasm32"), path = "native.rs")]
mod platform;
mod replayed_panics;
mod runner;
mod steps;
#[cfg(not(target_arch = "wasm32"))]
mod threads;
#[cfg(not(target_arch = "wasm32"))]
mod watchdog;

pub use cluster::{Cluster, Reply, Service, Time};
pub use netsplit_drawing::layout::ViewOptions;
pub use netsplit_drawing::scene::{Scene, Target};
pub use netsplit_lab::playback::Playback;
pub use netsplit_lab::testing::{Faults, InvariantResult, Options, Request};

use netsplit_registry as _;
use runner::Runner;

/// Runs a test once for each seed. `scenario` is the id of a built-in scenario such as `raft/play`, the text of a scenario file, or
/// a link. The test takes over at the moment at which the page would open that.
///
/// # Panics
///
/// It panics if an option is invalid, if a call of the [`Cluster`] fails, if a property is violated or stays undecided, if the
/// test could not have failed, or if `test` panics. The message gives the seed, the time, the service's status, the actions, the
/// last events and messages, the nodes' fields and a link to that moment. A violation or a failed wait under random faults is shrunk first.
///
/// An endless loop in your node ends the whole test program, with the seed, the server and its input.
#[track_caller]
pub fn simulate(scenario: &str, options: Options, mut test: impl FnMut(&Cluster<'_>)) {
    assert!(options.sweep.threads.is_none(), "`simulate` runs on one thread. For the option `threads`, call `sweep` instead.");
    let runner = Runner::new(scenario, options, platform::random());
    runner.announce();
    runner.run_in_turn(&mut test);
    runner.conclude();
}

/// Like [`simulate`], but runs the seeds on all cores. In wasm, it runs them in turn.
///
/// ```
/// use netsplit_testing::{Options, sweep};
///
/// sweep("raft/play", Options::new().seeds(4), |cluster| {
///     cluster.nemesis("2 s");
/// });
/// ```
///
/// `test` runs on other threads, so it owns what it captures, and does not see this thread's thread-locals.
///
/// # Panics
///
/// It panics like [`simulate`], for the lowest seed that fails. That seed runs a second time, on this thread. With more than one
/// seed, an endless loop in your node fails only this test.
#[track_caller]
pub fn sweep(scenario: &str, options: Options, test: impl Fn(&Cluster<'_>) + Send + Sync + 'static) {
    let random = platform::random();
    let runner = Runner::new(scenario, options.clone(), random);
    runner.announce();
    #[cfg(not(target_arch = "wasm32"))]
    threads::run(&runner, threads::Job { scenario: scenario.to_owned(), options, random, test: Box::new(test) });
    #[cfg(target_arch = "wasm32")]
    runner.run_in_turn(&mut |cluster| test(cluster));
    runner.conclude();
}
