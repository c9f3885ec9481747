//! A user's request: whether it can reach the chosen server, and what happens to it during playback.

use super::OpenRun;
use netsplit_base::{Level, NodeId};
use netsplit_contract::inspect::{NodeStatus, OperationView};
use netsplit_contract::keys;
use netsplit_drawing::sides::sides_of;
use netsplit_shared_views::rows::{EventRow, RowContext};
use netsplit_shared_views::sentences;
use netsplit_sim::history::PENDING;
use netsplit_sim::links::Link;
use netsplit_sim::plan::{Action, Cut, Operation, Plan};
use netsplit_toolkit::controls::Prefill;
use netsplit_toolkit::no_effect::NoEffect;
use netsplit_toolkit::{mode_of, no_effect};
use netsplit_words as words;
use serde::Serialize;

/// The maximum number of protocol events per tick that are searched for a request moving to another server.
const CHANGE_SEARCH_MAX: usize = 64;

/// The route from a client to the server that a request names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Route"))]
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
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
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
    /// Says that the run's settings ignore this verb, if they do.
    pub verb_notice: Option<String>,
    /// The same for its optional last number.
    pub number_notice: Option<String>,
    /// The same for the choice of a server.
    pub target_notice: Option<String>,
}

impl OpenRun {
    /// The initial values and possible target servers of the form in which the user composes a request with this verb; `None`
    /// if the clients do not accept the verb.
    pub fn form_for(&self, verb: &str) -> Option<RequestForm> {
        let run = self.session.run();
        let ask = self.asks().into_iter().find(|ask| ask.verb == verb)?;
        let Prefill { fixed_key, numbers } = (self.controls().prefill)(run, verb);
        let key = match fixed_key {
            Some(key) => key.to_owned(),
            None => self.initial_key(verb),
        };
        let targets = if !ask.names_server {
            let operation = Operation { verb: verb.into(), key: key.clone(), args: vec![1; ask.least], target: None };
            self.targets(&operation).collect()
        } else if ask.target {
            // The possible targets depend on the server that the key names, so the form offers all.
            (0..run.cluster().servers).map(NodeId).collect()
        } else {
            Vec::new()
        };
        let about = self.form_text(verb, "").unwrap_or("");
        let client_keys = mode_of(run).map(|mode| mode.client_keys).unwrap_or_default();
        let mut sample = Operation { verb: verb.into(), key: key.clone(), args: vec![1; ask.most], target: None };
        let number_notice = self.request_notice(&sample);
        sample.args.truncate(ask.least);
        let verb_notice = self.request_notice(&sample);
        sample.target = targets.first().copied();
        let target_notice = self.request_notice(&sample);
        let fixed_key = fixed_key.is_some();
        Some(RequestForm { about, key, client_keys, targets, fixed_key, numbers, verb_notice, number_notice, target_notice })
    }

    /// The notice about the first part of a request that no run heeds.
    fn request_notice(&self, operation: &Operation) -> Option<String> {
        let run = self.session.run();
        let part = *no_effect::request_parts(operation, run).first()?;
        let plan = self.session.plan();
        let mut needs: &[_] = &[];
        for &which in plan.runs() {
            let alone = self.session.systems().plan_alone(&plan, which);
            needs = no_effect::missing_for(part, &alone, self.session.part(which))?;
        }
        Some(self.row_context().notice(&NoEffect { part, path: String::new(), needs }, run.info()).text)
    }

    /// One of the system's texts for the request form of a verb.
    fn form_text(&self, verb: &str, suffix: &str) -> Option<&'static str> {
        let RowContext { lang, names } = self.row_context();
        words::text(*lang, &words::own_key(names.system, &format!("form.{verb}{suffix}")))
    }

    /// The key that a request form suggests, in order of preference: that of the user's last request if it is a seat such as
    /// `14C`, the verb's usual key, a named key of the run, or `x`.
    fn initial_key(&self, verb: &str) -> String {
        let plan = self.session.plan();
        if let Some(request) = last_user_request(&plan)
            && let Some(seat) = keys::seat(&request.key)
        {
            return keys::name(seat);
        }
        if let Some(usual) = self.form_text(verb, ".key") {
            return usual.to_owned();
        }
        self.named_key(&plan).unwrap_or("x").to_owned()
    }

    /// The key of the user's last request, or else of the first planned one, if it has a name such as `balance`.
    fn named_key<'a>(&self, plan: &'a Plan) -> Option<&'a str> {
        let operation = match last_user_request(plan) {
            Some(request) => request,
            None => &plan.workload.operations.first()?.operation,
        };
        let has_name = keys::named(&operation.key).is_some();
        // A verb that takes a server or a word in place of a key refuses this one.
        let probe = Operation { key: "any:key".to_owned(), ..operation.clone() };
        if has_name && self.session.run().understands(&probe) { Some(&operation.key) } else { None }
    }

    /// The servers that an operation may name as its target.
    pub(crate) fn targets<'a>(&'a self, operation: &'a Operation) -> impl Iterator<Item = NodeId> + 'a {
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
        let obstacle = obstacle_key(client, server, run.status(server)?, &at_server);
        let warning = obstacle.map(|key| self.route_warning(key, client, server));
        if !is_cut_off(client) {
            return Some(RouteRow { warning, ..RouteRow::default() });
        }
        let mut clients = (cluster.servers..cluster.nodes() as u16).map(NodeId);
        let other_client = clients.find(|other| run.status(*other) == Some(NodeStatus::Running) && !is_cut_off(*other));
        let sides = sides_of(cluster.nodes(), &cut, &[]);
        Some(RouteRow { warning, other_client, moves: move_to_side_of(client, server, &sides) })
    }

    /// Two sentences: why the server will not respond, and what a client of this system does without a response.
    fn route_warning(&self, obstacle_key: &str, client: NodeId, server: NodeId) -> String {
        let RowContext { lang, names } = *self.row_context();
        let client = self.display_name(client);
        let server = self.display_name(server);
        let why = words::format_sentence(lang, obstacle_key, &[("client", &client), ("server", &server)]);
        format!("{why} {}", sentences::system_text(lang, names.system, "unanswered"))
    }

    /// The newest event from index `from` onward in which a user's request ended or moved to another server. `from_us` is the start
    /// of the tick. `None` for pairs and named runs, which `outcome_since` handles.
    pub(crate) fn request_update(&self, from: u64, from_us: u64) -> Option<EventRow> {
        let has_requests = self.interventions.iter().any(|done| matches!(done.action, Action::Request { .. }));
        if !has_requests || self.is_pair() || self.session.run().label().is_some() {
            return None;
        }
        let updates = [self.result_since(from, from_us), self.change_since(from)];
        let newest = updates.into_iter().flatten().max_by_key(|row| row.n)?;
        Some(EventRow { is_major: true, ..newest })
    }

    /// The newest event from index `from` onward that ended a notable request of the user, with the result as its text.
    fn result_since(&self, from: u64, from_us: u64) -> Option<EventRow> {
        let lang = self.row_context().lang;
        let ended = self.newest_notable_request(from_us)?;
        let n = (from..self.session.cursor().position).rev().find(|n| self.is_end_of(*n, &ended))?;
        let row = self.event(n)?;
        let [_, result] = words::stage::result(lang, self.session.run(), &ended, row.at_us);
        let client = self.display_name(ended.client);
        let text = words::format_sentence(lang, "world.returned.you", &[("client", &client), ("result", &result)]);
        Some(EventRow { text, ..row })
    }

    /// The notable request that returned last, unless that was before `from_us`.
    fn newest_notable_request(&self, from_us: u64) -> Option<OperationView> {
        let run = self.session.run();
        let returned = run.operation_count() - run.operations_with(PENDING);
        for n in (0..returned).rev() {
            let Some(operation) = run.returned(n) else { continue };
            if operation.returned_us < Some(from_us) {
                break;
            }
            if self.is_notable_request(&operation) {
                return Some(operation);
            }
        }
        None
    }

    /// Whether the caption reports an operation's result: the user sent it, and it named its server or was answered by another one.
    /// Amid a playground's traffic, every request of the user counts.
    fn is_notable_request(&self, operation: &OperationView) -> bool {
        if operation.is_command() {
            return false;
        }
        let Some(request) = self.sent_by_user(operation) else { return false };
        if request.target.is_some() || self.session.run().detour(operation).is_some() {
            return true;
        }
        self.kind.is_live() && self.session.plan().workload.generator.is_some()
    }

    /// Whether the event with index `n` happened at an operation's client when the operation returned.
    fn is_end_of(&self, n: u64, operation: &OperationView) -> bool {
        let Some(event) = self.session.event(n) else { return false };
        Some(event.at_us) == operation.returned_us && event.node() == Some(operation.client)
    }

    /// The newest event from index `from` onward in which a client reports progress on a user's pending request.
    fn change_since(&self, from: u64) -> Option<EventRow> {
        let recent = self.session.recent(Level::Protocol, CHANGE_SEARCH_MAX);
        recent.into_iter().rev().take_while(|n| *n >= from).find_map(|n| self.progress_report(n))
    }

    /// The event with index `n` in words for the user, if a client reports progress on the user's pending request in it.
    fn progress_report(&self, n: u64) -> Option<EventRow> {
        let event = self.session.event(n)?;
        if event.by_hand() {
            return None;
        }
        let RowContext { lang, names } = self.row_context();
        let text = sentences::for_user(*lang, &self.session.notes(n), event.node(), names)?;
        let operation = self.session.run().latest_operations(event.node()?).pop()?;
        let is_pending = operation.returned_us.is_none() && operation.invoked_us <= event.at_us;
        if !is_pending || self.sent_by_user(&operation).is_none() {
            return None;
        }
        Some(EventRow { text, ..self.event(n)? })
    }

    /// The user's request that started an operation.
    pub(crate) fn sent_by_user(&self, operation: &OperationView) -> Option<&Operation> {
        for done in self.interventions.iter().rev() {
            if let Action::Request { client, operation: request } = &done.action
                && *client == operation.client
                && done.at.at_us == operation.invoked_us
            {
                return Some(request);
            }
        }
        None
    }
}

/// The operation of the last request among the user's actions.
fn last_user_request(plan: &Plan) -> Option<&Operation> {
    for done in plan.interventions.iter().rev() {
        if let Action::Request { operation, .. } = &done.action {
            return Some(operation);
        }
    }
    None
}

/// The key of the sentence on why a server with this status will not respond to a client; `None` if nothing is in the way.
fn obstacle_key(client: NodeId, server: NodeId, status: NodeStatus, cut_links: &[Link]) -> Option<&'static str> {
    if matches!(status, NodeStatus::Crashed | NodeStatus::Halted) {
        Some("route.down")
    } else if cut_links.contains(&(client, server)) {
        Some("route.cut")
    } else if cut_links.contains(&(server, client)) {
        Some("route.response-cut")
    } else if status == NodeStatus::Paused {
        Some("route.paused")
    } else {
        None
    }
}

/// The actions that move a client to a server's side of a partition. They change only the client's own links.
fn move_to_side_of(client: NodeId, server: NodeId, sides: &[Vec<NodeId>]) -> Vec<Action> {
    let mut actions = Vec::new();
    let Some(old_side) = sides.iter().find(|side| side.contains(&client)) else { return actions };
    let Some(new_side) = sides.iter().find(|side| side.contains(&server)) else { return actions };
    if old_side == new_side {
        return actions;
    }
    let old_links = links_between(client, old_side);
    if !old_links.is_empty() {
        actions.push(Action::Cut(Cut::Links(old_links)));
    }
    actions.push(Action::Heal(links_between(client, new_side)));
    actions
}

/// The links in both directions between a client and the other nodes of a side.
fn links_between(client: NodeId, side: &[NodeId]) -> Vec<Link> {
    let mut links = Vec::new();
    for &node in side {
        if node != client {
            links.push((client, node));
            links.push((node, client));
        }
    }
    links
}
