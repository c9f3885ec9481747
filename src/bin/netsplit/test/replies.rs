//! `netsplit check` for the histories of `echo` and `unique-ids` that `netsplit test` saves. No order of their operations
//! matters, so each reply is judged by itself.

use crate::output::one_line;
use crate::{Done, Failure, json_line};
use netsplit_import::json::Json;
use netsplit_own::maelstrom::canonical;
use netsplit_scenario::Diagnostic;
use netsplit_shared_views::findings;
use netsplit_words::Lang;
use std::collections::HashMap;
use std::io::Write;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Workload {
    Echo,
    UniqueIds,
}

impl Workload {
    /// The workload of the first operation in the start of a file, if it is one of the two.
    pub(crate) fn of(start: &str) -> Option<Workload> {
        for line in start.lines() {
            let record = Record::read(line)?;
            if !record.is_fault() {
                return record.workload();
            }
        }
        None
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Workload::Echo => "echo",
            Workload::UniqueIds => "unique-ids",
        }
    }
}

/// The fields of a line, as they are written.
#[derive(Default)]
struct Record<'a> {
    process: &'a str,
    phase: &'a str,
    function: &'a str,
    value: &'a str,
}

impl<'a> Record<'a> {
    fn read(line: &'a str) -> Option<Record<'a>> {
        let mut record = Record { value: "null", ..Record::default() };
        let mut json = Json::new(line);
        let fields = json.object(|json, key, _| {
            let text = json.any()?.trim();
            match &*key {
                "process" => record.process = text.trim_matches('"'),
                "type" => record.phase = text.trim_matches('"'),
                "f" => record.function = text.trim_matches('"'),
                "value" => record.value = text,
                _ => {}
            }
            Ok(())
        });
        fields.and_then(|()| json.end()).ok().map(|()| record)
    }

    fn is_fault(&self) -> bool {
        self.process == "nemesis"
    }

    fn workload(&self) -> Option<Workload> {
        match self.function {
            "echo" => Some(Workload::Echo),
            "generate" => Some(Workload::UniqueIds),
            _ => None,
        }
    }
}

/// A value, and the line that has it.
#[derive(Clone)]
struct Seen {
    value: Rc<str>,
    line: usize,
}

#[derive(Default)]
struct Replies<'a> {
    /// By process, its open request.
    open: HashMap<&'a str, Seen>,
    /// The line of each id.
    ids: HashMap<Rc<str>, usize>,
    operations: usize,
    has_success: bool,
    /// The first wrong reply, and the request or the reply that it contradicts.
    violation: Option<[Seen; 2]>,
}

impl<'a> Replies<'a> {
    /// `None` if the line is not a request of the workload, or the outcome of one.
    fn add(&mut self, workload: Workload, text: &'a str, line: usize) -> Option<()> {
        let record = Record::read(text)?;
        if record.workload() != Some(workload) {
            return record.is_fault().then_some(());
        }
        let seen = Seen { value: canonical(record.value), line };
        match record.phase {
            "invoke" => {
                self.operations += 1;
                self.open.insert(record.process, seen);
            }
            "ok" => {
                let request = self.open.remove(record.process)?;
                self.judge(workload, request, seen);
            }
            "fail" | "info" => _ = self.open.remove(record.process)?,
            _ => return None,
        }
        Some(())
    }

    fn judge(&mut self, workload: Workload, request: Seen, reply: Seen) {
        self.has_success = true;
        let earlier = match workload {
            Workload::Echo => (request.value != reply.value).then_some(request),
            Workload::UniqueIds => self.ids.insert(reply.value.clone(), reply.line).map(|line| Seen { line, ..reply.clone() }),
        };
        if let Some(earlier) = earlier {
            self.violation.get_or_insert([reply, earlier]);
        }
    }

    fn judgment(&self, workload: Workload, lang: Lang) -> Judgment {
        let model = workload.name();
        let (status, sentence) = match &self.violation {
            Some([reply, earlier]) => {
                let lines = [reply.line, earlier.line].map(|line| line.to_string());
                let args = [("line", &*lines[0]), ("other", &*lines[1]), ("value", &*reply.value), ("sent", &*earlier.value)];
                ("violated", say(lang, &format!("{model}-violated"), &args))
            }
            None if self.has_success => ("passes", say(lang, &format!("{model}-passes"), &[])),
            None => ("unknown", say(lang, "no-reply", &[])),
        };
        Judgment { model, status, sentence, operations: self.operations }
    }
}

#[derive(serde::Serialize)]
struct Judgment {
    model: &'static str,
    status: &'static str,
    sentence: String,
    operations: usize,
}

fn say(lang: Lang, key: &str, args: &[(&str, &str)]) -> String {
    findings::of_trace(lang, &format!("trace.check-{key}"), args)
}

pub(crate) fn run(workload: Workload, file: &str, text: &str, json: bool, lang: Lang, out: &mut impl Write) -> Done {
    let mut replies = Replies::default();
    for (line, text) in (1..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        if replies.add(workload, text, line).is_none() {
            let message = format!("this line is neither a request of {} nor the outcome of one", workload.name());
            let hint = "each line needs `process`, `type`, `f` and `value`, as `netsplit test --save` writes them";
            return Err(Diagnostic::at(format!("{file}:{line}"), message, hint).into());
        }
    }
    let judgment = replies.judgment(workload, lang);
    if json {
        json_line(out, "judgment", &judgment)?;
    } else {
        let size = say(lang, "operations", &[("n", &judgment.operations.to_string())]);
        writeln!(out, "{}: {} ({size})\n{}", say(lang, judgment.status, &[]), judgment.model, one_line(&judgment.sentence))?;
    }
    match judgment.status {
        "passes" => Ok(()),
        "violated" => Err(Failure::Failed),
        _ => Err(Failure::Undecided),
    }
}
