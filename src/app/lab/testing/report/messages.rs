//! The last messages of a run: those that led to its violation, and the latest ones that are not routine.

use super::text::{columns, field_text, listed};
use crate::playback::Playback;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::MessageView;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::trace::{Event, EventKind, Loss};
use netsplit_timeline::Session;
use netsplit_toolkit::program_facts;
use netsplit_words::{self as words, Lang};

/// The number of messages in a report.
const MESSAGES_MAX: usize = 8;
/// How many of them may be causes of the violation.
const CAUSES_MAX: usize = 4;
/// The number of latest messages among which the others are chosen. Reading one takes a short replay.
const CANDIDATES_MAX: usize = 60;
/// The number of events that are searched for those.
const EVENTS_MAX: usize = 2_000;
/// The number of causes that are followed. A periodic timer would lead back to the start of the run.
const CHAIN_MAX: usize = 12;

/// A message that has arrived or was lost.
pub(super) struct Message {
    /// The index of that event.
    index: u64,
    event: Event,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    content: String,
    /// Whether its system calls it routine traffic, such as a heartbeat.
    is_routine: bool,
}

/// The messages of a report, oldest first. `violation` is the index of the violating event.
pub(super) fn last_messages(session: &Session, which: RunSide, violation: Option<u64>) -> Vec<Message> {
    let causes = std::iter::successors(violation, |index| session.log().cause(*index)).take(CHAIN_MAX);
    let mut chosen = Vec::from_iter(causes.filter_map(|index| Message::at(session, which, index)).take(CAUSES_MAX));

    let latest = (0..session.cursor().position).rev().take(EVENTS_MAX);
    let mut reserve = Vec::new();
    for message in latest.filter_map(|index| Message::at(session, which, index)).take(CANDIDATES_MAX) {
        if chosen.len() == MESSAGES_MAX {
            break;
        }
        if chosen.iter().any(|other| other.index == message.index) {
            continue;
        }
        if message.is_routine || chosen.iter().any(|other| other.is_like(&message)) {
            reserve.push(message);
        } else {
            chosen.push(message);
        }
    }
    chosen.extend(reserve);
    chosen.truncate(MESSAGES_MAX);
    chosen.sort_by_key(|message| message.index);
    chosen
}

/// A heading and a line for each message, or nothing if there is none.
pub(super) fn message_lines(playback: &Playback, which: RunSide, messages: &[Message]) -> Vec<String> {
    if messages.is_empty() {
        return Vec::new();
    }
    let names = playback.run.session().part(which).naming();
    let mut lines = vec![playback.run.labels().with_run_name(which, "Last messages:".to_owned())];
    lines.extend(columns(messages.iter().map(|message| message.cells(&names)).collect()));
    lines
}

impl Message {
    /// `None` if the event with this index neither delivers nor loses a message of this run.
    fn at(session: &Session, which: RunSide, index: u64) -> Option<Message> {
        let event = session.log().event(index)?;
        if event.id.which() != which || !matches!(event.kind, EventKind::Delivered | EventKind::Lost) {
            return None;
        }
        let link = event.item.place();
        let mut message = Message { index, event, from: link.node(), to: link.to(), content: String::new(), is_routine: false };
        let run = session.part(which);
        if let Some(sent) = program_facts(run).and_then(|facts| facts.sent(event.item)) {
            message.content = listed(&[sent.summary()]);
            return Some(message);
        }
        let kind = run.info().messages.get(usize::from(event.sub));
        let mut parts = vec![kind.map_or("?", |kind| kind.name).to_owned()];
        if let Some(view) = in_flight_before(session, index, &event) {
            let names = run.naming();
            parts.extend(view.fields.iter().map(|field| field_text(field.key, &field.value, &names)));
            message.is_routine = view.faint;
        }
        message.content = listed(&parts);
        Some(message)
    }

    fn is_like(&self, other: &Message) -> bool {
        (self.from, self.to, self.event.kind, &self.content) == (other.from, other.to, other.event.kind, &other.content)
    }

    fn cells(&self, names: &NodeNames) -> [String; 3] {
        let time = words::time(Lang::En, self.event.at_us);
        let route = format!("{} -> {}", names.name(self.from), names.name(self.to));
        let fate = match self.event.loss() {
            None => "",
            Some(Loss::Chance | Loss::Hand) => "(lost) ",
            Some(Loss::Cut) => "(lost in a partition) ",
            Some(Loss::ReceiverDown) => "(lost, receiver down) ",
            Some(Loss::QueueFull) => "(lost, queue full) ",
        };
        [time, route, format!("{fate}{}", self.content)]
    }
}

/// The trace has only a message's kind, so this reads the content from the run just before the message's last event.
fn in_flight_before(session: &Session, index: u64, event: &Event) -> Option<MessageView> {
    let mut before = session.log().before(index)?;
    let in_flight = before.slice(u64::MAX)?.messages();
    in_flight.into_iter().find(|message| message.id == event.item)
}
