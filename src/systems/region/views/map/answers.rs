//! Findings on the answers that users got: refused, unanswered and unsaved writes, and reads.

use super::Frame;
use super::finding::{Finding, after, rule};
use super::state::{self, FAULT};
use super::tiles::{Style, Tile};
use crate::base::OpId;
use crate::contract::keys;
use crate::drawing::frame::ViewFrame;
use crate::node::Outcome;
use crate::systems::region::checks::ledger::{Fate, Write};
use crate::systems::region::core::message::Request;
use crate::systems::replicated::kv::{KvResult, Op};
use crate::systems::store::core::ap::Content;
use crate::words::render;

/// The number of operations or writes that one search reads.
const SEARCHED: usize = 2_048;

/// An operation that has returned.
struct Returned<'a> {
    id: OpId,
    op: Op,
    invoked_us: u64,
    at_us: u64,
    /// `None` after a timeout.
    result: Option<&'a KvResult>,
}

/// The operations that returned last, newest first.
fn latest<'a>(frame: &Frame<'a>) -> impl Iterator<Item = Returned<'a>> + use<'a> {
    let history = frame.world.history();
    (0..history.returns().len()).rev().take(SEARCHED).filter_map(move |at| {
        let operation = &history.operations()[history.returns()[at] as usize];
        let (Request::Data { op, .. }, (at_us, _, outcome)) = (operation.request, operation.returned.as_ref()?) else {
            return None;
        };
        let result = if let Outcome::Ok(result) = outcome { Some(result) } else { None };
        Some(Returned { id: operation.op, op, invoked_us: operation.invoked.0, at_us: *at_us, result })
    })
}

/// The latest refused conditional write beside the write that came first, and the latest one without an answer. A later outage
/// takes their place.
pub(super) fn refusal(frame: &Frame<'_>) -> Option<Finding> {
    let refused = latest(frame).find(|it| it.result == Some(&KvResult::Swapped(false)));
    let unanswered = latest(frame).find(|it| it.result.is_none() && matches!(it.op, Op::CompareAndSwap { .. }));
    let outage_us = frame.checks.outages.all.last().map_or(0, |outage| outage.since_us);
    refused.iter().chain(&unanswered).find(|it| it.at_us >= outage_us)?;

    let key = refused.as_ref().or(unanswered.as_ref())?.op.key().0;
    let (title, badge) = match (&refused, keys::is_seat(key)) {
        (None, _) => ("no-answer.title", ""),
        (_, true) => ("taken", "booked"),
        (_, false) => ("changed", "stored"),
    };
    let mut finding = Finding::on_key(frame, title, key, rule(frame));
    finding.title = render::capital(finding.title);
    if let Some(refused) = &refused {
        let first = frame.latest_writes().find(|it| it.key == key && it.written_us <= refused.at_us && it.fate != Fate::Stranded);
        first.into_iter().for_each(|first| finding.add(frame, first, Style::Lasts, badge));
        finding.tiles.push(attempt(frame, refused, "refused", "refused.after"));
    }
    if let Some(unanswered) = &unanswered {
        let other = unanswered.op.key().0;
        if other != key {
            finding.title = frame.say("two-keys", &[("key", &frame.key_name(key)), ("other", &frame.key_name(other))]);
        }
        finding.keys.push(other);
        finding.tiles.push(attempt(frame, unanswered, "no-answer", "no-answer.after"));
    }
    Some(finding)
}

/// The tile of a conditional write that its user has not seen succeed.
fn attempt(frame: &Frame<'_>, attempt: &Returned<'_>, badge: &str, wait: &str) -> Tile {
    let key = attempt.op.key().0;
    let value = match attempt.op {
        Op::CompareAndSwap { new, .. } if !keys::is_seat(key) => new.to_string(),
        _ => frame.name(attempt.id.client),
    };
    let asked = frame.say("asked", &[("key", &frame.key_name(key)), ("time", &frame.time(attempt.invoked_us))]);
    let lines = vec![vec![asked, frame.key_name(key)], after(frame, wait, attempt.at_us - attempt.invoked_us)];
    Tile { value, badge: Some(state::badge(frame.word(badge), FAULT)), lines, style: Style::Plain }
}

/// A tile for each user who has had no answer yet, while a run has only a few users and requests.
pub(super) fn awaited(frame: &Frame<'_>) -> Vec<Tile> {
    let (routing, operations) = (&frame.config.routing, frame.world.history().operations());
    let tile = |user| {
        let own = || operations.iter().filter(|it| it.op.client == user);
        let state = frame.word(if own().next().is_some() { "waits" } else { "no-request" });
        own().all(|it| it.returned.is_none()).then(|| Tile { style: Style::Faint, ..Tile::figure(frame.name(user), state) })
    };
    let is_few = routing.users.len() <= 3 && operations.len() <= routing.users.len();
    (0..routing.users.len()).filter(|_| is_few).filter_map(|at| tile(routing.users(at))).collect()
}

/// The latest write that was acknowledged without being saved. Only a broken rule causes one.
pub(super) fn unsaved(frame: &Frame<'_>) -> Option<Finding> {
    let (user, key, at_us) = frame.checks.users.unsaved?;
    let mut finding = Finding::on_key(frame, "unsaved", key, String::new());
    let told = frame.say("unsaved.told", &[("time", &frame.time(at_us))]);
    finding.tiles.push(Tile::figure(frame.name(user), told));
    finding.tiles.extend(read_since(frame, at_us));
    Some(finding)
}

/// The tile of the latest read since a time: its result or, if that was stale, the age of the value.
pub(super) fn read_since(frame: &Frame<'_>, since_us: u64) -> Option<Tile> {
    let read = latest(frame).find(|it| it.op.is_read() && it.result.is_some() && it.at_us >= since_us)?;
    let (Some(KvResult::Value(values)), key) = (read.result, read.op.key().0) else { return None };
    let (values, is_stale) = (values.as_deref().map_or(&[][..], Vec::as_slice), frame.checks.users.is_stale(read.id));
    let text = |value: &u64| match source(frame, &read, *value) {
        Some(write) if is_stale => frame.lasting("old", read.at_us - write.written_us),
        Some(write) => frame.short_value(key, &write.version),
        None => value.to_string(),
    };
    let value = if values.is_empty() { frame.no_value(key) } else { values.iter().map(text).collect::<Vec<_>>().join(" | ") };
    let args = [("user", &*frame.name(read.id.client)), ("key", &frame.key_name(key))];
    Some(Tile::figure(value, frame.say(if is_stale { "read.stale" } else { "read" }, &args)))
}

/// The write of a value that a read returned.
fn source<'a>(frame: &Frame<'a>, read: &Returned<'_>, value: u64) -> Option<&'a Write> {
    let writes = frame.checks.ledger.writes();
    let mut earlier = (0..writes.len()).rev().take(SEARCHED).map(|at| &writes[at]).filter(|it| it.written_us <= read.at_us);
    earlier.find(|it| it.key == read.op.key().0 && it.version.content == Content::Value(value))
}
