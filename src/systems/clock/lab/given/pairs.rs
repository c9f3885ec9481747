//! Finds messages in the names of events: `s1` sends what `r1` receives.

use super::syntax::{Arrow, Diagram, Row};
use netsplit_toolkit::given::{Mistake, NameStyle, is_among};

const SENDS: &str = "s snd send sent sende senden";
const RECEIPTS: &str = "r rec rcv recv receive received empf empfang empfange empfangen";

/// The messages that the names imply and the arrows lack. A send without a receipt stays an event, as for a lost message.
pub(super) fn missing_arrows<'a>(diagram: &Diagram<'a>) -> Result<Vec<Arrow<'a>>, Mistake> {
    let sends: Vec<(String, &String)> = diagram.events().filter_map(|name| Some((message_of(name, SENDS)?, name))).collect();
    let mut arrows = Vec::new();
    if sends.is_empty() || has_letter_per_row(diagram) {
        return Ok(arrows);
    }
    for Row { line, events, .. } in &diagram.rows {
        for name in events.iter().filter(|name| !diagram.is_receipt(name)) {
            let Some(message) = message_of(name, RECEIPTS) else { continue };
            let matching = sends.iter().filter(|(sent, _)| is_copy(&message, sent));
            let Some((_, send)) = matching.max_by_key(|(sent, _)| sent.len()) else {
                return Err(line.mistake("no-send", &[("name", name)]));
            };
            arrows.push(Arrow { line: *line, from: (*send).clone(), to: name.clone() });
        }
    }
    Ok(arrows)
}

pub(super) fn is_verb(word: &str) -> bool {
    word.len() > 1 && (is_among(SENDS, word) || is_among(RECEIPTS, word))
}

/// The message in a name such as `s1`, `sendA`, `send_m1` or `m1_send`, in lowercase. It is empty for `send`.
fn message_of(name: &str, verbs: &str) -> Option<String> {
    if let Some((message, _)) = name.rsplit_once('_').filter(|(_, verb)| is_among(verbs, verb)) {
        return Some(message.to_lowercase());
    }
    let ends = name.char_indices().map(|(at, letter)| at + letter.len_utf8());
    let (verb, message) = ends.map(|end| name.split_at(end)).rfind(|(verb, _)| is_among(verbs, verb))?;
    let is_numbered = message.trim_start_matches(['m', 'M']).starts_with(char::is_numeric);
    let is_named = verb.len() > 1 && !message.starts_with(char::is_lowercase);
    (is_numbered || is_named || message.starts_with('_')).then(|| message.trim_start_matches(['_', '.']).to_lowercase())
}

/// The receipts of a broadcast need names of their own, such as `r1`, `r1'` and `r1b`.
fn is_copy(received: &str, sent: &str) -> bool {
    let Some(suffix) = received.strip_prefix(sent) else { return false };
    let follows_number = sent.ends_with(char::is_numeric) && !suffix.starts_with(char::is_numeric);
    suffix.is_empty() || follows_number || suffix.starts_with(['\'', '_'])
}

/// Whether the letters stand for processes, as in Lamport's paper, where R has the events `r1` and `r2`.
fn has_letter_per_row(diagram: &Diagram<'_>) -> bool {
    diagram.rows.iter().all(|row| {
        let Some(first) = row.events.first() else { return true };
        let style = NameStyle::of(first);
        let is_own = style == NameStyle::Numbered(row.process.to_lowercase());
        (is_own || !diagram.arrows.is_empty()) && row.events.iter().all(|event| NameStyle::of(event) == style)
    })
}
