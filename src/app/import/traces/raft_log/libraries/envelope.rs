//! Unwraps a library's message from what loggers and log collectors put around it: text prefixes, JSON or logfmt.

use crate::time::{self, Unit};
use crate::traces::prefix_words::{is_component, is_level, is_level_and_date, is_level_letter, is_source};
use netsplit_base::json_reader::Json;
use std::borrow::Cow;

/// The maximum number of parts of a prefix.
const PARTS_MAX: usize = 12;
/// The keys of the message in zap, hclog, Docker's log files, journald, TiKV and tracing.
pub(super) const MESSAGE_KEYS: [&str; 5] = ["msg", "@message", "log", "MESSAGE", "message"];
/// The first words of messages that look like a component.
const MESSAGE_STARTS: [&str; 5] = ["raft.node:", "newRaft:", "[logterm:", "[term:", "[commit:"];

#[derive(Default)]
pub(super) struct Envelope {
    /// The innermost time, which is the server's own.
    pub(super) at_us: Option<u64>,
    /// The container, pod or machine that a collector names.
    pub(super) origin: String,
    pub(super) level: String,
    pub(super) component: String,
    /// The text. The other members of a JSON line follow it as `key=value`, as in hclog's text format.
    pub(super) message: String,
}

impl Envelope {
    /// `None` if the line has no time, level or component, like a banner or a stack trace.
    pub(super) fn open(line: &str) -> Option<Envelope> {
        let mut envelope = Envelope::bare(line);
        // A collector's JSON may hold the server's JSON.
        for _ in 0..3 {
            let written = std::mem::take(&mut envelope.message);
            let outer_level = std::mem::take(&mut envelope.level);
            let rest = envelope.prefix(written.trim());
            if envelope.level.is_empty() {
                envelope.level = outer_level;
            }
            if envelope.json(rest).or_else(|| envelope.logfmt(rest)).is_none() {
                // The logger of TiDB's servers puts the text into brackets and quotes.
                let quoted = rest.strip_prefix("[\"").map(|text| text.replacen("\"]", "", 1));
                envelope.message = quoted.unwrap_or_else(|| rest.to_owned());
                break;
            }
        }
        (envelope.at_us.is_some() || envelope.has_logger()).then_some(envelope)
    }

    /// A line without a known prefix.
    pub(super) fn bare(line: &str) -> Envelope {
        Envelope { message: line.trim().to_owned(), ..Envelope::default() }
    }

    fn has_logger(&self) -> bool {
        !self.level.is_empty() || !self.component.is_empty()
    }

    /// Reads a prefix and returns the rest.
    fn prefix<'a>(&mut self, mut text: &'a str) -> &'a str {
        for _ in 0..PARTS_MAX {
            let Some(rest) = self.stamp(text).or_else(|| self.logger(text)).or_else(|| self.collector(text)) else { break };
            text = rest.trim_start();
        }
        text
    }

    fn stamp<'a>(&mut self, text: &'a str) -> Option<&'a str> {
        // etcd 3.4 writes "raft" directly before the date, and rqlite "[raft]".
        let stamp = ["raft", "[raft]"].iter().find_map(|name| text.strip_prefix(name));
        // env_logger's bracket closes only after the level and the module.
        let written = stamp.or(text.strip_prefix('[').filter(|_| time::leading(text).is_none())).unwrap_or(text);
        // A member id that has only digits is no Unix time.
        let (at_us, length) = time::leading(written).filter(|(_, length)| written[..*length].contains([':', '.']))?;
        self.at_us = Some(at_us);
        if stamp.is_some() {
            self.component = "raft".to_owned();
        }
        Some(written[length..].trim_start_matches(':'))
    }

    /// Reads a level, a place in the program or a component.
    fn logger<'a>(&mut self, text: &'a str) -> Option<&'a str> {
        let (first, rest) = split(text);
        let name = first.trim_matches(['[', ']', ':']);
        let is_name =
            name.starts_with(char::is_alphabetic) && name.chars().all(|sign| sign.is_alphanumeric() || "._-/".contains(sign));
        if is_level_and_date(name) {
            self.level = name[..1].to_owned();
            return Some(split(self.stamp(rest)?.trim_start()).1);
        } else if is_level_letter(name) && rest.starts_with("| ") {
            self.level = name.to_owned();
            return Some(&rest[1..]);
        } else if is_level(name)
            && self.level.is_empty()
            && (first != name.to_lowercase() || text[first.len()..].starts_with('\t'))
        {
            self.level = name.to_owned();
        } else if name.contains("::") && is_component(name) && self.component.is_empty() {
            self.component = name.to_owned();
        } else if is_name && (first.ends_with(':') || is_source(split(rest).0)) && !MESSAGE_STARTS.contains(&first) {
            (self.component.is_empty() || name == "raft").then(|| self.component = name.to_owned())?;
        } else if !is_source(first) || text.starts_with('{') || first.contains('=') {
            return None;
        }
        Some(rest)
    }

    /// Reads what Docker Compose, kubectl, a container runtime or syslog adds.
    fn collector<'a>(&mut self, text: &'a str) -> Option<&'a str> {
        let (first, rest) = split(text);
        let (second, after) = split(rest);
        if self.has_logger() || text.starts_with('{') || first.contains('=') {
            return None;
        } else if matches!((first, second), ("stdout" | "stderr", "F" | "P")) {
            return Some(after);
        } else if first.ends_with("]:") || first == ">" {
            return Some(rest);
        }
        let is_syslog = second.ends_with("]:") || (second.ends_with(':') && self.at_us.is_some_and(time::lacks_year));
        let begins_log = |text: &str| text.starts_with("{\"") || time::leading(text.trim_start_matches("raft")).is_some();
        let rest = match self.at_us {
            _ if second == "|" || first.starts_with("[pod/") => rest.trim_start_matches('|'),
            Some(_) if is_syslog && self.origin.is_empty() => after,
            None if begins_log(rest) => rest,
            None if begins_log(after) => after,
            _ => return None,
        };
        self.origin = first.strip_prefix("[pod/").and_then(|pod| pod.split('/').next()).unwrap_or(first).to_owned();
        Some(rest)
    }

    fn json<'a>(&mut self, text: &'a str) -> Option<()> {
        let mut members = Vec::new();
        let mut member = |json: &mut Json<'a>, key: Cow<'a, str>, _: usize| {
            let value = if json.peek() == Some(b'"') { json.string() } else { json.any().map(Cow::from) };
            value.map(|value| members.push((key, value)))
        };
        // tracing puts the message into `fields`.
        let read = Json::new(text).object(|json, key, at| match key == "fields" && json.peek() == Some(b'{') {
            true => json.object(&mut member),
            false => member(json, key, at),
        });
        read.ok().and_then(|()| self.members(&members))
    }

    /// Reads `time="…" level=info msg="…"`.
    fn logfmt(&mut self, text: &str) -> Option<()> {
        let (mut members, mut rest) = (Vec::new(), text.starts_with("time=").then_some(text)?);
        while let Some((key, after)) = rest.trim_start().split_once('=') {
            let mut json = Json::new(after);
            let (value, after) = match after.starts_with('"') {
                true => (json.string().ok()?, &after[json.position()..]),
                false => (split(after).0.into(), split(after).1),
            };
            members.push((key.into(), value));
            rest = after;
        }
        self.members(&members)
    }

    fn members(&mut self, members: &[(Cow<'_, str>, Cow<'_, str>)]) -> Option<()> {
        let (message_key, message) = MESSAGE_KEYS.iter().find_map(|wanted| members.iter().find(|(key, _)| key == wanted))?;
        self.message = message.trim_end().to_owned();
        let mut separator = ": ";
        for (key, value) in members.iter().filter(|(key, _)| key != message_key) {
            match key.trim_start_matches('@') {
                "ts" | "time" | "timestamp" | "__REALTIME_TIMESTAMP" => {
                    self.at_us = time::whole(value).or_else(|| Unit::of_unix(value)?.read(value)).or(self.at_us);
                }
                "level" => self.level = value.to_string(),
                "logger" | "module" => self.component = value.to_string(),
                "caller" if value.starts_with("raft") => self.component = "raft".to_owned(),
                "hostname" | "_HOSTNAME" => self.origin = value.to_string(),
                // The other members of a collector's record describe no event.
                _ if key == "caller" || matches!(&**message_key, "log" | "MESSAGE") => {}
                _ => {
                    let quote = if value.contains(' ') { "\"" } else { "" };
                    self.message.extend([std::mem::replace(&mut separator, " "), key, "=", quote, value, quote]);
                }
            }
        }
        Some(())
    }
}

/// Splits a text into its first word and the rest.
pub(super) fn split(text: &str) -> (&str, &str) {
    text.split_once([' ', '\t']).map_or((text, ""), |(word, rest)| (word, rest.trim_start()))
}

/// The word after the first occurrence of `key`, without quotes and punctuation around it.
pub(super) fn after<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    let value = text.split_once(key)?.1.trim_start_matches(['"', '=']);
    let value = value.strip_prefix(": \"").unwrap_or(value);
    value.split([' ', '\t', '"', ',']).next().map(|word| word.trim_end_matches(['.', ':', ']'])).filter(|word| !word.is_empty())
}
