//! The Lab's calls for an exercise. Its tests play runs of their own, so they leave the lab usable and outlive it.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab};
use super::lab_time::aborted;
use super::panic;
use super::promises::promise;
use js_sys::{Function, Promise};
use netsplit_lab::call_rows::RunWithLesson;
use netsplit_scenario::Compiled;
use netsplit_scenario::exercise::{FailingRun, Grader, Shortener, Untestable};
use netsplit_share::SavedRun;
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::RowContext;
use netsplit_toolkit as toolkit;
use netsplit_words::Names;
use serde::Serialize;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// The greatest first seed. All seeds of a test then stay exact in a JavaScript number.
const FIRST_SEED_MAX: u64 = 1_000_000_000_000_000;

/// One slice of a job, which returns the job's result once there is one.
type Slice = Box<dyn FnMut(&mut dyn FnMut() -> bool) -> Result<Option<JsValue>, Untestable>>;

/// The result of `Lab.shortestFailure`.
#[derive(Serialize)]
struct FailingRunRow {
    plan: RunWithLesson,
    event: u64,
    at_us: u64,
    reason: String,
    line: Option<u32>,
    error: Option<String>,
}

#[wasm_bindgen]
impl Lab {
    /// The exercise's task, starting code and tests, whatever the code and faults of this run; null in any other scenario.
    #[wasm_bindgen(unchecked_return_type = "Exercise | null")]
    pub fn exercise(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().row_context().exercise(opened.playback.run().exercise()?))
    }

    /// Runs all tests of the exercise with this code. The settings, faults and actions of the open run play no part.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = testCode, unchecked_return_type = "Promise<Result<TestReport>>")]
    pub fn test_code(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] code: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "TestOptions")] options: JsValue,
    ) -> Promise {
        self.exercise_job(&options, &|opened, read| {
            let ((scenario, context), listener) = (exercise_of(opened)?, progress_listener(read, &options)?);
            let first_seed = read.property(&options, "firstSeed", "options")?;
            let first_seed = read.whole_or(&first_seed, "options.firstSeed", FIRST_SEED_MAX, 1)?;
            let grader = Grader::new(scenario, &read.text(&code, "code")?).map_err(|why| problem(read, why))?;
            let mut grader = grader.with_first_seed(first_seed);
            let lesson = scenario.lesson.clone();
            Ok(Box::new(move |spent| {
                let report = grader.work(spent)?.then(|| row(&context.test_report(&lesson, grader.grade())));
                if let (Some(listener), Some(report)) = (&listener, &report) {
                    // A listener's exception does not end the tests.
                    let _ = listener.call1(&JsValue::UNDEFINED, report);
                }
                Ok(report.filter(|_| grader.grade().is_complete()))
            }))
        })
    }

    /// Shrinks the failing run of the test with this index and the seed that its report names, within a few seconds. The plan
    /// holds only that run, so that its link reveals no other test.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = shortestFailure, unchecked_return_type = "Promise<Result<FailingRun>>")]
    pub fn shortest_failure(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] code: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] test: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] seed: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "JobOptions")] options: JsValue,
    ) -> Promise {
        self.exercise_job(&options, &|opened, read| {
            let (scenario, context) = exercise_of(opened)?;
            let (code, test, seed) = (read.text(&code, "code")?, read.whole(&test, "test", 1_000)?, read.seed(&seed, "seed")?);
            let mut shortener = Shortener::new(scenario, &code, test as usize, seed).map_err(|why| problem(read, why))?;
            Ok(Box::new(move |spent| {
                let Some(FailingRun { plan, event, at_us, flaw, blame, .. }) = shortener.work(spent)? else { return Ok(None) };
                // A test may have more servers than its exercise.
                let names = Names::of(&*toolkit::open(&plan).map_err(Untestable::Plan)?);
                let reason = RowContext { names, ..context }.flaw(&flaw, &blame);
                let plan = RunWithLesson { engine: None, run: SavedRun::new(plan), lesson: None, origin: None };
                Ok(Some(row(&FailingRunRow { plan, event, at_us, reason, line: blame.line, error: blame.error })))
            }))
        })
    }

    fn exercise_job(&self, options: &JsValue, begin: &dyn Fn(&OpenLab, Arguments) -> Fallible<Slice>) -> Promise {
        match self.with(|opened, read| Ok((read, read.signal(options)?, begin(opened, read)?))) {
            Err(problem) => Promise::resolve(&answer(Err(problem))),
            Ok((read, signal, mut slice)) => promise(move |spent| {
                let result = match panic::stopped().then_some("stopped").or(aborted(&signal).then_some("aborted")) {
                    Some(code) => Err(read.problem(code, "", &[])),
                    None => slice(spent).map_err(|why| problem(read, why)),
                };
                result.transpose().map(answer)
            }),
        }
    }
}

/// The exercise, and the names of its own nodes: the open run may have others.
fn exercise_of(opened: &OpenLab) -> Fallible<(&Compiled, RowContext)> {
    let scenario = opened.playback.run().exercise().ok_or_else(|| problem(opened.read(), Untestable::NoTest))?;
    Ok((scenario, RowContext { lang: opened.read().lang, names: Names::of(&*toolkit::open(&scenario.plan)?) }))
}

pub(super) fn progress_listener(read: Arguments, options: &JsValue) -> Fallible<Option<Function>> {
    let listener = Some(read.property(options, "onProgress", "options")?).filter(|listener| !is_absent(listener));
    let wrong = |_| read.problem("bad-data", "options.onProgress", &[("why", "not a function")]);
    listener.map(JsCast::dyn_into).transpose().map_err(wrong)
}

fn problem(read: Arguments, why: Untestable) -> Problem {
    match why {
        Untestable::NoTest => read.problem("no-exercise", "", &[]),
        Untestable::Waits => read.problem("code-waits", "code", &[]),
        Untestable::Plan(error) => Problem::of_plan(read.lang, error),
        Untestable::Passes => read.problem("test-passes", "seed", &[]),
    }
}
