//! A single still of a view at the cursor, with the sentence about that moment.

use crate::given::StartingPoint;
use crate::lesson::ending::Ending;
use crate::playback::Playback;
use crate::stage::StillFrame;
use netsplit_base::Level;
use netsplit_drawing::callout;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
pub use netsplit_drawing::still::Still;
use netsplit_judge::Model;
use netsplit_shared_views::history::Position;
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
}

impl Stills<'_> {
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
        let StillFrame { cards, options } = self.playback.stage().still_frame(view, options, ending.as_ref());
        let scene = draw(self.playback, &options)?;
        if caption == StillCaption::Elsewhere {
            return Some(Still::in_series(scene, &cards));
        }
        let sentence = self.sentence(options.selected.as_deref()).unwrap_or_default();
        let caption = beside_callout(&scene, sentence);
        Some(Still::cropped(scene, &cards, &caption))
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
        let (at_us, text) = self.latest_news()?;
        if at_us == self.playback.run.session().cursor().moment.at_us {
            return Some(text);
        }
        Some(format!("{}: {text}", words::time(self.playback.run.row_context().lang, at_us)))
    }

    /// The time and the sentence of the latest violation or story event.
    fn latest_news(&self) -> Option<(u64, String)> {
        let mut news = Vec::new();
        for event in self.playback.run.event_log().recent(Level::Story, 1) {
            news.push((event.at_us, event.text));
        }
        for verdict in self.playback.stage().failed_verdicts() {
            if let Some(evidence) = verdict.evidence {
                news.push((evidence.at_us, verdict.text));
            }
        }
        news.into_iter().max_by_key(|(at_us, _)| *at_us)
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
