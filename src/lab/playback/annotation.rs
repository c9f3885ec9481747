//! Adds a lesson's caption to a finished picture of any view, as a callout at its subject.

use crate::drawing::callout::{self, Callout};
use crate::drawing::geometry::{Area, Point, edges};
use crate::drawing::layout::ViewOptions;
use crate::drawing::scene::{Form, Scene, Shape};
use crate::drawing::sheet::Sheet;

/// The font size from which a label is never removed.
const MAJOR_SIZE: f64 = 15.0;
/// The distance between the points of a line that the callout avoids, pixels.
const LINE_STEP: f64 = 12.0;
/// The number of such points that a minor label counts for.
const MINOR_WEIGHT: usize = 8;

/// Adds the callout, unless the picture has one, lacks the subject, or has no room even without its minor labels.
pub(super) fn annotate(scene: &mut Scene, caption: &str, subject: &str) {
    let has_own = scene.find(callout::ID).or(scene.find(callout::BRIEF_ID)).is_some();
    let Some(subject) = find(scene, subject).filter(|_| !has_own) else { return };
    let callout = Callout::of_sentences(caption);
    let (major, minor) = obstacles(scene, subject);
    for keeps_all in [true, false] {
        let mut sheet = Sheet::new(&ViewOptions::sized(scene.width, scene.height));
        major.iter().chain(minor.iter().filter(|_| keeps_all)).for_each(|area| sheet.reserve(*area));
        scene.shapes.iter().for_each(|shape| avoid_lines(shape, &mut sheet.room.avoided));
        sheet.room.avoided.extend(minor.iter().flat_map(|area| [area.middle(); MINOR_WEIGHT]));
        if callout.draw_whole(&mut sheet, &[subject]).or_else(|| callout.draw_title(&mut sheet, &[subject])).is_some() {
            let added = sheet.finish(String::new()).shapes;
            for covered in minor.iter().filter(|area| !keeps_all && added.iter().any(|shape| shape.area().overlaps(**area))) {
                scene.shapes.retain(|shape| !covered.contains(shape.area()));
            }
            return scene.shapes.extend(added);
        }
    }
}

fn is_message(shape: &Shape) -> bool {
    shape.id.as_deref().is_some_and(|id| id.starts_with("message:")) && is_small(shape.area())
}

/// The areas that must stay visible, and those that the callout may replace: plain labels and messages in flight.
pub(super) fn obstacles(scene: &Scene, subject: Area) -> (Vec<Area>, Vec<Area>) {
    let messages = scene.shapes.iter().filter(|shape| is_message(shape)).map(|shape| shape.area().inset(-4.0));
    let mut minor = Vec::from_iter(messages.filter(|area| !area.overlaps(subject)));
    let solids = scene.shapes.iter().filter(|shape| is_solid(shape, subject, scene)).map(Shape::area);
    let mut major = Vec::from_iter(solids.filter(|solid| !minor.iter().any(|message| message.contains(*solid))));
    for (area, is_plain) in labels(scene) {
        let is_free = is_plain && !area.overlaps(subject) && !major.iter().any(|other| other.overlaps(area.inset(4.0)));
        if is_free { minor.push(area) } else { major.push(area) }
    }
    (major, minor)
}

fn is_small(area: Area) -> bool {
    area.width.max(area.height) < 26.0
}

/// The area of the shape with this id. `kind:` stands for the first shape of a kind.
pub(super) fn find(scene: &Scene, subject: &str) -> Option<Area> {
    let is_meant = |id: &str| id == subject || subject.strip_suffix(':') == id.split(':').next();
    let shape = scene.shapes.iter().find(|shape| shape.id.as_deref().is_some_and(is_meant))?;
    let area = match &shape.form {
        Form::Line { points } => {
            Area::around(points.get((points.len().max(1) - 1) / 2)?.towards(points[points.len() / 2], 0.5), 2.0, 2.0)
        }
        _ => shape.area(),
    };
    Area { left: 0.0, top: 0.0, width: scene.width, height: scene.height }.overlaps(area).then_some(area)
}

/// Whether a shape is a node, a box or a mark. The callout may stand on a background: a large or pale shape, or one around its subject.
fn is_solid(shape: &Shape, subject: Area, scene: &Scene) -> bool {
    let area = shape.area();
    let is_background = shape.opacity < 0.3 && shape.stroke.is_none()
        || area.width * area.height > scene.width * scene.height / 8.0
        || area.inset(12.0).contains(subject);
    let is_visible = shape.fill.is_some() || shape.stroke.is_some();
    is_visible
        && !is_background
        && match shape.form {
            Form::Circle { .. } | Form::Rect { .. } => true,
            Form::Polygon { .. } => shape.fill.is_some(),
            Form::Hatch { .. } => is_small(area),
            _ => false,
        }
}

/// Adds points along a shape's lines.
pub(super) fn avoid_lines(shape: &Shape, avoided: &mut Vec<Point>) {
    let lines: Vec<(Point, Point)> = match &shape.form {
        Form::Line { points } | Form::Polygon { points } if shape.stroke.is_some() => {
            edges(points).take(points.len().saturating_sub(1)).collect()
        }
        Form::Hatch { lines } => lines.clone(),
        Form::Dots { at, .. } => return avoided.extend(at),
        _ => return,
    };
    for (from, to) in lines {
        let count = (from.distance(to) / LINE_STEP).clamp(1.0, 100.0) as u8;
        avoided.extend((0..count).map(|n| from.towards(to, (f64::from(n) + 0.5) / f64::from(count))));
    }
}

/// The areas of consecutive texts that touch, each with whether none of its texts is bold, large or selectable.
fn labels(scene: &Scene) -> Vec<(Area, bool)> {
    let mut labels: Vec<(Area, bool)> = Vec::new();
    for shape in &scene.shapes {
        let Form::Text(text) = &shape.form else { continue };
        let (area, is_plain) = (shape.area().inset(-2.0), !text.bold && text.size < MAJOR_SIZE && shape.id.is_none());
        match labels.last_mut().filter(|(last, _)| last.overlaps(area)) {
            Some(last) => *last = (last.0.union(area), last.1 && is_plain),
            None => labels.push((area, is_plain)),
        }
    }
    labels
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The texts of a picture with a node at its left edge and two lines in the only free place, after it is annotated.
    fn texts(line: impl Fn(Shape) -> Shape, subject: &str) -> Vec<String> {
        let mut scene = Scene::new(200.0, 50.0, "");
        scene.push(Shape::circle(Point::new(20.0, 25.0), 15.0).named("node:0", ""));
        scene.shapes.extend([18.0, 33.0].map(|y| line(Shape::text(Point::new(100.0, y), "remark", 12.0))));
        annotate(&mut scene, "S1 leads.", subject);
        let content = |shape: Shape| if let Form::Text(text) = shape.form { Some(text.content) } else { None };
        scene.shapes.into_iter().filter_map(content).collect()
    }

    #[test]
    fn a_callout_replaces_only_minor_labels() {
        assert_eq!(texts(|line| line, "node:0"), ["S1 leads."]);
        assert_eq!(texts(|line| line, "node:"), ["S1 leads."]);
        assert_eq!(texts(|line| line, "node:1"), ["remark"; 2]);
        assert_eq!(texts(Shape::bold, "node:0"), ["remark"; 2]);
    }

    #[test]
    fn a_picture_keeps_its_own_callout() {
        let mut scene = Scene::new(600.0, 300.0, "");
        scene.push(Shape::circle(Point::new(300.0, 150.0), 15.0).named("node:0", ""));
        annotate(&mut scene, "S1 leads.", "node:0");
        let before = scene.clone();
        annotate(&mut scene, "S1 has crashed.", "node:0");
        assert!(before.find(callout::ID).is_some() && scene == before);
    }
}
