//! Rows of texts and order numbers, and the ids of nodes, for all views.

use super::followed;
use super::frame::Frame;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::{SHORT_NAME_MAX, ViewFrame};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::text::abridged_within;
use netsplit_drawing::text::joined;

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
        self.label().width()
    }

    /// Whether the text is a deployed name, which often differs from others only at its end.
    pub(super) fn is_identifier(&self) -> bool {
        let is_compound =
            self.text.contains(['_', '.', '…']) || self.text.contains('-') && self.text.starts_with(char::is_lowercase);
        !self.text.contains(' ') && (is_compound || self.text.chars().count() > SHORT_NAME_MAX)
    }

    /// The label within a width. An identifier that is too long keeps both of its ends.
    pub(super) fn within(&self, width: f64) -> Label {
        if !self.is_identifier() || self.sized(Text::LEAST).width() <= width {
            return self.label().within(width);
        }
        self.tone.of(abridged_within(self.text.trim_start_matches('…'), Text::LEAST * Text::BOLD, width - 0.5)).label()
    }

    pub(super) fn label(&self) -> Label {
        let label = Label::new(&self.text, self.size, self.tone.color());
        if matches!(self.tone, Tone::Quiet | Tone::Plain) { label } else { label.bold() }
    }
}

/// A copy of an event, drawn as the number of its order.
#[derive(Clone, Debug)]
pub(super) struct Ticket {
    pub(super) order: u32,
    pub(super) text: String,
    pub(super) is_followed: bool,
    pub(super) is_poison: bool,
    /// Hidden in its queue, or being retried: drawn dashed.
    pub(super) is_open: bool,
}

impl Ticket {
    pub(super) fn of_order(frame: &Frame<'_>, order: u32) -> Ticket {
        let is_poison = frame.ledger.traces_of(order).next().is_some_and(|trace| trace.event.basket.poison);
        Ticket { order, text: order.to_string(), is_followed: frame.follows(order), is_poison, is_open: false }
    }

    pub(super) fn open(self, is_open: bool) -> Ticket {
        Ticket { is_open, ..self }
    }

    pub(super) fn chip(&self, height: f64) -> Chip {
        let marks = [(self.is_followed, HUE), (self.is_poison, Role::Ink)];
        let fill = match marks.into_iter().find_map(|(has_mark, role)| has_mark.then_some(role)) {
            role if self.is_open => Fill::Dashed(role.unwrap_or(Role::Line)),
            role => role.map_or(Fill::Hollow(Role::Line), Fill::Solid),
        };
        Chip::new(&self.text, fill, height)
    }

    pub(super) fn width(&self, height: f64) -> f64 {
        self.chip(height).width()
    }
}

/// The chips that fit into a row, in their order. Those of the followed order are kept first, and then the first ones.
pub(super) fn fitting(chips: &[Ticket], row: Area) -> Vec<&Ticket> {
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
    let margin = if area.width < 170.0 { 6.0 } else { 11.0 };
    Area { left: area.left + margin, width: (area.width - 2.0 * margin).max(0.0), ..area }
}

/// The point of a row at which something with this anchor stands.
pub(super) fn anchored(row: Area, anchor: Anchor) -> Point {
    let part = match anchor {
        Anchor::Start => 0.0,
        Anchor::Middle => 0.5,
        Anchor::End => 1.0,
    };
    row.corner().by(row.width * part, row.height / 2.0)
}

/// The rest of a row, after this width is used at its anchor.
fn rest(row: Area, anchor: Anchor, used: f64) -> Area {
    Area { left: row.left + if anchor == Anchor::Start { used } else { 0.0 }, width: row.width - used, ..row }
}

pub(super) struct Canvas<'a> {
    pub(super) frame: &'a Frame<'a>,
    pub(super) sheet: Sheet,
    /// True if a rift shows the sides, so that no node needs to name its own.
    pub(super) has_rift: bool,
    /// The areas that select an order.
    orders: Vec<(u32, Area)>,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(frame: &'a Frame<'a>) -> Canvas<'a> {
        Canvas { frame, sheet: Sheet::new(frame.input.options), has_rift: false, orders: Vec::new() }
    }

    /// The word that stands at a node: its status unless it is running, or its side in a draft without a rift.
    pub(super) fn state(&self, node: NodeId) -> Option<String> {
        if self.has_rift { self.frame.fault(node) } else { self.frame.state(node) }
    }

    /// Writes a label into a row, if its place is free. Returns the rest of the row.
    pub(super) fn label(&mut self, row: Area, anchor: Anchor, label: &Label) -> Area {
        if label.width() == 0.0 || !self.sheet.is_free(label.area(anchored(row, anchor), anchor)) {
            return row;
        }
        self.sheet.write(label, anchored(row, anchor), anchor);
        rest(row, anchor, label.width() + 7.0)
    }

    /// Writes a phrase, smaller or shortened if need be.
    pub(super) fn write(&mut self, row: Area, anchor: Anchor, phrase: &Phrase) -> Area {
        self.label(row, anchor, &phrase.sized(phrase.size.min((row.height / 1.25).floor())).within(row.width))
    }

    /// Writes the first of several phrases that fits whole, or none.
    pub(super) fn write_whole(&mut self, row: Area, anchor: Anchor, phrases: &[&Phrase]) -> Area {
        self.label(row, anchor, &Label::first_within(phrases.iter().map(|phrase| phrase.label()), row.width))
    }

    /// Writes a phrase at the right end of a row, and another at the left end if there is room.
    pub(super) fn write_ends(&mut self, row: Area, left: &Phrase, right: &Phrase) {
        let rest = self.write(row, Anchor::End, right);
        self.write_whole(rest, Anchor::Start, &[left]);
    }

    /// Writes lines of code from the top of an area.
    pub(super) fn write_code(&mut self, area: Area, lines: &[String]) {
        for (n, line) in lines.iter().enumerate() {
            let shape =
                Shape::text(area.corner().by(0.0, LINE * (n as f64 + 0.5)), line, Text::LEAST).anchored(Anchor::Start).mono();
            self.sheet.reserve(shape.area());
            self.sheet.push(shape);
        }
    }

    /// Draws the chips that fit into a row, the first one at its anchor. Returns the rest of the row.
    pub(super) fn chips(&mut self, mut row: Area, anchor: Anchor, tickets: &[Ticket]) -> Area {
        for ticket in fitting(tickets, row) {
            let Some(area) = ticket.chip(row.height).place(&mut self.sheet, &[(anchored(row, anchor), anchor)]) else { break };
            self.selects(area, ticket.order);
            row = rest(row, anchor, area.width + CHIP_GAP);
        }
        row
    }

    /// Lets an area select an order.
    pub(super) fn selects(&mut self, area: Area, order: u32) {
        self.sheet.outline(area.inset(-2.0), 7.0, self.frame.actors().highlight(|| followed::id(order)));
        self.orders.push((order, area));
    }

    /// Lets an area select a node, and marks it with a cross while the node is down.
    pub(super) fn selects_node(&mut self, area: Area, node: NodeId, about: impl FnOnce() -> String) {
        let frame = self.frame;
        if frame.is_down(node) {
            self.sheet.cross(area.corner().by(area.width - 1.0, 1.0), 4.9);
        }
        self.sheet.outline(area.inset(-3.5), 12.0, frame.actors().node_highlight(node));
        self.describe_node(area, node, about);
    }

    /// Gives an area a node's id. A screen reader says its name and state, and then `about`.
    pub(super) fn describe_node(&mut self, area: Area, node: NodeId, about: impl FnOnce() -> String) {
        let frame = self.frame;
        let name = || joined([frame.name(node), frame.state(node).unwrap_or_default()], ", ");
        self.sheet.describe(area, || Selectable::Node(node).id(), || joined([name(), about()], ": "));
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

/// The lines of some code, broken at line ends and spaces; `None` unless all of it fits into a width and a height.
pub(super) fn code_lines(code: &str, width: f64, height: f64) -> Option<Vec<String>> {
    let (fits, mut lines) = (|line: &String| line.chars().count() as f64 * Text::LEAST * 0.61 <= width, Vec::<String>::new());
    for (n, word) in code.lines().flat_map(|line| line.split(' ').enumerate()) {
        match lines.last_mut() {
            Some(line) if n > 0 && fits(&format!("{line} {word}")) => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    (lines.len() as f64 * LINE <= height && lines.iter().all(fits)).then_some(lines)
}
