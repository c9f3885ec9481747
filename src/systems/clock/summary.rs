//! What happened to the clients' commands. A command gets no reply, so the history knows only that it was sent.

use super::Clocks;
use super::core::message::Ask;
use super::show::request_text;
use crate::base::sorted;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::systems::registry::Summary;
use crate::words::{self, Lang, render};

/// How many lost commands get a sentence each.
const NAMED_MAX: usize = 3;

pub(super) fn of(run: &dyn Run, lang: Lang) -> Option<Summary> {
    let live = CheckedWorld::<Clocks>::of(run)?;
    let operations = live.world().history().operations();
    // A mode has either only commands or none.
    if !matches!(operations.last()?.request.ask, Ask::Act(_)) {
        return None;
    }
    let mut delivered = Vec::from_iter(live.checks().arrived.iter().map(|cause| cause.0));
    sorted::sort(&mut delivered);
    let in_flight = run.message_sketches();
    let [mut arrived, mut lost, mut on_the_way] = [0; 3];
    let mut details = Vec::new();
    for operation in operations.iter() {
        let (at_us, event) = operation.invoked;
        if delivered.binary_search(&event.0).is_ok() {
            arrived += 1;
            continue;
        }
        if in_flight.iter().any(|message| message.from == operation.op.client && message.sent_us == at_us) {
            on_the_way += 1;
            continue;
        }
        lost += 1;
        if details.len() < NAMED_MAX {
            let client = words::node_name(lang, operation.op.client, run.naming());
            let args = [("client", &*client), ("command", &request_text(&operation.request)), ("at", &words::time(lang, at_us))];
            details.push(words::format(lang, "clock.summary.lost-command", &args));
        }
    }
    if let n @ 1.. = live.checks().lost_messages {
        details.push(words::format(lang, "clock.summary.lost-messages", &[("n", &n.to_string())]));
    }
    let mut parts = Vec::new();
    for (key, n) in [("clock.summary.arrived", arrived), ("clock.summary.lost", lost), ("clock.summary.on-the-way", on_the_way)] {
        if n > 0 {
            parts.push(words::format(lang, key, &[("n", &render::count(lang, n))]));
        }
    }
    let requests = words::format(lang, "narration.requests", &[("list", &parts.join(", "))]);
    Some(Summary { requests, omits_operations: false, details })
}
