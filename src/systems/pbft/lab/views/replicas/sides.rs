//! A partition. No replica leaves its row, so the rift encloses the smaller sides.

use super::layout::{Layout, Panel, Row};
use super::story::Story;
use crate::views::frame::Frame;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::rift::{Obstacle, Rift};
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::sides::{largest_side, separated_nodes, side_of};
use netsplit_words as words;

/// Draws the rift. It comes before all else.
pub(super) fn draw_rift(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    let outer = largest_side(&story.sides);
    // A bridge is on no side, and stays outside.
    let side = |node: NodeId| side_of(&story.sides, node).unwrap_or(outer);
    let mut obstacles = Vec::new();
    let mut speaker = layout.speaker.area();
    if let Some((panel, area)) = layout.panel {
        let is_speakers = !matches!(panel, Panel::Dispute | Panel::ViewChange);
        if is_speakers {
            // The line down to the panel joins the two.
            speaker.height = area.top - speaker.top;
        }
        obstacles.push(Obstacle { area, side: if is_speakers { side(story.speaker) } else { outer }, is_node: false });
    }
    obstacles.push(Obstacle { area: speaker, side: side(story.speaker), is_node: true });
    for (client, &area) in (frame.config.group.replicas..).zip(&layout.clients) {
        obstacles.push(Obstacle { area, side: side(NodeId(client)), is_node: true });
    }
    for row in &layout.rows {
        obstacles.push(Obstacle { area: row.disc.area().union(row.card), side: side(row.node), is_node: true });
    }
    for area in [Some(layout.heading), layout.numbers].into_iter().flatten() {
        obstacles.push(Obstacle { area, side: outer, is_node: false });
    }
    let stage = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height };
    if let Some(rift) = Rift::enclosing(stage, obstacles, outer) {
        rift.draw_translucent(sheet, frame.actors);
    }
}

/// Names the side of each enclosed replica above its disc, where there is room. One side may have several grounds.
pub(super) fn label(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    for (side, node) in separated_nodes(&story.sides) {
        let Some(Row { disc, .. }) = layout.row(node) else { continue };
        let label = Label::new(words::side_letter(frame.options.lang, side), 12.0, Role::Ink).bold();
        sheet.label(&label, &[(disc.center.by(0.0, -disc.radius - 9.0), Anchor::Middle)]);
    }
}
