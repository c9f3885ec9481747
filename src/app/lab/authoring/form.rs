//! The author's texts, on their way into a scenario and back out of it.

use netsplit_scenario::measure::{as_template, as_typed, measures_in};
use netsplit_scenario::schema::{Prediction, Scenario};
use netsplit_timeline::steps::Point;
use netsplit_words::{self as words, Lang};
use serde::{Deserialize, Serialize};

/// Separates the author's explanation from the lab's account, which is the last paragraph of `happened`.
const PARAGRAPH_BREAK: &str = "\n\n";

/// What the author of a lesson supplies. Everything may be empty.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct LessonForm {
    /// The heading.
    pub title: String,
    /// The question that the lesson answers.
    pub question: String,
    /// The prediction that the reader makes first.
    pub prediction: Option<Prediction>,
    /// The instruction of the first step, and of each other one with actions.
    pub steps: Vec<String>,
    /// The name of the step that begins at each stop. It goes before `steps`.
    pub names: Vec<String>,
    /// The conclusion.
    pub takeaway: String,
    /// The view of the ending, and of each step without one.
    pub view: String,
    /// The view of each step.
    pub views: Vec<String>,
    /// The caption of each stop.
    pub captions: Vec<String>,
    /// The ending's explanation. The lab's own account follows it.
    pub explanation: String,
}

/// A lesson that replays a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MadeLesson {
    /// The verified scenario file (TOML).
    pub file: String,
    /// Its title.
    pub title: String,
    /// Its question.
    pub question: String,
    /// Its first step, and all others with actions.
    pub steps: Vec<MadeStep>,
    /// Its outages, and the service and the verdicts that it expects at its end, in sentences.
    pub expected: String,
    /// The actions that the run refused, or that come after the cursor.
    pub left_out: Vec<String>,
    /// The moments at which it waits for the reader: before actions, at key moments, inside outages, and at its end.
    pub stops: Vec<MadeStop>,
    /// The author's explanation.
    pub explanation: String,
    /// The author's conclusion.
    pub takeaway: String,
    /// Whether the open run has other actions or settings than this lesson, which only a revision can have.
    pub differs: bool,
}

/// A step of a lesson that replays a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MadeStep {
    /// Its instruction.
    pub text: String,
    /// The time of its actions.
    pub at_us: u64,
}

/// A moment at which a made lesson waits for the reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MadeStop {
    /// The sentence below the picture.
    pub caption: String,
    /// The name of the step that begins here. It is empty at the end.
    pub name: String,
    /// Virtual time.
    pub at_us: u64,
    /// The number of events before it.
    pub event: u64,
    /// The index in `steps` of the step that begins here, if one does.
    pub step: Option<usize>,
}

impl LessonForm {
    /// Replaces the scenario's texts. It keeps those that a lesson needs, if the form leaves them empty.
    pub(super) fn write_texts(&self, scenario: &mut Scenario) {
        scenario.title = typed_or(&self.title, &scenario.title);
        scenario.question = typed_or(&self.question, &scenario.question);
        scenario.prediction.clone_from(&self.prediction);
        scenario.takeaway = self.takeaway.trim().to_owned();
        let (written, account) = split_ending(&scenario.happened);
        let explanation = if self.explanation.trim() == written { written.to_owned() } else { as_paragraphs(&self.explanation) };
        scenario.happened = [explanation.as_str(), account].map(str::trim).join(PARAGRAPH_BREAK).trim().to_owned();
        for (index, typed) in listed_steps(scenario).into_iter().zip(&self.steps) {
            scenario.steps[index].text = typed_or(typed, &scenario.steps[index].text);
        }
        for (step, typed) in scenario.steps.iter_mut().zip(&self.names) {
            step.text = typed_or(typed, &step.text);
        }
        let captions = &mut scenario.story.get_or_insert_default().captions;
        captions.resize(scenario.steps.len() + 1, String::new());
        for (caption, typed) in captions.iter_mut().zip(&self.captions) {
            if *typed != as_typed(caption) {
                *caption = typed_or(&with_measures_of(caption, typed), caption);
            }
        }
    }

    /// The lesson opens in its first step's view. A caption names its view only if that is another one.
    pub(super) fn write_views(&self, scenario: &mut Scenario) {
        let listed = listed_steps(scenario);
        let mut views = Vec::new();
        for index in 0..scenario.steps.len() {
            // The effects of an action are watched in its view.
            let latest = listed.partition_point(|step| *step <= index) - 1;
            views.push(typed_or(self.views.get(latest).map_or("", String::as_str), &self.view));
        }
        views.push(self.view.clone());
        scenario.view.clone_from(&views[0]);
        for view in &mut views {
            if *view == scenario.view {
                view.clear();
            }
        }
        scenario.story.get_or_insert_default().views = views;
    }
}

impl MadeLesson {
    /// Reads a scenario's texts. `points` has the start of each step, and then the end of the last one.
    pub(super) fn new(file: String, scenario: Scenario, points: &[Point]) -> MadeLesson {
        let listed = listed_steps(&scenario);
        let captions = scenario.story.unwrap_or_default().captions;
        let mut steps = Vec::new();
        let mut stops = Vec::new();
        for (index, &Point { position, at_us }) in points.iter().enumerate() {
            let step = listed.binary_search(&index).ok();
            if step.is_some() {
                steps.push(MadeStep { text: scenario.steps[index].text.clone(), at_us });
            }
            let caption = as_typed(captions.get(index).map_or("", String::as_str));
            let name = scenario.steps.get(index).map(|step| step.text.clone()).unwrap_or_default();
            stops.push(MadeStop { caption, name, at_us, event: position, step });
        }
        let (explanation, account) = split_ending(&scenario.happened);
        MadeLesson {
            file,
            title: scenario.title,
            question: scenario.question,
            steps,
            expected: account.to_owned(),
            left_out: Vec::new(),
            stops,
            explanation: explanation.to_owned(),
            takeaway: scenario.takeaway,
            differs: false,
        }
    }
}

/// The indexes of the steps that a form lists. The others only play on to the next stop.
fn listed_steps(scenario: &Scenario) -> Vec<usize> {
    (0..scenario.steps.len()).filter(|index| *index == 0 || scenario.steps[*index].action.is_some()).collect()
}

/// Each typed line becomes a paragraph, because a single line break in a file only wraps its text.
fn as_paragraphs(typed: &str) -> String {
    let lines: Vec<&str> = typed.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    lines.join(PARAGRAPH_BREAK)
}

/// The author's explanation and the lab's account.
fn split_ending(happened: &str) -> (&str, &str) {
    let (explanation, last) = happened.trim().rsplit_once(PARAGRAPH_BREAK).unwrap_or(("", happened));
    if is_labs_account(last) { (explanation, last) } else { (happened.trim(), "") }
}

/// The lab's account always reports the checks. An author may have replaced it in the file.
fn is_labs_account(paragraph: &str) -> bool {
    Lang::ALL
        .iter()
        .any(|lang| ["made.failed", "measured.no-failure"].iter().any(|key| paragraph.contains(words::word(*lang, key))))
}

/// The template of a typed caption. Its braces are plain text, except those of the measures that the file's caption has.
fn with_measures_of(caption: &str, typed: &str) -> String {
    let mut template = as_template(typed);
    for measure in measures_in(caption) {
        for end in ["}", "|"] {
            let written = ["{", measure, end].concat();
            template = template.replace(&as_template(&written), &written);
        }
    }
    template
}

fn typed_or(typed: &str, own: &str) -> String {
    let typed = typed.trim();
    if typed.is_empty() { own.to_owned() } else { typed.to_owned() }
}
