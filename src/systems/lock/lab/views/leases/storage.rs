//! The storage's lane: its values, and the writes that lead to it.

use super::canvas::{Bar, BarKind, Canvas};
use super::chart::{Outcome, Write};
use super::layout::{Lane, Subject};
use crate::journal::history::OPEN;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};

/// The least headroom for a tag of two lines, pixels.
const TALL_TAG_FROM: f64 = 100.0;
/// The distance that a tag keeps from its neighbors if there is room, pixels.
const TAG_GAP: f64 = 8.0;
/// The greatest number of writes that are drawn with thick lines.
const FEW: usize = 6;

pub(super) fn draw_values(canvas: &mut Canvas<'_>, lane: &Lane) {
    let chart = canvas.chart;
    if chart.complete_from_us == 0 {
        let until_us = chart.values.iter().map(|value| value.from_us).min().unwrap_or(OPEN);
        let texts = vec![chart.text("no-value", &[])];
        canvas.bar(lane, lane.bar, Bar { from_us: 0, until_us, kind: BarKind::Absence(Role::Muted), texts });
    }
    let has_many_keys = chart.has_many_keys();
    let groups = chart.values.iter().map(|value| {
        let texts = vec![if has_many_keys { chart.value(value.write) } else { value.write.value.to_string() }];
        let hue = chart.hue(value.write.token.client);
        let kind = if has_many_keys { BarKind::Record(hue) } else { BarKind::BareValue(hue) };
        vec![Bar { from_us: value.from_us, until_us: value.until_us, kind, texts }]
    });
    canvas.stack(lane, groups.collect());
    canvas.faults(lane, Area { top: lane.bar.top - 18.0, height: 16.0, ..lane.bar }, chart.storage());
}

/// Draws each write as an arrow from its client to the storage. The latest ones get their tags first.
pub(super) fn draw_writes(canvas: &mut Canvas<'_>) {
    let (chart, layout) = (canvas.chart, canvas.layout);
    let Some(lane) = layout.lane(Subject::Storage) else { return };
    let is_visible = |write: &&Write| canvas.area(lane.bar, write.sent_us, write.until_us.saturating_add(1)).is_some();
    let writes: Vec<&Write> = chart.writes.iter().filter(is_visible).collect();
    let width = match (writes.len() <= FEW, layout.columns.is_narrow) {
        (true, false) => 3.5,
        (true, true) => 2.0,
        (false, _) => 1.5,
    };
    writes.iter().for_each(|write| draw_path(canvas, lane, write, width));
    writes.iter().rev().for_each(|write| draw_tag(canvas, lane, write));
    for write in writes {
        canvas.keep_clear(canvas.x(write.until_us), (lane.headroom.top, lane.bar.top));
    }
}

/// Draws a write's way: down from its client, sideways while it is delayed, and down to its outcome.
fn draw_path(canvas: &mut Canvas<'_>, lane: &Lane, write: &Write, width: f64) {
    let chart = canvas.chart;
    let Some(sender) = canvas.layout.lane_of(write.write.token.client) else { return };
    let hue = chart.hue(write.write.token.client);
    let turn = Point::new(canvas.x(write.until_us), lane.headroom.top + lane.headroom.height * 0.17);
    let is_usual = chart.is_live && write.until_us.saturating_sub(write.sent_us) < chart.ttl_us / 10;
    let is_delayed = !is_usual && turn.x - canvas.x(write.sent_us) > 4.0;
    let start = Point::new(if is_delayed { canvas.x(write.sent_us) } else { turn.x }, sender.bar.bottom());
    let corner = Point::new(start.x, turn.y);
    if canvas.shows(write.sent_us) {
        canvas.sheet.push(Shape::line(start.by(0.0, 2.0), corner).outlined(Role::Paper, width * 3.0));
        canvas.sheet.push(Shape::line(start, corner).outlined(hue, width));
        canvas.sheet.push(Shape::circle(start, 2.0 + width).filled(hue));
        canvas.keep_clear(start.x, (start.y - 2.0 - width, lane.headroom.top - 1.0));
    }
    if is_delayed {
        canvas.sheet.push(Shape::line(corner, turn).stroked(hue, width.min(2.5), Dash::Dashed));
        let text = chart.text("delayed", &[("length", &chart.duration(write.until_us.saturating_sub(write.sent_us)))]);
        let places = [11.0, -11.0].map(|below| (corner.by(8.0, below), Anchor::Start));
        canvas.label(vec![Label::new(text, canvas.font(), hue)], places.to_vec());
    }
    if !canvas.shows(write.until_us) {
        return;
    }
    let tip = Point::new(turn.x, lane.bar.top - 1.0);
    match write.outcome {
        Outcome::InFlight | Outcome::Verifying => {
            canvas.sheet.push(Shape::line(turn, tag_center(canvas, lane, write)).outlined(hue, width))
        }
        Outcome::Accepted => canvas.sheet.arrow(turn, tip, hue, width, Head::Filled),
        Outcome::Rejected | Outcome::Lost => {
            let arm = (2.0 * width).max(4.0);
            let at = tip.by(0.0, -arm - 3.0);
            canvas.sheet.push(Shape::line(turn, at.by(0.0, -arm)).outlined(hue, width));
            canvas.sheet.cross(at, arm);
            let text = chart.text(if write.outcome == Outcome::Lost { "write-lost" } else { "rejected" }, &[]);
            let places = vec![(at.by(-arm - 5.0, 0.0), Anchor::End), (at.by(arm + 5.0, 0.0), Anchor::Start)];
            canvas.label(vec![Label::new(text, canvas.font(), Role::Ink).bold()], places);
        }
    }
}

fn tag_center(canvas: &Canvas<'_>, lane: &Lane, write: &Write) -> Point {
    // The arrow's head or the cross needs room below the tag.
    let height = lane.headroom.height;
    Point::new(canvas.x(write.until_us), lane.headroom.top + (height / 2.0).min(height - 22.0).max(9.0))
}

/// Draws a write's value and fencing token on its arrow, if there is room.
fn draw_tag(canvas: &mut Canvas<'_>, lane: &Lane, write: &Write) {
    let chart = canvas.chart;
    let (hue, value, token) = (chart.hue(write.write.token.client), chart.value(write.write), chart.token(write.write.fence));
    let joined = |first: &str| if token.is_empty() { first.to_owned() } else { format!("{first}, {token}") };
    let outcome = match write.outcome {
        Outcome::InFlight => "in-flight",
        Outcome::Lost => "write-lost",
        Outcome::Verifying => "verifying",
        Outcome::Accepted => "accepted",
        Outcome::Rejected => "rejected",
    };
    let (client, title) = (chart.name(write.write.token.client), chart.text("write", &[("value", &value)]));
    canvas.note(lane, write.until_us, &format!("{client}, {}, {}", joined(&title), chart.text(outcome, &[])));
    let center = tag_center(canvas, lane, write);
    let pill = Chip::new(&token, Fill::Solid(hue), 22.0);
    let heading = Label::new(&value, 17.0, Role::Ink).bold();
    if lane.headroom.height >= TALL_TAG_FROM
        && !token.is_empty()
        && let Some(area) = place_tag(canvas, center, (heading.width().max(pill.width()) + 20.0, 58.0), hue)
    {
        canvas.sheet.write(&heading, area.middle().by(0.0, -12.0), Anchor::Middle);
        pill.draw(&mut canvas.sheet, area.middle().by(0.0, 13.0), Anchor::Middle);
        return;
    }
    for text in [joined(&value), token.clone(), value].into_iter().filter(|text| !text.is_empty()) {
        let label = Label::new(text, canvas.font(), hue).bold();
        if let Some(area) = place_tag(canvas, center, (label.width() + 6.0, label.height() + 3.0), hue) {
            return canvas.sheet.write(&label, area.middle(), Anchor::Middle);
        }
    }
}

/// Draws a tag's frame around a point of its arrow, shifted sideways as needed; `None` if it would cover something.
fn place_tag(canvas: &mut Canvas<'_>, center: Point, (width, height): (f64, f64), hue: Role) -> Option<Area> {
    let plot = canvas.layout.columns.plot;
    let reach = width / 2.0 - 5.0;
    let shifted = [0.0, -0.5, 0.5, -1.0, 1.0].map(|part| Area::around(center.by(part * reach, 0.0), width / 2.0, height / 2.0));
    let arrows: Vec<f64> = canvas.chart.writes.iter().map(|write| canvas.x(write.until_us)).filter(|x| *x != center.x).collect();
    let covers_arrow = |area: &Area| arrows.iter().any(|x| (area.left - 2.0..area.right() + 2.0).contains(x));
    let is_inside = |area: &Area| area.left >= plot.left - 30.0 && area.right() <= plot.right() + 6.0;
    let place = |gap: f64| {
        let is_free = |area: &Area| canvas.sheet.is_free(Area { left: area.left - gap, width: width + 2.0 * gap, ..*area });
        shifted.into_iter().find(|area| is_inside(area) && !covers_arrow(area) && is_free(area))
    };
    let area = place(TAG_GAP).or_else(|| place(0.0))?;
    canvas.sheet.span(area, Fill::Hollow(hue), &[]);
    Some(area)
}
