//! Links in every cluster picture: their routes, their lines, their stubs at a rift, and their faults as dashes, cracks and words.

use super::actors::Actors;
use super::geometry::{Area, Point};
use super::labels::Labels;
use super::layout::NARROW;
use super::rift::{self, Rift};
use super::scene::{Anchor, Dash, Role, Scene, Shape};
use super::selectable::Selectable;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::LinkView;
use netsplit_words as words;

/// Words stand at faulty links while there are no more than this many remarks; on a narrow stage no more than one has room.
const WORDS_UP_TO: usize = 4;
/// Faults of the two directions are drawn this far from the middle of the link, each to the right of its way.
const LANE: f64 = 4.0;
/// The part of its route at which a lost message ends if no rift stops it, and at which a cut link has its crack.
pub const LOST_AT: f64 = 0.5;
/// The length of what a rift leaves of a link, pixels.
const STUB: f64 = 28.0;

/// The look of a link that works.
#[derive(Clone, Copy, Debug)]
pub enum OpenLook {
    /// With this opacity.
    Hairline(f64),
    /// A color and a width in pixels.
    Strong(Role, f64),
}

/// A picture with links.
pub trait LinkFrame {
    /// The way from one node to another, `lane` pixels to the right of their line.
    fn route(&self, from: NodeId, to: NodeId, lane: f64) -> Route;
    /// Whether the selection, the pointer or the keyboard's focus is on an object.
    fn is_pointed_at(&self, object: Selectable) -> bool;
    /// A link's opacity.
    fn link_strength(&self, from: NodeId, to: NodeId) -> f64;
}

/// A straight line or a parabola.
#[derive(Clone, Copy, Debug, Default)]
pub struct Route {
    pub from: Point,
    pub to: Point,
    /// The offset of its middle from that of the straight line.
    pub bulge: Point,
}

impl Route {
    pub fn straight(from: Point, to: Point) -> Route {
        Route { from, to, bulge: Point::default() }
    }

    /// The point at `part` (0 to 1) of the way.
    pub fn at(self, part: f64) -> Point {
        self.from.towards(self.to, part).along(self.bulge, 4.0 * part * (1.0 - part))
    }

    /// Its first part.
    pub fn until(self, part: f64) -> Route {
        Route { to: self.at(part), bulge: Point::default().along(self.bulge, part * part), ..self }
    }

    /// Shifted to the right of its direction.
    pub fn lane(self, by: f64) -> Route {
        let right = self.from.direction(self.to).right();
        Route { from: self.from.along(right, by), to: self.to.along(right, by), ..self }
    }

    /// Shorter by about this many pixels at each end.
    pub fn shortened(self, by: f64) -> Route {
        let part = (by / self.from.distance(self.to)).min(0.4);
        Route { from: self.at(part), to: self.at(1.0 - part), bulge: self.until(1.0 - 2.0 * part).bulge }
    }

    pub fn shape(self) -> Shape {
        if self.bulge == Point::default() {
            return Shape::line(self.from, self.to);
        }
        Shape::polyline((0..=16).map(|n| self.at(f64::from(n) / 16.0)).collect())
    }
}

/// Draws the selectable line of a link that works. It is heavy while it is pointed at, and otherwise has this look.
pub fn draw_open(scene: &mut Scene, actors: Actors<'_>, frame: &dyn LinkFrame, (a, b): (NodeId, NodeId), look: OpenLook) {
    let object = Selectable::Link(a, b);
    let line = frame.route(a, b, 0.0).shape();
    let line = match look {
        _ if frame.is_pointed_at(object) => line.outlined(Role::Ink, 3.0),
        OpenLook::Strong(hue, width) => line.outlined(hue, width),
        OpenLook::Hairline(opacity) => line.outlined(Role::Line, 1.0).faded(opacity),
    };
    let label = || words::healthy_link(actors.options.lang, a, b, &actors.names);
    scene.push(actors.named(line, object, label).faded(frame.link_strength(a, b)));
}

/// Draws what a rift leaves of a link: a dotted stub at each end.
pub fn draw_stubs(scene: &mut Scene, frame: &dyn LinkFrame, (a, b): (NodeId, NodeId), rift: &Rift) {
    for (from, to) in [(a, b), (b, a)] {
        let route = frame.route(from, to, 0.0);
        let longest = STUB / route.from.distance(route.to).max(STUB);
        let stub = route.until(rift.edge(route).unwrap_or(0.0).min(longest));
        if stub.from.distance(stub.to) >= STUB / 4.0 {
            scene.push(stub.shape().stroked(Role::Line, 1.6, Dash::Dotted).faded(0.8 * frame.link_strength(a, b)));
        }
    }
}

/// Draws faulty links with their words. Of more than `drawn_max`, only words tell how many there are.
pub fn draw_faults(
    scene: &mut Scene,
    labels: &mut Labels,
    actors: Actors<'_>,
    frame: &dyn LinkFrame,
    faults: &[&LinkView],
    drawn_max: usize,
) {
    let lang = actors.options.lang;
    let all_drawn = faults.len() <= drawn_max;
    let mut remarks: Vec<(String, Vec<&LinkView>)> = Vec::new();
    for &link in faults {
        let object = Selectable::Link(link.from, link.to);
        let pointed = frame.is_pointed_at(object);
        if all_drawn || pointed {
            draw_fault(scene, actors, frame, link, pointed);
            if link.cut {
                labels.sheet.room.cracks.push(Area::around(frame.route(link.from, link.to, LANE).at(LOST_AT), 9.0, 9.0));
            }
        }
        // Thousands of links may share a fault, so its label is built only once.
        match remarks.iter_mut().find(|(_, links)| same_fault(links[0], link)) {
            Some((_, links)) => links.push(link),
            None => {
                let fault = words::link_fault(lang, link, &actors.names);
                match remarks.iter_mut().find(|(text, _)| *text == fault) {
                    Some((_, links)) => links.push(link),
                    None => remarks.push((fault, vec![link])),
                }
            }
        }
    }
    let most = if actors.options.width < NARROW { 1 } else { WORDS_UP_TO };
    let few = remarks.iter().map(|(_, links)| links.len()).sum::<usize>() <= most;
    let corners = corner_places(actors.options.width, actors.options.height);
    for (fault, links) in &remarks {
        // Two links from one sender share one label between them.
        if links.len() == 2
            && links[0].from == links[1].from
            && !links.iter().any(|it| frame.is_pointed_at(Selectable::Link(it.from, it.to)))
        {
            let [a, b] = [0, 1].map(|n| frame.route(links[n].from, links[n].to, LANE));
            let between = |part| (a.at(part).towards(b.at(part), 0.5), Anchor::Middle);
            if labels.put(&[0.75, 0.9, 0.6, 0.4].map(between), fault) {
                continue;
            }
        }
        for link in links.iter().filter(|link| few || frame.is_pointed_at(Selectable::Link(link.from, link.to))) {
            let Route { from, to, .. } = frame.route(link.from, link.to, LANE);
            let places = label_places(from, to, Point::new(actors.options.width / 2.0, actors.options.height / 2.0));
            let text = words::link_words(lang, fault, link.from, link.to, &actors.names);
            let is_cut_both_ways = link.cut && links.iter().any(|back| (back.to, back.from) == (link.from, link.to));
            if frame.is_pointed_at(Selectable::Link(link.from, link.to)) {
                labels.insist(&places, &text);
            } else if !is_cut_both_ways {
                labels.put(&[&places[..], &corners].concat(), &text);
            } else if link.from > link.to && !frame.is_pointed_at(Selectable::Link(link.to, link.from)) {
                labels.put(&[&places[..], &corners].concat(), &two_way_words(actors, fault, link));
            }
        }
        if !few {
            let is_named = one_way_words(actors, links).is_some_and(|text| labels.put(&corners, &text));
            if !is_named {
                labels.put(&corners, &words::links_summary(lang, fault, links.len()));
            }
        }
    }
}

/// The label of cut links that lead from all of some nodes to all of some others: `Cut one way: S1 to S2 and S3`.
fn one_way_words(actors: Actors<'_>, links: &[&LinkView]) -> Option<String> {
    let lang = actors.options.lang;
    let senders = sorted::distinct(links.iter().map(|link| link.from.index()).collect());
    let receivers = sorted::distinct(links.iter().map(|link| link.to.index()).collect());
    if !links[0].cut || senders.len() * receivers.len() != links.len() {
        return None;
    }
    let [from, to] = [senders, receivers].map(|nodes| {
        let nodes = Vec::from_iter(nodes.into_iter().map(|node| NodeId(node as u16)));
        words::render::nodes(lang, &nodes, actors.names.nodes)
    });
    Some(words::format(lang, "links.one-way", &[("from", &from), ("to", &to)]))
}

/// The one label of both directions: `Cut, S4 and client 1`.
fn two_way_words(actors: Actors<'_>, fault: &str, link: &LinkView) -> String {
    let lang = actors.options.lang;
    let [from, to] = [link.to, link.from].map(|node| words::node_name(lang, node, actors.names.nodes));
    let ends = words::format(lang, "links.both", &[("from", &from), ("to", &to)]);
    words::render::capital(format!("{fault}, {ends}"))
}

/// Places in the corners of the stage, from the bottom right.
fn corner_places(width: f64, height: f64) -> Vec<(Point, Anchor)> {
    let rows = [height - 14.0, height - 30.0, 12.0, 28.0, 44.0, height - 46.0, height - 62.0];
    rows.iter().flat_map(|&y| [(Point::new(width - 12.0, y), Anchor::End), (Point::new(12.0, y), Anchor::Start)]).collect()
}

/// A dashed line. If nothing passes, it leads from the sender only as far as a crack, so that a one-way cut shows its direction.
fn draw_fault(scene: &mut Scene, actors: Actors<'_>, frame: &dyn LinkFrame, link: &LinkView, pointed: bool) {
    let strength = frame.link_strength(link.from, link.to);
    let whole = frame.route(link.from, link.to, LANE);
    let route = if link.cut { whole.until(LOST_AT) } else { whole };
    let (role, width) = if pointed { (Role::Ink, 3.0) } else { (Role::Muted, 1.5) };
    let label = || words::link_label(actors.options.lang, link, &actors.names);
    let line = route.shape().stroked(role, width, Dash::Dashed);
    scene.push(actors.named(line, Selectable::Link(link.from, link.to), label).faded(strength));
    if link.cut {
        let way = route.at(0.9).direction(route.to);
        let head = [(-18.0, -6.0), (-5.0, 0.0), (-18.0, 6.0)]
            .map(|(along, across)| route.to.along(way, along).along(way.right(), across));
        scene.push(Shape::polygon(head.into()).filled(role).faded(strength));
        rift::draw_break(scene, route.to, way, strength);
    }
}

/// Whether two links have the same faults.
fn same_fault(a: &LinkView, b: &LinkView) -> bool {
    let ends = |link: &LinkView| LinkView { from: a.from, to: a.to, ..link.clone() };
    ends(a) == ends(b)
}

/// Beside a line, first on the side that faces away from the middle of the stage. The last places are far enough from the line
/// to clear the crack of a cut.
pub fn label_places(from: Point, to: Point, middle: Point) -> Vec<(Point, Anchor)> {
    let right = from.direction(to).right();
    let half = from.towards(to, 0.5);
    let outwards = (half.x - middle.x) * right.x + (half.y - middle.y) * right.y >= 0.0;
    let sides = if outwards { [1.0, -1.0] } else { [-1.0, 1.0] };
    let place = |sign: f64, part: f64, distance: f64| {
        let x = right.x * sign;
        let anchor = if x > 0.3 {
            Anchor::Start
        } else if x < -0.3 {
            Anchor::End
        } else {
            Anchor::Middle
        };
        (from.towards(to, part).along(right, sign * distance), anchor)
    };
    let mut places = Vec::new();
    for distance in [13.0, 22.0] {
        for sign in sides {
            for part in [0.5, 0.35, 0.65, 0.22, 0.78] {
                places.push(place(sign, part, distance));
            }
        }
    }
    places
}
