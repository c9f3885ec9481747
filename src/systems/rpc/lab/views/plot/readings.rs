//! The values at the cursor: beside it, each near its curve, or on a narrow stage in a strip above the plot.

use super::{OFFERED, Plot};
use netsplit_drawing::figure::Figure;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The space between two readings, pixels.
const GAP: f64 = 6.0;

/// A curve's value at the cursor.
pub(super) struct Reading {
    /// The height of the curve there.
    pub(super) y: f64,
    pub(super) role: Role,
    pub(super) content: Content,
}

pub(super) enum Content {
    /// The decisive quantity.
    Card(Figure),
    /// A number that every stage shows, and its unit.
    Main(String, String),
    /// A less important one. The strip has no room for it.
    Level(String, String),
}

impl Reading {
    /// The font size of a number.
    fn size(&self, plot: &Plot<'_>) -> f64 {
        plot.size(match self.content {
            Content::Main(..) if self.role == OFFERED => 36.0,
            Content::Level(..) if plot.chart.subjects.contains(&super::Subject::Latency) => 20.0,
            _ => 26.0,
        })
    }

    fn height(&self, plot: &Plot<'_>) -> f64 {
        match self.content {
            Content::Card(_) => (plot.columns.side.height * 0.43).clamp(64.0, 132.0),
            _ => self.size(plot) * 1.25,
        }
    }

    fn draw(&self, sheet: &mut Sheet, area: Area, size: f64) {
        match &self.content {
            Content::Card(figure) => {
                figure.draw(sheet, area);
                if !figure.is_violated {
                    sheet.push(Shape::rect(area.corner(), area.width, area.height, 6.0).outlined(self.role, 1.5));
                }
            }
            Content::Main(number, unit) | Content::Level(number, unit) => {
                let number = Label::new(number, size, self.role).bold().within(area.width * 0.6);
                let at = Point::new(area.left, area.middle().y);
                sheet.write(&number, at, Anchor::Start);
                let indent = number.width() + 6.0;
                let unit = Label::new(unit, (size * 0.6).floor().min(14.0), self.role).within(area.width - indent);
                sheet.write(&unit, at.by(indent, size * 0.12), Anchor::Start);
            }
        }
    }
}

/// Marks each reading on the cursor and writes its value. `readings` are ordered from top to bottom.
pub(super) fn draw(sheet: &mut Sheet, plot: &Plot<'_>, readings: Vec<Reading>) {
    if plot.axis.shows(plot.chart.now_us) {
        for reading in readings.iter().rev() {
            let dot = Shape::circle(Point::new(plot.past().1, reading.y), if plot.is_large { 5.5 } else { 4.0 });
            sheet.push(dot.filled(reading.role).outlined(Role::Paper, 1.0));
        }
    }
    if plot.columns.is_narrow { draw_strip(sheet, plot, &readings) } else { draw_column(sheet, plot, readings) }
}

fn draw_strip(sheet: &mut Sheet, plot: &Plot<'_>, readings: &[Reading]) {
    let strip = plot.columns.side;
    let (card, rest) = strip.split_left(strip.width * 0.62);
    let mut row = rest.split_left(8.0).1.split_top(strip.height / 3.0).0;
    for reading in readings {
        match reading.content {
            Content::Card(_) => reading.draw(sheet, card, 0.0),
            Content::Main(..) => {
                reading.draw(sheet, row, 14.0);
                row.top += row.height;
            }
            Content::Level(..) => {}
        }
    }
}

/// Moves readings down until they are clear of each other, and then up until they fit. Those that cannot fit are left out.
fn draw_column(sheet: &mut Sheet, plot: &Plot<'_>, mut readings: Vec<Reading>) {
    let column = Area { left: plot.past().1 + 20.0, ..plot.columns.side };
    while readings.iter().map(|reading| reading.height(plot) + GAP).sum::<f64>() - GAP > column.height {
        let level = readings.iter().rposition(|reading| matches!(reading.content, Content::Level(..)));
        let Some(last) = level.or(readings.iter().rposition(|it| matches!(it.content, Content::Main(..)))) else { return };
        readings.remove(last);
    }
    let mut free = column.top;
    let below_previous = |reading: &Reading| {
        let height = reading.height(plot);
        let top = free.max(reading.y - height / 2.0);
        free = top + height + GAP;
        Area { top, height, ..column }
    };
    let mut areas: Vec<Area> = readings.iter().map(below_previous).collect();
    let mut limit = column.bottom();
    for area in areas.iter_mut().rev() {
        area.top = area.top.min(limit - area.height);
        limit = area.top - GAP;
    }
    readings.iter().zip(areas).for_each(|(reading, area)| reading.draw(sheet, area, reading.size(plot)));
}
