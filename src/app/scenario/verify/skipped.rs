//! The actions of a lesson's steps that are impossible in their turn. Such a step may still be completed.

use super::{Compiled, Reader};
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::NoTrace;
use netsplit_words::{self as words, Lang, Names};

/// A step that lacks one of its actions.
pub struct SkippedStep {
    pub index: usize,
    pub reason: String,
}

pub(super) struct Review {
    lang: Lang,
    /// The first step that has not ended.
    open: usize,
    skipped: Vec<SkippedStep>,
}

/// The plan with the actions of the steps, and the steps that lack one. Plays at most this many events.
pub fn skipped_steps(scenario: &Compiled, events: u64, lang: Lang) -> Option<(Plan, Vec<SkippedStep>)> {
    if !scenario.plan.interventions.is_empty() {
        return Some((scenario.plan.clone(), Vec::new()));
    }
    let mut reader = Reader::new(scenario, &scenario.plan, &[]).ok()?;
    reader.review = Some(Review { lang, open: 0, skipped: Vec::new() });
    reader.read_until(&|reader| reader.run.executed() > events || reader.findings.open(&reader.steps).is_none());
    Some((Plan { interventions: reader.interventions, ..scenario.plan.clone() }, reader.review?.skipped))
}

impl Reader<'_> {
    /// Tries the next action of the open step, and of each step that has just ended.
    pub(super) fn review_steps(&mut self) {
        if self.review.is_none() || !self.findings.has_begun() {
            return;
        }
        let Some(mut review) = self.review.take() else { return };
        let open = self.findings.open(&self.steps).unwrap_or(self.steps.list.len());
        for index in review.open..=open {
            if review.skipped.iter().all(|known| known.index != index)
                && let Some(reason) = self.obstacle(index, review.lang)
            {
                review.skipped.push(SkippedStep { index, reason });
            }
        }
        self.review = Some(Review { open, ..review });
    }

    /// Why the next action of a step is impossible now, if it is.
    fn obstacle(&self, step: usize, lang: Lang) -> Option<String> {
        let action = match self.scenario.lesson.nth_action(step, self.findings.acted_in_turn(step), &*self.run)? {
            Ok(action) => action,
            Err(wrong) => return Some(words::render::capital(wrong.message) + "."),
        };
        let refusal = self.run.boxed_clone().act(self.interventions.len() as u32, &action, &mut NoTrace).err()?;
        Some(words::refusal(lang, &refusal, &Names::of(&*self.run)).0)
    }
}
