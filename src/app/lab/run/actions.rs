//! Takes the reader's actions, and keeps what their sentences need.

use super::OpenRun;
use crate::branches::presses::guess_step_presses;
use crate::playground::famous_failures::FamousFailures;
use netsplit_base::{EventId, NodeId, RunSide, sorted};
use netsplit_contract::inspect::{NodeBefore, NodeStatus, RequestWay};
use netsplit_scenario::Lesson;
use netsplit_sim::plan::Action;
use netsplit_timeline::{Acted, BranchId, Session};

/// The maximum number of node snapshots kept from just before user actions.
const BEFORE_MAX: usize = 256;

/// The number of recent operations searched for pending ones.
const PENDING_MAX: usize = 10_000;

/// The states of nodes just before the reader's latest actions affected them. The sentences of those actions need them.
#[derive(Default)]
pub(crate) struct NodesBefore(Vec<(EventId, NodeBefore)>);

impl NodesBefore {
    /// The state of the node that an action targeted, just before the action's event.
    pub(crate) fn at(&self, event: EventId) -> Option<&NodeBefore> {
        let (_, node) = self.0.iter().find(|(id, _)| *id == event)?;
        Some(node)
    }

    /// Keeps a state. When `BEFORE_MAX` states are kept, the oldest is dropped.
    fn remember(&mut self, event: EventId, before: NodeBefore) {
        self.0.retain(|(id, _)| *id != event);
        if self.0.len() == BEFORE_MAX {
            self.0.remove(0);
        }
        self.0.push((event, before));
    }
}

impl OpenRun {
    /// Takes an action at the cursor, after the events that must precede it.
    pub(crate) fn act(&mut self, action: Action) -> Result<Acted, netsplit_timeline::Error> {
        let action = aimed(action, self.focus());
        self.session.edit().lead_up_to(&action)?;
        self.act_at_once(action)
    }

    /// Takes an action at the cursor, and keeps what its sentence needs.
    pub(crate) fn act_at_once(&mut self, action: Action) -> Result<Acted, netsplit_timeline::Error> {
        if let Some(end_us) = FamousFailures::of(self).end_ahead_us() {
            // With the rest of the famous failure behind it, the action forks a branch without the remaining steps.
            let here = self.session.cursor();
            self.session.seek_time(end_us);
            self.session.seek_moment_begin(here.moment);
            self.session.finish();
        }
        // The sentence of a betrayal does not depend on the earlier state.
        let target = if matches!(action, Action::Traitor { .. }) { None } else { action.node() };
        let mut before = target.and_then(|node| self.session.part(RunSide::First).node_before(node));
        let client = if let Action::Request { client, .. } = &action { Some(*client) } else { None };
        let sent_before = client.map(|client| sent_by(&self.session, client));
        let acted = self.session.edit().act(action)?;
        if let (Some(before), Some(client), Some(known)) = (&mut before, client, sent_before) {
            before.request = request_route(&self.session, client, &known, acted.position);
        }
        if let Some(before) = before
            && acted.event.id.which() == RunSide::First
        {
            self.before.remember(acted.event.id, before);
        }
        self.record_action(&acted);
        Ok(acted)
    }

    /// Copies only the new action if that is the last one of the same branch, because a long test takes thousands.
    fn record_action(&mut self, acted: &Acted) {
        match self.session.branch_tree().script_on(acted.branch).split_last() {
            Some((last, earlier)) if !acted.branched && last.n == acted.n && earlier.len() == self.interventions.len() => {
                self.interventions.push(last.clone());
                self.fault_log.take();
            }
            _ => self.branch_changed(),
        }
    }

    /// Gives a branch a name.
    pub fn rename_branch(&mut self, branch: u32, name: String) -> Result<(), netsplit_timeline::Error> {
        self.session.edit().rename_branch(BranchId(branch), name)
    }

    pub(crate) fn branch_changed(&mut self) {
        self.interventions = self.session.branch_tree().script_on(self.session.cursor().branch).to_vec();
        self.fault_log.take();
    }

    /// Records that the actions with these numbers came from one press.
    pub(crate) fn join_press(&mut self, numbers: &[u32]) {
        self.session.edit().join_press(numbers);
        self.branch_changed();
    }

    /// Sets whether playing and stepping stop when they arrive where a step's action is due. They do not by default.
    pub fn pause_when_due(&mut self, on: bool) {
        self.session.guide().stop_when_due(on);
    }

    /// Groups the actions of a plan that does not name its presses as the lesson's steps do.
    pub(crate) fn guess_presses_of_steps(&mut self, lesson: &Lesson) {
        guess_step_presses(&mut self.session, lesson);
        self.branch_changed();
    }
}

/// In a pair, an action on a message or a timer of the first run means that of the run with the focus.
pub(crate) fn aimed(action: Action, focus: RunSide) -> Action {
    if action.reaches(RunSide::First) { action.in_run(focus) } else { action }
}

/// The messages in flight from a node, with their receivers.
fn sent_by(session: &Session, node: NodeId) -> Vec<(EventId, NodeId)> {
    let messages = session.part(RunSide::First).brief_messages().into_iter().filter(|message| message.from == node);
    messages.map(|message| (message.id, message.to)).collect()
}

/// Whether a client sent or queued the request that it got in event `position`. `known` lists its earlier messages in flight.
fn request_route(session: &Session, client: NodeId, known: &[(EventId, NodeId)], position: u64) -> Option<RequestWay> {
    let run = session.part(RunSide::First);
    let mut to: Vec<NodeId> =
        sent_by(session, client).into_iter().filter(|sent| !known.contains(sent)).map(|(_, to)| to).collect();
    sorted::sort_by(&mut to, Ord::cmp);
    to.dedup();
    if !to.is_empty() {
        let links = run.cut_links();
        let is_down = |node: &NodeId| matches!(run.status(*node), Some(NodeStatus::Crashed | NodeStatus::Halted));
        let cut = to.iter().copied().filter(|to| links.contains(&(client, *to))).collect();
        return Some(RequestWay::Sent { cut, down: to.iter().copied().filter(is_down).collect(), to });
    }
    // A client that handles the request differently reports that itself.
    let open = run.operations(PENDING_MAX).iter().filter(|op| op.client == client && op.returned_us.is_none()).count();
    let is_queued = open > 1 && session.log().notes(position).is_empty();
    if is_queued { Some(RequestWay::Queued(open - 1)) } else { None }
}
