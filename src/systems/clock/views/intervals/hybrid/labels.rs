//! The words and numbers on the lines, the most important ones first.

use super::super::hue;
use super::chart::{Mark, Stamping, Stretch};
use super::plot::Plot;
use super::{radius, role};
use crate::base::NodeId;
use crate::drawing::callout::Callout;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::selectable::Selectable;

/// The places along a line at which a label is tried, best first.
const ALONG: [f64; 9] = [0.6, 0.5, 0.7, 0.4, 0.8, 0.3, 0.9, 0.2, 0.1];

/// Writes all labels. Returns the findings as sentences.
pub(super) fn draw(plot: &mut Plot<'_>, stampings: &[Stamping], named: &[NodeId], senders: &[Mark]) -> String {
    let featured = plot.chart.featured;
    for node in (0..plot.moment.config.servers).rev().map(NodeId).filter(|node| !named.contains(node)) {
        describe_server(plot, node, None);
    }
    write_values(plot, named);
    let distance = featured.map(|mark| write_distance(plot, &mark));
    let is_level = featured.is_some_and(|mark| !mark.is_rejected);
    if is_level {
        name_stampings(plot, stampings);
    }
    let callout = featured.map(|mark| {
        let (callout, subject) = callout(plot, &mark, stampings);
        plot.protect_lines(subject);
        // A callout about the mark itself may also point at its upright line.
        let upright = plot.place(&mark).towards(plot.at((mark.event.at_us as f64, mark.event.reading_us as f64)), 0.55);
        let count = 1 + usize::from(subject.contains(Area::around(plot.place(&mark), 5.0, 5.0)));
        callout.draw(&mut plot.sheet, &[subject, Area::around(upright, 3.0, 3.0)][..count]);
        callout.text()
    });
    for &node in named {
        let name = name_clock(plot, node);
        describe_server(plot, node, name);
    }
    name_events(plot, senders);
    named.iter().for_each(|node| name_jump(plot, *node));
    if !is_level {
        name_stampings(plot, stampings);
    }
    name_limit(plot);
    distance.into_iter().chain(callout).collect::<Vec<_>>().join(" ")
}

/// A reading in whole milliseconds.
fn value(us: u64) -> String {
    (us / 1_000).to_string()
}

/// Whether the featured mark breaks the bounds of a hybrid clock.
fn is_violation(plot: &Plot<'_>, mark: &Mark) -> bool {
    let is_out_of_bounds = mark.is_behind() || mark.distance_us() > plot.moment.config.max_offset_us;
    is_out_of_bounds && !mark.is_rejected && plot.moment.is_violated("hybrid-bounds")
}

/// Writes a reading beside the axis, with a guide to its place.
fn write_on_axis(plot: &mut Plot<'_>, label: Label, at: Point) {
    let left = plot.area.left;
    if plot.sheet.label(&Label::first_within([label], left - 12.0), &[(Point::new(left - 8.0, at.y), Anchor::End)]).is_some() {
        let guide = Shape::line(Point::new(left, at.y), Point::new((at.x - plot.radius).max(left), at.y));
        plot.sheet.push(guide.stroked(Role::Line, 1.0, Dash::Dashed).faded(0.5));
    }
}

/// Writes the featured timestamp's time and its clock reading or, without one, the present readings. The subject's latest time
/// stands above its event.
fn write_values(plot: &mut Plot<'_>, named: &[NodeId]) {
    let (chart, large) = (plot.chart, plot.radius * 2.0);
    if let Some(Mark { event, .. }) = chart.featured {
        let stamp = Label::new(value(event.stamp.l), large, role(event.source)).bold();
        let reading = Label::new(value(event.reading_us), plot.size, hue(event.node));
        for (label, us) in [(stamp, event.stamp.l), (reading, event.reading_us)] {
            write_on_axis(plot, label, plot.at((event.at_us as f64, us as f64)));
        }
    }
    for &node in named.iter().filter(|_| chart.featured.is_none()) {
        let Stretch { from, to } = chart.outlook(node);
        if plot.visible(from, to).is_some_and(|(start, _)| start == plot.at(from)) {
            let label = Label::new((from.1 as i64 / 1_000).to_string(), large * 0.8, hue(node)).bold();
            write_on_axis(plot, label, plot.at(from));
        }
    }
    let latest = chart.marks.iter().rfind(|mark| mark.event.node == chart.subject && !mark.is_rejected);
    if let Some(mark) = latest.filter(|mark| chart.featured.is_none_or(|it| it.event.stamp.l != mark.event.stamp.l)) {
        let label = Label::new(value(mark.event.stamp.l), large, role(mark.event.source)).bold();
        let away = plot.radius + label.height() / 2.0 + 0.5;
        let (above, below) = (plot.place(mark).by(0.0, -away), plot.place(mark).by(0.0, away));
        plot.sheet
            .label(&label, &[(above, Anchor::Middle), (above, Anchor::End), (below, Anchor::Start), (below, Anchor::Middle)]);
    }
}

/// Writes the distance of a timestamp from its clock beside the upright line. Returns it as a sentence.
fn write_distance(plot: &mut Plot<'_>, mark: &Mark) -> String {
    let (moment, event) = (plot.moment, mark.event);
    let key = match mark {
        Mark { is_rejected: true, .. } => "ahead-of-receiver",
        _ if mark.is_behind() => "behind-clock",
        _ => "ahead-of-clock",
    };
    let (node, time) = (moment.name(event.node), moment.duration(mark.distance_us()));
    let relation = moment.say(key, &[("node", &node)]);
    let role = if is_violation(plot, mark) { Role::Violated } else { role(event.source) };
    let brief = moment.word(if mark.is_behind() { "behind" } else { "ahead" });
    let number = Label::new(&time, plot.size + plot.radius * 0.45, role).bold();
    let labels = [&relation, &brief].map(|text| number.clone().line(text, plot.size - 1.0, Role::Ink));
    let (stamp, reading) = (plot.place(mark), plot.at((event.at_us as f64, event.reading_us as f64)));
    let (half_height, down) = (labels[0].height() / 2.0, if mark.is_behind() { -1.0 } else { 1.0 });
    let first = plot.radius + half_height + 1.0;
    let mut ys = [stamp.y + down * first, stamp.y.midpoint(reading.y), stamp.y - down * first, reading.y + down * first];
    if mark.is_rejected {
        // The callout needs the room beside the cross.
        ys[0] = reading.y - first;
        ys.swap(0, 1);
    }
    let gap = plot.radius * 0.4 + 3.0;
    let places = |label: &Label, ys: &[f64]| -> Vec<Point> {
        ys.iter().flat_map(|y| [1.0, -1.0].map(|side| Point::new(stamp.x + side * (label.width() / 2.0 + gap), *y))).collect()
    };
    let is_beside = labels.iter().any(|label| {
        let mut clear = places(label, &ys[..2]);
        clear.retain(|at| plot.sheet.room.covered(label.area(*at, Anchor::Middle).inset(2.0)) == 0);
        plot.sheet.label_clear(label, &clear)
    });
    if !is_beside {
        plot.sheet.label_clear(&labels[1], &places(&labels[1], &ys));
    }
    moment.say("distance", &[("value", &value(event.stamp.l)), ("node", &node), ("time", &time), ("where", &relation)])
}

/// What the featured mark means, and the place to which that applies.
fn callout(plot: &Plot<'_>, mark: &Mark, stampings: &[Stamping]) -> (Callout, Area) {
    let (moment, event) = (plot.moment, mark.event);
    let (node, source) = (moment.name(event.node), event.source.filter(|source| *source != event.node));
    let (source_name, limit) =
        (source.map(|it| moment.name(it)).unwrap_or_default(), moment.duration(moment.config.max_offset_us));
    let args = [("node", &*node), ("source", &*source_name), ("value", &*value(event.stamp.l)), ("time", &*limit)];
    let is_violated = is_violation(plot, mark);
    let level = event.stamp.l as f64;
    let meets = |it: &&Stamping| it.stretch.from.1 == level && it.clock.from.1 < level && it.clock.to.1 >= level;
    let reached = stampings.iter().filter(|it| it.stretch.from.0 >= event.at_us as f64).find(meets);
    let disc = Area::around(plot.place(mark), plot.radius, plot.radius);
    let (title, reason, subject) = match reached {
        _ if mark.is_rejected => ("rejects", "limit", disc),
        _ if mark.is_behind() => ("ignores", "counter-grows", disc),
        Some(reached) if !is_violated => ("reaches", "only-counter", Area::around(plot.at(reached.stretch.to), 4.0, 4.0)),
        _ if source.is_some() => ("adopts", if is_violated { "limit" } else { "must-follow" }, disc),
        _ => ("keeps", "never-back", disc),
    };
    (Callout { title: moment.say(title, &args), reason: moment.say(reason, &args), is_violated }, subject)
}

/// Writes a label beside a line, where it covers no other line or, if it `must` be written, the fewest. Returns its area.
fn along(plot: &mut Plot<'_>, label: &Label, (from, to): (Point, Point), is_above: bool, must: bool) -> Option<Area> {
    let (half_width, half_height) = (label.width() / 2.0, label.height() / 2.0);
    let normal = if from == to { Point::new(0.0, 1.0) } else { from.direction(to).right() };
    let normal = if (normal.y < 0.0) == is_above { normal } else { Point::new(-normal.x, -normal.y) };
    let clear = normal.x.abs() * half_width + normal.y.abs() * half_height;
    let gaps = [6.0, plot.radius + 3.0];
    let places =
        |side: f64| gaps.map(|gap| ALONG.map(|part| from.towards(to, part).along(normal, side * (clear + gap)))).concat();
    let mut centers = [places(1.0), places(-1.0)].concat();
    let area = |at: &Point| Area::around(*at, half_width, half_height);
    if must {
        centers.extend([-1.0, 1.0, -3.0, 3.0].map(|dy| to.by(half_width + 8.0, dy * (half_height + 1.0))));
    }
    centers.retain(|at| area(at).left >= plot.area.left + 2.0 && (must || plot.sheet.room.covered(area(at).inset(-2.0)) == 0));
    let place = plot.sheet.room.clearest((label.width(), label.height()), &centers)?;
    plot.sheet.label(label, &[(place.middle(), Anchor::Middle)])
}

/// The visible part of the longest of these stretches.
fn longest(plot: &Plot<'_>, stretches: impl Iterator<Item = Stretch>) -> Option<(Point, Point)> {
    let visible = stretches.filter_map(|stretch| plot.visible(stretch.from, stretch.to));
    visible.max_by(|a, b| a.0.distance(a.1).total_cmp(&b.0.distance(b.1)))
}

/// Names a clock after its latest jump: the subject's below its line, and the others above theirs.
fn name_clock(plot: &mut Plot<'_>, node: NodeId) -> Option<Area> {
    let last = *plot.chart.clock(node).last()?;
    let end = plot.chart.outlook(node).to;
    let line = plot.visible(last.from, end).unwrap_or((plot.at(last.to), plot.at(last.to)));
    let label = Label::new(plot.moment.say("clock-of", &[("node", &plot.moment.name(node))]), plot.size, hue(node)).bold();
    along(plot, &label, line, node != plot.chart.subject, true)
}

/// Makes a server selectable by the name of its clock or, if that has none, by its own name in the top row.
fn describe_server(plot: &mut Plot<'_>, node: NodeId, clock_name: Option<Area>) {
    let (moment, top_row) = (plot.moment, plot.area);
    let listed = || {
        let places =
            (0..(top_row.width / 4.0) as u32).map(|n| (Point::new(top_row.right() - 4.0 * f64::from(n), 11.0), Anchor::End));
        plot.sheet.label(&Label::new(moment.name(node), 12.0, Role::Muted).bold(), &places.collect::<Vec<_>>())
    };
    let Some(area) = clock_name.or_else(listed) else { return };
    plot.sheet.reserve(Area { left: area.left - 6.0, ..area });
    if let Some(side) = moment.input.options.draft.iter().flatten().position(|side| side.contains(&node)) {
        plot.sheet.tint_side(area.inset(-3.0), side);
    }
    let text = || format!("{}: {}.", moment.name(node), moment.state(node));
    moment.actors().select_box(&mut plot.sheet, area, || Selectable::Node(node).id(), text);
}

/// Names the servers of the events that are not the subject's.
fn name_events(plot: &mut Plot<'_>, senders: &[Mark]) {
    let (moment, chart) = (plot.moment, plot.chart);
    for mark in chart.marks.iter().rev().filter(|mark| mark.event.node != chart.subject) {
        let (name, has_sent) = (moment.name(mark.event.node), senders.iter().any(|send| send.event.id == mark.event.id));
        let text = if has_sent && senders.len() <= 3 { moment.say("sends", &[("node", &name)]) } else { name };
        let (label, radius) = (Label::new(text, plot.size - 1.0, Role::Ink), radius(plot, mark));
        let (dx, dy) = (label.width() / 2.0 + 3.0, radius + label.height() / 2.0 + 2.0);
        let places = [(0.0, -dy), (-dx, -dy), (0.0, dy), (-dx, dy), (dx, -dy), (dx, dy)];
        plot.sheet.label_clear(&label, &places.map(|(dx, dy)| plot.place(mark).by(dx, dy)));
    }
}

/// Names the thick line, at best where it stays level.
fn name_stampings(plot: &mut Plot<'_>, stampings: &[Stamping]) {
    let (moment, chart) = (plot.moment, plot.chart);
    let node = moment.name(chart.subject);
    let level_us = chart.featured.filter(|mark| !mark.is_rejected).map(|mark| mark.event.stamp.l);
    let is_level = |it: &&Stamping| level_us.is_some_and(|us| it.stretch.from.1 == us as f64 && it.stretch.to.1 == us as f64);
    let mut level = stampings.iter().filter(is_level).map(|it| it.stretch);
    let level = level.next().map(|first| Stretch { to: level.next_back().unwrap_or(first).to, ..first });
    let Some(line) = longest(plot, level.into_iter()).or_else(|| longest(plot, stampings.iter().map(|it| it.stretch))) else {
        return;
    };
    let args = [("node", &*node), ("value", &*value(level_us.unwrap_or(0)))];
    let keys = &["timestamps-stay", "timestamps-of"][usize::from(level.is_none())..];
    let mut labels = keys.iter().map(|key| Label::new(moment.say(key, &args), plot.size, Role::Ink).bold()).collect::<Vec<_>>();
    labels.retain(|label| label.width() < line.0.distance(line.1) + 80.0);
    labels.iter().find_map(|label| along(plot, label, line, true, false));
}

/// Names a clock's latest jump.
fn name_jump(plot: &mut Plot<'_>, node: NodeId) {
    let stretches = plot.chart.clock(node);
    let Some([before, after]) = stretches.windows(2).rfind(|pair| pair[0].to != pair[1].from) else { return };
    let Some(line) = plot.visible(before.to, after.from) else { return };
    let by_us = after.from.1 - before.to.1;
    let text = plot.moment.say_time(if by_us > 0.0 { "set-ahead" } else { "set-back" }, by_us.abs() as u64);
    let label = Label::default().paragraph(&text, plot.size - 1.0, hue(node), false, plot.size * 5.6);
    along(plot, &label, line, false, false);
}

/// Names the limit above the clock of a subject that rejected a message.
fn name_limit(plot: &mut Plot<'_>) {
    let (chart, limit_us) = (plot.chart, plot.moment.config.max_offset_us);
    let raised = |Stretch { from, to }| Stretch { from: (from.0, from.1 + limit_us as f64), to: (to.0, to.1 + limit_us as f64) };
    let line = longest(plot, chart.clock(chart.subject).into_iter().map(raised));
    if let Some(line) = line.filter(|_| chart.featured.is_some_and(|mark| mark.is_rejected)) {
        along(plot, &Label::new(plot.moment.say_time("limit-line", limit_us), plot.size - 1.0, Role::Muted), line, false, false);
    }
}
