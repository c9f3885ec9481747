//! What a plain run of a plan can do and its systematic search cannot.

mod own_run;
#[cfg(test)]
mod tests;

use super::Continuations;
use crate::sim::plan::{Action, DiskAct, Plan};
use crate::sim::traitor::{Behavior, TraitorAct};
use crate::words::{self, Lang};
use own_run::Retraced;
use serde::Serialize;

/// A reason why a systematic search of one plan may miss a run. A search with a gap is not complete, and its finding may not be
/// the shortest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "SearchGap"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Gap {
    /// A traitor writes by hand, and no step sends a draft.
    Drafts,
    /// The network duplicates messages by chance.
    Duplicates,
    /// A crash keeps or tears unsynced writes by chance.
    PartialWrites,
    /// The cores read their clocks, so the time of each arrival can matter.
    Clocks,
    /// The plan has recorded actions after the start of the search.
    LaterActions,
    /// The search could not retrace the plan's own run, and no other gap explains that.
    Timing,
    /// The plan's own run reaches the goal, and the search could not retrace it to the goal.
    OwnRun,
}

impl Gap {
    /// The sentence that explains the gap.
    pub fn sentence(self, lang: Lang) -> String {
        let key = match self {
            Gap::Drafts => "gap.drafts",
            Gap::Duplicates => "gap.duplicates",
            Gap::PartialWrites => "gap.partial-writes",
            Gap::Clocks => "gap.clocks",
            Gap::LaterActions => "gap.later-actions",
            Gap::Timing => "gap.timing",
            Gap::OwnRun => "gap.own-run",
        };
        words::format(lang, key, &[])
    }
}

impl Continuations {
    /// The gaps that apply to these runs. `whole` is the origin's plan with all its interventions.
    pub(crate) fn gaps(&self, whole: &Plan) -> Vec<Gap> {
        self.gaps_after(&self.retrace(), whole)
    }

    fn gaps_after(&self, &Retraced { has_strayed, misses_goal, .. }: &Retraced, whole: &Plan) -> Vec<Gap> {
        let (plan, run) = (&self.origin.plan, self.origin.player.run());
        let to_come = || plan.faults.iter().filter(|fault| fault.at_us >= run.now_us()).map(|fault| &fault.action);
        let actions = || plan.faults.iter().map(|fault| &fault.action).chain(plan.interventions.iter().map(|done| &done.action));

        let has_drafts = run.traitors().iter().any(|traitor| traitor.conduct == Behavior::Write)
            || to_come().any(|action| matches!(action, Action::Traitor { act: TraitorAct::Write, .. }));
        let later_rules = actions().filter_map(|action| if let Action::Channel(rule) = action { Some(rule) } else { None });
        let duplicates = plan.network.default.duplicate_ppm > 0
            || plan.network.rules.iter().chain(later_rules).any(|rule| rule.set.duplicate_ppm > Some(0));
        let may_crash = self.bounds.crashes > 0 || to_come().any(|action| matches!(action, Action::Crash(_)));
        let later_disks = actions().filter_map(|action| if let Action::Disk { act, .. } = action { Some(*act) } else { None });
        let mut disks =
            later_disks.chain([DiskAct::LoseUnsynced(plan.disk.lose_unsynced_ppm), DiskAct::TornTail(plan.disk.torn_tail_ppm)]);
        let is_partial = disks.any(|act| matches!(act, DiskAct::LoseUnsynced(1..1_000_000) | DiskAct::TornTail(1..)));
        let needs_rates = run.info().properties.iter().any(|property| run.tolerance(property).drift_ppm_max < u64::MAX);

        let causes = [
            (Gap::Drafts, has_drafts),
            (Gap::Duplicates, duplicates),
            (Gap::PartialWrites, may_crash && is_partial),
            (Gap::Clocks, run.reads_clocks() || needs_rates),
        ];
        let others = [
            (Gap::LaterActions, whole.interventions.len() > plan.interventions.len()),
            (Gap::Timing, has_strayed && causes.iter().all(|(_, applies)| !applies)),
            (Gap::OwnRun, misses_goal),
        ];
        causes.into_iter().chain(others).filter_map(|(gap, applies)| applies.then_some(gap)).collect()
    }
}
