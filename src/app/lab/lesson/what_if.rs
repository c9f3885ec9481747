//! How a run with a moved action ends. A sweep's samples, a move and the lesson's ending all take their words from here.

use crate::inspect::settings::RunSettings;
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::inspect::{FieldValue, Status};
use netsplit_contract::pair::part;
use netsplit_scenario::Lesson;
use netsplit_scenario::measure::{Reading, measures_in};
use netsplit_shared_views::rows::{EndingRow, filled_text, lesson_text};
use netsplit_sim::plan::Intervention;
use netsplit_words::{self as words, Lang, render};
use serde::Serialize;

/// Judges a run in which the reader has moved an action in time, in the words of the lesson's `what_if` if it has one.
#[derive(Clone, Copy)]
pub(crate) struct WhatIf<'a> {
    run: &'a OpenRun,
}

/// How the run ends for one time of an action.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Sample"))]
#[non_exhaustive]
pub struct SampleRow {
    /// The action's time.
    pub at_us: u64,
    /// The outcome in the lesson's words, or else the violated checks.
    pub name: String,
    /// True if the name is one of the lesson's outcomes.
    pub written: bool,
    /// True for a bad outcome of the lesson or, without its words, a violation.
    pub harm: bool,
    /// True if there is no harm, but a check fails that the outcome names or the lesson does not expect.
    pub warning: bool,
    /// The first quantity in the name: a count, or microseconds.
    pub amount: Option<u64>,
    /// The ids of the violated properties.
    pub violated: Vec<&'static str>,
    /// The lesson's words for the time at which this outcome begins; may be empty.
    #[serde(skip)]
    pub(crate) border: String,
}

/// How a retimed run differs from its lesson's script.
pub(crate) struct Retiming {
    /// Names the first action that came at another time.
    sentence: String,
    /// Whether the lesson invites moving that action.
    is_invited: bool,
    /// Whether the lesson's words for the borders are about this run.
    has_border_words: bool,
}

impl<'a> WhatIf<'a> {
    pub(crate) fn of(run: &'a OpenRun) -> WhatIf<'a> {
        WhatIf { run }
    }

    /// The outcome at the cursor, for the time of the action with the number `n`.
    pub(crate) fn sample(&self, n: u32, lang: Lang) -> SampleRow {
        let script = self.run.session().branch_tree().script_on(self.run.session().cursor().branch);
        let dragged = script.iter().find(|done| done.n == n);
        let is_invited = self.first_moved(script, dragged).is_some_and(|first| self.is_invited(first));
        let lesson = self.run.lesson();
        let outcome = judge(&Reading::here(self.run.session(), lang), lesson, is_invited);
        SampleRow { at_us: dragged.map_or(0, |done| done.at.at_us), ..outcome }
    }

    /// The first of the steps' actions that is dragged, or has another time in this script. `None` if the script has other actions.
    fn first_moved(&self, script: &[Intervention], dragged: Option<&Intervention>) -> Option<&'a Intervention> {
        let scripted = self.run.session().lesson().scripted_run().filter(|scripted| scripted.has_actions_of(script))?;
        scripted.actions.iter().find(|own| !is_on_time(own, script) || dragged.is_some_and(|done| done.action == own.action))
    }

    /// `None` unless the current branch is retimed.
    pub(crate) fn retiming(&self) -> Option<Retiming> {
        if !self.run.session().lesson().is_retimed() {
            return None;
        }
        let scenario = self.run.run_kind().scenario()?;
        let scripted = &self.run.session().lesson().scripted_run()?.actions;
        let script = self.run.interventions().get(..scripted.len())?;
        let first = self.first_moved(script, None)?;
        let moved = script.iter().find(|done| done.action == first.action && !is_on_time(done, scripted))?;
        let lang = self.run.lang();
        let at = render::exact_time(lang, to_milliseconds(moved.at.at_us));
        let was = render::exact_time(lang, to_milliseconds(first.at.at_us));
        let action = self.run.labels().action_title(&first.action);
        let is_only_move = scripted.iter().all(|own| own.at.at_us == first.at.at_us || is_on_time(own, script));
        Some(Retiming {
            sentence: words::format(lang, "move.ending", &[("action", &action), ("at", &at), ("was", &was)]),
            is_invited: self.is_invited(first),
            has_border_words: is_only_move && !scenario.lesson.is_fix && RunSettings::of(self.run).changes().is_empty(),
        })
    }

    /// The words with which the lesson's ending invites the reader to move the press that begins with this action.
    pub(crate) fn invitation(&self, first: &Intervention) -> Option<String> {
        if !self.is_invited(first) {
            return None;
        }
        let lesson = self.run.lesson()?;
        let what_if = lesson.story.written.what_if.as_ref()?;
        Some(lesson_text(self.run.lang(), lesson, "what_if.lead", &what_if.lead).to_owned())
    }

    /// Whether the lesson's ending invites the reader to move the press that begins with this action.
    pub(crate) fn is_invited(&self, first: &Intervention) -> bool {
        let Some(lesson) = self.run.lesson() else { return false };
        lesson.invited_action(self.run.session().whole()).is_some_and(|invited| first.action == invited)
    }
}

impl Retiming {
    /// Gives an ending the outcome that a sweep finds for its run.
    pub(crate) fn retell(self, ending: &mut EndingRow, reading: &Reading<'_>, lesson: &Lesson) {
        let outcome = judge(reading, Some(lesson), self.is_invited);
        ending.moved = match &lesson.story.written.what_if {
            Some(what_if) if self.has_border_words && !outcome.border.is_empty() => {
                let lead = lesson_text(reading.lang, lesson, "what_if.lead", &what_if.lead).trim_end_matches(['…', '.']);
                words::format(
                    reading.lang,
                    "move.border",
                    &[("lead", lead), ("border", &outcome.border), ("verdict", &outcome.name)],
                )
            }
            _ => self.sentence,
        };
        ending.warning = outcome.warning;
        if outcome.written {
            ending.verdict = outcome.name;
            ending.harm = outcome.harm;
        } else if !ending.as_written {
            ending.verdict.clear();
        }
    }
}

/// Whether a script has this action at this time.
pub(crate) fn is_on_time(own: &Intervention, script: &[Intervention]) -> bool {
    script.iter().any(|done| done.action == own.action && done.at.at_us == own.at.at_us)
}

/// Drops the microseconds of a time that is long enough to do without them.
fn to_milliseconds(at_us: u64) -> u64 {
    if at_us < 100_000 { at_us } else { at_us - at_us % 1_000 }
}

/// Names a run's outcome: in the words of the lesson's invitation to this move, else of its story, else by the failed checks.
fn judge(reading: &Reading<'_>, lesson: Option<&Lesson>, is_invited: bool) -> SampleRow {
    let violated = violated_properties(reading);
    let Some(lesson) = lesson else { return by_checks(reading.lang, violated, "sweep.no-violation") };
    let invited = if is_invited { invited_outcome(reading, lesson) } else { None };
    let Some((outcome, condition)) = invited.or_else(|| story_outcome(reading, lesson)) else {
        let key = if lesson.story.written.outcomes.is_empty() { "sweep.no-violation" } else { "sweep.other" };
        return by_checks(reading.lang, violated, key);
    };
    let warning = !outcome.harm && violated.iter().any(|property| condition.contains(property) || !expects(lesson, property));
    SampleRow { written: true, warning, violated, ..outcome }
}

/// Whether the lesson's own run violates this property.
fn expects(lesson: &Lesson, property: &str) -> bool {
    lesson.violates() == Some(property) || lesson.plays_on.iter().any(|known| known == property)
}

/// The first outcome of the invitation that holds, and its condition.
fn invited_outcome<'a>(reading: &Reading<'_>, lesson: &'a Lesson) -> Option<(SampleRow, &'a str)> {
    let (index, own) = lesson.what_if_outcome(reading)?;
    let key = format!("what_if.outcomes.{}", index + 1);
    let name = lesson_text(reading.lang, lesson, &format!("{key}.verdict"), &own.verdict).to_owned();
    let border = lesson_text(reading.lang, lesson, &format!("{key}.border"), &own.border).to_owned();
    Some((SampleRow { name, border, harm: own.harm, ..SampleRow::default() }, own.condition.as_str()))
}

/// The first outcome of the story that holds, and its condition.
fn story_outcome<'a>(reading: &Reading<'_>, lesson: &'a Lesson) -> Option<(SampleRow, &'a str)> {
    let (index, own) = lesson.story.written.outcomes.iter().enumerate().find(|(_, own)| reading.holds(&own.condition))?;
    let measure = measures_in(&own.verdict).next();
    // A last resort such as `3 requests served` is true of any run, and does not say whether it went well.
    if own.condition.is_empty() && !own.harm && measure.is_some_and(|measure| measure != lesson.story.written.figure) {
        return None;
    }
    let name = filled_text(reading, lesson, &format!("outcomes.{}.verdict", index + 1), &own.verdict)?;
    let amount = match measure.and_then(|measure| reading.value(measure)) {
        Some(FieldValue::Int(n)) => u64::try_from(n).ok(),
        Some(FieldValue::DurationUs(us)) => Some(us),
        _ => None,
    };
    Some((SampleRow { name, amount, harm: own.harm, ..SampleRow::default() }, own.condition.as_str()))
}

/// An outcome for which a lesson has no words. `passing_key` names it if no check fails.
fn by_checks(lang: Lang, violated: Vec<&'static str>, passing_key: &'static str) -> SampleRow {
    let names: Vec<&str> = violated.iter().map(|property| words::property_name(lang, property)).collect();
    let key = if names.is_empty() { passing_key } else { "chip.violated" };
    let name = words::format(lang, key, &[("property", &names.join(", "))]);
    SampleRow { name, harm: !violated.is_empty(), violated, ..SampleRow::default() }
}

fn violated_properties(reading: &Reading<'_>) -> Vec<&'static str> {
    let mut violated = Vec::new();
    for which in RunSide::BOTH {
        for verdict in part(reading.run(), which).verdicts() {
            if verdict.status == Status::Violated && !violated.contains(&verdict.property) {
                violated.push(verdict.property);
            }
        }
    }
    violated
}
