//! Turns a played run into the steps of a lesson that replays it.
//!
//! The actions of one moment are one step, which lasts until the next stop. A wait ends after all events of its last
//! microsecond, so a step that must end between two of them counts events instead.
//!
//! The steps are replayed before the author gets them. They must reproduce the author's events, or else an error names the action
//! that differs.

use super::plan::Writer;
use super::{design, last_us, layout, unwritable};
use crate::schema::{self as text, Pace, Scenario, Time};
use crate::verify::PLAYED_PREFIX;
use crate::{Compiled, Diagnostic, file, verify};
use netsplit_base::{NodeId, RunSide};
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_sim::trace::{Event, NoTrace};
use netsplit_timeline::player::Player;
use netsplit_timeline::steps::Point;
use netsplit_timeline::{Session, Stepped};
use netsplit_toolkit as toolkit;

/// The greatest number of events in a lesson. Making one replays them several times, in one call.
pub const EVENTS_MAX: usize = 300_000;
/// The greatest number of steps with actions in a lesson.
pub const STEPS_MAX: usize = 50;
/// The longest real time of a step, milliseconds. The author may have talked for minutes between two actions.
const STEP_MS_MAX: u64 = 20_000;

/// Why a run cannot become a lesson.
pub enum Obstacle {
    /// No time has passed.
    Empty,
    TooLong,
    /// No step can take this action at its moment.
    Action(Box<Intervention>),
    /// The format cannot hold the plan or a text.
    File(Diagnostic),
}

/// A run up to the end of its lesson.
pub struct PlayedRun {
    plan: Plan,
    events: Vec<Trace>,
    /// There is at least one. In a step without actions, the reader only watches.
    pub steps: Vec<PlayedStep>,
    /// The actions that the run refused.
    pub refused: Vec<Intervention>,
    pub end: Player,
}

/// The actions of one moment.
pub struct PlayedStep {
    pub actions: Vec<Intervention>,
    /// The run just before them.
    pub before: Player,
}

/// An event without its id, which depends on how the actions are numbered.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Trace {
    at_us: u64,
    run: RunSide,
    key: &'static str,
    node: Option<NodeId>,
}

impl Trace {
    fn of(event: &Event) -> Trace {
        Trace { at_us: event.at_us, run: event.id.which(), key: event.class().key, node: event.node() }
    }
}

impl PlayedStep {
    pub(crate) fn at_us(&self) -> u64 {
        self.before.moment().at_us
    }
}

impl PlayedRun {
    /// Replays a plan to `end_us`. A lesson without actions starts at `opening_us`, if that is earlier.
    pub fn new(plan: Plan, opening_us: u64, end_us: u64) -> Result<PlayedRun, Obstacle> {
        if end_us == 0 {
            return Err(Obstacle::Empty);
        }
        let mut played = PlayedRun::replay(plan, end_us)?;
        let watch_from_us = match played.steps.first() {
            Some(first) if is_settled(&first.before) => return Ok(played),
            Some(first) if first.at_us() == 0 => return Err(played.obstacle_at(0)),
            Some(first) => first.at_us() - 1,
            None if opening_us < end_us => opening_us,
            None => 0,
        };
        let before = PlayedRun::replay(played.plan.clone(), watch_from_us)?.end;
        played.steps.insert(0, PlayedStep { actions: Vec::new(), before });
        Ok(played)
    }

    fn replay(plan: Plan, end_us: u64) -> Result<PlayedRun, Obstacle> {
        let bare = Plan { interventions: Vec::new(), ..plan.clone() };
        let mut player = Player::new(toolkit::open(&bare).map_err(|error| refusal(&error.message))?);
        let script = &plan.interventions;
        let mut events = Vec::new();
        let mut steps = Vec::new();
        let mut refused = Vec::new();
        while let Some(at_us) = player.next_us(script).filter(|at_us| *at_us <= end_us) {
            if events.len() > EVENTS_MAX || steps.len() > STEPS_MAX {
                return Err(Obstacle::TooLong);
            }
            let Some(action) = player.next_action(script) else {
                let Stepped::Event(event) = player.step(script, &mut NoTrace) else { break };
                events.push(Trace::of(&event));
                continue;
            };
            player.advance_to(at_us, script);
            let before = player.clone();
            if let Stepped::Acted(event) = player.step(script, &mut NoTrace) {
                events.push(Trace::of(&event));
                add_action(&mut steps, action.clone(), before);
            } else {
                refused.push(action.clone());
            }
        }
        player.advance_to(end_us, script);
        Ok(PlayedRun { plan, events, steps, refused, end: player })
    }

    /// Splits a step at this position or time, whichever comes first. A stop that already shows that event is enough.
    pub fn stop_at(&mut self, Point { position, at_us }: Point) {
        if at_us >= self.end_us() || self.stops().any(|stop| stop.position() == position) {
            return;
        }
        let index = self.steps.partition_point(|step| step.at_us() <= at_us && step.before.position() < position);
        let Some(split) = self.steps[..index].last() else { return };
        let script = &self.plan.interventions;
        let mut before = split.before.clone();
        while before.position() < position && before.next_us(script).is_some_and(|next_us| next_us <= at_us) {
            if matches!(before.step(script, &mut NoTrace), Stepped::Quiet) {
                break;
            }
        }
        before.advance_to(at_us, script);
        self.steps.insert(index, PlayedStep { actions: Vec::new(), before });
    }

    /// The run before each step, and at its end.
    pub fn stops(&self) -> impl DoubleEndedIterator<Item = &Player> {
        self.steps.iter().map(|step| &step.before).chain([&self.end])
    }

    pub fn start_us(&self) -> u64 {
        self.steps.first().map_or(0, PlayedStep::at_us)
    }

    pub fn end_us(&self) -> u64 {
        self.end.moment().at_us
    }

    fn acts_at_end(&self) -> bool {
        self.steps.last().is_some_and(|last| last.at_us() == self.end_us())
    }

    /// The `when` of an expectation about the ending. One at a time is checked before the steps' actions of that time.
    pub fn when_ended(&self) -> String {
        if last_us(&self.plan) <= self.end_us() {
            return "end".to_owned();
        }
        Time { us: self.end_us() + u64::from(self.acts_at_end()) }.to_string()
    }

    /// The run at the end of the step with this index.
    pub fn after(&self, step: usize) -> &Player {
        self.steps.get(step + 1).map_or(&self.end, |next| &next.before)
    }

    /// The lesson's plan, steps and goal, with a text for each step. The author's speed is in microseconds per real millisecond.
    pub fn scenario(&self, texts: &[String], speed: u64) -> Result<Scenario, Obstacle> {
        if !self.plan.design.as_deref().is_none_or(design::is_writable) {
            return Err(refusal("its design has a value that TOML lacks, such as null"));
        }
        let info = toolkit::info(&self.plan.system).ok_or_else(|| refusal("its system is not built in"))?;
        let writer = Writer { plan: &self.plan, info, names: None };
        let by_name = Writer { names: Some(self.end.run().naming()), ..writer };
        let mut steps = Vec::new();
        for (index, (step, text)) in self.steps.iter().zip(texts).enumerate() {
            steps.push(text::Step { text: text.clone(), action: step_action(&by_name, step)?, until: self.until(index) });
        }
        // A goal must not come true before the last step's actions.
        let goal_us = if self.acts_at_end() { 0 } else { self.end_us() };
        Ok(Scenario {
            id: format!("{PLAYED_PREFIX}{}", self.plan.system),
            system: self.plan.system.clone(),
            pace: self.pace(speed),
            start_at: Time { us: self.start_us() },
            steps,
            goal: format!("time >= {}", Time { us: goal_us }),
            plan: writer.plan(Time { us: last_us(&self.plan).max(self.end_us()) }),
            ..Scenario::default()
        })
    }

    fn until(&self, index: usize) -> String {
        let step = &self.steps[index];
        let end = self.after(index);
        let wait = Time { us: end.moment().at_us - step.at_us() };
        let has_events = end.position() > step.before.position() + step.actions.len() as u64;
        if !has_events || wait.us > 0 && is_settled(end) {
            return format!("after {wait}");
        }
        let earlier = &self.events[..end.position() as usize];
        let last = earlier[earlier.len() - 1];
        let count = earlier.iter().filter(|event| event.key == last.key && event.run == last.run).count();
        let run = if last.run == RunSide::Second { "second " } else { "" };
        format!("{run}{count} x event {}", last.key)
    }

    fn pace(&self, speed: u64) -> Pace {
        let mut us_per_ms = speed.max(1);
        for (index, step) in self.steps.iter().enumerate() {
            us_per_ms = us_per_ms.max((self.after(index).moment().at_us - step.at_us()) / STEP_MS_MAX);
        }
        match 1_000 / us_per_ms {
            0 | 1 => Pace::Faster(us_per_ms.div_ceil(1_000).min(1_000_000) as u32),
            times => Pace::Slower(times as u32),
        }
    }

    /// The lesson as TOML, if a reader who follows its steps gets this run, and `verify` accepts it.
    pub fn file(&self, scenario: &Scenario) -> Result<String, Obstacle> {
        let text = layout::document(scenario, &[]);
        let (_, compiled) = file::read("", &text).map_err(|errors| self.unreadable(errors))?;
        let events = PlayedRun::replay(followed(&compiled)?.plan(), self.end_us())?.events;
        if events != self.events {
            let same = events.iter().zip(&self.events).take_while(|(a, b)| a == b).count();
            return Err(self.obstacle_at(same as u64));
        }
        let report = verify(&compiled).map_err(|error| refusal(&error.message))?;
        match report.checks.iter().find_map(|check| check.sentence()) {
            Some(failure) => Err(refusal(&failure)),
            None => Ok(text),
        }
    }

    /// Blames a step's error on its action.
    fn unreadable(&self, errors: Vec<Diagnostic>) -> Obstacle {
        let Some(error) = errors.into_iter().next() else { return refusal("it cannot be read again") };
        for (index, step) in self.steps.iter().enumerate() {
            if error.place.path.starts_with(&format!("steps[{index}].do")) {
                return self.obstacle_at(step.before.position());
            }
        }
        Obstacle::File(Diagnostic::at(error.place.path, error.message, error.hint))
    }

    /// Blames the last action up to the event at this position, or else the first action.
    fn obstacle_at(&self, position: u64) -> Obstacle {
        let mut blamed = None;
        for step in &self.steps {
            for (own_position, action) in (step.before.position()..).zip(&step.actions) {
                if blamed.is_none() || own_position <= position {
                    blamed = Some(action);
                }
            }
        }
        blamed.map_or_else(|| refusal("it would replay differently"), |action| Obstacle::Action(Box::new(action.clone())))
    }
}

/// The session of a reader who has followed all steps.
pub fn followed(lesson: &Compiled) -> Result<Session, Obstacle> {
    lesson.performed_within(&lesson.plan, usize::MAX, 2 * EVENTS_MAX as u64).map_err(|error| refusal(&error.message))
}

/// Adds an action to the last step if nothing lies between them, or else as a new step.
fn add_action(steps: &mut Vec<PlayedStep>, action: Intervention, before: Player) {
    if let Some(last) = steps.last_mut()
        && last.at_us() == before.moment().at_us
        && last.before.position() + last.actions.len() as u64 == before.position()
    {
        last.actions.push(action);
    } else {
        steps.push(PlayedStep { actions: vec![action], before });
    }
}

fn step_action(writer: &Writer<'_>, step: &PlayedStep) -> Result<Option<text::Action>, Obstacle> {
    let mut actions = Vec::new();
    for done in &step.actions {
        actions.push(writer.action(&done.action).ok_or_else(|| Obstacle::Action(Box::new(done.clone())))?);
    }
    Ok(if actions.len() > 1 { Some(text::Action::All(actions)) } else { actions.pop() })
}

/// Whether all events of the player's microsecond have happened.
fn is_settled(player: &Player) -> bool {
    player.run().next_due_us().is_none_or(|due_us| due_us > player.moment().at_us)
}

pub fn refusal(why: &str) -> Obstacle {
    Obstacle::File(unwritable(why))
}
