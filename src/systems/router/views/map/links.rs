//! Faulty links: one dashed line for all those between two places. A fault without a line is a mark on its nodes.

use super::way::Way;
use super::{Frame, MapInput};
use crate::base::NodeId;
use crate::contract::inspect::LinkView;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::scene::{Dash, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::words;

/// The most lines that are drawn. More would hide the map.
const LINES_UP_TO: usize = 12;
/// The bow of a line, which sets it apart from a band between the same places.
const BOW: f64 = -0.06;
/// Shorter lines have no room for a cross.
const CROSSED: f64 = 36.0;

/// The faulty links as the map shows them.
pub(super) struct Faults<'a> {
    /// For each line, its places and the link that stands for all between them.
    lines: Vec<((u8, u8), &'a LinkView)>,
    /// By node, one of its faulty links that has no line.
    marks: Vec<Option<&'a LinkView>>,
    /// The checkers that reach no region.
    pub(super) blind: Vec<NodeId>,
}

impl<'a> Faults<'a> {
    pub(super) fn new(input: &MapInput<'a>, places: &[Option<u8>]) -> Faults<'a> {
        let mut faults = Faults { lines: Vec::new(), marks: vec![None; places.len()], blind: blind_checkers(input) };
        let place = |node: NodeId| places.get(node.index()).copied().flatten();
        let ends_on_map = |link: &LinkView| [link.from, link.to].iter().filter(|node| input.is_on_map(**node)).count();
        for link in input.links {
            let (blind, ends) = ([link.from, link.to].into_iter().find(|node| faults.blind.contains(node)), [link.from, link.to]);
            match (blind, ends.map(place)) {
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

/// Draws the lines, with a cross on those that are cut. Returns the middle and the name
/// of each that belongs to a checker.
pub(super) fn draw_lines(sheet: &mut Sheet, frame: &Frame<'_>) -> Vec<(Point, String)> {
    let mut labels = Vec::new();
    // A checker's place may lie outside the cropped map.
    let abroad = |place| frame.stage.area.nearest(frame.stage.atlas.place(place));
    for &(_, link) in &frame.faults.lines {
        let end = |node: NodeId| {
            let place = frame.places[node.index()].unwrap_or_default();
            (if frame.input.is_on_map(node) { frame.spots[node.index()].center } else { abroad(place) }, place)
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
        if link.cut && from.0.distance(to.0) > CROSSED {
            sheet.push(Shape::circle(way.middle(), 7.0).filled(Role::Paper));
            sheet.cross(way.middle(), 4.5);
        }
        let checker = frame.input.traffic.checkers.iter().find(|checker| [link.from, link.to].contains(&checker.node));
        labels.extend(checker.map(|checker| (way.middle(), frame.input.name(checker.node))));
    }
    labels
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
