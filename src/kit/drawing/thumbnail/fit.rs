//! Scales shapes to fit an area.

use crate::geometry::{Area, Point};
use crate::scene::{Form, Shape};

/// A scaling that takes one point to another.
#[derive(Clone, Copy)]
pub(super) struct Fit {
    pub(super) scale: f64,
    from: Point,
    to: Point,
}

impl Fit {
    /// Centers `content` in `room`, as large as it fits but no larger than it is.
    pub(super) fn new(content: Area, room: Area) -> Fit {
        let scale = (room.width / content.width).min(room.height / content.height).min(1.0);
        Fit { scale, from: content.middle(), to: room.middle() }
    }

    /// Scales about a point, which stays in place.
    pub(super) fn about(center: Point, scale: f64) -> Fit {
        Fit { scale, from: center, to: center }
    }

    /// Scales a shape. Its outline keeps its width, so that it stays visible.
    pub(super) fn apply(self, mut shape: Shape) -> Shape {
        let Fit { scale, from, to } = self;
        let map = |p: &mut Point| *p = to.by((p.x - from.x) * scale, (p.y - from.y) * scale);
        match &mut shape.form {
            Form::Circle { center, radius } | Form::Arc { center, radius, .. } => {
                map(center);
                *radius *= scale;
            }
            Form::Rect { at, width, height, radius } => {
                map(at);
                [width, height, radius].into_iter().for_each(|length| *length *= scale);
            }
            Form::Line { points } | Form::Polygon { points } => points.iter_mut().for_each(map),
            Form::Dots { at, radius } => {
                at.iter_mut().for_each(map);
                *radius *= scale;
            }
            Form::Hatch { lines } => lines.iter_mut().flat_map(|(a, b)| [a, b]).for_each(map),
            Form::Text(text) => {
                map(&mut text.at);
                text.size *= scale;
            }
        }
        shape
    }
}
