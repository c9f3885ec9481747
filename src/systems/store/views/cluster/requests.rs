//! A client's last request: its outcome in large type, an arrow for each reply that counted, and a cross for a stopped message.

use super::frame::{Frame, Request};
use super::layout::Layout;
use super::nodes;
use crate::contract::keys;
use crate::contract::system::System;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::marks::Head;
use crate::drawing::scene::{Anchor, Role, Shape, Text};
use crate::drawing::sheet::Sheet;
use crate::node::Outcome;
use crate::systems::store::Store;
use crate::systems::store::core::request::{Op, Response};
use crate::words::{self, render};

/// The request in words, longest first: `write x = 2`.
fn wordings(frame: &Frame<'_>, request: &Request<'_>) -> Vec<String> {
    let asked = request.operation.request;
    let typed = Store::request_text(&asked);
    let long = match asked.op {
        Op::Get if asked.quorum.is_none() => frame.say("get", &[("key", &keys::name(asked.key))]),
        Op::Put(value) if asked.quorum.is_none() => {
            frame.say("put", &[("key", &keys::name(asked.key)), ("value", &value.to_string())])
        }
        _ => words::operations::request(frame.lang(), frame.look.names.system, &typed),
    };
    if let Some(at_us) = request.outdated_us {
        let ago = words::stage::ago(frame.lang(), at_us, frame.look.now_us as u64);
        return vec![format!("{long}, {ago}"), ago, typed];
    }
    // Between continents, the wait is the point.
    let waited_us = request.operation.returned.as_ref().map(|(at_us, ..)| at_us - request.operation.invoked.0);
    let timed = waited_us.filter(|_| frame.run.world().deployment().continents).map(|us| frame.duration(us));
    let timed = timed.into_iter().flat_map(|time| [format!("{long}: {time}"), format!("{}: {time}", asked.op.verb())]);
    timed.chain([long.clone(), typed, asked.op.verb().to_owned()]).collect()
}

/// The outcome in a word or two, for a request that returned no value.
fn outcome(frame: &Frame<'_>, request: &Request<'_>) -> String {
    let key = match &request.operation.returned {
        None => "result.pending",
        Some((.., Outcome::Ok(Response::Done))) => "result.ok",
        Some((.., Outcome::Ok(Response::OtherType))) => "result.other-type",
        Some((.., Outcome::Ok(_))) => "result.nothing",
        Some((.., Outcome::Unknown)) => "store.cluster.unknown",
        // Only a request that the CP store does not support fails at once.
        Some((at_us, ..)) if *at_us == request.operation.invoked.0 => "result.unsupported",
        Some(_) => "store.result.fail",
    };
    render::capital(words::word(frame.lang(), key).to_owned())
}

/// The word for a stale read or a lost write.
fn harm(frame: &Frame<'_>, request: &Request<'_>) -> Option<String> {
    let (checks, op) = (frame.run.checks(), request.operation.op);
    let is_lost = request.response().is_some() && Store::is_lost(checks, op);
    (is_lost || Store::is_stale(checks, op)).then(|| frame.word(if is_lost { "lost" } else { "stale" }))
}

pub(super) fn draw_outcome(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, request: &Request<'_>) {
    let room = layout.outcome(request.client);
    let (head, rest) = room.split_top(18.0 + ((room.height - 48.0) * 0.32).max(0.0));
    let size = (12.0 + 3.0 * layout.scale).floor();
    let asked =
        Label::first_within(wordings(frame, request).into_iter().map(|text| Label::new(text, size, Role::Muted)), room.width);
    sheet.write(&asked, head.middle().by(0.0, 1.0), Anchor::Middle);
    let mut values = frame.result(request);
    let mut height = (rest.height - 4.0).min(58.0);
    if request.outdated_us.is_some() {
        height = height.min(22.0);
        values.iter_mut().for_each(|value| value.hue = Role::Muted);
    }
    let harm = harm(frame, request).map(|text| Label::new(text, size + 1.0, Role::Violated).bold());
    let role = match &request.operation.returned {
        None => Role::Muted,
        Some(_) if request.outdated_us.is_some() => Role::Muted,
        Some((.., Outcome::Ok(Response::Done))) => frame.hue(request),
        Some(_) => Role::Ink,
    };
    let word = |width: f64| Label::new(outcome(frame, request), (height * 0.8).min(28.0).floor(), role).bold().flowed(width);
    let letters = values.iter().map(|value| Text::width_of(&value.text, (height * 0.5).min(20.0) * Text::BOLD) + 16.0);
    let wanted = if values.is_empty() { word(f64::MAX).width() } else { letters.map(|it| it.max(height)).sum() };
    // The outcome shrinks a little for the mark beside it. Beyond that, the mark loses its word.
    let harm = harm.map(|label| if wanted * 0.7 + label.width() + 36.0 <= room.width { label } else { Label::default() });
    let mark = harm.as_ref().map_or(0.0, |label| label.width() + 32.0);
    let width = wanted.min(room.width - mark - 6.0);
    let shift = (width / 2.0 + mark + 3.0 - room.width / 2.0).max(0.0);
    let area = Area::around(Point::new(rest.middle().x - shift, rest.top + 1.0 + height / 2.0), width / 2.0, height / 2.0);
    if values.is_empty() {
        sheet.write(&word(width + 0.5), area.middle(), Anchor::Middle);
    } else {
        nodes::draw_values(sheet, area, "", &values, "");
    }
    if let Some(label) = harm {
        let sign = Point::new(area.right() + 18.0, area.middle().y);
        sheet.violation_sign(sign);
        sheet.write(&label, sign.by(14.0, 0.0), Anchor::Start);
    }
}

/// Draws the arrows of a request. A young one has only its messages, and a later partition would make an arrow cross the cut.
pub(super) fn draw_arrows(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, request: &Request<'_>) {
    let waited_us = (frame.look.now_us as u64).saturating_sub(request.operation.invoked.0);
    let is_young = request.operation.returned.is_none() && waited_us < frame.config().timeout_us / 3;
    if is_young
        || request.outdated_us.is_some()
        || request.replied.iter().any(|replica| layout.cut_between(request.client, *replica).is_some())
    {
        return;
    }
    let client = layout.area(request.client);
    for replica in request.replied.iter().map(|replica| layout.area(*replica)) {
        let x = |own: Area, other: Area, reach: f64| {
            own.middle().x + ((other.middle().x - own.middle().x) * 0.2).clamp(-reach, reach)
        };
        let upper = Point::new(x(replica, client, replica.width / 4.0), replica.bottom() + 6.0);
        draw_arrow(sheet, frame, request, upper, Point::new(x(client, replica, client.width / 2.5), client.top - 4.0));
    }
    draw_stop(sheet, frame, layout, request);
    if !request.has_quorum() && request.replied.len() < request.needs {
        let args = [("n", &*request.replied.len().to_string()), ("needs", &*request.needs.to_string())];
        let at = Point::new(client.middle().x, client.top - 13.0 - 20.0 * layout.scale);
        let is_inside = |area: Area| layout.group(request.client).is_some_and(|group| group.area.contains(area));
        for (key, crossed_max) in [("replies", 0), ("replies.short", usize::MAX)] {
            let label = Label::new(frame.say(key, &args), 13.0, Role::Muted);
            let mut centers = Vec::from([1.0, -1.0].map(|way| at.by(way * (label.width() / 2.0 + 8.0), 0.0)));
            centers.retain(|center| is_inside(label.area(*center, Anchor::Middle)));
            if let Some(area) = sheet
                .room
                .clearest((label.width(), label.height()), &centers)
                .filter(|area| sheet.room.covered(*area) <= crossed_max)
            {
                return sheet.write(&label, area.middle(), Anchor::Middle);
            }
        }
    }
}

/// Draws an arrow between a replica above and a client below: upward for an acknowledged write, and thin without a quorum.
pub(super) fn draw_arrow(sheet: &mut Sheet, frame: &Frame<'_>, request: &Request<'_>, upper: Point, lower: Point) {
    let (role, width) = if request.has_quorum() { (frame.hue(request), 2.5) } else { (Role::Line, 1.5) };
    let (from, to) = if request.has_quorum() && !request.is_read() { (lower, upper) } else { (upper, lower) };
    sheet.arrow(from, to, role, width, Head::Filled);
    sheet.room.arrows.push((from, to));
    sheet.reserve(Area::around(from.towards(to, 0.5), 2.0, 2.0));
}

/// Draws a line from the sender of a stopped message to a cross at the cut. A read that was served needed no such message.
fn draw_stop(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, request: &Request<'_>) {
    let stopped = frame.run.checks().quorums().stopped(request.client);
    let is_told = !(request.is_read() && request.has_quorum());
    let Some(stopped) = stopped.filter(|stopped| is_told && stopped.at_us >= request.operation.invoked.0) else { return };
    let Some(x) = layout.cut_between(stopped.from, stopped.to) else { return };
    let sender = layout.area(stopped.from);
    let at = Point::new(x, sender.middle().y);
    let (from, arm) = (sender.inset(-3.0).nearest(at), 4.5 + 2.0 * layout.scale);
    if !sheet.room.blocks((from, at)) {
        let (role, width) = if stopped.from == request.client { (Role::Line, 1.5) } else { (frame.hue(request), 2.5) };
        sheet.push(Shape::line(from, at).outlined(role, width));
    }
    sheet.push(Shape::circle(at, arm + 3.0).filled(Role::Paper));
    sheet.cross(at, arm);
}

/// The request in a sentence for screen readers.
pub(super) fn sentence(frame: &Frame<'_>, request: &Request<'_>) -> String {
    let values = Vec::from_iter(frame.result(request).into_iter().map(|value| value.text));
    let result = if values.is_empty() { outcome(frame, request) } else { values.join(", ") };
    let result = Vec::from_iter([result].into_iter().chain(harm(frame, request))).join(", ");
    let replied = Vec::from_iter(request.replied.iter().map(|replica| frame.name(*replica))).join(", ");
    let args = [("client", frame.name(request.client)), ("request", wordings(frame, request).swap_remove(0)), ("result", result)];
    let args = [&args.each_ref().map(|(name, text)| (*name, text.as_str()))[..], &[("replicas", &replied)]].concat();
    render::capital(frame.say(if replied.is_empty() { "says" } else { "says.counted" }, &args))
}
