//! Hybrid clocks: readings as heights over the true time.
//!
//! Thin lines are wall clocks. The thick line is the time that one server would put into a timestamp, in the hue of the clock that
//! supplied it, and discs are events with their counters. `chart` has the facts, `plot` the axes, and `labels` the words.

mod chart;
mod labels;
mod plot;

use super::{Moment, hue, wall_clocks};
use crate::journal::readings::HybridEvents;
use chart::{Chart, Mark, Stamping};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_toolkit::past::Fate;
use plot::Plot;

/// The greatest number of clocks with a hue and a name on their line.
const NAMED_MAX: usize = 3;
/// The radius of an event without a counter, pixels.
const DOT: f64 = 4.5;

pub(super) fn draw(moment: &Moment<'_>, events: &HybridEvents) -> Scene {
    let chart = &Chart::new(moment, events);
    let (stampings, named) = (chart.stampings(moment, events), named(moment, chart));
    let mut plot = Plot::new(moment, chart, &named);
    draw_distances(&mut plot, &stampings);
    draw_clocks(&mut plot, &named);
    draw_stampings(&mut plot, &stampings);
    let senders = draw_messages(&mut plot);
    draw_marks(&mut plot);
    let findings = labels::draw(&mut plot, &stampings, &named, &senders);
    let figure = format!("{} {findings}", wall_clocks::figure(moment).text());
    plot.sheet.finish(moment.say("label", &[("time", &moment.time(moment.now_us)), ("figure", figure.trim_end())]))
}

/// The servers whose clocks matter most: the subject, the source of its time, the fastest, and then the others.
fn named(moment: &Moment<'_>, chart: &Chart) -> Vec<NodeId> {
    let fastest = moment.servers().max_by_key(|node| (moment.skew_us(*node), u16::MAX - node.0));
    let first = [Some(chart.subject), chart.featured.and_then(|mark| mark.event.source), fastest];
    let mut named: Vec<NodeId> = Vec::new();
    for node in first.into_iter().flatten().chain(moment.servers()) {
        if named.len() < NAMED_MAX && !named.contains(&node) {
            named.push(node);
        }
    }
    named
}

fn role(source: Option<NodeId>) -> Role {
    source.map_or(Role::Muted, hue)
}

/// Tints the distance between the subject's timestamps and its clock.
fn draw_distances(plot: &mut Plot<'_>, stampings: &[Stamping]) {
    let same_hue = |a: &Stamping, b: &Stamping| a.source == b.source && a.stretch.to == b.stretch.from;
    for run in stampings.chunk_by(same_hue).filter(|run| run.iter().any(|each| each.stretch.from != each.clock.from)) {
        let upper = run.iter().flat_map(|each| [each.stretch.from, each.stretch.to]);
        let lower = run.iter().rev().flat_map(|each| [each.clock.to, each.clock.from]);
        let corners = upper.chain(lower).map(|sample| plot.at(sample)).collect();
        plot.sheet.push(Shape::polygon(corners).filled(role(run[0].source)).faded(0.11));
    }
}

/// Draws each server's clock: its past solid, its jumps dashed, and its future dotted. Only the `named` ones have a color. If the
/// featured timestamp was rejected, adds the limit that it exceeded: the receiver's clock plus the maximum offset.
fn draw_clocks(plot: &mut Plot<'_>, named: &[NodeId]) {
    const NAMED_CLOCK_WIDTH: f64 = 1.5;
    const OTHER_CLOCK_WIDTH: f64 = 0.6;
    let (moment, chart) = (plot.moment, plot.chart);
    // `named` begins with the most important clock, which is drawn last so that it lies on top.
    for node in moment.servers().filter(|node| !named.contains(node)).chain(named.iter().rev().copied()) {
        let mut line = |from, to, dash| {
            if named.contains(&node) {
                plot.line(from, to, hue(node), NAMED_CLOCK_WIDTH, dash);
            } else {
                plot.background_line(from, to, OTHER_CLOCK_WIDTH, dash);
            }
        };
        let outlook = chart.outlook(node);
        line(outlook.from, outlook.to, Dash::Dotted);
        let stretches = chart.clock(node);
        for stretch in &stretches {
            line(stretch.from, stretch.to, Dash::Solid);
        }
        for pair in stretches.windows(2) {
            line(pair[0].to, pair[1].from, Dash::Dashed);
        }
    }
    if chart.featured.is_some_and(|mark| mark.is_rejected) {
        let raised = |(at_us, reading_us): chart::Sample| (at_us, reading_us + moment.config.max_offset_us as f64);
        for stretch in chart.clock(chart.subject) {
            plot.background_line(raised(stretch.from), raised(stretch.to), 1.2, Dash::Dashed);
        }
    }
}

/// Draws the thick line, and the featured distance as an upright one.
fn draw_stampings(plot: &mut Plot<'_>, stampings: &[Stamping]) {
    let width = plot.radius * 0.4;
    for Stamping { stretch, source, .. } in stampings {
        plot.line(stretch.from, stretch.to, role(*source), width, Dash::Solid);
    }
    for pair in stampings.windows(2).filter(|pair| pair[0].stretch.to.0 == pair[1].stretch.from.0) {
        plot.line(pair[0].stretch.to, pair[1].stretch.from, role(pair[1].source), width, Dash::Solid);
    }
    if let Some(Mark { event, .. }) = plot.chart.featured {
        let [reading, stamp] = [event.reading_us, event.stamp.l].map(|us| (event.at_us as f64, us as f64));
        plot.line(reading, stamp, role(event.source), 1.5, Dash::Dashed);
    }
}

/// Draws each message at the height of its timestamp, or up to the event that received it. Returns the marks that sent one.
fn draw_messages(plot: &mut Plot<'_>) -> Vec<Mark> {
    let (moment, marks) = (plot.moment, &plot.chart.marks);
    let mut senders = Vec::new();
    for flight in moment.flights(plot.chart.from_us, plot.chart.until_us) {
        let is_send = |mark: &&Mark| match flight.fate {
            Fate::InFlight => (mark.event.node, mark.event.at_us) == (flight.from, flight.sent_us),
            _ => mark.event.id == flight.sent_by,
        };
        let Some(send) = marks.iter().rfind(is_send) else { continue };
        let (from, receive) = match flight.fate {
            Fate::Delivered(event) => (plot.place(send), marks.iter().find(|mark| mark.event.id == event.id)),
            _ => (plot.place(send), None),
        };
        let level = plot.at((flight.end_us.min(moment.now_us) as f64, send.event.stamp.l as f64));
        let to = receive.map_or(level, |mark| plot.place(mark));
        let clear = receive.map_or(0.0, |mark| radius(plot, mark) + 1.0).min(from.distance(to));
        if matches!(flight.fate, Fate::Lost(_)) {
            plot.sheet.push(Shape::line(from, to).outlined(Role::Ink, 1.5));
            plot.sheet.cross(to, 5.0);
        } else {
            plot.sheet.arrow(from, to.along(to.direction(from), clear), Role::Ink, 1.5, Head::Filled);
        }
        plot.avoid(from, to);
        senders.push(*send);
    }
    senders
}

/// The subject's events and all raised counters are discs, and other events are dots.
fn radius(plot: &Plot<'_>, mark: &Mark) -> f64 {
    if mark.event.node == plot.chart.subject || mark.event.stamp.c > 0 { plot.radius } else { DOT }
}

/// Draws each mark as a cross, as a disc with its counter or, where an earlier disc is in the way, as a dot.
fn draw_marks(plot: &mut Plot<'_>) {
    let moment = plot.moment;
    let mut discs: Vec<Area> = Vec::new();
    for mark in &plot.chart.marks {
        let (at, radius, event) = (plot.place(mark), radius(plot, mark), mark.event);
        let area = Area::around(at, radius, radius);
        let counter = Label::new(event.stamp.c.to_string(), (radius * 1.25).floor(), Role::OnEpoch).bold();
        let counter = Label::first_within([counter], area.width - 2.0);
        let has_room = radius > DOT && counter.width() > 0.0 && !discs.iter().any(|disc| disc.overlaps(area.inset(1.0)));
        if mark.is_rejected {
            plot.sheet.sign_disc(at, radius);
            plot.sheet.cross(at, radius * 0.42);
        } else {
            plot.sheet.push(
                Shape::circle(at, if has_room { radius } else { DOT }).filled(role(event.source)).outlined(Role::Paper, 1.5),
            );
        }
        if has_room && !mark.is_rejected {
            plot.sheet.write(&counter, at, Anchor::Middle);
        }
        discs.extend(has_room.then_some(area));
        plot.sheet.reserve(area);
        let describe = || {
            let (node, reading) = (moment.name(event.node), moment.exact(event.reading_us as i64));
            let args = [("node", &*node), ("reading", &*reading), ("timestamp", &*event.stamp.to_string().replace(".000", ""))];
            moment.say(if mark.is_rejected { "rejection.label" } else { "event.label" }, &args)
        };
        plot.sheet.describe(area, || format!("stamp:{}", event.id), describe);
    }
}
