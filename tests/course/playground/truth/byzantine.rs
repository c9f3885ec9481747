//! The conditions of the texts of PBFT and HotStuff.

use super::headline::Headline;
use super::observer::Observer;
use super::template::{Arguments, parse};
use netsplit_base::NodeId;
use netsplit_contract::inspect::FieldValue;

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let [me, leader] = ["me", "leader"].map(|name| run.node(said, name));
    let is_in_charge = leader_at_work(run).is_none_or(|current| current == leader);
    if let Some((_, state)) = key.split_once("service.view.") {
        return Some(match state {
            "leader-down" => is_in_charge && run.is_down(leader),
            "leader-paused" => is_in_charge && run.is_paused(leader),
            "leader-cut-off" => is_in_charge && run.runs(leader) && run.reached_by(leader) < run.needed(),
            "changing" => at_work(run).len() < run.needed(),
            _ => return None,
        });
    }
    Some(match key {
        "pbft.meaning.new-view" => run.role(me) == "primary",
        "pbft.meaning.timeout" => run.have_all_noted(said, "pbft.times-out"),
        "pbft.meaning.retry" => run.open_request(me).is_some() && run.has_just_noted(me, "pbft.client-retries"),
        "pbft.meaning.catches-up" => run.has_just_noted(me, "pbft.installs-state") && run.number(me, "executed") > 0,
        "hotstuff.meaning.timeout" => run.have_all_noted(said, "hotstuff.times-out"),
        "hotstuff.meaning.resumes" => {
            let has_proposed = run.has_just_noted(me, "hotstuff.proposes") || run.has_just_noted(me, "hotstuff.proposes-empty");
            has_proposed && run.notes("hotstuff.times-out").next().is_some()
        }
        "hotstuff.meaning.catches-up" => run.has_just_noted(me, "hotstuff.fetches"),
        _ => return None,
    })
}

/// PBFT's count of the reports for a new view.
pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    let said = parse("{node} needs {all} reports to take over and has {n}", &headline.text)?;
    let next = run.node(&said, "node");
    let is_next_primary = |view: u64| view % run.members().len() as u64 == u64::from(next.0);
    let is_asked_for =
        run.count_members(|node| run.role(node) == "changing" && run.view(node).epoch.is_some_and(is_next_primary));
    let mut reporters = Vec::new();
    for note in run.notes("pbft.times-out").chain(run.notes("pbft.joins")) {
        if is_next_primary(note.number("view")) && !reporters.contains(&note.node) {
            reporters.push(note.node);
        }
    }
    Some(is_asked_for > 0 && said.number("all") == run.needed() && said.number("n") <= reporters.len())
}

/// Whether requests must wait for another leader.
pub(super) fn lacks_leader(run: &Observer<'_>) -> bool {
    let is_able = |leader: NodeId| run.runs(leader) && run.reached_by(leader) >= run.needed();
    at_work(run).len() < run.needed() || !leader_at_work(run).is_some_and(is_able)
}

/// The running replicas that have not given up on their leader.
fn at_work(run: &Observer<'_>) -> Vec<NodeId> {
    let mut replicas = run.members();
    replicas
        .retain(|node| run.runs(*node) && !["changing", "timed-out"].contains(&run.role(*node)) && !awaits_commit(run, *node));
    replicas
}

/// In HotStuff, a new leader has taken over only once it has committed a block.
fn awaits_commit(run: &Observer<'_>, node: NodeId) -> bool {
    let latest = |keys: &[&str]| keys.iter().filter_map(|key| Some(run.notes(key).find(|note| note.node == node)?.event)).max();
    let changed = latest(&["hotstuff.times-out", "hotstuff.joins", "hotstuff.follows", "hotstuff.leads"]);
    run.notes("hotstuff.times-out").next().is_some() && changed > latest(&["hotstuff.executes", "hotstuff.commits-empty"])
}

/// The leader of the latest view that a replica has entered.
fn leader_at_work(run: &Observer<'_>) -> Option<NodeId> {
    let entered = run.members().into_iter().filter(|node| run.role(*node) != "changing");
    let latest = entered.max_by_key(|node| run.view(*node).epoch)?;
    match run.field(latest, "primary").or(run.field(latest, "leader"))? {
        FieldValue::Node(leader) => *leader,
        _ => None,
    }
}
