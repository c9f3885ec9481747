//! The verdicts on the system's properties at the cursor.

use crate::run::OpenRun;
use netsplit_contract::inspect::Verdict;
use netsplit_contract::run::Run;
use netsplit_shared_views::rows::VerdictRow;
use netsplit_toolkit::program_facts;

/// The verdicts that the reader sees at the cursor. For a recording or a program's test, they may come from later in the run.
#[derive(Clone, Copy)]
pub struct Checks<'a> {
    pub(crate) run: &'a OpenRun,
}

/// A violation with the place of its evidence, which may lie long before the event that revealed it.
pub(crate) struct Anomaly {
    /// The time of the evidence's last event, microseconds.
    pub(crate) at_us: u64,
    /// The index of that event.
    pub(crate) event: u64,
    pub(crate) verdict: Verdict,
}

impl<'a> Checks<'a> {
    /// The state whose verdicts are shown. A recording has only one future, so it keeps a violation while one rewinds.
    pub fn judged_run(&self) -> &'a dyn Run {
        let furthest = self.run.session().furthest_run();
        if self.run.is_recording() && furthest.violation_count() > 0 { furthest } else { self.run.session().run() }
    }

    /// The verdict for every property.
    pub fn verdicts(&self) -> Vec<VerdictRow> {
        self.shown_verdicts()
            .iter()
            .map(|verdict| self.run.row_context().verdict(verdict, &|id| self.run.event_log().index_of(id)))
            .collect()
    }

    /// A violation that was found only at the end of a program's test, placed at the earlier event of its evidence; `None` if
    /// there is none.
    pub(crate) fn backdated_violation(&self) -> Option<Anomaly> {
        let verdict = program_facts(self.run.session().furthest_run())?.backdated()?;
        let evidence = verdict.evidence.as_ref()?;
        let event = self.run.session().log().find(evidence.event?)?;
        Some(Anomaly { at_us: evidence.at_us, event, verdict })
    }

    /// That violation, once the cursor has passed its evidence.
    pub(crate) fn backdated(&self) -> Option<Verdict> {
        let anomaly = self.backdated_violation()?;
        if anomaly.event < self.run.session().cursor().position { Some(anomaly.verdict) } else { None }
    }

    /// The verdicts to show at the cursor. A violation that a test finds only at its end is backdated: it replaces its
    /// property's verdict from the event of its evidence onward.
    pub(crate) fn shown_verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = self.judged_run().verdicts();
        if let Some(backdated) = self.backdated()
            && let Some(verdict) = verdicts.iter_mut().find(|verdict| verdict.property == backdated.property)
        {
            *verdict = backdated;
        }
        verdicts
    }
}
