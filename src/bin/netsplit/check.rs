//! `netsplit check`: judges a history from a file.

use super::files::SingleFile;
use super::input::{self, Kind, is_dash};
use super::output::{one_line, warn};
use super::test::replies::{self, Workload};
use super::test::tested_levels;
use super::{Done, Failure, Language, json_line};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_import::histories::{Loaded, Options, Question, Reader};
use netsplit_import::text::start_of;
use netsplit_import::traces::Finding;
use netsplit_judge::{Budget, DataType, Isolation};
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::{Diagnostic, Location};
use netsplit_shared_views::findings;
use netsplit_shared_views::history::{Check, Judged, Report};
use netsplit_shared_views::trace_report::FindingRow;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

const PICTURE_WIDTH: f64 = 960.0;

#[derive(clap::Args)]
#[command(after_help = "Exit status: 0 passes, 1 violated, 2 unusable input, 3 unknown.")]
pub(super) struct Arguments {
    /// Linearizability of a register, cas-register, kv, counter, queue, set or lock; or, with the data type inferred:
    /// linearizable, sequential, causal, read-your-writes, monotonic-reads, monotonic-writes, writes-follow-reads, eventual, kafka, or an
    /// isolation level; or raft, for the debug log of a Raft implementation [default: linearizable] (kafka for sends and polls,
    /// eventual for a set or counter with final reads)
    #[arg(long, short, value_name = "NAME", value_parser = question)]
    model: Option<Model>,
    /// Isolation levels of transactions, separated by commas: read-uncommitted, read-committed, strict-serializable. Any other
    /// level passes if the history is strictly serializable, fails if a level that it includes does, and is otherwise unknown
    #[arg(long, value_name = "LEVELS", value_parser = levels)]
    consistency_models: Option<Isolation>,
    /// Content of every key at the start, such as 0, '[1 2]' or held (default: nil, zero, empty or free)
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    initial: Option<String>,
    /// Read written pairs as a key and a value, with any model
    #[arg(long)]
    keyed: bool,
    /// Order calls and answers by their times. Otherwise the verdict is unknown if lines and times give different ones
    #[arg(long)]
    by_time: bool,
    /// Steps of search after which the verdict is unknown; accepts k, M and G, as in 20G
    #[arg(long, value_name = "STEPS", default_value_t = Budget::default().steps, value_parser = steps)]
    budget: u64,
    /// Print the verdict as one JSON object
    #[arg(long)]
    json: bool,
    /// Draw the history into this file; with - or no name, print the picture instead of the verdict
    #[arg(long, value_name = "PICTURE", num_args = 0..=1, default_missing_value = "-")]
    svg: Option<PathBuf>,
    #[command(flatten)]
    lang: Language,
    #[command(flatten)]
    raft: super::check_raft::Patterns,
    /// History as Jepsen's EDN, Jepsen's log or JSON Lines, plain or in gzip, or - for standard input
    #[arg(required_unless_present = "svg")]
    file: Option<PathBuf>,
    /// Further logs, with --model raft
    more: Vec<PathBuf>,
}

#[derive(Clone, Copy)]
enum Model {
    History(Question),
    Eventual(Option<DataType>),
    Isolation(Isolation),
    Kafka,
    Raft,
}

/// The content of a file.
enum Content {
    /// With the isolation levels of the test that saved it.
    History(Box<Loaded>, Option<Isolation>),
    Replies(Workload, String),
}

#[derive(serde::Serialize)]
struct Summary {
    #[serde(flatten)]
    report: Report,
    data_type: &'static str,
    clients: usize,
    keys: usize,
    notices: Vec<Diagnostic>,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    arguments.check_models()?;
    if matches!(arguments.model, Some(Model::Raft)) {
        if arguments.svg.is_some() || arguments.initial.is_some() || arguments.keyed || arguments.by_time {
            return Err(Diagnostic::at(
                "--model",
                "raft takes only --json, --lang, --leader, --vote and --parser",
                "draw the log with convert --to svg",
            )
            .into());
        }
        let files: Vec<PathBuf> = arguments.file.iter().chain(&arguments.more).cloned().collect();
        return super::check_raft::run(&files, &arguments.raft, arguments.json, arguments.lang.lang, out);
    }
    arguments.raft.refuse()?;
    if let Some(file) = arguments.more.first() {
        return Err(Diagnostic::at(input::name(file), "a history is one file", "check each history separately").into());
    }
    arguments.check_outputs()?;
    let (judged, summary) = match arguments.read()? {
        Content::History(loaded, levels) => arguments.judge(*loaded, levels),
        Content::Replies(workload, text) => return arguments.judge_replies(workload, &text, out),
    };
    summary.notices.iter().for_each(|notice| warn(format_args!("notice: {notice}")));
    let status = match summary.report.status {
        "passes" => Ok(()),
        "violated" => Err(Failure::Failed),
        _ => Err(Failure::Undecided),
    };
    let lang = arguments.lang.lang;
    let picture = || to_svg(&judged.picture(PICTURE_WIDTH, lang), Theme::Light.palette());
    if let Some(file) = arguments.picture().filter(|file| !is_dash(file)) {
        SingleFile::picture("check", file).write(&picture())?;
    }
    match arguments.picture() {
        Some(file) if is_dash(file) => out.write_all(picture().as_bytes())?,
        _ if arguments.json => json_line(out, "judgment", &summary)?,
        _ => arguments.print(&summary, out)?,
    }
    status
}

impl Arguments {
    /// In `--svg FILE` alone, the file is the history.
    fn file(&self) -> &Path {
        self.file.as_deref().or(self.svg.as_deref()).unwrap_or(Path::new("-"))
    }

    fn picture(&self) -> Option<&Path> {
        self.svg.as_deref().map(|name| if self.file.is_some() { name } else { Path::new("-") })
    }

    /// Beside isolation levels, `--model` may only name the data type.
    fn check_models(&self) -> Result<(), Diagnostic> {
        let is_data_type = |model| matches!(model, Model::History(Question { data_type: Some(_), .. }));
        if self.consistency_models.is_none() || self.model.is_none_or(is_data_type) {
            return Ok(());
        }
        Err(Diagnostic::at("--consistency-models", "--model already chooses a check", "leave one of them out"))
    }

    fn check_outputs(&self) -> Result<(), Diagnostic> {
        match self.picture() {
            Some(file) if !is_dash(file) => SingleFile::picture("check", file).check(),
            Some(_) if self.json => {
                let message = "the picture and --json cannot share standard output";
                Err(Diagnostic::at("--svg", message, "give it a file of its own: --svg history.svg"))
            }
            _ => Ok(()),
        }
    }

    fn judge_replies(&self, workload: Workload, text: &str, out: &mut impl Write) -> Done {
        let file = input::name(self.file());
        let shapes_history = self.initial.is_some() || self.keyed || self.by_time;
        if shapes_history || self.model.is_some() || self.consistency_models.is_some() || self.svg.is_some() {
            let message = format!("a history of {} has one check, and no picture", workload.name());
            return Err(Diagnostic::at(file, message, "use only --json and --lang").into());
        }
        replies::run(workload, &file, text, self.json, self.lang.lang, out)
    }

    fn judge(&self, loaded: Loaded, tested_levels: Option<Isolation>) -> (Judged, Summary) {
        let data_type = loaded.type_name();
        let Loaded { history, labels, notices, annotations, .. } = loaded;
        let (clients, keys, budget) = (labels.clients.len(), labels.keys.len().max(1), Budget { steps: self.budget });
        let check = match self.consistency_models.map(Model::Isolation).or(self.model).or(tested_levels.map(Model::Isolation)) {
            Some(Model::History(question)) => Check::Model(question.model),
            Some(Model::Eventual(_)) => Check::Eventual,
            Some(Model::Isolation(levels)) => Check::Isolation(levels),
            Some(Model::Kafka) => Check::Kafka,
            _ => Check::Promised,
        };
        let judged = Judged::of(history, labels, &annotations, check, budget);
        let report = judged.report(self.lang.lang);
        let causes = report.causes.iter().map(|cause| self.located(cause.clone()));
        let notices = notices.iter().map(|notice| self.diagnostic(notice)).chain(causes).collect();
        (judged, Summary { report, data_type, clients, keys, notices })
    }

    fn read(&self) -> Result<Content, Diagnostic> {
        let (data_type, keyed) = match self.model {
            Some(Model::History(question)) => (question.data_type, question.keyed || self.keyed),
            Some(Model::Eventual(data_type)) => (data_type, self.keyed),
            _ => (None, self.keyed),
        };
        let options = Options { data_type, keyed, initial: self.initial.clone(), by_time: self.by_time, ..Options::default() };
        let mut reader = Reader::new(options);
        // The first piece decides which reader gets the file.
        let (mut workload, mut replies) = (None, Vec::new());
        let mut levels = None;
        input::stream(self.file(), Kind::History, |piece| {
            levels.get_or_insert_with(|| tested_levels(&start_of(piece)));
            if workload.get_or_insert_with(|| Workload::of(&start_of(piece))).is_none() {
                return reader.push(piece).map_err(|finding| self.diagnostic(&finding));
            }
            replies.extend_from_slice(piece);
            Ok(())
        })?;
        if let Some(workload) = workload.flatten() {
            return Ok(Content::Replies(workload, input::decode(self.file(), &replies, self.lang.lang)?));
        }
        let loaded = reader.finish().map_err(|finding| self.diagnostic(&finding))?;
        Ok(Content::History(Box::new(loaded), levels.flatten()))
    }

    fn diagnostic(&self, finding: &Finding) -> Diagnostic {
        self.located(FindingRow::new(self.lang.lang, finding))
    }

    fn located(&self, FindingRow { line, column, message, hint, .. }: FindingRow) -> Diagnostic {
        Diagnostic { place: Location { file: input::name(self.file()), line, column, ..Location::default() }, message, hint }
    }

    fn print(&self, summary: &Summary, out: &mut impl Write) -> io::Result<()> {
        let Summary { report, data_type, clients, keys, .. } = summary;
        let text = |key: &str, args: &[(&str, &str)]| findings::of_trace(self.lang.lang, &format!("trace.check-{key}"), args);
        let count = |key, n: usize| text(key, &[("n", &n.to_string())]);
        let size = [count("operations", report.operations as usize), count("clients", *clients), count("keys", *keys)];
        // A verdict such as `monotonic reads: fails` would repeat the status.
        let verdict = report.verdict.split_once(": ").map_or(report.verdict.as_str(), |(model, _)| model);
        let mut lines = vec![format!("{}: {verdict} ({data_type}, {})", text(report.status, &[]), size.join(", "))];
        lines.push(report.sentence.clone());
        lines.extend(report.sources.iter().chain(&report.evidence).map(|row| format!("  {}", row.text)));
        lines.extend((report.unlisted > 0).then(|| count("unlisted", report.unlisted)));
        lines.extend(report.faults.iter().map(|fault| format!("  {}", fault.text)));
        lines.extend((!report.minimal).then(|| text("not-minimal", &[])));
        lines.extend(report.exhausted.then(|| text("exhausted", &[("steps", &self.budget.to_string())])));
        lines.iter().try_for_each(|line| writeln!(out, "{}", one_line(line)))
    }
}

fn question(name: &str) -> Result<Model, String> {
    let plain: String = name.chars().filter(char::is_ascii_alphabetic).map(|letter| letter.to_ascii_lowercase()).collect();
    Ok(match plain.as_str() {
        "raft" => Model::Raft,
        "eventual" | "eventualconsistency" | "convergence" => Model::Eventual(None),
        // Maelstrom's workloads promise no more.
        "broadcast" | "gset" => Model::Eventual(Some(DataType::Set)),
        "gcounter" | "pncounter" => Model::Eventual(Some(DataType::Counter)),
        "kafka" => Model::Kafka,
        _ => match Question::from_name(name) {
            Some(question) => Model::History(question),
            None => Model::Isolation(Isolation::parse(name).map_err(|name| {
                let levels = Isolation::names().filter(|level| Question::names().all(|model| model != *level));
                format!(
                    "unknown model; {}",
                    did_you_mean(name, Question::names().chain(["eventual", "kafka", "raft"]).chain(levels))
                )
            })?),
        },
    })
}

fn levels(names: &str) -> Result<Isolation, String> {
    Isolation::parse(names).map_err(|name| format!("unknown isolation level; {}", did_you_mean(name, Isolation::names())))
}

fn steps(text: &str) -> Result<u64, &'static str> {
    let text = text.to_ascii_lowercase();
    let units = [("k", 1_000), ("m", 1_000_000), ("g", 1_000_000_000), ("", 1)];
    let steps = units.iter().find_map(|(unit, factor)| text.strip_suffix(unit)?.parse::<u64>().ok()?.checked_mul(*factor));
    steps.ok_or("use a whole number, such as 5000, 800M or 20G")
}
