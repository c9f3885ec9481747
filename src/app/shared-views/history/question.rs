//! A history as a problem for the reader: the operations and their results, without anything that the judge found.

use super::{Finding, HistoryView};
use netsplit_toolkit::given::Answers;
use netsplit_words as words;

impl HistoryView<'_> {
    /// With hidden answers, pictures and pages depend only on the operations.
    pub fn with_answers(self, answers: Answers) -> Self {
        match answers {
            Answers::Shown => self,
            Answers::Hidden => HistoryView { answers, finding: Finding::Unjudged, ..self },
        }
    }

    /// The question that replaces the verdict; `None` unless the answers are hidden.
    pub(super) fn question(&self) -> Option<String> {
        if self.answers == Answers::Shown {
            return None;
        }
        let name = self.model_key();
        if name == "kafka" || self.source.check(self.lang).is_some() {
            return Some(self.say("question.correct", &[]));
        }
        Some(match words::text(self.lang, &format!("judge.{name}.passes")) {
            Some(adjective) => self.say("question.is", &[("model", adjective)]),
            None => self.say("question.satisfies", &[("model", &self.model_title())]),
        })
    }
}
