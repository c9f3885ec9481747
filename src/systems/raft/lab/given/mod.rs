//! A run that starts from given logs, and the usual questions about them: who can win, and which entries are safe?
//!
//! `logs` puts them on the disks. The rest is the [`Question`], which Raft's small module leaves out: `typed` reads a form's text,
//! `random` writes one, `forecast` reasons about logs, `facts` applies that to a run, and `answer` and `picture` tell the result.

mod answer;
mod ballots;
mod facts;
mod forecast;
mod headings;
mod layout;
pub(super) mod logs;
mod picture;
mod random;
mod rows;
mod terms;
mod typed;
mod words;

use netsplit_base::linked::{self, Linked};
use netsplit_toolkit::given::Question;
use netsplit_words::index::Texts;

/// The question as a row of the linked table.
pub struct LogsQuestion(Question);

impl Linked for LogsQuestion {}

pub static ENGLISH: Texts = Texts(words::TEXTS);

pub static QUESTION: LogsQuestion = LogsQuestion(Question {
    view: "log",
    example: "S1: 1 1 2 2 2\nS2: 1 1 3\nS3: 1 1 2\nS4: 1\nS5: 1 1",
    random: random::text,
    read: typed::read,
    text: typed::text,
    start_us: |_| 0,
    answer: answer::of,
    draw: picture::draw,
});

pub(super) fn question() -> Option<&'static Question> {
    linked::all::<LogsQuestion>().next().map(|row| &row.0)
}
