//! A run as plain rows: names resolved, text translated, ready to be serialized.
//!
//! The Lab handle gives these rows to the page and the command line prints them as JSON, so both describe a moment in the same
//! words. Times are virtual microseconds. Nodes are numbers; a row about one node also has its name. Ids of events and messages
//! are serialized as text (see [`EventId`](netsplit_base::EventId)).

mod catalog;
mod challenge;
mod course;
mod ending;
mod events;
pub mod exercise;
mod lesson;
mod nodes;
mod prose;
mod system;
mod takeaway;
mod traitors;

pub use catalog::*;
pub use challenge::ChallengeRow;
pub use challenge::{ChallengePart, ChallengeResult};
pub use course::*;
pub use ending::EndingRow;
pub use ending::{filled_text, outcome};
pub use events::*;
pub use lesson::LessonParts;
pub use lesson::lesson_text;
pub use nodes::*;
pub use prose::plain as plain_prose;
pub use system::*;
pub use traitors::*;

use netsplit_words::{Lang, Names};

/// The language and names used to render rows.
#[derive(Clone, Copy, Debug)]
pub struct RowContext {
    /// The language of all rendered text.
    pub lang: Lang,
    /// The names of this run.
    pub names: Names,
}
