//! Raft's checks compare logs from their first entry. So they read a snapshot as the committed entries up to its index.
//!
//! Whether a snapshot's state fits those entries is left to the check `logs-agree`.

use super::commits::Commits;
use super::failure::Moment;
use super::observed::Observed;
use crate::core::shown_log::ShownLog;
use netsplit_raft::checks::server_change::first_difference;

/// The highest index of a snapshot with which a cluster can be founded. Each of its entries takes memory.
const INITIAL_MAX: u64 = 10_000;

/// The whole log of the server that has shown this one in a step. `None` if its snapshot covers entries that no server has shown.
pub(super) fn of(shown: &ShownLog, servers: &[Observed], commits: &mut Commits, moment: Moment) -> Option<ShownLog> {
    let own = &servers[moment.node.index()];
    if shown.snapshot_index() == 0 && commits.initial == 0 {
        return Some(shown.clone());
    }
    let is_founding = own.state.is_none() && servers.iter().all(|server| server.log.last_index() == 0);
    if is_founding && commits.last_index() == 0 && shown.prefix_hash(0).is_none() && shown.snapshot_index() <= INITIAL_MAX {
        commits.begin_after(shown.snapshot_index(), moment);
    }
    // A snapshot beyond the known commits is this server's own, and covers entries that it has committed in the same step.
    let committed = shown.snapshot_index().max(commits.initial).min(commits.last_index());
    let mut log = own.log.clone();
    put_commits(&mut log, commits, committed)?;
    put_rest(&mut log, shown, committed)?;
    Some(log)
}

/// Makes the entries up to an index the committed ones.
fn put_commits(log: &mut ShownLog, commits: &Commits, last: u64) -> Option<()> {
    let has = |index| commits.get(index).is_none_or(|commit| log.has(index, &commit.entry));
    if !has(last) {
        let first = first_difference(last, has);
        log.end_at(first - 1);
        for index in first..=last {
            log.push(commits.get(index)?.entry.clone());
        }
    }
    Some(())
}

/// Makes the entries after an index those of the shown log.
fn put_rest(log: &mut ShownLog, shown: &ShownLog, after: u64) -> Option<()> {
    let hash_since = |log: &ShownLog, index| Some(log.prefix_hash(index)?.wrapping_sub(log.prefix_hash(after)?));
    let agree = |index| index <= after || hash_since(log, index) == hash_since(shown, index);
    let last = log.last_index().min(shown.last_index()).max(after);
    let kept = if agree(last) { last } else { first_difference(last, agree) - 1 };
    log.end_at(kept);
    for index in kept + 1..=shown.last_index() {
        log.push(shown.stored(index)?.clone());
    }
    Some(())
}
