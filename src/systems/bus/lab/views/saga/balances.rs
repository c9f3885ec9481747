//! The stock and the money of all orders over time.

use super::facts::{PAYMENT, STOCK, Saga, Work};
use super::layout::Layout;
use super::{half_done, steps};
use crate::core::jobs::Step;
use crate::journal::sagas::Totals;
use crate::views::canvas::{Canvas, HUE};
use crate::views::frame::Frame;
use netsplit_base::sorted;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};

/// The number of moments at which a curve is read, besides those of the followed order's tasks.
const SAMPLES: u64 = 200;
/// The font size of the figures along a curve, as a share of the stock lane's height.
const FONT_SHARE: f64 = 0.19;

// Sizes, in pixels.
const FONT_MIN: f64 = 12.0;
const FONT_MAX: f64 = 20.0;
/// The greatest font size of a lane's name, and of an explanation in it.
const WORDS_FONT_MAX: f64 = 17.0;
/// The gap between a curve and its figures.
const FIGURE_GAP: f64 = 2.0;
const DASHED_WIDTH: f64 = 1.5;

/// One participant's balance over time.
struct Lane {
    /// [`STOCK`] or [`PAYMENT`].
    step: usize,
    area: Area,
    role: Role,
    font_size: f64,
    /// From left to right; never empty.
    levels: Vec<Level>,
    scale: Scale,
    at_cursor: i64,
    /// The balance when the followed order was placed.
    before_order: Option<i64>,
}

/// A flat part of a curve. It ends where the next one begins.
struct Level {
    left: f64,
    value: i64,
}

/// The values at the bottom and the top of a lane. They always differ.
struct Scale {
    low: i64,
    high: i64,
}

/// Plots the stock and the money charged during a saga, over bands for the periods in which it is half done. Texts come last, the
/// most important first, because they compete for free space.
pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga) {
    let frame = canvas.frame;
    let lanes = [STOCK, PAYMENT].map(|step| Lane::new(frame, layout, saga, step));
    let periods = half_done::periods(frame, saga);

    for period in &periods {
        period.draw_band(canvas, layout);
    }
    layout.axis.draw(&mut canvas.sheet, frame.lang());
    layout.axis.draw_cursor(&mut canvas.sheet, frame.input.now_us);
    for lane in &lanes {
        let corners = lane.corners(layout.axis.x(frame.input.now_us));
        lane.draw_curve(canvas, &corners);
        lane.draw_changes(canvas, layout, saga, &corners);
    }

    if let Some(latest) = periods.last() {
        latest.draw_length(canvas, layout);
    }
    for lane in &lanes {
        lane.write_sides(canvas, layout);
    }
    if let Some(dip) = reservation_dip(frame, layout, saga, &lanes[STOCK]) {
        explain_dip(canvas, saga, dip, lanes[STOCK].font_size.min(WORDS_FONT_MAX));
    }
    mark_declined(canvas, layout, saga, &lanes[PAYMENT]);
    for lane in &lanes {
        lane.write_levels(canvas);
    }
}

/// The times at which the curves are read, in order: evenly over the axis, and at each task so that its change is not missed.
fn sample_times_us(layout: &Layout, saga: &Saga) -> Vec<u64> {
    let from_us = layout.axis.span().0 as u64;
    let to_us = layout.axis.span().1 as u64;
    let even = (0..=SAMPLES).map(|n| from_us + (to_us - from_us) * n / SAMPLES);
    let of_tasks = saga.tasks.iter().filter_map(|task| task.at_us);
    let mut times: Vec<u64> = even.chain(of_tasks).collect();
    sorted::sort(&mut times);
    times
}

impl Scale {
    /// The narrowest scale that holds all levels of a step's curve.
    fn around(levels: &[Level], step: usize) -> Scale {
        let mut low = i64::MAX;
        let mut high = i64::MIN;
        for level in levels {
            low = low.min(level.value);
            high = high.max(level.value);
        }
        // Stock usually falls and money rises, so a flat curve leaves room for that.
        if low == high {
            if step == STOCK && low > 0 {
                low -= 1;
            } else {
                high += 1;
            }
        }
        Scale { low, high }
    }
}

impl Lane {
    /// The lane of one balance over time, read from the journal: the items left if `step` is `STOCK`, or else the money charged.
    fn new(frame: &Frame<'_>, layout: &Layout, saga: &Saga, step: usize) -> Lane {
        let journal = frame.checks.journal();
        let initial_stock = i64::from(frame.config(saga.participants[STOCK]).stock);
        let balance = |totals: Totals| if step == STOCK { initial_stock - totals.taken } else { totals.charged };

        let mut levels = Vec::new();
        for at_us in sample_times_us(layout, saga) {
            let totals = journal.totals_at(at_us);
            levels.push(Level { left: layout.x(totals.at_us), value: balance(totals) });
        }
        levels.dedup_by_key(|level| level.value);
        Lane {
            step,
            area: if step == STOCK { layout.stock } else { layout.money },
            role: if step == STOCK { HUE } else { Role::Ink },
            font_size: (layout.stock.height * FONT_SHARE).floor().clamp(FONT_MIN, FONT_MAX),
            scale: Scale::around(&levels, step),
            levels,
            at_cursor: balance(journal.totals_at(u64::MAX)),
            before_order: saga.placed_us.map(|at_us| balance(journal.totals_at(at_us))),
        }
    }

    /// The y of a value. It leaves room for the figures, which stand below the stock's curve and above the money's.
    fn y(&self, value: i64) -> f64 {
        const LINE_SPACING: f64 = 1.25;
        const STOCK_TOP_MARGIN: f64 = 3.0;
        const MONEY_BOTTOM_SHARE: f64 = 0.14;

        let figures_height = self.font_size * LINE_SPACING + FIGURE_GAP;
        let above = if self.step == STOCK { STOCK_TOP_MARGIN } else { figures_height };
        let below = if self.step == STOCK { figures_height } else { self.area.height * MONEY_BOTTOM_SHARE };
        let curve_height = self.area.height - above - below;
        let Scale { low, high } = self.scale;
        self.area.top + above + curve_height * (high - value) as f64 / (high - low) as f64
    }

    /// A balance as a number of items, or in dollars with the sign in front.
    fn text(&self, frame: &Frame<'_>, value: i64) -> String {
        if self.step == STOCK {
            return value.to_string();
        }
        let sign = if value < 0 { "−" } else { "" };
        format!("{sign}{}", frame.counted("dollars", value.abs()))
    }

    /// The x at which the level with this index ends; `None` for the last one.
    fn level_end(&self, index: usize) -> Option<f64> {
        self.levels.get(index + 1).map(|next| next.left)
    }

    /// The corners of the stepped curve up to the cursor, two for each level.
    fn corners(&self, cursor_x: f64) -> Vec<Point> {
        let mut corners = Vec::new();
        for (index, level) in self.levels.iter().enumerate() {
            let y = self.y(level.value);
            corners.push(Point::new(level.left, y));
            corners.push(Point::new(self.level_end(index).unwrap_or(cursor_x), y));
        }
        corners
    }

    /// Draws the curve with a dot at the cursor. The area below the stock's curve is shaded.
    fn draw_curve(&self, canvas: &mut Canvas<'_>, corners: &[Point]) {
        const SHADE_OPACITY: f64 = 0.14;
        const DOT_RADIUS: f64 = 4.5;
        const CURVE_WIDTH: f64 = 3.0;

        let end = corners[corners.len() - 1];
        if self.step == STOCK {
            let floor_y = self.y(0).min(self.area.bottom());
            let floor = [Point::new(end.x, floor_y), Point::new(self.area.left, floor_y)];
            canvas.sheet.push(Shape::polygon([corners, &floor].concat()).filled(HUE).faded(SHADE_OPACITY));
        }
        canvas.sheet.push(Shape::circle(end, DOT_RADIUS).filled(self.role));
        canvas.sheet.push(Shape::polyline(corners.to_vec()).outlined(self.role, CURVE_WIDTH));
    }

    /// Highlights each vertical edge of the curve that a task of the saga has caused, with a leader line up toward its card.
    fn draw_changes(&self, canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga, corners: &[Point]) {
        const LEADER_WIDTH: f64 = 2.0;
        const EDGE_WIDTH: f64 = 4.0;

        for task in &saga.tasks {
            if task.work != Work::Step(self.step) && task.work != Work::Compensation(self.step) {
                continue;
            }
            let Some(effect_us) = task.effect_us() else { continue };
            let x = layout.x(effect_us);
            let Some(&[from, to]) = corners.windows(2).find(|edge| edge[0].x == x && edge[1].x == x) else { continue };
            let color = steps::color(task);
            canvas.sheet.push(Shape::line(Point::new(x, layout.figure.top), from).outlined(color, LEADER_WIDTH));
            canvas.sheet.push(Shape::line(from, to).outlined(color, EDGE_WIDTH));
            canvas.sheet.reserve(Area { left: x, width: 1.0, ..layout.stock.union(self.area) });
        }
    }

    /// Writes the value of each level that is wide enough: below the stock's curve, and above the money's.
    fn write_levels(&self, canvas: &mut Canvas<'_>) {
        const INDENT: f64 = 6.0;
        const MARGINS: f64 = 8.0;

        for (index, level) in self.levels.iter().enumerate() {
            let right = self.level_end(index).unwrap_or(self.area.right());
            let label = Label::new(self.text(canvas.frame, level.value), self.font_size, self.role).bold();
            let distance = label.height() / 2.0 + FIGURE_GAP;
            let y = self.y(level.value) + if self.step == STOCK { distance } else { -distance };
            if label.width() + MARGINS <= right - level.left {
                canvas.sheet.label(&label, &[(Point::new(level.left + INDENT, y), Anchor::Start)]);
            }
        }
    }

    /// Writes the lane's name on the left, and its present value on the right. A wide stage adds a remark to each.
    fn write_sides(&self, canvas: &mut Canvas<'_>, layout: &Layout) {
        const VALUE_SCALE: f64 = 1.5;

        let frame = canvas.frame;
        let id = if self.step == STOCK { "stock" } else { "money" };
        let name = frame.word(&format!("saga.{id}"));
        let unit = frame.word(&format!("saga.{id}.unit"));
        let value = self.text(frame, self.at_cursor);
        let is_unchanged = self.before_order == Some(self.at_cursor);
        let comparison = frame.word(if is_unchanged { "saga.as-before" } else { "saga.now" });

        let (left, right) = layout.sides(self.area);
        let name_label = Label::new(&name, self.font_size.min(WORDS_FONT_MAX), Role::Ink).bold();
        let value_label = Label::new(&value, (self.font_size * VALUE_SCALE).floor(), self.role).bold();
        canvas.sheet.caption(left, name_label, if layout.is_wide { &unit } else { "" });
        canvas.sheet.caption(right, value_label, if layout.is_wide { &comparison } else { "" });
        canvas.sheet.describe(self.area, || id.to_owned(), || format!("{name}, {unit}: {value}"));
    }
}

/// The area of the dip that the followed order's reservation makes in the stock's curve, to hold an explanation. `None` if there
/// is no such dip, or if the stock varies by more than the one item that the explanation speaks of.
fn reservation_dip(frame: &Frame<'_>, layout: &Layout, saga: &Saga, stock: &Lane) -> Option<Area> {
    let Scale { low, high } = stock.scale;
    if high - low != 1 {
        return None;
    }
    let left = layout.x(saga.time_of(STOCK, Step::Done)?);
    let index = stock.levels.iter().position(|level| level.left == left && level.value == low)?;
    let right = stock.level_end(index).unwrap_or(layout.axis.x(frame.input.now_us));
    Some(Area { left, top: stock.y(high), width: right - left, height: stock.y(low) - stock.y(high) })
}

/// Draws the stock's previous level across a dip, and writes the longest explanation that fits inside.
fn explain_dip(canvas: &mut Canvas<'_>, saga: &Saga, dip: Area, font_size: f64) {
    const MARGINS: f64 = 10.0;
    const REMARK_FONT_STEP: f64 = 3.0;

    let frame = canvas.frame;
    let heading = |key| Label::new(frame.word(key), font_size, Role::Ink).bold().flowed(dip.width - MARGINS);
    let wordings = [
        heading("saga.one-less").line(frame.word("saga.unpaid"), font_size - REMARK_FONT_STEP, Role::Ink),
        heading("saga.one-less"),
        heading("saga.one-less.short"),
    ];
    let is_paid = saga.time_of(PAYMENT, Step::Done).is_some();
    let true_wordings = if is_paid { &wordings[1..] } else { &wordings[..] };

    canvas.sheet.push(Shape::line(dip.corner(), dip.corner().by(dip.width, 0.0)).stroked(HUE, DASHED_WIDTH, Dash::Dashed));
    for label in true_wordings {
        if canvas.sheet.label_inside(dip.inset(1.0), label, &[(dip.middle(), Anchor::Middle)]).is_some() {
            break;
        }
    }
}

/// Marks a declined charge with a cross above the money's curve, because it leaves no trace in the curve itself.
fn mark_declined(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga, money: &Lane) {
    const RADIUS_PER_FONT_SIZE: f64 = 0.6;
    const CROSS_PER_RADIUS: f64 = 0.4;
    const LABEL_FONT_MAX: f64 = 15.0;
    const LABEL_GAP: f64 = 5.0;

    let frame = canvas.frame;
    let Some(declined_us) = saga.time_of(PAYMENT, Step::Refused) else { return };
    let Some(placed) = frame.traces.first() else { return };
    let charged = frame.checks.journal().totals_at(declined_us).charged;
    let text = frame.counted("saga.declined", placed.event.basket.total);

    let on_curve = Point::new(layout.x(declined_us), money.y(charged));
    let center = Point::new(on_curve.x, money.area.top.midpoint(on_curve.y) - 1.0);
    let radius = money.font_size * RADIUS_PER_FONT_SIZE;
    let label = Label::new(text, money.font_size.min(LABEL_FONT_MAX), Role::Ink).bold();
    let places = [(center.by(radius + LABEL_GAP, 0.0), Anchor::Start), (center.by(-radius - LABEL_GAP, 0.0), Anchor::End)];

    canvas.sheet.push(Shape::line(center, on_curve).stroked(Role::Ink, DASHED_WIDTH, Dash::Dashed));
    canvas.sheet.sign_disc(center, radius);
    canvas.sheet.cross(center, radius * CROSS_PER_RADIUS);
    canvas.sheet.label(&label, &places);
}
