//! The contents of a box, of which as much is drawn as its height allows.

use crate::drawing::geometry::Area;
use crate::drawing::scene::{Anchor, Text};
use crate::systems::bus::views::canvas::{Canvas, Chip, LINE, Phrase, Tone, fitting, padded, spread};
use crate::systems::bus::views::frame::joined;

#[derive(Default)]
pub(super) struct Panel {
    pub(super) title: String,
    /// The main fact: beside the title if it fits there, or else below it.
    pub(super) verdict: Phrase,
    /// A short fact that stands beside the title while the verdict does not.
    pub(super) aside: Phrase,
    /// The word before the chips.
    pub(super) lead: String,
    /// The newest first; they are drawn with the newest on the right.
    pub(super) chips: Vec<Chip>,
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
        height => (Text::LEAST, (height - LINE - 3.0).clamp(15.1, 20.0)),
    }
}

impl Panel {
    pub(super) fn text(&self) -> String {
        let chips = joined(self.chips.iter().take(10).map(|chip| &chip.text), " ");
        joined([&self.verdict.text, &joined([&self.lead, &chips], " "), &self.note.text], ", ")
    }

    pub(super) fn draw(&self, canvas: &mut Canvas<'_>, area: Area) {
        let (area, (size, chip_height)) = (padded(area), sizes(area));
        let (title, verdict) = (Tone::Strong.of(&self.title).sized(size), self.verdict.sized((size - 1.0).min(14.0)));
        let is_inline = title.width() + verdict.width() + 8.0 <= area.width;
        let height = |row: &Row| match row {
            Row::Title | Row::Verdict => size * 1.25 + 0.1,
            Row::Chips => chip_height,
            Row::Note => LINE,
        };
        let chips = (Row::Chips, !self.chips.is_empty() || !self.lead.is_empty());
        let note = (Row::Note, !self.note.text.is_empty());
        let last = if self.is_note_urgent { [note, chips] } else { [chips, note] };
        let wanted = [(Row::Title, true), (Row::Verdict, !is_inline && !verdict.text.is_empty())].into_iter().chain(last);
        let (mut room, mut kept) = (area.height - 1.0, Vec::new());
        for (row, _) in wanted.filter(|(_, is_wanted)| *is_wanted) {
            if height(&row) <= room {
                room -= height(&row) + if area.height > 40.0 { 2.0 } else { 0.0 };
                kept.push(row);
            }
        }
        let rows: Vec<Row> =
            [Row::Title, Row::Verdict, Row::Chips, Row::Note].into_iter().filter(|row| kept.contains(row)).collect();
        for (row, place) in rows.iter().zip(spread(area, &rows.iter().map(height).collect::<Vec<f64>>())) {
            match row {
                Row::Title if is_inline && !verdict.text.is_empty() => canvas.write_ends(place, &title, &verdict),
                Row::Title => canvas.write_ends(place, &title, &self.aside),
                Row::Verdict => _ = canvas.write(place, Anchor::Start, &verdict),
                Row::Chips => {
                    let rest = canvas.write(place, Anchor::Start, &Tone::Quiet.of(&self.lead));
                    let chips: Vec<Chip> = fitting(&self.chips, rest).into_iter().rev().cloned().collect();
                    canvas.chips(rest, Anchor::Start, &chips);
                }
                Row::Note => _ = canvas.write(place, Anchor::Start, &self.note.sized(size - 3.0)),
            }
        }
    }
}
