//! The small form of a log: its last entries as a row of cells at the server. It stands in wherever the grid has no room.

use super::frame::Frame;
use super::{faded, traitor};
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::arrangement::Notes;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::Role;
use netsplit_drawing::value::Value;
use netsplit_toolkit::replicated::majorities::{EndCell, LogEnd};

/// The least radius of a server with a log. A crowd shows logs only when zoomed in, which saves painting hundreds of cells.
const RADIUS_MIN: f64 = 5.0;

/// Draws the last log entries as a small row of cells at each server that is large enough.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let Some(run) = frame.run else { return };
    if frame.shared.is_some() {
        return;
    }
    // A large cluster shows logs only when zoomed in, which saves painting hundreds of cells.
    let radius_min = if frame.is_crowd() { Placement::NAMED } else { RADIUS_MIN };
    let mut servers = Vec::new();
    for node in nodes {
        if !node.client && frame.placement(node.id).radius >= radius_min {
            servers.push(node.id);
        }
    }
    if servers.is_empty() {
        return;
    }
    for log in &(netsplit_toolkit::pictures_of(run).log_ends)(run, &servers) {
        draw_log(labels, frame, log);
    }
}

/// The measures of a log's cells, in whole pixels.
struct CellSize {
    height: f64,
    /// The width with the gap.
    pitch: f64,
    gap: f64,
}

impl CellSize {
    /// Cells grow with their server, and are a little higher than wide.
    fn for_radius(radius: f64) -> CellSize {
        const HEIGHT_IN_RADII: f64 = 0.45;
        const HEIGHT_MIN: f64 = 4.0;
        const HEIGHT_MAX: f64 = 22.0;
        const WIDE_GAP_FROM: f64 = 10.0;
        let height = (radius * HEIGHT_IN_RADII).clamp(HEIGHT_MIN, HEIGHT_MAX).round();
        CellSize { height, pitch: (height * 0.9).round(), gap: if height >= WIDE_GAP_FROM { 3.0 } else { 1.0 } }
    }
}

/// Draws one server's row of cells, if it finds a place. A traitor's two logs stand side by side, one cell apart.
fn draw_log(labels: &mut Labels, frame: &Frame<'_>, LogEnd { server, faces }: &LogEnd) {
    let count = faces.first().map_or(0, Vec::len);
    if count == 0 {
        return;
    }
    let CellSize { height, pitch, gap } = CellSize::for_radius(frame.placement(*server).radius);
    let log_width = pitch * count as f64 - gap;
    let next_log_offset = pitch * (count + 1) as f64;
    let width = log_width + next_log_offset * (faces.len() - 1) as f64;
    let Some(area) = place(labels, frame, &frame.nodes[server.index()], width, height) else { return };

    faded(&mut labels.sheet, frame.strength(*server), |sheet| {
        for (cells, side) in faces.iter().zip(traitor::face_sides(frame, *server)) {
            let left = if side < 0.0 { area.left } else { area.right() - log_width };
            for (n, cell) in cells.iter().enumerate() {
                let cell_area = Area { left: left + pitch * n as f64, width: pitch - gap, ..area };
                Value::new("", hue(cell), cell.look).draw(sheet, cell_area);
            }
        }
    });
    labels.protect(area);
}

/// The area for a server's log: a free one next to it or, if there is none or the server is small, on its upper edge. `None` only
/// in a run with a traitor, if no side is free.
fn place(labels: &Labels, frame: &Frame<'_>, node: &NodeView, width: f64, height: f64) -> Option<Area> {
    // In a run with a traitor, the upper edge is taken by the badges that mark the traitor and its audiences.
    if !frame.traitors.is_empty() {
        return free_place(labels, frame, node, width, height);
    }
    let Placement { center, radius } = frame.placement(node.id);
    let on_edge = Area::around(center.by(0.0, -radius), width / 2.0, height / 2.0);
    if radius < Placement::NAMED {
        return Some(on_edge);
    }
    Some(free_place(labels, frame, node, width, height).unwrap_or(on_edge))
}

/// The first free area for a log below, above, right or left of a server, within its panel. Above comes first if the server's
/// notes need the room below.
fn free_place(labels: &Labels, frame: &Frame<'_>, node: &NodeView, width: f64, height: f64) -> Option<Area> {
    const GAP: f64 = 1.0;
    const GAP_FOR_PILL: f64 = 9.0;
    let center = frame.placement(node.id).center;
    let server = frame.area(node);
    let centered_at = |y: f64| Area::around(Point::new(center.x, y), width / 2.0, height / 2.0);
    let gap_above = if frame.traitors.is_empty() { GAP } else { GAP_FOR_PILL };
    let above = centered_at(server.top - gap_above - height / 2.0);
    let below = centered_at(server.bottom() + GAP + height / 2.0);
    let right = Area { left: server.right() + GAP, ..centered_at(center.y) };
    let left = Area { left: server.left - GAP - width, ..right };

    let has_notes_below = matches!(frame.notes[node.id.index()], Notes::Below(1..));
    let places = if has_notes_below { [above, below, right, left] } else { [below, above, right, left] };
    places.into_iter().find(|area| frame.panel(node.id).area.contains(*area) && labels.sheet.is_free(*area))
}

/// An entry that only one face of a traitor has gets that face's color, and any other entry the color of its epoch.
fn hue(cell: &EndCell) -> Role {
    match (cell.face, cell.epoch) {
        (Some(face), _) => traitor::face_hue(face),
        (None, Some(epoch)) => Role::epoch(epoch),
        (None, None) => Role::Muted,
    }
}
