//! Finds the one event at which the expiry of a lock is told.

use super::core::notes;
use super::core::role::Role;
use super::journal::history::{End, Grant};
use super::journal::leases::Belief;
use super::{Locks, service};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{Argument, Occurrence};
use netsplit_toolkit::service::{Probe, ServiceState};

const CLIENT: Argument = Argument::of(&[&notes::STORES, &notes::REVOKES], "client");
const KEY: Argument = Argument::of(&[&notes::STORES, &notes::HOLDS, &notes::ACCEPTS], "key");

/// The holds of the note's lock, oldest first.
pub(super) fn holds<'a>(live: &'a CheckedWorld<Locks>, occurrence: &Occurrence<'_>) -> Vec<&'a Belief> {
    live.checks().leases().beliefs().filter(|hold| Some(hold.key.into()) == occurrence.number(KEY)).collect()
}

/// Whether a hold has run out in the lock service. A release counts once it has arrived anywhere.
pub(super) fn has_expired(live: &CheckedWorld<Locks>, hold: &Belief, now_us: u64) -> bool {
    let grants = grants_of(live, hold);
    grants.iter().all(|grant| grant.end != End::Release) && grants.iter().any(|grant| is_expired(grant, now_us))
}

/// On Raft, whether this event takes the lock from the note's client. A new leader may apply the same expiry again.
pub(super) fn ends_a_hold(revocation: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(revocation.run) else { return false };
    let mut grants = live.checks().history.service.grants.all();
    grants.retain(|grant| Some(grant.token.client) == revocation.named(CLIENT));
    grants.iter().any(|grant| grant.end == End::Expiry && grant.until_us == revocation.event.at_us)
}

/// In Redlock, whether a node stores the first key since the latest holder's keys expired, and only that has freed the lock.
/// The expiry itself has no event, because a node keeps an expired key until another one replaces it.
pub(super) fn has_freed_the_lock(store: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(store.run) else { return false };
    let (Some(hold), Some(client)) = (holds(live, store).pop(), store.named(CLIENT)) else { return false };
    let probe = Probe::new(store.run, live, store.event.at_us);
    if hold.until_us > probe.now_us || !has_expired(live, hold, probe.now_us) || keys_since_expiry(live, hold) != Some(1) {
        return false;
    }
    let quorum = quorum(live);
    let free = free_nodes(&probe, live, client, hold.key);
    let grants = grants_of(live, hold);
    let mut free_anyway = free.clone();
    free_anyway.retain(|node| !grants.iter().any(|grant| grant.node == Some(*node) && is_expired(grant, probe.now_us)));
    free.len() >= quorum && free_anyway.len() < quorum && service::judge(&probe, live).state != ServiceState::Down
}

/// In Redlock, the time from which too few of a hold's keys are left to deny another client a majority, unless it is released.
pub(super) fn blocks_until_us(live: &CheckedWorld<Locks>, hold: &Belief) -> Option<u64> {
    let mut expiries_us: Vec<u64> = grants_of(live, hold).iter().map(|grant| grant.expires_us).collect();
    sorted::sort(&mut expiries_us);
    let spare = usize::from(live.world().deployment().config().nodes()).checked_sub(quorum(live))?;
    expiries_us.iter().nth_back(spare).copied()
}

fn quorum(live: &CheckedWorld<Locks>) -> usize {
    let config = live.world().deployment().config();
    config.rules.quorum(config.nodes()) as usize
}

pub(super) fn grants_of(live: &CheckedWorld<Locks>, hold: &Belief) -> Vec<Grant> {
    let mut grants = live.checks().history.service.grants.all();
    grants.retain(|grant| grant.token == hold.token && grant.key == hold.key);
    grants
}

fn is_expired(grant: &Grant, now_us: u64) -> bool {
    grant.end == End::Expiry && grant.until_us <= now_us
}

/// The number of keys that were stored since too few of a hold's keys were left to deny a majority. A key that a crash has
/// lost counts until its expiry time, so no later fault moves that moment, and only one store can be the first.
fn keys_since_expiry(live: &CheckedWorld<Locks>, hold: &Belief) -> Option<usize> {
    let expired_us = blocks_until_us(live, hold)?;
    let grants = live.checks().history.service.grants.all();
    Some(grants.iter().filter(|grant| grant.key == hold.key && grant.token != hold.token && grant.from_us >= expired_us).count())
}

/// The nodes whose vote a client can get now.
fn free_nodes(probe: &Probe<'_>, live: &CheckedWorld<Locks>, client: NodeId, key: u32) -> Vec<NodeId> {
    let mut free = Vec::new();
    for node in probe.reached(client, &probe.servers()) {
        if let Role::Node(lock) = live.world().core(node)
            && !lock.is_away()
            && lock.entry(key, probe.local_time(node)).is_none_or(|entry| entry.token.client == client)
        {
            free.push(node);
        }
    }
    free
}
