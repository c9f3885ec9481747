//! Reads traces from other programs for `convert` and `diff`.

use super::input::{self, Kind};
use super::output::{counted, warn};
use super::{Failure, Language};
use netsplit_import::traces::{Finding, Format, Imported, Importer, Options, Trace, Weight};
use netsplit_scenario::{Diagnostic, Location};
use netsplit_shared_views::findings;
use std::path::Path;

/// How a file is to be read.
#[derive(clap::Args)]
pub(super) struct Reading {
    /// Input format (default: detected for each file)
    #[arg(long, value_enum)]
    from: Option<From>,
    /// Regular expression with the groups host, clock and event, for a log in none of the known formats
    #[arg(long)]
    parser: Option<String>,
    /// Regular expression that separates executions; its group `trace` names them
    #[arg(long)]
    delimiter: Option<String>,
    #[command(flatten)]
    pub(super) lang: Language,
    /// True if the user said that the files are Raft logs.
    #[arg(skip)]
    raft: bool,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum From {
    /// ShiViz or GoVector, with or without a parser on line 1
    Shiviz,
    /// JSON events (one per line, pretty-printed or in an array), or spans of Jaeger, Zipkin or OpenTelemetry
    Jsonl,
}

impl Reading {
    /// Imports a file and prints its findings. Fails if the file has no readable event.
    pub(super) fn import(&self, path: &Path) -> Result<Imported, Failure> {
        self.import_all(&[path])
    }

    /// The same for several files that make up the same executions.
    pub(super) fn import_all(&self, paths: &[impl AsRef<Path>]) -> Result<Imported, Failure> {
        let names: Vec<String> = paths.iter().map(|path| input::name(path.as_ref())).collect();
        let file = &names.join(", ");
        let format = self.from.map(|from| match from {
            From::Shiviz => Format::Shiviz,
            From::Jsonl => Format::JsonLines,
        });
        let (parser, delimiter) = (self.parser.clone(), self.delimiter.clone());
        let mut importer = Importer::new(Options { format, parser, delimiter });
        if self.raft {
            importer.expect_raft_log();
        }
        for (path, name) in paths.iter().zip(&names) {
            importer.next_file(name);
            input::stream(path.as_ref(), Kind::Trace, |piece| {
                importer.push(piece);
                Ok(())
            })?;
        }
        importer.close();
        input::within_memory(file, |spent| {
            importer.work(spent);
        })?;
        let imported = importer.into_imported();
        let findings = imported.all_findings().map(|finding| self.diagnostic(file, finding)).collect();
        if imported.traces.is_empty() {
            return Err(Failure::Unusable(findings));
        }
        findings.iter().for_each(warn);
        let all = [&imported.findings].into_iter().chain(imported.traces.iter().map(|trace| &trace.findings));
        let unlisted: u64 = all.map(|all| all.unlisted()).sum();
        if unlisted > 0 {
            warn(format_args!("{} {} not listed", counted(unlisted, "more finding"), if unlisted == 1 { "is" } else { "are" }));
        }
        Ok(imported)
    }

    /// Reads Raft logs, with the parser if there is one.
    pub(super) fn of_raft(parser: Option<String>, lang: Language) -> Reading {
        Reading { from: None, parser, delimiter: None, lang, raft: true }
    }

    fn diagnostic(&self, file: &str, finding: &Finding) -> Diagnostic {
        let (message, hint) = findings::finding(self.lang.lang, finding);
        let line = if finding.excerpt.is_empty() { String::new() } else { format!("\n    {}", finding.excerpt) };
        let weight = if finding.weight == Weight::Notice { "notice: " } else { "" };
        let mut diagnostic = Diagnostic::at("", format!("{weight}{message}{line}"), hint);
        diagnostic.place.file = finding.file().unwrap_or(file).to_owned();
        match finding.line {
            // A pattern of the command line.
            0 if finding.column > 0 => {
                diagnostic.place = Location { path: "--parser".to_owned(), column: finding.column, ..Default::default() }
            }
            line => (diagnostic.place.line, diagnostic.place.column) = (line, finding.column),
        }
        diagnostic
    }
}

/// The execution with a name, or with a number from 1; `option` is what asks for it.
pub(super) fn named<'a>(traces: &'a [Trace], wanted: &str, option: &str) -> Result<&'a Trace, Diagnostic> {
    let named = traces.iter().find(|trace| trace.name == wanted);
    let numbered = || wanted.parse::<usize>().ok().and_then(|n| traces.get(n.checked_sub(1)?));
    named.or_else(numbered).ok_or_else(|| {
        let names: Vec<&str> = traces.iter().map(|trace| trace.name.as_str()).collect();
        Diagnostic::at(option, format!("unknown execution `{wanted}`"), format!("choose from: {}", names.join(", ")))
    })
}
