//! The events at which the playground slows down.

use netsplit_toolkit::decisive::Decisive;

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("commit.asks-peers", "commit.meaning.in-doubt").shared(),
    Decisive::new("commit.asks", "commit.meaning.in-doubt").shared(),
    Decisive::new("commit.stays-in-doubt", "commit.meaning.blocked"),
    Decisive::new("commit.misses-votes", "commit.meaning.missing-vote"),
    Decisive::new("commit.presumes-abort", "commit.meaning.presumed"),
    Decisive::new("commit.finds-lock", "commit.meaning.locked"),
];
