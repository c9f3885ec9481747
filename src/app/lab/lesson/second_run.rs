//! The moment from which a built-in lesson's second run differs from its first.

use super::story::Story;
use netsplit_scenario::library;
use netsplit_timeline::Session;
use netsplit_toolkit as toolkit;

/// The real time for which a second run plays before the action that leads to its difference, milliseconds.
const LEAD_MS: u64 = 1_500;

/// The number of events by which the second run is played ahead during the comparison.
const STRIDE: u64 = 256;

impl Story<'_> {
    /// In a lesson's second run, the time from which it is worth watching, microseconds: shortly before the last action that
    /// precedes its first difference from the first run. `None` in other runs.
    pub fn fix_start_us(&self) -> Option<u64> {
        let first = self.first_run()?;
        let lesson = self.run.lesson()?;
        let plan = self.run.session().plan();
        let second = Session::open(plan.clone(), Default::default(), toolkit::open).ok()?;
        let actions_us = plan.interventions.iter().map(|done| done.at.at_us).chain(plan.faults.iter().map(|fault| fault.at_us));
        let cause_us = match first_difference_us(&first, second) {
            Some(differs_us) => actions_us.filter(|at_us| *at_us <= differs_us).max().unwrap_or(differs_us),
            None => {
                // The runs agree up to the first one's ending, so the next action is the first new thing to see.
                let ending_us = first.point().at_us;
                actions_us.filter(|at_us| *at_us >= ending_us).min().unwrap_or(ending_us)
            }
        };
        let lead_us = LEAD_MS.saturating_mul(lesson.pace_us_per_ms);
        Some(cause_us.saturating_sub(lead_us).max(lesson.start_us))
    }

    /// The scripted first run of this second one, played to its ending.
    fn first_run(&self) -> Option<Session> {
        let second = self.run.run_kind().scenario()?;
        if !second.lesson.is_fix || second.lesson.search.is_some() {
            return None;
        }
        let first = library::compiled(&second.lesson.id)?.ok()?;
        if first.lesson.fix.as_ref()?.scenario.plan != second.plan {
            return None;
        }
        first.performed(&first.plan, usize::MAX).ok().filter(|session| session.lesson().completed_at().is_some())
    }
}

/// The time of the first event in which two runs differ; `None` if they agree up to the first run's ending.
fn first_difference_us(first: &Session, mut second: Session) -> Option<u64> {
    let notes = |session: &Session, n| Vec::from_iter(session.log().notes(n).iter().map(|note| (note.kind.key, note.args)));
    for n in 0..first.log().event_count() {
        if n >= second.log().event_count() {
            second.seek(n + STRIDE);
        }
        let events = [first.log().event(n), second.log().event(n)];
        if events[0] != events[1] || notes(first, n) != notes(&second, n) {
            return events.iter().flatten().map(|event| event.at_us).min();
        }
    }
    None
}
