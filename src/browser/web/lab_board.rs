//! Lab calls for the board of faults and the playground's buttons.

use super::answers::{Fallible, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, empty_list};
use netsplit_base::NodeId;
use netsplit_sim::action_facts;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The actions that all systems have, with what they act on and what repairs them.
    #[wasm_bindgen(js_name = actionKinds, unchecked_return_type = "ActionKind[]")]
    pub fn action_kinds(&self) -> JsValue {
        row(&action_facts::KINDS[..])
    }

    /// The faults at the cursor, with the switches and sliders that change them. A large cluster has switches only for `selected`.
    #[wasm_bindgen(js_name = faultBoard, unchecked_return_type = "FaultBoard | null")]
    pub fn fault_board(&self, #[wasm_bindgen(unchecked_param_type = "number | null")] selected: JsValue) -> JsValue {
        self.with(|opened, read| Ok(row(&opened.playback.run().board().fault_board(selected_node(read, &selected)?))))
            .unwrap_or(JsValue::NULL)
    }

    /// The playground's buttons: the system's main fault, its usual request, its forced situation, and the repair of everything.
    #[wasm_bindgen(js_name = quickActions, unchecked_return_type = "QuickAction[]")]
    pub fn quick_actions(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().board().quick_actions())
    }
}

pub(super) fn selected_node(read: Arguments, value: &JsValue) -> Fallible<Option<NodeId>> {
    if is_absent(value) {
        return Ok(None);
    }
    Ok(Some(NodeId(read.whole(value, "selected", u16::MAX.into())? as u16)))
}
