//! The facts behind the rows: each server's entries, the followed write, a repeated request and the latest election.

use super::grid::MISLEADING;
use crate::core::{Mutant, Reads, Role, Server};
use crate::journal::entries::EntryRecord;
use crate::{Raft, majorities, members};
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::tally::Tally;
use netsplit_node::Outcome;
use netsplit_replicated::machine::ApplyResult;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::majorities::{Stage, Write};
use netsplit_toolkit::replicated::text::{label_of, spaced};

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
    /// Gathers what the log view needs to draw a row of entries for each server. `None` if the view must use its grid instead:
    /// the logs are too long or not fully recorded, or the run has a traitor or a feature that rows cannot show.
    pub(super) fn read(input: &ViewInput<'a>) -> Option<Facts<'a>> {
        let checked = CheckedWorld::<Raft>::of(input.run)?;
        let world = checked.world();
        let records = checked.checks().entries(input.run.executed())?;
        if needs_grid(world) || !input.run.traitors().is_empty() {
            return None;
        }
        let servers: Vec<&Server> = members::servers(world).collect();
        if !servers.iter().all(|server| is_fully_recorded(server, records)) {
            return None;
        }
        let mut facts =
            Facts { world, servers, records, followed: None, retry: None, tally: None, voter: None, refusers: Vec::new() };
        facts.followed = facts.write_to_follow();
        facts.retry = facts.latest_retry();
        facts.follow_election(input);
        Some(facts)
    }

    /// The index in `records` of the committed write that the view follows: the first that a later leader lacks, else the last
    /// that is no retry, else the last. `None` until a write is committed.
    fn write_to_follow(&self) -> Option<usize> {
        let records = self.records;
        let mut committed = (0..records.len()).filter(|n| records[*n].entry.command.writes() && records[*n].commit.is_some());
        if let Some(lost) = committed.clone().find(|n| self.is_lacked_by_leader(&records[*n])) {
            return Some(lost);
        }
        let first_attempt = committed.clone().rfind(|n| self.original(*n).is_none());
        first_attempt.or(committed.next_back())
    }

    fn is_lacked_by_leader(&self, record: &EntryRecord) -> bool {
        self.servers.iter().any(|server| self.leads_without(server, record))
    }

    /// The earlier and the later entry of the latest request that was appended twice.
    fn latest_retry(&self) -> Option<(usize, usize)> {
        for retry in (0..self.records.len()).rev() {
            if let Some(original) = self.original(retry) {
                return Some((original, retry));
            }
        }
        None
    }

    /// Adds the latest election, if it is newer than the followed write. It sets `refusers`. If a committed write is at stake or
    /// a term has two leaders, it also sets the tally and its callout, and points `followed` at the tally's write.
    fn follow_election(&mut self, input: &ViewInput<'_>) {
        let Some(majorities) = majorities::of(input.run, input.past) else { return };
        let Some(group) = &majorities.group else { return };
        if matches!(group.stage, Stage::Replicating | Stage::Committed) {
            return;
        }
        self.refusers.clone_from(&group.refusers);
        let write = majorities.write.as_ref().and_then(|write| self.committed_entry(write));
        if write.is_some() || majorities.rival.is_some() {
            self.followed = write.or(self.followed);
            self.tally = majorities.tally(input.actors());
            self.voter = majorities.callout(input.actors());
        }
    }

    /// The last committed entry with a write's term and request.
    fn committed_entry(&self, write: &Write) -> Option<usize> {
        self.records.iter().rposition(|record| {
            record.commit.is_some() && record.entry.term == write.epoch && text_of(record).as_ref() == Some(&write.text)
        })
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

    /// The server to which the view draws vote arrows: the running candidate or leader of the highest term. The arrows explain a
    /// change of leader, so it is `None` in the first election, and once the new leader has appended a client's request.
    pub(super) fn candidate(&self) -> Option<&'a Server> {
        let running = self.servers.iter().copied().filter(|server| members::is_up(self.world, server));
        let contenders = running.filter(|server| matches!(server.role(), Role::Candidate { .. } | Role::Leader(_)));
        let candidate = contenders.max_by_key(|server| server.term())?;
        let is_first_election = self.records.first()?.entry.term >= candidate.term();
        let has_request =
            self.records.iter().any(|record| record.entry.term >= candidate.term() && record.entry.command.asked().is_some());
        if is_first_election || has_request { None } else { Some(candidate) }
    }

    /// The client of an entry's request, and the request's outcome unless the client still waits. `None` if the entry has no
    /// request, or the request is not among the latest [`OPERATIONS_MAX`].
    pub(super) fn outcome(&self, record: &EntryRecord) -> Option<(NodeId, Option<&'a Outcome<ApplyResult>>)> {
        let (client, n, _) = record.entry.command.asked()?;
        let operations = self.world.history().operations();
        let mut latest = operations.iter_from(operations.len().saturating_sub(OPERATIONS_MAX));
        let operation = latest.find(|operation| operation.op.client == client && operation.op.n == n)?;
        Some((client, operation.returned.as_ref().map(|(.., outcome)| outcome)))
    }
}

/// Whether the log view must use its grid, because its simpler rows cannot show a feature or a broken rule of this run.
pub(super) fn needs_grid(world: &World<Raft>) -> bool {
    let config = &world.deployment().config;
    config.batch_commands
        || config.follower_reads
        || config.reads != Reads::Log
        || config.snapshot_entries > 0
        || config.spare_servers > 0
        || MISLEADING.into_iter().chain(OF_COMMIT_INDEX).any(|mutant| config.rules.has(mutant))
}

/// Whether each of a server's entries has a record. A server that halts can change its log without one.
fn is_fully_recorded(server: &Server, records: &[EntryRecord]) -> bool {
    let recorded = records.iter().filter(|record| has(server, record)).count();
    recorded as u64 == server.log().last_index()
}

pub(super) fn has(server: &Server, record: &EntryRecord) -> bool {
    server.log().get(record.index) == Some(&record.entry)
}

/// An entry's request as the lessons write it: `x = 7`. A no-op has none.
pub(super) fn text_of(record: &EntryRecord) -> Option<String> {
    record.entry.command.asked().map(|(.., op)| spaced(&label_of(&op)))
}
