//! `netsplit match`: tests an event against an event pattern.

use super::input::{self, Kind};
use super::{Done, Failure, Language, json_line};
use netsplit::import::text::Decoder;
use netsplit::pattern::{BYTES_MAX, Pattern, Refusal};
use netsplit::scenario::Diagnostic;
use netsplit::view::findings::finding;
use netsplit::view::pattern_match::PatternMatch;
use netsplit::words::{self, Lang};
use std::io::Write;
use std::path::{Path, PathBuf};

/// No longer file decodes to a text within the limit: in UTF-16, a line end takes four bytes.
const FILE_BYTES_MAX: usize = 4 * BYTES_MAX;

#[derive(clap::Args)]
#[command(after_help = "Exit status: 0 match, 1 no match, 2 refused pattern or unusable file.")]
pub(super) struct Arguments {
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: Language,
    /// An EventBridge event pattern as a JSON file, or - for standard input
    pattern: PathBuf,
    /// A file with any JSON object, or - for standard input
    event: PathBuf,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let lang = arguments.lang.lang;
    let pattern = read(&arguments.pattern, lang, Pattern::parse)?;
    let decision = read(&arguments.event, lang, |event| pattern.decide_text(event))?;
    let result = PatternMatch::new(lang, &decision);
    if arguments.json { json_line(out, "match", &result) } else { writeln!(out, "{}", result.text) }?;
    if result.matches { Ok(()) } else { Err(Failure::Failed) }
}

/// Hands the text of a file to `parse`. An unreadable byte is an error, because a replacement could change the answer.
fn read<T>(path: &Path, lang: Lang, parse: impl FnOnce(&str) -> Result<T, Refusal>) -> Result<T, Diagnostic> {
    let unusable = |message: &str| Diagnostic::at(input::name(path), message, "");
    let (mut decoder, mut length) = (Decoder::default(), 0);
    input::stream(path, Kind::Json, |piece| {
        decoder.push(piece);
        length += piece.len();
        if length > FILE_BYTES_MAX { Err(unusable(words::word(lang, "pattern.refused.too-large"))) } else { Ok(()) }
    })?;
    let (text, findings) = decoder.finish();
    if let Some(byte) = findings.iter().find(|found| found.code == "not-utf-8") {
        let mut error = Diagnostic::at("", words::word(lang, "pattern.unreadable"), finding(lang, byte).1);
        (error.place.file, error.place.line, error.place.column) = (input::name(path), byte.line, byte.column);
        return Err(error);
    }
    parse(text.as_str()).map_err(|refusal| unusable(&words::pattern_refusal(lang, &refusal)))
}
