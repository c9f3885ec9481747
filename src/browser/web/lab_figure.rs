//! The Lab's calls for the sliders and outputs in a figure's page.

use super::answers::{answer, row};
use super::lab::{Lab, lesson_for};
use netsplit_lab::call_rows::{RunWithLesson, SwitchedRun};
use netsplit_lab::figure::{FigureNames, Outputs, Repeated, Shown, Start, repeat};
use netsplit_sim::plan::Setting;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The names for `withSettings` and `output`, with the value of each setting.
    #[wasm_bindgen(js_name = figureNames, unchecked_return_type = "FigureNames")]
    pub fn figure_names(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| FigureNames::of(opened.playback.run()))
    }

    /// The text of a measured number or a node's field at the cursor, such as `outage` or `leader.term`. It is empty while the
    /// run does not show it, and null if the name means nothing.
    #[wasm_bindgen(unchecked_return_type = "string | null")]
    pub fn output(&self, #[wasm_bindgen(unchecked_param_type = "string")] name: JsValue) -> JsValue {
        match self.with(|opened, read| Ok(Outputs::of(opened.playback.run()).read(&read.text(&name, "name")?))) {
            Ok(Shown::Text(text)) => text.into(),
            Ok(Shown::Nothing) => "".into(),
            Ok(Shown::UnknownName) | Err(_) => JsValue::NULL,
        }
    }

    /// The plan that repeats this run's actions with other settings, and the moment that matches the cursor. If `event` is 0,
    /// only the time counts. `start` is the `savedRun()` from before any change. This run stays as it is.
    #[wasm_bindgen(js_name = withSettings, unchecked_return_type = "Result<{ plan: object; event: number; at_us: number }>")]
    pub fn with_settings(
        &self,
        #[wasm_bindgen(unchecked_param_type = "object")] start: JsValue,
        #[wasm_bindgen(unchecked_param_type = "Setting[]")] values: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let (plan, attached) = read.run(&start, "start")?;
            let values: Vec<Setting> = read.data(&values, "values")?;
            let scenario = lesson_for(read, opened.built_in_id(), opened.own.as_deref())?;
            let start = Start { plan, origin: attached.origin.unwrap_or_default(), scenario: scenario.as_ref() };
            let Repeated { plan, origin, cursor } = repeat(opened.playback.run(), &start, &values)?;
            let plan = RunWithLesson { origin: Some(origin), ..opened.saved(plan) };
            Ok(row(&Some(SwitchedRun { plan, event: cursor.position, at_us: cursor.at_us })))
        }))
    }
}
