//! A leader with two faces: the value that each face tells its side, and the values that the honest servers store.

use super::frame::Frame;
use super::{link, node, traitor};
use crate::base::NodeId;
use crate::contract::inspect::{Fill as RoleFill, NodeStatus};
use crate::contract::stored::{Item, Stored};
use crate::drawing::arrangement::Notes;
use crate::drawing::card::Card;
use crate::drawing::chip::{Chip, Fill};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::labels::Labels;
use crate::drawing::marks::Head;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::words::{self, render};

/// The font sizes of a value, best first.
const SIZES: [f64; 5] = [36.0, 28.0, 22.0, 17.0, 13.0];
/// The greatest number of servers that leaves room for the cards.
const SERVERS_MAX: u16 = 9;

/// The run's only traitor, with the values of one key.
pub(super) struct Faces {
    traitor: NodeId,
    faces: [Face; 2],
}

struct Face {
    /// 1 or 2.
    number: u8,
    leads: bool,
    item: Option<Item>,
    /// The servers that hear it, each with its own value.
    audience: Vec<(NodeId, Option<Item>)>,
}

impl Faces {
    /// `None` unless a replicated log has exactly one traitor, which is up and has two faces.
    pub(super) fn of(frame: &Frame<'_>) -> Option<Faces> {
        let run = frame.run.filter(|run| super::has_log(*run) && frame.cluster().servers <= SERVERS_MAX)?;
        let [traitor] = &frame.traitors[..] else { return None };
        let views = [frame.nodes.get(traitor.node.index()).filter(|view| !node::is_down(view))?, traitor.second_face.as_ref()?];
        let stores = [&run.stored(traitor.node), &traitor.second_stored];
        let newest = |stored: &Stored, like: &Item| stored.items.iter().rfind(|item| item.key == like.key).cloned();
        let items = || stores.iter().flat_map(|stored| &stored.items);
        let subject = items().find(|item| newest(stores[0], item) != newest(stores[1], item)).or_else(|| items().next());
        let face = |number: u8| {
            let hears = |id: &NodeId| *id != traitor.node && traitor::heard_face(frame, *id) == Some((traitor.node, number));
            let servers = (0..frame.cluster().servers).map(NodeId).filter(hears);
            Face {
                number,
                leads: views[usize::from(number - 1)].role.fill == RoleFill::Solid,
                item: subject.and_then(|like| newest(stores[usize::from(number - 1)], like)),
                audience: servers.map(|id| (id, subject.and_then(|like| newest(&run.stored(id), like)))).collect(),
            }
        };
        Some(Faces { traitor: traitor.node, faces: [1, 2].map(face) })
    }

    /// The faces in sentences for screen readers, each after a space.
    pub(super) fn sentences(&self, frame: &Frame<'_>) -> String {
        self.faces.iter().map(|face| format!(" {}: {}.", face.title(frame), face.value(frame))).collect::<Vec<_>>().concat()
    }

    /// Both faces' values in a row, for a picture without their cards.
    pub(super) fn chips(&self, frame: &Frame<'_>) -> Vec<Shape> {
        let mut sheet = Sheet::new(frame.options);
        for (face, side) in self.faces.iter().zip(traitor::face_sides(frame, self.traitor)) {
            let Some(item) = &face.item else { continue };
            let chip = Chip::new(item_text(frame, item).replace(" = ", "="), Fill::Solid(traitor::face_hue(face.number)), 16.0);
            chip.draw(&mut sheet, Point::new(side, 0.0), if side < 0.0 { Anchor::End } else { Anchor::Start });
        }
        sheet.finish(String::new()).shapes
    }

    /// Draws the arrows and cards, unless there is a partition. Returns the nodes whose notes a card replaces.
    pub(super) fn draw(&self, sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>) -> Vec<NodeId> {
        if frame.panels.len() > 1 {
            return Vec::new();
        }
        self.draw_arrows(sheet, frame);
        self.draw_disagreement(labels, frame);
        let sides = traitor::face_sides(frame, self.traitor);
        let own = |size| [0, 1].map(|n| (self.traitor, self.faces[n].card(frame, size), sides[n])).into();
        let honest = |size| {
            let card = |(face, id, item): (&Face, NodeId, &Item)| {
                let side = if frame.notes[id.index()] == Notes::Right { 1.0 } else { -1.0 };
                (id, stored_card(frame, face, item, size), side)
            };
            self.values(frame).map(card).collect()
        };
        let mut shown = [draw_largest(labels, frame, &own), draw_largest(labels, frame, &honest)].concat();
        shown.retain(|id| frame.nodes[id.index()].status == NodeStatus::Running);
        shown
    }

    /// Draws an arrow from each leading face to the servers that hear it.
    fn draw_arrows(&self, sheet: &mut Sheet, frame: &Frame<'_>) {
        let is_healthy = |id: NodeId| !frame.links.iter().any(|link| (link.from, link.to) == (self.traitor, id));
        for face in self.faces.iter().filter(|face| face.leads) {
            for (id, _) in face.audience.iter().filter(|(id, _)| is_healthy(*id)) {
                let (from, to) = link::ends(frame, self.traitor, *id, 0.0);
                sheet.arrow(from, to.towards(from, 0.06), traitor::face_hue(face.number), 3.0, Head::Filled);
            }
        }
    }

    /// The values of the honest servers that are running.
    fn values<'a>(&'a self, frame: &'a Frame<'_>) -> impl Iterator<Item = (&'a Face, NodeId, &'a Item)> {
        let of = |face: &'a Face| face.audience.iter().filter_map(move |(id, item)| Some((face, *id, item.as_ref()?)));
        self.faces.iter().flat_map(of).filter(|(_, id, _)| frame.nodes[id.index()].status == NodeStatus::Running)
    }

    /// Marks two honest servers with different committed values. Without a violation, one of them is merely behind.
    fn draw_disagreement(&self, labels: &mut Labels, frame: &Frame<'_>) {
        if frame.run.is_none_or(|run| run.fallen() == 0) {
            return;
        }
        let committed = |number| self.values(frame).filter(move |(face, _, item)| face.number == number && !item.pending);
        let center = |id: NodeId| frame.placements[id.index()].center;
        let mut middles = Vec::new();
        for (_, a, first) in committed(1) {
            middles
                .extend(committed(2).filter(|(.., second)| *second != first).map(|(_, b, _)| center(a).towards(center(b), 0.5)));
        }
        let card = |size: f64| Card {
            lines: vec![Label::new(frame.word("faces.disagree"), size * 0.4, Role::Violated).bold()],
            ..Card::new(Fill::Tinted(Role::Violated), Label::new("≠", size, Role::Violated).bold())
        };
        let placed = |card: Card| Some((labels.sheet.room.clearest(card.size(), &middles)?, card));
        if let Some((area, card)) = sizes(frame).map(card).find_map(placed) {
            card.draw(&mut labels.sheet, area, Anchor::Middle);
            labels.protect(area);
        }
    }
}

impl Face {
    fn title(&self, frame: &Frame<'_>) -> String {
        let servers = Vec::from_iter(self.audience.iter().map(|(id, _)| *id));
        let key = match servers.len() {
            1..=3 if self.leads => "faces.tells",
            4.. if self.leads => "faces.tells-many",
            _ => "faces.stores",
        };
        let (nodes, count) = (render::nodes(frame.lang(), &servers, frame.names.nodes), servers.len().to_string());
        frame.say(key, &[("n", &self.number.to_string()), ("nodes", &nodes), ("count", &count)])
    }

    fn value(&self, frame: &Frame<'_>) -> String {
        self.item.as_ref().map_or_else(|| frame.word("faces.nothing"), |item| item_text(frame, item))
    }

    /// The size of its group among the running voters, once it has a value to commit. A joint configuration has no single majority.
    fn majority(&self, frame: &Frame<'_>) -> Option<String> {
        let is_joint = frame.members.as_ref().is_some_and(|members| !members.old_voters.is_empty());
        let run = frame.run.filter(|_| self.leads && self.item.is_some() && !is_joint)?;
        let voters = || frame.nodes.iter().filter(|node| run.is_voter(node.id));
        let is_own = |id| frame.traitor(id).is_some() || self.audience.iter().any(|(hearer, _)| *hearer == id);
        let (n, all) = (voters().filter(|node| is_own(node.id) && node.status == NodeStatus::Running).count(), voters().count());
        let key = if 2 * n > all { "faces.majority" } else { "faces.minority" };
        Some(frame.say(key, &[("n", &n.to_string()), ("all", &all.to_string())]))
    }

    fn card(&self, frame: &Frame<'_>, size: f64) -> Card {
        let (hue, width) = (traitor::face_hue(self.number), (size * 5.4).max(100.0));
        let value = Label::new(self.value(frame), if self.item.is_some() { size } else { size * 0.4 }, hue).bold();
        let majority = self.majority(frame).filter(|_| size > SIZES[4]).unwrap_or_default();
        Card {
            lines: vec![value, Label::new(majority, size * 0.4, Role::Ink).flowed(width)],
            ..Card::new(Fill::Tinted(hue), Label::new(self.title(frame), size * 0.45, Role::Ink).bold().flowed(width))
        }
    }
}

/// The font sizes that suit the stage.
fn sizes(frame: &Frame<'_>) -> impl Iterator<Item = f64> {
    SIZES.into_iter().filter(|size| *size <= frame.options.height / 11.0)
}

fn item_text(frame: &Frame<'_>, item: &Item) -> String {
    let text = |value| words::field_value(frame.lang(), value, &frame.names);
    format!("{} = {}", text(&item.key), item.values.first().filter(|_| !item.deleted).map_or_else(|| "–".to_owned(), text))
}

/// An honest server's value: solid if it is committed, and else dashed.
fn stored_card(frame: &Frame<'_>, face: &Face, item: &Item, size: f64) -> Card {
    let hue = traitor::face_hue(face.number);
    let (fill, key) = if item.pending { (Fill::Dashed(hue), "faces.pending") } else { (Fill::Solid(hue), "faces.committed") };
    let lines = Vec::from_iter((size > SIZES[2]).then(|| Label::new(frame.word(key), size * 0.4, fill.ink())));
    Card { lines, ..Card::new(fill, Label::new(item_text(frame, item), size, fill.ink()).bold()) }
}

/// A card with its node, and the side of that node that it prefers: -1 for the left, 1 for the right.
type Attached = (NodeId, Card, f64);

/// Draws cards in the largest size at which all have a place, and returns their nodes.
fn draw_largest(labels: &mut Labels, frame: &Frame<'_>, cards: &dyn Fn(f64) -> Vec<Attached>) -> Vec<NodeId> {
    let placed = |tried, cards: Vec<Attached>| Some((places(&labels.sheet, frame, &cards, tried)?, cards));
    // A card shrinks a little before it leaves its best place.
    let best = sizes(frame).take(2).find_map(|size| placed(1, cards(size)));
    let (areas, cards) = best.or_else(|| sizes(frame).find_map(|size| placed(usize::MAX, cards(size)))).unwrap_or_default();
    for (area, (id, card, _)) in areas.into_iter().zip(&cards) {
        let placement = frame.placements[id.index()];
        let end = area.nearest(placement.center);
        let start = placement.center.along(placement.center.direction(end), placement.radius + 8.0);
        labels.sheet.push(Shape::line(start, end).outlined(Role::Line, 2.0));
        card.draw(&mut labels.sheet, area, Anchor::Middle);
        labels.protect(area);
    }
    cards.iter().map(|(id, ..)| *id).collect()
}

/// A free place for each card, among its first `tried` ones: beside its node, or else below or above it.
fn places(sheet: &Sheet, frame: &Frame<'_>, cards: &[Attached], tried: usize) -> Option<Vec<Area>> {
    let mut areas: Vec<Area> = Vec::new();
    for (id, card, side) in cards {
        let (node, (width, height)) = (frame.area(&frame.nodes[id.index()]), card.size());
        let (x, y) = (side * (node.width.midpoint(width) + 6.0), node.height.midpoint(height) + 1.0);
        let is_below = frame.traitor(*id).is_none() && matches!(frame.notes[id.index()], Notes::Below(_));
        let offsets =
            if is_below { [(0.0, y), (0.0, -y), (x, 0.0), (-x, 0.0)] } else { [(x, 0.0), (x, -y / 2.0), (0.0, y), (0.0, -y)] };
        let around = |at: Point| Area::around(at, width / 2.0, height / 2.0);
        let mut candidates = offsets.into_iter().take(tried).map(|(x, y)| {
            let shift = frame.panels[0].area.pull(around(node.middle().by(x, y)));
            around(node.middle().by(x + shift.x, y + shift.y))
        });
        areas.push(candidates.find(|area| sheet.is_free(*area) && !areas.iter().any(|other| other.overlaps(*area)))?);
    }
    Some(areas)
}
