//! The decisive quantity of a view, large, on a card.

use super::chip::Fill;
use super::geometry::{Area, Point};
use super::label::{Label, fitting};
use super::scene::{Anchor, Role, Shape};
use super::sheet::Sheet;
use super::text::shortened;

/// The height from which a card prefers stacked lines to lines beside the value, pixels.
const STACKED_FROM: f64 = 120.0;
/// The room for the violation sign, pixels.
const SIGN: f64 = 22.0;

/// A quantity and what it means.
#[derive(Clone, Debug, Default)]
pub struct Figure {
    /// The quantity's name: `Balance`.
    pub title: String,
    pub value: String,
    /// True if the title continues the value, as in `3 charges for 2 orders`.
    pub is_value_first: bool,
    /// A lost value, struck through beside the present one; may be empty.
    pub struck: String,
    /// The finding in a few bold words: `No recovery`; may be empty.
    pub finding: String,
    /// A further remark, shown if there is room: `It should be 5.`
    pub remark: String,
    /// True if the value shows a violation, which makes the card red.
    pub is_violated: bool,
    /// True if the value is what a harmed client gets, which makes only the value red.
    pub is_harm: bool,
}

/// The places of a card's contents.
struct Layout {
    value: Area,
    /// Each label with the middle of its left edge.
    labels: Vec<(Label, Point)>,
    sign: Point,
}

impl Figure {
    /// The figure as one text for screen readers.
    pub fn text(&self) -> String {
        let Figure { title, value, .. } = self;
        let head = if self.is_value_first { format!("{value} {title}") } else { format!("{title}: {value}") };
        let parts = [&head, &self.finding, &self.remark].into_iter().filter(|part| !part.is_empty());
        parts.map(|part| format!("{}.", part.trim_end_matches('.'))).collect::<Vec<_>>().join(" ")
    }

    /// Draws the card, with the id `figure`. A column of 200 by 180 pixels suits it, and so does a strip 56 pixels high.
    /// A card without room for everything drops the remark, and then the finding.
    pub fn draw(&self, sheet: &mut Sheet, area: Area) {
        sheet.panel(area, if self.is_violated { Fill::Tinted(Role::Violated) } else { Fill::Solid(Role::Raised) });
        sheet.reserve(area);
        sheet.describe(area, || "figure".to_owned(), || self.text());
        let brief = Figure { remark: String::new(), ..self.clone() };
        let bare = Figure { finding: String::new(), ..brief.clone() };
        let cut = || Figure { title: shortened(&self.title, 13.0, area.width * 0.7 - 50.0), ..bare.clone() }.beside(area, 0.3);
        let layout = self.layout(area, 40.0).or_else(|| brief.layout(area, 25.0)).or_else(|| bare.layout(area, 20.0));
        let Some(Layout { value, labels, sign }) = layout.or_else(cut) else { return self.draw_value(sheet, area.inset(2.0)) };
        if self.is_violated {
            sheet.violation_sign(sign);
        }
        self.draw_value(sheet, value);
        labels.iter().for_each(|(label, at)| sheet.write(label, *at, Anchor::Start));
    }

    fn role(&self) -> Role {
        if self.is_violated { Role::Violated } else { Role::Ink }
    }

    fn sign_width(&self) -> f64 {
        if self.is_violated { SIGN } else { 0.0 }
    }

    /// A layout that holds all texts. A stacked one leaves at least `value_height` for the value.
    fn layout(&self, area: Area, value_height: f64) -> Option<Layout> {
        let stacked = || self.stacked(area).filter(|layout| layout.value.height >= value_height);
        if area.height >= STACKED_FROM {
            return stacked();
        }
        let share = if self.is_harm { 0.6 } else { 0.45 };
        self.beside(area, share).or_else(stacked).or_else(|| self.beside(area, 0.3).filter(|_| self.remark.is_empty()))
    }

    /// Adds the finding and the remark to a label, in these font sizes.
    fn explained(&self, label: Label, [finding, remark]: [f64; 2], width: f64) -> Label {
        label.line(&self.finding, finding, self.role()).bold().flowed(width).line(&self.remark, remark, Role::Ink).flowed(width)
    }

    fn stacked(&self, area: Area) -> Option<Layout> {
        let inner = area.inset((area.height.min(area.width) / 14.0).floor().clamp(6.0, 12.0));
        let title = Label::new(&self.title, 15.0, Role::Ink).bold().flowed(inner.width);
        let (title, foot) = if self.is_value_first { (Label::default(), title) } else { (title, Label::default()) };
        let foot = self.explained(foot, [14.0, 13.0], inner.width);
        let (head, rest) = inner.split_top(title.height());
        let (mut value, below) = rest.split_top((rest.height - foot.height()).max(0.0));
        let mut sign = Point::new(inner.right() - 7.0, inner.top + 8.0);
        if title.width() + self.sign_width() > inner.width || title.height() < 18.0 {
            (sign.y, value.width) = (value.middle().y, value.width - self.sign_width());
        }
        let fits = title.width().max(foot.width()) <= inner.width + 4.0;
        let labels = [(title, head), (foot, below)].map(|(label, row)| (label, Point::new(row.left, row.middle().y)));
        fits.then(|| Layout { value, labels: labels.into(), sign })
    }

    /// A layout in which the value takes at most this share of the width. The words grow with the height.
    fn beside(&self, area: Area, share: f64) -> Option<Layout> {
        let value = Area { left: area.left + 10.0, width: (area.width - 18.0) * share, ..area.inset(2.0) };
        let (number, struck) = self.values(value);
        let left = value.left + number.width() + if self.struck.is_empty() { 10.0 } else { struck.width() + 18.0 };
        let room = area.right() - 8.0 - self.sign_width() - left;
        let words = |size| self.explained(Label::new(&self.title, size, Role::Ink).flowed(room), [size + 1.0, size - 1.0], room);
        let sizes = (13..=((area.height / 4.5) as u8).clamp(13, 20)).rev().map(f64::from);
        let label = fitting(sizes.map(words), room, area.height - 4.0)?;
        let sign = Point::new(area.right() - 16.0, area.middle().y.min(area.top + 18.0));
        Some(Layout { value, labels: vec![(label, Point::new(left, area.middle().y))], sign })
    }

    /// The value and the lost value, as large as the area allows.
    fn values(&self, area: Area) -> (Label, Label) {
        let size = (area.height / 1.25).min(76.0).floor();
        let struck = Label::first_within([Label::new(&self.struck, (size * 0.45).floor(), Role::Muted)], area.width * 0.35);
        let room = area.width - if self.struck.is_empty() { 0.0 } else { struck.width() + 8.0 };
        let role = if self.is_harm { Role::Violated } else { self.role() };
        (Label::new(&self.value, size, role).bold().within(room), struck)
    }

    fn draw_value(&self, sheet: &mut Sheet, area: Area) {
        let ((value, struck), at) = (self.values(area), Point::new(area.left, area.middle().y));
        sheet.write(&value, at, Anchor::Start);
        if struck.width() > 0.0 {
            let at = at.by(value.width() + 8.0, (value.height() - struck.height()) * 0.25);
            sheet.write(&struck, at, Anchor::Start);
            sheet.push(Shape::line(at.by(-2.0, 0.0), at.by(struck.width() + 2.0, 0.0)).outlined(Role::Muted, 2.0));
        }
    }
}
