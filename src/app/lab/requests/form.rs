//! The form in which the user composes a request, and the route to the chosen server.

use crate::board::controls::SystemControls;
use crate::run::OpenRun;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::keys;
use netsplit_drawing::sides::sides_of;
use netsplit_shared_views::rows::{AskRow, NumberRow, RowContext};
use netsplit_shared_views::sentences;
use netsplit_sim::links::Link;
use netsplit_sim::plan::{Action, Cut, Operation, Plan};
use netsplit_toolkit::controls::Prefill;
use netsplit_toolkit::no_effect::NoEffect;
use netsplit_toolkit::{Number, entry, mode_of, no_effect};
use netsplit_words as words;
use serde::Serialize;

/// The most numeric arguments of a request.
const NUMBERS_MAX: usize = 3;

/// Tells the request form which requests the clients accept, what to fill in, and whether a server can be reached.
#[derive(Clone, Copy)]
pub struct RequestForms<'a> {
    run: &'a OpenRun,
}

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

impl<'a> RequestForms<'a> {
    pub fn of(run: &'a OpenRun) -> RequestForms<'a> {
        RequestForms { run }
    }

    /// The requests that this run's clients accept, in the system's order. Found by offering the system every form of operation.
    pub fn asks(&self) -> Vec<AskRow> {
        let info = self.run.session().run().info();
        let Some(system) = entry(info.id) else { return Vec::new() };
        let mut asks = Vec::new();
        for &verb in info.verbs {
            let Some(mut ask) = self.probe_verb(verb) else { continue };
            ask.usual = verb == system.usual_verb;
            if let Some((_, numbers)) = system.numbers.iter().find(|(known, _)| *known == verb) {
                ask.numbers = numbers.iter().map(|number| self.number_row(number)).collect();
            }
            asks.push(ask);
        }
        asks
    }

    /// The form of request that the system accepts for a verb: with an ordinary key, or else with a server's name as its key.
    /// `None` if it accepts neither. `x` and `S2` are only samples of the two kinds of key.
    fn probe_verb(&self, verb: &'static str) -> Option<AskRow> {
        if let Some(ask) = self.probe_numbers(verb, "x") {
            return Some(ask);
        }
        let run = self.run.session().run();
        let names = run.naming();
        let given_names = (0..run.cluster().servers).filter_map(|node| names.given(NodeId(node)));
        let ask = ["S2"].into_iter().chain(given_names).find_map(|server| self.probe_numbers(verb, server))?;
        Some(AskRow { names_server: true, ..ask })
    }

    /// Tries out how many numbers the system accepts after a verb and a key, and whether such a request may name its target.
    /// `None` if it accepts no such request.
    fn probe_numbers(&self, verb: &'static str, key: &str) -> Option<AskRow> {
        let mut operation = Operation { verb: verb.into(), key: key.into(), args: Vec::new(), target: None };
        let mut accepted = Vec::new();
        for count in 0..=NUMBERS_MAX {
            if self.run.session().run().understands(&operation) {
                accepted.push(count);
            }
            operation.args.push(1);
        }
        let least = *accepted.first()?;
        let most = *accepted.last()?;
        operation.args.truncate(least);
        let target = self.targets(&operation).next().is_some();
        Some(AskRow { verb, least, most, target, names_server: false, usual: false, numbers: Vec::new() })
    }

    /// The label and the initial value of a request's numeric argument.
    fn number_row(&self, number: &Number) -> NumberRow {
        NumberRow { name: words::word(self.run.lang(), number.key).to_owned(), usual: number.usual }
    }

    /// The untranslated names of the servers that a verb accepts as its key.
    pub fn servers_for(&self, verb: &str) -> Vec<String> {
        let Some(ask) = self.asks().into_iter().find(|ask| ask.verb == verb && ask.names_server) else { return Vec::new() };
        let run = self.run.session().run();
        let operation = |key: &str| Operation { verb: verb.into(), key: key.into(), args: vec![5; ask.least], target: None };
        let names = (0..run.cluster().servers).map(|node| self.run.row_context().names.nodes.name(NodeId(node)));
        names.filter(|name| run.understands(&operation(name))).collect()
    }

    /// The initial values and possible target servers of the form in which the user composes a request with this verb; `None`
    /// if the clients do not accept the verb.
    pub fn form_for(&self, verb: &str) -> Option<RequestForm> {
        let run = self.run.session().run();
        let ask = self.asks().into_iter().find(|ask| ask.verb == verb)?;
        let Prefill { fixed_key, numbers } = (SystemControls::of(self.run).declared().prefill)(run, verb);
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
        let run = self.run.session().run();
        let part = *no_effect::request_parts(operation, run).first()?;
        let plan = self.run.session().plan();
        let mut needs: &[_] = &[];
        for &which in plan.runs() {
            let alone = self.run.session().systems().plan_alone(&plan, which);
            needs = no_effect::missing_for(part, &alone, self.run.session().part(which))?;
        }
        Some(self.run.row_context().notice(&NoEffect { part, path: String::new(), needs }, run.info()).text)
    }

    /// One of the system's texts for the request form of a verb.
    fn form_text(&self, verb: &str, suffix: &str) -> Option<&'static str> {
        let RowContext { lang, names } = self.run.row_context();
        words::text(*lang, &words::own_key(names.system, &format!("form.{verb}{suffix}")))
    }

    /// The key that a request form suggests, in order of preference: that of the user's last request if it is a seat such as
    /// `14C`, the verb's usual key, a named key of the run, or `x`.
    fn initial_key(&self, verb: &str) -> String {
        let plan = self.run.session().plan();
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
    fn named_key<'b>(&self, plan: &'b Plan) -> Option<&'b str> {
        let operation = match last_user_request(plan) {
            Some(request) => request,
            None => &plan.workload.operations.first()?.operation,
        };
        let has_name = keys::named(&operation.key).is_some();
        // A verb that takes a server or a word in place of a key refuses this one.
        let probe = Operation { key: "any:key".to_owned(), ..operation.clone() };
        if has_name && self.run.session().run().understands(&probe) { Some(&operation.key) } else { None }
    }

    /// The servers that an operation may name as its target.
    pub(crate) fn targets<'b>(&'b self, operation: &'b Operation) -> impl Iterator<Item = NodeId> + 'b {
        let run = self.run.session().run();
        let accepts = move |node: &NodeId| run.understands(&Operation { target: Some(*node), ..operation.clone() });
        (0..run.cluster().servers).map(NodeId).filter(accepts)
    }

    /// The route from a client to a server at the cursor; `None` if they are not a client and a server.
    pub fn route(&self, client: NodeId, server: NodeId) -> Option<RouteRow> {
        let run = self.run.session().run();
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
        let RowContext { lang, names } = *self.run.row_context();
        let client = self.run.labels().node_name(client);
        let server = self.run.labels().node_name(server);
        let why = words::format_sentence(lang, obstacle_key, &[("client", &client), ("server", &server)]);
        format!("{why} {}", sentences::system_text(lang, names.system, "unanswered"))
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
