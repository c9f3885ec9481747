//! What a plain run of a plan can do and its systematic search cannot.

mod own_run;
#[cfg(test)]
mod tests;

use super::Continuations;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, ChannelRule, DiskAct, Plan};
use netsplit_sim::traitor::{Behavior, TraitorAct};
use netsplit_words::{self as words, Lang};
use own_run::Retraced;
use serde::Serialize;

/// A reason why a systematic search of one plan may miss a run. A search with a gap is not complete, and its finding may not be
/// the shortest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "SearchGap"))]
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

    /// The reasons why the systematic search may miss a run of its plan. `retraced` tells whether the search could reproduce the
    /// plan's own run. `whole` is the plan with all its interventions, including those after the start of the search.
    fn gaps_after(&self, retraced: &Retraced, whole: &Plan) -> Vec<Gap> {
        let plan = &self.origin.plan;
        let run = self.origin.player.run();
        let mut gaps = Vec::new();
        if has_drafts(plan, run) {
            gaps.push(Gap::Drafts);
        }
        if may_duplicate(plan) {
            gaps.push(Gap::Duplicates);
        }
        let may_crash =
            self.bounds.crashes > 0 || faults_after(plan, run.now_us()).any(|action| matches!(action, Action::Crash(_)));
        if may_crash && has_partial_writes(plan) {
            gaps.push(Gap::PartialWrites);
        }
        if depends_on_clocks(run) {
            gaps.push(Gap::Clocks);
        }
        // Each gap above can be the reason why the search strayed from the plan's own run.
        let is_straying_explained = !gaps.is_empty();
        if whole.interventions.len() > plan.interventions.len() {
            gaps.push(Gap::LaterActions);
        }
        if retraced.has_strayed && !is_straying_explained {
            gaps.push(Gap::Timing);
        }
        if retraced.misses_goal {
            gaps.push(Gap::OwnRun);
        }
        gaps
    }
}

/// Whether a traitor writes its messages by hand, or is planned to. A systematic search never sends such drafts.
fn has_drafts(plan: &Plan, run: &dyn Run) -> bool {
    if run.traitors().iter().any(|traitor| traitor.conduct == Behavior::Write) {
        return true;
    }
    faults_after(plan, run.now_us()).any(|action| matches!(action, Action::Traitor { act: TraitorAct::Write, .. }))
}

/// Whether any channel duplicates messages, from the start or after an action.
fn may_duplicate(plan: &Plan) -> bool {
    plan.network.default.duplicate_ppm > 0
        || plan.network.rules.iter().any(duplicates)
        || all_actions(plan).any(|action| matches!(action, Action::Channel(rule) if duplicates(rule)))
}

fn duplicates(rule: &ChannelRule) -> bool {
    rule.set.duplicate_ppm.is_some_and(|ppm| ppm > 0)
}

/// Whether a crash can leave part of the unsynced writes on any disk, from the start or after an action.
fn has_partial_writes(plan: &Plan) -> bool {
    is_partial(DiskAct::LoseUnsynced(plan.disk.lose_unsynced_ppm))
        || is_partial(DiskAct::TornTail(plan.disk.torn_tail_ppm))
        || all_actions(plan).any(|action| matches!(action, Action::Disk { act, .. } if is_partial(*act)))
}

/// Whether a disk setting lets a crash do something other than keep all unsynced writes or lose them all.
fn is_partial(act: DiskAct) -> bool {
    const ALWAYS_PPM: u32 = 1_000_000;
    match act {
        DiskAct::LoseUnsynced(ppm) => (1..ALWAYS_PPM).contains(&ppm),
        DiskAct::TornTail(ppm) => ppm > 0,
        _ => false,
    }
}

/// Whether the cores read their clocks, or a property assumes a bound on clock drift.
fn depends_on_clocks(run: &dyn Run) -> bool {
    run.reads_clocks() || run.info().properties.iter().any(|property| run.tolerance(property).drift_ppm_max < u64::MAX)
}

/// The faults that are planned at this time or later.
fn faults_after(plan: &Plan, from_us: u64) -> impl Iterator<Item = &Action> {
    plan.faults.iter().filter(move |fault| fault.at_us >= from_us).map(|fault| &fault.action)
}

fn all_actions(plan: &Plan) -> impl Iterator<Item = &Action> {
    let planned = plan.faults.iter().map(|fault| &fault.action);
    let recorded = plan.interventions.iter().map(|done| &done.action);
    planned.chain(recorded)
}
