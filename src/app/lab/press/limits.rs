//! What an embed, a challenge or a recording lets the reader do.

use super::{Context, Presser};
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::ChallengeRow;
use netsplit_sim::plan::{Action, Cut, Intervention};
use netsplit_sim::repartition::without_renewals;

/// An embed's range of time and choice of actions.
#[derive(Clone, Debug)]
pub struct Limits {
    pub from_us: u64,
    pub to_us: u64,
    /// The names of the allowed actions; `None` for all.
    pub actions: Option<Vec<String>>,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { from_us: 0, to_us: u64::MAX, actions: None }
    }
}

impl Limits {
    pub(super) fn are_none(&self) -> bool {
        self.from_us == 0 && self.to_us >= netsplit_json::SAFE_INTEGER_MAX && self.actions.is_none()
    }

    pub(super) fn offers(&self, name: &str) -> bool {
        self.actions.as_ref().is_none_or(|names| names.iter().any(|allowed| allowed == name))
    }

    pub(super) fn include(&self, at_us: u64) -> bool {
        (self.from_us..=self.to_us).contains(&at_us)
    }

    /// The nearest time in the range.
    pub(crate) fn nearest(&self, at_us: u64) -> u64 {
        at_us.max(self.from_us).min(self.to_us)
    }

    /// Whether the embed allows these actions together at a time, on the branch with this script.
    pub fn allow(&self, actions: &[Action], at_us: u64, script: &[Intervention]) -> bool {
        let own = without_renewals(actions, at_us, script);
        let counted = if replaces_partition(&own) { &own[own.len() - 1..] } else { &own[..] };
        self.include(at_us) && counted.iter().all(|action| self.offers(action.name()))
    }
}

/// A heal that makes way for a partition is a part of it, and so are the holds and cuts that come back after it.
fn replaces_partition(actions: &[Action]) -> bool {
    let [Action::Heal(_), renewed @ .., Action::Cut(cut)] = actions else { return false };
    let is_renewal = |action: &Action| matches!(action, Action::Hold(_) | Action::Cut(Cut::OneWay { .. } | Cut::Links(_)));
    !matches!(cut, Cut::Links(_)) && renewed.iter().all(is_renewal)
}

fn keeps_rules(challenge: &ChallengeRow, actions: &[Action]) -> bool {
    let offers = &challenge.offers;
    let replaces = replaces_partition(actions);
    let named = if replaces && offers.cut_heals { &actions[actions.len() - 1..] } else { actions };
    let are_offered = named.iter().all(|action| offers.names.iter().any(|name| name == action.name()));
    let left = challenge.actions_max.map_or(usize::MAX, |most| most.saturating_sub(challenge.actions) as usize);
    let is_repeated = |name: &String| actions.iter().filter(|action| action.name() == name).count() > 1;
    let holds = actions.iter().filter(|action| matches!(action, Action::Hold(_))).count();
    let count = if replaces { 1 + holds } else { actions.len() };
    are_offered && count <= left && !offers.once.iter().any(is_repeated)
}

impl Presser<'_> {
    /// Says why the reader may not take these actions at the cursor. A challenge's rules do not bind an embed's host page.
    pub fn admit(&mut self, actions: &[Action], context: &Context) -> Result<(), Problem> {
        if self.playback.run.is_recording() {
            return Err(self.refusal("recorded"));
        }
        let at_us = self.playback.cursor().at_us;
        if !context.limits.allow(actions, at_us, self.playback.run.interventions()) {
            return Err(self.refusal("embed-forbids"));
        }
        let challenge = if context.is_by_host { None } else { self.playback.run.challenge() };
        let own = without_renewals(actions, at_us, self.playback.run.interventions());
        if challenge.is_some_and(|challenge| !keeps_rules(&challenge, &own)) {
            return Err(self.refusal("challenge-forbids"));
        }
        Ok(())
    }

    pub(super) fn refusal(&self, code: &'static str) -> Problem {
        Problem::new(self.playback.run.lang(), code, "intent", &[])
    }
}
