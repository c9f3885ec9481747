//! Reduces any view's scene to a thumbnail: a headline, the large shapes and a few labels that are still legible.
//!
//! The reduction reads only sizes, weights and colors, so a view needs no code for it.

mod fit;
mod headline;
mod labels;
#[cfg(test)]
mod tests;

use super::geometry::Area;
use super::scene::{Form, Role, Scene, Shape, Text};
use fit::Fit;
use headline::Headline;

/// The free space along the thumbnail's edges, in pixels.
const MARGIN: f64 = 8.0;
/// The smallest font size in a thumbnail, which a card shows at about two thirds of its size.
const LEGIBLE: f64 = 15.0;

/// The thumbnail of a scene, `width` by `height` pixels. It has no text that the scene does not have. The scene of a pair gets no
/// headline, which would be true of one run only.
pub fn thumbnail(scene: Scene, is_pair: bool, width: f64, height: f64) -> Scene {
    let mut shapes = painted(scene.shapes);
    // The headline is taken out even for a pair, so that it does not remain as a part of the picture.
    let headline = Headline::take(&mut shapes);
    reduce(Scene::new(width, height, scene.label), shapes, if is_pair { None } else { headline })
}

/// The visible shapes, without their ids and descriptions.
fn painted(shapes: Vec<Shape>) -> Vec<Shape> {
    let visible = shapes.into_iter().filter(|shape| shape.fill.is_some() || shape.stroke.is_some());
    visible.map(|shape| Shape { id: None, label: None, ..shape }).collect()
}

/// Fills an empty thumbnail with the headline, and the shapes below it.
fn reduce(mut thumbnail: Scene, shapes: Vec<Shape>, headline: Option<Headline>) -> Scene {
    let room = Area { left: 0.0, top: 0.0, width: thumbnail.width, height: thumbnail.height }.inset(MARGIN);
    let head_height = headline.as_ref().map_or(0.0, |headline| headline.size(room.width));
    let (head, body) = room.split_top(head_height);
    thumbnail.shapes = shrink(shapes, headline.as_ref(), body);
    if let Some(headline) = headline {
        thumbnail.shapes.extend(headline.draw(head));
    }
    thumbnail
}

/// Scales a picture into `room`. Its labels would become illegible, so they are taken out and placed anew.
fn shrink(mut shapes: Vec<Shape>, headline: Option<&Headline>, room: Area) -> Vec<Shape> {
    let cards = labels::cards(&shapes);
    let mut labels = labels::take(&mut shapes);
    if let Some(headline) = headline {
        labels.retain(|label| headline.words != label.text.content);
    }
    drop_stray_marks(&mut shapes);
    // Masks show nothing and the lines of lanes may run off the thumbnail, so neither affects the scale.
    let essential = shapes.iter().filter(|shape| !is_mask(shape) && !is_lane(shape));
    let Some(content) = essential.map(Shape::area).reduce(Area::union) else { return Vec::new() };

    let fit = Fit::new(labels::crop(&mut labels, content), room);
    let mut fitted = Vec::new();
    for shape in shapes {
        let shape = fit.apply(shape);
        if room.inset(-1.0).overlaps(shape.area()) {
            fitted.push(shape);
        }
    }
    let labels = labels::place(labels, fit, &fitted, room.inset(-MARGIN / 2.0));
    fitted.extend(labels);
    for card in cards {
        drop_if_empty(&mut fitted, &fit.apply(card));
    }
    fitted
}

/// Drops a card that has lost all its contents.
fn drop_if_empty(shapes: &mut Vec<Shape>, card: &Shape) {
    let mut above = shapes.iter().skip_while(|shape| *shape != card).skip(1);
    if !above.any(|shape| card.area().inset(-2.0).contains(shape.area())) {
        shapes.retain(|shape| shape != card);
    }
}

/// Drops the small marks that touch nothing larger: they are part of a legend, or mean nothing without their text.
fn drop_stray_marks(shapes: &mut Vec<Shape>) {
    let large: Vec<Area> = shapes.iter().filter(|shape| !is_mark(shape) && !is_mask(shape)).map(Shape::area).collect();
    shapes.retain(|shape| is_mask(shape) || large.iter().any(|area| area.inset(-1.0).overlaps(shape.area())));
}

/// Whether a shape is as small as a tick, a cross or a legend's swatch.
fn is_mark(shape: &Shape) -> bool {
    const LONG_SIDE_MAX: f64 = 30.0;
    const SHORT_SIDE_MAX: f64 = 20.0;
    let Area { width, height, .. } = shape.area();
    width.max(height) <= LONG_SIDE_MAX && width.min(height) <= SHORT_SIDE_MAX
}

fn text_of(shape: &Shape) -> Option<&Text> {
    if let Form::Text(text) = &shape.form { Some(text) } else { None }
}

/// Whether a text has letters and was not shortened.
fn is_wording(text: &Text) -> bool {
    text.content.contains(char::is_alphabetic) && !text.content.contains('…')
}

/// Whether a shape only hides what lies beneath it.
fn is_mask(shape: &Shape) -> bool {
    shape.fill == Some(Role::Paper) && shape.stroke.is_none()
}

/// Whether a shape is a horizontal hairline, which may run off the thumbnail.
fn is_lane(shape: &Shape) -> bool {
    matches!(shape.form, Form::Line { .. })
        && shape.area().height == 0.0
        && shape.stroke.is_some_and(|stroke| stroke.role == Role::Line)
}

fn is_box(shape: &Shape) -> bool {
    matches!(shape.form, Form::Rect { .. } | Form::Circle { .. }) && !is_mask(shape)
}

/// The smallest box around a text.
fn box_around(shapes: &[Shape], text: Area) -> Option<Area> {
    let around = shapes.iter().filter(|shape| is_box(shape)).map(Shape::area).filter(|area| area.contains(text.inset(3.0)));
    around.min_by_key(|area| (area.width * area.height) as u64)
}
