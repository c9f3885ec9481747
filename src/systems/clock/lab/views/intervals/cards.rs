//! The row above the axis: up to two clock readings on large cards, and the figure beside them.

use super::picture::Picture;
use netsplit_drawing::card::Card;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape};

/// A clock reading, which hangs by a stem from its place in a lane.
pub(super) struct Reading {
    pub(super) title: String,
    pub(super) value_us: i64,
    pub(super) role: Role,
    /// True for the time server's reading, with which an estimate is compared.
    pub(super) is_reference: bool,
    /// The y position at which the stem starts.
    pub(super) from_y: f64,
}

impl Picture<'_> {
    /// Draws the figure and the cards, with an arrow of this color from the first card to the second. `key` names the row.
    pub(super) fn cards(&mut self, key: &str, cards: &[Reading], arrow: Option<Role>, figure: &Figure) {
        let moment = self.moment;
        let margin = (self.foot.height * 0.11 - 3.0).max(0.0);
        let row = Area { top: self.foot.top + margin, height: self.foot.height - 2.0 * margin, ..self.foot };
        let stems: Vec<f64> = cards.iter().map(|card| self.axis.x(card.value_us as f64)).collect();
        let (figure_area, room) = self.strip.map_or_else(|| divide(row, &stems), |strip| (strip, row));
        figure.draw(&mut self.sheet, figure_area);
        if !self.columns.is_narrow && !cards.is_empty() {
            let (name, about) = (moment.word(key), moment.word(&format!("{key}.about")));
            self.columns.name(&mut self.sheet, row, (&name, &about), Role::Ink);
        }
        let areas = spread(room, &stems);
        cards.iter().zip(&areas).for_each(|(card, area)| self.stem(card, *area));
        // Decimals matter only between close readings.
        let are_close = matches!(cards, [first, second] if first.value_us.abs_diff(second.value_us) < 5_000);
        let value = |us| if are_close { moment.exact(us) } else { moment.milliseconds(us).0 };
        cards.iter().zip(&areas).for_each(|(card, area)| self.card(card, value(card.value_us), *area));
        if let (Some(role), [first, second]) = (arrow, &areas[..]) {
            let (from, to) = (first.nearest(second.middle()), second.nearest(first.middle()));
            let (direction, width) = (from.direction(to), if self.columns.is_narrow { 3.0 } else { 4.5 });
            self.sheet.arrow(from.along(direction, 5.0), to.along(direction, -5.0), role, width, Head::Filled);
        }
    }

    /// Draws the line from the lane through the card to the axis. It bends if the card had to make way.
    fn stem(&mut self, card: &Reading, area: Area) {
        let top = self.at(card.value_us as f64, card.from_y.min(self.foot.top));
        let (bend, end) = (Point::new(top.x, self.foot.top), Point::new(top.x, self.foot.bottom()));
        let x = top.x.max(area.left + 8.0).min(area.right() - 8.0);
        let points = vec![top, bend, Point::new(x, area.top), Point::new(x, area.bottom()), end];
        self.sheet.push(Shape::polyline(points).outlined(card.role, 2.5));
        self.sheet.reserve(Area { left: top.x - 2.0, top: top.y, width: 4.0, height: bend.y - top.y });
        self.dot(end, card.role);
    }

    fn card(&mut self, card: &Reading, value: String, area: Area) {
        let fill = if card.is_reference { Fill::Tinted(card.role) } else { Fill::Solid(card.role) };
        let title = if area.height < 34.0 { "" } else { &card.title };
        let title = Label::new(title, (area.height * 0.17).floor().min(17.0), fill.ink()).bold();
        let size = ((area.height - title.height() - 3.1) / 1.25).floor().min(64.0);
        let value = Label::new(value, size, fill.ink()).bold();
        Card { lines: vec![value], ..Card::new(fill, title) }.draw(&mut self.sheet, area, Anchor::Middle);
    }
}

/// Gives the figure the end of the row that is farther from the stems. Returns its area and the room for the cards.
fn divide(row: Area, stems: &[f64]) -> (Area, Area) {
    const GAP: f64 = 14.0;
    let width = (row.width * 0.46).min(350.0);
    let rest = row.width - width - GAP;
    if stems.iter().map(|x| x - row.middle().x).sum::<f64>() >= 0.0 {
        (Area { width, ..row }, Area { left: row.right() - rest, width: rest, ..row })
    } else {
        (Area { left: row.right() - width, width, ..row }, Area { width: rest, ..row })
    }
}

/// The areas of one or two cards: as near to their stems as the room allows, with space for an arrow between them.
fn spread(room: Area, stems: &[f64]) -> Vec<Area> {
    let gap = (room.width * 0.1).min(56.0);
    let width = (room.height * 2.1).clamp(108.0, 164.0).min((room.width - gap) / 2.0);
    let inside = |x: f64, reach: f64| x.min(room.right() - reach).max(room.left + reach);
    let card = |x: f64| Area::around(Point::new(x, room.middle().y), width / 2.0, room.height / 2.0);
    let centers: Vec<f64> = stems.iter().map(|x| inside(*x, width / 2.0)).collect();
    match centers[..] {
        [first, second] if (first - second).abs() < width + gap => {
            let middle = inside(first.midpoint(second), width + gap / 2.0);
            let away = (width + gap) / if stems[0] <= stems[1] { 2.0 } else { -2.0 };
            vec![card(middle - away), card(middle + away)]
        }
        _ => centers.into_iter().map(card).collect(),
    }
}
