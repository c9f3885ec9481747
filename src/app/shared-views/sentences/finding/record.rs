//! The replay of a finding, with everything that its sentences need.

use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, Note};
use netsplit_contract::inspect::{Mutant, NodeBefore, SystemInfo, Verdict};
use netsplit_contract::run::Run;
use netsplit_search::Finding;
use netsplit_sim::plan::{Action, MessageAct};
use netsplit_sim::trace::{Event, EventKind, Loss, Sink};
use netsplit_timeline::player::{Player, Stepped};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::program_facts;
use netsplit_words::{self as words, Names};

/// One event of the run.
pub(super) struct Entry {
    pub(super) event: Event,
    pub(super) notes: Vec<Note>,
    /// The planned action or intervention that the event executes. A chosen item has none.
    pub(super) action: Option<Box<Action>>,
    /// Whether an action made the event happen out of turn.
    pub(super) is_chosen: bool,
    /// The state of a node that crashes or is paused.
    pub(super) node: Option<Box<NodeBefore>>,
    /// The request of an invocation, as text.
    pub(super) request: Option<String>,
    /// The loss that follows if the action drops a message. Its sentence names the kind of message.
    pub(super) loss: Option<Box<Event>>,
    /// The summary of the message that the event delivers, loses or drops, if the run has a program.
    pub(super) message: Option<String>,
}

impl Entry {
    /// Adds the facts that only the run has, just after the event.
    fn complete(&mut self, action: Option<&Action>, run: &dyn Run) {
        let event = self.event;
        self.action =
            action.filter(|action| event.kind == EventKind::Acted || !matches!(action, Action::Choose(_))).cloned().map(Box::new);
        match (event.kind, action) {
            (EventKind::Crashed | EventKind::Paused, _) => {
                let node = event.node().and_then(|node| run.node(node));
                self.node = node.map(|node| Box::new(NodeBefore { node, last_write: None, request: None }));
            }
            (EventKind::Invoked, _) => {
                let latest =
                    run.operations(1).pop().filter(|own| (Some(own.client), own.invoked_us) == (event.node(), event.at_us));
                self.request = latest.map(|own| own.request);
            }
            (EventKind::Acted, Some(Action::Message { message, act: MessageAct::Drop })) => {
                let dropped = run.brief_messages().into_iter().find(|dropped| dropped.id == *message);
                let loss =
                    |sub, peer| Event { id: *message, kind: EventKind::Lost, sub, peer, detail: Loss::Chance as u32, ..event };
                self.loss = dropped.map(|dropped| Box::new(loss(dropped.kind, dropped.to)));
            }
            _ => {}
        }
        let item = self.loss.as_ref().map_or(event.item, |loss| loss.id);
        self.message = program_facts(run).and_then(|facts| facts.sent(item)).map(|sent| sent.summary());
    }
}

/// The run of a finding, up to its goal.
pub(super) struct Record {
    pub(super) entries: Vec<Entry>,
    pub(super) info: &'static SystemInfo,
    pub(super) names: Names,
    /// The rules that the plan breaks.
    pub(super) broken: Vec<Mutant>,
    /// The verdict on the violated property; `None` if the goal is a condition.
    pub(super) verdict: Option<Verdict>,
}

impl Record {
    /// `None` if the finding's plan cannot run.
    pub(super) fn of(finding: &Finding) -> Option<Record> {
        let plan = &finding.plan;
        let mut player = Player::new(toolkit::open(plan).ok()?);
        let (info, names) = (player.run().info(), Names::of(player.run()));
        let broken = info.mutants.iter().filter(|mutant| plan.mutants.iter().any(|id| id == mutant.id)).copied().collect();
        let mut record = Record { entries: Vec::new(), info, names, broken, verdict: None };
        // A planned choice is one event, and its item is a later one.
        let mut chosen = Vec::new();
        while player.position() < finding.position {
            let next = plan.interventions.get(player.next_intervention());
            let action = match player.step(&plan.interventions, &mut record) {
                Stepped::Quiet => break,
                Stepped::Missed { .. } => continue,
                Stepped::Acted(_) => next.map(|done| &done.action),
                Stepped::Event(event) => planned(event.item).and_then(|n| plan.faults.get(n)).map(|fault| &fault.action),
            };
            if let Some(Action::Choose(item)) = action {
                chosen.push(*item);
            }
            let entry = record.entries.last_mut()?;
            entry.is_chosen = chosen.contains(&entry.event.item);
            chosen.retain(|item| *item != entry.event.item && entry.event.kind != EventKind::Missed);
            entry.complete(action, player.run());
        }
        record.verdict =
            player.run().verdicts().into_iter().find(|verdict| Some(verdict.property) == finding.property.as_deref());
        Some(record)
    }

    /// Whether a broken rule decided what a note reports, or changes its meaning.
    pub(super) fn is_by_broken_rule(&self, note: &Note) -> bool {
        self.broken.iter().any(|mutant| Some(mutant.rule) == note.kind.rule) || words::is_reworded(note, &self.names)
    }
}

/// The number of a planned action, if the item is one.
fn planned(item: EventId) -> Option<usize> {
    item.some().filter(|item| item.place().kind() == PlaceKind::Plan).map(|item| item.n() as usize)
}

impl Sink for Record {
    fn event(&mut self, event: &Event) {
        self.entries.push(Entry {
            event: *event,
            notes: Vec::new(),
            action: None,
            is_chosen: false,
            node: None,
            request: None,
            loss: None,
            message: None,
        });
    }

    fn note(&mut self, note: &Note) {
        self.entries.last_mut().into_iter().for_each(|entry| entry.notes.push(*note));
    }
}
