//! The places of the nodes. They depend on the cluster, its sides and the stage, and never on who holds a lock.

use super::facts::{Duty, Facts};
use netsplit_base::sorted;
use netsplit_contract::keys;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, ViewOptions};
use netsplit_drawing::node::Contour;
use netsplit_drawing::scene::{Anchor, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::diagram::columns::{self, Cell, Column};
use netsplit_toolkit::diagram::{Body, DiagramInput, Layout};
use netsplit_toolkit::topology::Topology;
use netsplit_words as words;

const STORAGE: usize = 0;
const CLIENTS: usize = 1;
const NODES: usize = 2;
/// The least height of a node's row.
const ROW_MIN: f64 = 16.0;
/// The height that headings, margins and the chips of broken rules may take.
const HEAD: f64 = 72.0;
/// The height of a row from which a client is a circle, and the height of the three lines that then stand above or below it.
const TALL_ROW: f64 = 92.0;
pub(super) const CAPTION: f64 = 52.0;
/// The same for a client with larger texts.
const LARGE_ROW: f64 = 130.0;
const LARGE_CAPTION: f64 = 60.0;
/// From this width, Raft's servers leave room for a callout beside the clients.
const ROOMY: f64 = 860.0;
/// The most locks that are shown side by side.
const KEYS_MAX: usize = 3;

/// The measures of what stands beside the nodes.
pub(super) struct Sizes {
    /// The locks that have room, in ascending order.
    pub(super) keys: Vec<u32>,
    /// The distance from a lock node to its entries.
    pub(super) gap: f64,
    /// The room for all entries of a lock node.
    pub(super) entries_width: f64,
    pub(super) entry_height: f64,
}

impl Sizes {
    /// The room for a lock node's entries.
    pub(super) fn entries_of(&self, body: &Body) -> Area {
        let start = Point::new(body.area.right() + self.gap, body.area.middle().y);
        Anchor::Start.area(start, self.entries_width, self.entry_height)
    }
}

/// Whether each node gets a row of its own.
pub(super) fn fits(view_input: &ViewInput<'_>) -> bool {
    let cluster = view_input.run.cluster();
    let rows = cluster.clients.max(cluster.servers - 1);
    view_input.options.width >= 280.0 && view_input.options.height >= HEAD + ROW_MIN * f64::from(rows.max(4))
}

pub(super) fn of(input: &DiagramInput<'_>, facts: &Facts) -> (Layout, Sizes) {
    let options = input.view_input.options;
    let widths = Widths::of(options, facts);
    let keys = shown_keys(options, facts, widths.entries);
    let grid = columns::upright_grid(input, &tiers(&input.view_input, facts, &widths, &keys));
    let client_row = lowest(&grid.cells, CLIENTS);
    let node_row = lowest(&grid.cells, NODES);
    let radius = (node_row * 0.31).max(9.5).min(node_row / 2.0).min(widths.radius);
    let mut layout = grid.layout;
    // A side with few nodes is too low for a label at its head, and has room beside them.
    for panel in &mut layout.panels {
        panel.is_band = false;
    }
    for cell in &grid.cells {
        let body = match cell.column {
            STORAGE => Body { contour: Contour::Cylinder, ..Body::card(&[cell.node], storage_area(cell.area, options, facts)) },
            CLIENTS if client_row >= TALL_ROW => round_client(facts, cell, client_row),
            CLIENTS => Body::card(&[cell.node], client_area(cell.area, client_row)),
            _ => {
                let x =
                    cell.area.left + widths.lead + widths.bow.min(2.4 * node_row) * bulge(&layout, facts, cell) + widths.radius;
                Body::circle(cell.node, Point::new(x, cell.area.middle().y), radius)
            }
        };
        layout.bodies.push(body);
    }
    let sizes =
        Sizes { keys, gap: widths.gap, entries_width: widths.entries, entry_height: (radius * 1.45).max(17.0).min(node_row) };
    for body in layout.bodies.iter().filter(|body| facts.node(body.node()).is_some()) {
        layout.notes.push((body.node(), sizes.entries_of(body)));
    }
    (layout, sizes)
}

/// The end of a line at a body. A box has it on its side, so that the line crosses no text above or below.
pub(super) fn port(body: &Body, other: &Body) -> Point {
    let center = body.area.middle();
    if body.is_round() {
        return body.edge(other.area.nearest(center));
    }
    let way = center.direction(other.area.middle());
    center.by(way.x.signum() * body.area.width / 2.0, way.y * body.area.height * 0.36)
}

/// The division of the stage from left to right.
struct Widths {
    /// The share of each column.
    shares: [f64; 3],
    /// The room for lines before the lock nodes.
    lead: f64,
    /// Raft's servers stand on a bow of this depth, so that the lines between them show.
    bow: f64,
    /// The largest radius of a lock node.
    radius: f64,
    gap: f64,
    entries: f64,
}

impl Widths {
    fn of(options: &ViewOptions, facts: &Facts) -> Widths {
        let (shares, lead, bow) = match (options.width < NARROW, facts.is_raft) {
            (false, false) => ([0.2, 0.36, 0.44], 0.08, 0.0),
            (false, true) if options.width >= ROOMY => ([0.17, 0.24, 0.59], 0.135, 0.125),
            (false, true) => ([0.18, 0.28, 0.54], 0.03, 0.16),
            (true, false) => ([0.21, 0.38, 0.41], 0.05, 0.0),
            (true, true) => ([0.21, 0.31, 0.48], 0.02, 0.11),
        };
        let radius = (options.width * 0.035).clamp(14.0, 29.0);
        let gap = radius * 0.55;
        let entries = options.width * (shares[NODES] - lead - bow - 0.015) - 2.0 * radius - gap;
        Widths { shares, lead: lead * options.width, bow: bow * options.width, radius, gap, entries }
    }
}

/// The locks that have room. That of the callout comes first, then those of the selected client, then those in use.
fn shown_keys(options: &ViewOptions, facts: &Facts, width: f64) -> Vec<u32> {
    let longest = facts.keys.iter().map(|key| Text::width_of(&keys::name(*key), 15.0)).fold(0.0, f64::max);
    let needed = longest + if facts.is_raft { 76.0 } else { 44.0 };
    let selected = match options.selected.as_deref().and_then(Selectable::parse) {
        Some(Selectable::Node(node)) => facts.client(node),
        _ => None,
    };
    let mut best = facts.keys.clone();
    sorted::sort_by_key(&mut best, |&key| {
        let is_subject = facts.incident.as_ref().is_some_and(|incident| incident.key() == key);
        let is_selected = selected.is_some_and(|client| client.wants(key));
        let is_in_use = facts.clients.iter().any(|client| client.wants(key));
        (!is_subject, !is_selected, !is_in_use)
    });
    best.truncate(((width / needed) as usize).clamp(1, KEYS_MAX));
    facts.keys.iter().copied().filter(|key| best.contains(key)).collect()
}

fn tiers(view_input: &ViewInput<'_>, facts: &Facts, widths: &Widths, shown: &[u32]) -> [Column; 3] {
    let options = view_input.options;
    let word = |key: &str| words::word(options.lang, key).to_owned();
    let is_spacious = options.height >= 380.0 && facts.clients.len() <= 2 && facts.nodes.len() <= 7;
    let storage = Column {
        headings: vec![word("lock.cluster.storage"), word("lock.cluster.storage.short")],
        nodes: vec![facts.storage],
        weight: widths.shares[STORAGE],
        least: (1.0, 66.0),
    };
    let clients = Column {
        headings: vec![word(Topology::CLIENTS)],
        nodes: facts.clients.iter().map(|client| client.id).collect(),
        weight: widths.shares[CLIENTS],
        least: (1.0, if is_spacious { 72.0 } else { 54.0 }),
    };
    let nodes = Column {
        headings: node_headings(view_input, facts, shown),
        nodes: facts.nodes.iter().map(|node| node.id).collect(),
        weight: widths.shares[NODES],
        least: (1.0, if is_spacious { 34.0 } else { 26.0 }),
    };
    [storage, clients, nodes]
}

fn node_headings(view_input: &ViewInput<'_>, facts: &Facts, shown: &[u32]) -> Vec<String> {
    let leader = facts.nodes.iter().filter(|node| node.duty == Duty::Leader).max_by_key(|node| node.term);
    let wordings: &[&str] = if shown.len() < facts.keys.len() {
        &["lock.cluster.some-locks", "lock.cluster.some-locks.short"]
    } else if leader.is_some() {
        &["lock.cluster.raft", "lock.cluster.raft.short"]
    } else if facts.is_raft {
        &["lock.cluster.no-leader"]
    } else {
        &["lock.cluster.redlock", "lock.cluster.nodes"]
    };
    let names = Vec::from_iter(shown.iter().map(|key| keys::name(*key))).join(", ");
    let [n, all] = [shown.len(), facts.keys.len()].map(|count| count.to_string());
    let lang = view_input.options.lang;
    let leader = leader.map(|node| words::node_name(lang, node.id, view_input.names.nodes)).unwrap_or_default();
    let args = [("keys", &*names), ("n", &*n), ("all", &*all), ("leader", &*leader)];
    wordings.iter().map(|key| words::format(lang, key, &args)).collect()
}

/// The height of a column's lowest cell, which all its nodes adopt.
fn lowest(cells: &[Cell], column: usize) -> f64 {
    cells.iter().filter(|cell| cell.column == column).map(|cell| cell.area.height).fold(f64::MAX, f64::min)
}

/// Between two clients it stands nearer to the second, which leaves a straight way for a rift between them. A walkthrough needs
/// the room below it.
fn storage_area(cell: Area, options: &ViewOptions, facts: &Facts) -> Area {
    let height = (options.width * 0.2).clamp(84.0, 124.0).min(cell.height - 6.0);
    let width = (cell.width - 6.0).min(cell.width * 0.4 + 48.0).min(150.0);
    let is_lower = facts.clients.len() == 2 && !options.callout_elsewhere;
    let lower = if is_lower { ((cell.height - height) / 2.0 - 24.0).clamp(0.0, height * 0.45) } else { 0.0 };
    Anchor::Middle.area(cell.middle().by(0.0, lower), width, height)
}

/// A circle with its caption. Lines lead toward the middle of the stage, so the first of several clients has its caption above.
fn round_client(facts: &Facts, cell: &Cell, row: f64) -> Body {
    const GAP: f64 = 6.0;
    let height = if row >= LARGE_ROW { LARGE_CAPTION } else { CAPTION };
    let radius = ((row - height - GAP) / 2.0 - 2.0).min(cell.area.width * 0.06 + 12.0).min(34.0);
    let is_above = facts.clients.len() > 1 && facts.clients[0].id == cell.node;
    let way = if is_above { -1.0 } else { 1.0 };
    let spare = (row - height - GAP) / 2.0 - radius;
    let center = cell.area.middle().by(0.0, -way * ((height + GAP) / 2.0 - spare).max(0.0));
    let middle = center.by(0.0, way * (radius + GAP + height / 2.0));
    let caption = Anchor::Middle.area(middle, (cell.area.width - 4.0).min(190.0), height);
    Body { attachment: Some(caption), ..Body::circle(cell.node, center, radius) }
}

fn client_area(cell: Area, row: f64) -> Area {
    let width = (cell.width * 0.38 + 40.0).min(170.0).min(cell.width - 12.0);
    Anchor::Middle.area(cell.middle(), width, (row * 0.92).min(62.0))
}

/// How far a lock node stands out on its side's bow: 0 at both ends, and 1 in the middle.
fn bulge(layout: &Layout, facts: &Facts, cell: &Cell) -> f64 {
    let id = cell.node;
    let panel = layout.panels.iter().find(|panel| panel.servers.contains(&id));
    let peers = facts.nodes.iter().filter(|node| panel.is_none_or(|panel| panel.servers.contains(&node.id)));
    let place = peers.clone().filter(|node| node.id < id).count() as f64;
    let count = peers.count();
    if count <= 2 {
        return 0.5 * place;
    }
    let from_middle = 2.0 * place / (count - 1) as f64 - 1.0;
    1.0 - from_middle * from_middle
}
