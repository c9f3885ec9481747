//! Reads lines that have a time, a host and a text, but no clock. If each host has its own file, the lines need not name it.

use super::clock_lines::is_separator;
use super::format::{FormatReader, Lines, Skipped, host_of_file};
use super::prefix_words::{is_component, is_level, is_level_letter, is_source};
use super::trace::{Entry, Executions};
use crate::finding::Finding;
use crate::text::{File, Text};
use crate::time;
use netsplit_base::sorted;

/// Words that name a host together with the number after them.
const NUMBERED: [&str; 8] = ["node", "server", "client", "process", "peer", "replica", "worker", "rank"];

#[derive(Debug)]
pub(super) struct Reader {
    lines: Lines,
    /// The host of the lines that name none, after the file.
    file_host: String,
    layout: Layout,
    notices: Vec<Finding>,
    skipped: Skipped,
}

/// What the first lines of a file show about the word after the time and the level.
#[derive(Clone, Copy, Debug, Default)]
struct Layout {
    /// True if a level is one letter. In other logs, `D` and `E` may be hosts.
    letters: bool,
    /// True if the word is syslog's machine, whatever its name.
    syslog: bool,
    /// True if the word is never a host.
    unnamed: bool,
}

struct Line<'a> {
    at_us: u64,
    level: Option<&'a str>,
    /// The source location, such as `main.go:12`.
    source: Option<&'a str>,
    /// True if the line has empty brackets or quotes, where other lines may have their host.
    has_empty_name: bool,
    /// Everything after the time, the level and the source.
    rest: &'a str,
}

impl<'a> Line<'a> {
    /// Splits off the time, then a level and a source in any order. With `letters`, a level may be one letter. `None` if the line
    /// does not begin with a time, or has no text after these parts.
    fn of(line: &'a str, letters: bool) -> Option<Line<'a>> {
        let (at_us, length) = time::leading(line)?;
        let mut line = Line { at_us, level: None, source: None, has_empty_name: false, rest: trim(&line[length..]) };
        while let Some(rest) = line.read_level_or_source(letters) {
            line.rest = rest;
        }
        if line.rest.is_empty() { None } else { Some(line) }
    }

    /// Stores the next word in `self` if it is a log level or the first source location, and returns the text after it. A second
    /// level and an empty name are skipped. With `letters`, a level may be one letter.
    fn read_level_or_source(&mut self, letters: bool) -> Option<&'a str> {
        let (word, after) = split(self.rest);
        let is_blank = name(word).trim_matches(['{', '}', '\'', '\t']).is_empty();
        if is_blank && !word.is_empty() {
            self.has_empty_name = true;
            return Some(after);
        }
        let word = name(word);
        // Python writes INFO:logger:text.
        if self.level.is_none()
            && let Some((level, _)) = word.split_once(':')
            && is_level(level)
            && self.rest.starts_with(level)
        {
            self.level = Some(level);
            return Some(&self.rest[level.len() + 1..]);
        }
        if is_level(word) || (letters && self.level.is_none() && is_level_letter(word)) {
            self.level = self.level.or(Some(word));
            return Some(after);
        }
        if self.source.is_none() && is_source(word) {
            self.source = Some(word);
            return Some(after);
        }
        None
    }

    /// Whether the second word ends in a colon, as the program does that syslog names after the host.
    fn names_program(&self) -> bool {
        let (_, after_host) = split(self.rest);
        first_word(after_host).ends_with(':')
    }

    /// The host that the line names, and the text after it; `None` if it names none. The host is the first word, unless that is a
    /// component of the program. Then it is the second word, if that is numbered and set apart as in `[main] node1:`.
    fn host(&self, layout: Layout) -> Option<(&'a str, &'a str)> {
        if layout.unnamed {
            return None;
        }
        let (first, after_first) = split(self.rest);
        if self.has_empty_name && !is_set_apart(first) && !has_digit(first) {
            return None;
        }
        if layout.syslog || !names_component(first) {
            return Some((name(first), after_first));
        }
        let (second, text) = split(after_first);
        let host = name(second);
        let is_numbered = host.starts_with(char::is_alphabetic) && host.ends_with(|sign: char| sign.is_ascii_digit());
        let is_host = is_numbered && is_set_apart(second) && !names_component(second) && !is_source(second);
        if is_host { Some((host, text)) } else { None }
    }
}

fn trim(text: &str) -> &str {
    let text = text.trim_start_matches(is_separator).trim_end();
    text.strip_prefix("- ").unwrap_or(text)
}

/// Splits a text into its first word and the rest. `Node 1` and a bracketed group each count as one word.
fn split(text: &str) -> (&str, &str) {
    let end = if text.starts_with('[')
        && let Some(bracket) = text.find(']')
    {
        bracket + 1
    } else if let Some(end) = numbered_host_end(text) {
        end
    } else {
        word_end(text)
    };
    let (word, rest) = text.split_at(end);
    (word, trim(rest))
}

fn first_word(text: &str) -> &str {
    split(text).0
}

fn word_end(text: &str) -> usize {
    text.find(|sign| sign != ':' && is_separator(sign)).unwrap_or(text.len())
}

/// The length of a leading host that has two words, such as `Node 1`.
fn numbered_host_end(text: &str) -> Option<usize> {
    let (noun, rest) = text.split_once(' ')?;
    let number = &rest[..word_end(rest)];
    let is_host = NUMBERED.iter().any(|each| noun.eq_ignore_ascii_case(each)) && name(number).parse::<u32>().is_ok();
    if is_host { Some(noun.len() + 1 + number.len()) } else { None }
}

/// Whether a word is a part of a program, such as `[main]`, with or without more after a colon.
fn names_component(word: &str) -> bool {
    let name = name(word);
    is_component(name) || name.split_once(':').is_some_and(|(first, _)| is_component(first))
}

/// Whether a word has brackets, quotes or a colon around it.
fn is_set_apart(word: &str) -> bool {
    name(word) != word
}

fn has_digit(word: &str) -> bool {
    word.contains(|sign: char| sign.is_ascii_digit())
}

fn name(word: &str) -> &str {
    word.trim_matches(['[', ']', '(', ')', '<', '>', ':', '"', ' '])
}

/// Whether a file writes its log levels as single letters. Most of its first lines must have such a letter after the time.
/// Because D and E could be hosts, one of the letters must also be I or W, or precede a `|`.
fn has_level_letters(text: &Text, file: File) -> bool {
    let mut lines = 0;
    let mut with_letter = 0;
    let mut has_certain_level = false;
    for (_, line) in text.head(file) {
        let Some(line) = Line::of(line, false) else { continue };
        lines += 1;
        let word = name(first_word(line.rest));
        if is_level_letter(word) {
            with_letter += 1;
            has_certain_level |= matches!(word, "I" | "W") || line.rest.get(1..4) == Some(" | ");
        } else if word.len() == 1 {
            // Beside another single letter, D and E are hosts.
            return false;
        }
    }
    has_certain_level && with_letter * 2 > lines
}

/// Where the host of a file's lines comes from.
enum HostSource<'a> {
    File,
    /// Each line names its host. The example is the first one.
    Word {
        example: &'a str,
    },
}

/// Decides from a file's first lines whether each line names its host, or the whole file is one host. `None` if nothing suggests
/// either. `path` is the file's name if it is one of several.
fn host_source<'a>(lines: &[Line<'a>], layout: Layout, path: Option<&str>) -> Option<HostSource<'a>> {
    let Some((example, _)) = lines.iter().find_map(|line| line.host(layout)) else { return Some(HostSource::File) };
    let named = lines.iter().filter(|line| line.host(layout).is_some());
    let words: Vec<&str> = named.map(|line| first_word(line.rest)).collect();
    // The first word of a sentence is not a host. A host is set apart, has a number, or recurs.
    let are_marked = layout.syslog || words.iter().all(|word| is_set_apart(word) || has_digit(word) || is_component(word));
    let distinct = sorted::set_of(words.iter()).len();

    // If many lines begin with a known component such as [main], other names without a number are components too.
    let nameless = lines.iter().filter(|line| line.has_empty_name && line.host(layout).is_none()).count();
    let a_third_are_components = words.len() * 3 <= (lines.len() - nameless) * 2;
    let has_numbered_host = are_marked && words.iter().any(|word| has_digit(word));
    if a_third_are_components && !has_numbered_host {
        return Some(HostSource::File);
    }
    if let Some(path) = path {
        let repeats_file_name = distinct == 1 && path.contains(example);
        let names_host = lines[0].host(layout).is_some() && (are_marked || repeats_file_name);
        return Some(if names_host { HostSource::Word { example } } else { HostSource::File });
    }
    let a_quarter_recur = distinct * 4 <= words.len() * 3;
    if are_marked || a_quarter_recur {
        return Some(HostSource::Word { example });
    }
    if layout.letters { Some(HostSource::File) } else { None }
}

impl Reader {
    /// A reader for a file, if at least a third of its first lines begin with a time and their hosts can be identified.
    pub(super) fn detect(text: &Text, file: File, only_file: &str) -> Option<Reader> {
        let letters = has_level_letters(text, file);
        let lines: Vec<Line<'_>> = text.head(file).filter_map(|(_, line)| Line::of(line, letters)).collect();
        if lines.is_empty() || lines.len() * 3 < text.head(file).count() {
            return None;
        }
        let no_year = lines.iter().any(|line| time::lacks_year(line.at_us));
        let syslog = no_year && lines.iter().filter(|line| line.names_program()).count() * 2 > lines.len();
        let mut layout = Layout { letters, syslog, unnamed: false };
        let (path, _) = text.source(file.first);
        let file_host = host_of_file(path.unwrap_or(only_file));
        let notice = match host_source(&lines, layout, path)? {
            HostSource::Word { example } => Finding::notice("host-is-word", &[("host", example)]),
            HostSource::File => {
                layout.unnamed = true;
                Finding::notice("host-is-file", &[("host", file_host)])
            }
        };
        let mut notices = vec![notice.in_file(path)];
        if no_year {
            notices.push(Finding::notice("no-year", &[]).in_file(path));
        }
        Some(Reader { lines: Lines::of(file), file_host: file_host.to_owned(), layout, notices, skipped: Skipped::default() })
    }

    fn event(&mut self, text: &Text, into: &mut Executions, line: u32) {
        let Some(read) = Line::of(text.line(line), self.layout.letters) else {
            into.draft("").skipped.push(text.span(text.line(line)));
            return self.skipped.add(line);
        };
        let Line { at_us, level, source, rest, .. } = read;
        let (host, message) = read.host(self.layout).unwrap_or((&self.file_host, rest));
        let at_us = Some(into.days.place(at_us));
        let clock_at = text.line_start(line);
        let draft = into.draft("");
        draft.begin(host);
        if let Some(level) = level {
            draft.detail(text, "level", text.span(level), clock_at);
        }
        if let Some(source) = source {
            draft.detail(text, "source", text.span(source), clock_at);
        }
        draft.event_after(Entry { host, line, clock_at, message: text.span(message), at_us });
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        while !self.lines.pause(spent) {
            let Some(line) = self.lines.next(text) else {
                into.findings.extend(self.notices.drain(..).chain(self.skipped.finding(text)));
                return true;
            };
            if !text.line(line).trim().is_empty() {
                self.event(text, into, line);
            }
        }
        false
    }

    fn position(&self, text: &Text) -> u32 {
        self.lines.position(text)
    }
}
