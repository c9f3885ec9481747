//! The checks of a Raft in the user's code. They read the state that the servers show at the end of each step.
//!
//! The properties of the paper's figure 3 are judged by the checkers of the lab's own Raft, with `commit` as the applied index.
//! That index may fall, which figure 2 allows when messages are reordered.
//!
//! A check demands only what every correct design does, and never interprets a message or a saved value. The designs in
//! `tests/support/solutions/raft/` must pass. The explanation of a failure marks only the lines of code that took part in it.

mod breaches;
mod commits;
mod copies;
pub(crate) mod failure;
mod figure3;
mod observed;
mod progress;
mod receipt;
mod rule;
mod stalls;
mod store;
mod votes;
mod whole_log;

use self::commits::{Commits, rule_of_commit};
use self::copies::Copies;
use self::failure::{Failure, Moment, Phrase};
use self::figure3::Figure3;
use self::observed::Observed;
use self::progress::Progress;
use self::rule::Rule;
use self::stalls::Stall;
use self::store::{Replies, Reply, Store};
use super::PropertyId::{self, *};
use super::quiet::Quiet;
use super::{Operation, Own, Step, notes};
use crate::core::answer::Role;
use crate::core::design::Workload;
use crate::core::raft_state::Malformed;
use crate::core::server::Server;
use crate::core::shown_log::ShownEntry;
use netsplit_base::{Encoder, NodeId, Note};
use netsplit_contract::verdict::Verdict;
use netsplit_sim::World;
use netsplit_sim::trace::{Boot, EventKind};
use std::rc::Rc;

pub(super) const OF_ELECTION: &[PropertyId] = OF_LOG.split_at(6).0;
pub(super) const OF_LOG: &[PropertyId] = &[
    CodeRuns,
    RaftState,
    ElectedByMajority,
    ElectionSafety,
    MonotonicTerm,
    LeaderElected,
    ReplyShape,
    CommittedKept,
    LeaderAppendOnly,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    ElectableComplete,
    CommitBeforeReply,
    LogProgress,
    RequestsSucceed,
];

#[derive(Clone, Default)]
pub(crate) struct RaftChecks {
    servers: Vec<Observed>,
    figure3: Figure3,
    commits: Commits,
    progress: Progress,
    replies: Replies,
    copies: Copies,
    failure: Option<Rc<Failure>>,
    /// The reason why the checks have stopped: a snapshot covers entries that they have never seen.
    stopped: Option<Note>,
}

/// An event under inspection, with the failure that the pictures tell.
struct Inspection<'a, 'b> {
    step: &'a mut Step<'b>,
    failure: &'a mut Option<Rc<Failure>>,
}

impl Inspection<'_, '_> {
    fn has_failed(&self, property: PropertyId) -> bool {
        self.step.violations.has(property)
    }

    /// Records a violation. The pictures tell the first one, until a server deletes the entry that it is about.
    fn fail(&mut self, property: PropertyId, note: Note, nodes: &[NodeId], failure: Failure) {
        if self.has_failed(property) || !self.step.checks(property) {
            return;
        }
        let failure = failure.at(super::PROPERTIES[property as usize], note, self.step.event.at_us, self.step.event.id);
        let earlier = failure.steps.iter().map(|(_, moment)| moment.event).filter(|event| *event != self.step.event.id);
        self.step.fail(property, note, &Vec::from_iter(earlier), nodes);
        if self.failure.as_ref().is_none_or(|first| property == CommittedKept && first.is_about_entry_of(&failure)) {
            *self.failure = Some(Rc::new(failure));
        }
    }
}

impl RaftChecks {
    /// `returns` is the number of operations that had returned before this event.
    pub(super) fn step(&mut self, step: &mut Step<'_>, quiet: &Quiet, returns: usize) {
        let (event, world) = (step.event, step.world);
        let design = &world.deployment().design;
        self.servers.resize_with(design.servers.into(), Observed::default);
        let inspection = &mut Inspection { step, failure: &mut self.failure };
        let committed = self.commits.last_index();
        let ran = event.node().filter(|_| event.kind.is_step() && event.kind != EventKind::Acted);
        if let Some((node, server)) = ran.and_then(|node| Some((node, world.core(node).server()?)))
            && server.failure().is_none()
            && self.stopped.is_none()
        {
            let moment = Moment::of(event, node, server);
            if event.kind == EventKind::Started {
                self.servers[node.index()].restart(event.boot() == Some(Boot::EmptyDisk));
            }
            let is_beyond = matches!(server.raft().malformed, Some(Malformed::CommitBeyondLog));
            let mut commit_rule = (is_beyond && server.role() != Role::Leader).then_some(rule::FOLLOWER_COMMITS);
            // A commit index beyond the log is often the result of a deletion, which the other checks explain better.
            if server.shown().is_some() && matches!(server.raft().malformed, None | Some(Malformed::CommitBeyondLog)) {
                // The snapshot with which a cluster is founded also begins the logs of servers that show nothing new.
                if !self.servers[node.index()].is_current(server) || self.commits.initial > 0 {
                    let Some(log) = whole_log::of(&server.raft().log, &self.servers, &mut self.commits, moment) else {
                        self.stopped = Some(stop(inspection, &self.servers[node.index()], server, node));
                        return self.copies.step(event, world);
                    };
                    if let Some(change) = self.servers[node.index()].follow(event, server, &log, moment) {
                        votes::check(inspection, &mut self.servers, &change, server);
                        self.commits.check_kept(inspection, &self.servers, &change);
                        self.commits.follow(&self.servers, &change);
                        self.figure3.step(inspection, &self.servers, &self.commits, &change);
                        self.commits.check_electable(inspection, &self.servers, &change);
                        breaches::check(inspection, &self.servers, &self.commits, &change);
                        self.servers[node.index()].receipt.follow_log(&change);
                        commit_rule = Some(rule_of_commit(&change));
                    }
                }
                self.servers[node.index()].votes.follow_sends(event, server);
                if world.kernel().node(node).is_some_and(|state| state.clock.rate_ppm() < 0) {
                    self.servers[node.index()].receipt.follow_slow_clock(event);
                }
                let is_saving = world.hosts()[node.index()].disk.pending().len() > 0;
                self.servers[node.index()].receipt.follow_step(event, server, is_saving);
                breaches::check_candidacy(inspection, &mut self.servers, moment);
            }
            check_form(inspection, server, moment, commit_rule);
        }
        if design.workload == Workload::LinKv {
            let history = world.history();
            let refusals = self.copies.refusals;
            self.copies.step(event, world);
            // The judge of histories still needs the copies.
            if self.stopped.is_some() {
                return;
            }
            self.progress.step(inspection, &self.servers, quiet);
            for operation in history.returns().iter_from(returns).map(|place| &history.operations()[*place as usize]) {
                self.commits.check_reply(inspection, operation);
                self.progress.returned(inspection, &self.servers, quiet, operation);
                let moment = Moment::without_line(event, operation.op.client);
                if let Some(server) = moment.sender() {
                    let commit = self.servers.get(server.index()).map_or(0, |it| it.commit_max);
                    self.replies.push(Reply { moment, server, commit });
                }
            }
            if committed < self.commits.last_index() || returns < history.returns().len() || refusals < self.copies.refusals {
                check_refusals(
                    inspection,
                    &Store { world, commits: &self.commits, replies: &self.replies, copies: &self.copies },
                );
            }
        }
    }

    /// Finds the story of a check of progress that has failed in this event. `majority` has been connected since `since_us`.
    pub(super) fn explain_stall(&mut self, step: &Step<'_>, majority: &[NodeId], since_us: u64) {
        let stall = Stall { world: step.world, servers: &self.servers, majority, since_us };
        for property in [LeaderElected, LogProgress, LeaderStays, RequestsResume] {
            let Some((note, evidence)) = step.violations.of(property).get() else { continue };
            if self.failure.is_some() || self.stopped.is_some() || evidence.event != Some(step.event.id) {
                continue;
            }
            let failure = match property {
                LeaderElected => stall.of_election(),
                LeaderStays => stall.of_lost_leader(evidence.nodes[0]),
                _ => stall.of_request(note.kind.key == notes::REQUESTS_RESUME_READS.key, &self.replies),
            };
            let id = super::PROPERTIES[property as usize];
            self.failure = failure.map(|failure| Rc::new(failure.at(id, *note, step.event.at_us, step.event.id)));
        }
    }

    /// The story of a violation of linearizability.
    pub(crate) fn explain_history(&self, world: &World<Own>, verdict: &Verdict) -> Option<Rc<Failure>> {
        let evidence = verdict.evidence.as_ref().filter(|_| self.stopped.is_none())?;
        let event = evidence.event?;
        let store = Store { world, commits: &self.commits, replies: &self.replies, copies: &self.copies };
        let failure = store
            .contradiction(event)
            .or_else(|| store.false_refusal())
            .or_else(|| store.false_mismatch())
            .or_else(|| store.dirty_read())?;
        Some(Rc::new(failure.at(verdict.property, verdict.note, evidence.at_us, event)))
    }

    /// Whether a refused request has another copy that may take effect.
    pub(crate) fn has_open_copy(&self, world: &World<Own>, operation: &Operation) -> bool {
        self.copies.may_take_effect(world, operation)
    }

    /// The failure that the pictures tell.
    pub(crate) fn failure(&self) -> Option<&Rc<Failure>> {
        self.failure.as_ref()
    }

    /// Whether this entry was the first to be shown as committed at its index.
    pub(crate) fn is_committed(&self, index: u64, entry: &ShownEntry) -> bool {
        self.commits.get(index).is_some_and(|commit| commit.entry.prefix_hash == entry.prefix_hash)
    }

    /// The reason why a property that is not violated does not pass yet.
    pub(super) fn open(&self, property: PropertyId) -> Option<Note> {
        match property {
            CodeRuns | ReplyShape | LeaderElected | RequestsSucceed => None,
            _ if self.stopped.is_some() => self.stopped.filter(|_| OF_LOG.contains(&property) || super::reads_raft(property)),
            LogProgress => self.progress.open(),
            LeaderCompleteness => self.figure3.open(),
            _ => None,
        }
    }

    pub(super) fn encode_state(&self, to: &mut Encoder) {
        self.figure3.encode_state(to);
        self.copies.encode_state(to);
        to.put(&(&self.servers, &self.commits, &self.progress));
    }
}

/// The reason why a log cannot be followed. A running server that has named no snapshot has left a gap, which is a violation.
fn stop(inspection: &mut Inspection<'_, '_>, before: &Observed, server: &Server, node: NodeId) -> Note {
    if before.state.is_some() && server.last_step().is_some_and(|step| step.answer.snapshot.is_none()) {
        let gap = Note::new(&notes::RAFT_STATE_GAP, [node.0.into(), before.log.last_index()]);
        inspection.fail(RaftState, gap, &[node], Failure::of(node));
    }
    Note::new(&notes::RAFT_STATE_UNSEEN, [node.0.into(), server.raft().log.snapshot_index()])
}

fn check_refusals(inspection: &mut Inspection<'_, '_>, store: &Store<'_>) {
    if inspection.step.checks(RefusalsHold)
        && let Some(failure) = store.false_refusal()
        && let Some(note) = failure.cause
    {
        let server = failure.node;
        inspection.fail(RefusalsHold, note, &[server], failure);
    }
}

/// Code may wait for a save before it calls `node.show`. `commit_rule` is the rule that limits this step's commit index.
fn check_form(inspection: &mut Inspection<'_, '_>, server: &Server, moment: Moment, commit_rule: Option<Rule>) {
    let (node, state) = (u64::from(moment.node.0), server.raft());
    let note = match state.malformed {
        None if server.shown().is_some() => return,
        None if inspection.step.world.hosts()[moment.node.index()].disk.pending().len() > 0 => return,
        None => Note::new(&notes::RAFT_STATE_NONE, [node]),
        Some(Malformed::Role) => Note::new(&notes::RAFT_STATE_ROLE, [node]),
        Some(Malformed::Term) => Note::new(&notes::RAFT_STATE_TERM, [node]),
        Some(Malformed::Vote) => Note::new(&notes::RAFT_STATE_VOTE, [node]),
        Some(Malformed::Commit) => Note::new(&notes::RAFT_STATE_COMMIT, [node]),
        Some(Malformed::Log) => Note::new(&notes::RAFT_STATE_LOG, [node]),
        Some(Malformed::Entry(place)) => Note::new(&notes::RAFT_STATE_ENTRY, [node, place]),
        Some(Malformed::Gap) => Note::new(&notes::RAFT_STATE_GAP, [node, state.log.last_index()]),
        Some(Malformed::Dummy) => Note::new(&notes::RAFT_STATE_DUMMY, [node]),
        Some(Malformed::CommitBeyondLog) if inspection.has_failed(CommittedKept) => return,
        Some(Malformed::CommitBeyondLog) => {
            Note::new(&notes::RAFT_STATE_BEYOND, [node, state.commit.unwrap_or(0), state.log.last_index()])
        }
    };
    // A state that is malformed from the start has no step to blame.
    let cause = moment.line.filter(|_| inspection.step.event.kind != EventKind::Started).map(|_| moment);
    inspection.fail(
        RaftState,
        note,
        &[moment.node],
        Failure::of(moment.node).rule(commit_rule).step(Phrase::new("shows"), cause),
    );
}
