//! Draws a partition of a small cluster as a Voronoi map: each point belongs to the side of its nearest node. The dashed line
//! runs only where two sides meet, so it never separates parts of the same side.

use super::islands::Stage;
use crate::base::NodeId;
use crate::drawing::geometry;
use crate::drawing::geometry::{Point, direction_at};
use crate::drawing::layout::Spot;
use crate::drawing::scene::Text;

/// Shorter parts of a border are two corners that meet, not neighbors.
const TOUCH: f64 = 6.0;

/// The division of the stage among the sides.
pub(crate) struct Territory<'a> {
    spots: &'a [Spot],
    /// The side of each node. A bridge between two has none: the line is open there.
    island_of: Vec<Option<usize>>,
    /// Where two sides meet.
    pub(crate) borders: Vec<(Point, Point)>,
    /// Nodes of one side whose parts of the stage lie together, lowest number first: most sides are one such patch.
    pub(crate) patches: Vec<Vec<usize>>,
    stage: Stage,
}

impl<'a> Territory<'a> {
    /// The sides of a partition on this stage.
    pub(crate) fn new(islands: &[Vec<NodeId>], spots: &'a [Spot], stage: Stage) -> Territory<'a> {
        let island_of = |node: usize| islands.iter().position(|nodes| nodes.iter().any(|other| other.index() == node));
        let island_of: Vec<Option<usize>> = (0..spots.len()).map(island_of).collect();
        let mut territory = Territory { spots, island_of, borders: Vec::new(), patches: Vec::new(), stage };
        // The lowest node that each one lies together with.
        let mut first: Vec<usize> = (0..spots.len()).collect();
        for a in 0..spots.len() {
            for b in a + 1..spots.len() {
                let (Some(own), Some(other)) = (territory.island_of[a], territory.island_of[b]) else { continue };
                match territory.meet(a, b) {
                    Some(border) if own != other => territory.borders.push(border),
                    Some(_) => {
                        let (low, high) = (first[a].min(first[b]), first[a].max(first[b]));
                        first.iter_mut().filter(|first| **first == high).for_each(|first| *first = low);
                    }
                    None => {}
                }
            }
        }
        let patch = |lowest: usize| (0..spots.len()).filter(|node| first[*node] == lowest).collect::<Vec<_>>();
        territory.patches =
            (0..spots.len()).filter(|node| first[*node] == *node && territory.island_of[*node].is_some()).map(patch).collect();
        territory
    }

    /// The side that a patch is of.
    pub(crate) fn island(&self, patch: &[usize]) -> usize {
        patch.first().and_then(|node| self.island_of[*node]).unwrap_or_default()
    }

    /// The border between two nodes: the part of their bisector that is not closer to a third node.
    fn meet(&self, a: usize, b: usize) -> Option<(Point, Point)> {
        let (p, q) = (self.spots[a].center, self.spots[b].center);
        let mut others = self.spots.iter().enumerate().filter(|(i, _)| *i != a && *i != b);
        let halfway = self.stage.across(p.towards(q, 0.5), p.direction(q).right())?;
        let line = others
            .try_fold(halfway, |(from, to), (_, other)| geometry::clip(from, to, |at| square(at, p) - square(at, other.center)));
        line.filter(|(from, to)| from.distance(*to) > TOUCH)
    }

    /// Hatching of a side, all its patches together.
    pub(crate) fn hatching(&self, island: usize, slope: Point, gap: f64) -> Vec<(Point, Point)> {
        let own = (0..self.spots.len()).filter(|node| self.island_of[*node] == Some(island));
        own.flat_map(|node| geometry::hatching(&self.cell(node), slope, gap)).collect()
    }

    /// The part of the stage to which this node is the nearest.
    fn cell(&self, node: usize) -> Vec<Point> {
        let own = self.spots[node].center;
        let others = self.spots.iter().enumerate().filter(|(other, _)| *other != node);
        others.fold(self.stage.corners(), |cell, (_, other)| {
            geometry::clip_area(&cell, |at| square(at, own) - square(at, other.center))
        })
    }

    /// Where the name of a patch may stand: beside its nodes, on its own ground, first where no message passes, then on the side
    /// that faces away from the rest of the cluster.
    pub(crate) fn label_places(&self, patch: &[usize], text: &str) -> Vec<Point> {
        const WAYS: u32 = 16;
        const LOOKED_AT: usize = 8;
        let (half_width, half_height) = (Text::width_of(text, 12.0) * Text::BOLD / 2.0 + 3.0, 9.0);
        let (left, top, right, bottom) = geometry::bounds(self.spots.iter().map(|spot| spot.center));
        let middle = Point::new((left + right) / 2.0, (top + bottom) / 2.0);
        let island = self.island(patch);
        let near = patch.iter().take(LOOKED_AT).flat_map(|node| {
            let Spot { center, radius } = self.spots[*node];
            [10.0, 30.0].into_iter().flat_map(move |gap| {
                (0..WAYS).map(move |way| {
                    let way = direction_at(f64::from(way) / f64::from(WAYS));
                    center.along(way, radius + gap).by(way.x * half_width, way.y * half_height)
                })
            })
        });
        let mut places: Vec<(bool, f64, Point)> = near
            .filter_map(|at| {
                let (x, y) = ([at.x - half_width, at.x + half_width], [at.y - half_height, at.y + half_height]);
                let corners = [Point::new(x[0], y[0]), Point::new(x[1], y[0]), Point::new(x[1], y[1]), Point::new(x[0], y[1])];
                let own = corners.iter().all(|corner| self.owner(*corner) == Some(island));
                own.then(|| (self.is_crossed(&corners), -at.distance(middle), at))
            })
            .collect();
        places.sort_by(|a, b| a.0.cmp(&b.0).then(a.1.total_cmp(&b.1)));
        places.into_iter().map(|(.., at)| at).collect()
    }

    /// Finds the owner of a point.
    fn owner(&self, at: Point) -> Option<usize> {
        let distance = |node: &usize| square(at, self.spots[*node].center);
        (0..self.spots.len()).min_by(|a, b| distance(a).total_cmp(&distance(b))).and_then(|node| self.island_of[node])
    }

    /// Whether a message may pass here. Among more nodes than have lines between them there is a lane everywhere.
    fn is_crossed(&self, area: &[Point]) -> bool {
        const LANES: usize = 9;
        let few = if self.spots.len() <= LANES { self.spots } else { &[] };
        let mut lanes = few.iter().enumerate().flat_map(|(i, a)| few[..i].iter().map(|b| (a.center, b.center)));
        lanes.any(|(a, b)| geometry::crosses(a, b, area))
    }
}

fn square(a: Point, b: Point) -> f64 {
    (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::layout::{ViewOptions, place};
    use crate::sim::plan::Cluster;

    fn islands(nodes: u16, one: &[u16]) -> Vec<Vec<NodeId>> {
        let (one, rest): (Vec<u16>, Vec<u16>) = (0..nodes).partition(|node| one.contains(node));
        [one, rest].map(|island| island.into_iter().map(NodeId).collect()).to_vec()
    }

    /// The stages of phones, of comparisons, of a page with its panel open, and of a desktop.
    const STAGES: [(f64, f64); 6] =
        [(320.0, 280.0), (360.0, 280.0), (384.0, 527.0), (574.0, 540.0), (810.0, 685.0), (1_140.0, 600.0)];

    #[test]
    fn no_line_stands_between_a_client_and_its_own_island() {
        for (width, height) in STAGES {
            let spots = place(Cluster { servers: 5, clients: 1 }, &ViewOptions::sized(width, height), 0.0);
            let stage = Stage { width, top: 0.0, bottom: height };
            // Who is beside the client on the ring, and who is not: neighbors on a ring are one patch.
            for one in [&[0u16, 1][..], &[0, 4], &[2, 3], &[0], &[1]] {
                let territory = Territory::new(&islands(6, one), &spots, stage);
                let sizes = territory.patches.iter().map(Vec::len).collect::<Vec<_>>();
                assert_eq!(sizes.len(), 2, "{one:?} on {width} x {height}: {:?}", territory.patches);
                assert!(!territory.borders.is_empty());
            }
        }
    }

    #[test]
    fn each_point_of_the_stage_is_hatched_as_its_nearest_node() {
        let spots = place(Cluster { servers: 5, clients: 1 }, &ViewOptions::sized(800.0, 500.0), 0.0);
        let stage = Stage { width: 800.0, top: 0.0, bottom: 500.0 };
        let territory = Territory::new(&islands(6, &[0, 2]), &spots, stage);
        for island in 0..2 {
            let lines = territory.hatching(island, direction_at(0.125), 9.0);
            assert!(lines.len() > 20);
            assert!(lines.iter().all(|(a, b)| territory.owner(a.towards(*b, 0.5)) == Some(island)));
        }
    }

    #[test]
    fn a_bridge_is_a_gap_in_the_line() {
        let spots = place(Cluster { servers: 5, clients: 0 }, &ViewOptions::sized(800.0, 500.0), 0.0);
        let sides = [[0, 1].map(NodeId).to_vec(), [3, 4].map(NodeId).to_vec()];
        let territory = Territory::new(&sides, &spots, Stage { width: 800.0, top: 0.0, bottom: 500.0 });
        let bridge = spots[2];
        assert!(!territory.borders.is_empty());
        for (from, to) in &territory.borders {
            assert!(geometry::segment_distance(bridge.center, *from, *to) > bridge.radius);
        }
    }
}
