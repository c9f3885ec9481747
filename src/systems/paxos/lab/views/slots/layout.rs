//! The places in the picture. All heights grow with one scale.

use super::facts::Facts;
use crate::core::value::SlotNumber;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use std::ops::Range;

/// The least height of a row with a text, pixels.
pub(super) const ROW_MIN: f64 = 14.5;
/// The least width of a slot when more than three are shown, pixels.
const COLUMN_MIN: f64 = 92.0;

/// The parts that both runs of a pair have.
pub(super) struct Page {
    pub(super) head: Area,
    pub(super) body: Area,
    pub(super) foot: Area,
    /// The scale, which is 1 for three servers on a phone.
    pub(super) scale: f64,
}

impl Page {
    pub(super) fn new(options: &ViewOptions, servers: usize) -> Page {
        let scale = (options.height / (205.0 + 25.0 * servers.clamp(3, 9) as f64)).min(options.width / 340.0).clamp(0.65, 2.0);
        let margin = if options.width < 400.0 { 4.0 } else { 10.0 };
        let all = Area { left: margin, top: 0.0, width: (options.width - 2.0 * margin).max(1.0), height: options.height - 3.0 };
        let (head, rest) = all.split_top((36.0 * scale).max(32.0));
        let (body, foot) = rest.split_top((rest.height - (32.0 * scale).max(34.0)).max(0.0));
        Page { head, body: Area { height: (body.height - 4.0 * scale).max(0.0), ..body }, foot, scale }
    }
}

/// The rows and columns of Multi-Paxos.
pub(super) struct Layout {
    pub(super) page: Page,
    /// The slots in view: the newest ones, or those around the first slot that is not chosen.
    pub(super) slots: Range<SlotNumber>,
    pub(super) execution: Area,
    pub(super) chosen: Area,
    /// The heading of the votes.
    pub(super) heading: Area,
    pub(super) servers: Area,
    /// The width of the rows' labels.
    pub(super) gutter: f64,
    column: f64,
}

impl Layout {
    pub(super) fn new(options: &ViewOptions, facts: &Facts<'_>) -> Layout {
        let page = Page::new(options, facts.rows.len());
        let (execution, rest) = page.body.split_top((21.0 * page.scale).max(18.0));
        let (chosen, rest) = rest.split_top((64.0 * page.scale).max(42.0));
        let (heading, servers) = rest.split_top((13.0 * page.scale).max(14.0));
        let gutter = (page.body.width * 0.25).clamp(106.0, 170.0);
        let (room, last) = ((page.body.width - gutter).max(1.0), facts.votes.last_slot());
        let count = last.min((room / COLUMN_MIN) as u64).max(3);
        let first = (last + 1).saturating_sub(count).min(facts.votes.holes.complete).max(1);
        Layout { page, slots: first..first + count, execution, chosen, heading, servers, gutter, column: room / count as f64 }
    }

    /// A slot's part of a row.
    pub(super) fn column(&self, slot: SlotNumber, row: Area) -> Area {
        Area { left: row.left + self.gutter + (slot - self.slots.start) as f64 * self.column, width: self.column, ..row }
    }

    /// A slot's box in a row.
    pub(super) fn cell(&self, slot: SlotNumber, row: Area) -> Area {
        let (across, down) = ((self.column * 0.04).min(8.0), (row.height * 0.14 - 2.5).clamp(0.5, 3.0 * self.page.scale));
        Area::around(self.column(slot, row).middle(), self.column / 2.0 - across, row.height / 2.0 - down)
    }
}
