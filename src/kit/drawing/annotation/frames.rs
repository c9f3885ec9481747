//! Marks the subjects of a walkthrough's stop or of a slide in a finished picture of any view.

use super::at_stop::with_badges;
use super::{area_of, has_id_or_kind};
use crate::geometry::{Area, Point};
use crate::scene::{Form, Role, Scene, Shape};
use crate::sheet::rounded;

/// The space between a subject and its frame, pixels.
const PADDING: f64 = 5.0;
/// The same without a frame. More would leave a bright piece of each band that leads to the subject.
const LIT_PADDING: f64 = 1.5;
/// The same for a node, whose timer is a ring around it.
const RING_PADDING: f64 = 9.0;
/// The least width and height of a frame, pixels.
const SIDE_MIN: f64 = 24.0;
const STROKE: f64 = 2.5;
/// The space between a circle and its halo, as a part of its radius, and in pixels at least and at most.
const HALO_PADDING: (f64, f64, f64) = (0.4, 6.0, 15.0);
/// The same at the edge of the picture, pixels.
const HALO_PADDING_MIN: f64 = 3.0;
const HALO_OPACITY: f64 = 0.14;
/// The opacity of the paper that covers all but the subjects. The rest stays legible, because a stop may compare with it.
const VEIL_OPACITY: f64 = 0.55;

/// Draws a frame around each subject.
pub fn mark(scene: &mut Scene, subjects: &[String]) {
    for frame in frames_of(scene, subjects, |scene, shape| frame_around(scene, shape, PADDING)) {
        scene.push(rounded(frame, 12.0).outlined(Role::Ink, STROKE));
    }
}

/// Puts a halo behind the shape with this id, so that it crosses no badge or label.
pub fn ring(scene: &mut Scene, id: &str, hue: Role) {
    let Some(index) = scene.shapes.iter().position(|shape| shape.id.as_deref() == Some(id)) else { return };
    let halo = if let Form::Circle { center, radius } = scene.shapes[index].form {
        halo_around(scene, center, radius)
    } else if let Some(frame) = frame_around(scene, &scene.shapes[index], PADDING) {
        rounded(frame, 12.0)
    } else {
        return;
    };
    scene.shapes.insert(index, halo.clone().outlined(hue, STROKE));
    scene.shapes.insert(index, halo.filled(hue).faded(HALO_OPACITY));
}

/// A circle around another one. At the edge of the picture it is tighter, and then moves inward, so that it stays whole.
fn halo_around(scene: &Scene, center: Point, radius: f64) -> Shape {
    let (part, least, most) = HALO_PADDING;
    let padding = (radius * part).clamp(least, most);
    let room = center.x.min(center.y).min(scene.width - center.x).min(scene.height - center.y);
    // In a zoomed view, the edge cuts the node itself.
    if room < radius - STROKE {
        return Shape::circle(center, radius + padding);
    }
    let reach = radius + (room - radius - STROKE).clamp(HALO_PADDING_MIN, padding);
    let stage = Area { left: 0.0, top: 0.0, width: scene.width, height: scene.height };
    let shift = stage.inset(STROKE / 2.0).pull(Area::around(center, reach, reach));
    Shape::circle(center.by(shift.x, shift.y), reach)
}

/// Dims all of the picture but the subjects. Fading each shape instead would let the lines beneath the nodes show through.
pub fn dim_around(scene: &mut Scene, subjects: &[String]) {
    let frames = frames_of(scene, subjects, lit_around);
    if frames.is_empty() {
        return;
    }
    let whole = Area { left: 0.0, top: 0.0, width: scene.width, height: scene.height };
    let mut outline = Vec::from(closed_outline(whole));
    // An outline in the other direction is a hole. The way there and back encloses no area.
    for frame in frames {
        outline.extend(closed_outline(frame).into_iter().rev());
        outline.push(outline[0]);
    }
    scene.push(Shape::polygon(outline).filled(Role::Paper).faded(VEIL_OPACITY));
}

/// The corners clockwise, from the top left back to it.
fn closed_outline(area: Area) -> [Point; 5] {
    let corner = Point::new(area.left, area.top);
    [corner, corner.by(area.width, 0.0), corner.by(area.width, area.height), corner.by(0.0, area.height), corner]
}

/// The area around each subject. Subjects that touch share one.
fn frames_of(scene: &Scene, subjects: &[String], around: fn(&Scene, &Shape) -> Option<Area>) -> Vec<Area> {
    let mut frames: Vec<Area> = Vec::new();
    for shape in subjects.iter().flat_map(|subject| shapes_of(scene, subject)) {
        let Some(mut frame) = around(scene, shape) else { continue };
        while let Some(n) = frames.iter().position(|other| other.overlaps(frame)) {
            frame = frame.union(frames.remove(n));
        }
        frames.push(frame);
    }
    frames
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

/// An arrow stays bright over its whole length, while a frame marks only a spot on it.
fn lit_around(scene: &Scene, shape: &Shape) -> Option<Area> {
    let frame = frame_around(scene, shape, LIT_PADDING)?;
    Some(if matches!(shape.form, Form::Line { .. }) { frame.union(shape.area().inset(-PADDING)) } else { frame })
}

/// A frame that lies inside the picture, and crosses no text on the shape's edge.
fn frame_around(scene: &Scene, shape: &Shape, padding: f64) -> Option<Area> {
    let body = area_of(scene, shape)?;
    let has_ring = matches!(shape.form, Form::Circle { .. }) && has_id_or_kind(shape, "node:");
    let padded = body.inset(if has_ring { -RING_PADDING } else { -padding });
    let least = Area::around(body.middle(), SIDE_MIN / 2.0, SIDE_MIN / 2.0);
    let frame = with_badges(scene, body).inset(-padding).union(padded).union(least);
    let left = frame.left.max(STROKE);
    let top = frame.top.max(STROKE);
    let width = frame.right().min(scene.width - STROKE) - left;
    let height = frame.bottom().min(scene.height - STROKE) - top;
    Some(Area { left, top, width: width.max(0.0), height: height.max(0.0) })
}
