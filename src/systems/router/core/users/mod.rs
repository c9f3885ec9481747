//! The users of a place: their requests of one second travel as one message to each region that they reach.
//!
//! Which one that is depends on the resolver that a user asks, and on what that has kept. A place has several resolvers, so its users
//! move one part after the other. A single user is the same with one request a second and one resolver.

mod buyer;
pub mod resolver;

use super::config::{Config, Regions, UsersConfig};
use super::decisions;
use super::message::{Message, Timer};
use super::notes;
use super::policy::Policy;
use super::role::Role;
use buyer::Buyer;
use netsplit_base::encode::items;
use netsplit_base::random::{Purpose, in_range, mix};
use netsplit_base::time::SECOND;
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_node::{Effects, Input};
use resolver::{Reach, Resolver};
use std::sync::Arc;

/// For how long users prefer the other addresses of a multivalue answer after a timeout.
const AVOID_US: u64 = 60 * SECOND;

/// The users of a place.
#[derive(Clone, Debug)]
pub struct Users {
    config: Arc<Config>,
    /// Index among the nodes of this role.
    at: usize,
    resolvers: Vec<Resolver>,
    /// Requests that have no reply yet.
    sent: Vec<Sent>,
    /// Number of the next requests.
    next: u32,
    /// How many seconds have passed.
    second: u64,
    /// The regions that did not reply, each with the time from which it is tried again.
    avoided: Vec<(u8, u64)>,
    buyer: Buyer,
    counts: Counts,
    steps: Vec<Step>,
}

encode_fields!(Users { resolvers => items(resolvers), sent, next, second, avoided, buyer; skip config, at, counts, steps });

#[derive(Clone, Copy, Debug)]
struct Sent {
    n: u32,
    region: u8,
    count: u32,
    since_us: u64,
}

encode_fields!(Sent { n, region, count, since_us });

/// Request counts by outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Sent, or never sent for want of an address.
    pub requests: u64,
    /// Without a good reply.
    pub errors: u64,
    /// Those of the last full second that ended without a good reply in it.
    pub failing: u32,
    now: u32,
}

/// An action of the users in their last step, recorded for observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// A resolver asks the DNS service.
    Asks {
        /// Index of the resolver within its user group.
        resolver: u32,
    },
    /// It has an answer.
    Hears {
        /// Index of the resolver within its user group.
        resolver: u32,
        /// How much longer it may be kept, microseconds.
        ttl_us: u64,
    },
    /// Its answer is used for a new connection.
    Uses {
        /// Index of the resolver within its user group.
        resolver: u32,
    },
    /// Requests go to a region.
    Sends {
        /// Index of the region.
        region: u8,
        /// Number of requests.
        count: u32,
    },
    /// Replies arrived.
    Gets {
        /// Index of the region.
        region: u8,
        /// How many were good.
        served: u32,
        /// How many were not.
        failed: u32,
        /// After how long, microseconds.
        after_us: u64,
    },
    /// No reply arrived in time.
    Misses {
        /// Index of the region.
        region: u8,
        /// To how many requests.
        count: u32,
    },
    /// There was no address to send requests to.
    Strands {
        /// Number of requests.
        count: u32,
    },
}

impl Users {
    /// Before their first start.
    pub fn new(at: usize, config: Arc<Config>) -> Users {
        let &UsersConfig { requests, resolvers, .. } = &config.users[at];
        let resolvers = resolvers.min(requests).max(1);
        Users {
            resolvers: vec![Resolver::default(); resolvers as usize],
            config,
            at,
            sent: Vec::new(),
            next: 0,
            second: 0,
            avoided: Vec::new(),
            buyer: Buyer::default(),
            counts: Counts::default(),
            steps: Vec::new(),
        }
    }

    /// Their settings.
    pub fn config(&self) -> &UsersConfig {
        &self.config.users[self.at]
    }

    /// How requests went since they started.
    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// The users' resolvers, with their caches.
    pub fn resolvers(&self) -> &[Resolver] {
        &self.resolvers
    }

    /// The regions that they reached last.
    pub fn reached(&self) -> Regions {
        let reached = self.resolvers.iter().filter_map(Resolver::reached);
        reached.fold(Regions::default(), |regions, region| regions.set(region, true))
    }

    /// How many payments were made.
    pub fn paid(&self) -> u32 {
        self.buyer.paid()
    }

    /// The users' actions in their last step.
    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        self.steps.clear();
        let now_us = now.monotonic_us;
        match input {
            Input::Started { .. } => {
                // Replies to requests from before a crash find no others under their numbers.
                self.next = (now_us / 1_000) as u32;
                out.set_timer(Timer::Second, 0, SECOND);
            }
            Input::Timer(Timer::Second) => self.begin_second(now_us, out),
            Input::Message { from, message } => match message {
                Message::Answer { resolver, regions, ttl_us } => self.hear(now_us, resolver, regions, ttl_us, out),
                Message::Responses { n, served, failed, refused } => self.get(now_us, n, served, failed + refused, out),
                Message::Paid { id, says } => self.hear_of_payment(now_us, from, id, says, out),
                Message::AnswerOther { n, regions } => self.hear_of_other(now_us, n, regions, out),
                Message::Changed { n } => self.buyer.changed(n, out),
                _ => {}
            },
            Input::Request { op, request } => self.request(now_us, op, request, out),
            _ => {}
        }
    }

    fn begin_second(&mut self, now_us: u64, out: &mut Effects<Role>) {
        self.counts.failing = std::mem::take(&mut self.counts.now);
        self.avoided.retain(|(_, until_us)| now_us < *until_us);
        self.give_up(now_us, out);
        let before: Vec<Option<u8>> = self.resolvers.iter().map(Resolver::reached).collect();
        let mut counts = vec![0; self.config.regions.len()];
        for resolver in 0..self.resolvers.len() {
            let count = self.share(resolver);
            let stranded = self.resolvers[resolver].hold(0);
            self.strand(stranded, out);
            if count > 0 {
                match self.reach(now_us, resolver, out) {
                    Reach::Region(region) => counts[usize::from(region)] += count,
                    Reach::Nowhere => self.strand(count, out),
                    Reach::Asks => drop(self.resolvers[resolver].hold(count)),
                }
            }
        }
        for (region, count) in (0..).zip(counts).filter(|(_, count)| *count > 0) {
            self.send(now_us, region, count, out);
        }
        self.tell_moves(&before, out);
        self.pay_again(now_us, out);
        self.second += 1;
        out.set_timer(Timer::Second, SECOND, SECOND);
    }

    /// How many of this second's requests come from users of a resolver.
    fn share(&self, resolver: usize) -> u32 {
        let (requests, resolvers) = (u64::from(self.config().requests), self.resolvers.len() as u64);
        let is_more = (resolver as u64 + self.second) % resolvers < requests % resolvers;
        (requests / resolvers) as u32 + u32::from(is_more)
    }

    /// Where users of a resolver get to now: over an open connection, or by what the resolver knows. It asks if it knows nothing.
    fn reach(&mut self, now_us: u64, resolver: usize, out: &mut Effects<Role>) -> Reach {
        let turn = self.second + resolver as u64;
        let connection_us = self.config().connection_us;
        let is_connected = self.resolvers[resolver].connection(now_us).is_some();
        let avoided = self.avoided.iter().fold(Regions::default(), |regions, (region, _)| regions.set(*region, true));
        if out.wants_decisions() {
            self.report_route(now_us, resolver, out);
        }
        let reach = self.resolvers[resolver].reach(now_us, turn, connection_us, avoided);
        match reach {
            Reach::Asks => {
                self.steps.push(Step::Asks { resolver: resolver as u32 });
                out.send(Config::DNS, Message::Query { resolver: resolver as u32 });
            }
            Reach::Region(_) if !is_connected => self.steps.push(Step::Uses { resolver: resolver as u32 }),
            _ => {}
        }
        reach
    }

    /// Reports the open connection that a resolver's users have, or else the age of its answer, unless that has just arrived.
    fn report_route(&self, now_us: u64, resolver: usize, out: &mut Effects<Role>) {
        let resolver = &self.resolvers[resolver];
        if let Some(region) = resolver.connection(now_us) {
            return out.decision(&decisions::STAYS_CONNECTED, [self.config.region(region).0.into()]);
        }
        if let Some((age_us, keeps_us)) = resolver.age_and_lifetime_us(now_us)
            && age_us > 0
        {
            out.decision(&decisions::AGES_ANSWER, [age_us, keeps_us, resolver.usable(now_us).is_some().into()]);
        }
    }

    /// Reports a cached answer that still names only a region that does not reply.
    fn report_stale_answer(&self, now_us: u64, region: u8, out: &mut Effects<Role>) {
        let is_stale = |resolver: &&Resolver| resolver.usable(now_us) == Some(Regions::only(region));
        let Some(resolver) = self.resolvers.iter().find(is_stale) else { return };
        if let Some((age_us, keeps_us)) = resolver.age_and_lifetime_us(now_us)
            && age_us > 0
        {
            out.decision(&decisions::KEEPS_SILENT_REGION, [self.config.region(region).0.into(), age_us, keeps_us]);
        }
    }

    fn send(&mut self, now_us: u64, region: u8, count: u32, out: &mut Effects<Role>) {
        let n = self.next;
        self.next = self.next.wrapping_add(1);
        self.sent.push(Sent { n, region, count, since_us: now_us });
        self.counts.requests += u64::from(count);
        self.steps.push(Step::Sends { region, count });
        out.decision(&decisions::SENDS, [self.config.region(region).0.into(), count.into()]);
        out.send(self.config.region(region), Message::Requests { n, count });
    }

    fn strand(&mut self, count: u32, out: &mut Effects<Role>) {
        if count > 0 {
            self.counts.requests += u64::from(count);
            self.fail(count);
            self.steps.push(Step::Strands { count });
            out.note(Note::new(&notes::HAVE_NO_ADDRESS, [count.into()]));
        }
    }

    fn fail(&mut self, count: u32) {
        self.counts.errors += u64::from(count);
        self.counts.now += count;
    }

    /// Reports a region to DNS for its failed requests, which only a broken rule does.
    fn blame(&self, region: u8, failed: u32, out: &mut Effects<Role>) {
        if self.config.rules.marks_down(failed) {
            out.send(Config::DNS, Message::Report { healthy: self.config.all_regions().set(region, false) });
        }
    }

    fn hear(&mut self, now_us: u64, resolver: u32, regions: Regions, ttl_us: u64, out: &mut Effects<Role>) {
        let (at, rules) = (resolver as usize, self.config.rules);
        let &UsersConfig { late_resolvers, least_ttl_us, .. } = self.config();
        let least_us = if resolver < late_resolvers { least_ttl_us } else { 0 };
        // A resolver that others have asked before reports the remaining TTL of its answer.
        let seed = mix(self.config.seed, Purpose::Answer, self.node().0.into(), u64::MAX - u64::from(resolver));
        let Some(known) = self.resolvers.get_mut(at) else { return };
        let ttl_us = if known.is_new() { in_range(seed, 0, ttl_us) } else { ttl_us };
        let keeps_us = rules.keeps_us(ttl_us, least_us);
        out.decision(&decisions::CACHES, [keeps_us, ttl_us, least_us]);
        known.hear(now_us, regions, keeps_us);
        let held = known.hold(0);
        self.steps.push(Step::Hears { resolver, ttl_us });
        if held > 0 {
            let before: Vec<Option<u8>> = self.resolvers.iter().map(Resolver::reached).collect();
            match self.reach(now_us, at, out) {
                Reach::Region(region) => self.send(now_us, region, held, out),
                Reach::Nowhere | Reach::Asks => self.strand(held, out),
            }
            self.tell_moves(&before, out);
        }
        self.pay_after_answer(now_us, at, out);
    }

    fn get(&mut self, now_us: u64, n: u32, served: u32, failed: u32, out: &mut Effects<Role>) {
        let Some(at) = self.sent.iter().position(|sent| sent.n == n) else { return };
        let sent = self.sent.remove(at);
        self.avoided.retain(|(region, _)| *region != sent.region);
        self.fail(failed);
        self.blame(sent.region, failed, out);
        let after_us = now_us.saturating_sub(sent.since_us);
        self.steps.push(Step::Gets { region: sent.region, served, failed, after_us });
    }

    /// Requests that have waited too long have failed, and so have the connections that they went over.
    fn give_up(&mut self, now_us: u64, out: &mut Effects<Role>) {
        let timeout_us = self.config.timeout_us;
        let is_late = |sent: &Sent| now_us.saturating_sub(sent.since_us) >= timeout_us;
        let late: Vec<Sent> = self.sent.iter().copied().filter(is_late).collect();
        self.sent.retain(|sent| !is_late(sent));
        for Sent { region, count, since_us, .. } in late {
            if out.wants_decisions() {
                let waited_us = now_us.saturating_sub(since_us);
                out.decision(&decisions::TIMES_OUT, [self.config.region(region).0.into(), count.into(), waited_us, timeout_us]);
                self.report_stale_answer(now_us, region, out);
            }
            self.fail(count);
            self.blame(region, count, out);
            self.resolvers.iter_mut().for_each(|resolver| resolver.disconnect(region));
            self.steps.push(Step::Misses { region, count });
            out.note(Note::new(&notes::GET_NO_REPLY, [self.config.region(region).0.into(), count.into()]));
            self.avoid(now_us, region, out);
        }
    }

    /// Users who know several addresses leave one that does not reply.
    fn avoid(&mut self, now_us: u64, region: u8, out: &mut Effects<Role>) {
        let has_choice = |resolver: &Resolver| resolver.cached().has(region) && resolver.cached().len() > 1;
        let is_avoided = self.avoided.iter().any(|(avoided, _)| *avoided == region);
        if !is_avoided && self.resolvers.iter().any(has_choice) {
            self.avoided.push((region, now_us.saturating_add(AVOID_US)));
            out.note(Note::new(&notes::AVOID, [self.config.region(region).0.into(), AVOID_US]));
        }
    }

    /// Tells which region users leave, where answers change only for a reason.
    fn tell_moves(&self, before: &[Option<u8>], out: &mut Effects<Role>) {
        if matches!(self.config.policy, Policy::Weighted | Policy::Multivalue) {
            return;
        }
        let moved = before.iter().zip(&self.resolvers).find_map(|(before, now)| {
            let (before, now) = ((*before)?, now.reached()?);
            (before != now).then_some((before, now))
        });
        let Some((from, region)) = moved else { return };
        let nodes = [from, region].map(|region| u64::from(self.config.region(region).0));
        let at = |region| self.resolvers.iter().filter(|resolver| resolver.reached() == Some(region)).count();
        out.note(if self.reached() == Regions::only(region) {
            Note::new(&notes::LEAVE, nodes)
        } else {
            let percent = (at(region) * 100 / self.resolvers.len()) as u64;
            Note::new(&notes::MOVE, [nodes[0], nodes[1], percent])
        });
    }

    fn node(&self) -> NodeId {
        self.config.users(self.at)
    }
}
