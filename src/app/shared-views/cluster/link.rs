//! Links: hairlines where they are healthy, dashes, cracks and words where they are not.

use super::frame::Frame;
use super::logs;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::LinkView;
use netsplit_drawing::arrangement::Notes;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::links::{self, LinkFrame, OpenLook, Route};
use netsplit_drawing::scene::Scene;
use netsplit_drawing::selectable::Selectable;
use netsplit_toolkit::topology::Topology;
use netsplit_toolkit::topology_of;

/// Healthy links are drawn in clusters of up to this many servers.
const DRAWN_UP_TO: usize = 9;
/// No more faulty links than this are drawn; of more, words tell how many there are.
const DRAWN_FAULTS: usize = 400;
/// The same for a program, whose messages would vanish among the cuts of a large ring.
const DRAWN_PROGRAM_FAULTS: usize = 100;

/// Draws healthy links, then faulty ones.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, sides: &[Vec<NodeId>]) {
    let topology = match frame.run {
        Some(run) => topology_of(run),
        None => Topology::peers(frame.cluster()),
    };
    let cuts = Cuts::of(frame.links);
    draw_healthy(scene, frame, &topology, &cuts);
    let mut faults = Vec::new();
    for link in frame.links {
        if !is_shown_otherwise(frame, link, &cuts, sides) && topology.talks(link.from, link.to) {
            faults.push(link);
        }
    }
    let drawn_max = if frame.program.is_some() { DRAWN_PROGRAM_FAULTS } else { DRAWN_FAULTS };
    links::draw_faults(scene, labels, frame.actors(), frame, &faults, drawn_max);
}

/// The cut links, sorted for a quick search.
struct Cuts(Vec<u64>);

impl Cuts {
    fn of(links: &[LinkView]) -> Cuts {
        let mut keys = Vec::from_iter(links.iter().filter(|link| link.cut).map(|link| Cuts::key(link.from, link.to)));
        sorted::sort(&mut keys);
        Cuts(keys)
    }

    fn key(from: NodeId, to: NodeId) -> u64 {
        u64::from(from.0) << 16 | u64::from(to.0)
    }

    fn has_both_ways(&self, a: NodeId, b: NodeId) -> bool {
        self.0.binary_search(&Cuts::key(a, b)).is_ok() && self.0.binary_search(&Cuts::key(b, a)).is_ok()
    }
}

/// Whether a faulty link needs no line, because the picture shows the fault already: by the rift between a partition's sides, or
/// by the cross for messages that were lost with their crashed sender.
fn is_shown_otherwise(frame: &Frame<'_>, link: &LinkView, cuts: &Cuts, sides: &[Vec<NodeId>]) -> bool {
    let side_of = |node: NodeId| sides.iter().position(|side| side.contains(&node));
    let is_between_sides = cuts.has_both_ways(link.from, link.to) && side_of(link.from) != side_of(link.to);
    is_between_sides || (!link.cut && logs::is_dead(frame, link.from, link.to))
}

/// In a small cluster, draws a hairline between any two nodes that talk and can reach each other in some direction. A rift
/// leaves only its stubs.
fn draw_healthy(scene: &mut Scene, frame: &Frame<'_>, topology: &Topology, cuts: &Cuts) {
    const LINKED_CLIENTS_MAX: u16 = 4;
    let cluster = frame.cluster();
    let is_shown = |node: &NodeId| frame.placement(*node).radius > 0.0;
    if (0..cluster.servers).map(NodeId).filter(is_shown).count() > DRAWN_UP_TO {
        return;
    }
    let linked = if cluster.clients <= LINKED_CLIENTS_MAX { frame.placements.len() as u16 } else { cluster.servers };
    for a in (0..linked).map(NodeId).filter(is_shown) {
        for b in (a.0 + 1..linked).map(NodeId).filter(is_shown) {
            let is_broken = cuts.has_both_ways(a, b) || logs::is_dead(frame, a, b) || logs::is_dead(frame, b, a);
            if is_blocked(frame, a, b) {
                continue;
            }
            let is_permanent = has_permanent_line(frame, topology, a, b);
            if let Some(rift) = frame.rift.as_ref().filter(|_| frame.are_apart(a, b) && cuts.has_both_ways(a, b)) {
                if is_permanent {
                    links::draw_stubs(scene, frame, (a, b), rift);
                }
            } else if !is_broken && (is_permanent || has_traffic(frame, a, b)) {
                links::draw_open(scene, frame.actors(), frame, (a, b), OpenLook::Hairline(0.35));
            }
        }
    }
}

/// Whether two nodes have a line even without a message on it. Where the servers talk to each other, clients have none, because
/// their lines would cross those between the servers. A phone has no room for idle links.
fn has_permanent_line(frame: &Frame<'_>, topology: &Topology, a: NodeId, b: NodeId) -> bool {
    let cluster = frame.cluster();
    let has_peers = cluster.servers < 2 || topology.talks(NodeId(0), NodeId(1));
    if has_peers && (cluster.is_client(a) || cluster.is_client(b)) {
        return false;
    }
    topology.talks(a, b) && !frame.is_compact()
}

/// Whether a client's line is left out because a server is in its way.
fn is_blocked(frame: &Frame<'_>, server: NodeId, client: NodeId) -> bool {
    let (from, to) = ends(frame, server, client, 0.0);
    frame.cluster().is_client(client) && frame.crosses_node(from, to)
}

fn has_traffic(frame: &Frame<'_>, a: NodeId, b: NodeId) -> bool {
    frame.messages.iter().any(|message| (message.from, message.to) == (a, b) || (message.from, message.to) == (b, a))
}

/// The two ends of the line between two nodes, just outside each. The line is shifted `lane` pixels to the right, as seen from
/// `from`.
pub(super) fn ends(frame: &Frame<'_>, from: NodeId, to: NodeId, lane: f64) -> (Point, Point) {
    let way = frame.placements[from.index()].center.direction(frame.placements[to.index()].center);
    let start = exit_point(frame, from, way);
    let end = exit_point(frame, to, Point::new(-way.x, -way.y));
    (start.along(way.right(), lane), end.along(way.right(), lane))
}

/// The point just outside a node at which a link leaves it in a direction.
fn exit_point(frame: &Frame<'_>, node: NodeId, direction: Point) -> Point {
    const GAP: f64 = 9.0;
    let placement = frame.placement(node);
    // A client's results stand to its right, so a link that leads up and right starts above the client.
    if frame.cluster().is_client(node) && direction.x > 0.0 && direction.y < 0.0 && frame.notes[node.index()] == Notes::Right {
        return placement.center.by(0.0, -placement.radius - GAP);
    }
    placement.center.along(direction, placement.radius + GAP)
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
