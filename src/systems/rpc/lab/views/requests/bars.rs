//! Stacked bars that count events per time slice.

use super::stage::Stage;
use super::tally::Tally;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::TimeAxis;
use netsplit_drawing::scale::nice_step;
use netsplit_drawing::scene::{Anchor, Role, Shape};

/// The least width of a time slice, pixels.
const SLICE: f64 = 7.0;
/// The width of a bar without neighbors, pixels.
const BAR_MAX: f64 = 44.0;
/// The room above the highest bar for its label, pixels.
const HEADROOM: f64 = 30.0;
/// The least number of simultaneous attempts to which the slices are aligned.
const BURST: usize = 10;

/// One part of each bar in a lane.
pub(super) struct Series {
    pub(super) role: Role,
    /// False for a pale part: calls or attempts that came to nothing.
    pub(super) is_solid: bool,
}

/// The events of one time slice.
pub(super) struct Bar {
    pub(super) first_us: u64,
    pub(super) last_us: u64,
    /// By series.
    pub(super) counts: [usize; 4],
    pub(super) area: Area,
}

impl Bar {
    pub(super) fn total(&self) -> usize {
        self.counts.iter().sum()
    }

    /// The area of this many events, above `below` others.
    pub(super) fn part(&self, below: usize, count: usize) -> Area {
        let unit = self.area.height / self.total() as f64;
        Area { top: self.area.bottom() - (below + count) as f64 * unit, height: count as f64 * unit, ..self.area }
    }
}

/// The time axis and its slices.
pub(super) struct Slices {
    pub(super) axis: TimeAxis,
    pub(super) length_us: u64,
    /// The time from the start of the first slice to the start of the run.
    shift_us: u64,
}

impl Slices {
    /// Divides an axis of this width in pixels.
    pub(super) fn new(axis: TimeAxis, width: f64, tally: &Tally) -> Slices {
        let (from_us, to_us) = axis.span();
        let length_us = nice_step((to_us - from_us) * SLICE / width) as u64;
        // The first burst ends its slice, so that its bar holds none of the retries that follow.
        let burst = tally.attempts.windows(BURST).find(|attempts| attempts[0].at_us == attempts[BURST - 1].at_us);
        Slices { axis, length_us, shift_us: burst.map_or(0, |burst| length_us - 1 - burst[0].at_us % length_us) }
    }

    /// The number of the slice that holds a time.
    pub(super) fn of(&self, at_us: u64) -> u64 {
        at_us.saturating_add(self.shift_us) / self.length_us
    }

    pub(super) fn start_us(&self, slice: u64) -> u64 {
        (slice * self.length_us).saturating_sub(self.shift_us)
    }

    /// A lane's second line, which names the length of a slice.
    pub(super) fn about(&self, stage: &Stage<'_>, key: &str) -> String {
        let length = stage.duration(self.length_us);
        stage.say(key, &[("length", &length)])
    }

    /// Folds events, each a time and a series, oldest first. The bars have no height yet.
    pub(super) fn bars(&self, events: impl Iterator<Item = (u64, usize)>, lane: Area) -> Vec<Bar> {
        let mut bars: Vec<Bar> = Vec::new();
        for (at_us, series) in events {
            if bars.last().is_none_or(|bar| self.of(bar.first_us) != self.of(at_us)) {
                bars.push(Bar { first_us: at_us, last_us: at_us, counts: [0; 4], area: lane });
            }
            let Some(bar) = bars.last_mut() else { continue };
            bar.last_us = at_us;
            bar.counts[series] += 1;
        }
        let lefts: Vec<f64> = bars.iter().map(|bar| self.axis.x(self.start_us(self.of(bar.first_us)) as f64)).collect();
        let (from_us, to_us) = self.axis.span();
        let slice = (self.axis.x(to_us) - self.axis.x(from_us)) * self.length_us as f64 / (to_us - from_us);
        // All bars of a lane are equally wide, so that their areas compare. A few distant ones are wider than their slice.
        let nearest = lefts.windows(2).map(|pair| pair[1] - pair[0]).fold(f64::INFINITY, f64::min);
        let width = (nearest / 2.0).min(BAR_MAX.min(lane.width / 14.0)).max(slice - 1.5).max(1.0);
        for (bar, left) in bars.iter_mut().zip(lefts) {
            bar.area = Area { left: left.min(lane.right() - width), width, ..lane };
        }
        bars
    }
}

/// Gives the bars their heights and draws them. `top` is the number that fills the lane.
pub(super) fn draw_bars(stage: &mut Stage<'_>, bars: &mut [Bar], series: &[Series], top: usize) {
    for bar in bars {
        let height = bar.total() as f64 * unit(bar.area, top);
        bar.area = Area { top: bar.area.bottom() - height, height, ..bar.area };
        let mut below = 0;
        for (series, count) in series.iter().zip(bar.counts).filter(|(_, count)| *count > 0) {
            let part = bar.part(below, count);
            let rect = Shape::rect(part.corner(), part.width, part.height, 0.0);
            if series.is_solid {
                stage.sheet.push(rect.filled(series.role));
            } else {
                stage.sheet.push(rect.clone().filled(series.role).faded(0.22));
                stage.sheet.push(rect.outlined(series.role, 1.0));
            }
            below += count;
        }
        stage.sheet.reserve(bar.area);
    }
}

/// The height of one event, pixels.
pub(super) fn unit(lane: Area, top: usize) -> f64 {
    (lane.height - HEADROOM).max(lane.height * 0.5) / top.max(1) as f64
}

pub(super) fn draw_floor(stage: &mut Stage<'_>, lane: Area) {
    let left = Point::new(lane.left, lane.bottom());
    stage.sheet.push(Shape::line(left, left.by(lane.width, 0.0)).outlined(Role::Line, 1.0));
}

/// Writes a text beside a part of a bar, or else above the bar.
pub(super) fn label_part(stage: &mut Stage<'_>, bar: &Bar, part: Area, label: &Label) -> bool {
    let y = part.middle().y.min(bar.area.bottom() - label.height() / 2.0 - 1.0);
    let above = Point::new(part.middle().x, bar.area.top - label.height() / 2.0 - 2.0);
    let beside = [(Point::new(part.right() + 5.0, y), Anchor::Start), (Point::new(part.left - 5.0, y), Anchor::End)];
    stage
        .label_in_lanes(label, &[beside[0], beside[1], (above, Anchor::Middle), (Point::new(part.right(), above.y), Anchor::End)])
}
