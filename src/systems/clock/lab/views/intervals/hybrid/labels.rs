//! The words and numbers on the lines, the most important ones first.

use super::super::hue;
use super::chart::{Mark, Stamping, Stretch};
use super::plot::Plot;
use super::{radius, role};
use crate::lab::checks::property;
use netsplit_base::NodeId;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;

/// The places along a line at which a label is tried, best first.
const ALONG: [f64; 9] = [0.6, 0.5, 0.7, 0.4, 0.8, 0.3, 0.9, 0.2, 0.1];

/// The visible part of a line.
#[derive(Clone, Copy)]
struct Segment {
    from: Point,
    to: Point,
}

impl Segment {
    fn length(self) -> f64 {
        self.from.distance(self.to)
    }
}

/// The side of a line that a label prefers.
#[derive(Clone, Copy, PartialEq)]
enum Side {
    Above,
    Below,
}

/// Writes all labels, the most important first, since each takes room from the later ones. Returns the sentences that explain the
/// featured timestamp, which is the one furthest from its clock; an empty text if there is none.
pub(super) fn draw(plot: &mut Plot<'_>, stampings: &[Stamping], named: &[NodeId], senders: &[Mark]) -> String {
    for node in (0..plot.moment.config.servers).rev().map(NodeId) {
        if !named.contains(&node) {
            make_selectable(plot, node, None);
        }
    }
    let featured = plot.chart.featured;
    match &featured {
        Some(mark) => write_featured_values(plot, mark),
        None => write_present_readings(plot, named),
    }
    write_latest_timestamp(plot);
    let features_own_timestamp = featured.is_some_and(|mark| !mark.is_rejected);
    let mut findings = Vec::new();
    if let Some(mark) = &featured {
        findings.push(write_distance(plot, mark));
        // The line of the server's own timestamps is important only if the featured one lies on it.
        if features_own_timestamp {
            name_timestamp_line(plot, stampings);
        }
        findings.push(draw_callout(plot, mark, stampings));
    }
    for &node in named {
        let name = name_clock(plot, node);
        make_selectable(plot, node, name);
    }
    name_events(plot, senders);
    for &node in named {
        name_jump(plot, node);
    }
    if !features_own_timestamp {
        name_timestamp_line(plot, stampings);
    }
    name_limit(plot);
    findings.join(" ")
}

/// The place of a mark's clock reading. An upright line joins it to the mark's timestamp.
fn reading_place(plot: &Plot<'_>, mark: &Mark) -> Point {
    plot.at((mark.event.at_us as f64, mark.event.reading_us as f64))
}

/// The font size of a timestamp, which is as high as an event's disc.
fn timestamp_font(plot: &Plot<'_>) -> f64 {
    plot.radius * 2.0
}

/// A reading in whole milliseconds.
fn milliseconds(us: u64) -> String {
    (us / 1_000).to_string()
}

/// Whether the featured mark breaks the bounds of a hybrid clock.
fn is_violation(plot: &Plot<'_>, mark: &Mark) -> bool {
    let is_out_of_bounds = mark.is_behind() || mark.distance_us() > plot.moment.config.max_offset_us;
    is_out_of_bounds && !mark.is_rejected && plot.moment.is_violated(property::HybridBounds)
}

/// Writes a reading beside the axis, with a guide to its place.
fn write_on_axis(plot: &mut Plot<'_>, label: Label, at: Point) {
    const AXIS_GAP: f64 = 8.0;
    const STAGE_MARGIN: f64 = 4.0;
    let left = plot.area.left;
    let label = Label::first_within([label], left - (AXIS_GAP + STAGE_MARGIN));
    let written = plot.sheet.label(&label, &[(Point::new(left - AXIS_GAP, at.y), Anchor::End)]);
    if written.is_some() {
        let guide = Shape::line(Point::new(left, at.y), Point::new((at.x - plot.radius).max(left), at.y));
        plot.sheet.push(guide.stroked(Role::Line, 1.0, Dash::Dashed).faded(0.5));
    }
}

/// Writes the time of the featured timestamp and its clock's reading beside the axis.
fn write_featured_values(plot: &mut Plot<'_>, mark: &Mark) {
    let event = mark.event;
    let stamp = Label::new(milliseconds(event.stamp.l), timestamp_font(plot), role(event.source)).bold();
    write_on_axis(plot, stamp, plot.place(mark));
    let reading = Label::new(milliseconds(event.reading_us), plot.size, hue(event.node));
    write_on_axis(plot, reading, reading_place(plot, mark));
}

/// Writes the readings of the named clocks at the cursor beside the axis, if they are within its range.
fn write_present_readings(plot: &mut Plot<'_>, named: &[NodeId]) {
    const FONT_SCALE: f64 = 0.8;
    for &node in named {
        let Stretch { from: now, to } = plot.chart.outlook(node);
        let place = plot.at(now);
        let is_in_range = plot.visible(now, to).is_some_and(|(start, _)| start == place);
        if is_in_range {
            let (_, reading_us) = now;
            let reading_ms = reading_us as i64 / 1_000;
            let label = Label::new(reading_ms.to_string(), timestamp_font(plot) * FONT_SCALE, hue(node)).bold();
            write_on_axis(plot, label, place);
        }
    }
}

/// Labels the followed server's latest event with the time of its timestamp. Does nothing if the featured timestamp has the same
/// time, because that is already written beside the axis.
fn write_latest_timestamp(plot: &mut Plot<'_>) {
    let chart = plot.chart;
    let Some(mark) = chart.marks.iter().rfind(|mark| mark.event.node == chart.subject && !mark.is_rejected) else { return };
    if chart.featured.is_some_and(|featured| featured.event.stamp.l == mark.event.stamp.l) {
        return;
    }
    let label = Label::new(milliseconds(mark.event.stamp.l), timestamp_font(plot), role(mark.event.source)).bold();
    let offset = plot.radius + label.height() / 2.0 + 0.5;
    let above = plot.place(mark).by(0.0, -offset);
    let below = plot.place(mark).by(0.0, offset);
    plot.sheet.label(&label, &[(above, Anchor::Middle), (above, Anchor::End), (below, Anchor::Start), (below, Anchor::Middle)]);
}

/// Writes how far a timestamp is ahead of its server's clock or behind it, beside the line between them. Returns that as a
/// sentence.
fn write_distance(plot: &mut Plot<'_>, mark: &Mark) -> String {
    const EXTRA_FONT_PER_RADIUS: f64 = 0.45;
    let moment = plot.moment;
    let key = if mark.is_rejected {
        "ahead-of-receiver"
    } else if mark.is_behind() {
        "behind-clock"
    } else {
        "ahead-of-clock"
    };
    let node = moment.name(mark.event.node);
    let time = moment.duration(mark.distance_us());
    let relation = moment.say(key, &[("node", &node)]);
    let brief = moment.word(if mark.is_behind() { "behind" } else { "ahead" });
    let color = if is_violation(plot, mark) { Role::Violated } else { role(mark.event.source) };
    let number = Label::new(&time, plot.size + plot.radius * EXTRA_FONT_PER_RADIUS, color).bold();
    let [long, short] = [&relation, &brief].map(|text| number.clone().line(text, plot.size - 1.0, Role::Ink));
    write_beside_distance_line(plot, mark, &long, &short);
    moment
        .say("distance", &[("value", &milliseconds(mark.event.stamp.l)), ("node", &node), ("time", &time), ("where", &relation)])
}

/// Labels the vertical line from a timestamp to its clock's reading, with `long` or else `short`, where that covers no other
/// line. Failing that, `short` may cover lines, or lie beyond the ends of the vertical one.
fn write_beside_distance_line(plot: &mut Plot<'_>, mark: &Mark, long: &Label, short: &Label) {
    const TOLERATED_OVERLAP: f64 = 2.0;
    let stamp_y = plot.place(mark).y;
    let reading_y = reading_place(plot, mark).y;
    let middle_y = stamp_y.midpoint(reading_y);
    let offset = plot.radius + long.height() / 2.0 + 1.0;
    let toward_reading = if mark.is_behind() { -offset } else { offset };
    // The callout needs the room beside the cross of a rejected timestamp.
    let [best, second] = if mark.is_rejected { [middle_y, reading_y - offset] } else { [stamp_y + toward_reading, middle_y] };
    for label in [long, short] {
        let mut centers = centers_beside_distance_line(plot, mark, label, &[best, second]);
        centers.retain(|at| plot.sheet.room.covered(label.area(*at, Anchor::Middle).inset(TOLERATED_OVERLAP)) == 0);
        if plot.sheet.label_clear(label, &centers) {
            return;
        }
    }
    let centers =
        centers_beside_distance_line(plot, mark, short, &[best, second, stamp_y - toward_reading, reading_y + toward_reading]);
    plot.sheet.label_clear(short, &centers);
}

/// A label's possible centers at these heights, right and left of the vertical line from a timestamp to its clock's reading.
fn centers_beside_distance_line(plot: &Plot<'_>, mark: &Mark, label: &Label, ys: &[f64]) -> Vec<Point> {
    const GAP_PER_RADIUS: f64 = 0.4;
    const GAP_MIN: f64 = 3.0;
    let gap = plot.radius * GAP_PER_RADIUS + GAP_MIN;
    let offset = label.width() / 2.0 + gap;
    let x = plot.place(mark).x;
    ys.iter().flat_map(|y| [Point::new(x + offset, *y), Point::new(x - offset, *y)]).collect()
}

/// Draws the callout about the featured mark, and returns its text.
fn draw_callout(plot: &mut Plot<'_>, mark: &Mark, stampings: &[Stamping]) -> String {
    const MARK_CORE_RADIUS: f64 = 5.0;
    const ALONG_DISTANCE_LINE: f64 = 0.55;
    const SPOT_RADIUS: f64 = 3.0;
    let (callout, subject) = callout(plot, mark, stampings);
    plot.protect_lines(subject);
    let stamp = plot.place(mark);
    // A callout about the mark itself may also point at the line from the mark to its clock.
    if subject.contains(Area::around(stamp, MARK_CORE_RADIUS, MARK_CORE_RADIUS)) {
        let on_line = stamp.towards(reading_place(plot, mark), ALONG_DISTANCE_LINE);
        callout.draw(&mut plot.sheet, &[subject, Area::around(on_line, SPOT_RADIUS, SPOT_RADIUS)]);
    } else {
        callout.draw(&mut plot.sheet, &[subject]);
    }
    callout.text()
}

/// The callout that explains why a timestamp differs from its server's clock or was rejected, and the area that it points at.
/// That is the timestamp's mark, or the point at which the clock catches up with a valid timestamp.
fn callout(plot: &Plot<'_>, mark: &Mark, stampings: &[Stamping]) -> (Callout, Area) {
    const SPOT_RADIUS: f64 = 4.0;
    let moment = plot.moment;
    let event = mark.event;
    let adopted_from = event.source.filter(|source| *source != event.node);
    let is_violated = is_violation(plot, mark);
    let mut subject = Area::around(plot.place(mark), plot.radius, plot.radius);
    let (title, reason) = if mark.is_rejected {
        ("rejects", "limit")
    } else if mark.is_behind() {
        ("ignores", "counter-grows")
    } else if !is_violated && let Some(stamping) = stampings.iter().find(|stamping| catches_up(stamping, mark)) {
        subject = Area::around(plot.at(stamping.stretch.to), SPOT_RADIUS, SPOT_RADIUS);
        ("reaches", "only-counter")
    } else if adopted_from.is_some() {
        ("adopts", if is_violated { "limit" } else { "must-follow" })
    } else {
        ("keeps", "never-back")
    };
    let source = adopted_from.map(|source| moment.name(source)).unwrap_or_default();
    let limit = moment.duration(moment.config.max_offset_us);
    let args =
        [("node", &*moment.name(event.node)), ("source", &*source), ("value", &*milliseconds(event.stamp.l)), ("time", &*limit)];
    (Callout { title: moment.say(title, &args), reason: moment.say(reason, &args), is_violated }, subject)
}

/// Whether the server's physical clock catches up with a mark's timestamp during `stamping`. Only a stretch after the mark
/// counts, in which new timestamps still have the mark's time.
fn catches_up(stamping: &Stamping, mark: &Mark) -> bool {
    let level_us = mark.event.stamp.l as f64;
    let (start_us, stamped_us) = stamping.stretch.from;
    let (_, first_reading_us) = stamping.clock.from;
    let (_, last_reading_us) = stamping.clock.to;
    let stays_at_mark = start_us >= mark.event.at_us as f64 && stamped_us == level_us;
    stays_at_mark && first_reading_us < level_us && level_us <= last_reading_us
}

/// A label's possible centers on both sides of a line, best first. On each side they are close to it, or clear of its discs.
fn centers_along(plot: &Plot<'_>, label: &Label, line: Segment, preferred: Side) -> Vec<Point> {
    const LINE_GAP: f64 = 6.0;
    const DISC_GAP: f64 = 3.0;
    let mut normal = if line.from == line.to { Point::new(0.0, 1.0) } else { line.from.direction(line.to).right() };
    let side_of_normal = if normal.y < 0.0 { Side::Above } else { Side::Below };
    if side_of_normal != preferred {
        normal = Point::new(-normal.x, -normal.y);
    }
    // At this distance, a corner of the label touches the line.
    let touching = normal.x.abs() * (label.width() / 2.0) + normal.y.abs() * (label.height() / 2.0);
    let mut centers = Vec::new();
    for sign in [1.0, -1.0] {
        for gap in [LINE_GAP, plot.radius + DISC_GAP] {
            for share in ALONG {
                centers.push(line.from.towards(line.to, share).along(normal, sign * (touching + gap)));
            }
        }
    }
    centers
}

fn centered(label: &Label, center: Point) -> Area {
    Area::around(center, label.width() / 2.0, label.height() / 2.0)
}

/// Writes a label beside a line, if there is a place where it covers no line. Returns its area.
fn write_along(plot: &mut Plot<'_>, label: &Label, line: Segment, preferred: Side) -> Option<Area> {
    const CLEARANCE: f64 = 2.0;
    let mut centers = centers_along(plot, label, line, preferred);
    centers.retain(|center| plot.sheet.room.covered(centered(label, *center).inset(-CLEARANCE)) == 0);
    write_at_clearest(plot, label, centers)
}

/// Writes a label at the center where it covers the fewest lines and stays to the right of the axis. Returns its area.
fn write_at_clearest(plot: &mut Plot<'_>, label: &Label, mut centers: Vec<Point>) -> Option<Area> {
    const AXIS_GAP: f64 = 2.0;
    centers.retain(|center| centered(label, *center).left >= plot.area.left + AXIS_GAP);
    let place = plot.sheet.room.clearest((label.width(), label.height()), &centers)?;
    plot.sheet.label(label, &[(place.middle(), Anchor::Middle)])
}

fn visible_part(plot: &Plot<'_>, stretch: Stretch) -> Option<Segment> {
    let (from, to) = plot.visible(stretch.from, stretch.to)?;
    Some(Segment { from, to })
}

/// The visible part of the longest of these stretches.
fn longest(plot: &Plot<'_>, stretches: impl Iterator<Item = Stretch>) -> Option<Segment> {
    let visible = stretches.filter_map(|stretch| visible_part(plot, stretch));
    visible.max_by(|a, b| a.length().total_cmp(&b.length()))
}

/// Labels a clock's line after its latest jump: the followed server's from below, and the others from above. Returns the label's
/// area; `None` if the clock has no line or the label finds no room.
fn name_clock(plot: &mut Plot<'_>, node: NodeId) -> Option<Area> {
    const END_GAP: f64 = 8.0;
    let last = *plot.chart.clock(node).last()?;
    let since_jump = Stretch { from: last.from, to: plot.chart.outlook(node).to };
    // A clock outside the plot's range is named at the nearest edge.
    let at_edge = plot.at(last.to);
    let line = visible_part(plot, since_jump).unwrap_or(Segment { from: at_edge, to: at_edge });
    let text = plot.moment.say("clock-of", &[("node", &plot.moment.name(node))]);
    let label = Label::new(text, plot.size, hue(node)).bold();
    let side = if node == plot.chart.subject { Side::Below } else { Side::Above };
    // A clock needs its name, so that may also cover lines or stand beyond the line's end.
    let mut centers = centers_along(plot, &label, line, side);
    for half_rows in [-1.0, 1.0, -3.0, 3.0] {
        centers.push(line.to.by(label.width() / 2.0 + END_GAP, half_rows * (label.height() / 2.0 + 1.0)));
    }
    write_at_clearest(plot, &label, centers)
}

/// Writes a server's name in the top row, as far to the right as there is room.
/// Returns the name's area; `None` if the row is full.
fn list_server(plot: &mut Plot<'_>, node: NodeId) -> Option<Area> {
    const FONT_SIZE: f64 = 12.0;
    const ROW_Y: f64 = 11.0;
    const SEARCH_STEP: f64 = 4.0;
    let steps = (plot.area.width / SEARCH_STEP) as u32;
    let xs = (0..steps).map(|step| plot.area.right() - SEARCH_STEP * f64::from(step));
    let places: Vec<_> = xs.map(|x| (Point::new(x, ROW_Y), Anchor::End)).collect();
    plot.sheet.label(&Label::new(plot.moment.name(node), FONT_SIZE, Role::Muted).bold(), &places)
}

/// Lets the user select a server by its clock's label or, without one, by a name that this adds to the top row. While the user
/// draws a partition, the name is tinted in the color of the server's side.
fn make_selectable(plot: &mut Plot<'_>, node: NodeId, clock_name: Option<Area>) {
    const GAP_TO_NEXT_NAME: f64 = 6.0;
    const TINT_MARGIN: f64 = 3.0;
    let moment = plot.moment;
    let Some(area) = clock_name.or_else(|| list_server(plot, node)) else { return };
    plot.sheet.reserve(Area { left: area.left - GAP_TO_NEXT_NAME, ..area });
    if let Some(side) = moment.input.options.draft.iter().flatten().position(|side| side.contains(&node)) {
        plot.sheet.tint_side(area.inset(-TINT_MARGIN), side);
    }
    let text = || format!("{}: {}.", moment.name(node), moment.state(node));
    moment.actors().select_box(&mut plot.sheet, area, || Selectable::Node(node).id(), text);
}

/// Labels each event with its server's name, except those of the followed server. Newer events get room first. If few messages
/// are drawn, their send events also say that the server sends.
fn name_events(plot: &mut Plot<'_>, senders: &[Mark]) {
    const FEW_SENDERS: usize = 3;
    const GAP_X: f64 = 3.0;
    const GAP_Y: f64 = 2.0;
    let chart = plot.chart;
    for mark in chart.marks.iter().rev().filter(|mark| mark.event.node != chart.subject) {
        let name = plot.moment.name(mark.event.node);
        let has_sent = senders.iter().any(|send| send.event.id == mark.event.id);
        let text = if has_sent && senders.len() <= FEW_SENDERS { plot.moment.say("sends", &[("node", &name)]) } else { name };
        let label = Label::new(text, plot.size - 1.0, Role::Ink);
        let dx = label.width() / 2.0 + GAP_X;
        let dy = radius(plot, mark) + label.height() / 2.0 + GAP_Y;
        let offsets = [(0.0, -dy), (-dx, -dy), (0.0, dy), (-dx, dy), (dx, -dy), (dx, dy)];
        let centers = offsets.map(|(dx, dy)| plot.place(mark).by(dx, dy));
        plot.sheet.label_clear(&label, &centers);
    }
}

/// Labels the thick line of the followed server's timestamps. If they stay at the featured timestamp's time for a while, the
/// label goes on that level part and says so if it fits. Otherwise it goes on the longest visible part.
fn name_timestamp_line(plot: &mut Plot<'_>, stampings: &[Stamping]) {
    const OVERHANG_MAX: f64 = 80.0;
    let moment = plot.moment;
    let level_us = plot.chart.featured.filter(|mark| !mark.is_rejected).map(|mark| mark.event.stamp.l);
    let level = level_us.and_then(|level_us| level_stretch(stampings, level_us as f64));
    let line = match level.and_then(|level| visible_part(plot, level)) {
        Some(line) => Some(line),
        None => longest(plot, stampings.iter().map(|stamping| stamping.stretch)),
    };
    let Some(line) = line else { return };
    let args = [("node", &*moment.name(plot.chart.subject)), ("value", &*milliseconds(level_us.unwrap_or(0)))];
    let keys: &[&str] = if level.is_some() { &["timestamps-stay", "timestamps-of"] } else { &["timestamps-of"] };
    for key in keys {
        let label = Label::new(moment.say(key, &args), plot.size, Role::Ink).bold();
        let fits = label.width() < line.length() + OVERHANG_MAX;
        if fits && write_along(plot, &label, line, Side::Above).is_some() {
            return;
        }
    }
}

/// The horizontal part of the line of timestamps at `level_us`, joined into one stretch; `None` if they never stay at that time.
fn level_stretch(stampings: &[Stamping], level_us: f64) -> Option<Stretch> {
    let stretches = stampings.iter().map(|stamping| stamping.stretch);
    let mut level = stretches.filter(|stretch| stretch.from.1 == level_us && stretch.to.1 == level_us);
    let first = level.next()?;
    let last = level.next_back().unwrap_or(first);
    Some(Stretch { from: first.from, to: last.to })
}

/// Labels a clock's latest jump, if it is visible, with how far the clock was set ahead or back.
fn name_jump(plot: &mut Plot<'_>, node: NodeId) {
    const WIDTH_EM: f64 = 5.6;
    let stretches = plot.chart.clock(node);
    let Some([before, after]) = stretches.windows(2).rfind(|pair| pair[0].to != pair[1].from) else { return };
    let Some(line) = visible_part(plot, Stretch { from: before.to, to: after.from }) else { return };
    let by_us = after.from.1 - before.to.1;
    let text = plot.moment.say_time(if by_us > 0.0 { "set-ahead" } else { "set-back" }, by_us.abs() as u64);
    let label = Label::default().paragraph(&text, plot.size - 1.0, hue(node), false, plot.size * WIDTH_EM);
    write_along(plot, &label, line, Side::Below);
}

/// If the featured timestamp was rejected, labels the limit that it exceeded: the receiver's clock plus the maximum offset.
fn name_limit(plot: &mut Plot<'_>) {
    let chart = plot.chart;
    let has_rejected = chart.featured.is_some_and(|mark| mark.is_rejected);
    if !has_rejected {
        return;
    }
    let limit_us = plot.moment.config.max_offset_us;
    let raised = |(at_us, reading_us): (f64, f64)| (at_us, reading_us + limit_us as f64);
    let limits = chart.clock(chart.subject).into_iter().map(|clock| Stretch { from: raised(clock.from), to: raised(clock.to) });
    let Some(line) = longest(plot, limits) else { return };
    let label = Label::new(plot.moment.say_time("limit-line", limit_us), plot.size - 1.0, Role::Muted);
    write_along(plot, &label, line, Side::Below);
}
