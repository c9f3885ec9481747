//! The logic of headless tests. `crate::testing` offers it to Rust, and `web::testing` to JavaScript.
//!
//! A [`Case`] is a scenario with a test's options. For each of its seeds, a [`Driver`] acts on a playback and waits, [`reading`]
//! answers questions about it, and [`Case::report`] describes the moment of a failure. All messages are in English.

mod case;
mod driver;
pub(crate) mod reading;
mod report;

pub(crate) use case::Case;
pub use case::Options;
pub use driver::Request;
pub(crate) use driver::{Driver, duration_us};

use crate::scenario::Diagnostic;
use crate::view::problem::Problem;

/// Why a test fails, as the first lines of its message.
#[derive(Debug)]
pub(crate) struct Failure(pub(crate) String);

/// The result of a test's call.
pub(crate) type Tested<T> = Result<T, Failure>;

impl Failure {
    /// Makes sentences of a message and a hint, which may be empty.
    pub(crate) fn new(message: &str, hint: &str) -> Failure {
        if hint.is_empty() {
            return Failure(sentence(message));
        }
        Failure(format!("{} {}", sentence(message), sentence(hint)))
    }
}

impl From<Diagnostic> for Failure {
    fn from(wrong: Diagnostic) -> Failure {
        Failure::new(&wrong.message, &wrong.hint)
    }
}

impl From<Problem> for Failure {
    fn from(problem: Problem) -> Failure {
        Failure::new(&problem.message, &problem.hint)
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
