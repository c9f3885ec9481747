//! The one catalog of texts: the page, the spoken status and the command line all render from it.
//!
//! A language is a table from keys to templates. `{name}` stands for an argument, rendered by its declared type; `{n|entry|entries}`
//! for a word that follows a number. English is part of the program; see [`Lang`] for the other languages. This file looks texts up
//! and fills them. The catalog knows no system, so sentences that need a system's entry are in `netsplit_shared_views::sentences`.

mod common;
mod errors;
pub mod index;
mod judge;
mod labels;
pub mod lang;
mod names;
mod notes;
pub mod operations;
pub mod render;
mod rules;
pub mod stage;

use netsplit_base::NodeId;
use netsplit_contract::fields::FieldSpec;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_node::MessageKind;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Cluster;
use render::{Arg, capital, fill_counts};

pub use errors::{error, refusal};
pub use labels::*;
pub use lang::{Lang, learn};
pub use notes::*;
pub use render::exact_time;
pub use rules::*;

/// The names that a run's sentences need.
#[derive(Clone, Copy, Debug)]
pub struct Names {
    /// The number of servers and clients.
    pub cluster: Cluster,
    /// Id of the system, e.g. `raft`.
    pub system: &'static str,
    /// The system's message kinds by number.
    pub messages: &'static [MessageKind],
    /// The system's timers by number.
    pub timers: &'static [&'static str],
    /// The declarations of the fields of the system's nodes.
    pub fields: &'static [&'static FieldSpec],
    /// The declarations of the fields of its messages.
    pub message_fields: &'static [&'static FieldSpec],
    /// The node names.
    pub nodes: NodeNames,
}

impl Names {
    /// The names of a system's run.
    pub fn new(info: &SystemInfo, cluster: Cluster) -> Names {
        Names {
            cluster,
            system: info.id,
            messages: info.messages,
            timers: info.timers,
            fields: info.field_specs,
            message_fields: info.message_fields,
            nodes: cluster.into(),
        }
    }

    /// The names of a run, with those that its nodes were given.
    pub fn of(run: &dyn Run) -> Names {
        Names { nodes: run.naming(), ..Names::new(run.info(), run.cluster()) }
    }
}

/// The unfilled template for this key, falling back to English. `None` if the key is unknown.
pub fn text(lang: Lang, key: &str) -> Option<&'static str> {
    lang::text(lang, key).or_else(|| index::text(key))
}

/// Like [`text`], for a key that must exist. In this project's own tests, a missing one panics. Elsewhere the caller falls back, because
/// a user's system may come without texts.
fn required(lang: Lang, key: &str) -> Option<&'static str> {
    let found = text(lang, key);
    if netsplit_base::SELF_CHECKS && option_env!("NETSPLIT_STRICT_TEXTS").is_some() {
        assert!(found.is_some(), "the catalog has no text `{key}`");
    }
    found
}

/// The translation of a part of a scenario, such as `title` or `steps.1`, if there is one.
pub fn scenario_text(lang: Lang, scenario: &str, part: &str) -> Option<&'static str> {
    lang::text(lang, &format!("{scenario}.{part}"))
}

/// Translates a citation such as `Ongaro and Ousterhout 2014, section 5.3 and figure 2`. Titles are left as they are.
pub fn source(lang: Lang, written: &str) -> String {
    if lang == Lang::En {
        return written.to_owned();
    }
    let words = |lang| text(lang, SOURCE_WORDS).unwrap_or_default().split(' ');
    let translated = |word: &str| {
        let own = words(Lang::En).zip(words(lang)).find(|(english, _)| *english == word);
        own.map_or(word, |(_, own)| own).to_owned()
    };
    let part = |part: &str| {
        let names = part.ends_with("(thesis)") || part.len() > 4 && part.bytes().rev().take(4).all(|byte| byte.is_ascii_digit());
        let place = ["section", "figure"].iter().any(|word| part.starts_with(word));
        if names || place { part.split(' ').map(translated).collect::<Vec<_>>().join(" ") } else { part.to_owned() }
    };
    written.split(", ").map(part).collect::<Vec<_>>().join(", ")
}

/// Key of the space-separated list of words to translate in citations.
pub const SOURCE_WORDS: &str = "source.words";

/// The name of one of a system's timers. English has the system's own, and other languages a text for each: `timer.heartbeat`.
pub fn timer(lang: Lang, names: &Names, number: usize) -> &'static str {
    names.timers.get(number).map_or("?", |name| timer_name(lang, name))
}

/// Like [`timer`], for the English name of the timer.
pub fn timer_name(lang: Lang, own: &'static str) -> &'static str {
    lang::text(lang, &format!("timer.{own}")).unwrap_or(own)
}

/// A lie's `name`, `about` or `behavior`: the system's `pbft.lie.ID.name` if there is one, otherwise `lie.ID.name`.
pub fn lie_text(lang: Lang, system: &str, lie: &str, part: &str) -> Option<&'static str> {
    text(lang, &own_key(system, &format!("lie.{lie}.{part}")))
}

/// The template with this key, with its placeholders filled.
pub fn format(lang: Lang, key: &str, args: &[(&str, &str)]) -> String {
    let args: Vec<(&str, Arg)> =
        args.iter().map(|&(name, value)| (name, value.parse().map_or_else(|_| Arg::from(value), Arg::Number))).collect();
    fill_counts(lang, required(lang, key).unwrap_or(key), &args)
}

/// Like [`format()`], with a capital first letter.
pub fn format_sentence(lang: Lang, key: &str, args: &[(&str, &str)]) -> String {
    capital(format(lang, key, args))
}

/// The word with this key: a role, a status, a label. The last part of the key if the catalog has none.
pub fn word(lang: Lang, key: &str) -> &str {
    required(lang, key).unwrap_or_else(|| key.rsplit('.').next().unwrap_or(key))
}

/// The key of a system's own wording of a common text, such as `paxos.entry.label`; the common key if it has none.
pub fn own_key(system: &str, key: &str) -> String {
    let own = format!("{system}.{key}");
    if index::text(&own).is_some() { own } else { key.to_owned() }
}

/// The texts whose keys start with `prefix`, in table order, each with the rest of its key.
pub fn with_prefix(lang: Lang, prefix: &str) -> Vec<(&'static str, &'static str)> {
    index::all().filter_map(|(key, _)| Some((key.strip_prefix(prefix)?, word(lang, key)))).collect()
}

/// The name of a system, a category or a view by its key; its id if the catalog has none.
pub fn name<'a>(lang: Lang, key: &str, id: &'a str) -> &'a str {
    text(lang, key).unwrap_or(id)
}

/// The name of a node: `S1`, `client 1`.
pub fn node_name(lang: Lang, id: NodeId, nodes: impl Into<NodeNames>) -> String {
    render::node(lang, nodes.into(), id)
}

/// A virtual time as the page shows it: `1.204 s`.
pub fn time(lang: Lang, at_us: u64) -> String {
    render::time(lang, at_us)
}

/// A duration with the unit that suits it: `214 ms`, `1.2 s`, `850 µs`.
pub fn duration(lang: Lang, us: u64) -> String {
    render::duration(lang, us)
}

/// The name of a data key: number 0 is `x`, then `y`, `z`, `k3`, ...
pub fn key_name(key: u64) -> String {
    keys::name(key)
}

#[cfg(test)]
netsplit_base::link![crate::lang::TRANSLATIONS];
