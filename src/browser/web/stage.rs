//! Lab calls for the controls around a picture: its equivalent for keyboards and screen readers, node counts by status, the
//! visible part of the logs, and actions on several nodes.

use super::answers::{answer, row, set, targets};
use super::lab::Lab;
use super::lab_drawing::view_options;
use netsplit_base::NodeId;
use netsplit_drawing::layout::Naming;
use netsplit_lab::rows::NodeCounts;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// A view's items in reading order: nodes, the rift, messages, then the rest. If there are more than `most`, only those around
    /// a given item.
    /// `aside` is the text of a callout for which the picture has too little room, or empty.
    #[wasm_bindgen(unchecked_return_type = "{ targets: Target[]; aside: string } | null")]
    pub fn twin(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
        #[wasm_bindgen(unchecked_param_type = "string | null")] around: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] most: JsValue,
    ) -> JsValue {
        let twin = self.with(|opened, read| {
            let around = read.text_or_none(&around, "around")?;
            let most = read.whole(&most, "most", 10_000)? as usize;
            let scene = opened.picture(read, &view, &options, Naming::Full)?.scene;
            let twin = js_sys::Object::new();
            set(&twin, "targets", &targets(&scene.reading_order(around.as_deref(), most)));
            set(&twin, "aside", &opened.playback.stage().left_out_callout(&scene).unwrap_or_default().into());
            Ok(twin.into())
        });
        twin.unwrap_or(JsValue::NULL)
    }

    /// One node; null if there is none with this number.
    #[wasm_bindgen(unchecked_return_type = "NodeRow | null")]
    pub fn node(&self, #[wasm_bindgen(unchecked_param_type = "number")] id: JsValue) -> JsValue {
        let node = self.with(|opened, read| {
            let id = NodeId(read.whole(&id, "id", u16::MAX.into())? as u16);
            Ok(row(&opened.playback.run().inspector().node(id)))
        });
        node.unwrap_or(JsValue::NULL)
    }

    /// How many nodes are running, down or paused, and whether the network is partitioned.
    #[wasm_bindgen(unchecked_return_type = "NodeCounts", js_name = nodeCounts)]
    pub fn node_counts(&self) -> JsValue {
        self.get(row(&NodeCounts::default()), |opened| opened.playback.run().inspector().node_counts())
    }

    /// Which part of the logs the log view shows with these options; null if there is no such view.
    #[wasm_bindgen(js_name = logPart, unchecked_return_type = "LogPart | null")]
    pub fn log_part(&self, #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue) -> JsValue {
        let part = self.with(|opened, read| {
            let (size, ..) = view_options(read, &options, Naming::None)?;
            opened.on_branch(read, &options, |lab| row(&lab.stage().log_part(&size)))
        });
        part.unwrap_or(JsValue::NULL)
    }

    /// Applies several actions at the cursor as one step for `undo`. Impossible actions are skipped; the call fails only if all
    /// are.
    #[wasm_bindgen(js_name = actAll, unchecked_return_type = "Result<Acted>")]
    pub fn act_all(&self, #[wasm_bindgen(unchecked_param_type = "(Action | WrittenAction)[]")] actions: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let actions = opened.read_actions(&read.untyped(&actions, "actions")?)?;
            opened.act_all(actions).map(|acted| row(&acted))
        }))
    }
}
