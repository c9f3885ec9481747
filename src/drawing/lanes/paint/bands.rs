//! The values that a lane holds.

use super::{Painter, shape_id};
use crate::drawing::chip::Fill;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::chart::{Band, BandState, CONTEXT, HatchPlace};
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::sheet::{Sheet, rounded};

/// The least height of a band with a text in it, pixels.
const LETTERED: f64 = 13.0;

/// Draws the box of a band or a stripe.
pub(super) fn fill(sheet: &mut Sheet, area: Area, band: &Band) {
    let (rect, line) = (|| rounded(area, (area.height / 5.0).min(6.0)), if band.hue == CONTEXT { Role::Line } else { band.hue });
    let is_solid = band.state == BandState::Stored && band.hue != CONTEXT;
    sheet.push(rect().filled(if is_solid { band.hue } else { Role::Paper }));
    match band.state {
        BandState::Stored if is_solid => {}
        BandState::Stored => sheet.push(rect().filled(line).faded(0.22)),
        BandState::Pending => {
            sheet.push(rect().filled(line).faded(0.1));
            sheet.push(rect().outlined(line, 1.25));
        }
        BandState::Missing => {
            sheet.push(rect().stroked(line, 1.25, Dash::Dashed).faded(if band.hue == CONTEXT { 0.6 } else { 1.0 }))
        }
    }
    sheet.reserve(area);
}

/// The color of the texts in a band.
fn ink(band: &Band) -> Role {
    if band.state == BandState::Stored && band.hue != CONTEXT { Fill::Solid(band.hue).ink() } else { band.hue }
}

/// The room left and right of a band's texts.
fn padding(area: Area) -> f64 {
    (area.height / 4.0).clamp(6.0, 12.0).min(area.width / 8.0)
}

impl Painter<'_> {
    pub(super) fn draw_bands(&self, sheet: &mut Sheet, lane: usize) {
        if self.chart.lanes[lane].backlog.is_some() {
            return;
        }
        let row = self.layout.row(lane, 0);
        let left = Point::new(row.left, row.middle().y);
        sheet.push(Shape::line(left, left.by(row.width, 0.0)).outlined(Role::Line, 1.0).faded(0.3));
        for band in &self.chart.lanes[lane].bands {
            for area in self.pieces(lane, band) {
                fill(sheet, area, band);
                self.write_band(sheet, area, band);
                let id = || shape_id(format_args!("band-{lane}-{}-{}", band.row, band.from_us), None, band.event);
                self.actors.select_box(sheet, area, id, || self.tell_band(lane, band));
            }
        }
    }

    /// The visible parts of a band that no crash or pause covers.
    fn pieces(&self, lane: usize, band: &Band) -> Vec<Area> {
        let row = self.layout.row(lane, band.row);
        let least = self.value(band, &band.text, row).width() + 2.0 * padding(row) + 1.0;
        let (mut pieces, mut from_us) = (Vec::new(), Some(band.from_us));
        for hatch in self.chart.hatches.iter().filter(|hatch| hatch.place == HatchPlace::On(lane)) {
            let Some(start_us) = from_us else { break };
            if hatch.to_us.is_none_or(|to_us| to_us > start_us) && band.to_us.is_none_or(|to_us| to_us > hatch.from_us) {
                pieces.extend(self.period(row, start_us, Some(hatch.from_us), least));
                from_us = hatch.to_us;
            }
        }
        pieces.extend(from_us.and_then(|from_us| self.period(row, from_us, band.to_us, least)));
        pieces
    }

    fn value(&self, band: &Band, text: &str, row: Area) -> Label {
        if (band.state, band.hue) == (BandState::Missing, CONTEXT) {
            return self.words(text, CONTEXT);
        }
        Label::new(text, (row.height * 0.3 + 8.0).min(row.height - 4.0).min(24.0).floor(), ink(band)).bold()
    }

    /// The value that fits into a band, and the words of its loss if they fit beside it.
    fn band_texts(&self, area: Area, band: &Band) -> (Label, Option<Label>) {
        let fitting = |width| Label::first_within([&band.text, &band.short].map(|text| self.value(band, text, area)), width);
        let (room, loss) = (area.width - 2.0 * padding(area), self.words(&band.loss, ink(band)).bold());
        let beside_loss = fitting(room - loss.width() - 28.0);
        match area.height >= LETTERED {
            true if !band.loss.is_empty() && beside_loss.width() > 0.0 => (beside_loss, Some(loss)),
            true => (fitting(room), None),
            false => (Label::default(), None),
        }
    }

    fn write_band(&self, sheet: &mut Sheet, area: Area, band: &Band) {
        let (value, loss) = self.band_texts(area, band);
        let (left, mut right) = (Point::new(area.left + padding(area), area.middle().y), area.right() - padding(area));
        sheet.write(&value, left, Anchor::Start);
        if let Some(loss) = loss.filter(|_| band.to_us.is_none_or(|to_us| self.x(to_us) - area.right() < 3.0)) {
            let at = Point::new(right - 5.0, left.y);
            let arms = [5.0, -5.0].map(|down| (at.by(-5.0, -down), at.by(5.0, down)));
            sheet.push(Shape::hatch(arms.into()).outlined(ink(band), 2.0));
            sheet.write(&loss, at.by(-11.0, 0.0), Anchor::End);
            right -= loss.width() + 26.0;
        }
        let start = left.by(value.width() + 9.0, (value.height() - self.layout.font * 1.25).max(0.0) * 0.2);
        if value.width() > 0.0 {
            let remark = self.words(&band.remark, if ink(band) == band.hue { Role::Ink } else { ink(band) });
            sheet.write(&Label::first_within([remark], right - start.x), start, Anchor::Start);
        }
    }

    /// Marks the losses that have no room in their bands, below the bands' ends.
    pub(super) fn label_losses(&self, sheet: &mut Sheet, lane: usize) {
        for band in self.chart.lanes[lane].bands.iter().rev().filter(|band| !band.loss.is_empty()) {
            let Some(area) = self.pieces(lane, band).pop().filter(|area| self.band_texts(*area, band).1.is_none()) else {
                continue;
            };
            let (row, gap) = (self.layout.lanes[lane], self.layout.font - 2.0);
            let places = [row.bottom() + gap, row.top - gap].map(|y| Point::new(area.right(), y));
            if let Some(at) = places.into_iter().find(|at| sheet.is_free(Area::around(*at, 6.0, 6.0))) {
                self.cross(sheet, at);
                self.label_beside(sheet, &self.words(&band.loss, Role::Ink).bold(), at);
            }
        }
    }
}
