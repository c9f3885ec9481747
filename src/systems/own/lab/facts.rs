//! What the shared views and rows know about a run with a program.

use super::core::node::Node;
use super::core::server::{Server, records, saved};
use super::excerpt::{self, lists, members};
use super::journal::Journal;
use super::recording::causes;
use super::{Own, blame, checks, listing, logs, show, shown};
use netsplit_base::{Chunked, EventId, NodeId, NoteKind};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::invariants::BrokenInvariant;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Verdict;
use netsplit_sim::World;
use netsplit_sim::trace::Event;
use netsplit_toolkit::programs::{
    Blame, Cause, FailureStory, FieldChange, Halt, Listed, Lost, Printed, ProgramFacts, SentMessage, ShownField,
};
use netsplit_words::{Lang, Names};
use ref_cast::RefCast;
use std::rc::Rc;

/// The most fields of a node in a picture or its description. Inspect has all.
const FIELDS_MAX: usize = 6;

/// The most records of a program file that Inspect lists.
const RECORDS_MAX: usize = 10;

/// `None` if the run has no program.
pub(super) fn of(run: &dyn Run) -> Option<&dyn ProgramFacts> {
    CheckedWorld::<Own>::of(run).map(|run| Facts::ref_cast(run) as _)
}

#[derive(RefCast)]
#[repr(transparent)]
struct Facts(CheckedWorld<Own>);

impl Facts {
    fn world(&self) -> &World<Own> {
        self.0.world()
    }

    fn journal(&self) -> &Journal {
        &self.0.checks().journal
    }
}

impl ProgramFacts for Facts {
    fn campaign_note(&self) -> &'static NoteKind {
        &crate::core::server_notes::CAMPAIGNS
    }

    fn vote_note(&self) -> &'static NoteKind {
        &crate::core::server_notes::VOTES
    }

    fn sent(&self, id: EventId) -> Option<&dyn SentMessage> {
        Some(self.journal().sent(id)?)
    }

    fn sent_by(&self, event: EventId) -> Vec<(NodeId, &dyn SentMessage)> {
        self.journal().sent_by(event).map(|(to, sent)| (to, sent as _)).collect()
    }

    fn losses_since(&self, from_us: u64) -> Box<dyn Iterator<Item = Lost> + '_> {
        Box::new(self.journal().losses_since(from_us))
    }

    fn harmful_losses(&self) -> Vec<Lost> {
        self.journal().absence().map(|absence| absence.losses.clone()).unwrap_or_default()
    }

    fn halts(&self) -> &[Rc<Halt>] {
        &self.journal().halts
    }

    fn broken_invariant(&self) -> Option<&BrokenInvariant> {
        self.0.checks().checks.broken_invariant.as_deref()
    }

    fn command_replies(&self) -> Vec<&str> {
        let mut bodies = Vec::new();
        for host in self.world().hosts() {
            let Some(step) = host.core.server().filter(|server| server.failure().is_none()).and_then(Server::last_step) else {
                continue;
            };
            bodies.extend(step.answer.replies.iter().map(|reply| reply.text()));
        }
        bodies
    }

    fn marks(&self, node: NodeId) -> &[(Rc<str>, u64)] {
        server(self.world(), node).map_or(&[], Server::marks)
    }

    fn shows_commit_index(&self) -> Option<bool> {
        let mut has_entries = false;
        let mut has_commit = false;
        for server in self.world().hosts().iter().filter_map(|host| host.core.server()) {
            has_entries |= server.raft().has_shown_entries;
            has_commit |= server.raft().has_shown_commit;
        }
        has_entries.then_some(has_commit)
    }

    fn is_finishing(&self) -> bool {
        let (world, now_us) = (self.world(), self.world().kernel().now_us());
        let Own { ending: Some(ending), timing, .. } = world.deployment() else { return false };
        let has_turns = world.plan().workload.generator.as_ref().is_some_and(|generator| now_us < generator.end_us);
        let last_us = world.history().operations().last().map_or(0, |last| last.invoked.0).max(ending.at_us);
        // The final reads of a set or a counter need a quiet time after the last update, and then one more round.
        (has_turns && !ending.is_over(world)) || now_us < last_us + 2 * timing.quiet_us + 3 * timing.timeout_us
    }

    fn demands_progress(&self, verdict: &Verdict) -> bool {
        checks::demands_progress(verdict)
    }

    fn log(&self) -> Box<dyn Iterator<Item = &Printed> + '_> {
        let (recording, now_us) = (&self.world().deployment().recording, self.world().kernel().now_us());
        Box::new(self.journal().log.iter().chain(recording.iter().flat_map(move |recording| recording.log_until(now_us))))
    }

    fn last_result_is_update(&self) -> bool {
        let history = self.world().history();
        let Some(last) = history.returns().last().map(|place| &history.operations()[*place as usize]) else { return false };
        super::checks::calls::is_update(last)
    }

    fn unused(&self) -> Vec<NodeId> {
        self.world().deployment().recording.as_ref().map(|recording| recording.unused.clone()).unwrap_or_default()
    }

    fn empty_views(&self) -> &'static [&'static str] {
        let world = self.world();
        if logs::are_possible(world.deployment()) && !logs::are_kept(world) { &[logs::VIEW.id] } else { &[] }
    }

    fn shown(&self, node: NodeId) -> Option<Vec<(&str, &str)>> {
        Some(server(self.world(), node)?.shown().map(|json| members(json)).unwrap_or_default())
    }

    fn shown_json(&self, node: NodeId, path: &str) -> Option<&str> {
        shown::json_at(server(self.world(), node)?, path)
    }

    fn shown_value(&self, node: NodeId, path: &str) -> Option<FieldValue> {
        shown::value(self.shown_json(node, path)?)
    }

    fn shown_number(&self, node: NodeId, path: &str) -> Option<FieldValue> {
        shown::number(self.shown_json(node, path)?)
    }

    fn show_the_same(&self, node: NodeId, other: NodeId, path: &str) -> bool {
        self.shown_json(node, path).zip(self.shown_json(other, path)).is_some_and(|(json, other)| shown::are_same(json, other))
    }

    fn field_changes(&self, node: NodeId, name: &str) -> Option<&Chunked<FieldChange>> {
        self.journal().fields.changes(node, name)
    }

    fn saved(&self, node: NodeId) -> Option<String> {
        let slots = self.world().hosts().get(node.index())?.disk.slots();
        if !self.world().deployment().design.policy.has_file {
            return saved(slots.iter()).map(|record| record.json.to_string());
        }
        let latest = Vec::from_iter(records(slots.latest(RECORDS_MAX)));
        (!slots.is_empty()).then(|| format!("[{}]", latest.join(",")))
    }

    fn unlisted_records(&self, node: NodeId) -> usize {
        let host = self.world().hosts().get(node.index()).filter(|_| self.world().deployment().design.policy.has_file);
        host.map_or(0, |host| host.disk.slots().len().saturating_sub(RECORDS_MAX))
    }

    fn halt(&self, node: NodeId) -> Option<&Halt> {
        server(self.world(), node)?.failure()?;
        self.journal().halts.iter().rfind(|halt| halt.node == node).map(|halt| &**halt)
    }

    fn lacks(&self, node: NodeId) -> Option<i64> {
        let value = self.journal().absence().filter(|absence| absence.nodes.contains(&node))?.value;
        self.shown(node)?.iter().all(|(_, json)| !lists(json, value)).then_some(value)
    }

    fn fields(&self) -> Vec<Vec<ShownField>> {
        let nodes = || (0..self.world().plan().cluster.servers).map(NodeId);
        let shown = Vec::from_iter(nodes().map(|node| self.shown(node).unwrap_or_default()));
        // The list in which other servers have the missing value.
        let gap = self
            .journal()
            .absence()
            .and_then(|absence| Some((shown.iter().flatten().find(|(_, json)| lists(json, absence.value))?.0, absence.value)));
        let field = |&(name, json): &(&str, &str)| {
            let around = gap.filter(|(list, _)| *list == name).and_then(|(_, value)| excerpt::field_around(name, json, value));
            around.unwrap_or_else(|| excerpt::field(name, json))
        };
        let has_logs = logs::are_kept(self.world());
        let of_node = |node: NodeId| match self.world().core(node) {
            Node::Server(server) => shown[node.index()]
                .iter()
                .filter(|(name, _)| !is_on_node(server, name, has_logs))
                .take(FIELDS_MAX)
                .map(field)
                .collect(),
            Node::Service(service) => {
                service.entries().take(FIELDS_MAX).map(|(key, value)| field(&(key.trim_matches('"'), value))).collect()
            }
            Node::Client(_) => Vec::new(),
        };
        nodes().map(of_node).collect()
    }

    fn listed(&self, verdict: &Verdict) -> Vec<Listed> {
        listing::listed(self.world(), self.journal(), verdict)
    }

    fn operation_label(&self, lang: Lang, place: usize) -> String {
        listing::label(self.world(), self.journal(), lang, place)
    }

    fn decisive(&self) -> Option<Verdict> {
        listing::decisive(self.0.verdicts())
    }

    fn backdated(&self) -> Option<Verdict> {
        self.0.checks().checks.backdated(self.world())
    }

    fn blame(&self, verdict: &Verdict) -> Blame {
        blame::blame(self.world(), self.0.checks(), verdict)
    }

    fn failure(&self, lang: Lang, names: &Names) -> Option<FailureStory> {
        let failure = logs::story::told(&self.0)?;
        let logs::story::Story { title, steps, .. } = logs::story::of_failure(&self.0, lang, names)?;
        Some(FailureStory { property: failure.property, at_us: failure.at_us, event: failure.event, title, steps })
    }

    fn cause(&self, event: &Event) -> Option<Cause> {
        causes::cause(self.world().deployment(), self.journal(), event)
    }
}

fn server(world: &World<Own>, node: NodeId) -> Option<&Server> {
    world.hosts().get(node.index())?.core.server()
}

fn is_on_node(server: &Server, field: &str, has_logs: bool) -> bool {
    (field == "log" && has_logs && server.raft().is_log_shown)
        || (field == "term" && server.term().is_some())
        || (field == "role" && show::role(server) != crate::roles::SERVER.view)
}
