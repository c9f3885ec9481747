//! The conditions of the retries' texts.

use super::headline::Headline;
use super::observer::Observer;
use super::template::{Arguments, parse};
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_sim::trace::EventKind;

pub(super) const SERVER: NodeId = NodeId(0);

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    Some(match key.strip_prefix("rpc.").unwrap_or(key) {
        "service.sample" => {
            let outcomes = latest_outcomes(run, said.number("all"));
            let is_current = outcomes.len() == said.number("all");
            is_current && outcomes.iter().filter(|outcome| **outcome == "ok").count() == said.number("n")
        }
        "service.rate.up" => latest_outcomes(run, 1) == ["ok"],
        "service.rate.down" => latest_outcomes(run, 1).iter().any(|outcome| *outcome != "ok"),
        "service.rate.partial" => latest_outcomes(run, 40).iter().any(|outcome| *outcome != "ok"),
        "meaning.gives-up" => run.recent("rpc.gives-up").is_some_and(|note| run.last_outcome(note.node) == "unknown"),
        "meaning.timeout" => run.has_just_noted(run.node(said, "me"), "rpc.times-out"),
        "meaning.full" => run.has_just_noted(run.node(said, "me"), "rpc.turns-away"),
        "meaning.duplicate" => run.recent("rpc.replays").or_else(|| run.recent("rpc.joins")).is_some(),
        _ => return None,
    })
}

/// The outcomes of the latest calls, up to this many, that began after the last repair.
fn latest_outcomes(run: &Observer<'_>, most: usize) -> Vec<&'static str> {
    let returned = Vec::from_iter((0..).map_while(|n| run.run.returned(n)));
    let current = returned.into_iter().rev().take_while(|call| call.invoked_us >= run.repaired_us());
    current.take(most).map(|call| call.outcome).collect()
}

pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    if headline.kind() == "figure" {
        let mut is_true = headline.is_in_label();
        for sentence in headline.sentences() {
            is_true &= figure(run, sentence, &headline.label)?;
        }
        return Some(is_true);
    }
    if let Some(said) = parse("{n} at once", &headline.text) {
        return Some(have_arrived_within(run, said.number("n"), 20 * MS));
    }
    if let Ok(count) = headline.text.parse() {
        if !["call", "attempt", "charge"].iter().any(|noun| headline.sequel.starts_with(noun)) {
            if is_crowd(run) {
                return Some(have_arrived_within(run, count, 100 * MS));
            }
            // The account's lane shows each balance that it has had.
            return Some(count == 0 || run.notes("rpc.charges").any(|charge| charge.number("value") == count as u64));
        }
        return is_count_true(run, count, &headline.sequel);
    }
    let is_lost = |to_server: bool| {
        let events = run.lab.run().session().log().events(0..run.lab.cursor().event);
        let has_arrived = events.iter().any(|(_, event)| event.kind == EventKind::Lost && (event.peer == SERVER) == to_server);
        has_arrived || run.run.messages().iter().any(|message| message.lost && (message.to == SERVER) == to_server)
    };
    match &*headline.text {
        "Request lost" | "Cancellation lost" => Some(is_lost(true)),
        "Reply lost" => Some(is_lost(false)),
        _ => None,
    }
}

/// Whether the calls are folded into bars.
fn is_crowd(run: &Observer<'_>) -> bool {
    run.run.cluster().clients > 4
}

/// Whether this many messages have reached the server within such a time.
fn have_arrived_within(run: &Observer<'_>, count: usize, span_us: u64) -> bool {
    let mut events = run.lab.run().session().log().events(0..run.lab.cursor().event);
    events.retain(|(_, event)| event.kind == EventKind::Delivered && event.node() == Some(SERVER));
    events.windows(count).any(|burst| burst[count - 1].1.at_us - burst[0].1.at_us <= span_us)
}

/// The attempts that were sent to a server of a chain: for all calls, and for the latest one. Earlier calls make one each.
fn attempts_in_chain(run: &Observer<'_>, server: NodeId) -> [usize; 2] {
    let is_caller = |node: NodeId| if server == SERVER { run.view(node).client } else { node.0 + 1 == server.0 };
    let all = run.notes("rpc.asks").filter(|note| is_caller(note.node)).count();
    [all, all.saturating_sub(run.run.operations(usize::MAX).len().saturating_sub(1))]
}

/// A count beside a lane. It is the total, unless it says since when it counts.
fn is_count_true(run: &Observer<'_>, count: usize, sequel: &str) -> Option<bool> {
    let (noun, remark) = sequel.split_once(' ').unwrap_or((sequel, ""));
    if noun.starts_with("attempt") && is_crowd(run) {
        return Some(count as i64 == run.number(SERVER, "arrived"));
    }
    if run.setting("tiers") > 1 {
        let Some(said) = parse("to {node}", remark) else {
            return Some(noun.starts_with("call") && [1, run.run.operations(usize::MAX).len()].contains(&count));
        };
        return Some(attempts_in_chain(run, run.node(&said, "node")).contains(&count));
    }
    let mut times_us = match noun.trim_end_matches('s') {
        "call" => Vec::from_iter(run.run.operations(usize::MAX).iter().map(|call| call.invoked_us)),
        "attempt" => Vec::from_iter(run.notes("rpc.asks").map(|note| note.at_us)),
        "charge" => Vec::from_iter(run.notes("rpc.charges").map(|note| note.at_us)),
        _ => return None,
    };
    let Some(window) = parse("from {time} onward", remark) else {
        // A crash loses the charges that are not on disk.
        let unsaved =
            if noun.starts_with("charge") { run.notes("rpc.charges").filter(|it| !run.is_saved(it)).count() } else { 0 };
        return Some((times_us.len() - unsaved..=times_us.len()).contains(&count));
    };
    times_us.retain(|at_us| *at_us >= window.duration_us("time"));
    Some(count <= times_us.len())
}

/// What the card says about a client's latest call.
fn is_result_true(run: &Observer<'_>, client: NodeId, result: &str) -> Option<bool> {
    let call = run.run.operations(usize::MAX).into_iter().filter(|call| call.client == client).max_by_key(|call| call.n)?;
    let has_timeout = run.notes("rpc.times-out").any(|note| note.node == client && note.at_us > call.invoked_us);
    Some(match result {
        "Done" => call.outcome == "ok",
        "Failed" => call.outcome == "fail",
        "Waiting" => call.outcome == "pending",
        "No answer" => call.outcome == "unknown" || (call.outcome == "pending" && has_timeout),
        _ => return None,
    })
}

/// One sentence of the card.
fn figure(run: &Observer<'_>, sentence: &str, card: &str) -> Option<bool> {
    let number = |pattern| parse(pattern, sentence).map(|said| said.number("n"));
    let calls = run.run.operations(usize::MAX);
    let attempts = run.notes("rpc.asks").count();
    let charges = Vec::from_iter(run.notes("rpc.charges"));
    let times_charged = |call: [u64; 2]| charges.iter().filter(|it| [it.number("client"), it.number("n")] == call).count();
    let most_charges = charges.iter().map(|it| times_charged([it.number("client"), it.number("n")])).max().unwrap_or(0);
    let balance = charges.first().map_or(0, |charge| charge.number("value") as usize);
    if let Some((client, result)) = sentence.strip_prefix("Client ").and_then(|rest| rest.split_once(": ")) {
        return is_result_true(run, run.run.cluster().client(client.parse::<u16>().ok()? - 1), result);
    }
    if let Some(said) = number("Balance of x: {n}") {
        let saved = charges.iter().find(|charge| run.is_saved(charge)).map_or(0, |charge| charge.number("value") as usize);
        return Some(said == balance || said == saved);
    }
    if let Some(said) = number("{n} {n|charge|charges} for one call") {
        return Some((1..=most_charges).contains(&said));
    }
    if let Some(said) = number("It should be {n}") {
        return Some(most_charges > 1 && said < balance);
    }
    if let Some(said) = number("Sent to S1 for {n} {n|call|calls}") {
        let sent = parse("Attempts: {n}", card.split('.').next()?)?.number("n");
        return Some(said <= calls.len() && sent <= said * run.setting("attempts") as usize);
    }
    if let Some(said) = number("Sent to S3 for {n} {n|call|calls}") {
        let sent = parse("Attempts: {n}", card.split('.').next()?)?.number("n");
        let [all, latest] = attempts_in_chain(run, NodeId(2));
        return Some([(calls.len(), all), (1, latest)].contains(&(said, sent)));
    }
    if let Some(said) = number("Succeeded in a row: {n}") {
        let failures = calls.iter().filter(|call| ["fail", "unknown"].contains(&call.outcome));
        let failed_us = failures.filter_map(|call| call.returned_us).max();
        return Some(said == calls.iter().filter(|call| call.outcome == "ok" && call.returned_us > failed_us).count());
    }
    if let Some(said) = number("Failed: {n}").or_else(|| number("After {n} failed {n|call|calls}")) {
        return Some(said == calls.iter().filter(|call| ["fail", "unknown"].contains(&call.outcome)).count());
    }
    if let Some(said) = number("Out of {n} {n|call|calls}") {
        return Some(said == calls.len());
    }
    if let Some(said) = number("Attempts: {n}").or_else(|| number("{n} {n|attempt|attempts} at S1")) {
        return Some(said <= attempts);
    }
    if let Some(said) = number("Late replies: {n}") {
        return Some(said <= run.notes("rpc.hears-too-late").count());
    }
    Some(number("{n} in the queue")? as i64 == run.number(SERVER, "queue"))
}
