//! The conditions of the regions' texts.

use super::headline::Headline;
use super::observer::Observer;
use super::store::values;
use super::template::{Arguments, parse};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, OperationView};

const DNS: NodeId = NodeId(0);
const CONTROLLER: NodeId = NodeId(1);

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let [me, client, region] = ["me", "client", "region"].map(|name| run.node(said, name));
    let uses_it = named(run, client, "region") == Some(region);
    let healthy = if let Some(FieldValue::Nodes(nodes)) = run.field(DNS, "healthy") { nodes.clone() } else { Vec::new() };
    let is_dropped = |region: NodeId| !healthy.is_empty() && !healthy.contains(&region);
    if key.starts_with("router.meaning.taken-out") {
        return Some(run.list(said, "who").into_iter().all(is_dropped));
    }
    Some(match key.strip_prefix("region.").unwrap_or(key) {
        "service.stranded" => uses_it && !run.reaches(client, region),
        "service.cached" => uses_it && is_dropped(region),
        "service.no-dns" => uses_it && is_dropped(region) && !run.reaches(client, DNS),
        "service.read-only" => run.role(region) != "writer",
        "service.no-writes" => run.running_clients().into_iter().all(|user| lacks_writer(run, user)),
        "service.some-writes" => {
            let blocked = run.list(said, "nodes");
            run.running_clients().into_iter().all(|user| lacks_writer(run, user) == blocked.contains(&user))
        }
        "router.meaning.none-healthy" => healthy.is_empty(),
        "meaning.moved" => run.recent("region.moves").is_some_and(|note| named(run, note.node, "region").is_some()),
        "meaning.replaced" => run.has_just_noted(me, "region.replaces"),
        "meaning.lagging" => run.number(me, "backlog") > 0,
        "meaning.caught-up" => run.recent("region.caught-up").is_some(),
        _ => return None,
    })
}

/// Whether a user reaches its region, and that reaches as many regions as a request needs.
pub(super) fn has_route(run: &Observer<'_>, user: NodeId) -> bool {
    let Some(region) = named(run, user, "region") else { return true };
    run.reaches(user, region) && run.count_members(|other| super::shared::can_ask(run, region, other)) >= run.needed()
}

/// Whether a user's region cannot pass a write on to the one region that takes them.
pub(super) fn lacks_writer(run: &Observer<'_>, user: NodeId) -> bool {
    let Some(region) = named(run, user, "region") else { return false };
    named(run, region, "writer").is_some_and(|writer| !run.reaches(region, writer) || run.role(writer) != "writer")
}

/// The card beside the lanes, and the value in a lane.
pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    let operations = run.run.operations(usize::MAX);
    if headline.kind() == "item" && headline.text == "pending" {
        return Some(headline.is_in_label() && operations.iter().any(|operation| operation.request.starts_with("put")));
    }
    if headline.kind() == "item" {
        let request = format!("put x {}", parse("{n}", headline.text.trim_start_matches("x = "))?.text("n"));
        return Some(headline.is_in_label() && operations.iter().any(|operation| operation.request == request));
    }
    let [figure, finding] = headline.sentences()[..] else { return None };
    // The label leaves out the lost value, which is struck through.
    let loser = parse("{user}'s write is lost", &finding.replace("later ", "")).map(|said| run.node(&said, "user"));
    let is_struck = operations.iter().any(|it| Some(it.client) == loser && it.request == format!("put x {}", headline.text));
    Some(
        (headline.is_in_label() || is_struck)
            && is_figure_true(run, figure, &operations)?
            && is_finding_true(run, finding, &operations)?,
    )
}

fn is_figure_true(run: &Observer<'_>, figure: &str, operations: &[OperationView]) -> Option<bool> {
    let (title, value) = figure.split_once(": ")?;
    let latest = |said: &Arguments, verb: &str| {
        let own = operations.iter().filter(|it| it.client == run.node(said, "user") && it.outcome == "ok");
        own.filter(|it| it.request.starts_with(verb)).max_by_key(|it| it.n)
    };
    if let Some(said) = parse("{user}'s read", title) {
        let read = latest(&said, "get");
        let digits = |text: &str| String::from_iter(text.chars().filter(char::is_ascii_digit));
        return Some(
            read.is_some_and(|read| run.run.is_stale(read) && read.response.as_deref().map(digits) == Some(digits(value))),
        );
    }
    if let Some(said) = parse("{user}'s write", title) {
        let waited_us = latest(&said, "put").and_then(|write| Some(write.returned_us? - write.invoked_us));
        let said_us = parse("{time}", value)?.duration_us("time");
        return Some(waited_us.is_some_and(|us| us.abs_diff(said_us) <= us / 10));
    }
    parse("Value of x", title)?;
    let is_empty_somewhere = run.count_members(|region| values(run, region).is_empty()) > 0;
    // A region's memory may be ahead of its disk, so the value need only have been written.
    let is_written = |value: &str| operations.iter().any(|operation| operation.request == format!("put x {value}"));
    if let Some(said) = parse("{n} values", value) {
        return Some(said.number("n") <= run.members().len());
    }
    Some(value.split(" | ").all(|value| is_written(value) || (value.parse::<u64>().is_err() && is_empty_somewhere)))
}

fn is_finding_true(run: &Observer<'_>, finding: &str, operations: &[OperationView]) -> Option<bool> {
    let lost = run.number(CONTROLLER, "lost") as usize;
    let mut losers = Vec::new();
    for key in ["region.replaces", "region.replaces-not-later", "region.discards"] {
        losers.extend(run.notes(key).map(|note| NodeId(note.number("loser") as u16)));
    }
    losers.extend(run.notes("region.discards-local").map(|note| NodeId(note.number("client") as u16)));
    let is_rebuilt = run.notes("region.rebuilds").next().is_some();
    if let Some(said) = parse("{n} {n|write|writes} lost", finding) {
        return Some(said.number("n") == lost && (lost <= losers.len() || is_rebuilt));
    }
    if let Some(said) = parse("{user}'s write is lost", finding).or_else(|| parse("{user}'s later write is lost", finding)) {
        return Some(lost > 0 && (losers.contains(&run.node(&said, "user")) || is_rebuilt));
    }
    match finding {
        "No write lost" => Some(lost == 0),
        "Stale read" => Some(operations.iter().any(|operation| run.run.is_stale(operation))),
        _ => None,
    }
}

fn named(run: &Observer<'_>, node: NodeId, field: &str) -> Option<NodeId> {
    if let Some(FieldValue::Node(named)) = run.field(node, field) { *named } else { None }
}
