//! Makes a lesson of the run up to the cursor. The lab's own sentences stand in for those that the author leaves empty.
//!
//! `stops` chooses where the lesson waits, and `form` has the author's texts.
//!
//! The result is an ordinary scenario file. Its id starts with `played/`, which gives it a playground's card and outages.

mod form;
mod stops;

pub use form::{LessonForm, MadeLesson, MadeStep, MadeStop};

use crate::given::StartingPoint;
use crate::inspect::availability::Availability;
use crate::playback::Playback;
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::inspect::Status;
use netsplit_contract::pair::part;
use netsplit_scenario::schema::{Expect, Scenario, Story};
use netsplit_scenario::write::played::{EVENTS_MAX, Obstacle, PlayedRun, STEPS_MAX, followed, refusal};
use netsplit_scenario::{file, write};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Intervention;
use netsplit_timeline::player::Player;
use netsplit_timeline::steps::Point;
use netsplit_toolkit as toolkit;
use netsplit_toolkit::given::{Answers, GivenAnswer};
use netsplit_words::{self as words, render};
use stops::Account;

impl MadeLesson {
    /// A lesson whose steps are the user's actions, and which ends at the cursor's time. It plays at about the author's speed.
    pub fn of(playback: &Playback, form: &LessonForm) -> Result<MadeLesson, Problem> {
        let open = playback.run();
        made_lesson(open, form, playback.transport.speed).map_err(|obstacle| lesson_problem(open, obstacle))
    }

    /// The open lesson, given as it is written, with the form's texts or else its own. Its run, stops and views stay.
    pub fn revised(open: &OpenRun, written: &Scenario, form: Option<&LessonForm>) -> Result<MadeLesson, Problem> {
        let mut scenario = written.clone();
        if let Some(form) = form {
            form.write_texts(&mut scenario);
            scenario.hide_answers = open.hides_answers();
        }
        revised_lesson(open, scenario).map_err(|obstacle| lesson_problem(open, obstacle))
    }
}

fn lesson_problem(open: &OpenRun, obstacle: Obstacle) -> Problem {
    let lang = open.lang();
    match obstacle {
        Obstacle::Empty => Problem::new(lang, "lesson-empty", "", &[]),
        Obstacle::TooLong => {
            let events = render::count(lang, EVENTS_MAX as u64);
            Problem::new(lang, "lesson-long", "", &[("events", &events), ("steps", &STEPS_MAX.to_string())])
        }
        Obstacle::Action(done) => Problem::new(lang, "lesson-action", "", &[("action", &dated_title(open, &done))]),
        Obstacle::File(wrong) => Problem::of_text("bad-scenario", "form", &wrong),
    }
}

fn revised_lesson(open: &OpenRun, scenario: Scenario) -> Result<MadeLesson, Obstacle> {
    let text = write::lesson(&scenario);
    let (_, compiled) = file::read("", &text).map_err(|mut errors| Obstacle::File(errors.swap_remove(0)))?;
    let findings = followed(&compiled)?.lesson().findings();
    let points: Vec<Point> = (0..=scenario.steps.len()).map_while(|step| findings.turn(step)).collect();
    let differs = open.session().lesson().is_improvised() || !compiled.is_verified_run(open.session());
    Ok(MadeLesson { differs, ..MadeLesson::new(text, scenario, &points) })
}

fn made_lesson(open: &OpenRun, form: &LessonForm, speed: f64) -> Result<MadeLesson, Obstacle> {
    let mut plan = open.session().plan();
    let later = plan.interventions.split_off(open.session().player().next_intervention());
    let origin = open.run_kind().start().cloned();
    let opening_us = origin.as_ref().map_or(0, |origin| origin.lesson.start_us);
    let lanes = origin.map(|origin| origin.lesson.lanes).unwrap_or_default();
    let lanes = lanes.into_iter().filter(|node| node.index() < plan.cluster.nodes());
    let lanes: Vec<String> = lanes.map(|node| plan.cluster.name(node)).collect();
    let mut played = PlayedRun::new(plan, opening_us, open.session().point().at_us)?;
    let account = Account::of(open, &played).map_err(|problem| refusal(&problem.message))?;
    account.add_stops(&mut played);

    let labels = Vec::from_iter((0..played.steps.len()).map(|index| account.label(&played, index)));
    let first_action = played.steps.iter().position(|step| !step.actions.is_empty());
    let mut story = Story::default();
    story.captions = account.captions(&played);
    let mut scenario = Scenario {
        title: first_action.map_or(words::word(open.lang(), "made.watch"), |index| &labels[index]).to_owned(),
        question: own_question(open, &played),
        lanes,
        story: Some(story),
        hide_answers: open.hides_answers(),
        ..played.scenario(&labels, speed as u64)?
    };
    describe_ending(&account.replica, &played, &mut scenario);
    form.write_texts(&mut scenario);
    form.write_views(&mut scenario);
    let points: Vec<Point> = played.stops().map(Player::point).collect();
    let left_out = played.refused.iter().chain(&later).map(|done| dated_title(open, done)).collect();
    Ok(MadeLesson { left_out, ..MadeLesson::new(played.file(&scenario)?, scenario, &points) })
}

fn own_question(open: &OpenRun, played: &PlayedRun) -> String {
    if let Some(asked) = last_question(open, played, Answers::Hidden) {
        return asked.headline;
    }
    let service = toolkit::service_at(part(played.end.run(), RunSide::First), played.end_us());
    let key = if service.is_none_or(|service| service.has_users) { "made.question" } else { "made.question.nodes" };
    words::word(open.lang(), key).to_owned()
}

/// The question about the starting point, at the last of the lesson's stops at which it is open.
fn last_question(open: &OpenRun, played: &PlayedRun, answers: Answers) -> Option<GivenAnswer> {
    played.stops().rev().find_map(|player| StartingPoint::of(open).question_at(player, answers))
}

fn dated_title(open: &OpenRun, done: &Intervention) -> String {
    let lang = open.lang();
    let at = words::time(lang, done.at.at_us);
    words::format(lang, "branch.acted", &[("action", &open.labels().action_title(&done.action)), ("at", &at)])
}

/// Adds the expectations, and the lab's account of the run.
fn describe_ending(open: &OpenRun, played: &PlayedRun, scenario: &mut Scenario) {
    let mut sentences = Vec::new();
    if let Some(answer) = last_question(open, played, Answers::Shown) {
        sentences.push(format!("{}. {}", answer.headline, answer.reason));
    }
    let outages_of = |which: &RunSide| Availability::of(open).outage_sentences(*which, played.start_us(), played.end_us());
    let outages = Vec::from_iter(open.sides().iter().flat_map(outages_of));
    sentences.extend_from_slice(&outages);
    for &which in open.sides() {
        sentences.push(open.labels().with_run_name(which, expect_ending(open, played, which, scenario)));
    }
    scenario.happened = sentences.join(" ");
    // No condition can check an outage's length. Without one, the account is only for the author's run.
    if outages.is_empty() {
        let conditions: Vec<&str> = scenario.expect.iter().map(|expect| expect.that.as_str()).collect();
        scenario.story.get_or_insert_default().happened_if = conditions.join(" and ");
    }
}

/// Adds one run's service and verdicts at the end to the expectations, and returns them in sentences.
fn expect_ending(open: &OpenRun, played: &PlayedRun, which: RunSide, scenario: &mut Scenario) -> String {
    let lang = open.lang();
    let run = part(played.end.run(), which);
    let prefix = if which == RunSide::Second { "second " } else { "" };
    let when = played.when_ended();
    let mut sentences = Vec::new();
    if let Some(service) = toolkit::service_at(run, played.end_us()) {
        let state = service.state.name();
        let subject = if service.has_users { "service" } else { "nodes" };
        let why = words::format(lang, &format!("made.{subject}.{state}"), &[]);
        sentences.push(format!("{why}."));
        scenario.expect.push(Expect { when: when.clone(), that: format!("{prefix}service = {state}"), why });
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
    if failed.is_empty() {
        sentences.push(words::word(lang, "measured.no-failure").to_owned());
    } else {
        sentences.push(format!("{} {}.", words::word(lang, "made.failed"), failed.join(", ")));
    }
    sentences.join(" ")
}
