//! The conditions of the clocks' texts. What a process knows is worked out from the trace.

use super::observer::Observer;
use super::template::Arguments;
use netsplit_base::NodeId;
use std::collections::BTreeMap;

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let known = run.knowledge.get_or_init(|| knowledge(run));
    let all = run.members();
    let running = Vec::from_iter(all.iter().copied().filter(|node| run.runs(*node)));
    let [me, node, from, sender] = ["me", "node", "from", "sender"].map(|name| run.node(said, name));
    let [nodes, others] = ["nodes", "others"].map(|name| run.list(said, name));
    let missed = |group: &[NodeId], sources: &[NodeId]| {
        let best = |source: &NodeId| group.iter().map(|one| known[one.index()][source.index()]).max().unwrap_or(0);
        sources.iter().map(|source| known[source.index()][source.index()] - best(source)).sum::<usize>()
    };
    let is_concurrent = |other: &NodeId| missed(&[node], &[*other]) > 0 && missed(&[*other], &[node]) > 0;
    let is_split = running.iter().any(|one| running.iter().any(|other| !run.reaches(*one, *other)));
    let stopped = Vec::from_iter(all.iter().copied().filter(|node| !run.runs(*node)));
    let has_received = |node: NodeId| run.has_noted(node, "clock.receives", 1);
    let is_on = |setting: &str| run.setting(setting) == 1;
    let has_skew = run.has_skew();
    Some(match key.strip_prefix("clock.")? {
        "service.none" | "service.no-events" => running.is_empty(),
        "service.in-touch" => stopped.is_empty() && running.iter().all(|one| running.len() == 1 || run.reached_by(*one) > 1),
        "service.two-sides" | "service.sides" => is_split,
        "service.behind" => nodes.iter().all(|one| !run.runs(*one) || missed(&[*one], &all) > 0),
        "service.many-behind" => {
            all.iter().filter(|one| !run.runs(**one) || missed(&[**one], &all) > 0).count() >= said.number("count")
        }
        "service.all-known" => all.iter().all(|one| missed(&[*one], &all) == 0),
        "service.most-missed" => all.iter().map(|one| missed(&[*one], &all)).max() == Some(said.number("n")),
        "service.missed" | "service.missed-too" => missed(&nodes, &others) == said.number("n"),
        "service.missed-meanwhile" => missed(&stopped, &running) == said.number("n"),
        "service.rejected" | "meaning.refused" => is_on("hybrid") && has_skew,
        // The playground has no time server.
        "service.in-sync" | "service.time-server" | "service.adrift" => false,
        "meaning.pulled" => is_on("hybrid") && has_skew && run.has_noted(me, "clock.pulled-ahead", 1),
        "meaning.reversed" => is_on("wall") && has_skew && run.number(run.latest_node(), "reversed") > 0,
        "meaning.wall" => is_on("wall") && has_received(me),
        "meaning.vector" => is_on("vector") && has_received(me) && known[me.index()][from.index()] > 0,
        "meaning.vector.title" => is_on("vector") && has_received(me),
        "meaning.receipt" => !is_on("wall") && has_received(me),
        "cluster.concurrent" => others.iter().all(is_concurrent),
        "cluster.concurrent.vector" | "cluster.merged.vector" => is_on("vector") || is_on("itc"),
        "cluster.concurrent.unseen" => is_on("itc") || !run.plan.mutants.is_empty(),
        "cluster.concurrent.counter" => !is_on("vector") && !is_on("itc"),
        "cluster.merged" => known[node.index()][sender.index()] > 0,
        "cluster.merged.hybrid" => is_on("hybrid"),
        "cluster.merged.lamport" => is_on("lamport"),
        "cluster.reversed" => all.iter().any(|one| run.number(*one, "reversed") > 0),
        "cluster.reversed.why" => said.duration_us("received") <= said.duration_us("sent"),
        _ => return None,
    })
}

/// For each process, the number of each process's events that have happened before its latest one.
fn knowledge(run: &Observer<'_>) -> Vec<Vec<usize>> {
    let count = run.members().len();
    let mut known = vec![vec![0; count]; count];
    let mut sent = BTreeMap::new();
    let session = run.lab.run().session();
    for n in 0..run.lab.cursor().event {
        let (Some(event), Some(row)) = (session.log().event(n), run.lab.run().event_log().row(n)) else { continue };
        let Some(node) = event.node().map(NodeId::index) else { continue };
        let has = |key: &str| row.key == key || row.notes.iter().any(|note| note.key == key);
        if event.is_restart() {
            // A process forgets what it has heard of the others.
            let own = known[node][node];
            known[node] = vec![0; count];
            known[node][node] = own;
        }
        if has("clock.receives") {
            let theirs: &Vec<usize> = &sent[&event.cause];
            known[node] = known[node].iter().zip(theirs).map(|(own, other)| *own.max(other)).collect();
        }
        if has("clock.receives") || has("clock.sends") || has("clock.acts") {
            known[node][node] += 1;
            sent.insert(event.id, known[node].clone());
        }
    }
    known
}
