//! An entry of a log. It has this one shape in every picture of a log: dashed until it is committed, then solid, and pale once
//! it is settled everywhere. A deleted one is struck through. It has the hue and the number of its epoch.

use netsplit_contract::inspect::{EntryState, EntryView, NodeView};
use netsplit_drawing::actors::Actors;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words as words;

/// A narrower box shows the epoch instead of a shortened command, pixels.
const SHORTENED_FROM: f64 = 48.0;
/// The opacity of a settled entry's hue.
pub(super) const PALE: f64 = 0.14;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum EntryStyle {
    /// Committed, and neither new nor different on any server.
    Settled,
    Committed,
    Uncommitted,
    Deleted,
}

#[derive(Clone, Copy)]
pub struct EntryBox<'a> {
    /// `x = 7`. Without one, the epoch's number fills the box.
    pub command: &'a str,
    /// A second line that replaces the epoch. Usually empty.
    pub note: &'a str,
    pub epoch: u64,
    pub look: EntryStyle,
    /// True if the hue is shaded, because the epoch before it in the log has the same one.
    pub is_shaded: bool,
    /// True if a low box may write `T1` for `term 1`.
    pub abbreviates: bool,
    /// False if a neighbor names the epoch.
    pub names_epoch: bool,
}

impl<'a> EntryBox<'a> {
    pub fn new(command: &'a str, epoch: u64, look: EntryStyle) -> EntryBox<'a> {
        EntryBox { command, note: "", epoch, look, is_shaded: false, abbreviates: true, names_epoch: true }
    }

    /// An entry as its server knows it.
    pub fn of(entry: &'a EntryView) -> EntryBox<'a> {
        let look = if entry.state >= EntryState::Committed { EntryStyle::Committed } else { EntryStyle::Uncommitted };
        EntryBox::new(&entry.label, entry.epoch, look)
    }

    /// The same, but pale up to the index `settled` unless the logs conflict there.
    pub fn among(entry: &'a EntryView, settled: u64) -> EntryBox<'a> {
        let own = EntryBox::of(entry);
        let is_settled = own.look == EntryStyle::Committed && entry.index <= settled && !entry.conflict;
        if is_settled { EntryBox { look: EntryStyle::Settled, ..own } } else { own }
    }

    /// Draws the entry, and keeps labels off it.
    pub fn draw(&self, sheet: &mut Sheet, actors: Actors<'_>, area: Area) {
        self.draw_with_text_in(sheet, actors, area, area);
    }

    /// The same, with its text in a part of the box.
    pub(super) fn draw_with_text_in(&self, sheet: &mut Sheet, actors: Actors<'_>, area: Area, part: Area) {
        sheet.scene().shapes.extend(self.shapes(area, (area.width / 4.0).min(5.0)));
        sheet.write(&self.label(actors, part), part.middle(), Anchor::Middle);
        sheet.reserve(area);
    }

    /// The box, and then its shade and its stroke.
    pub(super) fn shapes(&self, area: Area, corner_radius: f64) -> Vec<Shape> {
        let hue = Role::epoch(self.epoch);
        let is_solid = self.look == EntryStyle::Committed;
        let ground = rounded(area, corner_radius);
        let mut shapes = match self.look {
            EntryStyle::Settled => vec![ground.clone().filled(Role::Paper), ground.filled(hue).faded(PALE)],
            EntryStyle::Committed => vec![ground.filled(hue).outlined(hue, 1.5)],
            EntryStyle::Uncommitted | EntryStyle::Deleted => vec![ground.filled(Role::Paper).stroked(hue, 1.5, Dash::Dashed)],
        };
        if self.is_shaded {
            shapes.push(rounded(area, corner_radius).filled(Role::Ink).faded(if is_solid { 0.65 } else { 0.14 }));
        }
        if self.look == EntryStyle::Deleted {
            shapes.push(strike(area, if area.width < SHORTENED_FROM { 1.3 } else { 2.0 }));
        }
        shapes
    }

    /// The command above its epoch, or as much of both as fits.
    pub(super) fn label(&self, actors: Actors<'_>, area: Area) -> Label {
        let ink = match self.look {
            EntryStyle::Settled => Role::Muted,
            EntryStyle::Committed => Role::OnEpoch,
            EntryStyle::Uncommitted | EntryStyle::Deleted => Role::epoch(self.epoch),
        };
        if area.height < Text::LEAST {
            return Label::default();
        }
        let number = Label::new(self.epoch.to_string(), (area.height * 0.5).floor().min(24.0), ink).bold();
        let number = Label::first_within([number], area.width - 1.0);
        if self.command.is_empty() {
            return number;
        }
        let epoch = words::epoch(actors.options.lang, actors.names.system, self.epoch);
        let short_epoch = format!("{}{}", epoch.chars().next().unwrap_or(' ').to_ascii_uppercase(), self.epoch);
        let tight = self.command.replace(" = ", "=");
        if area.width < SHORTENED_FROM && Text::width_of(&tight, Text::LEAST) > area.width - 3.0 {
            let wordings = [epoch, short_epoch].map(|text| Label::new(text, Text::LEAST, ink));
            return fitting(wordings, area.width - 2.0, f64::MAX).unwrap_or(number);
        }
        let size = (area.height * 0.36).min(area.width * 0.28).floor().clamp(Text::LEAST, 24.0);
        let mut command = command_label(self.command, size, ink, area.width - 3.0);
        if self.look == EntryStyle::Settled {
            command = command.plain();
        }
        if !self.names_epoch {
            return command;
        }
        let second = if self.note.is_empty() { &epoch } else { self.note };
        let mut wordings = Vec::from([second, &short_epoch].map(|text| command.clone().line(text, (size * 0.7).floor(), ink)));
        if self.note.is_empty() {
            wordings.push(Label::new(format!("{}, {epoch}", self.command), size, ink));
        }
        if self.note.is_empty() && self.abbreviates {
            wordings.push(Label::new(format!("{tight} {short_epoch}"), Text::LEAST, ink));
        }
        fitting(wordings, area.width - 2.0, area.height.max(Text::LEAST + 3.0)).unwrap_or(command)
    }
}

/// The line through a deleted entry. A level one would merge with the equals sign.
pub(super) fn strike(area: Area, thickness: f64) -> Shape {
    let reach = area.width / 2.0 - 2.0;
    let rise = area.height / 4.0;
    Shape::line(area.middle().by(-reach, rise), area.middle().by(reach, -rise)).outlined(Role::Violated, thickness)
}

/// The last index that every server with a log knows to be committed. The newest commit is still news, so it never counts.
pub fn settled_index(nodes: &[NodeView]) -> u64 {
    let commits = nodes.iter().filter_map(|node| node.log).filter(|log| log.last > 0).map(|log| log.committed);
    let newest = commits.clone().max().unwrap_or(0);
    commits.min().unwrap_or(0).min(newest.saturating_sub(1))
}

/// `x = 7` in this font size. It loses its spaces, its weight and then its key before it is shortened to the width.
pub(super) fn command_label(text: &str, size: f64, ink: Role, width: f64) -> Label {
    let tight = Label::new(text.replace(" = ", "="), size, ink);
    let label = Label::first_within([Label::new(text, size, ink).bold(), tight.clone().bold()], width);
    if label.width() > 0.0 {
        return label;
    }
    // Writes of one key differ only in their values.
    let value = text.split_once(" = ").map(|(_, value)| Label::new(format!("={value}"), size, ink));
    let label = Label::first_within([tight.clone()].into_iter().chain(value), width);
    if label.width() > 0.0 { label } else { tight.within(width) }
}
