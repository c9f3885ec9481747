//! The slides of a lesson: its setting, the result of each step, the answer, the run with the fix, and the takeaway.
//!
//! The prediction stands where the lesson asks it, because the picture of the next step may already answer it.

use super::recap::recap;
use super::scripted::{Performance, ScriptedDeck, Shot, fits_title};
use super::{DeckOptions, Storyboard};
use crate::inspect::availability::Availability;
use crate::inspect::settings::RunSettings;
use crate::lesson::story::StoryRow;
use crate::moments::KeyMomentSearch;
use crate::run::OpenRun;
use crate::run::kind::RunKind;
use netsplit_base::RunSide;
use netsplit_scenario::{Compiled, Lesson, OriginKind, library};
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::{EndingRow, ScenarioText, lesson_text};
use netsplit_sim::plan::Plan;
use netsplit_words::{self as words, Lang};

/// The number of events after which a lesson counts as endless.
const EVENTS_MAX: u64 = 1_000_000;

/// A lesson that has been played by its steps, with the words that are true of that run.
struct PlayedLesson<'a> {
    lang: Lang,
    lesson: &'a Lesson,
    texts: ScenarioText,
    /// The plan with the steps' actions.
    plan: Plan,
    /// The start, and then the end of each step.
    stops: Vec<Stop>,
    end: Shot,
    ending: EndingRow,
}

struct Stop {
    shot: Shot,
    text: String,
    /// It replaces a step's text that says nothing about the picture.
    title: Option<String>,
}

/// `None` if the run is no lesson, if the reader has left it by other actions, or if its steps lead to no ending. It is then told
/// as a played run.
pub(super) fn storyboard(open: &OpenRun, options: &DeckOptions) -> Result<Option<Box<dyn Storyboard>>, Problem> {
    let RunKind::Lesson(script) = open.run_kind() else { return Ok(None) };
    let scenario = &script.scenario;
    let lesson = &scenario.lesson;
    if lesson.search.is_some() && open.interventions().is_empty() {
        return Err(Problem::new(open.lang(), "slides-need-search", "", &[]));
    }
    let is_bare_plan = lesson.steps.is_empty() && lesson.happened.is_empty() && lesson.prediction.is_none();
    let has_extra_actions = open.interventions().len() > lesson.steps.iter().map(|step| step.action_count()).sum::<usize>();
    if is_bare_plan || has_extra_actions || open.session().lesson().is_improvised() || open.session().lesson().is_mistimed() {
        return Ok(None);
    }
    let Some(first) = PlayedLesson::of(open, scenario, &open.session().plan()) else { return Ok(None) };
    let run = Performance::new(open, scenario, first.plan.clone())?;
    let mut deck = ScriptedDeck::new(first.texts.title.clone(), first.texts.question.clone(), run, options);
    if options.summary && !open.hides_answers() {
        add_summary(&mut deck, open, scenario, &first);
        return Ok(Some(Box::new(deck)));
    }
    first.add_incident(&mut deck);
    first.add_setting(&mut deck, &changes(open));
    if open.hides_answers() {
        first.add_problem(&mut deck);
    } else {
        first.add_steps(&mut deck);
        first.add_answer(&mut deck);
        if add_fix(&mut deck, open, scenario, &first).is_none() {
            deck.add_conclusion(&first.end, &first.ending.takeaway, lesson);
        }
    }
    Ok(Some(Box::new(deck)))
}

/// A sentence on the settings that the reader has changed; empty if there are none.
fn changes(open: &OpenRun) -> String {
    let changes = Vec::from_iter(RunSettings::of(open).changes().into_iter().map(|change| change.text));
    if changes.is_empty() {
        return String::new();
    }
    words::format(open.lang(), "slides.changed", &[("changes", &changes.join("; "))])
}

fn service_text(open: &OpenRun) -> String {
    let Some(service) = Availability::of(open).service_in(open.session().player(), RunSide::First) else { return String::new() };
    open.labels().with_run_name(RunSide::First, service.text())
}

/// Adds the setting, the last step before the outcome, the answer, and either the result of the fix or the takeaway.
fn add_summary(deck: &mut ScriptedDeck, open: &OpenRun, scenario: &Compiled, first: &PlayedLesson<'_>) {
    deck.add_setting(&first.stops[0].shot, &first.texts.question, &[&first.texts.sentences, &changes(open)]);
    if let Some(step) = first.lesson.steps.len().checked_sub(2) {
        first.add_step(deck, step);
    }
    first.add_answer(deck);
    if add_result_of_fix(deck, open, scenario, first).is_none() {
        deck.add_takeaway(&first.end, &first.ending.takeaway);
    }
}

fn add_result_of_fix(deck: &mut ScriptedDeck, open: &OpenRun, scenario: &Compiled, first: &PlayedLesson<'_>) -> Option<()> {
    let (label, fixed) = fix_of(scenario, first)?;
    let second = PlayedLesson::of(open, &fixed, &fixed.plan)?;
    deck.continue_with(Performance::new(open, &fixed, second.plan.clone()).ok()?);
    deck.add(&second.end, &label, &[&second.ending.takeaway]);
    Some(())
}

/// The label of a lesson's fix, and the scenario of its run; `None` if the first run leads to no second one.
fn fix_of(scenario: &Compiled, first: &PlayedLesson<'_>) -> Option<(String, Compiled)> {
    let fix = scenario.lesson.fix.as_ref()?;
    if !first.ending.as_written {
        return None;
    }
    let label = lesson_text(first.lang, first.lesson, "fix.label", &fix.label).to_owned();
    Some((label, scenario.clone().for_run(&fix.scenario.plan, &OriginKind::Fix)))
}

/// Adds the second run and the takeaways of both, if there is a second run.
fn add_fix(deck: &mut ScriptedDeck, open: &OpenRun, scenario: &Compiled, first: &PlayedLesson<'_>) -> Option<()> {
    let (label, fixed) = fix_of(scenario, first)?;
    let second = PlayedLesson::of(open, &fixed, &fixed.plan)?;
    let run = Performance::new(open, &fixed, second.plan.clone()).ok()?;
    if first.ending.takeaway != second.ending.takeaway {
        deck.add_takeaway(&first.end, &first.ending.takeaway);
    }
    deck.continue_with(run);
    deck.add(&second.stops[0].shot, &label, &[&second.texts.sentences]);
    // The audience has seen the steps with which both runs begin, and the explanation tells the last one.
    let known = first.texts.steps.iter().zip(&second.texts.steps).take_while(|(before, now)| before == now).count();
    for step in known..fixed.lesson.steps.len().saturating_sub(1) {
        second.add_step(deck, step);
    }
    second.add_answer(deck);
    deck.add_conclusion(&second.end, &second.ending.takeaway, &fixed.lesson);
    Some(())
}

/// Lessons that earlier labs made label most steps with a time. Their slides are named after the key moment there, or the service.
fn name_made_stops(finished: &mut OpenRun, lesson: &Lesson, stops: &mut [Stop]) -> Option<()> {
    let end_us = finished.session().cursor().moment.at_us;
    let moments = KeyMomentSearch::new(finished, stops[0].shot.at, end_us).ok()?.work(&mut |_| false)?;
    for (step, stop) in lesson.steps.iter().zip(&mut stops[1..]) {
        if is_default_label(&step.text, stop.shot.at.at_us) {
            finished.approach(stop.shot.at, &mut |_| false);
            let title = moments.iter().find(|moment| moment.shown == stop.shot.at).map(|moment| moment.title().to_owned());
            stop.title = title.or_else(|| Availability::of(finished).service(RunSide::First).map(|service| service.headline));
        }
    }
    Some(())
}

fn is_default_label(label: &str, until_us: u64) -> bool {
    for lang in Lang::ALL {
        let with_time = words::format(lang, "made.watch-until", &[("at", &words::time(lang, until_us))]);
        if label == with_time || label == words::word(lang, "made.watch") {
            return true;
        }
    }
    false
}

impl<'a> PlayedLesson<'a> {
    /// `None` unless the steps lead to an ending.
    fn of(open: &OpenRun, scenario: &'a Compiled, plan: &Plan) -> Option<PlayedLesson<'a>> {
        let lang = open.lang();
        let lesson = &scenario.lesson;
        let mut performed = scenario.performed_within(plan, usize::MAX, EVENTS_MAX).ok()?;
        let end = performed.lesson().completed_at()?;
        let findings = performed.lesson().findings();
        let mut run = Performance::new(open, scenario, performed.plan()).ok()?;
        let mut stops = Vec::new();
        for over in 0..=lesson.steps.len() {
            let at = performed.player_at(findings.turn(over)?)?.moment();
            let from = run.open.session().cursor().position;
            run.play_to(at, &mut |_| false);
            let mut text = match StoryRow::of(&mut run.open, None)?.caption {
                Some(caption) => caption,
                None if over == 0 => String::new(),
                None => recap(&run.open, from, &lesson.steps[over - 1].until),
            };
            if text.is_empty() && (1..lesson.steps.len()).contains(&over) {
                text = service_text(&run.open);
            }
            stops.push(Stop { shot: Shot { at, view: lesson.view_at(over).to_owned() }, text, title: None });
        }
        let end = Shot { at: performed.player_at(end)?.moment(), view: lesson.view_at(lesson.steps.len()).to_owned() };
        run.play_to(end.at, &mut |_| false);
        let ending = StoryRow::of(&mut run.open, None)?.ending?;
        if run.open.run_kind().is_made_lesson() {
            name_made_stops(&mut run.open, lesson, &mut stops)?;
        }
        Some(PlayedLesson { lang, lesson, texts: ScenarioText::new(lang, lesson), plan: performed.plan(), stops, end, ending })
    }

    fn add_incident(&self, deck: &mut ScriptedDeck) {
        let Some(incident) = &self.lesson.incident else { return };
        let report = lesson_text(self.lang, self.lesson, "incident.report", &incident.report);
        let source = words::format(self.lang, "slides.source", &[("source", &incident.source)]);
        deck.add(&self.stops[0].shot, words::word(self.lang, "slides.incident"), &[&format!("{report} {source}")]);
    }

    fn add_setting(&self, deck: &mut ScriptedDeck, changes: &str) {
        let is_asked_next = self.lesson.prediction.is_some() && self.lesson.asks_after() == 0;
        let question = if is_asked_next { "" } else { self.texts.question.as_str() };
        deck.add_setting(&self.stops[0].shot, question, &[&self.texts.sentences, &self.stops[0].text, changes]);
    }

    /// Adds the steps up to the prediction, without the sentences that interpret their pictures.
    fn add_problem(&self, deck: &mut ScriptedDeck) {
        let count = if self.lesson.prediction.is_some() { self.lesson.asks_after() } else { self.lesson.steps.len() };
        for step in 0..count {
            deck.add(&self.stops[step + 1].shot, self.step_title(step), &[]);
        }
        self.add_prediction(deck);
    }

    fn add_steps(&self, deck: &mut ScriptedDeck) {
        let asks_after = self.lesson.asks_after();
        for step in 0..asks_after {
            self.add_step(deck, step);
        }
        self.add_prediction(deck);
        for step in asks_after..self.lesson.steps.len() {
            self.add_step(deck, step);
        }
    }

    fn add_step(&self, deck: &mut ScriptedDeck, step: usize) {
        let Stop { shot, text, .. } = &self.stops[step + 1];
        let is_told_by_answer = text.is_empty() && step + 1 == self.lesson.steps.len();
        if !is_told_by_answer {
            deck.add(shot, self.step_title(step), &[text]);
        }
    }

    fn step_title(&self, step: usize) -> &str {
        if let Some(title) = &self.stops[step + 1].title {
            return title;
        }
        let names_control = self.lesson.steps[step].text.starts_with("Select “") && library::find(&self.lesson.id).is_some();
        if names_control { words::word(self.lang, "slides.result") } else { &self.texts.steps[step] }
    }

    fn add_prediction(&self, deck: &mut ScriptedDeck) {
        let Some(prediction) = &self.texts.prediction else { return };
        // With other settings, the written answer may be wrong.
        if !self.ending.as_written {
            return;
        }
        let over = self.lesson.asks_after();
        // A prediction at the start may continue the lesson's question, as in "What happens to them?".
        let topic = if over == 0 { self.texts.question.as_str() } else { "" };
        let choices = self.lesson.answer_order().into_iter().map(|index| prediction.answers[index].clone()).collect();
        deck.add_prediction(&self.stops[over].shot, topic, &prediction.question, choices);
    }

    fn add_answer(&self, deck: &mut ScriptedDeck) {
        deck.add(&self.end, &self.answer_title(), &[&self.ending.plain_explanation(self.lang, self.lesson)]);
    }

    /// The right answer, after its question if both fit. Without a prediction, it is the outcome.
    fn answer_title(&self) -> String {
        if self.ending.as_written
            && let Some(prediction) = &self.texts.prediction
            && let Some(answer) = prediction.answers.get(prediction.right as usize)
        {
            let both = format!("{} {answer}", prediction.question);
            return if fits_title(&both) { both } else { words::format(self.lang, "slides.answer", &[("answer", answer)]) };
        }
        if self.ending.verdict.is_empty() {
            return words::word(self.lang, "slides.explanation").to_owned();
        }
        words::format(self.lang, "slides.outcome", &[("verdict", &self.ending.verdict)])
    }
}
