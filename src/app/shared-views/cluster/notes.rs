//! The column beside or below a node: what it stores, a client's last result, and remarks on its state.

use super::faces::Faces;
use super::frame::Frame;
use super::remarks::{self, Remark};
use super::{answers, inscription, item, logs, requests};
use netsplit_base::sorted;
use netsplit_contract::inspect::{FieldValue, NodeStatus, NodeView};
use netsplit_contract::stored::{Item, Stored};
use netsplit_drawing::arrangement::Notes;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::{Labels, two_lines};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_toolkit::diagram::name_detail;
use netsplit_words as words;

/// Texts of up to this many bytes stay on one line.
const UNBROKEN: usize = 12;
/// Height of a line of text.
const LINE: f64 = 15.0;
/// The gap below a row of data.
const ROW_GAP: f64 = 3.0;

/// Draws the notes of these nodes. Names and data come first, so that no remark takes their place.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, nodes: &[&NodeView]) {
    let mut columns: Vec<Column<'_>> =
        nodes.iter().filter(|node| has_column(frame, node)).map(|node| Column::new(frame, node)).collect();
    for column in &mut columns {
        // With a program, the cards have the names of the servers.
        if column.node.client || frame.program.is_none() {
            column.draw_name(labels);
        }
    }
    let key = shared_key(&columns);
    for column in &mut columns {
        column.draw_items(labels, key.as_ref());
    }
    // Backward, so that the results of clients go before the remarks of servers.
    for column in columns.iter_mut().rev() {
        column.draw_remarks(labels);
    }
    for node in nodes {
        if frame.is_highlighted(Selectable::Node(node.id)) && !has_column(frame, node) && frame.group(node.id).is_none() {
            draw_tooltip(labels, frame, node);
        }
    }
}

/// Whether a node is drawn on its own, and large enough for notes. Among many nodes it must be larger.
fn has_column(frame: &Frame<'_>, node: &NodeView) -> bool {
    let is_crowded = if node.client { frame.panel(node.id).has_many_clients() } else { frame.is_crowd() };
    let radius_min = if is_crowded { Placement::NAMED } else { Placement::LETTERED };
    frame.group(node.id).is_none() && frame.placement(node.id).radius >= radius_min
}

/// Describes a node that is too small for notes in one line, above or below it.
fn draw_tooltip(labels: &mut Labels, frame: &Frame<'_>, node: &NodeView) {
    const DISTANCE: f64 = 20.0;
    let Placement { center, radius } = frame.placement(node.id);
    let places = [-1.0, 1.0].map(|side| (center.by(0.0, side * (radius + DISTANCE)), Anchor::Middle));
    labels.insist(&places, &words::node_in_short(frame.options.lang, node, &frame.names));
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
    /// The first row is the node's name or its request.
    has_head: bool,
    /// The first row is a client's last acknowledged write.
    shows_write: bool,
    /// The top of the next row.
    at: Point,
}

impl<'a> Column<'a> {
    /// An empty column of notes beside or below a node, with the stored data to show. `at` is the place of its next row.
    fn new(frame: &'a Frame<'a>, node: &'a NodeView) -> Column<'a> {
        const SIDE_GAP: f64 = 5.0;
        const GAP_BELOW: f64 = 2.0;
        let placement = frame.placement(node.id);
        let notes = frame.notes[node.id.index()];
        let area = frame.area(node);
        let mut stored = match frame.run {
            Some(run) if !frame.counts_messages() => run.stored(node.id),
            _ => Stored::default(),
        };
        // A traitor with two faces gives each group its own last write, so none is marked as the acknowledged one.
        if frame.traitors.iter().any(|traitor| traitor.second_face.is_some()) {
            stored.acknowledged = None;
        }
        if let Some(logs) = &frame.live_logs {
            stored.remarks.retain(|remark| !logs.covered_remarks.contains(&remark.key));
        }
        // The first row stays in place when more rows appear.
        let top = placement.center.y - placement.radius * if node.client { 1.0 } else { 0.62 };
        let at = match notes {
            Notes::Left => Point::new(area.left - SIDE_GAP, top),
            Notes::Right => Point::new(area.right() + SIDE_GAP, top),
            Notes::Below(_) => Point::new(placement.center.x, area.bottom() + GAP_BELOW),
        };
        Column { frame, node, placement, notes, stored, shown: Vec::new(), has_head: false, shows_write: false, at }
    }

    fn has_answer(&self) -> bool {
        self.node.client && self.frame.options.is_playground && !self.frame.counts_messages()
    }

    fn is_replica(&self) -> bool {
        (self.frame.members.is_some() && !self.node.client) || self.frame.run.is_some_and(|run| run.is_voter(self.node.id))
    }

    /// Writes a name that does not fit inside its node as the column's heading. Does nothing for a name that fits.
    fn draw_name(&mut self, labels: &mut Labels) {
        let Some(name) = inscription::long_name(self.frame, self.node, self.placement) else { return };
        self.has_head = true;
        if !self.node.client && matches!(self.notes, Notes::Below(_)) {
            self.draw_name_on_any_side(labels, &name);
            return;
        }
        self.write(labels, &Remark::plain(Role::Ink, name));
    }

    /// Writes a name on the first free side of its node where it cannot be taken for a neighbor's, or else leaves it out. Below
    /// the node, it pushes the column down.
    fn draw_name_on_any_side(&mut self, labels: &mut Labels, name: &str) {
        const VERTICAL_DISTANCE: f64 = 9.0;
        const SIDE_GAP: f64 = 4.0;
        let area = self.frame.area(self.node);
        let center = self.placement.center;
        let below = Point::new(center.x, area.bottom() + VERTICAL_DISTANCE);
        let above = Point::new(center.x, area.top - VERTICAL_DISTANCE);
        let left = Point::new(area.left - SIDE_GAP, center.y);
        let right = Point::new(area.right() + SIDE_GAP, center.y);
        for (at, anchor) in [(below, Anchor::Middle), (above, Anchor::Middle), (left, Anchor::End), (right, Anchor::Start)] {
            let text = Shape::text(at, name, 12.0).anchored(anchor).rimmed().faded(self.frame.strength(self.node.id));
            if self.is_clearly_nearest(text.area()) && labels.put_within(self.frame.panel(self.node.id).area, vec![text]) {
                if at == below {
                    self.at.y += LINE + 2.0;
                }
                return;
            }
        }
    }

    /// Whether no other node is about as near to a text as this one.
    fn is_clearly_nearest(&self, text: Area) -> bool {
        const LEAD: f64 = 6.0;
        let distance = |point: Point| point.distance(text.nearest(point));
        let limit = distance(self.placement.center) + LEAD;
        self.frame.placements.iter().filter(|placement| distance(placement.center) < limit).count() == 1
    }

    /// Draws the node's data: a client's answer or request, the values of its two faces, or else its stored items.
    fn draw_items(&mut self, labels: &mut Labels, shared_key: Option<&FieldValue>) {
        if self.frame.majorities.is_some() || self.has_answer() {
            self.draw_request(labels);
        } else if self.frame.traitor(self.node.id).is_some()
            && let Some(faces) = Faces::of(self.frame)
        {
            self.draw_head(labels, faces.chips(self.frame));
        } else {
            self.draw_stored(labels, shared_key);
        }
    }

    /// Draws as many stored items as fit, one in each row, and records their keys in `self.shown`. Replicas prefer `shared_key`,
    /// so that they can be compared. On a running node, the last acknowledged write gets a tick.
    fn draw_stored(&mut self, labels: &mut Labels, shared_key: Option<&FieldValue>) {
        const CRASHED_STRENGTH: f64 = 0.6;
        let (width, pitch) = self.placement.item_size();
        let rows = match self.notes {
            Notes::Below(rows) => usize::from(rows),
            Notes::Left | Notes::Right if self.placement.is_large() => 3,
            Notes::Left | Notes::Right => 2,
        };
        let mut strength = self.frame.strength(self.node.id);
        if self.node.status == NodeStatus::Crashed {
            strength *= CRASHED_STRENGTH;
        }
        let shared_key = if shared_key.is_some() && self.is_replica() { shared_key } else { None };
        for item in items_for_rows(&self.stored.items, rows, shared_key) {
            let is_acknowledged = self.stored.acknowledged.as_ref().is_some_and(|write| write.item == *item);
            let draw = if is_acknowledged && self.node.status == NodeStatus::Running { item::ticked } else { item::shapes };
            let shapes = draw(item, (width, pitch - ROW_GAP), self.frame.options.lang, &self.frame.names);
            let shapes = shapes.into_iter().map(|shape| shape.faded(strength)).collect();
            if self.put(labels, shapes, self.at, self.notes) {
                self.at.y += pitch;
                self.shown.push(item.key.clone());
            }
        }
    }

    /// Draws a client's answer, request or last acknowledged write.
    fn draw_request(&mut self, labels: &mut Labels) {
        let area = match (requests::of(self.frame, self.node.id), &self.stored.acknowledged) {
            _ if self.has_answer() => answers::draw(labels, self.frame, self.node),
            _ if requests::awaited(self.frame, self.node.id).is_some() => requests::draw_awaited(labels, self.frame, self.node),
            (Some(request), _) => requests::draw(labels, self.frame, self.node, request),
            (None, Some(write)) if self.node.client => logs::draw_acknowledged(labels, self.frame, self.node, write),
            _ => None,
        };
        let Some(area) = area else { return };
        // A walkthrough's stop may be about the request.
        if self.frame.table().is_some() {
            let name = self.frame.name(self.node.id);
            let with_client = area.union(self.frame.area(self.node));
            name_detail(&mut labels.sheet, self.frame.options, with_client, "request", self.node.id.index(), &name);
        }
        self.at.y = area.bottom() + 2.0;
        self.has_head = true;
        self.shows_write = true;
    }

    /// Draws shapes as the column's heading and moves the next row below them. Does nothing if they do not fit.
    fn draw_head(&mut self, labels: &mut Labels, shapes: Vec<Shape>) {
        let height = shapes.iter().map(Shape::area).reduce(Area::union).map_or(0.0, |area| area.height);
        if self.put(labels, shapes, self.at, self.notes) {
            self.at.y += height + ROW_GAP;
            self.has_head = true;
        }
    }

    fn draw_remarks(&mut self, labels: &mut Labels) {
        let mut remarks = remarks::of(self.frame, self.node, &self.stored, &self.shown, self.shows_write);
        if (self.frame.options.is_short() || self.frame.has_grid()) && !self.node.client {
            // Minor remarks would take the room of the decisive one.
            sorted::sort_by_key(&mut remarks, |remark| !remark.bold);
        }
        // Remarks that stand alone beside a node are centered on it.
        if self.shown.is_empty() && !self.has_head && !matches!(self.notes, Notes::Below(_)) {
            let lines = if self.node.client { remarks.len().max(2) } else { remarks.len() };
            self.at.y = self.placement.center.y - (LINE * lines as f64 / 2.0).min(self.placement.radius) + 1.0;
        }
        for remark in &remarks {
            if self.frame.has_grid() && !self.node.client {
                self.write_around(labels, remark);
            } else {
                self.write(labels, remark);
            }
        }
    }

    /// Writes a remark on a free side of a server. It prefers the outside of the ring, where no votes arrive.
    fn write_around(&self, labels: &mut Labels, remark: &Remark) {
        const GAP: f64 = 2.0;
        let area = self.frame.area(self.node);
        let center = self.placement.center;
        let middle = self.frame.panel(self.node.id).area.middle();
        for lines in self.line_choices(remark) {
            let height = self.line_pitch(remark) * lines.len() as f64;
            let above = (Point::new(center.x, area.top - height - GAP), Notes::Below(0));
            let below = (Point::new(center.x, area.bottom() + GAP), Notes::Below(0));
            let left = (Point::new(area.left - GAP, center.y - height / 2.0), Notes::Left);
            let right = (Point::new(area.right() + GAP, center.y - height / 2.0), Notes::Right);
            let [outer_end, inner_end] = if center.y < middle.y { [above, below] } else { [below, above] };
            let [outer_side, inner_side] = if center.x < middle.x { [left, right] } else { [right, left] };
            for (at, notes) in [outer_end, outer_side, inner_end, inner_side] {
                if self.put(labels, self.text_block(remark, &lines, notes), at, notes) {
                    return;
                }
            }
        }
    }

    /// Writes the first wording of a remark that fits into the column, and moves the next row below it. If none fits, the remark
    /// is dropped, unless it belongs to a server and either is bold or has no items above it. Then it may go below or above the
    /// node.
    fn write(&mut self, labels: &mut Labels, remark: &Remark) {
        for lines in self.line_choices(remark) {
            if self.put(labels, self.text_block(remark, &lines, self.notes), self.at.by(0.0, 1.0), self.notes) {
                self.at.y += self.line_pitch(remark) * lines.len() as f64;
                return;
            }
        }
        if !self.node.client && (self.shown.is_empty() || remark.bold) {
            self.write_outside_column(labels, remark);
        }
    }

    /// Centers a remark's shortest wording below the node, or else above it. Writes nothing if neither place is free.
    fn write_outside_column(&self, labels: &mut Labels, remark: &Remark) {
        const CENTERED: Notes = Notes::Below(0);
        let Some(text) = remark.wordings.last() else { return };
        let area = self.frame.area(self.node);
        for top in [area.bottom() + 1.0, area.top - self.line_pitch(remark)] {
            let at = Point::new(self.placement.center.x, top);
            if self.put(labels, self.text_block(remark, &[text], CENTERED), at, CENTERED) {
                return;
            }
        }
    }

    fn has_large_print(&self) -> bool {
        let radius_min = if self.node.client { 22.0 } else { 48.0 };
        self.placement.radius >= radius_min
    }

    /// The size of a remark in pixels. Only beside a large node is there room to make bold remarks larger than the others.
    fn font_size(&self, remark: &Remark) -> f64 {
        if !self.has_large_print() {
            12.0
        } else if !remark.bold {
            13.0
        } else if self.node.client {
            14.0
        } else {
            16.0
        }
    }

    fn line_pitch(&self, remark: &Remark) -> f64 {
        LINE + self.font_size(remark) - Text::LEAST
    }

    /// The ways to write a remark on one line or two, best first.
    fn line_choices<'r>(&self, remark: &'r Remark) -> Vec<Vec<&'r str>> {
        let mut choices = Vec::new();
        // Beside a large server, there is room to say the point in full.
        let prefers_longest =
            remark.bold && self.has_large_print() && !self.node.client && remark.wordings.len() > 1 && !self.frame.has_grid();
        if prefers_longest && let Some(lines) = two_lines(&remark.wordings[0]) {
            choices.push(Vec::from(lines));
        }
        // The two fullest wordings are tried on one line and then on two, before a third one that says less.
        for pair in remark.wordings.chunks(2) {
            for text in pair {
                choices.push(vec![text.as_str()]);
            }
            for text in pair {
                if text.len() > UNBROKEN
                    && let Some(lines) = two_lines(text)
                {
                    choices.push(Vec::from(lines));
                }
            }
        }
        choices
    }

    /// Lines in a remark's style, starting at the origin. A bold remark is never dimmed.
    fn text_block(&self, remark: &Remark, lines: &[&str], notes: Notes) -> Vec<Shape> {
        let (anchor, _) = alignment(notes);
        let strength = if remark.bold { 1.0 } else { self.frame.strength(self.node.id) };
        let mut shapes = Vec::with_capacity(lines.len());
        for (n, line) in lines.iter().enumerate() {
            let text = Shape::text(Point::new(0.0, self.line_pitch(remark) * n as f64), *line, self.font_size(remark));
            let text = if remark.bold { text.bold() } else { text };
            shapes.push(text.filled(remark.role).anchored(anchor).rimmed().faded(strength));
        }
        shapes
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
fn items_for_rows<'a>(items: &'a [Item], rows: usize, shared_key: Option<&FieldValue>) -> Vec<&'a Item> {
    let is_shared = |item: &&Item| Some(&item.key) == shared_key;
    if rows == 1 && shared_key.is_some() {
        return Vec::from_iter(items.iter().rfind(is_shared));
    }
    let (pending, mut shown): (Vec<&Item>, Vec<&Item>) = items.iter().partition(|item| item.pending);
    let committed = rows.saturating_sub(pending.len().min(1));
    if committed > 0
        && let Some(place) = shown.iter().position(is_shared)
        && place >= committed
    {
        shown.swap(committed - 1, place);
    }
    shown.truncate(committed);
    let free_rows = rows - shown.len();
    shown.extend(&pending[pending.len().saturating_sub(free_rows)..]);
    shown
}
