//! What happened to the clients' commands. A command gets no reply, so the history knows only that it was sent.

use super::Clocks;
use super::core::message::Ask;
use super::show::request_text;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::history::PENDING;
use netsplit_toolkit::Summary;
use netsplit_words::{self as words, Lang, render};

/// How many lost commands get a sentence each.
const NAMED_MAX: usize = 3;

pub(super) fn of(run: &dyn Run, lang: Lang) -> Option<Summary> {
    let live = CheckedWorld::<Clocks>::of(run)?;
    let operations = live.world().history().operations();
    // A mode has either only commands or none.
    if !matches!(operations.last()?.request.ask, Ask::Act(_)) {
        return None;
    }
    let [arrived, lost, on_the_way] = ["ok", "fail", PENDING].map(|outcome| run.results_with(outcome) as u64);
    let mut details = Vec::new();
    for operation in operations.iter().filter(|operation| live.checks().commands.is_lost(operation.invoked.1)).take(NAMED_MAX) {
        let client = words::node_name(lang, operation.op.client, run.naming());
        let at = words::time(lang, operation.invoked.0);
        let args = [("client", &*client), ("command", &request_text(&operation.request)), ("at", &at)];
        details.push(words::format(lang, "clock.summary.lost-command", &args));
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
