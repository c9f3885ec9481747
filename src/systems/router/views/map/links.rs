//! Faulty links: one dashed line for all those between two places. A fault without a line is a mark on its nodes,
//! and a partition is a patch under those of its smaller sides.

use super::bands::Band;
use super::way::Way;
use super::{Frame, MapInput};
use crate::base::NodeId;
use crate::contract::inspect::LinkView;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Dash, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::drawing::sides::sides_of_links;
use crate::words;

/// The most lines that are drawn. More would hide the map.
const LINES_UP_TO: usize = 12;
/// The bow of a line, which sets it apart from a band between the same places.
const BOW: f64 = -0.06;
/// Shorter lines have no room for a cross.
const CROSSED: f64 = 36.0;
/// The radius of the disc behind a cross.
const CROSS: f64 = 7.0;
/// The width of the patch around a separated node.
const PATCH: f64 = 9.0;

/// The faulty links as the map shows them.
pub(super) struct Faults<'a> {
    /// For each line, its places and the link that stands for all between them.
    lines: Vec<((u8, u8), &'a LinkView)>,
    /// By node, one of its faulty links that has no line.
    marks: Vec<Option<&'a LinkView>>,
    /// The checkers that reach no region.
    pub(super) blind: Vec<NodeId>,
    /// The sides of the partition; empty without one.
    sides: Vec<Vec<NodeId>>,
}

impl<'a> Faults<'a> {
    pub(super) fn new(input: &MapInput<'a>, places: &[Option<u8>]) -> Faults<'a> {
        let sides = sides_of_links(places.len(), input.links, &[]);
        let mut side_of = vec![None; places.len()];
        small_sides(&sides).for_each(|(side, nodes)| nodes.iter().for_each(|node| side_of[node.index()] = Some(side)));
        let mut faults = Faults { lines: Vec::new(), marks: vec![None; places.len()], blind: blind_checkers(input), sides };
        let side = |node: NodeId| side_of.get(node.index()).copied().flatten();
        let place = |node: NodeId| places.get(node.index()).copied().flatten();
        let ends_on_map = |link: &LinkView| [link.from, link.to].iter().filter(|node| input.is_on_map(**node)).count();
        for link in input.links {
            let (blind, ends) = ([link.from, link.to].into_iter().find(|node| faults.blind.contains(node)), [link.from, link.to]);
            match (blind, ends.map(place)) {
                _ if side(link.from) != side(link.to) => {
                    ends.into_iter().filter(|node| side(*node).is_some()).for_each(|node| faults.mark(&[node], link));
                }
                (Some(checker), _) => faults.mark(&[checker], link),
                (None, [Some(from), Some(to)]) if from != to => {
                    let pair = (from.min(to), from.max(to));
                    match faults.lines.iter_mut().find(|(known, _)| *known == pair) {
                        Some((_, known)) if ends_on_map(known) < ends_on_map(link) => *known = link,
                        Some(_) => {}
                        None => faults.lines.push((pair, link)),
                    }
                }
                _ => faults.mark(&ends, link),
            }
        }
        if faults.lines.len() > LINES_UP_TO {
            std::mem::take(&mut faults.lines).into_iter().for_each(|(_, link)| faults.mark(&[link.from, link.to], link));
        }
        faults
    }

    fn mark(&mut self, nodes: &[NodeId], link: &'a LinkView) {
        for node in nodes {
            if let Some(mark) = self.marks.get_mut(node.index()) {
                mark.get_or_insert(link);
            }
        }
    }

    /// One of the node's faulty links that has no line.
    pub(super) fn mark_of(&self, node: NodeId) -> Option<&'a LinkView> {
        self.marks.get(node.index()).copied().flatten()
    }
}

fn blind_checkers(input: &MapInput<'_>) -> Vec<NodeId> {
    let regions = &input.traffic.regions;
    let probes = input.links.iter().filter(|link| link.cut && regions.iter().any(|region| region.node == link.to));
    let senders: Vec<NodeId> = probes.map(|link| link.from).collect();
    let checkers = input.traffic.checkers.iter().map(|checker| checker.node);
    checkers.filter(|checker| senders.iter().filter(|from| *from == checker).count() == regions.len()).collect()
}

/// The sides of a partition, with their numbers, except the largest one.
fn small_sides(sides: &[Vec<NodeId>]) -> impl Iterator<Item = (usize, &Vec<NodeId>)> {
    let largest = (0..sides.len()).rev().max_by_key(|side| sides[*side].len());
    sides.iter().enumerate().filter(move |(side, _)| Some(*side) != largest)
}

/// Draws a gray patch under each node that a partition separates from the largest side.
pub(super) fn draw_sides(sheet: &mut Sheet, frame: &Frame<'_>) {
    for (_, spot) in separated(frame) {
        let patch = Shape::circle(spot.center, spot.radius + PATCH);
        sheet.push(patch.clone().filled(Role::Line).faded(0.3));
        sheet.push(patch.stroked(Role::Ink, 1.5, Dash::Dotted));
    }
}

/// The nodes in view that are not on the largest side, each with the number of its side. A draft counts as a partition.
fn separated(frame: &Frame<'_>) -> Vec<(usize, Placement)> {
    let sides = small_sides(frame.input.options.draft.as_ref().unwrap_or(&frame.faults.sides));
    let nodes = sides.flat_map(|(side, nodes)| nodes.iter().map(move |node| (side, *node)));
    let shown = nodes.filter(|(_, node)| frame.input.is_on_map(*node) && frame.sees(*node));
    shown.map(|(side, node)| (side, frame.spots[node.index()])).collect()
}

/// Draws the lines, and a cross on each line and band that is cut. A link with a band needs no line for its cut. Returns the names
/// of the checkers that have a line and of the small sides, each with its place.
pub(super) fn draw_lines(sheet: &mut Sheet, frame: &Frame<'_>, bands: &[Band]) -> Vec<(Point, String)> {
    let (input, mut labels, mut crosses) = (frame.input, Vec::new(), Vec::new());
    // A checker's place may lie outside the cropped map.
    let abroad = |place| frame.stage.area.nearest(frame.stage.atlas.place(place));
    let has_band = |a, b| bands.iter().any(|band| [(a, b), (b, a)].contains(&(band.users, band.region)));
    for &(_, link) in frame.faults.lines.iter().filter(|(_, link)| !(link.cut && has_band(link.from, link.to))) {
        let end = |node: NodeId| {
            let place = frame.places[node.index()].unwrap_or_default();
            (if input.is_on_map(node) { frame.spots[node.index()].center } else { abroad(place) }, place)
        };
        let (from, to) = (end(link.from), end(link.to));
        let way = Way::new(&frame.stage, from, to, BOW);
        let is_pointed =
            [(link.from, link.to), (link.to, link.from)].iter().any(|&(a, b)| frame.points_at(Selectable::Link(a, b)));
        for line in &way.0 {
            let line = Shape::polyline(line.clone()).stroked(Role::Ink, if is_pointed { 3.0 } else { 1.5 }, Dash::Dashed);
            sheet.push(named(frame, line, link));
        }
        sheet.room.avoided.extend(way.points());
        sheet.push(Shape::dots(vec![from.0, to.0], 3.0).filled(Role::Ink));
        let at = clearest(frame, &way, bands.iter());
        crosses.extend((link.cut && from.0.distance(to.0) > CROSSED).then_some(at));
        let checker = input.traffic.checkers.iter().find(|checker| [link.from, link.to].contains(&checker.node));
        labels.extend(checker.map(|checker| (at, input.name(checker.node))));
    }
    for band in bands.iter().filter(|band| input.is_cut(band.users, band.region)).take(LINES_UP_TO) {
        crosses.push(clearest(
            frame,
            &band.way,
            bands.iter().filter(|other| (other.users, other.region) != (band.users, band.region)),
        ));
    }
    for at in crosses {
        sheet.push(Shape::circle(at, CROSS).filled(Role::Paper));
        sheet.cross(at, 4.5);
    }
    let mut sides = separated(frame);
    sides.dedup_by_key(|(side, _)| *side);
    labels.extend(sides.iter().map(|(side, spot)| (spot.center.by(0.0, spot.radius), words::side_letter(input.lang(), *side))));
    labels
}

/// The point of a way that is nearest to its middle among those clear of nodes and of other bands, or else the clearest one.
fn clearest<'a>(frame: &Frame<'_>, way: &Way, others: impl Iterator<Item = &'a Band> + Clone) -> Point {
    let (middle, others) = (way.middle(), others.filter(|band| band.matters || frame.input.traffic.users.len() <= LINES_UP_TO));
    let merit = |at: &Point| {
        let nodes = frame.spots.iter().map(|spot| at.distance(spot.center) - spot.radius);
        let clearance = nodes.chain(others.clone().map(|band| band.way.distance(*at))).fold(2.0 * CROSS, f64::min);
        (clearance as i32, -at.distance(middle) as i32)
    };
    way.points().filter(|at| frame.stage.sees(*at)).max_by_key(merit).unwrap_or(middle)
}

/// Draws a small cross at the corner of each region and group of users that has a fault without a line.
pub(super) fn draw_marks(sheet: &mut Sheet, frame: &Frame<'_>) {
    for (spot, link) in frame.spots.iter().zip(&frame.faults.marks).filter(|(spot, _)| frame.stage.sees(spot.center)) {
        let Some(link) = link else { continue };
        let at = spot.center.by(spot.radius + 1.0, -spot.radius - 1.0);
        sheet.push(named(frame, Shape::circle(at, 5.5).filled(Role::Paper).outlined(Role::Ink, 1.0), link));
        sheet.cross(at, 2.5);
    }
}

fn named(frame: &Frame<'_>, shape: Shape, link: &LinkView) -> Shape {
    let label = || words::link_label(frame.input.options.lang, link, &frame.input.names);
    frame.input.actors().named(shape, Selectable::Link(link.from, link.to), label)
}
