//! A partition in the Votes view. The participants stand in the order of their sides, so that a rift can run between them.

use super::layout::Layout;
use super::state::Frame;
use crate::core::config::COORDINATOR;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::quorum::Share;
use netsplit_drawing::rift::{Obstacle, Rift};
use netsplit_drawing::scene::Scene;
use netsplit_drawing::sides::sides_of;

/// The room for the ring of a server's timer, pixels.
const RING: f64 = 6.0;

/// The sides of the run's partition, or of the one that the reader is drawing.
pub(super) struct Partition {
    sides: Vec<Vec<NodeId>>,
    /// `None` without sides, and if they are too entangled.
    pub(super) rift: Option<Rift>,
}

/// The participants from left to right. Those on the coordinator's side stand between the others. A draft moves none.
pub(super) fn columns(frame: &Frame<'_>) -> Vec<NodeId> {
    let run = frame.input.run;
    let sides = sides_of(run.cluster().nodes(), &run.cut_links(), &run.cuts());
    let own = side_of(&sides, COORDINATOR);
    // The client stands on the left, so its side has to.
    let clients_side = frame.client().map_or(own, |client| side_of(&sides, client));
    let left = if clients_side == own { side_of(&sides, NodeId(1)) } else { clients_side };
    let mut columns = Vec::from_iter(frame.participants());
    let rank = |node: &NodeId| match side_of(&sides, *node) {
        side if side == own => (1, None, *node),
        side if side == left => (0, None, *node),
        side => (2, side, *node),
    };
    sorted::sort_few(&mut columns, |a, b| rank(a) < rank(b));
    columns
}

fn side_of(sides: &[Vec<NodeId>], node: NodeId) -> Option<usize> {
    sides.iter().position(|side| side.contains(&node))
}

impl Partition {
    /// `result` is the area of the text that says what the client gets.
    pub(super) fn new(frame: &Frame<'_>, layout: &Layout, result: Area) -> Partition {
        let sides = frame.actors().sides(frame.input.run);
        let mut obstacles = Vec::new();
        let mut add = |node: NodeId, area: Area, is_node: bool| {
            obstacles.extend(side_of(&sides, node).map(|side| Obstacle { area, side, is_node }));
        };
        for server in frame.world.deployment().config.servers() {
            add(server, Area::around(layout.center(server), layout.radius + RING, layout.radius + RING), true);
        }
        add(COORDINATOR, layout.disk, false);
        if let Some(client) = frame.client() {
            add(client, layout.client.area(), true);
            add(client, Area::around(layout.client.center.by(0.0, layout.client.radius + 9.0), 26.0, 8.0), false);
            if !layout.is_narrow {
                add(client, result, false);
            }
        }
        if !layout.is_narrow {
            add(layout.columns[0], layout.doubt, false);
        }
        let rift = Rift::around(layout.network, obstacles, sides.len(), frame.input.options);
        Partition { sides, rift }
    }

    /// Whether the rift runs between two nodes.
    pub(super) fn parts(&self, a: NodeId, b: NodeId) -> bool {
        self.rift.is_some() && side_of(&self.sides, a).zip(side_of(&self.sides, b)).is_some_and(|(a, b)| a != b)
    }

    /// A node's side, if no rift shows it.
    pub(super) fn unseen_side(&self, node: NodeId) -> Option<usize> {
        side_of(&self.sides, node).filter(|_| self.rift.is_none())
    }

    pub(super) fn draw(&self, ground: &mut Scene, labels: &mut Labels, frame: &Frame<'_>) {
        let Some(rift) = &self.rift else { return };
        let shares = Vec::from_iter(self.sides.iter().map(|side| Share::of_nodes(frame.lang(), side.len())));
        rift.draw(ground, labels, frame.actors(), &shares);
    }
}
