//! Tiers as columns with headings. On a narrow stage they may be rows.
//!
//! The sides of a partition are bands across all tiers, so that each node stays in its tier. If the bands would leave the nodes too
//! little room, the nodes stay in place.

use super::layout::Heading;
use super::{DiagramInput, Layout};
use netsplit_base::NodeId;
use netsplit_drawing::arrangement::Panel;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{NARROW, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role};

/// The height of a heading.
const HEADING: f64 = 20.0;
/// A narrow stage keeps its columns if their cells are this many times as large as they must be.
const ROOMY: f64 = 2.0;
/// Lower rows have no headings.
const HEADED_ROW_MIN: f64 = 76.0;
/// The distance between two bands.
const GAP: f64 = 12.0;

/// One tier.
#[derive(Clone, Debug)]
pub struct Column {
    /// The wordings of its heading, longest first.
    pub headings: Vec<String>,
    pub nodes: Vec<NodeId>,
    /// Its share of the stage, relative to the other tiers.
    pub weight: f64,
    /// The least width and height that a node's cell needs.
    pub least: (f64, f64),
}

/// The room for a body, for what stands beside it, and for the lines to the next tier. Cells touch each other.
#[derive(Clone, Debug)]
pub struct Cell {
    pub node: NodeId,
    /// The place of its column among those that were given.
    pub column: usize,
    pub area: Area,
}

/// The cells of all nodes. The system adds a body for each to the layout, which has the headings and panels.
pub struct Grid {
    pub cells: Vec<Cell>,
    pub layout: Layout,
    /// Whether the tiers are rows, from the top.
    pub(crate) has_rows: bool,
}

/// The nodes of one side, of a bridge, or of the whole cluster.
struct Band {
    side: Option<usize>,
    nodes: Vec<NodeId>,
}

/// The best grid whose cells are large enough, or else the one that comes closest.
pub(crate) fn grid(input: &DiagramInput<'_>, columns: &[Column]) -> Grid {
    let all: Vec<NodeId> = columns.iter().flat_map(|column| column.nodes.iter().copied()).collect();
    let whole = [Band { side: None, nodes: all.clone() }];
    let mut best = Grid::new(input, columns, &whole, false);
    if best.fit(columns) < if input.view_input.options.width < NARROW { ROOMY } else { 1.0 } {
        let rows = Grid::new(input, columns, &whole, true);
        if rows.fit(columns) > best.fit(columns) {
            best = rows;
        }
    }
    with_sides(input, columns, all, best)
}

/// A grid whose tiers are columns on any stage.
pub fn upright_grid(input: &DiagramInput<'_>, columns: &[Column]) -> Grid {
    let all: Vec<NodeId> = columns.iter().flat_map(|column| column.nodes.iter().copied()).collect();
    let whole = Grid::new(input, columns, &[Band { side: None, nodes: all.clone() }], false);
    with_sides(input, columns, all, whole)
}

/// Splits a grid into the bands of a partition, if they have room.
fn with_sides(input: &DiagramInput<'_>, columns: &[Column], all: Vec<NodeId>, best: Grid) -> Grid {
    let sides = input.sides();
    if sides.is_empty() {
        return best;
    }
    let split = Grid::new(input, columns, &bands(all, sides), best.has_rows);
    if split.fit(columns) >= 1.0 { split } else { best }
}

/// A bridge stands between the sides that it connects.
fn bands(mut rest: Vec<NodeId>, sides: Vec<Vec<NodeId>>) -> Vec<Band> {
    let mut bands = Vec::new();
    for (n, mut nodes) in sides.into_iter().enumerate() {
        nodes.retain(|node| rest.contains(node));
        rest.retain(|node| !nodes.contains(node));
        bands.push(Band { side: Some(n), nodes });
    }
    if !rest.is_empty() {
        bands.insert(1, Band { side: None, nodes: rest });
    }
    bands
}

impl Column {
    fn nodes_in(&self, band: &Band) -> Vec<NodeId> {
        self.nodes.iter().copied().filter(|node| band.nodes.contains(node)).collect()
    }
}

impl Grid {
    fn new(input: &DiagramInput<'_>, columns: &[Column], bands: &[Band], has_rows: bool) -> Grid {
        let options = input.view_input.options;
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        let stage = stage.inset(if options.width < NARROW { 3.0 } else { 8.0 });
        let mut grid = Grid { cells: Vec::new(), layout: Layout::default(), has_rows };
        let is_split = bands[0].side.is_some();
        // Rows have their headings within them, where the sides have their names.
        if !has_rows || (!is_split && stage.height / columns.len() as f64 >= HEADED_ROW_MIN) {
            grid.add_headings(columns, stage, options);
        }
        let stage = if has_rows { stage } else { stage.split_top(HEADING + 2.0).1 };
        let needs: Vec<f64> = bands.iter().map(|band| grid.need(columns, band)).collect();
        for (band, area) in bands.iter().zip(divide(stage, &needs, GAP, has_rows)) {
            let (clients, servers) = band.nodes.iter().copied().partition(|node| input.view_input.run.cluster().is_client(*node));
            let panel = Panel { area, side: band.side, servers, clients, grouped: false, is_band: true };
            let header = if is_split && (has_rows || band.side.is_some()) { HEADING } else { 0.0 };
            grid.add_cells(columns, band, area.split_top(header).1);
            if is_split {
                grid.layout.panels.push(panel);
            }
        }
        grid
    }

    /// The size of the tightest cell, as a multiple of the size that it needs.
    pub(crate) fn fit(&self, columns: &[Column]) -> f64 {
        let mut fit = f64::MAX;
        for cell in &self.cells {
            let (width, height) = columns[cell.column].least;
            fit = fit.min(cell.area.width / width).min(cell.area.height / height);
        }
        fit
    }

    /// The least extent of a band.
    fn need(&self, columns: &[Column], band: &Band) -> f64 {
        let mut need = 1.0_f64;
        for column in columns {
            let extent = if self.has_rows { column.least.0 } else { column.least.1 };
            need = need.max(extent * column.nodes_in(band).len() as f64);
        }
        if self.has_rows { need } else { need + HEADING }
    }

    fn tiers(&self, columns: &[Column], area: Area) -> Vec<Area> {
        let weights: Vec<f64> = columns.iter().map(|column| column.weight).collect();
        divide(area, &weights, 0.0, !self.has_rows)
    }

    fn add_headings(&mut self, columns: &[Column], stage: Area, options: &ViewOptions) {
        for (column, tier) in columns.iter().zip(self.tiers(columns, stage)) {
            let wordings = column.headings.iter().map(|text| Label::new(text, 13.0, Role::Muted));
            let is_shown = column.nodes.first().is_none_or(|node| options.shows_node(*node));
            let label = if is_shown { Label::first_within(wordings, tier.width - 6.0) } else { Label::default() };
            let (x, anchor) = if self.has_rows { (tier.left + 4.0, Anchor::Start) } else { (tier.middle().x, Anchor::Middle) };
            self.layout.headings.push(Heading { label, at: Point::new(x, tier.top + HEADING / 2.0), anchor });
        }
    }

    fn add_cells(&mut self, columns: &[Column], band: &Band, area: Area) {
        let heading = if self.has_rows && !self.layout.headings.is_empty() { HEADING } else { 0.0 };
        for (column, tier) in self.tiers(columns, area).into_iter().enumerate() {
            let nodes = columns[column].nodes_in(band);
            let areas = divide(tier.split_top(heading).1, &vec![1.0; nodes.len()], 0.0, self.has_rows);
            self.cells.extend(nodes.into_iter().zip(areas).map(|(node, area)| Cell { node, column, area }));
        }
    }
}

/// Divides an area by weights, from the left or from the top.
fn divide(mut rest: Area, weights: &[f64], gap: f64, from_left: bool) -> Vec<Area> {
    let split = if from_left { Area::split_left } else { Area::split_top };
    let extent = if from_left { rest.width } else { rest.height };
    let unit = (extent + gap - gap * weights.len() as f64) / weights.iter().sum::<f64>();
    let mut parts = Vec::new();
    for weight in weights {
        parts.push(split(rest, unit * weight).0);
        rest = split(rest, unit * weight + gap).1;
    }
    parts
}
