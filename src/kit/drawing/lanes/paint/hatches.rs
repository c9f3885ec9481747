//! The periods with faults.

use super::Painter;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::lanes::chart::{Hatch, HatchLook, HatchPlace};
use crate::lanes::faults::{Lane, Lanes, Mark};
use crate::rift;
use crate::scene::{Anchor, Role};
use crate::sheet::Sheet;
use netsplit_base::sorted;

/// The least width of a lasting rift or crack, pixels.
const LASTING_WIDTH: f64 = 80.0;

impl<'a> Painter<'a> {
    /// Draws the rifts, or else the one that the reader is preparing. Whenever one begins or ends, the ground is divided anew.
    pub(super) fn draw_rifts(&self, sheet: &mut Sheet) {
        let lanes = self.node_lanes();
        if lanes.draw_draft(sheet, self.actors) {
            return;
        }
        let rifts = Vec::from_iter(self.chart.hatches.iter().filter(|hatch| hatch.look == HatchLook::Rift));
        let end_us = |hatch: &Hatch| hatch.to_us.unwrap_or(u64::MAX);
        let mut times = Vec::from_iter(rifts.iter().flat_map(|hatch| [hatch.from_us, end_us(hatch)]));
        sorted::sort(&mut times);
        for period in times.windows(2) {
            let to_us = Some(period[1]).filter(|to_us| *to_us < u64::MAX);
            let Some(area) = self.period(lanes.area, period[0], to_us, LASTING_WIDTH) else { continue };
            let mut borders = Vec::new();
            for lane in 1..self.chart.lanes.len() {
                let mut above = rifts.iter().filter(|hatch| hatch.place == HatchPlace::Above(lane));
                if above.any(|hatch| hatch.from_us <= period[0] && period[1] <= end_us(hatch)) {
                    borders.push(self.border(lane));
                }
            }
            if !borders.is_empty() {
                rift::draw_level(sheet, self.actors, area, &borders, lanes.size, to_us.is_none());
            }
        }
    }

    fn node_lanes(&self) -> Lanes {
        let mut lanes = Vec::new();
        for (index, lane) in self.chart.lanes.iter().enumerate() {
            if let Some(node) = lane.node {
                lanes.push(Lane { node, y: self.layout.lanes[index].middle().y, border: self.border(index) });
            }
        }
        Lanes { area: self.layout.plot, size: (self.layout.plot.height / 36.0).clamp(6.0, 12.0), lanes }
    }

    /// The y at which a rift passes above a lane.
    fn border(&self, lane: usize) -> f64 {
        self.layout.hatch_row(self.chart, HatchPlace::Above(lane)).map_or(self.layout.plot.top, |row| row.middle().y)
    }

    /// Draws the visible bands and cracks without their texts. Returns the areas of all faults.
    pub(super) fn draw_hatches(&self, sheet: &mut Sheet) -> Vec<(&'a Hatch, Area)> {
        const TEXT_MARGINS: f64 = 16.0;
        let mut drawn = Vec::new();
        for (index, hatch) in self.chart.hatches.iter().enumerate() {
            let least = match hatch.look {
                HatchLook::Band => self.wordings(hatch).last().map_or(0.0, |label| label.width() + TEXT_MARGINS),
                _ if self.actors.options.draft.is_some() => continue,
                HatchLook::Rift | HatchLook::Crack => LASTING_WIDTH,
            };
            let Some(row) = self.layout.hatch_row(self.chart, hatch.place) else { continue };
            let Some(area) = self.period(row, hatch.from_us, hatch.to_us, least) else { continue };
            match hatch.look {
                HatchLook::Band => sheet.fault_band(area, None),
                HatchLook::Crack => sheet.crack(area),
                HatchLook::Rift => {}
            }
            // A press on a lasting rift heals it.
            if hatch.look != HatchLook::Rift || hatch.to_us.is_some() {
                self.actors.select_box(sheet, area, || format!("item:fault-{index}"), || self.tell_hatch(hatch));
            }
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
            if hatch.look != HatchLook::Band {
                let text = hatch.texts.last().cloned().unwrap_or_default();
                sheet.name_rift(&Mark::new(text, area), self.layout.font);
            } else if !self.label_in_hatch(sheet, hatch, area) {
                unlabeled.push((hatch, area));
            }
        }
        // Reserving the hatches any earlier would keep out their own texts.
        for &(_, area) in drawn {
            sheet.reserve(area);
        }
        for (hatch, area) in unlabeled.into_iter().rev() {
            sheet.name_fault(&Mark::new(hatch.texts.last().cloned().unwrap_or_default(), area), self.layout.font);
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
}
