//! Adds to a finished picture of any view: a lesson's caption as a callout at its subject, and the result of its first run.

use super::second_run::FirstResult;
use crate::drawing::callout::{self, Callout};
use crate::drawing::geometry::{Area, Point, edges};
use crate::drawing::label::Label;
use crate::drawing::layout::ViewOptions;
use crate::drawing::scene::{Anchor, Dash, Form, Role, Scene, Shape};
use crate::drawing::sheet::{Sheet, rounded};

/// The font size from which a label is never removed.
const MAJOR_SIZE: f64 = 15.0;
/// The distance between the points of a line that the callout avoids, pixels.
const LINE_STEP: f64 = 12.0;
/// The number of such points that a minor label counts for.
const MINOR_WEIGHT: usize = 8;
/// The distance between the places that the first run's result tries, pixels.
const PLACE_STEP: f64 = 12.0;
/// The number of places that it tries at most along each edge of the picture.
const PLACES_MAX: f64 = 120.0;
/// The distance from the figure that a fuller wording is worth, pixels.
const NEAR: f64 = 60.0;
/// The id of the first run's result, and its id if it has no room. The page then adds the shape's label to the caption.
const RESULT_ID: &str = "first-run";
const UNPLACED_RESULT_ID: &str = "first-run-aside";

/// Adds the callout, unless the picture has one, lacks the subject, or has no room even without its minor labels.
pub(super) fn annotate(scene: &mut Scene, caption: &str, subject: &str) {
    let has_own = scene.find(callout::ID).or(scene.find(callout::BRIEF_ID)).is_some();
    let Some(subject) = find(scene, subject).filter(|_| !has_own) else { return };
    let (title, reason) = caption.split_at(caption.find(". ").map_or(caption.len(), |end| end + 1));
    let callout = Callout::new(title, reason.trim());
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

/// Adds the first run's result as a pale outline, in the free place nearest to the present figure. It covers nothing.
/// During playback it tries only the places right beside the figure. A still picture without a place leaves it to the caption.
pub(super) fn recall(scene: &mut Scene, result: &FirstResult, is_playing: bool) {
    let figure = find(scene, "figure").or_else(|| largest_text(scene).filter(|_| !is_playing));
    let mut sheet = Sheet::new(&ViewOptions::sized(scene.width, scene.height));
    match figure.and_then(|figure| place_result(scene, result, figure, is_playing)) {
        Some((area, label)) => {
            sheet.push(rounded(area, 8.0).filled(Role::Paper).stroked(Role::Line, 1.25, Dash::Dashed));
            sheet.write(&label, area.middle(), Anchor::Middle);
            sheet.describe(area, || RESULT_ID.to_owned(), || format!("{}: {}", result.title, result.text()));
        }
        None if is_playing => {}
        None => {
            let text = || format!("{}: {}.", result.title, result.text());
            sheet.describe(Area::around(Point::default(), 0.0, 0.0), || UNPLACED_RESULT_ID.to_owned(), text);
        }
    }
    scene.shapes.extend(sheet.finish(String::new()).shapes);
}

/// The best clear box for the first run's result, with the wording that fits it.
fn place_result(scene: &Scene, result: &FirstResult, figure: Area, is_playing: bool) -> Option<(Area, Label)> {
    let FirstResult { title, value, label } = result;
    let mut sheet = Sheet::new(&ViewOptions::sized(scene.width, scene.height));
    // Messages move, and the outline would jump to avoid them.
    let solids = scene.shapes.iter().filter(|shape| is_solid(shape, figure, scene) && !is_message(shape));
    let texts = scene.shapes.iter().filter(|shape| matches!(shape.form, Form::Text(_)));
    solids.chain(texts).map(Shape::area).chain([figure]).for_each(|area| sheet.reserve(area));
    scene.shapes.iter().for_each(|shape| avoid_lines(shape, &mut sheet.room.avoided));
    let head = Label::new(title, 12.0, Role::Muted);
    let large = head.clone().line(value, 24.0, Role::Muted).bold().paragraph(label, 13.0, Role::Muted, value.is_empty(), 130.0);
    let small = head.paragraph(&result.text(), 12.0, Role::Muted, true, 130.0);
    let line = Label::new(format!("{title}: {}", if value.is_empty() { label } else { value }), 12.0, Role::Muted);
    let wordings = &[large, small, line][usize::from(scene.height < 300.0)..];
    let beside = wordings.iter().find_map(|label| Some((place_beside(&sheet, figure, label)?, label)));
    let places = wordings.iter().filter(|_| !is_playing).filter_map(|it| Some((nearest_place(&sheet, scene, figure, it)?, it)));
    let nearest = || places.min_by_key(|(area, _)| (gap(*area, figure) / NEAR) as u32);
    beside.or_else(nearest).map(|(area, label)| (area, label.clone()))
}

fn box_around(center: Point, label: &Label) -> Area {
    Area::around(center, label.width() / 2.0 + 8.0, label.height() / 2.0 + 4.0)
}

fn is_clear(sheet: &Sheet, area: Area) -> bool {
    sheet.is_free(area.inset(-3.0)) && sheet.room.covered(area) == 0
}

/// A clear box for a label below the figure, above it or at one of its sides.
fn place_beside(sheet: &Sheet, figure: Area, label: &Label) -> Option<Area> {
    let size = box_around(figure.middle(), label);
    let (right, down) = ((figure.width + size.width) / 2.0 + 8.0, (figure.height + size.height) / 2.0 + 8.0);
    let offsets = [(0.0, down), (0.0, -down), (right, 0.0), (-right, 0.0)];
    offsets.into_iter().map(|(x, y)| box_around(figure.middle().by(x, y), label)).find(|area| is_clear(sheet, *area))
}

/// The clear box for a label that lies nearest to the figure.
fn nearest_place(sheet: &Sheet, scene: &Scene, figure: Area, label: &Label) -> Option<Area> {
    let along = |length: f64| (0..(length / PLACE_STEP).min(PLACES_MAX) as u8).map(|n| f64::from(n) * PLACE_STEP);
    let mut best: Option<(f64, Area)> = None;
    for center in along(scene.width).flat_map(|x| along(scene.height).map(move |y| Point::new(x, y))) {
        let area = box_around(center, label);
        let distance = gap(area, figure) + center.distance(figure.middle()) / 4.0;
        if best.is_none_or(|(least, _)| distance < least) && is_clear(sheet, area) {
            best = Some((distance, area));
        }
    }
    best.map(|(_, area)| area)
}

fn gap(a: Area, b: Area) -> f64 {
    let near = b.nearest(a.middle());
    a.nearest(near).distance(near)
}

fn largest_text(scene: &Scene) -> Option<Area> {
    let size = |shape: &&Shape| if let Form::Text(text) = &shape.form { text.size as u32 } else { 0 };
    scene.shapes.iter().rev().max_by_key(size).map(Shape::area)
}

fn is_message(shape: &Shape) -> bool {
    shape.id.as_deref().is_some_and(|id| id.starts_with("message:")) && is_small(shape.area())
}

/// The areas that must stay visible, and those that the callout may replace: plain labels and messages in flight.
fn obstacles(scene: &Scene, subject: Area) -> (Vec<Area>, Vec<Area>) {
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
fn find(scene: &Scene, subject: &str) -> Option<Area> {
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
fn avoid_lines(shape: &Shape, avoided: &mut Vec<Point>) {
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
