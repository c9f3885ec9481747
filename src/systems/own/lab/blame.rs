//! The line of the user's code that is known to be involved in a failed check, and the rule that it breaks.

use super::Own;
use super::checks::raft::failure::{Failure, Moment};
use super::checks::{Operation, calls, has_numbered_rules};
use super::journal::Journal;
use super::observer::Observer;
use crate::lab::checks::property;
use netsplit_base::{EventId, Note};
use netsplit_contract::verdict::Verdict;
use netsplit_judge::Model;
use netsplit_sim::World;
use netsplit_toolkit::programs::Blame;
use std::rc::Rc;

pub(super) fn blame(world: &World<Own>, observer: &Observer, verdict: &Verdict) -> Blame {
    let journal = &observer.journal;
    if verdict.property == property::CodeRuns {
        let Some(halt) = journal.halts.first() else { return Blame::default() };
        let error = Some(halt.message.clone()).filter(|text| !text.is_empty());
        return Blame { line: halt.line, error, ..Blame::default() };
    }
    if let Some(failure) = failure_of(world, observer, verdict) {
        let line = failure.steps.iter().rev().find_map(|(_, moment)| line_of(world, journal, moment));
        return Blame { line, error: None, cause: failure.cause, rule: rule_of(world, &failure) };
    }
    let line = match verdict.property {
        // The event at which a deadline passes is innocent.
        property::LeaderElected | property::LeaderStays | property::LogProgress => None,
        property::FewMessages | property::TestFinishes => journal.busiest_line(),
        property::RequestsSucceed => first_handler(world, observer, &|it| calls::response(it).is_none()),
        _ => {
            let event = verdict.evidence.as_ref().and_then(|evidence| evidence.event).unwrap_or(EventId::NONE);
            let ends_there = |it: &Operation| it.returned.as_ref().is_some_and(|(_, end, _)| *end == event);
            first_handler(world, observer, &ends_there).or_else(|| decisive_line(journal, event))
        }
    };
    Blame { line, ..Blame::default() }
}

/// The story of a violation by a Raft, or of logs that disagree.
pub(super) fn failure_of(world: &World<Own>, observer: &Observer, verdict: &Verdict) -> Option<Rc<Failure>> {
    let raft = &observer.checks.raft;
    let event = verdict.evidence.as_ref()?.event?;
    match observer.checks.failure() {
        Some(failure) if failure.event == event => Some(failure.clone()),
        _ if world.deployment().design.is_raft && verdict.property == Model::Linearizable.name() => {
            raft.explain_history(world, verdict)
        }
        _ => None,
    }
}

/// The sentence that names a failure's rule. Another exercise has other numbers, and gets none.
pub(super) fn rule_of(world: &World<Own>, failure: &Failure) -> Option<Note> {
    if has_numbered_rules(world) { failure.rule.map(|rule| rule.note()) } else { None }
}

/// A client runs no code, so its step stands for the server's reply.
fn line_of(world: &World<Own>, journal: &Journal, moment: &Moment) -> Option<u32> {
    if world.plan().cluster.is_client(moment.node) { journal.sent(moment.handled?.1)?.message.line() } else { moment.line }
}

/// The handler of the first operation that passes a test. A reply names its handler's line.
fn first_handler(world: &World<Own>, observer: &Observer, is_meant: &dyn Fn(&Operation) -> bool) -> Option<u32> {
    let (place, operation) = world.history().operations().iter().enumerate().find(|(_, operation)| is_meant(operation))?;
    let reply = observer.checks.exchanges.get(place).and_then(|exchange| exchange.reply.as_ref()?.1.line());
    reply.or_else(|| registration(&world.deployment().code, operation.request.op.type_name()))
}

/// The line that begins with `node.on("TYPE"`.
fn registration(code: &str, type_name: &str) -> Option<u32> {
    let registers = |line: &str| line.trim_start().split(['"', '\'', '`']).take(2).eq(["node.on(", type_name]);
    code.lines().position(registers).map(|index| index as u32 + 1)
}

/// The line that sent a missing value for the last time, or else the message with which the check failed.
fn decisive_line(journal: &Journal, event: EventId) -> Option<u32> {
    let lost = journal.absence().and_then(|absence| absence.losses.first()).map(|lost| lost.id);
    journal.sent(lost.or(journal.decisive.filter(|(at, _)| *at == event).map(|(_, message)| message))?)?.message.line()
}
