//! Shortens a story to a number of lines. The commonest kinds of sentences lose their later lines, so that rare ones stay.

use crate::seconds;
use netsplit_words::{self as words, Lang};
use std::collections::BTreeMap;

/// The most lines of a folded output.
pub(super) const LINES_MAX: usize = 100;
/// The factor by which actions, key events and planned requests keep more lines than other kinds.
const PLANNED_WEIGHT: usize = 8;
/// The most lines that remain of a kind that is folded.
const EXAMPLES: usize = 3;

/// The property that similar sentences share.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Kind {
    /// The index of the run in a pair.
    pub(super) run: usize,
    pub(super) key: String,
    pub(super) is_planned: bool,
}

struct Line {
    /// The line's place in the whole story.
    n: usize,
    at_us: u64,
    text: String,
}

/// The sentences of one kind.
#[derive(Default)]
struct Group {
    first: Vec<Line>,
    count: usize,
    last_us: u64,
}

#[derive(Default)]
pub(super) struct Folding {
    groups: BTreeMap<Kind, Group>,
    count: usize,
}

impl Folding {
    pub(super) fn add(&mut self, kind: Kind, at_us: u64, text: String) {
        let group = self.groups.entry(kind).or_default();
        if group.count < LINES_MAX {
            group.first.push(Line { n: self.count, at_us, text });
        }
        (self.count, group.count, group.last_us) = (self.count + 1, group.count + 1, at_us);
    }

    /// Whether further sentences of a kind are only counted.
    pub(super) fn is_full(&self, kind: &Kind) -> bool {
        self.groups.get(kind).is_some_and(|group| group.count >= LINES_MAX)
    }

    /// The number of all lines.
    pub(super) fn count(&self) -> usize {
        self.count
    }

    /// The times and sentences that fit, and at least one of each kind. A kind's last line counts those that it stands for.
    pub(super) fn within(self, room: usize, lang: Lang) -> Vec<(u64, String)> {
        let share = |kind: &Kind, most: usize| if kind.is_planned { PLANNED_WEIGHT * most } else { most };
        let fits =
            |most: &usize| self.groups.iter().map(|(kind, group)| group.count.min(share(kind, *most))).sum::<usize>() <= room;
        let (most, mut lines) = ((1..=LINES_MAX).rfind(fits).unwrap_or(0), Vec::new());
        for (kind, Group { mut first, count, last_us }) in self.groups {
            if count > share(&kind, most) {
                first.truncate(share(&kind, most.min(EXAMPLES)).max(1));
            }
            if let (rest @ 1.., Some(last)) = (count - first.len(), first.last_mut()) {
                let args = [("sentence", last.text.as_str()), ("n", &rest.to_string()), ("time", &seconds(last_us))];
                last.text = words::format(lang, "narration.folded", &args);
            }
            lines.extend(first);
        }
        lines.sort_by_key(|line| line.n);
        lines.into_iter().map(|line| (line.at_us, line.text)).collect()
    }
}
