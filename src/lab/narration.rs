//! The sentences that `netsplit run` prints in place of a picture: results, clocks, the outcome and a lesson's conclusion.

use super::playback::Playback;
use crate::base::NodeId;
use crate::contract::inspect::{FieldValue, OperationView};
use crate::contract::run::Run;
use crate::scenario::Compiled;
use crate::sim::history::PENDING;
use crate::timeline::Session;
use crate::view::rows::{RowContext, lesson_text, plain_prose};
use crate::words::{self, Lang, Names};

/// The names of the fields that hold clocks.
const CLOCKS: [&str; 7] = ["lamport", "vector", "hybrid", "tree", "delivered-of", "versions", "interval"];

/// A label for the margin, and a sentence.
pub type Labeled = (&'static str, String);

/// The result of an operation, unless it is a command.
pub fn result(lang: Lang, run: &dyn Run, operation: &OperationView) -> Option<String> {
    (operation.response.as_deref() != Some("sent") && traffic(run, operation.client).is_none()).then(|| {
        let client = words::node_name(lang, operation.client, run.naming());
        let [result, _] = words::stage::result(lang, run, operation, run.now_us());
        words::format_sentence(lang, "narration.result", &[("client", &client), ("result", &result)])
    })
}

/// Whether the nodes of a system have logical clocks.
pub fn has_clocks(run: &dyn Run) -> bool {
    run.info().fields.iter().any(|(key, _)| field_name(key) == CLOCKS[0])
}

/// The values of a node's clocks: `[Lamport clock: 2; vector: (1, 1, 0)]`.
pub fn clock(lang: Lang, run: &dyn Run, node: NodeId) -> Option<String> {
    let fields = RowContext { lang, names: Names::of(run) }.node(&run.node(node)?).fields;
    let clocks = fields.iter().filter(|field| CLOCKS.contains(&field_name(field.key)) && !field.value.is_empty());
    let values = Vec::from_iter(clocks.map(|field| format!("{}: {}", field.label, field.value)));
    (!values.is_empty()).then(|| format!("[{}]", values.join("; ")))
}

fn field_name(key: &str) -> &str {
    key.split_once(".field.").map_or(key, |(_, name)| name)
}

/// The requests and errors of a client that stands for many users. Its own operations only steer the run.
fn traffic(run: &dyn Run, client: NodeId) -> Option<[u64; 2]> {
    run.info().fields.iter().find(|(key, _)| field_name(key) == "errors")?;
    let fields = run.node(client)?.fields;
    let count = |name| match fields.iter().find(|field| field_name(field.key) == name)?.value {
        FieldValue::Int(n) => Some(n as u64),
        _ => None,
    };
    Some([count("requests")?, count("errors")?])
}

/// The results of all requests, and the number of failed checks.
pub fn outcome(lang: Lang, run: &dyn Run) -> String {
    let say = |key, numbers: &[(&str, u64)]| {
        let texts = Vec::from_iter(numbers.iter().map(|(name, n)| (*name, words::render::count(lang, *n))));
        words::format(lang, key, &Vec::from_iter(texts.iter().map(|(name, text)| (*name, text.as_str()))))
    };
    let users = (run.cluster().servers..run.cluster().nodes() as u16).filter_map(|client| traffic(run, NodeId(client)));
    let [all, errors] = users.fold([0; 2], |[all, errors], [requests, failed]| [all + requests, errors + failed]);
    let counts = ["ok", "fail", "unknown", PENDING].map(|outcome| (outcome, run.operations_with(outcome) as u64));
    let parts = counts
        .iter()
        .filter(|(_, n)| *n > 0)
        .map(|(outcome, n)| words::format(lang, &format!("narration.{outcome}"), &[("n", &words::render::count(lang, *n))]));
    let requests = match parts.reduce(|list, part| list + ", " + &part) {
        _ if all > 0 => Some(say("narration.traffic", &[("n", errors), ("all", all)])),
        list => list.map(|list| words::format(lang, "narration.requests", &[("list", &list)])),
    };
    let key = if run.fallen() == 0 { "narration.no-violation" } else { "narration.violations" };
    let checks = say(key, &[("n", run.fallen().into()), ("all", run.verdicts().len() as u64)]);
    requests.map(|requests| requests + " ").unwrap_or_default() + &checks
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
        None if lesson.challenge.is_some() && playback.goal_reached() => (String::new(), takeaway.to_owned()),
        None => Default::default(),
    };
    let takeaway = if earned.is_empty() { words::format(lang, "narration.not-shown", &[("takeaway", takeaway)]) } else { earned };
    let paragraphs = happened.lines().filter(|line| !line.is_empty()).map(|line| ("", line.to_owned()));
    paragraphs.chain([("takeaway", takeaway)]).collect()
}
