//! The values that a lane holds.

use super::{Painter, shape_id};
use crate::chip::Fill;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::lanes::chart::{Band, BandState, CONTEXT, HatchPlace};
use crate::scene::{Anchor, Dash, Role, Shape};
use crate::sheet::{Sheet, rounded};

/// The least height of a band with a text in it, pixels.
const TEXT_HEIGHT_MIN: f64 = 13.0;

/// The texts that fit into a band.
struct BandTexts {
    value: Label,
    /// `None` if the value was not lost, or if the words have no room beside it.
    loss: Option<Label>,
}

fn is_solid(band: &Band) -> bool {
    band.state == BandState::Stored && !band.is_context()
}

/// Draws the box of a band or a stripe.
pub(super) fn fill(sheet: &mut Sheet, area: Area, band: &Band) {
    let corner_radius = (area.height / 5.0).min(6.0);
    let rect = || rounded(area, corner_radius);
    let line = if band.is_context() { Role::Line } else { band.hue };
    sheet.push(rect().filled(if is_solid(band) { band.hue } else { Role::Paper }));
    match band.state {
        BandState::Stored if is_solid(band) => {}
        BandState::Stored => sheet.push(rect().filled(line).faded(0.22)),
        BandState::Pending => {
            sheet.push(rect().filled(line).faded(0.1));
            sheet.push(rect().outlined(line, 1.25));
        }
        BandState::Missing => {
            sheet.push(rect().stroked(line, 1.25, Dash::Dashed).faded(if band.is_context() { 0.6 } else { 1.0 }))
        }
    }
    sheet.reserve(area);
}

/// The color of the texts in a band.
fn ink(band: &Band) -> Role {
    if is_solid(band) { Fill::Solid(band.hue).ink() } else { band.hue }
}

/// The room left and right of a band's texts.
fn padding(area: Area) -> f64 {
    (area.height / 4.0).clamp(6.0, 12.0).min(area.width / 8.0)
}

/// Writes the words of a loss, followed by a cross that ends at `right`.
fn write_loss(sheet: &mut Sheet, loss: &Label, right: Point, ink: Role) {
    const ARM: f64 = 5.0;
    const GAP: f64 = 6.0;
    let cross = right.by(-ARM, 0.0);
    let falling = (cross.by(-ARM, -ARM), cross.by(ARM, ARM));
    let rising = (cross.by(-ARM, ARM), cross.by(ARM, -ARM));
    sheet.push(Shape::hatch(vec![falling, rising]).outlined(ink, 2.0));
    sheet.write(loss, cross.by(-ARM - GAP, 0.0), Anchor::End);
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
        let text_width = self.value_label(band, &band.text, row).width() + 2.0 * padding(row) + 1.0;
        let mut pieces = Vec::new();
        let mut from_us = band.from_us;
        for outage in self.chart.hatches.iter().filter(|hatch| hatch.place == HatchPlace::On(lane)) {
            let is_before = outage.to_us.is_some_and(|to_us| to_us <= from_us);
            let is_after = band.to_us.is_some_and(|to_us| to_us <= outage.from_us);
            if is_before || is_after {
                continue;
            }
            pieces.extend(self.period(row, from_us, Some(outage.from_us), text_width));
            let Some(resumed_us) = outage.to_us else { return pieces };
            from_us = resumed_us;
        }
        pieces.extend(self.period(row, from_us, band.to_us, text_width));
        pieces
    }

    /// The label for a band's value, in a bold font that grows with the row. An absence that is only context is small and gray
    /// instead.
    fn value_label(&self, band: &Band, text: &str, row: Area) -> Label {
        const SIZE_MAX: f64 = 24.0;
        const MARGINS: f64 = 4.0;
        if band.state == BandState::Missing && band.is_context() {
            return self.words(text, CONTEXT);
        }
        let preferred_size = row.height * 0.3 + 8.0;
        let size = preferred_size.min(row.height - MARGINS).min(SIZE_MAX).floor();
        Label::new(text, size, ink(band)).bold()
    }

    /// The full or the short value, whichever fits a width first. It is empty if neither does.
    fn value_within(&self, band: &Band, row: Area, width: f64) -> Label {
        Label::first_within([&band.text, &band.short].map(|text| self.value_label(band, text, row)), width)
    }

    /// The value that fits into a band, and the words of its loss if they fit beside it.
    fn band_texts(&self, area: Area, band: &Band) -> BandTexts {
        const CROSS_AND_GAPS: f64 = 28.0;
        if area.height < TEXT_HEIGHT_MIN {
            return BandTexts { value: Label::default(), loss: None };
        }
        let room = area.width - 2.0 * padding(area);
        if !band.loss.is_empty() {
            let loss = self.words(&band.loss, ink(band)).bold();
            let value = self.value_within(band, area, room - loss.width() - CROSS_AND_GAPS);
            if value.width() > 0.0 {
                return BandTexts { value, loss: Some(loss) };
            }
        }
        BandTexts { value: self.value_within(band, area, room), loss: None }
    }

    /// Writes into one piece of a band: the value at the left, the loss at the right, and the remark between them if it fits.
    fn write_band(&self, sheet: &mut Sheet, area: Area, band: &Band) {
        const END_TOLERANCE: f64 = 3.0;
        const CROSS_AND_GAPS: f64 = 26.0;
        let BandTexts { value, loss } = self.band_texts(area, band);
        let left = Point::new(area.left + padding(area), area.middle().y);
        let mut right = area.right() - padding(area);

        // An outage may split the band, and the loss belongs only in the piece in which the band ends.
        let reaches_end = band.to_us.is_none_or(|to_us| self.x(to_us) - area.right() < END_TOLERANCE);
        if reaches_end && let Some(loss) = loss {
            write_loss(sheet, &loss, Point::new(right, left.y), ink(band));
            right -= loss.width() + CROSS_AND_GAPS;
        }
        if value.width() > 0.0 {
            self.write_value(sheet, Area { left: left.x, width: right - left.x, ..area }, band, value);
        }
    }

    /// Writes a band's value with its remark: beside it, or else below it, or else in short beside it.
    fn write_value(&self, sheet: &mut Sheet, room: Area, band: &Band, value: Label) {
        const REMARK_GAP: f64 = 9.0;
        let left = Point::new(room.left, room.middle().y);
        let role = if is_solid(band) { ink(band) } else { Role::Ink };
        let remarks = [&band.remark, &band.short_remark].map(|text| self.words(text, role));
        let remark_height = self.layout.font * 1.25;
        let width_beside = room.width - value.width() - REMARK_GAP;
        let may_stack = !band.short_remark.is_empty() && value.height() + remark_height <= room.height;
        if may_stack && remarks[0].width() > width_beside {
            // On a narrow stage, arrows would cross the long remark.
            let remark = Label::first_within(remarks.into_iter().skip(usize::from(self.layout.is_narrow)), room.width);
            sheet.write(&value, left.by(0.0, -remark.height() / 2.0), Anchor::Start);
            sheet.write(&remark, left.by(0.0, value.height() / 2.0), Anchor::Start);
            return;
        }
        let baseline_shift = (value.height() - remark_height).max(0.0) * 0.2;
        sheet.write(&value, left, Anchor::Start);
        sheet.write(
            &Label::first_within(remarks, width_beside),
            left.by(value.width() + REMARK_GAP, baseline_shift),
            Anchor::Start,
        );
    }

    /// Marks the losses that have no room in their bands, below the bands' ends.
    pub(super) fn label_losses(&self, sheet: &mut Sheet, lane: usize) {
        for band in self.chart.lanes[lane].bands.iter().rev().filter(|band| !band.loss.is_empty()) {
            let Some(area) = self.pieces(lane, band).pop() else { continue };
            if self.band_texts(area, band).loss.is_some() {
                continue;
            }
            let row = self.layout.lanes[lane];
            let gap = self.layout.font - 2.0;
            let places = [row.bottom() + gap, row.top - gap].map(|y| Point::new(area.right(), y));
            if let Some(at) = places.into_iter().find(|at| sheet.is_free(Area::around(*at, 6.0, 6.0))) {
                self.cross(sheet, at);
                self.label_beside(sheet, &self.words(&band.loss, Role::Ink).bold(), at);
            }
        }
    }
}
