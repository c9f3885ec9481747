//! Working state for building a trace: the topological sort, and one vector clock in dense form.

/// The state of the topological sort.
#[derive(Debug, Default)]
pub(super) struct Ordering {
    /// Each event's Lamport time; 0 until it is ordered.
    pub(super) depth: Vec<u32>,
    /// Hosts whose next event may be ready.
    pub(super) ready: Vec<u32>,
    /// For each host: the position of its next event, and how many of that event's predecessors on other hosts are ordered.
    pub(super) next: Vec<(u32, u32)>,
    /// For each event: the head of the list of hosts that wait for it, as an index into `waits`.
    pub(super) waited_by: Vec<u32>,
    /// The list nodes: a waiting host, and the index of the next node.
    pub(super) waits: Vec<(u32, u32)>,
}

/// A dense vector clock, indexed by host. An entry is valid only if its generation stamp equals `now`, so clearing is O(1).
#[derive(Debug, Default)]
pub(super) struct Vector {
    pub(super) now: u32,
    pub(super) own: Vec<(u32, u32)>,
    pub(super) via: Vec<(u32, u32)>,
    pub(super) list: Vec<u32>,
}

impl Vector {
    pub(super) fn begin(&mut self) {
        self.now += 1;
        self.list.clear();
    }

    pub(super) fn set(&mut self, host: u32, count: u32) {
        self.own[host as usize] = (self.now, count);
    }

    pub(super) fn get(&self, host: u32) -> u32 {
        let (stamp, count) = self.own[host as usize];
        if stamp == self.now { count } else { 0 }
    }

    pub(super) fn raise(&mut self, host: u32, count: u32) {
        if self.own[host as usize].0 != self.now {
            self.list.push(host);
        }
        let known = self.get(host);
        self.set(host, known.max(count));
    }

    /// Records that a predecessor of the event knows `count` events of `host`.
    pub(super) fn learn(&mut self, host: u32, count: u32) {
        let known = self.via(host);
        self.via[host as usize] = (self.now, known.max(count));
    }

    pub(super) fn via(&self, host: u32) -> u32 {
        let (stamp, count) = self.via[host as usize];
        if stamp == self.now { count } else { 0 }
    }
}
