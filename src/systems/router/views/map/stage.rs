//! The layout of the map. It depends only on the picture's size and the places in use, so nothing moves during a run.

use super::MapInput;
use super::atlas::Atlas;
use super::foot::{self, Foot};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::layout::{NARROW, Placement, ViewOptions};

/// The height of the headline's bar with its labels, pixels.
const BAR: f64 = 38.0;
/// The greatest height of a comparison of routes, pixels.
const ROUTES: f64 = 180.0;

/// The areas of the picture.
pub(super) struct Stage {
    /// The map, which is everything above the foot.
    pub(super) area: Area,
    /// The headline's figure in the lower right corner, and its bar above it if there is room.
    pub(super) figure: Area,
    pub(super) bar: Option<Area>,
    /// The area that is kept free for the headline.
    pub(super) corner: Area,
    pub(super) atlas: Atlas,
    /// The left and right edge of the whole map, by which traffic crosses the Pacific.
    pub(super) edges: (f64, f64),
}

impl Stage {
    pub(super) fn new(input: &MapInput<'_>) -> Stage {
        let &ViewOptions { width, height, camera, .. } = input.options;
        let area = Area { left: 0.0, top: 0.0, width, height: (height - foot::HEIGHT).max(1.0) };
        let (wide, high, margin) = match (width, height) {
            (900.0.., 380.0..) => (380.0, 76.0, 12.0),
            (500.0.., 220.0..) => ((width * 0.4).clamp(276.0, 340.0), 58.0, 6.0),
            _ => ((width - 8.0).clamp(1.0, 380.0), if height < 270.0 { 40.0 } else { 54.0 }, 4.0),
        };
        let figure = Area { left: width - margin - wide, top: area.bottom() - margin / 2.0 - high, width: wide, height: high };
        let bar = (height >= if width < NARROW { 380.0 } else { 300.0 }).then_some(Area {
            top: figure.top - BAR,
            height: BAR - 4.0,
            ..figure
        });
        let mut corner = figure.union(bar.unwrap_or(figure));
        if input.traffic.users.len() == 1 {
            // A single group of users leaves room to compare its routes in large.
            let height = (area.height * if width < NARROW { 0.3 } else { 0.44 }).min(ROUTES);
            corner = corner.union(Area { top: figure.bottom() - height, height, ..figure });
        }
        let atlas = crop(input, area, corner).zoomed(input.options);
        let edge = |x: f64| camera.look(Point::new(x, 0.0), width, height).x;
        Stage { area, figure, bar, corner, atlas, edges: (edge(0.0), edge(width)) }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.area.width < NARROW
    }

    /// Whether there is room for large cards.
    pub(super) fn is_large(&self) -> bool {
        self.area.width >= 900.0 && self.area.height + foot::HEIGHT >= 380.0
    }

    pub(super) fn sees(&self, point: Point) -> bool {
        self.area.nearest(point) == point
    }

    /// The position of every node, by number.
    pub(super) fn spots(&self, input: &MapInput<'_>, foot: &Foot) -> Vec<Placement> {
        let radius = (self.area.width / 75.0).min(self.area.height / 24.0).clamp(6.5, 12.0);
        let regions = input.traffic.regions.iter().map(|at| (at.node, (at.place, radius)));
        let users = input.traffic.users.iter().map(|at| (at.node, (at.place, radius * if at.is_single { 0.35 } else { 0.5 })));
        let nodes = regions.chain(users);
        let placed = self.atlas.spots(nodes.clone().map(|(_, at)| at), self.area);
        let mut spots = vec![Placement { center: Point::new(-100.0, -100.0), radius: 0.0 }; input.names.cluster.nodes()];
        for (node, spot) in nodes.map(|(node, _)| node).zip(placed).chain(foot.marks.iter().copied()) {
            spots.get_mut(node.index()).into_iter().for_each(|at| *at = spot);
        }
        spots
    }
}

/// Crops the world to the regions and users, which give way upward or to the left until the corner is empty.
fn crop(input: &MapInput<'_>, area: Area, corner: Area) -> Atlas {
    let places = || input.traffic.regions.iter().map(|at| at.place).chain(input.traffic.users.iter().map(|at| at.place));
    let (left, top) = (area.width * 0.08, (area.height * 0.14).min(56.0));
    let fitted = |(across, up): (f64, f64)| {
        let (width, height) = (area.width - 1.7 * left - across * corner.width, area.height - 1.5 * top - up * corner.height);
        Atlas::cropped(places(), Area { left, top, width, height }, 1.4)
    };
    let is_clear = |atlas: &Atlas| places().all(|place| !corner.overlaps(Area::around(atlas.place(place), 12.0, 12.0)));
    let shares = [0.0, 0.25, 0.5, 0.75].into_iter().filter(|_| corner.left > area.width / 3.0);
    shares.flat_map(|share| [(0.0, share), (share, 0.0)]).map(fitted).find(is_clear).unwrap_or_else(|| fitted((0.0, 1.0)))
}
