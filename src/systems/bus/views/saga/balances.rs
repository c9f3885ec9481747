//! The stock and the money of all orders over time, and the period in which the followed order is half done.

use super::facts::{PAYMENT, STOCK, Saga, Work};
use super::layout::Layout;
use super::steps;
use crate::base::sorted;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::marks::Head;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::systems::bus::core::jobs::Step;
use crate::systems::bus::journal::sagas::Totals;
use crate::systems::bus::views::canvas::{Canvas, HUE, anchored};
use crate::systems::bus::views::frame::Frame;

/// The number of moments at which a curve is read, besides those of the followed order's tasks.
const SAMPLES: u64 = 200;

/// One participant's balance over time.
struct Lane {
    step: usize,
    area: Area,
    role: Role,
    /// The font size of its figures.
    size: f64,
    /// Each value with the x at which it begins.
    levels: Vec<(f64, i64)>,
    /// The lowest and the highest value on its scale.
    range: (i64, i64),
    /// The values at the cursor, and when the order was placed.
    now: i64,
    before: Option<i64>,
}

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga) {
    let (frame, plot) = (canvas.frame, layout.figure.union(layout.money));
    let lanes = [STOCK, PAYMENT].map(|step| Lane::new(frame, layout, saga, step));
    let erased_us = frame.checks.journal().erased_us(&saga.progress);
    let period =
        |&(from_us, to_us): &(u64, Option<u64>)| (from_us as f64, to_us.or(erased_us).map_or(frame.input.now_us, |us| us as f64));
    let periods: Vec<_> = saga.progress.half_done_us.iter().map(period).collect();
    for band in periods.iter().filter_map(|period| layout.axis.bar(*period, plot.middle().y, plot.height)) {
        canvas.sheet.push(Shape::rect(band.corner(), band.width, band.height, 0.0).filled(Role::Raised));
        canvas.sheet.hatch(band);
    }
    layout.axis.draw(&mut canvas.sheet, frame.lang());
    layout.axis.draw_cursor(&mut canvas.sheet, frame.input.now_us);
    lanes.iter().for_each(|lane| lane.draw_curve(canvas, layout, saga));
    periods.last().into_iter().for_each(|period| draw_figure(canvas, layout, *period));
    lanes.iter().for_each(|lane| lane.write_sides(canvas, layout));
    explain_dip(canvas, layout, saga, &lanes[STOCK]);
    mark_declined(canvas, layout, saga, &lanes[PAYMENT]);
    lanes.iter().for_each(|lane| lane.write_levels(canvas));
}

impl Lane {
    fn new(frame: &Frame<'_>, layout: &Layout, saga: &Saga, step: usize) -> Lane {
        let (journal, stock) = (frame.checks.journal(), i64::from(frame.config(saga.participants[STOCK]).stock));
        let value = |totals: Totals| if step == STOCK { stock - totals.taken } else { totals.charged };
        let (from_us, to_us) = (layout.axis.span().0 as u64, layout.axis.span().1 as u64);
        let even = (0..=SAMPLES).map(|n| from_us + (to_us - from_us) * n / SAMPLES);
        let mut times: Vec<u64> = even.chain(saga.tasks.iter().filter_map(|task| task.at_us)).collect();
        sorted::sort(&mut times);
        let totals = times.into_iter().map(|at_us| journal.totals_at(at_us));
        let mut levels: Vec<_> = totals.map(|totals| (layout.x(totals.at_us), value(totals))).collect();
        levels.dedup_by_key(|(_, value)| *value);
        // Stock usually falls and money rises, so a flat curve leaves room for that.
        let next = if step == STOCK && levels[0].1 > 0 { -1 } else { 1 };
        let values = levels.iter().map(|(_, value)| *value).chain((levels.len() == 1).then_some(levels[0].1 + next));
        let range = values.fold((i64::MAX, i64::MIN), |(low, high), value| (low.min(value), high.max(value)));
        let (now, before) = (value(journal.totals_at(u64::MAX)), saga.placed_us.map(|at_us| value(journal.totals_at(at_us))));
        let (area, role) = if step == STOCK { (layout.stock, HUE) } else { (layout.money, Role::Ink) };
        Lane { step, area, role, size: (layout.stock.height * 0.19).floor().clamp(12.0, 20.0), levels, range, now, before }
    }

    /// The height of a value. The figures of the stock stand below its curve, and those of the money above.
    fn y(&self, value: i64) -> f64 {
        let (figures, (low, high)) = (self.size * 1.25 + 2.0, self.range);
        let (above, below) = if self.step == STOCK { (3.0, figures) } else { (figures, self.area.height * 0.14) };
        self.area.top + above + (self.area.height - above - below) * (high - value) as f64 / (high - low) as f64
    }

    fn text(&self, frame: &Frame<'_>, value: i64) -> String {
        let sign = if value < 0 { "−" } else { "" };
        if self.step == STOCK { value.to_string() } else { format!("{sign}{}", frame.counted("dollars", value.abs())) }
    }

    /// The left end, the right end and the value of each level, of which the last ends at this x.
    fn stretches(&self, end: f64) -> impl Iterator<Item = (f64, f64, i64)> {
        let ends = self.levels.iter().skip(1).map(|(x, _)| *x).chain([end]);
        self.levels.iter().zip(ends).map(|(&(left, value), right)| (left, right, value))
    }

    /// Draws the curve, and a line down to it from each task that has changed it.
    fn draw_curve(&self, canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga) {
        let (sheet, end) = (&mut canvas.sheet, layout.axis.x(canvas.frame.input.now_us));
        let ends = |(left, right, value)| [left, right].map(|x| Point::new(x, self.y(value)));
        let points: Vec<Point> = self.stretches(end).flat_map(ends).collect();
        if self.step == STOCK {
            let floor = [end, self.area.left].map(|x| Point::new(x, self.y(0).min(self.area.bottom())));
            sheet.push(Shape::polygon([&points[..], &floor].concat()).filled(HUE).faded(0.14));
        }
        sheet.push(Shape::circle(points[points.len() - 1], 4.5).filled(self.role));
        sheet.push(Shape::polyline(points.clone()).outlined(self.role, 3.0));
        for task in saga.tasks.iter().filter(|task| [Work::Step(self.step), Work::Compensation(self.step)].contains(&task.work)) {
            let is_its_edge =
                |edge: &&[Point]| edge.iter().all(|end| Some(end.x) == task.effect_us().map(|at_us| layout.x(at_us)));
            let Some(&[from, to]) = points.windows(2).find(is_its_edge) else { continue };
            sheet.push(Shape::line(Point::new(from.x, layout.figure.top), from).outlined(steps::color(task), 2.0));
            sheet.push(Shape::line(from, to).outlined(steps::color(task), 4.0));
            sheet.reserve(Area { left: from.x, width: 1.0, ..layout.stock.union(self.area) });
        }
    }

    fn write_levels(&self, canvas: &mut Canvas<'_>) {
        for (left, right, value) in self.stretches(self.area.right()) {
            let label = Label::new(self.text(canvas.frame, value), self.size, self.role).bold();
            let y = self.y(value) + (label.height() / 2.0 + 2.0) * if self.step == STOCK { 1.0 } else { -1.0 };
            if label.width() + 8.0 <= right - left {
                canvas.sheet.label(&label, &[(Point::new(left + 6.0, y), Anchor::Start)]);
            }
        }
    }

    /// Writes the lane's name on the left, and its present value on the right.
    fn write_sides(&self, canvas: &mut Canvas<'_>, layout: &Layout) {
        let (frame, (left, right)) = (canvas.frame, layout.sides(self.area));
        let id = if self.step == STOCK { "stock" } else { "money" };
        let (name, unit) = (frame.word(&format!("saga.{id}")), frame.word(&format!("saga.{id}.unit")));
        let (value, when) =
            (self.text(frame, self.now), if self.before == Some(self.now) { "saga.as-before" } else { "saga.now" });
        let remarks = if layout.is_wide { [unit.clone(), frame.word(when)] } else { Default::default() };
        canvas.sheet.caption(left, Label::new(&name, self.size.min(17.0), Role::Ink).bold(), &remarks[0]);
        canvas.sheet.caption(right, Label::new(&value, (self.size * 1.5).floor(), self.role).bold(), &remarks[1]);
        canvas.sheet.describe(self.area, || id.to_owned(), || format!("{name}, {unit}: {value}"));
    }
}

/// Draws the length of a half-done period, between arrows to its ends.
fn draw_figure(canvas: &mut Canvas<'_>, layout: &Layout, (from_us, to_us): (f64, f64)) {
    let (frame, sheet, fill) = (canvas.frame, &mut canvas.sheet, Fill::Solid(Role::Ink));
    let (height, length) = ((layout.figure.height * 0.84).clamp(18.0, 64.0), frame.duration((to_us - from_us) as u64));
    let value = Label::new(&length, (height * 0.68).floor(), fill.ink()).bold();
    let lines = ["saga.half-done", "saga.visible"].map(|key| frame.word(key));
    let (size, meaning) = ((height * 0.28).floor(), lines.join(" "));
    let stacked = lines.iter().fold(Label::default(), |label, line| label.line(line, size, fill.ink()).bold());
    let words = if stacked.height() < height { stacked } else { Label::new(&meaning, size, fill.ink()) };
    let [start, end] = [from_us, to_us].map(|at_us| Point::new(layout.axis.x(at_us), layout.figure.middle().y));
    let gap = height * 0.26;
    let area = Area::around(start.towards(end, 0.5), (value.width() + words.width() + 3.0 * gap) / 2.0, height / 2.0);
    let area = Area { left: area.left + layout.figure.pull(area).x, ..area };
    for tip in [start, end] {
        sheet.arrow(area.nearest(tip), tip, Role::Ink, 1.5, Head::Filled);
    }
    sheet.panel(area, fill);
    sheet.reserve(area);
    sheet.write(&value, anchored(area, Anchor::Start).by(gap, 0.0), Anchor::Start);
    sheet.write(&words, anchored(area, Anchor::Start).by(value.width() + 2.0 * gap, 0.0), Anchor::Start);
    sheet.describe(area, || "figure".to_owned(), || format!("{length} {meaning}"));
}

/// Explains the dip in the stock, if the followed order's reservation alone makes it.
fn explain_dip(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga, lane: &Lane) {
    let (frame, (low, high)) = (canvas.frame, lane.range);
    let reserved = saga.time_of(STOCK, Step::Done).filter(|_| high - low == 1).map(|at_us| (layout.x(at_us), low));
    let mut stretches = lane.stretches(layout.axis.x(frame.input.now_us));
    let Some((left, right, _)) = stretches.find(|&(left, _, value)| Some((left, value)) == reserved) else { return };
    let dip = Area { left, top: lane.y(high), width: right - left, height: lane.y(low) - lane.y(high) };
    canvas.sheet.push(Shape::line(dip.corner(), dip.corner().by(dip.width, 0.0)).stroked(HUE, 1.5, Dash::Dashed));
    let line = |key| Label::new(frame.word(key), lane.size.min(17.0), Role::Ink).bold().flowed(dip.width - 10.0);
    let unpaid = line("saga.one-less").line(frame.word("saga.unpaid"), lane.size.min(17.0) - 3.0, Role::Ink);
    let unpaid = saga.time_of(PAYMENT, Step::Done).is_none().then_some(unpaid);
    let mut wordings = unpaid.into_iter().chain([line("saga.one-less"), line("saga.one-less.short")]);
    wordings.find_map(|label| canvas.sheet.label_inside(dip.inset(1.0), &label, &[(dip.middle(), Anchor::Middle)]));
}

/// Marks a declined charge, which leaves no trace in the curve.
fn mark_declined(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga, lane: &Lane) {
    let frame = canvas.frame;
    let Some((at_us, trace)) = saga.time_of(PAYMENT, Step::Refused).zip(frame.traces.first()) else { return };
    let foot = Point::new(layout.x(at_us), lane.y(frame.checks.journal().totals_at(at_us).charged));
    let (at, radius) = (Point::new(foot.x, lane.area.top.midpoint(foot.y) - 1.0), lane.size * 0.6);
    canvas.sheet.push(Shape::line(at, foot).stroked(Role::Ink, 1.5, Dash::Dashed));
    canvas.sheet.sign_disc(at, radius);
    canvas.sheet.cross(at, radius * 0.4);
    let label = Label::new(frame.counted("saga.declined", trace.event.basket.total), lane.size.min(15.0), Role::Ink).bold();
    let places = [(at.by(radius + 5.0, 0.0), Anchor::Start), (at.by(-radius - 5.0, 0.0), Anchor::End)];
    canvas.sheet.label(&label, &places);
}
