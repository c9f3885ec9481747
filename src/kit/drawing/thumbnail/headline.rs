//! The large line at the top of a thumbnail: a view's decisive figure or, if it has none, its most prominent statement.

use super::{LEGIBLE, MARGIN, box_around, is_wording, text_of};
use crate::geometry::{Area, Point};
use crate::scene::{Anchor, Role, Shape, Text};
use crate::text::wrap;

/// The font size from which a view's text is a decisive figure.
const FIGURE: f64 = 22.0;
/// The greatest height of the panel around a figure, in pixels.
const PANEL: f64 = 120.0;
/// The greatest number of characters in a statement.
const STATEMENT: usize = 34;

/// The words at the top of a thumbnail.
pub(super) struct Headline {
    pub(super) words: String,
    role: Role,
    /// The name of the quantity.
    name: Option<String>,
}

fn texts(shapes: &[Shape]) -> impl Iterator<Item = (&Shape, &Text)> {
    shapes.iter().filter_map(|shape| Some((shape, text_of(shape)?)))
}

/// Whether a text reads as a phrase, unlike `put x 1: done` or `Sequence number 1, view 0`.
fn is_prose(content: &str) -> bool {
    let words = content.split(' ').filter(|word| word.chars().filter(|c| c.is_alphabetic()).count() >= 3);
    let ends_in_figure = content.trim_end_matches(" ms").ends_with(char::is_numeric);
    content.split(' ').count() >= 3 && words.count() >= 2 && !content.contains([':', '=']) && !ends_in_figure
}

/// The first text, with the plain lines that continue it.
fn first_phrase<'a>(mut texts: impl Iterator<Item = &'a Text>) -> Option<String> {
    let first = texts.next()?;
    let rest = texts.take_while(|text| !first.bold && !text.bold && (text.at.x, text.size) == (first.at.x, first.size));
    Some(rest.fold(first.content.clone(), |phrase, text| format!("{phrase} {}", text.content)))
}

impl Headline {
    /// Finds the headline, and removes a figure from the shapes.
    pub(super) fn take(shapes: &mut Vec<Shape>) -> Option<Headline> {
        Headline::take_figure(shapes).or_else(|| Headline::statement(shapes))
    }

    /// Takes the largest figure with its whole panel. A number in ink or red comes before any other value.
    fn take_figure(shapes: &mut Vec<Shape>) -> Option<Headline> {
        let large = texts(shapes).filter(|(_, text)| text.size >= FIGURE && text.anchor == Anchor::Start);
        let is_number = |shape: &Shape, text: &Text| {
            matches!(shape.fill, Some(Role::Ink | Role::Violated)) && text.content.starts_with(char::is_numeric)
        };
        let (shape, figure) = large.min_by_key(|(shape, text)| (!is_number(shape, text), -text.size as i64))?;
        let area = shape.area();
        let panel = box_around(shapes, area).filter(|panel| panel.height <= PANEL);
        let panel = panel.or(figure.content.starts_with(char::is_numeric).then_some(area))?.inset(-2.0);
        let within = || texts(shapes).filter(|(other, _)| panel.contains(other.area())).map(|(_, text)| text);
        let lines = within().filter(|text| text.size == figure.size && text.at.x == figure.at.x);
        let is_beside = |text: &Text| text.anchor == Anchor::Start && text.at.x > area.middle().x;
        let names =
            within().filter(|text| text.size < figure.size && is_wording(text) && (is_beside(text) || is_number(shape, figure)));
        let headline = Headline {
            words: lines.map(|text| text.content.as_str()).collect::<Vec<_>>().join(" "),
            role: shape.fill.filter(|role| *role != Role::OnEpoch)?,
            name: first_phrase(names),
        };
        shapes.retain(|shape| !panel.contains(shape.area()));
        Some(headline)
    }

    /// A short statement: a bold red one, else the largest bold phrase, else the chip that names a violation.
    fn statement(shapes: &[Shape]) -> Option<Headline> {
        let is_red = |shape: &Shape| shape.fill == Some(Role::Violated);
        let (shape, text) = texts(shapes)
            .filter(|(shape, text)| (text.bold || is_red(shape)) && shape.opacity == 1.0 && is_wording(text))
            .filter(|(_, text)| text.content.contains(' ') && text.content.chars().count() <= STATEMENT)
            .filter(|(shape, text)| is_red(shape) || is_prose(&text.content))
            .max_by_key(|(shape, text)| (text.bold, is_red(shape), text.size as u64, text.content.len()))?;
        Some(Headline { words: text.content.clone(), role: if is_red(shape) { Role::Violated } else { Role::Ink }, name: None })
    }

    /// The font size in a strip of this width.
    pub(super) fn size(&self, width: f64) -> f64 {
        let largest: f64 = match self.words.chars().count() {
            ..=4 => 42.0,
            5..=8 => 34.0,
            _ => 26.0,
        };
        largest.min(width / self.width_at(1.0))
    }

    fn width_at(&self, size: f64) -> f64 {
        // Bold letters are wider than bold digits.
        Text::width_of(&self.words, size) * Text::BOLD * 1.04
    }

    /// Draws the words, and the name if it fits beside them on two lines.
    pub(super) fn draw(self, strip: Area) -> Vec<Shape> {
        let size = self.size(strip.width);
        let y = strip.middle().y - MARGIN / 2.0;
        let line = |x: f64, y: f64, words: &str, size: f64| Shape::text(Point::new(x, y), words, size).anchored(Anchor::Start);
        let mut shapes = vec![line(strip.left, y, &self.words, size).filled(self.role).bold()];
        let (_, beside) = strip.split_left(self.width_at(size) + MARGIN / 2.0);
        let name = self.name.map_or_else(Vec::new, |name| wrap(&name, LEGIBLE, beside.width, 2));
        if name.iter().all(|words| Text::width_of(words, LEGIBLE) <= beside.width) {
            let down = |n: usize| (n as f64 - (name.len() as f64 - 1.0) / 2.0) * (LEGIBLE + 2.0);
            let lines = name.iter().enumerate().map(|(n, words)| line(beside.left, y + down(n), words, LEGIBLE));
            shapes.extend(lines.map(|shape| shape.filled(Role::Muted)));
        }
        shapes
    }
}
