//! The checks of all workloads. A run has only the verdicts of its own workload.
//!
//! A check on progress is unknown until the progress has happened, and fails only after a [quiet time](quiet).

mod agreement;
pub(super) mod calls;
mod clues;
mod convergence;
mod demands;
mod election;
mod exchanges;
mod final_reads;
pub(super) mod history;
mod invariants;
mod lock;
pub(super) mod notes;
mod quiet;
pub(super) mod raft;
mod recovery;
mod replies;
mod steady;
mod unseen;

pub(crate) use final_reads::Missing;
pub(crate) use invariants::KnownInvariants;

use super::Own;
use super::core::client::Client;
use super::core::design::Workload;
use super::core::message::Message;
use super::core::node::Node;
use super::core::workload::{Request, Response};
use netsplit_base::ids::PlaceKind;
use netsplit_base::note::NodesArg;
use netsplit_base::{Encoder, EventId, NodeId, Note};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::inspect::Verdict;
use netsplit_contract::invariants::BrokenInvariant;
use netsplit_contract::program::TestTerms;
use netsplit_contract::verdict::Status;
use netsplit_contract::violation::{Judged, properties};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{self as sim, World};
use std::rc::Rc;

properties! {
    "own";
    CodeRuns, "code-runs", CODE_RUNS_HOLDS, CODE_RUNS_UNKNOWN;
    ReplyShape, "reply-shape", REPLY_SHAPE_HOLDS, REPLY_SHAPE_UNKNOWN, Judged::Replies;
    Echoed, "echoed", ECHOED_HOLDS, ECHOED_UNKNOWN, Judged::Replies;
    DistinctIds, "distinct-ids", DISTINCT_IDS_HOLDS, DISTINCT_IDS_UNKNOWN, Judged::Replies;
    ValuesSpread, "values-spread", VALUES_SPREAD_HOLDS, VALUES_SPREAD_UNKNOWN;
    CounterTotal, "counter-total", COUNTER_TOTAL_HOLDS, COUNTER_TOTAL_UNKNOWN;
    OneLeader, "one-leader", ONE_LEADER_HOLDS, ONE_LEADER_UNKNOWN;
    LeaderElected, "leader-elected", LEADER_ELECTED_HOLDS, LEADER_ELECTED_UNKNOWN;
    OneHolder, "one-holder", ONE_HOLDER_HOLDS, ONE_HOLDER_UNKNOWN, Judged::Replies;
    RisingTokens, "rising-tokens", RISING_TOKENS_HOLDS, RISING_TOKENS_UNKNOWN, Judged::Replies;
    KafkaLogs, "kafka-logs", WHOLE_OPEN, KAFKA_LOGS_UNKNOWN;
    TxnIsolation, "txn-isolation", WHOLE_OPEN, TXN_ISOLATION_UNKNOWN;
    EnoughSucceed, "enough-succeed", ENOUGH_SUCCEED_HOLDS, ENOUGH_SUCCEED_UNKNOWN;
    RequestsSucceed, "requests-succeed", REQUESTS_SUCCEED_HOLDS, REQUESTS_SUCCEED_UNKNOWN;
    RaftState, "raft-state", RAFT_STATE_HOLDS, RAFT_STATE_UNKNOWN;
    ElectionSafety, "election-safety", ELECTION_SAFETY_HOLDS, ELECTION_SAFETY_UNKNOWN;
    ElectedByMajority, "elected-by-majority", ELECTED_BY_MAJORITY_HOLDS, ELECTED_BY_MAJORITY_UNKNOWN;
    MonotonicTerm, "monotonic-term", MONOTONIC_TERM_HOLDS, MONOTONIC_TERM_UNKNOWN;
    LeaderAppendOnly, "leader-append-only", LEADER_APPEND_ONLY_HOLDS, LEADER_APPEND_ONLY_UNKNOWN;
    LogMatching, "log-matching", LOG_MATCHING_HOLDS, LOG_MATCHING_UNKNOWN;
    LeaderCompleteness, "leader-completeness", LEADER_COMPLETENESS_HOLDS, LEADER_COMPLETENESS_UNKNOWN;
    StateMachineSafety, "state-machine-safety", STATE_MACHINE_SAFETY_HOLDS, STATE_MACHINE_SAFETY_UNKNOWN;
    ElectableComplete, "electable-complete", ELECTABLE_COMPLETE_HOLDS, ELECTABLE_COMPLETE_UNKNOWN;
    CommittedKept, "committed-kept", COMMITTED_KEPT_HOLDS, COMMITTED_KEPT_UNKNOWN;
    CommitBeforeReply, "commit-before-reply", COMMIT_BEFORE_REPLY_HOLDS, COMMIT_BEFORE_REPLY_UNKNOWN;
    LogProgress, "log-progress", LOG_PROGRESS_HOLDS, LOG_PROGRESS_UNKNOWN;
    LeaderStays, "leader-stays", LEADER_STAYS_HOLDS, LEADER_STAYS_UNKNOWN;
    FreeLockGranted, "free-lock-granted", FREE_LOCK_GRANTED_HOLDS, FREE_LOCK_GRANTED_UNKNOWN;
    RequestsResume, "requests-resume", REQUESTS_RESUME_HOLDS, REQUESTS_RESUME_UNKNOWN;
    FewMessages, "few-messages", FEW_MESSAGES_HOLDS, FEW_MESSAGES_UNKNOWN;
    TestFinishes, "test-finishes", TEST_FINISHES_HOLDS, TEST_FINISHES_UNKNOWN;
    RaftRules, "raft-rules", RAFT_RULES_HOLDS, RAFT_RULES_UNKNOWN;
    RefusalsHold, "refusals-hold", REFUSALS_HOLD_HOLDS, REFUSALS_HOLD_UNKNOWN;
    Invariants, "invariants", INVARIANTS_HOLDS, INVARIANTS_UNKNOWN;
    LogsAgree, "logs-agree", LOGS_AGREE_HOLDS, LOGS_AGREE_UNKNOWN;
}

/// The properties that a test can add to those of its workload.
const OPTIONAL: [PropertyId; 6] = [
    PropertyId::OneLeader,
    PropertyId::LeaderStays,
    PropertyId::FreeLockGranted,
    PropertyId::RequestsResume,
    PropertyId::RaftRules,
    PropertyId::RefusalsHold,
];

/// The violations that only say that something had not arrived in the end.
const TOO_LATE: [&str; 4] = [
    notes::VALUES_SPREAD_VIOLATED.key,
    notes::COUNTER_TOTAL_VIOLATED.key,
    notes::FINAL_DIFFER.key,
    netsplit_judge::notes::LOST_AT_END.key,
];

/// Whether a verdict only says that something has not happened in time.
pub(super) fn demands_progress(verdict: &Verdict) -> bool {
    let key = verdict.note.kind.key;
    [property::RequestsSucceed, property::LeaderElected, property::LogProgress].contains(&verdict.property)
        || TOO_LATE.contains(&key)
        || key == notes::FINAL_SILENT.key
}

/// The ids of [`OPTIONAL`].
pub(super) fn optional() -> [&'static str; OPTIONAL.len()] {
    OPTIONAL.map(|property| PROPERTIES[property as usize])
}

/// Whether an optional check reads the state of Raft.
pub(super) fn needs_raft(id: &str) -> bool {
    OPTIONAL.into_iter().any(|property| reads_raft(property) && PROPERTIES[property as usize] == id)
}

fn reads_raft(optional: PropertyId) -> bool {
    matches!(optional, PropertyId::RaftRules | PropertyId::RefusalsHold)
}

/// Whether a run is judged by the numbered rules of Raft's four stages.
pub(super) fn has_numbered_rules(world: &World<Own>) -> bool {
    properties_of(world).any(|property| property == PropertyId::RaftRules)
}

pub(super) type Operation = sim::history::Operation<Request, Response>;

fn properties_of(world: &World<Own>) -> impl Iterator<Item = PropertyId> {
    use PropertyId::*;
    let design = &world.deployment().design;
    let own: &[PropertyId] = match design.workload {
        Workload::Election if design.is_raft => raft::OF_ELECTION,
        _ if design.is_raft => raft::OF_LOG,
        Workload::Echo => &[CodeRuns, ReplyShape, Echoed, RequestsSucceed],
        Workload::UniqueIds => &[CodeRuns, ReplyShape, DistinctIds, RequestsSucceed],
        Workload::Broadcast | Workload::GSet => &[CodeRuns, ReplyShape, ValuesSpread, RequestsSucceed],
        Workload::GCounter | Workload::PnCounter => &[CodeRuns, ReplyShape, CounterTotal, RequestsSucceed],
        Workload::LinKv => &[CodeRuns, ReplyShape, RequestsSucceed],
        Workload::Kafka => &[CodeRuns, ReplyShape, KafkaLogs, RequestsSucceed],
        Workload::TxnListAppend | Workload::TxnRwRegister => &[CodeRuns, ReplyShape, TxnIsolation, RequestsSucceed],
        Workload::Election => &[CodeRuns, OneLeader, LeaderElected],
        Workload::Nothing => &[CodeRuns],
        Workload::Lock => &[CodeRuns, ReplyShape, OneHolder, RisingTokens, RequestsSucceed],
    };
    let test = world.deployment().test.as_deref();
    let is_listed = move |it: &PropertyId| test.is_some_and(|terms| terms.checks.iter().any(|id| id == PROPERTIES[*it as usize]));
    let availability = design.options.availability_ppm.map(|_| EnoughSucceed);
    let demands = test.into_iter().flat_map(demands::properties).filter(move |it| Some(*it) != availability);
    let has_invariants = world.deployment().invariants.is_some();
    own.iter()
        .copied()
        .chain(OPTIONAL.into_iter().filter(move |it| is_listed(it) && !own.contains(it)))
        .chain(availability)
        .chain(demands)
        .chain(agreement::applies(world).then_some(LogsAgree))
        .chain(has_invariants.then_some(Invariants))
}

/// An event under inspection, and the record of violations.
struct Step<'a> {
    event: &'a Event,
    world: &'a World<Own>,
    clues: &'a clues::Clues,
    violations: &'a mut Violations,
}

impl<'a> Step<'a> {
    /// Whether the run has a property.
    fn checks(&self, property: PropertyId) -> bool {
        properties_of(self.world).any(|own| own == property)
    }

    /// Records a violation, if the workload has the property. `nodes` are the servers at fault, then the affected clients.
    fn fail(&mut self, property: PropertyId, note: Note, earlier: &[EventId], nodes: &[NodeId]) {
        if self.checks(property) {
            self.violations.at(property, self.event, note, earlier, nodes);
        }
    }

    /// Records a violation by the reply that a client has just received.
    fn fail_reply(&mut self, property: PropertyId, note: Note, earlier: &[EventId]) {
        let nodes = [&[self.event.peer], self.event.node().as_slice()].concat();
        self.fail(property, note, &[earlier, &[self.event.cause]].concat(), &nodes);
    }

    /// The sender of the delivered message, as a note's argument.
    fn sender(&self) -> u64 {
        self.event.peer.0.into()
    }

    /// The client at which the event happened.
    fn client(&self) -> Option<&'a Client> {
        if let Node::Client(client) = self.world.core(self.event.node()?) { Some(client) } else { None }
    }
}

/// The servers that run the code.
fn servers(world: &World<Own>) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.deployment().design.servers).map(NodeId)
}

/// Servers as a note's argument.
fn node_set(world: &World<Own>, nodes: &[NodeId]) -> u64 {
    if world.plan().cluster.servers > NodesArg::WHOLE_UP_TO {
        return NodesArg::summary(nodes.iter().copied(), nodes.len());
    }
    nodes.iter().fold(0, |bits, node| bits | 1 << node.0)
}

/// Whether a delivered or lost message has no client at either end.
fn is_between_servers(event: &Event, world: &World<Own>) -> bool {
    let link = event.item.place();
    !world.plan().cluster.is_client(link.node().max(link.to()))
}

/// The checkers of a run.
#[derive(Clone, Default)]
pub(crate) struct Checks {
    events_seen: EventsSeen,
    violations: Violations,
    /// The number of those violations that an overloaded machine explains.
    excused: u32,
    /// The number of returns read from the history.
    returns: usize,
    /// The messages between servers or services that have arrived or were lost, without the network's duplicates.
    pub(super) server_messages: u64,
    /// The same with the messages of clients.
    pub(super) messages: u64,
    /// The first message that a client could not read.
    pub(super) malformed: Option<Message>,
    /// The first of a test's own invariants that was false.
    pub(super) broken_invariant: Option<Rc<BrokenInvariant>>,
    pub(super) clues: clues::Clues,
    quiet: quiet::Quiet,
    replies: replies::Replies,
    pub(super) convergence: convergence::Convergence,
    election: election::Election,
    lock: lock::Lock,
    pub(super) raft: raft::RaftChecks,
    agreement: agreement::Agreement,
    history: history::HistoryCheck,
    steady: steady::Steady,
    /// Empty outside a test.
    pub(super) exchanges: exchanges::Exchanges,
    /// Whether a test has reached its end with all other checks passed.
    has_passed: bool,
}

impl Checks {
    /// The acknowledged value whose absence from final reads is the violation.
    pub(crate) fn missing(&self) -> Option<Missing> {
        self.convergence.missing.clone().filter(|_| self.excused == 0)
    }

    /// The failure that the pictures tell: the earlier of Raft's and that of the logs' agreement.
    pub(crate) fn failure(&self) -> Option<&Rc<raft::failure::Failure>> {
        [self.raft.failure(), self.agreement.failure.as_ref()].into_iter().flatten().min_by_key(|failure| failure.at_us)
    }

    /// Whether the check of a set or a counter has failed.
    pub(super) fn has_diverged(&self) -> bool {
        self.violations.has(PropertyId::ValuesSpread) || self.violations.has(PropertyId::CounterTotal)
    }

    /// The violation that was found at the end of a test and stands at an earlier event.
    pub(super) fn backdated(&self, world: &World<Own>) -> Option<Verdict> {
        let property = PropertyId::EnoughSucceed;
        let is_backdated = self.violations.has(property) && world.deployment().test.is_some();
        is_backdated.then(|| TABLE[property as usize].verdict(self.violations.of(property), 0))
    }

    /// Judges a test's run as a whole. It stops at the first failure, of which the others may be mere consequences.
    fn end_test(&mut self, event: &Event, world: &World<Own>, terms: &TestTerms) {
        let is_demand = |property| demands::properties(terms).any(|demand| demand == property);
        let mut others = properties_of(world).zip(self.verdicts(world)).filter(|(property, _)| !is_demand(*property));
        let undecided = others.find(|(_, verdict)| verdict.status == Status::Unknown);
        let step = &mut Step { event, world, clues: &self.clues, violations: &mut self.violations };
        demands::check_successes(step, terms, &self.exchanges);
        if let Some((property, verdict)) = undecided.filter(|_| step.violations.count() == 0) {
            step.fail(property, verdict.note, &[], &[]);
            if world.deployment().design.is_raft {
                self.raft.explain_stall(step, &self.election.majority, self.election.since_us);
            }
        }
        self.has_passed = step.violations.count() == 0;
        if self.has_passed {
            demands::check_messages(step, terms, self.server_messages);
        }
    }

    /// The messages between servers, their number per operation, and the operations that succeeded.
    pub(super) fn totals(&self, world: &World<Own>) -> [u64; 3] {
        let operations = world.history().operations().len().max(1) as u64;
        [self.server_messages, self.server_messages / operations, world.history().count("ok") as u64]
    }

    /// The reason why a property's violation proves nothing: the test fell behind, and a late message can cause it.
    fn excuse(&self, property: PropertyId, world: &World<Own>) -> Option<Note> {
        let overload = world.deployment().overload()?;
        let (note, _) = self.violations.of(property).get()?;
        let may_be_late = match property {
            PropertyId::EnoughSucceed => world.history().count("unknown") > 0,
            _ => TOO_LATE.contains(&note.kind.key),
        };
        may_be_late.then(|| overload.note())
    }

    /// The reason why a property that is not violated does not pass yet.
    fn open(&self, property: PropertyId, world: &World<Own>) -> Option<Note> {
        let waits = |terms: &&TestTerms| !self.has_passed && demands::properties(terms).any(|demand| demand == property);
        if let Some(terms) = world.deployment().test.as_deref().filter(waits) {
            return Some(Note::new(&notes::TEST_OPEN, [terms.end_us]));
        }
        match property {
            PropertyId::ValuesSpread | PropertyId::CounterTotal => self.convergence.open(world),
            PropertyId::LeaderElected => self.election.open(),
            PropertyId::RequestsSucceed => self.replies.open().or_else(|| unseen::open(world)).or_else(|| recovery::open(world)),
            PropertyId::EnoughSucceed => history::availability_open(world),
            PropertyId::Invariants => world.deployment().invariants.as_ref()?.open(),
            _ => self.raft.open(property),
        }
    }
}

impl Checker<Own> for Checks {
    fn step(&mut self, event: &Event, world: &World<Own>) {
        if matches!(event.kind, EventKind::Delivered | EventKind::Lost) && event.item.place().kind() == PlaceKind::Link {
            self.messages += 1;
            self.server_messages += u64::from(is_between_servers(event, world));
        }
        if !self.events_seen.advance(world) {
            return;
        }
        self.clues.step(event, world);
        let (step, history) = (&mut Step { event, world, clues: &self.clues, violations: &mut self.violations }, world.history());
        if let Some((_, note)) = world.violations().first() {
            step.fail(PropertyId::CodeRuns, *note, &[], event.node().as_slice());
        }
        if !world.deployment().design.policy.knows_all_faults {
            self.quiet.step(event, world);
        }
        if self.malformed.is_none() {
            self.malformed = replies::check_shape(step);
        }
        if self.broken_invariant.is_none() {
            self.broken_invariant = invariants::check(step);
        }
        if let Some(operation) = history.operations().last().filter(|_| event.kind == EventKind::Invoked) {
            self.convergence.invoked(operation);
            self.lock.invoked(operation);
        }
        let test = world.deployment().test.as_deref();
        if let Some(terms) = test {
            self.exchanges.step(event, world);
            self.steady.step(step, &self.quiet);
            demands::check_length(step, terms);
        }
        for place in history.returns().iter_from(self.returns).map(|place| *place as usize) {
            let operation = &history.operations()[place];
            let response = calls::response(operation);
            self.exchanges.returned(world, place, operation);
            if let Some(exchange) = self.exchanges.get(place) {
                self.steady.returned(step, operation, exchange);
            }
            self.replies.returned(step, operation, response);
            self.convergence.returned(step, operation, response);
            self.lock.returned(step, operation, response);
            recovery::returned(step, &self.quiet, operation);
        }
        if self.returns < history.returns().len() || event.kind == EventKind::Missed {
            self.history.step(step, &self.quiet);
        }
        self.election.check_deadline(step);
        if world.deployment().design.is_raft {
            self.raft.step(step, &self.quiet, self.returns);
            self.raft.explain_stall(step, &self.election.majority, self.election.since_us);
        }
        self.agreement.step(step);
        self.returns = history.returns().len();
        match world.deployment().design.workload {
            Workload::Election => self.election.step(step, &self.quiet),
            Workload::LinKv if world.deployment().design.is_raft || test.is_some() => self.election.step(step, &self.quiet),
            Workload::Lock => self.lock.step(event),
            _ => self.convergence.step(step, &self.quiet),
        }
        if let Some(terms) = test.filter(|_| event.is_test_end() && self.violations.count() == 0) {
            self.end_test(event, world, terms);
        }
        if world.deployment().overload().is_some() {
            self.excused = properties_of(world).filter(|property| self.excuse(*property, world).is_some()).count() as u32;
        }
    }

    fn verdicts(&self, world: &World<Own>) -> Vec<Verdict> {
        let verdict = |property: PropertyId| {
            let mut verdict = TABLE[property as usize].verdict(self.violations.of(property), self.events_seen.unchecked(world));
            if let (PropertyId::Invariants, Some(evidence), Some(broken)) =
                (property, &mut verdict.evidence, &self.broken_invariant)
            {
                evidence.remark = broken.quotation();
            }
            if let Some(note) = self.excuse(property, world) {
                return Verdict { status: Status::Unknown, note, evidence: None, ..verdict };
            }
            if matches!(property, PropertyId::KafkaLogs | PropertyId::TxnIsolation) && verdict.status == Status::Holds {
                let (note, passes) = self.history.assessment(world);
                return Verdict { note, status: if passes { Status::Holds } else { Status::Unknown }, ..verdict };
            }
            if let Some(failure) = self.raft.failure().filter(|failure| failure.property == verdict.property) {
                return Verdict { note: failure.cause.unwrap_or(verdict.note), ..verdict };
            }
            verdict.open_because(self.open(property, world))
        };
        properties_of(world).map(verdict).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count() - self.excused
    }

    /// Programs read their clocks, so states at different times differ anyway, and absolute times do no harm.
    fn encode_state(&self, world: &World<Own>, to: &mut Encoder) {
        self.violations.encode(to);
        to.put(&(&self.quiet, &self.convergence, &self.election, &self.lock));
        to.put(&self.steady);
        for operation in world.history().operations().iter() {
            to.put(&(operation.op, &operation.request, operation.invoked.0));
            to.put(&operation.returned.as_ref().map(|(at_us, _, outcome)| (*at_us, outcome.number())));
            to.put(&calls::response(operation).filter(|_| world.deployment().design.workload.has_keys()));
        }
        to.put(&self.replies);
        self.agreement.encode_state(to);
        if let Some(ending) = &world.deployment().ending {
            to.put(&ending.at_us);
        }
        if let Some(terms) = world.deployment().test.as_deref() {
            self.exchanges.encode_state(to);
            to.put(&terms.messages_limit.map(|_| self.server_messages));
        }
        if world.deployment().design.is_raft {
            self.raft.encode_state(to);
        }
    }
}
