//! `netsplit match`: tests an event against an event pattern.

use super::input::{self, Kind};
use super::output::warn;
use super::{Done, Failure, Language, json_line, yaml};
use netsplit_event_patterns::{BYTES_MAX, Cause};
use netsplit_scenario::Diagnostic;
use netsplit_shared_views::pattern_match::PatternMatch;
use netsplit_words::{self as words, Lang};
use std::io::Write;
use std::path::{Path, PathBuf};

/// No longer file decodes to a text within the limit: in UTF-16, a line end takes four bytes.
const FILE_BYTES_MAX: usize = 4 * BYTES_MAX;

#[derive(clap::Args)]
#[command(after_help = "Exit status: 0 match, 1 no match, 2 refused pattern or unusable file, 3 undecided.\n\
    With several rules or events: 2 if a pair is refused, or else 3 if a pair is undecided, or else 0 if any pair matches.")]
pub(super) struct Arguments {
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: Language,
    /// An EventBridge event pattern, the output of describe-rule or list-rules, or a template: a JSON or YAML file, or - for standard input
    pattern: PathBuf,
    /// Any JSON object, PutEvents entries, or SQS or SNS messages: a JSON file, or - for standard input
    event: PathBuf,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let lang = arguments.lang.lang;
    let result = test(arguments, lang)?;
    if arguments.json {
        json_line(out, "match", &result)?;
    } else {
        writeln!(out, "{}", result.text)?;
    }
    for notice in result.notices.iter().flatten().filter(|_| !arguments.json) {
        let message = words::format(lang, "pattern.notice", &[("what", notice)]);
        warn(Diagnostic::at(input::name(&arguments.pattern), message, ""));
    }
    match result.reason {
        "refused" => Err(Failure::Unusable(Vec::new())),
        "undecided" => Err(Failure::Undecided),
        _ if result.matches => Ok(()),
        _ => Err(Failure::Failed),
    }
}

fn test(arguments: &Arguments, lang: Lang) -> Result<PatternMatch, Diagnostic> {
    let (pattern, event) = (read(&arguments.pattern, lang)?, read(&arguments.event, lang)?);
    let mut result = PatternMatch::of_texts(lang, &pattern, &event);
    if result.as_ref().is_err_and(|problem| problem.code == Cause::Yaml.code() && problem.place == "pattern") {
        let json = yaml::to_json(&pattern).map_err(|yaml::Error { key, what, at: (line, column) }| {
            let mut error = Diagnostic::at("", words::format(lang, key, &[("what", &what)]), "");
            (error.place.file, error.place.line, error.place.column) =
                (input::name(&arguments.pattern), line as u32, column as u32);
            error
        })?;
        result = PatternMatch::of_texts(lang, &json, &event);
    }
    result.or_else(|problem| {
        let path = if problem.place.starts_with("event") { &arguments.event } else { &arguments.pattern };
        PatternMatch::undecided(lang, &problem).ok_or_else(|| Diagnostic::at(input::name(path), problem.message, ""))
    })
}

fn read(path: &Path, lang: Lang) -> Result<String, Diagnostic> {
    let too_large = || Diagnostic::at(input::name(path), words::word(lang, "pattern.refused.too-large"), "");
    let mut bytes = Vec::new();
    input::stream(path, Kind::Json, |piece| {
        bytes.extend_from_slice(piece);
        if bytes.len() > FILE_BYTES_MAX { Err(too_large()) } else { Ok(()) }
    })?;
    input::decode(path, &bytes, lang)
}
