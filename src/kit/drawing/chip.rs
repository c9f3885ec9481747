//! Rounded boxes, and chips: boxes with a word or a value.

use super::geometry::{Area, Point};
use super::label::Label;
use super::scene::{Anchor, Dash, Role, Text};
use super::sheet::{Sheet, rounded};

/// The least height of a box with a text in it.
pub const LETTERED: f64 = 14.0;
/// The room left and right of a text together.
const MARGINS: f64 = 10.0;

/// The look of a box.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fill {
    /// A fact, such as a granted lease or a stored value.
    Solid(Role),
    /// A belief or a wait.
    Tinted(Role),
    /// A plain outline.
    Hollow(Role),
    /// A fault or a delay, such as a pause or a backoff.
    Hatched,
    /// Something that is missing or has not happened yet.
    Dashed(Role),
}

impl Fill {
    /// The color of a text on the box.
    pub fn ink(self) -> Role {
        match self {
            Fill::Solid(Role::Paper | Role::Raised) | Fill::Hollow(Role::Line) | Fill::Hatched => Role::Ink,
            Fill::Solid(Role::Ink) => Role::Paper,
            Fill::Solid(_) => Role::OnEpoch,
            Fill::Dashed(Role::Line) => Role::Muted,
            Fill::Tinted(role) | Fill::Hollow(role) | Fill::Dashed(role) => role,
        }
    }
}

/// A box that is as wide as its text.
#[derive(Clone, Debug)]
pub struct Chip {
    pub text: String,
    pub(crate) fill: Fill,
    pub height: f64,
}

impl Chip {
    pub fn new(text: impl Into<String>, fill: Fill, height: f64) -> Chip {
        Chip { text: text.into(), fill, height }
    }

    /// The chip for the first of several wordings that fits a width.
    pub fn fitting(texts: impl IntoIterator<Item = String>, fill: Fill, width: f64, height: f64) -> Option<Chip> {
        texts.into_iter().map(|text| Chip::new(text, fill, height)).find(|chip| chip.width() <= width)
    }

    pub fn width(&self) -> f64 {
        (lettering(&self.text, self.fill, f64::MAX, self.height).width() + MARGINS).max(self.height).ceil()
    }

    /// The area that the chip covers when it is vertically centered on `at`.
    pub fn area(&self, at: Point, anchor: Anchor) -> Area {
        anchor.area(at, self.width(), self.height)
    }

    /// Draws the chip whether or not the place is free, and returns its area.
    pub fn draw(&self, sheet: &mut Sheet, at: Point, anchor: Anchor) -> Area {
        let area = self.area(at, anchor);
        sheet.span(area, self.fill, &[&self.text]);
        area
    }

    /// Draws the chip at the first free place. Returns its area, or `None` if it was left out.
    pub fn place(&self, sheet: &mut Sheet, places: &[(Point, Anchor)]) -> Option<Area> {
        let &(at, anchor) = places.iter().find(|(at, anchor)| sheet.is_free(self.area(*at, *anchor)))?;
        Some(self.draw(sheet, at, anchor))
    }
}

/// The text for a box of this size. Its font shrinks before the margins do.
fn lettering(text: &str, fill: Fill, width: f64, height: f64) -> Label {
    let widest = (width - MARGINS) / Text::width_of(text, Text::BOLD);
    Label::new(text, (height * 0.55).min(widest).floor().clamp(Text::LEAST, 16.0), fill.ink()).bold()
}

impl Sheet {
    /// Draws a box and keeps labels off it. The first of `texts` that fits is written inside; returns whether one did.
    pub fn span(&mut self, area: Area, fill: Fill, texts: &[&str]) -> bool {
        self.panel(area, fill);
        self.reserve(area);
        let width = area.width - (area.width / 10.0).min(4.0);
        let label = Label::first_within(texts.iter().map(|text| lettering(text, fill, area.width, area.height)), width);
        let fits = area.height >= LETTERED && label.width() > 0.0;
        if fits {
            self.write(&label, area.middle(), Anchor::Middle);
        }
        fits
    }

    /// Outlines a group of shapes without covering any, and keeps labels off it. A red border shows a violation.
    pub fn border(&mut self, area: Area, is_violated: bool) {
        let rect = rounded(area, 8.0);
        self.push(if is_violated { rect.outlined(Role::Violated, 2.0) } else { rect.outlined(Role::Line, 1.0).faded(0.6) });
        self.reserve(area);
    }

    /// Draws a box without a text. Labels may stand on it.
    pub fn panel(&mut self, area: Area, fill: Fill) {
        let rect = || rounded(area, (area.width.min(area.height) / 4.0).min(6.0));
        let line = (area.width.min(area.height) / 4.0).clamp(0.5, 1.5);
        match fill {
            Fill::Solid(role) => self.push(rect().filled(role)),
            Fill::Tinted(role) => {
                self.push(rect().filled(Role::Paper));
                self.push(rect().filled(role).faded(0.1));
                self.push(rect().outlined(role, line * 1.5));
            }
            Fill::Hollow(role) => {
                self.push(rect().filled(Role::Paper).outlined(role, if role == Role::Line { line / 1.5 } else { line }))
            }
            Fill::Hatched => {
                self.push(rect().filled(Role::Raised));
                self.hatch(area);
                self.push(rect().outlined(Role::Ink, 1.5));
            }
            Fill::Dashed(role) => self.push(rect().filled(Role::Paper).stroked(
                role,
                if role == Role::Line { line / 1.5 } else { line },
                Dash::Dashed,
            )),
        }
    }
}
