//! Why a call was refused: a code for programs, a place, and two sentences for people.

use netsplit_contract::validate::OpenError;
use netsplit_scenario::Diagnostic;
use netsplit_share::LinkError;
use netsplit_sim::plan::Refusal;
use netsplit_timeline as timeline;
use netsplit_words::{self as words, Lang, Names};
use serde::Serialize;

/// An error as a value. A call that returns one has changed nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "LabError"))]
pub struct Problem {
    /// The kind of error: does not change with the language.
    pub code: &'static str,
    /// The name of an argument or the path to a value (`plan.faults[2].at`); may be empty.
    pub place: String,
    /// The error message.
    pub message: String,
    /// A suggested fix; may be empty.
    pub hint: String,
}

impl Problem {
    /// An error of the catalog: `error.` and the code name its sentences.
    pub fn new(lang: Lang, code: &'static str, place: &str, args: &[(&str, &str)]) -> Problem {
        let (message, hint) = words::error(lang, code, args);
        Problem { code, place: place.to_owned(), message, hint }
    }

    /// Why the world refused an action.
    pub fn refused(lang: Lang, refusal: &Refusal, names: &Names) -> Problem {
        let code = match refusal {
            Refusal::NoSuchNode(_) => "no-such-node",
            Refusal::NoSuchMessage(_) => "no-such-message",
            Refusal::NotEnabled(_) => "not-enabled",
            Refusal::NothingToDo(_) if refusal.is_objection() => "refused",
            Refusal::NothingToDo(_) => "nothing-to-do",
            Refusal::BadValue(..) => "bad-value",
            Refusal::BadOperation(_) => "bad-operation",
        };
        let place = match refusal {
            Refusal::BadValue(field, _) => format!("action.{field}"),
            _ => "action".to_owned(),
        };
        let (message, hint) = words::refusal(lang, refusal, names);
        Problem { code, place, message, hint }
    }

    /// Why the session refused a call.
    pub fn of_session(lang: Lang, error: &timeline::Error, names: &Names) -> Problem {
        match error {
            timeline::Error::Refused(refusal) => Problem::refused(lang, refusal, names),
            timeline::Error::NoSuchBranch(id) => Problem::new(lang, "no-such-branch", "branch", &[("branch", &id.0.to_string())]),
            timeline::Error::NothingToUndo => Problem::new(lang, "nothing-to-undo", "", &[]),
            timeline::Error::NotPlayed(n) => Problem::new(lang, "not-played", "event", &[("event", &n.to_string())]),
            timeline::Error::Behind => Problem::new(lang, "other-behind", "", &[]),
        }
    }

    /// Why a plan cannot be opened, in the reader's language if its system has a sentence `refused.` and the code.
    pub fn of_plan(lang: Lang, error: OpenError) -> Problem {
        match words::text(lang, &format!("refused.{}", error.code)) {
            Some(message) => Problem { message: message.to_owned(), hint: String::new(), ..error.into() },
            None => error.into(),
        }
    }

    /// What is wrong with a link.
    pub fn of_link(place: &str, error: &LinkError) -> Problem {
        Problem::of_text(error.code, place, &error.diagnostic)
    }

    /// What is wrong with a text.
    pub fn of_text(code: &'static str, place: &str, wrong: &Diagnostic) -> Problem {
        let inner = wrong.place.to_string();
        let place = if inner.is_empty() { place.to_owned() } else { format!("{place}:{inner}") };
        Problem { code, place, message: wrong.message.clone(), hint: wrong.hint.clone() }
    }
}

impl From<OpenError> for Problem {
    fn from(error: OpenError) -> Problem {
        let OpenError { place, code, message, hint } = error;
        Problem { code, place: format!("plan.{place}"), message, hint }
    }
}
