//! A famous failure with other settings. Its steps are taken again, each when the previous one is over in the new run.
//!
//! The settings may prevent what a step waits for. Such a step ends as the remedy's does, or else after its usual time and
//! the time by which the timers have grown.

use super::{FamousFailureRun, STEP_MS_MAX, first_step_us};
use crate::lesson::{Lesson, LessonStep};
use crate::predicate;
use netsplit_sim::plan::Plan;
use netsplit_timeline::predicate::Count;
use netsplit_timeline::{Config, Predicate, Session, Stop};
use netsplit_toolkit as toolkit;

/// The most events of a run that is repeated with other settings. The page waits for them.
pub const EVENTS_MAX: u64 = 500_000;
/// The time on screen between two looks at the service, milliseconds.
const STRIDE_MS: u64 = 100;
const SERVICE: &str = "service";

/// A famous failure as it is written.
pub(super) struct Script<'a> {
    pub lesson: &'a Lesson,
    /// The last step of its remedy or, if it is the remedy, of the failure.
    pub other_last_step: Option<&'a LessonStep>,
    /// The conditions of the failure's and the remedy's results.
    pub claims: Vec<&'a str>,
    /// Computes the unchanged run, which is seldom needed.
    pub usual_run: &'a dyn Fn() -> Option<FamousFailureRun>,
}

/// The methods give `None` once the run has [too many events](EVENTS_MAX).
struct Repetition<'a> {
    script: &'a Script<'a>,
    session: Session,
    growth_us: u64,
}

/// The run of a plan with the script's steps, at its last frame. `growth_us` is the most by which one of its times has grown.
pub(super) fn repeat(script: &Script<'_>, plan: Plan, growth_us: u64) -> Option<Session> {
    let session = Session::open(plan, Config::default(), toolkit::open).ok()?;
    let mut repetition = Repetition { script, session, growth_us };
    repetition.seek_time(first_step_us(script.lesson))?;
    for step in 0..script.lesson.steps.len() {
        repetition.act(step)?;
        repetition.end_step(step)?;
    }
    repetition.await_result()?;
    Some(repetition.session)
}

impl Repetition<'_> {
    /// Takes those of a step's actions that are possible.
    fn act(&mut self, step: usize) -> Option<()> {
        let lesson = self.script.lesson;
        // A slower cluster may not have a leader yet.
        if matches!(lesson.nth_action(step, 0, self.session.run()), Some(Err(_))) {
            let is_up = Predicate::Verdict { property: SERVICE.to_owned(), status: "up".to_owned() };
            self.reach(is_up, self.patience_us())?;
        }
        let mut numbers = Vec::new();
        for n in 0..lesson.steps[step].action_count() {
            if let Some(Ok(action)) = lesson.nth_action(step, n, self.session.run())
                && let Ok(acted) = self.session.edit().act(action)
            {
                numbers.push(acted.n);
            }
        }
        self.session.edit().join_press(&numbers);
        Some(())
    }

    fn end_step(&mut self, step: usize) -> Option<()> {
        let steps = &self.script.lesson.steps;
        let other = self.script.other_last_step.filter(|other| step + 1 == steps.len() && other.until != steps[step].until);
        for ending in [Some(&steps[step]), other].into_iter().flatten() {
            if self.reach(ending.until.clone(), self.patience_us())? {
                return self.seek_time(self.now_us() + ending.wait_us);
            }
        }
        let usual = (self.script.usual_run)()?;
        let usual_end_us = usual.steps.get(step + 1).map_or(usual.end_us, |next| next.at_us);
        self.seek_time(self.now_us() + usual_end_us - usual.steps[step].at_us + self.growth_us)?;
        let has_all_results = Predicate::Operations { outcome: "pending".to_owned(), count: Count::Exactly(0) };
        self.reach(has_all_results, self.patience_us()).map(drop)
    }

    /// The last step may wait for a fixed time, which longer timers outlast.
    fn await_result(&mut self) -> Option<()> {
        let mut claims = Vec::new();
        for claim in &self.script.claims {
            claims.extend(predicate::parse_in(claim, self.session.run()));
        }
        self.reach(Predicate::Or(claims), self.grace_us())?;
        self.seek_time(self.now_us())
    }

    /// Plays until a condition holds, and says whether it did within this time. If not, the cursor stays.
    fn reach(&mut self, condition: Predicate, within_us: u64) -> Option<bool> {
        let from = self.session.cursor().moment;
        let limit_us = from.at_us.saturating_add(within_us);
        let is_reached = if is_about_service(&condition) {
            self.reach_in_strides(&condition, limit_us)?
        } else {
            self.session.run_until_begin(condition, limit_us);
            self.finish()? == Stop::Reached
        };
        if !is_reached {
            self.session.seek_moment_begin(from);
            self.finish()?;
        }
        Some(is_reached)
    }

    /// To judge the service after every event would take several times as long as the run itself.
    fn reach_in_strides(&mut self, condition: &Predicate, limit_us: u64) -> Option<bool> {
        while !self.session.holds(condition) {
            if self.session.cursor().position >= EVENTS_MAX {
                return None;
            }
            let now_us = self.now_us();
            self.seek_time(limit_us.min(now_us + STRIDE_MS * self.script.lesson.pace_us_per_ms))?;
            if self.now_us() == now_us {
                return Some(false);
            }
        }
        Some(true)
    }

    fn seek_time(&mut self, at_us: u64) -> Option<()> {
        self.session.seek_time_begin(at_us);
        self.finish().map(drop)
    }

    fn finish(&mut self) -> Option<Stop> {
        let mut events = 0;
        while events < EVENTS_MAX {
            let progress = self.session.slice(EVENTS_MAX - events);
            if progress.stop.is_some() {
                return progress.stop;
            }
            events += progress.events.max(1);
        }
        None
    }

    /// The time after which a condition is given up.
    fn patience_us(&self) -> u64 {
        self.grace_us() + STEP_MS_MAX / 2 * self.script.lesson.pace_us_per_ms
    }

    /// How much later than usual a result may come. A timer may have to run out several times.
    fn grace_us(&self) -> u64 {
        3 * self.growth_us
    }

    fn now_us(&self) -> u64 {
        self.session.cursor().moment.at_us
    }
}

fn is_about_service(condition: &Predicate) -> bool {
    condition.atoms().iter().any(|(_, atom)| matches!(atom, Predicate::Verdict { property, .. } if property == SERVICE))
}
