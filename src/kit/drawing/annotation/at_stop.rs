//! Adds a whole callout to a finished picture, where playback stops: in a walkthrough, and at a playground's decisive event.

use super::{Obstacles, avoid_lines, find, has_id_or_kind, obstacles};
use crate::callout::{self, Callout};
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::layout::ViewOptions;
use crate::scene::{Anchor, Form, Role, Scene, Shape};
use crate::sheet::{Sheet, rounded};

/// The font sizes and the widths of the text beside a subject, best first.
const FORMS: [(f64, f64); 5] = [(16.0, 300.0), (16.0, 230.0), (15.0, 420.0), (14.0, 250.0), (14.0, 180.0)];
/// The same for a callout that lies over a small picture.
const SMALL_FORMS: [(f64, f64); 5] = [(14.0, 310.0), (13.0, 250.0), (13.0, 190.0), (13.0, 140.0), (13.0, 105.0)];
/// The width below which a stage is small, pixels.
const SMALL_WIDTH: f64 = 900.0;
/// The space between the text and the bubble's outline, pixels.
const PADDING: f64 = 10.0;
/// The factor by which a line in a wide font may exceed its estimated width.
const SLACK: f64 = 1.02;
/// The width from which a line is a band that must stay visible, pixels.
const BAND_STROKE: f64 = 6.0;
/// The space around the bubble, pixels.
const MARGIN: f64 = 4.0;
/// The distance between the places that are tried, and the least distance from the subject, pixels.
const GRID: f64 = 14.0;
/// The longest tail, pixels. A subject that is farther away gets a dotted line.
const TAIL_MAX: f64 = 70.0;
/// The distance between that line's dots, pixels.
const DOT_GAP: f64 = 6.0;
/// The distances, in pixels, that are as bad as the next form, as a covered point of a line, and as a blocked pointer.
const FORM_COST: f64 = 20.0;
const LINE_COST: f64 = 25.0;
const BLOCKED_COST: f64 = 90.0;
/// The same for a hidden square pixel of a major and of a minor obstacle.
const MAJOR_COST: f64 = 0.5;
const MINOR_COST: f64 = 0.2;

/// The shapes of a callout that stays only for a moment, so that the picture does not make room for it. It hides as little as it can,
/// and never a node. If need be it loses its reason, and then its place.
pub fn over(scene: &Scene, callout: &Callout, subject: Option<Area>) -> Vec<Shape> {
    let near = subject.unwrap_or(Area::around(Point::new(scene.width / 2.0, 0.0), 0.0, 0.0));
    let mut sheet = sheet_over(scene, near);
    // Idle links may be covered, or else the inside of a ring would never be used.
    sheet.room.avoided.clear();
    for shape in scene.shapes.iter().filter(|shape| shape.stroke.as_ref().is_none_or(|stroke| stroke.role != Role::Line)) {
        avoid_lines(shape, &mut sheet.room.avoided);
    }
    let Obstacles { major, minor } = obstacles(scene, near);
    let mut nodes = Vec::from_iter(scene.shapes.iter().filter(|shape| has_id_or_kind(shape, "node:")).map(Shape::area));
    // A lane is no body, and has room for a callout.
    nodes.retain(|node| node.width < scene.width / 2.0);
    let hiding_cost = |area: Area| {
        if nodes.iter().any(|node| node.overlaps(area)) {
            return f64::INFINITY;
        }
        MAJOR_COST * hidden_by(area, &major) + MINOR_COST * hidden_by(area, &minor)
    };
    let forms = if scene.width < SMALL_WIDTH { &SMALL_FORMS[..] } else { &FORMS };
    let brief = Callout { reason: String::new(), ..callout.clone() };
    let place = |text: &Callout| best_place(scene, &sheet, text, forms, near, &hiding_cost);
    match place(callout).or_else(|| place(&brief)) {
        Some((area, label)) => paint(sheet, callout, &label, area, subject),
        None => Vec::new(),
    }
}

/// The square pixels of these obstacles that an area covers.
fn hidden_by(area: Area, obstacles: &[Area]) -> f64 {
    let mut hidden = 0.0;
    for obstacle in obstacles.iter().filter(|obstacle| obstacle.overlaps(area)) {
        let width = area.right().min(obstacle.right()) - area.left.max(obstacle.left);
        let height = area.bottom().min(obstacle.bottom()) - area.top.max(obstacle.top);
        hidden += width * height;
    }
    hidden
}

/// The area and the form of the bubble that cost least.
fn best_place(
    scene: &Scene,
    sheet: &Sheet,
    callout: &Callout,
    forms: &[(f64, f64)],
    subject: Area,
    hiding_cost: &dyn Fn(Area) -> f64,
) -> Option<(Area, Label)> {
    let mut best = None;
    let mut least_cost = f64::INFINITY;
    for (rank, &(size, width)) in forms.iter().enumerate() {
        let label = callout.label(size, width);
        let bubble = bubble_of(&label);
        for top in grid(scene.height - bubble.height) {
            for left in grid(scene.width - bubble.width) {
                let area = Area { left, top, ..bubble };
                let mut cost = rank as f64 * FORM_COST + area.nearest(subject.middle()).distance(subject.middle());
                if cost >= least_cost || area.overlaps(subject.inset(-GRID)) {
                    continue;
                }
                cost += hiding_cost(area.inset(-MARGIN));
                if cost >= least_cost {
                    continue;
                }
                cost += sheet.room.covered(area) as f64 * LINE_COST;
                if sheet.room.blocks(callout::ends(area, subject)) {
                    cost += BLOCKED_COST;
                }
                if cost < least_cost {
                    least_cost = cost;
                    best = Some((area, label.clone()));
                }
            }
        }
    }
    best
}

/// The height of the band that a callout needs on a stage of this width.
pub fn band_height(callout: &Callout, width: f64) -> f64 {
    bubble_of(&band_label(callout, width)).height + 2.0 * MARGIN
}

/// Adds the callout in the lowest `band` pixels of the picture, which are empty.
pub fn add_in_band(scene: &mut Scene, callout: &Callout, band: f64) {
    let label = band_label(callout, scene.width);
    let top = scene.height - band + MARGIN;
    let area = Area { left: MARGIN, top, width: scene.width - 2.0 * MARGIN, ..bubble_of(&label) };
    let sheet = Sheet::new(&ViewOptions::sized(scene.width, scene.height));
    scene.shapes.extend(paint(sheet, callout, &label, area, None));
}

/// The subject with the texts on its edge, such as a node's badge, which the pointer must not cross.
pub fn subject_area(scene: &Scene, subject: &str) -> Option<Area> {
    Some(with_badges(scene, find(scene, subject)?))
}

pub(super) fn with_badges(scene: &Scene, body: Area) -> Area {
    let texts = scene.shapes.iter().filter(|shape| matches!(shape.form, Form::Text(_))).map(Shape::area);
    texts.filter(|text| text.overlaps(body) && text.width < 2.0 * body.width).fold(body, Area::union)
}

fn band_label(callout: &Callout, width: f64) -> Label {
    let size = if width < SMALL_WIDTH { 14.0 } else { 16.0 };
    callout.label(size, (width - 2.0 * (MARGIN + PADDING)).max(size) / SLACK)
}

fn bubble_of(label: &Label) -> Area {
    Area { left: 0.0, top: 0.0, width: label.width() * SLACK + 2.0 * PADDING, height: label.height() + 1.5 * PADDING }
}

/// The coordinates that are tried, up to `end`.
fn grid(end: f64) -> impl Iterator<Item = f64> {
    (0..u16::MAX).map(|n| MARGIN + GRID * f64::from(n)).take_while(move |at| *at < end)
}

/// An empty sheet on which everything that the picture shows is reserved.
fn sheet_over(scene: &Scene, subject: Area) -> Sheet {
    let mut sheet = Sheet::new(&ViewOptions::sized(scene.width, scene.height));
    let Obstacles { major, minor } = obstacles(scene, subject);
    for area in major.into_iter().chain(minor) {
        sheet.reserve(area);
    }
    for shape in &scene.shapes {
        avoid_lines(shape, &mut sheet.room.avoided);
        if shape.stroke.as_ref().is_some_and(|stroke| stroke.width >= BAND_STROKE) {
            sheet.reserve(shape.area());
        }
    }
    sheet
}

fn paint(mut sheet: Sheet, callout: &Callout, label: &Label, area: Area, subject: Option<Area>) -> Vec<Shape> {
    sheet.push(rounded(area, 8.0).filled(Role::Paper).outlined(callout.role(), 1.5));
    if let Some(subject) = subject {
        point_at(&mut sheet, area, subject, callout.role());
    }
    sheet.write(label, Point::new(area.left + PADDING, area.middle().y), Anchor::Start);
    sheet.describe(area, || callout::ID.to_owned(), || callout.text());
    sheet.finish(String::new()).shapes
}

/// Draws a tail or else a dotted line, which passes behind whatever is in its way and ends in a shade on the subject.
fn point_at(sheet: &mut Sheet, area: Area, subject: Area, role: Role) {
    let (root, tip) = callout::ends(area, subject);
    let length = root.distance(tip);
    if length <= TAIL_MAX && !sheet.room.blocks((root, tip)) {
        return callout::draw_tail(sheet, area, subject, role);
    }
    let mut dots = Vec::new();
    for n in 1..(length / DOT_GAP) as u16 {
        let dot = root.along(root.direction(tip), DOT_GAP * f64::from(n));
        if sheet.is_free(Area::around(dot, 1.0, 1.0)) {
            dots.push(dot);
        }
    }
    sheet.push(Shape::dots(dots, 1.3).filled(Role::Ink));
    sheet.push(Shape::circle(tip, 3.0).filled(Role::Ink));
    sheet.push(rounded(subject.inset(-MARGIN), 12.0).filled(Role::Ink).faded(0.1));
}
