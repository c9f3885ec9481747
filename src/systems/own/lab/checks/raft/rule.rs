//! The numbers of the rules in the tasks of the four stages, `scenarios/raft-*.toml`.

use super::notes;
use netsplit_base::Note;

/// A numbered rule of a stage's task.
#[derive(Clone, Copy)]
pub(crate) struct Rule {
    stage: u64,
    number: u64,
    /// A second rule, where the shown states cannot tell which of the two is broken.
    other: Option<u64>,
}

pub(super) const TERMS: Rule = Rule::new(1, 2);
pub(super) const CAMPAIGN: Rule = Rule::new(1, 3);
pub(super) const VOTE: Rule = Rule::new(1, 4);
pub(super) const COUNT_VOTES: Rule = Rule::new(1, 5);
pub(super) const HEARTBEATS: Rule = Rule::new(1, 6);
pub(super) const SAME_ENTRY: Rule = Rule::new(2, 1);
pub(super) const LEADER_APPENDS: Rule = Rule::new(2, 2);
pub(super) const PREVIOUS_ENTRY: Rule = Rule::new(2, 3);
pub(super) const CONFLICT: Rule = Rule::new(2, 4);
pub(super) const FOLLOWER_COMMITS: Rule = Rule::new(2, 5);
pub(super) const MATCH: Rule = Rule::new(2, 6);
pub(super) const LEADER_COMMITS: Rule = Rule::new(2, 7);
pub(super) const ACKNOWLEDGE: Rule = Rule::new(2, 8);
pub(super) const UP_TO_DATE: Rule = Rule::new(2, 9);
pub(super) const RESTORE: Rule = Rule::new(3, 2);
pub(super) const SAVE_VOTE: Rule = Rule::new(3, 4);
pub(super) const FOLLOWER_SAVES: Rule = Rule::new(3, 5);
pub(super) const LEADER_SAVES: Rule = Rule::new(3, 6);
pub(super) const APPLY: Rule = Rule::new(4, 1);
pub(super) const RESULT: Rule = Rule::new(4, 2);
pub(super) const READ: Rule = Rule::new(4, 3);
pub(super) const APPLY_ONCE: Rule = Rule::new(4, 4);
pub(super) const OWN_ENTRY: Rule = Rule::new(4, 5);
pub(super) const REFUSAL: Rule = Rule::new(4, 6);

impl Rule {
    const fn new(stage: u64, number: u64) -> Rule {
        Rule { stage, number, other: None }
    }

    /// This rule or a later one of the same stage.
    pub(super) fn or(self, later: Rule) -> Rule {
        Rule { other: Some(later.number), ..self }
    }

    /// The sentence that refers to it.
    pub(crate) fn note(self) -> Note {
        match self.other {
            None => Note::new(&notes::SEE_RULE, [self.stage, self.number]),
            Some(other) => Note::new(&notes::SEE_RULES, [self.stage, self.number, other]),
        }
    }
}
