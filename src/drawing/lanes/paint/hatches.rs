//! The periods with faults.

use super::Painter;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::chart::{Hatch, HatchPlace};
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::sheet::{Sheet, rounded};

impl<'a> Painter<'a> {
    /// Draws the visible hatches without their texts, and returns their areas.
    pub(super) fn draw_hatches(&self, sheet: &mut Sheet) -> Vec<(&'a Hatch, Area)> {
        let mut drawn = Vec::new();
        for (index, hatch) in self.chart.hatches.iter().enumerate() {
            let least = self.wordings(hatch).last().map_or(0.0, |label| label.width() + 16.0);
            let row = self.layout.hatch_row(self.chart, hatch.place);
            let Some(area) = row.and_then(|row| self.period(row, hatch.from_us, hatch.to_us, least)) else { continue };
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
        let mut outside = Vec::new();
        for &(hatch, area) in drawn {
            let label = Label::first_within(self.wordings(hatch), area.width - 4.0);
            let [left, right] = [area.left + 4.0, area.right() - 4.0].map(|x| Point::new(x, area.middle().y));
            let places = [(area.middle(), Anchor::Middle), (right, Anchor::End), (left, Anchor::Start)];
            if label.width() == 0.0 || sheet.label_inside(area.inset(-1.5), &label, &places).is_none() {
                outside.push((hatch, area));
            }
        }
        drawn.iter().for_each(|(_, area)| sheet.reserve(*area));
        for (hatch, area) in outside.into_iter().rev() {
            let Some(label) = self.wordings(hatch).last() else { continue };
            let (across, down) = ((area.width + label.width()) / 2.0 + 9.0, (area.height + label.height()) / 2.0 + 1.0);
            let places = match hatch.place {
                HatchPlace::On(_) => [(0.0, -down), (0.0, down)],
                _ => [(across, 0.0), (-across, 0.0)],
            };
            sheet.label_clear(&label, &places.map(|(across, down)| area.middle().by(across, down)));
        }
    }
}
