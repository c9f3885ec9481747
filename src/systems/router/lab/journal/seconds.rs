//! Traffic by the second of true time: for each region requests and errors, for each place where users live also latencies. It is
//! shown, and no verdict rests on it.
//!
//! Requests count in the second in which they are sent, errors and latencies in that in which users learn of them. The exception is
//! [`Seconds::flow`], whose two figures are read as a part and its whole.

use crate::core::checker::Checker;
use crate::core::config::{Config, Regions};
use crate::core::role::Role;
use crate::core::users::{Step, Users};
use crate::journal::outages::Outages;
use netsplit_base::NodeId;
use netsplit_base::chunked::Chunked;
use netsplit_base::sorted;
use netsplit_base::time::SECOND;
use netsplit_node::Class;
use netsplit_sim::kernel::Kernel;
use netsplit_sim::trace::Event;

/// For so many seconds, the outcome of a flow's last requests stands for its next ones. Under a multivalue answer, a single user
/// returns to a region only every eighth second.
const OUTCOME_LASTS_S: u64 = 10;

/// Requests and errors.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rate {
    /// Requests that were sent.
    pub requests: u32,
    /// Requests that ended without a good reply.
    pub errors: u32,
}

/// One second of request statistics for the users at one place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PlaceSecond {
    /// Their requests.
    pub rate: Rate,
    /// The 50th, 95th and 99th percentile of the latency of successful replies, microseconds; 0 if there was none.
    pub latency_us: [u32; 3],
}

/// When a region's trouble began and how it went on, microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Trouble {
    /// Since when it is down, fails requests or is slow; if that got bad enough to fail every health check, since then.
    pub since_us: Option<u64>,
    /// Since when DNS considers it unhealthy.
    pub out_since_us: Option<u64>,
    /// When users last sent requests there.
    pub last_request_us: Option<u64>,
    /// When a DNS answer last led users there. Later requests went over connections that were open already.
    pub last_lookup_us: Option<u64>,
}

/// What health checkers and users have got from a region during its current trouble.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) passed_checks: u64,
    pub(crate) failed_requests: u64,
}

/// The requests of one group of users to one region.
#[derive(Clone, Copy, Debug, Default)]
struct Flow {
    /// Requests that were sent in this second.
    sent: u32,
    /// Requests that ended in this second, and the errors among them.
    ended: Rate,
    /// The same for the last second in which any ended, and its number.
    outcome: (Rate, u64),
    /// See [`Seconds::flow`].
    last: Rate,
    /// The latency of the last successful reply, microseconds.
    latency_us: Option<u64>,
}

impl Flow {
    fn end(&mut self, second: u64) {
        if self.ended.requests > 0 {
            self.outcome = (std::mem::take(&mut self.ended), second);
        }
        let (requests, (ended, at)) = (std::mem::take(&mut self.sent), self.outcome);
        let errors = (u64::from(requests) * u64::from(ended.errors)).div_ceil(ended.requests.max(1).into()) as u32;
        self.last = Rate { requests, errors: if second - at <= OUTCOME_LASTS_S { errors } else { 0 } };
    }
}

/// The seconds up to now. A clone shares those that are over.
#[derive(Clone, Debug)]
pub struct Seconds {
    /// Numbers of the seconds in which something happened.
    numbers: Chunked<u64>,
    /// By second and region.
    regions: Chunked<Rate, 256>,
    /// By second and place, in the order of `places`.
    by_place: Chunked<PlaceSecond, 256>,
    /// Places where users live.
    places: Vec<u8>,
    /// The second that is not over.
    now: u64,
    rates: Vec<Rate>,
    place_rates: Vec<Rate>,
    /// For each place, how long replies took, microseconds, above how many did.
    latencies: Vec<Vec<u64>>,
    /// By users and region.
    flows: Vec<Flow>,
    /// Requests without an address, by user group: in this second, and in the last full one.
    unresolved: [Vec<u32>; 2],
    troubles: Vec<Trouble>,
    tallies: Vec<Tally>,
    /// The regions that fail every health check.
    failing: Regions,
    outages: Outages,
}

impl Seconds {
    pub(crate) fn new(config: &Config) -> Seconds {
        let mut places: Vec<u8> = Vec::new();
        for users in &config.users {
            if !places.contains(&users.place) {
                places.push(users.place);
            }
        }
        Seconds {
            numbers: Chunked::new(),
            regions: Chunked::new(),
            by_place: Chunked::new(),
            now: 0,
            rates: vec![Rate::default(); config.regions.len()],
            place_rates: vec![Rate::default(); places.len()],
            latencies: vec![Vec::new(); places.len()],
            flows: vec![Flow::default(); config.users.len() * config.regions.len()],
            unresolved: [vec![0; config.users.len()], vec![0; config.users.len()]],
            troubles: vec![Trouble::default(); config.regions.len()],
            tallies: vec![Tally::default(); config.regions.len()],
            failing: Regions::default(),
            outages: Outages::new(config.regions.len()),
            places,
        }
    }

    /// Places where users live, by their numbers.
    pub fn places(&self) -> &[u8] {
        &self.places
    }

    /// The seconds that are over and in which something happened, oldest first: the number of each, its regions in the order of
    /// their records, its places in the order of [`Seconds::places`].
    pub fn all(&self) -> impl Iterator<Item = (u64, Vec<Rate>, Vec<PlaceSecond>)> + '_ {
        self.since(0)
    }

    /// The same, from the second with this number on.
    pub fn since(&self, number: u64) -> impl Iterator<Item = (u64, Vec<Rate>, Vec<PlaceSecond>)> + '_ {
        let (regions, places) = (self.rates.len(), self.places.len());
        let mut first = self.numbers.len();
        while first > 0 && self.numbers[first - 1] >= number {
            first -= 1;
        }
        (first..self.numbers.len()).map(move |at| {
            let rates = self.regions.iter_from(at * regions).take(regions).copied().collect();
            (self.numbers[at], rates, self.by_place.iter_from(at * places).take(places).copied().collect())
        })
    }

    /// A region's traffic in each second, including the current one.
    pub(crate) fn of_region(&self, region: u8) -> impl Iterator<Item = Rate> {
        self.regions.iter().chain(&self.rates).skip(region.into()).step_by(self.rates.len()).copied()
    }

    /// The traffic of each place in each second, including the current one.
    pub(crate) fn of_places(&self) -> impl Iterator<Item = Rate> {
        self.by_place.iter().map(|second| second.rate).chain(self.place_rates.iter().copied())
    }

    /// A place's statistics for the last complete second.
    pub fn last(&self, place: u8) -> Option<&PlaceSecond> {
        let column = self.places.iter().position(|known| *known == place)?;
        self.by_place.get((self.numbers.len().checked_sub(1)?) * self.places.len() + column)
    }

    /// Requests of some users to a region in the last second that is over, and how many of them fail. Those may still be waiting
    /// for their timeout, so the errors are the same share as among the requests that ended last.
    pub fn flow(&self, users: usize, region: u8) -> Rate {
        self.flows.get(users * self.rates.len() + usize::from(region)).map_or(Rate::default(), |flow| flow.last)
    }

    /// Requests of a user group that failed in the last full second because DNS gave no address.
    pub fn unresolved(&self, users: usize) -> u32 {
        self.unresolved[1].get(users).copied().unwrap_or_default()
    }

    /// The course of a region's current outage.
    pub fn trouble(&self, region: u8) -> Trouble {
        self.troubles.get(usize::from(region)).copied().unwrap_or_default()
    }

    /// The counts since a region's trouble began, if it is in trouble.
    pub(crate) fn tally(&self, region: u8) -> Option<Tally> {
        self.trouble(region).since_us?;
        self.tallies.get(usize::from(region)).copied()
    }

    /// The latency of the last successful reply from a region to some users, microseconds.
    pub(crate) fn latency_us(&self, users: usize, region: u8) -> Option<u64> {
        self.flows.get(users * self.rates.len() + usize::from(region))?.latency_us
    }

    pub(crate) fn outages(&self) -> &Outages {
        &self.outages
    }

    /// Time passes up to an event.
    #[inline]
    pub(crate) fn passes(&mut self, event: &Event) {
        let now = event.at_us / SECOND;
        if now > self.now {
            self.end();
            self.now = now;
        }
    }

    fn end(&mut self) {
        self.numbers.push(self.now);
        self.regions.extend(self.rates.iter_mut().map(std::mem::take));
        for (rate, latencies) in self.place_rates.iter_mut().zip(&mut self.latencies) {
            self.by_place.push(PlaceSecond { rate: std::mem::take(rate), latency_us: percentiles(latencies) });
            latencies.clear();
        }
        self.flows.iter_mut().for_each(|flow| flow.end(self.now));
        self.unresolved.swap(0, 1);
        self.unresolved[0].fill(0);
    }

    /// Users did something.
    pub(crate) fn users(&mut self, event: &Event, config: &Config, node: NodeId, users: &Users) {
        if users.steps().is_empty() {
            return;
        }
        let Some(at) = config.users_at(node) else { return };
        let place = config.users[at].place;
        let Some(column) = self.places.iter().position(|known| *known == place) else { return };
        let regions = self.rates.len();
        for step in users.steps() {
            let (region, rate) = match *step {
                Step::Sends { region, count } => {
                    self.troubles[usize::from(region)].last_request_us = Some(event.at_us);
                    self.outages.record_request(event.at_us, region);
                    (Some(region), Rate { requests: count, errors: 0 })
                }
                Step::Gets { region, served, failed, after_us } => {
                    if served > 0 {
                        self.latencies[column].push(after_us.min(u32::MAX.into()) << 32 | u64::from(served));
                        self.flows[at * regions + usize::from(region)].latency_us = Some(after_us);
                    }
                    (Some(region), Rate { requests: 0, errors: failed })
                }
                Step::Misses { region, count } => (Some(region), Rate { requests: 0, errors: count }),
                Step::Strands { count } => {
                    self.unresolved[0][at] = self.unresolved[0][at].saturating_add(count);
                    (None, Rate { requests: count, errors: count })
                }
                Step::Uses { resolver } => {
                    if let Some(region) = users.resolvers()[resolver as usize].reached() {
                        self.troubles[usize::from(region)].last_lookup_us = Some(event.at_us);
                    }
                    continue;
                }
                Step::Asks { .. } | Step::Hears { .. } => continue,
            };
            self.place_rates[column] = self.place_rates[column].and(rate);
            if let Some(region) = region.map(usize::from) {
                self.rates[region] = self.rates[region].and(rate);
                self.tallies[region].failed_requests += u64::from(rate.errors);
                let flow = &mut self.flows[at * regions + region];
                let served = if let Step::Gets { served, .. } = *step { served } else { 0 };
                flow.sent = flow.sent.saturating_add(rate.requests);
                flow.ended = flow.ended.and(Rate { requests: served + rate.errors, errors: rate.errors });
            }
        }
    }

    /// A health checker did something.
    pub(crate) fn checker(&mut self, checker: &Checker) {
        for result in checker.results() {
            if result.reply == Some(true) {
                self.tallies[usize::from(result.region)].passed_checks += 1;
            }
        }
    }

    /// Something happened at a region.
    pub(crate) fn region(&mut self, event: &Event, config: &Config, at: u8, runs: bool, core: &Role) {
        let Role::Region(region) = core else { return };
        let (percent, slower_us) = (region.fails_percent(), region.slower_us());
        let trouble = &mut self.troubles[usize::from(at)];
        if runs && percent == 0 && slower_us == 0 {
            (trouble.since_us, self.failing) = (None, self.failing.set(at, false));
            return self.outages.set_failing(event.at_us, at, false);
        }
        let is_failing = !runs || fails_checks(config, at, percent, slower_us);
        // A failover is not timed from a small delay that came before the outage.
        if trouble.since_us.is_none() || (is_failing && !self.failing.has(at) && trouble.out_since_us.is_none()) {
            trouble.since_us = Some(event.at_us);
            self.tallies[usize::from(at)] = Tally::default();
        }
        self.failing = self.failing.set(at, is_failing);
        self.outages.set_failing(event.at_us, at, is_failing || percent > 0);
    }

    /// An action may have cut or healed links.
    pub(crate) fn links(&mut self, event: &Event, config: &Config, kernel: &Kernel) {
        let passes = |link, class| !kernel.links.is_cut(link) && kernel.links.channel_now(link, class).loss_ppm < 1_000_000;
        for region in config.all_regions().iter() {
            let node = config.region(region);
            let mut users = (0..config.users.len()).map(|at| config.users(at));
            let is_reached = users.any(|users| passes((users, node), Class::Request) && passes((node, users), Class::Reply));
            self.outages.set_cut_off(event.at_us, region, !is_reached && !config.users.is_empty());
        }
    }

    /// The DNS service considers these regions healthy.
    pub(crate) fn health(&mut self, event: &Event, healthy: Regions) {
        for (trouble, region) in self.troubles.iter_mut().zip(0..) {
            trouble.out_since_us = if healthy.has(region) { None } else { trouble.out_since_us.or(Some(event.at_us)) };
            self.outages.set_healthy(event.at_us, region, healthy.has(region));
        }
    }
}

impl Rate {
    /// Both together.
    pub fn and(self, other: Rate) -> Rate {
        Rate { requests: self.requests.saturating_add(other.requests), errors: self.errors.saturating_add(other.errors) }
    }
}

/// Whether a running region with these faults fails every health check.
pub(crate) fn fails_checks(config: &Config, region: u8, fails_percent: u32, slower_us: u64) -> bool {
    let region = &config.regions[usize::from(region)];
    let is_too_slow = || config.checkers.iter().all(|checker| region.service_us + slower_us >= checker.timeout_us);
    region.deep_check && (fails_percent == 100 || is_too_slow())
}

/// The median, the 95th and the 99th percentile of times, each above the number of replies that took so long.
fn percentiles(times: &mut [u64]) -> [u32; 3] {
    sorted::sort(times);
    let count = |time: &u64| time & u64::from(u32::MAX);
    let all: u64 = times.iter().map(count).sum();
    [50, 95, 99].map(|percent| {
        let mut left = (all * percent).div_ceil(100);
        let found = times.iter().find(|time| {
            let is_here = left <= count(time);
            left = left.saturating_sub(count(time));
            is_here
        });
        found.map_or(0, |time| (time >> 32) as u32)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_count_every_reply() {
        let of =
            |times: &[(u64, u64)]| percentiles(&mut times.iter().map(|(time, count)| time << 32 | count).collect::<Vec<_>>());
        assert_eq!(of(&[(300, 4), (10, 90), (500, 1), (20, 5)]), [10, 20, 300]);
        assert_eq!(of(&[(7, 1)]), [7, 7, 7]);
        assert_eq!(of(&[]), [0, 0, 0]);
    }
}
