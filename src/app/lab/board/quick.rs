//! The playground's buttons, which choose their own targets and values.

use super::rows::{Press, QuickAction};
use super::{Board, Switchboard};
use crate::requests::form::RequestForms;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{NodeStatus, NodeView, RoleView};
use netsplit_sim::plan::{Action, Operation};
use netsplit_toolkit::DefaultValue;
use netsplit_toolkit::board::{FaultEffect, MainFault, QuickRequest};
use netsplit_words as words;

/// The reader's values start after a multiple of this, so that they stand out from the workload's.
const ROUND_VALUE: u64 = 1_000;
/// The id of the button that forces a situation. The manual promises this spelling.
const FORCED_SITUATION: &str = "demonstration";

impl Switchboard<'_> {
    /// The one-click buttons: the system's main fault and its forced situation if it has them, its usual request, and the repair
    /// of all faults. A button's `obstacle` says why it is disabled.
    pub fn quick_actions(&self) -> Vec<QuickAction> {
        let Some(board) = self.focused() else { return Vec::new() };
        let mut buttons = Vec::new();
        if let Some(fault) = &board.spec.main_fault {
            buttons.push(board.fault_button(fault));
        }
        buttons.push(board.request_button());
        if let Some(situation) = &board.spec.forced_situation {
            let obstacle = situation.obstacle.map(|key| board.word(key));
            buttons.push(QuickAction {
                id: FORCED_SITUATION,
                label: board.word(situation.label),
                needs: situation.needs.to_vec(),
                obstacle,
                waiting: None,
            });
        }
        let obstacle = obstacle(self.repair_everything());
        buttons.push(QuickAction { id: "repair", label: board.word("quick.repair"), needs: Vec::new(), obstacle, waiting: None });
        buttons
    }

    /// What one of the [`quick_actions`](Switchboard::quick_actions) does at the cursor; `None` if there is none with this id. A
    /// request comes from `selected`, if that node can send one.
    pub fn quick_press(&self, id: &str, selected: Option<NodeId>) -> Option<Press> {
        let board = self.focused()?;
        match id {
            "fault" => Some(board.main_fault(board.spec.main_fault.as_ref()?)),
            "request" => match board.request(selected) {
                Some(request) => Some(Press::of(request)),
                None => Some(Press::refused(board.word("quick.request.none"))),
            },
            FORCED_SITUATION => board.forced_situation(),
            "repair" => Some(self.repair_everything()),
            _ => None,
        }
    }

    /// A request from `client`, or else from the client whose turn it is.
    pub(crate) fn ask(&self, client: Option<NodeId>, selected: Option<NodeId>, operation: Operation) -> Press {
        let cluster = self.run.session().run().cluster();
        let in_turn = || self.focused()?.next_sender(selected).filter(|node| cluster.is_client(*node));
        let first = (cluster.clients > 0).then_some(NodeId(cluster.servers));
        match client.or_else(in_turn).or(first) {
            Some(client) => Press::of(Action::Request { client, operation }),
            None => Press::refused(words::word(self.run.lang(), "quick.request.none").to_owned()),
        }
    }
}

/// Why a button is disabled. A refused press has no actions, and its caption gives the reason.
fn obstacle(press: Press) -> Option<String> {
    if press.actions.is_empty() { Some(press.caption) } else { None }
}

impl Board<'_> {
    /// The button for the system's main fault, which is disabled while no node can be its target.
    fn fault_button(&self, fault: &MainFault) -> QuickAction {
        let waiting = matches!(fault.effect, FaultEffect::Early).then(|| self.waiting_caption(fault));
        QuickAction {
            id: "fault",
            label: self.word(fault.label),
            needs: fault.needs.to_vec(),
            obstacle: obstacle(self.main_fault(fault)),
            waiting,
        }
    }

    /// The button for the system's usual request, which is disabled while no node can send one.
    fn request_button(&self) -> QuickAction {
        let (verb, needed_action) = match self.spec.request {
            QuickRequest::Operation(verb) => (verb, "request"),
            QuickRequest::BetweenServers(verb) => (verb, verb),
        };
        let label = self.word(&format!("quick.request.{verb}"));
        let obstacle = if self.senders().is_empty() { Some(self.word("quick.request.none")) } else { None };
        QuickAction { id: "request", label, needs: vec![needed_action], obstacle, waiting: None }
    }

    pub(super) fn main_fault(&self, fault: &MainFault) -> Press {
        let label = fault.label;
        match &fault.effect {
            FaultEffect::Crash(roles) => {
                let mut nodes = self.spec.run.brief_nodes();
                nodes.retain(|node| matches!(node.status, NodeStatus::Running | NodeStatus::Paused));
                match target(&nodes, roles) {
                    Some(node) => Press::of(Action::Crash(node)),
                    None => Press::refused(self.word(&format!("{label}.none"))),
                }
            }
            FaultEffect::Due { node, actions } => {
                Press { actions: actions.clone(), caption: self.sentence(&format!("{label}.done"), *node, "") }
            }
            FaultEffect::Early => Press::refused(self.word(&format!("{label}.early"))),
        }
    }

    /// The caption of a press that waits for the fault's moment. Without steady traffic, only a request brings that about.
    fn waiting_caption(&self, fault: &MainFault) -> String {
        let caption = self.word(&format!("{}.waits", fault.label));
        if self.spec.plan.workload.generator.is_some() || self.all_nodes().any(|node| self.is_waiting(node)) {
            return caption;
        }
        let hint = words::format(self.lang, "quick.needs-request", &[("button", &self.request_button().label)]);
        format!("{caption} {hint}")
    }

    fn forced_situation(&self) -> Option<Press> {
        let situation = self.spec.forced_situation.as_ref()?;
        if let Some(key) = situation.obstacle {
            return Some(Press::refused(self.word(key)));
        }
        let (actions, key) = (situation.find)(self.spec.run);
        Some(Press { actions, caption: self.word(key) })
    }

    fn senders(&self) -> Vec<NodeId> {
        let run = self.spec.run;
        let needs_client = matches!(self.spec.request, QuickRequest::Operation(_));
        let running = self.all_nodes().filter(|node| run.status(*node) == Some(NodeStatus::Running));
        running.filter(|node| run.cluster().is_client(*node) == needs_client).collect()
    }

    /// The senders take turns, and one that still waits for an answer lets the others go first.
    fn next_sender(&self, selected: Option<NodeId>) -> Option<NodeId> {
        let mut senders = self.senders();
        if selected.is_some_and(|node| senders.contains(&node)) {
            return selected;
        }
        if senders.is_empty() {
            return None;
        }
        let actions = self.open.interventions().iter().map(|done| &done.action);
        let sent = actions.filter(|action| matches!(action, Action::Request { .. } | Action::System { .. })).count();
        let turn = sent % senders.len();
        senders.rotate_left(turn);
        senders.into_iter().min_by_key(|node| self.is_waiting(*node))
    }

    fn is_waiting(&self, node: NodeId) -> bool {
        let run = self.spec.run;
        run.cluster().is_client(node) && run.latest_times(node).iter().any(|operation| operation.returned_us.is_none())
    }

    fn request(&self, selected: Option<NodeId>) -> Option<Action> {
        let node = self.next_sender(selected)?;
        Some(match self.spec.request {
            QuickRequest::Operation(verb) => Action::Request { client: node, operation: self.operation(verb, node)? },
            QuickRequest::BetweenServers(verb) => {
                let receiver = (node.0 + 1) % self.spec.run.cluster().servers;
                Action::System { verb: verb.to_owned(), node, args: vec![u64::from(receiver) + 1], text: String::new() }
            }
        })
    }

    /// The operation that the request form starts with for this verb, or for its first verb if the settings rule this one out.
    fn operation(&self, verb: &str, client: NodeId) -> Option<Operation> {
        let asks = RequestForms::of(self.open).asks();
        let ask = asks.iter().find(|ask| ask.verb == verb).or(asks.first())?;
        let form = RequestForms::of(self.open).form_for(ask.verb)?;
        let mut args = Vec::from_iter(self.spec.first_number);
        for number in ask.numbers.iter().skip(args.len()) {
            match number.usual {
                DefaultValue::Is(0) if args.len() >= ask.least => break,
                DefaultValue::Is(value) => args.push(value.into()),
                DefaultValue::New | DefaultValue::Last => args.push(self.new_value()),
            }
        }
        let client_index = usize::from(client.0 - self.spec.run.cluster().servers);
        let key = match form.client_keys {
            [] => form.key,
            keys => keys[client_index % keys.len()].to_owned(),
        };
        Some(Operation { verb: ask.verb.to_owned(), key, args, target: None })
    }

    /// A value above all that the reader has written, and well ahead of the workload, which counts its requests.
    fn new_value(&self) -> u64 {
        let generated = 2 * self.spec.run.operation_count() as u64;
        let mut value = (generated + 1).next_multiple_of(ROUND_VALUE) + 1;
        for done in self.open.interventions() {
            if let Action::Request { operation, .. } = &done.action
                && let Some(written) = operation.args.last()
            {
                value = value.max(written.saturating_add(1));
            }
        }
        value
    }
}

/// The first node with the best role. Of two leaders, it is the one with the later epoch.
fn target(nodes: &[NodeView], roles: &[RoleView]) -> Option<NodeId> {
    if roles.is_empty() {
        return nodes.iter().find(|node| !node.client).map(|node| node.id);
    }
    for role in roles {
        if let Some(node) = nodes.iter().rev().filter(|node| node.role == *role).max_by_key(|node| node.epoch) {
            return Some(node.id);
        }
    }
    None
}
