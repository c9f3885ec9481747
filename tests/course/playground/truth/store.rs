//! The conditions of the stores' texts.

use super::headline::Headline;
use super::observer::Observer;
use super::template::Arguments;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::FieldValue;

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let running = run.count_members(|node| run.runs(node)) as i64;
    let [r, w] = ["r", "w"].map(|name| run.setting(name));
    let is_recent = |key| run.recent(key).is_some();
    Some(match key.strip_prefix("store.").unwrap_or(key) {
        "service.no-writes" => r <= running && running < w,
        "service.no-reads" => w <= running && running < r,
        "service.few-running" if run.relays() => {
            let needed = said.number("needed") as i64;
            [r, w].contains(&needed) && running < needed && said.number("n") as i64 == running
        }
        "meaning.refused" => is_recent("store.cp.refused"),
        "meaning.unknown" => is_recent("store.cp.unknown"),
        "meaning.retry" => is_recent("store.ap.writes-again") || is_recent("store.ap.fails-over"),
        "meaning.stale" => run.recent("store.ap.reads").is_some_and(|read| has_read_stale(run, read.node)),
        "meaning.piles-up" => {
            run.recent("store.ap.conflict").is_some_and(|note| note.number("count") > u64::from(run.run.cluster().clients))
        }
        "meaning.purged" => is_recent("store.ap.purges"),
        "meaning.conflict.title" => is_recent("store.ap.discards"),
        "meaning.conflict" => {
            run.recent("store.ap.discards").is_some_and(|note| note.number("loser") == u64::from(run.node(said, "loser").0))
        }
        _ => return None,
    })
}

/// Whether a client of the AP store has had a stale read. The observer's own nodes may be those of the other store.
fn has_read_stale(run: &Observer<'_>, client: NodeId) -> bool {
    let fields = run.lab.run().session().part(RunSide::Second).node(client).expect("it exists").fields;
    fields.iter().any(|field| field.key == "store.field.stale" && matches!(field.value, FieldValue::Int(1..)))
}

/// A replica's value, or the result of a client's latest request.
pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    let node = NodeId(headline.index()?);
    let text = headline.text.trim_start_matches("x =").trim();
    match headline.kind() {
        "copy" | "node" => Some(text.is_empty() || values(run, node).contains(&text.parse().ok()?)),
        "outcome" => {
            let latest = run.run.latest_operations(node).into_iter().max_by_key(|operation| operation.n)?;
            Some(match text {
                "Waiting" => latest.outcome == "pending",
                "Done" => latest.outcome == "ok" && ["put", "delete"].iter().any(|verb| latest.request.starts_with(verb)),
                "No value" => latest.outcome == "ok" && !latest.response?.contains(|letter: char| letter.is_ascii_digit()),
                "Refused" => latest.outcome == "fail",
                "Unknown" => latest.outcome == "unknown",
                _ => {
                    let value: u64 = text.parse().ok()?;
                    let response = latest.response.unwrap_or_default();
                    response.split(|letter: char| !letter.is_ascii_digit()).any(|number| number.parse() == Ok(value))
                }
            })
        }
        _ => None,
    }
}

/// The values that a replica stores or is saving.
pub(super) fn values(run: &Observer<'_>, node: NodeId) -> Vec<i64> {
    let mut numbers = Vec::new();
    for value in run.run.stored(node).items.into_iter().flat_map(|item| item.values) {
        match value {
            FieldValue::Int(number) => numbers.push(number),
            FieldValue::Data(text) => numbers.extend(text.parse::<i64>()),
            _ => {}
        }
    }
    numbers
}
