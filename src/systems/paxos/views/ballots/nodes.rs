//! The circles of the nodes, each with a capsule for its promise, its ballot or the value that it has learned.

use super::layout::Layout;
use super::{Frame, fitting, hue, rounded};
use crate::base::NodeId;
use crate::contract::inspect::NodeStatus;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::systems::paxos::core::node::NodeKind;
use crate::systems::paxos::core::proposer::Phase;
use crate::systems::paxos::show;
use crate::words;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    for node in frame.proposers().chain((0..frame.config.servers()).map(NodeId)) {
        let place = layout.nodes[node.index()];
        frame.actors().draw_rings(sheet, &frame.nodes[node.index()], place);
        draw_circle(sheet, frame, node, place);
        // On a very low stage, the messages need the room below the proposers.
        let has_room = place.radius >= 10.0 && (node.0 < frame.config.servers() || layout.table.top >= 100.0);
        if has_room && !frame.is_down(node) {
            let width = if node.0 < frame.config.servers() {
                layout.column - 2.0
            } else {
                place.radius * if place.radius < Placement::NAMED { 2.5 } else { 3.3 }
            };
            draw_capsule(sheet, frame, node, place, width);
        }
    }
}

fn draw_circle(sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId, Placement { center, radius }: Placement) {
    let (view, status, kind) = (&frame.nodes[node.index()], frame.status(node), &frame.world.core(node).kind);
    let (lang, hue, line) = (frame.options.lang, hue(view.epoch.unwrap_or(0)), (radius / 6.0).min(2.0));
    let is_active = matches!(kind, NodeKind::Proposer(proposer) if matches!(proposer.phase, Phase::Preparing | Phase::Accepting));
    let is_voteless = matches!(kind, NodeKind::Acceptor(acceptor) if !acceptor.is_voter);
    let circle = Shape::circle(center, radius).filled(Role::Paper);
    let (circle, ink, muted) = match frame.is_down(node) {
        true => (circle.stroked(Role::Line, line, Dash::Dashed), Role::Muted, Role::Muted),
        false if is_active => (circle.filled(hue), Role::OnEpoch, Role::OnEpoch),
        false if is_voteless => (circle.stroked(Role::Muted, line, Dash::Dotted), Role::Muted, Role::Muted),
        false => (circle.outlined(hue, line), Role::Ink, Role::Ink),
    };
    sheet.push(frame.actors().named(circle, Selectable::Node(node), || words::node_label(lang, view, &frame.names)));
    frame.actors().draw_status(sheet, view, Placement { center, radius });
    let role = if status == NodeStatus::Running { words::word(lang, view.role.key) } else { words::status(lang, status) };
    let name = |size: f64| Label::new(frame.name(node), size.floor(), ink).bold();
    let titled = (radius >= Placement::TITLED).then(|| name(radius * 0.5).line(role, (radius * 0.3).floor().min(14.0), muted));
    let plain =
        [frame.name(node), frame.name(node).replace(|c: char| !c.is_ascii_digit(), "")].map(|text| Label::new(text, 12.0, ink));
    let labels = titled.into_iter().chain([name(radius * 0.62)]).chain(plain);
    if let Some(label) = fitting(labels, 2.0 * radius - 2.0, 2.0 * radius) {
        sheet.write(&label, center.by(0.0, -(radius * 0.06).min(2.0)), Anchor::Middle);
    }
    sheet.reserve(Area::around(center, radius, radius));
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
    let size = if radius >= 40.0 { 13.0 } else { 12.0 };
    let labels = texts.into_iter().map(|text| Label::new(text, size, role).bold());
    let Some(label) = fitting(labels, width - 8.0, size * 2.0) else { return };
    let half_height = if radius < Placement::NAMED { 7.5 } else { 10.0 };
    let at = Point::new(center.x, center.y + radius.max(14.0) + if radius < Placement::NAMED { 1.5 } else { 0.0 });
    let area = Area::around(at, (label.width() / 2.0 + half_height - 3.0).min(width / 2.0), half_height);
    sheet.push(rounded(area, half_height).filled(Role::Paper).outlined(role, 1.3));
    sheet.write(&label, at, Anchor::Middle);
    sheet.reserve(area);
}
