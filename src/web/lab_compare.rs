//! Lab calls that compare two branches or show a branch other than the current one.

use super::answers::{answer, row};
use super::arguments::is_absent;
use super::lab::{Lab, packed, with};
use super::lab_drawing::{Picture, view_options};
use super::promises::promise;
use super::rows::{Glance, Grafted};
use crate::base::Level;
use crate::base::json::SAFE_INTEGER_MAX;
use crate::drawing::layout::Naming;
use crate::share::Link;
use crate::view::problem::Problem;
use js_sys::Promise;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// Starts comparing with another branch, or stops comparing. A second cursor follows the current one, and the picture option
    /// `there: true` draws the other branch. Your actions apply to both.
    #[wasm_bindgen(unchecked_return_type = "Result<null>")]
    pub fn compare(&self, #[wasm_bindgen(unchecked_param_type = "number | null")] branch: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let branch = if is_absent(&branch) { None } else { Some(read.whole(&branch, "branch", u32::MAX.into())? as u32) };
            opened.playback.compare(branch).map_err(|error| opened.problem(&error))?;
            opened.playback.space_time_compare(branch);
            Ok(JsValue::NULL)
        }))
    }

    /// The compared branch and its cursor; null if there is none.
    #[wasm_bindgen(unchecked_return_type = "Compared | null")]
    pub fn compared(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.compared())
    }

    /// Like `link()`, for the compared branch; null if there is none or it does not fit in a link.
    #[wasm_bindgen(js_name = linkThere, unchecked_return_type = "Uint8Array | null")]
    pub fn link_there(&self) -> JsValue {
        let link = self.with(|opened, _| {
            let scenario = opened.built_in_id().map(str::to_owned);
            opened.playback.on_other(|lab| lab.link(scenario.as_deref())).map(|link| packed(&link, opened)).transpose()
        });
        link.ok().flatten().unwrap_or(JsValue::NULL)
    }

    /// Creates a branch from the actions in a link. Fails if the link belongs to a different run or diverges too far ahead.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Grafted>>")]
    pub fn graft(&self, #[wasm_bindgen(unchecked_param_type = "Uint8Array")] link: JsValue) -> Promise {
        let begun = self.with(|opened, read| {
            let packed = read.bytes(&link, "link")?;
            let link = Link::unpack(&packed).map_err(|error| Problem::of_link("link", &error))?;
            let ours = opened.playback.session().plan();
            let theirs = crate::sim::plan::Plan { interventions: ours.interventions.clone(), ..link.plan.clone() };
            if ours != theirs {
                return Err(read.problem("other-run", "link", &[]));
            }
            let graft =
                opened.playback.graft_begin(link.plan.interventions, link.branch).map_err(|error| opened.problem(&error))?;
            Ok((graft, link.marks.events))
        });
        let (mut graft, event) = match begun {
            Ok(graft) => graft,
            Err(problem) => return Promise::resolve(&answer(Err(problem))),
        };
        let opened = Rc::clone(&self.opened);
        promise(move |spent| {
            let worked = with(&opened, |opened, _| {
                opened.playback.graft_work(&mut graft, &mut |_| spent()).map_err(|error| opened.problem(&error))
            });
            worked.map(|branch| branch.map(|branch| row(&Grafted { branch, event }))).transpose().map(answer)
        })
    }

    /// Where two branches first differ; null if they are equal as far as they have been played.
    #[wasm_bindgen(unchecked_return_type = "Result<Divergence | null>")]
    pub fn divergence(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] a: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] b: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let a = read.whole(&a, "a", u32::MAX.into())? as u32;
            let b = read.whole(&b, "b", u32::MAX.into())? as u32;
            opened.playback.divergence(a, b).map(|found| row(&found)).map_err(|error| opened.problem(&error))
        }))
    }

    /// Paints the final state of a branch onto a canvas, and resizes its bitmap to fit. The cursor does not move.
    #[wasm_bindgen(unchecked_return_type = "Result<Glance>")]
    pub fn glance(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] branch: JsValue,
        #[wasm_bindgen(unchecked_param_type = "HTMLCanvasElement")] canvas: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let branch = read.whole(&branch, "branch", SAFE_INTEGER_MAX)?.min(u32::MAX.into()) as u32;
            let (view, theme, dpr) = view_options(read, &options, Naming::None)?;
            let seen = opened.playback.glance(branch, |lab| (lab.scene("cluster", &view), lab.recent(Level::Story, 1).pop()));
            let (scene, latest) = seen.map_err(|error| opened.problem(&error))?;
            if let Some(scene) = scene {
                Picture { scene, theme, dpr }.paint(read, &canvas)?;
            }
            Ok(row(&Glance { latest }))
        }))
    }
}
