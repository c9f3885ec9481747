//! Reads vector clocks: JSON objects from hosts to counts, also as Python and TLC print them, and lists of pairs.

use super::clock_pairs;
use super::trace::{Draft, Entry, Span};
use crate::finding::Finding;
use crate::text::Text;
use crate::time::scaled;
use netsplit_base::json_reader::{Json, Unexpected};

/// Returns true and adds a notice if all of a clock's counts are 0, as in the initial state that a model checker prints.
pub(super) fn skip_initial(draft: &mut Draft, text: &Text, clock: Span) -> bool {
    let zero = |entry: &str| entry.rsplit_once(':').is_some_and(|(_, count)| count.trim_matches([' ', '\n', '"', '}']) == "0");
    let written = text.slice(clock);
    let initial = match clock_pairs::whole(written) {
        Some(pairs) => pairs.iter().all(|(_, count)| *count == 0),
        None => written.split(',').all(zero),
    };
    if initial {
        draft.find_at(text, clock.0, Finding::notice("clock-zero", &[]));
    }
    initial
}

/// Parses a clock and completes the draft's current event. Drops the event with an error if the clock is malformed.
pub(super) fn add_event(draft: &mut Draft, text: &Text, clock: Span, entry: Entry<'_>) {
    let written = text.slice(clock);
    let read = entries(draft, written, entry.host).or_else(|wrong| {
        let quote = ["\\\"", "'"].into_iter().find(|quote| written.contains(quote)).ok_or(wrong)?;
        draft.clear_clock();
        entries(draft, &written.replace(quote, "\""), entry.host).map(|replaced| replaced.and(Some(0))).map_err(|_| wrong)
    });
    match read {
        Ok(replaced) => {
            if let Some(at) = replaced {
                draft.find_at(text, clock.0 + at as u32, Finding::notice("json-surrogate", &[]));
            }
            draft.event(entry, text);
        }
        Err(wrong) => {
            let args = [("expected", wrong.expected), ("example", r#"{"a":1, "b":2}"#)];
            draft.leave_out(text, clock.0 + wrong.at as u32, Finding::error("clock-json", &args));
        }
    }
}

/// Parses a clock into the draft's current event, which belongs to `own_host`. An array of numbers lists the counts of hosts 0, 1,
/// 2 and so on. Returns the byte offset of the first unpaired surrogate, if any.
pub(super) fn entries(draft: &mut Draft, written: &str, own_host: &str) -> Result<Option<usize>, Unexpected> {
    if let Some(pairs) = clock_pairs::whole(written) {
        for (host, count) in pairs {
            // The keyword `:a` names the host `a`, unless the log spells its hosts with the colon too.
            draft.clock(if own_host.starts_with(':') { host } else { host.strip_prefix(':').unwrap_or(host) }, count);
        }
        return Ok(None);
    }
    let mut json = Json::new(written);
    if json.take(b'[') {
        let mut host = 0_u32;
        while !json.take(b']') {
            draft.clock(&host.to_string(), count(&mut json)?);
            json.take(b',');
            host += 1;
        }
    } else {
        json.object(|json, host, at| {
            if host.trim().is_empty() {
                return Err(Unexpected { at, expected: "\"host\"" });
            }
            count(json).map(|count| draft.clock(&host, count))
        })?;
    }
    json.end().map_err(|wrong| Unexpected { expected: "}", ..wrong })?;
    Ok(json.replaced())
}

/// Reads a count in any spelling: `1`, `1.0`, `"1"`.
fn count(json: &mut Json<'_>) -> Result<u32, Unexpected> {
    json.peek();
    let at = json.position();
    let out_of_range = Unexpected { at, expected: "0-4294967294" };
    let whole = match json.whole_if_it_is() {
        Some(whole) => whole,
        None => {
            let written = json.any().map_err(|_| out_of_range)?;
            let (whole, exact) = scaled(written.trim_matches(['"', ' ']), 0).ok_or(out_of_range)?;
            exact.then_some(whole).ok_or(Unexpected { at: at + written.find('.').unwrap_or(0), expected: "0-9" })?
        }
    };
    u32::try_from(whole).ok().filter(|count| *count < u32::MAX).ok_or(out_of_range)
}
