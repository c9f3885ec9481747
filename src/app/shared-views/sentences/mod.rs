//! The sentence for an event or an action, in the terms of the run's system.

mod finding;
mod routine_events;
mod world;

use netsplit_base::{Level, NodeId, Note, NoteKind};
use netsplit_contract::inspect::NodeBefore;
use netsplit_contract::run::Run;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{Event, EventClass, EventKind};
use netsplit_sim::traitor::notes::{is_second_face, is_tells};
use netsplit_toolkit::{entry, is_always_told, narration_of};
use netsplit_words::{Lang, Names, fill_note, format, sentence, text};

pub use finding::{FindingRow, FindingStep, finding_rows};
pub use routine_events::message_sentence;
pub(crate) use routine_events::plain;
pub use world::extra_actions_sentence;
pub use world::{action_sentence, action_title, cut_label, event_sentence};

/// Optional facts about an event that make its sentence more specific.
#[derive(Clone, Copy, Debug, Default)]
pub struct Context<'a> {
    /// The action that was executed, for planned actions and user actions.
    pub action: Option<&'a Action>,
    /// The node of the event as it was just before: "S1, the leader of term 3".
    pub before: Option<&'a NodeBefore>,
}

/// An event's sentence, with the facts that filters and panels need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// Key in the catalog, e.g. `raft.becomes-leader`, `world.crashed`.
    pub key: &'static str,
    /// The level of detail at which it is shown.
    pub level: Level,
    /// The rule that decided, if one did.
    pub rule: Option<&'static str>,
    /// A key event, which captions prefer to others of the same level.
    pub is_major: bool,
    /// The rendered, translated sentence.
    pub text: String,
}

/// The sentence about a client's work on the user's request: that of the last note with a `.you` template.
pub fn for_user(lang: Lang, notes: &[Note], node: Option<NodeId>, names: &Names) -> Option<String> {
    notes.iter().rev().find_map(|note| Some(fill_note(lang, text(lang, &format!("{}.you", note.kind.key))?, note, node, names)))
}

/// The main sentence for an event: the most important of its notes and the event itself. On a tie, a note beats the event and a
/// later note beats an earlier one, except that a user action is described as such.
pub fn headline(lang: Lang, event: &Event, context: Context<'_>, notes: &[Note], names: &Names) -> Headline {
    if let [first, own @ ..] = notes
        && is_second_face(first)
    {
        let plain = headline(lang, event, context, own, names);
        return Headline { text: format(lang, "traitor.as-second-face", &[("sentence", &plain.text)]), ..plain };
    }
    let EventClass { key, level } = event.class();
    let own = || {
        if let Some(text) = notes.last().filter(|note| is_tells(note)).and_then(|_| for_user(lang, notes, event.node(), names)) {
            return Headline { key, level, rule: None, is_major: false, text };
        }
        let mut text = event_sentence(lang, event, context, names);
        if event.by_hand() && (event.kind == EventKind::Invoked || event.is_system_action()) {
            text.extend(for_user(lang, notes, event.node(), names).map(|more| format!(" {more}")));
        }
        Headline { key, level, rule: None, is_major: false, text }
    };
    // `min_by_key` keeps the first of equals.
    let Some(note) = notes.iter().rev().min_by_key(|note| note.kind.level) else { return own() };
    if level < note.kind.level || (level == note.kind.level && event.by_hand()) {
        return own();
    }
    let text = sentence(lang, note, event.node(), names);
    let NoteKind { key, level, rule, is_major, .. } = *note.kind;
    Headline { key, level, rule, is_major, text }
}

/// The key of a routine event's [`headline`], if that is a note and the event's only line in the story. It words nothing.
pub fn only_story_key(run: &dyn Run, event: &Event, notes: &[Note]) -> Option<&'static str> {
    let main = notes.iter().rfind(|note| note.kind.level == Level::Story)?;
    let is_routine = matches!(event.kind, EventKind::Delivered | EventKind::TimerFired | EventKind::Persisted);
    let has_more = notes.iter().any(|note| is_second_face(note) || is_always_told(note.kind.key));
    (is_routine && !has_more && (narration_of(run).explanations)(run, event, Lang::En).is_empty()).then_some(main.kind.key)
}

/// Looks up a key in the system, then in the system it is built on, then in the common texts: `raft.epoch.name`, `epoch.name`.
pub fn system_text(lang: Lang, system: &str, key: &str) -> &'static str {
    let of = |system: &str| text(lang, &format!("{system}.{key}"));
    of(system).or_else(|| entry(system)?.base.and_then(of)).or_else(|| text(lang, key)).unwrap_or_default()
}
