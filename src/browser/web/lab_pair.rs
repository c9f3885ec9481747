//! Lab calls for a plan with a second run.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab, empty_list};
use netsplit_base::RunSide;
use netsplit_lab::pair::RunPair;
use netsplit_toolkit as toolkit;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The run that rows and pictures describe; null if the plan has no second run.
    #[wasm_bindgen(unchecked_return_type = "Which | null")]
    pub fn focus(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().is_pair().then(|| opened.playback.run().focus()))
    }

    /// Chooses the run that rows and pictures describe. Actions on nodes and links still reach both.
    #[wasm_bindgen(js_name = setFocus, unchecked_return_type = "Result<null>")]
    pub fn set_focus(&self, #[wasm_bindgen(unchecked_param_type = "Which")] run: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let run = opened.which(read, &run, "run")?;
            opened.playback.run_mut().set_focus(run);
            Ok(JsValue::NULL)
        }))
    }

    /// Each run's name and results at the cursor. Empty for a single run that its system gives no name.
    #[wasm_bindgen(unchecked_return_type = "RunSummary[]")]
    pub fn summaries(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.stage().summaries())
    }

    /// The other systems that can run beside the first run, each with the value for the plan's `second`.
    #[cfg(feature = "tools")]
    #[wasm_bindgen(unchecked_return_type = "Partner[]")]
    pub fn partners(&self) -> JsValue {
        self.get(empty_list(), |opened| RunPair::of(opened.playback.run()).partners())
    }

    /// Like `plan()`, for the first run by itself: without the second run and the actions that reached only that one.
    #[wasm_bindgen(js_name = firstPlan, unchecked_return_type = "object | null")]
    pub fn first_plan(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.saved(toolkit::alone(&opened.playback.run().session().plan(), RunSide::First)))
    }

    /// Like `verdicts()`, for either run.
    #[wasm_bindgen(js_name = verdictsOf, unchecked_return_type = "VerdictRow[]")]
    pub fn verdicts_of(&self, #[wasm_bindgen(unchecked_param_type = "Which")] run: JsValue) -> JsValue {
        self.list(|opened, read| {
            let open = opened.playback.run();
            Ok(open.with_focus(opened.which(read, &run, "run")?, || row(&open.checks().verdicts())))
        })
    }
}

impl OpenLab {
    pub(super) fn which(&self, read: Arguments, name: &JsValue, place: &str) -> Fallible<RunSide> {
        let choices = [("first", RunSide::First), ("second", RunSide::Second)];
        read.choice(name, place, &choices[..=usize::from(self.playback.run().is_pair())])
    }

    /// The option `run`, or else the run with the focus.
    pub(super) fn run_in(&self, read: Arguments, options: &JsValue) -> Fallible<RunSide> {
        let name = read.property(options, "run", "options")?;
        if is_absent(&name) { Ok(self.playback.run().focus()) } else { self.which(read, &name, "options.run") }
    }
}
