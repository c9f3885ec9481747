//! A link stands for one run. A test of it fails if it plays another, because that may no longer reach the link's failure.

use super::recovery::without_finish;
use super::replay::{have_same_events, replay};
use super::{Case, Failure, Tested};
use netsplit_base::RunSide;
use netsplit_contract::program_file::name_in;
use netsplit_share::link::Link;
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Plan};
use netsplit_toolkit::corrections;

const RECORD_AGAIN: &str = "Record the run again, and use its new link";

/// The plan of a link without the old rules that it keeps for the page.
pub(super) fn with_current_rules(link: &Link) -> Plan {
    let mut plan = link.plan.clone();
    for &which in link.plan.runs() {
        let mut run = link.plan.alone(which);
        // A link has only the version of its first system.
        let version = if which == RunSide::Second && link.plan.other_system().is_some() { u32::MAX } else { link.behaviour };
        for correction in corrections::since(&link.plan.alone(which), version) {
            run.mutants.retain(|id| correction.mutant != Some(id.as_str()));
            run.settings.retain(|setting| !correction.settings.contains(&(setting.name.as_str(), setting.value)));
        }
        run.settings.retain(|setting| setting.name != KEPT_BEHAVIOUR);
        if run != link.plan.alone(which) {
            plan.set_rules(which, &run);
        }
    }
    plan
}

impl Case {
    /// Fails if this version of the lab does not play the link's run.
    pub(super) fn check_link(&self) -> Tested<()> {
        let Some(link) = &self.source.link else { return Ok(()) };
        // The node that made the link may have been corrected since, and a link has only the name of its file.
        let has_same_code = name_in(&self.source.plan).is_none();
        if has_same_code && replay(&link.plan, link.cursor).is_none_or(|replayed| replayed.events != link.fingerprint) {
            return Err(Failure::mistake("The run of this link has changed since it was made", RECORD_AGAIN));
        }
        if !have_same_events(&without_finish(link.plan.clone()), &self.source.plan, self.source.start()) {
            let message = format!("This link has old rules of {}, and the current ones give another run", link.plan.system);
            return Err(Failure::mistake(&message, RECORD_AGAIN));
        }
        Ok(())
    }

    /// Fails if the options change the link's run. Only a repair is meant to do that. This waits for the test's end, so that a
    /// further broken rule can still show its violation.
    pub(super) fn check_link_options(&self) -> Tested<()> {
        if self.source.link.is_none() || have_same_events(&self.source.plan, &self.plan_without_repairs()?, self.source.start()) {
            return Ok(());
        }
        Err(Failure::mistake(
            "These options change the run of the link, so the test has not played it",
            "With a link, change only `fixed`, `code`, `config`, `file` or `program`",
        ))
    }
}
