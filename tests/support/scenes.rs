//! What a picture shows and says.

use netsplit_drawing::scene::{Form, Scene, Shape, Text};

/// The text of a shape, unless it is blank.
pub(crate) fn text_of(shape: &Shape) -> Option<&Text> {
    match &shape.form {
        Form::Text(text) if !text.content.trim().is_empty() => Some(text),
        _ => None,
    }
}

pub(crate) fn texts(scene: &Scene) -> Vec<&str> {
    scene.shapes.iter().filter_map(text_of).map(|text| text.content.as_str()).collect()
}

/// What a screen reader says of a shape.
#[track_caller]
pub(crate) fn label_of<'a>(scene: &'a Scene, id: &str) -> &'a str {
    scene.find(id).and_then(|shape| shape.label.as_deref()).expect(id)
}

/// Asserts that each of these is a whole text of the picture.
#[track_caller]
pub(crate) fn assert_shows(scene: &Scene, wanted: &[&str]) {
    let shown = texts(scene);
    for text in wanted {
        assert!(shown.contains(text), "{} x {}: {text} is not among {shown:?}", scene.width, scene.height);
    }
}
