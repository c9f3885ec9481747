//! The places of the Votes view. They depend only on the stage and the number of participants.

use crate::core::config::COORDINATOR;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, ViewOptions};

/// The rows of the table: vote, decision and lock.
pub(super) const ROWS: usize = 3;

pub(super) struct Layout {
    pub(super) is_narrow: bool,
    /// The radius of a server.
    pub(super) radius: f64,
    pub(super) figure: Area,
    /// The card of the coordinator's disk.
    pub(super) disk: Area,
    /// The room for the transaction's client. A narrow stage has none.
    pub(super) client: Option<Area>,
    coordinator: Point,
    participants_y: f64,
    /// The cells, without the headings on their left.
    table: Area,
    column: f64,
    /// The left edge of the headings.
    margin: f64,
}

impl Layout {
    pub(super) fn new(options: &ViewOptions, participants: usize) -> Layout {
        let ViewOptions { width, height, .. } = *options;
        let is_narrow = width < NARROW;
        let (margin, heading) = if is_narrow { (8.0, 62.0) } else { (20.0, 140.0) };
        let row = (height * if is_narrow { 0.14 } else { 0.13 }).clamp(18.0, 76.0);
        let column = ((width - 2.0 * margin - heading) / participants as f64).clamp(1.0, 290.0);
        let (table_width, table_height) = (column * participants as f64, row * ROWS as f64);
        let left = ((width - table_width) / 2.0).max(margin + heading);
        let table = Area { left, top: height - margin / 2.0 - table_height, width: table_width, height: table_height };

        let radius = (height * if is_narrow { 0.075 } else { 0.09 }).min(column * 0.42).clamp(8.0, 48.0);
        let head = (height * 0.2).clamp(48.0, 112.0);
        let x = if is_narrow { width * 0.49 } else { table.middle().x };
        let coordinator = Point::new(x, margin / 2.0 + head / 2.0);
        let band = |left: f64, right: f64| Area { left, top: margin / 2.0, width: (right - left).max(0.0), height: head };
        let disk_left = x + radius + if is_narrow { 8.0 } else { 20.0 };
        let client = (width >= 900.0).then(|| Area::around(coordinator.by(-radius - 140.0, 0.0), 66.0, 26.0));
        Layout {
            is_narrow,
            radius,
            figure: Area { height: head + height * 0.06, ..band(margin, client.map_or(x - radius, |client| client.left) - 6.0) },
            disk: band(disk_left, (disk_left + 290.0).min(width - margin)),
            client,
            coordinator,
            participants_y: table.top - radius - if is_narrow { 3.0 } else { 8.0 },
            table,
            column,
            margin: left - heading,
        }
    }

    /// The center of a server.
    pub(super) fn center(&self, server: NodeId) -> Point {
        if server == COORDINATOR { self.coordinator } else { Point::new(self.cell(0, server).middle().x, self.participants_y) }
    }

    pub(super) fn cell(&self, row: usize, participant: NodeId) -> Area {
        let (left, height) = (self.table.left + self.column * f64::from(participant.0 - 1), self.table.height / ROWS as f64);
        let cell = Area { left, top: self.table.top + height * row as f64, width: self.column, height };
        cell.inset((height / 12.0).min(if self.is_narrow { 2.0 } else { 5.0 }))
    }

    pub(super) fn heading(&self, row: usize) -> Area {
        Area { left: self.margin, width: self.table.left - self.margin - 2.0, ..self.cell(row, NodeId(1)) }
    }
}
