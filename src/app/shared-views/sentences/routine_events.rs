//! Sentences for routine events: a message arrives or is lost, a timer fires, a write reaches the disk.
//!
//! Each kind has its own template, such as `raft.hears.Heartbeat`, filled from the event's numbers. Some message kinds have a
//! second template ending in `.none`, used when the message's figure is 0: a rejection or an empty reply.

use netsplit_contract::keys;
use netsplit_sim::trace::{Event, EventKind, Loss};
use netsplit_toolkit::entry;
use netsplit_words::render::{Arg, capital, capital_unless_name, fill, node};
use netsplit_words::{self as words, Lang, Names, text};

/// The sentence for a routine event.
pub(super) fn sentence(lang: Lang, event: &Event, names: &Names) -> String {
    let sub = usize::from(event.sub);
    let (happens, kind) = match event.kind {
        EventKind::Delivered => ("hears", names.messages.get(sub).map(|kind| kind.name)),
        EventKind::TimerFired => ("due", names.timers.get(own_timer(sub, names)).copied()),
        EventKind::Persisted => ("keeps", entry(names.system).and_then(|entry| entry.records.get(sub).copied())),
        _ => return lost(lang, event, names),
    };
    let me = event.id.place().node();
    let says_no = event.kind == EventKind::Delivered && !event.says_yes();
    let template = |kind| {
        let none = if says_no { of_kind(lang, names, happens, kind, ".none") } else { None };
        none.or_else(|| of_kind(lang, names, happens, kind, ""))
    };
    let Some(template) = kind.and_then(template) else { return plain(lang, event, names) };
    let args = [
        ("me", node(lang, names.nodes, me).into()),
        ("peer", node(lang, names.nodes, event.peer).into()),
        (
            "whom",
            if event.peer == me {
                text(lang, "world.itself").unwrap_or_default().into()
            } else {
                node(lang, names.nodes, event.peer).into()
            },
        ),
        ("n", Arg::Number(u64::from(event.figure()))),
        ("key", keys::name(event.figure()).into()),
    ];
    capital_unless_name(fill(template, &args), names)
}

/// A timer's number in its core. The timers of a traitor's second face are numbered after those of the first.
pub(super) fn own_timer(number: usize, names: &Names) -> usize {
    number.checked_sub(names.timers.len()).unwrap_or(number)
}

/// The system's text for a kind, falling back to the systems whose cores it reuses.
fn of_kind(lang: Lang, names: &Names, happens: &str, kind: &str, variant: &str) -> Option<&'static str> {
    let of = |system| {
        let key = format!("{system}.{happens}.{kind}{variant}");
        text(lang, &words::key_under_broken_rule(&key, names).unwrap_or(key))
    };
    of(names.system).or_else(|| entry(names.system)?.reused().find_map(of))
}

/// The generic sentence for kinds without a template. Their events are normally described by a rule's note.
pub(crate) fn plain(lang: Lang, event: &Event, names: &Names) -> String {
    let key = match event.kind {
        EventKind::Delivered => "world.delivered",
        EventKind::TimerFired => "world.timer-fired",
        _ => "world.persisted",
    };
    let args = [
        ("me", node(lang, names.nodes, event.id.place().node()).into()),
        ("peer", node(lang, names.nodes, event.peer).into()),
        ("message", names.messages.get(usize::from(event.sub)).map_or("?", |kind| kind.name).into()),
        ("timer", words::timer(lang, names, own_timer(event.sub.into(), names)).into()),
    ];
    capital_unless_name(fill(text(lang, key).unwrap_or(key), &args), names)
}

/// Says which message was lost, and why.
fn lost(lang: Lang, event: &Event, names: &Names) -> String {
    let message = names.messages.get(usize::from(event.sub)).map_or("?", |kind| kind.name);
    capital(fill_message_template(lang, event, of_kind(lang, names, "called", message, "").unwrap_or(message), names))
}

/// The sentence for the delivery or loss of a program's message, whose text keeps its case.
pub fn message_sentence(lang: Lang, event: &Event, message: &str, names: &Names) -> String {
    let sentence = fill_message_template(lang, event, message, names);
    let begins_with_message = message_template(lang, event).starts_with("{message}");
    if begins_with_message { sentence } else { capital(sentence) }
}

/// The template for the delivery of a message, or for its loss with the reason.
fn message_template(lang: Lang, event: &Event) -> &'static str {
    let key = match event.loss() {
        _ if event.kind == EventKind::Delivered => "world.delivered",
        None | Some(Loss::Chance) => "world.lost",
        Some(Loss::Cut) => "world.lost.cut",
        Some(Loss::ReceiverDown) => "world.lost.receiver-down",
        Some(Loss::QueueFull) => "world.lost.queue-full",
        Some(Loss::Hand) => "world.lost.hand",
    };
    text(lang, key).unwrap_or(key)
}

fn fill_message_template(lang: Lang, event: &Event, message: &str, names: &Names) -> String {
    let args = [
        ("message", message.into()),
        ("me", node(lang, names.nodes, event.id.place().node()).into()),
        ("peer", node(lang, names.nodes, event.peer).into()),
    ];
    fill(message_template(lang, event), &args)
}
