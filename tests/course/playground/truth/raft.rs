//! The conditions of Raft's texts.

use super::observer::{Observer, RECENT};
use super::template::Arguments;
use netsplit_base::NodeId;
use netsplit_contract::inspect::FieldValue;

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let [me, leader, client, candidate] = ["me", "leader", "client", "candidate"].map(|name| run.node(said, name));
    let who = run.list(said, "who");
    let all_noted = |key: &str| !who.is_empty() && who.iter().all(|node| run.has_noted(*node, key, RECENT));
    let retries = run.number(client, "retries");
    let is_resent = retries > 0 && run.open_request(client).is_some_and(|open| open.request == as_request(said.text("write")));
    let has_former_leader = run.leader().is_none() && run.role(leader) == "leader";
    Some(match key.strip_prefix("raft.")? {
        "service.leads" => run.leader() == Some(leader) && said.number("n") == run.reached_by(leader),
        "service.leader-down" => run.leader().is_none() && run.is_down(leader),
        "service.leader-paused" => has_former_leader && run.is_paused(leader),
        "service.leader-cut-off" => has_former_leader && run.reached_by(leader) < run.majority(),
        "service.leader-unreachable" => run.leader() == Some(leader) && !run.reaches(client, leader),
        "service.election" => run.leader().is_none() && said.number("n") == run.majority(),
        "service.searches" => run.leader() == Some(leader) && super::shared::is_unserved(run, client),
        "service.will-resend" => is_resent,
        "service.still-waits" => super::shared::is_unserved(run, run.node(said, "client")),
        "service.has-resent" => is_resent && run.field(client, "asked") == Some(&FieldValue::Node(Some(leader))),
        "meaning.deleted" => all_noted("raft.truncates") && run.run.violation_count() == 0,
        "meaning.leader" => run.role(me) == "leader" && run.count_members(|node| leads_same_term(run, node, me)) == 1,
        "meaning.two-leaders" => run.role(me) == "leader" && run.count_members(|node| leads_older_term(run, node, me)) > 0,
        "meaning.two-leaders.title" => run.count_members(|node| run.role(node) == "leader") > 1,
        "meaning.deleted.title" => all_noted("raft.truncates"),
        "meaning.leader.title" => run.role(me) == "leader",
        "meaning.stale.title" => is_candidate(run, candidate) && log_end(run, candidate) < log_end(run, run.latest_node()),
        "meaning.loyal.title" => run.has_noted(run.latest_node(), "raft.pre-vote-refused-leader", 1),
        "meaning.overtaken.title" => run.running_clients().iter().any(|each| run.number(*each, "retries") > 0),
        "meaning.timeout" => all_noted("raft.times-out"),
        "meaning.pre-vote" => all_noted("raft.times-out-pre") && run.setting("pre_vote") == 1,
        "meaning.rising-term" => {
            let is_cut_off = run.count_members(|node| run.role(node) == "leader" && !run.reaches(node, me)) > 0;
            is_cut_off && run.has_just_noted(me, "raft.asks-again")
        }
        "meaning.no-majority" => all_noted("raft.asks-again") && who.iter().all(|node| run.role(*node) != "leader"),
        "meaning.stale" => is_candidate(run, candidate) && who.iter().all(|voter| log_end(run, candidate) < log_end(run, *voter)),
        "meaning.loyal" => is_candidate(run, candidate) && all_noted("raft.pre-vote-refused-leader"),
        "meaning.deposed" => has_just_led(run, me) && run.has_noted(me, "raft.steps-down-term", 1),
        "meaning.no-quorum" => has_just_led(run, me) && run.setting("check_quorum") == 1,
        "meaning.overtaken" => retries > 0 && run.role(run.latest_node()) == "leader",
        "meaning.snapshot" => {
            let follower = run.node(said, "follower");
            run.reaches(run.latest_node(), follower) && log_end(run, follower).1 < log_end(run, run.latest_node()).1
        }
        _ => return None,
    })
}

fn as_request(write: &str) -> String {
    format!("put {}", write.replace(" = ", " "))
}

/// Whether a server has left its role with the latest event, and its previous change of role made it leader.
fn has_just_led(run: &Observer<'_>, node: NodeId) -> bool {
    let changes = &["raft.becomes-leader", "raft.steps-down-term", "raft.steps-down-quorum", "raft.times-out", "raft.asks-again"];
    let previous = run.noted(changes).filter(|row| row.node == Some(node)).nth(1);
    run.role(node) != "leader" && previous.is_some_and(|row| row.notes.iter().any(|note| note.key == "raft.becomes-leader"))
}

fn leads_same_term(run: &Observer<'_>, node: NodeId, other: NodeId) -> bool {
    run.role(node) == "leader" && run.view(node).epoch == run.view(other).epoch
}

fn leads_older_term(run: &Observer<'_>, node: NodeId, other: NodeId) -> bool {
    run.role(node) == "leader" && run.view(node).epoch < run.view(other).epoch
}

fn is_candidate(run: &Observer<'_>, node: NodeId) -> bool {
    run.role(node).contains("candidate")
}

fn log_end(run: &Observer<'_>, node: NodeId) -> (i64, i64) {
    (run.number(node, "last-term"), run.number(node, "last-index"))
}
