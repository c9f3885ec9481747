//! The request beside a lesson's client of a replicated log: its value, and below it the wait or the result.

use super::frame::Frame;
use super::{item, logs};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::scene::Role;
use netsplit_toolkit::replicated::majorities::{OVERDUE_US, Request};
use netsplit_words::{self as words, render};

pub(super) fn of<'a>(frame: &'a Frame<'_>, client: NodeId) -> Option<&'a Request> {
    frame.majorities.as_ref()?.requests.iter().find(|request| request.operation.client == client)
}

/// Draws a request, and returns its area. `None` if it has no room.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, client: &NodeView, request: &Request) -> Option<Area> {
    let tick = if is_acknowledged(request) { item::TICK } else { "" };
    let text = format!("{tick}{}", subject(frame, request));
    let hue = request.epoch.map_or(Role::Ink, Role::epoch);
    let role = if overdue_us(frame, request).is_some() && has_outage(frame) { Role::Violated } else { Role::Muted };
    states(frame, request).iter().find_map(|state| logs::draw_at_client(labels, frame, client, (&text, hue), (state, role)))
}

/// The request for which a walkthrough's client waits.
pub(super) fn awaited<'a>(frame: &'a Frame<'_>, client: NodeId) -> Option<&'a str> {
    let (_, text) = frame.table()?.waiting.iter().find(|(id, _)| *id == client)?;
    Some(text)
}

/// Draws that request, and returns its area. `None` if it has no room.
pub(super) fn draw_awaited(labels: &mut Labels, frame: &Frame<'_>, client: &NodeView) -> Option<Area> {
    let state = frame.table_text("waiting", &[]);
    logs::draw_at_client(labels, frame, client, (awaited(frame, client.id)?, Role::Ink), (&state, Role::Muted))
}

/// The requests in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let mut text = String::new();
    for request in frame.majorities.iter().flat_map(|facts| &facts.requests) {
        let client = render::capital(frame.name(request.operation.client));
        text += &format!(" {client}, {}: {}.", subject(frame, request), states(frame, request)[0]);
    }
    text
}

/// On a slow network, a long wait is usual and harms nobody.
fn has_outage(frame: &Frame<'_>) -> bool {
    frame
        .run
        .and_then(|run| netsplit_toolkit::service_at(run, frame.now_us as u64))
        .is_some_and(|service| service.state.is_outage())
}

fn subject(frame: &Frame<'_>, request: &Request) -> String {
    request
        .write
        .clone()
        .unwrap_or_else(|| words::operations::request(frame.lang(), frame.names.system, &request.operation.request))
}

fn is_acknowledged(request: &Request) -> bool {
    request.write.is_some() && request.operation.outcome == "ok" && request.operation.response.as_deref() != Some("not swapped")
}

/// The time for which an overdue request has waited.
fn overdue_us(frame: &Frame<'_>, request: &Request) -> Option<u64> {
    let waited_us = (frame.now_us as u64).saturating_sub(request.operation.invoked_us);
    (request.operation.returned_us.is_none() && waited_us >= OVERDUE_US).then_some(waited_us)
}

/// The wordings of the wait or the result, longest first.
fn states(frame: &Frame<'_>, request: &Request) -> Vec<String> {
    let outcome = match frame.run {
        Some(run) if !is_acknowledged(request) => words::stage::bare_outcome(frame.lang(), run, &request.operation),
        _ => frame.word("majorities.acknowledged"),
    };
    let mut states = match (request.operation.returned_us, overdue_us(frame, request)) {
        (Some(at_us), _) if request.is_outdated => {
            let ago = words::stage::ago(frame.lang(), at_us, frame.now_us as u64);
            vec![format!("{outcome} {ago}"), ago]
        }
        (_, Some(_)) if frame.attention.is_live => vec![frame.word("answer.no-answer")],
        (_, Some(waited_us)) => {
            let time = words::stage::running_time(frame.lang(), waited_us);
            vec![frame.say("result.for", &[("result", &outcome), ("time", &time)]), outcome]
        }
        _ => vec![outcome],
    };
    if request.is_readers {
        states.insert(0, frame.say("majorities.yours", &[("state", &states[0])]));
    }
    states
}
