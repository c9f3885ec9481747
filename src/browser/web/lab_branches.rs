//! Lab calls that change a run: branches, interventions, undo and broken rules.

use super::answers::{Fallible, answer, row};
use super::lab::{Lab, OpenLab, empty_list};
use super::tools::tools;
use netsplit_base::NodeId;
use netsplit_json::Value;
use netsplit_lab::call_rows::Acted;
use netsplit_lab::press::named_node;

use netsplit_scenario::compile;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Operation};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// All branches, by number.
    #[wasm_bindgen(unchecked_return_type = "Branch[]")]
    pub fn branches(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().branch_list().all())
    }

    /// Like `branches`, with the actions of only one branch: the one with this number, or else the current one.
    #[wasm_bindgen(js_name = branchTree, unchecked_return_type = "Branch[]")]
    pub fn branch_tree(&self, #[wasm_bindgen(unchecked_optional_param_type = "number")] listed: JsValue) -> JsValue {
        self.get(empty_list(), |opened| {
            let run = opened.playback.run();
            let listed = listed.as_f64().unwrap_or(f64::from(run.session().cursor().branch.0));
            run.branch_list().rows(|branch| branch.0 == listed as u32)
        })
    }

    /// A new branch from the cursor; the value is its number.
    #[wasm_bindgen(unchecked_return_type = "Result<number>")]
    pub fn fork(&self, #[wasm_bindgen(unchecked_optional_param_type = "string")] name: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let name = read.text_or_none(&name, "name")?;
            opened.check_can_branch()?;
            let branch = opened.playback.fork(name);
            opened.remember_plan();
            Ok(branch.into())
        }))
    }

    /// Makes a branch the current one, at the cursor's time or at its end if that is earlier.
    #[wasm_bindgen(js_name = switchBranch, unchecked_return_type = "Result<null>")]
    pub fn switch_branch(&self, #[wasm_bindgen(unchecked_param_type = "number")] id: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let id = read.whole(&id, "id", u32::MAX.into())? as u32;
            opened.playback.switch_branch(id).map_err(|error| opened.problem(&error))?;
            opened.remember_plan();
            Ok(JsValue::NULL)
        }))
    }

    /// Gives a branch a name.
    #[wasm_bindgen(js_name = renameBranch, unchecked_return_type = "Result<null>")]
    pub fn rename_branch(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] id: JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] name: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let id = read.whole(&id, "id", u32::MAX.into())? as u32;
            let name = read.text(&name, "name")?;
            opened.playback.run_mut().rename_branch(id, name).map_err(|error| opened.problem(&error))?;
            Ok(JsValue::NULL)
        }))
    }

    /// Applies an action at the cursor: `{crash: 0}`, `{cut: {isolate: 2}}`, `{message: {message: "n0>n1#3", act: "drop"}}`. At
    /// the end of a branch it continues the run; in the past it creates a new branch. During a comparison it applies to both
    /// branches, and fails until the other one has caught up (`compared().there`). It also takes the forms of scenario files, such
    /// as `{restart: "S1"}`.
    #[wasm_bindgen(unchecked_return_type = "Result<Acted>")]
    pub fn act(&self, #[wasm_bindgen(unchecked_param_type = "Action | WrittenAction")] action: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let action = opened.read_action(&read.untyped(&action, "action")?, "action")?;
            opened.act_all(vec![action]).map(|acted| row(&acted))
        }))
    }

    /// Lets a client invoke an operation now, such as `"put x 7"`.
    #[wasm_bindgen(unchecked_return_type = "Result<Acted>")]
    pub fn request(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] client: JsValue,
        #[wasm_bindgen(unchecked_param_type = "Operation | string")] operation: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let client = NodeId(read.whole(&client, "client", u16::MAX.into())? as u16);
            let operation: Operation = if operation.is_string() {
                let parsed =
                    compile::operation(&read.text(&operation, "operation")?, None, opened.playback.run().session().run().info());
                parsed.map_err(|wrong| Problem::of_text("bad-data", "operation", &wrong))?
            } else {
                read.data(&operation, "operation")?
            };
            opened.act_all(vec![Action::Request { client, operation }]).map(|acted| row(&acted))
        }))
    }
}

impl OpenLab {
    /// Reads an action in the form of plans, or else in that of scenario files. An error says why neither fits.
    pub(super) fn read_action(&self, action: &Value, place: &str) -> Fallible<Action> {
        let problem = match self.read().typed(action, place) {
            Ok(action) => return Ok(action),
            Err(problem) => problem,
        };
        let Some(tools) = tools() else { return self.read_named_action(action).ok_or(problem) };
        (tools.read_action)(action, self.playback.run().session().whole()).map_err(|wrong| {
            let message = format!("{} As an action of a scenario file: {}.", problem.message, wrong.message);
            Problem { message, hint: if wrong.hint.is_empty() { problem.hint } else { wrong.hint }, ..problem }
        })
    }

    /// A small module reads only the simplest actions of scenario files, such as `{ crash: "leader" }`.
    fn read_named_action(&self, action: &Value) -> Option<Action> {
        let (verb, name) = action.as_object().filter(|members| members.len() == 1)?.first()?;
        let node = named_node(name.as_str()?, self.playback.run()).ok()?;
        match verb.as_str() {
            "crash" => Some(Action::Crash(node)),
            "restart" => Some(Action::Restart { node, empty: false }),
            "pause" => Some(Action::Pause(node)),
            "resume" => Some(Action::Resume(node)),
            _ => None,
        }
    }

    pub(super) fn act_all(&mut self, actions: Vec<Action>) -> Fallible<Acted> {
        let acted = self.playback.presser().act_everywhere(actions);
        self.remember_plan();
        acted
    }
}
