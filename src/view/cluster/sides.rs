//! The sides of a partition: gray panels, each labeled with its share of the servers, and the cut between them.

use super::FEW;
use super::frame::Frame;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Fill, NodeView};
use netsplit_drawing::arrangement::Panel;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::Labels;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::side_panel;
use netsplit_sim::trace::Loss;
use netsplit_toolkit::past::Past;
use netsplit_words as words;

/// The time for which a loss at the cut stays marked, microseconds. It spans several heartbeats, so the mark does not blink.
const LOSS_SHOWN_US: u64 = 300_000;

pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>) {
    let voters = voters(frame);
    for panel in frame.panels.iter().filter(|panel| panel.side.is_some()) {
        let shares = if panel.header() > 0.0 { shares(frame, panel, &voters) } else { Vec::new() };
        side_panel::draw(scene, labels, frame.options, panel, &shares);
    }
}

/// Draws a dashed line between two sides, with a cross if messages were just lost there. Returns whether it says "lost".
pub(super) fn draw_cut(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, past: Past<'_>) -> bool {
    let beside = frame.panels.iter().rposition(|panel| panel.side.is_some()).map_or(0, |last| last + 1);
    let [left @ Panel { side: Some(_), .. }, right @ Panel { side: Some(_), .. }] = &frame.panels[..beside] else { return false };
    let x = (left.area.right() + right.area.left) / 2.0;
    let is_labeled = match recent_sender(frame, past) {
        Some(sender) => draw_loss(sheet, labels, frame, sender, x, left.area),
        None => false,
    };
    for (from, to) in labels.clear_parts(Point::new(x, left.area.top + 8.0), Point::new(x, left.area.bottom() - 8.0)) {
        sheet.push(Shape::line(from, to).stroked(Role::Ink, 2.0, Dash::Dashed));
    }
    is_labeled
}

/// Marks a message that the partition stopped, with a dashed line from its sender to a cross on the border between the sides at
/// `x`. Returns whether the word "lost" found room.
fn draw_loss(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, sender: &NodeView, x: f64, side: Area) -> bool {
    // The foot of the sides belongs to the results of clients.
    const LOWEST_SHARE: f64 = 0.72;
    const ARM: f64 = 7.0;
    const LABEL_DISTANCE: f64 = 18.0;
    let sender = frame.area(sender);
    let at = Point::new(x, sender.middle().y.min(side.top + side.height * LOWEST_SHARE));
    if let Some(&(from, to)) = labels.clear_parts(sender.nearest(at), at).last()
        && !frame.crosses_node(from, to)
    {
        sheet.push(Shape::line(from, to).stroked(Role::Line, 1.0, Dash::Dashed));
    }
    labels.sheet.reserve(sheet.cross(at, ARM));
    let places = [LABEL_DISTANCE, -LABEL_DISTANCE].map(|down| (at.by(0.0, down), Anchor::Middle));
    labels.put(&places, words::word(frame.options.lang, "message.lost"))
}

/// A node whose message the cut has just stopped: the first leader among them, or else the first node.
fn recent_sender<'a>(frame: &Frame<'a>, past: Past<'_>) -> Option<&'a NodeView> {
    if frame.nodes.len() > FEW || frame.options.draft.is_some() || frame.witness.is_some() {
        return None;
    }
    let now_us = frame.now_us as u64;
    let mut senders = Vec::new();
    past.visit(now_us.saturating_sub(LOSS_SHOWN_US)..=now_us, |event, _| {
        if event.loss() != Some(Loss::Cut) {
            return;
        }
        let link = event.item.place();
        if let Some(sender) = frame.nodes.get(link.node().index())
            && frame.are_apart(sender.id, link.to())
        {
            senders.push(sender);
        }
    });
    senders.into_iter().min_by_key(|sender| (sender.role.fill != Fill::Solid, sender.id))
}

/// The sides in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let voters = voters(frame);
    let mut text = String::new();
    for panel in &frame.panels {
        let Some(side) = panel.side else { continue };
        let nodes = [&panel.servers[..], &panel.clients[..]].concat();
        let side = words::side(frame.options.lang, side, &nodes, &frame.names);
        text += &match shares(frame, panel, &voters).first() {
            Some(share) => format!(" {side} ({share})."),
            None => format!(" {side}."),
        };
    }
    text
}

fn voters(frame: &Frame<'_>) -> Vec<NodeId> {
    frame.run.map(side_panel::voters).unwrap_or_default()
}

fn shares(frame: &Frame<'_>, panel: &Panel, voters: &[NodeId]) -> Vec<String> {
    let Some(run) = frame.run else { return Vec::new() };
    let bridge = match frame.panels.get(1) {
        Some(middle) if middle.side.is_none() => middle.servers.as_slice(),
        _ => &[],
    };
    side_panel::Quorum { run, nodes: frame.nodes, voters }.shares(frame.options.lang, &panel.servers, bridge)
}
