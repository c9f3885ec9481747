//! A user's request: whether it can reach the chosen server, and what happens to it during playback.

use super::Playback;
use crate::base::{Level, NodeId};
use crate::contract::inspect::{NodeStatus, OperationView};
use crate::contract::keys;
use crate::drawing::sides::sides_of;
use crate::sim::plan::{Action, Cut, Operation};
use crate::systems::controls::Prefill;
use crate::systems::mode_of;
use crate::view::rows::EventRow;
use crate::view::sentences;
use crate::words;
use serde::Serialize;

/// The maximum number of protocol events per tick that are searched for a request moving to another server.
const CHANGE_SEARCH_MAX: usize = 64;

/// The route from a client to the server that a request names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Route"))]
#[non_exhaustive]
pub struct RouteRow {
    /// Why the server will not respond now, and what the client does then. `None` if nothing is in the way.
    pub warning: Option<String>,
    /// If a partition is in the way: a running client that it does not affect.
    pub other_client: Option<NodeId>,
    /// If the server is on another side of a partition: the actions that move the client to that side.
    pub moves: Vec<Action>,
}

/// The request form's contents for one operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RequestForm {
    /// A sentence on what the operation does; may be empty.
    pub about: &'static str,
    /// The initial key, unless the key names a server.
    pub key: String,
    /// Initial keys that the clients get in turn, in place of `key`; may be empty.
    pub client_keys: &'static [&'static str],
    /// The servers that the request may be sent to.
    pub targets: Vec<NodeId>,
    /// Whether the verb has no use for a key, so that the form sends `key` without asking.
    pub fixed_key: bool,
    /// Initial values in place of the usual ones of the numeric arguments; may be empty.
    pub numbers: Vec<u64>,
}

impl Playback {
    /// The request form for a verb; `None` if the clients do not accept it. After a request for a seat, the form starts with that seat.
    pub fn form_for(&self, verb: &str) -> Option<RequestForm> {
        let ask = self.asks().into_iter().find(|ask| ask.verb == verb)?;
        let text =
            |suffix| words::text(self.row_context().lang, &format!("{}.form.{verb}{suffix}", self.row_context().names.system));
        let seat = self.session.plan().interventions.iter().rev().find_map(|done| match &done.action {
            Action::Request { operation, .. } => Some(keys::seat(&operation.key).map(keys::name)),
            _ => None,
        });
        let Prefill { fixed_key, numbers } = (self.controls().prefill)(self.session.run(), verb);
        let usual = text(".key").map(str::to_owned).or_else(|| self.named_key());
        let key = fixed_key.map(str::to_owned).or(seat.flatten()).or(usual).unwrap_or_else(|| "x".to_owned());
        let operation = Operation { verb: verb.into(), key: key.clone(), args: vec![1; ask.least], target: None };
        // If the key names a server, the possible targets depend on it.
        let any = (0..self.session.run().cluster().servers).map(NodeId).filter(|_| ask.target);
        let targets = if ask.names_server { any.collect() } else { self.targets(&operation).collect() };
        let client_keys = mode_of(self.session.run()).map_or(&[][..], |mode| mode.client_keys);
        Some(RequestForm { about: text("").unwrap_or(""), key, client_keys, targets, fixed_key: fixed_key.is_some(), numbers })
    }

    /// The key of the user's last request, or else of the first planned one, if it has a name such as `balance`.
    fn named_key(&self) -> Option<String> {
        let plan = self.session.plan();
        let by_user = plan.interventions.iter().rev().find_map(|done| match &done.action {
            Action::Request { operation, .. } => Some(operation),
            _ => None,
        });
        let operation = by_user.or(plan.workload.operations.first().map(|planned| &planned.operation))?;
        keys::named(&operation.key)?;
        // A verb that takes a server or a word refuses this name.
        let takes_keys = self.session.run().understands(&Operation { key: "any:key".to_owned(), ..operation.clone() });
        takes_keys.then(|| operation.key.clone())
    }

    /// The servers that an operation may name as its target.
    pub(super) fn targets<'a>(&'a self, operation: &'a Operation) -> impl Iterator<Item = NodeId> + 'a {
        let run = self.session.run();
        let accepts = move |node: &NodeId| run.understands(&Operation { target: Some(*node), ..operation.clone() });
        (0..run.cluster().servers).map(NodeId).filter(accepts)
    }

    /// The route from a client to a server at the cursor; `None` if they are not a client and a server.
    pub fn route(&self, client: NodeId, server: NodeId) -> Option<RouteRow> {
        let run = self.session.run();
        let cluster = run.cluster();
        if !cluster.is_client(client) || client.index() >= cluster.nodes() || server.0 >= cluster.servers {
            return None;
        }
        let cut = run.cut_links();
        let at_server: Vec<_> = cut.iter().copied().filter(|(from, to)| *from == server || *to == server).collect();
        let is_cut_off = |client: NodeId| at_server.contains(&(client, server)) || at_server.contains(&(server, client));
        let obstacle = match run.status(server)? {
            NodeStatus::Crashed | NodeStatus::Halted => Some("route.down"),
            _ if at_server.contains(&(client, server)) => Some("route.cut"),
            _ if at_server.contains(&(server, client)) => Some("route.response-cut"),
            NodeStatus::Paused => Some("route.paused"),
            NodeStatus::Running | NodeStatus::NotStarted => None,
        };
        let (lang, names) = (self.row_context().lang, &self.row_context().names);
        let [from, to] = [client, server].map(|node| words::node_name(lang, node, names.nodes));
        let warning = obstacle.map(|key| {
            let why = words::format_sentence(lang, key, &[("client", &from), ("server", &to)]);
            format!("{why} {}", sentences::system_text(lang, names.system, "unanswered"))
        });
        if !is_cut_off(client) {
            return Some(RouteRow { warning, ..RouteRow::default() });
        }
        let mut clients = (cluster.servers..cluster.nodes() as u16).map(NodeId);
        let other_client = clients.find(|other| run.status(*other) == Some(NodeStatus::Running) && !is_cut_off(*other));
        Some(RouteRow { warning, other_client, moves: moves(client, server, &sides_of(cluster.nodes(), &cut, &[])) })
    }

    /// The newest event from index `from` onward in which a user's request ended or moved to another server. `from_us` is the start
    /// of the tick. `None` for pairs and named runs, which `outcome_since` handles.
    pub(super) fn request_update(&self, from: u64, from_us: u64) -> Option<EventRow> {
        let has_requests = self.interventions.iter().any(|done| matches!(done.action, Action::Request { .. }));
        if !has_requests || self.is_pair() || self.session.run().label().is_some() {
            return None;
        }
        let updates = [self.result_since(from, from_us), self.change_since(from)];
        updates.into_iter().flatten().max_by_key(|row| row.n).map(|row| EventRow { weighty: true, ..row })
    }

    /// The newest event from index `from` onward that ended a user's request that named its server or was answered by another one.
    /// Amid a playground's traffic, every request of the user counts.
    fn result_since(&self, from: u64, from_us: u64) -> Option<EventRow> {
        let (run, lang) = (self.session.run(), self.row_context().lang);
        let returned = run.operation_count() - run.operations_with(crate::sim::history::PENDING);
        let is_busy = || self.is_playground() && self.session.plan().workload.generator.is_some();
        let newest = (0..returned).rev().filter_map(|n| run.returned(n));
        let ended = newest.take_while(|operation| operation.returned_us >= Some(from_us)).find(|operation| {
            // A command that is only sent has no result.
            operation.response.as_deref() != Some("sent")
                && self
                    .sent_by_user(operation)
                    .is_some_and(|sent| sent.target.is_some() || run.detour(operation).is_some() || is_busy())
        })?;
        let is_end = |n: &u64| {
            self.session
                .event(*n)
                .is_some_and(|event| Some(event.at_us) == ended.returned_us && event.node() == Some(ended.client))
        };
        let row = self.event((from..self.session.cursor().position).rev().find(is_end)?)?;
        let [_, result] = words::stage::result(lang, run, &ended, row.at_us);
        let client = words::node_name(lang, ended.client, self.row_context().names.nodes);
        Some(EventRow {
            text: words::format_sentence(lang, "world.returned.you", &[("client", &client), ("result", &result)]),
            ..row
        })
    }

    /// The newest event from index `from` onward in which a client reports progress on a user's pending request.
    fn change_since(&self, from: u64) -> Option<EventRow> {
        let recent = self.session.recent(Level::Protocol, CHANGE_SEARCH_MAX);
        recent.into_iter().rev().take_while(|n| *n >= from).find_map(|n| {
            let event = self.session.event(n).filter(|event| !event.by_hand())?;
            let text =
                sentences::for_user(self.row_context().lang, &self.session.notes(n), event.node(), &self.row_context().names)?;
            let current = self.session.run().latest_operations(event.node()?).pop()?;
            let is_open = current.returned_us.is_none() && current.invoked_us <= event.at_us;
            self.sent_by_user(&current).filter(|_| is_open)?;
            Some(EventRow { text, ..self.event(n)? })
        })
    }

    /// The user's request that started an operation.
    pub(super) fn sent_by_user(&self, operation: &OperationView) -> Option<&Operation> {
        self.interventions.iter().rev().find_map(|done| match &done.action {
            Action::Request { client, operation: sent }
                if (*client, done.at.at_us) == (operation.client, operation.invoked_us) =>
            {
                Some(sent)
            }
            _ => None,
        })
    }
}

/// The actions that move a client to a server's side. They change only the client's own links.
fn moves(client: NodeId, server: NodeId, sides: &[Vec<NodeId>]) -> Vec<Action> {
    let side_of = |node: NodeId| sides.iter().find(|side| side.contains(&node));
    let Some((old, new)) = side_of(client).zip(side_of(server)).filter(|(old, new)| old != new) else { return Vec::new() };
    let links = |side: &[NodeId]| -> Vec<(NodeId, NodeId)> {
        side.iter().filter(|node| **node != client).flat_map(|node| [(client, *node), (*node, client)]).collect()
    };
    let leave = Some(links(old)).filter(|links| !links.is_empty()).map(|links| Action::Cut(Cut::Links(links)));
    leave.into_iter().chain([Action::Heal(links(new))]).collect()
}
