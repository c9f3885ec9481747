//! Finds the records in a stream of text, and gives errors their line and column.

use super::Finding;
use super::pairing::Pairing;
use super::record::{Field, Mistake, Record, find_columns, find_nemesis, malformed};
use super::syntax::{self, Kind, Node, Stop};

/// The maximum size of a record or log line, in MB. A list of records on one line may be longer.
const RECORD_MAX_MB: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    /// Only titles and comments have been read so far.
    Undecided,
    Maps,
    Log,
}

/// A byte offset in the pending text, with its line and column in the file. Only moves forward.
#[derive(Clone, Copy, Debug)]
struct Cursor {
    at: usize,
    line: u32,
    column: u32,
}

impl Cursor {
    fn advance(&mut self, text: &str, to: usize) {
        let Some(mut passed) = text.get(self.at..to) else { return };
        while let Some((_, after)) = passed.split_once('\n') {
            (self.line, self.column, passed) = (self.line.saturating_add(1), 1, after);
        }
        (self.at, self.column) = (to, self.column.saturating_add(passed.chars().count() as u32));
    }
}

#[derive(Debug)]
pub(super) struct Scanner {
    pending: String,
    /// The length of `pending`, in bytes, at which an incomplete record is parsed again. Doubling it keeps the work linear.
    retry_at: usize,
    cursor: Cursor,
    format: Format,
    /// The closing bracket and the first line of the open list of records.
    list: Option<(u8, u32)>,
    /// Line and column after the last record or bracket.
    last_end: Cursor,
    nodes: [Vec<Node>; 5],
    lines_max: u32,
}

impl Scanner {
    pub(super) fn new(lines_max: u32) -> Scanner {
        let cursor = Cursor { at: 0, line: 1, column: 1 };
        let (pending, nodes) = Default::default();
        Scanner { pending, retry_at: 0, cursor, format: Format::Undecided, list: None, last_end: cursor, nodes, lines_max }
    }

    /// Hands every complete record to `pairing`. `last` marks the end of the file.
    pub(super) fn push(&mut self, more: &str, last: bool, pairing: &mut Pairing) -> Result<(), Finding> {
        if more.contains('\r') {
            self.pending.push_str(&more.replace('\r', "\n"))
        } else {
            self.pending.push_str(more)
        }
        if self.pending.len() < self.retry_at && !last {
            return Ok(());
        }
        let mut text = std::mem::take(&mut self.pending);
        if let Err((at, finding)) = self.scan(&text, last, pairing) {
            self.cursor.advance(&text, at);
            return Err(finding.at(self.cursor.line, self.cursor.column));
        }
        if let Some((_, line)) = self.list.filter(|_| last) {
            return Err(malformed(Stop::Incomplete, "", line).1.at(self.last_end.line, self.last_end.column));
        }
        text.drain(..std::mem::take(&mut self.cursor.at));
        self.retry_at = (2 * text.len()).min(RECORD_MAX_MB << 20);
        self.pending = text;
        Ok(())
    }

    fn scan(&mut self, text: &str, last: bool, pairing: &mut Pairing) -> Result<(), Mistake> {
        let mut at = 0;
        loop {
            at = text.len() - text[at..].trim_start_matches(is_blank).len();
            self.cursor.advance(text, at);
            if self.cursor.line - u32::from(at == text.len()) > self.lines_max {
                return Err((at, Finding::error("history-lines", &[("n", &self.lines_max.to_string())])));
            }
            match self.item(text, last, pairing)? {
                Some(end) => at = end,
                None if text.len() - at < RECORD_MAX_MB << 20 => return Ok(()),
                None => return Err((at, Finding::error("history-long", &[("n", &RECORD_MAX_MB.to_string())]))),
            }
        }
    }

    /// Reads the record, bracket or line at the cursor. Returns its end offset, or `None` if more text is needed.
    fn item(&mut self, text: &str, last: bool, pairing: &mut Pairing) -> Result<Option<usize>, Mistake> {
        let Cursor { at, line, .. } = self.cursor;
        let rest = &text[at..];
        let Some(first) = rest.bytes().next() else { return Ok(None) };
        let end = match first {
            _ if self.format == Format::Log => return self.line(text, last, pairing),
            _ if starts_map(rest) => {
                let Some(end) = self.map(text, last, pairing)? else { return Ok(None) };
                end
            }
            b'[' | b'(' if self.list.is_none() && starts_records(&rest[1..]) => {
                self.list = Some((if first == b'[' { b']' } else { b')' }, line));
                at + 1
            }
            _ if self.list.take_if(|(closer, _)| *closer == first).is_some() => at + 1,
            _ => return self.line(text, last, pairing),
        };
        self.format = Format::Maps;
        if self.list.is_some() {
            self.cursor.advance(text, end);
            self.last_end = self.cursor;
        }
        Ok(Some(end))
    }

    fn map(&mut self, text: &str, last: bool, pairing: &mut Pairing) -> Result<Option<usize>, Mistake> {
        let Cursor { at, line, .. } = self.cursor;
        let discarded = text[at..].starts_with("#_");
        let map = match syntax::parse(text, if discarded { at + 2 } else { at }, &mut self.nodes[0]) {
            Ok(map) if discarded => return Ok(Some(map.end())),
            Ok(map) => map,
            Err(Stop::Incomplete) if !last => return Ok(None),
            Err(stop) => return Err(malformed(stop, text, line)),
        };
        let mut record = Record::from_map(map)?;
        match record.get(Field::History).filter(|list| list.kind() == Kind::List && record.is_metadata()) {
            None => pairing.add(&mut record, line)?,
            Some(list) => {
                for inner in list.children() {
                    self.cursor.advance(text, inner.start());
                    pairing.add(&mut Record::from_map(inner)?, self.cursor.line)?;
                }
            }
        }
        Ok(Some(map.end()))
    }

    fn line(&mut self, text: &str, last: bool, pairing: &mut Pairing) -> Result<Option<usize>, Mistake> {
        let Cursor { at, line: number, .. } = self.cursor;
        let Some(end) = text[at..].find('\n').map(|length| at + length).or(last.then_some(text.len())) else { return Ok(None) };
        let unfinished = end == text.len();
        let (text, line) = (&text[..end], &text[at..end]);
        if is_comment(line) {
            return Ok(Some(end));
        }
        let stray = || Err((at, Finding::error("history-not-record", &[("what", line)])));
        match (self.format, find_columns(line).or_else(|| find_nemesis(line))) {
            (Format::Maps, _) => return stray(),
            (_, Some(start)) => {
                self.format = Format::Log;
                let record = Record::from_columns(text, &line[..start], at + start, &mut self.nodes);
                pairing.add(&mut record.map_err(|stop| malformed(stop, text, number))?, number)?;
                if unfinished {
                    pairing.notice("history-last-line", number);
                }
            }
            // Jepsen's log indents the operations that its analysis quotes, so this one seems to come from another file.
            (Format::Log, None) if self.cursor.column == 1 && is_invocation(line) => pairing.unchecked("history-mixed", number),
            (Format::Log, None) => {}
            // Such a log also prints maps that are not part of the history: the test's options and its analysis.
            _ if is_jepsen_log(line) => self.format = Format::Log,
            // The rest of a record whose start is lost.
            _ if line.trim_end_matches(is_blank).ends_with('}') => return stray(),
            _ => pairing.skip(number),
        }
        Ok(Some(end))
    }
}

/// Whether a character is white space, a comma, or a mark that Windows leaves in joined files.
fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, ',' | '\u{feff}' | '\u{1a}')
}

/// Whether a line is a comment. A tag with a namespace, such as `#jepsen.history.Op`, is not one.
fn is_comment(line: &str) -> bool {
    let is_tag = |text: &str| text.starts_with('_') || text.split(' ').next().is_some_and(|word| word.contains(['.', '/']));
    [";", "//", "```"].iter().any(|mark| line.starts_with(mark)) || line.strip_prefix('#').is_some_and(|text| !is_tag(text))
}

/// Whether a line is the call of an operation in EDN or JSON.
fn is_invocation(line: &str) -> bool {
    starts_map(line) && line.contains("invoke") && line.contains("process")
}

fn is_jepsen_log(line: &str) -> bool {
    (line.contains("jepsen.") && (line.contains("INFO") || line.contains("WARN"))) || line.starts_with(":nemesis")
}

/// Whether the text starts with a map, with or without an EDN tag.
fn starts_map(text: &str) -> bool {
    let Some(tagged) = text.strip_prefix('#') else { return text.starts_with('{') };
    let after = tagged.trim_start_matches(|letter: char| letter.is_alphanumeric() || "._-/#".contains(letter));
    !tagged.starts_with([' ', '{', '#']) && after.trim_start_matches(' ').starts_with('{')
}

/// Whether the text after a bracket starts a list of records, rather than a log's `[main]`.
fn starts_records(text: &str) -> bool {
    text.trim_start_matches([' ', '\t']).starts_with(['{', '#', ';', '\n', ']', ')'])
}

/// Whether a text starts like a history, judged by Jepsen's first log line or by the keys of the first maps.
pub(super) fn looks_like_history(start: &str) -> bool {
    let (mut process, mut function) = (false, false);
    for line in start.split(['\n', '\r']).filter(|line| !is_comment(line)) {
        if line.contains("(?<") || (line.contains("\"clock\"") && line.contains("\"host\"")) {
            return false;
        }
        let names = line.split([' ', '\t', ',', '{']).filter_map(|word| word.strip_prefix([':', '"'])?.split('"').next());
        for (field, _) in names.filter_map(Field::from_name) {
            process |= field == Field::Process;
            function |= field == Field::Function;
        }
        if (process && function) || line.contains(":invoke") || is_jepsen_log(line) {
            // A saved run can name clients and operations, too.
            return !(start.contains("\"system\"") && start.contains("\"cluster\""));
        }
    }
    false
}
