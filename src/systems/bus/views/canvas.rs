//! The parts that both views are drawn with. A text without a free place is left out, so texts never overlap.

use super::followed;
use super::frame::{Frame, joined};
use crate::base::{NodeId, sorted};
use crate::contract::inspect::NodeStatus;
use crate::drawing::actors::Actors;
use crate::drawing::geometry::Area;
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::bus::core::event::BusinessEvent;

/// The color of the followed order.
pub(super) const HUE: Role = Role::Epoch(0);
/// The height of a line of small text.
pub(super) const LINE: f64 = 15.5;
const CHIP_GAP: f64 = 4.0;

/// The weight of a text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Tone {
    #[default]
    Quiet,
    Plain,
    Strong,
    /// About the followed order.
    Followed,
    Violated,
}

impl Tone {
    pub(super) fn of(self, text: impl Into<String>) -> Phrase {
        Phrase { text: text.into(), tone: self, size: Text::LEAST }
    }

    pub(super) fn color(self) -> Role {
        match self {
            Tone::Quiet => Role::Muted,
            Tone::Plain | Tone::Strong => Role::Ink,
            Tone::Followed => HUE,
            Tone::Violated => Role::Violated,
        }
    }
}

/// A text on one line.
#[derive(Clone, Debug, Default)]
pub(super) struct Phrase {
    pub(super) text: String,
    pub(super) tone: Tone,
    size: f64,
}

impl Phrase {
    pub(super) fn sized(&self, size: f64) -> Phrase {
        Phrase { size, ..self.clone() }
    }

    pub(super) fn width(&self) -> f64 {
        self.label(self.tone.color()).width()
    }

    fn label(&self, color: Role) -> Label {
        let label = Label::new(&self.text, self.size, color);
        if matches!(self.tone, Tone::Quiet | Tone::Plain) { label } else { label.bold() }
    }
}

/// A copy of an event, drawn as the number of its order.
#[derive(Clone, Debug)]
pub(super) struct Chip {
    pub(super) order: u32,
    pub(super) text: String,
    pub(super) is_followed: bool,
    pub(super) is_poison: bool,
    /// Hidden, unsent or unsaved: drawn dashed.
    pub(super) is_open: bool,
    pub(super) is_violated: bool,
}

impl Chip {
    pub(super) fn of_order(frame: &Frame<'_>, order: u32) -> Chip {
        let is_poison = frame.ledger.trails_of(order).next().is_some_and(|trail| trail.event.basket.poison);
        Chip { order, text: order.to_string(), is_followed: frame.follows(order), is_poison, is_open: false, is_violated: false }
    }

    /// The chip names the event's version if the order has two.
    pub(super) fn of(frame: &Frame<'_>, event: &BusinessEvent) -> Chip {
        let chip = Chip::of_order(frame, event.order);
        let has_two = event.version > 1 || (chip.is_followed && frame.trails.iter().any(|trail| trail.event.version > 1));
        Chip { text: if has_two { format!("{} v{}", event.order, event.version) } else { chip.text.clone() }, ..chip }
    }

    pub(super) fn open(self, is_open: bool) -> Chip {
        Chip { is_open, ..self }
    }

    fn phrase(&self, height: f64) -> Phrase {
        Tone::Strong.of(&self.text).sized(if height >= 24.0 { 13.0 } else { Text::LEAST })
    }

    pub(super) fn width(&self, height: f64) -> f64 {
        (self.phrase(height).width() + height * 0.4).max(height).ceil()
    }
}

/// The chips that fit into a row, in their order. Those of the followed order are kept first, and then the first ones.
pub(super) fn fitting(chips: &[Chip], row: Area) -> Vec<&Chip> {
    let (mut room, mut is_kept) = (row.width + CHIP_GAP, vec![false; chips.len()]);
    for is_followed in [true, false] {
        for (at, chip) in chips.iter().enumerate().filter(|(_, chip)| chip.is_followed == is_followed) {
            let width = chip.width(row.height) + CHIP_GAP;
            if width > room {
                break;
            }
            (room, is_kept[at]) = (room - width, true);
        }
    }
    chips.iter().zip(is_kept).filter(|(_, is_kept)| *is_kept).map(|(chip, _)| chip).collect()
}

/// Rows of these heights, spread evenly over an area.
pub(super) fn spread(area: Area, heights: &[f64]) -> Vec<Area> {
    let gap = (area.height - heights.iter().sum::<f64>()).max(0.0) / (heights.len() + 1) as f64;
    let mut top = area.top + gap;
    let row = |&height: &f64| {
        top += height + gap;
        Area { top: top - height - gap, height, ..area }
    };
    heights.iter().map(row).collect()
}

/// An area without the margins at its left and right.
pub(super) fn padded(area: Area) -> Area {
    let margin = if area.width < 150.0 { 6.0 } else { 11.0 };
    Area { left: area.left + margin, width: (area.width - 2.0 * margin).max(0.0), ..area }
}

pub(super) struct Canvas<'a> {
    pub(super) frame: &'a Frame<'a>,
    pub(super) sheet: Sheet,
    pub(super) actors: Actors<'a>,
    /// The areas that select an order.
    orders: Vec<(u32, Area)>,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(frame: &'a Frame<'a>) -> Canvas<'a> {
        let (options, names, now_us) = (frame.input.options, frame.input.names, frame.input.now_us);
        Canvas { frame, sheet: Sheet::new(options), actors: Actors { names, now_us, options }, orders: Vec::new() }
    }

    /// Writes a phrase into a row, smaller or shortened if need be. Returns the rest of the row.
    pub(super) fn write(&mut self, row: Area, anchor: Anchor, phrase: &Phrase) -> Area {
        self.write_in(row, anchor, phrase, phrase.tone.color())
    }

    pub(super) fn write_in(&mut self, row: Area, anchor: Anchor, phrase: &Phrase, color: Role) -> Area {
        let label = phrase.sized(phrase.size.min((row.height / 1.25).floor())).label(color).within(row.width);
        let at = match anchor {
            Anchor::Start => row.middle().by(-row.width / 2.0, 0.0),
            Anchor::Middle => row.middle(),
            Anchor::End => row.middle().by(row.width / 2.0, 0.0),
        };
        if label.width() == 0.0 || !self.sheet.is_free(label.area(at, anchor)) {
            return row;
        }
        self.sheet.write(&label, at, anchor);
        let used = label.width() + 7.0;
        Area { left: row.left + if anchor == Anchor::Start { used } else { 0.0 }, width: row.width - used, ..row }
    }

    /// Writes two phrases at the ends of a row. If they do not fit, the right one gets up to two thirds of it.
    pub(super) fn write_ends(&mut self, row: Area, left: &Phrase, right: &Phrase) {
        let width = (row.width - left.width() - 7.0).max(row.width * 0.66);
        let rest = self.write(row.split_left(row.width - width).1, Anchor::End, right);
        self.write(Area { width: rest.right() - row.left, ..row }, Anchor::Start, left);
    }

    /// Writes lines of code from the top of an area, as many as fit.
    pub(super) fn write_code(&mut self, area: Area, text: &str) {
        let (columns, rows) = ((area.width / (Text::LEAST * 0.61)) as usize, (area.height / LINE) as usize);
        for (n, line) in broken(text, columns, rows).into_iter().enumerate() {
            let at = area.corner().by(0.0, LINE * (n as f64 + 0.5));
            let shape = Shape::text(at, line, Text::LEAST).anchored(Anchor::Start).mono();
            if self.sheet.is_free(shape.area()) {
                self.sheet.reserve(shape.area());
                self.sheet.push(shape);
            }
        }
    }

    /// Draws the body of a chip, and returns the color for texts on it.
    pub(super) fn chip_body(&mut self, area: Area, chip: &Chip) -> Role {
        let color = if chip.is_violated {
            Role::Violated
        } else if chip.is_followed {
            HUE
        } else {
            Role::Ink
        };
        let (shape, is_marked) = (rounded(area, 5.0), chip.is_followed || chip.is_poison || chip.is_violated);
        if is_marked && !chip.is_open {
            self.sheet.push(shape.filled(color));
            return if color == Role::Ink { Role::Paper } else { Role::OnEpoch };
        }
        let dash = if chip.is_open { Dash::Dashed } else { Dash::Solid };
        self.sheet.push(shape.filled(Role::Paper).stroked(color, if is_marked { 1.9 } else { 1.0 }, dash));
        color
    }

    /// Draws a chip that selects nothing.
    pub(super) fn plain_chip(&mut self, area: Area, chip: &Chip) {
        let color = self.chip_body(area, chip);
        self.write_in(area, Anchor::Middle, &chip.phrase(area.height), color);
        self.sheet.reserve(area);
    }

    /// Draws the chips that fit into a row, the first one at its anchor. Returns the rest of the row.
    pub(super) fn chips(&mut self, mut row: Area, anchor: Anchor, chips: &[Chip]) -> Area {
        for chip in fitting(chips, row) {
            let width = chip.width(row.height);
            let area = Area { left: if anchor == Anchor::End { row.right() - width } else { row.left }, width, ..row };
            self.plain_chip(area, chip);
            self.selects(area, chip.order);
            row.width -= width + CHIP_GAP;
            row.left += if anchor == Anchor::End { 0.0 } else { width + CHIP_GAP };
        }
        row
    }

    /// Like [`Canvas::chips`] for a list of `all` entries. Those without a chip are counted, if there is room.
    pub(super) fn chips_of_many(&mut self, row: Area, anchor: Anchor, chips: &[Chip], all: usize) {
        let width = row.width - Tone::Quiet.of(format!("+{all}")).width() - CHIP_GAP;
        let narrower = Area { left: if anchor == Anchor::End { row.right() - width } else { row.left }, width, ..row };
        let shown = fitting(chips, narrower).len();
        if fitting(chips, row).len() == all || (shown == 0 && !fitting(chips, row).is_empty()) {
            self.chips(row, anchor, chips);
            return;
        }
        let rest = self.chips(narrower, anchor, chips);
        let rest =
            Area { left: if anchor == Anchor::End { row.left } else { rest.left }, width: rest.width + row.width - width, ..row };
        self.write(rest, anchor, &Tone::Quiet.of(format!("+{}", all - shown)));
    }

    /// Lets an area select an order.
    pub(super) fn selects(&mut self, area: Area, order: u32) {
        if let Some((role, width)) = self.actors.highlight(|| followed::id(order)) {
            self.sheet.push(rounded(area.inset(-2.0), 7.0).outlined(role, width.min(2.0)));
        }
        self.orders.push((order, area));
    }

    /// Draws the box of a node and makes it selectable. `about` describes its contents.
    pub(super) fn node(&mut self, area: Area, node: NodeId, fill: Role, tone: Tone, about: impl FnOnce() -> String) {
        let (frame, object) = (self.frame, Selectable::Node(node));
        let (color, width) = match tone {
            Tone::Quiet => (Role::Line, 1.0),
            Tone::Plain | Tone::Strong => (Role::Ink, 1.5),
            _ => (tone.color(), 2.0),
        };
        let shape = rounded(area, 9.0).filled(fill);
        if frame.is_down(node) {
            self.sheet.push(shape.filled(Role::Raised).stroked(Role::Muted, 1.5, Dash::Dashed));
            let inner = area.inset(4.0);
            let (top, bottom) = (inner.corner(), inner.corner().by(0.0, inner.height));
            let arms = vec![(top, bottom.by(inner.width, 0.0)), (bottom, top.by(inner.width, 0.0))];
            self.sheet.push(Shape::hatch(arms).outlined(Role::Line, 2.0).faded(0.35));
        } else if frame.status(node) == NodeStatus::Paused {
            self.sheet.push(shape.stroked(Role::Ink, 2.0, Dash::Dotted));
        } else {
            self.sheet.push(shape.outlined(color, width));
        }
        let together = self.actors.options.chosen.contains(&node).then_some((Role::Ink, 3.0));
        if let Some((role, width)) = together.or_else(|| self.actors.highlight(|| object.id())) {
            self.sheet.push(rounded(area.inset(-3.5), 12.0).outlined(role, width));
        }
        let name = || joined([frame.name(node), frame.state(node).unwrap_or_default()], ", ");
        self.sheet.describe(area, || object.id(), || joined([name(), about()], ": "));
    }

    /// The finished scene. The keyboard walks through the orders by number, and `about` describes each one.
    pub(super) fn finish(mut self, summary: String, about: impl Fn(u32) -> String) -> Scene {
        sorted::sort_by_key(&mut self.orders, |(order, _)| *order);
        for (order, area) in self.orders {
            self.sheet.describe(area, || followed::id(order), || about(order));
        }
        self.sheet.finish(summary)
    }
}

/// Breaks code at line ends and spaces, or else anywhere. An ellipsis ends the last row if there is more.
fn broken(text: &str, columns: usize, rows: usize) -> Vec<String> {
    let (mut lines, chars) = (Vec::new(), text.chars().take((columns + 1) * rows + 1).collect::<Vec<char>>());
    let mut rest = &chars[..];
    while !rest.is_empty() && lines.len() < rows && columns > 1 {
        let (window, is_last) = (&rest[..rest.len().min(columns + 1)], lines.len() + 1 == rows);
        let end = (window.iter().position(|c| *c == '\n'))
            .or((rest.len() <= columns).then_some(rest.len()))
            .or(window.iter().rposition(|c| *c == ' ').filter(|at| *at > 0 && !is_last))
            .unwrap_or(columns);
        let is_cut = is_last && end < rest.len();
        lines.push(rest[..end.min(columns - usize::from(is_cut))].iter().chain(is_cut.then_some(&'…')).collect());
        rest = &rest[end + usize::from(rest.get(end).is_some_and(|c| c.is_whitespace()))..];
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::broken;

    #[test]
    fn code_breaks_at_spaces_and_ends_with_an_ellipsis() {
        assert_eq!(broken(r#"{"a": [1, 2]}"#, 9, 2), [r#"{"a": [1,"#, "2]}"]);
        assert_eq!(broken("abcdefghijkl", 4, 2), ["abcd", "efg…"]);
        assert_eq!(broken("ab\ncd\nef", 4, 2), ["ab", "cd…"]);
        assert!(broken("ab", 0, 3).is_empty());
    }
}
