//! The grid's rows during a partition: those of each side stand together on its tint, with a crack between two sides.

use super::live::{Layout, LiveGrid};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::rift;
use netsplit_drawing::sheet::{Sheet, rounded};

/// The servers of one side, or of a bridge.
#[derive(Clone)]
pub struct RowGroup {
    /// Never empty.
    pub servers: Vec<NodeId>,
    pub side: Option<usize>,
    pub has_majority: Option<bool>,
}

impl Layout {
    /// Sorts the rows into groups. The gaps between those take their height from the rows, as far as these can spare it.
    pub fn grouped(mut self, groups: &[RowGroup]) -> Layout {
        const ROW_MIN: f64 = 17.0;
        const GAP_MAX: f64 = 24.0;
        let rows = (self.body.height / self.row).round();
        let gaps = groups.len().saturating_sub(1) as f64;
        if gaps > 0.0 {
            self.gap = (self.row * 0.42).min(GAP_MAX).min((self.row - ROW_MIN) * rows / gaps).max(0.0);
            self.row = (self.body.height - self.gap * gaps) / rows;
        }
        self.groups = groups.to_vec();
        self
    }

    /// The distance of a server's row from the top of the first one.
    pub(super) fn row_offset(&self, server: NodeId) -> f64 {
        let mut offset = 0.0;
        for group in &self.groups {
            if let Some(place) = group.servers.iter().position(|other| *other == server) {
                return offset + self.row * place as f64;
            }
            offset += self.row * group.servers.len() as f64 + self.gap;
        }
        self.row * f64::from(server.0)
    }

    pub(super) fn side_of(&self, server: NodeId) -> Option<usize> {
        self.groups.iter().find(|group| group.servers.contains(&server))?.side
    }
}

impl LiveGrid<'_> {
    /// Draws the tints and cracks, beneath the rows.
    pub(super) fn draw_sides(&self, sheet: &mut Sheet) {
        const CRACK_GAP_MIN: f64 = 4.0;
        let layout = &self.layout;
        for (n, group) in layout.groups.iter().enumerate() {
            let area = Area { height: layout.row * group.servers.len() as f64, ..layout.row(group.servers[0]) };
            if let Some(side) = group.side {
                sheet.push(rift::tint(rounded(area, 10.0), side, group.has_majority, self.actors.options));
            }
            // A bridge's row stands between two sides, and is cut off from neither.
            let is_below_side = n > 0 && group.side.is_some() && layout.groups[n - 1].side.is_some();
            if is_below_side && layout.gap >= CRACK_GAP_MIN {
                rift::draw_level_crack(sheet.scene(), Area { top: area.top - layout.gap, height: layout.gap, ..area });
            }
        }
    }
}
