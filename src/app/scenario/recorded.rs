//! `plan.actions` of a scenario file: the user's actions in a saved run.
//!
//! A fault happens before all other events of its microsecond. A recorded action can stand between them, and it keeps its event
//! id, so the run keeps its fingerprint.

use super::compile;
use super::diagnostic::Diagnostic;
use super::schema::{self, Time};
use netsplit_contract::inspect::SystemInfo;
use netsplit_sim::plan::{Action, Intervention, Moment, Plan};
use netsplit_toolkit as toolkit;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Highest number of an action. It leaves room for those that the reader adds.
const NUMBER_MAX: u32 = 1 << 30;

/// One action, as the file has it.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Recorded {
    pub(super) at: Time,
    /// Number of events of the same microsecond that come first.
    pub(super) after: Option<u32>,
    /// The number in its event id, if that is not its position in the list.
    pub(super) n: Option<u32>,
    #[serde(rename = "do")]
    pub(super) action: Option<schema::Action>,
    /// In place of `do`: reseeds all later random choices.
    pub(super) redraw: Option<u32>,
    /// In place of `do`: ends all random choices until the next `redraw`.
    pub(super) stop_drawing: Option<bool>,
}

/// Resolves the names in recorded actions and reports every error.
pub(super) fn interventions(all: &[Recorded], plan: &Plan, info: &SystemInfo) -> Result<Vec<Intervention>, Vec<Diagnostic>> {
    let names = toolkit::naming(plan).0;
    let (mut script, mut wrong) = (Vec::new(), Vec::new());
    let (mut numbers, mut last_us) = (BTreeSet::new(), 0);
    for (i, recorded) in (0..).zip(all) {
        let mut report = |key: &str, message: &str, hint: &str| {
            wrong.push(Diagnostic::at(format!("plan.actions[{i}].{key}"), message, hint));
        };
        let at = Moment { at_us: recorded.at.us, executed: recorded.after.unwrap_or(0) };
        if std::mem::replace(&mut last_us, at.at_us) > at.at_us {
            report("at", "this action is earlier than the previous one", "list the actions in order of time");
        }
        let n = recorded.n.unwrap_or(i);
        if n > NUMBER_MAX || !numbers.insert(n) {
            report(
                "n",
                &format!("this action cannot have the number {n}"),
                &format!("set `n` to an unused number up to {NUMBER_MAX}"),
            );
        }
        let action = match (&recorded.action, recorded.redraw, recorded.stop_drawing) {
            (Some(action), None, None) => compile::action_of_either(action, names, toolkit::beside(info, plan), &[]),
            (None, Some(number), None) => Ok(Action::Redraw(number)),
            (None, None, Some(true)) => Ok(Action::StopDrawing),
            _ => Err(Diagnostic::at(
                "do",
                "an action needs either `do`, `redraw` or `stop_drawing`",
                "for example `do = { crash = \"S1\" }`",
            )),
        };
        match action {
            Ok(action) => script.push(Intervention::new(at, n, action)),
            Err(error) => report(&error.place.path, &error.message, &error.hint),
        }
    }
    if wrong.is_empty() { Ok(script) } else { Err(wrong) }
}
