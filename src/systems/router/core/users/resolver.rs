//! A resolver and the users behind it: its cached DNS answer, and the connections that its users have open.

use crate::core::config::Regions;
use netsplit_base::encode_fields;

/// A resolver.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Resolver {
    answer: Option<CachedRecord>,
    connection: Option<Connection>,
    /// Requests that wait for an answer.
    held: u32,
    /// The region that its users reached last.
    reached: Option<u8>,
}

encode_fields!(Resolver {
    answer => (answer.is_some(), answer.map_or((0, 0), |answer| (answer.regions.0, answer.until_us))),
    connection => connection.map_or((0, 0), |connection| (connection.region, connection.until_us)),
    held;
    skip reached
});

/// A cached DNS answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct CachedRecord {
    /// Empty if there is no record.
    regions: Regions,
    since_us: u64,
    until_us: u64,
}

/// An open connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Connection {
    region: u8,
    until_us: u64,
}

/// Where users of a resolver get to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// To a region.
    Region(u8),
    /// Nowhere: there is no record for them.
    Nowhere,
    /// The resolver has to ask first.
    Asks,
}

impl Resolver {
    /// The region that its users reached last.
    pub fn reached(&self) -> Option<u8> {
        self.reached
    }

    /// Expiry time of the cached answer, in microseconds on its users' clock; `None` if there is no answer.
    pub fn known_until_us(&self) -> Option<u64> {
        self.answer.map(|answer| answer.until_us)
    }

    /// The regions in its latest answer.
    pub fn cached(&self) -> Regions {
        self.answer.map(|answer| answer.regions).unwrap_or_default()
    }

    /// The regions in its latest answer, unless that has expired. Requests that waited for an answer use it, even if it may not be
    /// cached.
    pub(super) fn usable(&self, now_us: u64) -> Option<Regions> {
        self.answer.filter(|answer| now_us < answer.until_us || now_us == answer.since_us).map(|answer| answer.regions)
    }

    /// The remaining time of a cached answer that names this region, and the whole time for which it is kept; microseconds.
    pub(crate) fn cache_times_us(&self, region: u8, now_us: u64) -> Option<(u64, u64)> {
        let answer = self.answer.filter(|answer| answer.regions.has(region) && now_us < answer.until_us)?;
        Some((answer.until_us - now_us, answer.until_us - answer.since_us))
    }

    /// The age of its latest answer, and the whole time for which that is kept; microseconds.
    pub(super) fn age_and_lifetime_us(&self, now_us: u64) -> Option<(u64, u64)> {
        self.answer.map(|answer| (now_us.saturating_sub(answer.since_us), answer.until_us - answer.since_us))
    }

    /// The remaining lifetime of an open connection to this region, microseconds.
    pub(crate) fn connection_left_us(&self, region: u8, now_us: u64) -> Option<u64> {
        let connection = self.connection.filter(|connection| connection.region == region && now_us < connection.until_us)?;
        Some(connection.until_us - now_us)
    }

    /// True if it has never received an answer.
    pub(super) fn is_new(&self) -> bool {
        self.answer.is_none()
    }

    /// The region to which a connection is open.
    pub(super) fn connection(&self, now_us: u64) -> Option<u8> {
        self.connection.filter(|connection| now_us < connection.until_us).map(|connection| connection.region)
    }

    /// Where its users get to now. Of several regions they take turns, and use the `avoided` ones only as a last resort.
    pub(super) fn reach(&mut self, now_us: u64, turn: u64, connection_us: u64, avoided: Regions) -> Reach {
        if let Some(region) = self.connection(now_us) {
            return Reach::Region(region);
        }
        let Some(regions) = self.usable(now_us) else { return Reach::Asks };
        let preferred = regions.without(avoided);
        let regions = if preferred.is_empty() { regions } else { preferred };
        let turn = turn.checked_rem(u64::from(regions.len())).unwrap_or(0);
        let Some(region) = regions.iter().nth(turn as usize) else { return Reach::Nowhere };
        self.connection = Some(Connection { region, until_us: now_us.saturating_add(connection_us) });
        self.reached = Some(region);
        Reach::Region(region)
    }

    /// Its users close connections to a region.
    pub(super) fn disconnect(&mut self, region: u8) {
        self.connection = self.connection.filter(|connection| connection.region != region);
    }

    /// Caches an answer for `keeps_us` microseconds.
    pub(super) fn hear(&mut self, now_us: u64, regions: Regions, keeps_us: u64) {
        self.answer = Some(CachedRecord { regions, since_us: now_us, until_us: now_us.saturating_add(keeps_us) });
    }

    /// So many requests wait for its answer from now on; returns how many did before.
    pub(super) fn hold(&mut self, count: u32) -> u32 {
        std::mem::replace(&mut self.held, count)
    }
}
