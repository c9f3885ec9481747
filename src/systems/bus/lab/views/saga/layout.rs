//! The places of the Saga view, and its time axis.

use super::facts::{STOCK, Saga};
use crate::views::frame::Frame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::lanes::TimeAxis;
use netsplit_drawing::layout::ViewOptions;

/// The rows, from the top.
pub(super) struct Layout {
    /// On a wide stage the order and its state stand beside the cards, and on a narrow one above them.
    pub(super) is_wide: bool,
    stage: Area,
    pub(super) head: Area,
    /// Two rows for the arrows of compensations.
    pub(super) arcs: Area,
    pub(super) cards: Area,
    pub(super) figure: Area,
    pub(super) stock: Area,
    pub(super) money: Area,
    pub(super) axis: TimeAxis,
}

impl Layout {
    pub(super) fn new(frame: &Frame<'_>, saga: &Saga, lesson_us: Option<(u64, u64)>) -> Layout {
        let ViewOptions { width, height, .. } = *frame.input.options;
        let (is_wide, middle) = (width >= 740.0, Area { left: 0.0, top: 0.0, width, height }.middle());
        let stage = Area::around(middle, width.clamp(200.0, 1500.0) / 2.0, height.clamp(200.0, 720.0) / 2.0).inset(3.0);
        let (left, right) = if is_wide { (stage.width * 0.04 + 90.0, stage.width * 0.1 + 82.0) } else { (50.0, 56.0) };
        let column = |row: Area| Area { left: row.left + left, width: row.width - left - right, ..row };
        let (head, rest) = stage.split_top((stage.height * 0.055).clamp(19.0, 26.0));
        let (arcs, rest) = rest.split_top((stage.height * 0.15).clamp(40.0, 84.0));
        let (cards, rest) = rest.split_top((stage.height * 0.165).clamp(48.0, 88.0));
        let rest = rest.split_top(rest.height * 0.06).1;
        let plot = column(rest.split_top(rest.height - 18.0).0);
        let (figure, rest) = plot.split_top(plot.height * 0.26);
        let (stock, money) = rest.split_top(rest.height * 0.56);
        let cards = if is_wide { column(cards) } else { cards };
        let fixed = lesson_us.filter(|(from_us, _)| saga.placed_us.is_none_or(|at_us| at_us >= *from_us));
        let span = frame.input.options.span.or(fixed.map(|(from_us, to_us)| (from_us as f64, to_us as f64)));
        let axis = span.map_or_else(|| axis(frame, saga, plot), |span| TimeAxis::new(plot, span));
        Layout { is_wide, stage, head, arcs, cards, figure, stock, money, axis }
    }

    /// The places left and right of a row, for its name and its present state.
    pub(super) fn sides(&self, row: Area) -> (Area, Area) {
        let gap = if self.is_wide { 12.0 } else { 2.0 };
        let between = |left: f64, right: f64| Area { left, width: right - left, ..row };
        (between(self.stage.left + gap, row.left - 2.0), between(row.right() + gap + 5.0, self.stage.right() - gap / 2.0))
    }

    pub(super) fn x(&self, at_us: u64) -> f64 {
        self.axis.x(at_us as f64)
    }
}

/// An axis from the order to its end or the cursor. A long wait is compressed.
fn axis(frame: &Frame<'_>, saga: &Saga, plot: Area) -> TimeAxis {
    let (now_us, usual_us) = (frame.input.now_us, usual_us(frame, saga));
    let from_us = (saga.placed_us.map_or(now_us, |at_us| at_us as f64) - usual_us * 0.08).max(0.0);
    let latest_us = frame.ledger.traces_of(frame.order.unwrap_or(0)).next_back().map(|trace| trace.latest_us);
    let is_over = saga.has_ended && !saga.is_half_done();
    let end_us = latest_us.filter(|_| is_over).map_or(now_us, |at_us| now_us.min(at_us as f64 + usual_us * 0.25));
    let to_us = end_us.max(from_us + usual_us);
    let busy_us = saga.tasks.iter().filter_map(|task| task.at_us).chain(saga.placed_us).chain([end_us as u64]);
    TimeAxis::new(plot, (from_us, to_us)).compressed_by(busy_us, (to_us - from_us) / (2.0 * usual_us))
}

/// A rough length of an undisturbed saga, so that the axis stays still during one. Each of its events is published and handled,
/// and gets twice that time again for the network and the disks.
fn usual_us(frame: &Frame<'_>, saga: &Saga) -> f64 {
    let (config, events) = (frame.config(saga.participants[STOCK]), if saga.orchestrator.is_some() { 7 } else { 4 });
    (events * 3 * (config.publish_delay_us + config.work_us).max(1_000)) as f64
}
