//! The main panel: offered load with its retries, new calls, goodput and capacity.

use super::chart::Second;
use super::faults::{self, Band};
use super::panel::{Curve, Panel, Place};
use super::readings::{Content, Reading};
use super::{GOODPUT, OFFERED, Plot};
use crate::checks::goodput::{is_failing, outage_end_us};
use netsplit_base::sorted;
use netsplit_base::time::SECOND;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scale::nice_step;
use netsplit_drawing::scene::{Dash, Role};
use netsplit_drawing::sheet::Sheet;

/// A capacity of more than this multiple of the highest rate is off the scale, which it would flatten.
const CAPACITY_RANGE: f64 = 6.0;
/// How far the busiest second of a storm may exceed its mean, as a factor.
const STORM_PEAK: f64 = 1.2;
/// The least distance at which two curves are told apart, pixels.
const APART: f64 = 8.0;
/// The most seconds of a spike, in which retries outnumber new calls. Its labels stand beside it.
const SPIKE: usize = 7;
/// The fewest seconds that a label of a stretch describes.
const STRETCH_MIN: usize = 3;

/// Maps a rate to a height.
struct Scale {
    area: Area,
    /// The rate at the top, per second.
    most: f64,
}

impl Scale {
    fn new(plot: &Plot<'_>, lane: Area) -> Scale {
        let rates = plot.seconds.iter().map(|second| second.load.attempts.max(second.calls.demand).max(second.calls.goodput));
        let peak = f64::from(rates.max().unwrap_or(0).max(4));
        let storm = plot
            .chart
            .storm
            .zip(plot.chart.capacity)
            .map(|(storm, capacity)| (storm * STORM_PEAK).min(capacity * CAPACITY_RANGE));
        let peak = peak.max(storm.unwrap_or(0.0));
        let capacity = plot.chart.capacity.filter(|capacity| *capacity <= CAPACITY_RANGE * peak);
        Scale { area: lane.split_top(plot.size(28.0).min(lane.height / 3.0)).1, most: peak.max(capacity.unwrap_or(0.0)) }
    }

    fn y(&self, rate: impl Into<f64>) -> f64 {
        self.area.bottom() - rate.into().min(self.most) / self.most * self.area.height
    }

    fn are_apart(&self, more: u32, less: u32) -> bool {
        self.y(less) - self.y(more) >= APART
    }

    fn ticks(&self) -> impl Iterator<Item = f64> {
        let step = nice_step(self.most * (24.0 / self.area.height).max(0.2));
        (0..).map(move |n| f64::from(n) * step).take_while(|rate| *rate <= self.most)
    }
}

struct Curves {
    offered: Curve,
    /// The offered load without its retries.
    first_attempts: Curve,
    demand: Curve,
    goodput: Curve,
    capacity: Curve,
}

/// Draws the panel, and returns its values at the cursor.
pub(super) fn draw(sheet: &mut Sheet, plot: &Plot<'_>, lane: Area, bands: &[Band]) -> Vec<Reading> {
    let scale = Scale::new(plot, lane);
    let curves = Curves {
        offered: plot.curve(|second| scale.y(second.load.attempts)),
        first_attempts: plot.curve(|second| scale.y(second.load.attempts - second.load.retries)),
        demand: plot.curve(|second| scale.y(second.calls.demand)),
        goodput: plot.curve(|second| scale.y(second.calls.goodput)),
        capacity: capacity_curve(plot, &scale),
    };
    scale.ticks().for_each(|rate| plot.level(sheet, scale.y(rate), if rate == 0.0 { 1.0 } else { 0.2 }));
    curves.offered.fill(sheet, &curves.first_attempts, OFFERED);
    curves.goodput.fill(sheet, &curves.goodput.level(lane.bottom()), GOODPUT);
    let mut panel = plot.panel(lane);
    let width = if plot.is_large { 3.5 } else { 2.5 };
    panel.stroke(sheet, &curves.demand, (OFFERED, 1.2, Dash::Solid));
    panel.stroke(sheet, &curves.capacity, (Role::Ink, 1.8, Dash::Dashed));
    panel.stroke(sheet, &curves.offered, (OFFERED, width, Dash::Solid));
    panel.stroke(sheet, &curves.goodput, (GOODPUT, width, Dash::Solid));

    if !plot.columns.is_narrow {
        plot.columns.name(sheet, lane, (&plot.text("plot.requests", &[]), &plot.text("plot.unit", &[])), Role::Ink);
    }
    faults::name_bands(sheet, plot, &panel, bands);
    name_offered(sheet, plot, &panel, &scale, &curves);
    name_curves(sheet, plot, &panel, &scale, &curves);
    name_successes(sheet, plot, &panel, &curves.goodput, lane.bottom());
    let ticks = scale.ticks().skip(usize::from(plot.columns.is_narrow));
    ticks.for_each(|rate| plot.tick(sheet, &panel, scale.y(rate), plot.count(rate as u32)));
    readings(plot, &scale)
}

/// The capacity up to the cursor, with a step at both ends of each fault. Empty if it is unknown or off the scale.
fn capacity_curve(plot: &Plot<'_>, scale: &Scale) -> Curve {
    let chart = plot.chart;
    if chart.capacity.is_none_or(|capacity| capacity > scale.most) {
        return Curve::default();
    }
    let now_us = chart.now_us as u64;
    let ends = chart.faults.iter().flat_map(|fault| [fault.from_us, fault.to_us.min(now_us)]);
    let mut times: Vec<u64> = ends.chain([0, now_us]).collect();
    sorted::sort(&mut times);
    let (from_us, to_us) = plot.axis.span();
    let periods =
        times.windows(2).map(|ends| [ends[0] as f64, ends[1] as f64]).filter(|[from, to]| *to > from_us && *from < to_us);
    let level =
        |ends: [f64; 2]| ends.map(|at_us| Point::new(plot.axis.x(at_us), scale.y(chart.capacity_at(ends[0]).unwrap_or(0.0))));
    Curve(periods.flat_map(level).collect())
}

/// Names the offered load, its longest area of retries, and the time in which the retry budget prevents more.
fn name_offered(sheet: &mut Sheet, plot: &Plot<'_>, panel: &Panel, scale: &Scale, curves: &Curves) {
    let retrying = plot.longest(|second| scale.are_apart(second.load.retries, 0));
    let is_spike =
        |stretch: &&[Second]| stretch.len() <= SPIKE && stretch.iter().any(|each| each.load.retries > each.calls.demand);
    let spike = retrying.filter(is_spike).and_then(|stretch| curves.offered.peak(plot.range(stretch)));
    let name = plot.label("plot.offered", 18.0, OFFERED).bold();
    if !spike.is_some_and(|peak| panel.label_beside(sheet, &name, peak.by(0.0, name.height()))) {
        let overloaded = plot.longest(|second| scale.are_apart(second.load.attempts, second.calls.goodput));
        let mut ranges = overloaded.map(|stretch| plot.range(stretch)).into_iter().chain([plot.past()]);
        ranges.any(|range| panel.label(sheet, std::slice::from_ref(&name), &[Place::Above(&curves.offered)], range));
    }
    if let Some(stretch) = retrying {
        let labels = retry_labels(plot, stretch);
        let places = [&curves.first_attempts, &curves.capacity].map(|lower| Place::Between(&curves.offered, lower));
        if let (false, Some(peak)) = (panel.label(sheet, &labels, &places, plot.range(stretch)), spike) {
            panel.label_beside(sheet, &labels[2], peak.by(0.0, 2.2 * name.height()));
        }
    }
    if let Some(stretch) = plot.longest(|second| second.load.out_of_budget > second.load.retries) {
        let labels = ["plot.budget.long", "plot.budget"].map(|key| plot.label(key, 15.0, OFFERED));
        panel.label(sheet, &labels, &[Place::Below(&curves.offered)], plot.range(stretch));
    }
}

/// The labels of an area of retries, the largest first. The first two give the retries' share of the attempts.
fn retry_labels(plot: &Plot<'_>, stretch: &[Second]) -> [Label; 3] {
    let sum = |of: fn(&Second) -> u32| stretch.iter().map(|second| f64::from(of(second))).sum::<f64>();
    let percent = (100.0 * sum(|second| second.load.retries) / sum(|second| second.load.attempts)).round() as u32;
    let share = plot.text("plot.retries.share", &[("percent", &percent.to_string())]);
    let key = if plot.chart.config.hedge.exists() { "plot.hedges" } else { "plot.retries" };
    let [large, small] = [26.0, 15.0].map(|size| plot.label(key, size, OFFERED).bold());
    let with_share = |label: &Label| label.clone().line(&share, plot.size(15.0), Role::Ink);
    [with_share(&large), with_share(&small), small]
}

/// Names the other curves, if possible where each runs apart from the rest.
fn name_curves(sheet: &mut Sheet, plot: &Plot<'_>, panel: &Panel, scale: &Scale, curves: &Curves) {
    let apart = |is_apart: &dyn Fn(&Second) -> bool| {
        plot.longest(is_apart).filter(|stretch| stretch.len() >= STRETCH_MIN).map(|stretch| plot.range(stretch))
    };
    let mut name = |labels: &[Label], places: &[Place<'_>], ranges: &[Option<(f64, f64)>]| {
        ranges.iter().flatten().any(|range| panel.label(sheet, labels, places, *range));
    };
    let anywhere = Some(plot.past());
    let failing = apart(&|second| second.calls.goodput * 10 < second.calls.demand);
    let goodput = ["plot.goodput.long", "plot.goodput"].map(|key| plot.label(key, 16.0, GOODPUT).bold());
    name(&goodput, &[Place::Below(&curves.goodput), Place::Above(&curves.goodput)], &[failing, anywhere]);

    let capacity = [plot.label("plot.capacity", 16.0, Role::Ink).bold()];
    let (left, right) = plot.past();
    let first_quarter = Some((left, left + (right - left) / 4.0));
    name(&capacity, &[Place::Above(&curves.capacity), Place::Below(&curves.capacity)], &[first_quarter, anywhere]);

    let alone = apart(&|Second { calls, load }| {
        scale.are_apart(calls.demand, calls.goodput)
            && scale.are_apart(calls.demand.max(load.attempts), calls.demand.min(load.attempts))
    });
    name(&[plot.label("plot.demand", 14.0, OFFERED)], &[Place::Below(&curves.demand), Place::Above(&curves.demand)], &[alone]);
}

/// The longest time in view, of two seconds or more, in which most calls failed.
fn longest_failure<'a>(plot: &Plot<'a>) -> Option<&'a [Second]> {
    plot.longest(|second| is_failing(second.calls.demand, second.calls.goodput)).filter(|stretch| stretch.len() > 1)
}

/// Says where most calls succeed, if there is also a time when they do not.
fn name_successes(sheet: &mut Sheet, plot: &Plot<'_>, panel: &Panel, goodput: &Curve, bottom: f64) {
    let Some(failure) = longest_failure(plot) else { return };
    let floor = goodput.level(bottom);
    for stretch in plot.stretches(Second::is_good).filter(|stretch| stretch.len() >= STRETCH_MIN) {
        let key = if stretch[0].calls.n > failure[0].calls.n { "plot.succeed-again" } else { "plot.succeed" };
        panel.label(sheet, &[plot.label(key, 14.0, GOODPUT)], &[Place::Between(goodput, &floor)], plot.range(stretch));
    }
}

/// The rates of the last whole second, and the capacity and the successes at the cursor, from top to bottom.
fn readings(plot: &Plot<'_>, scale: &Scale) -> Vec<Reading> {
    let chart = plot.chart;
    let Some(Second { calls, load }) = chart.seconds.last() else { return Vec::new() };
    let offered = Content::Main(plot.count(load.attempts), plot.text("plot.offered.unit", &[]));
    let mut readings = vec![Reading { y: scale.y(load.attempts), role: OFFERED, content: offered }];
    if let Some(capacity) = chart.capacity_at(chart.now_us).filter(|capacity| *capacity <= scale.most) {
        let content = Content::Level(plot.count(capacity.round() as u32), plot.text("plot.capacity.unit", &[]));
        readings
            .insert(usize::from(capacity < f64::from(load.attempts)), Reading { y: scale.y(capacity), role: Role::Ink, content });
    }
    readings.push(Reading { y: scale.y(calls.goodput), role: GOODPUT, content: Content::Card(figure(plot, calls.goodput)) });
    let total = chart.successes.map(|n| Content::Main(plot.count(n), plot.text("plot.successes.unit", &[])));
    readings.extend(total.map(|content| Reading { y: scale.y(calls.goodput), role: GOODPUT, content }));
    let failed = (chart.failures > 0).then(|| Content::Main(plot.count(chart.failures), plot.text("plot.failures.unit", &[])));
    readings.extend(failed.map(|content| Reading { y: scale.y(calls.goodput), role: Role::Ink, content }));
    readings
}

/// The time from the end of the outage's last fault to the recovery, or else the goodput.
fn figure(plot: &Plot<'_>, goodput: u32) -> Figure {
    let (chart, title, value) = (plot.chart, plot.text("plot.goodput", &[]), plot.count(goodput));
    let counts = chart.seconds.iter().rev().map(|Second { calls, .. }| (calls.n, calls.demand, calls.goodput));
    let fault_end_us = |end_us: u64| chart.faults.iter().filter(|fault| fault.from_us < end_us).map(|fault| fault.to_us).max();
    let end_us = outage_end_us(counts).filter(|_| !chart.is_stuck);
    if let Some(after_us) = end_us.and_then(|end_us| end_us.checked_sub(fault_end_us(end_us)?)) {
        let (finding, value) = (format!("{title}: {value}"), format!("{} s", after_us / SECOND));
        return Figure { title: plot.text("plot.recovered", &[]), value, finding, ..Figure::default() };
    }
    let finding = if chart.is_stuck { plot.text("plot.stuck", &[]) } else { String::new() };
    let remark = faults::since_latest(plot).unwrap_or_else(|| plot.text("plot.goodput.unit", &[]));
    Figure { title, value, finding, remark, is_violated: chart.is_stuck, ..Figure::default() }
}
