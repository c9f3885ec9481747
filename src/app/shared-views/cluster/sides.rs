//! The sides of a partition around a ring: their counts, and the mark of a message that the rift has just stopped.

use super::frame::Frame;
use super::{FEW, link, travel};
use netsplit_base::NodeId;
use netsplit_contract::inspect::Fill;
use netsplit_drawing::arrangement::Panel;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::quorum::{self, Quorum, Share};
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Dash, Role, Scene, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_sim::trace::Loss;
use netsplit_toolkit::past::Past;
use netsplit_words as words;

/// The time for which a loss at the cut stays marked, microseconds. It spans several heartbeats, so the mark does not blink.
const LOSS_SHOWN_US: u64 = 300_000;

pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>) {
    if let Some(rift) = &frame.rift {
        rift.draw(scene, labels, frame.actors(), &shares(frame));
    }
}

/// Marks a message that the partition has just stopped, with a dashed line from its sender to the rift. Returns whether the word
/// "lost" found room.
pub(super) fn draw_loss(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, past: Past<'_>) -> bool {
    const RADIUS: f64 = 10.0;
    let Some((sender, receiver)) = recent_loss(frame, past) else { return false };
    let (from, to) = link::ends(frame, sender, receiver, 0.0);
    let at = from.towards(to, travel::lost_at(frame, from, to));
    if let Some(&(from, to)) = labels.clear_parts(from, at).last()
        && !frame.crosses_node(from, to)
    {
        sheet.push(Shape::line(from, to).stroked(Role::Line, 1.0, Dash::Dashed));
    }
    labels.sheet.reserve(sheet.emblem(Emblem::Burst, at, RADIUS, Role::Ink));
    labels.put(&beside(at, RADIUS + 5.0, 12.0), words::word(frame.options.lang, "message.lost"))
}

/// The sender and the receiver of a message that the partition has just stopped. A leader's is preferred, and then the one with the
/// longest way, which has the most room.
fn recent_loss(frame: &Frame<'_>, past: Past<'_>) -> Option<(NodeId, NodeId)> {
    if frame.rift.is_none() || frame.nodes.len() > FEW || frame.options.draft.is_some() || frame.evidence.is_some() {
        return None;
    }
    let now_us = frame.now_us as u64;
    let mut links = Vec::new();
    past.visit(now_us.saturating_sub(LOSS_SHOWN_US)..=now_us, |event, _| {
        if event.loss() != Some(Loss::Cut) {
            return;
        }
        let link = event.item.place();
        if link.node().max(link.to()).index() < frame.nodes.len() && frame.are_apart(link.node(), link.to()) {
            links.push((link.node(), link.to()));
        }
    });
    links.into_iter().min_by_key(|&(from, to)| {
        let length = frame.placement(from).center.distance(frame.placement(to).center);
        (frame.nodes[from.index()].role.fill != Fill::Solid, from, -length as i32)
    })
}

/// The sides in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let mut text = String::new();
    for (side, (panel, share)) in sides(frame).zip(shares(frame)).enumerate() {
        text.push(' ');
        text += &share.sentence(frame.lang(), &words::side(frame.lang(), side, &panel.nodes(), &frame.names));
    }
    text
}

/// The count of each side.
pub(super) fn shares(frame: &Frame<'_>) -> Vec<Share> {
    let voters = frame.run.map(quorum::voters).unwrap_or_default();
    let bridge = match frame.panels.get(1) {
        Some(middle) if middle.side.is_none() => middle.servers.as_slice(),
        _ => &[],
    };
    let share = |panel: &Panel| match frame.run {
        Some(run) => Quorum { run, nodes: frame.nodes, voters: &voters }.share(frame.lang(), &panel.nodes(), bridge),
        None => Share::of_nodes(frame.lang(), panel.nodes().len()),
    };
    sides(frame).map(share).collect()
}

fn sides<'a>(frame: &'a Frame<'_>) -> impl Iterator<Item = &'a Panel> {
    frame.panels.iter().filter(|panel| panel.side.is_some())
}
