//! Histories from files: formats, meaning, errors, and `netsplit check`.

mod anomalies;
mod command;
mod errors;
mod eventual;
mod explanations;
mod failures;
mod faults;
mod formats;
mod guesses;
mod inventions;
mod meaning;
mod packed;
mod transactions;

use netsplit_import::histories::{Loaded, Options, Reader};
use netsplit_import::traces::Finding;
use netsplit_judge::{Budget, Model};
use netsplit_shared_views::findings;
use netsplit_shared_views::history::{Check, Judged, Report};
use netsplit_words::Lang;

/// Reads a file at once and byte by byte, and checks what every result must satisfy.
#[track_caller]
fn read_with(options: Options, bytes: impl AsRef<[u8]>) -> Result<Loaded, Finding> {
    let (bytes, mut reader) = (bytes.as_ref(), Reader::new(options.clone()));
    let whole = Reader::read(options, bytes);
    let pieces = bytes.chunks(1).try_for_each(|piece| reader.push(piece)).and_then(|()| reader.finish());
    assert_eq!(pieces, whole, "{}", String::from_utf8_lossy(bytes));
    let guesses = whole.iter().flat_map(|loaded| &loaded.annotations.guesses).map(|guess| &guess.finding);
    for finding in whole.as_ref().map_or_else(std::slice::from_ref, |loaded| &loaded.notices).iter().chain(guesses) {
        let (message, hint) = findings::finding(Lang::En, finding);
        assert!(!message.is_empty() && !hint.is_empty() && !message.contains(char::is_control), "{finding:?}");
    }
    whole
}

#[track_caller]
fn read(bytes: impl AsRef<[u8]>) -> Result<Loaded, Finding> {
    read_with(Options::default(), bytes)
}

/// The history of several clients, from `a write 1 | b read nil > 1`. A trailing `?` is no answer, `!` a refusal, and `.` a final read.
fn script(operations: &str) -> String {
    let lines = |operation: &str| {
        let outcome =
            [("?", "info"), ("!", "fail")].iter().find(|(mark, _)| operation.ends_with(mark)).map_or("ok", |(_, name)| name);
        let mark = if operation.ends_with('.') { " :final? true" } else { "" };
        let (client, rest) = operation.trim_end_matches(['?', '!', '.', ' ']).split_once(' ').unwrap();
        let (function, values) = rest.split_once(' ').unwrap();
        let (call, answer) = values.split_once(" > ").unwrap_or((values, values));
        let line = |phase, value| format!("{{:process {client} :type :{phase} :f :{function} :value {value}{mark}}}\n");
        line("invoke", call) + &line(outcome, answer)
    };
    operations.split(" | ").map(lines).collect()
}

/// The report on a history under a model, or without one under eventual consistency.
fn report(history: &str, model: Option<Model>) -> Report {
    judged(history, model.map_or(Check::Eventual, Check::Model)).report(Lang::En)
}

#[track_caller]
fn judged(text: &str, check: Check) -> Judged {
    let Loaded { history, labels, annotations, .. } = Reader::read(Options::default(), text.as_bytes()).expect(text);
    Judged::of(history, labels, &annotations, check, Budget::default())
}

/// The log of one client, from `write 1 | read nil > 1`. Without `>`, the answer repeats the call's value.
fn log(operations: &str) -> String {
    let lines = |operation: &str| {
        let (function, values) = operation.split_once(' ').unwrap_or((operation, "nil"));
        let (call, answer) = values.split_once(" > ").unwrap_or((values, values));
        format!("0 :invoke :{function} {call}\n0 :ok :{function} {answer}\n")
    };
    operations.split(" | ").map(lines).collect()
}
