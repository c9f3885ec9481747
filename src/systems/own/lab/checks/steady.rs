//! The checks of a connected majority that has had no fault for the quiet time: its leader stays, and it serves requests.

use super::election::{prompt_majority, single_leader};
use super::exchanges::Exchange;
use super::quiet::{Quiet, hop_us};
use super::{Operation, PropertyId, Step, calls, node_set, notes};
use netsplit_base::{EventId, NodeId, Note, encode_fields};

/// The number of messages in a row that a request may need: forwarding, and two rounds.
const HOPS_PER_REQUEST: u64 = 8;

/// The state since the last fault or repair.
#[derive(Clone, Default)]
pub(super) struct Steady {
    since_us: u64,
    /// Empty if there is no connected majority, or if its links are too slow to expect anything.
    majority: Vec<NodeId>,
    /// The time at which the majority first had a single leader.
    elected_us: Option<u64>,
    /// Its single leader, with the term.
    leader: Option<(NodeId, u64)>,
    failures: Failures,
}

/// The servers that have failed a request of each kind since its last success, each with the request's event.
#[derive(Clone, Debug, Default)]
struct Failures {
    updates: Vec<(NodeId, EventId)>,
    reads: Vec<(NodeId, EventId)>,
}

impl Failures {
    fn servers(&self) -> Vec<Vec<NodeId>> {
        let servers = |failed: &[(NodeId, EventId)]| Vec::from_iter(failed.iter().map(|(server, _)| *server));
        vec![servers(&self.updates), servers(&self.reads)]
    }
}

encode_fields!(Steady {
    since_us, majority, elected_us, leader,
    failures => failures.servers()
});

impl Steady {
    pub(super) fn step(&mut self, step: &mut Step<'_>, quiet: &Quiet) {
        let (event, world) = (step.event, step.world);
        if quiet.since_us == event.at_us {
            *self = Steady { since_us: event.at_us, majority: prompt_majority(world, quiet), ..Steady::default() };
        }
        let leader = single_leader(world, &self.majority);
        if let Some((node, term)) = self.leader.filter(|_| leader != self.leader && self.is_settled(step)) {
            let note = Note::new(&notes::LEADER_STAYS_VIOLATED, [node.0.into(), term, self.since_us]);
            step.fail(PropertyId::LeaderStays, note, event.cause.some().as_slice(), &[node]);
        }
        // A leader from before the repair may still step down.
        if leader.is_none() && event.at_us - self.since_us <= world.deployment().timing.quiet_us / 2 {
            self.elected_us = None;
        }
        self.leader = leader;
        self.elected_us = self.elected_us.or(leader.map(|_| event.at_us));
    }

    /// A server may refuse all requests while another one leads, so only failures at all servers count.
    pub(super) fn returned(&mut self, step: &mut Step<'_>, operation: &Operation, exchange: &Exchange) {
        let (timing, is_read) = (step.world.deployment().timing, operation.request.op.is_read());
        let failed = if is_read { &mut self.failures.reads } else { &mut self.failures.updates };
        if calls::response(operation).is_some() {
            return failed.clear();
        }
        let is_due = self.since_us.saturating_add(timing.quiet_us) <= operation.invoked.0
            && hop_us(step.world) <= timing.timeout_us / HOPS_PER_REQUEST;
        let is_new = self.majority.contains(&exchange.server) && failed.iter().all(|(server, _)| *server != exchange.server);
        if !is_due || !is_new || exchange.is_disturbed {
            return;
        }
        failed.push((exchange.server, operation.invoked.1));
        if failed.len() == self.majority.len() {
            let kind = if is_read { &notes::REQUESTS_RESUME_READS } else { &notes::REQUESTS_RESUME_UPDATES };
            let note = Note::new(kind, [node_set(step.world, &self.majority), self.since_us]);
            step.fail(PropertyId::RequestsResume, note, &Vec::from_iter(failed.iter().map(|(_, event)| *event)), &self.majority);
        }
    }

    /// A candidate that started before the first heartbeat may depose a new leader, so a late election gets more time.
    fn is_settled(&self, step: &Step<'_>) -> bool {
        let (now_us, quiet_us) = (step.event.at_us, step.world.deployment().timing.quiet_us);
        now_us - self.since_us >= quiet_us && self.elected_us.is_some_and(|elected_us| now_us - elected_us >= quiet_us / 2)
    }
}
