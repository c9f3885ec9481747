//! Paints a [`Chart`].
//!
//! `layout` divides the stage. Each other file draws one kind of thing, and `story` tells them all in words.

mod arrows;
mod backlog;
mod bands;
mod card;
mod hatches;
mod layout;
mod margins;
mod pins;
mod story;

use self::layout::Layout;
use super::TimeAxis;
use super::chart::Chart;
use crate::actors::Actors;
use crate::frame::ViewFrame;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::layout::Naming;
use crate::scene::{Role, Scene, Shape};
use crate::sheet::Sheet;
use netsplit_base::EventId;
use netsplit_contract::run::Run;
use netsplit_words as words;
use std::fmt;

/// The distance by which a lasting band or hatch passes the cursor, pixels.
const LEAD: f64 = 28.0;
/// The greatest factor by which an idle stretch is compressed.
const COMPRESSION_MAX: f64 = 200.0;

impl Chart {
    /// Paints the chart at the cursor. The scene's summary tells its contents in the order of time.
    pub fn draw(&self, actors: Actors<'_>, run: &dyn Run) -> Scene {
        let layout = Layout::new(self, actors.options);
        let axis = self.axis(layout.axis());
        let painter = Painter { chart: self, actors, layout, axis, now_us: actors.now_us as u64 };
        let mut sheet = Sheet::new(actors.options);
        painter.draw(&mut sheet, run);
        sheet.finish(if actors.options.naming == Naming::None { String::new() } else { painter.story() })
    }

    /// The stretch that the axis compresses.
    pub fn idle_us(&self) -> Option<(u64, u64)> {
        self.axis(Area::around(Point::default(), 1.0, 1.0)).idle_us()
    }

    fn axis(&self, plot: Area) -> TimeAxis {
        let (from_us, to_us) = self.span_us;
        TimeAxis::new(plot, (from_us as f64, to_us as f64)).compressed_by(self.compression_bounds(), COMPRESSION_MAX)
    }

    /// The times whose longest gap the axis may compress; empty if it must not compress any. They are the ends of the chart's
    /// preset stretch if that applies, or else the times at which something happens.
    fn compression_bounds(&self) -> Vec<u64> {
        if let Some((from_us, to_us)) = self.fixed_idle_us {
            let is_visible = self.span_us.0 <= from_us && to_us <= self.span_us.1;
            if is_visible && (self.is_axis_fixed || self.is_idle_between(from_us, to_us)) {
                return vec![from_us, to_us];
            }
        }
        if self.compresses && !self.is_axis_fixed { self.busy_times() } else { Vec::new() }
    }

    fn is_idle_between(&self, from_us: u64, to_us: u64) -> bool {
        !self.busy_times().iter().any(|&at_us| from_us < at_us && at_us < to_us)
    }

    /// The times at which something begins or ends, and the end of the span. They are unsorted. The axis may compress the idle
    /// time between them.
    fn busy_times(&self) -> Vec<u64> {
        let mut times = vec![self.span_us.1];
        for lane in &self.lanes {
            let stripes = lane.backlog.iter().flat_map(|backlog| &backlog.stripes);
            for band in lane.bands.iter().chain(stripes) {
                times.push(band.from_us);
                times.extend(band.to_us);
            }
            for pin in &lane.pins {
                times.push(pin.at_us);
                times.extend(pin.answered_us);
            }
        }
        for arrow in &self.arrows {
            times.push(arrow.from.1);
            times.push(arrow.to.1);
        }
        for hatch in &self.hatches {
            times.push(hatch.from_us);
            times.extend(hatch.to_us);
        }
        times
    }
}

/// The id of a shape that selects its message, or else of one with this name. The page reads the event after the `@`.
fn shape_id(name: fmt::Arguments<'_>, message: Option<EventId>, event: EventId) -> String {
    match (message, event.some()) {
        (Some(message), _) => words::message_id(message),
        (None, Some(event)) => format!("item:{name}@{event}"),
        (None, None) => format!("item:{name}"),
    }
}

/// Narrows a label so that a few words take two lines.
fn in_two_lines(label: Label) -> Label {
    const WIDTH_SHARE: f64 = 0.68;
    let width = label.width() * WIDTH_SHARE;
    label.flowed(width)
}

/// A chart with its places on the stage.
struct Painter<'a> {
    chart: &'a Chart,
    actors: Actors<'a>,
    layout: Layout,
    axis: TimeAxis,
    now_us: u64,
}

impl ViewFrame for Painter<'_> {
    const WORDS: &'static str = "lanes.";

    fn actors(&self) -> Actors<'_> {
        self.actors
    }
}

impl Painter<'_> {
    /// Draws all shapes, and then the labels that need a free place.
    fn draw(&self, sheet: &mut Sheet, run: &dyn Run) {
        self.draw_margins(sheet, run);

        for lane in 0..self.chart.lanes.len() {
            self.draw_bands(sheet, lane);
            self.draw_backlog(sheet, lane);
        }
        let hatches = self.draw_hatches(sheet);
        let arrows = self.draw_arrows(sheet);
        for lane in 0..self.chart.lanes.len() {
            self.draw_pins(sheet, lane);
        }
        self.label_hatches(sheet, &hatches);
        for lane in 0..self.chart.lanes.len() {
            self.label_backlog(sheet, lane);
        }
        self.label_crosses(sheet, &arrows);
        self.label_arrows(sheet, &arrows);
        for lane in 0..self.chart.lanes.len() {
            self.label_losses(sheet, lane);
        }
    }

    fn x(&self, at_us: u64) -> f64 {
        self.axis.x(at_us as f64)
    }

    fn shows(&self, at_us: u64) -> bool {
        self.axis.shows(at_us as f64)
    }

    fn shows_period(&self, from_us: u64, to_us: Option<u64>) -> bool {
        from_us <= self.chart.span_us.1 && to_us.is_none_or(|to_us| to_us > self.chart.span_us.0.max(from_us))
    }

    /// The part of a row that a period covers; `None` if it is not visible. An ongoing period, which has no `to_us`, reaches a
    /// little past the cursor and is at least `ongoing_width_min` wide, as far as the plot allows.
    fn period(&self, row: Area, from_us: u64, to_us: Option<u64>, ongoing_width_min: f64) -> Option<Area> {
        const GAP_TO_NEXT: f64 = 1.5;
        const WIDTH_MIN: f64 = 1.5;
        if !self.shows_period(from_us, to_us) {
            return None;
        }
        let left = self.x(from_us);
        let right = match to_us {
            Some(to_us) => self.x(to_us) - GAP_TO_NEXT,
            None => {
                let past_cursor = self.axis.x(self.actors.now_us) + LEAD;
                past_cursor.max(left + ongoing_width_min).min(self.layout.plot.right())
            }
        };
        Some(Area { left, width: (right - left).max(WIDTH_MIN), ..row })
    }

    /// Small words in the size that suits the stage.
    fn words(&self, text: &str, role: Role) -> Label {
        Label::new(text, self.layout.font, role)
    }

    /// Writes a label left or right of a point, whichever covers fewer arrows, or else above or below it. Returns whether it
    /// found room.
    fn label_beside(&self, sheet: &mut Sheet, label: &Label, at: Point) -> bool {
        const SIDE_GAP: f64 = 12.0;
        const VERTICAL_GAP: f64 = 8.0;
        const NUDGE: f64 = 4.0;
        let across = label.width() * 0.52 + SIDE_GAP;
        let down = label.height() / 2.0 + VERTICAL_GAP;
        let beside = [0.0, -NUDGE, NUDGE].map(|nudge| [at.by(across, nudge), at.by(-across, nudge)]);
        sheet.label_clear(label, beside.as_flattened()) || sheet.label_clear(label, &[at.by(0.0, -down), at.by(0.0, down)])
    }

    /// Draws the cross of a loss on a clear ground.
    fn cross(&self, sheet: &mut Sheet, at: Point) {
        let arm = self.layout.font * 0.45;
        sheet.push(Shape::circle(at, arm + 2.5).filled(Role::Paper));
        sheet.cross(at, arm);
    }
}
