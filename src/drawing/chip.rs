//! Rounded boxes, and chips: boxes with a word or a value.

use super::geometry::{Area, Point};
use super::label::Label;
use super::scene::{Anchor, Dash, Role, Text};
use super::sheet::{Sheet, rounded};

/// The least height of a box with a text in it.
pub(crate) const LETTERED: f64 = 14.0;

/// The look of a box.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Fill {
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
    pub(crate) fn ink(self) -> Role {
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
pub(crate) struct Chip {
    pub(crate) text: String,
    pub(crate) fill: Fill,
    pub(crate) height: f64,
}

impl Chip {
    pub(crate) fn new(text: impl Into<String>, fill: Fill, height: f64) -> Chip {
        Chip { text: text.into(), fill, height }
    }

    pub(crate) fn width(&self) -> f64 {
        (lettering(&self.text, self.fill, self.height).width() + 10.0).max(self.height).ceil()
    }

    /// The area that the chip covers when it is vertically centered on `at`.
    pub(crate) fn area(&self, at: Point, anchor: Anchor) -> Area {
        anchor.area(at, self.width(), self.height)
    }

    /// Draws the chip whether or not the place is free, and returns its area.
    pub(crate) fn draw(&self, sheet: &mut Sheet, at: Point, anchor: Anchor) -> Area {
        let area = self.area(at, anchor);
        sheet.span(area, self.fill, &[&self.text]);
        area
    }

    /// Draws the chip at the first free place. Returns its area, or `None` if it was left out.
    pub(crate) fn place(&self, sheet: &mut Sheet, places: &[(Point, Anchor)]) -> Option<Area> {
        let &(at, anchor) = places.iter().find(|(at, anchor)| sheet.is_free(self.area(*at, *anchor)))?;
        Some(self.draw(sheet, at, anchor))
    }
}

fn lettering(text: &str, fill: Fill, height: f64) -> Label {
    Label::new(text, (height * 0.55).floor().clamp(Text::LEAST, 16.0), fill.ink()).bold()
}

impl Sheet {
    /// Draws a box and keeps labels off it. The first of `texts` that fits is written inside; returns whether one did.
    pub(crate) fn span(&mut self, area: Area, fill: Fill, texts: &[&str]) -> bool {
        self.panel(area, fill);
        self.reserve(area);
        let label = Label::first_within(texts.iter().map(|text| lettering(text, fill, area.height)), area.width - 4.0);
        let fits = area.height >= LETTERED && label.width() > 0.0;
        if fits {
            self.write(&label, area.middle(), Anchor::Middle);
        }
        fits
    }

    /// Draws a box without a text. Labels may stand on it.
    pub(crate) fn panel(&mut self, area: Area, fill: Fill) {
        let rect = || rounded(area, (area.width.min(area.height) / 4.0).min(6.0));
        match fill {
            Fill::Solid(role) => self.push(rect().filled(role)),
            Fill::Tinted(role) => {
                self.push(rect().filled(Role::Paper));
                self.push(rect().filled(role).faded(0.1));
                self.push(rect().outlined(role, 1.5));
            }
            Fill::Hollow(role) => {
                self.push(rect().filled(Role::Paper).outlined(role, if role == Role::Line { 1.0 } else { 1.5 }))
            }
            Fill::Hatched => {
                self.push(rect().filled(Role::Raised));
                self.hatch(area);
                self.push(rect().outlined(Role::Ink, 1.5));
            }
            Fill::Dashed(role) => self.push(rect().filled(Role::Paper).stroked(role, 1.5, Dash::Dashed)),
        }
    }
}
