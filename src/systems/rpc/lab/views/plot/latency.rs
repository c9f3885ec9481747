//! The latency panel: p50, p95 and p99 per second, and a histogram of recent calls at the cursor. Both share a logarithmic scale,
//! because tail latency is many times the median.

use super::chart::Second;
use super::panel::{Curve, Place};
use super::readings::{Content, Reading};
use super::{LATENCY, Plot};
use crate::journal::latency::CLASSES;
use crate::requests::LoadSecond;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The number of seconds that the histogram covers.
const RECENT: usize = 10;
/// The bottom of the scale, and its least top, microseconds.
const RANGE_US: (u64, u64) = (1_000, 1_000_000);
/// The percentiles from top to bottom: their index in a second, their line and their name.
const LINES: [(usize, f64, Dash, &str); 3] =
    [(2, 2.5, Dash::Solid, "plot.p99"), (1, 1.5, Dash::Dashed, "plot.p95"), (0, 1.5, Dash::Solid, "plot.p50")];

/// Maps a latency to a height.
struct Scale {
    area: Area,
    top_us: u64,
}

impl Scale {
    fn new(plot: &Plot<'_>, area: Area) -> Scale {
        let most_us = plot.seconds.iter().filter_map(|second| Some(second.calls.latency_us?[2])).fold(RANGE_US.1, u64::max);
        Scale { area, top_us: decades().find(|us| *us >= most_us).unwrap_or(u64::MAX) }
    }

    fn y(&self, us: u64) -> f64 {
        let octaves = |us: u64| log2(us.clamp(RANGE_US.0, self.top_us)) - log2(RANGE_US.0);
        self.area.bottom() - octaves(us) / octaves(self.top_us) * self.area.height
    }

    fn ticks(&self) -> impl Iterator<Item = u64> {
        decades().take_while(|us| *us <= self.top_us)
    }
}

fn decades() -> impl Iterator<Item = u64> {
    std::iter::successors(Some(RANGE_US.0), |us| us.checked_mul(10))
}

/// The binary logarithm, linear between powers of two so that every machine gives the same bits.
fn log2(n: u64) -> f64 {
    f64::from(n.ilog2()) + n as f64 / (1u64 << n.ilog2()) as f64 - 1.0
}

/// Draws the panel, and returns its values at the cursor.
pub(super) fn draw(sheet: &mut Sheet, plot: &Plot<'_>, lane: Area) -> Vec<Reading> {
    let scale = Scale::new(plot, plot.below_name(lane));
    scale.ticks().for_each(|us| plot.level(sheet, scale.y(us), if us == RANGE_US.0 { 1.0 } else { 0.2 }));
    let curve = |stretch: &[Second], index: usize| {
        let point = |at_us: f64, second: &Second| Some(Point::new(plot.axis.x(at_us), scale.y(second.calls.latency_us?[index])));
        let start = point(stretch[0].span().0, &stretch[0]);
        Curve(start.into_iter().chain(stretch.iter().filter_map(|second| point(second.span().1, second))).collect())
    };
    let has_latency = |second: &Second| second.calls.latency_us.is_some();
    let mut panel = plot.panel(lane);
    for stretch in plot.stretches(has_latency) {
        LINES.iter().for_each(|(index, width, dash, _)| panel.stroke(sheet, &curve(stretch, *index), (LATENCY, *width, *dash)));
    }

    let last_us = plot.chart.seconds.last().and_then(|second| second.calls.latency_us);
    let name = match last_us.filter(|_| plot.columns.is_narrow) {
        Some([.., p99]) => plot.text("plot.latency.short", &[("p99", &words::duration(plot.lang, p99))]),
        None => plot.text("plot.latency", &[]),
    };
    plot.name(sheet, lane, (&name, &plot.text("plot.latency.about", &[])), LATENCY);
    if let Some(stretch) = plot.longest(has_latency) {
        let (p99, p50) = (curve(stretch, 2), curve(stretch, 0));
        for (key, place) in [("plot.p99", Place::Above(&p99)), ("plot.p50", Place::Below(&p50))] {
            panel.label(sheet, &[plot.label(key, 15.0, LATENCY).bold()], &[place], plot.range(stretch));
        }
    }
    [scale.top_us]
        .into_iter()
        .chain(scale.ticks())
        .for_each(|us| plot.tick(sheet, &panel, scale.y(us), words::duration(plot.lang, us)));
    if plot.is_large && plot.chart.subjects.len() == 1 {
        draw_histogram(sheet, plot, &scale);
    }
    let reading = |us: u64, key: &str| Reading {
        y: scale.y(us),
        role: LATENCY,
        content: Content::Level(words::duration(plot.lang, us), plot.text(key, &[])),
    };
    last_us.iter().flat_map(|us| LINES.map(|(index, .., key)| reading(us[index], key))).collect()
}

/// Draws one bar per latency class behind the readings, scaled to the largest.
fn draw_histogram(sheet: &mut Sheet, plot: &Plot<'_>, scale: &Scale) {
    let recent = &plot.chart.seconds[plot.chart.seconds.len().saturating_sub(RECENT)..];
    let count = |class: usize| recent.iter().map(|second| u32::from(second.calls.spread[class])).sum::<u32>();
    let Some(most) = (0..CLASSES).map(count).max().filter(|most| *most > 0) else { return };
    let right = plot.past().1 + 20.0 + plot.columns.side.width;
    for class in (0..CLASSES).filter(|class| count(*class) > 0) {
        let (from_us, to_us) = LoadSecond::class_us(class);
        let width = (f64::from(count(class)) / f64::from(most) * plot.columns.side.width * 0.3).max(2.0);
        let height = (scale.y(from_us) - scale.y(to_us) - 1.0).max(1.0);
        sheet.push(Shape::rect(Point::new(right - width, scale.y(to_us)), width, height, 0.0).filled(LATENCY).faded(0.45));
    }
    let title = plot.text("plot.spread", &[("for", &words::duration(plot.lang, recent.len() as u64 * 1_000_000))]);
    sheet.label(&Label::new(title, 12.0, Role::Muted), &[(Point::new(right, scale.area.bottom() + 13.0), Anchor::End)]);
}

/// The sentence about the last complete second, if a call succeeded in it.
pub(super) fn sentence(plot: &Plot<'_>) -> Option<String> {
    let [p50, p95, p99] = plot.chart.seconds.last()?.calls.latency_us?.map(|us| words::duration(plot.lang, us));
    Some(plot.text("plot.latency-label", &[("p50", &p50), ("p95", &p95), ("p99", &p99)]))
}
