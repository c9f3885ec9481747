//! The logic of headless tests. `netsplit-testing` offers it to Rust, and `web::testing` to JavaScript.
//!
//! A [`Case`] is a scenario or a link with a test's options. For each of its seeds, a [`Driver`] acts on a playback and waits, [`reading`]
//! answers questions about it, and [`Case::report`] describes the moment of a failure. All messages are in English.
//! After a violation or a failed wait under random faults, `shrinking` first finds a run that needs fewer of them.
//! `sweep` chooses the seeds, and `tally` adds them up and judges them together.
//!
//! A test must be able to fail. `conditions` refuses a wait that cannot, `links` a changed run, and `subjects` a run in which the tested
//! thing never happened. `files` holds a scenario file to the same rules. `recovery` ends a test of the user's node.

mod case;
mod commands;
mod conditions;
mod decided;
mod driver;
mod ending;
mod failure_page;
pub(crate) mod files;
mod invariants;
mod lean;
mod links;
mod nemesis;
mod options;
mod program;
pub mod reading;
mod recovery;
mod replay;
mod report;
mod shown;
mod shrinking;
mod source;
mod subjects;
mod sweep;
mod tally;
mod traffic;
mod twins;
mod waits;
mod watched;

pub use case::Case;
pub use conditions::Conditions;
pub use driver::Request;
pub use driver::{Driver, duration_us};
pub use invariants::InvariantResult;
pub use lean::is_lean;
pub use nemesis::Faults;
pub use netsplit_program::given::Given;
pub use options::Options;
pub use replay::is_replaying;
pub use sweep::{Environment, FRESH, Sweep};
pub use tally::Tally;
pub use watched::watch_inputs;

use netsplit_scenario::Diagnostic;
use netsplit_shared_views::problem::Problem;

/// Why a test fails.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The first lines of the test's message.
    pub message: String,
    /// Whether the call itself is wrong, as with a misspelled name. That fails the test even if it catches the error.
    pub is_mistake: bool,
}

/// The result of a test's call.
pub type Tested<T> = Result<T, Failure>;

impl Failure {
    /// The run did not do what the test asked for.
    pub fn unmet(message: String) -> Failure {
        Failure { message, is_mistake: false }
    }

    /// Makes sentences of a message and a hint, which may be empty.
    pub fn mistake(message: &str, hint: &str) -> Failure {
        let message = if hint.is_empty() { sentence(message) } else { format!("{} {}", sentence(message), sentence(hint)) };
        Failure { message, is_mistake: true }
    }
}

impl From<Diagnostic> for Failure {
    fn from(wrong: Diagnostic) -> Failure {
        Failure::mistake(&wrong.message, &wrong.hint)
    }
}

impl From<Problem> for Failure {
    fn from(problem: Problem) -> Failure {
        Failure::mistake(&problem.message, &problem.hint)
    }
}

fn sentence(text: &str) -> String {
    let mut sentence = text.to_owned();
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    if !sentence.ends_with(['.', '?']) {
        sentence.push('.');
    }
    sentence
}
