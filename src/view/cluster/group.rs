//! Many clients as one stack with a count.
//!
//! Every member keeps its id at the stack's place, so keys, selection bands and partition lines still reach it. A click selects
//! the first member, and the group is open while a member is selected.

use super::frame::Frame;
use super::{inscription, node};
use crate::base::NodeId;
use crate::drawing::arrangement::Notes;
use crate::drawing::frame::ViewFrame;
use crate::drawing::labels::Labels;
use crate::drawing::layout::Naming;
use crate::drawing::scene::{Anchor, Role, Scene, Shape};
use crate::drawing::selectable::Selectable;
use crate::words;
use litemap::LiteMap;

pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, members: &[NodeId]) {
    let members: Vec<_> = members.iter().filter_map(|member| frame.nodes.get(member.index())).collect();
    let Some(first) = members.first() else { return };
    let (lang, area) = (frame.options.lang, frame.area(first).inset(2.0));
    let card = Shape::rect(area.corner(), area.width, area.height, area.height / 5.0);
    if frame.options.naming != Naming::None {
        scene.shapes.extend(
            members.iter().map(|node| frame.actors().named(card.clone(), Selectable::Node(node.id), || node::label(frame, node))),
        );
    }
    let card = card.filled(Role::Paper).outlined(Role::Muted, 1.5);
    scene.shapes.extend([6.0, 3.0].map(|by| card.clone().moved(by, -by)));
    let card = if frame.points_at(Selectable::Node(first.id)) { card.outlined(Role::Ink, 3.0) } else { card };
    let count = members.len().to_string();
    let name = words::format(lang, "group.clients", &[("n", &count)]);
    scene.push(frame.actors().named(card, Selectable::Node(first.id), || name.clone()));
    scene.push(Shape::text(area.middle(), count, (area.height * 0.42).round().max(12.0)).bold());

    let mut roles: LiteMap<&str, usize> = LiteMap::new();
    for node in members.iter().filter(|node| node.role.letter != ' ' || node::is_down(node)) {
        *roles.entry(inscription::title(frame, node)).or_default() += 1;
    }
    let roles: Vec<String> = roles.iter().map(|(role, count)| format!("{role}: {count}")).collect();
    for (line, down) in [(name, 0.0), (roles.join(", "), 15.0)].iter().filter(|(line, _)| !line.is_empty()) {
        let below = (area.middle().by(0.0, area.height / 2.0 + 14.0 + down), Anchor::Middle);
        let beside = (area.middle().by(area.width / 2.0 + 14.0, down - 8.0), Anchor::Start);
        labels.put(&[if frame.notes[first.id.index()] == Notes::Right { beside } else { below }], line);
    }
}
