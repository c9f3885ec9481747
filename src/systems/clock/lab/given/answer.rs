//! The answer to the question which events are concurrent.

use super::events::{Events, NamedEvent};
use super::story;
use crate::Clocks;
use crate::core::Order;
use crate::core::script::Script;
use netsplit_base::sorted;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::text::joined;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::given::{Answers, GivenAnswer};
use netsplit_words::{self as words, Lang, render};

/// A run with more events has left its diagram behind.
const EVENTS_MAX: usize = 80;
/// The most concurrent pairs that are named.
const PAIRS_MAX: usize = 24;

pub(super) fn of(input: &ViewInput<'_>, answers: Answers) -> Option<GivenAnswer> {
    let live = CheckedWorld::<Clocks>::of(input.run)?;
    if live.world().deployment().script.is_none() || live.checks().event_log().indexes().end > EVENTS_MAX {
        return None;
    }
    let lang = input.options.lang;
    let events = Events::of(live);
    if is_unclear(&events) {
        let doubt = super::doubt(live.world().plan(), lang)?;
        return Some(GivenAnswer::new(say(lang, "unclear", &[]), doubt.message, String::new(), None));
    }
    let selected = events.selected(input.options.selected.as_deref());
    let mut caption = String::new();
    let reason = match (answers, selected) {
        (Answers::Hidden, _) => say(lang, "task", &[]),
        (Answers::Shown, None) => listed_pairs(&events, lang),
        (Answers::Shown, Some(event)) => {
            caption = story::sentence(live, event.index, lang).unwrap_or_default();
            causes_and_effects(&events, event, lang)
        }
    };
    let so_far = (!events.outstanding().is_empty()).then(|| say(lang, "so-far", &[]));
    let no_messages = events.script.is_some_and(lacks_messages).then(|| say(lang, "no-messages", &[]));
    let reason = joined([no_messages, deviation(&events, input).or(so_far), Some(reason)].into_iter().flatten(), " ");
    Some(GivenAnswer::new(headline(&events, selected, answers, lang), reason, caption, None))
}

pub(crate) fn headline(events: &Events<'_>, selected: Option<&NamedEvent<'_>>, answers: Answers, lang: Lang) -> String {
    match (answers, selected) {
        (Answers::Hidden, None) => say(lang, "ask", &[]),
        (Answers::Hidden, Some(event)) => say(lang, "ask-about", &[("name", &event.name)]),
        (Answers::Shown, None) => match concurrent_pairs(events).len() {
            0 => say(lang, "no-pairs", &[]),
            pairs => say(lang, "pairs", &[("n", &pairs.to_string())]),
        },
        (Answers::Shown, Some(event)) => {
            let others = names(events, event, Order::Concurrent);
            let key = if others.is_empty() { "ordered" } else { "concurrent" };
            say(lang, key, &[("name", &event.name), ("others", &others.join(", "))])
        }
    }
}

/// The sentence on how the run differs from its diagram, because of faults or an unclear text.
pub(crate) fn deviation(events: &Events<'_>, input: &ViewInput<'_>) -> Option<String> {
    let lang = input.options.lang;
    if is_unclear(events) {
        return Some(say(lang, "unclear", &[]) + ".");
    }
    let mut missing = Vec::new();
    for scripted in events.outstanding() {
        if (scripted.at_us as f64) < input.now_us {
            missing.push(scripted.name.clone());
        }
    }
    if !missing.is_empty() {
        return Some(say(lang, "missing", &[("n", &missing.len().to_string()), ("names", &render::listed(lang, &missing))]));
    }
    events.are_reordered().then(|| say(lang, "reordered", &[]))
}

fn is_unclear(events: &Events<'_>) -> bool {
    events.script.is_some_and(|script| script.is_unclear)
}

fn lacks_messages(script: &Script) -> bool {
    script.processes.len() > 1 && script.events.iter().all(|event| event.source.is_none())
}

/// The names of each two concurrent events, in order.
fn concurrent_pairs<'a>(events: &'a Events<'_>) -> Vec<[&'a str; 2]> {
    let mut pairs = Vec::new();
    for event in &events.all {
        for (other, order) in events.all.iter().zip(events.orders(event)) {
            if order == Order::Concurrent && rank(&event.name) < rank(&other.name) {
                pairs.push([event.name.as_str(), other.name.as_str()]);
            }
        }
    }
    sorted::sort_by_key(&mut pairs, |pair| pair.map(rank));
    pairs
}

fn listed_pairs(events: &Events<'_>, lang: Lang) -> String {
    let pairs = concurrent_pairs(events);
    let named = Vec::from_iter(pairs.iter().take(PAIRS_MAX).map(|[a, b]| format!("({a},\u{a0}{b})")));
    match pairs.len() {
        0 => say(lang, "all-ordered", &[]),
        n if n <= PAIRS_MAX => say(lang, "pair-list", &[("n", &n.to_string()), ("pairs", &render::listed(lang, &named))]),
        _ => say(lang, "first-pairs", &[("n", &PAIRS_MAX.to_string()), ("pairs", &render::listed(lang, &named))]),
    }
}

fn causes_and_effects(events: &Events<'_>, event: &NamedEvent<'_>, lang: Lang) -> String {
    let list = |order| match &names(events, event, order)[..] {
        [] => say(lang, "no-event", &[]),
        names => render::listed(lang, names),
    };
    say(lang, "between", &[("before", &list(Order::Before)), ("after", &list(Order::After))])
}

/// The names of the events that have this order relative to one.
fn names(events: &Events<'_>, to: &NamedEvent<'_>, wanted: Order) -> Vec<String> {
    let mut names = Vec::new();
    for (event, order) in events.all.iter().zip(events.orders(to)) {
        if order == wanted {
            names.push(event.name.clone());
        }
    }
    sorted::sort_by_key(&mut names, |name| rank(name));
    names
}

/// Sorts names so that e2 precedes e10.
fn rank(name: &str) -> (String, usize, String) {
    (name.trim_end_matches(char::is_numeric).to_owned(), name.len(), name.to_owned())
}

fn say(lang: Lang, key: &str, args: &[(&str, &str)]) -> String {
    words::format(lang, &format!("clock.given.{key}"), args)
}
