//! Free places for the map's labels.

use super::Frame;
use crate::drawing::geometry::Point;
use crate::drawing::layout::Placement;

/// Left, top, right and bottom.
pub(super) type Area = (f64, f64, f64, f64);

/// Tracks occupied areas to prevent overlaps.
pub(super) struct Room {
    taken: Vec<Area>,
    /// Points of lines, which a label covers only if it must.
    avoided: Vec<Point>,
    /// The middles of the regions. A label beside another region than its own would be misread.
    regions: Vec<Point>,
    /// The lines from cards to their nodes, which are drawn beneath all cards.
    pub(super) leaders: Vec<(Point, Point)>,
    top: f64,
    right: f64,
    bottom: f64,
}

impl Room {
    /// The map with only its nodes on it.
    pub(super) fn new(frame: &Frame<'_>) -> Room {
        let around = |spot: &Placement| {
            let (Point { x, y }, r) = (spot.center, spot.radius + 2.0);
            (x - r, y - r, x + r, y + r)
        };
        let stage = &frame.stage;
        Room {
            taken: frame.spots.iter().map(around).collect(),
            avoided: Vec::new(),
            leaders: Vec::new(),
            regions: frame.input.traffic.regions.iter().map(|region| frame.spots[region.node.index()].center).collect(),
            top: stage.top,
            right: stage.width(),
            bottom: stage.bottom,
        }
    }

    /// The free place beside a node that covers the least of the lines. Among equals: from the right clockwise, then farther away.
    pub(super) fn find(
        &self,
        Placement { center, radius }: Placement,
        (width, height): (f64, f64),
        away: &[f64],
    ) -> Option<Area> {
        let beside = |away: &f64| {
            let far = radius + away;
            let (x, y) = (center.x - width / 2.0, center.y - height / 2.0);
            let (left, right) = (center.x - far - width, center.x + far);
            let (above, beneath) = (center.y - far - height, center.y + far);
            let (low, high) = (center.y - radius, center.y + radius - height);
            [
                (right, y),
                (x, beneath),
                (left, y),
                (x, above),
                (right, low),
                (right, high),
                (left, low),
                (left, high),
                (center.x - 8.0, beneath),
                (center.x + 8.0 - width, beneath),
                (center.x - 8.0, above),
                (center.x + 8.0 - width, above),
            ]
        };
        let areas = away.iter().flat_map(beside).map(|(x, y)| (x, y, x + width, y + height));
        let mut free = areas.filter(|area| self.is_free(area));
        if self.avoided.is_empty() {
            free.next()
        } else {
            free.min_by_key(|area| (self.strangers(center, area), self.covered(area)))
        }
    }

    /// The nearest free place above or beneath a node, moved sideways to stay in the picture.
    pub(super) fn find_farther(&self, Placement { center, radius }: Placement, (width, height): (f64, f64)) -> Option<Area> {
        let lefts = [0.5, 0.0, 1.0].map(|share| (center.x - width * share).min(self.right - 4.0 - width).max(3.0));
        let distances = (1..=20).map(|step| radius + 5.0 * f64::from(step));
        let tops = distances.flat_map(|far| [center.y - far - height, center.y + far]);
        tops.flat_map(|top| lefts.map(|left| (left, top, left + width, top + height))).find(|area| self.is_free(area))
    }

    pub(super) fn avoid(&mut self, points: impl Iterator<Item = Point>) {
        self.avoided.extend(points);
    }

    /// The number of regions that are at least as near to an area as its own node.
    fn strangers(&self, own: Point, &(left, top, right, bottom): &Area) -> usize {
        let distance = |p: Point| p.distance(Point::new(p.x.clamp(left, right), p.y.clamp(top, bottom)));
        self.regions.iter().filter(|other| **other != own && distance(**other) <= distance(own) + 4.0).count()
    }

    fn covered(&self, &(left, top, right, bottom): &Area) -> usize {
        let is_inside = |p: &&Point| (left - 4.0..right + 4.0).contains(&p.x) && (top - 4.0..bottom + 4.0).contains(&p.y);
        self.avoided.iter().filter(is_inside).count()
    }

    fn is_free(&self, &(left, top, right, bottom): &Area) -> bool {
        let inside = left >= 3.0 && top >= self.top + 1.0 && right <= self.right - 3.0 && bottom <= self.bottom - 1.0;
        inside && !self.taken.iter().any(|other| left < other.2 && other.0 < right && top < other.3 && other.1 < bottom)
    }

    pub(super) fn take(&mut self, (left, top, right, bottom): Area) {
        self.taken.push((left - 3.0, top - 3.0, right + 3.0, bottom + 3.0));
    }

    /// As near to a node as it goes, whatever it covers.
    pub(super) fn force(&self, Placement { center, radius }: Placement, (width, height): (f64, f64)) -> Area {
        let left = (center.x - width / 2.0).clamp(3.0, (self.right - 3.0 - width).max(3.0));
        let above = center.y - radius - 10.0 - height;
        let top = if above > self.top { above } else { center.y + radius + 10.0 };
        (left, top, left + width, top + height)
    }
}
