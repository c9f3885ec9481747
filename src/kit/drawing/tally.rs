//! Two quorums as two rows with a column for each server. A column that is in both is outlined.

use super::chip::Fill;
use super::geometry::{Area, Point};
use super::label::{Label, fitting};
use super::scene::{Anchor, Dash, Role, Shape, Text};
use super::sheet::{Sheet, rounded};
use super::text::joined;
use super::value::{Value, ValueState};

/// The height of the form whose titles stand left of their rows.
pub const STRIP: f64 = 62.0;
/// The least height of the form whose titles stand above and below the rows.
const CARD: f64 = 122.0;

/// A server's part in a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    In,
    Out,
    /// It was asked, and said no.
    Refused,
}

/// The size of a quorum. The default is not shown.
#[derive(Clone, Debug, Default)]
pub struct Count {
    /// `3 of 5`.
    pub text: String,
    /// `3/5`.
    short: String,
}

impl Count {
    /// `members` of `all` servers, which `text` says in the viewer's language.
    pub fn share(members: usize, all: usize, text: String) -> Count {
        Count { text, short: format!("{members}/{all}") }
    }

    /// A number without a total.
    pub fn bare(members: usize) -> Count {
        Count { text: members.to_string(), short: members.to_string() }
    }
}

/// One row.
#[derive(Clone, Debug)]
pub struct Quorum {
    /// `Has x = 9`.
    pub title: String,
    pub count: Count,
    pub hue: Role,
    /// The value in a member's box, such as `9`. Without one, members are discs with a tick.
    pub value: Option<String>,
    /// One for each column.
    pub marks: Vec<Mark>,
}

/// One or two quorums of the same servers.
#[derive(Clone, Debug)]
pub struct Tally {
    /// The servers' names.
    pub names: Vec<String>,
    pub upper: Quorum,
    pub lower: Option<Quorum>,
    /// A sentence at the foot, if there is room. May be empty.
    pub remark: String,
    /// The remark in a strip, where it stands beside the names: `Not committed`. May be empty.
    pub short_remark: String,
}

impl Tally {
    /// The tally in sentences for screen readers.
    pub fn text(&self) -> String {
        let sentence = |row: &Quorum| {
            let members = self.names.iter().zip(&row.marks).filter(|(_, mark)| **mark == Mark::In).map(|(name, _)| &**name);
            let count = if row.count.text.is_empty() { String::new() } else { format!(" ({})", row.count.text) };
            format!("{}{count}: {}. ", row.title, Vec::from_iter(members).join(", "))
        };
        (self.rows().map(sentence).collect::<String>() + &self.remark).trim().to_owned()
    }

    /// Draws the tally at the top of an area, with the id `tally`, and returns the part that it covers. The full form takes
    /// 48 pixels for each server and 300 in height; a strip of [`STRIP`] pixels suits a phone.
    pub fn draw(&self, sheet: &mut Sheet, area: Area) -> Area {
        let used = if area.height < CARD { self.draw_strip(sheet, area) } else { self.draw_card(sheet, area) };
        sheet.reserve(used);
        sheet.describe(used, || "tally".to_owned(), || self.text());
        used
    }

    pub fn rows(&self) -> impl Iterator<Item = &Quorum> {
        [&self.upper].into_iter().chain(&self.lower)
    }

    fn draw_card(&self, sheet: &mut Sheet, area: Area) -> Area {
        let is_large = area.width >= 220.0 && area.height >= 220.0;
        let (pad, size, title) = if is_large { (14.0, 15.0, 36.0) } else { (6.0, 13.0, 25.0) };
        let inner = area.inset(pad);
        let side = (inner.width / self.names.len() as f64 * 0.72).min((inner.height - 2.0 * title) / 3.2).min(34.0).floor();
        let grid = Area { top: inner.top + title, height: side * if self.lower.is_some() { 3.2 } else { 2.0 }, ..inner };
        let bottom = grid.bottom() + if self.lower.is_some() { title } else { 0.0 };
        let remark = Label::default().paragraph(&self.remark, size - 1.0, Role::Ink, false, inner.width - 8.0);
        let has_remark = remark.width() > 0.0 && bottom + 16.0 + remark.height() <= inner.bottom();
        let used = Area { height: bottom + pad - area.top + if has_remark { 16.0 + remark.height() } else { 0.0 }, ..area };
        sheet.panel(used, Fill::Solid(Role::Raised));
        for (row, y) in self.rows().zip([inner.top + size * 0.7, bottom - size * 0.7]) {
            let name = Label::new(&row.title, size, row.hue).bold();
            let counts = [&row.count.text, &row.count.short].map(|text| Label::new(text, size, row.hue));
            let count = fitting(counts, inner.width - name.width() * 12.0 / size - 10.0, title).unwrap_or_default();
            sheet.write(&name.within(inner.width - count.width() - 9.0), Point::new(inner.left + 2.0, y), Anchor::Start);
            sheet.write(&count, Point::new(inner.right() - 2.0, y), Anchor::End);
        }
        self.draw_grid(sheet, grid, side);
        if has_remark {
            let left = Point::new(inner.left + 2.0, bottom + 5.0);
            sheet.push(Shape::line(left, left.by(inner.width - 8.0, 0.0)).outlined(Role::Line, 1.0).faded(0.4));
            sheet.write(&remark, left.by(0.0, 10.0 + remark.height() / 2.0), Anchor::Start);
        }
        used
    }

    fn draw_strip(&self, sheet: &mut Sheet, area: Area) -> Area {
        let used = Area { height: area.height.min(STRIP), ..area };
        sheet.panel(used, Fill::Solid(Role::Raised));
        let inner = used.inset(5.0);
        let (titles, grid) = inner.split_left((inner.width - 30.0 * self.names.len() as f64).max(inner.width * 0.36));
        let side = (grid.height / 3.1).floor();
        for (row, y) in self.rows().zip([grid.top + side / 2.0, grid.bottom() - side / 2.0]) {
            let count = &row.count.text;
            let both = joined([&row.title, count], ": ");
            let wordings = [&both, &row.title, count];
            let label = Label::first_within(wordings.map(|text| Label::new(text, 13.0, row.hue).bold()), titles.width - 8.0);
            sheet.write(&label, Point::new(titles.left + 3.0, y), Anchor::Start);
        }
        let remark = Label::first_within([Label::new(&self.short_remark, 12.0, Role::Ink)], titles.width - 8.0);
        sheet.write(&remark, Point::new(titles.left + 3.0, grid.top + side * 1.55), Anchor::Start);
        self.draw_grid(sheet, grid, side);
        used
    }

    /// Draws the marks at the top and the bottom of an area, and the names between them.
    fn draw_grid(&self, sheet: &mut Sheet, grid: Area, side: f64) {
        let step = grid.width / self.names.len() as f64;
        for (n, name) in self.names.iter().enumerate() {
            let x = grid.left + step * (n as f64 + 0.5);
            let is_shared = self.lower.is_some() && self.rows().all(|row| row.marks.get(n) == Some(&Mark::In));
            if is_shared {
                let half = (step / 2.0 - 1.0).min((side / 2.0 + 7.0).max(Text::width_of(name, 8.0) + 4.0));
                let column = Area::around(Point::new(x, grid.middle().y), half, grid.height / 2.0 + (side / 5.0).floor());
                sheet.push(
                    rounded(column, side / 3.0).filled(Role::Paper).outlined(Role::Ink, if side > 24.0 { 2.5 } else { 1.5 }),
                );
            }
            let label = |text: &str| {
                let label = Label::new(text, (side * 0.42).floor(), if is_shared { Role::Ink } else { Role::Muted });
                if is_shared { label.bold() } else { label }
            };
            let label = Label::first_within([label(name), label(name.trim_start_matches(char::is_alphabetic))], step - 4.0);
            sheet.write(&label, Point::new(x, grid.top + side * 1.6), Anchor::Middle);
            for (row, y) in self.rows().zip([grid.top + side / 2.0, grid.bottom() - side / 2.0]) {
                row.draw_mark(sheet, n, Area::around(Point::new(x, y), side / 2.0, side / 2.0));
            }
        }
    }
}

impl Quorum {
    /// Draws the mark of the server with this number.
    pub fn draw_mark(&self, sheet: &mut Sheet, column: usize, area: Area) {
        let (at, radius) = (area.middle(), area.width * 0.46);
        match (self.marks.get(column).copied().unwrap_or(Mark::Out), &self.value) {
            (Mark::In, Some(value)) => {
                let fits = !value.is_empty() && Text::width_of(value, 14.0) <= area.width * 0.9;
                Value::new(if fits { value } else { "✓" }, self.hue, ValueState::Followed).draw(sheet, area);
            }
            (Mark::Out, Some(_)) => Value::new("", self.hue, ValueState::Missing).draw(sheet, area),
            (Mark::In, None) => sheet.tick_disc(at, radius, self.hue),
            (Mark::Out, None) => sheet.push(Shape::circle(at, radius).stroked(Role::Line, 1.3, Dash::Dotted)),
            (Mark::Refused, _) => {
                sheet.sign_disc(at, radius);
                sheet.cross(at, radius * 0.4);
            }
        }
    }
}
