//! Parts the sides of a partition without moving a server. A client that would be on the wrong side moves to its own.

use super::{Arrangement, Notes, Subject, servers};
use crate::geometry::{Area, Point};
use crate::layout::{Placement, ViewOptions};
use crate::rift::{Obstacle, Rift};
use netsplit_base::NodeId;
use netsplit_sim::plan::Cluster;

/// The room for a client's request and its state, pixels.
const RESULT: (f64, f64) = (92.0, 36.0);
/// The same for a playground's large answer, in multiples of its font size.
const ANSWER: (f64, f64) = (6.6, 2.3);
/// The room for a client is generous, so its edge may touch something else, pixels.
const OVERLAP: f64 = 6.0;
/// The number of places along each edge of the stage that a client may move to.
const PLACES_ALONG: u8 = 9;

/// What decides the room that each node takes.
pub(super) struct Parting<'a> {
    pub(super) subject: Subject,
    pub(super) cluster: Cluster,
    pub(super) options: &'a ViewOptions,
    pub(super) sides: &'a [Vec<NodeId>],
    pub(super) has_answers: bool,
}

impl Parting<'_> {
    /// The rift through the arrangement of an undivided cluster. `None` if servers would have to move, or a node is on no side.
    pub(super) fn rift(&self, whole: &mut Arrangement) -> Option<Rift> {
        let [panel] = &whole.panels[..] else { return None };
        let area = panel.area;
        let obstacles = self.obstacles(whole);
        if obstacles.iter().filter(|obstacle| obstacle.is_node).count() < panel.servers.len() + panel.clients.len() {
            return None;
        }
        let servers = self.obstacles_of(whole, &|node| !self.cluster.is_client(node));
        // The reader may have drawn the line while an earlier partition had moved a client.
        let passes_client = servers.iter().any(|obstacle| obstacle.side != servers[0].side)
            && Rift::is_drawn(&servers, self.options)
            && !Rift::is_drawn(&obstacles, self.options);
        if !passes_client && let Some(rift) = Rift::around(area, obstacles, self.sides.len(), self.options) {
            return Some(rift);
        }
        if panel.has_many_clients() {
            return None;
        }
        self.move_clients(whole, servers, area)
    }

    /// The rift around the servers alone. Each client that it leaves on the wrong side moves.
    fn move_clients(&self, whole: &mut Arrangement, mut obstacles: Vec<Obstacle>, area: Area) -> Option<Rift> {
        let rift = Rift::around(area, obstacles.clone(), self.sides.len(), self.options)?;
        let mut strays = Vec::new();
        for (side, nodes) in self.sides.iter().enumerate() {
            for &client in nodes.iter().filter(|node| self.cluster.is_client(**node)) {
                let room = self.client_room(whole.placements[client.index()], whole.notes[client.index()]);
                if rift.holds(side, area.intersection(room).inset(OVERLAP)) {
                    obstacles.push(Obstacle { area: room, side, is_node: false });
                } else {
                    strays.push((client, side));
                }
            }
        }
        for (client, side) in strays {
            let (placement, notes) = self.free_place(whole.placements[client.index()], side, &rift, &obstacles, area)?;
            whole.placements[client.index()] = placement;
            whole.notes[client.index()] = notes;
            obstacles.push(Obstacle { area: self.client_room(placement, notes), side, is_node: false });
        }
        Some(rift.with_obstacles(obstacles))
    }

    /// The nodes that are on a side, and the room for their notes.
    pub(super) fn obstacles(&self, arrangement: &Arrangement) -> Vec<Obstacle> {
        self.obstacles_of(arrangement, &|_| true)
    }

    fn obstacles_of(&self, arrangement: &Arrangement, is_wanted: &dyn Fn(NodeId) -> bool) -> Vec<Obstacle> {
        let mut obstacles = Vec::new();
        for (side, nodes) in self.sides.iter().enumerate() {
            for &node in nodes.iter().filter(|node| is_wanted(**node)) {
                let Some(&placement) = arrangement.placements.get(node.index()).filter(|it| it.radius > 0.0) else { continue };
                obstacles.push(Obstacle {
                    area: Area::around(placement.center, placement.reach(), placement.reach()),
                    side,
                    is_node: true,
                });
                if let Some(area) = self.notes_room(node, placement, arrangement.notes[node.index()]) {
                    obstacles.push(Obstacle { area, side, is_node: false });
                }
            }
        }
        obstacles
    }

    /// The room for a node together with its notes. `None` if it has none.
    fn notes_room(&self, node: NodeId, placement: Placement, notes: Notes) -> Option<Area> {
        if self.cluster.is_client(node) {
            return (self.cluster.clients <= 8).then(|| self.client_room(placement, notes));
        }
        if self.subject.has_bare_ring() {
            return Some(placement.with_capsules());
        }
        (notes != Notes::Below(0)).then(|| servers::footprint(placement, notes))
    }

    /// The room for a client with its request.
    fn client_room(&self, placement: Placement, notes: Notes) -> Area {
        let size = self.options.answer_size();
        let (width, height) = if self.has_answers { (ANSWER.0 * size, ANSWER.1 * size) } else { RESULT };
        let mut own = Area::around(placement.center, placement.client_half_width() + 2.0, placement.radius + 2.0);
        if self.options.is_playground && placement.radius >= Placement::WIDE_CLIENT {
            own.height += Placement::CLIENT_NAME;
        }
        if notes == Notes::Right {
            return Area { width: own.width + width, ..own };
        }
        let below = Point::new(placement.center.x, own.bottom() + height / 2.0);
        own.union(Area::around(below, width / 2.0, height / 2.0))
    }

    /// The place for a client on its side's ground that is farthest from everything else. It stays out of the servers' ring if it can,
    /// because their messages fly there.
    fn free_place(
        &self,
        client: Placement,
        side: usize,
        rift: &Rift,
        taken: &[Obstacle],
        stage: Area,
    ) -> Option<(Placement, Notes)> {
        const ENOUGH: f64 = 24.0;
        let stage = stage.inset(2.0);
        let mut best = None;
        let mut best_score = 0.0;
        for notes in [Notes::Right, Notes::Below(0)] {
            let room = self.client_room(client, notes);
            for n in 0..PLACES_ALONG * PLACES_ALONG {
                let [right, down] =
                    [n % PLACES_ALONG, n / PLACES_ALONG].map(|step| f64::from(step) / f64::from(PLACES_ALONG - 1));
                let left = stage.left + right * (stage.width - room.width);
                let top = stage.top + down * (stage.height - room.height);
                let area = Area { left, top, ..room };
                let distance = taken.iter().map(|obstacle| obstacle.area.distance(area.inset(OVERLAP))).fold(f64::MAX, f64::min);
                let from_middle = (right - 0.5).abs() + (down - 0.5).abs();
                let score = distance.min(ENOUGH) + 4.0 * ENOUGH * from_middle;
                if distance > 0.0 && score > best_score && rift.holds(side, area.inset(OVERLAP)) {
                    best = Some((Placement { center: client.center.by(left - room.left, top - room.top), ..client }, notes));
                    best_score = score;
                }
            }
        }
        best
    }
}
