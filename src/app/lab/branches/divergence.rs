//! Describes the point at which two branches first differ.

use super::BranchList;
use netsplit_shared_views::rows::EventRow;
use netsplit_timeline::BranchId;
use netsplit_words as words;
use serde::Serialize;

/// The maximum length of the sentence about a divergence, in characters.
const SENTENCE_MAX: usize = 110;

/// The point at which two branches first differ.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Divergence"))]
pub struct DivergenceRow {
    /// Number of events that they share.
    pub position: u64,
    /// The first branch's event at that position, if it has been played.
    pub event_a: Option<EventRow>,
    /// The second branch's event at that position, if it has been played.
    pub event_b: Option<EventRow>,
    /// The time of the earlier of the two events, microseconds.
    pub at_us: u64,
    /// A sentence about the difference, which names the branches by their letters.
    pub text: String,
}

impl BranchList<'_> {
    /// The row of two branches that share `position` events, and first differ at `at_us`.
    pub(crate) fn divergence_row(&self, a: BranchId, b: BranchId, position: u64, at_us: u64) -> DivergenceRow {
        let event_a = self.run.event_log().row_on(a, position);
        let event_b = self.run.event_log().row_on(b, position);
        let text = self.difference_text(at_us, position, [(a, &event_a), (b, &event_b)]);
        DivergenceRow { position, event_a, event_b, at_us, text }
    }

    /// Describes a divergence by the user action that only one branch has, or else by both events. If that sentence is too long,
    /// it names only the time and the nodes.
    fn difference_text(&self, at_us: u64, position: u64, both: [(BranchId, &Option<EventRow>); 2]) -> String {
        let sentence = self.difference_sentence(at_us, position, both);
        if sentence.chars().count() <= SENTENCE_MAX { sentence } else { self.difference_place(at_us, both) }
    }

    fn difference_sentence(&self, at_us: u64, position: u64, both: [(BranchId, &Option<EventRow>); 2]) -> String {
        let lang = self.run.lang();
        let at = words::time(lang, at_us);
        let is_user_action =
            |branch| self.run.session().branch_tree().event_on(branch, position).is_some_and(|event| event.by_hand());
        let acted = both.iter().filter(|(branch, _)| is_user_action(*branch)).collect::<Vec<_>>();
        if let [(branch, Some(event))] = acted[..] {
            let args = [("at", &*at), ("branch", &*letter(*branch)), ("what", &*event.text)];
            return words::format(lang, "compare.acted", &args);
        }
        let [a, b] = both.map(|(branch, event)| match event {
            Some(event) => format!("{}: {}", letter(branch), event.text),
            None => words::format(lang, "compare.nothing", &[("branch", &letter(branch))]),
        });
        words::format(lang, "compare.differ", &[("at", &at), ("a", &a), ("b", &b)])
    }

    /// The short form of a divergence: its time and the nodes involved.
    fn difference_place(&self, at_us: u64, both: [(BranchId, &Option<EventRow>); 2]) -> String {
        let lang = self.run.lang();
        let [in_a, in_b] = both.map(|(branch, _)| letter(branch));
        let [a, b] = both.map(|(_, event)| match event.as_ref().map(|event| event.node) {
            Some(Some(node)) => words::node_name(lang, node, self.run.row_context().names.nodes),
            Some(None) => words::word(lang, "compare.network").to_owned(),
            None => words::word(lang, "compare.nobody").to_owned(),
        });
        let at = words::time(lang, at_us);
        words::format(lang, "compare.concern", &[("at", &at), ("in_a", &in_a), ("a", &a), ("in_b", &in_b), ("b", &b)])
    }
}

/// The letter that the page shows beside a branch's name: `A` to `Z`, then `AA`.
fn letter(BranchId(id): BranchId) -> String {
    let before = if id < 26 { String::new() } else { letter(BranchId(id / 26 - 1)) };
    format!("{before}{}", char::from(b'A' + (id % 26) as u8))
}
