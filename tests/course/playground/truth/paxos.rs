//! The conditions of Paxos's texts.

use super::observer::Observer;
use super::template::Arguments;

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    if key.starts_with("raft.") {
        return super::raft::condition(key, run, said);
    }
    let me = run.node(said, "me");
    Some(match key.strip_prefix("paxos.")? {
        "service.no-leader" => run.leader().is_none(),
        "service.election" => run.count_members(|node| run.runs(node) && run.role(node) == "leader") == 0,
        "service.slow" => run.timely_voters(run.node(said, "client"), said.duration_us("time")) < run.needed(),
        "meaning.leader" => run.role(me) == "leader",
        "meaning.timeout" => run.have_all_noted(said, "paxos.campaigns"),
        "meaning.outbid" => run.role(me) != "leader" && run.has_just_noted(me, "paxos.steps-down"),
        "meaning.adopts" => run.has_just_noted(me, "paxos.adopts"),
        _ => return None,
    })
}
