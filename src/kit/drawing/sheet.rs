//! A scene under construction, whose labels avoid each other.

use super::geometry::{Area, Point};
use super::label::Label;
use super::lanes::marks;
use super::layout::{Naming, ViewOptions};
use super::room::Room;
use super::scene::{Anchor, Scene, Shape};

/// A scene and the areas that labels must keep clear of.
#[derive(Debug)]
pub struct Sheet {
    scene: Scene,
    naming: Naming,
    pub(super) marks_times: bool,
    pub(super) callout_elsewhere: bool,
    pub room: Room,
    /// The texts, which are painted above all other shapes.
    texts: Vec<Shape>,
}

impl Sheet {
    pub fn new(options: &ViewOptions) -> Sheet {
        Sheet {
            scene: Scene::new(options.width, options.height, ""),
            naming: options.naming,
            marks_times: options.focus.as_deref() == Some(marks::FOCUS),
            callout_elsewhere: options.callout_elsewhere,
            room: Room::new(Area { left: 0.0, top: 0.0, width: options.width, height: options.height }),
            texts: Vec::new(),
        }
    }

    /// Puts a shape above the earlier ones and below all labels.
    pub fn push(&mut self, shape: Shape) {
        self.scene.push(shape);
    }

    /// The shapes so far, for code that draws on a scene.
    pub fn scene(&mut self) -> &mut Scene {
        &mut self.scene
    }

    /// Makes an area selectable and gives it a description for screen readers. A canvas frame needs neither, so both are lazy.
    pub fn describe(&mut self, area: Area, id: impl FnOnce() -> String, text: impl FnOnce() -> String) {
        let text = match self.naming {
            Naming::Full => text(),
            Naming::Ids => String::new(),
            Naming::None => return,
        };
        self.push(Shape::rect(area.corner(), area.width, area.height, 0.0).named(id(), text));
    }

    /// Keeps later labels out of an area.
    pub fn reserve(&mut self, area: Area) {
        self.room.take(area);
    }

    /// Whether an area lies within the picture and clear of all labels and reserved areas.
    pub fn is_free(&self, area: Area) -> bool {
        self.room.is_free(area)
    }

    /// Writes a label at the first free place, with a halo. Returns its area, or `None` if it was left out.
    pub fn label(&mut self, label: &Label, places: &[(Point, Anchor)]) -> Option<Area> {
        let &(at, anchor) = places.iter().find(|(at, anchor)| self.is_free(label.area(*at, *anchor)))?;
        self.texts.extend(label.shapes(at, anchor).map(Shape::rimmed));
        let area = label.area(at, anchor);
        self.reserve(Area { left: area.left - 3.0, width: area.width + 6.0, ..area });
        Some(area)
    }

    /// Writes a label around the free center at which it covers the fewest lines. Returns whether one was free.
    pub fn label_clear(&mut self, label: &Label, centers: &[Point]) -> bool {
        let place = self.room.clearest((label.width(), label.height()), centers);
        place.and_then(|area| self.label(label, &[(area.middle(), Anchor::Middle)])).is_some()
    }

    /// Writes a label on a filled shape: without a halo, and whether or not the place is free.
    pub fn write(&mut self, label: &Label, at: Point, anchor: Anchor) {
        self.texts.extend(label.shapes(at, anchor));
        self.reserve(label.area(at, anchor));
    }

    /// The same for texts that are placed already.
    pub(crate) fn write_shapes(&mut self, texts: Vec<Shape>) {
        for text in texts {
            self.reserve(text.area());
            self.texts.push(text);
        }
    }

    /// Writes a label around a center, with a halo, whether or not the place is free.
    pub fn write_rimmed(&mut self, label: &Label, center: Point) {
        self.texts.extend(label.shapes(center, Anchor::Middle).map(Shape::rimmed));
        self.reserve(label.area(center, Anchor::Middle));
    }

    /// Whether one of the labels lies on an area.
    pub fn has_text_on(&self, area: Area) -> bool {
        self.texts.iter().any(|text| text.area().overlaps(area))
    }

    /// Draws shapes and labels with less opacity.
    pub fn faded(&mut self, strength: f64, draw: &mut dyn FnMut(&mut Sheet)) {
        let first_shape = self.scene.shapes.len();
        let first_text = self.texts.len();
        draw(self);
        for shape in self.scene.shapes[first_shape..].iter_mut().chain(&mut self.texts[first_text..]) {
            shape.opacity *= strength;
        }
    }

    /// Makes the labels so far ordinary shapes, which later shapes may cover.
    pub(crate) fn settle(&mut self) {
        self.scene.shapes.append(&mut self.texts);
    }

    /// The finished scene. `summary` says what the whole picture shows.
    pub fn finish(mut self, summary: String) -> Scene {
        self.settle();
        Scene { label: summary, ..self.scene }
    }
}

/// An area as a rectangle with round corners.
pub fn rounded(area: Area, radius: f64) -> Shape {
    Shape::rect(area.corner(), area.width, area.height, radius.min(area.width / 2.0).min(area.height / 2.0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::Role;

    #[test]
    fn a_label_takes_its_first_free_place_or_is_left_out() {
        let mut sheet = Sheet::new(&ViewOptions::sized(200.0, 100.0));
        let label = Label::new("granted", 12.0, Role::Ink);
        let places = [(190.0, 20.0), (10.0, 20.0), (10.0, 60.0)].map(|(x, y)| (Point::new(x, y), Anchor::Start));
        let tops = [(); 3].map(|()| sheet.label(&label, &places).map(|area| area.top));
        assert_eq!(tops, [Some(12.5), Some(52.5), None]);
    }
}
