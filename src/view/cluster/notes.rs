//! The column beside or below a node: what it stores, a client's last result, and remarks on its state.

use super::faces::Faces;
use super::frame::Frame;
use super::remarks::{self, Remark};
use super::{inscription, item, logs, requests};
use crate::base::sorted;
use crate::contract::inspect::{FieldValue, NodeStatus, NodeView};
use crate::contract::stored::{Item, Stored};
use crate::drawing::arrangement::{Notes, log_size};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::labels::{Labels, two_lines};
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::words;

/// Texts of up to this many bytes stay on one line.
const UNBROKEN: usize = 12;
/// Height of a line of text.
const LINE: f64 = 15.0;

/// Draws the notes of these nodes. Names and data come first, so that no remark takes their place.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let has_notes = |node: &&NodeView| {
        let crowded = if node.client { frame.panel(node.id).has_many_clients() } else { frame.is_crowd() };
        frame.group(node.id).is_none()
            && frame.placements[node.id.index()].radius >= if crowded { Placement::NAMED } else { Placement::LETTERED }
    };
    let mut columns: Vec<Column<'_>> = nodes.iter().copied().filter(has_notes).map(|node| Column::new(frame, node)).collect();
    // With a program, the cards have the names of the servers.
    columns.iter_mut().filter(|column| column.node.client || frame.program.is_none()).for_each(|column| column.draw_name(labels));
    let key = shared_key(&columns);
    columns.iter_mut().for_each(|column| column.draw_items(labels, key.as_ref()));
    // Backward, so that the results of clients go before the remarks of servers.
    columns.iter_mut().rev().for_each(|column| column.draw_remarks(labels));
    for node in nodes.iter().filter(|node| frame.is_highlighted(Selectable::Node(node.id))) {
        if !has_notes(node) && frame.group(node.id).is_none() {
            let Placement { center, radius } = frame.placements[node.id.index()];
            let places = [-1.0, 1.0].map(|side| (center.by(0.0, side * (radius + 20.0)), Anchor::Middle));
            labels.insist(&places, &words::node_in_short(frame.options.lang, node, &frame.names));
        }
    }
}

/// The key that replicas show first, so that they can be compared: that of the last acknowledged write, or else the first key.
fn shared_key(columns: &[Column<'_>]) -> Option<FieldValue> {
    let acknowledged = columns.iter().find_map(|column| Some(&column.stored.acknowledged.as_ref()?.item));
    let first = || columns.iter().filter(|column| column.is_replica()).find_map(|column| column.stored.items.first());
    acknowledged.or_else(first).map(|item| item.key.clone())
}

struct Column<'a> {
    frame: &'a Frame<'a>,
    node: &'a NodeView,
    placement: Placement,
    notes: Notes,
    stored: Stored,
    /// The keys of the items that are drawn.
    shown: Vec<FieldValue>,
    /// The first row is the node's name or its log.
    has_head: bool,
    /// The first row is a client's last acknowledged write.
    shows_write: bool,
    /// The top of the next row.
    at: Point,
}

impl<'a> Column<'a> {
    fn new(frame: &'a Frame<'a>, node: &'a NodeView) -> Column<'a> {
        let (placement, notes, area) = (frame.placements[node.id.index()], frame.notes[node.id.index()], frame.area(node));
        let mut stored = frame.run.filter(|_| !frame.counts_messages()).map(|run| run.stored(node.id)).unwrap_or_default();
        // With two faces, each side has its own last write.
        stored.acknowledged.take_if(|_| frame.traitors.iter().any(|traitor| traitor.second_face.is_some()));
        // The first row stays in place when more rows appear.
        let top = placement.center.y - placement.radius * if node.client { 1.0 } else { 0.62 };
        let at = match notes {
            Notes::Left => Point::new(area.left - 5.0, top),
            Notes::Right => Point::new(area.right() + 5.0, top),
            Notes::Below(_) => Point::new(placement.center.x, area.bottom() + 2.0),
        };
        Column { frame, node, placement, notes, stored, shown: Vec::new(), has_head: false, shows_write: false, at }
    }

    fn is_replica(&self) -> bool {
        (self.frame.members.is_some() && !self.node.client) || self.frame.run.is_some_and(|run| run.is_voter(self.node.id))
    }

    fn draw_name(&mut self, labels: &mut Labels) {
        let Some(name) = inscription::long_name(self.frame, self.node, self.placement) else { return };
        self.has_head = true;
        if self.node.client || !matches!(self.notes, Notes::Below(_)) {
            // A log stands level with its server, so the name goes above it.
            if self.frame.majorities.is_some() && !self.node.client {
                self.at.y = self.placement.center.y - log_size(self.placement).1 / 2.0 - LINE - 1.0;
            }
            return self.write(labels, &Remark::plain(Role::Ink, name));
        }
        // On a tight ring, a name goes only where it is clearly nearest to its own node.
        let (area, center) = (self.frame.area(self.node), self.placement.center);
        let places = [
            (Point::new(center.x, area.bottom() + 9.0), Anchor::Middle),
            (Point::new(center.x, area.top - 9.0), Anchor::Middle),
            (Point::new(area.left - 4.0, center.y), Anchor::End),
            (Point::new(area.right() + 4.0, center.y), Anchor::Start),
        ];
        for (n, (at, anchor)) in places.into_iter().enumerate() {
            let text = Shape::text(at, &*name, 12.0).anchored(anchor).rimmed().faded(self.frame.strength(self.node.id));
            let area = text.area();
            let distance = |p: Point| p.distance(area.nearest(p));
            let near = self.frame.placements.iter().filter(|placement| distance(placement.center) < distance(center) + 6.0);
            if near.count() == 1 && labels.put_within(self.frame.panel(self.node.id).area, vec![text]) {
                self.at.y += if n == 0 { LINE + 2.0 } else { 0.0 };
                return;
            }
        }
    }

    fn draw_items(&mut self, labels: &mut Labels, shared_key: Option<&FieldValue>) {
        let (width, pitch) = self.placement.item_size();
        let rows =
            if let Notes::Below(rows) = self.notes { usize::from(rows) } else { 2 + usize::from(self.placement.is_large()) };
        let strength = if self.node.status == NodeStatus::Crashed { 0.6 } else { 1.0 };
        let strength = strength * self.frame.strength(self.node.id);
        if self.frame.majorities.is_some() {
            return self.draw_log(labels);
        }
        if let Some(faces) = self.frame.traitor(self.node.id).and_then(|_| Faces::of(self.frame)) {
            return self.draw_row(labels, std::iter::once(faces.chips(self.frame)));
        }
        let acknowledged =
            self.stored.acknowledged.as_ref().filter(|_| self.node.status == NodeStatus::Running).map(|write| &write.item);
        for item in chosen(&self.stored.items, rows, shared_key.filter(|_| self.is_replica())) {
            let draw = if Some(item) == acknowledged { item::ticked } else { item::shapes };
            let shapes = draw(item, (width, pitch - 3.0), self.frame.options.lang, &self.frame.names);
            if self.put(labels, shapes.into_iter().map(|shape| shape.faded(strength)).collect(), self.at, self.notes) {
                self.at.y += pitch;
                self.shown.push(item.key.clone());
            }
        }
    }

    /// Draws a server's log, or a client's request or last acknowledged write.
    fn draw_log(&mut self, labels: &mut Labels) {
        let area = match (requests::of(self.frame, self.node.id), &self.stored.acknowledged) {
            (Some(request), _) => requests::draw(labels, self.frame, self.node, request),
            (None, Some(write)) if self.node.client => logs::draw_acknowledged(labels, self.frame, self.node, write),
            _ => logs::draw_log(labels, self.frame, self.node),
        };
        let Some(area) = area else { return };
        labels.logs.push((self.node.id, area));
        self.at.y = area.bottom() + 2.0;
        self.has_head = true;
        self.shows_write = self.node.client;
    }

    /// Draws the first version of a row that fits.
    fn draw_row(&mut self, labels: &mut Labels, versions: impl Iterator<Item = Vec<Shape>>) {
        for shapes in versions {
            let height = shapes.iter().map(Shape::area).reduce(Area::union).map_or(0.0, |area| area.height);
            if self.put(labels, shapes, self.at, self.notes) {
                self.at.y += height + 3.0;
                self.has_head = true;
                return;
            }
        }
    }

    fn draw_remarks(&mut self, labels: &mut Labels) {
        let mut remarks = remarks::of(self.frame, self.node, &self.stored, &self.shown, self.shows_write);
        if self.frame.options.is_short() && !self.node.client {
            // Minor remarks would take the room of the decisive one.
            sorted::sort_by_key(&mut remarks, |remark| !remark.bold);
        }
        if self.shown.is_empty() && !self.has_head && !matches!(self.notes, Notes::Below(_)) {
            let lines = if self.node.client { remarks.len().max(2) } else { remarks.len() };
            self.at.y = self.placement.center.y - (LINE * lines as f64 / 2.0).min(self.placement.radius) + 1.0;
        }
        for remark in &remarks {
            self.write(labels, remark);
        }
    }

    /// Writes the first wording that fits: on one line, on two, or else above or below a server.
    fn write(&mut self, labels: &mut Labels, Remark { role, bold, wordings }: &Remark) {
        let large = self.placement.radius >= if self.node.client { 22.0 } else { 48.0 };
        let size = match (large, bold) {
            (true, true) if !self.node.client => 16.0,
            (true, true) => 14.0,
            (true, false) => 13.0,
            (false, _) => 12.0,
        };
        let pitch = LINE + size - 12.0;
        let strength = if *bold { 1.0 } else { self.frame.strength(self.node.id) };
        let block = |lines: &[&str], notes: Notes| -> Vec<Shape> {
            let line = |(n, line): (usize, &&str)| Shape::text(Point::new(0.0, pitch * n as f64), *line, size);
            let styled = |text: Shape| text.filled(*role).anchored(alignment(notes).0).rimmed().faded(strength);
            lines.iter().enumerate().map(line).map(|text| styled(if *bold { text.bold() } else { text })).collect()
        };
        let mut layouts: Vec<Vec<&str>> = Vec::new();
        // A third wording is the last resort.
        for pair in wordings.chunks(2) {
            layouts.extend(pair.iter().map(|text| vec![text.as_str()]));
            layouts.extend(pair.iter().filter(|text| text.len() > UNBROKEN).filter_map(|text| two_lines(text)).map(Vec::from));
        }
        // Beside a large server, there is room to say the point in full.
        if *bold && large && !self.node.client {
            layouts.splice(0..0, two_lines(&wordings[0]).filter(|_| wordings.len() > 1).map(Vec::from));
        }
        for lines in layouts {
            if self.put(labels, block(&lines, self.notes), self.at.by(0.0, 1.0), self.notes) {
                self.at.y += pitch * lines.len() as f64;
                return;
            }
        }
        let Some(text) = wordings.last().filter(|_| !self.node.client && (self.shown.is_empty() || *bold)) else { return };
        let (area, centered) = (self.frame.area(self.node), Notes::Below(0));
        for y in [area.bottom() + 1.0, area.top - pitch] {
            if self.put(labels, block(&[text], centered), Point::new(self.placement.center.x, y), centered) {
                return;
            }
        }
    }

    /// Aligns shapes with `at` and puts them there if that place is free and on the node's side.
    fn put(&self, labels: &mut Labels, shapes: Vec<Shape>, at: Point, notes: Notes) -> bool {
        let Some(area) = shapes.iter().map(Shape::area).reduce(Area::union) else { return false };
        let limits = self.frame.panel(self.node.id).area;
        let left = at.x - area.width * alignment(notes).1;
        let left = left + limits.inset(2.0).pull(Area { left, ..area }).x;
        let place = |shape: Shape| shape.moved(left - area.left, at.y - area.top);
        labels.put_within(limits, shapes.into_iter().map(place).collect())
    }
}

/// The anchor of a column's texts, and the part of their width that lies left of it.
fn alignment(notes: Notes) -> (Anchor, f64) {
    match notes {
        Notes::Left => (Anchor::End, 1.0),
        Notes::Right => (Anchor::Start, 0.0),
        Notes::Below(_) => (Anchor::Middle, 0.5),
    }
}

/// The items for this many rows: the first committed ones and the newest pending ones, of which at least one gets a row.
///
/// The shared key always gets a row. A single row shows no other key, because replicas would seem to disagree.
fn chosen<'a>(items: &'a [Item], rows: usize, shared_key: Option<&FieldValue>) -> Vec<&'a Item> {
    let is_shared = |item: &&Item| Some(&item.key) == shared_key;
    if rows == 1 && shared_key.is_some() {
        return Vec::from_iter(items.iter().rfind(is_shared));
    }
    let (pending, mut shown): (Vec<&Item>, Vec<&Item>) = items.iter().partition(|item| item.pending);
    let committed = rows.saturating_sub(pending.len().min(1));
    if let Some(place) = shown.iter().position(is_shared).filter(|place| committed > 0 && *place >= committed) {
        shown.swap(committed - 1, place);
    }
    shown.truncate(committed);
    shown.extend(&pending[pending.len().saturating_sub(rows - shown.len())..]);
    shown
}
