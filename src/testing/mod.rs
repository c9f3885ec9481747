//! Headless tests of a simulated cluster, under `#[test]` or `#[wasm_bindgen_test]`.
//!
//! [`simulate`] opens a scenario and hands your test a [`Cluster`], once for each seed.
//!
//! ```
//! use netsplit::testing::{Options, simulate};
//!
//! simulate("lock/play", Options::new().seeds(3), |cluster| {
//!     cluster.crash(cluster.one("holder"));
//!     cluster.within("15 s", "1 client with role = holder");
//! });
//! ```
//!
//! The manual's page *Testing* has the names of roles, fields and settings, and the same API for JavaScript.

mod cluster;

pub use cluster::{Cluster, Reply, Service, Time};
pub use netsplit_lab::testing::{Options, Request};

#[cfg(not(target_arch = "wasm32"))]
use native::{catch, message_of, resume, warn};
use netsplit_lab::testing::{Case, Failure};
#[cfg(target_arch = "wasm32")]
use netsplit_web::panic::{catch, message_of, resume};
#[cfg(target_arch = "wasm32")]
use netsplit_web::testing::warn;

/// Runs a test on a built-in scenario, such as `raft/play`. Each seed starts at the moment at which the page opens the scenario.
///
/// # Panics
///
/// It panics if an option is invalid, if a call of the [`Cluster`] fails, if a property is violated, or if `test` panics. The
/// message gives the seed, the time, the service's status, the last events and a link to that moment.
#[track_caller]
pub fn simulate(scenario: &str, options: Options, mut test: impl FnMut(&Cluster<'_>)) {
    let case = match Case::new(scenario, options, warn) {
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

/// Catches a panic by unwinding, and prints warnings. `web` has the same functions for wasm.
#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::any::Any;
    use std::io::{Write, stderr};
    pub(super) use std::panic::resume_unwind as resume;
    use std::panic::{AssertUnwindSafe, catch_unwind};

    type Caught = Box<dyn Any + Send>;

    pub(super) fn catch(work: &mut dyn FnMut()) -> Result<(), Caught> {
        catch_unwind(AssertUnwindSafe(work))
    }

    /// The test harness would hide the output of `eprintln!` for a test that passes.
    pub(super) fn warn(text: &str) {
        let _ = writeln!(stderr(), "{text}");
    }

    pub(super) fn message_of(caught: &Caught) -> Option<String> {
        match caught.downcast_ref::<String>() {
            Some(message) => Some(message.clone()),
            None => caught.downcast_ref::<&str>().map(|message| (*message).to_owned()),
        }
    }
}
