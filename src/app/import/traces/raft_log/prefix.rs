//! Parses the prefix of a log line: time, tags, term and server, in any order.

use crate::time;
use crate::traces::prefix_words::{is_among, is_component, is_level, is_level_and_date, is_level_letter, is_source};

/// Words that mark the following number as a server id.
pub(super) const SERVER: [&str; 9] = ["s", "server", "node", "peer", "raft", "replica", "leader", "candidate", "follower"];
/// More such words, which count only in a prefix.
const SERVER_IN_PREFIX: &str = "n me rf id r p srv svr serverid nodeid peerid raftid raftnode raftserver instance 节点 服务器";
/// Words that describe a server's state in a prefix.
const STATE: &str = "leader candidate follower state role status l c f true false";
/// The length of a tick in microseconds. The logging helper of MIT's Raft labs counts tenths of a millisecond.
const TICK_US: u64 = 100;
/// The maximum number of parts of a prefix, and of one bracketed group in it.
const PARTS_MAX: usize = 12;
/// The maximum length of a bracketed tag, in bytes.
const TAG_MAX: usize = 80;
/// Words that end a tag without brackets, such as `vote handler`.
const TAG_ENDS: &str = "handler loop ticker routine goroutine thread";
const SEPARATORS: [char; 5] = [' ', '\t', '|', ',', ':'];
/// The number of digits of a port.
const PORT_DIGITS: std::ops::RangeInclusive<usize> = 3..=5;
/// A bare number this large is the id of a Raft group, and not of a server.
const GROUP_ID_MIN: u64 = 100;
/// The least number of digits of a count of ticks. A shorter number may be a server.
const TICK_DIGITS_MIN: usize = 3;
/// The most digits of an elapsed time on either side of the point, so that its microseconds cannot overflow.
const TIME_DIGITS_MAX: usize = 9;

/// `S` for a server or `C` for a client, and its number.
type Host = (char, u64);

/// A name and a number at the start of a text, such as `Term 3`. The name may be empty.
struct Numbered<'a> {
    name: &'a str,
    number: u64,
    rest: &'a str,
}

/// A time since the start of the program.
struct Elapsed {
    us: u64,
    is_in_ticks: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Line<'a> {
    pub(super) at_us: Option<u64>,
    /// True if the time was a bare count, read as ticks of [`TICK_US`].
    pub(super) ticks: bool,
    /// True if the time counts from the program's start.
    pub(super) is_elapsed: bool,
    pub(super) topic: &'a str,
    pub(super) host: Host,
    /// The word before the host's number, such as `S` or `peer`. It may be empty.
    pub(super) noun: &'a str,
    /// The Raft term, if the prefix gives one.
    pub(super) term: Option<u64>,
    /// The rest of the line.
    pub(super) text: &'a str,
}

/// The parts of a prefix that have been read so far.
#[derive(Clone, Copy, Default)]
struct Prefix<'a> {
    at_us: Option<u64>,
    ticks: bool,
    is_elapsed: bool,
    topic: &'a str,
    host: Option<Host>,
    noun: &'a str,
    /// A number that is the server only if the line names none, such as a port or syslog's machine, and the text after it.
    fallback: Option<(Host, &'a str)>,
    term: Option<u64>,
}

impl Line<'_> {
    pub(super) fn parse(line: &str) -> Option<Line<'_>> {
        let mut prefix = Prefix::default();
        let mut rest = line;
        for _ in 0..PARTS_MAX {
            rest = rest.trim_start_matches(SEPARATORS);
            let Some(after) = prefix.read_part(rest) else { break };
            rest = after;
            if prefix.host.is_some() {
                break;
            }
        }
        let (host, text) = match prefix.host {
            Some(host) => (host, prefix.read_after_host(rest)),
            None => prefix.fallback?,
        };
        let Prefix { at_us, ticks, is_elapsed, topic, noun, term, .. } = prefix;
        Some(Line { at_us, ticks, is_elapsed, topic, host, noun, term, text })
    }
}

/// Each method reads from the start of a text and returns the rest; `None` if the text starts with something else.
impl<'a> Prefix<'a> {
    /// Reads the next part of a log line's prefix into `self`: a time, the server, the term or a tag. Returns the text after it;
    /// `None` if the text starts with none of these. Tags are tried last, because they would match other parts too.
    fn read_part(&mut self, text: &'a str) -> Option<&'a str> {
        if let Some(rest) = self.read_timestamp(text) {
            return Some(self.read_syslog(rest).unwrap_or(rest));
        }
        if let Some((inside, rest)) = split_brackets(text) {
            return self.read_bracketed(text, inside, rest);
        }
        self.read_elapsed(text)
            .or_else(|| self.read_server(text))
            .or_else(|| self.read_term(text))
            .or_else(|| skip_python_logger(text))
            .or_else(|| self.read_plain_tag(text))
            .or_else(|| self.read_long_tag(text))
    }

    /// Reads the group in brackets that begins `text`: a port, a server's state, a server with more text, or a tag. `inside` is
    /// its content, and `rest` follows it. Returns the unread text; `None` if the group is not part of a prefix.
    fn read_bracketed(&mut self, text: &'a str, inside: &'a str, rest: &'a str) -> Option<&'a str> {
        // A port identifies the server if the line names none. Before the time, such a number would be a count of ticks.
        if self.at_us.is_some()
            && PORT_DIGITS.contains(&inside.len())
            && let Ok(port) = inside.parse()
        {
            self.fallback = Some((('S', port), rest.trim_start_matches(SEPARATORS)));
            return Some(rest);
        }
        if self.try_read_state(inside) {
            return Some(rest);
        }
        let after_bracket = &text[1..];
        self.read_server(after_bracket).or_else(|| self.read_tag(inside, rest))
    }

    /// Reads a date or a time of day.
    fn read_timestamp(&mut self, text: &'a str) -> Option<&'a str> {
        let (at_us, length) = time::leading(text)?;
        self.at_us = Some(at_us);
        self.ticks = false;
        self.is_elapsed = false;
        text.get(length..)
    }

    /// Reads the machine and the program that syslog adds.
    fn read_syslog(&mut self, text: &'a str) -> Option<&'a str> {
        let (machine, rest) = word(text.trim_start());
        let (program, rest) = rest.trim_start().split_once(": ")?;
        let has_syslog_date = self.at_us.is_some_and(time::lacks_year);
        if !has_syslog_date || program.contains(' ') {
            return None;
        }
        self.fallback = host(machine).map(|(host, _)| (host, rest));
        Some(rest)
    }

    /// Reads a leading time since the program's start, and returns the text after it. It replaces an earlier date in
    /// `self.at_us`, because it is more precise. `None` if there is no such time, or if the prefix is past the place for one.
    fn read_elapsed(&mut self, text: &'a str) -> Option<&'a str> {
        // After a time and a topic, a bare number is the server.
        let has_time_and_topic = self.at_us.is_some() && !self.topic.is_empty();
        if self.host.is_some() || has_time_and_topic {
            return None;
        }
        let (word, rest) = word(text);
        let elapsed = elapsed(word)?;
        self.at_us = Some(elapsed.us);
        self.ticks = elapsed.is_in_ticks;
        self.is_elapsed = true;
        Some(rest)
    }

    fn read_server(&mut self, text: &'a str) -> Option<&'a str> {
        if self.host.is_some() {
            return None;
        }
        let (host, rest) = host(text)?;
        self.host = Some(host);
        self.noun = text.split(|sign: char| !sign.is_alphabetic()).next().unwrap_or_default();
        Some(rest)
    }

    /// Reads a leading Raft term such as `T3` or `term=3` into `self.term`, and returns the text after it.
    fn read_term(&mut self, text: &'a str) -> Option<&'a str> {
        let Numbered { name, number, rest } = numbered(text)?;
        if !is_among(name, "t term currentterm curterm") {
            return None;
        }
        self.term = Some(number);
        Some(rest)
    }

    /// Reads the inside of a group that holds only a time, the server and its state, such as `Id: 1 | Term: 2 | Leader`.
    /// Returns false and changes nothing if the group holds anything else.
    fn try_read_state(&mut self, mut inside: &'a str) -> bool {
        let mut read = *self;
        let mut has_counters = false;
        for _ in 0..PARTS_MAX {
            inside = inside.trim_start_matches(|sign| SEPARATORS.contains(&sign) || "-_./=@".contains(sign));
            if inside.is_empty() {
                // Without the server, a group such as [index=4] is part of the text.
                if has_counters && read.host == self.host {
                    return false;
                }
                *self = read;
                return true;
            }
            if let Some(rest) = read.read_state_part(inside) {
                inside = rest;
            } else if let Some(rest) = skip_counter(inside) {
                has_counters = true;
                inside = rest;
            } else {
                return false;
            }
        }
        false
    }

    /// Reads the next item inside brackets into `self`: a time, the server, its term or its role. Returns the text after it;
    /// `None` if the text starts with anything else.
    fn read_state_part(&mut self, text: &'a str) -> Option<&'a str> {
        self.read_timestamp(text)
            .or_else(|| self.read_elapsed(text))
            .or_else(|| self.read_server(text))
            .or_else(|| self.read_term(text))
            .or_else(|| self.read_state_word(text))
    }

    /// Skips a word such as `Leader` or a bare number, and returns the text after it; `None` for other words. If the server is
    /// still unknown, the number sets it, as the 1 in `[1-0-2]` does. A large number there is a Raft group's id, and gives
    /// `None`, so that it is not mistaken for a server.
    fn read_state_word(&mut self, text: &'a str) -> Option<&'a str> {
        let end = text.find(|sign: char| !sign.is_alphanumeric()).unwrap_or(text.len());
        let (word, rest) = text.split_at(end);
        let Ok(number) = word.parse::<u64>() else {
            let is_state = is_among(word, STATE) || is_among(word, "raft");
            return if is_state { Some(rest) } else { None };
        };
        if self.host.is_none() {
            if number >= GROUP_ID_MIN {
                return None;
            }
            // A host is the letter S for a server or C for a client, and a number.
            self.host = Some(('S', number));
        }
        Some(rest)
    }

    /// Accepts any bracketed text as the topic, unless it names a Raft group.
    fn read_tag(&mut self, inside: &'a str, rest: &'a str) -> Option<&'a str> {
        if !is_source(inside) && (self.topic.is_empty() || !is_level(inside)) {
            self.topic = inside.trim();
        }
        if names_group(inside) { None } else { Some(rest) }
    }

    /// Reads a word that cannot begin a sentence: a topic, a level, a place in the program or a separator.
    fn read_plain_tag(&mut self, text: &'a str) -> Option<&'a str> {
        let (tag, rest) = word(text);
        let name = tag.trim_end_matches(':');
        if is_level_and_date(name) {
            // glog adds the time and the thread.
            return Some(self.read_timestamp(rest)?.trim_start().trim_start_matches(|sign: char| sign.is_ascii_digit()));
        }
        if name.is_empty() || names_group(text) {
            return text.strip_prefix(']');
        }
        if is_source(tag) || is_level_letter(name) || !name.contains(char::is_alphabetic) || is_among(name, STATE) {
            return Some(rest);
        }
        let is_tag = is_topic(name) || is_level(name) || is_component(name) || is_label(tag, rest);
        // The logging helper of MIT's labs puts the topic right after the ticks.
        let is_topic_due = self.ticks && self.topic.is_empty();
        if !is_tag && !is_topic_due {
            return None;
        }
        self.topic = name;
        Some(rest)
    }

    /// Reads a routine's name of up to three words, such as `vote handler`, into `self.topic` if a server or a term follows. Also
    /// skips `in` or `at` before a term. Returns the text after these words. Any others give `None`, because the server after
    /// them may not be the line's author, as in `sends to S2`.
    fn read_long_tag(&mut self, text: &'a str) -> Option<&'a str> {
        for (space, _) in text.match_indices(' ').take(3) {
            let tag = text[..space].trim_end_matches(':');
            let rest = text[space..].trim_start();
            let term_follows = Prefix::default().read_term(rest).is_some();
            if names_routine(tag) && (term_follows || starts_with_named_host(rest)) {
                self.topic = tag;
                return Some(rest);
            }
            if term_follows && is_among(tag, "in at") {
                return Some(rest);
            }
        }
        None
    }

    /// Reads what may follow the server: a time, a level, a place in the program and groups with its state. Returns the text.
    fn read_after_host(&mut self, mut rest: &'a str) -> &'a str {
        for _ in 0..PARTS_MAX {
            rest = rest.trim_start_matches(|sign| SEPARATORS.contains(&sign) || "]})>".contains(sign));
            let Some(after) = self.read_part_after_host(rest) else { break };
            rest = after;
        }
        rest
    }

    /// Reads one more part of the prefix after the server: a bracketed group, a dash, a source location or the time. Returns the
    /// text after it; `None` where the line's message begins.
    fn read_part_after_host(&mut self, text: &'a str) -> Option<&'a str> {
        if let Some((inside, rest)) = split_brackets(text) {
            return self.read_group_after_host(inside, rest);
        }
        let (first, rest) = word(text);
        if first == "-" || is_source(first) {
            return Some(rest);
        }
        if self.at_us.is_none() { self.read_timestamp(text) } else { None }
    }

    /// Returns `rest` if the bracketed group before it still belongs to the prefix: a log level, a source location, or the
    /// server's state, which is read into `self`. `None` if the group begins the line's message.
    fn read_group_after_host(&mut self, inside: &'a str, rest: &'a str) -> Option<&'a str> {
        // In "[Candidate] -> [Leader]", the groups are the text.
        if rest.trim_start().starts_with("->") {
            return None;
        }
        if is_level(inside) || is_source(inside) {
            return Some(rest);
        }
        // A list such as [1 2 3] would pass as a state, but belongs to the message.
        let is_list_of_numbers = inside.contains(' ') && !inside.contains(char::is_alphabetic);
        if !is_list_of_numbers && self.try_read_state(inside) { Some(rest) } else { None }
    }
}

/// Whether a word labels the rest of the line, as `election:` or the function name `sendHeartbeat` does.
fn is_label(word: &str, rest: &str) -> bool {
    let has_colon = word.ends_with(':');
    if rest.trim_start().starts_with(|sign: char| sign.is_ascii_digit()) {
        // In "commit: 5", the number is a value.
        return has_colon && word.starts_with(char::is_uppercase);
    }
    let is_camel_case = word.contains(char::is_lowercase) && word.chars().skip(1).any(char::is_uppercase);
    has_colon || is_camel_case
}

/// Whether some words name a part of the program, such as `vote handler`.
fn names_routine(words: &str) -> bool {
    let last = words.rsplit(' ').next().unwrap_or(words);
    is_among(last, TAG_ENDS) && words.chars().all(|sign| sign.is_alphabetic() || sign == ' ')
}

fn starts_with_named_host(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && host(text).is_some()
}

/// The text after a leading counter such as `index=4` or `commit:2`; `None` if there is none. The id of a Raft group is not a
/// counter.
fn skip_counter(text: &str) -> Option<&str> {
    let counter = numbered(text)?;
    let (first, _) = word(text);
    if first.contains([':', '=']) && !names_group(text) { Some(counter.rest) } else { None }
}

/// Whether a word is a topic such as `VOTE` or `LOG1`. The name of a Raft group, such as `G100`, is not.
pub(super) fn is_topic(word: &str) -> bool {
    word.chars().take_while(char::is_ascii_uppercase).count() >= 2 && !word.contains(char::is_lowercase)
}

/// Skips the default prefix of Python's logger, such as `INFO:root:`. Returns the unread text; `None` without that prefix.
fn skip_python_logger(text: &str) -> Option<&str> {
    let (first, _) = word(text);
    let (level, after_level) = first.split_once(':')?;
    let (logger, _) = after_level.split_once(':')?;
    if !is_level(level) {
        return None;
    }
    let from_logger = &text[level.len() + 1..];
    // A logger may have its server's name, which is left to be read.
    if host(logger).is_some() { Some(from_logger) } else { Some(&from_logger[logger.len()..]) }
}

fn names_group(text: &str) -> bool {
    numbered(text).is_some_and(|found| is_among(found.name, "g gid group"))
}

/// Splits a text into its first word and the rest.
fn word(text: &str) -> (&str, &str) {
    text.split_at(text.find([' ', '\t', '[', ']', '|', ',']).unwrap_or(text.len()))
}

/// Splits a text that starts with a bracket into the inside of the brackets and the rest. `None` unless the bracket closes within
/// [`TAG_MAX`] bytes.
fn split_brackets(text: &str) -> Option<(&str, &str)> {
    let open = text.bytes().next()?;
    let close = match open {
        b'[' => b']',
        b'(' => b')',
        b'{' => b'}',
        b'<' => b'>',
        _ => return None,
    };
    let mut depth = 0;
    for (at, byte) in text.bytes().take(TAG_MAX).enumerate() {
        if byte == open {
            depth += 1;
        } else if byte == close {
            depth -= 1;
        }
        if depth == 0 {
            return Some((&text[1..at], &text[at + 1..]));
        }
    }
    None
}

/// Parses an elapsed time such as `008258`, `825ms` or `0.825`. Without a unit, an integer counts ticks and a decimal counts
/// seconds. A short integer gives `None`, because it may be a server.
fn elapsed(word: &str) -> Option<Elapsed> {
    let word = word.trim_end_matches(':');
    let number = word.trim_end_matches(char::is_alphabetic);
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.len() > TIME_DIGITS_MAX || fraction.len() > TIME_DIGITS_MAX {
        return None;
    }
    let unit_us = match &word[number.len()..] {
        "" if fraction.is_empty() && whole.len() < TICK_DIGITS_MIN => return None,
        "" if fraction.is_empty() => TICK_US,
        "" | "s" => 1_000_000,
        "ms" => 1_000,
        "us" | "µs" => 1,
        _ => return None,
    };
    let mut us = whole.parse::<u64>().ok()? * unit_us;
    if !fraction.is_empty() {
        us += fraction.parse::<u64>().ok()? * unit_us / 10u64.pow(fraction.len() as u32);
    }
    Some(Elapsed { us, is_in_ticks: unit_us == TICK_US })
}

/// Parses a leading host such as `S1`, `Server [1]`, `node-1:` or `1`. Returns its letter and number, and the rest of the text.
fn host(text: &str) -> Option<(Host, &str)> {
    let Numbered { name, number, rest } = numbered(text.strip_prefix("rf.").unwrap_or(text))?;
    if is_among(name, "c client") {
        return Some((('C', number), rest));
    }
    let is_server = is_bare_server(text, rest)
        || is_among(name, SERVER_IN_PREFIX)
        || SERVER.iter().any(|each| each.eq_ignore_ascii_case(name));
    if is_server { Some((('S', number), rest)) } else { None }
}

/// Whether a text begins with a number that stands for a server without any name. `rest` follows the number.
fn is_bare_server(text: &str, rest: &str) -> bool {
    if !text.starts_with(|sign: char| sign.is_ascii_digit()) {
        return false;
    }
    let (first, _) = word(text);
    let (next, _) = word(rest.trim_start());
    // Two numbers around a colon are a time in an unknown form.
    let is_time = first.trim_end_matches(':').contains(':');
    let is_count = is_among(next, "servers peers nodes votes entries");
    !is_time && !is_count
}

/// Parses a leading name and number such as `Term 3`. The number must end its word, so `3rd` and `1.5` do not count.
fn numbered(text: &str) -> Option<Numbered<'_>> {
    let after_name = text.trim_start_matches(char::is_alphabetic);
    let name = &text[..text.len() - after_name.len()];
    let digits = after_name.trim_start_matches([' ', '-', '_', '#', '=', ':', '[', '(', '{', '<']);
    let rest = digits.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let number = digits[..digits.len() - rest.len()].parse().ok()?;
    let is_delimited = rest.is_empty() || rest.starts_with("->") || rest.starts_with(|next| " \t:,|@<>[](){}".contains(next));
    let ends_word = is_delimited || (!name.is_empty() && may_adjoin_name(rest));
    if !ends_word {
        return None;
    }
    Some(Numbered { name, number, rest: rest.trim_start_matches([']', '}', ')', '>']) })
}

/// Whether a text may follow a name without a space: a term, as in `S1T2`, or Chinese, which has no spaces.
fn may_adjoin_name(text: &str) -> bool {
    const FIRST_CJK: char = '\u{3000}';
    let is_ordinal = text.starts_with("th");
    let is_term = !is_ordinal && text.trim_start_matches(['-', '_', '/']).starts_with(['T', 't']);
    is_term || text.starts_with(|next| next >= FIRST_CJK)
}
