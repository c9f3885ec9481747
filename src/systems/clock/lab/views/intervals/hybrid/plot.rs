//! The two axes, the faults along the time axis, and lines that labels avoid.

use super::super::Moment;
use super::chart::{Chart, Mark, Sample};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::faults;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::scale::nice_step;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The height of a fault's row, pixels.
const FAULT_ROW: f64 = 19.0;
/// The greatest number of faults that are drawn.
const FAULTS_MAX: usize = 3;
/// The least distance between two ticks of the time axis, pixels.
const TICK_GAP: f64 = 110.0;

/// A picture under construction.
pub(super) struct Plot<'a> {
    pub(super) moment: &'a Moment<'a>,
    pub(super) chart: &'a Chart,
    pub(super) sheet: Sheet,
    /// The area of the lines.
    pub(super) area: Area,
    /// The radius of an event's disc, pixels.
    pub(super) radius: f64,
    /// The font size of labels.
    pub(super) size: f64,
    /// The readings at the bottom and at the top of the area, microseconds.
    range_us: (f64, f64),
    /// Points of the solid lines in a hue, which no callout may cover.
    protected: Vec<Point>,
}

impl<'a> Plot<'a> {
    /// Starts a picture that shows all events, the subject's clock, and each of the `named` clocks from its latest jump.
    pub(super) fn new(moment: &'a Moment<'a>, chart: &'a Chart, named: &[NodeId]) -> Plot<'a> {
        let (options, faults) = (moment.input.options, faults(moment, chart));
        let (left, radius, size) = match options.width {
            ..NARROW => (50.0, 10.0, 12.0),
            _ if options.height < 380.0 => (84.0, 13.0, 13.0),
            _ => (112.0, 18.0, 15.0),
        };
        let axis_y = options.height - 26.0;
        let (low, high) = range(chart, named);
        // Below the lines there is room for the faults, and for half a disc if an event lies that low.
        let has_low_mark = chart.marks.iter().any(|mark| (mark.event.stamp.l as f64) < low + (high - low) / 10.0);
        let foot = FAULT_ROW * faults.len() as f64 + if has_low_mark { radius + 3.0 } else { 0.0 };
        let area =
            Area { left, top: 24.0, width: (options.width - left - 14.0).max(1.0), height: (axis_y - foot - 24.0).max(1.0) };
        let mut plot =
            Plot { moment, chart, sheet: Sheet::new(options), area, radius, size, range_us: (low, high), protected: Vec::new() };
        plot.draw_axes(axis_y);
        for (row, fault) in faults.iter().enumerate() {
            plot.draw_fault(fault, axis_y - FAULT_ROW * (row as f64 + 0.5));
        }
        plot
    }

    fn x(&self, at_us: f64) -> f64 {
        let (from_us, end_us) = (self.chart.start_us, self.chart.end_us as f64);
        self.area.left + self.area.width * ((at_us - from_us) / (end_us - from_us).max(1.0)).clamp(0.0, 1.0)
    }

    /// The place of a sample, clamped to the area.
    pub(super) fn at(&self, (at_us, reading_us): Sample) -> Point {
        let (low, high) = self.range_us;
        Point::new(self.x(at_us), self.area.bottom() - self.area.height * ((reading_us - low) / (high - low)).clamp(0.0, 1.0))
    }

    /// The place of a mark's timestamp.
    pub(super) fn place(&self, mark: &Mark) -> Point {
        self.at((mark.event.at_us as f64, mark.event.stamp.l as f64))
    }

    /// The ends of the visible part of a line; `None` if there is none.
    pub(super) fn visible(&self, from: Sample, to: Sample) -> Option<(Point, Point)> {
        let (low, high) = self.range_us;
        let inside = |(at_us, reading_us): Sample| match reading_us.clamp(low, high) {
            edge if edge == reading_us => self.at((at_us, edge)),
            edge => self.at((from.0 + (to.0 - from.0) * (edge - from.1) / (to.1 - from.1), edge)),
        };
        (from != to && from.1.min(to.1) <= high && from.1.max(to.1) >= low).then(|| (inside(from), inside(to)))
    }

    /// Draws a line that labels avoid. No callout may cover a solid one.
    pub(super) fn line(&mut self, from: Sample, to: Sample, role: Role, width: f64, dash: Dash) {
        let Some((from, to)) = self.visible(from, to) else { return };
        self.sheet.push(Shape::line(from, to).stroked(role, width, dash));
        self.avoid(from, to);
        if dash == Dash::Solid {
            self.protected.extend(points(from, to));
        }
    }

    /// Draws a gray line that labels may cover.
    pub(super) fn background_line(&mut self, from: Sample, to: Sample, width: f64, dash: Dash) {
        let Some((from, to)) = self.visible(from, to) else { return };
        self.sheet.push(Shape::line(from, to).stroked(Role::Line, width, dash));
    }

    /// Has labels avoid a line where they can.
    pub(super) fn avoid(&mut self, from: Point, to: Point) {
        self.sheet.room.avoided.extend(points(from, to));
    }

    /// Keeps later labels off the solid lines, except around the place that a callout points at.
    pub(super) fn protect_lines(&mut self, pointed_at: Area) {
        let dots = self.protected.iter().map(|at| Area::around(*at, 2.0, 2.0));
        dots.filter(|dot| !dot.overlaps(pointed_at.inset(-6.0))).for_each(|dot| self.sheet.reserve(dot));
    }

    fn draw_axes(&mut self, axis_y: f64) {
        let (moment, area) = (self.moment, self.area);
        let corners = vec![area.corner(), Point::new(area.left, axis_y), Point::new(area.right(), axis_y)];
        self.sheet.push(Shape::polyline(corners).outlined(Role::Line, 1.0).faded(0.6));
        let label = |text: String| Label::new(text, 12.0, Role::Muted);
        self.sheet.label(&label(moment.word("reading")), &[(Point::new(8.0, 11.0), Anchor::Start)]);
        self.sheet.label(&label(moment.word("true-time")), &[(Point::new(area.right(), axis_y + 14.0), Anchor::End)]);
        self.sheet.mark_time(self.chart.start_us, area.left, area);
        self.sheet.mark_time(self.chart.end_us as f64, area.right(), area);
        let (from_us, end_us) = (self.chart.start_us as u64, self.chart.end_us);
        let step_us = nice_step((end_us - from_us) as f64 * TICK_GAP.min(area.width / 4.0) / area.width).max(1.0) as u64;
        for at_us in (from_us.div_ceil(step_us)..=end_us / step_us).map(|n| n * step_us) {
            let at = Point::new(self.x(at_us as f64), axis_y);
            self.sheet.push(Shape::line(at, at.by(0.0, 4.0)).outlined(Role::Line, 1.0));
            let text = if at_us == 0 { "0".to_owned() } else { words::exact_time(moment.lang(), at_us) };
            self.sheet.label(&label(text), &[(at.by(0.0, 14.0), Anchor::Middle)]);
        }
        self.sheet.reserve(Area { top: axis_y, height: 26.0, ..area });
    }

    /// Draws a fault as a strip with its name. One that has not ended reaches a little beyond the cursor.
    fn draw_fault(&mut self, &Fault { from_us, until_us, ref text, is_cut }: &Fault, y: f64) {
        let (left, overhang) = (self.x(from_us as f64), if until_us == u64::MAX { 20.0 } else { 0.0 });
        let right = self.x(until_us.min(self.chart.until_us) as f64) + overhang;
        let strip = Area { left, top: y - 7.5, width: (right - left).max(2.0), height: 15.0 };
        if until_us <= self.chart.until_us {
            self.sheet.mark_repair(until_us, strip);
        }
        if is_cut {
            self.sheet.crack(strip);
            self.sheet.name_rift(&faults::Mark::new(text.clone(), strip), 12.0);
        } else if !self.sheet.span(strip, Fill::Hatched, &[text]) {
            let places = [(Point::new(strip.right() + 5.0, y), Anchor::Start), (Point::new(left - 5.0, y), Anchor::End)];
            self.sheet.label(&Label::new(text, 12.0, Role::Ink).bold(), &places);
        }
    }
}

/// Points along a line, closer together than a label is high.
fn points(from: Point, to: Point) -> impl Iterator<Item = Point> {
    let steps = (from.distance(to) / 10.0) as u32 + 1;
    (0..=steps).map(move |n| from.towards(to, f64::from(n) / f64::from(steps)))
}

/// The least and the greatest visible reading. The range holds the subject's clock up to the end of the axis, so it rarely changes.
fn range(chart: &Chart, named: &[NodeId]) -> (f64, f64) {
    let own = chart.clock(chart.subject);
    let mut readings: Vec<f64> = own.iter().flat_map(|stretch| [stretch.from.1, stretch.to.1]).collect();
    readings.push(chart.outlook(chart.subject).to.1);
    readings.extend(named.iter().filter_map(|node| Some(chart.clock(*node).last()?.from.1)));
    readings.extend(chart.marks.iter().map(|mark| mark.event.stamp.l as f64));
    let (low, high) = readings.iter().fold((f64::MAX, f64::MIN), |(low, high), us| (low.min(*us), high.max(*us)));
    let highest_mark = chart.marks.iter().map(|mark| mark.event.stamp.l as f64).fold(low, f64::max);
    // The latest value stands above its disc.
    (low, (low + (high - low).max(1_000.0) * 1.1).max(low + (highest_mark - low) * 1.2))
}

/// A crash, a pause or a partition.
struct Fault {
    from_us: u64,
    /// `u64::MAX` if it lasts at the cursor.
    until_us: u64,
    text: String,
    is_cut: bool,
}

/// The latest visible faults.
fn faults(moment: &Moment<'_>, chart: &Chart) -> Vec<Fault> {
    let mut faults = Vec::new();
    for cut in &moment.partitions {
        faults.push(Fault { from_us: cut.from_us, until_us: cut.until_us, text: cut.text.clone(), is_cut: true });
    }
    for outage in moment.past.outages() {
        let text = moment.say(if outage.is_pause { "is-paused" } else { "is-crashed" }, &[("node", &moment.name(outage.node))]);
        let until_us = outage.to_us.unwrap_or(u64::MAX);
        faults.push(Fault { from_us: outage.from_us, until_us, text: words::render::capital(text), is_cut: false });
    }
    faults.retain(|fault| fault.from_us <= chart.end_us && fault.until_us > chart.from_us);
    sorted::sort_by_key(&mut faults, |fault| (fault.until_us, fault.from_us));
    faults.split_off(faults.len().saturating_sub(FAULTS_MAX))
}
