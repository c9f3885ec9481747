//! A run as a deck of slides. A [`Storyboard`] chooses the moments and their words, and this file adds the pictures and links.
//!
//! `walkthrough` has a slide per stop, and `lesson` follows the steps. Any other run is told by `played`.
//!
//! A lesson's deck is played only forward, so no picture or link gives away a later step.

mod lesson;
mod played;
mod recap;
mod scripted;
mod walkthrough;

use crate::algorithm::{AlgorithmReader, Column, Followed};
use crate::inspect::system::SystemGuide;
use crate::lesson::ending::Ending;
use crate::moments::MomentWriter;
use crate::narrator::Caption;
use crate::run::origin::stated_origin;
use crate::run::{OpenRun, Spent};
use crate::stage::{MomentCallout, Stage, StillFrame};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::still::{StatusCard, Still, in_series};
use netsplit_judge::Model;
use netsplit_share::link::Attachments;
use netsplit_shared_views::history::Position;
use netsplit_shared_views::problem::Problem;
use serde::Serialize;
use std::ops::RangeInclusive;

/// The most slides that are drawn.
const SLIDES_MAX: usize = 60;

/// The slides of a run.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Deck {
    /// The title of the whole deck.
    pub title: String,
    /// A sentence or two for a title page.
    pub about: String,
    /// The earliest time of a slide.
    pub from_us: u64,
    /// The latest time of a slide.
    pub to_us: u64,
    /// The number of slides in that range.
    pub count: usize,
    /// Their times. A shorter range of a played run has those within it, and a first and a last slide of its own.
    pub moments_us: Vec<u64>,
    /// Empty if there are more than 60.
    pub slides: Vec<Slide>,
}

/// One moment of a run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Slide {
    /// One line.
    pub title: String,
    /// Plain text, with a line break between paragraphs.
    pub text: String,
    /// The possible answers, if the slide asks for a prediction.
    pub choices: Vec<String>,
    /// The view at that moment.
    pub picture: Still,
    /// The view's id.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub view: String,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// A packed link that opens this moment, unless the run is too large for one.
    #[cfg_attr(feature = "ts", ts(type = "Uint8Array | null"))]
    pub link: Option<Vec<u8>>,
}

/// Which part of a run becomes slides, and how it is drawn.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct DeckOptions {
    /// The view of a played run. By default it is the one with which the run opens.
    pub view: Option<String>,
    /// By default, the run's opening.
    pub from_us: Option<u64>,
    /// By default, the end of the story, or the furthest time played on this branch.
    pub to_us: Option<u64>,
    /// The layout and the moved nodes of a played run.
    pub paint: Option<ViewOptions>,
    /// The model of the History view. By default it is linearizability.
    pub model: Option<Model>,
    /// The text of a lesson that is not built in, for the links.
    pub own_lesson: Option<String>,
    /// Whether each picture has the algorithm beside it, if the system has one.
    pub algorithm: bool,
    /// Whether the deck has at most four slides: the question, a turning point, the result, and a lesson's fix or takeaway.
    pub summary: bool,
}

/// The moments and words of one kind of deck. It works on a run of its own, such as a [`OpenRun::replica`].
trait Storyboard {
    /// Finds the slides. It is called again for as long as it returns `None`, which means that the time budget ran out.
    fn outline(&mut self, spent: Spent<'_>) -> Option<Outline>;

    /// Puts its run at a slide of the outline; `None` as above. The indexes rise, but a range may skip some.
    fn draft(&mut self, index: usize, spent: Spent<'_>) -> Option<Draft>;

    /// The run from which the latest draft gets its picture and its link.
    fn run(&mut self) -> &mut OpenRun;
}

/// See [`Deck`].
struct Outline {
    title: String,
    about: String,
    moments_us: Vec<u64>,
}

/// A [`Slide`] without its picture and link.
struct Draft {
    title: String,
    text: String,
    choices: Vec<String>,
    view: String,
    /// Their size and language are ignored.
    options: ViewOptions,
    /// The key event whose callout the picture has.
    callout: Option<MomentCallout>,
    /// The decision whose line the algorithm lights.
    followed: Option<Followed>,
}

/// A deck that is being made.
pub struct PendingDeck {
    storyboard: Box<dyn Storyboard>,
    range_us: RangeInclusive<u64>,
    model: Model,
    own_lesson: Option<String>,
    has_algorithm: bool,
    /// The storyboard's indexes of the slides in the range, once the outline is known.
    chosen: Option<Vec<usize>>,
    deck: Deck,
}

impl Deck {
    /// The slides of a run, which stays as it is.
    pub fn of(open: &OpenRun, options: &DeckOptions) -> Result<Deck, Problem> {
        let mut pending = PendingDeck::new(open, options)?;
        while !pending.work(&mut |_| false)? {}
        Ok(pending.deck)
    }
}

impl PendingDeck {
    /// Like [`Deck::of`], for a caller that works in slices.
    pub fn new(open: &OpenRun, options: &DeckOptions) -> Result<PendingDeck, Problem> {
        let range_us = options.from_us.unwrap_or(0)..=options.to_us.unwrap_or(u64::MAX);
        if range_us.is_empty() {
            return Err(no_slides(open));
        }
        if options.view.as_deref().is_some_and(|view| !SystemGuide::of(open).views().contains(&view)) {
            return Err(no_such_view(open));
        }
        let storyboard = if let Some(stops) = walkthrough::storyboard(open, options)? {
            stops
        } else if let Some(steps) = lesson::storyboard(open, options)? {
            steps
        } else {
            played::storyboard(open, options)?
        };
        let model = options.model.unwrap_or(Model::Linearizable);
        let own_lesson = options.own_lesson.clone();
        Ok(PendingDeck {
            storyboard,
            range_us,
            model,
            own_lesson,
            has_algorithm: options.algorithm,
            chosen: None,
            deck: Deck::default(),
        })
    }

    /// The deck so far. Its `count` is 0 until the moments are found.
    pub fn deck(&self) -> &Deck {
        &self.deck
    }

    /// Works until the time budget is spent, and returns whether the deck is done.
    pub fn work(&mut self, spent: Spent<'_>) -> Result<bool, Problem> {
        if self.chosen.is_none() {
            let Some(outline) = self.storyboard.outline(spent) else { return Ok(false) };
            self.choose(outline)?;
        }
        while let Some(index) = self.next_index() {
            let Some(draft) = self.storyboard.draft(index, spent) else { return Ok(false) };
            let slide = self.slide_of(draft)?;
            self.deck.slides.push(slide);
            if spent(0) {
                break;
            }
        }
        Ok(self.next_index().is_none())
    }

    fn choose(&mut self, Outline { title, about, mut moments_us }: Outline) -> Result<(), Problem> {
        let chosen: Vec<usize> = (0..moments_us.len()).filter(|index| self.range_us.contains(&moments_us[*index])).collect();
        moments_us.retain(|at_us| self.range_us.contains(at_us));
        let (Some(&from_us), Some(&to_us)) = (moments_us.iter().min(), moments_us.iter().max()) else {
            return Err(no_slides(self.storyboard.run()));
        };
        self.deck = Deck { title, about, from_us, to_us, count: chosen.len(), moments_us, slides: Vec::new() };
        self.chosen = Some(chosen);
        Ok(())
    }

    fn next_index(&self) -> Option<usize> {
        if self.deck.count > SLIDES_MAX {
            return None;
        }
        self.chosen.as_ref()?.get(self.deck.slides.len()).copied()
    }

    fn slide_of(&mut self, draft: Draft) -> Result<Slide, Problem> {
        let Draft { title, mut text, choices, view, options, callout, followed } = draft;
        let ending = Ending::of(self.storyboard.run()).row();
        let open = &*self.storyboard.run();
        let stage = Stage { callout: callout.as_ref(), ..Stage::paused(open).for_still() };
        let view = view_without_spoilers(&stage, view);
        let no_caption = Caption::default();
        let column =
            if self.has_algorithm { AlgorithmReader::new(open, &no_caption, false).column(followed.as_ref()) } else { None };
        let StillFrame { cards, options } = stage.still_frame(&view, &options, ending.as_ref(), column.as_ref());
        let scene = if view == "history" && self.model != Model::Linearizable {
            stage.side_by_side(&view, &options, &|half| stage.history_or_note(self.model, Position::Evidence, half))
        } else {
            stage.whole_scene(&view, &options)
        };
        let picture = picture_of(scene.ok_or_else(|| no_such_view(open))?, &cards, column.as_ref());
        if let Some(meaning) = callout
            .filter(|callout| !callout.is_drawn())
            .and_then(|callout| MomentWriter::of(open).meaning_of(&callout.key_event))
        {
            text = format!("{text}\n{meaning}");
        }
        let scenario = match open.run_kind().opened_lesson() {
            Some(lesson) if self.own_lesson.is_none() && !lesson.id.is_empty() => Some(lesson.id.as_str()),
            _ => None,
        };
        let link = open.link_without_marks(scenario);
        let origin = Some(stated_origin(open, &link.plan));
        let attached = Attachments { lesson: self.own_lesson.clone(), engine: open.user_program().engine_version(), origin };
        let link = link.pack_all(attached).ok();
        Ok(Slide { title, text, choices, picture, view, at_us: open.session().cursor().moment.at_us, link })
    }
}

fn picture_of(mut view: Scene, cards: &[StatusCard], column: Option<&Column>) -> Still {
    let Some(column) = column else { return Still::of(in_series(view, cards)) };
    column.ring_node(&mut view);
    let mut picture = in_series(view, cards);
    column.add_to(&mut picture);
    Still::of(picture)
}

/// While answers are hidden, the page offers only the views that can hide them, and so does a deck.
fn view_without_spoilers(stage: &Stage<'_>, view: String) -> String {
    let allowed = if stage.run.hides_answers() { stage.question_views() } else { Vec::new() };
    match allowed.first() {
        Some(first) if !allowed.contains(&view.as_str()) => (*first).to_owned(),
        _ => view,
    }
}

fn no_slides(open: &OpenRun) -> Problem {
    Problem::new(open.lang(), "no-slides", "options.from_us", &[])
}

fn no_such_view(open: &OpenRun) -> Problem {
    Problem::new(open.lang(), "bad-choice", "options.view", &[("choices", &SystemGuide::of(open).views().join(", "))])
}
