//! The other systems that can run beside a single run.

use super::RunPair;
use netsplit_base::RunSide;
use netsplit_base::sorted::sort_few;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, Operation, Plan, Setting};
use netsplit_toolkit as toolkit;
use serde::Serialize;

/// A second run of another system that the page can offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Partner {
    /// The heading that the run would have, such as `Multi-Paxos`.
    pub title: String,
    /// The value for the plan's `second`.
    #[cfg_attr(feature = "ts", ts(type = "object"))]
    pub second: SecondRun,
}

impl RunPair<'_> {
    /// The other systems that take the first run's plan and requests. A system is listed once for each name that
    /// one of its settings can give it. Those with the most verbs in common come first.
    pub fn partners(&self) -> Vec<Partner> {
        let plan = self.run.session().plan().alone(RunSide::First);
        let own = self.run.session().part(RunSide::First);
        let shared_verbs = |info: &SystemInfo| info.verbs.iter().filter(|verb| own.info().verbs.contains(verb)).count();
        let mut others = toolkit::systems();
        others.retain(|info| info.id != plan.system && !toolkit::runs_programs(info.id) && shared_verbs(info) > 0);
        sort_few(&mut others, |a, b| shared_verbs(a) > shared_verbs(b));
        let mut partners: Vec<Partner> = Vec::new();
        for info in others {
            let choices = info.choices.iter().flat_map(|(name, values)| {
                (0..values.len() as i64).map(|value| vec![Setting { name: (*name).to_owned(), value }])
            });
            for settings in [Vec::new()].into_iter().chain(choices) {
                let second = SecondRun { system: Some(info.id.to_owned()), settings, ..SecondRun::default() };
                let Ok(pair) = toolkit::open(&Plan { second: Some(second.clone()), ..plan.clone() }) else { continue };
                let other = part(&*pair, RunSide::Second);
                let title = self.run.labels().title_of(other, self.run.labels().own_name(other));
                if takes_the_same_requests(own, other, &plan) && partners.iter().all(|known| known.title != title) {
                    partners.push(Partner { title, second });
                }
            }
        }
        partners
    }
}

/// Whether `other` takes all requests of the plan's actions, and has a request in common with `own`.
fn takes_the_same_requests(own: &dyn Run, other: &dyn Run, plan: &Plan) -> bool {
    let mut actions = plan.faults.iter().map(|planned| &planned.action).chain(plan.interventions.iter().map(|done| &done.action));
    let is_common = |verb: &&str| {
        let forms =
            (0..3).map(|numbers| Operation { verb: (*verb).into(), key: "x".into(), args: vec![1; numbers], target: None });
        forms.into_iter().any(|operation| own.understands(&operation) && other.understands(&operation))
    };
    actions.all(|action| !matches!(action, Action::Request { operation, .. } if !other.understands(operation)))
        && own.info().verbs.iter().any(is_common)
}
