//! Delays between the AWS regions Virginia, Ireland and Tokyo.

use super::core::config::Config;
use netsplit_base::NodeId;
use netsplit_sim::links::Distances;

const COUNT: u16 = 3;
const NAMES: [&str; COUNT as usize] = ["store.place.virginia", "store.place.ireland", "store.place.tokyo"];

/// Medians of TCP round trips over one year, measured by CloudPing, April 2022; the mean of both directions.
const ROUND_TRIPS_US: [[u64; COUNT as usize]; COUNT as usize] =
    [[4_980, 68_110, 146_470], [68_110, 2_060, 201_970], [146_470, 201_970, 3_550]];

/// Puts the replicas in the regions in turn, and each client beside the replica that it asks first.
fn regions(config: &Config) -> impl Iterator<Item = u16> {
    let replicas = 0..config.replicas;
    let clients = replicas.clone().cycle().take(config.clients.into());
    replicas.chain(clients).map(|replica| replica % COUNT)
}

/// The regions that have a replica, each with the key of its name and its nodes.
pub(super) fn places(config: &Config) -> Vec<(&'static str, Vec<NodeId>)> {
    let nodes = |region: u16| regions(config).zip(0..).filter(|(own, _)| *own == region).map(|(_, n)| NodeId(n)).collect();
    NAMES.into_iter().zip(0..config.replicas).map(|(name, region)| (name, nodes(region))).collect()
}

pub(super) fn distances(config: &Config) -> Distances {
    Distances::new(regions(config).collect(), COUNT, |from, to| {
        let delay_us = ROUND_TRIPS_US[usize::from(from)][usize::from(to)] / 2;
        (delay_us, delay_us)
    })
}
