//! The second run of a plan: other settings, broken rules or another system, with everything else in common.

use super::plan::{Action, COMMON_SWITCHES, MessageAct, Plan, Setting};
use netsplit_base::RunSide;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};

/// The system, settings and broken rules that replace the plan's in its second run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(default)]
pub struct SecondRun {
    /// The second run's settings. An unlisted setting has its default, whatever the first run uses.
    pub settings: Vec<Setting>,
    /// Ids of the enabled broken rules.
    pub mutants: Vec<String>,
    /// The second run's system, if it is not the plan's. The settings of single nodes and links then apply only to the first run.
    #[cfg_attr(feature = "ts", ts(optional))]
    pub system: Option<String>,
    /// The version of that system's behavior that made the run. Only saved runs and links have it; opening them removes it.
    #[cfg_attr(feature = "ts", ts(optional))]
    pub behaviour: Option<u32>,
}

/// JSON omits an absent system and version, so that labs without these fields still open such links.
impl Serialize for SecondRun {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let SecondRun { settings, mutants, system, behaviour } = self;
        let [with_system, with_behaviour] =
            [system.is_some(), behaviour.is_some()].map(|is_set| is_set || !to.is_human_readable());
        let mut to = to.serialize_struct("SecondRun", 2 + usize::from(with_system) + usize::from(with_behaviour))?;
        to.serialize_field("settings", settings)?;
        to.serialize_field("mutants", mutants)?;
        if with_system {
            to.serialize_field("system", system)?;
        }
        if with_behaviour {
            to.serialize_field("behaviour", behaviour)?;
        }
        to.end()
    }
}

impl Plan {
    /// The first run, and the second if there is one.
    pub fn runs(&self) -> &'static [RunSide] {
        if self.second.is_some() { &RunSide::BOTH } else { &[RunSide::First] }
    }

    /// The system of the second run, if it differs from that of the first.
    pub fn other_system(&self) -> Option<&str> {
        self.second.as_ref()?.system.as_deref().filter(|system| *system != self.system)
    }

    /// The plan of one run by itself, with the user's actions that reach it. Message kinds and timers keep their numbers; to run
    /// another system's half of a pair, use `systems::alone`.
    pub fn alone(&self, which: RunSide) -> Plan {
        let mut plan = self.clone();
        let Some(second) = plan.second.take() else { return plan };
        if which == RunSide::Second {
            (plan.settings, plan.mutants) = (second.settings, second.mutants);
            for name in COMMON_SWITCHES {
                if let (Some(value), None) = (self.setting(name), plan.setting(name)) {
                    plan.settings.push(Setting { name: name.to_owned(), value });
                }
            }
            if let Some(system) = self.other_system() {
                plan.system = system.to_owned();
                plan.nodes.iter_mut().for_each(|own| own.settings.clear());
                plan.pairs.clear();
            }
        }
        plan.interventions.retain(|done| done.action.reaches(which));
        plan.interventions.iter_mut().for_each(|done| done.action = done.action.in_run(RunSide::First));
        plan
    }

    /// Gives one run the settings and broken rules of `from`. The other run and the user's actions stay.
    pub fn set_rules(&mut self, which: RunSide, from: &Plan) {
        let (settings, mutants) = (from.settings.clone(), from.mutants.clone());
        match which {
            RunSide::First => (self.settings, self.mutants) = (settings, mutants),
            RunSide::Second => self.second = Some(SecondRun { settings, mutants, ..self.second.take().unwrap_or_default() }),
        }
    }

    /// The broken rules that are on in either run.
    pub fn all_mutants(&self) -> Vec<String> {
        let second = self.second.iter().flat_map(|second| &second.mutants).filter(|id| !self.mutants.contains(id));
        self.mutants.iter().chain(second).cloned().collect()
    }

    /// Switches these broken rules off in both runs.
    pub fn fix(&mut self, mutants: &[String]) {
        for on in self.second.iter_mut().map(|second| &mut second.mutants).chain([&mut self.mutants]) {
            on.retain(|id| !mutants.contains(id));
        }
    }
}

impl Action {
    /// Whether the action applies to a run. An action on a single message, timer or write applies only to the run that has it;
    /// all others apply to both.
    pub fn reaches(&self, which: RunSide) -> bool {
        match self {
            Action::Message { message: item, .. } | Action::Choose(item) => item.which() == which,
            _ => true,
        }
    }

    /// The same action, with its message, timer or write ids converted to those of a run.
    pub fn in_run(&self, which: RunSide) -> Action {
        match *self {
            Action::Choose(item) => Action::Choose(item.in_run(which)),
            Action::Message { message, act } => {
                let act = if let MessageAct::Swap(other) = act { MessageAct::Swap(other.in_run(which)) } else { act };
                Action::Message { message: message.in_run(which), act }
            }
            _ => self.clone(),
        }
    }
}
