//! Label placement: a label goes where nothing else is, or is left out.

use super::geometry::{Area, Point};
use super::layout::ViewOptions;
use super::scene::{Anchor, Form, Role, Shape};
use super::sheet::{Sheet, rounded};
use super::text::phrases;

/// The layer of labels, above nodes and messages.
pub struct Labels {
    pub sheet: Sheet,
    stage: Area,
    /// The reserved areas that hold a text.
    written: Vec<Area>,
}

impl Labels {
    pub fn new(options: &ViewOptions) -> Labels {
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height }.inset(1.0);
        Labels { sheet: Sheet::new(options), stage, written: Vec::new() }
    }

    /// Keeps labels, arrows and messages off a text's area.
    pub fn protect(&mut self, area: Area) {
        self.sheet.reserve(Area { left: area.left - 4.0, width: area.width + 8.0, ..area });
        self.written.push(area);
    }

    /// Protects all texts so far, and puts later shapes above them.
    pub fn protect_texts(&mut self) {
        self.sheet.settle();
        let texts = self.sheet.scene().shapes.iter().filter(|shape| matches!(shape.form, Form::Text(_)));
        self.written.extend(texts.map(Shape::area));
    }

    /// Whether a label lies on this area.
    pub fn covers(&self, area: Area) -> bool {
        self.written.iter().any(|label| label.overlaps(area))
    }

    /// The parts of a line that pass no label, in order.
    pub fn clear_parts(&self, from: Point, to: Point) -> Vec<(Point, Point)> {
        const SAMPLES: u32 = 40;
        let mut parts: Vec<(Point, Point)> = Vec::new();
        let mut was_clear = false;
        for at in (0..=SAMPLES).map(|n| from.towards(to, f64::from(n) / f64::from(SAMPLES))) {
            let is_clear = !self.covers(Area::around(at, 4.0, 4.0));
            match parts.last_mut() {
                Some((_, end)) if is_clear && was_clear => *end = at,
                _ if is_clear => parts.push((at, at)),
                _ => {}
            }
            was_clear = is_clear;
        }
        parts
    }

    /// Puts shapes that belong together, if their place is free and inside `limits`.
    pub fn put_within(&mut self, limits: Area, shapes: Vec<Shape>) -> bool {
        let Some(area) = shapes.iter().map(Shape::area).reduce(Area::union) else { return false };
        let fits = limits.contains(area) && self.sheet.is_free(area);
        if fits {
            self.protect(area);
            self.sheet.scene().shapes.extend(shapes);
        }
        fits
    }

    /// Puts a text at the first free place. False if there is none.
    pub fn put(&mut self, places: &[(Point, Anchor)], text: &str) -> bool {
        let label = |at, anchor| Shape::text(at, text, 12.0).filled(Role::Muted).anchored(anchor).rimmed();
        places.iter().any(|&(at, anchor)| self.put_within(self.stage, vec![label(at, anchor)]))
    }

    /// Puts a text that the user points at. If no place is free, it covers the first one with an opaque plate.
    pub fn insist(&mut self, places: &[(Point, Anchor)], text: &str) {
        let Some(&(at, anchor)) = places.first().filter(|_| !self.put(places, text)) else { return };
        let text = Shape::text(at, text, 12.0).anchored(anchor);
        let shift = self.stage.pull(text.area().inset(-4.0));
        let text = text.moved(shift.x, shift.y);
        let plate = text.area().inset(-4.0);
        self.sheet.reserve(plate);
        self.sheet.scene().shapes.extend([rounded(plate, 4.0).filled(Role::Paper).outlined(Role::Line, 1.0), text]);
    }
}

/// Breaks a text between the phrases nearest its middle, or after its colon.
pub fn two_lines(text: &str) -> Option<[&str; 2]> {
    let phrases = phrases(text);
    let middle = || (1..phrases.len()).map(|n| phrases[..n].join(" ").len()).min_by_key(|at| at.abs_diff(text.len() / 2));
    let at = text.find(": ").map(|at| at + 1).or_else(middle)?;
    Some([text[..at].trim(), text[at..].trim()])
}

/// A halo has the color of the paper, so it would show on a tint.
pub fn remove_halos(shapes: &mut [Shape]) {
    for shape in shapes {
        if let Form::Text(text) = &mut shape.form {
            text.rim = false;
        }
    }
}
