//! An answer names what the policy allows, for the records and the health of that moment, and users go nowhere else.
//!
//! Drains and weights are those that DNS has ever written, so a lost disk does not excuse an answer. Health is what DNS holds to
//! be true; [`super::votes`] judges that.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::{Config, Regions};
use crate::core::dns::Answered;
use crate::core::message::{Kind, Record};
use crate::core::places::{PLACES, distance_km, round_trip_us};
use crate::core::policy::{ANSWERS_MAX, Policy};
use netsplit_base::encode::items;
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_node::RecordSummary;
use netsplit_sim::trace::Event;

/// The saved records, and where answers have sent users.
#[derive(Clone, Debug)]
pub(super) struct Answers {
    saved: Zone,
    /// By group of users: the regions that any answer has named.
    named: Vec<Regions>,
}

encode_fields!(Answers { saved, named => items(named) });

/// The DNS records of all regions.
#[derive(Clone, Debug)]
struct Zone {
    /// Regions that are not drained.
    listed: Regions,
    /// Regions whose weight is not 0.
    weighted: Regions,
}

encode_fields!(Zone { listed, weighted });

impl Answers {
    pub(super) fn new(config: &Config) -> Answers {
        let listed = config.all_regions();
        let weighted = listed.filter(|region| config.regions[usize::from(region)].weight > 0);
        Answers { saved: Zone { listed, weighted }, named: vec![Regions::default(); config.users.len()] }
    }

    /// DNS has written a record.
    pub(super) fn save(&mut self, config: &Config, record: RecordSummary) {
        self.saved.change(config, record);
    }

    /// DNS has answered. The changes in `unsaved` are on their way to its disk, and already in force.
    pub(super) fn answer(
        &mut self,
        event: &Event,
        config: &Config,
        (Answered { to, regions }, healthy): (Answered, Regions),
        unsaved: impl Iterator<Item = RecordSummary>,
        violations: &mut Violations,
    ) {
        if let Some(named) = config.users_at(to).map(|at| &mut self.named[at]) {
            named.0 |= regions.0;
        }
        let mut zone = self.saved.clone();
        unsaved.for_each(|record| zone.change(config, record));
        let here = config.place(to);
        // An answer for a retry may name any region with a record for these users, or none.
        let (allowed, count) = if event.delivers(Kind::QueryOther) {
            (zone.serving(config, healthy, here), regions.len())
        } else {
            let best = zone.best(config, healthy, here);
            (best, best.len().min(if config.policy == Policy::Multivalue { ANSWERS_MAX } else { 1 }))
        };
        let (at_us, client) = (event.at_us, u64::from(to.0));
        if let Some(wrong) = regions.without(allowed).iter().next().or(regions.iter().nth(count as usize)) {
            let node = config.region(wrong);
            let note = Note::new(&notes::ANSWERS_BY_POLICY_VIOLATED, [at_us, client, node.0.into()]);
            violations.at(PropertyId::AnswersByPolicy, event, note, &[], &[to, node]);
        } else if regions.len() < count {
            let note = Note::new(&notes::ANSWERS_BY_POLICY_VIOLATED_NONE, [at_us, client]);
            violations.at(PropertyId::AnswersByPolicy, event, note, &[], &[to]);
        }
    }

    /// Requests or a payment have arrived at a region. An answer must have named it, or a record must allow it now.
    pub(super) fn arrival(&self, event: &Event, config: &Config, node: NodeId, healthy: Regions, violations: &mut Violations) {
        let (Some(users), Some(region)) = (config.users_at(event.peer), config.region_at(node)) else { return };
        if !self.named[users].has(region) && !self.saved.serving(config, healthy, config.users[users].place).has(region) {
            let note = Note::new(&notes::ANSWERS_BY_POLICY_VIOLATED_ASTRAY, [event.at_us, event.peer.0.into(), node.0.into()]);
            violations.at(PropertyId::AnswersByPolicy, event, note, &[], &[event.peer, node]);
        }
    }
}

impl Zone {
    /// Applies a record that DNS has written: it drains a region (figure 1), lists it again (0), or sets its weight. Other
    /// records do not affect the zone.
    fn change(&mut self, config: &Config, record: RecordSummary) {
        let Some(region) = config.region_at(record.node) else { return };
        match record.kind {
            Record::DRAIN => self.listed = self.listed.set(region, record.figure == 0),
            Record::WEIGHT => self.weighted = self.weighted.set(region, record.figure > 0),
            _ => {}
        }
    }

    /// The regions that have a record for users at this place.
    fn serving(&self, config: &Config, healthy: Regions, here: u8) -> Regions {
        let weighted = self.listed.and(self.weighted);
        match config.policy {
            Policy::Weighted if !weighted.and(healthy).is_empty() => weighted,
            Policy::Failover => self.listed.filter(|region| self.position(region) < 2),
            Policy::Geolocation => self.listed.filter(|region| self.area(config, region, here).is_some()),
            _ => self.listed,
        }
    }

    /// The regions that an answer may name: of the healthy serving ones, or of all if none is, those that no other one beats.
    fn best(&self, config: &Config, healthy: Regions, here: u8) -> Regions {
        let serving = self.serving(config, healthy, here);
        let cost = |region: u8| (!healthy.has(region), self.cost(config, region, here));
        let least = serving.iter().map(cost).min();
        serving.filter(|region| Some(cost(region)) == least)
    }

    /// What the policy minimizes.
    fn cost(&self, config: &Config, region: u8, here: u8) -> u64 {
        let settings = &config.regions[usize::from(region)];
        match config.policy {
            Policy::Multivalue => 0,
            Policy::Weighted => u64::from(!self.weighted.has(region)),
            Policy::Failover => self.position(region),
            Policy::Geolocation => self.area(config, region, here).unwrap_or(u64::MAX),
            Policy::Latency => round_trip_us(settings.place, here),
            Policy::Geoproximity => {
                let km = u64::from(distance_km(settings.place, here));
                match i64::from(settings.bias) {
                    bias @ 0.. => km * (100 - bias).unsigned_abs() / 100,
                    bias => km * 100 / (100 + bias).unsigned_abs(),
                }
            }
        }
    }

    /// How many records stand before this region's.
    fn position(&self, region: u8) -> u64 {
        self.listed.iter().take_while(|other| *other < region).count() as u64
    }

    /// The size of the smallest area that a region shares with a place: 0 for the place itself, up to 3 for the default record.
    fn area(&self, config: &Config, region: u8, here: u8) -> Option<u64> {
        let [there, here] = [config.regions[usize::from(region)].place, here].map(|place| &PLACES[usize::from(place)]);
        let is_default = config.has_default && self.position(region) == 0;
        let shares = [there.code == here.code, there.country == here.country, there.continent == here.continent, is_default];
        shares.iter().position(|is_shared| *is_shared).map(|size| size as u64)
    }
}
