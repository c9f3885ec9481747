//! The contents of a box, of which as much is drawn as its height allows.

use crate::views::canvas::{Canvas, LINE, Phrase, Tone, padded, spread};
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::{Anchor, Text};
use netsplit_drawing::text::joined;

pub(super) struct Panel {
    pub(super) title: String,
    /// The more important one first. An empty one is left out.
    pub(super) facts: [Phrase; 2],
}

/// The size of a title in a box, and the height of its chips.
pub(super) fn sizes(area: Area) -> (f64, f64) {
    match area.height {
        height if height >= 78.0 && area.width >= 190.0 => (19.0, 32.0),
        height if height >= 78.0 && area.width >= 145.0 => (16.0, 27.0),
        height if height >= 50.0 && area.width >= 130.0 => (14.0, 21.0),
        height => (Text::LEAST, (height - LINE - 5.0).clamp(15.1, 20.0)),
    }
}

/// The size of the other texts in a box.
pub(super) fn fact_size(area: Area) -> f64 {
    let (title, _) = sizes(area);
    if title > 14.0 { title - 2.0 } else { title }
}

impl Panel {
    pub(super) fn text(&self) -> String {
        joined(self.facts.iter().map(|fact| &fact.text), ", ")
    }

    /// Writes the facts below the title or, in a box of one line, the first that fits beside it.
    pub(super) fn draw(&self, canvas: &mut Canvas<'_>, area: Area) {
        self.draw_anchored(canvas, area, Anchor::Start);
    }

    pub(super) fn draw_anchored(&self, canvas: &mut Canvas<'_>, area: Area, anchor: Anchor) {
        let (size, facts) = (sizes(area).0, Vec::from_iter(self.facts.iter().filter(|fact| !fact.text.is_empty())));
        let line = size * 1.25 + 0.1;
        let rows = spread(padded(area), &vec![line; ((area.height / line) as usize).clamp(1, 1 + facts.len())]);
        let rest = canvas.write(rows[0], anchor, &Tone::Strong.of(&self.title).sized(size));
        if rows.len() == 1 {
            canvas.write_whole(rest, Anchor::End, &facts);
        }
        for (fact, row) in facts.iter().zip(&rows[1..]) {
            canvas.write_whole(*row, anchor, &[&fact.sized(fact_size(area))]);
        }
    }
}
