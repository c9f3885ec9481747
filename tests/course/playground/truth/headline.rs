//! The large texts and numbers of a picture, each with the shape that it belongs to.

use super::observer::Observer;
use netsplit_drawing::scene::{Form, Scene, Shape};
use netsplit_words::{self as words, Lang};

/// How a system's opening picture is judged.
pub(super) struct Headlines {
    /// The font size from which a text needs a condition, pixels.
    pub(super) size_min: f64,
    /// The beginnings of the ids of shapes whose labels need one whatever their size.
    pub(super) shapes: &'static [&'static str],
    /// Whether a headline is true; `None` if it has no condition.
    pub(super) condition: fn(&Observer<'_>, &Headline) -> Option<bool>,
}

#[derive(Debug, Default)]
pub(super) struct Headline {
    pub(super) text: String,
    /// The first two lines of the text directly to its right.
    pub(super) sequel: String,
    /// The id and the label of the smallest named shape around it; empty without one.
    pub(super) id: String,
    pub(super) label: String,
}

impl Headlines {
    pub(super) const fn of(condition: fn(&Observer<'_>, &Headline) -> Option<bool>) -> Headlines {
        Headlines { size_min: 20.0, shapes: &[], condition }
    }

    /// All headlines of a picture. The name of a node claims nothing, so it is none.
    pub(super) fn find(&self, run: &Observer<'_>, scene: &Scene) -> Vec<Headline> {
        let names = Vec::from_iter(run.nodes.iter().map(|node| words::node_name(Lang::En, node.id, run.run.naming())));
        let mut texts = Vec::new();
        let mut found = Vec::new();
        for shape in &scene.shapes {
            if let Form::Text(text) = &shape.form {
                texts.push((shape, text));
            }
            if shape.id.as_ref().is_some_and(|id| self.shapes.iter().any(|start| id.starts_with(start))) {
                found.push(Headline::about(shape));
            }
        }
        for (n, (shape, text)) in texts.iter().enumerate() {
            if text.size < self.size_min || names.contains(&text.content) {
                continue;
            }
            let owner = owner(scene, shape).map(Headline::about).unwrap_or_default();
            let beside = texts[n + 1..].iter().take_while(|(other, _)| is_beside(shape, other));
            let sequel = Vec::from_iter(beside.take(2).map(|(_, small)| &*small.content)).join(" ");
            found.push(Headline { text: plain(&text.content), sequel: plain(&sequel), ..owner });
        }
        found
    }
}

impl Headline {
    fn about(shape: &Shape) -> Headline {
        let label = plain(shape.label.as_deref().unwrap_or_default());
        Headline { id: shape.id.clone().unwrap_or_default(), label, ..Headline::default() }
    }

    /// The part of its id before the colon.
    pub(super) fn kind(&self) -> &str {
        self.id.split(':').next().unwrap_or_default()
    }

    /// The number in an id such as `node:2`.
    pub(super) fn index(&self) -> Option<u16> {
        self.id.split_once(':')?.1.parse().ok()
    }

    /// Whether the label has the text, so that a true label vouches for it.
    pub(super) fn is_in_label(&self) -> bool {
        self.label.contains(&self.text)
    }

    /// The sentences of its label, without their periods.
    pub(super) fn sentences(&self) -> Vec<&str> {
        self.label.trim_end_matches('.').split(". ").collect()
    }
}

fn owner<'a>(scene: &'a Scene, text: &Shape) -> Option<&'a Shape> {
    let is_part = |shape: &&Shape| shape.id.is_some() && matches!(shape.form, Form::Rect { .. } | Form::Circle { .. });
    let middle = text.area().middle();
    let has_text = |shape: &&Shape| {
        let area = shape.area();
        (area.left..=area.right()).contains(&middle.x) && (area.top..=area.bottom()).contains(&middle.y)
    };
    scene.shapes.iter().filter(is_part).filter(has_text).min_by_key(|shape| (shape.area().width * shape.area().height) as u64)
}

fn is_beside(text: &Shape, other: &Shape) -> bool {
    let [area, other] = [text, other].map(Shape::area);
    (-5.0..20.0).contains(&(other.left - area.right())) && (other.middle().y - area.middle().y).abs() < 45.0
}

fn plain(text: &str) -> String {
    text.replace('\u{a0}', " ")
}
