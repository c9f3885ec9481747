//! Raft's client, unchanged, as a client of Multi-Paxos.

use super::message::{Message, Request, Response, Timer};
use super::node::Node;
use netsplit_base::{LocalTime, NoteKind};
use netsplit_node::{Core, Effect, Effects, Input, Outcome};
use netsplit_raft::core::{self as raft, notes};

/// The notes that the client emits.
pub(crate) static NOTES: &[&NoteKind] = &[
    &notes::CLIENT_SENDS,
    &notes::CLIENT_FOLLOWS_REDIRECT,
    &notes::CLIENT_BACKS_OFF,
    &notes::CLIENT_RETRIES,
    &notes::CLIENT_ABANDONS,
    &notes::CLIENT_GIVES_UP,
    &notes::CLIENT_QUEUE_FULL,
    &notes::CLIENT_IGNORES_STALE,
];

pub(super) fn handle(client: &mut raft::Node, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
    let input = match input {
        Input::Request { op, request: Request::Operation(request) } => Input::Request { op, request },
        Input::Message { from, message: Message::Client(message) } => Input::Message { from, message },
        Input::Timer(Timer::Retry) => Input::Timer(raft::Timer::Retry),
        Input::Timer(Timer::Deadline) => Input::Timer(raft::Timer::Deadline),
        _ => return,
    };
    let mut inner = out.inside();
    client.handle(now, input, &mut inner);
    let own = |timer| if timer == raft::Timer::Retry { Timer::Retry } else { Timer::Deadline };
    for effect in inner.drain() {
        match effect {
            Effect::Send { to, message, .. } => out.send(to, Message::Client(message)),
            Effect::SetTimer { timer, delay_us_min, delay_us_max } => out.set_timer(own(timer), delay_us_min, delay_us_max),
            Effect::CancelTimer(timer) => out.cancel_timer(own(timer)),
            Effect::Reply { op, outcome: Outcome::Ok(result) } => out.reply(op, Outcome::Ok(Response::Applied(result))),
            Effect::Reply { op, outcome: Outcome::Fail } => out.reply(op, Outcome::Fail),
            Effect::Reply { op, outcome: Outcome::Unknown } => out.reply(op, Outcome::Unknown),
            Effect::Note(note) => out.note(note),
            // The client has no disk, and never stops itself.
            Effect::Persist { .. } | Effect::Violation(_) | Effect::Exit(_) => {}
        }
    }
}
