//! The events at which the playground slows down.

use netsplit_toolkit::decisive::Decisive;

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("paxos.leads", "paxos.meaning.leader"),
    Decisive::new("paxos.campaigns", "paxos.meaning.timeout").shared(),
    Decisive::new("paxos.steps-down", "paxos.meaning.outbid"),
    Decisive::new("paxos.adopts", "paxos.meaning.adopts"),
    Decisive::new("raft.client-retries", "raft.meaning.retry"),
];
