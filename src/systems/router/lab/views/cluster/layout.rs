//! The places of the cards. They depend on the plan and the stage, so no fault moves them.
//!
//! Users and regions are ordered from west to east, so that few bands cross. Many users share a card for each part of the world.
//! Regions that have no room in one column share rows, and the bands end at those.

use crate::traffic::{Continent, PLACES, Traffic};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Anchor;
use netsplit_toolkit::diagram::{Body, Diagram, Layout};

/// The least height of a row with one line of text, and with two.
const ONE_LINE: f64 = 18.5;
const TWO_LINES: f64 = 36.0;
/// Up to this many nodes of users have a card each.
const SINGLE_USERS_MAX: usize = 6;
/// A narrower stage has no room for a dot per checker.
const WIDE: f64 = 560.0;
/// On a lower stage, DNS gets only the height that its three lines need.
const HIGH: f64 = 340.0;
/// Up to this many cards of users, and as many regions, can have details.
const DETAILED_MAX: usize = 2;
/// The height of a detail with the gap below it, and of a row that has one, in font sizes.
const DETAIL: f64 = 3.6;
const DETAILED_ROW: f64 = 7.6;

pub(super) struct Grid {
    /// The size of a card's name.
    pub(super) font: f64,
    /// The distance between a column and the line that runs along it.
    pub(super) gutter: f64,
    /// The nodes of each card of users, and of each row of regions, from the top.
    pub(super) users: Vec<Vec<NodeId>>,
    pub(super) rows: Vec<Vec<NodeId>>,
    pub(super) checkers: Vec<NodeId>,
    /// Whether caches, checks and latencies have room.
    pub(super) has_details: bool,
    /// The strip of DNS, the checkers and the payment service.
    head: Area,
    users_column: Area,
    regions_column: Area,
    votes_width: f64,
}

impl Grid {
    pub(super) fn new(traffic: &Traffic, options: &ViewOptions) -> Grid {
        let &ViewOptions { width, height, .. } = options;
        let longest_column = traffic.users.len().max(traffic.regions.len());
        let is_small = longest_column <= DETAILED_MAX;
        let lines = if is_small && height >= HIGH { 23.0 } else { 26.0 };
        let font = (width / 56.0).min(height / lines).floor().clamp(12.0, 22.0);
        let gutter = if width < WIDE { 12.0 } else { font * 1.4 };
        let margin = if width < WIDE { 4.0 } else { font * 0.8 };
        let stage = Area { left: margin + gutter, top: 9.0, width: width - 2.0 * margin - gutter, height: height - 15.0 };
        let (head, rest) = stage.split_top(if height < HIGH { 50.0 } else { font * 5.0 });
        let rest = rest.split_top(if height < HIGH { 8.0 } else { font * 1.2 }).1;

        let rows = region_rows(traffic, rest.height, width);
        let per_row = rows[0].len() as f64;
        let (votes_width, regions_width, beyond) = if per_row > 1.0 {
            let regions_width = (stage.width * 0.62).min(per_row * font * 14.0);
            (if regions_width / per_row < 150.0 { 10.0 } else { 42.0 }, regions_width, gutter + 11.0)
        } else {
            let votes_width = if width < WIDE { 42.0 } else { (stage.width * 0.22).min(font * 13.0) };
            (votes_width, (stage.width * 0.33).min(font * 12.5), votes_width + gutter * 1.5)
        };
        let users_width = (stage.width * if per_row > 1.0 { 0.24 } else { 0.31 }).min(font * 11.5);
        Grid {
            font,
            gutter,
            users: user_groups(traffic, rest.height),
            rows,
            checkers: traffic.checkers.iter().map(|checker| checker.node).collect(),
            has_details: is_small && rest.height >= longest_column as f64 * DETAILED_ROW * font,
            head,
            users_column: Area { width: users_width, ..rest },
            regions_column: Area { left: stage.right() - beyond - regions_width, width: regions_width, ..rest },
            votes_width,
        }
    }

    pub(super) fn has_shared_rows(&self) -> bool {
        self.rows[0].len() > 1
    }

    pub(super) fn layout(&self, traffic: &Traffic) -> Layout {
        let mut bodies = self.head_cards(traffic);
        for (n, nodes) in self.users.iter().enumerate() {
            bodies.push(Body::card(nodes, self.slot(self.users_column, n, self.users.len())));
        }
        for (n, nodes) in self.rows.iter().enumerate() {
            let row = self.slot(self.regions_column, n, self.rows.len());
            let pitch = row.width / self.rows[0].len() as f64;
            let width = if self.has_shared_rows() { (pitch - self.votes_width - 10.0).max(1.0) } else { pitch };
            for (column, node) in nodes.iter().enumerate() {
                bodies.push(Body::card(&[*node], Area { left: row.left + pitch * column as f64, width, ..row }));
            }
        }
        Layout { bodies, is_dense: true, ..Layout::default() }
    }

    /// The payment service stands below the line from the checkers to DNS.
    fn head_cards(&self, traffic: &Traffic) -> Vec<Body> {
        let Grid { head, font, .. } = *self;
        let width = (head.width * 0.29).min(font * 13.0 + self.gutter * 1.5 - 6.0);
        let checkers = Area { left: head.right() - width - 5.0, top: head.top + 2.0, width, height: head.height * 0.46 };
        let height = (head.height * 0.3).max(18.0);
        let corner = Point::new(self.regions_column.right(), head.bottom() - height / 2.0);
        let payments = Anchor::End.area(corner, font * 6.3, height);
        let right = payments.left.min(checkers.left - 20.0) - 8.0;
        let width = (right - head.left).clamp(1.0, font * 21.0);
        let centered = self.users_column.right().midpoint(self.regions_column.left) - width / 2.0;
        let dns = Area { left: centered.min(right - width).max(head.left), width, ..head };
        vec![Body::card(&[traffic.dns], dns), Body::card(&self.checkers, checkers), Body::card(&[traffic.payments], payments)]
    }

    /// The area of the `n`th of `count` cards in a column.
    fn slot(&self, column: Area, n: usize, count: usize) -> Area {
        let pitch = column.height / count as f64;
        let gap = if pitch < TWO_LINES + 4.0 { 3.0 } else { pitch * 0.18 };
        let height = (pitch - gap).clamp(1.0, self.font * 3.7);
        let above = if self.has_details { DETAIL * self.font } else { 0.0 };
        Area { top: column.top + pitch * (n as f64 + 0.5) + (above - height) / 2.0, height, ..column }
    }

    /// The place of the detail that belongs to a card, or the card itself if there are no details.
    pub(super) fn detail_of(&self, card: Area) -> Area {
        if !self.has_details {
            return card;
        }
        Area { top: card.top - DETAIL * self.font, height: DETAIL * self.font - 6.0, ..card }
    }

    pub(super) fn votes_beside(&self, card: Area) -> Area {
        let gap = if self.has_shared_rows() { 5.0 } else { self.gutter * 1.5 };
        Area { left: card.right() + gap, width: self.votes_width, ..card }
    }

    /// The row that a region is in. A shared row includes its votes.
    pub(super) fn row_of(&self, diagram: &Diagram<'_>, region: NodeId) -> Area {
        let mut area = area_of(diagram, region);
        if self.has_shared_rows() {
            for node in self.rows.iter().filter(|row| row.contains(&region)).flatten() {
                let card = area_of(diagram, *node);
                area = area.union(Area { left: card.left - 8.0, width: card.width + self.votes_width + 16.0, ..card });
            }
        }
        area
    }

    /// The outline around all regions.
    pub(super) fn regions_frame(&self, diagram: &Diagram<'_>) -> Area {
        let rows = self.rows.iter().map(|row| self.row_of(diagram, row[0]));
        let rows = rows.map(|row| row.union(self.detail_of(row)));
        rows.reduce(Area::union).unwrap_or(self.regions_column).inset(-self.gutter * 0.3)
    }

    /// The x of the line from the checkers along the regions.
    pub(super) fn checks_x(&self) -> f64 {
        self.regions_column.right() + self.gutter
    }

    /// The x of the line from DNS along the users.
    pub(super) fn queries_x(&self) -> f64 {
        self.users_column.left - self.gutter
    }
}

/// A node's card, which the user may have moved.
pub(super) fn area_of(diagram: &Diagram<'_>, node: NodeId) -> Area {
    diagram.body(node).or(diagram.layout.bodies.first()).map_or(Area::around(Point::default(), 0.0, 0.0), |body| body.area)
}

fn region_rows(traffic: &Traffic, height: f64, width: f64) -> Vec<Vec<NodeId>> {
    let regions = eastward(traffic.regions.iter().map(|region| (region.node, region.place)).collect());
    let is_roomy_grid = regions.len() as f64 * 1.2 * ONE_LINE > height && width > 1.6 * WIDE;
    let rows_max = (height / if is_roomy_grid { TWO_LINES } else { ONE_LINE }).max(1.0) as usize;
    regions.chunks(regions.len().div_ceil(rows_max)).map(nodes_of).collect()
}

fn user_groups(traffic: &Traffic, height: f64) -> Vec<Vec<NodeId>> {
    let users = eastward(traffic.users.iter().map(|users| (users.node, users.place)).collect());
    if users.len() <= SINGLE_USERS_MAX && users.len() as f64 * TWO_LINES <= height {
        return users.chunks(1).map(nodes_of).collect();
    }
    users.chunk_by(|a, b| world_part(a.1) == world_part(b.1)).map(nodes_of).collect()
}

/// A node and its place.
type Located = (NodeId, u8);

pub(crate) fn eastward(mut nodes: Vec<Located>) -> Vec<Located> {
    let rank = |&(node, place): &Located| (world_part(place), PLACES[usize::from(place)].longitude, node);
    sorted::sort_few(&mut nodes, |a, b| rank(a) < rank(b));
    nodes
}

fn nodes_of(located: &[Located]) -> Vec<NodeId> {
    located.iter().map(|(node, _)| *node).collect()
}

fn world_part(place: u8) -> u8 {
    match PLACES[usize::from(place)].continent {
        Continent::NorthAmerica => 0,
        Continent::SouthAmerica => 1,
        Continent::Europe | Continent::Africa => 2,
        Continent::Asia | Continent::Oceania => 3,
    }
}
