//! The one account of a run: its key moments, each with a title and sentences. Pacing, slides, made lessons and `netsplit run`
//! all take their words from here.
//!
//! `lookahead` finds the key events, and `events` words them. `presses` groups the actions, and `changes` words a press by comparing
//! the run before and after it. `search` lists all moments of a branch.
//!
//! A press's actions would mislead: to change a partition, the board heals it and cuts again. A key event is told only if the
//! run's state bears out its title and its callout. At most one event meets the condition of an expiry, so no action or seek can
//! make it be told twice.

mod changes;
mod events;
mod lookahead;
mod places;
mod presses;
mod search;

pub(crate) use events::MomentWriter;
pub(crate) use lookahead::{KeyEvent, Lookahead};
pub(crate) use presses::press_length;
pub(crate) use search::KeyMomentSearch;

use crate::run::{OpenRun, Spent};
use netsplit_base::{NodeId, RunSide};
use netsplit_sim::plan::Moment;
use std::ops::Range;

/// A place at which a teller of the run stops.
#[derive(Clone)]
pub struct KeyMoment {
    pub kind: MomentKind,
    /// The run of a pair that it is about.
    pub(crate) run: RunSide,
    /// What happened to each subject. Only a press can have several. The first gives the moment its title.
    parts: Vec<Part>,
    /// The indexes of its events. A change of the service has none.
    pub events: Range<u64>,
    pub(crate) at_us: u64,
    /// Where a picture first shows its effect.
    pub shown: Moment,
}

#[derive(Clone)]
pub enum MomentKind {
    /// The actions of one press, or the planned faults of one instant. `instruction` asks a reader to repeat them. A press is
    /// compound if the reader took several actions with it.
    Press { instruction: String, is_compound: bool },
    /// An event on which paced playback dwells.
    KeyEvent(Box<KeyEvent>),
    /// The first property that an event violates.
    Violation,
    /// A change in what clients get, in a run without key events.
    Service,
}

/// The words about one subject of a moment.
#[derive(Clone, Default)]
struct Part {
    /// One line, without a full stop.
    title: String,
    /// The nodes that it is about. There are none if it is about the network or the whole service.
    subject: Vec<NodeId>,
    /// What happened, in sentences that stand alone.
    sentence: String,
    /// What remains of them below their title. It may be empty.
    detail: String,
    /// What that means. It may be empty.
    meaning: String,
    /// Whether it is true only once the requests of its press have arrived.
    needs_order: bool,
}

impl Part {
    /// A part whose sentence says more than its title.
    fn of(title: String, subject: Option<NodeId>, sentence: String) -> Part {
        Part { title, subject: Vec::from_iter(subject), detail: sentence.clone(), sentence, ..Part::default() }
    }

    /// A part whose title is a sentence already.
    fn titled(title: String, subject: &[NodeId], detail: String) -> Part {
        Part { sentence: sentences([&format!("{title}."), &detail]), title, subject: subject.to_vec(), detail, ..Part::default() }
    }
}

impl KeyMoment {
    /// The key moments from the start up to the cursor's time; `None` if the time budget ran out first.
    pub fn up_to_cursor(run: &OpenRun, spent: Spent<'_>) -> Option<Vec<KeyMoment>> {
        KeyMomentSearch::new(run, Moment::default(), run.session().cursor().moment.at_us).ok()?.work(spent)
    }

    pub(crate) fn is_press(&self) -> bool {
        matches!(self.kind, MomentKind::Press { .. })
    }

    pub fn title(&self) -> &str {
        &self.parts[0].title
    }

    /// The nodes that its title is about.
    pub fn subject(&self) -> &[NodeId] {
        &self.parts[0].subject
    }

    /// What happened, in sentences that need no title.
    pub fn sentence(&self) -> String {
        sentences(self.parts.iter().map(|part| &part.sentence))
    }

    /// What the subject of its title means. It may be empty.
    pub fn meaning(&self) -> &str {
        &self.parts[0].meaning
    }

    /// What happened, with its meaning if it has one subject. Below a picture, there is no room for several meanings.
    pub(crate) fn caption(&self) -> String {
        match &self.parts[..] {
            [only] => sentences([&only.sentence, &only.meaning]),
            _ => self.sentence(),
        }
    }

    /// The paragraphs below the title. A key event's meaning is left to its callout.
    pub(crate) fn text(&self) -> String {
        let first = &self.parts[0];
        if matches!(self.kind, MomentKind::KeyEvent(_)) {
            return first.detail.clone();
        }
        if self.parts.len() == 1 {
            return format!("{}\n{}", first.detail, first.meaning).trim().to_owned();
        }
        let others = self.parts[1..].iter().flat_map(|part| [&part.sentence, &part.meaning]);
        sentences([&first.detail, &first.meaning].into_iter().chain(others))
    }
}

/// Joins sentences, of which some may be empty.
pub(crate) fn sentences<'a>(texts: impl IntoIterator<Item = &'a String>) -> String {
    Vec::from_iter(texts.into_iter().map(String::as_str).filter(|text| !text.is_empty())).join(" ")
}
