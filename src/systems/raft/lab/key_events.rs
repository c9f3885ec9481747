//! The events at which the playground slows down.

use super::core::Role;
use super::{Raft, members};
use crate::core::notes;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence};
use netsplit_toolkit::service::Probe;

/// The callout of an election's result, which systems on Raft share.
pub const NEW_LEADER: &str = "raft.meaning.leader";

/// The number of latest operations among which a newer write is searched.
const OPERATIONS_MAX: usize = 16;

const CANDIDATE: Argument =
    Argument::of(&[&notes::VOTE_REFUSED_LOG, &notes::PRE_VOTE_REFUSED_LOG, &notes::PRE_VOTE_REFUSED_LEADER], "candidate");
const CLIENT: Argument = Argument::of(&[&notes::PROPOSES], "client");
const COUNT: Argument = Argument::of(&[&notes::ASKS_AGAIN], "count");
const FOLLOWER: Argument = Argument::of(&[&notes::SENDS_SNAPSHOT], "follower");
const INDEX: Argument = Argument::of(&[&notes::COMMITS, &notes::PROPOSES, &notes::SENDS_SNAPSHOT], "index");
const ITS_LAST_INDEX: Argument = Argument::of(&[&notes::VOTE_REFUSED_LOG, &notes::PRE_VOTE_REFUSED_LOG], "its_last_index");
const OLD_TERM: Argument = Argument::of(&[&notes::STEPS_DOWN_TERM], "old_term");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::TRUNCATES, "raft.meaning.deleted").at(deleted_entry).shared(),
    KeyEventKind::new(&notes::BECOMES_LEADER, NEW_LEADER),
    KeyEventKind::new(&notes::TIMES_OUT, "raft.meaning.timeout").shared(),
    KeyEventKind::new(&notes::TIMES_OUT_PRE, "raft.meaning.pre-vote").shared(),
    KeyEventKind::new(&notes::ASKS_AGAIN, "raft.meaning.rising-term").when(is_alone_beside_leader),
    KeyEventKind::new(&notes::ASKS_AGAIN, "raft.meaning.no-majority").shared(),
    KeyEventKind::new(&notes::VOTE_REFUSED_LOG, "raft.meaning.stale").about("candidate").shared().when(is_undecided),
    KeyEventKind::new(&notes::PRE_VOTE_REFUSED_LOG, "raft.meaning.stale").about("candidate").shared().when(is_undecided),
    KeyEventKind::new(&notes::PRE_VOTE_REFUSED_LEADER, "raft.meaning.loyal").about("candidate").shared().when(is_undecided),
    KeyEventKind::new(&notes::STEPS_DOWN_TERM, "raft.meaning.deposed").when(has_led),
    KeyEventKind::new(&notes::STEPS_DOWN_QUORUM, "raft.meaning.no-quorum"),
    KeyEventKind::new(&notes::COMMITS, "raft.meaning.two-leaders").when(commits_beside_old_leader),
    KeyEventKind::new(&notes::PROPOSES, "raft.meaning.overtaken").at(new_entry).when(is_overtaken),
    KeyEventKind::new(&notes::SENDS_SNAPSHOT, "raft.meaning.snapshot").about("follower").when(helps_follower),
];

fn deleted_entry(occurrence: &Occurrence<'_>) -> Option<String> {
    Some(format!("deleted:{}", occurrence.node.0))
}

fn new_entry(occurrence: &Occurrence<'_>) -> Option<String> {
    Some(format!("entry:{}:{}", occurrence.node.0, occurrence.number(INDEX)?))
}

/// Whether the note's candidate still stands for election, with the log that its request has described.
fn is_undecided(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Raft>::of(occurrence.run) else { return false };
    let Some(id) = occurrence.named(CANDIDATE) else { return false };
    let Some(server) = members::servers(live.world()).nth(id.index()) else { return false };
    let is_candidate = matches!(server.role(), Role::Candidate { .. } | Role::PreCandidate { .. });
    is_candidate && occurrence.number(ITS_LAST_INDEX).is_none_or(|index| index == server.log().last_index())
}

/// Whether a candidate has got only its own vote, and is cut off from a running leader.
fn is_alone_beside_leader(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Raft>::of(occurrence.run) else { return false };
    let world = live.world();
    let Some(leader) = members::servers(world).find(|server| server.is_leader() && members::is_up(world, server)) else {
        return false;
    };
    occurrence.number(COUNT) == Some(1) && world.kernel().links.is_cut((leader.id(), occurrence.node))
}

/// Whether a server that steps down was a leader. A candidate has no entry of its own term.
fn has_led(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Raft>::of(occurrence.run) else { return false };
    let Some(server) = members::servers(live.world()).nth(occurrence.node.index()) else { return false };
    let Some(old_term) = occurrence.number(OLD_TERM) else { return false };
    let log = server.log();
    // The message that deposed it may have appended entries of the new term.
    let mut terms = (1..=log.last_index()).rev().map_while(|index| log.term(index));
    terms.find(|term| *term <= old_term) == Some(old_term)
}

/// Whether a leader commits a client's write while a running server still leads an older term.
fn commits_beside_old_leader(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Raft>::of(occurrence.run) else { return false };
    let world = live.world();
    let Some(leader) = members::servers(world).nth(occurrence.node.index()) else { return false };
    let is_write = occurrence.number(INDEX).and_then(|index| leader.log().get(index)).is_some_and(|entry| entry.command.writes());
    let mut older = members::servers(world).filter(|server| server.term() < leader.term());
    // With a broken rule, the old leader may commit too.
    is_write && world.plan().mutants.is_empty() && older.any(|server| server.is_leader() && members::is_up(world, server))
}

/// Whether the leader appends a retried request after a later write has been acknowledged. An old value then seems to win.
fn is_overtaken(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Raft>::of(occurrence.run) else { return false };
    let Some(client) = occurrence.named(CLIENT) else { return false };
    let outstanding = live.world().core(client).as_client().and_then(|client| client.outstanding());
    if outstanding.is_none_or(|request| request.retries == 0) {
        return false;
    }
    let own = occurrence.run.latest_operations(client);
    let Some(retried) = own.iter().find(|operation| operation.returned_us.is_none()) else { return false };
    let latest = occurrence.run.operations(OPERATIONS_MAX);
    latest.iter().any(|other| other.outcome == "ok" && other.invoked_us > retried.invoked_us)
}

/// A leader also sends its snapshot to a follower that cannot get it, or that has those entries and has yet to confirm them.
fn helps_follower(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Raft>::of(occurrence.run) else { return false };
    let probe = Probe::new(occurrence.run, live, occurrence.event.at_us);
    let Some(id) = occurrence.named(FOLLOWER) else { return false };
    let Some(follower) = members::servers(live.world()).nth(id.index()) else { return false };
    probe.reaches(occurrence.node, id) && Some(follower.log().last_index()) < occurrence.number(INDEX)
}
