//! Headless tests of a simulated cluster, under `#[test]` or `#[wasm_bindgen_test]`.
//!
//! [`simulate`] opens a scenario and hands your test a [`Cluster`], once for each seed.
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
//! crate with all of them. In Netsplit's source, `docs/reference/testing.md` has the conditions and the same API for JavaScript,
//! and `docs/reference/test-names.md` has the names of roles, fields and settings.

mod cluster;
#[cfg_attr(target_arch = "wasm32", path = "wasm.rs")]
#[cfg_attr(not(target_arch = "wasm32"), path = "native.rs")]
mod platform;
mod replayed_panics;

pub use cluster::{Cluster, Reply, Service, Time};
pub use netsplit_drawing::layout::ViewOptions;
pub use netsplit_drawing::scene::{Scene, Target};
pub use netsplit_lab::playback::Playback;
pub use netsplit_lab::testing::{Faults, InvariantResult, Options, Request};

use netsplit_lab::testing::{Case, Environment, Failure};
use netsplit_registry as _;
use platform::{catch, message_of, resume, seed_variables};
use replayed_panics::catch_panics_of_nodes;

/// Runs a test once for each seed. `scenario` is the id of a built-in scenario such as `raft/play`, the text of a scenario file, or
/// a link. The test takes over at the moment at which the page would open that.
///
/// # Panics
///
/// It panics if an option is invalid, if a call of the [`Cluster`] fails, if a property is violated or stays undecided, if the
/// test could not have failed, or if `test` panics. The message gives the seed, the time, the service's status, the actions, the
/// last events and messages, the nodes' fields and a link to that moment. A violation or a failed wait under random faults is shrunk first.
#[track_caller]
pub fn simulate(scenario: &str, options: Options, mut test: impl FnMut(&Cluster<'_>)) {
    catch_panics_of_nodes();
    let [seed, seeds] = seed_variables();
    let case = match Case::new(scenario, options, &Environment { seed, seeds }) {
        Ok(case) => case,
        Err(Failure { message, .. }) => panic!("{message}"),
    };
    for seed in case.seeds() {
        let cluster = Cluster::open(&case, seed);
        let Err(caught) = catch(&mut || test(&cluster)) else {
            cluster.finish();
            continue;
        };
        if cluster.has_reported() {
            resume(caught);
        }
        cluster.fail(message_of(&caught).as_deref().unwrap_or("The test panicked with the message above."));
    }
}
