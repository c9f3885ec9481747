//! What an onlooker can find out about a run, without asking the code that words it.

use super::template::Arguments;
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::{FieldValue, NodeStatus, NodeView, OperationView};
use netsplit_contract::run::Run;
use netsplit_lab::playback::Playback;
use netsplit_shared_views::rows::EventRow;
use netsplit_sim::links::Links;
use netsplit_sim::plan::{Action, Plan};
use netsplit_sim::trace::EventKind;
use netsplit_words::{self as words, Lang};
use std::cell::OnceCell;

/// A callout's event is among this many latest ones, even if several share it.
pub(super) const RECENT: u64 = 150;

/// A note of a node, with its event.
#[derive(Clone, Copy)]
pub(super) struct Noted {
    pub(super) event: u64,
    pub(super) at_us: u64,
    pub(super) node: NodeId,
    note: Note,
}

impl Noted {
    pub(super) fn number(&self, name: &str) -> u64 {
        self.note.args[self.note.kind.args.iter().position(|(known, _)| *known == name).expect(name)]
    }
}

pub(super) struct Observer<'a> {
    pub(super) lab: &'a Playback,
    pub(super) run: &'a dyn Run,
    pub(super) plan: Plan,
    pub(super) now_us: u64,
    pub(super) nodes: Vec<NodeView>,
    cuts: Vec<(NodeId, NodeId)>,
    /// All notes up to the cursor, oldest first.
    notes: OnceCell<Vec<Noted>>,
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
            plan: lab.run().session().plan().alone(lab.run().focus()),
            now_us: lab.cursor().at_us,
            nodes: run.nodes(),
            cuts,
            notes: OnceCell::new(),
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

    /// The servers that vote. The locks' last server is their storage, and the regions have DNS and other helpers beside them.
    pub(super) fn members(&self) -> Vec<NodeId> {
        let mut members = Vec::from_iter((0..self.plan.cluster.servers - u16::from(self.plan.system == "lock")).map(NodeId));
        members.retain(|node| self.plan.system != "region" || ["replica", "writer"].contains(&self.role(*node)));
        members
    }

    pub(super) fn majority(&self) -> usize {
        self.members().len() / 2 + 1
    }

    /// The number of members that a request needs.
    pub(super) fn needed(&self) -> usize {
        let members = self.members().len();
        match &*self.plan.system {
            "pbft" | "hotstuff" => (members + (members - 1) / 3) / 2 + 1,
            "paxos" if self.setting("accept_quorum") > 0 => {
                let promises = if self.relays() { 0 } else { self.setting("prepare_quorum") };
                self.setting("accept_quorum").max(promises) as usize
            }
            "store" if self.relays() => self.setting("r").min(self.setting("w")) as usize,
            "region" if !self.run.is_voter(self.members()[0]) => 1,
            _ => self.majority(),
        }
    }

    /// Whether the members pass a request on to each other, so that a client need not ask each of them.
    pub(super) fn relays(&self) -> bool {
        match &*self.plan.system {
            "lock" => self.setting("raft") == 1,
            "paxos" => self.setting("mode") == 1,
            "store" => !self.run.is_voter(NodeId(0)),
            _ => true,
        }
    }

    /// The members that could answer a node within this time, including the node itself.
    pub(super) fn timely_voters(&self, asker: NodeId, timeout_us: u64) -> usize {
        let links = self.run.links();
        let delay_us = |from: NodeId, to: NodeId| {
            let own = links.iter().find(|link| (link.from, link.to) == (from, to)).and_then(|link| link.delay_us);
            own.map_or(self.plan.network.default.delay_us_min, |(least, _)| least)
        };
        let is_slow = |node: NodeId| self.view(node).queue.is_some();
        self.count_members(|voter| {
            let vote_us = delay_us(asker, voter) + self.plan.disk.fsync_us_min + delay_us(voter, asker);
            voter == asker || (self.reaches(asker, voter) && vote_us < timeout_us && !is_slow(voter) && !is_slow(asker))
        })
    }

    /// The latest time at which a node restarted or resumed, or after which fewer links were cut; 0 without one.
    pub(super) fn repaired_us(&self) -> u64 {
        let mut links = Links::new(self.plan.cluster, &self.plan.network);
        let mut repaired_us = 0;
        let instants = self.plan.interventions.chunk_by(|a, b| a.at.at_us == b.at.at_us);
        for instant in instants.take_while(|instant| instant[0].at.at_us < self.now_us) {
            let cut_before = links.all_cut().count();
            for done in instant {
                match &done.action {
                    Action::Cut(cut) => links.cut(cut).expect("it was taken"),
                    Action::Heal(healed) => drop(links.heal(healed).expect("it was taken")),
                    Action::Restart { .. } | Action::Resume(_) => repaired_us = done.at.at_us,
                    _ => {}
                }
            }
            if links.all_cut().count() < cut_before {
                repaired_us = instant[0].at.at_us;
            }
        }
        repaired_us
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

    /// Whether the client's latest request that has ended began after the last repair.
    pub(super) fn is_result_current(&self, client: NodeId) -> bool {
        let ended = self.run.latest_operations(client).into_iter().find(|operation| operation.returned_us.is_some());
        ended.is_some_and(|operation| operation.invoked_us >= self.repaired_us())
    }

    pub(super) fn waited_us(&self, client: NodeId) -> u64 {
        self.open_request(client).map_or(0, |open| self.now_us - open.invoked_us)
    }

    /// The outcome of the client's latest request that has ended.
    pub(super) fn last_outcome(&self, client: NodeId) -> &'static str {
        let ended = self.run.latest_operations(client).into_iter().find(|operation| operation.returned_us.is_some());
        ended.map_or("none", |operation| operation.outcome)
    }

    /// The running leader that reaches a quorum, if there is one.
    pub(super) fn leader(&self) -> Option<NodeId> {
        let mut leaders = self.members();
        leaders.retain(|node| self.runs(*node) && self.role(*node) == "leader" && self.reached_by(*node) >= self.needed());
        leaders.into_iter().max_by_key(|node| self.view(*node).epoch)
    }

    /// Whether one of the latest events, up to this many, has this note at this node.
    pub(super) fn has_noted(&self, node: NodeId, key: &str, events: u64) -> bool {
        let position = self.lab.cursor().event;
        let mut rows = (position.saturating_sub(events)..position).rev().filter_map(|n| self.lab.run().event_log().row(n));
        rows.any(|row| row.node == Some(node) && (row.key == key || row.notes.iter().any(|note| note.key == key)))
    }

    /// The notes with this key, latest first.
    pub(super) fn notes(&self, key: &str) -> impl Iterator<Item = Noted> {
        let all = self.notes.get_or_init(|| {
            let session = self.lab.run().session();
            let mut all = Vec::new();
            for (n, event) in session.log().events(0..self.lab.cursor().event) {
                let Some(node) = event.node() else { continue };
                all.extend(session.log().notes(n).into_iter().map(|note| Noted { event: n, at_us: event.at_us, node, note }));
            }
            all
        });
        all.iter().rev().filter(move |noted| noted.note.kind.key == key).copied()
    }

    /// The latest note with this key, if a callout may still be about it.
    pub(super) fn recent(&self, key: &str) -> Option<Noted> {
        self.notes(key).next().filter(|noted| noted.event + RECENT >= self.lab.cursor().event)
    }

    pub(super) fn has_just_noted(&self, node: NodeId, key: &str) -> bool {
        self.notes(key).find(|noted| noted.node == node).is_some_and(|noted| noted.event + RECENT >= self.lab.cursor().event)
    }

    /// The same for each node that `{who}` names.
    pub(super) fn have_all_noted(&self, said: &Arguments, key: &str) -> bool {
        let who = self.list(said, "who");
        !who.is_empty() && who.into_iter().all(|node| self.has_just_noted(node, key))
    }

    /// Whether a write that began in the event of a note has reached the disk.
    pub(super) fn is_saved(&self, noted: &Noted) -> bool {
        let session = self.lab.run().session();
        let cause = session.log().event(noted.event).map(|event| event.id);
        let mut later = (noted.event..self.lab.cursor().event).filter_map(|n| session.log().event(n));
        later.any(|event| event.kind == EventKind::Persisted && Some(event.cause) == cause)
    }

    /// The events that have a note with one of these keys, latest first.
    pub(super) fn noted(&self, keys: &'static [&'static str]) -> impl Iterator<Item = EventRow> {
        let rows = (0..self.lab.cursor().event).rev().filter_map(|n| self.lab.run().event_log().row(n));
        rows.filter(|row| row.notes.iter().any(|note| keys.contains(&note.key)))
    }

    pub(super) fn has_skew(&self) -> bool {
        self.plan.interventions.iter().any(|done| matches!(done.action, Action::Clock { .. }))
    }

    /// The node at which the latest event happened.
    pub(super) fn latest_node(&self) -> NodeId {
        let latest = self.lab.run().session().log().event(self.lab.cursor().event.saturating_sub(1));
        latest.and_then(|event| event.node()).unwrap_or(NodeId(0))
    }
}
