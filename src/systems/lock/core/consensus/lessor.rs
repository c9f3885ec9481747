//! How a leader measures leases and delays: from the moment at which it applied the last keep-alive, or began to lead, by its
//! own clock. Followers measure nothing.

use crate::base::{LocalTime, encode_fields};
use crate::systems::lock::core::config::Config;
use crate::systems::lock::core::message::{Entry, Token};
use crate::systems::replicated::locks::command::{Lease, Revision};
use crate::systems::replicated::locks::table::{LeaseState, Table};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug)]
struct Measured {
    since: LocalTime,
    /// Whether its expiry has been proposed.
    proposed: bool,
}

encode_fields!(Measured { since, proposed });

/// The leases and delays that are measured.
#[derive(Clone, Debug, Default)]
pub struct Lessor {
    leases: BTreeMap<Lease, Measured>,
    /// By lock: since which revision it is delayed.
    delays: BTreeMap<u32, (Revision, Measured)>,
}

encode_fields!(Lessor { leases, delays });

impl Lessor {
    /// Restarts every lease and lock delay at its full length.
    pub(super) fn restart(&mut self, table: &Table, now: LocalTime) {
        let whole = Measured { since: now, proposed: false };
        self.leases = table.leases().map(|(lease, _)| (lease, whole)).collect();
        self.delays = table.names().filter_map(|name| Some((name, (table.delayed(name)?, whole)))).collect();
    }

    pub(super) fn clear(&mut self) {
        *self = Lessor::default();
    }

    /// Records a keep-alive.
    pub(super) fn renew(&mut self, lease: Lease, config: &Config, now: LocalTime) {
        let before = self.leases.get(&lease).map(|measured| measured.since);
        self.leases.insert(lease, Measured { since: config.rules.lease_since(before, now), proposed: false });
    }

    /// Leases that have expired are not measured any more; delays that have begun are.
    pub(super) fn follow(&mut self, table: &Table, now: LocalTime) {
        self.leases.retain(|lease, _| table.life(*lease).is_some());
        self.delays.retain(|name, (since, _)| table.delayed(*name) == Some(*since));
        for (name, since) in table.names().filter_map(|name| Some((name, table.delayed(name)?))) {
            self.delays.entry(name).or_insert((since, Measured { since: now, proposed: false }));
        }
    }

    /// How long a lease has left by this server's measure, microseconds; `None` if it is not measured.
    pub fn left_us(&self, lease: Lease, state: LeaseState, config: &Config, now: LocalTime) -> Option<u64> {
        let measured = self.leases.get(&lease)?;
        let token = Token { client: lease.client, op: lease.op, attempt: 0 };
        let entry = Entry { token, since: measured.since, ttl_us: config.ttl_us, until_wall_us: state.until_wall_us };
        Some(config.rules.left_us(&entry, now))
    }

    /// Since when by its monotonic clock a lease has been measured, microseconds.
    pub fn since_us(&self, lease: Lease) -> Option<u64> {
        self.leases.get(&lease).map(|measured| measured.since.monotonic_us)
    }

    /// Expired leases whose expiry has not been proposed yet, each with its last keep-alive.
    pub(super) fn take_expired(&mut self, table: &Table, config: &Config, now: LocalTime) -> Vec<(Lease, Revision)> {
        let over = |(lease, state): (Lease, LeaseState)| {
            let open = self.leases.get(&lease).is_some_and(|measured| !measured.proposed);
            (open && self.left_us(lease, state, config, now) == Some(0)).then_some((lease, state.renewed))
        };
        let expired: Vec<_> = table.leases().filter_map(over).collect();
        for (lease, _) in &expired {
            self.leases.entry(*lease).and_modify(|measured| measured.proposed = true);
        }
        expired
    }

    /// Elapsed lock delays whose end has not been proposed yet.
    pub(super) fn take_undelayed(&mut self, lock_delay_us: u64, now_us: u64) -> Vec<(u32, Revision)> {
        let over = |measured: &Measured| !measured.proposed && now_us >= end_us(measured, lock_delay_us);
        let due = self.delays.iter_mut().filter(|(_, (_, measured))| over(measured));
        due.map(|(name, (since, measured))| {
            measured.proposed = true;
            (*name, *since)
        })
        .collect()
    }

    /// Microseconds until the next lease or lock delay ends.
    pub(super) fn next_us(&self, table: &Table, config: &Config, lock_delay_us: u64, now: LocalTime) -> Option<u64> {
        let open = |lease: &Lease| self.leases.get(lease).is_some_and(|measured| !measured.proposed);
        let leases = table.leases().filter(|(lease, _)| open(lease));
        let leases = leases.filter_map(|(lease, state)| self.left_us(lease, state, config, now));
        let delays = self.delays.values().filter(|(_, measured)| !measured.proposed);
        let delays = delays.map(|(_, measured)| end_us(measured, lock_delay_us).saturating_sub(now.monotonic_us));
        leases.chain(delays).min()
    }
}

fn end_us(measured: &Measured, lock_delay_us: u64) -> u64 {
    measured.since.monotonic_us.saturating_add(lock_delay_us)
}
