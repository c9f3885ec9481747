//! The events at which the playground slows down.

use crate::core::notes;
use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::LEADS, "paxos.meaning.leader"),
    KeyEventKind::new(&notes::CAMPAIGNS, "paxos.meaning.timeout").shared(),
    KeyEventKind::new(&notes::STEPS_DOWN, "paxos.meaning.outbid"),
    KeyEventKind::new(&notes::ADOPTS, "paxos.meaning.adopts"),
];
