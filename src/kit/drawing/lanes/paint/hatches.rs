//! The periods with faults.

use super::Painter;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::lanes::chart::{Hatch, HatchPlace};
use crate::scene::{Anchor, Role};
use crate::sheet::{Sheet, rounded};

impl<'a> Painter<'a> {
    /// Draws the visible hatches without their texts, and returns their areas.
    pub(super) fn draw_hatches(&self, sheet: &mut Sheet) -> Vec<(&'a Hatch, Area)> {
        const TEXT_MARGINS: f64 = 16.0;
        let mut drawn = Vec::new();
        for (index, hatch) in self.chart.hatches.iter().enumerate() {
            let least = self.wordings(hatch).last().map_or(0.0, |label| label.width() + TEXT_MARGINS);
            let Some(row) = self.layout.hatch_row(self.chart, hatch.place) else { continue };
            let Some(area) = self.period(row, hatch.from_us, hatch.to_us, least) else { continue };
            sheet.push(rounded(area, 5.0).filled(Role::Raised));
            sheet.hatch(area);
            sheet.push(rounded(area, 5.0).outlined(Role::Line, 1.0));
            self.actors.select_box(sheet, area, || format!("item:fault-{index}"), || self.tell_hatch(hatch));
            if let Some(to_us) = hatch.to_us {
                sheet.mark_repair(to_us, area);
            }
            drawn.push((hatch, area));
        }
        drawn
    }

    fn wordings(&self, hatch: &Hatch) -> impl Iterator<Item = Label> {
        hatch.texts.iter().map(|text| self.words(text, Role::Ink).bold())
    }

    /// Writes each hatch's text into it, or else beside it.
    pub(super) fn label_hatches(&self, sheet: &mut Sheet, drawn: &[(&Hatch, Area)]) {
        let mut unlabeled = Vec::new();
        for &(hatch, area) in drawn {
            if !self.label_in_hatch(sheet, hatch, area) {
                unlabeled.push((hatch, area));
            }
        }
        // Reserving the hatches any earlier would keep out their own texts.
        for &(_, area) in drawn {
            sheet.reserve(area);
        }
        for (hatch, area) in unlabeled.into_iter().rev() {
            self.label_near_hatch(sheet, hatch, area);
        }
    }

    /// Writes the longest wording that fits into a hatch. Returns whether it found a free place.
    fn label_in_hatch(&self, sheet: &mut Sheet, hatch: &Hatch, area: Area) -> bool {
        const PADDING: f64 = 4.0;
        const OVERHANG: f64 = 1.5;
        let label = Label::first_within(self.wordings(hatch), area.width - PADDING);
        if label.width() == 0.0 {
            return false;
        }
        let left = Point::new(area.left + PADDING, area.middle().y);
        let right = Point::new(area.right() - PADDING, area.middle().y);
        let places = [(area.middle(), Anchor::Middle), (right, Anchor::End), (left, Anchor::Start)];
        sheet.label_inside(area.inset(-OVERHANG), &label, &places).is_some()
    }

    /// Writes the shortest wording beside a hatch. On a lane, whose bands take that room, it goes above or below.
    fn label_near_hatch(&self, sheet: &mut Sheet, hatch: &Hatch, area: Area) {
        const SIDE_GAP: f64 = 9.0;
        let Some(label) = self.wordings(hatch).last() else { return };
        let middle = area.middle();
        let across = (area.width + label.width()) / 2.0 + SIDE_GAP;
        let down = (area.height + label.height()) / 2.0 + 1.0;
        let centers = match hatch.place {
            HatchPlace::On(_) => [middle.by(0.0, -down), middle.by(0.0, down)],
            HatchPlace::Along(_) | HatchPlace::Above(_) => [middle.by(across, 0.0), middle.by(-across, 0.0)],
        };
        sheet.label_clear(&label, &centers);
    }
}
