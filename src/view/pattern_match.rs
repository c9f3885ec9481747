//! The result of matching an event against a pattern, for the command line and for JavaScript.

use super::problem::Problem;
use crate::pattern::{Decision, Pattern, Place, Reason, Refusal};
use crate::words::{self, Lang};
use serde::Serialize;

/// Whether an event matches a pattern, and which field decided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct PatternMatch {
    /// Whether the event matches.
    pub matches: bool,
    /// The path of the deciding field, such as `detail.total`.
    pub field: String,
    /// Why that field matches or fails: a code that does not change with the language.
    pub reason: &'static str,
    /// The result and its reason in sentences.
    pub text: String,
}

impl PatternMatch {
    /// The row for a decision.
    pub fn new(lang: Lang, decision: &Decision) -> PatternMatch {
        let reason = match decision.reason {
            Reason::Accepted { .. } => "accepted",
            Reason::AcceptedAbsent => "accepted-absent",
            Reason::AcceptedInElement => "accepted-in-element",
            Reason::Absent => "absent",
            Reason::Rejected { .. } => "rejected",
            Reason::DifferentElements => "different-elements",
            Reason::PresentInElement => "present-in-element",
            Reason::Undecided => "undecided",
        };
        let text = words::pattern_decision(lang, decision);
        PatternMatch { matches: decision.matches, field: decision.field.clone(), reason, text }
    }

    /// Matches two JSON texts. The place of an error is `pattern` or `event`, followed by `.path` or `:line:column` if it has one.
    pub fn of_texts(lang: Lang, pattern: &str, event: &str) -> Result<PatternMatch, Problem> {
        let pattern = Pattern::parse(pattern).map_err(|refusal| problem(lang, "pattern", &refusal))?;
        let decision = pattern.decide_text(event).map_err(|refusal| problem(lang, "event", &refusal))?;
        Ok(PatternMatch::new(lang, &decision))
    }
}

fn problem(lang: Lang, argument: &str, refusal: &Refusal) -> Problem {
    let place = match &refusal.place {
        Place::Whole => argument.to_owned(),
        Place::Field(path) => format!("{argument}.{path}"),
        Place::Text { line, column } => format!("{argument}:{line}:{column}"),
    };
    Problem { code: refusal.cause.code(), place, message: words::pattern_refusal(lang, refusal), hint: String::new() }
}
