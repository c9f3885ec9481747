//! The free places of a picture. Every view asks here before it places a label, a chip or a card.

use super::geometry::{Area, Point};
use super::layout::Placement;
use super::scene::Anchor;

/// The areas that are taken, within limits.
#[derive(Debug)]
pub struct Room {
    limits: Area,
    taken: Vec<Area>,
    /// The pieces of a rift, on which only an opaque card may lie.
    pub cracks: Vec<Area>,
    /// Points of lines, which a label covers only if it must.
    pub avoided: Vec<Point>,
    /// The ends of arrows between lanes, which are too long and too many to be avoided point by point.
    pub arrows: Vec<(Point, Point)>,
    /// The middles of named things. A label that stands nearer to another one than to its own would be misread.
    pub landmarks: Vec<Point>,
}

impl Room {
    pub fn new(limits: Area) -> Room {
        Room { limits, taken: Vec::new(), cracks: Vec::new(), avoided: Vec::new(), arrows: Vec::new(), landmarks: Vec::new() }
    }

    pub fn take(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Whether an area lies within the limits and clear of all that is taken.
    pub fn is_free(&self, area: Area) -> bool {
        self.is_free_for_card(area) && !self.cracks.iter().any(|crack| crack.overlaps(area))
    }

    /// The same for an opaque card, which may cover a rift.
    pub fn is_free_for_card(&self, area: Area) -> bool {
        self.limits.contains(area) && !self.taken.iter().any(|taken| taken.overlaps(area))
    }

    /// An area, shifted as far as needed to lie within the limits.
    pub fn pulled_in(&self, area: Area) -> Area {
        let shift = self.limits.inset(3.0).pull(area);
        Area { left: area.left + shift.x, top: area.top + shift.y, ..area }
    }

    /// Whether something lies across a line, apart from its ends.
    pub fn blocks(&self, (from, to): (Point, Point)) -> bool {
        let (way, length) = (from.direction(to), from.distance(to));
        let mut steps = (1..).map(|n| 6.0 * f64::from(n)).take_while(|step| *step < length - 8.0);
        steps.any(|step| !self.is_free_for_card(Area::around(from.along(way, step), 1.0, 1.0)))
    }

    /// The best free area of this size at one of the distances from a node. Among equals, the first distance wins.
    pub fn near(&self, Placement { center, radius }: Placement, (width, height): (f64, f64), gaps: &[f64]) -> Option<Area> {
        const SIDES: [(f64, f64); 4] = [(1.0, 0.0), (0.0, 1.0), (-1.0, 0.0), (0.0, -1.0)];
        let area = |gap: f64, slide: f64, (x, y): (f64, f64)| {
            let offset = |way: f64, half: f64| if way == 0.0 { slide * (half - 8.0) } else { way * (radius + gap + half) };
            self.pulled_in(Area::around(center.by(offset(x, width / 2.0), offset(y, height / 2.0)), width / 2.0, height / 2.0))
        };
        let areas = gaps.iter().flat_map(|gap| [0.0, 1.0, -1.0].map(|slide| SIDES.map(|side| area(*gap, slide, side)))).flatten();
        areas.filter(|area| self.is_free(*area)).min_by_key(|area| (self.strangers(center, *area), self.covered(*area)))
    }

    /// The free area of this size around one of the centers that covers the fewest lines.
    pub fn clearest(&self, (width, height): (f64, f64), centers: &[Point]) -> Option<Area> {
        let areas = centers.iter().map(|at| Area::around(*at, width / 2.0, height / 2.0));
        areas.filter(|area| self.is_free(*area)).min_by_key(|area| self.covered(*area))
    }

    /// The number of landmarks that are about as near to an area as its own.
    pub fn strangers(&self, own: Point, area: Area) -> usize {
        let distance = |point: Point| point.distance(area.nearest(point));
        self.landmarks.iter().filter(|other| **other != own && distance(**other) <= distance(own) + 4.0).count()
    }

    /// The number of arrows, pieces of a rift and avoided points that an area touches.
    pub fn covered(&self, area: Area) -> usize {
        let crosses = |&&(from, to): &&(Point, Point)| {
            let (upper, lower) = if from.y < to.y { (from, to) } else { (to, from) };
            let x = |y: f64| upper.towards(lower, ((y - upper.y) / (lower.y - upper.y).max(1.0)).clamp(0.0, 1.0)).x;
            let (a, b) = (x(area.top), x(area.bottom()));
            upper.y < area.bottom() && area.top < lower.y && a.min(b) < area.right() + 3.0 && area.left - 3.0 < a.max(b)
        };
        self.arrows.iter().filter(crosses).count()
            + self.cracks.iter().filter(|crack| crack.overlaps(area)).count()
            + self.avoided.iter().filter(|point| area.overlaps(Area::around(**point, 4.0, 4.0))).count()
    }
}

/// The places for a label of this height right of a point, left of it, above it and below it.
pub fn beside(at: Point, gap: f64, height: f64) -> [(Point, Anchor); 4] {
    let [above, below] = [-1.0, 1.0].map(|down| (at.by(0.0, down * (gap + height / 2.0 - 2.0)), Anchor::Middle));
    [(at.by(gap, 0.0), Anchor::Start), (at.by(-gap, 0.0), Anchor::End), above, below]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_keeps_away_from_a_thing_that_it_does_not_name() {
        let mut room = Room::new(Area { left: 0.0, top: 0.0, width: 300.0, height: 200.0 });
        let node = Placement { center: Point::new(150.0, 100.0), radius: 10.0 };
        let place = |room: &Room| room.near(node, (40.0, 20.0), &[5.0]).map(Area::middle);
        assert_eq!(place(&room), Some(Point::new(185.0, 100.0)));
        room.landmarks.push(Point::new(200.0, 80.0));
        assert_eq!(place(&room), Some(Point::new(150.0, 125.0)));
        room.take(room.limits);
        assert_eq!(place(&room), None);
    }
}
