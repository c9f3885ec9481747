//! A still: a picture that stands alone, on a slide or on paper.
//!
//! The view is laid out on a small stage in the shape of a slide's picture. The slide enlarges it, and so a label of 12 px comes to
//! about 14 pt.
//!
//! The views are the ordinary ones. They read `Attention::is_still` to omit their hints, and to write what only a color would
//! show.

use super::callout;
use super::geometry::{Area, Point};
use super::label::Label;
use super::palette::{Palette, Theme};
use super::scene::{Anchor, Role, Scene, Shape};
use super::sheet::rounded;
use super::svg::to_svg;
use serde::Serialize;

/// The width of a slide's picture, as a multiple of its height.
const ASPECT: f64 = 2.5;
/// The height of the stage, pixels. In a lower one, five servers lose the names of their roles.
const STAGE_HEIGHT: f64 = 310.0;
/// The height up to which the stage grows for many nodes, pixels.
const STAGE_HEIGHT_MAX: f64 = 560.0;
/// The part of its width that the stage keeps at least beside a column.
const WIDTH_KEPT: f64 = 0.75;
/// The height that each node or lane needs, pixels.
const ROW_HEIGHT: f64 = 34.0;
/// The least height of a card, pixels. It holds two lines, so that a longer reason does not move the view.
const CARD_HEIGHT: f64 = 38.0;
/// The space around the content and between its parts, pixels.
const GAP: f64 = 6.0;
/// The space beside a card's texts, pixels.
const PADDING: f64 = 12.0;
/// How much wider than measured a headline may be drawn. A viewer without Arial takes another font, such as DejaVu Sans.
const HEADLINE_SLACK: f64 = 1.08;
/// The font size of a caption, pixels.
const CAPTION_SIZE: f64 = 16.0;
/// The least width of a caption's lines, pixels.
const CAPTION_WIDTH_MIN: f64 = 520.0;

/// A picture for a slide or for paper: on white, with large text, and without instructions.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Still {
    /// A whole SVG document.
    pub svg: String,
    /// In logical pixels.
    pub width: f64,
    /// In logical pixels.
    pub height: f64,
    /// The text alternative.
    pub description: String,
}

/// A box above the view: what clients get, the answer to a question, or a failed check.
pub struct StatusCard {
    pub headline: String,
    /// May be empty.
    pub reason: String,
    pub is_red: bool,
}

/// The width and height of the stage for this many nodes or lanes, below these cards.
pub fn stage_size(rows: usize, cards: &[StatusCard]) -> (f64, f64) {
    let height = (rows as f64 * ROW_HEIGHT).clamp(STAGE_HEIGHT, STAGE_HEIGHT_MAX);
    (((height + height_above(cards)) * ASPECT).round(), height)
}

/// The stage that leaves room for a column of this width and height. It keeps most of its width, and grows as high as the column.
pub fn stage_size_beside(column: (f64, f64), stage: (f64, f64), cards: &[StatusCard]) -> (f64, f64) {
    let above = height_above(cards);
    let height = stage.1.max(column.1 - above);
    let width = ((height + above) * ASPECT - column.0).max(stage.0 * WIDTH_KEPT);
    (width.round(), height)
}

/// A single picture, cropped to its content. The caption may be empty.
pub fn cropped(view: Scene, cards: &[StatusCard], caption: &str) -> Scene {
    let mut scene = without_targets(view);
    let content = content_area(&scene);
    let least_width = match (cards, caption) {
        ([], "") => 0.0,
        ([], _) => CAPTION_WIDTH_MIN,
        _ => scene.width,
    };
    let width = content.width.max(least_width);
    let left = (content.middle().x - width / 2.0).min(scene.width - width).max(0.0);
    crop(&mut scene, Area { left, width, ..content });
    add_cards(&mut scene, cards);
    add_caption(&mut scene, caption);
    scene
}

/// One picture of a series. It keeps its whole stage, so that nothing moves from one slide to the next.
pub fn in_series(view: Scene, cards: &[StatusCard]) -> Scene {
    let mut scene = without_targets(view);
    add_cards(&mut scene, cards);
    scene
}

impl Still {
    /// Paints a picture from [`cropped`] or [`in_series`] on white.
    pub fn of(scene: Scene) -> Still {
        let palette = Palette { paper: "#FFFFFF", ..*Theme::Light.palette() };
        Still { svg: to_svg(&scene, &palette), width: scene.width, height: scene.height, description: scene.label }
    }
}

fn height_above(cards: &[StatusCard]) -> f64 {
    if cards.is_empty() { 0.0 } else { CARD_HEIGHT + GAP }
}

fn stage_of(scene: &Scene) -> Area {
    Area { left: 0.0, top: 0.0, width: scene.width, height: scene.height }
}

/// Keeps only the visible shapes, without their ids and labels. A callout's text moves to the description.
fn without_targets(view: Scene) -> Scene {
    let stage = stage_of(&view);
    let mut scene = Scene::new(view.width, view.height, view.label);
    for shape in view.shapes {
        if matches!(shape.id.as_deref(), Some(callout::ID | callout::BRIEF_ID)) {
            describe(&mut scene, shape.label.as_deref().unwrap_or_default());
        }
        let is_painted = shape.fill.is_some() || shape.stroke.is_some();
        if is_painted && shape.opacity > 0.0 && stage.overlaps(shape.area().inset(-1.0)) {
            scene.push(Shape { id: None, label: None, ..shape });
        }
    }
    scene
}

/// Adds a sentence to the description, unless that has it already.
pub fn describe(scene: &mut Scene, sentence: &str) {
    if scene.label.contains(sentence) {
        return;
    }
    let before = scene.label.trim_end();
    let stop = if before.is_empty() || before.ends_with(['.', '?', '!']) { "" } else { "." };
    scene.label = format!("{before}{stop} {sentence}").trim().to_owned();
}

/// The part of the stage that has shapes, with a margin.
fn content_area(scene: &Scene) -> Area {
    let stage = stage_of(scene);
    let inked = scene.shapes.iter().filter(|shape| shape.stroke.is_some() || shape.fill != Some(Role::Paper));
    let content = inked.map(Shape::area).reduce(Area::union).unwrap_or(stage).inset(-GAP);
    let from = stage.nearest(content.corner());
    let to = stage.nearest(Point::new(content.right(), content.bottom()));
    Area { left: from.x, top: from.y, width: to.x - from.x, height: to.y - from.y }
}

fn crop(scene: &mut Scene, area: Area) {
    for shape in std::mem::take(&mut scene.shapes) {
        scene.push(shape.moved(-area.left.round(), -area.top.round()));
    }
    scene.width = area.width.ceil();
    scene.height = area.height.ceil();
}

/// Covers whatever a map or a zoomed view has drawn beyond its stage.
fn clear_band(scene: &mut Scene, top: f64, height: f64) {
    scene.push(Shape::rect(Point::new(0.0, top), scene.width, height, 0.0).filled(Role::Paper));
}

/// Puts the cards in a row above the picture.
fn add_cards(scene: &mut Scene, cards: &[StatusCard]) {
    if cards.is_empty() {
        return;
    }
    let all_shares: f64 = cards.iter().map(StatusCard::share).sum();
    let unit = (scene.width + GAP) / all_shares;
    let mut height = CARD_HEIGHT;
    for card in cards {
        for label in card.labels(card.share() * unit - GAP) {
            height = height.max(label.height().ceil() + 2.0);
        }
    }
    scene.lower(height + GAP);
    clear_band(scene, 0.0, height + GAP);
    let mut left = 0.0;
    for card in cards {
        let area = Area { left, top: 0.0, width: card.share() * unit - GAP, height };
        card.draw(scene, area);
        left = area.right() + GAP;
    }
}

fn add_caption(scene: &mut Scene, caption: &str) {
    if caption.is_empty() {
        return;
    }
    let label = balanced(caption, scene.width - 2.0 * GAP);
    let top = scene.height;
    let height = label.height().ceil() + 2.0 * GAP;
    scene.height += height;
    clear_band(scene, top, height);
    scene.shapes.extend(label.shapes(Point::new(scene.width / 2.0, top + height / 2.0), Anchor::Middle));
    describe(scene, caption);
}

/// A caption in as few lines as this width allows, all of about the same length.
fn balanced(caption: &str, width: f64) -> Label {
    let widest = Label::default().wrapped(caption, CAPTION_SIZE, Role::Ink, width, usize::MAX);
    for share in [0.6, 0.7, 0.8, 0.9] {
        let narrower = Label::default().paragraph(caption, CAPTION_SIZE, Role::Ink, false, width * share);
        if narrower.height() <= widest.height() && narrower.width() <= width {
            return narrower;
        }
    }
    widest
}

impl StatusCard {
    /// Its width relative to the other cards in the row.
    fn share(&self) -> f64 {
        if self.reason.is_empty() { 1.0 } else { 3.0 }
    }

    /// The headline, and the reason that stands beside it, for a card of this width.
    fn labels(&self, width: f64) -> [Label; 2] {
        let role = if self.is_red { Role::Violated } else { Role::Ink };
        let inner = width - 2.0 * PADDING;
        let room = if self.reason.is_empty() { inner } else { inner * 0.42 };
        let mut headline = Label::new(&self.headline, 17.0, role).bold();
        if headline.width() > room {
            headline = Label::default().paragraph(&self.headline, 14.0, role, true, room);
        }
        let rest = inner - headline.width() * HEADLINE_SLACK - GAP;
        let mut reason = Label::default().paragraph(&self.reason, 14.0, Role::Ink, false, rest);
        if reason.height() > CARD_HEIGHT {
            reason = Label::default().paragraph(&self.reason, 12.0, Role::Ink, false, rest);
        }
        [headline, reason]
    }

    fn draw(&self, scene: &mut Scene, area: Area) {
        if self.is_red {
            scene.push(rounded(area, 6.0).filled(Role::Violated).faded(0.1));
            // The outline sets it apart in grayscale.
            scene.push(rounded(area.inset(0.75), 6.0).outlined(Role::Violated, 1.5));
        } else {
            scene.push(rounded(area, 6.0).filled(Role::Raised));
        }
        let [headline, reason] = self.labels(area.width);
        let start = Point::new(area.left + PADDING, area.middle().y);
        scene.shapes.extend(headline.shapes(start, Anchor::Start));
        scene.shapes.extend(reason.shapes(start.by(headline.width() * HEADLINE_SLACK + GAP, 0.0), Anchor::Start));
        describe(scene, &self.headline);
        describe(scene, &self.reason);
    }
}
