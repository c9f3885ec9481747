//! The callout below the rows of a failure: its title, and a line for each decisive step. Where their links have no room, the page lists
//! the steps below the picture instead.

use super::story::Story;
use netsplit_drawing::callout::{BRIEF_ID, ID};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};

/// The least width that a step's text keeps beside its link.
const TEXT_MIN: f64 = 240.0;
/// The height of a line with a link, which a finger must hit.
const LINK_ROW: f64 = 26.0;

/// How much of a story the callout shows.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Form {
    Large,
    Small,
    TitleOnly,
}

pub(super) struct StoryCallout {
    /// The whole title if a part of it is left out, for the caption.
    uncut: Option<String>,
    padding: f64,
    title: Label,
    lines: Vec<Line>,
    /// The whole story, for screen readers.
    pub(super) sentences: String,
}

struct Line {
    text: Label,
    link: Label,
    spoken: String,
}

impl Line {
    fn height(&self) -> f64 {
        (self.text.height() + 4.0).max(LINK_ROW)
    }
}

impl StoryCallout {
    pub(super) fn new(story: &Story, width: f64, form: Form) -> StoryCallout {
        let (padding, title_size, size) = if form == Form::Large { (10.0, 17.0, 14.0) } else { (5.0, 13.0, 12.0) };
        let room = width - 3.0 * padding;
        let (title, details) = story.title.split_at(story.title.find(". ").map_or(story.title.len(), |end| end + 1));
        let uncut = (form == Form::TitleOnly && !details.is_empty()).then(|| story.title.clone());
        let details = if uncut.is_some() { "" } else { details.trim() };
        let title = Label::default().paragraph(title, title_size, Role::Violated, true, room);
        let link = |n: usize| Label::new(&story.steps[n].place.link, size - 1.0, Role::Ink);
        let beside = room - (0..story.steps.len()).map(|n| link(n).width() + padding).fold(0.0, f64::max);
        let lines = story.steps.iter().enumerate().filter(|_| form != Form::TitleOnly && beside >= TEXT_MIN).map(|(n, step)| {
            let spoken = format!("{} {}", step.text, step.place.link);
            Line { text: Label::default().paragraph(&step.text, size, Role::Ink, false, beside), link: link(n), spoken }
        });
        let sentences = story.steps.iter().fold(story.title.clone(), |all, step| format!("{all} {}", step.text));
        StoryCallout {
            uncut,
            padding,
            title: title.paragraph(details, size, Role::Ink, false, room),
            lines: lines.collect(),
            sentences,
        }
    }

    pub(super) fn height(&self) -> f64 {
        self.title.height() + self.lines.iter().map(Line::height).sum::<f64>() + 2.0 * self.padding
    }

    /// Ids: `step:0` for the link of the first step.
    pub(super) fn draw(&self, sheet: &mut Sheet, area: Area) {
        sheet.push(rounded(area, 8.0).filled(Role::Paper).outlined(Role::Violated, 2.0));
        let (id, text) = self.uncut.as_ref().map_or((ID, &self.sentences), |title| (BRIEF_ID, title));
        sheet.describe(area, || id.to_owned(), || text.clone());
        let (left, right) = (area.left + 1.5 * self.padding, area.right() - 1.5 * self.padding);
        let mut top = area.top + self.padding + self.title.height();
        sheet.write(&self.title, Point::new(left, top - self.title.height() / 2.0), Anchor::Start);
        for (n, line) in self.lines.iter().enumerate() {
            let end = Point::new(right, top + line.height() / 2.0 + 2.0);
            sheet.write(&line.text, Point::new(left, end.y), Anchor::Start);
            let link = line.link.area(end, Anchor::End);
            sheet.write(&line.link, end, Anchor::End);
            let under = Point::new(link.left, link.bottom());
            sheet.push(Shape::line(under, under.by(link.width, 0.0)).outlined(Role::Muted, 1.0));
            sheet.describe(
                Area::around(link.middle(), link.width / 2.0, LINK_ROW / 2.0),
                || format!("step:{n}"),
                || line.spoken.clone(),
            );
            top += line.height();
        }
    }
}
