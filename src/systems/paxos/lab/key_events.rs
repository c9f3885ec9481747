//! The events at which the playground slows down.

use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("paxos.leads", "paxos.meaning.leader"),
    KeyEventKind::new("paxos.campaigns", "paxos.meaning.timeout").shared(),
    KeyEventKind::new("paxos.steps-down", "paxos.meaning.outbid"),
    KeyEventKind::new("paxos.adopts", "paxos.meaning.adopts"),
];
