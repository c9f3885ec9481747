//! A run that starts from a typed diagram of events. The plan's design keeps the text under the key `diagram`.
//!
//! `syntax` finds the rows and arrows in the text, and `schedule` makes a script of them. `events` reads what the run has made of
//! the script, which `answer` and `story` put into words.
//!
//! The form and a plan get the same reading. The form refuses a text in which `doubts` finds something. A stored plan with such a
//! text must still open, so it runs as the rows and arrows are written, but its question gets no answer.

pub(super) mod answer;
mod doubts;
pub(super) mod events;
mod pairs;
mod random;
mod schedule;
pub(super) mod story;
mod syntax;

pub(super) use syntax::{NAME_MAX, is_name};

use super::core::script::Script;
use super::views;
use netsplit_base::NodeId;
use netsplit_contract::validate::OpenError;
use netsplit_json::{Value, json};
use netsplit_sim::plan::{PLAYGROUND, Plan};
use netsplit_toolkit::given::{Mistake, Question, excerpt};
use netsplit_toolkit::playground::set_in;
use netsplit_words::{self as words, Lang};

pub(super) static QUESTION: Question = Question {
    view: "clocks",
    example: "P: a b f\nQ: c d e\nR: g h\nb -> d\ne -> h\n",
    random: random::text,
    read,
    text,
    start_us: |plan| script_of(plan).ok().flatten().map_or(0, |script| script.end_us()),
    answer: answer::of,
    draw: views::clocks::draw_question,
};

const KEY: &str = "diagram";
/// The delay of the messages that the reader adds, as in the playground.
const DELAY_US: u64 = 60_000;

/// A line of the text, for error messages.
#[derive(Clone, Copy)]
struct Line<'a> {
    number: usize,
    text: &'a str,
    lang: Lang,
}

impl Line<'_> {
    fn mistake(self, key: &str, args: &[(&str, &str)]) -> Mistake {
        Mistake { line: Some(self.number), message: words::format(self.lang, &format!("clock.given.error.{key}"), args) }
    }

    /// A mistake that quotes the line.
    fn refusal(self, key: &str) -> Mistake {
        self.mistake(key, &[("text", &excerpt(self.text))])
    }
}

fn read(typed: &str, lang: Lang) -> Result<Plan, Mistake> {
    let (script, text) = understand(typed, lang)?;
    let mut plan = Plan::new("clock", script.processes.len() as u16, 1);
    for name in [PLAYGROUND, "lamport", "vector"] {
        set_in(&mut plan.settings, name, 1);
    }
    plan.network.default.delay_us_min = DELAY_US;
    plan.network.default.delay_us_max = DELAY_US;
    plan.design = Some(json!({ KEY: text }).to_string());
    Ok(plan)
}

/// The script of a text without doubts, and the text with the arrows that its names imply.
fn understand(typed: &str, lang: Lang) -> Result<(Script, String), Mistake> {
    let mut diagram = syntax::parse(typed, lang)?;
    let mut text = typed.to_owned();
    if diagram.arrows.is_empty() {
        diagram.arrows = pairs::missing_arrows(&diagram)?;
        for arrow in &diagram.arrows {
            text = format!("{}\n{} -> {}", text.trim_end(), arrow.from, arrow.to);
        }
    }
    doubts::check(&diagram)?;
    Ok((schedule::script(&diagram, lang)?, text))
}

fn stored_script(text: &str) -> Result<Script, Mistake> {
    if let Ok((script, _)) = understand(text, Lang::En) {
        return Ok(script);
    }
    let script = schedule::script(&syntax::parse(text, Lang::En)?, Lang::En)?;
    Ok(Script { is_unclear: true, ..script })
}

/// The reason why the form would refuse a plan's diagram.
fn doubt(plan: &Plan, lang: Lang) -> Option<Mistake> {
    understand(&text(plan)?, lang).err()
}

fn design(plan: &Plan) -> Option<Value> {
    netsplit_json::parse(plan.design.as_ref()?).ok()
}

fn text(plan: &Plan) -> Option<String> {
    Some(design(plan)?.get(KEY)?.as_str()?.to_owned())
}

/// The script of a plan's diagram, if it has one.
pub(super) fn script_of(plan: &Plan) -> Result<Option<Script>, OpenError> {
    let Some(Value::Object(design)) = design(plan) else { return Ok(None) };
    // Any other design is for the other run of a pair. A misspelled key gets the error below.
    if !design.keys().any(|key| key.to_ascii_lowercase().starts_with("dia")) {
        return Ok(None);
    }
    if let Some(other) = design.keys().find(|key| *key != KEY) {
        let message = format!("the design of a clock run has no key `{other}`");
        return Err(OpenError::new(format!("design.{other}"), "bad-design", message, "its only key is `diagram`"));
    }
    let refusal = |message: String| {
        let hint = "write a row per process, such as `P: a b c`, and then the messages, such as `b -> d`";
        OpenError::new("design.diagram", "bad-design", message, hint)
    };
    let Some(Value::String(text)) = design.get(KEY) else { return Err(refusal("the diagram must be a text".to_owned())) };
    match stored_script(text) {
        Ok(script) => Ok(Some(script)),
        Err(Mistake { line: Some(line), message }) => {
            let place = format!("design.diagram.line[{line}]");
            Err(OpenError { place, ..refusal(format!("line {line} of the diagram: {message}")) })
        }
        Err(Mistake { line: None, message }) => Err(refusal(message)),
    }
}

/// The doubt about a plan's diagram, with its place in a file.
pub(super) fn notices(plan: &Plan, lang: Lang) -> Vec<(String, String)> {
    match doubt(plan, lang) {
        Some(Mistake { line: Some(line), message }) => vec![(format!("plan.design.diagram.line[{line}]"), message)],
        _ => Vec::new(),
    }
}

/// The number of processes in a plan's diagram.
pub(super) fn servers(plan: &Plan) -> Option<u16> {
    Some(script_of(plan).ok()??.processes.len() as u16)
}

/// A process's name, unless it is the usual one.
pub(super) fn node_name(script: &Script, node: NodeId) -> Option<String> {
    let name = script.processes.get(node.index())?;
    if name.eq_ignore_ascii_case(&format!("S{}", node.0 + 1)) { None } else { Some(name.clone()) }
}
