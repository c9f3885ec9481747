//! Chooses the few texts that a thumbnail keeps, and enlarges them to a legible size.

use super::fit::Fit;
use super::{LEGIBLE, box_around, is_box, is_lane, is_wording, text_of};
use crate::geometry::{Area, Point};
use crate::layout::CHIP;
use crate::scene::{Form, Role, Shape, Text};
use netsplit_base::sorted;

/// The font size from which a view's text is prominent.
const PROMINENT: f64 = 17.0;
/// The greatest number of characters in a label that is not prominent.
const SHORT: usize = 12;
/// The number of characters in all labels, beyond which only prominent ones are added.
const LETTERS: usize = 36;

/// A text with the shapes that only serve it.
pub(super) struct Label {
    shape: Shape,
    /// The text as the view drew it.
    pub(super) text: Text,
    /// The pill behind it and the line that strikes it through.
    trim: Vec<Shape>,
}

impl Label {
    fn area(&self) -> Area {
        self.trim.iter().filter(|shape| is_box(shape)).map(Shape::area).fold(self.shape.area(), Area::union)
    }

    fn map(self, change: impl Fn(Shape) -> Shape) -> Label {
        Label { trim: self.trim.into_iter().map(&change).collect(), shape: change(self.shape), ..self }
    }

    /// Its share of all labels' characters. Short names of nodes cost nothing.
    fn letters(&self) -> usize {
        Some(self.text.content.chars().count()).filter(|count| *count > 2).unwrap_or(0)
    }
}

/// Removes all texts from the shapes, with their trim. Returns the texts that may become labels, most important first.
pub(super) fn take(shapes: &mut Vec<Shape>) -> Vec<Label> {
    let texts: Vec<Shape> = shapes.extract_if(.., |shape| text_of(shape).is_some()).collect();
    let mut labels = Vec::new();
    for shape in &texts {
        let Some(text) = text_of(shape) else { continue };
        let trim = shapes.extract_if(.., |other| is_trim(other, shape.area(), text)).collect();
        labels.push(Label { shape: shape.clone(), text: text.clone(), trim });
    }
    for note in notes(shapes, &labels) {
        shapes.retain(|shape| !note.contains(shape.area()));
        labels.retain(|label| !note.contains(label.shape.area()));
    }
    labels.retain(is_worth_keeping);
    sorted::sort_by_key(&mut labels, |label| {
        (-label.text.size as i64, !label.shape.fill.is_some_and(is_hue), label.text.at.x as i64)
    });
    labels
}

/// Whether a color stands for something in the run, unlike the grays.
fn is_hue(role: Role) -> bool {
    matches!(role, Role::Epoch(_) | Role::OnEpoch | Role::Violated)
}

/// Whether a shape is a text's pill, or strikes it through.
fn is_trim(shape: &Shape, words: Area, text: &Text) -> bool {
    let area = shape.area();
    match shape.form {
        Form::Line { .. } => area.height == 0.0 && area.top < text.at.y && words.inset(-4.0).contains(area),
        Form::Rect { radius, .. } => {
            let is_pill = radius >= area.height / 2.0 - 1.0 && area.height <= 26.0;
            is_pill && area.contains(words.inset(3.0)) && area.width <= words.width + 30.0
        }
        _ => false,
    }
}

/// Whether a box lies on a lane or at the end of an arrow.
fn is_wired(shapes: &[Shape], area: Area) -> bool {
    shapes.iter().any(|shape| match &shape.form {
        Form::Polygon { points } => points.len() == 3 && area.inset(-3.0).overlaps(shape.area()),
        _ => is_lane(shape) && (shape.area().top - area.middle().y).abs() < 1.0,
    })
}

/// The colorless boxes that stand alone and hold a text.
pub(super) fn cards(shapes: &[Shape]) -> Vec<Shape> {
    let is_card = |shape: &&Shape| {
        let area = shape.area();
        let has_hue = shape.fill.is_some_and(is_hue) || shape.stroke.is_some_and(|stroke| is_hue(stroke.role));
        let has_text = shapes.iter().any(|other| text_of(other).is_some() && area.contains(other.area()));
        !has_hue && has_text && area.height > 34.0 && !is_wired(shapes, area) && box_around(shapes, area.inset(-4.0)).is_none()
    };
    shapes.iter().filter(|shape| matches!(shape.form, Form::Rect { .. })).filter(is_card).cloned().collect()
}

/// The boxes that mean nothing without their small text: chips, and colorless callouts on no lane and at the end of no arrow.
fn notes(shapes: &[Shape], labels: &[Label]) -> Vec<Area> {
    let is_note = |shape: &&Shape| {
        let area = shape.area();
        let is_plain = matches!(shape.fill, None | Some(Role::Paper | Role::Raised))
            && shape.stroke.is_some_and(|stroke| !is_hue(stroke.role));
        let texts = || labels.iter().filter(|label| area.contains(label.shape.area().inset(3.0))).map(|label| &label.text);
        let has_small_text = texts().next().is_some() && texts().all(|text| text.size < PROMINENT && !is_value(text));
        let has_color = || shapes.iter().any(|other| other.fill.is_some_and(is_hue) && area.contains(other.area()));
        let is_chip = shape.fill == Some(Role::Raised) && shape.stroke.is_some() && area.height.round() == CHIP;
        let is_callout = || {
            is_plain && has_small_text && area.height <= 48.0 && area.width <= 300.0 && !has_color() && !is_wired(shapes, area)
        };
        matches!(shape.form, Form::Rect { .. }) && (is_chip || is_callout())
    };
    shapes.iter().filter(is_note).map(|shape| shape.area().inset(-1.0)).collect()
}

/// Whether a text is a number that the view made larger than its remarks.
fn is_value(text: &Text) -> bool {
    text.size >= 14.0 && text.content.parse::<i64>().is_ok()
}

/// Whether a text is prominent, a value or a short bold name.
fn is_worth_keeping(Label { shape, text, trim }: &Label) -> bool {
    let is_short_name = text.content.chars().count() <= SHORT && text.content.starts_with(char::is_uppercase);
    let is_detail = shape.fill == Some(Role::Muted) || trim.iter().any(|pill| is_box(pill) && pill.fill == Some(Role::Paper));
    !text.content.contains('…') && (text.size >= PROMINENT || is_value(text) || text.bold && is_short_name && !is_detail)
}

/// Drops the labels beside the shapes, such as an axis's, except for titles above them. Returns the area of shapes and titles.
pub(super) fn crop(labels: &mut Vec<Label>, shapes: Area) -> Area {
    let is_title =
        |label: &Label| label.text.size >= PROMINENT && is_wording(&label.text) && label.area().middle().y < shapes.top;
    labels.retain(|label| is_title(label) || shapes.contains(label.area().inset(4.0)));
    labels.iter().filter(|label| is_title(label)).map(Label::area).fold(shapes, Area::union)
}

/// Draws the labels that have room among the fitted shapes. Names or numbers in a row are drawn all or not at all, so that no
/// vector loses an entry.
pub(super) fn place(mut labels: Vec<Label>, fit: Fit, shapes: &[Shape], frame: Area) -> Vec<Shape> {
    let mut placed: Vec<Label> = Vec::new();
    while !labels.is_empty() {
        let before = placed.len();
        let mut row = vec![labels.remove(0)];
        let Text { at, size, .. } = row[0].text;
        if size < PROMINENT || !is_wording(&row[0].text) {
            row.extend(labels.extract_if(.., |label| label.text.at.y == at.y && label.text.size == size));
        }
        for label in row {
            let label = enlarged(label, fit, shapes, frame)
                .filter(|label| placed.iter().all(|other| !other.area().overlaps(label.area())))
                .filter(|label| size >= PROMINENT || placed.iter().chain([label]).map(Label::letters).sum::<usize>() <= LETTERS);
            let Some(label) = label else {
                placed.truncate(before);
                break;
            };
            placed.push(label);
        }
    }
    let layers = |label: Label| {
        let (pills, lines): (Vec<Shape>, Vec<Shape>) = label.trim.into_iter().partition(is_box);
        pills.into_iter().chain([label.shape]).chain(lines)
    };
    placed.into_iter().flat_map(layers).collect()
}

/// A label at a legible size; `None` if it would leave its box or cover another one.
fn enlarged(label: Label, fit: Fit, shapes: &[Shape], frame: Area) -> Option<Label> {
    let label = label.map(|shape| fit.apply(shape));
    let small = label.area();
    // A label may reach beyond a panel, such as a side of a partition.
    let binds = |area: &Area| area.height < frame.height / 2.0;
    let holder = box_around(shapes, small.inset(-2.0)).filter(|area| binds(area) && !label.trim.iter().any(is_box));
    let room = holder.unwrap_or(frame);
    let anchor = Point::new(text_of(&label.shape)?.at.x, small.middle().y);
    let grow = Fit::about(anchor, (LEGIBLE / (label.text.size * fit.scale)).max(1.0));
    let label = label.map(|shape| grow.apply(shape));
    let large = label.area();
    let pull = room.inset(3.0).pull(large);
    // A small box has room for one label, in its middle.
    let right = if room.width < large.width + 6.0 { room.middle().x - large.middle().x } else { pull.x };
    let down = if room.height < 2.6 * large.height { room.middle().y - large.middle().y } else { pull.y };
    let label = label.map(|shape| shape.moved(right, down));
    let covers = |other: Area| binds(&other) && other.overlaps(label.area().inset(2.0)) && !other.overlaps(small);
    let is_free = !shapes.iter().any(|shape| is_box(shape) && shape.opacity > 0.5 && covers(shape.area()));
    (large.width <= room.width && large.height <= room.height + 1.0 && is_free).then_some(label)
}
