//! The ending of a lesson: its outcome, and the explanation that is true of the run.

use super::what_if::WhatIf;
use crate::inspect::availability::Availability;
use crate::inspect::settings::RunSettings;
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_scenario::Compiled;
use netsplit_scenario::measure::Reading;
use netsplit_scenario::story::Explanation;
use netsplit_shared_views::rows::EndingRow;
use netsplit_timeline::BranchId;
use netsplit_timeline::steps::Point;
use netsplit_words::Lang;

/// Finds the ending of a lesson on the current branch. That may take a replay, so it borrows the run mutably.
pub(crate) struct Ending<'a> {
    run: &'a mut OpenRun,
}

/// The latest ending, with what it depends on. Finding it may take a replay, and the page asks in every frame.
pub(crate) struct LastEnding {
    branch: BranchId,
    end: Point,
    lang: Lang,
    row: EndingRow,
}

impl<'a> Ending<'a> {
    pub(crate) fn of(run: &'a mut OpenRun) -> Ending<'a> {
        Ending { run }
    }

    /// The ending of the current branch; `None` until the lesson is completed there.
    pub(crate) fn row(&mut self) -> Option<EndingRow> {
        let end = self.run.session().lesson().completed_at()?;
        let branch = self.run.session().cursor().branch;
        let lang = self.run.lang();
        if let Some(last) = &self.run.run_kind_mut().story_mut()?.last_ending
            && (last.branch, last.end, last.lang) == (branch, end, lang)
        {
            return Some(last.row.clone());
        }
        let row = self.find(end, lang)?;
        self.run.run_kind_mut().story_mut()?.last_ending = Some(LastEnding { branch, end, lang, row: row.clone() });
        Some(row)
    }

    /// Measures the run at the lesson's `end`, and chooses the texts that are true of it.
    fn find(&mut self, end: Point, lang: Lang) -> Option<EndingRow> {
        let scenario = self.run.run_kind().scenario()?;
        let fallback = if self.keeps_explanation(scenario) { Some(Explanation::Lesson) } else { None };
        let (kind, session) = self.run.kind_and_session();
        let scenario = kind.scenario()?;
        let explanation = scenario.explanation(session).or(fallback);

        // The reader has strayed if the lesson covers these settings, but the actions differ from its steps in more than
        // timing, or begin before its start.
        let has_other_actions = !session.lesson().is_scripted() && !session.lesson().is_retimed();
        let has_strayed = scenario.has_text_for(&session.plan()) && (has_other_actions || !scenario.keeps_opening(session));
        let retiming = WhatIf::of(self.run).retiming();
        let (kind, session) = self.run.kind_and_session();
        let scenario = kind.scenario()?;

        let reading = Reading::at(session, end, lang)?;
        let mut ending = EndingRow::new(&reading, &scenario.lesson, end, explanation, has_strayed);
        if let Some(retiming) = retiming {
            retiming.retell(&mut ending, &reading, &scenario.lesson);
        }
        if kind.is_made_lesson() {
            let start_us = scenario.lesson.start_us;
            let outages = |which: &RunSide| Availability::of(self.run).outage_sentences(*which, start_us, end.at_us);
            let mut sentences = Vec::from_iter(self.run.sides().iter().flat_map(outages));
            sentences.push(ending.measured);
            ending.measured = sentences.join(" ");
        }
        Some(ending)
    }

    /// Whether the lesson's explanation still applies although the reader may have changed settings. A scenario without a
    /// condition or switches has no way to tell, so the explanation is trusted if all steps were met and only the settings that
    /// the page features were changed.
    fn keeps_explanation(&self, scenario: &Compiled) -> bool {
        if scenario.lesson.has_condition() || !scenario.lesson.switches.is_empty() || !scenario.keeps_opening(self.run.session())
        {
            return false;
        }
        let are_steps_met = self.run.session().lesson().findings().ends().all(|(_, end)| end.met);
        let has_own_network = self.run.plans()[0].network.default == scenario.plan.network.default;
        are_steps_met && has_own_network && RunSettings::of(self.run).changes().iter().all(|change| change.featured)
    }
}
