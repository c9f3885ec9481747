//! What an onlooker can find out about a run, without asking the code that words it.

use super::template::Arguments;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, NodeStatus, NodeView, OperationView};
use netsplit_contract::run::Run;
use netsplit_lab::playback::Playback;
use netsplit_sim::plan::{Action, Plan};
use netsplit_view::rows::EventRow;
use netsplit_words::{self as words, Lang};
use std::cell::OnceCell;

pub(super) struct Observer<'a> {
    pub(super) lab: &'a Playback,
    pub(super) run: &'a dyn Run,
    pub(super) plan: Plan,
    pub(super) now_us: u64,
    pub(super) nodes: Vec<NodeView>,
    cuts: Vec<(NodeId, NodeId)>,
    /// What the clocks' processes know. It takes the whole trace to find out.
    pub(super) knowledge: OnceCell<Vec<Vec<usize>>>,
}

impl<'a> Observer<'a> {
    pub(super) fn of(lab: &'a Playback) -> Observer<'a> {
        let run = lab.run().session().run();
        let mut cuts = run.cut_links();
        cuts.extend(run.links().iter().filter(|link| link.loss_ppm.contains(&1_000_000)).map(|link| (link.from, link.to)));
        Observer {
            lab,
            run,
            plan: lab.run().session().plan(),
            now_us: lab.cursor().at_us,
            nodes: run.nodes(),
            cuts,
            knowledge: OnceCell::new(),
        }
    }

    pub(super) fn whereabouts(&self) -> String {
        let actions = Vec::from_iter(self.plan.interventions.iter().map(|done| (done.at.at_us, &done.action)));
        let settings = Vec::from_iter(self.plan.settings.iter().map(|setting| (&setting.name, setting.value)));
        format!("at {} µs, seed {}, with {settings:?}, after {actions:?}", self.now_us, self.plan.seed)
    }

    /// The nodes that an argument names.
    pub(super) fn list(&self, arguments: &Arguments, name: &str) -> Vec<NodeId> {
        let text = arguments.text(name).replace(" and ", ", ").to_lowercase();
        let names = self.run.naming();
        let is_named = |id: &NodeId| text.split(", ").any(|one| one == words::node_name(Lang::En, *id, names).to_lowercase());
        self.nodes.iter().map(|node| node.id).filter(is_named).collect()
    }

    /// The node that an argument names; the first node if it is missing.
    pub(super) fn node(&self, arguments: &Arguments, name: &str) -> NodeId {
        self.list(arguments, name).first().copied().unwrap_or(NodeId(0))
    }

    pub(super) fn setting(&self, name: &str) -> i64 {
        netsplit_toolkit::playground::setting_value(&self.plan, name)
    }

    pub(super) fn view(&self, node: NodeId) -> &NodeView {
        &self.nodes[node.index()]
    }

    pub(super) fn role(&self, node: NodeId) -> &'static str {
        self.view(node).role.name()
    }

    pub(super) fn field(&self, node: NodeId, name: &str) -> Option<&FieldValue> {
        let found = self.view(node).fields.iter().find(|field| field.key.rsplit('.').next() == Some(name));
        found.map(|field| &field.value)
    }

    pub(super) fn number(&self, node: NodeId, name: &str) -> i64 {
        if let Some(FieldValue::Int(number)) = self.field(node, name) { *number } else { 0 }
    }

    pub(super) fn runs(&self, node: NodeId) -> bool {
        self.view(node).status == NodeStatus::Running
    }

    pub(super) fn is_paused(&self, node: NodeId) -> bool {
        self.view(node).status == NodeStatus::Paused
    }

    pub(super) fn is_down(&self, node: NodeId) -> bool {
        !self.runs(node) && !self.is_paused(node)
    }

    /// The least time that a request and its reply take, on the slowest link.
    pub(super) fn round_trip_us(&self) -> u64 {
        let delays = self.run.links().into_iter().filter_map(|link| link.delay_us).map(|(least, _)| least);
        2 * delays.max().unwrap_or(self.plan.network.default.delay_us_min)
    }

    pub(super) fn has_cuts(&self) -> bool {
        !self.cuts.is_empty()
    }

    pub(super) fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.runs(to) && !self.cuts.contains(&(from, to)) && !self.cuts.contains(&(to, from))
    }

    /// The servers that vote. The locks' last server is their storage.
    pub(super) fn members(&self) -> Vec<NodeId> {
        (0..self.plan.cluster.servers - u16::from(self.plan.system == "lock")).map(NodeId).collect()
    }

    pub(super) fn majority(&self) -> usize {
        self.members().len() / 2 + 1
    }

    pub(super) fn count_members(&self, fits: impl Fn(NodeId) -> bool) -> usize {
        self.members().into_iter().filter(|member| fits(*member)).count()
    }

    pub(super) fn reached_by(&self, node: NodeId) -> usize {
        self.count_members(|member| self.reaches(node, member))
    }

    pub(super) fn running_clients(&self) -> Vec<NodeId> {
        self.nodes.iter().filter(|node| node.client && self.runs(node.id)).map(|node| node.id).collect()
    }

    pub(super) fn open_request(&self, client: NodeId) -> Option<OperationView> {
        self.run.latest_operations(client).into_iter().find(|operation| operation.returned_us.is_none())
    }

    pub(super) fn waited_us(&self, client: NodeId) -> u64 {
        self.open_request(client).map_or(0, |open| self.now_us - open.invoked_us)
    }

    /// The outcome of the client's latest request that has ended.
    pub(super) fn last_outcome(&self, client: NodeId) -> &'static str {
        let ended = self.run.latest_operations(client).into_iter().find(|operation| operation.returned_us.is_some());
        ended.map_or("none", |operation| operation.outcome)
    }

    /// The running leader that reaches a majority, if there is one.
    pub(super) fn leader(&self) -> Option<NodeId> {
        let mut leaders = self.members();
        leaders.retain(|node| self.runs(*node) && self.role(*node) == "leader" && self.reached_by(*node) >= self.majority());
        leaders.into_iter().max_by_key(|node| self.view(*node).epoch)
    }

    /// Whether one of the latest events, up to this many, has this note at this node.
    pub(super) fn has_noted(&self, node: NodeId, key: &str, events: u64) -> bool {
        let position = self.lab.cursor().event;
        let mut rows = (position.saturating_sub(events)..position).rev().filter_map(|n| self.lab.run().event(n));
        rows.any(|row| row.node == Some(node) && (row.key == key || row.notes.iter().any(|note| note.key == key)))
    }

    /// The events that have a note with one of these keys, latest first.
    pub(super) fn noted(&self, keys: &'static [&'static str]) -> impl Iterator<Item = EventRow> {
        let rows = (0..self.lab.cursor().event).rev().filter_map(|n| self.lab.run().event(n));
        rows.filter(|row| row.notes.iter().any(|note| keys.contains(&note.key)))
    }

    pub(super) fn has_skew(&self) -> bool {
        self.plan.interventions.iter().any(|done| matches!(done.action, Action::Clock { .. }))
    }

    /// The node at which the latest event happened.
    pub(super) fn latest_node(&self) -> NodeId {
        let latest = self.lab.run().session().event(self.lab.cursor().event.saturating_sub(1));
        latest.and_then(|event| event.node()).unwrap_or(NodeId(0))
    }
}
