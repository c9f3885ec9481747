//! The places of cards. Groups become stacks, the largest first, until all cards have room.

use super::Tier;
use crate::ViewInput;
use crate::diagram::columns::{self, Column, Grid};
use crate::diagram::{Body, DiagramInput};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::{Anchor, Text};
use netsplit_drawing::text::phrases;
use netsplit_words as words;

const WIDTH_MAX: f64 = 200.0;
const HEIGHT_MAX: f64 = 96.0;
/// The height of a cell whose card has one line.
const CELL_HEIGHT_MIN: f64 = 30.0;
/// A smaller group keeps its cards and their values, even if its names must be shortened.
const STACKED_FROM: usize = 5;
/// A group of more nodes is always a stack.
const CARDS_MAX: usize = 32;
/// With more sides, a stack is not divided among them.
const DIVIDED_UP_TO: usize = 3;

/// The grid, with a body for each card.
pub(super) fn grid(input: &DiagramInput<'_>, tiers: &[Tier]) -> Grid {
    let sides = input.sides();
    let mut limits = vec![CARDS_MAX; tiers.len()];
    loop {
        let cards: Vec<_> = tiers.iter().zip(&limits).map(|(tier, limit)| cards_of(tier, *limit, &sides)).collect();
        let columns: Vec<Column> = tiers.iter().zip(&cards).map(|(tier, cards)| column(&input.view_input, tier, cards)).collect();
        let grid = columns::grid(input, &columns);
        let crowded = (0..tiers.len()).filter(|n| is_crowded(&grid, &columns, *n));
        match crowded.map(|n| (largest_open_group(&tiers[n], limits[n]), n)).max() {
            Some((size @ STACKED_FROM.., n)) => limits[n] = size - 1,
            _ => return with_bodies(grid, &columns, &cards),
        }
    }
}

/// Whether a tier has too many cards for its length.
fn is_crowded(grid: &Grid, columns: &[Column], column: usize) -> bool {
    let (width, height) = smallest_cell(grid, column);
    if grid.has_rows { width < columns[column].least.0 } else { height < columns[column].least.1 }
}

fn largest_open_group(tier: &Tier, limit: usize) -> usize {
    tier.groups.iter().map(|group| group.nodes.len()).filter(|size| *size <= limit).max().unwrap_or(0)
}

/// The nodes of each card. A group of more than `limit` nodes has one card on each side.
fn cards_of(tier: &Tier, limit: usize, sides: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
    let mut cards = Vec::new();
    for group in &tier.groups {
        if group.nodes.len() <= limit && Some(group.key) != tier.stacked {
            cards.extend(group.nodes.iter().map(|node| vec![*node]));
            continue;
        }
        let mut rest = group.nodes.clone();
        if sides.len() <= DIVIDED_UP_TO {
            for side in sides {
                cards.push(rest.extract_if(.., |node| side.contains(node)).collect());
            }
        }
        cards.push(rest);
    }
    cards.retain(|nodes| !nodes.is_empty());
    cards
}

/// A column with the first node of each card. It is wide enough for the longest word of a name.
fn column(view_input: &ViewInput<'_>, tier: &Tier, cards: &[Vec<NodeId>]) -> Column {
    let mut width = 44.0_f64;
    for nodes in cards {
        let name = match tier.groups.iter().find(|group| nodes.len() > 1 && group.nodes.contains(&nodes[0])) {
            Some(group) => words::word(view_input.options.lang, group.key).to_owned(),
            None => words::node_name(view_input.options.lang, nodes[0], view_input.names.nodes),
        };
        for word in phrases(&name) {
            width = width.max(Text::width_of(&word, Text::LEAST * Text::BOLD));
        }
    }
    Column {
        headings: vec![tier.heading.clone()],
        nodes: cards.iter().map(|nodes| nodes[0]).collect(),
        weight: 1.0,
        least: (width.min(130.0) + 15.0, CELL_HEIGHT_MIN),
    }
}

fn smallest_cell(grid: &Grid, column: usize) -> (f64, f64) {
    let areas = grid.cells.iter().filter(|cell| cell.column == column).map(|cell| cell.area);
    areas.fold((f64::MAX, f64::MAX), |(width, height), area| (width.min(area.width), height.min(area.height)))
}

fn with_bodies(mut grid: Grid, columns: &[Column], cards: &[Vec<Vec<NodeId>>]) -> Grid {
    let mut bodies = Vec::new();
    for cell in &grid.cells {
        let Some(nodes) = cards[cell.column].iter().find(|nodes| nodes[0] == cell.node) else { continue };
        bodies.push(Body::card(nodes, card_area(&grid, &columns[cell.column], cell)));
    }
    grid.layout.bodies = bodies;
    grid
}

/// The cards of a tier have one size, which leaves room for the messages between the tiers.
fn card_area(grid: &Grid, column: &Column, cell: &columns::Cell) -> Area {
    let (width, height) = smallest_cell(grid, cell.column);
    let (width, height) = if grid.has_rows {
        ((width * 0.8).max(column.least.0).max(110.0).min(width - 6.0), (height * 0.72).max(34.0).min(height - 4.0))
    } else {
        ((width * 0.7).max(column.least.0).min(width - 6.0), (height * 0.84).min(height - 6.0))
    };
    Anchor::Middle.area(cell.area.middle(), width.clamp(1.0, WIDTH_MAX), height.clamp(1.0, HEIGHT_MAX))
}
