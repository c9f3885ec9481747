//! The places of the Votes view. They depend only on the stage and the order of the participants.

use crate::core::config::COORDINATOR;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, Placement, ViewOptions};

/// The rows of the table: vote, decision and lock.
pub(super) const ROWS: usize = 3;
/// The height of the line below a narrow table, pixels.
const FOOTER: f64 = 17.0;
/// The room above a participant for the ring that marks it, pixels.
const RING_ROOM: f64 = 8.0;

pub(super) struct Layout {
    pub(super) is_narrow: bool,
    /// The radius of a server.
    pub(super) radius: f64,
    /// The part of the stage that has the nodes, and through which a rift runs.
    pub(super) network: Area,
    /// The room for what the client gets: left of it or, on a narrow stage, above it.
    pub(super) result: Area,
    /// The room for the time in doubt: left of the participants or, on a narrow stage, below the table.
    pub(super) doubt: Area,
    /// The card of the coordinator's disk.
    pub(super) disk: Area,
    pub(super) client: Placement,
    /// The participants from left to right.
    pub(super) columns: Vec<NodeId>,
    coordinator: Point,
    participants_y: f64,
    /// The cells, without the headings on their left.
    table: Area,
    /// The left edge of the headings.
    margin: f64,
}

impl Layout {
    pub(super) fn new(options: &ViewOptions, columns: Vec<NodeId>) -> Layout {
        let ViewOptions { width, height, .. } = *options;
        let is_narrow = width < NARROW;
        let (margin, heading, footer) = if is_narrow { (8.0, 62.0, FOOTER) } else { (20.0, 140.0, 0.0) };
        let row = (height * 0.115).clamp(18.0, 76.0);
        let column = ((width - 2.0 * margin - heading) / columns.len() as f64).clamp(1.0, 290.0);
        let (table_width, table_height) = (column * columns.len() as f64, row * ROWS as f64);
        let left = ((width - table_width) / 2.0).max(margin + heading);
        let table = Area { left, top: height - margin / 2.0 - footer - table_height, width: table_width, height: table_height };
        let radius = (height * if is_narrow { 0.07 } else { 0.09 }).min(column * 0.42).clamp(8.0, 48.0);
        let participants_y = table.top - radius - if is_narrow { 7.0 } else { 10.0 };

        let above_table = Area { left: 2.0, top: 2.0, width: width - 4.0, height: table.top - 3.0 };
        let (title, network) = above_table.split_top(if is_narrow { (height * 0.105).clamp(18.0, 46.0) } else { 0.0 });
        let head_top = network.top + margin / 2.0;
        let head_max = participants_y - radius - RING_ROOM - head_top;
        let head = (height * if is_narrow { 0.14 } else { 0.19 }).clamp(48.0, 112.0).min(head_max);
        let band = |left: f64, right: f64| Area { left, top: head_top, width: (right - left).max(0.0), height: head.max(0.0) };
        let x = if is_narrow { width * 0.46 } else { table.middle().x };
        let coordinator = Point::new(x, head_top + head / 2.0);
        let disk_left = x + radius + if is_narrow { 10.0 } else { 20.0 };
        let client_x = if is_narrow { 34.0 } else { x - radius - width * 0.13 };
        let client = Placement { center: Point::new(client_x, coordinator.y), radius: (head * 0.3).clamp(6.0, 20.0) };
        let (result, doubt) = if is_narrow {
            let line = Area { left: margin, top: table.bottom(), width: width - 2.0 * margin, height: FOOTER };
            (Area { top: title.top, height: title.height, ..line }, line)
        } else {
            let beside = Area::around(Point::new(left - heading / 2.0, participants_y), heading / 2.0, radius.max(26.0));
            (band(margin, client_x - client.radius - 12.0), beside)
        };
        Layout {
            is_narrow,
            radius,
            network,
            result,
            doubt,
            disk: band(disk_left, (disk_left + 230.0).min(width - margin)),
            client,
            columns,
            coordinator,
            participants_y,
            table,
            margin: left - heading,
        }
    }

    /// The center of a server.
    pub(super) fn center(&self, server: NodeId) -> Point {
        if server == COORDINATOR { self.coordinator } else { Point::new(self.cell(0, server).middle().x, self.participants_y) }
    }

    pub(super) fn cell(&self, row: usize, participant: NodeId) -> Area {
        let column = self.columns.iter().position(|node| *node == participant).unwrap_or(0);
        let width = self.table.width / self.columns.len() as f64;
        let height = self.table.height / ROWS as f64;
        let cell =
            Area { left: self.table.left + width * column as f64, top: self.table.top + height * row as f64, width, height };
        cell.inset((height / 12.0).min(if self.is_narrow { 2.0 } else { 5.0 }))
    }

    pub(super) fn heading(&self, row: usize) -> Area {
        Area { left: self.margin, width: self.table.left - self.margin - 2.0, ..self.cell(row, NodeId(1)) }
    }
}
