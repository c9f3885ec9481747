//! Hybrid clocks: the latest events at their true times, and the distance between physical reading and timestamp.
//!
//! An event has the hue of the server whose physical clock supplied the time in its timestamp, and shows its counter.

use super::cards::Reading;
use super::picture::Picture;
use super::{Moment, hue, wall_clocks};
use crate::base::{NodeId, sorted};
use crate::drawing::chip::Fill;
use crate::drawing::figure::Figure;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::marks::Head;
use crate::drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use crate::systems::clock::checks::readings::{HybridEvent, HybridEvents};
use crate::systems::clock::core::notes::REFUSES_TIME;
use crate::systems::past::Fate;
use std::cmp::Reverse;

/// The least height of a lane, pixels.
const LANE_MIN: f64 = 44.0;
/// The longest distance between a true time, a reading and a timestamp that is never compressed, microseconds.
const UNCOMPRESSED_US: f64 = 1e6;

/// An event, or a rejected message with the timestamp that it carried.
#[derive(Clone, Copy)]
struct Mark {
    event: HybridEvent,
    is_rejected: bool,
}

impl Mark {
    /// The distance between the timestamp and the physical clock, microseconds.
    fn distance_us(&self) -> u64 {
        self.event.stamp.l.abs_diff(self.event.reading_us)
    }

    fn is_behind(&self) -> bool {
        self.event.stamp.l < self.event.reading_us
    }

    fn role(&self) -> Role {
        self.event.source.map_or(Role::Ink, hue)
    }

    fn is_violation(&self, moment: &Moment<'_>) -> bool {
        let is_out_of_bounds = self.is_behind() || self.distance_us() > moment.config.max_offset_us;
        is_out_of_bounds && !self.is_rejected && moment.is_violated("hybrid-bounds")
    }

    /// The distance in words: `340 ms ahead`.
    fn distance(&self, moment: &Moment<'_>) -> String {
        moment.say_time(if self.is_behind() { "behind" } else { "ahead" }, self.distance_us())
    }
}

/// The rows of one server.
#[derive(Clone, Copy)]
struct Lane {
    node: NodeId,
    /// The row of the events, whose height is their diameter.
    events: Area,
    bar: Area,
    /// The mark that the bar explains.
    featured: Option<Mark>,
}

pub(super) fn draw(moment: &Moment<'_>, events: &HybridEvents) -> Scene {
    let marks = marks(moment, events);
    let featured = marks.iter().max_by_key(|mark| mark.distance_us()).copied();
    let featured_at = |node: NodeId| {
        let is_origin = |mark: &Mark| featured.is_some_and(|featured| featured.event.stamp.l == mark.event.stamp.l);
        marks.iter().filter(|mark| mark.event.node == node).max_by_key(|mark| (mark.distance_us(), is_origin(mark))).copied()
    };
    let mut picture = picture(moment, &marks);
    let mut servers: Vec<NodeId> = moment.servers().collect();
    let is_featured = |node| featured.is_some_and(|mark| mark.event.node == node || mark.event.source == Some(node));
    sorted::sort_by_key(&mut servers, |node| Reverse((is_featured(*node), featured_at(*node).is_some())));
    servers.truncate(((picture.body.height / LANE_MIN) as usize).max(2));
    let lanes: Vec<Lane> =
        picture.stack(servers).into_iter().map(|(node, area)| Lane::new(node, area, featured_at(node))).collect();
    let lane_of = |node: NodeId| lanes.iter().find(|lane| lane.node == node);
    let shown = || marks.iter().filter_map(|mark| Some((mark, lane_of(mark.event.node)?)));
    lanes.iter().for_each(|lane| picture.lane(lane.node, lane.events));
    let figure = figure(moment, featured);
    picture.cards("hybrid-times", &cards(moment, featured, &marks, &lanes), None, &figure);
    if !picture.has_lanes() {
        return picture.finish(&figure);
    }
    lanes.iter().for_each(|lane| draw_bar(&mut picture, lane));
    draw_messages(&mut picture, &marks, &lanes);
    let mut taken = Vec::new();
    shown().for_each(|(mark, lane)| draw_mark(&mut picture, mark, lane.events, &mut taken));
    lanes.iter().for_each(|lane| picture.name_server(lane.node, lane.events));
    picture.note_folded("some-servers", lanes.len(), u64::from(moment.config.servers));
    shown().for_each(|(mark, lane)| label_mark(&mut picture, mark, lane.events));
    picture.finish(&figure)
}

impl Lane {
    fn new(node: NodeId, area: Area, featured: Option<Mark>) -> Lane {
        let unit = (area.height * 0.3).clamp(14.0, 36.0);
        let row = |below: f64, height: f64| Area { top: area.middle().y + below * unit, height: height * unit, ..area };
        Lane { node, events: row(-0.6, 1.0), bar: row(0.55, if unit < 30.0 { 1.0 } else { 1.15 }), featured }
    }
}

/// The recent events and the rejections among them, oldest first.
fn marks(moment: &Moment<'_>, events: &HybridEvents) -> Vec<Mark> {
    let mut marks: Vec<Mark> = events.recent.iter().map(|event| Mark { event: *event, is_rejected: false }).collect();
    let from_us = events.recent.front().map_or(moment.now_us, |first| first.at_us);
    moment.past.visit(from_us..=moment.now_us, |event, notes| {
        if let Some(note) = notes.iter().find(|note| note.kind.key == REFUSES_TIME.key)
            && let Some((node, send)) = event.node().zip(events.recent.iter().find(|send| send.id == event.cause))
        {
            let [_from, ahead_us, ..] = note.args;
            let reading_us = send.stamp.l.saturating_sub(ahead_us);
            marks.push(Mark {
                event: HybridEvent { id: event.id, node, at_us: event.at_us, reading_us, ..*send },
                is_rejected: true,
            });
        }
    });
    sorted::sort_by_key(&mut marks, |mark| mark.event.at_us);
    marks
}

/// Starts the picture, with an axis that fits the marks and the clocks of servers without any.
fn picture<'a>(moment: &'a Moment<'a>, marks: &[Mark]) -> Picture<'a> {
    let now_us = moment.now_us as f64;
    let idle = moment.servers().filter(|node| marks.iter().all(|mark| mark.event.node != *node));
    let of_marks = marks.iter().map(|Mark { event, .. }| [event.at_us, event.reading_us, event.stamp.l].map(|us| us as f64));
    let triples: Vec<[f64; 3]> = of_marks.chain(idle.map(|node| [now_us, moment.reading_us(node) as f64, now_us])).collect();
    let distances = triples.iter().flat_map(|[at, reading, stamp]| [(reading - at).abs(), (stamp - at).abs()]);
    let farthest_us = distances.fold(100_000.0, f64::max).min(UNCOMPRESSED_US);
    let length_us = marks.first().zip(marks.last()).map_or(0, |(first, last)| last.event.at_us - first.event.at_us) as f64;
    // The cursor stays in view for a while after the last mark.
    let until_us = marks.last().map_or(now_us, |last| now_us.min(last.event.at_us as f64 + farthest_us));
    let times: Vec<f64> = triples.into_iter().flatten().chain([until_us]).collect();
    Picture::new(moment, &times, farthest_us + length_us.min(2.0 * UNCOMPRESSED_US))
}

/// The largest distance between a timestamp and its server's physical clock or, while there is none, the skew.
fn figure(moment: &Moment<'_>, featured: Option<Mark>) -> Figure {
    let Some(mark) = featured.filter(|mark| mark.distance_us() > 0) else {
        return Figure { finding: moment.word("no-distance"), ..wall_clocks::figure(moment) };
    };
    let name = moment.name(mark.event.node);
    let (key, node) = if mark.is_rejected { ("rejected-by", Some(mark.event.node)) } else { ("taken-from", mark.event.source) };
    let finding = node.map(|node| moment.say(key, &[("node", &moment.name(node))]));
    Figure {
        title: moment.say(if mark.is_rejected { "message-to" } else { "timestamp-at" }, &[("node", &name)]),
        value: mark.distance(moment),
        finding: finding.unwrap_or_default(),
        remark: if mark.is_behind() { String::new() } else { moment.say_time("limit", moment.config.max_offset_us) },
        is_violated: mark.is_violation(moment),
        ..Figure::default()
    }
}

/// The cards for the time in the featured timestamp, and for the time in the latest one if it differs.
fn cards(moment: &Moment<'_>, featured: Option<Mark>, marks: &[Mark], lanes: &[Lane]) -> Vec<Reading> {
    let latest = marks.last().filter(|last| featured.is_some_and(|featured| featured.event.stamp.l != last.event.stamp.l));
    let card = |mark: &Mark| {
        let time_us = mark.event.stamp.l;
        let has_it = |lane: &&Lane| marks.iter().any(|other| (other.event.node, other.event.stamp.l) == (lane.node, time_us));
        let lane = lanes.iter().find(has_it)?;
        let has_bar = lane.featured.is_some_and(|featured| featured.event.stamp.l == time_us && featured.event.at_us != time_us);
        let title = match mark.event.source {
            Some(source) => moment.say("time-from", &[("node", &moment.name(source))]),
            None => moment.word("time-part"),
        };
        let from_y = if has_bar { lane.bar.top } else { lane.events.bottom() };
        Some(Reading { title, value_us: i64::try_from(time_us).unwrap_or(i64::MAX), role: mark.role(), from_y })
    };
    featured.iter().chain(latest).filter_map(card).collect()
}

/// Draws the distance from the physical clock to the timestamp or, if there is none, from the true time to the physical clock.
fn draw_bar(picture: &mut Picture<'_>, lane: &Lane) {
    let moment = picture.moment;
    let Some(mark) = lane.featured.filter(|mark| mark.distance_us() > 0) else {
        let current = (moment.now_us, moment.reading_us(lane.node));
        let (true_us, reading_us) = lane.featured.map_or(current, |mark| (mark.event.at_us, mark.event.reading_us as i64));
        if lane.featured.is_none() || reading_us != true_us as i64 {
            wall_clocks::draw_skew(picture, lane.node, (true_us, reading_us), lane.bar);
        }
        return;
    };
    let (reading_us, stamp_us) = (mark.event.reading_us as f64, mark.event.stamp.l as f64);
    let event = picture.at(mark.event.at_us as f64, lane.events.middle().y);
    picture.sheet.push(Shape::line(event, picture.at(reading_us, lane.bar.top)).stroked(Role::Ink, 1.5, Dash::Dotted));
    let role = if mark.is_violation(moment) { Role::Violated } else { mark.role() };
    let key = match mark {
        Mark { is_rejected: true, .. } => "rejected-ahead",
        _ if mark.is_behind() => "behind-clock",
        _ => "ahead-of-clock",
    };
    let style = if mark.is_rejected { Fill::Dashed(role) } else { Fill::Tinted(role) };
    picture.bar((reading_us, stamp_us), lane.bar, style, &[&moment.say_time(key, mark.distance_us()), &mark.distance(moment)]);
    picture.tick(stamp_us, lane.bar, role);
}

fn draw_messages(picture: &mut Picture<'_>, marks: &[Mark], lanes: &[Lane]) {
    let moment = picture.moment;
    let row_of = |node: NodeId| lanes.iter().find(|lane| lane.node == node).map(|lane| lane.events);
    let Some(first) = marks.first() else { return };
    for flight in moment.flights(first.event.at_us, moment.now_us) {
        let send = marks.iter().find(|mark| (mark.event.node, mark.event.at_us) == (flight.from, flight.sent_us));
        let (Some(send), Some(from), Some(to)) = (send, row_of(flight.from), row_of(flight.to)) else { continue };
        let to_y = if flight.fate == Fate::InFlight { to.middle().y } else { to.nearest(from.middle()).y };
        picture.message(&flight, (from.middle().y, to_y), send.role(), Head::Filled);
    }
}

fn stamp_text(mark: &Mark) -> String {
    mark.event.stamp.to_string().replace(".000", "")
}

/// Draws a cross, a disc with the counter or, where an earlier disc is in the way, a dot. `taken` has the areas of those discs.
fn draw_mark(picture: &mut Picture<'_>, mark: &Mark, row: Area, taken: &mut Vec<Area>) {
    let (moment, radius) = (picture.moment, row.height / 2.0);
    let at = picture.at(mark.event.at_us as f64, row.middle().y);
    let area = Area::around(at, radius, radius);
    if mark.is_rejected {
        picture.sheet.cross(at, radius * 0.7);
    } else {
        let role = if mark.event.source.is_some() { mark.role() } else { Role::Muted };
        let counter = Label::new(mark.event.stamp.c.to_string(), (radius * 1.1).floor(), Role::OnEpoch).bold();
        let has_room = counter.width() <= row.height && !taken.iter().any(|disc| disc.overlaps(area.inset(1.0)));
        picture.sheet.push(Shape::circle(at, if has_room { radius } else { 4.0 }).filled(role).outlined(Role::Paper, 1.5));
        if has_room {
            picture.sheet.write(&counter, at, Anchor::Middle);
            picture.sheet.reserve(area);
            taken.push(area);
        }
    }
    let describe = || {
        let (node, reading) = (moment.name(mark.event.node), moment.exact(mark.event.reading_us as i64));
        let args = [("node", &*node), ("reading", &*reading), ("timestamp", &*stamp_text(mark))];
        moment.say(if mark.is_rejected { "rejection.label" } else { "event.label" }, &args)
    };
    picture.sheet.describe(area, || format!("stamp:{}", mark.event.id), describe);
}

fn label_mark(picture: &mut Picture<'_>, mark: &Mark, row: Area) {
    let text = if mark.is_rejected { picture.moment.word("rejected") } else { stamp_text(mark) };
    let size = if row.height >= 30.0 { 17.0 } else { picture.size };
    let label = Label::new(text, size, if mark.is_rejected { Role::Ink } else { mark.role() }).bold();
    let above = Point::new(picture.axis.x(mark.event.at_us as f64), row.top - label.height() / 2.0 - 0.5);
    let places = [(above.by(4.0, 0.0), Anchor::Start), (above, Anchor::Middle), (above, Anchor::End)];
    picture.sheet.label(&label, &places[usize::from(above.x + label.width() > row.right())..]);
}
