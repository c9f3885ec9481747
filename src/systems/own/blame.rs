//! The line of the user's code that is closest to a failed check.

use super::Own;
use super::checks::{Operation, calls};
use super::journal::Journal;
use super::observer::Observer;
use crate::base::EventId;
use crate::contract::verdict::Verdict;
use crate::sim::World;

/// The place in the code at which to start looking for a failure's cause.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Blame {
    pub(crate) line: Option<u32>,
    /// The engine's text for the error that halted a server.
    pub(crate) error: Option<String>,
}

pub(super) fn blame(world: &World<Own>, observer: &Observer, verdict: &Verdict) -> Blame {
    let journal = &observer.journal;
    let line = match verdict.property {
        "code-runs" => {
            let Some(halt) = journal.halts.first() else { return Blame::default() };
            return Blame { line: halt.failure.line, error: Some(halt.failure.message.clone()).filter(|text| !text.is_empty()) };
        }
        "few-messages" | "test-finishes" => journal.busiest_line(),
        "requests-succeed" => first_handler(world, observer, &|it| calls::response(it).is_none()),
        _ => {
            let event = verdict.witness.as_ref().and_then(|witness| witness.event).unwrap_or(EventId::NONE);
            let ends_there = |it: &Operation| it.returned.as_ref().is_some_and(|(_, end, _)| *end == event);
            let told = observer.checks.raft.failure().filter(|failure| failure.event == event);
            let last_step = told.and_then(|failure| failure.steps.iter().rev().find_map(|(_, moment)| moment.line));
            first_handler(world, observer, &ends_there).or(last_step).or_else(|| decisive_line(journal, event))
        }
    };
    // A missing or needless election has no message to point at.
    let is_of_leaders = matches!(verdict.property, "leader-elected" | "leader-stays");
    Blame { line: line.or_else(|| first_quote(&world.deployment().code, "leader").filter(|_| is_of_leaders)), error: None }
}

/// The handler of the first operation that passes a test. A reply names its handler's line.
fn first_handler(world: &World<Own>, observer: &Observer, is_meant: &dyn Fn(&Operation) -> bool) -> Option<u32> {
    let (place, operation) = world.history().operations().iter().enumerate().find(|(_, operation)| is_meant(operation))?;
    let reply = observer.checks.exchanges.get(place).and_then(|exchange| exchange.reply.as_ref()?.1.line());
    reply.or_else(|| first_quote(&world.deployment().code, operation.request.op.type_name()))
}

/// The first line that quotes a word, such as a message type, preferably in a call of `on`.
fn first_quote(code: &str, word: &str) -> Option<u32> {
    let quoting = code.lines().zip(1..).filter(|(line, _)| line.split(['"', '\'', '`']).any(|part| part == word));
    quoting.min_by_key(|(line, _)| !line.contains(".on(")).map(|(_, number)| number)
}

/// The line that sent a missing value for the last time, or else the message with which the check failed.
fn decisive_line(journal: &Journal, event: EventId) -> Option<u32> {
    let lost = journal.absence().and_then(|absence| absence.losses.first()).map(|lost| lost.id);
    journal.sent(lost.or(journal.decisive.filter(|(at, _)| *at == event).map(|(_, message)| message))?)?.message.line()
}
