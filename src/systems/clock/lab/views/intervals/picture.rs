//! The parts that all pictures of the view share: rows, the axis of true time, lanes, bars and messages.

use super::Moment;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::{Columns, TimeAxis};
use netsplit_drawing::layout::{NARROW, ViewOptions};
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::past::{Fate, Flight};
use netsplit_words as words;

/// The space on each side of the content, as a fraction of its length.
const PADDING: f64 = 0.07;
/// The least width and height of a plot that has room for the figure beside the cards, pixels.
const ROOMY: (f64, f64) = (700.0, 430.0);
/// The least height of a plot with lanes, pixels. A lower one shows only the cards.
const LANES_FROM: f64 = 140.0;

/// A picture under construction.
pub(super) struct Picture<'a> {
    pub(super) moment: &'a Moment<'a>,
    pub(super) sheet: Sheet,
    pub(super) columns: Columns,
    pub(super) axis: TimeAxis,
    /// The area of the lanes.
    pub(super) body: Area,
    /// The row for the cards, between the lanes and the axis.
    pub(super) foot: Area,
    /// The figure's area above the lanes; `None` if the figure stands beside the cards.
    pub(super) strip: Option<Area>,
    /// The font size of labels.
    pub(super) size: f64,
    /// The pauses, crashes and partitions drawn so far, with the names that they get last.
    faults: Vec<(Area, String)>,
}

/// The rows of a server that is drawn above or below a middle lane.
#[derive(Clone, Copy)]
pub(super) struct Side {
    /// The server's lane.
    pub(super) lane: Area,
    /// A second row, on the side away from the middle.
    pub(super) outer: Area,
    /// The y position of the lane's edge that faces the middle.
    pub(super) edge: f64,
}

/// The stage's columns, and the figure's strip if the figure has no room beside the cards.
fn divide(options: &ViewOptions) -> (Columns, Option<Area>) {
    let columns = Columns::new(options, options.width < NARROW);
    if columns.is_narrow {
        return (columns, Some(columns.side));
    }
    if columns.plot.width >= ROOMY.0 && columns.plot.height >= ROOMY.1 {
        return (columns, None);
    }
    let (above, plot) = columns.plot.split_top((columns.plot.height * 0.18).clamp(46.0, 62.0).min(columns.plot.height / 2.0));
    (Columns { plot, ..columns }, Some(Area { height: above.height * 0.9, ..above }))
}

impl<'a> Picture<'a> {
    /// Starts a picture whose axis shows all of these times. `busy_us` is the length of the periods in which something happens; a
    /// much longer gap between them is compressed. A `fixed` span is used instead if it holds all the times. A span that the
    /// viewer asks for is widened until it does, because a reading must not be drawn at a wrong time.
    pub(super) fn new(moment: &'a Moment<'a>, times_us: &[f64], busy_us: f64, fixed: Option<(f64, f64)>) -> Picture<'a> {
        let options = moment.input.options;
        let (columns, strip) = divide(options);
        let (from_us, to_us) = times_us.iter().fold((f64::MAX, f64::MIN), |(from, to), at| (from.min(*at), to.max(*at)));
        let busy_us = busy_us.max(1_000.0);
        let has_gap = to_us - from_us > 2.0 * busy_us;
        let padding_us = PADDING * if has_gap { 1.6 * busy_us } else { busy_us.max(to_us - from_us) };
        let linear = TimeAxis::new(columns.plot, (from_us - padding_us, to_us + padding_us));
        let padded = times_us.iter().flat_map(|at| [at - padding_us / 2.0, at + padding_us / 2.0]).map(|at| at as u64);
        let asked = options.span.map(|span| (span.0.min(from_us), span.1.max(to_us)));
        let needed = asked.unwrap_or((from_us, to_us));
        let axis = match fixed.filter(|span| span.0 <= needed.0 && needed.1 <= span.1).or(asked) {
            Some(span) => TimeAxis::new(columns.plot, span),
            None if has_gap => linear.compressed_by(padded, f64::INFINITY),
            None => linear,
        };
        let foot_height = match strip {
            _ if columns.plot.height < LANES_FROM => columns.plot.height,
            Some(_) => (columns.plot.height * 0.27).clamp(44.0, 96.0),
            None => 156.0,
        };
        let (body, foot) = columns.plot.split_top(columns.plot.height - foot_height);
        let size = if columns.is_narrow || body.height < 280.0 { 12.0 } else { 14.0 };
        let mut picture =
            Picture { moment, sheet: Sheet::new(options), columns, axis, body, foot, strip, size, faults: Vec::new() };
        picture.draw_axis();
        picture
    }

    fn draw_axis(&mut self) {
        let (plot, text) = (self.columns.plot, self.moment.word("true-time"));
        let (label, at) = if self.columns.is_narrow {
            (Label::new(text, 12.0, Role::Ink).bold(), Point::new(plot.left, plot.bottom() + 13.0))
        } else {
            (Label::new(text, 17.0, Role::Ink).bold().within(plot.left - 40.0), Point::new(14.0, plot.bottom() + 8.0))
        };
        self.sheet.label(&label, &[(at, Anchor::Start)]);
        self.axis.draw(&mut self.sheet, self.moment.lang());
        // The cursor is dotted, so that it does not look like the stem of a card.
        let now_us = self.moment.now_us as f64;
        if self.axis.shows(now_us) {
            let cursor = Shape::line(self.at(now_us, plot.top), self.at(now_us, plot.bottom()));
            self.sheet.push(cursor.stroked(Role::Muted, 1.5, Dash::Dotted));
        }
    }

    pub(super) fn has_lanes(&self) -> bool {
        self.body.height > 0.0
    }

    /// The rows of an upper server, of the middle lane and of a lower server.
    pub(super) fn sides(&self) -> ([Side; 2], Area) {
        let (outer, gap, middle) = if self.size > 12.0 { (0.7, 1.3, 0.75) } else { (0.9, 0.8, 0.9) };
        let rows = Columns { plot: self.body, ..self.columns }.lanes(&[outer, 1.0, gap, middle, gap, 1.0, outer]);
        let thinner =
            |row: Area| Area::around(row.middle(), row.width / 2.0, (row.height * 0.42).clamp(7.0, 14.0).min(row.height / 2.0));
        let upper = Side { lane: rows[1], outer: thinner(rows[0]), edge: rows[1].bottom() };
        let lower = Side { lane: rows[5], outer: thinner(rows[6]), edge: rows[5].top };
        ([upper, lower], rows[3])
    }

    /// Equal lanes for these servers, in the order of their numbers.
    pub(super) fn stack(&self, mut servers: Vec<NodeId>) -> Vec<(NodeId, Area)> {
        sorted::sort_by_key(&mut servers, |node| node.0);
        let lanes = Columns { plot: self.body, ..self.columns }.lanes(&vec![1.0; servers.len()]);
        servers.into_iter().zip(lanes).collect()
    }

    pub(super) fn at(&self, at_us: f64, y: f64) -> Point {
        Point::new(self.axis.x(at_us), y)
    }

    /// Draws the line of a node's lane, with its pauses and crashes, and below it the periods in which it is cut off.
    pub(super) fn lane(&mut self, node: NodeId, lane: Area) {
        if !self.has_lanes() {
            return;
        }
        self.sheet.lane_line(lane);
        for outage in self.moment.past.outages().iter().filter(|outage| outage.node == node) {
            let period = (outage.from_us as f64, outage.to_us.unwrap_or(self.moment.now_us) as f64);
            let Some(area) = self.axis.bar(period, lane.middle().y, lane.height.min(22.0)) else { continue };
            self.sheet.fault_band(area, outage.to_us);
            let status = if outage.is_pause { NodeStatus::Paused } else { NodeStatus::Crashed };
            self.faults.push((area, words::status(self.moment.lang(), status).to_owned()));
        }
        for partition in self.moment.partitions.iter().filter(|partition| partition.apart.contains(&node)) {
            let Some(area) = self.axis.bar((partition.from_us as f64, partition.until_us as f64), lane.bottom(), 7.0) else {
                continue;
            };
            self.sheet.crack(area);
            self.faults.push((area, partition.text.clone()));
        }
    }

    /// Writes a server's name with its skew, or with its status if it does not run.
    pub(super) fn name_server(&mut self, node: NodeId, lane: Area) {
        let moment = self.moment;
        let (name, skew_us) = (moment.name(node), moment.skew_us(node));
        let about = moment.state(node);
        let brief = match skew_us {
            _ if !moment.is_running(node) => about.clone(),
            0 => String::new(),
            _ => words::render::signed_duration(moment.lang(), skew_us),
        };
        let fits = Text::width_of(&about, 13.0) <= self.columns.plot.left - 20.0;
        self.name(lane, [&name, if fits { &about } else { &brief }, format!("{name} {brief}").trim_end()]);
        let area = Area { left: 0.0, width: self.columns.plot.left.max(48.0), ..lane };
        self.sheet.describe(area, || Selectable::Node(node).id(), || format!("{name}: {about}."));
    }

    /// Writes a lane's name and a second line beside the plot or, on a narrow stage, the short form at a free end of the lane.
    pub(super) fn name(&mut self, lane: Area, [name, about, short]: [&str; 3]) {
        if !self.columns.is_narrow {
            let (height, texts) =
                if self.body.height < 170.0 { (17.0, (short, "")) } else { (lane.height.max(46.0), (name, about)) };
            return self.columns.name(&mut self.sheet, Area::around(lane.middle(), 0.0, height / 2.0), texts, Role::Ink);
        }
        let label = Label::new(short, 12.0, Role::Ink).bold();
        let ends = |y: f64| [lane.left + label.width() / 2.0, lane.right() - label.width() / 2.0].map(|x| Point::new(x, y));
        self.sheet.label_clear(&label, [lane.middle().y, lane.top - 8.0, lane.bottom() + 8.0].map(ends).as_flattened());
    }

    /// Draws a period as a bar in a row. The first of `texts` that fits stands inside it; otherwise the last one stands beside it.
    pub(super) fn bar(&mut self, period_us: (f64, f64), row: Area, style: Fill, texts: &[&str]) -> Option<Area> {
        let period_us = (period_us.0.min(period_us.1), period_us.0.max(period_us.1));
        let area = self.axis.bar(period_us, row.middle().y, row.height)?;
        if !self.sheet.span(area, style, texts)
            && let Some(text) = texts.last()
        {
            let role = if let Fill::Solid(role) = style { role } else { style.ink() };
            self.beside(area, &Label::new(*text, self.size, role).bold());
        }
        Some(area)
    }

    /// Writes a label right or left of an area.
    pub(super) fn beside(&mut self, area: Area, label: &Label) {
        let y = area.middle().y;
        let places = [(Point::new(area.right() + 8.0, y), Anchor::Start), (Point::new(area.left - 8.0, y), Anchor::End)];
        self.sheet.label(label, &places);
    }

    /// Marks a clock reading with a thick stroke across a row.
    pub(super) fn tick(&mut self, at_us: f64, row: Area, role: Role) {
        let area = Area::around(self.at(at_us, row.middle().y), 2.5, row.height / 2.0 + 2.0);
        self.sheet.panel(area, Fill::Solid(role));
    }

    /// Marks a true time with a dot.
    pub(super) fn dot(&mut self, at: Point, role: Role) {
        self.sheet.push(Shape::circle(at, self.size * 0.42).filled(role).outlined(Role::Paper, 1.5));
    }

    /// Draws a message between two heights, as far as it has come. Returns its ends if it was delivered.
    pub(super) fn message(&mut self, flight: &Flight, (from_y, to_y): (f64, f64), role: Role, head: Head) -> Option<[Point; 2]> {
        let (from, to) = (self.at(flight.sent_us as f64, from_y), self.at(flight.end_us as f64, to_y));
        self.sheet.room.arrows.push((from, to));
        match flight.fate {
            Fate::Delivered(_) => {
                self.sheet.arrow(from, to.along(to.direction(from), 4.0), role, 2.0, head);
                return Some([from, to]);
            }
            Fate::Lost(_) => drop(self.sheet.lost(from, to, role, 2.0)),
            Fate::InFlight => {
                let (now_us, length_us) = (self.moment.now_us, flight.end_us.saturating_sub(flight.sent_us).max(1));
                let part = (now_us.saturating_sub(flight.sent_us) as f64 / length_us as f64).min(0.9);
                self.sheet.arrow(from, self.at(now_us as f64, from.towards(to, part).y), role, 2.0, head);
            }
        }
        None
    }

    /// Writes a label beside an arrow: it ends at the arrow with [`Anchor::End`], and starts there with [`Anchor::Start`].
    pub(super) fn along(&mut self, [from, to]: [Point; 2], text: &str, role: Role, anchor: Anchor) {
        let slope = (to.x - from.x).abs() / (to.y - from.y).abs().max(1.0);
        let away = (8.0 + slope * self.size * 0.7) * if anchor == Anchor::End { -1.0 } else { 1.0 };
        self.sheet.label(&Label::new(text, self.size, role), &[(from.towards(to, 0.5).by(away, 0.0), anchor)]);
    }

    /// Says in a free corner that only some of the commits or servers are shown, if so.
    pub(super) fn note_folded(&mut self, key: &str, shown: usize, all: u64) {
        if (shown as u64) < all {
            let text = self.moment.say(key, &[("n", &shown.to_string()), ("all", &all.to_string())]);
            let (left, right) = (if self.columns.is_narrow { self.body.left } else { 14.0 }, self.body.right());
            let ends = |y: f64| [(Point::new(left, y), Anchor::Start), (Point::new(right, y), Anchor::End)];
            let places = [self.body.top + 4.0, self.body.bottom() - 4.0].map(ends);
            self.sheet.label(&Label::new(text, 12.0, Role::Muted), places.as_flattened());
        }
    }

    pub(super) fn finish(mut self, figure: &Figure) -> Scene {
        for (area, text) in &self.faults {
            let away = area.height.max(12.0);
            let places = [0.0, -away, away].map(|dy| (area.middle().by(0.0, dy), Anchor::Middle));
            self.sheet.label(&Label::new(text, 12.0, Role::Ink), &places);
        }
        let time = words::time(self.moment.lang(), self.moment.now_us);
        self.sheet.finish(self.moment.say("label", &[("time", &time), ("figure", &figure.text())]))
    }
}
