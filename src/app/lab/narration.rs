//! The sentences that `netsplit run` prints in place of a picture: results, clocks, the outcome and a lesson's conclusion.

use super::playback::Playback;
pub use super::request_results::{result, traffic};
use netsplit_base::NodeId;
use netsplit_contract::fields::FieldMeaning;
use netsplit_contract::inspect::{FieldValue, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::stored::Item;
use netsplit_scenario::Compiled;
use netsplit_shared_views::rows::{RowContext, lesson_text, plain_prose};
use netsplit_sim::history::PENDING;
use netsplit_timeline::Session;
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang, Names};

/// The most keys whose last values are told.
const KEYS_MAX: usize = 4;
/// The most different states of servers that are told.
const STATES_MAX: usize = 3;

/// A label for the margin, and a sentence.
pub type Labeled = (&'static str, String);

/// Whether the nodes of a system have logical clocks.
pub fn has_clocks(run: &dyn Run) -> bool {
    run.info().has_field_meaning(FieldMeaning::Clock)
}

/// The values of a node's clocks: `[Lamport clock: 2; vector: (1, 1, 0)]`.
pub fn clock(lang: Lang, run: &dyn Run, node: NodeId) -> Option<String> {
    let fields = RowContext { lang, names: Names::of(run) }.node(&run.node(node)?).fields;
    let is_clock = |key| run.info().field_specs.iter().any(|spec| spec.key == key && spec.means(FieldMeaning::Clock));
    let clocks = fields.iter().filter(|field| is_clock(field.key) && !field.value.is_empty());
    let values = Vec::from_iter(clocks.map(|field| format!("{}: {}", field.label, field.value)));
    (!values.is_empty()).then(|| format!("[{}]", values.join("; ")))
}

/// The results of all requests, and the number of failed checks.
pub fn outcome(lang: Lang, run: &dyn Run) -> String {
    let say = |key, numbers: &[(&str, u64)]| {
        let texts = Vec::from_iter(numbers.iter().map(|(name, n)| (*name, words::render::count(lang, *n))));
        words::format(lang, key, &Vec::from_iter(texts.iter().map(|(name, text)| (*name, text.as_str()))))
    };
    let counts = ["ok", "fail", "unknown", PENDING].map(|outcome| (outcome, run.operations_with(outcome) as u64));
    let parts = counts
        .iter()
        .filter(|(_, n)| *n > 0)
        .map(|(outcome, n)| words::format(lang, &format!("narration.{outcome}"), &[("n", &words::render::count(lang, *n))]));
    let list = parts.reduce(|list, part| list + ", " + &part);
    let requests = match ((toolkit::narration_of(run).summary)(run, lang), list) {
        (Some(own), Some(list)) if own.omits_operations => {
            Some(own.requests + " " + &words::format(lang, "narration.operations", &[("list", &list)]))
        }
        (Some(own), _) => Some(own.requests),
        (None, list) => list.map(|list| words::format(lang, "narration.requests", &[("list", &list)])),
    };
    let key = if run.violation_count() == 0 { "narration.no-violation" } else { "narration.violations" };
    let checks = say(key, &[("n", run.violation_count().into()), ("all", run.verdicts().len() as u64)]);
    requests.map(|requests| requests + " ").unwrap_or_default() + &checks
}

/// The answers that no single event gives: where requests went, and what the servers store in the end.
pub fn details(lang: Lang, run: &dyn Run) -> Vec<String> {
    let mut lines = (toolkit::narration_of(run).summary)(run, lang).map(|own| own.details).unwrap_or_default();
    lines.extend(last_values(lang, run));
    lines
}

/// A sentence for each group of servers that are up and store the same data.
fn last_values(lang: Lang, run: &dyn Run) -> Vec<String> {
    let mut groups: Vec<(Vec<String>, Vec<NodeId>)> = Vec::new();
    for server in (0..run.cluster().servers).map(NodeId) {
        let values = Vec::from_iter(run.stored(server).items.iter().filter_map(|item| value_text(lang, run, item)));
        if values.is_empty() || !matches!(run.status(server), Some(NodeStatus::Running | NodeStatus::Paused)) {
            continue;
        }
        match groups.iter_mut().find(|(known, _)| *known == values) {
            Some((_, servers)) => servers.push(server),
            None => groups.push((values, vec![server])),
        }
    }
    if groups.len() > STATES_MAX {
        return vec![words::format(lang, "narration.states", &[("n", &groups.len().to_string())])];
    }
    let mut lines = Vec::new();
    for (mut values, servers) in groups {
        if values.len() > KEYS_MAX {
            values.truncate(KEYS_MAX);
            values.push(words::word(lang, "narration.more-keys").to_owned());
        }
        let names = words::render::nodes(lang, &servers, run.naming());
        let args = [("servers", &*names), ("n", &servers.len().to_string()), ("values", &words::render::listed(lang, &values))];
        lines.push(words::format(lang, "narration.stores", &args));
    }
    lines
}

/// A committed value with its key: `x = 7`, or `x = 7 | 8` for siblings.
fn value_text(lang: Lang, run: &dyn Run, item: &Item) -> Option<String> {
    let FieldValue::Data(key) = &item.key else { return None };
    if item.pending || item.deleted || item.values.is_empty() {
        return None;
    }
    let mut values = Vec::new();
    for value in &item.values {
        values.push(match value {
            FieldValue::Int(number) => number.to_string(),
            FieldValue::Data(text) => words::operations::named_sets(lang, run.info().id, text),
            _ => return None,
        });
    }
    Some(format!("{key} = {}", values.join(" | ")))
}

/// The question of a lesson.
pub fn question(lang: Lang, Compiled { lesson, .. }: &Compiled) -> Option<Labeled> {
    let question = lesson_text(lang, lesson, "question", &lesson.question);
    (!question.is_empty()).then(|| ("question", question.replace('\n', " ")))
}

/// The lesson's words on a run up to `end_us`. As in the page, only a run that goes as written gets the explanation.
pub fn conclusion(lang: Lang, scenario: &Compiled, session: Session, end_us: u64) -> Vec<Labeled> {
    let (lesson, mut playback) = (&scenario.lesson, Playback::of_lesson(session, lang, scenario.clone()));
    playback.seek_time(end_us);
    playback.work(&mut |_| false);
    let takeaway = lesson_text(lang, lesson, "takeaway", &lesson.takeaway);
    let (happened, earned) = match playback.story().and_then(|story| story.ending) {
        Some(ending) if ending.as_written && ending.result.is_none() => {
            (plain_prose(lesson_text(lang, lesson, "happened", &lesson.happened)), ending.takeaway)
        }
        Some(ending) => (ending.measured, ending.takeaway),
        // The fix of a search has no run that shows it.
        None if lesson.search.is_some() && lesson.is_fix => (String::new(), takeaway.to_owned()),
        None if lesson.challenge.is_some() && playback.run().steps().goal_reached() => (String::new(), takeaway.to_owned()),
        None => Default::default(),
    };
    let takeaway = if earned.is_empty() { words::format(lang, "narration.not-shown", &[("takeaway", takeaway)]) } else { earned };
    let paragraphs = happened.lines().filter(|line| !line.is_empty()).map(|line| ("", line.to_owned()));
    paragraphs.chain([("takeaway", takeaway)]).collect()
}
