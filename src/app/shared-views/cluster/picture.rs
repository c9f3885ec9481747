//! Draws the parts of a cluster picture. A label takes the first free place, so the order of drawing is also one of priority.

use super::faces::Faces;
use super::frame::Frame;
use super::headline::{self, Headline};
use super::program::banner::Banner;
use super::{
    DETAILED, chips_height, cost, draw_chips, group, last_entries, link, log_ends, logs, message, node, notes, program, requests,
    sides, tokens, traitor, travel, votes,
};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::cost::Cost;
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::{Labels, remove_halos};
use netsplit_drawing::layout::{self, Naming, Placement, ViewOptions};
use netsplit_drawing::legend::Legend;
use netsplit_drawing::scene::{Form, Role, Scene, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::past::Past;
use netsplit_words as words;

/// A frame, with the facts that only one part of the picture needs.
pub(super) struct Picture<'a> {
    pub(super) frame: &'a Frame<'a>,
    /// The sides of the actual partition. The frame's panels may show a draft instead.
    pub(super) sides: &'a [Vec<NodeId>],
    pub(super) banner: Option<Banner>,
    pub(super) faces: Option<Faces>,
    pub(super) rival_costs: Option<[&'a Cost; 2]>,
    pub(super) headline: Option<Headline>,
}

impl Picture<'_> {
    /// Draws three layers: nodes, links and messages; the labels above them; and the chips on top.
    pub(super) fn draw(&self, past: Past<'_>) -> Scene {
        const FIRST_CHIP: Point = Point::new(12.0, layout::STRIP / 2.0 + 4.0);
        let frame = self.frame;
        let options = frame.options;
        let nodes = nodes_in_view(frame);
        let mut sheet = Sheet::new(options);
        let mut labels = Labels::new(options);
        let mut chips = Vec::new();

        let chips_width = draw_chips(&mut chips, frame.chips, FIRST_CHIP, options.width);
        labels.sheet.reserve(Area { left: 0.0, top: 0.0, width: chips_width, height: chips_height(frame) });
        reserve_nodes(&mut labels.sheet, frame, &nodes);
        last_entries::draw(&mut labels, frame);
        self.draw_panels(&mut sheet, &mut labels);
        self.draw_node_data(&mut sheet, &mut labels, &nodes);
        let unplaced = self.draw_explanations(&mut sheet, &mut labels);
        self.draw_network(&mut sheet, &mut labels, &nodes, past);

        let summary = if options.naming == Naming::Full { self.summary() } else { String::new() };
        let mut scene = sheet.finish(summary);
        scene.shapes.extend(labels.sheet.finish(String::new()).shapes);
        scene.shapes.extend(logs::grid(frame, unplaced));
        scene.shapes.extend(chips);
        // The paper-colored halos around texts would show on the tinted sides of a partition.
        if frame.panels.len() > 1 {
            remove_halos(&mut scene.shapes);
        }
        scene
    }

    /// The picture in sentences for screen readers.
    fn summary(&self) -> String {
        let frame = self.frame;
        let mut text =
            words::cluster_label(frame.options.lang, frame.nodes, frame.messages.len(), frame.now_us as u64, &frame.names);
        if let Some(banner) = &self.banner {
            text += banner.sentences.trim_end();
        }
        if let Some((number, words)) = &self.headline {
            text += &format!(" {number} {words}.");
        }
        text += &sides::sentences(frame);
        text += &logs::sentences(frame);
        text += &requests::sentences(frame);
        if let Some(faces) = &self.faces {
            text += &faces.sentences(frame);
        }
        text + &votes::sentences(frame)
    }

    /// Draws the parts whose places are fixed: the sides, the costs and the banner.
    fn draw_panels(&self, sheet: &mut Sheet, labels: &mut Labels) {
        let frame = self.frame;
        sides::draw(sheet.scene(), labels, frame);
        logs::protect_grid(labels, frame);
        if let Some([own, rival]) = self.rival_costs {
            cost::draw(labels, frame, [own, rival], chips_height(frame));
            cost::draw_links(sheet, frame, own);
        }
        if let Some(banner) = &self.banner {
            banner.draw(labels, chips_height(frame), frame.options.width);
        }
    }

    /// Draws the cards, notes and logs beside the nodes.
    fn draw_node_data(&self, sheet: &mut Sheet, labels: &mut Labels, nodes: &[&NodeView]) {
        let frame = self.frame;
        if let Some(facts) = frame.program {
            program::cards::draw(labels, frame, facts);
        }
        // The values of two faces get their places before the small logs.
        let logs_first = self.faces.is_none();
        if logs_first {
            log_ends::draw(labels, frame, nodes);
        }
        let with_card = match &self.faces {
            Some(faces) => faces.draw(sheet, labels, frame),
            None => Vec::new(),
        };
        let without_card = Vec::from_iter(nodes.iter().copied().filter(|node| !with_card.contains(&node.id)));
        notes::draw(labels, frame, &without_card);
        if !logs_first {
            log_ends::draw(labels, frame, nodes);
        }
    }

    /// Draws the lost copies, the callout, the headline and the legend, in the room that the nodes' data has left. Returns a
    /// callout or headline without room, which a tally can tell instead.
    fn draw_explanations(&self, sheet: &mut Sheet, labels: &mut Labels) -> Option<Callout> {
        let frame = self.frame;
        logs::draw_losses(sheet, labels, frame);
        votes::keep_callout_off_arrows(labels, frame);
        let mut unplaced = logs::draw_callout(labels, frame);
        if let Some(headline @ (number, words)) = &self.headline
            && !headline::draw(labels, frame, headline)
        {
            unplaced.get_or_insert_with(|| Callout::new(format!("{number} {words}"), ""));
        }
        draw_legend(labels, frame);
        unplaced
    }

    /// Draws links, votes and losses, the nodes above them, and the messages on top.
    fn draw_network(&self, sheet: &mut Sheet, labels: &mut Labels, nodes: &[&NodeView], past: Past<'_>) {
        let frame = self.frame;
        link::draw(sheet.scene(), labels, frame, self.sides);
        votes::draw(sheet, labels, frame);
        votes::draw_refusals(sheet, labels, frame);
        let has_losses = match frame.program {
            Some(facts) => program::losses::draw(sheet, labels, frame, facts),
            None => false,
        };
        // The rift marks the losses that it finds in the past. It gets an empty past if they are drawn already.
        let unmarked = if has_losses { Past::default() } else { past };
        let has_lost_mark = sides::draw_loss(sheet, labels, frame, unmarked);
        let mut messages = travel::place(frame);
        let tokens = tokens::take(frame, &mut messages);
        tokens::draw_arrows(sheet, &tokens);
        let first_node = sheet.scene().shapes.len();
        draw_nodes(sheet.scene(), labels, frame, nodes);
        let trails = message::draw(labels, frame, &messages, has_lost_mark);
        let above = sheet.scene().shapes.split_off(first_node);
        sheet.scene().shapes.extend(trails.into_iter().chain(above));
        tokens::draw(labels, frame, &tokens);
        if let Some(rift) = &frame.rift {
            rift.draw_hint(labels, frame.actors());
        }
    }
}

fn nodes_in_view<'a>(frame: &Frame<'a>) -> Vec<&'a NodeView> {
    frame
        .nodes
        .iter()
        .filter(|node| frame.placements.get(node.id.index()).is_some_and(|placement| frame.sees(placement)))
        .collect()
}

/// Keeps labels off the nodes, which are drawn after most of them.
fn reserve_nodes(sheet: &mut Sheet, frame: &Frame<'_>, nodes: &[&NodeView]) {
    for node in nodes {
        sheet.reserve(frame.area(node));
    }
    traitor::reserve_pills(sheet, frame, nodes);
}

/// Draws each node, or its closed group once. In a small cluster, messages then fade while they pass the nodes' texts.
fn draw_nodes(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let first = scene.shapes.len();
    for node in nodes {
        match frame.group(node.id) {
            None => node::draw(scene, frame, node, frame.placement(node.id)),
            Some(first) if first == node.id => group::draw(scene, labels, frame, &frame.panel(first).clients),
            Some(_) => {}
        }
    }
    if frame.is_crowd() {
        letters_last(&mut scene.shapes, first);
    } else if nodes.len() <= DETAILED {
        let texts = scene.shapes[first..].iter().filter(|shape| matches!(shape.form, Form::Text(_)));
        for text in texts {
            labels.protect(text.area());
        }
    }
}

/// Nodes of a crowd do not cover each other: all their texts are drawn after all their circles, and those in one font together,
/// because a canvas takes its time to change fonts.
fn letters_last(shapes: &mut Vec<Shape>, from: usize) {
    let nodes = shapes.split_off(from);
    let (texts, others): (Vec<Shape>, Vec<Shape>) = nodes.into_iter().partition(|shape| matches!(shape.form, Form::Text(_)));
    let bold = |shape: &Shape| matches!(&shape.form, Form::Text(text) if text.bold);
    let (bold, plain): (Vec<Shape>, Vec<Shape>) = texts.into_iter().partition(bold);
    shapes.extend(others.into_iter().chain(bold).chain(plain));
}

/// Draws a legend for the hues of the latest epochs, if the nodes are too many or too small to show their epochs as numbers.
/// There is none before the second epoch, or in a picture without such hues.
fn draw_legend(labels: &mut Labels, frame: &Frame<'_>) {
    if frame.has_grid() {
        return;
    }
    if !frame.is_crowd() && frame.placements.first().is_some_and(|placement| placement.radius >= Placement::READ) {
        return;
    }
    const EPOCHS_MAX: usize = 4;
    let mut epochs: Vec<u64> = frame.nodes.iter().filter_map(|node| node.epoch).filter(|&epoch| epoch > 0).collect();
    epochs.extend(frame.messages.iter().filter_map(|message| message.epoch).filter(|&epoch| epoch > 0));
    sorted::sort(&mut epochs);
    epochs.dedup();
    if frame.options.hueless || frame.counts_messages() || epochs.last().is_none_or(|&last| last < 2) {
        return;
    }
    let swatch = |epoch| Shape::rect(Point::new(0.0, -6.0), 12.0, 12.0, 3.0).filled(Role::epoch(epoch));
    let item = |&epoch: &u64| (vec![swatch(epoch)], words::epoch(frame.options.lang, frame.names.system, epoch));
    let ViewOptions { width, height, .. } = *frame.options;
    let mut legend = Scene::new(width, height, "");
    let items = epochs[epochs.len().saturating_sub(EPOCHS_MAX)..].iter().map(item);
    Legend::new(frame.options, Vec::new()).with(items).draw(&mut legend, frame.options, width);
    labels.put_within(Area { left: 0.0, top: 0.0, width, height }, legend.shapes);
}
