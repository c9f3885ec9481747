//! Lab calls that move through time: play, step, seek and run until a condition is true.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab, with};
use super::promises::{promise, stopwatch};
use super::tools::tools;
use js_sys::Promise;
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_lab::playback::{JobId, JobState, PauseOn, StoryStepRow, TickRow};
use netsplit_scenario as scenario;
use netsplit_shared_views::problem::Problem;
use netsplit_timeline::{Predicate, StepKind, Stop};
use serde::Serialize;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Longest work within one frame, milliseconds.
pub(super) const TICK_MS: f64 = 6.0;
/// Default limit of *run until*, microseconds.
const LIMIT_US: u64 = 600_000_000;
/// Default limit of a step to the next story event, microseconds.
const STORY_LIMIT_US: u64 = 60_000_000;

#[derive(Serialize)]
struct ReachedRow {
    reached: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    hint: Option<String>,
}

impl Lab {
    fn set_playing(&self, playing: bool) {
        let _ = self.with(|opened, _| {
            opened.playback.set_playing(playing);
            Ok(())
        });
    }
}

#[wasm_bindgen]
impl Lab {
    /// The current position and playback state.
    #[wasm_bindgen(unchecked_return_type = "Cursor")]
    pub fn cursor(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.cursor())
    }

    /// Starts playback: `tick` now moves the cursor.
    pub fn play(&self) {
        self.set_playing(true);
    }

    /// Pauses playback.
    pub fn pause(&self) {
        self.set_playing(false);
    }

    /// Sets the pace: virtual microseconds for each real millisecond, from 0.0001 to 100,000,000; 1000 is real time.
    #[wasm_bindgen(js_name = setSpeed, unchecked_return_type = "Result<null>")]
    pub fn set_speed(&self, #[wasm_bindgen(unchecked_param_type = "number")] us_per_ms: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let fine = us_per_ms.as_f64().is_some_and(|speed| opened.playback.set_speed(speed));
            let range = [("min", "0.0001"), ("max", "100000000")];
            if fine { Ok(JsValue::NULL) } else { Err(read.problem("bad-speed", "us_per_ms", &range)) }
        }))
    }

    /// Sets whether a playground slows down at decisive events, with a callout, and hurries through waiting (off by default).
    #[wasm_bindgen(js_name = setPacing, unchecked_return_type = "Result<null>")]
    pub fn set_pacing(&self, #[wasm_bindgen(unchecked_param_type = "boolean")] on: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            opened.playback.set_pacing(read.flag(&on, "on")?);
            Ok(JsValue::NULL)
        }))
    }

    /// The effect of `setPacing` at the cursor.
    #[wasm_bindgen(unchecked_return_type = "Pacing | null")]
    pub fn pacing(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.pacing())
    }

    /// Plays one event at a time, at a readable pace, until a speed is set.
    #[wasm_bindgen(js_name = playByEvent, unchecked_return_type = "Result<null>")]
    pub fn play_by_event(&self) -> JsValue {
        answer(self.with(|opened, _| {
            opened.playback.set_by_event();
            Ok(JsValue::NULL)
        }))
    }

    /// Sets whether playback pauses at a violation (on by default), or when a step or the goal is first reached (off by default).
    #[wasm_bindgen(js_name = pauseOn, unchecked_return_type = "Result<null>")]
    pub fn pause_on(
        &self,
        #[wasm_bindgen(unchecked_param_type = "\"violation\" | \"step\" | \"goal\"")] what: JsValue,
        #[wasm_bindgen(unchecked_param_type = "boolean")] on: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let on = read.flag(&on, "on")?;
            let now = opened.playback.pause_on();
            let (violation, step, goal) =
                (PauseOn { violation: on, ..now }, PauseOn { step: on, ..now }, PauseOn { goal: on, ..now });
            let choices = [("violation", violation), ("step", step), ("goal", goal)];
            opened.playback.set_pause_on(read.choice(&what, "what", &choices)?);
            Ok(JsValue::NULL)
        }))
    }

    /// Advances one frame, given the real milliseconds since the previous one. Works for about 6 ms at most.
    #[wasm_bindgen(unchecked_return_type = "TickResult")]
    pub fn tick(&self, #[wasm_bindgen(unchecked_param_type = "number")] elapsed_ms: JsValue) -> JsValue {
        self.get(row(&TickRow::default()), |opened| {
            let mut spent = stopwatch(TICK_MS);
            let panic_context = Rc::clone(&opened.panic_context);
            opened.playback.tick(elapsed_ms.as_f64().unwrap_or(0.0), &mut |event| {
                panic_context.event.set(event);
                spent()
            })
        })
    }

    /// Steps one event forward. The value is null if no more events are pending.
    #[wasm_bindgen(unchecked_return_type = "Result<EventRow | null>")]
    pub fn step(&self) -> JsValue {
        answer(self.with(|opened, _| Ok(row(&opened.playback.step()))))
    }

    /// Advances to just after the next story event, simulating up to the virtual time `limit_us` (by default a minute after the
    /// cursor). The value says why it stopped.
    #[wasm_bindgen(js_name = stepStory, unchecked_return_type = "Promise<Result<StoryStep>>")]
    pub fn step_story(&self, #[wasm_bindgen(unchecked_optional_param_type = "RunUntilOptions")] options: JsValue) -> Promise {
        let limit = options.clone();
        let begin = |opened: &mut OpenLab, read: Arguments| {
            let limit_us = opened.limit(read, &limit, STORY_LIMIT_US)?;
            Ok(opened.playback.step_story(limit_us))
        };
        self.job_with(&options, begin, |opened, stop| Ok(row(&StoryStepRow::new(&mut opened.playback, stop))))
    }

    /// Steps back one event, or to just after the previous story event. Does nothing at the start.
    #[wasm_bindgen(js_name = stepBack, unchecked_return_type = "Result<null>")]
    pub fn step_back(&self, #[wasm_bindgen(unchecked_optional_param_type = "StepKind")] kind: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let kind = step_kind(read, &kind)?;
            opened.playback.step_back(kind);
            Ok(JsValue::NULL)
        }))
    }

    /// Seeks to a time, simulating further if it lies beyond the end.
    #[wasm_bindgen(js_name = seekTime, unchecked_return_type = "Promise<Result<null>>")]
    pub fn seek_time(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] at_us: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "JobOptions")] options: JsValue,
    ) -> Promise {
        self.job(&options, |opened, read| {
            let at_us = read.whole(&at_us, "at_us", SAFE_INTEGER_MAX)?;
            Ok(opened.playback.seek_time(at_us))
        })
    }

    /// Seeks to just after `n` events, simulating further if that lies beyond the end.
    #[wasm_bindgen(js_name = seekEvent, unchecked_return_type = "Promise<Result<null>>")]
    pub fn seek_event(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] n: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "JobOptions")] options: JsValue,
    ) -> Promise {
        self.job(&options, |opened, read| {
            let n = read.whole(&n, "n", SAFE_INTEGER_MAX)?;
            Ok(opened.playback.seek_event(n))
        })
    }

    /// Plays until a predicate holds, as text (`1 server with role = leader, status = running`) or as data. It gives up at the time
    /// `limit_us`, by default ten minutes after the cursor. With `within_us` it gives up that long after the cursor, and then fails
    /// with `not-reached`. A name that the run's system does not have is an error. `hint` warns of a misleading test of a role.
    #[wasm_bindgen(js_name = runUntil, unchecked_return_type = "Promise<Result<{reached: boolean, hint?: string}>>")]
    pub fn run_until(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string | object")] predicate: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "RunUntilOptions & { within_us?: Microseconds }")] options: JsValue,
    ) -> Promise {
        let wait = match self.with(|opened, read| Wait::read(opened, read, &predicate, &options)) {
            Ok(wait) => wait,
            Err(problem) => return Promise::resolve(&answer(Err(problem))),
        };
        let Wait { condition, limit_us, .. } = wait.clone();
        let begin = |opened: &mut OpenLab, _| Ok(opened.playback.run_until(condition, limit_us));
        self.job_with(&options, begin, move |opened, stop| wait.result(opened, stop))
    }

    /// Starts a job, and returns a promise that resolves when it ends.
    pub(super) fn job(&self, options: &JsValue, begin: impl FnOnce(&mut OpenLab, Arguments) -> Fallible<JobId>) -> Promise {
        self.job_with(options, begin, |_, stop| Ok(row(&ReachedRow { reached: stop == Stop::Reached, hint: None })))
    }

    /// Like `job`, but `told` builds the result from the reason the job stopped.
    fn job_with(
        &self,
        options: &JsValue,
        begin: impl FnOnce(&mut OpenLab, Arguments) -> Fallible<JobId>,
        told: impl Fn(&mut OpenLab, Stop) -> Fallible<JsValue> + 'static,
    ) -> Promise {
        let begun = self.with(|opened, read| {
            let signal = read.signal(options)?;
            Ok((begin(opened, read)?, signal))
        });
        let (id, signal) = match begun {
            Ok(begun) => begun,
            Err(problem) => return Promise::resolve(&answer(Err(problem))),
        };
        let opened = Rc::clone(&self.opened);
        promise(move |spent| job_slice(&opened, id, aborted(&signal), &told, spent).map(answer))
    }
}

/// The arguments of `runUntil`.
#[derive(Clone)]
struct Wait {
    condition: Predicate,
    limit_us: u64,
    fails_at_limit: bool,
}

impl Wait {
    fn read(opened: &mut OpenLab, read: Arguments, predicate: &JsValue, options: &JsValue) -> Fallible<Wait> {
        let within = read.property(options, "within_us", "options")?;
        let far_us = read.whole_or(&within, "options.within_us", SAFE_INTEGER_MAX, LIMIT_US)?;
        let mut limit_us = opened.limit(read, options, far_us)?;
        let fails_at_limit = !is_absent(&within);
        if fails_at_limit {
            limit_us = limit_us.min(opened.playback.cursor().at_us + far_us);
        }
        let run = opened.playback.run().session().whole();
        let bad = |wrong| Problem::of_text("bad-predicate", "predicate", &wrong);
        let condition = if predicate.is_string() {
            scenario::predicate::parse_in(&read.text(predicate, "predicate")?, run).map_err(bad)?
        } else {
            let condition = read.data(predicate, "predicate")?;
            scenario::predicate::check_in(&condition, run).map_err(bad)?;
            condition
        };
        Ok(Wait { condition, limit_us, fails_at_limit })
    }

    fn result(&self, opened: &OpenLab, stop: Stop) -> Fallible<JsValue> {
        let reached = stop == Stop::Reached;
        let hint = tools().and_then(|tools| (tools.role_hint)(&self.condition, opened.playback.run().session().whole()));
        if self.fails_at_limit && !reached {
            let problem = opened.read().problem("not-reached", "predicate", &[]);
            return Err(Problem { hint: hint.unwrap_or(problem.hint), ..problem });
        }
        Ok(row(&ReachedRow { reached, hint }))
    }
}

impl OpenLab {
    /// The option `limit_us`: a virtual time, `far_us` from the cursor if it is left out.
    fn limit(&mut self, read: Arguments, options: &JsValue, far_us: u64) -> Fallible<u64> {
        let limit = read.property(options, "limit_us", "options")?;
        self.playback.settle();
        let now_us = self.playback.run().session().cursor().moment.at_us;
        read.whole_or(&limit, "options.limit_us", SAFE_INTEGER_MAX, now_us.saturating_add(far_us))
    }
}

/// Runs one slice of a job, and returns the result once it has ended.
fn job_slice(
    opened: &RefCell<Option<OpenLab>>,
    id: JobId,
    aborted: bool,
    told: &dyn Fn(&mut OpenLab, Stop) -> Fallible<JsValue>,
    spent: &mut dyn FnMut() -> bool,
) -> Option<Fallible<JsValue>> {
    let result = with(opened, |opened, read| {
        if aborted {
            opened.playback.cancel(id);
            return Err(read.problem("aborted", "", &[]));
        }
        if opened.playback.job(id) == JobState::Working {
            let panic_context = Rc::clone(&opened.panic_context);
            opened.playback.work(&mut |event| {
                panic_context.event.set(event);
                spent()
            });
        }
        match opened.playback.job(id) {
            JobState::Working => Ok(None),
            JobState::Ended(Stop::Dropped) => Err(read.problem("replaced", "", &[])),
            JobState::Ended(stop) => told(opened, stop).map(Some),
        }
    });
    result.transpose()
}

/// Whether an `AbortSignal` has been aborted.
pub(super) fn aborted(signal: &JsValue) -> bool {
    signal.is_object() && js_sys::Reflect::get(signal, &"aborted".into()).is_ok_and(|aborted| aborted.is_truthy())
}

fn step_kind(read: Arguments, kind: &JsValue) -> Fallible<StepKind> {
    if is_absent(kind) {
        return Ok(StepKind::Event);
    }
    read.choice(kind, "kind", &[("event", StepKind::Event), ("story", StepKind::Story)])
}
