//! The servers that saved a write and those that elected the leader: an outline around each group, and a tag on each member.

mod captions;
pub(super) mod log;
mod outline;

use super::frame::Frame;
use super::label::Labels;
use crate::base::NodeId;
use crate::contract::inspect::{NodeStatus, NodeView};
use crate::drawing::chip::{Chip, Fill};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Role, Scene};
use crate::systems::past::Past;
use crate::systems::replicated::majorities::{Group, Majorities, Stage};
use crate::systems::replicated::quorum::majority;
use crate::words::render;
use outline::Outline;

/// The height of a member's tag.
const TAG: f64 = 16.0;

/// The system's facts, unless the picture has another subject: a traitor, a violation or named machines.
pub(super) fn of(frame: &Frame<'_>, past: Past<'_>) -> Option<Majorities> {
    let is_plain = frame.traitors.is_empty() && frame.names.nodes.given(NodeId(0)).is_none();
    crate::systems::majorities(frame.run.filter(|run| is_plain && run.fallen() == 0)?, past)
}

/// A group with its look and its words.
pub(super) struct Drawn<'a> {
    group: &'a Group,
    role: Role,
    outline: Outline,
    tag: String,
    title: String,
    /// `3 of 5`.
    count: String,
    /// The result of that count: `so S2 leads`.
    result: String,
}

/// The groups of a picture: first the servers that saved the write, then the voters.
pub(super) fn groups<'a>(frame: &'a Frame<'_>) -> Vec<Drawn<'a>> {
    let Some(facts) = &frame.majorities else { return Vec::new() };
    let servers = frame.cluster().servers;
    let count = if facts.stage() == Some(Stage::Pending) { "majorities.confirmed" } else { "majorities.count" };
    let drawn = |group: &'a Group, role, name: &str, result: &str| {
        let [n, of, needs] = [group.members.len(), servers.into(), majority(servers)].map(|n| n.to_string());
        let (leader, write) = (frame.name(group.leader), facts.write.as_ref().map_or("", |write| &write.text));
        let args = [("leader", &*leader), ("write", write), ("n", &n), ("of", &of), ("needs", &needs)];
        let [tag, title, count, result] = [&format!("{name}.tag"), name, count, result].map(|key| frame.say(key, &args));
        Drawn { group, role, outline: Outline::around(frame, &group.members), tag, title, count, result }
    };
    let result = if facts.stage() == Some(Stage::Pending) { "majorities.needs" } else { "majorities.commits" };
    let saved = facts.saved.as_ref().map(|group| drawn(group, Role::epoch(group.epoch), "majorities.saved", result));
    let voted = facts.voted.as_ref().map(|group| {
        let hue = Some(Role::epoch(group.epoch)).filter(|hue| saved.as_ref().is_none_or(|saved| saved.role != *hue));
        drawn(group, hue.unwrap_or(Role::Muted), "majorities.voted", "majorities.leads")
    });
    saved.into_iter().chain(voted).filter(|drawn| !drawn.group.members.is_empty()).collect()
}

/// The groups in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>, groups: &[Drawn<'_>]) -> String {
    let sentence = |Drawn { group, title, count, result, .. }: &Drawn<'_>| {
        format!(" {title}: {} ({count}, {result}).", render::nodes(frame.lang(), &group.members, frame.names.nodes))
    };
    let verdict = captions::verdict(frame).map(|(small, large)| format!(" {small} {large}."));
    groups.iter().map(sentence).chain(verdict).collect()
}

/// Draws the texts and the outlines, except across the sides of a partition.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, groups: &[Drawn<'_>]) {
    if frame.panels.len() > 1 {
        return;
    }
    captions::draw(labels, frame, groups);
    groups.iter().for_each(|drawn| drawn.outline.draw(scene, labels, drawn.role));
}

/// Draws a tag on each member that has room for one.
pub(super) fn draw_tags(labels: &mut Labels, frame: &Frame<'_>, groups: &[Drawn<'_>], nodes: &[&NodeView]) {
    let is_inherited = frame.majorities.as_ref().and_then(Majorities::stage) == Some(Stage::Inherited);
    let both = if is_inherited { "majorities.both" } else { "majorities.voted-and-saved" };
    for node in nodes {
        let placement = frame.placements[node.id.index()];
        let (text, role) = match Vec::from_iter(groups.iter().filter(|drawn| drawn.group.members.contains(&node.id)))[..] {
            [] => continue,
            [only] => (only.tag.clone(), only.role),
            _ => (frame.word(if placement.radius >= 40.0 { both } else { "majorities.both.short" }), Role::Ink),
        };
        let (chip, at) = (Chip::new(text, Fill::Solid(role), TAG), tag_place(node, placement));
        let area = chip.area(at, Anchor::Middle);
        let covers = |other: &&NodeView| other.id != node.id && frame.area(other).inset(3.0).overlaps(area);
        if placement.radius >= Placement::LETTERED && !labels.covers(area) && !nodes.iter().any(covers) {
            chip.draw(&mut labels.sheet, at, Anchor::Middle);
            labels.protect(area);
        }
    }
}

/// The middle of a tag: on a server's upper edge, clear of its name and its badges.
fn tag_place(node: &NodeView, Placement { center, radius }: Placement) -> Point {
    let has_badge = node.status == NodeStatus::Paused || node.wall_skew_us != 0;
    let top = center.y - radius;
    Point::new(center.x, top - (top - TAG / 2.0).clamp(0.0, if has_badge { 14.0 } else { 3.0 }))
}
