//! The events at which the playground slows down.

use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("commit.asks-peers", "commit.meaning.in-doubt").shared(),
    KeyEventKind::new("commit.asks", "commit.meaning.in-doubt").shared(),
    KeyEventKind::new("commit.stays-in-doubt", "commit.meaning.blocked"),
    KeyEventKind::new("commit.misses-votes", "commit.meaning.missing-vote"),
    KeyEventKind::new("commit.presumes-abort", "commit.meaning.presumed"),
    KeyEventKind::new("commit.finds-lock", "commit.meaning.locked"),
];
