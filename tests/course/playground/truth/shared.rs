//! The conditions of the texts that several systems use. A system's own wording of one has the same condition.

use super::headline::Headline;
use super::observer::Observer;
use super::template::Arguments;
use super::{bus, byzantine, commit, region, rpc};
use netsplit_base::NodeId;
use netsplit_contract::inspect::FieldValue;

/// No answer is overdue sooner.
const PATIENCE_US: u64 = 250_000;

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let client = run.node(said, "client");
    let clients = run.running_clients();
    let nodes = run.list(said, "nodes");
    let running = run.count_members(|node| run.runs(node));
    let states_quorum = said.number("all") == run.members().len() && said.number("needed") == run.needed();
    let is_too_few = states_quorum && said.number("n") < run.needed();
    let loss_ppm = run.run.links().first().map_or(0, |link| link.loss_ppm[0]) as usize;
    Some(match key.split_once("service.")?.1 {
        "up" => clients.iter().all(|each| has_route(run, *each)) && clients.iter().any(|each| is_answered(run, *each)),
        "down" => clients.iter().all(|each| is_unserved(run, *each)),
        "one" => is_unserved(run, client),
        "one-of-two" if said.text("other").is_empty() => is_unserved(run, client),
        "one-of-two" => has_route(run, run.node(said, "other")) && clients.iter().any(|each| is_unserved(run, *each)),
        "partial" => clients.iter().filter(|each| is_unserved(run, **each)).count() >= said.number("n"),
        "intermittent" => loss_ppm >= 100_000,
        "idle" => clients.iter().all(|each| run.open_request(*each).is_none()),
        "no-client" => clients.is_empty(),
        "waiting" => clients.iter().any(|each| run.open_request(*each).is_some()),
        "waits" => said.duration_us("time").abs_diff(run.waited_us(client)) <= run.waited_us(client) / 10,
        "failed" => run.last_outcome(client) == "fail" && run.is_result_current(client),
        "unanswered" => run.last_outcome(client) == "unknown" && run.is_result_current(client),
        "gave-up" => has_failed(run, client),
        "slow-votes" => {
            let may_win = |node: NodeId| run.runs(node) && run.timely_voters(node, said.duration_us("time")) >= run.majority();
            run.leader().is_none() && run.count_members(may_win) == 0
        }
        "none-running" => running == 0,
        "few-running" => is_too_few && said.number("n") == running,
        "few-voting" => is_too_few && said.number("n") == run.count_members(|node| run.runs(node) && run.role(node) != "away"),
        "few-reached" => is_too_few && said.number("n") == run.count_members(|node| can_ask(run, client, node)),
        "few-connected" => {
            is_too_few && run.members().iter().all(|node| !run.reaches(client, *node) || !has_majority(run, *node))
        }
        "unreachable" => !run.reaches(run.node(said, "from"), run.node(said, "to")),
        "crashed" => !nodes.is_empty() && nodes.iter().all(|node| run.is_down(*node)),
        "paused" => !nodes.is_empty() && nodes.iter().all(|node| run.is_paused(*node)),
        "stopped" => !nodes.is_empty() && nodes.iter().all(|node| !run.runs(*node)),
        "many-stopped" => run.nodes.iter().filter(|node| !run.runs(node.id)).count() >= said.number("count"),
        "cut" => run.has_cuts() && run.nodes.iter().all(|node| run.runs(node.id)),
        "all-running" => run.nodes.iter().all(|node| run.runs(node.id)),
        "loss" => said.number("rate") == loss_ppm / 10_000,
        "disrupts" | "needs-pre-vote" => nodes.iter().all(|node| stands_with_fast_clock(run, *node)),
        _ => return None,
    })
}

/// What a client gets. One of the clients' latest requests must have that outcome.
fn answer(run: &Observer<'_>, text: &str) -> Option<bool> {
    let (result, write) = text.split_once(": ").unwrap_or((text, ""));
    let outcomes: &[&str] = match result {
        "Done" => &["ok"],
        "Waiting" => &["pending"],
        "No answer" => &["pending", "unknown"],
        "Outcome unknown" => &["unknown"],
        _ => return None,
    };
    let request = write.replace(" = ", " ");
    let mut latest = run.nodes.iter().filter(|node| node.client).flat_map(|node| run.run.latest_operations(node.id));
    Some(latest.any(|operation| outcomes.contains(&operation.outcome) && operation.request.ends_with(&request)))
}

/// A client's answer, or the number in a corner of the cluster view.
pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    let Ok(number) = headline.text.parse::<usize>() else { return answer(run, &headline.text) };
    match headline.sequel.split(' ').next()? {
        "request" | "requests" => {
            Some(number == run.run.operations(usize::MAX).iter().filter(|it| it.outcome == "unknown").count())
        }
        "leader" | "leaders" => {
            let newest = run.nodes.iter().map(|node| node.epoch).max()?;
            let leads = |node: NodeId| !run.is_down(node) && run.role(node) == "leader" && run.view(node).epoch == newest;
            Some(number == run.count_members(leads))
        }
        _ => None,
    }
}

fn has_majority(run: &Observer<'_>, node: NodeId) -> bool {
    run.reached_by(node) >= run.needed()
}

/// Whether a voter gets the client's request.
pub(super) fn can_ask(run: &Observer<'_>, client: NodeId, voter: NodeId) -> bool {
    let is_relayed = run.relays() && run.count_members(|node| run.reaches(client, node) && run.reaches(node, voter)) > 0;
    run.role(voter) != "away" && (run.reaches(client, voter) || is_relayed)
}

fn has_route(run: &Observer<'_>, client: NodeId) -> bool {
    match &*run.plan.system {
        "raft" | "lock" | "paxos" if run.relays() => run.leader().is_some_and(|leader| run.reaches(client, leader)),
        "commit" => commit::has_route(run, client),
        "region" => region::has_route(run, client),
        "rpc" => run.reaches(client, rpc::SERVER),
        "bus" => run.reaches(client, bus::ORDERS),
        _ => run.count_members(|node| can_ask(run, client, node)) >= run.needed(),
    }
}

/// An abort is an answer of two-phase commit too.
fn is_answered(run: &Observer<'_>, client: NodeId) -> bool {
    run.last_outcome(client) == "ok" || (run.plan.system == "commit" && run.last_outcome(client) == "fail")
}

/// Whether a client's last request has failed, and no repair has come since it began.
fn has_failed(run: &Observer<'_>, client: NodeId) -> bool {
    run.last_outcome(client) != "ok" && run.is_result_current(client)
}

/// Whether anything shows that a client gets no service: its own requests, or an obstacle to the next one.
pub(super) fn is_unserved(run: &Observer<'_>, client: NodeId) -> bool {
    let asks_in_vain = ["leader-guess", "asked", "silent"]
        .into_iter()
        .any(|name| matches!(run.field(client, name), Some(FieldValue::Node(Some(server))) if !run.reaches(client, *server)));
    let is_blocked = match &*run.plan.system {
        "lock" => super::lock::is_blocked(run, client),
        "pbft" | "hotstuff" => byzantine::lacks_leader(run),
        _ => false,
    };
    !has_route(run, client) || asks_in_vain || has_failed(run, client) || is_blocked || run.waited_us(client) >= PATIENCE_US
}

/// Whether a node has started an election since its clock became fast.
fn stands_with_fast_clock(run: &Observer<'_>, node: NodeId) -> bool {
    let mut rows =
        (0..run.lab.cursor().event).rev().filter_map(|n| run.lab.run().event_log().row(n)).filter(|row| row.node == Some(node));
    let latest = rows.find(|row| row.key.starts_with("world.clock") || row.notes.iter().any(|note| is_election(note.key)));
    run.view(node).rate_ppm > 0 && latest.is_some_and(|row| !row.key.starts_with("world.clock"))
}

fn is_election(key: &str) -> bool {
    key.starts_with("raft.times-out") || key.starts_with("raft.asks-again") || key == "paxos.campaigns"
}
