//! The failed checks in a row that each health checker has seen of a region that fails only some requests.

use super::MapInput;
use crate::Router;
use crate::core::role::Role as Core;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};

/// The counts of all checkers.
pub(super) struct Doubts {
    /// By checker. One that votes against the region has the threshold.
    counts: Vec<u32>,
    threshold: u32,
}

impl Doubts {
    /// `None` if a single failure decides, so that nothing is counted.
    pub(super) fn about(input: &MapInput<'_>, run: &dyn Run, region: NodeId) -> Option<Doubts> {
        let world = CheckedWorld::<Router>::of(run)?.world();
        let region = usize::from(world.deployment().config().region_at(region)?);
        let mut doubts = Doubts { counts: Vec::new(), threshold: 0 };
        for checker in &input.traffic.checkers {
            let Core::Checker(checker) = world.core(checker.node) else { continue };
            let view = checker.views()[region];
            doubts.threshold = checker.config().threshold;
            doubts.counts.push(if view.is_healthy { view.against } else { doubts.threshold });
        }
        (doubts.threshold > 1).then_some(doubts)
    }

    /// Draws a box for each checker. It fills with each failure, and empties with a check that passes.
    pub(super) fn draw(&self, sheet: &mut Sheet, input: &MapInput<'_>, area: Area) {
        let (above, row) = area.split_top(16.0);
        let title = Label::new(input.numbered("doubts", self.threshold.into()), 12.0, Role::Ink);
        sheet.write_rimmed(&Label::first_within([title], area.width), above.middle());
        let pitch = row.width / self.counts.len() as f64;
        for (n, &count) in self.counts.iter().enumerate() {
            let cell = Area { left: row.left + n as f64 * pitch, width: pitch * 0.86, ..row };
            let (_, level) = cell.split_top(cell.height * (1.0 - f64::from(count) / f64::from(self.threshold)).max(0.0));
            sheet.push(rounded(cell, 2.0).filled(Role::Paper).outlined(Role::Line, 1.0));
            sheet.push(rounded(level, 2.0).filled(Role::Violated).faded(0.45));
            let digit = Label::new(count.to_string(), 12.0, if count == 0 { Role::Muted } else { Role::Ink });
            sheet.write(&Label::first_within([digit], cell.width), cell.middle(), Anchor::Middle);
        }
    }
}
