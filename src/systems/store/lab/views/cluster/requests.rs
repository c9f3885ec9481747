//! A client's last request: its outcome in large type, an arrow for each reply that counted, and a cross for a stopped message.

use super::layout::Layout;
use super::nodes;
use crate::core::request::Response;
use crate::views::frame::{Frame, Request};
use crate::views::wording;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_node::Outcome;
use netsplit_toolkit::diagram::name_detail;

/// The age from which a served request no longer needs its arrows.
const SETTLED_AFTER_US: u64 = 4_000_000;

pub(super) fn draw_outcome(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, request: &Request<'_>) {
    let room = layout.outcome(request.client);
    let (head, rest) = room.split_top(18.0 + ((room.height - 48.0) * 0.32).max(0.0));
    let size = (12.0 + 3.0 * layout.scale).floor();
    let asked = Label::first_within(
        wording::request(frame, request).into_iter().map(|text| Label::new(text, size, Role::Muted)),
        room.width,
    );
    sheet.write(&asked, head.middle().by(0.0, 1.0), Anchor::Middle);
    let mut values = frame.result(request);
    let mut height = (rest.height - 4.0).min(58.0);
    if request.outdated_us.is_some() {
        height = height.min(22.0);
        values.iter_mut().for_each(|value| value.hue = Role::Muted);
    }
    let harm = wording::harm(frame, request).map(|text| Label::new(text, size + 1.0, Role::Violated).bold());
    let role = match &request.operation.returned {
        None => Role::Muted,
        Some(_) if request.outdated_us.is_some() => Role::Muted,
        Some((.., Outcome::Ok(Response::Done))) => frame.hue(request),
        Some(_) => Role::Ink,
    };
    let word =
        |width: f64| Label::new(wording::outcome(frame, request), (height * 0.8).min(28.0).floor(), role).bold().flowed(width);
    let letters = values.iter().map(|value| Text::width_of(&value.text, (height * 0.5).min(20.0) * Text::BOLD) + 16.0);
    let wanted =
        if values.is_empty() { word(f64::MAX).width() } else { letters.map(|it| it.max(height).max(nodes::SIBLING + 1.0)).sum() };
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
    let whole = area.union(asked.area(head.middle(), Anchor::Middle)).union(layout.area(request.client));
    name_detail(sheet, frame.input.options, whole, "outcome", request.client.index(), &wording::result(frame, request));
    if let Some(label) = harm {
        let sign = Point::new(area.right() + 18.0, area.middle().y);
        sheet.violation_sign(sign);
        sheet.write(&label, sign.by(14.0, 0.0), Anchor::Start);
    }
}

/// Draws the arrows of a request. A young one has only its messages, and a later partition would make an arrow cross the cut.
pub(super) fn draw_arrows(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, request: &Request<'_>) {
    let waited_us = (frame.input.now_us as u64).saturating_sub(request.operation.invoked.0);
    let is_young = request.operation.returned.is_none() && waited_us < frame.config().timeout_us / 3;
    if is_young
        || makes_way(frame, layout, request, waited_us)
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

/// Whether a served request leaves the room to messages with their contents: it is old, or a later request on its side is open.
fn makes_way(frame: &Frame<'_>, layout: &Layout, request: &Request<'_>, age_us: u64) -> bool {
    if !layout.has_payloads || !request.has_quorum() {
        return false;
    }
    let later = frame.requests.iter().filter(|other| other.operation.invoked.0 > request.operation.invoked.0);
    let mut open = later.filter(|other| other.operation.returned.is_none());
    age_us > SETTLED_AFTER_US || open.any(|other| layout.cut_between(request.client, other.client).is_none())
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
