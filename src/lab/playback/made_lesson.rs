//! Makes a lesson of the run up to the cursor. The lab's own sentences stand in for those that the author leaves empty.

use super::Playback;
use crate::base::RunSide;
use crate::contract::inspect::Status;
use crate::contract::pair::part;
use crate::scenario::schema::{Expect, Prediction, Scenario, Story};
use crate::scenario::write::played::{EVENTS_MAX, Obstacle, PlayedRun, PlayedStep, STEPS_MAX};
use crate::sim::plan::{Action, Intervention};
use crate::systems;
use crate::systems::given::{Answers, GivenAnswer};
use crate::timeline::player::Player;
use crate::view::problem::Problem;
use crate::view::rows::RowContext;
use crate::words::{self, render};
use serde::{Deserialize, Serialize};

/// What the author of a lesson supplies. Everything may be empty.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct LessonForm {
    /// The heading.
    pub title: String,
    /// The question that the lesson answers.
    pub question: String,
    /// The prediction that the reader makes first.
    pub prediction: Option<Prediction>,
    /// The instruction of each step.
    pub steps: Vec<String>,
    /// The conclusion.
    pub takeaway: String,
    /// The view of the ending, and of each step without one.
    pub view: String,
    /// The view of each step.
    pub views: Vec<String>,
}

/// A lesson that replays a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MadeLesson {
    /// The verified scenario file (TOML).
    pub file: String,
    /// Its title.
    pub title: String,
    /// Its question.
    pub question: String,
    /// Its steps.
    pub steps: Vec<MadeStep>,
    /// The service and the verdicts that it expects at its end, in sentences.
    pub expected: String,
    /// The actions that the run refused, or that come after the cursor.
    pub left_out: Vec<String>,
}

/// A step of a lesson that replays a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MadeStep {
    /// Its instruction.
    pub text: String,
    /// The time of its actions.
    pub at_us: u64,
}

impl Playback {
    /// A lesson whose steps are the user's actions, and which ends at the cursor's time.
    pub fn make_lesson(&self, form: &LessonForm) -> Result<MadeLesson, Problem> {
        let lang = self.row_context().lang;
        self.made_lesson(form).map_err(|obstacle| match obstacle {
            Obstacle::Empty => Problem::new(lang, "lesson-empty", "", &[]),
            Obstacle::TooLong => {
                let events = render::count(lang, EVENTS_MAX as u64);
                Problem::new(lang, "lesson-long", "", &[("events", &events), ("steps", &STEPS_MAX.to_string())])
            }
            Obstacle::Action(done) => Problem::new(lang, "lesson-action", "", &[("action", &self.dated_title(&done))]),
            Obstacle::File(wrong) => Problem::of_text("bad-scenario", "form", &wrong),
        })
    }

    fn made_lesson(&self, form: &LessonForm) -> Result<MadeLesson, Obstacle> {
        let lang = self.row_context().lang;
        let mut plan = self.session.plan();
        let later = plan.interventions.split_off(self.session.player().next_intervention());
        let origin = self.kind.origin().cloned();
        let opening_us = origin.as_ref().map_or(0, |origin| origin.lesson.start_us);
        let lanes = origin.map(|origin| origin.lesson.lanes).unwrap_or_default();
        let lanes = lanes.into_iter().filter(|node| node.index() < plan.cluster.nodes());
        let lanes: Vec<String> = lanes.map(|node| plan.cluster.name(node)).collect();
        let played = PlayedRun::new(plan, opening_us, self.session.point().at_us)?;
        let mut texts = Vec::new();
        for (index, step) in played.steps.iter().enumerate() {
            texts.push(typed_or(form.steps.get(index).map_or("", String::as_str), &self.instruction(step)));
        }
        let first = played.steps.iter().find(|step| !step.actions.is_empty()).unwrap_or(&played.steps[0]);
        let question = match self.last_question(&played, Answers::Hidden) {
            Some(asked) => asked.headline,
            None => words::word(lang, "made.question").to_owned(),
        };
        let mut scenario = Scenario {
            title: typed_or(&form.title, &self.instruction(first)),
            question: typed_or(&form.question, &question),
            prediction: form.prediction.clone(),
            takeaway: form.takeaway.trim().to_owned(),
            lanes,
            ..played.scenario(&texts, self.speed as u64)?
        };
        self.describe_played(&played, &mut scenario);
        set_views(form, &mut scenario);
        Ok(MadeLesson {
            file: played.file(&scenario)?,
            title: scenario.title,
            question: scenario.question,
            steps: texts.into_iter().zip(&played.steps).map(|(text, step)| MadeStep { text, at_us: step.at_us() }).collect(),
            expected: scenario.happened,
            left_out: played.refused.iter().chain(&later).map(|done| self.dated_title(done)).collect(),
        })
    }

    /// The question about the starting point, at the last of the lesson's stops at which it is open.
    fn last_question(&self, played: &PlayedRun, answers: Answers) -> Option<GivenAnswer> {
        let moments = played.steps.iter().map(|step| &step.before).chain([&played.end]);
        moments.rev().find_map(|player| self.question_at(player, answers))
    }

    fn instruction(&self, step: &PlayedStep) -> String {
        if step.actions.is_empty() {
            return words::word(self.row_context().lang, "made.watch").to_owned();
        }
        self.press_name(without_replaced_cuts(&step.actions))
    }

    fn dated_title(&self, done: &Intervention) -> String {
        let lang = self.row_context().lang;
        let at = words::time(lang, done.at.at_us);
        words::format(lang, "branch.acted", &[("action", &self.action_title(&done.action)), ("at", &at)])
    }

    /// Adds the expectations, an explanation that says only what they check, and the captions.
    fn describe_played(&self, played: &PlayedRun, scenario: &mut Scenario) {
        let mut sentences = Vec::new();
        if let Some(answer) = self.last_question(played, Answers::Shown) {
            sentences.push(format!("{}. {}", answer.headline, answer.reason));
        }
        for &which in &RunSide::BOTH[..self.plans.len()] {
            sentences.push(self.with_run_name(which, self.expect_ending(played, which, scenario)));
        }
        scenario.happened = sentences.join(" ");
        let conditions: Vec<&str> = scenario.expect.iter().map(|expect| expect.that.as_str()).collect();
        let moments = played.steps.iter().map(|step| &step.before).chain([&played.end]);
        scenario.story = Some(Story {
            happened_if: conditions.join(" and "),
            captions: moments.map(|player| self.service_caption(player)).collect(),
            ..Story::default()
        });
    }

    /// Adds one run's service and verdicts at the end to the expectations, and returns them in sentences.
    fn expect_ending(&self, played: &PlayedRun, which: RunSide, scenario: &mut Scenario) -> String {
        let lang = self.row_context().lang;
        let run = part(played.end.run(), which);
        let prefix = if which == RunSide::Second { "second " } else { "" };
        let when = played.when_ended();
        let mut sentences = Vec::new();
        if let Some(service) = systems::service_at(run, played.end_us()) {
            let state = service.state.name();
            let sentence = words::format(lang, &format!("made.service.{state}"), &[]);
            let why = sentence.trim_end_matches('.').to_owned();
            scenario.expect.push(Expect { when: when.clone(), that: format!("{prefix}service = {state}"), why });
            sentences.push(sentence);
        }
        let mut failed = Vec::new();
        for verdict in run.verdicts() {
            let name = words::property_name(lang, verdict.property).to_owned();
            if verdict.status == Status::Violated {
                scenario.plays_on.push(verdict.property.to_owned());
                failed.push(name.clone());
            }
            let that = format!("{prefix}verdict {} = {}", verdict.property, verdict.status.name());
            scenario.expect.push(Expect { when: when.clone(), that, why: name });
        }
        let key = if failed.is_empty() { "measured.no-failure" } else { "made.failed" };
        sentences.push(words::format(lang, key, &[("checks", &failed.join(", "))]));
        sentences.join(" ")
    }

    /// What the clients get at a moment and why, or the open question about a starting point. A caption would read braces as a measure.
    fn service_caption(&self, player: &Player) -> String {
        if let Some(asked) = self.question_at(player, Answers::Hidden) {
            return format!("{} {}", asked.headline, asked.reason).replace('{', "(").replace('}', ")");
        }
        let RowContext { lang, names } = self.context_of(RunSide::First);
        let run = part(player.run(), RunSide::First);
        let Some(service) = systems::service_at(run, player.moment().at_us) else { return String::new() };
        let mut caption = format!("{}.", service.headline.text(*lang, names).trim_end_matches('.'));
        if let Some(reason) = service.reason.first() {
            caption = format!("{caption} {}", reason.text(*lang, names));
        }
        self.with_run_name(RunSide::First, caption).replace('{', "(").replace('}', ")")
    }
}

/// The lesson opens in its first step's view. A caption names its view only if that is another one.
fn set_views(form: &LessonForm, scenario: &mut Scenario) {
    let mut views = Vec::new();
    for index in 0..scenario.steps.len() {
        views.push(typed_or(form.views.get(index).map_or("", String::as_str), &form.view));
    }
    views.push(form.view.clone());
    scenario.view.clone_from(&views[0]);
    for view in &mut views {
        if *view == scenario.view {
            view.clear();
        }
    }
    if let Some(story) = &mut scenario.story {
        story.views = views;
    }
}

/// To change a partition, the board heals it and cuts again. Only the result names the step.
fn without_replaced_cuts(actions: &[Intervention]) -> &[Intervention] {
    let mut start = 0;
    for (index, pair) in actions.windows(2).enumerate() {
        match (&pair[0].action, &pair[1].action) {
            (Action::Heal(links), Action::Cut(_)) if links.is_empty() => start = index + 1,
            (Action::Cut(_), _) => {}
            _ => break,
        }
    }
    &actions[start..]
}

fn typed_or(typed: &str, own: &str) -> String {
    let typed = typed.trim();
    if typed.is_empty() { own.to_owned() } else { typed.to_owned() }
}
