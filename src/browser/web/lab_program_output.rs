//! Lab calls for the output of a run's program.

use super::answers::row;
use super::lab::{Lab, empty_list};
use netsplit_lab::rows::{FieldChanges, ProgramLog};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The errors that have halted servers up to the cursor, oldest first.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = programErrors, unchecked_return_type = "ProgramError[]")]
    pub fn program_errors(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().user_program().errors())
    }

    /// The line of the code that is closest to the first violation up to the cursor; null if there is none.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = failedLine, unchecked_return_type = "FailedLine | null")]
    pub fn failed_line(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().user_program().failed_line())
    }

    /// The ids of the views for which the code has shown nothing up to the cursor. They draw a placeholder.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = emptyViews, unchecked_return_type = "string[]")]
    pub fn empty_views(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().user_program().empty_views().to_vec())
    }

    /// The failed check of the user's Raft at the cursor, with the moments and lines of its decisive steps; null if there is none.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = programFailure, unchecked_return_type = "ProgramFailure | null")]
    pub fn program_failure(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().user_program().failure())
    }

    /// The last lines that the code printed up to the cursor: on all servers, or on one, such as `n0` or `node:0`.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = programLog, unchecked_return_type = "ProgramLog")]
    pub fn program_log(&self, #[wasm_bindgen(unchecked_optional_param_type = "string")] node: JsValue) -> JsValue {
        self.get(row(&ProgramLog::default()), |opened| opened.playback.run().user_program().log(node.as_string().as_deref()))
    }

    /// Ten changes of a field that a server shows: those around the one with this index, or else around the cursor.
    #[cfg(feature = "code")]
    #[wasm_bindgen(js_name = fieldChanges, unchecked_return_type = "FieldChanges")]
    pub fn field_changes(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] node: JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] field: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] index: JsValue,
    ) -> JsValue {
        let [node, field] = [node, field].map(|text| text.as_string().unwrap_or_default());
        let index = index.as_f64().map(|index| index as usize);
        self.get(row(&FieldChanges::default()), |opened| opened.playback.run().user_program().field_changes(&node, &field, index))
    }

    /// The shown fields, disk and error of a server, such as `n0` or `node:0`; null if the node runs no code.
    #[wasm_bindgen(js_name = programNode, unchecked_return_type = "ProgramNode | null")]
    pub fn program_node(&self, #[wasm_bindgen(unchecked_param_type = "string")] node: JsValue) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().user_program().node(&node.as_string()?))
    }

    /// A played message with its body and line, by its id, `message:ID`, `edge:N` or `event:N`; null if there is none, or no program.
    #[wasm_bindgen(js_name = programMessage, unchecked_return_type = "ProgramMessage | null")]
    pub fn program_message(&self, #[wasm_bindgen(unchecked_param_type = "string")] id: JsValue) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.space_time().program_message(&id.as_string()?))
    }
}
