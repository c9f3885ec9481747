//! What the grid adds for a full Raft: snapshots, configurations, entries in flight and read indexes.
//!
//! Each thing carries its own label, so a run without them looks as if they did not exist.

use super::{LogGridInput, Metrics, draw_rings};
use netsplit_contract::inspect::{NodeStatus, NodeView, PeerView};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::label::Label;
use netsplit_drawing::legend::Item;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use netsplit_words::{self as words, Lang};

/// The width of the line beneath entries in flight. It must not look like the bar beneath applied ones.
const FLIGHT: f64 = 4.0;

/// The parts of a row that a node's view does not have.
#[derive(Clone, Debug, Default)]
pub struct Extras {
    /// The last index up to which the log equals a new leader's. These entries get no mark for a conflict.
    pub agreed: u64,
    pub repair: Option<Repair>,
    /// The epochs in view whose entries are shaded, to tell them from neighbors of the same hue.
    pub shaded: Vec<u64>,
    /// The last position that the node's snapshot replaces.
    pub snapshot: Option<u64>,
    /// The keys and values in that snapshot: `x=7, y=1`.
    pub snapshot_data: String,
    /// True if the row leaves out the leader's match index, next index and entries in flight.
    pub hides_progress: bool,
    /// True if the node does not say which entries it has applied.
    pub hides_applied: bool,
    /// The key of a text that stands in the row, and replaces the column numbers, while no node has an entry.
    pub placeholder: Option<&'static str>,
    pub installation: Option<Installation>,
    /// The configuration entries in view.
    pub configurations: Vec<Configuration>,
    /// The most entries that a leader may have in flight to this node.
    pub send_window: Option<u64>,
    /// The read indexes of the reads that wait at this node.
    pub read_indexes: Vec<u64>,
}

/// The entries at the end of a log that came from a new leader.
#[derive(Clone, Debug)]
pub struct Repair {
    pub first: u64,
    pub last: u64,
    /// The counts of deleted and copied entries, in words and in short.
    pub texts: [String; 2],
}

/// A snapshot on its way to a node.
#[derive(Clone, Copy, Debug)]
pub struct Installation {
    /// The last position that it replaces.
    pub index: u64,
    pub received: u32,
    pub items: u32,
}

/// The texts of a configuration entry.
#[derive(Clone, Debug)]
pub struct Configuration {
    pub index: u64,
    /// Its difference from the previous configuration: `+S6`.
    pub change: String,
    /// A word for the kind of step, which a low cell leaves out.
    pub step: &'static str,
    /// Its voters and learners, for screen readers.
    pub spoken: String,
}

/// One row, with its place in the grid.
pub(super) struct Row<'a> {
    pub(super) input: &'a LogGridInput<'a>,
    pub(super) metrics: &'a Metrics,
    pub(super) node: &'a NodeView,
    pub(super) extras: &'a Extras,
    pub(super) top: f64,
}

/// The corner, width and height of a run of cells.
type Block = (Point, f64, f64);

impl Row<'_> {
    /// The cells from `first` to `last` as one block, as far as they are in view.
    fn block(&self, first: u64, last: u64) -> Option<Block> {
        let (window, metrics) = (self.input.window, self.metrics);
        let (first, last) = (first.max(window.first), last.min(window.last));
        let more = last.checked_sub(first)?;
        let (corner, width, height) =
            metrics.cell(Point::new(metrics.left + (first - window.first) as f64 * metrics.column, self.top));
        Some((corner, width + more as f64 * metrics.column, height))
    }

    /// The first position after the node's log.
    fn end(&self) -> u64 {
        self.node.log.map_or(0, |log| log.last) + 1
    }

    /// A text with the node's name and these numbers.
    fn text(&self, key: &str, numbers: &[(&str, u64)]) -> String {
        let lang = self.input.options.lang;
        let mut values = vec![("node", words::node_name(lang, self.node.id, self.input.names.nodes))];
        values.extend(numbers.iter().map(|(name, number)| (*name, number.to_string())));
        words::format(lang, key, &Vec::from_iter(values.iter().map(|(name, value)| (*name, value.as_str()))))
    }

    /// Writes the longest of a key's wordings that fits into a block.
    fn write(&self, scene: &mut Scene, (corner, width, height): Block, key: &str, numbers: &[(&str, u64)]) {
        let wordings = ["", ".short", ".shortest"].map(|suffix| self.text(&format!("{key}{suffix}"), numbers));
        let fitting = wordings.into_iter().find(|text| Text::width_of(text, 12.0) <= width - 4.0);
        scene.shapes.extend(fitting.map(|text| Shape::text(corner.by(width / 2.0, height / 2.0), text, 12.0)));
    }

    /// Draws the snapshot as one block in place of its entries. Id: `snapshot:0`.
    pub(super) fn draw_snapshot(&self, scene: &mut Scene) {
        let Some(last) = self.extras.snapshot else { return };
        let Some(block @ (corner, width, height)) = self.block(1, last) else { return };
        let (id, numbers) = (format!("snapshot:{}", self.node.id.0), [("last", last)]);
        let strength = if self.node.status == NodeStatus::Crashed { 0.75 } else { 1.0 };
        let ground = Shape::rect(corner, width, height, 4.0).filled(Role::Raised).outlined(Role::Muted, 1.5).faded(strength);
        scene.push(ground.named(id.clone(), self.text("log.snapshot.label", &numbers)));
        let data = &self.extras.snapshot_data;
        let filled = ["log.snapshot", "log.snapshot.short"].map(|key| format!("{}: {data}", self.text(key, &numbers)));
        let label = Label::first_within(filled.map(|text| Label::new(text, (height * 0.6).min(14.0), Role::Ink)), width - 6.0);
        if data.is_empty() || label.width() == 0.0 {
            self.write(scene, block, "log.snapshot", &numbers);
        } else {
            scene.shapes.extend(label.shapes(corner.by(width / 2.0, height / 2.0), Anchor::Middle));
        }
        draw_rings(scene, self.input, &id, block);
    }

    /// Draws an arriving snapshot as a bar that fills the gap which it will close. Id: `installation:0`.
    pub(super) fn draw_installation(&self, scene: &mut Scene) {
        let Some(Installation { index, received, items }) = self.extras.installation else { return };
        // If that gap is out of view, the bar takes the first free cells.
        let free = self.end().max(self.input.window.first);
        let Some(block @ (corner, width, height)) = self.block(free, index).or_else(|| self.block(free, free + 2)) else {
            return;
        };
        let id = format!("installation:{}", self.node.id.0);
        let numbers = [("last", index), ("received", received.into()), ("items", items.into())];
        let ground = Shape::rect(corner, width, height, 4.0).filled(Role::Paper).stroked(Role::Muted, 1.5, Dash::Dashed);
        scene.push(ground.named(id.clone(), self.text("log.installation.label", &numbers)));
        if received > 0 {
            scene.push(
                Shape::rect(corner, width * f64::from(received) / f64::from(items), height, 4.0).filled(Role::Muted).faded(0.25),
            );
        }
        self.write(scene, block, if received == 0 { "log.awaited" } else { "log.installation" }, &numbers);
        draw_rings(scene, self.input, &id, block);
    }

    /// Outlines the entries that a new leader has put into the log, and counts them behind it. Id: `repair:0`.
    pub(super) fn draw_repair(&self, scene: &mut Scene) {
        let Some(Repair { first, last, texts }) = &self.extras.repair else { return };
        let Some((corner, width, height)) = self.block(*first, *last) else { return };
        scene.push(Shape::rect(corner.by(-3.0, -4.0), width + 6.0, height + 8.0, 6.0).outlined(Role::Ink, 3.0));
        let at = corner.by(width + 10.0, height / 2.0);
        let labels = texts.iter().map(|text| Label::new(text, 15.0, Role::Ink).bold());
        for shape in Label::first_within(labels, scene.width - at.x - 2.0).shapes(at, Anchor::Start) {
            scene.push(shape.named(format!("repair:{}", self.node.id.0), texts[0].clone()));
        }
    }

    /// Draws a pipeline: a line beneath the unacknowledged entries that goes on to the end of the window, and a dotted block for
    /// those that have not arrived. The triangles already show a single entry in flight. Returns a sentence for screen readers.
    pub(super) fn draw_flight(&self, scene: &mut Scene, peer: &PeerView) -> Option<String> {
        let (count, most) = (u64::from(peer.inflight), self.extras.send_window?);
        if count < most.min(2) || self.extras.installation.is_some() {
            return None;
        }
        let y = self.top + self.metrics.row - 4.0;
        let line = |(corner, width, _): Block| Shape::line(Point::new(corner.x, y), Point::new(corner.x + width, y));
        let window_end = peer.matched + most;
        if let Some((corner, width, _)) = self.block(window_end, window_end) {
            scene
                .shapes
                .extend(self.block(peer.matched + 1, window_end).map(|all| line(all).stroked(Role::Ink, 1.0, Dash::Dotted)));
            scene.push(
                Shape::line(Point::new(corner.x + width, y - 4.0), Point::new(corner.x + width, y + 3.0))
                    .outlined(Role::Ink, 2.0),
            );
        }
        scene
            .shapes
            .extend(self.block(peer.matched + 1, peer.matched + count).map(|sent| line(sent).outlined(Role::Ink, FLIGHT)));
        let (key, numbers) = (if count < most { "log.flight" } else { "log.flight.full" }, [("n", count), ("most", most)]);
        if let Some(block @ (corner, width, height)) = self.block(self.end().max(peer.matched + 1), peer.matched + count) {
            scene.push(Shape::rect(corner, width, height, 4.0).stroked(Role::Muted, 1.0, Dash::Dotted));
            self.write(scene, block, key, &numbers);
        } else if let Some(free) = self.block(self.end(), self.end() + 2) {
            self.write(scene, free, key, &numbers);
        }
        Some(self.text("log.flight.label", &numbers))
    }

    /// Marks the entries that reads wait for. Returns a sentence for screen readers.
    pub(super) fn draw_reads(&self, scene: &mut Scene) -> Option<String> {
        for &index in &self.extras.read_indexes {
            let Some((corner, width, height)) = self.block(index, index) else { continue };
            // Without a cell, a mark on the corner would seem to belong to the entry before.
            let is_empty = index >= self.end() && self.extras.installation.is_none();
            scene.shapes.extend(read_mark(if is_empty { corner.by(width / 2.0, height / 2.0) } else { corner.by(1.0, 1.0) }));
        }
        Some(self.text("log.read.label", &[("index", *self.extras.read_indexes.iter().max()?)]))
    }
}

fn read_mark(at: Point) -> [Shape; 2] {
    [Shape::circle(at, 7.5).filled(Role::Paper).outlined(Role::Ink, 1.5), Shape::text(at, "R", 12.0).bold()]
}

/// The legend's item for a read index.
pub(super) fn read_item(lang: Lang) -> Item {
    (read_mark(Point::new(6.0, 0.0)).into(), words::word(lang, "log.legend.read").to_owned())
}

/// The legend's item for a pipeline.
pub(super) fn flight_item(lang: Lang) -> Item {
    let mark = Shape::line(Point::new(0.0, 3.0), Point::new(12.0, 3.0)).outlined(Role::Ink, FLIGHT);
    (vec![mark], words::word(lang, "log.legend.flight").to_owned())
}
