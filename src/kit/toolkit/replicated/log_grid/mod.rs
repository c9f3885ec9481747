//! The log grid: a row for each server, a column for each position of its log.
//!
//! Only the columns of a window are drawn, and the rows for which there is room, so a log of a million entries costs as much as
//! one of twenty, and a thousand servers as much as fifteen.

pub mod entry;
mod extras;
pub mod live;
pub mod sides;
mod slots;
pub mod table;
pub mod tally;

pub use extras::{Configuration, Extras, Installation, Repair};

use self::entry::{EntryBox, settled_index};
use self::extras::Row;
use super::text::spaced;
use crate::view::Tab;
use crate::{Axis, View, ViewInput};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{EntryState, EntryView, Fill, NodeStatus, NodeView, PeerView};
use netsplit_drawing::actors::Actors;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::{NARROW, ViewOptions};
use netsplit_drawing::legend::Legend;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use netsplit_words as words;
use netsplit_words::Names;
use std::ops::Range;

/// The log grid's entry in the list of views.
pub const VIEW: View = View {
    id: "log",
    tab: Tab::Second,
    axis: Axis::Positions,
    draw: |view_input| draw_with(view_input, &|_, _| Extras::default()),
};

/// The same for a log whose positions are decided one by one.
pub const SLOTS_VIEW: View = View { draw: |view_input| draw(view_input, Kind::Slots, &|_, _| Extras::default()), ..VIEW };

/// The kind of log in the grid.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Entries are appended and committed in order.
    Entries,
    /// Slots are filled and chosen in any order, so a log can have holes.
    Slots,
}

/// Gives the extras of a node's row for the columns in view.
type ExtrasOf<'a> = &'a dyn Fn(NodeId, Window) -> Extras;

/// Draws a log of entries with a system's extras.
pub fn draw_with(view_input: &ViewInput<'_>, extras: ExtrasOf<'_>) -> Scene {
    draw(view_input, Kind::Entries, extras)
}

fn draw(view_input: &ViewInput<'_>, kind: Kind, extras: ExtrasOf<'_>) -> Scene {
    let &ViewInput { run, names, options, .. } = view_input;
    // Only leaders are queried for their followers' progress.
    let whole = |node: NodeView| if node.role.fill == Fill::Solid { run.node(node.id).unwrap_or(node) } else { node };
    let nodes: Vec<NodeView> = run.brief_nodes().into_iter().map(whole).collect();
    let (window, rows) = (log_window(&nodes, options.log.first, options), log_rows(&nodes, options));
    let in_view = |node: &NodeView| rows.contains(&node.id.index());
    let entries_of = |node: &NodeView| if in_view(node) { run.log(node.id, window.first, window.last) } else { Vec::new() };
    let entries: Vec<_> = nodes.iter().map(entries_of).collect();
    grid(&LogGridInput { nodes: &nodes, entries: &entries, window, names, options }, kind, extras, run.operations_with("ok"))
}

/// The columns that are in view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// First position.
    pub first: u64,
    /// Last position.
    pub last: u64,
}

/// The input of the log grid.
#[derive(Clone, Copy, Debug)]
pub struct LogGridInput<'a> {
    /// All nodes, by number; those without a log have no row.
    pub nodes: &'a [NodeView],
    /// For each node of `nodes`: its entries within the window, as far as they exist.
    pub entries: &'a [Vec<EntryView>],
    /// The columns.
    pub window: Window,
    /// The names of nodes.
    pub names: Names,
    /// The viewer's display options.
    pub options: &'a ViewOptions,
}

const HEAD: f64 = 26.0;
/// Minimum row height; five rows fit on a phone.
const ROW_MIN: f64 = 31.0;
/// The least row height if that spares scrolling. Such rows show a name without its role.
const ROW_SQUEEZED: f64 = 27.0;
/// Rows shorter than this have a smaller name.
const LOW_ROW: f64 = 38.0;
/// Rows of this height have room for the names of their marks.
const NAMED_ROW: f64 = 70.0;

/// Sizes that follow from the stage.
struct Metrics {
    /// Left and right edge of the background behind a node's name, and where its text begins.
    name: (f64, f64, f64),
    left: f64,
    column: f64,
    row: f64,
    top: f64,
    /// The distance from the top of a row to its cells.
    cell_top: f64,
    cell_height: f64,
}

impl Metrics {
    fn new(rows: usize, options: &ViewOptions) -> Metrics {
        let narrow = options.width < NARROW;
        let room = options.height - HEAD - legend(options).height();
        let row = (room / rows.max(1) as f64).clamp(ROW_SQUEEZED, 76.0);
        let top = HEAD + ((room - row * rows as f64) / 2.0).max(0.0);
        // On a phone the longest state, German "angehalten", just ends before the first entry.
        let (name, left, column) = if narrow { ((2.0, 73.0, 8.0), 76.0, 55.0) } else { ((4.0, 88.0, 14.0), 96.0, 62.0) };
        let cell_height = (row - 20.0).clamp(15.0, 44.0);
        // Leave room below for the applied bar and the leader's markers.
        let cell_top = ((row - cell_height) / 2.0 - 2.0).min(row - cell_height - 11.5);
        Metrics { name, left, column, row, top, cell_top, cell_height }
    }

    /// The corner, width and height of the cell whose column and row begin at `at`.
    fn cell(&self, at: Point) -> (Point, f64, f64) {
        (at.by(3.0, self.cell_top), self.column - 6.0, self.cell_height)
    }

    fn columns(&self, options: &ViewOptions) -> u64 {
        (((options.width - self.left - 8.0) / self.column).floor() as u64).max(1)
    }
}

/// The visible rows: all if they fit, otherwise starting at the scroll position.
fn visible(all: usize, options: &ViewOptions) -> Range<usize> {
    let height = options.height - HEAD - legend(options).height();
    if all as f64 * ROW_SQUEEZED <= height {
        return 0..all;
    }
    let room = ((height / ROW_MIN).floor() as usize).max(1);
    let first = options.log.row.min(all.saturating_sub(room));
    first..all.min(first + room)
}

/// Numbers of the nodes whose rows are in view, and of those between them.
pub fn log_rows(nodes: &[NodeView], options: &ViewOptions) -> Range<usize> {
    let with_log: Vec<usize> = nodes.iter().enumerate().filter(|(_, node)| node.log.is_some()).map(|(i, _)| i).collect();
    match &with_log[visible(with_log.len(), options)] {
        [] => 0..0,
        [only] => *only..only + 1,
        [first, .., last] => *first..last + 1,
    }
}

/// The window of the grid: from column `first`, or the newest entries if that is `None`, as many as the width has room for.
pub fn log_window(nodes: &[NodeView], first: Option<u64>, options: &ViewOptions) -> Window {
    let columns = Metrics::new(nodes.len(), options).columns(options);
    // One column stays empty: the place of the next entry.
    let last_first = (newest(nodes) + 2).saturating_sub(columns).max(1);
    let first = first.unwrap_or(last_first).clamp(1, last_first);
    Window { first, last: first + columns - 1 }
}

fn newest(nodes: &[NodeView]) -> u64 {
    nodes.iter().filter_map(|node| node.log).map(|log| log.last).max().unwrap_or(0)
}

/// Draws the grid. Ids: `entry:0:5` (node, position), `node:0`.
pub fn log_scene(input: &LogGridInput<'_>) -> Scene {
    grid(input, Kind::Entries, &|_, _| Extras::default(), 0)
}

fn grid(input: &LogGridInput<'_>, kind: Kind, extras_of: ExtrasOf<'_>, served: usize) -> Scene {
    let options = input.options;
    let rows: Vec<(&NodeView, &[EntryView])> = input
        .nodes
        .iter()
        .enumerate()
        .filter(|(_, node)| node.log.is_some())
        .map(|(i, node)| (node, input.entries.get(i).map_or(&[][..], Vec::as_slice)))
        .collect();
    let all = rows.len();
    let seen = visible(all, options);
    let rows = &rows[seen.clone()];
    let metrics = Metrics::new(rows.len(), options);
    let label = match kind {
        Kind::Entries => words::log_label(options.lang, rows.len(), input.window.first, input.window.last),
        Kind::Slots => slots::label(input, rows.len()),
    };
    let mut scene = Scene::new(options.width, options.height, label);
    let first = rows.first().filter(|_| newest(input.nodes) == 0);
    let placeholder = first.and_then(|(node, _)| extras_of(node.id, input.window).placeholder);
    if placeholder.is_none() {
        draw_head(&mut scene, input, &metrics);
    }
    if kind == Kind::Slots {
        slots::draw_head(&mut scene, input, &metrics);
    }
    let leader = leader(input.nodes);
    let settled = settled_index(input.nodes);
    let (mut flights, mut reads, mut has_progress, mut has_applied) = (Vec::new(), Vec::new(), false, true);
    for (i, (node, entries)) in rows.iter().enumerate() {
        let top = metrics.top + metrics.row * i as f64;
        if i > 0 {
            scene.push(
                Shape::line(Point::new(8.0, top), Point::new(options.width - 8.0, top)).outlined(Role::Line, 1.0).faded(0.35),
            );
        }
        let row = Row { input, metrics: &metrics, node, extras: &extras_of(node.id, input.window), top };
        has_applied &= !row.extras.hides_applied;
        draw_name(&mut scene, &row);
        if let Some(key) = placeholder {
            let label = Label::new(words::word(options.lang, key), 13.0, Role::Muted);
            scene.shapes.extend(label.shapes(Point::new(metrics.left + 8.0, top + metrics.row / 2.0), Anchor::Start));
        }
        draw_marks(&mut scene, input.window, node, &metrics, top);
        row.draw_snapshot(&mut scene);
        let at = |position: u64| Point::new(metrics.left + (position - input.window.first) as f64 * metrics.column, top);
        for entry in entries.iter().filter(|entry| (input.window.first..=input.window.last).contains(&entry.index)) {
            draw_entry(&mut scene, &row, entry, at(entry.index), settled);
        }
        if kind == Kind::Slots {
            slots::draw_row(&mut scene, input, node, entries, &metrics, top);
        }
        row.draw_installation(&mut scene);
        row.draw_repair(&mut scene);
        let peer = leader.and_then(|leader| leader.peers.iter().find(|peer| peer.node == node.id));
        if let Some(peer) = peer.filter(|_| !row.extras.hides_progress) {
            has_progress = true;
            flights.extend(row.draw_flight(&mut scene, peer));
            draw_peer(&mut scene, input, peer, &metrics, top);
        }
        reads.extend(row.draw_reads(&mut scene));
    }
    let right = draw_part(&mut scene, input, seen, all, kind);
    let right = if has_progress && options.is_short() && metrics.row < NAMED_ROW {
        name_triangles(&mut scene, options, right)
    } else {
        right
    };
    if served > 0 {
        let text = words::format(options.lang, "log.served", &[("n", &served.to_string())]);
        scene.label += &format!(" {text}.");
        let label =
            Label::first_within(options.is_short().then(|| Label::new(text, 16.0, Role::Ink).bold()), right - metrics.name.2);
        scene.shapes.extend(label.shapes(Point::new(metrics.name.2, options.height - 13.0), Anchor::Start));
    }
    let differs = rows.iter().any(|(_, entries)| entries.iter().any(|entry| entry.conflict));
    let unseen = [(DIFFERS, differs), (MATCH, has_progress), (NEXT, has_progress), (APPLIED, has_applied)];
    let unseen = unseen.into_iter().filter(|(_, is_seen)| !is_seen);
    let legend = if kind == Kind::Slots { slots::legend(options) } else { legend(options) };
    let read = (!reads.is_empty()).then(|| extras::read_item(options.lang));
    let flight = (!flights.is_empty()).then(|| extras::flight_item(options.lang));
    let legend = unseen.fold(legend, |legend, (key, _)| legend.without(words::word(options.lang, key)));
    legend.with(read.into_iter().chain(flight)).draw(&mut scene, options, right);
    scene.label.extend(flights.iter().chain(&reads).map(|sentence| format!(" {sentence}")));
    scene
}

/// Draws the visible range at the right of the footer if the logs do not fit. Returns its left edge.
fn draw_part(scene: &mut Scene, input: &LogGridInput<'_>, rows: Range<usize>, all: usize, kind: Kind) -> f64 {
    let (options, newest) = (input.options, newest(input.nodes));
    let whole = input.window.first == 1 && input.window.last >= newest;
    if whole && rows.len() == all {
        return options.width;
    }
    let last = input.window.last.min(newest);
    // When space is tight, hidden rows matter more: the column numbers already show which entries are visible.
    let text = if rows.len() < all && (whole || options.width < NARROW || kind == Kind::Slots) {
        let [from, to, all] = [rows.start + 1, rows.end, all].map(|n| n.to_string());
        words::format(options.lang, "view.log.rows", &[("from", &from), ("to", &to), ("rows", &all)])
    } else if kind == Kind::Slots {
        slots::part(input, last, newest)
    } else {
        words::log_part(options.lang, (input.window.first, last, newest), (rows.start + 1, rows.end, all))
    };
    let at = Point::new(options.width - 10.0, options.height - 13.0);
    let left = at.x - Text::width_of(&text, 12.0) - 12.0;
    scene.push(Shape::text(at, text, 12.0).filled(Role::Muted).anchored(Anchor::End));
    left
}

/// The leader of the newest epoch: what it knows of the others is marked.
fn leader(nodes: &[NodeView]) -> Option<&NodeView> {
    nodes.iter().filter(|node| !node.peers.is_empty() && node.status == NodeStatus::Running).max_by_key(|node| node.epoch)
}

/// The numbers of the positions, up to the place of the next entry.
fn draw_head(scene: &mut Scene, input: &LogGridInput<'_>, metrics: &Metrics) {
    let window = input.window;
    for position in window.first..=window.last.min(newest(input.nodes) + 1) {
        let x = metrics.left + ((position - window.first) as f64 + 0.5) * metrics.column;
        scene.push(Shape::text(Point::new(x, metrics.top - 12.0), position.to_string(), 12.0).filled(Role::Muted));
    }
}

fn draw_name(scene: &mut Scene, &Row { input, metrics, node, top, .. }: &Row<'_>) {
    let (id, lang, (left, right, x)) = (format!("node:{}", node.id.0), input.options.lang, metrics.name);
    let ground = Shape::rect(Point::new(left, top + 1.0), right - left, metrics.row - 2.0, 6.0).filled(Role::Paper);
    let ground = highlight(input, &id).into_iter().fold(ground, |ground, (role, width)| ground.outlined(role, width));
    scene.push(ground.named(id, words::node_label(lang, node, &input.names)));
    let size = if metrics.row < LOW_ROW { 12.0 } else { 14.0 };
    let name = Label::new(words::node_name(lang, node.id, input.names.nodes), size, Role::Ink).bold();
    let role = words::name(lang, &format!("{}.short", node.role.key), words::word(lang, node.role.key));
    let role = if node.status == NodeStatus::Running { role } else { words::status(lang, node.status) };
    let epoch = node.epoch.filter(|_| node.status == NodeStatus::Running);
    let with = |text: &str| name.clone().line(text, 12.0, Role::Muted);
    let long = epoch.map(|n| with(role).line(words::epoch(lang, input.names.system, n), 12.0, Role::Muted));
    let beside =
        |n| format!("{} {}", words::node_name(lang, node.id, input.names.nodes), words::epoch(lang, input.names.system, n));
    let wordings =
        long.into_iter().chain(epoch.map(|n| Label::new(beside(n), 12.0, Role::Ink).bold().line(role, 12.0, Role::Muted)));
    let room = metrics.left + 2.0 - x;
    let plain = if metrics.row < ROW_MIN { name.clone() } else { with(role) };
    let label = fitting(wordings, room, metrics.row).unwrap_or_else(|| plain.within(room));
    scene.shapes.extend(label.shapes(Point::new(x, top + metrics.row / 2.0), Anchor::Start));
}

fn draw_entry(
    scene: &mut Scene,
    &Row { input, metrics, node, extras, .. }: &Row<'_>,
    entry: &EntryView,
    at: Point,
    settled: u64,
) {
    let configuration = extras.configurations.iter().find(|configuration| configuration.index == entry.index);
    let strength = if node.status == NodeStatus::Crashed { 0.75 } else { 1.0 };
    let id = format!("entry:{}:{}", node.id.0, entry.index);
    let (corner, width, height) = metrics.cell(at);
    let spoken = configuration.map(|configuration| EntryView { label: configuration.spoken.clone(), ..entry.clone() });
    let label = words::entry_label(input.options.lang, node.id, spoken.as_ref().unwrap_or(entry), &input.names);
    let (command, note, corner_radius) = match configuration {
        Some(Configuration { change, step, .. }) => (format!("{}: {change}", entry.epoch), *step, (height / 2.0).min(12.0)),
        None if entry.label == "-" => (words::word(input.options.lang, "log.live.no-op").to_owned(), "", 5.0),
        None => (spaced(&entry.label), "", 5.0),
    };
    // A change of the members is never routine.
    let own = EntryBox::among(entry, if configuration.is_some() { 0 } else { settled });
    let cell = EntryBox {
        command: &command,
        note,
        is_shaded: extras.shaded.contains(&entry.epoch),
        names_epoch: entry.epoch > 0,
        ..own
    };
    let actors = Actors { names: input.names, now_us: 0.0, options: input.options };
    let area = Area { left: corner.x, top: corner.y, width, height };
    let mut shapes = cell.shapes(area, corner_radius).into_iter();
    scene.shapes.extend(shapes.next().map(|ground| ground.faded(strength).named(id.clone(), label)));
    scene.shapes.extend(shapes.chain(cell.label(actors, area).shapes(area.middle(), Anchor::Middle)));
    if entry.state == EntryState::Applied {
        // A bar under the cell marks an applied entry.
        let y = corner.y + height + 3.5;
        scene.push(
            Shape::line(Point::new(corner.x, y), Point::new(corner.x + width, y)).outlined(Role::Line, 2.0).faded(strength),
        );
    }
    if entry.conflict && entry.index > extras.agreed {
        scene.shapes.extend(unequal(corner.by(width + 2.0, -2.0)));
    }
    draw_rings(scene, input, &id, (corner, width, height));
}

/// Marks a cell that is selected, pointed at or focused.
fn draw_rings(scene: &mut Scene, input: &LogGridInput<'_>, id: &str, (corner, width, height): (Point, f64, f64)) {
    let ring = Shape::rect(corner.by(-2.5, -2.5), width + 5.0, height + 5.0, 6.0);
    scene.shapes.extend(highlight(input, id).map(|(role, width)| ring.outlined(role, width)));
}

fn highlight(input: &LogGridInput<'_>, id: &str) -> Option<(Role, f64)> {
    Actors { names: input.names, now_us: 0.0, options: input.options }.highlight(|| id.to_owned())
}

/// Names a mark at the foot of a row, if there is no legend and the row has room.
fn name_mark(scene: &mut Scene, input: &LogGridInput<'_>, metrics: &Metrics, key: &str, (at, anchor): (Point, Anchor)) {
    let text = Shape::text(at, words::word(input.options.lang, key), 12.0).anchored(anchor).filled(Role::Muted);
    let fits = metrics.row >= NAMED_ROW && text.area().left >= metrics.left && text.area().right() <= input.options.width;
    scene.shapes.extend((fits && input.options.is_short()).then_some(text));
}

/// Mark an entry that differs from another running node's.
fn unequal(sign: Point) -> [Shape; 2] {
    let mark = vec![
        (sign.by(-3.5, -1.7), sign.by(3.5, -1.7)),
        (sign.by(-3.5, 1.7), sign.by(3.5, 1.7)),
        (sign.by(-2.2, 4.0), sign.by(2.2, -4.0)),
    ];
    [Shape::circle(sign, 7.5).filled(Role::Paper).outlined(Role::Ink, 1.5), Shape::hatch(mark).outlined(Role::Ink, 1.3)]
}

/// Where the node's commit index stands: a line after that position.
fn draw_marks(scene: &mut Scene, window: Window, node: &NodeView, metrics: &Metrics, top: f64) {
    let Some(log) = node.log else { return };
    if (window.first.saturating_sub(1)..=window.last).contains(&log.committed) && log.committed > 0 {
        let x = metrics.left + (log.committed + 1 - window.first) as f64 * metrics.column;
        let (corner, _, height) = metrics.cell(Point::new(x, top));
        scene.push(Shape::line(Point::new(x, corner.y - 4.0), Point::new(x, corner.y + height + 4.0)).outlined(Role::Ink, 2.0));
    }
}

/// What the leader knows of this log: a full triangle under the last matching position, a hollow one under the next to send.
fn draw_peer(scene: &mut Scene, input: &LogGridInput<'_>, peer: &PeerView, metrics: &Metrics, top: f64) {
    let y = top + metrics.row - 1.5;
    let marks = [(peer.matched, -1.0, Role::Ink, MATCH), (peer.next, 1.0, Role::Paper, NEXT)];
    for (position, side, fill, key) in marks.into_iter().filter(|mark| (input.window.first..=input.window.last).contains(&mark.0))
    {
        let at = Point::new(metrics.left + ((position - input.window.first) as f64 + 0.5) * metrics.column + 10.0 * side, y);
        scene.push(triangle(at, fill));
        name_mark(scene, input, metrics, key, (at.by(8.0 * side, -4.5), if side < 0.0 { Anchor::End } else { Anchor::Start }));
    }
}

pub fn triangle(base: Point, fill: Role) -> Shape {
    Shape::polygon(vec![base.by(0.0, -7.0), base.by(4.5, 0.0), base.by(-4.5, 0.0)]).filled(fill).outlined(Role::Ink, 1.0)
}

/// Names the triangles in a footer without a legend, to the left of `right`. Returns the left edge of the names.
fn name_triangles(scene: &mut Scene, options: &ViewOptions, mut right: f64) -> f64 {
    for (key, fill) in [(NEXT, Role::Paper), (MATCH, Role::Ink)] {
        let text = words::word(options.lang, key);
        let at = Point::new(right - 10.0 - Text::width_of(text, 12.0), options.height - 13.0);
        if at.x >= 14.0 {
            scene.shapes.extend([
                triangle(at.by(-9.0, 3.0), fill),
                Shape::text(at, text, 12.0).filled(Role::Muted).anchored(Anchor::Start),
            ]);
            right = at.x - 16.0;
        }
    }
    right
}

const APPLIED: &str = "log.legend.applied";
const MATCH: &str = "log.legend.match";
const NEXT: &str = "log.legend.next";
const DIFFERS: &str = "log.legend.differs";

/// The legend. It always reserves space for the leader and conflict markers, so that rows do not move when those appear.
fn legend(options: &ViewOptions) -> Legend {
    let square = || Shape::rect(Point::new(0.0, -6.0), 12.0, 12.0, 2.0);
    let triangle = || Shape::polygon(vec![Point::new(6.0, -4.0), Point::new(10.5, 3.0), Point::new(1.5, 3.0)]);
    let items = [
        (vec![square().filled(Role::Muted)], "log.legend.committed"),
        (vec![square().stroked(Role::Muted, 1.5, Dash::Dashed)], "log.legend.appended"),
        (vec![Shape::line(Point::new(0.0, 3.0), Point::new(12.0, 3.0)).outlined(Role::Line, 2.0)], APPLIED),
        (vec![triangle().filled(Role::Ink)], MATCH),
        (vec![triangle().outlined(Role::Ink, 1.2)], NEXT),
        (unequal(Point::new(6.0, 0.0)).into(), DIFFERS),
    ];
    Legend::new(options, items.into_iter().map(|(mark, key)| (mark, words::word(options.lang, key).to_owned())).collect())
}
