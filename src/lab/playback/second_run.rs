//! What a built-in lesson's second run takes from its first: the result to compare with, and the moment from which they differ.

use super::Playback;
use super::sweep::checks_name;
use crate::base::RunSide;
use crate::scenario::library;
use crate::scenario::measure::Reading;
use crate::scenario::story::Explanation;
use crate::systems;
use crate::timeline::Session;
use crate::view::rows::EndingRow;
use crate::words::{self, Lang};

/// The real time for which a second run plays before the action that leads to its difference, milliseconds.
const LEAD_MS: u64 = 1_500;
/// The number of events by which the second run is played ahead during the comparison.
const STRIDE: u64 = 256;

/// A lesson's scripted first run, played to its ending.
pub(super) struct FirstRun {
    session: Session,
    results: Vec<(Lang, FirstResult)>,
    /// The run of a pair that the result is about.
    run: RunSide,
}

/// The result of a first run, in one language.
pub(super) struct FirstResult {
    pub(super) title: String,
    /// The decisive number; empty if the lesson has none.
    pub(super) value: String,
    /// The words that follow the number, or else the verdict.
    pub(super) label: String,
}

impl FirstResult {
    /// The number with its words, or the verdict.
    pub(super) fn text(&self) -> String {
        format!("{} {}", self.value, self.label).trim().to_owned()
    }
}

impl Playback {
    /// In a lesson's second run, the time from which it is worth watching, microseconds: shortly before the last action that
    /// precedes its first difference from the first run. `None` in other runs.
    pub fn fix_start_us(&self) -> Option<u64> {
        let (first, lesson) = (&self.first_run()?.session, &self.scenario.as_deref()?.lesson);
        let plan = self.session.plan();
        let differs_us = first_difference_us(first, Session::open(plan.clone(), Default::default(), systems::open).ok()?);
        let actions_us = plan.interventions.iter().map(|done| done.at.at_us).chain(plan.faults.iter().map(|fault| fault.at_us));
        let cause_us = match differs_us {
            Some(differs_us) => actions_us.filter(|at_us| *at_us <= differs_us).max().unwrap_or(differs_us),
            None => actions_us.filter(|at_us| *at_us >= first.point().at_us).min().unwrap_or(first.point().at_us),
        };
        Some(cause_us.saturating_sub(LEAD_MS.saturating_mul(lesson.pace_us_per_ms)).max(lesson.start_us))
    }

    /// The first run's result, for a second run in its lesson's view. Before any action it would give the prediction away.
    pub(super) fn first_result(&self, view: &str, lang: Lang) -> Option<&FirstResult> {
        let lesson = &self.scenario.as_deref()?.lesson;
        let has_begun = !self.interventions.is_empty() || self.session.completed_at().is_some();
        let first = (lesson.view == view && has_begun).then(|| self.first_run())??;
        let (_, result) = first.results.iter().find(|(own, _)| *own == lang)?;
        Some(result).filter(|it| (!self.is_pair() || self.focus() == first.run) && it.value.len() + it.label.len() > 0)
    }

    fn first_run(&self) -> Option<&FirstRun> {
        let second = self.scenario.as_deref().filter(|scenario| scenario.lesson.is_fix && scenario.lesson.search.is_none())?;
        let played = || {
            let first = library::compiled(&second.lesson.id)?.ok()?;
            first.lesson.fix.as_ref().filter(|fix| fix.scenario.plan == second.plan)?;
            let mut session = first.performed(&first.plan, usize::MAX).ok()?;
            let (end, mut results, mut run) = (session.completed_at()?, Vec::new(), RunSide::First);
            for lang in Lang::ALL {
                let ending =
                    EndingRow::new(&Reading::at(&mut session, end, lang)?, &first.lesson, end, Some(Explanation::Lesson), false);
                let (value, label, side) = ending.in_brief();
                // If the second run breaks a rule, the two numbers are not comparable, so the verdict stands in.
                let breaks_rule = first.plan.mutants.is_empty() && !second.plan.mutants.is_empty() && !ending.verdict.is_empty();
                let (value, label) = if breaks_rule { ("", ending.verdict.as_str()) } else { (value, label) };
                let title = words::word(lang, "first-run").to_owned();
                let violated = first.lesson.violates().filter(|_| value.is_empty() && label.is_empty());
                let label = violated.map_or_else(|| label.to_owned(), |property| checks_name(lang, &[property]));
                results.push((lang, FirstResult { title, value: value.to_owned(), label }));
                run = side;
            }
            Some(FirstRun { session, results, run })
        };
        self.first_run.get_or_init(played).as_ref()
    }
}

/// The time of the first event in which two runs differ; `None` if they agree up to the first run's ending.
fn first_difference_us(first: &Session, mut second: Session) -> Option<u64> {
    let notes = |session: &Session, n| Vec::from_iter(session.notes(n).iter().map(|note| (note.kind.key, note.args)));
    for n in 0..first.event_count() {
        if n >= second.event_count() {
            second.seek(n + STRIDE);
        }
        let events = [first.event(n), second.event(n)];
        if events[0] != events[1] || notes(first, n) != notes(&second, n) {
            return events.iter().flatten().map(|event| event.at_us).min();
        }
    }
    None
}
