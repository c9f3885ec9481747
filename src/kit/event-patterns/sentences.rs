//! Sentences for the refusals and decisions of event patterns. The English texts are in `crate::texts`.

use crate::{Decision, Pattern, Place, Reason, Refusal, Remark};
use netsplit_words::render::{Arg, fill};
use netsplit_words::{Lang, index::Texts, word};

/// The texts as a row of the linked table.
pub static ENGLISH: Texts = Texts(crate::TEXTS);

/// A refusal with its place: `Field detail.total: An array must not be empty.`
pub fn pattern_refusal(lang: Lang, refusal: &Refusal) -> String {
    let cause = ("cause", Arg::from(fill(word(lang, &refusal.key()), &[("what", refusal.what.as_str().into())])));
    match &refusal.place {
        Place::Whole => fill("{cause}", &[cause]),
        Place::Field(path) => fill(word(lang, "pattern.at-field"), &[("field", path.as_str().into()), cause]),
        Place::Text { line, column } => {
            fill(word(lang, "pattern.at-text"), &[("line", number(*line)), ("column", number(*column)), cause])
        }
    }
}

/// Says whether the event matches, and then which field decided and why.
pub fn pattern_decision(lang: Lang, decision: &Decision) -> String {
    let reason = pattern_reason(lang, decision);
    if decision.reason == Reason::Undecided {
        return reason;
    }
    let (key, n) = match (decision.matches, decision.combinations, decision.fields) {
        (true, 1, 1) => ("pattern.match", 1),
        (true, 1, fields) => ("pattern.match-fields", fields),
        (true, combinations, _) => ("pattern.match-or", combinations),
        (false, 1, _) => ("pattern.no-match", 1),
        (false, combinations, _) => ("pattern.no-match-or", combinations),
    };
    format!("{} {reason}", fill(word(lang, key), &[("n", number(n))]))
}

/// Says which field decided and why, and names the likely cause of a miss.
pub fn pattern_reason(lang: Lang, decision: &Decision) -> String {
    let say = |key: &str, args: &[(&str, Arg)]| fill(word(lang, key), args);
    let field = ("field", Arg::from(decision.field.as_str()));
    let reason = match &decision.reason {
        Reason::Accepted { value, test } => {
            say("pattern.accepted", &[field, ("value", value.as_str().into()), ("test", test.as_str().into())])
        }
        Reason::AcceptedAbsent => say("pattern.accepted-absent", &[field]),
        Reason::AcceptedInElement => say("pattern.accepted-in-element", &[field]),
        Reason::Absent if decision.hint.is_some() => say("pattern.absent-because", &[field]),
        Reason::Absent => say("pattern.absent", &[field]),
        Reason::Rejected { value, values } => {
            let key = if *values == 1 { "pattern.rejected" } else { "pattern.rejected-all" };
            say(key, &[field, ("value", value.as_str().into()), ("n", number(*values))])
        }
        Reason::DifferentElements => say("pattern.different-elements", &[field]),
        Reason::PresentInElement => say("pattern.present-in-element", &[field]),
        Reason::Undecided => say("pattern.refused.too-ambiguous", &[]),
    };
    match &decision.hint {
        Some(hint) => format!("{reason} {}", pattern_remark(lang, hint)),
        None => reason,
    }
}

/// Names the tests that have no effect, and the wildcards that AWS would refuse together.
pub fn pattern_notices(lang: Lang, pattern: &Pattern) -> Vec<String> {
    pattern.notices().iter().map(|notice| pattern_remark(lang, notice)).collect()
}

/// The sentences of a hint, a notice or a caveat.
pub fn pattern_remark(lang: Lang, remark: &Remark) -> String {
    let args: Vec<_> = remark.args.iter().map(|(name, value)| (*name, Arg::from(value.as_str()))).collect();
    fill(word(lang, &format!("pattern.{}", remark.key)), &args)
}

fn number(n: usize) -> Arg {
    Arg::Number(n as u64)
}
