//! The ending of a lesson: the texts that are true of the run, with its numbers.

use super::lesson::lesson_text;
use super::prose::{Phrase, paragraphs};
use super::takeaway::Conclusion;
use netsplit_base::RunSide;
use netsplit_contract::inspect::{FieldValue, Status, Verdict};
use netsplit_contract::pair::part;
use netsplit_scenario::Lesson;
use netsplit_scenario::measure::{Reading, measures_in, split_run};
use netsplit_scenario::story::Explanation;
use netsplit_timeline::steps::Point;
use netsplit_words::{self as words, Names, render};
use serde::Serialize;

/// What a completed lesson says about its run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Ending"))]
#[non_exhaustive]
pub struct EndingRow {
    /// The number of events before the ending.
    pub event: u64,
    /// The time of the ending, microseconds.
    pub at_us: u64,
    /// True if the lesson's explanation and the answer to its prediction are true of this run.
    pub as_written: bool,
    /// The index of the written result that is true of this run instead.
    pub result: Option<usize>,
    /// True if no text is true of this run because of the reader's own actions, so that starting over leads to one.
    pub off_path: bool,
    /// The short explanation; empty if none is written for this run.
    summary: Vec<Vec<Phrase>>,
    /// The conclusion in one line; empty if none is written for this run.
    pub takeaway: String,
    /// The lesson's own outcome in a few words; may be empty.
    pub verdict: String,
    /// True if that is the lesson's bad outcome.
    pub harm: bool,
    /// One sentence on what was measured.
    pub measured: String,
    figure: Option<EndingFigure>,
    /// A sentence on the action that came at another time than in the lesson; empty if none did.
    pub moved: String,
    /// True if such a run does no harm, but fails a check that matters.
    pub warning: bool,
}

/// A lesson's decisive number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
struct EndingFigure {
    text: String,
    /// The words that follow it.
    label: String,
    /// Its parts, or the whole as one bar. There are none unless it is a quantity that the verdict quotes, or there is no verdict.
    bars: Vec<EndingBar>,
    /// The run of a pair in which it is measured.
    run: RunSide,
}

/// A part of a lesson's decisive number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
struct EndingBar {
    text: String,
    /// A count, or microseconds.
    length: u64,
    hue: Option<u8>,
}

/// What was measured in a run, whatever the reader did.
pub struct Outcome {
    verdict: String,
    harm: bool,
    pub measured: String,
    /// True if a written verdict does not quote the lesson's number. That number is then beside the point, or still grows.
    ignores_figure: bool,
}

impl EndingRow {
    pub fn new(
        reading: &Reading<'_>,
        lesson: &Lesson,
        end: Point,
        explanation: Option<Explanation>,
        has_strayed: bool,
    ) -> EndingRow {
        let story = &lesson.story.written;
        let result = if let Some(Explanation::Result(n)) = explanation { Some(n) } else { None };
        let summary = explanation.and_then(|_| match result {
            Some(n) => filled_text(reading, lesson, &format!("results.{}.summary", n + 1), &story.results[n].summary),
            None => filled_text(reading, lesson, "summary", &story.summary),
        });
        let takeaway = explanation.map(|_| match result.filter(|n| !story.results[*n].takeaway.is_empty()) {
            Some(n) => lesson_text(reading.lang, lesson, &format!("results.{}.takeaway", n + 1), &story.results[n].takeaway),
            None => Conclusion::of(reading.lang, lesson).takeaway,
        });
        let Outcome { verdict, harm, measured, ignores_figure } = outcome(reading, lesson);
        EndingRow {
            event: end.position,
            at_us: end.at_us,
            as_written: explanation == Some(Explanation::Lesson),
            result,
            off_path: has_strayed && explanation.is_none(),
            summary: paragraphs(&summary.unwrap_or_default()),
            takeaway: takeaway.unwrap_or_default().to_owned(),
            verdict,
            harm,
            measured,
            // The number's label is a fixed text too.
            figure: explanation.and_then(|_| figure(reading, lesson, !ignores_figure)),
            moved: String::new(),
            warning: false,
        }
    }

    /// The shortest explanation that is true of the run, or else what was measured. A blank line separates paragraphs.
    pub fn plain_explanation(&self, lang: words::Lang, lesson: &Lesson) -> String {
        let in_full = paragraphs(Conclusion::of(lang, lesson).explanation);
        let written = if self.summary.is_empty() && self.as_written { &in_full } else { &self.summary };
        let mut text = String::new();
        for paragraph in written {
            text.extend(paragraph.iter().map(|phrase| phrase.text.as_str()));
            text.push_str("\n\n");
        }
        if text.is_empty() { self.measured.clone() } else { text }
    }
}

/// A text of a lesson with the run's values; `None` if it is empty or the run lacks one of them.
pub fn filled_text(reading: &Reading<'_>, lesson: &Lesson, part: &str, own: &str) -> Option<String> {
    reading.fill(lesson_text(reading.lang, lesson, part, own)).filter(|_| !own.is_empty())
}

/// The first of the lesson's outcomes that holds, or else the result of the checks.
pub fn outcome(reading: &Reading<'_>, lesson: &Lesson) -> Outcome {
    let figure = &lesson.story.written.figure;
    let mut holding = (1..).zip(&lesson.story.written.outcomes).filter(|(_, outcome)| reading.holds(&outcome.condition));
    let written = holding.find_map(|(n, outcome)| {
        let text = |part: &str, own: &str| reading.fill(lesson_text(reading.lang, lesson, &format!("outcomes.{n}.{part}"), own));
        Some(Outcome {
            verdict: text("verdict", &outcome.verdict)?,
            harm: outcome.harm,
            measured: text("measured", &outcome.measured)?,
            ignores_figure: !outcome.verdict.is_empty() && measures_in(&outcome.verdict).all(|quoted| quoted != figure),
        })
    });
    written.unwrap_or_else(|| Outcome {
        verdict: String::new(),
        harm: false,
        measured: checks_sentence(reading, lesson),
        ignores_figure: false,
    })
}

/// The sentence of an unexpected violation, or of the property that the lesson is about.
fn checks_sentence(reading: &Reading<'_>, lesson: &Lesson) -> String {
    let rank = |verdict: &Verdict| match (verdict.status == Status::Violated, lesson.violates() == Some(verdict.property)) {
        (true, true) => Some(0),
        (true, false) => Some(if lesson.plays_on.iter().any(|known| known == verdict.property) { 3 } else { 1 }),
        (false, is_subject) => is_subject.then_some(2),
    };
    let runs = RunSide::BOTH.map(|which| part(reading.run(), which));
    let ranked = runs.iter().flat_map(|run| run.verdicts().into_iter().filter_map(move |it| Some((rank(&it)?, it, *run))));
    if let Some((_, verdict, run)) = ranked.min_by_key(|(rank, ..)| *rank) {
        return words::verdict_sentence(reading.lang, &verdict, &Names::of(run));
    }
    let counts = [runs[0].results_with("ok"), runs[0].operation_count()];
    let key = if counts[1] > 1 && reading.run().pair().is_none() { "measured.requests" } else { "measured.no-failure" };
    let [ok, all] = counts.map(|n| render::count(reading.lang, n as u64));
    words::format(reading.lang, key, &[("ok", &ok), ("all", &all)])
}

fn figure(reading: &Reading<'_>, lesson: &Lesson, has_bars: bool) -> Option<EndingFigure> {
    let story = &lesson.story.written;
    let bar = |measure: &str, hue: Option<u8>| {
        let value = reading.value(measure).filter(|_| has_bars)?;
        let length = match value {
            FieldValue::Int(n) => u64::try_from(n).ok()?,
            FieldValue::DurationUs(us) => us,
            _ => return None,
        };
        Some(EndingBar { text: reading.shown(&value), length, hue })
    };
    let parts = story.bars.iter().map(|part| bar(&part.of, part.hue)).collect::<Option<Vec<_>>>();
    Some(EndingFigure {
        text: reading.shown(&reading.value(&story.figure)?),
        label: filled_text(reading, lesson, "figure_label", &story.figure_label).unwrap_or_default(),
        bars: parts.filter(|parts| !parts.is_empty()).unwrap_or_else(|| Vec::from_iter(bar(&story.figure, None))),
        run: split_run(&story.figure).0,
    })
}
