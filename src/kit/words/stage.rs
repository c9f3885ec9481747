//! Texts for what nodes store and for the results of clients.

use super::{Lang, Names, duration, field_value, format, message_short, operations, render, text, word};
use netsplit_contract::inspect::{FieldValue, MessageView, OperationView};
use netsplit_contract::run::Run;
use netsplit_contract::stored::{AcknowledgedWrite, Item, Remark, Stored};

/// The number of items that a sentence names; it counts the rest.
const NAMED: usize = 6;

/// A node's data for screen readers: `stores x = 1 and x = 2 (pending)`. `None` if the node stores nothing.
pub fn stored(lang: Lang, stored: &Stored, names: &Names) -> Option<String> {
    let mut items: Vec<String> = stored.items.iter().take(NAMED).map(|each| item(lang, each, names)).collect();
    if stored.items.len() > NAMED {
        items.push(format(lang, "stored.more", &[("n", &(stored.items.len() - NAMED).to_string())]));
    }
    (!items.is_empty()).then(|| format(lang, "stored.label", &[("items", &render::listed(lang, &items))]))
}

/// An item with its state: `x = 2 (pending)`.
pub fn item(lang: Lang, item: &Item, names: &Names) -> String {
    let mut text = field_value(lang, &item.key, names);
    let values: Vec<String> = item.values.iter().map(|value| field_value(lang, value, names)).collect();
    if !values.is_empty() {
        text = format!("{text} = {}", render::listed(lang, &values));
    }
    let states = [(values.len() > 1, "stored.conflicting"), (item.deleted, "stored.deleted"), (item.pending, "stored.pending")];
    let states: Vec<&str> = states.iter().filter(|(is, _)| *is).map(|(_, key)| word(lang, key)).collect();
    if states.is_empty() { text } else { format!("{text} ({})", states.join(", ")) }
}

/// Whether a leader has the last acknowledged write, longest wording first.
pub fn acknowledged(lang: Lang, write: &AcknowledgedWrite, names: &Names) -> [String; 2] {
    let keys = if write.missing { ["stored.lacks", "stored.lacks.short"] } else { ["stored.has", "stored.has.short"] };
    keys.map(|key| format(lang, key, &[("write", &item(lang, &write.item, names))]))
}

/// A remark beside a node, longest wording first.
pub fn remark(lang: Lang, remark: &Remark, names: &Names) -> Vec<String> {
    let values: Vec<String> = remark.args.iter().map(|(_, value)| field_value(lang, value, names)).collect();
    let args: Vec<(&str, &str)> = remark.args.iter().zip(&values).map(|((name, _), value)| (*name, value.as_str())).collect();
    let keys = [remark.key.to_owned(), format!("{}.short", remark.key)];
    keys.iter().filter(|key| text(lang, key).is_some()).map(|key| format(lang, key, &args)).collect()
}

/// A message's label, longest wording first: its content if the system has a text for that (`append x=7`), then its kind.
pub fn message(lang: Lang, message: &MessageView, names: &Names) -> Vec<String> {
    const LONGEST: usize = 20;
    let content = message.fields.iter().filter(|_| message.count == 1).find_map(|field| {
        let value = match &field.value {
            // A lone dash stands for an entry without a command.
            FieldValue::Data(data) if (2..=LONGEST).contains(&data.len()) => data.clone(),
            FieldValue::Int(number) => number.to_string(),
            _ => return None,
        };
        let key = format!("{}.label", field.key);
        text(lang, &key).map(|_| format(lang, &key, &[("value", &value)]))
    });
    content.into_iter().chain([message_short(lang, message, names)]).collect()
}

/// The label of incomplete replication: `2 confirmed, 3 needed`.
pub fn copies(lang: Lang, stored: &Stored) -> Option<String> {
    let (has, needs) = stored.copies.filter(|(has, needs)| has < needs)?;
    Some(format(lang, "stored.copies", &[("has", &has.to_string()), ("needs", &needs.to_string())]))
}

/// A clock reading in microseconds with the count of a hybrid clock: `1.204 s +2`.
pub fn timestamp(lang: Lang, (wall_us, count): (i64, u32), time: fn(Lang, u64) -> String) -> String {
    let sign = if wall_us < 0 { "-" } else { "" };
    let count = if count > 0 { format!(" +{count}") } else { String::new() };
    format!("{sign}{}{count}", time(lang, wall_us.unsigned_abs()))
}

/// The outcome, with the server that answered if the client first asked another.
pub fn outcome(lang: Lang, run: &dyn Run, operation: &OperationView) -> String {
    let outcome = bare_outcome(lang, run, operation);
    match run.detour(operation).map(|servers| servers.map(|server| render::node(lang, run.naming(), server))) {
        Some([first, server]) => format(lang, "result.detour", &[("result", &outcome), ("server", &server), ("first", &first)]),
        None => outcome,
    }
}

/// What the client was told, and what was wrong with it: `returned 1, stale`.
pub fn bare_outcome(lang: Lang, run: &dyn Run, operation: &OperationView) -> String {
    let response = operation.response.as_deref().unwrap_or_default();
    let verb = operation.request.split(' ').next().unwrap_or_default();
    let own = format!("{}.returned.{verb}", run.info().id);
    let outcome = if !response.is_empty() && text(lang, &own).is_some() {
        word(lang, &own).replace("{value}", response)
    } else if response.starts_with(|first: char| first.is_ascii_digit() || first == '-') {
        // A system marks the verbs that return a set by giving them a text of their own.
        let of_set = format!("{}.result.{verb}", run.info().id);
        match text(lang, &of_set) {
            Some(_) => {
                format(lang, &of_set, &[("set", &operations::named_sets(lang, run.info().id, &format!("{{{response}}}")))])
            }
            None => format(lang, "result.value", &[("value", &response.replace(" | ", ", "))]),
        }
    } else if run.is_unsupported(operation) {
        word(lang, "result.unsupported").to_owned()
    } else {
        let known = |name: &str| text(lang, &format!("result.{}", name.replace(' ', "-")));
        let systems_own = text(lang, &format!("{}.result.{}", run.info().id, operation.outcome));
        known(response).or(systems_own).or_else(|| known(operation.outcome)).unwrap_or_default().to_owned()
    };
    let outcome = if run.is_stale(operation) { format(lang, "result.stale", &[("result", &outcome)]) } else { outcome };
    if run.is_lost(operation) { format(lang, "result.lost", &[("result", &outcome)]) } else { outcome }
}

/// A duration that grows during playback, in steps that can be read.
pub fn running_time(lang: Lang, us: u64) -> String {
    let step_us = if us < 100_000 { 10_000 } else { 100_000 };
    duration(lang, us / step_us * step_us)
}

/// The age of a result: `1.2 s ago`.
pub fn ago(lang: Lang, at_us: u64, now_us: u64) -> String {
    format(lang, "result.ago", &[("time", &running_time(lang, now_us.saturating_sub(at_us)))])
}

/// A request and its result, with and without its duration: `put x 7: done after 21 ms`, `put x 7: done`.
pub fn result(lang: Lang, run: &dyn Run, operation: &OperationView, now_us: u64) -> [String; 2] {
    let short = format!("{}: {}", operations::request(lang, run.info().id, &operation.request), outcome(lang, run, operation));
    let took_us = operation.returned_us.unwrap_or(now_us).saturating_sub(operation.invoked_us);
    if took_us < 1_000 {
        return [short.clone(), short];
    }
    let key = if operation.returned_us.is_some() { "result.after" } else { "result.for" };
    [format(lang, key, &[("result", &short), ("time", &duration(lang, took_us / 1_000 * 1_000))]), short]
}
