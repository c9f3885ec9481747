//! Sentences for the notes of cores and checkers.
//!
//! A note consists of a template's key and its arguments. If a broken rule makes a text untrue, the catalog must have the
//! replacement `KEY.under.RULE`. A playground prefers `KEY.play`, with values from the system's `captions.rs`. An event without a
//! note is described by its kind and one number (`Message::figure`, `Core::told`).

use super::render::{self, Arg, capital_unless_name, fill, fill_counts};
use super::{Lang, Names, format, index, lie_text, own_key, property_name, text, word};
use netsplit_base::{ArgType, NodeId, Note};
use netsplit_contract::inspect::{Status, Verdict};
use netsplit_sim::traitor::notes::{LIES, is_tells, lie_number, told_labels};

/// What a playground's picture shows of a note's subject, beyond the note's own arguments.
pub struct CaptionFacts {
    /// The last part of the template's key, such as `write` in `raft.commits.play.write`.
    pub form: &'static str,
    pub args: Vec<(&'static str, Arg)>,
}

/// A note's sentence in a playground, if that differs from the usual one. It names only what the picture shows.
///
/// Its key is the usual one with the ending `.play`, followed by the form of the facts if there is such a text.
pub fn playground_sentence(
    lang: Lang,
    note: &Note,
    node: Option<NodeId>,
    names: &Names,
    facts: Option<CaptionFacts>,
) -> Option<String> {
    let key = own_key(names.system, &format!("{}.play", template_key(lang, note, node, names)));
    if let Some(facts) = facts
        && let Some(template) = text(lang, &format!("{key}.{}", facts.form))
    {
        return Some(fill_note(lang, &fill(template, &facts.args), note, node, names));
    }
    Some(fill_note(lang, text(lang, &key)?, note, node, names))
}

/// The sentence for a note made at `node`, from the variant of its template that fits the arguments.
pub fn sentence(lang: Lang, note: &Note, node: Option<NodeId>, names: &Names) -> String {
    template(lang, note, node, names).map_or_else(|| format!("{note:?}"), |template| fill_note(lang, template, note, node, names))
}

/// Fills a template with a note's arguments. `{me}` is the node that made the note.
pub fn fill_note(lang: Lang, template: &str, note: &Note, node: Option<NodeId>, names: &Names) -> String {
    capital_unless_name(fill_arguments(lang, template, note, node, names), names)
}

/// Like [`fill_note`], for a part of a sentence.
pub fn fill_arguments(lang: Lang, template: &str, note: &Note, node: Option<NodeId>, names: &Names) -> String {
    let mut args: Vec<(&str, Arg)> = note
        .kind
        .args
        .iter()
        .zip(note.args)
        .map(|(&(name, ty), value)| (name, render::argument(lang, name, ty, value, names)))
        .collect();
    if std::ptr::eq(note.kind, &LIES) {
        args[2].1 = lie_name(lang, names.system, note.args[2]).unwrap_or("?").into();
    } else if is_tells(note) {
        let shown = |label: String| if label.is_empty() { word(lang, "traitor.nothing").to_owned() } else { label };
        args[1].1 = told_labels(note).into_iter().map(shown).collect::<Vec<_>>().join(", ").into();
    }
    if let Some(node) = node {
        args.push(("me", render::node(lang, names.nodes, node).into()));
    }
    fill_counts(lang, template, &args)
}

/// The name of the lie with this [number](lie_number).
fn lie_name(lang: Lang, system: &str, number: u64) -> Option<&'static str> {
    let mut ids = index::all().filter_map(|(key, _)| Some(key.strip_suffix(".name")?.rsplit_once("lie.")?.1));
    lie_text(lang, system, ids.find(|id| lie_number(id) == number)?, "name")
}

fn template(lang: Lang, note: &Note, me: Option<NodeId>, names: &Names) -> Option<&'static str> {
    text(lang, &template_key(lang, note, me, names))
}

fn template_key(lang: Lang, note: &Note, me: Option<NodeId>, names: &Names) -> String {
    let key = variant_key(lang, note, me, names);
    key_under_broken_rule(&key, names).unwrap_or(key)
}

/// The key of the sentence that replaces one which a broken rule of the run makes untrue: `paxos.adopts.under.first_reported`.
pub fn key_under_broken_rule(key: &str, names: &Names) -> Option<String> {
    let mut keys = names.nodes.broken_rules().iter().map(|rule| format!("{key}.under.{rule}"));
    keys.find(|key| index::text(key).is_some())
}

/// Whether a broken rule of the run changes a note's sentence.
pub fn is_reworded(note: &Note, names: &Names) -> bool {
    key_under_broken_rule(&variant_key(Lang::En, note, None, names), names).is_some()
}

/// A note's key, or that of the first variant that fits and exists, such as `raft.accepts.one`.
///
/// After the variants that its kind declares, any note can have `own` if it names its own node, and `same` if it names a node twice.
fn variant_key(lang: Lang, note: &Note, me: Option<NodeId>, names: &Names) -> String {
    let nodes = || note.kind.args.iter().zip(note.args).filter(|((_, ty), _)| *ty == ArgType::Node).map(|(_, node)| node);
    let names_own_node = me.is_some_and(|me| nodes().any(|node| node == u64::from(me.0)));
    let names_node_twice = nodes().enumerate().any(|(n, node)| nodes().take(n).any(|earlier| earlier == node));
    let declared = note.kind.variants.iter().map(|variant| (variant.name, variant.fits(note, names.cluster.servers)));
    let variants = declared.chain([("own", names_own_node), ("same", names_node_twice)]);
    let mut fitting = variants.filter(|(_, fits)| *fits).map(|(variant, _)| format!("{}.{variant}", note.kind.key));
    fitting.find(|key| text(lang, key).is_some()).unwrap_or_else(|| note.kind.key.to_owned())
}

/// The sentence for a verdict. If the verdict is unknown and its note has no template, reports the number of unchecked events.
pub fn verdict_sentence(lang: Lang, verdict: &Verdict, names: &Names) -> String {
    if verdict.status == Status::Unknown && text(lang, verdict.note.kind.key).is_none() {
        let events = verdict.note.args[0].to_string();
        return format(lang, "verdict.unchecked", &[("property", property_name(lang, verdict.property)), ("events", &events)]);
    }
    let sentence = with_property(lang, &sentence(lang, &verdict.note, subject(verdict), names), verdict);
    match &verdict.evidence {
        Some(evidence) if !evidence.remark.is_empty() => sentence + " " + &evidence.remark,
        _ => sentence,
    }
}

/// Like [`verdict_sentence`], for a run that has ended. It leaves out the words that are marked like `{~ so far}`.
pub fn final_verdict_sentence(lang: Lang, verdict: &Verdict, names: &Names) -> String {
    let node = subject(verdict);
    if let Some(template) = template(lang, &verdict.note, node, names)
        && let Some((before, marked)) = template.split_once("{~")
        && let Some((_, after)) = marked.split_once('}')
    {
        return with_property(lang, &fill_note(lang, &[before, after].concat(), &verdict.note, node, names), verdict);
    }
    verdict_sentence(lang, verdict, names)
}

/// A headline without a final period, and the sentences that go with it.
pub struct Report {
    pub headline: String,
    pub details: String,
}

/// A verdict in the two parts that its template marks: `Headline{.} Details.` or `Details{:} headline{.}`. `None` without marks.
pub fn verdict_report(lang: Lang, verdict: &Verdict, names: &Names) -> Option<Report> {
    let node = subject(verdict);
    let filled = |part: &str| with_property(lang, &fill_arguments(lang, part, &verdict.note, node, names), verdict);
    let (first, others) = template(lang, &verdict.note, node, names)?.split_once("{.}")?;
    Some(match first.split_once("{:} ") {
        Some((details, headline)) => {
            Report { headline: render::capital(filled(headline)), details: capital_unless_name(filled(details), names) + "." }
        }
        None => Report { headline: capital_unless_name(filled(first), names), details: filled(others.trim_start()) },
    })
}

/// The node that `{me}` stands for in a verdict.
fn subject(verdict: &Verdict) -> Option<NodeId> {
    verdict.evidence.as_ref()?.nodes.first().copied()
}

fn with_property(lang: Lang, text: &str, verdict: &Verdict) -> String {
    fill(text, &[("property", property_name(lang, verdict.property).into())])
}
