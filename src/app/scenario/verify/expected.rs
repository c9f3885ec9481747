//! Tells the violations that a scenario asks for from those that it does not.

use super::{conditions, violations};
use crate::lesson::{Lesson, Twin};
use netsplit_base::RunSide;
use netsplit_contract::inspect::Status;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::player::Player;
use netsplit_toolkit::open;

/// The properties whose violation a scenario's conditions name, each with the prefix of its run. The default has none.
#[derive(Clone, Debug, Default)]
pub struct Expected(Vec<String>);

impl Expected {
    /// Those in the steps, the goal, the expectations and `plays_on`.
    pub fn of(lesson: &Lesson) -> Expected {
        let all = lesson.steps.iter().map(|step| &step.until).chain([&lesson.goal]).chain(conditions(&lesson.expect));
        let named = all.flat_map(|condition| violations(condition, true)).map(str::to_owned);
        Expected(named.chain(lesson.plays_on.iter().cloned()).collect())
    }

    /// Those in the twin's own expectations.
    pub fn of_twin(twin: &Twin) -> Expected {
        Expected(conditions(&twin.expect).flat_map(|condition| violations(condition, true)).map(str::to_owned).collect())
    }

    /// Those of one run of a pair, for a plan that has only this run.
    pub fn alone(&self, which: RunSide) -> Expected {
        let own = self.0.iter().map(|name| RunSide::split(name)).filter(|(side, _)| *side == which);
        Expected(own.map(|(_, property)| property.to_owned()).collect())
    }

    pub(super) fn has(&self, which: RunSide, property: &str) -> bool {
        self.0.iter().any(|name| RunSide::split(name) == (which, property))
    }

    /// A property that is violated in one run of a plan, although neither a condition nor a broken or old rule accounts for that.
    /// As in [`verify`](super::verify), an expected violation accounts for all others of its run, because one harm fails several checks.
    pub fn surprise(&self, whole: &dyn Run, plan: &Plan, which: RunSide) -> Option<&'static str> {
        let run = part(whole, which);
        let mut found = violated(run);
        let own = plan.alone(which);
        let harmed = run.info().falls_with(&own.mutants);
        if found.is_empty() || found.iter().any(|property| self.has(which, property) || harmed.contains(property)) {
            return None;
        }
        let has_other_rules = !own.mutants.is_empty() || own.setting(KEPT_BEHAVIOUR).is_some();
        if has_other_rules && let Some(remaining) = violated_with_correct_rules(plan, which, whole.now_us()) {
            found.retain(|property| remaining.contains(property));
        }
        found.first().copied()
    }
}

fn violated(run: &dyn Run) -> Vec<&'static str> {
    run.verdicts().iter().filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property).collect()
}

/// `None` if the plan needs its old rules to open.
fn violated_with_correct_rules(plan: &Plan, which: RunSide, end_us: u64) -> Option<Vec<&'static str>> {
    let mut correct = plan.clone();
    correct.fix(&plan.all_mutants());
    correct.settings.retain(|setting| setting.name != KEPT_BEHAVIOUR);
    if let Some(second) = &mut correct.second {
        second.settings.retain(|setting| setting.name != KEPT_BEHAVIOUR);
    }
    let run = open(&correct).ok()?;
    let mut player = Player::new(run);
    while player.next_us(&correct.interventions).is_some_and(|next_us| next_us <= end_us) {
        player.step(&correct.interventions, &mut NoTrace);
    }
    player.advance_to(end_us, &correct.interventions);
    Some(violated(part(player.run(), which)))
}
