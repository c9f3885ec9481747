//! Quorums of a configuration (paper 5.2, 5.3; thesis 4.3), as pure functions.

use super::membership::Membership;
use super::rules::Rules;
use netsplit_base::{NodeId, sorted};
use netsplit_replicated::quorum::NodeSet;

/// Up to this many values are ranked by counting, which needs no allocation.
const FEW: usize = 9;

/// Whether these servers include a majority of each electorate.
pub(super) fn is_quorum(rules: Rules, membership: &Membership, servers: &NodeSet) -> bool {
    all_electorates(rules, membership, |voters| servers.intersection(voters).len() >= rules.majority(voters.len()))
}

/// Whether a condition holds for each set of voters whose majority a decision needs.
pub(super) fn all_electorates(rules: Rules, membership: &Membership, holds: impl Fn(&NodeSet) -> bool) -> bool {
    rules.electorates(&membership.voters, &membership.outgoing).iter().all(|voters| voters.is_empty() || holds(voters))
}

/// The highest value that a quorum has reached, such as a match index.
#[inline]
pub(super) fn reached(rules: Rules, membership: &Membership, leader: NodeId, value: impl Fn(NodeId) -> u64) -> u64 {
    let electorates = rules.electorates(&membership.voters, &membership.outgoing);
    let of_majority = |voters: &NodeSet| {
        let is_voter = voters.contains(leader);
        let outsider = (rules.counts_own_copy(is_voter) && !is_voter).then_some(leader);
        let position = rules.position_of_majority(voters.len());
        nth_highest(voters.iter().chain(outsider).map(&value), voters.len() + usize::from(outsider.is_some()), position)
    };
    electorates.iter().filter(|voters| !voters.is_empty()).map(of_majority).min().unwrap_or(0)
}

/// The value at this position, counting from 0, if the `count` values were sorted from highest to lowest.
#[inline]
fn nth_highest(values: impl Iterator<Item = u64>, count: usize, position: usize) -> u64 {
    if count > FEW {
        let mut all: Vec<u64> = values.collect();
        sorted::sort(&mut all);
        return all.iter().rev().nth(position).copied().unwrap_or(0);
    }
    let mut few = [0; FEW];
    values.zip(&mut few).for_each(|(value, slot)| *slot = value);
    let few = &few[..count];
    let is_reached = |value: &&u64| few.iter().filter(|other| other >= value).count() > position;
    few.iter().filter(is_reached).max().copied().unwrap_or(0)
}
