//! The operations at a lane.

use super::{Painter, shape_id};
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::lanes::chart::{Pin, PinKind};
use crate::marks::Head;
use crate::scene::{Anchor, Role, Shape};
use crate::sheet::{Sheet, rounded};

/// Only this many of a lane's newest pins can get a box.
const BOXES_MAX: usize = 8;
/// The least distance between a stem and the end of its box, pixels.
const INDENT: f64 = 12.0;

/// The heights at which a lane's stems begin and end.
#[derive(Clone, Copy)]
struct Stems {
    edge: f64,
    end: f64,
    /// 1 below the lane, -1 above it.
    away: f64,
}

/// One wording of a pin's box.
struct BoxText {
    operation: Label,
    answer: Label,
    padding: f64,
}

impl BoxText {
    /// The distance from the box's left edge to the answer. The gap grows with the text, because fonts differ in width.
    fn answer_offset(&self) -> f64 {
        const PADDINGS: f64 = 1.7;
        const FONT_TOLERANCE: f64 = 1.04;
        self.padding * PADDINGS + self.operation.width() * FONT_TOLERANCE
    }

    fn width(&self) -> f64 {
        let right_padding = if self.answer.width() > 0.0 { self.padding } else { 2.0 };
        self.answer_offset() + self.answer.width() + right_padding
    }
}

impl Painter<'_> {
    /// Draws the operations at a lane. The newest ones choose the places of their boxes first.
    pub(super) fn draw_pins(&self, sheet: &mut Sheet, lane: usize) {
        let stems = self.stems(lane);
        let pins = &self.chart.lanes[lane].pins;
        // The wait of an operation that began before the span may reach into it.
        for pin in pins {
            self.draw_tail(sheet, pin, stems);
        }
        let visible: Vec<&Pin> = pins.iter().filter(|pin| self.shows(pin.at_us)).collect();
        for pin in &visible {
            self.draw_stem(sheet, pin, stems);
        }
        for (index, pin) in visible.iter().enumerate().rev() {
            let is_recent = visible.len() - index <= BOXES_MAX;
            let box_area = if is_recent { self.draw_box(sheet, &visible, index, stems) } else { None };
            let stem_middle = Point::new(self.x(pin.at_us), (stems.edge + stems.end) / 2.0);
            let click_target = box_area.unwrap_or(Area::around(stem_middle, 4.0, 5.0));
            let id = || shape_id(format_args!("operation-{lane}-{}", pin.at_us), pin.message, pin.event);
            self.actors.select_box(sheet, click_target, id, || self.tell_pin(lane, pin));
            self.label_discarded(sheet, pin, stems);
        }
    }

    /// The vertical extent of the stems, the lines that join a lane to the boxes of its operations. They rise from the first
    /// lane, and hang from the others.
    fn stems(&self, lane: usize) -> Stems {
        let area = self.layout.lanes[lane];
        let length = self.layout.stem(self.chart, lane);
        if lane == 0 {
            Stems { edge: area.top, end: area.top - length, away: -1.0 }
        } else {
            Stems { edge: area.bottom(), end: area.bottom() + length, away: 1.0 }
        }
    }

    /// Writes why a write was discarded beside its cross, in short if there is no room for more.
    fn label_discarded(&self, sheet: &mut Sheet, pin: &Pin, stems: Stems) {
        let PinKind::Discarded { reason, short } = &pin.kind else { return };
        let cross = self.pin_cross(pin, stems);
        let has_room = self.label_beside(sheet, &self.words(reason, Role::Ink).bold(), cross);
        if !has_room && !short.is_empty() {
            self.label_beside(sheet, &self.words(short, Role::Ink).bold(), cross);
        }
    }

    fn pin_cross(&self, pin: &Pin, stems: Stems) -> Point {
        Point::new(self.x(pin.at_us), stems.edge + stems.away * (self.layout.font - 2.0))
    }

    fn draw_stem(&self, sheet: &mut Sheet, pin: &Pin, stems: Stems) {
        let at = Point::new(self.x(pin.at_us), stems.edge);
        let end = Point::new(at.x, stems.end);
        sheet.room.arrows.push((at, end));
        match pin.kind {
            PinKind::Write => sheet.arrow(end, at, pin.hue, 1.5, Head::Filled),
            PinKind::Read => {
                sheet.arrow(at, end, pin.hue, 1.2, Head::Filled);
                sheet.push(Shape::circle(at, 3.5).filled(Role::Paper).outlined(pin.hue, 1.5));
            }
            PinKind::Discarded { .. } => {
                sheet.push(Shape::line(end, self.pin_cross(pin, stems)).outlined(pin.hue, 1.5));
                self.cross(sheet, self.pin_cross(pin, stems));
            }
        }
    }

    /// Draws the client's wait as a line, which ends in a dot once the answer has come.
    fn draw_tail(&self, sheet: &mut Sheet, pin: &Pin, stems: Stems) {
        const STEM_GAP: f64 = 7.0;
        const LENGTH_MIN: f64 = 8.0;
        let box_gap = self.layout.font - 7.0;
        let y = stems.end - stems.away * box_gap;
        let from = Point::new(self.x(pin.at_us) + STEM_GAP, y);
        let to = Point::new(self.x(pin.answered_us.unwrap_or(self.now_us)), y);
        if to.x - from.x < LENGTH_MIN {
            return;
        }
        sheet.push(Shape::line(from, to).outlined(pin.hue, 1.75));
        if pin.answered_us.is_some_and(|at_us| self.shows(at_us)) {
            sheet.push(Shape::circle(to, 3.2).filled(pin.hue));
        }
    }

    /// Draws a pin's box with the longest wording that finds a place. A shorter wording wins if it touches fewer stems. Returns
    /// the box's area; `None` if no place is free.
    fn draw_box(&self, sheet: &mut Sheet, pins: &[&Pin], index: usize, stems: Stems) -> Option<Area> {
        const MARGIN: f64 = 3.0;
        let pin = pins[index];
        let texts = self.box_texts(pin);
        let mut best = None;
        let mut fewest_touched = usize::MAX;
        for text in &texts {
            for area in self.box_places(pin, text.width(), stems) {
                let touched = self.touched_neighbors(pins, index, area);
                if touched < fewest_touched && sheet.is_free(area.inset(1.0)) {
                    fewest_touched = touched;
                    best = Some((text, area));
                }
            }
        }
        let (text, area) = best?;
        let left = Point::new(area.left, area.middle().y);
        sheet.push(rounded(area, 7.0).filled(Role::Paper).outlined(pin.hue, 1.4));
        sheet.write(&text.operation, left.by(text.padding, 0.0), Anchor::Start);
        sheet.write(&text.answer, left.by(text.answer_offset(), 0.0), Anchor::Start);
        sheet.reserve(Area { left: area.left - MARGIN, width: area.width + 2.0 * MARGIN, ..area });
        Some(area)
    }

    /// The wordings of a box, best first. The operation is shortened before the answer is dropped.
    fn box_texts(&self, pin: &Pin) -> [BoxText; 4] {
        let short = if pin.short.is_empty() { &pin.text } else { &pin.short };
        let wordings = [(&pin.text, pin.answer.as_str()), (short, &pin.answer), (&pin.text, ""), (short, "")];
        wordings.map(|(operation, answer)| BoxText {
            operation: self.words(operation, pin.hue).bold(),
            answer: self.words(answer, Role::Ink),
            padding: self.layout.font - 5.0,
        })
    }

    /// The places of a box on its stem: reaching right, centered, and reaching left. Each is shifted to stay on the stage.
    fn box_places(&self, pin: &Pin, width: f64, stems: Stems) -> [Area; 3] {
        const LEFT_MIN: f64 = 2.0;
        const OVERHANG: f64 = 4.0;
        let x = self.x(pin.at_us);
        let height = self.layout.pin_height();
        let top = if stems.away < 0.0 { stems.end - height } else { stems.end };
        let left_max = self.layout.plot.right() + OVERHANG - width;
        let lefts = [x - INDENT, x - width / 2.0, x + INDENT - width];
        lefts.map(|left| Area { left: left.min(left_max).max(LEFT_MIN), top, width, height })
    }

    /// How many of the two stems next to pin `index` its box would touch in this area.
    fn touched_neighbors(&self, pins: &[&Pin], index: usize, area: Area) -> usize {
        const CLEARANCE: f64 = 4.0;
        let mut touched = 0;
        for neighbor in [pins[..index].last(), pins.get(index + 1)].into_iter().flatten() {
            let x = self.x(neighbor.at_us);
            if area.left - INDENT - CLEARANCE < x && x < area.right() + CLEARANCE {
                touched += 1;
            }
        }
        touched
    }
}
