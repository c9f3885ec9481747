//! The facts behind the rows: each server's entries, the followed write, a repeated request and the latest election.

use super::grid::MISLEADING;
use crate::base::NodeId;
use crate::contract::system::CheckedWorld;
use crate::drawing::callout::Callout;
use crate::drawing::tally::Tally;
use crate::node::Outcome;
use crate::sim::World;
use crate::systems::ViewInput;
use crate::systems::past::Past;
use crate::systems::raft::core::{Mutant, Reads, Role, Server};
use crate::systems::raft::journal::entries::EntryRecord;
use crate::systems::raft::{Raft, majorities, members};
use crate::systems::replicated::machine::ApplyResult;
use crate::systems::replicated::majorities::Stage;
use crate::systems::replicated::text::{label_of, spaced};

/// The broken rules that concern a follower's own commit index, which only the grid shows.
const OF_COMMIT_INDEX: [Mutant; 3] = [Mutant::CommitToLastIndex, Mutant::HeartbeatCommitUnclipped, Mutant::CommitRegress];
/// The number of the latest operations among which an entry's request is searched.
const OPERATIONS_MAX: usize = 64;

/// The logs at the cursor. Entries are named by their places in `records`.
pub(super) struct Facts<'a> {
    pub(super) world: &'a World<Raft>,
    pub(super) servers: Vec<&'a Server>,
    pub(super) records: &'a [EntryRecord],
    /// A committed write: one that a later leader lacks, or else the last one that is no retry.
    pub(super) followed: Option<usize>,
    /// The two entries of the latest request that was appended twice.
    pub(super) retry: Option<(usize, usize)>,
    /// The copies and the votes, while a write passes from one leader to the next.
    pub(super) tally: Option<Tally>,
    /// The callout that explains the tally, with its server.
    pub(super) voter: Option<(NodeId, Callout)>,
    /// The servers that refused the latest candidate.
    pub(super) refusers: Vec<NodeId>,
}

impl<'a> Facts<'a> {
    /// `None` for long logs, and for runs whose subject only the grid shows.
    pub(super) fn read(look: &ViewInput<'a>, past: Past<'_>) -> Option<Facts<'a>> {
        let checked = CheckedWorld::<Raft>::of(look.run)?;
        let (world, records) = (checked.world(), checked.checks().entries(look.run.executed())?);
        let config = &world.deployment().config;
        let is_plain = !config.batch_commands
            && !config.follower_reads
            && (config.reads, config.snapshot_entries, config.spare_servers) == (Reads::Log, 0, 0)
            && !MISLEADING.into_iter().chain(OF_COMMIT_INDEX).any(|mutant| config.rules.has(mutant))
            && look.run.traitors().is_empty();
        let servers = is_plain.then(|| members::servers(world).collect())?;
        let mut facts =
            Facts { world, servers, records, followed: None, retry: None, tally: None, voter: None, refusers: Vec::new() };
        // A server that halts can change its log without a record.
        let is_recorded = |it: &&Server| records.iter().filter(|record| has(it, record)).count() as u64 == it.log().last_index();
        facts.servers.iter().all(is_recorded).then_some(())?;
        let committed = || (0..records.len()).filter(|n| records[*n].entry.command.writes() && records[*n].commit.is_some());
        let lost = committed().find(|n| facts.servers.iter().any(|server| facts.leads_without(server, &records[*n])));
        facts.followed = lost.or_else(|| committed().rfind(|n| facts.original(*n).is_none())).or(committed().next_back());
        facts.retry = (0..records.len()).rev().find_map(|n| Some((facts.original(n)?, n)));
        facts.follow_election(look, past);
        Some(facts)
    }

    /// Adds the tally while a committed write passes to a later leader, or a term has two leaders. The rows then follow its write.
    fn follow_election(&mut self, look: &ViewInput<'_>, past: Past<'_>) {
        let Some(majorities) = majorities::of(look.run, past) else { return };
        let Some(group) = majorities.group.as_ref().filter(|group| !matches!(group.stage, Stage::Replicating | Stage::Committed))
        else {
            return;
        };
        self.refusers.clone_from(&group.refusers);
        let write = majorities.write.as_ref().and_then(|write| {
            let is_it = |record: &EntryRecord| (record.entry.term, text_of(record).as_ref()) == (write.epoch, Some(&write.text));
            self.records.iter().rposition(|record| record.commit.is_some() && is_it(record))
        });
        if write.is_some() || majorities.rival.is_some() {
            self.followed = write.or(self.followed);
            (self.tally, self.voter) = (majorities.tally(look.actors()), majorities.callout(look.actors()));
        }
    }

    /// The previous entry of the same request.
    fn original(&self, n: usize) -> Option<usize> {
        let request = self.records[n].entry.command.asked()?;
        self.records[..n].iter().rposition(|record| record.entry.command.asked() == Some(request))
    }

    /// The servers that have an entry now.
    pub(super) fn copies(&self, record: &EntryRecord) -> Vec<NodeId> {
        self.servers.iter().filter(|server| has(server, record)).map(|server| server.id()).collect()
    }

    /// The last server that had an entry and no longer has it.
    pub(super) fn deleter(&self, record: &EntryRecord) -> Option<&'a Server> {
        self.servers.iter().copied().rfind(|server| record.holders.contains(server.id()) && !has(server, record))
    }

    /// Whether a server leads without an entry that was committed in an earlier term.
    pub(super) fn leads_without(&self, server: &Server, record: &EntryRecord) -> bool {
        let is_later = record.commit.is_some_and(|commit| commit.term < server.term());
        is_later && server.is_leader() && members::is_up(self.world, server) && !has(server, record)
    }

    /// The candidate or leader of the highest term, from the second election onward and until its first request.
    pub(super) fn candidate(&self) -> Option<&'a Server> {
        let stands =
            |it: &&Server| matches!(it.role(), Role::Candidate { .. } | Role::Leader(_)) && members::is_up(self.world, it);
        let candidate = self.servers.iter().copied().filter(stands).max_by_key(|server| server.term())?;
        let is_busy = |record: &EntryRecord| record.entry.term >= candidate.term() && record.entry.command.asked().is_some();
        (self.records.first()?.entry.term < candidate.term() && !self.records.iter().any(is_busy)).then_some(candidate)
    }

    /// The client of an entry's request, and the outcome that it has received so far.
    pub(super) fn outcome(&self, record: &EntryRecord) -> Option<(NodeId, Option<&'a Outcome<ApplyResult>>)> {
        let ((client, n, _), all) = (record.entry.command.asked()?, self.world.history().operations());
        let operation =
            all.iter_from(all.len().saturating_sub(OPERATIONS_MAX)).find(|it| (it.op.client, it.op.n) == (client, n))?;
        Some((client, operation.returned.as_ref().map(|(.., outcome)| outcome)))
    }
}

pub(super) fn has(server: &Server, record: &EntryRecord) -> bool {
    server.log().get(record.index) == Some(&record.entry)
}

/// An entry's request as the lessons write it: `x = 7`. A no-op has none.
pub(super) fn text_of(record: &EntryRecord) -> Option<String> {
    record.entry.command.asked().map(|(.., op)| spaced(&label_of(&op)))
}
