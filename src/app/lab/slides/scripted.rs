//! A deck whose moments and words come from a scenario. Walkthroughs and lessons write theirs into it.

use super::{DeckOptions, Draft, Outline, Storyboard};
use crate::run::{OpenRun, Spent};
use crate::stage::Stage;
use crate::stage::callouts::Callouts;
use netsplit_drawing::layout::ViewOptions;
use netsplit_scenario::{Compiled, Lesson, OriginKind};
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::lesson_text;
use netsplit_sim::plan::{Intervention, Moment, Plan};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang};

/// The most characters of a title, if a shorter one can take its place.
const TITLE_MAX: usize = 80;
/// The most characters of a slide's text: four lines.
const TEXT_MAX: usize = 380;

/// A scenario's run, played forward as a reader plays it. It has no future, so no picture or link can give that away.
pub(super) struct Performance {
    pub(super) open: OpenRun,
    actions: Vec<Intervention>,
    taken: usize,
}

/// A moment, and the view that shows it.
#[derive(Clone)]
pub(super) struct Shot {
    pub(super) at: Moment,
    pub(super) view: String,
}

pub(super) struct ScriptedDeck {
    lang: Lang,
    title: String,
    about: String,
    /// A lesson's run with the fix is the second.
    runs: Vec<Performance>,
    pages: Vec<Page>,
    shown_run: usize,
    /// A summary keeps only the start of a text that needs several slides.
    is_summary: bool,
}

struct Page {
    run: usize,
    shot: Shot,
    title: String,
    text: String,
    choices: Vec<String>,
}

impl Performance {
    /// `plan` has the actions of all steps. The language and the hidden answers are those of `open`.
    pub(super) fn new(open: &OpenRun, scenario: &Compiled, mut plan: Plan) -> Result<Performance, Problem> {
        let lang = open.lang();
        if open.code_waits() {
            return Err(Problem::new(lang, "code-waits", "", &[]));
        }
        let actions = std::mem::take(&mut plan.interventions);
        let session = Session::open(plan, Config::default(), toolkit::open).map_err(|error| Problem::of_plan(lang, error))?;
        let mut own = OpenRun::of_lesson(session, lang, scenario.clone(), OriginKind::of_script(scenario));
        own.set_answers(open.answers());
        Ok(Performance { open: own, actions, taken: 0 })
    }

    /// Plays on to a moment, and takes the actions before it; `None` if the time budget ran out first.
    pub(super) fn play_to(&mut self, target: Moment, spent: Spent<'_>) -> Option<()> {
        while let Some(next) = self.actions.get(self.taken).cloned()
            && next.at < target
        {
            self.open.approach(next.at, spent)?;
            // The same run has accepted this action before.
            let _ = self.open.act(next.action);
            self.taken += 1;
        }
        self.open.approach(target, spent)
    }
}

impl ScriptedDeck {
    pub(super) fn new(title: String, about: String, run: Performance, options: &DeckOptions) -> ScriptedDeck {
        let lang = run.open.lang();
        ScriptedDeck { lang, title, about, runs: vec![run], pages: Vec::new(), shown_run: 0, is_summary: options.summary }
    }

    /// The slides that are added from now on show this run.
    pub(super) fn continue_with(&mut self, run: Performance) {
        self.runs.push(run);
    }

    /// Adds a slide, or several if the text is long. Empty paragraphs are left out.
    pub(super) fn add(&mut self, shot: &Shot, title: &str, paragraphs: &[&str]) {
        let mut parts = split(&joined(paragraphs));
        if self.is_summary {
            parts.truncate(1);
        }
        let count = parts.len();
        for (index, text) in parts.into_iter().enumerate() {
            let title = if count > 1 { format!("{title} ({}/{count})", index + 1) } else { title.to_owned() };
            self.push(shot, &title, text, Vec::new());
        }
    }

    /// Adds a slide with choices. `topic` is its title, if that fits.
    pub(super) fn add_prediction(&mut self, shot: &Shot, topic: &str, question: &str, choices: Vec<String>) {
        if fits_title(topic) && topic != question {
            let text = words::format(self.lang, "slides.prediction", &[("question", &one_line(question))]);
            self.push(shot, topic, text, choices);
        } else {
            self.push(shot, words::word(self.lang, "slides.predict"), one_line(question), choices);
        }
    }

    /// Adds the first slide. The scenario's question is its title, if that fits.
    pub(super) fn add_setting(&mut self, shot: &Shot, question: &str, paragraphs: &[&str]) {
        let title = if fits_title(question) { question } else { words::word(self.lang, "slides.setup") };
        self.add(shot, title, paragraphs);
    }

    pub(super) fn add_takeaway(&mut self, shot: &Shot, takeaway: &str) {
        if !takeaway.is_empty() {
            self.add(shot, words::word(self.lang, "slides.takeaway"), &[takeaway]);
        }
    }

    /// Adds the last takeaway with the limits of the model, which get a slide of their own if need be.
    pub(super) fn add_conclusion(&mut self, shot: &Shot, takeaway: &str, lesson: &Lesson) {
        let limits = match &lesson.incident {
            Some(incident) => lesson_text(self.lang, lesson, "incident.leaves_out", &incident.leaves_out),
            None => lesson_text(self.lang, lesson, "leaves_out", &lesson.story.written.leaves_out),
        };
        if limits.is_empty() || self.is_summary {
            return self.add_takeaway(shot, takeaway);
        }
        let heading = words::word(self.lang, "slides.leaves-out");
        // A walkthrough also uses this text for the fine print of its rules.
        let labeled = if lesson.is_walkthrough() { limits.to_owned() } else { format!("{heading}: {limits}") };
        if takeaway.is_empty() || joined(&[takeaway, &labeled]).chars().count() > TEXT_MAX {
            self.add_takeaway(shot, takeaway);
            self.add(shot, heading, &[limits]);
        } else {
            self.add(shot, words::word(self.lang, "slides.takeaway"), &[takeaway, &labeled]);
        }
    }

    fn push(&mut self, shot: &Shot, title: &str, text: String, choices: Vec<String>) {
        self.pages.push(Page { run: self.runs.len() - 1, shot: shot.clone(), title: one_line(title), text, choices });
    }
}

impl Storyboard for ScriptedDeck {
    fn outline(&mut self, _: Spent<'_>) -> Option<Outline> {
        let moments_us = self.pages.iter().map(|page| page.shot.at.at_us).collect();
        Some(Outline { title: self.title.clone(), about: one_line(&self.about), moments_us })
    }

    fn draft(&mut self, index: usize, spent: Spent<'_>) -> Option<Draft> {
        let page = &self.pages[index];
        self.shown_run = page.run;
        let run = &mut self.runs[page.run];
        run.play_to(page.shot.at, spent)?;
        // A caption is the slide's text, so the picture only marks its subject.
        let callout_elsewhere = Callouts::of(&Stage::paused(&run.open)).caption_on_picture().is_some();
        // The lit line could answer a prediction about this moment.
        let is_asked = self.pages[index..].iter().any(|later| !later.choices.is_empty() && later.shot.at == page.shot.at);
        let followed = if is_asked { None } else { Some(Stage::paused(&run.open).followed_at_stop()) };
        Some(Draft {
            title: page.title.clone(),
            text: page.text.clone(),
            choices: page.choices.clone(),
            view: page.shot.view.clone(),
            options: ViewOptions { callout_elsewhere, ..ViewOptions::sized(960.0, 600.0) },
            callout: None,
            followed,
        })
    }

    fn run(&mut self) -> &mut OpenRun {
        &mut self.runs[self.shown_run].open
    }
}

pub(super) fn fits_title(text: &str) -> bool {
    (1..=TITLE_MAX).contains(&text.chars().count())
}

/// A line break in a scenario file only wraps the source.
fn one_line(text: &str) -> String {
    Vec::from_iter(text.split_ascii_whitespace()).join(" ")
}

fn joined(paragraphs: &[&str]) -> String {
    let lines = paragraphs.iter().flat_map(|text| text.split("\n\n")).map(one_line);
    Vec::from_iter(lines.filter(|line| !line.is_empty())).join("\n")
}

/// Splits a text into parts of similar length, each of which fits on a slide.
fn split(mut text: &str) -> Vec<String> {
    let mut parts = Vec::new();
    while let Some((limit, _)) = text.char_indices().nth(TEXT_MAX) {
        let even = text.len() / text.len().div_ceil(limit);
        let (part, rest) = text.split_at(break_near(&text[..limit], even));
        parts.push(part.trim_end().to_owned());
        text = rest;
    }
    parts.push(text.to_owned());
    parts
}

/// The end of a paragraph near a byte offset, or else that of a sentence or a word.
fn break_near(text: &str, offset: usize) -> usize {
    for mark in ["\n", ". ", " "] {
        let ends = text.match_indices(mark).map(|(at, _)| at + mark.len());
        if let Some(end) = ends.min_by_key(|end| end.abs_diff(offset))
            && end > offset / 2
        {
            return end;
        }
    }
    text.len()
}
