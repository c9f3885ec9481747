//! The row of a challenge: its rules and hints, and how the run stands.

use super::ending::filled_text;
use super::lesson::lesson_text;
use netsplit_scenario::challenge::{Attempt, AttemptStatus, PartMark};
use netsplit_scenario::measure::Reading;
use netsplit_scenario::schema::GoalPart;
use netsplit_scenario::{Challenge, Lesson};
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// A challenge, and its result at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Challenge"))]
#[non_exhaustive]
pub struct ChallengeRow {
    /// `solved`; `open` while there is time; `missed` after the time limit; `forbidden` if the run breaks the challenge's rules.
    #[cfg_attr(feature = "ts", ts(type = "'open' | 'solved' | 'missed' | 'forbidden'"))]
    pub status: &'static str,
    /// The result as a sentence.
    pub sentence: String,
    /// The time at which the challenge was solved, microseconds.
    pub solved_us: Option<u64>,
    /// The time limit, microseconds.
    pub end_us: u64,
    /// The names of the allowed actions.
    pub may: Vec<String>,
    /// The actions to offer at the cursor.
    pub offers: ChallengeOffers,
    /// The number of actions that count.
    pub actions: u32,
    /// The limit on actions.
    pub actions_max: Option<u32>,
    /// The number of switches that were moved.
    pub changes: u32,
    /// The limit on moved switches.
    pub changes_max: Option<u32>,
    /// The hints, from the slightest to the strongest.
    pub hints: Vec<String>,
    /// How the attempt on this branch ended, once it was played to the goal or the time limit. It stays while the cursor is earlier.
    pub result: Option<ChallengeResult>,
    /// The parts of the goal at the moment of `result`, or else at the cursor. Empty if the run breaks the rules.
    pub parts: Vec<ChallengePart>,
}

/// The end of an attempt at a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ChallengeResult {
    #[cfg_attr(feature = "ts", ts(type = "'solved' | 'missed' | 'forbidden'"))]
    pub status: &'static str,
    pub sentence: String,
}

/// A part of a challenge's goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ChallengePart {
    text: String,
    /// Unknown until the attempt has ended.
    met: Option<bool>,
    /// Its number; empty if the run has none.
    figure: String,
    /// The words that follow that number.
    figure_label: String,
    /// Why it was met or missed; may be empty.
    reason: String,
}

impl ChallengePart {
    /// The part with this index. It has a mark once the attempt has ended.
    pub fn new(reading: &Reading<'_>, lesson: &Lesson, index: usize, part: &GoalPart, mark: Option<PartMark>) -> Self {
        let key = format!("parts.{}", index + 1);
        let reason = mark.and_then(|mark| mark.reason).map(|n| (format!("{key}.reasons.{}", n + 1), &part.reasons[n]));
        let (owner, measure, label) = match &reason {
            Some((key, reason)) if !reason.figure.is_empty() => (key, &reason.figure, &reason.figure_label),
            _ => (&key, &part.figure, &part.figure_label),
        };
        let figure = reading.value(measure).map(|value| reading.shown(&value));
        let figure_label = figure.as_ref().and_then(|_| filled_text(reading, lesson, &format!("{owner}.figure_label"), label));
        ChallengePart {
            text: lesson_text(reading.lang, lesson, &key, &part.text).to_owned(),
            met: mark.map(|mark| mark.met),
            figure: figure.unwrap_or_default(),
            figure_label: figure_label.unwrap_or_default(),
            reason: reason.and_then(|(key, reason)| filled_text(reading, lesson, &key, &reason.text)).unwrap_or_default(),
        }
    }
}

/// The actions that a challenge still allows, by their names in scenario files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ChallengeOffers {
    /// Includes those in `once`. Empty at the limit on actions.
    pub names: Vec<String>,
    /// The actions that are allowed one more time.
    pub once: Vec<String>,
    /// Whether `cut` includes a heal directly before it.
    pub cut_heals: bool,
}

impl ChallengeRow {
    pub fn new(lang: Lang, lesson: &Lesson, challenge: &Challenge, attempt: Attempt) -> ChallengeRow {
        let Attempt { actions, changes, status, unused, cut_heals } = attempt;
        let say = |key: &str, args: &[(&str, &str)]| words::format(lang, &format!("challenge.{key}"), args);
        let over = |key, n: u32, most: Option<u32>| say(key, &[("n", &n.to_string()), ("most", &most.unwrap_or(0).to_string())]);
        let at = |key, at_us| say(key, &[("time", &words::duration(lang, at_us))]);
        let name = |action: &str| action_name(lang, &lesson.system, action);
        let (word, sentence) = match &status {
            AttemptStatus::Open => ("open", at("open", lesson.end_us)),
            AttemptStatus::Solved { at_us } => ("solved", say("solved", &[("time", &words::time(lang, *at_us))])),
            AttemptStatus::Missed => ("missed", at("missed", lesson.end_us)),
            AttemptStatus::OtherPlan => ("forbidden", say("other-plan", &[])),
            AttemptStatus::OtherVersion => ("forbidden", say("other-version", &[])),
            AttemptStatus::Forbidden(action) => ("forbidden", say("forbidden", &[("action", &name(action))])),
            AttemptStatus::Repeated(action) => ("forbidden", say("repeated", &[("action", &name(action))])),
            AttemptStatus::TooEarly => ("forbidden", at("too-early", lesson.start_us)),
            AttemptStatus::TooManyActions => ("forbidden", over("too-many-actions", actions, challenge.actions_max)),
            AttemptStatus::TooManyChanges => ("forbidden", over("too-many-changes", changes, challenge.changes_max)),
        };
        let once = challenge.once.iter().map(|action| say("once", &[("action", &name(action))]));
        let is_spent = challenge.actions_max.is_some_and(|most| actions >= most);
        let names = if is_spent { Vec::new() } else { [&challenge.may[..], &unused].concat() };
        let hint = |(n, own): (u32, &String)| lesson_text(lang, lesson, &format!("hints.{n}"), own).to_owned();
        ChallengeRow {
            status: word,
            sentence,
            solved_us: if let AttemptStatus::Solved { at_us } = status { Some(at_us) } else { None },
            end_us: lesson.end_us,
            may: challenge.may.iter().map(|action| name(action)).chain(once).collect(),
            offers: ChallengeOffers { names, once: unused, cut_heals },
            actions,
            actions_max: challenge.actions_max,
            changes,
            changes_max: challenge.changes_max,
            hints: (1..).zip(&challenge.hints).map(hint).collect(),
            result: None,
            parts: Vec::new(),
        }
    }
}

/// The display name of a kind of action. A system's own verb has its title, without a node or number.
fn action_name(lang: Lang, system: &str, action: &str) -> String {
    let keys = [format!("challenge.may.{action}"), format!("{system}.action.{action}.title")];
    let key = keys.iter().find(|key| words::text(lang, key).is_some());
    key.map_or_else(|| action.to_owned(), |key| words::format(lang, key, &[("node", "…"), ("0", "…"), ("1", "…")]))
}
