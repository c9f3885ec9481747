//! Lab calls that compare two branches or show a branch other than the current one.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab, with};
use super::lab_drawing::{Picture, view_options};
use super::promises::sliced;
use super::tools::unpack_link;
use js_sys::Promise;
use netsplit_base::Level;
use netsplit_drawing::layout::Naming;
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_lab::call_rows::{Glance, Grafted};
use netsplit_share::Link;
use netsplit_timeline::Graft;
use std::cell::RefCell;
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
            opened.playback.comparison().set(branch).map_err(|error| opened.problem(&error))?;
            opened.playback.space_time().compare(branch);
            Ok(JsValue::NULL)
        }))
    }

    /// The compared branch and its cursor; null if there is none.
    #[wasm_bindgen(unchecked_return_type = "Compared | null")]
    pub fn compared(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.comparison().row())
    }

    /// Like `link()`, for the compared branch; null if there is none or it does not fit in a link.
    #[wasm_bindgen(js_name = linkThere, unchecked_return_type = "Uint8Array | null")]
    pub fn link_there(&self) -> JsValue {
        self.with(|opened, _| Ok(opened.link_there())).unwrap_or(JsValue::NULL)
    }

    /// Creates a branch from the actions in a link. Fails if the link belongs to a different run or diverges too far ahead.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Grafted>>")]
    pub fn graft(&self, #[wasm_bindgen(unchecked_param_type = "Uint8Array")] link: JsValue) -> Promise {
        let begun = self.with(|opened, read| {
            let link = opened.link_of_this_run(read, &link)?;
            opened.playback.mover().learn(&link);
            let Link { plan, branch, marks, .. } = link;
            let graft = opened.playback.grafter().begin(plan.interventions, branch).map_err(|error| opened.problem(&error))?;
            Ok((Some(graft), marks.events))
        });
        grafting(&self.opened, begun)
    }

    /// Like `Exploration.branch`, for a search in a copy of this lab. The link is that of the opened finding, and `property` is
    /// the id of the property that it violates, if any.
    #[wasm_bindgen(js_name = graftFinding, unchecked_return_type = "Promise<Result<Grafted>>")]
    pub fn graft_finding(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Uint8Array")] link: JsValue,
        #[wasm_bindgen(unchecked_param_type = "string | null")] property: JsValue,
    ) -> Promise {
        let begun = self.with(|opened, read| {
            let Link { plan, cursor, marks, .. } = opened.link_of_this_run(read, &link)?;
            let property = read.text_or_none(&property, "property")?;
            let graft = opened.playback.grafter().begin_finding(&plan.interventions, cursor.at_us, property.as_deref());
            Ok((graft.map_err(|error| opened.problem(&error))?, marks.events))
        });
        grafting(&self.opened, begun)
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
            opened.playback.run_mut().divergence(a, b).map(|found| row(&found)).map_err(|error| opened.problem(&error))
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
            let seen = opened.playback.comparison().glance(branch, |lab| {
                (lab.stage().bare_scene("cluster", &view), lab.run().event_log().recent(Level::Story, 1).pop())
            });
            let (scene, latest) = seen.map_err(|error| opened.problem(&error))?;
            if let Some(scene) = scene {
                Picture { scene, theme, dpr }.paint(read, &canvas)?;
            }
            Ok(row(&Glance { latest }))
        }))
    }
}

/// The promise of a begun branch, and of an event on it. Without a graft, the current branch is the result.
pub(super) fn grafting(lab: &Rc<RefCell<Option<OpenLab>>>, begun: Fallible<(Option<Graft>, u64)>) -> Promise {
    let lab = Rc::clone(lab);
    sliced(begun, move |(graft, event), spent| {
        with(&lab, |opened, _| {
            let branch = match graft {
                Some(graft) => opened.playback.grafter().work(graft, &mut |_| spent()).map_err(|error| opened.problem(&error))?,
                None => Some(opened.playback.run().session().cursor().branch.0),
            };
            Ok(branch.map(|branch| row(&Grafted { branch, event: *event })))
        })
    })
}

impl OpenLab {
    /// The argument `link`, whose plan may differ from this run's only in the user's actions.
    fn link_of_this_run(&self, read: Arguments, link: &JsValue) -> Fallible<Link> {
        let (link, _) = unpack_link(&read.bytes(link, "link")?, "link")?;
        if self.playback.run().branch_list().could_include(&link.plan) {
            Ok(link)
        } else {
            Err(read.problem("other-run", "link", &[]))
        }
    }
}
