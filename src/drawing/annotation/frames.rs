//! Marks the subjects of a walkthrough's stop in a finished picture of any view.

use super::at_stop::with_badges;
use super::{area_of, has_id_or_kind};
use crate::geometry::Area;
use crate::scene::{Form, Role, Scene, Shape};
use crate::sheet::rounded;

/// The space between a subject and its frame, pixels.
const PADDING: f64 = 5.0;
/// The same for a node, whose timer is a ring around it.
const RING_PADDING: f64 = 9.0;
/// The least width and height of a frame, pixels.
const SIDE_MIN: f64 = 24.0;
const STROKE: f64 = 2.5;
const SHADE_OPACITY: f64 = 0.06;

/// Draws a frame around each subject. Subjects that touch share one.
pub fn mark(scene: &mut Scene, subjects: &[String]) {
    let mut frames: Vec<Area> = Vec::new();
    for shape in subjects.iter().flat_map(|subject| shapes_of(scene, subject)) {
        let Some(mut frame) = frame_around(scene, shape) else { continue };
        while let Some(n) = frames.iter().position(|other| other.overlaps(frame)) {
            frame = frame.union(frames.remove(n));
        }
        frames.push(frame);
    }
    for frame in frames {
        scene.shapes.insert(0, rounded(frame, 12.0).filled(Role::Ink).faded(SHADE_OPACITY));
        scene.push(rounded(frame, 12.0).outlined(Role::Ink, STROKE));
    }
}

/// The shape with this id, or the first of this kind. An id that ends in `*` means all shapes whose ids begin like it.
fn shapes_of<'a>(scene: &'a Scene, subject: &str) -> Vec<&'a Shape> {
    if let Some(start) = subject.strip_suffix('*') {
        return scene.shapes.iter().filter(|shape| shape.id.as_deref().is_some_and(|id| id.starts_with(start))).collect();
    }
    let shape = scene.shapes.iter().find(|shape| has_id_or_kind(shape, subject));
    Vec::from_iter(shape.or_else(|| server_instead(scene, subject)))
}

/// In a picture without room for the grid of logs, a server stands in for a part of its row.
fn server_instead<'a>(scene: &'a Scene, subject: &str) -> Option<&'a Shape> {
    let mut parts = subject.split(':');
    let ("log" | "entry" | "applied", server) = (parts.next()?, parts.next()?) else { return None };
    scene.find(&format!("node:{server}"))
}

/// A frame that lies inside the picture, and crosses no text on the shape's edge.
fn frame_around(scene: &Scene, shape: &Shape) -> Option<Area> {
    let body = area_of(scene, shape)?;
    let has_ring = matches!(shape.form, Form::Circle { .. }) && has_id_or_kind(shape, "node:");
    let padded = body.inset(if has_ring { -RING_PADDING } else { -PADDING });
    let least = Area::around(body.middle(), SIDE_MIN / 2.0, SIDE_MIN / 2.0);
    let frame = with_badges(scene, body).inset(-PADDING).union(padded).union(least);
    let left = frame.left.max(STROKE);
    let top = frame.top.max(STROKE);
    let width = frame.right().min(scene.width - STROKE) - left;
    let height = frame.bottom().min(scene.height - STROKE) - top;
    Some(Area { left, top, width: width.max(0.0), height: height.max(0.0) })
}
