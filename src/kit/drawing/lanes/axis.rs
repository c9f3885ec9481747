//! A horizontal time axis, which can compress one idle stretch.

use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::scale::nice_step;
use crate::scene::{Anchor, Role, Shape};
use crate::sheet::Sheet;
use netsplit_base::sorted;
use netsplit_words::{self as words, Lang};

/// The least distance between two labeled ticks, pixels.
const TICK_GAP: f64 = 72.0;
const TICK_LENGTH: f64 = 4.0;
/// The distance from the base line to the middle of a label.
const LABEL_DROP: f64 = 13.0;
/// The width of an idle stretch, as a multiple of the width of everything else.
const IDLE_SHARE: f64 = 0.6;
/// The greatest factor by which an idle stretch is compressed.
const COMPRESSION_MAX: f64 = 40.0;

/// Maps times in microseconds to x positions in a plot.
#[derive(Clone, Copy, Debug)]
pub struct TimeAxis {
    plot: Area,
    from_us: f64,
    to_us: f64,
    /// The start and end of the compressed stretch; equal if there is none.
    idle_us: (f64, f64),
    /// The scale inside the idle stretch, as a fraction of the scale outside it.
    idle_scale: f64,
}

impl TimeAxis {
    /// A linear axis across the plot.
    pub fn new(plot: Area, (from_us, to_us): (f64, f64)) -> TimeAxis {
        TimeAxis { plot, from_us, to_us: to_us.max(from_us + 1.0), idle_us: (from_us, from_us), idle_scale: 1.0 }
    }

    /// Compresses the longest stretch between two of these times, if it would take up much of the plot. The axis changes smoothly
    /// while that stretch grows, so include the cursor's time.
    pub fn compressed(self, busy_us: impl IntoIterator<Item = u64>) -> TimeAxis {
        self.compressed_by(busy_us, COMPRESSION_MAX)
    }

    /// Like [`TimeAxis::compressed`], but by at most the factor `most`.
    pub fn compressed_by(self, busy_us: impl IntoIterator<Item = u64>, most: f64) -> TimeAxis {
        let mut times: Vec<u64> = busy_us.into_iter().filter(|at_us| self.shows(*at_us as f64)).collect();
        sorted::sort_by(&mut times, Ord::cmp);
        let Some(gap) = times.windows(2).max_by_key(|gap| gap[1] - gap[0]) else { return self };
        let from_us = gap[0] as f64;
        let to_us = gap[1] as f64;
        let rest_us = self.to_us - self.from_us - (to_us - from_us);
        let idle_scale = (IDLE_SHARE * rest_us / (to_us - from_us).max(1.0)).max(1.0 / most);
        if idle_scale < 1.0 { TimeAxis { idle_us: (from_us, to_us), idle_scale, ..self } } else { self }
    }

    /// The first and last visible time.
    pub fn span(&self) -> (f64, f64) {
        (self.from_us, self.to_us)
    }

    /// The first and last time of the compressed stretch.
    pub(super) fn idle_us(&self) -> Option<(u64, u64)> {
        let (from_us, to_us) = self.idle_us;
        if from_us < to_us { Some((from_us as u64, to_us as u64)) } else { None }
    }

    pub fn shows(&self, at_us: f64) -> bool {
        (self.from_us..=self.to_us).contains(&at_us)
    }

    /// The x position of a time, clamped to the plot.
    pub fn x(&self, at_us: f64) -> f64 {
        self.plot.left + self.length(at_us.clamp(self.from_us, self.to_us)) / self.length(self.to_us) * self.plot.width
    }

    /// The visible part of a period, as a bar of this height around `y`.
    pub fn bar(&self, (from_us, to_us): (f64, f64), y: f64, height: f64) -> Option<Area> {
        let left = self.x(from_us);
        let is_visible = from_us <= to_us && from_us <= self.to_us && to_us >= self.from_us;
        is_visible.then(|| Area { left, top: y - height / 2.0, width: (self.x(to_us) - left).max(1.5), height })
    }

    /// The time from the start, with the idle stretch shortened.
    fn length(&self, at_us: f64) -> f64 {
        let idle_us = at_us.clamp(self.idle_us.0, self.idle_us.1) - self.idle_us.0;
        at_us - self.from_us - idle_us * (1.0 - self.idle_scale)
    }

    /// Draws the base line, the ticks with their labels and faint grid lines. The compressed stretch is labeled as such.
    pub fn draw(&self, sheet: &mut Sheet, lang: Lang) {
        self.draw_ticks(sheet, lang, true);
    }

    /// Like [`TimeAxis::draw`], without grid lines.
    pub(crate) fn draw_base(&self, sheet: &mut Sheet, lang: Lang) {
        self.draw_ticks(sheet, lang, false);
    }

    fn draw_ticks(&self, sheet: &mut Sheet, lang: Lang, has_grid: bool) {
        sheet.push(Shape::line(self.on_base(self.plot.left), self.on_base(self.plot.right())).outlined(Role::Line, 1.0));
        let step_us = nice_step(self.length(self.to_us) * TICK_GAP / self.plot.width);
        let (idle_from, idle_to) = self.idle_us;
        for at_us in [self.from_us, idle_from, idle_to, self.to_us] {
            sheet.mark_time(at_us, self.x(at_us), self.plot);
        }
        if idle_from < idle_to {
            self.draw_idle(sheet, lang);
        }
        let before_idle = multiples(step_us, self.from_us, idle_from).filter(|at_us| *at_us < idle_from);
        let after_idle = multiples(step_us, idle_to, self.to_us);
        for at_us in before_idle.chain(after_idle) {
            self.draw_tick(sheet, lang, at_us, has_grid);
        }
    }

    /// Draws a tick with its time below the axis and, with `has_grid`, a faint line up through the plot.
    fn draw_tick(&self, sheet: &mut Sheet, lang: Lang, at_us: f64, has_grid: bool) {
        let foot = self.on_base(self.x(at_us));
        if has_grid {
            sheet.push(Shape::line(Point::new(foot.x, self.plot.top), foot).outlined(Role::Line, 1.0).faded(0.16));
        }
        sheet.push(Shape::line(foot, foot.by(0.0, TICK_LENGTH)).outlined(Role::Line, 1.0));
        let text = if at_us == 0.0 { "0".to_owned() } else { words::exact_time(lang, at_us as u64) };
        let places = [Anchor::Middle, Anchor::End, Anchor::Start].map(|anchor| (foot.by(0.0, LABEL_DROP), anchor));
        // Only a label that might leave the stage may stand off center.
        let allowed = if self.is_near_an_end(foot.x) { &places[..] } else { &places[..1] };
        sheet.label(&Label::new(text, 12.0, Role::Muted), allowed);
    }

    fn on_base(&self, x: f64) -> Point {
        Point::new(x, self.plot.bottom())
    }

    fn is_near_an_end(&self, x: f64) -> bool {
        x - self.plot.left < TICK_GAP / 2.0 || self.plot.right() - x < TICK_GAP / 2.0
    }

    /// Marks the compressed stretch with dense ticks, and says how long it is.
    fn draw_idle(&self, sheet: &mut Sheet, lang: Lang) {
        const STEPS: u32 = 12;
        let left = self.x(self.idle_us.0);
        let right = self.x(self.idle_us.1);
        let tick = |n: u32| self.on_base(left + (right - left) * f64::from(n) / f64::from(STEPS));
        let ticks = (0..=STEPS).map(|n| (tick(n), tick(n).by(0.0, TICK_LENGTH)));
        sheet.push(Shape::hatch(ticks.collect()).outlined(Role::Line, 1.0));
        let length = words::duration(lang, (self.idle_us.1 - self.idle_us.0) as u64);
        let label = Label::new(words::format(lang, "lanes.compressed", &[("length", &length)]), 12.0, Role::Muted);
        sheet.label(&label, &[(tick(STEPS / 2).by(0.0, LABEL_DROP), Anchor::Middle)]);
    }

    /// Keeps later labels off the cursor's line.
    pub fn reserve_cursor(&self, sheet: &mut Sheet, now_us: f64) {
        if self.shows(now_us) {
            sheet.reserve(Area { left: self.x(now_us), width: 1.0, ..self.plot });
        }
    }

    /// Draws the cursor's line, if its time is visible.
    pub fn draw_cursor(&self, sheet: &mut Sheet, now_us: f64) {
        if self.shows(now_us) {
            let top = Point::new(self.x(now_us), self.plot.top);
            sheet.push(Shape::line(top, top.by(0.0, self.plot.height)).outlined(Role::Ink, 1.5));
        }
    }
}

/// The multiples of a step within a period, from time zero onward.
fn multiples(step_us: f64, from_us: f64, to_us: f64) -> impl Iterator<Item = f64> {
    let first = (from_us.max(0.0) / step_us).ceil();
    (0..).map(move |n: i32| (first + f64::from(n)) * step_us).take_while(move |at_us| *at_us <= to_us)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLOT: Area = Area { left: 100.0, top: 0.0, width: 800.0, height: 100.0 };

    #[test]
    fn a_long_idle_stretch_is_compressed_and_the_ends_stay() {
        let axis = TimeAxis::new(PLOT, (0.0, 100.0)).compressed([100, 0, 5, 95]);
        assert_eq!([0.0, 5.0, 95.0, 100.0, 200.0].map(|at| axis.x(at).round()), [100.0, 350.0, 650.0, 900.0, 900.0]);
    }

    #[test]
    fn an_evenly_busy_axis_stays_linear() {
        let axis = TimeAxis::new(PLOT, (0.0, 100.0)).compressed([0, 30, 60, 90, 100]);
        assert_eq!(axis.x(25.0), 300.0);
    }
}
