//! Delays between the AWS regions Virginia, Ireland and Tokyo.

use super::core::config::Config;
use crate::sim::links::Distances;

const COUNT: u16 = 3;

/// Medians of TCP round trips over one year, measured by CloudPing, April 2022; the mean of both directions.
const ROUND_TRIPS_US: [[u64; COUNT as usize]; COUNT as usize] =
    [[4_980, 68_110, 146_470], [68_110, 2_060, 201_970], [146_470, 201_970, 3_550]];

/// Puts the replicas in the regions in turn, and each client beside the replica that it asks first.
pub(super) fn distances(config: &Config) -> Distances {
    let replicas = 0..config.replicas;
    let clients = replicas.clone().cycle().take(config.clients.into());
    Distances::new(replicas.chain(clients).map(|replica| replica % COUNT).collect(), COUNT, |from, to| {
        let delay_us = ROUND_TRIPS_US[usize::from(from)][usize::from(to)] / 2;
        (delay_us, delay_us)
    })
}
