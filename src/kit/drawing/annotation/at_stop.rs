//! Adds a whole callout to a finished picture, where playback stops: in a walkthrough, and at a playground's decisive event.

use super::{Obstacles, avoid_lines, cracks, find, has_id_or_kind, obstacles};
use crate::callout::{self, Callout};
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::layout::ViewOptions;
use crate::scene::{Anchor, Form, Role, Scene, Shape};
use crate::sheet::{Sheet, rounded};

/// The font sizes and the widths of the text beside a subject, best first.
const FORMS: [(f64, f64); 8] =
    [(16.0, 300.0), (16.0, 230.0), (15.0, 420.0), (14.0, 250.0), (14.0, 180.0), (14.0, 620.0), (13.0, 320.0), (13.0, 130.0)];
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
/// The same for a text of which any part is hidden. Almost any place without texts is better.
const TEXT_COST: f64 = 10_000.0;

/// The shapes of a callout that stays only for a moment, so that the picture does not make room for it. It hides as little as it can,
/// and never a node, a rift, a text that it quotes, or a bold one such as a client's answer. If need be it loses its reason, and then its place.
pub fn over(scene: &Scene, callout: &Callout, subject: Option<Area>) -> Vec<Shape> {
    let near = subject.unwrap_or(Area::around(Point::new(scene.width / 2.0, 0.0), 0.0, 0.0));
    let search = Search::new(scene, callout, near);
    let brief = Callout { reason: String::new(), ..callout.clone() };
    match search.best_place(callout).or_else(|| search.best_place(&brief)) {
        Some((area, label)) => paint(search.sheet, callout, &label, area, subject),
        None => Vec::new(),
    }
}

/// The search for a callout's place in a finished picture.
struct Search<'a> {
    scene: &'a Scene,
    subject: Area,
    /// An empty sheet on which everything that the picture shows is reserved.
    sheet: Sheet,
    obstacles: Obstacles,
    /// The areas that the callout never covers.
    barred: Vec<Area>,
    texts: Vec<Area>,
}

impl<'a> Search<'a> {
    fn new(scene: &'a Scene, callout: &Callout, subject: Area) -> Search<'a> {
        let obstacles = obstacles(scene, subject);
        let mut barred = cracks(scene);
        let mut sheet = Sheet::new(&ViewOptions::sized(scene.width, scene.height));
        for area in barred.iter().chain(&obstacles.major).chain(&obstacles.minor) {
            sheet.reserve(*area);
        }
        let told = callout.text();
        let mut texts = Vec::new();
        for shape in &scene.shapes {
            let area = shape.area();
            // A lane is no body, and has room for a callout.
            let is_body = has_id_or_kind(shape, "node:") && area.width < scene.width / 2.0;
            if is_body || is_quoted(shape, &told) {
                barred.push(area);
            } else if let Form::Text(text) = &shape.form {
                // A callout may come as close to a bold text as to any other.
                if text.bold { barred.push(area.inset(MARGIN)) } else { texts.push(area) }
            }
            // Idle links may be covered, or else the inside of a ring would never be used.
            if shape.stroke.is_none_or(|stroke| stroke.role != Role::Line) {
                avoid_lines(shape, &mut sheet.room.avoided);
            }
            if shape.stroke.is_some_and(|stroke| stroke.width >= BAND_STROKE) {
                sheet.reserve(area);
            }
        }
        Search { scene, subject, sheet, obstacles, barred, texts }
    }

    /// The area and the form of the bubble that cost least.
    fn best_place(&self, callout: &Callout) -> Option<(Area, Label)> {
        let forms = if self.scene.width < SMALL_WIDTH { &SMALL_FORMS[..] } else { &FORMS };
        let mut best = None;
        let mut least_cost = f64::INFINITY;
        for (rank, &(size, width)) in forms.iter().enumerate() {
            let label = callout.label(size, width);
            let bubble = bubble_of(&label);
            let form_cost = rank as f64 * FORM_COST;
            for top in grid(self.scene.height - bubble.height) {
                for left in grid(self.scene.width - bubble.width) {
                    let area = Area { left, top, ..bubble };
                    if let Some(cost) = self.cost_below(least_cost - form_cost, area) {
                        least_cost = form_cost + cost;
                        best = Some((area, label.clone()));
                    }
                }
            }
        }
        best
    }

    /// The cost of a bubble in this area, in pixels of distance; `None` if it reaches the limit. The cheap tests come first.
    fn cost_below(&self, limit: f64, area: Area) -> Option<f64> {
        let padded = area.inset(-MARGIN);
        let mut cost = area.nearest(self.subject.middle()).distance(self.subject.middle());
        if cost >= limit || area.overlaps(self.subject.inset(-GRID)) || self.barred.iter().any(|it| it.overlaps(padded)) {
            return None;
        }
        cost += TEXT_COST * self.texts.iter().filter(|text| text.overlaps(area)).count() as f64;
        cost += MAJOR_COST * hidden_by(padded, &self.obstacles.major) + MINOR_COST * hidden_by(padded, &self.obstacles.minor);
        if cost >= limit {
            return None;
        }
        cost += self.sheet.room.covered(area) as f64 * LINE_COST;
        if self.sheet.room.blocks(callout::ends(area, self.subject)) {
            cost += BLOCKED_COST;
        }
        (cost < limit).then_some(cost)
    }
}

/// Whether a shape is a name or a value that a callout's text has too. A single character is in any text.
fn is_quoted(shape: &Shape, told: &str) -> bool {
    matches!(&shape.form, Form::Text(text) if text.content.len() > 1 && told.contains(&text.content))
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

/// The coordinates that are tried, up to `end`. The last one is at the edge, where a picture often has its only free strip.
fn grid(end: f64) -> impl Iterator<Item = f64> {
    let last = end - MARGIN;
    let steps = (0..u16::MAX).map(|n| MARGIN + GRID * f64::from(n)).take_while(move |at| *at < last);
    steps.chain((last > 0.0).then_some(last))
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
