//! The operations at a lane.

use super::{Painter, shape_id};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::chart::{Pin, PinKind};
use crate::drawing::marks::Head;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::{Sheet, rounded};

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

impl Painter<'_> {
    pub(super) fn draw_pins(&self, sheet: &mut Sheet, lane: usize) {
        let area = self.layout.lanes[lane];
        let (edge, away) = if lane == 0 { (area.top, -1.0) } else { (area.bottom(), 1.0) };
        let stems = Stems { edge, end: edge + away * self.layout.stem(self.chart, lane), away };
        let pins = &self.chart.lanes[lane].pins;
        pins.iter().for_each(|pin| self.draw_tail(sheet, pin, stems));
        let visible: Vec<&Pin> = pins.iter().filter(|pin| self.shows(pin.at_us)).collect();
        visible.iter().for_each(|pin| self.draw_stem(sheet, pin, stems));
        for (index, pin) in visible.iter().enumerate().rev() {
            let id = || shape_id(format_args!("operation-{lane}-{}", pin.at_us), pin.message, pin.event);
            let stem = Area::around(Point::new(self.x(pin.at_us), (stems.edge + stems.end) / 2.0), 4.0, 5.0);
            let area = if visible.len() - index <= BOXES_MAX { self.draw_box(sheet, &visible, index, stems) } else { None };
            self.actors.select_box(sheet, area.unwrap_or(stem), id, || self.tell_pin(lane, pin));
            if let PinKind::Discarded { reason, short } = &pin.kind {
                let cross = self.pin_cross(pin, stems);
                if !self.label_beside(sheet, &self.words(reason, Role::Ink).bold(), cross) && !short.is_empty() {
                    self.label_beside(sheet, &self.words(short, Role::Ink).bold(), cross);
                }
            }
        }
    }

    fn pin_cross(&self, pin: &Pin, stems: Stems) -> Point {
        Point::new(self.x(pin.at_us), stems.edge + stems.away * (self.layout.font - 2.0))
    }

    fn draw_stem(&self, sheet: &mut Sheet, pin: &Pin, stems: Stems) {
        let [at, end] = [stems.edge, stems.end].map(|y| Point::new(self.x(pin.at_us), y));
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

    fn draw_tail(&self, sheet: &mut Sheet, pin: &Pin, stems: Stems) {
        let (y, until_us) = (stems.end - stems.away * (self.layout.font - 7.0), pin.answered_us.unwrap_or(self.now_us));
        let (from, to) = (Point::new(self.x(pin.at_us) + 7.0, y), Point::new(self.x(until_us), y));
        if to.x - from.x >= 8.0 {
            sheet.push(Shape::line(from, to).outlined(pin.hue, 1.75));
            let dot = pin.answered_us.filter(|at_us| self.shows(*at_us)).map(|_| Shape::circle(to, 3.2).filled(pin.hue));
            sheet.scene().shapes.extend(dot);
        }
    }

    /// Draws a pin's box with the longest wording that finds a place. It prefers places that touch no other stem.
    fn draw_box(&self, sheet: &mut Sheet, pins: &[&Pin], index: usize, stems: Stems) -> Option<Area> {
        let (pin, height, pad) = (pins[index], self.layout.pin_height(), self.layout.font - 5.0);
        let (x, short) = (self.x(pin.at_us), if pin.short.is_empty() { &pin.text } else { &pin.short });
        let wordings = [(&pin.text, pin.answer.as_str()), (short, &pin.answer), (&pin.text, ""), (short, "")];
        let wordings = wordings.map(|(text, answer)| (self.words(text, pin.hue).bold(), self.words(answer, Role::Ink)));
        // The gap grows with the text, because fonts differ in width.
        let indent = |text: &Label| pad * 1.7 + text.width() * 1.04;
        let width =
            |(text, answer): &(Label, Label)| indent(text) + answer.width() + if answer.width() > 0.0 { pad } else { 2.0 };
        let places = wordings.iter().flat_map(|wording| {
            let width = width(wording);
            [x - INDENT, x - width / 2.0, x + INDENT - width].map(|left| {
                let left = left.min(self.layout.plot.right() + 4.0 - width).max(2.0);
                (wording, Area { left, top: stems.end - if stems.away < 0.0 { height } else { 0.0 }, width, height })
            })
        });
        let neighbors = [index.checked_sub(1), Some(index + 1)].map(|index| Some(self.x(pins.get(index?)?.at_us)));
        let touched = |area: Area| {
            neighbors.iter().flatten().filter(|x| area.left - INDENT - 4.0 < **x && **x < area.right() + 4.0).count()
        };
        let free = places.filter(|(_, area)| sheet.is_free(area.inset(1.0)));
        let ((text, answer), area) = free.min_by_key(|(_, area)| touched(*area))?;
        sheet.push(rounded(area, 7.0).filled(Role::Paper).outlined(pin.hue, 1.4));
        sheet.write(text, Point::new(area.left + pad, area.middle().y), Anchor::Start);
        sheet.write(answer, Point::new(area.left + indent(text), area.middle().y), Anchor::Start);
        sheet.reserve(Area { left: area.left - 3.0, width: area.width + 6.0, ..area });
        Some(area)
    }
}
