//! What a broken program did, the lines that show it, and the likely cause.

use super::flood::{Volume, WINDOW_US};
use super::lag::Lag;
use super::nodes::Node;
use super::plan::SERVICES;
use crate::seconds;
use netsplit_own::driver::{Problem, ProblemKind};
use netsplit_scenario::Diagnostic;
use std::process::ExitStatus;

const LINE_CHARS: usize = 240;
const LOG_LINES: usize = 15;
const FLOOD_HINT: &str = "look for a retry without a delay, or for messages that nodes pass around forever";
const LINE_FEED_HINT: &str = "end each message with a line feed";

pub(super) enum Symptom {
    Protocol(Problem),
    Exited(ExitStatus),
    /// No reply to `init`, which is still in the pipe.
    NeverRead(Problem),
    StoppedReading {
        for_us: u64,
    },
    Backlog {
        bytes: u64,
    },
    EndlessLine,
    NotUtf8,
    Flood {
        volume: Volume,
        in_us: u64,
    },
}

impl Symptom {
    pub(super) fn diagnose(&self, node: &Node, lag: Lag) -> Diagnostic {
        let (message, hint) = self.explain(node);
        let unfinished = String::from_utf8_lossy(&node.unfinished);
        let awaits_line = matches!(
            self,
            Symptom::EndlessLine | Symptom::Exited(_) | Symptom::Protocol(Problem { kind: ProblemKind::NoReply(_), .. })
        );
        let output = if awaits_line && !unfinished.is_empty() { &*unfinished } else { &node.last_output };
        let mut lines = vec![message];
        for (label, line) in [("it printed:", output), ("last input:", &node.last_input)] {
            lines.extend((!line.is_empty()).then(|| format!("  {label} {}", shortened(line))));
        }
        let log = node.log.tail(LOG_LINES);
        lines.extend((!log.is_empty()).then(|| "  its standard error ends with:".to_owned()));
        lines.extend(log.iter().map(|line| format!("    {}", shortened(line))));
        if self.depends_on_speed() {
            lines.extend(lag.notice("the machine may be too busy").map(|notice| format!("  {notice}")));
        }
        Diagnostic::at("", lines.join("\n"), hint)
    }

    fn depends_on_speed(&self) -> bool {
        match self {
            Symptom::Protocol(problem) => matches!(problem.kind, ProblemKind::NoReply(_) | ProblemKind::Flood),
            other => !matches!(other, Symptom::Exited(_) | Symptom::EndlessLine | Symptom::NotUtf8),
        }
    }

    /// The message and the hint.
    fn explain(&self, node: &Node) -> (String, String) {
        let name = &node.name;
        let (message, hint) = match self {
            Symptom::Protocol(problem) => return (shortened(&problem.to_string()), protocol_hint(&problem.kind, node)),
            Symptom::Exited(status) => (
                match status.code() {
                    Some(code) => format!("{name} exited with status {code}"),
                    None => format!("{name} was ended by a {status}"),
                },
                match status.code() {
                    Some(0) => "a node must keep reading its standard input until the test ends",
                    Some(126 | 127) => "this status usually means that a script could not start an interpreter or a command",
                    _ => "",
                },
            ),
            Symptom::NeverRead(problem) => (
                format!("{problem}, and never read its standard input"),
                "messages arrive on standard input, one per line; if the program starts slowly, raise --init-timeout",
            ),
            Symptom::StoppedReading { for_us } => (
                format!("{name} has not read its standard input for {}, although messages wait there", seconds(*for_us)),
                "look for a deadlock, an endless loop, or a handler that waits for a reply on the thread that reads",
            ),
            Symptom::Backlog { bytes } => {
                (format!("{name} is flooded: {} wait unread on its standard input", megabytes(*bytes)), FLOOD_HINT)
            }
            Symptom::EndlessLine => {
                (format!("{name} printed {} without ending the line", megabytes(node.unfinished.len() as u64)), LINE_FEED_HINT)
            }
            Symptom::NotUtf8 => (
                format!("{name} printed bytes that are not UTF-8"),
                "they are probably Windows-1252, so set the encoding of the program's standard output to UTF-8",
            ),
            Symptom::Flood { volume, in_us } if *in_us > 2 * WINDOW_US => (
                format!(
                    "the runner cannot keep up with the nodes; {name} printed most, {} lines in {}",
                    volume.lines,
                    seconds(*in_us)
                ),
                "unless a node floods the network, the machine is too busy: lower --rate or --node-count",
            ),
            Symptom::Flood { volume: Volume { lines, bytes }, in_us } => (
                format!("{name} floods the network: {lines} lines with {} in {}", megabytes(*bytes), seconds(*in_us)),
                FLOOD_HINT,
            ),
        };
        (message, hint.to_owned())
    }
}

fn protocol_hint(kind: &ProblemKind, node: &Node) -> String {
    let line = node.last_output.trim();
    match kind {
        ProblemKind::NotJson if line == "{" => "print each message on one line, without indentation".into(),
        ProblemKind::NotJson if line.starts_with("{'") => "encode the message as JSON, as with json.dumps".into(),
        ProblemKind::NotJson if line.starts_with("{\"") => {
            "print one whole message per line; threads need a lock for that".into()
        }
        ProblemKind::NotJson => "standard output is only for messages; print debug output to standard error".into(),
        ProblemKind::NoEnvelope => {
            r#"a message looks like {"src": "n0", "dest": "c1", "body": {…}}; print debug output to standard error"#.into()
        }
        ProblemKind::UnknownSource(_) => "set `src` to the `node_id` from init".into(),
        ProblemKind::UnknownDestination(_) => {
            format!("`dest` is one of the `node_ids` from init, the `src` of a request, or a service: {}", SERVICES.join(", "))
        }
        ProblemKind::NoReply(_) if !node.unfinished.is_empty() => LINE_FEED_HINT.into(),
        ProblemKind::NoReply(_) if line.is_empty() => "it printed nothing; flush standard output after each message".into(),
        ProblemKind::NoReply(request) | ProblemKind::WrongReply(request) => {
            format!("reply to the request's `src` with the type `{request}_ok`, and with its `msg_id` as `in_reply_to`")
        }
        ProblemKind::Flood => FLOOD_HINT.into(),
        _ => String::new(),
    }
}

fn megabytes(bytes: u64) -> String {
    format!("{:.1} MB", bytes as f64 / f64::from(1 << 20))
}

fn shortened(line: &str) -> String {
    let line = line.trim_end();
    match line.char_indices().nth(LINE_CHARS) {
        Some((end, _)) => format!("{}… ({} bytes)", &line[..end], line.len()),
        None => line.to_owned(),
    }
}
