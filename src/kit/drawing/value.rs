//! A stored value as a box, as large as its area allows. Each state looks alike in every system.

use super::geometry::Area;
use super::label::Label;
use super::scene::{Anchor, Dash, Role, Shape, Text};
use super::sheet::{Sheet, rounded};
use super::text::with_short_key;

/// From this height on, a key is small and its value large.
const TALL: f64 = 52.0;
/// From this height on, a box has room for its note.
const NOTED: f64 = 40.0;

/// The state of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueState {
    /// The value that the picture follows: solid.
    Followed,
    /// Any other stored value: pale.
    Context,
    /// Dashed.
    Uncommitted,
    /// Dashed and struck through.
    Replaced,
    /// Dotted, in gray. The text says what is missing.
    Missing,
}

/// A value with its look.
#[derive(Clone, Copy, Debug)]
pub struct Value<'a> {
    /// `x = 9`, or any other text. May be empty.
    pub text: &'a str,
    /// A small line below the text, if there is room. May be empty.
    pub note: &'a str,
    pub hue: Role,
    pub look: ValueState,
}

impl<'a> Value<'a> {
    pub fn new(text: &'a str, hue: Role, look: ValueState) -> Value<'a> {
        Value { text, note: "", hue, look }
    }

    /// The width of a box in which a text is sure to fit.
    pub fn least_width(text: &str) -> f64 {
        Text::width_of(text, Text::LEAST * Text::BOLD) * 8.0 / 7.0 + 1.0
    }

    /// Draws the box and keeps labels off it. A text that does not fit loses its key, and is then left out.
    pub fn draw(&self, sheet: &mut Sheet, area: Area) {
        let rect = || rounded(area, (area.width.min(area.height) / 4.0).min(6.0));
        let paper = rect().filled(Role::Paper);
        match self.look {
            ValueState::Followed => sheet.push(rect().filled(self.hue)),
            ValueState::Context => {
                [paper.outlined(self.hue, 1.0), rect().filled(self.hue).faded(0.12)].into_iter().for_each(|it| sheet.push(it))
            }
            ValueState::Uncommitted | ValueState::Replaced => sheet.push(paper.stroked(self.hue, 1.5, Dash::Dashed)),
            ValueState::Missing => sheet.push(paper.stroked(Role::Line, 1.3, Dash::Dotted)),
        }
        sheet.reserve(area);
        if area.height >= 14.0 && !self.text.is_empty() {
            self.write(sheet, area);
        }
    }

    fn write(&self, sheet: &mut Sheet, area: Area) {
        let (role, width) = (self.ink(), area.width - (area.width / 8.0).clamp(2.0, 16.0));
        let note = if area.height >= NOTED { self.note } else { "" };
        let note = Label::first_within(
            [Label::new(note, 13.0, if self.look == ValueState::Followed { role } else { Role::Ink })],
            width,
        );
        let (area, foot) = area.split_top(area.height - if note.width() > 0.0 { note.height() + 5.0 } else { 0.0 });
        sheet.write(&note, foot.middle().by(0.0, -3.0), Anchor::Middle);
        let (key, value) = self.text.split_once(" = ").unwrap_or(("", self.text));
        let is_heavy = !matches!(self.look, ValueState::Missing | ValueState::Replaced);
        let line = |text: &str, size: f64| {
            let label = Label::new(text, size.floor(), role);
            if is_heavy { label.bold() } else { label }
        };
        let size =
            if self.look == ValueState::Missing { 14.0_f64.min(area.height * 0.6) } else { (area.height * 0.56).min(52.0) };
        let key = Label::new(if key.is_empty() { String::new() } else { format!("{key} =") }, (size * 0.6).min(18.0), role);
        let is_split = area.height >= TALL && key.width() > 0.0 && key.width() + 6.0 + line(value, size * 0.7).width() <= width;
        let (key, indent) = if is_split { (key.clone(), key.width() + 6.0) } else { (Label::default(), 0.0) };
        let whole = if is_split { value } else { self.text };
        let short = with_short_key(value, Text::LEAST * Text::BOLD, width - indent);
        let bare = value.split_once('=').filter(|(key, _)| key.len() > 1 && !key.ends_with('+')).map(|(_, bare)| bare);
        let wordings = [whole, value].into_iter().chain(short.as_deref()).chain(bare);
        let label = Label::first_within(wordings.map(|text| line(text, size)), width - indent);
        let left = area.middle().by(-(indent + label.width()) / 2.0, 0.0);
        sheet.write(&key, left.by(0.0, label.height() * 0.14), Anchor::Start);
        sheet.write(&label, left.by(indent + label.width() / 2.0, 0.0), Anchor::Middle);
        if self.look == ValueState::Replaced {
            sheet.push(Shape::line(left.by(-3.0, 0.0), left.by(indent + label.width() + 3.0, 0.0)).outlined(role, 1.5));
        }
    }

    pub fn ink(&self) -> Role {
        match (self.look, self.hue) {
            (ValueState::Followed, Role::Ink | Role::Muted) => Role::Paper,
            (ValueState::Followed, _) => Role::OnEpoch,
            (ValueState::Missing, _) => Role::Muted,
            (_, hue) => hue,
        }
    }
}
