//! Links: hairlines where they are healthy, dashes, bars and words where they are not.

use super::frame::Frame;
use super::logs;
use crate::base::{NodeId, sorted};
use crate::contract::inspect::LinkView;
use crate::drawing::arrangement::Notes;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::labels::Labels;
use crate::drawing::links::{self, LinkFrame, Route};
use crate::drawing::scene::{Role, Scene, Shape};
use crate::drawing::selectable::Selectable;
use crate::systems::topology::Topology;
use crate::systems::topology_of;
use crate::words;

/// Healthy links are drawn in clusters of up to this many servers.
const DRAWN_UP_TO: usize = 9;
/// No more faulty links than this are drawn; of more, words tell how many there are.
const DRAWN_FAULTS: usize = 400;
/// The same for a program, whose messages would vanish among the cuts of a large ring.
const DRAWN_PROGRAM_FAULTS: usize = 100;

/// Draws healthy links, then faulty ones.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, input: &Frame<'_>, sides: &[Vec<NodeId>]) {
    let placements = &input.placements[..];
    let topology = input.run.map_or_else(|| Topology::peers(input.cluster()), topology_of);
    let key = |from: NodeId, to: NodeId| u64::from(from.0) << 16 | u64::from(to.0);
    let mut cuts = Vec::from_iter(input.links.iter().filter(|link| link.cut).map(|link| key(link.from, link.to)));
    sorted::sort(&mut cuts);
    let cut = |from, to| cuts.binary_search(&key(from, to)).is_ok();
    let is_shown = |node: &u16| placements[usize::from(*node)].radius > 0.0;
    let side_of = |node: NodeId| sides.iter().position(|side| side.contains(&node));
    if (0..input.cluster().servers).filter(is_shown).count() <= DRAWN_UP_TO {
        let has_peers = input.cluster().servers < 2 || topology.talks(NodeId(0), NodeId(1));
        let drawn = if input.cluster().clients <= 4 { placements.len() as u16 } else { input.cluster().servers };
        for a in (0..drawn).filter(is_shown) {
            for b in (a + 1..drawn).filter(is_shown) {
                let (a, b) = (NodeId(a), NodeId(b));
                // Among peers, healthy client links are not drawn, because they would cross the lines of the ring.
                let client = input.cluster().is_client(a) || input.cluster().is_client(b);
                let spoken = input.messages.iter().any(|m| (m.from, m.to) == (a, b) || (m.from, m.to) == (b, a));
                let is_dead = logs::is_dead(input, a, b) || logs::is_dead(input, b, a);
                if (cut(a, b) && cut(b, a)) || (!spoken && ((client && has_peers) || !topology.talks(a, b))) || is_dead {
                    continue;
                }
                let (from, to) = ends(input, a, b, 0.0);
                let label = || words::healthy_link(input.options.lang, a, b, &input.names);
                let pointed = input.points_at(Selectable::Link(a, b));
                let line = if pointed {
                    Shape::line(from, to).outlined(Role::Ink, 3.0)
                } else {
                    Shape::line(from, to).outlined(Role::Line, 1.0).faded(if input.majorities.is_some() { 0.16 } else { 0.35 })
                };
                scene.push(input.actors().named(line, Selectable::Link(a, b), label).faded(input.strength_between(a, b)));
            }
        }
    }
    let is_drawn = |link: &&LinkView| {
        let is_between_sides = cut(link.from, link.to) && cut(link.to, link.from) && side_of(link.from) != side_of(link.to);
        let is_hidden = is_between_sides || (!link.cut && logs::is_dead(input, link.from, link.to));
        !is_hidden && topology.talks(link.from, link.to)
    };
    let faults: Vec<&LinkView> = input.links.iter().filter(is_drawn).collect();
    let drawn_max = if input.program.is_some() { DRAWN_PROGRAM_FAULTS } else { DRAWN_FAULTS };
    links::draw_faults(scene, labels, input.actors(), input, &faults, drawn_max);
}

/// The two ends of the line between two nodes, `lane` to the right of the way from the first to the second.
pub(super) fn ends(frame: &Frame<'_>, from: NodeId, to: NodeId, lane: f64) -> (Point, Point) {
    let way = frame.placements[from.index()].center.direction(frame.placements[to.index()].center);
    let end = |node: NodeId, forward: f64| {
        let placement = frame.placements[node.index()];
        // A client's results stand to its right, so a link that leads up and right starts above the client.
        let toward_results = way.x * forward > 0.0 && way.y * forward < 0.0;
        if toward_results && frame.cluster().is_client(node) && frame.notes[node.index()] == Notes::Right {
            return placement.center.by(0.0, -placement.radius - 9.0).along(way.right(), lane);
        }
        let to_edge = if frame.cluster().is_client(node) {
            1.0 / (way.x.abs() / placement.client_half_width()).max(way.y.abs() / placement.radius)
        } else {
            placement.radius
        };
        placement.center.along(way, forward * (to_edge.min(3.0 * placement.radius) + 9.0)).along(way.right(), lane)
    };
    (end(from, 1.0), end(to, -1.0))
}

impl LinkFrame for Frame<'_> {
    fn route(&self, from: NodeId, to: NodeId, lane: f64) -> Route {
        let (from, to) = ends(self, from, to, lane);
        Route::straight(from, to)
    }

    fn is_pointed_at(&self, object: Selectable) -> bool {
        self.points_at(object)
    }

    fn link_strength(&self, from: NodeId, to: NodeId) -> f64 {
        self.strength_between(from, to)
    }
}
