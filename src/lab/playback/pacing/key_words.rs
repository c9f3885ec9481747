//! Shows a key moment, and tells it in the third person.

use super::Pacer;
use super::key_moments::{KeyKind, KeyMoment, TakenAction};
use super::scout::Highlight;
use crate::playback::Playback;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::NodeBefore;
use netsplit_contract::pair::part;
use netsplit_sim::plan::Action;
use netsplit_view::rows::RowContext;
use netsplit_view::sentences::action_sentence;
use netsplit_words::{self as words, render};

/// The most characters of a title that is made from a sentence.
const TITLE_MAX: usize = 64;
/// The most actions of one press that get a sentence.
const TOLD_MAX: usize = 4;

/// The words of a key moment. A decisive event's callout is `Playback::pacing().callout`.
#[derive(Default)]
pub(in crate::playback) struct KeyWords {
    /// One line, without a full stop.
    pub(in crate::playback) title: String,
    /// What happened, in full sentences. It is empty if the title says it all.
    pub(in crate::playback) sentence: String,
}

impl KeyMoment {
    /// The key of the sentence that says what a common fault or repair means.
    pub(in crate::playback) fn consequence(&self) -> Option<&'static str> {
        let KeyKind::Actions(press) = &self.kind else { return None };
        match main_action(without_replaced_partition(press)).action {
            Action::Crash(_) => Some("slides.crash"),
            Action::Restart { empty: false, .. } => Some("slides.restart"),
            Action::Pause(_) => Some("slides.pause"),
            Action::Resume(_) => Some("slides.resume"),
            Action::Cut(_) => Some("slides.cut"),
            Action::Heal(_) => Some("slides.heal"),
            _ => None,
        }
    }
}

impl Playback {
    /// Begins the seek to a key moment, for a caller that works in slices.
    pub(in crate::playback) fn seek_key_moment(&mut self, moment: &KeyMoment) {
        match moment.kind {
            KeyKind::Service(_) => self.seek_time(moment.at_us),
            _ => self.seek_event(moment.position),
        };
    }

    /// Moves the cursor and the focus to a key moment of this branch. Pictures then have its callout, until the cursor moves.
    pub(in crate::playback) fn show_key_moment(&mut self, moment: &KeyMoment) -> KeyWords {
        self.seek_key_moment(moment);
        self.work(&mut |_| false);
        self.pacer = None;
        let told = match &moment.kind {
            KeyKind::Actions(press) => Some(self.action_words(press)),
            KeyKind::Decisive(highlight) => self.dwell_on(highlight),
            KeyKind::Violation(property) => {
                self.focus_on_latest();
                self.violation_words(property)
            }
            KeyKind::Service(which) => {
                self.set_focus(*which);
                self.service(*which).map(|service| KeyWords { title: service.headline, sentence: service.reason })
            }
        };
        told.unwrap_or_default()
    }

    fn dwell_on(&mut self, highlight: &Highlight) -> Option<KeyWords> {
        self.set_focus(highlight.run());
        let mut pacer = Pacer::new(&self.session);
        pacer.dwell(0.0, highlight.clone());
        self.pacer = Some(pacer);
        let title = self.fill_for(highlight, &format!("{}.title", highlight.kind.meaning));
        Some(KeyWords { title: self.with_run_name(highlight.run(), title), sentence: self.caption_of(highlight)?.text })
    }

    fn violation_words(&mut self, property: &str) -> Option<KeyWords> {
        let RowContext { lang, names } = *self.row_context();
        let verdict = self.session.run().verdicts().into_iter().find(|verdict| verdict.property == property)?;
        let title = words::format(lang, "slides.violated", &[("property", words::property_name(lang, property))]);
        let mut sentence = words::verdict_sentence(lang, &verdict, &names);
        let notes = self.latest()?.notes;
        let before_verdict = notes.iter().take_while(|note| note.key != verdict.note.kind.key);
        if let Some(cause) = before_verdict.min_by_key(|note| note.level)
            && !sentence.starts_with(cause.text.trim_end_matches('.'))
        {
            sentence = format!("{} {sentence}", cause.text);
        }
        Some(KeyWords { title: self.with_run_name(self.focus(), title), sentence })
    }

    fn action_words(&mut self, press: &[TakenAction]) -> KeyWords {
        let lang = self.row_context().lang;
        let press = without_replaced_partition(press);
        // Messages that are lost with a fault need no sentence.
        let mut told = vec![&press[0]];
        told.extend(press[1..].iter().filter(|taken| taken.action.emptied_link().is_none()));
        let main = main_action(press);
        if matches!(main.action, Action::Pause(_) | Action::Resume(_)) {
            // The held link only stands for the message that the paused process has not sent.
            told.retain(|taken| !matches!(taken.action, Action::Hold(_) | Action::Release(_)));
        }
        let earlier = press[0].index.checked_sub(1).and_then(|index| self.session.player_after(index));
        let title = self.process_title(&told, main).unwrap_or_else(|| self.short_title(main));
        let mut sentences = Vec::new();
        for &taken in &told {
            let before = match (&earlier, taken.action.node()) {
                (Some(player), Some(node)) => part(player.run(), RunSide::First).node_before(node),
                _ => None,
            };
            let sentence = self.third_person(taken, before.as_ref());
            match sentence.strip_prefix(&format!("{title}.")) {
                Some("") if told.len() == 1 => sentences.extend(self.first_effect(taken)),
                Some(rest) if told.len() == 1 => sentences.push(rest.trim().to_owned()),
                _ => sentences.push(sentence),
            }
        }
        let are_alike = process_key(&main.action).is_some() && told.iter().all(|taken| is_like(taken, main));
        if are_alike && told.len() > 1 {
            sentences.clear();
        } else if sentences.len() > TOLD_MAX {
            let more = sentences.split_off(TOLD_MAX).len().to_string();
            sentences.push(words::format(lang, "slides.more-changes", &[("n", &more)]));
        }
        KeyWords { title, sentence: sentences.join(" ") }
    }

    fn third_person(&self, taken: &TakenAction, before: Option<&NodeBefore>) -> String {
        let (context, action) = self.wording(&taken.event, Some(taken.action.clone()));
        action_sentence(context.lang, action.as_ref().unwrap_or(&taken.action), false, before, &context.names)
    }

    /// Such as `S3 and S4 crash`; `None` if the main action is not about a process.
    fn process_title(&self, press: &[&TakenAction], main: &TakenAction) -> Option<String> {
        let RowContext { lang, names } = self.context_of(RunSide::First);
        let template = words::word(*lang, process_key(&main.action)?);
        let nodes: Vec<NodeId> =
            press.iter().filter(|taken| is_like(taken, main)).filter_map(|taken| taken.action.node()).collect();
        let who = render::nodes(*lang, &nodes, names.nodes);
        let args = [("who", render::Arg::Words(who)), ("many", render::Arg::Number(nodes.len() as u64))];
        Some(render::capital_unless_name(render::fill(template, &args), names))
    }

    fn short_title(&self, taken: &TakenAction) -> String {
        let title = first_clause(&self.third_person(taken, None)).to_owned();
        if title.chars().count() > TITLE_MAX { self.action_title(&taken.action) } else { title }
    }

    /// What a node does at once about a request or a command.
    fn first_effect(&self, taken: &TakenAction) -> Option<String> {
        if self.hides_answers() || !matches!(taken.action, Action::Request { .. } | Action::System { .. } | Action::Choose(_)) {
            return None;
        }
        let note = self.event(taken.index)?.notes.into_iter().min_by_key(|note| note.level)?;
        Some(note.text)
    }
}

/// The key of the title for an action on one or more processes.
fn process_key(action: &Action) -> Option<&'static str> {
    match action {
        Action::Crash(_) => Some("slides.crash.title"),
        Action::Restart { empty: false, .. } => Some("slides.restart.title"),
        Action::Pause(_) => Some("slides.pause.title"),
        Action::Resume(_) => Some("slides.resume.title"),
        _ => None,
    }
}

fn is_like(taken: &TakenAction, main: &TakenAction) -> bool {
    process_key(&taken.action) == process_key(&main.action)
}

/// To change a partition, the board heals it and cuts again. Only the result is told.
fn without_replaced_partition(press: &[TakenAction]) -> &[TakenAction] {
    match press {
        [first, second, ..] if matches!((&first.action, &second.action), (Action::Heal(_), Action::Cut(_))) => &press[1..],
        _ => press,
    }
}

/// Whether the later action takes the earlier one back, so that no picture can show both.
pub(super) fn reverses(earlier: &Action, later: &Action) -> bool {
    if matches!((earlier, later), (Action::Cut(_), Action::Heal(_))) {
        return true;
    }
    process_key(earlier).is_some() && process_key(later).is_some() && earlier.node() == later.node()
}

/// The action after which a press is named.
fn main_action(press: &[TakenAction]) -> &TakenAction {
    press.iter().find(|taken| process_key(&taken.action).is_some()).unwrap_or(&press[0])
}

/// A text up to its first full stop or colon.
fn first_clause(text: &str) -> &str {
    let end = [". ", ": "].iter().filter_map(|mark| text.find(mark)).min();
    text[..end.unwrap_or(text.len())].trim_end_matches('.')
}
