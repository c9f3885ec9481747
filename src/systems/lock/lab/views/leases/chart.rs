//! The facts that the view shows, and the questions that its parts ask about them. All times are microseconds of true time.

use crate::core::message::{Accepted, Token};
use crate::journal::history::{Countdown, Delay, End, Grant, Leader, Logged, OPEN, Value, Wait};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::scene::Role;
use netsplit_toolkit::partitions::Partition;
use netsplit_toolkit::past::Outage;
use netsplit_words::{self as words, Lang, Names, render};

/// A period in which a client believes that it holds a lock.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hold {
    pub(super) key: u32,
    pub(super) token: Token,
    /// The fencing token; 0 if there is none.
    pub(super) fence: u64,
    pub(super) is_shared: bool,
    pub(super) from_us: u64,
    /// The end by the client's clock, which may lie ahead.
    pub(super) until_us: u64,
    /// The time from which the lock service no longer reserves the lock for this client.
    pub(super) backed_until_us: u64,
}

impl Hold {
    pub(super) fn covers(&self, at_us: u64) -> bool {
        (self.from_us..self.until_us).contains(&at_us)
    }

    fn conflicts_with(&self, other: &Hold) -> bool {
        self.key == other.key && self.token != other.token && !(self.is_shared && other.is_shared)
    }
}

/// A write from its sending to its outcome.
#[derive(Clone, Copy, Debug)]
pub(super) struct Write {
    /// Its `fence` is the sequencer, if the storage verifies those.
    pub(super) write: Accepted,
    pub(super) sent_us: u64,
    /// The time of the outcome; the cursor's time while there is none.
    pub(super) until_us: u64,
    pub(super) outcome: Outcome,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    InFlight,
    Lost,
    /// The storage is asking the lock service about the sequencer.
    Verifying,
    Accepted,
    Rejected,
}

/// The recent past of a run of locks.
#[derive(Clone, Debug)]
pub(super) struct Chart {
    pub(super) lang: Lang,
    pub(super) names: Names,
    pub(super) now_us: u64,
    /// The time from which the records are complete.
    pub(super) complete_from_us: u64,
    pub(super) ttl_us: u64,
    /// The greatest difference in time at which two nodes still agree.
    pub(super) slack_us: u64,
    pub(super) permits: usize,
    pub(super) is_on_raft: bool,
    pub(super) is_live: bool,
    /// The key of the word for the links' present faults, apart from partitions.
    pub(super) link_fault: Option<&'static str>,
    pub(super) has_sequencers: bool,
    pub(super) keys_survive_crashes: bool,
    pub(super) expired_keys_block: bool,
    /// True if the plan or the past has writes, so that the layout stays when the first one comes.
    pub(super) expects_writes: bool,
    /// The key that is named before any lock is held.
    pub(super) first_key: u32,
    /// In the order of their starts.
    pub(super) holds: Vec<Hold>,
    pub(super) waits: Vec<Wait>,
    /// The grants of single Redlock nodes.
    pub(super) keys: Vec<Grant>,
    /// The grants of the service as a whole: of a majority of nodes, or of Raft's lock table.
    pub(super) leases: Vec<Grant>,
    pub(super) leaders: Vec<Leader>,
    pub(super) countdowns: Vec<Countdown>,
    pub(super) logged: Vec<Logged>,
    /// The time from which the countdowns and the logged holders are complete.
    pub(super) logs_from_us: u64,
    pub(super) delays: Vec<Delay>,
    pub(super) writes: Vec<Write>,
    pub(super) values: Vec<Value>,
    pub(super) outages: Vec<Outage>,
    pub(super) partitions: Vec<Partition>,
    /// The node, time and size of each jump of a wall clock.
    pub(super) jumps: Vec<(NodeId, u64, i64)>,
}

/// Questions about the run.
impl Chart {
    pub(super) fn storage(&self) -> NodeId {
        NodeId(self.names.cluster.servers.saturating_sub(1))
    }

    pub(super) fn lock_nodes(&self) -> impl ExactSizeIterator<Item = NodeId> + use<> {
        (0..self.storage().0).map(NodeId)
    }

    pub(super) fn clients(&self) -> impl ExactSizeIterator<Item = NodeId> + use<> {
        (self.names.cluster.servers..self.names.cluster.nodes() as u16).map(NodeId)
    }

    pub(super) fn is_now(&self, from_us: u64, until_us: u64) -> bool {
        (from_us..until_us).contains(&self.now_us)
    }

    pub(super) fn holds_of(&self, client: NodeId) -> impl DoubleEndedIterator<Item = &Hold> {
        self.holds.iter().filter(move |hold| hold.token.client == client)
    }

    pub(super) fn holds_now(&self) -> impl Iterator<Item = &Hold> {
        self.holds.iter().filter(|hold| hold.covers(self.now_us))
    }

    pub(super) fn lease_of(&self, token: Token) -> Option<&Grant> {
        self.leases.iter().rfind(|lease| lease.token == token)
    }

    /// Raft's leader at the cursor.
    pub(super) fn leader(&self) -> Option<NodeId> {
        self.leaders.last().filter(|leader| leader.until_us == OPEN).map(|leader| leader.node)
    }

    /// The periods without a leader since the first election, oldest first.
    pub(super) fn gaps(&self) -> Vec<(u64, u64)> {
        let next_us = self.leaders.iter().skip(1).map(|next| next.from_us).chain([OPEN]);
        self.leaders.iter().map(|leader| leader.until_us).zip(next_us).filter(|(from_us, until_us)| from_us < until_us).collect()
    }

    /// Whether several clients may hold locks at once.
    pub(super) fn has_many_holders(&self) -> bool {
        self.permits > 1 || self.has_many_keys() || self.holds.iter().any(|hold| hold.is_shared)
    }

    /// The pause or crash of a node at a time.
    pub(super) fn outage_at(&self, node: NodeId, at_us: u64) -> Option<&Outage> {
        self.outages.iter().rfind(|outage| outage.node == node && (outage.from_us..outage.to_us.unwrap_or(OPEN)).contains(&at_us))
    }

    /// The time of a node's first crash from a time onward.
    pub(super) fn crash_after(&self, node: NodeId, at_us: u64) -> Option<u64> {
        self.outages
            .iter()
            .find(|outage| outage.node == node && !outage.is_pause && outage.from_us >= at_us)
            .map(|crash| crash.from_us)
    }

    /// Whether more clients believe that they hold this hold's lock at the cursor than the lock allows.
    pub(super) fn is_contested(&self, hold: &Hold) -> bool {
        self.holds_now().filter(|other| hold.conflicts_with(other)).count() >= self.permits
    }

    /// Whether the service granted a hold although valid holders had taken all permits.
    pub(super) fn is_excess(&self, hold: &Hold) -> bool {
        let is_valid = |other: &&Hold| other.from_us < hold.from_us && hold.from_us < other.until_us.min(other.backed_until_us);
        self.holds.iter().filter(is_valid).filter(|other| hold.conflicts_with(other)).count() >= self.permits
    }

    /// The newer holder's value that this value of an older holder replaced. The holders of a semaphore have no order.
    pub(super) fn overwritten_by(&self, value: &Value) -> Option<&Value> {
        let before = self.values.iter().rfind(|other| other.write.key == value.write.key && other.until_us == value.from_us)?;
        let order = |value: &Value| self.holds.iter().position(|hold| hold.token == value.write.token);
        // A hold that has been forgotten is the older one.
        (self.permits == 1 && order(value) < order(before) && self.was_accepted(value)).then_some(before)
    }

    /// Whether a value came from a write, and not back from the disk.
    fn was_accepted(&self, value: &Value) -> bool {
        self.writes.iter().any(|write| write.until_us == value.from_us && write.outcome == Outcome::Accepted)
    }

    /// The latest value that the storage still holds.
    pub(super) fn stored(&self) -> Option<&Value> {
        self.values.iter().rfind(|value| value.until_us == OPEN)
    }

    pub(super) fn has_many_keys(&self) -> bool {
        let mut keys = self.holds.iter().map(|hold| hold.key).chain(self.keys.iter().map(|grant| grant.key));
        keys.next().is_some_and(|first| keys.any(|key| key != first))
    }

    /// Whether all Redlock nodes have had the same keys, and no faults, since a time.
    pub(super) fn nodes_agree(&self, from_us: u64) -> bool {
        let is_lock_node = |node: NodeId| node < self.storage();
        let has_outage = self.outages.iter().any(|outage| is_lock_node(outage.node) && outage.to_us.unwrap_or(OPEN) > from_us);
        let has_jump = self.jumps.iter().any(|(node, at_us, _)| is_lock_node(*node) && *at_us >= from_us);
        let near = |a: u64, b: u64| a.min(self.now_us).abs_diff(b.min(self.now_us)) <= self.slack_us;
        let is_everywhere = |grant: &Grant| {
            let same = |other: &&Grant| other.token == grant.token && near(other.until_us, grant.until_us);
            self.keys.iter().filter(same).count() >= self.lock_nodes().len()
        };
        // The request for a very young key may still be on its way to the other nodes.
        let mut settled = self.keys.iter().filter(|grant| grant.until_us > from_us && !near(grant.from_us, self.now_us));
        !has_outage && !has_jump && settled.all(is_everywhere)
    }

    /// The periods in which a majority of the nodes keeps a client's key.
    pub(super) fn majorities(&self) -> Vec<Grant> {
        let mut keys = self.keys.clone();
        sorted::sort_by_key(&mut keys, |grant| (grant.token, grant.key, grant.node, grant.from_us));
        let quorum = self.lock_nodes().len() / 2 + 1;
        let of_majority = |grants: &[Grant]| {
            let of_node = |own: &[Grant]| Some(self.as_reserved(Grant { from_us: own.first()?.from_us, ..*own.last()? }));
            let mut grants: Vec<Grant> = grants.chunk_by(|a, b| a.node == b.node).filter_map(of_node).collect();
            sorted::sort_by_key(&mut grants, |grant| grant.from_us);
            let from_us = grants.get(quorum - 1)?.from_us;
            sorted::sort_by_key(&mut grants, |grant| grant.until_us);
            Some(Grant { node: None, from_us, ..grants[grants.len() - quorum] }).filter(|lease| from_us < lease.until_us)
        };
        let mut leases: Vec<Grant> = keys.chunk_by(|a, b| (a.token, a.key) == (b.token, b.key)).filter_map(of_majority).collect();
        sorted::sort_by_key(&mut leases, |lease| lease.from_us);
        leases
    }

    /// A key that was lost in a crash still protects its holder until it would have expired, or its node grants the lock again.
    fn as_reserved(&self, grant: Grant) -> Grant {
        if grant.end != End::Crash {
            return grant;
        }
        let later =
            self.keys.iter().filter(|next| (next.node, next.key) == (grant.node, grant.key) && next.from_us >= grant.until_us);
        match later.map(|next| next.from_us).min().filter(|next_us| *next_us < grant.expires_us) {
            Some(until_us) => Grant { until_us, ..grant },
            None => Grant { until_us: grant.expires_us, end: End::Expiry, ..grant },
        }
    }
}

/// Words and hues.
impl Chart {
    /// The text with the key `leases.KEY`.
    pub(super) fn text(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.lang, &format!("leases.{key}"), args)
    }

    /// The same with a capital first letter.
    pub(super) fn title(&self, key: &str, args: &[(&str, &str)]) -> String {
        render::capital(self.text(key, args))
    }

    pub(super) fn name(&self, node: NodeId) -> String {
        words::node_name(self.lang, node, self.names.nodes)
    }

    /// A duration, rounded to the digits that it is written with.
    pub(super) fn duration(&self, us: u64) -> String {
        let step_us = if us < 1_000_000 { 1_000 } else { 100_000 };
        words::duration(self.lang, us.saturating_add(step_us / 2) / step_us * step_us)
    }

    /// `token 2`, or `sequencer 2`; empty if there is none.
    pub(super) fn token(&self, fence: u64) -> String {
        let key = if self.has_sequencers { "sequencer" } else { "fence" };
        if fence == 0 { String::new() } else { self.text(key, &[("fence", &fence.to_string())]) }
    }

    /// `x = 3`, which cannot be mistaken for a token.
    pub(super) fn value(&self, write: Accepted) -> String {
        format!("{} = {}", words::key_name(write.key.into()), write.value)
    }

    pub(super) fn hue(&self, client: NodeId) -> Role {
        Role::epoch(u64::from(client.0.saturating_sub(self.names.cluster.servers)) + 1)
    }
}
