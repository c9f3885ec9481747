//! What a plan needs before a note can occur in its run. A test that rules out an impossible event would pass for the wrong reason.
//!
//! Each system lists its own needs, because a core knows no settings, and several systems run the same core under different ones.

use netsplit_base::NoteKind;
use netsplit_base::names::is_listed;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::requirements::{Condition, Subject};
use netsplit_contract::settings::SettingOf;
use netsplit_sim::plan::{Action, Plan};

/// Notes that occur only if one of the conditions holds, or after one of the actions. A note with several needs has to meet all.
#[derive(Clone, Copy, Debug)]
pub struct NoteNeed {
    pub notes: &'static [&'static NoteKind],
    pub any_of: &'static [Condition],
    /// The verbs of the system's own actions that cause the notes whatever the settings are.
    pub verbs: &'static [&'static str],
}

impl NoteNeed {
    /// Notes that need one of these conditions. Without a condition, they never occur.
    pub const fn of(notes: &'static [&'static NoteKind], any_of: &'static [Condition]) -> NoteNeed {
        NoteNeed { notes, any_of, verbs: &[] }
    }

    /// The same need, which an action with one of these verbs also meets.
    pub const fn or_after(self, verbs: &'static [&'static str]) -> NoteNeed {
        NoteNeed { verbs, ..self }
    }

    fn is_met(&self, plan: &Plan, info: &SystemInfo) -> bool {
        let is_cause = |action: &Action| matches!(action, Action::System { verb, .. } if self.verbs.contains(&verb.as_str()));
        let mut actions = plan.faults.iter().map(|fault| &fault.action).chain(plan.interventions.iter().map(|done| &done.action));
        Subject::Settings(&[]).need(self.any_of).is_met(plan, info) || actions.any(is_cause)
    }
}

/// The first need of a note that the plan of a single run does not meet; `None` if the note can occur.
pub fn unmet(kind: &NoteKind, plan: &Plan, info: &SystemInfo) -> Option<&'static NoteNeed> {
    let needs = crate::entry(info.id)?.note_needs;
    needs.iter().find(|need| need.notes.iter().any(|listed| listed.key == kind.key) && !need.is_met(plan, info))
}

/// Panics if a need names a setting or an action's verb that the system lacks. In a constant, that is a compile error.
pub const fn check<Config>(needs: &[NoteNeed], settings: &[SettingOf<Config>], verbs: &[&str]) {
    let [need, others @ ..] = needs else { return };
    let mut index = 0;
    while index < need.any_of.len() {
        need.any_of[index].check(settings);
        index += 1;
    }
    let mut index = 0;
    while index < need.verbs.len() {
        assert!(is_listed(need.verbs[index], verbs), "the system has no action with this verb");
        index += 1;
    }
    check(others, settings, verbs);
}
