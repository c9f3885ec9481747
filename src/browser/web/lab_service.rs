//! Lab calls that say whether the service works.

use super::answers::row;
use super::arguments::is_absent;
use super::lab::Lab;
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_lab::inspect::availability::Availability;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// What clients get at the cursor, and why. It describes the run with the focus unless `run` names one; null if there is no such run.
    #[wasm_bindgen(unchecked_return_type = "Service | null")]
    pub fn service(&self, #[wasm_bindgen(unchecked_optional_param_type = "Which")] run: JsValue) -> JsValue {
        let found = self.with(|opened, read| {
            let run = if is_absent(&run) { opened.playback.run().focus() } else { opened.which(read, &run, "run")? };
            Ok(row(&Availability::of(opened.playback.run()).service(run)))
        });
        found.unwrap_or(JsValue::NULL)
    }

    /// The focused run's latest 300 outages on this branch that overlap these times, oldest first. Only a playground records them.
    #[wasm_bindgen(unchecked_return_type = "Outage[]")]
    pub fn outages(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "Microseconds")] from_us: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "Microseconds")] to_us: JsValue,
    ) -> JsValue {
        self.list(|opened, read| {
            let from_us = read.whole_or(&from_us, "from_us", SAFE_INTEGER_MAX, 0)?;
            let to_us = read.whole_or(&to_us, "to_us", SAFE_INTEGER_MAX, SAFE_INTEGER_MAX)?;
            Ok(row(&Availability::of(opened.playback.run()).outages(opened.playback.run().focus(), from_us, to_us)))
        })
    }
}
