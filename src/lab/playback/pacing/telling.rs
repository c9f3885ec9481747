//! The words of a decisive event. Its caption says what happened, and its callout what that means.

use super::scout::Highlight;
use crate::playback::Playback;
use netsplit_drawing::annotation;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Scene, Shape};
use netsplit_view::rows::{EventRow, RowContext};
use netsplit_words::render::{self, Arg};
use netsplit_words::{self as words, Lang};
use std::cell::RefCell;

/// The real time for reading a callout: per character, at least and at most, in milliseconds.
const CHARACTER_MS: f64 = 36.0;
const READING_MS_MIN: f64 = 1_500.0;
const READING_MS_MAX: f64 = 3_000.0;
/// The distance that a subject may move before its callout gets a new place, pixels.
const DRIFT: f64 = 8.0;

/// A callout's shapes in each view that shows it. They are kept because the search for a place is too slow for every frame, and
/// because a moving message would push the callout around.
#[derive(Default)]
pub(super) struct PlacedCallouts(RefCell<Vec<Placed>>);

struct Placed {
    view: String,
    size: (f64, f64),
    lang: Lang,
    subject: Option<Area>,
    shapes: Vec<Shape>,
}

impl Playback {
    /// The event's row, with the sentence of its decisive note.
    pub(super) fn caption_of(&self, highlight: &Highlight) -> Option<EventRow> {
        let mut row = EventRow { weighty: true, ..self.event(highlight.position - 1)? };
        if row.key != highlight.kind.note {
            let note = row.notes.iter().find(|note| note.key == highlight.kind.note)?;
            row.key = note.key;
            row.rule = note.rule;
            row.text = note.text.clone();
        }
        Some(row)
    }

    /// The text of the event's callout. It describes the correct protocol, so a run with a broken rule or a violation has none.
    pub(super) fn meaning_of(&self, highlight: &Highlight) -> Option<String> {
        let which = highlight.run();
        if !self.plans[which.index()].mutants.is_empty() || self.session.part(which).fallen() > 0 {
            return None;
        }
        Some(self.fill_for(highlight, highlight.kind.meaning))
    }

    /// A text of the catalog, with the event's nodes and the arguments of its note.
    pub(super) fn fill_for(&self, highlight: &Highlight, key: &str) -> String {
        let RowContext { lang, names } = self.context_of(highlight.run());
        let who = render::nodes(*lang, &highlight.nodes, names.nodes);
        let group = [("who", Arg::Words(who)), ("many", Arg::Number(highlight.nodes.len() as u64))];
        let template = render::fill(words::word(*lang, key), &group);
        words::fill_note(*lang, &template, &highlight.note, highlight.event.node(), names)
    }

    /// The real time for which playback dwells on the event, milliseconds.
    pub(super) fn reading_ms(&self, highlight: &Highlight) -> f64 {
        let Some(meaning) = self.meaning_of(highlight) else { return READING_MS_MAX };
        (CHARACTER_MS * meaning.chars().count() as f64).clamp(READING_MS_MIN, READING_MS_MAX)
    }

    /// The callout of the event on which playback dwells, unless a picture has had room for it.
    pub(in crate::playback) fn undrawn_callout(&self) -> Option<String> {
        let is_drawn = self.pacer()?.callouts.0.borrow().iter().any(|placed| !placed.shapes.is_empty());
        if is_drawn { None } else { self.pacing().callout }
    }

    /// The picture with the callout of the event on which playback dwells; `None` if the focused run has no such callout.
    pub(in crate::playback) fn dwelling_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let pacer = self.pacer()?;
        let highlight = pacer.dwells_on.as_ref()?;
        if highlight.run() != self.focus() || options.draft.is_some() {
            return None;
        }
        let callout = Callout::of_sentences(&self.meaning_of(highlight)?);
        let naming = if options.naming == Naming::None { Naming::Ids } else { options.naming };
        let mut scene = self.bare_scene(view, &ViewOptions { naming, callout_elsewhere: true, ..options.clone() })?;
        let subject = subject_area(&scene, highlight);
        let mut wanted =
            Placed { view: view.to_owned(), size: (scene.width, scene.height), lang: options.lang, subject, shapes: Vec::new() };
        let mut placed = pacer.callouts.0.borrow_mut();
        if !placed.iter().any(|known| known.serves_for(&wanted)) {
            wanted.shapes = annotation::over(&scene, &callout, subject);
            placed.retain(|known| known.view != view);
            placed.push(wanted);
        }
        scene.shapes.extend_from_slice(&placed.iter().find(|known| known.view == view)?.shapes);
        Some(scene)
    }
}

fn subject_area(scene: &Scene, highlight: &Highlight) -> Option<Area> {
    if let Some(shape) = &highlight.shape
        && let Some(area) = annotation::subject_area(scene, shape)
    {
        return Some(area);
    }
    annotation::subject_area(scene, &format!("node:{}", highlight.subject.0))
}

impl Placed {
    fn serves_for(&self, other: &Placed) -> bool {
        let has_stayed = match (self.subject, other.subject) {
            (Some(before), Some(now)) => before.middle().distance(now.middle()) < DRIFT,
            (before, now) => before.is_none() && now.is_none(),
        };
        has_stayed && self.view == other.view && self.size == other.size && self.lang == other.lang
    }
}
