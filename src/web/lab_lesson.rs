//! The Lab's calls for a lesson's steps, explanation, fix and switches, and for a challenge.

use super::answers::{Fallible, row};
use super::arguments::Arguments;
use super::lab::Lab;
use crate::scenario::Compiled;
use crate::scenario::verify::with_steps;
use crate::sim::plan::{Action, Intervention, Plan};
use crate::sim::traitor::TraitorAct;
use crate::view::problem::Problem;
use crate::view::rows::LessonParts;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The lesson's explanation in paragraphs, its takeaway, fix and switches; null if a bare plan was opened.
    #[wasm_bindgen(js_name = lessonParts, unchecked_return_type = "LessonParts | null")]
    pub fn lesson_parts(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| {
            let lesson = opened.lesson.as_ref()?;
            Some(LessonParts::new(opened.read().lang, lesson, &opened.playback.session().plan()))
        })
    }

    /// The challenge's rules and hints, and its result at the cursor; null if the scenario is not a challenge.
    #[wasm_bindgen(unchecked_return_type = "Challenge | null")]
    pub fn challenge(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.challenge())
    }

    /// The plan of the lesson's run with the fix, including the actions of its steps; null if it has none. Open it with the same
    /// scenario to get the fix's steps and explanation. A traitor's first turn, and all that follows it, is left to the user.
    #[wasm_bindgen(js_name = fixPlan, unchecked_return_type = "object | null")]
    pub fn fix_plan(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| {
            let fix = opened.lesson.as_ref()?.fix.as_ref()?;
            let mut plan = with_steps(&fix.scenario).ok()?;
            let is_turn = |done: &Intervention| matches!(done.action, Action::Traitor { act: TraitorAct::Tell(_), .. });
            plan.interventions.truncate(plan.interventions.iter().position(is_turn).unwrap_or(usize::MAX));
            Some(opened.saved(plan))
        })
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
            let plan = switch.and_then(|switch| switch.switched(option as usize, opened.playback.session().plan()));
            Ok(row(&plan.map(|plan| opened.saved(plan))))
        });
        plan.unwrap_or(JsValue::NULL)
    }
}

/// Adds the actions that `verify` performs for the lesson's steps. Refuses a challenge, where they would be its solution.
pub(super) fn perform_steps(read: Arguments, plan: Plan, scenario: Option<&Compiled>) -> Fallible<Plan> {
    let scenario = scenario.filter(|scenario| scenario.lesson.challenge.is_none()).ok_or_else(|| no_steps(read))?;
    if !plan.interventions.is_empty() {
        return Err(no_steps(read));
    }
    let lesson = scenario.clone().for_plan(&plan).lesson;
    with_steps(&Compiled { plan, lesson }).map_err(|error| Problem::of_plan(read.lang, error))
}

pub(super) fn no_steps(read: Arguments) -> Problem {
    read.problem("no-steps", "source.steps", &[])
}
