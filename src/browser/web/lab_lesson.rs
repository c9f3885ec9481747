//! The Lab's calls for the kind of run, for a lesson's steps, explanation, fix and switches, and for a challenge.

use super::answers::{Fallible, answer, row};
use super::arguments::Arguments;
use super::lab::{Lab, lesson_for};
use super::tools::tools;
use netsplit_lab::call_rows::RunWithLesson;
use netsplit_lab::call_rows::SwitchedRun;
use netsplit_lab::lesson::walkthrough::Walkthrough;
use netsplit_lab::stage::axis::LessonAxis;
use netsplit_scenario::verify::with_own_steps;
use netsplit_scenario::{Compiled, OriginKind};
use netsplit_share::Origin;
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::LessonParts;
use netsplit_sim::plan::{Action, Intervention, Plan};
use netsplit_sim::traitor::TraitorAct;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The kind of this run, which never changes. Later versions may add kinds.
    #[wasm_bindgen(unchecked_return_type = "RunKind")]
    pub fn kind(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().kind())
    }

    /// The lesson's explanation in paragraphs, its takeaway, fix and switches; null if a bare plan was opened.
    #[wasm_bindgen(js_name = lessonParts, unchecked_return_type = "LessonParts | null")]
    pub fn lesson_parts(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| {
            let lesson = opened.lesson.as_ref()?;
            Some(LessonParts::new(opened.read().lang, lesson, &opened.playback.run().session().plan()))
        })
    }

    /// The lesson as its reader sees it: the steps' marks, the next move and the ending. Null in a challenge or a bare plan.
    #[wasm_bindgen(unchecked_return_type = "Story | null")]
    pub fn story(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.story())
    }

    /// The reader's place in a walkthrough; null in any other run.
    #[wasm_bindgen(unchecked_return_type = "Walkthrough | null")]
    pub fn walkthrough(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| Walkthrough::of(opened.playback.run()).place())
    }

    /// Pauses at a walkthrough's stop, from 0, on a branch with only the steps' actions. The value is false if there is no such
    /// stop, or the plan was changed.
    #[wasm_bindgen(js_name = goToStop, unchecked_return_type = "Result<boolean>")]
    pub fn go_to_stop(&self, #[wasm_bindgen(unchecked_param_type = "number")] stop: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let stop = read.whole(&stop, "stop", 10_000)? as usize;
            let is_there = opened.playback.go_to_stop(stop).map_err(|error| opened.problem(&error))?;
            opened.remember_plan();
            Ok(JsValue::from_bool(is_there))
        }))
    }

    /// A walkthrough's plan with the actions before the cursor. With the same scenario, it opens as a playground. Null in any other
    /// run, and if the system has no playground.
    #[wasm_bindgen(js_name = planFromStop, unchecked_return_type = "Plan | null")]
    pub fn plan_from_stop(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| Some(opened.saved(Walkthrough::of(opened.playback.run()).plan_from_stop()?)))
    }

    /// The reader's actions that no step of the lesson asks for, with their result and repair; null if there are none.
    #[wasm_bindgen(unchecked_return_type = "Experiment | null")]
    pub fn experiment(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.experiment().row())
    }

    /// The times that a view over time shows in this lesson without `options.span`, in microseconds. Null if the view chooses them.
    #[wasm_bindgen(js_name = lessonSpan, unchecked_return_type = "[number, number] | null")]
    pub fn lesson_span(&self, #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue) -> JsValue {
        self.get(JsValue::NULL, |opened| LessonAxis::of(&opened.playback.stage()).span(&view.as_string()?))
    }

    /// Like `switchedPlan`, but each step so far is taken when it is due in the new run, and the cursor after them is included.
    /// Null if the lesson has no steps, or the run has other actions.
    #[wasm_bindgen(js_name = switchedRun, unchecked_return_type = "{ plan: object; event: number; at_us: number } | null")]
    pub fn switched_run(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] index: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] option: JsValue,
    ) -> JsValue {
        let run = self.with(|opened, read| {
            let (index, option) = (read.whole(&index, "index", 1_000)?, read.whole(&option, "option", 1_000)?);
            let scenario = lesson_for(read, opened.built_in_id(), opened.own.as_deref())?;
            let session =
                scenario.and_then(|scenario| opened.playback.run().story().switched(&scenario, index as usize, option as usize));
            let run = session.map(|session| (opened.saved(session.plan()), session.point()));
            Ok(row(&run.map(|(plan, point)| SwitchedRun { plan, event: point.position, at_us: point.at_us })))
        });
        run.unwrap_or(JsValue::NULL)
    }

    /// The challenge's rules and hints, and its result at the cursor; null if the scenario is not a challenge.
    #[wasm_bindgen(unchecked_return_type = "Challenge | null")]
    pub fn challenge(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run_mut().challenge())
    }

    /// The plan of a built-in challenge's solution, with its switches and actions; null in any other run.
    #[wasm_bindgen(js_name = solutionPlan, unchecked_return_type = "Plan | null")]
    pub fn solution_plan(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| {
            let challenge = lesson_for(opened.read(), opened.built_in_id(), None).ok()??;
            let origin = Some(Origin { is_solution: true, ..Origin::default() });
            Some(RunWithLesson { origin, ..opened.saved(with_own_steps(&challenge.solution()?).ok()?) })
        })
    }

    /// The plan of the lesson's run with the fix, including the actions of its steps; null if it has none. Open it with the same
    /// scenario to get the fix's steps and explanation. A traitor's first turn, and all that follows it, is left to the user.
    #[wasm_bindgen(js_name = fixPlan, unchecked_return_type = "object | null")]
    pub fn fix_plan(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| {
            let fix = opened.lesson.as_ref()?.fix.as_ref()?;
            let mut plan = with_own_steps(&fix.scenario).ok()?;
            let is_turn = |done: &Intervention| matches!(done.action, Action::Traitor { act: TraitorAct::Tell(_), .. });
            plan.interventions.truncate(plan.interventions.iter().position(is_turn).unwrap_or(usize::MAX));
            Some(opened.saved(plan))
        })
    }

    /// In the run of a built-in lesson's `fixPlan`, a time shortly before it first differs from the first run, in microseconds.
    /// Null in other runs.
    #[wasm_bindgen(js_name = fixStart, unchecked_return_type = "number | null")]
    pub fn fix_start(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().story().fix_start_us())
    }

    /// Like `plan()`, with one of the lesson's switches set to an option; null if there is none with these indexes.
    #[wasm_bindgen(js_name = switchedPlan, unchecked_return_type = "object | null")]
    pub fn switched_plan(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] index: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] option: JsValue,
    ) -> JsValue {
        let plan = self.with(|opened, read| {
            let (index, option) = (read.whole(&index, "index", 1_000)?, read.whole(&option, "option", 1_000)?);
            let switch = opened.lesson.as_ref().and_then(|lesson| lesson.switches.get(index as usize));
            let plan = switch.and_then(|switch| switch.switched(option as usize, opened.playback.run().session().plan()));
            Ok(row(&plan.map(|plan| opened.saved(plan))))
        });
        plan.unwrap_or(JsValue::NULL)
    }
}

/// Adds the actions that `verify` performs for the lesson's steps. Refuses a challenge, where they would be its solution.
pub(super) fn perform_steps(read: Arguments, plan: Plan, scenario: Option<&Compiled>, origin: &OriginKind) -> Fallible<Plan> {
    let scenario = scenario.filter(|scenario| scenario.lesson.challenge.is_none()).ok_or_else(|| no_steps(read))?;
    if !plan.interventions.is_empty() {
        return Err(no_steps(read));
    }
    let lesson = scenario.clone().for_run(&plan, origin).lesson;
    let tools = tools().ok_or_else(|| no_steps(read))?;
    (tools.with_steps)(&Compiled { plan, lesson }).map_err(|error| Problem::of_plan(read.lang, error))
}

pub(super) fn no_steps(read: Arguments) -> Problem {
    read.problem("no-steps", "source.steps", &[])
}
