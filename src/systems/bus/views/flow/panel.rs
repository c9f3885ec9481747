//! The contents of a box, of which as much is drawn as its height allows.

use crate::drawing::geometry::Area;
use crate::drawing::scene::{Anchor, Text};
use crate::systems::bus::views::canvas::{Canvas, LINE, Phrase, Ticket, Tone, fitting, padded, spread};
use crate::systems::bus::views::frame::joined;

#[derive(Default)]
pub(super) struct Panel {
    pub(super) title: String,
    /// The main fact: beside the title if it fits there, or else below it.
    pub(super) verdict: Phrase,
    /// The verdict's text where it is too long.
    pub(super) short_verdict: String,
    /// A short fact that stands beside the title if there is room, and the note is left out.
    pub(super) aside: Phrase,
    /// The newest first; they are drawn with the newest on the right.
    pub(super) chips: Vec<Ticket>,
    pub(super) note: Phrase,
    /// Whether the note is kept before the chips when only one of them fits.
    pub(super) is_note_urgent: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Row {
    Title,
    Verdict,
    Chips,
    Note,
}

/// The size of a title in a box, and the height of its chips.
pub(super) fn sizes(area: Area) -> (f64, f64) {
    match area.height {
        height if height >= 84.0 && area.width >= 170.0 => (16.0, 27.0),
        height if height >= 50.0 && area.width >= 140.0 => (14.0, 21.0),
        height => (Text::LEAST, (height - LINE - 5.0).clamp(15.1, 20.0)),
    }
}

impl Panel {
    pub(super) fn text(&self) -> String {
        let chips = joined(self.chips.iter().take(10).map(|chip| &chip.text), " ");
        joined([&self.verdict.text, &chips, &self.note.text], ", ")
    }

    pub(super) fn draw(&self, canvas: &mut Canvas<'_>, area: Area) {
        let (area, (size, chip_height)) = (padded(area), sizes(area));
        let title = Tone::Strong.of(&self.title).sized(size);
        let is_long = self.verdict.width() > area.width && !self.short_verdict.is_empty();
        let verdict = if is_long { self.verdict.tone.of(&self.short_verdict) } else { self.verdict.clone() };
        let fits_beside = |phrase: &Phrase| title.width() + phrase.width() + 8.0 <= area.width;
        let (is_inline, verdict) = (fits_beside(&verdict), verdict.sized((size - 1.0).min(14.0)));
        let height = |row: Row| match row {
            Row::Title | Row::Verdict => size * 1.25 + 0.1,
            Row::Chips => chip_height,
            Row::Note => LINE,
        };
        let has_verdict = !is_inline
            && !verdict.text.is_empty()
            && (verdict.tone != Tone::Quiet || self.chips.is_empty() || area.height > 80.0);
        let rows = self.rows(area.height, has_verdict, height);
        for (row, place) in rows.iter().zip(spread(area, &rows.iter().copied().map(height).collect::<Vec<f64>>())) {
            match row {
                Row::Title => {
                    let rest = canvas.write(place, Anchor::Start, &title);
                    if is_inline && !verdict.text.is_empty() {
                        canvas.write(rest, Anchor::End, &verdict);
                    } else if !rows.contains(&Row::Note) && fits_beside(&self.aside) {
                        canvas.write(rest, Anchor::End, &self.aside);
                    }
                }
                Row::Verdict => _ = canvas.write(place, Anchor::Start, &verdict),
                Row::Chips if !rows.contains(&Row::Note) && self.note.width() + 34.0 <= place.width => {
                    let rest = canvas.write(place, Anchor::End, &self.note);
                    self.draw_chips(canvas, rest);
                }
                Row::Chips => self.draw_chips(canvas, place),
                Row::Note => _ = canvas.write_whole(place, Anchor::Start, &[&self.note, &self.aside]),
            }
        }
    }

    /// The rows that fit, from the top. An empty row keeps its place if there is room, so that the others do not jump.
    fn rows(&self, mut room: f64, has_verdict: bool, height: impl Fn(Row) -> f64) -> Vec<Row> {
        let is_note_first = !self.note.text.is_empty() && (self.is_note_urgent || self.chips.is_empty());
        let last = if is_note_first { [Row::Note, Row::Chips] } else { [Row::Chips, Row::Note] };
        let (gap, mut kept) = (if room > 47.0 { 4.0 } else { 0.5 }, Vec::new());
        for row in std::iter::once(Row::Title).chain(has_verdict.then_some(Row::Verdict)).chain(last) {
            if height(row) + gap <= room {
                room -= height(row) + gap;
                kept.push(row);
            }
        }
        [Row::Title, Row::Verdict, Row::Chips, Row::Note].into_iter().filter(|row| kept.contains(row)).collect()
    }

    fn draw_chips(&self, canvas: &mut Canvas<'_>, row: Area) {
        let chips: Vec<Ticket> = fitting(&self.chips, row).into_iter().rev().cloned().collect();
        canvas.chips(row, Anchor::Start, &chips);
    }
}
