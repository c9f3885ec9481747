//! A single still of a view at the cursor, with the sentence about that moment.

use crate::algorithm::{Column, Followed};
use crate::given::StartingPoint;
use crate::lesson::ending::Ending;
use crate::lesson::walkthrough::Walkthrough;
use crate::playback::Playback;
use crate::playground::famous_failures::FamousFailures;
use crate::stage::StillFrame;
use netsplit_base::Level;
use netsplit_drawing::callout;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
pub use netsplit_drawing::still::Still;
use netsplit_drawing::still::{cropped, in_series};
use netsplit_judge::Model;
use netsplit_shared_views::history::Position;
use netsplit_shared_views::rows::{EventRow, VerdictRow};
use netsplit_words as words;

/// Where the sentence about the moment goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StillCaption {
    /// Below the view, in a picture that is cropped to its content.
    Drawn,
    /// The caller shows it, as a slide does. The picture is not cropped, so that a series keeps its size.
    Elsewhere,
}

type Draw<'a> = &'a dyn Fn(&mut Playback, &ViewOptions) -> Option<Scene>;

/// Draws pictures that stand alone, for files and slides.
pub struct Stills<'a> {
    pub(crate) playback: &'a mut Playback,
    pub(crate) has_algorithm: bool,
}

/// An event or a violation that a still can tell.
struct News {
    at_us: u64,
    text: String,
    followed: Followed,
}

impl Stills<'_> {
    /// Whether the pictures have the algorithm beside them, if the system has one. It lights the line that decided their caption.
    pub fn with_algorithm(self, has_algorithm: bool) -> Self {
        Stills { has_algorithm, ..self }
    }

    /// Adds the algorithm to a picture of the cursor's moment that is no still, and so has a size and colors of its own.
    pub fn add_algorithm(&mut self, picture: &mut Scene) {
        if let Some(column) = self.column() {
            column.ring_node(picture);
            column.add_to(picture);
        }
    }

    /// A view at the cursor as a picture that stands alone; `None` if no run has such a view. The size in `options` is ignored.
    pub fn of_view(&mut self, view: &str, options: &ViewOptions, caption: StillCaption) -> Option<Still> {
        self.drawn_by(view, options, caption, &|lab, options| lab.stage().for_still().whole_scene(view, options))
    }

    /// The still of the History view for any model and position.
    pub fn of_history(
        &mut self,
        model: Model,
        position: Position,
        options: &ViewOptions,
        caption: StillCaption,
    ) -> Option<Still> {
        self.drawn_by("history", options, caption, &|lab, whole| {
            let stage = lab.stage().for_still();
            stage.side_by_side("history", whole, &|half| stage.history_or_note(model, position, half))
        })
    }

    /// Like [`of_view`](Self::of_view), for a view with options of its own.
    pub fn drawn_by(&mut self, view: &str, options: &ViewOptions, caption: StillCaption, draw: Draw<'_>) -> Option<Still> {
        let ending = Ending::of(&mut self.playback.run).row();
        let column = if self.has_algorithm { self.column() } else { None };
        let StillFrame { cards, options } = self.playback.stage().still_frame(view, options, ending.as_ref(), column.as_ref());
        let mut scene = draw(self.playback, &options)?;
        if let Some(column) = &column {
            column.ring_node(&mut scene);
        }
        let mut picture = match caption {
            StillCaption::Elsewhere => in_series(scene, &cards),
            StillCaption::Drawn => {
                let sentence = self.sentence(options.selected.as_deref()).unwrap_or_default();
                let caption = beside_callout(&scene, sentence);
                cropped(scene, &cards, &caption)
            }
        };
        if let Some(column) = &column {
            column.add_to(&mut picture);
        }
        Some(Still::of(picture))
    }

    fn column(&mut self) -> Option<Column> {
        let followed = self.followed();
        self.playback.algorithm().column(followed.as_ref())
    }

    /// The decision that belongs to the still's sentence.
    fn followed(&mut self) -> Option<Followed> {
        if FamousFailures::of(&self.playback.run).ended().is_some() {
            return Some(Followed::Caption);
        }
        let is_on_route = Walkthrough::of(&self.playback.run).place().is_some_and(|place| !place.off_route);
        if is_on_route
            || self.playback.story().is_some_and(|story| story.caption.is_some())
            || self.playback.run.story().is_at_ending()
        {
            return Some(self.playback.stage().followed_at_stop());
        }
        Some(self.news()?.followed)
    }

    /// The lesson's sentence, that about a given question, or else the latest news.
    fn sentence(&mut self, selected: Option<&str>) -> Option<String> {
        if self.playback.run.hides_answers() {
            return None;
        }
        if let Some(caption) = self.playback.story().and_then(|story| story.caption) {
            return Some(caption);
        }
        if let Some(answer) = StartingPoint::of(&self.playback.run).answer(selected) {
            return Some(answer.caption);
        }
        let News { at_us, text, .. } = self.news()?;
        if at_us == self.playback.run.session().cursor().moment.at_us {
            return Some(text);
        }
        Some(format!("{}: {text}", words::time(self.playback.run.row_context().lang, at_us)))
    }

    /// With the algorithm, a still tells what the page's caption tells, so that it lights the line that the reader sees lit.
    fn news(&self) -> Option<News> {
        let told = if self.has_algorithm { self.news_in_caption() } else { None };
        told.or_else(|| self.latest_news())
    }

    fn news_in_caption(&self) -> Option<News> {
        let caption = self.playback.narrator.caption();
        let position = self.playback.run.session().cursor().position;
        let event = caption.event.clone().filter(|event| event.n < position);
        caption.verdict.clone().and_then(News::of_violation).or(event.map(News::of_event))
    }

    /// The latest violation or story event.
    fn latest_news(&self) -> Option<News> {
        let events = self.playback.run.event_log().recent(Level::Story, 1).into_iter().map(News::of_event);
        let violations = self.playback.stage().failed_verdicts().into_iter().filter_map(News::of_violation);
        events.chain(violations).max_by_key(|news| news.at_us)
    }
}

impl News {
    fn of_event(event: EventRow) -> News {
        News { at_us: event.at_us, text: event.text, followed: Followed::Event(event.n) }
    }

    fn of_violation(verdict: VerdictRow) -> Option<News> {
        Some(News {
            at_us: verdict.evidence?.at_us,
            text: verdict.text,
            followed: Followed::Violation(verdict.property.to_owned()),
        })
    }
}

/// The caption for a sentence. It does not repeat a whole callout, and completes one that had no room for its reason.
fn beside_callout(scene: &Scene, sentence: String) -> String {
    if label_of(scene, callout::ID) == sentence {
        return String::new();
    }
    let brief = label_of(scene, callout::BRIEF_ID);
    if sentence.contains(brief) { sentence } else { format!("{sentence} {brief}").trim().to_owned() }
}

fn label_of<'a>(scene: &'a Scene, id: &str) -> &'a str {
    scene.find(id).and_then(|shape| shape.label.as_deref()).unwrap_or_default()
}
