//! A partition: the rift between its sides. Where they are too entangled for one, only the wires show the cuts.

use super::layout::Layout;
use crate::core::config::{BUS, ORDERS, RELAY};
use crate::views::frame::Frame;
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::quorum::Share;
use netsplit_drawing::rift::{Obstacle, Rift};
use netsplit_drawing::scene::Scene;
use netsplit_words as words;

/// The partition at the cursor, or the one that the reader is drawing.
pub(super) struct Sides {
    all: Vec<Vec<NodeId>>,
    pub(super) rift: Option<Rift>,
}

impl Sides {
    pub(super) fn new(frame: &Frame<'_>, layout: &Layout) -> Sides {
        let mut all = frame.actors().sides(frame.input.run);
        all.retain(|side| !side.is_empty());
        let mut sides = Sides { all, rift: None };
        sides.rift = sides.find_rift(frame, layout);
        sides
    }

    fn side_of(&self, node: NodeId) -> Option<usize> {
        self.all.iter().position(|side| side.contains(&node))
    }

    /// A bridge is on no side, so its partition has no rift.
    fn find_rift(&self, frame: &Frame<'_>, layout: &Layout) -> Option<Rift> {
        let mut obstacles = Vec::new();
        for (node, area) in boxes(frame, layout) {
            obstacles.push(Obstacle { area, side: self.side_of(node)?, is_node: true });
        }
        if !frame.has_outbox() {
            obstacles.push(Obstacle { area: layout.relay.whole(), side: self.side_of(ORDERS)?, is_node: false });
        }
        Rift::around(layout.ground, obstacles, self.all.len(), frame.input.options)
    }

    /// Says where the nodes stand, draws the grounds and cracks, and puts each side's count among the labels.
    pub(super) fn draw(&self, ground: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, layout: &Layout) {
        for (node, area) in boxes(frame, layout) {
            frame.actors().stand(ground, node, Area::around(area.middle(), 0.0, 0.0));
        }
        if let Some(rift) = &self.rift {
            let shares = Vec::from_iter(self.all.iter().map(|side| Share::of_nodes(frame.lang(), side.len())));
            rift.draw(ground, labels, frame.actors(), &shares);
        }
    }

    /// A sentence for screen readers about each side.
    pub(super) fn sentences(&self, frame: &Frame<'_>) -> Vec<String> {
        let mut sentences = Vec::new();
        for (n, nodes) in self.all.iter().enumerate() {
            let side = words::side(frame.lang(), n, nodes, &frame.actors().names);
            sentences.push(Share::of_nodes(frame.lang(), nodes.len()).sentence(frame.lang(), &side));
        }
        sentences
    }
}

/// The nodes in view, each with the box around it and its card.
fn boxes(frame: &Frame<'_>, layout: &Layout) -> Vec<(NodeId, Area)> {
    let mut boxes = vec![(ORDERS, layout.orders.whole()), (BUS, layout.bus_station.whole())];
    if frame.has_outbox() {
        boxes.push((RELAY, layout.relay.whole()));
    }
    for client in frame.clients() {
        boxes.push((client, layout.client.body));
    }
    for lane in layout.queues() {
        boxes.push((frame.design.queue_node(lane.queue), lane.queue_station.whole()));
    }
    for lane in &layout.lanes {
        if let Some(consumer) = lane.consumer {
            boxes.push((frame.design.consumer_node(consumer), lane.consumer_station.whole()));
        }
    }
    boxes
}
