//! The still of a view at the cursor, with what the page shows around that view: the card, failed checks and the caption.

use super::Playback;
use netsplit_base::{Level, RunSide};
use netsplit_drawing::callout;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::Scene;
pub use netsplit_drawing::still::Still;
use netsplit_drawing::still::{StatusCard, stage_size};
use netsplit_judge::Model;
use netsplit_toolkit::own_cluster;
use netsplit_view::history::Position;
use netsplit_view::rows::VerdictRow;
use netsplit_words as words;

/// The stage of a pair is at least as large as that of so many nodes, because each run gets only half of it.
const PAIR_ROWS: usize = 11;
/// A system with a layout of its own groups its nodes, and needs no more room than so many.
const GROUPED_ROWS: usize = 10;

/// Where the sentence about the moment goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StillCaption {
    /// Below the view, in a picture that is cropped to its content.
    Drawn,
    /// The caller shows it, as a slide does. The picture is not cropped, so that a series keeps its size.
    Elsewhere,
}

type Draw<'a> = &'a dyn Fn(&mut Playback, &ViewOptions) -> Option<Scene>;

impl Playback {
    /// A view at the cursor as a picture that stands alone; `None` if no run has such a view. The size in `options` is ignored.
    pub fn still(&mut self, view: &str, options: &ViewOptions, caption: StillCaption) -> Option<Still> {
        self.still_by(view, options, caption, &|lab, options| lab.whole_scene(view, options))
    }

    /// The still of the History view for any model and position.
    #[doc(hidden)]
    pub fn history_still(
        &mut self,
        model: Model,
        position: Position,
        options: &ViewOptions,
        caption: StillCaption,
    ) -> Option<Still> {
        let draw_run = |lab: &Playback, stage: &ViewOptions| {
            if lab.lacks_view("history") { lab.scene("history", stage) } else { Some(lab.history_scene(model, position, stage)) }
        };
        self.still_by("history", options, caption, &|lab, stage| lab.side_by_side("history", stage, &draw_run))
    }

    /// Like [`still`](Self::still), for a view with options of its own.
    #[doc(hidden)]
    pub fn still_by(&mut self, view: &str, options: &ViewOptions, caption: StillCaption, draw: Draw<'_>) -> Option<Still> {
        let selected = options.selected.as_deref();
        let mut cards = self.status_cards(selected);
        let mut options = self.still_options(options);
        if let Some(failure) = self.failure_card() {
            // Beside a card, a failed check does not move the view. The space-time diagram has no chip for it.
            if view == "space-time" || (!cards.is_empty() && !self.is_pair()) {
                cards.push(failure);
            } else {
                options.verdicts_elsewhere = false;
            }
        }
        (options.width, options.height) = stage_size(self.still_rows(view), &cards);

        // Only a paused picture has callouts and evidence.
        let was_playing = std::mem::replace(&mut self.playing, false);
        self.is_still = true;
        let scene = draw(self, &options);
        self.is_still = false;
        self.playing = was_playing;

        let scene = scene?;
        if caption == StillCaption::Elsewhere {
            return Some(Still::in_series(scene, &cards));
        }
        let sentence = self.still_sentence(selected).unwrap_or_default();
        let caption = beside_callout(&scene, sentence);
        Some(Still::cropped(scene, &cards, &caption))
    }

    /// The number of nodes or lanes for which the stage needs room.
    fn still_rows(&self, view: &str) -> usize {
        let mut rows = self.session.run().cluster().nodes();
        let (width, height) = stage_size(rows, &[]);
        let has_own_layout = own_cluster(&self.view_input(&ViewOptions::sized(width, height))).is_some();
        if has_own_layout && view != "space-time" {
            rows = rows.min(GROUPED_ROWS);
        }
        if self.is_pair() { rows.max(PAIR_ROWS) } else { rows }
    }

    /// The viewer's arrangement and selection, without the pointer, the focus and unfinished gestures.
    fn still_options(&self, options: &ViewOptions) -> ViewOptions {
        let is_on_route = self.walkthrough().is_some_and(|place| !place.off_route);
        ViewOptions {
            hover: None,
            focus: None,
            draft: None,
            chosen: Vec::new(),
            hueless: false,
            naming: Naming::Full,
            verdicts_elsewhere: true,
            callout_elsewhere: options.callout_elsewhere || is_on_route,
            lang: self.row_context().lang,
            ..options.clone()
        }
    }

    fn drawn_runs(&self) -> &'static [RunSide] {
        if self.is_pair() { &RunSide::BOTH } else { &[RunSide::First] }
    }

    /// The answer to a given question, or else what the clients of each run get. A picture without answers poses its own question.
    fn status_cards(&self, selected: Option<&str>) -> Vec<StatusCard> {
        let mut cards = Vec::new();
        let has_card = self.is_playground() || self.kind.is_made_lesson();
        if self.hides_answers() || !has_card {
            return cards;
        }
        if let Some(answer) = self.given_answer(selected) {
            let instruction = words::text(self.row_context().lang, &format!("{}.given.select", self.plans[0].system));
            let reason = answer.reason.replace(instruction.unwrap_or_default(), "").trim().to_owned();
            return vec![StatusCard { headline: answer.headline, reason, is_red: false }];
        }
        for service in self.drawn_runs().iter().filter_map(|run| self.service(*run)) {
            cards.push(StatusCard { headline: service.headline, reason: service.reason, is_red: service.harm });
        }
        cards
    }

    fn failed_verdicts(&self) -> Vec<VerdictRow> {
        let mut verdicts = Vec::new();
        for run in self.drawn_runs() {
            verdicts.extend(self.with_focus(*run, Playback::verdicts));
        }
        verdicts.retain(|verdict| verdict.status == "violated");
        verdicts
    }

    fn failure_card(&self) -> Option<StatusCard> {
        let properties: Vec<&str> = self.failed_verdicts().iter().map(|verdict| verdict.property).collect();
        if properties.is_empty() || self.hides_answers() {
            return None;
        }
        let headline = words::violated_properties(self.row_context().lang, &properties);
        Some(StatusCard { headline, reason: String::new(), is_red: true })
    }

    /// The lesson's sentence, that about a given question, or else the latest news.
    fn still_sentence(&mut self, selected: Option<&str>) -> Option<String> {
        if self.hides_answers() {
            return None;
        }
        if let Some(caption) = self.story().and_then(|story| story.caption) {
            return Some(caption);
        }
        if let Some(answer) = self.given_answer(selected) {
            return Some(answer.caption);
        }
        let (at_us, text) = self.latest_news()?;
        if at_us == self.session.cursor().moment.at_us {
            return Some(text);
        }
        Some(format!("{}: {text}", words::time(self.row_context().lang, at_us)))
    }

    /// The time and the sentence of the latest violation or story event.
    fn latest_news(&self) -> Option<(u64, String)> {
        let mut news = Vec::new();
        for event in self.recent(Level::Story, 1) {
            news.push((event.at_us, event.text));
        }
        for verdict in self.failed_verdicts() {
            if let Some(evidence) = verdict.witness {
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
