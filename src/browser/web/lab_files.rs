//! Reads and writes scenario files, and keeps their lessons with the run.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab};
use super::tools::read_lesson;
use netsplit_lab::call_rows::{RunWithLesson, ScenarioFile};
use netsplit_lab::rows::{LessonForm, MadeLesson};
use netsplit_lab::verification::{VerifyOptions, verify_file};
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::{Compiled, Diagnostic, file, library, write};
use netsplit_share::SavedRun;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A lesson that is not built in. Links and saved runs carry its text.
pub(super) struct OwnLesson {
    text: String,
    scenario: Scenario,
    pub(super) compiled: Compiled,
}

impl OwnLesson {
    pub(super) fn read(text: String, place: &str) -> Fallible<Rc<OwnLesson>> {
        let (scenario, mut compiled) = read_lesson(&text).map_err(|wrong| {
            let first = wrong.into_iter().next().unwrap_or_else(|| Diagnostic::at("", "this is not a scenario", ""));
            Problem::of_text("bad-scenario", place, &first)
        })?;
        // An id selects the address and the translations of a built-in scenario, and an edited copy must have neither.
        compiled.lesson.id.clear();
        Ok(Rc::new(OwnLesson { text, scenario, compiled }))
    }
}

/// Reads a scenario file (TOML). Returns either a plan with its lesson for `Lab.open({plan})`, or all errors in the file.
#[cfg(feature = "lessons")]
#[wasm_bindgen(js_name = readScenario, unchecked_return_type = "Result<ScenarioFile>")]
pub fn read_scenario(
    #[wasm_bindgen(unchecked_param_type = "string")] name: JsValue,
    #[wasm_bindgen(unchecked_param_type = "string")] text: JsValue,
) -> JsValue {
    let read = Arguments { lang: Lang::En };
    answer(read.text(&name, "name").and_then(|name| {
        Ok(row(&match file::read(&name, &read.data::<String>(&text, "text")?) {
            Ok((scenario, compiled)) => {
                let plan = RunWithLesson {
                    run: SavedRun::new(compiled.plan),
                    lesson: Some(write::lesson(&scenario)),
                    engine: None,
                    origin: None,
                };
                ScenarioFile { plan: Some(plan), diagnostics: Vec::new() }
            }
            Err(diagnostics) => ScenarioFile { plan: None, diagnostics },
        }))
    }))
}

/// Plays a scenario file's steps and checks its expectations, as `netsplit verify` does. The call returns when the runs have ended.
#[cfg(feature = "tools")]
#[wasm_bindgen(js_name = verifyScenario, unchecked_return_type = "Result<Verification>")]
pub fn verify_scenario(
    #[wasm_bindgen(unchecked_param_type = "string")] name: JsValue,
    #[wasm_bindgen(unchecked_param_type = "string")] text: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "VerifyOptions")] options: JsValue,
) -> JsValue {
    let read = Arguments { lang: Lang::En };
    answer(read.text(&name, "name").and_then(|name| {
        let text: String = read.data(&text, "text")?;
        let options = if is_absent(&options) { VerifyOptions::default() } else { read.data(&options, "options")? };
        Ok(row(&verify_file(&name, &text, options)?))
    }))
}

#[cfg(feature = "tools")]
#[wasm_bindgen]
impl Lab {
    /// Makes a lesson whose steps are your actions, and which ends at the cursor. Fails if an action cannot become a step.
    #[wasm_bindgen(js_name = makeLesson, unchecked_return_type = "Result<MadeLesson>")]
    pub fn make_lesson(&self, #[wasm_bindgen(unchecked_optional_param_type = "LessonForm")] form: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let form: LessonForm = if is_absent(&form) { LessonForm::default() } else { read.data(&form, "form")? };
            opened.playback.settle();
            Ok(row(&MadeLesson::of(&opened.playback, &form)?))
        }))
    }

    /// The open lesson file with the form's texts, or without a form as it is. Its run, stops and views stay, wherever the cursor is.
    #[wasm_bindgen(js_name = reviseLesson, unchecked_return_type = "Result<MadeLesson>")]
    pub fn revise_lesson(&self, #[wasm_bindgen(unchecked_optional_param_type = "LessonForm")] form: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let form: Option<LessonForm> = if is_absent(&form) { None } else { Some(read.data(&form, "form")?) };
            let own = opened.own.clone().ok_or_else(|| Problem::new(read.lang, "lesson-not-open", "", &[]))?;
            opened.playback.settle();
            Ok(row(&MadeLesson::revised(opened.playback.run(), &own.scenario, form.as_ref())?))
        }))
    }

    /// This branch, with your actions, as a scenario file (TOML) that replays it. Fails if the format cannot express the plan.
    #[wasm_bindgen(js_name = scenarioFile, unchecked_return_type = "Result<string>")]
    pub fn scenario_file(&self) -> JsValue {
        answer(self.with(|opened, _| {
            let story = opened.own.as_ref().map(|own| &own.scenario).or_else(|| library::find(opened.built_in_id()?));
            let run = opened.playback.run();
            let text = write::question(&run.session().plan(), story, run.session().cursor().moment.at_us, run.hides_answers());
            text.map(JsValue::from).map_err(|wrong| Problem::of_text("bad-scenario", "", &wrong))
        }))
    }
}

impl OpenLab {
    pub(super) fn built_in_id(&self) -> Option<&str> {
        self.lesson.as_ref().filter(|_| self.own.is_none()).map(|lesson| lesson.id.as_str())
    }

    pub(super) fn own_text(&self) -> Option<&str> {
        self.own.as_ref().map(|own| own.text.as_str())
    }

    pub(super) fn saved(&self, plan: Plan) -> RunWithLesson {
        RunWithLesson {
            run: SavedRun::new(plan),
            lesson: self.own_text().map(str::to_owned),
            engine: self.playback.run().user_program().engine_version(),
            origin: self.playback.run().origin(),
        }
    }
}
