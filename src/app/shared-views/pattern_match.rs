//! The result of matching an event against a pattern, for the command line and for JavaScript.

use super::problem::Problem;
use netsplit_event_patterns::envelopes::{Pair, Refused, Report};
use netsplit_event_patterns::sentences::{pattern_decision, pattern_refusal, pattern_remark};
use netsplit_event_patterns::{Cause, Decision, Place, Reason};
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// The `reason` of a pair whose pattern or event is invalid.
const REFUSED: &str = "refused";
/// The `reason` of a valid pair whose result depends on unknown values, or takes too long to find.
const UNDECIDED: &str = "undecided";

/// Whether an event matches a pattern, and which field decided.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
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
    /// The part of an envelope that was used as the pattern, such as `Rules[0].EventPattern (orders)`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub rule: Option<String>,
    /// The part of an envelope that was used as the event, such as `Records[0].body (SQS)`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub event: Option<String>,
    /// The pattern as JSON, if an envelope held exactly one, and all its values are known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub pattern: Option<String>,
    /// Warnings, such as a test without effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub notices: Option<Vec<String>>,
    /// With several rules or events, the result of each pair. `matches` then says whether any pair matches.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub results: Option<Vec<PatternMatch>>,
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
            Reason::Undecided => UNDECIDED,
        };
        let text = pattern_decision(lang, decision);
        PatternMatch { matches: decision.matches, field: decision.field.clone(), reason, text, ..PatternMatch::default() }
    }

    /// Matches two JSON texts, and opens their envelopes. The place of an error is `pattern` or `event`, followed by `.path` or
    /// `:line:column` if it has one.
    pub fn of_texts(lang: Lang, pattern: &str, event: &str) -> Result<PatternMatch, Problem> {
        let report = Report::of_texts(pattern, event).map_err(|refused| problem(lang, &refused, "", ""))?;
        let result = match &report.pairs[..] {
            [pair @ Pair { outcome: Err(refused), rule, event, .. }] => {
                let mut problem = problem(lang, refused, rule, event);
                if is_undecided(problem.code) {
                    problem.message += &caveats_text(lang, pair);
                }
                return Err(problem);
            }
            [pair] => PatternMatch::of_pair(lang, pair),
            pairs => PatternMatch::of_all(lang, pairs.iter().map(|pair| PatternMatch::of_pair(lang, pair)).collect()),
        };
        let notices = report.notices.iter().map(|(rule, notice)| origin(lang, rule, "") + &pattern_remark(lang, notice));
        Ok(PatternMatch { pattern: report.pattern, notices: (notices.len() > 0).then(|| notices.collect()), ..result })
    }

    /// The row for an error of [`PatternMatch::of_texts`], if its code only says that the result is undecided.
    pub fn undecided(lang: Lang, problem: &Problem) -> Option<PatternMatch> {
        is_undecided(problem.code).then(|| PatternMatch::without_result(lang, problem.code, &problem.message))
    }

    fn without_result(lang: Lang, code: &str, why: &str) -> PatternMatch {
        let (reason, key) = if is_undecided(code) { (UNDECIDED, "pattern.undecided") } else { (REFUSED, "pattern.untested") };
        PatternMatch { reason, text: format!("{} {why}", words::word(lang, key)), ..PatternMatch::default() }
    }

    fn of_pair(lang: Lang, pair: &Pair) -> PatternMatch {
        let result = match &pair.outcome {
            Ok(decision) => PatternMatch::new(lang, decision),
            Err(Refused::Pattern(refusal) | Refused::Event(refusal)) => {
                PatternMatch::without_result(lang, refusal.cause.code(), &pattern_refusal(lang, refusal))
            }
        };
        let text = origin(lang, &pair.rule, &pair.event) + &result.text + &caveats_text(lang, pair);
        let [rule, event] = [&pair.rule, &pair.event].map(|place| (!place.is_empty()).then(|| place.clone()));
        PatternMatch { text, rule, event, ..result }
    }

    /// Takes the field and the reason from the first pair that is refused, or else is undecided, or else matches, or else exists.
    fn of_all(lang: Lang, results: Vec<PatternMatch>) -> PatternMatch {
        let matching = || results.iter().filter(|result| result.matches);
        let with_reason = |reason: &'static str| results.iter().filter(move |result| result.reason == reason);
        let untested = || with_reason(REFUSED).chain(with_reason(UNDECIDED));
        let first = untested().chain(matching()).next().unwrap_or(&results[0]);
        let key = match first.reason {
            REFUSED => "pattern.summary-untested",
            UNDECIDED => "pattern.summary-undecided",
            _ => "pattern.summary",
        };
        let [n, all, untested] = [matching().count(), results.len(), untested().count()].map(|n| n.to_string());
        let mut text = words::format(lang, key, &[("n", &n), ("all", &all), ("untested", &untested)]);
        for result in &results {
            text.extend(["\n", &result.text]);
        }
        let (matches, field, reason) = (matching().next().is_some(), first.field.clone(), first.reason);
        PatternMatch { matches, field, reason, text, results: Some(results), ..PatternMatch::default() }
    }
}

fn is_undecided(code: &str) -> bool {
    [Cause::Unresolved, Cause::UnsetField, Cause::TooAmbiguous].iter().any(|cause| cause.code() == code)
}

/// The sentences of a pair's caveats, each after a space.
fn caveats_text(lang: Lang, pair: &Pair) -> String {
    let mut text = String::new();
    for caveat in &pair.caveats {
        text.extend([" ", &pattern_remark(lang, caveat)]);
    }
    text
}

/// The sentences that say which parts of envelopes were used, each followed by a space.
fn origin(lang: Lang, rule: &str, event: &str) -> String {
    let parts = [("pattern.from-rule", rule), ("pattern.from-event", event)].into_iter().filter(|(_, part)| !part.is_empty());
    parts.map(|(key, part)| words::format(lang, key, &[("part", part)]) + " ").collect()
}

fn problem(lang: Lang, refused: &Refused, rule: &str, event: &str) -> Problem {
    let (argument, refusal, origin) = match refused {
        Refused::Pattern(refusal) => ("pattern", refusal, origin(lang, rule, "")),
        Refused::Event(refusal) => ("event", refusal, origin(lang, "", event)),
    };
    let place = match &refusal.place {
        Place::Field(path) => format!("{argument}.{path}"),
        // A position inside an envelope's string is no position in the argument.
        Place::Text { line, column } if origin.is_empty() => format!("{argument}:{line}:{column}"),
        _ => argument.to_owned(),
    };
    Problem { code: refusal.cause.code(), place, message: origin + &pattern_refusal(lang, refusal), hint: String::new() }
}
