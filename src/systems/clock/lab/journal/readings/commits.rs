//! The open and the latest commits of a TrueTime run.

use crate::core::client::Client;
use crate::core::message::ClockResponse;
use crate::core::truetime::Interval;
use crate::core::truetime_server::TrueTimeServer;
use netsplit_base::{EventId, LocalTime, NodeId, OpId};
use netsplit_sim::trace::{Event, EventKind};

/// One commit. Its times are true times in microseconds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Commit {
    /// Its position among the commits of all clients, from 1.
    pub(crate) number: u64,
    pub(crate) op: OpId,
    pub(crate) server: NodeId,
    /// The event in which the client sent the request.
    begun_in: EventId,
    pub(crate) begun_us: u64,
    /// `None` until the request arrives.
    pub(crate) timestamp: Option<Timestamp>,
    /// The time at which the client got the reply, gave up or crashed.
    pub(crate) ended_us: Option<u64>,
    pub(crate) is_acknowledged: bool,
    /// The number of commits that had begun when this one ended.
    begun_before_end: u64,
}

/// The choice of a commit timestamp, and the wait that follows it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timestamp {
    /// The true time of the choice, microseconds.
    pub(crate) chosen_us: u64,
    /// The server's interval at that time.
    pub(crate) interval: Interval,
    pub(crate) value_us: i64,
    /// The true time at which the server replied or crashed, microseconds.
    pub(crate) wait_end_us: Option<u64>,
}

impl Commit {
    /// Whether this commit was acknowledged before the other one began.
    pub(crate) fn precedes(&self, other: &Commit) -> bool {
        self.is_acknowledged && self.begun_before_end < other.number
    }

    pub(crate) fn timestamp_us(&self) -> Option<i64> {
        self.timestamp.map(|timestamp| timestamp.value_us)
    }
}

/// A commit, and the commit with the highest timestamp among those that precede it.
#[derive(Clone, Copy, Debug)]
struct Successor {
    commit: Commit,
    predecessor: Option<Commit>,
}

/// The commits that the view may show.
#[derive(Clone, Debug, Default)]
pub(crate) struct Commits {
    /// The number of commits that have begun.
    pub(crate) count: u64,
    /// The open commits, at most one per client.
    open: Vec<Successor>,
    /// The two newest commits, the older one first.
    newest: [Option<Commit>; 2],
    /// The acknowledged commit with the highest timestamp.
    highest: Option<Commit>,
    last_acknowledged: Option<Successor>,
}

impl Commits {
    /// The two newest commits, the older one first. The last acknowledged commit and its predecessor take their place if they are
    /// out of order and no commit has begun since, or if so many are open that the newest two would never have a timestamp.
    pub(crate) fn pair(&self) -> Vec<Commit> {
        let is_crowded = self.open.len() > 2;
        let pair = match self.last_acknowledged {
            Some(Successor { commit, predecessor }) => {
                let is_out_of_order = predecessor.is_some_and(|first| first.timestamp_us() >= commit.timestamp_us());
                let is_latest = self.newest[1].is_some_and(|newest| Some(newest.begun_us) <= commit.ended_us);
                if is_crowded || is_out_of_order && is_latest { [predecessor, Some(commit)] } else { self.newest }
            }
            None => self.newest,
        };
        pair.into_iter().flatten().collect()
    }

    pub(super) fn at_client(&mut self, event: &Event, node: NodeId, client: &Client) {
        let open = client.open().filter(|_| event.kind != EventKind::Crashed);
        if let Some(place) = self.open.iter().position(|known| known.commit.op.client == node) {
            if open.is_some_and(|(op, ..)| *op == self.open[place].commit.op) {
                return;
            }
            let ended = self.open.swap_remove(place);
            self.end(ended, event.at_us, client);
        }
        if let Some(&(op, _, server)) = open {
            self.begin(op, server, event);
        }
    }

    fn begin(&mut self, op: OpId, server: NodeId, event: &Event) {
        self.count += 1;
        let commit = Commit {
            number: self.count,
            op,
            server,
            begun_in: event.id,
            begun_us: event.at_us,
            timestamp: None,
            ended_us: None,
            is_acknowledged: false,
            begun_before_end: 0,
        };
        self.open.push(Successor { commit, predecessor: self.highest });
        self.newest = [self.newest[1], Some(commit)];
    }

    fn end(&mut self, Successor { commit, predecessor }: Successor, at_us: u64, client: &Client) {
        let mut commit = Commit { ended_us: Some(at_us), begun_before_end: self.count, ..commit };
        if let Some((op, ClockResponse::Committed(value_us))) = client.done()
            && *op == commit.op
        {
            commit.is_acknowledged = true;
            // A duplicated request gets two timestamps. The one that the client received counts.
            commit.timestamp = commit.timestamp.map(|timestamp| Timestamp { value_us: *value_us, ..timestamp });
            if self.highest.is_none_or(|highest| highest.timestamp_us() < commit.timestamp_us()) {
                self.highest = Some(commit);
            }
            self.last_acknowledged = Some(Successor { commit, predecessor });
        }
        if let Some(known) = self.newest.iter_mut().flatten().find(|known| known.number == commit.number) {
            *known = commit;
        }
    }

    pub(super) fn at_server(&mut self, event: &Event, node: NodeId, server: &TrueTimeServer, now: LocalTime) {
        let commits = self.open.iter_mut().map(|open| &mut open.commit).chain(self.newest.iter_mut().flatten());
        let first_waiting = server.waiting().first().filter(|_| event.kind != EventKind::Crashed);
        for commit in commits.filter(|commit| commit.server == node) {
            if event.kind == EventKind::Delivered && event.cause == commit.begun_in && commit.timestamp.is_none() {
                let (chosen_us, interval) = (event.at_us, server.interval(now));
                commit.timestamp = server.last().map(|value_us| Timestamp { chosen_us, interval, value_us, wait_end_us: None });
            }
            if let Some(timestamp) = &mut commit.timestamp
                && first_waiting.is_none_or(|first| first.at_us > timestamp.value_us)
            {
                timestamp.wait_end_us.get_or_insert(event.at_us);
            }
        }
    }
}
