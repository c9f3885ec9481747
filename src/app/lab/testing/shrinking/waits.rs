//! Shrinks the run of a failed wait. A replay cannot run the test, so the test leaves a record of its waits and repairs.
//!
//! A shorter run counts only if it violates nothing, refuses none of the test's own actions, ends each earlier wait as the original
//! did, and fails the last one for the same reason. It repairs all faults wherever the original did.
//!
//! A test may catch the failure and go on. So its run stays, and only the report gets the shorter one.

use super::faults::Script;
use super::search::{Attempt, budget_for, remove_faults};
use super::{Outcome, Shrinking};
use crate::playback::Playback;
use crate::testing::replay::quietly;
use crate::testing::{Case, Conditions, Driver, Failure, Tested};
use netsplit_sim::plan::{Intervention, Moment, Plan};
use netsplit_timeline::{Config, Session, Stop};
use netsplit_toolkit as toolkit;
use std::fmt;
use std::rc::Rc;

/// Each attempt plays the whole run, and not just its end. So it gets this many times the events that a violation gets.
const BUDGET_FACTOR: u64 = 3;

/// The end of a wait.
pub(crate) struct Waited<T> {
    /// Its value, or the message of its failure.
    pub(crate) result: Result<T, String>,
    /// What a shorter run must have in common with it: the answer that the test has got, or the reason of the failure.
    pub(crate) essence: String,
}

impl<T> Waited<T> {
    /// A success that tells the test nothing else.
    pub(crate) fn met(value: T) -> Waited<T> {
        Waited { result: Ok(value), essence: String::new() }
    }

    fn without_value(&self) -> Waited<()> {
        Waited { result: self.result.as_ref().map(drop).map_err(Clone::clone), essence: self.essence.clone() }
    }
}

type Wait = Box<dyn Fn(&mut Driver<'_>) -> Tested<Waited<()>>>;

/// The place in a run at which a wait begins.
#[derive(Clone, Copy)]
struct Start {
    moment: Moment,
    /// The number of actions before it.
    actions: usize,
    /// The number of steps before it.
    steps: usize,
}

/// A wait or a repair that a replay repeats.
pub(super) struct Step {
    start: Start,
    end_us: u64,
    wait: Wait,
    waited: Waited<()>,
}

/// A failed wait after shrinking.
pub(super) struct ShrunkWait {
    message: String,
    pub(super) outcome: Outcome,
    /// The shorter run at its failure, if there is one.
    playback: Option<Rc<Playback>>,
}

/// A replay that has failed the last wait for the same reason.
struct Repeated {
    playback: Playback,
    message: String,
    /// The number of actions before that wait.
    actions: usize,
}

impl Driver<'_> {
    /// Performs a wait, and shrinks the run if it fails under random faults. `wait` is then called again for other runs, so it must
    /// read all that it needs from its driver.
    pub(crate) fn wait<T: 'static>(&mut self, wait: impl Fn(&mut Driver<'_>) -> Tested<Waited<T>> + 'static) -> Tested<T> {
        let start = self.start_of_step();
        let waited = wait(self)?;
        self.remember(start, Box::new(move |driver| Ok(wait(driver)?.without_value())), waited.without_value());
        waited.result.map_err(|message| Failure::unmet(self.shrink_wait(message)))
    }

    /// Lets each replay end all its faults at this moment too.
    pub(crate) fn remember_repair(&self) {
        self.remember(self.start_of_step(), Box::new(|driver| driver.repair().map(Waited::met)), Waited::met(()));
    }

    fn start_of_step(&self) -> Start {
        let player = self.playback.run.session().player();
        Start { moment: player.moment(), actions: player.next_intervention(), steps: self.case.shrinking.borrow().steps.len() }
    }

    fn remember(&self, start: Start, wait: Wait, waited: Waited<()>) {
        let shrinking = &mut *self.case.shrinking.borrow_mut();
        if shrinking.has_random_actions() {
            // A wait repeats the steps inside it.
            shrinking.steps.truncate(start.steps);
            shrinking.steps.push(Step { start, end_us: self.now_us(), wait, waited });
        }
    }

    /// Shrinks the run for the last step, and returns the message of its failure in the shortest run.
    fn shrink_wait(&self, message: String) -> String {
        // The replays find no random faults, so they neither record nor shrink.
        let mut shrinking = self.case.shrinking.take();
        let shrunk = quietly(|| self.search_for_wait(&shrinking, &message));
        let message = shrunk.as_ref().map_or(message, |shrunk| shrunk.message.clone());
        shrinking.failed_wait = shrunk;
        self.case.shrinking.replace(shrinking);
        message
    }

    fn search_for_wait(&self, Shrinking { random, steps, .. }: &Shrinking, message: &str) -> Option<ShrunkWait> {
        let session = self.playback.run.session();
        let mut plan = session.plan();
        plan.interventions.truncate(steps.last()?.start.actions);
        if !self.case.shrinks || !plan.interventions.iter().any(|done| random.contains(done)) {
            return None;
        }
        let script = Script::new(&plan, random);
        let mut replayer = Replayer { driver: self, plan: &plan, script: &script, steps, events: 0 };
        let unchanged = |outcome| Some(ShrunkWait { message: message.to_owned(), outcome, playback: None });
        let Some(mut best) = replayer.play(plan.interventions.clone()) else { return unchanged(Outcome::NotRepeated) };
        let is_complete = remove_faults(&script, budget_for(session.run()) * BUDGET_FACTOR, &mut |actions| {
            replayer.events = 1;
            let Some(repeated) = replayer.play(actions) else { return Attempt { events: replayer.events, performed: None } };
            best = repeated;
            Attempt { events: replayer.events, performed: Some(best.playback.run.interventions().to_vec()) }
        });
        let (before, after) = (plan.interventions.len(), best.actions);
        let outcome = Outcome::Searched { before, after, is_complete };
        if after >= before {
            return unchanged(outcome);
        }
        Some(ShrunkWait { message: best.message, outcome, playback: Some(Rc::new(best.playback)) })
    }
}

/// Repeats a test's steps under some of its actions.
struct Replayer<'a, 'd> {
    /// That of the original run.
    driver: &'a Driver<'d>,
    /// The original plan, up to the failed wait.
    plan: &'a Plan,
    script: &'a Script<'a>,
    steps: &'a [Step],
    events: u64,
}

impl Replayer<'_, '_> {
    /// An action that has nothing left to do is refused. The run is then played again, because its report must not list that action.
    fn play(&mut self, actions: Vec<Intervention>) -> Option<Repeated> {
        let repeated = self.play_once(actions.clone())?;
        let session = repeated.playback.run.session();
        let is_refused = |done: &Intervention| session.branch_tree().is_missed_on(session.cursor().branch, done.n);
        if !actions.iter().any(is_refused) {
            return Some(repeated);
        }
        if actions.iter().any(|done| is_refused(done) && self.script.is_own(done.n)) {
            return None;
        }
        self.play_once(actions.iter().filter(|done| !is_refused(done)).cloned().collect())
    }

    fn play_once(&mut self, interventions: Vec<Intervention>) -> Option<Repeated> {
        let case = self.driver.case;
        let session = Session::open(Plan { interventions, ..self.plan.clone() }, Config::default(), toolkit::open).ok()?;
        let mut playback = case.playback_of(session, self.driver.playback.run.row_context().lang);
        let ending = self.repeat_steps(&mut Driver { case, playback: &mut playback, conditions: &mut Conditions::default() });
        self.events += playback.run.session().cursor().events;
        let (message, actions) = ending?;
        Some(Repeated { playback, message, actions })
    }

    /// Returns the last wait's message and the number of actions before it, if all steps end as in the original.
    ///
    /// Actions keep their times, so a wait must end before the test's next one. After the last action, the steps follow each other.
    fn repeat_steps(&self, driver: &mut Driver<'_>) -> Option<(String, usize)> {
        driver.go_to_start();
        let mut lag_us = 0;
        let mut ending = None;
        for step in self.steps {
            let later = self.plan.interventions.get(step.start.actions..).unwrap_or_default();
            match step.start.moment.at_us.saturating_add_signed(lag_us) {
                _ if lag_us == 0 => go_to(driver, step.start.moment, later),
                at_us if at_us > driver.now_us() => driver.seek(at_us),
                _ => {}
            }
            driver.check_properties().ok()?;
            let actions = driver.playback.run.session().player().next_intervention();
            let Waited { result, essence } = (step.wait)(driver).ok()?;
            let next_own = later.iter().find(|done| done.at.at_us >= step.end_us && self.script.is_own(done.n));
            let is_late = next_own.is_some_and(|done| done.at.at_us < driver.now_us());
            if is_late || result.is_ok() != step.waited.result.is_ok() || essence != step.waited.essence {
                return None;
            }
            if later.is_empty() {
                lag_us = driver.now_us() as i64 - step.end_us as i64;
            }
            ending = result.err().map(|message| (message, actions));
        }
        ending
    }
}

/// Plays on to a moment of the original run. With fewer events in that microsecond, a plain seek could perform a `later` action.
fn go_to(driver: &mut Driver<'_>, moment: Moment, later: &[Intervention]) {
    let session = driver.playback.run.session_mut();
    if session.cursor().moment.at_us < moment.at_us {
        session.seek_moment_begin(Moment { executed: 0, ..moment });
        session.finish();
    }
    loop {
        let (player, script) = (driver.playback.run.session().player(), driver.playback.run.interventions());
        let has_arrived =
            !player.is_before(moment, script) || player.next_action(script).is_some_and(|next| later.contains(next));
        if has_arrived || driver.playback.run.session_mut().step() != Stop::Reached {
            return;
        }
    }
}

impl Shrinking {
    /// The failed wait with which a text begins.
    pub(super) fn wait_with(&self, text: &str) -> Option<&ShrunkWait> {
        self.failed_wait.as_ref().filter(|wait| text.trim_start().starts_with(&wait.message))
    }
}

impl Case {
    /// The run to describe instead of the test's own, if a failure's text is that of a wait that was shrunk.
    pub(crate) fn shrunk_wait(&self, text: &str) -> Option<Rc<Playback>> {
        self.shrinking.borrow().wait_with(text)?.playback.clone()
    }
}

impl fmt::Debug for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.start.moment.fmt(f)
    }
}

impl fmt::Debug for ShrunkWait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.message.fmt(f)
    }
}
