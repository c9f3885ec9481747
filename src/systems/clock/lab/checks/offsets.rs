//! An estimate of another clock is within its stated bound (Cristian 1989; RFC 5905): `|estimate - truth| <= bound`, at every
//! event of the node.
//!
//! The bound assumes that drift stays within its limit and that the server's clock never jumps. Otherwise the verdict is
//! unknown.

use super::notes;
use super::{PropertyId, Violations};
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_sim::trace::Event;

/// State of the error bound check.
#[derive(Clone, Debug, Default)]
pub(super) struct Offsets {
    /// The server's wall clock less its monotonic clock, which changes only if it is set.
    server_us: Option<i64>,
    /// A clock has broken the bound's assumptions.
    pub(super) void: bool,
}

encode_fields!(Offsets { void; skip server_us });

impl Offsets {
    /// Checks the assumptions about the clocks; `rates_ppm` has every node's drift.
    pub(super) fn clocks(&mut self, server: LocalTime, mut rates_ppm: impl Iterator<Item = i64>, drift_ppm: u64) {
        let set_us = server.wall_us.saturating_sub_unsigned(server.monotonic_us);
        self.void |= self.server_us.is_some_and(|before| before != set_us);
        self.void |= rates_ppm.any(|rate| rate.unsigned_abs() > drift_ppm);
        self.server_us = Some(set_us);
    }

    /// Something happened at a node that takes the server's clock to show `estimate_us`, to `error_us`.
    pub(super) fn node(
        &self,
        event: &Event,
        node: NodeId,
        server: LocalTime,
        (estimate_us, error_us): (i64, u64),
        violations: &mut Violations,
    ) {
        let off_us = estimate_us.abs_diff(server.wall_us);
        if off_us > error_us && !self.void {
            let note = Note::new(&notes::OFFSET_BOUND_VIOLATED, [event.at_us, u64::from(node.0), off_us, error_us]);
            violations.at(PropertyId::OffsetBound, event, note, &[], &[node]);
        }
    }
}
