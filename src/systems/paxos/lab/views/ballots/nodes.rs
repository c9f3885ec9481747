//! The circles of the nodes, each with a capsule for its promise, its ballot or the value that it has learned.

use super::layout::Layout;
use super::{Frame, hue};
use crate::core::node::NodeKind;
use crate::core::proposer::Phase;
use crate::show;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::Disc;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    for node in frame.shown_proposers().chain((0..frame.config.servers()).map(NodeId)) {
        let place = layout.nodes[node.index()];
        draw_circle(sheet, frame, node, place);
        // On a very low stage, the messages need the room below the proposers.
        let has_room = place.radius >= 10.0 && (node.0 < frame.config.servers() || layout.table.top >= 100.0);
        if has_room && !frame.is_down(node) && frame.options.shows("ballots") {
            let width = if node.0 < frame.config.servers() {
                layout.column - 2.0
            } else if place.radius < Placement::NAMED {
                place.radius * 2.5
            } else {
                place.radius * if layout.is_narrow { 2.8 } else { 3.3 }
            };
            draw_capsule(sheet, frame, node, place, width);
        }
    }
}

fn draw_circle(sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId, place: Placement) {
    let (view, lang) = (&frame.nodes[node.index()], frame.lang());
    let (status, hue) = (frame.actors().status(view), hue(view.epoch.unwrap_or(0)));
    let fill = match &frame.world.core(node).kind {
        NodeKind::Proposer(proposer) if matches!(proposer.phase, Phase::Preparing | Phase::Accepting) => Fill::Solid(hue),
        NodeKind::Acceptor(acceptor) if !acceptor.is_voter => Fill::Hatched,
        _ => Fill::Hollow(hue),
    };
    let role = if status == NodeStatus::Running { words::word(lang, view.role.key) } else { words::status(lang, status) };
    let disc = Disc { place, fill, name: &frame.name(node), remarks: &[role] };
    frame.actors().draw_node(sheet, view, disc, || words::node_label(lang, view, &frame.names));
}

fn draw_capsule(sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId, Placement { center, radius }: Placement, width: f64) {
    let numbered = |key, ballot: u64| (vec![frame.numbered(key, ballot), ballot.to_string()], hue(ballot));
    let (texts, role) = match &frame.world.core(node).kind {
        NodeKind::Acceptor(acceptor) if !acceptor.is_voter => (vec![frame.word("no-disk"), "×".to_owned()], Role::Ink),
        NodeKind::Acceptor(acceptor) if acceptor.promised > 0 => numbered("promise", acceptor.promised),
        NodeKind::Proposer(proposer) if proposer.ballot > 0 => numbered("ballot", proposer.ballot),
        NodeKind::Learner(Some(value)) => {
            (vec![frame.about("learned-value", *value, 0), show::label(*value), "✓".to_owned()], Role::Ink)
        }
        _ => return,
    };
    let (height, below) = if radius < Placement::NAMED { (15.0, radius.max(14.0) + 1.5) } else { (20.0, radius) };
    if let Some(chip) = Chip::fitting(texts, Fill::Hollow(role), width, height) {
        chip.draw(sheet, center.by(0.0, below), Anchor::Middle);
    }
}
