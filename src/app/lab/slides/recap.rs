//! Tells a lesson's step that has no caption, in the sentences of a few of its events.

use crate::request_results;
use crate::run::OpenRun;
use netsplit_base::{Level, RunSide, sorted};
use netsplit_shared_views::rows::EventRow;
use netsplit_shared_views::sentences::action_sentence;
use netsplit_timeline::Predicate;

/// The number of a step's last story events from which the sentences are chosen.
const EVENTS_MAX: usize = 200;
const SENTENCES_MAX: usize = 3;
/// The most characters of all sentences together, unless there is only one.
const LENGTH_MAX: usize = 300;

/// Why an event is told, most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The step has waited for it.
    Awaited,
    Key,
    Routine,
    /// The slide's title already names it.
    Action,
}

struct Sentence {
    event: u64,
    key: &'static str,
    rank: Rank,
    text: String,
}

/// What has happened from the event with index `from` up to the cursor, where a step has met its condition `until`. It is empty
/// if only time has passed.
pub(super) fn recap(open: &OpenRun, from: u64, until: &Predicate) -> String {
    let mut events = open.session().log().recent(Level::Story, EVENTS_MAX);
    // The event that ends a step need not be a story event.
    events.extend(open.session().cursor().position.checked_sub(1));
    events.retain(|event| *event >= from);
    events.dedup();
    let mut sentences = Vec::new();
    for row in events.into_iter().rev().filter_map(|event| open.event_log().row(event)) {
        sentences.extend(sentence_of(open, row, until));
    }
    if sentences.iter().all(|sentence| sentence.rank > Rank::Key) {
        sentences.extend(last_result(open, from));
    }
    sentences.extend(new_violation(open, from));
    sorted::sort_few(&mut sentences, |a, b| (a.rank, b.event) < (b.rank, a.event));
    let mut told = most_important(open, sentences);
    sorted::sort_few(&mut told, |a, b| a.event < b.event);
    Vec::from_iter(told.into_iter().map(|sentence| sentence.text)).join(" ")
}

/// An event's sentence in the third person; `None` if it is a detail.
fn sentence_of(open: &OpenRun, row: EventRow, until: &Predicate) -> Option<Sentence> {
    let event = open.session().log().event(row.n)?;
    if let Some(note) = row.notes.iter().find(|note| note.key != row.key && awaits(until, note.key)) {
        return Some(Sentence { event: row.n, key: note.key, rank: Rank::Awaited, text: note.text.clone() });
    }
    if event.by_hand() && row.key == event.class().key {
        if let Some(note) = row.notes.iter().rfind(|note| note.level == Level::Story) {
            return Some(Sentence { event: row.n, key: note.key, rank: Rank::Routine, text: note.text.clone() });
        }
        let (context, action) = open.labels().wording(&event, open.event_log().action_of(&event));
        let text = action_sentence(context.lang, &action?, false, None, &context.names);
        return Some(Sentence { event: row.n, key: row.key, rank: Rank::Action, text });
    }
    let rank = if awaits(until, row.key) {
        Rank::Awaited
    } else if row.level != Level::Story {
        return None;
    } else if row.is_major || row.n + 1 == open.session().cursor().position {
        Rank::Key
    } else {
        Rank::Routine
    };
    Some(Sentence { event: row.n, key: row.key, rank, text: row.text })
}

/// The result of a request that the step's last event has ended.
fn last_result(open: &OpenRun, from: u64) -> Option<Sentence> {
    let last = (from..open.session().cursor().position).next_back()?;
    let event = open.session().log().event(last)?;
    let run = open.session().part(event.id.which());
    let operations = run.latest_operations(event.node()?);
    let ended = operations.iter().find(|operation| operation.returned_us == Some(event.at_us))?;
    let text = request_results::result(open.lang(), run, ended)?;
    Some(Sentence { event: last, key: "result", rank: Rank::Key, text: open.labels().with_run_name(event.id.which(), text) })
}

/// A violation during the step, preferably of the property that the lesson is about. It is told last.
fn new_violation(open: &OpenRun, from: u64) -> Option<Sentence> {
    let lesson = open.lesson()?;
    let mut found = None;
    for verdict in open.checks().verdicts() {
        let is_new = verdict.evidence.as_ref().is_some_and(|evidence| evidence.event_n >= Some(from));
        if !is_new || lesson.incidental().contains(&verdict.property) {
            continue;
        }
        if found.is_none() || lesson.violates() == Some(verdict.property) {
            found = Some(open.labels().with_run_name(open.focus(), verdict.text));
        }
    }
    Some(Sentence { event: open.session().cursor().position, key: "violation", rank: Rank::Key, text: found? })
}

/// The first few sentences, with one of each kind in each run.
fn most_important(open: &OpenRun, ranked: Vec<Sentence>) -> Vec<Sentence> {
    let mut told = Vec::new();
    let mut kinds = Vec::new();
    let mut length = 0;
    for sentence in ranked {
        let kind = (sentence.key, open.event_log().run_of(sentence.event));
        if kinds.contains(&kind) {
            continue;
        }
        length += sentence.text.chars().count();
        let is_surplus = length > LENGTH_MAX || told.len() == SENTENCES_MAX || sentence.rank == Rank::Action;
        if is_surplus && !told.is_empty() {
            break;
        }
        kinds.push(kind);
        told.push(sentence);
    }
    told
}

/// Whether a condition waits for an event or a note with this key.
fn awaits(condition: &Predicate, wanted: &str) -> bool {
    match condition {
        Predicate::And(parts) | Predicate::Or(parts) => parts.iter().any(|part| awaits(part, wanted)),
        Predicate::Event { key, .. } => RunSide::split(key).1 == wanted,
        _ => false,
    }
}
