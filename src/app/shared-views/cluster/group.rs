//! Many clients as one stack with a count.
//!
//! Every member keeps its id at the stack's place, so keys, selection bands and partition lines still reach it. A click selects
//! the first member, and the group is open while a member is selected.

use super::frame::Frame;
use super::{inscription, node};
use litemap::LiteMap;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::arrangement::Notes;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::Naming;
use netsplit_drawing::node::person;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;

/// Draws a collapsed group of clients as one stack at the place of its first member, with its size and its members' roles as a
/// caption.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, members: &[NodeId]) {
    const CAPTION_DISTANCE: f64 = 14.0;
    const LINE: f64 = 15.0;
    const RISE_BESIDE: f64 = 8.0;
    let members: Vec<_> = members.iter().filter_map(|member| frame.nodes.get(member.index())).collect();
    let Some(first) = members.first() else { return };
    let area = frame.placement(first.id).area();
    let name = frame.numbered("group.clients", members.len() as u64);
    draw_stack(scene, frame, &members, &name);
    for (line, down) in &[(name, 0.0), (role_counts(frame, &members), LINE)] {
        if line.is_empty() {
            continue;
        }
        let place = if frame.notes[first.id.index()] == Notes::Right {
            (area.middle().by(area.width / 2.0 + CAPTION_DISTANCE, down - RISE_BESIDE), Anchor::Start)
        } else {
            (area.middle().by(0.0, area.height / 2.0 + CAPTION_DISTANCE + down), Anchor::Middle)
        };
        labels.put(&[place], line);
    }
}

/// Draws a group of clients as a stack of three circles. The top one shows a person and their number, and a click on it selects the first
/// member.
fn draw_stack(scene: &mut Scene, frame: &Frame<'_>, members: &[&NodeView], name: &str) {
    const LOWER_OFFSETS: [f64; 2] = [6.0, 3.0];
    let place = frame.placement(members[0].id);
    let circle = Shape::circle(place.center, place.radius);
    // An invisible circle keeps each member's id in the picture.
    if frame.options.naming != Naming::None {
        for member in members {
            scene.push(frame.actors().named(circle.clone(), Selectable::Node(member.id), || node::label(frame, member)));
        }
    }
    let circle = circle.filled(Role::Paper).outlined(Role::Muted, 1.5);
    for offset in LOWER_OFFSETS {
        scene.push(circle.clone().moved(-offset, 0.0));
    }
    let first = Selectable::Node(members[0].id);
    let top = if frame.points_at(first) { circle.outlined(Role::Ink, 3.0) } else { circle };
    scene.push(frame.actors().named(top, first, || name.to_owned()));
    scene.shapes.extend(person(place, Role::Ink));
    scene.shapes.extend(inscription::number_tag(place, members.len()));
}

/// How many members have each role or are down, in alphabetical order: `crashed: 1, waiting: 7`.
fn role_counts(frame: &Frame<'_>, members: &[&NodeView]) -> String {
    let mut roles: LiteMap<&str, usize> = LiteMap::new();
    for node in members.iter().filter(|node| node.role.letter != ' ' || node::is_down(node)) {
        *roles.entry(inscription::title(frame, node)).or_default() += 1;
    }
    let roles: Vec<String> = roles.iter().map(|(role, count)| format!("{role}: {count}")).collect();
    roles.join(", ")
}
