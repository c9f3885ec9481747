//! A speech bubble that touches its subject. A picture has at most one, and it never lies on a rift.

use super::geometry::{Area, Point};
use super::label::Label;
use super::scene::{Anchor, Role, Shape, Text};
use super::sheet::{Sheet, rounded};

/// The id of the callout's shape.
pub const ID: &str = "callout";
/// Its id if the reason had no room. The page then adds the shape's label to the caption.
pub const BRIEF_ID: &str = "callout-brief";
/// The font sizes and the widths of the text, best first.
const FORMS: [(f64, f64); 7] =
    [(14.0, 210.0), (14.0, 290.0), (13.0, 160.0), (12.0, 290.0), (12.0, 170.0), (12.0, 116.0), (12.0, 84.0)];
/// The lengths of the tail, best first.
const TAILS: [f64; 4] = [11.0, 24.0, 44.0, 70.0];
/// The same for a crowded picture, where the bubble also has a narrower margin.
const TIGHT_FORMS: [(f64, f64); 6] = [(12.0, 330.0), (12.0, 220.0), (12.0, 170.0), (12.0, 140.0), (12.0, 110.0), (12.0, 72.0)];
const TIGHT_TAILS: [f64; 6] = [7.0, 15.0, 26.0, 38.0, 54.0, 76.0];

/// A bold line and its reason.
#[derive(Clone, Debug, Default)]
pub struct Callout {
    pub title: String,
    /// May be empty.
    pub reason: String,
    /// True if it tells of a violation or of harm to a user, which makes it red.
    pub is_violated: bool,
}

impl Callout {
    pub fn new(title: impl Into<String>, reason: impl Into<String>) -> Callout {
        Callout { title: title.into(), reason: reason.into(), is_violated: false }
    }

    /// The callout whose bold line is a text's first sentence.
    pub fn of_sentences(text: &str) -> Callout {
        let end = [". ", "? "].into_iter().filter_map(|mark| text.find(mark)).min();
        let (title, reason) = text.split_at(end.map_or(text.len(), |end| end + 1));
        Callout::new(title, reason.trim())
    }

    /// The bold line in this font size, and the reason below it, in lines of this width.
    pub fn label(&self, size: f64, width: f64) -> Label {
        let title = Label::default().paragraph(&self.title, size, self.role(), true, width);
        title.paragraph(&self.reason, size - 1.0, Role::Ink, false, width)
    }

    /// The callout as one text for screen readers.
    pub fn text(&self) -> String {
        format!("{} {}", self.title, self.reason).trim().to_owned()
    }

    /// Draws the callout at the first of these subjects that has room. If need be it loses its reason, then its bubble, and at last
    /// its place, so that only the caption has it. Returns its area.
    pub fn draw(&self, sheet: &mut Sheet, subjects: &[Area]) -> Option<Area> {
        self.draw_whole(sheet, subjects).or_else(|| self.draw_brief(sheet, subjects))
    }

    /// Draws only the bold line, with or without its bubble.
    pub fn draw_brief(&self, sheet: &mut Sheet, subjects: &[Area]) -> Option<Area> {
        self.draw_title(sheet, subjects).or_else(|| self.draw_bare(sheet, subjects))
    }

    /// Draws the bubble with the reason, if it has room.
    pub fn draw_whole(&self, sheet: &mut Sheet, subjects: &[Area]) -> Option<Area> {
        let (subject, place) =
            subjects.iter().find_map(|subject| Some((*subject, self.place(sheet, *subject, &self.reason)?)))?;
        Some(self.paint(sheet, subject, place, ID))
    }

    /// Draws the bubble without the reason, if it has room.
    pub fn draw_title(&self, sheet: &mut Sheet, subjects: &[Area]) -> Option<Area> {
        let (subject, place) = subjects.iter().find_map(|subject| Some((*subject, self.place(sheet, *subject, "")?)))?;
        Some(self.paint(sheet, subject, place, BRIEF_ID))
    }

    fn draw_bare(&self, sheet: &mut Sheet, subjects: &[Area]) -> Option<Area> {
        if sheet.callout_elsewhere {
            return None;
        }
        let labels = TIGHT_FORMS.map(|(size, width)| Label::default().paragraph(&self.title, size, self.role(), true, width));
        let place = |subject: &Area, gap: f64| {
            labels.iter().find_map(|label| {
                let mut areas = around(*subject, (label.width(), label.height()), gap).map(|area| sheet.room.pulled_in(area));
                areas.find(|area| sheet.is_free(*area) && !area.overlaps(*subject)).map(|area| (area, label))
            })
        };
        let found = [4.0, 12.0, 24.0].into_iter().find_map(|gap| subjects.iter().find_map(|subject| place(subject, gap)));
        let area = found.and_then(|(area, label)| sheet.label(label, &[(area.middle(), Anchor::Middle)]));
        if !subjects.is_empty() {
            sheet.describe(area.unwrap_or(Area::around(Point::default(), 0.0, 0.0)), || BRIEF_ID.to_owned(), || self.text());
        }
        area
    }

    fn paint(&self, sheet: &mut Sheet, subject: Area, (area, label): (Area, Label), id: &str) -> Area {
        let role = self.role();
        sheet.push(rounded(area, 8.0).filled(Role::Paper).outlined(role, 1.5));
        draw_tail(sheet, area, subject, role);
        sheet.write(&label, Point::new(area.middle().x - label.width() / 2.0, area.middle().y), Anchor::Start);
        sheet.reserve(area);
        sheet.describe(area, || id.to_owned(), || self.text());
        area
    }

    pub(crate) fn role(&self) -> Role {
        if self.is_violated { Role::Violated } else { Role::Ink }
    }

    /// The best free area, with the label that fits it. A short tail counts most, then few covered lines, then a large font.
    fn place(&self, sheet: &Sheet, subject: Area, reason: &str) -> Option<(Area, Label)> {
        if sheet.callout_elsewhere {
            return None;
        }
        let label = |(size, width): (f64, f64)| {
            // A title that is slightly too long widens the first form, instead of leaving one word on a line.
            let whole = Text::width_of(&self.title, size * Text::BOLD) + 1.0;
            let width = if (size, width) == FORMS[0] && whole < 280.0 { width.max(whole) } else { width };
            let title = Label::default().paragraph(&self.title, size, self.role(), true, width);
            title.paragraph(reason, size - 1.0, Role::Ink, false, width)
        };
        best_place(sheet, subject, &FORMS.map(|form| (label(form), form.0 - 6.0)), &TAILS)
            .or_else(|| best_place(sheet, subject, &TIGHT_FORMS.map(|form| (label(form), 3.5)), &TIGHT_TAILS))
    }
}

/// The best free area for one of these labels, each given with its margin.
fn best_place(sheet: &Sheet, subject: Area, labels: &[(Label, f64)], tails: &[f64]) -> Option<(Area, Label)> {
    tails.iter().find_map(|&tail| {
        let places = labels.iter().filter(|(label, _)| label.width() > 0.0).flat_map(|(label, pad)| {
            let size = (label.width() + 2.5 * pad, label.height() + 2.0 * pad - 2.0);
            around(subject, size, tail).map(move |area| (sheet.room.pulled_in(area), label))
        });
        let free = places.filter(|(area, _)| {
            sheet.is_free(*area) && !area.overlaps(subject.inset(-6.0)) && !sheet.room.blocks(ends(*area, subject))
        });
        free.min_by_key(|(area, _)| sheet.room.covered(*area)).map(|(area, label)| (area, label.clone()))
    })
}

/// The areas of one size at a distance from the subject: right of it, left, below and above, first centered and then shifted.
fn around(subject: Area, (width, height): (f64, f64), gap: f64) -> impl Iterator<Item = Area> {
    let (right, down) = ((subject.width + width) / 2.0 + gap, (subject.height + height) / 2.0 + gap);
    [0.0, 0.5, -0.5, 1.0, -1.0].into_iter().flat_map(move |slide: f64| {
        let (x, y) = (slide * (width / 2.0 - 14.0), slide * (height / 2.0 - 12.0));
        [(right, y), (-right, y), (x, down), (x, -down)]
            .map(|(x, y)| Area::around(subject.middle().by(x, y), width / 2.0, height / 2.0))
    })
}

/// The root of the tail on the bubble's edge, and its tip at the subject.
pub fn ends(area: Area, subject: Area) -> (Point, Point) {
    let (inner, middle) = (area.inset(13.0_f64.min(area.height / 2.0)).nearest(subject.middle()), subject.middle());
    let is_beside = area.left >= subject.right() || area.right() <= subject.left;
    let edge = area.nearest(middle);
    let root = if is_beside { Point::new(edge.x, inner.y) } else { Point::new(inner.x, edge.y) };
    let tip = subject.nearest(if is_beside { Point::new(root.x, middle.y) } else { Point::new(middle.x, root.y) });
    (root, tip.along(tip.direction(root), 2.0))
}

pub fn draw_tail(sheet: &mut Sheet, area: Area, subject: Area, role: Role) {
    let (root, tip) = ends(area, subject);
    let is_beside = root.x <= area.left || root.x >= area.right();
    let along = if is_beside { Point::new(0.0, 1.0) } else { Point::new(1.0, 0.0) };
    let corners = vec![root.along(along, -6.0), tip, root.along(along, 6.0)];
    // The fill reaches into the bubble, where it hides the outline.
    let inside = root.along(tip.direction(root), 2.0);
    sheet.push(
        Shape::polygon([&corners[..], &[inside.along(along, 6.0), inside.along(along, -6.0)]].concat()).filled(Role::Paper),
    );
    sheet.push(Shape::polyline(corners).outlined(role, 1.5));
    sheet.reserve(Area::around(root.towards(tip, 0.4), 4.0, 4.0));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::ViewOptions;

    #[test]
    fn a_callout_stands_on_the_free_side_of_its_subject_or_is_left_out() {
        let callout = Callout::new("S5 has x = 9.", "It would not vote for S4, which lacks the write.");
        let subject = Area { left: 300.0, top: 80.0, width: 40.0, height: 40.0 };
        let mut sheet = Sheet::new(&ViewOptions::sized(640.0, 200.0));
        sheet.reserve(Area { left: 300.0, top: 0.0, width: 340.0, height: 200.0 });
        let area = callout.draw(&mut sheet, &[subject]).expect("there is room on the left");
        assert!((6.0..=12.0).contains(&(subject.left - area.right())), "{area:?}");
        sheet.reserve(Area { left: 0.0, top: 0.0, width: 300.0, height: 200.0 });
        assert!(callout.draw(&mut sheet, &[subject]).is_none());
        assert!(sheet.finish(String::new()).find(BRIEF_ID).is_some(), "the caption gets it");
    }
}
