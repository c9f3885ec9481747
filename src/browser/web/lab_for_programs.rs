//! The Lab's calls that the page does not use. The small modules leave them out.

use super::answers::{answer, row};
use super::lab::{Lab, OpenLab, empty_list, lesson_for};
use super::lab_board::selected_node;
use netsplit_lab::lesson::measurements::Measurements;
use netsplit_lab::pair::RunPair;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// What one of `quickActions()` does at the cursor; null for an unknown id. A request comes from `selected`, if it can.
    #[wasm_bindgen(js_name = quickPress, unchecked_return_type = "Press | null")]
    pub fn quick_press(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] id: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number | null")] selected: JsValue,
    ) -> JsValue {
        let press = self.with(|opened, read| {
            let id = read.text(&id, "id")?;
            Ok(row(&opened.playback.run().board().quick_press(&id, selected_node(read, &selected)?)))
        });
        press.unwrap_or(JsValue::NULL)
    }

    /// Undoes your last action before the cursor and all later ones, on a new branch, or a move by returning to the branch before
    /// it. During a comparison an action is undone on both branches, and the call fails until the other branch has caught up
    /// (`compared().there`), which takes a few ticks.
    #[wasm_bindgen(unchecked_return_type = "Result<null>")]
    pub fn undo(&self) -> JsValue {
        answer(self.with(|opened, _| {
            opened.playback.undo().map_err(|error| opened.problem(&error))?;
            opened.remember_plan();
            opened.playback.start_job();
            Ok(JsValue::NULL)
        }))
    }

    /// Reopens the run with a rule broken or fixed. Your actions are replayed at their original times.
    #[wasm_bindgen(js_name = setMutant, unchecked_return_type = "Result<null>")]
    pub fn set_mutant(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] id: JsValue,
        #[wasm_bindgen(unchecked_param_type = "boolean")] on: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let id = read.text(&id, "id")?;
            let on = read.flag(&on, "on")?;
            let mut plan = opened.playback.run().session().plan();
            let focus = opened.playback.run().focus();
            let mut own = plan.alone(focus);
            own.mutants.retain(|mutant| *mutant != id);
            let known = opened.playback.run().session().run().info().mutants.iter().any(|mutant| mutant.id == id);
            if !known {
                return Err(read.problem("no-such-mutant", "id", &[("mutant", &id)]));
            }
            if on {
                own.mutants.push(id);
            }
            plan.set_rules(focus, &own);
            let (cursor, pauses) = (opened.playback.cursor(), opened.playback.pause_on());
            let lesson = lesson_for(read, opened.built_in_id(), opened.own.as_deref())?;
            let origin = opened.playback.run().origin_kind().after_change(&plan, lesson.as_ref());
            let mut fresh = OpenLab::open(read.lang, plan, lesson, opened.own.clone(), origin)?;
            fresh.playback.run_mut().set_focus(focus);
            fresh.playback.run_mut().set_origin(opened.playback.run().origin());
            fresh.playback.set_playing(cursor.playing);
            fresh.playback.set_speed(cursor.speed);
            fresh.playback.set_pause_on(pauses);
            fresh.playback.hide_answers(opened.playback.run().hides_answers());
            *opened = fresh;
            Ok(JsValue::NULL)
        }))
    }

    /// The first difference between the two runs that a client noticed; null if there is none up to the cursor.
    #[wasm_bindgen(js_name = firstDifference, unchecked_return_type = "Difference | null")]
    pub fn first_difference(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| RunPair::of(opened.playback.run()).row()?.difference)
    }

    /// Active partitions.
    #[wasm_bindgen(unchecked_return_type = "CutRow[]")]
    pub fn cuts(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().cuts())
    }

    /// The results at the cursor, as sentences: all violations, and the verdicts and fields that the scenario's conditions name.
    #[wasm_bindgen(unchecked_return_type = "string[]")]
    pub fn measured(&self) -> JsValue {
        self.get(empty_list(), |opened| Measurements::of(opened.playback.run()).sentences())
    }
}
