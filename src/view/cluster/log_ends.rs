//! The small form of a log: its last entries as a row of cells at the server. It stands in wherever the full form has no room.

use super::frame::Frame;
use super::{faded, traitor};
use crate::contract::inspect::NodeView;
use crate::drawing::arrangement::Notes;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::labels::Labels;
use crate::drawing::layout::Placement;
use crate::drawing::scene::Role;
use crate::drawing::value::Value;
use crate::systems::replicated::majorities::{EndCell, LogEnd};

/// The least radius of a server with a log. A crowd shows logs only when zoomed in, which saves painting hundreds of cells.
const RADIUS_MIN: f64 = 5.0;

/// Draws the logs of those servers that have none yet.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let Some(run) = frame.run else { return };
    let least = if frame.is_crowd() { Placement::NAMED } else { RADIUS_MIN };
    let lacks_log = |node: &&&NodeView| {
        !node.client && frame.placements[node.id.index()].radius >= least && labels.logs.iter().all(|(id, _)| *id != node.id)
    };
    let servers = Vec::from_iter(nodes.iter().filter(lacks_log).map(|node| node.id));
    if !servers.is_empty() {
        crate::systems::log_ends(run, &servers).iter().for_each(|log| draw_log(labels, frame, log));
    }
}

fn draw_log(labels: &mut Labels, frame: &Frame<'_>, LogEnd { server, faces }: &LogEnd) {
    let (node, radius) = (&frame.nodes[server.index()], frame.placements[server.index()].radius);
    let Some(count) = faces.first().map(Vec::len).filter(|count| *count > 0) else { return };
    let height = (radius * 0.45).clamp(4.0, 22.0).round();
    let (pitch, gap) = ((height * 0.9).round(), if height >= 10.0 { 3.0 } else { 1.0 });
    // A traitor's two logs stand side by side, one cell apart.
    let (own, apart) = (pitch * count as f64 - gap, pitch * (count + 1) as f64);
    let Some(area) = place(labels, frame, node, (own + apart * (faces.len() - 1) as f64, height)) else { return };
    faded(&mut labels.sheet, frame.strength(*server), |sheet| {
        for (cells, side) in faces.iter().zip(traitor::face_sides(frame, *server)) {
            let left = if side < 0.0 { area.left } else { area.right() - own };
            for (n, cell) in cells.iter().enumerate() {
                Value::new("", hue(cell), cell.look)
                    .draw(sheet, Area { left: left + pitch * n as f64, width: pitch - gap, ..area });
            }
        }
    });
    labels.protect(area);
    labels.logs.push((*server, area));
}

/// A free area at a server, away from its notes, or else the server's upper edge, unless a pill is there.
fn place(labels: &Labels, frame: &Frame<'_>, node: &NodeView, (width, height): (f64, f64)) -> Option<Area> {
    let (Placement { center, radius }, own) = (frame.placements[node.id.index()], frame.area(node));
    let at = |y: f64| Area::around(Point::new(center.x, y), width / 2.0, height / 2.0);
    let has_pill = !frame.traitors.is_empty();
    let (below, above) = (own.bottom() + 1.0 + height / 2.0, own.top - if has_pill { 9.0 } else { 1.0 } - height / 2.0);
    let places = if matches!(frame.notes[node.id.index()], Notes::Below(1..)) { [above, below] } else { [below, above] };
    let is_free = |area: &Area| frame.panel(node.id).area.contains(*area) && labels.sheet.is_free(*area);
    let beside = [own.right() + 1.0, own.left - 1.0 - width].map(|left| Area { left, ..at(center.y) });
    let free = places.into_iter().map(at).chain(beside).filter(|_| has_pill || radius >= Placement::NAMED).find(is_free);
    free.or((!has_pill).then(|| at(center.y - radius)))
}

fn hue(cell: &EndCell) -> Role {
    cell.face.map(traitor::face_hue).or(cell.epoch.map(Role::epoch)).unwrap_or(Role::Muted)
}
