//! The events at which the playground slows down.

use netsplit_toolkit::decisive::Decisive;

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("rpc.gives-up", "rpc.meaning.gives-up"),
    Decisive::new("rpc.times-out", "rpc.meaning.timeout"),
    Decisive::new("rpc.replays", "rpc.meaning.duplicate"),
    Decisive::new("rpc.joins", "rpc.meaning.duplicate"),
];
