//! Makes a lesson of the run up to the cursor. The lab's own sentences stand in for those that the author leaves empty.
//!
//! `stops` chooses where the lesson waits, and `form` has the author's texts.
//!
//! The result is an ordinary scenario file. Its id starts with `played/`, which gives it a playground's card and outages.

mod form;
mod stops;

pub use form::{LessonForm, MadeLesson, MadeStep, MadeStop};

use super::Playback;
use netsplit_base::RunSide;
use netsplit_contract::inspect::Status;
use netsplit_contract::pair::part;
use netsplit_scenario::schema::{Expect, Scenario, Story};
use netsplit_scenario::write::played::{EVENTS_MAX, Obstacle, PlayedRun, PlayedStep, STEPS_MAX, followed, refusal};
use netsplit_scenario::{file, write};
use netsplit_sim::plan::{Action, Intervention};
use netsplit_timeline::player::Player;
use netsplit_timeline::steps::Point;
use netsplit_toolkit as systems;
use netsplit_toolkit::given::{Answers, GivenAnswer};
use netsplit_view::problem::Problem;
use netsplit_words::{self as words, render};

impl Playback {
    /// A lesson whose steps are the user's actions, and which ends at the cursor's time.
    pub fn make_lesson(&self, form: &LessonForm) -> Result<MadeLesson, Problem> {
        self.made_lesson(form).map_err(|obstacle| self.lesson_problem(obstacle))
    }

    /// The open lesson, given as it is written, with the form's texts or else its own. Its run, stops and views stay.
    pub fn revise_lesson(&self, written: &Scenario, form: Option<&LessonForm>) -> Result<MadeLesson, Problem> {
        let mut scenario = written.clone();
        if let Some(form) = form {
            form.write_texts(&mut scenario);
        }
        self.revised_lesson(scenario).map_err(|obstacle| self.lesson_problem(obstacle))
    }

    fn lesson_problem(&self, obstacle: Obstacle) -> Problem {
        let lang = self.row_context().lang;
        match obstacle {
            Obstacle::Empty => Problem::new(lang, "lesson-empty", "", &[]),
            Obstacle::TooLong => {
                let events = render::count(lang, EVENTS_MAX as u64);
                Problem::new(lang, "lesson-long", "", &[("events", &events), ("steps", &STEPS_MAX.to_string())])
            }
            Obstacle::Action(done) => Problem::new(lang, "lesson-action", "", &[("action", &self.dated_title(&done))]),
            Obstacle::File(wrong) => Problem::of_text("bad-scenario", "form", &wrong),
        }
    }

    fn revised_lesson(&self, scenario: Scenario) -> Result<MadeLesson, Obstacle> {
        let text = write::lesson(&scenario);
        let (_, compiled) = file::read("", &text).map_err(|mut errors| Obstacle::File(errors.swap_remove(0)))?;
        let findings = followed(&compiled)?.findings();
        let points: Vec<Point> = (0..=scenario.steps.len()).map_while(|step| findings.turn(step)).collect();
        let differs = self.session.is_improvised() || !compiled.is_verified_run(&self.session);
        Ok(MadeLesson { differs, ..MadeLesson::new(text, scenario, &points) })
    }

    fn made_lesson(&self, form: &LessonForm) -> Result<MadeLesson, Obstacle> {
        let mut plan = self.session.plan();
        let later = plan.interventions.split_off(self.session.player().next_intervention());
        let origin = self.kind.origin().cloned();
        let opening_us = origin.as_ref().map_or(0, |origin| origin.lesson.start_us);
        let lanes = origin.map(|origin| origin.lesson.lanes).unwrap_or_default();
        let lanes = lanes.into_iter().filter(|node| node.index() < plan.cluster.nodes());
        let lanes: Vec<String> = lanes.map(|node| plan.cluster.name(node)).collect();
        let mut played = PlayedRun::new(plan, opening_us, self.session.point().at_us)?;
        let (recorded, decisive) = self.replay_for_lesson(&played).map_err(|problem| refusal(&problem.message))?;
        recorded.add_stops(&mut played, &decisive);

        let first = played.steps.iter().find(|step| !step.actions.is_empty()).unwrap_or(&played.steps[0]);
        let mut story = Story::default();
        story.captions = self.stop_captions(&played, &decisive);
        let mut scenario = Scenario {
            title: self.instruction(first),
            question: self.own_question(&played),
            lanes,
            story: Some(story),
            ..played.scenario(&self.step_labels(&played), self.speed as u64)?
        };
        recorded.describe_ending(&played, &mut scenario);
        form.write_texts(&mut scenario);
        form.write_views(&mut scenario);
        let points: Vec<Point> = played.stops().map(Player::point).collect();
        let left_out = played.refused.iter().chain(&later).map(|done| self.dated_title(done)).collect();
        Ok(MadeLesson { left_out, ..MadeLesson::new(played.file(&scenario)?, scenario, &points) })
    }

    fn own_question(&self, played: &PlayedRun) -> String {
        if let Some(asked) = self.last_question(played, Answers::Hidden) {
            return asked.headline;
        }
        let service = systems::service_at(part(played.end.run(), RunSide::First), played.end_us());
        let key = if service.is_none_or(|service| service.has_users) { "made.question" } else { "made.question.nodes" };
        words::word(self.row_context().lang, key).to_owned()
    }

    /// The question about the starting point, at the last of the lesson's stops at which it is open.
    fn last_question(&self, played: &PlayedRun, answers: Answers) -> Option<GivenAnswer> {
        played.stops().rev().find_map(|player| self.question_at(player, answers))
    }

    /// The list of steps is visible during the prediction, so a label never tells what will happen.
    fn step_labels(&self, played: &PlayedRun) -> Vec<String> {
        let lang = self.row_context().lang;
        let mut labels = Vec::new();
        for (index, step) in played.steps.iter().enumerate() {
            if index > 0 && step.actions.is_empty() {
                let at = words::time(lang, played.after(index).moment().at_us);
                labels.push(words::format(lang, "made.watch-until", &[("at", &at)]));
            } else {
                labels.push(self.instruction(step));
            }
        }
        labels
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

    /// Adds the expectations, and the lab's account of the run.
    fn describe_ending(&self, played: &PlayedRun, scenario: &mut Scenario) {
        let mut sentences = Vec::new();
        if let Some(answer) = self.last_question(played, Answers::Shown) {
            sentences.push(format!("{}. {}", answer.headline, answer.reason));
        }
        let outages = self.outage_sentences(played.start_us(), played.end_us());
        sentences.extend_from_slice(&outages);
        for &which in &RunSide::BOTH[..self.plans.len()] {
            sentences.push(self.with_run_name(which, self.expect_ending(played, which, scenario)));
        }
        scenario.happened = sentences.join(" ");
        // No condition can check an outage's length. Without one, the account is only for the author's run.
        if outages.is_empty() {
            let conditions: Vec<&str> = scenario.expect.iter().map(|expect| expect.that.as_str()).collect();
            scenario.story.get_or_insert_default().happened_if = conditions.join(" and ");
        }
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
            let subject = if service.has_users { "service" } else { "nodes" };
            let sentence = words::format(lang, &format!("made.{subject}.{state}"), &[]);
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
