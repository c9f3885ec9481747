//! Links: hairlines where they are healthy, dashes, bars and words where they are not.

use super::frame::Frame;
use super::label::Labels;
use super::logs;
use crate::base::{NodeId, sorted};
use crate::contract::inspect::LinkView;
use crate::drawing::arrangement::Notes;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::layout::NARROW;
use crate::drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use crate::drawing::selectable::Selectable;
use crate::words;

/// Healthy links are drawn in clusters of up to this many servers.
pub(super) const DRAWN_UP_TO: usize = 7;
/// Words stand at faulty links while there are no more than this many remarks; on a narrow stage no more than one has room.
const WORDS_UP_TO: usize = 4;
/// Faults of the two directions are drawn this far from the middle of the link, each to the right of its way.
const LANE: f64 = 4.0;

/// No more faulty links than this are drawn; of more, words tell how many there are.
const DRAWN_FAULTS: usize = 400;
/// The same for a program, whose messages would vanish among the cuts of a large ring.
const DRAWN_PROGRAM_FAULTS: usize = 100;

/// Draws healthy links, then faulty ones.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, input: &Frame<'_>, sides: &[Vec<NodeId>]) {
    let placements = &input.placements[..];
    let key = |from: NodeId, to: NodeId| u64::from(from.0) << 16 | u64::from(to.0);
    let mut cuts = Vec::from_iter(input.links.iter().filter(|link| link.cut).map(|link| key(link.from, link.to)));
    sorted::sort(&mut cuts);
    let cut = |from, to| cuts.binary_search(&key(from, to)).is_ok();
    let is_shown = |node: &u16| placements[usize::from(*node)].radius > 0.0;
    let side_of = |node: NodeId| sides.iter().position(|side| side.contains(&node));
    if (0..input.cluster().servers).filter(is_shown).count() <= DRAWN_UP_TO {
        let drawn = if input.cluster().clients <= 4 { placements.len() as u16 } else { input.cluster().servers };
        for a in (0..drawn).filter(is_shown) {
            for b in (a + 1..drawn).filter(is_shown) {
                let (a, b) = (NodeId(a), NodeId(b));
                // Healthy client links are not drawn, because they would cross the ring.
                let client = input.cluster().is_client(a) || input.cluster().is_client(b);
                let spoken = input.messages.iter().any(|m| (m.from, m.to) == (a, b) || (m.from, m.to) == (b, a));
                let is_dead = logs::is_dead(input, a, b) || logs::is_dead(input, b, a);
                if (cut(a, b) && cut(b, a)) || (client && !spoken) || is_dead {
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
    draw_faults(scene, labels, input, &|link| {
        let is_between_sides = cut(link.from, link.to) && cut(link.to, link.from) && side_of(link.from) != side_of(link.to);
        is_between_sides || (!link.cut && logs::is_dead(input, link.from, link.to))
    });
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

fn draw_faults(scene: &mut Scene, labels: &mut Labels, input: &Frame<'_>, hidden: &dyn Fn(&LinkView) -> bool) {
    let (lang, placements) = (input.options.lang, &input.placements[..]);
    let faults: Vec<&LinkView> = input
        .links
        .iter()
        .filter(|link| !hidden(link) && link.from.index() < placements.len() && link.to.index() < placements.len())
        .collect();
    let all_drawn = faults.len() <= if input.program.is_some() { DRAWN_PROGRAM_FAULTS } else { DRAWN_FAULTS };
    let mut remarks: Vec<(String, Vec<&LinkView>)> = Vec::new();
    for link in faults {
        let object = Selectable::Link(link.from, link.to);
        let pointed = input.points_at(object);
        if all_drawn || pointed {
            draw_fault(scene, input, link, pointed);
        }
        // Thousands of links may share a fault, so its label is built only once.
        match remarks.iter_mut().find(|(_, links)| same_fault(links[0], link)) {
            Some((_, links)) => links.push(link),
            None => {
                let fault = words::link_fault(lang, link, &input.names);
                match remarks.iter_mut().find(|(text, _)| *text == fault) {
                    Some((_, links)) => links.push(link),
                    None => remarks.push((fault, vec![link])),
                }
            }
        }
    }
    let most = if input.options.width < NARROW { 1 } else { WORDS_UP_TO };
    let few = remarks.iter().map(|(_, links)| links.len()).sum::<usize>() <= most;
    let corners = corner_places(input.options.width, input.options.height);
    for (fault, links) in &remarks {
        // Two links from one sender share one label between them.
        if links.len() == 2
            && links[0].from == links[1].from
            && !links.iter().any(|it| input.points_at(Selectable::Link(it.from, it.to)))
        {
            let [a, b] = [0, 1].map(|n| ends(input, links[n].from, links[n].to, LANE));
            let between = |part| (a.0.towards(a.1, part).towards(b.0.towards(b.1, part), 0.5), Anchor::Middle);
            if labels.put(&[0.75, 0.9, 0.6, 0.4].map(between), fault) {
                continue;
            }
        }
        for link in links.iter().filter(|link| few || input.points_at(Selectable::Link(link.from, link.to))) {
            let (from, to) = ends(input, link.from, link.to, LANE);
            let places = label_places(from, to, Point::new(input.options.width / 2.0, input.options.height / 2.0));
            let text = words::link_words(lang, fault, link.from, link.to, &input.names);
            if input.points_at(Selectable::Link(link.from, link.to)) {
                labels.insist(&places, &text);
            } else {
                labels.put(&[&places[..], &corners].concat(), &text);
            }
        }
        if !few {
            labels.put(&corners, &words::links_summary(lang, fault, links.len()));
        }
    }
}

/// Places in the corners of the stage, from the bottom right.
fn corner_places(width: f64, height: f64) -> Vec<(Point, Anchor)> {
    let rows = [height - 14.0, height - 30.0, 12.0, 28.0, 44.0, height - 46.0, height - 62.0];
    rows.iter().flat_map(|&y| [(Point::new(width - 12.0, y), Anchor::End), (Point::new(12.0, y), Anchor::Start)]).collect()
}

/// A dashed line; with a bar on the blocked side if nothing passes.
fn draw_fault(scene: &mut Scene, input: &Frame<'_>, link: &LinkView, pointed: bool) {
    let strength = input.strength_between(link.from, link.to);
    let (from, to) = ends(input, link.from, link.to, LANE);
    let (role, width) = if pointed { (Role::Ink, 3.0) } else { (Role::Muted, 1.5) };
    let label = || words::link_label(input.options.lang, link, &input.names);
    let line = Shape::line(from, to).stroked(role, width, Dash::Dashed);
    scene.push(input.actors().named(line, Selectable::Link(link.from, link.to), label).faded(strength));
    if link.cut {
        // The bar is drawn just in front of the unreachable node.
        let way = from.direction(to);
        let at = to.along(way, -6.0);
        scene.push(Shape::line(at.along(way.right(), -9.0), at.along(way.right(), 9.0)).outlined(Role::Ink, 3.0).faded(strength));
    }
}

/// Whether two links have the same faults.
fn same_fault(a: &LinkView, b: &LinkView) -> bool {
    let ends = |link: &LinkView| LinkView { from: a.from, to: a.to, ..link.clone() };
    ends(a) == ends(b)
}

/// Beside a line, first on the side that faces away from the middle of the stage.
pub(super) fn label_places(from: Point, to: Point, middle: Point) -> Vec<(Point, Anchor)> {
    let right = from.direction(to).right();
    let half = from.towards(to, 0.5);
    let outwards = (half.x - middle.x) * right.x + (half.y - middle.y) * right.y >= 0.0;
    let sides = if outwards { [1.0, -1.0] } else { [-1.0, 1.0] };
    let place = |sign: f64, part: f64| {
        let x = right.x * sign;
        let anchor = if x > 0.3 {
            Anchor::Start
        } else if x < -0.3 {
            Anchor::End
        } else {
            Anchor::Middle
        };
        (from.towards(to, part).along(right, sign * 13.0), anchor)
    };
    sides.iter().flat_map(|&sign| [0.5, 0.35, 0.65, 0.22, 0.78].map(|part| place(sign, part))).collect()
}
