//! Reports lines that seem to state a leader or a vote but have no known server. Such a line keeps a check from passing.

use super::phrases::Facts;
use super::test_output::without_colors;
use super::unclear::UNNAMED;
use super::wording::Wording;
use super::{MAYBE_LEADER, MAYBE_VOTE, ROLE, TERM, VOTE};
use crate::text::Text;
use crate::traces::prefix_words::is_among;
use crate::traces::trace::Draft;
use crate::traces::{Finding, Trace};

const CODE: &str = "raft-unread";

/// Whether a line of homework seems to state that a server becomes leader or grants a vote.
pub(super) fn looks_relevant(line: &str) -> bool {
    let has = |words: &str| line.split(|sign: char| !sign.is_alphabetic()).any(|word| is_among(word, words));
    let leads = has("leader election") && has("become becomes became becoming elected won win wins convert converts converting");
    let votes = || has("votes voted voting") && has("for") || has("vote") && has("grant grants granted granting");
    ((leads || votes()) && !has("not no cannot expected false")) || reports_with_term(line)
}

/// Whether a line has a term and the phrases of a leader or a vote. Without a term, it is usually a test's own remark.
fn reports_with_term(line: &str) -> bool {
    let fields = Facts::of(u64::MAX, "", None, line).fields;
    let reports = |(name, value): &(&str, String)| {
        ([VOTE, MAYBE_VOTE, MAYBE_LEADER].contains(name) && value != UNNAMED) || (*name == ROLE && value == "leader")
    };
    fields.iter().any(|(name, _)| *name == TERM) && fields.iter().any(reports)
}

/// Adds a notice that counts these lines and cites the first. It goes to the last execution that begins before that line.
pub(super) fn report(lines: &[u32], text: &Text, drafts: &mut [Draft]) {
    let Some(&first) = lines.iter().min() else { return };
    let at = drafts.iter().rposition(|draft| draft.first_line().is_some_and(|line| line < first)).unwrap_or(0);
    if let Some(draft) = drafts.get_mut(at) {
        draft.find_at(text, text.line_start(first), Finding::notice(CODE, &[("n", &lines.len().to_string())]));
    }
}

/// The notice about a trace's unread lines, or else one about the first skipped line that looks relevant or matches a pattern.
pub(super) fn finding(trace: &Trace, wordings: &[Wording]) -> Option<Finding> {
    if let Some(notice) = trace.findings.listed.iter().find(|finding| finding.code == CODE) {
        return Some(notice.clone());
    }
    let text = trace.file();
    for line in trace.skipped.iter().flat_map(|span| text.slice(*span).lines()) {
        let is_needed = |line: &str| {
            let written = without_colors(line);
            looks_relevant(&written) || wordings.iter().any(|wording| wording.matches(&written))
        };
        if is_needed(line) || in_other_encodings(line).lines().any(is_needed) {
            return Some(text.locate(Finding::notice(CODE, &[("n", "1")]), text.span(line).0));
        }
    }
    None
}

/// What a line says if it is other text that was read as UTF-16, in both byte orders. The decoder cannot tell a short piece from
/// Chinese, and a tool that converts the file does not try.
fn in_other_encodings(line: &str) -> String {
    if line.is_ascii() {
        return String::new();
    }
    let mut bytes: Vec<u8> = line.encode_utf16().flat_map(u16::to_le_bytes).collect();
    bytes.push(b'\n');
    bytes.extend(line.encode_utf16().flat_map(u16::to_be_bytes));
    bytes.retain(|byte| *byte != 0);
    String::from_utf8_lossy(&bytes).into_owned()
}
