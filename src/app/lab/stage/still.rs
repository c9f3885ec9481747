//! Frames a view as a still, with what the page shows around that view: the card and the failed checks.

use super::Stage;
use crate::algorithm::{Column, Followed};
use crate::given::StartingPoint;
use crate::inspect::availability::Availability;
use crate::lesson::walkthrough::Walkthrough;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::still::{StatusCard, stage_size, stage_size_beside};
use netsplit_shared_views::rows::{EndingRow, VerdictRow};
use netsplit_toolkit::pictures_of;
use netsplit_words as words;

/// The stage of a pair is at least as large as that of so many nodes, because each run gets only half of it.
const PAIR_ROWS: usize = 11;
/// A system with a layout of its own groups its nodes, and needs no more room than so many.
const GROUPED_ROWS: usize = 10;

/// The cards above a still's view, and the options with which the view is drawn.
pub(crate) struct StillFrame {
    pub(crate) cards: Vec<StatusCard>,
    pub(crate) options: ViewOptions,
}

impl<'a> Stage<'a> {
    /// The same stage, for a slide or for paper.
    pub(crate) fn for_still(self) -> Stage<'a> {
        Stage { playing: false, is_still: true, ..self }
    }

    /// `ending` is that of the lesson on this branch. The size in `options` is ignored.
    pub(crate) fn still_frame(
        &self,
        view: &str,
        options: &ViewOptions,
        ending: Option<&EndingRow>,
        column: Option<&Column>,
    ) -> StillFrame {
        let mut cards = self.status_cards(options.selected.as_deref());
        let mut options = self.still_options(options);
        if let Some(outcome) = ending.and_then(|ending| self.outcome_card(ending)) {
            cards.push(outcome);
        } else if let Some(failure) = self.failure_card() {
            // Beside a card, a failed check does not move the view. The space-time diagram has no chip for it.
            if view == "space-time" || (!cards.is_empty() && !self.run.is_pair()) {
                cards.push(failure);
            } else {
                options.verdicts_elsewhere = false;
            }
        }
        let alone = stage_size(self.still_rows(view), &cards);
        (options.width, options.height) = column.map_or(alone, |column| stage_size_beside(column.size(), alone, &cards));
        StillFrame { cards, options }
    }

    /// The decision that a lesson's sentence is about: that behind a new violation or its outcome, or else the latest one.
    pub(crate) fn followed_at_stop(&self) -> Followed {
        let now_us = self.run.session().cursor().moment.at_us;
        match self.latest_violation() {
            Some((at_us, property)) if at_us == now_us || self.run.story().is_at_ending() => {
                Followed::Violation(property.to_owned())
            }
            _ => Followed::Caption,
        }
    }

    /// The time and the property of the focused run's latest violation, unless it is beside the lesson's point.
    pub(crate) fn latest_violation(&self) -> Option<(u64, &'static str)> {
        let incidental = self.run.lesson().map(|lesson| lesson.incidental()).unwrap_or_default();
        let mut verdicts = self.run.checks().verdicts();
        verdicts.retain(|verdict| verdict.status == "violated" && !incidental.contains(&verdict.property));
        verdicts.into_iter().filter_map(|verdict| Some((verdict.evidence?.at_us, verdict.property))).max()
    }

    /// The number of nodes or lanes for which the stage needs room.
    fn still_rows(&self, view: &str) -> usize {
        let mut rows = self.run.session().run().cluster().nodes();
        let (width, height) = stage_size(rows, &[]);
        let has_own_layout =
            (pictures_of(self.run.session().run()).cluster)(&self.run.view_input(&ViewOptions::sized(width, height))).is_some();
        if has_own_layout && view != "space-time" {
            rows = rows.min(GROUPED_ROWS);
        }
        if self.run.is_pair() { rows.max(PAIR_ROWS) } else { rows }
    }

    /// The viewer's arrangement and selection, without the pointer, the focus and unfinished gestures.
    fn still_options(&self, options: &ViewOptions) -> ViewOptions {
        let is_on_route = Walkthrough::of(self.run).place().is_some_and(|place| !place.off_route);
        ViewOptions {
            hover: None,
            focus: None,
            deciding: None,
            draft: None,
            chosen: Vec::new(),
            hueless: false,
            naming: Naming::Full,
            verdicts_elsewhere: true,
            callout_elsewhere: options.callout_elsewhere || is_on_route,
            lang: self.run.row_context().lang,
            ..options.clone()
        }
    }

    /// The answer to a given question, or else what the clients of each run get. A picture without answers poses its own question.
    fn status_cards(&self, selected: Option<&str>) -> Vec<StatusCard> {
        let mut cards = Vec::new();
        if self.run.hides_answers() || !self.run.run_kind().has_status_card() {
            return cards;
        }
        if let Some(answer) = StartingPoint::of(self.run).answer(selected) {
            return vec![StatusCard { headline: answer.headline, reason: answer.reason, is_red: false }];
        }
        for service in self.run.sides().iter().filter_map(|run| Availability::of(self.run).service(*run)) {
            cards.push(StatusCard { headline: service.headline, reason: service.reason, is_red: service.harm });
        }
        cards
    }

    pub(crate) fn failed_verdicts(&self) -> Vec<VerdictRow> {
        let mut verdicts = Vec::new();
        for run in self.run.sides() {
            verdicts.extend(self.run.with_focus(*run, || self.run.checks().verdicts()));
        }
        verdicts.retain(|verdict| verdict.status == "violated");
        verdicts
    }

    /// At a lesson's ending, the page shows the outcome in place of the checks, unless it leaves a violation unexplained.
    fn outcome_card(&self, ending: &EndingRow) -> Option<StatusCard> {
        if ending.verdict.is_empty() || !self.run.story().is_at_ending() || self.run.hides_answers() {
            return None;
        }
        let is_written = ending.as_written || ending.result.is_some();
        let is_red = ending.harm || (ending.warning && !is_written);
        if !is_red && !is_written && ending.moved.is_empty() && !self.failed_verdicts().is_empty() {
            return None;
        }
        Some(StatusCard { headline: ending.verdict.clone(), reason: String::new(), is_red })
    }

    /// As on the page, violations that are all beside the lesson's point get no card.
    fn failure_card(&self) -> Option<StatusCard> {
        let properties: Vec<&str> = self.failed_verdicts().iter().map(|verdict| verdict.property).collect();
        let incidental = self.run.lesson().map(|lesson| lesson.incidental()).unwrap_or_default();
        if properties.iter().all(|property| incidental.contains(property)) || self.run.hides_answers() {
            return None;
        }
        let headline = words::violated_properties(self.run.row_context().lang, &properties);
        Some(StatusCard { headline, reason: String::new(), is_red: true })
    }
}
