//! Follows a run between two [aimed](super::aimed) moves. It waits for their cues, and adds the reads that would show a mistake.
//!
//! A stale or lost value is soon overwritten, so the generated requests seldom read it in time.

use super::{Due, FaultPlanner};
use crate::guided::coverage::ELECTION;
use crate::guided::draws::Draws;
use crate::guided::nemesis::{self, Fault};
use netsplit_base::NodeId;
use netsplit_contract::inspect::OperationView;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Operation};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_toolkit::program_facts;

/// The number of acknowledged updates after which a move stops waiting for its cue.
const UPDATES_MAX: u64 = 3;
/// The weight from which a kind of message counts as rare. The average event has 1,000,000.
const RARE_PPM: u64 = 3_000_000;

/// The event at which a move strikes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cue {
    /// A client learns that its update is done.
    Update,
    /// A client gets any result.
    Reply,
    /// A server shows that it leads. If none ever has, a rare message stands in.
    Election,
    /// A server shows another role or vote.
    Change,
    /// A message of a rare type arrives, as in an election or a state transfer.
    RareMessage,
    Message,
    /// A message leaves a server that has an open write.
    EarlySend,
}

/// The two ends of a cue. The sender is a random server unless the cue is a message between servers.
#[derive(Clone, Copy)]
pub(super) struct Aim {
    pub(super) actor: NodeId,
    pub(super) sender: NodeId,
}

/// What a chain knows about the service.
pub(super) struct Watcher {
    /// The servers that the last move has taken away.
    pub(super) absent: Vec<NodeId>,
    /// The longest wait for a cue, and the time without a result after which the service has stalled.
    patience_us: u64,
    end_us: u64,
    has_seen_leader: bool,
    last_replier: NodeId,
    /// The time of the last result, and the number of requests up to then.
    served: (u64, usize),
    last_update: Option<OperationView>,
    /// The update that the last move may have lost, until it has been read again.
    endangered: Option<OperationView>,
    has_asked_absent: bool,
}

impl Watcher {
    pub(super) fn new(run: &dyn Run, patience_us: u64, end_us: u64) -> Watcher {
        Watcher {
            absent: Vec::new(),
            patience_us,
            end_us,
            has_seen_leader: run.brief_nodes().iter().any(|node| node.leads),
            last_replier: NodeId(0),
            served: (run.now_us(), run.operation_count()),
            last_update: None,
            endangered: None,
            has_asked_absent: false,
        }
    }

    /// The present server that shows that it leads the highest term, or else the last one that has answered a client.
    pub(super) fn leader(&self, run: &dyn Run) -> NodeId {
        let nodes = run.brief_nodes();
        let leaders = nodes.iter().filter(|node| node.leads && !self.absent.contains(&node.id));
        leaders.max_by_key(|node| node.epoch).map_or(self.last_replier, |node| node.id)
    }

    /// Whether clients have asked in vain for too long.
    pub(super) fn is_stalled(&self, run: &dyn Run) -> bool {
        let (served_us, requests) = self.served;
        run.now_us() >= served_us + self.patience_us && run.operation_count() > requests
    }

    pub(super) fn note_move(&mut self, absent: Vec<NodeId>, may_lose_updates: bool) {
        (self.absent, self.has_asked_absent) = (absent, false);
        if may_lose_updates && self.endangered.is_none() {
            self.endangered = self.last_update.take();
        }
    }
}

impl FaultPlanner<'_> {
    /// Plays on until a cue has occurred `count` times, or is no longer worth waiting for. `None` at the end of the chain's time.
    pub(super) fn await_cue(&mut self, watcher: &mut Watcher, cue: Cue, mut count: u64) -> Option<Aim> {
        // The reply to an earlier request may have been under way before the last fault.
        let mut since_us = self.now_us();
        let limit_us = watcher.end_us.min(since_us + watcher.patience_us);
        let cue = if cue == Cue::Election && !watcher.has_seen_leader { Cue::RareMessage } else { cue };
        let mut updates = 0;
        let mut results = self.run().operations_with("ok");
        while let Some(event) = self.next_event(limit_us) {
            let weight_ppm = self.coverage.weigh(self.coverage.latest.kind());
            watcher.has_seen_leader |= self.coverage.latest.signs.contains(&ELECTION);
            let Some(mut actor) = event.node() else { continue };
            if let Some(result) = new_result(self.run(), &mut results) {
                let is_update = program_facts(self.run()).is_some_and(|facts| facts.last_result_is_update());
                let is_recent = result.invoked_us >= since_us;
                watcher.last_update = is_update.then(|| result.clone()).or(watcher.last_update.take());
                if !is_recent {
                    continue;
                }
                actor = event.peer;
                if self.follow_result(watcher, &result, actor, is_update) {
                    since_us = self.now_us();
                    continue;
                }
                updates += u64::from(is_update);
                count -= u64::from(cue == Cue::Reply || (cue == Cue::Update && is_update));
            } else if !self.plan.cluster.is_client(actor) {
                count -= u64::from(self.is_cue_at_server(cue, &event, weight_ppm));
            }
            if count == 0 || updates == UPDATES_MAX {
                let is_between_servers = event.node() == Some(actor) && self.is_from_server(&event);
                return Some(Aim { actor, sender: if is_between_servers { event.peer } else { self.any_server() } });
            }
        }
        if limit_us == watcher.end_us || self.test.has_failed() {
            return None;
        }
        Some(Aim { actor: self.any_server(), sender: self.any_server() })
    }

    /// Plays on until a request succeeds.
    pub(super) fn await_service(&mut self, watcher: &mut Watcher) {
        watcher.absent.clear();
        while watcher.is_stalled(self.run()) && self.await_cue(watcher, Cue::Reply, 1).is_some() {}
    }

    /// Returns true if it has read an endangered update again. That read needs time before the next move.
    fn follow_result(&mut self, watcher: &mut Watcher, result: &OperationView, server: NodeId, is_update: bool) -> bool {
        watcher.last_replier = server;
        watcher.served = (self.now_us(), self.run().operation_count());
        if let Some(&absent) =
            watcher.absent.first().filter(|absent| is_update && !watcher.has_asked_absent && **absent != server)
        {
            watcher.has_asked_absent = true;
            self.carry_out(Due::Action(read_of(result, absent)));
        }
        if self.allowed.contains(&Fault::Retry) && self.draws.one_in(2) {
            self.retry_and_read(server);
        }
        let Some(update) = watcher.endangered.take() else { return false };
        self.carry_out(Due::Action(read_of(&update, server)));
        true
    }

    fn retry_and_read(&mut self, server: NodeId) {
        let Some(retried) = nemesis::recent_operation(self.test.session().whole(), &mut self.draws) else { return };
        let asked = if self.draws.one_in(4) { self.any_server() } else { server };
        let counts = self.faults.counts;
        self.strike_with(Fault::Retry, vec![(0, nemesis::retry(&retried, asked))]);
        if self.faults.counts != counts {
            let wait_us = self.hops_us(2, 4);
            self.schedule(wait_us, Due::Action(read_of(&retried, server)));
        }
    }

    fn is_from_server(&self, event: &Event) -> bool {
        event.kind == EventKind::Delivered && !self.plan.cluster.is_client(event.peer)
    }

    fn is_cue_at_server(&mut self, cue: Cue, event: &Event, weight_ppm: u64) -> bool {
        let signs = &self.coverage.latest.signs;
        match cue {
            Cue::Update | Cue::Reply => false,
            Cue::Election => signs.contains(&ELECTION),
            // Each note adds a sign to that of the event, and to that of a message's type.
            Cue::Change => signs.len() > 1 + usize::from(event.kind == EventKind::Delivered),
            Cue::RareMessage => self.is_from_server(event) && weight_ppm >= RARE_PPM,
            Cue::Message => self.is_from_server(event) && self.draws.one_in(8),
            Cue::EarlySend => self.draws.one_in(2) && has_sent_early(self.run(), event),
        }
    }
}

pub(super) fn has_open_write(run: &dyn Run, node: NodeId) -> bool {
    run.node(node).is_some_and(|view| view.disk.2 > 0)
}

fn has_sent_early(run: &dyn Run, event: &Event) -> bool {
    let Some(node) = event.node().filter(|node| has_open_write(run, *node)) else { return false };
    run.brief_messages().iter().any(|message| message.from == node && message.sent_us == event.at_us)
}

/// The operation that has just succeeded, if the run has more results than are `known`.
fn new_result(run: &dyn Run, known: &mut usize) -> Option<OperationView> {
    let results = run.operations_with("ok");
    if std::mem::replace(known, results) == results {
        return None;
    }
    run.returned(run.operation_count() - run.operations_with("pending") - 1)
}

/// A read of an operation's key at a server. A workload without reads refuses it.
fn read_of(operation: &OperationView, server: NodeId) -> Action {
    let key = operation.request.split(' ').nth(1).unwrap_or_default().to_owned();
    let read = Operation { verb: "read".to_owned(), key, args: Vec::new(), target: Some(server) };
    Action::Request { client: operation.client, operation: read }
}
