//! What happens to the last tank: the users that flow in, the requests that spill out, and the finding.

use super::{Frame, Tank, hue};
use crate::traffic::Rate;
use crate::views::signs::draw_result;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point, direction_at};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The size of the large figure, as a multiple of the frame's font.
const LARGE: f64 = 3.0;

/// Draws the users who have moved from the tank before the subject, as a band on the tanks' scale. Returns its middle and their
/// requests per second.
pub(super) fn draw_inflow(sheet: &mut Sheet, frame: &Frame<'_>, source: &Tank<'_>, subject: &Tank<'_>) -> Option<(Point, u32)> {
    let &(_, Rate { requests: moved, .. }) = subject.layers.get(1).filter(|(home, _)| *home == source.at)?;
    let from = Point::new(frame.vessel(source, 1).right(), frame.level(source.own().requests));
    let to = Point::new(from.x + frame.gap, frame.level(subject.own().requests - subject.own().errors));
    let (thickness, bend) = (f64::from(moved) * frame.scale, frame.gap * 0.55);
    let lower = Vec::from_iter(Curve([from, from.by(bend, 0.0), to.by(-bend, 0.0), to]).points());
    let upper = lower.iter().rev().map(|point| point.by(0.0, -thickness));
    sheet.push(Shape::polygon(lower.iter().copied().chain(upper).collect()).filled(hue(source.at)).faded(0.14));
    Some((from.towards(to, 0.5).by(0.0, -thickness / 2.0), moved))
}

/// Writes the rate of the inflow on it, below an arrow.
pub(super) fn label_inflow(sheet: &mut Sheet, frame: &Frame<'_>, source: &Tank<'_>, (at, moved): (Point, u32)) {
    let number = Label::new(frame.counted("rate", moved), frame.font * 1.3, hue(source.at)).bold().flowed(frame.gap - 4.0);
    let labels = [number.clone().line(frame.word("moved"), frame.font - 2.0, Role::Ink), number];
    let Some(label) = labels.into_iter().find(|label| sheet.is_free(label.area(at, Anchor::Middle))) else { return };
    sheet.write(&label, at, Anchor::Middle);
    let above = at.by(0.0, -label.height() / 2.0 - 8.0);
    sheet.arrow(above.by(-frame.font, 0.0), above.by(frame.font, 0.0), hue(source.at), 2.5, Head::Filled);
}

/// Draws the overflow as a stream over the right wall, with a strand for each home of users. Returns the area of its fall.
pub(super) fn draw_spill(sheet: &mut Sheet, frame: &Frame<'_>, tank: &Tank<'_>) -> Option<Area> {
    let (overflow, vessel) = (Some(tank.overflow()).filter(|overflow| *overflow > 0)?, frame.vessel(tank, 0));
    let (thickness, radius) = (f64::from(overflow) * frame.scale, frame.font * 0.9);
    let width = thickness.min((frame.input.options.width - vessel.right()) * 0.25);
    let center = Point::new(vessel.right(), frame.level(tank.region.rate.requests - overflow) + radius);
    let end = (vessel.bottom() - frame.font * LARGE * 1.3).max(center.y);
    // The line through the stream at a share of its thickness, from the left wall to the end of the fall.
    let edge = |share: f64| {
        let (across, up) = (radius + width * share, radius + thickness * share);
        let bend = (0..=12).map(|n| direction_at(f64::from(n) / 48.0)).map(|unit| center.by(unit.x * across, unit.y * up));
        Vec::from_iter(
            [Point::new(vessel.left, center.y - up)].into_iter().chain(bend).chain([Point::new(center.x + across, end)]),
        )
    };
    let mut inner = 0.0;
    for &(home, rate) in tank.layers.iter().rev().filter(|(_, rate)| rate.errors > 0) {
        let outer = inner + f64::from(rate.errors) / f64::from(tank.region.rate.errors);
        let outline = edge(inner).into_iter().chain(edge(outer).into_iter().rev()).collect();
        sheet.push(Shape::polygon(outline).filled(hue(home)).faded(if home == tank.at { 0.7 } else { 0.4 }));
        inner = outer;
    }
    let fall = Area { left: center.x + radius, top: center.y, width, height: end - center.y };
    if width > 20.0 && fall.height > 60.0 {
        let tip = Point::new(fall.left + width * 0.4, end - 14.0);
        sheet.arrow(tip.by(0.0, -fall.height * 0.35), tip, Role::Paper, 3.5, Head::Filled);
    }
    sheet.reserve(fall.union(Area::around(center.by(0.0, -radius - thickness), 0.0, 0.0)));
    Some(fall)
}

/// Draws the failures per second, the number of all `rejected` requests, and the callout. Returns them as a text, or `None` if the
/// region has nothing to report.
pub(super) fn draw_finding(
    sheet: &mut Sheet,
    frame: &Frame<'_>,
    tank: &Tank<'_>,
    spill: Option<Area>,
    rejected: u64,
) -> Option<String> {
    let (region, vessel, right) = (tank.region, frame.vessel(tank, 0), frame.input.options.width - 4.0);
    if !region.runs || (tank.taken_over() == 0 && !region.is_overloaded() && rejected == 0) {
        return None;
    }
    // The errors of each group of users are rounded up, so their sum can be a little more than the overflow.
    let is_rounded = tank.overflow() > 0 && ((region.rate.errors - tank.overflow()) as usize) < frame.input.traffic.users.len();
    let failing = if is_rounded { tank.overflow() } else { region.rate.errors };
    let (size, left) = (frame.font * LARGE, vessel.right() + frame.font * 0.9);
    let (radius, y) = ((size * 0.33).min((right - left) / 14.0), vessel.bottom() - size * 0.55);
    draw_result(sheet, Point::new(left + radius, y), radius, region.rate.errors > 0);
    let (at, word) = (Point::new(left + radius * 2.5, y), Label::new(frame.word("fail"), frame.font + 1.0, Role::Ink));
    let rate = Label::new(frame.counted("rate", failing), size, Role::Ink).bold().within(right - at.x - word.width() - 3.0);
    sheet.write(&rate, at, Anchor::Start);
    sheet.write(&word, at.by(rate.width() + 3.0, (rate.height() - word.height()) * 0.28), Anchor::Start);
    let total =
        ["rejected", "rejected.short"].map(|key| Label::new(frame.counted(key, rejected), frame.font, Role::Muted).bold());
    let at = Point::new(left + frame.gap * 0.1, vessel.bottom() + frame.font * 1.1);
    sheet.label(&Label::first_within(total, right - at.x), &[(at, Anchor::Start)]);
    let callout = callout(frame, tank);
    let wall = Area { top: frame.inset.bottom().max(vessel.top), height: frame.font * 6.0, ..vessel };
    let subject = spill.map_or(wall, |fall| Area { height: fall.height * 0.8, ..fall });
    if let Some(callout) = &callout {
        callout.draw(sheet, &[subject]);
    }
    Some(format!("{}. {}", frame.counted("rejected", rejected), callout.unwrap_or_default().text()).trim_end().to_owned())
}

fn callout(frame: &Frame<'_>, tank: &Tank<'_>) -> Option<Callout> {
    let (region, own) = (tank.region, tank.own());
    let (title, reason) = if tank.overflow() > 0 && tank.taken_over() > 0 && own.errors > 0 {
        ("own-fail", frame.say("own-fail.reason", &[("errors", &frame.count(own.errors)), ("n", &frame.count(own.requests))]))
    } else if region.is_overloaded() {
        ("overloaded", frame.counted("overloaded.reason", region.queue.0))
    } else if region.rate.errors == 0 && tank.taken_over() > 0 {
        ("keeps-up", frame.counted("keeps-up.reason", region.capacity - region.rate.requests))
    } else {
        return None;
    };
    Some(Callout::new(frame.about(title, tank.at), reason))
}
