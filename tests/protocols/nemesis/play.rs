//! Plays one plan: what happened to its nodes and messages, and what is wrong with the run.

use crate::nemesis::expected::{Fault, FaultKind, is_expected};
use crate::nemesis::plans::{Drawn, promised_recovery};
use crate::nemesis::raft;
use netsplit_base::ids::PlaceKind;
use netsplit_base::time::SECOND;
use netsplit_base::{EventId, NodeId, Note};
use netsplit_contract::inspect::{Fill, NodeStatus, NodeView, SystemInfo};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Status;
use netsplit_raft::Raft;
use netsplit_sim::fault_counts::FaultCounts;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_toolkit::open;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A client that is served again is so within this time.
const SERVED_WITHIN_US: u64 = 4 * SECOND;
/// A run hangs if this many events cause one another without time passing.
const CHAIN_MAX: u64 = 2_500;

/// What is wrong with a run.
pub(crate) struct Complaint {
    /// The violated property, the key of the note with which a core stopped, or `panic`, `hang` or `recovery`.
    pub(crate) kind: &'static str,
    /// Whether `kind` is a property.
    pub(crate) is_violation: bool,
    pub(crate) at_us: u64,
    pub(crate) text: String,
}

/// The faults that took effect. Roles are those that nodes had when they went down.
#[derive(Default)]
pub(crate) struct Coverage {
    pub(crate) crashed: BTreeSet<&'static str>,
    pub(crate) wiped: BTreeSet<&'static str>,
    /// The roles that had records on their disk. Only their disks can be damaged.
    pub(crate) with_records: BTreeSet<&'static str>,
    /// The roles that restarted with a damaged record.
    pub(crate) damaged: BTreeSet<&'static str>,
    /// The kinds of message of which a copy was delivered.
    pub(crate) duplicated: BTreeSet<u8>,
    pub(crate) fired: FaultCounts,
}

impl Coverage {
    pub(crate) fn add(&mut self, other: &Coverage) {
        self.crashed.extend(&other.crashed);
        self.wiped.extend(&other.wiped);
        self.with_records.extend(&other.with_records);
        self.damaged.extend(&other.damaged);
        self.duplicated.extend(&other.duplicated);
        self.fired.add(&other.fired);
    }
}

/// The result of one run.
#[derive(Default)]
pub(crate) struct Played {
    pub(crate) events: u64,
    pub(crate) acknowledged: u64,
    pub(crate) coverage: Coverage,
    pub(crate) complaints: Vec<Complaint>,
    /// The number of complaints that were expected.
    pub(crate) expected: u64,
}

/// Plays a plan. A run that tests recovery goes to its end; any other ends after `events_max` events.
pub(crate) fn play(info: &SystemInfo, drawn: &Drawn, events_max: u64) -> Played {
    catch_unwind(AssertUnwindSafe(|| play_through(info, drawn, events_max))).unwrap_or_else(|_| {
        let panic = Complaint { kind: "panic", is_violation: false, at_us: 0, text: "its message is above".to_owned() };
        Played { complaints: vec![panic], ..Played::default() }
    })
}

fn play_through(info: &SystemInfo, Drawn { plan, healed_us }: &Drawn, events_max: u64) -> Played {
    let recovery = promised_recovery(info, plan);
    let end_us = healed_us + recovery.map_or(0, |recovery| recovery.after_us) + SERVED_WITHIN_US;
    let events_max = if recovery.is_some() { u64::MAX } else { events_max };
    let mut run = open(plan).unwrap_or_else(|wrong| panic!("{wrong}"));
    let mut watch = Watch { events: vec![Vec::new(); plan.cluster.nodes()], ..Watch::default() };
    while run.executed() < events_max && !watch.hangs() && run.next_due_us().is_some_and(|due_us| due_us <= end_us) {
        let event = run.step(&mut watch).expect("an event was due");
        watch.after(&event, &*run);
    }
    // The state of the nodes and messages can be shown.
    drop((run.nodes(), run.messages()));

    let complaint = |kind, text| Complaint { kind, is_violation: false, at_us: run.now_us(), text };
    let mut complaints = std::mem::take(&mut watch.stops);
    complaints.extend(watch.hangs().then(|| complaint("hang", "time does not pass".to_owned())));
    complaints.extend(recovery.and_then(|_| unserved(&*run)).map(|text| complaint("recovery", text)));
    let violated = run.verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated);
    complaints.extend(violated.map(|verdict| Complaint {
        kind: verdict.property,
        is_violation: true,
        at_us: verdict.evidence.map_or(run.now_us(), |evidence| evidence.at_us),
        text: format!("{:?}", verdict.note),
    }));
    let all = complaints.len();
    complaints.retain_mut(|complaint| {
        let earlier = &watch.faults[..watch.faults.partition_point(|fault| fault.at_us <= complaint.at_us)];
        let losses = earlier.iter().filter(|fault| matches!(fault.kind, FaultKind::Wiped | FaultKind::Damaged));
        let losses: BTreeSet<_> = losses.map(|loss| (loss.node.0, loss.role, loss.kind)).collect();
        complaint.text += &format!("; data lost before: {losses:?}");
        !is_expected(&*run, plan, complaint.kind, complaint.at_us, earlier)
    });
    Played {
        events: run.executed(),
        acknowledged: run.operations_with("ok") as u64,
        coverage: Coverage { fired: run.fired(), ..watch.coverage },
        expected: (all - complaints.len()) as u64,
        complaints,
    }
}

/// Follows a run event by event.
#[derive(Default)]
struct Watch {
    coverage: Coverage,
    faults: Vec<Fault>,
    /// Cores that halted, or that ended their process although their disk was fine.
    stops: Vec<Complaint>,
    /// Each node as it was when it last went down.
    down: BTreeMap<NodeId, NodeView>,
    last_note: Option<Note>,
    /// By node and event: its time in microseconds, and the length of the chain of its causes at that very time.
    events: Vec<Vec<(u64, u64)>>,
    /// That length for the last event at a node.
    chain: u64,
    longest_delay_us: u64,
}

impl Sink for Watch {
    fn event(&mut self, _: &Event) {
        self.last_note = None;
    }

    fn note(&mut self, note: &Note) {
        self.last_note = Some(*note);
    }
}

impl Watch {
    fn hangs(&self) -> bool {
        self.chain >= CHAIN_MAX
    }

    fn after(&mut self, event: &Event, run: &dyn Run) {
        let Some(node) = event.node() else { return };
        let view = || run.node(node).expect("the event happened there");
        let is_from_node = event.cause != EventId::NONE && event.cause.place().kind() == PlaceKind::Node;
        let cause = is_from_node.then(|| self.events[event.cause.place().node().index()][event.cause.n() as usize]);
        self.chain = cause.filter(|(at_us, _)| *at_us == event.at_us).map_or(0, |(_, chain)| chain + 1);
        self.events[node.index()].push((event.at_us, self.chain));
        let delay_us = cause.map_or(0, |(at_us, _)| event.at_us - at_us);
        if event.kind == EventKind::Delivered && delay_us > self.longest_delay_us {
            self.longest_delay_us = delay_us;
            self.faults.push(Fault { at_us: event.at_us, node, role: view().role.key, kind: FaultKind::Late(delay_us) });
        }
        match event.kind {
            EventKind::Delivered if event.item.place().kind() != PlaceKind::Link => {
                self.coverage.duplicated.insert(event.sub);
            }
            EventKind::Started if event.detail > 0 => self.restarted(event, &view()),
            _ => {}
        }
        let status = run.status(node);
        // A node can turn traitor while it is down.
        let is_traitor_act = event.kind == EventKind::Acted && Action::KEYS[event.detail as usize] == "world.traitor";
        if is_traitor_act || !matches!(status, Some(NodeStatus::Crashed | NodeStatus::Halted)) {
            return;
        }
        let view = view();
        let has_cause = matches!(event.kind, EventKind::Crashed | EventKind::WriteFailed) || view.disk.1 > 0;
        if status == Some(NodeStatus::Halted) || !has_cause {
            let kind = self.last_note.map_or("stop", |note| note.kind.key);
            let text = format!("{} stops itself: {:?}", run.naming().name(node), self.last_note);
            self.stops.push(Complaint { kind, is_violation: false, at_us: event.at_us, text });
        }
        self.coverage.crashed.insert(view.role.key);
        self.down.insert(node, view);
    }

    fn restarted(&mut self, event: &Event, now: &NodeView) {
        let Some(before) = self.down.get(&now.id) else { return };
        let (role, had_records) = (before.role.key, before.disk.0 + before.disk.1 > 0);
        let mut lose = |kind| self.faults.push(Fault { at_us: event.at_us, node: now.id, role, kind });
        lose(FaultKind::Restarted);
        if had_records {
            self.coverage.with_records.insert(role);
        }
        if event.detail == 2 {
            self.coverage.wiped.insert(role);
            if had_records {
                lose(FaultKind::Wiped);
            }
        } else if now.disk.1 > 0 {
            self.coverage.damaged.insert(role);
            lose(FaultKind::Damaged);
        }
    }
}

/// What does not work although everything is healed.
fn unserved(run: &dyn Run) -> Option<String> {
    let raft = CheckedWorld::<Raft>::of(run).map(CheckedWorld::world);
    if raft.is_some_and(raft::is_blocked_by_damage) {
        return None;
    }
    let last = run.operations(1);
    if last.first().is_none_or(|asked| asked.outcome != "ok") {
        return Some(format!("what was asked after the end of all faults: {last:?}"));
    }
    match run.operations_with("pending") {
        0 => unsettled(run),
        waiting => Some(format!("{waiting} requests still wait after the end of all faults")),
    }
}

/// What is missing from a cluster at rest: equal logs and one leader, if it has logs.
pub(crate) fn unsettled(run: &dyn Run) -> Option<String> {
    if let Some(world) = CheckedWorld::<Raft>::of(run).map(CheckedWorld::world) {
        return raft::unsettled(world);
    }
    // A server that cannot read its vote on a damaged disk stays away.
    let nodes: Vec<_> = run.nodes().into_iter().filter(|node| node.status == NodeStatus::Running).collect();
    let logs: Vec<_> = nodes.iter().filter_map(|node| node.log).collect();
    if logs.iter().any(|log| log.conflict.is_some() || log.applied != logs[0].applied) {
        return Some(format!("logs differ after the end of all faults: {logs:?}"));
    }
    let leaders = nodes.iter().filter(|node| node.log.is_some() && node.role.fill == Fill::Solid).count();
    (!logs.is_empty() && leaders != 1).then(|| format!("{leaders} leaders after the end of all faults"))
}
