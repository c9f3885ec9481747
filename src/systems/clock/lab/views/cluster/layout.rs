//! The positions of the servers. Clocks stand outside the ring, so that no line crosses one. Nothing here depends on their values.

use crate::core::config::Mode;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::scene::Anchor;
use netsplit_toolkit::diagram::columns::{self, Column};
use netsplit_toolkit::diagram::{Body, DiagramInput, Layout};
use netsplit_toolkit::{ViewInput, topology, topology_of};
use netsplit_words as words;

const SERVERS_MAX: u16 = 12;
const CLIENTS_MAX: u16 = 6;
/// The least height of a server's row.
const ROW_MIN: f64 = 20.0;
/// The height of a clock with its notes and remarks.
const PLATE_MAX: f64 = 92.0;
/// The least width of a cell for which the sides of a partition move apart.
const CELL_MIN: f64 = 25.0;
/// The height of the clients' row below a ring.
const FOOT: f64 = 30.0;
/// The most servers in two rows. With more, a line would pass through a server.
const IN_ROWS_MAX: usize = 4;

/// A server's place, and the room for its clock.
#[derive(Clone, Copy)]
pub(super) struct Position {
    pub(super) node: NodeId,
    center: Point,
    radius: f64,
    pub(super) clock_at: Direction,
    /// A further distance to a clock beside it, which aligns the clocks of a bow.
    indent: f64,
    width: f64,
    height: f64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    Above,
    Below,
    Left,
    Right,
}

impl Position {
    /// The room for the clock, beside a body that the user may have moved.
    pub(super) fn plate(&self, body: &Body) -> Area {
        let across = reach(self.radius) + self.indent + self.width / 2.0;
        let down = reach(self.radius) + self.height / 2.0;
        let (x, y) = match self.clock_at {
            Direction::Above => (0.0, -down),
            Direction::Below => (0.0, down),
            Direction::Left => (-across, 0.0),
            Direction::Right => (across, 0.0),
        };
        Anchor::Middle.area(body.area.middle().by(x, y), self.width, self.height)
    }
}

/// The distance from a server's center to its clock, which leaves room for the outline of the selection.
fn reach(radius: f64) -> f64 {
    radius * 1.3 + 3.0
}

fn radius_in(row: f64, width: f64) -> f64 {
    (row * 0.36).min(width * 0.045).clamp(9.5, 30.0)
}

/// Whether each server can have a row of its own, even below the chip of a broken rule.
pub(super) fn fits(view_input: &ViewInput<'_>) -> bool {
    let cluster = view_input.run.cluster();
    let foot = if cluster.clients > 0 { FOOT } else { 0.0 };
    let height = 56.0 + foot + ROW_MIN * f64::from(cluster.servers.max(cluster.clients));
    cluster.servers <= SERVERS_MAX
        && cluster.clients <= CLIENTS_MAX
        && view_input.options.width >= 280.0
        && view_input.options.height >= height
}

pub(super) fn is_ring(mode: Mode) -> bool {
    !matches!(mode, Mode::TrueTime | Mode::Sync)
}

pub(super) fn of(input: &DiagramInput<'_>, mode: Mode) -> (Layout, Vec<Position>) {
    let (mut layout, mut positions) = if is_ring(mode) { rings(input, cell_count(input, mode)) } else { tiers(input) };
    let radius = positions.iter().map(|position| position.radius).fold(f64::MAX, f64::min);
    let height = positions.iter().map(|position| position.height).fold(PLATE_MAX, f64::min);
    for position in &mut positions {
        *position = Position { radius, height, ..*position };
        let body = Body::circle(position.node, position.center, radius);
        layout.notes.push((position.node, position.plate(&body)));
        layout.bodies.push(body);
    }
    sorted::sort_by_key(&mut layout.bodies, Body::node);
    (layout, positions)
}

/// The usual width of a clock, in square cells.
fn cell_count(input: &DiagramInput<'_>, mode: Mode) -> f64 {
    let servers = f64::from(input.view_input.run.cluster().servers);
    match mode {
        Mode::Processes(carried) if carried.vector || carried.itc => servers,
        Mode::Processes(carried) if carried.lamport && !carried.hybrid => 2.0,
        Mode::Broadcast => servers,
        _ => 4.0,
    }
}

/// A ring on each side of a partition or, if their clocks would be too small, one ring for all.
fn rings(input: &DiagramInput<'_>, cells: f64) -> (Layout, Vec<Position>) {
    let mut layout = Layout::side_by_side(input);
    let mut positions = Vec::new();
    for panel in &layout.panels {
        let area = panel.area.split_top(panel.header()).1.inset(4.0);
        let area = place_clients(&mut layout.bodies, &panel.clients, area);
        positions.extend(ring(&panel.servers, area, cells));
    }
    let has_room = positions.iter().all(|position| position.width >= CELL_MIN * cells && position.height >= ROW_MIN);
    if has_room && layout.panels.iter().any(|panel| panel.side.is_some()) {
        return (layout, positions);
    }
    let cluster = input.view_input.run.cluster();
    let stage = Area { left: 0.0, top: 0.0, width: input.view_input.options.width, height: input.view_input.options.height };
    let mut layout = Layout::default();
    let area = place_clients(&mut layout.bodies, &topology::clients(cluster), stage.inset(5.0));
    (layout, ring(&topology::servers(cluster), area, cells))
}

/// Puts the clients at the foot of an area, and returns the rest.
fn place_clients(bodies: &mut Vec<Body>, clients: &[NodeId], area: Area) -> Area {
    if clients.is_empty() {
        return area;
    }
    let (rest, foot) = area.split_top(area.height - FOOT);
    let step = foot.width / clients.len() as f64;
    for (n, client) in clients.iter().enumerate() {
        let center = Point::new(foot.left + step * (n as f64 + 0.5), foot.middle().y + 1.0);
        bodies.push(Body::card(&[*client], Anchor::Middle.area(center, (step * 0.8).min(78.0), FOOT - 6.0)));
    }
    rest
}

/// The roundest form whose clocks are large enough, or else the one with the largest clocks.
fn ring(servers: &[NodeId], area: Area, cells: f64) -> Vec<Position> {
    const LARGE_ENOUGH: f64 = 28.0;
    let size = |positions: &[Position]| {
        positions.iter().map(|position| (position.width / cells).min(position.height * 0.7)).fold(LARGE_ENOUGH, f64::min)
    };
    let mut best = bow(servers, area, cells);
    let oval = oval(servers, area, cells);
    if size(&oval) >= size(&best) {
        best = oval;
    }
    let rows = two_rows(servers, area, cells);
    if servers.len() <= IN_ROWS_MAX && size(&rows) >= size(&best) {
        best = rows;
    }
    best
}

/// Clockwise from the top left, with the clocks above and below.
fn two_rows(servers: &[NodeId], area: Area, cells: f64) -> Vec<Position> {
    let radius = (area.height * 0.07).clamp(9.5, 30.0);
    let height = (area.height * if servers.len() == 1 { 0.36 } else { 0.245 }).min(PLATE_MAX);
    let down = (area.height / 2.0 - height - reach(radius)).min(150.0);
    let half_clock = (cells * 30.0).clamp(120.0, 190.0);
    let across = if servers.len() > 2 { area.width / 4.0 } else { (area.width / 2.0 - half_clock).max(0.0) }.min(230.0);
    let width = if servers.len() > 2 { 2.0 * across - 22.0 } else { area.width - 2.0 * across };
    let corners: &[(f64, f64)] = match servers.len() {
        1 => &[(0.0, 0.0)],
        2 => &[(-1.0, -1.0), (1.0, 1.0)],
        3 => &[(0.0, -1.0), (1.0, 1.0), (-1.0, 1.0)],
        _ => &[(-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)],
    };
    let mut positions = Vec::new();
    for (&node, &(x, y)) in servers.iter().zip(corners) {
        let clock_at = if y < 0.0 { Direction::Above } else { Direction::Below };
        positions.push(Position {
            node,
            center: area.middle().by(x * across, y * down),
            radius,
            indent: 0.0,
            clock_at,
            width,
            height,
        });
    }
    positions
}

/// Down the right half and up the left one, with the clocks on the outside.
fn oval(servers: &[NodeId], area: Area, cells: f64) -> Vec<Position> {
    let (right, left) = servers.split_at(servers.len().div_ceil(2));
    let row = area.height / right.len().max(1) as f64;
    let radius = radius_in(row, area.width);
    let width = (area.width * 0.29).min(cells.max(3.0) * 62.0);
    let across = (area.width / 2.0 - width - reach(radius)).min(260.0);
    let mut positions = Vec::new();
    for (half, sign, clock_at) in [(right, 1.0, Direction::Right), (left, -1.0, Direction::Left)] {
        for (n, &node) in half.iter().enumerate() {
            let at = on_half_circle(n, half.len());
            let center = area.middle().by(sign * at.x * across, sign * at.y * area.height / 2.0);
            positions.push(Position { node, center, radius, indent: 0.0, clock_at, width, height: row * 0.94 });
        }
    }
    positions
}

/// One below the other on a bow, with the clocks on the right.
fn bow(servers: &[NodeId], area: Area, cells: f64) -> Vec<Position> {
    let row = area.height / servers.len().max(1) as f64;
    let radius = radius_in(row, area.width);
    let free = area.width - 2.0 * reach(radius);
    let depth = (free - cells * 32.0).min(free * 0.45).max(free * 0.16);
    let mut positions = Vec::new();
    for (n, &node) in servers.iter().enumerate() {
        let at = on_half_circle(n, servers.len());
        let center = Point::new(area.left + reach(radius) + at.x * at.x * depth, area.middle().y + at.y * area.height / 2.0);
        let indent = at.y * at.y * depth;
        positions.push(Position {
            node,
            center,
            radius,
            indent,
            clock_at: Direction::Right,
            width: free - depth,
            height: row * 0.88,
        });
    }
    positions
}

/// The point of the unit circle's right half in the middle of one of `count` equally high rows.
fn on_half_circle(row: usize, count: usize) -> Point {
    let y = (2 * row + 1) as f64 / count as f64 - 1.0;
    Point::new((1.0 - y * y).sqrt(), y)
}

/// A column for each group. The last one has its clocks on the right, and a time server has its own below it.
fn tiers(input: &DiagramInput<'_>) -> (Layout, Vec<Position>) {
    let ViewInput { run, options, .. } = input.view_input;
    let groups = topology_of(run).groups;
    let last = groups.len() - 1;
    let mut tiers = Vec::new();
    for (n, group) in groups.into_iter().enumerate() {
        let headings = vec![words::word(options.lang, group.key).to_owned()];
        let (weight, height) = if n == last { (2.0, 44.0) } else { (1.0, 80.0) };
        tiers.push(Column { headings, nodes: group.nodes, weight, least: (1.0, height) });
    }
    let grid = columns::upright_grid(input, &tiers);
    let mut layout = grid.layout;
    let mut positions = Vec::new();
    for cell in grid.cells {
        let area = cell.area;
        let node = cell.node;
        let radius = radius_in(area.height * 0.6, options.width);
        if run.cluster().is_client(node) {
            layout
                .bodies
                .push(Body::card(&[node], Anchor::Middle.area(area.middle(), 34.0 + 2.0 * radius, (radius * 1.5).max(18.0))));
        } else if cell.column == last {
            let center = Point::new(area.left + area.width * 0.22, area.middle().y);
            let width = area.right() - center.x - reach(radius) - 4.0;
            positions.push(Position {
                node,
                center,
                radius,
                indent: 0.0,
                clock_at: Direction::Right,
                width,
                height: area.height * 0.94,
            });
        } else {
            let height = (area.height - 2.0 * reach(radius)).min(PLATE_MAX);
            let center = Point::new(area.middle().x, area.middle().y.min(area.bottom() - height - reach(radius)));
            positions.push(Position {
                node,
                center,
                radius,
                indent: 0.0,
                clock_at: Direction::Below,
                width: area.width - 8.0,
                height,
            });
        }
    }
    (layout, positions)
}
