//! Adds callouts and frames to a finished picture of any view.
//!
//! A lesson's caption stays, so it takes a free place or replaces minor labels. `at_stop` lays a callout over the picture for a
//! moment, and `frames` marks the subjects of a text that stands elsewhere. All three know the same obstacles.

mod at_stop;
mod frames;

pub use at_stop::{add_in_band, band_height, over, subject_area};
pub use frames::{dim_around, mark, ring};

use crate::callout::{self, Callout};
use crate::geometry::{Area, Point, edges};
use crate::layout::ViewOptions;
use crate::scene::{Form, Role, Scene, Shape};
use crate::sheet::Sheet;

/// The font size from which a label is never removed.
const MAJOR_SIZE: f64 = 15.0;
/// The distance between the points of a line that the callout avoids, pixels.
const LINE_STEP: f64 = 12.0;
/// The number of such points that a minor label counts for.
const MINOR_WEIGHT: usize = 8;
/// The space that stays free around a message, pixels.
const MESSAGE_MARGIN: f64 = 4.0;
/// The space that stays free around a text, pixels.
const TEXT_MARGIN: f64 = 2.0;
/// The depth to which a label must overlap a shape to count as a part of it, pixels.
const ATTACHED_DEPTH: f64 = 4.0;
/// The width and height below which a shape is a mark, pixels.
const MARK_SIZE: f64 = 26.0;
/// Half the side of the spot on a line that a callout points at, pixels.
const LINE_SPOT: f64 = 2.0;
/// The opacity below which a shape without an outline is a background.
const PALE_OPACITY: f64 = 0.3;
/// A shape is a background if it fits into the picture fewer times than this.
const BACKGROUNDS_PER_PICTURE: f64 = 8.0;
/// The least space between a subject and the edge of a background around it, pixels.
const BACKGROUND_PADDING: f64 = 12.0;
/// The least number of corners of a crack that is only a line.
const ZIGZAG_CORNERS_MIN: usize = 8;
/// The most points that stand for one straight line.
const LINE_POINTS_MAX: f64 = 100.0;

/// The parts of a picture that are in a callout's way.
struct Obstacles {
    /// The areas that must stay visible.
    major: Vec<Area>,
    /// The areas that the callout may replace: plain labels and messages in flight.
    minor: Vec<Area>,
}

/// Consecutive texts that touch.
struct TextBlock {
    area: Area,
    /// True if none of the texts is bold, large or selectable.
    is_plain: bool,
}

/// Adds a lesson's caption to a picture, as a callout at the shape `subject`. It may replace plain labels and messages. Nothing
/// changes if the picture already has a callout, lacks the subject, or has no room even then.
pub fn annotate(scene: &mut Scene, caption: &str, subject: &str) {
    if scene.find(callout::ID).is_some() || scene.find(callout::BRIEF_ID).is_some() {
        return;
    }
    let Some(subject) = find(scene, subject) else { return };
    let callout = Callout::of_sentences(caption);
    let obstacles = obstacles(scene, subject);

    let mut crowded = sheet_around(scene, &obstacles);
    for area in &obstacles.minor {
        crowded.reserve(*area);
    }
    if let Some(added) = draw(&callout, crowded, subject) {
        scene.shapes.extend(added);
        return;
    }

    // No place is free, so the callout replaces the minor obstacles that it covers.
    let Some(added) = draw(&callout, sheet_around(scene, &obstacles), subject) else { return };
    for area in &obstacles.minor {
        if added.iter().any(|shape| shape.area().overlaps(*area)) {
            scene.shapes.retain(|shape| !area.contains(shape.area()));
        }
    }
    scene.shapes.extend(added);
}

/// An empty sheet on which a callout must keep off the rift and the major obstacles, and prefers to keep off lines and minor ones.
fn sheet_around(scene: &Scene, obstacles: &Obstacles) -> Sheet {
    let mut sheet = Sheet::new(&ViewOptions::sized(scene.width, scene.height));
    sheet.room.cracks = cracks(scene);
    for area in &obstacles.major {
        sheet.reserve(*area);
    }
    for shape in &scene.shapes {
        avoid_lines(shape, &mut sheet.room.avoided);
    }
    for area in &obstacles.minor {
        sheet.room.avoided.extend([area.middle(); MINOR_WEIGHT]);
    }
    sheet
}

/// The shapes of the whole callout, or else of its title; `None` if the sheet has room for neither.
fn draw(callout: &Callout, mut sheet: Sheet, subject: Area) -> Option<Vec<Shape>> {
    if callout.draw_whole(&mut sheet, &[subject]).is_none() {
        callout.draw_title(&mut sheet, &[subject])?;
    }
    Some(sheet.finish(String::new()).shapes)
}

fn is_message(shape: &Shape) -> bool {
    shape.id.as_deref().is_some_and(|id| id.starts_with("message:")) && is_small(shape.area())
}

/// The areas in the way of a callout at `subject`. Major ones must stay visible. Minor ones, which are messages and plain labels
/// away from the subject, may be removed to make room.
fn obstacles(scene: &Scene, subject: Area) -> Obstacles {
    let mut minor = Vec::new();
    for message in scene.shapes.iter().filter(|shape| is_message(shape)) {
        let area = message.area().inset(-MESSAGE_MARGIN);
        if !area.overlaps(subject) {
            minor.push(area);
        }
    }
    let mut major = Vec::new();
    for solid in scene.shapes.iter().filter(|shape| is_solid(shape, subject, scene)) {
        let area = solid.area();
        let is_part_of_message = minor.iter().any(|message| message.contains(area));
        if !is_part_of_message {
            major.push(area);
        }
    }
    for TextBlock { area, is_plain } in text_blocks(scene) {
        // A label on the subject or on a major obstacle stays with it.
        let core = area.inset(ATTACHED_DEPTH);
        if !is_plain || area.overlaps(subject) || major.iter().any(|other| other.overlaps(core)) {
            major.push(area);
        } else {
            minor.push(area);
        }
    }
    Obstacles { major, minor }
}

/// The pieces of all rifts, also of healed ones on a time axis. Each is the area around one edge of a crack.
fn cracks(scene: &Scene) -> Vec<Area> {
    let mut pieces = Vec::new();
    for shape in scene.shapes.iter().filter(|shape| is_crack(shape)) {
        let (Form::Polygon { points } | Form::Line { points }) = &shape.form else { continue };
        // A line has no edge from its end back to its start.
        let count = points.len().saturating_sub(usize::from(shape.fill.is_none()));
        for (from, to) in edges(points).take(count) {
            pieces.push(Area::around(from, 1.0, 1.0).union(Area::around(to, 1.0, 1.0)));
        }
    }
    pieces
}

/// Whether a shape is the dark part of a rift. Its id is on the gap around that part.
/// Between the rows of a table, it is a flat zigzag.
fn is_crack(shape: &Shape) -> bool {
    if let Some(stroke) = shape.stroke {
        let is_zigzag = matches!(&shape.form, Form::Line { points } if points.len() >= ZIGZAG_CORNERS_MIN);
        let is_level = shape.area().height < MARK_SIZE && !is_small(shape.area());
        return stroke.role == Role::Ink && is_zigzag && is_level;
    }
    let is_dark = shape.fill == Some(Role::Ink) && shape.opacity >= PALE_OPACITY;
    is_dark && matches!(shape.form, Form::Polygon { .. }) && !is_small(shape.area())
}

fn is_small(area: Area) -> bool {
    area.width.max(area.height) < MARK_SIZE
}

/// The area that a callout points at: that of the shape with the id `subject`, or a spot in the middle of a line. A subject such
/// as `node:` means the first shape of that kind. `None` if the shape is missing or outside the picture.
fn find(scene: &Scene, subject: &str) -> Option<Area> {
    area_of(scene, scene.shapes.iter().find(|shape| has_id_or_kind(shape, subject))?)
}

/// Like [`find`], for a shape of the picture.
fn area_of(scene: &Scene, shape: &Shape) -> Option<Area> {
    let area = match &shape.form {
        Form::Line { points } => Area::around(middle_of(points)?, LINE_SPOT, LINE_SPOT),
        _ => shape.area(),
    };
    let picture = Area { left: 0.0, top: 0.0, width: scene.width, height: scene.height };
    if picture.overlaps(area) { Some(area) } else { None }
}

/// Whether `subject` is the shape's id, such as `node:0`, or its kind, such as `node:`.
fn has_id_or_kind(shape: &Shape, subject: &str) -> bool {
    let Some(id) = shape.id.as_deref() else { return false };
    let kind = id.split(':').next();
    id == subject || subject.strip_suffix(':') == kind
}

/// The middle point of a polyline, or the middle of its middle segment.
fn middle_of(points: &[Point]) -> Option<Point> {
    let last = points.len().checked_sub(1)?;
    Some(points[last / 2].towards(points[points.len() / 2], 0.5))
}

/// Whether a shape is a node, a box or a mark. The callout may stand on a background: a large or pale shape, or one around its subject.
fn is_solid(shape: &Shape, subject: Area, scene: &Scene) -> bool {
    let area = shape.area();
    let is_invisible = shape.fill.is_none() && shape.stroke.is_none();
    let is_pale = shape.opacity < PALE_OPACITY && shape.stroke.is_none();
    let is_large = area.width * area.height > scene.width * scene.height / BACKGROUNDS_PER_PICTURE;
    let surrounds_subject = area.inset(BACKGROUND_PADDING).contains(subject);
    if is_invisible || is_pale || is_large || surrounds_subject {
        return false;
    }
    match shape.form {
        Form::Circle { .. } | Form::Rect { .. } => true,
        // The grounds and the gap of a partition are bare paper, and its cracks have their own pieces.
        Form::Polygon { .. } if shape.stroke.is_none() && shape.fill == Some(Role::Paper) => false,
        Form::Polygon { .. } => shape.fill.is_some() && !is_crack(shape),
        Form::Hatch { .. } => is_small(area),
        _ => false,
    }
}

/// Adds points along a shape's lines to those that a callout prefers not to cover.
fn avoid_lines(shape: &Shape, avoided: &mut Vec<Point>) {
    match &shape.form {
        Form::Line { points } | Form::Polygon { points } if shape.stroke.is_some() => {
            for segment in points.windows(2) {
                avoid_segment(segment[0], segment[1], avoided);
            }
        }
        Form::Hatch { lines } => {
            for &(from, to) in lines {
                avoid_segment(from, to, avoided);
            }
        }
        Form::Dots { at, .. } => avoided.extend(at),
        _ => {}
    }
}

/// Adds evenly spaced points along a straight line to those that a callout prefers not to cover.
fn avoid_segment(from: Point, to: Point, avoided: &mut Vec<Point>) {
    let parts = (from.distance(to) / LINE_STEP).clamp(1.0, LINE_POINTS_MAX) as u8;
    for n in 0..parts {
        avoided.push(from.towards(to, (f64::from(n) + 0.5) / f64::from(parts)));
    }
}

/// Joins consecutive texts that touch, so that the lines of a label stay or go together.
fn text_blocks(scene: &Scene) -> Vec<TextBlock> {
    let mut blocks: Vec<TextBlock> = Vec::new();
    for shape in &scene.shapes {
        let Form::Text(text) = &shape.form else { continue };
        let area = shape.area().inset(-TEXT_MARGIN);
        let is_plain = !text.bold && text.size < MAJOR_SIZE && shape.id.is_none();
        match blocks.last_mut() {
            Some(last) if last.area.overlaps(area) => {
                last.area = last.area.union(area);
                last.is_plain &= is_plain;
            }
            _ => blocks.push(TextBlock { area, is_plain }),
        }
    }
    blocks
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
    fn no_callout_lies_on_a_rift() {
        let mut scene = Scene::new(600.0, 120.0, "");
        let crack = [(140.0, 0.0), (146.0, 0.0), (156.0, 120.0), (150.0, 120.0)].map(|(x, y)| Point::new(x, y));
        scene.push(Shape::polygon(crack.into()).filled(Role::Ink));
        scene.push(Shape::circle(Point::new(110.0, 60.0), 15.0).named("node:0", ""));
        let mut stopped = scene.clone();
        stopped.shapes.extend(over(&scene, &Callout::new("S1 is cut off.", "It has no majority."), find(&scene, "node:0")));
        annotate(&mut scene, "S1 leads.", "node:0");
        for scene in [scene, stopped] {
            assert!(!scene.find(callout::ID).expect("it has room").area().overlaps(scene.shapes[0].area()));
        }
    }

    #[test]
    fn a_ring_at_the_edge_is_whole() {
        for x in [20.0, 27.0, 50.0] {
            let mut scene = Scene::new(100.0, 100.0, "");
            scene.push(Shape::circle(Point::new(x, 50.0), 20.0).named("node:0", ""));
            ring(&mut scene, "node:0", Role::Ink);
            let halo = scene.shapes[1].area();
            assert!(halo.left >= 1.25 && halo.width > 44.0, "{halo:?}");
        }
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
