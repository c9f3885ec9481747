//! The places of the picture's rows and columns: name, entries, vote and count.

use super::facts::{Facts, longest};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::Text;
use netsplit_toolkit::given::Answers;

/// The heights of the headings and of the bracket below the rows, pixels.
pub(super) const HEAD: f64 = 24.0;
const FOOT: f64 = 30.0;
const ROW_MIN: f64 = 16.0;
/// The height of a vote's reason where it stands below the entries.
pub(super) const REASON: f64 = 16.0;
/// The width of an entry below which the reasons give up their column.
const CELL_MIN: f64 = 17.0;

/// The place of a vote's reason.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reasons {
    Beside,
    Below,
    Omitted,
}

/// The areas are those of the first row.
pub(super) struct Layout {
    pub(super) row: Area,
    pub(super) name: Area,
    first_cell: Area,
    pub(super) vote: Area,
    pub(super) count: Area,
    pub(super) reasons: Reasons,
    /// The size of ordinary text.
    pub(super) font: f64,
}

impl Layout {
    /// Lays out the rows below `top`; `None` if they do not fit.
    pub(super) fn new(facts: &Facts<'_>, answers: Answers, top: f64) -> Option<Layout> {
        let options = facts.input.options;
        let height = ((options.height - top - HEAD - FOOT) / facts.servers.len() as f64).min(80.0).floor();
        if height < ROW_MIN || options.width < 240.0 {
            return None;
        }
        let (margin, font, count_width) = match options.width {
            ..560.0 => (3.0, 12.0, 62.0),
            ..860.0 => (6.0, 13.0, 76.0),
            _ => (16.0, 16.0, 140.0),
        };
        let row = Area { left: margin, top: top + HEAD, width: options.width - 2.0 * margin, height };
        let widest_name = facts.nodes().map(|node| Text::width_of(&facts.name(node), font * 1.45)).fold(0.0, f64::max);
        let (name, rest) = row.split_left((widest_name + font * 1.4).clamp(font * 3.0, row.width * 0.2));
        // The first leader's entry has its column from the start.
        let columns = longest(&facts.logs).max(longest(&facts.given.0) + 1) as f64;
        let free = rest.width - count_width;
        let beside = (free - columns * CELL_MIN).min(font * 18.0);
        let (reasons, vote_width) = match answers {
            Answers::Hidden => (Reasons::Omitted, 0.0),
            Answers::Shown if beside >= 230.0 => (Reasons::Beside, beside),
            Answers::Shown if height >= 20.0 + REASON => (Reasons::Below, 30.0),
            Answers::Shown => (Reasons::Omitted, 30.0),
        };
        let cell_height = if reasons == Reasons::Below { height - REASON } else { height };
        let cell_width = ((free - vote_width) / columns).min((cell_height * 1.1).max(36.0));
        let first_cell = Area { width: cell_width, height: cell_height, ..rest };
        let (before_count, count) = rest.split_left(free);
        let spare = free - vote_width - cell_width * columns;
        let (_, vote) = before_count.split_left(cell_width * columns + spare / 3.0);
        Some(Layout { row, name, first_cell, vote, count, reasons, font: f64::min(font, (height * 0.6).max(Text::LEAST)) })
    }

    /// An area of the first row, moved to a server's row.
    pub(super) fn at(&self, area: Area, node: NodeId) -> Area {
        Area { top: area.top + self.row.height * f64::from(node.0), ..area }
    }

    /// The box of the entry with this index, from 1.
    pub(super) fn cell(&self, node: NodeId, index: usize) -> Area {
        let Area { width, height, .. } = self.first_cell;
        let center = self.at(self.first_cell, node).middle().by(width * (index - 1) as f64, 0.0);
        Area::around(center, width * 0.46, (height * 0.4).min(width.max(14.0)))
    }
}
