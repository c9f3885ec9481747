//! A run that starts from a given state, as an exam question does: Raft's logs, or a diagram of events.
//!
//! The state is part of the plan, so such a run is an ordinary one. A system's [`Question`] reads it from typed text, and answers
//! the usual questions about it. Whether the answers are hidden is a matter of display, and never part of the plan.
//!
//! A reader understands each piece of a text, or refuses the text and quotes that piece. It skips only comments and titles on top.

use super::ViewInput;
use netsplit_base::names::plain;
use netsplit_drawing::scene::Scene;
use netsplit_sim::plan::{Action, Plan};
use netsplit_words::Lang;
use serde::Serialize;

/// A system's starting point. Its form has the texts `SYSTEM.given.open`, `SYSTEM.given.title` and `SYSTEM.given.hint`.
#[derive(Debug)]
pub struct Question {
    /// The view that shows the question.
    pub view: &'static str,
    /// The text with which the form begins.
    pub example: &'static str,
    /// A text for `read` that depends only on the seed.
    pub random: fn(u64) -> String,
    /// Turns typed text into the plan of a playground.
    pub read: fn(&str, Lang) -> Result<Plan, Mistake>,
    /// A plan's starting point as text for `read`; `None` if it has none.
    pub text: fn(&Plan) -> Option<String>,
    /// The time at which a plan's whole question is in the picture. The run opens there, after all events of that instant.
    pub start_us: fn(&Plan) -> u64,
    /// The answer for the selection; `None` without a starting point, or once the run has left the question behind.
    pub answer: fn(&ViewInput<'_>, Answers) -> Option<GivenAnswer>,
    /// Draws `view` for any run of the system; `None` leaves it to the usual painter.
    pub draw: fn(&ViewInput<'_>, Answers) -> Option<Scene>,
}

impl Question {
    /// The question of a plan that has a starting point.
    pub fn of(plan: &Plan) -> Option<&'static Question> {
        super::question(&plan.system).filter(|question| (question.text)(plan).is_some())
    }
}

/// Whether pictures and sentences may give the answers away.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Answers {
    #[default]
    Shown,
    Hidden,
}

/// The reason why typed text is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The line at fault, from 1.
    pub line: Option<usize>,
    /// Full sentences, without the line's number.
    pub message: String,
}

/// The answer to the question about a starting point. While answers are hidden, its texts only ask.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct GivenAnswer {
    /// One line that stands alone: `S1, S2 or S3 can win`.
    pub headline: String,
    /// The rest of the answer, in full sentences.
    pub reason: String,
    /// A sentence about the selected server or event; may be empty.
    pub caption: String,
    /// The label and the action of a button that puts the answer to the test.
    pub trial: Option<(String, Action)>,
}

impl GivenAnswer {
    pub fn new(headline: String, reason: String, caption: String, trial: Option<(String, Action)>) -> GivenAnswer {
        GivenAnswer { headline, reason, caption, trial }
    }
}

/// The style of a name. A row whose style no other row shares may be a heading.
#[derive(Clone, PartialEq, Eq)]
pub enum NameStyle {
    /// `a`, `P` or `b'`.
    Letter,
    /// `Alice`.
    Word,
    /// `P1` or `Time 2`, with the lowercase letters before the number.
    Numbered(String),
}

impl NameStyle {
    pub fn of(name: &str) -> NameStyle {
        match name.find(char::is_numeric) {
            Some(at) => NameStyle::Numbered(plain(&name[..at])),
            None if plain(name).chars().count() == 1 => NameStyle::Letter,
            None => NameStyle::Word,
        }
    }
}

/// Whether a list of lowercase words, separated by spaces, has this word in any case.
pub fn is_among(list: &str, word: &str) -> bool {
    let word = word.to_lowercase();
    list.split(' ').any(|known| known == word)
}

/// A piece of typed text, short enough for a refusal to quote it.
pub fn excerpt(piece: &str) -> String {
    const LETTERS_MAX: usize = 60;
    let piece = piece.trim().replace(char::is_control, " ");
    match piece.char_indices().nth(LETTERS_MAX) {
        Some((end, _)) => format!("{}…", &piece[..end]),
        None => piece,
    }
}
