//! Reads a run into the picture's facts. Leases expire without an event, so all clocks are read at the cursor.

use super::facts::{Claim, Client, Duty, Entry, Facts, Incident, Node, Stage, StoredValue, Support};
use crate::core::config::{Config, Variant};
use crate::core::consensus::replica::Replica;
use crate::core::message::{Accepted, Kind, Message, Token};
use crate::core::node::LockNode;
use crate::core::role::Role;
use crate::core::session::{Phase, Session};
use crate::journal::leases::Leases;
use crate::{Locks, expiry};
use netsplit_base::{EventId, LocalTime, NodeId, sorted};
use netsplit_contract::inspect::{MessageView, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_replicated::locks::command::Lease;
use netsplit_sim::World;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{ViewInput, topology};

pub(super) fn facts(view_input: &ViewInput<'_>, live: &CheckedWorld<Locks>) -> Facts {
    let world = live.world();
    let config = world.deployment().config();
    let now_us = view_input.run.now_us().max(view_input.now_us as u64);
    let moment =
        Moment { run: view_input.run, past: view_input.past, live, world, config, history: live.checks().leases(), now_us };
    let sides = view_input.actors().sides(view_input.run);
    let on_sides = sides.concat();
    let messages = view_input.run.brief_messages();
    let mut facts = Facts {
        is_raft: config.variant == Variant::Raft,
        permits: config.consensus.permits,
        ttl_us: config.ttl_us,
        keys: Vec::new(),
        nodes: moment.node_ids().map(|id| moment.node(id, &on_sides)).collect(),
        clients: topology::clients(view_input.run.cluster()).into_iter().map(|id| moment.client(id)).collect(),
        storage: config.resource(),
        values: moment.values(),
        writes_in_flight: moment.writes_in_flight(),
        busy_links: messages.iter().map(|message| (message.from, message.to)).collect(),
        wordless: Vec::new(),
        incident: None,
    };
    if view_input.options.draft.is_none() {
        mark_cut_off(&mut facts, &sides, config.rules.quorum(config.nodes()) as usize);
    }
    facts.keys = moment.keys(&facts);
    facts.wordless = wordless(&facts, &messages);
    let conflict = facts.keys.iter().find_map(|key| facts.too_many_holders(*key));
    facts.incident = conflict
        .or_else(|| moment.late_write(&facts))
        .or_else(|| moment.expiry_in_pause(&facts))
        .or_else(|| moment.lost_majority(&facts));
    facts
}

/// Notes what a partition takes from each running client. A lock needs `needed` nodes.
fn mark_cut_off(facts: &mut Facts, sides: &[Vec<NodeId>], needed: usize) {
    for side in sides {
        let is_minority = facts.voters_reached_from(side) < needed;
        // A bridge is on no side, and all reach it.
        let lacks_storage = sides.concat().contains(&facts.storage) && !side.contains(&facts.storage);
        for client in facts.clients.iter_mut().filter(|client| !client.is_down && side.contains(&client.id)) {
            client.is_locked_out = is_minority && client.claims.iter().all(Claim::is_unanswered);
            client.lacks_storage = lacks_storage;
        }
    }
}

/// When a client saves a token, renews or releases at all nodes, only the message that arrives last carries the word. A release
/// that frees nothing, such as one after a failed attempt, has none.
fn wordless(facts: &Facts, messages: &[MessageView]) -> Vec<EventId> {
    let has_effect = |message: &&MessageView| {
        let has_key = facts.node(message.to).is_some_and(|node| node.entries.iter().any(|entry| entry.client == message.from));
        has_key || Kind::of(message.kind) != Some(Kind::Delete)
    };
    let mut wordless = Vec::new();
    for kind in [Kind::Raise, Kind::Extend, Kind::Delete] {
        for client in &facts.clients {
            let sent = messages.iter().filter(|message| message.from == client.id && Kind::of(message.kind) == Some(kind));
            let last = sent.clone().filter(has_effect).max_by_key(|message| message.due_us).map(|message| message.id);
            wordless.extend(sent.map(|message| message.id).filter(|id| Some(*id) != last));
        }
    }
    wordless
}

/// A run at the cursor.
struct Moment<'a> {
    run: &'a dyn Run,
    past: Past<'a>,
    live: &'a CheckedWorld<Locks>,
    world: &'a World<Locks>,
    config: &'a Config,
    history: &'a Leases,
    now_us: u64,
}

/// Processes and clocks.
impl Moment<'_> {
    fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.config.nodes()).map(NodeId)
    }

    /// A node's state, unless it is down. At the start of the run, all nodes are about to run.
    fn core(&self, id: NodeId) -> Option<&Role> {
        match self.run.status(id)? {
            NodeStatus::Crashed => None,
            NodeStatus::NotStarted if self.now_us > 0 => None,
            _ => Some(self.world.core(id)),
        }
    }

    fn local_time(&self, id: NodeId) -> LocalTime {
        self.world.kernel().node(id).map_or(LocalTime::default(), |state| state.clock.read(self.now_us))
    }

    fn true_us(&self, id: NodeId, local_us: u64) -> u64 {
        self.world.kernel().node(id).map_or(local_us, |state| state.clock.true_delay(local_us))
    }
}

/// Lock nodes.
impl Moment<'_> {
    fn node(&self, id: NodeId, on_sides: &[NodeId]) -> Node {
        let is_bridge = !on_sides.is_empty() && !on_sides.contains(&id);
        let votes = self.core(id).is_some() && self.run.status(id) != Some(NodeStatus::Paused) && !self.run.abstains(id);
        let mut node = Node { id, duty: Duty::Down, term: 0, votes, is_bridge, entries: Vec::new(), delayed: Vec::new() };
        match self.core(id) {
            Some(Role::Node(lock)) => self.read_keys(&mut node, lock),
            Some(Role::Replica(replica)) => self.read_queues(&mut node, replica),
            _ => {}
        }
        node
    }

    fn read_keys(&self, node: &mut Node, lock: &LockNode) {
        node.duty = if lock.is_away() { Duty::Abstaining } else { Duty::Independent };
        for (key, entry) in lock.keys() {
            let left_us = lock.left_us(entry, self.local_time(node.id));
            // Under a broken rule, an expired key still blocks the lock.
            if self.config.rules.may_set(Some(left_us)) {
                continue;
            }
            let client = entry.token.client;
            let is_relied_on = self.sessions(client).iter().any(|session| session.token == entry.token && self.holds(session));
            node.entries.push(Entry {
                key,
                client,
                is_granted: true,
                is_relied_on,
                left_us: Some(self.true_us(node.id, left_us)),
            });
        }
    }

    fn read_queues(&self, node: &mut Node, replica: &Replica) {
        node.duty = if replica.raft().is_leader() { Duty::Leader } else { Duty::Follower };
        node.term = replica.raft().term();
        let Some(table) = replica.table() else { return };
        for key in table.names() {
            node.delayed.extend(table.delayed(key).map(|_| key));
            for (place, waiter) in table.queue(key).iter().enumerate() {
                let client = waiter.lease.client;
                let is_granted = place < table.holders(key);
                let is_held =
                    self.sessions(client).iter().any(|session| lease_of(session) == waiter.lease && self.holds(session));
                let left_us = replica.left_us(waiter.lease, self.local_time(node.id)).map(|us| self.true_us(node.id, us));
                node.entries.push(Entry { key, client, is_granted, is_relied_on: is_granted && is_held, left_us });
            }
        }
    }
}

/// Clients.
impl Moment<'_> {
    fn client(&self, id: NodeId) -> Client {
        let mut claims: Vec<Claim> = self.sessions(id).iter().map(|session| self.claim(session)).collect();
        for session in self.core(id).into_iter().flat_map(Role::expired) {
            if session.work_until_us.is_none() && self.holds(session) {
                claims.push(self.claim(session));
            } else if session.job.is_some() {
                claims.push(Claim { stage: Stage::WorksOn, ..self.claim(session) });
            }
        }
        sorted::sort_by_key(&mut claims, |claim| claim.stage);
        let server = match self.world.core(id) {
            Role::Contender(client) => Some(client.leader()),
            _ => None,
        };
        let decided = self.history.writes().filter(|write| write.write.token.client == id && write.ruled_us.is_some());
        let last_write = decided.last().map(|write| (write.write, write.accepted));
        let is_down = self.core(id).is_none();
        let left_at_crash_us = if is_down { self.left_at_crash_us(id) } else { None };
        Client { id, is_down, is_locked_out: false, lacks_storage: false, server, claims, last_write, left_at_crash_us }
    }

    fn left_at_crash_us(&self, client: NodeId) -> Option<u64> {
        if self.config.variant != Variant::Redlock {
            return None;
        }
        let crash_us = self.past.outages().iter().rfind(|outage| outage.node == client && !outage.is_pause)?.from_us;
        let hold = self.history.beliefs().filter(|hold| hold.client == client && hold.until_us >= crash_us).last()?;
        expiry::blocks_until_us(self.live, hold)?.checked_sub(crash_us)
    }

    fn sessions(&self, client: NodeId) -> &[Session] {
        self.core(client).and_then(Role::holder).map_or(&[], |holder| holder.sessions)
    }

    /// A client also acts as the holder at the moment at which it writes without looking at its clock.
    fn holds(&self, session: &Session) -> bool {
        session.believes(self.local_time(session.token.client).monotonic_us)
            || self.history.beliefs().any(|belief| belief.token == session.token && self.now_us < belief.until_us)
    }

    fn claim(&self, session: &Session) -> Claim {
        let stage = match session.phase {
            Phase::Held if !self.holds(session) => Stage::Expired,
            Phase::Held if session.is_shared() => Stage::Shares,
            Phase::Held => Stage::Holds,
            Phase::Raising(_) => Stage::GetsToken,
            Phase::Asking(_) | Phase::Queueing => Stage::Asks,
            Phase::Waiting => Stage::Waits,
            Phase::Backoff => Stage::BacksOff,
            Phase::Releasing(_) | Phase::Leaving => Stage::Releases,
        };
        let support = match self.config.variant {
            Variant::Redlock => self.redlock_support(session),
            Variant::Raft => self.place_of(session).map_or(Support::NotQueued, |place| Support::Place(place + 1)),
        };
        let has_token = session.phase == Phase::Held && session.fence > 0;
        Claim { key: session.key, stage, token: has_token.then_some(session.fence), support }
    }

    fn redlock_support(&self, session: &Session) -> Support {
        match &session.phase {
            Phase::Asking(round) => Support::Grants(round.yes.len()),
            // The client stopped counting at a majority.
            Phase::Raising(_) => Support::Grants(self.config.rules.quorum(self.config.nodes()) as usize),
            _ => self.keys_of(session),
        }
    }

    fn keys_of(&self, session: &Session) -> Support {
        let left = self.node_ids().filter(|node| self.has_key(*node, session)).count();
        let has_majority = left >= self.config.rules.quorum(self.config.nodes()) as usize;
        if has_majority || session.phase != Phase::Held || !self.holds(session) {
            return Support::Keys(left);
        }
        let Some(hold) = self.history.beliefs().find(|hold| hold.token == session.token) else { return Support::Keys(left) };
        let grants = expiry::grants_of(self.live, hold);
        let granted = self.node_ids().filter(|node| grants.iter().any(|grant| grant.node == Some(*node))).count();
        if granted > left { Support::Remains(left) } else { Support::Keys(left) }
    }

    fn has_key(&self, node: NodeId, session: &Session) -> bool {
        let Some(Role::Node(lock)) = self.core(node) else { return false };
        lock.entry(session.key, self.local_time(node)).is_some_and(|entry| entry.token == session.token)
    }

    /// A session's place at the server that has applied the most. A crashed one counts, because its entries stay committed.
    fn place_of(&self, session: &Session) -> Option<usize> {
        let replicas = self.node_ids().filter_map(|node| match self.world.core(node) {
            Role::Replica(replica) => Some(replica),
            _ => None,
        });
        let table = replicas.max_by_key(|replica| replica.raft().last_applied())?.table()?;
        // If a retry has made a second entry, the client waits with that one.
        table.queue(session.key).iter().rposition(|waiter| waiter.lease == lease_of(session))
    }

    /// A crashed node may still have its key on disk, and one that abstains votes for nobody else. Both count for the holder.
    fn lost_majority(&self, facts: &Facts) -> Option<Incident> {
        let silent = facts.nodes.iter().filter(|node| matches!(node.duty, Duty::Down | Duty::Abstaining)).count();
        let needed = self.config.rules.quorum(self.config.nodes()) as usize;
        for client in &facts.clients {
            for claim in client.claims.iter().filter(|claim| claim.is_held()) {
                if matches!(claim.support, Support::Keys(left) | Support::Remains(left) if left + silent < needed) {
                    return Some(Incident::LostMajority { key: claim.key, client: client.id });
                }
            }
        }
        None
    }

    fn expiry_in_pause(&self, facts: &Facts) -> Option<Incident> {
        for client in facts.clients.iter().filter(|client| self.run.status(client.id) == Some(NodeStatus::Paused)) {
            if let Some(claim) = client.claims.iter().find(|claim| claim.stage == Stage::Expired) {
                return Some(Incident::ExpiredInPause { key: claim.key, client: client.id });
            }
        }
        None
    }
}

/// Keys and writes.
impl Moment<'_> {
    fn keys(&self, facts: &Facts) -> Vec<u32> {
        let mut keys: Vec<u64> = self.history.beliefs().map(|belief| u64::from(belief.key)).collect();
        keys.extend(facts.values.iter().map(|value| u64::from(value.write.key)));
        keys.extend(facts.clients.iter().flat_map(|client| &client.claims).map(|claim| u64::from(claim.key)));
        keys.extend(facts.nodes.iter().flat_map(|node| &node.entries).map(|entry| u64::from(entry.key)));
        sorted::sort(&mut keys);
        keys.dedup();
        keys.into_iter().map(|key| key as u32).collect()
    }

    fn values(&self) -> Vec<StoredValue> {
        let Some(Role::Resource(storage)) = self.core(self.config.resource()) else { return Vec::new() };
        storage.last().map(|write| StoredValue { write: *write, highest_token: storage.fence(write.key) }).collect()
    }

    fn writes_in_flight(&self) -> Vec<(EventId, Accepted)> {
        let mut writes = Vec::new();
        for (slot, flight) in self.world.kernel().flights() {
            if let Some(&Message::Write { key, token, fence, value, .. }) = self.world.payload(slot) {
                writes.push((flight.id, Accepted { key, token, fence, value }));
            }
        }
        writes
    }

    /// The storage's latest decision, if it was about a stale write. A rejection is news for half a lease.
    fn late_write(&self, facts: &Facts) -> Option<Incident> {
        let mut decided: Vec<_> = self.history.writes().filter(|write| write.ruled_us.is_some()).collect();
        let latest = decided.pop()?;
        if !latest.accepted {
            let is_news = self.now_us <= latest.ruled_us? + self.config.ttl_us / 2;
            return is_news.then_some(Incident::Rejected(latest.write));
        }
        let stale = latest.write;
        if facts.permits > 1 || facts.value(stale.key)?.write != stale {
            return None;
        }
        let lost = decided.iter().rfind(|earlier| earlier.accepted && earlier.write.key == stale.key)?.write;
        (self.granted_us(stale.token)? < self.granted_us(lost.token)?).then_some(Incident::Overwritten { stale, lost })
    }

    fn granted_us(&self, token: Token) -> Option<u64> {
        self.history.beliefs().find(|belief| belief.token == token).map(|belief| belief.from_us)
    }
}

fn lease_of(session: &Session) -> Lease {
    Lease { client: session.token.client, op: session.token.op }
}
