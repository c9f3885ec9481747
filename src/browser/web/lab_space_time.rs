//! Space-time diagram calls that only a Lab has: reading new events and comparing branches.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::diagram_calls::SLICE_MS;
use super::lab::Lab;
use super::promises::stopwatch;
use netsplit_lab::call_rows::{SpaceTimeDiff, SpaceTimeRead};
use netsplit_lab::diagram::Read;
use netsplit_shared_views::space_time::{Diagram, Now, Texts};
use netsplit_timeline::causal_graph::CausalGraph;
use netsplit_timeline::causal_graph::diff::Side;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Events processed between checks of the time budget.
const SLICE: u32 = 256;

impl Lab {
    /// Reads the run into the diagram up to this event. The call that follows reports an unavailable lab.
    pub(super) fn read_through(&self, event: u32) {
        let _ = self.with(|opened, _| {
            opened.playback.space_time().read_through(event);
            Ok(())
        });
    }

    pub(super) fn diagram<T>(
        &self,
        work: impl FnOnce(Arguments, &CausalGraph, &mut Diagram, Option<Now>, &dyn Texts) -> Fallible<T>,
    ) -> Fallible<T> {
        self.with(|opened, read| {
            opened.playback.space_time().with_diagram(|graph, diagram, now, texts| work(read, graph, diagram, Some(now), texts))
        })
    }
}

#[wasm_bindgen]
impl Lab {
    /// Continues reading and comparing for a few milliseconds. Call it until `read` equals `all` and `compared` is 1000.
    #[wasm_bindgen(js_name = spaceTimeRead, unchecked_return_type = "Result<SpaceTimeRead>")]
    pub fn space_time_read(&self) -> JsValue {
        answer(self.with(|opened, _| {
            let mut spent = stopwatch(SLICE_MS);
            loop {
                let read = opened.playback.space_time().follow(SLICE);
                if read.is_whole() || spent() {
                    let Read { read, all, compared } = read;
                    return Ok(row(&SpaceTimeRead { read, all, drawn: read, compared }));
                }
            }
        }))
    }

    /// Starts comparing with another branch, or stops with null. `spaceTimeRead` then reads that branch.
    #[wasm_bindgen(js_name = spaceTimeCompare, unchecked_return_type = "Result<null>")]
    pub fn space_time_compare(&self, #[wasm_bindgen(unchecked_param_type = "number | null")] branch: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let branch = if is_absent(&branch) { None } else { Some(read.whole(&branch, "branch", u32::MAX.into())? as u32) };
            let branches = opened.playback.run().branch_list().all();
            if let Some(unknown) = branch.filter(|branch| branches.iter().all(|row| row.id != *branch)) {
                let unknown = netsplit_timeline::Error::NoSuchBranch(netsplit_timeline::BranchId(unknown));
                return Err(opened.problem(&unknown));
            }
            opened.playback.space_time().compare(branch);
            Ok(JsValue::NULL)
        }))
    }

    /// How the branch differs from the one that it is compared with; null until both were read to their ends, or if there is none.
    #[wasm_bindgen(js_name = spaceTimeDiff, unchecked_return_type = "SpaceTimeDiff | null")]
    pub fn space_time_diff(&self) -> JsValue {
        let diff = self.with(|opened, _| {
            Ok(opened.playback.space_time().with_diagram(|_, diagram, _, _| {
                let known = diagram.compared.as_ref().map(|compared| &compared.differences).filter(|known| known.is_known());
                known.map_or(JsValue::NULL, |known| {
                    let [only_here, only_there] = Side::BOTH.map(|side| known.only(side).len());
                    row(&SpaceTimeDiff { first: known.first(), only_here, only_there })
                })
            }))
        });
        diff.unwrap_or(JsValue::NULL)
    }
}
