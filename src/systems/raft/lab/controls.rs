//! The commands that the page offers: an operator's requests, each in the menu of the server that it is about.

use super::core::{Admin, Change, MAX_CHANGING_SERVERS, Objection, Server};
use super::{Raft, actions, members};
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::plan::{Action, Cluster, Plan};
use netsplit_sim::resize::{resized, with_idle_server};
use netsplit_toolkit::controls::{Command, CommandGroup};
use netsplit_toolkit::playground::{set_in, setting_value};
use netsplit_words::{self as words, Lang};

const SPARE_SERVERS: &str = "spare_servers";

pub(super) fn commands(run: &dyn Run, lang: Lang) -> Vec<CommandGroup> {
    let Some(world) = CheckedWorld::<Raft>::of(run).map(CheckedWorld::world) else { return Vec::new() };
    // In a larger cluster, a command for each server would slow down playback.
    let servers: Vec<&Server> = members::servers(world).take(MAX_CHANGING_SERVERS.into()).collect();
    let leader = members::leader(world);
    // Without a leader, the disabled commands go to a server that is up.
    let Some(asked) = leader.or(members::servers(world).max_by_key(|server| members::is_up(world, server))) else {
        return Vec::new();
    };
    let membership = leader.map(Server::membership).or(members::newest(world)).unwrap_or(asked.membership());
    let ids = |keep: &dyn Fn(NodeId) -> bool| Vec::from_iter(servers.iter().map(|server| server.id()).filter(|id| keep(*id)));
    let (voters, outside) = (ids(&|id| membership.is_voter(id)), ids(&|id| !membership.is_member(id)));
    // A run without a working spare offers a server that it does not have yet.
    let has_spare = servers.iter().any(|server| !membership.is_member(server.id()) && members::is_up(world, server));
    let new = NodeId(run.cluster().servers);
    let new = Vec::from_iter((!has_spare && new.0 < MAX_CHANGING_SERVERS).then_some(new));
    let (newcomers, outside) = ([ids(&|id| !membership.is_voter(id)), new.clone()].concat(), [outside, new].concat());

    let offer = Offer { run, asked, lang };
    let each = |verb, servers: &[NodeId]| servers.iter().map(|server| offer.request(verb, &[*server])).collect();
    let pairs = voters.iter().flat_map(|old| newcomers.iter().map(|new| offer.request("replace-server", &[*old, *new])));
    let group = |id, commands| {
        let title = words::format(lang, &format!("raft.commands.{id}"), &[]);
        CommandGroup { id, title, featured: false, sample_event: None, commands }
    };
    let successors = ids(&|id| membership.voters().contains(id) && leader.is_none_or(|leader| leader.id() != id));
    vec![
        group("add-server", each("add-server", &newcomers)),
        group("add-learner", each("add-learner", &outside)),
        group("remove-server", each("remove-server", &ids(&|id| membership.is_member(id)))),
        group("replace-server", pairs.collect()),
        group("transfer-leadership", each("transfer-leadership", &successors)),
        group(
            "take-snapshot",
            servers.iter().map(|server| Offer { asked: server, ..offer }.request("take-snapshot", &[])).collect(),
        ),
    ]
}

/// The plan with one more spare, if the action names the server after the last one.
pub(super) fn plan_for_command(plan: &Plan, action: &Action) -> Option<Plan> {
    if !names_server(action, plan.cluster.servers + 1) {
        return None;
    }
    let mut grown = with_idle_server(plan);
    set_in(&mut grown.settings, SPARE_SERVERS, setting_value(plan, SPARE_SERVERS) + 1);
    Some(grown)
}

/// Removes the last server for as long as it is a spare that one of the actions names.
pub(super) fn remove_added_servers(plan: &mut Plan, actions: &[&Action]) {
    // No command changes the plan of a pair.
    if plan.second.is_some() {
        return;
    }
    let mut spares = setting_value(plan, SPARE_SERVERS);
    while spares > 0 && actions.iter().any(|action| names_server(action, plan.cluster.servers)) {
        spares -= 1;
        *plan = resized(plan, Cluster { servers: plan.cluster.servers - 1, ..plan.cluster });
        set_in(&mut plan.settings, SPARE_SERVERS, spares);
    }
}

/// Whether an operator's request is about the server with this number, from 1.
fn names_server(action: &Action, number: u16) -> bool {
    matches!(action, Action::System { args, .. } if args.contains(&number.into()))
}

/// Makes the commands that go to one server.
#[derive(Clone, Copy)]
struct Offer<'a> {
    run: &'a dyn Run,
    asked: &'a Server,
    lang: Lang,
}

impl Offer<'_> {
    /// The command for a verb and the servers that it names. The menu of the first one offers it.
    fn request(&self, verb: &str, servers: &[NodeId]) -> Command {
        let (asked, exists) = (self.asked.id(), |server: &NodeId| !self.run.cluster().is_client(*server));
        let name = |place: usize| words::node_name(self.lang, *servers.get(place).unwrap_or(&asked), self.run.naming());
        let is_new = !servers.iter().all(exists);
        let key = format!("raft.command.{verb}{}", if is_new { ".new" } else { "" });
        let label = words::format(self.lang, &key, &[("server", &name(0)), ("other", &name(1))]);
        let args: Vec<u64> = servers.iter().map(|server| u64::from(server.0) + 1).collect();
        let objection = if is_new { self.objection_to_any_change() } else { self.objection(verb, &args) };
        let note = match objection {
            Some(Objection::NotLeader) => "raft.command.no-leader".to_owned(),
            Some(objection) => format!("error.nothing-to-do.{}", objection.note().key),
            None => String::from(if is_new { "raft.command.replays" } else { "" }),
        };
        Command {
            label,
            note: words::word(self.lang, &note).to_owned(),
            enabled: objection.is_none(),
            node: servers.first().copied().filter(exists).unwrap_or(asked),
            action: Action::System { verb: verb.into(), node: asked, args, text: String::new() },
        }
    }

    fn objection(&self, verb: &str, args: &[u64]) -> Option<Objection> {
        match actions::parse(self.run.cluster(), verb, self.asked.id(), args) {
            Ok(request) => self.asked.objection(request),
            Err(_) => Some(Objection::TooManyServers),
        }
    }

    /// The reason why the server would refuse even a sensible change, found by asking for one that changes nothing.
    fn objection_to_any_change(&self) -> Option<Objection> {
        let same = Admin::Change(Change::SetVoters(self.asked.voters().first_word()));
        self.asked.objection(same).filter(|objection| *objection != Objection::NoChange)
    }
}
