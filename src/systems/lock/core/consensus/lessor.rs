//! How a leader measures leases and delays: from the moment at which it applied the last keep-alive, or began to lead, by its
//! own clock. Followers measure nothing.

use crate::core::config::Config;
use crate::core::message::{Entry, Token};
use litemap::LiteMap;
use netsplit_base::encode::list;
use netsplit_base::{LocalTime, encode_fields};
use netsplit_replicated::locks::command::{Lease, Revision};
use netsplit_replicated::locks::table::{LeaseState, Table};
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
    /// The states are copied from the table, so that the search for the next expiry needs no lookups.
    leases: LiteMap<Lease, (LeaseState, Measured)>,
    /// By lock: since which revision it is delayed.
    delays: BTreeMap<u32, (Revision, Measured)>,
}

encode_fields!(Lessor { leases => list(leases.iter().map(|(lease, (_, measured))| (lease, measured))), delays });

impl Lessor {
    /// Restarts every lease and lock delay at its full length.
    pub(super) fn restart(&mut self, table: &Table, now: LocalTime) {
        let whole = Measured { since: now, proposed: false };
        self.leases = table.leases().map(|(lease, state)| (lease, (state, whole))).collect();
        self.delays = table.names().filter_map(|name| Some((name, (table.delayed(name)?, whole)))).collect();
    }

    pub(super) fn clear(&mut self) {
        *self = Lessor::default();
    }

    /// Records a keep-alive, unless its lease has ended.
    pub(super) fn renew(&mut self, lease: Lease, table: &Table, config: &Config, now: LocalTime) {
        let Some(state) = table.life(lease) else { return };
        let before = self.leases.get(&lease).map(|(_, measured)| measured.since);
        self.leases.insert(lease, (state, Measured { since: config.rules.lease_since(before, now), proposed: false }));
    }

    /// Leases that have expired are not measured any more; delays that have begun are.
    pub(super) fn follow(&mut self, table: &Table, now: LocalTime) {
        // Every active lease is measured, so a surplus shows that some have ended.
        if self.leases.len() > table.leases().len() {
            self.leases.retain(|lease, _| table.life(*lease).is_some());
        }
        self.delays.retain(|name, (since, _)| table.delayed(*name) == Some(*since));
        for (name, since) in table.names().filter_map(|name| Some((name, table.delayed(name)?))) {
            self.delays.entry(name).or_insert((since, Measured { since: now, proposed: false }));
        }
    }

    /// How long a lease has left by this server's measure, microseconds; `None` if it is not measured.
    pub fn left_us(&self, lease: Lease, state: LeaseState, config: &Config, now: LocalTime) -> Option<u64> {
        self.leases.get(&lease).map(|(_, measured)| lease_left_us(lease, state, measured, config, now))
    }

    /// Since when by its monotonic clock a lease has been measured, microseconds.
    pub fn since_us(&self, lease: Lease) -> Option<u64> {
        self.leases.get(&lease).map(|(_, measured)| measured.since.monotonic_us)
    }

    /// For how long a lease has been measured, in microseconds on the monotonic clock.
    pub(super) fn age_us(&self, lease: Lease, now: LocalTime) -> Option<u64> {
        Some(now.monotonic_us.saturating_sub(self.since_us(lease)?))
    }

    /// The remaining time of a lock's delay by this server's clock, microseconds; `None` if it measures none.
    pub(crate) fn delay_left_us(&self, name: u32, config: &Config, now: LocalTime) -> Option<u64> {
        let (_, measured) = self.delays.get(&name)?;
        Some(end_us(measured, config.consensus.lock_delay_us).saturating_sub(now.monotonic_us))
    }

    /// Expired leases whose expiry has not been proposed yet, each with its last keep-alive.
    pub(super) fn take_expired(&mut self, config: &Config, now: LocalTime) -> Vec<(Lease, Revision)> {
        let open = self.leases.iter_mut().filter(|(_, (_, measured))| !measured.proposed);
        let due = open.filter(|(lease, (state, measured))| lease_left_us(**lease, *state, measured, config, now) == 0);
        due.map(|(lease, (state, measured))| {
            measured.proposed = true;
            (*lease, state.renewed)
        })
        .collect()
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
    pub(super) fn next_us(&self, config: &Config, now: LocalTime) -> Option<u64> {
        let lock_delay_us = config.consensus.lock_delay_us;
        let leases = self.leases.iter().filter(|(_, (_, measured))| !measured.proposed);
        let leases = leases.map(|(lease, (state, measured))| lease_left_us(*lease, *state, measured, config, now));
        let delays = self.delays.values().filter(|(_, measured)| !measured.proposed);
        let delays = delays.map(|(_, measured)| end_us(measured, lock_delay_us).saturating_sub(now.monotonic_us));
        leases.chain(delays).min()
    }
}

fn lease_left_us(lease: Lease, state: LeaseState, measured: &Measured, config: &Config, now: LocalTime) -> u64 {
    let token = Token { client: lease.client, op: lease.op, attempt: 0 };
    let entry = Entry { token, since: measured.since, ttl_us: config.ttl_us, until_wall_us: state.until_wall_us };
    config.rules.left_us(&entry, now)
}

fn end_us(measured: &Measured, lock_delay_us: u64) -> u64 {
    measured.since.monotonic_us.saturating_add(lock_delay_us)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::NodeId;
    use netsplit_replicated::locks::command::Command;

    /// One lease ends and another begins in the same step, so the table has as many leases as before.
    #[test]
    fn an_ended_lease_is_not_measured_even_after_a_late_keep_alive() {
        let (config, now) = (Config::default(), LocalTime::default());
        let (mut table, mut lessor) = (Table::new(1, false), Lessor::default());
        let [old, new] = [1, 2].map(|op| Lease { client: NodeId(7), op });
        let grant = |lease| Command::Grant { lease, older: u16::MAX, nth: 0, until_wall_us: 0 };
        table.apply(1, grant(old));
        lessor.restart(&table, now);
        table.apply(2, Command::End(old));
        table.apply(3, grant(new));
        lessor.renew(new, &table, &config, now);
        lessor.follow(&table, now);
        lessor.renew(old, &table, &config, now);
        assert_eq!([old, new].map(|lease| lessor.since_us(lease)), [None, Some(0)]);
    }
}
