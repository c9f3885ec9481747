//! Label placement that avoids overlaps.

use crate::drawing::geometry::Point;
use crate::drawing::layout::Spot;
use crate::drawing::scene::{Anchor, Shape};

type Area = (f64, f64, f64, f64);

/// Labels placed so far, and the areas that are taken.
pub(super) struct Labels {
    width: f64,
    height: f64,
    taken: Vec<Area>,
    /// The labels, to be drawn on top.
    pub(super) shapes: Vec<Shape>,
}

impl Labels {
    /// No label yet; nodes and their log bars are taken.
    pub(super) fn new<'a>(width: f64, height: f64, spots: impl Iterator<Item = &'a Spot>) -> Labels {
        let taken = spots.map(|spot| {
            let (c, r) = (spot.center, spot.radius);
            (c.x - r - 8.0, c.y - r - 8.0, c.x + r + 8.0, c.y + r + if r >= Spot::NAMED { 22.0 } else { 6.0 })
        });
        Labels { width, height, taken: taken.collect(), shapes: Vec::new() }
    }

    /// Keeps an area free of labels.
    pub(super) fn take(&mut self, left: f64, top: f64, right: f64, bottom: f64) {
        self.taken.push((left, top, right, bottom));
    }

    /// Puts a label at the first place where it fits. If none is free, it goes to the first place if it `must` be there, as far into
    /// the stage as it takes to be read, and is left out otherwise. True if it was put.
    pub(super) fn put(&mut self, places: &[(Point, Anchor)], label: impl Fn(Point, Anchor) -> Shape, must: bool) -> bool {
        let shapes: Vec<Shape> = places.iter().map(|&(at, anchor)| label(at, anchor)).collect();
        let inside = |shape: &&Shape| {
            let (left, top, right, bottom) = shape.bounds();
            left >= 2.0 && top >= 2.0 && right <= self.width - 2.0 && bottom <= self.height - 2.0
        };
        let free = |shape: &&Shape| {
            let (left, top, right, bottom) = shape.bounds();
            !self.taken.iter().any(|area| left < area.2 && area.0 < right && top < area.3 && area.1 < bottom)
        };
        let chosen = shapes
            .iter()
            .filter(inside)
            .find(free)
            .or_else(|| shapes.iter().filter(|_| must).find(inside))
            .cloned()
            .or_else(|| shapes.first().filter(|_| must).map(|shape| self.kept(shape.clone())));
        let found = chosen.is_some();
        if let Some(shape) = chosen {
            let (left, top, right, bottom) = shape.bounds();
            self.take(left - 2.0, top - 1.0, right + 2.0, bottom + 1.0);
            self.shapes.push(shape);
        }
        found
    }

    /// Moved until it does not go beyond the edges of the stage.
    fn kept(&self, shape: Shape) -> Shape {
        let (left, top, right, bottom) = shape.bounds();
        let inside = |from: f64, to: f64, extent: f64| (2.0 - from).max(0.0) + (extent - 2.0 - to).min(0.0);
        shape.moved(inside(left, right, self.width), inside(top, bottom, self.height))
    }
}
