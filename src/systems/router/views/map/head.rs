//! The head of the map: the headline's figure, and its bar beside or below it.

use super::headline::Headline;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::{NARROW, ViewOptions};
use crate::drawing::scene::{Anchor, Role, Scene, Shape};
use crate::drawing::sheet::Sheet;

/// Lower pictures have no head.
const LEAST_HEIGHT: f64 = 150.0;
/// Lower pictures that are narrow have no bar.
const BAR_FROM_HEIGHT: f64 = 200.0;
/// Lower pictures that are narrow have no room for the figure's remark.
const REMARK_FROM_HEIGHT: f64 = 270.0;

/// The areas of the head. They depend only on the picture's size, so the map does not move when the headline changes.
#[derive(Default)]
pub(super) struct Head {
    figure: Option<Area>,
    bar: Option<Area>,
    /// The font size of the bar's labels.
    size: f64,
}

impl Head {
    pub(super) fn new(&ViewOptions { width, height, .. }: &ViewOptions) -> Head {
        if height < LEAST_HEIGHT {
            return Head::default();
        }
        if width < NARROW {
            let card = if height >= REMARK_FROM_HEIGHT { 56.0 } else { 40.0 };
            let figure = Area { left: 6.0, top: 2.0, width: (width - 12.0).max(1.0), height: card };
            let bar = Area { left: 8.0, top: figure.bottom() + 3.0, width: (width - 16.0).max(1.0), height: 28.0 };
            return Head { figure: Some(figure), bar: (height >= BAR_FROM_HEIGHT).then_some(bar), size: 12.0 };
        }
        let (card, size) = if height >= 420.0 && width >= 860.0 { (68.0, 17.0) } else { (54.0, 13.0) };
        let figure = Area { left: 16.0, top: 4.0, width: (width * 0.44).min(460.0), height: card };
        let left = figure.right() + 24.0;
        Head { figure: Some(figure), bar: Some(Area { left, top: 10.0, width: width - 16.0 - left, height: card - 10.0 }), size }
    }

    /// The lower edge, where the map begins.
    pub(super) fn bottom(&self) -> f64 {
        [self.figure, self.bar].into_iter().flatten().map(|area| area.bottom() + 2.0).fold(0.0, f64::max)
    }

    pub(super) fn draw(&self, scene: &mut Scene, options: &ViewOptions, headline: &Headline) {
        let Some(figure) = self.figure else { return };
        let mut sheet = Sheet::new(options);
        // A zoomed map reaches up to here.
        sheet.push(Shape::rect(Point::default(), options.width, self.bottom(), 0.0).filled(Role::Paper));
        headline.figure.draw(&mut sheet, figure);
        match self.bar {
            Some(area) if headline.compares => self.draw_alternatives(&mut sheet, area, headline),
            Some(area) if !headline.parts.is_empty() => self.draw_sum(&mut sheet, area, headline),
            _ => {}
        }
        scene.shapes.extend(sheet.finish(String::new()).shapes);
    }

    /// Draws the parts end to end, each with its label below.
    fn draw_sum(&self, sheet: &mut Sheet, area: Area, headline: &Headline) {
        let (bar, below) = area.split_top(area.height * 0.45);
        sheet.push(Shape::rect(bar.corner(), bar.width, bar.height, 0.0).filled(Role::Line).faded(0.2));
        let whole = headline.whole.max(headline.parts.iter().map(|part| part.amount).sum()).max(1);
        let (mut left, mut free) = (bar.left, bar.left);
        for part in &headline.parts {
            let width = bar.width * part.amount as f64 / whole as f64;
            sheet.push(Shape::rect(Point::new(left, bar.top), width, bar.height, 0.0).filled(part.role));
            let label = Label::new(&part.label, self.size, part.role).bold().within(bar.right() - free);
            let x = left.max(free).min(bar.right() - label.width());
            sheet.write(&label, Point::new(x, below.middle().y + 1.0), Anchor::Start);
            (left, free) = (left + width, x + label.width() + self.size);
        }
    }

    /// Draws a row for each part: its label, then its bar.
    fn draw_alternatives(&self, sheet: &mut Sheet, area: Area, headline: &Headline) {
        let whole = headline.parts.iter().map(|part| part.amount).fold(headline.whole, u64::max);
        let (labels, bars) = area.split_left((self.size * 18.0).min(area.width * 0.65));
        let (pitch, first) = (area.height / 2.0, 2.0 - headline.parts.len() as f64);
        for (row, part) in headline.parts.iter().enumerate() {
            let y = area.top + pitch * (row as f64 + 0.5 + first / 2.0);
            let label = Label::new(&part.label, self.size, part.role).bold().within(labels.width - 8.0);
            sheet.write(&label, Point::new(labels.left, y), Anchor::Start);
            let width = bars.width * part.amount as f64 / whole as f64;
            sheet.push(Shape::rect(Point::new(bars.left, y - pitch * 0.38), width, pitch * 0.76, 0.0).filled(part.role));
        }
    }
}
