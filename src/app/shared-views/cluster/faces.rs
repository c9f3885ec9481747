//! A leader with two faces: the value that each face tells its side, and the values that the honest servers store.

use super::frame::Frame;
use super::{link, node, traitor};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Fill as RoleFill, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::stored::{Item, Stored};
use netsplit_drawing::arrangement::Notes;
use netsplit_drawing::card::Card;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words::{self as words, render};

/// The font sizes of a value, best first.
const SIZES: [f64; 5] = [36.0, 28.0, MEDIUM, 17.0, SMALLEST];
const MEDIUM: f64 = 22.0;
const SMALLEST: f64 = 13.0;
/// The font size of a card's other lines, as a share of its value's.
const SMALL_PRINT: f64 = 0.4;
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
    audience: Vec<Listener>,
}

/// An honest server that hears a face.
struct Listener {
    id: NodeId,
    /// Its own value.
    item: Option<Item>,
}

/// A card that belongs to a node.
struct NodeCard {
    node: NodeId,
    card: Card,
    /// The side of the node that it prefers: -1 for the left, 1 for the right.
    side: f64,
}

impl Faces {
    /// Gathers what a two-faced traitor tells each of its audiences about one key, and what they store. `None` unless a
    /// replicated log has exactly one traitor, which is up and has two faces, and few enough servers to leave room for the cards.
    pub(super) fn of(frame: &Frame<'_>) -> Option<Faces> {
        let run = frame.run?;
        let [traitor] = &frame.traitors[..] else { return None };
        let first_view = frame.nodes.get(traitor.node.index())?;
        let second_view = traitor.second_face.as_ref()?;
        if !super::has_log(run) || frame.cluster().servers > SERVERS_MAX || node::is_down(first_view) {
            return None;
        }
        let first_stored = run.stored(traitor.node);
        let subject = disputed_item(&first_stored, &traitor.second_stored);
        let faces =
            [(1, first_view, &first_stored), (2, second_view, &traitor.second_stored)].map(|(number, view, stored)| Face {
                number,
                leads: view.role.fill == RoleFill::Solid,
                item: subject.and_then(|subject| newest_version(stored, subject).cloned()),
                audience: audience(frame, run, traitor.node, number, subject),
            });
        Some(Faces { traitor: traitor.node, faces })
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
            let chip = Chip::new(item_text(frame, item, "="), Fill::Solid(traitor::face_hue(face.number)), 16.0);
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
        let mut shown = draw_largest(labels, frame, &|size| self.face_cards(frame, size));
        shown.extend(draw_largest(labels, frame, &|size| self.listener_cards(frame, size)));
        shown.retain(|id| frame.nodes[id.index()].status == NodeStatus::Running);
        shown
    }

    /// Draws an arrow from each leading face to the servers that hear it.
    fn draw_arrows(&self, sheet: &mut Sheet, frame: &Frame<'_>) {
        let is_healthy = |id: NodeId| !frame.links.iter().any(|link| (link.from, link.to) == (self.traitor, id));
        for face in self.faces.iter().filter(|face| face.leads) {
            for listener in face.audience.iter().filter(|listener| is_healthy(listener.id)) {
                let (from, to) = link::ends(frame, self.traitor, listener.id, 0.0);
                sheet.arrow(from, to.towards(from, 0.06), traitor::face_hue(face.number), 3.0, Head::Filled);
            }
        }
    }

    /// The traitor's two cards, each on the side of the servers that hear that face.
    fn face_cards(&self, frame: &Frame<'_>, size: f64) -> Vec<NodeCard> {
        let mut cards = Vec::new();
        for (face, side) in self.faces.iter().zip(traitor::face_sides(frame, self.traitor)) {
            cards.push(NodeCard { node: self.traitor, card: face.card(frame, size), side });
        }
        cards
    }

    /// A card with the stored value for each running server that hears the traitor and has a value. The card goes right of the
    /// server if its notes do, and otherwise left.
    fn listener_cards(&self, frame: &Frame<'_>, size: f64) -> Vec<NodeCard> {
        let mut cards = Vec::new();
        for face in &self.faces {
            for listener in &face.audience {
                let Some(item) = listener.shown_item(frame) else { continue };
                let side = if frame.notes[listener.id.index()] == Notes::Right { 1.0 } else { -1.0 };
                cards.push(NodeCard { node: listener.id, card: stored_card(frame, face, item, size), side });
            }
        }
        cards
    }

    /// The candidate places for the ≠ sign: halfway between any two servers that hear different faces of the traitor and have
    /// committed different values.
    fn disagreements(&self, frame: &Frame<'_>) -> Vec<Point> {
        let [first_face, second_face] = &self.faces;
        let mut middles = Vec::new();
        for one in &first_face.audience {
            let Some(item) = one.committed_item(frame) else { continue };
            for other in &second_face.audience {
                if other.committed_item(frame).is_some_and(|other_item| other_item != item) {
                    middles.push(frame.placement(one.id).center.towards(frame.placement(other.id).center, 0.5));
                }
            }
        }
        middles
    }

    /// Draws one ≠ card, as large as fits, between two honest servers with different committed values.
    fn draw_disagreement(&self, labels: &mut Labels, frame: &Frame<'_>) {
        // Unless a property is violated, one of the two servers is merely behind.
        if frame.run.is_none_or(|run| run.violation_count() == 0) {
            return;
        }
        let middles = self.disagreements(frame);
        for size in sizes(frame) {
            let sign = Label::new("≠", size, Role::Violated).bold();
            let caption = Label::new(frame.word("faces.disagree"), size * SMALL_PRINT, Role::Violated).bold();
            let card = Card { lines: vec![caption], ..Card::new(Fill::Tinted(Role::Violated), sign) };
            if let Some(area) = labels.sheet.room.clearest(card.size(), &middles) {
                card.draw(&mut labels.sheet, area, Anchor::Middle);
                labels.protect(area);
                return;
            }
        }
    }
}

impl Listener {
    /// The server's value, while it is running.
    fn shown_item(&self, frame: &Frame<'_>) -> Option<&Item> {
        if frame.nodes[self.id.index()].status == NodeStatus::Running { self.item.as_ref() } else { None }
    }

    fn committed_item(&self, frame: &Frame<'_>) -> Option<&Item> {
        self.shown_item(frame).filter(|item| !item.pending)
    }
}

impl Face {
    fn title(&self, frame: &Frame<'_>) -> String {
        let servers = Vec::from_iter(self.audience.iter().map(|listener| listener.id));
        let key = match servers.len() {
            1..=3 if self.leads => "faces.tells",
            4.. if self.leads => "faces.tells-many",
            _ => "faces.stores",
        };
        let nodes = render::nodes(frame.lang(), &servers, frame.names.nodes);
        let count = servers.len().to_string();
        frame.say(key, &[("n", &self.number.to_string()), ("nodes", &nodes), ("count", &count)])
    }

    fn value(&self, frame: &Frame<'_>) -> String {
        self.item.as_ref().map_or_else(|| frame.word("faces.nothing"), |item| item_text(frame, item, " = "))
    }

    /// A text that says how many running voters back this face, the traitor included, and whether they are a majority. `None`
    /// unless the face leads and has a value to commit, and in a joint configuration, which has no single majority.
    fn majority(&self, frame: &Frame<'_>) -> Option<String> {
        let is_joint = frame.members.as_ref().is_some_and(|members| !members.old_voters.is_empty());
        if !self.leads || self.item.is_none() || is_joint {
            return None;
        }
        let run = frame.run?;
        let mut voters: usize = 0;
        let mut supporters: usize = 0;
        for voter in frame.nodes.iter().filter(|node| run.is_voter(node.id)) {
            voters += 1;
            let is_in_group = frame.traitor(voter.id).is_some() || self.audience.iter().any(|listener| listener.id == voter.id);
            if is_in_group && voter.status == NodeStatus::Running {
                supporters += 1;
            }
        }
        let key = if 2 * supporters > voters { "faces.majority" } else { "faces.minority" };
        Some(frame.say(key, &[("n", &supporters.to_string()), ("all", &voters.to_string())]))
    }

    /// The face's title above its value. All but the smallest card also say whether its group is a majority.
    fn card(&self, frame: &Frame<'_>, size: f64) -> Card {
        const WIDTH_IN_EMS: f64 = 5.4;
        const WIDTH_MIN: f64 = 100.0;
        const TITLE_PRINT: f64 = 0.45;
        let hue = traitor::face_hue(self.number);
        let width = (size * WIDTH_IN_EMS).max(WIDTH_MIN);
        let title = Label::new(self.title(frame), size * TITLE_PRINT, Role::Ink).bold().flowed(width);
        let value_size = if self.item.is_some() { size } else { size * SMALL_PRINT };
        let value = Label::new(self.value(frame), value_size, hue).bold();
        let majority = if size > SMALLEST { self.majority(frame) } else { None };
        let majority = Label::new(majority.unwrap_or_default(), size * SMALL_PRINT, Role::Ink).flowed(width);
        Card { lines: vec![value, majority], ..Card::new(Fill::Tinted(hue), title) }
    }
}

/// The font sizes that suit the stage.
fn sizes(frame: &Frame<'_>) -> impl Iterator<Item = f64> {
    SIZES.into_iter().filter(|size| *size <= frame.options.height / 11.0)
}

/// The item whose key the cards show: the first on which a traitor's two faces disagree, or else the first that either stores.
/// `None` if both are empty.
fn disputed_item<'a>(first: &'a Stored, second: &'a Stored) -> Option<&'a Item> {
    let mut items = first.items.iter().chain(&second.items);
    let disputed = items.find(|item| newest_version(first, item) != newest_version(second, item));
    disputed.or(first.items.first()).or(second.items.first())
}

/// The last stored item with the subject's key.
fn newest_version<'a>(stored: &'a Stored, subject: &Item) -> Option<&'a Item> {
    stored.items.iter().rfind(|item| item.key == subject.key)
}

/// The servers that hear one face of a traitor, each with its own version of the subject.
fn audience(frame: &Frame<'_>, run: &dyn Run, traitor: NodeId, face: u8, subject: Option<&Item>) -> Vec<Listener> {
    let mut listeners = Vec::new();
    for id in (0..frame.cluster().servers).map(NodeId) {
        if id != traitor && traitor::heard_face(frame, id) == Some((traitor, face)) {
            let item = subject.and_then(|subject| newest_version(&run.stored(id), subject).cloned());
            listeners.push(Listener { id, item });
        }
    }
    listeners
}

/// `x = 1`, with a dash for a missing or deleted value.
fn item_text(frame: &Frame<'_>, item: &Item, equals: &str) -> String {
    let key = words::field_value(frame.lang(), &item.key, &frame.names);
    let value = match item.values.first() {
        Some(value) if !item.deleted => words::field_value(frame.lang(), value, &frame.names),
        _ => "–".to_owned(),
    };
    format!("{key}{equals}{value}")
}

/// An honest server's value: solid if it is committed, and else dashed.
fn stored_card(frame: &Frame<'_>, face: &Face, item: &Item, size: f64) -> Card {
    let hue = traitor::face_hue(face.number);
    let (fill, key) = if item.pending { (Fill::Dashed(hue), "faces.pending") } else { (Fill::Solid(hue), "faces.committed") };
    let mut lines = Vec::new();
    if size > MEDIUM {
        lines.push(Label::new(frame.word(key), size * SMALL_PRINT, fill.ink()));
    }
    Card { lines, ..Card::new(fill, Label::new(item_text(frame, item, " = "), size, fill.ink()).bold()) }
}

/// Draws cards in the largest size at which all have a place, and returns their nodes. If no size fits, it draws none.
fn draw_largest(labels: &mut Labels, frame: &Frame<'_>, cards_of_size: &dyn Fn(f64) -> Vec<NodeCard>) -> Vec<NodeId> {
    const ALL: usize = usize::MAX;
    // A card shrinks a little before it leaves its best place.
    for (sizes_tried, places_tried) in [(2, 1), (ALL, ALL)] {
        for size in sizes(frame).take(sizes_tried) {
            let cards = cards_of_size(size);
            let Some(areas) = free_places(&labels.sheet, frame, &cards, places_tried) else { continue };
            for (card, area) in cards.iter().zip(areas) {
                card.draw(labels, frame, area);
            }
            return cards.iter().map(|card| card.node).collect();
        }
    }
    Vec::new()
}

/// A free place for each card, among its first `tried` ones. `None` if any card has none.
fn free_places(sheet: &Sheet, frame: &Frame<'_>, cards: &[NodeCard], tried: usize) -> Option<Vec<Area>> {
    let mut taken: Vec<Area> = Vec::new();
    for card in cards {
        let mut places = card.places(frame).into_iter().take(tried);
        let free = places.find(|area| sheet.is_free(*area) && !taken.iter().any(|other| other.overlaps(*area)))?;
        taken.push(free);
    }
    Some(taken)
}

impl NodeCard {
    /// The card's places around its node, best first, each shifted into the panel. A listener's card starts where its notes would be.
    fn places(&self, frame: &Frame<'_>) -> [Area; 4] {
        const SIDE_GAP: f64 = 6.0;
        let node = frame.area(&frame.nodes[self.node.index()]);
        let (width, height) = self.card.size();
        let aside = self.side * (node.width.midpoint(width) + SIDE_GAP);
        let down = node.height.midpoint(height) + 1.0;
        let prefers_below = frame.traitor(self.node).is_none() && matches!(frame.notes[self.node.index()], Notes::Below(_));
        let offsets = if prefers_below {
            [(0.0, down), (0.0, -down), (aside, 0.0), (-aside, 0.0)]
        } else {
            [(aside, 0.0), (aside, -down / 2.0), (0.0, down), (0.0, -down)]
        };
        offsets.map(|(x, y)| {
            let wanted = Area::around(node.middle().by(x, y), width / 2.0, height / 2.0);
            let shift = frame.panels[0].area.pull(wanted);
            Area::around(node.middle().by(x + shift.x, y + shift.y), width / 2.0, height / 2.0)
        })
    }

    /// Draws the card, and a line that ties it to its node.
    fn draw(&self, labels: &mut Labels, frame: &Frame<'_>, area: Area) {
        const NODE_GAP: f64 = 8.0;
        let placement = frame.placement(self.node);
        let end = area.nearest(placement.center);
        let start = placement.center.along(placement.center.direction(end), placement.radius + NODE_GAP);
        labels.sheet.push(Shape::line(start, end).outlined(Role::Line, 2.0));
        self.card.draw(&mut labels.sheet, area, Anchor::Middle);
        labels.protect(area);
    }
}
