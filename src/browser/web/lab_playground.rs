//! The Lab's calls for a playground's texts, and for the controls that start a new run.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::Lab;
use netsplit_lab::call_rows::RunWithLesson;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::playground::famous_failures::FamousFailures;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The playground's texts, and the controls that start a new run; null if the run is no playground.
    #[wasm_bindgen(unchecked_return_type = "Playground | null")]
    pub fn playground(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| OpenPlayground::of(opened.playback.run()).row())
    }

    /// The playground's plan without your actions. Given a control's id and the index of an option, it has that change. Fails
    /// if the run is no playground, or if its other settings rule the option out. With `keep_actions`, it has your actions
    /// at their times, without those on nodes that are gone.
    #[wasm_bindgen(js_name = playgroundPlan, unchecked_return_type = "Result<Plan>")]
    pub fn playground_plan(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "string")] control: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] option: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "boolean")] keep_actions: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let mut plan = requested_plan(&opened.playback, read, &control, &option)?;
            if read.flag_or_not(&keep_actions, "keep_actions")? {
                plan = OpenPlayground::of(opened.playback.run()).with_actions(plan);
            }
            toolkit::open(&plan).map_err(|error| Problem::of_plan(read.lang, error))?;
            Ok(row(&opened.saved(plan)))
        }))
    }

    /// The run of one of the playground's `famous_failures`, or with `remedy` that of its remedy. This run stays as it is.
    /// If it is that famous failure with other settings, the result has those, and no texts.
    // The manual promises the name `rehearse`.
    #[wasm_bindgen(js_name = rehearse, unchecked_return_type = "Result<FamousFailureRun>")]
    pub fn run_famous_failure(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] id: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "boolean")] remedy: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let (run, origin) = FamousFailures::of(opened.playback.run())
                .rehearse(&read.text(&id, "id")?, read.flag_or_not(&remedy, "remedy")?)?;
            let result = row(&run);
            let plan = RunWithLesson { origin: Some(origin), ..opened.saved(run.plan) };
            let _ = js_sys::Reflect::set(&result, &"plan".into(), &row(&plan));
            Ok(result)
        }))
    }
}

fn requested_plan(playback: &Playback, read: Arguments, control: &JsValue, option: &JsValue) -> Fallible<Plan> {
    let no_playground = || read.problem("no-playground", "", &[]);
    if is_absent(control) {
        return OpenPlayground::of(playback.run()).plan().ok_or_else(no_playground);
    }
    let controls = OpenPlayground::of(playback.run()).row().ok_or_else(no_playground)?.controls;
    let choices: Vec<_> = controls.iter().map(|control| (control.id, control)).collect();
    let control = read.choice(control, "control", &choices)?;
    let option = read.whole(option, "option", control.options.len() as u64 - 1)?;
    OpenPlayground::of(playback.run()).plan_with(control.id, option as usize).ok_or_else(no_playground)
}
