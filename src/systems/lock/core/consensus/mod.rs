//! Locks on a replicated log: etcd's leases and queues, ZooKeeper's recipe, Chubby's lock-delay.
//!
//! - [`replica`] is a server: Raft, whose state machine is the table of locks ([`netsplit_replicated::locks::table`]),
//!   and what only a leader does beside it: measuring leases by its own clock ([`lessor`]) and telling those who watch
//!   ([`watches`]);
//! - [`contender`] is the client: a lease with keep-alives, a place in the queue ([`queueing`]), and the waiting;
//! - [`finder`] is how a client finds the leader. With sequencers the resource asks it, too.
//!
//! The leader proposes each expiry through the log and names the last keep-alive it saw, so a newer keep-alive that reaches the
//! log first wins. A new leader restarts every lease, as in etcd. A keep-alive counts only once committed, so a replaced leader
//! cannot acknowledge one.

pub mod contender;
pub mod finder;
pub mod lessor;
pub mod queueing;
pub mod replica;
pub mod watches;
