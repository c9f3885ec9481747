//! The Lab's calls for a playground's texts, and for the controls that start a new run.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::Lab;
use crate::lab::playback::Playback;
use crate::sim::plan::Plan;
use crate::systems;
use crate::view::problem::Problem;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The playground's texts, and the controls that start a new run; null if the run is no playground.
    #[wasm_bindgen(unchecked_return_type = "Playground | null")]
    pub fn playground(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.playground())
    }

    /// The playground's plan without your actions. Given a control's id and the index of an option, it has that change. Fails
    /// if the run is no playground, or if its other settings rule the option out.
    #[wasm_bindgen(js_name = playgroundPlan, unchecked_return_type = "Result<Plan>")]
    pub fn playground_plan(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "string")] control: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] option: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let plan = requested_plan(&opened.playback, read, &control, &option)?;
            systems::open(&plan).map_err(|error| Problem::of_plan(read.lang, error))?;
            Ok(row(&opened.saved(plan)))
        }))
    }
}

fn requested_plan(playback: &Playback, read: Arguments, control: &JsValue, option: &JsValue) -> Fallible<Plan> {
    let no_playground = || read.problem("no-playground", "", &[]);
    if is_absent(control) {
        return playback.playground_plan().ok_or_else(no_playground);
    }
    let controls = playback.playground().ok_or_else(no_playground)?.controls;
    let choices: Vec<_> = controls.iter().map(|control| (control.id, control)).collect();
    let control = read.choice(control, "control", &choices)?;
    let option = read.whole(option, "option", control.options.len() as u64 - 1)?;
    playback.playground_plan_with(control.id, option as usize).ok_or_else(no_playground)
}
