//! The history of each region's outages, phase by phase. It is shown, and no verdict rests on it.

use crate::core::config::Regions;
use netsplit_base::chunked::Chunked;

/// How a region's state and its health in DNS relate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detection {
    /// The region fails, but DNS finds it healthy.
    Unnoticed,
    /// The region fails, and DNS finds it unhealthy.
    Noticed,
    /// The region works, but DNS finds it unhealthy.
    Distrusted,
}

/// The time that a region spends in one state of detection, microseconds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Period {
    pub(crate) region: u8,
    pub(crate) detection: Detection,
    pub(crate) from_us: u64,
    pub(crate) to_us: Option<u64>,
    /// The last request that users sent to the region in this period, or else its start.
    pub(crate) last_request_us: u64,
}

/// The periods up to now. A clone shares them.
#[derive(Clone, Debug)]
pub(crate) struct Outages {
    periods: Chunked<Period>,
    /// For each region, the index of its period that has not ended.
    open: Vec<Option<usize>>,
    failing: Regions,
    /// The regions whose links to all users are cut. For the users, these fail too.
    cut_off: Regions,
    unhealthy: Regions,
}

impl Outages {
    pub(super) fn new(regions: usize) -> Outages {
        let none = Regions::default();
        Outages { periods: Chunked::new(), open: vec![None; regions], failing: none, cut_off: none, unhealthy: none }
    }

    /// The periods in the order of their starts.
    pub(crate) fn periods(&self) -> impl Iterator<Item = &Period> {
        self.periods.iter()
    }

    pub(super) fn set_failing(&mut self, at_us: u64, region: u8, is_failing: bool) {
        let failed = self.fails(region);
        self.failing = self.failing.set(region, is_failing);
        if self.fails(region) != failed {
            self.begin_period(at_us, region);
        }
    }

    pub(super) fn set_cut_off(&mut self, at_us: u64, region: u8, is_cut_off: bool) {
        let failed = self.fails(region);
        self.cut_off = self.cut_off.set(region, is_cut_off);
        if self.fails(region) != failed {
            self.begin_period(at_us, region);
        }
    }

    fn fails(&self, region: u8) -> bool {
        self.failing.has(region) || self.cut_off.has(region)
    }

    pub(super) fn set_healthy(&mut self, at_us: u64, region: u8, is_healthy: bool) {
        if self.unhealthy.has(region) == is_healthy {
            self.unhealthy = self.unhealthy.set(region, !is_healthy);
            self.begin_period(at_us, region);
        }
    }

    pub(super) fn record_request(&mut self, at_us: u64, region: u8) {
        if let Some(period) = self.open_period(region) {
            period.last_request_us = at_us;
        }
    }

    fn open_period(&mut self, region: u8) -> Option<&mut Period> {
        self.periods.get_mut(self.open[usize::from(region)]?)
    }

    fn begin_period(&mut self, at_us: u64, region: u8) {
        if let Some(period) = self.open_period(region) {
            period.to_us = Some(at_us);
        }
        let detection = match (self.fails(region), self.unhealthy.has(region)) {
            (true, false) => Some(Detection::Unnoticed),
            (true, true) => Some(Detection::Noticed),
            (false, true) => Some(Detection::Distrusted),
            (false, false) => None,
        };
        self.open[usize::from(region)] = detection.map(|_| self.periods.len());
        self.periods.extend(detection.map(|detection| Period {
            region,
            detection,
            from_us: at_us,
            to_us: None,
            last_request_us: at_us,
        }));
    }
}
