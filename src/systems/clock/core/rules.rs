//! The rules of the clock algorithms, each a small pure function, and their broken versions.
//!
//! A mutant replaces exactly one rule, and only in this file. Four mutants are common vector clock bugs: returning null for
//! *concurrent*, sending without incrementing, resetting counters on restart, and pruning entries.
//!
//! The page shows these functions verbatim, with correct and broken lines side by side, so they all have the same shape
//! (checked by `tests/tools/sources/rules.rs`): each mutant is a separate `if` that returns, followed by the correct rule. Each doc comment
//! ends with its source: `(see Lamport 1978)`.

use super::dvv::Dot;
use super::hlc::Hlc;
use super::itc;
use super::lamport::Lamport;
use super::order::Order;
use super::stamp::Actor;
use super::truetime::Interval;
use super::vector::Vector;
use super::version::VersionVector;
use netsplit_base::NodeId;
use netsplit_node::mutants::mutants;

mutants! {
    LamportIgnoresMessage, "lamport_ignores_message", lamport_of_receive, "clock-condition", "a receive only increments";
    SendWithoutTick, "send_without_tick", vector_of_send, "exact-order", "a send does not increment";
    ReceiveWithoutMerge, "receive_without_merge", vector_of_receive, "exact-order", "a receive only increments";
    MaxWithoutTick, "max_without_tick", vector_of_receive, "own-entry", "a receive only merges";
    ConcurrentIsEqual, "concurrent_is_equal", verdict, "exact-order", "concurrent events compare as equal";
    CounterRestarts, "counter_restarts", actor, "unique-dots", "a restarted process counts from zero under its old id";
    PruneOldest, "prune_oldest", kept_entries, "exact-order", "entries over the limit are dropped, lowest first";
    ForkKeepsAll, "fork_keeps_all", fork, "identities", "the share is copied instead of split";
    HybridWithoutPhysical, "hybrid_without_physical", hybrid_time, "hybrid-bounds", "the physical clock is ignored";
    HybridUnbounded, "hybrid_unbounded", hybrid_accepts, "hybrid-bounds", "any timestamp is accepted";
    PlainVersionVector, "plain_version_vector", context_of_write, "siblings", "a write replaces everything its server has";
    TickOnRead, "tick_on_read", dot_after_read, "siblings", "a read gives the value a new dot";
    DeliverOnArrival, "deliver_on_arrival", may_deliver, "causal-delivery", "messages are delivered on arrival";
    HoldBackAlways, "hold_back_always", may_deliver, "delivery", "messages are held back forever";
    CollectWhenSeenHere, "collect_when_seen_here", collectable, "stability", "copies are dropped on local delivery";
    NoCommitWait, "no_commit_wait", commit_wait_us, "external-consistency", "a commit does not wait";
    EarliestTimestamp, "earliest_timestamp", commit_timestamp, "external-consistency", "uses the start of the interval";
    BoundIgnoresRoundTrip, "bound_ignores_round_trip", offset_error_us, "offset-bound", "the error bound ignores the round trip";
}

/// Logical clocks.
impl Rules {
    /// On receiving a message, a process advances its clock past both its current value and the message's timestamp
    /// (see Lamport 1978, implementation rule IR2).
    pub fn lamport_of_receive(self, own: Lamport, message: Lamport) -> Lamport {
        if self.has(Mutant::LamportIgnoresMessage) {
            return own.ticked();
        }
        own.received(message)
    }

    /// A send is an event, so the sender increments its own entry before attaching the vector. Otherwise two sends could carry
    /// the same vector (see Mattern 1989, section 5; Fidge 1988).
    pub fn vector_of_send(self, before: &Vector<Actor>, own: Actor) -> Vector<Actor> {
        if self.has(Mutant::SendWithoutTick) {
            return before.clone();
        }
        before.ticked(own)
    }

    /// The receiver takes the maximum of both vectors, entry by entry. It then increments its own entry, because a receive is
    /// an event too (see Mattern 1989, section 5; Fidge 1988).
    pub fn vector_of_receive(self, before: &Vector<Actor>, message: &Vector<Actor>, own: Actor) -> Vector<Actor> {
        if self.has(Mutant::ReceiveWithoutMerge) {
            return before.ticked(own);
        }
        if self.has(Mutant::MaxWithoutTick) {
            return before.merged(message);
        }
        before.merged(message).ticked(own)
    }

    /// Comparing two timestamps has four possible results: equal, before, after or concurrent. Concurrent needs its own value,
    /// because a null would pass both the *at most* and the *at least* test (see Mattern 1989, section 5).
    pub fn verdict(self, a_within_b: bool, b_within_a: bool) -> Order {
        if self.has(Mutant::ConcurrentIsEqual) {
            return if a_within_b == b_within_a { Order::Equal } else { Order::of(a_within_b, b_within_a) };
        }
        Order::of(a_within_b, b_within_a)
    }

    /// The id under which a process counts its events. A restart resets the counter, so the process takes a new id. Otherwise
    /// two events would have the same id and number (see Almeida et al. 2014, section 2).
    pub fn actor(self, node: NodeId, starts: u32) -> Actor {
        if self.has(Mutant::CounterRestarts) {
            return Actor { node, incarnation: 0 };
        }
        Actor { node, incarnation: starts }
    }

    /// A process keeps all entries of its vector. Exact ordering requires one entry per process (see Charron-Bost 1991).
    pub fn kept_entries(self, vector: Vector<Actor>, own: Actor, most: usize) -> Vector<Actor> {
        if self.has(Mutant::PruneOldest) {
            let mut others: Vec<(u64, Actor)> = vector.iter().filter(|(a, _)| **a != own).map(|(a, n)| (n, *a)).collect();
            others.sort_unstable();
            let drop = vector.len().saturating_sub(most).min(others.len());
            return vector.iter().filter(|(a, _)| !others[..drop].iter().any(|(_, b)| b == *a)).map(|(a, n)| (*a, n)).collect();
        }
        vector
    }
}

/// Interval tree clocks.
impl Rules {
    /// A new process gets half of a member's share of the interval. The member keeps the other half, so the shares do not
    /// overlap (see Almeida, Baquero, Fonte 2008, section 5.3.2).
    pub fn fork(self, stamp: &itc::Stamp) -> (itc::Stamp, itc::Stamp) {
        if self.has(Mutant::ForkKeepsAll) {
            return (stamp.clone(), stamp.clone());
        }
        stamp.fork()
    }
}

/// Hybrid logical clocks.
impl Rules {
    /// The new time part `l` is the maximum of the times seen so far and the process's physical time
    /// (see Kulkarni et al. 2014, figure 5).
    pub fn hybrid_time(self, known: u64, physical_us: u64) -> u64 {
        if self.has(Mutant::HybridWithoutPhysical) {
            return known;
        }
        known.max(physical_us)
    }

    /// A process rejects a timestamp that is ahead by more than the maximum clock offset. Accepting it would drag the other
    /// clocks along (see Kulkarni et al. 2014, section 4.4; CockroachDB, package hlc).
    pub fn hybrid_accepts(self, message: Hlc, physical_us: u64, max_offset_us: u64) -> bool {
        if self.has(Mutant::HybridUnbounded) {
            return true;
        }
        message.l <= physical_us.saturating_add(max_offset_us)
    }
}

/// Versions of an object.
impl Rules {
    /// A write replaces only the versions its client has read, not everything the server has
    /// (see Preguiça et al. 2010, section 4).
    pub fn context_of_write(self, read: VersionVector<NodeId>, known_here: VersionVector<NodeId>) -> VersionVector<NodeId> {
        if self.has(Mutant::PlainVersionVector) {
            return known_here;
        }
        read
    }

    /// A read does not change a version's id, called its dot. Version vectors count only writes (see Parker et al. 1983).
    pub fn dot_after_read(self, dot: Dot<NodeId>, next: Dot<NodeId>) -> Dot<NodeId> {
        if self.has(Mutant::TickOnRead) {
            return next;
        }
        dot
    }
}

/// Broadcast.
impl Rules {
    /// A process delivers a message once it is the next one from its sender and everything the sender had delivered has been
    /// delivered locally (see Birman, Schiper, Stephenson 1991, section 5.1).
    pub fn may_deliver(self, is_next: bool) -> bool {
        if self.has(Mutant::DeliverOnArrival) {
            return true;
        }
        if self.has(Mutant::HoldBackAlways) {
            return false;
        }
        is_next
    }

    /// A process drops its copies of a sender's messages up to the last one that every process is known to have. That is the
    /// minimum of the sender's column in the matrix clock (see Wuu, Bernstein 1984, section 3).
    pub fn collectable(self, seen_by_all: u64, seen_here: u64) -> u64 {
        if self.has(Mutant::CollectWhenSeenHere) {
            return seen_here;
        }
        seen_by_all.min(seen_here)
    }
}

/// Physical time.
impl Rules {
    /// A commit timestamp is at least `TT.now().latest` and higher than any this server has assigned before
    /// (see Corbett et al. 2012, section 4.1.2, Start).
    pub fn commit_timestamp(self, now: Interval, last: i64) -> i64 {
        if self.has(Mutant::EarliestTimestamp) {
            return now.earliest_us.max(last.saturating_add(1));
        }
        now.latest_us.max(last.saturating_add(1))
    }

    /// A commit stays invisible until its timestamp has definitely passed, that is, until `TT.after(s)` is true
    /// (see Corbett et al. 2012, section 4.1.2, Commit Wait).
    pub fn commit_wait_us(self, now: Interval, timestamp: i64) -> u64 {
        if self.has(Mutant::NoCommitWait) {
            return 0;
        }
        now.until_after_us(timestamp)
    }

    /// A time estimate can be off by half the round trip, because the delay in each direction cannot be measured separately
    /// (see Cristian 1989, section 3; Mills, RFC 5905, section 8).
    pub fn offset_error_us(self, round_trip_us: u64) -> u64 {
        if self.has(Mutant::BoundIgnoresRoundTrip) {
            return 0;
        }
        round_trip_us.div_ceil(2)
    }
}
