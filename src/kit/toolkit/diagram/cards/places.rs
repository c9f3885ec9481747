//! The places of cards. Groups become stacks, the largest first, until all cards have room.

use super::Tier;
use crate::ViewInput;
use crate::diagram::columns::{self, Column, Grid};
use crate::diagram::{Body, DiagramInput};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::node::Contour;
use netsplit_drawing::scene::{Anchor, Text};
use netsplit_drawing::text::phrases;
use netsplit_words as words;

const WIDTH_MAX: f64 = 220.0;
const HEIGHT_MAX: f64 = 124.0;
/// From this height on, a node stands on its card's upper edge. It stands on the left edge of a lower card, if that is wide enough.
const UPRIGHT_FROM: f64 = 96.0;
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
            _ => return with_bodies(grid, tiers, &columns, &cards),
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

fn with_bodies(mut grid: Grid, tiers: &[Tier], columns: &[Column], cards: &[Vec<Vec<NodeId>>]) -> Grid {
    let mut bodies = Vec::new();
    for cell in &grid.cells {
        let Some(nodes) = cards[cell.column].iter().find(|nodes| nodes[0] == cell.node) else { continue };
        let column = &columns[cell.column];
        bodies.push(body_in(room(&grid, column, cell), nodes, tiers[cell.column].contour, column.least.0));
    }
    grid.layout.bodies = bodies;
    grid
}

/// A node and its card, which together fill an area. `name_width` is the width that the card's longest word needs.
fn body_in(room: Area, nodes: &[NodeId], contour: Contour, name_width: f64) -> Body {
    const RADIUS_MIN: f64 = 6.0;
    const RADIUS_MAX: f64 = 20.0;
    const TWO_LINES: f64 = 33.0;
    let radius_beside = (room.height / 2.0).min((room.width - name_width) / 2.0).min(room.width * 0.12).min(RADIUS_MAX);
    let is_low = room.height < UPRIGHT_FROM && room.width > 1.7 * room.height;
    let (area, card) = if is_low && radius_beside >= RADIUS_MIN + 3.0 {
        let area = Area::around(Point::new(room.left + radius_beside, room.middle().y), radius_beside, radius_beside);
        (area, room.split_left(radius_beside).1)
    } else {
        let radius =
            (room.height * 0.17).min((room.height - TWO_LINES) / 2.0).clamp(RADIUS_MIN, RADIUS_MAX).min(room.width / 2.0);
        let half_width = if contour == Contour::Capsule { (room.width * 0.4).max(radius) } else { radius };
        (Area::around(Point::new(room.middle().x, room.top + radius), half_width, radius), room.split_top(radius).1)
    };
    Body { nodes: nodes.to_vec(), area, contour, attachment: Some(card) }
}

/// The nodes of a tier have the same room, which leaves some for the messages between the tiers.
fn room(grid: &Grid, column: &Column, cell: &columns::Cell) -> Area {
    let (width, height) = smallest_cell(grid, cell.column);
    let (width, height) = if grid.has_rows {
        ((width * 0.8).max(column.least.0).max(130.0).min(width - 4.0), (height * 0.8).max(46.0).min(height - 4.0))
    } else {
        ((width * 0.76).max(column.least.0).min(width - 6.0), (height * 0.88).min(height - 4.0))
    };
    Anchor::Middle.area(cell.area.middle(), width.clamp(1.0, WIDTH_MAX), height.clamp(1.0, HEIGHT_MAX))
}
