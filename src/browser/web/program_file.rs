//! The calls for compiled programs. JavaScript loads and meters the file, and this module binds it to [`ProgramFile`].

use super::answers::{answer, row};
use super::engine::{member, start_program};
use super::lab::Lab;
use netsplit_contract::program::Program;
use netsplit_contract::program_file::{ProgramFile, set_file};
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::ProvenanceRow;
use netsplit_scenario::program_file::with_file;
use netsplit_shared_views::problem::Problem;
use netsplit_words as words;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Supplies the file with this name to the runs that are opened from now on. Any value other than an object removes it. In the npm
/// package, `loadProgram` calls this.
#[wasm_bindgen(js_name = setProgramFile)]
pub fn set_program_file(
    #[wasm_bindgen(unchecked_param_type = "string")] name: JsValue,
    #[wasm_bindgen(unchecked_param_type = "ProgramFile | null")] file: JsValue,
) {
    let Some(name) = name.as_string() else { return };
    set_file(&name, if file.is_object() { Some(Rc::new(JsFile(file))) } else { None });
}

#[wasm_bindgen]
impl Lab {
    /// This run's plan with a file on its servers. The playground that has no file yet also takes the file's workload and its number
    /// of servers. The call runs the file's code, and fails if the file does not fit the plan.
    #[wasm_bindgen(js_name = planWithFile, unchecked_return_type = "Result<Plan>")]
    pub fn plan_with_file(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] name: JsValue,
        #[wasm_bindgen(unchecked_param_type = "ProgramFile")] file: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let plan = opened.playback.run().session().plan();
            let fitted = with_file(&plan, &read.text(&name, "name")?, &JsFile(file));
            let plan = fitted.map_err(|wrong| Problem::of_text("bad-program", "", &wrong))?;
            netsplit_toolkit::open(&plan).map_err(|error| Problem::of_plan(read.lang, error))?;
            Ok(row(&opened.saved(plan)))
        }))
    }
}

/// Compares a run with its link. A link holds only the name of a file, so another file explains a difference, and damage does not.
pub(super) fn provenance(playback: &Playback) -> Option<ProvenanceRow> {
    let run = playback.run();
    let mut provenance = run.provenance()?;
    let has_file = run.user_program().row().is_some_and(|program| program.file.is_some());
    if has_file && let Some(text) = &mut provenance.text {
        let lang = run.row_context().lang;
        *text = text.replace(words::word(lang, "link.changed"), words::word(lang, "program.file-changed"));
    }
    Some(provenance)
}

struct JsFile(JsValue);

impl ProgramFile for JsFile {
    fn start(&self) -> Box<dyn Program> {
        start_program(&self.0, "")
    }

    fn speaks_maelstrom(&self) -> bool {
        member(&self.0, "speaksMaelstrom").as_bool() == Some(true)
    }

    fn is_diskless(&self) -> bool {
        member(&self.0, "isDiskless").as_bool() == Some(true)
    }
}
