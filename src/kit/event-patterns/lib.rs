//! The event pattern language of Amazon EventBridge. `docs/reference/patterns.md` describes it.
//!
//! ```
//! use netsplit_event_patterns::{Json, Pattern};
//!
//! let pattern = Pattern::parse(r#"{"detail": {"total": [{"numeric": [">", 100]}]}}"#)?;
//! assert!(pattern.matches(&Json::parse(r#"{"detail": {"total": 250}}"#)?));
//!
//! let decision = pattern.decide(&Json::parse(r#"{"detail": {"total": "250"}}"#)?);
//! assert_eq!((decision.matches, decision.field.as_str()), (false, "detail.total"));
//! # Ok::<(), netsplit_event_patterns::Refusal>(())
//! ```
//!
//! A pattern is compiled into *fields*, each a path with its tests, and *combinations*, the sets of fields that `$or` expands to. One
//! walk over an event tests every field. Only if a tested value is inside an element of an array does `elements` have to choose.

mod cidr;
mod compile;
mod complexity;
mod decision;
mod elements;
pub mod envelopes;
mod field_set;
mod hints;
mod json;
mod matching;
mod notices;
mod number;
mod operators;
mod paths;
mod read;
mod refusal;
mod remark;
#[cfg(feature = "sentences")]
pub mod sentences;
mod strings;
mod texts;
mod typos;
mod value_test;

pub use decision::{Decision, Reason};
pub use json::Json;
pub use refusal::{Cause, Place, Refusal};
pub(crate) use remark::Remark;
pub use texts::TEXTS;

use field_set::FieldSet;
use number::Number;
use paths::Paths;
use value_test::{AnyOf, Test};

/// The most bytes of a JSON text, be it an event or a pattern.
pub const BYTES_MAX: usize = 1 << 20;
/// The most levels of objects and arrays.
const DEPTH_MAX: usize = 1000;
/// The most characters of a pattern, without the white space between its tokens.
const CHARACTERS_MAX: usize = 4096;
/// The limit for the product of the lengths of all `$or` arrays.
const COMBINATIONS_MAX: usize = 1000;
/// The most stars in one wildcard. This approximates a limit on complexity that AWS does not publish.
const STARS_MAX: usize = 5;

/// A valid pattern, ready to match events.
#[derive(Clone, Debug)]
pub struct Pattern {
    paths: Paths,
    /// In the order of the text. A path that is written twice has two fields.
    fields: Vec<Field>,
    /// The pattern matches if all fields of one combination match. No combination has two fields with the same path.
    combinations: Vec<FieldSet>,
    /// The fields with the test `"exists": false`.
    may_be_absent: FieldSet,
}

/// A path and one array of tests for it.
#[derive(Clone, Debug)]
struct Field {
    path: String,
    tests: AnyOf,
    /// The tests as they were written, each with its JSON text, to name one in a decision.
    written: Vec<(Test, String)>,
    in_branch: bool,
    /// Whether the field takes the place of an earlier one in some combination.
    replaces: bool,
}

impl Pattern {
    /// Compiles a pattern, or says why EventBridge would refuse it.
    pub fn parse(text: &str) -> Result<Pattern, Refusal> {
        compile::pattern(text)
    }

    /// Whether the event matches. An event that is too ambiguous to decide does not; [`Pattern::decide_text`] refuses it.
    pub fn matches(&self, event: &Json<'_>) -> bool {
        matches!(matching::Matching::new(self, event, elements::STEPS_MAX).first_match(), Ok(Some(_)))
    }

    /// Whether the event matches, and which field decided.
    pub fn decide(&self, event: &Json<'_>) -> Decision {
        decision::decide(self, event)
    }

    /// Like [`Pattern::decide`], for the text of a JSON object. Numbers keep all their digits, so two 64-bit ids that round to the
    /// same float stay different.
    pub fn decide_text(&self, event: &str) -> Result<Decision, Refusal> {
        let decision = decision::decide(self, &read::object::<Number>(event)?);
        if decision.reason == Reason::Undecided { Err(Refusal::new(Cause::TooAmbiguous, "")) } else { Ok(decision) }
    }
}
