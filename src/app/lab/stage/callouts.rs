//! The texts in a picture: a lesson's caption, a walkthrough's stop, and the callouts of key events and famous failures.

use super::Stage;
use crate::lesson::story::{PictureCaption, caption_key};
use crate::lesson::walkthrough::WalkthroughRow;
use crate::moments::{KeyEvent, MomentWriter};
use crate::playground::famous_failures::FamousFailures;
use netsplit_drawing::annotation;
use netsplit_drawing::callout::{self, Callout};
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Scene, Shape};
use netsplit_scenario::Compiled;
use netsplit_scenario::measure::split_run;
use netsplit_shared_views::rows::lesson_text;
use netsplit_words::Lang;
use std::cell::RefCell;

/// The distance that a subject may move before its callout gets a new place, pixels.
const DRIFT: f64 = 8.0;

/// In a narrower picture, the reason of a famous failure's last callout would cover the evidence, pixels. The caption has the
/// whole text.
const REASON_WIDTH_MIN: f64 = 480.0;

/// Draws a view together with a text that points into it.
#[derive(Clone, Copy)]
pub(crate) struct Callouts<'a> {
    stage: &'a Stage<'a>,
}

/// The callout of a key event.
pub(crate) struct MomentCallout {
    pub(crate) key_event: KeyEvent,
    /// Its shapes in each view that shows it. They are kept because the search for a place is too slow for every frame, and
    /// because a moving message would push the callout around.
    placed: RefCell<Vec<Placed>>,
}

struct Placed {
    view: String,
    size: (f64, f64),
    lang: Lang,
    subject: Option<Area>,
    shapes: Vec<Shape>,
}

impl<'a> Callouts<'a> {
    pub(crate) fn of(stage: &'a Stage<'a>) -> Callouts<'a> {
        Callouts { stage }
    }

    /// The picture with the callout of a key event; `None` if the focused run has no such callout.
    pub(crate) fn callout_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let callout = self.stage.callout?;
        if callout.key_event.run() != self.stage.run.focus() || options.draft.is_some() {
            return None;
        }
        let text = Callout::of_sentences(&MomentWriter::of(self.stage.run).meaning_of(&callout.key_event)?);
        let mut scene = self.scene_for_callout(view, options)?;
        if self.is_told_elsewhere(options) {
            return Some(scene);
        }
        let subject = callout.subject_area(&scene);
        let mut wanted =
            Placed { view: view.to_owned(), size: (scene.width, scene.height), lang: options.lang, subject, shapes: Vec::new() };
        let mut placed = callout.placed.borrow_mut();
        if !placed.iter().any(|known| known.serves_for(&wanted)) {
            wanted.shapes = annotation::over(&scene, &text, subject);
            placed.retain(|known| known.view != view);
            placed.push(wanted);
        }
        scene.shapes.extend_from_slice(&placed.iter().find(|known| known.view == view)?.shapes);
        Some(scene)
    }

    /// The last frame of a famous failure with its callout; `None` at any other moment, and if the callout is about the other
    /// run.
    pub(crate) fn famous_failure_ending(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let famous_failure = FamousFailures::of(self.stage.run).ended()?;
        let (text, subject) = famous_failure.callout(options.lang)?;
        let (run, subject) = split_run(subject);
        if run != self.stage.run.focus() || options.draft.is_some() {
            return None;
        }
        // A remedy's callout says what has gone well, even if another rule is still broken.
        let is_violated = !famous_failure.has_remedy() && self.stage.run.session().part(run).violation_count() > 0;
        let mut callout = Callout { is_violated, ..Callout::of_sentences(text) };
        if options.width < REASON_WIDTH_MIN {
            callout.reason.clear();
        }
        let mut scene = self.scene_for_callout(view, options)?;
        if self.is_told_elsewhere(options) {
            return Some(scene);
        }
        let subject = annotation::subject_area(&scene, &self.stage.run.story().subject_id(subject));
        let shapes = annotation::over(&scene, &callout, subject);
        scene.shapes.extend(shapes);
        Some(scene)
    }

    /// The text of a callout for which this picture has too little room: the last one of a famous failure, or a view's own.
    pub(super) fn left_out(&self, scene: &Scene) -> Option<String> {
        self.left_out_ending(scene).or_else(|| scene.find(callout::BRIEF_ID)?.label.clone())
    }

    /// In a pair, the callout may stand on the other run's picture.
    fn left_out_ending(&self, scene: &Scene) -> Option<String> {
        let run = self.stage.run;
        if run.is_pair() || run.hides_answers() {
            return None;
        }
        let (text, _) = FamousFailures::of(run).ended()?.callout(run.lang())?;
        let lacks_reason = scene.width < REASON_WIDTH_MIN && !Callout::of_sentences(text).reason.is_empty();
        let is_whole = scene.find(callout::ID).is_some() && !lacks_reason;
        if is_whole { None } else { Some(text.to_owned()) }
    }

    /// Whether the page has a playground's callout below the picture, as on a phone.
    fn is_told_elsewhere(&self, options: &ViewOptions) -> bool {
        options.callout_elsewhere && !self.stage.is_still
    }

    /// A view without its own callout, and with the ids by which another one finds its subject.
    fn scene_for_callout(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let naming = if options.naming == Naming::None { Naming::Ids } else { options.naming };
        self.stage.bare_scene(view, &ViewOptions { naming, callout_elsewhere: true, ..options.clone() })
    }

    /// The picture of a run on its route. A stop's text stands in a band below the view, unless the caller shows it elsewhere.
    pub(crate) fn route_scene(&self, place: &WalkthroughRow, view: &str, options: &ViewOptions) -> Option<Scene> {
        let scenario = self.stage.run.run_kind().scenario()?;
        let has_band = !options.callout_elsewhere;
        let subjects = &scenario.lesson.story.written.subjects;
        let mut options = ViewOptions { callout_elsewhere: true, ..options.clone() };
        // The way to a stop already has that stop's parts, because its messages may go to them.
        for about in subjects.iter().skip(place.stop + if place.text.is_some() { 1 } else { 2 }) {
            let introduced = about.split(',').filter_map(|subject| subject.trim().strip_prefix('+'));
            options.withheld.extend(introduced.map(|subject| self.stage.run.story().subject_id(subject)));
        }
        // The band stays between the stops, so that the picture does not jump.
        let lasting_band = if has_band { self.tallest_band(scenario, options.width) } else { 0.0 };
        let callout = match &place.text {
            Some(text) if !self.stage.playing && options.draft.is_none() => Callout::of_sentences(text),
            _ => return self.scene_above(lasting_band, view, &options),
        };
        if options.naming == Naming::None {
            options.naming = Naming::Ids;
        }
        let band = if has_band { annotation::band_height(&callout, options.width).max(lasting_band) } else { 0.0 };
        let mut scene = self.scene_above(band, view, &options)?;
        if let Some(about) = subjects.get(place.stop) {
            let ids = about.split(',').map(|subject| self.stage.run.story().subject_id(subject.trim().trim_start_matches('+')));
            annotation::dim_around(&mut scene, &Vec::from_iter(ids));
        }
        if has_band {
            annotation::add_in_band(&mut scene, &callout, band);
        }
        Some(scene)
    }

    fn tallest_band(&self, scenario: &Compiled, width: f64) -> f64 {
        let mut tallest: f64 = 0.0;
        for (stop, caption) in scenario.lesson.story.written.captions.iter().enumerate() {
            let text = lesson_text(self.stage.run.lang(), &scenario.lesson, &caption_key(stop), caption);
            tallest = tallest.max(annotation::band_height(&Callout::of_sentences(text), width));
        }
        tallest
    }

    /// A view that leaves the lowest `band` pixels of the stage empty, but no more than half of it.
    fn scene_above(&self, band: f64, view: &str, options: &ViewOptions) -> Option<Scene> {
        let mut upper = ViewOptions { height: (options.height - band).max(options.height / 2.0), ..options.clone() };
        for (_, _, y) in &mut upper.moved {
            *y = (*y * options.height / upper.height.max(1.0)).min(1.0);
        }
        let mut scene = self.stage.bare_scene(view, &upper)?;
        scene.height = options.height;
        Some(scene)
    }

    /// The author's caption for the current step, with the shape that it points at. `None` during playback, at an ending where
    /// the measured outcome replaces it, and if it names no subject in the focused run.
    pub(crate) fn caption_on_picture(&self) -> Option<PictureCaption> {
        let scenario = self.stage.run.run_kind().scenario()?;
        if self.stage.playing || self.stage.run.story().is_at_outcome(scenario) {
            return None;
        }
        let step = self.stage.run.story().step_at_cursor()?;
        let (run, subject) = split_run(scenario.lesson.story.written.subjects.get(step)?.trim());
        if run != self.stage.run.focus() || subject.is_empty() {
            return None;
        }
        Some(PictureCaption {
            text: self.stage.run.story().written_caption(scenario, step)?,
            subject: self.stage.run.story().subject_id(subject),
        })
    }
}

impl MomentCallout {
    pub(crate) fn of(key_event: KeyEvent) -> MomentCallout {
        MomentCallout { key_event, placed: RefCell::default() }
    }

    /// Whether a picture has had room for it.
    pub(crate) fn is_drawn(&self) -> bool {
        self.placed.borrow().iter().any(|placed| !placed.shapes.is_empty())
    }

    fn subject_area(&self, scene: &Scene) -> Option<Area> {
        let own = self.key_event.shape.as_ref().and_then(|shape| annotation::subject_area(scene, shape));
        own.or_else(|| annotation::subject_area(scene, &format!("node:{}", self.key_event.subject.0)))
    }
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
