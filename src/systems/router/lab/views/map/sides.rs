//! A partition on the map: where the nodes stand for a dragged line, and the rift between the sides.

use super::Frame;
use super::links::line_end;
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::rift::{Obstacle, Rift};
use netsplit_drawing::sheet::Sheet;

/// The rift between the visible regions and users, and DNS. A partition that the viewer is still drafting replaces the real one.
pub(super) fn rift(frame: &Frame<'_>) -> Option<Rift> {
    let input = frame.input;
    let mut obstacles = Vec::new();
    for (side, nodes) in input.options.draft.as_ref().unwrap_or(&frame.faults.sides).iter().enumerate() {
        for &node in nodes {
            if node == input.traffic.dns {
                obstacles.push(Obstacle { area: frame.stage.dns.area, side, is_node: true });
            } else if input.is_on_map(node) && frame.sees(node) {
                obstacles.push(Obstacle { area: frame.spots[node.index()].area(), side, is_node: true });
            }
        }
    }
    Rift::on_map(frame.stage.area, obstacles, input.options)
}

/// Draws the rift. The nodes of the foot stand at their places in the world, and DNS at its card.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>) {
    for node in (0..frame.spots.len() as u16).map(NodeId) {
        let at = if node == frame.input.traffic.dns { frame.stage.dns.area.middle() } else { line_end(frame, node).point };
        frame.input.actors().stand(sheet.scene(), node, Area::around(at, 0.0, 0.0));
    }
    if let Some(rift) = &frame.rift {
        rift.draw_translucent(sheet, frame.input.actors());
    }
}
